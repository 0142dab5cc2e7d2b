package main

// The changes to Go's own library, as the compiler sees it. The files on the disk stay as they are.

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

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
