package main

// Compares a request with the logs of its sender and its receiver.

import (
	"regexp"
	"strconv"
)

var lastLogIndexName = regexp.MustCompile(`^last(log)?(index|idx)$`)

// termAt also knows the last entry of the server's snapshot.
func (t *teller) termAt(s *server, log raftLog, index int) (term int, known bool) {
	if e, held := log.at(index); held {
		return e.Term, true
	}
	e, known := t.committed[index]
	return e.Term, known && (index == log.base || index == s.snapshot.end && index == log.base-1)
}

// checkRequest is called for each request that a server sends in its term. As long as it leads or asks
// for votes, its entries do not change.
func (t *teller) checkRequest(s *server, m *message) {
	if m.kind == "vote" && s.role == "candidate" {
		t.checkLastIndex(s, m)
	}
	truth, known := t.termAt(s, s.log, m.index)
	// Some heartbeats leave these fields empty, and their receivers know that.
	unused := m.kind == "heartbeat" || m.kind == "append" && m.granted != 0
	if !known || unused || m.entryTerm == unknown || m.entryTerm == truth || m.kind == "vote" && s.role != "candidate" || t.termIn(s.state) != m.term {
		return
	}
	about, where, why := wrongRequest, requestClue(m, ".term$"), ""
	if line, wrong := s.snapshot.wrongTerms[m.entryTerm]; wrong && m.index == s.snapshot.end {
		about, where, why = snapshots, line, whyWrongTerm(line)
	}
	t.broken(about, where, "%s sends %s that contradicts its own log: entry %d has term %d, not %d%s", s.name, m.handler(), m.index, truth, m.entryTerm, why)
}

// checkLastIndex reads the field itself, because meaning.go distrusts an index that does not fit. Some
// correct servers all count from another number, or count an empty log in another way.
func (t *teller) checkLastIndex(s *server, m *message) {
	asked := valueOf(m.call.Fields, lastLogIndexName)
	if asked == unknown || t.log == nil || t.termIn(s.state) != m.term {
		return
	}
	if t.askingOffset == unknown {
		t.askingOffset = asked - s.log.last()
	}
	if asked-t.askingOffset < min(s.entered.last, s.log.last())-1 {
		t.risked(wrongRequest, requestClue(m, lastLogIndexName.String()), "%s sends %s that contradicts its own log: it ends at entry %d, not %d (§5.4.1)",
			s.name, m.handler(), s.log.last(), asked)
	}
}

func whyWrongTerm(line clue) string {
	if line.lost == notLost {
		return "; it has stored a wrong term for its snapshot (§7)"
	}
	return ", but its restart at " + strconv.FormatFloat(seconds(line.at.Time), 'f', 3, 64) + " s has lost the term of its snapshot" + restoreAdvice
}

// checkRefusedAppend finds a follower that does not recognise the end of its own snapshot.
func (t *teller) checkRefusedAppend(s *server, m *message) {
	before := t.arrived[m]
	line, term, wrong := s.wrongSnapshotTerm(m.index)
	if truth, _ := t.termAt(s, s.log, m.index); wrong && truth == m.entryTerm && m.term == s.term && before.log.base == s.log.base {
		t.broken(snapshots, line, "%s refuses what follows its snapshot: entry %d has term %d, not %d%s", s.name, m.index, truth, term, whyWrongTerm(line))
	}
}

// lacks reports whether the server is sure not to have this entry. A snapshot may be on its way to the log.
func (s *server) lacks(log raftLog, index, term int) bool {
	return index > max(s.commit, s.offered) && term != unknown && !log.covers(index, term)
}

// wrongAcceptance returns what is wrong with an append that the follower accepts, or nil. Some correct
// followers accept every heartbeat, so it counts only once a server acts on it.
func (t *teller) wrongAcceptance(s *server, m *message, done bool) *mistake {
	if m.kind != "append" || m.granted != 1 || m.index == unknown || m.term != s.term {
		return nil
	}
	if s.lacks(t.arrived[m].log, m.index, m.entryTerm) && s.lacks(s.log, m.index, m.entryTerm) {
		where := t.clueIn(m, "")
		where.reads = prevTermName.String()
		return t.mistakeNow(wrongLog, where, "%s accepts %s, although it lacks the previous entry, %d of term %d; check that entry also in a request "+
			"without entries (figure 2)", s.name, m.handler(), m.index, m.entryTerm)
	}
	if last, carried := m.lastEntry(); done && carried && s.lacks(s.log, last.Index, last.Term) {
		return t.mistakeNow(wrongLog, t.clueIn(m, exactly(s.state.Log)), "%s accepts %s up to entry %d of term %d, but its log does not have that entry "+
			"afterwards; replace the entries that conflict, and append the new ones (figure 2)", s.name, m.handler(), last.Index, last.Term)
	}
	return nil
}

// checkHandled is called when a handler changes the log, or commits a wrong entry.
func (t *teller) checkHandled(s *server, done bool) {
	for _, m := range s.handling {
		if m.arrival.Goroutine != t.now.Goroutine {
			continue
		}
		if wrong := t.wrongAcceptance(s, m, done); wrong != nil {
			t.keep(wrong)
		}
	}
}
