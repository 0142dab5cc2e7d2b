// Lets etcd's Raft (3.4) run in Raftarium, from the sources that Debian 12 packages:
//
//	apt install golang-go golang-etcd-server-dev
//	GOPATH=/usr/share/gocode GO111MODULE=off go build -o etcd etcd.go
//	raftarium --core ./etcd
//
// What etcd logs is shown at the event during which it was logged. Pre-vote and check-quorum can be
// switched on in start(), as can all of raft.Config.
package main

import (
	"encoding/json"
	"errors"
	"io"
	"io/ioutil"
	"log"
	"math"
	"math/rand"
	"os"
	"runtime"
	"strings"
	"sync"
	"unsafe"

	"go.etcd.io/etcd/raft"
	pb "go.etcd.io/etcd/raft/raftpb"
)

// etcd draws its election timeouts from this variable of its own, which it seeds with the time. Here the
// same calls must have the same answers, so seedTimeouts() reaches into it.
//
//go:linkname globalRand go.etcd.io/etcd/raft.globalRand
var globalRand unsafe.Pointer

func seedTimeouts(seed uint64) {
	(*struct {
		sync.Mutex
		*rand.Rand
	})(globalRand).Seed(int64(seed))
}

// The protocol's names for what etcd calls otherwise.

type entry struct {
	Type  pb.EntryType `json:"entry_type,omitempty"`
	Term  uint64       `json:"term"`
	Index uint64       `json:"index"`
	Data  []byte       `json:"data,omitempty"`
}

type confState struct {
	Nodes []uint64 `json:"nodes"`
}

type metadata struct {
	ConfState confState `json:"conf_state"`
	Index     uint64    `json:"index"`
	Term      uint64    `json:"term"`
}

type snapshot struct {
	Data     []byte   `json:"data,omitempty"`
	Metadata metadata `json:"metadata"`
}

type message struct {
	Type       pb.MessageType `json:"msg_type"`
	To         uint64         `json:"to"`
	From       uint64         `json:"from"`
	Term       uint64         `json:"term,omitempty"`
	LogTerm    uint64         `json:"log_term,omitempty"`
	Index      uint64         `json:"index,omitempty"`
	Entries    []entry        `json:"entries,omitempty"`
	Commit     uint64         `json:"commit,omitempty"`
	Snapshot   *snapshot      `json:"snapshot,omitempty"`
	Reject     bool           `json:"reject,omitempty"`
	RejectHint uint64         `json:"reject_hint,omitempty"`
	Context    []byte         `json:"context,omitempty"`
}

type confChange struct {
	Type   pb.ConfChangeType `json:"change_type"`
	NodeID uint64            `json:"node_id"`
}

func (c confChange) etcd() *pb.ConfChange { return &pb.ConfChange{Type: c.Type, NodeID: c.NodeID} }

// A change of members is JSON outside, since etcd's protobuf numbers its fields otherwise than the protocol's.
func entriesOut(entries []pb.Entry) []entry {
	var out []entry
	for _, e := range entries {
		var change pb.ConfChange
		if e.Type == pb.EntryConfChange && change.Unmarshal(e.Data) == nil {
			e.Data, _ = json.Marshal(confChange{change.Type, change.NodeID})
		}
		out = append(out, entry{e.Type, e.Term, e.Index, e.Data})
	}
	return out
}

func entriesIn(entries []entry) []pb.Entry {
	var in []pb.Entry
	for _, e := range entries {
		var change confChange
		if e.Type == pb.EntryConfChange && json.Unmarshal(e.Data, &change) == nil {
			e.Data, _ = change.etcd().Marshal()
		}
		in = append(in, pb.Entry{Type: e.Type, Term: e.Term, Index: e.Index, Data: e.Data})
	}
	return in
}

func snapshotOut(s pb.Snapshot) *snapshot {
	if raft.IsEmptySnap(s) {
		return nil
	}
	return &snapshot{s.Data, metadata{confState{s.Metadata.ConfState.Voters}, s.Metadata.Index, s.Metadata.Term}}
}

func snapshotIn(s *snapshot) pb.Snapshot {
	if s == nil {
		return pb.Snapshot{}
	}
	return pb.Snapshot{Data: s.Data, Metadata: pb.SnapshotMetadata{
		ConfState: pb.ConfState{Voters: s.Metadata.ConfState.Nodes}, Index: s.Metadata.Index, Term: s.Metadata.Term}}
}

func messageOut(m pb.Message) message {
	return message{m.Type, m.To, m.From, m.Term, m.LogTerm, m.Index, entriesOut(m.Entries), m.Commit,
		snapshotOut(m.Snapshot), m.Reject, m.RejectHint, m.Context}
}

func messageIn(m message) pb.Message {
	return pb.Message{Type: m.Type, To: m.To, From: m.From, Term: m.Term, LogTerm: m.LogTerm, Index: m.Index,
		Entries: entriesIn(m.Entries), Commit: m.Commit, Snapshot: snapshotIn(m.Snapshot), Reject: m.Reject,
		RejectHint: m.RejectHint, Context: m.Context}
}

// A call is a line of standard input. Each kind of call fills some of the fields.
type call struct {
	Call  string `json:"call"`
	Lines bool   `json:"lines"` // Step asks for the lines that run
	Stop  bool   `json:"stop"`  // a debugger should stop here

	// start
	ID            uint64       `json:"id"`
	Voters        []uint64     `json:"voters"`
	ElectionTick  int          `json:"election_tick"`
	HeartbeatTick int          `json:"heartbeat_tick"`
	Seed          uint64       `json:"seed"`
	HardState     pb.HardState `json:"hard_state"`
	Applied       uint64       `json:"applied"`
	Entries       []entry      `json:"entries"`
	Snapshot      *snapshot    `json:"snapshot"` // compact, too

	Message message    `json:"message"` // step
	Data    []byte     `json:"data"`    // propose
	To      uint64     `json:"to"`      // transfer
	Change  confChange `json:"change"`  // change, apply_change
}

type ready struct {
	HardState        *pb.HardState `json:"hard_state,omitempty"`
	Entries          []entry       `json:"entries,omitempty"`
	Snapshot         *snapshot     `json:"snapshot,omitempty"`
	CommittedEntries []entry       `json:"committed_entries,omitempty"`
	Messages         []message     `json:"messages,omitempty"`
}

type progress struct {
	Match uint64 `json:"match"`
	Next  uint64 `json:"next"`
}

type status struct {
	Term     uint64              `json:"term"`
	Vote     uint64              `json:"vote"`
	Leader   uint64              `json:"leader"`
	Role     uint64              `json:"role"`
	Commit   uint64              `json:"commit"`
	Progress map[uint64]progress `json:"progress,omitempty"`
}

type answer struct {
	Numbers string   `json:"numbers,omitempty"`
	Ready   *ready   `json:"ready,omitempty"`
	Status  *status  `json:"status,omitempty"`
	Error   string   `json:"error,omitempty"`
	Lines   *[]place `json:"lines,omitempty"`
}

// etcd's storage in memory. Raftarium has the disk; this is what the core reads of it.
type storage struct {
	*raft.MemoryStorage
	voters []uint64 // as of the applied index, where a snapshot's are older
}

func (s storage) InitialState() (pb.HardState, pb.ConfState, error) {
	hardState, _, err := s.MemoryStorage.InitialState()
	return hardState, pb.ConfState{Voters: s.voters}, err
}

type node struct {
	*raft.RawNode
	id      uint64
	storage storage
	open    raft.Ready // what the last Ready held
	// For how many more ticks the snapshot for a follower may be under way.
	snapshots    map[uint64]int
	electionTick int
}

func start(c call) (*node, error) {
	seedTimeouts(c.Seed + c.ID) // the nodes may have the same seed
	disk := storage{raft.NewMemoryStorage(), c.Voters}
	if c.Snapshot != nil {
		if err := disk.ApplySnapshot(snapshotIn(c.Snapshot)); err != nil {
			return nil, err
		}
	}
	if err := disk.Append(entriesIn(c.Entries)); err != nil {
		return nil, err
	}
	if err := disk.SetHardState(c.HardState); err != nil {
		return nil, err
	}
	rawNode, err := raft.NewRawNode(&raft.Config{
		ID:                        c.ID,
		ElectionTick:              c.ElectionTick,
		HeartbeatTick:             c.HeartbeatTick,
		Storage:                   disk,
		Applied:                   c.Applied,
		MaxSizePerMsg:             math.MaxUint64,
		MaxInflightMsgs:           256,
		DisableProposalForwarding: true,
		Logger:                    &raft.DefaultLogger{Logger: log.New(&logged, "", 0)},
	})
	if err != nil {
		return nil, err
	}
	return &node{RawNode: rawNode, id: c.ID, storage: disk, snapshots: map[uint64]int{}, electionTick: c.ElectionTick}, nil
}

// tick also settles what became of a snapshot, since etcd sends a follower nothing else until it is told. It
// sees for itself when one has arrived; here one counts as lost after an election timeout.
func (n *node) tick() {
	n.Tick()
	for to := range n.snapshots {
		if n.snapshots[to]--; n.snapshots[to] == 0 {
			delete(n.snapshots, to)
			n.ReportSnapshot(to, raft.SnapshotFailure)
		}
	}
}

// welcome lets a new member in. A snapshot from before it was added does not list it, and etcd takes none that
// leaves out its receiver. As a learner it has no vote, until the entry that adds it comes behind the snapshot.
func (n *node) welcome(members *pb.ConfState) {
	for _, id := range members.Voters {
		if id == n.id {
			return
		}
	}
	members.Learners = []uint64{n.id}
}

func (n *node) do(c call) error {
	switch c.Call {
	case "tick":
		n.tick()
	case "step":
		m := messageIn(c.Message)
		if m.Type == pb.MsgSnap {
			n.welcome(&m.Snapshot.Metadata.ConfState)
		}
		return n.Step(m)
	case "propose":
		return n.Propose(c.Data)
	case "campaign":
		return n.Campaign()
	case "transfer":
		n.TransferLeader(c.To)
	case "change":
		return n.ProposeConfChange(c.Change.etcd())
	case "apply_change":
		n.ApplyConfChange(c.Change.etcd())
	case "compact":
		s := snapshotIn(c.Snapshot)
		if _, err := n.storage.CreateSnapshot(s.Metadata.Index, &s.Metadata.ConfState, s.Data); err != nil {
			return err
		}
		return n.storage.Compact(s.Metadata.Index)
	case "advance":
		n.Advance(n.open)
	default:
		return errors.New("there is no call " + c.Call)
	}
	return nil
}

// takeReady saves at once. When Raftarium's disk loses the write, this process has ended as well.
func (n *node) takeReady() (*ready, error) {
	if !n.HasReady() {
		return nil, nil
	}
	n.open = n.Ready()
	r := &ready{Entries: entriesOut(n.open.Entries), Snapshot: snapshotOut(n.open.Snapshot),
		CommittedEntries: entriesOut(n.open.CommittedEntries)}
	for _, m := range n.open.Messages {
		r.Messages = append(r.Messages, messageOut(m))
		if m.Type == pb.MsgSnap {
			n.snapshots[m.To] = n.electionTick
		}
	}
	if !raft.IsEmptyHardState(n.open.HardState) {
		r.HardState = &n.open.HardState
	}
	if r.Snapshot != nil {
		if err := n.storage.ApplySnapshot(n.open.Snapshot); err != nil {
			return nil, err
		}
	}
	return r, n.storage.Append(n.open.Entries)
}

func (n *node) status() *status {
	now := n.Status()
	s := &status{now.Term, now.Vote, now.Lead, uint64(now.RaftState), now.Commit, map[uint64]progress{}}
	if now.RaftState == raft.StatePreCandidate {
		s.Role = uint64(raft.StateCandidate)
	}
	for id, p := range now.Progress {
		s.Progress[id] = progress{p.Match, p.Next}
	}
	return s
}

// A place is a line that is known to have run. Step asks for them, in a process of its own.
type place struct {
	File string `json:"file"`
	Ran  []int  `json:"ran"`
	Did  string `json:"did,omitempty"`
}

// A logWatch passes on what is logged. While `places` is set, it adds the lines that led to it.
type logWatch struct{ places *[]place }

func (w *logWatch) Write(text []byte) (int, error) {
	if w.places != nil {
		var stack [32]uintptr
		var found []place
		frames, did := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])]), "printed"
		for more := true; more; {
			var frame runtime.Frame
			frame, more = frames.Next()
			if strings.Contains(frame.Function, "/raft.") && !strings.Contains(frame.Function, "Logger)") {
				found, did = append([]place{{frame.File, []int{frame.Line}, did}}, found...), ""
			}
		}
		*w.places = append(*w.places, found...)
	}
	return os.Stderr.Write(text)
}

var logged logWatch

// input returns standard input, or the file from `raftarium core calls` that the arguments name.
func input() *os.File {
	for _, word := range os.Args[1:] {
		if !strings.HasPrefix(word, "-") {
			file, err := os.Open(word)
			if err != nil {
				log.Fatalln("the file of calls cannot be read:", err)
			}
			return file
		}
	}
	return os.Stdin
}

// inDebugger asks Linux. On other systems, the last argument --debug says so.
func inDebugger() bool {
	if status, err := ioutil.ReadFile("/proc/self/status"); err == nil {
		return !strings.Contains(string(status), "TracerPid:\t0\n")
	}
	return os.Args[len(os.Args)-1] == "--debug"
}

func main() {
	// Standard output has the answers alone: what is printed otherwise goes to standard error.
	calls, answers := json.NewDecoder(input()), json.NewEncoder(os.Stdout)
	os.Stdout = os.Stderr

	debugging := inDebugger()
	var n *node
	for {
		var c call
		if err := calls.Decode(&c); err == io.EOF {
			return
		} else if err != nil {
			log.Fatalln("a call that cannot be read:", err)
		}
		var a answer
		var err error
		if c.Lines {
			a.Lines = &[]place{}
		}
		logged.places = a.Lines
		if c.Stop && debugging {
			runtime.Breakpoint() // the call comes next: set a breakpoint in Raft's code, and continue
		}
		if c.Call == "start" {
			a.Numbers = "etcd"
			n, err = start(c)
		} else {
			err = n.do(c)
		}
		if err != nil {
			a.Error = err.Error()
		}
		if n != nil && c.Call != "apply_change" {
			if a.Ready, err = n.takeReady(); err != nil {
				log.Fatalln("what the core wants to save does not fit its log:", err)
			}
		}
		if n != nil {
			a.Status = n.status()
		}
		if debugging && len(os.Args) > 1 && !c.Stop {
			continue // thousands of earlier answers would only fill the terminal
		}
		if err := answers.Encode(a); err != nil {
			return
		}
	}
}
