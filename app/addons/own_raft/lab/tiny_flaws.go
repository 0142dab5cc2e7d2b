package main

// Turns the flaws that inside/tinykv has found in a peer's memory, Readys and disk into mistakes, and decides
// which of them explains a failed run. Their records are:
//
//	flaw       the check Count of the peer ID has a new result. Method is its weight and its rule, or empty if all is well
//	           again. Text is the sentence. Stack, Log (a path in the peer's memory) and Server (the kind of blame) say
//	           which line is meant, and To names the course's functions that panic over it
//	unchecked  Text says what is not checked. The checks in List do not fit this solution, and their flaws do not count
//	snapshot   a Ready has a snapshot

import (
	"cmp"
	"fmt"
	"go/ast"
	"slices"
	"strings"
	"time"
)

// What a flaw proves.
const (
	harmful    = "harm"    // entries or data are lost
	onDisk     = "stored"  // it does harm if the peer restarts before a later write mends it
	risky      = "risk"    // it may do harm
	dormant    = "dormant" // it may do harm, but only after a restart or in a snapshot
	outOfOrder = "order"   // only a crash within a Ready would show it, and the tests have none
	// The others are no findings, because correct code may do the same. They count only if the test fails.
	onlyHint    = "hint"    // it must fail right there
	lastingHint = "lasting" // it may also fail later, while the flaw lasts
	restartHint = "restart" // it must fail at a restart with the flaw
)

// Kinds of blame. Without one, the line has produced the wrong value.
const (
	neverWritten = "unflushed" // the line has filled a batch, and the batch's owner has not written it
	omitted      = "omitted"   // a statement is missing, so the line is a guess
	oneSided     = "one-sided" // only one of two peers has made this write; List has the other peer and their applied index
	fillsReady   = "fills"     // the line that fills this part of the Ready is meant
)

const appliedIndexPath = "applyState.AppliedIndex"

// No test can fail for a mistake of this topic.
const writeOrder topic = "order of writes"

type flaw struct {
	*mistake
	peer     *peer
	check    int
	weight   string
	panicsIn []string
	matters  int64 // when it appeared, or when its peer last stopped with it
	mended   bool
}

type flawBook struct {
	sourceOnce func() source
	withdrawn  []int // checks
	standing   []*flaw
	parting    parting
	appliedIn  map[[2]int]*peerTurn // by a peer's id and applied index
	hasBadDisk bool                 // some flaw may explain what a restarted peer has lost
}

// noteUnchecked reads ahead, because a solution's style may show only after its first flaw.
func (t *tinyTeller) noteUnchecked(records []record) {
	for i := 0; i < len(records) && records[i].Kind != "cleanup"; i++ {
		if r := &records[i]; r.Kind == "unchecked" {
			t.unchecked, t.withdrawn = joined(t.unchecked, r.Text), joined(t.withdrawn, r.List...)
		}
	}
}

func (t *tinyTeller) tellFlaw(r *record) {
	p := t.peerOf(r.ID)
	t.standing = slices.DeleteFunc(t.standing, func(f *flaw) bool {
		f.mended = f.peer == p && f.check == r.Count
		return f.mended
	})
	weight, rule, _ := strings.Cut(r.Method, " ")
	if weight == "" || slices.Contains(t.withdrawn, r.Count) {
		return
	}
	m := t.mistakeNow(topic(fmt.Sprint("storage ", r.Count)), t.flawClue(p, r), "%s %s", p.name, r.Text)
	if m.rule = rule; r.Server == oneSided {
		t.parting = parting{m, r.turn, t.appliedIn[[2]int(r.List)]}
	}
	// One wrong step often shows in several comparisons. The first is the closest to its cause.
	if i := slices.IndexFunc(t.standing, func(f *flaw) bool { return f.peer == p && f.time == r.Time && f.weight == onDisk }); i >= 0 && (weight == onDisk || weight == risky || weight == dormant) {
		m = t.standing[i].mistake
	}
	f := t.addFlaw(p, weight, m)
	f.check, f.panicsIn, t.standing = r.Count, strings.Fields(r.To), append(t.standing, f)
}

func (t *tinyTeller) addFlaw(p *peer, weight string, m *mistake) *flaw {
	f := &flaw{mistake: m, peer: p, weight: weight, matters: m.time}
	switch weight {
	case harmful:
		t.keep(m)
	case outOfOrder:
		m.topic = writeOrder
		t.keepRisk(m)
		return f
	case onDisk, risky, dormant:
		t.hasBadDisk = t.hasBadDisk || m.topic != wrongAnswer
		t.keepRisk(m)
	}
	if t.detailed {
		t.flaws = append(t.flaws, f)
	}
	return f
}

// stopWithFlaws is called when the test stops a peer's store. The peer's next life starts from that disk.
func (t *tinyTeller) stopWithFlaws(p *peer) {
	t.standing = slices.DeleteFunc(t.standing, func(f *flaw) bool {
		if f.peer != p {
			return false
		}
		if f.matters = t.now.Time; f.weight == onDisk {
			t.keep(f.mistake)
		}
		return true
	})
}

// The course's own functions in the student's files. They only do what their callers have decided.
var coursesHelpers = []string{"ClearMeta", "clearMeta", "ScheduleCompactLog", "Send", "sendRaftMessage"}

func takesBatch(f *ast.FuncDecl) bool {
	return slices.ContainsFunc(f.Type.Params.List, func(p *ast.Field) bool { return typeWithoutPackage(p.Type) == "*WriteBatch" })
}

// studentsStack begins at the student's own line. For a batch that was never written, that is a line of the batch's owner.
func (t *tinyTeller) studentsStack(stack []spot, unflushed bool) []spot {
	for i, at := range stack {
		if f := t.sourceOnce().functionAt(at); f != nil && !slices.Contains(coursesHelpers, f.Name.Name) && !(unflushed && takesBatch(f)) {
			return stack[i:]
		}
	}
	return nil
}

// lastWriteOf returns the last change to a value of the peer, or to any part of it.
func (p *peer) lastWriteOf(path string) valueWrite {
	return p.lastWriteThat(func(w valueWrite) bool { return w.path == path || strings.HasPrefix(w.path, path+".") })
}

func (t *tinyTeller) flawClue(p *peer, r *record) clue {
	if r.Server == fillsReady {
		return readyClue(r, r.Log)
	}
	stack := t.studentsStack(r.Stack, r.Server == neverWritten)
	if w := p.lastWriteOf(r.Log); w.by != nil && (len(stack) == 0 || w.by.turn == r.turn) {
		c := w.clue()
		c.guess = r.Server == omitted && len(stack) == 0
		return c
	}
	if len(stack) == 0 {
		return clue{}
	}
	c := clue{stack: stack, exact: true, at: r, guess: r.Server == omitted}
	if r.Server == neverWritten {
		c.beside = &clue{stack: t.studentsStack(r.Stack, false), exact: true}
	} else if len(stack) > 1 {
		c.beside = &clue{stack: stack[1:], exact: true}
	}
	if c.guess && r.Log != "" {
		c.stack = []spot{cmp.Or(t.assignmentOn(stack, plain(r.Log)), stack[0])}
	}
	return c
}

// assignmentOn finds a statement that should have set the field, in the functions of a stack.
func (t *tinyTeller) assignmentOn(stack []spot, field string) spot {
	for _, at := range stack {
		for _, s := range t.sites {
			if slices.Contains(s.fields, field) && t.sourceOnce().functionAt(s.spot) == t.sourceOnce().functionAt(at) {
				return s.spot
			}
		}
	}
	return spot{}
}

// A wrong vote or count fails a test only through one of its consequences.
var (
	wrongDecisions = []topic{secondVote, lostVote, olderLog, lateVote, lateReply, noMajority, olderTerm}
	consequences   = []topic{twoLeaders, truncation, wrongCommit}
)

// A peer that applies an entry after this time has got over a flaw.
const sameTurn = int64(100 * time.Millisecond)

func (f *flaw) isSurvived() bool { return f.peer.lastProgress > f.matters+sameTurn }
func (f *flaw) isProven() bool   { return f.gravity >= risk }

// isSurvivedRestart reports whether a peer has restarted with this mistake on its disk, and nothing is known to be lost.
func (s *retelling) isSurvivedRestart(m *mistake) bool {
	return slices.ContainsFunc(s.flaws, func(f *flaw) bool { return f.mistake == m && f.weight == onDisk }) &&
		!slices.ContainsFunc(s.flaws, func(f *flaw) bool { return f.weight == harmful || f.rule == m.rule && !f.isSurvived() }) &&
		!slices.ContainsFunc(s.harms, func(other *mistake) bool { return other.topic == lostEntry })
}

// setAsideHarmless lets such mistakes and wrong decisions count as risks, if the run shows no consequence. Real code often has
// several mistakes, and these must not hide the one that has failed the test.
func (s *retelling) setAsideHarmless() {
	if s.lostCommit || slices.ContainsFunc(s.harms, func(m *mistake) bool { return slices.Contains(consequences, m.topic) }) {
		return
	}
	for s.mistake != nil && (slices.Contains(wrongDecisions, s.mistake.topic) || s.isSurvivedRestart(s.mistake)) {
		first := s.mistake
		s.harms = slices.DeleteFunc(s.harms, func(m *mistake) bool { return m.rule == first.rule })
		s.mistake, first.gravity = nil, risk
		if s.keepRisk(first); len(s.harms) > 0 {
			s.keep(s.harms[0])
		}
	}
}

// fatalFlaw returns the flaw that best explains why a run has failed, or nil. That is a flaw over which the course's code
// has panicked, or else the first after which its peer has applied nothing more. If the end of the run shows no
// certain line, the first flaw that has lasted until then will do.
func (p *player) fatalFlaw(s *retelling, end finding) (m *mistake, certain bool) {
	const mostSurvived = 2 // a hint that peers have got over more often explains nothing
	counts, crashed := map[string]int{}, ""
	if len(s.flaws) > 0 && len(end.stack) > 0 {
		if f := p.lab.source().functionAt(end.stack[0]); f != nil {
			crashed = f.Name.Name
		}
	}
	for _, f := range s.flaws {
		if !f.mended && slices.Contains(f.panicsIn, crashed) {
			return f.mistake, true
		}
		if f.isSurvived() {
			counts[f.rule]++
		}
	}
	for _, f := range s.flaws {
		isHarmless := counts[f.rule] > mostSurvived || f.mended && s.end > f.matters+sameTurn || f.weight == restartHint && f.matters == f.time || len(f.panicsIn) > 0
		if !f.isSurvived() && !f.peer.removed && f.weight != dormant && (f.isProven() || !isHarmless) {
			return f.mistake, false
		}
	}
	for _, f := range s.flaws {
		sleeps := f.weight == dormant && f.matters == f.time && !s.hasSnapshot && !p.testsSnapshots()
		// Without a saved AppliedIndex, the snapshot for which the test waits is never made.
		withholdsSnapshot := f.weight == dormant && f.at.Log == appliedIndexPath && end.mistake != nil && p.testsSnapshots() && !s.hasSnapshot
		if (len(end.places) == 0 || end.guess || withholdsSnapshot) && !sleeps && !f.mended && (f.isProven() || f.weight == lastingHint) {
			return f.mistake, false
		}
	}
	return nil, false
}

// coverage says what the passing seeds of one test could not show.
type coverage struct {
	unchecked           []string
	isRead, hasSnapshot bool
}

func (c *coverage) include(other coverage) {
	c.unchecked, c.isRead, c.hasSnapshot = joined(c.unchecked, other.unchecked...), c.isRead || other.isRead, c.hasSnapshot || other.hasSnapshot
}

func (p *player) testsSnapshots() bool { return strings.Contains(p.test, "Snapshot") }

func (p *player) reportCoverage(c coverage, out *console) {
	if c.isRead && !c.hasSnapshot && p.testsSnapshots() {
		c.unchecked = joined(c.unchecked, "sending and installing snapshots: no peer got one in "+p.test)
	}
	for _, what := range c.unchecked {
		if !slices.Contains(p.tally.LeftOut, what) {
			p.tally.LeftOut = append(p.tally.LeftOut, what)
			printDetail(out, "not checked", what)
		}
	}
}
