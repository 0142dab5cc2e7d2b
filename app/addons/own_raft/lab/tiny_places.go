package main

// Finds the lines for a clue about TinyKV. All of them have run in the clue's turn.

import (
	"cmp"
	"fmt"
	"go/ast"
	"path/filepath"
	"regexp"
	"slices"
)

// Evidence is what a turn shows about a clue.
type evidence struct {
	route
	lines  []codeLine
	did    string // what those lines have done
	guess  bool
	writer codeLine // the one of them that has changed the value, if any
}

// isAboutTurn is false for a clue that has its own stack and asks for nothing else.
func (c clue) isAboutTurn() bool {
	return c.at != nil && c.at.turn != nil && (len(c.stack) == 0 || c.field != "" || c.builds != "" || c.counts || c.answers || c.reads != "")
}

func (lab *folder) evidenceFor(c clue) evidence {
	u := c.at.turn
	w := lab.routeIn(cmp.Or(u.end, u.lastWrite))
	switch {
	case c.builds != "":
		return lab.builderIn(c.at, regexp.MustCompile(c.builds))
	case c.fills != "":
		return w.fillerOfReady(u, regexp.MustCompile(c.fills))
	case c.omits != "":
		return w.unbuilt(u, c.omits)
	case c.counts:
		c.field = "^state$"
	case c.field == "":
		return w.omission(u, "", nil)
	}
	field := regexp.MustCompile(c.field)
	if u.work == "start" {
		return w.firstValue(field, c.misses)
	}
	if c.skips {
		return w.omission(u, "the write", assigns(field))
	}
	if r := writeFor(c, field); r != nil {
		return lab.writerIn(r, field, c.misses)
	}
	// A statement that writes the old value again changes nothing, and so has no record.
	if s := w.last(func(s *site) bool { return w.writesPeer(s, field) }); s != nil && !c.counts {
		return evidence{route: w, lines: w.withSources(s.valueFor(field)), did: "wrote the value, which stayed as it was"}
	}
	advance := w.first(func(s *site) bool { return s.function.Name.Name == "Advance" })
	if advance != nil && slices.ContainsFunc([]string{"applied", "stabled"}, field.MatchString) {
		return evidence{route: w, lines: []codeLine{cmp.Or(w.skipped(advance, assigns(field)), advance.whole())}, did: "ran, and nothing wrote the value", guess: true}
	}
	return w.omission(u, "the write", assigns(field))
}

func (s *site) valueFor(field *regexp.Regexp) codeLine {
	if value := assigned(s.node, isNamed(field)); value != nil {
		return codeLine{s, value}
	}
	return s.whole()
}

func assigns(field *regexp.Regexp) func(ast.Node) bool {
	return func(node ast.Node) bool {
		statement, ok := node.(ast.Stmt)
		return ok && mayWrite(statement) && assigned(node, isNamed(field)) != nil
	}
}

// setsType reports whether a node gives this type to a message.
func setsType(node ast.Node, name string) bool {
	isIt := func(e ast.Expr) bool { return lastName(e) == name }
	switch node := node.(type) {
	case *ast.KeyValueExpr:
		return isIt(node.Value)
	case *ast.AssignStmt:
		return slices.ContainsFunc(node.Rhs, isIt)
	case *ast.CallExpr:
		return slices.ContainsFunc(node.Args, isIt)
	}
	return false
}

// writeFor returns the last change of the field in the clue's turn, or nil. For a truncation it is the first.
func writeFor(c clue, field *regexp.Regexp) (found *record) {
	if c.at.Kind == "wrote" {
		return c.at
	}
	for _, w := range c.at.turn.writes {
		if w.fits(field) && (found == nil || !c.cuts) {
			found = w.by
		}
	}
	return found
}

// writerIn names the caller first if a helper has only done what it was told.
func (lab *folder) writerIn(r *record, field *regexp.Regexp, misses bool) evidence {
	e := evidence{route: lab.routeIn(r), did: "wrote the value"}
	if r.ID < 0 {
		return e
	}
	s := &lab.sites[r.ID]
	callers := slices.DeleteFunc(lab.framesOf(r.Stack), func(frame *site) bool { return frame.function == s.function })
	// During a call, another goroutine may have made the change.
	_, isCall := s.node.(*ast.ExprStmt)
	e.writer, e.guess = s.valueFor(field), isCall && !mentions(s.node, "delete", "copy", "clear")
	if e.lines = e.withSources(e.writer); misses {
		e.lines, e.did = e.lines[:1], "changed a related value; either that change is wrong, or another must go with it"
	}
	if field.MatchString("vote") {
		e.lines = append(e.lines[:1], e.lastVerdict(func(other *site) bool { return other.function == s.function })...)
	}
	decider := slices.IndexFunc(callers, func(frame *site) bool { return !decidesNothing(frame.function) })
	switch {
	case decider < 0 || parameterOf(s.function, "Message") != "" || filepath.Dir(callers[decider].file) != filepath.Dir(s.file):
	case decidesNothing(s.function) && !misses && isCopy(e.lines[0].part):
		e.lines, e.did = slices.Insert(e.lines, 0, callers[decider].whole()), "called the second, which wrote the value"
	default:
		e.lines = append(e.lines, callers[decider].whole())
	}
	return e
}

// isCopy reports whether a value is written as it is, without any computing.
func isCopy(value ast.Node) bool {
	switch value.(type) {
	case *ast.Ident, *ast.BasicLit:
		return true
	}
	return false
}

// firstValue searches the statements that have made the RawNode. If the value `misses` something, a skipped write comes first.
func (w route) firstValue(field *regexp.Regexp, misses bool) evidence {
	e := evidence{route: w, did: "wrote the value"}
	var value codeLine
	w.last(func(s *site) bool {
		eachOwn(s.node, func(literal *ast.CompositeLit) {
			if part := keyIn(literal, field); part != nil {
				value = codeLine{s, part}
			}
		})
		if slices.ContainsFunc(s.fields, field.MatchString) {
			value = s.valueFor(field)
		}
		return value.site != nil
	})
	if e.lines, e.writer = w.withSources(value), value; len(w.sites) == 0 || value.site != nil && !misses {
		return e
	}
	maker := cmp.Or(w.first(func(s *site) bool { return resultOf(s.function) == "Raft" }), w.sites[0])
	if value.site != nil {
		maker = w.siteOf(value.function)
	}
	if skip := w.skipped(maker, assigns(field)); skip.site != nil {
		e.lines, e.did = slices.Insert(e.lines, 0, skip), "skipped the write"
	} else if value.site == nil {
		e.lines, e.did = []codeLine{maker.whole()}, "led into the code that made the peer, and nothing there wrote the value"
		e.guess = true // its caller may have passed too little
		if log := w.first(func(s *site) bool { return resultOf(s.function) == "RaftLog" }); log != nil && !slices.ContainsFunc([]string{"prs", "vote", "term"}, field.MatchString) {
			e.lines = append(e.lines, log.whole())
		}
	}
	return e
}

func (lab *folder) builderIn(r *record, field *regexp.Regexp) evidence {
	w, frames := lab.routeIn(r), lab.framesOf(r.Stack)
	line := w.filler("Message", field, func(s *site) bool {
		onStack := slices.ContainsFunc(frames, func(frame *site) bool { return frame.function == s.function })
		return (onStack || resultOf(s.function) == "Message") && w.order[s.node] > w.order[s.function]
	})
	if line.site == nil && len(frames) > 0 {
		line = frames[0].whole()
	}
	lines := w.withSources(line)
	if field.MatchString("reject") && len(lines) > 0 {
		choice := lines[len(lines)-1]
		if test, ok := conditionAround(choice.function, choice.node).(*ast.IfStmt); ok {
			choice = codeLine{cmp.Or(w.siteOf(test), choice.site), test}
		}
		verdict := w.lastVerdict(func(s *site) bool { return s.function == choice.function })
		return evidence{route: w, lines: append([]codeLine{choice}, verdict...), did: "chose the answer"}
	}
	if len(lines) > 1 && isCopy(line.part) { // the next line has chosen the value
		lines[0], lines[1] = lines[1], lines[0]
		return evidence{route: w, lines: lines, did: "chose the value for the message"}
	}
	if own := slices.IndexFunc(frames, func(frame *site) bool { return frame.function == line.function }); own >= 0 && own+1 < len(frames) && decidesNothing(line.function) {
		lines = append(lines, frames[own+1].whole())
	}
	return evidence{route: w, lines: lines, did: "built the message"}
}

func makesReady(s *site) bool { return resultOf(s.function) == "Ready" }

func (w route) fillerOfReady(u *peerTurn, part *regexp.Regexp) evidence {
	entry := w.first(makesReady)
	if entry == nil {
		if asked := w.last(func(s *site) bool { return s.function.Name.Name == "HasReady" }); asked != nil {
			return evidence{route: w, lines: []codeLine{asked.whole()}, did: "ended HasReady, and no Ready was taken"}
		}
		return w.omission(u, "", nil)
	}
	line := cmp.Or(w.filler("Ready", part, makesReady), w.exitOf(entry.function).whole())
	literal, isLiteral := line.part.(*ast.CompositeLit)
	if _, isValue := line.part.(ast.Expr); !isValue || isLiteral && (lastName(literal.Type) == "Ready" || len(literal.Elts) == 0) {
		if skip := w.skipped(entry, assigns(part)); skip.site != nil {
			return evidence{route: w, lines: append([]codeLine{skip}, w.withSources(line)...), did: "skipped that part of the Ready"}
		}
	}
	return evidence{route: w, lines: w.withSources(line), did: "filled the Ready"}
}

// handlerOf returns where the work of a turn was really done, or nil.
func (w route) handlerOf(u *peerTurn) *site {
	inRaft := func(s *site) bool { return filepath.Dir(s.file) == w.lab.path(w.lab.raft) }
	caseFor := func(types ...string) *site {
		return w.last(func(s *site) bool { return inRaft(s) && s.isCase() && mentions(s.node, types...) })
	}
	switch own := caseFor("MessageType_MsgHup", "MessageType_MsgBeat", "MessageType_MsgPropose"); {
	case u.got == nil && u.work != "ready" && own != nil:
		return w.handlerInCase(own)
	case u.got != nil:
		// Step may run again within the turn, for a message of the peer's own. So the case for this type is the better start.
		if s := caseFor("MessageType_" + u.work); s != nil {
			return w.handlerInCase(s)
		}
		if entry := w.first(func(s *site) bool { return s.isEntry() && inRaft(s) && parameterOf(s.function, "Message") != "" }); entry != nil {
			return w.handlerFrom(entry)
		}
		return nil
	case u.work == "tick":
		if s := cmp.Or(w.first(func(s *site) bool { return inRaft(s) && len(s.fields) > 0 }), w.first(func(s *site) bool { return s.function.Name.Name == "tick" }), w.first(inRaft)); s != nil {
			return w.siteOf(s.function)
		}
	case u.work == "request":
		if entry := w.first(func(s *site) bool { return parameterOf(s.function, "Callback") != "" }); entry != nil {
			return entry
		}
	}
	return w.first((*site).isEntry)
}

// unbuilt explains why a turn has built no message of a type. A function that could have built it is nearest to the reason.
func (w route) unbuilt(u *peerTurn, kind string) evidence {
	wanted := func(node ast.Node) bool { return setsType(node, kind) }
	made := w.last(func(s *site) (makes bool) {
		eachOwn(s.node, func(node ast.Node) { makes = makes || wanted(node) })
		return makes
	})
	if made != nil && !slices.ContainsFunc(u.built, func(d *draft) bool { return "MessageType_"+d.method == kind }) {
		end := w.last(func(s *site) bool { return s.function == made.function })
		return evidence{route: w, lines: []codeLine{end.whole()}, did: "ended the function that began the message, which was never queued"}
	}
	if nearest := w.last(func(s *site) bool {
		return s.isEntry() && contains(s.node, wanted) && parameterOf(s.function, "Message") == ""
	}); nearest != nil {
		if skip := w.skipped(nearest, wanted); skip.site != nil {
			return evidence{route: w, lines: []codeLine{skip}, did: "skipped the message"}
		}
	}
	return w.omission(u, "the message", wanted)
}

// omission names the condition that has skipped a wanted statement, and the code that has handled the turn.
func (w route) omission(u *peerTurn, what string, wanted func(ast.Node) bool) evidence {
	handler := w.handlerOf(u)
	if handler == nil {
		dropped := w.last(func(s *site) bool {
			_, returns := s.node.(*ast.ReturnStmt)
			return returns
		})
		return evidence{route: w, lines: w.withSources(dropped.whole()), did: "dropped the message before it reached your Raft", guess: true}
	}
	if wanted != nil {
		if skip := w.skipped(handler, wanted); skip.site != nil {
			// A Ready has many jobs, and a distant function has its own. Their conditions may skip such a step for a good reason.
			isFar := skip.function != handler.function && !calls(handler.function, skip.function.Name.Name)
			return evidence{route: w, lines: slices.Concat([]codeLine{skip}, w.lastVerdict(func(s *site) bool { return s.node == skip.part }), []codeLine{handler.whole()}), did: "skipped " + what, guess: u.work == "ready" || isFar}
		}
	}
	// No statement shows where the step belongs. It may as well be missing in Step, or in another function that has run and knows it.
	e := evidence{route: w, lines: []codeLine{handler.whole()}, did: "led into the code that dealt with it", guess: true}
	for i := len(w.sites) - 1; i >= 0 && wanted != nil; i-- {
		if s := w.sites[i]; s.isEntry() && s.function != handler.function && contains(s.node, wanted) {
			e.lines = append(e.lines, cmp.Or(w.skipped(s, wanted), s.whole()))
		}
	}
	return e
}

func (lab *folder) placeOfLine(line codeLine) string {
	return fmt.Sprintf("%s (%s)", lab.place(line.file, line.set.PositionFor(line.part.Pos(), false).Line), line.function.Name.Name)
}

func (lab *folder) locateInTurn(c clue) (l location) {
	e, u := lab.evidenceFor(c), c.at.turn
	for i, line := range e.lines {
		if !slices.ContainsFunc(e.lines[:i], func(earlier codeLine) bool { return earlier.function == line.function }) {
			l.places = append(l.places, lab.placeOfLine(line))
		}
	}
	subject := "the first line"
	if len(l.places) == 1 {
		subject = "this line"
	}
	l.guess, l.basis = e.guess, fmt.Sprintf("when %s %s at %.3f s, %s %s", u.peer.name, u.occasion(), seconds(c.at.Time), subject, e.did)
	return l
}

// momentInTurn returns a record for the first line of a clue.
func (lab *folder) momentInTurn(c clue) *record {
	e := lab.evidenceFor(c)
	if len(e.lines) == 0 || c.at.Steps == 0 || e.steps[e.lines[0].site] == 0 {
		return c.at
	}
	first := e.lines[0].site
	step := e.steps[first]
	if first.isCase() || first.isEntry() {
		step++ // these have no step of their own
	}
	return &record{Time: c.at.Time, Goroutine: c.at.Goroutine, Step: step, Steps: step}
}
