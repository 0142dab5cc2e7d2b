package main

// In TinyKV each statement and each function of the student's is a site. The calls do nothing unless
// the run is detailed. inside/tape/trail.go takes them.

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

const trailHelper = `//go:build lab

package %s

import labtape %q

func labRan(site int, done bool) {
	if labtape.Detailed {
		labtape.Passes(site, done)
	}
}
`

// typeName returns the T in *pb.T.
func typeName(e ast.Expr) string { return strings.TrimPrefix(typeWithoutPackage(e), "*") }

// resultOf returns the name of the first result's type.
func resultOf(f *ast.FuncDecl) string {
	if f.Type.Results.NumFields() == 0 {
		return ""
	}
	return typeName(f.Type.Results.List[0].Type)
}

// mayWrite reports whether a statement may itself change more than a local variable.
func mayWrite(statement ast.Stmt) bool {
	isShared := func(target ast.Expr) bool {
		_, local := target.(*ast.Ident)
		return !local
	}
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		return slices.ContainsFunc(statement.Lhs, isShared)
	case *ast.IncDecStmt:
		return isShared(statement.X)
	case *ast.ExprStmt:
		call, isCall := statement.X.(*ast.CallExpr)
		return isCall && lastName(call.Fun) != "panic" // nothing may follow a panic that ends a function
	case *ast.LabeledStmt:
		return mayWrite(statement.Stmt)
	}
	return false
}

// statementsInHead returns those between a keyword and its brace. They may be nil.
func statementsInHead(node ast.Node) []ast.Stmt {
	switch node := node.(type) {
	case *ast.IfStmt:
		return []ast.Stmt{node.Init}
	case *ast.SwitchStmt:
		return []ast.Stmt{node.Init}
	case *ast.ForStmt:
		return []ast.Stmt{node.Init, node.Post}
	}
	return nil
}

// markTrail adds the calls for one function, by offset.
func (o *overlay) markTrail(calls map[int]string, set *token.FileSet, f *ast.FuncDecl) {
	insert := func(at token.Pos, format string, args ...any) {
		calls[set.PositionFor(at, false).Offset] += fmt.Sprintf(format, args...)
	}
	number := func(node ast.Node) int {
		at := set.PositionFor(node.Pos(), false)
		s := site{spot: spot{at.Filename, at.Line}, node: node, function: f, set: set}
		if statement, ok := node.(ast.Stmt); ok && mayWrite(statement) {
			s.describe(statement)
		}
		o.lab.sites = append(o.lab.sites, s)
		return len(o.lab.sites) - 1
	}
	if makesRawNode(f) {
		insert(f.Body.Lbrace+1, " defer labMakes()();")
		ast.Inspect(f.Body, func(node ast.Node) bool {
			if exit, ok := node.(*ast.ReturnStmt); ok && len(exit.Results) == f.Type.Results.NumFields() {
				insert(exit.Results[0].Pos(), " labMade(")
				insert(exit.Results[0].End(), ")")
			}
			_, nested := node.(*ast.FuncLit)
			return !nested
		})
	}
	insert(f.Body.Lbrace+1, " labRan(%d, false);", number(f))
	eachStatement(f, func(statement ast.Stmt) {
		switch statement := statement.(type) {
		case *ast.CommClause, *ast.EmptyStmt:
		case *ast.CaseClause:
			insert(statement.Colon+1, " labRan(%d, false);", number(statement))
		default:
			id := number(statement)
			if insert(statement.Pos(), "labRan(%d, false); ", id); mayWrite(statement) {
				insert(statement.End(), "; labRan(%d, true)", id)
			}
		}
	})
	ast.Inspect(f, func(node ast.Node) bool {
		for _, statement := range statementsInHead(node) {
			if mayWrite(statement) {
				id := number(statement)
				insert(statement.Pos(), "func() { labRan(%d, false); ", id)
				insert(statement.End(), "; labRan(%d, true) }()", id)
			}
		}
		return true
	})
}

// makesRawNode reports whether a function of the package raft returns a *RawNode.
func makesRawNode(f *ast.FuncDecl) bool {
	if resultOf(f) != "RawNode" || f.Recv != nil {
		return false
	}
	pointer, ok := f.Type.Results.List[0].Type.(*ast.StarExpr)
	if ok {
		_, ok = pointer.X.(*ast.Ident)
	}
	return ok
}
