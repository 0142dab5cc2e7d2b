package main

// Lets each statement of the student's that changes a field report that it runs. So a finding can
// name the line that wrote the wrong value.

import (
	"fmt"
	"go/ast"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A site is such a statement.
type site struct {
	spot
	fields    []string // the plain names on its left side: log and term for rf.log[i].Term
	cuts      bool     // it takes the start of a slice
	ofMessage bool     // it changes a request or a reply
	timer     string   // the field, if the statement may reset a timer

	// Only in TinyKV, where the node is any statement, a case or a function.
	node     ast.Node
	function *ast.FuncDecl
	set      *token.FileSet
}

var (
	timerName   = regexp.MustCompile(`elect.*(time|deadline|elapsed|start|reset|due)|time(r|out)|deadline|heard|last.*(beat|contact|recei|recv|active|reset)`)
	messageName = regexp.MustCompile(`(?i)args?$|req(uest)?$|reply$|resp(onse)?$`)
	heardName   = regexp.MustCompile(`^(has|got)?(recei|recv).*(beat|hb|rpc)|(beat|hb|rpc)(recei|recv)`) // of a flag that the ticker clears
	// A length of time is drawn anew, but nothing is reset.
	durationName = regexp.MustCompile(`(timeout|interval|duration|ms)$`)
)

// selected returns the plain names of the fields in a.b[c].d.
func selected(e ast.Expr) []string {
	switch e := e.(type) {
	case *ast.SelectorExpr:
		return append(selected(e.X), plain(e.Sel.Name))
	case *ast.IndexExpr:
		return selected(e.X)
	case *ast.StarExpr:
		return selected(e.X)
	case *ast.ParenExpr:
		return selected(e.X)
	}
	return nil
}

// written returns those of them that an assignment changes as a whole, or in one element: b and d.
func written(e ast.Expr) (names []string) {
	all := selected(e)
	ast.Inspect(e, func(node ast.Node) bool {
		if element, ok := node.(*ast.IndexExpr); ok && slices.Contains(all, plain(lastName(element.X))) {
			names = joined(names, plain(lastName(element.X)))
		}
		return true
	})
	return joined(names, all[max(0, len(all)-1):]...)
}

func contains(node ast.Node, is func(ast.Node) bool) (found bool) {
	ast.Inspect(node, func(inner ast.Node) bool {
		found = found || inner != nil && is(inner)
		return !found
	})
	return found
}

func readsClock(e ast.Expr) bool {
	return contains(e, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		return ok && lastName(call.Fun) == "Now"
	})
}

func cutsSlice(node ast.Node) bool {
	slice, ok := node.(*ast.SliceExpr)
	return ok && slice.High != nil
}

// describe adds what a statement changes to the site.
func (s *site) describe(statement ast.Stmt) {
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		for i, target := range statement.Lhs {
			names, value := selected(target), statement.Rhs[min(i, len(statement.Rhs)-1)]
			if len(names) == 0 {
				continue
			}
			s.fields, s.cuts = append(s.fields, written(target)...), s.cuts || contains(value, cutsSlice)
			if field, ok := target.(*ast.SelectorExpr); ok && len(statement.Lhs) == 1 {
				s.ofMessage = len(names) == 1 && messageName.MatchString(lastName(field.X))
			}
			last := names[len(names)-1]
			if readsClock(value) || lastName(value) == "true" && heardName.MatchString(last) || timerName.MatchString(last) && !durationName.MatchString(last) {
				s.timer = last
			}
		}
	case *ast.IncDecStmt:
		s.fields = append(s.fields, written(statement.X)...)
	case *ast.ExprStmt:
		call, isCall := statement.X.(*ast.CallExpr)
		if !isCall {
			return
		}
		if names := selected(call.Fun); lastName(call.Fun) == "Reset" && len(call.Args) == 1 && len(names) > 1 {
			s.fields, s.timer = names[:len(names)-1], names[len(names)-2]
		} else if lastName(call.Fun) == "delete" && len(call.Args) == 2 {
			s.fields = selected(call.Args[0])
		}
	case *ast.IfStmt:
		s.describe(statement.Init)
	case *ast.SwitchStmt:
		s.describe(statement.Init)
	}
}

func eachStatement(file ast.Node, visit func(ast.Stmt)) {
	ast.Inspect(file, func(node ast.Node) bool {
		var list []ast.Stmt
		switch node := node.(type) {
		case *ast.BlockStmt:
			list = node.List
		case *ast.CaseClause:
			list = node.Body
		case *ast.CommClause:
			list = node.Body
		}
		for _, statement := range list {
			visit(statement)
		}
		return true
	})
}

const siteHelper = `//go:build lab

package %s

import labtape %q

func labRan(site int, timer bool) { labtape.Ran(site, timer) }
`

const delveHelper = `//go:build lab

package %s

import (
	_ "unsafe"

	_ %q
)

//go:linkname labRan runtime.labRan
func labRan(site int, timer bool)

//go:linkname labStep runtime.labStep
func labStep() bool
`

// The breakpoint is in the student's own line, so Delve and all editors show that line.
const stepCall = "if labStep() { labruntime.Breakpoint() }; "

// markSteps adds the calls of a build for Delve, by offset.
func markSteps(calls map[int]string, set *token.FileSet, file *ast.File) {
	offset := func(at token.Pos) int { return set.PositionFor(at, false).Offset }
	eachStatement(file, func(statement ast.Stmt) {
		switch statement := statement.(type) {
		case *ast.CaseClause, *ast.CommClause, *ast.EmptyStmt:
			return
		case *ast.ForStmt:
			if len(statement.Body.List) == 0 {
				calls[offset(statement.Body.Lbrace)+1] = stepCall
			}
		}
		calls[offset(statement.Pos())] = stepCall + calls[offset(statement.Pos())]
		calls[offset(file.Name.End())] = `; import labruntime "runtime"`
	})
}

// markSites puts a call before each site, on the same line. REQUIRES: the overlay has not changed these files yet.
func (o *overlay) markSites() {
	o.lab.sites = nil
	helper := siteHelper
	if o.purpose == forDelve {
		helper = delveHelper
	} else if o.lab.tiny {
		helper = trailHelper
	}
	for _, dir := range o.lab.ownDirs() {
		set, files := o.lab.parse(dir)
		for _, file := range files {
			// A package main in this folder is a tool of the student's, which the build leaves out.
			if name := set.PositionFor(file.Pos(), false).Filename; file.Name.Name != "main" && o.lab.isStudents(name) && o.markSitesIn(name, set, file) {
				o.texts[o.lab.path(dir+"/lab_sites.go")] = fmt.Sprintf(helper, file.Name.Name, path.Join(o.lab.prefix, tapeDir))
			}
		}
	}
}

func (o *overlay) markSitesIn(name string, set *token.FileSet, file *ast.File) (marked bool) {
	calls := map[int]string{} // by offset
	eachStatement(file, func(statement ast.Stmt) {
		at := set.PositionFor(statement.Pos(), false)
		s := site{spot: spot{name, at.Line}}
		if s.describe(statement); len(s.fields) > 0 && !o.lab.tiny {
			calls[at.Offset] = fmt.Sprintf("labRan(%d, %t); ", len(o.lab.sites), s.timer != "")
			o.lab.sites = append(o.lab.sites, s)
		}
	})
	for _, declaration := range file.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil && o.lab.tiny {
			o.markTrail(calls, set, f)
		}
	}
	if o.purpose == forDelve {
		markSteps(calls, set, file)
	}
	var offsets []int
	for offset := range calls {
		offsets = append(offsets, offset)
	}
	slices.Sort(offsets)
	var b strings.Builder
	text, from := o.read(name), 0
	for _, offset := range offsets {
		b.WriteString(text[from:offset] + calls[offset])
		from = offset
	}
	o.texts[name] = b.String() + text[from:]
	return len(offsets) > 0
}
