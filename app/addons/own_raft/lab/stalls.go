package main

// Finds what a cluster was still waiting for when the run ended. That counts only if the test has failed.

import (
	"cmp"
	"slices"
	"time"
)

// Some leaders send their heartbeats apart from their entries, so each kind has its own attempt.
type search struct {
	link
	withEntries bool
}

// An attempt is a leader's search for the place where a follower's log matches its own.
type attempt struct {
	term     int
	last     *message // the latest refusal that answered a new request
	at       int64    // when that refusal arrived
	repeated int      // refusals in a row for the same previous entry
	single   int      // steps back by one entry
}

// A debt is a step that a server has had every reason to take since a record.
type debt struct {
	since *record
	index int
	line  *clue // that has raised the commit index
}

type debts struct {
	commit, apply debt
	news, entries debt    // its leader owes it the commit index, and entries
	accepted      *record // its latest reply that has accepted a request
}

// noteAccepted is called when a follower has accepted a request, and nothing is wrong with that.
func (t *teller) noteAccepted(s *server, m *message) {
	if m.kind == "append" && m.index != unknown {
		s.owes.commit.owe(t.now, min(m.commit, m.index+m.call.Count, s.log.last()), s.commit)
	}
	leader := t.servers[m.call.node]
	if s.owes.accepted = t.now; m.term != leader.term {
		return
	}
	if e, held := leader.log.at(leader.commit); held && e.Term == m.term && m.commit != unknown && m.commit < e.Index && s.log.covers(e.Index, e.Term) {
		s.owes.news.owe(t.now, e.Index, s.commit)
	}
	if e, _ := leader.log.at(leader.log.last()); e.Term == m.term {
		s.owes.entries.owe(t.now, e.Index, s.log.last())
	}
}

// withheld finds a leader whose requests reach a follower, but lack what it needs.
func (t *teller) withheld(s *server) *mistake {
	last := s.owes.accepted
	isOwed := func(d debt, reached int) bool {
		return t.isOverdue(d, reached) && d.since.rpc.term == last.rpc.term && last.Time-d.since.Time > int64(time.Second)
	}
	if d := s.owes.news; isOwed(d, s.commit) && last.rpc.commit < d.index {
		return t.mistakeAt(last, noReplication, requestClue(last.rpc, "commit"), "server %d has committed entry %d, but its %s to %s still has "+
			"LeaderCommit %d (figure 2)", last.rpc.call.node, d.index, last.rpc.handler(), s.name, last.rpc.commit)
	}
	if d := s.owes.entries; isOwed(d, s.log.last()) && last.rpc.index+last.rpc.call.Count < d.index {
		return t.mistakeAt(last, noReplication, requestClue(last.rpc, logField), "server %d leads and reaches %s, but does not send it entry %d (figure 2)",
			last.rpc.call.node, s.name, d.index)
	}
	return nil
}

// Fewer elections without a winner may be chance.
const leastTies = 4

// endlessTies finds candidates that keep starting their elections together. The clue points at their timeout.
func (t *teller) endlessTies(where clue) *mistake {
	var last *message
	var tied []int // terms
	for _, m := range t.messages {
		if m.kind != "vote" && last != nil && m.term >= last.term {
			tied = nil
		} else if m.kind == "vote" && m.granted == 0 && m.replyTerm == m.term && t.candidates[[2]int{m.to, m.term}] {
			last, tied = m, joined(tied, m.term)
		}
	}
	if len(tied) < leastTies || 2*len(tied) <= last.term-tied[0] {
		return nil
	}
	return t.mistakeAt(last.call, noElection, where, "there are split votes in %d terms, "+
		"and nobody has led since; draw a new random timeout for each election, from a wide range (§5.2)", len(tied))
}

func (d *debt) owe(r *record, index, reached int) {
	if (d.index <= reached || d.since.rpc.term != r.rpc.term) && index > reached {
		*d = debt{since: r, index: index}
	}
}

func (t *teller) isOverdue(d debt, reached int) bool {
	return d.index > reached && t.end-d.since.Time > int64(1500*time.Millisecond)
}

func (t *teller) noteAnswer(s *server, m *message) {
	t.noteSearch(s, m)
	last, carried := m.lastEntry()
	accepted := carried && m.granted != 0 && m.term == s.term && m.replyTerm <= m.term
	if accepted && last.Term == s.term && last.Index > s.commit && 2*(t.confirmations(s, last.Index)+1) > t.peers {
		s.owes.commit.owe(t.now, last.Index, s.commit)
	}
}

// noteSearch is called for each reply that reaches a leader.
func (t *teller) noteSearch(s *server, m *message) {
	way := search{link{s.number, m.to}, m.call.Count > 0}
	a := t.attempts[way]
	switch {
	case m.kind != "append" || m.index == unknown || m.term != s.term || m.replyTerm > m.term:
	case m.granted != 0:
		delete(t.attempts, way)
		if other := t.attempts[search{way.link, true}]; other != nil && m.index >= other.last.index {
			delete(t.attempts, search{way.link, true})
		}
	case a == nil || a.term != m.term:
		t.attempts[way] = &attempt{term: m.term, last: m, at: t.now.Time, repeated: 1}
	case m.call.Time > a.at: // the leader knew of the last refusal when it sent this request
		if m.index == a.last.index-1 {
			a.single++
		}
		if a.repeated++; m.index != a.last.index {
			a.repeated = 1
		}
		a.last, a.at = m, t.now.Time
	}
}

func (t *teller) checkProgress() {
	for number := 0; number < t.peers; number++ {
		s := t.servers[number]
		if s == nil {
			continue
		}
		if t.checkIdle(s, t.end); s.oddNext != nil {
			t.suspect(s.oddNext)
		}
		for follower := 0; follower < t.peers; follower++ {
			t.stall = cmp.Or(t.stall, t.endlessSearch(s, search{link{number, follower}, true}), t.endlessSearch(s, search{link{number, follower}, false}))
		}
	}
	for number := 0; number < t.peers && t.commit != ""; number++ {
		if s := t.servers[number]; s != nil {
			t.stall = cmp.Or(t.stall, t.overdueStep(s), t.withheld(s))
		}
	}
	if ties := t.endlessTies(clue{handler: "rand.*time|rand.*elect|elect.*time|^ticker$"}); ties != nil {
		t.suspect(ties)
	}
}

func (t *teller) endlessSearch(s *server, way search) *mistake {
	const leastRefusals, leastSteps = 5, 20
	a := t.attempts[way]
	follower := way.link[1]
	if a == nil || a.term != s.term || t.end-a.at > int64(3*time.Second) {
		return nil
	}
	m, where := a.last, t.clueAt(a.last.call, "^next")
	where.at, where.ran = m.back, slices.DeleteFunc(slices.Clone(where.ran), func(r *record) bool { return r.Time < a.at })
	where.answers = true
	own, held := t.servers[follower].log.at(m.index)
	switch {
	case a.repeated >= leastRefusals && held && own.Term == m.entryTerm:
		return t.mistakeAt(m.reply, wrongLog, t.clueIn(m, ""), "%s has refused %d times what follows entry %d, although it has that entry (figure 2)",
			t.nameOf(follower), a.repeated, m.index)
	case a.repeated >= leastRefusals:
		return t.mistakeAt(m.back, slowSearch, where, "%s has refused %d times what follows entry %d, and %s, the leader of term %d, does not go "+
			"back to an earlier entry (§5.3)", t.nameOf(follower), a.repeated, m.index, s.name, a.term)
	case a.single >= leastSteps:
		return t.mistakeAt(m.back, slowSearch, where, "%s has gone back %d times by a single entry, and has not reached the log of %s yet; "+
			"go back by a whole term at once (end of §5.3)", s.name, a.single, t.nameOf(follower))
	}
	return nil
}

func (t *teller) overdueStep(s *server) *mistake {
	if d := s.owes.apply; t.isOverdue(d, max(s.applied, s.log.base)) {
		where := *d.line
		where.applies = true
		return t.mistakeAt(d.since, applying, where, "%s has committed entry %d, but does not send it to applyCh; check "+
			"that each commit wakes the goroutine that applies (figure 2)", s.name, d.index)
	}
	d := s.owes.commit
	if !t.isOverdue(d, s.commit) || d.since.rpc.term != s.term {
		return nil
	}
	m := d.since.rpc
	switch {
	case m.call.node != s.number:
		return t.mistakeAt(d.since, noReplication, t.clueIn(m, ""), "%s accepts %s with LeaderCommit %d, but does not commit entry %d (figure 2)",
			s.name, m.handler(), m.commit, d.index)
	case m.to < len(t.match) && s.state.Fields.get(t.match[m.to]) < d.index:
		return t.mistakeAt(d.since, noReplication, replyClue(m, d.since), "server %d has acknowledged entry %d, but %s does not raise its matchIndex "+
			"that far (figure 2)", m.to, d.index, s.name)
	}
	return t.mistakeAt(d.since, noReplication, clue{stack: m.call.Stack, field: exactly(t.commit), at: d.since}, "a majority has entry %d of term %d, but "+
		"%s, the leader of that term, does not commit it (figure 2)", d.index, s.term, s.name)
}
