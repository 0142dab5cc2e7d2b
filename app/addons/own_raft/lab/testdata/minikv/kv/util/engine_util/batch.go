// Package engine_util collects changes, and writes them together.
package engine_util

import (
	"encoding/binary"

	"github.com/Connor1996/badger"
)

// A Message is encoded like a protobuf message. It maps a field's number to a uint64, bytes, a Message or several.
type Message []any

func (m Message) encode() (out []byte) {
	for number, field := range m {
		nest := func(inner []byte) {
			out = append(binary.AppendUvarint(append(out, byte(number<<3|2)), uint64(len(inner))), inner...)
		}
		switch field := field.(type) {
		case uint64:
			out = binary.AppendUvarint(append(out, byte(number<<3)), field)
		case []byte:
			nest(field)
		case Message:
			nest(field.encode())
		case []Message:
			for _, one := range field {
				nest(one.encode())
			}
		}
	}
	return out
}

// A WriteBatch holds keys with their values. A key without a value is deleted.
type WriteBatch struct{ pairs [][2][]byte }

func (b *WriteBatch) add(key, value []byte) { b.pairs = append(b.pairs, [2][]byte{key, value}) }

func (b *WriteBatch) SetCF(family string, name, value []byte) {
	b.add([]byte(family+"_"+string(name)), value)
}
func (b *WriteBatch) DeleteMeta(name []byte) { b.add(name, nil) }

func (b *WriteBatch) SetMeta(name []byte, value Message) error {
	b.add(name, value.encode())
	return nil
}

func (b *WriteBatch) Flush(to *badger.DB) {
	txn := to.NewTransaction(true)
	for _, pair := range b.pairs {
		if pair[1] == nil {
			_ = txn.Delete(pair[0])
		} else {
			_ = txn.Set(pair[0], pair[1])
		}
	}
	_ = txn.Commit()
}
