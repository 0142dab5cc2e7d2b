// Package raft is a small Raft that is driven by ticks. MISTAKE switches on one mistake, as in minilab.
package raft

import (
	"math/rand"
	"os"
	"slices"

	pb "minikv/proto/pkg/eraftpb"
)

var Mistake = os.Getenv("MISTAKE")

type StateType int

// The order is unusual, as in solutions that have added a role.
const (
	StateLeader StateType = iota
	StateFollower
	StateCandidate
)

type RaftLog struct {
	entries            []pb.Entry // the first one stands for the snapshot
	committed, applied uint64
	pendingSnapshot    *pb.Snapshot
}

func (l *RaftLog) last() pb.Entry           { return l.entries[len(l.entries)-1] }
func (l *RaftLog) from(i uint64) []pb.Entry { return l.entries[i-l.entries[0].Index:] }

type Progress struct{ Match, Next uint64 }

type Raft struct {
	id, Term, Vote  uint64
	State           StateType
	RaftLog         *RaftLog
	Prs             map[uint64]*Progress
	votes           int
	electionElapsed int
	timeout         int
	outbox          []pb.Message
	snapshot        func() pb.Snapshot
}

type RawNode struct{ Raft *Raft }

// Stored is what survives a restart.
type Stored struct {
	Term, Vote, Commit, Applied uint64
	Entries                     []pb.Entry
}

func New(id uint64, size int, s Stored, snapshot func() pb.Snapshot) *RawNode {
	r := &Raft{id: id, State: StateFollower, Term: s.Term, Vote: s.Vote, Prs: map[uint64]*Progress{}, snapshot: snapshot, timeout: 10 + rand.Intn(10),
		RaftLog: &RaftLog{entries: s.Entries, committed: s.Commit, applied: s.Applied}}
	for peer := range size {
		r.Prs[uint64(peer+1)] = &Progress{}
	}
	return &RawNode{r}
}

func (r *Raft) send(m pb.Message) {
	m.From, m.Term = r.id, r.Term
	r.outbox = append(r.outbox, m)
}

func (r *Raft) toOthers(do func(peer uint64)) {
	for peer := uint64(1); peer <= uint64(len(r.Prs)); peer++ {
		if peer != r.id {
			do(peer)
		}
	}
}

func (r *Raft) Tick() {
	if r.State == StateLeader {
		r.toOthers(r.sendAppend)
	} else if r.electionElapsed++; r.electionElapsed > r.timeout && Mistake != "no-election" { // wrong: no-election
		r.Term, r.Vote, r.State, r.votes, r.electionElapsed, r.timeout = r.Term+1, r.id, StateCandidate, 1, 0, 10+rand.Intn(10)
		last := r.RaftLog.last()
		r.toOthers(func(peer uint64) {
			r.send(pb.Message{MsgType: pb.MessageType_MsgRequestVote, To: peer, Index: last.Index, LogTerm: last.Term})
		})
	}
}

// Propose returns the entry's index and term. Both are 0 unless it leads.
func (r *Raft) Propose(data []byte) (index, term uint64) {
	if r.State != StateLeader {
		return 0, 0
	}
	r.RaftLog.entries = append(r.RaftLog.entries, pb.Entry{Term: r.Term, Index: r.RaftLog.last().Index + 1, Data: data})
	r.toOthers(r.sendAppend)
	return r.RaftLog.last().Index, r.Term
}

func (r *Raft) sendAppend(peer uint64) {
	prev := r.Prs[peer].Next - 1
	if prev < r.RaftLog.entries[0].Index {
		r.sendSnapshot(peer)
		return
	}
	tail := r.RaftLog.from(prev)
	r.send(pb.Message{MsgType: pb.MessageType_MsgAppend, To: peer, Index: prev, LogTerm: tail[0].Term, Entries: slices.Clone(tail[1:]), Commit: r.RaftLog.committed})
}

func (r *Raft) sendSnapshot(peer uint64) {
	if Mistake == "no-snapshot" { // wrong: no-snapshot
		r.send(pb.Message{MsgType: pb.MessageType_MsgAppend, To: peer, Index: r.RaftLog.last().Index, LogTerm: r.RaftLog.last().Term})
		return
	}
	r.send(pb.Message{MsgType: pb.MessageType_MsgSnapshot, To: peer, Snapshot: r.snapshot()})
}

func (r *Raft) Step(m pb.Message) {
	if m.Term > r.Term {
		r.Term, r.Vote, r.State = m.Term, 0, StateFollower
	}
	switch {
	case m.Term < r.Term:
		if m.MsgType == pb.MessageType_MsgAppend {
			r.send(pb.Message{MsgType: pb.MessageType_MsgAppendResponse, To: m.From, Reject: true})
		}
	case m.MsgType == pb.MessageType_MsgRequestVote:
		r.handleRequestVote(m)
	case m.MsgType == pb.MessageType_MsgRequestVoteResponse:
		r.handleVoteResponse(m)
	case m.MsgType == pb.MessageType_MsgAppendResponse:
		r.handleAppendResponse(m)
	default:
		r.State, r.electionElapsed = StateFollower, 0
		if m.MsgType == pb.MessageType_MsgSnapshot {
			r.handleSnapshot(m)
		} else {
			r.handleAppendEntries(m)
		}
	}
}

func (r *Raft) handleRequestVote(m pb.Message) {
	last := r.RaftLog.last()
	fresh := m.LogTerm > last.Term || m.LogTerm == last.Term && m.Index >= last.Index || Mistake == "no-log-check"
	if r.Vote == 0 && fresh {
		r.Vote, r.electionElapsed = m.From, 0 // wrong: no-log-check
	}
	r.send(pb.Message{MsgType: pb.MessageType_MsgRequestVoteResponse, To: m.From, Reject: r.Vote != m.From})
}

func (r *Raft) handleVoteResponse(m pb.Message) {
	if r.State != StateCandidate || m.Reject {
		return
	}
	if r.votes++; 2*r.votes > len(r.Prs) {
		r.State = StateLeader
		r.toOthers(func(peer uint64) { r.Prs[peer] = &Progress{Next: r.RaftLog.last().Index + 1} })
		r.Propose(nil)
	}
}

func (r *Raft) handleAppendEntries(m pb.Message) {
	l := r.RaftLog
	if m.Index < l.entries[0].Index || m.Index > l.last().Index || l.from(m.Index)[0].Term != m.LogTerm {
		r.send(pb.Message{MsgType: pb.MessageType_MsgAppendResponse, To: m.From, Reject: true, Index: l.committed})
		return
	}
	for i, e := range m.Entries {
		if e.Index > l.last().Index || l.from(e.Index)[0].Term != e.Term {
			l.entries = slices.Concat(l.entries[:e.Index-l.entries[0].Index], m.Entries[i:])
			break
		}
	}
	last := m.Index + uint64(len(m.Entries))
	l.committed = max(l.committed, min(m.Commit, last))
	r.send(pb.Message{MsgType: pb.MessageType_MsgAppendResponse, To: m.From, Index: last})
}

func (r *Raft) handleAppendResponse(m pb.Message) {
	if r.State != StateLeader {
		return
	}
	p := r.Prs[m.From]
	if !m.Reject && Mistake != "no-commit" { // wrong: no-commit
		p.Match = max(p.Match, m.Index)
	}
	p.Next = max(p.Match, m.Index) + 1
	holders := 1
	r.toOthers(func(peer uint64) {
		if r.Prs[peer].Match >= p.Match {
			holders++
		}
	})
	if p.Match > r.RaftLog.committed && 2*holders > len(r.Prs) && r.RaftLog.from(p.Match)[0].Term == r.Term {
		r.RaftLog.committed = p.Match
	}
}

func (r *Raft) handleSnapshot(m pb.Message) {
	l, at := r.RaftLog, m.Snapshot.Metadata
	if at.Index > l.committed && Mistake != "snapshot-ignored" { // wrong: snapshot-ignored
		rest := []pb.Entry{{Index: at.Index, Term: at.Term}}
		if at.Index <= l.last().Index && l.from(at.Index)[0].Term == at.Term {
			rest = l.from(at.Index)
		}
		l.entries, l.committed, l.applied, l.pendingSnapshot = rest, at.Index, at.Index, &m.Snapshot
	}
	r.send(pb.Message{MsgType: pb.MessageType_MsgAppendResponse, To: m.From, Index: l.committed})
}

type Ready struct {
	Stored
	Snapshot  *pb.Snapshot
	Committed []pb.Entry
	Messages  []pb.Message
}

func (n *RawNode) Ready() Ready {
	r, l := n.Raft, n.Raft.RaftLog
	if Mistake == "no-apply" {
		return Ready{Stored: Stored{r.Term, r.Vote, l.committed, l.applied, l.entries}, Messages: r.outbox}
	}
	return Ready{Stored{r.Term, r.Vote, l.committed, l.committed, l.entries}, l.pendingSnapshot, l.from(l.applied + 1)[:l.committed-l.applied], r.outbox}
}

// Advance also drops the log up to `truncated`.
func (n *RawNode) Advance(done Ready, truncated uint64) {
	l := n.Raft.RaftLog
	l.applied = done.Applied // wrong: no-apply
	l.entries, l.pendingSnapshot, n.Raft.outbox = l.from(max(truncated, l.entries[0].Index)), nil, nil
}
