//go:build lab && go1.21

package raft

// The skeleton's functions defer these calls. So the recorder learns what they return, and at which line.

import (
	"MODULE/proto/pkg/eraftpb"

	tape "MODULE/lab_tape"
)

// LabWatch is set by the package raftstore, if the run is recorded.
var LabWatch interface {
	Ready(*Raft, *Ready)
	Advanced(*Raft)
	// Returned is only for a detailed run. The result is an index, a term, a number of entries, or 1 for true.
	Returned(function string, log *RaftLog, argument, result int, problem error)
}

func labReady(node *RawNode, ready *Ready) {
	if LabWatch != nil {
		LabWatch.Ready(node.Raft, ready)
	}
}

func labAdvanced(node *RawNode) {
	if LabWatch != nil {
		LabWatch.Advanced(node.Raft)
	}
}

func labResult(function string, log *RaftLog, argument, result uint64, problem error) {
	if tape.Detailed && LabWatch != nil {
		LabWatch.Returned(function, log, int(argument), int(result), problem)
	}
}

func labReturns(function string) { labResult(function, nil, 0, 0, nil) }

func labHasReady(has *bool) {
	result := uint64(0)
	if *has {
		result = 1
	}
	labResult("HasReady", nil, 0, result, nil)
}

func labReturnsEntries(function string, entries *[]eraftpb.Entry) {
	labResult(function, nil, 0, uint64(len(*entries)), nil)
}

func labLastIndex(log *RaftLog, index *uint64) { labResult("LastIndex", log, 0, *index, nil) }

func labTerm(log *RaftLog, index uint64, term *uint64, problem *error) {
	labResult("Term", log, index, *term, *problem)
}
