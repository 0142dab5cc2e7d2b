//go:build lab && go1.21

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

// Write makes one record. `fill` returns false if there is nothing to record.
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
