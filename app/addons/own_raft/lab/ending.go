package main

// Finds why a run ended. It ignores survived panics and the tester's clean-up.

import (
	"slices"
	"strings"
	"time"
)

// dropShutdown forgets that the tester cuts off and kills the servers while it cleans up. A server that
// is down owes nothing, so those crashes would hide what the test has waited for.
func (c *cluster) dropShutdown() {
	const longestShutdown = int64(20 * time.Millisecond)
	from := len(c.records)
	for ; from > 0; from-- {
		if r := c.records[from-1]; c.end-r.Time > longestShutdown || r.Kind == "start" || r.Kind == "wait" {
			break
		}
	}
	if last := c.records[from:]; slices.ContainsFunc(last, func(r *record) bool { return r.Kind == "crash" }) {
		kept := slices.DeleteFunc(last, func(r *record) bool { return r.Kind == "crash" || r.Kind == "links" })
		c.records = c.records[:from+len(kept)]
	}
}

// fatalPanic returns the goroutine whose panic has ended the run, and Go's report from the panic's text on.
func (r *result) fatalPanic(lab *folder) (g goroutine, report string) {
	_, report, _ = strings.Cut("\n"+allPrints(*r), "\npanic: ")
	if all := lab.goroutinesIn(report); len(all) > 0 {
		return all[0], report
	}
	return goroutine{}, ""
}

// dropSurvivedPanics forgets each panic that was recovered, or that still waited in a deferred call when
// the test ended. If the test hangs instead, such a panic may well be the reason.
func (r *result) dropSurvivedPanics(lab *folder) {
	if lastRecord(r.records, "panic") == nil || lastRecord(r.records, "limit") != nil {
		return
	}
	fatal, report := r.fatalPanic(lab)
	for i := range r.records {
		one := &r.records[i]
		if text, _, _ := strings.Cut(one.Text, "\n"); one.Kind != "panic" || one.Goroutine == fatal.id && strings.Contains(report, text) {
			continue
		}
		one.Kind = ""
		// In TinyKV, a panic first records the peers that are stuck.
		for k := i - 1; k >= 0 && r.records[k].Kind == "stuck" && r.records[k].Goroutine == one.Goroutine; k-- {
			r.records[k].Kind = ""
		}
	}
	r.records = slices.DeleteFunc(r.records, func(one record) bool { return one.Kind == "" })
}

// failsAtAnySpeed reports whether a failed run shows a mistake that no slow or fast machine excuses.
func (p *player) failsAtAnySpeed(r result) bool {
	_, crashes := p.explainCrash(r)
	_, locksUp := p.explainDeadlock(r)
	if crashes || locksUp || r.retelling.mistake != nil {
		return true
	}
	// TinyKV's own code panics when it finds a store damaged, and its tests exit or panic when they read a wrong value.
	fatal, report := r.fatalPanic(p.lab)
	readsWrong := strings.HasPrefix(report, "expected value ") || lastWords.MatchString(p.testersMessage(r))
	return p.lab.tiny && (report != "" && !fatal.test && !givesUp.MatchString(report) || readsWrong)
}
