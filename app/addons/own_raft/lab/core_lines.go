package main

// Finds the student's line for a failure of `core check`. The core plays that node's calls once more, and
// records the statements that change a field.

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"time"
)

// sitesOfFailure returns the sites that ran in the call that failed; for a lost value, those after its last
// save. It returns nil if that cannot be played.
func (e examiner) sitesOfFailure(ctx context.Context, core string, b behaviour) (ran []*record) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	calls := b.Calls
	if calls == "" {
		calls = b.Recording + ".calls"
		write := raftariumCommand(ctx, "core", "calls", b.Recording, "--at", fmt.Sprint("event:", b.Event), "--node", fmt.Sprint("n", b.Node), "--out", calls)
		if write.Dir = e.overlay.work; b.Node == 0 || write.Run() != nil {
			return nil
		}
	}
	file, err := os.CreateTemp(e.overlay.work, "records")
	if err != nil {
		return nil
	}
	defer file.Close()
	play := exec.CommandContext(ctx, core, calls)
	play.Dir, play.Env, play.ExtraFiles = e.overlay.work, append(os.Environ(), "LAB_CORE_RECORD="+detailed), []*os.File{nil, file}
	_ = play.Run() // the last call may end the core
	records, _ := readRecords(file.Name())
	begin := slices.IndexFunc(records, func(r record) bool { return r.Kind == "stop" })
	for i := begin + 1; begin >= 0 && i < len(records) && ctx.Err() == nil; i++ {
		if records[i].Kind == "ran" {
			ran = append(ran, &records[i])
		} else if records[i].Kind == "save" && leftUnsaved[b.Difference] != "" {
			ran = nil
		}
	}
	return ran
}

// hintFromRun is sure of a line only if no other one has written the wrong field in that call.
func (e examiner) hintFromRun(ctx context.Context, core string, b behaviour) hint {
	h := hintFor(b.Name, b.Difference, b.Why)
	if other, named := smallCaseHints[b.Difference]; named && b.Cases != nil {
		h = other
	} else if _, named := differenceHints[b.Difference]; !named && b.Cases != nil {
		h = hint{[]topic{topic(b.Name + " " + b.Difference)}, clue{field: "."}}
	}
	field := cmp.Or(wronglyWritten[b.Difference], leftUnsaved[b.Difference])
	if field == "" && b.Cases == nil {
		return h
	}
	source, ran := e.overlay.lab.source(), e.sitesOfFailure(ctx, core, b)
	written := clue{field: field, ran: ran, cuts: field == logField}
	if last := source.lastWrite(written); last != nil {
		others := slices.DeleteFunc(slices.Clone(ran), func(r *record) bool { return r.ID == last.ID })
		written.guess = source.lastWrite(clue{field: field, ran: others}) != nil
		return hint{h.topics, written}
	}
	if ran == nil && h.clue.field == "." {
		return hint{h.topics, noClue}
	}
	if h.clue.ran, h.clue.guess = ran, true; ran != nil && h.clue.handler == "" && h.clue.reads != "" {
		h.clue.stack = ran[len(ran)-1].Stack // the search begins in a function that has run
	}
	return h
}
