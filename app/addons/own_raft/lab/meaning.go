package main

// Decides which of the Raft's fields hold the term, the vote and the commit index, and how the log is
// numbered. A name is only a guess: it counts if it agrees with every message of the run. A field
// that is not recognised stays out of the trace, so it cannot cause a false accusation.

import (
	"regexp"
	"slices"
)

type meaning struct {
	term, vote, commit string          // paths of fields; empty: not recognised
	log                *numbering      // nil: not recognised
	match              []string        // by server; replies.go tests these
	storedVotes        map[[3]int]bool // each server, term and vote that a state shows
	ownVotes           bool            // some candidate stores its own vote
	castVotes          map[[2]int]bool // each server and term in which it grants a vote or asks for one
}

// A numbering gives each entry of the slice its index.
type numbering struct {
	stored bool   // the entries store their own index
	offset string // otherwise the path of a field with the first entry's index; empty: that is 0
	// Added to the first index, while the offset is 0 and afterwards. Logs differ in whether they
	// begin with a placeholder, before and after their first snapshot.
	before, after int
}

func (n *numbering) first(fields numbers) int {
	if offset := fields.get(n.offset); offset > 0 {
		return offset + n.after
	}
	return n.before
}

// firstIn returns the index of the first element of a state's slice.
func (n *numbering) firstIn(r *record) int {
	if last := len(r.whole) - 1; n.stored && last >= 0 {
		return r.whole[last].Index - last // a placeholder's own index is often wrong
	}
	return n.first(r.Fields)
}

func isState(r *record) bool { return r.Kind == "start" || r.Kind == "state" }

var anyName = regexp.MustCompile(`[^?\]]$`)

func (c *cluster) findMeaning() (m meaning) {
	numbered := map[string]int{}
	for _, rpc := range c.messages {
		rpc.read(numbered)
	}
	fields := c.records[0].Fields
	pick := func(pattern *regexp.Regexp, agrees func(path string) bool) string {
		paths := matching(fields, pattern)
		if i := slices.IndexFunc(paths, agrees); i >= 0 {
			return paths[i]
		}
		return ""
	}
	m.term = pick(termName, c.isTerm)
	if m.term != "" {
		m.vote = pick(voteName, func(path string) bool { return c.isVote(m.term, path) })
		m.storedVotes = c.votesIn(m.term, m.vote)
		m.findCastVotes(c.messages)
	}
	// If a field for the term or the vote contradicts the vote requests, some may be pre-votes.
	if m.term == "" || m.vote == "" && len(matching(fields, voteName)) > 0 {
		for _, rpc := range c.messages {
			if rpc.kind == "vote" {
				rpc.kind = ""
			}
		}
		m.term = pick(termName, c.isTerm)
	}
	if m.log = c.findNumbering(matching(fields, anyName)); m.log != nil {
		m.commit = pick(commitName, c.isCommit)
		m.match = matchPaths(fields)
	}
	c.distrustIndexes(m.log)
	return m
}

func (m *meaning) findCastVotes(messages []*message) {
	m.castVotes = map[[2]int]bool{}
	for _, rpc := range messages {
		if rpc.kind != "vote" {
			continue
		}
		candidate := rpc.call.node
		m.ownVotes = m.ownVotes || m.storedVotes[[3]int{candidate, rpc.term, candidate}]
		if m.castVotes[[2]int{candidate, rpc.term}] = true; rpc.granted == 1 {
			m.castVotes[[2]int{rpc.to, rpc.term}] = true
		}
	}
}

// everHad collects a pair of numbers from every state of every server.
func (c *cluster) everHad(of func(r *record) (int, int)) map[[3]int]bool {
	had, last := map[[3]int]bool{}, [3]int{-1}
	for _, r := range c.records {
		if isState(r) || r.Kind == "save" {
			if a, b := of(r); last != [3]int{r.node, a, b} {
				last = [3]int{r.node, a, b}
				had[last] = true
			}
		}
	}
	return had
}

// sentAtRest reports whether the recorder is sure to have seen the state that a request was built
// from. If the lock was held, the server may have crashed before it was released.
func sentAtRest(m *message) bool { return m.kind != "" && !m.call.Held }

func (c *cluster) isTerm(path string) bool {
	had := c.everHad(func(r *record) (int, int) { return r.Fields.get(path), 0 })
	return !slices.ContainsFunc(c.messages, func(m *message) bool {
		return sentAtRest(m) && !had[[3]int{m.call.node, m.term, 0}]
	})
}

func (c *cluster) votesIn(term, path string) map[[3]int]bool {
	return c.everHad(func(r *record) (int, int) { return r.Fields.get(term), r.Fields.get(path) })
}

// isVote accepts a field that holds each granted vote, or each vote that a candidate gives itself.
// A field that holds only the second kind is the vote, and the handler forgets to store it.
func (c *cluster) isVote(term, path string) bool {
	had, granted, own, asked := c.votesIn(term, path), true, true, false
	for _, m := range c.messages {
		if m.kind == "vote" {
			granted = granted && (m.granted != 1 || m.reply.Held || had[[3]int{m.reply.node, m.term, m.call.node}])
			own, asked = own && (m.call.Held || had[[3]int{m.call.node, m.term, m.call.node}]), asked || !m.call.Held
		}
	}
	return granted || own && asked
}

func (c *cluster) isCommit(path string) bool {
	if c.records[0].Fields.get(path) > 0 {
		return false // it is the first entry that is not committed
	}
	highest := map[int]int{}
	for _, r := range c.records {
		if isState(r) {
			highest[r.node] = max(highest[r.node], r.Fields.get(path))
		}
	}
	return !slices.ContainsFunc(c.records, func(r *record) bool {
		if r.Kind == "apply" && !r.Held {
			d, ok := deliveryOf(r)
			return ok && !d.snapshot && d.index > highest[r.node]
		}
		return r.Kind == "call" && sentAtRest(r.rpc) && r.rpc.kind == "append" && r.rpc.commit > highest[r.node]
	})
}

func (c *cluster) findNumbering(integers []string) *numbering {
	start := c.records[0]
	if start.Log == "" {
		return nil
	}
	before := max(0, 1-len(start.whole)) // a log that starts with a placeholder keeps index 0 for it
	candidates := []numbering{{stored: true, before: before}}
	for _, offset := range append([]string{""}, integers...) {
		if name := plain(offset); appliedName.MatchString(name) || commitName.MatchString(name) || anyTermName.MatchString(name) {
			continue // in a short run, these may equal the snapshot's index by chance
		}
		candidates = append(candidates, numbering{false, offset, before, 0}, numbering{false, offset, before, 1})
	}
	var emptying *numbering
	for i := range candidates {
		switch n := &candidates[i]; {
		case !c.fits(n):
		case !c.emptiesALog(n):
			return n
		case emptying == nil:
			emptying = n
		}
	}
	return emptying
}

// emptiesALog reports whether a running server loses all its entries, and its log still begins where it did.
// That may be its mistake. But a first snapshot of the whole log looks the same to a numbering that misses its index.
func (c *cluster) emptiesALog(n *numbering) bool {
	held := map[int]bool{}
	return slices.ContainsFunc(c.records, func(r *record) bool {
		if !isState(r) {
			return false
		}
		had := held[r.node]
		held[r.node] = len(r.whole) > 1 || len(r.whole) == 1 && r.whole[0].Command != ""
		return r.Kind == "state" && had && !held[r.node] && n.firstIn(r) <= 1
	})
}

type heldEntry struct {
	node int
	entry
}

// fits tests a numbering. Servers must have held what they apply, at that index.
func (c *cluster) fits(n *numbering) bool {
	held, previous := map[heldEntry]bool{}, map[int]*record{}
	for _, r := range c.records {
		if !isState(r) {
			continue
		}
		first, old, from := n.firstIn(r), previous[r.node], 0
		if n.stored && slices.ContainsFunc(r.Entries, func(e entry) bool { return e.Index == unknown }) {
			return false
		}
		if old != nil && r.Kind == "state" {
			if !keepsItsEnd(old.whole, n.firstIn(old), r.whole, first) {
				return false
			}
			if n.firstIn(old) == first {
				from = r.Kept
			}
		}
		for i := from; i < len(r.whole); i++ {
			held[heldEntry{r.node, entry{0, first + i, r.whole[i].Command}}] = true
			held[heldEntry{r.node, entry{r.whole[i].Term, first + i, ""}}] = true
		}
		previous[r.node] = r
	}
	// A mistake in the student's code may make a few entries disagree. A wrong numbering shifts all
	// entries after a snapshot, so these are counted by themselves.
	var agree, disagree [2]int
	for _, r := range c.records {
		if isState(r) {
			previous[r.node] = r
		}
		var claim entry
		if r.Kind == "apply" {
			if d, ok := deliveryOf(r); ok && !d.snapshot {
				claim = entry{0, d.index, r.Text}
			}
		} else if r.Kind == "call" {
			if claim, _ = r.rpc.lastEntry(); claim.Command != "" {
				claim.Term = 0 // neighbours often have the same term, but seldom the same command
			}
		}
		if claim.Index == 0 || r.Held {
			continue
		}
		shifted := 0
		if state := previous[r.node]; n.firstIn(state) > 1 {
			shifted = 1
		}
		if held[heldEntry{r.node, claim}] {
			agree[shifted]++
		} else {
			disagree[shifted]++
		}
	}
	return disagree[0]*20 <= agree[0] && disagree[1]*20 <= agree[1]
}

// keepsItsEnd fails if a compaction dropped the first entries, and the numbering moved the rest.
func keepsItsEnd(old []entry, oldFirst int, now []entry, first int) bool {
	if len(now) == 0 || len(old) == 0 {
		return first >= oldFirst
	}
	last := now[len(now)-1]
	compacted := len(now) < len(old) && last.Command != "" && last == old[len(old)-1] && last != old[len(now)-1]
	if compacted || len(now) == len(old) && len(now) > 1 && (&old[0] == &now[0] || slices.Equal(old, now)) {
		return first+len(now) == oldFirst+len(old)
	}
	return first >= oldFirst
}

// distrustIndexes forgets the index fields of a handler's requests, unless they describe entries that
// the senders really had.
func (c *cluster) distrustIndexes(n *numbering) {
	wrong := map[string]bool{}
	if n != nil {
		lasts := c.everHad(func(r *record) (int, int) {
			if len(r.whole) == 0 {
				return n.firstIn(r) - 1, 0
			}
			return n.firstIn(r) + len(r.whole) - 1, 0
		})
		for _, m := range c.messages {
			if m.kind == "vote" && sentAtRest(m) && !lasts[[3]int{m.call.node, m.index, 0}] {
				wrong[m.call.Method] = true
			}
		}
	}
	for _, m := range c.messages {
		if m.kind != "snapshot" && (n == nil || wrong[m.call.Method] || m.index < 0) {
			m.index, m.entryTerm = unknown, unknown
		}
	}
}
