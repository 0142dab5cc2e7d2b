package main

// Turns what the run knows about a mistake into lines of the student's source.

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A clue points into the source: at a function, and at the field that this function changed.
type clue struct {
	handler string // the name of a handler; if it is empty, file and line lie in the function
	file    string
	line    int
	field   string         // part of the field's name, in lower case; empty: the place itself is meant
	reads   *regexp.Regexp // if lines read a field with such a name, those are meant
	outer   *clue          // where that function was called, if it is known
}

func (lab *folder) place(file string, line int) string {
	name, _ := lab.short(file)
	return fmt.Sprintf("%s:%d", name, line)
}

// The student's functions in the Raft lab.
type source struct {
	lab       *folder
	set       *token.FileSet
	functions []*ast.FuncDecl
}

func (lab *folder) source() source {
	set, files := lab.parse(lab.raft)
	s := source{lab: lab, set: set}
	for _, file := range files {
		for _, declaration := range file.Decls {
			if f, ok := declaration.(*ast.FuncDecl); ok && lab.isStudents(set.Position(f.Pos()).Filename) {
				s.functions = append(s.functions, f)
			}
		}
	}
	return s
}

func (s source) placeIn(f *ast.FuncDecl, at token.Pos) string {
	position := s.set.Position(at)
	return fmt.Sprintf("%s (%s)", s.lab.place(position.Filename, position.Line), f.Name.Name)
}

func (s source) functionOf(c clue) *ast.FuncDecl {
	for _, f := range s.functions {
		first, last := s.set.Position(f.Pos()), s.set.Position(f.End())
		if c.handler != "" && f.Name.Name == c.handler && f.Recv != nil ||
			c.handler == "" && filepath.Clean(c.file) == first.Filename && first.Line <= c.line && c.line <= last.Line {
			return f
		}
	}
	return nil
}

// calls returns the names of all functions that `f` calls.
func calls(f *ast.FuncDecl) (names []string) {
	ast.Inspect(f, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok {
			if name := lastName(call.Fun); name != "" {
				names = append(names, name)
			}
		}
		return true
	})
	return names
}

// lastName returns the b in a.b[c].
func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.IndexExpr:
		return lastName(e.X)
	}
	return ""
}

// assignments finds where `f` changes the field. If it does not, it looks in the functions that `f`
// calls, then in those that call `f`, and so on.
func (s source) assignments(f *ast.FuncDecl, field string) (places []string) {
	seen := []*ast.FuncDecl{f}
	search := func(next *ast.FuncDecl) {
		eachAssigned(next, func(target ast.Expr) {
			if _, local := target.(*ast.Ident); !local && strings.Contains(strings.ToLower(lastName(target)), field) {
				places = append(places, s.placeIn(next, target.Pos()))
			}
		})
	}
	search(f)
	for i := 0; i < len(seen) && len(places) == 0; i++ {
		for _, down := range []bool{true, false} {
			for _, other := range s.functions {
				near := down && slices.Contains(calls(seen[i]), other.Name.Name) ||
					!down && len(places) == 0 && slices.Contains(calls(other), seen[i].Name.Name)
				if near && !slices.Contains(seen, other) {
					seen = append(seen, other)
					search(other)
				}
			}
		}
	}
	return slices.Compact(places)
}

// readers finds where `f` reads such a field, and the student's functions to which it passes the value.
func (s source) readers(f *ast.FuncDecl, name *regexp.Regexp) (places []string) {
	isField := func(e ast.Expr) bool {
		_, selected := e.(*ast.SelectorExpr)
		return name != nil && selected && name.MatchString(plain(lastName(e)))
	}
	ast.Inspect(f, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.BinaryExpr:
			if isField(node.X) || isField(node.Y) {
				places = append(places, s.placeIn(f, node.Pos()))
			}
		case *ast.CallExpr:
			for _, other := range s.functions {
				if other.Name.Name == lastName(node.Fun) && slices.ContainsFunc(node.Args, isField) && !printName.MatchString(other.Name.Name) {
					places = append(places, s.placeIn(f, node.Pos()), s.placeIn(other, other.Pos()))
				}
			}
		}
		return true
	})
	return slices.Compact(places)
}

var printName = regexp.MustCompile(`(?i)print|debug|^log$`)

func (lab *folder) placesOf(c clue) []string {
	const most = 4
	s := lab.source()
	f := s.functionOf(c)
	if f == nil {
		return nil
	}
	if places := s.readers(f, c.reads); len(places) > 0 {
		return places[:min(most, len(places))]
	}
	if c.field != "" {
		if places := s.assignments(f, c.field); len(places) > 0 {
			return places[:min(most, len(places))]
		}
	}
	return []string{s.lineOf(c)}
}

// lineOf returns the place itself. It looks past a wrapper, such as the skeleton's sendRequestVote.
func (s source) lineOf(c clue) string {
	const longestWrapper = 2
	f := s.functionOf(c)
	if f != nil && c.outer != nil && len(f.Body.List) <= longestWrapper && s.functionOf(*c.outer) != nil {
		return s.lineOf(*c.outer)
	}
	switch {
	case f == nil:
		return ""
	case c.handler != "":
		return s.placeIn(f, f.Pos())
	}
	return fmt.Sprintf("%s (%s)", s.lab.place(c.file, c.line), f.Name.Name)
}

func (lab *folder) sendsToApplyChannel() (places []string) {
	s := lab.source()
	for _, f := range s.functions {
		ast.Inspect(f, func(node ast.Node) bool {
			if send, ok := node.(*ast.SendStmt); ok && strings.Contains(strings.ToLower(lastName(send.Chan)), "apply") {
				places = append(places, s.placeIn(f, send.Pos()))
			}
			return true
		})
	}
	return places
}
