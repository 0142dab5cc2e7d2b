package main

// Finds a request that resets the election timer and should not, or the reverse. The timer is whatever field
// the accepted requests of a leader reset. A refusal in a new term is left alone, because etcd resets its timer then, too.

import (
	"cmp"
	"slices"
	"time"
)

type timers struct {
	accepted int                 // requests of a leader
	resets   map[string]int      // by field: how many of those reset it
	refusals map[string]*mistake // by field
	order    []string

	needless          *mistake // the first election although the leader's requests kept coming
	needlessElections int
	resetsUnseen      bool     // such requests have kept a follower quiet for longer than any timeout, perhaps through a channel
	quietGrant        *mistake // the first granted vote that has reset nothing
	resettingGrants   int
}

// A series of requests from a follower's leader, without a long gap. None of them has run a site of a timer.
type heartbeats struct {
	first, last *message
	count       int
}

// The labs allow ten heartbeats a second, and their network adds a delay.
const longestGap = int64(160 * time.Millisecond)

func (t *teller) noteHeartbeat(s *server, m *message, resets bool) {
	b := &s.beats
	if resets || b.last != nil && (b.last.term != m.term || t.now.Time-b.last.reply.Time > longestGap) {
		*b = heartbeats{}
	}
	if !resets {
		b.first, b.last, b.count = cmp.Or(b.first, m), m, b.count+1
		t.resetsUnseen = t.resetsUnseen || t.now.Time-b.first.reply.Time > int64(2*time.Second)
	}
}

// checkNeedlessElection is called when a server starts an election.
func (t *teller) checkNeedlessElection(s *server) {
	const belowAnyTimeout = int64(100 * time.Millisecond)
	b := s.beats
	if b.count < 3 || b.last.term != s.term-1 || s.entered.learned || t.now.Time-b.last.reply.Time > belowAnyTimeout || t.now.Time-b.first.reply.Time < longestGap {
		return
	}
	t.needlessElections++
	t.needless = cmp.Or(t.needless, t.mistakeNow(timerReset, t.clueIn(b.last, ""), "%s starts an election %d ms after %s from its leader, the last of %d "+
		"in a row; each request of the current leader must reset the election timer (§5.2)", s.name,
		time.Duration(t.now.Time-b.last.reply.Time).Milliseconds(), b.last.handler(), b.count))
}

func newTimers() timers {
	return timers{resets: map[string]int{}, refusals: map[string]*mistake{}}
}

// checkTimer is called when a handler has returned.
func (t *teller) checkTimer(s *server, m *message) {
	var fields []string
	for _, r := range t.ran[t.now.Goroutine] {
		if field := t.sites[r.ID].timer; field != "" {
			fields = append(fields, field)
		}
	}
	t.checkResets(s, m, t.arrived[m], fields)
}

// checkResets takes the fields that the request's handler has reset, and that may be timers.
func (t *teller) checkResets(s *server, m *message, before arrival, fields []string) {
	accepted := m.kind != "vote" && m.kind != "snapshot" && m.granted == 1
	refused := m.granted == 0 && (t.term != "" || t.tiny) && (m.term < before.term || m.kind == "vote" && m.term == before.term) && s.role != "leader" && !before.leads
	if accepted {
		t.accepted++
	}
	resets := len(fields) > 0
	switch {
	case m.kind != "vote" && m.term == s.term:
		t.noteHeartbeat(s, m, resets)
	case m.kind == "vote" && m.granted == 1 && resets:
		t.resettingGrants++
	case m.kind == "vote" && m.granted == 1 && t.quietGrant == nil:
		t.quietGrant = t.mistakeNow(timerReset, t.clueIn(m, exactly(cmp.Or(t.vote, "vote"))), "%s grants its vote to %s, but does not reset its election timer; "+
			"so it may disturb the election that it has just voted in (figure 2)", s.name, t.nameOf(m.call.node))
	}
	for _, field := range fields {
		switch {
		case accepted:
			t.resets[field]++
		case refused && t.refusals[field] == nil:
			t.order = append(t.order, field)
			t.refusals[field] = t.mistakeNow(timerReset, t.clueIn(m, exactly(field)), "%s refuses %s from %s, but resets its election timer; "+
				"reset it only for the current leader, or when you grant a vote (figure 2)", s.name, m.handler(), t.nameOf(m.call.node))
		}
	}
}

// judgeTimers is called at the end. It reports whether the run has shown which field is the timer.
func (t *teller) judgeTimers() bool {
	isTimer := func(field string) bool { return t.resets[field] > 0 && t.resets[field] >= t.accepted }
	if i := slices.IndexFunc(t.order, isTimer); i >= 0 {
		t.keepDeviation(t.refusals[t.order[i]])
	}
	// One such election may be a race between the timer and a request.
	if t.needlessElections > 1 && !t.resetsUnseen {
		t.keepRisk(t.needless)
	}
	for field := range t.resets {
		if isTimer(field) {
			if t.quietGrant != nil && t.resettingGrants == 0 {
				t.keepDeviation(t.quietGrant)
			}
			return true
		}
	}
	return t.accepted == 0
}

// checkIdle finds a follower whose timer does not fire. The tests allow five seconds for a whole election.
func (t *teller) checkIdle(s *server, now int64) {
	const longestTimeout = int64(3 * time.Second)
	if s.active == nil || s.role != "follower" || now-s.active.Time < longestTimeout || t.peers < 2 || t.deadlock {
		return
	}
	where := timerHint.clue
	if s.entered.deposed {
		where = *s.entered.line
	}
	t.keepRisk(t.mistakeAt(s.active, noElection, where, "%s is a follower and hears no leader for the next %.1f s, but starts no election; its "+
		"election timer must run whenever it does not lead (§5.2)", s.name, seconds(now-s.active.Time)))
}
