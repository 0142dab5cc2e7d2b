//go:build lab && go1.21

package raftstore

// Reads all numbers of a peer's memory, the student's own fields included. A detailed run compares them
// after each statement, so it finds the writer of a value however that statement is spelled.

import (
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"MODULE/proto/pkg/eraftpb"

	tape "MODULE/lab_tape"
)

// A labReader appends the numbers of the value at an address. Behind a nil pointer they are unknown.
type labReader func(at unsafe.Pointer, values []int) []int

func labNumberReader(read func(unsafe.Pointer) int) labReader {
	return func(at unsafe.Pointer, values []int) []int {
		if at == nil {
			return append(values, tape.Unknown)
		}
		return append(values, read(at))
	}
}

func labReadEnds(at unsafe.Pointer, values []int) []int {
	if at == nil || len(*(*[]eraftpb.Entry)(at)) == 0 {
		return append(values, 0, tape.Unknown, tape.Unknown, tape.Unknown)
	}
	entries := *(*[]eraftpb.Entry)(at)
	last := &entries[len(entries)-1]
	return append(values, len(entries), int(entries[0].Index), int(last.Index), int(last.Term))
}

// labNames collects the paths of the numbers, such as "applyState.TruncatedState.Index".
type labNames []string

// readerOf returns nil for a type without numbers. A slice or a map counts as its length.
func (n *labNames) readerOf(t reflect.Type, path string, outer []reflect.Type) labReader {
	var read func(unsafe.Pointer) int
	switch t.Kind() {
	case reflect.Int, reflect.Uint, reflect.Int64, reflect.Uint64:
		read = func(at unsafe.Pointer) int { return *(*int)(at) }
	case reflect.Int32, reflect.Uint32:
		read = func(at unsafe.Pointer) int { return int(*(*int32)(at)) }
	case reflect.Bool, reflect.Int8, reflect.Uint8:
		read = func(at unsafe.Pointer) int { return int(*(*uint8)(at)) }
	case reflect.Map:
		read, path = func(at unsafe.Pointer) int { return len(*(*map[int]int)(at)) }, path+".len"
	case reflect.Slice:
		if t.Elem() == reflect.TypeOf(eraftpb.Entry{}) {
			*n = append(*n, path+".len", path+".first", path+".last", path+".endTerm")
			return labReadEnds
		}
		read, path = func(at unsafe.Pointer) int { return len(*(*[]struct{})(at)) }, path+".len"
	case reflect.Pointer:
		return labThroughPointer(n.readerOf(t.Elem(), path, outer))
	case reflect.Struct:
		return n.readerOfFields(t, path, outer)
	default:
		return nil
	}
	*n = append(*n, path)
	return labNumberReader(read)
}

func labThroughPointer(inner labReader) labReader {
	if inner == nil {
		return nil
	}
	return func(at unsafe.Pointer, values []int) []int {
		if at != nil {
			at = *(*unsafe.Pointer)(at)
		}
		return inner(at, values)
	}
}

// These fields only lead to the values, so they are no part of a path.
var labHolders = []string{"peer", "RaftGroup", "Raft", "RaftLog", "peerStorage"}

// labIsWatched leaves out what other goroutines change, such as the engines.
func labIsWatched(owner reflect.Type, path, field string) bool {
	switch home := owner.PkgPath(); {
	case strings.HasPrefix(field, "XXX_"):
		return false
	case path == "raftState" || path == "applyState":
		return true
	case home == "MODULE/kv/raftstore":
		return slices.Contains(labHolders, field) || slices.Contains([]string{"proposals", "raftState", "applyState", "region"}, field)
	default:
		return home == "" || home == "MODULE/raft" || strings.Contains(home, "/proto/")
	}
}

func (n *labNames) readerOfFields(t reflect.Type, path string, outer []reflect.Type) labReader {
	var readers []labReader
	var offsets []uintptr
	for i := 0; i < t.NumField() && !slices.Contains(outer, t); i++ {
		field, inner := t.Field(i), path
		if !labIsWatched(t, path, field.Name) {
			continue
		}
		if !slices.Contains(labHolders, field.Name) {
			inner = strings.TrimPrefix(path+"."+field.Name, ".")
		}
		if t.Name() == "RawNode" && inner != path { // it may repeat the names of Raft's fields
			inner = "RawNode." + inner
		}
		if read := n.readerOf(field.Type, inner, append(slices.Clip(outer), t)); read != nil {
			readers, offsets = append(readers, read), append(offsets, field.Offset)
		}
	}
	if readers == nil {
		return nil
	}
	return func(at unsafe.Pointer, values []int) []int {
		for i, read := range readers {
			if at == nil {
				values = read(nil, values)
			} else {
				values = read(unsafe.Add(at, offsets[i]), values)
			}
		}
		return values
	}
}
