package main

// Answers the first question of tiny_timeout.go: why is there no leader?

import (
	"cmp"
	"go/ast"
	"slices"
	"strings"
)

// whyNoLeader takes a leader that has only just been elected, or nil.
func (t *tinyTeller) whyNoLeader(young *peer) *mistake {
	var newest *peer
	for _, p := range t.all {
		if p.up && (newest == nil || p.term > newest.term || p.term == newest.term && p.role == "candidate") {
			newest = p
		}
	}
	if newest == nil {
		return t.mistakeNow(noElection, clue{}, "there is no leader, because no peer runs")
	}
	if m := t.whyNoMembers(newest); m != nil {
		return m
	}
	if deposed := t.lastDeposed(); deposed != nil {
		return t.whyLeadersChange(deposed)
	}
	if ties := t.endlessTies(t.timeoutClue()); ties != nil {
		return ties
	}
	switch {
	case young != nil:
		return t.mistakeNow(noElection, clue{}, "there was no leader for most of the time: %s has led term %d only for %.1f s", young.name, young.term,
			seconds(t.now.Time-young.since))
	case t.now.Time-newest.since > 2*settlingTime:
		return t.mistakeNow(noElection, t.idleClue(newest), "there is no leader, and no peer has started an election for %.1f s", seconds(t.now.Time-newest.since))
	}
	reachable := slices.DeleteFunc(slices.Clone(newest.voters), func(id int) bool { p := t.byID[id]; return p == nil || !p.up || t.isCut(newest, p) })
	if needed := len(newest.voters)/2 + 1; len(reachable) < needed && len(newest.voters) > 0 {
		return t.mistakeNow(noElection, t.removalClue(newest), "there is no leader: %s needs %d votes of the peers %v, but only %v can answer; "+
			"the others are stopped, removed or cut off", newest.name, needed, newest.voters, reachable)
	}
	return t.whyNobodyWins(newest)
}

func (t *tinyTeller) whyNoMembers(p *peer) *mistake {
	i := slices.IndexFunc(p.odd, func(o *oddity) bool { return o.topic == noElection })
	asks := func(other *peer) bool { return t.recentlyBuilt("vote", p, other) != nil } // it may list its peers in a field of its own
	if i < 0 || slices.ContainsFunc(t.all, asks) {
		return nil
	}
	return p.odd[i].mistake
}

// removalClue points at the code that has proposed the removal of a voter that `p` still counts on.
func (t *tinyTeller) removalClue(p *peer) clue {
	for _, id := range p.voters {
		if gone := t.byID[id]; gone != nil && gone.removed {
			return guessed(gone.latestOf["request"].clue(""))
		}
	}
	return clue{}
}

// idleClue points at what keeps resetting the timer, or else at the tick that starts no election.
func (t *tinyTeller) idleClue(p *peer) clue {
	if u := p.timerReset; t.isRecent(u) && u.work != "tick" {
		return u.clue(exactly(tinyTimer))
	}
	where := cmp.Or(t.ifRecent(p.timerReset), p.latestOf["tick"]).clue("")
	where.counts = where.at != nil
	return where
}

// timeoutClue points at the statement that has written what the last candidate compares its electionElapsed with.
func (t *tinyTeller) timeoutClue() clue {
	var u *peerTurn
	for _, p := range t.all {
		u = laterTurn(u, p.timeout)
	}
	if u == nil {
		return clue{}
	}
	w := t.lab.routeIn(u.end)
	var limits []string
	for _, s := range w.sites {
		eachOwn(s.node, func(test *ast.BinaryExpr) {
			if mentions(test.X, "electionElapsed") != mentions(test.Y, "electionElapsed") && strings.ContainsAny(test.Op.String(), "<=>") {
				eachOwn(test, func(field *ast.SelectorExpr) {
					if name := field.Sel.Name; name != "electionElapsed" && u.peer.value(name) != unknown {
						limits = append(limits, plain(name))
					}
				})
			}
		})
	}
	if limits == nil {
		return guessed(u.clue(""))
	}
	field := "^(" + strings.Join(limits, "|") + ")$"
	isLimit := func(name string) bool { return slices.Contains(limits, name) }
	if w.last(func(s *site) bool { return slices.ContainsFunc(s.fields, isLimit) }) != nil {
		return u.clue(field)
	}
	return u.peer.lastWriter(field)
}

// lastDeposed returns the turn in which a leader has recently stepped down, or nil.
func (t *tinyTeller) lastDeposed() (last *peerTurn) {
	for _, p := range t.all {
		last = laterTurn(last, p.deposed)
	}
	return t.ifRecent(last)
}

func (t *tinyTeller) whyLeadersChange(u *peerTurn) *mistake {
	const lead = "no leader lasts: "
	old, term := u.peer, u.end.Fields.get("term")
	if u.got == nil || u.got.term <= term {
		// A correct leader may step down when it hears no majority.
		for _, p := range t.followersOf(old) {
			if beat := t.lastHandled[exchangeKey{"heartbeat", old.id, p.id}]; u.got == nil && beat != nil && beat.got.term == term && beat.end.Fields.get("term") <= term && beat.reply() == nil {
				return t.mistakeNow(noElection, beat.withoutMessage("MsgHeartbeatResponse"), lead+"%s does not answer the heartbeats of %s, which then steps down", p.name, old.name)
			}
		}
		return t.mistakeNow(noElection, guessed(u.clue("^state$")), lead+"%s gave up term %d when it %s, without having seen a higher term", old.name, term, u.occasion())
	}
	rival := t.peerOf(u.got.from)
	beat := t.lastBuilt[exchangeKey{"append", old.id, rival.id}] // some leaders send these as heartbeats
	switch {
	case t.needlessElections > 1:
		return t.needless
	case len(old.voters) > 0 && !slices.Contains(old.voters, rival.id):
		return t.mistakeNow(noElection, guessed(old.values["Prs.len"].clue()), lead+"%s has deposed %s, whose Prs does not hold it", rival.name, old.name)
	case t.lastBuilt[exchangeKey{"heartbeat", old.id, rival.id}] == nil && (beat == nil || beat.by.turn.work != "tick") && old.owedHeartbeat(beat):
		return t.mistakeNow(noElection, old.leadersTick.withoutMessage("MsgHeartbeat"), lead+"%s has sent no heartbeats to %s, which then deposed it", old.name, rival.name)
	}
	return t.mistakeNow(noElection, guessed(rival.timeout.clue("")), lead+"%s has deposed %s, the leader of term %d", rival.name, old.name, term)
}

// owedHeartbeat reports whether a leader has had more ticks than a heartbeat may take, since its election and since `sent`.
func (p *peer) owedHeartbeat(sent *draft) bool {
	const usualTicks = 2 // as in the lab's tests
	silent := slices.DeleteFunc(slices.Clone(p.ticksLed), func(tick int64) bool { return sent != nil && tick <= sent.by.Time })
	return len(silent) > max(usualTicks, p.value("heartbeatTimeout"))
}

func (t *tinyTeller) lastEntryOf(p *peer) entry {
	term, _ := t.entryTerm(p, p.log.last())
	return entry{Term: term, Index: p.log.last()}
}

// whyNobodyWins follows the last election of the peer with the best log, since any peer may vote for it.
func (t *tinyTeller) whyNobodyWins(newest *peer) *mistake {
	const lead = "there is no leader: "
	best := slices.MaxFunc(append(t.followersOf(newest), newest), func(a, b *peer) int {
		one, other := t.lastEntryOf(a), t.lastEntryOf(b)
		return cmp.Or(cmp.Compare(one.Term, other.Term), cmp.Compare(one.Index, other.Index), cmp.Compare(timeOfTurn(a.timeout), timeOfTurn(b.timeout)))
	})
	if i := slices.IndexFunc(t.risks, func(m *mistake) bool { return m.topic == noElection }); i >= 0 {
		return t.risks[i]
	}
	if t.unelected != nil {
		return t.unelected
	}
	if t.now.Time-timeOfTurn(best.timeout) > clientsPatience-settlingTime {
		return t.mistakeNow(noElection, t.idleClue(best), lead+"%s has the newest log, but starts no election", best.name)
	}
	if len(best.voters) == 1 {
		return t.mistakeNow(noElection, guessed(best.timeout.clue("^state$")), lead+"%s is the only voter, but does not lead with its own vote", best.name)
	}
	for _, voter := range t.followersOf(best) {
		key := exchangeKey{"vote", best.id, voter.id}
		switch asked, u := t.lastBuilt[key], t.lastHandled[key]; {
		case asked == nil && best.timeout != nil:
			return t.mistakeNow(noElection, best.timeout.withoutMessage("MsgRequestVote"), lead+"%s is a candidate, but does not ask %s for its vote", best.name, voter.name)
		case asked != nil && asked.odd != nil:
			return asked.odd.mistake
		case u == nil || u.got.term <= u.end.Fields.get("term"): // it may have voted already
		case u.reply() == nil:
			return t.mistakeNow(noElection, u.withoutMessage("MsgRequestVoteResponse"), lead+"%s does not answer the request of %s for its vote", voter.name, best.name)
		case u.reply().odd != nil:
			return u.reply().odd.mistake
		case u.reply().reject == 1 && u.wrote("Term") != nil && u.wrote("Vote") == nil && u.vote != 0:
			return t.mistakeNow(noElection, besideWrite(*u.wrote("Term")), lead+"%s keeps its old vote in the new term %d, and refuses %s; a new term frees the vote (figure 2)",
				voter.name, u.got.term, best.name)
		case u.reply().reject == 1:
			where := u.clue("^vote$")
			where.skips = true
			return t.mistakeNow(noElection, where, lead+"%s refuses %s its vote in the new term %d, although that log is at least as up to date (§5.4.1)",
				voter.name, best.name, u.got.term)
		}
	}
	if n := len(t.unwonTerms); n < leastTies {
		return t.mistakeNow(noElection, clue{}, lead+"%s had no winner, up to term %d; that also happens to correct code", counted(n, "election"), newest.term)
	}
	return t.mistakeNow(noElection, guessed(best.latestOf["MsgRequestVoteResponse"].clue("")), lead+"the elections go on up to term %d, and nobody wins one", newest.term)
}
