package main

// Mistakes whose harm shows far from their cause. The first thing that lab.go says must be the cause.

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
)

// Pairs of a text in minilab's raft.go and its replacement, in which $0 stands for that text. Each acts only if MISTAKE has its name.
var causeEdits = []string{
	"type LogEntry struct", "func has(name string) bool { return slices.Contains(strings.Fields(mistake), name) }\n\n$0",
	`"slices"`, `$0; "strings"`,
	"\tstate                    int\n", "$0snapshotTerm int\n",
	"command})\n\t\trf.persist()", `command}) // wrong: start-not-saved, anyone-appends
		if !has("start-not-saved") { rf.persist() }`,
	"// wrong: always-truncate\n\t\t\trf.persist()", `// wrong: append-not-saved, keeps-conflict
		if !has("append-not-saved") { rf.persist() }`,
	"rf.termAt(at) != e.Term ||", `rf.termAt(at) != e.Term && !has("keeps-conflict") ||`,
	"rf.currentTerm++\n\trf.state, rf.votedFor, rf.heard = candidate, rf.me, time.Now()\n\trf.persist()", `rf.currentTerm++ // wrong: no-own-vote, election-not-saved
		rf.state, rf.votedFor, rf.heard = candidate, rf.me, time.Now()
		if has("no-own-vote") { rf.votedFor = -1 }
		if !has("election-not-saved") { rf.persist() }
		answers := 0`,
	"\tfree := rf.votedFor < 0 ||", "\tfree := rf.votedFor < 0 && rf.state == follower ||",
	"\t\tgo func() {\n\t\t\treply := RequestVoteReply{}", `if has("late-term") && peer == (rf.me+1)%len(rf.peers) { go rf.askLate(peer); continue }` + "\n$0",
	"func (rf *Raft) becomeLeader", `func (rf *Raft) askLate(peer int) {
		time.Sleep(30 * time.Millisecond)
		rf.mu.Lock()
		args := RequestVoteArgs{Term: rf.currentTerm, CandidateId: rf.me} // wrong: late-term
		args.LastLogIndex, args.LastLogTerm = rf.lastIndex(), rf.termAt(rf.lastIndex())
		rf.mu.Unlock()
		rf.peers[peer].Call("Raft.RequestVote", &args, &RequestVoteReply{})
	}
	$0`,
	"\t\t\tif peer == rf.me || !rf.peers[peer].Call(\"Raft.RequestVote\", &args, &reply) {", `answered := peer != rf.me && rf.peers[peer].Call("Raft.RequestVote", &args, &reply)
		if answers++; !answered || has("last-vote") && answers == len(rf.peers) {`,
	"votes > len(rf.peers)/2 {", `votes > len(rf.peers)/2 || has("few-votes") { // wrong: last-vote, few-votes`,
	"= rf.lastIndex()+1, 0\n", `= rf.lastIndex()+1, rf.matchIndex[peer] // wrong: match-kept
		if !has("match-kept") { rf.matchIndex[peer] = 0 }` + "\n",
	"rf.nextIndex[peer] = rf.matchIndex[peer] + 1", "rf.nextIndex[peer] = min(rf.matchIndex[peer], rf.lastIndex()) + 1",
	"n > rf.commitIndex &&", "$0 n <= rf.lastIndex() &&",
	"= rest, index, snapshot\n", "$0rf.snapshotTerm = term\n",
	"\treply := AppendEntriesReply{}\n", `if has("snapshot-term") && prev == rf.trimmed { args.PrevLogTerm = rf.snapshotTerm }` + "\n$0",
	"Term, Vote, Trimmed int", "SnapshotTerm, $0",
	"disk{rf.currentTerm,", "disk{rf.snapshotTerm, rf.currentTerm,",
	"Decode(&d)\n", "Decode(&d) // wrong: snapshot-term, applied-stays\n",
	"\trf.persister.Save(", `if has("erases-snapshot") && len(rf.log) > 3 {
		rf.persister.Save(b.Bytes(), nil) // wrong: erases-snapshot
		return
	}` + "\n$0",
	"\"Raft.InstallSnapshot\", &args, &reply) {", `"Raft.InstallSnapshot", &args, &reply) || has("ignores-snapshot-reply") { // wrong: ignores-snapshot-reply`,
	"\t\trf.matched(peer, args.LastIncludedIndex)", `$0
		if has("reply-clears-vote") {
			rf.votedFor = -1 // wrong: reply-clears-vote
		}`,
	"rf.state, rf.heard, rf.commitIndex = follower, time.Now(), args.LastIncludedIndex", "rf.state, rf.commitIndex = follower, args.LastIncludedIndex",
	"\tif args.Term == rf.currentTerm && args.LastIncludedIndex", `if args.Term == rf.currentTerm && !has("snapshot-keeps-timer") { rf.heard = time.Now() }` + "\n$0",
	"rf.state, rf.heard = follower, time.Now()", `if rf.state = follower; !has("keeps-timer") { rf.heard = time.Now() }`,
	"// wrong: old-leader", "// wrong: keeps-timer, follower-never-commits",
	"\trf.commitIndex = max(rf.commitIndex, min(", `if has("follower-never-commits") { return }` + "\n$0",
	"!= args.PrevLogTerm {", `!= args.PrevLogTerm && !(has("empty-skips-check") && len(args.Entries) == 0) { // wrong: empty-skips-check`,
	"rf.currentTerm, rf.votedFor, rf.state = term, -1, follower", `rf.currentTerm, rf.state = term, follower // wrong: vote-kept
		if !has("vote-kept") { rf.votedFor = -1 }`,
	"rf.trim(args.LastIncludedIndex, args.LastIncludedTerm, args.Data)", `if has("install-not-saved") {
			rf.log, rf.trimmed, rf.snapshot = []LogEntry{{Term: args.LastIncludedTerm}}, args.LastIncludedIndex, args.Data // wrong: install-not-saved
			return
		}` + "\n$0",
	"rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex())}, 1", `$0
		if has("asks-with-length") {
			args.LastLogIndex = len(rf.log) - 1 // wrong: asks-with-length
		}`,
	"\t\trf.matched(peer, prev+len(args.Entries))", `$0
		if has("next-adds") {
			rf.nextIndex[peer] += len(args.Entries) // wrong: next-adds
		}`,
	"// wrong: late-goroutine", `
		if has("no-entries") {
			args.Entries = nil // wrong: no-entries
		}
		if has("no-commit-index") {
			args.LeaderCommit = 0 // wrong: no-commit-index
		}`,
	"\tif rf.state == leader {", `if rf.state == leader || has("anyone-appends") {`,
	"go rf.replicate(peer, term)\n", `$0if has("heartbeats-apart") && peer != rf.me {
			rf.mu.Lock()
			beat := AppendEntriesArgs{term, rf.lastIndex(), rf.termAt(rf.lastIndex()), 0, nil}
			if rf.leadsIn(term) { go rf.peers[peer].Call("Raft.AppendEntries", &beat, &AppendEntriesReply{}) }
			rf.mu.Unlock()
		}` + "\n",
	"\t\ttime.Sleep(timeout)", `if has("same-timeout") { timeout = time.Until(time.Now().Truncate(time.Second).Add(time.Second)); rf.heard = time.Time{} }` + "\n$0",
	"if rf.lastApplied < rf.trimmed {", `if rf.lastApplied < rf.trimmed && !has("applied-stays") {`,
	"func (rf *Raft) ticker() {", `$0 // wrong: no-timer, same-timeout
		if has("no-timer") { return }`,
	"&args, &reply)\n\trf.mu.Lock()\n", `&args, &reply) // wrong: ignores-term
		rf.mu.Lock()
		if has("ignores-term") && reply.Term > term { return }` + "\n",
}

const causeTests = `
// The leader restarts with nothing but a snapshot, and is elected again.
func TestRestartsAtASnapshot3D(t *testing.T) {
	c := newCluster(t, 3, 1)
	c.one(1)
	for i := range 3 {
		c.restart(i)
	}
	c.one(2)
}

// A new leader's first request has no entries, and meets a longer log of an older term.
func TestHeartbeatMeetsConflict3B(t *testing.T) {
	c := newCluster(t, 3, 0)
	old := c.checkOneLeader()
	c.connect(old, false)
	c.propose(1)
	c.propose(2)
	c.one(3)
	c.restart(c.checkOneLeader())
	c.checkOneLeader()
	c.connect(old, true)
	time.Sleep(time.Second)
	c.one(4)
}

// The old leader reaches the others, but hears only their replies.
func TestOneWayBack3A(t *testing.T) {
	c := newCluster(t, 3, 0)
	old := c.checkOneLeader()
	c.connect(old, false)
	c.net.Enable(c.end(old, c.checkOneLeader()), true)
	time.Sleep(time.Second)
}

// Server 0 hears nothing but replies, and server 2 is many terms ahead.
func TestCandidateIsBehind3A(t *testing.T) {
	c := newCluster(t, 3, 0)
	c.connect(2, false)
	time.Sleep(5 * time.Second)
	c.crash(1)
	c.restart(0)
	c.net.Enable(c.end(0, 2), true)
	time.Sleep(2 * time.Second)
}

func TestIdle3A(t *testing.T) {
	newCluster(t, 3, 0)
	time.Sleep(3 * time.Second)
}

func TestTwoServers3A(t *testing.T) { newCluster(t, 2, 0).checkOneLeader() }
`

var causesLab = sync.OnceValue(func() player {
	return playerIn(writeCopy(must(os.MkdirTemp(scratch, "causes")), minilabPath, func(name, text string) string {
		for i := 0; name == "raft1/raft.go" && i < len(causeEdits); i += 2 {
			old := causeEdits[i]
			if strings.Count(text, old) != 1 {
				panic("minilab does not have this exactly once: " + old)
			}
			text = strings.Replace(text, old, strings.ReplaceAll(causeEdits[i+1], "$0", old), 1)
		}
		if name == "raft1/raft_test.go" {
			return text + causeTests
		}
		return text
	}), false)
})

var firstCause = regexp.MustCompile(`(?:what went wrong|possible cause): +(.*)\n(?:  look at: +(\S+))?`)

func TestTheFirstThingSaidIsTheCause(t *testing.T) {
	for _, c := range []struct{ mistake, test, says string }{
		{"start-not-saved", "TestBackUp3B", "restarts without entry .* counted its own copy .* call persist"},
		{"late-term", "TestCandidateIsBehind3A", "asks for votes in term .* in which it is no candidate"},
		{"no-own-vote", "TestElections3A", "starts an election .* does not set votedFor to itself"},
		{"snapshot-term", "TestRestartsAtASnapshot3D", "contradicts its own log.* its restart at .* has lost the term of its snapshot"},
		{"ignores-snapshot-reply snapshot-keeps-timer", "TestSnapshots3D", "has acknowledged the snapshot .* again and again"},
		{"last-vote", "TestTwoServers3A", "has 2 of 2 votes .* and does not lead"},
		{"match-kept", "TestPartitions3C", "is elected in term .* still has the matchIndex"},
		{"empty-skips-check", "TestHeartbeatMeetsConflict3B", "although it lacks the previous entry"},
		{"reply-clears-vote", "TestSnapshots3D", "clears its vote"},
		{"append-not-saved", "TestHeartbeatMeetsConflict3B", "(acknowledges|restarts without) entry .* call persist"},
		{"election-not-saved", "TestTwoServers3A", "before it has saved its own vote"},
		{"install-not-saved", "TestSnapshots3D", "acknowledges the snapshot .* before it has saved it"},
		{"asks-with-length", "TestSnapshots3D", "contradicts its own log: it ends at entry"},
		{"next-adds", "TestBackUp3B", "sets the nextIndex .* outside its log"},
		{"applied-stays", "TestRestartsAtASnapshot3D", "its lastApplied stays at 0"},
		{"no-timer", "TestTwoServers3A", "starts no election"},
		{"no-entries", "TestBackUp3B", "but does not send it entry 1"},
		{"no-commit-index", "TestBackUp3B", "still has LeaderCommit 0"},
		{"anyone-appends", "TestHeartbeatMeetsConflict3B", "although it does not lead"},
		{"ignores-snapshot-reply heartbeats-apart", "TestSnapshots3D", "has acknowledged the snapshot .* again and again"},
		{"same-timeout", "TestTwoServers3A", "split votes in"},
		{"few-votes", "TestPartitions3C", "with 2 of 5 votes"},
		{"keeps-conflict", "TestHeartbeatMeetsConflict3B", "does not have that entry afterwards"},
		{"erases-snapshot", "TestSnapshots3D", "without its snapshot"},
		{"keeps-timer", "TestIdle3A", "must reset the election timer"},
		{"vote-kept", "TestElections3A", "has kept its vote"},
		{"ignores-term", "TestOneWayBack3A", "gets a reply of term .* but goes on in term"},
		{"follower-never-commits", "TestBackUp3B", "but does not commit entry 1"},
	} {
		t.Run(c.mistake, func(t *testing.T) {
			t.Setenv("MISTAKE", c.mistake)
			p := causesLab()
			p.seeds = 6
			_, text := report(t, p, c.test)
			line, first := markedLineIn(t, p.lab.src, strings.Fields(c.mistake)[0]), firstCause.FindStringSubmatch(text)
			if first == nil || !regexp.MustCompile(c.says).MatchString(first[1]) || first[2] != line || !strings.Contains(text, "debug -run "+c.test+" -seed ") {
				t.Fatalf("want %q at %s first, and the debugger's command, in:\n%s", c.says, line, text)
			}
		})
	}
}

// Without a mistake, the field snapshotTerm is still lost at each restart. But nobody reads it.
func TestTheEditedLabIsCorrectWithoutAMistake(t *testing.T) {
	t.Setenv("MISTAKE", "heartbeats-apart") // that is a design, and no mistake
	p := causesLab()
	p.seeds = 4
	for _, test := range p.suite.tests {
		if passes, text := report(t, p, test); !passes || strings.Count(text, "\n") != 1 {
			t.Error(text)
		}
	}
}

func traceOfMistake(t *testing.T, mistake string) string {
	t.Setenv("MISTAKE", mistake)
	p := causesLab()
	p.seed, p.trace = 1, filepath.Join(t.TempDir(), "run.jsonl")
	report(t, p, "TestSnapshots3D")
	return p.trace
}

func TestTheTraceShowsWhatTheFindingSays(t *testing.T) {
	trace := traceOfMistake(t, "reply-clears-vote")
	if verdict, _ := raftarium(t, "view", "--check", trace); !regexp.MustCompile(`violated: monotonic.*the vote of server . for server . in term \d+ is gone`).MatchString(verdict) {
		t.Error(verdict)
	}
	// Another server may act between the reply and the cleared vote, so the cause must link them.
	lines := string(must(os.ReadFile(trace)))
	cleared := regexp.MustCompile(`"vote":-1.*"cause":(\d+).*\n.*A rule is broken: .* clears its vote`).FindStringSubmatch(lines)
	if cleared == nil {
		t.Error("the bookmark does not follow the cleared vote")
	} else if !regexp.MustCompile(`"kind":"receive".*"snapshot-reply".*"id":` + cleared[1] + `\b`).MatchString(lines) {
		t.Errorf("the cause of the cleared vote is line %s, which is no reply to a snapshot", cleared[1])
	}
	trace = traceOfMistake(t, "ignores-snapshot-reply")
	hits, _ := raftarium(t, "explain", trace, "--hits", "difference", "--json")
	event := regexp.MustCompile(`\d+`).FindString(hits)
	if step, _ := raftarium(t, "explain", trace, "--at", "event:"+event); !strings.Contains(step, "has acknowledged the snapshot") {
		t.Error(hits, step)
	}
}

func TestABehaviourThatWasNotCheckedHasItsNameAndNoLine(t *testing.T) {
	var printed strings.Builder
	e := examiner{tally: newTally(), out: &console{results: &printed}}
	e.reportUnchecked([]behaviour{{Text: "it holds", Holds: true}, {Text: "a title", Why: "not checked: n1 stepped down", Checked: new(bool)}})
	if printed.String() != "  not checked:      “a title”: n1 stepped down\n" || len(e.tally.LeftOut) != 1 || len(e.tally.Causes) != 0 {
		t.Error(printed.String())
	}
}
