package main

// A report about TinyKV claims no more than its run shows, and leaves out no kind of failure.

import (
	"bytes"
	"context"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

const testsOfDoubt = `
func TestWaits(t *testing.T) { start(); time.Sleep(3 * time.Second); panic("request timeout") }
func TestWaitsBriefly(t *testing.T) { start(); time.Sleep(800 * time.Millisecond); panic("request timeout") }
func TestEndsInTwoWays(t *testing.T) {
	start().put("a")
	panic(fmt.Sprintf([]string{"key k%d is lost", "region %d is stale"}[rand.Intn(2)], rand.Intn(1000)))
}
`

func TestAReportAboutTinyKVClaimsOnlyWhatTheRunShows(t *testing.T) {
	const tests = "kv/test_raftstore/store_test.go"
	p := playerIn(editedCopy(t, minikvPath,
		labEdit{tests, `"fmt"`, `"fmt"; "math/rand"`},
		labEdit{tests, "func TestSnapshot2C", testsOfDoubt + "func TestSnapshot2C"},
		labEdit{minikvRaft, "\t\tr.toOthers(r.sendAppend)\n", "if Mistake != \"silent\" {\nr.toOthers(r.sendAppend)\n}\n"},
		plantedAfter("\t\t\tr.handleAppendEntries(m)", "impatient", "r.Term++; r.send(pb.Message{MsgType: pb.MessageType_MsgAppendResponse, To: m.From, Reject: true})"),
		labEdit{minikvRaft, "\treturn &RawNode{r}", "if Mistake == \"tie\" {\nr.timeout = 10\n}\nreturn &RawNode{r}"},
		labEdit{"kv/raftstore/peer.go", "\tdisk.stored = ready.Stored\n",
			"disk.stored = ready.Stored\nif len(ready.Messages) > 0 && raft.Mistake == \"tie\" {\ntime.Sleep(20 * time.Millisecond)\n}\n"},
		plantedAfter("p := r.Prs[m.From]", "panics", "r.RaftLog.from(1000)")), false)
	p.seeds = 1
	for _, c := range []struct{ mistake, test, says string }{
		{"silent", "TestWaits", `no leader lasts: peer . has sent no heartbeats`},
		{"impatient", "TestWaits", `no leader lasts: peer . has deposed peer .`},
		{"tie", "TestWaitsBriefly", `1 election had no winner.*also happens to correct code\n  see the run`},
		{"panics", "TestWaits", `\nCause 1, at raft/raft.go:\d+ \(handleAppendResponse\) \(a guess\): your code panics`},
	} {
		t.Setenv("MISTAKE", c.mistake)
		var text bytes.Buffer
		p.test, p.tally = c.test, newTally()
		must(p.playAndReport(context.Background(), &console{results: &text}))
		p.tally.printCauses(&console{results: &text})
		if !regexp.MustCompile(c.says).Match(text.Bytes()) {
			t.Errorf("want %s in:\n%s", c.says, &text)
		}
	}

	t.Setenv("MISTAKE", "")
	p.seeds, p.trace = 8, filepath.Join(t.TempDir(), "run.jsonl")
	if _, text := report(t, p, "TestEndsInTwoWays"); strings.Count(text, " fails: ") != 1 {
		t.Errorf("without -all:\n%s", text)
	}
	p.all = true
	_, bySeeds := report(t, p, "TestEndsInTwoWays")
	if traces := must(filepath.Glob(filepath.Dir(p.trace) + "/*")); len(traces) != 2 {
		t.Errorf("each failure needs its own trace: %v", traces)
	}
	var byBudget bytes.Buffer
	p.test, p.tally = "TestEndsInTwoWays", newTally()
	must(0, playWithin(context.Background(), []*player{&p}, time.Now().Add(time.Hour), &console{results: &byBudget}))
	for _, text := range []string{bySeeds, byBudget.String()} {
		if strings.Count(text, "fails: panic: key k") != 1 || strings.Count(text, "fails: panic: region ") != 1 {
			t.Errorf("with -all:\n%s", text)
		}
	}
}
