package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"
)

const nameWidth = 32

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
		for _, r := range c.failures {
			if r, err = p.inDetail(ctx, r, out); err != nil {
				return false, err
			}
			if !r.failed {
				out.line("%-*s seed %d failed once but not again, so it does not count", nameWidth, p.test, r.seed)
				continue
			}
			for _, failure := range c.failures {
				row.FailedSeeds = append(row.FailedSeeds, failure.seed)
			}
			slices.Sort(row.FailedSeeds)
			p.reportFailure(ctx, r, row, fmt.Sprintf(" (%d of %s, %.1f s)", len(c.failures), p.count(row.Seeds), time.Since(begin).Seconds()), out)
			return false, p.reportUnnoticed(ctx, all, out)
		}
	}
	out.line("%-*s passes %s (%.1f s)", nameWidth, p.test, p.count(row.Seeds), time.Since(begin).Seconds())
	return true, p.reportUnnoticed(ctx, all, out)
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
	}
	if fresh := joined(p.tally.NotChecked, c.unknown...); len(fresh) > len(p.tally.NotChecked) {
		printUnknown(out, fresh[len(p.tally.NotChecked):])
		p.tally.NotChecked = fresh
	}
	return nil
}

func (p *player) reportFinding(r result, m *mistake, out *console) {
	f := p.describe(m)
	c, isNew := p.tally.causeOf(f, p.test, r.seed)
	if c.noteUnnoticed(p.test); !isNew {
		return
	}
	printDetail(out, "finding", fmt.Sprintf("%s %d passes, but breaks a rule that the lab's test did not notice", p.unit(), r.seed))
	printFinding(out, "what went wrong", f)
	r.retelling.addRemark(m.time, "A rule is broken: "+m.what)
	if file := p.traceFile(r.seed); file == p.trace && p.tally.traced && p.seed == 0 {
		p.printRun(out, r, c, fmt.Errorf("%s holds an earlier run; name a folder with -trace to get both", shellWord(file)))
	} else {
		p.printRun(out, r, c, p.writeRun(file, r.retelling))
	}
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
		if p.real {
			out.line("%s", line.text)
		} else {
			out.line("%11.6f  %s", line.at.Seconds(), line.text)
		}
	}
	if row.Seeds = 1; r.failed {
		row.FailedSeeds = []int{r.seed}
		p.reportFailure(ctx, r, row, "", out)
		return false, nil
	}
	out.line("%-*s %s %d passes", nameWidth, p.test, p.unit(), r.seed)
	wanted := p.trace != "" || p.page != ""
	if !p.testsOnly {
		err = p.reportUnnoticed(ctx, catch{unnoticed: []result{r}, unknown: r.retelling.unknown}, out)
	} else if m := cmp.Or(r.retelling.mistake, r.retelling.firstRisk()); wanted {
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

func printDetail(out *console, label, text string) { out.line("  %-17s %s", label+":", text) }

func printFinding(out *console, label string, f finding) {
	printDetail(out, label, f.what)
	if len(f.places) > 0 {
		printDetail(out, "look at", strings.Join(f.places, ", "))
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

func (p *player) reportFailure(ctx context.Context, r result, row *testRow, counts string, out *console) {
	retelling, file := r.retelling, p.traceFile(r.seed)
	row.Message = p.testersMessage(r)
	out.line("%-*s %s %d fails: %s%s", nameWidth, p.test, p.unit(), r.seed, row.Message, counts)
	if row.Suspicion {
		printDetail(out, "only a suspicion", p.suspicion())
	}
	end, ended := p.explainEnd(r)
	f, found := end, ended
	if !ended || retelling.mistake != nil {
		f, found = p.explain(r, retelling)
	}
	if m := cmp.Or(retelling.mistake, retelling.stall, retelling.firstRisk()); m != nil {
		label := "A rule is broken: "
		if m == retelling.stall && p.lab.tiny {
			label = "Why the test waits: "
		}
		retelling.addRemark(m.time, label+m.what)
	}
	retelling.addRemark(retelling.end, "The test fails: "+row.Message)
	if found && p.repeats(f, out) {
		return
	}
	written := p.writeRun(file, retelling)
	if written == nil && !found && len(retelling.risks) == 0 && !p.lab.tiny {
		f.what, found = firstViolation(ctx, file)
		if f.rule, _, _ = strings.Cut(f.what, " "); found && p.repeats(f, out) { // the first word is the property
			return
		}
	}
	var c *cause
	if found {
		c, _ = p.tally.causeOf(f, p.test, r.seed)
		c.Fails = joined(c.Fails, p.test)
	}
	switch {
	case ended && retelling.mistake != nil:
		printFinding(out, "what went wrong", end)
		printFinding(out, "before that", f)
	case found:
		printFinding(out, "what went wrong", f)
	case len(retelling.risks) == 0:
		printDetail(out, "what went wrong", "no rule that lab.go checks was broken; start from the test's message and your prints")
		printUnknown(out, retelling.unknown)
	}
	if risk := retelling.firstRisk(); risk != nil && retelling.mistake == nil {
		p.reportRisk(r, risk, found, out)
	}
	p.printRun(out, r, c, written)
}

// repeats reports a failure whose cause has been explained already.
func (p *player) repeats(f finding, out *console) bool {
	known := p.tally.known(f)
	if known == nil || p.testsOnly {
		return false
	}
	known.Fails = joined(known.Fails, p.test)
	printDetail(out, "what went wrong", "the same as in "+known.Test+known.where())
	return true
}

// reportRisk names a rule that a failed run has broken, although nothing shows that this made it fail.
func (p *player) reportRisk(r result, risk *mistake, explained bool, out *console) {
	f := p.describe(risk)
	_, isNew := p.tally.causeOf(f, p.test, r.seed)
	if !explained {
		printFinding(out, "possible cause", f)
	} else if isNew {
		printFinding(out, "before that", f)
	}
}

// printRun says how to see a run. `c` may be nil.
func (p *player) printRun(out *console, r result, c *cause, written error) {
	if written != nil {
		printDetail(out, "see the run", written.Error())
	} else if printDetail(out, "see the run", p.howToSee(p.traceFile(r.seed))); c != nil {
		c.Trace = p.traceFile(r.seed)
	}
	if p.seed == 0 && !p.real {
		again := fmt.Sprintf("%s test -run '^%s$' -seed %d", ownCommand(), p.test, r.seed)
		if p.testsOnly {
			again += " -tests-only"
		}
		printDetail(out, "with your prints", again)
	}
}

func shellWord(word string) string {
	if regexp.MustCompile(`^[\w./-]+$`).MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

var violatedLine = regexp.MustCompile(`(?m)^violated: (.*)$`)

// firstViolation asks Raftarium, if it is installed. It has more checks than lab.go.
func firstViolation(ctx context.Context, trace string) (string, bool) {
	if !strings.HasPrefix(trace, "/") {
		trace = "." + string(os.PathSeparator) + trace
	}
	output, _ := raftariumCommand(ctx, "view", "--check", trace).Output()
	match := violatedLine.FindSubmatch(output)
	if match == nil {
		return "", false
	}
	return string(match[1]), true
}
