package main

// Hands TinyKV's messages to the rules of elections.go, replies.go, timers.go and stalls.go, as
// exchanges.go does for 6.5840. A finding may rest only on notable turns, since a brief record has no others.

import (
	"cmp"
	"slices"
	"strings"
)

const tinyTimer = "electionelapsed"

func (t *tinyTeller) applySharedRules(u *peerTurn) {
	p, get := u.peer, u.end.Fields.get
	was := arrival{u.begin.Time, get("term"), p.oldLog, tinyRoles[get("role")] == "leader"}
	t.timerMoves = t.timerMoves || get("timer") != 0
	if u.got != nil && t.byID[u.got.from] != nil && u.got.from != p.id {
		p.entered.heard = max(p.entered.heard, u.got.term)
		if from := t.byID[u.got.from]; strings.HasSuffix(u.got.kind(), "-reply") {
			t.takeReply(u, from, was)
		} else if u.got.kind() != "" {
			t.takeRequest(u, from, was)
		}
	}
	switch progress := u.end.List[u.end.Kept:]; {
	case p.role == "candidate" && p.term > was.term:
		t.campaigns(u)
	case p.role == "leader" && !was.leads:
		t.takesLead(u, progress)
	case p.role != "leader" && was.leads:
		for p.deposed = u; len(progress) > 0; progress = progress[3:] {
			if other := t.byID[progress[0]]; other != nil && other != p {
				t.raised[link{p.number, other.number}] = entry{Term: was.term, Index: progress[1]}
			}
		}
	}
}

// ownMessage stands for all requests of one kind that a turn sends.
func ownMessage(u *peerTurn, kind string) *message {
	return &message{request: request{kind: kind, term: u.peer.term}, call: u.end}
}

func (t *tinyTeller) campaigns(u *peerTurn) {
	p := u.peer
	if t.peers > 0 {
		t.checkUncountedVotes(p.server)
	}
	if u.work == "tick" { // a leader may also ask it to take over
		p.timeout = u
		t.checkNeedlessElection(p.server)
	}
	t.unwonTerms = joined(t.unwonTerms, p.term)
	t.candidates[[2]int{p.number, p.term}], t.elections[p.number], p.oldMatch = true, &election{request: ownMessage(u, "vote")}, nil
}

func (t *tinyTeller) takesLead(u *peerTurn, progress []int) {
	p := u.peer
	t.checkElection(p.server)
	t.unelected, t.unwonTerms, p.ticksLed = nil, nil, nil
	t.messages = append(t.messages, ownMessage(u, "append"))
	for ; len(progress) > 0; progress = progress[3:] {
		other, match := t.byID[progress[0]], progress[1]
		if other == nil || !t.hasOldMatch(p.server, other.number) {
			continue
		}
		// Some leaders begin at the start of their log, or at its end before their empty entry.
		if isUsual := match <= p.now.truncated+1 || match == p.log.last()-1; !isUsual || match != t.raised[link{p.number, other.number}].Index {
			t.checkOutlivedMatch(p.server, other.number, match, besideWrite(p.values["State"]))
		}
	}
}

// exchangeIn returns the request that a turn has handled, with its reply.
func (t *tinyTeller) exchangeIn(u *peerTurn, from *peer) *message {
	got := u.got
	call := &record{Time: u.begin.Time, Method: got.method, node: from.number}
	if got.by != nil {
		call.Time = got.by.Time + 1 // it follows the reply that the leader was handling, although no time has passed
	}
	if len(got.ends) > 0 {
		call.Count, call.Entries = got.count, got.ends
	}
	m := &message{request: request{got.kind(), got.term, got.index, got.logTerm, got.commit}, call: call, arrival: u.begin, reply: u.end,
		to: u.peer.number, replyTerm: unknown, granted: unknown}
	if u.end.Kept > 0 {
		reply := letterOf(u.end.Method, u.end.List)
		if m.replyTerm, m.granted, t.requests[reply] = cmp.Or(reply.term, unknown), 1-reply.reject, m; reply.term > got.term {
			m.granted = 0
		}
	}
	return m
}

func (t *tinyTeller) takeRequest(u *peerTurn, from *peer, was arrival) {
	p, get := u.peer, u.end.Fields.get
	if u.got.term == 0 || u.got.kind() == "vote" && !t.candidates[[2]int{from.number, u.got.term}] {
		return // it may be a pre-vote
	}
	m := t.exchangeIn(u, from)
	if m.kind == "vote" {
		t.messages = append(t.messages, m)
	}
	if get("notable") == 0 || m.granted == unknown {
		return
	}
	t.checkAnsweredTerm(p.server, m, was.term, p.now.term)
	switch {
	case get("newTimer") != get("timer"):
		t.checkResets(p.server, m, was, []string{tinyTimer})
	case get("timer") != 0: // otherwise a reset would not show
		t.checkResets(p.server, m, was, nil)
	}
}

func (t *tinyTeller) takeReply(u *peerTurn, from *peer, was arrival) {
	p, got, get := u.peer, u.got, u.end.Fields.get
	isVote, asked := got.kind() == "vote-reply", t.requests[got.letter]
	if asked != nil {
		own := *asked // several requests may have had equal replies
		asked, own.back = &own, u.end
	}
	switch e := t.elections[p.number]; {
	case isVote && e != nil && asked == nil:
		e.unclear = true
	case isVote && e != nil && tinyRoles[get("role")] == "candidate":
		if t.noteVoteReply(p.server, asked); e.won == u.end && p.role != "leader" && p.term == e.request.term && t.peers > 0 {
			t.unelected = t.uncountedVotes(p.server, e)
		}
	case !isVote && asked != nil && was.leads && t.detailed:
		t.noteSearch(p.server, asked)
	}
	// After a change of members, the course's code drops the messages of strangers.
	if waits := isVote && p.role == "candidate" && got.reject == 1 || !isVote && p.role == "leader"; waits && got.term > p.term && t.peers > 0 {
		t.ignoresTerm(p.server, u.end, guessed(u.clue("^term$")), got.term, strings.TrimSuffix(got.method, "Response"))
	}
	if match := get("newMatch"); get("notable") == 1 && get("match") != unknown && match > get("match") && match >= p.commit && from.up && t.logsAreKnown() {
		if m := t.blameMatch(p.server, from.number, match, cmp.Or(got.term, p.term), u.clue("^match$")); m != nil {
			t.keepRisk(m)
		}
	}
}

// judgeExchanges is called at the end.
func (t *tinyTeller) judgeExchanges() {
	t.judgeTimers()
	t.judgeOutlivedMatch()
	t.suspectOddities()
	t.recognised("the election timer", t.timerMoves || len(t.candidates) == 0)
}

func (t *tinyTeller) logsAreKnown() bool { return !slices.Contains(t.unknown, "the log") }
