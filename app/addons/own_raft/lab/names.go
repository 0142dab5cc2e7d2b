package main

// Reads requests and replies by the names of their fields. The core in inside/core uses this file, too.

import (
	"regexp"
	"sort"
	"strings"
)

// unknown stands for any number that the run does not reveal. It is never taken for 0.
const unknown = -1 << 40

// plain returns the last part of a path, in lower case and without underscores.
func plain(path string) string {
	return strings.ToLower(strings.ReplaceAll(path[strings.LastIndex(path, ".")+1:], "_", ""))
}

// A shape names the numbers of one struct by their paths, such as "log.firstIndex". That of a bool ends in "?".
type shape struct {
	paths   []string
	place   map[string]int
	matches map[*regexp.Regexp][]string
}

// newShape takes paths with spaces in between.
func newShape(paths string) *shape {
	s := &shape{strings.Fields(paths), map[string]int{}, map[*regexp.Regexp][]string{}}
	for i, path := range s.paths {
		s.place[path] = i
	}
	return s
}

// numbers holds the integers and bools of a struct.
type numbers struct {
	*shape
	values []int
}

// get returns unknown if there is no such field.
func (n numbers) get(path string) int {
	if n.shape != nil {
		if i, found := n.place[path]; found {
			return n.values[i]
		}
	}
	return unknown
}

// matching returns the paths whose plain name matches, the shortest first.
func matching(fields numbers, pattern *regexp.Regexp) []string {
	if fields.shape == nil {
		return nil
	}
	paths, known := fields.matches[pattern]
	if known {
		return paths
	}
	for _, path := range fields.paths {
		if pattern.MatchString(plain(path)) {
			paths = append(paths, path)
		}
	}
	sort.Slice(paths, func(a, b int) bool {
		return len(paths[a]) < len(paths[b]) || len(paths[a]) == len(paths[b]) && paths[a] < paths[b]
	})
	fields.matches[pattern] = paths
	return paths
}

// valueOf returns the first field that matches one of the patterns, which are tried in order.
func valueOf(fields numbers, patterns ...*regexp.Regexp) int {
	for _, pattern := range patterns {
		for _, path := range matching(fields, pattern) {
			if value := fields.get(path); value != unknown {
				return value
			}
		}
	}
	return unknown
}

var (
	termName      = regexp.MustCompile(`^(current|cur|curr|leader|leaders|candidate|candidates|follower|my|reply)?term(id)?$`)
	lastIndexName = regexp.MustCompile(`(last|^snap).*(index|idx)$`)
	lastTermName  = regexp.MustCompile(`(last|^snap).*term$`)
	prevIndexName = regexp.MustCompile(`^pre.*(index|idx)$|(index|idx)before`)
	prevTermName  = regexp.MustCompile(`^pre.*term$|termbefore`)
	commitName    = regexp.MustCompile(`commit(t?ed)?(index|idx|id)?$`)
	grantedName   = regexp.MustCompile(`^(is)?(vote(granted|grant|d)?|grant(ed)?|succe(ss|ed)|accept(ed)?)\?$`)
	okName        = regexp.MustCompile(`^(is)?ok\?$`) // beside one of those, it only says that the call has arrived
	voteName      = regexp.MustCompile(`^voted?(for|to)?(id)?$`)
	preVoteName   = regexp.MustCompile(`^(is)?pre.*\?$`)
)

type request struct {
	kind string // vote, append, heartbeat or snapshot; empty for any other request
	term int
	// For a vote, the candidate's last entry. For an append, the entry before those that it carries.
	// For a snapshot, the last entry that it covers.
	index, entryTerm int
	commit           int
}

// handlerOf returns "RequestVote" for "Raft.RequestVote".
func handlerOf(method string) string { return method[strings.Index(method, ".")+1:] }

func readRequest(method string, fields numbers, hasEntries bool) (r request) {
	name := strings.ToLower(handlerOf(method))
	r.term, r.commit = valueOf(fields, termName), valueOf(fields, commitName)
	r.index, r.entryTerm = valueOf(fields, lastIndexName), valueOf(fields, lastTermName)
	switch {
	case r.term == unknown, strings.Contains(name, "pre"), valueOf(fields, preVoteName) == 1:
	case strings.Contains(name, "vote"):
		r.kind = "vote"
	case strings.Contains(name, "snap"):
		r.kind = "snapshot"
	case hasEntries, strings.Contains(name, "append"):
		r.kind = "append"
		r.index, r.entryTerm = valueOf(fields, prevIndexName, lastIndexName), valueOf(fields, prevTermName, lastTermName)
	case strings.Contains(name, "beat"):
		r.kind = "heartbeat"
	}
	return r
}

// misfitOf says why a core cannot read a request.
func misfitOf(method string, r request) string {
	wanted := map[string]int{"Term": r.term}
	switch r.kind {
	case "vote":
		wanted["LastLogIndex"], wanted["LastLogTerm"] = r.index, r.entryTerm
	case "append":
		wanted["PrevLogIndex"], wanted["PrevLogTerm"], wanted["LeaderCommit"] = r.index, r.entryTerm, r.commit
	}
	var missing []string
	for name, value := range wanted {
		if value == unknown {
			missing = append(missing, name)
		}
	}
	if sort.Strings(missing); missing == nil {
		return "lab.go does not recognise " + method + " by its name as RequestVote, AppendEntries or InstallSnapshot; rename it"
	}
	return "lab.go does not find a field like " + strings.Join(missing, " or ") + " in the arguments of " + method + "; use the names of figure 2"
}
