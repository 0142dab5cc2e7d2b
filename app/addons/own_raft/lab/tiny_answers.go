package main

// Checks that a callback that reports success answers its own entry.

// answers holds what these rules remember.
type answers struct {
	successes []*proposal // they wait for the next look at their peer
	written   int         // the highest index of a write whose client has been answered
}

func (one *proposal) writes() bool { return one.kind == "put" || one.kind == "delete" }

func (t *tinyTeller) noteAnswer(one *proposal, r *record) {
	if one.answer = r; r.Text != "" || one.kind == "" {
		return
	}
	// The client may end the test before the peer's step ends, so an answer is judged at once if its entry is decided.
	if _, decided := t.committed[one.entry.Index]; decided {
		t.checkAnswer(one)
	} else {
		t.successes = append(t.successes, one)
	}
}

// checkAnswersOf is called after a step of the peer, which may have committed more.
func (t *tinyTeller) checkAnswersOf(p *peer) {
	waiting := t.successes[:0]
	for _, one := range t.successes {
		if one.peer == p {
			t.checkAnswer(one)
		} else {
			waiting = append(waiting, one)
		}
	}
	t.successes = waiting
}

func (t *tinyTeller) checkAnswer(one *proposal) {
	p, own, weight := one.peer, one.entry, risky
	report := func(weight, format string, args ...any) {
		t.addFlaw(p, weight, t.mistakeAt(one.answer, wrongAnswer, clue{stack: one.answer.Stack, exact: true, at: one.answer}, format, args...))
	}
	if one.writes() {
		weight = harmful
	}
	switch first, decided := t.committed[own.Index]; {
	case p.now.committed == unknown:
	case decided && first.Term != own.Term:
		report(weight, "%s reports success for the %s that it proposed as entry %d of term %d, but the committed entry %d is of term %d; "+
			"compare both the index and the term of a proposal", p.name, one.kind, own.Index, own.Term, own.Index, first.Term)
	case one.writes() && !decided && own.Index > p.now.committed:
		report(risky, "%s reports success for the %s that it proposed as entry %d, but has committed only up to entry %d; "+
			"answer a request when its own entry is applied", p.name, one.kind, own.Index, p.now.committed)
	case one.writes():
		t.written = max(t.written, own.Index)
	case !decided && p.now.committed < one.mustSee:
		report(onlyHint, "%s answers a %s while it has committed only up to entry %d, although the write in entry %d was answered before that request came",
			p.name, one.kind, p.now.committed, one.mustSee)
	}
}
