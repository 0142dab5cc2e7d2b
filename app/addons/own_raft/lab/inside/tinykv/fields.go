//go:build lab && go1.21

package raftstore

// Reads the skeleton's private fields by their names, because the student may have changed or removed any of them.

import (
	"reflect"
	"strings"
	"sync/atomic"
	"unsafe"

	"MODULE/proto/pkg/eraftpb"

	tape "MODULE/lab_tape"
)

// A labField is a path such as "a.b", or several with | between them. Its roots are pointers of one type.
type labField struct {
	paths string
	route atomic.Pointer[labRoute]
}

// A labRoute has one offset for each pointer on the way.
type labRoute struct {
	offsets  []uintptr
	isNumber bool
	typ      reflect.Type // nil if the field is missing
}

func labPath(paths string) *labField { return &labField{paths: paths} }

func labRouteTo(path string, typ reflect.Type) *labRoute {
	var offsets []uintptr
	follow := func() {
		if typ.Kind() == reflect.Pointer {
			typ, offsets = typ.Elem(), append(offsets, 0)
		}
	}
	for _, name := range strings.Split(path, ".") {
		if follow(); typ.Kind() != reflect.Struct {
			return new(labRoute)
		}
		field, found := typ.FieldByName(name)
		if !found {
			return new(labRoute)
		}
		for _, i := range field.Index {
			follow()
			offsets[len(offsets)-1] += typ.Field(i).Offset
			typ = typ.Field(i).Type
		}
	}
	return &labRoute{offsets, typ.Kind() == reflect.Uint64, typ}
}

// address returns nil if the field is missing, or if a pointer on the way is nil. Only a missing field has no type.
func (f *labField) address(root any) (unsafe.Pointer, reflect.Type) {
	route := f.route.Load()
	if route == nil {
		for _, path := range strings.Split(f.paths, "|") {
			if route = labRouteTo(path, reflect.TypeOf(root)); route.typ != nil {
				break
			}
		}
		f.route.Store(route)
	}
	if route.typ == nil {
		return nil, nil
	}
	at := (*[2]unsafe.Pointer)(unsafe.Pointer(&root))[1] // an interface is a type and a pointer
	for i, offset := range route.offsets {
		if i > 0 {
			at = *(*unsafe.Pointer)(at)
		}
		if at == nil {
			break
		}
		at = unsafe.Add(at, offset)
	}
	return at, route.typ
}

func (f *labField) existsIn(root any) bool {
	_, typ := f.address(root)
	return typ != nil
}

// in returns an invalid value if the field cannot be read.
func (f *labField) in(root any) reflect.Value {
	if at, typ := f.address(root); at != nil {
		return reflect.NewAt(typ, at).Elem()
	}
	return reflect.Value{}
}

func (f *labField) number(root any) int {
	if at, _ := f.address(root); at != nil && f.route.Load().isNumber {
		return int(*(*uint64)(at))
	}
	return tape.Unknown
}

var labEntriesType = reflect.TypeOf([]eraftpb.Entry{})

func (f *labField) entries(root any) []eraftpb.Entry {
	if at, typ := f.address(root); at != nil && typ == labEntriesType {
		return *(*[]eraftpb.Entry)(at)
	}
	return nil
}

// value returns nil if the field cannot be read.
func (f *labField) value(root any) any {
	if v := f.in(root); v.IsValid() {
		return v.Interface()
	}
	return nil
}

// labIsNot reports whether a number could be read, and differs from the expected one.
func labIsNot(number, expected int) bool { return number != tape.Unknown && number != expected }

// labEntryAt returns nil if the entries have none with this index. It counts from the end, since the first may be a placeholder.
func labEntryAt(entries []eraftpb.Entry, index int) *eraftpb.Entry {
	if i := len(entries) - 1 - (labLastOf(entries) - index); i >= 0 && i < len(entries) && int(entries[i].Index) == index {
		return &entries[i]
	}
	return nil
}

// labLastOf returns the last index, or 0.
func labLastOf(entries []eraftpb.Entry) int {
	if len(entries) == 0 {
		return 0
	}
	return int(entries[len(entries)-1].Index)
}
