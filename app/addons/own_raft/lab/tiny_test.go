package main

// Plays testdata/minikv, which has the shape of TinyKV's lab.

import (
	"context"
	"maps"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"testing"
)

var minikvPath = testdata("minikv")
var minikv = sync.OnceValue(func() player { return playerIn(minikvPath, false) })

func TestCorrectTinyKVPassesWithoutFindings(t *testing.T) {
	p := minikv()
	p.seeds = setting("LAB_SEEDS", 20)
	for _, test := range p.suite.tests {
		if passes, text := report(t, p, test); !passes || strings.Count(text, "\n") != 1 {
			t.Error(text)
		}
	}
}

func TestEachMistakeInTinyKVIsFoundAndLocated(t *testing.T) {
	const cutOff, snapshot = "TestLeadersAreCutOff2B", "TestSnapshot2C"
	for _, c := range []struct {
		mistake, test string
		passes        bool
		says          string
	}{
		{"state-apart", cutOff, true, "writes an entry's data without the apply state"},
		{"stale-callback", cutOff, true, "has replaced its proposal of term .* never answers that callback"},
		{"no-last-index", snapshot, true, "the LastIndex of its RaftLocalState is"},
		{"no-log-check", snapshot, false, "whose log is older than its own"},
		{"no-election", cutOff, false, "there is no leader, and no peer has started an election"},
		{"no-commit", cutOff, false, "entry 6 is not committed, although 3 of 3 peers hold it"},
		{"no-apply", cutOff, false, "entry 6 is committed, but peer . has not applied it"},
		{"no-answer", cutOff, false, "a callback is never answered"},
		{"answers-again", cutOff, false, "has handled nothing for .* waits to send on a channel"},
		{"no-snapshot", snapshot, false, "a snapshot never arrives: .* it sends no snapshot"},
		{"snapshot-ignored", snapshot, false, "a snapshot is never installed"},
	} {
		t.Run(c.mistake, func(t *testing.T) {
			t.Setenv("MISTAKE", c.mistake)
			p := minikv()
			p.seeds = 20
			passes, text := report(t, p, c.test)
			want := regexp.MustCompile(`(what went wrong|before that): .*` + c.says + `.*\n  look at: +` + markedLineIn(t, minikvPath, c.mistake) + `\b`)
			if passes != c.passes || !want.MatchString(text) {
				t.Fatalf("want passes = %t, and %s in:\n%s", c.passes, want, text)
			}
		})
	}
}

func TestASeedOfTinyKVRepeatsAndItsTraceOpens(t *testing.T) {
	p := minikv()
	for _, p.test = range p.suite.tests {
		plain, recorded := must(p.play(context.Background(), 3, unrecorded)), must(p.play(context.Background(), 3, detailed))
		if other := must(p.play(context.Background(), 4, unrecorded)); !reflect.DeepEqual(plain.prints, recorded.prints) || reflect.DeepEqual(plain.prints, other.prints) {
			t.Errorf("seed 3: %v, recorded: %v, seed 4: %v", plain.prints, recorded.prints, other.prints)
		}
		verdict, err := checkTrace(t, recorded.retelling.events)
		if err != nil || !regexp.MustCompile(`(?m)^checked: state-machine-safety`).MatchString(verdict) {
			t.Error(verdict)
		}
	}
}

func TestTheCommandLeavesAFolderOfTinyKVAlone(t *testing.T) {
	src := copyOf(t, minikvPath, unchanged)
	before := filesIn(src)
	expectRun(t, src+"/kv", exitPasses, "TestSnapshot2C                   passes 2 seeds", "test", "-seeds", "2")
	expectRun(t, src, exitCannotRun, "raftarium example tinykv.go", "core")
	if !maps.Equal(before, filesIn(src)) {
		t.Error("the folder has changed")
	}
	renamed := copyOf(t, minikvPath, func(_, text string) string { return strings.ReplaceAll(text, "HandleMsg", "Handle") })
	expectRun(t, renamed, exitCannotRun, "kv/raftstore has no method HandleMsg", "test")
}
