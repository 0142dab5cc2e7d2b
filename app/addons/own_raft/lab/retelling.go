package main

// Retells a cluster's records in Raft's terms. Roles and votes come from the messages alone: a server
// that sends AppendEntries leads, whatever its fields are called.

import (
	"fmt"
	"slices"
)

type retelling struct {
	events     []event
	end        int64      // when the test was done with its last cluster
	mistake    *mistake   // the first broken rule that did harm
	risks      []*mistake // the first breach of each rule that may do harm later; many solutions pass with one
	stall      *mistake   // what the cluster was waiting for when the run ended
	suspects   []*mistake // the first of each kind of step that correct code may take, too; they count if the test fails
	lagging    *mistake   // a lastApplied that never followed its snapshot; it counts if applying fails
	deadlock   bool       // some server never releases its lock
	restarts   bool       // some server has restarted
	detailed   bool       // otherwise it has no events, and its mistakes have no lines
	unread     string     // why nothing was checked; empty if the records were read
	unknown    []string   // what was not recognised, such as "the log"
	flaws      []*flaw    // of TinyKV, in a detailed run
	harms      []*mistake // the first breach of each rule that did harm
	lostCommit bool       // in TinyKV, some leader has lacked a committed entry
	coverage
	crashes map[int]*crashScene // of TinyKV, by goroutine
}

// interpret takes the records of a run. Only detailed ones make a trace.
func (lab *folder) interpret(records []record, detailed bool) *retelling {
	s := &retelling{detailed: detailed}
	if lab.tiny {
		tellTinyKV(s, lab, records)
		return s
	}
	s.deadlock = firstStuck(records) != nil
	clusters := clustersOf(records)
	for i, c := range clusters {
		s.end = c.end
		t := newTeller(s, lab)
		t.meaning, t.actions, t.origin, t.messages = c.findMeaning(), actionsIn(c), c.origin, c.messages
		if len(clusters) > 1 {
			t.label = fmt.Sprint(i+1, " ", c.group)
		}
		for _, r := range c.records {
			t.tell(r)
		}
		t.checkProgress()
		t.judgeSnapshots()
		s.recognised("the term", t.term != "")
		s.recognised("the vote", t.vote != "")
		s.recognised("the log", t.log != nil)
		s.recognised("the commit index", t.commit != "")
		s.recognised("matchIndex", t.judgeMatches())
		s.recognised("the election timer", t.judgeTimers())
	}
	if len(clusters) > 0 && clusters[0].origin.remark() != "" {
		s.addRemark(0, "Note: "+clusters[0].origin.remark(), nil)
	}
	return s
}

func (s *retelling) recognised(part string, known bool) {
	if !known && !slices.Contains(s.unknown, part) {
		s.unknown = append(s.unknown, part)
	}
}

// A server is what the trace has said about one Raft so far.
type server struct {
	number          int
	name            string
	role            string
	term            int
	log             raftLog
	commit, applied int
	settled         int         // the highest index that it ever applied or installed
	snapshots       map[int]int // the last term of each snapshot that it received, by index
	state, save     *record     // the latest of each
	waiting         []*record   // saves and applies that wait for the next state
	handling        []*message  // the requests that its handlers have not answered yet
	numbered        raftLog     // the last result of logIn
	numberedFrom    *entry
	started         int64    // when this life began
	offered         int      // the highest index of those snapshots
	elected         *message // the first request of its last election
	oldMatch        *mistake // it leads with a matchIndex of an older term
	entered         termEntry
	unsaved         unsaved
	snapshot        ownSnapshot
	active          *record  // its start, or the last request that it has sent or got; nil while it is down
	oddNext         *mistake // it has a nextIndex outside its log
	owes            debts
	beats           heartbeats
	promises
}

type teller struct {
	*retelling
	meaning
	rules
	causes
	actions
	replies
	timers
	snapshotRules
	messages     []*message
	askingOffset int // by how much the first RequestVote's index differs from its sender's last one
	origin       origin
	sites        []site
	ran          map[int][]*record // by goroutine: its latest sites
	label        string
	servers      map[int]*server
	peers        int
	tiny         bool
	now          *record
}

func newTeller(s *retelling, lab *folder) *teller {
	return &teller{retelling: s, rules: newRules(), causes: newCauses(), replies: newReplies(), timers: newTimers(), sites: lab.sites, tiny: lab.tiny,
		askingOffset: unknown, snapshotRules: newSnapshotRules(), ran: map[int][]*record{}, servers: map[int]*server{}}
}

// nameOf returns "server 2", or the name of TinyKV's peer with that number.
func (t *teller) nameOf(number int) string {
	if t.tiny {
		return t.servers[number].name
	}
	return fmt.Sprint("server ", number)
}

// add tells an event of a server, and returns its id.
func (t *teller) add(s *server, kind string, fields ...any) int {
	if !t.detailed {
		return 0
	}
	id := len(t.events) + 1
	t.events = append(t.events, event{t.now.Time, s.number, kind, s.term, t.label, slices.Clone(fields), id, t.causeOf(s, kind), nil, t.momentOf(kind)})
	t.noteCause(s, kind, id)
	return id
}

func (t *teller) tell(r *record) {
	t.now = r
	s := t.servers[r.node]
	defer t.tellAction(r)
	switch r.Kind {
	case "ran":
		t.noteSite(r)
	case "start":
		t.start(r)
	case "crash":
		if len(s.waiting) > 0 {
			s.acknowledged = entry{} // it may have replaced entries and saved, but not yet released its lock
		}
		t.settle(s)
		t.add(s, "crash")
		s.role, s.owes, s.snapshot.lagging, s.active, s.oddNext = "follower", debts{}, nil, nil, nil
	case "state":
		base := s.log.base
		t.raiseTerm(s, t.termIn(r))
		t.noteTerm(s, r)
		t.noteUnsavedVote(s, r)
		t.checkVoteKept(s, r)
		t.followLog(s, r)
		t.checkMatches(s, r)
		t.checkNext(s, r)
		t.followCommit(s, r)
		t.followSnapshot(s, base, r)
		s.state = r
		t.settle(s)
	case "save":
		t.raiseTerm(s, t.termIn(r))
		t.noteSave(s, r)
		s.save, s.waiting = r, append(s.waiting, r)
	case "apply":
		if s.waiting = append(s.waiting, r); !r.Held {
			t.settle(s)
		}
	case "call":
		t.call(s, r.rpc)
	case "arrival":
		t.arrival(s, r.rpc)
	case "reply":
		t.reply(s, r.rpc)
	case "return", "loss":
		t.outcome(s, r.rpc, r.Kind == "return")
	}
}

func (t *teller) termIn(r *record) int {
	if t.term == "" {
		return unknown
	}
	return r.Fields.get(t.term)
}

func (t *teller) raiseTerm(s *server, term int) {
	if term > s.term {
		s.term = term
		if s.role == "follower" {
			t.add(s, "term", t.freeVote(term)...)
		}
		t.setRole(s, "follower")
	}
}

// freeVote returns the field that says that the server has not voted, if its state shows that.
func (t *teller) freeVote(term int) []any {
	if t.now.Kind != "state" && t.now.Kind != "save" || t.termIn(t.now) != term || t.voteIn(t.now) != -1 {
		return nil
	}
	return []any{"vote", -1}
}

func (t *teller) setRole(s *server, role string) {
	if s.role != role {
		s.role = role
		vote := s.number
		if role == "follower" {
			vote = unknown
		}
		t.add(s, "role", "role", role, "vote", vote)
	}
}

// voteIn returns the server that a state has voted for, or -1.
func (t *teller) voteIn(r *record) int {
	if t.vote == "" {
		return unknown
	}
	if vote := r.Fields.get(t.vote); vote >= 0 && vote < t.peers && t.termIn(r) > 0 {
		return vote
	}
	return -1
}

func (t *teller) start(r *record) {
	t.peers = max(t.peers, r.Peers)
	s, kind := t.servers[r.node], "restart"
	if s == nil {
		s, kind = &server{number: r.node, name: serverName(r.Server), snapshots: map[int]int{}}, "start"
		t.servers[r.node] = s
	}
	before := s.state
	s.started, s.active, s.entered, s.beats = r.Time, r, termEntry{}, heartbeats{}
	delete(t.elections, s.number)
	for follower := 0; follower < t.peers; follower++ {
		delete(t.raised, link{s.number, follower})
	}
	s.role, s.commit, s.applied, s.waiting, s.handling, s.state = "follower", 0, 0, nil, nil, r
	if t.term != "" {
		s.term = t.termIn(r)
	}
	fields := []any{"role", "follower", "vote", t.voteIn(r)}
	if kind == "start" {
		fields = append(fields, "first_server", 0)
	}
	if t.commit != "" && r.Fields.get(t.commit) <= 0 {
		fields = append(fields, "commit", 0, "applied", 0)
	}
	if t.log != nil {
		s.log = t.logIn(s, r)
		fields = append(fields, "last", s.log.last(), "entries", s.log.entries)
	}
	t.add(s, kind, fields...)
	if kind == "restart" {
		t.checkRestart(s, before, r)
	}
	s.savedVote, s.unsaved, s.snapshot.unsaved = [2]int{t.termIn(r), t.voteIn(r)}, unsaved{}, nil
}

// settle tells the saves and applies that happened inside the lock, now that the state is known.
// Only the last save counts: an earlier one may have a new term with the old vote.
func (t *teller) settle(s *server) {
	for _, r := range s.waiting {
		if r == s.save {
			t.checkSavedSnapshot(s, r)
		}
		first := len(t.events)
		if r.Kind == "apply" {
			t.apply(s, r)
		} else if r == s.save && t.vote != "" && t.log != nil {
			// The server may have appended more after it saved.
			last := s.log.last() - max(0, len(s.state.whole)-r.Count)
			if t.log.first(r.Fields) != t.log.first(s.state.Fields) || t.log.stored && r.Count > len(s.state.whole) {
				last = s.log.last()
			}
			id := t.add(s, "durable", "last", last, "stored_term", t.termIn(r), "stored_vote", t.voteIn(r))
			t.setSource(id, clue{stack: r.Stack})
		}
		for i := first; i < len(t.events); i++ {
			t.events[i].moment = r
		}
	}
	s.waiting = nil
}

func (t *teller) apply(s *server, r *record) {
	d, ok := deliveryOf(r)
	if ok && !d.snapshot {
		t.checkDelivered(s, d.index, r)
	}
	if ok {
		s.settled = max(s.settled, d.index)
	}
	switch {
	case !ok || t.commit == "":
	case d.snapshot && d.index > s.applied:
		t.install(s, d.index, d.term)
		if s.applied = d.index; valueOf(s.state.Fields, appliedName) >= s.snapshot.end {
			s.snapshot.lagging = nil
		}
		t.add(s, "note", "applied", d.index, "commit", s.commit, "reason", "the service takes the snapshot")
	case d.snapshot && d.index < s.applied:
		t.suspect(t.mistakeAt(r, snapshots, clue{handler: snapshotHandler}, "%s sends a snapshot up to entry %d to applyCh, after it has applied entry %d; "+
			"ignore a snapshot that ends at or before your commit index (§7)", s.name, d.index, s.applied))
	case !d.snapshot && d.index <= s.commit:
		e, held := s.log.at(d.index)
		if !held {
			e = t.committed[d.index].entry
		}
		s.applied = d.index
		t.add(s, "apply", "applied", d.index, "entries", []entry{{e.Term, d.index, r.Text}})
	}
}
