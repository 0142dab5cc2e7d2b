package main

// After the lab's tests, Raftarium tests the student's Raft as a core: with `core check --lab`, and
// with a short campaign of random faults.

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

const campaignSeeds = 6

// raftariumCommand starts Raftarium as the user does. That may take several words.
func raftariumCommand(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "sh", append([]string{"-c", "exec " + raftariumName() + ` "$@"`, "sh"}, args...)...)
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(os.Interrupt) }, 5*time.Second
	return cmd
}

func raftariumName() string { return cmp.Or(os.Getenv(commandVariable), "raftarium") }

type examiner struct {
	options
	overlay *overlay
	tally   *tally
	out     *console
}

var (
	testPart  = regexp.MustCompile(`[23]([A-D])$`)
	namedLine = regexp.MustCompile(`\b(\w+\.go):(\d+)`)
	// If Raftarium rejects an answer of the core, lab.go may have misread the student's log. And a follower
	// may keep a conflicting entry if it refuses the request, as some do with the first one of a new term.
	doubtful = regexp.MustCompile(`with its answer to call|keeps another entry`)
	// The core halts with a sentence of ours if it sees a mistake that Raftarium cannot see.
	ownHalt = regexp.MustCompile(`^n\d+ halts: .*it printed: (?:.* […/] )?(server \d+ [a-z])`)
	// With these words a core halts if lab.go cannot adapt the student's Raft.
	misfit = regexp.MustCompile(`lab\.go does not (?:recognise|find) [^;"]*(?:; use the names of figure 2|; rename it)?`)
)

// partsOf returns the letters of the lab's parts that the tests belong to.
func partsOf(tests []string) (parts []string) {
	for _, test := range tests {
		if match := testPart.FindStringSubmatch(test); match != nil {
			parts = joined(parts, match[1])
		}
	}
	slices.Sort(parts)
	return parts
}

func (e examiner) leaveOut(what, why string) {
	e.tally.LeftOut = append(e.tally.LeftOut, what+": "+why)
	e.out.line("Left out %s: %s.", what, why)
}

// scope returns the parts whose tests were chosen, since the student may not have written the others yet, and
// all parts of the lab. `obstacle` says why nothing can be examined.
func (e examiner) scope(ctx context.Context, suites []suite) (parts, all []string, obstacle string) {
	lab := e.overlay.lab
	if whole, err := lab.suites(nil); err == nil {
		all = partsOf(whole[0].tests)
	}
	if i := slices.IndexFunc(suites, func(s suite) bool { return s.dir == lab.raft }); i >= 0 {
		parts = partsOf(suites[i].tests)
	}
	if len(all) == 0 && e.run == nil { // some courses have taken the parts out of the names
		parts, all = []string{"A", "B", "C"}, []string{"A", "B", "C"}
	}
	switch {
	case lab.tiny:
		obstacle = "TinyKV's package raft needs the adapter that `raftarium example tinykv.go` writes"
	case e.real:
		obstacle = "they need fake time"
	case len(parts) == 0:
		obstacle = "no chosen test belongs to a part of the Raft lab"
	case raftariumCommand(ctx, "--version").Run() != nil:
		obstacle = "they need Raftarium, and there is no program raftarium on the PATH"
	}
	return parts, all, obstacle
}

// shareOfBudget returns the time that the tests must leave.
func (e examiner) shareOfBudget(ctx context.Context, suites []suite) time.Duration {
	if _, _, obstacle := e.scope(ctx, suites); obstacle != "" || e.testsOnly {
		return 0
	}
	return min(e.budget/3, max(e.budget/20, 25*time.Second, min(e.budget/4, 100*time.Second)))
}

const outOfTime = "the time is up; give more with -budget"

func (e examiner) examine(ctx context.Context, suites []suite) {
	const both = "core check and the campaign"
	parts, all, obstacle := e.scope(context.WithoutCancel(ctx), suites)
	if obstacle != "" {
		e.leaveOut(both, obstacle)
		return
	}
	e.out.progress("building your Raft as a core")
	core := filepath.Join(e.overlay.work, "my-raft")
	err := e.overlay.buildCore(ctx, core)
	if err == nil {
		err = e.check(ctx, core, parts)
	}
	switch {
	case ctx.Err() == context.Canceled:
	case ctx.Err() != nil && err != nil:
		e.leaveOut(both, outOfTime)
	case err != nil:
		e.leaveOut(both, oneLine(err.Error()))
	case !slices.Contains(parts, all[len(all)-1]):
		e.leaveOut("the campaign", "it needs the whole lab, and no test of the last part was chosen")
	default:
		e.campaign(ctx, core)
	}
}

var campaignFailure = regexp.MustCompile(`(?m)^seed (\d+): (?:([a-z-]+) at tick )?.*`)
var campaignDifference = regexp.MustCompile(`(?m)^first difference, in seed (\d+) [^:]*: (.*)`)

func fuzzAgain(seed string) string {
	return "fuzz --seeds " + seed + ".." + seed + " --out failures --core ./my-raft"
}

func (e examiner) campaign(ctx context.Context, core string) {
	begin := time.Now()
	e.out.progress("a campaign of %d seeds with random faults", campaignSeeds)
	cmd := raftariumCommand(ctx, "fuzz", "--seeds", fmt.Sprint("1..", campaignSeeds), "--jobs", strconv.Itoa(e.jobs), "--core", shellWord(core))
	cmd.Dir = e.overlay.work
	output, err := cmd.CombinedOutput()
	match := campaignFailure.FindStringSubmatch(string(output))
	switch {
	case ctx.Err() == context.DeadlineExceeded:
		e.leaveOut("the campaign", outOfTime)
	case ctx.Err() != nil:
	case misfit.Match(output):
		e.leaveOut("the campaign", string(misfit.Find(output)))
	case match == nil && err != nil:
		e.leaveOut("the campaign", "raftarium fuzz gives no result: "+oneLine(string(output)))
	case match == nil && bytes.Contains(output, []byte(" undecided")):
		e.leaveOut("the campaign's verdict", "no seed fails, but Raftarium could not decide whether all histories are linearizable")
	case match == nil:
		e.out.line("%-*s passes %d seeds (%.1f s)", nameWidth, "campaign", campaignSeeds, time.Since(begin).Seconds())
		if differs := campaignDifference.FindStringSubmatch(string(output)); differs != nil && len(e.tally.Causes) == 0 {
			e.report("campaign", hint{[]topic{""}, noClue}, "seed "+differs[1]+" differs from Raft's rules", differs[2], false, fuzzAgain(differs[1]))
		}
	case len(e.tally.Causes) > 0:
		e.out.line("%-*s seed %s fails, perhaps for a cause above; mend those first (%.1f s)", nameWidth, "campaign", match[1], time.Since(begin).Seconds())
	default:
		e.out.line("%-*s seed %s fails (%.1f s)", nameWidth, "campaign", match[1], time.Since(begin).Seconds())
		_, why, _ := strings.Cut(match[0], ": ")
		e.report("campaign", hintFor(cmp.Or(match[2], "liveness"), "", why), "seed "+match[1]+" fails", why, match[2] != "", fuzzAgain(match[1]))
	}
}

// report prints a failure as a finding, unless an earlier cause explains it, or it is only a suspicion.
func (e examiner) report(source string, h hint, title, why string, proven bool, again string, smallest ...string) {
	why = ownHalt.ReplaceAllString(why, "$1")
	again = ownCommand() + " core && " + raftariumName() + " " + again
	lab := e.overlay.lab
	where := lab.locate(h.clue)
	f := finding{what: title + ": " + why, places: where.places, guess: where.guess || h.clue.ran == nil, topic: h.topics[0]}
	if match := namedLine.FindStringSubmatch(why); match != nil && exists(lab.path(lab.raft), match[1]) {
		f.places, f.guess, h.topics = []string{lab.raft + "/" + match[0]}, false, nil
	} else if strings.Contains(why, "applyCh") {
		f.places, f.guess, h.topics = lab.sendsToApplyChannel(), true, []topic{applying}
	}
	for _, c := range e.tally.Causes {
		if c == e.tally.known(f) || slices.ContainsFunc(h.topics, func(one topic) bool { return slices.Contains(c.topics, one) }) {
			c.Checks = append(c.Checks, title)
			printDetail(e.out, "a known cause", title+", as in "+c.Test+c.where())
			return
		}
	}
	explained := finding{what: why + " (n1 is server 0)", places: f.places, guess: f.guess}
	// What fails the lab's tests tends to fail behaviours of any topic. But a wrong step says more than a symptom.
	isWrongStep := proven && !strings.Contains(why, " halts")
	explains := func(c *cause) bool { return len(c.Fails) > 0 && (c.gravity > symptom || !isWrongStep) }
	if i := slices.IndexFunc(e.tally.Causes, explains); i >= 0 {
		printDetail(e.out, "also", fmt.Sprintf("%s, perhaps for the cause in %s: %s", title, e.tally.Causes[i].Test, explained.what))
		return
	}
	if proven && !doubtful.MatchString(why) {
		c, _ := e.tally.causeOf(f, source, 0)
		c.Checks, c.Next, c.Smallest = append(c.Checks, title), again, smallest
		printDetail(e.out, "finding", title+", which the lab's tests did not notice")
		printFinding(e.out, "what went wrong", explained)
	} else {
		e.tally.Suspicions = append(e.tally.Suspicions, title+": "+explained.what)
		printDetail(e.out, "only a suspicion", title+", but correct code can fail in this way, too")
		printFinding(e.out, "what happened", explained)
	}
	if len(smallest) > 0 {
		printDetail(e.out, "smallest case", strings.Join(smallest, "\n"+strings.Repeat(" ", detailColumn)))
	}
	printDetail(e.out, "see the run", again)
}
