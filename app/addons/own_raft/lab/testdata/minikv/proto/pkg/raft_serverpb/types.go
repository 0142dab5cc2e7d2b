package raft_serverpb

import "minikv/proto/pkg/eraftpb"

type Peer struct{ Id, StoreId uint64 }

func (p Peer) GetId() uint64 { return p.Id }

type RaftMessage struct {
	RegionId uint64
	Message  eraftpb.Message
}

func (m *RaftMessage) GetMessage() *eraftpb.Message { return &m.Message }
func (m *RaftMessage) GetFromPeer() Peer            { return Peer{Id: m.Message.From} }
func (m *RaftMessage) GetToPeer() Peer              { return Peer{Id: m.Message.To} }
