package main

// Answers questions about the statements that have run in one turn of a TinyKV peer.

import (
	"cmp"
	"encoding/binary"
	"go/ast"
	"slices"
)

// A route has each site that has run, in the order of the last time that it did.
type route struct {
	lab   *folder
	sites []*site
	order map[ast.Node]int // from 1
	steps map[*site]int    // in a build for Delve
}

// routeIn takes a record of the kind wrote or turned, or nil.
func (lab *folder) routeIn(r *record) route {
	w := route{lab: lab, order: map[ast.Node]int{}, steps: map[*site]int{}}
	if r == nil {
		return w
	}
	for rest := []byte(r.Text); len(rest) > 0; {
		id, size := binary.Varint(rest)
		step, more := binary.Varint(rest[size:])
		one := &lab.sites[id]
		w.sites, rest = append(w.sites, one), rest[size+more:]
		w.order[one.node], w.steps[one] = len(w.sites), r.Count+int(step)
	}
	return w
}

// A codeLine is a part of a site, such as one field of a literal. The zero value stands for none.
type codeLine struct {
	*site
	part ast.Node
}

func (s *site) whole() codeLine {
	if s == nil {
		return codeLine{}
	}
	return codeLine{s, s.node}
}

func (s *site) isEntry() bool { return s.node == ast.Node(s.function) }

func (s *site) isCase() bool {
	_, is := s.node.(*ast.CaseClause)
	return is
}

// siteOf returns nil unless the node has run.
func (w route) siteOf(node ast.Node) *site {
	if w.order[node] == 0 {
		return nil
	}
	return w.sites[w.order[node]-1]
}

func (w route) last(is func(*site) bool) *site {
	for i := len(w.sites) - 1; i >= 0; i-- {
		if is(w.sites[i]) {
			return w.sites[i]
		}
	}
	return nil
}

func (w route) first(is func(*site) bool) *site {
	if i := slices.IndexFunc(w.sites, is); i >= 0 {
		return w.sites[i]
	}
	return nil
}

// eachOwn visits the nodes of one type that a statement evaluates itself, and so not those in its blocks.
func eachOwn[T ast.Node](statement ast.Node, visit func(T)) {
	if clause, ok := statement.(*ast.CaseClause); ok {
		for _, e := range clause.List {
			eachOwn(e, visit)
		}
		return
	}
	ast.Inspect(statement, func(node ast.Node) bool {
		if one, ok := node.(T); ok {
			visit(one)
		}
		_, block := node.(*ast.BlockStmt)
		return !block
	})
}

func mentions(statement ast.Node, names ...string) (found bool) {
	eachOwn(statement, func(name *ast.Ident) { found = found || slices.Contains(names, name.Name) })
	return found
}

func encloses(outer, inner ast.Node) bool {
	return outer.Pos() <= inner.Pos() && inner.End() <= outer.End()
}

// callee returns the entry of the function that a call in `from` has reached, or nil. Of several with its name, that is the next to run.
func (w route) callee(from *site, call *ast.CallExpr) *site {
	return w.first(func(s *site) bool {
		return s.isEntry() && s.function.Name.Name == lastName(call.Fun) && s.function != from.function && w.order[s.node] > w.order[from.node]
	})
}

// exitOf returns the return statement at which a function has last ended, or nil.
func (w route) exitOf(f *ast.FuncDecl) *site {
	return w.last(func(s *site) bool {
		_, returns := s.node.(*ast.ReturnStmt)
		return returns && s.function == f && w.order[s.node] > w.order[f]
	})
}

// framesOf returns the student's statements on a stack, the innermost first.
func (lab *folder) framesOf(stack []spot) (frames []*site) {
	for _, at := range stack {
		var inner *site
		for i := range lab.sites {
			if s := &lab.sites[i]; s.file == at.file && s.line <= at.line && at.line <= s.set.PositionFor(s.node.End(), false).Line &&
				(inner == nil || encloses(inner.node, s.node)) {
				inner = s
			}
		}
		if inner != nil {
			frames = joined(frames, inner)
		}
	}
	return frames
}

// parameterOf returns the name of the function's parameter of this type, or "".
func parameterOf(f *ast.FuncDecl, kind string) string {
	for _, field := range f.Type.Params.List {
		if typeName(field.Type) == kind && len(field.Names) > 0 {
			return field.Names[0].Name
		}
	}
	return ""
}

// bare returns the x in &x, *x and (x).
func bare(e ast.Expr) ast.Expr {
	switch e := e.(type) {
	case *ast.UnaryExpr:
		return bare(e.X)
	case *ast.StarExpr:
		return bare(e.X)
	case *ast.ParenExpr:
		return bare(e.X)
	}
	return e
}

// dispatches reports whether a statement chooses by a message's type, or is a switch on the role.
func dispatches(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.SwitchStmt:
		return mentions(node, "MsgType", "GetMsgType", "State") || slices.ContainsFunc(node.Body.List, func(clause ast.Stmt) bool { return dispatches(clause) })
	case *ast.IfStmt, *ast.CaseClause:
		return mentions(node, "MsgType", "GetMsgType")
	}
	return false
}

// handlerFrom follows a message from a function's entry, through all that only pass it on. It returns the
// entry of the function that has dealt with it, or a case, or the switch that has no case for it.
func (w route) handlerFrom(entry *site) *site {
	f, found, passesOn := entry.function, entry, entry.function.Name.Name == "Step" || len(entry.function.Body.List) == 1
	var choice *ast.SwitchStmt
	for _, s := range w.sites {
		if s.function != f {
			continue
		}
		if node, ok := s.node.(*ast.SwitchStmt); ok && dispatches(node) {
			choice, found = node, s
		} else if clause, ok := s.node.(*ast.CaseClause); ok && choice != nil && slices.Contains(choice.Body.List, ast.Stmt(clause)) {
			found = s
		}
		passesOn = passesOn || dispatches(s.node)
		eachOwn(s.node, func(call *ast.CallExpr) {
			if next := w.receiverOf(s, call); next != nil && passesOn {
				found = next
			}
		})
	}
	if found != entry && found.isEntry() {
		return w.handlerFrom(found)
	}
	return found
}

func onlyPrints(statement ast.Stmt) bool {
	if e, ok := statement.(*ast.ExprStmt); ok {
		call, isCall := e.X.(*ast.CallExpr)
		return isCall && printName.MatchString(lastName(call.Fun))
	}
	return false
}

// handlerInCase goes on to the function that gets the message, or that does all the case's work.
func (w route) handlerInCase(clause *site) *site {
	var next *site
	body := slices.DeleteFunc(slices.Clone(clause.node.(*ast.CaseClause).Body), onlyPrints)
	for _, s := range w.sites {
		if s.function != clause.function || !encloses(clause.node, s.node) {
			continue
		}
		_, isCall := s.node.(*ast.ExprStmt)
		eachOwn(s.node, func(call *ast.CallExpr) {
			if next = cmp.Or(w.receiverOf(s, call), next); isCall && len(body) == 1 && s.node == ast.Node(body[0]) {
				next = cmp.Or(next, w.callee(s, call))
			}
		})
	}
	if next == nil {
		return clause
	}
	return w.handlerFrom(next)
}

// receiverOf returns the function to which a call hands its caller's message, or nil. One that only tests or prints it does not count.
func (w route) receiverOf(from *site, call *ast.CallExpr) *site {
	name := parameterOf(from.function, "Message")
	if !slices.ContainsFunc(call.Args, func(e ast.Expr) bool { return lastName(bare(e)) == name }) || name == "" || printName.MatchString(lastName(call.Fun)) {
		return nil
	}
	next := w.callee(from, call)
	if after := w.order[from.node]; next == nil && after < len(w.sites) && w.sites[after].isEntry() {
		next = w.sites[after] // a variable holds the function
	}
	_, unused := from.node.(*ast.ExprStmt)
	if next == nil || w.order[next.node] <= w.order[from.function] || !unused && resultOf(next.function) != "error" {
		return nil
	}
	return next
}

// A skipSearch finds the condition that has kept a wanted statement from running.
type skipSearch struct {
	route
	wanted  func(ast.Node) bool
	leading map[string]bool // the names of the functions that hold or call such a statement
	seen    map[*site]bool
	found   codeLine // the one that has run last
}

// skipped searches a function or a case, and all that it has called.
func (w route) skipped(start *site, wanted func(ast.Node) bool) codeLine {
	const deepestCall = 4
	k := &skipSearch{route: w, wanted: wanted, leading: map[string]bool{}, seen: map[*site]bool{}}
	for depth := 0; depth < deepestCall; depth++ {
		for i := range w.lab.sites {
			if s := &w.lab.sites[i]; s.isEntry() && k.leadsThere(s.node) {
				k.leading[s.function.Name.Name] = true
			}
		}
	}
	k.inside(start)
	return k.found
}

func (k *skipSearch) leadsThere(node ast.Node) bool {
	leads := func(function ast.Expr) bool { return k.leading[lastName(function)] }
	return contains(node, func(inner ast.Node) bool {
		call, isCall := inner.(*ast.CallExpr)
		return k.wanted(inner) || isCall && (leads(call.Fun) || slices.ContainsFunc(call.Args, leads))
	})
}

func (k *skipSearch) offer(line codeLine) {
	if line.site != nil && !dispatches(line.part) && (k.found.site == nil || k.order[line.node] >= k.order[k.found.node]) {
		k.found = line
	}
}

// inside searches a site that has run.
func (k *skipSearch) inside(s *site) {
	if s == nil || k.seen[s] {
		return
	}
	k.seen[s] = true
	eachOwn(s.node, func(call *ast.CallExpr) { k.inside(k.callee(s, call)) })
	switch node := s.node.(type) {
	case *ast.CaseClause:
		k.among(node.Body, codeLine{})
	case *ast.SwitchStmt:
		for _, clause := range node.Body.List {
			k.among([]ast.Stmt{clause}, s.whole())
		}
	default:
		eachOwn(node, func(block *ast.BlockStmt) { k.among(block.List, codeLine{s, conditionAround(node, block)}) })
	}
}

// conditionAround returns the innermost `if` of a statement that holds a node, or else the statement.
func conditionAround(statement, inner ast.Node) ast.Node {
	found := statement
	ast.Inspect(statement, func(node ast.Node) bool {
		if test, ok := node.(*ast.IfStmt); ok && encloses(test, inner) {
			found = test
		}
		return true
	})
	return found
}

// among searches a block. If none of it has run, `guard` has decided that.
func (k *skipSearch) among(block []ast.Stmt, guard codeLine) {
	for _, statement := range block {
		s := k.siteOf(statement)
		switch leads := k.leadsThere(statement); {
		case s == nil && leads:
			k.offer(guard)
			return
		case leads:
			k.inside(s)
		}
		if s != nil { // it may be the one that has left the block
			end := k.last(func(inner *site) bool { return inner.function == s.function && encloses(statement, inner.node) })
			guard = codeLine{end, conditionAround(statement, end.node)}
		}
	}
}
