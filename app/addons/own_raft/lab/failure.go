package main

// Reports a failed seed: its cause first, and then how to see the run and how to debug it.

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
)

func (p *player) reportFailure(ctx context.Context, r result, row *testRow, counts string, out *console) {
	d, file := r.diagnosis, p.traceFile(r.seed)
	if row.symptoms == nil {
		row.Message, row.next = p.testersMessage(r), p.printsCommand(r.seed)
	}
	row.symptoms = append(row.symptoms, r.symptom)
	out.line("%-*s %s %d fails: %s%s", nameWidth, p.test, p.unit(), r.seed, p.testersMessage(r), counts)
	row.Suspicion = row.Suspicion && !p.failsAtAnySpeed(r)
	if p.reportUnread(r, out); row.Suspicion {
		printDetail(out, "only a suspicion", p.suspicion())
	}
	if p.repeats(d, r, out) {
		return
	}
	written := p.writeRun(file, r.retelling)
	if written == nil && d.likeliest() == nil && !p.lab.tiny {
		if what, found := firstViolation(ctx, file); found {
			property, _, _ := strings.Cut(what, " ")
			if d.cause = (&finding{what: what, rule: property}); p.repeats(d, r, out) {
				return
			}
		}
	}
	p.printDiagnosis(d, r, out)
	p.countDiagnosis(d, r, written)
	p.printRun(out, r, r.firstStop(), written)
}

// reportOtherFailure reports a further seed of a failed test, if -all is given and its message is a new one.
func (p *player) reportOtherFailure(ctx context.Context, r result, row *testRow, out *console) (err error) {
	const mostMessages = 5 // a test may end with any line that the student prints
	isNew := func() bool { return r.failed && !slices.Contains(row.symptoms, r.symptom) }
	if !p.all || len(row.symptoms) >= mostMessages || !isNew() {
		return nil
	}
	if r, err = p.inDetail(ctx, r, out); err == nil && isNew() {
		p.otherSeeds = append(p.otherSeeds, r.seed)
		p.reportFailure(ctx, r, row, "", out)
	}
	return err
}

func (p *player) printDiagnosis(d diagnosis, r result, out *console) {
	if d.possibleFirst {
		printFinding(out, "possible cause", *d.possible)
	}
	switch {
	case d.cause != nil:
		printFinding(out, "what went wrong", *d.cause)
	case r.retelling.unread != "":
	case d.isAlsoWrong():
		printDetail(out, "what went wrong", "no broken rule explains this; start from the test's message and your prints")
	case !d.possibleFirst:
		printDetail(out, "what went wrong", "no rule that lab.go checks was broken; start from the test's message and your prints")
		printUnknown(out, r.retelling.unknown)
		p.reportCoverage(coverage{unchecked: r.retelling.unchecked}, out)
	}
	if d.after != nil {
		printFinding(out, "after that", *d.after)
	}
	if d.isAlsoWrong() && p.tally.known(*d.possible) == nil {
		printFinding(out, "before that", *d.possible)
	}
}

// isAlsoWrong reports whether a rule is broken beside the cause. A mere suspect is left out then.
func (d diagnosis) isAlsoWrong() bool {
	return d.possible != nil && !d.possibleFirst && d.possible.mistake.gravity != symptom
}

func (p *player) countDiagnosis(d diagnosis, r result, written error) {
	if d.cause != nil {
		c, _ := p.tally.causeOf(*d.cause, p.test, r.seed)
		c.Fails = joined(c.Fails, p.test)
		p.noteRun(c, r, d.cause.mistake, written)
	}
	if d.possibleFirst || d.isAlsoWrong() {
		c, _ := p.tally.causeOf(*d.possible, p.test, r.seed)
		if p.noteRun(c, r, d.possible.mistake, written); d.possibleFirst {
			c.MayFail = joined(c.MayFail, p.test)
		}
	}
}

// repeats reports a failure whose cause has been explained already.
func (p *player) repeats(d diagnosis, r result, out *console) bool {
	if d.likeliest() == nil || p.testsOnly || d.cause != nil && p.tally.known(*d.cause) == nil {
		return false
	}
	known, label := p.tally.known(*d.likeliest()), "what went wrong"
	switch {
	case known == nil || d.possibleFirst && (len(known.Fails)+len(known.MayFail) == 0 || known.gravity == deviation):
		return false // the student needs this run, since it may have another cause
	case d.possibleFirst:
		label = "possible cause"
	default:
		d.possible = nil
	}
	p.countDiagnosis(d, r, os.ErrNotExist)
	printDetail(out, label, "the same as in "+known.Test+known.where())
	return true
}

// sameRunOptions returns the options that a seed needs to be the same run again.
func (p *player) sameRunOptions() (words string) {
	if p.testsOnly {
		words += " -tests-only"
	}
	if p.limit != usualLimit {
		words += " -limit " + p.limit.String()
	}
	return words
}

func (p *player) printsCommand(seed int) string {
	if p.real || p.seed != 0 {
		return ""
	}
	return fmt.Sprintf("%s test -run '^%s$' -seed %d%s", ownCommand(), p.test, seed, p.sameRunOptions())
}

// debugCommand stops at the mistake, which may be nil.
func (p *player) debugCommand(r result, m *mistake) string {
	command := fmt.Sprintf("%s debug -run %s -seed %d%s", ownCommand(), p.test, r.seed, p.sameRunOptions())
	if event := r.retelling.eventOf(m); event != 0 && m != r.firstStop() {
		command += fmt.Sprint(" -at ", event)
	}
	return command
}

// noteRun gives a cause the trace and the command of the run in which it was first seen.
func (p *player) noteRun(c *cause, r result, m *mistake, written error) {
	if c.Test != p.test || c.Seed != r.seed {
		return
	}
	if written == nil {
		c.Trace = p.traceFile(r.seed)
		c.Next = p.howToSee(c.Trace)
	}
	if !p.real {
		c.Next = p.debugCommand(r, m)
	}
}

func (p *player) printRun(out *console, r result, m *mistake, written error) {
	if written != nil {
		printDetail(out, "see the run", written.Error())
	} else {
		printDetail(out, "see the run", p.howToSee(p.traceFile(r.seed)))
	}
	if command := p.printsCommand(r.seed); command != "" {
		printDetail(out, "with your prints", command)
	}
	if !p.real {
		printDetail(out, "in a debugger", p.debugCommand(r, m))
	}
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
