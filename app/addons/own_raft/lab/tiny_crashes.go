package main

// Leads from a panic or a stall in a TinyKV peer to the values that the line has read, and to their writers.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A crashScene is a peer at the moment at which its goroutine panics, or ends the program.
type crashScene struct {
	turn   *peerTurn
	values map[string]valueWrite
}

func (t *tinyTeller) noteCrash(u *peerTurn, r *record) {
	if t.crashes == nil {
		t.crashes = map[int]*crashScene{}
	}
	t.findOddities(u)
	t.crashes[r.Goroutine] = &crashScene{u, maps.Clone(u.peer.values)}
}

// explainScene adds to the finding of a crash. The scene may be nil.
func (lab *folder) explainScene(f finding, scene *crashScene) finding {
	if scene == nil {
		return f
	}
	frames := lab.framesOf(f.stack)
	if len(frames) == 0 {
		return f
	}
	u := scene.turn
	inputs := lab.routeIn(cmp.Or(u.end, u.lastWrite)).inputsOf([]codeLine{frames[0].whole()})
	if f.root = oddityBehind(u, inputs, true); f.root != nil {
		f.root = cmp.Or(lab.rootOfMistake(f.root), f.root)
	}
	f.basis = fmt.Sprintf("it stopped here when %s %s", u.peer.name, u.occasion())
	if got := u.got; got != nil {
		f.basis += fmt.Sprintf(" (Term %d, Index %d, LogTerm %d, Commit %d, entries: %d)", got.term, got.index, got.logTerm, got.commit, got.count)
	}
	f.basis += "; the cause may lie earlier"
	f.inputs = lab.describeInputs(scene, inputs)
	return f
}

// explainWait adds the values that the first line of a stall has read. It leaves out those that have changed since.
func (lab *folder) explainWait(f finding) finding {
	if c := f.mistake.clue; c.isAboutTurn() && c.at.turn.work != "start" {
		if e := lab.evidenceFor(c); len(e.lines) > 0 && !e.lines[0].isEntry() {
			f.inputs = lab.describeInputs(&crashScene{c.at.turn, c.at.turn.peer.values}, e.inputsOf(e.lines[:1]))
		}
	}
	return f
}

// describeInputs names the first few values with their writers.
func (lab *folder) describeInputs(scene *crashScene, inputs []string) (lines []string) {
	const most = 4
	var all []valueWrite
	for _, w := range scene.values {
		all = append(all, w)
	}
	slices.SortFunc(all, func(a, b valueWrite) int { return cmp.Compare(b.order, a.order) })
	for _, name := range inputs {
		i := slices.IndexFunc(all, func(w valueWrite) bool {
			parts := partsOfPath(w.path)
			if got := scene.turn.got; got != nil && strings.HasPrefix(w.path, "Prs[") && !strings.HasPrefix(w.path, fmt.Sprintf("Prs[%d]", got.from)) {
				return false
			}
			return parts[len(parts)-1] == name && slices.Contains(inputs, parts[0]) && w.value != unknown
		})
		// Messages and entries have fields with these names, too.
		if i < 0 || len(lines) == most || name == "id" || strings.HasSuffix(all[i].path, ".Term") || all[i].path == "Term" {
			continue
		}
		onlyLeadsOn := name == "prs" && (slices.Contains(inputs, "match") || slices.Contains(inputs, "next")) && all[i].by.turn.work == "start"
		if end := scene.turn.end; onlyLeadsOn || end != nil && all[i].by.Time > end.Time {
			continue
		}
		line := fmt.Sprint(all[i].path, " = ", all[i].value)
		if owner, _, _ := strings.Cut(all[i].path, "."); scene.values[owner+".first"].value > 0 {
			line = fmt.Sprintf("%s from index %d to %d", owner, scene.values[owner+".first"].value, scene.values[owner+".last"].value)
		} else if length, counts := scene.values[owner+".len"]; counts {
			line = fmt.Sprintf("len(%s) = %d", owner, length.value)
		}
		if e := lab.evidenceFor(all[i].clue()); e.writer.site != nil {
			line += fmt.Sprintf(", written at %.3f s by %s", seconds(all[i].by.Time), lab.placeOfLine(e.writer))
		} else if all[i].by.turn.work == "start" {
			line += ", since the peer started"
		}
		lines = append(lines, line)
	}
	return lines
}
