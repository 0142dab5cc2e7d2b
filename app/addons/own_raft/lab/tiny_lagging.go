package main

// Explains why a TinyKV leader and one follower make no progress. It follows their last messages, and
// stops at the first turn that has not done its part.

import (
	"cmp"
	"fmt"
)

// commonPrefix returns the index up to which a follower has the leader's log.
func commonPrefix(leader, p *peer) int {
	matched := p.log.last()
	for ; matched > max(p.commit, leader.log.base); matched-- {
		if e, _ := p.log.at(matched); leader.log.covers(matched, e.Term) {
			break
		}
	}
	return matched
}

// lastChance returns the leader's latest turn that should have sent a follower what it lacks, or nil.
func (t *tinyTeller) lastChance(leader, p *peer) *peerTurn {
	if sent := t.recentlyBuilt("append", leader, p); sent != nil {
		return sent.by.turn
	}
	return cmp.Or(t.recentlyHandled("heartbeat-reply", p, leader), t.recentlyHandled("append-reply", p, leader))
}

func (t *tinyTeller) whyBehind(leader, p *peer) *mistake {
	if silence := t.now.Time - t.wireOf(leader, p).lastArrival; silence > settlingTime {
		where := leader.leadersTick.withoutMessage("MsgHeartbeat")
		if t.recentlyBuilt("heartbeat", leader, p) != nil {
			where = clue{} // a filter of the test may drop them
		}
		return t.mistakeNow(noReplication, where, "no message of the leader has reached %s for %.1f s", p.name, seconds(silence))
	}
	m := cmp.Or(t.whyNoSnapshot(leader, p), t.whyRefused(leader, p), t.whyNoEntries(leader, p))
	for _, d := range []*draft{t.recentlyBuilt("snapshot", leader, p), t.recentlyBuilt("append", leader, p), t.lastBuilt[exchangeKey{"append-reply", p.id, leader.id}]} {
		if d != nil && d.odd != nil && d.odd.field == "" {
			m.root = cmp.Or(m.root, d.odd.mistake)
		}
	}
	return m
}

// whyNoSnapshot returns nil unless the leader has gone back so far that it must send a snapshot, or has sent one.
func (t *tinyTeller) whyNoSnapshot(leader, p *peer) *mistake {
	_, nextPath := t.progressPaths(p.id)
	matched, w, key := commonPrefix(leader, p), t.wireOf(leader, p), exchangeKey{"snapshot", leader.id, p.id}
	sent, taken, chance := t.lastBuilt[key], t.lastHandled[key], t.lastChance(leader, p)
	isUseful := sent != nil && sent.term == leader.term && sent.index > matched
	needs := fmt.Sprintf("%s has the leader's log up to entry %d, and the leader has dropped its entries up to %d", p.name, matched, leader.now.truncated)
	switch {
	case isUseful && taken != nil && taken.got.index > matched && taken.got.term == leader.term:
		return t.mistakeNow(snapshots, taken.clue("^pendingsnapshot$"), "a snapshot is never installed: %s. It sent a snapshot up to entry %d at %.3f s, and %s "+
			"has not taken it", needs, taken.got.index, seconds(taken.begin.Time), p.name)
	case leader.value(nextPath) > leader.now.truncated:
		if !isUseful || t.recentlyBuilt("append", leader, p) != nil || chance == nil {
			return nil
		}
	case matched >= leader.now.truncated && t.isRecent(taken):
		where := taken.withoutMessage("MsgAppendResponse")
		if reply := taken.reply(); reply != nil {
			where = guessed(reply.clue("^(index|reject)$"))
		}
		return t.mistakeNow(snapshots, where, "%s has all up to entry %d, but the leader does not learn that, and keeps sending it snapshots", p.name, matched)
	case matched >= leader.now.truncated || chance == nil:
		return nil
	}
	if isUseful && w.snapshotLost {
		return t.mistakeNow(snapshots, chance.withoutMessage("MsgSnapshot"), "a snapshot never arrives: %s. The snapshot of %.3f s was lost, and it sends no other",
			needs, seconds(sent.by.Time))
	} else if isUseful {
		return t.mistakeNow(snapshots, guessed(sent.clue("^snapshot$")), "a snapshot never arrives: %s. It built one at %.3f s", needs, seconds(sent.by.Time))
	}
	return t.mistakeNow(snapshots, chance.withoutMessage("MsgSnapshot"), "a snapshot never arrives: %s, but it sends no snapshot", needs)
}

// whyRefused returns nil unless the follower keeps refusing.
func (t *tinyTeller) whyRefused(leader, p *peer) *mistake {
	for _, withEntries := range []bool{true, false} {
		way := search{link{leader.number, p.number}, withEntries}
		m := t.endlessSearch(leader.server, way)
		if m == nil {
			continue
		}
		asked := t.attempts[way].last
		refusal := asked.reply.turn.reply()
		switch {
		case m.topic == wrongLog:
			m.clue = refusal.clue("^reject$")
		case asked.index <= p.commit && p.commit > 0:
			m = t.mistakeAt(asked.reply, wrongLog, refusal.clue("^reject$"), "%s keeps refusing what follows entry %d, although it has committed all up to entry %d",
				p.name, asked.index, p.commit)
		case refusal != nil && refusal.index >= asked.index:
			hint := refusal.clue("^index$")
			m.what += fmt.Sprintf("; the refusal has Index = %d", refusal.index)
			m.clue.beside = &hint
		}
		return m
	}
	return nil
}

func (t *tinyTeller) whyNoEntries(leader, p *peer) *mistake {
	matched := commonPrefix(leader, p)
	matchPath, _ := t.progressPaths(p.id)
	u, beat, chance := t.recentlyHandled("append", leader, p), t.recentlyHandled("heartbeat", leader, p), t.lastChance(leader, p)
	because := func(where clue, why string) *mistake {
		return t.mistakeNow(noReplication, where, "%s has the leader's log up to entry %d of %d, "+why, p.name, matched, leader.log.last())
	}
	taken := t.recentlyHandled("append-reply", p, leader)
	switch {
	case u == nil && t.recentlyBuilt("append", leader, p) == nil && chance != nil:
		return because(chance.withoutMessage("MsgAppend"), "and its replies reach the leader, which sends it no MsgAppend")
	case u == nil && beat != nil && beat.reply() == nil:
		return because(beat.withoutMessage("MsgHeartbeatResponse"), "and does not answer heartbeats")
	case u == nil:
		return because(clue{}, "and no MsgAppend reaches it")
	case u.reply() == nil:
		return because(u.withoutMessage("MsgAppendResponse"), "and does not answer MsgAppend")
	case u.reply().reject == 1:
		return because(guessed(u.reply().clue("^reject$")), "and refuses MsgAppend")
	case u.got.index+u.got.count > matched:
		return because(u.clue("^entries$"), "although it accepts further entries")
	case taken != nil && taken.got.reject == 0 && taken.got.index > leader.value(matchPath):
		return because(taken.clue("^match$"), "and acknowledges it, but the leader does not raise its Match that far")
	case u.got.index == matched && matched < leader.log.last():
		return because(u.got.clue("^entries$"), "and the leader's MsgAppend has no entries")
	}
	return because(guessed(taken.clue("^next$")), "although messages reach it")
}

// whyNotCreated finds a new member whose store never makes the peer. The course's code does that only for a heartbeat with Commit 0.
func (t *tinyTeller) whyNotCreated(leader *peer) *mistake {
	for _, id := range leader.voters {
		p := t.byID[id]
		if p == nil || p.state != nil || len(t.sides) > 0 {
			continue
		}
		if beat := t.recentlyBuilt("heartbeat", leader, p); beat != nil && beat.commit != 0 {
			return t.mistakeNow(noReplication, beat.clue("^commit$"), "%s is never created: the leader's heartbeats to it have Commit = %d, and a store "+
				"creates a peer only for a heartbeat with Commit = 0", p.name, beat.commit)
		}
	}
	return nil
}
