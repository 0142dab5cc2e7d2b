package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

const nameWidth = 32

// playAndReport plays the test as the options ask, and prints the result.
func (p *player) playAndReport(ctx context.Context, out *console) (passes bool, err error) {
	if p.seed != 0 {
		return p.playOne(ctx, out)
	}
	begin, played := time.Now(), 0
	for played < p.seeds {
		c, err := p.hunt(ctx, played+1, out)
		if err != nil {
			return false, err
		}
		played += c.played
		for _, r := range c.failures {
			if !p.real {
				out.progress("%s: playing seed %d again", p.test, r.seed)
				if r, err = p.play(ctx, r.seed, true); err != nil {
					return false, err
				}
			}
			if r.failed {
				counts := fmt.Sprintf(" (%d of %s, %.1f s)", len(c.failures), p.count(played), time.Since(begin).Seconds())
				p.reportFailure(ctx, r, counts, out)
				return false, nil
			}
			out.line("%-*s seed %d failed once but not again, so it does not count", nameWidth, p.test, r.seed)
		}
	}
	out.line("%-*s passes %s (%.1f s)", nameWidth, p.test, p.count(played), time.Since(begin).Seconds())
	return true, nil
}

// unit names what is counted. A run in real time has a number, but no seed.
func (p *player) unit() string {
	if p.real {
		return "run"
	}
	return "seed"
}

func (p *player) count(n int) string {
	if n == 1 {
		return "1 " + p.unit()
	}
	return fmt.Sprint(n, " ", p.unit(), "s")
}

func (p *player) playOne(ctx context.Context, out *console) (passes bool, err error) {
	out.progress("%s: seed %d", p.test, p.seed)
	r, err := p.play(ctx, p.seed, true)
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
	if r.failed {
		p.reportFailure(ctx, r, "", out)
		return false, nil
	}
	out.line("%-*s %s %d passes", nameWidth, p.test, p.unit(), r.seed)
	if p.trace == "" && p.page == "" {
		return true, nil
	}
	// The test did not notice a broken rule, but the student asked what happened in this run.
	story := interpret(r.records)
	if len(story.events) == 0 { // one of the student's own tests, without a network
		return true, nil
	}
	if m := cmp.Or(story.mistake, story.risk); m != nil {
		p.printFinding(out, "but", p.describe(m))
	}
	printUnknown(out, story)
	return true, p.writeRun(p.traceFile(r.seed), story)
}

func pageFile(trace string) string { return strings.TrimSuffix(trace, ".jsonl") + ".html" }

// writeRun writes the trace, and with -page also the page.
func (p *player) writeRun(file string, story *story) error {
	if len(story.events) == 0 {
		return errors.New("there is no trace, because no Raft has started")
	}
	trace := p.lab.traceOf(story.events)
	err := os.WriteFile(file, trace, 0o644)
	if err == nil && p.page != "" {
		err = os.WriteFile(pageFile(file), pageWith(p.page, strings.TrimSuffix(filepath.Base(file), ".jsonl"), trace), 0o644)
	}
	if err != nil {
		return fmt.Errorf("the trace cannot be written (%w); name another file with -trace", err)
	}
	return nil
}

func (p *player) howToSee(file string) string {
	if p.page != "" {
		return "open " + shellWord(pageFile(file)) + " in a browser"
	}
	if command := os.Getenv(commandVariable); command != "" {
		return command + " view " + shellWord(file)
	}
	if _, err := exec.LookPath("raftarium"); err != nil {
		return "add -page to get it as a web page, or install Raftarium and run: raftarium view " + shellWord(file)
	}
	return "raftarium view " + shellWord(file)
}

func (p *player) traceFile(seed int) string {
	if info, err := os.Stat(p.trace); p.trace == "" || err == nil && info.IsDir() {
		return filepath.Join(p.trace, fmt.Sprintf("%s-%d.jsonl", p.test, seed))
	}
	return p.trace
}

func printDetail(out *console, label, text string) { out.line("  %-17s %s", label+":", text) }

func (p *player) printFinding(out *console, label string, f finding) {
	printDetail(out, label, f.what)
	if len(f.places) > 0 {
		printDetail(out, "look at", strings.Join(f.places, ", "))
	}
}

func printUnknown(out *console, story *story) {
	if len(story.unknown) > 0 {
		printDetail(out, "not checked", "lab.go did not recognise "+strings.Join(story.unknown, ", ")+" in your code")
	}
}

func (p *player) reportFailure(ctx context.Context, r result, counts string, out *console) {
	story := interpret(r.records)
	out.line("%-*s %s %d fails: %s%s", nameWidth, p.test, p.unit(), r.seed, p.testersMessage(r), counts)
	if p.suite.dir != p.lab.raft && !p.real {
		printDetail(out, "only a suspicion", "in the key-value labs, fake time may cause failures; confirm it with -real")
	}
	f, found := p.explain(r, story)
	file := p.traceFile(r.seed)
	if m := cmp.Or(story.mistake, story.stall, story.risk); m != nil {
		story.addRemark(m.time, "A rule is broken: "+m.what)
	}
	story.addRemark(story.end, "The test fails: "+p.testersMessage(r))
	written := p.writeRun(file, story)
	if written == nil && !found && story.risk == nil {
		f.what, found = firstViolation(ctx, file)
	}
	switch {
	case found:
		p.printFinding(out, "what went wrong", f)
	case story.risk != nil:
		p.printFinding(out, "possible cause", p.describe(story.risk))
	default:
		printDetail(out, "what went wrong", "no rule that lab.go checks was broken; start from the test's message and your prints")
		printUnknown(out, story)
	}
	if written == nil {
		printDetail(out, "see the run", p.howToSee(file))
	} else {
		printDetail(out, "see the run", written.Error())
	}
	if p.seed == 0 && !p.real {
		printDetail(out, "with your prints", fmt.Sprintf("%s test -run '^%s$' -seed %d", ownCommand(), p.test, r.seed))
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
	output, _ := exec.CommandContext(ctx, "raftarium", "view", "--check", trace).Output()
	match := violatedLine.FindSubmatch(output)
	if match == nil {
		return "", false
	}
	return string(match[1]), true
}
