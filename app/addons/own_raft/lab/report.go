package main

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

const nameWidth, detailColumn = 32, 20

// playAndReport plays the test as the options ask, and prints the result.
func (p *player) playAndReport(ctx context.Context, out *console) (passes bool, err error) {
	begin := time.Now()
	row := p.tally.addTest(p.test, p.suspicion() != "")
	defer func() { row.Passes, row.Seconds = passes, time.Since(begin).Round(time.Millisecond).Seconds() }()
	if p.seed != 0 {
		return p.playOne(ctx, row, out)
	}
	var all catch
	for row.Seeds < p.seeds {
		c, err := p.hunt(ctx, row.Seeds+1, out)
		if err != nil {
			return false, err
		}
		row.Seeds, all.unnoticed, all.unknown = row.Seeds+c.played, append(all.unnoticed, c.unnoticed...), joined(all.unknown, c.unknown...)
		all.include(c.coverage)
		for _, r := range c.failures {
			if r, err = p.inDetail(ctx, r, out); err != nil {
				return false, err
			}
			if !r.failed {
				p.reportOnce(r, out)
				continue
			}
			for _, failure := range c.failures {
				row.FailedSeeds = append(row.FailedSeeds, failure.seed)
			}
			slices.Sort(row.FailedSeeds)
			p.reportFailure(ctx, r, row, p.failureCounts(row, time.Since(begin)), out)
			for _, other := range c.failures {
				if err = p.reportOtherFailure(ctx, other, row, out); err != nil {
					return false, err
				}
			}
			return false, p.reportUnnoticed(ctx, all, out)
		}
	}
	p.reportPass(row, time.Since(begin), out)
	p.reportCoverage(all.coverage, out)
	return true, p.reportUnnoticed(ctx, all, out)
}

func (p *player) reportOnce(r result, out *console) {
	out.line("%-*s seed %d failed once but not again, so it does not count", nameWidth, p.test, r.seed)
}

func (p *player) reportPass(row *testRow, took time.Duration, out *console) {
	out.line("%-*s passes %s (%.1f s)", nameWidth, p.test, p.count(row.Seeds), took.Seconds())
}

func (p *player) failureCounts(row *testRow, took time.Duration) string {
	return fmt.Sprintf(" (%d of %s, %.1f s)", len(row.FailedSeeds), p.count(row.Seeds), took.Seconds())
}

// inDetail plays a run again, unless its record is detailed already.
func (p *player) inDetail(ctx context.Context, r result, out *console) (result, error) {
	if r.retelling != nil && r.retelling.detailed {
		return r, nil
	}
	out.progress("%s: playing seed %d again", p.test, r.seed)
	return p.play(ctx, r.seed, detailed)
}

// reportUnnoticed reports the rules that passing runs have broken, and what they could not check.
func (p *player) reportUnnoticed(ctx context.Context, c catch, out *console) (err error) {
	for _, r := range c.unnoticed {
		for _, m := range r.retelling.brokenRules() {
			if known := p.tally.byRule[m.rule]; known != nil {
				known.noteUnnoticed(p.test)
				continue
			}
			if r, err = p.inDetail(ctx, r, out); err != nil {
				return err
			}
			if again := r.retelling.breach(m.rule); again != nil && !r.failed { // what does not happen twice does not count
				p.reportFinding(r, again, out)
			}
		}
		p.reportUnread(r, out)
	}
	p.reportUnknown(c.unknown, out)
	return nil
}

func (p *player) reportUnread(r result, out *console) {
	if what := "the rules in a seed of " + p.test + ": " + r.retelling.unread; r.retelling.unread != "" && !slices.Contains(p.tally.LeftOut, what) {
		p.tally.LeftOut = append(p.tally.LeftOut, what)
		out.line("Left out %s.", what)
	}
}

func (p *player) reportUnknown(parts []string, out *console) {
	if fresh := joined(p.tally.NotChecked, parts...); len(fresh) > len(p.tally.NotChecked) {
		printUnknown(out, fresh[len(p.tally.NotChecked):])
		p.tally.NotChecked = fresh
	}
}

func (p *player) reportFinding(r result, m *mistake, out *console) {
	f := p.describe(m)
	c, isNew := p.tally.causeOf(f, p.test, r.seed)
	if c.noteUnnoticed(p.test); !isNew {
		return
	}
	if p.budget > 0 { // the test's own line comes only at the end
		out.line("%s", p.test)
	}
	printDetail(out, "finding", fmt.Sprintf("%s %d passes, but breaks a rule that the lab's test did not notice", p.unit(), r.seed))
	printFinding(out, "what went wrong", f)
	file := p.traceFile(r.seed)
	written := fmt.Errorf("%s holds an earlier run; name a folder with -trace to get both", shellWord(file))
	if file != p.trace || !p.tally.traced || p.seed != 0 {
		written = p.writeRun(file, r.retelling)
	}
	p.noteRun(c, r, m, written)
	p.printRun(out, r, m, written)
}

// unit names what is counted. A run in real time has a number, but no seed.
func (p *player) unit() string {
	if p.real {
		return "run"
	}
	return "seed"
}

func (p *player) count(n int) string { return counted(n, p.unit()) }

func (p *player) playOne(ctx context.Context, row *testRow, out *console) (passes bool, err error) {
	out.progress("%s: seed %d", p.test, p.seed)
	r, err := p.play(ctx, p.seed, detailed)
	if err != nil {
		return false, err
	}
	for _, line := range r.prints {
		p.printLine(out, line)
	}
	if row.Seeds = 1; r.failed {
		row.FailedSeeds = []int{r.seed}
		p.reportFailure(ctx, r, row, "", out)
		return false, nil
	}
	out.line("%-*s %s %d passes", nameWidth, p.test, p.unit(), r.seed)
	wanted := p.trace != "" || p.page != ""
	if !p.testsOnly {
		p.reportCoverage(r.retelling.coverage, out)
		err = p.reportUnnoticed(ctx, catch{unnoticed: []result{r}, unknown: r.retelling.unknown}, out)
	} else if m := r.firstStop(); wanted {
		// The test did not notice a broken rule, but the student asked what happened in this run.
		if m != nil {
			printFinding(out, "but", p.describe(m))
		}
		printUnknown(out, r.retelling.unknown)
	}
	if err != nil || !wanted || len(r.retelling.events) == 0 { // one of the student's own tests may have no network
		return true, err
	}
	return true, p.writeRun(p.traceFile(r.seed), r.retelling)
}

func printDetail(out *console, label, text string) {
	out.line("%-*s %s", detailColumn-1, "  "+label+":", text)
}

func printFinding(out *console, label string, f finding) {
	printDetail(out, label, f.what)
	if len(f.places) > 0 {
		printDetail(out, "look at", listPlaces(f.places, f.guess))
	}
	if len(f.places) > 0 && f.basis != "" {
		printDetail(out, "in this run", f.basis)
	}
	for _, input := range f.inputs {
		printDetail(out, "it depends on", input)
	}
}

func printUnknown(out *console, parts []string) {
	if len(parts) > 0 {
		printDetail(out, "not checked", "lab.go did not recognise "+strings.Join(parts, ", ")+" in your code")
	}
}

// suspicion says why a failure of this test may be due to fake time. It is empty for most tests.
func (p *player) suspicion() string {
	switch {
	case p.real:
	case p.lab.tiny && splitTest.MatchString(p.test):
		return "whether a region splits in time depends on the speed of the machine; confirm it with go test"
	case !p.lab.tiny && p.suite.dir != p.lab.raft:
		return "in the key-value labs, fake time may cause failures; confirm it with -real"
	}
	return ""
}

func shellWord(word string) string {
	if regexp.MustCompile(`^[\w./-]+$`).MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
