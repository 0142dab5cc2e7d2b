package main

// The options of `test`, and those that the other commands share with it.

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"regexp"
	"runtime"
	"time"
)

type options struct {
	run       *regexp.Regexp
	seeds     int
	seed      int // if it is not 0, play only this seed and show its prints
	jobs      int
	all       bool
	real      bool
	strict    bool
	testsOnly bool
	json      bool
	trace     string
	page      string        // raftarium.html; empty without -page
	limit     time.Duration // in the test's time
	patience  time.Duration // in real time
	budget    time.Duration // of real time for the whole command; 0: the seeds are fixed
	endsEarly bool          // nobody has asked for the budget, so it need not be used up
}

const (
	mostSeeds  = 1000000000
	usualLimit = 4 * time.Minute
)

func newFlags(name string, messages io.Writer) *flag.FlagSet {
	flags := flag.NewFlagSet(name, flag.ContinueOnError)
	flags.SetOutput(messages)
	flags.Usage = func() {
		fmt.Fprint(messages, usage, "\n")
		flags.PrintDefaults()
	}
	return flags
}

func (o *options) addLimits(flags *flag.FlagSet) {
	flags.DurationVar(&o.limit, "limit", usualLimit, "end a run after this `time` on the test's clock")
	flags.DurationVar(&o.patience, "patience", 10*time.Second, "end a run whose clock stands still for this real `time`")
}

// addSharedOptions adds the options that test and class have in common. It returns the pattern of -run.
func (o *options) addSharedOptions(flags *flag.FlagSet) *string {
	flags.IntVar(&o.seeds, "seeds", usualSeeds, "play each test with the seeds 1 to `N`; with -budget, at most those")
	flags.DurationVar(&o.budget, "budget", 0, "share this real `time` among the tests (default for test at a terminal: 3m, unless -seeds, -json, -strict or -all is given)")
	flags.IntVar(&o.jobs, "j", runtime.NumCPU(), "play `N` runs at the same time")
	flags.BoolVar(&o.all, "all", false, "play all seeds of a test, even after one has failed")
	flags.BoolVar(&o.strict, "strict", false, "let a finding count as a failure")
	flags.BoolVar(&o.testsOnly, "tests-only", false, "only play the tests: no rules in passing runs, no held replies, no core check, no campaign")
	o.addLimits(flags)
	return flags.String("run", "", "play the tests that match this `pattern`, as in go test (default: the Raft lab; in TinyKV, 2B and 2C)")
}

func isGiven(flags *flag.FlagSet, name string) (given bool) {
	flags.Visit(func(f *flag.Flag) { given = given || f.Name == name })
	return given
}

// chooseBudget leaves the seeds fixed wherever a script may read the result.
func (o *options) chooseBudget(flags *flag.FlagSet, atTerminal bool) error {
	switch hasSeeds := isGiven(flags, "seeds"); {
	case !isGiven(flags, "budget"):
		if atTerminal && !hasSeeds && !o.json && !o.strict && !o.all && o.seed == 0 {
			o.budget, o.seeds, o.endsEarly = usualBudget, plentyOfSeeds, true
		}
	case o.budget <= 0:
		return errors.New("-budget must be more than 0, such as 90s or 3m")
	case o.seed != 0:
		return errors.New("-seed plays one seed, so it takes no -budget")
	case !hasSeeds:
		o.seeds = mostSeeds
	}
	return nil
}

func parseOptions(args []string, atTerminal bool, messages io.Writer) (o options, err error) {
	flags := newFlags("test", messages)
	run := o.addSharedOptions(flags)
	flags.IntVar(&o.seed, "seed", 0, "play only seed `N`, and show your prints with their times")
	flags.BoolVar(&o.real, "real", false, "play in real time on all cores; such runs cannot be repeated")
	flags.BoolVar(&o.json, "json", false, "print one JSON object at the end; the text goes to standard error")
	flags.StringVar(&o.trace, "trace", "", "write the trace to this `file` or folder; with -seed, even if the run passes")
	page := flags.Bool("page", false, "also write each trace as one HTML file that opens in a browser")
	if err := flags.Parse(args); err != nil {
		return o, err
	}
	switch {
	case flags.NArg() > 0:
		return o, fmt.Errorf("%q is not an option; to choose tests, write -run %s", flags.Arg(0), flags.Arg(0))
	case o.seeds < 1 || o.jobs < 1 || o.limit <= 0 || o.patience <= 0:
		return o, errors.New("-seeds, -j, -limit and -patience must be more than 0")
	case o.seed < 0 || max(o.seed, o.seeds) > mostSeeds:
		return o, errors.New("a seed is a number from 1 to 1000000000")
	}
	if err := o.chooseBudget(flags, atTerminal); err != nil {
		return o, err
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
