package main

// Proves that each behaviour of `core check --lab` meets its situation: it must catch a mistake in minilab.

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// These edits come after lateAndSnapshotEdits. Each acts only if MISTAKE has its name. $0 is the old text.
var behaviourEdits = [][2]string{
	// Elections.
	{"votes > len(rf.peers)/2 {", `mistake == "half-elects" && 2*votes >= len(rf.peers) ||
		mistake != "never-leads" && (mistake != "needs-all-votes" || votes == len(rf.peers)) &&
		(mistake != "last-vote-ignored" || answers < len(rf.peers)-1) && $0`},
	{"args, votes := ", "answers := 0\n$0"},
	{"if rf.see(reply.Term); !reply.VoteGranted", "answers++\n$0"},
	{"func (rf *Raft) see(term int) {", `$0
		if mistake == "vote-never-cleared" { defer func(vote int) { rf.votedFor = vote }(rf.votedFor) }`},
	{"time.Sleep(timeout)", `if mistake == "long-timeout" { timeout *= 20 }; $0`},
	{"time.Since(rf.heard) >= timeout", `$0 && (mistake != "one-election" || rf.state == follower)`},
	{"rf.state, rf.heard = follower, time.Now()", `if mistake == "heartbeat-clears-vote" { rf.votedFor = -1 }
		if mistake != "timer-runs-on" && (mistake != "stays-candidate" || rf.state != candidate) { $0 }`},
	// The log.
	{"len(rf.log) < 50", `$0 && mistake != "cuts-at-every-request"`},
	{"for i, e := range args.Entries {", `if mistake == "cuts-at-every-request" { rf.log = rf.log[:prev+1-rf.trimmed] }; $0`},
	{"rf.termAt(prev) != args.PrevLogTerm", `$0 && (mistake != "heartbeat-unchecked" || len(args.Entries) > 0)`},
	{"slices.Sort(match)", `$0
		if mistake == "half-commits" { match = match[1-len(match)%2:] }
		if mistake == "needs-all-copies" { match = match[:1] }
		if mistake == "never-commits" { return }`},
	{"reply := AppendEntriesReply{}", `$0; if mistake == "sends-once" { rf.nextIndex[peer] = rf.lastIndex() + 1 }`},
	{`case mistake == "no-back-up"`, `$0, mistake == "sends-once"`},
	{"rf.nextIndex[peer], rf.matchIndex[peer] = rf.lastIndex()+1, 0", `if mistake == "keeps-match" { rf.nextIndex[peer] = rf.lastIndex() + 1 } else { $0 }`},
	// Restarts and snapshots.
	{"go rf.ticker()", `if mistake == "restart-commits" { rf.commitIndex = rf.lastIndex() }
		if mistake == "offset-not-restored" { rf.trimmed = 0 }; $0`},
	{"rf.trim(index, rf.termAt(index), snapshot)", "$0\nif mistake == \"snapshot-of-now\" {\nrf.log[0].Term = rf.currentTerm\n}"},
	{"if index > rf.trimmed", `$0 && mistake != "never-trims"`},
	{"rf.matched(peer, args.LastIncludedIndex)", `if mistake != "snapshot-reply-ignored" { $0 }`},
	{"args.LastIncludedIndex > rf.commitIndex", `$0 || mistake == "compares-snapshots" && args.LastIncludedIndex > rf.trimmed`},
	{`mistake == "drops-all"`, `$0 || mistake == "compares-snapshots" && applied`},
	{"reply *InstallSnapshotReply) {", "$0\napplied := args.LastIncludedIndex <= rf.commitIndex"},
	{"args.LastIncludedTerm, args.Data)", `$0; if mistake == "snapshot-not-kept" { rf.snapshot = nil }`},
	// A leader steps down after half a second without replies from a majority, or wrongly at a refusal.
	{"type Raft struct {", "$0\nreplied [9]time.Time"},
	{"func (rf *Raft) becomeLeader() {", `func (rf *Raft) checkQuorum() {
			silent := 0
			for peer := range rf.peers { if peer != rf.me && time.Since(rf.replied[peer]) > time.Second/2 { silent++ } }
			if mistake == "check-quorum" && 2*silent >= len(rf.peers) { rf.state = follower }
		}
		$0
		for peer := range rf.peers { rf.replied[peer] = time.Now() }`},
	{"if peer == rf.me {", "$0\nrf.checkQuorum()"},
	{"switch rf.see(reply.Term); {", `if answered { rf.replied[peer] = time.Now() }
		if mistake == "resigns-at-refusal" && answered && !reply.Success { rf.state = follower }; $0`},
}

type caughtMistake struct{ behaviour, mistake, difference, says string }

var caughtMistakes = []caughtMistake{
	{"election", "never-leads", "", "does not count them"},
	{"majority", "half-elects", "leads-without-majority", "with the votes of n1 n2 alone"},
	{"majority", "needs-all-votes", "", "three of four"},
	{"one-vote", "vote-twice", "second-vote", "I already voted for n1"},
	{"one-vote", "candidate-votes", "second-vote", "I already voted"},
	{"newer-term", "vote-never-cleared", "vote-refused", "refuses"},
	{"timeout", "long-timeout", "", "nobody leads after five seconds"},
	{"heartbeat", "timer-runs-on", "needless-election", "kept arriving"},
	{"vote-lasts", "heartbeat-clears-vote", "second-vote", "I already voted for n1"},
	{"gives-in", "stays-candidate", "needless-election", "still starts another election"},
	{"split-vote", "one-election", "", "after a split vote"},
	{"split-vote", "last-vote-ignored", "majority-not-leading", "^n. has received 2 of 2 votes .* has not led .* after a split vote$"},
	{"late-vote", "old-vote", "leads-without-majority", "leads term 2"},
	{"write", "never-commits", "majority-not-committed", "once a majority holds it"},
	{"commit-by-majority", "half-commits", "commits-without-majority", "waits for a majority"},
	{"catch-up", "sends-once", "refused-again", "has not gone back"},
	{"catch-up", "needs-all-copies", "majority-not-committed", "two of three servers commit nothing"},
	{"catch-up", "apply-in-goroutines", "", "to applyCh, but the next one is"},
	{"conflict", "no-back-up", "refused-again", "go back to an earlier entry"},
	{"conflict", "heartbeat-unchecked", "append-accepted", "accepts"},
	{"conflict", "resigns-at-refusal", "", "n1 does not get the new entries"},
	{"old-leader", "old-leader", "old-term-accepted", "your n3"},
	{"complete-log", "no-log-check", "vote-for-older-log", "is older than mine"},
	{"earlier-terms", "commit-old-term", "commits-old-term", "by counting"},
	{"late-append", "always-truncate", "wrong-log-end", "log ends at 2"},
	{"late-append", "cuts-at-every-request", "wrong-log-end", "log ends at [12]"},
	{"refusal-keeps-timer", "refusal-resets", "", "not when you refuse one"},
	{"late-acknowledgement", "old-reply", "match-unacknowledged", "has not acknowledged"},
	{"late-acknowledgement", "keeps-match", "match-outlived", "still has match 1"},
	{"earlier-terms", "match-too-high", "match-unacknowledged", "waits for a majority"},
	{"vote-survives", "vote-not-saved", "second-vote", "I already voted for n1"},
	{"log-survives", "log-not-saved", "", "restarts without entry 1"},
	{"restart-applies", "restart-commits", "", "no leader has committed"},
	{"compaction", "offset-not-restored", "", "n2 restarts from its snapshot"},
	{"compaction", "snapshot-of-now", "", "gives its snapshot the term 2, but its last entry has term 1"},
	{"snapshot", "never-trims", "", "must drop the entries"},
	{"snapshot", "no-install", "", "does not save the snapshot"},
	{"snapshot", "snapshot-reply-ignored", "snapshot-again", "has sent it 5 more times"},
	{"old-snapshot", "any-snapshot", "", "a snapshot that it already has"},
	{"matching-snapshot", "drops-all", "", "keep the entries after it"},
	{"applied-snapshot", "compares-snapshots", "", "that it has applied already"},
	{"conflicting-snapshot", "keeps-conflict", "", "drop the whole log"},
	{"vote-after-snapshot", "empty-log-votes", "vote-for-older-log", "your n3 votes for n4"},
	{"snapshot-passed-on", "snapshot-not-kept", "", "without its snapshot"},
}

// A checkLine is a line of `core check --json`.
type checkLine struct {
	Name, Why, Difference string
	Holds                 bool
	Checked               *bool
}

// A plantedCore is the program of a minilab with all edits.
type plantedCore string

func buildPlantedCore(t *testing.T) plantedCore {
	return plantedCore(coreOf(copyOfMinilab(t, func(name, text string) string {
		if filepath.Base(name) != "raft.go" {
			return text
		}
		text = lateAndSnapshotEdits.Replace(text)
		for _, edit := range behaviourEdits {
			if n := strings.Count(text, edit[0]); n != 1 {
				t.Fatalf("minilab has %q %d times", edit[0], n)
			}
			text = strings.Replace(text, edit[0], strings.ReplaceAll(edit[1], "$0", edit[0]), 1)
		}
		return text
	})))
}

// check returns the behaviours that do not hold. It also tests the exit code.
func (core plantedCore) check(t *testing.T, mistake string, options ...string) (failed, unchecked []checkLine) {
	t.Setenv("MISTAKE", mistake)
	output, exit := raftarium(t, append([]string{"core", "check", "--lab", "--json", string(core)}, options...)...)
	for _, text := range strings.Split(strings.TrimSpace(output), "\n") {
		var line checkLine
		switch err := json.Unmarshal([]byte(text), &line); {
		case err != nil:
			t.Fatalf("%s: %s", mistake, output)
		case line.Checked != nil:
			unchecked = append(unchecked, line)
		case !line.Holds:
			failed = append(failed, line)
		}
	}
	if (exit != nil) != (failed != nil) {
		t.Errorf("%s: %v after:\n%s", mistake, exit, output)
	}
	return failed, unchecked
}

func TestEachBehaviourHasAMistake(t *testing.T) {
	output, _ := raftarium(t, "core", "check", "--lab", "--only", "unknown", "my-raft")
	_, names, _ := strings.Cut(strings.TrimSpace(output), "--only expects one of ")
	for _, name := range strings.Split(names, ", ") {
		if !strings.HasPrefix(name, "small-") && !slices.ContainsFunc(caughtMistakes, func(c caughtMistake) bool { return c.behaviour == name }) {
			t.Errorf("no mistake proves the behaviour %q", name)
		}
	}
}

func TestBehavioursOnPlantedMistakes(t *testing.T) {
	raftarium(t, "--version")
	core := buildPlantedCore(t)
	t.Run("EachMistakeFailsItsBehaviour", core.failsForEachMistake)
	t.Run("HarmlessChangesHold", core.holdsWithHarmlessChanges)
	t.Run("AMissedSituationIsNotChecked", core.leavesMissedSituationsUnchecked)
	t.Run("ALaterPartNamesTheFailedBasis", core.namesTheFailedBasis)
	t.Run("AWronglyEmptiedLogHalts", core.haltsWithAnEmptiedLog)
}

func (core plantedCore) failsForEachMistake(t *testing.T) {
	panics := caughtMistake{"complete-log", "panic", "", "panic at " + filepath.Base(markedLine(t, "panic"))}
	plantedCore(minilabCore()).catches(t, panics) // the edits move the lines
	for _, c := range caughtMistakes {
		core.catches(t, c)
	}
}

func (core plantedCore) catches(t *testing.T, c caughtMistake) {
	failed, unchecked := core.check(t, c.mistake, "--only", c.behaviour)
	if len(failed) != 1 || failed[0].Name != c.behaviour || failed[0].Difference != c.difference || !regexp.MustCompile(c.says).MatchString(failed[0].Why) {
		t.Errorf("want %q; failed: %v; not checked: %v", c, failed, unchecked)
	}
}

// partIfShort returns the options that keep a short test to one part. The long tests check all parts.
func partIfShort(part string) []string {
	if testing.Short() {
		return []string{"--part", part}
	}
	return nil
}

func (core plantedCore) holdsWithHarmlessChanges(t *testing.T) {
	for harmless, part := range map[string]string{"new-term-resets": "3A", "empty-snapshot": "3D"} { // etcd does the first, too
		if failed, unchecked := core.check(t, harmless, partIfShort(part)...); failed != nil || unchecked != nil {
			t.Errorf("%s: failed: %v; not checked: %v", harmless, failed, unchecked)
		}
	}
}

func (core plantedCore) leavesMissedSituationsUnchecked(t *testing.T) {
	expect := func(mistake, why string, options ...string) {
		failed, unchecked := core.check(t, mistake, options...)
		differs := func(line checkLine) bool { return !strings.HasPrefix(line.Why, "not checked: "+why) }
		if failed != nil || unchecked == nil || slices.ContainsFunc(unchecked, differs) {
			t.Errorf("%s: failed: %v; not checked: %v", mistake, failed, unchecked)
		}
	}
	expect("check-quorum", "n1 stepped down when it heard no majority", partIfShort("3D")...)
	expect("never-trims", "n2 sends n4 no snapshot", "--only", "compaction")
}

func (core plantedCore) namesTheFailedBasis(t *testing.T) {
	for _, c := range []struct{ mistake, part, basis string }{
		{"never-leads", "3B", "election"}, {"never-commits", "3C", "write"}, {"needs-all-copies", "3D", "catch-up"},
	} {
		if failed, unchecked := core.check(t, c.mistake, "--part", c.part); len(failed) != 1 || failed[0].Name != c.basis || unchecked == nil {
			t.Errorf("%s: failed: %v; not checked: %v", c.mistake, failed, unchecked)
		}
	}
}

func (core plantedCore) haltsWithAnEmptiedLog(t *testing.T) {
	const lateHeartbeat = "nodes 3\nnetwork perfect\ncampaign n1\nuntil in-flight append n1->n2 >= 1\ndelay append n1->n2 12\nput x 1 via n1\ntick 20\n"
	scenario := filepath.Join(t.TempDir(), "a.scenario")
	_ = os.WriteFile(scenario, []byte(lateHeartbeat), 0o644)
	t.Setenv("MISTAKE", "cuts-at-every-request")
	if output, err := raftarium(t, "run", scenario, "--core", string(core)); err == nil || !strings.Contains(output, "server 1 removes all its entries") {
		t.Error(output)
	}
}
