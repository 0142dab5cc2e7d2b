package main

// Plays testdata/minilab, which is built once. LAB_SEEDS and LAB_REPEATS make these tests longer.

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

var scratch string

func TestMain(m *testing.M) {
	scratch = must(os.MkdirTemp("", "lab-tests"))
	defer os.RemoveAll(scratch)
	m.Run()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func setting(name string, usual int) int {
	if n, err := strconv.Atoi(os.Getenv(name)); err == nil {
		return n
	}
	return usual
}

func playerIn(src string, real bool) player {
	lab := must(folderAt(src))
	work := must(os.MkdirTemp(scratch, "work"))
	suite := must(lab.suites(nil))[0]
	program := must(must(makeOverlay(lab, work, options{real: real}.purpose())).build(context.Background(), suite.dir))
	o := options{seeds: 100, jobs: 2, real: real, limit: 4 * time.Minute, patience: 10 * time.Second, trace: work}
	return player{options: o, lab: lab, suite: suite, program: program, work: work}
}

func testdata(name string) string {
	return must(filepath.EvalSymlinks(must(filepath.Abs("testdata/" + name))))
}

var minilabPath = testdata("minilab")
var minilab = sync.OnceValue(func() player { return playerIn(minilabPath, false) })

var duration = regexp.MustCompile(`[\d.]+ s\)`)

// report returns what the player prints, without the real time that it took.
func report(t *testing.T, p player, test string) (passes bool, text string) {
	t.Helper()
	var b bytes.Buffer
	p.test, p.tally = test, newTally()
	passes, err := p.playAndReport(context.Background(), &console{results: &b})
	if err != nil {
		t.Fatal(err)
	}
	return passes, duration.ReplaceAllString(b.String(), ")")
}

func TestCorrectCodePasses(t *testing.T) {
	p := minilab()
	p.seeds = setting("LAB_SEEDS", 20)
	for _, test := range p.suite.tests {
		if passes, text := report(t, p, test); !passes || !strings.Contains(text, fmt.Sprint("passes ", p.seeds, " seeds")) || strings.Count(text, "\n") != 1 {
			t.Error(text)
		}
	}
}

// checkTrace returns Raftarium's verdict.
func checkTrace(t *testing.T, events []event) (string, error) {
	file := filepath.Join(t.TempDir(), "trace.jsonl")
	if err := os.WriteFile(file, minilab().lab.traceOf(events), 0o644); err != nil {
		t.Fatal(err)
	}
	return raftarium(t, "view", "--check", file)
}

func TestCorrectCodeIsNeverAccused(t *testing.T) {
	p := minilab()
	for _, p.test = range p.suite.tests {
		for seed := 1; seed <= setting("LAB_SEEDS", 20)/10; seed++ {
			s := must(p.play(context.Background(), seed, detailed)).retelling
			if s.mistake != nil || s.risks != nil || s.unknown != nil {
				t.Errorf("%s, seed %d: mistake %v, risk %v, not recognised %v", p.test, seed, s.mistake, s.risks, s.unknown)
			}
			if verdict, err := checkTrace(t, s.events); err != nil || !strings.Contains(verdict, "checked: durable-before-ack") || strings.Contains(verdict, "left out") {
				t.Errorf("%s, seed %d: %s", p.test, seed, verdict)
			}
		}
	}
}

// markedLineIn returns the line whose comment names the mistake.
func markedLineIn(t *testing.T, src, mistake string) string {
	for name, text := range filesIn(src) {
		for i, line := range strings.Split(text, "\n") {
			if _, names, marked := strings.Cut(line, "// wrong: "); marked && slices.Contains(strings.Split(names, ", "), mistake) {
				return fmt.Sprint(name, ":", i+1)
			}
		}
	}
	t.Fatalf("no line is marked for %s", mistake)
	return ""
}

func markedLine(t *testing.T, mistake string) string { return markedLineIn(t, minilabPath, mistake) }

func TestEachMistakeIsFoundAndLocated(t *testing.T) {
	for _, c := range []struct{ mistake, test, says string }{
		{"vote-not-saved", "TestRestartingVoter3C", "because it has forgotten its vote"},
		{"vote-twice", "TestRestartingVoter3C", "but it has voted for server"},
		{"no-log-check", "TestBackUp3B", "whose log is older than its own"},
		{"log-not-saved", "TestCrashes3C", "restarts without entry"},
		{"old-leader", "TestPartitions3C", "but accepts AppendEntries from term"},
		{"late-goroutine", "TestBackUp3B", "in which it has not asked for votes"},
		{"always-truncate", "TestCrashes3C", "removes entry"},
		{"commit-old-term", "TestCrashes3C", "by counting replicas"},
		{"match-too-high", "TestCrashes3C", "but that server lacks the entry"},
		{"no-back-up", "TestBackUp3B", "does not go back to an earlier entry"},
		{"slow-back-up", "TestBackUp3B", "by a single entry"},
		{"apply-in-goroutines", "TestBackUp3B", "sends entries to applyCh out of order"},
		{"apply-with-lock", "TestSnapshots3D", "holds it while it waits to send on a channel"},
		{"no-unlock", "TestCrashes3C", "returned without Unlock"},
		{"spin", "TestElections3A", "a loop runs without a pause"},
		{"panic", "TestBackUp3B", "your code panics"},
		{"exit", "TestBackUp3B", "server [0-2] ends the program"},
	} {
		t.Run(c.mistake, func(t *testing.T) {
			t.Setenv("MISTAKE", c.mistake)
			p := minilab()
			if c.mistake == "spin" {
				p.patience = time.Second
			}
			passes, first := report(t, p, c.test)
			before := " +"
			if slices.Contains([]string{"vote-not-saved", "log-not-saved", "match-too-high", "no-back-up", "apply-in-goroutines"}, c.mistake) {
				before = ".*" // no line writes a wrong value, or only on its caller's behalf
			}
			want := regexp.MustCompile(`what went wrong: .*` + c.says + `.*\n  look at:` + before + markedLine(t, c.mistake) + `\b`)
			if passes || !want.MatchString(first) {
				t.Fatalf("want %s in:\n%s", want, first)
			}
			for i := 1; i < setting("LAB_REPEATS", 2); i++ {
				p.jobs = 1 + i%3*2
				if _, again := report(t, p, c.test); again != first {
					t.Fatalf("first:\n%s\nwith %d jobs:\n%s", first, p.jobs, again)
				}
			}
		})
	}
}

func TestRaftariumSeesTheSameMistake(t *testing.T) {
	t.Setenv("MISTAKE", "vote-not-saved")
	p := minilab()
	p.test = "TestRestartingVoter3C"
	seed := must(p.hunt(context.Background(), 1, &console{})).failures[0].seed
	verdict, err := checkTrace(t, must(p.play(context.Background(), seed, detailed)).retelling.events)
	if err == nil || !regexp.MustCompile(`violated: vote-once.* server [0-2] `).MatchString(verdict) || strings.Contains(verdict, "n1") {
		t.Error(verdict)
	}
}

func TestASeedIsTheSameRunWithAndWithoutRecording(t *testing.T) {
	p := minilab()
	p.test = "TestElections3A"
	ends := map[time.Duration]bool{}
	for seed := 1; seed <= 8; seed++ {
		plain, recorded := must(p.play(context.Background(), seed, unrecorded)), must(p.play(context.Background(), seed, detailed))
		if len(recorded.records) == 0 || !reflect.DeepEqual(plain.prints, recorded.prints) {
			t.Errorf("seed %d: %v, and with %d records %v", seed, plain.prints, len(recorded.records), recorded.prints)
		}
		ends[plain.prints[len(plain.prints)-1].at] = true
	}
	if len(ends) != 8 {
		t.Errorf("8 seeds give only %d different runs", len(ends))
	}
}

func TestOneSeedShowsThePrintsWithTheirTimes(t *testing.T) {
	p := minilab()
	p.seed = 3
	_, text := report(t, p, "TestElections3A")
	if !regexp.MustCompile(`(?s) 0\.\d{6}  the test begins\n *[1-9]\d*\.\d{6}  the test ends\n.*seed 3 passes`).MatchString(text) {
		t.Error(text)
	}
}

// writeCopy changes the text of each file. An empty result leaves the file out.
func writeCopy(to, from string, change func(name, text string) string) string {
	for name, text := range filesIn(from) {
		if text = change(name, text); text != "" {
			_ = os.MkdirAll(filepath.Dir(filepath.Join(to, name)), 0o755)
			must(0, os.WriteFile(filepath.Join(to, name), []byte(text), 0o644))
		}
	}
	return must(filepath.EvalSymlinks(to))
}

func copyOf(t *testing.T, from string, change func(name, text string) string) string {
	return writeCopy(t.TempDir(), from, change)
}

func copyOfMinilab(t *testing.T, change func(name, text string) string) string {
	return copyOf(t, minilabPath, change)
}

func filesIn(dir string) map[string]string {
	files := map[string]string{}
	_ = filepath.WalkDir(dir, func(path string, entry os.DirEntry, _ error) error {
		if !entry.IsDir() {
			files[must(filepath.Rel(dir, path))] = string(must(os.ReadFile(path)))
		}
		return nil
	})
	return files
}

func TestFieldsThatMisleadAreNotChecked(t *testing.T) {
	// The real fields get strange names, and decoys that stay 0 get the usual ones.
	rename := strings.NewReplacer("currentTerm, votedFor int", "epoch, choice, term, votedFor, commitIndex int", "stored{d.Term, d.Vote,", "stored{d.Term, d.Vote, 0, 0, 0,",
		"currentTerm", "epoch", "votedFor", "choice", "commitIndex", "safe")
	p := playerIn(copyOfMinilab(t, func(_, text string) string { return rename.Replace(text) }), false)
	p.test = "TestSnapshots3D"
	s := must(p.play(context.Background(), 1, detailed)).retelling
	if want := []string{"the term", "the vote", "the commit index"}; s.mistake != nil || s.risks != nil || !slices.Equal(s.unknown, want) {
		t.Errorf("mistake %v, risk %v, not recognised %v", s.mistake, s.risks, s.unknown)
	}
	if verdict, err := checkTrace(t, s.events); err != nil {
		t.Error(verdict)
	}
}

func TestRealTimeGivesTheSameFinding(t *testing.T) {
	if testing.Short() {
		t.Skip("it compiles Go's library once more")
	}
	t.Setenv("MISTAKE", "log-not-saved")
	p := playerIn(minilabPath, true)
	_, text := report(t, p, "TestBackUp3B")
	if !regexp.MustCompile(`(?s)run \d+ fails.*restarts without entry.*` + markedLine(t, "log-not-saved")).MatchString(text) {
		t.Error(text)
	}
}

// Services take from applyCh in several ways, and each is another path in Go's runtime.
func TestAppliesAreSeenHoweverTheyAreReceived(t *testing.T) {
	const receive = `for turn := 0; ; turn++ {
		var message raftapi.ApplyMsg
		switch turn % 3 {
		case 0:
			message = <-applyCh
		case 1:
			select {
			case message = <-applyCh:
			case <-make(chan int):
			}
		default:
			select {
			case message = <-applyCh:
			default:
				continue
			}
		}`
	p := playerIn(copyOfMinilab(t, func(_, text string) string {
		return strings.Replace(text, "for message := range applyCh {", receive, 1)
	}), false)
	p.test = "TestBackUp3B"
	applied := map[int]int{}
	for _, e := range must(p.play(context.Background(), 1, detailed)).retelling.events {
		if e.kind == "restart" {
			applied[e.node] = 0
		} else if e.kind == "apply" {
			if applied[e.node]++; e.fields[1] != applied[e.node] {
				t.Fatalf("server %d applies %v, not %d", e.node, e.fields[1], applied[e.node])
			}
		}
	}
	if applied[0] < 150 {
		t.Errorf("server 0 applies only %d entries", applied[0])
	}
}

func TestTheTraceTellsWhatTheTestDidAndWhichLineSent(t *testing.T) {
	p := minilab()
	p.test = "TestBackUp3B"
	trace := string(p.lab.traceOf(must(p.play(context.Background(), 1, detailed)).retelling.events))
	for _, want := range []string{`The test cuts off server \d`, `The test connects`, `The test waits for agreement on \d+"`, `The test waits for a leader`,
		`"type":"vote",.*"source":"raft1/raft.go:\d+ \(campaign\)","id":\d+,"cause"`, `"type":"append-reply",.*"source":"raft1/raft.go:\d+ \(AppendEntries\)"`,
		`"role":"leader","vote":\d,"id":\d+,"cause"`, `"kind":"commit",.*"cause"`, `"kind":"durable",.*"source":"raft1/raft.go:\d+ `,
		`"kind":"send".*\n.*"kind":"drop"`} {
		if !regexp.MustCompile(want).MatchString(trace) {
			t.Errorf("no line matches %s", want)
		}
	}
}
