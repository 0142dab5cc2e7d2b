package main

// Runs the command and the launch.json of `raftarium core calls` unchanged.

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

type printedWay struct {
	Command string
	VSCode  string `json:"vs_code"`
	folder  string
}

// wayToDebugger asks for the last event of the folder's a.scenario.
func wayToDebugger(t *testing.T, folder, core string) printedWay {
	raftarium(t, "--version")
	if _, err := exec.LookPath("dlv"); err != nil {
		t.Skip("not checked: Delve is not installed")
	}
	way := printedWay{folder: folder}
	output, _ := way.command(os.Getenv("RAFTARIUM"), "core", "calls", "a.scenario", "--core", core, "--json").CombinedOutput()
	if err := json.Unmarshal(output, &way); err != nil {
		t.Fatalf("%s", output)
	}
	return way
}

func (w printedWay) command(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = w.folder, append(os.Environ(), "XDG_CONFIG_HOME="+scratch, "TERM=dumb", "SHELL=/bin/sh")
	return cmd
}

// inTerminal returns the screen. Delve needs a terminal, which util-linux's `script` provides.
func (w printedWay) inTerminal(typed string) string {
	cmd := w.command("script", "--quiet", "--echo", "never", "--command", w.Command, os.DevNull)
	cmd.Stdin = strings.NewReader(typed + "\nquit\n")
	screen, _ := cmd.CombinedOutput()
	return strings.ReplaceAll(string(screen), "\r", "")
}

// inEditor returns the line of the stop and the one before it, as they are on the disk.
func (w printedWay) inEditor(t *testing.T) (before, line string) {
	var file struct{ Configurations []json.RawMessage }
	var forEditor struct{ DlvFlags []string }
	must(0, json.Unmarshal([]byte(w.VSCode), &file))
	must(0, json.Unmarshal(file.Configurations[0], &forEditor))
	delve := w.command("dlv", append([]string{"dap", "--listen=127.0.0.1:0"}, forEditor.DlvFlags...)...)
	at := editorsStop(t, delve, "launch", string(file.Configurations[0]))
	text, err := os.ReadFile(at.file)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(text), "\n")
	return lines[at.line-2], lines[at.line-1]
}

// It imports little, because Delve compiles each imported package once more.
const coreInTwoFiles = `package main

import ("runtime"; "syscall")

func main() {
	for line, c := "", []byte{0}; ; {
		if n, _ := syscall.Read(0, c); n < 1 { return }
		if line += string(c); len(line) > 6 && line[len(line)-6:] == "\"stop\"" {
			runtime.Breakpoint()
			line = ""
		}
		if c[0] == '\n' { calls++; syscall.Write(1, []byte("{}\n")) }
	}
}
`

func TestGoRunKeepsItsFilesAndFlagsInDelve(t *testing.T) {
	if testing.Short() {
		t.Skip("it compiles Go's runtime once more")
	}
	folder := t.TempDir()
	for name, text := range map[string]string{"main.go": coreInTwoFiles, "my raft.go": "//go:build mine\n\npackage main\n\nvar calls = 40\n",
		"go.mod": "module mine\n\ngo 1.22\n", "a.scenario": "nodes 1\ncampaign n1\ncampaign n1\n"} {
		must(0, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o644))
	}
	for _, core := range []string{"go run -tags mine main.go 'my raft.go' word", "go run -tags=mine ."} {
		way := wayToDebugger(t, folder, core)
		if screen := way.inTerminal("print calls"); !strings.Contains(screen, "(dlv) 42\n") {
			t.Errorf("%s\n%s", way.Command, screen)
		}
		if before, line := way.inEditor(t); !strings.Contains(before+line, "runtime.Breakpoint()") {
			t.Errorf("%s: the editor stops at %s", core, line)
		}
	}
}
