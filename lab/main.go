// lab.go plays the tests of MIT's 6.5840 labs (2020 to 2026) in fake time. They run many times
// faster, and each seed is the same run again. When a seed fails, it says where to look. It changes
// neither your folder nor your Go.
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
	"io"
	"os"
	"os/signal"
	"regexp"
	"runtime"
	"syscall"
	"time"
)

const (
	exitPasses    = 0
	exitFails     = 1
	exitCannotRun = 2
)

type options struct {
	run      *regexp.Regexp
	seeds    int
	seed     int // if it is not 0, play only this seed and show its prints
	jobs     int
	all      bool
	real     bool
	trace    string
	page     string        // raftarium.html; empty without -page
	limit    time.Duration // in the test's time
	patience time.Duration // in real time
}

// `raftarium lab` sets this to how the user starts Raftarium, such as "npx raftarium".
const commandVariable = "RAFTARIUM_COMMAND"

// ownCommand returns how the user starts this program.
func ownCommand() string {
	if command := os.Getenv(commandVariable); command != "" {
		return command + " lab"
	}
	return "go run lab.go"
}

var usage = `usage: ` + ownCommand() + ` test [OPTIONS]    plays the lab's tests with many seeds, and explains a run that fails
       ` + ownCommand() + ` core [-o FILE]    builds your Raft as a program for raftarium --core

Exit code 0: all seeds pass. 1: a seed fails. 2: it could not run.
Add -h after test or core to see their options.
`

func newFlags(name string, messages io.Writer) *flag.FlagSet {
	flags := flag.NewFlagSet(name, flag.ContinueOnError)
	flags.SetOutput(messages)
	flags.Usage = func() {
		fmt.Fprint(messages, usage, "\n")
		flags.PrintDefaults()
	}
	return flags
}

func parseOptions(args []string, messages io.Writer) (o options, err error) {
	flags := newFlags("test", messages)
	run := flags.String("run", "", "play the tests that match this `pattern`, as in go test (default: all tests of the Raft lab)")
	flags.IntVar(&o.seeds, "seeds", 20, "play each test with the seeds 1 to `N`")
	flags.IntVar(&o.seed, "seed", 0, "play only seed `N`, and show your prints with their times")
	flags.IntVar(&o.jobs, "j", runtime.NumCPU(), "play `N` runs at the same time")
	flags.BoolVar(&o.all, "all", false, "play all seeds of a test, even after one has failed")
	flags.BoolVar(&o.real, "real", false, "play in real time on all cores; such runs cannot be repeated")
	flags.StringVar(&o.trace, "trace", "", "write the trace to this `file` or folder; with -seed, even if the run passes")
	flags.DurationVar(&o.limit, "limit", 4*time.Minute, "end a run after this `time` on the test's clock")
	flags.DurationVar(&o.patience, "patience", 10*time.Second, "end a run whose clock stands still for this real `time`")
	page := flags.Bool("page", false, "also write each trace as one HTML file that opens in a browser")
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	switch {
	case flags.NArg() > 0:
		return o, fmt.Errorf("%q is not an option; to choose tests, write -run %s", flags.Arg(0), flags.Arg(0))
	case o.seeds < 1 || o.jobs < 1 || o.limit <= 0 || o.patience <= 0:
		return o, errors.New("-seeds, -j, -limit and -patience must be more than 0")
	case o.seed < 0 || max(o.seed, o.seeds) > 1e9:
		return o, errors.New("a seed is a number from 1 to 1000000000")
	}
	if *run != "" {
		if o.run, err = regexp.Compile(*run); err != nil {
			return o, fmt.Errorf("-run: %w", err)
		}
	}
	if *page {
		o.page, err = findPage()
	}
	return o, err
}

// testAll builds and plays the chosen tests. It reports whether all of them pass.
func testAll(ctx context.Context, args []string, out *console) (passes bool, err error) {
	o, err := parseOptions(args, os.Stderr)
	if err != nil {
		return false, err
	}
	overlay, err := prepare(o.real)
	if err != nil {
		return false, err
	}
	lab, work := overlay.lab, overlay.work
	defer os.RemoveAll(work)
	suites, err := lab.suites(o.run)
	if err != nil {
		return false, err
	}
	for _, warning := range lab.sharedVariables(suites) {
		out.line("beware: %s", warning)
	}
	passes = true
	for _, suite := range suites {
		out.progress("building %s (the first build takes up to a minute)", suite.dir)
		program, err := overlay.build(ctx, suite.dir)
		if err != nil {
			return false, err
		}
		for _, test := range suite.tests {
			p := player{options: o, lab: lab, suite: suite, test: test, program: program, work: work}
			passed, err := p.playAndReport(ctx, out)
			if err != nil {
				return false, err
			}
			passes = passes && passed
		}
	}
	if passes && o.seed == 0 {
		out.line("No seed failed. That does not prove the code correct: data races and slow code only show in `go test -race`.")
	}
	return passes, nil
}

func runCommand(ctx context.Context, args []string, out *console) (passes bool, err error) {
	if len(args) == 0 {
		args = []string{""}
	}
	switch args[0] {
	case "test":
		return testAll(ctx, args[1:], out)
	case "core":
		return true, buildCore(ctx, args[1:], out)
	case "-h", "--help", "help":
		fmt.Print(usage)
		return true, nil
	}
	fmt.Fprint(os.Stderr, usage)
	return false, errors.New("the first word must be test or core")
}

func run(args []string) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	out := newConsole()
	passes, err := runCommand(ctx, args, out)
	if ctx.Err() != nil {
		err = errors.New("cancelled")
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
