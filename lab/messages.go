package main

// Reads requests and replies by the names of their fields. meaning.go then tests these readings.

import (
	"regexp"
	"sort"
	"strings"
)

// unknown stands for any number that the run does not reveal. It is never taken for 0.
const unknown = -1 << 40

// A message is a request from one Raft to another, and its reply.
type message struct {
	call, reply *record
	kind        string // vote, append, heartbeat or snapshot; empty for any other request
	to          int
	term        int
	// For a vote, the candidate's last entry. For an append, the entry before those that it carries.
	// For a snapshot, the last entry that it covers.
	index, entryTerm int
	commit           int
	replyTerm        int
	granted          int // 1, 0 or unknown
}

// plain returns the last part of a path, in lower case and without underscores.
func plain(path string) string {
	return strings.ToLower(strings.ReplaceAll(path[strings.LastIndex(path, ".")+1:], "_", ""))
}

// matching returns the paths whose plain name matches, the shortest first.
func matching(fields map[string]int, pattern *regexp.Regexp) (paths []string) {
	for path := range fields {
		if pattern.MatchString(plain(path)) {
			paths = append(paths, path)
		}
	}
	sort.Slice(paths, func(a, b int) bool {
		return len(paths[a]) < len(paths[b]) || len(paths[a]) == len(paths[b]) && paths[a] < paths[b]
	})
	return paths
}

// valueOf returns the first field that matches one of the patterns, which are tried in order.
func valueOf(fields map[string]int, patterns ...*regexp.Regexp) int {
	for _, pattern := range patterns {
		if paths := matching(fields, pattern); len(paths) > 0 {
			return fields[paths[0]]
		}
	}
	return unknown
}

var (
	termName      = regexp.MustCompile(`^(current|cur|curr|leader|leaders|candidate|candidates|follower|my|reply)?term(id)?$`)
	lastIndexName = regexp.MustCompile(`^(last|snap).*(index|idx)$`)
	lastTermName  = regexp.MustCompile(`^(last|snap).*term$`)
	prevIndexName = regexp.MustCompile(`^pre.*(index|idx)$|(index|idx)before`)
	prevTermName  = regexp.MustCompile(`^pre.*term$|termbefore`)
	commitName    = regexp.MustCompile(`commit(t?ed)?(index|idx|id)?$`)
	grantedName   = regexp.MustCompile(`^(is)?(vote(granted|grant|d)?|grant(ed)?|succe(ss|ed)|ok|accept(ed)?)\?$`)
	preVoteName   = regexp.MustCompile(`^(is)?pre.*\?$`)
)

func (m *message) handler() string { return m.call.Method[strings.Index(m.call.Method, ".")+1:] }

func (m *message) read() {
	name, fields := strings.ToLower(m.handler()), m.call.Fields
	_, m.to = splitName(m.call.To)
	m.term, m.commit = valueOf(fields, termName), valueOf(fields, commitName)
	m.index, m.entryTerm = valueOf(fields, lastIndexName), valueOf(fields, lastTermName)
	switch {
	case m.term == unknown, strings.Contains(name, "pre"), valueOf(fields, preVoteName) == 1:
	case strings.Contains(name, "vote"):
		m.kind = "vote"
	case strings.Contains(name, "snap"):
		m.kind = "snapshot"
	case m.call.Log != "", strings.Contains(name, "append"):
		m.kind = "append"
		m.index, m.entryTerm = valueOf(fields, prevIndexName, lastIndexName), valueOf(fields, prevTermName, lastTermName)
	case strings.Contains(name, "beat"):
		m.kind = "heartbeat"
	}
	m.replyTerm, m.granted = unknown, unknown
	if m.reply != nil {
		m.replyTerm, m.granted = valueOf(m.reply.Fields, termName), valueOf(m.reply.Fields, grantedName)
	}
}

// entries returns the entries that an append carries, with their indexes.
// REQUIRES: m.index is known.
func (m *message) entries() []entry {
	entries := make([]entry, len(m.call.Entries))
	for i, e := range m.call.Entries {
		entries[i] = entry{e.Term, m.index + 1 + i, e.Command}
	}
	return entries
}

// A delivery is what an ApplyMsg hands to the service: a command, or a snapshot.
type delivery struct {
	index, term int
	snapshot    bool
}

// deliveryOf reads the course's fields of an ApplyMsg. It fails for a message that only the
// student's own service understands.
func deliveryOf(r *record) (d delivery, ok bool) {
	if r.Fields["CommandValid?"] == 1 {
		return delivery{index: r.Fields["CommandIndex"]}, r.Fields["CommandIndex"] > 0
	}
	index := r.Fields["SnapshotIndex"]
	return delivery{index, r.Fields["SnapshotTerm"], true}, r.Fields["SnapshotValid?"] == 1 && index > 0
}
