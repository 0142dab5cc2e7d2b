package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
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
