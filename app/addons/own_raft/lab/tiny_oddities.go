package main

// Notes the values and messages of TinyKV that are out of place. Correct code may have some of them, so an
// oddity is never a finding. It is the possible cause of a failure whose lines depend on it.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
)

type oddity struct {
	*mistake
	key    string // the same as long as it lasts
	field  string // the plain name that a line must depend on; empty: any line may suffer
	passes bool   // correct code may have it until the next Ready
}

// An oddityCheck looks at a peer after one turn.
type oddityCheck struct {
	*tinyTeller
	u     *peerTurn
	found []*oddity
}

// note keeps the oddity that the peer has had before, if any. A new one is blamed on the write of `path`, or else on
// the change of the log that has left that value behind.
func (k *oddityCheck) note(about topic, path, format string, args ...any) *oddity {
	p := k.u.peer
	if i := slices.IndexFunc(p.odd, func(o *oddity) bool { return o.key == path+format }); i >= 0 {
		k.found = append(k.found, p.odd[i])
		return p.odd[i]
	}
	where := p.values[path].clue()
	if other := cmp.Or(k.u.wrote("entries.first"), k.u.wrote("entries.len"), k.u.wrote(pendingPath), k.u.wrote("State")); other != nil && k.u.wrote(path) == nil {
		where = besideWrite(*other)
	} else if k.u.wrote(path) == nil { // it was right when it was written
		where.guess = true
	}
	if (path == "applied" || path == "stabled") && k.u.wrote(path) == nil && p.values[path].by.turn.work == "start" && k.u.work == "ready" {
		where = k.u.clue(exactly(path))
	}
	o := &oddity{mistake: k.mistakeNow(about, where, "%s "+format, append([]any{p.name}, args...)...), key: path + format, field: partsOfPath(path)[0]}
	k.found = append(k.found, o)
	return o
}

const pendingPath, truncatedPath = "pendingSnapshot.Metadata.Index", "applyState.TruncatedState.Index"

func (t *tinyTeller) findOddities(u *peerTurn) {
	if len(u.writes) == 0 {
		return
	}
	p, k := u.peer, oddityCheck{tinyTeller: t, u: u}
	floor := max(p.value(truncatedPath), p.value(pendingPath))
	if p.value("Prs.len") == 0 && floor > 0 {
		o := k.note(noElection, "Prs.len", knowsNoMembers)
		o.field, o.clue.misses = "", o.clue.misses || u.work == "start"
	}
	if floor != unknown && p.value("entries.len") != unknown {
		last := max(floor, p.value("entries.last"))
		if p.value("entries.len") == 0 && p.value(pendingPath) == unknown { // the stored entries may be on the disk alone
			last = max(last, p.value("raftState.LastIndex"))
		}
		k.checkIndexes(floor, last)
		k.checkOffsets()
		k.checkProgressValues(last)
		if u.end != nil {
			k.checkConflict()
			k.checkDrafts()
		}
	}
	p.odd, u.odd = k.found, joined(u.odd, k.found...)
}

const knowsNoMembers = "knows no members, because its Prs is empty; take them from the ConfState of the storage, or of a snapshot"

func (k *oddityCheck) checkIndexes(floor, last int) {
	p := k.u.peer
	for _, path := range []string{"committed", "applied", "stabled"} {
		switch value := p.value(path); {
		case value == unknown:
		case value > last || value < 0:
			k.note(wrongLog, path, "has %s = %d, but its log ends at entry %d", path, uint64(value), last)
		case value < floor:
			k.note(snapshots, path, "has %s = %d, but its log begins after entry %d", path, value, floor).passes = true
		case path == "committed" && value < p.commit:
			k.note(wrongCommit, path, "lowers committed from %d to %d; it only rises (figure 2)", p.commit, value)
		case path == "applied" && value > p.value("committed") && p.value("committed") >= max(floor, p.commit):
			k.note(applying, path, "has applied = %d, but has committed only up to entry %d", value, p.value("committed"))
		}
	}
	switch count, first, end := p.value("entries.len"), p.value("entries.first"), p.value("entries.last"); {
	case first <= 0: // none, or a placeholder without an index
	case end-first+1 != count:
		k.note(wrongLog, "entries.len", "holds %d entries from index %d to index %d, so some are missing or doubled", count, first, end).field = ""
	case end < floor:
		k.note(snapshots, "entries.len", "keeps the entries %d to %d, although its snapshot ends at entry %d", first, end, floor).passes = true
	case first > floor+1:
		k.note(snapshots, "entries.first", "holds entries from index %d on, but has compacted its log only up to entry %d", first, floor).passes = true
	}
}

var offsetName = regexp.MustCompile(`(?i)^\w*(first|offset|dummy|start|base)\w*$`)

// An offsetGuess is about a field of the student's that seems to say where the entries begin.
type offsetGuess struct {
	path     string
	distance int // from the first entry's index, when the log first had one
}

func (k *oddityCheck) checkOffsets() {
	p := k.u.peer
	first := p.value("entries.first")
	if first <= 0 {
		return
	}
	if k.offsets == nil {
		k.offsets = []offsetGuess{}
		for _, path := range p.paths {
			if distance := first - p.value(path); offsetName.MatchString(path) && (distance == 0 || distance == 1) {
				k.offsets = append(k.offsets, offsetGuess{path, distance})
			}
		}
	}
	for _, g := range k.offsets {
		if value := p.value(g.path); first-value != g.distance {
			k.note(wrongLog, g.path, "has %s = %d, but its entries begin at index %d; earlier in the run, that would have meant %d", g.path, value, first, first-g.distance).passes = true
		}
	}
}

func (k *oddityCheck) checkProgressValues(last int) {
	p := k.u.peer
	for _, id := range p.voters {
		other := k.byID[id]
		if p.role != "leader" || other == nil || other == p {
			continue
		}
		matchPath, nextPath := k.progressPaths(id)
		if next := p.value(nextPath); next != unknown && (next < 1 || next > last+1) {
			k.note(slowSearch, nextPath, "has Next = %d for %s, outside its log, which ends at entry %d", uint64(next), other.name, last).passes = true
		}
		match := p.value(matchPath)
		if e, held := p.log.at(match); match > last || match > other.log.last() || held && !other.log.covers(match, e.Term) {
			o := k.note(noMajority, matchPath, "has Match = %d for %s, which lacks the leader's entry at that index", match, other.name)
			if got := k.u.got; o.at == k.now && got != nil && got.odd != nil {
				o.mistake = got.odd.mistake
			}
		}
	}
}

// checkConflict finds replaced entries that no Ready will hand to the storage. That lasts for the peer's life.
func (k *oddityCheck) checkConflict() {
	const words = "replaces entry %d, but leaves stabled at %d; lower it, or the new entry is never saved"
	p := k.u.peer
	stabled := p.value("stabled")
	old, had := p.oldLog.at(stabled)
	now, has := p.log.at(stabled)
	if had && has && old.Term != now.Term || slices.ContainsFunc(p.odd, func(o *oddity) bool { return o.key == "stabled"+words }) {
		k.note(lostEntry, "stabled", words, stabled, stabled).field = ""
	}
}

// checkDrafts compares the messages of a turn with the logs.
func (k *oddityCheck) checkDrafts() {
	p := k.u.peer
	for _, d := range k.u.built {
		if field, what := k.faultOf(p, d); what != "" {
			d.odd = &oddity{mistake: k.mistakeNow(wrongRequest, d.clue("^"+field+"$"), "%s builds %s for peer %d %s", p.name, d.method, d.to, what)}
			// Many solutions do not read these two in every message.
			if d.odd.rule += field; field == "term" || field == "commit" {
				d.odd.field = field
			}
		}
	}
}

// faultOf returns the field of a message that is wrong, and the end of a sentence.
func (k *oddityCheck) faultOf(p *peer, d *draft) (field, what string) {
	kind, to := d.kind(), k.byID[d.to]
	truth, known := k.entryTerm(p, d.index)
	switch {
	case kind == "" || to == nil:
	case d.from != p.id:
		return "from", fmt.Sprintf("with From = %d", d.from)
	case kind == "vote" && p.role == "candidate" && d.index != p.log.last():
		return "index", fmt.Sprintf("with Index = %d, but its log ends at entry %d (§5.4.1)", d.index, p.log.last())
	case (kind == "vote" || kind == "append") && known && d.logTerm != truth:
		return "logterm", fmt.Sprintf("with LogTerm = %d, but entry %d has term %d", d.logTerm, d.index, truth)
	case kind == "append" && len(d.ends) > 0 && (d.ends[0].Index != d.index+1 || d.ends[1].Index != d.index+d.count):
		return "entries", fmt.Sprintf("whose entries should have the indexes %d to %d, but the first has %d, and the last %d", d.index+1, d.index+d.count, d.ends[0].Index, d.ends[1].Index)
	case kind == "snapshot" && d.index == 0:
		return "snapshot", "with an empty snapshot; the storage may not have one ready yet"
	case kind == "heartbeat" && k.lacksEntryOf(to, p, d.commit):
		return "commit", fmt.Sprintf("with Commit = %d, but that peer lacks the entry; send at most its Match, or let it check its log", d.commit)
	case d.term < min(p.term, k.u.end.Fields.get("term")):
		return "term", fmt.Sprintf("with Term = %d, although it is in term %d", d.term, p.term)
	case kind == "append-reply" && d.reject == 0 && d.term == to.term && to.role == "leader" && k.u.got != nil && k.u.got.term == d.term:
		return k.faultOfAcknowledgement(p, to, d)
	}
	return "", ""
}

func (k *oddityCheck) faultOfAcknowledgement(p, leader *peer, d *draft) (field, what string) {
	switch got := k.u.got; {
	case got.kind() == "append" && got.index > p.commit && !p.oldLog.covers(got.index, got.logTerm):
		return "reject", fmt.Sprintf("that accepts entries, although it lacks the previous one, %d of term %d (figure 2)", got.index, got.logTerm)
	case d.index > leader.log.last() || k.lacksEntryOf(p, leader, d.index):
		return "index", fmt.Sprintf("that acknowledges entry %d, although it lacks the leader's entry at that index", d.index)
	case got.kind() != "heartbeat" && d.index < min(got.index+got.count, p.log.last()) && d.index != p.commit:
		return "index", fmt.Sprintf("with Index = %d, although it has accepted all up to entry %d", d.index, got.index+got.count)
	}
	return "", ""
}

// entryTerm also knows the entries that the peer has compacted.
func (t *tinyTeller) entryTerm(p *peer, index int) (term int, known bool) {
	if e, held := p.log.at(index); held {
		return e.Term, true
	}
	if e, known := t.committed[index]; known && index <= p.commit {
		return e.Term, true
	}
	return p.now.truncatedTerm, index == p.now.truncated && index > 0
}

func (t *tinyTeller) lacksEntryOf(p, leader *peer, index int) bool {
	term, known := t.entryTerm(leader, index)
	return known && !p.log.covers(index, term)
}

// suspectOddities offers those that are left at the end, for a failure that nothing else explains.
func (t *tinyTeller) suspectOddities() {
	for _, p := range t.all {
		for _, o := range p.odd {
			if !o.passes && t.stall == nil && len(t.crashes) == 0 {
				t.suspect(o.mistake)
			}
		}
	}
}

// oddityBehind returns the earliest oddity on which the lines of a turn depend, or nil.
func oddityBehind(u *peerTurn, inputs []string, crashed bool) *mistake {
	var found []*mistake
	for _, o := range u.odd {
		if (o.field == "" || slices.Contains(inputs, o.field)) && (crashed || !o.passes || u.begin.Time-o.time > settlingTime) {
			found = append(found, o.mistake)
		}
	}
	if got := u.got; got != nil && got.odd != nil && (got.odd.field == "" || slices.Contains(inputs, got.odd.field)) {
		found = append(found, got.odd.mistake)
	}
	if len(found) == 0 {
		return nil
	}
	return slices.MinFunc(found, func(a, b *mistake) int { return cmp.Compare(a.time, b.time) })
}

// rootOfMistake goes back from oddity to oddity. It returns nil if nothing odd has led to the mistake.
func (lab *folder) rootOfMistake(m *mistake) (root *mistake) {
	for seen := []*mistake{m}; ; seen = append(seen, m) {
		if m.root != nil {
			root, m = m.root, m.root
		}
		at := cmp.Or(m.clue.at, m.at)
		if at == nil || at.turn == nil {
			return root
		}
		var inputs []string
		if m.clue.isAboutTurn() {
			e := lab.evidenceFor(m.clue)
			inputs = e.inputsOf(e.lines)
		}
		earlier := oddityBehind(at.turn, inputs, false)
		if earlier == nil || slices.Contains(seen, earlier) || earlier.time > m.time {
			return root
		}
		root, m = earlier, earlier
	}
}
