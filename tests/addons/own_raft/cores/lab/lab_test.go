// Calls trace.go as the servers of the labs do. tests/addons/own_raft/cores/trace_test.py copies both into one folder.
package raft

import (
	"os"
	"strconv"
	"testing"
)

func lead(trace *Tracer) {
	trace.Start(false, 0, -1, 0, 0)
	trace.Role(1, "leader")
	trace.Append(1, 1, 1, "a")
	trace.Append(1, 2, 1, "b")
	trace.Saved(1, trace.me, 2)
}

// As in 2026: a server is a process, with "GROUP NUMBER SERVERS TESTER" as its arguments.
func TestMain(m *testing.M) {
	role := os.Getenv("LAB_SERVER")
	if role == "" {
		os.Exit(m.Run())
	}
	me, _ := strconv.Atoi(os.Args[3])
	trace := NewTracer(me)
	if role == "leads" {
		lead(trace)
		return
	}
	trace.Start(true, 1, me, 2, 0)
	trace.Commit(2, 2)
	trace.Append(2, 1, 1, "a") // a repeated append, which changes nothing
	trace.Saved(2, -1, 2)
}

// As in 2024 and 2025: all groups in one process.
func TestGroups(t *testing.T) {
	for me, group := range []int{100, 101} {
		TraceGroup(group)
		lead(NewTracer(me, func() bool { return false }))
	}
	lead(NewTracer(2, nil))
}

func TestTwoLeaders(t *testing.T) {
	lead(NewTracer(0))
	lead(NewTracer(1))
}

func TestOldLifeIsSilent(t *testing.T) {
	old := NewTracer(0)
	lead(old)
	NewTracer(0).Start(true, 2, -1, 2, 0)
	old.Role(1, "follower")
}
