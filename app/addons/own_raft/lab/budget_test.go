package main

import (
	"bytes"
	"io"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestOnlyAPlainCommandAtATerminalHasABudgetByItself(t *testing.T) {
	for words, want := range map[string]time.Duration{"": usualBudget, "-run 3C -j 1": usualBudget, "-seeds 20": 0, "-json": 0, "-strict": 0, "-all": 0,
		"-seed 3": 0, "-json -budget 1m": time.Minute} {
		if o := must(parseOptions(strings.Fields(words), true, io.Discard)); o.budget != want || want == 0 && o.seeds != 20 {
			t.Errorf("%q: budget %v, %d seeds", words, o.budget, o.seeds)
		}
	}
	if o := must(parseOptions(nil, false, io.Discard)); o.budget != 0 || o.seeds != 20 {
		t.Errorf("in a pipe: budget %v, %d seeds", o.budget, o.seeds)
	}
	if passed := strings.Join(must(parseClassOptions([]string{"."}, io.Discard)).passed, " "); !strings.Contains(passed, "-seeds=20") || strings.Contains(passed, "budget") {
		t.Error(passed)
	}
	expectRun(t, minilabPath, exitCannotRun, "-budget must be more than 0", "test", "-budget", "0s")
}

// The clock is made up: a seed takes as many seconds as the list says.
func TestASlowTestCannotTakeTheWholeBudget(t *testing.T) {
	costs, left := []time.Duration{30, 1, 2, 5}, 180*time.Second
	var shares []*share
	for range costs {
		shares = append(shares, &share{player: &player{}, row: &testRow{}})
	}
	var order []int
	for s := nextShare(shares, 100, left); s != nil; s = nextShare(shares, 100, left) {
		i := slices.Index(shares, s)
		s.started, s.ended, s.spent, left, order = s.started+1, s.ended+1, s.spent+costs[i]*time.Second, left-costs[i]*time.Second, append(order, i)
	}
	if !slices.Equal(order[:4], []int{0, 1, 2, 3}) || left < 0 || shares[0].ended != 2 || shares[1].ended < 20 || shares[2].ended < 20 || shares[3].spent < 180*time.Second/4 {
		t.Errorf("%v, and %v left", order, left)
	}
}

func TestEveryTestIsPlayedOnceHoweverSmallTheBudget(t *testing.T) {
	got := tallyOf(t, minilabPath, "-budget", "1ms")
	if len(got.Tests) != len(minilab().suite.tests) || slices.ContainsFunc(got.Tests, func(row *testRow) bool { return row.Seeds != 1 || !row.Passes }) || len(got.LeftOut) != 1 {
		t.Errorf("%s", got.json())
	}
}

func TestABudgetEndsWithTheLikeliestCauseFirstAndOneCommand(t *testing.T) {
	t.Setenv(commandVariable, "no-such-program")
	t.Setenv("MISTAKE", "election-not-saved snapshot-term")
	cmd := exec.Command(command(), "test", "-run", "Elections|RestartsAt", "-budget", "1h", "-seeds", "3", "-j", "1", "-trace", t.TempDir())
	cmd.Dir = causesLab().lab.src
	output, _ := cmd.Output()
	want := `(?s)finding: .*\nTestElections3A +passes 3 seeds.*\n\n1 failed seed, 1 finding\n(?-s)` +
		`Cause 1, at ` + markedLineIn(t, cmd.Dir, "snapshot-term") + ` .*\[fails TestRestartsAtASnapshot3D]\n` +
		`Cause 2, at ` + markedLineIn(t, cmd.Dir, "election-not-saved") + ` .*\nNext: .* debug -run TestRestartsAtASnapshot3D -seed 1\n$`
	if cmd.ProcessState.ExitCode() != exitFails || !regexp.MustCompile(want).Match(output) {
		t.Errorf("%s", output)
	}
}

func TestPrintsMayArriveInPiecesOfAnySize(t *testing.T) {
	write := func(at byte, text string) []byte {
		return slices.Concat([]byte(printMark), make([]byte, 7), []byte{at, 0, 0, 0, byte(len(text))}, []byte(text))
	}
	var got []printed
	reader := printReader{each: func(line printed) { got = append(got, line) }}
	for _, piece := range bytes.Split(slices.Concat(write(1, "a"), write(3, "b\n"+printMark+"\n"), []byte("raw\x00\n")), nil) {
		must(reader.Write(piece))
	}
	if !slices.Equal(got, []printed{{0, "ab", false}, {2, printMark, true}, {2, "raw\x00", false}}) {
		t.Error(got)
	}
}

func TestRaftariumHandsOnTheExitCode(t *testing.T) {
	raftarium(t, "--version")
	t.Setenv("GOCACHE", strings.TrimSpace(string(must(exec.Command("go", "env", "GOCACHE").Output()))))
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	for _, dir := range []string{t.TempDir(), copyOfMinilab(t, replacing("rf.currentTerm++", "rf.currentTrem++"))} {
		cmd := exec.Command("sh", "-c", `exec "$RAFTARIUM" lab test`)
		cmd.Dir = dir
		if output, _ := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != exitCannotRun || !bytes.HasPrefix(output, []byte("lab.go: ")) || bytes.Contains(output, []byte("exit status")) {
			t.Errorf("exit code %d:\n%s", cmd.ProcessState.ExitCode(), output)
		}
	}
}
