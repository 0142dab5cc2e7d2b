//go:build lab && go1.21

// This program runs one server of the lab as a core for Raftarium (docs/own-core.md). Its time is
// fake, and stands still between two calls.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime"

	"MODULE/labrpc"
)

type entry struct {
	Term  int    `json:"term"`
	Index int    `json:"index"`
	Data  []byte `json:"data,omitempty"`
}

type hardState struct {
	Term   int `json:"term"`
	Vote   int `json:"vote"` // nodes count from 1, servers from 0
	Commit int `json:"commit"`
}

type position struct {
	Index int `json:"index"`
	Term  int `json:"term"`
}

type snapshot struct {
	Metadata position `json:"metadata"`
}

// Raftarium shows and checks a message's usual fields. The student's code gets only the RPC.
type message struct {
	Type     string    `json:"msg_type"`
	From     int       `json:"from"`
	To       int       `json:"to"`
	Term     int       `json:"term,omitempty"`
	Index    int       `json:"index,omitempty"`
	LogTerm  int       `json:"log_term,omitempty"`
	Commit   int       `json:"commit,omitempty"`
	Reject   bool      `json:"reject,omitempty"`
	Entries  []entry   `json:"entries,omitempty"`
	Snapshot *snapshot `json:"snapshot,omitempty"`
	RPC      rpc       `json:"rpc"`
}

type rpc struct {
	ID     uint64 `json:"id"`
	Method string `json:"method,omitempty"` // empty in a reply
	Data   []byte `json:"data"`
}

type call struct {
	Call         string
	ID           int
	Voters       []int
	ElectionTick int `json:"election_tick"`
	Seed         uint64
	HardState    hardState `json:"hard_state"`
	Applied      int
	Entries      []entry
	Snapshot     snapshot
	Disk, Data   []byte
	Message      message
	Lines, Stop  bool
	Quick        bool // see skipUntilRequest
	Course       bool
}

type ready struct {
	HardState *hardState `json:"hard_state,omitempty"`
	Entries   []entry    `json:"entries,omitempty"`
	Snapshot  *snapshot  `json:"snapshot,omitempty"`
	Disk      []byte     `json:"disk,omitempty"`
	Committed []entry    `json:"committed_entries,omitempty"`
	Messages  []message  `json:"messages,omitempty"`
}

type progress struct {
	Match int `json:"match"`
	Next  int `json:"next"`
}

type status struct {
	Term     int              `json:"term"`
	Vote     int              `json:"vote"`
	Leader   int              `json:"leader"`
	Role     string           `json:"role"`
	Progress map[int]progress `json:"progress,omitempty"`
}

type answer struct {
	Ready  *ready   `json:"ready,omitempty"`
	Status *status  `json:"status,omitempty"`
	Error  string   `json:"error,omitempty"`
	Lines  *[]place `json:"lines,omitempty"`
	Course string   `json:"course,omitempty"`
}

// stop ends the process. Raftarium then halts the node, and shows this sentence.
func stop(format string, args ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", args...)
	os.Exit(1)
}

func (s *server) answer(c call) answer {
	switch c.Call {
	case "start":
		if err := s.start(c); err != nil {
			return answer{Error: err.Error()}
		}
	case "tick":
		s.tick()
	case "step":
		s.receive(c.Message)
	case "propose":
		s.propose(c.Data)
	case "campaign":
		s.campaign(c.Quick)
	case "compact":
		s.compact(c.Snapshot.Metadata)
	case "advance":
		return answer{}
	default:
		return answer{Error: "the labs have no call for " + c.Call}
	}
	s.offerSnapshot()
	s.look()
	if c.Call == "start" {
		// Some servers start an election at once. Its requests are lost, so that a scenario decides who asks first.
		s.outbox, s.asked = nil, 0
	}
	wasEmptied := s.outdated
	r := s.ready()
	if s.outdated && !wasEmptied {
		s.checkEmptiedLog(c.Message)
	}
	return answer{Ready: r, Status: s.status()}
}

func main() {
	const callsPerCollection = 500
	in, out, s := json.NewDecoder(labrpc.Calls), json.NewEncoder(labrpc.Answers), new(server)
	labrpc.AfterSave = noteSave
	runtime.LabSteps = stopsHere
	quiet := len(os.Args) > 1 && inDebugger() // thousands of earlier answers would only fill the terminal
	for calls := 1; ; calls++ {
		var c call
		if in.Decode(&c) != nil {
			return
		}
		if a := s.answerWithLines(c); (c.Stop || !quiet) && out.Encode(a) != nil {
			return
		}
		if calls%callsPerCollection == 0 {
			runtime.GC()
		}
	}
}
