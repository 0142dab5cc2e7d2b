package main

// Plants mistakes in one copy of minikv, and checks the lines that each report names.

import (
	"bytes"
	"context"
	"regexp"
	"strings"
	"testing"
)

const minikvRaft = "raft/raft.go"

// plantedAfter adds a statement that runs only with one mistake. Its line is marked.
func plantedAfter(line, mistake, statement string) labEdit {
	return labEdit{minikvRaft, line + "\n", line + "\nif Mistake == \"" + mistake + "\" {\n" + statement + " // wrong: " + mistake + "\n}\n"}
}

var plantedInRaft = []labEdit{
	// These functions never run. A guess from names would choose them.
	{minikvRaft, "type RawNode struct", "func (r *Raft) removeNode(id uint64) { delete(r.Prs, id) }\nfunc (r *Raft) randomElectionTimeout() {}\n" +
		"func unless(mistake string, n int) int {\nif Mistake == mistake {\nreturn 0\n}\nreturn n\n}\ntype RawNode struct"},
	plantedAfter("p.Next = max(p.Match, m.Index) + 1", "next-floor", "p.Next = max(p.Match, m.Index, r.RaftLog.entries[0].Index) + 1"),
	plantedAfter("p.Next = max(p.Match, m.Index) + 1", "through-pointer", "at := &p.Next; *at += 9"),
	plantedAfter("p.Next = max(p.Match, m.Index) + 1", "through-literal", "r.Prs[m.From] = &Progress{p.Match, p.Next + 9}"),
	plantedAfter("p := r.Prs[m.From]", "match-from-log", "p.Match = r.RaftLog.last().Index"),
	{"kv/test_raftstore/store_test.go", "\ttime.Sleep(time.Second)\n\tc.ClearFilters()",
		"if raft.Mistake == \"next-floor\" {\nc.StopStore(c.leader)\nc.RunStore(c.leader)\ntime.Sleep(3 * time.Second)\n}\ntime.Sleep(time.Second)\nc.ClearFilters()"},
	{"kv/test_raftstore/store_test.go", `"time"`, "\"time\"\n\"minikv/raft\""},
	{minikvRaft, "range size {", `range unless("no-members", size) { // wrong: no-members`},
	{minikvRaft, "10 + rand.Intn(10)", `10 + unless("same-timeout", rand.Intn(10))`},
	{minikvRaft, "10+rand.Intn(10)", `10+unless("same-timeout", rand.Intn(10)) // wrong: same-timeout`},
	{"kv/raftstore/peer.go", "\tdisk.stored = ready.Stored\n",
		"disk.stored = ready.Stored\nif len(ready.Messages) > 0 && raft.Mistake == \"same-timeout\" {\ntime.Sleep(20 * time.Millisecond)\n}\n"},
	{minikvRaft, "LogTerm: tail[0].Term, ", "\nLogTerm: uint64(unless(\"no-log-term\", int(tail[0].Term))), // wrong: no-log-term\n"},
	{minikvRaft, "2*r.votes > len(r.Prs) {", `2*unless("votes-uncounted", r.votes) > len(r.Prs) { // wrong: votes-uncounted`},
	{minikvRaft, "StateCandidate || m.Reject {", `StateCandidate || m.Reject && Mistake != "refusals-count" {`},
	{minikvRaft, "\t\tr.State = StateLeader\n", "r.State = StateLeader // wrong: refusals-count, match-kept\n"},
	{minikvRaft, "r.Vote == 0 && fresh {", `r.Vote == 0 && fresh && Mistake != "never-votes" && Mistake != "refusals-count" { // wrong: never-votes`},
	{minikvRaft, "r.State, r.electionElapsed = StateFollower, 0", `r.State, r.electionElapsed = StateFollower, r.electionElapsed-unless("timer-runs-on", r.electionElapsed)`},
	{minikvRaft, "handleAppendEntries(m pb.Message) {", "handleAppendEntries(m pb.Message) { // wrong: timer-runs-on"},
	{minikvRaft, "m.From, 0 // wrong: no-log-check", `m.From, r.electionElapsed-unless("quiet-grant", r.electionElapsed) // wrong: quiet-grant`},
	{minikvRaft, "\tfor i, e := range m.Entries {\n", "m.Entries = m.Entries[0:]\nfor i, e := range m.Entries {\nif Mistake == \"not-appended\" { // wrong: not-appended\nbreak\n}\n"},
	{minikvRaft, "last := m.Index + uint64(len(m.Entries))", "last := min(m.Index+uint64(len(m.Entries)), l.last().Index)"},
	{minikvRaft, "&Progress{Next: ", "&Progress{Match: r.Prs[peer].Match - uint64(unless(\"match-kept\", int(r.Prs[peer].Match))), Next: "},
	plantedAfter("case m.Term < r.Term:", "refusal-resets", "r.electionElapsed = -1"),
	{minikvRaft, "if m.Term > r.Term {", `if m.Term > r.Term && !(m.Reject && Mistake == "newer-term-ignored") {`},
	{minikvRaft, "handleAppendResponse(m pb.Message) {", "handleAppendResponse(m pb.Message) { // wrong: newer-term-ignored"},
}

func TestTheLinesOfTinyKVComeFromTheRun(t *testing.T) {
	const cutOff, snapshot = "TestLeadersAreCutOff2B", "TestSnapshot2C"
	src := editedCopy(t, minikvPath, plantedInRaft...)
	p := playerIn(src, false)
	p.seeds = 2
	for _, c := range []struct{ mistake, test, says string }{
		{"next-floor", snapshot, "does not go back to an earlier entry"},
		{"no-members", cutOff, "knows no members"},
		{"same-timeout", cutOff, "split votes"},
		{"through-pointer", cutOff, "has Next = .* outside its log"},
		{"through-literal", cutOff, "has Next = .* outside its log"},
		{"match-from-log", snapshot, "has Match = .* which lacks the leader's entry"},
		{"no-log-term", cutOff, "builds MsgAppend for peer . with LogTerm = 0"},
		{"votes-uncounted", cutOff, "has 3 of 3 votes in term .* does not lead"},
		{"refusals-count", cutOff, "with 1 of 3 votes"},
		{"not-appended", cutOff, "although it accepts further entries"},
		{"match-kept", cutOff, "still has the matchIndex"},
		{"never-votes", cutOff, "refuses peer . its vote in the new term"},
		{"timer-runs-on", cutOff, "starts an election .* after MsgAppend from its leader"},
		{"quiet-grant", cutOff, "does not reset its election timer"},
		{"refusal-resets", cutOff, "refuses MsgAppend from peer ., but resets its election timer"},
		{"newer-term-ignored", cutOff, "gets a reply of term .* but goes on in term"},
	} {
		t.Run(c.mistake, func(t *testing.T) {
			t.Setenv("MISTAKE", c.mistake)
			_, text := report(t, p, c.test)
			want := regexp.MustCompile(c.says + `.*\n  look at: +` + markedLineIn(t, src, c.mistake) + ` .*\n  in this run: +when peer`)
			// These two are planted in Step, so their handler must not be named as certain.
			guess := c.mistake == "timer-runs-on" || c.mistake == "newer-term-ignored"
			if found := want.FindString(text); found == "" || strings.Contains(found, guessMark) != guess || c.mistake == "newer-term-ignored" && !strings.Contains(found, "(Step)") {
				t.Fatalf("want %s with guess = %t in:\n%s", want, guess, text)
			}
		})
	}
	if passes, text := report(t, p, cutOff); !passes || strings.Count(text, "\n") != 1 {
		t.Errorf("without a mistake:\n%s", text)
	}
}

func TestAStallOfTinyKVLeadsToTheLastTurnThatMatters(t *testing.T) {
	t.Setenv("MISTAKE", "no-snapshot")
	p := minikv()
	p.test = "TestSnapshot2C"
	r := must(p.play(context.Background(), 1, detailed))
	u := r.firstStop().clue.at.turn
	if u.peer.role != "leader" || r.retelling.end-u.begin.Time > settlingTime/10 {
		t.Errorf("it leads to %s, a %s, at %.3f s of %.3f s", u.peer.name, u.peer.role, seconds(u.begin.Time), seconds(r.retelling.end))
	}
	t.Setenv("MISTAKE", "")
	for _, one := range must(p.play(context.Background(), 1, brief)).records {
		if one.Kind == "wrote" {
			t.Fatal("a brief run records lines")
		}
	}
}

func TestALineThatIsFoundByNameIsCalledAGuess(t *testing.T) {
	p := minilab()
	for _, c := range []struct {
		clue  clue
		guess bool
	}{
		{clue{handler: voteHandler}, true},
		{clue{handler: voteHandler, field: voteField}, true},
		{clue{applies: true}, true},
		{clue{handler: "^requestvote$", at: &record{Kind: "arrival"}}, false},
		{clue{stack: []spot{p.lab.sites[0].spot}}, false},
	} {
		var text bytes.Buffer
		f, all := p.describe(&mistake{clue: c.clue}), newTally()
		printFinding(&console{results: &text}, "what went wrong", f)
		cause, _ := all.causeOf(f, "TestA", 1)
		_, column := all.firstCause()
		for _, shown := range []string{text.String(), cause.where(), column, string(all.json())} {
			if !strings.Contains(shown, "raft.go:") || strings.Contains(shown, "guess") != c.guess {
				t.Errorf("want guess = %t in: %s", c.guess, shown)
			}
		}
	}
}
