package main

// The rules for what a leader may conclude from a reply. A matchIndex must rest on
// replies of the current term.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"
)

var matchName = regexp.MustCompile(`^match(ed)?(index|idx|indexes|indices|indexs)?\[\d+\]$`)

type replies struct {
	elections map[int]*election // by candidate
	confirmed map[[3]int]int    // by leader, term and follower: the highest index that a reply has confirmed
	answered  map[int]*message  // by goroutine: the request whose reply it has last received
	retrying  map[int]bool      // by goroutine: its last call has failed
	// A field counts as matchIndex only if a fair share of its new values are confirmed indexes.
	agreeing, disagreeing int
	wrongMatch            *mistake

	raised        map[link]entry // the last matchIndex that a leader has set, with its own term
	outlived      *mistake       // the first one that a later term still has
	resetsMatches bool           // some election has changed one
	nextSet       []*record      // the first site that set a nextIndex after the latest election
}

func newReplies() replies {
	return replies{elections: map[int]*election{}, confirmed: map[[3]int]int{}, answered: map[int]*message{},
		retrying: map[int]bool{}, raised: map[link]entry{}}
}

func (t *teller) noteReply(s *server, m *message) {
	t.answered[t.now.Goroutine] = m
	t.noteReplyTerm(s, m)
	t.noteSnapshotReply(s, m)
	if m.kind == "vote" {
		t.noteVoteReply(s, m)
	} else if m.granted != 0 && m.index != unknown {
		way := [3]int{s.number, m.term, m.to}
		t.confirmed[way] = max(t.confirmed[way], m.index+m.call.Count)
	}
}

// confirmations counts the followers that have confirmed an entry to this leader.
func (t *teller) confirmations(s *server, index int) (count int) {
	for follower := 0; follower < t.peers; follower++ {
		if follower != s.number && t.confirmed[[3]int{s.number, s.term, follower}] >= index {
			count++
		}
	}
	return count
}

// checkFirstMatch is called for each request of a leader, and looks at the first one to each follower.
func (t *teller) checkFirstMatch(s *server, m *message) {
	if m.call.Held || !t.hasOldMatch(s, m.to) {
		return
	}
	where := clue{field: "^next", ran: t.nextSet, misses: true, stack: m.call.Stack}
	if t.nextSet == nil && s.elected != nil {
		where = countingClue(s.elected, t.now)
	}
	t.checkOutlivedMatch(s, m.to, s.state.Fields.get(t.match[m.to]), where)
}

func (t *teller) hasOldMatch(s *server, follower int) bool {
	old := t.raised[link{s.number, follower}]
	return old.Index != 0 && old.Term != s.term
}

// checkOutlivedMatch takes a new leader's matchIndex. REQUIRES: hasOldMatch.
func (t *teller) checkOutlivedMatch(s *server, follower, index int, where clue) {
	old := t.raised[link{s.number, follower}]
	delete(t.raised, link{s.number, follower})
	switch {
	case index != old.Index:
		t.resetsMatches = true
	// Some leaders begin with one of these values, where the paper has 0.
	case index != s.log.base && index != s.commit && index != s.log.last():
		s.oldMatch = t.mistakeNow(noMajority, where, "%s is elected in term %d, and still has the matchIndex %d for %s from term %d; a new "+
			"leader sets every matchIndex to 0 (figure 2)", s.name, s.term, index, t.nameOf(follower), old.Term)
		t.outlived = cmp.Or(t.outlived, s.oldMatch)
	}
}

func (t *teller) judgeOutlivedMatch() {
	if t.outlived != nil && !t.resetsMatches {
		t.keepRisk(t.outlived)
	}
}

// checkMatches looks at each matchIndex that a leader has raised.
func (t *teller) checkMatches(s *server, r *record) {
	if s.role != "leader" || t.termIn(r) != s.term || t.termIn(s.state) != s.term {
		return
	}
	for follower, path := range t.match[:min(t.peers, len(t.match))] {
		index, confirmed := r.Fields.get(path), t.confirmed[[3]int{s.number, s.term, follower}]
		if follower != s.number && index != s.state.Fields.get(path) {
			t.raised[link{s.number, follower}] = entry{Term: s.term, Index: max(0, index)}
		}
		if follower == s.number || index <= s.state.Fields.get(path) || index <= 0 {
			continue
		}
		if index <= confirmed {
			t.agreeing++
			if m := t.answered[r.Goroutine]; m != nil && m.wrong != nil && m.to == follower && index == m.index+m.call.Count {
				t.wrongMatch = cmp.Or(t.wrongMatch, m.wrong)
			}
			continue
		}
		t.disagreeing++
		if t.wrongMatch == nil && index > s.commit {
			term := s.term
			if m := t.answered[r.Goroutine]; m != nil && m.to == follower && m.granted != 0 {
				term = m.term
			}
			t.wrongMatch = t.blameMatch(s, follower, index, term, t.clueAt(r, "^match"))
		}
	}
}

var nextName = regexp.MustCompile(`^next(index|idx|indexes|indices)?\[\d+\]$`)

// checkNext notes a nextIndex that points outside the leader's log. Only a detailed record has those.
func (t *teller) checkNext(s *server, r *record) {
	old, paths := s.oddNext, matching(r.Fields, nextName)
	if s.oddNext = nil; s.role != "leader" || t.log == nil || t.origin.indexes != 0 {
		return
	}
	for follower, path := range paths[:min(t.peers, len(paths))] {
		switch next := r.Fields.get(path); {
		case follower == s.number || next == unknown || next >= 1 && next <= s.log.last()+1:
		case next == s.state.Fields.get(path):
			s.oddNext = cmp.Or(s.oddNext, old)
		default:
			s.oddNext = t.mistakeNow(wrongLog, t.clueAt(r, "^next"), "%s sets the nextIndex of server %d to %d, outside its log, which ends at entry %d; "+
				"take the value from the request, since replies may be late or repeated (figure 2)", s.name, follower, next, s.log.last())
		}
	}
}

// blameMatch takes the term of the reply that has raised a matchIndex. It returns nil if the value does no harm.
func (t *teller) blameMatch(s *server, follower, index, term int, where clue) *mistake {
	if term < s.term {
		return t.mistakeNow(lateReply, where, "%s leads term %d, and sets the matchIndex of %s to %d after a reply of term %d; ignore a "+
			"reply to a request of an older term (§5.1)", s.name, s.term, t.nameOf(follower), index, term)
	}
	other := t.servers[follower]
	if e, held := s.log.at(index); !held || e.Term != s.term || other == nil || other.log.covers(index, e.Term) {
		return nil
	}
	return t.mistakeNow(noMajority, where, "%s sets the matchIndex of %s to %d, but that server lacks the entry; take the value from the "+
		"request: prevLogIndex + len(entries) (figure 2)", s.name, t.nameOf(follower), index)
}

// judgeMatches is called at the end. It reports whether the field is a matchIndex.
func (t *teller) judgeMatches() bool {
	if len(t.match) == 0 || t.disagreeing > 10*t.agreeing {
		return false
	}
	t.judgeOutlivedMatch()
	// One step may set the matchIndex and commit. Then the first is the cause.
	if m := t.wrongMatch; m != nil && (t.mistake == nil || m.time <= t.mistake.time) {
		t.mistake, m.gravity = m, harm
	}
	return true
}

// matchPaths returns the path of each server's matchIndex.
func matchPaths(fields numbers) (paths []string) {
	all := matching(fields, matchName)
	for i := 0; len(all) > 0 && slices.Contains(all, fmt.Sprintf("%s%d]", all[0][:len(all[0])-2], i)); i++ {
		paths = append(paths, fmt.Sprintf("%s%d]", all[0][:len(all[0])-2], i))
	}
	return paths
}

// Correct code may give up on a call. None does so this soon.
const shortestPatience = int64(35 * time.Millisecond)

// isTimely reports whether the caller must heed the reply that is arriving. A goroutine that tries
// again after a loss may have been given up meanwhile.
func (t *teller) isTimely(m *message) bool {
	return !t.retrying[t.now.Goroutine] && t.now.Time-m.call.Time < shortestPatience
}
