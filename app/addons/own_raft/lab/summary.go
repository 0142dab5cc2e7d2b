package main

// The last lines of `test`: each cause with its line, the likeliest first, and the command to run next.

import (
	"cmp"
	"slices"
	"strings"
)

// weight says how well a cause explains the failed tests. A broken rule explains more than a symptom does.
func (c *cause) weight() int {
	const ofHarm, ofRisk = 4, 2
	switch c.gravity {
	case harm:
		return ofHarm*len(c.Fails) + ofRisk*len(c.MayFail)
	case deviation:
		return 0
	}
	return len(c.Fails) + ofRisk*len(c.MayFail)
}

func (t *tally) rankCauses() {
	slices.SortStableFunc(t.Causes, func(a, b *cause) int {
		return cmp.Or(cmp.Compare(b.weight(), a.weight()), cmp.Compare(b.gravity, a.gravity), cmp.Compare(len(b.Unnoticed), len(a.Unnoticed)))
	})
}

func someTests(names []string) string {
	if len(names) == 1 {
		return names[0]
	}
	return counted(len(names), "test")
}

func (c *cause) effect() string {
	switch {
	case len(c.Fails) > 0:
		return "fails " + someTests(c.Fails)
	case len(c.MayFail) > 0:
		return "may fail " + someTests(c.MayFail)
	case len(c.Unnoticed) > 0:
		return "unnoticed in " + someTests(c.Unnoticed)
	}
	return "seen in " + c.Test
}

// unexplained returns the failed tests for which no cause is known.
func (t *tally) unexplained() (rows []*testRow) {
	for _, row := range t.Tests {
		explains := func(c *cause) bool {
			return slices.Contains(c.Fails, row.Name) || c.gravity != deviation && slices.Contains(c.MayFail, row.Name)
		}
		if len(row.FailedSeeds) > 0 && !slices.ContainsFunc(t.Causes, explains) {
			rows = append(rows, row)
		}
	}
	return rows
}

func (t *tally) printCauses(out *console) {
	next := ""
	for i, c := range t.Causes {
		out.line("Cause %d%s: %s [%s]", i+1, c.where(), gist(c.What), c.effect())
		next = cmp.Or(next, c.Next)
	}
	if rows := t.unexplained(); len(rows) > 0 {
		names := rows[0].Name
		if len(rows) > 1 {
			names += " (and " + counted(len(rows)-1, "more test") + ")"
		}
		out.line("No cause is known for %s: %s", names, rows[0].Message)
		if len(t.Causes) == 0 || t.Causes[0].weight() == 0 && t.Causes[0].gravity < risk {
			next = rows[0].next
		}
	}
	if next != "" {
		out.line("Next: %s", next)
	}
}

// print ends with the counts if the seeds are fixed, because scripts read that line.
func (t *tally) print(o options, out *console) {
	if len(t.NotPlayed) > 0 {
		out.line("Not played: %s", abridged(t.NotPlayed))
	} else if t.FailedSeeds+t.Findings == 0 && o.seed == 0 {
		out.line("No seed failed. That does not prove the code correct: data races and slow code only show in `go test -race`.")
	}
	if o.budget > 0 && !o.testsOnly {
		out.line("\n%s", t.counts(o.real))
	}
	if o.budget > 0 || !o.testsOnly {
		t.printCauses(out)
	}
	if o.budget == 0 && !o.testsOnly {
		out.line("%s", t.counts(o.real))
	}
}

// firstCause returns the two columns of a class's table. A failed test without a broken rule shows its own message.
func (t *tally) firstCause() (what, where string) {
	var parts []string
	for _, row := range t.Tests {
		fails := func(c *cause) bool { return c.gravity >= risk && slices.Contains(c.Fails, row.Name) }
		if len(row.FailedSeeds) > 0 && !slices.ContainsFunc(t.Causes, fails) {
			parts = append(parts, row.Name+": "+row.Message)
		}
	}
	if len(t.Causes) > 0 {
		switch first := t.Causes[0]; {
		case len(first.Fails) > 0 || parts == nil:
			parts, where = slices.Insert(parts, 0, first.What), listPlaces(first.Places, first.Guess)
		case len(first.MayFail) > 0:
			parts, where = append(parts, "a possible cause: "+first.What), listPlaces(first.Places, first.Guess)
		}
	}
	return strings.Join(parts, " | "), where
}
