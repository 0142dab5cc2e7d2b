package main

// The rules for a candidate, and for terms. The voter's rules are in votes.go.

import (
	"slices"
	"time"
)

// An election holds the replies that a candidate has received in one term.
type election struct {
	request *message // its first one
	voters  []int
	timely  int      // how many of their votes came in time
	won     *record  // the reply that made those a majority
	late    *message // a vote of an older term that has arrived in this one
	unclear bool     // a reply has no field that says yes or no, or was not recorded
}

// How a server came into its term.
type termEntry struct {
	heard   int     // the highest term of any message that has reached it
	learned bool    // it had heard of this term before
	line    *clue   // that has set the term
	kept    bool    // its vote of the last term has stayed
	last    int     // index of its log at that moment
	deposed bool    // it has led, and has started no election since
	newer   *record // a reply with a higher term, which it has not acted on yet
}

// A server that is still in its old state after this time has ignored a reply.
const longestHesitation = int64(100 * time.Millisecond)

func (t *teller) noteTerm(s *server, r *record) {
	if term := t.termIn(r); term > t.termIn(s.state) {
		s.entered.learned, s.entered.line = s.entered.heard >= term, t.incompleteChange(r, t.term, false)
		s.entered.last, s.entered.deposed = s.log.last(), t.leaders[t.termIn(s.state)] == s || s.entered.deposed && s.entered.learned
		s.entered.kept = t.voteIn(r) >= 0 && t.voteIn(r) == t.voteIn(s.state)
	}
}

// askForVotes is called when a follower sends RequestVote in its term. The request shows only what the
// server has sent, so its stored vote decides whether it is a candidate.
func (t *teller) askForVotes(s *server, m *message) {
	t.checkUncountedVotes(s)
	votesForItself := t.vote == "" || t.storedVotes[[3]int{s.number, m.term, s.number}] || t.termIn(s.state) != m.term
	if !votesForItself && s.entered.learned && t.ownVotes {
		t.broken(twoLeaders, requestClue(m, "^term$"), "%s asks for votes in term %d, in which it is no candidate; build the request when the election "+
			"starts, or check the role when you read the term", s.name, m.term)
		return
	}
	vote := s.number
	if !votesForItself {
		vote = t.voteIn(s.state)
	}
	s.role = "candidate"
	t.add(s, "role", "role", s.role, "vote", vote)
	s.elected, s.oldMatch, t.nextSet = m, nil, nil
	t.elections[s.number] = &election{request: m, unclear: s.entered.line == nil && t.now.Time-s.started < longestReaction}
	if t.checkVote(s, m, s.number); !votesForItself && s.entered.line != nil {
		where := *s.entered.line
		where.unshared, s.voteLost = true, &where
		t.risked(lostVote, where, "%s starts an election for term %d, but does not set %s to itself; so it may vote for another server in "+
			"that term (figure 2)", s.name, m.term, lastPart(t.vote))
	}
}

func (t *teller) noteVoteReply(s *server, m *message) {
	switch e := t.elections[s.number]; {
	case e == nil:
	case m.granted == unknown:
		e.unclear = true
	case m.granted == 1 && m.term < e.request.term:
		e.late = m
	case m.granted == 1 && m.to != s.number && !slices.Contains(e.voters, m.to):
		if e.voters = append(e.voters, m.to); t.now.Time-e.request.call.Time < shortestPatience {
			e.timely++
		}
		if e.won == nil && 2*(e.timely+1) > t.peers {
			e.won = t.now
		}
	}
}

// checkElection is called when a candidate first acts as leader.
func (t *teller) checkElection(s *server) {
	e := t.elections[s.number]
	if delete(t.elections, s.number); e == nil || e.request.term != s.term || e.unclear || 2*(len(e.voters)+1) > t.peers {
		return
	}
	if e.late != nil {
		t.broken(lateVote, clue{stack: e.late.call.Stack, reads: grantedField, at: e.late.back}, "%s leads term %d with %d of %d votes, after a vote of "+
			"term %d has arrived late; ignore a reply to a request of an older term (§5.1)", s.name, s.term, len(e.voters)+1, t.peers, e.late.term)
		return
	}
	t.broken(twoLeaders, countingClue(e.request, t.now), "%s leads term %d with %d of %d votes; a leader needs more than half (§5.2)",
		s.name, s.term, len(e.voters)+1, t.peers)
}

// checkUncountedVotes is called when a server starts an election. It looks at the one before.
func (t *teller) checkUncountedVotes(s *server) {
	e := t.elections[s.number]
	if e == nil || e.won == nil || e.request.term != s.term-1 || s.entered.heard >= s.term || t.now.Time-e.won.Time < longestHesitation {
		return
	}
	t.keepRisk(t.uncountedVotes(s, e))
}

func (t *teller) uncountedVotes(s *server, e *election) *mistake {
	return t.mistakeAt(e.won, noElection, countingClue(e.request, e.won), "%s has %d of %d votes in term %d, and does not lead; count each vote "+
		"when it arrives (§5.2)", s.name, e.timely+1, t.peers, e.request.term)
}

func (t *teller) checkLeader(s *server, m *message) {
	// A server's very first requests for votes may precede its record, but then its state shows its vote.
	if vote := t.voteIn(s.state); !t.candidates[[2]int{s.number, m.term}] && len(t.candidates) > 0 && vote != unknown && vote != s.number {
		where := requestClue(m, "^term$")
		if s.entered.line != nil && s.entered.line.at != nil && t.now.Time-s.entered.line.at.Time > longestReaction && t.leadsOn(m) {
			where = *s.entered.line
		}
		t.broken(twoLeaders, where, "%s sends %s in term %d, in which it has not asked for votes; it must step down in a new term, and check that it "+
			"still leads when it builds the request", s.name, m.handler(), m.term)
		return
	}
	if other := t.leaders[m.term]; other != nil && other != s {
		t.broken(twoLeaders, requestClue(m, "^term$"), "%s sends %s as leader of term %d, but %s leads that term; check how it counts votes, and that it "+
			"still leads when it builds the request", s.name, m.handler(), m.term, other.name)
		return
	}
	t.leaders[m.term] = s
}

// leadsOn reports whether the server sends such a request to all others. A single one comes from a late goroutine.
func (t *teller) leadsOn(first *message) bool {
	var receivers []int
	for _, m := range t.messages {
		if t.mistake == nil && m.call.node == first.call.node && m.term == first.term && m.kind != "vote" {
			receivers = joined(receivers, m.to)
		}
	}
	return len(receivers) >= t.peers-1
}

// noteReplyTerm is called for each reply that arrives.
func (t *teller) noteReplyTerm(s *server, m *message) {
	s.entered.heard = max(s.entered.heard, m.replyTerm)
	waits := m.kind == "vote" && s.role == "candidate" || m.kind != "vote" && s.role == "leader"
	if old := s.entered.newer; waits && m.term == s.term && m.replyTerm > s.term && t.isTimely(m) && (old == nil || old.rpc.replyTerm <= s.term) {
		s.entered.newer = t.now
	}
}

// checkIgnoredTerm is called for each request that a server sends in its term.
func (t *teller) checkIgnoredTerm(s *server, next *message) {
	r := s.entered.newer
	if r == nil || t.term == "" || t.now.Time-r.Time < longestReaction {
		return
	}
	// A candidate that has won meanwhile need not read the other replies.
	if m := r.rpc; m.replyTerm > s.term && (m.kind == "vote") == (next.kind == "vote") {
		t.ignoresTerm(s, r, replyClue(m, r), m.replyTerm, m.handler())
	}
	s.entered.newer = nil
}

func (t *teller) ignoresTerm(s *server, r *record, where clue, term int, request string) {
	t.keepRisk(t.mistakeAt(r, oldLeader, where, "%s gets a reply of term %d to %s, but goes on in term %d; take the newer term, and "+
		"become a follower (figure 2)", s.name, term, request, s.term))
}

// checkTermOfReply is called when a handler has returned.
func (t *teller) checkTermOfReply(s *server, m *message) {
	if t.term != "" && !m.reply.Held && s.termFell == nil {
		t.checkAnsweredTerm(s, m, t.arrived[m].term, t.termIn(s.state))
	}
}

// checkAnsweredTerm takes the server's terms before and after it has handled the request.
func (t *teller) checkAnsweredTerm(s *server, m *message, before, after int) {
	switch {
	case m.granted == 1 && after < m.term:
		where := t.clueIn(m, "")
		if t.tiny { // the new term is the job of the handler, or of Step before it
			where.field, where.skips, where.guess = "^term$", true, true
		}
		t.broken(oldLeader, where, "%s accepts %s of term %d, but stays in term %d; take the newer term first (figure 2)",
			s.name, m.handler(), m.term, after)
	case m.granted != 1 && m.term < before && m.replyTerm != unknown && m.replyTerm <= m.term:
		t.deviates(oldLeader, t.clueIn(m, ""), "%s is in term %d, but its reply to %s of term %d has term %d; the sender needs the newer term to "+
			"step down (figure 2)", s.name, before, m.handler(), m.term, m.replyTerm)
	}
}

// isElected reports whether a candidate has a majority, and has not acted as leader yet.
func (t *teller) isElected() bool {
	for number, e := range t.elections {
		if 2*(len(e.voters)+1) > t.peers && t.servers[number].term == e.request.term {
			return true
		}
	}
	return false
}
