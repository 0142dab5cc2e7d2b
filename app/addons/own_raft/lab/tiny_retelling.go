package main

// Retells the records of TinyKV's first region in Raft's terms. Their kinds are:
//
//	start, state, ready  a peer before its first message, after a message, and after a Ready. If its log
//	                     has changed, Entries are those from index Kept on. List has its voters, if they are new
//	send, loss, arrival  a message; Method is its type
//	propose, answer      a peer takes a request, and its callback is done; ID is the callback
//	removed, crash       the peer ID is destroyed, or the store ID is stopped
//	links                List has the stores on both sides of a partition, each with a 0 after it
//	data alone           a write has data, but no apply state
//	stuck, panic         a peer's goroutine has been busy for Count nanoseconds, and a goroutine panics with Text
//
// tiny_flaws.go has the kinds that are about storage.

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
)

// A peer is one member of the region. If TinyKV uses its id again, that is another peer.
type peer struct {
	*server
	peerMemory
	id, store             int
	up, removed           bool
	voted                 clue // the line that last set its vote
	now                   peerState
	voters                []int         // their ids
	members               map[int]*peer // the same, by id
	left                  bool          // some peer has taken it out of its voters
	since                 int64         // when it took its role
	snapshot              int           // the index of the last snapshot that its Raft has taken
	lastCommit, lastApply int64         // when those indexes last rose
	lastProgress          int64         // when it last applied an entry, even if its log cannot be read
	asked                 *record       // the request for a vote that it is handling
	proposals             []*proposal
}

type peerState struct {
	term, vote, role, committed, applied                        int
	snapshot, snapshotTerm, truncated, truncatedTerm, lastIndex int
}

func peerStateIn(r *record) peerState {
	get := r.Fields.get
	return peerState{get("term"), get("vote"), get("role"), get("committed"), get("applied"),
		get("snapshot"), get("snapshotTerm"), get("truncated"), get("truncatedTerm"), get("lastIndex")}
}

var (
	tinyRoles = []string{"follower", "candidate", "leader"}
	tinyTypes = map[string]string{"MsgRequestVote": "vote", "MsgRequestVoteResponse": "vote-reply", "MsgAppend": "append", "MsgAppendResponse": "append-reply",
		"MsgHeartbeat": "heartbeat", "MsgHeartbeatResponse": "heartbeat-reply", "MsgSnapshot": "snapshot"}
)

// A wire holds the messages from one peer to another.
type wire struct {
	flying       []*record
	lastArrival  int64
	snapshotLost bool
}

type tinyTeller struct {
	*teller
	flawBook
	answers
	turnBook
	byID      map[int]*peer
	all       []*peer
	working   map[int]*peer // by goroutine
	wires     map[[2]*peer]*wire
	sides     [][]int // the partitions that are in force
	sends     int
	proposing map[int]*proposal // by goroutine
	callbacks map[int]*proposal
	latest    *proposal // the last request that a peer took or refused
}

func tellTinyKV(s *retelling, lab *folder, records []record) {
	t := &tinyTeller{teller: newTeller(s, lab), turnBook: newTurnBook(lab), byID: map[int]*peer{}, working: map[int]*peer{}, wires: map[[2]*peer]*wire{},
		proposing: map[int]*proposal{}, callbacks: map[int]*proposal{}}
	t.commit, t.isRead, t.sourceOnce = "committed", true, sync.OnceValue(lab.source)
	t.appliedIn = map[[2]int]*peerTurn{}
	t.noteUnchecked(records)
	var stuck *record
	for i := range records {
		r := &records[i]
		if t.now, s.end = r, r.Time; r.Kind == "stuck" {
			stuck = r
		}
		if r.Kind == "panic" && givesUp.MatchString(r.Text) {
			s.stall = t.explainTimeout(lab, r.Text, stuck)
			break
		}
		if r.Kind == "limit" && t.standsStill() {
			s.stall = t.explainTimeout(lab, "", nil)
		}
		if r.Kind == "cleanup" {
			break
		}
		t.tellInTurn(r)
	}
	t.judgeExchanges()
	for _, p := range t.all {
		t.checkCallbacks(p)
	}
	lab.locateParting(t.parting)
	s.setAsideHarmless()
}

// peerOf returns the latest peer with this id.
func (t *tinyTeller) peerOf(id int) *peer {
	if t.byID[id] == nil {
		t.addPeer(id)
	}
	return t.byID[id]
}

// addPeer takes the id as the peer's number, or 100 more if an earlier peer has that.
func (t *tinyTeller) addPeer(id int) {
	const mostNumbers = 1000 // in a trace
	number := id
	for step := 100; (t.servers[number] != nil || number < 1 || number > mostNumbers) && len(t.servers) < mostNumbers; step = 1 {
		number = (max(0, number)+step-1)%mostNumbers + 1
	}
	p := &peer{server: &server{number: number, name: fmt.Sprint("peer ", id), role: "follower"}, id: id}
	t.byID[id], t.servers[number], t.all = p, p.server, append(t.all, p)
}

// setVoters returns the voters' numbers. A leader that adds an id which has left means a new peer.
func (t *tinyTeller) setVoters(p *peer, ids []int) []int {
	members, numbers := map[int]*peer{}, []int{}
	for _, id := range ids {
		if old := t.peerOf(id); p.members[id] == nil && p.role == "leader" && old.left {
			t.remove(old)
			t.addPeer(id)
		}
		members[id] = cmp.Or(p.members[id], t.peerOf(id))
		numbers = append(numbers, members[id].number)
	}
	for id, member := range p.members {
		member.left = member.left || members[id] == nil
	}
	p.voters, p.members = ids, members
	return numbers
}

func (t *tinyTeller) remove(p *peer) {
	if p.removed = true; p.up {
		t.stop(p, "it is removed from the region")
	}
}

func (t *tinyTeller) voteOf(now peerState) int {
	if now.vote == 0 {
		return -1
	}
	return t.peerOf(now.vote).number
}

func (t *tinyTeller) remark(text string, more ...any) {
	if t.detailed {
		t.events = append(t.events, testerEvent(t.now.Time, "", text, more...))
	}
}

func (t *tinyTeller) tell(r *record) {
	switch r.Kind {
	case "start":
		if id := r.Fields.get("peer"); t.peerOf(id).removed {
			t.addPeer(id)
		}
		t.start(t.peerOf(r.Fields.get("peer")), r)
	case "state", "ready":
		if p := t.peerOf(r.Fields.get("peer")); p.up {
			t.follow(p, r)
		}
	case "send", "loss", "arrival":
		if kind := tinyTypes[r.Method]; kind != "" {
			t.message(kind, t.peerOf(r.Fields.get("from")), t.peerOf(r.Fields.get("to")), r)
		}
	case "propose":
		t.latest = &proposal{at: r.Time, kind: r.Method, mustSee: t.written}
		t.proposing[r.Goroutine], t.callbacks[r.ID] = t.latest, t.latest
	case "answer":
		t.noteAnswer(t.callbacks[r.ID], r)
		delete(t.callbacks, r.ID)
	case "removed":
		if p := t.peerOf(r.ID); p.up {
			t.remove(p)
		}
	case "crash":
		for _, p := range t.all {
			if p.store == r.ID && p.up {
				t.stopWithFlaws(p)
				t.stop(p, "the test stops its store")
			}
		}
	case "links":
		t.tellSides(r.List)
	case "flaw":
		t.tellFlaw(r)
	case "snapshot":
		t.hasSnapshot = true
	case "data alone":
		t.checkWrite(r)
	}
}

func (t *tinyTeller) stop(p *peer, why string) {
	t.checkCallbacks(p)
	t.add(p.server, "crash", "reason", why)
	p.up, p.role, p.proposals = false, "follower", nil
}

func (t *tinyTeller) start(p *peer, r *record) {
	now, old, kind := peerStateIn(r), *p.server, "restart"
	if p.state == nil {
		kind = "start"
	}
	t.recognised("the log", r.Log != "" && now.truncated != unknown)
	t.recognised("the commit index", now.committed != unknown && now.applied != unknown)
	p.store, p.up, p.state, p.now, p.since, p.snapshot = r.Fields.get("store"), true, r, now, r.Time, 0
	p.term, p.log = now.term, raftLog{max(0, now.truncated, r.Kept-1), r.Entries}
	if skipped := p.log.base - old.log.base; len(r.Entries) == 0 && now.lastIndex > p.log.base && now.lastIndex <= old.log.last() && skipped >= 0 {
		p.log.entries = slices.Clip(old.log.entries[skipped : now.lastIndex-old.log.base]) // its Raft leaves the saved entries on the disk
	}
	p.commit = max(0, min(now.committed, p.log.last()))
	p.applied = max(0, min(now.applied, p.commit))
	if t.working[r.Goroutine] = p; len(t.all) == 1 {
		t.peers = len(r.List)
	}
	if p.number != p.id && kind == "start" {
		t.remark(fmt.Sprintf("The new peer %d on store %d is shown as n%d", p.id, p.store, p.number))
	}
	fields := []any{"role", "follower", "vote", t.voteOf(now), "last", p.log.last(), "commit", p.commit, "applied", p.applied, "entries", p.log.entries}
	if voters := t.setVoters(p, r.List); len(voters) > 0 {
		fields = append(fields, "voters", voters)
	}
	if t.add(p.server, kind, fields...); kind == "start" && p.log.base > 0 && len(p.log.entries) == 0 {
		t.add(p.server, "snapshot", "index", p.log.base, "entry_term", now.truncatedTerm)
	}
	if kind == "restart" {
		t.checkStored(p, old)
	}
}

func (t *tinyTeller) follow(p *peer, r *record) {
	now, s, before := peerStateIn(r), p.server, p.log
	r.Log = "entries"
	if now.term > s.term {
		s.term, p.since = now.term, r.Time
		if s.role == "follower" && now.role == 0 {
			t.add(s, "term", "vote", -1)
		}
	}
	if role := tinyRoles[now.role]; role != s.role || now.term != p.now.term && role != "follower" {
		s.role, p.since = role, r.Time
		vote := unknown
		if role != "follower" && now.vote == p.id {
			vote = p.number
		}
		t.add(s, "role", "role", role, "vote", vote)
		t.checkRole(p, r)
	}
	t.checkOwnVote(p, now, r)
	if now.snapshot > p.snapshot {
		p.snapshot, s.applied = now.snapshot, max(s.applied, now.snapshot)
		t.install(s, now.snapshot, now.snapshotTerm)
		t.hasSnapshot = true
	}
	if r.Kept > s.log.last()+1 { // its Raft has taken a snapshot without pendingSnapshot
		s.applied = max(s.applied, r.Kept-1)
		t.install(s, r.Kept-1, t.committed[r.Kept-1].Term)
	}
	if kept := r.Kept - s.log.base - 1; r.Kept > 0 && kept >= 0 {
		entries := s.log.entries
		if kept < len(entries) {
			entries = entries[:kept:kept]
		}
		t.replaceLog(s, raftLog{s.log.base, append(entries, r.Entries...)}, r)
	}
	if r.List != nil {
		t.peers = 0 // a majority is no longer one number
		t.add(s, "config", "voters", t.setVoters(p, r.List))
	}
	if commit := min(now.committed, s.log.last()); commit > s.commit {
		t.add(s, "commit", "commit", commit)
		t.checkCommit(s, commit, r)
		s.commit, p.lastCommit = commit, r.Time
	}
	if applied := min(now.applied, s.commit); applied > s.applied {
		t.add(s, "apply", "applied", applied, "entries", s.log.entries[max(0, s.applied-s.log.base):max(0, applied-s.log.base)])
		s.applied, p.lastApply = applied, r.Time
	}
	if now.applied > max(p.now.applied, now.snapshot, now.truncated) {
		if p.lastProgress = r.Time; t.detailed {
			t.appliedIn[[2]int{p.id, now.applied}] = r.turn
		}
	}
	if _, held := s.log.at(now.truncated); held && now.truncated > p.now.truncated {
		t.add(s, "compact", "index", now.truncated, "entry_term", now.truncatedTerm)
	}
	p.now, p.asked = now, nil
	t.followProposals(p, before, r)
	t.checkAnswersOf(p)
}

func (t *tinyTeller) wireOf(from, to *peer) *wire {
	if t.wires[[2]*peer{from, to}] == nil {
		t.wires[[2]*peer{from, to}] = new(wire)
	}
	return t.wires[[2]*peer{from, to}]
}

func (t *tinyTeller) message(kind string, from, to *peer, r *record) {
	w := t.wireOf(from, to)
	if r.Kind == "send" && !from.up {
		return // the rest of the Ready that has removed it
	}
	if r.Kind == "send" {
		t.send(kind, from, to, w, r)
		return
	}
	if r.Kind == "arrival" && kind == "vote" {
		to.asked = r
	}
	same := func(sent *record) bool {
		return sent.Method == r.Method && slices.Equal(sent.Fields.values, r.Fields.values)
	}
	i := slices.IndexFunc(w.flying, same)
	if r.Kind == "loss" { // it is the one that was just sent
		i = len(w.flying) - 1
	}
	if i < 0 || !same(w.flying[i]) {
		return
	}
	number := w.flying[i].ID
	if r.Kind == "arrival" {
		w.flying, w.lastArrival = w.flying[i+1:], r.Time
		t.received(to.server, t.add(to.server, "receive", "message", number, "type", kind, "from", from.number), kind == "vote-reply" && r.Fields.get("reject") == 0)
		return
	}
	w.snapshotLost = w.snapshotLost || kind == "snapshot"
	if w.flying = w.flying[:i]; to.state != nil {
		t.add(to.server, "drop", "message", number, "type", kind, "from", from.number, "to", to.number)
	}
}

func (t *tinyTeller) send(kind string, from, to *peer, w *wire, r *record) {
	get := r.Fields.get
	t.sends++
	r.ID, w.flying = t.sends, append(w.flying, r)
	fields := []any{"message", r.ID, "type", kind, "to", to.number, "message_term", cmp.Or(get("term"), unknown)}
	switch kind {
	case "snapshot":
		w.snapshotLost = false
		fallthrough
	case "vote":
		fields = append(fields, "index", get("index"), "entry_term", get("logTerm"))
	case "append":
		fields = append(fields, "index", get("index"), "entry_term", get("logTerm"), "leader_commit", get("commit"))
		if first := get("index") - from.log.base; get("term") == from.term && first >= 0 && first+get("count") <= len(from.log.entries) {
			fields = append(fields, "entries", from.log.entries[first:first+get("count")])
		}
	case "heartbeat":
		fields = append(fields, "leader_commit", get("commit"))
	case "append-reply":
		if fields = append(fields, "reject", get("reject") == 1); get("reject") == 0 && get("index") <= from.log.last() {
			fields = append(fields, "index", get("index"))
		}
	case "vote-reply":
		if fields = append(fields, "reject", get("reject") == 1); get("reject") == 0 {
			t.checkGrant(from, to, get("term"))
		}
	}
	t.add(from.server, "send", fields...)
}

func (t *tinyTeller) tellSides(stores []int) {
	if t.sides = append(t.sides, stores); len(stores) == 0 {
		t.sides = nil
	}
	cuts := []link{}
	for _, a := range t.all {
		for _, b := range t.all {
			if !a.removed && !b.removed && a.state != nil && b.state != nil && t.isCut(a, b) {
				cuts = append(cuts, link{a.number, b.number})
			}
		}
	}
	if slices.Equal(cuts, t.cuts) {
		return
	}
	if t.cuts = cuts; len(cuts) == 0 {
		t.remark("The test connects all stores", "cuts", cuts)
	} else {
		t.remark("The test splits the network", "cuts", cuts)
	}
}

func (t *tinyTeller) isCut(a, b *peer) bool {
	return slices.ContainsFunc(t.sides, func(stores []int) bool {
		border, one, other := slices.Index(stores, 0), slices.Index(stores, a.store), slices.Index(stores, b.store)
		return one >= 0 && other >= 0 && one < border != (other < border)
	})
}
