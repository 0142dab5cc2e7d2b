package main

// Short stories of correct servers that a careless reading would accuse.

import (
	"fmt"
	"strings"
	"testing"
)

// A script builds the records of server 1, whose entries store their index.
type script struct{ records []record }

func (s *script) add(r record) { r.Time = int64(len(s.records)); s.records = append(s.records, r) }

func (s *script) state(kind, server string, term, vote int, log ...entry) {
	s.add(record{Kind: kind, Server: server, Peers: 3, Log: "log", Entries: log, Fields: map[string]int{"term": term, "votedFor": vote}})
}

// request lets `from` call server 1, which changes its state and agrees.
func (s *script) request(from, method string, args map[string]int, entries []entry, handle func()) {
	id := len(s.records)
	s.add(record{Kind: "call", Server: from, To: "1", ID: id, Method: "Raft." + method, Fields: args, Entries: entries})
	s.add(record{Kind: "arrival", Server: "1", ID: id})
	handle()
	s.add(record{Kind: "reply", Server: "1", ID: id, Fields: map[string]int{"Success?": 1}})
}

func (s *script) expectNoAccusation(t *testing.T) {
	t.Helper()
	if story := interpret(s.records); story.mistake != nil || story.risk != nil || len(story.events) == 0 {
		t.Errorf("mistake %v, risk %v, %d events", story.mistake, story.risk, len(story.events))
	}
}

func started() *script {
	s := new(script)
	for _, server := range []string{"0", "1", "2"} {
		s.state("start", server, 0, -1)
	}
	return s
}

// acknowledged ends after server 1 has acknowledged two entries of term 1.
func acknowledged() *script {
	s, log := started(), []entry{{1, 1, "a"}, {1, 2, "b"}}
	s.state("state", "0", 1, 0, log...)
	s.request("0", "AppendEntries", map[string]int{"Term": 1, "PrevLogIndex": 0}, log, func() { s.state("state", "1", 1, -1, log...) })
	return s
}

func TestAnEmptyLogMayRestart(t *testing.T) {
	s := started()
	s.add(record{Kind: "crash", Server: "1"})
	s.state("start", "1", 0, -1)
	s.expectNoAccusation(t)
}

func TestAcknowledgedEntriesMustSurviveARestart(t *testing.T) {
	s := acknowledged()
	s.add(record{Kind: "crash", Server: "1"})
	s.state("start", "1", 1, -1)
	if interpret(s.records).mistake == nil {
		t.Error("the loss is not found")
	}
}

func TestASnapshotMayReplaceAcknowledgedEntries(t *testing.T) {
	s := acknowledged()
	s.state("state", "2", 2, 2)
	s.request("2", "InstallSnapshot", map[string]int{"Term": 2, "LastIncludedIndex": 1, "LastIncludedTerm": 2}, nil,
		func() { s.state("state", "1", 2, -1, entry{2, 1, ""}) })
	s.add(record{Kind: "crash", Server: "1"})
	s.state("start", "1", 2, -1, entry{2, 1, ""})
	s.expectNoAccusation(t)
}

func TestAServerMayCrashBetweenSaveAndUnlock(t *testing.T) {
	s := acknowledged()
	s.add(record{Kind: "save", Server: "1", Held: true, Kept: 1, Fields: map[string]int{"term": 2, "votedFor": -1}})
	s.add(record{Kind: "crash", Server: "1"})
	s.state("start", "1", 2, -1, entry{2, 1, "c"})
	s.expectNoAccusation(t)
}

func TestPreVotesMayBeGrantedTwice(t *testing.T) {
	s := started()
	for _, candidate := range []string{"0", "2"} {
		s.request(candidate, "RequestVote", map[string]int{"Term": 1, "Phase": 1}, nil, func() {})
	}
	s.expectNoAccusation(t)
}

func TestLongCommandsGetShortNames(t *testing.T) {
	var entries []entry
	for i := 0; i < 700; i++ {
		entries = append(entries, entry{1, i + 1, fmt.Sprint(568506818287686000 + i)})
	}
	events := []event{{kind: "append", fields: []any{"entries", append(entries, entry{1, 701, "101"})}},
		testerEvent(0, "", "The test fails: one(568506818287686001) failed")}
	trace := string(minilab().lab.traceOf(events))
	for _, want := range []string{`[1,1,"aa"]`, `[676,1,"zz"]`, `[677,1,"baa"]`, `[701,1,"101"]`, "failed; the logs show it as ab"} {
		if !strings.Contains(trace, want) {
			t.Errorf("%s is missing", want)
		}
	}
}

func TestOnlyTheLastSaveInsideTheLockIsTold(t *testing.T) {
	s := started()
	s.state("state", "1", 1, 0)
	for _, vote := range []int{0, 1} {
		s.add(record{Kind: "save", Server: "1", Held: true, Fields: map[string]int{"term": 2, "votedFor": vote}})
	}
	s.state("state", "1", 2, 1)
	if trace := string(minilab().lab.traceOf(interpret(s.records).events)); strings.Count(trace, "durable") != 1 || !strings.Contains(trace, `"stored_vote":1`) {
		t.Error(trace)
	}
}

// The snapshot replaces entry 2 of term 1, but the server keeps that element as its placeholder.
func TestAPlaceholderMayKeepAnOldTerm(t *testing.T) {
	s := acknowledged()
	s.state("state", "2", 2, 2)
	s.request("2", "InstallSnapshot", map[string]int{"Term": 2, "LastIncludedIndex": 2, "LastIncludedTerm": 2}, nil,
		func() { s.state("state", "1", 2, -1, entry{1, 2, ""}) })
	if trace := string(minilab().lab.traceOf(interpret(s.records).events)); !strings.Contains(trace, `"kind":"snapshot","term":2,"index":2,"entry_term":2`) {
		t.Error(trace)
	}
}
