// Code generated from Raftarium's folder lab by "go run ./bundle". DO NOT EDIT. MIT licence.

//go:build go1.22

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
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/binary"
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
	"os"
	"os/exec"
	"os/signal"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"sort"
	"strconv"
	"strings"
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
	case r.Kind == "wait" && r.Text == "":
		t.events = append(t.events, testerEvent(r.Time, t.label, "The test waits for a leader"))
	case r.Kind == "wait":
		t.events = append(t.events, testerEvent(r.Time, t.label, "The test waits for agreement on "+r.Text))
	case r.Kind == "links":
		t.unreachable[r.node] = r.Cut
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

// addRemark puts a sentence into the story, after all events up to its time.
func (s *story) addRemark(at int64, text string) {
	if len(s.events) == 0 {
		return
	}
	place := len(s.events)
	for place > 1 && s.events[place-1].time > at {
		place--
	}
	s.events = slices.Insert(s.events, place, testerEvent(at, s.events[place-1].group, text, "bookmark", true))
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
	t.handling[t.now.Goroutine] = id
	if grantsVote && s.role == "candidate" {
		t.latest[serverEvent{s.number, "granted"}] = id
	}
}

func (t *teller) sent(m *message, id int) {
	delete(t.handling, t.now.Goroutine)
	place := clueAt(m.call, "")
	t.events[id-1].source = &place
}

// ---- console.go

// A console prints results to standard output. In a terminal it also shows a line of progress.
type console struct {
	results  io.Writer
	terminal bool
}

func newConsole() *console {
	info, err := os.Stderr.Stat()
	return &console{results: os.Stdout, terminal: err == nil && info.Mode()&os.ModeCharDevice != 0 && os.Getenv("TERM") != "dumb"}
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
	if err := flags.Parse(args); err != nil {
		return "", err
	}
	if flags.NArg() > 0 {
		return "", fmt.Errorf("%q is not an option; to name the program, write -o %s", flags.Arg(0), flags.Arg(0))
	}
	return program, nil
}

func (o *overlay) addCore() error {
	// The Go playground puts a header before each write to standard output or standard error.
	if err := o.patchLibraryWith(patch{"runtime/time_fake.go", []string{"if !(fd == 1 || fd == 2) {"}, "if true {"}); err != nil {
		return err
	}
	o.put("labrpc/lab_relay.go", "labrpc/relay.go")
	for _, name := range []string{"protocol", "server", "places", "storage", "network", "ready"} {
		o.put(coreDir+"/"+name+".go", "core/"+name+".go")
	}
	o.texts[o.lab.path(coreDir+"/names.go")] = insideFile("../names.go")
	return o.save()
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
	o, err := prepare(false)
	if err != nil {
		return err
	}
	defer os.RemoveAll(o.work)
	if err := o.addCore(); err != nil {
		return err
	}
	out.progress("building %s (the first build takes up to a minute)", o.lab.raft)
	if output, err := o.goCommand(ctx, "build", "-buildvcs=false", "-ldflags=-s -w", "-o", path, "./"+coreDir).CombinedOutput(); err != nil {
		return errors.New(o.lab.raft + " does not build:\n" + strings.TrimSpace(string(output)))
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

// ---- explain.go

// Finds the tester's message, and the one thing that explains a failed run best.

// A finding is a sentence, and the places in the student's code that it is about.
type finding struct {
	what   string
	places []string
}

var (
	testLog   = regexp.MustCompile(`^\s+(\w+\.go:\d+: .*)`)
	fatalLine = regexp.MustCompile(`^(?:Fatal: |panic: |fatal error: )`)
	logPrefix = regexp.MustCompile(`^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(\.\d+)? `)
)

// testersMessage returns why the test says it failed.
func (p *player) testersMessage(r result) string {
	message, last := "", ""
	for _, line := range r.prints {
		if fatalLine.MatchString(line.text) {
			return oneLine(strings.TrimPrefix(line.text, "Fatal: "))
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
		if strings.TrimSpace(line.text) != "" && !strings.Contains(last, "apply error") {
			last = logPrefix.ReplaceAllString(line.text, "")
		}
	}
	switch {
	case message != "": // the test failed, and then hung while it cleaned up
		return oneLine(message)
	case r.spins:
		return "the clock stands still"
	case lastRecord(r.records, "limit") != nil:
		return fmt.Sprintf("the test has not ended after %v", r.elapsed.Round(time.Second))
	}
	return oneLine(last)
}

func lastRecord(records []record, kind string) *record {
	for i := len(records) - 1; i >= 0; i-- {
		if records[i].Kind == kind {
			return &records[i]
		}
	}
	return nil
}

// explain prefers what ended the run or stopped a server, then the first broken rule of Raft.
func (p *player) explain(r result, story *story) (finding, bool) {
	if f, found := p.explainSpin(r); found {
		return f, true
	}
	if f, found := p.explainDeadlock(r); found {
		return f, true
	}
	if f, found := p.explainCrash(r); found {
		return f, true
	}
	if story.mistake != nil {
		return p.describe(story.mistake), true
	}
	if story.stall != nil {
		return p.describe(story.stall), true
	}
	if strings.Contains(p.testersMessage(r), "apply out of order") {
		return finding{"a server sends entries to applyCh out of order, or sends one twice", p.lab.sendsToApplyChannel()}, true
	}
	if limit := lastRecord(r.records, "limit"); limit != nil {
		return p.explainHang(limit)
	}
	return finding{}, false
}

func (p *player) describe(m *mistake) finding {
	return finding{fmt.Sprintf("at %.3f s, %s", time.Duration(m.time).Seconds(), m.what), p.lab.placesOf(m.clue)}
}

// A goroutine is one block of a dump of stacks.
type goroutine struct {
	id     int
	state  string   // such as "chan send"
	places []string // in the student's code, innermost first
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
			}
			_, within := lab.short(frame[1])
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
	f := finding{what: "a loop runs without a pause; let it sleep, or wait for a condition variable"}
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

// explainDeadlock looks for a Raft's lock that was held for over a second and never released.
func (p *player) explainDeadlock(r result) (finding, bool) {
	var stuck []record
	for _, rec := range r.records {
		switch rec.Kind {
		case "stuck":
			stuck = append(stuck, rec)
		case "released":
			stuck = slices.DeleteFunc(stuck, func(s record) bool { return s.Server == rec.Server })
		}
	}
	if len(stuck) == 0 {
		return finding{}, false
	}
	s := stuck[0]
	lockedAt := p.lab.place(s.File, s.Line)
	since := fmt.Sprintf("from %.3f s on, %s never releases its lock", time.Duration(s.Time-int64(time.Second)).Seconds(), serverName(s.Server))
	for _, g := range p.lab.goroutinesIn(s.Text) {
		switch {
		case g.id != s.ID || len(g.places) == 0:
		case !g.inside:
			return finding{fmt.Sprintf("%s: goroutine %d holds it while it waits for an RPC", since, g.id), innermost(g.places)}, true
		case waitingFor(g.state) == "waits for a lock":
			return finding{fmt.Sprintf("%s: goroutine %d took it at the first line below, and waits for a lock at the second; "+
				"it locks twice, or a function returned without Unlock", since, g.id), []string{lockedAt, g.places[0]}}, true
		default:
			return finding{fmt.Sprintf("%s: goroutine %d holds it while it %s", since, g.id, waitingFor(g.state)), innermost(g.places)}, true
		}
	}
	return finding{since + ": a function returned without Unlock", []string{lockedAt}}, true
}

// explainCrash covers panics, and os.Exit or log.Fatal in the student's code.
func (p *player) explainCrash(r result) (finding, bool) {
	if exit := lastRecord(r.records, "exit"); exit != nil {
		// The frames above os.Exit are the recorder's.
		head, _, _ := strings.Cut(exit.Text, "\n")
		_, callers, _ := strings.Cut(exit.Text, "\nos.Exit(")
		if all := p.lab.goroutinesIn(head + "\n" + callers); len(all) > 0 && all[0].inside {
			return finding{serverName(exit.Server) + " ends the program with os.Exit or log.Fatal", innermost(all[0].places)}, true
		}
	}
	prints := allPrints(r)
	for _, mark := range []string{"\npanic: ", "\nfatal error: "} {
		if _, dump, found := strings.Cut(prints, mark); found {
			if all := p.lab.goroutinesIn(dump); len(all) > 0 && len(all[0].places) > 0 {
				return finding{"your code panics", innermost(all[0].places)}, true
			}
		}
	}
	return finding{}, false
}

func (p *player) explainHang(limit *record) (finding, bool) {
	for _, g := range p.lab.goroutinesIn(limit.Text) {
		if g.test && len(g.places) > 0 {
			return finding{fmt.Sprintf("the test called your code, and goroutine %d still %s there", g.id, waitingFor(g.state)), innermost(g.places)}, true
		}
	}
	return finding{}, false
}

// ---- folder.go

// A folder is the student's copy of the labs.
type folder struct {
	src       string // holds labrpc
	raft      string // "raft", or "raft1" since 2025
	prefix    string // an import of labrpc is prefix + "/labrpc"
	hasModule bool   // the labs of 2020 have no go.mod
	processes bool   // since 2026 each server is a process
}

func exists(parts ...string) bool {
	_, err := os.Stat(filepath.Join(parts...))
	return err == nil
}

// findFolder looks in the current folder, in src below it, and in the folders above.
func findFolder() (*folder, error) {
	here, err := os.Getwd()
	if err == nil {
		here, err = filepath.EvalSymlinks(here)
	}
	if err != nil {
		return nil, err
	}
	for dir := here; ; dir = filepath.Dir(dir) {
		for _, src := range []string{dir, filepath.Join(dir, "src")} {
			for _, raft := range []string{"raft1", "raft"} {
				if exists(src, "labrpc") && exists(src, raft) {
					return describeFolder(src, raft)
				}
			}
		}
		if dir == filepath.Dir(dir) {
			return nil, errors.New("start this in the folder of your labs, which holds labrpc and raft or raft1")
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
	entries, _ := os.ReadDir(lab.path(dir))
	var files []*ast.File
	for _, entry := range entries {
		if name := entry.Name(); strings.HasSuffix(name, ".go") && name[0] != '.' && name[0] != '_' {
			if file, _ := parser.ParseFile(set, filepath.Join(lab.src, dir, name), nil, 0); file != nil {
				files = append(files, file)
			}
		}
	}
	return set, files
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
	for _, dir := range lab.packages() {
		if !replicatedLab.MatchString(dir) || pattern == nil && dir != lab.raft {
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
		return nil, fmt.Errorf("no test in %s matches %q; the parts of the Raft lab are called 3A to 3D, or 2A to 2D before 2024", lab.src, pattern)
	}
	return suites, nil
}

// ---- hunt.go

// After the first failing seed, this many more are played, in case one of them fails sooner.
const extraSeeds = 7

type catch struct {
	played   int
	failures []result // the shortest first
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
				r, err := p.play(ctx, seed, p.real)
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
	if !o.real {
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

// A raftLog holds the entries after `base`. Its slice is never changed in place.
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
	log := raftLog{first - 1, make([]entry, len(whole))}
	for i, e := range whole {
		log.entries[i] = entry{e.Term, first + i, e.Command}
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
	from := max(now.base, s.log.base) + 1
	for ; from <= min(now.last(), s.log.last()); from++ {
		old, _ := s.log.at(from)
		if e, _ := now.at(from); e != old {
			break
		}
	}
	if from <= s.log.last() {
		t.add(s, "truncate", "from", from)
		t.checkTruncation(s, from, r)
	}
	if from <= now.last() {
		t.add(s, "append", "entries", now.entries[from-now.base-1:])
		t.checkOrder(s, now, from, r)
	}
	s.log = now
}

func (t *teller) followCommit(s *server, r *record) {
	if t.commit == "" {
		return
	}
	commit := r.Fields[t.commit]
	if term, received := s.snapshots[commit]; received && commit > s.commit {
		t.install(s, commit, term) // some servers raise it before they drop their log
	}
	if commit = min(commit, s.log.last()); commit > s.commit {
		t.add(s, "commit", "commit", commit)
		t.checkCommit(s, commit, r)
		s.commit = commit
	}
}

// ---- meaning.go

// Decides which of the Raft's fields hold the term, the vote and the commit index, and how the log is
// numbered. A name is only a guess: it counts if it agrees with every message of the run. A field
// that is not recognised stays out of the trace, so it cannot cause a false accusation.

type meaning struct {
	term, vote, commit string     // paths of fields; empty: not recognised
	log                *numbering // nil: not recognised
}

// A numbering gives each entry of the slice its index.
type numbering struct {
	stored bool   // the entries store their own index
	offset string // otherwise the path of a field with the first entry's index; empty: that is 0
	// Added to the first index, while the offset is 0 and afterwards. Logs differ in whether they
	// begin with a placeholder, before and after their first snapshot.
	before, after int
}

func (n *numbering) first(fields map[string]int) int {
	if offset := fields[n.offset]; offset > 0 {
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

var anyName = regexp.MustCompile(`[^?]$`)

func (c *cluster) findMeaning() (m meaning) {
	for _, rpc := range c.messages {
		rpc.read()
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
	}
	c.distrustIndexes(m.log)
	return m
}

// everHad collects a pair of numbers from every state of every server.
func (c *cluster) everHad(of func(r *record) (int, int)) map[[3]int]bool {
	had := map[[3]int]bool{}
	for _, r := range c.records {
		if isState(r) || r.Kind == "save" {
			a, b := of(r)
			had[[3]int{r.node, a, b}] = true
		}
	}
	return had
}

// sentAtRest reports whether the recorder is sure to have seen the state that a request was built
// from. If the lock was held, the server may have crashed before it was released.
func sentAtRest(m *message) bool { return m.kind != "" && !m.call.Held }

func (c *cluster) isTerm(path string) bool {
	had := c.everHad(func(r *record) (int, int) { return r.Fields[path], 0 })
	return !slices.ContainsFunc(c.messages, func(m *message) bool {
		return sentAtRest(m) && !had[[3]int{m.call.node, m.term, 0}]
	})
}

func (c *cluster) isVote(term, path string) bool {
	had := c.everHad(func(r *record) (int, int) { return r.Fields[term], r.Fields[path] })
	return !slices.ContainsFunc(c.messages, func(m *message) bool {
		return m.kind == "vote" && m.granted == 1 && !m.reply.Held && !had[[3]int{m.reply.node, m.term, m.call.node}]
	})
}

func (c *cluster) isCommit(path string) bool {
	highest := map[int]int{}
	for _, r := range c.records {
		if isState(r) {
			highest[r.node] = max(highest[r.node], r.Fields[path])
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
		candidates = append(candidates, numbering{false, offset, before, 0}, numbering{false, offset, before, 1})
	}
	for i := range candidates {
		if c.fits(&candidates[i]) {
			return &candidates[i]
		}
	}
	return nil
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
		if n.stored && slices.ContainsFunc(r.Entries, func(e entry) bool { return e.Index < 0 }) {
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
		if d, ok := deliveryOf(r); r.Kind == "apply" && ok && !d.snapshot {
			claim = entry{0, d.index, r.Text}
		} else if r.Kind == "call" && r.rpc.kind == "append" && r.rpc.index != unknown && len(r.Entries) > 0 {
			claim = entry{r.Entries[len(r.Entries)-1].Term, r.rpc.index + len(r.Entries), ""}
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
	if compacted || slices.Equal(old, now) && len(now) > 1 {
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

// ---- messages.go

// The messages between Rafts, and from a Raft to its service. meaning.go tests these readings.

// A message is a request from one Raft to another, and its reply.
type message struct {
	request
	call, reply   *record
	to            int
	arrives, lost bool // in the whole run: its handler is called; Call returns false
	replyTerm     int
	granted       int // 1, 0 or unknown
}

func (m *message) handler() string { return handlerOf(m.call.Method) }

func (m *message) read() {
	m.request = readRequest(m.call.Method, m.call.Fields, m.call.Log != "")
	_, m.to = splitName(m.call.To)
	m.replyTerm, m.granted = unknown, unknown
	if m.reply != nil {
		m.replyTerm, m.granted = valueOf(m.reply.Fields, termName), valueOf(m.reply.Fields, grantedName)
	}
}

// entries returns the entries that an append carries, with their indexes.
// REQUIRES: m.index is known.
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
	if r.Fields["CommandValid?"] == 1 {
		return delivery{index: r.Fields["CommandIndex"]}, r.Fields["CommandIndex"] > 0
	}
	index := r.Fields["SnapshotIndex"]
	return delivery{index, r.Fields["SnapshotTerm"], true}, r.Fields["SnapshotValid?"] == 1 && index > 0
}

// ---- names.go

// Reads requests and replies by the names of their fields. The core in inside/core uses this file, too.

// unknown stands for any number that the run does not reveal. It is never taken for 0.
const unknown = -1 << 40

// plain returns the last part of a path, in lower case and without underscores.
func plain(path string) string {
	return strings.ToLower(strings.ReplaceAll(path[strings.LastIndex(path, ".")+1:], "_", ""))
}

// matching returns the paths whose plain name matches, the shortest first.
func matching(fields map[string]int, pattern *regexp.Regexp) (paths []string) {
	for path := range fields {
		if pattern.MatchString(plain(path)) {
			paths = append(paths, path)
		}
	}
	sort.Slice(paths, func(a, b int) bool {
		return len(paths[a]) < len(paths[b]) || len(paths[a]) == len(paths[b]) && paths[a] < paths[b]
	})
	return paths
}

// valueOf returns the first field that matches one of the patterns, which are tried in order.
func valueOf(fields map[string]int, patterns ...*regexp.Regexp) int {
	for _, pattern := range patterns {
		if paths := matching(fields, pattern); len(paths) > 0 {
			return fields[paths[0]]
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
	grantedName   = regexp.MustCompile(`^(is)?(vote(granted|grant|d)?|grant(ed)?|succe(ss|ed)|ok|accept(ed)?)\?$`)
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

func readRequest(method string, fields map[string]int, hasEntries bool) (r request) {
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

// ---- overlay.go

// An overlay holds the files that the compiler sees instead of those on the disk (go build -overlay).
type overlay struct {
	lab   *folder
	work  string
	real  bool
	texts map[string]string // by the path that they replace; empty: the file is hidden

	version, library string // of Go: its name, and the folder with its sources
}

// prepare finds the labs, and makes their overlay in a new folder. The caller removes that folder.
func prepare(real bool) (*overlay, error) {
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
	o, err := makeOverlay(lab, work, real)
	if err != nil {
		os.RemoveAll(work)
	}
	return o, err
}

func makeOverlay(lab *folder, work string, real bool) (*overlay, error) {
	o := &overlay{lab: lab, work: work, real: real, texts: map[string]string{}}
	if !lab.hasModule {
		o.supplyModule()
	}
	if err := o.patchLibrary(); err != nil {
		return nil, err
	}
	o.texts[lab.path("labrpc/labrpc.go")] = ""
	for _, name := range []string{"network", "server", "pace", "watch", "fields", "record"} {
		o.put("labrpc/lab_"+name+".go", "labrpc/"+name+".go")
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
	o.texts[file] = saveMethod.ReplaceAllString(o.withNetwork(text), "$0 defer labnet.Saved($1, len($2));")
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
	for file, text := range o.texts {
		if text == "" {
			replace[file] = ""
			continue
		}
		replace[file] = filepath.Join(o.work, fmt.Sprint(len(replace), "-", filepath.Base(file)))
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
	if o.real {
		tags = "-tags=lab"
	}
	cmd := exec.CommandContext(ctx, "go", append([]string{verb, tags, "-overlay", o.file()}, args...)...)
	// With cgo, the runtime never notices that all goroutines wait. The student's GOFLAGS might write
	// to go.mod, or hide the paths of files.
	cmd.Dir, cmd.Env = o.lab.src, append(os.Environ(), "CGO_ENABLED=0", "GO111MODULE=on", "GOFLAGS=-trimpath=false", "PWD="+o.lab.src)
	return cmd
}

// build compiles the tests of one package, and returns the program's path.
func (o *overlay) build(ctx context.Context, dir string) (string, error) {
	program := filepath.Join(o.work, strings.ReplaceAll(dir, "/", "-")+".test")
	output, err := o.goCommand(ctx, "test", "-c", "-vet=off", "-ldflags=-s -w", "-o", program, "./"+dir).CombinedOutput()
	if err != nil {
		return "", errors.New(dir + " does not build:\n" + strings.TrimSpace(string(output)))
	}
	return program, nil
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

// ---- play.go

// A player plays one test. Each run is a process of its own.
type player struct {
	options
	lab     *folder
	suite   suite
	test    string
	program string
	work    string
}

type printed struct {
	at   time.Duration // on the test's clock; 0 in real time
	text string        // one line
}

type result struct {
	seed    int
	failed  bool
	spins   bool          // the clock stood still
	elapsed time.Duration // on the test's clock
	prints  []printed
	records []record // only if the run was recorded
}

func (p *player) environment(seed int, recorded bool) []string {
	// The testers of 2025 and later would write pictures of a failed run.
	env := append(os.Environ(), "LAB_LIMIT="+p.limit.String(), "VIS_ENABLE=never", "GOTRACEBACK=single", "LAB_SEED=", "LAB_RECORD=")
	if recorded {
		env = append(env, "LAB_RECORD=1")
	}
	// A goroutine's labels hold its LabLife. Go 1.27 would read them as texts for each stack trace, and crash.
	const noLabels = "tracebacklabels=0"
	if p.real {
		env = append(env, "GODEBUG="+strings.TrimPrefix(os.Getenv("GODEBUG")+","+noLabels, ","))
	} else {
		// The memory limit matters only if the clock stands still, so that the run never collects its garbage.
		env = append(env, fmt.Sprint("LAB_SEED=", seed), "GOMAXPROCS=1", "GOGC=off", "GOMEMLIMIT=2GiB", "GODEBUG=asyncpreemptoff=1,gcstoptheworld=1,"+noLabels)
	}
	return env
}

// A tail keeps the last 32 MiB or more of what is written. A loop may print without end.
type tail struct{ kept []byte }

func (t *tail) Write(b []byte) (int, error) {
	const least = 32 << 20
	if len(t.kept) > 2*least {
		t.kept = append(t.kept[:0], t.kept[len(t.kept)-least:]...)
	}
	t.kept = append(t.kept, b...)
	return len(b), nil
}

func (p *player) play(ctx context.Context, seed int, recorded bool) (result, error) {
	r := result{seed: seed}
	// The run gets an empty folder, because some solutions write logs where they are started.
	dir, err := os.MkdirTemp(p.work, "run")
	if err != nil {
		return r, err
	}
	defer os.RemoveAll(dir)
	records, err := os.CreateTemp(p.work, "records")
	if err != nil {
		return r, err
	}
	defer os.Remove(records.Name())
	defer records.Close()
	beats, beatEnd, err := os.Pipe()
	if err != nil {
		return r, err
	}
	defer beats.Close()
	var output tail
	cmd := exec.CommandContext(ctx, p.program, "-test.run", "^"+p.test+"$", "-test.timeout", "0", "-test.v")
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = dir, p.environment(seed, recorded), &output, &output
	cmd.ExtraFiles = []*os.File{beatEnd, records}
	err = cmd.Start()
	beatEnd.Close()
	if err != nil {
		return r, err
	}
	r.elapsed, r.spins = p.followClock(beats, cmd.Process)
	r.failed = cmd.Wait() != nil
	if ctx.Err() != nil {
		return r, ctx.Err()
	}
	r.prints = splitPrints(output.kept)
	if recorded {
		r.records, err = readRecords(records.Name())
	}
	return r, err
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

// splitPrints splits the output into lines. In fake time, Go puts a header before each write: a mark,
// the time in 8 bytes, and the length in 4.
func splitPrints(output []byte) (prints []printed) {
	const mark, headerSize = "\x00\x00PB", 16
	var begin, now uint64
	var line []byte
	var lineAt time.Duration
	for len(output) > 0 {
		size := len(output)
		if bytes.HasPrefix(output, []byte(mark)) && size >= headerSize {
			if now = binary.BigEndian.Uint64(output[4:]); begin == 0 {
				begin = now
			}
			size = min(size-headerSize, int(binary.BigEndian.Uint32(output[12:])))
			output = output[headerSize:]
		} else if next := bytes.Index(output[1:], []byte(mark)); next >= 0 {
			size = next + 1
		}
		for _, c := range output[:size] {
			if len(line) == 0 {
				lineAt = time.Duration(now - begin)
			}
			if c != '\n' {
				line = append(line, c)
				continue
			}
			prints, line = append(prints, printed{lineAt, string(line)}), line[:0]
		}
		output = output[size:]
	}
	if len(line) > 0 {
		prints = append(prints, printed{lineAt, string(line)})
	}
	return prints
}

// ---- records.go

// Reads what inside/labrpc/record.go wrote, and sorts it by cluster, server and message.

type entry struct {
	Term    int
	Index   int // -1 in a record, if the student's entries do not store their index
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
//	stuck, released     its lock has been held for a second, or is free again
//	exit, limit         the program exits, or has run out of time
type record struct {
	Time    int64 // nanoseconds since the test began
	Kind    string
	Server  string
	Held    bool           // some goroutine held the Raft's lock
	Fields  map[string]int // by path; the path of a bool ends in "?"
	Log     string         // the path of the slice of entries, if there is one
	Kept    int            // state: how many entries are unchanged; save: how many there are
	Entries []entry        // state: those after the kept ones
	Peers   int
	ID      int // of the message; for stuck, of the goroutine
	To      string
	Method  string
	Text    string // a command, or stacks
	File    string
	Line    int

	Goroutine int
	Cut       []int  // links
	OuterFile string // call: where the function at File and Line was called
	OuterLine int

	node  int      // the server's number
	whole []entry  // start and state: the whole slice
	rpc   *message // for all kinds that have a message's id
}

func readRecords(name string) (records []record, err error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	for reader := bufio.NewReader(file); ; {
		line, err := reader.ReadBytes('\n')
		if err != nil { // a run that is killed may leave half a line
			return records, nil
		}
		var r record
		if err := json.Unmarshal(line, &r); err != nil {
			return nil, fmt.Errorf("lab.go cannot read its own record of the run (%w); please report this", err)
		}
		records = append(records, r)
	}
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
	end      int64 // when the test was done with it
}

func clustersOf(records []record) (clusters []*cluster) {
	var current []*cluster
	logs, messages := map[string][]entry{}, map[int]*message{}
	for i := range records {
		r := &records[i]
		if r.Kind == "network" || r.Kind == "cleanup" {
			current = nil
		}
		for _, c := range current {
			if c.end = r.Time; r.Kind == "wait" {
				c.records = append(c.records, r)
			}
		}
		var group string
		if group, r.node = splitName(r.Server); r.node < 0 || r.Kind == "exit" || r.Kind == "stuck" || r.Kind == "released" {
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
		case "start", "state":
			r.whole = logs[r.Server][:r.Kept:r.Kept]
			if len(r.Entries) > 0 {
				r.whole = append(r.whole, r.Entries...)
			}
			logs[r.Server] = r.whole
		case "call":
			r.rpc = &message{call: r}
			messages[r.ID], c.messages = r.rpc, append(c.messages, r.rpc)
		case "arrival", "reply", "return", "loss":
			if r.rpc = messages[r.ID]; r.rpc == nil {
				continue
			}
			r.rpc.arrives = r.rpc.arrives || r.Kind == "arrival"
			r.rpc.lost = r.rpc.lost || r.Kind == "loss"
			if r.Kind == "reply" {
				r.rpc.reply = r
			}
		}
		c.records = append(c.records, r)
	}
	return clusters
}

// ---- report.go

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

// ---- rules.go

// The rules of figure 2 that one step can break. Raftarium checks more, but a student may have
// nothing except Go, and only this program knows the lines of the source.

type mistake struct {
	time int64
	what string
	clue clue
}

// What a server has told others, and must remember after a crash.
type promises struct {
	voteTerm, votedFor int
	voteIsOwn          bool  // it has only asked for votes; it may still forget that
	voteLost           clue  // where it forgot that vote, if it did
	acknowledged       entry // the last entry that it acknowledged, unless a later leader removed it
	acknowledgedIn     int   // the term of that leader
}

// The receiver's state when a request reached it.
type arrival struct {
	time int64
	term int
	log  raftLog
}

type committedEntry struct {
	entry
	by string
}

// An attempt is a leader's search for the place where a follower's log matches its own.
type attempt struct {
	term     int
	last     *message // the latest refusal that answered a new request
	at       int64    // when that refusal arrived
	repeated int      // refusals in a row for the same previous entry
	single   int      // steps back by one entry
}

type rules struct {
	leaders    map[int]*server // by term
	candidates map[[2]int]bool // by server and term
	committed  map[int]committedEntry
	arrived    map[*message]arrival
	attempts   map[[2]int]*attempt // by leader and follower
}

func newRules() rules {
	return rules{map[int]*server{}, map[[2]int]bool{}, map[int]committedEntry{}, map[*message]arrival{}, map[[2]int]*attempt{}}
}

func (t *teller) broken(c clue, format string, args ...any) {
	if t.mistake == nil || t.now.Time < t.mistake.time {
		t.mistake = &mistake{t.now.Time, fmt.Sprintf(format, args...), c}
	}
}

func (t *teller) risked(c clue, format string, args ...any) {
	if t.risk == nil || t.now.Time < t.risk.time {
		t.risk = &mistake{t.now.Time, fmt.Sprintf(format, args...), c}
	}
}

func clueAt(r *record, field string) clue {
	c := clue{file: r.File, line: r.Line, field: plain(field)}
	if r.OuterFile != "" {
		c.outer = &clue{file: r.OuterFile, line: r.OuterLine}
	}
	return c
}

func (t *teller) checkLeader(s *server, m *message) {
	// A server's very first requests for votes may precede its record, but then its state shows its vote.
	if vote := t.voteIn(s.state); !t.candidates[[2]int{s.number, m.term}] && len(t.candidates) > 0 && vote != unknown && vote != s.number {
		t.broken(clueAt(m.call, ""), "%s sends %s in term %d, in which it has not asked for votes; check that it still leads when it "+
			"builds the request", s.name, m.handler(), m.term)
		return
	}
	if other := t.leaders[m.term]; other != nil && other != s {
		t.broken(clueAt(m.call, ""), "%s sends %s as leader of term %d, but %s leads that term; check how it counts votes, and that it "+
			"still leads when it builds the request", s.name, m.handler(), m.term, other.name)
		return
	}
	t.leaders[m.term] = s
}

// checkVote checks a vote that `s` grants in a reply, or gives itself by sending a request.
func (t *teller) checkVote(s *server, m *message, candidate int) {
	own := candidate == s.number
	where := clue{handler: m.handler(), field: plain(t.vote)}
	switch {
	case s.voteTerm != m.term || s.votedFor == candidate || own:
	case s.voteLost != clue{}:
		t.broken(s.voteLost, "%s votes for server %d in term %d, because it has forgotten its vote for server %d in that term (§5.2)",
			s.name, candidate, m.term, s.votedFor)
	default:
		t.broken(where, "%s votes for server %d in term %d, but it has voted for server %d in that term (§5.2)", s.name, candidate, m.term, s.votedFor)
	}
	if m.term >= s.voteTerm {
		s.voteTerm, s.votedFor, s.voteIsOwn, s.voteLost = m.term, candidate, own, clue{}
	}
	// Another handler may have changed the log before or after this one, so both logs must be newer.
	newer := func(log raftLog) bool {
		e, held := log.at(log.last())
		return held && m.index != unknown && m.entryTerm != unknown && (e.Term > m.entryTerm || e.Term == m.entryTerm && e.Index > m.index)
	}
	if !own && newer(t.arrived[m].log) && newer(s.log) {
		e, _ := s.log.at(s.log.last())
		where.reads = lastTermName
		t.broken(where, "%s votes for server %d, whose log is older than its own: it ends with entry %d of term %d, not %d of term %d (§5.4.1)",
			s.name, candidate, m.index, m.entryTerm, e.Index, e.Term)
	}
}

func (t *teller) checkVoteKept(s *server, r *record) {
	if t.termIn(r) == s.voteTerm && t.voteIn(s.state) == s.votedFor && t.voteIn(r) == -1 {
		s.voteLost = clueAt(r, t.vote)
		t.risked(s.voteLost, "%s clears its vote for server %d, though it is still in term %d; only a new term frees the vote (§5.2)",
			s.name, s.votedFor, s.voteTerm)
	}
}

// checkOrder looks at the entries from `from` on, which are new.
func (t *teller) checkOrder(s *server, log raftLog, from int, r *record) {
	for index := max(from, log.base+2); index <= log.last(); index++ {
		before, _ := log.at(index - 1)
		if e, _ := log.at(index); e.Term < before.Term {
			t.risked(clueAt(r, r.Log), "%s holds entry %d of term %d after one of term %d; on a conflict, remove the entry and all after it (§5.3)",
				s.name, index, e.Term, before.Term)
			return
		}
	}
}

func (t *teller) checkAcknowledgement(s *server, m *message) {
	if term := t.arrived[m].term; m.term < term {
		if t.mistake != nil && t.mistake.time >= t.arrived[m].time {
			t.mistake = nil // the handler broke that rule because it accepted this request
		}
		t.broken(clue{handler: m.handler()}, "%s is in term %d, but accepts %s from term %d (§5.1)", s.name, term, m.handler(), m.term)
	}
	if m.index == unknown || len(m.call.Entries) == 0 {
		return
	}
	last := m.entries()[len(m.call.Entries)-1]
	if s.log.covers(last.Index, last.Term) && m.term == s.term && (m.term > s.acknowledgedIn || last.Index > s.acknowledged.Index) {
		s.acknowledged, s.acknowledgedIn = last, m.term
	}
}

func (t *teller) checkTruncation(s *server, from int, r *record) {
	where := clueAt(r, r.Log)
	switch {
	case from <= s.commit:
		t.broken(where, "%s removes entry %d, which it has committed; remove entries only where they conflict with the leader's (§5.3)", s.name, from)
	case from <= s.acknowledged.Index && s.acknowledgedIn == s.term:
		t.broken(where, "%s removes entry %d, which it has acknowledged to the leader of this term; a late or repeated request must not "+
			"shorten the log (§5.3)", s.name, from)
	}
	if from <= s.acknowledged.Index {
		s.acknowledged = entry{}
	}
}

func (t *teller) checkRestart(s *server, r *record) {
	where := clue{handler: "persist"}
	if s.save != nil {
		where = clueAt(s.save, "")
	}
	if s.voteIsOwn && s.term < s.voteTerm {
		s.voteTerm = 0
	}
	const advice = "; call persist() after every change, and read everything back (figure 2)"
	if t.log != nil && !s.log.covers(s.acknowledged.Index, s.acknowledged.Term) {
		t.broken(where, "%s restarts without entry %d, which it has acknowledged"+advice, s.name, s.acknowledged.Index)
	}
	forgotVote := s.term < s.voteTerm || t.vote != "" && s.term == s.voteTerm && s.voteTerm > 0 && t.voteIn(r) != s.votedFor
	if promised := max(s.voteTerm, s.acknowledgedIn); s.term < promised {
		t.risked(where, "%s restarts in term %d, but it has answered in term %d"+advice, s.name, s.term, promised)
	} else if forgotVote && s.voteLost == (clue{}) {
		t.risked(where, "%s restarts and has forgotten its vote for server %d in term %d"+advice, s.name, s.votedFor, s.voteTerm)
	}
	if forgotVote && s.voteLost == (clue{}) {
		s.voteLost = where
	}
}

func (t *teller) checkCommit(s *server, commit int, r *record) {
	where := clueAt(r, t.commit)
	if e, held := s.log.at(commit); held && s.role == "leader" && t.committed[commit].entry != e {
		holders := 0
		for _, other := range t.servers {
			if other.log.covers(e.Index, e.Term) {
				holders++
			}
		}
		if 2*holders <= t.peers {
			t.broken(where, "%s commits entry %d, which only %d of %d servers hold; check how it sets matchIndex (§5.3)", s.name, commit, holders, t.peers)
		} else if e.Term < s.term && holders < t.peers {
			t.broken(where, "%s leads term %d, and commits entry %d of term %d by counting replicas (§5.4.2, figure 8)", s.name, s.term, commit, e.Term)
		}
	}
	for index := max(s.commit, s.log.base) + 1; index <= commit; index++ {
		e, _ := s.log.at(index)
		if first, known := t.committed[index]; !known {
			t.committed[index] = committedEntry{e, s.name}
		} else if first.Term != e.Term {
			t.broken(where, "%s commits entry %d of term %d, but %s has committed one of term %d there; a follower may commit only up to the "+
				"last entry of the request (figure 2)", s.name, index, e.Term, first.by, first.Term)
		}
	}
}

func (t *teller) noteRequest(s *server, m *message) {
	if m.kind == "vote" {
		t.candidates[[2]int{s.number, m.term}] = true
	}
	if m.kind == "snapshot" {
		delete(t.attempts, [2]int{s.number, m.to})
	}
}

func (t *teller) noteAnswer(s *server, m *message) {
	link := [2]int{s.number, m.to}
	a := t.attempts[link]
	switch {
	case m.kind != "append" || m.index == unknown || m.term != s.term || m.replyTerm > m.term:
	case m.granted != 0:
		delete(t.attempts, link)
	case a == nil || a.term != m.term:
		t.attempts[link] = &attempt{term: m.term, last: m, at: t.now.Time, repeated: 1}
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

// checkProgress looks for a leader that was still searching when the run ended.
func (t *teller) checkProgress(end int64) {
	const leastRefusals, leastSteps = 5, 20
	for leader := 0; leader < t.peers; leader++ {
		for follower := 0; follower < t.peers && t.stall == nil; follower++ {
			a := t.attempts[[2]int{leader, follower}]
			if a == nil || a.term != t.servers[leader].term || end-a.at > int64(3*time.Second) {
				continue
			}
			name, where := t.servers[leader].name, clueAt(a.last.call, "next")
			if a.repeated >= leastRefusals {
				t.stall = &mistake{a.at, fmt.Sprintf("server %d has refused %d times what follows entry %d, and %s, the leader of term %d, does not go "+
					"back to an earlier entry (§5.3)", follower, a.repeated, a.last.index, name, a.term), where}
			} else if a.single >= leastSteps {
				t.stall = &mistake{a.at, fmt.Sprintf("%s has gone back %d times by a single entry, and has not reached the log of server %d yet; "+
					"go back by a whole term at once (end of §5.3)", name, a.single, follower), where}
			}
		}
	}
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

// ---- source.go

// Turns what the run knows about a mistake into lines of the student's source.

// A clue points into the source: at a function, and at the field that this function changed.
type clue struct {
	handler string // the name of a handler; if it is empty, file and line lie in the function
	file    string
	line    int
	field   string         // part of the field's name, in lower case; empty: the place itself is meant
	reads   *regexp.Regexp // if lines read a field with such a name, those are meant
	outer   *clue          // where that function was called, if it is known
}

func (lab *folder) place(file string, line int) string {
	name, _ := lab.short(file)
	return fmt.Sprintf("%s:%d", name, line)
}

// The student's functions in the Raft lab.
type source struct {
	lab       *folder
	set       *token.FileSet
	functions []*ast.FuncDecl
}

func (lab *folder) source() source {
	set, files := lab.parse(lab.raft)
	s := source{lab: lab, set: set}
	for _, file := range files {
		for _, declaration := range file.Decls {
			if f, ok := declaration.(*ast.FuncDecl); ok && lab.isStudents(set.Position(f.Pos()).Filename) {
				s.functions = append(s.functions, f)
			}
		}
	}
	return s
}

func (s source) placeIn(f *ast.FuncDecl, at token.Pos) string {
	position := s.set.Position(at)
	return fmt.Sprintf("%s (%s)", s.lab.place(position.Filename, position.Line), f.Name.Name)
}

func (s source) functionOf(c clue) *ast.FuncDecl {
	for _, f := range s.functions {
		first, last := s.set.Position(f.Pos()), s.set.Position(f.End())
		if c.handler != "" && f.Name.Name == c.handler && f.Recv != nil ||
			c.handler == "" && filepath.Clean(c.file) == first.Filename && first.Line <= c.line && c.line <= last.Line {
			return f
		}
	}
	return nil
}

// calls returns the names of all functions that `f` calls.
func calls(f *ast.FuncDecl) (names []string) {
	ast.Inspect(f, func(node ast.Node) bool {
		if call, ok := node.(*ast.CallExpr); ok {
			if name := lastName(call.Fun); name != "" {
				names = append(names, name)
			}
		}
		return true
	})
	return names
}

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

// assignments finds where `f` changes the field. If it does not, it looks in the functions that `f`
// calls, then in those that call `f`, and so on.
func (s source) assignments(f *ast.FuncDecl, field string) (places []string) {
	seen := []*ast.FuncDecl{f}
	search := func(next *ast.FuncDecl) {
		eachAssigned(next, func(target ast.Expr) {
			if _, local := target.(*ast.Ident); !local && strings.Contains(strings.ToLower(lastName(target)), field) {
				places = append(places, s.placeIn(next, target.Pos()))
			}
		})
	}
	search(f)
	for i := 0; i < len(seen) && len(places) == 0; i++ {
		for _, down := range []bool{true, false} {
			for _, other := range s.functions {
				near := down && slices.Contains(calls(seen[i]), other.Name.Name) ||
					!down && len(places) == 0 && slices.Contains(calls(other), seen[i].Name.Name)
				if near && !slices.Contains(seen, other) {
					seen = append(seen, other)
					search(other)
				}
			}
		}
	}
	return slices.Compact(places)
}

// readers finds where `f` reads such a field, and the student's functions to which it passes the value.
func (s source) readers(f *ast.FuncDecl, name *regexp.Regexp) (places []string) {
	isField := func(e ast.Expr) bool {
		_, selected := e.(*ast.SelectorExpr)
		return name != nil && selected && name.MatchString(plain(lastName(e)))
	}
	ast.Inspect(f, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.BinaryExpr:
			if isField(node.X) || isField(node.Y) {
				places = append(places, s.placeIn(f, node.Pos()))
			}
		case *ast.CallExpr:
			for _, other := range s.functions {
				if other.Name.Name == lastName(node.Fun) && slices.ContainsFunc(node.Args, isField) && !printName.MatchString(other.Name.Name) {
					places = append(places, s.placeIn(f, node.Pos()), s.placeIn(other, other.Pos()))
				}
			}
		}
		return true
	})
	return slices.Compact(places)
}

var printName = regexp.MustCompile(`(?i)print|debug|^log$`)

func (lab *folder) placesOf(c clue) []string {
	const most = 4
	s := lab.source()
	f := s.functionOf(c)
	if f == nil {
		return nil
	}
	if places := s.readers(f, c.reads); len(places) > 0 {
		return places[:min(most, len(places))]
	}
	if c.field != "" {
		if places := s.assignments(f, c.field); len(places) > 0 {
			return places[:min(most, len(places))]
		}
	}
	return []string{s.lineOf(c)}
}

// lineOf returns the place itself. It looks past a wrapper, such as the skeleton's sendRequestVote.
func (s source) lineOf(c clue) string {
	const longestWrapper = 2
	f := s.functionOf(c)
	if f != nil && c.outer != nil && len(f.Body.List) <= longestWrapper && s.functionOf(*c.outer) != nil {
		return s.lineOf(*c.outer)
	}
	switch {
	case f == nil:
		return ""
	case c.handler != "":
		return s.placeIn(f, f.Pos())
	}
	return fmt.Sprintf("%s (%s)", s.lab.place(c.file, c.line), f.Name.Name)
}

func (lab *folder) sendsToApplyChannel() (places []string) {
	s := lab.source()
	for _, f := range s.functions {
		ast.Inspect(f, func(node ast.Node) bool {
			if send, ok := node.(*ast.SendStmt); ok && strings.Contains(strings.ToLower(lastName(send.Chan)), "apply") {
				places = append(places, s.placeIn(f, send.Pos()))
			}
			return true
		})
	}
	return places
}

// ---- story.go

// Retells a cluster's records in Raft's terms. Roles and votes come from the messages alone: a server
// that sends AppendEntries leads, whatever its fields are called.

type story struct {
	events  []event
	end     int64    // when the test was done with its last cluster
	mistake *mistake // the first broken rule that did harm
	risk    *mistake // the first broken rule that may do harm later; many solutions pass with one
	stall   *mistake // why a follower had not caught up when the run ended
	unknown []string // what was not recognised, such as "the log"
}

func interpret(records []record) *story {
	s := new(story)
	clusters := clustersOf(records)
	for i, c := range clusters {
		s.end = c.end
		t := &teller{story: s, meaning: c.findMeaning(), servers: map[int]*server{}, rules: newRules(), causes: newCauses(), actions: actionsIn(c)}
		if len(clusters) > 1 {
			t.label = fmt.Sprint(i+1, " ", c.group)
		}
		for _, r := range c.records {
			t.tell(r)
		}
		t.checkProgress(c.end)
		for _, part := range []struct {
			name  string
			known bool
		}{{"the term", t.term != ""}, {"the vote", t.vote != ""}, {"the log", t.log != nil}, {"the commit index", t.commit != ""}} {
			if !part.known && !slices.Contains(s.unknown, part.name) {
				s.unknown = append(s.unknown, part.name)
			}
		}
	}
	return s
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
	promises
}

type teller struct {
	*story
	meaning
	rules
	causes
	actions
	label   string
	servers map[int]*server
	peers   int
	now     *record
}

// add tells an event of a server, and returns its id.
func (t *teller) add(s *server, kind string, fields ...any) int {
	id := len(t.events) + 1
	t.events = append(t.events, event{t.now.Time, s.number, kind, s.term, t.label, fields, id, t.causeOf(s, kind), nil})
	t.noteCause(s, kind, id)
	return id
}

func (t *teller) tell(r *record) {
	t.now = r
	s := t.servers[r.node]
	defer t.tellAction(r)
	switch r.Kind {
	case "start":
		t.start(r)
	case "crash":
		if len(s.waiting) > 0 {
			s.acknowledged = entry{} // it may have replaced entries and saved, but not yet released its lock
		}
		t.settle(s)
		t.add(s, "crash")
		s.role = "follower"
	case "state":
		t.raiseTerm(s, t.termIn(r))
		t.checkVoteKept(s, r)
		t.followLog(s, r)
		t.followCommit(s, r)
		s.state = r
		t.settle(s)
	case "save":
		t.raiseTerm(s, t.termIn(r))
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
	return r.Fields[t.term]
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
	if vote := r.Fields[t.vote]; vote >= 0 && vote < t.peers && t.termIn(r) > 0 {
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
	s.role, s.commit, s.applied, s.waiting, s.state = "follower", 0, 0, nil, r
	if t.term != "" {
		s.term = t.termIn(r)
	}
	fields := []any{"role", "follower", "vote", t.voteIn(r)}
	if kind == "start" {
		fields = append(fields, "first_server", 0)
	}
	if t.commit != "" && r.Fields[t.commit] <= 0 {
		fields = append(fields, "commit", 0, "applied", 0)
	}
	if t.log != nil {
		s.log = t.logIn(s, r)
		fields = append(fields, "last", s.log.last(), "entries", s.log.entries)
	}
	t.add(s, kind, fields...)
	if kind == "restart" {
		t.checkRestart(s, r)
	}
}

// settle tells the saves and applies that happened inside the lock, now that the state is known.
// Only the last save counts: an earlier one may have a new term with the old vote.
func (t *teller) settle(s *server) {
	for _, r := range s.waiting {
		if r.Kind == "apply" {
			t.apply(s, r)
		} else if r == s.save && t.vote != "" && t.log != nil {
			// The server may have appended more after it saved.
			last := s.log.last() - max(0, len(s.state.whole)-r.Kept)
			if t.log.first(r.Fields) != t.log.first(s.state.Fields) || t.log.stored && r.Kept > len(s.state.whole) {
				last = s.log.last()
			}
			t.add(s, "durable", "last", last, "stored_term", t.termIn(r), "stored_vote", t.voteIn(r))
		}
	}
	s.waiting = nil
}

func (t *teller) apply(s *server, r *record) {
	d, ok := deliveryOf(r)
	if ok {
		s.settled = max(s.settled, d.index)
	}
	switch {
	case !ok || t.commit == "":
	case d.snapshot && d.index > s.applied:
		t.install(s, d.index, d.term)
		s.applied = d.index
		t.add(s, "note", "applied", d.index, "commit", s.commit, "reason", "the service takes the snapshot")
	case !d.snapshot && d.index <= s.commit:
		e, held := s.log.at(d.index)
		if !held {
			e = t.committed[d.index].entry
		}
		s.applied = d.index
		t.add(s, "apply", "applied", d.index, "entries", []entry{{e.Term, d.index, r.Text}})
	}
}

const longestFlight = int64(100 * time.Millisecond)

func (t *teller) call(s *server, m *message) {
	if m.kind == "" {
		return
	}
	t.raiseTerm(s, m.term)
	switch {
	case m.term < s.term: // it was built before the server's term rose
	case m.kind != "vote":
		t.setRole(s, "leader")
		t.checkLeader(s, m)
	case s.role == "follower":
		t.setRole(s, "candidate")
		t.checkVote(s, m, s.number)
	}
	fields := []any{"message", 2 * m.call.ID, "type", m.kind, "to", m.to, "message_term", m.term, "index", m.index, "entry_term", m.entryTerm}
	if m.kind == "append" && m.index != unknown {
		fields = append(fields, "entries", m.entries())
	}
	if m.kind == "append" || m.kind == "heartbeat" {
		fields = append(fields, "leader_commit", m.commit)
	}
	t.sent(m, t.add(s, "send", fields...))
	t.noteRequest(s, m)
	// The network loses a request at once, although Call returns up to seven seconds later.
	if receiver := t.servers[m.to]; !m.arrives && receiver != nil && (m.lost || t.end-m.call.Time > longestFlight) {
		t.add(receiver, "drop", "message", 2*m.call.ID, "type", m.kind, "from", s.number, "to", m.to)
	}
}

func (t *teller) arrival(s *server, m *message) {
	if m.kind == "" {
		return
	}
	if m.kind == "snapshot" && m.index != unknown && m.entryTerm != unknown {
		s.snapshots[m.index] = m.entryTerm
	}
	t.arrived[m] = arrival{t.now.Time, s.term, s.log}
	t.received(s, t.add(s, "receive", "message", 2*m.call.ID, "type", m.kind, "from", m.call.node), false)
}

// hasReply reports whether the trace has a type for the reply to this request.
func (m *message) hasReply() bool { return m.kind != "" && m.kind != "snapshot" }

func (t *teller) reply(s *server, m *message) {
	if m.kind != "" && t.term == "" {
		t.raiseTerm(s, m.replyTerm)
	}
	if !m.hasReply() {
		return
	}
	fields := []any{"message", 2*m.call.ID + 1, "type", m.kind + "-reply", "to", m.call.node}
	if m.granted != unknown {
		fields = append(fields, "reject", m.granted == 0)
	}
	switch {
	case m.granted != 1:
		fields = append(fields, "message_term", m.replyTerm)
	case m.kind == "vote":
		t.raiseTerm(s, m.term)
		if m.term == s.term {
			t.add(s, "vote", "candidate", m.call.node, "granted", true)
		}
		fields = append(fields, "message_term", m.term)
		t.checkVote(s, m, m.call.node)
	default:
		t.raiseTerm(s, m.term)
		if m.term == s.term && s.role == "candidate" {
			t.setRole(s, "follower")
		}
		fields = append(fields, "message_term", m.term)
		if last := m.index + len(m.call.Entries); m.index != unknown && len(m.call.Entries) > 0 && last <= s.log.last() {
			fields = append(fields, "index", last)
		}
		t.checkAcknowledgement(s, m)
	}
	t.events[t.add(s, "send", fields...)-1].source = &clue{handler: m.handler()}
}

// outcome tells what became of a request, at its sender `s`.
func (t *teller) outcome(s *server, m *message, answered bool) {
	switch {
	case !m.hasReply() || m.reply == nil:
	case answered:
		id := t.add(s, "receive", "message", 2*m.call.ID+1, "type", m.kind+"-reply", "from", m.to)
		t.received(s, id, m.kind == "vote" && m.granted == 1 && m.term == s.term)
		t.noteAnswer(s, m)
	default:
		t.add(s, "drop", "message", 2*m.call.ID+1, "type", m.kind+"-reply", "from", m.to, "to", s.number)
	}
	delete(t.arrived, m)
}

// ---- trace.go

// An event is one line of a trace, as docs/trace-your-own.md describes it.
type event struct {
	time      int64
	node      int
	kind      string
	term      int
	group     string
	fields    []any // names and values in turn
	id, cause int   // 0: none
	source    *clue // for a send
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
	senders map[[2]clue]string
	short   map[string]string
}

func (w *traceWriter) senderOf(c clue) string {
	key := [2]clue{c}
	if key[0].outer = nil; c.outer != nil {
		key[1] = *c.outer
	}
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
	w := &traceWriter{source: lab.source(), senders: map[[2]clue]string{}, short: shortCommands(events)}
	for i, e := range events {
		if e.id == 0 {
			e.id = len(events) + 1 + i
		}
		w.event(e)
	}
	return w.Bytes()
}

// insideFile returns one of the files that the overlay adds to the lab or to Go's library.
func insideFile(name string) string { return insideFiles[name] }

var insideFiles = map[string]string{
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
	calls   uint64 // the id of the latest call; each life of a server begins elsewhere
	waiting map[uint64]chan []byte
	outbox  []message
	skipped time.Duration // time that does not count towards rpcTimeout; see campaign
	shift   int           // 1 if the student calls the first entry 0

	vote, leader inTerm
	asked        int            // the last term in which it asked for votes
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

func (s *server) send(to int, method string, args, reply any) bool {
	request := labrpc.Marshall(args)
	if to == s.id {
		_, answer := labrpc.Handle(s.raft.Interface(), method, request)
		labrpc.Unmarshall(answer, reply)
		return true
	}
	s.calls++
	id, back := s.calls, make(chan []byte, 1)
	m := s.describe(method, args, request)
	m.From, m.To, m.RPC = s.id, to, rpc{id, method, request}
	s.waiting[id], s.outbox = back, append(s.outbox, m)
	defer delete(s.waiting, id)
	timeout := time.NewTimer(rpcTimeout)
	defer timeout.Stop()
	for skipped := s.skipped; ; skipped = s.skipped {
		select {
		case answer := <-back:
			labrpc.Unmarshall(answer, reply)
			return true
		case <-timeout.C:
			if s.skipped == skipped {
				return false
			}
			timeout.Reset(s.skipped - skipped)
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

func (s *server) describe(method string, args any, request []byte) message {
	fields := labrpc.Numbers(args)
	carried, hasEntries := labrpc.Entries(args)
	r := readRequest(method, fields, hasEntries)
	s.learnShift(r, carried)
	m := message{Term: r.term, LogTerm: max(0, r.entryTerm)}
	switch {
	case r.kind == "" && r.term != unknown && r.index != unknown && !hasEntries:
		m.Type, m.Index = "MsgPreVote", max(0, r.index)
		return m
	case r.kind == "vote" && r.index != unknown:
		if r.term >= s.term {
			s.vote, s.asked = inTerm{s.id, r.term}, r.term
		}
		m.Type, m.Index = "MsgRequestVote", max(0, r.index+s.shift)
	case r.kind == "snapshot":
		m.Type, m.LogTerm, m.Snapshot = "MsgSnapshot", 0, &snapshot{snapshotIn(request)}
		if m.Snapshot.Metadata.Index == 0 {
			stop("server %d sends %s without its snapshot; pass the snapshot to each Save, and read it back at a restart", s.id-1, method)
		}
	case r.kind == "heartbeat", r.kind == "append" && len(carried) == 0 && r.index+s.shift <= 0 && s.last() > 0:
		m.Type, m.LogTerm, m.Commit = "MsgHeartbeat", 0, max(0, r.commit+s.shift)
	case r.kind == "append" && r.index != unknown && r.entryTerm != unknown && r.commit != unknown:
		m.Type, m.Index, m.Commit = "MsgAppend", max(0, r.index+s.shift), max(0, r.commit+s.shift)
		for i, held := range carried {
			if e, _ := entryIn(held.Command); r.index+s.shift+i >= 0 { // some send their placeholder, too
				m.Entries = append(m.Entries, entry{held.Term, r.index + s.shift + 1 + i, e.Data})
			}
		}
	default:
		stop("lab.go does not recognise the fields of %s; a core needs those of the paper's figure 2", method)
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
		s.reply(m, labrpc.Numbers(reply), answer)
		handled = true
	})
	s.finish(func() bool { return handled })
	if m.Snapshot != nil && m.Term >= s.term && m.Snapshot.Metadata.Index > s.commit {
		s.finishInstall(m.Snapshot.Metadata.Index)
	}
}

func (s *server) reply(to message, fields map[string]int, answer []byte) {
	// A reply may carry the term from before the request. That does no harm.
	m := message{Type: replyTypes[to.Type], From: s.id, To: to.From, Term: max(to.Term, valueOf(fields, termName)), RPC: rpc{ID: to.RPC.ID, Data: answer}}
	granted := valueOf(fields, grantedName)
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
		yes = yes && valueOf(labrpc.Numbers(s.raft.Interface()), voteName) == to.From-1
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

func (w *lockWatch) Locked()    { runtime.Callers(2, w.takenAt[:]) }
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
	Ready  *ready  ` + "`" + `json:"ready,omitempty"` + "`" + `
	Status *status ` + "`" + `json:"status,omitempty"` + "`" + `
	Error  string  ` + "`" + `json:"error,omitempty"` + "`" + `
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
		s.campaign()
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
	return answer{Ready: s.ready(), Status: s.status()}
}

func main() {
	const callsPerCollection = 500
	in, out, s := json.NewDecoder(labrpc.Calls), json.NewEncoder(labrpc.Answers), new(server)
	for calls := 1; ; calls++ {
		var c call
		if in.Decode(&c) != nil || out.Encode(s.answer(c)) != nil {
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
	switch forgot := valueOf(labrpc.Numbers(s.raft.Interface()), voteName) == -1; {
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
	if own := valueOf(labrpc.Numbers(s.raft.Interface()), commitIndexName); own != unknown {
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
	if len(match) != s.peers || len(next) != s.peers {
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
	delivered position    // the latest snapshot from applyCh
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
		if m.FieldByName("CommandValid").Bool() {
			command, _ := m.FieldByName("Command").Interface().(string)
			if e, ours := entryIn(command); ours {
				s.applied, s.service = append(s.applied, e), max(s.service, e.Index)
				s.numbers[e.Index] = int(m.FieldByName("CommandIndex").Int())
			}
		} else if valid := m.FieldByName("SnapshotValid"); valid.IsValid() && valid.Bool() {
			s.takeSnapshot(m.FieldByName("Snapshot").Bytes())
		}
	}
}

func (s *server) takeSnapshot(data []byte) {
	at := snapshotIn(data)
	if at.Index <= s.service {
		return
	}
	// Until 2022, the service asks the Raft before it installs a snapshot.
	if agrees := s.invoke("CondInstallSnapshot", at.Term, at.Index, data); agrees == nil || agrees[0].Bool() {
		s.delivered, s.service = at, at.Index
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
func (s *server) campaign() {
	if s.leadsIn != 0 {
		return
	}
	asks := func() bool { return len(s.outbox) > 0 }
	for end := s.skipped + 2*time.Second; s.skipped < end && !asks(); {
		s.skipped += await(time.Millisecond, asks)
	}
	await(8*time.Second, asks)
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
		if invoke(d.persister, "Save", state, snapshot) == nil {
			invoke(d.persister, "SaveStateAndSnapshot", state, snapshot) // until 2022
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

// base returns the last entry of the server's latest snapshot.
func (s *server) base() position {
	if saved := s.disk.snapshot(); saved.Index > s.delivered.Index {
		return saved
	}
	return s.delivered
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
	"strconv"
	"strings"
	"sync"
	"unsafe"
)

// eachField visits the fields of a struct, and those of the student's structs within it. A path
// looks like "log.firstIndex".
func eachField(v reflect.Value, visit func(path string, field reflect.Value)) {
	if v = direct(v); v.Kind() == reflect.Struct {
		walkFields(v, "", v.Type().PkgPath(), []reflect.Type{v.Type()}, visit)
	}
}

func walkFields(v reflect.Value, prefix, home string, above []reflect.Type, visit func(string, reflect.Value)) {
fields:
	for i := 0; i < v.NumField(); i++ {
		field, path := v.Field(i), prefix+v.Type().Field(i).Name
		visit(path, field)
		inner := direct(field)
		if inner.Kind() != reflect.Struct || len(above) > 2 || field.Kind() == reflect.Interface {
			continue
		}
		name, pkg := inner.Type().Name(), inner.Type().PkgPath()
		if pkg != "" && !strings.HasPrefix(pkg, home) || name == "Persister" || name == "ApplyMsg" {
			continue
		}
		for _, outer := range above {
			if outer == inner.Type() {
				continue fields
			}
		}
		walkFields(inner, path+".", home, append(above, inner.Type()), visit)
	}
}

// direct follows pointers and interfaces. The result is invalid for nil.
func direct(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

type number struct {
	path  string // ends in "?" for a bool
	value int64
}

// numbersOf returns all integers and bools in a struct. A nil *int counts as -1.
func numbersOf(v reflect.Value) (numbers []number) {
	eachField(v, func(path string, field reflect.Value) {
		if field.Kind() == reflect.Pointer && field.IsNil() && field.Type().Elem().Kind() == reflect.Int {
			numbers = append(numbers, number{path, -1})
		}
		if field = direct(field); field.Kind() == reflect.Struct && field.Type().PkgPath() == "sync/atomic" {
			field = field.FieldByName("v")
		}
		switch {
		case field.Kind() == reflect.Bool && field.Bool():
			numbers = append(numbers, number{path + "?", 1})
		case field.Kind() == reflect.Bool:
			numbers = append(numbers, number{path + "?", 0})
		case field.CanInt() && field.Type().PkgPath() != "time":
			numbers = append(numbers, number{path, field.Int()})
		case field.CanUint():
			numbers = append(numbers, number{path, int64(field.Uint())})
		}
	})
	return numbers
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

// logOf returns the first slice of log entries in a struct, or an invalid value.
func logOf(v reflect.Value) (path string, entries reflect.Value) {
	eachField(v, func(name string, field reflect.Value) {
		// A slice of ApplyMsg is usually a queue, so any other slice comes first.
		queue := entries.IsValid() && entries.Type().Elem().Name() == "ApplyMsg"
		if field.Kind() == reflect.Slice && (!entries.IsValid() || queue && field.Type() != entries.Type()) {
			if _, isEntry := shapeOf(field.Type().Elem()); isEntry {
				path, entries = name, field
			}
		}
	})
	return path, entries
}

type entry struct {
	term    int64
	index   int64 // -1 if entries do not store their index
	command string
}

func integer(v reflect.Value) int64 {
	if v.CanInt() {
		return v.Int()
	}
	return int64(v.Uint())
}

func entriesOf(slice reflect.Value, from int) []entry {
	shape, _ := shapeOf(slice.Type().Elem())
	entries := make([]entry, slice.Len()-from)
	for i := range entries {
		entries[i].index = -1
		e := direct(slice.Index(from + i))
		if !e.IsValid() {
			continue
		}
		entries[i].term, entries[i].command = integer(e.Field(shape.term)), commandText(e.Field(shape.command))
		if shape.index >= 0 {
			entries[i].index = integer(e.Field(shape.index))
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
	answer, ok := e.Forward(method, request)
	if ok {
		Unmarshall(answer, reply)
	}
	recordReturn(m, ok)
	return ok
}

// Forward is Call for a request that is already encoded.
func (e *ClientEnd) Forward(method string, request []byte) ([]byte, bool) {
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
		sleepMillis(below(longest))
		return nil, false
	}
	if !reliable {
		sleepMillis(below(SHORTDELAY))
		if oneIn(10) {
			return nil, false
		}
	}
	answer, ok := e.awaitHandler(s, method, request)
	if !ok || !reliable && oneIn(10) {
		return nil, false
	}
	travel(len(answer))
	if reordering && !oneIn(3) {
		sleepMillis(200 + below(1+below(2000)))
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
	sleepMillis(below(100)) // the course's network takes that long to notice
	return nil, false
}
`,
	"labrpc/pace.go": `//` + `go:build lab && go1.21

package labrpc

// In fake time, work takes no time unless we charge for it. A server that calls again and again
// would stop the clock, and goroutines would never overtake each other.

import (
	"os"
	"runtime"
	"runtime/metrics"
	"strconv"
	"syscall"
	"time"
)

var fakeTime = os.Getenv("LAB_SEED") != ""

const timePerByte = 20 * time.Nanosecond // to encode, and to send or save

// Each seed stands for another machine: fast or slow, idle or busy.
var machine = struct {
	latency    time.Duration // of a message, on average
	waitOneIn  int           // a goroutine waits before one lock in so many; 0: never
	wait       time.Duration // for at most this long
	stalls     bool          // now and then it waits for milliseconds, as on an overloaded machine
	lateStarts bool          // a new goroutine may begin only after a whole RPC of another one
}{
	latency:    20 * time.Microsecond << below(6),
	waitOneIn:  []int{0, 32, 8, 2}[below(4)],
	wait:       10 * time.Microsecond << below(5),
	stalls:     oneIn(3),
	lateStarts: oneIn(2),
}

func below(n int) int    { return int(runtime.LabRandom() % uint64(n)) }
func oneIn(n int) bool   { return below(n) == 0 }
func sleepMillis(ms int) { time.Sleep(time.Duration(ms) * time.Millisecond) }

func upTo(longest time.Duration) time.Duration { return time.Duration(below(int(longest))) }

// Spend lets fake time pass for work that takes real time.
func Spend(d time.Duration) {
	if fakeTime {
		time.Sleep(d)
	}
}

func travel(bytes int) {
	Spend(machine.latency/2 + upTo(machine.latency) + time.Duration(bytes)*timePerByte)
}

// Saved is called at the end of each Save of the lab's Persister.
func Saved(persister any, bytes int) {
	recordSave(persister)
	Spend(time.Duration(bytes) * timePerByte)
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
	case machine.lateStarts && begins() && oneIn(2):
		time.Sleep(upTo(8 * machine.latency))
	case machine.stalls && oneIn(400):
		time.Sleep(upTo(10 * time.Millisecond))
	case machine.waitOneIn > 0 && oneIn(machine.waitOneIn):
		time.Sleep(upTo(machine.wait))
	case locksTaken%200 == 0:
		time.Sleep(100 * time.Microsecond) // a loop that only locks and unlocks must not stop the clock
	}
}

// The launcher passes these file descriptors.
const beatPipe, recordFile = 3, 4

const exitTimeLimit = 3

// No RPC takes this long, so the goroutine that holds such a lock waits for ever.
const longestLock = 30 * time.Second

// keepWatch reports the time to the launcher, which notices if the clock stands still. It ends a
// run that takes too long, and looks for locks that are never released. It also collects the
// garbage: at any other moment, that would change which goroutine runs next.
func keepWatch(limit time.Duration) {
	const leastHeap = 100 << 20
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	for begin, most := runtime.LabNow(), uint64(leastHeap); ; {
		time.Sleep(20*time.Millisecond + 7) // the 7 ns avoid the instants at which servers wake up
		elapsed := runtime.LabNow() - begin
		_, _ = syscall.Write(beatPipe, append(strconv.AppendInt(nil, elapsed, 10), '\n'))
		if lookForStuckLocks() > longestLock || time.Duration(elapsed) > limit {
			recordTimeLimit()
			syscall.Exit(exitTimeLimit)
		}
		if metrics.Read(heap); fakeTime && heap[0].Value.Uint64() > most {
			runtime.GC()
			collections++
			metrics.Read(heap)
			most = leastHeap + 2*heap[0].Value.Uint64()
		}
	}
}

var collections int

func init() {
	if limit, err := time.ParseDuration(os.Getenv("LAB_LIMIT")); err == nil {
		go keepWatch(limit)
	}
}
`,
	"labrpc/record.go": `//` + `go:build lab && go1.21

package labrpc

// Writes down what the Rafts do, one line of JSON at a time, without interpreting it. Recording
// never blocks and takes no fake time, so a run is the same with and without it.

import (
	"bytes"
	"fmt"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"unsafe"
)

var recording = os.Getenv("LAB_RECORD") != ""

var recorder struct {
	busy     atomic.Bool // matters only in real time
	begin    int64
	messages int
	flying   map[*byte]*message // by the first byte of the encoded request
}

// A record is one line. The launcher's type of the same name explains the fields.
type record struct {
	bytes.Buffer
}

// write makes one record about a server. ` + "`" + `fill` + "`" + ` returns false if there is nothing to record.
func write(kind string, w *watched, fill func(r *record) bool) {
	if !recording || w != nil && (w.gone.Load() || kind != "start" && !w.started.Load()) {
		return
	}
	for !recorder.busy.CompareAndSwap(false, true) {
		runtime.Gosched()
	}
	defer recorder.busy.Store(false)
	runtime.LabUnseen(func() {
		r := new(record)
		r.WriteString(` + "`" + `{"time":` + "`" + ` + strconv.FormatInt(runtime.LabNow()-recorder.begin, 10))
		r.text("kind", kind)
		r.number("goroutine", int(runtime.LabGoroutine()))
		if w != nil {
			r.text("server", w.name)
			if w.holder.Load() != 0 && kind != "state" {
				r.WriteString(` + "`" + `,"held":true` + "`" + `)
			}
		}
		if fill == nil || fill(r) {
			r.WriteString("}\n")
			_, _ = syscall.Write(recordFile, r.Bytes())
		}
	})
}

func (r *record) number(name string, value int) {
	r.WriteString(` + "`" + `,"` + "`" + ` + name + ` + "`" + `":` + "`" + ` + strconv.Itoa(value))
}

func (r *record) text(name, value string) {
	r.WriteString(` + "`" + `,"` + "`" + ` + name + ` + "`" + `":` + "`" + `)
	r.quote(value)
}

// quote writes a JSON string. encoding/json would fill caches that the program shares with us.
func (r *record) quote(value string) {
	r.WriteByte('"')
	for _, c := range value {
		if c < ' ' || c == '"' || c == '\\' {
			r.WriteString(` + "`" + `\u` + "`" + ` + strconv.FormatInt(0x10000+int64(c), 16)[1:])
		} else {
			r.WriteRune(c)
		}
	}
	r.WriteByte('"')
}

func (r *record) numbers(numbers []number) {
	r.WriteString(` + "`" + `,"fields":{` + "`" + `)
	for i, n := range numbers {
		if i > 0 {
			r.WriteByte(',')
		}
		r.quote(n.path)
		r.WriteString(":" + strconv.FormatInt(n.value, 10))
	}
	r.WriteByte('}')
}

func (r *record) entries(entries []entry) {
	r.WriteString(` + "`" + `,"entries":[` + "`" + `)
	for i, e := range entries {
		if i > 0 {
			r.WriteByte(',')
		}
		r.WriteString(` + "`" + `{"term":` + "`" + ` + strconv.FormatInt(e.term, 10) + ` + "`" + `,"index":` + "`" + ` + strconv.FormatInt(e.index, 10))
		r.text("command", e.command)
		r.WriteByte('}')
	}
	r.WriteByte(']')
}

// caller returns the innermost function that belongs neither to Go nor to the network or the disk.
func caller() runtime.Frame {
	counters := make([]uintptr, 24)
	return callerIn(counters[:runtime.Callers(2, counters)])
}

// lockWrapper reports whether a function is the student's own lock or unlock.
func lockWrapper(function string) bool {
	name := strings.ToLower(function[strings.LastIndex(function, ".")+1:])
	return name == "lock" || name == "unlock"
}

func callerIn(counters []uintptr) runtime.Frame {
	frame, _ := callersIn(counters)
	return frame
}

// callersIn also returns the function that called the innermost one.
func callersIn(counters []uintptr) (inner, outer runtime.Frame) {
	frames := runtime.CallersFrames(counters)
	for {
		frame, more := frames.Next()
		name := frame.Function
		ours := strings.Contains(name, "labrpc.") || strings.Contains(name, "(*Persister)")
		ours = ours || lockWrapper(name)
		if !more || !ours && !strings.HasPrefix(name, "sync.") && !strings.HasPrefix(name, "runtime.") {
			outer, _ = frames.Next()
			return frame, outer
		}
	}
}

func (r *record) place(frame runtime.Frame) {
	r.text("file", frame.File)
	r.number("line", frame.Line)
}

// What the records so far say about a Raft.
type recordedState struct {
	numbers     []number
	log         []entry
	logBytes    []byte // the slice's memory, which is quicker to compare than the entries
	collections int    // after a collection, equal addresses may mean other entries
}

// state adds the Raft's fields, and the part of its log that changed. It reports if anything did.
func (r *record) state(w *watched) (changed bool) {
	old := &w.recorded
	numbers := numbersOf(w.raft)
	changed = len(numbers) != len(old.numbers)
	for i := 0; !changed && i < len(numbers); i++ {
		changed = numbers[i] != old.numbers[i]
	}
	old.numbers = numbers
	r.numbers(numbers)
	path, slice := logOf(w.raft)
	if !slice.IsValid() {
		return changed
	}
	size := int(slice.Type().Elem().Size())
	memory := unsafe.Slice((*byte)(slice.UnsafePointer()), slice.Len()*size)
	same := 0
	if fakeTime && old.collections == collections {
		for same < min(slice.Len(), len(old.log)) && bytes.Equal(memory[same*size:][:size], old.logBytes[same*size:][:size]) {
			same++
		}
	}
	if slice.Type().Elem().Kind() == reflect.Pointer && same > 0 && entriesOf(slice.Slice(0, 1), 0)[0] != old.log[0] {
		same = 0 // a snapshot often changes the first entry in place
	}
	rest := entriesOf(slice, same)
	for len(rest) > 0 && same < len(old.log) && rest[0] == old.log[same] {
		same, rest = same+1, rest[1:]
	}
	changed = changed || len(rest) > 0 || same < len(old.log)
	old.log, old.logBytes, old.collections = append(old.log[:same], rest...), append(old.logBytes[:0], memory...), collections
	r.text("log", path)
	r.number("kept", same)
	r.entries(rest)
	return changed
}

func recordNewNetwork() {
	for _, w := range liveRafts() {
		w.gone.Store(true)
	}
	live.Store(nil)
	write("network", nil, nil)
}

func recordCleanup()         { write("cleanup", nil, nil) }
func recordCrash(w *watched) { write("crash", w, nil) }

func recordStart(w *watched) {
	write("start", w, func(r *record) bool {
		r.number("peers", len(w.parts.peers))
		r.state(w)
		w.started.Store(true)
		return true
	})
	recordLinks(w)
}

// recordLinks lists the servers that a Raft cannot reach.
func recordLinks(w *watched) {
	write("links", w, func(r *record) bool {
		var cut []string
		for peer, end := range w.parts.peers {
			if end != nil && !end.enabled {
				cut = append(cut, strconv.Itoa(peer))
			}
		}
		r.WriteString(` + "`" + `,"cut":[` + "`" + ` + strings.Join(cut, ",") + "]")
		return true
	})
}

// Waits is called when the test begins to wait for agreement on a command, or without one for a leader.
func Waits(command ...any) {
	write("wait", nil, func(r *record) bool {
		if len(command) > 0 {
			r.text("text", commandText(reflect.ValueOf(command[0])))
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
	write("state", w, func(r *record) bool {
		// The launcher also waits for this record to learn that a Save or an apply has settled.
		if waiting := w.unsettled.Swap(false); !r.state(w) && !waiting {
			return false
		}
		r.place(caller())
		return true
	})
}

// peek records the state outside the lock, for a Raft that changes fields without it.
func peek(w *watched) {
	if fakeTime && w.holder.Load() == 0 {
		recordState(w)
	}
}

func recordSave(persister any) {
	if !recording {
		return
	}
	address := reflect.ValueOf(persister).UnsafePointer()
	w := findLive(func(w *watched) bool { return w.parts.persister == address })
	if w == nil {
		return
	}
	write("save", w, func(r *record) bool {
		w.unsettled.Store(true)
		r.numbers(numbersOf(w.raft))
		if _, slice := logOf(w.raft); slice.IsValid() {
			r.number("kept", slice.Len())
		}
		r.place(caller())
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
	if !recording || w == nil {
		return nil
	}
	peek(w)
	write("call", w, func(r *record) bool {
		recorder.messages++
		m = &message{id: recorder.messages, request: &request[0], from: w}
		recorder.flying[m.request] = m
		r.number("id", m.id)
		r.text("to", fmt.Sprint(e.to))
		r.text("method", method)
		r.numbers(numbersOf(reflect.ValueOf(args)))
		if path, slice := logOf(reflect.ValueOf(args)); slice.IsValid() {
			r.text("log", path)
			r.entries(entriesOf(slice, 0))
		}
		counters := make([]uintptr, 24)
		inner, outer := callersIn(counters[:runtime.Callers(2, counters)])
		r.place(inner)
		r.text("outerFile", outer.File)
		r.number("outerLine", outer.Line)
		return true
	})
	return m
}

func recordArrival(request []byte, service *Service) (m *message) {
	if !recording {
		return nil
	}
	w := findLive(func(w *watched) bool { return w.raft.UnsafePointer() == service.receiver.UnsafePointer() })
	if w == nil {
		return nil
	}
	peek(w)
	write("arrival", w, func(r *record) bool {
		if m = recorder.flying[&request[0]]; m == nil {
			return false
		}
		m.to = w
		r.number("id", m.id)
		return true
	})
	return m
}

func recordReply(m *message, reply reflect.Value) {
	if m == nil {
		return
	}
	peek(m.to)
	write("reply", m.to, func(r *record) bool {
		r.number("id", m.id)
		r.numbers(numbersOf(reply))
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
	write(kind, m.from, func(r *record) bool {
		delete(recorder.flying, m.request)
		r.number("id", m.id)
		return true
	})
}

func ownerOfChannel(channel unsafe.Pointer) *watched {
	for _, w := range liveRafts() {
		for _, own := range w.parts.channels {
			if own == channel {
				return w
			}
		}
	}
	return nil
}

func recordApply(channel unsafe.Pointer, value any) {
	w := ownerOfChannel(channel)
	if w == nil {
		return
	}
	peek(w)
	write("apply", w, func(r *record) bool {
		// A Raft may also pass these messages between its own goroutines.
		if len(w.parts.channels) > 1 && strings.Contains(caller().Function, "Raft)") {
			return false
		}
		w.unsettled.Store(true)
		r.numbers(numbersOf(reflect.ValueOf(value)))
		r.text("text", commandText(reflect.ValueOf(value).FieldByName("Command")))
		return true
	})
}

func recordStuck(w *watched, holder uint64, stacks string) {
	write("stuck", w, func(r *record) bool {
		r.number("id", int(holder))
		r.place(callerIn(w.lockedAt[:]))
		r.text("text", stacks)
		return true
	})
}

func recordTimeLimit() {
	write("limit", nil, func(r *record) bool {
		r.text("text", stacks(true))
		return true
	})
}

func recordExit() {
	write("exit", nil, func(r *record) bool {
		if life := runtime.LabCurrentLife(); life != nil {
			r.text("server", life.Name)
		}
		r.text("text", stacks(false))
		return true
	})
}

func init() {
	recorder.begin, recorder.flying = runtime.LabNow(), map[*byte]*message{}
	if recording {
		runtime.LabExits, runtime.LabReceived = recordExit, recordApply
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

// Numbers returns the integers and bools of a struct by their paths.
func Numbers(of any) map[string]int {
	fields := map[string]int{}
	for _, n := range numbersOf(reflect.ValueOf(of)) {
		fields[n.path] = int(n.value)
	}
	return fields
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
	_, slice := logOf(reflect.ValueOf(of))
	if !slice.IsValid() {
		return nil, false
	}
	shape, _ := shapeOf(slice.Type().Elem())
	entries := make([]Entry, slice.Len())
	for i := range entries {
		if e := direct(slice.Index(i)); e.IsValid() {
			entries[i].Term = int(integer(e.Field(shape.term)))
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

// takeSeed reads the seed from the first call. Many students seed their random numbers with the time
// while their package is initialised, so the clock must differ from server to server by then.
func takeSeed() {
	in := bufio.NewReader(os.Stdin)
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
	if info, err := os.Stdin.Stat(); len(os.Args) > 1 || err == nil && info.Mode()&os.ModeCharDevice != 0 {
		fmt.Fprintln(os.Stderr, "This is your Raft as a core. Run: raftarium --core", os.Args[0])
		os.Exit(2)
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
	for name, value := range map[string]string{"LAB_ANSWERS": strconv.Itoa(answers), "LAB_SEED": "1", "LAB_LIMIT": "", "LAB_RECORD": "",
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
)

type watched struct {
	name          string // the server's name in the network
	raft          reflect.Value
	parts         parts
	started, gone atomic.Bool
	holder        atomic.Uint64 // the goroutine that holds the lock, or 0
	heldSince     atomic.Int64
	stuck         atomic.Bool
	lockedAt      [8]uintptr  // the stack of the last Lock, if the run is recorded
	unsettled     atomic.Bool // it has saved or applied since its state was last recorded
	recorded      recordedState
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
	if recording {
		w.lockedAt = [8]uintptr{}
		runtime.Callers(2, w.lockedAt[:])
	}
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
			recordStuck(w, holder, stacks(true))
		}
	}
	return longest
}

func stacks(all bool) string {
	b := make([]byte, 4<<20)
	return string(b[:runtime.Stack(b, all)])
}

func init() {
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

// matching returns the paths whose plain name matches, the shortest first.
func matching(fields map[string]int, pattern *regexp.Regexp) (paths []string) {
	for path := range fields {
		if pattern.MatchString(plain(path)) {
			paths = append(paths, path)
		}
	}
	sort.Slice(paths, func(a, b int) bool {
		return len(paths[a]) < len(paths[b]) || len(paths[a]) == len(paths[b]) && paths[a] < paths[b]
	})
	return paths
}

// valueOf returns the first field that matches one of the patterns, which are tried in order.
func valueOf(fields map[string]int, patterns ...*regexp.Regexp) int {
	for _, pattern := range patterns {
		if paths := matching(fields, pattern); len(paths) > 0 {
			return fields[paths[0]]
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
	grantedName   = regexp.MustCompile(` + "`" + `^(is)?(vote(granted|grant|d)?|grant(ed)?|succe(ss|ed)|ok|accept(ed)?)\?$` + "`" + `)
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

func readRequest(method string, fields map[string]int, hasEntries bool) (r request) {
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
`,
}
