package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
)

// sharedVariables warns of package variables that the student's code changes. In the real tests of
// 2026 each server has its own copy, but here all servers share one.
func (lab *folder) sharedVariables(suites []suite) (warnings []string) {
	if !lab.processes {
		return nil
	}
	dirs := []string{lab.raft}
	if slices.ContainsFunc(suites, func(s suite) bool { return s.dir != lab.raft }) {
		dirs = slices.DeleteFunc(lab.packages(), func(dir string) bool { return !replicatedLab.MatchString(dir) })
	}
	for _, dir := range dirs {
		set, files := lab.parse(dir)
		variables := map[string]*ast.Object{}
		for _, file := range files {
			for name, object := range file.Scope.Objects {
				if object.Kind == ast.Var {
					variables[name] = object
				}
			}
		}
		for _, file := range files {
			eachAssigned(file, func(target ast.Expr) {
				name, at := rootOf(target), set.Position(target.Pos())
				// The parser resolves a name only within its file. Another object is a local variable.
				if name == nil || variables[name.Name] == nil || name.Obj != nil && name.Obj != variables[name.Name] || !lab.isStudents(at.Filename) {
					return
				}
				delete(variables, name.Name)
				warnings = append(warnings, fmt.Sprintf("%s changes %s, which all servers share here; in the real tests each has its own",
					lab.place(at.Filename, at.Line), name.Name))
			})
		}
	}
	return warnings
}

// eachAssigned visits the left side of every assignment, except declarations with :=.
func eachAssigned(node ast.Node, visit func(target ast.Expr)) {
	ast.Inspect(node, func(node ast.Node) bool {
		switch statement := node.(type) {
		case *ast.AssignStmt:
			for _, target := range statement.Lhs {
				if statement.Tok != token.DEFINE {
					visit(target)
				}
			}
		case *ast.IncDecStmt:
			visit(statement.X)
		}
		return true
	})
}

// rootOf returns the a in a.b[c], or nil.
func rootOf(e ast.Expr) *ast.Ident {
	switch e := e.(type) {
	case *ast.Ident:
		return e
	case *ast.IndexExpr:
		return rootOf(e.X)
	case *ast.SelectorExpr:
		return rootOf(e.X)
	case *ast.StarExpr:
		return rootOf(e.X)
	}
	return nil
}
