package main

// Finds the statement of the student's that belongs to an event or a mistake. A build for Delve counts
// all statements that run, and each of its records has that count.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
)

// A stop is the first statement that a goroutine runs from a count on. Goroutine 0 stands for any.
type stop struct{ goroutine, step int }

// String returns the value of LAB_STOP.
func (s stop) String() string { return fmt.Sprint(s.goroutine, ":", s.step) }

// momentOf returns the record of the event that is being told.
func (t *teller) momentOf(kind string) *record {
	if t.now.Steps == 0 {
		return t.now
	}
	return t.siteOf(kind)
}

// siteOf goes back to the site that has changed the field, since a change is seen only when the lock is released.
func (t *teller) siteOf(kind string) *record {
	path := map[string]string{"term": cmp.Or(t.term, "term"), "vote": cmp.Or(t.vote, "vote"), "commit": t.commit, "append": t.now.Log, "truncate": t.now.Log}[kind]
	ran, field := t.ran[t.now.Goroutine], plain(path)
	if t.now.turn != nil && field != "" {
		return cmp.Or(writeFor(clue{at: t.now, cuts: kind == "truncate"}, regexp.MustCompile(exactly(field))), t.now)
	}
	for _, mustCut := range []bool{kind == "truncate", false} {
		for i := len(ran) - 1; i >= 0 && t.now.Time-ran[i].Time < longestReaction; i-- {
			if one := t.sites[ran[i].ID]; slices.Contains(one.fields, field) && !one.ofMessage && (one.cuts || !mustCut) {
				return ran[i]
			}
		}
	}
	return t.now
}

func (s source) momentOf(m *mistake) *record {
	if m.clue.isAboutTurn() {
		return s.lab.momentInTurn(m.clue)
	}
	if m.clue.lost == notLost && m.clue.reads == "" {
		return cmp.Or(s.lastWrite(m.clue), m.clue.at, m.at)
	}
	return cmp.Or(m.clue.at, m.at)
}

// lastMoment returns a record for the statement that has ended or stalled a failed run.
func lastMoment(r result) *record {
	const wellIntoALoop = 100000
	if len(r.records) == 0 {
		return nil
	}
	if r.spins {
		return &record{Step: r.records[len(r.records)-1].Steps + wellIntoALoop}
	}
	// The test of Go panics once more with the same value.
	first := slices.IndexFunc(r.records, func(one record) bool { return one.Kind == "panic" })
	if stuck := firstStuck(r.records); stuck != nil {
		return stuck
	} else if first >= 0 && r.records[first].Step != 0 {
		return &r.records[first]
	}
	last := cmp.Or(lastRecord(r.records, "cleanup"), &r.records[len(r.records)-1])
	return &record{Step: last.Steps}
}

// stopAt fails if no statement of the student's belongs to the record, which may be nil.
func stopAt(r *record, records []record) (stop, bool) {
	switch {
	case r == nil || r.Kind == "crash":
		return stop{}, false
	case r.Kind == "arrival" || r.Kind == "return" || r.Kind == "loss" && r.rpc != nil:
		return stop{r.Goroutine, r.Steps + 1}, true
	case r.Step != 0:
		return stop{0, r.Step}, true
	}
	// The network or the service has made the record, so the server's own last statement is meant.
	step := 0
	for i := 0; i < len(records) && &records[i] != r; i++ {
		if records[i].Server == r.Server && records[i].Kind == "state" {
			step = max(step, records[i].Step)
		}
	}
	return stop{0, step}, step != 0
}
