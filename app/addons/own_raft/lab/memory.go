package main

// How much memory the runs and their records may take. Gradescope ends a job that needs more than 768 MB.

import (
	"fmt"
	"os"
	"runtime/debug"
	"time"
)

// `class -gradescope` sets this for the `test` that it starts.
const smallMemoryVariable = "LAB_SMALL_MEMORY"

type memoryLimits struct {
	prints  int // bytes of a run's output that are kept at least
	garbage int // from here on, a run whose clock stands still collects its garbage
	run     int // a larger run is ended; 0: no limit
	records int // larger records are not read; 0: no limit
}

var memory = memoryLimits{prints: 32 << 20, garbage: 2 << 30}

func limitMemory() {
	debug.SetGCPercent(400) // records live briefly, and collecting them often would cost more than reading them
	if os.Getenv(smallMemoryVariable) != "" {
		memory = memoryLimits{prints: 2 << 20, garbage: 400 << 20, run: 480 << 20, records: 300 << 20}
		debug.SetMemoryLimit(160 << 20)
	}
}

// watchMemory kills a run that grows too large. Call its result when the run has ended, to learn if it did.
func watchMemory(process *os.Process) (killed func() bool) {
	if memory.run == 0 {
		return func() bool { return false }
	}
	debug.FreeOSMemory() // the records of the last run must make room
	ended, verdict := make(chan struct{}), make(chan bool, 1)
	go func() {
		for size, resident := 0, 0; resident*os.Getpagesize() <= memory.run; {
			select {
			case <-ended:
				verdict <- false
				return
			case <-time.After(10 * time.Millisecond):
				pages, _ := os.ReadFile(fmt.Sprint("/proc/", process.Pid, "/statm"))
				_, _ = fmt.Sscan(string(pages), &size, &resident)
			}
		}
		verdict <- process.Kill() == nil
	}()
	return func() bool {
		close(ended)
		return <-verdict
	}
}

// fitsMemory reports whether the records in this file can be read.
func fitsMemory(records *os.File) bool {
	const growth = 20 // from the file to the records, their events and the trace
	info, err := records.Stat()
	return memory.records == 0 || err == nil && info.Size()*growth <= int64(memory.records)
}
