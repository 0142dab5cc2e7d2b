package main

// Follows each server's log and commit index from state to state.

// A raftLog holds the entries after `base`. Its entries never change, so logs may share them.
type raftLog struct {
	base    int
	entries []entry
}

func (l raftLog) last() int { return l.base + len(l.entries) }

func (l raftLog) at(index int) (entry, bool) {
	if index <= l.base || index > l.last() {
		return entry{}, false
	}
	return l.entries[index-l.base-1], true
}

// covers reports whether the log has the entry, or a snapshot that includes its index.
func (l raftLog) covers(index, term int) bool {
	e, held := l.at(index)
	return index <= l.base || held && e.Term == term
}

// logIn returns a state's log without its placeholder. A placeholder cannot be told from a real
// entry, so the first element is left out whenever the server is done with that index.
func (t *teller) logIn(s *server, r *record) raftLog {
	first, whole := t.log.firstIn(r), r.whole
	if _, received := s.snapshots[first]; len(whole) > 0 && (first <= max(s.settled, 0) ||
		whole[0].Command == "" && (received || t.committed[first].Command != "")) {
		first, whole = first+1, whole[1:]
	}
	log := raftLog{base: first - 1}
	// Most often the log has only grown, and then the entries of the last call still serve.
	if len(whole) > 0 && s.numbered.base == log.base && s.numberedFrom == &whole[0] && len(s.numbered.entries) <= len(whole) {
		log = s.numbered
	}
	for i := len(log.entries); i < len(whole); i++ {
		log.entries = append(log.entries, entry{whole[i].Term, first + i, whole[i].Command})
	}
	if s.numbered = log; len(whole) > 0 {
		s.numberedFrom = &whole[0]
	}
	return log
}

// install replaces a log that lacks the snapshot's last entry.
func (t *teller) install(s *server, index, term int) {
	s.settled, s.commit = max(s.settled, index), max(s.commit, index)
	if !s.log.covers(index, term) {
		s.log, s.acknowledged = raftLog{base: index}, entry{}
		t.add(s, "snapshot", "index", index, "entry_term", term, "commit", s.commit, "applied", s.applied)
	}
}

func (t *teller) followLog(s *server, r *record) {
	if t.log == nil || r.Kept == len(s.state.whole) && len(r.Entries) == 0 && t.log.firstIn(r) == t.log.firstIn(s.state) {
		return
	}
	first := t.log.firstIn(r)
	for _, index := range []int{first - 1, first} {
		// A snapshot that the server received is installed once the log begins there.
		if term, received := s.snapshots[index]; received && index > s.log.base &&
			(index < first || first > t.log.firstIn(s.state) || len(r.whole) > 0 && r.whole[0].Term == term) {
			t.install(s, index, term)
		}
	}
	if first > t.log.firstIn(s.state) && len(r.whole) > 0 && r.whole[0].Command == "" && (first <= s.commit || s.log.covers(first, r.whole[0].Term)) {
		s.settled = max(s.settled, first) // it has made a snapshot of its own
	}
	now := t.logIn(s, r)
	if now.base > s.log.last() { // a snapshot whose message was not recognised
		t.install(s, now.base, t.committed[now.base].Term)
	}
	if e, held := now.at(s.log.base); now.base < s.log.base && (!held || s.snapshots[s.log.base] != 0 && e.Term != s.snapshots[s.log.base]) {
		return // the service has a snapshot, but the server has not dropped its old log yet
	}
	t.replaceLog(s, now, r)
}

func (t *teller) replaceLog(s *server, now raftLog, r *record) {
	from := max(now.base, s.log.base) + 1
	if now.base == s.log.base && len(now.entries) > 0 && len(s.log.entries) > 0 && &now.entries[0] == &s.log.entries[0] {
		from = min(now.last(), s.log.last()) + 1
	}
	for ; from <= min(now.last(), s.log.last()); from++ {
		old, _ := s.log.at(from)
		if e, _ := now.at(from); e != old {
			break
		}
	}
	if from <= now.last() {
		t.checkHandled(s, false)
	}
	if from <= s.log.last() {
		t.add(s, "truncate", "from", from)
		t.checkTruncation(s, from, r)
	}
	if from <= now.last() {
		t.add(s, "append", "entries", now.entries[from-now.base-1:])
		t.noteUnsavedEntries(s, from, r)
		t.checkAuthor(s, now, r)
		t.checkRepeats(s, now, r)
		t.checkOrder(s, now, from, r)
	}
	s.log = now
}

func (t *teller) followCommit(s *server, r *record) {
	if t.commit == "" {
		return
	}
	commit := r.Fields.get(t.commit)
	if term, received := s.snapshots[commit]; received && commit > s.commit {
		t.install(s, commit, term) // some servers raise it before they drop their log
	}
	if commit > max(s.log.last(), s.offered, s.state.Fields.get(t.commit)) {
		t.suspect(t.mistakeNow(wrongCommit, *t.changeOf(r, t.commit), "%s sets its commit index to %d, but its log ends at entry %d; a follower may commit "+
			"only up to the last entry of the request (figure 2)", s.name, commit, s.log.last()))
	}
	if commit = min(commit, s.log.last()); commit > s.commit {
		t.add(s, "commit", "commit", commit)
		t.checkCommit(s, commit, r)
		if e, _ := s.log.at(commit); e.Command != "" && s.owes.apply.index <= max(s.applied, s.log.base) {
			s.owes.apply = debt{r, commit, t.changeOf(r, t.commit)}
		}
		s.commit = commit
	}
}
