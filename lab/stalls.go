package main

// Finds what a cluster was still waiting for when the run ended. That counts only if the test has failed.

import (
	"cmp"
	"slices"
	"time"
)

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

type debts struct{ commit, apply debt }

func (d *debt) owe(r *record, index, reached int) {
	if d.index <= reached && index > reached {
		*d = debt{since: r, index: index}
	}
}

func (t *teller) isOverdue(d debt, reached int) bool {
	return d.index > reached && t.end-d.since.Time > int64(1500*time.Millisecond)
}

func (t *teller) noteAnswer(s *server, m *message) {
	way := link{s.number, m.to}
	a := t.attempts[way]
	switch {
	case m.kind != "append" || m.index == unknown || m.term != s.term || m.replyTerm > m.term:
	case m.granted != 0:
		delete(t.attempts, way)
		if last, carried := m.lastEntry(); carried && last.Term == s.term && last.Index > s.commit && 2*(t.confirmations(s, last.Index)+1) > t.peers {
			s.owes.commit.owe(t.now, last.Index, s.commit)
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
			t.stall = cmp.Or(t.stall, t.endlessSearch(s, follower))
		}
	}
	for number := 0; number < t.peers && t.commit != ""; number++ {
		if s := t.servers[number]; s != nil {
			t.stall = cmp.Or(t.stall, t.overdueStep(s))
		}
	}
}

func (t *teller) endlessSearch(s *server, follower int) *mistake {
	const leastRefusals, leastSteps = 5, 20
	a := t.attempts[link{s.number, follower}]
	if a == nil || a.term != s.term || t.end-a.at > int64(3*time.Second) {
		return nil
	}
	m, where := a.last, t.clueAt(a.last.call, "^next")
	where.at, where.ran = m.back, slices.DeleteFunc(slices.Clone(where.ran), func(r *record) bool { return r.Time < a.at })
	where.answers = true
	own, held := t.servers[follower].log.at(m.index)
	switch {
	case a.repeated >= leastRefusals && held && own.Term == m.entryTerm:
		return t.mistakeAt(m.reply, wrongLog, t.clueIn(m, ""), "server %d has refused %d times what follows entry %d, although it has that entry (figure 2)",
			follower, a.repeated, m.index)
	case a.repeated >= leastRefusals:
		return t.mistakeAt(m.back, slowSearch, where, "server %d has refused %d times what follows entry %d, and %s, the leader of term %d, does not go "+
			"back to an earlier entry (§5.3)", follower, a.repeated, m.index, s.name, a.term)
	case a.single >= leastSteps:
		return t.mistakeAt(m.back, slowSearch, where, "%s has gone back %d times by a single entry, and has not reached the log of server %d yet; "+
			"go back by a whole term at once (end of §5.3)", s.name, a.single, follower)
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
