//go:build lab && go1.21

package main

// Compares the server with what Raftarium knows of it, and reports the difference as a Ready.

import (
	"bytes"
	"fmt"
	"os"
	"regexp"

	"MODULE/labrpc"
)

// told is what Raftarium has stored for this node.
type told struct {
	stored         hardState
	saved          []byte
	dropped        int // the log begins after this index
	log            []entry
	commit, handed int  // `handed` is the last entry that Raftarium has applied
	advanced       bool // the last Ready has raised `commit`
	// The server has removed all of `log`. The protocol cannot say that, so the next entries replace it.
	outdated bool

	matched   map[int]progress // the progress that was last reported
	matchedIn int              // in this term
}

func toldAt(c call) told {
	t := told{stored: c.HardState, saved: c.Disk, dropped: c.Snapshot.Metadata.Index, log: c.Entries, handed: c.Applied}
	t.commit = max(c.HardState.Commit, c.Applied)
	if len(t.saved) == 0 {
		t.saved = []byte{0, 0} // an empty Persister
	}
	t.outdated = t.saved[0] == 1
	return t
}

func (t *told) last() int          { return t.dropped + len(t.log) }
func (t *told) at(index int) entry { return t.log[index-t.dropped-1] }

func (t *told) dropThrough(index int) {
	if index > t.dropped {
		t.log, t.dropped = t.log[min(index-t.dropped, len(t.log)):], index
	}
}

// firstChange returns the server's entries, and the first index at which they differ from the told ones.
func (s *server) firstChange() (entries []entry, index int) {
	entries, index = s.entriesAfter(s.dropped), max(s.dropped, s.base().Index)+1
	for _, e := range entries {
		if index > s.last() || e.Index != index || e.Term != s.at(index).Term || !bytes.Equal(e.Data, s.at(index).Data) {
			break
		}
		index++
	}
	return entries, index
}

func (s *server) checkRestart() error {
	const advice = "call persist() after every change, and read everything back (figure 2)"
	if _, lost := s.firstChange(); lost <= s.last() && !s.outdated {
		// A leader may save its own entries late, as long as it does not count them.
		if s.stored.Vote != s.id || s.at(lost).Term != s.stored.Term || lost <= s.commit {
			return fmt.Errorf("server %d restarts without entry %d; %s", s.id-1, lost, advice)
		}
	}
	switch forgot := valueOf(numbersOf(s.raft.Interface()), voteName) == -1; {
	case s.term < s.stored.Term:
		fmt.Fprintf(os.Stderr, "lab.go: server %d restarts in term %d, not %d; %s\n", s.id-1, s.term, s.stored.Term, advice)
	case s.term == s.stored.Term && forgot && s.stored.Vote != 0:
		fmt.Fprintf(os.Stderr, "lab.go: server %d has forgotten its vote for server %d; %s\n", s.id-1, s.stored.Vote-1, advice)
	case s.term == s.stored.Term:
		s.vote = inTerm{s.stored.Vote, s.stored.Term}
	}
	return nil
}

func (s *server) ready() *ready {
	r, committed := &ready{Messages: s.outbox}, s.commit
	s.outbox = nil
	if base := s.base(); base.Index > s.commit {
		r.Snapshot = &snapshot{base}
		s.log, s.dropped, s.commit, s.handed = nil, base.Index, base.Index, base.Index
	}
	r.Entries = s.changedEntries()
	r.Committed = s.committedEntries()
	if own := valueOf(numbersOf(s.raft.Interface()), commitIndexName); own != unknown {
		s.commit = max(s.commit, min(own, s.last()))
	}
	if s.advanced = s.commit > committed; s.advanced && s.leadsIn == s.term {
		s.commitOwnTerm()
	}
	if now := s.disk.bytes(s.outdated); !bytes.Equal(now, s.saved) {
		r.Disk, s.saved = now, now
	}
	if r.Disk == nil && r.Snapshot == nil && len(r.Messages)+len(r.Entries)+len(r.Committed) == 0 && s.commit <= max(s.stored.Commit, s.handed) {
		return nil // a new term need not be on the disk before the server acts in it
	}
	if now := (hardState{s.term, s.vote.in(s.term), s.commit}); now != s.stored && now.Term >= s.stored.Term {
		r.HardState, s.stored = &now, now
	}
	return r
}

// commitOwnTerm is for a leader whose commit index is only seen on applyCh. Its entries of older terms
// appear there first, although it has committed them with an entry of its own term.
func (s *server) commitOwnTerm() {
	own := s.commit
	for own > s.dropped && own <= s.last() && s.at(own).Term < s.term {
		own++
	}
	holders := 1
	for node := 1; node <= s.peers; node++ {
		if s.acknowledged[inTerm{node, s.term}] >= own {
			holders++
		}
	}
	if own <= s.last() && 2*holders > s.peers {
		s.commit = own
	}
}

func (s *server) changedEntries() []entry {
	entries, from := s.firstChange()
	for len(entries) > 0 && entries[0].Index < from {
		entries = entries[1:]
	}
	s.outdated = len(entries) == 0 && from == s.dropped+1 && from <= s.last()
	if len(entries) == 0 {
		if from > s.last() || s.outdated {
			return nil
		}
		// The protocol shortens a log by repeating the entry that is now its last.
		entries, from = []entry{s.at(from - 1)}, from-1
	}
	s.log = append(s.log[:from-s.dropped-1], entries...)
	return entries
}

// checkEmptiedLog judges a request that has removed all entries, since Raftarium cannot see that.
// Committed entries, and those from the current leader, never conflict with that leader's log.
func (s *server) checkEmptiedLog(m message) {
	switch {
	case s.commit <= s.dropped && s.at(s.last()).Term < s.term:
	case m.Type == "MsgAppend", m.Type == "MsgHeartbeat":
		stop("server %d removes all its entries in AppendEntries; remove entries only where they conflict (§5.3)", s.id-1)
	case m.Snapshot != nil && m.Snapshot.Metadata.Index <= s.dropped:
		stop("server %d removes all its entries for a snapshot that it already has; ignore such a snapshot (§7)", s.id-1)
	}
}

// committedEntries hands on what came from applyCh. After a restart, the labs apply their log again.
func (s *server) committedEntries() (entries []entry) {
	hand := func(e entry) {
		entries, s.handed, s.commit = append(entries, e), e.Index, max(s.commit, e.Index)
	}
	// The service never gets empty entries, or those that a snapshot covers.
	skipTo := func(index int) {
		for s.handed < min(index, s.last()) && (s.handed < s.base().Index || len(s.at(s.handed+1).Data) == 0) {
			hand(s.at(s.handed + 1))
		}
	}
	skipTo(s.base().Index)
	for _, e := range s.applied {
		if skipTo(e.Index - 1); e.Index <= s.handed {
			continue
		}
		if e.Index != s.handed+1 || e.Index > s.last() {
			stop("server %d sends entry %d to applyCh, but the next one is %d, and its log ends at %d", s.id-1, e.Index, s.handed+1, s.last())
		}
		e.Term = s.at(e.Index).Term
		hand(e)
	}
	s.applied = nil
	return entries
}

var commitIndexName = regexp.MustCompile(`^commit(t?ed)?(index|idx)$`)

func (s *server) status() *status {
	out := &status{Term: s.term, Vote: s.vote.in(s.term), Leader: s.leader.in(s.term), Role: "follower"}
	switch {
	case s.term > 0 && s.leadsIn == s.term:
		out.Role, out.Leader, out.Progress = "leader", s.id, s.progress()
		s.leader = inTerm{s.id, s.term}
	case s.asked == s.term && s.term > 0 && out.Leader == 0:
		out.Role = "candidate"
	case out.Leader == s.id: // it has stepped down
		out.Leader = 0
	}
	return out
}

// progress returns matchIndex and nextIndex. It returns nil if a matchIndex has fallen, or if they do
// not explain the commit index. Raftarium would report that, although many correct solutions do it.
func (s *server) progress() map[int]progress {
	var match, next []int
	for path, list := range labrpc.Lists(s.raft.Interface()) {
		if plain(path) == "matchindex" {
			match = list
		} else if plain(path) == "nextindex" {
			next = list
		}
	}
	// Some leaders reset both lists only just before their first request.
	if s.sentIn != s.term || len(match) != s.peers || len(next) != s.peers {
		return nil
	}
	if s.matchedIn != s.term {
		s.matched, s.matchedIn = map[int]progress{}, s.term
	}
	all, holders := map[int]progress{}, 0
	for i := range match {
		if all[i+1] = (progress{max(0, match[i]+s.shift), max(1, next[i]+s.shift)}); i+1 == s.id {
			all[i+1] = progress{s.last(), s.last() + 1}
		}
		if all[i+1].Match < s.matched[i+1].Match {
			return nil
		}
		if all[i+1].Match >= s.commit {
			holders++
		}
	}
	if s.advanced && 2*holders <= s.peers {
		return nil
	}
	s.matched = all
	return all
}
