// What a Raft of the MIT labs (6.5840) does, line by line, for `raftarium view`.
//
// Copy this file beside raft.go, call its methods where your state changes (each says where), and run
//
//	RAFT_TRACE=trace.jsonl go test -run 3A
//	raftarium view --check trace.jsonl
//
// It fits the labs of 2024, 2025 and 2026. Lines are appended, since in 2026 each server is a process of
// its own: remove the file when you no longer need the earlier runs.
//
// Without RAFT_TRACE nothing is written. All methods but Crash are called with rf.mu held: then the
// lines of a server have the order of its changes. The first argument is rf.currentTerm as it is by
// then. A term that rises alone needs no line, since every line tells it.
package raft

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"
)

// A server's number is unique only within its group.
type traceServer struct {
	group string
	me    int
}

// What the servers of one process share. Before 2026 a test runs them all in one.
var traceFile struct {
	sync.Mutex
	once   sync.Once
	file   *os.File                // nil: nobody asked for a trace
	test   string                  // that runs
	logs   map[traceServer][]int   // the terms of the entries in the trace, by their indexes
	lives  map[traceServer]*Tracer // the newest of each server
	groups map[string]string       // from TraceGroup, by goroutine
}

// A Tracer belongs to one life of a server: a field of Raft that Make() fills.
type Tracer struct {
	traceServer
	killed func() bool
	term   int
	silent bool
}

// TraceFields are further fields of a line, as docs/trace-your-own.md lists them.
type TraceFields map[string]interface{}

// tracing opens the file at its first call.
func tracing() bool {
	traceFile.once.Do(func() {
		name := os.Getenv("RAFT_TRACE")
		if name == "" {
			return
		}
		file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644)
		if err != nil {
			fmt.Fprintln(os.Stderr, "trace:", err)
			return
		}
		traceFile.file = file
		traceFile.logs = map[traceServer][]int{}
		traceFile.lives = map[traceServer]*Tracer{}
		traceFile.groups = map[string]string{}
	})
	return traceFile.file != nil
}

// NewTracer goes into Make(), before the first goroutine starts:
//
//	rf.trace = NewTracer(me, rf.killed) // 2024, 2025
//	rf.trace = NewTracer(me)            // 2026, which has no killed()
func NewTracer(me int, killed ...func() bool) *Tracer {
	t := &Tracer{traceServer: traceServer{me: me}, killed: func() bool { return false }}
	if len(killed) > 0 && killed[0] != nil {
		t.killed = killed[0]
	}
	if !tracing() {
		return t
	}
	traceFile.Lock()
	defer traceFile.Unlock()
	if test := traceTestName(); test != "" && test != traceFile.test {
		traceFile.test = test
		for _, life := range traceFile.lives {
			life.silent = true
		}
		t.write("run", 0, TraceFields{"node": 0, "reason": test})
	}
	t.group = traceGroupOfProcess()
	if group, named := traceFile.groups[traceGoroutine()]; named && t.group == "" {
		t.group = group
	}
	delete(traceFile.groups, traceGoroutine())
	if before := traceFile.lives[t.traceServer]; before != nil {
		before.silent = true
	}
	traceFile.lives[t.traceServer] = t
	return t
}

// TraceGroup names the group of the Raft that this goroutine makes next, so that the groups of a sharded
// store do not look like one cluster with several leaders. It goes into the function that starts a
// server, before Make() or MakeRSM():
//
//	raft.TraceGroup(gid)
//
// The labs of 2026 do not need it.
func TraceGroup(group interface{}) {
	if tracing() {
		traceFile.Lock()
		defer traceFile.Unlock()
		traceFile.groups[traceGoroutine()] = fmt.Sprint(group)
	}
}

// traceGoroutine is the number of the calling goroutine: its stack begins with "goroutine 7 [running]:".
func traceGoroutine() string {
	stack := make([]byte, 64)
	return strings.Fields(string(stack[:runtime.Stack(stack, false)]))[1]
}

// traceGroupOfProcess reads the arguments with which the tester of 2026 starts a server: options, the
// group, the server's number, the number of servers, and the tester's address. That address is new in
// each test, so it also keeps the tests apart. In any other process the result is "".
func traceGroupOfProcess() string {
	args := os.Args[1:]
	for len(args) > 0 && strings.HasPrefix(args[0], "-") {
		args = args[1:]
	}
	if len(args) < 4 {
		return ""
	}
	for _, number := range args[:3] {
		if _, err := strconv.Atoi(number); err != nil {
			return ""
		}
	}
	return args[0] + " of test " + args[3]
}

// open locks the file, unless this life is over. Before 2026 the labs never stop the goroutines of a killed server,
// and the next life has the same number: what the old one still does is no part of the run.
func (t *Tracer) open() bool {
	if t == nil || traceFile.file == nil {
		return false
	}
	traceFile.Lock()
	if t.silent || t.killed() {
		traceFile.Unlock()
		return false
	}
	return true
}

func (t *Tracer) line(kind string, term int, more TraceFields) {
	if t.open() {
		defer traceFile.Unlock()
		t.write(kind, term, more)
	}
}

// write REQUIRES the lock.
func (t *Tracer) write(kind string, term int, more TraceFields) {
	t.term = term
	fields := TraceFields{"node": t.me, "kind": kind, "term": term}
	if t.group != "" {
		fields["group"] = t.group
	}
	for name, value := range more {
		fields[name] = value
	}
	text, err := json.Marshal(fields)
	if err != nil {
		fmt.Fprintln(os.Stderr, "trace:", err)
		return
	}
	// Unix time is the same in all processes. One write a line, so that their lines do not mix.
	fmt.Fprintf(traceFile.file, "{\"tick\":%d,%s\n", time.Now().UnixNano()/1000, text[1:])
}

// has: whether the log that was told has this entry. REQUIRES the lock.
func (t *Tracer) has(index, term int) bool {
	terms := traceFile.logs[t.traceServer]
	return index < len(terms) && terms[index] == term
}

// resize makes the log that was told end at `last`. REQUIRES the lock.
func (t *Tracer) resize(last int) {
	terms := traceFile.logs[t.traceServer]
	for len(terms) <= last {
		terms = append(terms, 0)
	}
	traceFile.logs[t.traceServer] = terms[:last+1]
}

// put makes the entry the last one of the log that was told. REQUIRES the lock.
func (t *Tracer) put(index, term int) {
	t.resize(index)
	traceFile.logs[t.traceServer][index] = term
}

// install follows a snapshot, which takes the place of a log that lacks its last entry. REQUIRES the lock.
func (t *Tracer) install(index, term int) {
	if !t.has(index, term) {
		traceFile.logs[t.traceServer] = nil
		t.put(index, term)
	}
}

// recall reads what earlier processes of this server have written of its log. REQUIRES the lock.
func (t *Tracer) recall() {
	file, err := os.Open(traceFile.file.Name())
	if err != nil {
		return
	}
	defer file.Close()
	node := []byte(fmt.Sprintf(`"node":%d,`, t.me))
	for lines := bufio.NewScanner(file); lines.Scan(); {
		text := lines.Bytes()
		// Most lines are of others, or messages: they are not worth decoding.
		if !bytes.Contains(text, node) || !bytes.Contains(text, []byte(t.group)) || bytes.Contains(text, []byte(`"type":`)) {
			continue
		}
		var line struct {
			Group, Kind       string
			Last, From, Index int
			EntryTerm         int `json:"entry_term"`
			Entries           [][]interface{}
		}
		if json.Unmarshal(text, &line) != nil || line.Group != t.group {
			continue
		}
		switch line.Kind {
		case "start":
			traceFile.logs[t.traceServer] = nil
		case "restart":
			t.resize(line.Last)
		case "truncate":
			t.resize(line.From - 1)
		case "snapshot":
			t.install(line.Index, line.EntryTerm)
		case "append":
			for _, entry := range line.Entries {
				t.put(int(entry[0].(float64)), int(entry[1].(float64)))
			}
		}
	}
}

// cut tells that entries are gone, if there were any. REQUIRES the lock.
func (t *Tracer) cut(term, from int) {
	if from < len(traceFile.logs[t.traceServer]) {
		t.resize(from - 1)
		t.write("truncate", term, TraceFields{"from": from})
	}
}

// Start goes into Make(), right behind readPersist(). `saved` is persister.RaftStateSize() > 0: such a
// server comes back. `last` is the last index of its log, `snapshot` the one up to which a snapshot
// stands for it, or 0.
func (t *Tracer) Start(saved bool, term, votedFor, last, snapshot int) {
	if !t.open() {
		return
	}
	defer traceFile.Unlock()
	kind := "restart"
	if !saved {
		kind = "start"
		traceFile.logs[t.traceServer] = nil
	} else if _, known := traceFile.logs[t.traceServer]; !known {
		t.recall()
	}
	t.resize(last)
	t.write(kind, term, TraceFields{"vote": votedFor, "last": last, "commit": snapshot, "applied": snapshot})
}

// traceTestName is that of the test that calls Make(), if one does.
func traceTestName() string {
	callers := make([]uintptr, 100)
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers)])
	for {
		frame, more := frames.Next()
		name := frame.Function[strings.LastIndex(frame.Function, "/")+1:] // raft.TestBackup2B, or with .func1
		if parts := strings.Split(name, "."); len(parts) > 1 && strings.HasPrefix(parts[1], "Test") && parts[1] != "TestMain" {
			return parts[1]
		}
		if !more {
			return ""
		}
	}
}

// Crash goes into Kill(), after the line that sets rf.dead. It needs no lock. The labs of 2026 have no
// Kill(): there the trace shows a restart alone.
func (t *Tracer) Crash() {
	if t == nil || traceFile.file == nil {
		return
	}
	traceFile.Lock()
	defer traceFile.Unlock()
	if !t.silent {
		t.silent = true
		t.write("crash", t.term, nil)
	}
}

// Role: where it becomes "follower", "candidate" or "leader", and its term is already the new one.
func (t *Tracer) Role(term int, role string) { t.line("role", term, TraceFields{"role": role}) }

// Vote: where votedFor becomes a server, also itself.
func (t *Tracer) Vote(term, candidate int) {
	t.line("vote", term, TraceFields{"candidate": candidate, "granted": true})
}

// Append: where an entry is put into the log, each with its index. One that is there already is left out.
func (t *Tracer) Append(term, index, entryTerm int, command interface{}) {
	if !t.open() {
		return
	}
	defer traceFile.Unlock()
	if t.has(index, entryTerm) {
		return
	}
	t.put(index, entryTerm)
	t.write("append", term, TraceFields{"entries": entryText(index, entryTerm, command)})
}

// Truncate: where entries are cut off the end of the log, with the index of the first, before others take
// their place. Not where a snapshot takes the place of the beginning.
func (t *Tracer) Truncate(term, from int) {
	if t.open() {
		defer traceFile.Unlock()
		t.cut(term, from)
	}
}

// Saved: behind persister.Save() (in older labs SaveRaftState() and SaveStateAndSnapshot()), with what was
// saved. `last` is the last index of the log; if it has become shorter and nobody said so, this does.
//
// The tests take their copy of the disk a moment before they call Kill(). What is saved in between is
// lost, though this line was written: a "though it was on its disk" right behind a crash may be that.
func (t *Tracer) Saved(term, votedFor, last int) {
	if !t.open() {
		return
	}
	defer traceFile.Unlock()
	t.cut(term, last+1)
	t.write("durable", term, TraceFields{"last": last, "stored_term": term, "stored_vote": votedFor})
}

// Commit: where commitIndex rises.
func (t *Tracer) Commit(term, commitIndex int) {
	t.line("commit", term, TraceFields{"commit": commitIndex})
}

// Apply: for each entry that goes to applyCh, before rf.mu is given back to send it. Behind that it is too
// late: the tester may have called Snapshot() or Kill() by then.
func (t *Tracer) Apply(term, index, entryTerm int, command interface{}) {
	t.line("apply", term, TraceFields{"applied": index, "entries": entryText(index, entryTerm, command)})
}

// Installed: where the leader's snapshot takes the place of the log: in InstallSnapshot(), or in
// CondInstallSnapshot() if your lab has one. A snapshot of its own, in Snapshot(), changes nothing that
// others could see: it needs no line.
func (t *Tracer) Installed(term, lastIncludedIndex, lastIncludedTerm int) {
	if !t.open() {
		return
	}
	defer traceFile.Unlock()
	t.install(lastIncludedIndex, lastIncludedTerm)
	t.write("snapshot", term, TraceFields{"index": lastIncludedIndex, "entry_term": lastIncludedTerm})
}

// Send: "vote", "append" or "snapshot" where their arguments are made, since Call() itself has no lock;
// "vote-reply" or "append-reply" at the end of a handler, behind persist(). (If both are deferred, this
// defer stands above that of persist().) With fields:
//
//	"vote"          "index" and "entry_term" of the last entry
//	"append"        "index": args.PrevLogIndex, "entry_term": args.PrevLogTerm
//	"vote-reply"    "reject": !reply.VoteGranted
//	"append-reply"  "reject": !reply.Success, "index": the last entry that the append brought,
//	                args.PrevLogIndex+len(args.Entries), or args.PrevLogIndex if it is refused
func (t *Tracer) Send(term, to int, what string, more TraceFields) {
	t.message("send", term, "to", to, what, more)
}

// Receive: at the beginning of a handler, and where Call() has returned true and rf.mu is held again. Replies
// have the same fields as above.
func (t *Tracer) Receive(term, from int, what string, more TraceFields) {
	t.message("receive", term, "from", from, what, more)
}

func (t *Tracer) message(kind string, term int, side string, peer int, what string, more TraceFields) {
	fields := TraceFields{"type": what, side: peer}
	for name, value := range more {
		fields[name] = value
	}
	t.line(kind, term, fields)
}

// entryText has the command as JSON: what %v prints of a pointer differs from server to server. In a
// trace a backslash stands twice.
func entryText(index, term int, command interface{}) []interface{} {
	text, err := json.Marshal(command)
	if err != nil {
		text = []byte(fmt.Sprintf("%T", command))
	}
	if len(text) > 200 {
		text = append(text[:200:200], fmt.Sprintf("… (%d bytes)", len(text))...)
	}
	return []interface{}{[]interface{}{index, term, strings.ReplaceAll(string(text), `\`, `\\`)}}
}
