//go:build lab && go1.21

package main

// Turns RPCs into Raftarium's messages, and back. Votes and leaders are known from these alone.

import (
	"time"

	"MODULE/labrpc"
)

// Call returns false after this time without a reply.
const rpcTimeout = 15 * tickLength

type network struct {
	calls     uint64 // the id of the latest call; each life of a server begins elsewhere
	waiting   map[uint64]chan []byte
	outbox    []message
	skipped   time.Duration // time that does not count towards rpcTimeout; see campaign
	skipBegan int64
	skipEnds  *time.Timer // nil unless time is being skipped
	shift     int         // 1 if the student calls the first entry 0

	vote, leader inTerm
	asked        int            // the last term in which it asked for votes
	sentIn       int            // the last term in which it sent a request as leader
	acknowledged map[inTerm]int // the highest index, by follower and term
}

// An inTerm is a node in one term, such as that term's leader.
type inTerm struct{ node, term int }

func (n inTerm) in(term int) int {
	if n.term != term {
		return 0
	}
	return n.node
}

var replyTypes = map[string]string{"MsgRequestVote": "MsgRequestVoteResponse", "MsgPreVote": "MsgPreVoteResp",
	"MsgAppend": "MsgAppendResponse", "MsgSnapshot": "MsgAppendResponse", "MsgHeartbeat": "MsgHeartbeatResponse"}

var shapes = map[string]*shape{}

func numbersOf(value any) numbers {
	paths, values := labrpc.Numbers(value)
	if shapes[paths] == nil {
		shapes[paths] = newShape(paths)
	}
	return numbers{shapes[paths], values}
}

func (s *server) send(to int, method string, args, reply any) bool {
	request := labrpc.Marshall(args)
	if to == s.id {
		_, answer := labrpc.Handle(s.raft.Interface(), method, request)
		labrpc.Unmarshall(answer, reply)
		return true
	}
	notePlaces("sent")
	s.calls++
	id, back := s.calls, make(chan []byte, 1)
	m := s.describe(method, args, request)
	m.From, m.To, m.RPC = s.id, to, rpc{id, method, request}
	s.waiting[id], s.outbox = back, append(s.outbox, m)
	if s.skipEnds != nil && len(s.outbox) == 1 {
		s.skipEnds.Reset(time.Millisecond - s.skipLength()%time.Millisecond)
	}
	defer delete(s.waiting, id)
	timeout := time.NewTimer(rpcTimeout)
	defer timeout.Stop()
	for skipped := s.skippedSoFar(); ; skipped = s.skippedSoFar() {
		select {
		case answer := <-back:
			labrpc.Unmarshall(answer, reply)
			return true
		case <-timeout.C:
			if s.skippedSoFar() == skipped {
				return false
			}
			timeout.Reset(s.skippedSoFar() - skipped)
		}
	}
}

// learnShift compares a request's index with the true one.
func (s *server) learnShift(r request, carried []labrpc.Entry) {
	switch {
	case r.index == unknown:
	case r.kind == "vote" && r.term >= s.term && r.term > s.asked:
		s.shift = min(max(s.last()-r.index, 0), 1)
	case r.kind == "append" && len(carried) > 0:
		if e, ours := entryIn(carried[len(carried)-1].Command); ours {
			s.shift = min(max(e.Index-r.index-len(carried), 0), 1)
		}
	case r.kind == "append" && r.term == s.term && r.index == s.last():
		s.shift = 0
	}
}

func isAtMost(held labrpc.Entry, index int) bool {
	e, ours := entryIn(held.Command)
	return ours && e.Index <= index
}

func (s *server) describe(method string, args any, request []byte) message {
	const fieldsOfAVote = 4
	fields := numbersOf(args)
	carried, hasEntries := labrpc.Entries(args)
	r := readRequest(method, fields, hasEntries)
	s.learnShift(r, carried)
	m := message{Term: r.term, LogTerm: max(0, r.entryTerm)}
	switch {
	case r.kind == "" && r.term != unknown && r.index != unknown && !hasEntries:
		m.Type, m.Index = "MsgPreVote", max(0, r.index)
		return m
	case r.kind == "vote" && r.entryTerm == unknown && len(fields.paths) >= fieldsOfAVote && s.last() > 0:
		stop("%s", misfitOf(method, r)) // with fewer fields it is really missing, and Raftarium judges the votes
	case r.kind == "vote" && r.index != unknown:
		if r.term >= s.term {
			s.vote, s.asked = inTerm{s.id, r.term}, r.term
		}
		if m.Type, m.Index = "MsgRequestVote", max(0, r.index+s.shift); m.Index == s.last()+1 {
			m.Index-- // some solutions send their log's length, which is one more than its last index
		}
	case r.kind == "snapshot" && r.index == 0 && s.base().Index == 0:
		// Some leaders go back one entry too far, and offer a snapshot of nothing. That does no harm.
		m.Type, m.LogTerm = "MsgHeartbeat", 0
	case r.kind == "snapshot":
		m.Type, m.LogTerm, m.Snapshot = "MsgSnapshot", 0, &snapshot{snapshotIn(request)}
		if m.Snapshot.Metadata.Index == 0 {
			stop("server %d sends %s without its snapshot; pass the snapshot to each Save, and read it back at a restart", s.id-1, method)
		}
		if at := m.Snapshot.Metadata; r.index == at.Index && r.entryTerm > 0 && r.entryTerm != at.Term {
			stop("server %d gives its snapshot the term %d, but its last entry has term %d (§7)", s.id-1, r.entryTerm, at.Term)
		}
	case r.kind == "heartbeat", r.kind == "append" && len(carried) == 0 && r.index+s.shift <= 0 && s.last() > 0:
		m.Type, m.LogTerm, m.Commit = "MsgHeartbeat", 0, max(0, r.commit+s.shift)
	case r.kind == "append" && r.index != unknown && r.entryTerm != unknown && r.commit != unknown:
		m.Type, m.Index, m.Commit = "MsgAppend", max(0, r.index+s.shift), max(0, r.commit+s.shift)
		// A follower that goes by the entries' own indexes does not mind some from before PrevLogIndex.
		for len(carried) > 0 && isAtMost(carried[0], r.index+s.shift) {
			carried = carried[1:]
		}
		for i, held := range carried {
			if e, _ := entryIn(held.Command); r.index+s.shift+i >= 0 { // some send their placeholder, too
				m.Entries = append(m.Entries, entry{held.Term, r.index + s.shift + 1 + i, e.Data})
			}
		}
	default:
		stop("%s", misfitOf(method, r))
	}
	if r.kind != "vote" {
		s.sentIn = max(s.sentIn, r.term)
	}
	s.term = max(s.term, r.term)
	return m
}

func (s *server) receive(m message) {
	const awakeTicks = 2
	if m.Term >= s.term && !m.Reject {
		s.awake = awakeTicks
	}
	if m.Type == "MsgAppendResponse" && !m.Reject {
		s.acknowledged[inTerm{m.From, m.Term}] = max(s.acknowledged[inTerm{m.From, m.Term}], m.Index)
	}
	if m.RPC.Method == "" {
		if back := s.waiting[m.RPC.ID]; back != nil && len(back) == 0 {
			back <- m.RPC.Data
		}
		return
	}
	// Raftarium sends its latest snapshot. If the request names an older one, it counts as lost.
	if m.Snapshot != nil && m.Snapshot.Metadata != snapshotIn(m.RPC.Data) {
		return
	}
	handled := false
	go guarded(func() {
		reply, answer := labrpc.Handle(s.raft.Interface(), m.RPC.Method, m.RPC.Data)
		s.reply(m, numbersOf(reply), answer)
		handled = true
	})
	s.finish(func() bool { return handled })
	if m.Snapshot != nil && m.Term >= s.term && m.Snapshot.Metadata.Index > s.commit {
		s.finishInstall(m.Snapshot.Metadata.Index)
	}
}

func (s *server) reply(to message, fields numbers, answer []byte) {
	// A reply may carry the term from before the request. That does no harm.
	m := message{Type: replyTypes[to.Type], From: s.id, To: to.From, Term: max(to.Term, valueOf(fields, termName)), RPC: rpc{ID: to.RPC.ID, Data: answer}}
	granted := valueOf(fields, grantedName, okName)
	if granted == unknown {
		granted = s.agreed(to, m.Term)
	}
	m.Reject = granted == 0 || to.Type == "MsgSnapshot" && m.Term > to.Term
	asksForVote := to.Type == "MsgRequestVote" || to.Type == "MsgPreVote"
	switch {
	case to.Type == "MsgRequestVote" && !m.Reject:
		s.vote = inTerm{to.From, to.Term}
	case !asksForVote && m.Term == to.Term && to.Term >= s.term:
		s.leader = inTerm{to.From, to.Term}
	}
	switch {
	case to.Type == "MsgAppend" && m.Reject:
		m.Index = to.Index
	case to.Type == "MsgAppend":
		m.Index = to.Index + len(to.Entries)
	case to.Type == "MsgSnapshot" && !m.Reject:
		m.Index = to.Snapshot.Metadata.Index
	}
	s.outbox = append(s.outbox, m)
}

// agreed judges a reply without a yes or no by what the server has done. It returns 1 or 0.
func (s *server) agreed(to message, term int) int {
	yes := term == to.Term
	switch to.Type {
	case "MsgRequestVote":
		yes = yes && valueOf(numbersOf(s.raft.Interface()), voteName) == to.From-1
	case "MsgAppend":
		last := entry{Term: to.LogTerm, Index: to.Index}
		if len(to.Entries) > 0 {
			last = to.Entries[len(to.Entries)-1]
		}
		held := s.entriesAfter(last.Index - 1)
		yes = yes && (last.Index <= s.base().Index || len(held) > 0 && held[0].Term == last.Term)
	}
	if yes {
		return 1
	}
	return 0
}
