package main

// Runs minilab as a core in Raftarium. RAFTARIUM names the program.

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"
)

func coreOf(src string) string {
	program := filepath.Join(must(os.MkdirTemp(scratch, "core")), "my-raft")
	cmd := exec.Command(command(), "core", "-o", program)
	cmd.Dir = src
	if output, err := cmd.CombinedOutput(); err != nil {
		panic(string(output))
	}
	return program
}

var minilabCore = sync.OnceValue(func() string { return coreOf(minilabPath) })

func raftarium(t *testing.T, args ...string) (string, error) {
	if os.Getenv("RAFTARIUM") == "" {
		t.Skip("RAFTARIUM does not name the program")
	}
	output, err := exec.Command(os.Getenv("RAFTARIUM"), args...).CombinedOutput()
	return string(output), err
}

func TestCorrectCodeHoldsAsACoreWithTheSameOutputEachTime(t *testing.T) {
	for says, args := range map[string][]string{
		"31 of 31 behaviours hold": {"core", "check", "--lab", minilabCore()},
		`"done":"yes"`:             {"run", "testdata/core.scenario", "--core", minilabCore(), "--state"},
	} {
		first, err := raftarium(t, args...)
		if err != nil || !strings.Contains(first, says) {
			t.Fatalf("%v: %v\n%s", args, err, first)
		}
		if args[0] == "core" && testing.Short() { // one part shows that the output repeats
			args = append(args, "--part", "3A")
			first, _ = raftarium(t, args...)
		}
		for i := 1; i < setting("LAB_REPEATS", 2); i++ {
			if again, _ := raftarium(t, args...); again != first {
				t.Fatalf("%v, first:\n%s\nthen:\n%s", args, first, again)
			}
		}
	}
}

func TestAnEventLeadsToItsLinesAndIntoDelve(t *testing.T) {
	folder := t.TempDir()
	program, scenario := minilabCore(), filepath.Join(folder, "a.scenario")
	_ = os.WriteFile(scenario, []byte("nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\ncampaign n2\nuntil term n3 = 2\n"), 0o644)
	listing, _ := raftarium(t, "explain", scenario, "--core", program, "--source", minilabPath)
	if !regexp.MustCompile(`(?s)func \(rf \*Raft\) RequestVote.*\[it took the lock here].*\[it wrote to its disk here]`).MatchString(listing) {
		t.Errorf("the handler of the vote is not listed:\n%s", listing)
	}

	way := wayToDebugger(t, folder, program)
	if screen := way.inTerminal("print rf.currentTerm\nprint args.Term"); !regexp.MustCompile(`(?s)\(\*Raft\)\.RequestVote\(\).*\(dlv\) 1\n\(dlv\) 2\n`).MatchString(screen) {
		t.Errorf("Delve does not stop at n3 in term 1, before the vote of term 2:\n%s\n%s", way.Command, screen)
	}
	if before, line := way.inEditor(t); !strings.Contains(before, ") RequestVote(") {
		t.Errorf("the editor stops at %s", line)
	}
}

// Each edit of minilab's raft.go acts only if MISTAKE has its name.
var lateAndSnapshotEdits = strings.NewReplacer(
	"|| rf.currentTerm != args.Term ||", `|| rf.currentTerm != args.Term && mistake != "old-vote" ||`,
	"case !answered || !rf.leadsIn(term):", `case !answered || !rf.leadsIn(term) && (mistake != "old-reply" || rf.state != leader):`,
	"\tlastTerm := rf.termAt(", "\tif mistake == \"refusal-resets\" {\nrf.heard = time.Now()\n}\nlastTerm := rf.termAt(",
	"= term, -1, follower\n", "= term, -1, follower\nif mistake == \"new-term-resets\" {\nrf.heard = time.Now()\n}\n",
	"args.LastIncludedIndex > rf.commitIndex {", `mistake != "no-install" && (args.LastIncludedIndex > rf.commitIndex || mistake == "any-snapshot") {`,
	"\t\trf.trim(args.LastIncludedIndex,", "if mistake == \"drops-all\" || mistake == \"any-snapshot\" {\nrf.log = rf.log[:1]\n}\nrf.trim(args.LastIncludedIndex,",
	"\tcase mistake == \"no-back-up\":", "case mistake == \"empty-snapshot\" && reply.Retry == 1:\nrf.nextIndex[peer] = 0\ncase mistake == \"no-back-up\":",
	"&& rf.termAt(index) == term {", `&& (rf.termAt(index) == term || mistake == "keeps-conflict") {`,
	"\tfree := rf.votedFor", "if mistake == \"candidate-votes\" && rf.state == candidate {\nrf.state, rf.votedFor = follower, -1\n}\n"+
		"fresh = fresh || len(rf.log) == 1 && mistake == \"empty-log-votes\"\nfree := rf.votedFor",
)

func TestACampaignSparesCorrectCodeAndFindsAMistake(t *testing.T) {
	if output, err := raftarium(t, "fuzz", "--seeds", "1..6", "--core", minilabCore()); err != nil {
		t.Error(output)
	}
	t.Setenv("MISTAKE", "no-log-check")
	if output, err := raftarium(t, "fuzz", "--seeds", "1..20", "--core", minilabCore()); err == nil || !strings.Contains(output, "--core '"+minilabCore()+"'") {
		t.Error(output)
	}
}

func TestCorrectCodeHasNoDifferenceAsACoreOrAsATrace(t *testing.T) {
	const tests = "../../../../build/dev/differences_tests"
	if _, err := os.Stat(tests); err != nil || testing.Short() {
		t.Skip("it runs at night, once differences_tests is built")
	}
	traces := t.TempDir()
	record := exec.Command(command(), "test", "-seed", "1", "-trace", traces)
	record.Dir = minilabPath
	if output, err := record.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	check := exec.Command(tests, "--gtest_filter=CorrectCode.ACore*")
	check.Env = append(os.Environ(), "RAFTARIUM_CORE="+minilabCore(), "RAFTARIUM_TRACES="+traces, "RAFTARIUM_SEEDS=5")
	if output, err := check.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, output)
	}
}

func TestALockThatIsNeverReleasedHaltsTheCore(t *testing.T) {
	core := coreOf(copyOfMinilab(t, func(_, text string) string {
		return strings.Replace(text, "\tdefer rf.mu.Unlock()\n\tif rf.state == leader {", "\tif rf.state == leader {", 1)
	}))
	output, _ := raftarium(t, "run", "testdata/core.scenario", "--core", core)
	if !strings.Contains(output, "it took the lock at "+filepath.Base(markedLine(t, "no-unlock"))) {
		t.Error(output)
	}
}

func TestTheCoreWritesOnlyItsProgram(t *testing.T) {
	src := copyOfMinilab(t, unchanged)
	before := len(filesIn(src))
	expectRun(t, src, exitPasses, "raftarium --core ./my-raft", "core", "-debug")
	if after := filesIn(src); len(after) != before+1 || after["my-raft"] == "" {
		t.Errorf("%d files, and then %d", before, len(after))
	}
	expectRun(t, src, exitCannotRun, "write -o mine", "core", "mine")
	expectRun(t, src, exitCannotRun, "raft1 is a folder", "core", "-o", "raft1")
}

// go vet needs the package's folder to exist.
func TestTheAddedFilesPassVet(t *testing.T) {
	if strings.HasPrefix(runtime.Version(), "go1.22") {
		t.Skip("the vet of Go 1.22 cannot read the files of an overlay; a later Go checks the same files")
	}
	src := copyOfMinilab(t, unchanged)
	o := must(makeOverlay(must(describeFolder(src, "raft1")), t.TempDir(), inFakeTime))
	if err := errors.Join(o.addCore(), os.Mkdir(filepath.Join(src, coreDir), 0o755), os.Mkdir(filepath.Join(src, tapeDir), 0o755)); err != nil {
		t.Fatal(err)
	}
	if output, err := o.goCommand(context.Background(), "vet", "./labrpc", "./"+coreDir, "./"+tapeDir).CombinedOutput(); err != nil {
		t.Errorf("%s", output)
	}
}

// Many solutions remove a conflicting entry at once. The protocol cannot report that a log is now empty.
func TestALogThatBecomesEmptyMayRestart(t *testing.T) {
	core := coreOf(copyOfMinilab(t, func(_, text string) string {
		return strings.Replace(text, "\t\t\treply.Retry--\n\t\t}\n", "\t\t\treply.Retry--\n\t\t}\n\t\trf.log = rf.log[:prev-rf.trimmed]\n\t\trf.persist()\n", 1)
	}))
	if output, err := raftarium(t, "run", "testdata/emptied.scenario", "--core", core); err != nil || strings.Contains(output, "halts") {
		t.Error(output)
	}
}
