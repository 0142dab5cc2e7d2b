package main

// When two peers of TinyKV have different data, this file finds the condition at which their Readys went different ways.

import "go/ast"

// A parting is such a difference, with the turns in which the two peers reached its applied index.
type parting struct {
	*mistake
	one, other *peerTurn
}

// locateParting is called when both turns are over. The write to the key stays as the second line.
func (lab *folder) locateParting(p parting) {
	if p.mistake == nil {
		return
	}
	write := p.clue
	p.clue.guess = true // the other peer may be the one that is wrong
	if p.one == nil || p.other == nil {
		return
	}
	one, other := lab.routeIn(p.one.end), lab.routeIn(p.other.end)
	for _, frame := range lab.framesOf(write.stack) {
		condition := one.last(func(s *site) bool {
			test, isIf := s.node.(*ast.IfStmt)
			return isIf && s.function == frame.function && s.line <= frame.line && other.siteOf(test) != nil && len(test.Body.List) > 0 &&
				(one.siteOf(test.Body.List[0]) == nil) != (other.siteOf(test.Body.List[0]) == nil)
		})
		if condition != nil {
			p.clue.stack, p.clue.beside = []spot{condition.spot}, &write
			p.what += ", and the two went different ways at the first line below"
			return
		}
	}
}
