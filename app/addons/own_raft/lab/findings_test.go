package main

// The rules that passing runs are checked for, and how the command counts what it finds.

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
)

// Each edit of minilab's raft.go acts only if MISTAKE has its name.
var ruleEdits = strings.NewReplacer(
	"rf.votedFor = args.CandidateId // wrong: vote-twice\n\t\trf.heard, reply.VoteGranted = time.Now(), true\n\t\trf.persist()", `if mistake != "vote-not-stored" {
			rf.votedFor = args.CandidateId // wrong: vote-saved-late, candidate-votes
		}
		rf.heard, reply.VoteGranted = time.Now(), true // wrong: vote-not-stored
		if mistake != "vote-saved-late" {
			rf.persist()
		}`,
	"\tlastTerm := rf.termAt(", `if mistake == "refusal-resets" {
		rf.heard = time.Now() // wrong: refusal-resets
	}
	if mistake == "candidate-votes" && rf.state == candidate && args.Term == rf.currentTerm {
		rf.state, rf.votedFor = follower, -1
	}
	lastTerm := rf.termAt(`,
	"= term, -1, follower\n", "= term, -1, follower\nif mistake == \"new-term-resets\" {\nrf.heard = time.Now()\n}\n",
	"\tfor i, e := range args.Entries {", `if mistake == "append-clears-vote" {
		rf.votedFor = -1 // wrong: append-clears-vote
	}
	if mistake == "appends-twice" && len(args.Entries) > 0 && prev < rf.lastIndex() && rf.termAt(prev+1) == args.Entries[0].Term {
		rf.log = append(rf.log, args.Entries...) // wrong: appends-twice
	}
	for i, e := range args.Entries {`,
	"|| rf.currentTerm != args.Term || rf.state != candidate {", `|| rf.currentTerm != args.Term && mistake != "old-vote" || rf.state != candidate { // wrong: old-vote`,
	"Decode(&d)\n", "Decode(&d) // wrong: vote-not-read\nif mistake == \"vote-not-read\" {\nd.Vote = -1\n}\n",
	"\tcase mistake == \"no-back-up\":\n", `case mistake == "x":
		rf.nextIndex[peer] = 1
	case mistake == "fifth-line":
		rf.nextIndex[peer] = max(1, reply.Retry)
		rf.nextIndex[peer] = max(rf.nextIndex[peer], prev+1) // wrong: fifth-line
	case mistake == "no-back-up":
`,
)

var editedMinilab = sync.OnceValue(func() player {
	return playerIn(writeCopy(must(os.MkdirTemp(scratch, "edited")), minilabPath, func(_, text string) string { return ruleEdits.Replace(text) }), false)
})

func TestTheWrongLineComesFirst(t *testing.T) {
	for _, c := range []struct{ mistake, test, says string }{
		{"vote-not-stored", "TestElections3A", "does not store it in votedFor"},
		{"vote-saved-late", "TestElections3A", "before it has saved that vote"},
		{"vote-not-read", "TestElections3A", "has forgotten its vote"},
		{"append-clears-vote", "TestElections3A", "(clears|has forgotten) its vote"},
		{"candidate-votes", "TestPartitions3C", "but it has voted for server"},
		{"refusal-resets", "TestPartitions3C", "but resets its election timer"},
		{"old-vote", "TestPartitions3C", "has arrived late"},
		{"appends-twice", "TestPartitions3C", "a second time"},
		{"fifth-line", "TestBackUp3B", "does not go back"},
	} {
		t.Run(c.mistake, func(t *testing.T) {
			t.Setenv("MISTAKE", c.mistake)
			p := editedMinilab()
			p.seeds = 12
			_, text := report(t, p, c.test)
			if want := regexp.MustCompile(`what went wrong: .*` + c.says + `.*\n  look at: +` + markedLineIn(t, p.lab.src, c.mistake) + `\b`); !want.MatchString(text) {
				t.Fatalf("want %s in:\n%s", want, text)
			}
		})
	}
}

func TestANewTermMayResetTheTimer(t *testing.T) {
	t.Setenv("MISTAKE", "new-term-resets")
	p := editedMinilab()
	p.seeds = 8
	if passes, text := report(t, p, "TestPartitions3C"); !passes || strings.Count(text, "\n") != 1 {
		t.Error(text)
	}
}

func TestTheRuleComesBeforeThePanicThatFollows(t *testing.T) {
	t.Setenv("MISTAKE", "log-not-saved")
	p := playerIn(copyOfMinilab(t, func(_, text string) string {
		return strings.Replace(text, "\tif mistake == \"panic\" {", "\tif rf.commitIndex == 0 && args.PrevLogIndex > 100 {", 1)
	}), false)
	_, text := report(t, p, "TestBackUp3B")
	if !regexp.MustCompile(`what went wrong: .*restarts without entry.*\n.*\n  after that: +your code panics`).MatchString(text) {
		t.Error(text)
	}
}

func TestTermsMayStartAtMinusOneWithoutLabgob(t *testing.T) {
	edits := strings.NewReplacer("disk{Vote: -1, Log: make([]LogEntry, 1)}", "disk{Term: -1, Vote: -1, Log: []LogEntry{{Term: -1}}}", `"6.5840/labgob"`, `labgob "encoding/gob"`)
	p := playerIn(copyOfMinilab(t, func(name, text string) string {
		if strings.HasPrefix(name, "labgob") {
			return ""
		}
		return edits.Replace(text)
	}), false)
	p.test = "TestCrashes3C"
	s := must(p.play(context.Background(), 1, detailed)).retelling
	if verdict, err := checkTrace(t, s.events); err != nil || s.brokenRules() != nil || s.unknown != nil {
		t.Errorf("%s, %v, %v", verdict, s.brokenRules(), s.unknown)
	}
	if !strings.Contains(string(p.lab.traceOf(s.events)), "terms are shown one higher") {
		t.Error("the trace does not say that its terms differ")
	}
}

func TestHeldRepliesChangeOnlyEvenSeeds(t *testing.T) {
	p := minilab()
	p.test = "TestPartitions3C"
	plain := p
	plain.testsOnly = true
	for seed := 1; seed <= 2; seed++ {
		if same := must(p.play(context.Background(), seed, brief)).elapsed == must(plain.play(context.Background(), seed, unrecorded)).elapsed; same != (seed == 1) {
			t.Errorf("seed %d: the same run with -tests-only: %t", seed, same)
		}
	}
}

func tallyOf(t *testing.T, dir string, args ...string) (result tally) {
	cmd := exec.Command(command(), append([]string{"test", "-json", "-trace", t.TempDir()}, args...)...)
	cmd.Dir = dir
	output, _ := cmd.Output()
	if err := json.Unmarshal(output, &result); err != nil || result.ExitCode != cmd.ProcessState.ExitCode() {
		t.Fatalf("%v, exit code %d:\n%s", err, cmd.ProcessState.ExitCode(), output)
	}
	return result
}

func TestAFindingFailsOnlyWithStrict(t *testing.T) {
	t.Setenv("MISTAKE", "vote-not-saved")
	t.Setenv(commandVariable, "no-such-program")
	args := []string{"-run", "Elections|Crashes", "-seeds", "1"}
	got := tallyOf(t, minilabPath, args...)
	if got.ExitCode != exitPasses || got.Findings != 1 || len(got.Causes) != 1 || len(got.Causes[0].Unnoticed) != 2 || len(got.LeftOut) != 1 {
		t.Errorf("%s", got.json())
	}
	args = append(args, "-trace", t.TempDir())
	expectRun(t, minilabPath, exitFails, "\n0 failed seeds, 1 finding\n", append([]string{"test", "-strict"}, args...)...)
	if got := tallyOf(t, minilabPath, append(args, "-strict", "-tests-only")...); got.ExitCode != exitPasses || len(got.Causes) > 0 ||
		!strings.HasPrefix(strings.Join(got.LeftOut, ""), "all findings") {
		t.Errorf("%s", got.json())
	}
	if got := tallyOf(t, t.TempDir()); got.ExitCode != exitCannotRun || got.Error == "" {
		t.Errorf("%s", got.json())
	}
}

func TestOneCauseIsReportedOnce(t *testing.T) {
	t.Setenv("MISTAKE", "log-not-saved")
	got := tallyOf(t, minilabPath, "-run", "BackUp|Crashes", "-seeds", "2")
	if got.FailedSeeds < 2 || got.Findings != 0 || len(got.Causes) != 1 || len(got.Causes[0].Fails) != 2 {
		t.Errorf("%s", got.json())
	}
}

func TestCoreCheckAndTheCampaignEndTheCommand(t *testing.T) {
	checkOnly(t, "snapshot")
	src := copyOfMinilab(t, func(_, text string) string { return lateAndSnapshotEdits.Replace(text) })
	expectRun(t, src, exitPasses, "campaign                         passes 6 seeds", "test", "-run", "3D", "-seeds", "1", "-strict")
	t.Setenv("MISTAKE", "old-vote")
	withRaftarium(t)
	got := tallyOf(t, src, "-run", "3A", "-seeds", "1")
	if got.Findings != 1 || got.Causes[0].Test != "core check" || !strings.HasSuffix(got.Causes[0].Places[0], "(campaign)") || got.SmallCases == 0 ||
		len(got.LeftOut) != 2 || !strings.HasPrefix(got.LeftOut[0], "core check could not check") { // the candidates' small cases, and the campaign
		t.Errorf("%s", got.json())
	}
}

func childrensTime() float64 {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_CHILDREN, &usage)
	return float64(usage.Utime.Nano() + usage.Stime.Nano())
}

// LAB_FOLDER names other labs than minilab: LAB_FOLDER=~/6.5840 go test -run '^$' -bench Checking
func BenchmarkCheckingPassingRuns(b *testing.B) {
	src := minilabPath
	if folder := os.Getenv("LAB_FOLDER"); folder != "" {
		src = must(filepath.Abs(folder))
	}
	spent := map[string]float64{}
	for _, recording := range []string{"", "-tests-only", "", "-tests-only"} {
		cmd := exec.Command(command(), "test", "-seeds", "6", "-trace", b.TempDir(), "-json=true")
		if recording != "" {
			cmd.Args = append(cmd.Args, recording)
		}
		cmd.Dir, cmd.Env = src, append(os.Environ(), commandVariable+"=no-such-program")
		before := childrensTime()
		_ = cmd.Run()
		spent[recording] = childrensTime() - before // the second round counts; the first fills Go's cache
	}
	b.ReportMetric(spent[""]/spent["-tests-only"], "times-the-CPU")
}

func TestWhatCorrectCodeMayDoIsOnlyASuspicion(t *testing.T) {
	for _, c := range []struct {
		behaviour
		findings int
	}{
		{behaviour{Name: "commit-by-majority", Why: "the entry is not committed", TimedOut: true}, 0},
		{behaviour{Name: "refusal-keeps-timer", Why: "nobody leads", TimedOut: true}, 0},
		{behaviour{Name: "compaction", Why: "n1 halts: its program replaces entries, with its answer to call 46"}, 0},
		{behaviour{Name: "conflict", Why: "your n1 keeps another entry 1 than n3 has sent"}, 0},
		{behaviour{Name: "refusal-keeps-timer", Why: "reset the timer when you grant a vote", TimedOut: true}, 1},
		{behaviour{Name: "matching-snapshot", Why: "your n3 commits up to 4", Difference: "commits-too-much"}, 0},
		{behaviour{Name: "split-vote", Why: "n1 has 2 of 2 votes", Difference: "majority-not-leading", TimedOut: true}, 1},
		{behaviour{Name: "late-vote", Why: "n1 leads term 2 with a vote of term 1"}, 1},
	} {
		var printed strings.Builder
		e := examiner{overlay: &overlay{lab: &folder{}}, tally: newTally(), out: &console{results: &printed}}
		e.report("core check", hintFor(c.Name, "", c.Why), "it fails", c.Why, c.proves(), "")
		if len(e.tally.Causes) != c.findings || len(e.tally.Suspicions) != 1-c.findings || !strings.Contains(printed.String(), c.Why) {
			t.Errorf("%s: %s", c.Why, printed.String())
		}
	}
}
