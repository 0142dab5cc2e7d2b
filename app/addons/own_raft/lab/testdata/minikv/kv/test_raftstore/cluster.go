// Package test_raftstore is a small tester with the methods that lab.go hooks.
package test_raftstore

import (
	"errors"
	"math/rand"
	"slices"
	"time"

	"github.com/Connor1996/badger"

	"minikv/kv/raftstore"
	"minikv/kv/raftstore/message"
	"minikv/proto/pkg/raft_cmdpb"
	"minikv/proto/pkg/raft_serverpb"
)

const size = 3

type partition struct{ few, many []uint64 }

type MockTransport struct {
	inboxes [size + 1]chan message.Msg
	cut     []uint64
}

func (t *MockTransport) Send(m *raft_serverpb.RaftMessage) error {
	if slices.Contains(t.cut, m.Message.From) != slices.Contains(t.cut, m.Message.To) {
		return errors.New("cut")
	}
	return t.deliver(m.Message.To, m)
}

func (t *MockTransport) deliver(store uint64, data any) error {
	select {
	case t.inboxes[store] <- message.Msg{Data: data}:
		return nil
	default:
		return errors.New("down or busy")
	}
}

type NodeSimulator struct {
	MockTransport
	disks [size + 1]*raftstore.Disk
	stops [size + 1]chan bool
}

func (n *NodeSimulator) RunStore(store uint64) {
	n.inboxes[store], n.stops[store] = make(chan message.Msg, 1000), make(chan bool)
	go raftstore.Run(store, size, n.disks[store], n.inboxes[store], n.stops[store], n.Send)
}

func (n *NodeSimulator) StopStore(store uint64) {
	n.stops[store] <- true
	n.inboxes[store] = nil
}

func (n *NodeSimulator) AddFilter(p *partition) { n.cut = p.few }
func (n *NodeSimulator) ClearFilters()          { n.cut = nil }

func (n *NodeSimulator) CallCommandOnStore(store uint64, r *raft_cmdpb.RaftCmdRequest, patience time.Duration) (*raft_cmdpb.RaftCmdResponse, *badger.Txn) {
	callback := &message.Callback{Answer: make(chan *raft_cmdpb.RaftCmdResponse, 1)}
	_ = n.deliver(store, &message.MsgRaftCmd{Request: r, Callback: callback})
	select {
	case answer := <-callback.Answer:
		return answer, nil
	case <-time.After(patience):
		return nil, nil
	}
}

type Cluster struct {
	NodeSimulator
	leader uint64 // the store that has last answered
}

func start() *Cluster {
	c := &Cluster{leader: 1}
	for store := uint64(1); store <= size; store++ {
		c.disks[store] = raftstore.NewDisk()
		c.RunStore(store)
	}
	return c
}

func (c *Cluster) Shutdown() {}

func (c *Cluster) isolate(store uint64) {
	c.AddFilter(&partition{[]uint64{store}, slices.DeleteFunc([]uint64{1, 2, 3}, func(other uint64) bool { return other == store })})
}

func (c *Cluster) put(key string) {
	for begin := time.Now(); time.Since(begin) < 8*time.Second; c.leader = uint64(1 + rand.Intn(size)) {
		answer, _ := c.CallCommandOnStore(c.leader, &raft_cmdpb.RaftCmdRequest{Requests: []*raft_cmdpb.Request{{Key: key}}}, 400*time.Millisecond)
		if answer != nil && answer.Problem == "" {
			return
		}
	}
	panic("request timeout")
}

func (c *Cluster) awaitKey(store uint64, key string) {
	for begin := time.Now(); !slices.Contains(c.disks[store].Keys, key); time.Sleep(20 * time.Millisecond) {
		if time.Since(begin) > 6*time.Second {
			panic("can't get " + key)
		}
	}
}
