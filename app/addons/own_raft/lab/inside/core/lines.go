//go:build lab && go1.21

package main

// Names the student's lines that send, save or take the lock in one call, and stops a debugger in that call.

import (
	"os"
	"runtime"
	"slices"
	"strings"

	tape "MODULE/lab_tape"
)

// A place is a line that is known to have run. Step asks for them, in a process of its own.
type place struct {
	File string `json:"file"`
	Ran  []int  `json:"ran"`
	Did  string `json:"did,omitempty"`
}

var (
	places   *[]place // set during a call that asks for its lines
	stopping bool     // a debugger should stop at the student's next statement
)

// stopsHere is called before each of the student's statements, which has its own breakpoint. Our files
// are not on the disk, so an editor could not show one here. `core calls` looks for this function's name.
func stopsHere() (stops bool) {
	stops, stopping = stopping, false
	return stops
}

// notePlaces adds the student's lines on the stack. The innermost one has done `did`.
func notePlaces(did string) {
	if places == nil {
		return
	}
	var stack [32]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		// GetState runs only because we ask.
		if strings.HasSuffix(frame.Function, ").GetState") {
			return
		}
		if strings.HasPrefix(frame.Function, "MODULE/RAFT"+".") && !strings.Contains(frame.Function, "(*Persister)") {
			if !slices.ContainsFunc(*places, func(p place) bool { return p.File == frame.File && p.Ran[0] == frame.Line }) {
				*places = append(*places, place{frame.File, []int{frame.Line}, did})
			}
			did = ""
		}
	}
}

func noteSave() {
	notePlaces("wrote")
	tape.Write("save", nil)
}

// answerWithLines puts the place last that Step should open at: for a message, its handler.
func (s *server) answerWithLines(c call) answer {
	if places, stopping = nil, c.Stop && inDebugger(); c.Lines {
		places = &[]place{}
	}
	if c.Stop {
		tape.Write("stop", nil) // for the launcher's core_lines.go
	}
	a := s.answer(c)
	if c.Course {
		a.Course = "6.5840"
	}
	a.Lines, places = places, nil
	if c.Lines && c.Call == "step" {
		slices.Reverse(*a.Lines)
	} else if c.Lines {
		// Loops that only poll take the lock, too.
		locks := slices.DeleteFunc(slices.Clone(*a.Lines), func(p place) bool { return p.Did != "locked" })
		*a.Lines = append(locks, slices.DeleteFunc(*a.Lines, func(p place) bool { return p.Did == "locked" })...)
	}
	return a
}

// inDebugger asks Linux. On other systems, the last argument --debug says so.
func inDebugger() bool {
	if status, err := os.ReadFile("/proc/self/status"); err == nil {
		return !strings.Contains(string(status), "TracerPid:\t0\n")
	}
	return os.Args[len(os.Args)-1] == "--debug"
}
