package main

// Runs setup.sh and run_autograder unchanged, in a folder of the test's own.

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// An autograder is the folder that Gradescope calls /autograder.
type autograder string

func newAutograder(t *testing.T) autograder {
	if _, err := exec.LookPath("setpriv"); err != nil || os.Getuid() != 0 {
		t.Skip("not checked: it needs root's rights and setpriv")
	}
	top := must(os.MkdirTemp("", "autograder")) // no other user can enter t.TempDir()
	t.Cleanup(func() { os.RemoveAll(top) })
	must(0, os.Chmod(top, 0o755))
	writeCopy(top+"/source", filepath.Dir(bundled), unchanged)
	writeCopy(top+"/submission", minilabPath, unchanged)
	return autograder(top)
}

func (a autograder) path(name string) string { return filepath.Join(string(a), name) }

func (a autograder) addProgram(name, text string) {
	must(0, os.MkdirAll(filepath.Dir(a.path(name)), 0o755))
	must(0, os.WriteFile(a.path(name), []byte(text), 0o755))
}

func (a autograder) run(script string, args ...string) (string, error) {
	cmd := exec.Command("bash", append([]string{a.path("source/" + script)}, args...)...)
	cmd.Env = append(os.Environ(), "AUTOGRADER="+string(a), "PATH="+a.path("system")+":"+os.Getenv("PATH"), "STAFF_ONLY=1")
	output, err := cmd.CombinedOutput()
	return string(output), err
}

func (a autograder) grade(args ...string) (file gradescopeFile) {
	_, _ = a.run("run_autograder", args...)
	must(0, json.Unmarshal(must(os.ReadFile(a.path("results/results.json"))), &file))
	return file
}

// pretendUbuntu has an old Go, and one package with a newer one. That is the Go of this test.
func (a autograder) pretendUbuntu(offered string) {
	a.addProgram("system/go", "#!/bin/sh\necho go version go1.18.1 linux/amd64\n")
	a.addProgram("system/apt-get", "#!/bin/sh\ncase \"$*\" in update | *"+offered+") ;; *) exit 100 ;; esac\n")
	a.addProgram("system/dpkg", "#!/bin/sh\necho "+shellWord(must(exec.LookPath("go")))+"\n")
}

func TestAHandInRunsAsAnotherUserWhoCannotWriteTheResults(t *testing.T) {
	a := newAutograder(t)
	a.addProgram("lab/bin/lab", string(must(os.ReadFile(command()))))
	if got := a.grade(); !strings.Contains(got.Output, "a $HOME that user 61234 can write to") {
		t.Errorf("%+v", got)
	}
	// This stands in for the first program that works on the hand-in.
	a.addProgram("lab/bin/go", "#!/bin/sh\ntest -r raft1/test.go -a ! -w . -a ! . -ef $HOME/../../submission && cd $HOME/../.. || exit 1\necho $(id -u) $(id -G) $STAFF_ONLY $(find results submission lab/bin -writable) >$HOME/seen\nexit 1\n")
	must(0, os.Mkdir(a.path("lab/home"), 0o755))
	must(0, os.Chown(a.path("lab/home"), 61234, 61234))
	must(0, os.Chmod(a.path("results"), 0o777))
	writeCopy(a.path("lab/course"), minilabPath, unchanged)
	got := a.grade()
	if seen, _ := os.ReadFile(a.path("lab/home/seen")); string(seen) != "61234 61234 results/hand-ins/submission/traces\n" {
		t.Errorf("%q, and %+v", seen, got)
	}
}

func TestSetupStopsWithoutANewGo(t *testing.T) {
	a := newAutograder(t)
	a.pretendUbuntu("golang-1.21-go")
	if output, err := a.run("setup.sh"); err == nil || !strings.Contains(output, "no package of Go 1.22 or later") {
		t.Error(output)
	}
}

func TestBothScriptsGradeAHandIn(t *testing.T) {
	if testing.Short() {
		t.Skip("it compiles Go's library once more")
	}
	a := newAutograder(t)
	if (classOptions{uid: 61234}).asStudent(context.Background(), "go", "version").Run() != nil {
		t.Skip("not checked: other users cannot start this Go")
	}
	a.pretendUbuntu("golang-1.22-go")
	writeCopy(a.path("source/course"), minilabPath, replacing("go rf.ticker()", ""))
	if output, err := a.run("setup.sh"); err != nil || must(os.Stat(a.path("source"))).Mode().Perm() != 0o700 {
		t.Fatal(output)
	}
	if got := a.grade("-run", "3A|3B", "-seeds", "1"); got.Score != 2 {
		t.Errorf("%+v", got)
	}
}
