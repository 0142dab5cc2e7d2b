package main

// Chooses what explains a run best, and marks those moments in its trace.

import (
	"regexp"
	"slices"
	"strings"
)

// A diagnosis is about a failed run. Each part may be nil.
type diagnosis struct {
	cause    *finding
	after    *finding // what then ended the run
	possible *finding // a wrong step, although nothing shows that it made the test fail
	// The possible cause is of a kind that leads to this symptom, or there is no other cause.
	possibleFirst bool
	byFlaw        bool // it is a flaw in what a peer of TinyKV stores
}

func (d diagnosis) likeliest() *finding {
	if d.possibleFirst {
		return d.possible
	}
	return d.cause
}

func (p *player) described(m *mistake) *finding {
	f := p.describe(m)
	return &f
}

// These mistakes let a server read beyond its log, or give the service the wrong entries.
var damaging = []topic{snapshots, lostEntry, wrongCommit, wrongLog}

// diagnose puts a value or a message first on which the lines of the cause depend, if it was out of place.
func (p *player) diagnose(r result) diagnosis {
	d := p.diagnoseByRules(r)
	if d.cause != nil && d.cause.root != nil && !(d.byFlaw && d.possible.mistake.time <= d.cause.root.time) {
		d.possible, d.possibleFirst = p.described(d.cause.root), true
	}
	if p.lab.tiny && d.possibleFirst && d.cause != nil && d.cause.mistake != nil { // its lines may be right, and only have had a wrong input
		d.cause.guess = len(d.cause.places) > 0
	}
	for _, f := range []*finding{d.cause, d.after} {
		if p.lab.tiny && f != nil && f.topic == crashing { // the run shows where the peer stopped, but not why
			f.guess = len(f.places) > 0
		}
	}
	return d
}

func (p *player) diagnoseByRules(r result) (d diagnosis) {
	s := r.retelling
	end, ended := p.explainEnd(r)
	if ended {
		d.after = &end
	} else {
		end, ended = p.explainStall(r)
	}
	switch {
	case s.mistake != nil:
		d.cause = p.described(s.mistake)
		return d
	case s.lagging != nil && p.failsToApply(r, end):
		s.lagging.gravity = harm
		d.cause = p.described(s.lagging)
		return d
	case ended:
		d.cause, d.after = &end, nil
	}
	if m, certain := p.fatalFlaw(s, end); certain {
		m.gravity = harm
		return diagnosis{cause: p.described(m), after: &end}
	} else if m != nil {
		d.possible, d.possibleFirst, d.byFlaw = p.described(m), true, true
		return d
	}
	// A suspect comes after the risks, and before the deviations.
	others := slices.Concat(s.brokenRules(), s.suspects)
	slices.SortStableFunc(others, func(a, b *mistake) int { return int(b.gravity - a.gravity) })
	couldFail := func(m *mistake) bool {
		return m.topic != writeOrder && (s.restarts || m.topic != lostVote && m.topic != lostEntry)
	}
	damages := slices.IndexFunc(others, func(m *mistake) bool { return couldFail(m) && slices.Contains(damaging, m.topic) })
	switch first := slices.IndexFunc(others, couldFail); {
	case damages >= 0 && (end.topic == crashing || end.topic == applying):
		d.possible, d.possibleFirst = p.described(others[damages]), true
	case len(others) > 0:
		d.possible, d.possibleFirst = p.described(others[max(0, first)]), first >= 0 && d.cause == nil
	}
	return d
}

// failsToApply reports whether the service got the wrong entries, or the code that applies has crashed.
func (p *player) failsToApply(r result, end finding) bool {
	source := p.lab.source()
	return strings.Contains(p.testersMessage(r), "apply") || end.topic == applying || slices.ContainsFunc(end.stack, func(at spot) bool {
		f := source.functionAt(at)
		return f != nil && firstUse(f, appliedName) != nil
	})
}

// mark completes the trace of a detailed run. It depends on the run alone, so `test` and `debug` number the
// events alike.
func (p *player) mark(r *result) {
	s, source := r.retelling, p.lab.source()
	marked := s.brokenRules()
	if r.failed {
		r.diagnosis = p.diagnose(*r)
		for _, f := range []*finding{r.diagnosis.cause, r.diagnosis.possible} {
			if f != nil && f.mistake != nil {
				marked = joined(marked, f.mistake)
			}
		}
	}
	for _, m := range marked {
		label := "A rule is broken: "
		if m == s.stall && p.lab.tiny {
			label = "Why the test waits: "
		} else if slices.Contains(s.suspects, m) || p.lab.tiny && m.gravity == symptom {
			label = "A possible cause: "
		}
		s.addRemark(m.time, label+m.what, source.momentOf(m))
	}
	if r.failed {
		s.addRemark(s.end, "The test fails: "+p.testersMessage(*r), lastMoment(*r))
	}
	var groups []string
	for i := 0; i < len(s.events) && !p.real; i++ {
		if e := &s.events[i]; !slices.Contains(groups, e.group) {
			groups, e.fields = append(groups, e.group), append(slices.Clip(e.fields), "lab_test", p.test, "lab_seed", r.seed)
			if p.testsOnly {
				e.fields = append(e.fields, "lab_tests_only", true)
			}
		}
	}
}

// eventOf returns the number of a mistake's bookmark, or 0.
func (s *retelling) eventOf(m *mistake) int {
	return 1 + slices.IndexFunc(s.events, func(e event) bool {
		return m != nil && e.kind == "tester" && e.time == m.time && strings.HasSuffix(e.fields[1].(string), m.what)
	})
}

// firstStop returns the mistake at which `debug` stops by itself. It is nil if the run's end is meant, or nothing is wrong.
func (r result) firstStop() *mistake {
	if f := r.diagnosis.likeliest(); f != nil {
		return f.mistake
	}
	if all := r.retelling.brokenRules(); len(all) > 0 {
		return all[0]
	}
	return nil
}

var timeOfFinding = regexp.MustCompile(`^(at [\d.]+ s|from [\d.]+ s on), `)

// gist returns what happened, without the time and the advice.
func gist(what string) string {
	what, _, _ = strings.Cut(timeOfFinding.ReplaceAllString(what, ""), "; ")
	return what
}
