package main

import (
	"regexp"
	"strings"
	"testing"
)

func TestCrashesOfTheCleanUpHideNoCause(t *testing.T) {
	p := playerIn(editedCopy(t, minilabPath, labEdit{"raft1/raft.go", "min(args.LeaderCommit, prev+len(args.Entries)))", "0)"},
		labEdit{"raft1/test.go", "t.Cleanup(c.net.Cleanup)", "t.Cleanup(func() { for i := range size { c.crash(i); time.Sleep(time.Millisecond) }; c.net.Cleanup() })"}), false)
	p.seeds = 1
	if _, text := report(t, p, "TestBackUp3B"); !strings.Contains(text, "with LeaderCommit 1, but does not commit entry 1") {
		t.Error(text)
	}
}

const testsThatEndOddly = `
func blocked() { defer func() { make(chan bool) <- true }(); time.Sleep(time.Second / 10); panic("no peer here") }
func recovered() { defer func() { recover() }(); time.Sleep(time.Second / 10); panic("request timeout") }

func TestBlocked(t *testing.T) { c := start(); go blocked(); c.put("a"); t.Error("much later") }
func TestRecovered(t *testing.T) { c := start(); recovered(); c.put("a"); t.Error("much later") }
func TestTwoPanics(t *testing.T) { c := start(); go recovered(); c.put("a") }
func TestHangs(t *testing.T) { c := start(); defer time.Sleep(time.Hour); c.put("a") }
func TestSplitCrashes(t *testing.T) { TestSnapshot2C(t) }
func TestSplitIsDamaged(t *testing.T) { go panic("meta corruption"); time.Sleep(time.Second) }
func TestSplitIsLate(t *testing.T) { start().put("a"); panic("find no region") }
func TestSplitReads(t *testing.T) { fmt.Print("\033[0;31m[fatal] a read is wrong\nexpected: a\n\033[0m\n"); os.Exit(255) }
func TestSplitGets(t *testing.T) { panic("expected value a") }
func TestExits(t *testing.T) { fmt.Println("earlier"); fmt.Print("\nthe first line\nthe second\n"); os.Exit(1) }
`

func TestTheRealEndOfARunIsReported(t *testing.T) {
	const tests = "kv/test_raftstore/store_test.go"
	p := playerIn(editedCopy(t, minikvPath, labEdit{tests, `"fmt"`, `"fmt"; "os"`}, labEdit{tests, "func TestSnapshot2C", testsThatEndOddly + "func TestSnapshot2C"},
		labEdit{"kv/raftstore/peer.go", "\td.write(applyStateKey)\n}", "\tpanic(\"a table is damaged\")\n}"}), false)
	p.seeds, p.limit = 1, p.limit/20
	for _, c := range []struct{ test, mistake, says string }{
		{"TestBlocked", "", `much later.*\n  what went wrong: +no rule`},
		{"TestRecovered", "", `much later.*\n  what went wrong: +no rule`},
		{"TestTwoPanics", "no-commit", `request timeout.*\n  what went wrong: .* is not committed`},
		{"TestHangs", "no-commit", `has not ended.*\n  what went wrong: .* is not committed`},
		{"TestSplitCrashes", "", `a table is damaged.*\n  what went wrong: +your code panics`},
		{"TestSplitIsDamaged", "", `meta corruption.*\n  what went wrong`},
		{"TestSplitIsLate", "", `find no region.*\n  only a suspicion`},
		{"TestSplitReads", "", `fails: \[fatal] a read is wrong \(.*\n  what went wrong`},
		{"TestSplitGets", "", `expected value a.*\n  what went wrong`},
		{"TestExits", "", `fails: the first line \(`},
	} {
		t.Setenv("MISTAKE", c.mistake)
		if _, text := report(t, p, c.test); !regexp.MustCompile(c.says).MatchString(text) {
			t.Errorf("want %s in:\n%s", c.says, text)
		}
	}
}
