//go:build lab && go1.21

// Package table writes and reads the files of a snapshot: keys and values, each after its length.
package table

import (
	"encoding/binary"
	"errors"
	"io"
	"os"

	"MODULE/lab_badger/y"
	tape "MODULE/lab_tape"
)

// A Builder collects pairs for one file.
type Builder struct {
	file  *os.File
	pairs []byte
}

func NewExternalTableBuilder(file *os.File, _, _ any) *Builder { return &Builder{file: file} }

func (t *Builder) Add(key []byte, v y.ValueStruct) error {
	for _, part := range [][]byte{key, v.Value} {
		t.pairs = append(binary.AppendUvarint(t.pairs, uint64(len(part))), part...)
	}
	return nil
}

func (t *Builder) Finish() error {
	tape.SpendOnWrite()
	_, problem := t.file.Write(t.pairs)
	return problem
}

func (*Builder) Close() {}

func Read(file io.Reader, each func(key, value []byte) error) error {
	rest, problem := io.ReadAll(file)
	for problem == nil && len(rest) > 0 {
		var pair [2][]byte
		for k := range pair {
			size, used := binary.Uvarint(rest)
			if used <= 0 || size > uint64(len(rest)-used) {
				return errors.New("a snapshot's file is damaged")
			}
			pair[k], rest = rest[used:used+int(size)], rest[used+int(size):]
		}
		problem = each(pair[0], pair[1])
	}
	return problem
}
