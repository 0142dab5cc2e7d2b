package main

// Tests the single file that students get, as they run it.

import (
	"compress/gzip"
	"encoding/base64"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

const bundled = "../../../../assets/lab/lab.go"

var command = sync.OnceValue(func() string {
	program := filepath.Join(scratch, "lab")
	if output, err := exec.Command("go", "build", "-o", program, bundled).CombinedOutput(); err != nil {
		panic(string(output))
	}
	return program
})

func expectRun(t *testing.T, dir string, exit int, says string, args ...string) {
	t.Helper()
	cmd := exec.Command(command(), args...)
	cmd.Dir = dir
	if output, _ := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != exit || !strings.Contains(string(output), says) {
		t.Errorf("%v: want exit code %d and %q, got %d and:\n%s", args, exit, says, cmd.ProcessState.ExitCode(), output)
	}
}

func unchanged(_, text string) string { return text }

func TestTheSingleFileIsUpToDate(t *testing.T) {
	if string(must(exec.Command("go", "run", "./bundle").Output())) != string(must(os.ReadFile(bundled))) {
		t.Error("run this in app/addons/own_raft/lab: go run ./bundle > " + bundled)
	}
}

func TestAFailureWritesOnlyItsTrace(t *testing.T) {
	src := copyOfMinilab(t, unchanged)
	before := filesIn(src)
	expectRun(t, src+"/raft1", exitPasses, "does not prove the code correct", "test", "-run", "3B", "-seeds", "2")
	t.Setenv("MISTAKE", "log-not-saved")
	expectRun(t, src, exitFails, "seed 1 fails: ", "test", "-run", "3B", "-seeds", "1")
	after := filesIn(src)
	if !strings.Contains(after["TestBackUp3B-1.jsonl"], `"role":"leader"`) {
		t.Error("the trace is missing")
	}
	if delete(after, "TestBackUp3B-1.jsonl"); !maps.Equal(before, after) {
		t.Error("the folder has changed")
	}
}

func TestAFolderWithoutGoModWorks(t *testing.T) {
	src := copyOfMinilab(t, func(name, text string) string {
		if name == "go.mod" {
			return ""
		}
		return "//go:build go1.22\n\n" + strings.ReplaceAll(text, `"6.5840/`, `"../`)
	})
	expectRun(t, src, exitPasses, "passes 1 seed ", "test", "-run", "3B", "-seeds", "1")
	if exists(src, "go.mod") {
		t.Error("go.mod was written")
	}
}

func TestWhatCannotRunExitsWith2(t *testing.T) {
	src := copyOfMinilab(t, func(_, text string) string { return strings.Replace(text, "rf.currentTerm++", "rf.currentTrem++", 1) })
	expectRun(t, src, exitCannotRun, "raft1 does not build:", "test")
	expectRun(t, src, exitCannotRun, `matches "9Z"`, "test", "-run", "9Z")
	expectRun(t, src, exitCannotRun, "-run: error parsing regexp", "test", "-run", "(")
	expectRun(t, src, exitCannotRun, "write -run 3A", "test", "3A")
	expectRun(t, src, exitCannotRun, "must be more than 0", "test", "-seeds", "0")
	expectRun(t, src, exitCannotRun, "usage:")
	expectRun(t, t.TempDir(), exitCannotRun, "start this in the folder of your labs", "test")
}

func TestAGoThatDoesNotFitIsRefusedByName(t *testing.T) {
	for version, why := range map[string]string{"go1.21.4": "too old", "go1.99.0": "runtime/rand.go lacks"} {
		o := &overlay{texts: map[string]string{}}
		if err := o.patchLibraryAt(version, t.TempDir()); err == nil || !strings.Contains(err.Error(), version) || !strings.Contains(err.Error(), why) {
			t.Errorf("%s: %v", version, err)
		}
	}
}

func TestSharedVariablesAreWarnedAboutWhereServersAreProcesses(t *testing.T) {
	src := copyOfMinilab(t, unchanged)
	const code = "package raft\n\nvar elections, fixed int\n\nfunc count() {\n\telections++\n\tfixed := 0\n\tfixed++\n}\n"
	if err := os.WriteFile(src+"/raft1/util.go", []byte(code), 0o644); err != nil {
		t.Fatal(err)
	}
	lab := must(describeFolder(src, "raft1"))
	if warnings := lab.sharedVariables(nil); warnings != nil {
		t.Errorf("before 2026 the real tests share them too: %v", warnings)
	}
	lab.processes = true
	if warnings := lab.sharedVariables(nil); len(warnings) != 1 || !strings.HasPrefix(warnings[0], "raft1/util.go:6 changes elections") {
		t.Error(warnings)
	}
}

func TestTheTestersMessageIsFound(t *testing.T) {
	for output, want := range map[string]string{
		"=== RUN TestX\nmy own print\n    test.go:258: commit index=2 differs\n--- FAIL: TestX\nFAIL": "test.go:258: commit index=2 differs",
		"Fatal: one(7) failed to reach agreement\n        /src/test.go:9\n--- FAIL: TestX":            "one(7) failed to reach agreement",
		"2009/11/10 23:00:01 apply error: \x1b[31mred\x1b[2J":                                         `apply error: red\u001b[2J`,
		"apply error: index 2\nmy own print":                                                          "apply error: index 2",
	} {
		if got := new(player).testersMessage(result{prints: splitPrints([]byte(output))}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestThePageHoldsTheTrace(t *testing.T) {
	src := copyOfMinilab(t, unchanged)
	t.Setenv("MISTAKE", "log-not-saved")
	template := must(os.ReadFile("../../../front_ends/web/page/page.html"))
	if err := os.WriteFile(src+"/raftarium.html", template, 0o644); err != nil {
		t.Fatal(err)
	}
	expectRun(t, src, exitFails, "open TestBackUp3B-1.html in a browser", "test", "-run", "3B", "-seeds", "1", "-page")
	files := filesIn(src)
	_, packed, _ := strings.Cut(files["TestBackUp3B-1.html"], `id="trace" data-name="TestBackUp3B-1">`)
	packed, _, _ = strings.Cut(packed, "<")
	trace := must(io.ReadAll(must(gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(packed))))))
	if string(trace) != files["TestBackUp3B-1.jsonl"] || !strings.Contains(string(trace), "A rule is broken: ") {
		t.Errorf("the page holds:\n%s", trace)
	}
}
