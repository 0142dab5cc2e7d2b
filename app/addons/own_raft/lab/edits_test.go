package main

// Copies one of the small labs with changes.

import (
	"strings"
	"testing"
)

// A labEdit replaces each occurrence of a text in one file, such as "raft1/raft.go".
type labEdit struct{ file, old, new string }

// editedCopy applies the edits in order, and returns the copy's folder. The test ends if an edit finds nothing.
func editedCopy(t *testing.T, from string, edits ...labEdit) string {
	t.Helper()
	files := filesIn(from)
	for _, e := range edits {
		if !strings.Contains(files[e.file], e.old) {
			t.Fatalf("%s does not contain %q", e.file, e.old)
		}
		files[e.file] = strings.ReplaceAll(files[e.file], e.old, e.new)
	}
	return copyOf(t, from, func(name, _ string) string { return files[name] })
}
