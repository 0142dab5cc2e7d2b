package main

// Stops seeds in a real Delve.

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
)

func debugCommandIn(t *testing.T, dir string, args ...string) *exec.Cmd {
	if _, err := exec.LookPath("dlv"); err != nil {
		t.Skip("not checked: Delve is not installed")
	}
	cmd := exec.Command(command(), append([]string{"debug"}, args...)...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "XDG_CONFIG_HOME="+scratch, "TERM=dumb")
	return cmd
}

func expectInDelve(t *testing.T, dir, typed, want string, args ...string) {
	t.Helper()
	cmd := debugCommandIn(t, dir, args...)
	cmd.Stdin = strings.NewReader(typed + "\nquit\n")
	if screen, _ := cmd.CombinedOutput(); !regexp.MustCompile(want).Match(screen) {
		t.Errorf("%v: want %s in:\n%s", args, want, screen)
	}
}

// stoppedAt matches the line in which Delve names a stop.
func stoppedAt(line string) string { return `(?m)^> .*/` + line + ` \(` }

func TestAFailingSeedStopsInDelveAndGoesOnUnchanged(t *testing.T) {
	t.Setenv("MISTAKE", "commit-old-term")
	t.Setenv(commandVariable, "no-such-program")
	before, found := filesIn(minilabPath), tallyOf(t, minilabPath, "-run", "Crashes", "-seeds", "100")
	c, again := found.Causes[0], filepath.Join(t.TempDir(), "again.jsonl")
	term := regexp.MustCompile(`leads term (\d+)`).FindStringSubmatch(c.What)[1]
	_, options, _ := strings.Cut(c.Next, " debug ")
	// The steps cross an RPC, and pass the calls that lab.go has added.
	const typed = "print rf.currentTerm\nstep\nbreak replicate\ncontinue\nclearall\nnext 14\ncontinue"
	expectInDelve(t, minilabPath, typed, `seed \d+ fails(?s:.*)`+stoppedAt(markedLine(t, "commit-old-term"))+`(?s:.*)\(dlv\) `+term+
		`\n\(dlv\) > .*\(\*Raft\)(?s:.*)had the same trace`, append(strings.Fields(options), "-trace", again)...)
	if len(c.Fails) == 0 || string(must(os.ReadFile(c.Trace))) != string(must(os.ReadFile(again))) {
		t.Errorf("the seed passes, or %s and %s differ", c.Trace, again)
	}
	if !maps.Equal(before, filesIn(minilabPath)) {
		t.Error("the folder has changed")
	}
}

func TestEachKindOfEventStopsAtItsServerAndLine(t *testing.T) {
	p := minilab()
	p.seed, p.trace = 2, filepath.Join(t.TempDir(), "run.jsonl")
	report(t, p, "TestBackUp3B")
	trace := string(must(os.ReadFile(p.trace)))
	for kind, line := range map[string]string{
		`"receive".*"type":"append",`: `rf.mu.Lock\(\)`, `"truncate"`: `rf.log = append\(rf.log\[:`, `"apply"`: `rf.applyCh <- m`,
		`"send".*"type":"vote",`: `Call\("Raft.RequestVote"`, `"restart"`: `return rf`,
	} {
		all := regexp.MustCompile(`"node":(\d),"kind":`+kind+`.*"id":(\d+)`).FindAllStringSubmatch(trace, -1)
		event := all[len(all)-1]
		expectInDelve(t, minilabPath, "print rf.me", `=> *\d+:.*`+line+`(?s:.*)\(dlv\) `+event[1]+"\n", "-run", "BackUp", "-seed", "2", "-at", event[2])
	}
	ofTester := regexp.MustCompile(`The test cuts off.*"id":(\d+)`).FindStringSubmatch(trace)[1]
	expectInDelve(t, minilabPath, "", "your code does not run in event", "-run", "BackUp", "-seed", "2", "-at", ofTester)
	expectInDelve(t, minilabPath, "", `has only \d+ events`, "-run", "BackUp", "-seed", "2", "-at", "999999")
	expectInDelve(t, minilabPath, "", "name one of them", "-run", "3C", "-seed", "2")
}

func TestDelveStopsBeforeAPanicADeadlockAndInALoop(t *testing.T) {
	for mistake, test := range map[string]string{"panic": "BackUp", "apply-with-lock": "Snapshots", "spin": "Elections"} {
		t.Setenv("MISTAKE", mistake)
		expectInDelve(t, minilabPath, "", stoppedAt(markedLine(t, mistake)), "-run", test, "-seed", "1", "-patience", "1s")
	}
}

func TestDelveStopsInTinyKV(t *testing.T) {
	t.Setenv("MISTAKE", "no-log-check")
	_, options, _ := strings.Cut(tallyOf(t, minikvPath, "-run", "Snapshot").Causes[0].Next, " debug ")
	expectInDelve(t, minikvPath, "print r.Term\nclearall\ncontinue\ncontinue", stoppedAt(markedLineIn(t, minikvPath, "no-log-check"))+
		`(?s:.*)\(dlv\) \d+\n(?s:.*)had the same trace`, strings.Fields(options)...)
}

func TestAfterATimeoutDelveStopsAtTheStepThatMatters(t *testing.T) {
	t.Setenv("MISTAKE", "no-snapshot")
	expectInDelve(t, minikvPath, "print r.RaftLog.committed > 50", `(?m)^> .*\.sendSnapshot\(\)(?s:.*)\(dlv\) true`, "-run", "TestSnapshot2C", "-seed", "1")
}

func TestAnEditorAttachesAndGetsTheStop(t *testing.T) {
	t.Setenv("MISTAKE", "panic")
	cmd := debugCommandIn(t, minilabPath, "-run", "BackUp", "-seed", "1", "-listen", "0")
	if at := editorsStop(t, cmd, "attach", `{"mode":"remote"}`); fmt.Sprint(at.file, ":", at.line) != minilabPath+"/"+markedLine(t, "panic") {
		t.Error(at)
	}
}

// editorsStop starts a Delve that listens, and speaks the Debug Adapter Protocol with it, as VS Code does.
func editorsStop(t *testing.T, cmd *exec.Cmd, request, configuration string) spot {
	screen, address := bufio.NewScanner(must(cmd.StdoutPipe())), ""
	must(0, cmd.Start())
	defer cmd.Wait()
	defer cmd.Process.Signal(os.Interrupt)
	for address == "" && screen.Scan() {
		address = regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(screen.Text())
	}
	connection := must(net.Dial("tcp", address))
	defer connection.Close()
	must(0, connection.SetDeadline(time.Now().Add(2*time.Minute)))
	answers := bufio.NewReader(connection)
	ask := func(command, arguments, awaited string) (answer []byte) {
		request := fmt.Sprintf(`{"seq":1,"type":"request","command":%q,"arguments":%s}`, command, arguments)
		fmt.Fprintf(connection, "Content-Length: %d\r\n\r\n%s", len(request), request)
		for length := 0; !strings.Contains(string(answer), awaited); {
			must(fmt.Sscanf(must(answers.ReadString('\n')), "Content-Length: %d", &length))
			answer = make([]byte, len("\r\n")+length)
			if must(io.ReadFull(answers, answer)); strings.Contains(string(answer), `"success":false`) {
				t.Fatalf("%s", answer)
			}
		}
		return answer
	}
	ask("initialize", `{"pathFormat":"path","linesStartAt1":true,"columnsStartAt1":true}`, `"initialize"`)
	ask(request, configuration, `"`+request+`"`)
	var stopped struct{ Body struct{ ThreadID int } }
	must(0, json.Unmarshal(ask("configurationDone", "{}", `"stopped"`), &stopped))
	var stack struct {
		Body struct {
			StackFrames []struct {
				Source struct{ Path string }
				Line   int
			}
		}
	}
	must(0, json.Unmarshal(ask("stackTrace", fmt.Sprintf(`{"threadId":%d,"levels":1}`, stopped.Body.ThreadID), `"stackTrace"`), &stack))
	return spot{stack.Body.StackFrames[0].Source.Path, stack.Body.StackFrames[0].Line}
}

func TestDebugRefusesWhatItCannotDo(t *testing.T) {
	for address, want := range map[string]string{"2345": "127.0.0.1:2345", "localhost:1": "127.0.0.1:1", ":1": "127.0.0.1:1", "[::1]:1": "[::1]:1",
		"0.0.0.0:1": "", "[::]:1": "", "localhost.example:1": "", "127.0.0.1": "", "99999": ""} {
		if got, _ := loopback(address); got != want {
			t.Errorf("%s: got %q", address, got)
		}
	}
	expectRun(t, minilabPath, exitCannotRun, "name a test and a seed", "debug", "-run", "BackUp")
	expectRun(t, minilabPath, exitCannotRun, "-at expects", "debug", "-run", "BackUp", "-seed", "1", "-at", "x")
	t.Setenv("PATH", t.TempDir())
	expectRun(t, minilabPath, exitCannotRun, "lab.go: debug needs Delve; get it with: go install", "debug", "-run", "BackUp", "-seed", "1")
}
