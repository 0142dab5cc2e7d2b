package main

// `class` tests each hand-in of a class. Each one's result is a file of its own, so a run can be
// resumed, and several machines can share the work.

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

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
