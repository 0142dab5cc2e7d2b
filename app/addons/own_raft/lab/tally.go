package main

// Collects what one `test` has found. Each cause counts once. This is also the object of -json.

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

type testRow struct {
	Name        string  `json:"name"`
	Passes      bool    `json:"passes"`
	Seeds       int     `json:"seeds"` // how many were played
	FailedSeeds []int   `json:"failed_seeds"`
	Message     string  `json:"message,omitempty"`
	Suspicion   bool    `json:"failure_is_suspicion,omitempty"`
	Seconds     float64 `json:"seconds"`

	next     string   // the command that plays its failure again
	symptoms []string // of the failures that were reported
}

type cause struct {
	What      string   `json:"what"`
	Places    []string `json:"look_at"`
	Guess     bool     `json:"look_at_is_guess,omitempty"`
	Finding   bool     `json:"finding"` // no test of the lab fails for it
	Test      string   `json:"first_in"`
	Seed      int      `json:"seed,omitempty"`
	Trace     string   `json:"trace,omitempty"`
	Fails     []string `json:"fails"`
	Unnoticed []string `json:"unnoticed_in"`
	Checks    []string `json:"fails_in_raftarium"`
	MayFail   []string `json:"may_fail,omitempty"` // it is a possible cause of these tests' failures
	Next      string   `json:"next,omitempty"`     // the command that leads to it
	Smallest  []string `json:"smallest_case,omitempty"`

	topics  []topic
	gravity gravity
}

type tally struct {
	Version     int        `json:"version"`
	ExitCode    int        `json:"exit_code"`
	Error       string     `json:"error,omitempty"`
	FailedSeeds int        `json:"failed_seeds"`
	Findings    int        `json:"findings"`
	Tests       []*testRow `json:"tests"`
	Causes      []*cause   `json:"causes"`
	Suspicions  []string   `json:"suspicions,omitempty"`  // from core check and the campaign
	SmallCases  int        `json:"small_cases,omitempty"` // how many were tried
	NotChecked  []string   `json:"not_recognised"`
	LeftOut     []string   `json:"left_out"`
	NotPlayed   []string   `json:"not_played,omitempty"` // until the end: all chosen tests

	byRule map[string]*cause
	traced bool // a trace has been written
}

const tallyVersion = 1

func newTally() *tally {
	return &tally{Version: tallyVersion, Tests: []*testRow{}, Causes: []*cause{}, NotChecked: []string{}, LeftOut: []string{}, byRule: map[string]*cause{}}
}

func joined[T comparable](list []T, more ...T) []T {
	for _, one := range more {
		if !slices.Contains(list, one) {
			list = append(slices.Clip(list), one)
		}
	}
	return list
}

func counted(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprint(n, " ", noun, "s")
}

func (t *tally) addTest(name string, suspicion bool) *testRow {
	t.Tests = append(t.Tests, &testRow{Name: name, FailedSeeds: []int{}, Suspicion: suspicion})
	return t.Tests[len(t.Tests)-1]
}

// passes reports whether all tests of a part pass, such as "B".
func (t *tally) passes(part string) bool {
	return !slices.ContainsFunc(t.Tests, func(row *testRow) bool {
		parts := partsOf([]string{row.Name})
		return !row.Passes && (parts == nil || parts[0] == part)
	})
}

// firstLine returns "raft.go:12" for a place that may also name its function.
func firstLine(places []string) string {
	if len(places) == 0 {
		return ""
	}
	line, _, _ := strings.Cut(places[0], " (")
	return line
}

// known returns the cause that lies in the same line. For one topic, any line in common will do.
func (t *tally) known(f finding) *cause {
	for _, c := range t.Causes {
		shares := f.topic != "" && slices.Contains(c.topics, f.topic) && slices.ContainsFunc(f.places, func(place string) bool { return slices.Contains(c.Places, place) })
		if shares || len(f.places) > 0 && firstLine(c.Places) == firstLine(f.places) || len(f.places) == 0 && c == t.byRule[f.rule] {
			return c
		}
	}
	return nil
}

func (t *tally) causeOf(f finding, test string, seed int) (c *cause, isNew bool) {
	if c = t.known(f); c == nil {
		c = &cause{What: f.what, Places: append([]string{}, f.places...), Guess: f.guess, Test: test, Seed: seed, Fails: []string{}, Unnoticed: []string{}, Checks: []string{}}
		t.Causes, isNew = append(t.Causes, c), true
	}
	if f.mistake == nil {
		c.gravity = max(c.gravity, symptom)
	} else {
		c.gravity = max(c.gravity, f.mistake.gravity)
	}
	if c.topics = joined(c.topics, f.topic); f.rule != "" {
		t.byRule[f.rule] = c
	}
	return c, isNew
}

func (c *cause) noteUnnoticed(test string) { c.Unnoticed = joined(c.Unnoticed, test) }

func (c *cause) where() string {
	if len(c.Places) == 0 {
		return ""
	}
	return ", at " + listPlaces(c.Places[:1], c.Guess)
}

func (t *tally) conclude(o options, err error) {
	if o.testsOnly {
		t.LeftOut = append(t.LeftOut, "all findings: -tests-only does not look for them")
	}
	for _, row := range t.Tests {
		t.FailedSeeds += len(row.FailedSeeds)
		t.NotPlayed = slices.DeleteFunc(t.NotPlayed, func(name string) bool { return name == row.Name && row.Seeds > 0 })
	}
	t.Tests = slices.DeleteFunc(t.Tests, func(row *testRow) bool { return row.Seeds == 0 })
	t.rankCauses()
	for _, c := range t.Causes {
		c.Unnoticed = slices.DeleteFunc(c.Unnoticed, func(test string) bool { return slices.Contains(c.Fails, test) })
		onlySuspected := c.gravity == symptom && len(c.MayFail) > 0
		if c.Finding = len(c.Fails) == 0 && !onlySuspected && !o.testsOnly; c.Finding {
			t.Findings++
		}
	}
	switch {
	case err != nil:
		t.ExitCode, t.Error = exitCannotRun, err.Error()
	case t.FailedSeeds > 0 || o.strict && t.Findings > 0:
		t.ExitCode = exitFails
	}
}

// abridged names the first few.
func abridged(names []string) string {
	const most = 4
	if len(names) > most+1 {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}

func (t *tally) counts(real bool) string {
	unit := "failed seed"
	if real {
		unit = "failed run"
	}
	return counted(t.FailedSeeds, unit) + ", " + counted(t.Findings, "finding")
}

func (t *tally) json() []byte {
	text, _ := json.Marshal(t) // it holds nothing that JSON lacks
	return append(text, '\n')
}
