package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
)

// An event is one line of a trace, as docs/trace-your-own.md describes it.
type event struct {
	time      int64
	node      int
	kind      string
	term      int
	group     string
	fields    []any   // names and values in turn
	id, cause int     // 0: none
	source    *clue   // for a send or a save
	moment    *record // where a debugger stops; nil for what the test does
}

// A tick of the trace is 10 ms.
const nanosecondsPerTick = 1e7

var (
	longNumber    = regexp.MustCompile(`^\d{4,}$`)
	quotedCommand = regexp.MustCompile(`(?:agreement on |one\()(\d+)`)
)

// shortCommands names the long numbers among the commands aa, ab, and so on. The testers use random
// numbers of up to 19 digits, and a cell of the picture has room for three.
func shortCommands(events []event) map[string]string {
	const letters = 26
	short := map[string]string{}
	for _, e := range events {
		for _, value := range e.fields {
			entries, _ := value.([]entry)
			for _, one := range entries {
				if short[one.Command] != "" || !longNumber.MatchString(one.Command) {
					continue
				}
				name := ""
				for rest := len(short); rest > 0 || len(name) < 2; rest /= letters {
					name = string(rune('a'+rest%letters)) + name
				}
				short[one.Command] = name
			}
		}
	}
	return short
}

type traceWriter struct {
	bytes.Buffer
	source  source
	senders map[string]string
	short   map[string]string
}

func (w *traceWriter) senderOf(c clue) string {
	key := fmt.Sprint(c.handler, c.stack)
	if _, known := w.senders[key]; !known {
		w.senders[key] = w.source.lineOf(c)
	}
	return w.senders[key]
}

func (w *traceWriter) withShortName(text string) string {
	if match := quotedCommand.FindStringSubmatch(text); match != nil && w.short[match[1]] != "" {
		return fmt.Sprintf("%s; the logs show it as %s", text, w.short[match[1]])
	}
	return text
}

func (w *traceWriter) field(name string, value any) {
	if entries, ok := value.([]entry); ok {
		rows := make([][]any, len(entries))
		for i, one := range entries {
			rows[i] = []any{one.Index, one.Term, cmp.Or(w.short[one.Command], one.Command)}
		}
		value = rows
	} else if name == "reason" {
		value = w.withShortName(value.(string))
	} else if number, ok := value.(int); ok && number == unknown {
		return
	}
	text, _ := json.Marshal(value)
	fmt.Fprintf(w, `,"%s":%s`, name, text)
}

func (w *traceWriter) event(e event) {
	fmt.Fprintf(w, `{"tick":%.3f,"node":%d,"kind":%q,"term":%d`, float64(e.time)/nanosecondsPerTick, e.node, e.kind, e.term)
	if e.group != "" {
		w.field("group", e.group)
	}
	for i := 0; i < len(e.fields); i += 2 {
		w.field(e.fields[i].(string), e.fields[i+1])
	}
	if e.source != nil && w.senderOf(*e.source) != "" {
		w.field("source", w.senderOf(*e.source))
	}
	w.field("id", e.id)
	if e.cause != 0 {
		w.field("cause", e.cause)
	}
	w.WriteString("}\n")
}

func (lab *folder) traceOf(events []event) []byte {
	w := &traceWriter{source: lab.source(), senders: map[string]string{}, short: shortCommands(events)}
	lines := make([]int, len(events)+1) // by id. In the file, an id is the number of its line
	for i, e := range events {
		if e.id != 0 {
			lines[e.id] = i + 1
		}
		e.id, e.cause = i+1, lines[e.cause]
		w.event(e)
	}
	return w.Bytes()
}
