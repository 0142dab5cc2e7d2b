package main

// The rules that only TinyKV needs. Those about logs and commits are in rules.go.

import (
	"cmp"
	"regexp"
	"slices"
	"time"
)

// A proposal is a request that a peer has taken.
type proposal struct {
	at      int64
	peer    *peer
	kind    string  // such as "put"; empty for a request about the region itself
	mustSee int     // the index of the last write that was answered before it came
	entry   entry   // its index is 0 unless the peer has appended it
	answer  *record // nil while the callback is not done
	passed  int64   // when the peer applied a later request of a client; 0 until then
	stale   bool    // the peer has applied another entry at its index
	dropped *record // the write that has taken it from the peer's proposals, or else the Ready that has applied its entry
}

var proposalsName = regexp.MustCompile("^proposals$")

func isRequest(e entry) bool {
	return slices.Contains([]string{"put", "get", "delete", "snap"}, e.Command)
}

func (t *tinyTeller) checkRole(p *peer, r *record) {
	if p.role == "candidate" {
		t.checkGrant(p, p, p.term)
	}
	if p.role != "leader" {
		return
	}
	if other := t.leaders[p.term]; other != nil && other != p.server {
		t.broken(twoLeaders, t.clueAt(r, "^state$"), "%s becomes leader of term %d, but %s leads that term; check how it counts votes (§5.2)", p.name, p.term, other.name)
	}
	t.leaders[p.term] = p.server
	for _, other := range t.all {
		if e, known := t.committed[other.commit]; known && !p.log.covers(e.Index, e.Term) {
			t.lostCommit = true
		}
	}
}

// checkOwnVote looks at the field Vote. Some solutions also set it to the leader, which is no vote.
func (t *tinyTeller) checkOwnVote(p *peer, now peerState, r *record) {
	if now.term == p.voteTerm && now.term == p.now.term && p.now.vote == p.votedFor && now.vote == 0 {
		where := t.clueAt(r, "^vote$")
		p.voteLost = &where
		t.risked(lostVote, where, "%s clears its vote for peer %d, though it is still in term %d; only a new term frees the vote (§5.2)", p.name, p.votedFor, now.term)
	}
	m := p.asked
	if m == nil || now.term != m.Fields.get("term") || now.vote != m.Fields.get("from") || now.term == p.now.term && now.vote == p.now.vote {
		return
	}
	p.voted = t.clueAt(r, "^vote$")
	t.add(p.server, "vote", "candidate", t.voteOf(now), "granted", true)
	index, term := m.Fields.get("index"), m.Fields.get("logTerm")
	if e, held := p.log.at(p.log.last()); held && (e.Term > term || e.Term == term && e.Index > index) {
		t.broken(olderLog, p.voted, "%s votes for peer %d, whose log is older than its own: it ends with entry %d of term %d, not %d of term %d (§5.4.1)",
			p.name, now.vote, index, term, e.Index, e.Term)
	}
}

// checkGrant checks a vote that leaves the peer, or that it gives itself.
func (t *tinyTeller) checkGrant(p, candidate *peer, term int) {
	if p.voteTerm == term && p.votedFor != candidate.id && p != candidate {
		about, where := secondVote, p.voted
		if p.voteLost != nil {
			about, where = lostVote, *p.voteLost
		}
		t.broken(about, where, "%s votes for peer %d in term %d, but it has voted for peer %d in that term (§5.2)", p.name, candidate.id, term, p.votedFor)
	}
	if term >= p.voteTerm {
		p.voteTerm, p.votedFor, p.voteIsOwn, p.voteLost = term, candidate.id, p == candidate, nil
	}
}

// checkStored compares a restarted peer with what it was.
func (t *tinyTeller) checkStored(p *peer, old server) {
	if e, held := old.log.at(old.commit); old.commit > p.log.last() || held && !p.log.covers(e.Index, e.Term) {
		where := guessed(t.clueAt(t.now, "^entries$"))
		t.broken(lostEntry, where, "%s restarts without entry %d, which it has committed; save the entries, the snapshot and both states of each Ready", p.name, old.commit)
	}
	// A store does not load a peer that has had no snapshot yet.
	if p.voteIsOwn && p.term < p.voteTerm || p.log.last() == 0 {
		p.voteTerm = 0
	}
	if p.term < p.voteTerm || p.term == p.voteTerm && p.now.vote == 0 && p.voteLost == nil {
		where := guessed(t.clueAt(t.now, "^vote$"))
		if p.voteLost = &where; t.hasBadDisk {
			return
		}
		t.risked(lostVote, where, "%s restarts and has forgotten its vote for peer %d in term %d; save the HardState of each Ready, and read it back in newRaft",
			p.name, p.votedFor, p.voteTerm)
	}
}

func (t *tinyTeller) checkWrite(r *record) {
	name := "a peer"
	if p := t.working[r.Goroutine]; p != nil {
		name = p.name
	}
	t.risked(writeOrder, clue{stack: r.Stack}, "%s writes an entry's data without the apply state; after a crash between the two writes, it would "+
		"apply entries again. Put both into one WriteBatch", name)
}

// followProposals finds each request's entry, and notes when the peer has applied past it.
func (t *tinyTeller) followProposals(p *peer, before raftLog, r *record) {
	if one := t.proposing[r.Goroutine]; one != nil {
		delete(t.proposing, r.Goroutine)
		one.peer = p
		if e, _ := p.log.at(p.log.last()); p.log.last() == before.last()+1 && p.role == "leader" && one.kind != "" && e.Command != "noop" {
			one.entry, p.proposals = e, append(p.proposals, one)
		}
	}
	p.proposals = slices.DeleteFunc(p.proposals, func(one *proposal) bool { return one.answer != nil })
	for _, one := range p.proposals {
		if one.passed != 0 || p.applied < one.entry.Index {
			continue
		}
		if first, known := t.committed[one.entry.Index]; known {
			one.stale = first.Term != one.entry.Term
		}
		if r.turn != nil && (one.dropped == nil || one.dropped.Kind != "wrote") {
			one.dropped = cmp.Or(writeFor(clue{at: r, cuts: true}, proposalsName), one.dropped, r)
		}
		for index := max(one.entry.Index, p.log.base) + 1; index <= p.applied && one.passed == 0; index++ {
			if e, _ := p.log.at(index); isRequest(e) {
				one.passed = r.Time
			}
		}
	}
}

func (one *proposal) clue() clue {
	if one.dropped == nil {
		return clue{}
	}
	return clue{at: one.dropped, field: proposalsName.String()}
}

// checkCallbacks is called when the peer stops, or the run ends. Until then it may still answer.
func (t *tinyTeller) checkCallbacks(p *peer) {
	for _, one := range p.proposals {
		if one.answer != nil || one.passed == 0 || t.now.Time-one.passed < int64(time.Second) {
			continue
		}
		m := t.mistakeNow(lostCallback, one.clue(), "%s has applied past entry %d, but never answers the request that it proposed there; call Done "+
			"on its callback", p.name, one.entry.Index)
		if one.stale {
			m = t.mistakeNow(lostCallback, one.clue(), "%s has applied past entry %d, where another leader has replaced its proposal of term %d, but never "+
				"answers that callback; call NotifyStaleReq, or the client waits for its timeout", p.name, one.entry.Index, one.entry.Term)
		}
		m.time = one.passed
		t.keepRisk(m)
	}
}
