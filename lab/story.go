package main

// Retells a cluster's records in Raft's terms. Roles and votes come from the messages alone: a server
// that sends AppendEntries leads, whatever its fields are called.

import (
	"fmt"
	"slices"
	"time"
)

type story struct {
	events  []event
	end     int64    // when the test was done with its last cluster
	mistake *mistake // the first broken rule that did harm
	risk    *mistake // the first broken rule that may do harm later; many solutions pass with one
	stall   *mistake // why a follower had not caught up when the run ended
	unknown []string // what was not recognised, such as "the log"
}

func interpret(records []record) *story {
	s := new(story)
	clusters := clustersOf(records)
	for i, c := range clusters {
		s.end = c.end
		t := &teller{story: s, meaning: c.findMeaning(), servers: map[int]*server{}, rules: newRules(), causes: newCauses(), actions: actionsIn(c)}
		if len(clusters) > 1 {
			t.label = fmt.Sprint(i+1, " ", c.group)
		}
		for _, r := range c.records {
			t.tell(r)
		}
		t.checkProgress(c.end)
		for _, part := range []struct {
			name  string
			known bool
		}{{"the term", t.term != ""}, {"the vote", t.vote != ""}, {"the log", t.log != nil}, {"the commit index", t.commit != ""}} {
			if !part.known && !slices.Contains(s.unknown, part.name) {
				s.unknown = append(s.unknown, part.name)
			}
		}
	}
	return s
}

// A server is what the trace has said about one Raft so far.
type server struct {
	number          int
	name            string
	role            string
	term            int
	log             raftLog
	commit, applied int
	settled         int         // the highest index that it ever applied or installed
	snapshots       map[int]int // the last term of each snapshot that it received, by index
	state, save     *record     // the latest of each
	waiting         []*record   // saves and applies that wait for the next state
	promises
}

type teller struct {
	*story
	meaning
	rules
	causes
	actions
	label   string
	servers map[int]*server
	peers   int
	now     *record
}

// add tells an event of a server, and returns its id.
func (t *teller) add(s *server, kind string, fields ...any) int {
	id := len(t.events) + 1
	t.events = append(t.events, event{t.now.Time, s.number, kind, s.term, t.label, fields, id, t.causeOf(s, kind), nil})
	t.noteCause(s, kind, id)
	return id
}

func (t *teller) tell(r *record) {
	t.now = r
	s := t.servers[r.node]
	defer t.tellAction(r)
	switch r.Kind {
	case "start":
		t.start(r)
	case "crash":
		if len(s.waiting) > 0 {
			s.acknowledged = entry{} // it may have replaced entries and saved, but not yet released its lock
		}
		t.settle(s)
		t.add(s, "crash")
		s.role = "follower"
	case "state":
		t.raiseTerm(s, t.termIn(r))
		t.checkVoteKept(s, r)
		t.followLog(s, r)
		t.followCommit(s, r)
		s.state = r
		t.settle(s)
	case "save":
		t.raiseTerm(s, t.termIn(r))
		s.save, s.waiting = r, append(s.waiting, r)
	case "apply":
		if s.waiting = append(s.waiting, r); !r.Held {
			t.settle(s)
		}
	case "call":
		t.call(s, r.rpc)
	case "arrival":
		t.arrival(s, r.rpc)
	case "reply":
		t.reply(s, r.rpc)
	case "return", "loss":
		t.outcome(s, r.rpc, r.Kind == "return")
	}
}

func (t *teller) termIn(r *record) int {
	if t.term == "" {
		return unknown
	}
	return r.Fields[t.term]
}

func (t *teller) raiseTerm(s *server, term int) {
	if term > s.term {
		s.term = term
		if s.role == "follower" {
			t.add(s, "term", t.freeVote(term)...)
		}
		t.setRole(s, "follower")
	}
}

// freeVote returns the field that says that the server has not voted, if its state shows that.
func (t *teller) freeVote(term int) []any {
	if t.now.Kind != "state" && t.now.Kind != "save" || t.termIn(t.now) != term || t.voteIn(t.now) != -1 {
		return nil
	}
	return []any{"vote", -1}
}

func (t *teller) setRole(s *server, role string) {
	if s.role != role {
		s.role = role
		vote := s.number
		if role == "follower" {
			vote = unknown
		}
		t.add(s, "role", "role", role, "vote", vote)
	}
}

// voteIn returns the server that a state has voted for, or -1.
func (t *teller) voteIn(r *record) int {
	if t.vote == "" {
		return unknown
	}
	if vote := r.Fields[t.vote]; vote >= 0 && vote < t.peers && t.termIn(r) > 0 {
		return vote
	}
	return -1
}

func (t *teller) start(r *record) {
	t.peers = max(t.peers, r.Peers)
	s, kind := t.servers[r.node], "restart"
	if s == nil {
		s, kind = &server{number: r.node, name: serverName(r.Server), snapshots: map[int]int{}}, "start"
		t.servers[r.node] = s
	}
	s.role, s.commit, s.applied, s.waiting, s.state = "follower", 0, 0, nil, r
	if t.term != "" {
		s.term = t.termIn(r)
	}
	fields := []any{"role", "follower", "vote", t.voteIn(r)}
	if kind == "start" {
		fields = append(fields, "first_server", 0)
	}
	if t.commit != "" && r.Fields[t.commit] <= 0 {
		fields = append(fields, "commit", 0, "applied", 0)
	}
	if t.log != nil {
		s.log = t.logIn(s, r)
		fields = append(fields, "last", s.log.last(), "entries", s.log.entries)
	}
	t.add(s, kind, fields...)
	if kind == "restart" {
		t.checkRestart(s, r)
	}
}

// settle tells the saves and applies that happened inside the lock, now that the state is known.
// Only the last save counts: an earlier one may have a new term with the old vote.
func (t *teller) settle(s *server) {
	for _, r := range s.waiting {
		if r.Kind == "apply" {
			t.apply(s, r)
		} else if r == s.save && t.vote != "" && t.log != nil {
			// The server may have appended more after it saved.
			last := s.log.last() - max(0, len(s.state.whole)-r.Kept)
			if t.log.first(r.Fields) != t.log.first(s.state.Fields) || t.log.stored && r.Kept > len(s.state.whole) {
				last = s.log.last()
			}
			t.add(s, "durable", "last", last, "stored_term", t.termIn(r), "stored_vote", t.voteIn(r))
		}
	}
	s.waiting = nil
}

func (t *teller) apply(s *server, r *record) {
	d, ok := deliveryOf(r)
	if ok {
		s.settled = max(s.settled, d.index)
	}
	switch {
	case !ok || t.commit == "":
	case d.snapshot && d.index > s.applied:
		t.install(s, d.index, d.term)
		s.applied = d.index
		t.add(s, "note", "applied", d.index, "commit", s.commit, "reason", "the service takes the snapshot")
	case !d.snapshot && d.index <= s.commit:
		e, held := s.log.at(d.index)
		if !held {
			e = t.committed[d.index].entry
		}
		s.applied = d.index
		t.add(s, "apply", "applied", d.index, "entries", []entry{{e.Term, d.index, r.Text}})
	}
}

const longestFlight = int64(100 * time.Millisecond)

func (t *teller) call(s *server, m *message) {
	if m.kind == "" {
		return
	}
	t.raiseTerm(s, m.term)
	switch {
	case m.term < s.term: // it was built before the server's term rose
	case m.kind != "vote":
		t.setRole(s, "leader")
		t.checkLeader(s, m)
	case s.role == "follower":
		t.setRole(s, "candidate")
		t.checkVote(s, m, s.number)
	}
	fields := []any{"message", 2 * m.call.ID, "type", m.kind, "to", m.to, "message_term", m.term, "index", m.index, "entry_term", m.entryTerm}
	if m.kind == "append" && m.index != unknown {
		fields = append(fields, "entries", m.entries())
	}
	if m.kind == "append" || m.kind == "heartbeat" {
		fields = append(fields, "leader_commit", m.commit)
	}
	t.sent(m, t.add(s, "send", fields...))
	t.noteRequest(s, m)
	// The network loses a request at once, although Call returns up to seven seconds later.
	if receiver := t.servers[m.to]; !m.arrives && receiver != nil && (m.lost || t.end-m.call.Time > longestFlight) {
		t.add(receiver, "drop", "message", 2*m.call.ID, "type", m.kind, "from", s.number, "to", m.to)
	}
}

func (t *teller) arrival(s *server, m *message) {
	if m.kind == "" {
		return
	}
	if m.kind == "snapshot" && m.index != unknown && m.entryTerm != unknown {
		s.snapshots[m.index] = m.entryTerm
	}
	t.arrived[m] = arrival{t.now.Time, s.term, s.log}
	t.received(s, t.add(s, "receive", "message", 2*m.call.ID, "type", m.kind, "from", m.call.node), false)
}

// hasReply reports whether the trace has a type for the reply to this request.
func (m *message) hasReply() bool { return m.kind != "" && m.kind != "snapshot" }

func (t *teller) reply(s *server, m *message) {
	if m.kind != "" && t.term == "" {
		t.raiseTerm(s, m.replyTerm)
	}
	if !m.hasReply() {
		return
	}
	fields := []any{"message", 2*m.call.ID + 1, "type", m.kind + "-reply", "to", m.call.node}
	if m.granted != unknown {
		fields = append(fields, "reject", m.granted == 0)
	}
	switch {
	case m.granted != 1:
		fields = append(fields, "message_term", m.replyTerm)
	case m.kind == "vote":
		t.raiseTerm(s, m.term)
		if m.term == s.term {
			t.add(s, "vote", "candidate", m.call.node, "granted", true)
		}
		fields = append(fields, "message_term", m.term)
		t.checkVote(s, m, m.call.node)
	default:
		t.raiseTerm(s, m.term)
		if m.term == s.term && s.role == "candidate" {
			t.setRole(s, "follower")
		}
		fields = append(fields, "message_term", m.term)
		if last := m.index + len(m.call.Entries); m.index != unknown && len(m.call.Entries) > 0 && last <= s.log.last() {
			fields = append(fields, "index", last)
		}
		t.checkAcknowledgement(s, m)
	}
	t.events[t.add(s, "send", fields...)-1].source = &clue{handler: m.handler()}
}

// outcome tells what became of a request, at its sender `s`.
func (t *teller) outcome(s *server, m *message, answered bool) {
	switch {
	case !m.hasReply() || m.reply == nil:
	case answered:
		id := t.add(s, "receive", "message", 2*m.call.ID+1, "type", m.kind+"-reply", "from", m.to)
		t.received(s, id, m.kind == "vote" && m.granted == 1 && m.term == s.term)
		t.noteAnswer(s, m)
	default:
		t.add(s, "drop", "message", 2*m.call.ID+1, "type", m.kind+"-reply", "from", m.to, "to", s.number)
	}
	delete(t.arrived, m)
}
