// Package raft stands in for a solution of TinyKV's lab. It has no Raft, and only shows what
// assets/cores/tinykv.go gives it. The variable MEMBERS says where it looks for its members.
package raft

import (
	"errors"
	"fmt"
	"os"

	pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"
)

var ErrSnapshotTemporarilyUnavailable = errors.New("not yet")

type Config struct {
	ID, Applied                 uint64
	ElectionTick, HeartbeatTick int
	Storage                     interface {
		InitialState() (pb.HardState, pb.ConfState, error)
		Snapshot() (pb.Snapshot, error)
	}
	peers []uint64
}

type (
	StateType uint64
	Progress  struct{ Match, Next uint64 }
	Raft      struct {
		Term, Vote, Lead uint64
		State            StateType
		Prs              map[uint64]*Progress
	}
	RawNode struct {
		Raft   *Raft
		config *Config
	}
	Ready struct {
		HardState                 pb.HardState
		Entries, CommittedEntries []pb.Entry
		Snapshot                  pb.Snapshot
		Messages                  []pb.Message
	}
)

func NewRawNode(c *Config) (*RawNode, error) {
	_, stored, _ := c.Storage.InitialState()
	if len(c.peers) > 0 && len(stored.Nodes) > 0 {
		panic("the members are given twice")
	}
	members, r := c.peers, &Raft{Prs: map[uint64]*Progress{}}
	if os.Getenv("MEMBERS") == "conf-state" {
		members = stored.Nodes
	}
	for _, id := range members {
		r.Prs[id] = &Progress{}
	}
	if os.Getenv("MEMBERS") == "peers-or-panic" {
		r.Prs[c.ID].Next = 1
	}
	return &RawNode{r, c}, nil
}

// Campaign asks for the snapshot, and reports the result as its error.
func (n *RawNode) Campaign() error {
	snapshot, err := n.config.Storage.Snapshot()
	if err != nil {
		return err
	}
	return fmt.Errorf("snapshot %d", snapshot.Metadata.Index)
}

func (n *RawNode) GetProgress() map[uint64]*Progress   { return n.Raft.Prs }
func (*RawNode) Tick()                                 {}
func (*RawNode) Step(pb.Message) error                 { return nil }
func (*RawNode) Propose([]byte) error                  { return nil }
func (*RawNode) TransferLeader(uint64)                 {}
func (*RawNode) ProposeConfChange(pb.ConfChange) error { return nil }
func (*RawNode) ApplyConfChange(pb.ConfChange)         {}
func (*RawNode) HasReady() bool                        { return false }
func (*RawNode) Ready() Ready                          { return Ready{} }
func (*RawNode) Advance(Ready)                         {}

func IsEmptyHardState(s pb.HardState) bool { return s.Term == 0 }
func IsEmptySnap(s *pb.Snapshot) bool      { return s.Metadata.Index == 0 }

type MemoryStorage struct{ index uint64 }

func NewMemoryStorage() *MemoryStorage { return &MemoryStorage{} }

func (s *MemoryStorage) Snapshot() (pb.Snapshot, error) {
	return pb.Snapshot{Metadata: &pb.SnapshotMetadata{Index: s.index}}, nil
}

func (s *MemoryStorage) CreateSnapshot(index uint64, _ *pb.ConfState, _ []byte) (pb.Snapshot, error) {
	s.index = index
	return s.Snapshot()
}

func (*MemoryStorage) InitialState() (h pb.HardState, c pb.ConfState, err error) { return }
func (*MemoryStorage) ApplySnapshot(pb.Snapshot) error                           { return nil }
func (*MemoryStorage) Append([]pb.Entry) error                                   { return nil }
func (*MemoryStorage) SetHardState(pb.HardState) error                           { return nil }
func (*MemoryStorage) Compact(uint64) error                                      { return nil }
