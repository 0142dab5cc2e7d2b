// Package raft is a small Raft, written the way students write theirs. The variable MISTAKE switches
// on one typical mistake. A comment "wrong: NAME" marks the line that lab.go should then point at.
package raft

import (
	"bytes"
	"log"
	"math/rand"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	tester "6.5840/tester1"
)

var mistake = os.Getenv("MISTAKE")

type LogEntry struct {
	Term    int
	Command interface{}
}

// Students often keep the persistent fields in a struct of their own.
type stored struct {
	currentTerm, votedFor int
	log                   []LogEntry // log[0] stands for the snapshot's last entry
	trimmed               int        // the index of log[0]
}

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *tester.Persister
	me        int
	dead      atomic.Bool
	applyCh   chan raftapi.ApplyMsg

	stored
	snapshot                 []byte
	commitIndex, lastApplied int
	nextIndex, matchIndex    []int
	state                    int
	heard                    time.Time
}

// These numbers are in an unusual order, so nobody can guess a role from its number.
const (
	leader = iota
	follower
	candidate
)

func (rf *Raft) lastIndex() int        { return rf.trimmed + len(rf.log) - 1 }
func (rf *Raft) termAt(index int) int  { return rf.log[index-rf.trimmed].Term }
func (rf *Raft) PersistBytes() int     { return rf.persister.RaftStateSize() }
func (rf *Raft) Kill()                 { rf.dead.Store(true) }
func (rf *Raft) leadsIn(term int) bool { return rf.state == leader && rf.currentTerm == term }

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.currentTerm, rf.state == leader
}

type disk struct {
	Term, Vote, Trimmed int
	Log                 []LogEntry
}

func (rf *Raft) persist() {
	d := disk{rf.currentTerm, rf.votedFor, rf.trimmed, rf.log}
	if mistake == "vote-not-saved" {
		d.Vote = -1
	}
	if mistake == "log-not-saved" {
		d.Log = d.Log[:1]
	}
	b := new(bytes.Buffer)
	labgob.NewEncoder(b).Encode(d)
	rf.persister.Save(b.Bytes(), rf.snapshot) // wrong: vote-not-saved, log-not-saved
}

// trim drops the log up to `index`. It keeps later entries only if they follow that entry.
func (rf *Raft) trim(index, term int, snapshot []byte) {
	rest := []LogEntry{{Term: term}}
	if index <= rf.lastIndex() && rf.termAt(index) == term {
		rest = append(rest, rf.log[index-rf.trimmed+1:]...)
	}
	rf.log, rf.trimmed, rf.snapshot = rest, index, snapshot
	rf.persist()
}

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if index > rf.trimmed {
		rf.trim(index, rf.termAt(index), snapshot)
	}
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock() // wrong: no-unlock
	if rf.state != leader && mistake == "no-unlock" {
		return 0, 0, false
	}
	defer rf.mu.Unlock()
	if rf.state == leader {
		rf.log = append(rf.log, LogEntry{rf.currentTerm, command})
		rf.persist()
		for peer := 0; peer < len(rf.peers) && len(rf.log) < 50; peer++ { // with a long log, entries wait for a heartbeat
			go rf.replicate(peer, rf.currentTerm)
		}
	}
	return rf.lastIndex(), rf.currentTerm, rf.state == leader
}

func (rf *Raft) see(term int) {
	if term > rf.currentTerm {
		rf.currentTerm, rf.votedFor, rf.state = term, -1, follower
		rf.persist()
	}
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }
type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.see(args.Term)
	lastTerm := rf.termAt(rf.lastIndex())
	fresh := args.LastLogTerm > lastTerm || args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex() || mistake == "no-log-check" // wrong: no-log-check
	free := rf.votedFor < 0 || rf.votedFor == args.CandidateId
	if args.Term == rf.currentTerm && (free || mistake == "vote-twice") && fresh {
		rf.votedFor = args.CandidateId // wrong: vote-twice
		rf.heard, reply.VoteGranted = time.Now(), true
		rf.persist()
	}
	reply.Term = rf.currentTerm
}

type AppendEntriesArgs struct {
	Term, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                       []LogEntry
}
type AppendEntriesReply struct {
	Term, Retry int // Retry: the index from which the leader should send next
	Success     bool
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) { // wrong: old-leader
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.see(args.Term)
	reply.Term = rf.currentTerm
	if args.Term < rf.currentTerm && mistake != "old-leader" {
		return
	}
	rf.state, rf.heard = follower, time.Now()
	prev := args.PrevLogIndex
	if mistake == "panic" {
		_ = rf.log[prev-rf.trimmed] // wrong: panic
	}
	if prev < rf.trimmed || prev > rf.lastIndex() {
		if mistake == "exit" {
			log.Fatalf("entry %d is missing", prev) // wrong: exit
		}
		reply.Retry = min(max(prev, rf.trimmed), rf.lastIndex()) + 1
		return
	}
	if rf.termAt(prev) != args.PrevLogTerm {
		for reply.Retry = prev; reply.Retry > rf.trimmed+1 && rf.termAt(reply.Retry-1) == rf.termAt(prev); {
			reply.Retry--
		}
		return
	}
	for i, e := range args.Entries {
		if at := prev + 1 + i; at > rf.lastIndex() || rf.termAt(at) != e.Term || mistake == "always-truncate" {
			rf.log = append(rf.log[:at-rf.trimmed:at-rf.trimmed], args.Entries[i:]...) // wrong: always-truncate
			rf.persist()
			break
		}
	}
	reply.Success = true
	rf.commitIndex = max(rf.commitIndex, min(args.LeaderCommit, prev+len(args.Entries)))
}

type InstallSnapshotArgs struct {
	Term, LastIncludedIndex, LastIncludedTerm int
	Data                                      []byte
}
type InstallSnapshotReply struct{ Term int }

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.see(args.Term)
	reply.Term = rf.currentTerm
	if args.Term == rf.currentTerm && args.LastIncludedIndex > rf.commitIndex {
		rf.state, rf.heard, rf.commitIndex = follower, time.Now(), args.LastIncludedIndex
		rf.trim(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)
	}
}

func (rf *Raft) campaign() {
	rf.currentTerm++
	rf.state, rf.votedFor, rf.heard = candidate, rf.me, time.Now()
	rf.persist()
	args, votes := RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex())}, 1
	for peer := range rf.peers {
		go func() {
			reply := RequestVoteReply{}
			if peer == rf.me || !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
				return
			}
			rf.mu.Lock()
			defer rf.mu.Unlock()
			if rf.see(reply.Term); !reply.VoteGranted || rf.currentTerm != args.Term || rf.state != candidate {
				return
			}
			if votes++; votes > len(rf.peers)/2 {
				rf.becomeLeader()
			}
		}()
	}
}

func (rf *Raft) becomeLeader() {
	rf.state = leader
	for peer := range rf.peers {
		rf.nextIndex[peer], rf.matchIndex[peer] = rf.lastIndex()+1, 0
	}
	go func(term int) {
		for ; !rf.dead.Load(); time.Sleep(100 * time.Millisecond) {
			if now, leads := rf.GetState(); now != term || !leads {
				return
			}
			for peer := range rf.peers {
				go rf.replicate(peer, term)
			}
		}
	}(rf.currentTerm)
}

func (rf *Raft) replicate(peer, term int) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if mistake == "late-goroutine" && rf.nextIndex[peer] <= rf.lastIndex()+1 {
		term = rf.currentTerm
	} else if !rf.leadsIn(term) {
		return
	}
	if peer == rf.me {
		return
	}
	prev := rf.nextIndex[peer] - 1
	if prev < rf.trimmed {
		go rf.sendSnapshot(peer, InstallSnapshotArgs{term, rf.trimmed, rf.log[0].Term, rf.snapshot})
		return
	}
	args := AppendEntriesArgs{term, prev, rf.termAt(prev), rf.commitIndex, slices.Clone(rf.log[prev+1-rf.trimmed:])} // wrong: late-goroutine
	reply := AppendEntriesReply{}
	rf.mu.Unlock()
	answered := rf.peers[peer].Call("Raft.AppendEntries", &args, &reply)
	rf.mu.Lock()
	switch rf.see(reply.Term); {
	case !answered || !rf.leadsIn(term):
	case reply.Success && mistake == "match-too-high":
		rf.matched(peer, rf.lastIndex()) // wrong: match-too-high
	case reply.Success:
		rf.matched(peer, prev+len(args.Entries))
	case mistake == "no-back-up":
	case mistake == "slow-back-up":
		rf.nextIndex[peer] = max(1, prev) // wrong: slow-back-up
	default:
		rf.nextIndex[peer] = min(max(rf.matchIndex[peer]+1, reply.Retry), rf.lastIndex()+1) // wrong: no-back-up
	}
}

func (rf *Raft) sendSnapshot(peer int, args InstallSnapshotArgs) {
	reply := InstallSnapshotReply{}
	if !rf.peers[peer].Call("Raft.InstallSnapshot", &args, &reply) {
		return
	}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.see(reply.Term); rf.leadsIn(args.Term) {
		rf.matched(peer, args.LastIncludedIndex)
	}
}

func (rf *Raft) matched(peer, index int) {
	rf.matchIndex[peer] = max(rf.matchIndex[peer], index)
	rf.nextIndex[peer] = rf.matchIndex[peer] + 1
	match := slices.Clone(rf.matchIndex)
	match[rf.me] = rf.lastIndex()
	slices.Sort(match)
	if n := match[(len(match)-1)/2]; n > rf.commitIndex && (rf.termAt(n) == rf.currentTerm || mistake == "commit-old-term") {
		rf.commitIndex = n // wrong: commit-old-term
	}
}

func (rf *Raft) applier() {
	for !rf.dead.Load() {
		rf.mu.Lock()
		var m raftapi.ApplyMsg
		if rf.lastApplied < rf.trimmed {
			rf.lastApplied = rf.trimmed
			m = raftapi.ApplyMsg{SnapshotValid: true, Snapshot: rf.snapshot, SnapshotIndex: rf.trimmed, SnapshotTerm: rf.log[0].Term}
		} else if rf.lastApplied < min(rf.commitIndex, rf.lastIndex()) {
			rf.lastApplied++
			m = raftapi.ApplyMsg{CommandValid: true, Command: rf.log[rf.lastApplied-rf.trimmed].Command, CommandIndex: rf.lastApplied}
		}
		if m.CommandValid && mistake == "apply-with-lock" {
			rf.applyCh <- m // wrong: apply-with-lock
			rf.mu.Unlock()
			continue
		}
		rf.mu.Unlock()
		switch {
		case m.CommandValid && mistake == "apply-in-goroutines":
			go func() { rf.applyCh <- m }() // wrong: apply-in-goroutines
		case m.CommandValid || m.SnapshotValid:
			rf.applyCh <- m
		default:
			time.Sleep(10 * time.Millisecond)
		}
	}
}

func (rf *Raft) ticker() {
	for !rf.dead.Load() {
		timeout := time.Duration(300+rand.Intn(300)) * time.Millisecond
		time.Sleep(timeout)
		for spins := mistake == "spin"; spins; { // wrong: spin
		}
		rf.mu.Lock()
		if rf.state != leader && time.Since(rf.heard) >= timeout {
			rf.campaign()
		}
		rf.mu.Unlock()
	}
}

func Make(peers []*labrpc.ClientEnd, me int, persister *tester.Persister, applyCh chan raftapi.ApplyMsg) raftapi.Raft {
	d := disk{Vote: -1, Log: make([]LogEntry, 1)}
	if state := persister.ReadRaftState(); len(state) > 0 {
		d = disk{}
		labgob.NewDecoder(bytes.NewBuffer(state)).Decode(&d)
	}
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh, state: follower, snapshot: persister.ReadSnapshot(),
		stored: stored{d.Term, d.Vote, d.Log, d.Trimmed}, commitIndex: d.Trimmed, nextIndex: make([]int, len(peers)), matchIndex: make([]int, len(peers))}
	go rf.ticker()
	go rf.applier()
	return rf
}
