package main

import (
	"fmt"
	"io"
	"os"
	"strings"
	"unicode"
)

// A console prints results to standard output. In a terminal it also shows a line of progress.
type console struct {
	results  io.Writer
	terminal bool
}

func isTerminal(file *os.File) bool {
	info, err := file.Stat()
	null, _ := os.Stat(os.DevNull)
	return err == nil && info.Mode()&os.ModeCharDevice != 0 && !os.SameFile(info, null)
}

func newConsole() *console {
	return &console{results: os.Stdout, terminal: isTerminal(os.Stderr) && os.Getenv("TERM") != "dumb"}
}

func (c *console) progress(format string, args ...any) {
	if c.terminal {
		fmt.Fprint(os.Stderr, "\r\x1b[K"+fmt.Sprintf(format, args...))
	}
}

func (c *console) line(format string, args ...any) {
	c.progress("")
	fmt.Fprintln(c.results, fmt.Sprintf(format, args...))
}

// oneLine makes a text from the student's program safe to print within a sentence.
func oneLine(text string) string {
	const longest = 200
	var b strings.Builder
	for i, c := range []rune(strings.Join(strings.Fields(text), " ")) {
		switch {
		case i == longest:
			return b.String() + "…"
		case unicode.IsPrint(c):
			b.WriteRune(c)
		default:
			fmt.Fprintf(&b, `\u%04x`, c)
		}
	}
	return b.String()
}
