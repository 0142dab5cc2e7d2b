//go:build lab && go1.21

package labrpc

// Reads the student's structs by their shape. The launcher decides later what each field means.

import (
	"fmt"
	"hash/fnv"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unsafe"

	tape "MODULE/lab_tape"
)

// eachField visits the fields of a struct, and those of the student's structs within it. A path
// looks like "log.firstIndex".
func eachField(v reflect.Value, visit func(path string, field reflect.Value)) {
	if v = direct(v); v.Kind() == reflect.Struct {
		walkFields(v, "", v.Type().PkgPath(), []reflect.Type{v.Type()}, visit)
	}
}

// isStudents reports whether a struct within the student's struct is worth a look inside.
func isStudents(t reflect.Type, home string, above []reflect.Type) bool {
	foreign := t.PkgPath() != "" && !strings.HasPrefix(t.PkgPath(), home) || t.Name() == "Persister" || t.Name() == "ApplyMsg"
	return len(above) == 0 || len(above) <= 2 && !foreign && !slices.Contains(above, t)
}

func walkFields(v reflect.Value, prefix, home string, above []reflect.Type, visit func(string, reflect.Value)) {
	for i := 0; i < v.NumField(); i++ {
		field, path := v.Field(i), prefix+v.Type().Field(i).Name
		visit(path, field)
		if inner := direct(field); inner.Kind() == reflect.Struct && field.Kind() != reflect.Interface && isStudents(inner.Type(), home, above) {
			walkFields(inner, path+".", home, append(above, inner.Type()), visit)
		}
	}
}

// direct follows pointers and interfaces. The result is invalid for nil.
func direct(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// An entryShape says which fields of a log entry hold its term, index and command. -1: none.
type entryShape struct{ term, index, command int }

func shapeOf(t reflect.Type) (shape entryShape, isEntry bool) {
	shape = entryShape{-1, -1, -1}
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct {
		return shape, false
	}
	for i := t.NumField() - 1; i >= 0; i-- {
		name, kind := strings.ToLower(t.Field(i).Name), t.Field(i).Type.Kind()
		integer := kind >= reflect.Int && kind <= reflect.Uint64
		switch {
		case kind == reflect.Interface:
			shape.command = i
		case integer && strings.HasPrefix(name, "snapshot"):
		case integer && strings.Contains(name, "term"):
			shape.term = i
		case integer && (strings.Contains(name, "index") || strings.Contains(name, "idx")):
			shape.index = i
		}
	}
	return shape, shape.term >= 0 && shape.command >= 0
}

func integer(v reflect.Value) int {
	if v.CanInt() {
		return int(v.Int())
	}
	return int(v.Uint())
}

// A run has only one kind of entry, and shapeOf is slow.
var lastShape struct {
	of reflect.Type
	entryShape
}

func entriesOf(slice reflect.Value, from int) []tape.Entry {
	if from == slice.Len() {
		return nil
	}
	if t := slice.Type().Elem(); t != lastShape.of {
		lastShape.of = t
		lastShape.entryShape, _ = shapeOf(t)
	}
	entries := make([]tape.Entry, slice.Len()-from)
	for i := range entries {
		entries[i].Index = tape.Unknown
		e := direct(slice.Index(from + i))
		if !e.IsValid() {
			continue
		}
		entries[i].Term, entries[i].Command = integer(e.Field(lastShape.term)), commandText(e.Field(lastShape.command))
		if lastShape.index >= 0 {
			entries[i].Index = integer(e.Field(lastShape.index))
		}
	}
	return entries
}

// commandText prints a command so that it reads the same before and after gob has sent it. A long
// text ends in a hash of the whole.
func commandText(v reflect.Value) string {
	const longest = 60
	text := strings.Join(wordsOf(v, nil), " ")
	if len(text) <= longest {
		return text
	}
	hash := fnv.New32a()
	hash.Write([]byte(text))
	return fmt.Sprintf("%s~%08x", strings.ToValidUTF8(text[:longest-9], ""), hash.Sum32())
}

func wordsOf(v reflect.Value, words []string) []string {
	switch v = direct(v); {
	case v.CanInt():
		return append(words, strconv.FormatInt(v.Int(), 10))
	case v.CanUint():
		return append(words, strconv.FormatUint(v.Uint(), 10))
	case v.Kind() == reflect.String && v.Len() > 0:
		return append(words, v.String())
	case v.Kind() == reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if v.Type().Field(i).IsExported() && !v.Field(i).IsZero() {
				words = wordsOf(v.Field(i), words)
			}
		}
	}
	return words
}

// The parts of a Raft that do not move during its life.
type parts struct {
	lock      unsafe.Pointer // the first mutex; the skeleton calls it mu
	persister unsafe.Pointer
	peers     []*ClientEnd
	channels  []unsafe.Pointer // all that carry ApplyMsg
}

func partsOf(raft reflect.Value) (p parts) {
	eachField(raft, func(_ string, field reflect.Value) {
		switch inner := direct(field); {
		case !inner.IsValid() || !inner.CanAddr():
		case inner.Type() == reflect.TypeOf((*sync.Mutex)(nil)).Elem(), inner.Type() == reflect.TypeOf((*sync.RWMutex)(nil)).Elem():
			if p.lock == nil { // an RWMutex begins with the Mutex that its writers take
				p.lock = unsafe.Pointer(inner.UnsafeAddr())
			}
		case inner.Type().Name() == "Persister":
			p.persister = unsafe.Pointer(inner.UnsafeAddr())
		case inner.Type() == reflect.TypeOf(p.peers):
			p.peers = *(*[]*ClientEnd)(unsafe.Pointer(inner.UnsafeAddr()))
		case inner.Kind() == reflect.Chan && inner.Type().Elem().Name() == "ApplyMsg":
			p.channels = append(p.channels, inner.UnsafePointer())
		}
	})
	return p
}
