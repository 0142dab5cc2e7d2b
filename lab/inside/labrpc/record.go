//go:build lab && go1.21

package labrpc

// Writes down what the Rafts do, one line of JSON at a time, without interpreting it. Recording
// never blocks and takes no fake time, so a run is the same with and without it.

import (
	"bytes"
	"fmt"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"unsafe"
)

var recording = os.Getenv("LAB_RECORD") != ""

var recorder struct {
	busy     atomic.Bool // matters only in real time
	begin    int64
	messages int
	flying   map[*byte]*message // by the first byte of the encoded request
}

// A record is one line. The launcher's type of the same name explains the fields.
type record struct {
	bytes.Buffer
}

// write makes one record about a server. `fill` returns false if there is nothing to record.
func write(kind string, w *watched, fill func(r *record) bool) {
	if !recording || w != nil && (w.gone.Load() || kind != "start" && !w.started.Load()) {
		return
	}
	for !recorder.busy.CompareAndSwap(false, true) {
		runtime.Gosched()
	}
	defer recorder.busy.Store(false)
	runtime.LabUnseen(func() {
		r := new(record)
		r.WriteString(`{"time":` + strconv.FormatInt(runtime.LabNow()-recorder.begin, 10))
		r.text("kind", kind)
		r.number("goroutine", int(runtime.LabGoroutine()))
		if w != nil {
			r.text("server", w.name)
			if w.holder.Load() != 0 && kind != "state" {
				r.WriteString(`,"held":true`)
			}
		}
		if fill == nil || fill(r) {
			r.WriteString("}\n")
			_, _ = syscall.Write(recordFile, r.Bytes())
		}
	})
}

func (r *record) number(name string, value int) {
	r.WriteString(`,"` + name + `":` + strconv.Itoa(value))
}

func (r *record) text(name, value string) {
	r.WriteString(`,"` + name + `":`)
	r.quote(value)
}

// quote writes a JSON string. encoding/json would fill caches that the program shares with us.
func (r *record) quote(value string) {
	r.WriteByte('"')
	for _, c := range value {
		if c < ' ' || c == '"' || c == '\\' {
			r.WriteString(`\u` + strconv.FormatInt(0x10000+int64(c), 16)[1:])
		} else {
			r.WriteRune(c)
		}
	}
	r.WriteByte('"')
}

func (r *record) numbers(numbers []number) {
	r.WriteString(`,"fields":{`)
	for i, n := range numbers {
		if i > 0 {
			r.WriteByte(',')
		}
		r.quote(n.path)
		r.WriteString(":" + strconv.FormatInt(n.value, 10))
	}
	r.WriteByte('}')
}

func (r *record) entries(entries []entry) {
	r.WriteString(`,"entries":[`)
	for i, e := range entries {
		if i > 0 {
			r.WriteByte(',')
		}
		r.WriteString(`{"term":` + strconv.FormatInt(e.term, 10) + `,"index":` + strconv.FormatInt(e.index, 10))
		r.text("command", e.command)
		r.WriteByte('}')
	}
	r.WriteByte(']')
}

// caller returns the innermost function that belongs neither to Go nor to the network or the disk.
func caller() runtime.Frame {
	counters := make([]uintptr, 24)
	return callerIn(counters[:runtime.Callers(2, counters)])
}

// lockWrapper reports whether a function is the student's own lock or unlock.
func lockWrapper(function string) bool {
	name := strings.ToLower(function[strings.LastIndex(function, ".")+1:])
	return name == "lock" || name == "unlock"
}

func callerIn(counters []uintptr) runtime.Frame {
	frame, _ := callersIn(counters)
	return frame
}

// callersIn also returns the function that called the innermost one.
func callersIn(counters []uintptr) (inner, outer runtime.Frame) {
	frames := runtime.CallersFrames(counters)
	for {
		frame, more := frames.Next()
		name := frame.Function
		ours := strings.Contains(name, "labrpc.") || strings.Contains(name, "(*Persister)")
		ours = ours || lockWrapper(name)
		if !more || !ours && !strings.HasPrefix(name, "sync.") && !strings.HasPrefix(name, "runtime.") {
			outer, _ = frames.Next()
			return frame, outer
		}
	}
}

func (r *record) place(frame runtime.Frame) {
	r.text("file", frame.File)
	r.number("line", frame.Line)
}

// What the records so far say about a Raft.
type recordedState struct {
	numbers     []number
	log         []entry
	logBytes    []byte // the slice's memory, which is quicker to compare than the entries
	collections int    // after a collection, equal addresses may mean other entries
}

// state adds the Raft's fields, and the part of its log that changed. It reports if anything did.
func (r *record) state(w *watched) (changed bool) {
	old := &w.recorded
	numbers := numbersOf(w.raft)
	changed = len(numbers) != len(old.numbers)
	for i := 0; !changed && i < len(numbers); i++ {
		changed = numbers[i] != old.numbers[i]
	}
	old.numbers = numbers
	r.numbers(numbers)
	path, slice := logOf(w.raft)
	if !slice.IsValid() {
		return changed
	}
	size := int(slice.Type().Elem().Size())
	memory := unsafe.Slice((*byte)(slice.UnsafePointer()), slice.Len()*size)
	same := 0
	if fakeTime && old.collections == collections {
		for same < min(slice.Len(), len(old.log)) && bytes.Equal(memory[same*size:][:size], old.logBytes[same*size:][:size]) {
			same++
		}
	}
	if slice.Type().Elem().Kind() == reflect.Pointer && same > 0 && entriesOf(slice.Slice(0, 1), 0)[0] != old.log[0] {
		same = 0 // a snapshot often changes the first entry in place
	}
	rest := entriesOf(slice, same)
	for len(rest) > 0 && same < len(old.log) && rest[0] == old.log[same] {
		same, rest = same+1, rest[1:]
	}
	changed = changed || len(rest) > 0 || same < len(old.log)
	old.log, old.logBytes, old.collections = append(old.log[:same], rest...), append(old.logBytes[:0], memory...), collections
	r.text("log", path)
	r.number("kept", same)
	r.entries(rest)
	return changed
}

func recordNewNetwork() {
	for _, w := range liveRafts() {
		w.gone.Store(true)
	}
	live.Store(nil)
	write("network", nil, nil)
}

func recordCleanup()         { write("cleanup", nil, nil) }
func recordCrash(w *watched) { write("crash", w, nil) }

func recordStart(w *watched) {
	write("start", w, func(r *record) bool {
		r.number("peers", len(w.parts.peers))
		r.state(w)
		w.started.Store(true)
		return true
	})
	recordLinks(w)
}

// recordLinks lists the servers that a Raft cannot reach.
func recordLinks(w *watched) {
	write("links", w, func(r *record) bool {
		var cut []string
		for peer, end := range w.parts.peers {
			if end != nil && !end.enabled {
				cut = append(cut, strconv.Itoa(peer))
			}
		}
		r.WriteString(`,"cut":[` + strings.Join(cut, ",") + "]")
		return true
	})
}

// Waits is called when the test begins to wait for agreement on a command, or without one for a leader.
func Waits(command ...any) {
	write("wait", nil, func(r *record) bool {
		if len(command) > 0 {
			r.text("text", commandText(reflect.ValueOf(command[0])))
		}
		return true
	})
}

func recordUnlock(w *watched) {
	if w.stuck.Swap(false) {
		write("released", w, nil)
	}
	recordState(w)
}

func recordState(w *watched) {
	write("state", w, func(r *record) bool {
		// The launcher also waits for this record to learn that a Save or an apply has settled.
		if waiting := w.unsettled.Swap(false); !r.state(w) && !waiting {
			return false
		}
		r.place(caller())
		return true
	})
}

// peek records the state outside the lock, for a Raft that changes fields without it.
func peek(w *watched) {
	if fakeTime && w.holder.Load() == 0 {
		recordState(w)
	}
}

func recordSave(persister any) {
	if !recording {
		return
	}
	address := reflect.ValueOf(persister).UnsafePointer()
	w := findLive(func(w *watched) bool { return w.parts.persister == address })
	if w == nil {
		return
	}
	write("save", w, func(r *record) bool {
		w.unsettled.Store(true)
		r.numbers(numbersOf(w.raft))
		if _, slice := logOf(w.raft); slice.IsValid() {
			r.number("kept", slice.Len())
		}
		r.place(caller())
		return true
	})
	peek(w)
}

// A message is a request from one Raft to another, with its reply.
type message struct {
	id       int
	request  *byte
	from, to *watched
}

func recordCall(e *ClientEnd, method string, args any, request []byte) (m *message) {
	w := e.owner.Load()
	if !recording || w == nil {
		return nil
	}
	peek(w)
	write("call", w, func(r *record) bool {
		recorder.messages++
		m = &message{id: recorder.messages, request: &request[0], from: w}
		recorder.flying[m.request] = m
		r.number("id", m.id)
		r.text("to", fmt.Sprint(e.to))
		r.text("method", method)
		r.numbers(numbersOf(reflect.ValueOf(args)))
		if path, slice := logOf(reflect.ValueOf(args)); slice.IsValid() {
			r.text("log", path)
			r.entries(entriesOf(slice, 0))
		}
		counters := make([]uintptr, 24)
		inner, outer := callersIn(counters[:runtime.Callers(2, counters)])
		r.place(inner)
		r.text("outerFile", outer.File)
		r.number("outerLine", outer.Line)
		return true
	})
	return m
}

func recordArrival(request []byte, service *Service) (m *message) {
	if !recording {
		return nil
	}
	w := findLive(func(w *watched) bool { return w.raft.UnsafePointer() == service.receiver.UnsafePointer() })
	if w == nil {
		return nil
	}
	peek(w)
	write("arrival", w, func(r *record) bool {
		if m = recorder.flying[&request[0]]; m == nil {
			return false
		}
		m.to = w
		r.number("id", m.id)
		return true
	})
	return m
}

func recordReply(m *message, reply reflect.Value) {
	if m == nil {
		return
	}
	peek(m.to)
	write("reply", m.to, func(r *record) bool {
		r.number("id", m.id)
		r.numbers(numbersOf(reply))
		return true
	})
}

func recordReturn(m *message, answered bool) {
	if m == nil {
		return
	}
	kind := "loss"
	if answered {
		kind = "return"
	}
	write(kind, m.from, func(r *record) bool {
		delete(recorder.flying, m.request)
		r.number("id", m.id)
		return true
	})
}

func ownerOfChannel(channel unsafe.Pointer) *watched {
	for _, w := range liveRafts() {
		for _, own := range w.parts.channels {
			if own == channel {
				return w
			}
		}
	}
	return nil
}

func recordApply(channel unsafe.Pointer, value any) {
	w := ownerOfChannel(channel)
	if w == nil {
		return
	}
	peek(w)
	write("apply", w, func(r *record) bool {
		// A Raft may also pass these messages between its own goroutines.
		if len(w.parts.channels) > 1 && strings.Contains(caller().Function, "Raft)") {
			return false
		}
		w.unsettled.Store(true)
		r.numbers(numbersOf(reflect.ValueOf(value)))
		r.text("text", commandText(reflect.ValueOf(value).FieldByName("Command")))
		return true
	})
}

func recordStuck(w *watched, holder uint64, stacks string) {
	write("stuck", w, func(r *record) bool {
		r.number("id", int(holder))
		r.place(callerIn(w.lockedAt[:]))
		r.text("text", stacks)
		return true
	})
}

func recordTimeLimit() {
	write("limit", nil, func(r *record) bool {
		r.text("text", stacks(true))
		return true
	})
}

func recordExit() {
	write("exit", nil, func(r *record) bool {
		if life := runtime.LabCurrentLife(); life != nil {
			r.text("server", life.Name)
		}
		r.text("text", stacks(false))
		return true
	})
}

func init() {
	recorder.begin, recorder.flying = runtime.LabNow(), map[*byte]*message{}
	if recording {
		runtime.LabExits, runtime.LabReceived = recordExit, recordApply
		runtime.LabWatches = func(channel unsafe.Pointer) bool { return ownerOfChannel(channel) != nil }
	}
}
