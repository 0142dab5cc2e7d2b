package main

// The rules of figure 2 that one step can break. Raftarium checks more, but a student may have
// nothing except Go, and only this program knows the lines of the source.

import (
	"fmt"
	"time"
)

type mistake struct {
	time int64
	what string
	clue clue
}

// What a server has told others, and must remember after a crash.
type promises struct {
	voteTerm, votedFor int
	voteIsOwn          bool  // it has only asked for votes; it may still forget that
	voteLost           clue  // where it forgot that vote, if it did
	acknowledged       entry // the last entry that it acknowledged, unless a later leader removed it
	acknowledgedIn     int   // the term of that leader
}

// The receiver's state when a request reached it.
type arrival struct {
	time int64
	term int
	log  raftLog
}

type committedEntry struct {
	entry
	by string
}

// An attempt is a leader's search for the place where a follower's log matches its own.
type attempt struct {
	term     int
	last     *message // the latest refusal that answered a new request
	at       int64    // when that refusal arrived
	repeated int      // refusals in a row for the same previous entry
	single   int      // steps back by one entry
}

type rules struct {
	leaders    map[int]*server // by term
	candidates map[[2]int]bool // by server and term
	committed  map[int]committedEntry
	arrived    map[*message]arrival
	attempts   map[[2]int]*attempt // by leader and follower
}

func newRules() rules {
	return rules{map[int]*server{}, map[[2]int]bool{}, map[int]committedEntry{}, map[*message]arrival{}, map[[2]int]*attempt{}}
}

func (t *teller) broken(c clue, format string, args ...any) {
	if t.mistake == nil || t.now.Time < t.mistake.time {
		t.mistake = &mistake{t.now.Time, fmt.Sprintf(format, args...), c}
	}
}

func (t *teller) risked(c clue, format string, args ...any) {
	if t.risk == nil || t.now.Time < t.risk.time {
		t.risk = &mistake{t.now.Time, fmt.Sprintf(format, args...), c}
	}
}

func clueAt(r *record, field string) clue {
	c := clue{file: r.File, line: r.Line, field: plain(field)}
	if r.OuterFile != "" {
		c.outer = &clue{file: r.OuterFile, line: r.OuterLine}
	}
	return c
}

func (t *teller) checkLeader(s *server, m *message) {
	// A server's very first requests for votes may precede its record, but then its state shows its vote.
	if vote := t.voteIn(s.state); !t.candidates[[2]int{s.number, m.term}] && len(t.candidates) > 0 && vote != unknown && vote != s.number {
		t.broken(clueAt(m.call, ""), "%s sends %s in term %d, in which it has not asked for votes; check that it still leads when it "+
			"builds the request", s.name, m.handler(), m.term)
		return
	}
	if other := t.leaders[m.term]; other != nil && other != s {
		t.broken(clueAt(m.call, ""), "%s sends %s as leader of term %d, but %s leads that term; check how it counts votes, and that it "+
			"still leads when it builds the request", s.name, m.handler(), m.term, other.name)
		return
	}
	t.leaders[m.term] = s
}

// checkVote checks a vote that `s` grants in a reply, or gives itself by sending a request.
func (t *teller) checkVote(s *server, m *message, candidate int) {
	own := candidate == s.number
	where := clue{handler: m.handler(), field: plain(t.vote)}
	switch {
	case s.voteTerm != m.term || s.votedFor == candidate || own:
	case s.voteLost != clue{}:
		t.broken(s.voteLost, "%s votes for server %d in term %d, because it has forgotten its vote for server %d in that term (§5.2)",
			s.name, candidate, m.term, s.votedFor)
	default:
		t.broken(where, "%s votes for server %d in term %d, but it has voted for server %d in that term (§5.2)", s.name, candidate, m.term, s.votedFor)
	}
	if m.term >= s.voteTerm {
		s.voteTerm, s.votedFor, s.voteIsOwn, s.voteLost = m.term, candidate, own, clue{}
	}
	// Another handler may have changed the log before or after this one, so both logs must be newer.
	newer := func(log raftLog) bool {
		e, held := log.at(log.last())
		return held && m.index != unknown && m.entryTerm != unknown && (e.Term > m.entryTerm || e.Term == m.entryTerm && e.Index > m.index)
	}
	if !own && newer(t.arrived[m].log) && newer(s.log) {
		e, _ := s.log.at(s.log.last())
		where.reads = lastTermName
		t.broken(where, "%s votes for server %d, whose log is older than its own: it ends with entry %d of term %d, not %d of term %d (§5.4.1)",
			s.name, candidate, m.index, m.entryTerm, e.Index, e.Term)
	}
}

func (t *teller) checkVoteKept(s *server, r *record) {
	if t.termIn(r) == s.voteTerm && t.voteIn(s.state) == s.votedFor && t.voteIn(r) == -1 {
		s.voteLost = clueAt(r, t.vote)
		t.risked(s.voteLost, "%s clears its vote for server %d, though it is still in term %d; only a new term frees the vote (§5.2)",
			s.name, s.votedFor, s.voteTerm)
	}
}

// checkOrder looks at the entries from `from` on, which are new.
func (t *teller) checkOrder(s *server, log raftLog, from int, r *record) {
	for index := max(from, log.base+2); index <= log.last(); index++ {
		before, _ := log.at(index - 1)
		if e, _ := log.at(index); e.Term < before.Term {
			t.risked(clueAt(r, r.Log), "%s holds entry %d of term %d after one of term %d; on a conflict, remove the entry and all after it (§5.3)",
				s.name, index, e.Term, before.Term)
			return
		}
	}
}

func (t *teller) checkAcknowledgement(s *server, m *message) {
	if term := t.arrived[m].term; m.term < term {
		if t.mistake != nil && t.mistake.time >= t.arrived[m].time {
			t.mistake = nil // the handler broke that rule because it accepted this request
		}
		t.broken(clue{handler: m.handler()}, "%s is in term %d, but accepts %s from term %d (§5.1)", s.name, term, m.handler(), m.term)
	}
	if m.index == unknown || len(m.call.Entries) == 0 {
		return
	}
	last := m.entries()[len(m.call.Entries)-1]
	if s.log.covers(last.Index, last.Term) && m.term == s.term && (m.term > s.acknowledgedIn || last.Index > s.acknowledged.Index) {
		s.acknowledged, s.acknowledgedIn = last, m.term
	}
}

func (t *teller) checkTruncation(s *server, from int, r *record) {
	where := clueAt(r, r.Log)
	switch {
	case from <= s.commit:
		t.broken(where, "%s removes entry %d, which it has committed; remove entries only where they conflict with the leader's (§5.3)", s.name, from)
	case from <= s.acknowledged.Index && s.acknowledgedIn == s.term:
		t.broken(where, "%s removes entry %d, which it has acknowledged to the leader of this term; a late or repeated request must not "+
			"shorten the log (§5.3)", s.name, from)
	}
	if from <= s.acknowledged.Index {
		s.acknowledged = entry{}
	}
}

func (t *teller) checkRestart(s *server, r *record) {
	where := clue{handler: "persist"}
	if s.save != nil {
		where = clueAt(s.save, "")
	}
	if s.voteIsOwn && s.term < s.voteTerm {
		s.voteTerm = 0
	}
	const advice = "; call persist() after every change, and read everything back (figure 2)"
	if t.log != nil && !s.log.covers(s.acknowledged.Index, s.acknowledged.Term) {
		t.broken(where, "%s restarts without entry %d, which it has acknowledged"+advice, s.name, s.acknowledged.Index)
	}
	forgotVote := s.term < s.voteTerm || t.vote != "" && s.term == s.voteTerm && s.voteTerm > 0 && t.voteIn(r) != s.votedFor
	if promised := max(s.voteTerm, s.acknowledgedIn); s.term < promised {
		t.risked(where, "%s restarts in term %d, but it has answered in term %d"+advice, s.name, s.term, promised)
	} else if forgotVote && s.voteLost == (clue{}) {
		t.risked(where, "%s restarts and has forgotten its vote for server %d in term %d"+advice, s.name, s.votedFor, s.voteTerm)
	}
	if forgotVote && s.voteLost == (clue{}) {
		s.voteLost = where
	}
}

func (t *teller) checkCommit(s *server, commit int, r *record) {
	where := clueAt(r, t.commit)
	if e, held := s.log.at(commit); held && s.role == "leader" && t.committed[commit].entry != e {
		holders := 0
		for _, other := range t.servers {
			if other.log.covers(e.Index, e.Term) {
				holders++
			}
		}
		if 2*holders <= t.peers {
			t.broken(where, "%s commits entry %d, which only %d of %d servers hold; check how it sets matchIndex (§5.3)", s.name, commit, holders, t.peers)
		} else if e.Term < s.term && holders < t.peers {
			t.broken(where, "%s leads term %d, and commits entry %d of term %d by counting replicas (§5.4.2, figure 8)", s.name, s.term, commit, e.Term)
		}
	}
	for index := max(s.commit, s.log.base) + 1; index <= commit; index++ {
		e, _ := s.log.at(index)
		if first, known := t.committed[index]; !known {
			t.committed[index] = committedEntry{e, s.name}
		} else if first.Term != e.Term {
			t.broken(where, "%s commits entry %d of term %d, but %s has committed one of term %d there; a follower may commit only up to the "+
				"last entry of the request (figure 2)", s.name, index, e.Term, first.by, first.Term)
		}
	}
}

func (t *teller) noteRequest(s *server, m *message) {
	if m.kind == "vote" {
		t.candidates[[2]int{s.number, m.term}] = true
	}
	if m.kind == "snapshot" {
		delete(t.attempts, [2]int{s.number, m.to})
	}
}

func (t *teller) noteAnswer(s *server, m *message) {
	link := [2]int{s.number, m.to}
	a := t.attempts[link]
	switch {
	case m.kind != "append" || m.index == unknown || m.term != s.term || m.replyTerm > m.term:
	case m.granted != 0:
		delete(t.attempts, link)
	case a == nil || a.term != m.term:
		t.attempts[link] = &attempt{term: m.term, last: m, at: t.now.Time, repeated: 1}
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

// checkProgress looks for a leader that was still searching when the run ended.
func (t *teller) checkProgress(end int64) {
	const leastRefusals, leastSteps = 5, 20
	for leader := 0; leader < t.peers; leader++ {
		for follower := 0; follower < t.peers && t.stall == nil; follower++ {
			a := t.attempts[[2]int{leader, follower}]
			if a == nil || a.term != t.servers[leader].term || end-a.at > int64(3*time.Second) {
				continue
			}
			name, where := t.servers[leader].name, clueAt(a.last.call, "next")
			if a.repeated >= leastRefusals {
				t.stall = &mistake{a.at, fmt.Sprintf("server %d has refused %d times what follows entry %d, and %s, the leader of term %d, does not go "+
					"back to an earlier entry (§5.3)", follower, a.repeated, a.last.index, name, a.term), where}
			} else if a.single >= leastSteps {
				t.stall = &mistake{a.at, fmt.Sprintf("%s has gone back %d times by a single entry, and has not reached the log of server %d yet; "+
					"go back by a whole term at once (end of §5.3)", name, a.single, follower), where}
			}
		}
	}
}
