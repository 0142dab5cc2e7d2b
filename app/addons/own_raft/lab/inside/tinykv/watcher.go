//go:build lab && go1.21

package raftstore

// Runs the comparisons at the right moments of a peer's turns. A turn handles one message, or one Ready.
// All of this state belongs to the lock of badger.Watch.

import (
	"runtime"

	"MODULE/kv/raftstore/message"
	"MODULE/raft"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

var labRun struct {
	stores  map[*raft.Raft]*labStore // nil if its disks cannot be found
	working map[uint64]*labStore     // by goroutine: the peer of its latest turn
	disks   map[*badger.DB]*labDisk
	staged  map[labStagedKey]*labWrite
	made    map[string]tape.Stack // the latest returns outside a turn, such as that of newRaft
	moment  int

	samples [1024]labSample

	appliesInWorker, writesApart, stateLags, dataDiffer, hasSplit bool

	leftOut [labChecks]bool
	said    map[string]bool
}

// labNextMoment orders writes, returns and turns.
func labNextMoment() int {
	labRun.moment++
	return labRun.moment
}

// A labStore is what the comparisons know about one life of a peer.
type labStore struct {
	id       int
	handler  *peerMsgHandler
	node     *raft.Raft
	raft, kv *labDisk
	flaws    [labChecks]string

	goroutine       uint64
	inTurn, inReady bool
	turnBegan       int
	returns         map[string]labReturn

	labHanded
	labLogState
	labSaved
	labDataState
	labRegionState
}

type labWatcher struct{}

func init() {
	if !tape.Recording {
		return
	}
	badger.Watch(func() {
		r := &labRun
		r.stores, r.working, r.disks = map[*raft.Raft]*labStore{}, map[uint64]*labStore{}, map[*badger.DB]*labDisk{}
		r.staged, r.made, r.said = map[labStagedKey]*labWrite{}, map[string]tape.Stack{}, map[string]bool{}
	})
	badger.Watcher, raft.LabWatch, message.LabAnswered = labWatcher{}, labWatcher{}, labAnswered
}

var labRaftEngine, labKvEngine = labPath("Engines.Raft"), labPath("Engines.Kv")

func labNewStore(d *peerMsgHandler) *labStore {
	if _, known := labProgressOf(d.RaftGroup.Raft); !known {
		labLeaveOut("members and majorities: Prs has another type than in the skeleton")
	}
	raftDB, _ := labRaftEngine.value(d.peerStorage).(*badger.DB)
	kvDB, _ := labKvEngine.value(d.peerStorage).(*badger.DB)
	if raftDB == nil || kvDB == nil {
		labLeaveOut("what the peers store: PeerStorage lacks the skeleton's field Engines")
		return nil
	}
	if !raft.LabSeesReadys || !labReadyEntries.existsIn((*raft.Ready)(nil)) || !labReadyCommitted.existsIn((*raft.Ready)(nil)) ||
		!labReadySnapshot.existsIn((*raft.Ready)(nil)) || !labReadyTerm.existsIn((*raft.Ready)(nil)) {
		labLeaveOut("what the peers store: the type Ready, or RawNode's Ready or Advance, differs from the skeleton's")
		return nil
	}
	if !labRegionVersion.existsIn(d.peerStorage) || !labLastIndex.existsIn(d.peerStorage) || !labAppliedIndex.existsIn(d.peerStorage) {
		labLeaveOut("some states in memory: PeerStorage lacks one of the skeleton's fields region, raftState and applyState")
	}
	s := &labStore{id: int(d.Meta.Id), handler: d, node: d.RaftGroup.Raft, raft: labDiskOf(raftDB), kv: labDiskOf(kvDB), returns: map[string]labReturn{}}
	s.raft.peer, s.kv.peer = s, s
	s.startFromDisk()
	s.report(labLoading, s.checkLoaded())
	return s
}

func labBeforeTurn(d *peerMsgHandler, isReady bool) {
	badger.Watch(func() {
		if labRun.hasSplit {
			return
		}
		s, known := labRun.stores[d.RaftGroup.Raft]
		if !known {
			s = labNewStore(d)
			labRun.stores[d.RaftGroup.Raft] = s
		}
		if s == nil {
			return
		}
		if id := runtime.LabGoroutine(); id != s.goroutine {
			s.goroutine, labRun.working[id] = id, s
		}
		s.handler, s.inTurn, s.inReady, s.turnBegan = d, true, isReady, labNextMoment()
		if isReady || tape.Detailed {
			s.rememberLog()
		}
	})
}

// labInTurn calls `look` if this goroutine is in a turn of a peer that is checked.
func labInTurn(look func(*labStore)) (called bool) {
	badger.Watch(func() {
		if s := labRun.working[runtime.LabGoroutine()]; s != nil && s.inTurn && !labRun.hasSplit {
			look(s)
			called = true
		}
	})
	return called
}

func labAfterTurn() {
	labInTurn(func(s *labStore) {
		if s.inTurn = false; s.handler.stopped {
			s.removed = true
			s.report(labRemoval, s.checkRemoved())
			return
		}
		if tape.Detailed {
			s.report(labAnswering, nil)
			s.report(labAnsweredWrite, s.checkAnswers())
		}
		if s.inReady {
			s.afterReady()
		}
	})
}

func (s *labStore) afterReady() {
	if tape.Detailed {
		s.report(labWaiting, s.checkWaiting())
	}
	if s.open {
		const mostTurns = 100
		if s.openTurns++; s.openTurns == mostTurns {
			labLeaveOut("what a peer stores: it ends its turns with a Ready that is not passed to Advance")
		}
		return // until it calls Advance, the peer may still be saving
	}
	if s.openTurns = 0; s.advanced {
		s.report(labSavedState, s.checkSavedState())
		s.report(labSavedLog, s.checkSavedLog())
		s.report(labSavedVote, s.checkSavedVote())
		s.report(labSavedRegion, s.checkRegion())
		s.report(labCompacting, s.checkCompacting())
	}
	if s.advanced || s.early != nil {
		s.report(labSending, s.checkSent())
	}
	s.compareData()
	s.advanced, s.hasSnapshot = false, false
	s.stabledAfter, s.keptSnapshot = labStabled.number(s.node.RaftLog), labSnapshot.number(s.node.RaftLog) > 0
}

func (labWatcher) Ready(node *raft.Raft, ready *raft.Ready) {
	labInTurn(func(s *labStore) {
		if node == s.node {
			if !s.inReady { // the peer takes a Ready right after a message
				s.inReady = true
				s.rememberLog()
			}
			s.report(labHandingOut, s.takeReady(ready))
		}
	})
}

func (labWatcher) Advanced(node *raft.Raft) {
	badger.Watch(func() {
		if s := labRun.stores[node]; s != nil && s.hasHadReady {
			if s.noteReturn("Advance", 0); s.offered > s.applied {
				s.report(labResults, nil)
			}
			s.open, s.advanced, s.applied = false, true, s.offered
			s.snapshotDone = s.snapshot.index
		} else if s != nil && !labRun.hasSplit {
			labLeaveOut("what the peers store: their Readys are not taken in HandleRaftReady", labResults, labWaiting, labSameData)
		}
	})
}

func (labWatcher) Returned(function string, log *raft.RaftLog, argument, result int, problem error) {
	badger.Watch(func() {
		switch s := labRun.working[runtime.LabGoroutine()]; {
		case labRun.hasSplit:
		case s == nil || !s.inTurn:
			labRun.made[function] = tape.Here()
		case log == nil:
			s.noteReturn(function, result)
		case log == s.node.RaftLog:
			if f := s.checkResult(function, argument, result, problem); f != nil {
				s.report(labResults, f)
			}
		}
	})
}

// labReturns is deferred by the skeleton's functions of this package.
func labReturns(function string) {
	if tape.Detailed {
		labWatcher{}.Returned(function, nil, 0, 0, nil)
	}
}

func (s *labStore) noteReturn(function string, result int) {
	if tape.Detailed {
		s.returns[function] = labReturn{tape.Here(), labNextMoment(), result}
	}
}
