//go:build lab && go1.21

package labrpc

// Records what the Rafts do. The launcher's type record explains the kinds and their values.

import (
	"bytes"
	"fmt"
	"hash/fnv"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"unsafe"

	tape "MODULE/lab_tape"
)

var recorder struct {
	messages int
	flying   map[*byte]*message // by the first byte of the encoded request
	values   []int              // spares an allocation for each record
}

// write makes one record about a server. `fill` returns false if there is nothing to record.
func write(kind string, w *watched, fill func(r *tape.Record) bool) {
	if !tape.Recording || w.gone.Load() || kind != "start" && !w.started.Load() {
		return
	}
	tape.Write(kind, func(r *tape.Record) bool {
		r.Word("server", w.name)
		if w.holder.Load() != 0 && kind != "state" {
			r.Number("held", 1)
		}
		return fill == nil || fill(r)
	})
}

// addNumbers returns the struct's slice of entries, which is invalid if it has none.
func addNumbers(r *tape.Record, of reflect.Value) reflect.Value {
	l := layoutOf(of)
	recorder.values = l.read(of, recorder.values[:0])
	r.Fields(l.paths, recorder.values...)
	path, slice := l.log(of)
	if slice.IsValid() {
		r.Word("log", path)
		r.Number("count", slice.Len())
	}
	return slice
}

// What the records so far say about a Raft.
type recordedState struct {
	numbers     []int
	log         []tape.Entry
	logBytes    []byte // the slice's memory, which is quicker to compare than the entries
	collections int    // after a collection, equal addresses may mean other entries
}

// equalElements counts the elements of this size that two pieces of memory begin with.
func equalElements(a, b []byte, size int) (count int) {
	most := min(len(a), len(b)) / size
	if bytes.Equal(a[:most*size], b[:most*size]) {
		return most
	}
	for bytes.Equal(a[count*size:][:size], b[count*size:][:size]) {
		count++
	}
	return count
}

// addState adds the Raft's fields, and the part of its log that changed. It reports if anything did.
func addState(r *tape.Record, w *watched) (changed bool) {
	old := &w.recorded
	slice := addNumbers(r, w.raft)
	if changed = !slices.Equal(old.numbers, recorder.values); changed {
		old.numbers = append(old.numbers[:0], recorder.values...)
	}
	if !slice.IsValid() {
		return changed
	}
	size := int(slice.Type().Elem().Size())
	memory := unsafe.Slice((*byte)(slice.UnsafePointer()), slice.Len()*size)
	same := 0
	if fakeTime && old.collections == tape.Collections {
		same = equalElements(memory, old.logBytes, size)
	}
	old.logBytes, old.collections = append(old.logBytes[:same*size], memory[same*size:]...), tape.Collections
	if slice.Type().Elem().Kind() == reflect.Pointer && same > 0 && entriesOf(slice.Slice(0, 1), 0)[0] != old.log[0] {
		same = 0 // a snapshot often changes the first entry in place
	}
	rest := entriesOf(slice, same)
	for len(rest) > 0 && same < len(old.log) && rest[0] == old.log[same] {
		same, rest = same+1, rest[1:]
	}
	changed = changed || len(rest) > 0 || same < len(old.log)
	old.log = append(old.log[:same], rest...)
	r.Number("kept", same)
	r.Entries(rest)
	return changed
}

func recordNewNetwork() {
	for _, w := range liveRafts() {
		w.gone.Store(true)
	}
	live.Store(nil)
	tape.Write("network", nil)
}

func recordCleanup()         { tape.Write("cleanup", nil) }
func recordCrash(w *watched) { write("crash", w, nil) }

func recordStart(w *watched) {
	write("start", w, func(r *tape.Record) bool {
		r.Number("peers", len(w.parts.peers))
		addState(r, w)
		w.started.Store(true)
		return true
	})
	recordLinks(w)
}

// recordLinks lists the servers that a Raft cannot reach.
func recordLinks(w *watched) {
	if !tape.Detailed {
		return
	}
	write("links", w, func(r *tape.Record) bool {
		var cut []int
		for peer, end := range w.parts.peers {
			if end != nil && !end.enabled {
				cut = append(cut, peer)
			}
		}
		r.List("list", cut)
		return true
	})
}

// Waits is called when the test begins to wait for agreement on a command, or without one for a leader.
func Waits(command ...any) {
	tape.Write("wait", func(r *tape.Record) bool {
		if len(command) > 0 {
			r.Text("text", commandText(reflect.ValueOf(command[0])))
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
	write("state", w, func(r *tape.Record) bool {
		// The launcher also waits for this record to learn that a Save or an apply has settled.
		if waiting := w.unsettled.Swap(false); !addState(r, w) && !waiting {
			return false
		}
		r.Stack(tape.Here())
		return true
	})
}

// peek records the state outside the lock, for a Raft that changes fields without it.
func peek(w *watched) {
	if fakeTime && w.holder.Load() == 0 {
		recordState(w)
	}
}

// digest is 0 only for no bytes. In a brief record it is 1 for all others.
func digest(data []byte) int {
	if !tape.Detailed || len(data) == 0 {
		return min(1, len(data))
	}
	hash := fnv.New32a()
	hash.Write(data)
	return 1 + int(hash.Sum32())
}

func recordSave(persister any, state []byte) {
	if !tape.Recording {
		return
	}
	address := reflect.ValueOf(persister).UnsafePointer()
	w := findLive(func(w *watched) bool { return w.parts.persister == address })
	if w == nil {
		return
	}
	write("save", w, func(r *tape.Record) bool {
		w.unsettled.Store(true)
		addNumbers(r, w.raft)
		r.Number("id", digest(state))
		if snapshot := reflect.ValueOf(persister).Elem().FieldByName("snapshot"); snapshot.IsValid() && snapshot.Type() == reflect.TypeOf(state) {
			r.Number("snapshot", digest(snapshot.Bytes()))
		} else {
			r.Number("snapshot", tape.Unknown)
		}
		r.Stack(tape.Here())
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
	if !tape.Recording || w == nil {
		return nil
	}
	peek(w)
	write("call", w, func(r *tape.Record) bool {
		recorder.messages++
		m = &message{id: recorder.messages, request: &request[0], from: w}
		recorder.flying[m.request] = m
		r.Number("id", m.id)
		r.Word("to", fmt.Sprint(e.to))
		r.Word("method", method)
		if slice := addNumbers(r, reflect.ValueOf(args)); slice.IsValid() && tape.Detailed {
			r.Entries(entriesOf(slice, 0))
		} else if slice.IsValid() {
			r.Entries(entriesOf(slice, max(0, slice.Len()-1)))
		}
		r.Stack(tape.Here())
		return true
	})
	return m
}

func recordArrival(request []byte, service *Service) (m *message) {
	if !tape.Recording {
		return nil
	}
	w := findLive(func(w *watched) bool { return w.raft.UnsafePointer() == service.receiver.UnsafePointer() })
	if w == nil {
		return nil
	}
	peek(w)
	write("arrival", w, func(r *tape.Record) bool {
		if m = recorder.flying[&request[0]]; m == nil {
			return false
		}
		m.to = w
		r.Number("id", m.id)
		return true
	})
	return m
}

func recordReply(m *message, reply reflect.Value) {
	if m == nil {
		return
	}
	peek(m.to)
	write("reply", m.to, func(r *tape.Record) bool {
		r.Number("id", m.id)
		addNumbers(r, reply)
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
	write(kind, m.from, func(r *tape.Record) bool {
		delete(recorder.flying, m.request)
		r.Number("id", m.id)
		return true
	})
}

func ownerOfChannel(channel unsafe.Pointer) *watched {
	for _, w := range liveRafts() {
		if slices.Contains(w.parts.channels, channel) {
			return w
		}
	}
	return nil
}

// calledByRaft reports whether a method of the Raft has received from the channel.
func calledByRaft() bool {
	var stack tape.Stack
	runtime.Callers(2, stack[:])
	frames := stack.Frames()
	return len(frames) > 0 && strings.Contains(frames[0].Function, "Raft)")
}

func noteOffer(channel unsafe.Pointer) {
	if step := tape.StepOf(runtime.LabGoroutine()); step != 0 {
		if w := ownerOfChannel(channel); w != nil && len(w.parts.channels) == 1 {
			w.offers = append(w.offers, step)
		}
	}
}

func recordApply(channel unsafe.Pointer, value any) {
	w := ownerOfChannel(channel)
	if w == nil {
		return
	}
	peek(w)
	write("apply", w, func(r *tape.Record) bool {
		// A Raft may also pass these messages between its own goroutines.
		if len(w.parts.channels) > 1 && calledByRaft() {
			return false
		}
		if r.Step(0); len(w.offers) > 0 {
			r.Step(w.offers[0])
			w.offers = w.offers[1:]
		}
		w.unsettled.Store(true)
		addNumbers(r, reflect.ValueOf(value))
		r.Text("text", commandText(reflect.ValueOf(value).FieldByName("Command")))
		return true
	})
}

func recordStuck(w *watched, holder uint64, stacks string) {
	write("stuck", w, func(r *tape.Record) bool {
		r.Number("id", int(holder))
		r.Step(tape.StepOf(holder))
		r.Stack(w.lockedAt)
		r.Text("text", stacks)
		return true
	})
}

func init() {
	recorder.flying = map[*byte]*message{}
	if tape.Recording {
		runtime.LabReceived, runtime.LabSends = recordApply, noteOffer
		runtime.LabWatches = func(channel unsafe.Pointer) bool { return ownerOfChannel(channel) != nil }
	}
}
