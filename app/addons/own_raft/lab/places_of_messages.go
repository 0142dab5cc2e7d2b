package main

// Finds the lines that build a request, read a reply, count votes, or send to applyCh.

import (
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"
)

var (
	replyName    = regexp.MustCompile(`(?i)repl(y|ies)|resp|result|^res$|^rep$`)
	majorityName = regexp.MustCompile(`(?i)major|quorum|half`)
	requestTypes = map[string]string{"vote": "vote", "append": "append|beat", "heartbeat": "beat", "snapshot": "snap"}
)

// builders returns the lines that give the field to a request of this kind.
func (s source) builders(c clue) []string {
	if c.builds == "" {
		return nil
	}
	field, kind := regexp.MustCompile(c.builds), regexp.MustCompile("(?i)"+requestTypes[c.request])
	return s.nearby(s.unwrapped(c), func(f *ast.FuncDecl) (places []string) {
		var whole []string // requests whose fields have no names, or are set later
		ast.Inspect(f, func(node ast.Node) bool {
			literal, ok := node.(*ast.CompositeLit)
			if !ok || !kind.MatchString(lastName(literal.Type)) || replyName.MatchString(lastName(literal.Type)) {
				return true
			}
			whole = append(whole, s.placeIn(f, literal.Pos()))
			for _, element := range literal.Elts {
				if pair, ok := element.(*ast.KeyValueExpr); ok && field.MatchString(plain(lastName(pair.Key))) {
					places = append(places, s.placeIn(f, pair.Pos()))
				}
			}
			return true
		})
		for _, one := range s.lab.sites {
			if one.ofMessage && !isHandler(f) && slices.ContainsFunc(one.fields, field.MatchString) && s.functionAt(one.spot) == f {
				places = append(places, s.placeAt(f, one.spot))
			}
		}
		if len(places) == 0 {
			places = whole
		}
		slices.Reverse(places) // the last one is nearest to the call
		return places
	})
}

// replyReaders returns the function that the caller hands its reply to, or else the call.
func (s source) replyReaders(c clue) []string {
	c = s.unwrapped(c)
	f := s.functionOf(c)
	if !c.answers || f == nil {
		return nil
	}
	isReply := func(e ast.Expr) bool {
		if pointer, ok := e.(*ast.UnaryExpr); ok {
			e = pointer.X
		} else if value, ok := e.(*ast.StarExpr); ok {
			e = value.X
		}
		name, ok := e.(*ast.Ident)
		return ok && replyName.MatchString(name.Name)
	}
	next := firstNode(f, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		return ok && s.set.Position(call.Pos()).Line > c.stack[0].line && slices.ContainsFunc(call.Args, isReply) && !printName.MatchString(lastName(call.Fun))
	})
	place := s.placeAt(f, c.stack[0])
	if next != nil {
		if other := s.named(lastName(next.(*ast.CallExpr).Fun)); other != nil && !calls(other, "Call") {
			f, place = other, s.placeIn(other, other.Pos())
		}
	}
	if c.field == "" {
		return []string{place}
	}
	return append(s.assignmentsIn(f, c), place)
}

func namesMajority(node ast.Node) bool {
	isTwo := func(e ast.Expr) bool {
		number, ok := e.(*ast.BasicLit)
		return ok && number.Value == "2"
	}
	switch node := node.(type) {
	case *ast.Ident:
		return majorityName.MatchString(node.Name)
	case *ast.BinaryExpr:
		return (node.Op == token.QUO || node.Op == token.MUL) && (isTwo(node.X) || isTwo(node.Y))
	}
	return false
}

// counters returns the lines that compare a number with half of the servers. Those for the commit are left out.
func (s source) counters(c clue) []string {
	if !c.counts {
		return nil
	}
	match := regexp.MustCompile("^match")
	return s.nearby(s.unwrapped(c), func(f *ast.FuncDecl) (places []string) {
		if firstUse(f, match) != nil && !contains(f, func(node ast.Node) bool {
			name, ok := node.(*ast.Ident)
			return ok && strings.Contains(strings.ToLower(name.Name), "vote")
		}) {
			return nil
		}
		ast.Inspect(f, func(node ast.Node) bool {
			if test, ok := node.(*ast.BinaryExpr); ok && test.Op.Precedence() == token.EQL.Precedence() && contains(test, namesMajority) {
				places = append(places, s.placeIn(f, test.Pos()))
			}
			return true
		})
		return places
	})
}

func (s source) appliers(c clue) []string {
	if !c.applies {
		return nil
	}
	return append(s.writers(c), s.lab.sendsToApplyChannel()...)
}

// sendsToApplyChannel returns the sends of entries before those of snapshots. One in a goroutine of its own comes first.
func (lab *folder) sendsToApplyChannel() []string {
	var unordered, entries, others []string
	s := lab.source()
	for _, f := range s.functions {
		var goEnd token.Pos
		ast.Inspect(f, func(node ast.Node) bool {
			if _, starts := node.(*ast.GoStmt); starts {
				goEnd = node.End()
			}
			send, ok := node.(*ast.SendStmt)
			switch {
			case !ok || !strings.Contains(strings.ToLower(lastName(send.Chan)), "apply"):
			case strings.Contains(plain(f.Name.Name), "snap") || isSignal(send.Value):
				others = append(others, s.placeIn(f, send.Pos()))
			case send.Pos() < goEnd:
				unordered = append(unordered, s.placeIn(f, send.Pos()))
			default:
				entries = append(entries, s.placeIn(f, send.Pos()))
			}
			return true
		})
	}
	return slices.Concat(unordered, entries, others)
}

// isSignal reports whether a sent value only wakes another goroutine.
func isSignal(value ast.Expr) bool {
	switch value := value.(type) {
	case *ast.CompositeLit:
		return len(value.Elts) == 0
	case *ast.BasicLit:
		return true
	}
	return lastName(value) == "true"
}
