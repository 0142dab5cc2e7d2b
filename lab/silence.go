package main

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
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
	cpu, wantsCore := usageIn(s.proc)
	switch {
	case !wantsCore:
		s.length += passed
	case s.sampled:
		s.length += max(0, min(passed, cpu-s.cpu))
	}
	s.cpu, s.sampled = cpu, true
}

// usageIn returns a process's CPU time, and whether one of its threads runs or is ready to.
func usageIn(proc string) (cpu time.Duration, wantsCore bool) {
	const state, userTicks, systemTicks, tick = 0, 11, 12, 10 * time.Millisecond // see proc(5)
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
		wantsCore = wantsCore || fields[state] == "R"
	}
	return cpu, wantsCore
}
