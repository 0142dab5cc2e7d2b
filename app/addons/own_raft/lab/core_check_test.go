package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"
)

func withRaftarium(t *testing.T) {
	raftarium(t, "--version")
	t.Setenv(commandVariable, shellWord(os.Getenv("RAFTARIUM")))
}

// checkOnly saves time: `core check` then tries one behaviour or group.
func checkOnly(t *testing.T, name string) {
	raftarium(t, "--version")
	script := `if [ "$2" = check ]; then set -- "$@" --only ` + name + `; fi; exec "$RAFTARIUM" "$@"`
	t.Setenv(commandVariable, "sh -c "+shellWord(script)+" sh")
}

func TestAMisspeltFieldIsNamed(t *testing.T) {
	for paths, want := range map[string]string{
		"Term PrevLogIndex PrevLogTrem LeaderCommit": "like PrevLogTerm in",
		"Term PervLogIndex PrevLogTerm LeaderComit":  "like LeaderCommit or PrevLogIndex in",
		"Trem PrevLogIndex PrevLogTerm LeaderCommit": "like Term in",
	} {
		r := readRequest("Raft.AppendEntries", numbers{newShape(paths), make([]int, 4)}, true)
		if got := misfit.FindString(misfitOf("Raft.AppendEntries", r)); !strings.Contains(got, want) {
			t.Errorf("%s: %s", paths, got)
		}
	}
	checkOnly(t, "heartbeat")
	expectRun(t, editedCopy(t, minilabPath, labEdit{"raft1/raft.go", "PrevLogTerm", "PrevLogTrem"}), exitPasses,
		"does not find a field like PrevLogTerm in the arguments of Raft.AppendEntries", "test", "-run", "3A", "-seeds", "1", "-strict")
}

func TestAFailureOfCoreCheckHasItsOwnNameAndLine(t *testing.T) {
	checkOnly(t, "complete-log")
	src := editedCopy(t, minilabPath,
		labEdit{"raft1/raft.go", "time.Now(), true\n", "time.Now(), true; if reply.Term = rf.currentTerm; mistake == \"unsaved\" { return }\n"},
		labEdit{"raft1/raft.go", "rf.lastIndex()+1, 0", `rf.lastIndex()+1, map[string]int{"match": rf.commitIndex}[mistake] // wrong: match`},
		labEdit{"raft1/raft.go", `|| mistake == "no-log-check"`, `|| mistake == "longer" && args.LastLogIndex > rf.lastIndex()`})
	t.Setenv("MISTAKE", "match")
	got := tallyOf(t, src, "-run", "3B", "-seeds", "1")
	if got.Findings != 1 || !strings.HasPrefix(got.Causes[0].What, "“matchIndex rises only") || firstLine(got.Causes[0].Places) != markedLineIn(t, src, "match") {
		t.Errorf("%s", got.json())
	}

	t.Setenv("MISTAKE", "unsaved")
	checkOnly(t, "small-restarts")
	e := examiner{overlay: must(makeOverlay(must(folderAt(src)), t.TempDir(), inFakeTime)), tally: newTally(), out: &console{results: io.Discard}}
	e.examine(context.Background(), must(e.overlay.lab.suites(regexp.MustCompile("3C"))))
	if len(e.tally.Causes) != 1 || firstLine(e.tally.Causes[0].Places) != markedLine(t, "vote-twice") {
		t.Errorf("%s", e.tally.json())
	}

	// The lab's test does not meet this mistake. It costs no point without -strict.
	t.Setenv("MISTAKE", "longer")
	checkOnly(t, "small-vote-logs")
	results, file, stored := t.TempDir(), gradescopeFile{}, verdict{}
	expectRun(t, results, exitPasses, "passes: 0 failed seeds, 1 finding", "class", src, "-run", "3B", "-seeds", "1", "-o", ".")
	for name, text := range filesIn(results) {
		if strings.HasSuffix(name, "/result.json") {
			must(0, json.Unmarshal([]byte(text), &stored))
		}
	}
	must(0, json.Unmarshal(must(os.ReadFile(results+"/results.json")), &file))
	if len(stored.Run.Causes) == 0 {
		t.Fatal(file.Output)
	}
	c := stored.Run.Causes[0]
	if file.Score != 1 || stored.Run.SmallCases == 0 || len(c.Smallest) < 4 || firstLine(c.Places) != markedLine(t, "no-log-check") {
		t.Errorf("%s", stored.Run.json())
	}
	for _, want := range append(c.Smallest, fmt.Sprint(stored.Run.SmallCases)) {
		if !strings.Contains(file.Output, want) || !strings.Contains(file.Tests[1].Output, want) {
			t.Errorf("want %q in %+v", want, file)
		}
	}
}

// A script stands in for a Raftarium that is still busy when the time is up.
func TestRowsBeforeTheDeadlineCountAndTheRestIsLeftOut(t *testing.T) {
	const rows = `{"name":"a","holds":true} {"name":"b","text":"votes","holds":true,"cases":7,"not_checked":[{"situations":2,"why":"nobody asks"}]}`
	t.Setenv(commandVariable, "sh -c "+shellWord("trap '' INT; echo "+shellWord(rows)+"; sleep 1"))
	ctx, cancel := context.WithTimeout(context.Background(), 900*time.Millisecond)
	defer cancel()
	e := examiner{overlay: &overlay{work: t.TempDir()}, tally: newTally(), out: &console{results: io.Discard}}
	err := e.check(ctx, "core", []string{"A", "B"})
	if left := fmt.Sprint(e.tally.LeftOut); err != nil || e.tally.SmallCases != 7 || !strings.Contains(left, "from part 3A on") || !strings.Contains(left, "2 situations of “votes”: nobody asks") {
		t.Errorf("%v, %s", err, e.tally.json())
	}
}

func TestADifferenceInTheCampaignIsASuspicion(t *testing.T) {
	t.Setenv(commandVariable, "echo 'first difference, in seed 3 at tick 5, event 77: n1 has raised its match'")
	e := examiner{overlay: &overlay{lab: &folder{}}, tally: newTally(), out: &console{results: io.Discard}}
	if e.campaign(context.Background(), "core"); len(e.tally.Causes) != 0 || !strings.Contains(fmt.Sprint(e.tally.Suspicions), "seed 3 differs from Raft's rules: n1 has raised") {
		t.Errorf("%s", e.tally.json())
	}
}
