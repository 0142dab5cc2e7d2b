// Code generated from Raftarium's folder lab by "go run ./bundle". DO NOT EDIT. MIT licence.

//go:build go1.22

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
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/csv"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"html"
	"io"
	"io/fs"
	"maps"
	"math"
	"net/netip"
	"os"
	"os/exec"
	"os/signal"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"sort"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
	"unicode"
)

// ---- main.go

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

// ---- actions.go

// Describes what the test does: which servers it cuts off or connects, and what it waits for.

type link = [2]int

type actions struct {
	// A test changes many links one by one. These records are the last of such a change.
	lastOfChange map[*record]bool
	unreachable  map[int][]int // by each server that is up
	cuts         []link        // as the trace has told them
}

func actionsIn(c *cluster) actions {
	const longestPause = int64(300 * time.Microsecond)
	a := actions{lastOfChange: map[*record]bool{}, unreachable: map[int][]int{}}
	var previous *record
	for _, r := range c.records {
		if r.Kind != "links" && r.Kind != "crash" {
			continue
		}
		if previous != nil && r.Time-previous.Time <= longestPause {
			delete(a.lastOfChange, previous)
		}
		a.lastOfChange[r], previous = true, r
	}
	return a
}

func testerEvent(at int64, group, reason string, more ...any) event {
	return event{time: at, kind: "tester", group: group, fields: append([]any{"reason", reason}, more...)}
}

func (t *teller) tellAction(r *record) {
	switch {
	case !t.detailed:
		return
	case r.Kind == "wait" && r.Text == "":
		t.events = append(t.events, testerEvent(r.Time, t.label, "The test waits for a leader"))
	case r.Kind == "wait":
		t.events = append(t.events, testerEvent(r.Time, t.label, "The test waits for agreement on "+r.Text))
	case r.Kind == "links":
		t.unreachable[r.node] = r.List
	case r.Kind == "crash":
		delete(t.unreachable, r.node)
	}
	if t.lastOfChange[r] {
		t.tellCuts()
	}
}

// tellCuts leaves out the links of servers that are down.
func (t *teller) tellCuts() {
	now := []link{}
	for from := 0; from < t.peers; from++ {
		for _, to := range t.unreachable[from] {
			if _, up := t.unreachable[to]; up && to != from {
				now = append(now, link{from, to})
			}
		}
	}
	if !slices.Equal(now, t.cuts) {
		t.events = append(t.events, testerEvent(t.now.Time, t.label, t.describeNetwork(now), "cuts", now))
		t.cuts = now
	}
}

// isolated returns the servers that are up, but can reach no other one.
func (t *teller) isolated(cuts []link) (servers []int) {
	for server := 0; server < t.peers; server++ {
		count := 0
		for _, cut := range cuts {
			if cut[0] == server {
				count++
			}
		}
		if count > 0 && count >= len(t.unreachable)-1 {
			servers = append(servers, server)
		}
	}
	return servers
}

func (t *teller) describeNetwork(cuts []link) string {
	isolated := t.isolated(cuts)
	onlyThese := !slices.ContainsFunc(cuts, func(cut link) bool { return !slices.Contains(isolated, cut[0]) && !slices.Contains(isolated, cut[1]) })
	switch {
	case len(cuts) == 0:
		return "The test connects all servers that are up"
	case len(isolated) == len(t.unreachable):
		return "The test cuts all links"
	case !onlyThese:
		return "The test splits the network"
	}
	var joined, parted []int
	before := t.isolated(t.cuts)
	for server := 0; server < t.peers; server++ {
		_, up := t.unreachable[server]
		if was, is := slices.Contains(before, server), slices.Contains(isolated, server); is && !was {
			parted = append(parted, server)
		} else if was && !is && up {
			joined = append(joined, server)
		}
	}
	switch {
	case joined == nil && parted == nil:
		return "The test keeps " + serverList(isolated) + " cut off"
	case joined == nil:
		return "The test cuts off " + serverList(parted)
	case parted == nil:
		return "The test connects " + serverList(joined)
	}
	return "The test cuts off " + serverList(parted) + ", and connects " + serverList(joined)
}

func serverList(servers []int) string {
	numbers := strings.Fields(strings.Trim(fmt.Sprint(servers), "[]"))
	if last := len(numbers) - 1; last > 0 {
		return "servers " + strings.Join(numbers[:last], ", ") + " and " + numbers[last]
	}
	return "server " + numbers[0]
}

// addRemark puts a sentence into the retelling, after all events up to its time.
func (s *retelling) addRemark(at int64, text string, moment *record) {
	if len(s.events) == 0 {
		return
	}
	place := len(s.events)
	for place > 1 && s.events[place-1].time > at {
		place--
	}
	s.events = slices.Insert(s.events, place, testerEvent(at, s.events[place-1].group, text, "bookmark", true))
	s.events[place].moment = moment
}

// ---- budget.go

// Shares a budget of real time among the tests. Every test is played once before any is played twice.
// After that, the next seed goes to the test that has used the least time.

const (
	usualSeeds  = 20
	usualBudget = 3 * time.Minute
	// The usual budget ends early once each test has had so many seeds.
	plentyOfSeeds = 100
)

// The slowest comes last.
var slowTests = []string{"UnreliableChurn", "Figure8Unreliable", "ReliableChurn"}

// A share is what one test has got so far.
type share struct {
	*player
	row            *testRow
	started, ended int // seeds
	spent          time.Duration
	unknown        []string
	coverage
}

func (s *share) isNamed(part string) bool { return strings.Contains(s.test, part) }

func (s *share) failed() bool { return len(s.row.FailedSeeds) > 0 }

func (s *share) timeOfASeed() time.Duration { return s.spent / time.Duration(max(1, s.ended)) }

// claim is the time that a test has had, with the seeds that are being played. Beyond the usual number of
// seeds it weighs more, because the slow tests find the most.
func (s *share) claim() time.Duration {
	const weightOfExtraSeeds = 4
	return s.timeOfASeed() * time.Duration(min(s.started, usualSeeds)+weightOfExtraSeeds*max(0, s.started-usualSeeds))
}

// nextShare returns the test whose turn it is, or nil.
func nextShare(shares []*share, most int, left time.Duration) *share {
	var open []*share
	for _, s := range shares {
		if s.started == 0 {
			return s
		}
		fits := 2*s.timeOfASeed() < left // a seed that shows something is played again
		if s.ended > 0 && s.started < most && (s.all || !s.failed()) && fits {
			open = append(open, s)
		}
	}
	if len(open) == 0 {
		return nil
	}
	return slices.MinFunc(open, func(a, b *share) int { return cmp.Compare(a.claim(), b.claim()) })
}

// A turn is one seed of one test.
type turn struct {
	share *share
	result
	once bool // it has failed once, but not again
	took time.Duration
	err  error
}

// take plays a seed. The deadline ends neither a test's first seed nor the second look at a failure,
// which is left out if the test is `known` to fail.
func (s *share) take(ctx context.Context, seed int, deadline time.Time, known bool) turn {
	t, begin := turn{share: s}, time.Now()
	limited, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	if seed == 1 {
		limited = ctx
	}
	if t.result, t.err = s.play(limited, seed, s.firstRecording()); t.err == nil && t.failed && !known {
		var again result
		if again, t.err = s.inDetail(ctx, t.result, &console{}); t.err == nil {
			t.result, t.once = again, !again.failed
		}
	}
	t.took = time.Since(begin)
	return t
}

// count reports a turn at once if it shows anything.
func (s *share) count(ctx context.Context, t turn, out *console) error {
	s.ended, s.spent = s.ended+1, s.spent+t.took
	if t.err != nil && !t.failed {
		return t.err
	}
	known := s.failed()
	if s.row.Seeds++; t.failed {
		s.row.FailedSeeds = append(s.row.FailedSeeds, t.seed)
		slices.Sort(s.row.FailedSeeds)
	}
	switch {
	case known:
		return cmp.Or(t.err, s.reportOtherFailure(ctx, t.result, s.row, out))
	case t.err != nil:
		s.row.Message = s.testersMessage(t.result)
	case t.once:
		s.reportOnce(t.result, out)
	case t.failed:
		s.reportFailure(ctx, t.result, s.row, "", out)
	case !s.testsOnly:
		s.include(t.retelling.coverage)
		s.unknown = joined(s.unknown, t.retelling.unknown...)
		return s.reportUnnoticed(ctx, catch{unnoticed: []result{t.result}}, out)
	}
	return t.err
}

// playWithin plays all tests until the deadline. After an error, the rows have what was played until then.
func playWithin(ctx context.Context, players []*player, deadline time.Time, out *console) (err error) {
	o, tally := players[0].options, players[0].tally
	var shares []*share
	for _, p := range players {
		shares = append(shares, &share{player: p, row: tally.addTest(p.test, p.suspicion() != "")})
	}
	// The slow tests must not keep the others from their first seed.
	order := slices.Clone(shares)
	slices.SortStableFunc(order, func(a, b *share) int {
		return cmp.Compare(slices.IndexFunc(slowTests, a.isNamed), slices.IndexFunc(slowTests, b.isNamed))
	})
	turns, running, played := make(chan turn, o.jobs), 0, 0
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	for {
		most := o.seeds
		if o.endsEarly && slices.ContainsFunc(shares, (*share).failed) {
			most = usualSeeds // the student has something to mend
		}
		if s := nextShare(order, most, time.Until(deadline)); s != nil && running < o.jobs && err == nil {
			s.started, running = s.started+1, running+1
			go func(seed int, known bool) { turns <- s.take(ctx, seed, deadline, known) }(s.started, s.failed())
			continue
		}
		if running == 0 {
			break
		}
		out.progress("%s played, at most %.0f s left; Ctrl+C shows the result so far", players[0].count(played), max(0, time.Until(deadline).Seconds()))
		select {
		case <-ticks.C:
		case t := <-turns:
			running, played = running-1, played+1
			if problem := t.share.count(ctx, t, out); problem != context.DeadlineExceeded {
				err = cmp.Or(err, problem)
			}
		}
	}
	for _, s := range shares {
		s.row.Seconds = s.spent.Round(time.Millisecond).Seconds()
		if s.row.Passes = s.row.Seeds > 0 && !s.failed(); s.row.Passes {
			s.reportPass(s.row, s.spent, out)
			s.reportUnknown(s.unknown, out)
			s.reportCoverage(s.coverage, out)
		} else if s.failed() {
			out.line("%-*s fails%s", nameWidth, s.test, s.failureCounts(s.row, s.spent))
		}
	}
	return err
}

// ---- causes.go

// Links each event to the one that led to it, so that Raftarium can show how a violation came about.

// A goroutine that has received a message acts on it within this time.
const longestReaction = int64(20 * time.Millisecond)

type serverEvent struct {
	server int
	kind   string
}

type causes struct {
	handling map[int]int         // by goroutine: its latest event since it received a message
	latest   map[serverEvent]int // also of the kind "granted", for a vote that has arrived
}

func newCauses() causes { return causes{map[int]int{}, map[serverEvent]int{}} }

// causeOf returns the id of the cause of the event that is being told, or 0.
func (t *teller) causeOf(s *server, kind string) int {
	latest := func(kind string) int { return t.latest[serverEvent{s.number, kind}] }
	switch {
	case kind == "receive" || kind == "drop": // Raftarium pairs these with their send
		return 0
	case kind == "restart":
		return latest("crash")
	case kind == "apply":
		return max(latest("commit"), latest("snapshot"))
	case kind == "role" && s.role == "leader":
		return latest("granted")
	case kind == "send" && t.now.Kind == "call" && len(t.now.Entries) > 0:
		return max(latest("role"), latest("append"))
	case kind == "send" && t.now.Kind == "call":
		return latest("role")
	}
	if id := t.handling[t.now.Goroutine]; id != 0 && t.events[id-1].node == s.number && t.now.Time-t.events[id-1].time <= longestReaction {
		return id
	}
	if kind == "vote" { // another goroutine has done the handler's work
		return latest("receive")
	}
	return 0
}

func (t *teller) noteCause(s *server, kind string, id int) {
	t.latest[serverEvent{s.number, kind}] = id
	if kind == "vote" && t.events[id-1].cause != 0 {
		t.handling[t.now.Goroutine] = id // the reply follows from the vote
	}
}

func (t *teller) received(s *server, id int, grantsVote bool) {
	if !t.detailed {
		return
	}
	t.handling[t.now.Goroutine] = id
	if grantsVote && s.role == "candidate" {
		t.latest[serverEvent{s.number, "granted"}] = id
	}
}

func (t *teller) sent(m *message, id int) {
	delete(t.handling, t.now.Goroutine)
	t.setSource(id, clue{stack: m.call.Stack})
}

func (t *teller) setSource(id int, c clue) {
	if t.detailed {
		source := c
		t.events[id-1].source = &source
	}
}

// ---- class.go

// `class` tests each hand-in of a class. Each one's result is a file of its own, so a run can be
// resumed, and several machines can share the work.

type classOptions struct {
	options
	folder, results string
	shard, shards   int
	timeout         time.Duration
	gradescope      bool
	course          string   // empty: the hand-in's own tests are played
	uid             int      // 0: the students' code runs with our own rights
	passed          []string // the options for `test`
}

func parseClassOptions(args []string, messages io.Writer) (o classOptions, err error) {
	flags := newFlags("class", messages)
	o.addSharedOptions(flags)
	var shared []*flag.Flag
	flags.VisitAll(func(f *flag.Flag) { shared = append(shared, f) })
	flags.StringVar(&o.results, "o", "lab-results", "write the results to this `folder`; a second run skips the hand-ins that are done")
	flags.DurationVar(&o.timeout, "timeout", 30*time.Minute, "give up on a hand-in after this real `time`")
	flags.BoolVar(&o.gradescope, "gradescope", false, "take FOLDER as one hand-in, and always write results.json, within 8 minutes and 768 MB")
	flags.IntVar(&o.uid, "uid", 0, "as root on Linux: run the students' code as the user and group with this `number`, who must be able to write to $HOME")
	flags.StringVar(&o.course, "course", "", "with -gradescope: take the tests and the tester from the labs in this `folder`")
	shard := flags.String("shard", "1/1", "test only every N-th hand-in, starting with the I-th: `I/N`")
	if err = flags.Parse(args); err == nil && flags.NArg() > 0 {
		o.folder = flags.Arg(0)
		err = flags.Parse(flags.Args()[1:])
	}
	if o.gradescope = o.gradescope || err != nil && slices.Contains(args, "-gradescope"); o.gradescope {
		o.fitGradescope(flags)
	}
	if err != nil {
		return o, err
	}
	_, _ = fmt.Sscanf(*shard, "%d/%d", &o.shard, &o.shards)
	switch {
	case o.folder == "" || flags.NArg() > 0:
		return o, errors.New("name one folder: it has a folder for each hand-in, or is a hand-in itself")
	case o.shard < 1 || o.shard > o.shards || *shard != fmt.Sprint(o.shard, "/", o.shards):
		return o, errors.New("-shard expects I/N with I from 1 to N, such as 2/8")
	case o.timeout <= 0:
		return o, errors.New("-timeout must be more than 0")
	case o.course != "" && !o.gradescope:
		return o, errors.New("-course works only with -gradescope; for a class, copy the course's tests into each hand-in")
	case isGiven(flags, "uid") && (o.uid < 1 || o.uid > math.MaxInt32):
		return o, errors.New("-uid expects the number of a user other than root, such as 65534")
	case o.uid != 0 && o.asStudent(context.Background(), "sh", "-c", `test -w "$HOME"`).Run() != nil:
		return o, fmt.Errorf("-uid needs root's rights, Linux's program setpriv, and a $HOME that user %d can write to", o.uid)
	}
	for _, f := range shared {
		switch {
		case f.Name == "j": // the result does not depend on it
		case f.Name == "budget" && !isGiven(flags, "budget"):
		case f.Name == "seeds" && !isGiven(flags, "seeds") && isGiven(flags, "budget"):
		default:
			o.passed = append(o.passed, "-"+f.Name+"="+f.Value.String())
		}
	}
	_, err = parseOptions(append(o.passed, fmt.Sprint("-j=", o.jobs)), false, messages)
	return o, err
}

type handIn struct {
	name string
	src  string // empty if it holds no labs
}

// labsBelow returns the labs that are nearest to the folder, or "". An archive often adds a level or two.
func labsBelow(dir string) string {
	const deepest = 4
	for depth, level := 0, []string{dir}; depth <= deepest; depth++ {
		var next []string
		for _, one := range level {
			if lab, _ := folderAt(one); lab != nil {
				return lab.src
			}
			for _, name := range foldersIn(one) {
				next = append(next, filepath.Join(one, name))
			}
		}
		level = next
	}
	return ""
}

func foldersIn(dir string) (names []string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if info, err := os.Stat(filepath.Join(dir, entry.Name())); err == nil && info.IsDir() && entry.Name()[0] != '.' && entry.Name() != "__MACOSX" {
			names = append(names, entry.Name())
		}
	}
	return names
}

func (o classOptions) handIns() (all []handIn, err error) {
	if lab, err := folderAt(o.folder); err != nil {
		return nil, err
	} else if lab != nil {
		return []handIn{{filepath.Base(o.folder), lab.src}}, nil
	}
	for _, name := range foldersIn(o.folder) {
		if dir := filepath.Join(o.folder, name); dir != o.results {
			all = append(all, handIn{name, labsBelow(dir)})
		}
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("%s has no folders; unpack each hand-in into a folder of its own", o.folder)
	}
	return all, nil
}

// fingerprint changes with the hand-in's code, and with the options.
func (o classOptions) fingerprint(h handIn) string {
	hash := sha256.New()
	fmt.Fprintln(hash, o.passed, o.timeout)
	_ = filepath.WalkDir(h.src+string(filepath.Separator), func(path string, entry fs.DirEntry, err error) error {
		if h.src == "" {
			return filepath.SkipAll
		}
		if err == nil && entry.Type().IsRegular() && (strings.HasSuffix(path, ".go") || entry.Name() == "go.mod") {
			text, _ := os.ReadFile(path)
			fmt.Fprintf(hash, "%s %d %s", strings.TrimPrefix(path, h.src), len(text), text)
		}
		return nil
	})
	return fmt.Sprintf("%x", hash.Sum(nil)[:12])
}

// A verdict is the file result.json of one hand-in.
type verdict struct {
	Fingerprint string  `json:"fingerprint"`
	TimedOut    bool    `json:"timed_out"`
	Seconds     float64 `json:"seconds"`
	Run         *tally  `json:"run"`
}

func (o classOptions) fileOf(h handIn, name string) string {
	return filepath.Join(o.results, "hand-ins", h.name, name)
}

// stored returns nil if the hand-in has not been tested with this code and these options.
func (o classOptions) stored(h handIn) *verdict {
	var v verdict
	text, err := os.ReadFile(o.fileOf(h, "result.json"))
	if err != nil || json.Unmarshal(text, &v) != nil || v.Run == nil || v.Fingerprint != o.fingerprint(h) {
		return nil
	}
	return &v
}

// writeWhole never leaves half a file, also if another shard writes the same one.
func writeWhole(name string, data []byte) error {
	file, err := os.CreateTemp(filepath.Dir(name), ".new")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	_, err = file.Write(data)
	if err = errors.Join(err, file.Chmod(0o644), file.Close()); err != nil {
		return err
	}
	return os.Rename(file.Name(), name)
}

// asStudent prepares a command with the rights of -uid. Go's own way to drop them would not compile on Windows.
func (o classOptions) asStudent(ctx context.Context, program string, args ...string) *exec.Cmd {
	if o.uid == 0 {
		return exec.CommandContext(ctx, program, args...)
	}
	rights := []string{fmt.Sprint("--reuid=", o.uid), fmt.Sprint("--regid=", o.uid), "--clear-groups", "--no-new-privs", "--inh-caps=-all", program}
	return exec.CommandContext(ctx, "setpriv", append(rights, args...)...)
}

// test runs `lab.go test` as a process, so that nothing that a hand-in does can end the class.
func (o classOptions) test(ctx context.Context, h handIn) (*verdict, error) {
	v, begin := &verdict{Fingerprint: o.fingerprint(h), Run: newTally()}, time.Now()
	program, err := os.Executable()
	if err = errors.Join(err, os.RemoveAll(o.fileOf(h, "")), os.MkdirAll(o.fileOf(h, ""), 0o755)); err != nil {
		return nil, err
	}
	traces := o.fileOf(h, "")
	if o.uid != 0 { // that user gets a folder of its own, which we never read or write
		traces = o.fileOf(h, "traces")
		if err := errors.Join(os.Mkdir(traces, 0o755), os.Chown(traces, o.uid, o.uid)); err != nil {
			return nil, err
		}
	}
	if o.course != "" && h.src != "" {
		h.src, err = o.withCourseTests(h.src)
		defer os.RemoveAll(h.src)
		if err != nil {
			return nil, err
		}
	}
	limited, cancel := context.WithTimeout(ctx, o.timeout)
	defer cancel()
	var text, object bytes.Buffer
	cmd := o.asStudent(limited, program, append([]string{"test", "-json", fmt.Sprint("-j=", o.jobs), "-trace", traces}, o.passed...)...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = h.src, &object, &text
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(os.Interrupt) }, 20*time.Second
	if o.gradescope {
		// Go's build starts as many compilers as it has processors.
		cmd.Env, cmd.WaitDelay = append(os.Environ(), smallMemoryVariable+"=1", "GOMAXPROCS=1", "GOMEMLIMIT=450MiB"), 10*time.Second
	}
	if h.src == "" {
		v.Run.conclude(o.options, errors.New("the hand-in holds no labs; it needs the course's whole folder, with labrpc and raft or raft1, or TinyKV's raft and kv"))
	} else if ran := cmd.Run(); json.Unmarshal(object.Bytes(), v.Run) != nil {
		v.Run.conclude(o.options, fmt.Errorf("lab.go ended without a result (%v)", ran))
	}
	if ctx.Err() != nil && !o.gradescope {
		return nil, ctx.Err()
	}
	if v.TimedOut = limited.Err() == context.DeadlineExceeded && v.Run.ExitCode == exitCannotRun; v.TimedOut {
		v.Run.Error = fmt.Sprintf("it has not ended after %v", o.timeout)
	}
	v.Seconds = time.Since(begin).Round(100 * time.Millisecond).Seconds()
	stored, _ := json.Marshal(v)
	if err := writeWhole(o.fileOf(h, "output.txt"), text.Bytes()); err != nil {
		return nil, err
	}
	return v, writeWhole(o.fileOf(h, "result.json"), stored)
}

// testClass succeeds whatever the hand-ins' results are.
func testClass(ctx context.Context, args []string, out *console) (passes bool, err error) {
	o, err := parseClassOptions(args, os.Stderr)
	if o.gradescope && !errors.Is(err, flag.ErrHelp) {
		return true, o.gradeOne(ctx, err, out)
	}
	if err != nil {
		return false, err
	}
	if !exists(o.folder) {
		return false, fmt.Errorf("there is no folder %s", o.folder)
	}
	o.folder, _ = filepath.Abs(o.folder)
	o.results, _ = filepath.Abs(o.results)
	all, err := o.handIns()
	if err == nil {
		err = os.MkdirAll(o.results, 0o755)
	}
	if err != nil {
		return false, err
	}
	if o.uid == 0 {
		out.line("This runs the students' code with your rights. Use an account or a container that has nothing to lose.")
	}
	verdicts := make([]*verdict, len(all))
	for i := o.shard - 1; i < len(all); i += o.shards {
		label, note := fmt.Sprintf("%d of %d: %s", i+1, len(all), oneLine(all[i].name)), " (from an earlier run)"
		if verdicts[i] = o.stored(all[i]); verdicts[i] == nil {
			out.progress("%s", label)
			if verdicts[i], err = o.test(ctx, all[i]); err != nil {
				return false, err
			}
			note = fmt.Sprintf(" (%.0f s)", verdicts[i].Seconds)
			if err := o.writeTable(all, verdicts); err != nil {
				return false, err
			}
		}
		out.line("%-*s %s%s", nameWidth, label, verdicts[i].summary(o.testsOnly), note)
	}
	if err := o.writeTable(all, verdicts); err != nil {
		return false, err
	}
	out.line("Wrote %s", filepath.Join(o.results, tableName))
	if len(all) == 1 && verdicts[0] != nil {
		err = o.reportToGradescope(all[0], verdicts[0], out)
	}
	return true, err
}

// ---- console.go

// A console prints results to standard output. In a terminal it also shows a line of progress.
type console struct {
	results  io.Writer
	terminal bool
}

func isTerminal(file *os.File) bool {
	info, err := file.Stat()
	null, _ := os.Stat(os.DevNull)
	return err == nil && info.Mode()&os.ModeCharDevice != 0 && !os.SameFile(info, null)
}

func newConsole() *console {
	return &console{results: os.Stdout, terminal: isTerminal(os.Stderr) && os.Getenv("TERM") != "dumb"}
}

func (c *console) progress(format string, args ...any) {
	if c.terminal {
		fmt.Fprint(os.Stderr, "\r\x1b[K"+fmt.Sprintf(format, args...))
	}
}

func (c *console) line(format string, args ...any) {
	c.progress("")
	fmt.Fprintln(c.results, fmt.Sprintf(format, args...))
}

// oneLine makes a text from the student's program safe to print within a sentence.
func oneLine(text string) string {
	const longest = 200
	var b strings.Builder
	for i, c := range []rune(strings.Join(strings.Fields(text), " ")) {
		switch {
		case i == longest:
			return b.String() + "…"
		case unicode.IsPrint(c):
			b.WriteRune(c)
		default:
			fmt.Fprintf(&b, `\u%04x`, c)
		}
	}
	return b.String()
}

// ---- core.go

// Builds the student's Raft as a core: a program that Raftarium starts for each node.

const coreDir = "lab_core"

func parseCoreOptions(args []string, messages io.Writer) (program string, err error) {
	flags := newFlags("core", messages)
	flags.StringVar(&program, "o", "my-raft", "write the program to this `file`")
	flags.Bool("debug", false, "changes nothing: Delve can stop in every core")
	if err := flags.Parse(args); err != nil {
		return "", err
	}
	if flags.NArg() > 0 {
		return "", fmt.Errorf("%q is not an option; to name the program, write -o %s", flags.Arg(0), flags.Arg(0))
	}
	return program, nil
}

func (o *overlay) addCore() error {
	if o.lab.tiny {
		return errors.New("TinyKV's package raft becomes a core in another way; `raftarium example tinykv.go` writes the file that explains it")
	}
	// The Go playground puts a header before each write to standard output or standard error.
	if err := o.patchLibraryWith(patch{"runtime/time_fake.go", []string{"if !(fd == 1 || fd == 2) {"}, "if true {"}); err != nil {
		return err
	}
	o.put("labrpc/lab_relay.go", "labrpc/relay.go")
	for _, name := range []string{"protocol", "server", "places", "lines", "storage", "network", "ready"} {
		o.put(coreDir+"/"+name+".go", "core/"+name+".go")
	}
	o.texts[o.lab.path(coreDir+"/names.go")] = insideFile("../names.go")
	return o.save()
}

func (o *overlay) buildCore(ctx context.Context, program string) error {
	if err := o.addCore(); err != nil {
		return err
	}
	args := append(o.buildFlags(o.lab.raft), "-buildvcs=false", "-o", program, "./"+coreDir)
	if output, err := o.goCommand(ctx, "build", args...).CombinedOutput(); err != nil {
		return o.buildError(o.lab.raft, output)
	}
	return nil
}

func buildCore(ctx context.Context, args []string, out *console) error {
	program, err := parseCoreOptions(args, os.Stderr)
	if err != nil {
		return err
	}
	path, err := filepath.Abs(program)
	if err != nil {
		return err
	}
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return fmt.Errorf("%s is a folder; name a file with -o", program)
	}
	o, err := prepare(forDelve)
	if err != nil {
		return err
	}
	defer os.RemoveAll(o.work)
	out.progress("building %s (the first build takes up to a minute)", o.lab.raft)
	if err := o.buildCore(ctx, path); err != nil {
		return err
	}
	if !strings.Contains(program, "/") {
		program = "./" + program
	}
	command := shellWord(shellWord(program)) // Raftarium splits the command into words once more
	out.line("Built %s. Raftarium calls server 0 \"n1\".", program)
	printDetail(out, "test it", "raftarium core check --lab "+command)
	printDetail(out, "break it by hand", "raftarium --core "+command)
	printDetail(out, "break it by seeds", "raftarium fuzz --seeds 1..20 --core "+command)
	return nil
}

// ---- core_check.go

// Runs `raftarium core check --lab`, and reports its behaviours and its small cases.

// A behaviour is a line of `core check --json`. A group of small cases has such a line, too.
type behaviour struct {
	Name, Part, Text, Why string
	Difference, Rule      string // the name of the rule that is broken, and its sentence
	Holds                 bool
	Checked               *bool
	TimedOut              bool `json:"timed_out"`

	Recording, Calls string // a failure has one of these files
	Event, Node      int

	Cases      *int // how many were tried; only a group has this and the fields below
	Smallest   []string
	NotChecked []struct {
		Situations int
		Why        string
	} `json:"not_checked"`
}

// checkPart returns the lines that were printed before the time was up.
func (e examiner) checkPart(ctx context.Context, core, part string) (rows []behaviour, err error) {
	var complaint bytes.Buffer
	cmd := raftariumCommand(ctx, "core", "check", "--lab", "--json", "--part", "3"+part, "--out", "failures", shellWord(core))
	cmd.Dir, cmd.Stderr = e.overlay.work, &complaint
	output, _ := cmd.Output()
	if why := misfit.FindString(string(output) + complaint.String()); why != "" {
		return nil, fmt.Errorf("%s", why)
	}
	if len(output) == 0 && ctx.Err() == nil {
		return nil, fmt.Errorf("raftarium core check gives no result: %s", complaint.String())
	}
	for decoder := json.NewDecoder(bytes.NewReader(output)); decoder.More(); {
		var b behaviour
		if err := decoder.Decode(&b); err != nil {
			return nil, fmt.Errorf("the output of raftarium core check cannot be read: %w", err)
		}
		rows = append(rows, b)
	}
	const exitViolated = 4
	if code := cmd.ProcessState.ExitCode(); ctx.Err() == nil && code != 0 && code != exitViolated {
		e.leaveOut("the rest of core check's part 3"+part, oneLine(fmt.Sprint("it has ended with ", cmd.ProcessState, " ", complaint.String())))
	}
	return rows, nil
}

// check returns an error if there is no verdict.
func (e examiner) check(ctx context.Context, core string, parts []string) error {
	begin := time.Now()
	var all []behaviour
	note := ""
	for _, part := range parts {
		e.out.progress("core check: part %s", part)
		rows, err := e.checkPart(ctx, core, part)
		if err != nil {
			return err
		}
		for _, b := range rows {
			// A part repeats a failure of an earlier one that it builds on.
			if !slices.ContainsFunc(all, func(other behaviour) bool { return other.Name == b.Name }) {
				all = append(all, b)
			}
		}
		blocking := slices.IndexFunc(all, behaviour.blocks)
		if blocking >= 0 && e.tally.passes(part) {
			return fmt.Errorf("lab.go seems to misread your RPCs, because the tests pass and “%s” fails", all[blocking].Text)
		}
		if ctx.Err() == context.DeadlineExceeded && len(all) > 0 {
			e.leaveOut("the rest of core check and its small cases, from part 3"+part+" on", outOfTime)
			break
		} else if ctx.Err() != nil {
			return ctx.Err()
		}
		if blocking >= 0 && part != parts[len(parts)-1] { // later parts would report the same again
			note = "; the parts after 3" + part + " build on these, and are left out"
			break
		}
	}
	var behaviours, groups []behaviour
	for _, b := range all {
		if b.Cases == nil {
			behaviours = append(behaviours, b)
		} else {
			groups, e.tally.SmallCases = append(groups, b), e.tally.SmallCases+*b.Cases
		}
	}
	e.out.line("%-*s %s%s (%.1f s)", nameWidth, "core check", howManyHold(behaviours, "behaviours"), note, time.Since(begin).Seconds())
	e.reportRows(ctx, core, behaviours)
	if groups != nil {
		e.out.line("%-*s %d tried; %s", nameWidth, "small cases", e.tally.SmallCases, howManyHold(groups, "groups"))
		e.reportRows(ctx, core, groups)
	} else if ctx.Err() == nil {
		e.leaveOut("the small cases", "your Raftarium has tried none; it may be older than this lab.go")
	}
	return nil
}

func howManyHold(rows []behaviour, noun string) string {
	holding, unchecked := 0, 0
	for _, b := range rows {
		if b.Holds {
			holding++
		} else if !b.fails() {
			unchecked++
		}
	}
	summary := fmt.Sprintf("%d of %d %s hold", holding, len(rows), noun)
	if unchecked > 0 {
		summary += fmt.Sprintf(", and %d could not be checked", unchecked)
	}
	return summary
}

func (e examiner) reportRows(ctx context.Context, core string, rows []behaviour) {
	e.reportUnchecked(rows)
	for _, b := range rows {
		if !b.fails() {
			continue
		}
		// A scenario may fail at a wrong step that has nothing to do with its title.
		title := cmp.Or(strings.TrimSuffix(b.Rule, "."), b.Text)
		e.report("core check", e.hintFromRun(ctx, core, b), "“"+title+"” fails", b.Why, b.proves(),
			"core check --lab --only "+b.Name+" --out failures ./my-raft", b.Smallest...)
	}
}

// reportUnchecked gives the names and the reason. It points at no line, since nothing is known to be wrong.
func (e examiner) reportUnchecked(all []behaviour) {
	var reasons []string
	titles := map[string][]string{}
	add := func(why, title string) { reasons, titles[why] = joined(reasons, why), append(titles[why], title) }
	for _, b := range all {
		if !b.Holds && !b.fails() {
			add(strings.TrimPrefix(b.Why, "not checked: "), "“"+b.Text+"”")
			continue
		}
		for _, some := range b.NotChecked {
			add(some.Why, counted(some.Situations, "situation")+" of “"+b.Text+"”")
		}
	}
	for _, why := range reasons {
		e.tally.LeftOut = append(e.tally.LeftOut, "core check could not check "+strings.Join(titles[why], ", ")+": "+why)
		printDetail(e.out, "not checked", abridged(titles[why])+": "+why)
	}
}

func (b behaviour) fails() bool { return !b.Holds && b.Checked == nil }

// proves reports whether the failure shows a mistake. Correct code may be slower than a scenario waits.
// Only the test of the timer has no other way to fail than by waiting. And no candidate needs seconds to count its votes.
func (b behaviour) proves() bool {
	if b.Cases != nil { // the small cases judge by what Raft allows, but they do not wait for ever either
		return b.Difference != "no-progress"
	}
	// A follower may commit beyond a request if those entries are from the same leader. And it may refuse a late request.
	if b.Difference == "append-refused" && !b.blocks() || b.Difference == "commits-too-much" && !strings.Contains(b.Name, "conflict") {
		return false
	}
	return !b.TimedOut || b.Difference == "majority-not-leading" || b.Name == "refusal-keeps-timer" && strings.Contains(b.Why, "reset the timer")
}

// blocks reports whether a cluster cannot even elect a leader, or replicate an entry.
func (b behaviour) blocks() bool { return b.fails() && (b.Name == "election" || b.Name == "write") }

// ---- core_lines.go

// Finds the student's line for a failure of `core check`. The core plays that node's calls once more, and
// records the statements that change a field.

// sitesOfFailure returns the sites that ran in the call that failed; for a lost value, those after its last
// save. It returns nil if that cannot be played.
func (e examiner) sitesOfFailure(ctx context.Context, core string, b behaviour) (ran []*record) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	calls := b.Calls
	if calls == "" {
		calls = b.Recording + ".calls"
		write := raftariumCommand(ctx, "core", "calls", b.Recording, "--at", fmt.Sprint("event:", b.Event), "--node", fmt.Sprint("n", b.Node), "--out", calls)
		if write.Dir = e.overlay.work; b.Node == 0 || write.Run() != nil {
			return nil
		}
	}
	file, err := os.CreateTemp(e.overlay.work, "records")
	if err != nil {
		return nil
	}
	defer file.Close()
	play := exec.CommandContext(ctx, core, calls)
	play.Dir, play.Env, play.ExtraFiles = e.overlay.work, append(os.Environ(), "LAB_CORE_RECORD="+detailed), []*os.File{nil, file}
	_ = play.Run() // the last call may end the core
	records, _ := readRecords(file.Name())
	begin := slices.IndexFunc(records, func(r record) bool { return r.Kind == "stop" })
	for i := begin + 1; begin >= 0 && i < len(records) && ctx.Err() == nil; i++ {
		if records[i].Kind == "ran" {
			ran = append(ran, &records[i])
		} else if records[i].Kind == "save" && leftUnsaved[b.Difference] != "" {
			ran = nil
		}
	}
	return ran
}

// hintFromRun is sure of a line only if no other one has written the wrong field in that call.
func (e examiner) hintFromRun(ctx context.Context, core string, b behaviour) hint {
	h := hintFor(b.Name, b.Difference, b.Why)
	if other, named := smallCaseHints[b.Difference]; named && b.Cases != nil {
		h = other
	} else if _, named := differenceHints[b.Difference]; !named && b.Cases != nil {
		h = hint{[]topic{topic(b.Name + " " + b.Difference)}, clue{field: "."}}
	}
	field := cmp.Or(wronglyWritten[b.Difference], leftUnsaved[b.Difference])
	if field == "" && b.Cases == nil {
		return h
	}
	source, ran := e.overlay.lab.source(), e.sitesOfFailure(ctx, core, b)
	written := clue{field: field, ran: ran, cuts: field == logField}
	if last := source.lastWrite(written); last != nil {
		others := slices.DeleteFunc(slices.Clone(ran), func(r *record) bool { return r.ID == last.ID })
		written.guess = source.lastWrite(clue{field: field, ran: others}) != nil
		return hint{h.topics, written}
	}
	if ran == nil && h.clue.field == "." {
		return hint{h.topics, noClue}
	}
	if h.clue.ran, h.clue.guess = ran, true; ran != nil && h.clue.handler == "" && h.clue.reads != "" {
		h.clue.stack = ran[len(ran)-1].Stack // the search begins in a function that has run
	}
	return h
}

// ---- course.go

// With -course, a hand-in is graded by the course's tests, and not by those that it brings along.

func isTestFile(file string) bool { return strings.HasSuffix(file, "_test.go") }

// isOfTester leaves out the Persister, to which students add methods.
func (lab *folder) isOfTester(file string) bool {
	if name, _ := lab.short(file); lab.tiny {
		return isTestFile(file) || strings.HasPrefix(name, tinyTests+"/")
	}
	return strings.HasSuffix(file, ".go") && !lab.isStudents(file) && filepath.Base(file) != "persister.go"
}

// copyFiles follows no link below `from`, and skips hidden folders.
func copyFiles(to, from string, wanted func(file string) bool) error {
	return fs.WalkDir(os.DirFS(from), ".", func(name string, entry fs.DirEntry, err error) error {
		source, target := filepath.Join(from, name), filepath.Join(to, name)
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && entry.Name()[0] == '.':
			return fs.SkipDir
		case !entry.Type().IsRegular() || !wanted(source):
			return nil
		}
		text, err := os.ReadFile(source)
		return errors.Join(err, os.MkdirAll(filepath.Dir(target), 0o755), os.WriteFile(target, text, 0o644))
	})
}

func (o classOptions) courseLabs() (*folder, error) {
	if dir, _ := filepath.Abs(o.course); labsBelow(dir) != "" {
		return folderAt(labsBelow(dir))
	}
	return nil, fmt.Errorf("-course: %s holds no labs", o.course)
}

// withCourseTests copies a hand-in. The caller removes the returned folder, also after an error.
func (o classOptions) withCourseTests(src string) (string, error) {
	course, err := o.courseLabs()
	if err != nil {
		return "", err
	}
	to, err := os.MkdirTemp("", "hand-in")
	if err != nil {
		return "", err
	}
	if o.uid != 0 {
		err = errors.Join(os.Chown(to, -1, o.uid), os.Chmod(to, 0o750))
	}
	return to, errors.Join(err, copyFiles(to, src, func(file string) bool { return !isTestFile(file) }), copyFiles(to, course.src, course.isOfTester))
}

// ---- debug.go

// `debug` plays a seed once to find a moment, and then again under Delve, which stops there.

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

// ---- delve.go

// Plays one seed under Delve, in the terminal or for an editor.

// delveArguments writes Delve's script, if it needs one. The run prints into its file 5.
func (p *player) delveArguments(listen string) ([]string, error) {
	// Delve refuses any Go but the three that it was tested with, although it works with more.
	args := []string{"exec", p.program, "--check-go-version=false", "-r", "stdin:" + os.DevNull, "-r", "stdout:/dev/fd/5", "-r", "stderr:/dev/fd/5"}
	if listen != "" {
		// Editors let the program run when they attach, so it must not have reached its stop by then.
		return append(args, "--headless", "--api-version=2", "--listen", listen), nil
	}
	script := filepath.Join(p.work, "delve-script")
	return append(args, "--allow-non-terminal-interactive", "--init", script), os.WriteFile(script, []byte("continue\n"), 0o600)
}

func explainDelve(listen string, out *console) {
	if listen == "" {
		out.line("Type n for the next line, s to step into a function, p NAME to print, c to go on, and q to quit. The clock waits for you.")
		return
	}
	out.line("Attach to the address below, and the run goes to that stop. The clock waits for you.")
	printDetail(out, "VS Code", `a configuration with "type": "go", "request": "attach", "mode": "remote", and this "host" and "port"`)
	printDetail(out, "GoLand", "a configuration Go Remote")
	printDetail(out, "a terminal", "dlv connect ADDRESS, and then c")
}

// playInDelve returns the run's prints and records when Delve has ended. Nobody watches the clock, since it stands still in each pause.
func (p *player) playInDelve(ctx context.Context, delve string, at stop, listen string, out *console) (r result, err error) {
	r.seed = p.seed
	args, err := p.delveArguments(listen)
	if err != nil {
		return r, err
	}
	dir, records, remove, err := p.newRunFiles()
	if err != nil {
		return r, err
	}
	defer remove()
	beats, noBeats := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	prints, printEnd, err := os.Pipe()
	if err = errors.Join(noBeats, err); err != nil {
		return r, err
	}
	defer beats.Close()
	defer prints.Close()
	cmd := exec.CommandContext(ctx, delve, append(append(args, "--"), p.testArguments()...)...)
	cmd.Dir, cmd.Env = dir, append(p.environment(p.seed, detailed, dir), "LAB_STOP="+at.String())
	cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = os.Stdout, os.Stderr, []*os.File{beats, records, printEnd}
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(os.Interrupt) }, 2*time.Second
	if explainDelve(listen, out); listen == "" {
		// In Delve, Ctrl+C only pauses the run.
		signal.Reset(os.Interrupt)
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
		cmd.Stdin = os.Stdin
	}
	err = cmd.Start()
	if printEnd.Close(); err != nil {
		return r, fmt.Errorf("%s cannot be started: %w", delve, err)
	}
	output, copied := tail{}, make(chan struct{})
	go func() {
		defer close(copied)
		_, _ = io.Copy(io.MultiWriter(&output, &printReader{each: func(line printed) { p.printLine(out, line) }}), prints)
	}()
	err = cmd.Wait()
	_ = prints.SetReadDeadline(time.Now().Add(time.Second)) // an editor may have left the run going
	if <-copied; err != nil {
		return r, errors.New("Delve has failed, for the reason above. If it is older than your Go, get the newest: " + getDelve)
	}
	r.prints = splitPrints(output.kept)
	r.records, err = readRecords(records.Name())
	return r, err
}

const getDelve = "go install github.com/go-delve/delve/cmd/dlv@latest"

// ---- diagnosis.go

// Chooses what explains a run best, and marks those moments in its trace.

// A diagnosis is about a failed run. Each part may be nil.
type diagnosis struct {
	cause    *finding
	after    *finding // what then ended the run
	possible *finding // a wrong step, although nothing shows that it made the test fail
	// The possible cause is of a kind that leads to this symptom, or there is no other cause.
	possibleFirst bool
	byFlaw        bool // it is a flaw in what a peer of TinyKV stores
}

func (d diagnosis) likeliest() *finding {
	if d.possibleFirst {
		return d.possible
	}
	return d.cause
}

func (p *player) described(m *mistake) *finding {
	f := p.describe(m)
	return &f
}

// These mistakes let a server read beyond its log, or give the service the wrong entries.
var damaging = []topic{snapshots, lostEntry, wrongCommit, wrongLog}

// diagnose puts a value or a message first on which the lines of the cause depend, if it was out of place.
func (p *player) diagnose(r result) diagnosis {
	d := p.diagnoseByRules(r)
	if d.cause != nil && d.cause.root != nil && !(d.byFlaw && d.possible.mistake.time <= d.cause.root.time) {
		d.possible, d.possibleFirst = p.described(d.cause.root), true
	}
	if p.lab.tiny && d.possibleFirst && d.cause != nil && d.cause.mistake != nil { // its lines may be right, and only have had a wrong input
		d.cause.guess = len(d.cause.places) > 0
	}
	for _, f := range []*finding{d.cause, d.after} {
		if p.lab.tiny && f != nil && f.topic == crashing { // the run shows where the peer stopped, but not why
			f.guess = len(f.places) > 0
		}
	}
	return d
}

func (p *player) diagnoseByRules(r result) (d diagnosis) {
	s := r.retelling
	end, ended := p.explainEnd(r)
	if ended {
		d.after = &end
	} else {
		end, ended = p.explainStall(r)
	}
	switch {
	case s.mistake != nil:
		d.cause = p.described(s.mistake)
		return d
	case s.lagging != nil && p.failsToApply(r, end):
		s.lagging.gravity = harm
		d.cause = p.described(s.lagging)
		return d
	case ended:
		d.cause, d.after = &end, nil
	}
	if m, certain := p.fatalFlaw(s, end); certain {
		m.gravity = harm
		return diagnosis{cause: p.described(m), after: &end}
	} else if m != nil {
		d.possible, d.possibleFirst, d.byFlaw = p.described(m), true, true
		return d
	}
	// A suspect comes after the risks, and before the deviations.
	others := slices.Concat(s.brokenRules(), s.suspects)
	slices.SortStableFunc(others, func(a, b *mistake) int { return int(b.gravity - a.gravity) })
	couldFail := func(m *mistake) bool {
		return m.topic != writeOrder && (s.restarts || m.topic != lostVote && m.topic != lostEntry)
	}
	damages := slices.IndexFunc(others, func(m *mistake) bool { return couldFail(m) && slices.Contains(damaging, m.topic) })
	switch first := slices.IndexFunc(others, couldFail); {
	case damages >= 0 && (end.topic == crashing || end.topic == applying):
		d.possible, d.possibleFirst = p.described(others[damages]), true
	case len(others) > 0:
		d.possible, d.possibleFirst = p.described(others[max(0, first)]), first >= 0 && d.cause == nil
	}
	return d
}

// failsToApply reports whether the service got the wrong entries, or the code that applies has crashed.
func (p *player) failsToApply(r result, end finding) bool {
	source := p.lab.source()
	return strings.Contains(p.testersMessage(r), "apply") || end.topic == applying || slices.ContainsFunc(end.stack, func(at spot) bool {
		f := source.functionAt(at)
		return f != nil && firstUse(f, appliedName) != nil
	})
}

// mark completes the trace of a detailed run. It depends on the run alone, so `test` and `debug` number the
// events alike.
func (p *player) mark(r *result) {
	s, source := r.retelling, p.lab.source()
	marked := s.brokenRules()
	if r.failed {
		r.diagnosis = p.diagnose(*r)
		for _, f := range []*finding{r.diagnosis.cause, r.diagnosis.possible} {
			if f != nil && f.mistake != nil {
				marked = joined(marked, f.mistake)
			}
		}
	}
	for _, m := range marked {
		label := "A rule is broken: "
		if m == s.stall && p.lab.tiny {
			label = "Why the test waits: "
		} else if slices.Contains(s.suspects, m) || p.lab.tiny && m.gravity == symptom {
			label = "A possible cause: "
		}
		s.addRemark(m.time, label+m.what, source.momentOf(m))
	}
	if r.failed {
		s.addRemark(s.end, "The test fails: "+p.testersMessage(*r), lastMoment(*r))
	}
	var groups []string
	for i := 0; i < len(s.events) && !p.real; i++ {
		if e := &s.events[i]; !slices.Contains(groups, e.group) {
			groups, e.fields = append(groups, e.group), append(slices.Clip(e.fields), "lab_test", p.test, "lab_seed", r.seed)
			if p.testsOnly {
				e.fields = append(e.fields, "lab_tests_only", true)
			}
		}
	}
}

// eventOf returns the number of a mistake's bookmark, or 0.
func (s *retelling) eventOf(m *mistake) int {
	return 1 + slices.IndexFunc(s.events, func(e event) bool {
		return m != nil && e.kind == "tester" && e.time == m.time && strings.HasSuffix(e.fields[1].(string), m.what)
	})
}

// firstStop returns the mistake at which `debug` stops by itself. It is nil if the run's end is meant, or nothing is wrong.
func (r result) firstStop() *mistake {
	if f := r.diagnosis.likeliest(); f != nil {
		return f.mistake
	}
	if all := r.retelling.brokenRules(); len(all) > 0 {
		return all[0]
	}
	return nil
}

var timeOfFinding = regexp.MustCompile(`^(at [\d.]+ s|from [\d.]+ s on), `)

// gist returns what happened, without the time and the advice.
func gist(what string) string {
	what, _, _ = strings.Cut(timeOfFinding.ReplaceAllString(what, ""), "; ")
	return what
}

// ---- elections.go

// The rules for a candidate, and for terms. The voter's rules are in votes.go.

// An election holds the replies that a candidate has received in one term.
type election struct {
	request *message // its first one
	voters  []int
	timely  int      // how many of their votes came in time
	won     *record  // the reply that made those a majority
	late    *message // a vote of an older term that has arrived in this one
	unclear bool     // a reply has no field that says yes or no, or was not recorded
}

// How a server came into its term.
type termEntry struct {
	heard   int     // the highest term of any message that has reached it
	learned bool    // it had heard of this term before
	line    *clue   // that has set the term
	kept    bool    // its vote of the last term has stayed
	last    int     // index of its log at that moment
	deposed bool    // it has led, and has started no election since
	newer   *record // a reply with a higher term, which it has not acted on yet
}

// A server that is still in its old state after this time has ignored a reply.
const longestHesitation = int64(100 * time.Millisecond)

func (t *teller) noteTerm(s *server, r *record) {
	if term := t.termIn(r); term > t.termIn(s.state) {
		s.entered.learned, s.entered.line = s.entered.heard >= term, t.incompleteChange(r, t.term, false)
		s.entered.last, s.entered.deposed = s.log.last(), t.leaders[t.termIn(s.state)] == s || s.entered.deposed && s.entered.learned
		s.entered.kept = t.voteIn(r) >= 0 && t.voteIn(r) == t.voteIn(s.state)
	}
}

// askForVotes is called when a follower sends RequestVote in its term. The request shows only what the
// server has sent, so its stored vote decides whether it is a candidate.
func (t *teller) askForVotes(s *server, m *message) {
	t.checkUncountedVotes(s)
	votesForItself := t.vote == "" || t.storedVotes[[3]int{s.number, m.term, s.number}] || t.termIn(s.state) != m.term
	if !votesForItself && s.entered.learned && t.ownVotes {
		t.broken(twoLeaders, requestClue(m, "^term$"), "%s asks for votes in term %d, in which it is no candidate; build the request when the election "+
			"starts, or check the role when you read the term", s.name, m.term)
		return
	}
	vote := s.number
	if !votesForItself {
		vote = t.voteIn(s.state)
	}
	s.role = "candidate"
	t.add(s, "role", "role", s.role, "vote", vote)
	s.elected, s.oldMatch, t.nextSet = m, nil, nil
	t.elections[s.number] = &election{request: m, unclear: s.entered.line == nil && t.now.Time-s.started < longestReaction}
	if t.checkVote(s, m, s.number); !votesForItself && s.entered.line != nil {
		where := *s.entered.line
		where.unshared, s.voteLost = true, &where
		t.risked(lostVote, where, "%s starts an election for term %d, but does not set %s to itself; so it may vote for another server in "+
			"that term (figure 2)", s.name, m.term, lastPart(t.vote))
	}
}

func (t *teller) noteVoteReply(s *server, m *message) {
	switch e := t.elections[s.number]; {
	case e == nil:
	case m.granted == unknown:
		e.unclear = true
	case m.granted == 1 && m.term < e.request.term:
		e.late = m
	case m.granted == 1 && m.to != s.number && !slices.Contains(e.voters, m.to):
		if e.voters = append(e.voters, m.to); t.now.Time-e.request.call.Time < shortestPatience {
			e.timely++
		}
		if e.won == nil && 2*(e.timely+1) > t.peers {
			e.won = t.now
		}
	}
}

// checkElection is called when a candidate first acts as leader.
func (t *teller) checkElection(s *server) {
	e := t.elections[s.number]
	if delete(t.elections, s.number); e == nil || e.request.term != s.term || e.unclear || 2*(len(e.voters)+1) > t.peers {
		return
	}
	if e.late != nil {
		t.broken(lateVote, clue{stack: e.late.call.Stack, reads: grantedField, at: e.late.back}, "%s leads term %d with %d of %d votes, after a vote of "+
			"term %d has arrived late; ignore a reply to a request of an older term (§5.1)", s.name, s.term, len(e.voters)+1, t.peers, e.late.term)
		return
	}
	t.broken(twoLeaders, countingClue(e.request, t.now), "%s leads term %d with %d of %d votes; a leader needs more than half (§5.2)",
		s.name, s.term, len(e.voters)+1, t.peers)
}

// checkUncountedVotes is called when a server starts an election. It looks at the one before.
func (t *teller) checkUncountedVotes(s *server) {
	e := t.elections[s.number]
	if e == nil || e.won == nil || e.request.term != s.term-1 || s.entered.heard >= s.term || t.now.Time-e.won.Time < longestHesitation {
		return
	}
	t.keepRisk(t.uncountedVotes(s, e))
}

func (t *teller) uncountedVotes(s *server, e *election) *mistake {
	return t.mistakeAt(e.won, noElection, countingClue(e.request, e.won), "%s has %d of %d votes in term %d, and does not lead; count each vote "+
		"when it arrives (§5.2)", s.name, e.timely+1, t.peers, e.request.term)
}

func (t *teller) checkLeader(s *server, m *message) {
	// A server's very first requests for votes may precede its record, but then its state shows its vote.
	if vote := t.voteIn(s.state); !t.candidates[[2]int{s.number, m.term}] && len(t.candidates) > 0 && vote != unknown && vote != s.number {
		where := requestClue(m, "^term$")
		if s.entered.line != nil && s.entered.line.at != nil && t.now.Time-s.entered.line.at.Time > longestReaction && t.leadsOn(m) {
			where = *s.entered.line
		}
		t.broken(twoLeaders, where, "%s sends %s in term %d, in which it has not asked for votes; it must step down in a new term, and check that it "+
			"still leads when it builds the request", s.name, m.handler(), m.term)
		return
	}
	if other := t.leaders[m.term]; other != nil && other != s {
		t.broken(twoLeaders, requestClue(m, "^term$"), "%s sends %s as leader of term %d, but %s leads that term; check how it counts votes, and that it "+
			"still leads when it builds the request", s.name, m.handler(), m.term, other.name)
		return
	}
	t.leaders[m.term] = s
}

// leadsOn reports whether the server sends such a request to all others. A single one comes from a late goroutine.
func (t *teller) leadsOn(first *message) bool {
	var receivers []int
	for _, m := range t.messages {
		if t.mistake == nil && m.call.node == first.call.node && m.term == first.term && m.kind != "vote" {
			receivers = joined(receivers, m.to)
		}
	}
	return len(receivers) >= t.peers-1
}

// noteReplyTerm is called for each reply that arrives.
func (t *teller) noteReplyTerm(s *server, m *message) {
	s.entered.heard = max(s.entered.heard, m.replyTerm)
	waits := m.kind == "vote" && s.role == "candidate" || m.kind != "vote" && s.role == "leader"
	if old := s.entered.newer; waits && m.term == s.term && m.replyTerm > s.term && t.isTimely(m) && (old == nil || old.rpc.replyTerm <= s.term) {
		s.entered.newer = t.now
	}
}

// checkIgnoredTerm is called for each request that a server sends in its term.
func (t *teller) checkIgnoredTerm(s *server, next *message) {
	r := s.entered.newer
	if r == nil || t.term == "" || t.now.Time-r.Time < longestReaction {
		return
	}
	// A candidate that has won meanwhile need not read the other replies.
	if m := r.rpc; m.replyTerm > s.term && (m.kind == "vote") == (next.kind == "vote") {
		t.ignoresTerm(s, r, replyClue(m, r), m.replyTerm, m.handler())
	}
	s.entered.newer = nil
}

func (t *teller) ignoresTerm(s *server, r *record, where clue, term int, request string) {
	t.keepRisk(t.mistakeAt(r, oldLeader, where, "%s gets a reply of term %d to %s, but goes on in term %d; take the newer term, and "+
		"become a follower (figure 2)", s.name, term, request, s.term))
}

// checkTermOfReply is called when a handler has returned.
func (t *teller) checkTermOfReply(s *server, m *message) {
	if t.term != "" && !m.reply.Held && s.termFell == nil {
		t.checkAnsweredTerm(s, m, t.arrived[m].term, t.termIn(s.state))
	}
}

// checkAnsweredTerm takes the server's terms before and after it has handled the request.
func (t *teller) checkAnsweredTerm(s *server, m *message, before, after int) {
	switch {
	case m.granted == 1 && after < m.term:
		where := t.clueIn(m, "")
		if t.tiny { // the new term is the job of the handler, or of Step before it
			where.field, where.skips, where.guess = "^term$", true, true
		}
		t.broken(oldLeader, where, "%s accepts %s of term %d, but stays in term %d; take the newer term first (figure 2)",
			s.name, m.handler(), m.term, after)
	case m.granted != 1 && m.term < before && m.replyTerm != unknown && m.replyTerm <= m.term:
		t.deviates(oldLeader, t.clueIn(m, ""), "%s is in term %d, but its reply to %s of term %d has term %d; the sender needs the newer term to "+
			"step down (figure 2)", s.name, before, m.handler(), m.term, m.replyTerm)
	}
}

// isElected reports whether a candidate has a majority, and has not acted as leader yet.
func (t *teller) isElected() bool {
	for number, e := range t.elections {
		if 2*(len(e.voters)+1) > t.peers && t.servers[number].term == e.request.term {
			return true
		}
	}
	return false
}

// ---- ending.go

// Finds why a run ended. It ignores survived panics and the tester's clean-up.

// dropShutdown forgets that the tester cuts off and kills the servers while it cleans up. A server that
// is down owes nothing, so those crashes would hide what the test has waited for.
func (c *cluster) dropShutdown() {
	const longestShutdown = int64(20 * time.Millisecond)
	from := len(c.records)
	for ; from > 0; from-- {
		if r := c.records[from-1]; c.end-r.Time > longestShutdown || r.Kind == "start" || r.Kind == "wait" {
			break
		}
	}
	if last := c.records[from:]; slices.ContainsFunc(last, func(r *record) bool { return r.Kind == "crash" }) {
		kept := slices.DeleteFunc(last, func(r *record) bool { return r.Kind == "crash" || r.Kind == "links" })
		c.records = c.records[:from+len(kept)]
	}
}

// fatalPanic returns the goroutine whose panic has ended the run, and Go's report from the panic's text on.
func (r *result) fatalPanic(lab *folder) (g goroutine, report string) {
	_, report, _ = strings.Cut("\n"+allPrints(*r), "\npanic: ")
	if all := lab.goroutinesIn(report); len(all) > 0 {
		return all[0], report
	}
	return goroutine{}, ""
}

// dropSurvivedPanics forgets each panic that was recovered, or that still waited in a deferred call when
// the test ended. If the test hangs instead, such a panic may well be the reason.
func (r *result) dropSurvivedPanics(lab *folder) {
	if lastRecord(r.records, "panic") == nil || lastRecord(r.records, "limit") != nil {
		return
	}
	fatal, report := r.fatalPanic(lab)
	for i := range r.records {
		one := &r.records[i]
		if text, _, _ := strings.Cut(one.Text, "\n"); one.Kind != "panic" || one.Goroutine == fatal.id && strings.Contains(report, text) {
			continue
		}
		one.Kind = ""
		// In TinyKV, a panic first records the peers that are stuck.
		for k := i - 1; k >= 0 && r.records[k].Kind == "stuck" && r.records[k].Goroutine == one.Goroutine; k-- {
			r.records[k].Kind = ""
		}
	}
	r.records = slices.DeleteFunc(r.records, func(one record) bool { return one.Kind == "" })
}

// failsAtAnySpeed reports whether a failed run shows a mistake that no slow or fast machine excuses.
func (p *player) failsAtAnySpeed(r result) bool {
	_, crashes := p.explainCrash(r)
	_, locksUp := p.explainDeadlock(r)
	if crashes || locksUp || r.retelling.mistake != nil {
		return true
	}
	// TinyKV's own code panics when it finds a store damaged, and its tests exit or panic when they read a wrong value.
	fatal, report := r.fatalPanic(p.lab)
	readsWrong := strings.HasPrefix(report, "expected value ") || lastWords.MatchString(p.testersMessage(r))
	return p.lab.tiny && (report != "" && !fatal.test && !givesUp.MatchString(report) || readsWrong)
}

// ---- examine.go

// After the lab's tests, Raftarium tests the student's Raft as a core: with `core check --lab`, and
// with a short campaign of random faults.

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

// ---- exchanges.go

// Retells each request and its reply, and hands them to the rules.

const longestFlight = int64(100 * time.Millisecond)

func (t *teller) call(s *server, m *message) {
	if s.active = t.now; m.kind == "" {
		return
	}
	t.raiseTerm(s, m.term)
	switch {
	case m.term < s.term: // it was built before the server's term rose
	case m.kind != "vote":
		if s.role == "candidate" {
			t.checkElection(s)
			t.checkSavedBeforeLeading(s, m)
		}
		t.setRole(s, "leader")
		t.checkLeader(s, m)
		t.checkFirstMatch(s, m)
		t.noteAfterSnapshot(s, m)
	case s.role == "follower" && (s.elected == nil || s.elected.term != m.term || s.elected.call.Time < s.started):
		t.askForVotes(s, m)
		t.checkNeedlessElection(s)
	}
	if m.term == s.term {
		t.checkRequest(s, m)
		t.checkIgnoredTerm(s, m)
	}
	t.noteRequest(s, m)
	if !t.detailed {
		return
	}
	fields := []any{"message", 2 * m.call.ID, "type", m.kind, "to", m.to, "message_term", m.term, "index", m.index, "entry_term", m.entryTerm}
	if m.kind == "append" && m.index != unknown {
		fields = append(fields, "entries", m.entries())
	}
	if m.kind == "append" || m.kind == "heartbeat" {
		fields = append(fields, "leader_commit", m.commit)
	}
	t.sent(m, t.add(s, "send", fields...))
	// The network loses a request at once, although Call returns up to seven seconds later.
	if receiver := t.servers[m.to]; m.arrival == nil && receiver != nil && (m.lost || t.end-m.call.Time > longestFlight) {
		t.add(receiver, "drop", "message", 2*m.call.ID, "type", m.kind, "from", s.number, "to", m.to)
	}
}

func (t *teller) arrival(s *server, m *message) {
	if m.kind == "" {
		return
	}
	if m.kind == "snapshot" && m.index != unknown && m.entryTerm != unknown {
		s.snapshots[m.index], s.offered = m.entryTerm, max(s.offered, m.index)
	}
	if m.term >= s.term {
		t.checkIdle(s, t.now.Time)
		s.active = t.now
	}
	s.entered.heard = max(s.entered.heard, m.term)
	t.arrived[m] = arrival{t.now.Time, s.term, s.log, s.role == "leader"}
	s.handling = append(s.handling, m)
	t.received(s, t.add(s, "receive", "message", 2*m.call.ID, "type", m.kind, "from", m.call.node), false)
}

func (t *teller) reply(s *server, m *message) {
	defer delete(t.ran, t.now.Goroutine)
	s.handling = slices.DeleteFunc(s.handling, func(other *message) bool { return other == m })
	if m.kind != "" && t.term == "" {
		t.raiseTerm(s, m.replyTerm)
	}
	if m.kind == "" {
		return
	}
	term, index := m.term, unknown
	t.checkTimer(s, m)
	t.checkTermOfReply(s, m)
	switch {
	case m.kind == "snapshot":
		if term = max(m.term, m.replyTerm); m.acceptsSnapshot() {
			index = m.index
			t.checkSavedBeforeReply(s, m)
		}
	case m.granted != 1:
		if term = m.replyTerm; m.granted == 0 && m.kind == "vote" {
			t.checkRefusedVote(s, m)
		} else if m.granted == 0 {
			t.checkRefusedAppend(s, m)
		}
	case m.kind == "vote":
		t.raiseTerm(s, m.term)
		if m.term == s.term {
			t.add(s, "vote", "candidate", m.call.node, "granted", true)
		}
		t.checkVoteStored(s, m)
		t.checkVote(s, m, m.call.node)
	default:
		t.raiseTerm(s, m.term)
		if m.term == s.term && s.role == "candidate" {
			t.setRole(s, "follower")
		}
		if last, carried := m.lastEntry(); carried && last.Index <= s.log.last() {
			index = last.Index
		}
		t.checkAcknowledgement(s, m)
	}
	if !t.detailed {
		return
	}
	fields := []any{"message", 2*m.call.ID + 1, "type", m.kind + "-reply", "to", m.call.node}
	if m.kind == "snapshot" {
		fields = append(fields, "reject", !m.acceptsSnapshot())
	} else if m.granted != unknown {
		fields = append(fields, "reject", m.granted == 0)
	}
	t.setSource(t.add(s, "send", append(fields, "message_term", term, "index", index)...), t.clueIn(m, ""))
}

// outcome tells what became of a request, at its sender `s`.
func (t *teller) outcome(s *server, m *message, answered bool) {
	if answered && m.kind != "" && m.reply != nil {
		t.noteReply(s, m)
		t.noteAnswer(s, m)
	}
	t.retrying[t.now.Goroutine] = !answered
	switch {
	case m.kind == "" || m.reply == nil || !t.detailed:
	case answered:
		id := t.add(s, "receive", "message", 2*m.call.ID+1, "type", m.kind+"-reply", "from", m.to)
		t.received(s, id, m.kind == "vote" && m.granted == 1 && m.term == s.term)
	default:
		t.add(s, "drop", "message", 2*m.call.ID+1, "type", m.kind+"-reply", "from", m.to, "to", s.number)
	}
	delete(t.arrived, m)
}

// ---- explain.go

// Finds the tester's message, and the one thing that explains a failed run best.

// A finding is a sentence, and the places in the student's code that it is about.
type finding struct {
	what    string
	places  []string
	topic   topic
	rule    string
	mistake *mistake // nil unless a rule has found it
	stack   []spot   // of a crash
	guess   bool     // see location
	basis   string
	inputs  []string // the values that the first line reads, each with its writer
	root    *mistake // an earlier step that may have led to it
}

var (
	testLog    = regexp.MustCompile(`^\s+(\w+\.go:\d+: .*)`)
	fatalLine  = regexp.MustCompile(`^(?:Fatal: |panic: |fatal error: )`)
	colourCode = regexp.MustCompile(`\x1b\[[0-9;]*m`)
	lastWords  = regexp.MustCompile(`apply error|\[fatal]`)
	logPrefix  = regexp.MustCompile(`^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(\.\d+)? `)
)

// testersMessage returns why the test says it failed.
func (p *player) testersMessage(r result) string {
	message, last, begun := "", "", false // begun: `last` is from the current write
	for _, line := range r.prints {
		line.text, begun = colourCode.ReplaceAllString(line.text, ""), begun && line.continues
		if fatalLine.MatchString(line.text) {
			text, _, _ := strings.Cut(line.text, " [recovered")
			return oneLine(strings.TrimPrefix(text, "Fatal: "))
		}
		if match := testLog.FindStringSubmatch(line.text); match != nil {
			message = match[1]
		} else if message != "" && strings.HasPrefix(line.text, "        ") { // go test indents the further lines
			message += " " + line.text
		}
		if strings.HasPrefix(line.text, "--- FAIL") && message != "" {
			return oneLine(message)
		}
		// In real time, the servers may print more before log.Fatal has ended the program.
		if strings.TrimSpace(line.text) != "" && !begun && !lastWords.MatchString(last) {
			last, begun = logPrefix.ReplaceAllString(line.text, ""), true
		}
	}
	switch {
	case message != "": // the test failed, and then hung while it cleaned up
		return oneLine(message)
	case r.tooLarge:
		return fmt.Sprintf("the run needs more than %d MB of memory", memory.run>>20)
	case r.spins:
		return "the clock stands still"
	case lastRecord(r.records, "limit") != nil:
		return fmt.Sprintf("the test has not ended after %v", r.elapsed.Round(time.Second))
	}
	return oneLine(last)
}

// symptomOf returns the same text for failures whose messages differ only in keys, values and numbers.
func (p *player) symptomOf(r result) string {
	const mostWords = 6
	if r.elapsed >= p.limit { // a brief record does not show this
		return "the test has not ended"
	}
	words := slices.DeleteFunc(strings.Fields(p.testersMessage(r)), func(word string) bool { return strings.ContainsAny(word, `0123456789"`) })
	return strings.Join(words[:min(mostWords, len(words))], " ")
}

func lastRecord(records []record, kind string) *record {
	for i := len(records) - 1; i >= 0; i-- {
		if records[i].Kind == kind {
			return &records[i]
		}
	}
	return nil
}

// explainEnd finds what ended the run or stopped a server.
func (p *player) explainEnd(r result) (finding, bool) {
	for _, explain := range []func(result) (finding, bool){p.explainSpin, p.explainDeadlock, p.explainCrash} {
		if f, found := explain(r); found {
			return f, true
		}
	}
	if p.lab.tiny && r.retelling.stall != nil {
		return p.lab.explainWait(p.describe(r.retelling.stall)), true
	}
	return finding{}, false
}

// explainStall is for a run that the test has given up.
func (p *player) explainStall(r result) (finding, bool) {
	if f, known := p.explainMessage(p.testersMessage(r)); known {
		return f, true
	}
	if r.retelling.stall != nil {
		return p.describe(r.retelling.stall), true
	}
	if limit := lastRecord(r.records, "limit"); limit != nil {
		return p.explainHang(limit)
	}
	return finding{}, false
}

func (p *player) describe(m *mistake) finding {
	l := p.lab.locate(m.clue)
	return finding{what: fmt.Sprintf("at %.3f s, %s", seconds(m.time), m.what), places: l.places, guess: l.guess, basis: l.basis, topic: m.topic,
		rule: m.rule, mistake: m, root: p.lab.rootOfMistake(m)}
}

// A goroutine is one block of a dump of stacks.
type goroutine struct {
	id     int
	state  string   // such as "chan send"
	places []string // in the student's code, innermost first
	stack  []spot   // the same
	inside bool     // its innermost frame in the folder is the student's, not the tester's
	test   bool     // it runs the test itself
}

var (
	goroutineHead = regexp.MustCompile(`^goroutine (\d+) [^\[]*\[([^,\]]*)`)
	frameLine     = regexp.MustCompile(`^\t(/.*\.go):(\d+)`)
)

func (lab *folder) goroutinesIn(dump string) (all []goroutine) {
	var g *goroutine
	inFolder := false
	for _, line := range strings.Split(dump, "\n") {
		if head := goroutineHead.FindStringSubmatch(line); head != nil {
			id, _ := strconv.Atoi(head[1])
			all = append(all, goroutine{id: id, state: head[2]})
			g, inFolder = &all[len(all)-1], false
		} else if line == "" || strings.HasPrefix(line, "created by ") || strings.Contains(line, ".gowrap") {
			g = nil
		} else if frame := frameLine.FindStringSubmatch(line); frame != nil && g != nil {
			number, _ := strconv.Atoi(frame[2])
			if lab.isStudents(frame[1]) {
				g.places, g.inside = append(g.places, lab.place(frame[1], number)), g.inside || !inFolder
				g.stack = append(g.stack, spot{frame[1], number})
			}
			name, within := lab.short(frame[1])
			within = within && !strings.HasPrefix(name, "log/") // TinyKV's log.Fatal only does what it is told
			inFolder, g.test = inFolder || within, g.test || strings.HasSuffix(frame[1], "_test.go")
		}
	}
	return all
}

func allPrints(r result) string {
	var b strings.Builder
	for _, line := range r.prints {
		b.WriteString(line.text + "\n")
	}
	return b.String()
}

// innermost keeps the first places of a stack. A helper's line says little without its caller.
func innermost(places []string) []string { return places[:min(2, len(places))] }

func (p *player) explainSpin(r result) (finding, bool) {
	if !r.spins {
		return finding{}, false
	}
	f := finding{what: "a loop runs without a pause; let it sleep, or wait for a condition variable", topic: endlessLoop}
	for _, g := range p.lab.goroutinesIn(allPrints(r)) {
		if g.state == "running" && len(g.places) > 0 {
			f.places = innermost(g.places)
		}
	}
	return f, true
}

func waitingFor(state string) string {
	switch {
	case strings.HasPrefix(state, "chan send"):
		return "waits to send on a channel"
	case strings.HasPrefix(state, "chan receive"), state == "select":
		return "waits for a channel"
	case strings.Contains(state, "Mutex"), state == "semacquire":
		return "waits for a lock"
	}
	return "waits"
}

// firstStuck returns the record of a Raft's lock that was held for over a second and never released, or nil.
func firstStuck(records []record) *record {
	var stuck []*record
	for i := range records {
		switch r := &records[i]; r.Kind {
		case "stuck":
			stuck = append(stuck, r)
		case "released":
			stuck = slices.DeleteFunc(stuck, func(s *record) bool { return s.Server == r.Server })
		}
	}
	return cmp.Or(stuck...)
}

func (p *player) explainDeadlock(r result) (finding, bool) {
	s := firstStuck(r.records)
	if s == nil || p.lab.tiny {
		return finding{}, false
	}
	lockedAt := "an unknown line"
	if len(s.Stack) > 0 {
		lockedAt = p.lab.place(s.Stack[0].file, s.Stack[0].line)
	}
	since := fmt.Sprintf("from %.3f s on, %s never releases its lock", time.Duration(s.Time-int64(time.Second)).Seconds(), serverName(s.Server))
	for _, g := range p.lab.goroutinesIn(s.Text) {
		switch {
		case g.id != s.ID || len(g.places) == 0:
		case !g.inside:
			return finding{what: fmt.Sprintf("%s: goroutine %d holds it while it waits for an RPC", since, g.id), places: innermost(g.places)}, true
		case waitingFor(g.state) == "waits for a lock":
			return finding{what: fmt.Sprintf("%s: goroutine %d took it at the first line below, and waits for a lock at the second; "+
				"it locks twice, or a function returned without Unlock", since, g.id), places: []string{lockedAt, g.places[0]}}, true
		default:
			return finding{what: fmt.Sprintf("%s: goroutine %d holds it while it %s", since, g.id, waitingFor(g.state)), places: innermost(g.places)}, true
		}
	}
	return finding{what: since + ": a function returned without Unlock", places: []string{lockedAt}}, true
}

// explainCrash covers panics, and os.Exit or log.Fatal in the student's code.
func (p *player) explainCrash(r result) (finding, bool) {
	if exit := lastRecord(r.records, "exit"); exit != nil {
		// The frames above os.Exit are the recorder's.
		head, _, _ := strings.Cut(exit.Text, "\n")
		_, callers, _ := strings.Cut(exit.Text, "\nos.Exit(")
		if all := p.lab.goroutinesIn(head + "\n" + callers); len(all) > 0 && all[0].inside {
			return p.crashIn(r, all[0], serverName(exit.Server)+" ends the program with os.Exit or log.Fatal"), true
		}
	}
	prints := allPrints(r)
	for _, mark := range []string{"\npanic: ", "\nfatal error: "} {
		if _, dump, found := strings.Cut(prints, mark); found {
			if all := p.lab.goroutinesIn(dump); len(all) > 0 && len(all[0].places) > 0 {
				return p.crashIn(r, all[0], "your code panics"), true
			}
		}
	}
	return finding{}, false
}

// crashIn names the caller first if a helper has only done what it was told.
func (p *player) crashIn(r result, g goroutine, what string) finding {
	places := p.lab.source().placesIn(g.stack)
	if len(places) == 0 || p.lab.source().functionAt(g.stack[0]) == nil {
		places = innermost(g.places)
	}
	return p.lab.explainScene(finding{what: what, places: places, topic: crashing, stack: g.stack}, r.retelling.crashes[g.id])
}

func (p *player) explainHang(limit *record) (finding, bool) {
	for _, g := range p.lab.goroutinesIn(limit.Text) {
		if g.test && len(g.places) > 0 {
			return finding{what: fmt.Sprintf("the test called your code, and goroutine %d still %s there", g.id, waitingFor(g.state)), places: innermost(g.places)}, true
		}
	}
	return finding{}, false
}

// ---- failure.go

// Reports a failed seed: its cause first, and then how to see the run and how to debug it.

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

// ---- folder.go

// A folder is the student's copy of the labs.
type folder struct {
	src       string // holds labrpc
	raft      string // "raft", or "raft1" since 2025
	prefix    string // an import of labrpc is prefix + "/labrpc"
	hasModule bool   // the labs of 2020 have no go.mod
	processes bool   // since 2026 each server is a process
	tiny      bool   // it is TinyKV's lab; then src holds go.mod, and prefix is its module
	sites     []site // the overlay fills these in
}

func exists(parts ...string) bool {
	_, err := os.Stat(filepath.Join(parts...))
	return err == nil
}

// folderAt looks in one folder, and in src below it. It returns nil if the labs are not there.
func folderAt(dir string) (*folder, error) {
	for _, src := range []string{dir, filepath.Join(dir, "src")} {
		for _, raft := range []string{"raft1", "raft"} {
			if exists(src, "labrpc") && exists(src, raft) {
				return describeFolder(src, raft)
			}
		}
	}
	if exists(dir, tinyTests) && exists(dir, "raft") {
		return describeTinyKV(dir)
	}
	return nil, nil
}

// findFolder looks in the current folder, and in the folders above.
func findFolder() (*folder, error) {
	here, err := os.Getwd()
	if err == nil {
		here, err = filepath.EvalSymlinks(here)
	}
	if err != nil {
		return nil, err
	}
	for dir := here; ; dir = filepath.Dir(dir) {
		if lab, err := folderAt(dir); lab != nil || err != nil {
			return lab, err
		}
		if dir == filepath.Dir(dir) {
			return nil, errors.New("start this in the folder of your labs, which holds labrpc and raft or raft1, or TinyKV's raft and kv")
		}
	}
}

func describeFolder(src, raft string) (*folder, error) {
	lab := &folder{src: src, raft: raft, processes: exists(src, "tester1", "daemonclnt.go")}
	for dir := src; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		lab.hasModule = lab.hasModule || exists(dir, "go.mod")
	}
	_, files := lab.parse(raft)
	for _, file := range files {
		for _, spec := range file.Imports {
			path, _ := strconv.Unquote(spec.Path.Value)
			if prefix, found := strings.CutSuffix("/"+path, "/labrpc"); found {
				lab.prefix = strings.TrimPrefix(prefix, "/")
			}
		}
	}
	if lab.prefix == "" || lab.prefix == ".." {
		// Modules allow neither "../labrpc" nor "labrpc", so the overlay rewrites such imports.
		lab.prefix, lab.hasModule = suppliedModule, false
	}
	return lab, nil
}

const suppliedModule = "lab"

func (lab *folder) path(name string) string { return filepath.Join(lab.src, name) }

// short returns a file's path from src on, and whether the file is in the folder at all.
func (lab *folder) short(file string) (string, bool) {
	return strings.CutPrefix(file, lab.src+string(filepath.Separator))
}

// isStudents reports whether the student wrote this file, as far as its name tells.
func (lab *folder) isStudents(file string) bool {
	name, inside := lab.short(file)
	if lab.tiny {
		return inside && isTinyStudents(name)
	}
	top, _, _ := strings.Cut(name, "/")
	base := filepath.Base(name)
	course := slices.Contains([]string{"labrpc", "labgob", "tester1", "kvtest1", "porcupine", "models", "models1"}, top) ||
		slices.Contains([]string{"config.go", "persister.go", "test.go"}, base) ||
		slices.Contains([]string{"raft1/server.go", "raft1/proxy.go"}, name)
	return inside && !course && !strings.HasSuffix(base, "_test.go")
}

// parse reads the Go files of one package. It returns as much as it can of a file with errors,
// because the compiler reports those better.
func (lab *folder) parse(dir string) (*token.FileSet, []*ast.File) {
	set := token.NewFileSet()
	return set, lab.parseInto(set, dir)
}

func (lab *folder) parseInto(set *token.FileSet, dir string) (files []*ast.File) {
	entries, _ := os.ReadDir(lab.path(dir))
	for _, entry := range entries {
		if name := entry.Name(); strings.HasSuffix(name, ".go") && name[0] != '.' && name[0] != '_' {
			if file, _ := parser.ParseFile(set, filepath.Join(lab.src, dir, name), nil, 0); file != nil {
				files = append(files, file)
			}
		}
	}
	return files
}

// ownDirs returns the packages in which the student has written Raft.
func (lab *folder) ownDirs() []string {
	if lab.tiny {
		return []string{lab.raft, tinyStore}
	}
	return []string{lab.raft}
}

// packages returns all folders below src.
func (lab *folder) packages() (dirs []string) {
	_ = filepath.WalkDir(lab.src, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() || path == lab.src {
			return nil
		}
		if name := entry.Name(); name[0] == '.' || name[0] == '_' || name == "vendor" || name == "testdata" {
			return filepath.SkipDir
		}
		dir, _ := lab.short(path)
		dirs = append(dirs, dir)
		return nil
	})
	return dirs
}

// A suite is a package and the tests in it that the user chose.
type suite struct {
	dir   string
	tests []string
}

var replicatedLab = regexp.MustCompile(`^(raft|kvraft|kvsrv|shardkv|shardmaster|shardctrler)1?(/|$)`)

// suites finds the tests that match. Without a pattern it takes the whole Raft lab.
func (lab *folder) suites(pattern *regexp.Regexp) (suites []suite, err error) {
	whole, hint := lab.raft, "the parts of the Raft lab are called 3A to 3D, or 2A to 2D before 2024"
	if lab.tiny {
		whole, hint = tinyTests, "lab.go plays the parts 2B, 2C and 3B"
		if pattern == nil {
			pattern = tinyDefault
		}
	}
	for _, dir := range lab.packages() {
		if dir != whole && (lab.tiny || pattern == nil || !replicatedLab.MatchString(dir)) {
			continue
		}
		s := suite{dir: dir}
		set, files := lab.parse(dir)
		for _, file := range files {
			for _, declaration := range file.Decls {
				f, ok := declaration.(*ast.FuncDecl)
				if !ok || f.Recv != nil || !strings.HasSuffix(set.Position(f.Pos()).Filename, "_test.go") {
					continue
				}
				if name := f.Name.Name; strings.HasPrefix(name, "Test") && name != "TestMain" && (pattern == nil || pattern.MatchString(name)) {
					s.tests = append(s.tests, name)
				}
			}
		}
		if len(s.tests) > 0 {
			suites = append(suites, s)
		}
	}
	if len(suites) == 0 && pattern == nil {
		return nil, fmt.Errorf("%s has no tests", lab.path(lab.raft))
	}
	if len(suites) == 0 {
		return nil, fmt.Errorf("no test in %s matches %q; %s", lab.src, pattern, hint)
	}
	return suites, nil
}

// ---- grades.go

// The table that `class` writes for the teacher.

const tableName = "class.csv"

func (v *verdict) status() string {
	switch {
	case v.TimedOut:
		return "timed out"
	case strings.Contains(v.Run.Error, " does not build:"):
		return "does not build"
	case v.Run.ExitCode == exitCannotRun:
		return "cannot run"
	case v.Run.ExitCode == exitFails:
		return "fails"
	}
	return "passes"
}

func (v *verdict) summary(testsOnly bool) string {
	if v.Run.ExitCode == exitCannotRun || testsOnly {
		return v.status()
	}
	return v.status() + ": " + v.Run.counts(false)
}

// asText keeps a spreadsheet from reading a cell as a formula.
func asText(cell string) string {
	if cell != "" && strings.ContainsRune("=+-@\t\r", rune(cell[0])) {
		return "'" + cell
	}
	return cell
}

var tableHead = []string{"hand-in", "result", "tests", "tests passed", "failed seeds", "findings", "failed tests", "first cause", "look at", "not checked", "seconds"}

// row leaves the counts empty if the tests did not all run. `v` is nil for a hand-in that has not been tested.
func (v *verdict) row(name string) []string {
	row := make([]string, len(tableHead))
	if row[0], row[1] = name, "not tested yet"; v == nil {
		return row
	}
	var failed []string
	for _, test := range v.Run.Tests {
		if len(test.FailedSeeds) > 0 {
			failed = append(failed, test.Name)
		}
	}
	row[1], row[6], row[7], row[10] = v.status(), strings.Join(failed, " "), oneLine(v.Run.Error), fmt.Sprint(v.Seconds)
	if v.Run.ExitCode == exitCannotRun {
		return row
	}
	for i, count := range []int{len(v.Run.Tests), len(v.Run.Tests) - len(failed), v.Run.FailedSeeds, v.Run.Findings} {
		row[2+i] = strconv.Itoa(count)
	}
	row[7], row[8] = v.Run.firstCause()
	row[9] = strings.Join(slices.Concat(v.Run.NotChecked, v.Run.LeftOut), "; ")
	return row
}

// writeTable adds to `verdicts` what other shards have finished.
func (o classOptions) writeTable(all []handIn, verdicts []*verdict) error {
	b := bytes.NewBufferString("\ufeff") // without this mark, Excel misreads names that are not ASCII
	table := csv.NewWriter(b)
	_ = table.Write(tableHead) // writing to memory cannot fail
	for i, h := range all {
		if verdicts[i] == nil {
			verdicts[i] = o.stored(h)
		}
		row := verdicts[i].row(h.name)
		if o.testsOnly {
			row[5] = "" // nobody has looked for findings
		}
		for column := range row {
			row[column] = asText(row[column])
		}
		_ = table.Write(row)
	}
	table.Flush()
	return writeWhole(filepath.Join(o.results, tableName), b.Bytes())
}

// ---- gradescope.go

// Gradescope's results.json. Without that file a student sees only that the autograder has failed.

const gradescopeResults = "/autograder/results"

// fitGradescope changes the defaults. Of its 8 minutes, one is left for building lab.go and for ending a run that hangs.
func (o *classOptions) fitGradescope(flags *flag.FlagSet) {
	preset := func(name string, value any) {
		if !isGiven(flags, name) {
			_ = flags.Set(name, fmt.Sprint(value))
		}
	}
	preset("timeout", 7*time.Minute)
	preset("budget", o.timeout-o.timeout/10)
	preset("seeds", usualSeeds)
	if preset("j", 1); exists(gradescopeResults) {
		preset("o", gradescopeResults)
	}
}

// gradeOne writes the file first, so that there is one even if this process is killed. `problem` is about the options.
func (o classOptions) gradeOne(ctx context.Context, problem error, out *console) error {
	if problem == nil && !exists(o.folder) {
		problem = fmt.Errorf("there is no folder %s", o.folder)
	}
	o.folder, _ = filepath.Abs(o.folder)
	o.results, _ = filepath.Abs(o.results)
	excuse := func(why any) error {
		return o.writeResults([]gradedTest{}, fmt.Sprintf("No test has a result: %v. Please tell your course's staff.", why), 0)
	}
	if err := errors.Join(os.MkdirAll(o.results, 0o755), excuse("the autograder was stopped before it had finished")); err != nil {
		return err
	}
	if problem != nil {
		return errors.Join(problem, excuse(problem))
	}
	h := handIn{filepath.Base(o.folder), labsBelow(o.folder)}
	out.progress("testing %s for at most %v", oneLine(h.name), o.timeout)
	v, err := o.test(ctx, h)
	if err != nil {
		return errors.Join(err, excuse(err))
	}
	out.line("%-*s %s (%.0f s)", nameWidth, oneLine(h.name), v.summary(o.testsOnly), v.Seconds)
	return errors.Join(o.reportToGradescope(h, v, out), o.writeTable([]handIn{h}, []*verdict{v}))
}

type gradedTest struct {
	Name     string `json:"name"`
	Score    int    `json:"score"`
	MaxScore int    `json:"max_score"`
	Status   string `json:"status"`
	Output   string `json:"output"`
}

func graded(name string, passes bool, points int, output string) gradedTest {
	if passes {
		return gradedTest{name, points, points, "passed", output}
	}
	return gradedTest{name, 0, points, "failed", output}
}

// points gives one for each test. With -strict, there is one more for having no finding.
func (o classOptions) points(v *verdict) []gradedTest {
	tests := []gradedTest{}
	for _, test := range v.Run.Tests {
		output := counted(test.Seeds, "seed") + " played"
		if len(test.FailedSeeds) > 0 {
			output = fmt.Sprintf("seed %d fails: %s", test.FailedSeeds[0], test.Message)
		}
		tests = append(tests, graded(test.Name, test.Passes, 1, output))
	}
	for _, name := range v.Run.NotPlayed {
		tests = append(tests, graded(name, false, 1, "not played, so it gets no point: "+oneLine(v.Run.Error)))
	}
	worth, output := 0, counted(v.Run.Findings, "finding")
	if o.strict {
		worth = 1
	}
	for _, c := range v.Run.Causes {
		if c.Finding {
			output += "\n" + strings.Join(append([]string{c.What + c.where()}, c.Smallest...), "\n  ")
		}
	}
	if v.Run.SmallCases > 0 {
		output += "\n" + counted(v.Run.SmallCases, "small case") + " tried"
	}
	for _, what := range v.Run.LeftOut {
		output += "\nLeft out: " + what
	}
	switch {
	case o.testsOnly:
	case v.Run.ExitCode != exitCannotRun:
		tests = append(tests, graded("Raft's rules", v.Run.Findings == 0, worth, output))
	case o.strict:
		tests = append(tests, graded("Raft's rules", false, worth, "not checked, because the tests did not all run"))
	}
	return tests
}

func (o classOptions) resultsFile() string { return filepath.Join(o.results, "results.json") }

func (o classOptions) writeResults(tests []gradedTest, output string, seconds float64) error {
	score := 0
	for _, test := range tests {
		score += test.Score
	}
	object, _ := json.Marshal(map[string]any{"score": score, "execution_time": int(seconds), "output": output, "output_format": "text",
		"test_output_format": "text", "tests": tests})
	return writeWhole(o.resultsFile(), append(object, '\n'))
}

func (o classOptions) reportToGradescope(h handIn, v *verdict, out *console) error {
	text, _ := os.ReadFile(o.fileOf(h, "output.txt"))
	output := strings.TrimSpace(string(text))
	if !strings.Contains(output, v.Run.Error) {
		output = strings.TrimSpace(output + "\n" + v.Run.Error)
	}
	if within, err := filepath.Rel(o.folder, h.src); err == nil && within != "." {
		output = "The labs are in " + within + ".\n" + output
	}
	if o.course == "" && len(v.Run.Tests) > 0 {
		output += "\nThese are the tests that the hand-in holds."
	}
	if err := o.writeResults(o.points(v), output, v.Seconds); err != nil {
		return err
	}
	out.line("Wrote %s", o.resultsFile())
	return nil
}

// ---- hints.go

// Says where to look for what `core check` and the campaign report. These lines are a guess from the
// source, unless core_lines.go finds them in the run.

// A hint says where to look for what Raftarium reports, and which causes may explain it.
type hint struct {
	topics []topic
	clue   clue
}

const (
	voteHandler, appendHandler, snapshotHandler = "vote", "append", ".snap"
	voteField, commitField                      = `^voted?(for|to)?(id)?$`, `^commit(t?ed)?(index|idx|id)?$`
	termField                                   = `^(current)?term$`
	timerField                                  = `time|elect|heard|deadline|beat|last(recv|recei|contact|active)`
)

var (
	votingHint   = hint{[]topic{secondVote, lostVote}, clue{handler: voteHandler, field: voteField}}
	countingHint = hint{[]topic{twoLeaders, lateVote, secondVote, lostVote}, clue{reads: grantedField}}
	logCheckHint = hint{[]topic{olderLog}, clue{handler: voteHandler, reads: lastLogField}}
	appendHint   = hint{[]topic{truncation, wrongLog}, clue{handler: appendHandler, field: logField, cuts: true}}
	matchHint    = hint{[]topic{noMajority, lateReply, wrongCommit}, clue{reads: `^(success|succeed|ok)$`}}
	commitHint   = hint{[]topic{olderTerm, noMajority, wrongCommit}, clue{field: commitField}}
	storageHint  = hint{[]topic{lostEntry}, clue{lost: lostSomewhere, field: logField}}
	timerHint    = hint{[]topic{timerReset}, clue{handler: "^ticker$|elect"}}
	snapshotHint = hint{[]topic{snapshots, truncation}, clue{handler: snapshotHandler, field: logField}}

	// By the names of behaviours, and of properties. Any other is about snapshots.
	hints = map[string]hint{
		"election": countingHint, "majority": countingHint, "late-vote": countingHint, "election-safety": countingHint,
		"one-vote": votingHint, "vote-once": votingHint, "timeout": timerHint, "split-vote": timerHint, "heartbeat": timerHint, "liveness": timerHint,
		"complete-log": logCheckHint, "vote-after-snapshot": logCheckHint,
		"write": appendHint, "conflict": appendHint, "late-append": appendHint, "log-matching": appendHint, "leader-append-only": appendHint,
		"disk-log-matching": appendHint, "commit-by-majority": matchHint, "late-acknowledgement": matchHint,
		"earlier-terms": commitHint, "restart-applies": commitHint, "monotonic": commitHint, "state-machine-safety": commitHint,
		"linearizability": commitHint, "applied-equals-log": commitHint, "log-survives": storageHint, "durable-before-ack": storageHint,
		"leader-completeness": {[]topic{olderLog, olderTerm, noMajority, truncation}, commitHint.clue},
		"newer-term":          {[]topic{twoLeaders, oldLeader}, clue{handler: voteHandler, reads: "^term$"}},
		"gives-in":            {[]topic{twoLeaders}, clue{handler: appendHandler, reads: "^term$"}},
		"old-leader":          {[]topic{oldLeader}, clue{handler: appendHandler, reads: "^term$"}},
		"vote-lasts":          {votingHint.topics, clue{handler: appendHandler, field: voteField}},
		"vote-survives":       {votingHint.topics, clue{lost: lostSomewhere, field: voteField}},
		"catch-up":            {[]topic{slowSearch}, matchHint.clue},
		"refusal-keeps-timer": {[]topic{timerReset}, clue{handler: voteHandler, field: timerField}},
	}
)

// A behaviour may fail at a wrong step that has nothing to do with its title. Then Raftarium names that step.
type wrongStep struct {
	words string
	hint
}

var wrongSteps = []wrongStep{{"by counting", hint{[]topic{olderTerm}, commitHint.clue}}, {"is older than mine", logCheckHint},
	{"with the votes of", hint{[]topic{twoLeaders, lateVote}, countingHint.clue}}, {"without its snapshot", hint{[]topic{lostEntry, snapshots}, clue{lost: lostSomewhere, field: "snap"}}},
	{"I already voted", votingHint}, {"(vote-once)", votingHint}, {"all its entries in", appendHint}, {"servers commit nothing", commitHint},
	{"takes its service back", hint{[]topic{snapshots}, clue{handler: snapshotHandler}}},
	{"gives its snapshot the term", hint{[]topic{snapshots}, clue{handler: "^snapshot$", field: "term$"}}}}

// By the names of Raftarium's differences from Raft's rules.
var differenceHints = map[string]hint{
	"vote-for-older-log": logCheckHint, "vote-refused": {[]topic{noElection}, logCheckHint.clue}, "vote-not-kept": votingHint,
	"own-vote-not-stored":      {[]topic{lostVote}, clue{field: termField}},
	"majority-not-leading":     {[]topic{noElection}, clue{counts: true, reads: grantedField}},
	"needless-election":        {[]topic{timerReset}, clue{handler: appendHandler}},
	"append-accepted":          {[]topic{wrongLog}, clue{handler: appendHandler, reads: prevTermName.String()}},
	"commits-too-much":         {[]topic{wrongCommit}, clue{handler: appendHandler, field: commitField}},
	"wrong-previous-term":      {[]topic{wrongRequest, snapshots}, clue{builds: prevTermName.String(), request: "append"}},
	"match-outlived":           {[]topic{noMajority}, clue{counts: true, field: "^next"}},
	"commits-without-majority": {matchHint.topics, commitHint.clue},
	"match-unacknowledged":     matchHint, "refused-again": hints["catch-up"],
	"snapshot-again":         {[]topic{snapshots}, clue{builds: ".", request: "snapshot"}},
	"majority-not-committed": {[]topic{noReplication}, commitHint.clue},
}

var (
	termHint    = hint{[]topic{oldLeader, twoLeaders}, clue{reads: "^term$"}}
	sendingHint = hint{[]topic{wrongRequest}, clue{builds: "commit", request: "append"}}

	// By the names of the small cases' rules, where no difference has that name.
	smallCaseHints = map[string]hint{
		"obeys-older-term": termHint, "keeps-older-term": termHint, "does-not-follow": termHint, "newer-term-in-reply-ignored": termHint,
		"votes-twice": votingHint, "refuses-free-vote": differenceHints["vote-refused"], "vote-not-stored": hints["vote-survives"],
		"accepts-mismatch": differenceHints["append-accepted"], "refuses-fitting-append": differenceHints["append-accepted"],
		"removes-entry": appendHint, "log-differs": appendHint, "acknowledges-too-much": appendHint,
		"snapshot-keeps-conflict": snapshotHint, "snapshot-removes-entry": snapshotHint, "installs-old-snapshot": snapshotHint, "installs-unknown-snapshot": snapshotHint,
		"append-differs-from-log": differenceHints["wrong-previous-term"], "sends-high-commit": sendingHint, "sends-wrong-commit": sendingHint,
		"leads-without-majority": countingHint, "commits-old-term": {[]topic{olderTerm}, commitHint.clue}, "no-progress": hints["catch-up"],
		"same-timeout":           {[]topic{noElection}, timerHint.clue},
		"term-goes-back":         {termHint.topics, clue{field: termField}},
		"term-not-stored":        {[]topic{lostVote}, clue{lost: lostSomewhere, field: termField}},
		"names-wrong-last-entry": {sendingHint.topics, clue{builds: lastLogField, request: "vote"}},
	}

	// A step that breaks one of these may have written that field after its last save.
	leftUnsaved = map[string]string{"vote-not-stored": voteField, "term-not-stored": termField}
	// A step that breaks one of these rules has written a wrong value to that field.
	wronglyWritten = map[string]string{
		"match-unacknowledged": "^match", "term-goes-back": termField,
		"commits-too-much": commitField, "commits-old-term": commitField, "removes-entry": logField, "leader-changes-log": logField,
	}
)

// hintFor takes the name of a behaviour or a property. A wrong step says more than that name.
func hintFor(name, difference, why string) hint {
	h, known := hints[name]
	if !known {
		h = snapshotHint
	}
	step := slices.IndexFunc(wrongSteps, func(step wrongStep) bool { return strings.Contains(why, step.words) })
	if other, named := differenceHints[difference]; named {
		h = other
	} else if step >= 0 && !slices.Equal(h.topics, wrongSteps[step].topics) {
		h = wrongSteps[step].hint
	}
	if strings.Contains(name, "snapshot") {
		h.topics = joined(h.topics, snapshots)
	}
	return h
}

// ---- hunt.go

// After the first failing seed, this many more are played, in case one of them fails sooner.
const extraSeeds = 7

type catch struct {
	played    int
	failures  []result // the shortest first
	unnoticed []result // passing runs; each is the first that breaks one of its rules
	unknown   []string // what a passing run did not recognise
	coverage
}

// firstRecording says how a run is recorded before anything is known about it. One in real time cannot be played again.
func (p *player) firstRecording() string {
	switch {
	case p.real:
		return detailed
	case p.testsOnly:
		return unrecorded
	}
	return brief
}

func (c *catch) notePass(r result) {
	c.unknown = joined(c.unknown, r.retelling.unknown...)
	c.include(r.retelling.coverage)
	isNew := func(m *mistake) bool {
		return !slices.ContainsFunc(c.unnoticed, func(earlier result) bool { return earlier.retelling.breach(m.rule) != nil })
	}
	if slices.ContainsFunc(r.retelling.brokenRules(), isNew) || r.retelling.unread != "" {
		c.unnoticed = append(c.unnoticed, r)
	}
}

// hunt plays seeds from `first` on. Results count in the order of their seeds, so the outcome does
// not depend on the number of cores or on their load.
func (p *player) hunt(ctx context.Context, first int, out *console) (c catch, err error) {
	type outcome struct {
		result
		err error
	}
	ctx, cancel := context.WithCancel(ctx)
	// One slow run must not leave the other cores idle, so runs may finish well ahead of their turn.
	queue, busy := make(chan chan outcome, 16*p.jobs), make(chan struct{}, p.jobs)
	go func() {
		defer close(queue)
		for seed := first; seed <= p.seeds && ctx.Err() == nil; seed++ {
			busy <- struct{}{}
			done := make(chan outcome, 1)
			go func(seed int) {
				r, err := p.play(ctx, seed, p.firstRecording())
				if !p.real || !r.failed {
					r.prints, r.records = nil, nil
				}
				done <- outcome{r, err}
				<-busy
			}(seed)
			queue <- done
		}
	}()
	defer func() {
		cancel()
		for done := range queue {
			<-done
		}
	}()
	last := p.seeds
	for done := range queue {
		out.progress("%s: seed %d of %d", p.test, first+c.played, p.seeds)
		o := <-done
		if o.err != nil {
			return c, o.err
		}
		c.played++
		if o.failed {
			c.failures = append(c.failures, o.result)
		} else if !p.testsOnly {
			c.notePass(o.result)
		}
		switch {
		case p.all || !o.failed:
		case o.spins || p.real: // more such runs would take long
			last = o.seed
		default:
			last = min(last, o.seed+extraSeeds)
		}
		if o.seed >= last {
			break
		}
	}
	slices.SortStableFunc(c.failures, func(a, b result) int { return cmp.Compare(a.elapsed, b.elapsed) })
	return c, ctx.Err()
}

// ---- library.go

// The changes to Go's own library, as the compiler sees it. The files on the disk stay as they are.

// The oldest and the newest minor version of Go that the tests use.
const oldestGo, newestGo = 22, 26

// A patch replaces a text that must occur exactly once. In `by`, $0 stands for that text.
type patch struct {
	file string
	old  []string // the first one that occurs is used
	by   string
}

func after(file, old, added string) patch { return patch{file, []string{old}, "$0 " + added} }

// These patches let the network follow locks, channels and exits, and stop a killed server.
var watchPatches = []patch{
	{"sync/mutex.go", []string{"func (m *Mutex) Lock() {"}, "func (m *Mutex) labLock() {"},
	{"sync/mutex.go", []string{"func (m *Mutex) Unlock() {"}, "func (m *Mutex) labUnlock() {"},
	after("runtime/chan.go", "_, received = chanrecv(c, elem, true)", "; if received { labReceived(c, elem) }"),
	after("runtime/chan.go", "\tchanrecv(c, elem, true)", "; labReceived(c, elem)"),
	{"runtime/chan.go", []string{"return chanrecv(c, elem, false)"}, "if selected, received = chanrecv(c, elem, false); received { labReceived(c, elem) }; return"},
	after("runtime/select.go", "retc:", "if recvOK { labReceived(cas.c, cas.elem) }"),
	after("runtime/chan.go", "func chansend1(c *hchan, elem unsafe.Pointer) {", "if LabSends != nil { LabSends(unsafe.Pointer(c)) };"),
	after("runtime/panic.go", "func gopanic(e any) {", "if LabPanics != nil { LabPanics(e) };"),
	after("os/proc.go", "func Exit(code int) {", "if runtime.LabExits != nil { runtime.LabExits() };"),
	after("time/sleep.go", "func AfterFunc(d Duration, f func()) *Timer {", "f = labInherit(f);"),
	{"runtime/proc.go", []string{"if sched.disable.user && !schedEnabled(gp) {\n\t\t// Scheduling"}, "if labDrop(gp) { goto top }; $0"},
}

// These patches make a run depend on its seed alone.
var seedPatches = []patch{
	{"runtime/rand.go", []string{"globalRand.state.Init(*seed)"}, "labSeed(seed); $0"},
	after("runtime/rand.go", "func rand() uint64 {", "if labRandom.seeded && getg() == getg().m.curg { return labNext(&labRandom.program) };"),
	{"runtime/select.go", []string{"cheaprandn(uint32(norder + 1))"}, "labBelow(uint32(norder + 1))"},
	{"runtime/proc.go", []string{"if randomizeScheduler && next && randn(2) == 0 {"}, "if labRandom.shuffles && next && labBelow(2) == 0 {"},
	// Without the system monitor, a goroutine keeps the processor during a system call.
	{"runtime/proc.go", []string{"if haveSysmon {\n\t\tsystemstack(", "if GOARCH != \"wasm\" { // no threads on wasm yet, so no sysmon\n\t\tsystemstack("}, "if false {\n\t\tsystemstack("},
	// The testers ask for four processors.
	after("runtime/debug.go", "func GOMAXPROCS(n int) int {", "n = 0;"),
	// Reading the clock takes a moment. A loop that polls it then ends, and no two readings are equal.
	{"runtime/time_fake.go", []string{"return faketime / 1e9"}, "faketime += 100; $0"},
	after("time/time.go", "func Since(t Time) Duration {", "now();"),
	{"runtime/proc.go", []string{"faketime = when"}, "faketime = max(faketime, when)"},
	// A goroutine that waits for a signal would count as awake, and the clock would never jump.
	after("os/signal/signal.go", "func Notify(c chan<- os.Signal, sig ...os.Signal) {", "if c != nil { return };"),
}

var goVersion = regexp.MustCompile(`go1\.(\d+)`)

func (o *overlay) patchLibrary() error {
	cmd := exec.Command("go", "env", "GOVERSION", "GOROOT")
	cmd.Dir = o.lab.src
	output, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("`go env` fails in %s (%w); is Go installed, and is go.mod intact?", o.lab.src, err)
	}
	version, root, _ := strings.Cut(strings.TrimSpace(string(output)), "\n")
	return o.patchLibraryAt(version, filepath.Join(root, "src"))
}

// patchLibraryAt also accepts a Go that is newer than newestGo, if every patch still fits.
func (o *overlay) patchLibraryAt(version, src string) error {
	o.version, o.library = version, src
	if match := goVersion.FindStringSubmatch(version); match != nil {
		if minor, _ := strconv.Atoi(match[1]); minor < oldestGo {
			return o.refuse("it is too old")
		}
	}
	patches, added := watchPatches, []string{"runtime", "sync", "time"}
	if o.purpose != inRealTime {
		patches, added = append(seedPatches[:len(seedPatches):len(seedPatches)], patches...), append(added, "crypto/rand")
	}
	for _, pkg := range added {
		o.texts[filepath.Join(src, pkg, "zz_lab.go")] = insideFile("std/" + filepath.Base(pkg) + ".go")
	}
	return o.patchLibraryWith(patches...)
}

func (o *overlay) refuse(why string) error {
	return fmt.Errorf("this lab.go does not work with %s (%s); use Go 1.%d to 1.%d, or a newer lab.go", o.version, why, oldestGo, newestGo)
}

func (o *overlay) patchLibraryWith(patches ...patch) error {
	for _, p := range patches {
		if file := filepath.Join(o.library, p.file); !o.apply(file, p) {
			return o.refuse(fmt.Sprintf("%s lacks %q", p.file, p.old[0]))
		}
	}
	return nil
}

func (o *overlay) apply(file string, p patch) bool {
	text := o.read(file)
	for _, old := range p.old {
		if strings.Count(text, old) == 1 {
			o.texts[file] = strings.Replace(text, old, strings.Replace(p.by, "$0", old, 1), 1)
			return true
		}
	}
	return false
}

// ---- logs.go

// Follows each server's log and commit index from state to state.

// A raftLog holds the entries after `base`. Its entries never change, so logs may share them.
type raftLog struct {
	base    int
	entries []entry
}

func (l raftLog) last() int { return l.base + len(l.entries) }

func (l raftLog) at(index int) (entry, bool) {
	if index <= l.base || index > l.last() {
		return entry{}, false
	}
	return l.entries[index-l.base-1], true
}

// covers reports whether the log has the entry, or a snapshot that includes its index.
func (l raftLog) covers(index, term int) bool {
	e, held := l.at(index)
	return index <= l.base || held && e.Term == term
}

// logIn returns a state's log without its placeholder. A placeholder cannot be told from a real
// entry, so the first element is left out whenever the server is done with that index.
func (t *teller) logIn(s *server, r *record) raftLog {
	first, whole := t.log.firstIn(r), r.whole
	if _, received := s.snapshots[first]; len(whole) > 0 && (first <= max(s.settled, 0) ||
		whole[0].Command == "" && (received || t.committed[first].Command != "")) {
		first, whole = first+1, whole[1:]
	}
	log := raftLog{base: first - 1}
	// Most often the log has only grown, and then the entries of the last call still serve.
	if len(whole) > 0 && s.numbered.base == log.base && s.numberedFrom == &whole[0] && len(s.numbered.entries) <= len(whole) {
		log = s.numbered
	}
	for i := len(log.entries); i < len(whole); i++ {
		log.entries = append(log.entries, entry{whole[i].Term, first + i, whole[i].Command})
	}
	if s.numbered = log; len(whole) > 0 {
		s.numberedFrom = &whole[0]
	}
	return log
}

// install replaces a log that lacks the snapshot's last entry.
func (t *teller) install(s *server, index, term int) {
	s.settled, s.commit = max(s.settled, index), max(s.commit, index)
	if !s.log.covers(index, term) {
		s.log, s.acknowledged = raftLog{base: index}, entry{}
		t.add(s, "snapshot", "index", index, "entry_term", term, "commit", s.commit, "applied", s.applied)
	}
}

func (t *teller) followLog(s *server, r *record) {
	if t.log == nil || r.Kept == len(s.state.whole) && len(r.Entries) == 0 && t.log.firstIn(r) == t.log.firstIn(s.state) {
		return
	}
	first := t.log.firstIn(r)
	for _, index := range []int{first - 1, first} {
		// A snapshot that the server received is installed once the log begins there.
		if term, received := s.snapshots[index]; received && index > s.log.base &&
			(index < first || first > t.log.firstIn(s.state) || len(r.whole) > 0 && r.whole[0].Term == term) {
			t.install(s, index, term)
		}
	}
	if first > t.log.firstIn(s.state) && len(r.whole) > 0 && r.whole[0].Command == "" && (first <= s.commit || s.log.covers(first, r.whole[0].Term)) {
		s.settled = max(s.settled, first) // it has made a snapshot of its own
	}
	now := t.logIn(s, r)
	if now.base > s.log.last() { // a snapshot whose message was not recognised
		t.install(s, now.base, t.committed[now.base].Term)
	}
	if e, held := now.at(s.log.base); now.base < s.log.base && (!held || s.snapshots[s.log.base] != 0 && e.Term != s.snapshots[s.log.base]) {
		return // the service has a snapshot, but the server has not dropped its old log yet
	}
	t.replaceLog(s, now, r)
}

func (t *teller) replaceLog(s *server, now raftLog, r *record) {
	from := max(now.base, s.log.base) + 1
	if now.base == s.log.base && len(now.entries) > 0 && len(s.log.entries) > 0 && &now.entries[0] == &s.log.entries[0] {
		from = min(now.last(), s.log.last()) + 1
	}
	for ; from <= min(now.last(), s.log.last()); from++ {
		old, _ := s.log.at(from)
		if e, _ := now.at(from); e != old {
			break
		}
	}
	if from <= now.last() {
		t.checkHandled(s, false)
	}
	if from <= s.log.last() {
		t.add(s, "truncate", "from", from)
		t.checkTruncation(s, from, r)
	}
	if from <= now.last() {
		t.add(s, "append", "entries", now.entries[from-now.base-1:])
		t.noteUnsavedEntries(s, from, r)
		t.checkAuthor(s, now, r)
		t.checkRepeats(s, now, r)
		t.checkOrder(s, now, from, r)
	}
	s.log = now
}

func (t *teller) followCommit(s *server, r *record) {
	if t.commit == "" {
		return
	}
	commit := r.Fields.get(t.commit)
	if term, received := s.snapshots[commit]; received && commit > s.commit {
		t.install(s, commit, term) // some servers raise it before they drop their log
	}
	if commit > max(s.log.last(), s.offered, s.state.Fields.get(t.commit)) {
		t.suspect(t.mistakeNow(wrongCommit, *t.changeOf(r, t.commit), "%s sets its commit index to %d, but its log ends at entry %d; a follower may commit "+
			"only up to the last entry of the request (figure 2)", s.name, commit, s.log.last()))
	}
	if commit = min(commit, s.log.last()); commit > s.commit {
		t.add(s, "commit", "commit", commit)
		t.checkCommit(s, commit, r)
		if e, _ := s.log.at(commit); e.Command != "" && s.owes.apply.index <= max(s.applied, s.log.base) {
			s.owes.apply = debt{r, commit, t.changeOf(r, t.commit)}
		}
		s.commit = commit
	}
}

// ---- meaning.go

// Decides which of the Raft's fields hold the term, the vote and the commit index, and how the log is
// numbered. A name is only a guess: it counts if it agrees with every message of the run. A field
// that is not recognised stays out of the trace, so it cannot cause a false accusation.

type meaning struct {
	term, vote, commit string          // paths of fields; empty: not recognised
	log                *numbering      // nil: not recognised
	match              []string        // by server; replies.go tests these
	storedVotes        map[[3]int]bool // each server, term and vote that a state shows
	ownVotes           bool            // some candidate stores its own vote
	castVotes          map[[2]int]bool // each server and term in which it grants a vote or asks for one
}

// A numbering gives each entry of the slice its index.
type numbering struct {
	stored bool   // the entries store their own index
	offset string // otherwise the path of a field with the first entry's index; empty: that is 0
	// Added to the first index, while the offset is 0 and afterwards. Logs differ in whether they
	// begin with a placeholder, before and after their first snapshot.
	before, after int
}

func (n *numbering) first(fields numbers) int {
	if offset := fields.get(n.offset); offset > 0 {
		return offset + n.after
	}
	return n.before
}

// firstIn returns the index of the first element of a state's slice.
func (n *numbering) firstIn(r *record) int {
	if last := len(r.whole) - 1; n.stored && last >= 0 {
		return r.whole[last].Index - last // a placeholder's own index is often wrong
	}
	return n.first(r.Fields)
}

func isState(r *record) bool { return r.Kind == "start" || r.Kind == "state" }

var anyName = regexp.MustCompile(`[^?\]]$`)

func (c *cluster) findMeaning() (m meaning) {
	numbered := map[string]int{}
	for _, rpc := range c.messages {
		rpc.read(numbered)
	}
	fields := c.records[0].Fields
	pick := func(pattern *regexp.Regexp, agrees func(path string) bool) string {
		paths := matching(fields, pattern)
		if i := slices.IndexFunc(paths, agrees); i >= 0 {
			return paths[i]
		}
		return ""
	}
	m.term = pick(termName, c.isTerm)
	if m.term != "" {
		m.vote = pick(voteName, func(path string) bool { return c.isVote(m.term, path) })
		m.storedVotes = c.votesIn(m.term, m.vote)
		m.findCastVotes(c.messages)
	}
	// If a field for the term or the vote contradicts the vote requests, some may be pre-votes.
	if m.term == "" || m.vote == "" && len(matching(fields, voteName)) > 0 {
		for _, rpc := range c.messages {
			if rpc.kind == "vote" {
				rpc.kind = ""
			}
		}
		m.term = pick(termName, c.isTerm)
	}
	if m.log = c.findNumbering(matching(fields, anyName)); m.log != nil {
		m.commit = pick(commitName, c.isCommit)
		m.match = matchPaths(fields)
	}
	c.distrustIndexes(m.log)
	return m
}

func (m *meaning) findCastVotes(messages []*message) {
	m.castVotes = map[[2]int]bool{}
	for _, rpc := range messages {
		if rpc.kind != "vote" {
			continue
		}
		candidate := rpc.call.node
		m.ownVotes = m.ownVotes || m.storedVotes[[3]int{candidate, rpc.term, candidate}]
		if m.castVotes[[2]int{candidate, rpc.term}] = true; rpc.granted == 1 {
			m.castVotes[[2]int{rpc.to, rpc.term}] = true
		}
	}
}

// everHad collects a pair of numbers from every state of every server.
func (c *cluster) everHad(of func(r *record) (int, int)) map[[3]int]bool {
	had, last := map[[3]int]bool{}, [3]int{-1}
	for _, r := range c.records {
		if isState(r) || r.Kind == "save" {
			if a, b := of(r); last != [3]int{r.node, a, b} {
				last = [3]int{r.node, a, b}
				had[last] = true
			}
		}
	}
	return had
}

// sentAtRest reports whether the recorder is sure to have seen the state that a request was built
// from. If the lock was held, the server may have crashed before it was released.
func sentAtRest(m *message) bool { return m.kind != "" && !m.call.Held }

func (c *cluster) isTerm(path string) bool {
	had := c.everHad(func(r *record) (int, int) { return r.Fields.get(path), 0 })
	return !slices.ContainsFunc(c.messages, func(m *message) bool {
		return sentAtRest(m) && !had[[3]int{m.call.node, m.term, 0}]
	})
}

func (c *cluster) votesIn(term, path string) map[[3]int]bool {
	return c.everHad(func(r *record) (int, int) { return r.Fields.get(term), r.Fields.get(path) })
}

// isVote accepts a field that holds each granted vote, or each vote that a candidate gives itself.
// A field that holds only the second kind is the vote, and the handler forgets to store it.
func (c *cluster) isVote(term, path string) bool {
	had, granted, own, asked := c.votesIn(term, path), true, true, false
	for _, m := range c.messages {
		if m.kind == "vote" {
			granted = granted && (m.granted != 1 || m.reply.Held || had[[3]int{m.reply.node, m.term, m.call.node}])
			own, asked = own && (m.call.Held || had[[3]int{m.call.node, m.term, m.call.node}]), asked || !m.call.Held
		}
	}
	return granted || own && asked
}

func (c *cluster) isCommit(path string) bool {
	if c.records[0].Fields.get(path) > 0 {
		return false // it is the first entry that is not committed
	}
	highest := map[int]int{}
	for _, r := range c.records {
		if isState(r) {
			highest[r.node] = max(highest[r.node], r.Fields.get(path))
		}
	}
	return !slices.ContainsFunc(c.records, func(r *record) bool {
		if r.Kind == "apply" && !r.Held {
			d, ok := deliveryOf(r)
			return ok && !d.snapshot && d.index > highest[r.node]
		}
		return r.Kind == "call" && sentAtRest(r.rpc) && r.rpc.kind == "append" && r.rpc.commit > highest[r.node]
	})
}

func (c *cluster) findNumbering(integers []string) *numbering {
	start := c.records[0]
	if start.Log == "" {
		return nil
	}
	before := max(0, 1-len(start.whole)) // a log that starts with a placeholder keeps index 0 for it
	candidates := []numbering{{stored: true, before: before}}
	for _, offset := range append([]string{""}, integers...) {
		if name := plain(offset); appliedName.MatchString(name) || commitName.MatchString(name) || anyTermName.MatchString(name) {
			continue // in a short run, these may equal the snapshot's index by chance
		}
		candidates = append(candidates, numbering{false, offset, before, 0}, numbering{false, offset, before, 1})
	}
	var emptying *numbering
	for i := range candidates {
		switch n := &candidates[i]; {
		case !c.fits(n):
		case !c.emptiesALog(n):
			return n
		case emptying == nil:
			emptying = n
		}
	}
	return emptying
}

// emptiesALog reports whether a running server loses all its entries, and its log still begins where it did.
// That may be its mistake. But a first snapshot of the whole log looks the same to a numbering that misses its index.
func (c *cluster) emptiesALog(n *numbering) bool {
	held := map[int]bool{}
	return slices.ContainsFunc(c.records, func(r *record) bool {
		if !isState(r) {
			return false
		}
		had := held[r.node]
		held[r.node] = len(r.whole) > 1 || len(r.whole) == 1 && r.whole[0].Command != ""
		return r.Kind == "state" && had && !held[r.node] && n.firstIn(r) <= 1
	})
}

type heldEntry struct {
	node int
	entry
}

// fits tests a numbering. Servers must have held what they apply, at that index.
func (c *cluster) fits(n *numbering) bool {
	held, previous := map[heldEntry]bool{}, map[int]*record{}
	for _, r := range c.records {
		if !isState(r) {
			continue
		}
		first, old, from := n.firstIn(r), previous[r.node], 0
		if n.stored && slices.ContainsFunc(r.Entries, func(e entry) bool { return e.Index == unknown }) {
			return false
		}
		if old != nil && r.Kind == "state" {
			if !keepsItsEnd(old.whole, n.firstIn(old), r.whole, first) {
				return false
			}
			if n.firstIn(old) == first {
				from = r.Kept
			}
		}
		for i := from; i < len(r.whole); i++ {
			held[heldEntry{r.node, entry{0, first + i, r.whole[i].Command}}] = true
			held[heldEntry{r.node, entry{r.whole[i].Term, first + i, ""}}] = true
		}
		previous[r.node] = r
	}
	// A mistake in the student's code may make a few entries disagree. A wrong numbering shifts all
	// entries after a snapshot, so these are counted by themselves.
	var agree, disagree [2]int
	for _, r := range c.records {
		if isState(r) {
			previous[r.node] = r
		}
		var claim entry
		if r.Kind == "apply" {
			if d, ok := deliveryOf(r); ok && !d.snapshot {
				claim = entry{0, d.index, r.Text}
			}
		} else if r.Kind == "call" {
			if claim, _ = r.rpc.lastEntry(); claim.Command != "" {
				claim.Term = 0 // neighbours often have the same term, but seldom the same command
			}
		}
		if claim.Index == 0 || r.Held {
			continue
		}
		shifted := 0
		if state := previous[r.node]; n.firstIn(state) > 1 {
			shifted = 1
		}
		if held[heldEntry{r.node, claim}] {
			agree[shifted]++
		} else {
			disagree[shifted]++
		}
	}
	return disagree[0]*20 <= agree[0] && disagree[1]*20 <= agree[1]
}

// keepsItsEnd fails if a compaction dropped the first entries, and the numbering moved the rest.
func keepsItsEnd(old []entry, oldFirst int, now []entry, first int) bool {
	if len(now) == 0 || len(old) == 0 {
		return first >= oldFirst
	}
	last := now[len(now)-1]
	compacted := len(now) < len(old) && last.Command != "" && last == old[len(old)-1] && last != old[len(now)-1]
	if compacted || len(now) == len(old) && len(now) > 1 && (&old[0] == &now[0] || slices.Equal(old, now)) {
		return first+len(now) == oldFirst+len(old)
	}
	return first >= oldFirst
}

// distrustIndexes forgets the index fields of a handler's requests, unless they describe entries that
// the senders really had.
func (c *cluster) distrustIndexes(n *numbering) {
	wrong := map[string]bool{}
	if n != nil {
		lasts := c.everHad(func(r *record) (int, int) {
			if len(r.whole) == 0 {
				return n.firstIn(r) - 1, 0
			}
			return n.firstIn(r) + len(r.whole) - 1, 0
		})
		for _, m := range c.messages {
			if m.kind == "vote" && sentAtRest(m) && !lasts[[3]int{m.call.node, m.index, 0}] {
				wrong[m.call.Method] = true
			}
		}
	}
	for _, m := range c.messages {
		if m.kind != "snapshot" && (n == nil || wrong[m.call.Method] || m.index < 0) {
			m.index, m.entryTerm = unknown, unknown
		}
	}
}

// ---- memory.go

// How much memory the runs and their records may take. Gradescope ends a job that needs more than 768 MB.

// `class -gradescope` sets this for the `test` that it starts.
const smallMemoryVariable = "LAB_SMALL_MEMORY"

type memoryLimits struct {
	prints  int // bytes of a run's output that are kept at least
	garbage int // from here on, a run whose clock stands still collects its garbage
	run     int // a larger run is ended; 0: no limit
	records int // larger records are not read; 0: no limit
}

var memory = memoryLimits{prints: 32 << 20, garbage: 2 << 30}

func limitMemory() {
	debug.SetGCPercent(400) // records live briefly, and collecting them often would cost more than reading them
	if os.Getenv(smallMemoryVariable) != "" {
		memory = memoryLimits{prints: 2 << 20, garbage: 400 << 20, run: 480 << 20, records: 300 << 20}
		debug.SetMemoryLimit(160 << 20)
	}
}

// watchMemory kills a run that grows too large. Call its result when the run has ended, to learn if it did.
func watchMemory(process *os.Process) (killed func() bool) {
	if memory.run == 0 {
		return func() bool { return false }
	}
	debug.FreeOSMemory() // the records of the last run must make room
	ended, verdict := make(chan struct{}), make(chan bool, 1)
	go func() {
		for size, resident := 0, 0; resident*os.Getpagesize() <= memory.run; {
			select {
			case <-ended:
				verdict <- false
				return
			case <-time.After(10 * time.Millisecond):
				pages, _ := os.ReadFile(fmt.Sprint("/proc/", process.Pid, "/statm"))
				_, _ = fmt.Sscan(string(pages), &size, &resident)
			}
		}
		verdict <- process.Kill() == nil
	}()
	return func() bool {
		close(ended)
		return <-verdict
	}
}

// fitsMemory reports whether the records in this file can be read.
func fitsMemory(records *os.File) bool {
	const growth = 20 // from the file to the records, their events and the trace
	info, err := records.Stat()
	return memory.records == 0 || err == nil && info.Size()*growth <= int64(memory.records)
}

// ---- messages.go

// The messages between Rafts, and from a Raft to its service. meaning.go tests these readings.

// A message is a request from one Raft to another, and its reply.
type message struct {
	request
	call, reply   *record
	arrival, back *record  // of the request at its handler, and of the reply at the caller
	wrong         *mistake // the receiver has accepted it, and should not have
	to            int
	lost          bool // Call returns false
	replyTerm     int
	granted       int // 1, 0 or unknown
}

func (m *message) handler() string { return handlerOf(m.call.Method) }

// acceptsSnapshot reads the reply. That of the paper has only a term.
func (m *message) acceptsSnapshot() bool { return m.granted != 0 && m.replyTerm <= m.term }

// read takes the numbers of the servers that it has seen before.
func (m *message) read(numbered map[string]int) {
	m.request = readRequest(m.call.Method, m.call.Fields, m.call.Log != "")
	if _, known := numbered[m.call.To]; !known {
		_, numbered[m.call.To] = splitName(m.call.To)
	}
	m.to = numbered[m.call.To]
	m.replyTerm, m.granted = unknown, unknown
	if m.reply != nil {
		m.replyTerm, m.granted = valueOf(m.reply.Fields, termName), valueOf(m.reply.Fields, grantedName, okName)
	}
}

// lastEntry returns the last entry that an append carries. It fails if there is none, or its index is not known.
func (m *message) lastEntry() (entry, bool) {
	if m.kind != "append" || m.index == unknown || m.call.Count == 0 {
		return entry{}, false
	}
	e := m.call.Entries[len(m.call.Entries)-1]
	return entry{e.Term, m.index + m.call.Count, e.Command}, true
}

// entries returns the entries that an append carries, with their indexes.
// REQUIRES: m.index is known, and the record is detailed.
func (m *message) entries() []entry {
	entries := make([]entry, len(m.call.Entries))
	for i, e := range m.call.Entries {
		entries[i] = entry{e.Term, m.index + 1 + i, e.Command}
	}
	return entries
}

// A delivery is what an ApplyMsg hands to the service: a command, or a snapshot.
type delivery struct {
	index, term int
	snapshot    bool
}

// deliveryOf reads the course's fields of an ApplyMsg. It fails for a message that only the
// student's own service understands.
func deliveryOf(r *record) (d delivery, ok bool) {
	switch valid := r.Fields.get("CommandValid?"); {
	case valid == unknown && r.Fields.get("UseSnapshot?") != 1: // until 2017
		return delivery{index: r.Fields.get("Index")}, r.Fields.get("Index") > 0
	case valid == 1:
		return delivery{index: r.Fields.get("CommandIndex")}, r.Fields.get("CommandIndex") > 0
	}
	index := r.Fields.get("SnapshotIndex")
	return delivery{index, r.Fields.get("SnapshotTerm"), true}, r.Fields.get("SnapshotValid?") == 1 && index > 0
}

// ---- mistakes.go

// What the rules report, and which of it a run keeps.

// A topic groups the rules and the behaviours of `core check` that one wrong line tends to break.
type topic string

const (
	secondVote    topic = "second vote"
	lostVote      topic = "lost vote"
	olderLog      topic = "vote for an older log"
	twoLeaders    topic = "two leaders"
	lateVote      topic = "late vote"
	lateReply     topic = "late reply"
	oldLeader     topic = "old leader"
	timerReset    topic = "timer"
	truncation    topic = "truncation"
	wrongLog      topic = "wrong log"
	wrongRequest  topic = "wrong request"
	lostEntry     topic = "lost entry"
	noMajority    topic = "no majority"
	olderTerm     topic = "commit of an older term"
	wrongCommit   topic = "wrong commit"
	slowSearch    topic = "search"
	snapshots     topic = "snapshots"
	applying      topic = "applying"
	crashing      topic = "crash"
	lostCallback  topic = "callback"
	wrongAnswer   topic = "answer"
	endlessLoop   topic = "endless loop"
	noElection    topic = "election"
	noReplication topic = "replication"
)

// How likely a broken rule is to fail a test.
type gravity int

const (
	deviation gravity = iota // it departs from figure 2, and many solutions pass with it
	symptom                  // the run has stalled or ended here, but the cause may lie elsewhere
	risk                     // it may do harm later
	harm
)

type mistake struct {
	time    int64
	topic   topic
	rule    string // the same text for all breaches of one rule in one handler
	what    string
	clue    clue
	gravity gravity
	at      *record
	root    *mistake // an earlier step that may have led to it
}

func (t *teller) mistakeAt(r *record, about topic, c clue, format string, args ...any) *mistake {
	what := fmt.Sprintf(format, args...)
	if remark := t.origin.remark(); remark != "" {
		what += "; " + remark
	}
	return &mistake{r.Time, about, format + t.workAt(r), what, c, symptom, r, nil}
}

func (t *teller) mistakeNow(about topic, c clue, format string, args ...any) *mistake {
	return t.mistakeAt(t.now, about, c, format, args...)
}

// workAt names the request that a record belongs to, so that one handler's mistake does not hide another's.
func (t *teller) workAt(r *record) string {
	if r.rpc != nil {
		return r.rpc.kind
	}
	if s := t.servers[r.node]; s != nil {
		for _, m := range s.handling {
			if m.arrival.Goroutine == r.Goroutine {
				return m.kind
			}
		}
	}
	if m := t.answered[r.Goroutine]; m != nil {
		return m.kind + "-reply"
	}
	return ""
}

func (s *retelling) keep(m *mistake) {
	s.harms = withFirst(s.harms, m)
	if s.mistake == nil || m.time < s.mistake.time {
		s.mistake, m.gravity = m, harm
	}
}

// withFirst adds the first breach of a rule to a list in the order of time.
func withFirst(list []*mistake, m *mistake) []*mistake {
	if slices.ContainsFunc(list, func(other *mistake) bool { return other.rule == m.rule }) {
		return list
	}
	list = append(list, m)
	slices.SortStableFunc(list, func(a, b *mistake) int { return cmp.Compare(a.time, b.time) })
	return list
}

func (s *retelling) keepRisk(m *mistake) {
	m.gravity, s.risks = max(m.gravity, risk), withFirst(s.risks, m)
}
func (s *retelling) keepDeviation(m *mistake) { m.gravity, s.risks = deviation, withFirst(s.risks, m) }
func (s *retelling) suspect(m *mistake)       { s.suspects = withFirst(s.suspects, m) }

func (t *teller) broken(about topic, c clue, format string, args ...any) {
	t.keep(t.mistakeNow(about, c, format, args...))
}

func (t *teller) risked(about topic, c clue, format string, args ...any) {
	t.keepRisk(t.mistakeNow(about, c, format, args...))
}

func (t *teller) deviates(about topic, c clue, format string, args ...any) {
	t.keepDeviation(t.mistakeNow(about, c, format, args...))
}

// brokenRules returns the gravest first, but a risk before the harm that it has done. It leaves out all
// that came after the first mistake, since it may only follow from that one.
func (s *retelling) brokenRules() (all []*mistake) {
	for _, m := range s.risks {
		if s.mistake == nil || m.time <= s.mistake.time && m.rule != s.mistake.rule {
			all = append(all, m)
		}
	}
	slices.SortStableFunc(all, func(a, b *mistake) int { return cmp.Compare(b.gravity, a.gravity) })
	if s.mistake == nil {
		return all
	}
	leadsToIt := 0
	for leadsToIt < len(all) && all[leadsToIt].topic == s.mistake.topic {
		leadsToIt++
	}
	return slices.Insert(all, leadsToIt, s.mistake)
}

// breach returns how the run breaks this rule, or nil.
func (s *retelling) breach(rule string) *mistake {
	for _, m := range s.brokenRules() {
		if m.rule == rule {
			return m
		}
	}
	return nil
}

// clueAt points at the line that wrote a field, in the goroutine that made the record.
func (t *teller) clueAt(r *record, field string) clue {
	return clue{stack: r.Stack, field: field, ran: t.ran[r.Goroutine], at: r}
}

// clueIn points at the line of a request's handler that wrote a field.
func (t *teller) clueIn(m *message, field string) clue {
	return clue{handler: "^" + strings.ToLower(strings.ReplaceAll(m.handler(), "_", "")) + "$", field: field, ran: t.ran[t.now.Goroutine], at: m.arrival}
}

// requestClue points at the line that gave a request one of its fields.
func requestClue(m *message, field string) clue {
	return clue{stack: m.call.Stack, builds: field, request: m.kind, at: m.call}
}

// replyClue points at the code that gets a request's reply.
func replyClue(m *message, at *record) clue { return clue{stack: m.call.Stack, answers: true, at: at} }

// countingClue points at the code that counts the votes.
func countingClue(m *message, at *record) clue {
	return clue{stack: m.call.Stack, counts: true, reads: grantedField, at: at}
}

// noteSite keeps the latest sites of each goroutine.
func (t *teller) noteSite(r *record) {
	const most = 256
	ran := t.ran[r.Goroutine]
	t.ran[r.Goroutine] = append(ran[max(0, len(ran)-most):], r)
	isNext := func(field string) bool { return strings.HasPrefix(field, "next") }
	if m := t.answered[r.Goroutine]; (m == nil || m.kind == "vote") && t.nextSet == nil && slices.ContainsFunc(t.sites[r.ID].fields, isNext) && t.isElected() {
		t.nextSet = []*record{r}
	}
}

// ---- moments.go

// Finds the statement of the student's that belongs to an event or a mistake. A build for Delve counts
// all statements that run, and each of its records has that count.

// A stop is the first statement that a goroutine runs from a count on. Goroutine 0 stands for any.
type stop struct{ goroutine, step int }

// String returns the value of LAB_STOP.
func (s stop) String() string { return fmt.Sprint(s.goroutine, ":", s.step) }

// momentOf returns the record of the event that is being told.
func (t *teller) momentOf(kind string) *record {
	if t.now.Steps == 0 {
		return t.now
	}
	return t.siteOf(kind)
}

// siteOf goes back to the site that has changed the field, since a change is seen only when the lock is released.
func (t *teller) siteOf(kind string) *record {
	path := map[string]string{"term": cmp.Or(t.term, "term"), "vote": cmp.Or(t.vote, "vote"), "commit": t.commit, "append": t.now.Log, "truncate": t.now.Log}[kind]
	ran, field := t.ran[t.now.Goroutine], plain(path)
	if t.now.turn != nil && field != "" {
		return cmp.Or(writeFor(clue{at: t.now, cuts: kind == "truncate"}, regexp.MustCompile(exactly(field))), t.now)
	}
	for _, mustCut := range []bool{kind == "truncate", false} {
		for i := len(ran) - 1; i >= 0 && t.now.Time-ran[i].Time < longestReaction; i-- {
			if one := t.sites[ran[i].ID]; slices.Contains(one.fields, field) && !one.ofMessage && (one.cuts || !mustCut) {
				return ran[i]
			}
		}
	}
	return t.now
}

func (s source) momentOf(m *mistake) *record {
	if m.clue.isAboutTurn() {
		return s.lab.momentInTurn(m.clue)
	}
	if m.clue.lost == notLost && m.clue.reads == "" {
		return cmp.Or(s.lastWrite(m.clue), m.clue.at, m.at)
	}
	return cmp.Or(m.clue.at, m.at)
}

// lastMoment returns a record for the statement that has ended or stalled a failed run.
func lastMoment(r result) *record {
	const wellIntoALoop = 100000
	if len(r.records) == 0 {
		return nil
	}
	if r.spins {
		return &record{Step: r.records[len(r.records)-1].Steps + wellIntoALoop}
	}
	// The test of Go panics once more with the same value.
	first := slices.IndexFunc(r.records, func(one record) bool { return one.Kind == "panic" })
	if stuck := firstStuck(r.records); stuck != nil {
		return stuck
	} else if first >= 0 && r.records[first].Step != 0 {
		return &r.records[first]
	}
	last := cmp.Or(lastRecord(r.records, "cleanup"), &r.records[len(r.records)-1])
	return &record{Step: last.Steps}
}

// stopAt fails if no statement of the student's belongs to the record, which may be nil.
func stopAt(r *record, records []record) (stop, bool) {
	switch {
	case r == nil || r.Kind == "crash":
		return stop{}, false
	case r.Kind == "arrival" || r.Kind == "return" || r.Kind == "loss" && r.rpc != nil:
		return stop{r.Goroutine, r.Steps + 1}, true
	case r.Step != 0:
		return stop{0, r.Step}, true
	}
	// The network or the service has made the record, so the server's own last statement is meant.
	step := 0
	for i := 0; i < len(records) && &records[i] != r; i++ {
		if records[i].Server == r.Server && records[i].Kind == "state" {
			step = max(step, records[i].Step)
		}
	}
	return stop{0, step}, step != 0
}

// ---- names.go

// Reads requests and replies by the names of their fields. The core in inside/core uses this file, too.

// unknown stands for any number that the run does not reveal. It is never taken for 0.
const unknown = -1 << 40

// plain returns the last part of a path, in lower case and without underscores.
func plain(path string) string {
	return strings.ToLower(strings.ReplaceAll(path[strings.LastIndex(path, ".")+1:], "_", ""))
}

// A shape names the numbers of one struct by their paths, such as "log.firstIndex". That of a bool ends in "?".
type shape struct {
	paths   []string
	place   map[string]int
	matches map[*regexp.Regexp][]string
}

// newShape takes paths with spaces in between.
func newShape(paths string) *shape {
	s := &shape{strings.Fields(paths), map[string]int{}, map[*regexp.Regexp][]string{}}
	for i, path := range s.paths {
		s.place[path] = i
	}
	return s
}

// numbers holds the integers and bools of a struct.
type numbers struct {
	*shape
	values []int
}

// get returns unknown if there is no such field.
func (n numbers) get(path string) int {
	if n.shape != nil {
		if i, found := n.place[path]; found {
			return n.values[i]
		}
	}
	return unknown
}

// matching returns the paths whose plain name matches, the shortest first.
func matching(fields numbers, pattern *regexp.Regexp) []string {
	if fields.shape == nil {
		return nil
	}
	paths, known := fields.matches[pattern]
	if known {
		return paths
	}
	for _, path := range fields.paths {
		if pattern.MatchString(plain(path)) {
			paths = append(paths, path)
		}
	}
	sort.Slice(paths, func(a, b int) bool {
		return len(paths[a]) < len(paths[b]) || len(paths[a]) == len(paths[b]) && paths[a] < paths[b]
	})
	fields.matches[pattern] = paths
	return paths
}

// valueOf returns the first field that matches one of the patterns, which are tried in order.
func valueOf(fields numbers, patterns ...*regexp.Regexp) int {
	for _, pattern := range patterns {
		for _, path := range matching(fields, pattern) {
			if value := fields.get(path); value != unknown {
				return value
			}
		}
	}
	return unknown
}

var (
	termName      = regexp.MustCompile(`^(current|cur|curr|leader|leaders|candidate|candidates|follower|my|reply)?term(id)?$`)
	lastIndexName = regexp.MustCompile(`(last|^snap).*(index|idx)$`)
	lastTermName  = regexp.MustCompile(`(last|^snap).*term$`)
	prevIndexName = regexp.MustCompile(`^pre.*(index|idx)$|(index|idx)before`)
	prevTermName  = regexp.MustCompile(`^pre.*term$|termbefore`)
	commitName    = regexp.MustCompile(`commit(t?ed)?(index|idx|id)?$`)
	grantedName   = regexp.MustCompile(`^(is)?(vote(granted|grant|d)?|grant(ed)?|succe(ss|ed)|accept(ed)?)\?$`)
	okName        = regexp.MustCompile(`^(is)?ok\?$`) // beside one of those, it only says that the call has arrived
	voteName      = regexp.MustCompile(`^voted?(for|to)?(id)?$`)
	preVoteName   = regexp.MustCompile(`^(is)?pre.*\?$`)
)

type request struct {
	kind string // vote, append, heartbeat or snapshot; empty for any other request
	term int
	// For a vote, the candidate's last entry. For an append, the entry before those that it carries.
	// For a snapshot, the last entry that it covers.
	index, entryTerm int
	commit           int
}

// handlerOf returns "RequestVote" for "Raft.RequestVote".
func handlerOf(method string) string { return method[strings.Index(method, ".")+1:] }

func readRequest(method string, fields numbers, hasEntries bool) (r request) {
	name := strings.ToLower(handlerOf(method))
	r.term, r.commit = valueOf(fields, termName), valueOf(fields, commitName)
	r.index, r.entryTerm = valueOf(fields, lastIndexName), valueOf(fields, lastTermName)
	switch {
	case r.term == unknown, strings.Contains(name, "pre"), valueOf(fields, preVoteName) == 1:
	case strings.Contains(name, "vote"):
		r.kind = "vote"
	case strings.Contains(name, "snap"):
		r.kind = "snapshot"
	case hasEntries, strings.Contains(name, "append"):
		r.kind = "append"
		r.index, r.entryTerm = valueOf(fields, prevIndexName, lastIndexName), valueOf(fields, prevTermName, lastTermName)
	case strings.Contains(name, "beat"):
		r.kind = "heartbeat"
	}
	return r
}

// misfitOf says why a core cannot read a request.
func misfitOf(method string, r request) string {
	wanted := map[string]int{"Term": r.term}
	switch r.kind {
	case "vote":
		wanted["LastLogIndex"], wanted["LastLogTerm"] = r.index, r.entryTerm
	case "append":
		wanted["PrevLogIndex"], wanted["PrevLogTerm"], wanted["LeaderCommit"] = r.index, r.entryTerm, r.commit
	}
	var missing []string
	for name, value := range wanted {
		if value == unknown {
			missing = append(missing, name)
		}
	}
	if sort.Strings(missing); missing == nil {
		return "lab.go does not recognise " + method + " by its name as RequestVote, AppendEntries or InstallSnapshot; rename it"
	}
	return "lab.go does not find a field like " + strings.Join(missing, " or ") + " in the arguments of " + method + "; use the names of figure 2"
}

// ---- options.go

// The options of `test`, and those that the other commands share with it.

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

// ---- origin.go

// Some correct solutions count terms from -1, or entries from 0. This file moves their numbers to
// those of the paper, before anything else reads them.

// An origin says what has been added to a cluster's terms and indexes.
type origin struct{ terms, indexes int }

var (
	anyTermName    = regexp.MustCompile(`term(id)?$`)
	entryIndexName = regexp.MustCompile(lastIndexName.String() + "|" + prevIndexName.String())
	progressName   = regexp.MustCompile(commitName.String() + "|" + matchName.String())
)

func (n numbers) raise(pattern *regexp.Regexp) {
	for _, path := range matching(n, pattern) {
		if n.get(path) != unknown {
			n.values[n.place[path]]++
		}
	}
}

func (c *cluster) moveOrigin() {
	start := c.records[0]
	if valueOf(start.Fields, termName) == -1 {
		c.origin.terms = 1
	}
	// An empty log that ends at -1 has its first entry at 0. The snapshots of such logs are counted either way.
	asksWithNone := func(m *message) bool { return valueOf(m.call.Fields, entryIndexName) == -1 }
	sendsSnapshot := func(m *message) bool { return readRequest(m.call.Method, m.call.Fields, false).kind == "snapshot" }
	savesSnapshot := func(r *record) bool { return r.Snapshot > 0 }
	hasSnapshots := func() bool {
		return slices.ContainsFunc(c.messages, sendsSnapshot) || slices.ContainsFunc(c.records, savesSnapshot)
	}
	if start.Log != "" && start.Count == 0 && slices.ContainsFunc(c.messages, asksWithNone) && !hasSnapshots() {
		c.origin.indexes = 1
	}
	if c.origin == (origin{}) {
		return
	}
	// Such a solution either begins with a commit index of -1, or counts its committed entries.
	raisesCommit := c.origin.indexes == 1 && valueOf(start.Fields, commitName) == -1
	for _, r := range c.records {
		if c.origin.terms == 1 {
			r.Fields.raise(anyTermName)
		}
		if c.origin.indexes == 1 && r.Kind == "call" {
			r.Fields.raise(entryIndexName)
		}
		if raisesCommit && r.Kind != "apply" { // the tester counts from 1
			r.Fields.raise(progressName)
		}
		for i := range r.Entries {
			if r.Entries[i].Term += c.origin.terms; r.Entries[i].Index != unknown {
				r.Entries[i].Index += c.origin.indexes
			}
		}
	}
}

// remark tells the student which numbers differ from those in the code. It is empty if none does.
func (o origin) remark() string {
	switch o {
	case origin{1, 0}:
		return "terms are shown one higher than in your code"
	case origin{0, 1}:
		return "indexes are shown one higher than in your code"
	case origin{1, 1}:
		return "terms and indexes are shown one higher than in your code"
	}
	return ""
}

// ---- overlay.go

const tapeDir = "lab_tape"

// What a build is for.
type purpose int

const (
	inFakeTime purpose = iota
	inRealTime
	forDelve // in fake time, without optimisation, and it counts the student's statements
)

func (o options) purpose() purpose {
	if o.real {
		return inRealTime
	}
	return inFakeTime
}

// An overlay holds the files that the compiler sees instead of those on the disk (go build -overlay).
type overlay struct {
	lab     *folder
	work    string
	purpose purpose
	texts   map[string]string // by the path that they replace; empty: the file is hidden

	originals map[string]string // the path that each copy replaces, by the copy's name

	version, library string // of Go: its name, and the folder with its sources
}

// prepare finds the labs, and makes their overlay in a new folder. The caller removes that folder.
func prepare(why purpose) (*overlay, error) {
	if runtime.GOOS == "windows" {
		return nil, errors.New("Go has no fake time on Windows; run this in WSL, which `wsl --install` sets up")
	}
	lab, err := findFolder()
	if err != nil {
		return nil, err
	}
	work, err := os.MkdirTemp("", "lab")
	if err != nil {
		return nil, err
	}
	o, err := makeOverlay(lab, work, why)
	if err != nil {
		os.RemoveAll(work)
	}
	return o, err
}

func makeOverlay(lab *folder, work string, why purpose) (*overlay, error) {
	o := &overlay{lab: lab, work: work, purpose: why, texts: map[string]string{}}
	o.markSites()
	if !lab.hasModule {
		o.supplyModule()
	}
	if err := o.patchLibrary(); err != nil {
		return nil, err
	}
	o.put(tapeDir+"/tape.go", "tape/tape.go")
	o.put(tapeDir+"/watch.go", "tape/watch.go")
	o.put(tapeDir+"/steps.go", "tape/steps.go")
	if lab.tiny {
		if err := o.hookTinyKV(); err != nil {
			return nil, err
		}
		return o, o.save()
	}
	o.texts[lab.path("labrpc/labrpc.go")] = ""
	for _, name := range []string{"network", "server", "pace", "watch", "fields", "layout", "late", "record"} {
		o.put("labrpc/lab_"+name+".go", "labrpc/"+name+".go")
	}
	if file := lab.path("labrpc/lab_server.go"); !exists(lab.path("labgob")) { // until 2017
		o.texts[file] = strings.Replace(o.read(file), `"`+lab.prefix+`/labgob"`, `labgob "encoding/gob"`, 1)
	}
	if err := o.reportSaves(); err != nil {
		return nil, err
	}
	o.reportWaits()
	for _, dir := range []string{"models", "models1"} {
		if exists(lab.path(dir), "kv.go") {
			o.put(dir+"/lab_model.go", "models/model.go")
		}
	}
	if lab.processes {
		o.replaceProcesses()
	}
	return o, o.save()
}

func (o *overlay) read(file string) string {
	if text, replaced := o.texts[file]; replaced {
		return text
	}
	text, _ := os.ReadFile(file)
	return string(text)
}

// put adds one of our files to the lab.
func (o *overlay) put(name, inside string) {
	o.texts[o.lab.path(name)] = strings.NewReplacer(`"MODULE/RAFT"`, `"`+o.lab.prefix+"/"+o.lab.raft+`"`, `"MODULE/`, `"`+o.lab.prefix+"/").Replace(insideFile(inside))
}

// supplyModule makes a module of a folder without go.mod. Go 1.21 is the language of such folders.
func (o *overlay) supplyModule() {
	o.texts[o.lab.path("go.mod")] = fmt.Sprintf("module %q\n\ngo 1.21\n", o.lab.prefix)
	for _, dir := range o.lab.packages() {
		set, files := o.lab.parse(dir)
		for _, file := range files {
			name := set.Position(file.Pos()).Filename
			for _, spec := range file.Imports {
				target := strings.Trim(spec.Path.Value, "\"`")
				if strings.HasPrefix(target, ".") {
					target = path.Join(dir, target)
				}
				if exists(o.lab.path(target)) && !exists(o.lab.path(target), "go.mod") {
					o.texts[name] = strings.Replace(o.read(name), spec.Path.Value, `"`+o.lab.prefix+"/"+target+`"`, 1)
				}
			}
		}
	}
}

var (
	packageClause = regexp.MustCompile(`(?m)^package \w+`)
	saveMethod    = regexp.MustCompile(`(?m)^func \((\w+) \*Persister\) \w*Save\w*\((\w+)[^)]*\) \{`)
	waitMethod    = regexp.MustCompile(`(?m)^func \(\w+ \*\w+\) (?:one\((\w+)|checkOneLeader\()[^\n]*\{$`)
)

// reportSaves adds a call to each Save of the Persister. Students change that file, so it cannot be
// replaced as a whole. All line numbers stay as they are.
func (o *overlay) reportSaves() error {
	file := o.lab.path("tester1/persister.go")
	if !exists(file) {
		file = o.lab.path(o.lab.raft + "/persister.go")
	}
	text := o.read(file)
	if !saveMethod.MatchString(text) {
		return fmt.Errorf("%s is missing, or its Persister has no Save method; restore the course's version", file)
	}
	o.texts[file] = saveMethod.ReplaceAllString(o.withNetwork(text), "$0 defer labnet.Saved($1, $2);")
	return nil
}

func (o *overlay) withNetwork(text string) string {
	return packageClause.ReplaceAllString(text, `$0; import labnet "`+o.lab.prefix+`/labrpc"`)
}

// reportWaits adds a call to the tester's functions that wait for a leader or for agreement.
func (o *overlay) reportWaits() {
	for _, name := range []string{"config.go", "test.go"} {
		file := o.lab.path(o.lab.raft + "/" + name)
		if text := o.read(file); waitMethod.MatchString(text) {
			o.texts[file] = waitMethod.ReplaceAllString(o.withNetwork(text), "$0 labnet.Waits($1);")
		}
	}
}

var daemonStart = regexp.MustCompile(`InitDaemon\(os\.Args\[1:\], (\w+)\.(\w+)\)`)

// replaceProcesses runs the servers of 2026 inside the test's process. For each program in main/, a
// generated file registers the function that starts its server.
func (o *overlay) replaceProcesses() {
	for _, name := range []string{"daemonclnt.go", "daemonsrv.go", "sockrpc/rpcclnt.go", "sockrpc/rpcsrv.go"} {
		o.texts[o.lab.path("tester1/"+name)] = ""
	}
	o.put("tester1/lab_daemon.go", "tester/daemon.go")
	o.put("tester1/sockrpc/lab_sockrpc.go", "sockrpc/sockrpc.go")
	set, programs := o.lab.parse("main")
	for _, program := range programs {
		file := set.Position(program.Pos()).Filename
		start := daemonStart.FindStringSubmatch(o.read(file))
		if start == nil {
			continue
		}
		name := strings.TrimSuffix(filepath.Base(file), ".go")
		for _, spec := range program.Imports {
			dir, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), o.lab.prefix+"/")
			if _, files := o.lab.parse(dir); ours && len(files) > 0 && files[0].Name.Name == start[1] {
				o.texts[o.lab.path(dir+"/lab_"+name+".go")] = fmt.Sprintf(
					"package %s\n\nimport labtester %q\n\nfunc init() { labtester.Programs[%q] = %s }\n",
					start[1], o.lab.prefix+"/tester1", name, start[2])
			}
		}
	}
}

func (o *overlay) file() string { return filepath.Join(o.work, "overlay.json") }

func (o *overlay) save() error {
	replace := map[string]string{}
	o.originals = map[string]string{}
	for file, text := range o.texts {
		if text == "" {
			replace[file] = ""
			continue
		}
		replace[file] = filepath.Join(o.work, fmt.Sprint(len(replace), "-", filepath.Base(file)))
		o.originals[filepath.Base(replace[file])] = file
		if err := os.WriteFile(replace[file], []byte(text), 0o600); err != nil {
			return err
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	return os.WriteFile(o.file(), text, 0o600)
}

// goCommand prepares a go command that sees the overlay.
func (o *overlay) goCommand(ctx context.Context, verb string, args ...string) *exec.Cmd {
	tags := "-tags=lab,faketime"
	if o.purpose == inRealTime {
		tags = "-tags=lab"
	}
	cmd := exec.CommandContext(ctx, "go", append([]string{verb, tags, "-overlay", o.file()}, args...)...)
	// With cgo, the runtime never notices that all goroutines wait. The student's GOFLAGS might write
	// to go.mod, or hide the paths of files.
	cmd.Dir, cmd.Env = o.lab.src, append(os.Environ(), "CGO_ENABLED=0", "GO111MODULE=on", "GOFLAGS=-trimpath=false", "PWD="+o.lab.src)
	return cmd
}

func (o *overlay) buildFlags(dir string) []string {
	if o.purpose != forDelve {
		return []string{"-ldflags=-s -w"}
	}
	flags := []string{"-ldflags=-compressdwarf=false"}
	for _, own := range joined(o.lab.ownDirs(), dir) {
		flags = append(flags, "-gcflags=./"+own+"=-N -l")
	}
	return flags
}

// build compiles the tests of one package, and returns the program's path.
func (o *overlay) build(ctx context.Context, dir string) (string, error) {
	program := filepath.Join(o.work, strings.ReplaceAll(dir, "/", "-")+".test")
	output, err := o.goCommand(ctx, "test", append(o.buildFlags(dir), "-c", "-vet=off", "-o", program, "./"+dir)...).CombinedOutput()
	if err != nil {
		return "", o.buildError(dir, output)
	}
	return program, nil
}

// buildError names the student's files. The compiler names their copies, in which the columns differ.
func (o *overlay) buildError(dir string, output []byte) error {
	copied := regexp.MustCompile(`\S*` + regexp.QuoteMeta(filepath.Base(o.work)) + `/(\S+\.go):(\d+):\d+`)
	text := copied.ReplaceAllStringFunc(strings.TrimSpace(string(output)), func(place string) string {
		match := copied.FindStringSubmatch(place)
		name, _ := o.lab.short(o.originals[match[1]])
		return name + ":" + match[2]
	})
	return errors.New(dir + " does not build:\n" + text)
}

// ---- page.go

// Puts a trace into raftarium.html, which is all of Raftarium in one file.

// In the lab.go of a release, this is raftarium.html with gzip and in base64. scripts/web fills it in.
const packedPage = ""

// This tag must match app/front_ends/web/page/page.html.
const traceTag = `<script type="application/gzip" id="trace">`

// pageFolders returns where raftarium.html may be: here, beside lab.go, or where Raftarium puts it.
func pageFolders() []string {
	_, source, _, _ := runtime.Caller(0)
	program, _ := os.Executable()
	beside := filepath.Dir(source)
	return []string{".", beside, filepath.Dir(program), filepath.Join(beside, "../../build/web"), filepath.Join(beside, "../.."),
		"/usr/local/share/raftarium", "/usr/share/raftarium"}
}

func findPage() (string, error) {
	if packedPage != "" {
		unpacked, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, strings.NewReader(packedPage)))
		if err != nil {
			return "", err
		}
		page, err := io.ReadAll(unpacked)
		return string(page), err
	}
	problem := errors.New("-page needs raftarium.html beside lab.go; Raftarium's releases have that file, and a lab.go with it inside")
	for _, folder := range pageFolders() {
		name := filepath.Join(folder, "raftarium.html")
		if page, err := os.ReadFile(name); err == nil && bytes.Contains(page, []byte(traceTag)) {
			return string(page), nil
		} else if err == nil {
			problem = fmt.Errorf("%s is too old for -page; replace it with the newest one", name)
		}
	}
	return "", problem
}

// pageWith returns the page with the trace inside. It opens under the given name.
func pageWith(page, name string, trace []byte) []byte {
	var packed bytes.Buffer
	writer := gzip.NewWriter(&packed)
	_, _ = writer.Write(trace) // writing to memory cannot fail
	_ = writer.Close()
	tag := fmt.Sprintf(`%s data-name="%s">`, strings.TrimSuffix(traceTag, ">"), html.EscapeString(name))
	return []byte(strings.Replace(page, traceTag, tag+base64.StdEncoding.EncodeToString(packed.Bytes()), 1))
}

// ---- places.go

// Turns what the run knows about a mistake into lines of the student's source.

// A clue points into the source. Its parts are tried from the top down.
type clue struct {
	lost     lostField // it was lost in a restart
	builds   string    // a pattern of fields; the line that gives one to a request is meant
	request  string    // the kind of that request
	counts   bool      // the comparison with half of the servers is meant
	applies  bool      // the sends to applyCh are meant
	reads    string    // a pattern of fields; the lines that read one are meant
	field    string    // a pattern of fields; the lines that write one are meant
	orElse   string    // the same, if the goroutine has not just written `field`
	ran      []*record // the sites that the goroutine has run, the latest last
	cuts     bool      // of those, one that shortens a slice is meant
	misses   bool      // a statement is missing beside that site, so a helper that does several things comes before its caller
	unsaved  bool      // that statement is persist(), which may be the job of the callers
	unshared bool      // that statement is a candidate's vote, which has no place in the helper that frees the vote
	answers  bool      // the code that gets the reply to the stack's call is meant

	// Only in TinyKV. If `at` belongs to a turn, tiny_places.go finds the lines among those that ran in it.
	fills  string // a pattern of fields; the line that gives one to the Ready is meant
	omits  string // a type of message; the reason why none was built is meant
	skips  bool   // the reason why `field` was not written is meant, even if it was written for another purpose
	beside *clue  // its first line is named, too

	guess   bool   // the run does not show that these lines are at fault
	handler string // a pattern of the function's plain name
	stack   []spot // otherwise, where the record was made. Without both, any function is meant
	exact   bool   // the stack's first line is meant, even in a wrapper

	at *record // where a debugger stops, unless a site in `ran` is meant
}

// noClue stands for all clues of a brief record.
var noClue clue

func lastPart(path string) string { return path[strings.LastIndex(path, ".")+1:] }

// A lostField says on which side of a restart a field was lost, as far as the run shows it.
type lostField int

const (
	notLost lostField = iota
	lostSomewhere
	notSaved
	notReadBack
)

// exactly returns a pattern for the last two names of a path. Assigning the outer struct also writes the field.
func exactly(path string) string {
	names := strings.Split(strings.ToLower(strings.ReplaceAll(path, "_", "")), ".")
	return "^(" + strings.Join(names[max(0, len(names)-2):], "|") + ")$"
}

func guessed(c clue) clue {
	c.guess = true
	return c
}

// A location is where a clue points.
type location struct {
	places []string
	guess  bool   // they were found by names in the source, or the run leaves a doubt
	basis  string // what they did in the run; only in TinyKV
}

// guessMark follows guessed lines wherever they are printed.
const guessMark = " (a guess)"

func listPlaces(places []string, guess bool) string {
	if guess && len(places) > 0 {
		return strings.Join(places, ", ") + guessMark
	}
	return strings.Join(places, ", ")
}

func (lab *folder) locate(c clue) (l location) {
	const most = 4
	if c.isAboutTurn() {
		l = lab.locateInTurn(c)
	} else {
		l = lab.source().locate(c)
	}
	l.places = joined(nil, l.places...)
	if l.places = l.places[:min(most, len(l.places))]; c.beside != nil {
		more := lab.locate(*c.beside).places
		l.places = joined(l.places, more[:min(1, len(more))]...)
	}
	l.guess = (l.guess || c.guess) && len(l.places) > 0
	return l
}

// locate calls each line a guess unless a record has it: as a write, on its stack, or as the handler of its request.
func (s source) locate(c clue) location {
	type finder struct {
		find  func(clue) []string
		guess bool
	}
	for _, f := range []finder{{s.aroundRestart, true}, {s.builders, true}, {s.counters, true}, {s.appliers, true}, {s.readers, true},
		{s.writers, false}, {s.replyReaders, true}, {s.assignments, true}} {
		if places := f.find(c); len(places) > 0 {
			return location{places: places, guess: f.guess}
		}
	}
	line := s.lineOf(c)
	if line == "" {
		return location{}
	}
	l := location{places: []string{line}, guess: c.handler != "" && (c.at == nil || c.at.Kind != "arrival") || c.handler == "" && c.field != ""}
	if c.exact = true; s.lab.tiny { // a short function may be more than a wrapper
		l.places = append(l.places, s.lineOf(c))
	}
	return l
}

// decidesNothing reports whether a function only does what its caller has decided, like a setter.
func decidesNothing(f *ast.FuncDecl) bool {
	return !contains(f, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.IfStmt:
			// A check that only panics or prints decides nothing.
			return contains(node.Body, func(inner ast.Node) bool {
				switch inner.(type) {
				case *ast.AssignStmt, *ast.IncDecStmt, *ast.ReturnStmt:
					return true
				}
				return false
			})
		case *ast.SwitchStmt, *ast.ForStmt, *ast.RangeStmt:
			return true
		}
		return false
	})
}

// placesIn returns the line of a site and that of its caller. The one that made the decision comes first.
func (s source) placesIn(stack []spot) (places []string) {
	var helpers []string
	for _, at := range stack {
		f := s.functionAt(at)
		switch {
		case f == nil:
		case len(places) == 0 && decidesNothing(f):
			helpers = append(helpers, s.placeAt(f, at))
		case len(places) == 0 || len(helpers) == 0 && len(places) == 1:
			places = append(places, s.placeAt(f, at))
		}
	}
	return append(places, helpers[:min(1, len(helpers))]...)
}

// saves reports whether a site only copies a field into what is saved.
func (s source) saves(one site) bool {
	f := s.functionAt(one.spot)
	return f != nil && (calls(f, "Encode") || strings.EqualFold(f.Name.Name, "persist"))
}

// lastWrite returns the site that wrote the field last in this run, or nil.
func (s source) lastWrite(c clue) *record {
	for _, pattern := range []string{c.field, c.orElse} {
		field := regexp.MustCompile(pattern)
		for _, mustCut := range []bool{c.cuts, false} {
			for i := len(c.ran) - 1; i >= 0 && pattern != ""; i-- {
				one := s.lab.sites[c.ran[i].ID]
				if slices.ContainsFunc(one.fields, field.MatchString) && (one.cuts || !mustCut) && !s.saves(one) && (!one.ofMessage || pattern == grantedField) {
					return c.ran[i]
				}
			}
		}
	}
	return nil
}

func (s source) writers(c clue) []string {
	r := s.lastWrite(c)
	if r == nil {
		return nil
	}
	for _, at := range r.Stack {
		f := s.functionAt(at)
		if f == nil || !c.misses {
			break
		}
		if c.unsaved && (!hasRaft(f) || decidesNothing(f) && s.callersSave(f)) {
			continue
		}
		if c.unshared && s.callersOf(f) > 1 && len(s.assignmentsIn(f, clue{field: voteField})) > 0 {
			continue
		}
		if !decidesNothing(f) || len(f.Body.List) > 2 || len(s.fieldsSetIn(f)) > 1 {
			return append([]string{s.placeAt(f, at)}, s.placesIn(r.Stack)...)
		}
	}
	return s.placesIn(r.Stack)
}

func (s source) callersOf(helper *ast.FuncDecl) (count int) {
	for _, f := range s.functions {
		if calls(f, helper.Name.Name) {
			count++
		}
	}
	return count
}

func (s source) fieldsSetIn(f *ast.FuncDecl) (fields []string) {
	for _, one := range s.lab.sites {
		if s.functionAt(one.spot) == f {
			fields = joined(fields, one.fields...)
		}
	}
	return fields
}

// nearby visits the clue's functions, then those that they call, then the callers of a stack's function,
// and so on, until `search` has found something. Without a function, it visits all but the handlers.
func (s source) nearby(c clue, search func(*ast.FuncDecl) []string) (places []string) {
	first := s.functionOf(c)
	if first == nil {
		var ofSnapshots []string // these set the same fields, but seldom wrongly
		for _, f := range s.functions {
			switch {
			case c.handler != "" || c.stack != nil || isHandler(f) || f.Name.Name == "Make" || calls(f, "Decode"):
			case strings.Contains(plain(f.Name.Name), "snap"):
				ofSnapshots = append(ofSnapshots, search(f)...)
			default:
				places = append(places, search(f)...)
			}
		}
		return append(places, ofSnapshots...)
	}
	seen := []*ast.FuncDecl{first}
	places = search(first)
	for _, other := range s.functions {
		if c.handler != "" && len(places) == 0 && regexp.MustCompile(c.handler).MatchString(plain(other.Name.Name)) && other != first {
			seen, places = append(seen, other), search(other)
		}
	}
	for i := 0; i < len(seen) && len(places) == 0; i++ {
		for _, down := range []bool{true, false} {
			for _, other := range s.functions {
				near := down && calls(seen[i], other.Name.Name) || !down && c.handler == "" && len(places) == 0 && calls(other, seen[i].Name.Name)
				if near && !slices.Contains(seen, other) {
					seen, places = append(seen, other), append(places, search(other)...)
				}
			}
		}
	}
	return places
}

// assignments returns the lines that may have written the field.
func (s source) assignments(c clue) []string {
	if c.field == "" {
		return nil
	}
	return s.nearby(c, func(f *ast.FuncDecl) []string {
		places := s.assignmentsIn(f, c)
		// A helper that also serves Snapshot does what the handler has decided.
		if c.handler == snapshotHandler && len(places) > 0 && s.callersOf(f) > 1 {
			if call := firstCall(s.functionOf(c), f.Name.Name); call != nil {
				return append([]string{s.placeIn(s.functionOf(c), call.Pos())}, places...)
			}
		}
		return places
	})
}

func (s source) assignmentsIn(f *ast.FuncDecl, c clue) (places []string) {
	field := regexp.MustCompile(c.field)
	for _, one := range s.lab.sites {
		if s.functionAt(one.spot) != f || !slices.ContainsFunc(one.fields, field.MatchString) {
			continue
		}
		if places = append(places, s.placeAt(f, one.spot)); c.cuts && one.cuts {
			places = slices.Insert(places, 0, s.placeAt(f, one.spot))
		}
	}
	return places
}

var printName = regexp.MustCompile(`(?i)print|debug|^log|(info|warn|error|fatal|panic|trace)f?$`)

func isField(node ast.Node, name *regexp.Regexp) bool {
	field, ok := node.(*ast.SelectorExpr)
	return ok && name.MatchString(plain(field.Sel.Name))
}

// readers returns the lines that test such a field. A function that gets the field's value comes before its caller.
func (s source) readers(c clue) []string {
	if c.reads == "" {
		return nil
	}
	name := regexp.MustCompile(c.reads)
	is := func(e ast.Expr) bool { return isField(e, name) }
	return s.nearby(c, func(f *ast.FuncDecl) (places []string) {
		ast.Inspect(f, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.BinaryExpr:
				if is(node.X) || is(node.Y) {
					places = append(places, s.placeIn(f, node.Pos()))
				}
			case *ast.UnaryExpr:
				if node.Op == token.NOT && is(node.X) {
					places = append(places, s.placeIn(f, node.Pos()))
				}
			case *ast.IfStmt:
				if is(node.Cond) {
					places = append(places, s.placeIn(f, node.Pos()))
				}
			case *ast.CallExpr:
				if other := s.named(lastName(node.Fun)); other != nil && slices.ContainsFunc(node.Args, is) && !printName.MatchString(other.Name.Name) {
					places = append(places, s.placeIn(other, other.Pos()), s.placeIn(f, node.Pos()))
				}
			}
			return true
		})
		return places
	})
}

// lineOf returns the place itself. It looks past a wrapper, such as the skeleton's sendRequestVote.
func (s source) lineOf(c clue) string {
	c = s.unwrapped(c)
	switch f := s.functionOf(c); {
	case f == nil:
		return ""
	case c.handler != "":
		return s.placeIn(f, f.Pos())
	default:
		return s.placeAt(f, c.stack[0])
	}
}

func isSwitch(statement ast.Stmt) bool {
	_, is := statement.(*ast.SwitchStmt)
	return is
}

// unwrapped also skips the course's functions.
func (s source) unwrapped(c clue) clue {
	const longestWrapper = 2
	for len(c.stack) > 1 && s.functionAt(c.stack[0]) == nil {
		c.stack = c.stack[1:]
	}
	if len(c.stack) > 1 && s.functionAt(c.stack[1]) != nil && !c.exact {
		if f := s.functionAt(c.stack[0]); f != nil && (len(f.Body.List) <= longestWrapper && !slices.ContainsFunc(f.Body.List, isSwitch) || calls(f, "Call") && decidesNothing(f) && f.Type.Results != nil) {
			c.stack = c.stack[1:]
		}
	}
	return c
}

// ---- places_of_messages.go

// Finds the lines that build a request, read a reply, count votes, or send to applyCh.

var (
	replyName    = regexp.MustCompile(`(?i)repl(y|ies)|resp|result|^res$|^rep$`)
	majorityName = regexp.MustCompile(`(?i)major|quorum|half`)
	requestTypes = map[string]string{"vote": "vote", "append": "append|beat", "heartbeat": "beat", "snapshot": "snap"}
)

// builders returns the lines that give the field to a request of this kind.
func (s source) builders(c clue) []string {
	if c.builds == "" {
		return nil
	}
	field, kind := regexp.MustCompile(c.builds), regexp.MustCompile("(?i)"+requestTypes[c.request])
	return s.nearby(s.unwrapped(c), func(f *ast.FuncDecl) (places []string) {
		var whole []string // requests whose fields have no names, or are set later
		ast.Inspect(f, func(node ast.Node) bool {
			literal, ok := node.(*ast.CompositeLit)
			if !ok || !kind.MatchString(lastName(literal.Type)) || replyName.MatchString(lastName(literal.Type)) {
				return true
			}
			whole = append(whole, s.placeIn(f, literal.Pos()))
			for _, element := range literal.Elts {
				if pair, ok := element.(*ast.KeyValueExpr); ok && field.MatchString(plain(lastName(pair.Key))) {
					places = append(places, s.placeIn(f, pair.Pos()))
				}
			}
			return true
		})
		for _, one := range s.lab.sites {
			if one.ofMessage && !isHandler(f) && slices.ContainsFunc(one.fields, field.MatchString) && s.functionAt(one.spot) == f {
				places = append(places, s.placeAt(f, one.spot))
			}
		}
		if len(places) == 0 {
			places = whole
		}
		slices.Reverse(places) // the last one is nearest to the call
		return places
	})
}

// replyReaders returns the function that the caller hands its reply to, or else the call.
func (s source) replyReaders(c clue) []string {
	c = s.unwrapped(c)
	f := s.functionOf(c)
	if !c.answers || f == nil {
		return nil
	}
	isReply := func(e ast.Expr) bool {
		if pointer, ok := e.(*ast.UnaryExpr); ok {
			e = pointer.X
		} else if value, ok := e.(*ast.StarExpr); ok {
			e = value.X
		}
		name, ok := e.(*ast.Ident)
		return ok && replyName.MatchString(name.Name)
	}
	next := firstNode(f, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		return ok && s.set.Position(call.Pos()).Line > c.stack[0].line && slices.ContainsFunc(call.Args, isReply) && !printName.MatchString(lastName(call.Fun))
	})
	place := s.placeAt(f, c.stack[0])
	if next != nil {
		if other := s.named(lastName(next.(*ast.CallExpr).Fun)); other != nil && !calls(other, "Call") {
			f, place = other, s.placeIn(other, other.Pos())
		}
	}
	if c.field == "" {
		return []string{place}
	}
	return append(s.assignmentsIn(f, c), place)
}

func namesMajority(node ast.Node) bool {
	isTwo := func(e ast.Expr) bool {
		number, ok := e.(*ast.BasicLit)
		return ok && number.Value == "2"
	}
	switch node := node.(type) {
	case *ast.Ident:
		return majorityName.MatchString(node.Name)
	case *ast.BinaryExpr:
		return (node.Op == token.QUO || node.Op == token.MUL) && (isTwo(node.X) || isTwo(node.Y))
	}
	return false
}

// counters returns the lines that compare a number with half of the servers. Those for the commit are left out.
func (s source) counters(c clue) []string {
	if !c.counts {
		return nil
	}
	match := regexp.MustCompile("^match")
	return s.nearby(s.unwrapped(c), func(f *ast.FuncDecl) (places []string) {
		if firstUse(f, match) != nil && !contains(f, func(node ast.Node) bool {
			name, ok := node.(*ast.Ident)
			return ok && strings.Contains(strings.ToLower(name.Name), "vote")
		}) {
			return nil
		}
		ast.Inspect(f, func(node ast.Node) bool {
			if test, ok := node.(*ast.BinaryExpr); ok && test.Op.Precedence() == token.EQL.Precedence() && contains(test, namesMajority) {
				places = append(places, s.placeIn(f, test.Pos()))
			}
			return true
		})
		return places
	})
}

func (s source) appliers(c clue) []string {
	if !c.applies {
		return nil
	}
	return append(s.writers(c), s.lab.sendsToApplyChannel()...)
}

// sendsToApplyChannel returns the sends of entries before those of snapshots. One in a goroutine of its own comes first.
func (lab *folder) sendsToApplyChannel() []string {
	var unordered, entries, others []string
	s := lab.source()
	for _, f := range s.functions {
		var goEnd token.Pos
		ast.Inspect(f, func(node ast.Node) bool {
			if _, starts := node.(*ast.GoStmt); starts {
				goEnd = node.End()
			}
			send, ok := node.(*ast.SendStmt)
			switch {
			case !ok || !strings.Contains(strings.ToLower(lastName(send.Chan)), "apply"):
			case strings.Contains(plain(f.Name.Name), "snap") || isSignal(send.Value):
				others = append(others, s.placeIn(f, send.Pos()))
			case send.Pos() < goEnd:
				unordered = append(unordered, s.placeIn(f, send.Pos()))
			default:
				entries = append(entries, s.placeIn(f, send.Pos()))
			}
			return true
		})
	}
	return slices.Concat(unordered, entries, others)
}

// isSignal reports whether a sent value only wakes another goroutine.
func isSignal(value ast.Expr) bool {
	switch value := value.(type) {
	case *ast.CompositeLit:
		return len(value.Elts) == 0
	case *ast.BasicLit:
		return true
	}
	return lastName(value) == "true"
}

// ---- places_of_restarts.go

// Finds the lines that save a field and read it back, and the function that should have called persist.

// firstUse returns where a function first names such a field, except to print it.
func firstUse(f *ast.FuncDecl, name *regexp.Regexp) (found ast.Node) {
	ast.Inspect(f, func(node ast.Node) bool {
		if found == nil && isField(node, name) {
			found = node
		}
		switch node := node.(type) {
		case *ast.CallExpr:
			if method, ok := node.Fun.(*ast.SelectorExpr); ok && found == nil && isField(method.X, name) {
				found = method.X
			}
			return !printName.MatchString(lastName(node.Fun))
		case *ast.SelectorExpr:
			return !isField(node.X, name) // that is another field of the same struct
		}
		return found == nil
	})
	return found
}

// undoesReading reports whether a site comes after the call that reads the disk.
func (s source) undoesReading(one site) bool {
	f, reader := s.functionAt(one.spot), s.first(func(f *ast.FuncDecl) bool { return calls(f, "Decode") })
	if f == nil || reader == nil {
		return false
	}
	call := firstCall(f, reader.Name.Name)
	return call != nil && s.set.Position(call.Pos()).Line < one.line
}

// aroundRestart returns the lines that save a field and read it back. The side that has lost it comes first.
func (s source) aroundRestart(c clue) []string {
	if c.lost == notLost {
		return nil
	}
	name := regexp.MustCompile(c.field)
	// side returns where the first function that calls `method` names the field, or else that call.
	side := func(method string) (places []string, names bool) {
		for _, f := range s.functions {
			if at := firstCall(f, method); at != nil && len(places) == 0 {
				if field := firstUse(f, name); field != nil {
					at, names = field, true
				}
				places = []string{s.placeIn(f, at.Pos())}
			}
		}
		return places, names
	}
	saving, saves := side("Encode")
	reading, reads := side("Decode")
	if line := s.lineOf(c); line != "" {
		saving = append(saving, line)
	}
	if c.orElse != "" && !reads { // it belongs beside the line that restores a similar field
		return append(s.writers(clue{field: c.orElse, ran: c.ran, misses: true}), reading...)
	}
	// The last write before the start is to blame if the reader names the field: it may undo the reading.
	if last := s.lastWrite(c); last != nil && reads && (c.lost == notReadBack || saves) && s.undoesReading(s.lab.sites[last.ID]) {
		return slices.Concat(s.placesIn(last.Stack), reading, saving)
	}
	if c.lost == notReadBack || c.lost == lostSomewhere && saves {
		return append(reading, saving...)
	}
	return append(saving, reading...)
}

// hasRaft reports whether a function could call persist. A method of the log cannot.
func hasRaft(f *ast.FuncDecl) bool {
	isRaft := func(node ast.Node) bool {
		name, ok := node.(*ast.Ident)
		return ok && name.Name == "Raft"
	}
	return f.Recv != nil && contains(f.Recv, isRaft) || contains(f.Type, isRaft)
}

// callersSave reports whether some caller of a helper calls persist right after it.
func (s source) callersSave(helper *ast.FuncDecl) bool {
	const mostLines = 2
	return slices.ContainsFunc(s.functions, func(f *ast.FuncDecl) bool {
		called := -mostLines
		return contains(f, func(node ast.Node) bool {
			call, isCall := node.(*ast.CallExpr)
			if isCall && lastName(call.Fun) == helper.Name.Name {
				called = s.set.Position(call.Pos()).Line
			}
			return isCall && strings.HasPrefix(plain(lastName(call.Fun)), "persist") && s.set.Position(call.Pos()).Line-called <= mostLines
		})
	})
}

// ---- play.go

// A player plays one test. Each run is a process of its own.
type player struct {
	options
	lab     *folder
	suite   suite
	test    string
	program string
	work    string
	tally   *tally

	otherSeeds []int // the failures that were reported after the first
}

// How much of a run is recorded. These are the values of LAB_RECORD.
const (
	unrecorded = ""
	brief      = "brief"
	detailed   = "detailed"
)

type result struct {
	seed      int
	failed    bool
	symptom   string        // if it failed: see symptomOf
	spins     bool          // the clock stood still
	tooLarge  bool          // it was ended for its memory
	elapsed   time.Duration // on the test's clock
	prints    []printed
	records   []record   // only if the run was recorded
	retelling *retelling // likewise
	diagnosis diagnosis  // only if it failed, and the record is detailed
}

func (p *player) environment(seed int, recording, dir string) []string {
	// The testers of 2025 and later would write pictures of a failed run.
	env := append(os.Environ(), "LAB_LIMIT="+p.limit.String(), "VIS_ENABLE=never", "GOTRACEBACK=single", "LAB_SEED=", "LAB_HOLD=", "LAB_STOP=",
		"LAB_RECORD="+recording, "TMPDIR="+dir) // TinyKV's temporary folders get their names from the seed
	if seed%2 == 0 && !p.real && !p.testsOnly {
		env = append(env, "LAB_HOLD=1")
	}
	if p.lab.tiny && splitTest.MatchString(p.test) {
		env = append(env, "LAB_FAST=1")
	}
	// A goroutine's labels hold its LabLife. Go 1.27 would read them as texts for each stack trace, and crash.
	const noLabels = "tracebacklabels=0"
	if p.real {
		env = append(env, "GODEBUG="+strings.TrimPrefix(os.Getenv("GODEBUG")+","+noLabels, ","))
	} else {
		// The memory limit matters only if the clock stands still, so that the run never collects its garbage.
		env = append(env, fmt.Sprint("LAB_SEED=", seed), "GOMAXPROCS=1", "GOGC=off", fmt.Sprint("GOMEMLIMIT=", memory.garbage),
			"GODEBUG=asyncpreemptoff=1,gcstoptheworld=1,"+noLabels)
	}
	return env
}

// newRunFiles makes an empty folder, because some solutions write logs where they are started, and a file for the records.
func (p *player) newRunFiles() (dir string, records *os.File, remove func(), err error) {
	if dir, err = os.MkdirTemp(p.work, "run"); err != nil {
		return "", nil, nil, err
	}
	records, err = os.Create(dir + ".records")
	return dir, records, func() {
		records.Close()
		os.Remove(dir + ".records")
		os.RemoveAll(dir)
	}, err
}

func (p *player) testArguments() []string {
	return []string{"-test.run", "^" + p.test + "$", "-test.timeout", "0", "-test.v"}
}

func (p *player) play(ctx context.Context, seed int, recording string) (result, error) {
	r := result{seed: seed}
	dir, records, remove, err := p.newRunFiles()
	if err != nil {
		return r, err
	}
	defer remove()
	beats, beatEnd, err := os.Pipe()
	if err != nil {
		return r, err
	}
	defer beats.Close()
	var output tail
	cmd := exec.CommandContext(ctx, p.program, p.testArguments()...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = dir, p.environment(seed, recording, dir), &output, &output
	cmd.ExtraFiles = []*os.File{beatEnd, records}
	err = cmd.Start()
	beatEnd.Close()
	if err != nil {
		return r, err
	}
	killed := watchMemory(cmd.Process)
	r.elapsed, r.spins = p.followClock(beats, cmd.Process)
	r.failed = cmd.Wait() != nil
	// Ctrl+C reaches the run, too, and may end it before this program has noticed.
	if status, ok := cmd.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() && status.Signal() == syscall.SIGINT {
		time.Sleep(200 * time.Millisecond)
	}
	if r.tooLarge = killed(); ctx.Err() != nil {
		return result{seed: seed}, ctx.Err()
	}
	r.prints = splitPrints(output.kept)
	switch {
	case recording == unrecorded || recording == brief && r.failed: // a brief record of a failed run may lack its end
	case !fitsMemory(records):
		r.retelling = &retelling{detailed: true, unread: "its record does not fit into the memory"}
	default:
		r.records, err = readRecords(records.Name())
		p.retell(&r, recording == detailed)
	}
	if r.failed {
		r.symptom = p.symptomOf(r)
	}
	return r, err
}

// retell applies the rules. If they fail on some unusual code, the tests' own results still count.
func (p *player) retell(r *result, detailed bool) {
	defer func() {
		if problem := recover(); problem != nil {
			r.retelling = &retelling{detailed: true, unread: fmt.Sprintf("lab.go has failed to read it (%v); please report this", problem)}
			r.diagnosis = diagnosis{}
		}
	}()
	r.dropSurvivedPanics(p.lab)
	if r.retelling = p.lab.interpret(r.records, detailed); detailed {
		p.mark(r)
	}
}

// followClock reads the run's reports of its time until the run ends. If they stop coming, it asks
// the run for its stacks, which also ends it.
func (p *player) followClock(beats *os.File, process *os.Process) (elapsed time.Duration, spins bool) {
	fresh := silence{proc: fmt.Sprint("/proc/", process.Pid)}
	quiet, slice := fresh, max(p.patience/10, time.Millisecond)
	for reader := bufio.NewReader(beats); ; {
		_ = beats.SetReadDeadline(time.Now().Add(slice))
		// Peek loses nothing if the deadline comes. A report is written in one piece.
		if _, err := reader.Peek(1); err == nil {
			_ = beats.SetReadDeadline(time.Time{})
			line, _ := reader.ReadString('\n')
			nanoseconds, _ := strconv.ParseInt(strings.TrimSpace(line), 10, 64)
			elapsed, quiet = time.Duration(nanoseconds), fresh
			continue
		} else if !os.IsTimeout(err) {
			return elapsed, spins
		}
		switch quiet.add(slice); {
		case quiet.length < p.patience:
		case spins:
			_ = process.Kill()
		default:
			spins, quiet = true, fresh
			quiet.askForStacks(process)
		}
	}
}

// ---- prints.go

// Splits a run's output into lines, each with its time on the test's clock.

type printed struct {
	at        time.Duration // on the test's clock; 0 in real time
	text      string        // one line
	continues bool          // the same write has printed the line before it; false in real time
}

// A tail keeps the end of what is written. A loop may print without end.
type tail struct{ kept []byte }

func (t *tail) Write(b []byte) (int, error) {
	if least := memory.prints; len(t.kept) > 2*least {
		t.kept = append(t.kept[:0], t.kept[len(t.kept)-least:]...)
	}
	t.kept = append(t.kept, b...)
	return len(b), nil
}

// In fake time, Go puts a header before each write: this mark, the time in 8 bytes, and the length in 4.
const printMark, printHeaderSize = "\x00\x00PB", 16

// A printReader takes the output in pieces of any size, and hands on each whole line.
type printReader struct {
	each       func(printed)
	header     []byte // what may be the beginning of a header
	left       int    // bytes of the current write
	begin, now uint64
	line       []byte
	lineAt     time.Duration
	continues  bool
}

func (p *printReader) Write(output []byte) (int, error) {
	for _, c := range output {
		if p.left > 0 {
			p.left--
			p.addText(c)
			continue
		}
		p.header = append(p.header, c)
		for !bytes.HasPrefix([]byte(printMark), p.header[:min(len(p.header), len(printMark))]) {
			p.addText(p.header[0])
			p.header = append(p.header[:0], p.header[1:]...)
		}
		if len(p.header) < printHeaderSize {
			continue
		}
		if p.now = binary.BigEndian.Uint64(p.header[4:]); p.begin == 0 {
			p.begin = p.now
		}
		p.left, p.header = int(binary.BigEndian.Uint32(p.header[12:])), p.header[:0]
	}
	return len(output), nil
}

func (p *printReader) addText(c byte) {
	if len(p.line) == 0 {
		p.lineAt = time.Duration(p.now - p.begin)
	}
	if c != '\n' {
		p.line = append(p.line, c)
		return
	}
	p.each(printed{p.lineAt, string(p.line), p.continues})
	p.line, p.continues = p.line[:0], p.left > 0
}

func splitPrints(output []byte) (prints []printed) {
	reader := printReader{each: func(line printed) { prints = append(prints, line) }}
	if _, _ = reader.Write(output); len(reader.line) > 0 {
		reader.addText('\n')
	}
	return prints
}

func (p *player) printLine(out *console, line printed) {
	if p.real {
		out.line("%s", line.text)
	} else {
		out.line("%11.6f  %s", line.at.Seconds(), line.text)
	}
}

// ---- records.go

// What inside/labrpc/record.go has recorded, sorted by cluster, server and message.

type entry struct {
	Term    int
	Index   int // unknown in a record, if the student's entries do not store their index
	Command string
}

// A record is one thing that happened. Its kind is one of:
//
//	network, cleanup    the test builds a network, or is done with it
//	start, state, save  a Raft starts, releases its lock, or saves; Fields are the Raft's
//	call, reply         it sends a request or a reply; Fields are those of the message
//	arrival             a request reaches its handler
//	return, loss        Call returns true, or false
//	apply               the service takes an ApplyMsg; Fields are those of the ApplyMsg
//	crash               the test kills the server
//	links               the test changes the servers that it cannot reach
//	wait                the test waits for agreement on a command, or for a leader
//	ran                 a statement that changes a field runs; ID is its site
//	stuck, released     its lock has been held for a second, or is free again
//	exit, limit, panic  the program exits, has run out of time, or panics
//
// tiny_retelling.go has the kinds of TinyKV.
type record struct {
	Time      int64 // nanoseconds since the test began
	Kind      string
	Server    string
	Held      bool // some goroutine held the Raft's lock
	Fields    numbers
	Log       string  // the path of the slice of entries, if there is one
	Count     int     // the length of that slice
	Kept      int     // state: how many entries are unchanged
	Entries   []entry // state: those after the kept ones; call: in a brief record, only the last
	Peers     int
	ID        int // of the message; for stuck, of the goroutine; for save, a hash of the bytes
	To        string
	Method    string
	Text      string // a command, or stacks
	Stack     []spot // innermost first; only in a detailed record
	List      []int  // links: the servers
	Goroutine int
	Snapshot  int // save: 0 without a snapshot; in a detailed record, a hash of its bytes
	// In a build for Delve: how many statements have run, and which of them has led to this record (or 0).
	Steps, Step int

	node  int       // the server's number
	whole []entry   // start and state: the whole slice
	rpc   *message  // for all kinds that have a message's id
	turn  *peerTurn // TinyKV: the turn in which it was made, or nil
}

var numberedName = regexp.MustCompile(`^(.*?)-?(\d{1,3})$`)

// splitName takes "server-100-2" or "2" apart. The number is -1 if there is none.
func splitName(name string) (group string, number int) {
	match := numberedName.FindStringSubmatch(name)
	if match == nil {
		return name, -1
	}
	number, _ = strconv.Atoi(match[2])
	return match[1], number
}

// serverName returns "server 2", with its group in the sharded labs.
func serverName(name string) string {
	group, number := splitName(name)
	switch group = strings.TrimPrefix(group, "server-"); {
	case number < 0:
		return "your code"
	case group == "" || group == "0":
		return fmt.Sprint("server ", number)
	}
	return fmt.Sprintf("server %d of group %s", number, group)
}

// A cluster is one group of Rafts on one network.
type cluster struct {
	group    string
	records  []*record
	messages []*message
	origin   origin
	end      int64 // when the test was done with it
}

func clustersOf(records []record) (clusters []*cluster) {
	var current []*cluster
	type name struct {
		group string
		node  int
	}
	names, messages := map[string]name{}, map[int]*message{}
	for i := range records {
		r := &records[i]
		for _, c := range current {
			if c.end = r.Time; r.Kind == "wait" || r.Kind == "ran" {
				c.records = append(c.records, r)
			}
		}
		if r.Kind == "network" || r.Kind == "cleanup" {
			for _, c := range current {
				c.dropShutdown()
			}
			current = nil
		}
		if _, known := names[r.Server]; !known {
			group, node := splitName(r.Server)
			names[r.Server] = name{group, node}
		}
		group := names[r.Server].group
		if r.node = names[r.Server].node; r.node < 0 || r.Kind == "exit" || r.Kind == "stuck" || r.Kind == "released" {
			continue
		}
		var c *cluster
		for _, one := range current {
			if one.group == group {
				c = one
			}
		}
		if c == nil && r.Kind != "start" {
			continue // the test is over
		}
		if c == nil {
			c = &cluster{group: group}
			current, clusters = append(current, c), append(clusters, c)
		}
		switch r.Kind {
		case "call":
			r.rpc = &message{call: r}
			messages[r.ID], c.messages = r.rpc, append(c.messages, r.rpc)
		case "arrival", "reply", "return", "loss":
			if r.rpc = messages[r.ID]; r.rpc == nil {
				continue
			}
			r.rpc.lost = r.rpc.lost || r.Kind == "loss"
			switch r.Kind {
			case "arrival":
				r.rpc.arrival = r
			case "reply":
				r.rpc.reply = r
			case "return":
				r.rpc.back = r
			}
		}
		c.records = append(c.records, r)
	}
	for _, c := range clusters {
		c.moveOrigin()
		c.completeLogs()
	}
	return clusters
}

// completeLogs gives each state its whole slice. States share their entries as long as the log only grows.
func (c *cluster) completeLogs() {
	logs := map[int][]entry{}
	for _, r := range c.records {
		if !isState(r) {
			continue
		}
		if r.whole = logs[r.node]; r.Kept < len(r.whole) {
			r.whole = r.whole[:r.Kept:r.Kept]
		}
		r.whole = append(r.whole, r.Entries...)
		logs[r.node] = r.whole
	}
}

// ---- replies.go

// The rules for what a leader may conclude from a reply. A matchIndex must rest on
// replies of the current term.

var matchName = regexp.MustCompile(`^match(ed)?(index|idx|indexes|indices|indexs)?\[\d+\]$`)

type replies struct {
	elections map[int]*election // by candidate
	confirmed map[[3]int]int    // by leader, term and follower: the highest index that a reply has confirmed
	answered  map[int]*message  // by goroutine: the request whose reply it has last received
	retrying  map[int]bool      // by goroutine: its last call has failed
	// A field counts as matchIndex only if a fair share of its new values are confirmed indexes.
	agreeing, disagreeing int
	wrongMatch            *mistake

	raised        map[link]entry // the last matchIndex that a leader has set, with its own term
	outlived      *mistake       // the first one that a later term still has
	resetsMatches bool           // some election has changed one
	nextSet       []*record      // the first site that set a nextIndex after the latest election
}

func newReplies() replies {
	return replies{elections: map[int]*election{}, confirmed: map[[3]int]int{}, answered: map[int]*message{},
		retrying: map[int]bool{}, raised: map[link]entry{}}
}

func (t *teller) noteReply(s *server, m *message) {
	t.answered[t.now.Goroutine] = m
	t.noteReplyTerm(s, m)
	t.noteSnapshotReply(s, m)
	if m.kind == "vote" {
		t.noteVoteReply(s, m)
	} else if m.granted != 0 && m.index != unknown {
		way := [3]int{s.number, m.term, m.to}
		t.confirmed[way] = max(t.confirmed[way], m.index+m.call.Count)
	}
}

// confirmations counts the followers that have confirmed an entry to this leader.
func (t *teller) confirmations(s *server, index int) (count int) {
	for follower := 0; follower < t.peers; follower++ {
		if follower != s.number && t.confirmed[[3]int{s.number, s.term, follower}] >= index {
			count++
		}
	}
	return count
}

// checkFirstMatch is called for each request of a leader, and looks at the first one to each follower.
func (t *teller) checkFirstMatch(s *server, m *message) {
	if m.call.Held || !t.hasOldMatch(s, m.to) {
		return
	}
	where := clue{field: "^next", ran: t.nextSet, misses: true, stack: m.call.Stack}
	if t.nextSet == nil && s.elected != nil {
		where = countingClue(s.elected, t.now)
	}
	t.checkOutlivedMatch(s, m.to, s.state.Fields.get(t.match[m.to]), where)
}

func (t *teller) hasOldMatch(s *server, follower int) bool {
	old := t.raised[link{s.number, follower}]
	return old.Index != 0 && old.Term != s.term
}

// checkOutlivedMatch takes a new leader's matchIndex. REQUIRES: hasOldMatch.
func (t *teller) checkOutlivedMatch(s *server, follower, index int, where clue) {
	old := t.raised[link{s.number, follower}]
	delete(t.raised, link{s.number, follower})
	switch {
	case index != old.Index:
		t.resetsMatches = true
	// Some leaders begin with one of these values, where the paper has 0.
	case index != s.log.base && index != s.commit && index != s.log.last():
		s.oldMatch = t.mistakeNow(noMajority, where, "%s is elected in term %d, and still has the matchIndex %d for %s from term %d; a new "+
			"leader sets every matchIndex to 0 (figure 2)", s.name, s.term, index, t.nameOf(follower), old.Term)
		t.outlived = cmp.Or(t.outlived, s.oldMatch)
	}
}

func (t *teller) judgeOutlivedMatch() {
	if t.outlived != nil && !t.resetsMatches {
		t.keepRisk(t.outlived)
	}
}

// checkMatches looks at each matchIndex that a leader has raised.
func (t *teller) checkMatches(s *server, r *record) {
	if s.role != "leader" || t.termIn(r) != s.term || t.termIn(s.state) != s.term {
		return
	}
	for follower, path := range t.match[:min(t.peers, len(t.match))] {
		index, confirmed := r.Fields.get(path), t.confirmed[[3]int{s.number, s.term, follower}]
		if follower != s.number && index != s.state.Fields.get(path) {
			t.raised[link{s.number, follower}] = entry{Term: s.term, Index: max(0, index)}
		}
		if follower == s.number || index <= s.state.Fields.get(path) || index <= 0 {
			continue
		}
		if index <= confirmed {
			t.agreeing++
			if m := t.answered[r.Goroutine]; m != nil && m.wrong != nil && m.to == follower && index == m.index+m.call.Count {
				t.wrongMatch = cmp.Or(t.wrongMatch, m.wrong)
			}
			continue
		}
		t.disagreeing++
		if t.wrongMatch == nil && index > s.commit {
			term := s.term
			if m := t.answered[r.Goroutine]; m != nil && m.to == follower && m.granted != 0 {
				term = m.term
			}
			t.wrongMatch = t.blameMatch(s, follower, index, term, t.clueAt(r, "^match"))
		}
	}
}

var nextName = regexp.MustCompile(`^next(index|idx|indexes|indices)?\[\d+\]$`)

// checkNext notes a nextIndex that points outside the leader's log. Only a detailed record has those.
func (t *teller) checkNext(s *server, r *record) {
	old, paths := s.oddNext, matching(r.Fields, nextName)
	if s.oddNext = nil; s.role != "leader" || t.log == nil || t.origin.indexes != 0 {
		return
	}
	for follower, path := range paths[:min(t.peers, len(paths))] {
		switch next := r.Fields.get(path); {
		case follower == s.number || next == unknown || next >= 1 && next <= s.log.last()+1:
		case next == s.state.Fields.get(path):
			s.oddNext = cmp.Or(s.oddNext, old)
		default:
			s.oddNext = t.mistakeNow(wrongLog, t.clueAt(r, "^next"), "%s sets the nextIndex of server %d to %d, outside its log, which ends at entry %d; "+
				"take the value from the request, since replies may be late or repeated (figure 2)", s.name, follower, next, s.log.last())
		}
	}
}

// blameMatch takes the term of the reply that has raised a matchIndex. It returns nil if the value does no harm.
func (t *teller) blameMatch(s *server, follower, index, term int, where clue) *mistake {
	if term < s.term {
		return t.mistakeNow(lateReply, where, "%s leads term %d, and sets the matchIndex of %s to %d after a reply of term %d; ignore a "+
			"reply to a request of an older term (§5.1)", s.name, s.term, t.nameOf(follower), index, term)
	}
	other := t.servers[follower]
	if e, held := s.log.at(index); !held || e.Term != s.term || other == nil || other.log.covers(index, e.Term) {
		return nil
	}
	return t.mistakeNow(noMajority, where, "%s sets the matchIndex of %s to %d, but that server lacks the entry; take the value from the "+
		"request: prevLogIndex + len(entries) (figure 2)", s.name, t.nameOf(follower), index)
}

// judgeMatches is called at the end. It reports whether the field is a matchIndex.
func (t *teller) judgeMatches() bool {
	if len(t.match) == 0 || t.disagreeing > 10*t.agreeing {
		return false
	}
	t.judgeOutlivedMatch()
	// One step may set the matchIndex and commit. Then the first is the cause.
	if m := t.wrongMatch; m != nil && (t.mistake == nil || m.time <= t.mistake.time) {
		t.mistake, m.gravity = m, harm
	}
	return true
}

// matchPaths returns the path of each server's matchIndex.
func matchPaths(fields numbers) (paths []string) {
	all := matching(fields, matchName)
	for i := 0; len(all) > 0 && slices.Contains(all, fmt.Sprintf("%s%d]", all[0][:len(all[0])-2], i)); i++ {
		paths = append(paths, fmt.Sprintf("%s%d]", all[0][:len(all[0])-2], i))
	}
	return paths
}

// Correct code may give up on a call. None does so this soon.
const shortestPatience = int64(35 * time.Millisecond)

// isTimely reports whether the caller must heed the reply that is arriving. A goroutine that tries
// again after a loss may have been given up meanwhile.
func (t *teller) isTimely(m *message) bool {
	return !t.retrying[t.now.Goroutine] && t.now.Time-m.call.Time < shortestPatience
}

// ---- report.go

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

// ---- requests.go

// Compares a request with the logs of its sender and its receiver.

var lastLogIndexName = regexp.MustCompile(`^last(log)?(index|idx)$`)

// termAt also knows the last entry of the server's snapshot.
func (t *teller) termAt(s *server, log raftLog, index int) (term int, known bool) {
	if e, held := log.at(index); held {
		return e.Term, true
	}
	e, known := t.committed[index]
	return e.Term, known && (index == log.base || index == s.snapshot.end && index == log.base-1)
}

// checkRequest is called for each request that a server sends in its term. As long as it leads or asks
// for votes, its entries do not change.
func (t *teller) checkRequest(s *server, m *message) {
	if m.kind == "vote" && s.role == "candidate" {
		t.checkLastIndex(s, m)
	}
	truth, known := t.termAt(s, s.log, m.index)
	// Some heartbeats leave these fields empty, and their receivers know that.
	unused := m.kind == "heartbeat" || m.kind == "append" && m.granted != 0
	if !known || unused || m.entryTerm == unknown || m.entryTerm == truth || m.kind == "vote" && s.role != "candidate" || t.termIn(s.state) != m.term {
		return
	}
	about, where, why := wrongRequest, requestClue(m, ".term$"), ""
	if line, wrong := s.snapshot.wrongTerms[m.entryTerm]; wrong && m.index == s.snapshot.end {
		about, where, why = snapshots, line, whyWrongTerm(line)
	}
	t.broken(about, where, "%s sends %s that contradicts its own log: entry %d has term %d, not %d%s", s.name, m.handler(), m.index, truth, m.entryTerm, why)
}

// checkLastIndex reads the field itself, because meaning.go distrusts an index that does not fit. Some
// correct servers all count from another number, or count an empty log in another way.
func (t *teller) checkLastIndex(s *server, m *message) {
	asked := valueOf(m.call.Fields, lastLogIndexName)
	if asked == unknown || t.log == nil || t.termIn(s.state) != m.term {
		return
	}
	if t.askingOffset == unknown {
		t.askingOffset = asked - s.log.last()
	}
	if asked-t.askingOffset < min(s.entered.last, s.log.last())-1 {
		t.risked(wrongRequest, requestClue(m, lastLogIndexName.String()), "%s sends %s that contradicts its own log: it ends at entry %d, not %d (§5.4.1)",
			s.name, m.handler(), s.log.last(), asked)
	}
}

func whyWrongTerm(line clue) string {
	if line.lost == notLost {
		return "; it has stored a wrong term for its snapshot (§7)"
	}
	return ", but its restart at " + strconv.FormatFloat(seconds(line.at.Time), 'f', 3, 64) + " s has lost the term of its snapshot" + restoreAdvice
}

// checkRefusedAppend finds a follower that does not recognise the end of its own snapshot.
func (t *teller) checkRefusedAppend(s *server, m *message) {
	before := t.arrived[m]
	line, term, wrong := s.wrongSnapshotTerm(m.index)
	if truth, _ := t.termAt(s, s.log, m.index); wrong && truth == m.entryTerm && m.term == s.term && before.log.base == s.log.base {
		t.broken(snapshots, line, "%s refuses what follows its snapshot: entry %d has term %d, not %d%s", s.name, m.index, truth, term, whyWrongTerm(line))
	}
}

// lacks reports whether the server is sure not to have this entry. A snapshot may be on its way to the log.
func (s *server) lacks(log raftLog, index, term int) bool {
	return index > max(s.commit, s.offered) && term != unknown && !log.covers(index, term)
}

// wrongAcceptance returns what is wrong with an append that the follower accepts, or nil. Some correct
// followers accept every heartbeat, so it counts only once a server acts on it.
func (t *teller) wrongAcceptance(s *server, m *message, done bool) *mistake {
	if m.kind != "append" || m.granted != 1 || m.index == unknown || m.term != s.term {
		return nil
	}
	if s.lacks(t.arrived[m].log, m.index, m.entryTerm) && s.lacks(s.log, m.index, m.entryTerm) {
		where := t.clueIn(m, "")
		where.reads = prevTermName.String()
		return t.mistakeNow(wrongLog, where, "%s accepts %s, although it lacks the previous entry, %d of term %d; check that entry also in a request "+
			"without entries (figure 2)", s.name, m.handler(), m.index, m.entryTerm)
	}
	if last, carried := m.lastEntry(); done && carried && s.lacks(s.log, last.Index, last.Term) {
		return t.mistakeNow(wrongLog, t.clueIn(m, exactly(s.state.Log)), "%s accepts %s up to entry %d of term %d, but its log does not have that entry "+
			"afterwards; replace the entries that conflict, and append the new ones (figure 2)", s.name, m.handler(), last.Index, last.Term)
	}
	return nil
}

// checkHandled is called when a handler changes the log, or commits a wrong entry.
func (t *teller) checkHandled(s *server, done bool) {
	for _, m := range s.handling {
		if m.arrival.Goroutine != t.now.Goroutine {
			continue
		}
		if wrong := t.wrongAcceptance(s, m, done); wrong != nil {
			t.keep(wrong)
		}
	}
}

// ---- restarts.go

// Compares each restart with what the server had promised before its crash. It follows the changes
// that are not saved yet, so that a loss is reported at the line that made the change.

// What a server has told others, and must remember after a crash.
type promises struct {
	voteTerm, votedFor int
	voteIsOwn          bool   // it has only asked for votes; it may still forget that
	voteLost           *clue  // where it forgot that vote, if it did
	acknowledged       entry  // the last entry that it acknowledged, unless a later leader removed it
	acknowledgedIn     int    // the term of that leader
	counted            entry  // the last entry that it committed as leader, and only thanks to its own copy
	termFell           *clue  // where its term last fell, if it did
	savedVote          [2]int // the term and the vote at the last Save
}

// The lines that have changed a server since its last Save. Each is nil if that part is saved.
type unsaved struct {
	term, vote, log *clue
	from            int // the first entry that is not saved
}

const (
	persistAdvice = "; call persist() after this change (figure 2)"
	restoreAdvice = "; save it in persist(), and read it back (figure 2)"
)

// changeOf returns the line that has changed a field before this state. A brief record has no lines.
func (t *teller) changeOf(r *record, path string) *clue {
	if !t.detailed {
		return &noClue
	}
	where := t.clueAt(r, exactly(path))
	return &where
}

// incompleteChange is for a change beside which another statement may be missing.
func (t *teller) incompleteChange(r *record, path string, unsaved bool) *clue {
	where := t.changeOf(r, path)
	if t.detailed {
		where.misses, where.unsaved = true, unsaved
	}
	return where
}

// noteSave also learns whether the saved bytes hold the vote: do they change when only the vote does?
func (t *teller) noteSave(s *server, r *record) {
	now := [2]int{t.termIn(r), t.voteIn(r)}
	if old := s.save; old != nil && t.detailed && now[0] == t.termIn(old) && now[1] != t.voteIn(old) && r.Count == old.Count && t.voteOnDisk != notSaved {
		if t.voteOnDisk = notReadBack; r.ID == old.ID {
			t.voteOnDisk = notSaved
		}
	}
	s.savedVote, s.unsaved, t.saves = now, unsaved{}, true
}

func (t *teller) noteUnsavedVote(s *server, r *record) {
	term, vote := t.termIn(r), t.voteIn(r)
	if term != t.termIn(s.state) && term != s.savedVote[0] {
		s.unsaved.term = t.incompleteChange(r, t.term, true)
	}
	if vote != t.voteIn(s.state) && vote != s.savedVote[1] {
		s.unsaved.vote = t.incompleteChange(r, t.vote, true)
	}
}

// noteUnsavedEntries is called for the entries from `from` on, which are new.
func (t *teller) noteUnsavedEntries(s *server, from int, r *record) {
	if slices.Contains(s.waiting, s.save) && s.save.Count >= r.Count {
		return
	}
	s.unsaved.log, s.unsaved.from = t.incompleteChange(r, r.Log, true), min(from, cmp.Or(s.unsaved.from, from))
}

// checkSavedBeforeReply is called when a follower has accepted a leader's request.
func (t *teller) checkSavedBeforeReply(s *server, m *message) {
	if !t.saves || m.reply.Held || m.term != s.term {
		return
	}
	if last, carried := m.lastEntry(); carried && s.unsaved.log != nil && s.unsaved.from <= last.Index && s.log.covers(last.Index, last.Term) {
		t.risked(lostEntry, *s.unsaved.log, "%s acknowledges entry %d before it has saved that entry"+persistAdvice, s.name, last.Index)
	} else if m.kind == "snapshot" && s.snapshot.unsaved != nil && m.index == s.log.base && t.arrived[m].log.last() < m.index {
		t.risked(lostEntry, *s.snapshot.unsaved, "%s acknowledges the snapshot up to entry %d before it has saved it"+persistAdvice, s.name, m.index)
	} else if s.unsaved.term != nil {
		t.deviates(lostVote, *s.unsaved.term, "%s accepts %s in term %d before it has saved that term"+persistAdvice, s.name, m.handler(), s.term)
	}
}

// checkSavedBeforeLeading is called for a leader's first request. From now on its own vote counts.
func (t *teller) checkSavedBeforeLeading(s *server, m *message) {
	if m.call.Held || !t.saves || t.voteIn(s.state) != s.number {
		return
	}
	if where := cmp.Or(s.unsaved.term, s.unsaved.vote); where != nil {
		t.risked(lostVote, *where, "%s leads term %d before it has saved its own vote in that term"+persistAdvice, s.name, s.term)
	}
}

// lostIn points at the lines that save a field and read it back. `r` is the restart.
func (t *teller) lostIn(s *server, r *record, path string, side lostField) clue {
	where := clue{lost: side, field: exactly(path), at: r}
	// The test's goroutine has also run Start, and other servers' Make.
	where.ran = slices.DeleteFunc(slices.Clone(t.ran[r.Goroutine]), func(one *record) bool { return r.Time-one.Time > int64(time.Millisecond) })
	if s.save != nil {
		where.stack = s.save.Stack
	}
	return where
}

// blameLoss returns the unsaved change if there is one, with the advice that fits.
func (t *teller) blameLoss(s *server, r *record, change *clue, path string, side lostField) (clue, string) {
	if change != nil && t.saves {
		return *change, persistAdvice
	}
	return t.lostIn(s, r, path, side), restoreAdvice
}

// checkRestart is called when `s` has the state `r`. `before` is its last state before the crash.
func (t *teller) checkRestart(s *server, before, r *record) {
	t.restarts = true
	if t.checkRestoredSnapshot(s, before, r); t.log != nil {
		t.checkRestoredLog(s, r)
	}
	t.checkRestoredVote(s, before, r)
}

func (t *teller) checkRestoredLog(s *server, r *record) {
	lost, format := s.acknowledged, "%s restarts without entry %d, which it has acknowledged%s"
	if s.log.covers(lost.Index, lost.Term) {
		lost, format = s.counted, "%s restarts without entry %d, although it has counted its own copy to commit that entry%s"
	}
	if s.log.covers(lost.Index, lost.Term) {
		return
	}
	change := cmp.Or(s.unsaved.log, s.snapshot.unsaved)
	if s.unsaved.log != nil && s.log.last() < s.unsaved.from-1 {
		change = s.snapshot.unsaved // it lacks saved entries, too
	}
	where, advice := t.blameLoss(s, r, change, r.Log, lostSomewhere)
	t.broken(lostEntry, where, format, s.name, lost.Index, advice)
}

func (t *teller) checkRestoredVote(s *server, before, r *record) {
	// Some servers replace their vote by the leader of the term. That frees no vote.
	keeps := t.voteIn(r) == s.votedFor || t.voteIn(r) >= 0 && t.voteIn(r) == t.voteIn(before)
	forgot := func() bool {
		return s.term < s.voteTerm || t.vote != "" && s.term == s.voteTerm && s.voteTerm > 0 && !keeps
	}
	where, advice := t.blameLoss(s, r, s.unsaved.vote, t.vote, t.voteOnDisk)
	if s.voteIsOwn && t.leaders[s.voteTerm] != s && (s.term < s.voteTerm || forgot() && s.unsaved.vote != nil) {
		s.voteTerm = 0
	}
	if promised := max(s.voteTerm, s.acknowledgedIn); s.term < promised {
		change := s.unsaved.term
		if s.term < s.savedVote[0] {
			change = nil
		}
		where, advice = t.blameLoss(s, r, change, t.term, lostSomewhere)
		t.risked(lostVote, where, "%s restarts in term %d, but it has acted in term %d%s", s.name, s.term, promised, advice)
	} else if forgot() && s.voteLost == nil {
		t.risked(lostVote, where, "%s restarts and has forgotten its vote for server %d in term %d%s", s.name, s.votedFor, s.voteTerm, advice)
	}
	if forgot() && s.voteLost == nil {
		s.voteLost = &where
	}
}

// ---- retelling.go

// Retells a cluster's records in Raft's terms. Roles and votes come from the messages alone: a server
// that sends AppendEntries leads, whatever its fields are called.

type retelling struct {
	events     []event
	end        int64      // when the test was done with its last cluster
	mistake    *mistake   // the first broken rule that did harm
	risks      []*mistake // the first breach of each rule that may do harm later; many solutions pass with one
	stall      *mistake   // what the cluster was waiting for when the run ended
	suspects   []*mistake // the first of each kind of step that correct code may take, too; they count if the test fails
	lagging    *mistake   // a lastApplied that never followed its snapshot; it counts if applying fails
	deadlock   bool       // some server never releases its lock
	restarts   bool       // some server has restarted
	detailed   bool       // otherwise it has no events, and its mistakes have no lines
	unread     string     // why nothing was checked; empty if the records were read
	unknown    []string   // what was not recognised, such as "the log"
	flaws      []*flaw    // of TinyKV, in a detailed run
	harms      []*mistake // the first breach of each rule that did harm
	lostCommit bool       // in TinyKV, some leader has lacked a committed entry
	coverage
	crashes map[int]*crashScene // of TinyKV, by goroutine
}

// interpret takes the records of a run. Only detailed ones make a trace.
func (lab *folder) interpret(records []record, detailed bool) *retelling {
	s := &retelling{detailed: detailed}
	if lab.tiny {
		tellTinyKV(s, lab, records)
		return s
	}
	s.deadlock = firstStuck(records) != nil
	clusters := clustersOf(records)
	for i, c := range clusters {
		s.end = c.end
		t := newTeller(s, lab)
		t.meaning, t.actions, t.origin, t.messages = c.findMeaning(), actionsIn(c), c.origin, c.messages
		if len(clusters) > 1 {
			t.label = fmt.Sprint(i+1, " ", c.group)
		}
		for _, r := range c.records {
			t.tell(r)
		}
		t.checkProgress()
		t.judgeSnapshots()
		s.recognised("the term", t.term != "")
		s.recognised("the vote", t.vote != "")
		s.recognised("the log", t.log != nil)
		s.recognised("the commit index", t.commit != "")
		s.recognised("matchIndex", t.judgeMatches())
		s.recognised("the election timer", t.judgeTimers())
	}
	if len(clusters) > 0 && clusters[0].origin.remark() != "" {
		s.addRemark(0, "Note: "+clusters[0].origin.remark(), nil)
	}
	return s
}

func (s *retelling) recognised(part string, known bool) {
	if !known && !slices.Contains(s.unknown, part) {
		s.unknown = append(s.unknown, part)
	}
}

// A server is what the trace has said about one Raft so far.
type server struct {
	number          int
	name            string
	role            string
	term            int
	log             raftLog
	commit, applied int
	settled         int         // the highest index that it ever applied or installed
	snapshots       map[int]int // the last term of each snapshot that it received, by index
	state, save     *record     // the latest of each
	waiting         []*record   // saves and applies that wait for the next state
	handling        []*message  // the requests that its handlers have not answered yet
	numbered        raftLog     // the last result of logIn
	numberedFrom    *entry
	started         int64    // when this life began
	offered         int      // the highest index of those snapshots
	elected         *message // the first request of its last election
	oldMatch        *mistake // it leads with a matchIndex of an older term
	entered         termEntry
	unsaved         unsaved
	snapshot        ownSnapshot
	active          *record  // its start, or the last request that it has sent or got; nil while it is down
	oddNext         *mistake // it has a nextIndex outside its log
	owes            debts
	beats           heartbeats
	promises
}

type teller struct {
	*retelling
	meaning
	rules
	causes
	actions
	replies
	timers
	snapshotRules
	messages     []*message
	askingOffset int // by how much the first RequestVote's index differs from its sender's last one
	origin       origin
	sites        []site
	ran          map[int][]*record // by goroutine: its latest sites
	label        string
	servers      map[int]*server
	peers        int
	tiny         bool
	now          *record
}

func newTeller(s *retelling, lab *folder) *teller {
	return &teller{retelling: s, rules: newRules(), causes: newCauses(), replies: newReplies(), timers: newTimers(), sites: lab.sites, tiny: lab.tiny,
		askingOffset: unknown, snapshotRules: newSnapshotRules(), ran: map[int][]*record{}, servers: map[int]*server{}}
}

// nameOf returns "server 2", or the name of TinyKV's peer with that number.
func (t *teller) nameOf(number int) string {
	if t.tiny {
		return t.servers[number].name
	}
	return fmt.Sprint("server ", number)
}

// add tells an event of a server, and returns its id.
func (t *teller) add(s *server, kind string, fields ...any) int {
	if !t.detailed {
		return 0
	}
	id := len(t.events) + 1
	t.events = append(t.events, event{t.now.Time, s.number, kind, s.term, t.label, slices.Clone(fields), id, t.causeOf(s, kind), nil, t.momentOf(kind)})
	t.noteCause(s, kind, id)
	return id
}

func (t *teller) tell(r *record) {
	t.now = r
	s := t.servers[r.node]
	defer t.tellAction(r)
	switch r.Kind {
	case "ran":
		t.noteSite(r)
	case "start":
		t.start(r)
	case "crash":
		if len(s.waiting) > 0 {
			s.acknowledged = entry{} // it may have replaced entries and saved, but not yet released its lock
		}
		t.settle(s)
		t.add(s, "crash")
		s.role, s.owes, s.snapshot.lagging, s.active, s.oddNext = "follower", debts{}, nil, nil, nil
	case "state":
		base := s.log.base
		t.raiseTerm(s, t.termIn(r))
		t.noteTerm(s, r)
		t.noteUnsavedVote(s, r)
		t.checkVoteKept(s, r)
		t.followLog(s, r)
		t.checkMatches(s, r)
		t.checkNext(s, r)
		t.followCommit(s, r)
		t.followSnapshot(s, base, r)
		s.state = r
		t.settle(s)
	case "save":
		t.raiseTerm(s, t.termIn(r))
		t.noteSave(s, r)
		s.save, s.waiting = r, append(s.waiting, r)
	case "apply":
		if s.waiting = append(s.waiting, r); !r.Held {
			t.settle(s)
		}
	case "call":
		t.call(s, r.rpc)
	case "arrival":
		t.arrival(s, r.rpc)
	case "reply":
		t.reply(s, r.rpc)
	case "return", "loss":
		t.outcome(s, r.rpc, r.Kind == "return")
	}
}

func (t *teller) termIn(r *record) int {
	if t.term == "" {
		return unknown
	}
	return r.Fields.get(t.term)
}

func (t *teller) raiseTerm(s *server, term int) {
	if term > s.term {
		s.term = term
		if s.role == "follower" {
			t.add(s, "term", t.freeVote(term)...)
		}
		t.setRole(s, "follower")
	}
}

// freeVote returns the field that says that the server has not voted, if its state shows that.
func (t *teller) freeVote(term int) []any {
	if t.now.Kind != "state" && t.now.Kind != "save" || t.termIn(t.now) != term || t.voteIn(t.now) != -1 {
		return nil
	}
	return []any{"vote", -1}
}

func (t *teller) setRole(s *server, role string) {
	if s.role != role {
		s.role = role
		vote := s.number
		if role == "follower" {
			vote = unknown
		}
		t.add(s, "role", "role", role, "vote", vote)
	}
}

// voteIn returns the server that a state has voted for, or -1.
func (t *teller) voteIn(r *record) int {
	if t.vote == "" {
		return unknown
	}
	if vote := r.Fields.get(t.vote); vote >= 0 && vote < t.peers && t.termIn(r) > 0 {
		return vote
	}
	return -1
}

func (t *teller) start(r *record) {
	t.peers = max(t.peers, r.Peers)
	s, kind := t.servers[r.node], "restart"
	if s == nil {
		s, kind = &server{number: r.node, name: serverName(r.Server), snapshots: map[int]int{}}, "start"
		t.servers[r.node] = s
	}
	before := s.state
	s.started, s.active, s.entered, s.beats = r.Time, r, termEntry{}, heartbeats{}
	delete(t.elections, s.number)
	for follower := 0; follower < t.peers; follower++ {
		delete(t.raised, link{s.number, follower})
	}
	s.role, s.commit, s.applied, s.waiting, s.handling, s.state = "follower", 0, 0, nil, nil, r
	if t.term != "" {
		s.term = t.termIn(r)
	}
	fields := []any{"role", "follower", "vote", t.voteIn(r)}
	if kind == "start" {
		fields = append(fields, "first_server", 0)
	}
	if t.commit != "" && r.Fields.get(t.commit) <= 0 {
		fields = append(fields, "commit", 0, "applied", 0)
	}
	if t.log != nil {
		s.log = t.logIn(s, r)
		fields = append(fields, "last", s.log.last(), "entries", s.log.entries)
	}
	t.add(s, kind, fields...)
	if kind == "restart" {
		t.checkRestart(s, before, r)
	}
	s.savedVote, s.unsaved, s.snapshot.unsaved = [2]int{t.termIn(r), t.voteIn(r)}, unsaved{}, nil
}

// settle tells the saves and applies that happened inside the lock, now that the state is known.
// Only the last save counts: an earlier one may have a new term with the old vote.
func (t *teller) settle(s *server) {
	for _, r := range s.waiting {
		if r == s.save {
			t.checkSavedSnapshot(s, r)
		}
		first := len(t.events)
		if r.Kind == "apply" {
			t.apply(s, r)
		} else if r == s.save && t.vote != "" && t.log != nil {
			// The server may have appended more after it saved.
			last := s.log.last() - max(0, len(s.state.whole)-r.Count)
			if t.log.first(r.Fields) != t.log.first(s.state.Fields) || t.log.stored && r.Count > len(s.state.whole) {
				last = s.log.last()
			}
			id := t.add(s, "durable", "last", last, "stored_term", t.termIn(r), "stored_vote", t.voteIn(r))
			t.setSource(id, clue{stack: r.Stack})
		}
		for i := first; i < len(t.events); i++ {
			t.events[i].moment = r
		}
	}
	s.waiting = nil
}

func (t *teller) apply(s *server, r *record) {
	d, ok := deliveryOf(r)
	if ok && !d.snapshot {
		t.checkDelivered(s, d.index, r)
	}
	if ok {
		s.settled = max(s.settled, d.index)
	}
	switch {
	case !ok || t.commit == "":
	case d.snapshot && d.index > s.applied:
		t.install(s, d.index, d.term)
		if s.applied = d.index; valueOf(s.state.Fields, appliedName) >= s.snapshot.end {
			s.snapshot.lagging = nil
		}
		t.add(s, "note", "applied", d.index, "commit", s.commit, "reason", "the service takes the snapshot")
	case d.snapshot && d.index < s.applied:
		t.suspect(t.mistakeAt(r, snapshots, clue{handler: snapshotHandler}, "%s sends a snapshot up to entry %d to applyCh, after it has applied entry %d; "+
			"ignore a snapshot that ends at or before your commit index (§7)", s.name, d.index, s.applied))
	case !d.snapshot && d.index <= s.commit:
		e, held := s.log.at(d.index)
		if !held {
			e = t.committed[d.index].entry
		}
		s.applied = d.index
		t.add(s, "apply", "applied", d.index, "entries", []entry{{e.Term, d.index, r.Text}})
	}
}

// ---- rules.go

// The rules of figure 2 for logs and commits. Raftarium checks them, too, but a student may have
// nothing except Go, and only this program knows the lines of the source.

// Patterns of fields, for clues.
const (
	grantedField = `^(is)?(vote(granted|grant|d)|grant(ed)?)$`
	lastLogField = `^last.*(term|index|idx)$`
	appliedField = `^lastappl(y|ied)(index|idx)?$|^applied(index|idx)?$`
	logField     = `^(logs?|(log)?entries)$`
)

// The receiver's state when a request reached it.
type arrival struct {
	time  int64
	term  int
	log   raftLog
	leads bool
}

type committedEntry struct {
	entry
	by string
}

type rules struct {
	leaders    map[int]*server // by term
	candidates map[[2]int]bool // by server and term
	committed  map[int]committedEntry
	arrived    map[*message]arrival
	attempts   map[search]*attempt
	saves      bool      // a server has called Save
	voteOnDisk lostField // what a lost vote would prove
}

func newRules() rules {
	return rules{leaders: map[int]*server{}, candidates: map[[2]int]bool{}, committed: map[int]committedEntry{}, arrived: map[*message]arrival{},
		attempts: map[search]*attempt{}, voteOnDisk: lostSomewhere}
}

// checkRepeats finds a follower whose log now ends with a request's last entry, but after that entry's index.
func (t *teller) checkRepeats(s *server, log raftLog, r *record) {
	var repeated *message
	end, _ := log.at(log.last())
	for _, m := range s.handling {
		last, carried := m.lastEntry()
		if carried && last.Index >= end.Index {
			return
		}
		if carried && last.Term == end.Term && last.Command == end.Command {
			repeated = m
		}
	}
	if repeated != nil && s.role == "follower" && end.Index > s.log.last() {
		t.broken(wrongLog, t.clueAt(r, exactly(r.Log)), "%s appends entry %d a second time, as entry %d; a request may arrive twice, so skip the "+
			"entries that the log already has (figure 2)", s.name, repeated.index+repeated.call.Count, end.Index)
	}
}

// checkAuthor finds a server that makes an entry although it does not lead.
func (t *teller) checkAuthor(s *server, log raftLog, r *record) {
	e, _ := log.at(log.last())
	election, leader := t.elections[s.number], t.leaders[s.term]
	follows := s.role == "follower" && t.voteIn(r) != s.number
	waits := s.role == "candidate" && election != nil && !election.unclear && election.late == nil && len(election.voters) == 0 && t.peers > 1
	if t.vote != "" && (follows || waits) && len(s.handling) == 0 && e.Term == s.term && e.Command != "" &&
		(leader == nil || leader.term == s.term && leader.role == "leader" && !leader.log.covers(e.Index, e.Term)) && !s.entered.deposed {
		t.broken(wrongLog, t.clueAt(r, exactly(r.Log)), "%s appends a command as entry %d, although it does not lead term %d (figure 2)", s.name, e.Index, s.term)
	}
}

// checkOrder looks at the entries from `from` on, which are new.
func (t *teller) checkOrder(s *server, log raftLog, from int, r *record) {
	for index := max(from, log.base+2); index <= log.last(); index++ {
		before, _ := log.at(index - 1)
		if e, _ := log.at(index); e.Term < before.Term {
			t.risked(wrongLog, t.clueAt(r, exactly(r.Log)), "%s holds entry %d of term %d after one of term %d; on a conflict, remove the entry and all after it (§5.3)",
				s.name, index, e.Term, before.Term)
			return
		}
	}
}

// forgetMistakeIn is for a request that the handler should have refused. All else follows from that.
func (t *teller) forgetMistakeIn(m *message) {
	if t.mistake != nil && t.mistake.time >= t.arrived[m].time {
		t.mistake = nil
	}
}

func (t *teller) checkAcknowledgement(s *server, m *message) {
	if term := t.arrived[m].term; m.term < term {
		t.forgetMistakeIn(m)
		if s.termFell != nil && t.termIn(s.state) < term {
			t.broken(oldLeader, *s.termFell, "%s accepts %s from term %d, because its term has fallen from %d; a term only rises (§5.1)", s.name, m.handler(), m.term, term)
		}
		t.broken(oldLeader, t.clueIn(m, ""), "%s is in term %d, but accepts %s from term %d (§5.1)", s.name, term, m.handler(), m.term)
	}
	last, carried := m.lastEntry()
	if carried && s.log.covers(last.Index, last.Term) && m.term == s.term && (m.term > s.acknowledgedIn || last.Index > s.acknowledged.Index) {
		s.acknowledged, s.acknowledgedIn = last, m.term
	}
	if m.wrong = t.wrongAcceptance(s, m, true); m.wrong == nil {
		t.noteAccepted(s, m)
	}
	t.checkSavedBeforeReply(s, m)
}

func (t *teller) checkTruncation(s *server, from int, r *record) {
	where := t.clueAt(r, exactly(r.Log))
	where.cuts = true
	switch {
	case from <= s.commit:
		t.broken(truncation, where, "%s removes entry %d, which it has committed; remove entries only where they conflict with the leader's (§5.3)", s.name, from)
	case from <= s.acknowledged.Index && s.acknowledgedIn == s.term:
		t.broken(truncation, where, "%s removes entry %d, which it has acknowledged to the leader of this term; a late or repeated request must not "+
			"shorten the log (§5.3)", s.name, from)
	}
	if from <= s.acknowledged.Index {
		s.acknowledged = entry{}
	}
}

func (t *teller) checkCommit(s *server, commit int, r *record) {
	where := *t.changeOf(r, t.commit)
	if e, held := s.log.at(commit); held && s.role == "leader" && t.committed[commit].entry != e {
		holders := 0
		for _, other := range t.servers {
			if other.log.covers(e.Index, e.Term) {
				holders++
			}
		}
		if 2*t.confirmations(s, commit) <= t.peers {
			s.counted = e
		}
		if 2*holders <= t.peers && s.oldMatch != nil {
			t.keep(s.oldMatch)
		} else if 2*holders <= t.peers {
			t.broken(noMajority, where, "%s commits entry %d, which only %d of %d servers hold; check how it counts the copies, and how it sets matchIndex (§5.3)", s.name, commit, holders, t.peers)
		} else if e.Term < s.term && holders < t.peers {
			t.broken(olderTerm, where, "%s leads term %d, and commits entry %d of term %d by counting replicas (§5.4.2, figure 8)", s.name, s.term, commit, e.Term)
		}
	}
	for index := max(s.commit, s.log.base) + 1; index <= commit; index++ {
		e, _ := s.log.at(index)
		if first, known := t.committed[index]; !known {
			t.committed[index] = committedEntry{e, s.name}
		} else if first.Term != e.Term {
			t.checkHandled(s, true)
			t.broken(wrongCommit, where, "%s commits entry %d of term %d, but %s has committed one of term %d there; a follower may commit only up to the "+
				"last entry of the request (figure 2)", s.name, index, e.Term, first.by, first.Term)
		}
	}
}

func (t *teller) noteRequest(s *server, m *message) {
	if m.kind == "vote" {
		t.candidates[[2]int{s.number, m.term}] = true
	}
	if m.kind == "snapshot" {
		delete(t.attempts, search{link{s.number, m.to}, true})
	}
	if m.kind == "snapshot" || m.call.Count > 0 {
		delete(t.attempts, search{link{s.number, m.to}, false})
	}
}

// ---- run_files.go

// Writes a run as a trace and as a page, and says how to open it.

func pageFile(trace string) string { return strings.TrimSuffix(trace, ".jsonl") + ".html" }

// writeRun writes the trace, and with -page also the page.
func (p *player) writeRun(file string, retelling *retelling) error {
	if retelling.unread != "" {
		return errors.New("there is no trace, because " + retelling.unread)
	}
	if len(retelling.events) == 0 {
		return errors.New("there is no trace, because no Raft has started")
	}
	trace := p.lab.traceOf(retelling.events)
	err := os.WriteFile(file, trace, 0o644)
	if err == nil && p.page != "" {
		err = os.WriteFile(pageFile(file), pageWith(p.page, strings.TrimSuffix(filepath.Base(file), ".jsonl"), trace), 0o644)
	}
	if err != nil {
		return fmt.Errorf("the trace cannot be written (%w); name another file with -trace", err)
	}
	p.tally.traced = true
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
	if slices.Contains(p.otherSeeds, seed) { // the named file holds the first failure
		return fmt.Sprintf("%s-%d.jsonl", strings.TrimSuffix(p.trace, ".jsonl"), seed)
	}
	return p.trace
}

// ---- shared.go

// sharedVariables warns of package variables that the student's code changes. In the real tests of
// 2026 each server has its own copy, but here all servers share one.
func (lab *folder) sharedVariables(suites []suite) (warnings []string) {
	if !lab.processes {
		return nil
	}
	dirs := []string{lab.raft}
	if slices.ContainsFunc(suites, func(s suite) bool { return s.dir != lab.raft }) {
		dirs = slices.DeleteFunc(lab.packages(), func(dir string) bool { return !replicatedLab.MatchString(dir) })
	}
	for _, dir := range dirs {
		set, files := lab.parse(dir)
		variables := map[string]*ast.Object{}
		for _, file := range files {
			for name, object := range file.Scope.Objects {
				if object.Kind == ast.Var {
					variables[name] = object
				}
			}
		}
		for _, file := range files {
			eachAssigned(file, func(target ast.Expr) {
				name, at := rootOf(target), set.Position(target.Pos())
				// The parser resolves a name only within its file. Another object is a local variable.
				if name == nil || variables[name.Name] == nil || name.Obj != nil && name.Obj != variables[name.Name] || !lab.isStudents(at.Filename) {
					return
				}
				delete(variables, name.Name)
				warnings = append(warnings, fmt.Sprintf("%s changes %s, which all servers share here; in the real tests each has its own",
					lab.place(at.Filename, at.Line), name.Name))
			})
		}
	}
	return warnings
}

// eachAssigned visits the left side of every assignment, except declarations with :=.
func eachAssigned(node ast.Node, visit func(target ast.Expr)) {
	ast.Inspect(node, func(node ast.Node) bool {
		switch statement := node.(type) {
		case *ast.AssignStmt:
			for _, target := range statement.Lhs {
				if statement.Tok != token.DEFINE {
					visit(target)
				}
			}
		case *ast.IncDecStmt:
			visit(statement.X)
		}
		return true
	})
}

// rootOf returns the a in a.b[c], or nil.
func rootOf(e ast.Expr) *ast.Ident {
	switch e := e.(type) {
	case *ast.Ident:
		return e
	case *ast.IndexExpr:
		return rootOf(e.X)
	case *ast.SelectorExpr:
		return rootOf(e.X)
	case *ast.StarExpr:
		return rootOf(e.X)
	}
	return nil
}

// ---- silence.go

// A silence measures for how long a run has not reported its clock. Time in which the run only waits
// for a core does not count, or a busy machine would make correct code look like an endless loop.
type silence struct {
	proc    string // the run's folder in /proc; without it, all time counts
	length  time.Duration
	cpu     time.Duration // what the run had used at the last call of add
	sampled bool
}

// add counts the time that has passed since its last call.
func (s *silence) add(passed time.Duration) {
	cpu, busiest := usageIn(s.proc)
	switch {
	case busiest == 0:
		s.length += passed
	case s.sampled:
		s.length += max(0, min(passed, cpu-s.cpu))
	}
	s.cpu, s.sampled = cpu, true
}

// usageIn returns a process's CPU time, and the busiest of its threads that run or are ready to, or 0.
func usageIn(proc string) (cpu time.Duration, busiest int) {
	const state, userTicks, systemTicks, tick = 0, 11, 12, 10 * time.Millisecond // see proc(5)
	most := -1
	threads, _ := filepath.Glob(proc + "/task/*/stat")
	for _, thread := range threads {
		line, _ := os.ReadFile(thread)
		fields := strings.Fields(string(line[strings.LastIndex(string(line), ")")+1:]))
		if len(fields) <= systemTicks {
			continue
		}
		user, _ := strconv.Atoi(fields[userTicks])
		system, _ := strconv.Atoi(fields[systemTicks])
		cpu += time.Duration(user+system) * tick
		if fields[state] == "R" && user+system > most {
			most = user + system
			busiest, _ = strconv.Atoi(filepath.Base(filepath.Dir(thread)))
		}
	}
	return cpu, busiest
}

// askForStacks ends the run. Go prints a running goroutine's stack only on the thread that gets the
// signal, and Linux prefers the thread whose id the sender names.
func (s *silence) askForStacks(process *os.Process) {
	if _, busiest := usageIn(s.proc); busiest != 0 {
		if thread, err := os.FindProcess(busiest); err == nil && thread.Signal(syscall.SIGQUIT) == nil {
			return
		}
	}
	_ = process.Signal(syscall.SIGQUIT)
}

// ---- sites.go

// Lets each statement of the student's that changes a field report that it runs. So a finding can
// name the line that wrote the wrong value.

// A site is such a statement.
type site struct {
	spot
	fields    []string // the plain names on its left side: log and term for rf.log[i].Term
	cuts      bool     // it takes the start of a slice
	ofMessage bool     // it changes a request or a reply
	timer     string   // the field, if the statement may reset a timer

	// Only in TinyKV, where the node is any statement, a case or a function.
	node     ast.Node
	function *ast.FuncDecl
	set      *token.FileSet
}

var (
	timerName   = regexp.MustCompile(`elect.*(time|deadline|elapsed|start|reset|due)|time(r|out)|deadline|heard|last.*(beat|contact|recei|recv|active|reset)`)
	messageName = regexp.MustCompile(`(?i)args?$|req(uest)?$|reply$|resp(onse)?$`)
	heardName   = regexp.MustCompile(`^(has|got)?(recei|recv).*(beat|hb|rpc)|(beat|hb|rpc)(recei|recv)`) // of a flag that the ticker clears
	// A length of time is drawn anew, but nothing is reset.
	durationName = regexp.MustCompile(`(timeout|interval|duration|ms)$`)
)

// selected returns the plain names of the fields in a.b[c].d.
func selected(e ast.Expr) []string {
	switch e := e.(type) {
	case *ast.SelectorExpr:
		return append(selected(e.X), plain(e.Sel.Name))
	case *ast.IndexExpr:
		return selected(e.X)
	case *ast.StarExpr:
		return selected(e.X)
	case *ast.ParenExpr:
		return selected(e.X)
	}
	return nil
}

// written returns those of them that an assignment changes as a whole, or in one element: b and d.
func written(e ast.Expr) (names []string) {
	all := selected(e)
	ast.Inspect(e, func(node ast.Node) bool {
		if element, ok := node.(*ast.IndexExpr); ok && slices.Contains(all, plain(lastName(element.X))) {
			names = joined(names, plain(lastName(element.X)))
		}
		return true
	})
	return joined(names, all[max(0, len(all)-1):]...)
}

func contains(node ast.Node, is func(ast.Node) bool) (found bool) {
	ast.Inspect(node, func(inner ast.Node) bool {
		found = found || inner != nil && is(inner)
		return !found
	})
	return found
}

func readsClock(e ast.Expr) bool {
	return contains(e, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		return ok && lastName(call.Fun) == "Now"
	})
}

func cutsSlice(node ast.Node) bool {
	slice, ok := node.(*ast.SliceExpr)
	return ok && slice.High != nil
}

// describe adds what a statement changes to the site.
func (s *site) describe(statement ast.Stmt) {
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		for i, target := range statement.Lhs {
			names, value := selected(target), statement.Rhs[min(i, len(statement.Rhs)-1)]
			if len(names) == 0 {
				continue
			}
			s.fields, s.cuts = append(s.fields, written(target)...), s.cuts || contains(value, cutsSlice)
			if field, ok := target.(*ast.SelectorExpr); ok && len(statement.Lhs) == 1 {
				s.ofMessage = len(names) == 1 && messageName.MatchString(lastName(field.X))
			}
			last := names[len(names)-1]
			if readsClock(value) || lastName(value) == "true" && heardName.MatchString(last) || timerName.MatchString(last) && !durationName.MatchString(last) {
				s.timer = last
			}
		}
	case *ast.IncDecStmt:
		s.fields = append(s.fields, written(statement.X)...)
	case *ast.ExprStmt:
		call, isCall := statement.X.(*ast.CallExpr)
		if !isCall {
			return
		}
		if names := selected(call.Fun); lastName(call.Fun) == "Reset" && len(call.Args) == 1 && len(names) > 1 {
			s.fields, s.timer = names[:len(names)-1], names[len(names)-2]
		} else if lastName(call.Fun) == "delete" && len(call.Args) == 2 {
			s.fields = selected(call.Args[0])
		}
	case *ast.IfStmt:
		s.describe(statement.Init)
	case *ast.SwitchStmt:
		s.describe(statement.Init)
	}
}

func eachStatement(file ast.Node, visit func(ast.Stmt)) {
	ast.Inspect(file, func(node ast.Node) bool {
		var list []ast.Stmt
		switch node := node.(type) {
		case *ast.BlockStmt:
			list = node.List
		case *ast.CaseClause:
			list = node.Body
		case *ast.CommClause:
			list = node.Body
		}
		for _, statement := range list {
			visit(statement)
		}
		return true
	})
}

const siteHelper = `//go:build lab

package %s

import labtape %q

func labRan(site int, timer bool) { labtape.Ran(site, timer) }
`

const delveHelper = `//go:build lab

package %s

import (
	_ "unsafe"

	_ %q
)

//go:linkname labRan runtime.labRan
func labRan(site int, timer bool)

//go:linkname labStep runtime.labStep
func labStep() bool
`

// The breakpoint is in the student's own line, so Delve and all editors show that line.
const stepCall = "if labStep() { labruntime.Breakpoint() }; "

// markSteps adds the calls of a build for Delve, by offset.
func markSteps(calls map[int]string, set *token.FileSet, file *ast.File) {
	offset := func(at token.Pos) int { return set.PositionFor(at, false).Offset }
	eachStatement(file, func(statement ast.Stmt) {
		switch statement := statement.(type) {
		case *ast.CaseClause, *ast.CommClause, *ast.EmptyStmt:
			return
		case *ast.ForStmt:
			if len(statement.Body.List) == 0 {
				calls[offset(statement.Body.Lbrace)+1] = stepCall
			}
		}
		calls[offset(statement.Pos())] = stepCall + calls[offset(statement.Pos())]
		calls[offset(file.Name.End())] = `; import labruntime "runtime"`
	})
}

// markSites puts a call before each site, on the same line. REQUIRES: the overlay has not changed these files yet.
func (o *overlay) markSites() {
	o.lab.sites = nil
	helper := siteHelper
	if o.purpose == forDelve {
		helper = delveHelper
	} else if o.lab.tiny {
		helper = trailHelper
	}
	for _, dir := range o.lab.ownDirs() {
		set, files := o.lab.parse(dir)
		for _, file := range files {
			// A package main in this folder is a tool of the student's, which the build leaves out.
			if name := set.PositionFor(file.Pos(), false).Filename; file.Name.Name != "main" && o.lab.isStudents(name) && o.markSitesIn(name, set, file) {
				o.texts[o.lab.path(dir+"/lab_sites.go")] = fmt.Sprintf(helper, file.Name.Name, path.Join(o.lab.prefix, tapeDir))
			}
		}
	}
}

func (o *overlay) markSitesIn(name string, set *token.FileSet, file *ast.File) (marked bool) {
	calls := map[int]string{} // by offset
	eachStatement(file, func(statement ast.Stmt) {
		at := set.PositionFor(statement.Pos(), false)
		s := site{spot: spot{name, at.Line}}
		if s.describe(statement); len(s.fields) > 0 && !o.lab.tiny {
			calls[at.Offset] = fmt.Sprintf("labRan(%d, %t); ", len(o.lab.sites), s.timer != "")
			o.lab.sites = append(o.lab.sites, s)
		}
	})
	for _, declaration := range file.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil && o.lab.tiny {
			o.markTrail(calls, set, f)
		}
	}
	if o.purpose == forDelve {
		markSteps(calls, set, file)
	}
	var offsets []int
	for offset := range calls {
		offsets = append(offsets, offset)
	}
	slices.Sort(offsets)
	var b strings.Builder
	text, from := o.read(name), 0
	for _, offset := range offsets {
		b.WriteString(text[from:offset] + calls[offset])
		from = offset
	}
	o.texts[name] = b.String() + text[from:]
	return len(offsets) > 0
}

// ---- snapshots.go

// The rules for snapshots: what a server must keep of one, and how a leader goes on after it has sent one.

var (
	snapshotIndexName = regexp.MustCompile(`^((last)?included?(log)?|(last)?snap(shot)?(last)?(included?|log)?)(index|idx)$`)
	snapshotTermName  = regexp.MustCompile(`(includ|snap|base|offset|first|start).*term$`)
	appliedName       = regexp.MustCompile(appliedField)
)

// What a server holds of its latest snapshot.
type ownSnapshot struct {
	data       int          // record.Snapshot of its last Save
	end        int          // the index of its last entry
	installed  *clue        // where it took one from the leader in this life
	restarted  bool         // it has not saved since its restart
	unsaved    *clue        // where it took a snapshot without a Save
	wrongTerms map[int]clue // the lines that gave the snapshot another term than its true one, by that term
	lagging    *mistake     // lastApplied has not followed the snapshot yet
}

// A resent snapshot is one that a follower has acknowledged, and the leader has sent no entries since.
type resent struct {
	acknowledged *message
	at           *record
	times        int
	answered     bool // since it was last counted
}

type snapshotRules struct {
	resending        map[link]*resent
	worstResent      *resent
	resends, movesOn int           // what leaders have sent after an acknowledged snapshot
	keepingSaves     map[spot]bool // the calls of Save that have passed a snapshot
	appliedFollows   bool          // some server has let its lastApplied catch up with a snapshot later
}

func newSnapshotRules() snapshotRules {
	return snapshotRules{resending: map[link]*resent{}, keepingSaves: map[spot]bool{}}
}

// checkSavedSnapshot is called for the last Save inside a lock.
func (t *teller) checkSavedSnapshot(s *server, r *record) {
	var line spot
	if len(r.Stack) > 0 {
		line = r.Stack[0]
	}
	switch {
	case r.Snapshot != 0:
		t.keepingSaves[line] = true
	case s.snapshot.data != 0:
		where := clue{stack: r.Stack, at: r, exact: true}
		if t.keepingSaves[line] && s.snapshot.restarted {
			where.lost, where.field = notReadBack, `^(last|cur|current)?snap(shot)?(data|bytes)?$`
		} else if t.keepingSaves[line] {
			where.stack = r.Stack[min(1, len(r.Stack)):]
		}
		t.risked(snapshots, where, "%s saves its state without its snapshot, which erases the stored one; pass the snapshot to each Save, and read "+
			"it back at a restart (§7)", s.name)
	}
	s.snapshot.data, s.snapshot.restarted, s.snapshot.unsaved = r.Snapshot, false, nil
}

// followSnapshot is called for each state. `base` is where the log began before it.
func (t *teller) followSnapshot(s *server, base int, r *record) {
	t.checkOlderSnapshot(s, r)
	t.checkNewSnapshot(s, r)
	if t.log != nil && t.log.firstIn(r) > t.log.firstIn(s.state) {
		where := t.changeOf(r, r.Log)
		if !slices.Contains(s.waiting, s.save) {
			s.snapshot.unsaved = t.incompleteChange(r, r.Log, true)
		} else if t.detailed && s.save.Snapshot == s.snapshot.data && s.save.Snapshot != unknown {
			t.suspect(t.mistakeNow(snapshots, *where, "%s drops its entries up to %d, but does not pass the new snapshot to Save (§7)", s.name, t.snapshotEnd(s, r)))
		}
		t.checkSnapshotTerm(s, r, func(path string) clue {
			written := *t.changeOf(r, path)
			written.orElse = where.field
			return written
		})
		if s.snapshot.installed = nil; s.snapshots[s.snapshot.end] != 0 {
			s.snapshot.installed = where
		}
	}
	applied, before := valueOf(r.Fields, appliedName), valueOf(s.state.Fields, appliedName)
	switch {
	case applied == unknown:
	case s.log.base > base && applied < s.snapshot.end && s.snapshot.installed != nil:
		t.noteLagging(s, *t.changeOf(r, r.Log), applied)
	case s.snapshot.lagging != nil && applied >= s.snapshot.end && (applied > before+1 || applied > s.snapshot.end):
		t.appliedFollows, s.snapshot.lagging = t.appliedFollows || applied == s.snapshot.end, nil
	}
}

func (t *teller) noteLagging(s *server, where clue, applied int) {
	s.snapshot.lagging = t.mistakeNow(applying, where, "%s has a snapshot up to entry %d, but its lastApplied stays at %d; go on after the snapshot (§7)",
		s.name, s.snapshot.end, applied)
}

// checkOlderSnapshot goes by a field's name, because a log that moves back fits no numbering.
func (t *teller) checkOlderSnapshot(s *server, r *record) {
	for _, m := range s.handling {
		if m.kind != "snapshot" {
			continue
		}
		for _, path := range matching(r.Fields, snapshotIndexName) {
			if old := s.state.Fields.get(path); r.Fields.get(path) == m.index && m.index < old && r.Kept < len(s.state.whole) {
				t.broken(snapshots, t.clueAt(r, exactly(path)), "%s replaces its snapshot up to entry %d by an older one, up to entry %d; ignore a "+
					"snapshot that ends at or before your commit index (§7)", s.name, old, m.index)
			}
		}
	}
}

// checkNewSnapshot goes by the names, too. A first snapshot may drop or add a placeholder, so its entries are not counted.
func (t *teller) checkNewSnapshot(s *server, r *record) {
	index, old := valueOf(r.Fields, snapshotIndexName), valueOf(s.state.Fields, snapshotIndexName)
	if index <= old || old == unknown || t.origin != (origin{}) {
		return
	}
	if dropped := s.state.Count - r.Count; dropped != index-old && dropped > 0 && old > 0 && s.snapshots[index] == 0 && s.snapshots[old] == 0 {
		t.suspect(t.mistakeNow(snapshots, *t.changeOf(r, r.Log), "%s moves its snapshot from entry %d to %d, but its log gets shorter by %d; the other "+
			"entries must keep their indexes (§7)", s.name, old, index, dropped))
	}
	truth, known := t.committed[index]
	for _, path := range matching(r.Fields, snapshotTermName) {
		if term := r.Fields.get(path); known && index == t.snapshotEnd(s, r) && term != truth.Term && term > 0 && term != s.state.Fields.get(path) {
			t.risked(snapshots, t.clueAt(r, exactly(path)), "%s gives its snapshot up to entry %d the term %d, but that entry has term %d (§7)",
				s.name, index, term, truth.Term)
		}
	}
}

// snapshotEnd differs from the log's base if logIn has taken a real first entry for a placeholder.
func (t *teller) snapshotEnd(s *server, r *record) int {
	if t.log == nil || s.log.base == 0 || t.log.firstIn(r) != s.log.base {
		return s.log.base
	}
	named := valueOf(r.Fields, snapshotIndexName)
	isFirstEntry := s.log.base == 1 && named != 1 && len(r.whole) > 0 && r.whole[0].Command != ""
	if t.log.after == 1 || named == s.log.base-1 || isFirstEntry {
		return s.log.base - 1
	}
	return s.log.base
}

// checkDelivered is called for each entry that the service gets.
func (t *teller) checkDelivered(s *server, index int, r *record) {
	if index <= s.snapshot.end && r.Text == "" && s.snapshot.lagging != nil {
		t.suspect(s.snapshot.lagging) // it has applied its placeholder
	}
	if where := s.snapshot.installed; where != nil && t.commit != "" && s.applied < s.snapshot.end && index > s.snapshot.end {
		t.suspect(t.mistakeAt(r, snapshots, *where, "%s sends entry %d to applyCh before the snapshot up to entry %d that it has installed (§7)",
			s.name, index, s.snapshot.end))
	}
}

// checkSnapshotTerm is called when the log has a new base. A wrong value may be one that nobody reads, so
// it is only noted while another place has the true term.
func (t *teller) checkSnapshotTerm(s *server, r *record, blame func(path string) clue) {
	s.snapshot.wrongTerms, s.snapshot.end = map[int]clue{}, t.snapshotEnd(s, r)
	truth, known := t.committed[s.snapshot.end]
	if !known {
		return
	}
	if len(r.whole) > 0 && t.log.firstIn(r) == s.snapshot.end && r.whole[0].Term != truth.Term {
		s.snapshot.wrongTerms[r.whole[0].Term] = blame(r.Log)
	}
	for _, path := range matching(r.Fields, snapshotTermName) {
		if term := r.Fields.get(path); term != truth.Term {
			s.snapshot.wrongTerms[term] = blame(path)
		}
	}
}

// wrongSnapshotTerm returns the line that gave the snapshot the lowest wrong term, if its last entry is at `index`.
func (s *server) wrongSnapshotTerm(index int) (where clue, term int, wrong bool) {
	for one, line := range s.snapshot.wrongTerms {
		if index == s.snapshot.end && (!wrong || one < term) {
			where, term, wrong = line, one, true
		}
	}
	return where, term, wrong
}

func (t *teller) checkRestoredSnapshot(s *server, before, r *record) {
	s.snapshot.restarted, s.snapshot.lagging, s.snapshot.installed = true, nil, nil
	for _, path := range matching(r.Fields, snapshotIndexName) {
		if s.save == nil || r.Fields.get(path) > 0 || s.save.Fields.get(path) <= 0 || before.Fields.get(path) <= 0 {
			continue
		}
		m := t.mistakeNow(lostEntry, t.lostIn(s, r, path, lostSomewhere), "%s restarts without the index of its snapshot, which was %d"+restoreAdvice,
			s.name, s.save.Fields.get(path))
		if t.log != nil && t.log.offset == path {
			t.keep(m)
		} else {
			t.suspect(m)
		}
	}
	if t.log == nil {
		return
	}
	earlier := s.snapshot.wrongTerms
	t.checkSnapshotTerm(s, r, func(path string) clue { return t.lostIn(s, r, path, lostSomewhere) })
	for term, where := range earlier { // it has only read back what was wrong before
		if _, still := s.snapshot.wrongTerms[term]; still {
			s.snapshot.wrongTerms[term] = where
		}
	}
	if applied := valueOf(r.Fields, appliedName); applied != unknown && max(0, applied) < s.snapshot.end {
		where := t.lostIn(s, r, "", notReadBack)
		where.field, where.orElse = appliedField, commitField
		t.noteLagging(s, where, applied)
	}
}

// noteSnapshotReply is called for each reply that a leader gets.
func (t *teller) noteSnapshotReply(s *server, m *message) {
	way := link{s.number, m.to}
	follower := t.servers[m.to]
	switch old := t.resending[way]; {
	case m.kind == "vote" || m.term != s.term:
	// Some leaders send their heartbeats apart from their entries, and ignore the replies.
	case old != nil && m.kind != "snapshot" && m.call.Count == 0 && (m.granted != 0 || t.isTimely(m) && m.index > old.acknowledged.index):
	case m.kind != "snapshot" || !m.acceptsSnapshot() || !t.isTimely(m) || t.log != nil && !follower.log.covers(m.index, m.entryTerm):
		delete(t.resending, way)
	case old == nil || old.acknowledged.term != m.term || old.acknowledged.index != m.index:
		t.resending[way] = &resent{acknowledged: m, at: t.now, answered: true}
	default:
		old.answered = true
	}
}

// noteAfterSnapshot is called for each request of a leader.
func (t *teller) noteAfterSnapshot(s *server, m *message) {
	way := link{s.number, m.to}
	switch old := t.resending[way]; {
	case old == nil || old.acknowledged.term != m.term:
	case m.kind != "snapshot":
		if t.movesOn++; m.call.Count > 0 {
			delete(t.resending, way)
		}
	case old.answered && m.index == old.acknowledged.index && t.now.Time-old.at.Time > longestReaction:
		t.resends, old.answered = t.resends+1, false
		if old.times++; t.worstResent == nil || old.times > t.worstResent.times {
			t.worstResent = old
		}
	}
}

// judgeSnapshots is called at the end. Needless elections may cut each series short, so it also adds them up.
func (t *teller) judgeSnapshots() {
	const leastResends = 5
	if worst := t.worstResent; worst != nil && (worst.times >= leastResends || t.resends >= leastResends && t.movesOn == 0) {
		m := worst.acknowledged
		t.keep(t.mistakeAt(worst.at, snapshots, replyClue(m, worst.at), "server %d has acknowledged the snapshot up to entry %d, but %s sends it "+
			"again and again; after the reply, raise nextIndex and matchIndex (§7)", m.to, m.index, t.servers[m.call.node].name))
	}
	for number := 0; number < t.peers && !t.appliedFollows; number++ {
		if s := t.servers[number]; s != nil && s.snapshot.lagging != nil && (t.lagging == nil || s.snapshot.lagging.time > t.lagging.time) {
			t.lagging = s.snapshot.lagging
		}
	}
}

// ---- source.go

// The student's functions, and how to find one.

func (lab *folder) place(file string, line int) string {
	name, _ := lab.short(file)
	return fmt.Sprintf("%s:%d", name, line)
}

type source struct {
	lab       *folder
	set       *token.FileSet
	functions []*ast.FuncDecl
}

func (lab *folder) source() source {
	s := source{lab: lab, set: token.NewFileSet()}
	for _, dir := range lab.ownDirs() {
		for _, file := range lab.parseInto(s.set, dir) {
			for _, declaration := range file.Decls {
				if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil && lab.isStudents(s.set.Position(f.Pos()).Filename) {
					s.functions = append(s.functions, f)
				}
			}
		}
	}
	return s
}

func (s source) placeAt(f *ast.FuncDecl, at spot) string {
	return fmt.Sprintf("%s (%s)", s.lab.place(at.file, at.line), f.Name.Name)
}

func (s source) placeIn(f *ast.FuncDecl, at token.Pos) string {
	position := s.set.Position(at)
	return s.placeAt(f, spot{position.Filename, position.Line})
}

func (s source) first(is func(*ast.FuncDecl) bool) *ast.FuncDecl {
	if i := slices.IndexFunc(s.functions, is); i >= 0 {
		return s.functions[i]
	}
	return nil
}

func (s source) named(name string) *ast.FuncDecl {
	return s.first(func(f *ast.FuncDecl) bool { return f.Name.Name == name })
}

func (s source) functionAt(at spot) *ast.FuncDecl {
	return s.first(func(f *ast.FuncDecl) bool {
		first, last := s.set.Position(f.Pos()), s.set.Position(f.End())
		return filepath.Clean(at.file) == first.Filename && first.Line <= at.line && at.line <= last.Line
	})
}

// isHandler reports whether labrpc could call the function.
func isHandler(f *ast.FuncDecl) bool {
	parameters := f.Type.Params.List
	if f.Recv == nil || !f.Name.IsExported() || f.Type.Results != nil || len(parameters) != 2 {
		return false
	}
	_, pointer := parameters[1].Type.(*ast.StarExpr)
	return pointer
}

// functionOf tries the alternatives of a pattern in order. It prefers a handler to another function whose name fits.
func (s source) functionOf(c clue) *ast.FuncDecl {
	if c.handler == "" && len(c.stack) > 0 {
		return s.functionAt(c.stack[0])
	}
	for _, pattern := range strings.FieldsFunc(c.handler, func(c rune) bool { return c == '|' }) {
		name := regexp.MustCompile(pattern)
		fits := func(f *ast.FuncDecl) bool { return name.MatchString(plain(f.Name.Name)) }
		if f := cmp.Or(s.first(func(f *ast.FuncDecl) bool { return isHandler(f) && fits(f) }), s.first(fits)); f != nil {
			return f
		}
	}
	return nil
}

func firstNode(f *ast.FuncDecl, is func(ast.Node) bool) (found ast.Node) {
	contains(f, func(node ast.Node) bool {
		if is(node) {
			found = node
		}
		return found != nil
	})
	return found
}

func firstCall(f *ast.FuncDecl, name string) ast.Node {
	return firstNode(f, func(node ast.Node) bool {
		call, ok := node.(*ast.CallExpr)
		return ok && lastName(call.Fun) == name
	})
}

func calls(f *ast.FuncDecl, name string) bool { return firstCall(f, name) != nil }

// lastName returns the b in a.b[c].
func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.IndexExpr:
		return lastName(e.X)
	}
	return ""
}

// ---- stalls.go

// Finds what a cluster was still waiting for when the run ended. That counts only if the test has failed.

// Some leaders send their heartbeats apart from their entries, so each kind has its own attempt.
type search struct {
	link
	withEntries bool
}

// An attempt is a leader's search for the place where a follower's log matches its own.
type attempt struct {
	term     int
	last     *message // the latest refusal that answered a new request
	at       int64    // when that refusal arrived
	repeated int      // refusals in a row for the same previous entry
	single   int      // steps back by one entry
}

// A debt is a step that a server has had every reason to take since a record.
type debt struct {
	since *record
	index int
	line  *clue // that has raised the commit index
}

type debts struct {
	commit, apply debt
	news, entries debt    // its leader owes it the commit index, and entries
	accepted      *record // its latest reply that has accepted a request
}

// noteAccepted is called when a follower has accepted a request, and nothing is wrong with that.
func (t *teller) noteAccepted(s *server, m *message) {
	if m.kind == "append" && m.index != unknown {
		s.owes.commit.owe(t.now, min(m.commit, m.index+m.call.Count, s.log.last()), s.commit)
	}
	leader := t.servers[m.call.node]
	if s.owes.accepted = t.now; m.term != leader.term {
		return
	}
	if e, held := leader.log.at(leader.commit); held && e.Term == m.term && m.commit != unknown && m.commit < e.Index && s.log.covers(e.Index, e.Term) {
		s.owes.news.owe(t.now, e.Index, s.commit)
	}
	if e, _ := leader.log.at(leader.log.last()); e.Term == m.term {
		s.owes.entries.owe(t.now, e.Index, s.log.last())
	}
}

// withheld finds a leader whose requests reach a follower, but lack what it needs.
func (t *teller) withheld(s *server) *mistake {
	last := s.owes.accepted
	isOwed := func(d debt, reached int) bool {
		return t.isOverdue(d, reached) && d.since.rpc.term == last.rpc.term && last.Time-d.since.Time > int64(time.Second)
	}
	if d := s.owes.news; isOwed(d, s.commit) && last.rpc.commit < d.index {
		return t.mistakeAt(last, noReplication, requestClue(last.rpc, "commit"), "server %d has committed entry %d, but its %s to %s still has "+
			"LeaderCommit %d (figure 2)", last.rpc.call.node, d.index, last.rpc.handler(), s.name, last.rpc.commit)
	}
	if d := s.owes.entries; isOwed(d, s.log.last()) && last.rpc.index+last.rpc.call.Count < d.index {
		return t.mistakeAt(last, noReplication, requestClue(last.rpc, logField), "server %d leads and reaches %s, but does not send it entry %d (figure 2)",
			last.rpc.call.node, s.name, d.index)
	}
	return nil
}

// Fewer elections without a winner may be chance.
const leastTies = 4

// endlessTies finds candidates that keep starting their elections together. The clue points at their timeout.
func (t *teller) endlessTies(where clue) *mistake {
	var last *message
	var tied []int // terms
	for _, m := range t.messages {
		if m.kind != "vote" && last != nil && m.term >= last.term {
			tied = nil
		} else if m.kind == "vote" && m.granted == 0 && m.replyTerm == m.term && t.candidates[[2]int{m.to, m.term}] {
			last, tied = m, joined(tied, m.term)
		}
	}
	if len(tied) < leastTies || 2*len(tied) <= last.term-tied[0] {
		return nil
	}
	return t.mistakeAt(last.call, noElection, where, "there are split votes in %d terms, "+
		"and nobody has led since; draw a new random timeout for each election, from a wide range (§5.2)", len(tied))
}

func (d *debt) owe(r *record, index, reached int) {
	if (d.index <= reached || d.since.rpc.term != r.rpc.term) && index > reached {
		*d = debt{since: r, index: index}
	}
}

func (t *teller) isOverdue(d debt, reached int) bool {
	return d.index > reached && t.end-d.since.Time > int64(1500*time.Millisecond)
}

func (t *teller) noteAnswer(s *server, m *message) {
	t.noteSearch(s, m)
	last, carried := m.lastEntry()
	accepted := carried && m.granted != 0 && m.term == s.term && m.replyTerm <= m.term
	if accepted && last.Term == s.term && last.Index > s.commit && 2*(t.confirmations(s, last.Index)+1) > t.peers {
		s.owes.commit.owe(t.now, last.Index, s.commit)
	}
}

// noteSearch is called for each reply that reaches a leader.
func (t *teller) noteSearch(s *server, m *message) {
	way := search{link{s.number, m.to}, m.call.Count > 0}
	a := t.attempts[way]
	switch {
	case m.kind != "append" || m.index == unknown || m.term != s.term || m.replyTerm > m.term:
	case m.granted != 0:
		delete(t.attempts, way)
		if other := t.attempts[search{way.link, true}]; other != nil && m.index >= other.last.index {
			delete(t.attempts, search{way.link, true})
		}
	case a == nil || a.term != m.term:
		t.attempts[way] = &attempt{term: m.term, last: m, at: t.now.Time, repeated: 1}
	case m.call.Time > a.at: // the leader knew of the last refusal when it sent this request
		if m.index == a.last.index-1 {
			a.single++
		}
		if a.repeated++; m.index != a.last.index {
			a.repeated = 1
		}
		a.last, a.at = m, t.now.Time
	}
}

func (t *teller) checkProgress() {
	for number := 0; number < t.peers; number++ {
		s := t.servers[number]
		if s == nil {
			continue
		}
		if t.checkIdle(s, t.end); s.oddNext != nil {
			t.suspect(s.oddNext)
		}
		for follower := 0; follower < t.peers; follower++ {
			t.stall = cmp.Or(t.stall, t.endlessSearch(s, search{link{number, follower}, true}), t.endlessSearch(s, search{link{number, follower}, false}))
		}
	}
	for number := 0; number < t.peers && t.commit != ""; number++ {
		if s := t.servers[number]; s != nil {
			t.stall = cmp.Or(t.stall, t.overdueStep(s), t.withheld(s))
		}
	}
	if ties := t.endlessTies(clue{handler: "rand.*time|rand.*elect|elect.*time|^ticker$"}); ties != nil {
		t.suspect(ties)
	}
}

func (t *teller) endlessSearch(s *server, way search) *mistake {
	const leastRefusals, leastSteps = 5, 20
	a := t.attempts[way]
	follower := way.link[1]
	if a == nil || a.term != s.term || t.end-a.at > int64(3*time.Second) {
		return nil
	}
	m, where := a.last, t.clueAt(a.last.call, "^next")
	where.at, where.ran = m.back, slices.DeleteFunc(slices.Clone(where.ran), func(r *record) bool { return r.Time < a.at })
	where.answers = true
	own, held := t.servers[follower].log.at(m.index)
	switch {
	case a.repeated >= leastRefusals && held && own.Term == m.entryTerm:
		return t.mistakeAt(m.reply, wrongLog, t.clueIn(m, ""), "%s has refused %d times what follows entry %d, although it has that entry (figure 2)",
			t.nameOf(follower), a.repeated, m.index)
	case a.repeated >= leastRefusals:
		return t.mistakeAt(m.back, slowSearch, where, "%s has refused %d times what follows entry %d, and %s, the leader of term %d, does not go "+
			"back to an earlier entry (§5.3)", t.nameOf(follower), a.repeated, m.index, s.name, a.term)
	case a.single >= leastSteps:
		return t.mistakeAt(m.back, slowSearch, where, "%s has gone back %d times by a single entry, and has not reached the log of %s yet; "+
			"go back by a whole term at once (end of §5.3)", s.name, a.single, t.nameOf(follower))
	}
	return nil
}

func (t *teller) overdueStep(s *server) *mistake {
	if d := s.owes.apply; t.isOverdue(d, max(s.applied, s.log.base)) {
		where := *d.line
		where.applies = true
		return t.mistakeAt(d.since, applying, where, "%s has committed entry %d, but does not send it to applyCh; check "+
			"that each commit wakes the goroutine that applies (figure 2)", s.name, d.index)
	}
	d := s.owes.commit
	if !t.isOverdue(d, s.commit) || d.since.rpc.term != s.term {
		return nil
	}
	m := d.since.rpc
	switch {
	case m.call.node != s.number:
		return t.mistakeAt(d.since, noReplication, t.clueIn(m, ""), "%s accepts %s with LeaderCommit %d, but does not commit entry %d (figure 2)",
			s.name, m.handler(), m.commit, d.index)
	case m.to < len(t.match) && s.state.Fields.get(t.match[m.to]) < d.index:
		return t.mistakeAt(d.since, noReplication, replyClue(m, d.since), "server %d has acknowledged entry %d, but %s does not raise its matchIndex "+
			"that far (figure 2)", m.to, d.index, s.name)
	}
	return t.mistakeAt(d.since, noReplication, clue{stack: m.call.Stack, field: exactly(t.commit), at: d.since}, "a majority has entry %d of term %d, but "+
		"%s, the leader of that term, does not commit it (figure 2)", d.index, s.term, s.name)
}

// ---- summary.go

// The last lines of `test`: each cause with its line, the likeliest first, and the command to run next.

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

// ---- symptoms.go

// Some messages of the course's tests say which function to read, even if no rule was broken.

type knownMessage struct {
	words *regexp.Regexp
	what  string
	topic topic
	clue  clue
}

var knownMessages = []knownMessage{
	{regexp.MustCompile(`apply out of order`), "a server sends entries to applyCh out of order, or sends one twice", applying, clue{applies: true}},
	{regexp.MustCompile(`apply error: commit index`), "two servers send different commands to applyCh for one index", applying, clue{applies: true}},
	{regexp.MustCompile(`(?i)snapshot (decode|doesn't match)|nil snapshot`), "the service gets a snapshot that is empty, or has another index than it says",
		applying, clue{handler: snapshotHandler}},
	{regexp.MustCompile(`(got|expected|wrong) index \d`), "Start returns another index than the test expects; the tests allow no entries of your own",
		"", clue{handler: "^start$"}},
	{regexp.MustCompile(`(?i)log size too large`), "the saved state does not shrink; Snapshot must drop the entries that it covers, and save",
		snapshots, clue{handler: "^snapshot$"}},
}

func (p *player) explainMessage(message string) (finding, bool) {
	for _, known := range knownMessages {
		if known.words.MatchString(message) && !p.lab.tiny {
			return finding{what: known.what, places: p.lab.locate(known.clue).places, guess: true, topic: known.topic, rule: known.what}, true
		}
	}
	return finding{}, false
}

// ---- tally.go

// Collects what one `test` has found. Each cause counts once. This is also the object of -json.

type testRow struct {
	Name        string  `json:"name"`
	Passes      bool    `json:"passes"`
	Seeds       int     `json:"seeds"` // how many were played
	FailedSeeds []int   `json:"failed_seeds"`
	Message     string  `json:"message,omitempty"`
	Suspicion   bool    `json:"failure_is_suspicion,omitempty"`
	Seconds     float64 `json:"seconds"`

	next     string   // the command that plays its failure again
	symptoms []string // of the failures that were reported
}

type cause struct {
	What      string   `json:"what"`
	Places    []string `json:"look_at"`
	Guess     bool     `json:"look_at_is_guess,omitempty"`
	Finding   bool     `json:"finding"` // no test of the lab fails for it
	Test      string   `json:"first_in"`
	Seed      int      `json:"seed,omitempty"`
	Trace     string   `json:"trace,omitempty"`
	Fails     []string `json:"fails"`
	Unnoticed []string `json:"unnoticed_in"`
	Checks    []string `json:"fails_in_raftarium"`
	MayFail   []string `json:"may_fail,omitempty"` // it is a possible cause of these tests' failures
	Next      string   `json:"next,omitempty"`     // the command that leads to it
	Smallest  []string `json:"smallest_case,omitempty"`

	topics  []topic
	gravity gravity
}

type tally struct {
	Version     int        `json:"version"`
	ExitCode    int        `json:"exit_code"`
	Error       string     `json:"error,omitempty"`
	FailedSeeds int        `json:"failed_seeds"`
	Findings    int        `json:"findings"`
	Tests       []*testRow `json:"tests"`
	Causes      []*cause   `json:"causes"`
	Suspicions  []string   `json:"suspicions,omitempty"`  // from core check and the campaign
	SmallCases  int        `json:"small_cases,omitempty"` // how many were tried
	NotChecked  []string   `json:"not_recognised"`
	LeftOut     []string   `json:"left_out"`
	NotPlayed   []string   `json:"not_played,omitempty"` // until the end: all chosen tests

	byRule map[string]*cause
	traced bool // a trace has been written
}

const tallyVersion = 1

func newTally() *tally {
	return &tally{Version: tallyVersion, Tests: []*testRow{}, Causes: []*cause{}, NotChecked: []string{}, LeftOut: []string{}, byRule: map[string]*cause{}}
}

func joined[T comparable](list []T, more ...T) []T {
	for _, one := range more {
		if !slices.Contains(list, one) {
			list = append(slices.Clip(list), one)
		}
	}
	return list
}

func counted(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprint(n, " ", noun, "s")
}

func (t *tally) addTest(name string, suspicion bool) *testRow {
	t.Tests = append(t.Tests, &testRow{Name: name, FailedSeeds: []int{}, Suspicion: suspicion})
	return t.Tests[len(t.Tests)-1]
}

// passes reports whether all tests of a part pass, such as "B".
func (t *tally) passes(part string) bool {
	return !slices.ContainsFunc(t.Tests, func(row *testRow) bool {
		parts := partsOf([]string{row.Name})
		return !row.Passes && (parts == nil || parts[0] == part)
	})
}

// firstLine returns "raft.go:12" for a place that may also name its function.
func firstLine(places []string) string {
	if len(places) == 0 {
		return ""
	}
	line, _, _ := strings.Cut(places[0], " (")
	return line
}

// known returns the cause that lies in the same line. For one topic, any line in common will do.
func (t *tally) known(f finding) *cause {
	for _, c := range t.Causes {
		shares := f.topic != "" && slices.Contains(c.topics, f.topic) && slices.ContainsFunc(f.places, func(place string) bool { return slices.Contains(c.Places, place) })
		if shares || len(f.places) > 0 && firstLine(c.Places) == firstLine(f.places) || len(f.places) == 0 && c == t.byRule[f.rule] {
			return c
		}
	}
	return nil
}

func (t *tally) causeOf(f finding, test string, seed int) (c *cause, isNew bool) {
	if c = t.known(f); c == nil {
		c = &cause{What: f.what, Places: append([]string{}, f.places...), Guess: f.guess, Test: test, Seed: seed, Fails: []string{}, Unnoticed: []string{}, Checks: []string{}}
		t.Causes, isNew = append(t.Causes, c), true
	}
	if f.mistake == nil {
		c.gravity = max(c.gravity, symptom)
	} else {
		c.gravity = max(c.gravity, f.mistake.gravity)
	}
	if c.topics = joined(c.topics, f.topic); f.rule != "" {
		t.byRule[f.rule] = c
	}
	return c, isNew
}

func (c *cause) noteUnnoticed(test string) { c.Unnoticed = joined(c.Unnoticed, test) }

func (c *cause) where() string {
	if len(c.Places) == 0 {
		return ""
	}
	return ", at " + listPlaces(c.Places[:1], c.Guess)
}

func (t *tally) conclude(o options, err error) {
	if o.testsOnly {
		t.LeftOut = append(t.LeftOut, "all findings: -tests-only does not look for them")
	}
	for _, row := range t.Tests {
		t.FailedSeeds += len(row.FailedSeeds)
		t.NotPlayed = slices.DeleteFunc(t.NotPlayed, func(name string) bool { return name == row.Name && row.Seeds > 0 })
	}
	t.Tests = slices.DeleteFunc(t.Tests, func(row *testRow) bool { return row.Seeds == 0 })
	t.rankCauses()
	for _, c := range t.Causes {
		c.Unnoticed = slices.DeleteFunc(c.Unnoticed, func(test string) bool { return slices.Contains(c.Fails, test) })
		onlySuspected := c.gravity == symptom && len(c.MayFail) > 0
		if c.Finding = len(c.Fails) == 0 && !onlySuspected && !o.testsOnly; c.Finding {
			t.Findings++
		}
	}
	switch {
	case err != nil:
		t.ExitCode, t.Error = exitCannotRun, err.Error()
	case t.FailedSeeds > 0 || o.strict && t.Findings > 0:
		t.ExitCode = exitFails
	}
}

// abridged names the first few.
func abridged(names []string) string {
	const most = 4
	if len(names) > most+1 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}

func (t *tally) counts(real bool) string {
	unit := "failed seed"
	if real {
		unit = "failed run"
	}
	return counted(t.FailedSeeds, unit) + ", " + counted(t.Findings, "finding")
}

func (t *tally) json() []byte {
	text, _ := json.Marshal(t) // it holds nothing that JSON lacks
	return append(text, '\n')
}

// ---- timers.go

// Finds a request that resets the election timer and should not, or the reverse. The timer is whatever field
// the accepted requests of a leader reset. A refusal in a new term is left alone, because etcd resets its timer then, too.

type timers struct {
	accepted int                 // requests of a leader
	resets   map[string]int      // by field: how many of those reset it
	refusals map[string]*mistake // by field
	order    []string

	needless          *mistake // the first election although the leader's requests kept coming
	needlessElections int
	resetsUnseen      bool     // such requests have kept a follower quiet for longer than any timeout, perhaps through a channel
	quietGrant        *mistake // the first granted vote that has reset nothing
	resettingGrants   int
}

// A series of requests from a follower's leader, without a long gap. None of them has run a site of a timer.
type heartbeats struct {
	first, last *message
	count       int
}

// The labs allow ten heartbeats a second, and their network adds a delay.
const longestGap = int64(160 * time.Millisecond)

func (t *teller) noteHeartbeat(s *server, m *message, resets bool) {
	b := &s.beats
	if resets || b.last != nil && (b.last.term != m.term || t.now.Time-b.last.reply.Time > longestGap) {
		*b = heartbeats{}
	}
	if !resets {
		b.first, b.last, b.count = cmp.Or(b.first, m), m, b.count+1
		t.resetsUnseen = t.resetsUnseen || t.now.Time-b.first.reply.Time > int64(2*time.Second)
	}
}

// checkNeedlessElection is called when a server starts an election.
func (t *teller) checkNeedlessElection(s *server) {
	const belowAnyTimeout = int64(100 * time.Millisecond)
	b := s.beats
	if b.count < 3 || b.last.term != s.term-1 || s.entered.learned || t.now.Time-b.last.reply.Time > belowAnyTimeout || t.now.Time-b.first.reply.Time < longestGap {
		return
	}
	t.needlessElections++
	t.needless = cmp.Or(t.needless, t.mistakeNow(timerReset, t.clueIn(b.last, ""), "%s starts an election %d ms after %s from its leader, the last of %d "+
		"in a row; each request of the current leader must reset the election timer (§5.2)", s.name,
		time.Duration(t.now.Time-b.last.reply.Time).Milliseconds(), b.last.handler(), b.count))
}

func newTimers() timers {
	return timers{resets: map[string]int{}, refusals: map[string]*mistake{}}
}

// checkTimer is called when a handler has returned.
func (t *teller) checkTimer(s *server, m *message) {
	var fields []string
	for _, r := range t.ran[t.now.Goroutine] {
		if field := t.sites[r.ID].timer; field != "" {
			fields = append(fields, field)
		}
	}
	t.checkResets(s, m, t.arrived[m], fields)
}

// checkResets takes the fields that the request's handler has reset, and that may be timers.
func (t *teller) checkResets(s *server, m *message, before arrival, fields []string) {
	accepted := m.kind != "vote" && m.kind != "snapshot" && m.granted == 1
	refused := m.granted == 0 && (t.term != "" || t.tiny) && (m.term < before.term || m.kind == "vote" && m.term == before.term) && s.role != "leader" && !before.leads
	if accepted {
		t.accepted++
	}
	resets := len(fields) > 0
	switch {
	case m.kind != "vote" && m.term == s.term:
		t.noteHeartbeat(s, m, resets)
	case m.kind == "vote" && m.granted == 1 && resets:
		t.resettingGrants++
	case m.kind == "vote" && m.granted == 1 && t.quietGrant == nil:
		t.quietGrant = t.mistakeNow(timerReset, t.clueIn(m, exactly(cmp.Or(t.vote, "vote"))), "%s grants its vote to %s, but does not reset its election timer; "+
			"so it may disturb the election that it has just voted in (figure 2)", s.name, t.nameOf(m.call.node))
	}
	for _, field := range fields {
		switch {
		case accepted:
			t.resets[field]++
		case refused && t.refusals[field] == nil:
			t.order = append(t.order, field)
			t.refusals[field] = t.mistakeNow(timerReset, t.clueIn(m, exactly(field)), "%s refuses %s from %s, but resets its election timer; "+
				"reset it only for the current leader, or when you grant a vote (figure 2)", s.name, m.handler(), t.nameOf(m.call.node))
		}
	}
}

// judgeTimers is called at the end. It reports whether the run has shown which field is the timer.
func (t *teller) judgeTimers() bool {
	isTimer := func(field string) bool { return t.resets[field] > 0 && t.resets[field] >= t.accepted }
	if i := slices.IndexFunc(t.order, isTimer); i >= 0 {
		t.keepDeviation(t.refusals[t.order[i]])
	}
	// One such election may be a race between the timer and a request.
	if t.needlessElections > 1 && !t.resetsUnseen {
		t.keepRisk(t.needless)
	}
	for field := range t.resets {
		if isTimer(field) {
			if t.quietGrant != nil && t.resettingGrants == 0 {
				t.keepDeviation(t.quietGrant)
			}
			return true
		}
	}
	return t.accepted == 0
}

// checkIdle finds a follower whose timer does not fire. The tests allow five seconds for a whole election.
func (t *teller) checkIdle(s *server, now int64) {
	const longestTimeout = int64(3 * time.Second)
	if s.active == nil || s.role != "follower" || now-s.active.Time < longestTimeout || t.peers < 2 || t.deadlock {
		return
	}
	where := timerHint.clue
	if s.entered.deposed {
		where = *s.entered.line
	}
	t.keepRisk(t.mistakeAt(s.active, noElection, where, "%s is a follower and hears no leader for the next %.1f s, but starts no election; its "+
		"election timer must run whenever it does not lead (§5.2)", s.name, seconds(now-s.active.Time)))
}

// ---- tiny_answers.go

// Checks that a callback that reports success answers its own entry.

// answers holds what these rules remember.
type answers struct {
	successes []*proposal // they wait for the next look at their peer
	written   int         // the highest index of a write whose client has been answered
}

func (one *proposal) writes() bool { return one.kind == "put" || one.kind == "delete" }

func (t *tinyTeller) noteAnswer(one *proposal, r *record) {
	if one.answer = r; r.Text != "" || one.kind == "" {
		return
	}
	// The client may end the test before the peer's step ends, so an answer is judged at once if its entry is decided.
	if _, decided := t.committed[one.entry.Index]; decided {
		t.checkAnswer(one)
	} else {
		t.successes = append(t.successes, one)
	}
}

// checkAnswersOf is called after a step of the peer, which may have committed more.
func (t *tinyTeller) checkAnswersOf(p *peer) {
	waiting := t.successes[:0]
	for _, one := range t.successes {
		if one.peer == p {
			t.checkAnswer(one)
		} else {
			waiting = append(waiting, one)
		}
	}
	t.successes = waiting
}

func (t *tinyTeller) checkAnswer(one *proposal) {
	p, own, weight := one.peer, one.entry, risky
	report := func(weight, format string, args ...any) {
		t.addFlaw(p, weight, t.mistakeAt(one.answer, wrongAnswer, clue{stack: one.answer.Stack, exact: true, at: one.answer}, format, args...))
	}
	if one.writes() {
		weight = harmful
	}
	switch first, decided := t.committed[own.Index]; {
	case p.now.committed == unknown:
	case decided && first.Term != own.Term:
		report(weight, "%s reports success for the %s that it proposed as entry %d of term %d, but the committed entry %d is of term %d; "+
			"compare both the index and the term of a proposal", p.name, one.kind, own.Index, own.Term, own.Index, first.Term)
	case one.writes() && !decided && own.Index > p.now.committed:
		report(risky, "%s reports success for the %s that it proposed as entry %d, but has committed only up to entry %d; "+
			"answer a request when its own entry is applied", p.name, one.kind, own.Index, p.now.committed)
	case one.writes():
		t.written = max(t.written, own.Index)
	case !decided && p.now.committed < one.mustSee:
		report(onlyHint, "%s answers a %s while it has committed only up to entry %d, although the write in entry %d was answered before that request came",
			p.name, one.kind, p.now.committed, one.mustSee)
	}
}

// ---- tiny_crashes.go

// Leads from a panic or a stall in a TinyKV peer to the values that the line has read, and to their writers.

// A crashScene is a peer at the moment at which its goroutine panics, or ends the program.
type crashScene struct {
	turn   *peerTurn
	values map[string]valueWrite
}

func (t *tinyTeller) noteCrash(u *peerTurn, r *record) {
	if t.crashes == nil {
		t.crashes = map[int]*crashScene{}
	}
	t.findOddities(u)
	t.crashes[r.Goroutine] = &crashScene{u, maps.Clone(u.peer.values)}
}

// explainScene adds to the finding of a crash. The scene may be nil.
func (lab *folder) explainScene(f finding, scene *crashScene) finding {
	if scene == nil {
		return f
	}
	frames := lab.framesOf(f.stack)
	if len(frames) == 0 {
		return f
	}
	u := scene.turn
	inputs := lab.routeIn(cmp.Or(u.end, u.lastWrite)).inputsOf([]codeLine{frames[0].whole()})
	if f.root = oddityBehind(u, inputs, true); f.root != nil {
		f.root = cmp.Or(lab.rootOfMistake(f.root), f.root)
	}
	f.basis = fmt.Sprintf("it stopped here when %s %s", u.peer.name, u.occasion())
	if got := u.got; got != nil {
		f.basis += fmt.Sprintf(" (Term %d, Index %d, LogTerm %d, Commit %d, entries: %d)", got.term, got.index, got.logTerm, got.commit, got.count)
	}
	f.basis += "; the cause may lie earlier"
	f.inputs = lab.describeInputs(scene, inputs)
	return f
}

// explainWait adds the values that the first line of a stall has read. It leaves out those that have changed since.
func (lab *folder) explainWait(f finding) finding {
	if c := f.mistake.clue; c.isAboutTurn() && c.at.turn.work != "start" {
		if e := lab.evidenceFor(c); len(e.lines) > 0 && !e.lines[0].isEntry() {
			f.inputs = lab.describeInputs(&crashScene{c.at.turn, c.at.turn.peer.values}, e.inputsOf(e.lines[:1]))
		}
	}
	return f
}

// describeInputs names the first few values with their writers.
func (lab *folder) describeInputs(scene *crashScene, inputs []string) (lines []string) {
	const most = 4
	var all []valueWrite
	for _, w := range scene.values {
		all = append(all, w)
	}
	slices.SortFunc(all, func(a, b valueWrite) int { return cmp.Compare(b.order, a.order) })
	for _, name := range inputs {
		i := slices.IndexFunc(all, func(w valueWrite) bool {
			parts := partsOfPath(w.path)
			if got := scene.turn.got; got != nil && strings.HasPrefix(w.path, "Prs[") && !strings.HasPrefix(w.path, fmt.Sprintf("Prs[%d]", got.from)) {
				return false
			}
			return parts[len(parts)-1] == name && slices.Contains(inputs, parts[0]) && w.value != unknown
		})
		// Messages and entries have fields with these names, too.
		if i < 0 || len(lines) == most || name == "id" || strings.HasSuffix(all[i].path, ".Term") || all[i].path == "Term" {
			continue
		}
		onlyLeadsOn := name == "prs" && (slices.Contains(inputs, "match") || slices.Contains(inputs, "next")) && all[i].by.turn.work == "start"
		if end := scene.turn.end; onlyLeadsOn || end != nil && all[i].by.Time > end.Time {
			continue
		}
		line := fmt.Sprint(all[i].path, " = ", all[i].value)
		if owner, _, _ := strings.Cut(all[i].path, "."); scene.values[owner+".first"].value > 0 {
			line = fmt.Sprintf("%s from index %d to %d", owner, scene.values[owner+".first"].value, scene.values[owner+".last"].value)
		} else if length, counts := scene.values[owner+".len"]; counts {
			line = fmt.Sprintf("len(%s) = %d", owner, length.value)
		}
		if e := lab.evidenceFor(all[i].clue()); e.writer.site != nil {
			line += fmt.Sprintf(", written at %.3f s by %s", seconds(all[i].by.Time), lab.placeOfLine(e.writer))
		} else if all[i].by.turn.work == "start" {
			line += ", since the peer started"
		}
		lines = append(lines, line)
	}
	return lines
}

// ---- tiny_exchanges.go

// Hands TinyKV's messages to the rules of elections.go, replies.go, timers.go and stalls.go, as
// exchanges.go does for 6.5840. A finding may rest only on notable turns, since a brief record has no others.

const tinyTimer = "electionelapsed"

func (t *tinyTeller) applySharedRules(u *peerTurn) {
	p, get := u.peer, u.end.Fields.get
	was := arrival{u.begin.Time, get("term"), p.oldLog, tinyRoles[get("role")] == "leader"}
	t.timerMoves = t.timerMoves || get("timer") != 0
	if u.got != nil && t.byID[u.got.from] != nil && u.got.from != p.id {
		p.entered.heard = max(p.entered.heard, u.got.term)
		if from := t.byID[u.got.from]; strings.HasSuffix(u.got.kind(), "-reply") {
			t.takeReply(u, from, was)
		} else if u.got.kind() != "" {
			t.takeRequest(u, from, was)
		}
	}
	switch progress := u.end.List[u.end.Kept:]; {
	case p.role == "candidate" && p.term > was.term:
		t.campaigns(u)
	case p.role == "leader" && !was.leads:
		t.takesLead(u, progress)
	case p.role != "leader" && was.leads:
		for p.deposed = u; len(progress) > 0; progress = progress[3:] {
			if other := t.byID[progress[0]]; other != nil && other != p {
				t.raised[link{p.number, other.number}] = entry{Term: was.term, Index: progress[1]}
			}
		}
	}
}

// ownMessage stands for all requests of one kind that a turn sends.
func ownMessage(u *peerTurn, kind string) *message {
	return &message{request: request{kind: kind, term: u.peer.term}, call: u.end}
}

func (t *tinyTeller) campaigns(u *peerTurn) {
	p := u.peer
	if t.peers > 0 {
		t.checkUncountedVotes(p.server)
	}
	if u.work == "tick" { // a leader may also ask it to take over
		p.timeout = u
		t.checkNeedlessElection(p.server)
	}
	t.unwonTerms = joined(t.unwonTerms, p.term)
	t.candidates[[2]int{p.number, p.term}], t.elections[p.number], p.oldMatch = true, &election{request: ownMessage(u, "vote")}, nil
}

func (t *tinyTeller) takesLead(u *peerTurn, progress []int) {
	p := u.peer
	t.checkElection(p.server)
	t.unelected, t.unwonTerms, p.ticksLed = nil, nil, nil
	t.messages = append(t.messages, ownMessage(u, "append"))
	for ; len(progress) > 0; progress = progress[3:] {
		other, match := t.byID[progress[0]], progress[1]
		if other == nil || !t.hasOldMatch(p.server, other.number) {
			continue
		}
		// Some leaders begin at the start of their log, or at its end before their empty entry.
		if isUsual := match <= p.now.truncated+1 || match == p.log.last()-1; !isUsual || match != t.raised[link{p.number, other.number}].Index {
			t.checkOutlivedMatch(p.server, other.number, match, besideWrite(p.values["State"]))
		}
	}
}

// exchangeIn returns the request that a turn has handled, with its reply.
func (t *tinyTeller) exchangeIn(u *peerTurn, from *peer) *message {
	got := u.got
	call := &record{Time: u.begin.Time, Method: got.method, node: from.number}
	if got.by != nil {
		call.Time = got.by.Time + 1 // it follows the reply that the leader was handling, although no time has passed
	}
	if len(got.ends) > 0 {
		call.Count, call.Entries = got.count, got.ends
	}
	m := &message{request: request{got.kind(), got.term, got.index, got.logTerm, got.commit}, call: call, arrival: u.begin, reply: u.end,
		to: u.peer.number, replyTerm: unknown, granted: unknown}
	if u.end.Kept > 0 {
		reply := letterOf(u.end.Method, u.end.List)
		if m.replyTerm, m.granted, t.requests[reply] = cmp.Or(reply.term, unknown), 1-reply.reject, m; reply.term > got.term {
			m.granted = 0
		}
	}
	return m
}

func (t *tinyTeller) takeRequest(u *peerTurn, from *peer, was arrival) {
	p, get := u.peer, u.end.Fields.get
	if u.got.term == 0 || u.got.kind() == "vote" && !t.candidates[[2]int{from.number, u.got.term}] {
		return // it may be a pre-vote
	}
	m := t.exchangeIn(u, from)
	if m.kind == "vote" {
		t.messages = append(t.messages, m)
	}
	if get("notable") == 0 || m.granted == unknown {
		return
	}
	t.checkAnsweredTerm(p.server, m, was.term, p.now.term)
	switch {
	case get("newTimer") != get("timer"):
		t.checkResets(p.server, m, was, []string{tinyTimer})
	case get("timer") != 0: // otherwise a reset would not show
		t.checkResets(p.server, m, was, nil)
	}
}

func (t *tinyTeller) takeReply(u *peerTurn, from *peer, was arrival) {
	p, got, get := u.peer, u.got, u.end.Fields.get
	isVote, asked := got.kind() == "vote-reply", t.requests[got.letter]
	if asked != nil {
		own := *asked // several requests may have had equal replies
		asked, own.back = &own, u.end
	}
	switch e := t.elections[p.number]; {
	case isVote && e != nil && asked == nil:
		e.unclear = true
	case isVote && e != nil && tinyRoles[get("role")] == "candidate":
		if t.noteVoteReply(p.server, asked); e.won == u.end && p.role != "leader" && p.term == e.request.term && t.peers > 0 {
			t.unelected = t.uncountedVotes(p.server, e)
		}
	case !isVote && asked != nil && was.leads && t.detailed:
		t.noteSearch(p.server, asked)
	}
	// After a change of members, the course's code drops the messages of strangers.
	if waits := isVote && p.role == "candidate" && got.reject == 1 || !isVote && p.role == "leader"; waits && got.term > p.term && t.peers > 0 {
		t.ignoresTerm(p.server, u.end, guessed(u.clue("^term$")), got.term, strings.TrimSuffix(got.method, "Response"))
	}
	if match := get("newMatch"); get("notable") == 1 && get("match") != unknown && match > get("match") && match >= p.commit && from.up && t.logsAreKnown() {
		if m := t.blameMatch(p.server, from.number, match, cmp.Or(got.term, p.term), u.clue("^match$")); m != nil {
			t.keepRisk(m)
		}
	}
}

// judgeExchanges is called at the end.
func (t *tinyTeller) judgeExchanges() {
	t.judgeTimers()
	t.judgeOutlivedMatch()
	t.suspectOddities()
	t.recognised("the election timer", t.timerMoves || len(t.candidates) == 0)
}

func (t *tinyTeller) logsAreKnown() bool { return !slices.Contains(t.unknown, "the log") }

// ---- tiny_flaws.go

// Turns the flaws that inside/tinykv has found in a peer's memory, Readys and disk into mistakes, and decides
// which of them explains a failed run. Their records are:
//
//	flaw       the check Count of the peer ID has a new result. Method is its weight and its rule, or empty if all is well
//	           again. Text is the sentence. Stack, Log (a path in the peer's memory) and Server (the kind of blame) say
//	           which line is meant, and To names the course's functions that panic over it
//	unchecked  Text says what is not checked. The checks in List do not fit this solution, and their flaws do not count
//	snapshot   a Ready has a snapshot

// What a flaw proves.
const (
	harmful    = "harm"    // entries or data are lost
	onDisk     = "stored"  // it does harm if the peer restarts before a later write mends it
	risky      = "risk"    // it may do harm
	dormant    = "dormant" // it may do harm, but only after a restart or in a snapshot
	outOfOrder = "order"   // only a crash within a Ready would show it, and the tests have none
	// The others are no findings, because correct code may do the same. They count only if the test fails.
	onlyHint    = "hint"    // it must fail right there
	lastingHint = "lasting" // it may also fail later, while the flaw lasts
	restartHint = "restart" // it must fail at a restart with the flaw
)

// Kinds of blame. Without one, the line has produced the wrong value.
const (
	neverWritten = "unflushed" // the line has filled a batch, and the batch's owner has not written it
	omitted      = "omitted"   // a statement is missing, so the line is a guess
	oneSided     = "one-sided" // only one of two peers has made this write; List has the other peer and their applied index
	fillsReady   = "fills"     // the line that fills this part of the Ready is meant
)

const appliedIndexPath = "applyState.AppliedIndex"

// No test can fail for a mistake of this topic.
const writeOrder topic = "order of writes"

type flaw struct {
	*mistake
	peer     *peer
	check    int
	weight   string
	panicsIn []string
	matters  int64 // when it appeared, or when its peer last stopped with it
	mended   bool
}

type flawBook struct {
	sourceOnce func() source
	withdrawn  []int // checks
	standing   []*flaw
	parting    parting
	appliedIn  map[[2]int]*peerTurn // by a peer's id and applied index
	hasBadDisk bool                 // some flaw may explain what a restarted peer has lost
}

// noteUnchecked reads ahead, because a solution's style may show only after its first flaw.
func (t *tinyTeller) noteUnchecked(records []record) {
	for i := 0; i < len(records) && records[i].Kind != "cleanup"; i++ {
		if r := &records[i]; r.Kind == "unchecked" {
			t.unchecked, t.withdrawn = joined(t.unchecked, r.Text), joined(t.withdrawn, r.List...)
		}
	}
}

func (t *tinyTeller) tellFlaw(r *record) {
	p := t.peerOf(r.ID)
	t.standing = slices.DeleteFunc(t.standing, func(f *flaw) bool {
		f.mended = f.peer == p && f.check == r.Count
		return f.mended
	})
	weight, rule, _ := strings.Cut(r.Method, " ")
	if weight == "" || slices.Contains(t.withdrawn, r.Count) {
		return
	}
	m := t.mistakeNow(topic(fmt.Sprint("storage ", r.Count)), t.flawClue(p, r), "%s %s", p.name, r.Text)
	if m.rule = rule; r.Server == oneSided {
		t.parting = parting{m, r.turn, t.appliedIn[[2]int(r.List)]}
	}
	// One wrong step often shows in several comparisons. The first is the closest to its cause.
	if i := slices.IndexFunc(t.standing, func(f *flaw) bool { return f.peer == p && f.time == r.Time && f.weight == onDisk }); i >= 0 && (weight == onDisk || weight == risky || weight == dormant) {
		m = t.standing[i].mistake
	}
	f := t.addFlaw(p, weight, m)
	f.check, f.panicsIn, t.standing = r.Count, strings.Fields(r.To), append(t.standing, f)
}

func (t *tinyTeller) addFlaw(p *peer, weight string, m *mistake) *flaw {
	f := &flaw{mistake: m, peer: p, weight: weight, matters: m.time}
	switch weight {
	case harmful:
		t.keep(m)
	case outOfOrder:
		m.topic = writeOrder
		t.keepRisk(m)
		return f
	case onDisk, risky, dormant:
		t.hasBadDisk = t.hasBadDisk || m.topic != wrongAnswer
		t.keepRisk(m)
	}
	if t.detailed {
		t.flaws = append(t.flaws, f)
	}
	return f
}

// stopWithFlaws is called when the test stops a peer's store. The peer's next life starts from that disk.
func (t *tinyTeller) stopWithFlaws(p *peer) {
	t.standing = slices.DeleteFunc(t.standing, func(f *flaw) bool {
		if f.peer != p {
			return false
		}
		if f.matters = t.now.Time; f.weight == onDisk {
			t.keep(f.mistake)
		}
		return true
	})
}

// The course's own functions in the student's files. They only do what their callers have decided.
var coursesHelpers = []string{"ClearMeta", "clearMeta", "ScheduleCompactLog", "Send", "sendRaftMessage"}

func takesBatch(f *ast.FuncDecl) bool {
	return slices.ContainsFunc(f.Type.Params.List, func(p *ast.Field) bool { return typeWithoutPackage(p.Type) == "*WriteBatch" })
}

// studentsStack begins at the student's own line. For a batch that was never written, that is a line of the batch's owner.
func (t *tinyTeller) studentsStack(stack []spot, unflushed bool) []spot {
	for i, at := range stack {
		if f := t.sourceOnce().functionAt(at); f != nil && !slices.Contains(coursesHelpers, f.Name.Name) && !(unflushed && takesBatch(f)) {
			return stack[i:]
		}
	}
	return nil
}

// lastWriteOf returns the last change to a value of the peer, or to any part of it.
func (p *peer) lastWriteOf(path string) valueWrite {
	return p.lastWriteThat(func(w valueWrite) bool { return w.path == path || strings.HasPrefix(w.path, path+".") })
}

func (t *tinyTeller) flawClue(p *peer, r *record) clue {
	if r.Server == fillsReady {
		return readyClue(r, r.Log)
	}
	stack := t.studentsStack(r.Stack, r.Server == neverWritten)
	if w := p.lastWriteOf(r.Log); w.by != nil && (len(stack) == 0 || w.by.turn == r.turn) {
		c := w.clue()
		c.guess = r.Server == omitted && len(stack) == 0
		return c
	}
	if len(stack) == 0 {
		return clue{}
	}
	c := clue{stack: stack, exact: true, at: r, guess: r.Server == omitted}
	if r.Server == neverWritten {
		c.beside = &clue{stack: t.studentsStack(r.Stack, false), exact: true}
	} else if len(stack) > 1 {
		c.beside = &clue{stack: stack[1:], exact: true}
	}
	if c.guess && r.Log != "" {
		c.stack = []spot{cmp.Or(t.assignmentOn(stack, plain(r.Log)), stack[0])}
	}
	return c
}

// assignmentOn finds a statement that should have set the field, in the functions of a stack.
func (t *tinyTeller) assignmentOn(stack []spot, field string) spot {
	for _, at := range stack {
		for _, s := range t.sites {
			if slices.Contains(s.fields, field) && t.sourceOnce().functionAt(s.spot) == t.sourceOnce().functionAt(at) {
				return s.spot
			}
		}
	}
	return spot{}
}

// A wrong vote or count fails a test only through one of its consequences.
var (
	wrongDecisions = []topic{secondVote, lostVote, olderLog, lateVote, lateReply, noMajority, olderTerm}
	consequences   = []topic{twoLeaders, truncation, wrongCommit}
)

// A peer that applies an entry after this time has got over a flaw.
const sameTurn = int64(100 * time.Millisecond)

func (f *flaw) isSurvived() bool { return f.peer.lastProgress > f.matters+sameTurn }
func (f *flaw) isProven() bool   { return f.gravity >= risk }

// isSurvivedRestart reports whether a peer has restarted with this mistake on its disk, and nothing is known to be lost.
func (s *retelling) isSurvivedRestart(m *mistake) bool {
	return slices.ContainsFunc(s.flaws, func(f *flaw) bool { return f.mistake == m && f.weight == onDisk }) &&
		!slices.ContainsFunc(s.flaws, func(f *flaw) bool { return f.weight == harmful || f.rule == m.rule && !f.isSurvived() }) &&
		!slices.ContainsFunc(s.harms, func(other *mistake) bool { return other.topic == lostEntry })
}

// setAsideHarmless lets such mistakes and wrong decisions count as risks, if the run shows no consequence. Real code often has
// several mistakes, and these must not hide the one that has failed the test.
func (s *retelling) setAsideHarmless() {
	if s.lostCommit || slices.ContainsFunc(s.harms, func(m *mistake) bool { return slices.Contains(consequences, m.topic) }) {
		return
	}
	for s.mistake != nil && (slices.Contains(wrongDecisions, s.mistake.topic) || s.isSurvivedRestart(s.mistake)) {
		first := s.mistake
		s.harms = slices.DeleteFunc(s.harms, func(m *mistake) bool { return m.rule == first.rule })
		s.mistake, first.gravity = nil, risk
		if s.keepRisk(first); len(s.harms) > 0 {
			s.keep(s.harms[0])
		}
	}
}

// fatalFlaw returns the flaw that best explains why a run has failed, or nil. That is a flaw over which the course's code
// has panicked, or else the first after which its peer has applied nothing more. If the end of the run shows no
// certain line, the first flaw that has lasted until then will do.
func (p *player) fatalFlaw(s *retelling, end finding) (m *mistake, certain bool) {
	const mostSurvived = 2 // a hint that peers have got over more often explains nothing
	counts, crashed := map[string]int{}, ""
	if len(s.flaws) > 0 && len(end.stack) > 0 {
		if f := p.lab.source().functionAt(end.stack[0]); f != nil {
			crashed = f.Name.Name
		}
	}
	for _, f := range s.flaws {
		if !f.mended && slices.Contains(f.panicsIn, crashed) {
			return f.mistake, true
		}
		if f.isSurvived() {
			counts[f.rule]++
		}
	}
	for _, f := range s.flaws {
		isHarmless := counts[f.rule] > mostSurvived || f.mended && s.end > f.matters+sameTurn || f.weight == restartHint && f.matters == f.time || len(f.panicsIn) > 0
		if !f.isSurvived() && !f.peer.removed && f.weight != dormant && (f.isProven() || !isHarmless) {
			return f.mistake, false
		}
	}
	for _, f := range s.flaws {
		sleeps := f.weight == dormant && f.matters == f.time && !s.hasSnapshot && !p.testsSnapshots()
		// Without a saved AppliedIndex, the snapshot for which the test waits is never made.
		withholdsSnapshot := f.weight == dormant && f.at.Log == appliedIndexPath && end.mistake != nil && p.testsSnapshots() && !s.hasSnapshot
		if (len(end.places) == 0 || end.guess || withholdsSnapshot) && !sleeps && !f.mended && (f.isProven() || f.weight == lastingHint) {
			return f.mistake, false
		}
	}
	return nil, false
}

// coverage says what the passing seeds of one test could not show.
type coverage struct {
	unchecked           []string
	isRead, hasSnapshot bool
}

func (c *coverage) include(other coverage) {
	c.unchecked, c.isRead, c.hasSnapshot = joined(c.unchecked, other.unchecked...), c.isRead || other.isRead, c.hasSnapshot || other.hasSnapshot
}

func (p *player) testsSnapshots() bool { return strings.Contains(p.test, "Snapshot") }

func (p *player) reportCoverage(c coverage, out *console) {
	if c.isRead && !c.hasSnapshot && p.testsSnapshots() {
		c.unchecked = joined(c.unchecked, "sending and installing snapshots: no peer got one in "+p.test)
	}
	for _, what := range c.unchecked {
		if !slices.Contains(p.tally.LeftOut, what) {
			p.tally.LeftOut = append(p.tally.LeftOut, what)
			printDetail(out, "not checked", what)
		}
	}
}

// ---- tiny_flow.go

// Follows a value back through the statements of a route: to a variable's assignment, a caller's argument, or a function's result.

// assigned returns the value that a statement gives to a target that fits, or nil.
func assigned(statement ast.Node, fits func(target ast.Expr) bool) (value ast.Expr) {
	eachOwn(statement, func(node ast.Node) {
		switch node := node.(type) {
		case *ast.AssignStmt:
			if i := slices.IndexFunc(node.Lhs, fits); i >= 0 {
				value = node.Rhs[min(i, len(node.Rhs)-1)]
			}
		case *ast.IncDecStmt:
			if fits(node.X) {
				value = node.X
			}
		case *ast.RangeStmt:
			if node.Key != nil && fits(node.Key) || node.Value != nil && fits(node.Value) {
				value = node.X
			}
		case *ast.ValueSpec:
			if i := slices.IndexFunc(node.Names, func(name *ast.Ident) bool { return fits(name) }); i >= 0 && len(node.Values) > 0 {
				value = node.Values[min(i, len(node.Values)-1)]
			}
		}
	})
	return value
}

func isNamed(field *regexp.Regexp) func(ast.Expr) bool {
	return func(target ast.Expr) bool { return slices.ContainsFunc(written(target), field.MatchString) }
}

// keyIn returns the value of such a field in a literal, or nil.
func keyIn(literal *ast.CompositeLit, field *regexp.Regexp) ast.Expr {
	for _, element := range literal.Elts {
		if pair, ok := element.(*ast.KeyValueExpr); ok && field.MatchString(plain(lastName(pair.Key))) {
			return pair.Value
		}
	}
	return nil
}

// definitions returns the values that a variable or a parameter has been given, the latest last.
func (w route) definitions(in *site, name *ast.Ident) (values []codeLine) {
	if name.Obj == nil {
		return nil
	}
	var parameters []*ast.Object
	for _, field := range in.function.Type.Params.List {
		for _, one := range field.Names {
			parameters = append(parameters, one.Obj)
		}
	}
	position := slices.Index(parameters, name.Obj)
	isIt := func(target ast.Expr) bool {
		for element, ok := target.(*ast.IndexExpr); ok; element, ok = target.(*ast.IndexExpr) {
			target = element.X
		}
		other, ok := target.(*ast.Ident)
		return ok && other.Obj == name.Obj
	}
	for _, s := range w.sites {
		if value := assigned(s.node, isIt); value != nil {
			values = append(values, codeLine{s, value})
		}
		eachOwn(s.node, func(call *ast.CallExpr) {
			if position >= 0 && position < len(call.Args) && lastName(call.Fun) == in.function.Name.Name && w.order[s.node] < w.order[in.function] {
				values = []codeLine{{s, call.Args[position]}}
			}
		})
	}
	return values
}

// writesPeer reports whether a statement assigns such a field of its receiver, directly or through a local name for a
// part of it. A message, a Ready or a new struct may have a field of the same name.
func (w route) writesPeer(s *site, field *regexp.Regexp) bool {
	return len(s.fields) > 0 && assigned(s.node, func(target ast.Expr) bool {
		const mostAliases = 3
		root := rootOf(target)
		for i := 0; i < mostAliases && root != nil && !isReceiver(s.function, root); i++ {
			all := w.definitions(s, root)
			if root = nil; len(all) > 0 && all[len(all)-1].function == s.function {
				root = rootOf(bare(all[len(all)-1].part.(ast.Expr)))
			}
		}
		return isNamed(field)(target) && root != nil && isReceiver(s.function, root)
	}) != nil
}

// isReceiver also accepts the r of a function such as stepLeader(r *Raft, m pb.Message).
func isReceiver(f *ast.FuncDecl, name *ast.Ident) bool {
	return f.Recv != nil && name.Obj != nil && name.Obj.Decl == f.Recv.List[0] || name.Name == parameterOf(f, "Raft")
}

// sourceOf returns the line from which an expression has merely copied its value, perhaps with a constant added.
func (w route) sourceOf(value codeLine) codeLine {
	e, _ := value.part.(ast.Expr)
	switch e := bare(e).(type) {
	case *ast.BinaryExpr:
		if _, constant := e.Y.(*ast.BasicLit); constant {
			return w.sourceOf(codeLine{value.site, e.X})
		}
	case *ast.Ident:
		if all := w.definitions(value.site, e); len(all) > 0 {
			return all[len(all)-1]
		}
	case *ast.CallExpr:
		if entry := w.callee(value.site, e); entry != nil && filepath.Dir(entry.file) == filepath.Dir(value.file) {
			if exit := w.exitOf(entry.function); exit != nil && len(exit.node.(*ast.ReturnStmt).Results) > 0 {
				return codeLine{exit, exit.node.(*ast.ReturnStmt).Results[0]}
			}
		}
	}
	return codeLine{}
}

// withSources returns a line, and those that its value has come through.
func (w route) withSources(value codeLine) (lines []codeLine) {
	for ; value.site != nil && !slices.Contains(lines, value); value = w.sourceOf(value) {
		lines = append(lines, value)
	}
	return lines
}

// filler returns the line that has last given a field to a struct of this type, or else the literal that leaves the field out.
func (w route) filler(kind string, field *regexp.Regexp, counts func(*site) bool) (found codeLine) {
	w.last(func(s *site) bool {
		if !counts(s) {
			return false
		}
		isLocal := func(target ast.Expr) bool {
			root := rootOf(target)
			return slices.ContainsFunc(selected(target), field.MatchString) && root != nil && !isReceiver(s.function, root)
		}
		eachOwn(s.node, func(literal *ast.CompositeLit) {
			if value := keyIn(literal, field); lastName(literal.Type) == kind && value != nil {
				found = codeLine{s, value}
			} else if lastName(literal.Type) == kind {
				found = codeLine{s, literal}
			}
		})
		if value := assigned(s.node, isLocal); value != nil {
			found = codeLine{s, value}
		}
		return found.site != nil
	})
	return found
}

// lastVerdict returns where the last function has ended that one of these statements has asked for a yes or no.
func (w route) lastVerdict(asks func(*site) bool) []codeLine {
	var exit *site
	for _, s := range w.sites {
		_, unused := s.node.(*ast.ExprStmt)
		eachOwn(s.node, func(call *ast.CallExpr) {
			entry := w.callee(s, call)
			if !unused && asks(s) && entry != nil && entry.function.Recv != nil && resultOf(entry.function) != "" && mentions(entry.function.Type.Results, "bool") {
				exit = w.exitOf(entry.function)
			}
		})
	}
	if exit == nil {
		return nil
	}
	return []codeLine{exit.whole()}
}

// inputsOf returns the plain names of the fields on which some lines depend, the nearest first.
func (w route) inputsOf(lines []codeLine) (fields []string) {
	queue := slices.Clone(lines)
	for i := 0; i < len(queue); i++ {
		line, methods := queue[i], []ast.Expr{}
		eachOwn(line.part, func(node ast.Node) {
			switch node := node.(type) {
			case *ast.SelectorExpr:
				// A field `state` of the student's is not the skeleton's State.
				if name, isGetter := strings.CutPrefix(node.Sel.Name, "Get"); name != "state" && (isGetter || !slices.Contains(methods, ast.Expr(node))) {
					fields = joined(fields, plain(name))
				}
			case *ast.Ident:
				queue = joined(queue, w.definitions(line.site, node)...)
			case *ast.CallExpr:
				methods = append(methods, node.Fun)
				if entry := w.callee(line.site, node); entry != nil && w.exitOf(entry.function) != nil {
					queue = joined(queue, w.exitOf(entry.function).whole())
				}
			}
		})
		if test, ok := conditionAround(line.function, line.node).(*ast.IfStmt); ok {
			queue = joined(queue, codeLine{cmp.Or(w.siteOf(test), line.site), test.Cond})
		}
	}
	return fields
}

// ---- tiny_lagging.go

// Explains why a TinyKV leader and one follower make no progress. It follows their last messages, and
// stops at the first turn that has not done its part.

// commonPrefix returns the index up to which a follower has the leader's log.
func commonPrefix(leader, p *peer) int {
	matched := p.log.last()
	for ; matched > max(p.commit, leader.log.base); matched-- {
		if e, _ := p.log.at(matched); leader.log.covers(matched, e.Term) {
			break
		}
	}
	return matched
}

// lastChance returns the leader's latest turn that should have sent a follower what it lacks, or nil.
func (t *tinyTeller) lastChance(leader, p *peer) *peerTurn {
	if sent := t.recentlyBuilt("append", leader, p); sent != nil {
		return sent.by.turn
	}
	return cmp.Or(t.recentlyHandled("heartbeat-reply", p, leader), t.recentlyHandled("append-reply", p, leader))
}

func (t *tinyTeller) whyBehind(leader, p *peer) *mistake {
	if silence := t.now.Time - t.wireOf(leader, p).lastArrival; silence > settlingTime {
		where := leader.leadersTick.withoutMessage("MsgHeartbeat")
		if t.recentlyBuilt("heartbeat", leader, p) != nil {
			where = clue{} // a filter of the test may drop them
		}
		return t.mistakeNow(noReplication, where, "no message of the leader has reached %s for %.1f s", p.name, seconds(silence))
	}
	m := cmp.Or(t.whyNoSnapshot(leader, p), t.whyRefused(leader, p), t.whyNoEntries(leader, p))
	for _, d := range []*draft{t.recentlyBuilt("snapshot", leader, p), t.recentlyBuilt("append", leader, p), t.lastBuilt[exchangeKey{"append-reply", p.id, leader.id}]} {
		if d != nil && d.odd != nil && d.odd.field == "" {
			m.root = cmp.Or(m.root, d.odd.mistake)
		}
	}
	return m
}

// whyNoSnapshot returns nil unless the leader has gone back so far that it must send a snapshot, or has sent one.
func (t *tinyTeller) whyNoSnapshot(leader, p *peer) *mistake {
	_, nextPath := t.progressPaths(p.id)
	matched, w, key := commonPrefix(leader, p), t.wireOf(leader, p), exchangeKey{"snapshot", leader.id, p.id}
	sent, taken, chance := t.lastBuilt[key], t.lastHandled[key], t.lastChance(leader, p)
	isUseful := sent != nil && sent.term == leader.term && sent.index > matched
	needs := fmt.Sprintf("%s has the leader's log up to entry %d, and the leader has dropped its entries up to %d", p.name, matched, leader.now.truncated)
	switch {
	case isUseful && taken != nil && taken.got.index > matched && taken.got.term == leader.term:
		return t.mistakeNow(snapshots, taken.clue("^pendingsnapshot$"), "a snapshot is never installed: %s. It sent a snapshot up to entry %d at %.3f s, and %s "+
			"has not taken it", needs, taken.got.index, seconds(taken.begin.Time), p.name)
	case leader.value(nextPath) > leader.now.truncated:
		if !isUseful || t.recentlyBuilt("append", leader, p) != nil || chance == nil {
			return nil
		}
	case matched >= leader.now.truncated && t.isRecent(taken):
		where := taken.withoutMessage("MsgAppendResponse")
		if reply := taken.reply(); reply != nil {
			where = guessed(reply.clue("^(index|reject)$"))
		}
		return t.mistakeNow(snapshots, where, "%s has all up to entry %d, but the leader does not learn that, and keeps sending it snapshots", p.name, matched)
	case matched >= leader.now.truncated || chance == nil:
		return nil
	}
	if isUseful && w.snapshotLost {
		return t.mistakeNow(snapshots, chance.withoutMessage("MsgSnapshot"), "a snapshot never arrives: %s. The snapshot of %.3f s was lost, and it sends no other",
			needs, seconds(sent.by.Time))
	} else if isUseful {
		return t.mistakeNow(snapshots, guessed(sent.clue("^snapshot$")), "a snapshot never arrives: %s. It built one at %.3f s", needs, seconds(sent.by.Time))
	}
	return t.mistakeNow(snapshots, chance.withoutMessage("MsgSnapshot"), "a snapshot never arrives: %s, but it sends no snapshot", needs)
}

// whyRefused returns nil unless the follower keeps refusing.
func (t *tinyTeller) whyRefused(leader, p *peer) *mistake {
	for _, withEntries := range []bool{true, false} {
		way := search{link{leader.number, p.number}, withEntries}
		m := t.endlessSearch(leader.server, way)
		if m == nil {
			continue
		}
		asked := t.attempts[way].last
		refusal := asked.reply.turn.reply()
		switch {
		case m.topic == wrongLog:
			m.clue = refusal.clue("^reject$")
		case asked.index <= p.commit && p.commit > 0:
			m = t.mistakeAt(asked.reply, wrongLog, refusal.clue("^reject$"), "%s keeps refusing what follows entry %d, although it has committed all up to entry %d",
				p.name, asked.index, p.commit)
		case refusal != nil && refusal.index >= asked.index:
			hint := refusal.clue("^index$")
			m.what += fmt.Sprintf("; the refusal has Index = %d", refusal.index)
			m.clue.beside = &hint
		}
		return m
	}
	return nil
}

func (t *tinyTeller) whyNoEntries(leader, p *peer) *mistake {
	matched := commonPrefix(leader, p)
	matchPath, _ := t.progressPaths(p.id)
	u, beat, chance := t.recentlyHandled("append", leader, p), t.recentlyHandled("heartbeat", leader, p), t.lastChance(leader, p)
	because := func(where clue, why string) *mistake {
		return t.mistakeNow(noReplication, where, "%s has the leader's log up to entry %d of %d, "+why, p.name, matched, leader.log.last())
	}
	taken := t.recentlyHandled("append-reply", p, leader)
	switch {
	case u == nil && t.recentlyBuilt("append", leader, p) == nil && chance != nil:
		return because(chance.withoutMessage("MsgAppend"), "and its replies reach the leader, which sends it no MsgAppend")
	case u == nil && beat != nil && beat.reply() == nil:
		return because(beat.withoutMessage("MsgHeartbeatResponse"), "and does not answer heartbeats")
	case u == nil:
		return because(clue{}, "and no MsgAppend reaches it")
	case u.reply() == nil:
		return because(u.withoutMessage("MsgAppendResponse"), "and does not answer MsgAppend")
	case u.reply().reject == 1:
		return because(guessed(u.reply().clue("^reject$")), "and refuses MsgAppend")
	case u.got.index+u.got.count > matched:
		return because(u.clue("^entries$"), "although it accepts further entries")
	case taken != nil && taken.got.reject == 0 && taken.got.index > leader.value(matchPath):
		return because(taken.clue("^match$"), "and acknowledges it, but the leader does not raise its Match that far")
	case u.got.index == matched && matched < leader.log.last():
		return because(u.got.clue("^entries$"), "and the leader's MsgAppend has no entries")
	}
	return because(guessed(taken.clue("^next$")), "although messages reach it")
}

// whyNotCreated finds a new member whose store never makes the peer. The course's code does that only for a heartbeat with Commit 0.
func (t *tinyTeller) whyNotCreated(leader *peer) *mistake {
	for _, id := range leader.voters {
		p := t.byID[id]
		if p == nil || p.state != nil || len(t.sides) > 0 {
			continue
		}
		if beat := t.recentlyBuilt("heartbeat", leader, p); beat != nil && beat.commit != 0 {
			return t.mistakeNow(noReplication, beat.clue("^commit$"), "%s is never created: the leader's heartbeats to it have Commit = %d, and a store "+
				"creates a peer only for a heartbeat with Commit = 0", p.name, beat.commit)
		}
	}
	return nil
}

// ---- tiny_leaderless.go

// Answers the first question of tiny_timeout.go: why is there no leader?

// whyNoLeader takes a leader that has only just been elected, or nil.
func (t *tinyTeller) whyNoLeader(young *peer) *mistake {
	var newest *peer
	for _, p := range t.all {
		if p.up && (newest == nil || p.term > newest.term || p.term == newest.term && p.role == "candidate") {
			newest = p
		}
	}
	if newest == nil {
		return t.mistakeNow(noElection, clue{}, "there is no leader, because no peer runs")
	}
	if m := t.whyNoMembers(newest); m != nil {
		return m
	}
	if deposed := t.lastDeposed(); deposed != nil {
		return t.whyLeadersChange(deposed)
	}
	if ties := t.endlessTies(t.timeoutClue()); ties != nil {
		return ties
	}
	switch {
	case young != nil:
		return t.mistakeNow(noElection, clue{}, "there was no leader for most of the time: %s has led term %d only for %.1f s", young.name, young.term,
			seconds(t.now.Time-young.since))
	case t.now.Time-newest.since > 2*settlingTime:
		return t.mistakeNow(noElection, t.idleClue(newest), "there is no leader, and no peer has started an election for %.1f s", seconds(t.now.Time-newest.since))
	}
	reachable := slices.DeleteFunc(slices.Clone(newest.voters), func(id int) bool { p := t.byID[id]; return p == nil || !p.up || t.isCut(newest, p) })
	if needed := len(newest.voters)/2 + 1; len(reachable) < needed && len(newest.voters) > 0 {
		return t.mistakeNow(noElection, t.removalClue(newest), "there is no leader: %s needs %d votes of the peers %v, but only %v can answer; "+
			"the others are stopped, removed or cut off", newest.name, needed, newest.voters, reachable)
	}
	return t.whyNobodyWins(newest)
}

func (t *tinyTeller) whyNoMembers(p *peer) *mistake {
	i := slices.IndexFunc(p.odd, func(o *oddity) bool { return o.topic == noElection })
	asks := func(other *peer) bool { return t.recentlyBuilt("vote", p, other) != nil } // it may list its peers in a field of its own
	if i < 0 || slices.ContainsFunc(t.all, asks) {
		return nil
	}
	return p.odd[i].mistake
}

// removalClue points at the code that has proposed the removal of a voter that `p` still counts on.
func (t *tinyTeller) removalClue(p *peer) clue {
	for _, id := range p.voters {
		if gone := t.byID[id]; gone != nil && gone.removed {
			return guessed(gone.latestOf["request"].clue(""))
		}
	}
	return clue{}
}

// idleClue points at what keeps resetting the timer, or else at the tick that starts no election.
func (t *tinyTeller) idleClue(p *peer) clue {
	if u := p.timerReset; t.isRecent(u) && u.work != "tick" {
		return u.clue(exactly(tinyTimer))
	}
	where := cmp.Or(t.ifRecent(p.timerReset), p.latestOf["tick"]).clue("")
	where.counts = where.at != nil
	return where
}

// timeoutClue points at the statement that has written what the last candidate compares its electionElapsed with.
func (t *tinyTeller) timeoutClue() clue {
	var u *peerTurn
	for _, p := range t.all {
		u = laterTurn(u, p.timeout)
	}
	if u == nil {
		return clue{}
	}
	w := t.lab.routeIn(u.end)
	var limits []string
	for _, s := range w.sites {
		eachOwn(s.node, func(test *ast.BinaryExpr) {
			if mentions(test.X, "electionElapsed") != mentions(test.Y, "electionElapsed") && strings.ContainsAny(test.Op.String(), "<=>") {
				eachOwn(test, func(field *ast.SelectorExpr) {
					if name := field.Sel.Name; name != "electionElapsed" && u.peer.value(name) != unknown {
						limits = append(limits, plain(name))
					}
				})
			}
		})
	}
	if limits == nil {
		return guessed(u.clue(""))
	}
	field := "^(" + strings.Join(limits, "|") + ")$"
	isLimit := func(name string) bool { return slices.Contains(limits, name) }
	if w.last(func(s *site) bool { return slices.ContainsFunc(s.fields, isLimit) }) != nil {
		return u.clue(field)
	}
	return u.peer.lastWriter(field)
}

// lastDeposed returns the turn in which a leader has recently stepped down, or nil.
func (t *tinyTeller) lastDeposed() (last *peerTurn) {
	for _, p := range t.all {
		last = laterTurn(last, p.deposed)
	}
	return t.ifRecent(last)
}

func (t *tinyTeller) whyLeadersChange(u *peerTurn) *mistake {
	const lead = "no leader lasts: "
	old, term := u.peer, u.end.Fields.get("term")
	if u.got == nil || u.got.term <= term {
		// A correct leader may step down when it hears no majority.
		for _, p := range t.followersOf(old) {
			if beat := t.lastHandled[exchangeKey{"heartbeat", old.id, p.id}]; u.got == nil && beat != nil && beat.got.term == term && beat.end.Fields.get("term") <= term && beat.reply() == nil {
				return t.mistakeNow(noElection, beat.withoutMessage("MsgHeartbeatResponse"), lead+"%s does not answer the heartbeats of %s, which then steps down", p.name, old.name)
			}
		}
		return t.mistakeNow(noElection, guessed(u.clue("^state$")), lead+"%s gave up term %d when it %s, without having seen a higher term", old.name, term, u.occasion())
	}
	rival := t.peerOf(u.got.from)
	beat := t.lastBuilt[exchangeKey{"append", old.id, rival.id}] // some leaders send these as heartbeats
	switch {
	case t.needlessElections > 1:
		return t.needless
	case len(old.voters) > 0 && !slices.Contains(old.voters, rival.id):
		return t.mistakeNow(noElection, guessed(old.values["Prs.len"].clue()), lead+"%s has deposed %s, whose Prs does not hold it", rival.name, old.name)
	case t.lastBuilt[exchangeKey{"heartbeat", old.id, rival.id}] == nil && (beat == nil || beat.by.turn.work != "tick") && old.owedHeartbeat(beat):
		return t.mistakeNow(noElection, old.leadersTick.withoutMessage("MsgHeartbeat"), lead+"%s has sent no heartbeats to %s, which then deposed it", old.name, rival.name)
	}
	return t.mistakeNow(noElection, guessed(rival.timeout.clue("")), lead+"%s has deposed %s, the leader of term %d", rival.name, old.name, term)
}

// owedHeartbeat reports whether a leader has had more ticks than a heartbeat may take, since its election and since `sent`.
func (p *peer) owedHeartbeat(sent *draft) bool {
	const usualTicks = 2 // as in the lab's tests
	silent := slices.DeleteFunc(slices.Clone(p.ticksLed), func(tick int64) bool { return sent != nil && tick <= sent.by.Time })
	return len(silent) > max(usualTicks, p.value("heartbeatTimeout"))
}

func (t *tinyTeller) lastEntryOf(p *peer) entry {
	term, _ := t.entryTerm(p, p.log.last())
	return entry{Term: term, Index: p.log.last()}
}

// whyNobodyWins follows the last election of the peer with the best log, since any peer may vote for it.
func (t *tinyTeller) whyNobodyWins(newest *peer) *mistake {
	const lead = "there is no leader: "
	best := slices.MaxFunc(append(t.followersOf(newest), newest), func(a, b *peer) int {
		one, other := t.lastEntryOf(a), t.lastEntryOf(b)
		return cmp.Or(cmp.Compare(one.Term, other.Term), cmp.Compare(one.Index, other.Index), cmp.Compare(timeOfTurn(a.timeout), timeOfTurn(b.timeout)))
	})
	if i := slices.IndexFunc(t.risks, func(m *mistake) bool { return m.topic == noElection }); i >= 0 {
		return t.risks[i]
	}
	if t.unelected != nil {
		return t.unelected
	}
	if t.now.Time-timeOfTurn(best.timeout) > clientsPatience-settlingTime {
		return t.mistakeNow(noElection, t.idleClue(best), lead+"%s has the newest log, but starts no election", best.name)
	}
	if len(best.voters) == 1 {
		return t.mistakeNow(noElection, guessed(best.timeout.clue("^state$")), lead+"%s is the only voter, but does not lead with its own vote", best.name)
	}
	for _, voter := range t.followersOf(best) {
		key := exchangeKey{"vote", best.id, voter.id}
		switch asked, u := t.lastBuilt[key], t.lastHandled[key]; {
		case asked == nil && best.timeout != nil:
			return t.mistakeNow(noElection, best.timeout.withoutMessage("MsgRequestVote"), lead+"%s is a candidate, but does not ask %s for its vote", best.name, voter.name)
		case asked != nil && asked.odd != nil:
			return asked.odd.mistake
		case u == nil || u.got.term <= u.end.Fields.get("term"): // it may have voted already
		case u.reply() == nil:
			return t.mistakeNow(noElection, u.withoutMessage("MsgRequestVoteResponse"), lead+"%s does not answer the request of %s for its vote", voter.name, best.name)
		case u.reply().odd != nil:
			return u.reply().odd.mistake
		case u.reply().reject == 1 && u.wrote("Term") != nil && u.wrote("Vote") == nil && u.vote != 0:
			return t.mistakeNow(noElection, besideWrite(*u.wrote("Term")), lead+"%s keeps its old vote in the new term %d, and refuses %s; a new term frees the vote (figure 2)",
				voter.name, u.got.term, best.name)
		case u.reply().reject == 1:
			where := u.clue("^vote$")
			where.skips = true
			return t.mistakeNow(noElection, where, lead+"%s refuses %s its vote in the new term %d, although that log is at least as up to date (§5.4.1)",
				voter.name, best.name, u.got.term)
		}
	}
	if n := len(t.unwonTerms); n < leastTies {
		return t.mistakeNow(noElection, clue{}, lead+"%s had no winner, up to term %d; that also happens to correct code", counted(n, "election"), newest.term)
	}
	return t.mistakeNow(noElection, guessed(best.latestOf["MsgRequestVoteResponse"].clue("")), lead+"the elections go on up to term %d, and nobody wins one", newest.term)
}

// ---- tiny_names.go

// Our files join the student's packages, which may declare names such as max or slices. This file renames ours.

const ownBuiltins = `//go:build lab && go1.21

package %s

import labcmp "cmp"

func lab_min[T labcmp.Ordered](least T, others ...T) T {
	for _, one := range others {
		if one < least {
			least = one
		}
	}
	return least
}

func lab_max[T labcmp.Ordered](most T, others ...T) T {
	for _, one := range others {
		if one > most {
			most = one
		}
	}
	return most
}
`

// avoidNamesIn is called when the overlay has all of our files for this package.
func (o *overlay) avoidNamesIn(dir string) {
	taken := map[string]bool{}
	for _, name := range o.goFiles(dir) {
		if file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0); err == nil {
			for declared := range file.Scope.Objects {
				taken[declared] = true
			}
		}
	}
	packageName := ""
	for name, text := range o.texts {
		if filepath.Dir(name) != o.lab.path(dir) || exists(name) {
			continue
		}
		if file, err := parser.ParseFile(token.NewFileSet(), name, text, 0); err == nil {
			o.texts[name], packageName = withOwnNames(text, file, taken), file.Name.Name
		}
	}
	if packageName != "" && (taken["min"] || taken["max"]) {
		o.texts[o.lab.path(dir+"/lab_builtins.go")] = fmt.Sprintf(ownBuiltins, packageName)
	}
}

// withOwnNames puts lab_ before min, max and the names of imports, if they are taken.
func withOwnNames(text string, file *ast.File, taken map[string]bool) string {
	renamed, added := map[string]bool{"min": taken["min"], "max": taken["max"]}, map[token.Pos]string{}
	for _, spec := range file.Imports {
		name := path.Base(strings.Trim(spec.Path.Value, `"`))
		prefix := "lab_" + name + " "
		if spec.Name != nil {
			name, prefix = spec.Name.Name, "lab_"
		}
		if renamed[name] = taken[name]; taken[name] {
			added[spec.Pos()] = prefix
		}
	}
	for _, use := range file.Unresolved {
		if renamed[use.Name] {
			added[use.Pos()] = "lab_"
		}
	}
	return withAdditions(text, file, added)
}

// ---- tiny_oddities.go

// Notes the values and messages of TinyKV that are out of place. Correct code may have some of them, so an
// oddity is never a finding. It is the possible cause of a failure whose lines depend on it.

type oddity struct {
	*mistake
	key    string // the same as long as it lasts
	field  string // the plain name that a line must depend on; empty: any line may suffer
	passes bool   // correct code may have it until the next Ready
}

// An oddityCheck looks at a peer after one turn.
type oddityCheck struct {
	*tinyTeller
	u     *peerTurn
	found []*oddity
}

// note keeps the oddity that the peer has had before, if any. A new one is blamed on the write of `path`, or else on
// the change of the log that has left that value behind.
func (k *oddityCheck) note(about topic, path, format string, args ...any) *oddity {
	p := k.u.peer
	if i := slices.IndexFunc(p.odd, func(o *oddity) bool { return o.key == path+format }); i >= 0 {
		k.found = append(k.found, p.odd[i])
		return p.odd[i]
	}
	where := p.values[path].clue()
	if other := cmp.Or(k.u.wrote("entries.first"), k.u.wrote("entries.len"), k.u.wrote(pendingPath), k.u.wrote("State")); other != nil && k.u.wrote(path) == nil {
		where = besideWrite(*other)
	} else if k.u.wrote(path) == nil { // it was right when it was written
		where.guess = true
	}
	if (path == "applied" || path == "stabled") && k.u.wrote(path) == nil && p.values[path].by.turn.work == "start" && k.u.work == "ready" {
		where = k.u.clue(exactly(path))
	}
	o := &oddity{mistake: k.mistakeNow(about, where, "%s "+format, append([]any{p.name}, args...)...), key: path + format, field: partsOfPath(path)[0]}
	k.found = append(k.found, o)
	return o
}

const pendingPath, truncatedPath = "pendingSnapshot.Metadata.Index", "applyState.TruncatedState.Index"

func (t *tinyTeller) findOddities(u *peerTurn) {
	if len(u.writes) == 0 {
		return
	}
	p, k := u.peer, oddityCheck{tinyTeller: t, u: u}
	floor := max(p.value(truncatedPath), p.value(pendingPath))
	if p.value("Prs.len") == 0 && floor > 0 {
		o := k.note(noElection, "Prs.len", knowsNoMembers)
		o.field, o.clue.misses = "", o.clue.misses || u.work == "start"
	}
	if floor != unknown && p.value("entries.len") != unknown {
		last := max(floor, p.value("entries.last"))
		if p.value("entries.len") == 0 && p.value(pendingPath) == unknown { // the stored entries may be on the disk alone
			last = max(last, p.value("raftState.LastIndex"))
		}
		k.checkIndexes(floor, last)
		k.checkOffsets()
		k.checkProgressValues(last)
		if u.end != nil {
			k.checkConflict()
			k.checkDrafts()
		}
	}
	p.odd, u.odd = k.found, joined(u.odd, k.found...)
}

const knowsNoMembers = "knows no members, because its Prs is empty; take them from the ConfState of the storage, or of a snapshot"

func (k *oddityCheck) checkIndexes(floor, last int) {
	p := k.u.peer
	for _, path := range []string{"committed", "applied", "stabled"} {
		switch value := p.value(path); {
		case value == unknown:
		case value > last || value < 0:
			k.note(wrongLog, path, "has %s = %d, but its log ends at entry %d", path, uint64(value), last)
		case value < floor:
			k.note(snapshots, path, "has %s = %d, but its log begins after entry %d", path, value, floor).passes = true
		case path == "committed" && value < p.commit:
			k.note(wrongCommit, path, "lowers committed from %d to %d; it only rises (figure 2)", p.commit, value)
		case path == "applied" && value > p.value("committed") && p.value("committed") >= max(floor, p.commit):
			k.note(applying, path, "has applied = %d, but has committed only up to entry %d", value, p.value("committed"))
		}
	}
	switch count, first, end := p.value("entries.len"), p.value("entries.first"), p.value("entries.last"); {
	case first <= 0: // none, or a placeholder without an index
	case end-first+1 != count:
		k.note(wrongLog, "entries.len", "holds %d entries from index %d to index %d, so some are missing or doubled", count, first, end).field = ""
	case end < floor:
		k.note(snapshots, "entries.len", "keeps the entries %d to %d, although its snapshot ends at entry %d", first, end, floor).passes = true
	case first > floor+1:
		k.note(snapshots, "entries.first", "holds entries from index %d on, but has compacted its log only up to entry %d", first, floor).passes = true
	}
}

var offsetName = regexp.MustCompile(`(?i)^\w*(first|offset|dummy|start|base)\w*$`)

// An offsetGuess is about a field of the student's that seems to say where the entries begin.
type offsetGuess struct {
	path     string
	distance int // from the first entry's index, when the log first had one
}

func (k *oddityCheck) checkOffsets() {
	p := k.u.peer
	first := p.value("entries.first")
	if first <= 0 {
		return
	}
	if k.offsets == nil {
		k.offsets = []offsetGuess{}
		for _, path := range p.paths {
			if distance := first - p.value(path); offsetName.MatchString(path) && (distance == 0 || distance == 1) {
				k.offsets = append(k.offsets, offsetGuess{path, distance})
			}
		}
	}
	for _, g := range k.offsets {
		if value := p.value(g.path); first-value != g.distance {
			k.note(wrongLog, g.path, "has %s = %d, but its entries begin at index %d; earlier in the run, that would have meant %d", g.path, value, first, first-g.distance).passes = true
		}
	}
}

func (k *oddityCheck) checkProgressValues(last int) {
	p := k.u.peer
	for _, id := range p.voters {
		other := k.byID[id]
		if p.role != "leader" || other == nil || other == p {
			continue
		}
		matchPath, nextPath := k.progressPaths(id)
		if next := p.value(nextPath); next != unknown && (next < 1 || next > last+1) {
			k.note(slowSearch, nextPath, "has Next = %d for %s, outside its log, which ends at entry %d", uint64(next), other.name, last).passes = true
		}
		match := p.value(matchPath)
		if e, held := p.log.at(match); match > last || match > other.log.last() || held && !other.log.covers(match, e.Term) {
			o := k.note(noMajority, matchPath, "has Match = %d for %s, which lacks the leader's entry at that index", match, other.name)
			if got := k.u.got; o.at == k.now && got != nil && got.odd != nil {
				o.mistake = got.odd.mistake
			}
		}
	}
}

// checkConflict finds replaced entries that no Ready will hand to the storage. That lasts for the peer's life.
func (k *oddityCheck) checkConflict() {
	const words = "replaces entry %d, but leaves stabled at %d; lower it, or the new entry is never saved"
	p := k.u.peer
	stabled := p.value("stabled")
	old, had := p.oldLog.at(stabled)
	now, has := p.log.at(stabled)
	if had && has && old.Term != now.Term || slices.ContainsFunc(p.odd, func(o *oddity) bool { return o.key == "stabled"+words }) {
		k.note(lostEntry, "stabled", words, stabled, stabled).field = ""
	}
}

// checkDrafts compares the messages of a turn with the logs.
func (k *oddityCheck) checkDrafts() {
	p := k.u.peer
	for _, d := range k.u.built {
		if field, what := k.faultOf(p, d); what != "" {
			d.odd = &oddity{mistake: k.mistakeNow(wrongRequest, d.clue("^"+field+"$"), "%s builds %s for peer %d %s", p.name, d.method, d.to, what)}
			// Many solutions do not read these two in every message.
			if d.odd.rule += field; field == "term" || field == "commit" {
				d.odd.field = field
			}
		}
	}
}

// faultOf returns the field of a message that is wrong, and the end of a sentence.
func (k *oddityCheck) faultOf(p *peer, d *draft) (field, what string) {
	kind, to := d.kind(), k.byID[d.to]
	truth, known := k.entryTerm(p, d.index)
	switch {
	case kind == "" || to == nil:
	case d.from != p.id:
		return "from", fmt.Sprintf("with From = %d", d.from)
	case kind == "vote" && p.role == "candidate" && d.index != p.log.last():
		return "index", fmt.Sprintf("with Index = %d, but its log ends at entry %d (§5.4.1)", d.index, p.log.last())
	case (kind == "vote" || kind == "append") && known && d.logTerm != truth:
		return "logterm", fmt.Sprintf("with LogTerm = %d, but entry %d has term %d", d.logTerm, d.index, truth)
	case kind == "append" && len(d.ends) > 0 && (d.ends[0].Index != d.index+1 || d.ends[1].Index != d.index+d.count):
		return "entries", fmt.Sprintf("whose entries should have the indexes %d to %d, but the first has %d, and the last %d", d.index+1, d.index+d.count, d.ends[0].Index, d.ends[1].Index)
	case kind == "snapshot" && d.index == 0:
		return "snapshot", "with an empty snapshot; the storage may not have one ready yet"
	case kind == "heartbeat" && k.lacksEntryOf(to, p, d.commit):
		return "commit", fmt.Sprintf("with Commit = %d, but that peer lacks the entry; send at most its Match, or let it check its log", d.commit)
	case d.term < min(p.term, k.u.end.Fields.get("term")):
		return "term", fmt.Sprintf("with Term = %d, although it is in term %d", d.term, p.term)
	case kind == "append-reply" && d.reject == 0 && d.term == to.term && to.role == "leader" && k.u.got != nil && k.u.got.term == d.term:
		return k.faultOfAcknowledgement(p, to, d)
	}
	return "", ""
}

func (k *oddityCheck) faultOfAcknowledgement(p, leader *peer, d *draft) (field, what string) {
	switch got := k.u.got; {
	case got.kind() == "append" && got.index > p.commit && !p.oldLog.covers(got.index, got.logTerm):
		return "reject", fmt.Sprintf("that accepts entries, although it lacks the previous one, %d of term %d (figure 2)", got.index, got.logTerm)
	case d.index > leader.log.last() || k.lacksEntryOf(p, leader, d.index):
		return "index", fmt.Sprintf("that acknowledges entry %d, although it lacks the leader's entry at that index", d.index)
	case got.kind() != "heartbeat" && d.index < min(got.index+got.count, p.log.last()) && d.index != p.commit:
		return "index", fmt.Sprintf("with Index = %d, although it has accepted all up to entry %d", d.index, got.index+got.count)
	}
	return "", ""
}

// entryTerm also knows the entries that the peer has compacted.
func (t *tinyTeller) entryTerm(p *peer, index int) (term int, known bool) {
	if e, held := p.log.at(index); held {
		return e.Term, true
	}
	if e, known := t.committed[index]; known && index <= p.commit {
		return e.Term, true
	}
	return p.now.truncatedTerm, index == p.now.truncated && index > 0
}

func (t *tinyTeller) lacksEntryOf(p, leader *peer, index int) bool {
	term, known := t.entryTerm(leader, index)
	return known && !p.log.covers(index, term)
}

// suspectOddities offers those that are left at the end, for a failure that nothing else explains.
func (t *tinyTeller) suspectOddities() {
	for _, p := range t.all {
		for _, o := range p.odd {
			if !o.passes && t.stall == nil && len(t.crashes) == 0 {
				t.suspect(o.mistake)
			}
		}
	}
}

// oddityBehind returns the earliest oddity on which the lines of a turn depend, or nil.
func oddityBehind(u *peerTurn, inputs []string, crashed bool) *mistake {
	var found []*mistake
	for _, o := range u.odd {
		if (o.field == "" || slices.Contains(inputs, o.field)) && (crashed || !o.passes || u.begin.Time-o.time > settlingTime) {
			found = append(found, o.mistake)
		}
	}
	if got := u.got; got != nil && got.odd != nil && (got.odd.field == "" || slices.Contains(inputs, got.odd.field)) {
		found = append(found, got.odd.mistake)
	}
	if len(found) == 0 {
		return nil
	}
	return slices.MinFunc(found, func(a, b *mistake) int { return cmp.Compare(a.time, b.time) })
}

// rootOfMistake goes back from oddity to oddity. It returns nil if nothing odd has led to the mistake.
func (lab *folder) rootOfMistake(m *mistake) (root *mistake) {
	for seen := []*mistake{m}; ; seen = append(seen, m) {
		if m.root != nil {
			root, m = m.root, m.root
		}
		at := cmp.Or(m.clue.at, m.at)
		if at == nil || at.turn == nil {
			return root
		}
		var inputs []string
		if m.clue.isAboutTurn() {
			e := lab.evidenceFor(m.clue)
			inputs = e.inputsOf(e.lines)
		}
		earlier := oddityBehind(at.turn, inputs, false)
		if earlier == nil || slices.Contains(seen, earlier) || earlier.time > m.time {
			return root
		}
		root, m = earlier, earlier
	}
}

// ---- tiny_parting.go

// When two peers of TinyKV have different data, this file finds the condition at which their Readys went different ways.

// A parting is such a difference, with the turns in which the two peers reached its applied index.
type parting struct {
	*mistake
	one, other *peerTurn
}

// locateParting is called when both turns are over. The write to the key stays as the second line.
func (lab *folder) locateParting(p parting) {
	if p.mistake == nil {
		return
	}
	write := p.clue
	p.clue.guess = true // the other peer may be the one that is wrong
	if p.one == nil || p.other == nil {
		return
	}
	one, other := lab.routeIn(p.one.end), lab.routeIn(p.other.end)
	for _, frame := range lab.framesOf(write.stack) {
		condition := one.last(func(s *site) bool {
			test, isIf := s.node.(*ast.IfStmt)
			return isIf && s.function == frame.function && s.line <= frame.line && other.siteOf(test) != nil && len(test.Body.List) > 0 &&
				(one.siteOf(test.Body.List[0]) == nil) != (other.siteOf(test.Body.List[0]) == nil)
		})
		if condition != nil {
			p.clue.stack, p.clue.beside = []spot{condition.spot}, &write
			p.what += ", and the two went different ways at the first line below"
			return
		}
	}
}

// ---- tiny_places.go

// Finds the lines for a clue about TinyKV. All of them have run in the clue's turn.

// Evidence is what a turn shows about a clue.
type evidence struct {
	route
	lines  []codeLine
	did    string // what those lines have done
	guess  bool
	writer codeLine // the one of them that has changed the value, if any
}

// isAboutTurn is false for a clue that has its own stack and asks for nothing else.
func (c clue) isAboutTurn() bool {
	return c.at != nil && c.at.turn != nil && (len(c.stack) == 0 || c.field != "" || c.builds != "" || c.counts || c.answers || c.reads != "")
}

func (lab *folder) evidenceFor(c clue) evidence {
	u := c.at.turn
	w := lab.routeIn(cmp.Or(u.end, u.lastWrite))
	switch {
	case c.builds != "":
		return lab.builderIn(c.at, regexp.MustCompile(c.builds))
	case c.fills != "":
		return w.fillerOfReady(u, regexp.MustCompile(c.fills))
	case c.omits != "":
		return w.unbuilt(u, c.omits)
	case c.counts:
		c.field = "^state$"
	case c.field == "":
		return w.omission(u, "", nil)
	}
	field := regexp.MustCompile(c.field)
	if u.work == "start" {
		return w.firstValue(field, c.misses)
	}
	if c.skips {
		return w.omission(u, "the write", assigns(field))
	}
	if r := writeFor(c, field); r != nil {
		return lab.writerIn(r, field, c.misses)
	}
	// A statement that writes the old value again changes nothing, and so has no record.
	if s := w.last(func(s *site) bool { return w.writesPeer(s, field) }); s != nil && !c.counts {
		return evidence{route: w, lines: w.withSources(s.valueFor(field)), did: "wrote the value, which stayed as it was"}
	}
	advance := w.first(func(s *site) bool { return s.function.Name.Name == "Advance" })
	if advance != nil && slices.ContainsFunc([]string{"applied", "stabled"}, field.MatchString) {
		return evidence{route: w, lines: []codeLine{cmp.Or(w.skipped(advance, assigns(field)), advance.whole())}, did: "ran, and nothing wrote the value", guess: true}
	}
	return w.omission(u, "the write", assigns(field))
}

func (s *site) valueFor(field *regexp.Regexp) codeLine {
	if value := assigned(s.node, isNamed(field)); value != nil {
		return codeLine{s, value}
	}
	return s.whole()
}

func assigns(field *regexp.Regexp) func(ast.Node) bool {
	return func(node ast.Node) bool {
		statement, ok := node.(ast.Stmt)
		return ok && mayWrite(statement) && assigned(node, isNamed(field)) != nil
	}
}

// setsType reports whether a node gives this type to a message.
func setsType(node ast.Node, name string) bool {
	isIt := func(e ast.Expr) bool { return lastName(e) == name }
	switch node := node.(type) {
	case *ast.KeyValueExpr:
		return isIt(node.Value)
	case *ast.AssignStmt:
		return slices.ContainsFunc(node.Rhs, isIt)
	case *ast.CallExpr:
		return slices.ContainsFunc(node.Args, isIt)
	}
	return false
}

// writeFor returns the last change of the field in the clue's turn, or nil. For a truncation it is the first.
func writeFor(c clue, field *regexp.Regexp) (found *record) {
	if c.at.Kind == "wrote" {
		return c.at
	}
	for _, w := range c.at.turn.writes {
		if w.fits(field) && (found == nil || !c.cuts) {
			found = w.by
		}
	}
	return found
}

// writerIn names the caller first if a helper has only done what it was told.
func (lab *folder) writerIn(r *record, field *regexp.Regexp, misses bool) evidence {
	e := evidence{route: lab.routeIn(r), did: "wrote the value"}
	if r.ID < 0 {
		return e
	}
	s := &lab.sites[r.ID]
	callers := slices.DeleteFunc(lab.framesOf(r.Stack), func(frame *site) bool { return frame.function == s.function })
	// During a call, another goroutine may have made the change.
	_, isCall := s.node.(*ast.ExprStmt)
	e.writer, e.guess = s.valueFor(field), isCall && !mentions(s.node, "delete", "copy", "clear")
	if e.lines = e.withSources(e.writer); misses {
		e.lines, e.did = e.lines[:1], "changed a related value; either that change is wrong, or another must go with it"
	}
	if field.MatchString("vote") {
		e.lines = append(e.lines[:1], e.lastVerdict(func(other *site) bool { return other.function == s.function })...)
	}
	decider := slices.IndexFunc(callers, func(frame *site) bool { return !decidesNothing(frame.function) })
	switch {
	case decider < 0 || parameterOf(s.function, "Message") != "" || filepath.Dir(callers[decider].file) != filepath.Dir(s.file):
	case decidesNothing(s.function) && !misses && isCopy(e.lines[0].part):
		e.lines, e.did = slices.Insert(e.lines, 0, callers[decider].whole()), "called the second, which wrote the value"
	default:
		e.lines = append(e.lines, callers[decider].whole())
	}
	return e
}

// isCopy reports whether a value is written as it is, without any computing.
func isCopy(value ast.Node) bool {
	switch value.(type) {
	case *ast.Ident, *ast.BasicLit:
		return true
	}
	return false
}

// firstValue searches the statements that have made the RawNode. If the value `misses` something, a skipped write comes first.
func (w route) firstValue(field *regexp.Regexp, misses bool) evidence {
	e := evidence{route: w, did: "wrote the value"}
	var value codeLine
	w.last(func(s *site) bool {
		eachOwn(s.node, func(literal *ast.CompositeLit) {
			if part := keyIn(literal, field); part != nil {
				value = codeLine{s, part}
			}
		})
		if slices.ContainsFunc(s.fields, field.MatchString) {
			value = s.valueFor(field)
		}
		return value.site != nil
	})
	if e.lines, e.writer = w.withSources(value), value; len(w.sites) == 0 || value.site != nil && !misses {
		return e
	}
	maker := cmp.Or(w.first(func(s *site) bool { return resultOf(s.function) == "Raft" }), w.sites[0])
	if value.site != nil {
		maker = w.siteOf(value.function)
	}
	if skip := w.skipped(maker, assigns(field)); skip.site != nil {
		e.lines, e.did = slices.Insert(e.lines, 0, skip), "skipped the write"
	} else if value.site == nil {
		e.lines, e.did = []codeLine{maker.whole()}, "led into the code that made the peer, and nothing there wrote the value"
		e.guess = true // its caller may have passed too little
		if log := w.first(func(s *site) bool { return resultOf(s.function) == "RaftLog" }); log != nil && !slices.ContainsFunc([]string{"prs", "vote", "term"}, field.MatchString) {
			e.lines = append(e.lines, log.whole())
		}
	}
	return e
}

func (lab *folder) builderIn(r *record, field *regexp.Regexp) evidence {
	w, frames := lab.routeIn(r), lab.framesOf(r.Stack)
	line := w.filler("Message", field, func(s *site) bool {
		onStack := slices.ContainsFunc(frames, func(frame *site) bool { return frame.function == s.function })
		return (onStack || resultOf(s.function) == "Message") && w.order[s.node] > w.order[s.function]
	})
	if line.site == nil && len(frames) > 0 {
		line = frames[0].whole()
	}
	lines := w.withSources(line)
	if field.MatchString("reject") && len(lines) > 0 {
		choice := lines[len(lines)-1]
		if test, ok := conditionAround(choice.function, choice.node).(*ast.IfStmt); ok {
			choice = codeLine{cmp.Or(w.siteOf(test), choice.site), test}
		}
		verdict := w.lastVerdict(func(s *site) bool { return s.function == choice.function })
		return evidence{route: w, lines: append([]codeLine{choice}, verdict...), did: "chose the answer"}
	}
	if len(lines) > 1 && isCopy(line.part) { // the next line has chosen the value
		lines[0], lines[1] = lines[1], lines[0]
		return evidence{route: w, lines: lines, did: "chose the value for the message"}
	}
	if own := slices.IndexFunc(frames, func(frame *site) bool { return frame.function == line.function }); own >= 0 && own+1 < len(frames) && decidesNothing(line.function) {
		lines = append(lines, frames[own+1].whole())
	}
	return evidence{route: w, lines: lines, did: "built the message"}
}

func makesReady(s *site) bool { return resultOf(s.function) == "Ready" }

func (w route) fillerOfReady(u *peerTurn, part *regexp.Regexp) evidence {
	entry := w.first(makesReady)
	if entry == nil {
		if asked := w.last(func(s *site) bool { return s.function.Name.Name == "HasReady" }); asked != nil {
			return evidence{route: w, lines: []codeLine{asked.whole()}, did: "ended HasReady, and no Ready was taken"}
		}
		return w.omission(u, "", nil)
	}
	line := cmp.Or(w.filler("Ready", part, makesReady), w.exitOf(entry.function).whole())
	literal, isLiteral := line.part.(*ast.CompositeLit)
	if _, isValue := line.part.(ast.Expr); !isValue || isLiteral && (lastName(literal.Type) == "Ready" || len(literal.Elts) == 0) {
		if skip := w.skipped(entry, assigns(part)); skip.site != nil {
			return evidence{route: w, lines: append([]codeLine{skip}, w.withSources(line)...), did: "skipped that part of the Ready"}
		}
	}
	return evidence{route: w, lines: w.withSources(line), did: "filled the Ready"}
}

// handlerOf returns where the work of a turn was really done, or nil.
func (w route) handlerOf(u *peerTurn) *site {
	inRaft := func(s *site) bool { return filepath.Dir(s.file) == w.lab.path(w.lab.raft) }
	caseFor := func(types ...string) *site {
		return w.last(func(s *site) bool { return inRaft(s) && s.isCase() && mentions(s.node, types...) })
	}
	switch own := caseFor("MessageType_MsgHup", "MessageType_MsgBeat", "MessageType_MsgPropose"); {
	case u.got == nil && u.work != "ready" && own != nil:
		return w.handlerInCase(own)
	case u.got != nil:
		// Step may run again within the turn, for a message of the peer's own. So the case for this type is the better start.
		if s := caseFor("MessageType_" + u.work); s != nil {
			return w.handlerInCase(s)
		}
		if entry := w.first(func(s *site) bool { return s.isEntry() && inRaft(s) && parameterOf(s.function, "Message") != "" }); entry != nil {
			return w.handlerFrom(entry)
		}
		return nil
	case u.work == "tick":
		if s := cmp.Or(w.first(func(s *site) bool { return inRaft(s) && len(s.fields) > 0 }), w.first(func(s *site) bool { return s.function.Name.Name == "tick" }), w.first(inRaft)); s != nil {
			return w.siteOf(s.function)
		}
	case u.work == "request":
		if entry := w.first(func(s *site) bool { return parameterOf(s.function, "Callback") != "" }); entry != nil {
			return entry
		}
	}
	return w.first((*site).isEntry)
}

// unbuilt explains why a turn has built no message of a type. A function that could have built it is nearest to the reason.
func (w route) unbuilt(u *peerTurn, kind string) evidence {
	wanted := func(node ast.Node) bool { return setsType(node, kind) }
	made := w.last(func(s *site) (makes bool) {
		eachOwn(s.node, func(node ast.Node) { makes = makes || wanted(node) })
		return makes
	})
	if made != nil && !slices.ContainsFunc(u.built, func(d *draft) bool { return "MessageType_"+d.method == kind }) {
		end := w.last(func(s *site) bool { return s.function == made.function })
		return evidence{route: w, lines: []codeLine{end.whole()}, did: "ended the function that began the message, which was never queued"}
	}
	if nearest := w.last(func(s *site) bool {
		return s.isEntry() && contains(s.node, wanted) && parameterOf(s.function, "Message") == ""
	}); nearest != nil {
		if skip := w.skipped(nearest, wanted); skip.site != nil {
			return evidence{route: w, lines: []codeLine{skip}, did: "skipped the message"}
		}
	}
	return w.omission(u, "the message", wanted)
}

// omission names the condition that has skipped a wanted statement, and the code that has handled the turn.
func (w route) omission(u *peerTurn, what string, wanted func(ast.Node) bool) evidence {
	handler := w.handlerOf(u)
	if handler == nil {
		dropped := w.last(func(s *site) bool {
			_, returns := s.node.(*ast.ReturnStmt)
			return returns
		})
		return evidence{route: w, lines: w.withSources(dropped.whole()), did: "dropped the message before it reached your Raft", guess: true}
	}
	if wanted != nil {
		if skip := w.skipped(handler, wanted); skip.site != nil {
			// A Ready has many jobs, and a distant function has its own. Their conditions may skip such a step for a good reason.
			isFar := skip.function != handler.function && !calls(handler.function, skip.function.Name.Name)
			return evidence{route: w, lines: slices.Concat([]codeLine{skip}, w.lastVerdict(func(s *site) bool { return s.node == skip.part }), []codeLine{handler.whole()}), did: "skipped " + what, guess: u.work == "ready" || isFar}
		}
	}
	// No statement shows where the step belongs. It may as well be missing in Step, or in another function that has run and knows it.
	e := evidence{route: w, lines: []codeLine{handler.whole()}, did: "led into the code that dealt with it", guess: true}
	for i := len(w.sites) - 1; i >= 0 && wanted != nil; i-- {
		if s := w.sites[i]; s.isEntry() && s.function != handler.function && contains(s.node, wanted) {
			e.lines = append(e.lines, cmp.Or(w.skipped(s, wanted), s.whole()))
		}
	}
	return e
}

func (lab *folder) placeOfLine(line codeLine) string {
	return fmt.Sprintf("%s (%s)", lab.place(line.file, line.set.PositionFor(line.part.Pos(), false).Line), line.function.Name.Name)
}

func (lab *folder) locateInTurn(c clue) (l location) {
	e, u := lab.evidenceFor(c), c.at.turn
	for i, line := range e.lines {
		if !slices.ContainsFunc(e.lines[:i], func(earlier codeLine) bool { return earlier.function == line.function }) {
			l.places = append(l.places, lab.placeOfLine(line))
		}
	}
	subject := "the first line"
	if len(l.places) == 1 {
		subject = "this line"
	}
	l.guess, l.basis = e.guess, fmt.Sprintf("when %s %s at %.3f s, %s %s", u.peer.name, u.occasion(), seconds(c.at.Time), subject, e.did)
	return l
}

// momentInTurn returns a record for the first line of a clue.
func (lab *folder) momentInTurn(c clue) *record {
	e := lab.evidenceFor(c)
	if len(e.lines) == 0 || c.at.Steps == 0 || e.steps[e.lines[0].site] == 0 {
		return c.at
	}
	first := e.lines[0].site
	step := e.steps[first]
	if first.isCase() || first.isEntry() {
		step++ // these have no step of their own
	}
	return &record{Time: c.at.Time, Goroutine: c.at.Goroutine, Step: step, Steps: step}
}

// ---- tiny_results.go

// Lets the skeleton's functions report what they return, and the course's WriteBatch what goes into it.
// A function that the student has renamed, or given other types, is left alone.

const tinyEngines = "kv/util/engine_util"

// A resultHook puts a call at the start of a function. In the call, $0 is the receiver, and the parameters and results follow.
type resultHook struct {
	function string // with its receiver's type
	types    string // of the parameters and results, without their packages; empty if the call uses none
	call     string
}

func returnHooks(functions ...string) (hooks []resultHook) {
	for _, function := range functions {
		hooks = append(hooks, resultHook{function, "", fmt.Sprintf("defer labReturns(%q)", lastPart(function))})
	}
	return hooks
}

var readyHooks = []resultHook{
	{"*RawNode.Ready", "Ready", "defer labReady($0, &$1)"},
	{"*RawNode.Advance", "", "defer labAdvanced($0)"},
}

var resultHooks = map[string][]resultHook{
	"raft": slices.Concat(readyHooks, []resultHook{
		{"*RawNode.HasReady", "bool", "defer labHasReady(&$1)"},
		{"*RaftLog.LastIndex", "uint64", "defer labLastIndex($0, &$1)"},
		{"*RaftLog.Term", "uint64 uint64 error", "defer labTerm($0, $1, &$2, &$3)"},
		{"*RaftLog.nextEnts", "[]Entry", `defer labReturnsEntries("nextEnts", &$1)`},
		{"*RaftLog.unstableEntries", "[]Entry", `defer labReturnsEntries("unstableEntries", &$1)`},
	}, returnHooks("newRaft", "newLog", "*Raft.handleSnapshot", "*Raft.addNode", "*Raft.removeNode")),
	tinyStore: returnHooks("*PeerStorage.SaveReadyState", "*PeerStorage.Append", "*PeerStorage.ApplySnapshot", "*peerMsgHandler.ScheduleCompactLog"),
	tinyEngines: {
		{"*WriteBatch.SetMeta", "[]byte Message error", "labStages($1)"},
		{"*WriteBatch.DeleteMeta", "[]byte", "labStages($1)"},
		{"*WriteBatch.SetCF", "string []byte []byte", "labStagesData($1, $2)"},
		{"*WriteBatch.DeleteCF", "string []byte", "labStagesData($1, $2)"},
	},
}

func typeWithoutPackage(e ast.Expr) string {
	if slice, ok := e.(*ast.ArrayType); ok && slice.Len == nil {
		return "[]" + typeWithoutPackage(slice.Elt)
	}
	if pointer, ok := e.(*ast.StarExpr); ok {
		return "*" + typeWithoutPackage(pointer.X)
	}
	return lastName(e)
}

// into returns the text with the call in this function. All line numbers stay, and so does the text before the function.
func (h resultHook) into(text string, file *ast.File, f *ast.FuncDecl) (string, bool) {
	var names, kinds []string
	added := map[token.Pos]string{}
	for _, list := range []*ast.FieldList{f.Recv, f.Type.Params, f.Type.Results} {
		for i := 0; list != nil && i < len(list.List); i++ {
			field, name := list.List[i], "_"
			for _, one := range field.Names {
				names, kinds = append(names, one.Name), append(kinds, typeWithoutPackage(field.Type))
			}
			if len(field.Names) > 0 {
				continue
			}
			if list == f.Type.Results && h.types != "" {
				name = fmt.Sprint("labResult", i)
				if added[field.Pos()] = name + " "; !list.Opening.IsValid() {
					added[field.Pos()], added[field.End()] = "("+name+" ", ")"
				}
			}
			names, kinds = append(names, name), append(kinds, typeWithoutPackage(field.Type))
		}
	}
	call := h.call
	for i, name := range names {
		if name != "_" {
			call = strings.ReplaceAll(call, fmt.Sprint("$", i), name)
		}
	}
	if strings.Contains(call, "$") || h.types != "" && strings.Join(kinds[1:], " ") != h.types {
		return text, false
	}
	added[f.Body.Lbrace+1] = " " + call + ";"
	return withAdditions(text, file, added), true
}

// withAdditions inserts texts at positions of the parsed file.
func withAdditions(text string, file *ast.File, added map[token.Pos]string) string {
	var positions []token.Pos
	for at := range added {
		positions = append(positions, at)
	}
	slices.Sort(positions)
	slices.Reverse(positions)
	for _, at := range positions {
		text = text[:at-file.FileStart] + added[at] + text[at-file.FileStart:]
	}
	return text
}

// addResultHooks returns those that fit.
func (o *overlay) addResultHooks(name string, hooks []resultHook) (added []resultHook) {
	file, err := parser.ParseFile(token.NewFileSet(), name, o.read(name), parser.SkipObjectResolution)
	if err != nil || strings.HasSuffix(name, "_test.go") {
		return nil // the compiler reports the error
	}
	for i := len(file.Decls) - 1; i >= 0; i-- {
		f, isFunction := file.Decls[i].(*ast.FuncDecl)
		if !isFunction || f.Body == nil {
			continue
		}
		function := f.Name.Name
		if f.Recv.NumFields() == 1 {
			function = typeWithoutPackage(f.Recv.List[0].Type) + "." + function
		}
		if k := slices.IndexFunc(hooks, func(h resultHook) bool { return h.function == function }); k >= 0 {
			if text, fits := hooks[k].into(o.read(name), file, f); fits {
				o.texts[name], added = text, append(added, hooks[k])
			}
		}
	}
	return added
}

// watchStorage adds the comparisons of memory, Readys and disks.
func (o *overlay) watchStorage() {
	var added []resultHook
	for dir, hooks := range resultHooks {
		for _, file := range o.goFiles(dir) {
			added = append(added, o.addResultHooks(file, hooks)...)
		}
	}
	const results = "raft/lab_results.go"
	o.put(results, "tinykv/results.go")
	o.texts[o.lab.path(results)] += fmt.Sprintf("\nconst LabSeesReadys = %t\n", len(joined(added, readyHooks...)) == len(added))
	o.put(tinyEngines+"/lab_batch.go", "tinykv/batch.go")
	for _, name := range []string{"fields", "watcher", "flaws", "disk", "memory", "ready", "saved", "region", "data", "answers"} {
		o.put(tinyStore+"/lab_"+name+".go", "tinykv/"+name+".go")
	}
}

// ---- tiny_retelling.go

// Retells the records of TinyKV's first region in Raft's terms. Their kinds are:
//
//	start, state, ready  a peer before its first message, after a message, and after a Ready. If its log
//	                     has changed, Entries are those from index Kept on. List has its voters, if they are new
//	send, loss, arrival  a message; Method is its type
//	propose, answer      a peer takes a request, and its callback is done; ID is the callback
//	removed, crash       the peer ID is destroyed, or the store ID is stopped
//	links                List has the stores on both sides of a partition, each with a 0 after it
//	data alone           a write has data, but no apply state
//	stuck, panic         a peer's goroutine has been busy for Count nanoseconds, and a goroutine panics with Text
//
// tiny_flaws.go has the kinds that are about storage.

// A peer is one member of the region. If TinyKV uses its id again, that is another peer.
type peer struct {
	*server
	peerMemory
	id, store             int
	up, removed           bool
	voted                 clue // the line that last set its vote
	now                   peerState
	voters                []int         // their ids
	members               map[int]*peer // the same, by id
	left                  bool          // some peer has taken it out of its voters
	since                 int64         // when it took its role
	snapshot              int           // the index of the last snapshot that its Raft has taken
	lastCommit, lastApply int64         // when those indexes last rose
	lastProgress          int64         // when it last applied an entry, even if its log cannot be read
	asked                 *record       // the request for a vote that it is handling
	proposals             []*proposal
}

type peerState struct {
	term, vote, role, committed, applied                        int
	snapshot, snapshotTerm, truncated, truncatedTerm, lastIndex int
}

func peerStateIn(r *record) peerState {
	get := r.Fields.get
	return peerState{get("term"), get("vote"), get("role"), get("committed"), get("applied"),
		get("snapshot"), get("snapshotTerm"), get("truncated"), get("truncatedTerm"), get("lastIndex")}
}

var (
	tinyRoles = []string{"follower", "candidate", "leader"}
	tinyTypes = map[string]string{"MsgRequestVote": "vote", "MsgRequestVoteResponse": "vote-reply", "MsgAppend": "append", "MsgAppendResponse": "append-reply",
		"MsgHeartbeat": "heartbeat", "MsgHeartbeatResponse": "heartbeat-reply", "MsgSnapshot": "snapshot"}
)

// A wire holds the messages from one peer to another.
type wire struct {
	flying       []*record
	lastArrival  int64
	snapshotLost bool
}

type tinyTeller struct {
	*teller
	flawBook
	answers
	turnBook
	byID      map[int]*peer
	all       []*peer
	working   map[int]*peer // by goroutine
	wires     map[[2]*peer]*wire
	sides     [][]int // the partitions that are in force
	sends     int
	proposing map[int]*proposal // by goroutine
	callbacks map[int]*proposal
	latest    *proposal // the last request that a peer took or refused
}

func tellTinyKV(s *retelling, lab *folder, records []record) {
	t := &tinyTeller{teller: newTeller(s, lab), turnBook: newTurnBook(lab), byID: map[int]*peer{}, working: map[int]*peer{}, wires: map[[2]*peer]*wire{},
		proposing: map[int]*proposal{}, callbacks: map[int]*proposal{}}
	t.commit, t.isRead, t.sourceOnce = "committed", true, sync.OnceValue(lab.source)
	t.appliedIn = map[[2]int]*peerTurn{}
	t.noteUnchecked(records)
	var stuck *record
	for i := range records {
		r := &records[i]
		if t.now, s.end = r, r.Time; r.Kind == "stuck" {
			stuck = r
		}
		if r.Kind == "panic" && givesUp.MatchString(r.Text) {
			s.stall = t.explainTimeout(lab, r.Text, stuck)
			break
		}
		if r.Kind == "limit" && t.standsStill() {
			s.stall = t.explainTimeout(lab, "", nil)
		}
		if r.Kind == "cleanup" {
			break
		}
		t.tellInTurn(r)
	}
	t.judgeExchanges()
	for _, p := range t.all {
		t.checkCallbacks(p)
	}
	lab.locateParting(t.parting)
	s.setAsideHarmless()
}

// peerOf returns the latest peer with this id.
func (t *tinyTeller) peerOf(id int) *peer {
	if t.byID[id] == nil {
		t.addPeer(id)
	}
	return t.byID[id]
}

// addPeer takes the id as the peer's number, or 100 more if an earlier peer has that.
func (t *tinyTeller) addPeer(id int) {
	const mostNumbers = 1000 // in a trace
	number := id
	for step := 100; (t.servers[number] != nil || number < 1 || number > mostNumbers) && len(t.servers) < mostNumbers; step = 1 {
		number = (max(0, number)+step-1)%mostNumbers + 1
	}
	p := &peer{server: &server{number: number, name: fmt.Sprint("peer ", id), role: "follower"}, id: id}
	t.byID[id], t.servers[number], t.all = p, p.server, append(t.all, p)
}

// setVoters returns the voters' numbers. A leader that adds an id which has left means a new peer.
func (t *tinyTeller) setVoters(p *peer, ids []int) []int {
	members, numbers := map[int]*peer{}, []int{}
	for _, id := range ids {
		if old := t.peerOf(id); p.members[id] == nil && p.role == "leader" && old.left {
			t.remove(old)
			t.addPeer(id)
		}
		members[id] = cmp.Or(p.members[id], t.peerOf(id))
		numbers = append(numbers, members[id].number)
	}
	for id, member := range p.members {
		member.left = member.left || members[id] == nil
	}
	p.voters, p.members = ids, members
	return numbers
}

func (t *tinyTeller) remove(p *peer) {
	if p.removed = true; p.up {
		t.stop(p, "it is removed from the region")
	}
}

func (t *tinyTeller) voteOf(now peerState) int {
	if now.vote == 0 {
		return -1
	}
	return t.peerOf(now.vote).number
}

func (t *tinyTeller) remark(text string, more ...any) {
	if t.detailed {
		t.events = append(t.events, testerEvent(t.now.Time, "", text, more...))
	}
}

func (t *tinyTeller) tell(r *record) {
	switch r.Kind {
	case "start":
		if id := r.Fields.get("peer"); t.peerOf(id).removed {
			t.addPeer(id)
		}
		t.start(t.peerOf(r.Fields.get("peer")), r)
	case "state", "ready":
		if p := t.peerOf(r.Fields.get("peer")); p.up {
			t.follow(p, r)
		}
	case "send", "loss", "arrival":
		if kind := tinyTypes[r.Method]; kind != "" {
			t.message(kind, t.peerOf(r.Fields.get("from")), t.peerOf(r.Fields.get("to")), r)
		}
	case "propose":
		t.latest = &proposal{at: r.Time, kind: r.Method, mustSee: t.written}
		t.proposing[r.Goroutine], t.callbacks[r.ID] = t.latest, t.latest
	case "answer":
		t.noteAnswer(t.callbacks[r.ID], r)
		delete(t.callbacks, r.ID)
	case "removed":
		if p := t.peerOf(r.ID); p.up {
			t.remove(p)
		}
	case "crash":
		for _, p := range t.all {
			if p.store == r.ID && p.up {
				t.stopWithFlaws(p)
				t.stop(p, "the test stops its store")
			}
		}
	case "links":
		t.tellSides(r.List)
	case "flaw":
		t.tellFlaw(r)
	case "snapshot":
		t.hasSnapshot = true
	case "data alone":
		t.checkWrite(r)
	}
}

func (t *tinyTeller) stop(p *peer, why string) {
	t.checkCallbacks(p)
	t.add(p.server, "crash", "reason", why)
	p.up, p.role, p.proposals = false, "follower", nil
}

func (t *tinyTeller) start(p *peer, r *record) {
	now, old, kind := peerStateIn(r), *p.server, "restart"
	if p.state == nil {
		kind = "start"
	}
	t.recognised("the log", r.Log != "" && now.truncated != unknown)
	t.recognised("the commit index", now.committed != unknown && now.applied != unknown)
	p.store, p.up, p.state, p.now, p.since, p.snapshot = r.Fields.get("store"), true, r, now, r.Time, 0
	p.term, p.log = now.term, raftLog{max(0, now.truncated, r.Kept-1), r.Entries}
	if skipped := p.log.base - old.log.base; len(r.Entries) == 0 && now.lastIndex > p.log.base && now.lastIndex <= old.log.last() && skipped >= 0 {
		p.log.entries = slices.Clip(old.log.entries[skipped : now.lastIndex-old.log.base]) // its Raft leaves the saved entries on the disk
	}
	p.commit = max(0, min(now.committed, p.log.last()))
	p.applied = max(0, min(now.applied, p.commit))
	if t.working[r.Goroutine] = p; len(t.all) == 1 {
		t.peers = len(r.List)
	}
	if p.number != p.id && kind == "start" {
		t.remark(fmt.Sprintf("The new peer %d on store %d is shown as n%d", p.id, p.store, p.number))
	}
	fields := []any{"role", "follower", "vote", t.voteOf(now), "last", p.log.last(), "commit", p.commit, "applied", p.applied, "entries", p.log.entries}
	if voters := t.setVoters(p, r.List); len(voters) > 0 {
		fields = append(fields, "voters", voters)
	}
	if t.add(p.server, kind, fields...); kind == "start" && p.log.base > 0 && len(p.log.entries) == 0 {
		t.add(p.server, "snapshot", "index", p.log.base, "entry_term", now.truncatedTerm)
	}
	if kind == "restart" {
		t.checkStored(p, old)
	}
}

func (t *tinyTeller) follow(p *peer, r *record) {
	now, s, before := peerStateIn(r), p.server, p.log
	r.Log = "entries"
	if now.term > s.term {
		s.term, p.since = now.term, r.Time
		if s.role == "follower" && now.role == 0 {
			t.add(s, "term", "vote", -1)
		}
	}
	if role := tinyRoles[now.role]; role != s.role || now.term != p.now.term && role != "follower" {
		s.role, p.since = role, r.Time
		vote := unknown
		if role != "follower" && now.vote == p.id {
			vote = p.number
		}
		t.add(s, "role", "role", role, "vote", vote)
		t.checkRole(p, r)
	}
	t.checkOwnVote(p, now, r)
	if now.snapshot > p.snapshot {
		p.snapshot, s.applied = now.snapshot, max(s.applied, now.snapshot)
		t.install(s, now.snapshot, now.snapshotTerm)
		t.hasSnapshot = true
	}
	if r.Kept > s.log.last()+1 { // its Raft has taken a snapshot without pendingSnapshot
		s.applied = max(s.applied, r.Kept-1)
		t.install(s, r.Kept-1, t.committed[r.Kept-1].Term)
	}
	if kept := r.Kept - s.log.base - 1; r.Kept > 0 && kept >= 0 {
		entries := s.log.entries
		if kept < len(entries) {
			entries = entries[:kept:kept]
		}
		t.replaceLog(s, raftLog{s.log.base, append(entries, r.Entries...)}, r)
	}
	if r.List != nil {
		t.peers = 0 // a majority is no longer one number
		t.add(s, "config", "voters", t.setVoters(p, r.List))
	}
	if commit := min(now.committed, s.log.last()); commit > s.commit {
		t.add(s, "commit", "commit", commit)
		t.checkCommit(s, commit, r)
		s.commit, p.lastCommit = commit, r.Time
	}
	if applied := min(now.applied, s.commit); applied > s.applied {
		t.add(s, "apply", "applied", applied, "entries", s.log.entries[max(0, s.applied-s.log.base):max(0, applied-s.log.base)])
		s.applied, p.lastApply = applied, r.Time
	}
	if now.applied > max(p.now.applied, now.snapshot, now.truncated) {
		if p.lastProgress = r.Time; t.detailed {
			t.appliedIn[[2]int{p.id, now.applied}] = r.turn
		}
	}
	if _, held := s.log.at(now.truncated); held && now.truncated > p.now.truncated {
		t.add(s, "compact", "index", now.truncated, "entry_term", now.truncatedTerm)
	}
	p.now, p.asked = now, nil
	t.followProposals(p, before, r)
	t.checkAnswersOf(p)
}

func (t *tinyTeller) wireOf(from, to *peer) *wire {
	if t.wires[[2]*peer{from, to}] == nil {
		t.wires[[2]*peer{from, to}] = new(wire)
	}
	return t.wires[[2]*peer{from, to}]
}

func (t *tinyTeller) message(kind string, from, to *peer, r *record) {
	w := t.wireOf(from, to)
	if r.Kind == "send" && !from.up {
		return // the rest of the Ready that has removed it
	}
	if r.Kind == "send" {
		t.send(kind, from, to, w, r)
		return
	}
	if r.Kind == "arrival" && kind == "vote" {
		to.asked = r
	}
	same := func(sent *record) bool {
		return sent.Method == r.Method && slices.Equal(sent.Fields.values, r.Fields.values)
	}
	i := slices.IndexFunc(w.flying, same)
	if r.Kind == "loss" { // it is the one that was just sent
		i = len(w.flying) - 1
	}
	if i < 0 || !same(w.flying[i]) {
		return
	}
	number := w.flying[i].ID
	if r.Kind == "arrival" {
		w.flying, w.lastArrival = w.flying[i+1:], r.Time
		t.received(to.server, t.add(to.server, "receive", "message", number, "type", kind, "from", from.number), kind == "vote-reply" && r.Fields.get("reject") == 0)
		return
	}
	w.snapshotLost = w.snapshotLost || kind == "snapshot"
	if w.flying = w.flying[:i]; to.state != nil {
		t.add(to.server, "drop", "message", number, "type", kind, "from", from.number, "to", to.number)
	}
}

func (t *tinyTeller) send(kind string, from, to *peer, w *wire, r *record) {
	get := r.Fields.get
	t.sends++
	r.ID, w.flying = t.sends, append(w.flying, r)
	fields := []any{"message", r.ID, "type", kind, "to", to.number, "message_term", cmp.Or(get("term"), unknown)}
	switch kind {
	case "snapshot":
		w.snapshotLost = false
		fallthrough
	case "vote":
		fields = append(fields, "index", get("index"), "entry_term", get("logTerm"))
	case "append":
		fields = append(fields, "index", get("index"), "entry_term", get("logTerm"), "leader_commit", get("commit"))
		if first := get("index") - from.log.base; get("term") == from.term && first >= 0 && first+get("count") <= len(from.log.entries) {
			fields = append(fields, "entries", from.log.entries[first:first+get("count")])
		}
	case "heartbeat":
		fields = append(fields, "leader_commit", get("commit"))
	case "append-reply":
		if fields = append(fields, "reject", get("reject") == 1); get("reject") == 0 && get("index") <= from.log.last() {
			fields = append(fields, "index", get("index"))
		}
	case "vote-reply":
		if fields = append(fields, "reject", get("reject") == 1); get("reject") == 0 {
			t.checkGrant(from, to, get("term"))
		}
	}
	t.add(from.server, "send", fields...)
}

func (t *tinyTeller) tellSides(stores []int) {
	if t.sides = append(t.sides, stores); len(stores) == 0 {
		t.sides = nil
	}
	cuts := []link{}
	for _, a := range t.all {
		for _, b := range t.all {
			if !a.removed && !b.removed && a.state != nil && b.state != nil && t.isCut(a, b) {
				cuts = append(cuts, link{a.number, b.number})
			}
		}
	}
	if slices.Equal(cuts, t.cuts) {
		return
	}
	if t.cuts = cuts; len(cuts) == 0 {
		t.remark("The test connects all stores", "cuts", cuts)
	} else {
		t.remark("The test splits the network", "cuts", cuts)
	}
}

func (t *tinyTeller) isCut(a, b *peer) bool {
	return slices.ContainsFunc(t.sides, func(stores []int) bool {
		border, one, other := slices.Index(stores, 0), slices.Index(stores, a.store), slices.Index(stores, b.store)
		return one >= 0 && other >= 0 && one < border != (other < border)
	})
}

// ---- tiny_route.go

// Answers questions about the statements that have run in one turn of a TinyKV peer.

// A route has each site that has run, in the order of the last time that it did.
type route struct {
	lab   *folder
	sites []*site
	order map[ast.Node]int // from 1
	steps map[*site]int    // in a build for Delve
}

// routeIn takes a record of the kind wrote or turned, or nil.
func (lab *folder) routeIn(r *record) route {
	w := route{lab: lab, order: map[ast.Node]int{}, steps: map[*site]int{}}
	if r == nil {
		return w
	}
	for rest := []byte(r.Text); len(rest) > 0; {
		id, size := binary.Varint(rest)
		step, more := binary.Varint(rest[size:])
		one := &lab.sites[id]
		w.sites, rest = append(w.sites, one), rest[size+more:]
		w.order[one.node], w.steps[one] = len(w.sites), r.Count+int(step)
	}
	return w
}

// A codeLine is a part of a site, such as one field of a literal. The zero value stands for none.
type codeLine struct {
	*site
	part ast.Node
}

func (s *site) whole() codeLine {
	if s == nil {
		return codeLine{}
	}
	return codeLine{s, s.node}
}

func (s *site) isEntry() bool { return s.node == ast.Node(s.function) }

func (s *site) isCase() bool {
	_, is := s.node.(*ast.CaseClause)
	return is
}

// siteOf returns nil unless the node has run.
func (w route) siteOf(node ast.Node) *site {
	if w.order[node] == 0 {
		return nil
	}
	return w.sites[w.order[node]-1]
}

func (w route) last(is func(*site) bool) *site {
	for i := len(w.sites) - 1; i >= 0; i-- {
		if is(w.sites[i]) {
			return w.sites[i]
		}
	}
	return nil
}

func (w route) first(is func(*site) bool) *site {
	if i := slices.IndexFunc(w.sites, is); i >= 0 {
		return w.sites[i]
	}
	return nil
}

// eachOwn visits the nodes of one type that a statement evaluates itself, and so not those in its blocks.
func eachOwn[T ast.Node](statement ast.Node, visit func(T)) {
	if clause, ok := statement.(*ast.CaseClause); ok {
		for _, e := range clause.List {
			eachOwn(e, visit)
		}
		return
	}
	ast.Inspect(statement, func(node ast.Node) bool {
		if one, ok := node.(T); ok {
			visit(one)
		}
		_, block := node.(*ast.BlockStmt)
		return !block
	})
}

func mentions(statement ast.Node, names ...string) (found bool) {
	eachOwn(statement, func(name *ast.Ident) { found = found || slices.Contains(names, name.Name) })
	return found
}

func encloses(outer, inner ast.Node) bool {
	return outer.Pos() <= inner.Pos() && inner.End() <= outer.End()
}

// callee returns the entry of the function that a call in `from` has reached, or nil. Of several with its name, that is the next to run.
func (w route) callee(from *site, call *ast.CallExpr) *site {
	return w.first(func(s *site) bool {
		return s.isEntry() && s.function.Name.Name == lastName(call.Fun) && s.function != from.function && w.order[s.node] > w.order[from.node]
	})
}

// exitOf returns the return statement at which a function has last ended, or nil.
func (w route) exitOf(f *ast.FuncDecl) *site {
	return w.last(func(s *site) bool {
		_, returns := s.node.(*ast.ReturnStmt)
		return returns && s.function == f && w.order[s.node] > w.order[f]
	})
}

// framesOf returns the student's statements on a stack, the innermost first.
func (lab *folder) framesOf(stack []spot) (frames []*site) {
	for _, at := range stack {
		var inner *site
		for i := range lab.sites {
			if s := &lab.sites[i]; s.file == at.file && s.line <= at.line && at.line <= s.set.PositionFor(s.node.End(), false).Line &&
				(inner == nil || encloses(inner.node, s.node)) {
				inner = s
			}
		}
		if inner != nil {
			frames = joined(frames, inner)
		}
	}
	return frames
}

// parameterOf returns the name of the function's parameter of this type, or "".
func parameterOf(f *ast.FuncDecl, kind string) string {
	for _, field := range f.Type.Params.List {
		if typeName(field.Type) == kind && len(field.Names) > 0 {
			return field.Names[0].Name
		}
	}
	return ""
}

// bare returns the x in &x, *x and (x).
func bare(e ast.Expr) ast.Expr {
	switch e := e.(type) {
	case *ast.UnaryExpr:
		return bare(e.X)
	case *ast.StarExpr:
		return bare(e.X)
	case *ast.ParenExpr:
		return bare(e.X)
	}
	return e
}

// dispatches reports whether a statement chooses by a message's type, or is a switch on the role.
func dispatches(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.SwitchStmt:
		return mentions(node, "MsgType", "GetMsgType", "State") || slices.ContainsFunc(node.Body.List, func(clause ast.Stmt) bool { return dispatches(clause) })
	case *ast.IfStmt, *ast.CaseClause:
		return mentions(node, "MsgType", "GetMsgType")
	}
	return false
}

// handlerFrom follows a message from a function's entry, through all that only pass it on. It returns the
// entry of the function that has dealt with it, or a case, or the switch that has no case for it.
func (w route) handlerFrom(entry *site) *site {
	f, found, passesOn := entry.function, entry, entry.function.Name.Name == "Step" || len(entry.function.Body.List) == 1
	var choice *ast.SwitchStmt
	for _, s := range w.sites {
		if s.function != f {
			continue
		}
		if node, ok := s.node.(*ast.SwitchStmt); ok && dispatches(node) {
			choice, found = node, s
		} else if clause, ok := s.node.(*ast.CaseClause); ok && choice != nil && slices.Contains(choice.Body.List, ast.Stmt(clause)) {
			found = s
		}
		passesOn = passesOn || dispatches(s.node)
		eachOwn(s.node, func(call *ast.CallExpr) {
			if next := w.receiverOf(s, call); next != nil && passesOn {
				found = next
			}
		})
	}
	if found != entry && found.isEntry() {
		return w.handlerFrom(found)
	}
	return found
}

func onlyPrints(statement ast.Stmt) bool {
	if e, ok := statement.(*ast.ExprStmt); ok {
		call, isCall := e.X.(*ast.CallExpr)
		return isCall && printName.MatchString(lastName(call.Fun))
	}
	return false
}

// handlerInCase goes on to the function that gets the message, or that does all the case's work.
func (w route) handlerInCase(clause *site) *site {
	var next *site
	body := slices.DeleteFunc(slices.Clone(clause.node.(*ast.CaseClause).Body), onlyPrints)
	for _, s := range w.sites {
		if s.function != clause.function || !encloses(clause.node, s.node) {
			continue
		}
		_, isCall := s.node.(*ast.ExprStmt)
		eachOwn(s.node, func(call *ast.CallExpr) {
			if next = cmp.Or(w.receiverOf(s, call), next); isCall && len(body) == 1 && s.node == ast.Node(body[0]) {
				next = cmp.Or(next, w.callee(s, call))
			}
		})
	}
	if next == nil {
		return clause
	}
	return w.handlerFrom(next)
}

// receiverOf returns the function to which a call hands its caller's message, or nil. One that only tests or prints it does not count.
func (w route) receiverOf(from *site, call *ast.CallExpr) *site {
	name := parameterOf(from.function, "Message")
	if !slices.ContainsFunc(call.Args, func(e ast.Expr) bool { return lastName(bare(e)) == name }) || name == "" || printName.MatchString(lastName(call.Fun)) {
		return nil
	}
	next := w.callee(from, call)
	if after := w.order[from.node]; next == nil && after < len(w.sites) && w.sites[after].isEntry() {
		next = w.sites[after] // a variable holds the function
	}
	_, unused := from.node.(*ast.ExprStmt)
	if next == nil || w.order[next.node] <= w.order[from.function] || !unused && resultOf(next.function) != "error" {
		return nil
	}
	return next
}

// A skipSearch finds the condition that has kept a wanted statement from running.
type skipSearch struct {
	route
	wanted  func(ast.Node) bool
	leading map[string]bool // the names of the functions that hold or call such a statement
	seen    map[*site]bool
	found   codeLine // the one that has run last
}

// skipped searches a function or a case, and all that it has called.
func (w route) skipped(start *site, wanted func(ast.Node) bool) codeLine {
	const deepestCall = 4
	k := &skipSearch{route: w, wanted: wanted, leading: map[string]bool{}, seen: map[*site]bool{}}
	for depth := 0; depth < deepestCall; depth++ {
		for i := range w.lab.sites {
			if s := &w.lab.sites[i]; s.isEntry() && k.leadsThere(s.node) {
				k.leading[s.function.Name.Name] = true
			}
		}
	}
	k.inside(start)
	return k.found
}

func (k *skipSearch) leadsThere(node ast.Node) bool {
	leads := func(function ast.Expr) bool { return k.leading[lastName(function)] }
	return contains(node, func(inner ast.Node) bool {
		call, isCall := inner.(*ast.CallExpr)
		return k.wanted(inner) || isCall && (leads(call.Fun) || slices.ContainsFunc(call.Args, leads))
	})
}

func (k *skipSearch) offer(line codeLine) {
	if line.site != nil && !dispatches(line.part) && (k.found.site == nil || k.order[line.node] >= k.order[k.found.node]) {
		k.found = line
	}
}

// inside searches a site that has run.
func (k *skipSearch) inside(s *site) {
	if s == nil || k.seen[s] {
		return
	}
	k.seen[s] = true
	eachOwn(s.node, func(call *ast.CallExpr) { k.inside(k.callee(s, call)) })
	switch node := s.node.(type) {
	case *ast.CaseClause:
		k.among(node.Body, codeLine{})
	case *ast.SwitchStmt:
		for _, clause := range node.Body.List {
			k.among([]ast.Stmt{clause}, s.whole())
		}
	default:
		eachOwn(node, func(block *ast.BlockStmt) { k.among(block.List, codeLine{s, conditionAround(node, block)}) })
	}
}

// conditionAround returns the innermost `if` of a statement that holds a node, or else the statement.
func conditionAround(statement, inner ast.Node) ast.Node {
	found := statement
	ast.Inspect(statement, func(node ast.Node) bool {
		if test, ok := node.(*ast.IfStmt); ok && encloses(test, inner) {
			found = test
		}
		return true
	})
	return found
}

// among searches a block. If none of it has run, `guard` has decided that.
func (k *skipSearch) among(block []ast.Stmt, guard codeLine) {
	for _, statement := range block {
		s := k.siteOf(statement)
		switch leads := k.leadsThere(statement); {
		case s == nil && leads:
			k.offer(guard)
			return
		case leads:
			k.inside(s)
		}
		if s != nil { // it may be the one that has left the block
			end := k.last(func(inner *site) bool { return inner.function == s.function && encloses(statement, inner.node) })
			guard = codeLine{end, conditionAround(statement, end.node)}
		}
	}
}

// ---- tiny_rules.go

// The rules that only TinyKV needs. Those about logs and commits are in rules.go.

// A proposal is a request that a peer has taken.
type proposal struct {
	at      int64
	peer    *peer
	kind    string  // such as "put"; empty for a request about the region itself
	mustSee int     // the index of the last write that was answered before it came
	entry   entry   // its index is 0 unless the peer has appended it
	answer  *record // nil while the callback is not done
	passed  int64   // when the peer applied a later request of a client; 0 until then
	stale   bool    // the peer has applied another entry at its index
	dropped *record // the write that has taken it from the peer's proposals, or else the Ready that has applied its entry
}

var proposalsName = regexp.MustCompile("^proposals$")

func isRequest(e entry) bool {
	return slices.Contains([]string{"put", "get", "delete", "snap"}, e.Command)
}

func (t *tinyTeller) checkRole(p *peer, r *record) {
	if p.role == "candidate" {
		t.checkGrant(p, p, p.term)
	}
	if p.role != "leader" {
		return
	}
	if other := t.leaders[p.term]; other != nil && other != p.server {
		t.broken(twoLeaders, t.clueAt(r, "^state$"), "%s becomes leader of term %d, but %s leads that term; check how it counts votes (§5.2)", p.name, p.term, other.name)
	}
	t.leaders[p.term] = p.server
	for _, other := range t.all {
		if e, known := t.committed[other.commit]; known && !p.log.covers(e.Index, e.Term) {
			t.lostCommit = true
		}
	}
}

// checkOwnVote looks at the field Vote. Some solutions also set it to the leader, which is no vote.
func (t *tinyTeller) checkOwnVote(p *peer, now peerState, r *record) {
	if now.term == p.voteTerm && now.term == p.now.term && p.now.vote == p.votedFor && now.vote == 0 {
		where := t.clueAt(r, "^vote$")
		p.voteLost = &where
		t.risked(lostVote, where, "%s clears its vote for peer %d, though it is still in term %d; only a new term frees the vote (§5.2)", p.name, p.votedFor, now.term)
	}
	m := p.asked
	if m == nil || now.term != m.Fields.get("term") || now.vote != m.Fields.get("from") || now.term == p.now.term && now.vote == p.now.vote {
		return
	}
	p.voted = t.clueAt(r, "^vote$")
	t.add(p.server, "vote", "candidate", t.voteOf(now), "granted", true)
	index, term := m.Fields.get("index"), m.Fields.get("logTerm")
	if e, held := p.log.at(p.log.last()); held && (e.Term > term || e.Term == term && e.Index > index) {
		t.broken(olderLog, p.voted, "%s votes for peer %d, whose log is older than its own: it ends with entry %d of term %d, not %d of term %d (§5.4.1)",
			p.name, now.vote, index, term, e.Index, e.Term)
	}
}

// checkGrant checks a vote that leaves the peer, or that it gives itself.
func (t *tinyTeller) checkGrant(p, candidate *peer, term int) {
	if p.voteTerm == term && p.votedFor != candidate.id && p != candidate {
		about, where := secondVote, p.voted
		if p.voteLost != nil {
			about, where = lostVote, *p.voteLost
		}
		t.broken(about, where, "%s votes for peer %d in term %d, but it has voted for peer %d in that term (§5.2)", p.name, candidate.id, term, p.votedFor)
	}
	if term >= p.voteTerm {
		p.voteTerm, p.votedFor, p.voteIsOwn, p.voteLost = term, candidate.id, p == candidate, nil
	}
}

// checkStored compares a restarted peer with what it was.
func (t *tinyTeller) checkStored(p *peer, old server) {
	if e, held := old.log.at(old.commit); old.commit > p.log.last() || held && !p.log.covers(e.Index, e.Term) {
		where := guessed(t.clueAt(t.now, "^entries$"))
		t.broken(lostEntry, where, "%s restarts without entry %d, which it has committed; save the entries, the snapshot and both states of each Ready", p.name, old.commit)
	}
	// A store does not load a peer that has had no snapshot yet.
	if p.voteIsOwn && p.term < p.voteTerm || p.log.last() == 0 {
		p.voteTerm = 0
	}
	if p.term < p.voteTerm || p.term == p.voteTerm && p.now.vote == 0 && p.voteLost == nil {
		where := guessed(t.clueAt(t.now, "^vote$"))
		if p.voteLost = &where; t.hasBadDisk {
			return
		}
		t.risked(lostVote, where, "%s restarts and has forgotten its vote for peer %d in term %d; save the HardState of each Ready, and read it back in newRaft",
			p.name, p.votedFor, p.voteTerm)
	}
}

func (t *tinyTeller) checkWrite(r *record) {
	name := "a peer"
	if p := t.working[r.Goroutine]; p != nil {
		name = p.name
	}
	t.risked(writeOrder, clue{stack: r.Stack}, "%s writes an entry's data without the apply state; after a crash between the two writes, it would "+
		"apply entries again. Put both into one WriteBatch", name)
}

// followProposals finds each request's entry, and notes when the peer has applied past it.
func (t *tinyTeller) followProposals(p *peer, before raftLog, r *record) {
	if one := t.proposing[r.Goroutine]; one != nil {
		delete(t.proposing, r.Goroutine)
		one.peer = p
		if e, _ := p.log.at(p.log.last()); p.log.last() == before.last()+1 && p.role == "leader" && one.kind != "" && e.Command != "noop" {
			one.entry, p.proposals = e, append(p.proposals, one)
		}
	}
	p.proposals = slices.DeleteFunc(p.proposals, func(one *proposal) bool { return one.answer != nil })
	for _, one := range p.proposals {
		if one.passed != 0 || p.applied < one.entry.Index {
			continue
		}
		if first, known := t.committed[one.entry.Index]; known {
			one.stale = first.Term != one.entry.Term
		}
		if r.turn != nil && (one.dropped == nil || one.dropped.Kind != "wrote") {
			one.dropped = cmp.Or(writeFor(clue{at: r, cuts: true}, proposalsName), one.dropped, r)
		}
		for index := max(one.entry.Index, p.log.base) + 1; index <= p.applied && one.passed == 0; index++ {
			if e, _ := p.log.at(index); isRequest(e) {
				one.passed = r.Time
			}
		}
	}
}

func (one *proposal) clue() clue {
	if one.dropped == nil {
		return clue{}
	}
	return clue{at: one.dropped, field: proposalsName.String()}
}

// checkCallbacks is called when the peer stops, or the run ends. Until then it may still answer.
func (t *tinyTeller) checkCallbacks(p *peer) {
	for _, one := range p.proposals {
		if one.answer != nil || one.passed == 0 || t.now.Time-one.passed < int64(time.Second) {
			continue
		}
		m := t.mistakeNow(lostCallback, one.clue(), "%s has applied past entry %d, but never answers the request that it proposed there; call Done "+
			"on its callback", p.name, one.entry.Index)
		if one.stale {
			m = t.mistakeNow(lostCallback, one.clue(), "%s has applied past entry %d, where another leader has replaced its proposal of term %d, but never "+
				"answers that callback; call NotifyStaleReq, or the client waits for its timeout", p.name, one.entry.Index, one.entry.Term)
		}
		m.time = one.passed
		t.keepRisk(m)
	}
}

// ---- tiny_sites.go

// In TinyKV each statement and each function of the student's is a site. The calls do nothing unless
// the run is detailed. inside/tape/trail.go takes them.

const trailHelper = `//go:build lab

package %s

import labtape %q

func labRan(site int, done bool) {
	if labtape.Detailed {
		labtape.Passes(site, done)
	}
}
`

// typeName returns the T in *pb.T.
func typeName(e ast.Expr) string { return strings.TrimPrefix(typeWithoutPackage(e), "*") }

// resultOf returns the name of the first result's type.
func resultOf(f *ast.FuncDecl) string {
	if f.Type.Results.NumFields() == 0 {
		return ""
	}
	return typeName(f.Type.Results.List[0].Type)
}

// mayWrite reports whether a statement may itself change more than a local variable.
func mayWrite(statement ast.Stmt) bool {
	isShared := func(target ast.Expr) bool {
		_, local := target.(*ast.Ident)
		return !local
	}
	switch statement := statement.(type) {
	case *ast.AssignStmt:
		return slices.ContainsFunc(statement.Lhs, isShared)
	case *ast.IncDecStmt:
		return isShared(statement.X)
	case *ast.ExprStmt:
		call, isCall := statement.X.(*ast.CallExpr)
		return isCall && lastName(call.Fun) != "panic" // nothing may follow a panic that ends a function
	case *ast.LabeledStmt:
		return mayWrite(statement.Stmt)
	}
	return false
}

// statementsInHead returns those between a keyword and its brace. They may be nil.
func statementsInHead(node ast.Node) []ast.Stmt {
	switch node := node.(type) {
	case *ast.IfStmt:
		return []ast.Stmt{node.Init}
	case *ast.SwitchStmt:
		return []ast.Stmt{node.Init}
	case *ast.ForStmt:
		return []ast.Stmt{node.Init, node.Post}
	}
	return nil
}

// markTrail adds the calls for one function, by offset.
func (o *overlay) markTrail(calls map[int]string, set *token.FileSet, f *ast.FuncDecl) {
	insert := func(at token.Pos, format string, args ...any) {
		calls[set.PositionFor(at, false).Offset] += fmt.Sprintf(format, args...)
	}
	number := func(node ast.Node) int {
		at := set.PositionFor(node.Pos(), false)
		s := site{spot: spot{at.Filename, at.Line}, node: node, function: f, set: set}
		if statement, ok := node.(ast.Stmt); ok && mayWrite(statement) {
			s.describe(statement)
		}
		o.lab.sites = append(o.lab.sites, s)
		return len(o.lab.sites) - 1
	}
	if makesRawNode(f) {
		insert(f.Body.Lbrace+1, " defer labMakes()();")
		ast.Inspect(f.Body, func(node ast.Node) bool {
			if exit, ok := node.(*ast.ReturnStmt); ok && len(exit.Results) == f.Type.Results.NumFields() {
				insert(exit.Results[0].Pos(), " labMade(")
				insert(exit.Results[0].End(), ")")
			}
			_, nested := node.(*ast.FuncLit)
			return !nested
		})
	}
	insert(f.Body.Lbrace+1, " labRan(%d, false);", number(f))
	eachStatement(f, func(statement ast.Stmt) {
		switch statement := statement.(type) {
		case *ast.CommClause, *ast.EmptyStmt:
		case *ast.CaseClause:
			insert(statement.Colon+1, " labRan(%d, false);", number(statement))
		default:
			id := number(statement)
			if insert(statement.Pos(), "labRan(%d, false); ", id); mayWrite(statement) {
				insert(statement.End(), "; labRan(%d, true)", id)
			}
		}
	})
	ast.Inspect(f, func(node ast.Node) bool {
		for _, statement := range statementsInHead(node) {
			if mayWrite(statement) {
				id := number(statement)
				insert(statement.Pos(), "func() { labRan(%d, false); ", id)
				insert(statement.End(), "; labRan(%d, true) }()", id)
			}
		}
		return true
	})
}

// makesRawNode reports whether a function of the package raft returns a *RawNode.
func makesRawNode(f *ast.FuncDecl) bool {
	if resultOf(f) != "RawNode" || f.Recv != nil {
		return false
	}
	pointer, ok := f.Type.Results.List[0].Type.(*ast.StarExpr)
	if ok {
		_, ok = pointer.X.(*ast.Ident)
	}
	return ok
}

// ---- tiny_timeout.go

// TinyKV's tests only say "request timeout". This file asks the questions of `raftarium why` about
// that moment, in their order: why is there no leader, why is the entry not committed, why is it not
// applied, and why has the request no answer?

// With these words the tests give up waiting.
var givesUp = regexp.MustCompile(`^(request timeout|can't get |find no region|no peer|have peer|failed to transfer)`)

const (
	clientsPatience = int64(5 * time.Second)
	settlingTime    = int64(time.Second) // a healthy cluster does anything within this time
)

func seconds(nanoseconds int64) float64 { return time.Duration(nanoseconds).Seconds() }

// explainTimeout returns nil if it finds no cause.
func (t *tinyTeller) explainTimeout(lab *folder, message string, stuck *record) *mistake {
	if stuck != nil {
		for _, g := range lab.goroutinesIn(stuck.Text) {
			if g.id == stuck.ID && len(g.stack) > 0 {
				return t.mistakeNow(applying, clue{stack: g.stack, at: stuck}, "peer %s has handled nothing for %.1f s, because its goroutine %s",
					stuck.Server, seconds(int64(stuck.Count)), waitingFor(g.state))
			}
		}
	}
	if m := cmp.Or(t.whyNothingIsSent(), t.whySnapshotWaits()); m != nil {
		return m
	}
	var leader *peer
	for _, p := range t.all {
		if p.up && p.role == "leader" && (leader == nil || p.term > leader.term) {
			leader = p
		}
	}
	if leader == nil || t.now.Time-leader.since < settlingTime {
		return t.whyNoLeader(leader)
	}
	if m := cmp.Or(t.whyNoMembers(leader), t.whyNotCreated(leader), t.whyNotCommitted(leader)); m != nil {
		return m
	}
	if m := t.whyNotApplied(leader); m != nil {
		return m
	}
	if message == "request timeout" {
		return t.whyNotAnswered(leader)
	}
	return cmp.Or(t.whyAnyoneIsBehind(leader), t.whyNoTransfer(leader))
}

// standsStill reports whether all peers still work, but none has applied an entry for a long time.
func (t *tinyTeller) standsStill() bool {
	return len(t.all) > 0 && !slices.ContainsFunc(t.all, func(p *peer) bool {
		return t.now.Time-p.lastProgress < clientsPatience || p.up && !t.isRecent(p.latestOf["tick"])
	})
}

// whySnapshotWaits finds a snapshot that a Raft has taken, and that has not reached the storage.
func (t *tinyTeller) whySnapshotWaits() *mistake {
	for _, p := range t.all {
		u := p.restored
		if !p.up || u == nil || p.restoredIn == nil || p.now.truncated == unknown || p.now.truncated >= u.got.index || t.now.Time-u.begin.Time < settlingTime {
			continue
		}
		const lead = "a snapshot is never installed: %s has taken one up to entry %d at %.3f s, but "
		if _, hasField := p.values[pendingPath]; hasField && u.wrote(pendingPath) == nil {
			return t.mistakeNow(snapshots, besideWrite(*u.wrote("committed")), lead+"has not set pendingSnapshot", p.name, u.got.index, seconds(u.begin.Time))
		}
		where, storage := guessed(readyClue(p.restoredIn.begin, "snapshot")), p.restoredIn.clue("^truncatedstate$")
		where.beside = &storage
		return t.mistakeNow(snapshots, where, lead+"its TruncatedState is still at %d", p.name, u.got.index, seconds(u.begin.Time), p.now.truncated)
	}
	return nil
}

func timeOfTurn(u *peerTurn) int64 {
	if u == nil {
		return -1
	}
	return u.begin.Time
}

func laterTurn(a, b *peerTurn) *peerTurn {
	if timeOfTurn(b) > timeOfTurn(a) {
		return b
	}
	return a
}

func (t *tinyTeller) isRecent(u *peerTurn) bool {
	return u != nil && t.now.Time-u.begin.Time < 3*settlingTime/2
}

func (t *tinyTeller) ifRecent(u *peerTurn) *peerTurn {
	if !t.isRecent(u) {
		return nil
	}
	return u
}

func (t *tinyTeller) recentlyHandled(kind string, from, to *peer) *peerTurn {
	return t.ifRecent(t.lastHandled[exchangeKey{kind, from.id, to.id}])
}

func (t *tinyTeller) recentlyBuilt(kind string, from, to *peer) *draft {
	if d := t.lastBuilt[exchangeKey{kind, from.id, to.id}]; d != nil && t.isRecent(d.by.turn) {
		return d
	}
	return nil
}

// whyNothingIsSent finds messages that stay in a peer's Raft, or vanish on the way to the network.
func (t *tinyTeller) whyNothingIsSent() *mistake {
	for _, p := range t.all {
		d, u := p.unsent, p.unsentIn
		if !p.up || d == nil || u == nil || t.now.Time-d.by.Time < 2*settlingTime || t.byID[d.to] == nil || !t.byID[d.to].up {
			continue
		}
		where := readyClue(u.begin, "messages")
		if t.lab.routeIn(u.end).first(makesReady) != nil {
			filler := where
			where = guessed(u.clue(""))
			where.beside = &filler
		}
		return t.mistakeNow(noReplication, where, "%s has queued %s at %.3f s, but has sent nothing since; each message must go into a Ready, "+
			"and from there to the transport", p.name, d.method, seconds(d.by.Time))
	}
	return nil
}

func (t *tinyTeller) followersOf(leader *peer) (followers []*peer) {
	for _, id := range leader.voters {
		if p := t.byID[id]; p != nil && p != leader && p.up && !t.isCut(leader, p) {
			followers = append(followers, p)
		}
	}
	return followers
}

func (t *tinyTeller) whyNotCommitted(leader *peer) *mistake {
	// An entry of an older term commits only with one of the leader's own.
	e, held := leader.log.at(leader.commit + 1)
	for next, more := e, held; more && e.Term != leader.term; next, more = leader.log.at(next.Index + 1) {
		e = next
	}
	if own, known := t.entryTerm(leader, leader.log.last()); !held && known && own != leader.term && t.logsAreKnown() && t.isRecent(leader.latestOf["request"]) {
		return t.mistakeNow(noReplication, leader.latestOf["request"].clue("^entries$"), "%s takes requests as leader of term %d, but appends no entry", leader.name, leader.term)
	}
	if !held || t.now.Time-leader.lastCommit < settlingTime {
		return nil
	}
	if e.Term != leader.term {
		return t.mistakeNow(olderTerm, besideWrite(leader.values["State"]), "entry %d is not committed: it is of term %d, and %s has appended no entry of its own term %d",
			e.Index, e.Term, leader.name, leader.term)
	}
	followers := t.followersOf(leader)
	lagging := slices.DeleteFunc(slices.Clone(followers), func(p *peer) bool { return p.log.covers(e.Index, e.Term) })
	holders, needed := 1+len(followers)-len(lagging), len(leader.voters)/2+1
	switch {
	case len(leader.voters) == 0: // its Prs cannot be read
		return t.mistakeNow(noReplication, clue{}, "entry %d is not committed by its leader %s", e.Index, leader.name)
	case holders >= needed:
		return t.whyNotCounted(leader, e, needed).after("entry %d is not committed, although %d of %d peers hold it: ", e.Index, holders, len(leader.voters))
	case len(followers)+1 < needed && slices.ContainsFunc(t.all, func(p *peer) bool { return p.up && p.term > leader.term }):
		return t.whyNoLeader(nil)
	case len(followers)+1 < needed:
		return t.mistakeNow(noElection, t.successorClue(leader), "entry %d is not committed: its leader %s reaches %d of the %d peers that it needs, "+
			"and no other peer has become leader", e.Index, leader.name, len(followers)+1, needed)
	}
	return t.whyBehind(leader, lagging[0]).after("entry %d is not committed: %d of the %d peers that it needs hold it, and ", e.Index, holders, needed)
}

// after puts some words before a mistake's sentence.
func (m *mistake) after(format string, args ...any) *mistake {
	m.what = fmt.Sprintf(format, args...) + m.what
	return m
}

// successorClue is for a leader without a majority. It may also count a peer that has left.
func (t *tinyTeller) successorClue(leader *peer) clue {
	for _, p := range t.all {
		if p.up && t.isCut(leader, p) && !t.isRecent(p.timeout) {
			return guessed(t.idleClue(p))
		}
	}
	return guessed(leader.values["Prs.len"].clue())
}

// whyNotCounted is for an entry that a majority holds.
func (t *tinyTeller) whyNotCounted(leader *peer, e entry, needed int) *mistake {
	var uncounted *peer
	var last valueWrite
	counted := 1
	for _, p := range t.followersOf(leader) {
		path, _ := t.progressPaths(p.id)
		if w := leader.values[path]; w.value >= e.Index {
			if counted++; w.order > last.order {
				last = w
			}
		} else if p.log.covers(e.Index, e.Term) {
			uncounted = p
		}
	}
	if counted < needed && uncounted != nil {
		return t.whyBehind(leader, uncounted)
	}
	last = cmp.Or(last, leader.values["entries.last"])
	if members := leader.values["Prs.len"]; members.order > last.order || last.by == nil {
		return t.mistakeNow(noReplication, besideWrite(members), "%s has not counted again since its members changed", leader.name)
	}
	m := t.mistakeNow(noReplication, last.by.turn.clue("^committed$"), "%s knows that, but does not raise committed", leader.name)
	if own, _ := t.progressPaths(leader.id); leader.value(own) != unknown && leader.value(own) < e.Index {
		m.what += fmt.Sprintf("; its own Match is only %d", leader.value(own))
		appender := leader.latestOf["request"].clue("^match$")
		m.clue.guess, m.clue.beside = true, &appender
	}
	return m
}

func (t *tinyTeller) whyNotApplied(p *peer) *mistake {
	u := p.latestOf["ready"]
	if p.applied >= p.commit || t.now.Time-p.lastApply < settlingTime || u == nil {
		return nil
	}
	where, filler := guessed(u.clue("^applied$")), readyClue(u.begin, "committed")
	if where.beside = &filler; t.lab.routeIn(u.end).first(makesReady) == nil {
		where = filler
	}
	return t.mistakeNow(applying, where, "entry %d is committed, but %s has not applied it; check nextEnts, HasReady and Advance", p.applied+1, p.name)
}

// whyNoTransfer finds a peer that is asked to take over, and does not.
func (t *tinyTeller) whyNoTransfer(leader *peer) *mistake {
	for _, p := range t.followersOf(leader) {
		if u := p.latestOf["MsgTimeoutNow"]; u != nil && u.begin.Time > leader.since && u.wrote("Term") == nil {
			if u.got.term < u.end.Fields.get("term") {
				return t.mistakeNow(noElection, guessed(u.got.clue("^term$")), "%s is in term %d, and ignores MsgTimeoutNow with Term = %d", p.name, p.term, u.got.term)
			}
			return t.mistakeNow(noElection, u.withoutMessage("MsgRequestVote"), "%s gets MsgTimeoutNow, but starts no election", p.name)
		}
	}
	if w := leader.values["leadTransferee"]; w.value > 0 && w.value != leader.id {
		return t.mistakeNow(noElection, guessed(w.clue()), "%s wants to hand over to peer %d, but that peer does not take over", leader.name, w.value)
	}
	return nil
}

func (t *tinyTeller) whyNotAnswered(leader *peer) *mistake {
	for _, one := range leader.proposals {
		if one.answer == nil && one.entry.Index <= leader.applied && t.now.Time-one.at < 2*clientsPatience {
			return t.mistakeNow(lostCallback, one.clue(), "a callback is never answered: %s has applied entry %d, but has not called Done for its request",
				leader.name, one.entry.Index)
		}
	}
	switch one := t.latest; {
	case one == nil || one.peer == nil || t.now.Time-one.at > 2*settlingTime:
		return nil
	case one.answer == nil && one.entry.Index == 0:
		return t.mistakeNow(lostCallback, one.peer.latestOf["request"].clue("^entries$"), "a callback is never answered: %s has taken a request, but has neither "+
			"appended nor refused it", one.peer.name)
	case one.answer != nil && one.answer.Text != "":
		return t.mistakeNow(lostCallback, guessed(clue{stack: one.answer.Stack, at: one.answer}), "%s leads and is up to date, but the client's last attempt, at %s, got %s",
			leader.name, one.peer.name, oneLine(one.answer.Text))
	}
	return nil
}

// whyCommitIsUnknown is for a follower that holds all committed entries.
func (t *tinyTeller) whyCommitIsUnknown(leader, p *peer) *mistake {
	const lead = "%s holds entry %d, which the leader has committed, but "
	var last *peerTurn
	for _, kind := range []string{"append", "heartbeat"} {
		u := t.lastHandled[exchangeKey{kind, leader.id, p.id}]
		if last = laterTurn(last, u); u != nil && u.got.commit > p.commit {
			return t.mistakeNow(noReplication, u.clue("^committed$"), lead+"stays at committed = %d after %s with Commit = %d", p.name, leader.commit, p.commit, u.work, u.got.commit)
		}
	}
	if last == nil {
		return nil
	}
	return t.mistakeNow(noReplication, guessed(last.got.clue("^commit$")), lead+"no message tells it so", p.name, leader.commit)
}

// whyAnyoneIsBehind is for a test that waits for a value on one store.
func (t *tinyTeller) whyAnyoneIsBehind(leader *peer) *mistake {
	for _, p := range t.followersOf(leader) {
		if e, _ := leader.log.at(leader.commit); t.now.Time-p.lastApply < settlingTime {
			continue
		} else if p.log.last() < leader.commit || e.Index > 0 && !p.log.covers(e.Index, e.Term) {
			return t.whyBehind(leader, p)
		} else if p.commit < leader.commit && t.now.Time-leader.lastCommit > settlingTime/4 {
			return t.whyCommitIsUnknown(leader, p)
		}
		if m := t.whyNotApplied(p); m != nil {
			return m
		}
	}
	return nil
}

// ---- tiny_turns.go

// Follows each turn of a TinyKV peer, and which statement has written each of its values. The records are:
//
//	turn    the peer ID begins one; Method is its work, and List the message
//	wrote   the site ID has changed values. List has Kept pairs of a value's number and its content, and then
//	        id, Match and Next of each peer, if those have changed. The first of a life has the names in Fields
//	built   that statement has queued a message; Entries are its first and its last one
//	turned  the turn is over. Method and the first Kept numbers of List are its reply; after a change of
//	        role, the peers' progress follows
//
// In wrote and turned, Text is the route so far. A brief record has only turn and turned, and few of them.

// A letter is a message of TinyKV. Equal letters are taken for the same message.
type letter struct {
	method                                                string
	from, to, term, index, logTerm, commit, reject, count int
}

func letterOf(method string, n []int) letter {
	return letter{method, n[0], n[1], n[2], n[3], n[4], n[5], n[6], n[7]}
}

// letterIn reads a record of the network.
func letterIn(r *record) letter {
	get := r.Fields.get
	return letter{r.Method, get("from"), get("to"), get("term"), get("index"), get("logTerm"), get("commit"), get("reject"), get("count")}
}

func (l letter) kind() string { return tinyTypes[l.method] }

// A draft is a message that a peer has queued.
type draft struct {
	letter
	by   *record // the write that has queued it
	ends []entry
	odd  *oddity
}

type valueWrite struct {
	path  string // such as "committed", "entries.last" or "Prs[2].Next"
	value int
	order int // among the writes of its peer
	by    *record
}

// A peerTurn is one call of HandleMsg or HandleRaftReady.
type peerTurn struct {
	peer       *peer
	work       string // "ready", "tick", "request", "start", "other", or the type of a message
	begin, end *record
	got        *draft // for a message; its field `by` is nil if the run does not show who built it
	writes     []valueWrite
	vote       int // the peer's Vote before the turn
	lastWrite  *record
	built      []*draft
	odd        []*oddity // what was odd about the peer in this turn
}

// A peerMemory is about one life of a peer.
type peerMemory struct {
	paths      []string
	values     map[string]valueWrite
	writeCount int
	latestOf   map[string]*peerTurn // by work
	unsent     *draft               // the first message that it has built since it last sent one
	unsentIn   *peerTurn            // the Ready after that
	oldLog     raftLog              // before this turn
	odd        []*oddity
	timeout    *peerTurn // the tick that has started its last election
	ticksLed   []int64   // the times of its ticks since it was last elected

	// The latest turns of some kinds.
	deposed, leadersTick, timerReset *peerTurn
	restored, restoredIn             *peerTurn // it has taken a snapshot, and the Ready after that
}

// An exchangeKey names the messages of one kind from one peer to another, by their ids.
type exchangeKey struct {
	kind     string
	from, to int
}

type turnBook struct {
	lab         *folder
	offsets     []offsetGuess
	open        map[int]*peerTurn // by goroutine
	drafts      map[letter]*draft
	lastBuilt   map[exchangeKey]*draft
	lastHandled map[exchangeKey]*peerTurn
	requests    map[letter]*message // by their reply
	progress    map[int][2]string   // by id: the paths of Match and Next
	unelected   *mistake            // since the last leader, a candidate has had a majority in vain
	unwonTerms  []int               // the terms with a candidate since the last leader
	timerMoves  bool                // some peer's electionElapsed has been other than 0
}

func newTurnBook(lab *folder) turnBook {
	return turnBook{lab: lab, open: map[int]*peerTurn{}, drafts: map[letter]*draft{}, lastBuilt: map[exchangeKey]*draft{}, lastHandled: map[exchangeKey]*peerTurn{},
		requests: map[letter]*message{}, progress: map[int][2]string{}}
}

func (b *turnBook) progressPaths(id int) (match, next string) {
	if _, known := b.progress[id]; !known {
		b.progress[id] = [2]string{fmt.Sprintf("Prs[%d].Match", id), fmt.Sprintf("Prs[%d].Next", id)}
	}
	return b.progress[id][0], b.progress[id][1]
}

func (m *peerMemory) value(path string) int {
	if w, known := m.values[path]; known {
		return w.value
	}
	return unknown
}

// tellInTurn tells any record, and links it to the turn in which it was made.
func (t *tinyTeller) tellInTurn(r *record) {
	if r.Kind == "turn" {
		t.beginTurn(t.peerOf(r.ID), r)
	}
	u, events := t.open[r.Goroutine], len(t.events)
	if r.turn = u; r.Kind == "start" {
		r.turn = &peerTurn{work: "start", begin: r}
	}
	switch t.tell(r); {
	case r.Kind == "start":
		t.beginLife(t.peerOf(r.Fields.get("peer")), r.turn)
	case u == nil || u.peer.values == nil:
	case r.Kind == "wrote":
		t.noteWrites(u, r)
	case r.Kind == "built":
		d := &draft{letter: letterOf(r.Method, r.List), by: u.lastWrite, ends: r.Entries}
		if u.built, t.drafts[d.letter] = append(u.built, d), d; d.kind() != "" && d.to != u.peer.id {
			t.lastBuilt[exchangeKey{d.kind(), u.peer.id, d.to}], u.peer.unsent = d, cmp.Or(u.peer.unsent, d)
		}
	case r.Kind == "send":
		if u.peer.unsent, u.peer.unsentIn = nil, nil; len(t.events) > events && t.drafts[letterIn(r)] != nil {
			t.setSource(len(t.events), clue{stack: t.drafts[letterIn(r)].by.Stack})
		}
	case r.Kind == "panic" || r.Kind == "exit":
		t.noteCrash(u, r)
	case r.Kind == "turned":
		t.endTurn(u, r)
	}
}

func (t *tinyTeller) beginLife(p *peer, start *peerTurn) {
	start.peer = p
	p.peerMemory = peerMemory{values: map[string]valueWrite{}, latestOf: map[string]*peerTurn{"start": start}}
	p.entered, p.beats, p.oldMatch = termEntry{}, heartbeats{}, nil
	delete(t.elections, p.number)
	for _, other := range t.all {
		delete(t.raised, link{p.number, other.number})
	}
}

func (t *tinyTeller) beginTurn(p *peer, r *record) {
	u := &peerTurn{peer: p, work: r.Method, begin: r, odd: p.odd, vote: p.now.vote}
	if len(r.List) > 0 {
		got := letterOf(r.Method, r.List)
		if u.got = t.drafts[got]; u.got == nil {
			u.got = &draft{letter: got}
		}
	}
	t.open[r.Goroutine], p.oldLog = u, p.log
}

func (t *tinyTeller) endTurn(u *peerTurn, r *record) {
	delete(t.open, r.Goroutine)
	if u.end = r; !u.peer.up || t.crashes[r.Goroutine] != nil {
		return
	}
	if u.peer.latestOf[u.work] = u; u.got != nil {
		t.lastHandled[exchangeKey{u.got.kind(), u.got.from, u.peer.id}] = u
	}
	switch p := u.peer; {
	case u.work == "ready":
		if p.restoredIn = cmp.Or(p.restoredIn, u); p.unsent != nil {
			p.unsentIn = cmp.Or(p.unsentIn, u)
		}
	case u.work == "MsgSnapshot" && u.wrote("committed") != nil && !p.oldLog.covers(u.got.index, u.got.logTerm):
		p.restored, p.restoredIn = u, nil
	case u.work == "tick" && p.role == "leader":
		p.leadersTick, p.ticksLed = u, append(p.ticksLed, u.begin.Time)
	case r.Fields.get("newTimer") < r.Fields.get("timer"):
		p.timerReset = u
	}
	if t.detailed {
		t.findOddities(u)
	}
	t.applySharedRules(u)
}

func (t *tinyTeller) noteWrites(u *peerTurn, r *record) {
	p, into := u.peer, u
	if r.Fields.shape != nil {
		into = p.latestOf["start"]
		p.paths, r.turn, into.end = r.Fields.paths, into, r
	}
	note := func(path string, value int) {
		if old, known := p.values[path]; !known || old.value != value {
			p.writeCount++
			p.values[path] = valueWrite{path, value, p.writeCount, r}
			into.writes = append(into.writes, p.values[path])
		}
	}
	for i := 0; i < r.Kept && p.paths != nil; i++ {
		note(p.paths[r.List[2*i]], r.List[2*i+1])
	}
	for rest := r.List[2*r.Kept:]; len(rest) > 0; rest = rest[3:] {
		match, next := t.progressPaths(rest[0])
		note(match, rest[1])
		note(next, rest[2])
	}
	if u.lastWrite = r; into != u {
		t.findOddities(into)
		u.odd = p.odd
	}
}

// partsOfPath returns the plain names by which a pattern may mean a value. Term and Vote alone are those of Raft.
func partsOfPath(path string) []string {
	parts := strings.Split(strings.ToLower(strings.ReplaceAll(path, "_", "")), ".")
	if strings.HasPrefix(path, "Prs[") {
		return parts[1:]
	}
	if last := parts[len(parts)-1]; len(parts) > 1 && slices.Contains([]string{"term", "vote", "len", "first", "last"}, last) {
		return parts[:len(parts)-1]
	}
	return parts
}

func (w valueWrite) fits(pattern *regexp.Regexp) bool {
	return slices.ContainsFunc(partsOfPath(w.path), pattern.MatchString)
}

// clue points at the statement. It points nowhere for a value that is not watched.
func (w valueWrite) clue() clue {
	if w.by == nil {
		return clue{}
	}
	return clue{at: w.by, field: "^(" + strings.Join(partsOfPath(w.path), "|") + ")$"}
}

// besideWrite points at a statement beside which another one is missing.
func besideWrite(w valueWrite) clue {
	c := w.clue()
	c.misses = true
	return c
}

func (m *peerMemory) lastWriteThat(fits func(valueWrite) bool) (last valueWrite) {
	for _, w := range m.values {
		if fits(w) && w.order > last.order {
			last = w
		}
	}
	return last
}

// lastWriter points at the statement that has last changed such a value of the peer.
func (m *peerMemory) lastWriter(field string) clue {
	pattern := regexp.MustCompile(field)
	last := m.lastWriteThat(func(w valueWrite) bool { return w.fits(pattern) })
	if last.by == nil {
		return clue{}
	}
	return clue{at: last.by, field: field}
}

// clue points at the line that has given a field to the message.
func (d *draft) clue(field string) clue {
	if d == nil || d.by == nil {
		return clue{}
	}
	return clue{at: d.by, builds: field}
}

// readyClue points at the line that fills a part of the Ready in a record's turn, such as "snapshot".
func readyClue(r *record, part string) clue { return clue{at: r, fills: "^" + part} }

// clue points at the statement that has written the field in this turn, or else at the reason why none has.
func (u *peerTurn) clue(field string) clue {
	if u == nil {
		return clue{}
	}
	return clue{at: u.begin, field: field}
}

// withoutMessage points at the reason why the turn has built no message of this type.
func (u *peerTurn) withoutMessage(method string) clue {
	c := u.clue("")
	c.omits = "MessageType_" + method
	return c
}

// reply returns the turn's answer to its message, or nil.
func (u *peerTurn) reply() *draft {
	if i := slices.IndexFunc(u.built, func(d *draft) bool { return d.to == u.got.from && strings.HasSuffix(d.kind(), "-reply") }); i >= 0 {
		return u.built[i]
	}
	return nil
}

// wrote returns the turn's last write of a value, or nil.
func (u *peerTurn) wrote(path string) *valueWrite {
	for i := len(u.writes) - 1; i >= 0; i-- {
		if u.writes[i].path == path {
			return &u.writes[i]
		}
	}
	return nil
}

// occasion completes "when peer 1 …".
func (u *peerTurn) occasion() string {
	if u.got != nil {
		return fmt.Sprintf("handled %s from peer %d", u.work, u.got.from)
	}
	return map[string]string{"ready": "handled a Ready", "tick": "handled a tick", "request": "took a request", "start": "started", "other": "handled a message"}[u.work]
}

// ---- tinykv.go

// The changes to a folder of TinyKV, as the compiler sees it. Students edit the course's files, so
// these changes find functions by their names, and replace no file.

const (
	tinyTests  = "kv/test_raftstore"
	tinyStore  = "kv/raftstore"
	badgerDir  = "lab_badger"
	realBadger = `"github.com/Connor1996/badger`
)

var (
	tinyDefault = regexp.MustCompile(`2[BC]$`)
	splitTest   = regexp.MustCompile(`Split`)
	moduleLine  = regexp.MustCompile(`(?m)^module\s+"?([^\s"]+)`)
)

func describeTinyKV(dir string) (*folder, error) {
	text, _ := os.ReadFile(filepath.Join(dir, "go.mod"))
	module := moduleLine.FindSubmatch(text)
	if module == nil {
		return nil, fmt.Errorf("%s is missing or names no module; restore the course's version", filepath.Join(dir, "go.mod"))
	}
	return &folder{src: dir, raft: "raft", prefix: string(module[1]), hasModule: true, tiny: true}, nil
}

func isTinyStudents(name string) bool {
	course := []string{"bootstrap.go", "node.go", "raft_worker.go", "raftstore.go", "router.go", "store_worker.go", "ticker.go"}
	dir, base := path.Dir(name), path.Base(name)
	return (dir == "raft" || dir == tinyStore && !slices.Contains(course, base)) && !strings.HasSuffix(base, "_test.go") && !strings.HasPrefix(base, "lab_")
}

// A hook changes the first line of a method, so all line numbers stay. In `by`, ${r} is the receiver,
// ${a} the first parameter, and ${head} the text before the method's name.
type hook struct{ dir, receiver, method, by string }

var tinyHooks = []hook{
	{tinyTests, "MockTransport", "Send", "${head}labSend${rest}"},
	{tinyTests, "NodeSimulator", "CallCommandOnStore", "${head}labCallCommandOnStore${rest}"},
	{tinyTests, "NodeSimulator", "RunStore", "$0 labStarts();"},
	{tinyTests, "NodeSimulator", "StopStore", "$0 defer labStopped(${a});"},
	{tinyTests, "NodeSimulator", "AddFilter", "$0 defer labFilters(${a});"},
	{tinyTests, "NodeSimulator", "ClearFilters", "$0 defer labFilters(nil);"},
	{tinyTests, "Cluster", "Shutdown", "$0 labShutsDown();"},
	{tinyStore, "peerMsgHandler", "HandleMsg", "$0 defer labTurnEnds(labHandles(${r}, &${a}), labTurnBegins(${r}, &${a}));"},
	{tinyStore, "peerMsgHandler", "HandleRaftReady", "$0 defer labTurnEnds(labHandles(${r}, nil), labTurnBegins(${r}, nil));"},
	{tinyStore + "/message", "Callback", "Done", "$0 labAnswers(${r}, ${a});"},
}

func (o *overlay) goFiles(dir string) (files []string) {
	entries, _ := os.ReadDir(o.lab.path(dir))
	for _, entry := range entries {
		if strings.HasSuffix(entry.Name(), ".go") {
			files = append(files, filepath.Join(o.lab.path(dir), entry.Name()))
		}
	}
	return files
}

func (o *overlay) addHook(h hook) error {
	header := regexp.MustCompile(`(?m)^(?P<head>func \((?P<r>\w+) \*` + h.receiver + `\) )` + h.method + `(?P<rest>\(\s*(?P<a>\w*)[^{]*\{)`)
	found := false
	for _, file := range o.goFiles(h.dir) {
		if text := o.read(file); header.MatchString(text) {
			o.texts[file], found = header.ReplaceAllString(text, h.by), true
		}
	}
	if !found {
		return fmt.Errorf("%s has no method %s of %s; restore the course's name", h.dir, h.method, h.receiver)
	}
	return nil
}

// replaceBadger changes the imports and leaves go.mod alone, so Go needs no other versions of any package.
func (o *overlay) replaceBadger() {
	standIn := `"` + o.lab.prefix + "/" + badgerDir
	for _, dir := range o.lab.packages() {
		for _, file := range o.goFiles(dir) {
			if text := o.read(file); strings.Contains(text, realBadger) {
				o.texts[file] = strings.ReplaceAll(text, realBadger, standIn)
			}
		}
	}
	for _, name := range []string{"db", "tree", "watch"} {
		o.put(badgerDir+"/"+name+".go", "badger/"+name+".go")
	}
	o.put(badgerDir+"/table/table.go", "table/table.go")
	o.put(badgerDir+"/y/y.go", "y/y.go")
}

func (o *overlay) hookTinyKV() error {
	for _, h := range tinyHooks {
		if err := o.addHook(h); err != nil {
			return err
		}
	}
	o.replaceBadger()
	o.watchStorage()
	o.put(tapeDir+"/costs.go", "tape/costs.go")
	o.put(tinyTests+"/lab_harness.go", "tinykv/harness.go")
	o.put(tinyStore+"/lab_store.go", "tinykv/store.go")
	o.put(tinyStore+"/message/lab_callback.go", "tinykv/callback.go")
	o.put(tapeDir+"/trail.go", "tape/trail.go")
	o.put(o.lab.raft+"/lab_made.go", "tinykv/made.go")
	o.put(tinyStore+"/lab_turns.go", "tinykv/turns.go")
	o.put(tinyStore+"/lab_values.go", "tinykv/values.go")
	for _, dir := range []string{"raft", tinyStore, tinyStore + "/message", tinyTests, tinyEngines} {
		o.avoidNamesIn(dir)
	}
	return nil
}

// ---- trace.go

// An event is one line of a trace, as docs/trace-your-own.md describes it.
type event struct {
	time      int64
	node      int
	kind      string
	term      int
	group     string
	fields    []any   // names and values in turn
	id, cause int     // 0: none
	source    *clue   // for a send or a save
	moment    *record // where a debugger stops; nil for what the test does
}

// A tick of the trace is 10 ms.
const nanosecondsPerTick = 1e7

var (
	longNumber    = regexp.MustCompile(`^\d{4,}$`)
	quotedCommand = regexp.MustCompile(`(?:agreement on |one\()(\d+)`)
)

// shortCommands names the long numbers among the commands aa, ab, and so on. The testers use random
// numbers of up to 19 digits, and a cell of the picture has room for three.
func shortCommands(events []event) map[string]string {
	const letters = 26
	short := map[string]string{}
	for _, e := range events {
		for _, value := range e.fields {
			entries, _ := value.([]entry)
			for _, one := range entries {
				if short[one.Command] != "" || !longNumber.MatchString(one.Command) {
					continue
				}
				name := ""
				for rest := len(short); rest > 0 || len(name) < 2; rest /= letters {
					name = string(rune('a'+rest%letters)) + name
				}
				short[one.Command] = name
			}
		}
	}
	return short
}

type traceWriter struct {
	bytes.Buffer
	source  source
	senders map[string]string
	short   map[string]string
}

func (w *traceWriter) senderOf(c clue) string {
	key := fmt.Sprint(c.handler, c.stack)
	if _, known := w.senders[key]; !known {
		w.senders[key] = w.source.lineOf(c)
	}
	return w.senders[key]
}

func (w *traceWriter) withShortName(text string) string {
	if match := quotedCommand.FindStringSubmatch(text); match != nil && w.short[match[1]] != "" {
		return fmt.Sprintf("%s; the logs show it as %s", text, w.short[match[1]])
	}
	return text
}

func (w *traceWriter) field(name string, value any) {
	if entries, ok := value.([]entry); ok {
		rows := make([][]any, len(entries))
		for i, one := range entries {
			rows[i] = []any{one.Index, one.Term, cmp.Or(w.short[one.Command], one.Command)}
		}
		value = rows
	} else if name == "reason" {
		value = w.withShortName(value.(string))
	} else if number, ok := value.(int); ok && number == unknown {
		return
	}
	text, _ := json.Marshal(value)
	fmt.Fprintf(w, `,"%s":%s`, name, text)
}

func (w *traceWriter) event(e event) {
	fmt.Fprintf(w, `{"tick":%.3f,"node":%d,"kind":%q,"term":%d`, float64(e.time)/nanosecondsPerTick, e.node, e.kind, e.term)
	if e.group != "" {
		w.field("group", e.group)
	}
	for i := 0; i < len(e.fields); i += 2 {
		w.field(e.fields[i].(string), e.fields[i+1])
	}
	if e.source != nil && w.senderOf(*e.source) != "" {
		w.field("source", w.senderOf(*e.source))
	}
	w.field("id", e.id)
	if e.cause != 0 {
		w.field("cause", e.cause)
	}
	w.WriteString("}\n")
}

func (lab *folder) traceOf(events []event) []byte {
	w := &traceWriter{source: lab.source(), senders: map[string]string{}, short: shortCommands(events)}
	lines := make([]int, len(events)+1) // by id. In the file, an id is the number of its line
	for i, e := range events {
		if e.id != 0 {
			lines[e.id] = i + 1
		}
		e.id, e.cause = i+1, lines[e.cause]
		w.event(e)
	}
	return w.Bytes()
}

// ---- votes.go

// The rules for a voter.

// checkVote checks a vote that `s` grants in a reply, or gives itself by sending a request.
func (t *teller) checkVote(s *server, m *message, candidate int) {
	own := candidate == s.number
	where := t.clueIn(m, exactly(t.vote))
	switch {
	case !own && m.term < t.arrived[m].term && s.termFell == nil:
		t.forgetMistakeIn(m)
		t.broken(secondVote, where, "%s is in term %d, but grants its vote to a request of term %d (§5.1)", s.name, t.arrived[m].term, m.term)
	case s.voteTerm != m.term || s.votedFor == candidate || own:
	case s.voteLost != nil && s.votedFor == s.number && !t.storedVotes[[3]int{s.number, m.term, s.number}] && t.vote != "":
		t.broken(lostVote, *s.voteLost, "%s votes for server %d in term %d, because it has started its own election in that term without setting %s "+
			"to itself (figure 2)", s.name, candidate, m.term, lastPart(t.vote))
	case s.voteLost != nil:
		t.broken(lostVote, *s.voteLost, "%s votes for server %d in term %d, because it has forgotten its vote for server %d in that term (§5.2)",
			s.name, candidate, m.term, s.votedFor)
	default:
		t.broken(secondVote, where, "%s votes for server %d in term %d, but it has voted for server %d in that term (§5.2)", s.name, candidate, m.term, s.votedFor)
	}
	if m.term >= s.voteTerm {
		s.voteTerm, s.votedFor, s.voteIsOwn, s.voteLost = m.term, candidate, own, nil
	}
	// Another handler may have changed the log before or after this one, so both logs must be newer.
	newer := func(log raftLog) bool {
		term, known := t.termAt(s, log, log.last())
		return known && m.index != unknown && m.entryTerm != unknown && (term > m.entryTerm || term == m.entryTerm && log.last() > m.index)
	}
	if !own && newer(t.arrived[m].log) && newer(s.log) {
		term, _ := t.termAt(s, s.log, s.log.last())
		where.reads = lastLogField
		if line, _, wrong := s.wrongSnapshotTerm(s.log.last()); wrong {
			where = line
		}
		t.broken(olderLog, where, "%s votes for server %d, whose log is older than its own: it ends with entry %d of term %d, not %d of term %d (§5.4.1)",
			s.name, candidate, m.index, m.entryTerm, s.log.last(), term)
	}
}

// checkVoteStored checks that a granted vote is in the field, and on the disk.
func (t *teller) checkVoteStored(s *server, m *message) {
	switch {
	case t.vote == "" || m.reply.Held || m.term < t.arrived[m].term:
	case !t.storedVotes[[3]int{s.number, m.term, m.call.node}]:
		t.broken(secondVote, t.clueIn(m, grantedField), "%s grants its vote to server %d in term %d, but does not store it in %s; so it may "+
			"vote again in that term (figure 2)", s.name, m.call.node, m.term, lastPart(t.vote))
	case t.saves && s.savedVote != [2]int{m.term, m.call.node} && s.savedVote[0] <= m.term && t.voteIn(s.state) == m.call.node:
		where := t.clueIn(m, exactly(t.vote))
		t.risked(lostVote, where, "%s grants its vote to server %d in term %d before it has saved that vote; call persist() before the "+
			"handler returns (figure 2)", s.name, m.call.node, m.term)
	}
}

// checkVoteKept also notes where the term has fallen.
func (t *teller) checkVoteKept(s *server, r *record) {
	if t.termIn(r) < t.termIn(s.state) {
		where := t.clueAt(r, exactly(t.term))
		s.termFell = &where
		t.risked(oldLeader, where, "%s goes back from term %d to term %d; a term only rises (§5.1)", s.name, t.termIn(s.state), t.termIn(r))
	}
	if t.termIn(r) == s.voteTerm && t.termIn(s.state) == s.voteTerm && t.voteIn(s.state) == s.votedFor && t.voteIn(r) == -1 {
		where := t.clueAt(r, exactly(t.vote))
		s.voteLost = &where
		if id := t.add(s, "term", "vote", -1, "reason", "it clears its vote"); id != 0 {
			t.events[id-1].moment = t.siteOf("vote")
			t.setSource(id, clue{stack: t.events[id-1].moment.Stack, exact: true})
		}
		t.risked(lostVote, where, "%s clears its vote for server %d, though it is still in term %d; only a new term frees the vote (§5.2)",
			s.name, s.votedFor, s.voteTerm)
	}
}

// checkRefusedVote finds a refusal without a reason. Correct code may refuse while it hears a leader,
// so a free vote is only suspected.
func (t *teller) checkRefusedVote(s *server, m *message) {
	own, known := t.termAt(s, s.log, s.log.last())
	isBehind := m.entryTerm < own || m.entryTerm == own && m.index < s.log.last()
	if !known && s.log.last() > 0 || m.index == unknown || m.entryTerm == unknown || isBehind || m.reply.Held || t.termIn(s.state) != m.term ||
		t.vote == "" || t.leaders[m.term] != nil || t.castVotes[[2]int{s.number, m.term}] {
		return
	}
	if vote := t.voteIn(s.state); vote >= 0 && s.entered.kept && s.entered.learned {
		t.risked(noElection, *s.entered.line, "%s refuses its vote in term %d, because it has kept its vote for server %d from an older term; a new term "+
			"frees the vote (figure 2)", s.name, m.term, vote)
	} else if vote < 0 {
		where := t.clueIn(m, "")
		where.reads = lastLogField
		t.suspect(t.mistakeNow(noElection, where, "%s refuses server %d its free vote in term %d, although that log is at least as up to date: it ends "+
			"with entry %d of term %d, and its own with %d of term %d (§5.4.1)", s.name, m.call.node, m.term, m.index, m.entryTerm, s.log.last(), own))
	}
}

// ---- wire.go

// Reads the records that inside/tape wrote.

// A spot is a line of the source.
type spot struct {
	file string
	line int
}

type wireReader struct {
	rest   []byte // of the current record
	words  []string
	shapes map[int]*shape // by the number of their word
	stacks map[int][]spot
	spare  []int // room for the values of many records
}

func (w *wireReader) integer() int {
	value, size := binary.Varint(w.rest)
	if size <= 0 {
		panic("a number is cut off")
	}
	w.rest = w.rest[size:]
	return int(value)
}

func (w *wireReader) integers(count int) (values []int) {
	if len(w.spare) < count {
		w.spare = make([]int, max(count, 8<<10))
	}
	values, w.spare = w.spare[:count:count], w.spare[count:]
	for i := range values {
		values[i] = w.integer()
	}
	return values
}

func (w *wireReader) text() (text string) {
	length := w.integer()
	text, w.rest = string(w.rest[:length]), w.rest[length:]
	return text
}

func (w *wireReader) wordNumber() int {
	number := w.integer()
	if number == len(w.words) {
		w.words = append(w.words, w.text())
	}
	return number
}

func (w *wireReader) word() string {
	number := w.wordNumber()
	return w.words[number]
}

func (w *wireReader) numbers() numbers {
	word := w.wordNumber()
	if w.shapes[word] == nil {
		w.shapes[word] = newShape(w.words[word])
	}
	return numbers{w.shapes[word], w.integers(len(w.shapes[word].paths))}
}

func (w *wireReader) stack() []spot {
	word := w.wordNumber()
	if w.stacks[word] == nil {
		for _, frame := range strings.Split(w.words[word], "\n") {
			if colon := strings.LastIndex(frame, ":"); colon > 0 {
				line, _ := strconv.Atoi(frame[colon+1:])
				w.stacks[word] = append(w.stacks[word], spot{frame[:colon], line})
			}
		}
	}
	return w.stacks[word]
}

func (w *wireReader) entries() []entry {
	entries := make([]entry, w.integer())
	for i := range entries {
		entries[i] = entry{w.integer(), w.integer(), w.text()}
	}
	return entries
}

func (w *wireReader) record(r *record) {
	r.Time, r.Goroutine, r.Kind = int64(w.integer()), w.integer(), w.word()
	for len(w.rest) > 0 {
		switch name := w.word(); name {
		case "server":
			r.Server = w.word()
		case "held":
			r.Held = w.integer() == 1
		case "fields":
			r.Fields = w.numbers()
		case "log":
			r.Log = w.word()
		case "count":
			r.Count = w.integer()
		case "kept":
			r.Kept = w.integer()
		case "entries":
			r.Entries = w.entries()
		case "peers":
			r.Peers = w.integer()
		case "id":
			r.ID = w.integer()
		case "snapshot":
			r.Snapshot = w.integer()
		case "steps":
			r.Steps = w.integer()
		case "step":
			r.Step = w.integer()
		case "to":
			r.To = w.word()
		case "method":
			r.Method = w.word()
		case "text":
			r.Text = w.text()
		case "route":
			r.Text = w.word()
		case "stack":
			r.Stack = w.stack()
		case "list":
			r.List = w.integers(w.integer())
		default:
			panic("unknown name " + name)
		}
	}
}

// eachBody visits the bytes of each whole record. A run that is killed may leave half a one.
func eachBody(data []byte, visit func(body []byte)) {
	for len(data) >= 4 {
		end := 4 + int(binary.LittleEndian.Uint32(data))
		if end > len(data) {
			return
		}
		visit(data[4:end])
		data = data[end:]
	}
}

func readRecords(name string) (records []record, err error) {
	data, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	defer func() {
		if problem := recover(); problem != nil {
			err = fmt.Errorf("lab.go cannot read its own record of the run (%v); please report this", problem)
		}
	}()
	count := 0
	eachBody(data, func([]byte) { count++ })
	records = make([]record, 0, count)
	w := wireReader{shapes: map[int]*shape{}, stacks: map[int][]spot{}}
	eachBody(data, func(body []byte) {
		w.rest, records = body, records[:len(records)+1]
		w.record(&records[len(records)-1])
	})
	return records, nil
}

// insideFile returns one of the files that the overlay adds to the lab or to Go's library.
func insideFile(name string) string { return insideFiles[name] }

var insideFiles = map[string]string{
	"badger/db.go": `//` + `go:build lab && go1.21

// Package badger stands in for the part of badger that TinyKV's raftstore tests use. It keeps all
// data in memory, has no goroutines, and charges fake time for each write. It reports no conflicts.
package badger

import (
	"bytes"
	"errors"
	"os"

	"MODULE/lab_badger/table"
	tape "MODULE/lab_tape"
)

var (
	ErrKeyNotFound  = errors.New("key not found")
	ErrEmptyKey     = errors.New("the key is empty")
	ErrReadOnlyTxn  = errors.New("a write in a read-only transaction")
	ErrDiscardedTxn = errors.New("the transaction was discarded")

	DefaultOptions         Options
	DefaultIteratorOptions IteratorOptions
)

type (
	Options struct {
		Dir, ValueDir       string
		ValueThreshold      int
		TableBuilderOptions struct{}
	}
	IteratorOptions struct{}
	Entry           struct{ Key, Value []byte }
	DB              struct {
		lock    spinLock
		root    *node
		readers age // how many have taken the root
	}
)

// Open always gives an empty database. The tests keep theirs open while a store restarts.
func Open(Options) (*DB, error) { return new(DB), nil }

func (*DB) Close() error         { return nil }
func (*DB) Size() (int64, int64) { return 0, 0 }

func (d *DB) NewTransaction(writes bool) *Txn {
	return &Txn{db: d, root: d.snapshot(), hasRoot: true, writable: writes}
}

func (d *DB) snapshot() *node {
	d.lock.take()
	defer d.lock.release()
	d.readers++
	return d.root
}

func (d *DB) apply(changes []Change) {
	d.lock.take()
	defer d.lock.release()
	d.root = applied(d.root, changes, d.readers+1)
}

func (d *DB) View(read func(*Txn) error) error {
	t := d.NewTransaction(false)
	defer t.Discard()
	return read(t)
}

func (d *DB) Update(write func(*Txn) error) error {
	t := &Txn{db: d, writable: true} // most of these never read, and then need no snapshot
	defer t.Discard()
	if problem := write(t); problem != nil {
		return problem
	}
	return t.Commit()
}

func (d *DB) IngestExternalFiles(tables []*os.File) (int, error) {
	if Watcher != nil {
		defer Watch(func() { Watcher.Ingested(d) })
	}
	return len(tables), d.Update(func(t *Txn) error {
		for _, file := range tables {
			if problem := table.Read(file, t.Set); problem != nil {
				return problem
			}
		}
		return nil
	})
}

// A Change without a value removes its key.
type Change struct{ Key, Value []byte }

func applied(root *node, changes []Change, now age) *node {
	for _, c := range changes {
		if c.Value == nil {
			root = root.without(c.Key, now)
		} else {
			root = root.with(c.Key, c.Value, now)
		}
	}
	return root
}

// A Txn reads the data as they were at its start, and its own changes.
type Txn struct {
	db             *DB
	root           *node
	changes        []Change
	inRoot         int // so many changes are part of root
	hasRoot        bool
	writable, over bool
	iterators      int
}

func (t *Txn) view() *node {
	if !t.hasRoot {
		t.root, t.hasRoot = t.db.snapshot(), true
	}
	t.root, t.inRoot = applied(t.root, t.changes[t.inRoot:], 0), len(t.changes)
	return t.root
}

func (t *Txn) refuses(key []byte) error {
	if t.over {
		return ErrDiscardedTxn
	}
	if len(key) < 1 {
		return ErrEmptyKey
	}
	return nil
}

func (t *Txn) add(key, value []byte) error {
	if !t.writable {
		return ErrReadOnlyTxn
	}
	problem := t.refuses(key)
	if problem == nil {
		t.changes = append(t.changes, Change{bytes.Clone(key), value})
	}
	return problem
}

func (t *Txn) Set(key, value []byte) error { return t.add(key, append([]byte{}, value...)) }
func (t *Txn) SetEntry(e *Entry) error     { return t.Set(e.Key, e.Value) }
func (t *Txn) Delete(key []byte) error     { return t.add(key, nil) }

func (t *Txn) Get(key []byte) (*Item, error) {
	if problem := t.refuses(key); problem != nil {
		return nil, problem
	}
	if found := t.view().find(key); found != nil {
		return (*Item)(found), nil
	}
	return nil, ErrKeyNotFound
}

func (t *Txn) Discard() {
	if !t.over && t.iterators > 0 {
		panic("a transaction is discarded while one of its iterators is open")
	}
	t.over = true
}

// Commit waits for the disk first. Only then do others see the changes, all at once.
func (t *Txn) Commit() error {
	if t.over {
		return ErrDiscardedTxn
	}
	if t.Discard(); len(t.changes) > 0 {
		recordWrite(t.changes)
		tape.SpendOnWrite()
		Watch(func() {
			if t.db.apply(t.changes); Watcher != nil {
				Watcher.Committed(t.db, t.changes)
			}
		})
	}
	return nil
}

type Item node

func (i *Item) Key() []byte                         { return i.key }
func (i *Item) KeyCopy(to []byte) []byte            { return append(to[:0], i.key...) }
func (i *Item) Value() ([]byte, error)              { return i.value, nil }
func (i *Item) ValueCopy(to []byte) ([]byte, error) { return append(to[:0], i.value...), nil }
func (i *Item) ValueSize() int                      { return len(i.value) }
func (i *Item) EstimatedSize() int64                { return int64(len(i.key) + len(i.value)) }
func (i *Item) String() string                      { return string(i.key) }
func (i *Item) IsEmpty() bool                       { return len(i.value) == 0 }
func (*Item) IsDeleted() bool                       { return false }
func (*Item) Version() uint64                       { return 0 }
func (*Item) UserMeta() []byte                      { return nil }

// An Iterator goes forward only.
type Iterator struct {
	txn   *Txn
	root  *node
	ahead []*node // the last one is the current item
}

func (t *Txn) NewIterator(IteratorOptions) *Iterator {
	t.iterators++
	return &Iterator{txn: t, root: t.view()}
}

func (i *Iterator) descend(n *node, least []byte) {
	for n != nil {
		if bytes.Compare(n.key, least) < 0 {
			n = n.right
		} else {
			i.ahead, n = append(i.ahead, n), n.left
		}
	}
}

func (i *Iterator) Seek(least []byte) { i.ahead = i.ahead[:0]; i.descend(i.root, least) }
func (i *Iterator) Rewind()           { i.Seek(nil) }
func (i *Iterator) Close()            { i.txn.iterators-- }
func (i *Iterator) Valid() bool       { return len(i.ahead) > 0 }

func (i *Iterator) ValidForPrefix(start []byte) bool {
	return i.Valid() && bytes.HasPrefix(i.Item().key, start)
}

func (i *Iterator) Item() *Item {
	if !i.Valid() {
		return nil
	}
	return (*Item)(i.ahead[len(i.ahead)-1])
}

func (i *Iterator) Next() {
	if current := i.Item(); current != nil {
		i.ahead = i.ahead[:len(i.ahead)-1]
		i.descend(current.right, nil)
	}
}
`,
	"badger/tree.go": `//` + `go:build lab && go1.21

package badger

import (
	"bytes"
	"hash/crc32"
)

// A node is part of a treap. A write copies the nodes of its path that a reader may hold, so a root is a snapshot.
// Ranks come from the keys, and no random number is drawn.
type node struct {
	key, value  []byte
	rank        uint32
	age         age
	left, right *node
}

// An age lasts until the next reader takes the root. With the age 0, a write copies every node.
type age uint32

// own returns a node that may be changed in this age.
func (n *node) own(now age) *node {
	if now != 0 && n.age == now {
		return n
	}
	fresh := *n
	fresh.age = now
	return &fresh
}

func rankOf(key []byte) uint32 {
	h := crc32.ChecksumIEEE(key) * 0x9e3779b1
	return (h ^ h>>15) * 0x85ebca6b
}

func (n *node) find(key []byte) *node {
	for n != nil {
		switch order := bytes.Compare(key, n.key); {
		case order == 0:
			return n
		case order < 0:
			n = n.left
		default:
			n = n.right
		}
	}
	return n
}

// with returns a root that the caller may still change.
func (n *node) with(key, value []byte, now age) *node {
	if n == nil {
		return &node{key: key, value: value, rank: rankOf(key), age: now}
	}
	top := n.own(now)
	switch order := bytes.Compare(key, n.key); {
	case order == 0:
		top.value = value
	case order < 0:
		child := n.left.with(key, value, now)
		if top.left = child; child.rank > top.rank {
			top.left, child.right = child.right, top
			return child
		}
	default:
		child := n.right.with(key, value, now)
		if top.right = child; child.rank > top.rank {
			top.right, child.left = child.left, top
			return child
		}
	}
	return top
}

func (n *node) without(key []byte, now age) *node {
	if n == nil {
		return n
	}
	order := bytes.Compare(key, n.key)
	if order == 0 {
		return join(n.left, n.right, now)
	}
	top := n.own(now)
	if order < 0 {
		top.left = n.left.without(key, now)
	} else {
		top.right = n.right.without(key, now)
	}
	return top
}

func join(low, high *node, now age) *node {
	switch {
	case low == nil:
		return high
	case high == nil:
		return low
	case low.rank > high.rank:
		top := low.own(now)
		top.right = join(low.right, high, now)
		return top
	}
	top := high.own(now)
	top.left = join(low, high.left, now)
	return top
}
`,
	"badger/watch.go": `//` + `go:build lab && go1.21

package badger

// Shows the writes to the recorder.

import (
	"bytes"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"

	tape "MODULE/lab_tape"
)

// Watcher is set by the package raftstore, if the run is recorded. Its methods are called within Watch.
var Watcher interface {
	Staged(key string)
	Committed(*DB, []Change)
	Ingested(*DB)
}

// A spinLock matters only in real time. In fake time, a goroutine runs until it blocks.
type spinLock struct{ held atomic.Bool }

func (l *spinLock) take() {
	for !tape.Fake && !l.held.CompareAndSwap(false, true) {
		runtime.Gosched()
	}
}

func (l *spinLock) release() {
	if !tape.Fake {
		l.held.Store(false)
	}
}

var watching spinLock

// Watch runs ` + "`" + `look` + "`" + ` while no database changes. It must not block, and it leaves the seed's random numbers alone.
func Watch(look func()) {
	watching.take()
	defer watching.release()
	runtime.LabUnseen(look)
}

// Stage notes that a key goes into one of the course's batches.
func Stage(prefix string, key []byte) {
	if tape.Detailed && Watcher != nil {
		Watch(func() { Watcher.Staged(prefix + string(key)) })
	}
}

// IsData reports whether the key belongs to one of the course's column families.
func (c Change) IsData() bool {
	return bytes.HasPrefix(c.Key, []byte("default_")) || bytes.HasPrefix(c.Key, []byte("write_")) || bytes.HasPrefix(c.Key, []byte("lock_"))
}

// The key is two bytes, the region's id in eight, and a third byte.
func isApplyState(c Change) bool {
	return len(c.Key) == 11 && c.Key[0] == 1 && c.Key[1] == 2 && c.Key[10] == 3
}

// byStudent leaves out the course's workers, which install and clear the data of snapshots.
func byStudent() (found bool) {
	var stack tape.Stack
	runtime.Callers(2, stack[:])
	for _, frame := range stack.Frames() {
		if strings.Contains(frame.Function, "/raftstore/") {
			return false
		}
		found = found || strings.Contains(frame.Function, "/raftstore.")
	}
	return found
}

var reported bool

// recordWrite finds data without their apply state. No test sees that, because a store only stops between two Readys.
func recordWrite(changes []Change) {
	if !tape.Recording || reported || !slices.ContainsFunc(changes, Change.IsData) || slices.ContainsFunc(changes, isApplyState) {
		return
	}
	stack := tape.Here()
	runtime.LabUnseen(func() {
		if byStudent() {
			reported = true
			tape.Write("data alone", func(r *tape.Record) bool {
				r.Stack(stack)
				return true
			})
		}
	})
}
`,
	"core/lines.go": `//` + `go:build lab && go1.21

package main

// Names the student's lines that send, save or take the lock in one call, and stops a debugger in that call.

import (
	"os"
	"runtime"
	"slices"
	"strings"

	tape "MODULE/lab_tape"
)

// A place is a line that is known to have run. Step asks for them, in a process of its own.
type place struct {
	File string ` + "`" + `json:"file"` + "`" + `
	Ran  []int  ` + "`" + `json:"ran"` + "`" + `
	Did  string ` + "`" + `json:"did,omitempty"` + "`" + `
}

var (
	places   *[]place // set during a call that asks for its lines
	stopping bool     // a debugger should stop at the student's next statement
)

// stopsHere is called before each of the student's statements, which has its own breakpoint. Our files
// are not on the disk, so an editor could not show one here. ` + "`" + `core calls` + "`" + ` looks for this function's name.
func stopsHere() (stops bool) {
	stops, stopping = stopping, false
	return stops
}

// notePlaces adds the student's lines on the stack. The innermost one has done ` + "`" + `did` + "`" + `.
func notePlaces(did string) {
	if places == nil {
		return
	}
	var stack [32]uintptr
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		// GetState runs only because we ask.
		if strings.HasSuffix(frame.Function, ").GetState") {
			return
		}
		if strings.HasPrefix(frame.Function, "MODULE/RAFT"+".") && !strings.Contains(frame.Function, "(*Persister)") {
			if !slices.ContainsFunc(*places, func(p place) bool { return p.File == frame.File && p.Ran[0] == frame.Line }) {
				*places = append(*places, place{frame.File, []int{frame.Line}, did})
			}
			did = ""
		}
	}
}

func noteSave() {
	notePlaces("wrote")
	tape.Write("save", nil)
}

// answerWithLines puts the place last that Step should open at: for a message, its handler.
func (s *server) answerWithLines(c call) answer {
	if places, stopping = nil, c.Stop && inDebugger(); c.Lines {
		places = &[]place{}
	}
	if c.Stop {
		tape.Write("stop", nil) // for the launcher's core_lines.go
	}
	a := s.answer(c)
	if c.Course {
		a.Course = "6.5840"
	}
	a.Lines, places = places, nil
	if c.Lines && c.Call == "step" {
		slices.Reverse(*a.Lines)
	} else if c.Lines {
		// Loops that only poll take the lock, too.
		locks := slices.DeleteFunc(slices.Clone(*a.Lines), func(p place) bool { return p.Did != "locked" })
		*a.Lines = append(locks, slices.DeleteFunc(*a.Lines, func(p place) bool { return p.Did == "locked" })...)
	}
	return a
}

// inDebugger asks Linux. On other systems, the last argument --debug says so.
func inDebugger() bool {
	if status, err := os.ReadFile("/proc/self/status"); err == nil {
		return !strings.Contains(string(status), "TracerPid:\t0\n")
	}
	return os.Args[len(os.Args)-1] == "--debug"
}
`,
	"core/network.go": `//` + `go:build lab && go1.21

package main

// Turns RPCs into Raftarium's messages, and back. Votes and leaders are known from these alone.

import (
	"time"

	"MODULE/labrpc"
)

// Call returns false after this time without a reply.
const rpcTimeout = 15 * tickLength

type network struct {
	calls     uint64 // the id of the latest call; each life of a server begins elsewhere
	waiting   map[uint64]chan []byte
	outbox    []message
	skipped   time.Duration // time that does not count towards rpcTimeout; see campaign
	skipBegan int64
	skipEnds  *time.Timer // nil unless time is being skipped
	shift     int         // 1 if the student calls the first entry 0

	vote, leader inTerm
	asked        int            // the last term in which it asked for votes
	sentIn       int            // the last term in which it sent a request as leader
	acknowledged map[inTerm]int // the highest index, by follower and term
}

// An inTerm is a node in one term, such as that term's leader.
type inTerm struct{ node, term int }

func (n inTerm) in(term int) int {
	if n.term != term {
		return 0
	}
	return n.node
}

var replyTypes = map[string]string{"MsgRequestVote": "MsgRequestVoteResponse", "MsgPreVote": "MsgPreVoteResp",
	"MsgAppend": "MsgAppendResponse", "MsgSnapshot": "MsgAppendResponse", "MsgHeartbeat": "MsgHeartbeatResponse"}

var shapes = map[string]*shape{}

func numbersOf(value any) numbers {
	paths, values := labrpc.Numbers(value)
	if shapes[paths] == nil {
		shapes[paths] = newShape(paths)
	}
	return numbers{shapes[paths], values}
}

func (s *server) send(to int, method string, args, reply any) bool {
	request := labrpc.Marshall(args)
	if to == s.id {
		_, answer := labrpc.Handle(s.raft.Interface(), method, request)
		labrpc.Unmarshall(answer, reply)
		return true
	}
	notePlaces("sent")
	s.calls++
	id, back := s.calls, make(chan []byte, 1)
	m := s.describe(method, args, request)
	m.From, m.To, m.RPC = s.id, to, rpc{id, method, request}
	s.waiting[id], s.outbox = back, append(s.outbox, m)
	if s.skipEnds != nil && len(s.outbox) == 1 {
		s.skipEnds.Reset(time.Millisecond - s.skipLength()%time.Millisecond)
	}
	defer delete(s.waiting, id)
	timeout := time.NewTimer(rpcTimeout)
	defer timeout.Stop()
	for skipped := s.skippedSoFar(); ; skipped = s.skippedSoFar() {
		select {
		case answer := <-back:
			labrpc.Unmarshall(answer, reply)
			return true
		case <-timeout.C:
			if s.skippedSoFar() == skipped {
				return false
			}
			timeout.Reset(s.skippedSoFar() - skipped)
		}
	}
}

// learnShift compares a request's index with the true one.
func (s *server) learnShift(r request, carried []labrpc.Entry) {
	switch {
	case r.index == unknown:
	case r.kind == "vote" && r.term >= s.term && r.term > s.asked:
		s.shift = min(max(s.last()-r.index, 0), 1)
	case r.kind == "append" && len(carried) > 0:
		if e, ours := entryIn(carried[len(carried)-1].Command); ours {
			s.shift = min(max(e.Index-r.index-len(carried), 0), 1)
		}
	case r.kind == "append" && r.term == s.term && r.index == s.last():
		s.shift = 0
	}
}

func isAtMost(held labrpc.Entry, index int) bool {
	e, ours := entryIn(held.Command)
	return ours && e.Index <= index
}

func (s *server) describe(method string, args any, request []byte) message {
	const fieldsOfAVote = 4
	fields := numbersOf(args)
	carried, hasEntries := labrpc.Entries(args)
	r := readRequest(method, fields, hasEntries)
	s.learnShift(r, carried)
	m := message{Term: r.term, LogTerm: max(0, r.entryTerm)}
	switch {
	case r.kind == "" && r.term != unknown && r.index != unknown && !hasEntries:
		m.Type, m.Index = "MsgPreVote", max(0, r.index)
		return m
	case r.kind == "vote" && r.entryTerm == unknown && len(fields.paths) >= fieldsOfAVote && s.last() > 0:
		stop("%s", misfitOf(method, r)) // with fewer fields it is really missing, and Raftarium judges the votes
	case r.kind == "vote" && r.index != unknown:
		if r.term >= s.term {
			s.vote, s.asked = inTerm{s.id, r.term}, r.term
		}
		if m.Type, m.Index = "MsgRequestVote", max(0, r.index+s.shift); m.Index == s.last()+1 {
			m.Index-- // some solutions send their log's length, which is one more than its last index
		}
	case r.kind == "snapshot" && r.index == 0 && s.base().Index == 0:
		// Some leaders go back one entry too far, and offer a snapshot of nothing. That does no harm.
		m.Type, m.LogTerm = "MsgHeartbeat", 0
	case r.kind == "snapshot":
		m.Type, m.LogTerm, m.Snapshot = "MsgSnapshot", 0, &snapshot{snapshotIn(request)}
		if m.Snapshot.Metadata.Index == 0 {
			stop("server %d sends %s without its snapshot; pass the snapshot to each Save, and read it back at a restart", s.id-1, method)
		}
		if at := m.Snapshot.Metadata; r.index == at.Index && r.entryTerm > 0 && r.entryTerm != at.Term {
			stop("server %d gives its snapshot the term %d, but its last entry has term %d (§7)", s.id-1, r.entryTerm, at.Term)
		}
	case r.kind == "heartbeat", r.kind == "append" && len(carried) == 0 && r.index+s.shift <= 0 && s.last() > 0:
		m.Type, m.LogTerm, m.Commit = "MsgHeartbeat", 0, max(0, r.commit+s.shift)
	case r.kind == "append" && r.index != unknown && r.entryTerm != unknown && r.commit != unknown:
		m.Type, m.Index, m.Commit = "MsgAppend", max(0, r.index+s.shift), max(0, r.commit+s.shift)
		// A follower that goes by the entries' own indexes does not mind some from before PrevLogIndex.
		for len(carried) > 0 && isAtMost(carried[0], r.index+s.shift) {
			carried = carried[1:]
		}
		for i, held := range carried {
			if e, _ := entryIn(held.Command); r.index+s.shift+i >= 0 { // some send their placeholder, too
				m.Entries = append(m.Entries, entry{held.Term, r.index + s.shift + 1 + i, e.Data})
			}
		}
	default:
		stop("%s", misfitOf(method, r))
	}
	if r.kind != "vote" {
		s.sentIn = max(s.sentIn, r.term)
	}
	s.term = max(s.term, r.term)
	return m
}

func (s *server) receive(m message) {
	const awakeTicks = 2
	if m.Term >= s.term && !m.Reject {
		s.awake = awakeTicks
	}
	if m.Type == "MsgAppendResponse" && !m.Reject {
		s.acknowledged[inTerm{m.From, m.Term}] = max(s.acknowledged[inTerm{m.From, m.Term}], m.Index)
	}
	if m.RPC.Method == "" {
		if back := s.waiting[m.RPC.ID]; back != nil && len(back) == 0 {
			back <- m.RPC.Data
		}
		return
	}
	// Raftarium sends its latest snapshot. If the request names an older one, it counts as lost.
	if m.Snapshot != nil && m.Snapshot.Metadata != snapshotIn(m.RPC.Data) {
		return
	}
	handled := false
	go guarded(func() {
		reply, answer := labrpc.Handle(s.raft.Interface(), m.RPC.Method, m.RPC.Data)
		s.reply(m, numbersOf(reply), answer)
		handled = true
	})
	s.finish(func() bool { return handled })
	if m.Snapshot != nil && m.Term >= s.term && m.Snapshot.Metadata.Index > s.commit {
		s.finishInstall(m.Snapshot.Metadata.Index)
	}
}

func (s *server) reply(to message, fields numbers, answer []byte) {
	// A reply may carry the term from before the request. That does no harm.
	m := message{Type: replyTypes[to.Type], From: s.id, To: to.From, Term: max(to.Term, valueOf(fields, termName)), RPC: rpc{ID: to.RPC.ID, Data: answer}}
	granted := valueOf(fields, grantedName, okName)
	if granted == unknown {
		granted = s.agreed(to, m.Term)
	}
	m.Reject = granted == 0 || to.Type == "MsgSnapshot" && m.Term > to.Term
	asksForVote := to.Type == "MsgRequestVote" || to.Type == "MsgPreVote"
	switch {
	case to.Type == "MsgRequestVote" && !m.Reject:
		s.vote = inTerm{to.From, to.Term}
	case !asksForVote && m.Term == to.Term && to.Term >= s.term:
		s.leader = inTerm{to.From, to.Term}
	}
	switch {
	case to.Type == "MsgAppend" && m.Reject:
		m.Index = to.Index
	case to.Type == "MsgAppend":
		m.Index = to.Index + len(to.Entries)
	case to.Type == "MsgSnapshot" && !m.Reject:
		m.Index = to.Snapshot.Metadata.Index
	}
	s.outbox = append(s.outbox, m)
}

// agreed judges a reply without a yes or no by what the server has done. It returns 1 or 0.
func (s *server) agreed(to message, term int) int {
	yes := term == to.Term
	switch to.Type {
	case "MsgRequestVote":
		yes = yes && valueOf(numbersOf(s.raft.Interface()), voteName) == to.From-1
	case "MsgAppend":
		last := entry{Term: to.LogTerm, Index: to.Index}
		if len(to.Entries) > 0 {
			last = to.Entries[len(to.Entries)-1]
		}
		held := s.entriesAfter(last.Index - 1)
		yes = yes && (last.Index <= s.base().Index || len(held) > 0 && held[0].Term == last.Term)
	}
	if yes {
		return 1
	}
	return 0
}
`,
	"core/places.go": `//` + `go:build lab && go1.21

package main

import (
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"
)

// Names the student's line that panics, or that holds the lock.

// guarded calls the student's code. Raftarium shows only the first and last lines of Go's own report.
func guarded(do func()) {
	defer func() {
		if problem := recover(); problem != nil {
			var stack [16]uintptr
			stop("panic at %s: %v", placeIn(stack[:runtime.Callers(2, stack[:])]), problem)
		}
	}()
	do()
}

// A lockWatch remembers the line that took the Raft's lock.
type lockWatch struct {
	takenAt [8]uintptr
	instant int64
	taken   int // how often at that instant
}

func (w *lockWatch) watch(lock *sync.Mutex) {
	sync.LabWatcherOf = func(m *sync.Mutex) sync.LabWatcher {
		if m != lock {
			return nil
		}
		return w
	}
}

// A loop that only locks and unlocks must not stop the clock.
func (w *lockWatch) Locking() {
	const mostAtOnce = 2000
	if now := runtime.LabNow() / int64(time.Millisecond); now != w.instant {
		w.instant, w.taken = now, 0
	}
	if w.taken++; w.taken > mostAtOnce {
		time.Sleep(10 * time.Millisecond)
	}
}

func (w *lockWatch) Locked() {
	runtime.Callers(2, w.takenAt[:])
	notePlaces("locked")
}

func (w *lockWatch) Unlocking() {}

func placeIn(stack []uintptr) string {
	for frames := runtime.CallersFrames(stack); ; {
		frame, more := frames.Next()
		if !more || !strings.HasPrefix(frame.Function, "sync.") && !strings.HasPrefix(frame.Function, "runtime.") {
			return fmt.Sprintf("%s:%d", filepath.Base(frame.File), frame.Line)
		}
	}
}
`,
	"core/protocol.go": `//` + `go:build lab && go1.21

// This program runs one server of the lab as a core for Raftarium (docs/own-core.md). Its time is
// fake, and stands still between two calls.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime"

	"MODULE/labrpc"
)

type entry struct {
	Term  int    ` + "`" + `json:"term"` + "`" + `
	Index int    ` + "`" + `json:"index"` + "`" + `
	Data  []byte ` + "`" + `json:"data,omitempty"` + "`" + `
}

type hardState struct {
	Term   int ` + "`" + `json:"term"` + "`" + `
	Vote   int ` + "`" + `json:"vote"` + "`" + ` // nodes count from 1, servers from 0
	Commit int ` + "`" + `json:"commit"` + "`" + `
}

type position struct {
	Index int ` + "`" + `json:"index"` + "`" + `
	Term  int ` + "`" + `json:"term"` + "`" + `
}

type snapshot struct {
	Metadata position ` + "`" + `json:"metadata"` + "`" + `
}

// Raftarium shows and checks a message's usual fields. The student's code gets only the RPC.
type message struct {
	Type     string    ` + "`" + `json:"msg_type"` + "`" + `
	From     int       ` + "`" + `json:"from"` + "`" + `
	To       int       ` + "`" + `json:"to"` + "`" + `
	Term     int       ` + "`" + `json:"term,omitempty"` + "`" + `
	Index    int       ` + "`" + `json:"index,omitempty"` + "`" + `
	LogTerm  int       ` + "`" + `json:"log_term,omitempty"` + "`" + `
	Commit   int       ` + "`" + `json:"commit,omitempty"` + "`" + `
	Reject   bool      ` + "`" + `json:"reject,omitempty"` + "`" + `
	Entries  []entry   ` + "`" + `json:"entries,omitempty"` + "`" + `
	Snapshot *snapshot ` + "`" + `json:"snapshot,omitempty"` + "`" + `
	RPC      rpc       ` + "`" + `json:"rpc"` + "`" + `
}

type rpc struct {
	ID     uint64 ` + "`" + `json:"id"` + "`" + `
	Method string ` + "`" + `json:"method,omitempty"` + "`" + ` // empty in a reply
	Data   []byte ` + "`" + `json:"data"` + "`" + `
}

type call struct {
	Call         string
	ID           int
	Voters       []int
	ElectionTick int ` + "`" + `json:"election_tick"` + "`" + `
	Seed         uint64
	HardState    hardState ` + "`" + `json:"hard_state"` + "`" + `
	Applied      int
	Entries      []entry
	Snapshot     snapshot
	Disk, Data   []byte
	Message      message
	Lines, Stop  bool
	Quick        bool // see skipUntilRequest
	Course       bool
}

type ready struct {
	HardState *hardState ` + "`" + `json:"hard_state,omitempty"` + "`" + `
	Entries   []entry    ` + "`" + `json:"entries,omitempty"` + "`" + `
	Snapshot  *snapshot  ` + "`" + `json:"snapshot,omitempty"` + "`" + `
	Disk      []byte     ` + "`" + `json:"disk,omitempty"` + "`" + `
	Committed []entry    ` + "`" + `json:"committed_entries,omitempty"` + "`" + `
	Messages  []message  ` + "`" + `json:"messages,omitempty"` + "`" + `
}

type progress struct {
	Match int ` + "`" + `json:"match"` + "`" + `
	Next  int ` + "`" + `json:"next"` + "`" + `
}

type status struct {
	Term     int              ` + "`" + `json:"term"` + "`" + `
	Vote     int              ` + "`" + `json:"vote"` + "`" + `
	Leader   int              ` + "`" + `json:"leader"` + "`" + `
	Role     string           ` + "`" + `json:"role"` + "`" + `
	Progress map[int]progress ` + "`" + `json:"progress,omitempty"` + "`" + `
}

type answer struct {
	Ready  *ready   ` + "`" + `json:"ready,omitempty"` + "`" + `
	Status *status  ` + "`" + `json:"status,omitempty"` + "`" + `
	Error  string   ` + "`" + `json:"error,omitempty"` + "`" + `
	Lines  *[]place ` + "`" + `json:"lines,omitempty"` + "`" + `
	Course string   ` + "`" + `json:"course,omitempty"` + "`" + `
}

// stop ends the process. Raftarium then halts the node, and shows this sentence.
func stop(format string, args ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", args...)
	os.Exit(1)
}

func (s *server) answer(c call) answer {
	switch c.Call {
	case "start":
		if err := s.start(c); err != nil {
			return answer{Error: err.Error()}
		}
	case "tick":
		s.tick()
	case "step":
		s.receive(c.Message)
	case "propose":
		s.propose(c.Data)
	case "campaign":
		s.campaign(c.Quick)
	case "compact":
		s.compact(c.Snapshot.Metadata)
	case "advance":
		return answer{}
	default:
		return answer{Error: "the labs have no call for " + c.Call}
	}
	s.offerSnapshot()
	s.look()
	if c.Call == "start" {
		// Some servers start an election at once. Its requests are lost, so that a scenario decides who asks first.
		s.outbox, s.asked = nil, 0
	}
	wasEmptied := s.outdated
	r := s.ready()
	if s.outdated && !wasEmptied {
		s.checkEmptiedLog(c.Message)
	}
	return answer{Ready: r, Status: s.status()}
}

func main() {
	const callsPerCollection = 500
	in, out, s := json.NewDecoder(labrpc.Calls), json.NewEncoder(labrpc.Answers), new(server)
	labrpc.AfterSave = noteSave
	runtime.LabSteps = stopsHere
	quiet := len(os.Args) > 1 && inDebugger() // thousands of earlier answers would only fill the terminal
	for calls := 1; ; calls++ {
		var c call
		if in.Decode(&c) != nil {
			return
		}
		if a := s.answerWithLines(c); (c.Stop || !quiet) && out.Encode(a) != nil {
			return
		}
		if calls%callsPerCollection == 0 {
			runtime.GC()
		}
	}
}
`,
	"core/ready.go": `//` + `go:build lab && go1.21

package main

// Compares the server with what Raftarium knows of it, and reports the difference as a Ready.

import (
	"bytes"
	"fmt"
	"os"
	"regexp"

	"MODULE/labrpc"
)

// told is what Raftarium has stored for this node.
type told struct {
	stored         hardState
	saved          []byte
	dropped        int // the log begins after this index
	log            []entry
	commit, handed int  // ` + "`" + `handed` + "`" + ` is the last entry that Raftarium has applied
	advanced       bool // the last Ready has raised ` + "`" + `commit` + "`" + `
	// The server has removed all of ` + "`" + `log` + "`" + `. The protocol cannot say that, so the next entries replace it.
	outdated bool

	matched   map[int]progress // the progress that was last reported
	matchedIn int              // in this term
}

func toldAt(c call) told {
	t := told{stored: c.HardState, saved: c.Disk, dropped: c.Snapshot.Metadata.Index, log: c.Entries, handed: c.Applied}
	t.commit = max(c.HardState.Commit, c.Applied)
	if len(t.saved) == 0 {
		t.saved = []byte{0, 0} // an empty Persister
	}
	t.outdated = t.saved[0] == 1
	return t
}

func (t *told) last() int          { return t.dropped + len(t.log) }
func (t *told) at(index int) entry { return t.log[index-t.dropped-1] }

func (t *told) dropThrough(index int) {
	if index > t.dropped {
		t.log, t.dropped = t.log[min(index-t.dropped, len(t.log)):], index
	}
}

// firstChange returns the server's entries, and the first index at which they differ from the told ones.
func (s *server) firstChange() (entries []entry, index int) {
	entries, index = s.entriesAfter(s.dropped), max(s.dropped, s.base().Index)+1
	for _, e := range entries {
		if index > s.last() || e.Index != index || e.Term != s.at(index).Term || !bytes.Equal(e.Data, s.at(index).Data) {
			break
		}
		index++
	}
	return entries, index
}

func (s *server) checkRestart() error {
	const advice = "call persist() after every change, and read everything back (figure 2)"
	if _, lost := s.firstChange(); lost <= s.last() && !s.outdated {
		// A leader may save its own entries late, as long as it does not count them.
		if s.stored.Vote != s.id || s.at(lost).Term != s.stored.Term || lost <= s.commit {
			return fmt.Errorf("server %d restarts without entry %d; %s", s.id-1, lost, advice)
		}
	}
	switch forgot := valueOf(numbersOf(s.raft.Interface()), voteName) == -1; {
	case s.term < s.stored.Term:
		fmt.Fprintf(os.Stderr, "lab.go: server %d restarts in term %d, not %d; %s\n", s.id-1, s.term, s.stored.Term, advice)
	case s.term == s.stored.Term && forgot && s.stored.Vote != 0:
		fmt.Fprintf(os.Stderr, "lab.go: server %d has forgotten its vote for server %d; %s\n", s.id-1, s.stored.Vote-1, advice)
	case s.term == s.stored.Term:
		s.vote = inTerm{s.stored.Vote, s.stored.Term}
	}
	return nil
}

func (s *server) ready() *ready {
	r, committed := &ready{Messages: s.outbox}, s.commit
	s.outbox = nil
	if base := s.base(); base.Index > s.commit {
		r.Snapshot = &snapshot{base}
		s.log, s.dropped, s.commit, s.handed = nil, base.Index, base.Index, base.Index
	}
	r.Entries = s.changedEntries()
	r.Committed = s.committedEntries()
	if own := valueOf(numbersOf(s.raft.Interface()), commitIndexName); own != unknown {
		s.commit = max(s.commit, min(own, s.last()))
	}
	if s.advanced = s.commit > committed; s.advanced && s.leadsIn == s.term {
		s.commitOwnTerm()
	}
	if now := s.disk.bytes(s.outdated); !bytes.Equal(now, s.saved) {
		r.Disk, s.saved = now, now
	}
	if r.Disk == nil && r.Snapshot == nil && len(r.Messages)+len(r.Entries)+len(r.Committed) == 0 && s.commit <= max(s.stored.Commit, s.handed) {
		return nil // a new term need not be on the disk before the server acts in it
	}
	if now := (hardState{s.term, s.vote.in(s.term), s.commit}); now != s.stored && now.Term >= s.stored.Term {
		r.HardState, s.stored = &now, now
	}
	return r
}

// commitOwnTerm is for a leader whose commit index is only seen on applyCh. Its entries of older terms
// appear there first, although it has committed them with an entry of its own term.
func (s *server) commitOwnTerm() {
	own := s.commit
	for own > s.dropped && own <= s.last() && s.at(own).Term < s.term {
		own++
	}
	holders := 1
	for node := 1; node <= s.peers; node++ {
		if s.acknowledged[inTerm{node, s.term}] >= own {
			holders++
		}
	}
	if own <= s.last() && 2*holders > s.peers {
		s.commit = own
	}
}

func (s *server) changedEntries() []entry {
	entries, from := s.firstChange()
	for len(entries) > 0 && entries[0].Index < from {
		entries = entries[1:]
	}
	s.outdated = len(entries) == 0 && from == s.dropped+1 && from <= s.last()
	if len(entries) == 0 {
		if from > s.last() || s.outdated {
			return nil
		}
		// The protocol shortens a log by repeating the entry that is now its last.
		entries, from = []entry{s.at(from - 1)}, from-1
	}
	s.log = append(s.log[:from-s.dropped-1], entries...)
	return entries
}

// checkEmptiedLog judges a request that has removed all entries, since Raftarium cannot see that.
// Committed entries, and those from the current leader, never conflict with that leader's log.
func (s *server) checkEmptiedLog(m message) {
	switch {
	case s.commit <= s.dropped && s.at(s.last()).Term < s.term:
	case m.Type == "MsgAppend", m.Type == "MsgHeartbeat":
		stop("server %d removes all its entries in AppendEntries; remove entries only where they conflict (§5.3)", s.id-1)
	case m.Snapshot != nil && m.Snapshot.Metadata.Index <= s.dropped:
		stop("server %d removes all its entries for a snapshot that it already has; ignore such a snapshot (§7)", s.id-1)
	}
}

// committedEntries hands on what came from applyCh. After a restart, the labs apply their log again.
func (s *server) committedEntries() (entries []entry) {
	hand := func(e entry) {
		entries, s.handed, s.commit = append(entries, e), e.Index, max(s.commit, e.Index)
	}
	// The service never gets empty entries, or those that a snapshot covers.
	skipTo := func(index int) {
		for s.handed < min(index, s.last()) && (s.handed < s.base().Index || len(s.at(s.handed+1).Data) == 0) {
			hand(s.at(s.handed + 1))
		}
	}
	skipTo(s.base().Index)
	for _, e := range s.applied {
		if skipTo(e.Index - 1); e.Index <= s.handed {
			continue
		}
		if e.Index != s.handed+1 || e.Index > s.last() {
			stop("server %d sends entry %d to applyCh, but the next one is %d, and its log ends at %d", s.id-1, e.Index, s.handed+1, s.last())
		}
		e.Term = s.at(e.Index).Term
		hand(e)
	}
	s.applied = nil
	return entries
}

var commitIndexName = regexp.MustCompile(` + "`" + `^commit(t?ed)?(index|idx)$` + "`" + `)

func (s *server) status() *status {
	out := &status{Term: s.term, Vote: s.vote.in(s.term), Leader: s.leader.in(s.term), Role: "follower"}
	switch {
	case s.term > 0 && s.leadsIn == s.term:
		out.Role, out.Leader, out.Progress = "leader", s.id, s.progress()
		s.leader = inTerm{s.id, s.term}
	case s.asked == s.term && s.term > 0 && out.Leader == 0:
		out.Role = "candidate"
	case out.Leader == s.id: // it has stepped down
		out.Leader = 0
	}
	return out
}

// progress returns matchIndex and nextIndex. It returns nil if a matchIndex has fallen, or if they do
// not explain the commit index. Raftarium would report that, although many correct solutions do it.
func (s *server) progress() map[int]progress {
	var match, next []int
	for path, list := range labrpc.Lists(s.raft.Interface()) {
		if plain(path) == "matchindex" {
			match = list
		} else if plain(path) == "nextindex" {
			next = list
		}
	}
	// Some leaders reset both lists only just before their first request.
	if s.sentIn != s.term || len(match) != s.peers || len(next) != s.peers {
		return nil
	}
	if s.matchedIn != s.term {
		s.matched, s.matchedIn = map[int]progress{}, s.term
	}
	all, holders := map[int]progress{}, 0
	for i := range match {
		if all[i+1] = (progress{max(0, match[i]+s.shift), max(1, next[i]+s.shift)}); i+1 == s.id {
			all[i+1] = progress{s.last(), s.last() + 1}
		}
		if all[i+1].Match < s.matched[i+1].Match {
			return nil
		}
		if all[i+1].Match >= s.commit {
			holders++
		}
	}
	if s.advanced && 2*holders <= s.peers {
		return nil
	}
	s.matched = all
	return all
}
`,
	"core/server.go": `//` + `go:build lab && go1.21

package main

// Starts the student's Raft, and plays the service and the clock for it.

import (
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"time"

	raft "MODULE/RAFT"
	"MODULE/labrpc"
)

// The labs' heartbeats and timeouts then take about as many ticks as those of the built-in core.
const tickLength = 30 * time.Millisecond

type server struct {
	id, peers int
	raft      reflect.Value
	disk      disk
	lock      lockWatch
	network
	told

	slowdown int           // see tick
	awake    int           // ticks that still pass at full speed
	ahead    time.Duration // time that has passed outside ticks

	term       int // from GetState, or from a message with a later term
	leadsIn    int // the term in which GetState last said that it leads; otherwise 0
	unanswered int // ticks since GetState was called; 0 if it has returned

	applied   []entry     // from applyCh, not yet handed on
	numbers   map[int]int // the CommandIndex of each entry; it is lower if the Raft hides empty entries
	service   int         // the index up to which the service has the log
	latest    position    // the latest snapshot from applyCh or in the Persister
	compacted position    // Raftarium has dropped its log up to here
	offered   int         // the index of the last call of Snapshot
}

// settle returns when all goroutines wait.
func settle() { time.Sleep(1) }

func (s *server) invoke(method string, args ...any) []reflect.Value {
	return invoke(s.raft, method, args...)
}

// invoke returns nil if there is no such method.
func invoke(receiver reflect.Value, method string, args ...any) []reflect.Value {
	function := receiver.MethodByName(method)
	if !function.IsValid() {
		return nil
	}
	values := make([]reflect.Value, len(args))
	for i, arg := range args {
		values[i] = reflect.ValueOf(arg)
	}
	return append([]reflect.Value{}, function.Call(values)...)
}

func (s *server) start(c call) error {
	for i, voter := range c.Voters {
		if voter != i+1 || c.ID > len(c.Voters) {
			return errors.New("the labs have no changes of membership")
		}
	}
	s.id, s.peers, s.slowdown = c.ID, len(c.Voters), max(1, c.ElectionTick/20)
	s.network = network{calls: c.Seed << 20, waiting: map[uint64]chan []byte{}, acknowledged: map[inTerm]int{}}
	var peers []*labrpc.ClientEnd
	for _, voter := range c.Voters {
		to := voter
		peers = append(peers, labrpc.RelayedEnd(func(method string, args, reply any) bool { return s.send(to, method, args, reply) }))
	}
	// The types of the persister and of the channel differ from year to year.
	maker := reflect.ValueOf(raft.Make)
	s.disk = restoredDisk(maker.Type().In(2), c.Disk)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, maker.Type().In(3).Elem()), 0)
	s.told, s.numbers = toldAt(c), map[int]int{}
	s.compacted, s.service = c.Snapshot.Metadata, s.disk.snapshot().Index
	go s.serve(applyCh)
	s.raft = direct(maker.Call([]reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(c.ID - 1), s.disk.persister, applyCh})[0])
	s.lock.watch(labrpc.LockOf(s.raft.Interface()))
	if _, found := labrpc.Entries(s.raft.Interface()); !found {
		return errors.New("lab.go does not find the log in your Raft; it must be a slice of structs with a term and a command")
	}
	s.look()
	return s.checkRestart()
}

func direct(v reflect.Value) reflect.Value { return reflect.ValueOf(v.Interface()) }

func (s *server) serve(applyCh reflect.Value) {
	for {
		m, open := applyCh.Recv()
		if !open {
			return
		}
		// In 2017 the index is called Index, and a snapshot is marked by UseSnapshot.
		index, valid := m.FieldByName("CommandIndex"), m.FieldByName("CommandValid")
		if !index.IsValid() {
			index = m.FieldByName("Index")
		}
		if !valid.IsValid() || valid.Bool() {
			command, _ := m.FieldByName("Command").Interface().(string)
			if e, ours := entryIn(command); ours {
				s.applied, s.service = append(s.applied, e), max(s.service, e.Index)
				s.numbers[e.Index] = int(index.Int())
			}
		} else if valid := m.FieldByName("SnapshotValid"); valid.IsValid() && valid.Bool() {
			s.takeSnapshot(m.FieldByName("Snapshot").Bytes())
		}
	}
}

func (s *server) takeSnapshot(data []byte) {
	at := snapshotIn(data)
	if at.Index == s.service || at.Index == 0 {
		return
	}
	// Until 2022, the service asks the Raft before it installs a snapshot.
	if agrees := s.invoke("CondInstallSnapshot", at.Term, at.Index, data); agrees == nil || agrees[0].Bool() {
		if at.Index < s.service {
			stop("server %d takes its service back from entry %d to a snapshot up to entry %d; ignore a snapshot that ends at or before your "+
				"commit index (§7)", s.id-1, s.service, at.Index)
		}
		s.noteSnapshot(at)
		s.service = at.Index
	}
}

// tick lets time pass. A lab has its own timeouts, so a longer election timeout slows down the clock
// of a server that does not lead. After a message that is not a refusal, it runs at full speed for a
// moment, so that goroutines that poll can act.
func (s *server) tick() {
	const mostTicks = 100
	length := tickLength
	if s.awake--; s.awake < 0 && s.leadsIn == 0 {
		length /= time.Duration(s.slowdown)
	}
	early := min(length, s.ahead)
	s.ahead -= early
	time.Sleep(length - early)
	if s.unanswered == 0 {
		return
	}
	if s.unanswered++; s.unanswered > mostTicks {
		stop("server %d has not released its lock for %d ticks; it took the lock at %s", s.id-1, mostTicks, placeIn(s.lock.takenAt[:]))
	}
}

// await lets the clock run until ` + "`" + `done` + "`" + ` holds, for at most ` + "`" + `longest` + "`" + `. It returns the time that passed.
func await(longest time.Duration, done func() bool) (passed time.Duration) {
	for settle(); !done() && passed < longest; passed += time.Millisecond {
		time.Sleep(time.Millisecond)
		settle()
	}
	return passed
}

// finish waits for work that a call has begun. Raftarium expects its result in the same answer.
func (s *server) finish(done func() bool) { s.ahead += await(100*time.Millisecond, done) }

// finishInstall waits longer for a snapshot that is on its way through applyCh.
func (s *server) finishInstall(index int) {
	installed := func() bool { return s.base().Index >= index }
	s.finish(installed)
	if s.raft.MethodByName("CondInstallSnapshot").IsValid() {
		s.ahead += await(time.Second, installed)
	}
}

func (s *server) propose(data []byte) {
	index, taken := s.last()+1, true
	go guarded(func() { taken = s.invoke("Start", commandFor(index, data))[2].Bool() })
	s.finish(func() bool { return !taken || len(s.entriesAfter(index-1)) > 0 })
}

// The labs have no call for this, so the server's clock runs until its timeout. No time passes in
// the network meanwhile, so open calls still get their replies. But a server may wait for those calls
// before its next election, so they do fail if it takes long.
func (s *server) campaign(quick bool) {
	if s.leadsIn != 0 {
		return
	}
	asks := func() bool { return len(s.outbox) > 0 }
	end := s.skipped + 2*time.Second
	if quick && !asks() {
		s.skipUntilRequest(end - s.skipped)
	}
	for s.skipped < end && !asks() {
		s.skipped += await(time.Millisecond, asks)
	}
	await(8*time.Second, asks)
}

// skipUntilRequest ends with the millisecond in which the server sends. It does not poll, because the small
// cases start hundreds of elections. Goroutines then run in another order, so recorded runs must go on polling.
func (s *server) skipUntilRequest(longest time.Duration) {
	s.skipBegan, s.skipEnds = runtime.LabNow(), time.NewTimer(longest)
	<-s.skipEnds.C
	settle()
	s.skipped, s.skipEnds = s.skippedSoFar(), nil
}

func (n *network) skipLength() time.Duration { return time.Duration(runtime.LabNow() - n.skipBegan) }

func (n *network) skippedSoFar() time.Duration {
	if n.skipEnds == nil {
		return n.skipped
	}
	return n.skipped + n.skipLength().Truncate(time.Millisecond)
}

func (s *server) compact(at position) {
	s.compacted = at
	s.dropThrough(at.Index)
}

// offerSnapshot calls Snapshot once the service has that index. After a restart this takes a while.
func (s *server) offerSnapshot() {
	settle()
	if at := s.compacted; at.Index > max(s.offered, s.base().Index) && s.numbers[at.Index] > 0 {
		s.offered = at.Index
		go guarded(func() {
			s.invoke("Snapshot", s.numbers[at.Index], []byte(fmt.Sprintf(snapshotFormat, at.Index, at.Term)))
		})
	}
}

// look asks GetState. That does not return while another goroutine waits with the lock.
func (s *server) look() {
	settle()
	if s.unanswered > 0 {
		return
	}
	s.unanswered = 1
	go func() {
		state := s.invoke("GetState")
		s.term, s.leadsIn, s.unanswered = int(state[0].Int()), 0, 0
		if state[1].Bool() {
			s.leadsIn, s.vote = s.term, inTerm{s.id, s.term}
		}
	}()
	settle()
}
`,
	"core/storage.go": `//` + `go:build lab && go1.21

package main

// Reads the server's log, snapshot and disk. The commands and the snapshots are ours, and carry
// their index. So it does not matter how the student numbers a log.

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"MODULE/labrpc"
)

func commandFor(index int, data []byte) string { return fmt.Sprintf("#%d %s", index, data) }

// entryIn returns an entry without its term, and whether the command is one of ours.
func entryIn(command string) (entry, bool) {
	number, data, _ := strings.Cut(command, " ")
	index, err := strconv.Atoi(strings.TrimPrefix(number, "#"))
	if err != nil || number[0] != '#' {
		return entry{}, false
	}
	return entry{Index: index, Data: []byte(data)}, true
}

// Raftarium moves the service's state itself, so a snapshot is only a name.
const snapshotMark, snapshotFormat = "snapshot through entry", snapshotMark + " %d of term %d."

// snapshotIn finds a snapshot in any bytes, such as an encoded request. Its index is 0 if there is none.
func snapshotIn(data []byte) (at position) {
	if from := bytes.Index(data, []byte(snapshotMark)); from >= 0 {
		_, _ = fmt.Sscanf(string(data[from:]), snapshotFormat, &at.Index, &at.Term)
	}
	return at
}

// A disk is the lab's Persister. Its bytes are told.outdated, the length of the state, the state, and
// the snapshot.
type disk struct{ persister reflect.Value }

func restoredDisk(pointer reflect.Type, stored []byte) disk {
	d := disk{reflect.New(pointer.Elem())}
	stored = stored[min(1, len(stored)):]
	if length, size := binary.Uvarint(stored); size > 0 && length <= uint64(len(stored)-size) {
		state, snapshot := slices.Clip(stored[size:][:length]), stored[size:][length:]
		// The second method is that of 2018 to 2022, and the third is older.
		if invoke(d.persister, "Save", state, snapshot) == nil && invoke(d.persister, "SaveStateAndSnapshot", state, snapshot) == nil {
			invoke(d.persister, "SaveRaftState", state)
		}
	}
	return d
}

func (d disk) read(method string) []byte { return invoke(d.persister, method)[0].Bytes() }
func (d disk) snapshot() position        { return snapshotIn(d.read("ReadSnapshot")) }

func (d disk) bytes(outdated bool) []byte {
	head, state := []byte{0}, d.read("ReadRaftState")
	if outdated {
		head[0] = 1
	}
	return append(append(binary.AppendUvarint(head, uint64(len(state))), state...), d.read("ReadSnapshot")...)
}

// base returns the last entry of the server's latest snapshot, even if a later Save has erased it.
func (s *server) base() position {
	s.noteSnapshot(s.disk.snapshot())
	return s.latest
}

func (s *server) noteSnapshot(at position) {
	if at.Index > s.latest.Index {
		s.latest = at
	}
}

// firstIndexIn returns the index of a slice's first element, or -1 if none of our commands shows it.
func firstIndexIn(slice []labrpc.Entry) int {
	for i, held := range slice {
		if e, ours := entryIn(held.Command); ours {
			return e.Index - i
		}
	}
	return -1
}

// entriesAfter returns the server's entries after an index. They begin later if its snapshot does.
func (s *server) entriesAfter(index int) (entries []entry) {
	slice, _ := labrpc.Entries(s.raft.Interface())
	base := s.base().Index
	next := base + 1
	for i, held := range slice {
		e, ours := entryIn(held.Command)
		placeholder := i == 0 && !ours && (base > 0 || held.Term <= 0) && (base == 0 || firstIndexIn(slice) != base+1)
		// Some servers save a snapshot only with their next change.
		placeholder = placeholder || i == 0 && !ours && s.offered > base && firstIndexIn(slice) != base+1
		if placeholder || next == base+1 && ours && e.Index <= base {
			continue
		}
		if next == base+1 && ours && e.Index <= s.compacted.Index+1 {
			next = e.Index // it has dropped entries, but has not saved their snapshot
		}
		if next > index {
			entries = append(entries, entry{held.Term, next, e.Data})
		}
		next++
	}
	return entries
}
`,
	"labrpc/fields.go": `//` + `go:build lab && go1.21

package labrpc

// Reads the student's structs by their shape. The launcher decides later what each field means.

import (
	"fmt"
	"hash/fnv"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unsafe"

	tape "MODULE/lab_tape"
)

// eachField visits the fields of a struct, and those of the student's structs within it. A path
// looks like "log.firstIndex".
func eachField(v reflect.Value, visit func(path string, field reflect.Value)) {
	if v = direct(v); v.Kind() == reflect.Struct {
		walkFields(v, "", v.Type().PkgPath(), []reflect.Type{v.Type()}, visit)
	}
}

// isStudents reports whether a struct within the student's struct is worth a look inside.
func isStudents(t reflect.Type, home string, above []reflect.Type) bool {
	foreign := t.PkgPath() != "" && !strings.HasPrefix(t.PkgPath(), home) || t.Name() == "Persister" || t.Name() == "ApplyMsg"
	return len(above) == 0 || len(above) <= 2 && !foreign && !slices.Contains(above, t)
}

func walkFields(v reflect.Value, prefix, home string, above []reflect.Type, visit func(string, reflect.Value)) {
	for i := 0; i < v.NumField(); i++ {
		field, path := v.Field(i), prefix+v.Type().Field(i).Name
		visit(path, field)
		if inner := direct(field); inner.Kind() == reflect.Struct && field.Kind() != reflect.Interface && isStudents(inner.Type(), home, above) {
			walkFields(inner, path+".", home, append(above, inner.Type()), visit)
		}
	}
}

// direct follows pointers and interfaces. The result is invalid for nil.
func direct(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// An entryShape says which fields of a log entry hold its term, index and command. -1: none.
type entryShape struct{ term, index, command int }

func shapeOf(t reflect.Type) (shape entryShape, isEntry bool) {
	shape = entryShape{-1, -1, -1}
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct {
		return shape, false
	}
	for i := t.NumField() - 1; i >= 0; i-- {
		name, kind := strings.ToLower(t.Field(i).Name), t.Field(i).Type.Kind()
		integer := kind >= reflect.Int && kind <= reflect.Uint64
		switch {
		case kind == reflect.Interface:
			shape.command = i
		case integer && strings.HasPrefix(name, "snapshot"):
		case integer && strings.Contains(name, "term"):
			shape.term = i
		case integer && (strings.Contains(name, "index") || strings.Contains(name, "idx")):
			shape.index = i
		}
	}
	return shape, shape.term >= 0 && shape.command >= 0
}

func integer(v reflect.Value) int {
	if v.CanInt() {
		return int(v.Int())
	}
	return int(v.Uint())
}

// A run has only one kind of entry, and shapeOf is slow.
var lastShape struct {
	of reflect.Type
	entryShape
}

func entriesOf(slice reflect.Value, from int) []tape.Entry {
	if from == slice.Len() {
		return nil
	}
	if t := slice.Type().Elem(); t != lastShape.of {
		lastShape.of = t
		lastShape.entryShape, _ = shapeOf(t)
	}
	entries := make([]tape.Entry, slice.Len()-from)
	for i := range entries {
		entries[i].Index = tape.Unknown
		e := direct(slice.Index(from + i))
		if !e.IsValid() {
			continue
		}
		entries[i].Term, entries[i].Command = integer(e.Field(lastShape.term)), commandText(e.Field(lastShape.command))
		if lastShape.index >= 0 {
			entries[i].Index = integer(e.Field(lastShape.index))
		}
	}
	return entries
}

// commandText prints a command so that it reads the same before and after gob has sent it. A long
// text ends in a hash of the whole.
func commandText(v reflect.Value) string {
	const longest = 60
	text := strings.Join(wordsOf(v, nil), " ")
	if len(text) <= longest {
		return text
	}
	hash := fnv.New32a()
	hash.Write([]byte(text))
	return fmt.Sprintf("%s~%08x", strings.ToValidUTF8(text[:longest-9], ""), hash.Sum32())
}

func wordsOf(v reflect.Value, words []string) []string {
	switch v = direct(v); {
	case v.CanInt():
		return append(words, strconv.FormatInt(v.Int(), 10))
	case v.CanUint():
		return append(words, strconv.FormatUint(v.Uint(), 10))
	case v.Kind() == reflect.String && v.Len() > 0:
		return append(words, v.String())
	case v.Kind() == reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if v.Type().Field(i).IsExported() && !v.Field(i).IsZero() {
				words = wordsOf(v.Field(i), words)
			}
		}
	}
	return words
}

// The parts of a Raft that do not move during its life.
type parts struct {
	lock      unsafe.Pointer // the first mutex; the skeleton calls it mu
	persister unsafe.Pointer
	peers     []*ClientEnd
	channels  []unsafe.Pointer // all that carry ApplyMsg
}

func partsOf(raft reflect.Value) (p parts) {
	eachField(raft, func(_ string, field reflect.Value) {
		switch inner := direct(field); {
		case !inner.IsValid() || !inner.CanAddr():
		case inner.Type() == reflect.TypeOf((*sync.Mutex)(nil)).Elem(), inner.Type() == reflect.TypeOf((*sync.RWMutex)(nil)).Elem():
			if p.lock == nil { // an RWMutex begins with the Mutex that its writers take
				p.lock = unsafe.Pointer(inner.UnsafeAddr())
			}
		case inner.Type().Name() == "Persister":
			p.persister = unsafe.Pointer(inner.UnsafeAddr())
		case inner.Type() == reflect.TypeOf(p.peers):
			p.peers = *(*[]*ClientEnd)(unsafe.Pointer(inner.UnsafeAddr()))
		case inner.Kind() == reflect.Chan && inner.Type().Elem().Name() == "ApplyMsg":
			p.channels = append(p.channels, inner.UnsafePointer())
		}
	})
	return p
}
`,
	"labrpc/late.go": `//` + `go:build lab && go1.21

package labrpc

// A reply does the most harm when its caller has just sent the same request in a later term. Where a
// test lets replies be late, every second seed makes some arrive then. None is later than the course allows.

import (
	"os"
	"reflect"
	"slices"
	"time"

	tape "MODULE/lab_tape"
)

var holdsReplies = os.Getenv("LAB_HOLD") != ""

type heldReply struct {
	method string
	term   int
	wait   *time.Timer
}

// termOf returns a request's field Term, or tape.Unknown.
func termOf(args any) int {
	if l := layoutOf(reflect.ValueOf(args)); l.term >= 0 {
		return l.numbers[l.term].read(reflect.ValueOf(args))
	}
	return tape.Unknown
}

// releaseReplies is called for each request that the Raft sends.
func (w *watched) releaseReplies(method string, term int) {
	for _, held := range w.held {
		if held.method == method && held.term < term && held.wait.Stop() {
			held.wait.Reset(machine.latency + upTo(machine.latency))
		}
	}
}

// delayReply lets a reply be late by 200 to 2200 ms, or until releaseReplies ends that.
func delayReply(w *watched, method string, term int) {
	const shortest, longest = 200, 2200
	delay := shortest + tape.Below(1+tape.Below(longest-shortest))
	if term == tape.Unknown || delay%4 != 0 {
		sleepMillis(delay)
		return
	}
	held := &heldReply{method, term, time.NewTimer(longest*time.Millisecond - upTo(machine.latency))}
	w.held = append(w.held, held)
	<-held.wait.C
	w.held = slices.DeleteFunc(w.held, func(other *heldReply) bool { return other == held })
}
`,
	"labrpc/layout.go": `//` + `go:build lab && go1.21

package labrpc

// Finds out once where a struct keeps its numbers and its log, so that reading them is cheap.
// reflect.New, NewAt and Addr must not be used: they fill caches that the program shares with us.

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync"

	tape "MODULE/lab_tape"
)

// A slot is a field, perhaps behind pointers.
type slot struct {
	path    string // such as "log.firstIndex"; ends in "?" for a bool
	steps   []int  // the number of each field on the way
	typ     reflect.Type
	element int // of a slice; -1 if the field is no slice of numbers
}

func (s slot) field(i int, path string) slot {
	return slot{path, append(s.steps[:len(s.steps):len(s.steps)], i), s.typ.Field(i).Type, -1}
}

// in returns an invalid value if a pointer on the way is nil.
func (s *slot) in(v reflect.Value) reflect.Value {
	for _, step := range s.steps {
		if v = direct(v); !v.IsValid() {
			break
		}
		v = v.Field(step)
	}
	return v
}

func (s *slot) read(root reflect.Value) int {
	field := s.in(root)
	switch v := direct(field); {
	case v.CanInt() || v.CanUint():
		return integer(v)
	case v.Kind() == reflect.Bool && v.Bool():
		return 1
	case v.Kind() == reflect.Bool:
		return 0
	case v.Kind() == reflect.Slice && s.element >= 0 && s.element < v.Len():
		return integer(v.Index(s.element))
	case field.IsValid() && !v.IsValid() && s.element < 0:
		return -1 // nil, as a vote for nobody
	}
	return tape.Unknown
}

type layout struct {
	paths   string // of the numbers, separated by spaces
	numbers []slot
	logs    []slot // the slices of log entries
	term    int    // which of the numbers is a message's term, or -1
}

// No lab has a larger cluster. The elements of a matchIndex are read up to here.
const mostPeers = 7

func isInteger(t reflect.Type) bool { return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uintptr }

func isProgress(path string) bool {
	return strings.Contains(path, "match") || tape.Detailed && strings.Contains(path, "next")
}

func (l *layout) add(s slot, home string, above []reflect.Type) {
	for s.typ.Kind() == reflect.Pointer {
		s.typ = s.typ.Elem()
	}
	switch kind := s.typ.Kind(); {
	case kind == reflect.Bool:
		s.path += "?"
		l.numbers = append(l.numbers, s)
	case isInteger(s.typ) && s.typ.PkgPath() != "time", kind == reflect.Interface && s.typ.NumMethod() == 0:
		l.numbers = append(l.numbers, s)
	case kind == reflect.Slice && isInteger(s.typ.Elem()) && isProgress(strings.ToLower(s.path)):
		for path := s.path; s.element+1 < mostPeers; {
			s.element++
			s.path = path + "[" + strconv.Itoa(s.element) + "]"
			l.numbers = append(l.numbers, s)
		}
	case kind == reflect.Slice:
		if _, isEntry := shapeOf(s.typ.Elem()); isEntry {
			l.logs = append(l.logs, s)
		}
	case kind == reflect.Struct && s.typ.PkgPath() == "sync/atomic":
		if v, found := s.typ.FieldByName("v"); found {
			l.add(s.field(v.Index[0], s.path), home, above)
		}
	case kind == reflect.Struct && isStudents(s.typ, home, above):
		for i := 0; i < s.typ.NumField(); i++ {
			l.add(s.field(i, strings.TrimPrefix(s.path+"."+s.typ.Field(i).Name, ".")), home, append(above, s.typ))
		}
	}
}

var layouts struct {
	sync.Mutex
	byType map[reflect.Type]*layout
}

// layoutOf returns an empty layout for a value that is no struct.
func layoutOf(v reflect.Value) (l *layout) {
	if v = direct(v); v.Kind() != reflect.Struct {
		return &layout{term: -1}
	}
	layouts.Lock()
	defer layouts.Unlock()
	if l = layouts.byType[v.Type()]; l == nil {
		runtime.LabUnseen(func() { l = newLayout(v.Type()) })
	}
	return l
}

func newLayout(t reflect.Type) *layout {
	l := &layout{term: -1}
	l.add(slot{typ: t}, t.PkgPath(), nil)
	var paths []string
	for i, s := range l.numbers {
		if paths = append(paths, s.path); strings.EqualFold(s.path, "term") {
			l.term = i
		}
	}
	if l.paths = strings.Join(paths, " "); layouts.byType == nil {
		layouts.byType = map[reflect.Type]*layout{}
	}
	layouts.byType[t] = l
	return l
}

// read appends all integers and bools of the struct to ` + "`" + `values` + "`" + `.
func (l *layout) read(v reflect.Value, values []int) []int {
	v = direct(v)
	for i := range l.numbers {
		values = append(values, l.numbers[i].read(v))
	}
	return values
}

// log returns the first slice of log entries, or an invalid value.
func (l *layout) log(v reflect.Value) (path string, entries reflect.Value) {
	for i := range l.logs {
		// A slice of ApplyMsg is usually a queue, so any other slice comes first.
		s := &l.logs[i]
		if slice := direct(s.in(v)); slice.IsValid() && (!entries.IsValid() || entries.Type().Elem().Name() == "ApplyMsg" && s.typ != entries.Type()) {
			path, entries = s.path, slice
		}
	}
	return path, entries
}
`,
	"labrpc/network.go": `//` + `go:build lab && go1.21

// Package labrpc replaces the lab's network. It has the same functions, and loses, delays and
// reorders as much. In addition, every call takes time, and a recorder sees every message.
package labrpc

import (
	"fmt"
	"log"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	tape "MODULE/lab_tape"
)

// The course's limits for delays, in milliseconds. Some tests use them.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = LONGDELAY + 100
)

type Network struct {
	mu                         sync.Mutex
	ends                       map[any]*ClientEnd
	servers                    map[any]*Server
	reliable, slow, reordering atomic.Bool
	closed                     atomic.Bool
	calls, bytes               atomic.Int64
}

// A ClientEnd is one direction of the link between a caller and a server.
type ClientEnd struct {
	net      *Network
	name, to any
	enabled  bool
	changed  chan struct{}                             // closed when the end is cut or its server goes; nil if nobody waits
	owner    atomic.Pointer[watched]                   // the Raft that calls with it; nil for a clerk
	relay    func(method string, args, reply any) bool // set in a core, which has no Network
}

func MakeNetwork() *Network {
	recordNewNetwork()
	n := &Network{ends: map[any]*ClientEnd{}, servers: map[any]*Server{}}
	n.reliable.Store(true)
	return n
}

func (n *Network) locked(do func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	do()
}

func (n *Network) Cleanup() {
	n.closed.Store(true)
	recordCleanup()
}

func (n *Network) Reliable(yes bool)       { n.reliable.Store(yes) }
func (n *Network) LongReordering(yes bool) { n.reordering.Store(yes) }
func (n *Network) LongDelays(yes bool)     { n.slow.Store(yes) }
func (n *Network) IsReliable() bool        { return n.reliable.Load() }
func (n *Network) IsLongDelays() bool      { return n.slow.Load() }
func (n *Network) GetTotalCount() int      { return int(n.calls.Load()) }
func (n *Network) GetTotalBytes() int64    { return n.bytes.Load() }

func (n *Network) GetCount(server any) (count int) {
	n.locked(func() { count = n.servers[server].GetCount() })
	return count
}

func (n *Network) MakeEnd(name any) *ClientEnd {
	// Many servers seed their random numbers with the time, so no two may start at the same instant.
	time.Sleep(time.Nanosecond)
	// Before 2026 the tester makes the ends, then calls Make, then AddServer. The goroutines that
	// Make starts inherit this life, and AddServer names it.
	runtime.LabSetLife(&runtime.LabLife{})
	e := &ClientEnd{net: n, name: name}
	n.locked(func() {
		if n.ends[name] != nil {
			log.Fatalf("labrpc: the end %v already exists", name)
		}
		n.ends[name] = e
	})
	return e
}

func (n *Network) LookupEnd(name any) (e *ClientEnd) {
	n.locked(func() { e = n.ends[name] })
	if e == nil {
		log.Fatalf("labrpc: the end %v does not exist", name)
	}
	return e
}

func (n *Network) DeleteEnd(name any) {
	n.Enable(name, false)
	n.locked(func() { delete(n.ends, name) })
}

func (n *Network) Connect(end, server any) {
	n.locked(func() {
		if e := n.ends[end]; e != nil {
			e.to = server
		}
	})
}

func (n *Network) Enable(end any, enabled bool) {
	n.locked(func() {
		if e := n.ends[end]; e != nil {
			changed := e.enabled != enabled
			e.enabled = enabled
			e.announceChange()
			if w := e.owner.Load(); w != nil && changed {
				recordLinks(w)
			}
		}
	})
}

func (n *Network) AddServer(name any, s *Server) {
	// Since 2026 this server only forwards to the real one, which has its own life.
	if s.forward == nil {
		if s.Life = runtime.LabCurrentLife(); s.Life != nil {
			s.Life.Name = fmt.Sprint(name)
		}
		Watch(name, s)
	}
	runtime.LabSetLife(nil)
	n.setServer(name, s)
}

func (n *Network) DeleteServer(name any) {
	n.setServer(name, nil)
	unwatch(name)
}

func (n *Network) setServer(name any, s *Server) {
	n.locked(func() {
		n.servers[name] = s
		for _, e := range n.ends {
			if e.to == name {
				e.announceChange()
			}
		}
	})
}

// REQUIRES: the network's lock.
func (e *ClientEnd) announceChange() {
	if e.changed != nil {
		close(e.changed)
		e.changed = nil
	}
}

func (e *ClientEnd) nextChange() (changed chan struct{}) {
	e.net.locked(func() {
		if e.changed == nil {
			e.changed = make(chan struct{})
		}
		changed = e.changed
	})
	return changed
}

// reached returns the server that the end can reach now, or nil.
func (e *ClientEnd) reached() (s *Server) {
	e.net.locked(func() {
		if e.enabled && e.to != nil {
			s = e.net.servers[e.to]
		}
	})
	return s
}

// Call sends a request and waits for the reply. It returns false if none comes.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	if e.relay != nil {
		return e.relay(method, args, reply)
	}
	request := Marshall(args)
	m := recordCall(e, method, args, request)
	term := tape.Unknown
	if w := e.owner.Load(); w != nil && holdsReplies {
		term = termOf(args)
		w.releaseReplies(method, term)
	}
	answer, ok := e.forward(method, request, term)
	if ok {
		Unmarshall(answer, reply)
	}
	recordReturn(m, ok)
	return ok
}

// Forward is Call for a request that is already encoded.
func (e *ClientEnd) Forward(method string, request []byte) ([]byte, bool) {
	return e.forward(method, request, tape.Unknown)
}

func (e *ClientEnd) forward(method string, request []byte, term int) ([]byte, bool) {
	n := e.net
	if n.closed.Load() {
		sleepMillis(100) // a caller that retries at once must not stop the clock
		return nil, false
	}
	n.calls.Add(1)
	n.bytes.Add(int64(len(request)))
	travel(len(request))
	s, reliable, reordering := e.reached(), n.reliable.Load(), n.reordering.Load()
	if s == nil {
		longest := 100
		if n.slow.Load() {
			longest = LONGDELAY
		}
		sleepMillis(tape.Below(longest))
		return nil, false
	}
	if !reliable {
		sleepMillis(tape.Below(SHORTDELAY))
		if tape.OneIn(10) {
			return nil, false
		}
	}
	answer, ok := e.awaitHandler(s, method, request)
	if !ok || !reliable && tape.OneIn(10) {
		return nil, false
	}
	travel(len(answer))
	if reordering && !tape.OneIn(3) {
		delayReply(e.owner.Load(), method, term)
	}
	n.bytes.Add(int64(len(answer)))
	return answer, true
}

// awaitHandler runs the handler. It gives up if the server is cut off or killed meanwhile.
func (e *ClientEnd) awaitHandler(s *Server, method string, request []byte) ([]byte, bool) {
	done := s.Start(method, request)
	for changed := e.nextChange(); e.reached() == s; changed = e.nextChange() {
		select {
		case answer := <-done:
			return answer.Bytes, answer.OK && e.reached() == s
		case <-changed:
		}
	}
	sleepMillis(tape.Below(100)) // the course's network takes that long to notice
	return nil, false
}
`,
	"labrpc/pace.go": `//` + `go:build lab && go1.21

package labrpc

// In fake time, work takes no time unless we charge for it. A server that calls again and again
// would stop the clock, and goroutines would never overtake each other.

import (
	"runtime"
	"time"

	tape "MODULE/lab_tape"
)

var fakeTime = tape.Fake

const timePerByte = 20 * time.Nanosecond // to encode, and to send or save

// Each seed stands for another machine: fast or slow, idle or busy.
var machine = struct {
	latency    time.Duration // of a message, on average
	waitOneIn  int           // a goroutine waits before one lock in so many; 0: never
	wait       time.Duration // for at most this long
	stalls     bool          // now and then it waits for milliseconds, as on an overloaded machine
	lateStarts bool          // a new goroutine may begin only after a whole RPC of another one
}{
	latency:    20 * time.Microsecond << tape.Below(6),
	waitOneIn:  []int{0, 32, 8, 2}[tape.Below(4)],
	wait:       10 * time.Microsecond << tape.Below(5),
	stalls:     tape.OneIn(3),
	lateStarts: tape.OneIn(2),
}

func sleepMillis(ms int) { time.Sleep(time.Duration(ms) * time.Millisecond) }

func upTo(longest time.Duration) time.Duration { return time.Duration(tape.Below(int(longest))) }

// Spend lets fake time pass for work that takes real time.
func Spend(d time.Duration) {
	if fakeTime {
		time.Sleep(d)
	}
}

func travel(bytes int) {
	Spend(machine.latency/2 + upTo(machine.latency) + time.Duration(bytes)*timePerByte)
}

// AfterSave is set by a core.
var AfterSave = func() {}

// Saved is called at the end of each Save of the lab's Persister.
func Saved(persister any, state []byte) {
	recordSave(persister, state)
	AfterSave()
	Spend(time.Duration(len(state)) * timePerByte)
}

var locksTaken int

// The goroutines that have taken a lock or are handlers, by their lowest bits.
var begun [1 << 12]uint64

// begins reports whether this is the first call in the current goroutine.
func begins() bool {
	id := runtime.LabGoroutine()
	first := begun[id%uint64(len(begun))] != id
	begun[id%uint64(len(begun))] = id
	return first
}

// beforeLock lets other goroutines overtake the one that is about to take a Raft's lock.
func beforeLock() {
	if !fakeTime {
		return
	}
	locksTaken++
	switch {
	// Go runs a goroutine that was just woken before older ones, and the course's network has no
	// delay. So of several goroutines that a leader starts, one often gets its reply before the next begins.
	case machine.lateStarts && begins() && tape.OneIn(2):
		time.Sleep(upTo(8 * machine.latency))
	case machine.stalls && tape.OneIn(400):
		time.Sleep(upTo(10 * time.Millisecond))
	case machine.waitOneIn > 0 && tape.OneIn(machine.waitOneIn):
		time.Sleep(upTo(machine.wait))
	case locksTaken%200 == 0:
		time.Sleep(100 * time.Microsecond) // a loop that only locks and unlocks must not stop the clock
	}
}
`,
	"labrpc/record.go": `//` + `go:build lab && go1.21

package labrpc

// Records what the Rafts do. The launcher's type record explains the kinds and their values.

import (
	"bytes"
	"fmt"
	"hash/fnv"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"unsafe"

	tape "MODULE/lab_tape"
)

var recorder struct {
	messages int
	flying   map[*byte]*message // by the first byte of the encoded request
	values   []int              // spares an allocation for each record
}

// write makes one record about a server. ` + "`" + `fill` + "`" + ` returns false if there is nothing to record.
func write(kind string, w *watched, fill func(r *tape.Record) bool) {
	if !tape.Recording || w.gone.Load() || kind != "start" && !w.started.Load() {
		return
	}
	tape.Write(kind, func(r *tape.Record) bool {
		r.Word("server", w.name)
		if w.holder.Load() != 0 && kind != "state" {
			r.Number("held", 1)
		}
		return fill == nil || fill(r)
	})
}

// addNumbers returns the struct's slice of entries, which is invalid if it has none.
func addNumbers(r *tape.Record, of reflect.Value) reflect.Value {
	l := layoutOf(of)
	recorder.values = l.read(of, recorder.values[:0])
	r.Fields(l.paths, recorder.values...)
	path, slice := l.log(of)
	if slice.IsValid() {
		r.Word("log", path)
		r.Number("count", slice.Len())
	}
	return slice
}

// What the records so far say about a Raft.
type recordedState struct {
	numbers     []int
	log         []tape.Entry
	logBytes    []byte // the slice's memory, which is quicker to compare than the entries
	collections int    // after a collection, equal addresses may mean other entries
}

// equalElements counts the elements of this size that two pieces of memory begin with.
func equalElements(a, b []byte, size int) (count int) {
	most := min(len(a), len(b)) / size
	if bytes.Equal(a[:most*size], b[:most*size]) {
		return most
	}
	for bytes.Equal(a[count*size:][:size], b[count*size:][:size]) {
		count++
	}
	return count
}

// addState adds the Raft's fields, and the part of its log that changed. It reports if anything did.
func addState(r *tape.Record, w *watched) (changed bool) {
	old := &w.recorded
	slice := addNumbers(r, w.raft)
	if changed = !slices.Equal(old.numbers, recorder.values); changed {
		old.numbers = append(old.numbers[:0], recorder.values...)
	}
	if !slice.IsValid() {
		return changed
	}
	size := int(slice.Type().Elem().Size())
	memory := unsafe.Slice((*byte)(slice.UnsafePointer()), slice.Len()*size)
	same := 0
	if fakeTime && old.collections == tape.Collections {
		same = equalElements(memory, old.logBytes, size)
	}
	old.logBytes, old.collections = append(old.logBytes[:same*size], memory[same*size:]...), tape.Collections
	if slice.Type().Elem().Kind() == reflect.Pointer && same > 0 && entriesOf(slice.Slice(0, 1), 0)[0] != old.log[0] {
		same = 0 // a snapshot often changes the first entry in place
	}
	rest := entriesOf(slice, same)
	for len(rest) > 0 && same < len(old.log) && rest[0] == old.log[same] {
		same, rest = same+1, rest[1:]
	}
	changed = changed || len(rest) > 0 || same < len(old.log)
	old.log = append(old.log[:same], rest...)
	r.Number("kept", same)
	r.Entries(rest)
	return changed
}

func recordNewNetwork() {
	for _, w := range liveRafts() {
		w.gone.Store(true)
	}
	live.Store(nil)
	tape.Write("network", nil)
}

func recordCleanup()         { tape.Write("cleanup", nil) }
func recordCrash(w *watched) { write("crash", w, nil) }

func recordStart(w *watched) {
	write("start", w, func(r *tape.Record) bool {
		r.Number("peers", len(w.parts.peers))
		addState(r, w)
		w.started.Store(true)
		return true
	})
	recordLinks(w)
}

// recordLinks lists the servers that a Raft cannot reach.
func recordLinks(w *watched) {
	if !tape.Detailed {
		return
	}
	write("links", w, func(r *tape.Record) bool {
		var cut []int
		for peer, end := range w.parts.peers {
			if end != nil && !end.enabled {
				cut = append(cut, peer)
			}
		}
		r.List("list", cut)
		return true
	})
}

// Waits is called when the test begins to wait for agreement on a command, or without one for a leader.
func Waits(command ...any) {
	tape.Write("wait", func(r *tape.Record) bool {
		if len(command) > 0 {
			r.Text("text", commandText(reflect.ValueOf(command[0])))
		}
		return true
	})
}

func recordUnlock(w *watched) {
	if w.stuck.Swap(false) {
		write("released", w, nil)
	}
	recordState(w)
}

func recordState(w *watched) {
	write("state", w, func(r *tape.Record) bool {
		// The launcher also waits for this record to learn that a Save or an apply has settled.
		if waiting := w.unsettled.Swap(false); !addState(r, w) && !waiting {
			return false
		}
		r.Stack(tape.Here())
		return true
	})
}

// peek records the state outside the lock, for a Raft that changes fields without it.
func peek(w *watched) {
	if fakeTime && w.holder.Load() == 0 {
		recordState(w)
	}
}

// digest is 0 only for no bytes. In a brief record it is 1 for all others.
func digest(data []byte) int {
	if !tape.Detailed || len(data) == 0 {
		return min(1, len(data))
	}
	hash := fnv.New32a()
	hash.Write(data)
	return 1 + int(hash.Sum32())
}

func recordSave(persister any, state []byte) {
	if !tape.Recording {
		return
	}
	address := reflect.ValueOf(persister).UnsafePointer()
	w := findLive(func(w *watched) bool { return w.parts.persister == address })
	if w == nil {
		return
	}
	write("save", w, func(r *tape.Record) bool {
		w.unsettled.Store(true)
		addNumbers(r, w.raft)
		r.Number("id", digest(state))
		if snapshot := reflect.ValueOf(persister).Elem().FieldByName("snapshot"); snapshot.IsValid() && snapshot.Type() == reflect.TypeOf(state) {
			r.Number("snapshot", digest(snapshot.Bytes()))
		} else {
			r.Number("snapshot", tape.Unknown)
		}
		r.Stack(tape.Here())
		return true
	})
	peek(w)
}

// A message is a request from one Raft to another, with its reply.
type message struct {
	id       int
	request  *byte
	from, to *watched
}

func recordCall(e *ClientEnd, method string, args any, request []byte) (m *message) {
	w := e.owner.Load()
	if !tape.Recording || w == nil {
		return nil
	}
	peek(w)
	write("call", w, func(r *tape.Record) bool {
		recorder.messages++
		m = &message{id: recorder.messages, request: &request[0], from: w}
		recorder.flying[m.request] = m
		r.Number("id", m.id)
		r.Word("to", fmt.Sprint(e.to))
		r.Word("method", method)
		if slice := addNumbers(r, reflect.ValueOf(args)); slice.IsValid() && tape.Detailed {
			r.Entries(entriesOf(slice, 0))
		} else if slice.IsValid() {
			r.Entries(entriesOf(slice, max(0, slice.Len()-1)))
		}
		r.Stack(tape.Here())
		return true
	})
	return m
}

func recordArrival(request []byte, service *Service) (m *message) {
	if !tape.Recording {
		return nil
	}
	w := findLive(func(w *watched) bool { return w.raft.UnsafePointer() == service.receiver.UnsafePointer() })
	if w == nil {
		return nil
	}
	peek(w)
	write("arrival", w, func(r *tape.Record) bool {
		if m = recorder.flying[&request[0]]; m == nil {
			return false
		}
		m.to = w
		r.Number("id", m.id)
		return true
	})
	return m
}

func recordReply(m *message, reply reflect.Value) {
	if m == nil {
		return
	}
	peek(m.to)
	write("reply", m.to, func(r *tape.Record) bool {
		r.Number("id", m.id)
		addNumbers(r, reply)
		return true
	})
}

func recordReturn(m *message, answered bool) {
	if m == nil {
		return
	}
	kind := "loss"
	if answered {
		kind = "return"
	}
	write(kind, m.from, func(r *tape.Record) bool {
		delete(recorder.flying, m.request)
		r.Number("id", m.id)
		return true
	})
}

func ownerOfChannel(channel unsafe.Pointer) *watched {
	for _, w := range liveRafts() {
		if slices.Contains(w.parts.channels, channel) {
			return w
		}
	}
	return nil
}

// calledByRaft reports whether a method of the Raft has received from the channel.
func calledByRaft() bool {
	var stack tape.Stack
	runtime.Callers(2, stack[:])
	frames := stack.Frames()
	return len(frames) > 0 && strings.Contains(frames[0].Function, "Raft)")
}

func noteOffer(channel unsafe.Pointer) {
	if step := tape.StepOf(runtime.LabGoroutine()); step != 0 {
		if w := ownerOfChannel(channel); w != nil && len(w.parts.channels) == 1 {
			w.offers = append(w.offers, step)
		}
	}
}

func recordApply(channel unsafe.Pointer, value any) {
	w := ownerOfChannel(channel)
	if w == nil {
		return
	}
	peek(w)
	write("apply", w, func(r *tape.Record) bool {
		// A Raft may also pass these messages between its own goroutines.
		if len(w.parts.channels) > 1 && calledByRaft() {
			return false
		}
		if r.Step(0); len(w.offers) > 0 {
			r.Step(w.offers[0])
			w.offers = w.offers[1:]
		}
		w.unsettled.Store(true)
		addNumbers(r, reflect.ValueOf(value))
		r.Text("text", commandText(reflect.ValueOf(value).FieldByName("Command")))
		return true
	})
}

func recordStuck(w *watched, holder uint64, stacks string) {
	write("stuck", w, func(r *tape.Record) bool {
		r.Number("id", int(holder))
		r.Step(tape.StepOf(holder))
		r.Stack(w.lockedAt)
		r.Text("text", stacks)
		return true
	})
}

func init() {
	recorder.flying = map[*byte]*message{}
	if tape.Recording {
		runtime.LabReceived, runtime.LabSends = recordApply, noteOffer
		runtime.LabWatches = func(channel unsafe.Pointer) bool { return ownerOfChannel(channel) != nil }
	}
}
`,
	"labrpc/relay.go": `//` + `go:build lab && go1.21

package labrpc

// Only a core has this file. Its process is one server, and Raftarium is the network.

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"sync"
	"syscall"
	"time"
)

// RelayedEnd returns an end whose calls go to ` + "`" + `relay` + "`" + `.
func RelayedEnd(relay func(method string, args, reply any) bool) *ClientEnd {
	return &ClientEnd{relay: relay}
}

// Handle runs a handler of the Raft. It returns the reply, and the reply's bytes.
func Handle(raft any, method string, request []byte) (any, []byte) {
	s := MakeServer()
	s.AddService(MakeService(raft))
	reply, answer := s.handle(method, request)
	return reply.Interface(), answer
}

// Numbers returns the integers and bools of a struct, and their paths with spaces in between.
func Numbers(of any) (paths string, values []int) {
	l := layoutOf(reflect.ValueOf(of))
	return l.paths, l.read(reflect.ValueOf(of), nil)
}

// Lists returns the slices of integers in a struct by their paths.
func Lists(of any) map[string][]int {
	lists := map[string][]int{}
	eachField(reflect.ValueOf(of), func(path string, field reflect.Value) {
		for i := 0; field.Kind() == reflect.Slice && i < field.Len() && field.Index(i).CanInt(); i++ {
			lists[path] = append(lists[path], int(field.Index(i).Int()))
		}
	})
	return lists
}

type Entry struct {
	Term    int
	Command string // empty unless the command is a string
}

// Entries returns the first slice of log entries in a struct, and whether there is one.
func Entries(of any) ([]Entry, bool) {
	_, slice := layoutOf(reflect.ValueOf(of)).log(reflect.ValueOf(of))
	if !slice.IsValid() {
		return nil, false
	}
	shape, _ := shapeOf(slice.Type().Elem())
	entries := make([]Entry, slice.Len())
	for i := range entries {
		if e := direct(slice.Index(i)); e.IsValid() {
			entries[i].Term = integer(e.Field(shape.term))
			if command := direct(e.Field(shape.command)); command.Kind() == reflect.String {
				entries[i].Command = command.String()
			}
		}
	}
	return entries, true
}

func LockOf(raft any) *sync.Mutex { return (*sync.Mutex)(partsOf(reflect.ValueOf(raft)).lock) }

// The standard input and output that the process began with.
var (
	Calls   io.Reader
	Answers io.Writer
)

// input returns standard input, or the file from ` + "`" + `raftarium core calls` + "`" + ` that the first argument names.
func input() *os.File {
	if len(os.Args) == 1 {
		return os.Stdin
	}
	file, err := os.Open(os.Args[1])
	if err != nil {
		refuse()
	}
	return file
}

func refuse() {
	fmt.Fprintln(os.Stderr, "This is your Raft as a core. Run: raftarium --core", os.Args[0])
	fmt.Fprintln(os.Stderr, "It also plays a file from ` + "`" + `raftarium core calls` + "`" + `, if you name one that exists.")
	os.Exit(2)
}

// takeSeed reads the seed from the first call. Many students seed their random numbers with the time
// while their package is initialised, so the clock must differ from server to server by then.
func takeSeed() {
	in := bufio.NewReader(input())
	line, _ := in.ReadBytes('\n')
	var start struct{ Seed uint32 }
	_ = json.Unmarshal(line, &start)
	runtime.LabReseed(uint64(start.Seed))
	time.Sleep(time.Duration(start.Seed))
	Calls = io.MultiReader(bytes.NewReader(line), in)
}

// The runtime reads its settings before any code runs, so the program starts itself once more. This
// happens before the student's package is initialised. From then on, all its prints go to standard error.
func init() {
	fakeTime = false // Raftarium decides how long things take
	if file, err := strconv.Atoi(os.Getenv("LAB_ANSWERS")); err == nil {
		Answers = os.NewFile(uintptr(file), "answers")
		takeSeed()
		return
	}
	if info, err := os.Stdin.Stat(); len(os.Args) == 1 && err == nil && info.Mode()&os.ModeCharDevice != 0 {
		refuse()
	}
	program, err := os.Executable()
	if err != nil {
		log.Fatal(err)
	}
	answers, err := syscall.Dup(1)
	if err != nil {
		log.Fatal(err)
	}
	_ = syscall.Close(1)
	_, _ = syscall.Dup(2) // takes the lowest free number, which is 1
	for name, value := range map[string]string{"LAB_ANSWERS": strconv.Itoa(answers), "LAB_SEED": "1", "LAB_LIMIT": "", "LAB_RECORD": os.Getenv("LAB_CORE_RECORD"), "LAB_HOLD": "",
		"GOMAXPROCS": "1", "GOGC": "off", "GOMEMLIMIT": "1GiB", "GODEBUG": "asyncpreemptoff=1,gcstoptheworld=1,randautoseed=1,tracebacklabels=0"} {
		_ = os.Setenv(name, value)
	}
	log.Fatal(syscall.Exec(program, os.Args, os.Environ()))
}
`,
	"labrpc/server.go": `//` + `go:build lab && go1.21

package labrpc

import (
	"bytes"
	"log"
	"reflect"
	"runtime"
	"strings"
	"sync/atomic"

	"MODULE/labgob"
)

// A Server has services, such as a Raft and a key-value server, and calls their handlers.
type Server struct {
	Life     *runtime.LabLife // of its handlers; nil for the tester's own services
	services atomic.Pointer[[]*Service]
	count    atomic.Int64
	forward  func(method string, request []byte) ([]byte, bool)
}

type Service struct {
	name     string
	receiver reflect.Value
}

type Answer struct {
	Bytes []byte
	OK    bool
}

func MakeServer() *Server {
	s := &Server{}
	s.services.Store(new([]*Service))
	return s
}

func MakeService(receiver any) *Service {
	v := reflect.ValueOf(receiver)
	return &Service{reflect.Indirect(v).Type().Name(), v}
}

func (s *Server) AddService(service *Service) {
	services := append([]*Service{service}, *s.services.Load()...)
	s.services.Store(&services)
}

func (s *Server) SetDispatch(forward func(string, []byte) ([]byte, bool)) { s.forward = forward }
func (s *Server) GetCount() int                                           { return int(s.count.Load()) }

func (s *Server) service(name string) *Service {
	for _, service := range *s.services.Load() {
		if service.name == name {
			return service
		}
	}
	return nil
}

// Start runs a handler in a goroutine of the server. No answer comes if the server is killed first.
func (s *Server) Start(method string, request []byte) <-chan Answer {
	s.count.Add(1)
	done := make(chan Answer, 1)
	caller := runtime.LabCurrentLife()
	runtime.LabSetLife(s.Life) // the new goroutine must outlive a caller that is killed
	go func() {
		if fakeTime {
			begins()
		}
		if s.forward == nil {
			_, answer := s.handle(method, request)
			done <- Answer{answer, true}
			return
		}
		answer, ok := s.forward(method, request)
		done <- Answer{answer, ok}
	}()
	runtime.LabSetLife(caller)
	return done
}

func (s *Server) handle(method string, request []byte) (reflect.Value, []byte) {
	serviceName, name, _ := strings.Cut(method, ".")
	service := s.service(serviceName)
	if service == nil {
		log.Fatalf("labrpc: %s is called, but this server has no service %s", method, serviceName)
	}
	handler := service.receiver.MethodByName(name)
	if !handler.IsValid() || handler.Type().NumIn() != 2 || handler.Type().In(1).Kind() != reflect.Pointer {
		log.Fatalf("labrpc: %s is called, but %s has no exported method %s(args, *reply)", method, serviceName, name)
	}
	args, reply := reflect.New(handler.Type().In(0)), reflect.New(handler.Type().In(1).Elem())
	Unmarshall(request, args.Interface())
	m := recordArrival(request, service)
	handler.Call([]reflect.Value{args.Elem(), reply})
	recordReply(m, reply)
	// A reply without exported fields cannot be encoded. The caller then reports that.
	answer := new(bytes.Buffer)
	_ = labgob.NewEncoder(answer).Encode(reply.Interface())
	return reply, answer.Bytes()
}

func Marshall(value any) []byte {
	b := new(bytes.Buffer)
	if err := labgob.NewEncoder(b).Encode(value); err != nil {
		log.Fatalf("labrpc: %T cannot be encoded: %v", value, err)
	}
	return b.Bytes()
}

func Unmarshall(b []byte, value any) {
	if err := labgob.NewDecoder(bytes.NewBuffer(b)).Decode(value); err != nil {
		log.Fatalf("labrpc: %T cannot be decoded: %v", value, err)
	}
}
`,
	"labrpc/watch.go": `//` + `go:build lab && go1.21

package labrpc

// Follows the life and the lock of each Raft. The recorder reads a Raft's fields when the lock is
// released, because only then are they sure to fit together.

import (
	"fmt"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"

	tape "MODULE/lab_tape"
)

type watched struct {
	name          string // the server's name in the network
	raft          reflect.Value
	parts         parts
	started, gone atomic.Bool
	holder        atomic.Uint64 // the goroutine that holds the lock, or 0
	heldSince     atomic.Int64
	stuck         atomic.Bool
	lockedAt      tape.Stack  // of the last Lock
	unsettled     atomic.Bool // it has saved or applied since its state was last recorded
	recorded      recordedState
	held          []*heldReply
	offers        []int // in a build for Delve: the statements whose sends to applyCh are not recorded yet
}

var live atomic.Pointer[[]*watched]

func liveRafts() []*watched {
	if all := live.Load(); all != nil {
		return *all
	}
	return nil
}

func findLive(is func(w *watched) bool) *watched {
	for _, w := range liveRafts() {
		if is(w) {
			return w
		}
	}
	return nil
}

var changingLive sync.Mutex

// replaceLive ends the life of the server with this name, and adds ` + "`" + `next` + "`" + ` unless it is nil.
func replaceLive(name string, next *watched) {
	changingLive.Lock()
	defer changingLive.Unlock()
	var all []*watched
	for _, w := range liveRafts() {
		if w.name != name {
			all = append(all, w)
			continue
		}
		recordCrash(w)
		w.gone.Store(true)
	}
	if next != nil {
		all = append(all, next)
	}
	live.Store(&all)
}

// Watch begins to follow the server's Raft, if it has one.
func Watch(name any, s *Server) {
	service := s.service("Raft")
	if service == nil {
		return
	}
	w := &watched{name: fmt.Sprint(name), raft: service.receiver, parts: partsOf(service.receiver)}
	for _, end := range w.parts.peers {
		if end != nil {
			end.owner.Store(w)
		}
	}
	replaceLive(w.name, w)
	recordStart(w)
}

func unwatch(name any) { replaceLive(fmt.Sprint(name), nil) }

func (w *watched) Locking() { beforeLock() }

func (w *watched) Locked() {
	w.lockedAt = tape.Here()
	w.heldSince.Store(runtime.LabNow())
	w.holder.Store(runtime.LabGoroutine())
}

func (w *watched) Unlocking() {
	recordUnlock(w)
	w.holder.Store(0)
}

// lookForStuckLocks records where a goroutine waits that has held a Raft's lock for a long time.
// It takes the stacks even if nothing is recorded, so that both runs are the same. It returns the
// longest time for which a lock has been held.
func lookForStuckLocks() (longest time.Duration) {
	for _, w := range liveRafts() {
		holder, held := w.holder.Load(), time.Duration(runtime.LabNow()-w.heldSince.Load())
		if holder == 0 {
			continue
		}
		if longest = max(longest, held); held > time.Second && !w.stuck.Swap(true) {
			recordStuck(w, holder, tape.Stacks(true))
		}
	}
	return longest
}

// No RPC takes this long, so the goroutine that holds such a lock waits for ever.
const longestLock = 30 * time.Second

func init() {
	tape.Hangs = func() bool { return lookForStuckLocks() > longestLock }
	sync.LabWatcherOf = func(m *sync.Mutex) sync.LabWatcher {
		for _, w := range liveRafts() {
			if w.parts.lock == unsafe.Pointer(m) {
				return w
			}
		}
		return nil
	}
}
`,
	"models/model.go": `//` + `go:build lab && go1.21

package models

import (
	"time"

	"MODULE/labrpc"
)

// The search for an order of the operations never waits. It must take fake time, or its time limit
// would never be reached.
func init() {
	step, steps := KvModel.Step, 0
	KvModel.Step = func(state, input, output any) (bool, any) {
		if steps++; steps%500 == 0 {
			labrpc.Spend(time.Millisecond)
		}
		return step(state, input, output)
	}
}
`,
	"sockrpc/sockrpc.go": `//` + `go:build lab && go1.21

// Package sockrpc replaces the sockets between the tester and its servers by calls in one process.
package sockrpc

import (
	"sync"
	"time"

	"MODULE/labrpc"
)

const Latency = 50 * time.Microsecond

var listening = struct {
	sync.Mutex
	servers map[string]*labrpc.Server
}{servers: map[string]*labrpc.Server{}}

func SockName(name string) string { return name }

type RPCSrv struct {
	name   string
	server *labrpc.Server
}

func NewRPCSrv(name string) *RPCSrv {
	s := &RPCSrv{name, labrpc.MakeServer()}
	listening.Lock()
	defer listening.Unlock()
	listening.servers[name] = s.server
	return s
}

func (s *RPCSrv) Name() string           { return s.name }
func (s *RPCSrv) AddService(service any) { s.server.AddService(labrpc.MakeService(service)) }

func (s *RPCSrv) Close() {
	listening.Lock()
	defer listening.Unlock()
	delete(listening.servers, s.name)
}

type RPCClnt struct{ server string }

func NewRPCClnt(client, server string) *RPCClnt { return &RPCClnt{server} }

func (c *RPCClnt) Server() string { return c.server }
func (c *RPCClnt) Close()         {}

func (c *RPCClnt) RPC(method string, request []byte) ([]byte, bool) {
	labrpc.Spend(Latency)
	listening.Lock()
	server := listening.servers[c.server]
	listening.Unlock()
	if server == nil {
		return nil, false
	}
	answer := <-server.Start(method, request)
	return answer.Bytes, answer.OK
}

func (c *RPCClnt) RPCMarshall(method string, args, reply any) bool {
	answer, ok := c.RPC(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(answer, reply)
	}
	return ok
}
`,
	"std/rand.go": `//` + `go:build lab

package rand

import "runtime"

// The testers and the clerks take their seeds from crypto/rand, so it must follow the seed, too.
type labReader struct{}

func (labReader) Read(b []byte) (int, error) {
	for i := range b {
		b[i] = byte(runtime.LabRandom())
	}
	return len(b), nil
}

func init() { Reader = labReader{} }
`,
	"std/runtime.go": `//` + `go:build lab

package runtime

import "unsafe"

// A LabLife is one life of a server, from its start to its crash. Goroutines inherit it from the
// goroutine that starts them, because it is stored where the profiler keeps its labels.
type LabLife struct {
	Name string
	// If Over is set, the scheduler never runs these goroutines again, as if a process were killed.
	Over bool
}

func LabSetLife(life *LabLife) { getg().labels = unsafe.Pointer(life) }
func LabCurrentLife() *LabLife { return (*LabLife)(getg().labels) }
func LabGoroutine() uint64     { return getg().goid }

// LabNow reads the clock. Unlike time.Now, it does not move fake time.
func LabNow() int64 { return nanotime() }

// The network sets these hooks.
var (
	LabExits    func()
	LabPanics   func(value any)
	LabSends    func(channel unsafe.Pointer)
	LabWatches  func(channel unsafe.Pointer) bool
	LabReceived func(channel unsafe.Pointer, value any)
)

// There are two streams of random numbers. The runtime's own needs move neither of them.
var labRandom struct {
	seeded, shuffles   bool
	program, scheduler uint64
}

// labNext is SplitMix64.
//
//go:nosplit
func labNext(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	x := *state
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// labBelow orders the cases of a select, and goroutines that become ready.
func labBelow(n uint32) uint32 { return uint32(labNext(&labRandom.scheduler) % uint64(n)) }

// LabRandom returns a number from the stream that math/rand and the order of maps use.
func LabRandom() uint64 { return rand() }

// LabUnseen runs f without moving the random numbers. f must not block.
func LabUnseen(f func()) {
	program := labRandom.program
	f()
	labRandom.program = program
}

// LabCollect collects the garbage, and puts back the random numbers and the clock. A recorded run
// has more garbage, and must still be the same run.
func LabCollect() {
	random, now := labRandom, faketime
	GC()
	labRandom, faketime = random, now
}

func labRestart(seed *uint64) {
	labRandom.seeded = true
	labRandom.program, labRandom.scheduler = labNext(seed), labNext(seed)
	labRandom.shuffles = labNext(seed)%2 == 0
}

// LabReseed is for a core, which learns its seed only when it runs.
func LabReseed(seed uint64) { labRestart(&seed) }

// labSeed derives all randomness from LAB_SEED. It also shifts the clock a little, because many
// servers seed their random numbers with the time.
func labSeed(hashSeed *[32]byte) {
	const name = "LAB_SEED="
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		variable := gostringnocopy(argv_index(argv, i))
		if len(variable) <= len(name) || variable[:len(name)] != name {
			continue
		}
		seed := uint64(0)
		for _, digit := range variable[len(name):] {
			seed = seed*10 + uint64(digit-'0')
		}
		faketime += int64(seed) * 1000003
		labRestart(&seed)
		for k := range hashSeed {
			hashSeed[k] = byte(labNext(&seed))
		}
	}
}

// labDrop takes a goroutine out of the scheduler if its server was killed.
func labDrop(gp *g) bool {
	if gp.labels == nil || !(*LabLife)(gp.labels).Over {
		return false
	}
	casgstatus(gp, _Grunnable, _Gwaiting)
	return true
}

// labReceived passes a copy of a received value to the hook.
func labReceived(c *hchan, elem unsafe.Pointer) {
	if LabWatches == nil || elem == nil || !LabWatches(unsafe.Pointer(c)) {
		return
	}
	var value any
	e := efaceOf(&value)
	e._type, e.data = c.elemtype, mallocgc(c.elemtype.Size_, c.elemtype, true)
	typedmemmove(c.elemtype, e.data, elem)
	LabReceived(unsafe.Pointer(c), value)
}

// A build for Delve calls the recorder through these two. Delve does not step into the runtime's private functions.
var (
	LabSteps func() bool
	LabRuns  func(site int, timer bool)
)

//go:linkname labStep
func labStep() bool { return LabSteps() }

//go:linkname labRan
func labRan(site int, timer bool) { LabRuns(site, timer) }
`,
	"std/sync.go": `//` + `go:build lab

package sync

// A LabWatcher follows one Mutex.
type LabWatcher interface {
	Locking()
	Locked()
	Unlocking()
}

// LabWatcherOf is set by the network. It returns nil for most mutexes.
var LabWatcherOf func(m *Mutex) LabWatcher

func labWatcher(m *Mutex) LabWatcher {
	if LabWatcherOf == nil {
		return nil
	}
	return LabWatcherOf(m)
}

func (m *Mutex) Lock() {
	watcher := labWatcher(m)
	if watcher == nil {
		m.labLock()
		return
	}
	watcher.Locking()
	m.labLock()
	watcher.Locked()
}

func (m *Mutex) Unlock() {
	if watcher := labWatcher(m); watcher != nil {
		watcher.Unlocking()
	}
	m.labUnlock()
}
`,
	"std/time.go": `//` + `go:build lab

package time

import "runtime"

// labInherit makes a timer's function belong to the server that set the timer.
func labInherit(f func()) func() {
	life := runtime.LabCurrentLife()
	if life == nil {
		return f
	}
	return func() {
		if !life.Over {
			runtime.LabSetLife(life)
			f()
		}
	}
}
`,
	"table/table.go": `//` + `go:build lab && go1.21

// Package table writes and reads the files of a snapshot: keys and values, each after its length.
package table

import (
	"encoding/binary"
	"errors"
	"io"
	"os"

	"MODULE/lab_badger/y"
	tape "MODULE/lab_tape"
)

// A Builder collects pairs for one file.
type Builder struct {
	file  *os.File
	pairs []byte
}

func NewExternalTableBuilder(file *os.File, _, _ any) *Builder { return &Builder{file: file} }

func (t *Builder) Add(key []byte, v y.ValueStruct) error {
	for _, part := range [][]byte{key, v.Value} {
		t.pairs = append(binary.AppendUvarint(t.pairs, uint64(len(part))), part...)
	}
	return nil
}

func (t *Builder) Finish() error {
	tape.SpendOnWrite()
	_, problem := t.file.Write(t.pairs)
	return problem
}

func (*Builder) Close() {}

func Read(file io.Reader, each func(key, value []byte) error) error {
	rest, problem := io.ReadAll(file)
	for problem == nil && len(rest) > 0 {
		var pair [2][]byte
		for k := range pair {
			size, used := binary.Uvarint(rest)
			if used <= 0 || size > uint64(len(rest)-used) {
				return errors.New("a snapshot's file is damaged")
			}
			pair[k], rest = rest[used:used+int(size)], rest[used+int(size):]
		}
		problem = each(pair[0], pair[1])
	}
	return problem
}
`,
	"tape/costs.go": `//` + `go:build lab && go1.21

package tape

// What work costs in TinyKV. Without costs the clock all but stands still, because clients never pause.

import (
	"os"
	"time"
)

// Each seed stands for another machine. Slower writes than these would fail correct code.
var (
	messageCost = 10 * time.Microsecond << Below(4)
	writeCost   = time.Millisecond << Below(writeSteps())
	stalls      = OneIn(3)
)

// The tests of splits expect so many writes in their time that only a fast machine passes them.
func writeSteps() int {
	if os.Getenv("LAB_FAST") != "" {
		return 1
	}
	return 4
}

func spend(mean time.Duration) {
	if stalls && OneIn(500) {
		mean += 20 * time.Millisecond
	}
	time.Sleep(mean/2 + time.Duration(Below(int(mean))))
}

// SpendOnMessage is for the sender, so two messages of one store never overtake each other.
func SpendOnMessage() { spend(messageCost) }
func SpendOnWrite()   { spend(writeCost) }

// SpendOnRequest costs more with each refusal in a row, because a client tries again at once.
func SpendOnRequest(refusals int) { spend(messageCost << (min(refusals, 24) / 4)) }
`,
	"tape/steps.go": `//` + `go:build lab && go1.21

package tape

// In a build for Delve, each statement of the student's calls step first. The same seed runs the same
// statements, so a count from one run says where to stop in the next.

import (
	"os"
	"runtime"
	"strconv"
	"strings"
	"syscall"
)

var (
	steps   int
	stepOf  []int // by goroutine: the count at its latest statement
	stopped bool

	stopGoroutine, stopStep int // 0: any goroutine, and no stop
)

// step reports whether the debugger should stop before this statement.
func step() bool {
	id := int(runtime.LabGoroutine())
	for len(stepOf) <= id {
		stepOf = append(stepOf, 0)
	}
	steps++
	if stepOf[id] = steps; stopped || stopStep == 0 || steps < stopStep || stopGoroutine != 0 && stopGoroutine != id {
		return false
	}
	stopped = true
	return true
}

// StepOf returns the count at a goroutine's latest statement. It is 0 in any other build.
func StepOf(goroutine uint64) int {
	if goroutine >= uint64(len(stepOf)) {
		return 0
	}
	return stepOf[goroutine]
}

// Step names the statement that has led to this record. A later call replaces an earlier one.
func (r *Record) Step(count int) {
	if steps > 0 {
		r.Number("steps", steps)
		r.Number("step", count)
	}
}

func init() {
	runtime.LabSteps, runtime.LabRuns = step, Ran
	if goroutine, count, stops := strings.Cut(os.Getenv("LAB_STOP"), ":"); stops {
		stopGoroutine, _ = strconv.Atoi(goroutine)
		stopStep, _ = strconv.Atoi(count)
		// Delve's command restart starts the program again, with the same file.
		_ = syscall.Ftruncate(recordFile, 0)
		_, _ = syscall.Seek(recordFile, 0, 0)
	}
}
`,
	"tape/tape.go": `//` + `go:build lab && go1.21

// Package tape writes down what the servers do, without interpreting it. Recording never blocks and
// takes no fake time, so a run is the same with and without it. The launcher's wire.go reads the records.
package tape

import (
	"encoding/binary"
	"os"
	"path"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
)

var (
	Fake      = os.Getenv("LAB_SEED") != ""
	Recording = os.Getenv("LAB_RECORD") != ""
	// A brief record is enough to check the rules. A detailed one adds the lines of the source, and all
	// that the trace shows. It is written at once, so it also survives a panic.
	Detailed = os.Getenv("LAB_RECORD") == "detailed"
)

// The launcher passes these file descriptors.
const beatPipe, recordFile = 3, 4

// Unknown stands for a number that cannot be read.
const Unknown = -1 << 40

// A Record is its length in four bytes, a time, a goroutine, a kind, and then names with their values.
type Record struct {
	bytes []byte
	words []string // the texts that later records name by their number
	known map[string]int
}

var (
	busy    atomic.Bool // matters only in real time
	begin   = runtime.LabNow()
	current Record
)

// Write makes one record. ` + "`" + `fill` + "`" + ` returns false if there is nothing to record.
func Write(kind string, fill func(r *Record) bool) {
	const bufferSize = 64 << 10
	if !Recording {
		return
	}
	for !busy.CompareAndSwap(false, true) {
		runtime.Gosched()
	}
	defer busy.Store(false)
	runtime.LabUnseen(func() {
		r := &current
		start, words := len(r.bytes), len(r.words)
		r.bytes = append(r.bytes, 0, 0, 0, 0)
		r.integer(runtime.LabNow() - begin)
		r.integer(int64(runtime.LabGoroutine()))
		r.word(kind)
		r.Step(StepOf(runtime.LabGoroutine()))
		if fill != nil && !fill(r) {
			for _, word := range r.words[words:] {
				delete(r.known, word)
			}
			r.bytes, r.words = r.bytes[:start], r.words[:words]
			return
		}
		binary.LittleEndian.PutUint32(r.bytes[start:], uint32(len(r.bytes)-start-4))
		if Detailed || len(r.bytes) > bufferSize || kind == "exit" {
			_, _ = syscall.Write(recordFile, r.bytes)
			r.bytes = r.bytes[:0]
		}
	})
}

func (r *Record) integer(value int64) { r.bytes = binary.AppendVarint(r.bytes, value) }

func (r *Record) text(value string) {
	r.integer(int64(len(value)))
	r.bytes = append(r.bytes, value...)
}

// word spells a text out only the first time.
func (r *Record) word(value string) {
	if number, known := r.known[value]; known {
		r.integer(int64(number))
		return
	}
	if r.known == nil {
		r.known = map[string]int{}
	}
	r.integer(int64(len(r.words)))
	r.text(value)
	r.known[value], r.words = len(r.words), append(r.words, value)
}

func (r *Record) Number(name string, value int) { r.word(name); r.integer(int64(value)) }
func (r *Record) Text(name, value string)       { r.word(name); r.text(value) }

// Word is for a text that many records repeat.
func (r *Record) Word(name, value string) { r.word(name); r.word(value) }

func (r *Record) List(name string, values []int) {
	r.Number(name, len(values))
	for _, value := range values {
		r.integer(int64(value))
	}
}

// Fields adds numbers by their paths, which are separated by spaces.
func (r *Record) Fields(paths string, values ...int) {
	r.Word("fields", paths)
	for _, value := range values {
		r.integer(int64(value))
	}
}

type Entry struct {
	Term    int
	Index   int // Unknown if entries do not store their index
	Command string
}

func (r *Record) Entries(entries []Entry) {
	r.Number("entries", len(entries))
	for _, e := range entries {
		r.integer(int64(e.Term))
		r.integer(int64(e.Index))
		r.text(e.Command)
	}
}

// A Stack holds the innermost calls of a goroutine.
type Stack [14]uintptr

// Here returns the caller's stack. It is empty unless the record is detailed.
func Here() (s Stack) {
	if Detailed {
		runtime.Callers(2, s[:])
	}
	return s
}

var spelledStacks map[Stack]string

// Stack adds the lines that belong neither to Go nor to the network or the disk, the innermost first.
func (r *Record) Stack(s Stack) {
	if !Detailed {
		return
	}
	if spelledStacks == nil {
		spelledStacks = map[Stack]string{}
	}
	if _, known := spelledStacks[s]; !known {
		spelledStacks[s] = spell(s)
	}
	r.Word("stack", spelledStacks[s])
}

func spell(s Stack) (lines string) {
	for _, frame := range s.Frames() {
		lines += frame.File + ":" + strconv.Itoa(frame.Line) + "\n"
	}
	return lines
}

func isOurs(file string) bool {
	dir, base := path.Split(file)
	return strings.HasPrefix(base, "lab_") || strings.HasSuffix(dir, "/lab_tape/") || strings.HasSuffix(dir, "/lab_badger/")
}

// Frames leaves out our own functions, and the student's wrappers of Lock and Unlock.
func (s Stack) Frames() (kept []runtime.Frame) {
	for frames, more := runtime.CallersFrames(s[:]), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		name := frame.Function
		last := strings.ToLower(name[strings.LastIndex(name, ".")+1:])
		ours := strings.Contains(name, "labrpc.") || strings.Contains(name, "(*Persister)") || isOurs(frame.File)
		if name != "" && !ours && last != "lock" && last != "unlock" && !strings.HasPrefix(name, "sync.") && !strings.HasPrefix(name, "runtime.") {
			kept = append(kept, frame)
		}
	}
	return kept
}

var sitesAtOnce struct {
	instant int64
	count   int
}

// Ran is called before each statement of the student's that changes a field. The launcher's sites.go
// numbers them. A brief record has only those that may reset a timer.
func Ran(site int, timer bool) {
	const mostAtOnce = 5000 // an endless loop must not fill the disk
	if !Detailed && !(timer && Recording) {
		return
	}
	here := Here()
	Write("ran", func(r *Record) bool {
		if now := runtime.LabNow() >> 20; now != sitesAtOnce.instant {
			sitesAtOnce.instant, sitesAtOnce.count = now, 0
		}
		if sitesAtOnce.count++; sitesAtOnce.count > mostAtOnce {
			return false
		}
		r.Number("id", site)
		r.Stack(here)
		return true
	})
}

// Stacks returns Go's report of this goroutine, or of all.
func Stacks(all bool) string {
	size := 64 << 10
	if all {
		size = 4 << 20
	}
	b := make([]byte, size)
	return string(b[:runtime.Stack(b, all)])
}

func recordExit() {
	Write("exit", func(r *Record) bool {
		if life := runtime.LabCurrentLife(); life != nil {
			r.Word("server", life.Name)
		}
		r.Text("text", Stacks(false))
		return true
	})
}

func init() {
	if Recording {
		runtime.LabExits = recordExit
	}
	if Detailed {
		runtime.LabPanics = func(any) { Write("panic", nil) }
	}
}
`,
	"tape/trail.go": `//` + `go:build lab && go1.21

package tape

// In a detailed run of TinyKV, each statement of the student's reports that it runs. The launcher's
// tiny_sites.go adds those calls, and tiny_route.go reads the result.

import (
	"encoding/binary"
	"runtime"
	"sync/atomic"
)

type footprint struct{ site, step int }

// A Trail holds the statements that one goroutine has run for one piece of work.
type Trail struct {
	Wrote func(site int) // is called after each statement that may have changed a value

	goroutine uint64
	outer     *Trail
	firstStep int
	prints    []footprint
	seen      []bool // by site; all false between two calls of shorten
	spelled   []byte
}

// Each store has one goroutine for its peers, so few trails are open at once.
var trails [1 << 12]atomic.Pointer[Trail]

func trailSlot() *atomic.Pointer[Trail] { return &trails[runtime.LabGoroutine()%uint64(len(trails))] }

// OpenTrail returns nil if the goroutine has none.
func OpenTrail() *Trail {
	if t := trailSlot().Load(); t != nil && t.goroutine == runtime.LabGoroutine() {
		return t
	}
	return nil
}

func (t *Trail) Open() {
	t.goroutine, t.outer, t.firstStep, t.prints = runtime.LabGoroutine(), OpenTrail(), steps, t.prints[:0]
	trailSlot().Store(t)
}

func (t *Trail) Close() { trailSlot().CompareAndSwap(t, t.outer) }

// Passes is called before each statement, and again after one that may write.
func Passes(site int, done bool) {
	const longest = 1 << 14
	switch t := OpenTrail(); {
	case t == nil:
	case !done:
		if t.prints = append(t.prints, footprint{site, steps - t.firstStep}); len(t.prints) > longest {
			t.shorten()
		}
	case t.Wrote != nil:
		t.Wrote(site)
	}
}

// shorten keeps only the last time that each statement has run.
func (t *Trail) shorten() {
	first := len(t.prints)
	for i := first - 1; i >= 0; i-- {
		one := t.prints[i]
		for len(t.seen) <= one.site {
			t.seen = append(t.seen, false)
		}
		if !t.seen[one.site] {
			first--
			t.seen[one.site], t.prints[first] = true, one
		}
	}
	t.prints = append(t.prints[:0], t.prints[first:]...)
	for _, one := range t.prints {
		t.seen[one.site] = false
	}
}

// Trail adds the statements so far. Most work takes one of a few routes, so the route is a word.
func (r *Record) Trail(t *Trail) {
	t.shorten()
	t.spelled = t.spelled[:0]
	for _, one := range t.prints {
		t.spelled = binary.AppendVarint(binary.AppendVarint(t.spelled, int64(one.site)), int64(one.step))
	}
	r.Word("route", string(t.spelled))
	r.Number("count", t.firstStep)
}

// This runs after the init of steps.go, and replaces its choice.
func init() { runtime.LabRuns = Passes }
`,
	"tape/watch.go": `//` + `go:build lab && go1.21

package tape

import (
	"os"
	"runtime"
	"runtime/metrics"
	"strconv"
	"syscall"
	"time"
)

const exitTimeLimit = 3

// Hangs reports whether a server waits for ever. The network sets it.
var Hangs = func() bool { return false }

// Collections counts how often the garbage was collected.
var Collections int

func Below(n int) int  { return int(runtime.LabRandom() % uint64(n)) }
func OneIn(n int) bool { return Below(n) == 0 }

// keepWatch reports the time to the launcher, which notices if the clock stands still. It ends a
// run that takes too long or hangs. It also collects the garbage: at any other moment, that would
// change which goroutine runs next.
func keepWatch(limit time.Duration) {
	const leastHeap = 100 << 20
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	for most := uint64(leastHeap); ; {
		time.Sleep(20*time.Millisecond + 7) // the 7 ns avoid the instants at which servers wake up
		elapsed := runtime.LabNow() - begin
		_, _ = syscall.Write(beatPipe, append(strconv.AppendInt(nil, elapsed, 10), '\n'))
		if Hangs() || time.Duration(elapsed) > limit {
			Write("limit", func(r *Record) bool {
				r.Text("text", Stacks(true))
				return true
			})
			syscall.Exit(exitTimeLimit)
		}
		if metrics.Read(heap); Fake && heap[0].Value.Uint64() > most {
			runtime.LabCollect()
			Collections++
			metrics.Read(heap)
			most = leastHeap + 2*heap[0].Value.Uint64()
		}
	}
}

func init() {
	limit, err := time.ParseDuration(os.Getenv("LAB_LIMIT"))
	if err != nil {
		return
	}
	if Fake {
		runtime.LabCollect() // the first collection starts a goroutine, which must not shift the ids of later ones
	}
	go keepWatch(limit)
}
`,
	"tester/daemon.go": `//` + `go:build lab && go1.21

package tester

// Since 2026 each server is a process. This file runs it as goroutines instead, which stop for
// good when the server is killed.

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"time"

	"MODULE/labrpc"
	"MODULE/tester1/sockrpc"
)

var (
	MaxRaftState        int
	UseRaftStateMachine bool
)

func init() {
	flag.BoolVar(&UseRaftStateMachine, "raft-state-machine", false, "")
	flag.IntVar(&MaxRaftState, "max-raft-state", -1, "")
}

type FstartServer func(tc *TesterClnt, ends []*labrpc.ClientEnd, grp Tgid, srv int, persister *Persister) []any

// Programs holds the start function of each program in main/. Generated files fill it in.
var Programs = map[string]FstartServer{}

func InitDaemon([]string, FstartServer) error { return fmt.Errorf("servers are not processes here") }

type DaemonClnt struct {
	start  func() []any
	name   string
	srv    int
	server *labrpc.Server
	disk   *Persister
	killed chan struct{}
}

func runDaemon(net *labrpc.Network, program string, args []string, tester string, gid Tgid, srv int, endNames []string) (*DaemonClnt, error) {
	if Programs[program] == nil {
		return nil, fmt.Errorf("lab.go does not find the program main/%s.go", program)
	}
	var ends []*labrpc.ClientEnd
	for _, name := range endNames {
		ends = append(ends, net.LookupEnd(name))
	}
	dc := &DaemonClnt{name: ServerName(gid, srv), srv: srv, server: labrpc.MakeServer(), disk: MakePersister(), killed: make(chan struct{})}
	dc.server.Life = &runtime.LabLife{Name: dc.name}
	dc.start = func() []any {
		MaxRaftState = -1
		for _, arg := range args {
			_, _ = fmt.Sscanf(strings.TrimLeft(arg, "-"), "max-raft-state=%d", &MaxRaftState)
		}
		rpcc = sockrpc.NewRPCClnt(dc.name, tester)
		return Programs[program](newTesterClnt(rpcc), ends, gid, srv, dc.disk)
	}
	return dc, nil
}

func (dc *DaemonClnt) init(saved *Persister) {
	dc.disk.Save(saved.ReadRaftState(), saved.ReadSnapshot())
	labrpc.Spend(10*time.Millisecond + time.Duration(dc.srv)) // starting a process takes time
	started := make(chan struct{})
	go func() {
		runtime.LabSetLife(dc.server.Life)
		for _, service := range dc.start() {
			dc.server.AddService(labrpc.MakeService(service))
		}
		labrpc.Watch(dc.name, dc.server)
		close(started)
	}()
	select {
	case <-started:
	case <-dc.killed:
	}
}

func (dc *DaemonClnt) waitInit() {}

func (dc *DaemonClnt) forward(method string, request []byte) ([]byte, bool) {
	select {
	case answer := <-dc.server.Start(method, request):
		return answer.Bytes, answer.OK
	case <-dc.killed:
		return nil, false
	}
}

// Call is the tester's own link to the server, which loses nothing.
func (dc *DaemonClnt) Call(method string, args, reply any) bool {
	labrpc.Spend(sockrpc.Latency)
	answer, ok := dc.forward(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(answer, reply)
	}
	return ok
}

// The tester calls this and then kill. The server must not run in between.
func (dc *DaemonClnt) checkpointPersister() *Persister {
	saved := MakePersister()
	saved.Save(dc.disk.ReadRaftState(), dc.disk.ReadSnapshot())
	dc.server.Life.Over = true
	close(dc.killed)
	return saved
}

func (dc *DaemonClnt) kill() {}

func (dc *DaemonClnt) stateSize() (int, int) { return dc.disk.RaftStateSize(), dc.disk.SnapshotSize() }

func (dc *DaemonClnt) memSize() uint64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}
`,
	"tinykv/answers.go": `//` + `go:build lab && go1.21

package raftstore

// Compares a callback's answer with its request. A test stops at such an answer, so only a detailed run looks at them.

import (
	"reflect"
	"strings"

	"MODULE/kv/raftstore/message"
	"MODULE/proto/pkg/raft_cmdpb"

	tape "MODULE/lab_tape"
)

var (
	labResponses, labResponseType, labCallbackTxn = labPath("Responses"), labPath("CmdType"), labPath("Txn")
	labPutFamily, labPutKey, labPutValue          = labPath("Put.Cf"), labPath("Put.Key"), labPath("Put.Value")
	labDeleteFamily, labDeleteKey                 = labPath("Delete.Cf"), labPath("Delete.Key")
)

// A labAnswer says that a write has succeeded.
type labAnswer struct {
	key    string
	hash   uint64 // 0 for a delete
	stack  tape.Stack
	missed int // the moment at which the disk was first seen without it; 0 until then
}

// labAnswered is called for each answer without an error.
func labAnswered(cb *message.Callback, request *raft_cmdpb.RaftCmdRequest, answer *raft_cmdpb.RaftCmdResponse) {
	if len(request.Requests) != 1 {
		return
	}
	labInTurn(func(s *labStore) {
		one, here, responses := request.Requests[0], labBlame{stack: tape.Here()}, labResponses.in(answer)
		kind := strings.ToLower(one.CmdType.String())
		switch txn := labCallbackTxn.in(cb); {
		case answer.GetHeader() == nil:
			s.report(labAnswering, labFlawOf(labHint, here, "answers a %s without a Header", kind))
		case labLength(responses) != 1:
			s.report(labAnswering, labFlawOf(labHint, here, "answers one %s with %d Responses", kind, labLength(responses)))
		case labResponseType.value(responses.Index(0).Interface()) != any(one.CmdType):
			s.report(labAnswering, labFlawOf(labHint, here, "answers a %s with a response of the type %v", kind, labResponseType.value(responses.Index(0).Interface())))
		case kind == "snap" && txn.Kind() == reflect.Pointer && txn.IsNil():
			s.report(labAnswering, labFlawOf(labHint, here, "answers a snap before it has set the callback's Txn"))
		}
		if s.answer != nil && s.answer.missed != 0 {
			return
		}
		if key, puts := labKeyIn(one, labPutFamily, labPutKey); puts {
			value, _ := labPutValue.value(one).([]byte)
			s.answer = &labAnswer{key: key, hash: labHashOf(key, value), stack: here.stack}
		} else if key, deletes := labKeyIn(one, labDeleteFamily, labDeleteKey); deletes {
			s.answer = &labAnswer{key: key, stack: here.stack}
		}
	})
}

func labKeyIn(request any, family, key *labField) (string, bool) {
	prefix, _ := family.value(request).(string)
	name, found := key.value(request).([]byte)
	return prefix + "_" + string(name), found
}

// checkAnswers finds a write that all peers leave out alike. It looks at the last answer, since that may overwrite the others.
func (s *labStore) checkAnswers() *labFlaw {
	a := s.answer
	if a == nil {
		return nil
	}
	if w := s.kv.writes[a.key]; s.kv.data[a.key] == a.hash || a.missed != 0 && w != nil && w.moment > a.missed {
		s.answer = nil
		return nil
	}
	a.missed = labNextMoment()
	return labFlawOf(labLasting, s.blameKey(s.kv, a.key, labBlame{stack: a.stack}), "has answered a write to the key %q, but its disk does not have that change", a.key)
}
`,
	"tinykv/batch.go": `//` + `go:build lab && go1.21

package engine_util

import badger "MODULE/lab_badger"

// labStages is called when a key is put into a WriteBatch.
func labStages(key []byte) { badger.Stage("", key) }

func labStagesData(family string, key []byte) { badger.Stage(family+"_", key) }
`,
	"tinykv/callback.go": `//` + `go:build lab && go1.21

package message

import (
	"strings"

	"MODULE/proto/pkg/raft_cmdpb"

	tape "MODULE/lab_tape"
)

type labRequest struct {
	number  int
	request *raft_cmdpb.RaftCmdRequest
}

var labOpen struct {
	count    int
	requests map[*Callback]labRequest
}

// LabAnswered is set by the package raftstore. It gets the answers without an error, in a detailed run.
var LabAnswered func(*Callback, *raft_cmdpb.RaftCmdRequest, *raft_cmdpb.RaftCmdResponse)

// LabProposes records that a peer takes a request with this callback.
func LabProposes(cb *Callback, request *raft_cmdpb.RaftCmdRequest) {
	tape.Write("propose", func(r *tape.Record) bool {
		if labOpen.requests == nil {
			labOpen.requests = map[*Callback]labRequest{}
		}
		if labOpen.count++; cb != nil {
			labOpen.requests[cb] = labRequest{labOpen.count, request}
		}
		r.Number("id", labOpen.count)
		if len(request.Requests) > 0 {
			r.Word("method", strings.ToLower(request.Requests[0].CmdType.String()))
		}
		return true
	})
}

func labAnswers(cb *Callback, answer *raft_cmdpb.RaftCmdResponse) {
	if answer == nil && cb != nil {
		answer = cb.Resp
	}
	var open labRequest
	problem := answer.GetHeader().GetError()
	tape.Write("answer", func(r *tape.Record) bool {
		open = labOpen.requests[cb]
		delete(labOpen.requests, cb)
		r.Number("id", open.number)
		if problem != nil {
			r.Text("text", "an error: "+problem.GetMessage())
		} else if answer == nil {
			r.Text("text", "no response")
		}
		r.Stack(tape.Here())
		return open.number != 0
	})
	if tape.Detailed && open.number != 0 && answer != nil && problem == nil {
		LabAnswered(cb, open.request, answer)
	}
}
`,
	"tinykv/data.go": `//` + `go:build lab && go1.21

package raftstore

// Checks that peers with the same applied index have the same data. Each disk keeps a hash of its data, so the
// keys are only searched when two hashes differ.

import (
	"bytes"
	"fmt"
	"runtime"
	"strings"
	"time"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

type labDataState struct {
	compared        int // the AppliedIndex at the last comparison
	installing      int // so many snapshots wait for the region worker
	installingSince int64
	mayReinstall    bool       // it has got a snapshot that it does not need, and a worker may install that at any time
	needless        *labFlaw   // about the first such snapshot that was older than its data
	answer          *labAnswer // the last write that it has answered, until its disk has that
}

// A labSample has the data of the first peer that was seen at an applied index.
type labSample struct {
	index int
	hash  uint64
	peer  *labStore
	view  *badger.Txn // only in a detailed run
}

// holdsData is false while the course's workers may clear or install the peer's data.
func (s *labStore) holdsData() bool {
	return s.installing == 0 && !s.removed && !s.kv.tombstone && s.kv.applied > 0 && !s.kv.clearing
}

func (s *labStore) compareData() {
	disk := s.kv
	index, from, key := disk.applied, s.compared, disk.lastKey
	s.compared, disk.lastKey = index, ""
	// A peer that applies entries again has newer data than its index says, until it has caught up.
	if index == 0 || index < disk.mostApplied || s.offered < disk.mostApplied && (s.hasRepeated || s.logIsLost) || disk.clearing || labRun.dataDiffer {
		return
	}
	if key != "" && s.installing == 0 && !s.hasSnapshot && !s.mayReinstall {
		s.report(labSavedProgress, s.checkProgress(key, from))
	}
	if labRun.stateLags && !labRun.appliesInWorker {
		index = s.offered
	}
	sample := &labRun.samples[index%len(labRun.samples)]
	switch {
	case index < s.snapshot.index:
	case sample.index < index && s.installing == 0:
		if *sample = (labSample{index, disk.dataHash, s, nil}); tape.Detailed {
			sample.view = disk.db.NewTransaction(false)
		}
	case sample.index != index:
	case sample.hash == disk.dataHash:
	case s.installing == 0 || runtime.LabNow()-s.installingSince > int64(time.Second):
		labRun.dataDiffer = true
		s.report(labSameData, s.dataFlaw(sample))
	}
}

// entryWith returns the first committed entry after ` + "`" + `from` + "`" + ` and up to ` + "`" + `to` + "`" + ` that mentions a key, or 0.
func (s *labStore) entryWith(key string, from, to int) int {
	_, name, _ := strings.Cut(key, "_")
	for index := max(from, to-labKeptCommands) + 1; index <= to; index++ {
		if bytes.Contains(s.commands[index%labKeptCommands], []byte(name)) {
			return index
		}
	}
	return 0
}

// checkProgress finds data that are ahead of the AppliedIndex. For entries that change no data, that index may lag.
func (s *labStore) checkProgress(key string, from int) *labFlaw {
	applied := s.kv.applied
	if applied >= s.offered {
		return nil
	}
	index := s.entryWith(key, from, s.offered)
	if index <= applied || applied > from && s.offered-from > labKeptCommands {
		return nil
	}
	labRun.stateLags = true
	blame := s.blameKey(s.kv, labApplyStateKey, s.kv.flusherOf(key))
	if blame.kind != labUnflushed && labAppliedIndex.number(s.handler.peerStorage) < index {
		blame = blame.omitting().unlessWritten("applyState.AppliedIndex")
	}
	return labFlawOf(labDormant, blame, "has written the data of entry %d, but the AppliedIndex on its disk is %d", index, applied)
}

func labValueIn(view *badger.Txn, key []byte) []byte {
	item, missing := view.Get(key)
	if missing != nil {
		return nil
	}
	value, _ := item.Value()
	return value
}

func labFirstDifference(one, other *badger.Txn) []byte {
	for _, view := range []*badger.Txn{one, other} {
		i := view.NewIterator(badger.DefaultIteratorOptions)
		for i.Rewind(); i.Valid(); i.Next() {
			key := i.Item().Key()
			if a, b := labValueIn(one, key), labValueIn(other, key); (badger.Change{Key: key}).IsData() && (!bytes.Equal(a, b) || (a == nil) != (b == nil)) {
				return key
			}
		}
	}
	return nil
}

func labShown(value []byte) string {
	if value == nil {
		return "missing"
	}
	return fmt.Sprintf("%.40q", value)
}

func (s *labStore) dataFlaw(sample *labSample) *labFlaw {
	view := s.kv.db.NewTransaction(false)
	if sample.view == nil { // nobody reads the sentence of a brief run
		sample.view = view
	}
	key := labFirstDifference(view, sample.view)
	f := labFlawOf(labHarm, s.blameData(sample.peer, string(key)), "has applied up to entry %d after this Ready, and its data differ from those that peer %d had "+
		"at that entry: the key %q is %s here, and was %s there", sample.index, sample.peer.id, key, labShown(labValueIn(view, key)), labShown(labValueIn(sample.view, key)))
	f.sample = []int{sample.peer.id, sample.index}
	return f
}

// blameData names the later of the two peers' writes to the key. Either that write is wrong, or the other peer has left it out.
func (s *labStore) blameData(other *labStore, key string) labBlame {
	if s.installing > 0 {
		return s.missingInLast("ApplySnapshot").saying("the region worker has not installed the snapshot's data")
	}
	for _, p := range []*labStore{s, other} {
		if f := p.needless; f != nil {
			return f.blame.saying(fmt.Sprintf("before that, peer %d %s", p.id, fmt.Sprintf(f.format, f.args...)))
		}
		if blame, lost := p.lostWrite(p.kv, key, 0); lost && (!p.inTurn || labRun.staged[labStagedKey{p.goroutine, key}].moment < p.turnBegan) {
			return blame
		}
	}
	for _, p := range []*labStore{s, other} {
		if w, own := p.kv.writes[key], labRun.staged[labStagedKey{p.goroutine, key}]; w != nil && w.worker && own != nil && own.moment > p.returns["ApplySnapshot"].moment {
			return p.missingInLast("ApplySnapshot").saying(fmt.Sprintf("peer %d wrote the key before the region worker had installed its snapshot", p.id))
		}
	}
	writer := s
	if mine, theirs := s.kv.writes[key], other.kv.writes[key]; mine == nil || theirs != nil && theirs.applied > mine.applied {
		writer = other
	}
	w := writer.kv.writes[key]
	switch {
	case w == nil:
		return labBlame{}
	case w.worker:
		return writer.missingInLast("ApplySnapshot").saying(fmt.Sprintf("the region worker of peer %d changed the key last", writer.id))
	case writer != s && w.applied <= s.snapshot.index:
		return s.missingInLast("ApplySnapshot").saying("its snapshot should have changed that key")
	}
	return labBlame{stack: w.stack, kind: labOneSided, remark: fmt.Sprintf("peer %d changed the key last", writer.id)}
}
`,
	"tinykv/disk.go": `//` + `go:build lab && go1.21

package raftstore

// Follows what each database holds of the first region, write by write. A detailed run also notes who wrote each key.

import (
	"encoding/binary"
	"hash/crc32"
	"runtime"
	"slices"
	"strings"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

// The course's keys for the first region.
const (
	labRegionID      = "\x00\x00\x00\x00\x00\x00\x00\x01"
	labLogPrefix     = "\x01\x02" + labRegionID + "\x01"
	labRaftStateKey  = "\x01\x02" + labRegionID + "\x02"
	labApplyStateKey = "\x01\x02" + labRegionID + "\x03"
	labRegionPrefix  = "\x01\x03"
	labRegionKey     = labRegionPrefix + labRegionID + "\x01"
)

// The course starts a region as if it had a snapshot up to this entry.
const labInitialIndex = 5

func labLogKey(index int) string {
	return string(binary.BigEndian.AppendUint64([]byte(labLogPrefix), uint64(index)))
}

// A labProto holds the first fields of a protobuf message, by their numbers.
type labProto [6]struct {
	number int
	bytes  []byte
}

// labDecode stops at anything that it cannot read. It passes each nested message to ` + "`" + `visit` + "`" + `, which may be nil.
func labDecode(rest []byte, visit func(field int, nested []byte)) (fields labProto) {
	const isNumber, isBytes = 0, 2
	for len(rest) > 1 {
		field, kind := int(rest[0]>>3), rest[0]&7
		value, size := binary.Uvarint(rest[1:])
		if size <= 0 || field >= len(fields) || kind != isNumber && (kind != isBytes || value > uint64(len(rest)-1-size)) {
			break
		}
		if fields[field].number, rest = int(value), rest[1+size:]; kind == isBytes {
			if fields[field].bytes, rest = rest[:value], rest[value:]; visit != nil {
				visit(field, fields[field].bytes)
			}
		}
	}
	return fields
}

type (
	labHardState struct{ term, vote, commit int }
	labPosition  struct{ index, term int }
	// A labDigest stands for an entry. Its term is 0 if there is none.
	labDigest struct {
		labPosition
		data uint32
	}
	labMembers struct {
		version int
		peers   []int // sorted
	}
)

func (m labMembers) equals(other labMembers) bool {
	return m.version == other.version && slices.Equal(m.peers, other.peers)
}

// A labWrite is the last change to a key.
type labWrite struct {
	stack     tape.Stack // where the key was put into its batch, or written without one
	flush     tape.Stack // where it was written
	disk      *labDisk   // nil while it is only in a batch
	moment    int
	applied   int // the disk's AppliedIndex at that moment
	deletes   bool
	goroutine uint64
	worker    bool // it is part of the installation of a snapshot
}

// A labDisk is one database. A store has one for Raft, and one for its data.
type labDisk struct {
	db   *badger.DB
	peer *labStore // the latest that has used it

	hard    labHardState
	last    labPosition
	log     map[int]labDigest
	touched []int // the entries that were written or deleted since they were last compared

	applied, mostApplied int
	truncated            labPosition
	members              labMembers
	tombstone            bool

	data     map[string]uint64 // a hash of each key with its value
	dataHash uint64            // their sum
	lastKey  string            // that was changed since the data were last compared

	clearing bool // a worker installs a snapshot that the peer might have ignored

	writes map[string]*labWrite
}

type labStagedKey struct {
	goroutine uint64
	key       string
}

func labDiskOf(db *badger.DB) *labDisk {
	if labRun.disks[db] == nil {
		labRun.disks[db] = &labDisk{db: db, log: map[int]labDigest{}, data: map[string]uint64{}, writes: map[string]*labWrite{}}
	}
	return labRun.disks[db]
}

func (labWatcher) Staged(key string) {
	labRun.staged[labStagedKey{runtime.LabGoroutine(), key}] = &labWrite{stack: tape.Here(), moment: labNextMoment()}
}

func (labWatcher) Ingested(db *badger.DB) {
	if s := labDiskOf(db).peer; s != nil {
		s.installing, s.kv.clearing, s.kv.lastKey = max(0, s.installing-1), false, ""
	}
}

func (labWatcher) Committed(db *badger.DB, changes []badger.Change) {
	if labRun.hasSplit {
		return
	}
	d, inWorker := labDiskOf(db), labRun.working[runtime.LabGoroutine()] == nil
	hasData, hasState := false, false
	for _, c := range changes {
		switch key := c.Key; {
		case c.IsData():
			hasData = true
			d.setData(string(key), c.Value)
		case len(key) == len(labLogPrefix)+8 && string(key[:len(labLogPrefix)]) == labLogPrefix:
			if d.setEntry(int(binary.BigEndian.Uint64(key[len(labLogPrefix):])), c.Value); inWorker && c.Value != nil {
				labLeaveOut("the log and the RaftLocalState on the disk: another goroutine saves the Readys", labSavedLog, labSavedVote, labSavedState, labSending)
			}
		case string(key) == labRaftStateKey:
			state := labDecode(c.Value, nil)
			hard := labDecode(state[1].bytes, nil)
			d.hard, d.last = labHardState{hard[1].number, hard[2].number, hard[3].number}, labPosition{state[2].number, state[3].number}
		case string(key) == labApplyStateKey:
			state := labDecode(c.Value, nil)
			truncated := labDecode(state[2].bytes, nil)
			hasState, d.applied, d.truncated = true, state[1].number, labPosition{truncated[1].number, truncated[2].number}
			d.mostApplied = max(d.mostApplied, d.applied)
		case string(key) == labRegionKey:
			d.setRegion(c.Value)
		case strings.HasPrefix(string(key), labRegionPrefix):
			labSplits()
		}
	}
	d.clearing = d.clearing || inWorker && hasData && !hasState && d.peer != nil && d.peer.mayReinstall
	installs := inWorker && !hasState && (d.peer == nil || !d.peer.holdsData())
	labNoteStyle(inWorker && hasState && d.applied > labInitialIndex, hasData && !hasState && !installs)
	if tape.Detailed {
		d.noteWriters(changes, installs)
	}
}

// labNoteStyle leaves out the comparisons that do not fit the way in which a solution applies its entries.
func labNoteStyle(appliesInWorker, writesApart bool) {
	labRun.appliesInWorker = labRun.appliesInWorker || appliesInWorker
	labRun.writesApart = labRun.writesApart || writesApart
	if labRun.appliesInWorker {
		labLeaveOut("the region and the AppliedIndex in memory: another goroutine applies the entries", labSavedRegion, labCompacting)
	}
	if labRun.appliesInWorker && labRun.writesApart {
		labLeaveOut("the peers' data: another goroutine writes them, and not together with the apply state", labSameData, labSavedProgress)
	}
}

func (d *labDisk) setData(key string, value []byte) {
	old, hash := d.data[key], uint64(0)
	if value == nil {
		delete(d.data, key)
	} else {
		hash = labHashOf(key, value)
		d.data[key] = hash
	}
	if hash != old {
		d.dataHash, d.lastKey = d.dataHash+hash-old, key
	}
}

// labHashOf works like FNV-1a, with a last step that keeps the sums of similar pairs apart.
func labHashOf(key string, value []byte) uint64 {
	const prime = 1099511628211
	hash := uint64(len(key))
	for i := 0; i < len(key); i++ {
		hash = (hash ^ uint64(key[i])) * prime
	}
	for _, b := range value {
		hash = (hash ^ uint64(b)) * prime
	}
	return (hash ^ hash>>29) * prime
}

func (d *labDisk) setEntry(index int, value []byte) {
	if d.touched = append(d.touched, index); value == nil {
		delete(d.log, index)
		return
	}
	e := labDecode(value, nil)
	d.log[index] = labDigest{labPosition{e[3].number, e[2].number}, crc32.ChecksumIEEE(e[4].bytes)}
}

func (d *labDisk) setRegion(value []byte) {
	const tombstone, peersField = 2, 5
	var peers []int
	state := labDecode(value, nil)
	region := labDecode(state[2].bytes, func(field int, nested []byte) {
		if field == peersField {
			peers = append(peers, labDecode(nested, nil)[1].number)
		}
	})
	slices.Sort(peers)
	d.members, d.tombstone = labMembers{labDecode(region[4].bytes, nil)[1].number, peers}, state[1].number == tombstone
	if startKey, endKey := region[2].bytes, region[3].bytes; len(startKey)+len(endKey) > 0 {
		labSplits()
	}
}

func (d *labDisk) noteWriters(changes []badger.Change, installs bool) {
	here, moment := tape.Here(), labNextMoment()
	for _, c := range changes {
		key := labStagedKey{runtime.LabGoroutine(), string(c.Key)}
		w := labRun.staged[key]
		if w == nil || w.disk != nil && w.moment != moment {
			w = &labWrite{stack: here}
		}
		w.flush, w.disk, w.moment, w.applied, w.deletes, w.worker = here, d, moment, d.applied, c.Value == nil, installs
		w.goroutine, d.writes[key.key], labRun.staged[key] = key.goroutine, w, w
	}
}
`,
	"tinykv/fields.go": `//` + `go:build lab && go1.21

package raftstore

// Reads the skeleton's private fields by their names, because the student may have changed or removed any of them.

import (
	"reflect"
	"strings"
	"sync/atomic"
	"unsafe"

	"MODULE/proto/pkg/eraftpb"

	tape "MODULE/lab_tape"
)

// A labField is a path such as "a.b", or several with | between them. Its roots are pointers of one type.
type labField struct {
	paths string
	route atomic.Pointer[labRoute]
}

// A labRoute has one offset for each pointer on the way.
type labRoute struct {
	offsets  []uintptr
	isNumber bool
	typ      reflect.Type // nil if the field is missing
}

func labPath(paths string) *labField { return &labField{paths: paths} }

func labRouteTo(path string, typ reflect.Type) *labRoute {
	var offsets []uintptr
	follow := func() {
		if typ.Kind() == reflect.Pointer {
			typ, offsets = typ.Elem(), append(offsets, 0)
		}
	}
	for _, name := range strings.Split(path, ".") {
		if follow(); typ.Kind() != reflect.Struct {
			return new(labRoute)
		}
		field, found := typ.FieldByName(name)
		if !found {
			return new(labRoute)
		}
		for _, i := range field.Index {
			follow()
			offsets[len(offsets)-1] += typ.Field(i).Offset
			typ = typ.Field(i).Type
		}
	}
	return &labRoute{offsets, typ.Kind() == reflect.Uint64, typ}
}

// address returns nil if the field is missing, or if a pointer on the way is nil. Only a missing field has no type.
func (f *labField) address(root any) (unsafe.Pointer, reflect.Type) {
	route := f.route.Load()
	if route == nil {
		for _, path := range strings.Split(f.paths, "|") {
			if route = labRouteTo(path, reflect.TypeOf(root)); route.typ != nil {
				break
			}
		}
		f.route.Store(route)
	}
	if route.typ == nil {
		return nil, nil
	}
	at := (*[2]unsafe.Pointer)(unsafe.Pointer(&root))[1] // an interface is a type and a pointer
	for i, offset := range route.offsets {
		if i > 0 {
			at = *(*unsafe.Pointer)(at)
		}
		if at == nil {
			break
		}
		at = unsafe.Add(at, offset)
	}
	return at, route.typ
}

func (f *labField) existsIn(root any) bool {
	_, typ := f.address(root)
	return typ != nil
}

// in returns an invalid value if the field cannot be read.
func (f *labField) in(root any) reflect.Value {
	if at, typ := f.address(root); at != nil {
		return reflect.NewAt(typ, at).Elem()
	}
	return reflect.Value{}
}

func (f *labField) number(root any) int {
	if at, _ := f.address(root); at != nil && f.route.Load().isNumber {
		return int(*(*uint64)(at))
	}
	return tape.Unknown
}

var labEntriesType = reflect.TypeOf([]eraftpb.Entry{})

func (f *labField) entries(root any) []eraftpb.Entry {
	if at, typ := f.address(root); at != nil && typ == labEntriesType {
		return *(*[]eraftpb.Entry)(at)
	}
	return nil
}

// value returns nil if the field cannot be read.
func (f *labField) value(root any) any {
	if v := f.in(root); v.IsValid() {
		return v.Interface()
	}
	return nil
}

// labIsNot reports whether a number could be read, and differs from the expected one.
func labIsNot(number, expected int) bool { return number != tape.Unknown && number != expected }

// labEntryAt returns nil if the entries have none with this index. It counts from the end, since the first may be a placeholder.
func labEntryAt(entries []eraftpb.Entry, index int) *eraftpb.Entry {
	if i := len(entries) - 1 - (labLastOf(entries) - index); i >= 0 && i < len(entries) && int(entries[i].Index) == index {
		return &entries[i]
	}
	return nil
}

// labLastOf returns the last index, or 0.
func labLastOf(entries []eraftpb.Entry) int {
	if len(entries) == 0 {
		return 0
	}
	return int(entries[len(entries)-1].Index)
}
`,
	"tinykv/flaws.go": `//` + `go:build lab && go1.21

package raftstore

// A flaw is a difference between a peer's memory, its Readys and its disk. To record all three would take too long,
// so they are compared here, and only the flaws are recorded. The launcher's tiny_flaws.go reads them.

import (
	"fmt"
	"runtime"

	tape "MODULE/lab_tape"
)

// A labCheck is a group of rules. A peer has at most one flaw for each, since the others would follow from it.
type labCheck int

const (
	labLoading labCheck = iota
	labResults
	labHandingOut
	labWaiting
	labSending
	labSavedLog
	labSavedVote
	labSavedState
	labSavedProgress
	labCompacting
	labSavedRegion
	labSameData
	labAnswering
	labAnsweredWrite
	labRemoval
	labChecks
)

// What a flaw proves. The launcher explains these words.
const (
	labHarm, labStored, labRisk, labDormant, labOrder = "harm", "stored", "risk", "dormant", "order"
	labHint, labLasting, labAtRestart                 = "hint", "lasting", "restart"
)

// The kinds of blame. The launcher explains these, too.
const labUnflushed, labOmitted, labFills, labOneSided = "unflushed", "omitted", "fills", "one-sided"

// A labBlame says which line is meant.
type labBlame struct {
	stack tape.Stack
	// A path in the peer's memory. The statement that last wrote it is meant. With a stack, it counts only if it ran in this turn.
	field  string
	kind   string // empty if the stack's line has produced the wrong value
	remark string // what happened at the line
}

type labFlaw struct {
	weight, format string
	args           []any
	blame          labBlame
	sample         []int  // the other peer and the applied index, if their data differ
	panicsIn       string // the course's functions that panic when they meet it
}

// labFlawOf takes a sentence that begins after the peer's name.
func labFlawOf(weight string, blame labBlame, format string, args ...any) *labFlaw {
	return &labFlaw{weight: weight, format: format, args: args, blame: blame}
}

func (f *labFlaw) thatPanicsIn(functions string) *labFlaw {
	f.panicsIn = functions
	return f
}

// labPanicking reports whether a panic runs the deferred calls. The peer's work is then only half done.
func labPanicking() bool {
	var callers [24]uintptr
	for frames, more := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])]), true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); frame.Function == "runtime.gopanic" {
			return true
		}
	}
	return false
}

// report records the result of a check, if it has changed. Without a flaw, ` + "`" + `f` + "`" + ` is nil.
func (s *labStore) report(check labCheck, f *labFlaw) {
	rule := ""
	if f != nil {
		rule = f.format
	}
	if rule == s.flaws[check] || labRun.leftOut[check] || labPanicking() {
		return
	}
	s.flaws[check] = rule
	tape.Write("flaw", func(r *tape.Record) bool {
		r.Number("id", s.id)
		if r.Number("count", int(check)); f == nil {
			return true
		}
		text := fmt.Sprintf(f.format, f.args...)
		if f.blame.remark != "" {
			text += "; " + f.blame.remark
		}
		r.Word("server", f.blame.kind)
		r.List("list", f.sample)
		r.Word("method", f.weight+" "+rule)
		r.Text("text", text)
		r.Word("log", f.blame.field)
		r.Word("to", f.panicsIn)
		r.Stack(f.blame.stack)
		return true
	})
}

// labLeaveOut says once what is not checked, and why. What these checks have reported so far does not count.
func labLeaveOut(what string, checks ...labCheck) {
	if labRun.said[what] {
		return
	}
	labRun.said[what] = true
	var numbers []int
	for _, check := range checks {
		labRun.leftOut[check], numbers = true, append(numbers, int(check))
	}
	tape.Write("unchecked", func(r *tape.Record) bool {
		r.Text("text", what)
		r.List("list", numbers)
		return true
	})
}

func labSplits() {
	labRun.hasSplit = true
	labLeaveOut("what the peers store after the first split")
}

func labWriterOf(path string) labBlame { return labBlame{field: path} }
func labFillerOf(part string) labBlame { return labBlame{field: part, kind: labFills} }

func (b labBlame) unlessWritten(path string) labBlame {
	b.field = path
	return b
}

func (b labBlame) omitting() labBlame {
	if b.kind == "" {
		b.kind = labOmitted
	}
	return b
}

func (b labBlame) saying(remark string) labBlame {
	b.remark = remark
	return b
}

// A labReturn is the latest return from one of the skeleton's functions.
type labReturn struct {
	stack          tape.Stack
	moment, result int
}

// returnOf blames the return of the first of these functions that has run in this turn, or else the end of the turn.
func (s *labStore) returnOf(functions ...string) labBlame {
	for _, function := range functions {
		if r := s.returns[function]; r.moment > s.turnBegan {
			return labBlame{stack: r.stack}
		}
	}
	return labBlame{stack: tape.Here()}
}

// missingIn is for a statement that one of these functions lacks.
func (s *labStore) missingIn(functions ...string) labBlame {
	return s.returnOf(functions...).omitting()
}

// missingInLast is the same for a function that may have run in an earlier turn.
func (s *labStore) missingInLast(function string) labBlame {
	return labBlame{stack: s.returns[function].stack}.omitting()
}

// lostWrite finds a change to a key that the peer has made after a moment, and that has not reached this disk.
func (s *labStore) lostWrite(d *labDisk, key string, since int) (labBlame, bool) {
	switch w := labRun.staged[labStagedKey{s.goroutine, key}]; {
	case w == nil || w.moment < since || w.disk == d:
		return labBlame{}, false
	case w.disk == nil:
		return labBlame{stack: w.stack, kind: labUnflushed, remark: "the change is in a WriteBatch that nobody has written"}, true
	default:
		return labBlame{stack: w.flush, remark: "the change went to the other engine"}.orStaging(w), true
	}
}

// orStaging prefers the line that chose the batch, if the rest of that batch belongs where it went.
func (b labBlame) orStaging(w *labWrite) labBlame {
	own := labRaftStateKey
	if w.disk.peer != nil && w.disk == w.disk.peer.kv {
		own = labApplyStateKey
	}
	if other := w.disk.writes[own]; other != nil && other.moment == w.moment {
		b.stack = w.stack
	}
	return b
}

// blameKey explains a wrong key on the disk by what this turn has done with it.
func (s *labStore) blameKey(d *labDisk, key string, untouched labBlame) labBlame {
	if blame, lost := s.lostWrite(d, key, s.turnBegan); lost {
		return blame
	}
	switch w := d.writes[key]; {
	case w == nil || w.moment < s.turnBegan:
		return untouched.omitting().saying("nothing has written that key for this Ready")
	case w.deletes:
		return labBlame{stack: w.stack, remark: "the key is deleted, and not set again afterwards"}
	default:
		return labBlame{stack: w.stack}
	}
}

// flusherOf blames the line that wrote the key's batch.
func (d *labDisk) flusherOf(key string) labBlame {
	if w := d.writes[key]; w != nil {
		return labBlame{stack: w.flush}
	}
	return labBlame{}
}

func (d *labDisk) writerOf(key string) labBlame {
	if w := d.writes[key]; w != nil {
		return labBlame{stack: w.stack}
	}
	return labBlame{}
}
`,
	"tinykv/harness.go": `//` + `go:build lab && go1.21

// The course's Send and CallCommandOnStore get other names, and these functions take their places.
package test_raftstore

import (
	"reflect"
	"runtime"
	"sync/atomic"
	"time"

	"MODULE/kv/raftstore"
	"MODULE/proto/pkg/raft_cmdpb"
	"MODULE/proto/pkg/raft_serverpb"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

func (network *MockTransport) Send(envelope *raft_serverpb.RaftMessage) error {
	raftstore.LabMessage("send", envelope)
	raftstore.LabSends(envelope)
	tape.SpendOnMessage()
	problem := network.labSend(envelope)
	if problem != nil {
		raftstore.LabMessage("loss", envelope)
	}
	return problem
}

var labRefusals atomic.Int64

func (nodes *NodeSimulator) CallCommandOnStore(store uint64, asked *raft_cmdpb.RaftCmdRequest, patience time.Duration) (*raft_cmdpb.RaftCmdResponse, *badger.Txn) {
	tape.SpendOnRequest(int(labRefusals.Load()))
	answer, txn := nodes.labCallCommandOnStore(store, asked, patience)
	if labRefusals.Add(1); answer != nil && answer.GetHeader().GetError() == nil {
		labRefusals.Store(0)
	}
	return answer, txn
}

// labStarts keeps the stores' tickers apart. Of two timers for the same instant, either may fire first.
func labStarts() { tape.SpendOnWrite() }

func labStopped(store uint64) {
	tape.Write("crash", func(r *tape.Record) bool {
		r.Number("id", int(store))
		return true
	})
}

func labShutsDown() { tape.Write("cleanup", nil) }

// labFilters records the two sides of a partition, with a 0 in between. Without a filter, the partitions end.
func labFilters(filter any) {
	tape.Write("links", func(r *tape.Record) bool {
		var stores []int
		v := reflect.Indirect(reflect.ValueOf(filter))
		for i := 0; v.Kind() == reflect.Struct && v.NumField() == 2 && i < 2 && v.Field(i).Type() == reflect.TypeOf([]uint64{}); i++ {
			for k := 0; k < v.Field(i).Len(); k++ {
				stores = append(stores, int(v.Field(i).Index(k).Uint()))
			}
			stores = append(stores, 0)
		}
		r.List("list", stores)
		return filter == nil || stores != nil
	})
}

// The test gives up with a panic, and Go prints that only after the deferred calls, perhaps much later.
func labPanics(value any) {
	if text, isText := value.(string); isText {
		raftstore.LabStuck(int64(time.Second))
		tape.Write("panic", func(r *tape.Record) bool {
			r.Text("text", text)
			return true
		})
	} else {
		tape.Write("panic", nil)
	}
}

func init() {
	if tape.Detailed {
		runtime.LabPanics = labPanics
	}
}
`,
	"tinykv/made.go": `//` + `go:build lab && go1.21

package raft

// Keeps the statements that have made a RawNode, since they have written its first values.

import tape "MODULE/lab_tape"

// LabMade is set by the package raftstore.
var LabMade = func(*RawNode, *tape.Trail) {}

func labMakes() (done func()) {
	trail := new(tape.Trail)
	trail.Open()
	return trail.Close
}

func labMade(node *RawNode) *RawNode {
	if tape.Detailed {
		LabMade(node, tape.OpenTrail())
	}
	return node
}
`,
	"tinykv/memory.go": `//` + `go:build lab && go1.21

package raftstore

// Checks what a peer's Raft has loaded from the disk, and what its RaftLog returns.

import (
	"bytes"
	"unsafe"

	tape "MODULE/lab_tape"
)

// labLogState has fields of the RaftLog from earlier moments.
type labLogState struct {
	stabledBefore, appliedBefore int // when this turn began
	stabledAfter                 int // after the last Ready
	appliedAtStart               int
	pending                      int      // the index of pendingSnapshot when this turn began
	keptSnapshot                 bool     // pendingSnapshot was still set after the last Ready
	wrongEnd                     labBlame // the last return of LastIndex with a wrong result
	image                        []byte   // the whole struct when this turn began
}

func (s *labStore) logBytes() []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(s.node.RaftLog)), unsafe.Sizeof(*s.node.RaftLog))
}

func (s *labStore) rememberLog() {
	log := s.node.RaftLog
	s.stabledBefore, s.appliedBefore, s.pending = labStabled.number(log), labApplied.number(log), labSnapshot.number(log)
	if tape.Detailed {
		s.image = append(s.image[:0], s.logBytes()...)
	}
}

// checkLoaded compares a new peer with its disk. A peer that is alone has already started an election.
func (s *labStore) checkLoaded() *labFlaw {
	r, disk := s.node, s.raft.hard
	inRaft, inLog := labBlame{stack: labRun.made["newRaft"]}.omitting(), labBlame{stack: labRun.made["newLog"]}.omitting()
	switch last := labLastOf(labEntries.entries(r.RaftLog)); {
	case int(r.Term) < disk.term:
		return labFlawOf(labRisk, inRaft, "starts in term %d, but its disk has term %d; take the HardState from InitialState", r.Term, disk.term)
	case last > s.base.index && last < s.last().index:
		return labFlawOf(labHarm, inLog, "starts with a log up to entry %d, but its disk has entries up to %d", last, s.last().index)
	}
	return nil
}

// end returns the index at which the Raft's log ends. Some solutions keep only new entries in memory.
func (s *labStore) end() int {
	log := s.node.RaftLog
	last, pending := labLastOf(labEntries.entries(log)), labSnapshot.number(log)
	least := max(last, pending, s.base.index, s.truncated)
	if last > max(s.base.index, s.truncated) || pending > s.base.index {
		return least
	}
	return max(least, s.last().index)
}

// checkResult checks LastIndex and Term. It waits while the peer changes its log or its storage.
func (s *labStore) checkResult(function string, index, result int, problem error) *labFlaw {
	log := s.node.RaftLog
	if _, typ := labEntries.address(log); typ != labEntriesType || s.inReady || s.logIsLost || s.flaws[labSavedLog]+s.flaws[labSavedState] != "" ||
		!bytes.Equal(s.image, s.logBytes()) {
		return nil
	}
	end := s.end()
	if entries := labEntries.entries(log); len(entries) > 1 && (labLastOf(entries) < end || labEntryAt(entries, int(entries[1].Index)) != &entries[1]) {
		return nil // the entries themselves are wrong
	}
	if function == "LastIndex" {
		if result == end {
			return nil
		}
		s.wrongEnd = labBlame{stack: tape.Here()}
		return labFlawOf(labHint, s.wrongEnd, "gets %d from LastIndex, but its log ends at entry %d, if the snapshot counts", result, end)
	}
	term := 0
	if e := labEntryAt(labEntries.entries(log), index); index == s.pending {
		term = labSnapshotTerm.number(log)
	} else if e != nil && index > max(s.pending, labTruncated.number(s.handler.peerStorage)) {
		term = int(e.Term)
	} else if index > s.pending && index == labTruncated.number(s.handler.peerStorage) {
		term = labTruncatedTerm.number(s.handler.peerStorage)
	}
	if term <= 0 || term == result && problem == nil {
		return nil
	}
	var got any = result
	if problem != nil {
		got = "an error"
	}
	return labFlawOf(labHint, labBlame{stack: tape.Here()}, "gets %v from Term(%d), but its log or its snapshot has term %d there", got, index, term)
}
`,
	"tinykv/ready.go": `//` + `go:build lab && go1.21

package raftstore

// Follows what a peer's Readys hand out, and compares that with its Raft. It also checks that a peer has saved
// what its messages promise.

import (
	"hash/crc32"
	"runtime"
	"time"

	"MODULE/proto/pkg/eraftpb"
	"MODULE/proto/pkg/raft_serverpb"
	"MODULE/raft"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

var (
	labReadyTerm, labReadyVote, labReadyCommit = labPath("Term"), labPath("Vote"), labPath("Commit")
	labReadyEntries, labReadyCommitted         = labPath("Entries"), labPath("CommittedEntries|Committed")
	labReadySnapshot, labReadySnapshotTerm     = labPath("Snapshot.Metadata.Index"), labPath("Snapshot.Metadata.Term")
	labStabled                                 = labPath("stabled")
)

const labKeptCommands = 1024

// labHanded is what the disk held at the start, with all that the Readys have added.
type labHanded struct {
	hard     labHardState
	base     labPosition
	log      []labDigest // the entries after base
	snapshot labPosition
	// The last committed entry of the latest Ready, and of the latest that was passed to Advance.
	offered, applied int
	snapshotDone     int // the index of the last snapshot that was passed to Advance

	open, advanced           bool // the latest Ready has not been passed to Advance, or has just been
	hasSnapshot, hasHadReady bool
	readyEntries             int                     // how many the latest Ready has had to save
	hasOffered               bool                    // some Ready has had committed entries
	hasRepeated              bool                    // committed entries were handed out a second time
	idleSince                int64                   // since when work has waited for a Ready; 0 if none waits
	short                    labBlame                // set if a Ready has had fewer entries to apply than were committed
	commands                 [labKeptCommands][]byte // the data of the latest committed entries
	openTurns                int                     // so many turns in a row have ended before Advance
	early                    *labPromise
}

func (h *labHanded) last() labPosition {
	if len(h.log) == 0 {
		return h.base
	}
	return h.log[len(h.log)-1].labPosition
}

func (h *labHanded) entry(index int) labDigest {
	if i := index - h.base.index - 1; i >= 0 && i < len(h.log) {
		return h.log[i]
	}
	return labDigest{}
}

func (s *labStore) startFromDisk() {
	s.hard, s.base, s.offered, s.applied = s.raft.hard, s.kv.truncated, s.kv.applied, s.kv.applied
	for index := s.base.index + 1; index <= s.raft.last.index && s.raft.log[index].index == index; index++ {
		s.log = append(s.log, s.raft.log[index])
	}
	s.raft.touched, s.kv.lastKey, s.compared = nil, "", s.kv.applied
	s.stabledAfter, s.appliedAtStart, s.truncated = labStabled.number(s.node.RaftLog), labApplied.number(s.node.RaftLog), s.kv.truncated.index
}

func (s *labStore) takeReady(ready *raft.Ready) *labFlaw {
	hardBefore, lastBefore, offeredBefore := s.hard, s.last(), s.offered
	if hard := (labHardState{labReadyTerm.number(ready), labReadyVote.number(ready), labReadyCommit.number(ready)}); hard.term > 0 {
		s.hard = hard
	}
	entries := labReadyEntries.entries(ready)
	flaws := [...]*labFlaw{s.takeSnapshot(ready), s.takeEntries(entries), s.checkStabled(), s.takeCommitted(labReadyCommitted.entries(ready))}
	s.hasHadReady, s.readyEntries = true, len(entries)
	s.open = s.open || s.hard != hardBefore || s.last() != lastBefore || s.offered != offeredBefore // an empty Ready needs no Advance
	for _, f := range flaws {
		if f != nil {
			return f
		}
	}
	return nil
}

func (s *labStore) takeSnapshot(ready *raft.Ready) *labFlaw {
	at := labPosition{labReadySnapshot.number(ready), labReadySnapshotTerm.number(ready)}
	switch {
	case at.index <= 0 || at == s.snapshot && at.index != s.snapshotDone:
		return nil
	case at == s.snapshot && s.keptSnapshot:
		return s.takeNeedless(s.missingInLast("Advance"), "gets the snapshot up to entry %d in a second Ready; clear pendingSnapshot", at.index)
	case at.index < s.applied:
		return s.takeNeedless(labWriterOf("pendingSnapshot"), "takes a snapshot up to entry %d, although it has applied entry %d; "+
			"ignore a snapshot that ends at or before the commit index", at.index, s.applied)
	}
	// A Raft may keep the entries after the snapshot. Those that it hands out no second time must stay on the disk.
	var kept []labDigest
	memory := labEntries.entries(s.node.RaftLog)
	for index := at.index + 1; s.isHanded(labEntryAt(memory, index)); index++ {
		kept = append(kept, s.entry(index))
	}
	if s.mayBeKnown = at.index == s.applied; !s.mayBeKnown {
		s.installing, s.installingSince = s.installing+1, runtime.LabNow()
	}
	s.mayReinstall = s.mayReinstall || s.mayBeKnown
	s.base, s.log, s.snapshot, s.hasSnapshot, s.offered, s.applied = at, kept, at, true, at.index, at.index
	s.endIsOpen = true
	tape.Write("snapshot", nil)
	return nil
}

// takeNeedless is for a snapshot that the peer may ignore. If it installs that one, its log and data go back.
func (s *labStore) takeNeedless(blame labBlame, format string, args ...any) *labFlaw {
	s.mayReinstall, s.logIsLost = true, true
	labLeaveOut("the log on the disk of a peer that got an old snapshot in a Ready")
	f := labFlawOf(labHint, blame, format, args...)
	if s.needless == nil {
		s.needless = f
	}
	return f
}

func (s *labStore) isHanded(e *eraftpb.Entry) bool {
	return e != nil && e.Term != 0 && s.entry(int(e.Index)).term == int(e.Term)
}

// sourceOf blames the helper whose result the Ready has passed on, or else Ready itself.
func (s *labStore) sourceOf(helper string, entries int) labBlame {
	if r := s.returns[helper]; r.moment > s.turnBegan && r.result == entries {
		return labBlame{stack: r.stack}
	}
	if helper == "nextEnts" {
		return labFillerOf("committed")
	}
	return labFillerOf("entries")
}

// lacksSnapshot finds a snapshot that the Raft has taken, and that no Ready has had.
func (s *labStore) lacksSnapshot() *labFlaw {
	if s.pending <= max(s.snapshot.index, s.applied) {
		return nil
	}
	return labFlawOf(labHarm, labFillerOf("snapshot"), "has taken a snapshot up to entry %d, but its Ready has no snapshot; pass pendingSnapshot on in Ready", s.pending)
}

func (s *labStore) takeEntries(entries []eraftpb.Entry) *labFlaw {
	for i := range entries {
		e := &entries[i]
		index := int(e.Index)
		if s.base.index == labInitialIndex && index > 0 && index < s.base.index && int(e.Term) > s.base.term {
			return s.entryBeforeStart(e)
		}
		if index <= s.base.index || e.Term == 0 {
			continue
		}
		if last := s.last().index; index > last+1 {
			return s.missingEntry(last+1, len(entries))
		}
		s.log = append(s.log[:index-s.base.index-1], labDigest{labPosition{index, int(e.Term)}, crc32.ChecksumIEEE(e.Data)})
		s.raft.touched, s.endIsOpen = append(s.raft.touched, index), false
	}
	return nil
}

func (s *labStore) entryBeforeStart(e *eraftpb.Entry) *labFlaw {
	blame := labWriterOf("entries")
	if s.logIsLost = true; s.wrongEnd != (labBlame{}) {
		blame = s.wrongEnd.saying("LastIndex must count the storage's snapshot")
	}
	return labFlawOf(labHarm, blame, "gives the index %d to an entry of term %d, but a region's log begins after entry %d", e.Index, e.Term, labInitialIndex)
}

// missingEntry explains why no Ready has had this entry. The log on the disk is then no longer compared.
func (s *labStore) missingEntry(index, entries int) *labFlaw {
	s.logIsLost = true
	if f := s.lacksSnapshot(); f != nil {
		return f
	}
	memory, stabled := labEntries.entries(s.node.RaftLog), s.stabledBefore
	switch {
	case len(memory) > 0 && labEntryAt(memory, index) == nil:
		return labFlawOf(labHarm, labWriterOf("entries"), "has a log up to entry %d, but entry %d is not in its place, and no snapshot covers it", labLastOf(memory), index)
	case stabled < index:
		return labFlawOf(labStored, s.sourceOf("unstableEntries", entries), "needs entry %d on its disk, but no Ready has had it among its Entries", index)
	case stabled == s.stabledAfter && s.entry(index).term != 0:
		return labFlawOf(labStored, labWriterOf("entries").omitting(), "has replaced entry %d, but stabled is still %d, so no Ready saves the new entry; "+
			"lower stabled when you remove entries", index, stabled)
	case stabled == s.stabledAfter && s.endIsOpen && stabled > s.base.index:
		return labFlawOf(labStored, s.missingInLast("handleSnapshot"), "has dropped its log for a snapshot up to entry %d, but stabled is still %d, so no Ready saves entry %d",
			s.base.index, stabled, index)
	}
	return labFlawOf(labStored, labWriterOf("stabled"), "has set stabled to %d, but no Ready has had entry %d, so it is never saved", stabled, index)
}

// checkStabled finds an entry that counts as saved, although no Ready has had it.
func (s *labStore) checkStabled() *labFlaw {
	memory, first := labEntries.entries(s.node.RaftLog), 0
	for index := min(s.stabledBefore, labLastOf(memory)); index > max(s.base.index, s.pending, s.truncated); index-- {
		if e := labEntryAt(memory, index); e == nil || e.Term == 0 || s.isHanded(e) {
			break
		}
		first = index
	}
	if first == 0 {
		return nil
	}
	return s.missingEntry(first, 0)
}

func (s *labStore) takeCommitted(entries []eraftpb.Entry) (f *labFlaw) {
	short := s.short
	if tape.Detailed && max(s.offered, labLastOf(entries), s.appliedBefore) < labCommitted.number(s.node.RaftLog) {
		s.short = s.sourceOf("nextEnts", len(entries))
	} else if len(entries) > 0 {
		s.short = labBlame{}
	}
	if len(entries) == 0 {
		return nil
	}
	first, last := int(entries[0].Index), labLastOf(entries)
	blame := func() labBlame {
		switch {
		case first != s.appliedBefore+1:
			return s.sourceOf("nextEnts", len(entries))
		case first > s.offered && short != labBlame{}:
			return short.omitting()
		case s.hasSnapshot:
			return labWriterOf("pendingSnapshot").omitting()
		case s.appliedBefore == s.appliedAtStart && s.hasOffered:
			return s.missingInLast("Advance")
		}
		return labWriterOf("applied")
	}
	switch committed, skipped := labCommitted.number(s.node.RaftLog), s.firstSkipped(s.offered, first); {
	case committed != tape.Unknown && last > committed:
		f = labFlawOf(labRisk, s.sourceOf("nextEnts", len(entries)), "gets entry %d among the CommittedEntries of a Ready, but has committed only up to entry %d", last, committed)
	case skipped != 0:
		if f = s.lacksSnapshot(); f == nil {
			f = labFlawOf(labHarm, blame(), "never applies entry %d: it has applied up to entry %d, and the next CommittedEntries begin at %d", skipped, s.offered, first)
		}
	case first <= s.applied:
		f = labFlawOf(labHint, blame(), "gets entry %d among the CommittedEntries of a Ready, although it has applied up to entry %d", first, s.applied)
		s.hasRepeated = true
	}
	for i := range entries {
		s.commands[entries[i].Index%labKeptCommands] = entries[i].Data
		s.noteCompaction(entries[i].Data)
	}
	if s.offered, s.hasOffered = last, true; f == nil || f.weight == labHint {
		if gap := s.gapIn(entries); gap != nil {
			return gap
		}
	}
	return f
}

func (s *labStore) gapIn(committed []eraftpb.Entry) *labFlaw {
	reached := int(committed[0].Index)
	for i := range committed {
		index := int(committed[i].Index)
		if skipped := s.firstSkipped(reached, index); skipped != 0 {
			return labFlawOf(labHarm, labWriterOf("entries").omitting(), "never applies entry %d: the CommittedEntries of its Ready jump from entry %d to %d", skipped, reached, index)
		}
		reached = max(reached, index)
	}
	return nil
}

// firstSkipped returns an entry between two others that was never handed out, or 0. An empty entry may be left out.
func (s *labStore) firstSkipped(last, next int) int {
	for index := max(last, s.kv.applied) + 1; index < next; index++ {
		if e := s.entry(index); e.term == 0 || e.data != 0 {
			return index
		}
	}
	return 0
}

// checkWaiting finds work for which HasReady has been false for a second.
func (s *labStore) checkWaiting() *labFlaw {
	log, work := s.node.RaftLog, ""
	switch asked := s.returns["HasReady"]; {
	case s.open || asked.moment < s.turnBegan || asked.result == 1:
	case labSnapshot.number(log) > max(s.snapshot.index, s.applied):
		work = "a snapshot to install"
	case labLastOf(labEntries.entries(log)) > s.last().index:
		work = "entries to save"
	case min(labCommitted.number(log), s.last().index) > max(s.offered, labApplied.number(log)):
		work = "committed entries to apply"
	case len(labOutboxOf(s.node)) > 0:
		work = "messages to send"
	}
	if work == "" {
		s.idleSince = 0
	} else if s.idleSince == 0 {
		s.idleSince = runtime.LabNow()
	} else if runtime.LabNow()-s.idleSince > int64(time.Second) {
		return labFlawOf(labLasting, s.returnOf("HasReady"), "has had %s for a second, but HasReady returns false", work)
	}
	return nil
}

// A labPromise is a reply that Raft allows only after a write: a granted vote, or an accepted append.
// A leader may send its entries while it saves them, and a refusal promises nothing.
type labPromise struct {
	term, vote int
	entry      labPosition
	stack      tape.Stack
}

func (p *labPromise) isKeptBy(hard labHardState) bool {
	return hard.term > p.term || hard.term == p.term && (p.vote == 0 || hard.vote == p.vote)
}

func (s *labStore) hasSaved(e labPosition) bool {
	return e.term == 0 || s.raft.log[e.index].term == e.term && e.index <= s.raft.last.index || e.index <= max(s.kv.applied, s.kv.truncated.index)
}

// LabSends is called before the network gets a message.
func LabSends(envelope *raft_serverpb.RaftMessage) {
	m := envelope.GetMessage()
	if !tape.Recording || m == nil || m.Reject || envelope.RegionId != labRegion ||
		m.MsgType != eraftpb.MessageType_MsgRequestVoteResponse && m.MsgType != eraftpb.MessageType_MsgAppendResponse {
		return
	}
	inTurn := labInTurn(func(s *labStore) {
		// Later messages may have overtaken the reply, before the Ready was made.
		if s.early != nil || m.Term != s.node.Term || s.handler.stopped {
			return
		}
		p := labPromise{term: int(m.Term)}
		if m.MsgType == eraftpb.MessageType_MsgAppendResponse {
			p.entry = s.acknowledged(int(m.Index))
		} else if p.vote = int(m.To); s.node.Vote != m.To {
			return
		}
		if s.hasSaved(p.entry) {
			p.entry = labPosition{}
		}
		if s.promised.term < p.term || p.vote != 0 {
			s.promised = p
		}
		if p.entry.index != 0 || !p.isKeptBy(s.raft.hard) {
			early := p
			early.stack, s.early = tape.Here(), &early
		}
	})
	if !inTurn {
		badger.Watch(func() {
			if len(labRun.working) > 0 && !labRun.hasSplit {
				labLeaveOut("that nothing is sent before it is saved: the messages are not sent in HandleRaftReady")
			}
		})
	}
}

func (s *labStore) acknowledged(index int) labPosition {
	if s.hasSnapshot && index == s.snapshot.index {
		return s.snapshot
	}
	if index > 0 && index == labSnapshot.number(s.node.RaftLog) {
		return labPosition{index, labSnapshotTerm.number(s.node.RaftLog)}
	}
	if e := labEntryAt(labEntries.entries(s.node.RaftLog), index); e != nil {
		return labPosition{index, int(e.Term)}
	}
	return s.entry(index).labPosition
}

// checkSent judges an early reply when its Ready is done. If a Ready has had the promised state and the disk
// still lacks it, the comparison with the disk names the cause.
func (s *labStore) checkSent() *labFlaw {
	if f := s.lacksSnapshot(); f != nil && s.advanced {
		if s.early == nil && labSnapshot.number(s.node.RaftLog) > 0 { // a later Ready may still have it
			return labFlawOf(labLasting, f.blame, "has a pendingSnapshot up to entry %d, but its Ready has no snapshot", s.pending)
		}
		s.logIsLost = true
		return f
	}
	p := s.early
	if p == nil {
		return nil
	}
	s.early = nil
	switch {
	case s.logIsLost || s.flaws[labSavedLog] != "":
	case p.isKeptBy(s.raft.hard) && s.hasSaved(p.entry):
		what, number := "accepts an append of term", p.term
		if p.vote != 0 {
			what = "grants its vote in term"
		} else if p.entry.index != 0 {
			what, number = "acknowledges entry", p.entry.index
		}
		return labFlawOf(labOrder, labBlame{stack: p.stack}, "%s %d before it has saved that; after a crash it would have forgotten its promise. "+
			"Save a Ready before you send its messages", what, number)
	case !s.advanced:
	case !p.isKeptBy(s.hard):
		return labFlawOf(labDormant, labFillerOf("hardstate"), "replies in term %d with Vote %d, but the last HardState of its Readys has term %d and Vote %d; "+
			"a Ready must have the HardState whenever that has changed", p.term, s.node.Vote, s.hard.term, s.hard.vote)
	case p.entry.index > s.base.index && s.entry(p.entry.index).labPosition != p.entry:
		return s.missingEntry(p.entry.index, s.readyEntries)
	}
	return nil
}
`,
	"tinykv/region.go": `//` + `go:build lab && go1.21

package raftstore

// Compares the four places that hold a peer's region: its PeerStorage, its disk, its Raft and the store's storeMeta.

import (
	"reflect"
	"slices"

	tape "MODULE/lab_tape"
)

var (
	labRegionVersion, labRegionPeers = labPath("region.RegionEpoch.ConfVer"), labPath("region.Peers")
	labMetaRegions, labMetaRanges    = labPath("ctx.storeMeta.regions"), labPath("ctx.storeMeta.regionRanges.length")
	labMetaVersion, labPeerID        = labPath("RegionEpoch.ConfVer"), labPath("Id")
)

type labRegionState struct {
	members     labMembers // in PeerStorage, after the last Ready
	keptVersion bool       // it has changed its peers without a new ConfVer
	removed     bool
}

func labLength(v reflect.Value) int {
	if v.Kind() != reflect.Slice {
		return 0
	}
	return v.Len()
}

// readMembers reads the peers only if the region may have changed.
func (s *labStore) readMembers() (changed bool) {
	storage := s.handler.peerStorage
	version := labRegionVersion.number(storage)
	if version == s.members.version && !tape.Detailed && !s.hasSnapshot && s.members.equals(s.kv.members) {
		return false
	}
	now, peers := labMembers{version: version}, labRegionPeers.in(storage)
	for i := 0; i < labLength(peers) && peers.Index(i).Kind() == reflect.Pointer; i++ {
		now.peers = append(now.peers, labPeerID.number(peers.Index(i).Interface()))
	}
	slices.Sort(now.peers)
	changed, s.members = !now.equals(s.members), now
	return changed
}

func (s *labStore) checkRegion() *labFlaw {
	if labRun.leftOut[labSavedRegion] {
		return nil
	}
	before, disk := s.members, s.kv.members
	changed := s.readMembers()
	now := s.members
	if now.version == tape.Unknown || s.installing > 0 || len(now.peers) == 0 && s.snapshot.index == 0 ||
		!changed && !s.hasSnapshot && now.equals(disk) && s.flaws[labSavedRegion] == "" {
		return nil
	}
	setter := s.missingIn().unlessWritten("region")
	if s.hasSnapshot {
		setter = s.missingIn("ApplySnapshot", "SaveReadyState")
	}
	switch {
	case len(now.peers) > 0 && !slices.Contains(now.peers, s.id): // it is about to be destroyed
		return nil
	case disk.version > now.version || len(now.peers) == 0:
		if !s.hasSnapshot {
			setter = s.kv.writerOf(labRegionKey).omitting() // that write is right if only SetRegion is missing
		}
		return labFlawOf(labRisk, setter, "has the peers %v with ConfVer %d on its disk, but the region of its PeerStorage has %v with ConfVer %d",
			disk.peers, disk.version, now.peers, now.version)
	case len(disk.peers) == 0 || s.kv.tombstone:
		return labFlawOf(labStored, s.blameKey(s.kv, labRegionKey, setter), "has no RegionLocalState in the state Normal on its disk, so its store would restart without it")
	case !now.equals(disk) && s.kv.applied >= s.offered:
		return labFlawOf(labStored, s.blameKey(s.kv, labRegionKey, setter), "has the peers %v with ConfVer %d in its region, but %v with ConfVer %d on its disk",
			now.peers, now.version, disk.peers, disk.version)
	case now.version == before.version && (changed && len(before.peers) > 0 || s.keptVersion):
		s.keptVersion = true
		return labFlawOf(labLasting, setter, "changes its region's peers from %v to %v, but ConfVer stays %d", before.peers, now.peers, now.version)
	case !tape.Detailed:
		return nil
	}
	if f := s.checkStoreMeta(setter); f != nil {
		return f
	}
	return s.checkVoters(setter)
}

// checkStoreMeta takes no lock, which is safe only in fake time.
func (s *labStore) checkStoreMeta(setter labBlame) *labFlaw {
	regions, ranges, key := labMetaRegions.in(s.handler), labMetaRanges.in(s.handler), reflect.ValueOf(uint64(labRegion))
	if !tape.Fake || regions.Kind() != reflect.Map || regions.Type().Key() != key.Type() {
		return nil
	}
	if s.hasSnapshot {
		setter = s.missingIn().unlessWritten("storeMeta.regions")
	}
	if region := regions.MapIndex(key); region.Kind() == reflect.Pointer && labIsNot(labMetaVersion.number(region.Interface()), s.members.version) {
		return labFlawOf(labLasting, setter, "has a region with ConfVer %d, but storeMeta.regions still has the old one", s.members.version).thatPanicsIn("checkSnapshot destroyPeer")
	}
	if ranges.CanInt() && ranges.Int() == 0 {
		return labFlawOf(labLasting, setter, "has a region, but storeMeta.regionRanges lacks it").thatPanicsIn("destroyPeer")
	}
	return nil
}

// checkVoters allows a Raft to leave itself out of Prs.
func (s *labStore) checkVoters(setter labBlame) *labFlaw {
	voters := []int{s.id}
	progress, known := labProgressOf(s.node)
	for id := range progress {
		if int(id) != s.id {
			voters = append(voters, int(id))
		}
	}
	if slices.Sort(voters); !known || slices.Equal(voters, s.members.peers) || !s.hasOffered && s.snapshot.index == 0 {
		return nil
	}
	if s.hasSnapshot {
		setter = s.missingInLast("handleSnapshot")
	} else if max(s.returns["addNode"].moment, s.returns["removeNode"].moment) > s.turnBegan {
		setter = s.missingIn("addNode", "removeNode")
	}
	return labFlawOf(labLasting, setter, "has the peers %v in its region, but %v in the Prs of its Raft", s.members.peers, voters)
}

func (s *labStore) checkRemoved() *labFlaw {
	if s.kv.peer != s || s.raft.last.index > 0 { // the store has a new peer already, or the peer is only marked as stopped
		return nil
	}
	if s.kv.applied > 0 {
		return labFlawOf(labRisk, s.kv.flusherOf(labApplyStateKey), "writes its apply state after it was destroyed, so the next peer on its store finds the AppliedIndex %d without a log; "+
			"return as soon as the peer is stopped", s.kv.applied).thatPanicsIn("NewPeerStorage")
	}
	if !s.kv.tombstone && len(s.kv.members.peers) > 0 {
		return labFlawOf(labRisk, s.kv.writerOf(labRegionKey), "overwrites its tombstone after it was destroyed; return as soon as the peer is stopped")
	}
	return nil
}
`,
	"tinykv/results.go": `//` + `go:build lab && go1.21

package raft

// The skeleton's functions defer these calls. So the recorder learns what they return, and at which line.

import (
	"MODULE/proto/pkg/eraftpb"

	tape "MODULE/lab_tape"
)

// LabWatch is set by the package raftstore, if the run is recorded.
var LabWatch interface {
	Ready(*Raft, *Ready)
	Advanced(*Raft)
	// Returned is only for a detailed run. The result is an index, a term, a number of entries, or 1 for true.
	Returned(function string, log *RaftLog, argument, result int, problem error)
}

func labReady(node *RawNode, ready *Ready) {
	if LabWatch != nil {
		LabWatch.Ready(node.Raft, ready)
	}
}

func labAdvanced(node *RawNode) {
	if LabWatch != nil {
		LabWatch.Advanced(node.Raft)
	}
}

func labResult(function string, log *RaftLog, argument, result uint64, problem error) {
	if tape.Detailed && LabWatch != nil {
		LabWatch.Returned(function, log, int(argument), int(result), problem)
	}
}

func labReturns(function string) { labResult(function, nil, 0, 0, nil) }

func labHasReady(has *bool) {
	result := uint64(0)
	if *has {
		result = 1
	}
	labResult("HasReady", nil, 0, result, nil)
}

func labReturnsEntries(function string, entries *[]eraftpb.Entry) {
	labResult(function, nil, 0, uint64(len(*entries)), nil)
}

func labLastIndex(log *RaftLog, index *uint64) { labResult("LastIndex", log, 0, *index, nil) }

func labTerm(log *RaftLog, index uint64, term *uint64, problem *error) {
	labResult("Term", log, index, *term, *problem)
}
`,
	"tinykv/saved.go": `//` + `go:build lab && go1.21

package raftstore

// Compares the log and both states on a peer's disk with what its Readys have handed out. If they differ, the states
// in PeerStorage show whether the value was never set, or never written.

import (
	"MODULE/proto/pkg/raft_cmdpb"

	tape "MODULE/lab_tape"
)

var (
	labLastTerm, labAppliedIndex = labPath("raftState.LastTerm"), labPath("applyState.AppliedIndex")
	labCompactIndex              = labPath("AdminRequest.CompactLog.CompactIndex")
	labSavedTerm, labVoteToSave  = labPath("raftState.HardState.Term"), labPath("raftState.HardState.Vote")
)

type labSaved struct {
	truncated  int        // the highest index that its TruncatedState has had
	compaction labBlame   // what it did with its apply state at that time
	toCompact  int        // the index of the last CompactLog that it has committed
	promised   labPromise // the latest term and vote that it has told another peer
	logIsLost  bool       // the Readys have left out an entry, so nobody knows what the disk should hold
	endIsOpen  bool       // no entries have followed the last snapshot, so older ones after it may stay or go
	mayBeKnown bool       // the last snapshot ends at the applied index, so the peer may ignore it
}

func (s *labStore) checkSavedLog() *labFlaw {
	disk, last := s.raft, s.last()
	if s.logIsLost {
		disk.touched = disk.touched[:0]
		return nil
	}
	// A wrong entry stays in the list, until it is right or no longer needed.
	wrong := 0
	for _, index := range disk.touched {
		if e := s.entry(index); index > s.truncated && e.term != 0 && e != disk.log[index] && (wrong == 0 || index < wrong) {
			wrong = index
		}
	}
	if disk.touched = disk.touched[:0]; wrong != 0 {
		disk.touched = append(disk.touched, wrong)
		return s.wrongEntry(wrong)
	}
	if disk.last == last || last.index <= labInitialIndex || s.endIsOpen && disk.last.index > last.index && disk.log[last.index+1].term != 0 {
		return nil
	}
	storage, has, setter := s.handler.peerStorage, "has saved a log", "Append"
	if s.endIsOpen {
		has, setter = "has applied a snapshot", "ApplySnapshot"
	}
	blame := s.blameKey(disk, labRaftStateKey, s.missingIn("SaveReadyState"))
	if disk.last.index != last.index {
		if labIsNot(labLastIndex.number(storage), last.index) {
			blame = s.missingIn(setter, "SaveReadyState").unlessWritten("raftState.LastIndex")
		}
		return labFlawOf(labStored, blame, "%s up to entry %d, but the LastIndex of its RaftLocalState is %d on the disk", has, last.index, disk.last.index)
	}
	if labIsNot(labLastTerm.number(storage), last.term) {
		blame = s.missingIn(setter, "SaveReadyState").unlessWritten("raftState.LastTerm")
	}
	return labFlawOf(labRisk, blame, "%s up to entry %d of term %d, but the LastTerm of its RaftLocalState is %d on the disk", has, last.index, last.term, disk.last.term)
}

func (s *labStore) wrongEntry(index int) *labFlaw {
	key, found := labLogKey(index), s.raft.log[index]
	blame := s.blameKey(s.raft, key, s.missingIn("Append", "SaveReadyState"))
	if w := s.raft.writes[key]; w != nil && w.deletes && w.goroutine != s.goroutine {
		blame = labBlame{stack: s.returns["ScheduleCompactLog"].stack, remark: "the log was compacted beyond the TruncatedState"}
	}
	if found.term == 0 {
		return labFlawOf(labStored, blame, "has had entry %d in a Ready, but its disk lacks that entry", index)
	}
	return labFlawOf(labStored, blame, "has had entry %d of term %d in a Ready, but its disk has another entry there, with index %d and term %d",
		index, s.entry(index).term, found.index, found.term)
}

// checkSavedVote lets a peer save a term late, as long as no reply has relied on it. The commit index need not be saved at all.
func (s *labStore) checkSavedVote() *labFlaw {
	disk, storage := s.raft.hard, s.handler.peerStorage
	if disk == s.hard {
		return nil
	}
	blame := s.blameKey(s.raft, labRaftStateKey, s.missingIn("SaveReadyState"))
	if labIsNot(labSavedTerm.number(storage), s.hard.term) || labIsNot(labVoteToSave.number(storage), s.hard.vote) {
		blame = s.missingIn("SaveReadyState").unlessWritten("raftState.HardState")
	}
	switch {
	case s.flaws[labSavedLog] != "":
	case !s.promised.isKeptBy(disk) && s.promised.isKeptBy(s.hard):
		return labFlawOf(labDormant, blame, "has had a HardState with term %d and Vote %d in a Ready, but its disk has term %d and Vote %d",
			s.hard.term, s.hard.vote, disk.term, disk.vote).thatPanicsIn("InitialState")
	case disk == labHardState{} && s.kv.applied > 0:
		return labFlawOf(labDormant, blame, "has an empty HardState on its disk; a Ready without a HardState means that nothing has changed").thatPanicsIn("InitialState")
	case disk.commit < min(s.kv.applied, s.hard.commit):
		return labFlawOf(labAtRestart, blame, "has applied entry %d, but the commit index on its disk is %d", s.kv.applied, disk.commit)
	}
	return nil
}

// checkSavedState checks the RaftApplyState. It may be written late, as long as the disk has all entries after it.
func (s *labStore) checkSavedState() *labFlaw {
	disk, storage := s.kv, s.handler.peerStorage
	memory := labPosition{labTruncated.number(storage), labTruncatedTerm.number(storage)}
	if memory.index > s.truncated {
		s.compaction = s.blameKey(disk, labApplyStateKey, labWriterOf("applyState.TruncatedState"))
	}
	s.truncated = max(s.truncated, memory.index, disk.truncated.index)
	if f := s.checkSavedSnapshot(memory); f != nil {
		return f
	}
	at, next := disk.truncated, disk.truncated.index+1
	switch term := s.entry(at.index).term; {
	case s.logIsLost || s.installing > 0:
	case at.index > max(s.offered, disk.mostApplied):
		return labFlawOf(labStored, s.truncator(), "has compacted its log up to entry %d, but has applied only up to entry %d", at.index, disk.applied)
	case term != 0 && term != at.term:
		return labFlawOf(labRisk, s.truncator(), "has term %d in its TruncatedState, but entry %d is of term %d", at.term, at.index, term)
	case next <= s.truncated && s.raft.log[next].term == 0:
		blame := s.compaction
		if memory.index < s.truncated || labRun.appliesInWorker {
			blame = s.truncator().saying("a TruncatedState must never go back")
		}
		return labFlawOf(labStored, blame, "has deleted entry %d, but the TruncatedState on its disk is at %d, so a restart needs that entry", next, at.index)
	case disk.applied > max(s.last().index, s.offered, s.raft.last.index):
		return labFlawOf(labStored, disk.writerOf(labApplyStateKey).unlessWritten("applyState.AppliedIndex"), "has the AppliedIndex %d on its disk, but its log ends at entry %d",
			disk.applied, s.last().index)
	}
	return nil
}

func (s *labStore) truncator() labBlame {
	return s.kv.writerOf(labApplyStateKey).unlessWritten("applyState.TruncatedState")
}

// checkSavedSnapshot lets the states wait for a worker that still installs the data.
func (s *labStore) checkSavedSnapshot(memory labPosition) *labFlaw {
	disk, at := s.kv, s.snapshot
	if at.index == 0 || s.logIsLost || s.mayBeKnown || !s.hasSnapshot && s.flaws[labSavedState] == "" {
		return nil
	}
	lags := func(p labPosition) bool { return p.index < at.index || p.index == at.index && p.term != at.term }
	setter, applied := s.missingIn("ApplySnapshot", "SaveReadyState"), labAppliedIndex.number(s.handler.peerStorage)
	switch {
	case memory.index != tape.Unknown && lags(memory):
		return labFlawOf(labStored, setter.unlessWritten("applyState.TruncatedState"), "has handled the Ready with a snapshot up to entry %d of term %d, "+
			"but its TruncatedState is at entry %d of term %d", at.index, at.term, memory.index, memory.term)
	case s.installing > 0 && applied >= at.index:
	case disk.applied < at.index && applied != tape.Unknown && applied < at.index:
		return labFlawOf(labStored, setter.unlessWritten("applyState.AppliedIndex"), "has applied a snapshot up to entry %d, but its AppliedIndex is %d", at.index, applied)
	case disk.applied < at.index || lags(disk.truncated):
		return labFlawOf(labStored, s.blameKey(disk, labApplyStateKey, setter), "has applied a snapshot up to entry %d, but the RaftApplyState on its disk has "+
			"the AppliedIndex %d and is truncated at %d", at.index, disk.applied, disk.truncated.index)
	}
	return nil
}

func (s *labStore) noteCompaction(data []byte) {
	if !tape.Detailed {
		return
	}
	if request := new(raft_cmdpb.RaftCmdRequest); request.Unmarshal(data) == nil {
		s.toCompact = max(s.toCompact, labCompactIndex.number(request))
	}
}

// checkCompacting finds why a log is never trimmed. The course decides by PeerStorage's AppliedIndex when to do that.
func (s *labStore) checkCompacting() *labFlaw {
	storage := s.handler.peerStorage
	if applied := labAppliedIndex.number(storage); applied != tape.Unknown && applied < s.kv.applied {
		return labFlawOf(labLasting, s.kv.writerOf(labApplyStateKey).omitting(), "has the AppliedIndex %d on its disk, but %d in its PeerStorage", s.kv.applied, applied)
	}
	if s.kv.truncated.index < s.toCompact {
		return labFlawOf(labLasting, s.blameKey(s.kv, labApplyStateKey, s.missingIn()).omitting().unlessWritten("applyState.TruncatedState"),
			"has applied a CompactLog up to entry %d, but the TruncatedState on its disk is at %d", s.toCompact, s.kv.truncated.index)
	}
	return nil
}
`,
	"tinykv/store.go": `//` + `go:build lab && go1.21

package raftstore

// Records a peer after each message and each Ready. It reads only fields that the course's skeleton
// declares, and calls nothing that the student has written.

import (
	"runtime"
	"slices"
	"strconv"
	"strings"

	"MODULE/kv/raftstore/message"
	"MODULE/proto/pkg/eraftpb"
	"MODULE/proto/pkg/raft_cmdpb"
	"MODULE/proto/pkg/raft_serverpb"
	"MODULE/raft"

	tape "MODULE/lab_tape"
)

var (
	labCommitted, labApplied, labEntries = labPath("committed"), labPath("applied"), labPath("entries")
	labSnapshot, labSnapshotTerm         = labPath("pendingSnapshot.Metadata.Index"), labPath("pendingSnapshot.Metadata.Term")
	labTruncated, labTruncatedTerm       = labPath("applyState.TruncatedState.Index"), labPath("applyState.TruncatedState.Term")
	labLastIndex                         = labPath("raftState.LastIndex")
)

// The launcher's type peerState reads these.
const labPeerFields = "peer store term vote role committed applied snapshot snapshotTerm truncated truncatedTerm lastIndex"

// What the records so far say about one life of a peer.
type labPeer struct {
	numbers [12]int
	voters  []int
	base    int
	terms   []uint64 // of the entries after base
}

var labPeers map[*raft.Raft]*labPeer

// labLabels spares the followers the decoding of the latest entries.
var labLabels [256]struct {
	index, term uint64
	size        int
	label       string
}

func labKnownLabel(e *eraftpb.Entry) string {
	known := &labLabels[e.Index%uint64(len(labLabels))]
	if known.label == "" || known.index != e.Index || known.term != e.Term || known.size != len(e.Data) {
		known.index, known.term, known.size, known.label = e.Index, e.Term, len(e.Data), labLabel(e)
	}
	return known.label
}

func labLabel(e *eraftpb.Entry) string {
	var command raft_cmdpb.RaftCmdRequest
	switch {
	case e.EntryType != 0:
		return "conf-change"
	case len(e.Data) == 0:
		return "noop"
	case command.Unmarshal(e.Data) != nil:
		return "data"
	case len(command.Requests) == 0:
		return "admin"
	}
	return strings.ToLower(command.Requests[0].CmdType.String())
}

// newEntries returns the index from which the log differs from the records, and the entries from there on.
// The index is 0 if nothing has changed. Entries up to ` + "`" + `floor` + "`" + ` may be placeholders.
func (p *labPeer) newEntries(log *raft.RaftLog, floor int) (from int, changed []tape.Entry) {
	entries := labEntries.entries(log)
	if len(entries) == 0 {
		return 0, nil
	}
	last := int(entries[len(entries)-1].Index)
	at := func(index int) *eraftpb.Entry { return &entries[len(entries)-1-(last-index)] }
	known := func(index int) bool { return index <= p.base+len(p.terms) && p.terms[index-p.base-1] == at(index).Term }
	lowest := max(last-len(entries), floor, p.base) + 1
	for from = last + 1; from > lowest && !known(from-1) && int(at(from-1).Index) == from-1; {
		from--
	}
	if last < lowest || from > last && last >= p.base+len(p.terms) {
		return 0, nil
	}
	if from > p.base+len(p.terms)+1 {
		p.base, p.terms = from-1, nil
	}
	p.terms = p.terms[:from-p.base-1]
	for index := from; index <= last; index++ {
		p.terms = append(p.terms, at(index).Term)
		changed = append(changed, tape.Entry{Term: int(at(index).Term), Index: index, Command: labKnownLabel(at(index))})
	}
	return from, changed
}

// labProgressOf returns false if the student has given Prs another type.
func labProgressOf(r *raft.Raft) (map[uint64]*raft.Progress, bool) {
	progress, known := any(r.Prs).(map[uint64]*raft.Progress)
	return progress, known
}

// labRole returns 0 to 2, from follower to leader. Some solutions add a role for pre-votes, which counts as follower.
func labRole(r *raft.Raft) int {
	return slices.Index([]raft.StateType{raft.StateCandidate, raft.StateLeader}, r.State) + 1
}

// labLook writes a record of this kind if the peer has changed. The kind "start" is for its first record alone.
func labLook(kind string, d *peerMsgHandler, always bool) {
	tape.Write(kind, func(out *tape.Record) bool {
		r := d.RaftGroup.Raft
		p := labPeers[r]
		if (p == nil) != (kind == "start") {
			return false
		}
		log, disk := r.RaftLog, d.peerStorage
		snapshot, truncated := labSnapshot.number(log), labTruncated.number(disk)
		if labPeers == nil {
			labPeers = map[*raft.Raft]*labPeer{}
		}
		if p == nil {
			p = &labPeer{base: max(0, truncated)}
			labPeers[r] = p
		}
		if snapshot > p.base {
			p.base, p.terms = snapshot, nil
		}
		now := [...]int{int(d.Meta.Id), int(d.Meta.StoreId), int(r.Term), int(r.Vote), labRole(r), labCommitted.number(log), labApplied.number(log),
			snapshot, labSnapshotTerm.number(log), truncated, labTruncatedTerm.number(disk), labLastIndex.number(disk)}
		out.Fields(labPeerFields, now[:]...)
		from, entries := p.newEntries(log, truncated)
		changed := always || from > 0 || now != p.numbers
		if p.numbers = now; from > 0 {
			out.Number("kept", from)
			out.Entries(entries)
		}
		if progress, _ := labProgressOf(r); len(progress) != len(p.voters) || slices.ContainsFunc(p.voters, func(id int) bool { return progress[uint64(id)] == nil }) {
			p.voters, changed = p.voters[:0], true
			for id := range progress {
				p.voters = append(p.voters, int(id))
			}
			slices.Sort(p.voters)
			out.List("list", p.voters)
		}
		if kind == "start" && labEntries.in(log).IsValid() {
			out.Word("log", "entries")
		}
		return changed
	})
}

// LabMessage records a message of the first region. A brief record has only those about votes.
func LabMessage(kind string, envelope *raft_serverpb.RaftMessage) {
	m := envelope.GetMessage() // nil in the notice to a removed peer
	if !tape.Recording || m == nil || envelope.RegionId != labRegion {
		return
	}
	if !tape.Detailed && m.MsgType != eraftpb.MessageType_MsgRequestVote && m.MsgType != eraftpb.MessageType_MsgRequestVoteResponse {
		return
	}
	tape.Write(kind, func(r *tape.Record) bool {
		index, term, reject := m.Index, m.LogTerm, 0
		if about := m.GetSnapshot().GetMetadata(); m.MsgType == eraftpb.MessageType_MsgSnapshot {
			index, term = about.GetIndex(), about.GetTerm()
		}
		if m.Reject {
			reject = 1
		}
		r.Word("method", m.MsgType.String())
		r.Fields("from to term index logTerm commit reject count", int(envelope.GetFromPeer().GetId()), int(envelope.GetToPeer().GetId()), int(m.Term),
			int(index), int(term), int(m.Commit), reject, len(m.Entries))
		return true
	})
}

// Only this region is recorded. After a split it keeps the lower keys.
const labRegion = 1

// Since when each goroutine has been busy with one message or Ready, and for which peer.
var labBusy map[uint64][2]int64

// labHandles is called before a peer handles a message, or without one a Ready. Its result is called afterwards.
func labHandles(d *peerMsgHandler, msg *message.Msg) func() {
	if !tape.Recording || d.regionId != labRegion || d.stopped {
		return func() {}
	}
	if !tape.Fake || labPeers[d.RaftGroup.Raft] == nil {
		labLook("start", d, true)
	}
	labBeforeTurn(d, msg == nil)
	kind, proposes := "ready", false
	if msg != nil {
		kind = "state"
		switch data := msg.Data.(type) {
		case *raft_serverpb.RaftMessage:
			LabMessage("arrival", data)
		case *message.MsgRaftCmd:
			proposes = true
			message.LabProposes(data.Callback, data.Request)
		}
	}
	labSetBusy([2]int64{runtime.LabNow(), int64(d.Meta.Id)})
	return func() {
		labSetBusy([2]int64{})
		labAfterTurn()
		if labLook(kind, d, proposes); d.stopped {
			tape.Write("removed", func(r *tape.Record) bool {
				r.Number("id", int(d.Meta.Id))
				return true
			})
		}
	}
}

func labSetBusy(since [2]int64) {
	if !tape.Detailed {
		return
	}
	tape.Write("", func(*tape.Record) bool {
		if labBusy == nil {
			labBusy = map[uint64][2]int64{}
		}
		labBusy[runtime.LabGoroutine()] = since
		return false
	})
}

// LabStuck records the goroutine that has been busy for the longest time, if that is more than ` + "`" + `least` + "`" + ` nanoseconds.
func LabStuck(least int64) {
	tape.Write("stuck", func(r *tape.Record) bool {
		var first uint64
		for id, since := range labBusy {
			if since[0] != 0 && (first == 0 || since[0] < labBusy[first][0]) {
				first = id
			}
		}
		waits := runtime.LabNow() - labBusy[first][0]
		if first == 0 || waits < least {
			return false
		}
		r.Number("id", int(first))
		r.Step(tape.StepOf(first))
		r.Number("count", int(waits))
		r.Word("server", strconv.FormatInt(labBusy[first][1], 10))
		r.Text("text", tape.Stacks(true))
		return true
	})
}
`,
	"tinykv/turns.go": `//` + `go:build lab && go1.21

package raftstore

// Records each turn of a peer: one message, tick, request or Ready. The launcher's tiny_turns.go reads this.

import (
	"reflect"
	"runtime"
	"slices"
	"strings"
	"time"
	"unsafe"

	"MODULE/kv/raftstore/message"
	"MODULE/proto/pkg/eraftpb"
	"MODULE/proto/pkg/raft_serverpb"
	"MODULE/raft"

	tape "MODULE/lab_tape"
)

// labOffsetInRaft returns -1 unless Raft has a field of this type. An empty name stands for any.
func labOffsetInRaft(name string, like any) int {
	t := reflect.TypeOf((*raft.Raft)(nil)).Elem()
	for i := 0; i < t.NumField(); i++ {
		if field := t.Field(i); (name == "" || field.Name == name) && field.Type == reflect.TypeOf(like) {
			return int(field.Offset)
		}
	}
	return -1
}

var (
	labTimerOffset  = labOffsetInRaft("electionElapsed", 0)
	labOutboxOffset = labOffsetInRaft("", []eraftpb.Message{})
)

func labOutboxOf(r *raft.Raft) []eraftpb.Message {
	if labOutboxOffset < 0 {
		return nil
	}
	return *(*[]eraftpb.Message)(unsafe.Add(unsafe.Pointer(r), labOutboxOffset))
}

// labAppendProgress appends each peer's id, Match and Next, in the order of the ids.
func labAppendProgress(list []int, r *raft.Raft) []int {
	start := len(list)
	all, _ := labProgressOf(r)
	runtime.LabUnseen(func() {
		for id, progress := range all {
			at := start
			for at < len(list) && list[at] < int(id) {
				at += 3
			}
			if progress != nil {
				list = slices.Insert(list, at, int(id), int(progress.Match), int(progress.Next))
			}
		}
	})
	return list
}

// A labGlance is what even a brief run reads before and after a turn.
type labGlance struct{ term, role, timer, match, outbox int }

func labGlanceAt(r *raft.Raft, m *eraftpb.Message) labGlance {
	g := labGlance{int(r.Term), labRole(r), 0, tape.Unknown, len(labOutboxOf(r))}
	if labTimerOffset >= 0 {
		g.timer = *(*int)(unsafe.Add(unsafe.Pointer(r), labTimerOffset))
	}
	if m != nil && r.State == raft.StateLeader {
		all, _ := labProgressOf(r)
		if progress := all[m.From]; progress != nil {
			g.match = int(progress.Match)
		}
	}
	return g
}

// labLetterOf returns the numbers of the launcher's type letter.
func labLetterOf(m *eraftpb.Message) []int {
	index, term, reject := m.Index, m.LogTerm, 0
	if about := m.GetSnapshot().GetMetadata(); m.MsgType == eraftpb.MessageType_MsgSnapshot {
		index, term = about.GetIndex(), about.GetTerm()
	}
	if m.Reject {
		reject = 1
	}
	return []int{int(m.From), int(m.To), int(m.Term), int(index), int(term), int(m.Commit), reject, len(m.Entries)}
}

// A labWatch follows the memory of one life of a peer, in a detailed run.
type labWatch struct {
	tape.Trail
	made        *tape.Trail
	d           *peerMsgHandler
	values, now []int // the numbers of labValueNames, and then those of labAppendProgress
	outbox      int
	records     int // in this turn

	period  int64
	repeats map[[10]int]int // in this period: how often each message has come
	hasNews bool            // since the last Ready, some turn was no repetition
}

var (
	labWatches    map[*raft.RawNode]*labWatch
	labValueNames labNames
	labReadValues labReader
)

func labWatchOf(node *raft.RawNode) (w *labWatch) {
	tape.Write("", func(*tape.Record) bool {
		if labWatches == nil {
			labWatches = map[*raft.RawNode]*labWatch{}
			labReadValues = labValueNames.readerOf(reflect.TypeOf((*peerMsgHandler)(nil)).Elem(), "", nil)
		}
		if w = labWatches[node]; w == nil {
			w = new(labWatch)
			labWatches[node], w.Wrote = w, w.compare
		}
		return false
	})
	return w
}

func init() {
	raft.LabMade = func(node *raft.RawNode, trail *tape.Trail) {
		if w := labWatchOf(node); w.made == nil {
			w.made = trail
		}
	}
}

// This site stands for code that is not followed.
const labNoSite = -1

// compare records the values that a statement has changed, and the messages that it has built.
func (w *labWatch) compare(site int) {
	const mostRecords = 20000 // an endless loop must not fill the disk
	r, fixed := w.d.RaftGroup.Raft, len(labValueNames)
	if w.records > mostRecords && site != labNoSite {
		return
	}
	if w.now = labAppendProgress(labReadValues(unsafe.Pointer(w.d), w.now[:0]), r); slices.Equal(w.now, w.values) {
		return
	}
	var changes []int
	for i, value := range w.now[:fixed] {
		if w.values == nil || value != w.values[i] {
			changes = append(changes, i, value)
		}
	}
	pairs := len(changes) / 2
	if w.values == nil || !slices.Equal(w.now[fixed:], w.values[fixed:]) {
		changes = append(changes, w.now[fixed:]...)
	}
	stack, outbox := tape.Here(), labOutboxOf(r)
	tape.Write("wrote", func(out *tape.Record) bool {
		out.Number("id", site)
		out.Number("kept", pairs)
		out.List("list", changes)
		if w.values == nil {
			out.Fields(strings.Join(labValueNames, " "), w.now[:fixed]...)
		}
		if site != labNoSite {
			out.Stack(stack)
			out.Trail(&w.Trail)
		} else if w.values == nil && w.made != nil {
			out.Trail(w.made)
		}
		return true
	})
	for i := w.outbox; i < len(outbox) && site != labNoSite; i++ {
		labRecordBuilt(&outbox[i])
	}
	w.values, w.now, w.outbox, w.records = w.now, w.values, len(outbox), w.records+1
}

// isRepetition reports whether a turn need not be followed. Two peers may exchange the same request and refusal millions of times.
func (w *labWatch) isRepetition(m *eraftpb.Message, isReady bool) (repeated bool) {
	const period, mostRepeats = int64(250 * time.Millisecond), 50
	if isReady {
		repeated, w.hasNews = !w.hasNews && w.values != nil, false
		return repeated
	}
	if m != nil {
		key := [10]int{int(m.MsgType)}
		copy(key[2:], labLetterOf(m))
		if all, _ := labProgressOf(w.d.RaftGroup.Raft); all[m.From] != nil {
			key[1] = int(all[m.From].Next)
		}
		runtime.LabUnseen(func() {
			if now := runtime.LabNow() / period; now != w.period || w.repeats == nil {
				w.period, w.repeats = now, map[[10]int]int{}
			}
			w.repeats[key]++
		})
		repeated = w.repeats[key] > mostRepeats
	}
	w.hasNews = w.hasNews || !repeated
	return repeated
}

func labRecordBuilt(m *eraftpb.Message) {
	tape.Write("built", func(out *tape.Record) bool {
		out.Word("method", m.MsgType.String())
		out.List("list", labLetterOf(m))
		if count := len(m.Entries); count > 0 && !reflect.ValueOf(m.Entries[0]).IsZero() && !reflect.ValueOf(m.Entries[count-1]).IsZero() {
			first, last := m.Entries[0], m.Entries[count-1]
			out.Entries([]tape.Entry{{Term: int(first.Term), Index: int(first.Index)}, {Term: int(last.Term), Index: int(last.Index)}})
		}
		return true
	})
}

type labTurn struct {
	d      *peerMsgHandler // nil if the turn is not recorded
	work   string
	m      *eraftpb.Message
	before labGlance
	watch  *labWatch
}

// labTurnBegins takes no message for a Ready.
func labTurnBegins(d *peerMsgHandler, msg *message.Msg) (t labTurn) {
	if !tape.Recording || d.regionId != labRegion || d.stopped {
		return t
	}
	if t.d, t.work = d, "ready"; msg != nil {
		switch data := msg.Data.(type) {
		case *raft_serverpb.RaftMessage:
			t.work, t.m = "other", data.GetMessage()
		case *message.MsgRaftCmd:
			t.work = "request"
		case nil:
			t.work = "tick"
		default:
			t.work = "other"
		}
	}
	if t.before = labGlanceAt(d.RaftGroup.Raft, t.m); tape.Detailed {
		t.watch = labWatchOf(d.RaftGroup)
		if t.watch.d, t.watch.records = d, 0; t.watch.isRepetition(t.m, msg == nil) {
			return labTurn{}
		}
		t.recordBegin()
		t.watch.compare(labNoSite)
		t.watch.Open()
	}
	return t
}

func (t *labTurn) recordBegin() {
	tape.Write("turn", func(out *tape.Record) bool {
		if out.Number("id", int(t.d.Meta.Id)); t.m == nil {
			out.Word("method", t.work)
		} else {
			out.Word("method", t.m.MsgType.String())
			out.List("list", labLetterOf(t.m))
		}
		return true
	})
}

// isNotable reports whether a rule may need the turn. Most turns only replicate entries, and a brief record leaves those out.
func (t *labTurn) isNotable(after labGlance) bool {
	m, before := t.m, t.before
	switch {
	case after.term != before.term || after.role != before.role:
		return true
	case m == nil:
		return false
	case int(m.Term) != before.term || m.MsgType == eraftpb.MessageType_MsgRequestVote || m.MsgType == eraftpb.MessageType_MsgRequestVoteResponse:
		return true
	case t.d.RaftGroup.Raft.State == raft.StateLeader:
		return after.match > before.match && (m.Reject || after.match != int(m.Index) || m.MsgType != eraftpb.MessageType_MsgAppendResponse)
	}
	return before.timer != 0 && (after.timer != before.timer || len(m.Entries) == 0)
}

// labTurnEnds takes the result of labHandles, which records the peer's new state.
func labTurnEnds(handled func(), t labTurn) {
	if t.watch != nil {
		t.watch.Close()
		t.watch.compare(labNoSite)
	}
	if handled(); t.d == nil {
		return
	}
	r := t.d.RaftGroup.Raft
	after, notable := labGlanceAt(r, t.m), 0
	if t.isNotable(after) {
		notable = 1
	}
	if t.watch == nil && notable == 0 {
		return
	} else if t.watch == nil {
		t.recordBegin()
	}
	tape.Write("turned", func(out *tape.Record) bool {
		out.Fields("notable term role timer match newTimer newMatch", notable, t.before.term, t.before.role, t.before.timer, t.before.match, after.timer, after.match)
		var list []int
		for i, outbox := t.before.outbox, labOutboxOf(r); t.m != nil && i < len(outbox) && list == nil; i++ {
			if name := outbox[i].MsgType.String(); outbox[i].To == t.m.From && strings.HasSuffix(name, "Response") {
				out.Word("method", name)
				list = labLetterOf(&outbox[i])
			}
		}
		if out.Number("kept", len(list)); after.role != t.before.role {
			list = labAppendProgress(list, r)
		}
		if out.List("list", list); t.watch != nil {
			out.Trail(&t.watch.Trail)
		}
		return true
	})
}
`,
	"tinykv/values.go": `//` + `go:build lab && go1.21

package raftstore

// Reads all numbers of a peer's memory, the student's own fields included. A detailed run compares them
// after each statement, so it finds the writer of a value however that statement is spelled.

import (
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"MODULE/proto/pkg/eraftpb"

	tape "MODULE/lab_tape"
)

// A labReader appends the numbers of the value at an address. Behind a nil pointer they are unknown.
type labReader func(at unsafe.Pointer, values []int) []int

func labNumberReader(read func(unsafe.Pointer) int) labReader {
	return func(at unsafe.Pointer, values []int) []int {
		if at == nil {
			return append(values, tape.Unknown)
		}
		return append(values, read(at))
	}
}

func labReadEnds(at unsafe.Pointer, values []int) []int {
	if at == nil || len(*(*[]eraftpb.Entry)(at)) == 0 {
		return append(values, 0, tape.Unknown, tape.Unknown, tape.Unknown)
	}
	entries := *(*[]eraftpb.Entry)(at)
	last := &entries[len(entries)-1]
	return append(values, len(entries), int(entries[0].Index), int(last.Index), int(last.Term))
}

// labNames collects the paths of the numbers, such as "applyState.TruncatedState.Index".
type labNames []string

// readerOf returns nil for a type without numbers. A slice or a map counts as its length.
func (n *labNames) readerOf(t reflect.Type, path string, outer []reflect.Type) labReader {
	var read func(unsafe.Pointer) int
	switch t.Kind() {
	case reflect.Int, reflect.Uint, reflect.Int64, reflect.Uint64:
		read = func(at unsafe.Pointer) int { return *(*int)(at) }
	case reflect.Int32, reflect.Uint32:
		read = func(at unsafe.Pointer) int { return int(*(*int32)(at)) }
	case reflect.Bool, reflect.Int8, reflect.Uint8:
		read = func(at unsafe.Pointer) int { return int(*(*uint8)(at)) }
	case reflect.Map:
		read, path = func(at unsafe.Pointer) int { return len(*(*map[int]int)(at)) }, path+".len"
	case reflect.Slice:
		if t.Elem() == reflect.TypeOf(eraftpb.Entry{}) {
			*n = append(*n, path+".len", path+".first", path+".last", path+".endTerm")
			return labReadEnds
		}
		read, path = func(at unsafe.Pointer) int { return len(*(*[]struct{})(at)) }, path+".len"
	case reflect.Pointer:
		return labThroughPointer(n.readerOf(t.Elem(), path, outer))
	case reflect.Struct:
		return n.readerOfFields(t, path, outer)
	default:
		return nil
	}
	*n = append(*n, path)
	return labNumberReader(read)
}

func labThroughPointer(inner labReader) labReader {
	if inner == nil {
		return nil
	}
	return func(at unsafe.Pointer, values []int) []int {
		if at != nil {
			at = *(*unsafe.Pointer)(at)
		}
		return inner(at, values)
	}
}

// These fields only lead to the values, so they are no part of a path.
var labHolders = []string{"peer", "RaftGroup", "Raft", "RaftLog", "peerStorage"}

// labIsWatched leaves out what other goroutines change, such as the engines.
func labIsWatched(owner reflect.Type, path, field string) bool {
	switch home := owner.PkgPath(); {
	case strings.HasPrefix(field, "XXX_"):
		return false
	case path == "raftState" || path == "applyState":
		return true
	case home == "MODULE/kv/raftstore":
		return slices.Contains(labHolders, field) || slices.Contains([]string{"proposals", "raftState", "applyState", "region"}, field)
	default:
		return home == "" || home == "MODULE/raft" || strings.Contains(home, "/proto/")
	}
}

func (n *labNames) readerOfFields(t reflect.Type, path string, outer []reflect.Type) labReader {
	var readers []labReader
	var offsets []uintptr
	for i := 0; i < t.NumField() && !slices.Contains(outer, t); i++ {
		field, inner := t.Field(i), path
		if !labIsWatched(t, path, field.Name) {
			continue
		}
		if !slices.Contains(labHolders, field.Name) {
			inner = strings.TrimPrefix(path+"."+field.Name, ".")
		}
		if t.Name() == "RawNode" && inner != path { // it may repeat the names of Raft's fields
			inner = "RawNode." + inner
		}
		if read := n.readerOf(field.Type, inner, append(slices.Clip(outer), t)); read != nil {
			readers, offsets = append(readers, read), append(offsets, field.Offset)
		}
	}
	if readers == nil {
		return nil
	}
	return func(at unsafe.Pointer, values []int) []int {
		for i, read := range readers {
			if at == nil {
				values = read(nil, values)
			} else {
				values = read(unsafe.Add(at, offsets[i]), values)
			}
		}
		return values
	}
}
`,
	"tinykv/watcher.go": `//` + `go:build lab && go1.21

package raftstore

// Runs the comparisons at the right moments of a peer's turns. A turn handles one message, or one Ready.
// All of this state belongs to the lock of badger.Watch.

import (
	"runtime"

	"MODULE/kv/raftstore/message"
	"MODULE/raft"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

var labRun struct {
	stores  map[*raft.Raft]*labStore // nil if its disks cannot be found
	working map[uint64]*labStore     // by goroutine: the peer of its latest turn
	disks   map[*badger.DB]*labDisk
	staged  map[labStagedKey]*labWrite
	made    map[string]tape.Stack // the latest returns outside a turn, such as that of newRaft
	moment  int

	samples [1024]labSample

	appliesInWorker, writesApart, stateLags, dataDiffer, hasSplit bool

	leftOut [labChecks]bool
	said    map[string]bool
}

// labNextMoment orders writes, returns and turns.
func labNextMoment() int {
	labRun.moment++
	return labRun.moment
}

// A labStore is what the comparisons know about one life of a peer.
type labStore struct {
	id       int
	handler  *peerMsgHandler
	node     *raft.Raft
	raft, kv *labDisk
	flaws    [labChecks]string

	goroutine       uint64
	inTurn, inReady bool
	turnBegan       int
	returns         map[string]labReturn

	labHanded
	labLogState
	labSaved
	labDataState
	labRegionState
}

type labWatcher struct{}

func init() {
	if !tape.Recording {
		return
	}
	badger.Watch(func() {
		r := &labRun
		r.stores, r.working, r.disks = map[*raft.Raft]*labStore{}, map[uint64]*labStore{}, map[*badger.DB]*labDisk{}
		r.staged, r.made, r.said = map[labStagedKey]*labWrite{}, map[string]tape.Stack{}, map[string]bool{}
	})
	badger.Watcher, raft.LabWatch, message.LabAnswered = labWatcher{}, labWatcher{}, labAnswered
}

var labRaftEngine, labKvEngine = labPath("Engines.Raft"), labPath("Engines.Kv")

func labNewStore(d *peerMsgHandler) *labStore {
	if _, known := labProgressOf(d.RaftGroup.Raft); !known {
		labLeaveOut("members and majorities: Prs has another type than in the skeleton")
	}
	raftDB, _ := labRaftEngine.value(d.peerStorage).(*badger.DB)
	kvDB, _ := labKvEngine.value(d.peerStorage).(*badger.DB)
	if raftDB == nil || kvDB == nil {
		labLeaveOut("what the peers store: PeerStorage lacks the skeleton's field Engines")
		return nil
	}
	if !raft.LabSeesReadys || !labReadyEntries.existsIn((*raft.Ready)(nil)) || !labReadyCommitted.existsIn((*raft.Ready)(nil)) ||
		!labReadySnapshot.existsIn((*raft.Ready)(nil)) || !labReadyTerm.existsIn((*raft.Ready)(nil)) {
		labLeaveOut("what the peers store: the type Ready, or RawNode's Ready or Advance, differs from the skeleton's")
		return nil
	}
	if !labRegionVersion.existsIn(d.peerStorage) || !labLastIndex.existsIn(d.peerStorage) || !labAppliedIndex.existsIn(d.peerStorage) {
		labLeaveOut("some states in memory: PeerStorage lacks one of the skeleton's fields region, raftState and applyState")
	}
	s := &labStore{id: int(d.Meta.Id), handler: d, node: d.RaftGroup.Raft, raft: labDiskOf(raftDB), kv: labDiskOf(kvDB), returns: map[string]labReturn{}}
	s.raft.peer, s.kv.peer = s, s
	s.startFromDisk()
	s.report(labLoading, s.checkLoaded())
	return s
}

func labBeforeTurn(d *peerMsgHandler, isReady bool) {
	badger.Watch(func() {
		if labRun.hasSplit {
			return
		}
		s, known := labRun.stores[d.RaftGroup.Raft]
		if !known {
			s = labNewStore(d)
			labRun.stores[d.RaftGroup.Raft] = s
		}
		if s == nil {
			return
		}
		if id := runtime.LabGoroutine(); id != s.goroutine {
			s.goroutine, labRun.working[id] = id, s
		}
		s.handler, s.inTurn, s.inReady, s.turnBegan = d, true, isReady, labNextMoment()
		if isReady || tape.Detailed {
			s.rememberLog()
		}
	})
}

// labInTurn calls ` + "`" + `look` + "`" + ` if this goroutine is in a turn of a peer that is checked.
func labInTurn(look func(*labStore)) (called bool) {
	badger.Watch(func() {
		if s := labRun.working[runtime.LabGoroutine()]; s != nil && s.inTurn && !labRun.hasSplit {
			look(s)
			called = true
		}
	})
	return called
}

func labAfterTurn() {
	labInTurn(func(s *labStore) {
		if s.inTurn = false; s.handler.stopped {
			s.removed = true
			s.report(labRemoval, s.checkRemoved())
			return
		}
		if tape.Detailed {
			s.report(labAnswering, nil)
			s.report(labAnsweredWrite, s.checkAnswers())
		}
		if s.inReady {
			s.afterReady()
		}
	})
}

func (s *labStore) afterReady() {
	if tape.Detailed {
		s.report(labWaiting, s.checkWaiting())
	}
	if s.open {
		const mostTurns = 100
		if s.openTurns++; s.openTurns == mostTurns {
			labLeaveOut("what a peer stores: it ends its turns with a Ready that is not passed to Advance")
		}
		return // until it calls Advance, the peer may still be saving
	}
	if s.openTurns = 0; s.advanced {
		s.report(labSavedState, s.checkSavedState())
		s.report(labSavedLog, s.checkSavedLog())
		s.report(labSavedVote, s.checkSavedVote())
		s.report(labSavedRegion, s.checkRegion())
		s.report(labCompacting, s.checkCompacting())
	}
	if s.advanced || s.early != nil {
		s.report(labSending, s.checkSent())
	}
	s.compareData()
	s.advanced, s.hasSnapshot = false, false
	s.stabledAfter, s.keptSnapshot = labStabled.number(s.node.RaftLog), labSnapshot.number(s.node.RaftLog) > 0
}

func (labWatcher) Ready(node *raft.Raft, ready *raft.Ready) {
	labInTurn(func(s *labStore) {
		if node == s.node {
			if !s.inReady { // the peer takes a Ready right after a message
				s.inReady = true
				s.rememberLog()
			}
			s.report(labHandingOut, s.takeReady(ready))
		}
	})
}

func (labWatcher) Advanced(node *raft.Raft) {
	badger.Watch(func() {
		if s := labRun.stores[node]; s != nil && s.hasHadReady {
			if s.noteReturn("Advance", 0); s.offered > s.applied {
				s.report(labResults, nil)
			}
			s.open, s.advanced, s.applied = false, true, s.offered
			s.snapshotDone = s.snapshot.index
		} else if s != nil && !labRun.hasSplit {
			labLeaveOut("what the peers store: their Readys are not taken in HandleRaftReady", labResults, labWaiting, labSameData)
		}
	})
}

func (labWatcher) Returned(function string, log *raft.RaftLog, argument, result int, problem error) {
	badger.Watch(func() {
		switch s := labRun.working[runtime.LabGoroutine()]; {
		case labRun.hasSplit:
		case s == nil || !s.inTurn:
			labRun.made[function] = tape.Here()
		case log == nil:
			s.noteReturn(function, result)
		case log == s.node.RaftLog:
			if f := s.checkResult(function, argument, result, problem); f != nil {
				s.report(labResults, f)
			}
		}
	})
}

// labReturns is deferred by the skeleton's functions of this package.
func labReturns(function string) {
	if tape.Detailed {
		labWatcher{}.Returned(function, nil, 0, 0, nil)
	}
}

func (s *labStore) noteReturn(function string, result int) {
	if tape.Detailed {
		s.returns[function] = labReturn{tape.Here(), labNextMoment(), result}
	}
}
`,
	"y/y.go": `//` + `go:build lab && go1.21

// Package y has the few helpers that TinyKV takes from badger.
package y

import "fmt"

type ValueStruct struct{ Value []byte }

func SafeCopy(to, from []byte) []byte { return append(to[:0], from...) }
func Assert(holds bool)               { AssertTruef(holds, "an assertion fails") }
func AssertTrue(holds bool)           { Assert(holds) }

func AssertTruef(holds bool, text string, values ...any) {
	if !holds {
		panic(fmt.Sprintf(text, values...))
	}
}
`,
	"../names.go": `package main

// Reads requests and replies by the names of their fields. The core in inside/core uses this file, too.

import (
	"regexp"
	"sort"
	"strings"
)

// unknown stands for any number that the run does not reveal. It is never taken for 0.
const unknown = -1 << 40

// plain returns the last part of a path, in lower case and without underscores.
func plain(path string) string {
	return strings.ToLower(strings.ReplaceAll(path[strings.LastIndex(path, ".")+1:], "_", ""))
}

// A shape names the numbers of one struct by their paths, such as "log.firstIndex". That of a bool ends in "?".
type shape struct {
	paths   []string
	place   map[string]int
	matches map[*regexp.Regexp][]string
}

// newShape takes paths with spaces in between.
func newShape(paths string) *shape {
	s := &shape{strings.Fields(paths), map[string]int{}, map[*regexp.Regexp][]string{}}
	for i, path := range s.paths {
		s.place[path] = i
	}
	return s
}

// numbers holds the integers and bools of a struct.
type numbers struct {
	*shape
	values []int
}

// get returns unknown if there is no such field.
func (n numbers) get(path string) int {
	if n.shape != nil {
		if i, found := n.place[path]; found {
			return n.values[i]
		}
	}
	return unknown
}

// matching returns the paths whose plain name matches, the shortest first.
func matching(fields numbers, pattern *regexp.Regexp) []string {
	if fields.shape == nil {
		return nil
	}
	paths, known := fields.matches[pattern]
	if known {
		return paths
	}
	for _, path := range fields.paths {
		if pattern.MatchString(plain(path)) {
			paths = append(paths, path)
		}
	}
	sort.Slice(paths, func(a, b int) bool {
		return len(paths[a]) < len(paths[b]) || len(paths[a]) == len(paths[b]) && paths[a] < paths[b]
	})
	fields.matches[pattern] = paths
	return paths
}

// valueOf returns the first field that matches one of the patterns, which are tried in order.
func valueOf(fields numbers, patterns ...*regexp.Regexp) int {
	for _, pattern := range patterns {
		for _, path := range matching(fields, pattern) {
			if value := fields.get(path); value != unknown {
				return value
			}
		}
	}
	return unknown
}

var (
	termName      = regexp.MustCompile(` + "`" + `^(current|cur|curr|leader|leaders|candidate|candidates|follower|my|reply)?term(id)?$` + "`" + `)
	lastIndexName = regexp.MustCompile(` + "`" + `(last|^snap).*(index|idx)$` + "`" + `)
	lastTermName  = regexp.MustCompile(` + "`" + `(last|^snap).*term$` + "`" + `)
	prevIndexName = regexp.MustCompile(` + "`" + `^pre.*(index|idx)$|(index|idx)before` + "`" + `)
	prevTermName  = regexp.MustCompile(` + "`" + `^pre.*term$|termbefore` + "`" + `)
	commitName    = regexp.MustCompile(` + "`" + `commit(t?ed)?(index|idx|id)?$` + "`" + `)
	grantedName   = regexp.MustCompile(` + "`" + `^(is)?(vote(granted|grant|d)?|grant(ed)?|succe(ss|ed)|accept(ed)?)\?$` + "`" + `)
	okName        = regexp.MustCompile(` + "`" + `^(is)?ok\?$` + "`" + `) // beside one of those, it only says that the call has arrived
	voteName      = regexp.MustCompile(` + "`" + `^voted?(for|to)?(id)?$` + "`" + `)
	preVoteName   = regexp.MustCompile(` + "`" + `^(is)?pre.*\?$` + "`" + `)
)

type request struct {
	kind string // vote, append, heartbeat or snapshot; empty for any other request
	term int
	// For a vote, the candidate's last entry. For an append, the entry before those that it carries.
	// For a snapshot, the last entry that it covers.
	index, entryTerm int
	commit           int
}

// handlerOf returns "RequestVote" for "Raft.RequestVote".
func handlerOf(method string) string { return method[strings.Index(method, ".")+1:] }

func readRequest(method string, fields numbers, hasEntries bool) (r request) {
	name := strings.ToLower(handlerOf(method))
	r.term, r.commit = valueOf(fields, termName), valueOf(fields, commitName)
	r.index, r.entryTerm = valueOf(fields, lastIndexName), valueOf(fields, lastTermName)
	switch {
	case r.term == unknown, strings.Contains(name, "pre"), valueOf(fields, preVoteName) == 1:
	case strings.Contains(name, "vote"):
		r.kind = "vote"
	case strings.Contains(name, "snap"):
		r.kind = "snapshot"
	case hasEntries, strings.Contains(name, "append"):
		r.kind = "append"
		r.index, r.entryTerm = valueOf(fields, prevIndexName, lastIndexName), valueOf(fields, prevTermName, lastTermName)
	case strings.Contains(name, "beat"):
		r.kind = "heartbeat"
	}
	return r
}

// misfitOf says why a core cannot read a request.
func misfitOf(method string, r request) string {
	wanted := map[string]int{"Term": r.term}
	switch r.kind {
	case "vote":
		wanted["LastLogIndex"], wanted["LastLogTerm"] = r.index, r.entryTerm
	case "append":
		wanted["PrevLogIndex"], wanted["PrevLogTerm"], wanted["LeaderCommit"] = r.index, r.entryTerm, r.commit
	}
	var missing []string
	for name, value := range wanted {
		if value == unknown {
			missing = append(missing, name)
		}
	}
	if sort.Strings(missing); missing == nil {
		return "lab.go does not recognise " + method + " by its name as RequestVote, AppendEntries or InstallSnapshot; rename it"
	}
	return "lab.go does not find a field like " + strings.Join(missing, " or ") + " in the arguments of " + method + "; use the names of figure 2"
}
`,
}
