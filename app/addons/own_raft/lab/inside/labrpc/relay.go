//go:build lab && go1.21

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

// RelayedEnd returns an end whose calls go to `relay`.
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

// input returns standard input, or the file from `raftarium core calls` that the first argument names.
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
	fmt.Fprintln(os.Stderr, "It also plays a file from `raftarium core calls`, if you name one that exists.")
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
