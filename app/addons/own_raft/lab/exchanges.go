package main

// Retells each request and its reply, and hands them to the rules.

import (
	"slices"
	"time"
)

const longestFlight = int64(100 * time.Millisecond)

func (t *teller) call(s *server, m *message) {
	if s.active = t.now; m.kind == "" {
		return
	}
	t.raiseTerm(s, m.term)
	switch {
	case m.term < s.term: // it was built before the server's term rose
	case m.kind != "vote":
		if s.role == "candidate" {
			t.checkElection(s)
			t.checkSavedBeforeLeading(s, m)
		}
		t.setRole(s, "leader")
		t.checkLeader(s, m)
		t.checkFirstMatch(s, m)
		t.noteAfterSnapshot(s, m)
	case s.role == "follower" && (s.elected == nil || s.elected.term != m.term || s.elected.call.Time < s.started):
		t.askForVotes(s, m)
		t.checkNeedlessElection(s)
	}
	if m.term == s.term {
		t.checkRequest(s, m)
		t.checkIgnoredTerm(s, m)
	}
	t.noteRequest(s, m)
	if !t.detailed {
		return
	}
	fields := []any{"message", 2 * m.call.ID, "type", m.kind, "to", m.to, "message_term", m.term, "index", m.index, "entry_term", m.entryTerm}
	if m.kind == "append" && m.index != unknown {
		fields = append(fields, "entries", m.entries())
	}
	if m.kind == "append" || m.kind == "heartbeat" {
		fields = append(fields, "leader_commit", m.commit)
	}
	t.sent(m, t.add(s, "send", fields...))
	// The network loses a request at once, although Call returns up to seven seconds later.
	if receiver := t.servers[m.to]; m.arrival == nil && receiver != nil && (m.lost || t.end-m.call.Time > longestFlight) {
		t.add(receiver, "drop", "message", 2*m.call.ID, "type", m.kind, "from", s.number, "to", m.to)
	}
}

func (t *teller) arrival(s *server, m *message) {
	if m.kind == "" {
		return
	}
	if m.kind == "snapshot" && m.index != unknown && m.entryTerm != unknown {
		s.snapshots[m.index], s.offered = m.entryTerm, max(s.offered, m.index)
	}
	if m.term >= s.term {
		t.checkIdle(s, t.now.Time)
		s.active = t.now
	}
	s.entered.heard = max(s.entered.heard, m.term)
	t.arrived[m] = arrival{t.now.Time, s.term, s.log, s.role == "leader"}
	s.handling = append(s.handling, m)
	t.received(s, t.add(s, "receive", "message", 2*m.call.ID, "type", m.kind, "from", m.call.node), false)
}

func (t *teller) reply(s *server, m *message) {
	defer delete(t.ran, t.now.Goroutine)
	s.handling = slices.DeleteFunc(s.handling, func(other *message) bool { return other == m })
	if m.kind != "" && t.term == "" {
		t.raiseTerm(s, m.replyTerm)
	}
	if m.kind == "" {
		return
	}
	term, index := m.term, unknown
	t.checkTimer(s, m)
	t.checkTermOfReply(s, m)
	switch {
	case m.kind == "snapshot":
		if term = max(m.term, m.replyTerm); m.acceptsSnapshot() {
			index = m.index
			t.checkSavedBeforeReply(s, m)
		}
	case m.granted != 1:
		if term = m.replyTerm; m.granted == 0 && m.kind == "vote" {
			t.checkRefusedVote(s, m)
		} else if m.granted == 0 {
			t.checkRefusedAppend(s, m)
		}
	case m.kind == "vote":
		t.raiseTerm(s, m.term)
		if m.term == s.term {
			t.add(s, "vote", "candidate", m.call.node, "granted", true)
		}
		t.checkVoteStored(s, m)
		t.checkVote(s, m, m.call.node)
	default:
		t.raiseTerm(s, m.term)
		if m.term == s.term && s.role == "candidate" {
			t.setRole(s, "follower")
		}
		if last, carried := m.lastEntry(); carried && last.Index <= s.log.last() {
			index = last.Index
		}
		t.checkAcknowledgement(s, m)
	}
	if !t.detailed {
		return
	}
	fields := []any{"message", 2*m.call.ID + 1, "type", m.kind + "-reply", "to", m.call.node}
	if m.kind == "snapshot" {
		fields = append(fields, "reject", !m.acceptsSnapshot())
	} else if m.granted != unknown {
		fields = append(fields, "reject", m.granted == 0)
	}
	t.setSource(t.add(s, "send", append(fields, "message_term", term, "index", index)...), t.clueIn(m, ""))
}

// outcome tells what became of a request, at its sender `s`.
func (t *teller) outcome(s *server, m *message, answered bool) {
	if answered && m.kind != "" && m.reply != nil {
		t.noteReply(s, m)
		t.noteAnswer(s, m)
	}
	t.retrying[t.now.Goroutine] = !answered
	switch {
	case m.kind == "" || m.reply == nil || !t.detailed:
	case answered:
		id := t.add(s, "receive", "message", 2*m.call.ID+1, "type", m.kind+"-reply", "from", m.to)
		t.received(s, id, m.kind == "vote" && m.granted == 1 && m.term == s.term)
	default:
		t.add(s, "drop", "message", 2*m.call.ID+1, "type", m.kind+"-reply", "from", m.to, "to", s.number)
	}
	delete(t.arrived, m)
}
