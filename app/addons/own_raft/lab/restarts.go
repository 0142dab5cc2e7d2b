package main

// Compares each restart with what the server had promised before its crash. It follows the changes
// that are not saved yet, so that a loss is reported at the line that made the change.

import (
	"cmp"
	"slices"
	"time"
)

// What a server has told others, and must remember after a crash.
type promises struct {
	voteTerm, votedFor int
	voteIsOwn          bool   // it has only asked for votes; it may still forget that
	voteLost           *clue  // where it forgot that vote, if it did
	acknowledged       entry  // the last entry that it acknowledged, unless a later leader removed it
	acknowledgedIn     int    // the term of that leader
	counted            entry  // the last entry that it committed as leader, and only thanks to its own copy
	termFell           *clue  // where its term last fell, if it did
	savedVote          [2]int // the term and the vote at the last Save
}

// The lines that have changed a server since its last Save. Each is nil if that part is saved.
type unsaved struct {
	term, vote, log *clue
	from            int // the first entry that is not saved
}

const (
	persistAdvice = "; call persist() after this change (figure 2)"
	restoreAdvice = "; save it in persist(), and read it back (figure 2)"
)

// changeOf returns the line that has changed a field before this state. A brief record has no lines.
func (t *teller) changeOf(r *record, path string) *clue {
	if !t.detailed {
		return &noClue
	}
	where := t.clueAt(r, exactly(path))
	return &where
}

// incompleteChange is for a change beside which another statement may be missing.
func (t *teller) incompleteChange(r *record, path string, unsaved bool) *clue {
	where := t.changeOf(r, path)
	if t.detailed {
		where.misses, where.unsaved = true, unsaved
	}
	return where
}

// noteSave also learns whether the saved bytes hold the vote: do they change when only the vote does?
func (t *teller) noteSave(s *server, r *record) {
	now := [2]int{t.termIn(r), t.voteIn(r)}
	if old := s.save; old != nil && t.detailed && now[0] == t.termIn(old) && now[1] != t.voteIn(old) && r.Count == old.Count && t.voteOnDisk != notSaved {
		if t.voteOnDisk = notReadBack; r.ID == old.ID {
			t.voteOnDisk = notSaved
		}
	}
	s.savedVote, s.unsaved, t.saves = now, unsaved{}, true
}

func (t *teller) noteUnsavedVote(s *server, r *record) {
	term, vote := t.termIn(r), t.voteIn(r)
	if term != t.termIn(s.state) && term != s.savedVote[0] {
		s.unsaved.term = t.incompleteChange(r, t.term, true)
	}
	if vote != t.voteIn(s.state) && vote != s.savedVote[1] {
		s.unsaved.vote = t.incompleteChange(r, t.vote, true)
	}
}

// noteUnsavedEntries is called for the entries from `from` on, which are new.
func (t *teller) noteUnsavedEntries(s *server, from int, r *record) {
	if slices.Contains(s.waiting, s.save) && s.save.Count >= r.Count {
		return
	}
	s.unsaved.log, s.unsaved.from = t.incompleteChange(r, r.Log, true), min(from, cmp.Or(s.unsaved.from, from))
}

// checkSavedBeforeReply is called when a follower has accepted a leader's request.
func (t *teller) checkSavedBeforeReply(s *server, m *message) {
	if !t.saves || m.reply.Held || m.term != s.term {
		return
	}
	if last, carried := m.lastEntry(); carried && s.unsaved.log != nil && s.unsaved.from <= last.Index && s.log.covers(last.Index, last.Term) {
		t.risked(lostEntry, *s.unsaved.log, "%s acknowledges entry %d before it has saved that entry"+persistAdvice, s.name, last.Index)
	} else if m.kind == "snapshot" && s.snapshot.unsaved != nil && m.index == s.log.base && t.arrived[m].log.last() < m.index {
		t.risked(lostEntry, *s.snapshot.unsaved, "%s acknowledges the snapshot up to entry %d before it has saved it"+persistAdvice, s.name, m.index)
	} else if s.unsaved.term != nil {
		t.deviates(lostVote, *s.unsaved.term, "%s accepts %s in term %d before it has saved that term"+persistAdvice, s.name, m.handler(), s.term)
	}
}

// checkSavedBeforeLeading is called for a leader's first request. From now on its own vote counts.
func (t *teller) checkSavedBeforeLeading(s *server, m *message) {
	if m.call.Held || !t.saves || t.voteIn(s.state) != s.number {
		return
	}
	if where := cmp.Or(s.unsaved.term, s.unsaved.vote); where != nil {
		t.risked(lostVote, *where, "%s leads term %d before it has saved its own vote in that term"+persistAdvice, s.name, s.term)
	}
}

// lostIn points at the lines that save a field and read it back. `r` is the restart.
func (t *teller) lostIn(s *server, r *record, path string, side lostField) clue {
	where := clue{lost: side, field: exactly(path), at: r}
	// The test's goroutine has also run Start, and other servers' Make.
	where.ran = slices.DeleteFunc(slices.Clone(t.ran[r.Goroutine]), func(one *record) bool { return r.Time-one.Time > int64(time.Millisecond) })
	if s.save != nil {
		where.stack = s.save.Stack
	}
	return where
}

// blameLoss returns the unsaved change if there is one, with the advice that fits.
func (t *teller) blameLoss(s *server, r *record, change *clue, path string, side lostField) (clue, string) {
	if change != nil && t.saves {
		return *change, persistAdvice
	}
	return t.lostIn(s, r, path, side), restoreAdvice
}

// checkRestart is called when `s` has the state `r`. `before` is its last state before the crash.
func (t *teller) checkRestart(s *server, before, r *record) {
	t.restarts = true
	if t.checkRestoredSnapshot(s, before, r); t.log != nil {
		t.checkRestoredLog(s, r)
	}
	t.checkRestoredVote(s, before, r)
}

func (t *teller) checkRestoredLog(s *server, r *record) {
	lost, format := s.acknowledged, "%s restarts without entry %d, which it has acknowledged%s"
	if s.log.covers(lost.Index, lost.Term) {
		lost, format = s.counted, "%s restarts without entry %d, although it has counted its own copy to commit that entry%s"
	}
	if s.log.covers(lost.Index, lost.Term) {
		return
	}
	change := cmp.Or(s.unsaved.log, s.snapshot.unsaved)
	if s.unsaved.log != nil && s.log.last() < s.unsaved.from-1 {
		change = s.snapshot.unsaved // it lacks saved entries, too
	}
	where, advice := t.blameLoss(s, r, change, r.Log, lostSomewhere)
	t.broken(lostEntry, where, format, s.name, lost.Index, advice)
}

func (t *teller) checkRestoredVote(s *server, before, r *record) {
	// Some servers replace their vote by the leader of the term. That frees no vote.
	keeps := t.voteIn(r) == s.votedFor || t.voteIn(r) >= 0 && t.voteIn(r) == t.voteIn(before)
	forgot := func() bool {
		return s.term < s.voteTerm || t.vote != "" && s.term == s.voteTerm && s.voteTerm > 0 && !keeps
	}
	where, advice := t.blameLoss(s, r, s.unsaved.vote, t.vote, t.voteOnDisk)
	if s.voteIsOwn && t.leaders[s.voteTerm] != s && (s.term < s.voteTerm || forgot() && s.unsaved.vote != nil) {
		s.voteTerm = 0
	}
	if promised := max(s.voteTerm, s.acknowledgedIn); s.term < promised {
		change := s.unsaved.term
		if s.term < s.savedVote[0] {
			change = nil
		}
		where, advice = t.blameLoss(s, r, change, t.term, lostSomewhere)
		t.risked(lostVote, where, "%s restarts in term %d, but it has acted in term %d%s", s.name, s.term, promised, advice)
	} else if forgot() && s.voteLost == nil {
		t.risked(lostVote, where, "%s restarts and has forgotten its vote for server %d in term %d%s", s.name, s.votedFor, s.voteTerm, advice)
	}
	if forgot() && s.voteLost == nil {
		s.voteLost = &where
	}
}
