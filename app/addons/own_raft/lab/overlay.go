package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
)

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
