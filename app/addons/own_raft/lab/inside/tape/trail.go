//go:build lab && go1.21

package tape

// In a detailed run of TinyKV, each statement of the student's reports that it runs. The launcher's
// tiny_sites.go adds those calls, and tiny_route.go reads the result.

import (
	"encoding/binary"
	"runtime"
	"sync/atomic"
)

type footprint struct{ site, step int }

// A Trail holds the statements that one goroutine has run for one piece of work.
type Trail struct {
	Wrote func(site int) // is called after each statement that may have changed a value

	goroutine uint64
	outer     *Trail
	firstStep int
	prints    []footprint
	seen      []bool // by site; all false between two calls of shorten
	spelled   []byte
}

// Each store has one goroutine for its peers, so few trails are open at once.
var trails [1 << 12]atomic.Pointer[Trail]

func trailSlot() *atomic.Pointer[Trail] { return &trails[runtime.LabGoroutine()%uint64(len(trails))] }

// OpenTrail returns nil if the goroutine has none.
func OpenTrail() *Trail {
	if t := trailSlot().Load(); t != nil && t.goroutine == runtime.LabGoroutine() {
		return t
	}
	return nil
}

func (t *Trail) Open() {
	t.goroutine, t.outer, t.firstStep, t.prints = runtime.LabGoroutine(), OpenTrail(), steps, t.prints[:0]
	trailSlot().Store(t)
}

func (t *Trail) Close() { trailSlot().CompareAndSwap(t, t.outer) }

// Passes is called before each statement, and again after one that may write.
func Passes(site int, done bool) {
	const longest = 1 << 14
	switch t := OpenTrail(); {
	case t == nil:
	case !done:
		if t.prints = append(t.prints, footprint{site, steps - t.firstStep}); len(t.prints) > longest {
			t.shorten()
		}
	case t.Wrote != nil:
		t.Wrote(site)
	}
}

// shorten keeps only the last time that each statement has run.
func (t *Trail) shorten() {
	first := len(t.prints)
	for i := first - 1; i >= 0; i-- {
		one := t.prints[i]
		for len(t.seen) <= one.site {
			t.seen = append(t.seen, false)
		}
		if !t.seen[one.site] {
			first--
			t.seen[one.site], t.prints[first] = true, one
		}
	}
	t.prints = append(t.prints[:0], t.prints[first:]...)
	for _, one := range t.prints {
		t.seen[one.site] = false
	}
}

// Trail adds the statements so far. Most work takes one of a few routes, so the route is a word.
func (r *Record) Trail(t *Trail) {
	t.shorten()
	t.spelled = t.spelled[:0]
	for _, one := range t.prints {
		t.spelled = binary.AppendVarint(binary.AppendVarint(t.spelled, int64(one.site)), int64(one.step))
	}
	r.Word("route", string(t.spelled))
	r.Number("count", t.firstStep)
}

// This runs after the init of steps.go, and replaces its choice.
func init() { runtime.LabRuns = Passes }
