package main

// `debug` plays a seed once to find a moment, and then again under Delve, which stops there.

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

type debugOptions struct {
	options
	at     int    // an event of the trace, counted from 1; 0: the first broken rule
	listen string // empty: Delve uses the terminal
}

// loopback completes an address. A client of Delve can run any program, so it must stay on this computer.
func loopback(address string) (string, error) {
	if !strings.Contains(address, ":") {
		address = ":" + address
	}
	if port, local := strings.CutPrefix(strings.TrimPrefix(address, "localhost"), ":"); local {
		address = "127.0.0.1:" + port
	}
	if parsed, err := netip.ParseAddrPort(address); err != nil || !parsed.Addr().IsLoopback() {
		return "", errors.New("-listen expects a loopback address with a port, such as 127.0.0.1:2345, because a debugger can run any program")
	}
	return address, nil
}

func parseDebugOptions(args []string, messages io.Writer) (o debugOptions, err error) {
	flags := newFlags("debug", messages)
	run := flags.String("run", "", "the test's `name`, or a pattern that matches one test")
	flags.IntVar(&o.seed, "seed", 0, "play seed `N`")
	at := flags.String("at", "", "stop at this `event` of the trace (default: at the first broken rule)")
	flags.StringVar(&o.listen, "listen", "", "wait for VS Code or GoLand at this loopback `address`, such as 127.0.0.1:2345")
	flags.StringVar(&o.trace, "trace", "", "write the trace of the run under Delve to this `file` or folder")
	flags.BoolVar(&o.testsOnly, "tests-only", false, "play the seed as test -tests-only does")
	o.addLimits(flags)
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	o.at, _ = strconv.Atoi(strings.TrimPrefix(*at, "event:"))
	switch {
	case flags.NArg() > 0 || *run == "" || o.seed < 1 || o.seed > mostSeeds:
		return o, fmt.Errorf("name a test and a seed from 1 to %d, as in: %s debug -run TestFigure8Unreliable3C -seed 17", mostSeeds, ownCommand())
	case *at != "" && o.at < 1:
		return o, errors.New("-at expects the number of an event in the trace, from 1 on")
	case o.limit <= 0 || o.patience <= 0:
		return o, errors.New("-limit and -patience must be more than 0")
	}
	if o.run, err = regexp.Compile(*run); err != nil {
		return o, fmt.Errorf("-run: %w", err)
	}
	if o.listen != "" {
		o.listen, err = loopback(o.listen)
	}
	return o, err
}

// oneTest takes a whole name as it is, although it may be a part of other names.
func (lab *folder) oneTest(pattern *regexp.Regexp) (suite, string, error) {
	suites, err := lab.suites(pattern)
	if err != nil {
		return suite{}, "", err
	}
	var all []string
	for _, s := range suites {
		if slices.Contains(s.tests, pattern.String()) {
			return s, pattern.String(), nil
		}
		all = append(all, s.tests...)
	}
	if len(all) > 1 {
		return suite{}, "", fmt.Errorf("%q matches %s; name one of them", pattern, abridged(all))
	}
	return suites[0], all[0], nil
}

// chooseStop also returns a sentence about the stop.
func (p *player) chooseStop(r result, event int) (stop, string, error) {
	events := r.retelling.events
	switch first := r.firstStop(); {
	case event > len(events):
		return stop{}, "", fmt.Errorf("the trace of this seed has only %s; if you have changed your code, play the test again", counted(len(events), "event"))
	case event > 0:
		e := events[event-1]
		if at, found := stopAt(e.moment, r.records); found {
			return at, fmt.Sprintf("at event %d, at %.3f s: %s", event, seconds(e.time), p.lab.eventWords(e)), nil
		}
		return stop{}, "", fmt.Errorf("your code does not run in event %d (%s); choose another one", event, p.lab.eventWords(e))
	case first != nil:
		if at, found := stopAt(p.lab.source().momentOf(first), r.records); found {
			return at, "where this comes about: " + p.describe(first).what, nil
		}
	case !r.failed:
		return stop{0, 1}, "at your first statement, because the seed passes and breaks no rule; -at EVENT stops elsewhere", nil
	}
	at, _ := stopAt(lastMoment(r), r.records)
	what := "the test fails"
	if cause := r.diagnosis.cause; cause != nil {
		what = cause.what
	}
	return stop{at.goroutine, max(1, at.step)}, "at your last statement before this: " + what, nil
}

func (lab *folder) eventWords(e event) string {
	if e.kind == "tester" {
		return e.fields[1].(string)
	}
	words := fmt.Sprint("server ", e.node, ", ", e.kind)
	if lab.tiny {
		words = fmt.Sprint("n", e.node, ", ", e.kind)
	}
	if i := slices.Index(e.fields, "type"); i >= 0 {
		words += fmt.Sprint(" ", e.fields[i+1])
	}
	return words
}

// debugSeed reports whether the seed passes.
func debugSeed(ctx context.Context, args []string, out *console) (passes bool, err error) {
	o, err := parseDebugOptions(args, os.Stderr)
	if err != nil {
		return false, err
	}
	delve, err := findDelve()
	if err != nil {
		return false, err
	}
	overlay, err := prepare(forDelve)
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(overlay.work)
	p := player{options: o.options, lab: overlay.lab, work: overlay.work, tally: newTally()}
	if p.suite, p.test, err = p.lab.oneTest(o.run); err != nil {
		return false, err
	}
	out.progress("building %s for Delve (the first build takes a minute or two)", p.suite.dir)
	if p.program, err = overlay.build(ctx, p.suite.dir); err != nil {
		return false, err
	}
	out.progress("%s: playing seed %d", p.test, p.seed)
	first, err := p.play(ctx, p.seed, detailed)
	if err != nil {
		return false, err
	}
	if first.retelling.unread != "" {
		return false, errors.New("this seed cannot be debugged, because " + first.retelling.unread)
	}
	at, where, err := p.chooseStop(first, o.at)
	if err != nil {
		return false, err
	}
	if first.failed {
		out.line("%-*s seed %d fails: %s", nameWidth, p.test, p.seed, p.testersMessage(first))
	}
	out.line("Delve stops %s", where)
	second, err := p.playInDelve(ctx, delve, at, o.listen, out)
	if err != nil {
		return false, err
	}
	return !first.failed, p.compareRuns(first, second, out)
}

// compareRuns says whether the run under Delve was the same, and writes its trace.
func (p *player) compareRuns(first, second result, out *console) error {
	if second.failed = first.failed; len(second.records) < len(first.records) || first.spins {
		if p.trace != "" {
			out.line("The run under Delve has not reached the seed's end, so no trace is written.")
		}
		return nil
	}
	second.elapsed = first.elapsed
	if p.retell(&second, true); bytes.Equal(p.lab.traceOf(first.retelling.events), p.lab.traceOf(second.retelling.events)) {
		out.line("The run under Delve had the same trace as without it.")
	} else {
		out.line("The run under Delve had another trace than without it. Delve's commands call and set can cause that.")
	}
	if p.trace == "" {
		return nil
	}
	return p.writeRun(p.traceFile(p.seed), second.retelling)
}

// findDelve also looks where `go install` puts programs, which is often not on the PATH.
func findDelve() (string, error) {
	if program, err := exec.LookPath("dlv"); err == nil {
		return program, nil
	}
	output, _ := exec.Command("go", "env", "GOBIN", "GOPATH").Output()
	bin, paths, _ := strings.Cut(strings.TrimSuffix(string(output), "\n"), "\n")
	home, _, _ := strings.Cut(paths, ":")
	if program, err := exec.LookPath(cmp.Or(bin, home+"/bin") + "/dlv"); err == nil && len(output) > 0 {
		return program, nil
	}
	return "", errors.New("debug needs Delve; get it with: " + getDelve)
}
