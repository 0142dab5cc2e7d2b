package main

import (
	"encoding/csv"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func rowsOf(t *testing.T, results string) map[string][]string {
	text := strings.TrimPrefix(string(must(os.ReadFile(filepath.Join(results, tableName)))), "\ufeff")
	rows := map[string][]string{}
	for _, row := range must(csv.NewReader(strings.NewReader(text)).ReadAll())[1:] {
		rows[row[0]] = row[1:]
	}
	return rows
}

func replacing(old, by string) func(_, text string) string {
	return func(_, text string) string { return strings.Replace(text, old, by, 1) }
}

func TestAClassGoesOnIsSharedAndResumes(t *testing.T) {
	t.Setenv(commandVariable, "no-such-program")
	class, results := must(filepath.EvalSymlinks(t.TempDir())), t.TempDir()
	writeCopy(class+"/=broken", minilabPath, replacing("rf.currentTerm++", "rf.currentTrem++"))
	writeCopy(class+"/fails", minilabPath, replacing(`os.Getenv("MISTAKE")`, `os.Getenv("MISTAKE") + "log-not-saved"`))
	writeCopy(class+"/李 四/archive/src", minilabPath, unchanged)
	_ = os.Mkdir(class+"/nothing", 0o755)
	before := filesIn(class)
	args := []string{"class", class, "-run", "BackUp", "-seeds", "1", "-o", results}
	expectRun(t, class, exitPasses, "with your rights", append(args, "--shard", "2/2")...)
	if rows := rowsOf(t, results); rows["fails"][0] != "fails" || rows["'=broken"][0] != "not tested yet" || rows["'=broken"][3] != "" {
		t.Errorf("after one shard: %q", rows)
	}
	expectRun(t, class, exitPasses, "fails: 1 failed seed, 0 findings (from an earlier run)", args...)
	rows := rowsOf(t, results)
	for name, want := range map[string]string{"'=broken": "does not build|||", "fails": "fails|1|0|1", "nothing": "cannot run|||", "李 四": "passes|1|1|0"} {
		if got := strings.Join(rows[name][:4], "|"); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
	if !strings.Contains(rows["'=broken"][6], "raft1/raft.go:2") || !exists(results, "hand-ins/fails/TestBackUp3B-1.jsonl") || !maps.Equal(before, filesIn(class)) {
		t.Errorf("an error lacks its line, a trace is missing, or a hand-in has changed: %q", rows)
	}
	writeCopy(class+"/fails", minilabPath, unchanged)
	if expectRun(t, class, exitPasses, "", args...); rowsOf(t, results)["fails"][0] != "passes" {
		t.Error("a changed hand-in is not tested again")
	}
}

func TestOneHandInGetsGradescopesResults(t *testing.T) {
	t.Setenv(commandVariable, "no-such-program")
	var graded struct {
		Score  int
		Output string
		Tests  []gradedTest
	}
	grade := func(mistake string, args ...string) {
		results := t.TempDir()
		t.Setenv("MISTAKE", mistake)
		expectRun(t, results, exitPasses, "results.json", append([]string{"class", minilabPath, "-run", "Elections", "-seeds", "1", "-o", "."}, args...)...)
		if err := json.Unmarshal(must(os.ReadFile(results+"/results.json")), &graded); err != nil {
			t.Fatal(err)
		}
	}
	if grade("vote-not-saved", "-strict"); graded.Score != 1 || len(graded.Tests) != 2 || graded.Tests[1].Status != "failed" || graded.Tests[1].MaxScore != 1 {
		t.Errorf("%+v", graded)
	}
	if grade("spin", "-patience", "1h", "-timeout", "3s"); graded.Score != 0 || !strings.Contains(graded.Output, "has not ended after 3s") {
		t.Errorf("%+v", graded)
	}
}

func TestAClassRefusesWrongOptionsAtOnce(t *testing.T) {
	dir := t.TempDir()
	for says, args := range map[string][]string{"name one folder": {}, "-shard expects": {".", "-shard", "3/2"}, "must be more than 0": {".", "-seeds", "0"},
		"has no folders": {"."}, "there is no folder": {"missing"}, "-run: error parsing": {".", "-run", "("}} {
		expectRun(t, dir, exitCannotRun, says, append([]string{"class"}, args...)...)
	}
}

type gradescopeFile struct {
	Score  int
	Output string
	Tests  []gradedTest
}

func forGradescope(t *testing.T, exit int, folder string, args ...string) (file gradescopeFile) {
	t.Helper()
	t.Setenv(commandVariable, "no-such-program")
	results := t.TempDir()
	expectRun(t, results, exit, "", append([]string{"class", "-o", results, "-gradescope", folder}, args...)...)
	if err := json.Unmarshal(must(os.ReadFile(results+"/results.json")), &file); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestGradescopeGetsItsFileWhateverTheHandInHolds(t *testing.T) {
	two, none := must(filepath.EvalSymlinks(t.TempDir())), t.TempDir()
	writeCopy(two+"/6.5840/src", minilabPath, unchanged)
	_, _ = os.Mkdir(two+"/report", 0o755), os.WriteFile(none+"/raft.go", nil, 0o644)
	// The hand-in has a test of its own, and a damaged tester.
	must(0, os.WriteFile(two+"/6.5840/src/raft1/own_test.go", []byte("package raft\nimport \"testing\"\nfunc TestOwn3A(t *testing.T) {}\n"), 0o644))
	must(0, os.WriteFile(two+"/6.5840/src/raft1/test.go", []byte("package raft\n"), 0o644))
	course := copyOfMinilab(t, replacing("go rf.ticker()", ""))
	if got := forGradescope(t, exitPasses, two, "-run", "3A|3B", "-seeds", "2", "-course", course); got.Score != 2 || got.Tests[0].Output != "2 seeds played" {
		t.Errorf("two folders: %+v", got)
	}
	broken := copyOfMinilab(t, replacing("rf.currentTerm++", "rf.currentTrem++"))
	for says, got := range map[string]gradescopeFile{
		"holds no labs":       forGradescope(t, exitPasses, none),
		"-course: ":           forGradescope(t, exitCannotRun, two, "-course", none),
		"does not build":      forGradescope(t, exitPasses, broken),
		"there is no folder":  forGradescope(t, exitCannotRun, none+"/missing"),
		"must be more than 0": forGradescope(t, exitCannotRun, two, "-seeds", "0"),
	} {
		if got.Score != 0 || !strings.Contains(got.Output, says) {
			t.Errorf("want %q: %+v", says, got)
		}
	}
}

func TestATestThatWasNotPlayedGetsNoPoint(t *testing.T) {
	t.Setenv("MISTAKE", "spin")
	got := forGradescope(t, exitPasses, minilabPath, "-patience", "1h", "-timeout", "5s")
	if got.Score != 0 || len(got.Tests) != len(minilab().suite.tests) || got.Tests[1].MaxScore != 1 || !strings.HasPrefix(got.Tests[1].Output, "not played") {
		t.Errorf("%+v", got)
	}
}

func TestARunThatFillsTheMemoryFailsOnlyItsTest(t *testing.T) {
	if !exists("/proc/self/statm") {
		t.Skip("not checked: this system has no /proc")
	}
	src := copyOfMinilab(t, replacing("\tif index > rf.trimmed {", "for kept := [][]byte{}; len(kept) < 1000; {\nkept = append(kept, bytes.Repeat([]byte{1}, 1<<20))\n}\nif index > rf.trimmed {"))
	if got := forGradescope(t, exitPasses, src, "-run", "3A|3D", "-seeds", "1"); got.Score != 1 || !strings.Contains(got.Tests[1].Output, "needs more than 480 MB") {
		t.Errorf("%+v", got)
	}
}

func TestTheTableHasTheTestsMessageIfNoRuleExplainsItsFailure(t *testing.T) {
	run := newTally()
	run.Tests = []*testRow{{Name: "TestA", FailedSeeds: []int{1}, Message: "too many RPCs"}}
	for _, run.Causes = range [][]*cause{nil, {{What: "a finding", Places: []string{"raft.go:1"}, Unnoticed: []string{"TestB"}}}} {
		if row := (&verdict{Run: run}).row("x"); row[7] != "TestA: too many RPCs" || row[8] != "" {
			t.Errorf("%q", row)
		}
	}
}
