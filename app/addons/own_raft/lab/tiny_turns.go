package main

// Follows each turn of a TinyKV peer, and which statement has written each of its values. The records are:
//
//	turn    the peer ID begins one; Method is its work, and List the message
//	wrote   the site ID has changed values. List has Kept pairs of a value's number and its content, and then
//	        id, Match and Next of each peer, if those have changed. The first of a life has the names in Fields
//	built   that statement has queued a message; Entries are its first and its last one
//	turned  the turn is over. Method and the first Kept numbers of List are its reply; after a change of
//	        role, the peers' progress follows
//
// In wrote and turned, Text is the route so far. A brief record has only turn and turned, and few of them.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A letter is a message of TinyKV. Equal letters are taken for the same message.
type letter struct {
	method                                                string
	from, to, term, index, logTerm, commit, reject, count int
}

func letterOf(method string, n []int) letter {
	return letter{method, n[0], n[1], n[2], n[3], n[4], n[5], n[6], n[7]}
}

// letterIn reads a record of the network.
func letterIn(r *record) letter {
	get := r.Fields.get
	return letter{r.Method, get("from"), get("to"), get("term"), get("index"), get("logTerm"), get("commit"), get("reject"), get("count")}
}

func (l letter) kind() string { return tinyTypes[l.method] }

// A draft is a message that a peer has queued.
type draft struct {
	letter
	by   *record // the write that has queued it
	ends []entry
	odd  *oddity
}

type valueWrite struct {
	path  string // such as "committed", "entries.last" or "Prs[2].Next"
	value int
	order int // among the writes of its peer
	by    *record
}

// A peerTurn is one call of HandleMsg or HandleRaftReady.
type peerTurn struct {
	peer       *peer
	work       string // "ready", "tick", "request", "start", "other", or the type of a message
	begin, end *record
	got        *draft // for a message; its field `by` is nil if the run does not show who built it
	writes     []valueWrite
	vote       int // the peer's Vote before the turn
	lastWrite  *record
	built      []*draft
	odd        []*oddity // what was odd about the peer in this turn
}

// A peerMemory is about one life of a peer.
type peerMemory struct {
	paths      []string
	values     map[string]valueWrite
	writeCount int
	latestOf   map[string]*peerTurn // by work
	unsent     *draft               // the first message that it has built since it last sent one
	unsentIn   *peerTurn            // the Ready after that
	oldLog     raftLog              // before this turn
	odd        []*oddity
	timeout    *peerTurn // the tick that has started its last election
	ticksLed   []int64   // the times of its ticks since it was last elected

	// The latest turns of some kinds.
	deposed, leadersTick, timerReset *peerTurn
	restored, restoredIn             *peerTurn // it has taken a snapshot, and the Ready after that
}

// An exchangeKey names the messages of one kind from one peer to another, by their ids.
type exchangeKey struct {
	kind     string
	from, to int
}

type turnBook struct {
	lab         *folder
	offsets     []offsetGuess
	open        map[int]*peerTurn // by goroutine
	drafts      map[letter]*draft
	lastBuilt   map[exchangeKey]*draft
	lastHandled map[exchangeKey]*peerTurn
	requests    map[letter]*message // by their reply
	progress    map[int][2]string   // by id: the paths of Match and Next
	unelected   *mistake            // since the last leader, a candidate has had a majority in vain
	unwonTerms  []int               // the terms with a candidate since the last leader
	timerMoves  bool                // some peer's electionElapsed has been other than 0
}

func newTurnBook(lab *folder) turnBook {
	return turnBook{lab: lab, open: map[int]*peerTurn{}, drafts: map[letter]*draft{}, lastBuilt: map[exchangeKey]*draft{}, lastHandled: map[exchangeKey]*peerTurn{},
		requests: map[letter]*message{}, progress: map[int][2]string{}}
}

func (b *turnBook) progressPaths(id int) (match, next string) {
	if _, known := b.progress[id]; !known {
		b.progress[id] = [2]string{fmt.Sprintf("Prs[%d].Match", id), fmt.Sprintf("Prs[%d].Next", id)}
	}
	return b.progress[id][0], b.progress[id][1]
}

func (m *peerMemory) value(path string) int {
	if w, known := m.values[path]; known {
		return w.value
	}
	return unknown
}

// tellInTurn tells any record, and links it to the turn in which it was made.
func (t *tinyTeller) tellInTurn(r *record) {
	if r.Kind == "turn" {
		t.beginTurn(t.peerOf(r.ID), r)
	}
	u, events := t.open[r.Goroutine], len(t.events)
	if r.turn = u; r.Kind == "start" {
		r.turn = &peerTurn{work: "start", begin: r}
	}
	switch t.tell(r); {
	case r.Kind == "start":
		t.beginLife(t.peerOf(r.Fields.get("peer")), r.turn)
	case u == nil || u.peer.values == nil:
	case r.Kind == "wrote":
		t.noteWrites(u, r)
	case r.Kind == "built":
		d := &draft{letter: letterOf(r.Method, r.List), by: u.lastWrite, ends: r.Entries}
		if u.built, t.drafts[d.letter] = append(u.built, d), d; d.kind() != "" && d.to != u.peer.id {
			t.lastBuilt[exchangeKey{d.kind(), u.peer.id, d.to}], u.peer.unsent = d, cmp.Or(u.peer.unsent, d)
		}
	case r.Kind == "send":
		if u.peer.unsent, u.peer.unsentIn = nil, nil; len(t.events) > events && t.drafts[letterIn(r)] != nil {
			t.setSource(len(t.events), clue{stack: t.drafts[letterIn(r)].by.Stack})
		}
	case r.Kind == "panic" || r.Kind == "exit":
		t.noteCrash(u, r)
	case r.Kind == "turned":
		t.endTurn(u, r)
	}
}

func (t *tinyTeller) beginLife(p *peer, start *peerTurn) {
	start.peer = p
	p.peerMemory = peerMemory{values: map[string]valueWrite{}, latestOf: map[string]*peerTurn{"start": start}}
	p.entered, p.beats, p.oldMatch = termEntry{}, heartbeats{}, nil
	delete(t.elections, p.number)
	for _, other := range t.all {
		delete(t.raised, link{p.number, other.number})
	}
}

func (t *tinyTeller) beginTurn(p *peer, r *record) {
	u := &peerTurn{peer: p, work: r.Method, begin: r, odd: p.odd, vote: p.now.vote}
	if len(r.List) > 0 {
		got := letterOf(r.Method, r.List)
		if u.got = t.drafts[got]; u.got == nil {
			u.got = &draft{letter: got}
		}
	}
	t.open[r.Goroutine], p.oldLog = u, p.log
}

func (t *tinyTeller) endTurn(u *peerTurn, r *record) {
	delete(t.open, r.Goroutine)
	if u.end = r; !u.peer.up || t.crashes[r.Goroutine] != nil {
		return
	}
	if u.peer.latestOf[u.work] = u; u.got != nil {
		t.lastHandled[exchangeKey{u.got.kind(), u.got.from, u.peer.id}] = u
	}
	switch p := u.peer; {
	case u.work == "ready":
		if p.restoredIn = cmp.Or(p.restoredIn, u); p.unsent != nil {
			p.unsentIn = cmp.Or(p.unsentIn, u)
		}
	case u.work == "MsgSnapshot" && u.wrote("committed") != nil && !p.oldLog.covers(u.got.index, u.got.logTerm):
		p.restored, p.restoredIn = u, nil
	case u.work == "tick" && p.role == "leader":
		p.leadersTick, p.ticksLed = u, append(p.ticksLed, u.begin.Time)
	case r.Fields.get("newTimer") < r.Fields.get("timer"):
		p.timerReset = u
	}
	if t.detailed {
		t.findOddities(u)
	}
	t.applySharedRules(u)
}

func (t *tinyTeller) noteWrites(u *peerTurn, r *record) {
	p, into := u.peer, u
	if r.Fields.shape != nil {
		into = p.latestOf["start"]
		p.paths, r.turn, into.end = r.Fields.paths, into, r
	}
	note := func(path string, value int) {
		if old, known := p.values[path]; !known || old.value != value {
			p.writeCount++
			p.values[path] = valueWrite{path, value, p.writeCount, r}
			into.writes = append(into.writes, p.values[path])
		}
	}
	for i := 0; i < r.Kept && p.paths != nil; i++ {
		note(p.paths[r.List[2*i]], r.List[2*i+1])
	}
	for rest := r.List[2*r.Kept:]; len(rest) > 0; rest = rest[3:] {
		match, next := t.progressPaths(rest[0])
		note(match, rest[1])
		note(next, rest[2])
	}
	if u.lastWrite = r; into != u {
		t.findOddities(into)
		u.odd = p.odd
	}
}

// partsOfPath returns the plain names by which a pattern may mean a value. Term and Vote alone are those of Raft.
func partsOfPath(path string) []string {
	parts := strings.Split(strings.ToLower(strings.ReplaceAll(path, "_", "")), ".")
	if strings.HasPrefix(path, "Prs[") {
		return parts[1:]
	}
	if last := parts[len(parts)-1]; len(parts) > 1 && slices.Contains([]string{"term", "vote", "len", "first", "last"}, last) {
		return parts[:len(parts)-1]
	}
	return parts
}

func (w valueWrite) fits(pattern *regexp.Regexp) bool {
	return slices.ContainsFunc(partsOfPath(w.path), pattern.MatchString)
}

// clue points at the statement. It points nowhere for a value that is not watched.
func (w valueWrite) clue() clue {
	if w.by == nil {
		return clue{}
	}
	return clue{at: w.by, field: "^(" + strings.Join(partsOfPath(w.path), "|") + ")$"}
}

// besideWrite points at a statement beside which another one is missing.
func besideWrite(w valueWrite) clue {
	c := w.clue()
	c.misses = true
	return c
}

func (m *peerMemory) lastWriteThat(fits func(valueWrite) bool) (last valueWrite) {
	for _, w := range m.values {
		if fits(w) && w.order > last.order {
			last = w
		}
	}
	return last
}

// lastWriter points at the statement that has last changed such a value of the peer.
func (m *peerMemory) lastWriter(field string) clue {
	pattern := regexp.MustCompile(field)
	last := m.lastWriteThat(func(w valueWrite) bool { return w.fits(pattern) })
	if last.by == nil {
		return clue{}
	}
	return clue{at: last.by, field: field}
}

// clue points at the line that has given a field to the message.
func (d *draft) clue(field string) clue {
	if d == nil || d.by == nil {
		return clue{}
	}
	return clue{at: d.by, builds: field}
}

// readyClue points at the line that fills a part of the Ready in a record's turn, such as "snapshot".
func readyClue(r *record, part string) clue { return clue{at: r, fills: "^" + part} }

// clue points at the statement that has written the field in this turn, or else at the reason why none has.
func (u *peerTurn) clue(field string) clue {
	if u == nil {
		return clue{}
	}
	return clue{at: u.begin, field: field}
}

// withoutMessage points at the reason why the turn has built no message of this type.
func (u *peerTurn) withoutMessage(method string) clue {
	c := u.clue("")
	c.omits = "MessageType_" + method
	return c
}

// reply returns the turn's answer to its message, or nil.
func (u *peerTurn) reply() *draft {
	if i := slices.IndexFunc(u.built, func(d *draft) bool { return d.to == u.got.from && strings.HasSuffix(d.kind(), "-reply") }); i >= 0 {
		return u.built[i]
	}
	return nil
}

// wrote returns the turn's last write of a value, or nil.
func (u *peerTurn) wrote(path string) *valueWrite {
	for i := len(u.writes) - 1; i >= 0; i-- {
		if u.writes[i].path == path {
			return &u.writes[i]
		}
	}
	return nil
}

// occasion completes "when peer 1 …".
func (u *peerTurn) occasion() string {
	if u.got != nil {
		return fmt.Sprintf("handled %s from peer %d", u.work, u.got.from)
	}
	return map[string]string{"ready": "handled a Ready", "tick": "handled a tick", "request": "took a request", "start": "started", "other": "handled a message"}[u.work]
}
