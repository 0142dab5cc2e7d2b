//go:build lab && go1.21

package main

// Reads the server's log, snapshot and disk. The commands and the snapshots are ours, and carry
// their index. So it does not matter how the student numbers a log.

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"MODULE/labrpc"
)

func commandFor(index int, data []byte) string { return fmt.Sprintf("#%d %s", index, data) }

// entryIn returns an entry without its term, and whether the command is one of ours.
func entryIn(command string) (entry, bool) {
	number, data, _ := strings.Cut(command, " ")
	index, err := strconv.Atoi(strings.TrimPrefix(number, "#"))
	if err != nil || number[0] != '#' {
		return entry{}, false
	}
	return entry{Index: index, Data: []byte(data)}, true
}

// Raftarium moves the service's state itself, so a snapshot is only a name.
const snapshotMark, snapshotFormat = "snapshot through entry", snapshotMark + " %d of term %d."

// snapshotIn finds a snapshot in any bytes, such as an encoded request. Its index is 0 if there is none.
func snapshotIn(data []byte) (at position) {
	if from := bytes.Index(data, []byte(snapshotMark)); from >= 0 {
		_, _ = fmt.Sscanf(string(data[from:]), snapshotFormat, &at.Index, &at.Term)
	}
	return at
}

// A disk is the lab's Persister. Its bytes are told.outdated, the length of the state, the state, and
// the snapshot.
type disk struct{ persister reflect.Value }

func restoredDisk(pointer reflect.Type, stored []byte) disk {
	d := disk{reflect.New(pointer.Elem())}
	stored = stored[min(1, len(stored)):]
	if length, size := binary.Uvarint(stored); size > 0 && length <= uint64(len(stored)-size) {
		state, snapshot := slices.Clip(stored[size:][:length]), stored[size:][length:]
		// The second method is that of 2018 to 2022, and the third is older.
		if invoke(d.persister, "Save", state, snapshot) == nil && invoke(d.persister, "SaveStateAndSnapshot", state, snapshot) == nil {
			invoke(d.persister, "SaveRaftState", state)
		}
	}
	return d
}

func (d disk) read(method string) []byte { return invoke(d.persister, method)[0].Bytes() }
func (d disk) snapshot() position        { return snapshotIn(d.read("ReadSnapshot")) }

func (d disk) bytes(outdated bool) []byte {
	head, state := []byte{0}, d.read("ReadRaftState")
	if outdated {
		head[0] = 1
	}
	return append(append(binary.AppendUvarint(head, uint64(len(state))), state...), d.read("ReadSnapshot")...)
}

// base returns the last entry of the server's latest snapshot, even if a later Save has erased it.
func (s *server) base() position {
	s.noteSnapshot(s.disk.snapshot())
	return s.latest
}

func (s *server) noteSnapshot(at position) {
	if at.Index > s.latest.Index {
		s.latest = at
	}
}

// firstIndexIn returns the index of a slice's first element, or -1 if none of our commands shows it.
func firstIndexIn(slice []labrpc.Entry) int {
	for i, held := range slice {
		if e, ours := entryIn(held.Command); ours {
			return e.Index - i
		}
	}
	return -1
}

// entriesAfter returns the server's entries after an index. They begin later if its snapshot does.
func (s *server) entriesAfter(index int) (entries []entry) {
	slice, _ := labrpc.Entries(s.raft.Interface())
	base := s.base().Index
	next := base + 1
	for i, held := range slice {
		e, ours := entryIn(held.Command)
		placeholder := i == 0 && !ours && (base > 0 || held.Term <= 0) && (base == 0 || firstIndexIn(slice) != base+1)
		// Some servers save a snapshot only with their next change.
		placeholder = placeholder || i == 0 && !ours && s.offered > base && firstIndexIn(slice) != base+1
		if placeholder || next == base+1 && ours && e.Index <= base {
			continue
		}
		if next == base+1 && ours && e.Index <= s.compacted.Index+1 {
			next = e.Index // it has dropped entries, but has not saved their snapshot
		}
		if next > index {
			entries = append(entries, entry{held.Term, next, e.Data})
		}
		next++
	}
	return entries
}
