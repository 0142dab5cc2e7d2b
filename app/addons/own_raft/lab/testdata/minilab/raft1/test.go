package raft

// A small tester that uses the network the way the course's testers do.

import (
	"encoding/json"
	"fmt"
	"log"
	"sync"
	"testing"
	"time"

	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

type member struct {
	raft      raftapi.Raft // nil while it is down
	disk      *tester.Persister
	life      int
	connected bool
	applied   []int
}

type cluster struct {
	t             *testing.T
	net           *labrpc.Network
	mu            sync.Mutex
	members       []*member
	agreed        []int // the longest list of commands that any server has applied
	snapshotEvery int   // 0: never
}

func newCluster(t *testing.T, size, snapshotEvery int) *cluster {
	c := &cluster{t: t, net: labrpc.MakeNetwork(), snapshotEvery: snapshotEvery}
	c.net.LongDelays(true)
	for range size {
		c.members = append(c.members, &member{disk: new(tester.Persister)})
	}
	for i := range size {
		c.restart(i)
	}
	t.Cleanup(c.net.Cleanup)
	return c
}

func (c *cluster) end(from, to int) string { return fmt.Sprint(from, c.members[from].life, to) }

func (c *cluster) connect(i int, connected bool) {
	c.members[i].connected = connected
	for other, m := range c.members {
		c.net.Enable(c.end(i, other), connected && m.connected)
		c.net.Enable(c.end(other, i), connected && m.connected)
	}
}

func (c *cluster) crash(i int) {
	m := c.members[i]
	c.connect(i, false)
	c.net.DeleteServer(i)
	m.disk = m.disk.Copy()
	if m.raft != nil {
		m.raft.Kill()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	m.raft, m.applied, m.life = nil, nil, m.life+1
}

func (c *cluster) restart(i int) {
	c.crash(i)
	m := c.members[i]
	var ends []*labrpc.ClientEnd
	for other := range c.members {
		ends = append(ends, c.net.MakeEnd(c.end(i, other)))
		c.net.Connect(c.end(i, other), other)
	}
	applyCh := make(chan raftapi.ApplyMsg)
	m.raft = Make(ends, i, m.disk, applyCh)
	go c.serve(i, m.life, m.raft, applyCh)
	server := labrpc.MakeServer()
	server.AddService(labrpc.MakeService(m.raft))
	c.net.AddServer(i, server)
	c.connect(i, true)
}

// serve is the service above one life of a Raft.
func (c *cluster) serve(i, life int, raft raftapi.Raft, applyCh chan raftapi.ApplyMsg) {
	for message := range applyCh {
		if snapshot := c.apply(i, life, message); snapshot != nil {
			raft.Snapshot(message.CommandIndex, snapshot)
		}
	}
}

func (c *cluster) apply(i, life int, message raftapi.ApplyMsg) (snapshot []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	m, index := c.members[i], message.CommandIndex
	if m.life != life {
		return nil
	}
	if message.SnapshotValid {
		m.applied = nil
		_ = json.Unmarshal(message.Snapshot, &m.applied)
		return nil
	}
	if index != len(m.applied)+1 {
		log.Fatalf("server %d apply out of order: entry %d follows %d", i, index, len(m.applied))
	}
	command := message.Command.(int)
	if m.applied = append(m.applied, command); index > len(c.agreed) {
		c.agreed = append(c.agreed, command)
	}
	if c.agreed[index-1] != command {
		log.Fatalf("server %d applies %d as entry %d, and another server %d", i, command, index, c.agreed[index-1])
	}
	if c.snapshotEvery > 0 && index%c.snapshotEvery == 0 {
		snapshot, _ = json.Marshal(m.applied)
	}
	return snapshot
}

// checkOneLeader waits for a connected leader, and fails the test if a term has two.
func (c *cluster) checkOneLeader() int {
	for range 200 {
		time.Sleep(50 * time.Millisecond)
		leaders, found, newest := map[int]bool{}, -1, 0
		for i, m := range c.members {
			if !m.connected {
				continue
			}
			term, leads := m.raft.GetState()
			if leads && leaders[term] {
				c.t.Fatalf("term %d has two leaders", term)
			}
			if leaders[term] = leaders[term] || leads; term > newest {
				found, newest = -1, term
			}
			if leads && term == newest {
				found = i
			}
		}
		if found >= 0 {
			return found
		}
	}
	c.t.Fatal("there is no leader")
	return -1
}

// propose offers a command to every server that is up, and returns the last one that took it, or -1.
func (c *cluster) propose(command int) (taker int) {
	taker = -1
	for i, m := range c.members {
		if m.raft != nil {
			if _, _, leads := m.raft.Start(command); leads {
				taker = i
			}
		}
	}
	return taker
}

// one waits until all connected servers have applied the command.
func (c *cluster) one(command int) {
	for begin := time.Now(); time.Since(begin) < 10*time.Second; {
		index, _, leads := c.members[c.checkOneLeader()].raft.Start(command)
		for wait := 0; leads && wait < 100; wait++ {
			if time.Sleep(20 * time.Millisecond); c.allApplied(index, command) {
				return
			}
		}
	}
	c.t.Fatalf("no agreement on %d", command)
}

func (c *cluster) allApplied(index, command int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range c.members {
		if m.connected && (len(m.applied) < index || m.applied[index-1] != command) {
			return false
		}
	}
	return true
}

// heal restarts and connects all servers, and lets them agree once more.
func (c *cluster) heal() {
	c.net.Reliable(true)
	c.net.LongReordering(false)
	for i, m := range c.members {
		if m.raft == nil {
			c.restart(i)
		}
		c.connect(i, true)
	}
	c.one(-1)
}
