package main

// Turns the flaws that inside/tinykv has found in a peer's memory, Readys and disk into mistakes, and decides
// which of them explains a failed run. Their records are:
//
//	flaw       the check Count of the peer ID has a new result. Method is its weight and its rule, or empty if all is well
//	           again. Text is the sentence. Stack, Log (a pattern of fields) and Held (the batch was never written) say
//	           which line is meant, and To names the course's functions that panic over it
//	unchecked  Text says what is not checked. The checks in List do not fit this solution, and their flaws do not count
//	snapshot   a Ready has a snapshot

import (
	"fmt"
	"go/ast"
	"regexp"
	"slices"
	"strings"
	"time"
)

// What a flaw proves.
const (
	harmful    = "harm"   // entries or data are lost
	onDisk     = "stored" // it does harm if the peer restarts before a later write mends it
	risky      = "risk"   // it may do harm
	outOfOrder = "order"  // only a crash within a Ready would show it, and the tests have none
	onlyHint   = "hint"   // correct code may do the same, so it counts only if the test fails right there
)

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
	m.rule = rule
	// One wrong step often shows in several comparisons. The first is the closest to its cause.
	if i := slices.IndexFunc(t.standing, func(f *flaw) bool { return f.peer == p && f.time == r.Time && f.weight == onDisk }); i >= 0 && weight != onlyHint {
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
	case onDisk, risky:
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

func (t *tinyTeller) flawClue(p *peer, r *record) clue {
	c := clue{stack: t.studentsStack(r.Stack, r.Held), exact: true, at: r}
	if written := t.clueAt(r, r.Log); r.turn != nil && r.Log != "" && writeFor(written, regexp.MustCompile(r.Log)) != nil {
		return written
	}
	return c
}

// fatalFlaw returns the flaw that best explains why a run has failed, or nil. That is a flaw over which the course's code
// has panicked, or else the first after which its peer has applied nothing more.
func (p *player) fatalFlaw(s *retelling, end finding) (m *mistake, certain bool) {
	const (
		sameStep     = int64(100 * time.Millisecond)
		mostSurvived = 2 // a rule that peers have broken more often without harm explains nothing
	)
	survived := func(f *flaw) bool { return f.peer.lastProgress > f.matters+sameStep }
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
		if survived(f) {
			counts[f.rule]++
		}
	}
	for _, f := range s.flaws {
		isOver := f.peer.removed || f.weight == onlyHint && f.mended && s.end > f.matters+sameStep
		if !survived(f) && !isOver && len(f.panicsIn) == 0 && (counts[f.rule] <= mostSurvived || f.weight != onlyHint) {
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

func (p *player) reportCoverage(c coverage, out *console) {
	if c.isRead && !c.hasSnapshot && strings.Contains(p.test, "Snapshot") {
		c.unchecked = joined(c.unchecked, "sending and installing snapshots: no peer got one in "+p.test)
	}
	for _, what := range c.unchecked {
		if !slices.Contains(p.tally.LeftOut, what) {
			p.tally.LeftOut = append(p.tally.LeftOut, what)
			printDetail(out, "not checked", what)
		}
	}
}
