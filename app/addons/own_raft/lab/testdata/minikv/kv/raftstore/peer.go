// Package raftstore runs one peer above a Raft.
package raftstore

import (
	"sort"
	"time"

	"github.com/Connor1996/badger"

	"minikv/kv/raftstore/message"
	pb "minikv/proto/pkg/eraftpb"
	"minikv/proto/pkg/raft_cmdpb"
	"minikv/proto/pkg/raft_serverpb"
	"minikv/raft"
)

// Tests add code that writes without a batch.
var _ *badger.Txn

func (d *PeerStorage) ApplySnapshot(s *pb.Snapshot) {
	d.Keys, d.applyState.TruncatedState, d.applyState.last = s.Keys, s.Metadata, s.Metadata
	if raft.Mistake != "no-last-index" {
		d.raftState.LastIndex = s.Metadata.Index // wrong: no-last-index
	}
	d.raftState.LastTerm = s.Metadata.Term
	d.install()
	d.write(applyStateKey)
}

type proposal struct {
	index, term uint64
	callback    *message.Callback
}

type peerMsgHandler struct {
	RaftGroup   *raft.RawNode
	Meta        raft_serverpb.Peer
	regionId    uint64
	stopped     bool
	peerStorage *Disk
	proposals   []proposal
	send        func(*raft_serverpb.RaftMessage) error
}

// Run handles messages until `stop` is readable.
func Run(id uint64, size int, disk *Disk, inbox chan message.Msg, stop chan bool, send func(*raft_serverpb.RaftMessage) error) {
	snapshot := func() pb.Snapshot {
		return pb.Snapshot{Metadata: disk.applyState.last, Keys: disk.Keys[:len(disk.Keys):len(disk.Keys)]}
	}
	d := &peerMsgHandler{RaftGroup: raft.New(id, size, disk.stored, snapshot), Meta: raft_serverpb.Peer{Id: id, StoreId: id}, regionId: 1, peerStorage: disk, send: send}
	ticker := time.NewTicker(50 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-stop:
			return
		case <-ticker.C:
			d.HandleMsg(message.Msg{})
		case m := <-inbox:
			d.HandleMsg(m)
		}
		d.HandleRaftReady()
	}
}

func (d *peerMsgHandler) HandleMsg(m message.Msg) {
	switch data := m.Data.(type) {
	case *raft_serverpb.RaftMessage:
		d.RaftGroup.Raft.Step(data.Message)
	case *message.MsgRaftCmd:
		if index, term := d.RaftGroup.Raft.Propose([]byte(data.Request.Requests[0].Key)); index > 0 {
			d.proposals = append(d.proposals, proposal{index, term, data.Callback})
			// A peer that leads again may still wait for higher indexes, whose entries were replaced.
			sort.SliceStable(d.proposals, func(a, b int) bool { return d.proposals[a].index < d.proposals[b].index })
		} else {
			data.Callback.Done(&raft_cmdpb.RaftCmdResponse{Problem: "not the leader"})
		}
	default:
		d.RaftGroup.Raft.Tick()
	}
}

func (d *peerMsgHandler) HandleRaftReady() {
	const longestLog = 20
	ready, disk := d.RaftGroup.Ready(), d.peerStorage
	if ready.Snapshot != nil {
		disk.ApplySnapshot(ready.Snapshot)
	}
	disk.stored = ready.Stored
	disk.SaveReadyState(ready.Snapshot != nil)
	for _, m := range ready.Messages {
		_ = d.send(&raft_serverpb.RaftMessage{RegionId: 1, Message: m})
	}
	for _, e := range ready.Committed {
		d.apply(e)
	}
	disk.SaveReadyState(false) // it has work only if a test has moved the line that sets `stored`
	if state := &disk.applyState; state.last.Index > state.TruncatedState.Index+longestLog {
		disk.compact()
	}
	d.RaftGroup.Advance(ready, disk.applyState.TruncatedState.Index)
}

func (d *peerMsgHandler) apply(e pb.Entry) {
	disk := d.peerStorage
	disk.Keys, disk.applyState.last = append(disk.Keys, string(e.Data)), pb.Position{Index: e.Index, Term: e.Term}
	if key := append([]byte("default_"), e.Data...); raft.Mistake == "state-apart" {
		disk.write(key) // wrong: state-apart
		disk.write(applyStateKey)
	} else {
		disk.write(key, applyStateKey)
	}
	for len(d.proposals) > 0 && d.proposals[0].index <= e.Index {
		p := d.proposals[0]
		d.proposals = d.proposals[1:] // wrong: stale-callback, no-answer
		switch stale := p.index < e.Index || p.term != e.Term; {
		case stale && raft.Mistake != "stale-callback":
			p.callback.Done(&raft_cmdpb.RaftCmdResponse{Problem: "stale"})
		case !stale && raft.Mistake != "no-answer":
			p.callback.Done(&raft_cmdpb.RaftCmdResponse{Responses: []*raft_cmdpb.Response{{}}})
		}
		for raft.Mistake == "answers-again" {
			p.callback.Done(nil) // wrong: answers-again
		}
	}
}
