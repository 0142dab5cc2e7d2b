//go:build lab && go1.21

package raft

// Keeps the statements that have made a RawNode, since they have written its first values.

import tape "MODULE/lab_tape"

// LabMade is set by the package raftstore.
var LabMade = func(*RawNode, *tape.Trail) {}

func labMakes() (done func()) {
	trail := new(tape.Trail)
	trail.Open()
	return trail.Close
}

func labMade(node *RawNode) *RawNode {
	if tape.Detailed {
		LabMade(node, tape.OpenTrail())
	}
	return node
}
