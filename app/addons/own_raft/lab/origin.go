package main

// Some correct solutions count terms from -1, or entries from 0. This file moves their numbers to
// those of the paper, before anything else reads them.

import (
	"regexp"
	"slices"
)

// An origin says what has been added to a cluster's terms and indexes.
type origin struct{ terms, indexes int }

var (
	anyTermName    = regexp.MustCompile(`term(id)?$`)
	entryIndexName = regexp.MustCompile(lastIndexName.String() + "|" + prevIndexName.String())
	progressName   = regexp.MustCompile(commitName.String() + "|" + matchName.String())
)

func (n numbers) raise(pattern *regexp.Regexp) {
	for _, path := range matching(n, pattern) {
		if n.get(path) != unknown {
			n.values[n.place[path]]++
		}
	}
}

func (c *cluster) moveOrigin() {
	start := c.records[0]
	if valueOf(start.Fields, termName) == -1 {
		c.origin.terms = 1
	}
	// An empty log that ends at -1 has its first entry at 0. The snapshots of such logs are counted either way.
	asksWithNone := func(m *message) bool { return valueOf(m.call.Fields, entryIndexName) == -1 }
	sendsSnapshot := func(m *message) bool { return readRequest(m.call.Method, m.call.Fields, false).kind == "snapshot" }
	savesSnapshot := func(r *record) bool { return r.Snapshot > 0 }
	hasSnapshots := func() bool {
		return slices.ContainsFunc(c.messages, sendsSnapshot) || slices.ContainsFunc(c.records, savesSnapshot)
	}
	if start.Log != "" && start.Count == 0 && slices.ContainsFunc(c.messages, asksWithNone) && !hasSnapshots() {
		c.origin.indexes = 1
	}
	if c.origin == (origin{}) {
		return
	}
	// Such a solution either begins with a commit index of -1, or counts its committed entries.
	raisesCommit := c.origin.indexes == 1 && valueOf(start.Fields, commitName) == -1
	for _, r := range c.records {
		if c.origin.terms == 1 {
			r.Fields.raise(anyTermName)
		}
		if c.origin.indexes == 1 && r.Kind == "call" {
			r.Fields.raise(entryIndexName)
		}
		if raisesCommit && r.Kind != "apply" { // the tester counts from 1
			r.Fields.raise(progressName)
		}
		for i := range r.Entries {
			if r.Entries[i].Term += c.origin.terms; r.Entries[i].Index != unknown {
				r.Entries[i].Index += c.origin.indexes
			}
		}
	}
}

// remark tells the student which numbers differ from those in the code. It is empty if none does.
func (o origin) remark() string {
	switch o {
	case origin{1, 0}:
		return "terms are shown one higher than in your code"
	case origin{0, 1}:
		return "indexes are shown one higher than in your code"
	case origin{1, 1}:
		return "terms and indexes are shown one higher than in your code"
	}
	return ""
}
