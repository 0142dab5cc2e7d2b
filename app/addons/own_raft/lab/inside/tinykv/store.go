//go:build lab && go1.21

package raftstore

// Records a peer after each message and each Ready. It reads only fields that the course's skeleton
// declares, and calls nothing that the student has written.

import (
	"runtime"
	"slices"
	"strconv"
	"strings"

	"MODULE/kv/raftstore/message"
	"MODULE/proto/pkg/eraftpb"
	"MODULE/proto/pkg/raft_cmdpb"
	"MODULE/proto/pkg/raft_serverpb"
	"MODULE/raft"

	tape "MODULE/lab_tape"
)

var (
	labCommitted, labApplied, labEntries = labPath("committed"), labPath("applied"), labPath("entries")
	labSnapshot, labSnapshotTerm         = labPath("pendingSnapshot.Metadata.Index"), labPath("pendingSnapshot.Metadata.Term")
	labTruncated, labTruncatedTerm       = labPath("applyState.TruncatedState.Index"), labPath("applyState.TruncatedState.Term")
	labLastIndex                         = labPath("raftState.LastIndex")
)

// The launcher's type peerState reads these.
const labPeerFields = "peer store term vote role committed applied snapshot snapshotTerm truncated truncatedTerm lastIndex"

// What the records so far say about one life of a peer.
type labPeer struct {
	numbers [12]int
	voters  []int
	base    int
	terms   []uint64 // of the entries after base
}

var labPeers map[*raft.Raft]*labPeer

// labLabels spares the followers the decoding of the latest entries.
var labLabels [256]struct {
	index, term uint64
	size        int
	label       string
}

func labKnownLabel(e *eraftpb.Entry) string {
	known := &labLabels[e.Index%uint64(len(labLabels))]
	if known.label == "" || known.index != e.Index || known.term != e.Term || known.size != len(e.Data) {
		known.index, known.term, known.size, known.label = e.Index, e.Term, len(e.Data), labLabel(e)
	}
	return known.label
}

func labLabel(e *eraftpb.Entry) string {
	var command raft_cmdpb.RaftCmdRequest
	switch {
	case e.EntryType != 0:
		return "conf-change"
	case len(e.Data) == 0:
		return "noop"
	case command.Unmarshal(e.Data) != nil:
		return "data"
	case len(command.Requests) == 0:
		return "admin"
	}
	return strings.ToLower(command.Requests[0].CmdType.String())
}

// newEntries returns the index from which the log differs from the records, and the entries from there on.
// The index is 0 if nothing has changed. Entries up to `floor` may be placeholders.
func (p *labPeer) newEntries(log *raft.RaftLog, floor int) (from int, changed []tape.Entry) {
	entries := labEntries.entries(log)
	if len(entries) == 0 {
		return 0, nil
	}
	last := int(entries[len(entries)-1].Index)
	at := func(index int) *eraftpb.Entry { return &entries[len(entries)-1-(last-index)] }
	known := func(index int) bool { return index <= p.base+len(p.terms) && p.terms[index-p.base-1] == at(index).Term }
	lowest := max(last-len(entries), floor, p.base) + 1
	for from = last + 1; from > lowest && !known(from-1) && int(at(from-1).Index) == from-1; {
		from--
	}
	if last < lowest || from > last && last >= p.base+len(p.terms) {
		return 0, nil
	}
	if from > p.base+len(p.terms)+1 {
		p.base, p.terms = from-1, nil
	}
	p.terms = p.terms[:from-p.base-1]
	for index := from; index <= last; index++ {
		p.terms = append(p.terms, at(index).Term)
		changed = append(changed, tape.Entry{Term: int(at(index).Term), Index: index, Command: labKnownLabel(at(index))})
	}
	return from, changed
}

// labProgressOf returns false if the student has given Prs another type.
func labProgressOf(r *raft.Raft) (map[uint64]*raft.Progress, bool) {
	progress, known := any(r.Prs).(map[uint64]*raft.Progress)
	return progress, known
}

// labRole returns 0 to 2, from follower to leader. Some solutions add a role for pre-votes, which counts as follower.
func labRole(r *raft.Raft) int {
	return slices.Index([]raft.StateType{raft.StateCandidate, raft.StateLeader}, r.State) + 1
}

// labLook writes a record of this kind if the peer has changed. The kind "start" is for its first record alone.
func labLook(kind string, d *peerMsgHandler, always bool) {
	tape.Write(kind, func(out *tape.Record) bool {
		r := d.RaftGroup.Raft
		p := labPeers[r]
		if (p == nil) != (kind == "start") {
			return false
		}
		log, disk := r.RaftLog, d.peerStorage
		snapshot, truncated := labSnapshot.number(log), labTruncated.number(disk)
		if labPeers == nil {
			labPeers = map[*raft.Raft]*labPeer{}
		}
		if p == nil {
			p = &labPeer{base: max(0, truncated)}
			labPeers[r] = p
		}
		if snapshot > p.base {
			p.base, p.terms = snapshot, nil
		}
		now := [...]int{int(d.Meta.Id), int(d.Meta.StoreId), int(r.Term), int(r.Vote), labRole(r), labCommitted.number(log), labApplied.number(log),
			snapshot, labSnapshotTerm.number(log), truncated, labTruncatedTerm.number(disk), labLastIndex.number(disk)}
		out.Fields(labPeerFields, now[:]...)
		from, entries := p.newEntries(log, truncated)
		changed := always || from > 0 || now != p.numbers
		if p.numbers = now; from > 0 {
			out.Number("kept", from)
			out.Entries(entries)
		}
		if progress, _ := labProgressOf(r); len(progress) != len(p.voters) || slices.ContainsFunc(p.voters, func(id int) bool { return progress[uint64(id)] == nil }) {
			p.voters, changed = p.voters[:0], true
			for id := range progress {
				p.voters = append(p.voters, int(id))
			}
			slices.Sort(p.voters)
			out.List("list", p.voters)
		}
		if kind == "start" && labEntries.in(log).IsValid() {
			out.Word("log", "entries")
		}
		return changed
	})
}

// LabMessage records a message of the first region. A brief record has only those about votes.
func LabMessage(kind string, envelope *raft_serverpb.RaftMessage) {
	m := envelope.GetMessage() // nil in the notice to a removed peer
	if !tape.Recording || m == nil || envelope.RegionId != labRegion {
		return
	}
	if !tape.Detailed && m.MsgType != eraftpb.MessageType_MsgRequestVote && m.MsgType != eraftpb.MessageType_MsgRequestVoteResponse {
		return
	}
	tape.Write(kind, func(r *tape.Record) bool {
		index, term, reject := m.Index, m.LogTerm, 0
		if about := m.GetSnapshot().GetMetadata(); m.MsgType == eraftpb.MessageType_MsgSnapshot {
			index, term = about.GetIndex(), about.GetTerm()
		}
		if m.Reject {
			reject = 1
		}
		r.Word("method", m.MsgType.String())
		r.Fields("from to term index logTerm commit reject count", int(envelope.GetFromPeer().GetId()), int(envelope.GetToPeer().GetId()), int(m.Term),
			int(index), int(term), int(m.Commit), reject, len(m.Entries))
		return true
	})
}

// Only this region is recorded. After a split it keeps the lower keys.
const labRegion = 1

// Since when each goroutine has been busy with one message or Ready, and for which peer.
var labBusy map[uint64][2]int64

// labHandles is called before a peer handles a message, or without one a Ready. Its result is called afterwards.
func labHandles(d *peerMsgHandler, msg *message.Msg) func() {
	if !tape.Recording || d.regionId != labRegion || d.stopped {
		return func() {}
	}
	if !tape.Fake || labPeers[d.RaftGroup.Raft] == nil {
		labLook("start", d, true)
	}
	labBeforeTurn(d, msg == nil)
	kind, proposes := "ready", false
	if msg != nil {
		kind = "state"
		switch data := msg.Data.(type) {
		case *raft_serverpb.RaftMessage:
			LabMessage("arrival", data)
		case *message.MsgRaftCmd:
			proposes = true
			message.LabProposes(data.Callback, data.Request)
		}
	}
	labSetBusy([2]int64{runtime.LabNow(), int64(d.Meta.Id)})
	return func() {
		labSetBusy([2]int64{})
		labAfterTurn()
		if labLook(kind, d, proposes); d.stopped {
			tape.Write("removed", func(r *tape.Record) bool {
				r.Number("id", int(d.Meta.Id))
				return true
			})
		}
	}
}

func labSetBusy(since [2]int64) {
	if !tape.Detailed {
		return
	}
	tape.Write("", func(*tape.Record) bool {
		if labBusy == nil {
			labBusy = map[uint64][2]int64{}
		}
		labBusy[runtime.LabGoroutine()] = since
		return false
	})
}

// LabStuck records the goroutine that has been busy for the longest time, if that is more than `least` nanoseconds.
func LabStuck(least int64) {
	tape.Write("stuck", func(r *tape.Record) bool {
		var first uint64
		for id, since := range labBusy {
			if since[0] != 0 && (first == 0 || since[0] < labBusy[first][0]) {
				first = id
			}
		}
		waits := runtime.LabNow() - labBusy[first][0]
		if first == 0 || waits < least {
			return false
		}
		r.Number("id", int(first))
		r.Step(tape.StepOf(first))
		r.Number("count", int(waits))
		r.Word("server", strconv.FormatInt(labBusy[first][1], 10))
		r.Text("text", tape.Stacks(true))
		return true
	})
}
