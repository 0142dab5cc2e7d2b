package main

// Short runs of correct servers that a careless reading would accuse.

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// A script builds the records of server 1, whose entries store their index.
type script struct{ records []record }

func (s *script) add(r record) {
	if r.Time = int64(len(s.records)); r.Entries != nil {
		r.Count = len(r.Entries)
	}
	s.records = append(s.records, r)
}

func (s *script) retelling() *retelling { return new(folder).interpret(s.records, true) }

func numbered(fields map[string]int) (n numbers) {
	var paths []string
	for path, value := range fields {
		paths, n.values = append(paths, path), append(n.values, value)
	}
	n.shape = newShape(strings.Join(paths, " "))
	return n
}

func (s *script) state(kind, server string, term, vote int, log ...entry) {
	s.add(record{Kind: kind, Server: server, Peers: 3, Log: "log", Entries: slices.Clone(log), Fields: numbered(map[string]int{"term": term, "votedFor": vote})})
}

// request lets `from` call server 1, which changes its state and agrees.
func (s *script) request(from, method string, args map[string]int, entries []entry, handle func()) {
	id := len(s.records)
	s.add(record{Kind: "call", Server: from, To: "1", ID: id, Method: "Raft." + method, Fields: numbered(args), Entries: slices.Clone(entries)})
	s.add(record{Kind: "arrival", Server: "1", ID: id})
	handle()
	s.add(record{Kind: "reply", Server: "1", ID: id, Fields: numbered(map[string]int{"Success?": 1})})
}

func (s *script) expectNoAccusation(t *testing.T) {
	t.Helper()
	if retelling := s.retelling(); retelling.mistake != nil || retelling.risks != nil || len(retelling.events) == 0 {
		t.Errorf("mistake %v, risk %v, %d events", retelling.mistake, retelling.risks, len(retelling.events))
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
	if s.retelling().mistake == nil {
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
	s.add(record{Kind: "save", Server: "1", Held: true, Count: 1, Fields: numbered(map[string]int{"term": 2, "votedFor": -1})})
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
		s.add(record{Kind: "save", Server: "1", Held: true, Fields: numbered(map[string]int{"term": 2, "votedFor": vote})})
	}
	s.state("state", "1", 2, 1)
	if trace := string(minilab().lab.traceOf(s.retelling().events)); strings.Count(trace, "durable") != 1 || !strings.Contains(trace, `"stored_vote":1`) {
		t.Error(trace)
	}
}

// The snapshot replaces entry 2 of term 1, but the server keeps that element as its placeholder.
func TestAPlaceholderMayKeepAnOldTerm(t *testing.T) {
	s := acknowledged()
	s.state("state", "2", 2, 2)
	s.request("2", "InstallSnapshot", map[string]int{"Term": 2, "LastIncludedIndex": 2, "LastIncludedTerm": 2}, nil,
		func() { s.state("state", "1", 2, -1, entry{1, 2, ""}) })
	if trace := string(minilab().lab.traceOf(s.retelling().events)); !strings.Contains(trace, `"kind":"snapshot","term":2,"index":2,"entry_term":2`) {
		t.Error(trace)
	}
}

// The commit index either is the last committed entry, or counts the committed entries.
func TestALogMayBeIndexedFromZero(t *testing.T) {
	for _, commit := range []int{-1, 0} {
		s, log := new(script), []entry{{1, unknown, "a"}, {1, unknown, "b"}}
		state := func(kind, server string, term int, log ...entry) {
			s.add(record{Kind: kind, Server: server, Peers: 3, Log: "log", Entries: slices.Clone(log), Fields: numbered(map[string]int{"term": term, "commitIndex": commit})})
		}
		state("start", "0", 0)
		state("start", "1", 0)
		state("state", "0", 1, log...)
		for i := range log {
			s.request("0", "AppendEntries", map[string]int{"Term": 1, "PrevLogIndex": i - 1}, log[i:i+1], func() { state("state", "1", 1, log[:i+1]...) })
		}
		if retelling := s.retelling(); retelling.brokenRules() != nil || slices.Contains(retelling.unknown, "the log") {
			t.Errorf("commit index %d: %v, not recognised %v", commit, retelling.brokenRules(), retelling.unknown)
		}
	}
}

// Server 0 leads term 3 when a reply of term 1 arrives.
func TestAReplyOfAnOlderTermMustNotRaiseMatchIndex(t *testing.T) {
	for _, acts := range []bool{false, true} {
		s, log := new(script), []entry{{1, 1, "a"}, {1, 2, "b"}}
		state := func(kind, server string, term, match int, log ...entry) {
			s.add(record{Kind: kind, Server: server, Peers: 3, Log: "log", Entries: log,
				Fields: numbered(map[string]int{"term": term, "matchIndex[0]": 0, "matchIndex[1]": match})})
		}
		ask := func(term, count int) (id int) {
			id = len(s.records)
			s.request("0", "AppendEntries", map[string]int{"Term": term, "PrevLogIndex": 0}, log[:count], func() { state("state", "1", term, 0, log...) })
			return id
		}
		state("start", "0", 1, 0, log...)
		state("start", "1", 1, 0)
		late := ask(1, 2)
		state("state", "0", 3, 0, log...)
		s.add(record{Kind: "return", Server: "0", ID: ask(3, 1)})
		state("state", "0", 3, 1, log...)
		if s.add(record{Kind: "return", Server: "0", ID: late}); acts {
			state("state", "0", 3, 2, log...)
		}
		if m := s.retelling().mistake; (m != nil) != acts || acts && m.topic != lateReply {
			t.Errorf("it acts: %t, the mistake: %v", acts, m)
		}
	}
}

func TestACommitIndexMayNameTheFirstOpenEntry(t *testing.T) {
	s := new(script)
	state := func(kind, server string, log ...entry) {
		s.add(record{Kind: kind, Server: server, Peers: 3, Log: "log", Entries: log, Fields: numbered(map[string]int{"term": 1, "commitIndex": 1})})
	}
	state("start", "0")
	state("start", "1")
	s.request("0", "AppendEntries", map[string]int{"Term": 1, "PrevLogIndex": 0}, nil, func() {})
	state("state", "0", entry{1, 1, "a"})
	s.expectNoAccusation(t)
}

func TestATermThatFallsIsToBlameForAnOldLeader(t *testing.T) {
	s := started()
	s.state("state", "0", 1, 0)
	s.state("state", "1", 2, -1)
	s.state("state", "1", 1, -1)
	s.request("0", "AppendEntries", map[string]int{"Term": 1, "PrevLogIndex": 0}, nil, func() {})
	if m := s.retelling().mistake; m == nil || !strings.Contains(m.what, "its term has fallen from 2") {
		t.Errorf("the mistake: %v", m)
	}
}

// emptied ends after server 1 has replaced its two acknowledged entries by a placeholder without an index.
func emptied(snapshotIndex int) *script {
	s := acknowledged()
	s.state("state", "1", 1, -1, entry{1, 0, ""})
	for i := range s.records {
		if r := &s.records[i]; isState(r) {
			last := 0
			if i == len(s.records)-1 {
				last = snapshotIndex
			}
			r.Fields = numbered(map[string]int{"term": r.Fields.get("term"), "votedFor": r.Fields.get("votedFor"), "snapshotIndex": last})
		}
	}
	return s
}

func TestAFirstSnapshotMayLeaveOnlyAPlaceholderWithoutAnIndex(t *testing.T) {
	emptied(2).expectNoAccusation(t)
}

func TestALogThatIsEmptiedWithoutASnapshotIsAMistake(t *testing.T) {
	if emptied(0).retelling().mistake == nil {
		t.Error("the loss is not found")
	}
}

func TestRecordsThatBreakTheRulesCodeAreLeftOutByName(t *testing.T) {
	s := started()
	s.add(record{Kind: "crash", Server: "7"}) // it has never started
	p, r := player{lab: new(folder), test: "TestA", tally: newTally()}, result{records: s.records}
	var printed strings.Builder
	p.retell(&r, false)
	if p.reportUnread(r, &console{results: &printed}); len(p.tally.LeftOut) != 1 || !strings.HasPrefix(printed.String(), "Left out the rules in a seed of TestA") {
		t.Error(printed.String())
	}
}

// Server 0 leads term 1, and goes on although a reply has term 2.
func TestOnlyAReplyThatTheCallerStillAwaitsMustBeHeeded(t *testing.T) {
	for _, retries := range []bool{false, true} {
		s := started()
		s.state("state", "0", 1, 0)
		s.state("state", "1", 2, -1)
		call := func(id int) {
			s.add(record{Kind: "call", Server: "0", To: "1", ID: id, Method: "Raft.AppendEntries", Fields: numbered(map[string]int{"Term": 1})})
		}
		if retries {
			call(1)
			s.add(record{Kind: "loss", Server: "0", ID: 1})
		}
		call(2)
		s.add(record{Kind: "arrival", Server: "1", ID: 2})
		s.add(record{Kind: "reply", Server: "1", ID: 2, Fields: numbered(map[string]int{"Term": 2, "Success?": 0})})
		s.add(record{Kind: "return", Server: "0", ID: 2})
		call(3)
		if s.records[len(s.records)-1].Time = 1e8; (s.retelling().risks == nil) != retries {
			t.Errorf("it retries: %t, the risks: %v", retries, s.retelling().risks)
		}
	}
}

func TestAVoteMayBeReplacedByTheLeaderBeforeARestart(t *testing.T) {
	s := started()
	s.state("state", "0", 1, 0)
	s.request("0", "RequestVote", map[string]int{"Term": 1}, nil, func() { s.state("state", "1", 1, 0) })
	s.state("state", "1", 1, 2)
	s.add(record{Kind: "crash", Server: "1"})
	s.state("start", "1", 1, 2)
	s.expectNoAccusation(t)
}

func TestOkIsTheAnswerOnlyIfNoOtherFieldIs(t *testing.T) {
	for want, fields := range []map[string]int{{"Ok?": 1, "VoteGranted?": 0}, {"Ok?": 1}} {
		m := message{call: &record{}, reply: &record{Fields: numbered(fields)}}
		if m.read(map[string]int{}); m.granted != want {
			t.Errorf("%v: %d", fields, m.granted)
		}
	}
}
