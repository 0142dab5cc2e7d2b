package main

// Runs `raftarium core check --lab`, and reports its behaviours and its small cases.

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// A behaviour is a line of `core check --json`. A group of small cases has such a line, too.
type behaviour struct {
	Name, Part, Text, Why string
	Difference, Rule      string // the name of the rule that is broken, and its sentence
	Holds                 bool
	Checked               *bool
	TimedOut              bool `json:"timed_out"`

	Recording, Calls string // a failure has one of these files
	Event, Node      int

	Cases      *int // how many were tried; only a group has this and the fields below
	Smallest   []string
	NotChecked []struct {
		Situations int
		Why        string
	} `json:"not_checked"`
}

// checkPart returns the lines that were printed before the time was up.
func (e examiner) checkPart(ctx context.Context, core, part string) (rows []behaviour, err error) {
	var complaint bytes.Buffer
	cmd := raftariumCommand(ctx, "core", "check", "--lab", "--json", "--part", "3"+part, "--out", "failures", shellWord(core))
	cmd.Dir, cmd.Stderr = e.overlay.work, &complaint
	output, _ := cmd.Output()
	if why := misfit.FindString(string(output) + complaint.String()); why != "" {
		return nil, fmt.Errorf("%s", why)
	}
	if len(output) == 0 && ctx.Err() == nil {
		return nil, fmt.Errorf("raftarium core check gives no result: %s", complaint.String())
	}
	for decoder := json.NewDecoder(bytes.NewReader(output)); decoder.More(); {
		var b behaviour
		if err := decoder.Decode(&b); err != nil {
			return nil, fmt.Errorf("the output of raftarium core check cannot be read: %w", err)
		}
		rows = append(rows, b)
	}
	const exitViolated = 4
	if code := cmd.ProcessState.ExitCode(); ctx.Err() == nil && code != 0 && code != exitViolated {
		e.leaveOut("the rest of core check's part 3"+part, oneLine(fmt.Sprint("it has ended with ", cmd.ProcessState, " ", complaint.String())))
	}
	return rows, nil
}

// check returns an error if there is no verdict.
func (e examiner) check(ctx context.Context, core string, parts []string) error {
	begin := time.Now()
	var all []behaviour
	note := ""
	for _, part := range parts {
		e.out.progress("core check: part %s", part)
		rows, err := e.checkPart(ctx, core, part)
		if err != nil {
			return err
		}
		for _, b := range rows {
			// A part repeats a failure of an earlier one that it builds on.
			if !slices.ContainsFunc(all, func(other behaviour) bool { return other.Name == b.Name }) {
				all = append(all, b)
			}
		}
		blocking := slices.IndexFunc(all, behaviour.blocks)
		if blocking >= 0 && e.tally.passes(part) {
			return fmt.Errorf("lab.go seems to misread your RPCs, because the tests pass and “%s” fails", all[blocking].Text)
		}
		if ctx.Err() == context.DeadlineExceeded && len(all) > 0 {
			e.leaveOut("the rest of core check and its small cases, from part 3"+part+" on", outOfTime)
			break
		} else if ctx.Err() != nil {
			return ctx.Err()
		}
		if blocking >= 0 && part != parts[len(parts)-1] { // later parts would report the same again
			note = "; the parts after 3" + part + " build on these, and are left out"
			break
		}
	}
	var behaviours, groups []behaviour
	for _, b := range all {
		if b.Cases == nil {
			behaviours = append(behaviours, b)
		} else {
			groups, e.tally.SmallCases = append(groups, b), e.tally.SmallCases+*b.Cases
		}
	}
	e.out.line("%-*s %s%s (%.1f s)", nameWidth, "core check", howManyHold(behaviours, "behaviours"), note, time.Since(begin).Seconds())
	e.reportRows(ctx, core, behaviours)
	if groups != nil {
		e.out.line("%-*s %d tried; %s", nameWidth, "small cases", e.tally.SmallCases, howManyHold(groups, "groups"))
		e.reportRows(ctx, core, groups)
	} else if ctx.Err() == nil {
		e.leaveOut("the small cases", "your Raftarium has tried none; it may be older than this lab.go")
	}
	return nil
}

func howManyHold(rows []behaviour, noun string) string {
	holding, unchecked := 0, 0
	for _, b := range rows {
		if b.Holds {
			holding++
		} else if !b.fails() {
			unchecked++
		}
	}
	summary := fmt.Sprintf("%d of %d %s hold", holding, len(rows), noun)
	if unchecked > 0 {
		summary += fmt.Sprintf(", and %d could not be checked", unchecked)
	}
	return summary
}

func (e examiner) reportRows(ctx context.Context, core string, rows []behaviour) {
	e.reportUnchecked(rows)
	for _, b := range rows {
		if !b.fails() {
			continue
		}
		// A scenario may fail at a wrong step that has nothing to do with its title.
		title := cmp.Or(strings.TrimSuffix(b.Rule, "."), b.Text)
		e.report("core check", e.hintFromRun(ctx, core, b), "“"+title+"” fails", b.Why, b.proves(),
			"core check --lab --only "+b.Name+" --out failures ./my-raft", b.Smallest...)
	}
}

// reportUnchecked gives the names and the reason. It points at no line, since nothing is known to be wrong.
func (e examiner) reportUnchecked(all []behaviour) {
	var reasons []string
	titles := map[string][]string{}
	add := func(why, title string) { reasons, titles[why] = joined(reasons, why), append(titles[why], title) }
	for _, b := range all {
		if !b.Holds && !b.fails() {
			add(strings.TrimPrefix(b.Why, "not checked: "), "“"+b.Text+"”")
			continue
		}
		for _, some := range b.NotChecked {
			add(some.Why, counted(some.Situations, "situation")+" of “"+b.Text+"”")
		}
	}
	for _, why := range reasons {
		e.tally.LeftOut = append(e.tally.LeftOut, "core check could not check "+strings.Join(titles[why], ", ")+": "+why)
		printDetail(e.out, "not checked", abridged(titles[why])+": "+why)
	}
}

func (b behaviour) fails() bool { return !b.Holds && b.Checked == nil }

// proves reports whether the failure shows a mistake. Correct code may be slower than a scenario waits.
// Only the test of the timer has no other way to fail than by waiting. And no candidate needs seconds to count its votes.
func (b behaviour) proves() bool {
	if b.Cases != nil { // the small cases judge by what Raft allows, but they do not wait for ever either
		return b.Difference != "no-progress"
	}
	// A follower may commit beyond a request if those entries are from the same leader. And it may refuse a late request.
	if b.Difference == "append-refused" && !b.blocks() || b.Difference == "commits-too-much" && !strings.Contains(b.Name, "conflict") {
		return false
	}
	return !b.TimedOut || b.Difference == "majority-not-leading" || b.Name == "refusal-keeps-timer" && strings.Contains(b.Why, "reset the timer")
}

// blocks reports whether a cluster cannot even elect a leader, or replicate an entry.
func (b behaviour) blocks() bool { return b.fails() && (b.Name == "election" || b.Name == "write") }
