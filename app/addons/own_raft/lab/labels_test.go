package main

// Go 1.27 prints a goroutine's labels in each stack trace. Go 1.26 has the same code, switched off.

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAStackTraceWorksIfGoPrintsLabels(t *testing.T) {
	p := minilab()
	o := must(makeOverlay(p.lab, t.TempDir(), inFakeTime))
	settings := filepath.Join(o.library, "runtime/runtime1.go")
	if !strings.Contains(string(must(os.ReadFile(settings))), "tracebacklabels") {
		t.Skip("this Go never prints labels")
	}
	o.apply(settings, patch{old: []string{"&debug.tracebacklabels, def: 0"}, by: "&debug.tracebacklabels, def: 1"})
	if err := o.save(); err != nil {
		t.Fatal(err)
	}
	p.program = must(o.build(context.Background(), "raft1"))
	t.Setenv("MISTAKE", "panic")
	if _, text := report(t, p, "TestBackUp3B"); !strings.Contains(text, markedLine(t, "panic")) {
		t.Error(text)
	}
}
