//go:build lab && go1.21

package badger

// Shows the writes to the recorder.

import (
	"bytes"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"

	tape "MODULE/lab_tape"
)

// Watcher is set by the package raftstore, if the run is recorded. Its methods are called within Watch.
var Watcher interface {
	Staged(key string)
	Committed(*DB, []Change)
	Ingested(*DB)
}

// A spinLock matters only in real time. In fake time, a goroutine runs until it blocks.
type spinLock struct{ held atomic.Bool }

func (l *spinLock) take() {
	for !tape.Fake && !l.held.CompareAndSwap(false, true) {
		runtime.Gosched()
	}
}

func (l *spinLock) release() {
	if !tape.Fake {
		l.held.Store(false)
	}
}

var watching spinLock

// Watch runs `look` while no database changes. It must not block, and it leaves the seed's random numbers alone.
func Watch(look func()) {
	watching.take()
	defer watching.release()
	runtime.LabUnseen(look)
}

// Stage notes that a key goes into one of the course's batches.
func Stage(prefix string, key []byte) {
	if tape.Detailed && Watcher != nil {
		Watch(func() { Watcher.Staged(prefix + string(key)) })
	}
}

// IsData reports whether the key belongs to one of the course's column families.
func (c Change) IsData() bool {
	return bytes.HasPrefix(c.Key, []byte("default_")) || bytes.HasPrefix(c.Key, []byte("write_")) || bytes.HasPrefix(c.Key, []byte("lock_"))
}

// The key is two bytes, the region's id in eight, and a third byte.
func isApplyState(c Change) bool {
	return len(c.Key) == 11 && c.Key[0] == 1 && c.Key[1] == 2 && c.Key[10] == 3
}

// byStudent leaves out the course's workers, which install and clear the data of snapshots.
func byStudent() (found bool) {
	var stack tape.Stack
	runtime.Callers(2, stack[:])
	for _, frame := range stack.Frames() {
		if strings.Contains(frame.Function, "/raftstore/") {
			return false
		}
		found = found || strings.Contains(frame.Function, "/raftstore.")
	}
	return found
}

var reported bool

// recordWrite finds data without their apply state. No test sees that, because a store only stops between two Readys.
func recordWrite(changes []Change) {
	if !tape.Recording || reported || !slices.ContainsFunc(changes, Change.IsData) || slices.ContainsFunc(changes, isApplyState) {
		return
	}
	stack := tape.Here()
	runtime.LabUnseen(func() {
		if byStudent() {
			reported = true
			tape.Write("data alone", func(r *tape.Record) bool {
				r.Stack(stack)
				return true
			})
		}
	})
}
