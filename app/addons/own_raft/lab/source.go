package main

// The student's functions, and how to find one.

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

func (lab *folder) place(file string, line int) string {
	name, _ := lab.short(file)
	return fmt.Sprintf("%s:%d", name, line)
}

type source struct {
	lab       *folder
	set       *token.FileSet
	functions []*ast.FuncDecl
}

func (lab *folder) source() source {
	s := source{lab: lab, set: token.NewFileSet()}
	for _, dir := range lab.ownDirs() {
		for _, file := range lab.parseInto(s.set, dir) {
			for _, declaration := range file.Decls {
				if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil && lab.isStudents(s.set.Position(f.Pos()).Filename) {
					s.functions = append(s.functions, f)
				}
			}
		}
	}
	return s
}

func (s source) placeAt(f *ast.FuncDecl, at spot) string {
	return fmt.Sprintf("%s (%s)", s.lab.place(at.file, at.line), f.Name.Name)
}

func (s source) placeIn(f *ast.FuncDecl, at token.Pos) string {
	position := s.set.Position(at)
	return s.placeAt(f, spot{position.Filename, position.Line})
}

func (s source) first(is func(*ast.FuncDecl) bool) *ast.FuncDecl {
	if i := slices.IndexFunc(s.functions, is); i >= 0 {
		return s.functions[i]
	}
	return nil
}

func (s source) named(name string) *ast.FuncDecl {
	return s.first(func(f *ast.FuncDecl) bool { return f.Name.Name == name })
}

func (s source) functionAt(at spot) *ast.FuncDecl {
	return s.first(func(f *ast.FuncDecl) bool {
		first, last := s.set.Position(f.Pos()), s.set.Position(f.End())
		return filepath.Clean(at.file) == first.Filename && first.Line <= at.line && at.line <= last.Line
	})
}

// isHandler reports whether labrpc could call the function.
func isHandler(f *ast.FuncDecl) bool {
	parameters := f.Type.Params.List
	if f.Recv == nil || !f.Name.IsExported() || f.Type.Results != nil || len(parameters) != 2 {
		return false
	}
	_, pointer := parameters[1].Type.(*ast.StarExpr)
	return pointer
}

// functionOf tries the alternatives of a pattern in order. It prefers a handler to another function whose name fits.
func (s source) functionOf(c clue) *ast.FuncDecl {
	if c.handler == "" && len(c.stack) > 0 {
		return s.functionAt(c.stack[0])
	}
	for _, pattern := range strings.FieldsFunc(c.handler, func(c rune) bool { return c == '|' }) {
		name := regexp.MustCompile(pattern)
		fits := func(f *ast.FuncDecl) bool { return name.MatchString(plain(f.Name.Name)) }
		if f := cmp.Or(s.first(func(f *ast.FuncDecl) bool { return isHandler(f) && fits(f) }), s.first(fits)); f != nil {
			return f
		}
	}
	return nil
}

func firstNode(f *ast.FuncDecl, is func(ast.Node) bool) (found ast.Node) {
	contains(f, func(node ast.Node) bool {
		if is(node) {
			found = node
		}
		return found != nil
	})
	return found
}

func firstCall(f *ast.FuncDecl, name string) ast.Node {
	return firstNode(f, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		return ok && lastName(call.Fun) == name
	})
}

func calls(f *ast.FuncDecl, name string) bool { return firstCall(f, name) != nil }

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
