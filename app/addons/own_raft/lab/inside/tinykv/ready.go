//go:build lab && go1.21

package raftstore

// Follows what a peer's Readys hand out, and compares that with its Raft. It also checks that a peer has saved
// what its messages promise.

import (
	"hash/crc32"
	"runtime"
	"time"

	"MODULE/proto/pkg/eraftpb"
	"MODULE/proto/pkg/raft_serverpb"
	"MODULE/raft"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

var (
	labReadyTerm, labReadyVote, labReadyCommit = labPath("Term"), labPath("Vote"), labPath("Commit")
	labReadyEntries, labReadyCommitted         = labPath("Entries"), labPath("CommittedEntries|Committed")
	labReadySnapshot, labReadySnapshotTerm     = labPath("Snapshot.Metadata.Index"), labPath("Snapshot.Metadata.Term")
	labStabled                                 = labPath("stabled")
)

const labKeptCommands = 1024

// labHanded is what the disk held at the start, with all that the Readys have added.
type labHanded struct {
	hard     labHardState
	base     labPosition
	log      []labDigest // the entries after base
	snapshot labPosition
	// The last committed entry of the latest Ready, and of the latest that was passed to Advance.
	offered, applied int
	snapshotDone     int // the index of the last snapshot that was passed to Advance

	open, advanced           bool // the latest Ready has not been passed to Advance, or has just been
	hasSnapshot, hasHadReady bool
	readyEntries             int                     // how many the latest Ready has had to save
	hasOffered               bool                    // some Ready has had committed entries
	hasRepeated              bool                    // committed entries were handed out a second time
	idleSince                int64                   // since when work has waited for a Ready; 0 if none waits
	short                    labBlame                // set if a Ready has had fewer entries to apply than were committed
	commands                 [labKeptCommands][]byte // the data of the latest committed entries
	openTurns                int                     // so many turns in a row have ended before Advance
	early                    *labPromise
}

func (h *labHanded) last() labPosition {
	if len(h.log) == 0 {
		return h.base
	}
	return h.log[len(h.log)-1].labPosition
}

func (h *labHanded) entry(index int) labDigest {
	if i := index - h.base.index - 1; i >= 0 && i < len(h.log) {
		return h.log[i]
	}
	return labDigest{}
}

func (s *labStore) startFromDisk() {
	s.hard, s.base, s.offered, s.applied = s.raft.hard, s.kv.truncated, s.kv.applied, s.kv.applied
	for index := s.base.index + 1; index <= s.raft.last.index && s.raft.log[index].index == index; index++ {
		s.log = append(s.log, s.raft.log[index])
	}
	s.raft.touched, s.kv.lastKey, s.compared = nil, "", s.kv.applied
	s.stabledAfter, s.appliedAtStart, s.truncated = labStabled.number(s.node.RaftLog), labApplied.number(s.node.RaftLog), s.kv.truncated.index
}

func (s *labStore) takeReady(ready *raft.Ready) *labFlaw {
	hardBefore, lastBefore, offeredBefore := s.hard, s.last(), s.offered
	if hard := (labHardState{labReadyTerm.number(ready), labReadyVote.number(ready), labReadyCommit.number(ready)}); hard.term > 0 {
		s.hard = hard
	}
	entries := labReadyEntries.entries(ready)
	flaws := [...]*labFlaw{s.takeSnapshot(ready), s.takeEntries(entries), s.checkStabled(), s.takeCommitted(labReadyCommitted.entries(ready))}
	s.hasHadReady, s.readyEntries = true, len(entries)
	s.open = s.open || s.hard != hardBefore || s.last() != lastBefore || s.offered != offeredBefore // an empty Ready needs no Advance
	for _, f := range flaws {
		if f != nil {
			return f
		}
	}
	return nil
}

func (s *labStore) takeSnapshot(ready *raft.Ready) *labFlaw {
	at := labPosition{labReadySnapshot.number(ready), labReadySnapshotTerm.number(ready)}
	switch {
	case at.index <= 0 || at == s.snapshot && at.index != s.snapshotDone:
		return nil
	case at == s.snapshot && s.keptSnapshot:
		return s.takeNeedless(s.missingInLast("Advance"), "gets the snapshot up to entry %d in a second Ready; clear pendingSnapshot", at.index)
	case at.index < s.applied:
		return s.takeNeedless(labWriterOf("pendingSnapshot"), "takes a snapshot up to entry %d, although it has applied entry %d; "+
			"ignore a snapshot that ends at or before the commit index", at.index, s.applied)
	}
	// A Raft may keep the entries after the snapshot. Those that it hands out no second time must stay on the disk.
	var kept []labDigest
	memory := labEntries.entries(s.node.RaftLog)
	for index := at.index + 1; s.isHanded(labEntryAt(memory, index)); index++ {
		kept = append(kept, s.entry(index))
	}
	if s.mayBeKnown = at.index == s.applied; !s.mayBeKnown {
		s.installing, s.installingSince = s.installing+1, runtime.LabNow()
	}
	s.mayReinstall = s.mayReinstall || s.mayBeKnown
	s.base, s.log, s.snapshot, s.hasSnapshot, s.offered, s.applied = at, kept, at, true, at.index, at.index
	s.endIsOpen = true
	tape.Write("snapshot", nil)
	return nil
}

// takeNeedless is for a snapshot that the peer may ignore. If it installs that one, its log and data go back.
func (s *labStore) takeNeedless(blame labBlame, format string, args ...any) *labFlaw {
	s.mayReinstall, s.logIsLost = true, true
	labLeaveOut("the log on the disk of a peer that got an old snapshot in a Ready")
	f := labFlawOf(labHint, blame, format, args...)
	if s.needless == nil {
		s.needless = f
	}
	return f
}

func (s *labStore) isHanded(e *eraftpb.Entry) bool {
	return e != nil && e.Term != 0 && s.entry(int(e.Index)).term == int(e.Term)
}

// sourceOf blames the helper whose result the Ready has passed on, or else Ready itself.
func (s *labStore) sourceOf(helper string, entries int) labBlame {
	if r := s.returns[helper]; r.moment > s.turnBegan && r.result == entries {
		return labBlame{stack: r.stack}
	}
	if helper == "nextEnts" {
		return labFillerOf("committed")
	}
	return labFillerOf("entries")
}

// lacksSnapshot finds a snapshot that the Raft has taken, and that no Ready has had.
func (s *labStore) lacksSnapshot() *labFlaw {
	if s.pending <= max(s.snapshot.index, s.applied) {
		return nil
	}
	return labFlawOf(labHarm, labFillerOf("snapshot"), "has taken a snapshot up to entry %d, but its Ready has no snapshot; pass pendingSnapshot on in Ready", s.pending)
}

func (s *labStore) takeEntries(entries []eraftpb.Entry) *labFlaw {
	for i := range entries {
		e := &entries[i]
		index := int(e.Index)
		if s.base.index == labInitialIndex && index > 0 && index < s.base.index && int(e.Term) > s.base.term {
			return s.entryBeforeStart(e)
		}
		if index <= s.base.index || e.Term == 0 {
			continue
		}
		if last := s.last().index; index > last+1 {
			return s.missingEntry(last+1, len(entries))
		}
		s.log = append(s.log[:index-s.base.index-1], labDigest{labPosition{index, int(e.Term)}, crc32.ChecksumIEEE(e.Data)})
		s.raft.touched, s.endIsOpen = append(s.raft.touched, index), false
	}
	return nil
}

func (s *labStore) entryBeforeStart(e *eraftpb.Entry) *labFlaw {
	blame := labWriterOf("entries")
	if s.logIsLost = true; s.wrongEnd != (labBlame{}) {
		blame = s.wrongEnd.saying("LastIndex must count the storage's snapshot")
	}
	return labFlawOf(labHarm, blame, "gives the index %d to an entry of term %d, but a region's log begins after entry %d", e.Index, e.Term, labInitialIndex)
}

// missingEntry explains why no Ready has had this entry. The log on the disk is then no longer compared.
func (s *labStore) missingEntry(index, entries int) *labFlaw {
	s.logIsLost = true
	if f := s.lacksSnapshot(); f != nil {
		return f
	}
	memory, stabled := labEntries.entries(s.node.RaftLog), s.stabledBefore
	switch {
	case len(memory) > 0 && labEntryAt(memory, index) == nil:
		return labFlawOf(labHarm, labWriterOf("entries"), "has a log up to entry %d, but entry %d is not in its place, and no snapshot covers it", labLastOf(memory), index)
	case stabled < index:
		return labFlawOf(labStored, s.sourceOf("unstableEntries", entries), "needs entry %d on its disk, but no Ready has had it among its Entries", index)
	case stabled == s.stabledAfter && s.entry(index).term != 0:
		return labFlawOf(labStored, labWriterOf("entries").omitting(), "has replaced entry %d, but stabled is still %d, so no Ready saves the new entry; "+
			"lower stabled when you remove entries", index, stabled)
	case stabled == s.stabledAfter && s.endIsOpen && stabled > s.base.index:
		return labFlawOf(labStored, s.missingInLast("handleSnapshot"), "has dropped its log for a snapshot up to entry %d, but stabled is still %d, so no Ready saves entry %d",
			s.base.index, stabled, index)
	}
	return labFlawOf(labStored, labWriterOf("stabled"), "has set stabled to %d, but no Ready has had entry %d, so it is never saved", stabled, index)
}

// checkStabled finds an entry that counts as saved, although no Ready has had it.
func (s *labStore) checkStabled() *labFlaw {
	memory, first := labEntries.entries(s.node.RaftLog), 0
	for index := min(s.stabledBefore, labLastOf(memory)); index > max(s.base.index, s.pending, s.truncated); index-- {
		if e := labEntryAt(memory, index); e == nil || e.Term == 0 || s.isHanded(e) {
			break
		}
		first = index
	}
	if first == 0 {
		return nil
	}
	return s.missingEntry(first, 0)
}

func (s *labStore) takeCommitted(entries []eraftpb.Entry) (f *labFlaw) {
	short := s.short
	if tape.Detailed && max(s.offered, labLastOf(entries), s.appliedBefore) < labCommitted.number(s.node.RaftLog) {
		s.short = s.sourceOf("nextEnts", len(entries))
	} else if len(entries) > 0 {
		s.short = labBlame{}
	}
	if len(entries) == 0 {
		return nil
	}
	first, last := int(entries[0].Index), labLastOf(entries)
	blame := func() labBlame {
		switch {
		case first != s.appliedBefore+1:
			return s.sourceOf("nextEnts", len(entries))
		case first > s.offered && short != labBlame{}:
			return short.omitting()
		case s.hasSnapshot:
			return labWriterOf("pendingSnapshot").omitting()
		case s.appliedBefore == s.appliedAtStart && s.hasOffered:
			return s.missingInLast("Advance")
		}
		return labWriterOf("applied")
	}
	switch committed, skipped := labCommitted.number(s.node.RaftLog), s.firstSkipped(s.offered, first); {
	case committed != tape.Unknown && last > committed:
		f = labFlawOf(labRisk, s.sourceOf("nextEnts", len(entries)), "gets entry %d among the CommittedEntries of a Ready, but has committed only up to entry %d", last, committed)
	case skipped != 0:
		if f = s.lacksSnapshot(); f == nil {
			f = labFlawOf(labHarm, blame(), "never applies entry %d: it has applied up to entry %d, and the next CommittedEntries begin at %d", skipped, s.offered, first)
		}
	case first <= s.applied:
		f = labFlawOf(labHint, blame(), "gets entry %d among the CommittedEntries of a Ready, although it has applied up to entry %d", first, s.applied)
		s.hasRepeated = true
	}
	for i := range entries {
		s.commands[entries[i].Index%labKeptCommands] = entries[i].Data
		s.noteCompaction(entries[i].Data)
	}
	if s.offered, s.hasOffered = last, true; f == nil || f.weight == labHint {
		if gap := s.gapIn(entries); gap != nil {
			return gap
		}
	}
	return f
}

func (s *labStore) gapIn(committed []eraftpb.Entry) *labFlaw {
	reached := int(committed[0].Index)
	for i := range committed {
		index := int(committed[i].Index)
		if skipped := s.firstSkipped(reached, index); skipped != 0 {
			return labFlawOf(labHarm, labWriterOf("entries").omitting(), "never applies entry %d: the CommittedEntries of its Ready jump from entry %d to %d", skipped, reached, index)
		}
		reached = max(reached, index)
	}
	return nil
}

// firstSkipped returns an entry between two others that was never handed out, or 0. An empty entry may be left out.
func (s *labStore) firstSkipped(last, next int) int {
	for index := max(last, s.kv.applied) + 1; index < next; index++ {
		if e := s.entry(index); e.term == 0 || e.data != 0 {
			return index
		}
	}
	return 0
}

// checkWaiting finds work for which HasReady has been false for a second.
func (s *labStore) checkWaiting() *labFlaw {
	log, work := s.node.RaftLog, ""
	switch asked := s.returns["HasReady"]; {
	case s.open || asked.moment < s.turnBegan || asked.result == 1:
	case labSnapshot.number(log) > max(s.snapshot.index, s.applied):
		work = "a snapshot to install"
	case labLastOf(labEntries.entries(log)) > s.last().index:
		work = "entries to save"
	case min(labCommitted.number(log), s.last().index) > max(s.offered, labApplied.number(log)):
		work = "committed entries to apply"
	case len(labOutboxOf(s.node)) > 0:
		work = "messages to send"
	}
	if work == "" {
		s.idleSince = 0
	} else if s.idleSince == 0 {
		s.idleSince = runtime.LabNow()
	} else if runtime.LabNow()-s.idleSince > int64(time.Second) {
		return labFlawOf(labLasting, s.returnOf("HasReady"), "has had %s for a second, but HasReady returns false", work)
	}
	return nil
}

// A labPromise is a reply that Raft allows only after a write: a granted vote, or an accepted append.
// A leader may send its entries while it saves them, and a refusal promises nothing.
type labPromise struct {
	term, vote int
	entry      labPosition
	stack      tape.Stack
}

func (p *labPromise) isKeptBy(hard labHardState) bool {
	return hard.term > p.term || hard.term == p.term && (p.vote == 0 || hard.vote == p.vote)
}

func (s *labStore) hasSaved(e labPosition) bool {
	return e.term == 0 || s.raft.log[e.index].term == e.term && e.index <= s.raft.last.index || e.index <= max(s.kv.applied, s.kv.truncated.index)
}

// LabSends is called before the network gets a message.
func LabSends(envelope *raft_serverpb.RaftMessage) {
	m := envelope.GetMessage()
	if !tape.Recording || m == nil || m.Reject || envelope.RegionId != labRegion ||
		m.MsgType != eraftpb.MessageType_MsgRequestVoteResponse && m.MsgType != eraftpb.MessageType_MsgAppendResponse {
		return
	}
	inTurn := labInTurn(func(s *labStore) {
		// Later messages may have overtaken the reply, before the Ready was made.
		if s.early != nil || m.Term != s.node.Term || s.handler.stopped {
			return
		}
		p := labPromise{term: int(m.Term)}
		if m.MsgType == eraftpb.MessageType_MsgAppendResponse {
			p.entry = s.acknowledged(int(m.Index))
		} else if p.vote = int(m.To); s.node.Vote != m.To {
			return
		}
		if s.hasSaved(p.entry) {
			p.entry = labPosition{}
		}
		if s.promised.term < p.term || p.vote != 0 {
			s.promised = p
		}
		if p.entry.index != 0 || !p.isKeptBy(s.raft.hard) {
			early := p
			early.stack, s.early = tape.Here(), &early
		}
	})
	if !inTurn {
		badger.Watch(func() {
			if len(labRun.working) > 0 && !labRun.hasSplit {
				labLeaveOut("that nothing is sent before it is saved: the messages are not sent in HandleRaftReady")
			}
		})
	}
}

func (s *labStore) acknowledged(index int) labPosition {
	if s.hasSnapshot && index == s.snapshot.index {
		return s.snapshot
	}
	if index > 0 && index == labSnapshot.number(s.node.RaftLog) {
		return labPosition{index, labSnapshotTerm.number(s.node.RaftLog)}
	}
	if e := labEntryAt(labEntries.entries(s.node.RaftLog), index); e != nil {
		return labPosition{index, int(e.Term)}
	}
	return s.entry(index).labPosition
}

// checkSent judges an early reply when its Ready is done. If a Ready has had the promised state and the disk
// still lacks it, the comparison with the disk names the cause.
func (s *labStore) checkSent() *labFlaw {
	if f := s.lacksSnapshot(); f != nil && s.advanced {
		if s.early == nil && labSnapshot.number(s.node.RaftLog) > 0 { // a later Ready may still have it
			return labFlawOf(labLasting, f.blame, "has a pendingSnapshot up to entry %d, but its Ready has no snapshot", s.pending)
		}
		s.logIsLost = true
		return f
	}
	p := s.early
	if p == nil {
		return nil
	}
	s.early = nil
	switch {
	case s.logIsLost || s.flaws[labSavedLog] != "":
	case p.isKeptBy(s.raft.hard) && s.hasSaved(p.entry):
		what, number := "accepts an append of term", p.term
		if p.vote != 0 {
			what = "grants its vote in term"
		} else if p.entry.index != 0 {
			what, number = "acknowledges entry", p.entry.index
		}
		return labFlawOf(labOrder, labBlame{stack: p.stack}, "%s %d before it has saved that; after a crash it would have forgotten its promise. "+
			"Save a Ready before you send its messages", what, number)
	case !s.advanced:
	case !p.isKeptBy(s.hard):
		return labFlawOf(labDormant, labFillerOf("hardstate"), "replies in term %d with Vote %d, but the last HardState of its Readys has term %d and Vote %d; "+
			"a Ready must have the HardState whenever that has changed", p.term, s.node.Vote, s.hard.term, s.hard.vote)
	case p.entry.index > s.base.index && s.entry(p.entry.index).labPosition != p.entry:
		return s.missingEntry(p.entry.index, s.readyEntries)
	}
	return nil
}
