package raftstore

import (
	"encoding/binary"
	"slices"
	"strings"

	"github.com/Connor1996/badger"

	engines "minikv/kv/util/engine_util"
	pb "minikv/proto/pkg/eraftpb"
	"minikv/proto/pkg/raft_serverpb"
	"minikv/raft"
)

func regionKey(prefix, suffix byte) []byte { return []byte{1, prefix, 0, 0, 0, 0, 0, 0, 0, 1, suffix} }
func logKey(index uint64) []byte           { return binary.BigEndian.AppendUint64(regionKey(2, 1), index) }

var raftStateKey, applyStateKey, regionStateKey = regionKey(2, 2), regionKey(2, 3), regionKey(3, 1)

type hardState = struct{ Term, Vote, Commit uint64 }

// A PeerStorage writes the course's keys. It outlives a restart, so it never reads them back.
type PeerStorage struct {
	Engines    struct{ Raft, Kv *badger.DB }
	db         *badger.DB // the same as Engines.Kv
	stored     raft.Stored
	terms      map[uint64]uint64 // of the entries that were saved, by index
	Keys       []string
	applyState struct {
		TruncatedState pb.Position
		AppliedIndex   uint64
		last           pb.Position
	}
	raftState struct {
		HardState           hardState
		LastIndex, LastTerm uint64
	}
	region struct {
		RegionEpoch struct{ ConfVer uint64 }
		Peers       []*raft_serverpb.Peer
	}
}

type Disk = PeerStorage

func NewDisk() *Disk {
	first := pb.Position{Index: 5, Term: 5}
	d := &Disk{stored: raft.Stored{Term: 5, Commit: 5, Applied: 5, Entries: []pb.Entry{{Index: 5, Term: 5}}}, terms: map[uint64]uint64{}}
	d.db, _ = badger.Open(badger.DefaultOptions)
	d.Engines.Raft, _ = badger.Open(badger.DefaultOptions)
	d.Engines.Kv, d.applyState.TruncatedState, d.applyState.last, d.raftState.LastIndex = d.db, first, first, 5
	d.region.Peers = []*raft_serverpb.Peer{{Id: 1}, {Id: 2}, {Id: 3}}
	d.SaveReadyState(true)
	d.write(applyStateKey, regionStateKey)
	return d
}

// stage adds the value that a key has in memory.
func (d *PeerStorage) stage(batch *engines.WriteBatch, key []byte) {
	switch name, isData := strings.CutPrefix(string(key), "default_"); {
	case isData && name != "" && slices.Contains(d.Keys, name):
		batch.SetCF("default", []byte(name), key)
	case slices.Equal(key, applyStateKey):
		state := &d.applyState
		state.AppliedIndex = state.last.Index
		_ = batch.SetMeta(key, engines.Message{1: state.AppliedIndex, 2: engines.Message{1: state.TruncatedState.Index, 2: state.TruncatedState.Term}})
	case slices.Equal(key, regionStateKey):
		var peers []engines.Message
		for _, p := range d.region.Peers {
			peers = append(peers, engines.Message{1: p.Id})
		}
		_ = batch.SetMeta(key, engines.Message{2: engines.Message{4: engines.Message{1: d.region.RegionEpoch.ConfVer}, 5: peers}})
	}
}

func (d *PeerStorage) batchOf(keys [][]byte) *engines.WriteBatch {
	batch := new(engines.WriteBatch)
	for _, key := range keys {
		d.stage(batch, key)
	}
	return batch
}

func (d *PeerStorage) write(keys ...[]byte) { d.batchOf(keys).Flush(d.db) }

// install does the work of the course's region worker.
func (d *PeerStorage) install() {
	keys := [][]byte{applyStateKey}
	for _, name := range d.Keys {
		keys = append(keys, []byte("default_"+name))
	}
	d.write(keys...)
	_, _ = d.db.IngestExternalFiles(nil)
}

func (d *PeerStorage) Append(entries []pb.Entry, batch *engines.WriteBatch) {
	for _, e := range entries {
		if d.terms[e.Index] != e.Term {
			d.terms[e.Index] = e.Term
			_ = batch.SetMeta(logKey(e.Index), engines.Message{2: e.Term, 3: e.Index, 4: e.Data})
		}
	}
	if len(entries) > 0 && entries[len(entries)-1].Index > d.applyState.TruncatedState.Index {
		last := entries[len(entries)-1]
		d.raftState.LastIndex, d.raftState.LastTerm = last.Index, last.Term
	}
}

// SaveReadyState writes what is new in `stored`. A new commit index alone can wait.
func (d *PeerStorage) SaveReadyState(always bool) {
	batch, state, before := new(engines.WriteBatch), &d.raftState, d.raftState
	d.Append(d.stored.Entries[1:], batch)
	state.HardState = hardState{d.stored.Term, d.stored.Vote, d.stored.Commit}
	if before.HardState.Commit = d.stored.Commit; always || *state != before {
		hard := engines.Message{1: state.HardState.Term, 2: state.HardState.Vote, 3: state.HardState.Commit}
		_ = batch.SetMeta(raftStateKey, engines.Message{1: hard, 2: state.LastIndex, 3: state.LastTerm})
		batch.Flush(d.Engines.Raft)
	}
}

// compact drops the entries that have been applied.
func (d *PeerStorage) compact() {
	batch, state := new(engines.WriteBatch), &d.applyState
	for index := state.TruncatedState.Index; index <= state.last.Index; index++ {
		batch.DeleteMeta(logKey(index))
	}
	state.TruncatedState = state.last
	d.write(applyStateKey)
	batch.Flush(d.Engines.Raft)
}
