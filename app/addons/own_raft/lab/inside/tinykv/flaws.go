//go:build lab && go1.21

package raftstore

// A flaw is a difference between a peer's memory, its Readys and its disk. To record all three would take too long,
// so they are compared here, and only the flaws are recorded. The launcher's tiny_flaws.go reads them.

import (
	"fmt"
	"runtime"

	tape "MODULE/lab_tape"
)

// A labCheck is a group of rules. A peer has at most one flaw for each, since the others would follow from it.
type labCheck int

const (
	labLoading labCheck = iota
	labResults
	labHandingOut
	labWaiting
	labSending
	labSavedLog
	labSavedVote
	labSavedState
	labSavedProgress
	labCompacting
	labSavedRegion
	labSameData
	labAnswering
	labAnsweredWrite
	labRemoval
	labChecks
)

// What a flaw proves. The launcher explains these words.
const (
	labHarm, labStored, labRisk, labDormant, labOrder = "harm", "stored", "risk", "dormant", "order"
	labHint, labLasting, labAtRestart                 = "hint", "lasting", "restart"
)

// The kinds of blame. The launcher explains these, too.
const labUnflushed, labOmitted, labFills, labOneSided = "unflushed", "omitted", "fills", "one-sided"

// A labBlame says which line is meant.
type labBlame struct {
	stack tape.Stack
	// A path in the peer's memory. The statement that last wrote it is meant. With a stack, it counts only if it ran in this turn.
	field  string
	kind   string // empty if the stack's line has produced the wrong value
	remark string // what happened at the line
}

type labFlaw struct {
	weight, format string
	args           []any
	blame          labBlame
	sample         []int  // the other peer and the applied index, if their data differ
	panicsIn       string // the course's functions that panic when they meet it
}

// labFlawOf takes a sentence that begins after the peer's name.
func labFlawOf(weight string, blame labBlame, format string, args ...any) *labFlaw {
	return &labFlaw{weight: weight, format: format, args: args, blame: blame}
}

func (f *labFlaw) thatPanicsIn(functions string) *labFlaw {
	f.panicsIn = functions
	return f
}

// labPanicking reports whether a panic runs the deferred calls. The peer's work is then only half done.
func labPanicking() bool {
	var callers [24]uintptr
	for frames, more := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])]), true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); frame.Function == "runtime.gopanic" {
			return true
		}
	}
	return false
}

// report records the result of a check, if it has changed. Without a flaw, `f` is nil.
func (s *labStore) report(check labCheck, f *labFlaw) {
	rule := ""
	if f != nil {
		rule = f.format
	}
	if rule == s.flaws[check] || labRun.leftOut[check] || labPanicking() {
		return
	}
	s.flaws[check] = rule
	tape.Write("flaw", func(r *tape.Record) bool {
		r.Number("id", s.id)
		if r.Number("count", int(check)); f == nil {
			return true
		}
		text := fmt.Sprintf(f.format, f.args...)
		if f.blame.remark != "" {
			text += "; " + f.blame.remark
		}
		r.Word("server", f.blame.kind)
		r.List("list", f.sample)
		r.Word("method", f.weight+" "+rule)
		r.Text("text", text)
		r.Word("log", f.blame.field)
		r.Word("to", f.panicsIn)
		r.Stack(f.blame.stack)
		return true
	})
}

// labLeaveOut says once what is not checked, and why. What these checks have reported so far does not count.
func labLeaveOut(what string, checks ...labCheck) {
	if labRun.said[what] {
		return
	}
	labRun.said[what] = true
	var numbers []int
	for _, check := range checks {
		labRun.leftOut[check], numbers = true, append(numbers, int(check))
	}
	tape.Write("unchecked", func(r *tape.Record) bool {
		r.Text("text", what)
		r.List("list", numbers)
		return true
	})
}

func labSplits() {
	labRun.hasSplit = true
	labLeaveOut("what the peers store after the first split")
}

func labWriterOf(path string) labBlame { return labBlame{field: path} }
func labFillerOf(part string) labBlame { return labBlame{field: part, kind: labFills} }

func (b labBlame) unlessWritten(path string) labBlame {
	b.field = path
	return b
}

func (b labBlame) omitting() labBlame {
	if b.kind == "" {
		b.kind = labOmitted
	}
	return b
}

func (b labBlame) saying(remark string) labBlame {
	b.remark = remark
	return b
}

// A labReturn is the latest return from one of the skeleton's functions.
type labReturn struct {
	stack          tape.Stack
	moment, result int
}

// returnOf blames the return of the first of these functions that has run in this turn, or else the end of the turn.
func (s *labStore) returnOf(functions ...string) labBlame {
	for _, function := range functions {
		if r := s.returns[function]; r.moment > s.turnBegan {
			return labBlame{stack: r.stack}
		}
	}
	return labBlame{stack: tape.Here()}
}

// missingIn is for a statement that one of these functions lacks.
func (s *labStore) missingIn(functions ...string) labBlame {
	return s.returnOf(functions...).omitting()
}

// missingInLast is the same for a function that may have run in an earlier turn.
func (s *labStore) missingInLast(function string) labBlame {
	return labBlame{stack: s.returns[function].stack}.omitting()
}

// lostWrite finds a change to a key that the peer has made after a moment, and that has not reached this disk.
func (s *labStore) lostWrite(d *labDisk, key string, since int) (labBlame, bool) {
	switch w := labRun.staged[labStagedKey{s.goroutine, key}]; {
	case w == nil || w.moment < since || w.disk == d:
		return labBlame{}, false
	case w.disk == nil:
		return labBlame{stack: w.stack, kind: labUnflushed, remark: "the change is in a WriteBatch that nobody has written"}, true
	default:
		return labBlame{stack: w.flush, remark: "the change went to the other engine"}.orStaging(w), true
	}
}

// orStaging prefers the line that chose the batch, if the rest of that batch belongs where it went.
func (b labBlame) orStaging(w *labWrite) labBlame {
	own := labRaftStateKey
	if w.disk.peer != nil && w.disk == w.disk.peer.kv {
		own = labApplyStateKey
	}
	if other := w.disk.writes[own]; other != nil && other.moment == w.moment {
		b.stack = w.stack
	}
	return b
}

// blameKey explains a wrong key on the disk by what this turn has done with it.
func (s *labStore) blameKey(d *labDisk, key string, untouched labBlame) labBlame {
	if blame, lost := s.lostWrite(d, key, s.turnBegan); lost {
		return blame
	}
	switch w := d.writes[key]; {
	case w == nil || w.moment < s.turnBegan:
		return untouched.omitting().saying("nothing has written that key for this Ready")
	case w.deletes:
		return labBlame{stack: w.stack, remark: "the key is deleted, and not set again afterwards"}
	default:
		return labBlame{stack: w.stack}
	}
}

// flusherOf blames the line that wrote the key's batch.
func (d *labDisk) flusherOf(key string) labBlame {
	if w := d.writes[key]; w != nil {
		return labBlame{stack: w.flush}
	}
	return labBlame{}
}

func (d *labDisk) writerOf(key string) labBlame {
	if w := d.writes[key]; w != nil {
		return labBlame{stack: w.stack}
	}
	return labBlame{}
}
