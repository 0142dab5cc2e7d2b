package main

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// A silence measures for how long a run has not reported its clock. Time in which the run only waits
// for a core does not count, or a busy machine would make correct code look like an endless loop.
type silence struct {
	proc    string // the run's folder in /proc; without it, all time counts
	length  time.Duration
	cpu     time.Duration // what the run had used at the last call of add
	sampled bool
}

// add counts the time that has passed since its last call.
func (s *silence) add(passed time.Duration) {
	cpu, busiest := usageIn(s.proc)
	switch {
	case busiest == 0:
		s.length += passed
	case s.sampled:
		s.length += max(0, min(passed, cpu-s.cpu))
	}
	s.cpu, s.sampled = cpu, true
}

// usageIn returns a process's CPU time, and the busiest of its threads that run or are ready to, or 0.
func usageIn(proc string) (cpu time.Duration, busiest int) {
	const state, userTicks, systemTicks, tick = 0, 11, 12, 10 * time.Millisecond // see proc(5)
	most := -1
	threads, _ := filepath.Glob(proc + "/task/*/stat")
	for _, thread := range threads {
		line, _ := os.ReadFile(thread)
		fields := strings.Fields(string(line[strings.LastIndex(string(line), ")")+1:]))
		if len(fields) <= systemTicks {
			continue
		}
		user, _ := strconv.Atoi(fields[userTicks])
		system, _ := strconv.Atoi(fields[systemTicks])
		cpu += time.Duration(user+system) * tick
		if fields[state] == "R" && user+system > most {
			most = user + system
			busiest, _ = strconv.Atoi(filepath.Base(filepath.Dir(thread)))
		}
	}
	return cpu, busiest
}

// askForStacks ends the run. Go prints a running goroutine's stack only on the thread that gets the
// signal, and Linux prefers the thread whose id the sender names.
func (s *silence) askForStacks(process *os.Process) {
	if _, busiest := usageIn(s.proc); busiest != 0 {
		if thread, err := os.FindProcess(busiest); err == nil && thread.Signal(syscall.SIGQUIT) == nil {
			return
		}
	}
	_ = process.Signal(syscall.SIGQUIT)
}
