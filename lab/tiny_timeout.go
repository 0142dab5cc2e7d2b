package main

// TinyKV's tests only say "request timeout". This file asks the questions of `raftarium why` about
// that moment, in their order: why is there no leader, why is the entry not committed, why is it not
// applied, and why has the request no answer?

import (
	"fmt"
	"regexp"
	"slices"
	"time"
)

// With these words the tests give up waiting.
var givesUp = regexp.MustCompile(`^(request timeout|can't get |find no region|no peer|have peer|failed to transfer)`)

const (
	clientsPatience = int64(5 * time.Second)
	settlingTime    = int64(time.Second) // a healthy cluster does anything within this time
)

func seconds(nanoseconds int64) float64 { return time.Duration(nanoseconds).Seconds() }

// explainTimeout returns nil if it finds no cause.
func (t *tinyTeller) explainTimeout(lab *folder, message string, stuck *record) *mistake {
	if stuck != nil {
		for _, g := range lab.goroutinesIn(stuck.Text) {
			if g.id == stuck.ID && len(g.stack) > 0 {
				return t.mistakeNow(applying, clue{stack: g.stack, at: stuck}, "peer %s has handled nothing for %.1f s, because its goroutine %s",
					stuck.Server, seconds(int64(stuck.Count)), waitingFor(g.state))
			}
		}
	}
	var leader *peer
	for _, p := range t.all {
		if p.up && p.role == "leader" && (leader == nil || p.term > leader.term) {
			leader = p
		}
	}
	if leader == nil || t.now.Time-leader.since < settlingTime {
		return t.whyNoLeader(leader)
	}
	if m := t.whyNotCommitted(leader); m != nil {
		return m
	}
	if m := t.whyNotApplied(leader); m != nil {
		return m
	}
	if message == "request timeout" {
		return t.whyNotAnswered(leader)
	}
	return t.whyAnyoneIsBehind(leader)
}

func (t *tinyTeller) whyNoLeader(young *peer) *mistake {
	var newest *peer
	for _, p := range t.all {
		if p.up && (newest == nil || p.term > newest.term || p.term == newest.term && p.role == "candidate") {
			newest = p
		}
	}
	switch {
	case newest == nil:
		return t.mistakeNow(noElection, inFunction("newraft", ""), "there is no leader, because no peer runs")
	case young != nil:
		return t.mistakeNow(noElection, clue{handler: "heartbeat", field: "^electionelapsed$"}, "there was no leader for most of the time: %s has led term %d "+
			"only for %.1f s", young.name, young.term, seconds(t.now.Time-young.since))
	case t.now.Time-newest.since > 2*settlingTime:
		return t.mistakeNow(noElection, inFunction("tick", "^electionelapsed$"), "there is no leader, and no peer has started an election for %.1f s",
			seconds(t.now.Time-newest.since))
	}
	reachable := slices.DeleteFunc(slices.Clone(newest.voters), func(id int) bool { p := t.byID[id]; return p == nil || !p.up || t.isCut(newest, p) })
	if needed := len(newest.voters)/2 + 1; len(reachable) < needed {
		return t.mistakeNow(noElection, inFunction("removenode", ""), "there is no leader: %s needs %d votes of the peers %v, but only %v can answer; "+
			"the others are stopped, removed or cut off", newest.name, needed, newest.voters, reachable)
	}
	return t.mistakeNow(noElection, clue{handler: "voteresp"}, "there is no leader: the elections go on up to term %d, and nobody wins one", newest.term)
}

func (t *tinyTeller) followersOf(leader *peer) (followers []*peer) {
	for _, id := range leader.voters {
		if p := t.byID[id]; p != nil && p != leader && p.up && !t.isCut(leader, p) {
			followers = append(followers, p)
		}
	}
	return followers
}

// whyBehind explains why a follower lacks an entry. The result is a sentence's second half.
func (t *tinyTeller) whyBehind(leader, p *peer) (topic, clue, string) {
	matched := p.log.last()
	for ; matched > max(p.commit, leader.log.base); matched-- {
		if e, _ := p.log.at(matched); leader.log.covers(matched, e.Term) {
			break
		}
	}
	w := t.wireOf(leader, p)
	sent := w.lastSnapshot
	switch needs := fmt.Sprintf("%s has the leader's log up to entry %d, and the leader has dropped its entries up to %d", p.name, matched, leader.now.truncated); {
	case t.now.Time-w.lastArrival > settlingTime:
		return noReplication, clue{handler: "^sendheartbeat$"}, fmt.Sprintf("no message of the leader has reached %s for %.1f s", p.name, seconds(t.now.Time-w.lastArrival))
	case matched >= leader.now.truncated:
		return noReplication, inFunction("handleappendentries", ""), fmt.Sprintf("%s has the leader's log only up to entry %d, although messages reach it", p.name, matched)
	case sent == nil || sent.Fields.get("term") != leader.term || sent.Fields.get("index") <= matched:
		return snapshots, clue{handler: "^(try)?sendsnap|^sendappend$"}, "a snapshot never arrives: " + needs + ", but it sends no snapshot"
	case w.snapshotLost:
		return snapshots, clue{handler: "^(try)?sendsnap|^sendappend$"}, fmt.Sprintf("a snapshot never arrives: %s. The snapshot of %.3f s was lost, and it sends no other",
			needs, seconds(sent.Time))
	default:
		return snapshots, inFunction("handlesnapshot", ""), fmt.Sprintf("a snapshot is never installed: %s. It sent a snapshot up to entry %d at %.3f s, and %s "+
			"has not taken it", needs, sent.Fields.get("index"), seconds(sent.Time), p.name)
	}
}

func (t *tinyTeller) whyNotCommitted(leader *peer) *mistake {
	// An entry of an older term commits only with one of the leader's own.
	e, held := leader.log.at(leader.commit + 1)
	for next, more := e, held; more && e.Term != leader.term; next, more = leader.log.at(next.Index + 1) {
		e = next
	}
	if !held || t.now.Time-leader.lastCommit < settlingTime {
		return nil
	}
	if e.Term != leader.term {
		return t.mistakeNow(olderTerm, inFunction("becomeleader", ""), "entry %d is not committed: it is of term %d, and %s has appended no entry of its own term %d",
			e.Index, e.Term, leader.name, leader.term)
	}
	followers := t.followersOf(leader)
	lagging := slices.DeleteFunc(slices.Clone(followers), func(p *peer) bool { return p.log.covers(e.Index, e.Term) })
	holders, needed := 1+len(followers)-len(lagging), len(leader.voters)/2+1
	switch {
	case holders >= needed:
		return t.mistakeNow(noReplication, clue{handler: "append.*resp", field: "^(committed|match)$"}, "entry %d is not committed, although %d of %d peers hold it; "+
			"check how %s follows their replies", e.Index, holders, len(leader.voters), leader.name)
	case len(followers)+1 < needed:
		return t.mistakeNow(noElection, inFunction("tick", "^electionelapsed$"), "entry %d is not committed: its leader %s reaches %d of the %d peers that it needs, "+
			"and no other peer has become leader", e.Index, leader.name, len(followers)+1, needed)
	}
	about, where, why := t.whyBehind(leader, lagging[0])
	return t.mistakeNow(about, where, "entry %d is not committed: %d of the %d peers that it needs hold it, and %s", e.Index, holders, needed, why)
}

func (t *tinyTeller) whyNotApplied(p *peer) *mistake {
	if p.applied >= p.commit || t.now.Time-p.lastApply < settlingTime {
		return nil
	}
	return t.mistakeNow(applying, clue{handler: "^advance$", field: "^applied$"}, "entry %d is committed, but %s has not applied it; check nextEnts, "+
		"HasReady and Advance", p.applied+1, p.name)
}

func (t *tinyTeller) whyNotAnswered(leader *peer) *mistake {
	for _, one := range leader.proposals {
		if one.answer == nil && one.entry.Index <= leader.applied && t.now.Time-one.at < 2*clientsPatience {
			return t.mistakeNow(lostCallback, one.clue(), "a callback is never answered: %s has applied entry %d, but has not called Done for its request",
				leader.name, one.entry.Index)
		}
	}
	switch one := t.latest; {
	case one == nil || one.peer == nil || t.now.Time-one.at > 2*settlingTime:
		return nil
	case one.answer == nil && one.entry.Index == 0:
		return t.mistakeNow(lostCallback, inFunction("proposeraftcommand", ""), "a callback is never answered: %s has taken a request, but has neither "+
			"appended nor refused it", one.peer.name)
	case one.answer != nil && one.answer.Text != "":
		return t.mistakeNow(lostCallback, clue{stack: one.answer.Stack}, "%s leads and is up to date, but the client's last attempt, at %s, got %s",
			leader.name, one.peer.name, oneLine(one.answer.Text))
	}
	return nil
}

// whyAnyoneIsBehind is for a test that waits for a value on one store.
func (t *tinyTeller) whyAnyoneIsBehind(leader *peer) *mistake {
	for _, p := range t.followersOf(leader) {
		if e, _ := leader.log.at(leader.commit); t.now.Time-p.lastApply < settlingTime {
			continue
		} else if p.log.last() < leader.commit || e.Index > 0 && !p.log.covers(e.Index, e.Term) {
			about, where, why := t.whyBehind(leader, p)
			return t.mistakeNow(about, where, "%s", why)
		}
		if m := t.whyNotApplied(p); m != nil {
			return m
		}
	}
	return nil
}
