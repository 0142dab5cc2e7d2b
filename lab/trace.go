package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
)

// An event is one line of a trace, as docs/trace-your-own.md describes it.
type event struct {
	time   int64
	node   int
	kind   string
	term   int
	group  string
	fields []any // names and values in turn
}

// A tick of the trace is 10 ms.
const nanosecondsPerTick = 1e7

func (e event) appendTo(b *bytes.Buffer) {
	fmt.Fprintf(b, `{"tick":%.3f,"node":%d,"kind":%q,"term":%d`, float64(e.time)/nanosecondsPerTick, e.node, e.kind, e.term)
	fields := e.fields
	if e.group != "" {
		fields = append([]any{"group", e.group}, fields...)
	}
	for i := 0; i < len(fields); i += 2 {
		value := fields[i+1]
		if value == unknown {
			continue
		}
		if entries, ok := value.([]entry); ok {
			rows := make([][]any, len(entries))
			for k, one := range entries {
				rows[k] = []any{one.Index, one.Term, one.Command}
			}
			value = rows
		}
		text, _ := json.Marshal(value)
		fmt.Fprintf(b, `,"%s":%s`, fields[i], text)
	}
	b.WriteString("}\n")
}

func writeTrace(name string, events []event) error {
	var b bytes.Buffer
	for _, e := range events {
		e.appendTo(&b)
	}
	if err := os.WriteFile(name, b.Bytes(), 0o644); err != nil {
		return fmt.Errorf("the trace cannot be written (%w); name another file with -trace", err)
	}
	return nil
}
