package main

// The rules of figure 2 for logs and commits. Raftarium checks them, too, but a student may have
// nothing except Go, and only this program knows the lines of the source.

// Patterns of fields, for clues.
const (
	grantedField = `^(is)?(vote(granted|grant|d)|grant(ed)?)$`
	lastLogField = `^last.*(term|index|idx)$`
	appliedField = `^lastappl(y|ied)(index|idx)?$|^applied(index|idx)?$`
	logField     = `^(logs?|(log)?entries)$`
)

// The receiver's state when a request reached it.
type arrival struct {
	time  int64
	term  int
	log   raftLog
	leads bool
}

type committedEntry struct {
	entry
	by string
}

type rules struct {
	leaders    map[int]*server // by term
	candidates map[[2]int]bool // by server and term
	committed  map[int]committedEntry
	arrived    map[*message]arrival
	attempts   map[search]*attempt
	saves      bool      // a server has called Save
	voteOnDisk lostField // what a lost vote would prove
}

func newRules() rules {
	return rules{leaders: map[int]*server{}, candidates: map[[2]int]bool{}, committed: map[int]committedEntry{}, arrived: map[*message]arrival{},
		attempts: map[search]*attempt{}, voteOnDisk: lostSomewhere}
}

// checkRepeats finds a follower whose log now ends with a request's last entry, but after that entry's index.
func (t *teller) checkRepeats(s *server, log raftLog, r *record) {
	var repeated *message
	end, _ := log.at(log.last())
	for _, m := range s.handling {
		last, carried := m.lastEntry()
		if carried && last.Index >= end.Index {
			return
		}
		if carried && last.Term == end.Term && last.Command == end.Command {
			repeated = m
		}
	}
	if repeated != nil && s.role == "follower" && end.Index > s.log.last() {
		t.broken(wrongLog, t.clueAt(r, exactly(r.Log)), "%s appends entry %d a second time, as entry %d; a request may arrive twice, so skip the "+
			"entries that the log already has (figure 2)", s.name, repeated.index+repeated.call.Count, end.Index)
	}
}

// checkAuthor finds a server that makes an entry although it does not lead.
func (t *teller) checkAuthor(s *server, log raftLog, r *record) {
	e, _ := log.at(log.last())
	election, leader := t.elections[s.number], t.leaders[s.term]
	follows := s.role == "follower" && t.voteIn(r) != s.number
	waits := s.role == "candidate" && election != nil && !election.unclear && election.late == nil && len(election.voters) == 0 && t.peers > 1
	if t.vote != "" && (follows || waits) && len(s.handling) == 0 && e.Term == s.term && e.Command != "" &&
		(leader == nil || leader.term == s.term && leader.role == "leader" && !leader.log.covers(e.Index, e.Term)) && !s.entered.deposed {
		t.broken(wrongLog, t.clueAt(r, exactly(r.Log)), "%s appends a command as entry %d, although it does not lead term %d (figure 2)", s.name, e.Index, s.term)
	}
}

// checkOrder looks at the entries from `from` on, which are new.
func (t *teller) checkOrder(s *server, log raftLog, from int, r *record) {
	for index := max(from, log.base+2); index <= log.last(); index++ {
		before, _ := log.at(index - 1)
		if e, _ := log.at(index); e.Term < before.Term {
			t.risked(wrongLog, t.clueAt(r, exactly(r.Log)), "%s holds entry %d of term %d after one of term %d; on a conflict, remove the entry and all after it (§5.3)",
				s.name, index, e.Term, before.Term)
			return
		}
	}
}

// forgetMistakeIn is for a request that the handler should have refused. All else follows from that.
func (t *teller) forgetMistakeIn(m *message) {
	if t.mistake != nil && t.mistake.time >= t.arrived[m].time {
		t.mistake = nil
	}
}

func (t *teller) checkAcknowledgement(s *server, m *message) {
	if term := t.arrived[m].term; m.term < term {
		t.forgetMistakeIn(m)
		if s.termFell != nil && t.termIn(s.state) < term {
			t.broken(oldLeader, *s.termFell, "%s accepts %s from term %d, because its term has fallen from %d; a term only rises (§5.1)", s.name, m.handler(), m.term, term)
		}
		t.broken(oldLeader, t.clueIn(m, ""), "%s is in term %d, but accepts %s from term %d (§5.1)", s.name, term, m.handler(), m.term)
	}
	last, carried := m.lastEntry()
	if carried && s.log.covers(last.Index, last.Term) && m.term == s.term && (m.term > s.acknowledgedIn || last.Index > s.acknowledged.Index) {
		s.acknowledged, s.acknowledgedIn = last, m.term
	}
	if m.wrong = t.wrongAcceptance(s, m, true); m.wrong == nil {
		t.noteAccepted(s, m)
	}
	t.checkSavedBeforeReply(s, m)
}

func (t *teller) checkTruncation(s *server, from int, r *record) {
	where := t.clueAt(r, exactly(r.Log))
	where.cuts = true
	switch {
	case from <= s.commit:
		t.broken(truncation, where, "%s removes entry %d, which it has committed; remove entries only where they conflict with the leader's (§5.3)", s.name, from)
	case from <= s.acknowledged.Index && s.acknowledgedIn == s.term:
		t.broken(truncation, where, "%s removes entry %d, which it has acknowledged to the leader of this term; a late or repeated request must not "+
			"shorten the log (§5.3)", s.name, from)
	}
	if from <= s.acknowledged.Index {
		s.acknowledged = entry{}
	}
}

func (t *teller) checkCommit(s *server, commit int, r *record) {
	where := *t.changeOf(r, t.commit)
	if e, held := s.log.at(commit); held && s.role == "leader" && t.committed[commit].entry != e {
		holders := 0
		for _, other := range t.servers {
			if other.log.covers(e.Index, e.Term) {
				holders++
			}
		}
		if 2*t.confirmations(s, commit) <= t.peers {
			s.counted = e
		}
		if 2*holders <= t.peers && s.oldMatch != nil {
			t.keep(s.oldMatch)
		} else if 2*holders <= t.peers {
			t.broken(noMajority, where, "%s commits entry %d, which only %d of %d servers hold; check how it counts the copies, and how it sets matchIndex (§5.3)", s.name, commit, holders, t.peers)
		} else if e.Term < s.term && holders < t.peers {
			t.broken(olderTerm, where, "%s leads term %d, and commits entry %d of term %d by counting replicas (§5.4.2, figure 8)", s.name, s.term, commit, e.Term)
		}
	}
	for index := max(s.commit, s.log.base) + 1; index <= commit; index++ {
		e, _ := s.log.at(index)
		if first, known := t.committed[index]; !known {
			t.committed[index] = committedEntry{e, s.name}
		} else if first.Term != e.Term {
			t.checkHandled(s, true)
			t.broken(wrongCommit, where, "%s commits entry %d of term %d, but %s has committed one of term %d there; a follower may commit only up to the "+
				"last entry of the request (figure 2)", s.name, index, e.Term, first.by, first.Term)
		}
	}
}

func (t *teller) noteRequest(s *server, m *message) {
	if m.kind == "vote" {
		t.candidates[[2]int{s.number, m.term}] = true
	}
	if m.kind == "snapshot" {
		delete(t.attempts, search{link{s.number, m.to}, true})
	}
	if m.kind == "snapshot" || m.call.Count > 0 {
		delete(t.attempts, search{link{s.number, m.to}, false})
	}
}
