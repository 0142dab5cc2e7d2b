//go:build lab && go1.21

package raftstore

// Checks what a peer's Raft has loaded from the disk, and what its RaftLog returns.

import (
	"bytes"
	"unsafe"

	tape "MODULE/lab_tape"
)

// labLogState has fields of the RaftLog from earlier moments.
type labLogState struct {
	stabledBefore, appliedBefore int // when this turn began
	stabledAfter                 int // after the last Ready
	appliedAtStart               int
	pending                      int      // the index of pendingSnapshot when this turn began
	keptSnapshot                 bool     // pendingSnapshot was still set after the last Ready
	wrongEnd                     labBlame // the last return of LastIndex with a wrong result
	image                        []byte   // the whole struct when this turn began
}

func (s *labStore) logBytes() []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(s.node.RaftLog)), unsafe.Sizeof(*s.node.RaftLog))
}

func (s *labStore) rememberLog() {
	log := s.node.RaftLog
	s.stabledBefore, s.appliedBefore, s.pending = labStabled.number(log), labApplied.number(log), labSnapshot.number(log)
	if tape.Detailed {
		s.image = append(s.image[:0], s.logBytes()...)
	}
}

// checkLoaded compares a new peer with its disk. A peer that is alone has already started an election.
func (s *labStore) checkLoaded() *labFlaw {
	r, disk := s.node, s.raft.hard
	inRaft, inLog := labBlame{stack: labRun.made["newRaft"]}.omitting(), labBlame{stack: labRun.made["newLog"]}.omitting()
	switch last := labLastOf(labEntries.entries(r.RaftLog)); {
	case int(r.Term) < disk.term:
		return labFlawOf(labRisk, inRaft, "starts in term %d, but its disk has term %d; take the HardState from InitialState", r.Term, disk.term)
	case last > s.base.index && last < s.last().index:
		return labFlawOf(labHarm, inLog, "starts with a log up to entry %d, but its disk has entries up to %d", last, s.last().index)
	}
	return nil
}

// end returns the index at which the Raft's log ends. Some solutions keep only new entries in memory.
func (s *labStore) end() int {
	log := s.node.RaftLog
	last, pending := labLastOf(labEntries.entries(log)), labSnapshot.number(log)
	least := max(last, pending, s.base.index, s.truncated)
	if last > max(s.base.index, s.truncated) || pending > s.base.index {
		return least
	}
	return max(least, s.last().index)
}

// checkResult checks LastIndex and Term. It waits while the peer changes its log or its storage.
func (s *labStore) checkResult(function string, index, result int, problem error) *labFlaw {
	log := s.node.RaftLog
	if _, typ := labEntries.address(log); typ != labEntriesType || s.inReady || s.logIsLost || s.flaws[labSavedLog]+s.flaws[labSavedState] != "" ||
		!bytes.Equal(s.image, s.logBytes()) {
		return nil
	}
	end := s.end()
	if entries := labEntries.entries(log); len(entries) > 1 && (labLastOf(entries) < end || labEntryAt(entries, int(entries[1].Index)) != &entries[1]) {
		return nil // the entries themselves are wrong
	}
	if function == "LastIndex" {
		if result == end {
			return nil
		}
		s.wrongEnd = labBlame{stack: tape.Here()}
		return labFlawOf(labHint, s.wrongEnd, "gets %d from LastIndex, but its log ends at entry %d, if the snapshot counts", result, end)
	}
	term := 0
	if e := labEntryAt(labEntries.entries(log), index); index == s.pending {
		term = labSnapshotTerm.number(log)
	} else if e != nil && index > max(s.pending, labTruncated.number(s.handler.peerStorage)) {
		term = int(e.Term)
	} else if index > s.pending && index == labTruncated.number(s.handler.peerStorage) {
		term = labTruncatedTerm.number(s.handler.peerStorage)
	}
	if term <= 0 || term == result && problem == nil {
		return nil
	}
	var got any = result
	if problem != nil {
		got = "an error"
	}
	return labFlawOf(labHint, labBlame{stack: tape.Here()}, "gets %v from Term(%d), but its log or its snapshot has term %d there", got, index, term)
}
