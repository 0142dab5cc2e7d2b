package main

// Turns what the run knows about a mistake into lines of the student's source.

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

// A clue points into the source. Its parts are tried from the top down.
type clue struct {
	lost     lostField // it was lost in a restart
	builds   string    // a pattern of fields; the line that gives one to a request is meant
	request  string    // the kind of that request
	counts   bool      // the comparison with half of the servers is meant
	applies  bool      // the sends to applyCh are meant
	reads    string    // a pattern of fields; the lines that read one are meant
	field    string    // a pattern of fields; the lines that write one are meant
	orElse   string    // the same, if the goroutine has not just written `field`
	ran      []*record // the sites that the goroutine has run, the latest last
	cuts     bool      // of those, one that shortens a slice is meant
	misses   bool      // a statement is missing beside that site, so a helper that does several things comes before its caller
	unsaved  bool      // that statement is persist(), which may be the job of the callers
	unshared bool      // that statement is a candidate's vote, which has no place in the helper that frees the vote
	answers  bool      // the code that gets the reply to the stack's call is meant

	// Only in TinyKV. If `at` belongs to a turn, tiny_places.go finds the lines among those that ran in it.
	fills  string // a pattern of fields; the line that gives one to the Ready is meant
	omits  string // a type of message; the reason why none was built is meant
	skips  bool   // the reason why `field` was not written is meant, even if it was written for another purpose
	beside *clue  // its first line is named, too

	guess   bool   // the run does not show that these lines are at fault
	handler string // a pattern of the function's plain name
	stack   []spot // otherwise, where the record was made. Without both, any function is meant
	exact   bool   // the stack's first line is meant, even in a wrapper

	at *record // where a debugger stops, unless a site in `ran` is meant
}

// noClue stands for all clues of a brief record.
var noClue clue

func lastPart(path string) string { return path[strings.LastIndex(path, ".")+1:] }

// A lostField says on which side of a restart a field was lost, as far as the run shows it.
type lostField int

const (
	notLost lostField = iota
	lostSomewhere
	notSaved
	notReadBack
)

// exactly returns a pattern for the last two names of a path. Assigning the outer struct also writes the field.
func exactly(path string) string {
	names := strings.Split(strings.ToLower(strings.ReplaceAll(path, "_", "")), ".")
	return "^(" + strings.Join(names[max(0, len(names)-2):], "|") + ")$"
}

func guessed(c clue) clue {
	c.guess = true
	return c
}

// A location is where a clue points.
type location struct {
	places []string
	guess  bool   // they were found by names in the source, or the run leaves a doubt
	basis  string // what they did in the run; only in TinyKV
}

// guessMark follows guessed lines wherever they are printed.
const guessMark = " (a guess)"

func listPlaces(places []string, guess bool) string {
	if guess && len(places) > 0 {
		return strings.Join(places, ", ") + guessMark
	}
	return strings.Join(places, ", ")
}

func (lab *folder) locate(c clue) (l location) {
	const most = 4
	if c.isAboutTurn() {
		l = lab.locateInTurn(c)
	} else {
		l = lab.source().locate(c)
	}
	l.places = joined(nil, l.places...)
	if l.places = l.places[:min(most, len(l.places))]; c.beside != nil {
		more := lab.locate(*c.beside).places
		l.places = joined(l.places, more[:min(1, len(more))]...)
	}
	l.guess = (l.guess || c.guess) && len(l.places) > 0
	return l
}

// locate calls each line a guess unless a record has it: as a write, on its stack, or as the handler of its request.
func (s source) locate(c clue) location {
	type finder struct {
		find  func(clue) []string
		guess bool
	}
	for _, f := range []finder{{s.aroundRestart, true}, {s.builders, true}, {s.counters, true}, {s.appliers, true}, {s.readers, true},
		{s.writers, false}, {s.replyReaders, true}, {s.assignments, true}} {
		if places := f.find(c); len(places) > 0 {
			return location{places: places, guess: f.guess}
		}
	}
	line := s.lineOf(c)
	if line == "" {
		return location{}
	}
	l := location{places: []string{line}, guess: c.handler != "" && (c.at == nil || c.at.Kind != "arrival") || c.handler == "" && c.field != ""}
	if c.exact = true; s.lab.tiny { // a short function may be more than a wrapper
		l.places = append(l.places, s.lineOf(c))
	}
	return l
}

// decidesNothing reports whether a function only does what its caller has decided, like a setter.
func decidesNothing(f *ast.FuncDecl) bool {
	return !contains(f, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.IfStmt:
			// A check that only panics or prints decides nothing.
			return contains(node.Body, func(inner ast.Node) bool {
				switch inner.(type) {
				case *ast.AssignStmt, *ast.IncDecStmt, *ast.ReturnStmt:
					return true
				}
				return false
			})
		case *ast.SwitchStmt, *ast.ForStmt, *ast.RangeStmt:
			return true
		}
		return false
	})
}

// placesIn returns the line of a site and that of its caller. The one that made the decision comes first.
func (s source) placesIn(stack []spot) (places []string) {
	var helpers []string
	for _, at := range stack {
		f := s.functionAt(at)
		switch {
		case f == nil:
		case len(places) == 0 && decidesNothing(f):
			helpers = append(helpers, s.placeAt(f, at))
		case len(places) == 0 || len(helpers) == 0 && len(places) == 1:
			places = append(places, s.placeAt(f, at))
		}
	}
	return append(places, helpers[:min(1, len(helpers))]...)
}

// saves reports whether a site only copies a field into what is saved.
func (s source) saves(one site) bool {
	f := s.functionAt(one.spot)
	return f != nil && (calls(f, "Encode") || strings.EqualFold(f.Name.Name, "persist"))
}

// lastWrite returns the site that wrote the field last in this run, or nil.
func (s source) lastWrite(c clue) *record {
	for _, pattern := range []string{c.field, c.orElse} {
		field := regexp.MustCompile(pattern)
		for _, mustCut := range []bool{c.cuts, false} {
			for i := len(c.ran) - 1; i >= 0 && pattern != ""; i-- {
				one := s.lab.sites[c.ran[i].ID]
				if slices.ContainsFunc(one.fields, field.MatchString) && (one.cuts || !mustCut) && !s.saves(one) && (!one.ofMessage || pattern == grantedField) {
					return c.ran[i]
				}
			}
		}
	}
	return nil
}

func (s source) writers(c clue) []string {
	r := s.lastWrite(c)
	if r == nil {
		return nil
	}
	for _, at := range r.Stack {
		f := s.functionAt(at)
		if f == nil || !c.misses {
			break
		}
		if c.unsaved && (!hasRaft(f) || decidesNothing(f) && s.callersSave(f)) {
			continue
		}
		if c.unshared && s.callersOf(f) > 1 && len(s.assignmentsIn(f, clue{field: voteField})) > 0 {
			continue
		}
		if !decidesNothing(f) || len(f.Body.List) > 2 || len(s.fieldsSetIn(f)) > 1 {
			return append([]string{s.placeAt(f, at)}, s.placesIn(r.Stack)...)
		}
	}
	return s.placesIn(r.Stack)
}

func (s source) callersOf(helper *ast.FuncDecl) (count int) {
	for _, f := range s.functions {
		if calls(f, helper.Name.Name) {
			count++
		}
	}
	return count
}

func (s source) fieldsSetIn(f *ast.FuncDecl) (fields []string) {
	for _, one := range s.lab.sites {
		if s.functionAt(one.spot) == f {
			fields = joined(fields, one.fields...)
		}
	}
	return fields
}

// nearby visits the clue's functions, then those that they call, then the callers of a stack's function,
// and so on, until `search` has found something. Without a function, it visits all but the handlers.
func (s source) nearby(c clue, search func(*ast.FuncDecl) []string) (places []string) {
	first := s.functionOf(c)
	if first == nil {
		var ofSnapshots []string // these set the same fields, but seldom wrongly
		for _, f := range s.functions {
			switch {
			case c.handler != "" || c.stack != nil || isHandler(f) || f.Name.Name == "Make" || calls(f, "Decode"):
			case strings.Contains(plain(f.Name.Name), "snap"):
				ofSnapshots = append(ofSnapshots, search(f)...)
			default:
				places = append(places, search(f)...)
			}
		}
		return append(places, ofSnapshots...)
	}
	seen := []*ast.FuncDecl{first}
	places = search(first)
	for _, other := range s.functions {
		if c.handler != "" && len(places) == 0 && regexp.MustCompile(c.handler).MatchString(plain(other.Name.Name)) && other != first {
			seen, places = append(seen, other), search(other)
		}
	}
	for i := 0; i < len(seen) && len(places) == 0; i++ {
		for _, down := range []bool{true, false} {
			for _, other := range s.functions {
				near := down && calls(seen[i], other.Name.Name) || !down && c.handler == "" && len(places) == 0 && calls(other, seen[i].Name.Name)
				if near && !slices.Contains(seen, other) {
					seen, places = append(seen, other), append(places, search(other)...)
				}
			}
		}
	}
	return places
}

// assignments returns the lines that may have written the field.
func (s source) assignments(c clue) []string {
	if c.field == "" {
		return nil
	}
	return s.nearby(c, func(f *ast.FuncDecl) []string {
		places := s.assignmentsIn(f, c)
		// A helper that also serves Snapshot does what the handler has decided.
		if c.handler == snapshotHandler && len(places) > 0 && s.callersOf(f) > 1 {
			if call := firstCall(s.functionOf(c), f.Name.Name); call != nil {
				return append([]string{s.placeIn(s.functionOf(c), call.Pos())}, places...)
			}
		}
		return places
	})
}

func (s source) assignmentsIn(f *ast.FuncDecl, c clue) (places []string) {
	field := regexp.MustCompile(c.field)
	for _, one := range s.lab.sites {
		if s.functionAt(one.spot) != f || !slices.ContainsFunc(one.fields, field.MatchString) {
			continue
		}
		if places = append(places, s.placeAt(f, one.spot)); c.cuts && one.cuts {
			places = slices.Insert(places, 0, s.placeAt(f, one.spot))
		}
	}
	return places
}

var printName = regexp.MustCompile(`(?i)print|debug|^log|(info|warn|error|fatal|panic|trace)f?$`)

func isField(node ast.Node, name *regexp.Regexp) bool {
	field, ok := node.(*ast.SelectorExpr)
	return ok && name.MatchString(plain(field.Sel.Name))
}

// readers returns the lines that test such a field. A function that gets the field's value comes before its caller.
func (s source) readers(c clue) []string {
	if c.reads == "" {
		return nil
	}
	name := regexp.MustCompile(c.reads)
	is := func(e ast.Expr) bool { return isField(e, name) }
	return s.nearby(c, func(f *ast.FuncDecl) (places []string) {
		ast.Inspect(f, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.BinaryExpr:
				if is(node.X) || is(node.Y) {
					places = append(places, s.placeIn(f, node.Pos()))
				}
			case *ast.UnaryExpr:
				if node.Op == token.NOT && is(node.X) {
					places = append(places, s.placeIn(f, node.Pos()))
				}
			case *ast.IfStmt:
				if is(node.Cond) {
					places = append(places, s.placeIn(f, node.Pos()))
				}
			case *ast.CallExpr:
				if other := s.named(lastName(node.Fun)); other != nil && slices.ContainsFunc(node.Args, is) && !printName.MatchString(other.Name.Name) {
					places = append(places, s.placeIn(other, other.Pos()), s.placeIn(f, node.Pos()))
				}
			}
			return true
		})
		return places
	})
}

// lineOf returns the place itself. It looks past a wrapper, such as the skeleton's sendRequestVote.
func (s source) lineOf(c clue) string {
	c = s.unwrapped(c)
	switch f := s.functionOf(c); {
	case f == nil:
		return ""
	case c.handler != "":
		return s.placeIn(f, f.Pos())
	default:
		return s.placeAt(f, c.stack[0])
	}
}

func isSwitch(statement ast.Stmt) bool {
	_, is := statement.(*ast.SwitchStmt)
	return is
}

// unwrapped also skips the course's functions.
func (s source) unwrapped(c clue) clue {
	const longestWrapper = 2
	for len(c.stack) > 1 && s.functionAt(c.stack[0]) == nil {
		c.stack = c.stack[1:]
	}
	if len(c.stack) > 1 && s.functionAt(c.stack[1]) != nil && !c.exact {
		if f := s.functionAt(c.stack[0]); f != nil && (len(f.Body.List) <= longestWrapper && !slices.ContainsFunc(f.Body.List, isSwitch) || calls(f, "Call") && decidesNothing(f) && f.Type.Results != nil) {
			c.stack = c.stack[1:]
		}
	}
	return c
}
