package main

// Finds the lines that save a field and read it back, and the function that should have called persist.

import (
	"go/ast"
	"regexp"
	"slices"
	"strings"
)

// firstUse returns where a function first names such a field, except to print it.
func firstUse(f *ast.FuncDecl, name *regexp.Regexp) (found ast.Node) {
	ast.Inspect(f, func(node ast.Node) bool {
		if found == nil && isField(node, name) {
			found = node
		}
		switch node := node.(type) {
		case *ast.CallExpr:
			if method, ok := node.Fun.(*ast.SelectorExpr); ok && found == nil && isField(method.X, name) {
				found = method.X
			}
			return !printName.MatchString(lastName(node.Fun))
		case *ast.SelectorExpr:
			return !isField(node.X, name) // that is another field of the same struct
		}
		return found == nil
	})
	return found
}

// undoesReading reports whether a site comes after the call that reads the disk.
func (s source) undoesReading(one site) bool {
	f, reader := s.functionAt(one.spot), s.first(func(f *ast.FuncDecl) bool { return calls(f, "Decode") })
	if f == nil || reader == nil {
		return false
	}
	call := firstCall(f, reader.Name.Name)
	return call != nil && s.set.Position(call.Pos()).Line < one.line
}

// aroundRestart returns the lines that save a field and read it back. The side that has lost it comes first.
func (s source) aroundRestart(c clue) []string {
	if c.lost == notLost {
		return nil
	}
	name := regexp.MustCompile(c.field)
	// side returns where the first function that calls `method` names the field, or else that call.
	side := func(method string) (places []string, names bool) {
		for _, f := range s.functions {
			if at := firstCall(f, method); at != nil && len(places) == 0 {
				if field := firstUse(f, name); field != nil {
					at, names = field, true
				}
				places = []string{s.placeIn(f, at.Pos())}
			}
		}
		return places, names
	}
	saving, saves := side("Encode")
	reading, reads := side("Decode")
	if line := s.lineOf(c); line != "" {
		saving = append(saving, line)
	}
	if c.orElse != "" && !reads { // it belongs beside the line that restores a similar field
		return append(s.writers(clue{field: c.orElse, ran: c.ran, misses: true}), reading...)
	}
	// The last write before the start is to blame if the reader names the field: it may undo the reading.
	if last := s.lastWrite(c); last != nil && reads && (c.lost == notReadBack || saves) && s.undoesReading(s.lab.sites[last.ID]) {
		return slices.Concat(s.placesIn(last.Stack), reading, saving)
	}
	if c.lost == notReadBack || c.lost == lostSomewhere && saves {
		return append(reading, saving...)
	}
	return append(saving, reading...)
}

// hasRaft reports whether a function could call persist. A method of the log cannot.
func hasRaft(f *ast.FuncDecl) bool {
	isRaft := func(node ast.Node) bool {
		name, ok := node.(*ast.Ident)
		return ok && name.Name == "Raft"
	}
	return f.Recv != nil && contains(f.Recv, isRaft) || contains(f.Type, isRaft)
}

// callersSave reports whether some caller of a helper calls persist right after it.
func (s source) callersSave(helper *ast.FuncDecl) bool {
	const mostLines = 2
	return slices.ContainsFunc(s.functions, func(f *ast.FuncDecl) bool {
		called := -mostLines
		return contains(f, func(node ast.Node) bool {
			call, isCall := node.(*ast.CallExpr)
			if isCall && lastName(call.Fun) == helper.Name.Name {
				called = s.set.Position(call.Pos()).Line
			}
			return isCall && strings.HasPrefix(plain(lastName(call.Fun)), "persist") && s.set.Position(call.Pos()).Line-called <= mostLines
		})
	})
}
