// Lets your solution of TinyKV's lab run in Raftarium, and leaves it as it is. From part 2A on:
//
//	cd tinykv
//	mkdir core && cp …/tinykv.go core/main.go
//	go build -o core/core ./core
//	raftarium --core core/core
//
// Raftarium starts this program once for each node that is up, and does here what the lab's peers do
// around a RawNode: it ticks, brings messages, saves, sends and applies. Whatever you or the lab's logger
// print is shown at the event during which it was printed.
//
// A core has to do the same again when the same happens to it. So take election timeouts from math/rand's
// own functions, which are seeded here, and not from a source that you seed with the time.
package main

import (
	"encoding/json"
	"errors"
	"io"
	"io/ioutil"
	"log"
	"math/rand"
	"os"
	"reflect"
	"runtime"
	"strings"
	"unsafe"

	pb "github.com/pingcap-incubator/tinykv/proto/pkg/eraftpb"
	"github.com/pingcap-incubator/tinykv/raft"
)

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
	Entries       []pb.Entry   `json:"entries"`
	Snapshot      *pb.Snapshot `json:"snapshot"` // compact, too

	Message pb.Message    `json:"message"` // step
	Data    []byte        `json:"data"`    // propose
	To      uint64        `json:"to"`      // transfer
	Change  pb.ConfChange `json:"change"`  // change, apply_change
}

type ready struct {
	HardState        *pb.HardState `json:"hard_state,omitempty"`
	Entries          []pb.Entry    `json:"entries,omitempty"`
	Snapshot         *pb.Snapshot  `json:"snapshot,omitempty"`
	CommittedEntries []pb.Entry    `json:"committed_entries,omitempty"`
	Messages         []pb.Message  `json:"messages,omitempty"`
}

type progress struct {
	Match uint64 `json:"match"`
	Next  uint64 `json:"next"`
}

type status struct {
	Term     uint64              `json:"term"`
	Vote     uint64              `json:"vote"`
	Leader   uint64              `json:"leader"`
	Role     raft.StateType      `json:"role"`
	Progress map[uint64]progress `json:"progress,omitempty"`
}

type answer struct {
	Ready  *ready   `json:"ready,omitempty"`
	Status *status  `json:"status,omitempty"`
	Error  string   `json:"error,omitempty"`
	Excuse string   `json:"excuse,omitempty"`
	Lines  *[]place `json:"lines,omitempty"`
}

// The lab's storage in memory. Raftarium has the disk; this is what the core reads of it.
type storage struct {
	*raft.MemoryStorage
	voters []uint64 // as of the applied index, where a snapshot's are older
	made   uint64   // the index of the last snapshot that the core has asked for
}

// The lab's storage makes a snapshot in the background, so the first request for it always fails.
// The core must send nothing then, and ask again later.
func (s *storage) Snapshot() (pb.Snapshot, error) {
	snapshot, err := s.MemoryStorage.Snapshot()
	if err != nil || raft.IsEmptySnap(&snapshot) || snapshot.Metadata.Index == s.made {
		return snapshot, err
	}
	s.made = snapshot.Metadata.Index
	log.Println("tinykv.go: Storage.Snapshot returns ErrSnapshotTemporarilyUnavailable; ask again later")
	return pb.Snapshot{}, raft.ErrSnapshotTemporarilyUnavailable
}

func (s *storage) InitialState() (pb.HardState, pb.ConfState, error) {
	hardState, _, err := s.MemoryStorage.InitialState()
	return hardState, pb.ConfState{Nodes: s.voters}, err
}

type node struct {
	*raft.RawNode
	storage *storage
	open    raft.Ready
	applied uint64
	change  uint64 // the log has no change of members after this index
}

// noteChanges must see all entries that are stored.
func (n *node) noteChanges(entries []pb.Entry) {
	for _, entry := range entries {
		if entry.EntryType == pb.EntryType_EntryConfChange {
			n.change = entry.Index
		} else if entry.Index <= n.change {
			n.change = entry.Index - 1 // that change is overwritten
		}
	}
}

// The lab's peers name the members in the storage's ConfState, and the tests of part 2A in Config.peers.
// Some solutions read only one of them, and some refuse to get both.
func start(c call) (*node, error) {
	if n := startFromConfState(c); n != nil {
		return n, nil
	}
	config := &raft.Config{}
	// The field is private, so only its address lets another package set it.
	if peers := reflect.ValueOf(config).Elem().FieldByName("peers"); peers.IsValid() && peers.Type() == reflect.TypeOf(c.Voters) {
		*(*[]uint64)(unsafe.Pointer(peers.UnsafeAddr())) = c.Voters
		return newNode(c, config, nil)
	}
	return newNode(c, config, c.Voters)
}

// startFromConfState returns nil if the core does not learn its members that way.
func startFromConfState(c call) (started *node) {
	defer func() { _ = recover() }() // a panic with another cause comes again in the second attempt
	n, err := newNode(c, &raft.Config{}, c.Voters)
	if err != nil {
		return nil
	}
	for _, id := range c.Voters {
		if _, known := n.Raft.Prs[id]; !known {
			return nil
		}
	}
	return n
}

func newNode(c call, config *raft.Config, confState []uint64) (*node, error) {
	rand.Seed(int64(c.Seed + c.ID)) // the nodes may have the same seed
	disk := &storage{MemoryStorage: raft.NewMemoryStorage(), voters: confState}
	if c.Snapshot != nil {
		if err := disk.ApplySnapshot(*c.Snapshot); err != nil {
			return nil, err
		}
	}
	if err := disk.Append(c.Entries); err != nil {
		return nil, err
	}
	if err := disk.SetHardState(c.HardState); err != nil {
		return nil, err
	}
	config.ID, config.Storage, config.Applied = c.ID, disk, c.Applied
	config.ElectionTick, config.HeartbeatTick = c.ElectionTick, c.HeartbeatTick
	rawNode, err := raft.NewRawNode(config)
	if err != nil {
		return nil, err
	}
	n := &node{RawNode: rawNode, storage: disk, applied: c.Applied}
	n.noteChanges(c.Entries)
	return n, nil
}

func (n *node) do(c call) error {
	switch c.Call {
	case "tick":
		n.Tick()
	case "step":
		return n.Step(c.Message)
	case "propose":
		return n.Propose(c.Data)
	case "campaign":
		return n.Campaign()
	case "transfer":
		n.TransferLeader(c.To)
	case "change":
		return n.ProposeConfChange(c.Change)
	case "apply_change":
		n.ApplyConfChange(c.Change)
	case "compact":
		at := c.Snapshot.Metadata
		if _, err := n.storage.CreateSnapshot(at.Index, at.ConfState, c.Snapshot.Data); err != nil {
			return err
		}
		return n.storage.Compact(at.Index)
	case "advance":
		n.Advance(n.open)
	default:
		return errors.New("there is no call " + c.Call)
	}
	return nil
}

// takeReady saves at once, as the lab's peers do before they send and apply. When Raftarium's disk loses
// the write, this process has ended as well.
func (n *node) takeReady() (*ready, error) {
	if !n.HasReady() {
		return nil, nil
	}
	n.open = n.Ready()
	r := &ready{Entries: n.open.Entries, CommittedEntries: n.open.CommittedEntries, Messages: n.open.Messages}
	if !raft.IsEmptyHardState(n.open.HardState) {
		r.HardState = &n.open.HardState
	}
	if !raft.IsEmptySnap(&n.open.Snapshot) {
		r.Snapshot = &n.open.Snapshot
		// It takes the place of everything, also of newer things: Raftarium will say so.
		n.storage.MemoryStorage = raft.NewMemoryStorage()
		if err := n.storage.ApplySnapshot(n.open.Snapshot); err != nil {
			return nil, err
		}
	}
	n.noteChanges(n.open.Entries)
	for _, entry := range n.open.CommittedEntries {
		n.applied = entry.Index
	}
	return r, n.storage.Append(n.open.Entries)
}

func (n *node) status() *status {
	s := &status{Term: n.Raft.Term, Vote: n.Raft.Vote, Leader: n.Raft.Lead, Role: n.Raft.State,
		Progress: map[uint64]progress{}}
	for id, p := range n.GetProgress() {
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
	// Standard output has the answers alone: what the core prints goes to standard error.
	calls, answers := json.NewDecoder(input()), json.NewEncoder(os.Stdout)
	os.Stdout = os.Stderr
	log.SetFlags(0) // the same run prints the same lines
	log.SetOutput(&logged)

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
			n, err = start(c)
		} else {
			if c.Call == "change" && n.change > n.applied {
				a.Excuse = "your package raft may leave it to your peers to refuse a second change of members, and they do not run here"
			}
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
