package main

// Splits a run's output into lines, each with its time on the test's clock.

import (
	"bytes"
	"encoding/binary"
	"time"
)

type printed struct {
	at        time.Duration // on the test's clock; 0 in real time
	text      string        // one line
	continues bool          // the same write has printed the line before it; false in real time
}

// A tail keeps the end of what is written. A loop may print without end.
type tail struct{ kept []byte }

func (t *tail) Write(b []byte) (int, error) {
	if least := memory.prints; len(t.kept) > 2*least {
		t.kept = append(t.kept[:0], t.kept[len(t.kept)-least:]...)
	}
	t.kept = append(t.kept, b...)
	return len(b), nil
}

// In fake time, Go puts a header before each write: this mark, the time in 8 bytes, and the length in 4.
const printMark, printHeaderSize = "\x00\x00PB", 16

// A printReader takes the output in pieces of any size, and hands on each whole line.
type printReader struct {
	each       func(printed)
	header     []byte // what may be the beginning of a header
	left       int    // bytes of the current write
	begin, now uint64
	line       []byte
	lineAt     time.Duration
	continues  bool
}

func (p *printReader) Write(output []byte) (int, error) {
	for _, c := range output {
		if p.left > 0 {
			p.left--
			p.addText(c)
			continue
		}
		p.header = append(p.header, c)
		for !bytes.HasPrefix([]byte(printMark), p.header[:min(len(p.header), len(printMark))]) {
			p.addText(p.header[0])
			p.header = append(p.header[:0], p.header[1:]...)
		}
		if len(p.header) < printHeaderSize {
			continue
		}
		if p.now = binary.BigEndian.Uint64(p.header[4:]); p.begin == 0 {
			p.begin = p.now
		}
		p.left, p.header = int(binary.BigEndian.Uint32(p.header[12:])), p.header[:0]
	}
	return len(output), nil
}

func (p *printReader) addText(c byte) {
	if len(p.line) == 0 {
		p.lineAt = time.Duration(p.now - p.begin)
	}
	if c != '\n' {
		p.line = append(p.line, c)
		return
	}
	p.each(printed{p.lineAt, string(p.line), p.continues})
	p.line, p.continues = p.line[:0], p.left > 0
}

func splitPrints(output []byte) (prints []printed) {
	reader := printReader{each: func(line printed) { prints = append(prints, line) }}
	if _, _ = reader.Write(output); len(reader.line) > 0 {
		reader.addText('\n')
	}
	return prints
}

func (p *player) printLine(out *console, line printed) {
	if p.real {
		out.line("%s", line.text)
	} else {
		out.line("%11.6f  %s", line.at.Seconds(), line.text)
	}
}
