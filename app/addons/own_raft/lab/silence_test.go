package main

import (
	"fmt"
	"os"
	"testing"
	"time"
)

func TestWaitingForACoreIsNoEndlessLoop(t *testing.T) {
	s := silence{proc: t.TempDir()}
	if s.add(time.Second); s.length != time.Second {
		t.Errorf("without /proc, a second counts as %v", s.length)
	}
	s = silence{proc: s.proc}
	if err := os.MkdirAll(s.proc+"/task/7", 0o755); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		state        string
		ticks, total int // the total is in milliseconds
	}{{"R", 500, 0}, {"R", 500, 0}, {"R", 502, 20}, {"R", 602, 1020}, {"S", 602, 2020}} {
		line := fmt.Sprintf("7 (a) b) %s 1 7 7 0 -1 0 0 0 0 0 %d 3 0 0\n", c.state, c.ticks)
		if err := os.WriteFile(s.proc+"/task/7/stat", []byte(line), 0o644); err != nil {
			t.Fatal(err)
		}
		if s.add(time.Second); s.length != time.Duration(c.total)*time.Millisecond {
			t.Errorf("%v: the silence is %v", c, s.length)
		}
	}
}
