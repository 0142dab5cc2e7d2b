package main

// What inside/labrpc/record.go has recorded, sorted by cluster, server and message.

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

type entry struct {
	Term    int
	Index   int // unknown in a record, if the student's entries do not store their index
	Command string
}

// A record is one thing that happened. Its kind is one of:
//
//	network, cleanup    the test builds a network, or is done with it
//	start, state, save  a Raft starts, releases its lock, or saves; Fields are the Raft's
//	call, reply         it sends a request or a reply; Fields are those of the message
//	arrival             a request reaches its handler
//	return, loss        Call returns true, or false
//	apply               the service takes an ApplyMsg; Fields are those of the ApplyMsg
//	crash               the test kills the server
//	links               the test changes the servers that it cannot reach
//	wait                the test waits for agreement on a command, or for a leader
//	ran                 a statement that changes a field runs; ID is its site
//	stuck, released     its lock has been held for a second, or is free again
//	exit, limit, panic  the program exits, has run out of time, or panics
//
// tiny_retelling.go has the kinds of TinyKV.
type record struct {
	Time      int64 // nanoseconds since the test began
	Kind      string
	Server    string
	Held      bool // some goroutine held the Raft's lock
	Fields    numbers
	Log       string  // the path of the slice of entries, if there is one
	Count     int     // the length of that slice
	Kept      int     // state: how many entries are unchanged
	Entries   []entry // state: those after the kept ones; call: in a brief record, only the last
	Peers     int
	ID        int // of the message; for stuck, of the goroutine; for save, a hash of the bytes
	To        string
	Method    string
	Text      string // a command, or stacks
	Stack     []spot // innermost first; only in a detailed record
	List      []int  // links: the servers
	Goroutine int
	Snapshot  int // save: 0 without a snapshot; in a detailed record, a hash of its bytes
	// In a build for Delve: how many statements have run, and which of them has led to this record (or 0).
	Steps, Step int

	node  int       // the server's number
	whole []entry   // start and state: the whole slice
	rpc   *message  // for all kinds that have a message's id
	turn  *peerTurn // TinyKV: the turn in which it was made, or nil
}

var numberedName = regexp.MustCompile(`^(.*?)-?(\d{1,3})$`)

// splitName takes "server-100-2" or "2" apart. The number is -1 if there is none.
func splitName(name string) (group string, number int) {
	match := numberedName.FindStringSubmatch(name)
	if match == nil {
		return name, -1
	}
	number, _ = strconv.Atoi(match[2])
	return match[1], number
}

// serverName returns "server 2", with its group in the sharded labs.
func serverName(name string) string {
	group, number := splitName(name)
	switch group = strings.TrimPrefix(group, "server-"); {
	case number < 0:
		return "your code"
	case group == "" || group == "0":
		return fmt.Sprint("server ", number)
	}
	return fmt.Sprintf("server %d of group %s", number, group)
}

// A cluster is one group of Rafts on one network.
type cluster struct {
	group    string
	records  []*record
	messages []*message
	origin   origin
	end      int64 // when the test was done with it
}

func clustersOf(records []record) (clusters []*cluster) {
	var current []*cluster
	type name struct {
		group string
		node  int
	}
	names, messages := map[string]name{}, map[int]*message{}
	for i := range records {
		r := &records[i]
		for _, c := range current {
			if c.end = r.Time; r.Kind == "wait" || r.Kind == "ran" {
				c.records = append(c.records, r)
			}
		}
		if r.Kind == "network" || r.Kind == "cleanup" {
			for _, c := range current {
				c.dropShutdown()
			}
			current = nil
		}
		if _, known := names[r.Server]; !known {
			group, node := splitName(r.Server)
			names[r.Server] = name{group, node}
		}
		group := names[r.Server].group
		if r.node = names[r.Server].node; r.node < 0 || r.Kind == "exit" || r.Kind == "stuck" || r.Kind == "released" {
			continue
		}
		var c *cluster
		for _, one := range current {
			if one.group == group {
				c = one
			}
		}
		if c == nil && r.Kind != "start" {
			continue // the test is over
		}
		if c == nil {
			c = &cluster{group: group}
			current, clusters = append(current, c), append(clusters, c)
		}
		switch r.Kind {
		case "call":
			r.rpc = &message{call: r}
			messages[r.ID], c.messages = r.rpc, append(c.messages, r.rpc)
		case "arrival", "reply", "return", "loss":
			if r.rpc = messages[r.ID]; r.rpc == nil {
				continue
			}
			r.rpc.lost = r.rpc.lost || r.Kind == "loss"
			switch r.Kind {
			case "arrival":
				r.rpc.arrival = r
			case "reply":
				r.rpc.reply = r
			case "return":
				r.rpc.back = r
			}
		}
		c.records = append(c.records, r)
	}
	for _, c := range clusters {
		c.moveOrigin()
		c.completeLogs()
	}
	return clusters
}

// completeLogs gives each state its whole slice. States share their entries as long as the log only grows.
func (c *cluster) completeLogs() {
	logs := map[int][]entry{}
	for _, r := range c.records {
		if !isState(r) {
			continue
		}
		if r.whole = logs[r.node]; r.Kept < len(r.whole) {
			r.whole = r.whole[:r.Kept:r.Kept]
		}
		r.whole = append(r.whole, r.Entries...)
		logs[r.node] = r.whole
	}
}
