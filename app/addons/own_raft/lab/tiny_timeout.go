package main

// TinyKV's tests only say "request timeout". This file asks the questions of `raftarium why` about
// that moment, in their order: why is there no leader, why is the entry not committed, why is it not
// applied, and why has the request no answer?

import (
	"cmp"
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
	if m := cmp.Or(t.whyNothingIsSent(), t.whySnapshotWaits()); m != nil {
		return m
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
	if m := cmp.Or(t.whyNoMembers(leader), t.whyNotCreated(leader), t.whyNotCommitted(leader)); m != nil {
		return m
	}
	if m := t.whyNotApplied(leader); m != nil {
		return m
	}
	if message == "request timeout" {
		return t.whyNotAnswered(leader)
	}
	return cmp.Or(t.whyAnyoneIsBehind(leader), t.whyNoTransfer(leader))
}

// standsStill reports whether all peers still work, but none has applied an entry for a long time.
func (t *tinyTeller) standsStill() bool {
	return len(t.all) > 0 && !slices.ContainsFunc(t.all, func(p *peer) bool {
		return t.now.Time-p.lastProgress < clientsPatience || p.up && !t.isRecent(p.latestOf["tick"])
	})
}

// whySnapshotWaits finds a snapshot that a Raft has taken, and that has not reached the storage.
func (t *tinyTeller) whySnapshotWaits() *mistake {
	for _, p := range t.all {
		u := p.restored
		if !p.up || u == nil || p.restoredIn == nil || p.now.truncated == unknown || p.now.truncated >= u.got.index || t.now.Time-u.begin.Time < settlingTime {
			continue
		}
		const lead = "a snapshot is never installed: %s has taken one up to entry %d at %.3f s, but "
		if _, hasField := p.values[pendingPath]; hasField && u.wrote(pendingPath) == nil {
			return t.mistakeNow(snapshots, besideWrite(*u.wrote("committed")), lead+"has not set pendingSnapshot", p.name, u.got.index, seconds(u.begin.Time))
		}
		where, storage := guessed(readyClue(p.restoredIn.begin, "snapshot")), p.restoredIn.clue("^truncatedstate$")
		where.beside = &storage
		return t.mistakeNow(snapshots, where, lead+"its TruncatedState is still at %d", p.name, u.got.index, seconds(u.begin.Time), p.now.truncated)
	}
	return nil
}

func timeOfTurn(u *peerTurn) int64 {
	if u == nil {
		return -1
	}
	return u.begin.Time
}

func laterTurn(a, b *peerTurn) *peerTurn {
	if timeOfTurn(b) > timeOfTurn(a) {
		return b
	}
	return a
}

func (t *tinyTeller) isRecent(u *peerTurn) bool {
	return u != nil && t.now.Time-u.begin.Time < 3*settlingTime/2
}

func (t *tinyTeller) ifRecent(u *peerTurn) *peerTurn {
	if !t.isRecent(u) {
		return nil
	}
	return u
}

func (t *tinyTeller) recentlyHandled(kind string, from, to *peer) *peerTurn {
	return t.ifRecent(t.lastHandled[exchangeKey{kind, from.id, to.id}])
}

func (t *tinyTeller) recentlyBuilt(kind string, from, to *peer) *draft {
	if d := t.lastBuilt[exchangeKey{kind, from.id, to.id}]; d != nil && t.isRecent(d.by.turn) {
		return d
	}
	return nil
}

// whyNothingIsSent finds messages that stay in a peer's Raft, or vanish on the way to the network.
func (t *tinyTeller) whyNothingIsSent() *mistake {
	for _, p := range t.all {
		d, u := p.unsent, p.unsentIn
		if !p.up || d == nil || u == nil || t.now.Time-d.by.Time < 2*settlingTime || t.byID[d.to] == nil || !t.byID[d.to].up {
			continue
		}
		where := readyClue(u.begin, "messages")
		if t.lab.routeIn(u.end).first(makesReady) != nil {
			filler := where
			where = guessed(u.clue(""))
			where.beside = &filler
		}
		return t.mistakeNow(noReplication, where, "%s has queued %s at %.3f s, but has sent nothing since; each message must go into a Ready, "+
			"and from there to the transport", p.name, d.method, seconds(d.by.Time))
	}
	return nil
}

func (t *tinyTeller) followersOf(leader *peer) (followers []*peer) {
	for _, id := range leader.voters {
		if p := t.byID[id]; p != nil && p != leader && p.up && !t.isCut(leader, p) {
			followers = append(followers, p)
		}
	}
	return followers
}

func (t *tinyTeller) whyNotCommitted(leader *peer) *mistake {
	// An entry of an older term commits only with one of the leader's own.
	e, held := leader.log.at(leader.commit + 1)
	for next, more := e, held; more && e.Term != leader.term; next, more = leader.log.at(next.Index + 1) {
		e = next
	}
	if own, known := t.entryTerm(leader, leader.log.last()); !held && known && own != leader.term && t.logsAreKnown() && t.isRecent(leader.latestOf["request"]) {
		return t.mistakeNow(noReplication, leader.latestOf["request"].clue("^entries$"), "%s takes requests as leader of term %d, but appends no entry", leader.name, leader.term)
	}
	if !held || t.now.Time-leader.lastCommit < settlingTime {
		return nil
	}
	if e.Term != leader.term {
		return t.mistakeNow(olderTerm, besideWrite(leader.values["State"]), "entry %d is not committed: it is of term %d, and %s has appended no entry of its own term %d",
			e.Index, e.Term, leader.name, leader.term)
	}
	followers := t.followersOf(leader)
	lagging := slices.DeleteFunc(slices.Clone(followers), func(p *peer) bool { return p.log.covers(e.Index, e.Term) })
	holders, needed := 1+len(followers)-len(lagging), len(leader.voters)/2+1
	switch {
	case len(leader.voters) == 0: // its Prs cannot be read
		return t.mistakeNow(noReplication, clue{}, "entry %d is not committed by its leader %s", e.Index, leader.name)
	case holders >= needed:
		return t.whyNotCounted(leader, e, needed).after("entry %d is not committed, although %d of %d peers hold it: ", e.Index, holders, len(leader.voters))
	case len(followers)+1 < needed && slices.ContainsFunc(t.all, func(p *peer) bool { return p.up && p.term > leader.term }):
		return t.whyNoLeader(nil)
	case len(followers)+1 < needed:
		return t.mistakeNow(noElection, t.successorClue(leader), "entry %d is not committed: its leader %s reaches %d of the %d peers that it needs, "+
			"and no other peer has become leader", e.Index, leader.name, len(followers)+1, needed)
	}
	return t.whyBehind(leader, lagging[0]).after("entry %d is not committed: %d of the %d peers that it needs hold it, and ", e.Index, holders, needed)
}

// after puts some words before a mistake's sentence.
func (m *mistake) after(format string, args ...any) *mistake {
	m.what = fmt.Sprintf(format, args...) + m.what
	return m
}

// successorClue is for a leader without a majority. It may also count a peer that has left.
func (t *tinyTeller) successorClue(leader *peer) clue {
	for _, p := range t.all {
		if p.up && t.isCut(leader, p) && !t.isRecent(p.timeout) {
			return guessed(t.idleClue(p))
		}
	}
	return guessed(leader.values["Prs.len"].clue())
}

// whyNotCounted is for an entry that a majority holds.
func (t *tinyTeller) whyNotCounted(leader *peer, e entry, needed int) *mistake {
	var uncounted *peer
	var last valueWrite
	counted := 1
	for _, p := range t.followersOf(leader) {
		path, _ := t.progressPaths(p.id)
		if w := leader.values[path]; w.value >= e.Index {
			if counted++; w.order > last.order {
				last = w
			}
		} else if p.log.covers(e.Index, e.Term) {
			uncounted = p
		}
	}
	if counted < needed && uncounted != nil {
		return t.whyBehind(leader, uncounted)
	}
	last = cmp.Or(last, leader.values["entries.last"])
	if members := leader.values["Prs.len"]; members.order > last.order || last.by == nil {
		return t.mistakeNow(noReplication, besideWrite(members), "%s has not counted again since its members changed", leader.name)
	}
	m := t.mistakeNow(noReplication, last.by.turn.clue("^committed$"), "%s knows that, but does not raise committed", leader.name)
	if own, _ := t.progressPaths(leader.id); leader.value(own) != unknown && leader.value(own) < e.Index {
		m.what += fmt.Sprintf("; its own Match is only %d", leader.value(own))
		appender := leader.latestOf["request"].clue("^match$")
		m.clue.guess, m.clue.beside = true, &appender
	}
	return m
}

func (t *tinyTeller) whyNotApplied(p *peer) *mistake {
	u := p.latestOf["ready"]
	if p.applied >= p.commit || t.now.Time-p.lastApply < settlingTime || u == nil {
		return nil
	}
	where, filler := guessed(u.clue("^applied$")), readyClue(u.begin, "committed")
	if where.beside = &filler; t.lab.routeIn(u.end).first(makesReady) == nil {
		where = filler
	}
	return t.mistakeNow(applying, where, "entry %d is committed, but %s has not applied it; check nextEnts, HasReady and Advance", p.applied+1, p.name)
}

// whyNoTransfer finds a peer that is asked to take over, and does not.
func (t *tinyTeller) whyNoTransfer(leader *peer) *mistake {
	for _, p := range t.followersOf(leader) {
		if u := p.latestOf["MsgTimeoutNow"]; u != nil && u.begin.Time > leader.since && u.wrote("Term") == nil {
			if u.got.term < u.end.Fields.get("term") {
				return t.mistakeNow(noElection, guessed(u.got.clue("^term$")), "%s is in term %d, and ignores MsgTimeoutNow with Term = %d", p.name, p.term, u.got.term)
			}
			return t.mistakeNow(noElection, u.withoutMessage("MsgRequestVote"), "%s gets MsgTimeoutNow, but starts no election", p.name)
		}
	}
	if w := leader.values["leadTransferee"]; w.value > 0 && w.value != leader.id {
		return t.mistakeNow(noElection, guessed(w.clue()), "%s wants to hand over to peer %d, but that peer does not take over", leader.name, w.value)
	}
	return nil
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
		return t.mistakeNow(lostCallback, one.peer.latestOf["request"].clue("^entries$"), "a callback is never answered: %s has taken a request, but has neither "+
			"appended nor refused it", one.peer.name)
	case one.answer != nil && one.answer.Text != "":
		return t.mistakeNow(lostCallback, guessed(clue{stack: one.answer.Stack, at: one.answer}), "%s leads and is up to date, but the client's last attempt, at %s, got %s",
			leader.name, one.peer.name, oneLine(one.answer.Text))
	}
	return nil
}

// whyCommitIsUnknown is for a follower that holds all committed entries.
func (t *tinyTeller) whyCommitIsUnknown(leader, p *peer) *mistake {
	const lead = "%s holds entry %d, which the leader has committed, but "
	var last *peerTurn
	for _, kind := range []string{"append", "heartbeat"} {
		u := t.lastHandled[exchangeKey{kind, leader.id, p.id}]
		if last = laterTurn(last, u); u != nil && u.got.commit > p.commit {
			return t.mistakeNow(noReplication, u.clue("^committed$"), lead+"stays at committed = %d after %s with Commit = %d", p.name, leader.commit, p.commit, u.work, u.got.commit)
		}
	}
	if last == nil {
		return nil
	}
	return t.mistakeNow(noReplication, guessed(last.got.clue("^commit$")), lead+"no message tells it so", p.name, leader.commit)
}

// whyAnyoneIsBehind is for a test that waits for a value on one store.
func (t *tinyTeller) whyAnyoneIsBehind(leader *peer) *mistake {
	for _, p := range t.followersOf(leader) {
		if e, _ := leader.log.at(leader.commit); t.now.Time-p.lastApply < settlingTime {
			continue
		} else if p.log.last() < leader.commit || e.Index > 0 && !p.log.covers(e.Index, e.Term) {
			return t.whyBehind(leader, p)
		} else if p.commit < leader.commit && t.now.Time-leader.lastCommit > settlingTime/4 {
			return t.whyCommitIsUnknown(leader, p)
		}
		if m := t.whyNotApplied(p); m != nil {
			return m
		}
	}
	return nil
}
