package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"
)

// A player plays one test. Each run is a process of its own.
type player struct {
	options
	lab     *folder
	suite   suite
	test    string
	program string
	work    string
	tally   *tally
}

// How much of a run is recorded. These are the values of LAB_RECORD.
const (
	unrecorded = ""
	brief      = "brief"
	detailed   = "detailed"
)

type printed struct {
	at   time.Duration // on the test's clock; 0 in real time
	text string        // one line
}

type result struct {
	seed      int
	failed    bool
	spins     bool          // the clock stood still
	elapsed   time.Duration // on the test's clock
	prints    []printed
	records   []record   // only if the run was recorded
	retelling *retelling // likewise
}

func (p *player) environment(seed int, recording, dir string) []string {
	// The testers of 2025 and later would write pictures of a failed run.
	env := append(os.Environ(), "LAB_LIMIT="+p.limit.String(), "VIS_ENABLE=never", "GOTRACEBACK=single", "LAB_SEED=", "LAB_HOLD=",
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

func (p *player) play(ctx context.Context, seed int, recording string) (result, error) {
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
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = dir, p.environment(seed, recording, dir), &output, &output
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
	// A brief record of a failed run may lack its end.
	if recording == detailed || recording == brief && !r.failed {
		r.records, err = readRecords(records.Name())
		r.retelling = p.lab.interpret(r.records, recording == detailed)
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
