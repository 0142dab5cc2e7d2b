package main

// The rules for a voter.

// checkVote checks a vote that `s` grants in a reply, or gives itself by sending a request.
func (t *teller) checkVote(s *server, m *message, candidate int) {
	own := candidate == s.number
	where := t.clueIn(m, exactly(t.vote))
	switch {
	case !own && m.term < t.arrived[m].term && s.termFell == nil:
		t.forgetMistakeIn(m)
		t.broken(secondVote, where, "%s is in term %d, but grants its vote to a request of term %d (§5.1)", s.name, t.arrived[m].term, m.term)
	case s.voteTerm != m.term || s.votedFor == candidate || own:
	case s.voteLost != nil && s.votedFor == s.number && !t.storedVotes[[3]int{s.number, m.term, s.number}] && t.vote != "":
		t.broken(lostVote, *s.voteLost, "%s votes for server %d in term %d, because it has started its own election in that term without setting %s "+
			"to itself (figure 2)", s.name, candidate, m.term, lastPart(t.vote))
	case s.voteLost != nil:
		t.broken(lostVote, *s.voteLost, "%s votes for server %d in term %d, because it has forgotten its vote for server %d in that term (§5.2)",
			s.name, candidate, m.term, s.votedFor)
	default:
		t.broken(secondVote, where, "%s votes for server %d in term %d, but it has voted for server %d in that term (§5.2)", s.name, candidate, m.term, s.votedFor)
	}
	if m.term >= s.voteTerm {
		s.voteTerm, s.votedFor, s.voteIsOwn, s.voteLost = m.term, candidate, own, nil
	}
	// Another handler may have changed the log before or after this one, so both logs must be newer.
	newer := func(log raftLog) bool {
		term, known := t.termAt(s, log, log.last())
		return known && m.index != unknown && m.entryTerm != unknown && (term > m.entryTerm || term == m.entryTerm && log.last() > m.index)
	}
	if !own && newer(t.arrived[m].log) && newer(s.log) {
		term, _ := t.termAt(s, s.log, s.log.last())
		where.reads = lastLogField
		if line, _, wrong := s.wrongSnapshotTerm(s.log.last()); wrong {
			where = line
		}
		t.broken(olderLog, where, "%s votes for server %d, whose log is older than its own: it ends with entry %d of term %d, not %d of term %d (§5.4.1)",
			s.name, candidate, m.index, m.entryTerm, s.log.last(), term)
	}
}

// checkVoteStored checks that a granted vote is in the field, and on the disk.
func (t *teller) checkVoteStored(s *server, m *message) {
	switch {
	case t.vote == "" || m.reply.Held || m.term < t.arrived[m].term:
	case !t.storedVotes[[3]int{s.number, m.term, m.call.node}]:
		t.broken(secondVote, t.clueIn(m, grantedField), "%s grants its vote to server %d in term %d, but does not store it in %s; so it may "+
			"vote again in that term (figure 2)", s.name, m.call.node, m.term, lastPart(t.vote))
	case t.saves && s.savedVote != [2]int{m.term, m.call.node} && s.savedVote[0] <= m.term && t.voteIn(s.state) == m.call.node:
		where := t.clueIn(m, exactly(t.vote))
		t.risked(lostVote, where, "%s grants its vote to server %d in term %d before it has saved that vote; call persist() before the "+
			"handler returns (figure 2)", s.name, m.call.node, m.term)
	}
}

// checkVoteKept also notes where the term has fallen.
func (t *teller) checkVoteKept(s *server, r *record) {
	if t.termIn(r) < t.termIn(s.state) {
		where := t.clueAt(r, exactly(t.term))
		s.termFell = &where
		t.risked(oldLeader, where, "%s goes back from term %d to term %d; a term only rises (§5.1)", s.name, t.termIn(s.state), t.termIn(r))
	}
	if t.termIn(r) == s.voteTerm && t.termIn(s.state) == s.voteTerm && t.voteIn(s.state) == s.votedFor && t.voteIn(r) == -1 {
		where := t.clueAt(r, exactly(t.vote))
		s.voteLost = &where
		if id := t.add(s, "term", "vote", -1, "reason", "it clears its vote"); id != 0 {
			t.events[id-1].moment = t.siteOf("vote")
			t.setSource(id, clue{stack: t.events[id-1].moment.Stack, exact: true})
		}
		t.risked(lostVote, where, "%s clears its vote for server %d, though it is still in term %d; only a new term frees the vote (§5.2)",
			s.name, s.votedFor, s.voteTerm)
	}
}

// checkRefusedVote finds a refusal without a reason. Correct code may refuse while it hears a leader,
// so a free vote is only suspected.
func (t *teller) checkRefusedVote(s *server, m *message) {
	own, known := t.termAt(s, s.log, s.log.last())
	isBehind := m.entryTerm < own || m.entryTerm == own && m.index < s.log.last()
	if !known && s.log.last() > 0 || m.index == unknown || m.entryTerm == unknown || isBehind || m.reply.Held || t.termIn(s.state) != m.term ||
		t.vote == "" || t.leaders[m.term] != nil || t.castVotes[[2]int{s.number, m.term}] {
		return
	}
	if vote := t.voteIn(s.state); vote >= 0 && s.entered.kept && s.entered.learned {
		t.risked(noElection, *s.entered.line, "%s refuses its vote in term %d, because it has kept its vote for server %d from an older term; a new term "+
			"frees the vote (figure 2)", s.name, m.term, vote)
	} else if vote < 0 {
		where := t.clueIn(m, "")
		where.reads = lastLogField
		t.suspect(t.mistakeNow(noElection, where, "%s refuses server %d its free vote in term %d, although that log is at least as up to date: it ends "+
			"with entry %d of term %d, and its own with %d of term %d (§5.4.1)", s.name, m.call.node, m.term, m.index, m.entryTerm, s.log.last(), own))
	}
}
