//go:build lab && go1.21

package raftstore

// Compares the log and both states on a peer's disk with what its Readys have handed out. If they differ, the states
// in PeerStorage show whether the value was never set, or never written.

import (
	"MODULE/proto/pkg/raft_cmdpb"

	tape "MODULE/lab_tape"
)

var (
	labLastTerm, labAppliedIndex = labPath("raftState.LastTerm"), labPath("applyState.AppliedIndex")
	labCompactIndex              = labPath("AdminRequest.CompactLog.CompactIndex")
	labSavedTerm, labVoteToSave  = labPath("raftState.HardState.Term"), labPath("raftState.HardState.Vote")
)

type labSaved struct {
	truncated  int        // the highest index that its TruncatedState has had
	compaction labBlame   // what it did with its apply state at that time
	toCompact  int        // the index of the last CompactLog that it has committed
	promised   labPromise // the latest term and vote that it has told another peer
	logIsLost  bool       // the Readys have left out an entry, so nobody knows what the disk should hold
	endIsOpen  bool       // no entries have followed the last snapshot, so older ones after it may stay or go
	mayBeKnown bool       // the last snapshot ends at the applied index, so the peer may ignore it
}

func (s *labStore) checkSavedLog() *labFlaw {
	disk, last := s.raft, s.last()
	if s.logIsLost {
		disk.touched = disk.touched[:0]
		return nil
	}
	// A wrong entry stays in the list, until it is right or no longer needed.
	wrong := 0
	for _, index := range disk.touched {
		if e := s.entry(index); index > s.truncated && e.term != 0 && e != disk.log[index] && (wrong == 0 || index < wrong) {
			wrong = index
		}
	}
	if disk.touched = disk.touched[:0]; wrong != 0 {
		disk.touched = append(disk.touched, wrong)
		return s.wrongEntry(wrong)
	}
	if disk.last == last || last.index <= labInitialIndex || s.endIsOpen && disk.last.index > last.index && disk.log[last.index+1].term != 0 {
		return nil
	}
	storage, has, setter := s.handler.peerStorage, "has saved a log", "Append"
	if s.endIsOpen {
		has, setter = "has applied a snapshot", "ApplySnapshot"
	}
	blame := s.blameKey(disk, labRaftStateKey, s.missingIn("SaveReadyState"))
	if disk.last.index != last.index {
		if labIsNot(labLastIndex.number(storage), last.index) {
			blame = s.missingIn(setter, "SaveReadyState").unlessWritten("raftState.LastIndex")
		}
		return labFlawOf(labStored, blame, "%s up to entry %d, but the LastIndex of its RaftLocalState is %d on the disk", has, last.index, disk.last.index)
	}
	if labIsNot(labLastTerm.number(storage), last.term) {
		blame = s.missingIn(setter, "SaveReadyState").unlessWritten("raftState.LastTerm")
	}
	return labFlawOf(labRisk, blame, "%s up to entry %d of term %d, but the LastTerm of its RaftLocalState is %d on the disk", has, last.index, last.term, disk.last.term)
}

func (s *labStore) wrongEntry(index int) *labFlaw {
	key, found := labLogKey(index), s.raft.log[index]
	blame := s.blameKey(s.raft, key, s.missingIn("Append", "SaveReadyState"))
	if w := s.raft.writes[key]; w != nil && w.deletes && w.goroutine != s.goroutine {
		blame = labBlame{stack: s.returns["ScheduleCompactLog"].stack, remark: "the log was compacted beyond the TruncatedState"}
	}
	if found.term == 0 {
		return labFlawOf(labStored, blame, "has had entry %d in a Ready, but its disk lacks that entry", index)
	}
	return labFlawOf(labStored, blame, "has had entry %d of term %d in a Ready, but its disk has another entry there, with index %d and term %d",
		index, s.entry(index).term, found.index, found.term)
}

// checkSavedVote lets a peer save a term late, as long as no reply has relied on it. The commit index need not be saved at all.
func (s *labStore) checkSavedVote() *labFlaw {
	disk, storage := s.raft.hard, s.handler.peerStorage
	if disk == s.hard {
		return nil
	}
	blame := s.blameKey(s.raft, labRaftStateKey, s.missingIn("SaveReadyState"))
	if labIsNot(labSavedTerm.number(storage), s.hard.term) || labIsNot(labVoteToSave.number(storage), s.hard.vote) {
		blame = s.missingIn("SaveReadyState").unlessWritten("raftState.HardState")
	}
	switch {
	case s.flaws[labSavedLog] != "":
	case !s.promised.isKeptBy(disk) && s.promised.isKeptBy(s.hard):
		return labFlawOf(labDormant, blame, "has had a HardState with term %d and Vote %d in a Ready, but its disk has term %d and Vote %d",
			s.hard.term, s.hard.vote, disk.term, disk.vote).thatPanicsIn("InitialState")
	case disk == labHardState{} && s.kv.applied > 0:
		return labFlawOf(labDormant, blame, "has an empty HardState on its disk; a Ready without a HardState means that nothing has changed").thatPanicsIn("InitialState")
	case disk.commit < min(s.kv.applied, s.hard.commit):
		return labFlawOf(labAtRestart, blame, "has applied entry %d, but the commit index on its disk is %d", s.kv.applied, disk.commit)
	}
	return nil
}

// checkSavedState checks the RaftApplyState. It may be written late, as long as the disk has all entries after it.
func (s *labStore) checkSavedState() *labFlaw {
	disk, storage := s.kv, s.handler.peerStorage
	memory := labPosition{labTruncated.number(storage), labTruncatedTerm.number(storage)}
	if memory.index > s.truncated {
		s.compaction = s.blameKey(disk, labApplyStateKey, labWriterOf("applyState.TruncatedState"))
	}
	s.truncated = max(s.truncated, memory.index, disk.truncated.index)
	if f := s.checkSavedSnapshot(memory); f != nil {
		return f
	}
	at, next := disk.truncated, disk.truncated.index+1
	switch term := s.entry(at.index).term; {
	case s.logIsLost || s.installing > 0:
	case at.index > max(s.offered, disk.mostApplied):
		return labFlawOf(labStored, s.truncator(), "has compacted its log up to entry %d, but has applied only up to entry %d", at.index, disk.applied)
	case term != 0 && term != at.term:
		return labFlawOf(labRisk, s.truncator(), "has term %d in its TruncatedState, but entry %d is of term %d", at.term, at.index, term)
	case next <= s.truncated && s.raft.log[next].term == 0:
		blame := s.compaction
		if memory.index < s.truncated || labRun.appliesInWorker {
			blame = s.truncator().saying("a TruncatedState must never go back")
		}
		return labFlawOf(labStored, blame, "has deleted entry %d, but the TruncatedState on its disk is at %d, so a restart needs that entry", next, at.index)
	case disk.applied > max(s.last().index, s.offered, s.raft.last.index):
		return labFlawOf(labStored, disk.writerOf(labApplyStateKey).unlessWritten("applyState.AppliedIndex"), "has the AppliedIndex %d on its disk, but its log ends at entry %d",
			disk.applied, s.last().index)
	}
	return nil
}

func (s *labStore) truncator() labBlame {
	return s.kv.writerOf(labApplyStateKey).unlessWritten("applyState.TruncatedState")
}

// checkSavedSnapshot lets the states wait for a worker that still installs the data.
func (s *labStore) checkSavedSnapshot(memory labPosition) *labFlaw {
	disk, at := s.kv, s.snapshot
	if at.index == 0 || s.logIsLost || s.mayBeKnown || !s.hasSnapshot && s.flaws[labSavedState] == "" {
		return nil
	}
	lags := func(p labPosition) bool { return p.index < at.index || p.index == at.index && p.term != at.term }
	setter, applied := s.missingIn("ApplySnapshot", "SaveReadyState"), labAppliedIndex.number(s.handler.peerStorage)
	switch {
	case memory.index != tape.Unknown && lags(memory):
		return labFlawOf(labStored, setter.unlessWritten("applyState.TruncatedState"), "has handled the Ready with a snapshot up to entry %d of term %d, "+
			"but its TruncatedState is at entry %d of term %d", at.index, at.term, memory.index, memory.term)
	case s.installing > 0 && applied >= at.index:
	case disk.applied < at.index && applied != tape.Unknown && applied < at.index:
		return labFlawOf(labStored, setter.unlessWritten("applyState.AppliedIndex"), "has applied a snapshot up to entry %d, but its AppliedIndex is %d", at.index, applied)
	case disk.applied < at.index || lags(disk.truncated):
		return labFlawOf(labStored, s.blameKey(disk, labApplyStateKey, setter), "has applied a snapshot up to entry %d, but the RaftApplyState on its disk has "+
			"the AppliedIndex %d and is truncated at %d", at.index, disk.applied, disk.truncated.index)
	}
	return nil
}

func (s *labStore) noteCompaction(data []byte) {
	if !tape.Detailed {
		return
	}
	if request := new(raft_cmdpb.RaftCmdRequest); request.Unmarshal(data) == nil {
		s.toCompact = max(s.toCompact, labCompactIndex.number(request))
	}
}

// checkCompacting finds why a log is never trimmed. The course decides by PeerStorage's AppliedIndex when to do that.
func (s *labStore) checkCompacting() *labFlaw {
	storage := s.handler.peerStorage
	if applied := labAppliedIndex.number(storage); applied != tape.Unknown && applied < s.kv.applied {
		return labFlawOf(labLasting, s.kv.writerOf(labApplyStateKey).omitting(), "has the AppliedIndex %d on its disk, but %d in its PeerStorage", s.kv.applied, applied)
	}
	if s.kv.truncated.index < s.toCompact {
		return labFlawOf(labLasting, s.blameKey(s.kv, labApplyStateKey, s.missingIn()).omitting().unlessWritten("applyState.TruncatedState"),
			"has applied a CompactLog up to entry %d, but the TruncatedState on its disk is at %d", s.toCompact, s.kv.truncated.index)
	}
	return nil
}
