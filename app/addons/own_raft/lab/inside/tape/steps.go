//go:build lab && go1.21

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
