package main

// Finds the tester's message, and the one thing that explains a failed run best.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A finding is a sentence, and the places in the student's code that it is about.
type finding struct {
	what    string
	places  []string
	topic   topic
	rule    string
	mistake *mistake // nil unless a rule has found it
	stack   []spot   // of a crash
	guess   bool     // see location
	basis   string
	inputs  []string // the values that the first line reads, each with its writer
	root    *mistake // an earlier step that may have led to it
}

var (
	testLog    = regexp.MustCompile(`^\s+(\w+\.go:\d+: .*)`)
	fatalLine  = regexp.MustCompile(`^(?:Fatal: |panic: |fatal error: )`)
	colourCode = regexp.MustCompile(`\x1b\[[0-9;]*m`)
	lastWords  = regexp.MustCompile(`apply error|\[fatal]`)
	logPrefix  = regexp.MustCompile(`^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(\.\d+)? `)
)

// testersMessage returns why the test says it failed.
func (p *player) testersMessage(r result) string {
	message, last, begun := "", "", false // begun: `last` is from the current write
	for _, line := range r.prints {
		line.text, begun = colourCode.ReplaceAllString(line.text, ""), begun && line.continues
		if fatalLine.MatchString(line.text) {
			text, _, _ := strings.Cut(line.text, " [recovered")
			return oneLine(strings.TrimPrefix(text, "Fatal: "))
		}
		if match := testLog.FindStringSubmatch(line.text); match != nil {
			message = match[1]
		} else if message != "" && strings.HasPrefix(line.text, "        ") { // go test indents the further lines
			message += " " + line.text
		}
		if strings.HasPrefix(line.text, "--- FAIL") && message != "" {
			return oneLine(message)
		}
		// In real time, the servers may print more before log.Fatal has ended the program.
		if strings.TrimSpace(line.text) != "" && !begun && !lastWords.MatchString(last) {
			last, begun = logPrefix.ReplaceAllString(line.text, ""), true
		}
	}
	switch {
	case message != "": // the test failed, and then hung while it cleaned up
		return oneLine(message)
	case r.tooLarge:
		return fmt.Sprintf("the run needs more than %d MB of memory", memory.run>>20)
	case r.spins:
		return "the clock stands still"
	case lastRecord(r.records, "limit") != nil:
		return fmt.Sprintf("the test has not ended after %v", r.elapsed.Round(time.Second))
	}
	return oneLine(last)
}

// symptomOf returns the same text for failures whose messages differ only in keys, values and numbers.
func (p *player) symptomOf(r result) string {
	const mostWords = 6
	if r.elapsed >= p.limit { // a brief record does not show this
		return "the test has not ended"
	}
	words := slices.DeleteFunc(strings.Fields(p.testersMessage(r)), func(word string) bool { return strings.ContainsAny(word, `0123456789"`) })
	return strings.Join(words[:min(mostWords, len(words))], " ")
}

func lastRecord(records []record, kind string) *record {
	for i := len(records) - 1; i >= 0; i-- {
		if records[i].Kind == kind {
			return &records[i]
		}
	}
	return nil
}

// explainEnd finds what ended the run or stopped a server.
func (p *player) explainEnd(r result) (finding, bool) {
	for _, explain := range []func(result) (finding, bool){p.explainSpin, p.explainDeadlock, p.explainCrash} {
		if f, found := explain(r); found {
			return f, true
		}
	}
	if p.lab.tiny && r.retelling.stall != nil {
		return p.lab.explainWait(p.describe(r.retelling.stall)), true
	}
	return finding{}, false
}

// explainStall is for a run that the test has given up.
func (p *player) explainStall(r result) (finding, bool) {
	if f, known := p.explainMessage(p.testersMessage(r)); known {
		return f, true
	}
	if r.retelling.stall != nil {
		return p.describe(r.retelling.stall), true
	}
	if limit := lastRecord(r.records, "limit"); limit != nil {
		return p.explainHang(limit)
	}
	return finding{}, false
}

func (p *player) describe(m *mistake) finding {
	l := p.lab.locate(m.clue)
	return finding{what: fmt.Sprintf("at %.3f s, %s", seconds(m.time), m.what), places: l.places, guess: l.guess, basis: l.basis, topic: m.topic,
		rule: m.rule, mistake: m, root: p.lab.rootOfMistake(m)}
}

// A goroutine is one block of a dump of stacks.
type goroutine struct {
	id     int
	state  string   // such as "chan send"
	places []string // in the student's code, innermost first
	stack  []spot   // the same
	inside bool     // its innermost frame in the folder is the student's, not the tester's
	test   bool     // it runs the test itself
}

var (
	goroutineHead = regexp.MustCompile(`^goroutine (\d+) [^\[]*\[([^,\]]*)`)
	frameLine     = regexp.MustCompile(`^\t(/.*\.go):(\d+)`)
)

func (lab *folder) goroutinesIn(dump string) (all []goroutine) {
	var g *goroutine
	inFolder := false
	for _, line := range strings.Split(dump, "\n") {
		if head := goroutineHead.FindStringSubmatch(line); head != nil {
			id, _ := strconv.Atoi(head[1])
			all = append(all, goroutine{id: id, state: head[2]})
			g, inFolder = &all[len(all)-1], false
		} else if line == "" || strings.HasPrefix(line, "created by ") || strings.Contains(line, ".gowrap") {
			g = nil
		} else if frame := frameLine.FindStringSubmatch(line); frame != nil && g != nil {
			number, _ := strconv.Atoi(frame[2])
			if lab.isStudents(frame[1]) {
				g.places, g.inside = append(g.places, lab.place(frame[1], number)), g.inside || !inFolder
				g.stack = append(g.stack, spot{frame[1], number})
			}
			name, within := lab.short(frame[1])
			within = within && !strings.HasPrefix(name, "log/") // TinyKV's log.Fatal only does what it is told
			inFolder, g.test = inFolder || within, g.test || strings.HasSuffix(frame[1], "_test.go")
		}
	}
	return all
}

func allPrints(r result) string {
	var b strings.Builder
	for _, line := range r.prints {
		b.WriteString(line.text + "\n")
	}
	return b.String()
}

// innermost keeps the first places of a stack. A helper's line says little without its caller.
func innermost(places []string) []string { return places[:min(2, len(places))] }

func (p *player) explainSpin(r result) (finding, bool) {
	if !r.spins {
		return finding{}, false
	}
	f := finding{what: "a loop runs without a pause; let it sleep, or wait for a condition variable", topic: endlessLoop}
	for _, g := range p.lab.goroutinesIn(allPrints(r)) {
		if g.state == "running" && len(g.places) > 0 {
			f.places = innermost(g.places)
		}
	}
	return f, true
}

func waitingFor(state string) string {
	switch {
	case strings.HasPrefix(state, "chan send"):
		return "waits to send on a channel"
	case strings.HasPrefix(state, "chan receive"), state == "select":
		return "waits for a channel"
	case strings.Contains(state, "Mutex"), state == "semacquire":
		return "waits for a lock"
	}
	return "waits"
}

// firstStuck returns the record of a Raft's lock that was held for over a second and never released, or nil.
func firstStuck(records []record) *record {
	var stuck []*record
	for i := range records {
		switch r := &records[i]; r.Kind {
		case "stuck":
			stuck = append(stuck, r)
		case "released":
			stuck = slices.DeleteFunc(stuck, func(s *record) bool { return s.Server == r.Server })
		}
	}
	return cmp.Or(stuck...)
}

func (p *player) explainDeadlock(r result) (finding, bool) {
	s := firstStuck(r.records)
	if s == nil || p.lab.tiny {
		return finding{}, false
	}
	lockedAt := "an unknown line"
	if len(s.Stack) > 0 {
		lockedAt = p.lab.place(s.Stack[0].file, s.Stack[0].line)
	}
	since := fmt.Sprintf("from %.3f s on, %s never releases its lock", time.Duration(s.Time-int64(time.Second)).Seconds(), serverName(s.Server))
	for _, g := range p.lab.goroutinesIn(s.Text) {
		switch {
		case g.id != s.ID || len(g.places) == 0:
		case !g.inside:
			return finding{what: fmt.Sprintf("%s: goroutine %d holds it while it waits for an RPC", since, g.id), places: innermost(g.places)}, true
		case waitingFor(g.state) == "waits for a lock":
			return finding{what: fmt.Sprintf("%s: goroutine %d took it at the first line below, and waits for a lock at the second; "+
				"it locks twice, or a function returned without Unlock", since, g.id), places: []string{lockedAt, g.places[0]}}, true
		default:
			return finding{what: fmt.Sprintf("%s: goroutine %d holds it while it %s", since, g.id, waitingFor(g.state)), places: innermost(g.places)}, true
		}
	}
	return finding{what: since + ": a function returned without Unlock", places: []string{lockedAt}}, true
}

// explainCrash covers panics, and os.Exit or log.Fatal in the student's code.
func (p *player) explainCrash(r result) (finding, bool) {
	if exit := lastRecord(r.records, "exit"); exit != nil {
		// The frames above os.Exit are the recorder's.
		head, _, _ := strings.Cut(exit.Text, "\n")
		_, callers, _ := strings.Cut(exit.Text, "\nos.Exit(")
		if all := p.lab.goroutinesIn(head + "\n" + callers); len(all) > 0 && all[0].inside {
			return p.crashIn(r, all[0], serverName(exit.Server)+" ends the program with os.Exit or log.Fatal"), true
		}
	}
	prints := allPrints(r)
	for _, mark := range []string{"\npanic: ", "\nfatal error: "} {
		if _, dump, found := strings.Cut(prints, mark); found {
			if all := p.lab.goroutinesIn(dump); len(all) > 0 && len(all[0].places) > 0 {
				return p.crashIn(r, all[0], "your code panics"), true
			}
		}
	}
	return finding{}, false
}

// crashIn names the caller first if a helper has only done what it was told.
func (p *player) crashIn(r result, g goroutine, what string) finding {
	places := p.lab.source().placesIn(g.stack)
	if len(places) == 0 || p.lab.source().functionAt(g.stack[0]) == nil {
		places = innermost(g.places)
	}
	return p.lab.explainScene(finding{what: what, places: places, topic: crashing, stack: g.stack}, r.retelling.crashes[g.id])
}

func (p *player) explainHang(limit *record) (finding, bool) {
	for _, g := range p.lab.goroutinesIn(limit.Text) {
		if g.test && len(g.places) > 0 {
			return finding{what: fmt.Sprintf("the test called your code, and goroutine %d still %s there", g.id, waitingFor(g.state)), places: innermost(g.places)}, true
		}
	}
	return finding{}, false
}
