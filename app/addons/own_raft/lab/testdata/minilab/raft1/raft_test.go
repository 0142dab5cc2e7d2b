package raft

import (
	"fmt"
	"math/rand"
	"testing"
	"time"
)

func sleepUpTo(ms int) { time.Sleep(time.Duration(rand.Intn(ms)) * time.Millisecond) }

// The leader is cut off, and then all servers restart.
func TestElections3A(t *testing.T) {
	c := newCluster(t, 3, 0)
	c.net.Reliable(false)
	fmt.Println("the test begins")
	for range 10 {
		old := c.checkOneLeader()
		c.connect(old, false)
		c.checkOneLeader()
		c.connect(old, true)
		for i := range 3 {
			c.restart(i)
		}
	}
	time.Sleep(time.Second)
	fmt.Println("the test ends")
}

// Servers 0 and 1 reach only server 2, which restarts all the time.
func TestRestartingVoter3C(t *testing.T) {
	c := newCluster(t, 3, 0)
	c.net.Enable(c.end(0, 1), false)
	c.net.Enable(c.end(1, 0), false)
	for range 20 {
		time.Sleep(50 * time.Millisecond)
		c.restart(2)
		one, oneLeads := c.members[0].raft.GetState()
		if other, otherLeads := c.members[1].raft.GetState(); oneLeads && otherLeads && one == other {
			t.Fatalf("term %d has two leaders", one)
		}
	}
}

// A leader that is cut off gets many entries, and a later leader must replace them.
func TestBackUp3B(t *testing.T) {
	c := newCluster(t, 3, 0)
	c.one(1)
	old := c.checkOneLeader()
	c.connect(old, false)
	c.checkOneLeader()
	for i := range 150 {
		c.propose(100 + i)
	}
	c.one(2)
	c.restart(c.checkOneLeader())
	c.connect(old, true)
	c.one(3)
}

// Leaders are cut off while the network loses and reorders messages.
func TestPartitions3C(t *testing.T) {
	c := newCluster(t, 5, 0)
	c.net.Reliable(false)
	c.net.LongReordering(true)
	for i := range 60 {
		taker := c.propose(i)
		if sleepUpTo(300); taker >= 0 && rand.Intn(6) == 0 {
			c.connect(taker, false)
		}
		c.connect(rand.Intn(5), true)
	}
	c.heal()
}

// Leaders crash before they have replicated their entries, as in figure 8 of the paper.
func TestCrashes3C(t *testing.T) {
	c := newCluster(t, 3, 0)
	c.net.Reliable(false)
	for i := range 40 {
		leader := c.checkOneLeader()
		for k := range rand.Intn(4) {
			c.propose(10*i + k)
			sleepUpTo(3)
		}
		sleepUpTo(200)
		for other, m := range c.members {
			if m.raft == nil {
				c.restart(other)
			}
		}
		c.crash(leader)
	}
	c.heal()
}

// A follower misses so many entries that it needs a snapshot.
func TestSnapshots3D(t *testing.T) {
	c := newCluster(t, 3, 7)
	c.net.Reliable(false)
	for round := range 6 {
		victim := (c.checkOneLeader() + round) % 3
		if c.connect(victim, false); round%2 == 0 {
			c.crash(victim)
		}
		c.checkOneLeader()
		for i := range 5 + rand.Intn(15) {
			c.propose(100*round + i)
		}
		c.one(round)
		c.heal()
		c.net.Reliable(false)
	}
}
