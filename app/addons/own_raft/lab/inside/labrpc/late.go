//go:build lab && go1.21

package labrpc

// A reply does the most harm when its caller has just sent the same request in a later term. Where a
// test lets replies be late, every second seed makes some arrive then. None is later than the course allows.

import (
	"os"
	"reflect"
	"slices"
	"time"

	tape "MODULE/lab_tape"
)

var holdsReplies = os.Getenv("LAB_HOLD") != ""

type heldReply struct {
	method string
	term   int
	wait   *time.Timer
}

// termOf returns a request's field Term, or tape.Unknown.
func termOf(args any) int {
	if l := layoutOf(reflect.ValueOf(args)); l.term >= 0 {
		return l.numbers[l.term].read(reflect.ValueOf(args))
	}
	return tape.Unknown
}

// releaseReplies is called for each request that the Raft sends.
func (w *watched) releaseReplies(method string, term int) {
	for _, held := range w.held {
		if held.method == method && held.term < term && held.wait.Stop() {
			held.wait.Reset(machine.latency + upTo(machine.latency))
		}
	}
}

// delayReply lets a reply be late by 200 to 2200 ms, or until releaseReplies ends that.
func delayReply(w *watched, method string, term int) {
	const shortest, longest = 200, 2200
	delay := shortest + tape.Below(1+tape.Below(longest-shortest))
	if term == tape.Unknown || delay%4 != 0 {
		sleepMillis(delay)
		return
	}
	held := &heldReply{method, term, time.NewTimer(longest*time.Millisecond - upTo(machine.latency))}
	w.held = append(w.held, held)
	<-held.wait.C
	w.held = slices.DeleteFunc(w.held, func(other *heldReply) bool { return other == held })
}
