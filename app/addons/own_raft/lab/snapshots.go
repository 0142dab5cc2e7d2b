package main

// The rules for snapshots: what a server must keep of one, and how a leader goes on after it has sent one.

import (
	"regexp"
	"slices"
)

var (
	snapshotIndexName = regexp.MustCompile(`^((last)?included?(log)?|(last)?snap(shot)?(last)?(included?|log)?)(index|idx)$`)
	snapshotTermName  = regexp.MustCompile(`(includ|snap|base|offset|first|start).*term$`)
	appliedName       = regexp.MustCompile(appliedField)
)

// What a server holds of its latest snapshot.
type ownSnapshot struct {
	data       int          // record.Snapshot of its last Save
	end        int          // the index of its last entry
	installed  *clue        // where it took one from the leader in this life
	restarted  bool         // it has not saved since its restart
	unsaved    *clue        // where it took a snapshot without a Save
	wrongTerms map[int]clue // the lines that gave the snapshot another term than its true one, by that term
	lagging    *mistake     // lastApplied has not followed the snapshot yet
}

// A resent snapshot is one that a follower has acknowledged, and the leader has sent no entries since.
type resent struct {
	acknowledged *message
	at           *record
	times        int
	answered     bool // since it was last counted
}

type snapshotRules struct {
	resending        map[link]*resent
	worstResent      *resent
	resends, movesOn int           // what leaders have sent after an acknowledged snapshot
	keepingSaves     map[spot]bool // the calls of Save that have passed a snapshot
	appliedFollows   bool          // some server has let its lastApplied catch up with a snapshot later
}

func newSnapshotRules() snapshotRules {
	return snapshotRules{resending: map[link]*resent{}, keepingSaves: map[spot]bool{}}
}

// checkSavedSnapshot is called for the last Save inside a lock.
func (t *teller) checkSavedSnapshot(s *server, r *record) {
	var line spot
	if len(r.Stack) > 0 {
		line = r.Stack[0]
	}
	switch {
	case r.Snapshot != 0:
		t.keepingSaves[line] = true
	case s.snapshot.data != 0:
		where := clue{stack: r.Stack, at: r, exact: true}
		if t.keepingSaves[line] && s.snapshot.restarted {
			where.lost, where.field = notReadBack, `^(last|cur|current)?snap(shot)?(data|bytes)?$`
		} else if t.keepingSaves[line] {
			where.stack = r.Stack[min(1, len(r.Stack)):]
		}
		t.risked(snapshots, where, "%s saves its state without its snapshot, which erases the stored one; pass the snapshot to each Save, and read "+
			"it back at a restart (§7)", s.name)
	}
	s.snapshot.data, s.snapshot.restarted, s.snapshot.unsaved = r.Snapshot, false, nil
}

// followSnapshot is called for each state. `base` is where the log began before it.
func (t *teller) followSnapshot(s *server, base int, r *record) {
	t.checkOlderSnapshot(s, r)
	t.checkNewSnapshot(s, r)
	if t.log != nil && t.log.firstIn(r) > t.log.firstIn(s.state) {
		where := t.changeOf(r, r.Log)
		if !slices.Contains(s.waiting, s.save) {
			s.snapshot.unsaved = t.incompleteChange(r, r.Log, true)
		} else if t.detailed && s.save.Snapshot == s.snapshot.data && s.save.Snapshot != unknown {
			t.suspect(t.mistakeNow(snapshots, *where, "%s drops its entries up to %d, but does not pass the new snapshot to Save (§7)", s.name, t.snapshotEnd(s, r)))
		}
		t.checkSnapshotTerm(s, r, func(path string) clue {
			written := *t.changeOf(r, path)
			written.orElse = where.field
			return written
		})
		if s.snapshot.installed = nil; s.snapshots[s.snapshot.end] != 0 {
			s.snapshot.installed = where
		}
	}
	applied, before := valueOf(r.Fields, appliedName), valueOf(s.state.Fields, appliedName)
	switch {
	case applied == unknown:
	case s.log.base > base && applied < s.snapshot.end && s.snapshot.installed != nil:
		t.noteLagging(s, *t.changeOf(r, r.Log), applied)
	case s.snapshot.lagging != nil && applied >= s.snapshot.end && (applied > before+1 || applied > s.snapshot.end):
		t.appliedFollows, s.snapshot.lagging = t.appliedFollows || applied == s.snapshot.end, nil
	}
}

func (t *teller) noteLagging(s *server, where clue, applied int) {
	s.snapshot.lagging = t.mistakeNow(applying, where, "%s has a snapshot up to entry %d, but its lastApplied stays at %d; go on after the snapshot (§7)",
		s.name, s.snapshot.end, applied)
}

// checkOlderSnapshot goes by a field's name, because a log that moves back fits no numbering.
func (t *teller) checkOlderSnapshot(s *server, r *record) {
	for _, m := range s.handling {
		if m.kind != "snapshot" {
			continue
		}
		for _, path := range matching(r.Fields, snapshotIndexName) {
			if old := s.state.Fields.get(path); r.Fields.get(path) == m.index && m.index < old && r.Kept < len(s.state.whole) {
				t.broken(snapshots, t.clueAt(r, exactly(path)), "%s replaces its snapshot up to entry %d by an older one, up to entry %d; ignore a "+
					"snapshot that ends at or before your commit index (§7)", s.name, old, m.index)
			}
		}
	}
}

// checkNewSnapshot goes by the names, too. A first snapshot may drop or add a placeholder, so its entries are not counted.
func (t *teller) checkNewSnapshot(s *server, r *record) {
	index, old := valueOf(r.Fields, snapshotIndexName), valueOf(s.state.Fields, snapshotIndexName)
	if index <= old || old == unknown || t.origin != (origin{}) {
		return
	}
	if dropped := s.state.Count - r.Count; dropped != index-old && dropped > 0 && old > 0 && s.snapshots[index] == 0 && s.snapshots[old] == 0 {
		t.suspect(t.mistakeNow(snapshots, *t.changeOf(r, r.Log), "%s moves its snapshot from entry %d to %d, but its log gets shorter by %d; the other "+
			"entries must keep their indexes (§7)", s.name, old, index, dropped))
	}
	truth, known := t.committed[index]
	for _, path := range matching(r.Fields, snapshotTermName) {
		if term := r.Fields.get(path); known && index == t.snapshotEnd(s, r) && term != truth.Term && term > 0 && term != s.state.Fields.get(path) {
			t.risked(snapshots, t.clueAt(r, exactly(path)), "%s gives its snapshot up to entry %d the term %d, but that entry has term %d (§7)",
				s.name, index, term, truth.Term)
		}
	}
}

// snapshotEnd differs from the log's base if logIn has taken a real first entry for a placeholder.
func (t *teller) snapshotEnd(s *server, r *record) int {
	if t.log == nil || s.log.base == 0 || t.log.firstIn(r) != s.log.base {
		return s.log.base
	}
	named := valueOf(r.Fields, snapshotIndexName)
	isFirstEntry := s.log.base == 1 && named != 1 && len(r.whole) > 0 && r.whole[0].Command != ""
	if t.log.after == 1 || named == s.log.base-1 || isFirstEntry {
		return s.log.base - 1
	}
	return s.log.base
}

// checkDelivered is called for each entry that the service gets.
func (t *teller) checkDelivered(s *server, index int, r *record) {
	if index <= s.snapshot.end && r.Text == "" && s.snapshot.lagging != nil {
		t.suspect(s.snapshot.lagging) // it has applied its placeholder
	}
	if where := s.snapshot.installed; where != nil && t.commit != "" && s.applied < s.snapshot.end && index > s.snapshot.end {
		t.suspect(t.mistakeAt(r, snapshots, *where, "%s sends entry %d to applyCh before the snapshot up to entry %d that it has installed (§7)",
			s.name, index, s.snapshot.end))
	}
}

// checkSnapshotTerm is called when the log has a new base. A wrong value may be one that nobody reads, so
// it is only noted while another place has the true term.
func (t *teller) checkSnapshotTerm(s *server, r *record, blame func(path string) clue) {
	s.snapshot.wrongTerms, s.snapshot.end = map[int]clue{}, t.snapshotEnd(s, r)
	truth, known := t.committed[s.snapshot.end]
	if !known {
		return
	}
	if len(r.whole) > 0 && t.log.firstIn(r) == s.snapshot.end && r.whole[0].Term != truth.Term {
		s.snapshot.wrongTerms[r.whole[0].Term] = blame(r.Log)
	}
	for _, path := range matching(r.Fields, snapshotTermName) {
		if term := r.Fields.get(path); term != truth.Term {
			s.snapshot.wrongTerms[term] = blame(path)
		}
	}
}

// wrongSnapshotTerm returns the line that gave the snapshot the lowest wrong term, if its last entry is at `index`.
func (s *server) wrongSnapshotTerm(index int) (where clue, term int, wrong bool) {
	for one, line := range s.snapshot.wrongTerms {
		if index == s.snapshot.end && (!wrong || one < term) {
			where, term, wrong = line, one, true
		}
	}
	return where, term, wrong
}

func (t *teller) checkRestoredSnapshot(s *server, before, r *record) {
	s.snapshot.restarted, s.snapshot.lagging, s.snapshot.installed = true, nil, nil
	for _, path := range matching(r.Fields, snapshotIndexName) {
		if s.save == nil || r.Fields.get(path) > 0 || s.save.Fields.get(path) <= 0 || before.Fields.get(path) <= 0 {
			continue
		}
		m := t.mistakeNow(lostEntry, t.lostIn(s, r, path, lostSomewhere), "%s restarts without the index of its snapshot, which was %d"+restoreAdvice,
			s.name, s.save.Fields.get(path))
		if t.log != nil && t.log.offset == path {
			t.keep(m)
		} else {
			t.suspect(m)
		}
	}
	if t.log == nil {
		return
	}
	earlier := s.snapshot.wrongTerms
	t.checkSnapshotTerm(s, r, func(path string) clue { return t.lostIn(s, r, path, lostSomewhere) })
	for term, where := range earlier { // it has only read back what was wrong before
		if _, still := s.snapshot.wrongTerms[term]; still {
			s.snapshot.wrongTerms[term] = where
		}
	}
	if applied := valueOf(r.Fields, appliedName); applied != unknown && max(0, applied) < s.snapshot.end {
		where := t.lostIn(s, r, "", notReadBack)
		where.field, where.orElse = appliedField, commitField
		t.noteLagging(s, where, applied)
	}
}

// noteSnapshotReply is called for each reply that a leader gets.
func (t *teller) noteSnapshotReply(s *server, m *message) {
	way := link{s.number, m.to}
	follower := t.servers[m.to]
	switch old := t.resending[way]; {
	case m.kind == "vote" || m.term != s.term:
	// Some leaders send their heartbeats apart from their entries, and ignore the replies.
	case old != nil && m.kind != "snapshot" && m.call.Count == 0 && (m.granted != 0 || t.isTimely(m) && m.index > old.acknowledged.index):
	case m.kind != "snapshot" || !m.acceptsSnapshot() || !t.isTimely(m) || t.log != nil && !follower.log.covers(m.index, m.entryTerm):
		delete(t.resending, way)
	case old == nil || old.acknowledged.term != m.term || old.acknowledged.index != m.index:
		t.resending[way] = &resent{acknowledged: m, at: t.now, answered: true}
	default:
		old.answered = true
	}
}

// noteAfterSnapshot is called for each request of a leader.
func (t *teller) noteAfterSnapshot(s *server, m *message) {
	way := link{s.number, m.to}
	switch old := t.resending[way]; {
	case old == nil || old.acknowledged.term != m.term:
	case m.kind != "snapshot":
		if t.movesOn++; m.call.Count > 0 {
			delete(t.resending, way)
		}
	case old.answered && m.index == old.acknowledged.index && t.now.Time-old.at.Time > longestReaction:
		t.resends, old.answered = t.resends+1, false
		if old.times++; t.worstResent == nil || old.times > t.worstResent.times {
			t.worstResent = old
		}
	}
}

// judgeSnapshots is called at the end. Needless elections may cut each series short, so it also adds them up.
func (t *teller) judgeSnapshots() {
	const leastResends = 5
	if worst := t.worstResent; worst != nil && (worst.times >= leastResends || t.resends >= leastResends && t.movesOn == 0) {
		m := worst.acknowledged
		t.keep(t.mistakeAt(worst.at, snapshots, replyClue(m, worst.at), "server %d has acknowledged the snapshot up to entry %d, but %s sends it "+
			"again and again; after the reply, raise nextIndex and matchIndex (§7)", m.to, m.index, t.servers[m.call.node].name))
	}
	for number := 0; number < t.peers && !t.appliedFollows; number++ {
		if s := t.servers[number]; s != nil && s.snapshot.lagging != nil && (t.lagging == nil || s.snapshot.lagging.time > t.lagging.time) {
			t.lagging = s.snapshot.lagging
		}
	}
}
