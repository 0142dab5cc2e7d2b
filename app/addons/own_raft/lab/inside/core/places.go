//go:build lab && go1.21

package main

import (
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"
)

// Names the student's line that panics, or that holds the lock.

// guarded calls the student's code. Raftarium shows only the first and last lines of Go's own report.
func guarded(do func()) {
	defer func() {
		if problem := recover(); problem != nil {
			var stack [16]uintptr
			stop("panic at %s: %v", placeIn(stack[:runtime.Callers(2, stack[:])]), problem)
		}
	}()
	do()
}

// A lockWatch remembers the line that took the Raft's lock.
type lockWatch struct {
	takenAt [8]uintptr
	instant int64
	taken   int // how often at that instant
}

func (w *lockWatch) watch(lock *sync.Mutex) {
	sync.LabWatcherOf = func(m *sync.Mutex) sync.LabWatcher {
		if m != lock {
			return nil
		}
		return w
	}
}

// A loop that only locks and unlocks must not stop the clock.
func (w *lockWatch) Locking() {
	const mostAtOnce = 2000
	if now := runtime.LabNow() / int64(time.Millisecond); now != w.instant {
		w.instant, w.taken = now, 0
	}
	if w.taken++; w.taken > mostAtOnce {
		time.Sleep(10 * time.Millisecond)
	}
}

func (w *lockWatch) Locked() {
	runtime.Callers(2, w.takenAt[:])
	notePlaces("locked")
}

func (w *lockWatch) Unlocking() {}

func placeIn(stack []uintptr) string {
	for frames := runtime.CallersFrames(stack); ; {
		frame, more := frames.Next()
		if !more || !strings.HasPrefix(frame.Function, "sync.") && !strings.HasPrefix(frame.Function, "runtime.") {
			return fmt.Sprintf("%s:%d", filepath.Base(frame.File), frame.Line)
		}
	}
}
