package main

// Follows a value back through the statements of a route: to a variable's assignment, a caller's argument, or a function's result.

import (
	"cmp"
	"go/ast"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// assigned returns the value that a statement gives to a target that fits, or nil.
func assigned(statement ast.Node, fits func(target ast.Expr) bool) (value ast.Expr) {
	eachOwn(statement, func(node ast.Node) {
		switch node := node.(type) {
		case *ast.AssignStmt:
			if i := slices.IndexFunc(node.Lhs, fits); i >= 0 {
				value = node.Rhs[min(i, len(node.Rhs)-1)]
			}
		case *ast.IncDecStmt:
			if fits(node.X) {
				value = node.X
			}
		case *ast.RangeStmt:
			if node.Key != nil && fits(node.Key) || node.Value != nil && fits(node.Value) {
				value = node.X
			}
		case *ast.ValueSpec:
			if i := slices.IndexFunc(node.Names, func(name *ast.Ident) bool { return fits(name) }); i >= 0 && len(node.Values) > 0 {
				value = node.Values[min(i, len(node.Values)-1)]
			}
		}
	})
	return value
}

func isNamed(field *regexp.Regexp) func(ast.Expr) bool {
	return func(target ast.Expr) bool { return slices.ContainsFunc(written(target), field.MatchString) }
}

// keyIn returns the value of such a field in a literal, or nil.
func keyIn(literal *ast.CompositeLit, field *regexp.Regexp) ast.Expr {
	for _, element := range literal.Elts {
		if pair, ok := element.(*ast.KeyValueExpr); ok && field.MatchString(plain(lastName(pair.Key))) {
			return pair.Value
		}
	}
	return nil
}

// definitions returns the values that a variable or a parameter has been given, the latest last.
func (w route) definitions(in *site, name *ast.Ident) (values []codeLine) {
	if name.Obj == nil {
		return nil
	}
	var parameters []*ast.Object
	for _, field := range in.function.Type.Params.List {
		for _, one := range field.Names {
			parameters = append(parameters, one.Obj)
		}
	}
	position := slices.Index(parameters, name.Obj)
	isIt := func(target ast.Expr) bool {
		for element, ok := target.(*ast.IndexExpr); ok; element, ok = target.(*ast.IndexExpr) {
			target = element.X
		}
		other, ok := target.(*ast.Ident)
		return ok && other.Obj == name.Obj
	}
	for _, s := range w.sites {
		if value := assigned(s.node, isIt); value != nil {
			values = append(values, codeLine{s, value})
		}
		eachOwn(s.node, func(call *ast.CallExpr) {
			if position >= 0 && position < len(call.Args) && lastName(call.Fun) == in.function.Name.Name && w.order[s.node] < w.order[in.function] {
				values = []codeLine{{s, call.Args[position]}}
			}
		})
	}
	return values
}

// writesPeer reports whether a statement assigns such a field of its receiver, directly or through a local name for a
// part of it. A message, a Ready or a new struct may have a field of the same name.
func (w route) writesPeer(s *site, field *regexp.Regexp) bool {
	return len(s.fields) > 0 && assigned(s.node, func(target ast.Expr) bool {
		const mostAliases = 3
		root := rootOf(target)
		for i := 0; i < mostAliases && root != nil && !isReceiver(s.function, root); i++ {
			all := w.definitions(s, root)
			if root = nil; len(all) > 0 && all[len(all)-1].function == s.function {
				root = rootOf(bare(all[len(all)-1].part.(ast.Expr)))
			}
		}
		return isNamed(field)(target) && root != nil && isReceiver(s.function, root)
	}) != nil
}

// isReceiver also accepts the r of a function such as stepLeader(r *Raft, m pb.Message).
func isReceiver(f *ast.FuncDecl, name *ast.Ident) bool {
	return f.Recv != nil && name.Obj != nil && name.Obj.Decl == f.Recv.List[0] || name.Name == parameterOf(f, "Raft")
}

// sourceOf returns the line from which an expression has merely copied its value, perhaps with a constant added.
func (w route) sourceOf(value codeLine) codeLine {
	e, _ := value.part.(ast.Expr)
	switch e := bare(e).(type) {
	case *ast.BinaryExpr:
		if _, constant := e.Y.(*ast.BasicLit); constant {
			return w.sourceOf(codeLine{value.site, e.X})
		}
	case *ast.Ident:
		if all := w.definitions(value.site, e); len(all) > 0 {
			return all[len(all)-1]
		}
	case *ast.CallExpr:
		if entry := w.callee(value.site, e); entry != nil && filepath.Dir(entry.file) == filepath.Dir(value.file) {
			if exit := w.exitOf(entry.function); exit != nil && len(exit.node.(*ast.ReturnStmt).Results) > 0 {
				return codeLine{exit, exit.node.(*ast.ReturnStmt).Results[0]}
			}
		}
	}
	return codeLine{}
}

// withSources returns a line, and those that its value has come through.
func (w route) withSources(value codeLine) (lines []codeLine) {
	for ; value.site != nil && !slices.Contains(lines, value); value = w.sourceOf(value) {
		lines = append(lines, value)
	}
	return lines
}

// filler returns the line that has last given a field to a struct of this type, or else the literal that leaves the field out.
func (w route) filler(kind string, field *regexp.Regexp, counts func(*site) bool) (found codeLine) {
	w.last(func(s *site) bool {
		if !counts(s) {
			return false
		}
		isLocal := func(target ast.Expr) bool {
			root := rootOf(target)
			return slices.ContainsFunc(selected(target), field.MatchString) && root != nil && !isReceiver(s.function, root)
		}
		eachOwn(s.node, func(literal *ast.CompositeLit) {
			if value := keyIn(literal, field); lastName(literal.Type) == kind && value != nil {
				found = codeLine{s, value}
			} else if lastName(literal.Type) == kind {
				found = codeLine{s, literal}
			}
		})
		if value := assigned(s.node, isLocal); value != nil {
			found = codeLine{s, value}
		}
		return found.site != nil
	})
	return found
}

// lastVerdict returns where the last function has ended that one of these statements has asked for a yes or no.
func (w route) lastVerdict(asks func(*site) bool) []codeLine {
	var exit *site
	for _, s := range w.sites {
		_, unused := s.node.(*ast.ExprStmt)
		eachOwn(s.node, func(call *ast.CallExpr) {
			entry := w.callee(s, call)
			if !unused && asks(s) && entry != nil && entry.function.Recv != nil && resultOf(entry.function) != "" && mentions(entry.function.Type.Results, "bool") {
				exit = w.exitOf(entry.function)
			}
		})
	}
	if exit == nil {
		return nil
	}
	return []codeLine{exit.whole()}
}

// inputsOf returns the plain names of the fields on which some lines depend, the nearest first.
func (w route) inputsOf(lines []codeLine) (fields []string) {
	queue := slices.Clone(lines)
	for i := 0; i < len(queue); i++ {
		line, methods := queue[i], []ast.Expr{}
		eachOwn(line.part, func(node ast.Node) {
			switch node := node.(type) {
			case *ast.SelectorExpr:
				// A field `state` of the student's is not the skeleton's State.
				if name, isGetter := strings.CutPrefix(node.Sel.Name, "Get"); name != "state" && (isGetter || !slices.Contains(methods, ast.Expr(node))) {
					fields = joined(fields, plain(name))
				}
			case *ast.Ident:
				queue = joined(queue, w.definitions(line.site, node)...)
			case *ast.CallExpr:
				methods = append(methods, node.Fun)
				if entry := w.callee(line.site, node); entry != nil && w.exitOf(entry.function) != nil {
					queue = joined(queue, w.exitOf(entry.function).whole())
				}
			}
		})
		if test, ok := conditionAround(line.function, line.node).(*ast.IfStmt); ok {
			queue = joined(queue, codeLine{cmp.Or(w.siteOf(test), line.site), test.Cond})
		}
	}
	return fields
}
