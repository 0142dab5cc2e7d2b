package main

// Writes a run as a trace and as a page, and says how to open it.

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func pageFile(trace string) string { return strings.TrimSuffix(trace, ".jsonl") + ".html" }

// writeRun writes the trace, and with -page also the page.
func (p *player) writeRun(file string, retelling *retelling) error {
	if retelling.unread != "" {
		return errors.New("there is no trace, because " + retelling.unread)
	}
	if len(retelling.events) == 0 {
		return errors.New("there is no trace, because no Raft has started")
	}
	trace := p.lab.traceOf(retelling.events)
	err := os.WriteFile(file, trace, 0o644)
	if err == nil && p.page != "" {
		err = os.WriteFile(pageFile(file), pageWith(p.page, strings.TrimSuffix(filepath.Base(file), ".jsonl"), trace), 0o644)
	}
	if err != nil {
		return fmt.Errorf("the trace cannot be written (%w); name another file with -trace", err)
	}
	p.tally.traced = true
	return nil
}

func (p *player) howToSee(file string) string {
	if p.page != "" {
		return "open " + shellWord(pageFile(file)) + " in a browser"
	}
	if command := os.Getenv(commandVariable); command != "" {
		return command + " view " + shellWord(file)
	}
	if _, err := exec.LookPath("raftarium"); err != nil {
		return "add -page to get it as a web page, or install Raftarium and run: raftarium view " + shellWord(file)
	}
	return "raftarium view " + shellWord(file)
}

func (p *player) traceFile(seed int) string {
	if info, err := os.Stat(p.trace); p.trace == "" || err == nil && info.IsDir() {
		return filepath.Join(p.trace, fmt.Sprintf("%s-%d.jsonl", p.test, seed))
	}
	if slices.Contains(p.otherSeeds, seed) { // the named file holds the first failure
		return fmt.Sprintf("%s-%d.jsonl", strings.TrimSuffix(p.trace, ".jsonl"), seed)
	}
	return p.trace
}
