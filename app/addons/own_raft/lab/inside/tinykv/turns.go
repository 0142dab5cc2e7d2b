//go:build lab && go1.21

package raftstore

// Records each turn of a peer: one message, tick, request or Ready. The launcher's tiny_turns.go reads this.

import (
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"
	"unsafe"

	"MODULE/kv/raftstore/message"
	"MODULE/proto/pkg/eraftpb"
	"MODULE/proto/pkg/raft_serverpb"
	"MODULE/raft"

	tape "MODULE/lab_tape"
)

// labOffsetInRaft returns -1 unless Raft has a field of this type. An empty name stands for any.
func labOffsetInRaft(name string, like any) int {
	t := reflect.TypeOf((*raft.Raft)(nil)).Elem()
	for i := 0; i < t.NumField(); i++ {
		if field := t.Field(i); (name == "" || field.Name == name) && field.Type == reflect.TypeOf(like) {
			return int(field.Offset)
		}
	}
	return -1
}

var (
	labTimerOffset  = labOffsetInRaft("electionElapsed", 0)
	labOutboxOffset = labOffsetInRaft("", []eraftpb.Message{})
)

func labOutboxOf(r *raft.Raft) []eraftpb.Message {
	if labOutboxOffset < 0 {
		return nil
	}
	return *(*[]eraftpb.Message)(unsafe.Add(unsafe.Pointer(r), labOutboxOffset))
}

// labAppendProgress appends each peer's id, Match and Next, in the order of the ids.
func labAppendProgress(list []int, r *raft.Raft) []int {
	start := len(list)
	all, _ := labProgressOf(r)
	runtime.LabUnseen(func() {
		for id, progress := range all {
			at := start
			for at < len(list) && list[at] < int(id) {
				at += 3
			}
			if progress != nil {
				list = slices.Insert(list, at, int(id), int(progress.Match), int(progress.Next))
			}
		}
	})
	return list
}

// A labGlance is what even a brief run reads before and after a turn.
type labGlance struct{ term, role, timer, match, outbox int }

func labGlanceAt(r *raft.Raft, m *eraftpb.Message) labGlance {
	g := labGlance{int(r.Term), labRole(r), 0, tape.Unknown, len(labOutboxOf(r))}
	if labTimerOffset >= 0 {
		g.timer = *(*int)(unsafe.Add(unsafe.Pointer(r), labTimerOffset))
	}
	if m != nil && r.State == raft.StateLeader {
		all, _ := labProgressOf(r)
		if progress := all[m.From]; progress != nil {
			g.match = int(progress.Match)
		}
	}
	return g
}

// labLetterOf returns the numbers of the launcher's type letter.
func labLetterOf(m *eraftpb.Message) []int {
	index, term, reject := m.Index, m.LogTerm, 0
	if about := m.GetSnapshot().GetMetadata(); m.MsgType == eraftpb.MessageType_MsgSnapshot {
		index, term = about.GetIndex(), about.GetTerm()
	}
	if m.Reject {
		reject = 1
	}
	return []int{int(m.From), int(m.To), int(m.Term), int(index), int(term), int(m.Commit), reject, len(m.Entries)}
}

// A labWatch follows the memory of one life of a peer, in a detailed run.
type labWatch struct {
	tape.Trail
	made        *tape.Trail
	d           *peerMsgHandler
	values, now []int // the numbers of labValueNames, and then those of labAppendProgress
	outbox      int
	records     int // in this turn

	period  int64
	repeats map[[10]int]int // in this period: how often each message has come
	hasNews bool            // since the last Ready, some turn was no repetition
}

var (
	labWatches    map[*raft.RawNode]*labWatch
	labValueNames labNames
	labReadValues labReader
)

func labWatchOf(node *raft.RawNode) (w *labWatch) {
	tape.Write("", func(*tape.Record) bool {
		if labWatches == nil {
			labWatches = map[*raft.RawNode]*labWatch{}
			labReadValues = labValueNames.readerOf(reflect.TypeOf((*peerMsgHandler)(nil)).Elem(), "", nil)
		}
		if w = labWatches[node]; w == nil {
			w = new(labWatch)
			labWatches[node], w.Wrote = w, w.compare
		}
		return false
	})
	return w
}

func init() {
	raft.LabMade = func(node *raft.RawNode, trail *tape.Trail) {
		if w := labWatchOf(node); w.made == nil {
			w.made = trail
		}
	}
}

// This site stands for code that is not followed.
const labNoSite = -1

// compare records the values that a statement has changed, and the messages that it has built.
func (w *labWatch) compare(site int) {
	const mostRecords = 20000 // an endless loop must not fill the disk
	r, fixed := w.d.RaftGroup.Raft, len(labValueNames)
	if w.records > mostRecords && site != labNoSite {
		return
	}
	if w.now = labAppendProgress(labReadValues(unsafe.Pointer(w.d), w.now[:0]), r); slices.Equal(w.now, w.values) {
		return
	}
	var changes []int
	for i, value := range w.now[:fixed] {
		if w.values == nil || value != w.values[i] {
			changes = append(changes, i, value)
		}
	}
	pairs := len(changes) / 2
	if w.values == nil || !slices.Equal(w.now[fixed:], w.values[fixed:]) {
		changes = append(changes, w.now[fixed:]...)
	}
	stack, outbox := tape.Here(), labOutboxOf(r)
	tape.Write("wrote", func(out *tape.Record) bool {
		out.Number("id", site)
		out.Number("kept", pairs)
		out.List("list", changes)
		if w.values == nil {
			out.Fields(strings.Join(labValueNames, " "), w.now[:fixed]...)
		}
		if site != labNoSite {
			out.Stack(stack)
			out.Trail(&w.Trail)
		} else if w.values == nil && w.made != nil {
			out.Trail(w.made)
		}
		return true
	})
	for i := w.outbox; i < len(outbox) && site != labNoSite; i++ {
		labRecordBuilt(&outbox[i])
	}
	w.values, w.now, w.outbox, w.records = w.now, w.values, len(outbox), w.records+1
}

// isRepetition reports whether a turn need not be followed. Two peers may exchange the same request and refusal millions of times.
func (w *labWatch) isRepetition(m *eraftpb.Message, isReady bool) (repeated bool) {
	const period, mostRepeats = int64(250 * time.Millisecond), 50
	if isReady {
		repeated, w.hasNews = !w.hasNews && w.values != nil, false
		return repeated
	}
	if m != nil {
		key := [10]int{int(m.MsgType)}
		copy(key[2:], labLetterOf(m))
		if all, _ := labProgressOf(w.d.RaftGroup.Raft); all[m.From] != nil {
			key[1] = int(all[m.From].Next)
		}
		runtime.LabUnseen(func() {
			if now := runtime.LabNow() / period; now != w.period || w.repeats == nil {
				w.period, w.repeats = now, map[[10]int]int{}
			}
			w.repeats[key]++
		})
		repeated = w.repeats[key] > mostRepeats
	}
	w.hasNews = w.hasNews || !repeated
	return repeated
}

func labRecordBuilt(m *eraftpb.Message) {
	tape.Write("built", func(out *tape.Record) bool {
		out.Word("method", m.MsgType.String())
		out.List("list", labLetterOf(m))
		if count := len(m.Entries); count > 0 && !reflect.ValueOf(m.Entries[0]).IsZero() && !reflect.ValueOf(m.Entries[count-1]).IsZero() {
			first, last := m.Entries[0], m.Entries[count-1]
			out.Entries([]tape.Entry{{Term: int(first.Term), Index: int(first.Index)}, {Term: int(last.Term), Index: int(last.Index)}})
		}
		return true
	})
}

type labTurn struct {
	d      *peerMsgHandler // nil if the turn is not recorded
	work   string
	m      *eraftpb.Message
	before labGlance
	watch  *labWatch
}

// labTurnBegins takes no message for a Ready.
func labTurnBegins(d *peerMsgHandler, msg *message.Msg) (t labTurn) {
	if !tape.Recording || d.regionId != labRegion || d.stopped {
		return t
	}
	if t.d, t.work = d, "ready"; msg != nil {
		switch data := msg.Data.(type) {
		case *raft_serverpb.RaftMessage:
			t.work, t.m = "other", data.GetMessage()
		case *message.MsgRaftCmd:
			t.work = "request"
		case nil:
			t.work = "tick"
		default:
			t.work = "other"
		}
	}
	if t.before = labGlanceAt(d.RaftGroup.Raft, t.m); tape.Detailed {
		t.watch = labWatchOf(d.RaftGroup)
		if t.watch.d, t.watch.records = d, 0; t.watch.isRepetition(t.m, msg == nil) {
			return labTurn{}
		}
		t.recordBegin()
		t.watch.compare(labNoSite)
		t.watch.Open()
	}
	return t
}

func (t *labTurn) recordBegin() {
	tape.Write("turn", func(out *tape.Record) bool {
		if out.Number("id", int(t.d.Meta.Id)); t.m == nil {
			out.Word("method", t.work)
		} else {
			out.Word("method", t.m.MsgType.String())
			out.List("list", labLetterOf(t.m))
		}
		return true
	})
}

// isNotable reports whether a rule may need the turn. Most turns only replicate entries, and a brief record leaves those out.
func (t *labTurn) isNotable(after labGlance) bool {
	m, before := t.m, t.before
	switch {
	case after.term != before.term || after.role != before.role:
		return true
	case m == nil:
		return false
	case int(m.Term) != before.term || m.MsgType == eraftpb.MessageType_MsgRequestVote || m.MsgType == eraftpb.MessageType_MsgRequestVoteResponse:
		return true
	case t.d.RaftGroup.Raft.State == raft.StateLeader:
		return after.match > before.match && (m.Reject || after.match != int(m.Index) || m.MsgType != eraftpb.MessageType_MsgAppendResponse)
	}
	return before.timer != 0 && (after.timer != before.timer || len(m.Entries) == 0)
}

// labTurnEnds takes the result of labHandles, which records the peer's new state.
func labTurnEnds(handled func(), t labTurn) {
	if t.watch != nil {
		t.watch.Close()
		t.watch.compare(labNoSite)
	}
	if handled(); t.d == nil {
		return
	}
	r := t.d.RaftGroup.Raft
	after, notable := labGlanceAt(r, t.m), 0
	if t.isNotable(after) {
		notable = 1
	}
	if t.watch == nil && notable == 0 {
		return
	} else if t.watch == nil {
		t.recordBegin()
	}
	tape.Write("turned", func(out *tape.Record) bool {
		out.Fields("notable term role timer match newTimer newMatch", notable, t.before.term, t.before.role, t.before.timer, t.before.match, after.timer, after.match)
		var list []int
		for i, outbox := t.before.outbox, labOutboxOf(r); t.m != nil && i < len(outbox) && list == nil; i++ {
			if name := outbox[i].MsgType.String(); outbox[i].To == t.m.From && strings.HasSuffix(name, "Response") {
				out.Word("method", name)
				list = labLetterOf(&outbox[i])
			}
		}
		if out.Number("kept", len(list)); after.role != t.before.role {
			list = labAppendProgress(list, r)
		}
		if out.List("list", list); t.watch != nil {
			out.Trail(&t.watch.Trail)
		}
		return true
	})
}
