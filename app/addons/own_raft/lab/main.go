// lab.go plays the tests of MIT's 6.5840 labs (2017 to 2026) and of TinyKV in fake time. They run many
// times faster, and each seed is the same run again. It checks Raft's rules in every run, and says
// where to look. It changes neither your folder nor your Go.
//
//	cd 6.5840/src
//	go run lab.go test -run 3C -seeds 100
//
// It also builds your Raft as a core, so that you can crash it, cut it off and rewind it in Raftarium.
//
//	go run lab.go core -o my-raft
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"
)

const (
	exitPasses    = 0
	exitFails     = 1
	exitCannotRun = 2
)

// `raftarium lab` sets this to how the user starts Raftarium, such as "npx raftarium".
const commandVariable = "RAFTARIUM_COMMAND"

// ownCommand returns how the user starts this program.
func ownCommand() string {
	if command := os.Getenv(commandVariable); command != "" {
		return command + " lab"
	}
	return "go run lab.go"
}

var usage = `usage: ` + ownCommand() + ` test [OPTIONS]            plays the lab's tests with many seeds, and checks Raft's rules in each run
       ` + ownCommand() + ` debug -run TEST -seed N   plays one seed in Delve, and stops in your code at the first broken rule
       ` + ownCommand() + ` core [-o FILE]            builds your Raft as a program for raftarium --core
       ` + ownCommand() + ` class FOLDER [OPTIONS]    tests each hand-in in FOLDER. This runs the students' code with your rights

Exit code 0: all seeds pass. 1: a seed fails, or with -strict there is a finding. 2: it could not run.
Add -h after test, debug, core or class to see their options.
`

// testAll reports whether all chosen tests pass.
func testAll(ctx context.Context, args []string, out *console) (passes bool, err error) {
	o, err := parseOptions(args, isTerminal(os.Stdout), os.Stderr)
	if err != nil {
		return false, err
	}
	t := newTally()
	if o.json {
		out.results = os.Stderr
	}
	if err = playAll(ctx, o, t, out); ctx.Err() != nil {
		err = errCancelled
	}
	t.conclude(o, err)
	if err == nil || err == errCancelled && o.budget > 0 && len(t.Tests) > 0 {
		t.print(o, out)
	}
	if o.json {
		os.Stdout.Write(t.json())
	}
	return t.ExitCode == exitPasses, err
}

var errCancelled = errors.New("cancelled")

func playAll(ctx context.Context, o options, t *tally, out *console) error {
	begin := time.Now()
	// The last runs and their reports take a moment, too.
	deadline := begin.Add(o.budget - min(o.budget/30, 10*time.Second))
	overlay, err := prepare(o.purpose())
	if err != nil {
		return err
	}
	lab, work := overlay.lab, overlay.work
	defer os.RemoveAll(work)
	suites, err := lab.suites(o.run)
	if err != nil {
		return err
	}
	for _, warning := range lab.sharedVariables(suites) {
		out.line("beware: %s", warning)
	}
	for _, suite := range suites {
		t.NotPlayed = append(t.NotPlayed, suite.tests...)
	}
	var players []*player
	for _, suite := range suites {
		out.progress("building %s (the first build takes a minute or two)", suite.dir)
		program, err := overlay.build(ctx, suite.dir)
		if err != nil {
			return err
		}
		for _, test := range suite.tests {
			p := &player{options: o, lab: lab, suite: suite, test: test, program: program, work: work, tally: t}
			if o.budget > 0 {
				players = append(players, p)
			} else if _, err := p.playAndReport(ctx, out); err != nil {
				return err
			}
		}
	}
	e := examiner{o, overlay, t, out}
	if o.budget > 0 {
		share := e.shareOfBudget(ctx, suites)
		if err := playWithin(ctx, players, deadline.Add(-share), out); err != nil {
			return err
		}
		if o.endsEarly && time.Since(begin) > o.budget { // or slow code would never be examined
			deadline = time.Now().Add(share)
		}
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, deadline)
		defer cancel()
	}
	if o.seed == 0 && !o.testsOnly {
		e.examine(ctx, suites)
	}
	return nil
}

func runCommand(ctx context.Context, args []string, out *console) (passes bool, err error) {
	if len(args) == 0 {
		args = []string{""}
	}
	switch args[0] {
	case "test":
		return testAll(ctx, args[1:], out)
	case "debug":
		return debugSeed(ctx, args[1:], out)
	case "core":
		return true, buildCore(ctx, args[1:], out)
	case "class":
		return testClass(ctx, args[1:], out)
	case "-h", "--help", "help":
		fmt.Print(usage)
		return true, nil
	}
	fmt.Fprint(os.Stderr, usage)
	return false, errors.New("the first word must be test, debug, core or class")
}

func run(args []string) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	limitMemory()
	out := newConsole()
	passes, err := runCommand(ctx, args, out)
	if ctx.Err() != nil {
		err = errCancelled
	}
	out.progress("")
	switch {
	case errors.Is(err, flag.ErrHelp):
	case err != nil:
		fmt.Fprintln(os.Stderr, "lab.go:", err)
		return exitCannotRun
	case !passes:
		return exitFails
	}
	return exitPasses
}

func main() { os.Exit(run(os.Args[1:])) }
