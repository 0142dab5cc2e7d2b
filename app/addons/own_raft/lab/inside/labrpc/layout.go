//go:build lab && go1.21

package labrpc

// Finds out once where a struct keeps its numbers and its log, so that reading them is cheap.
// reflect.New, NewAt and Addr must not be used: they fill caches that the program shares with us.

import (
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"sync"

	tape "MODULE/lab_tape"
)

// A slot is a field, perhaps behind pointers.
type slot struct {
	path    string // such as "log.firstIndex"; ends in "?" for a bool
	steps   []int  // the number of each field on the way
	typ     reflect.Type
	element int // of a slice; -1 if the field is no slice of numbers
}

func (s slot) field(i int, path string) slot {
	return slot{path, append(s.steps[:len(s.steps):len(s.steps)], i), s.typ.Field(i).Type, -1}
}

// in returns an invalid value if a pointer on the way is nil.
func (s *slot) in(v reflect.Value) reflect.Value {
	for _, step := range s.steps {
		if v = direct(v); !v.IsValid() {
			break
		}
		v = v.Field(step)
	}
	return v
}

func (s *slot) read(root reflect.Value) int {
	field := s.in(root)
	switch v := direct(field); {
	case v.CanInt() || v.CanUint():
		return integer(v)
	case v.Kind() == reflect.Bool && v.Bool():
		return 1
	case v.Kind() == reflect.Bool:
		return 0
	case v.Kind() == reflect.Slice && s.element >= 0 && s.element < v.Len():
		return integer(v.Index(s.element))
	case field.IsValid() && !v.IsValid() && s.element < 0:
		return -1 // nil, as a vote for nobody
	}
	return tape.Unknown
}

type layout struct {
	paths   string // of the numbers, separated by spaces
	numbers []slot
	logs    []slot // the slices of log entries
	term    int    // which of the numbers is a message's term, or -1
}

// No lab has a larger cluster. The elements of a matchIndex are read up to here.
const mostPeers = 7

func isInteger(t reflect.Type) bool { return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uintptr }

func isProgress(path string) bool {
	return strings.Contains(path, "match") || tape.Detailed && strings.Contains(path, "next")
}

func (l *layout) add(s slot, home string, above []reflect.Type) {
	for s.typ.Kind() == reflect.Pointer {
		s.typ = s.typ.Elem()
	}
	switch kind := s.typ.Kind(); {
	case kind == reflect.Bool:
		s.path += "?"
		l.numbers = append(l.numbers, s)
	case isInteger(s.typ) && s.typ.PkgPath() != "time", kind == reflect.Interface && s.typ.NumMethod() == 0:
		l.numbers = append(l.numbers, s)
	case kind == reflect.Slice && isInteger(s.typ.Elem()) && isProgress(strings.ToLower(s.path)):
		for path := s.path; s.element+1 < mostPeers; {
			s.element++
			s.path = path + "[" + strconv.Itoa(s.element) + "]"
			l.numbers = append(l.numbers, s)
		}
	case kind == reflect.Slice:
		if _, isEntry := shapeOf(s.typ.Elem()); isEntry {
			l.logs = append(l.logs, s)
		}
	case kind == reflect.Struct && s.typ.PkgPath() == "sync/atomic":
		if v, found := s.typ.FieldByName("v"); found {
			l.add(s.field(v.Index[0], s.path), home, above)
		}
	case kind == reflect.Struct && isStudents(s.typ, home, above):
		for i := 0; i < s.typ.NumField(); i++ {
			l.add(s.field(i, strings.TrimPrefix(s.path+"."+s.typ.Field(i).Name, ".")), home, append(above, s.typ))
		}
	}
}

var layouts struct {
	sync.Mutex
	byType map[reflect.Type]*layout
}

// layoutOf returns an empty layout for a value that is no struct.
func layoutOf(v reflect.Value) (l *layout) {
	if v = direct(v); v.Kind() != reflect.Struct {
		return &layout{term: -1}
	}
	layouts.Lock()
	defer layouts.Unlock()
	if l = layouts.byType[v.Type()]; l == nil {
		runtime.LabUnseen(func() { l = newLayout(v.Type()) })
	}
	return l
}

func newLayout(t reflect.Type) *layout {
	l := &layout{term: -1}
	l.add(slot{typ: t}, t.PkgPath(), nil)
	var paths []string
	for i, s := range l.numbers {
		if paths = append(paths, s.path); strings.EqualFold(s.path, "term") {
			l.term = i
		}
	}
	if l.paths = strings.Join(paths, " "); layouts.byType == nil {
		layouts.byType = map[reflect.Type]*layout{}
	}
	layouts.byType[t] = l
	return l
}

// read appends all integers and bools of the struct to `values`.
func (l *layout) read(v reflect.Value, values []int) []int {
	v = direct(v)
	for i := range l.numbers {
		values = append(values, l.numbers[i].read(v))
	}
	return values
}

// log returns the first slice of log entries, or an invalid value.
func (l *layout) log(v reflect.Value) (path string, entries reflect.Value) {
	for i := range l.logs {
		// A slice of ApplyMsg is usually a queue, so any other slice comes first.
		s := &l.logs[i]
		if slice := direct(s.in(v)); slice.IsValid() && (!entries.IsValid() || entries.Type().Elem().Name() == "ApplyMsg" && s.typ != entries.Type()) {
			path, entries = s.path, slice
		}
	}
	return path, entries
}
