package main

// Reads the records that inside/tape wrote.

import (
	"encoding/binary"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// A spot is a line of the source.
type spot struct {
	file string
	line int
}

type wireReader struct {
	rest   []byte // of the current record
	words  []string
	shapes map[int]*shape // by the number of their word
	stacks map[int][]spot
	spare  []int // room for the values of many records
}

func (w *wireReader) integer() int {
	value, size := binary.Varint(w.rest)
	if size <= 0 {
		panic("a number is cut off")
	}
	w.rest = w.rest[size:]
	return int(value)
}

func (w *wireReader) integers(count int) (values []int) {
	if len(w.spare) < count {
		w.spare = make([]int, max(count, 8<<10))
	}
	values, w.spare = w.spare[:count:count], w.spare[count:]
	for i := range values {
		values[i] = w.integer()
	}
	return values
}

func (w *wireReader) text() (text string) {
	length := w.integer()
	text, w.rest = string(w.rest[:length]), w.rest[length:]
	return text
}

func (w *wireReader) wordNumber() int {
	number := w.integer()
	if number == len(w.words) {
		w.words = append(w.words, w.text())
	}
	return number
}

func (w *wireReader) word() string {
	number := w.wordNumber()
	return w.words[number]
}

func (w *wireReader) numbers() numbers {
	word := w.wordNumber()
	if w.shapes[word] == nil {
		w.shapes[word] = newShape(w.words[word])
	}
	return numbers{w.shapes[word], w.integers(len(w.shapes[word].paths))}
}

func (w *wireReader) stack() []spot {
	word := w.wordNumber()
	if w.stacks[word] == nil {
		for _, frame := range strings.Split(w.words[word], "\n") {
			if colon := strings.LastIndex(frame, ":"); colon > 0 {
				line, _ := strconv.Atoi(frame[colon+1:])
				w.stacks[word] = append(w.stacks[word], spot{frame[:colon], line})
			}
		}
	}
	return w.stacks[word]
}

func (w *wireReader) entries() []entry {
	entries := make([]entry, w.integer())
	for i := range entries {
		entries[i] = entry{w.integer(), w.integer(), w.text()}
	}
	return entries
}

func (w *wireReader) record(r *record) {
	r.Time, r.Goroutine, r.Kind = int64(w.integer()), w.integer(), w.word()
	for len(w.rest) > 0 {
		switch name := w.word(); name {
		case "server":
			r.Server = w.word()
		case "held":
			r.Held = w.integer() == 1
		case "fields":
			r.Fields = w.numbers()
		case "log":
			r.Log = w.word()
		case "count":
			r.Count = w.integer()
		case "kept":
			r.Kept = w.integer()
		case "entries":
			r.Entries = w.entries()
		case "peers":
			r.Peers = w.integer()
		case "id":
			r.ID = w.integer()
		case "snapshot":
			r.Snapshot = w.integer()
		case "steps":
			r.Steps = w.integer()
		case "step":
			r.Step = w.integer()
		case "to":
			r.To = w.word()
		case "method":
			r.Method = w.word()
		case "text":
			r.Text = w.text()
		case "route":
			r.Text = w.word()
		case "stack":
			r.Stack = w.stack()
		case "list":
			r.List = w.integers(w.integer())
		default:
			panic("unknown name " + name)
		}
	}
}

// eachBody visits the bytes of each whole record. A run that is killed may leave half a one.
func eachBody(data []byte, visit func(body []byte)) {
	for len(data) >= 4 {
		end := 4 + int(binary.LittleEndian.Uint32(data))
		if end > len(data) {
			return
		}
		visit(data[4:end])
		data = data[end:]
	}
}

func readRecords(name string) (records []record, err error) {
	data, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	defer func() {
		if problem := recover(); problem != nil {
			err = fmt.Errorf("lab.go cannot read its own record of the run (%v); please report this", problem)
		}
	}()
	count := 0
	eachBody(data, func([]byte) { count++ })
	records = make([]record, 0, count)
	w := wireReader{shapes: map[int]*shape{}, stacks: map[int][]spot{}}
	eachBody(data, func(body []byte) {
		w.rest, records = body, records[:len(records)+1]
		w.record(&records[len(records)-1])
	})
	return records, nil
}
