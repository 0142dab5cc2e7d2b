//go:build lab && go1.21

// Package badger stands in for the part of badger that TinyKV's raftstore tests use. It keeps all
// data in memory, has no goroutines, and charges fake time for each write. It reports no conflicts.
package badger

import (
	"bytes"
	"errors"
	"os"

	"MODULE/lab_badger/table"
	tape "MODULE/lab_tape"
)

var (
	ErrKeyNotFound  = errors.New("key not found")
	ErrEmptyKey     = errors.New("the key is empty")
	ErrReadOnlyTxn  = errors.New("a write in a read-only transaction")
	ErrDiscardedTxn = errors.New("the transaction was discarded")

	DefaultOptions         Options
	DefaultIteratorOptions IteratorOptions
)

type (
	Options struct {
		Dir, ValueDir       string
		ValueThreshold      int
		TableBuilderOptions struct{}
	}
	IteratorOptions struct{}
	Entry           struct{ Key, Value []byte }
	DB              struct {
		lock    spinLock
		root    *node
		readers age // how many have taken the root
	}
)

// Open always gives an empty database. The tests keep theirs open while a store restarts.
func Open(Options) (*DB, error) { return new(DB), nil }

func (*DB) Close() error         { return nil }
func (*DB) Size() (int64, int64) { return 0, 0 }

func (d *DB) NewTransaction(writes bool) *Txn {
	return &Txn{db: d, root: d.snapshot(), hasRoot: true, writable: writes}
}

func (d *DB) snapshot() *node {
	d.lock.take()
	defer d.lock.release()
	d.readers++
	return d.root
}

func (d *DB) apply(changes []Change) {
	d.lock.take()
	defer d.lock.release()
	d.root = applied(d.root, changes, d.readers+1)
}

func (d *DB) View(read func(*Txn) error) error {
	t := d.NewTransaction(false)
	defer t.Discard()
	return read(t)
}

func (d *DB) Update(write func(*Txn) error) error {
	t := &Txn{db: d, writable: true} // most of these never read, and then need no snapshot
	defer t.Discard()
	if problem := write(t); problem != nil {
		return problem
	}
	return t.Commit()
}

func (d *DB) IngestExternalFiles(tables []*os.File) (int, error) {
	if Watcher != nil {
		defer Watch(func() { Watcher.Ingested(d) })
	}
	return len(tables), d.Update(func(t *Txn) error {
		for _, file := range tables {
			if problem := table.Read(file, t.Set); problem != nil {
				return problem
			}
		}
		return nil
	})
}

// A Change without a value removes its key.
type Change struct{ Key, Value []byte }

func applied(root *node, changes []Change, now age) *node {
	for _, c := range changes {
		if c.Value == nil {
			root = root.without(c.Key, now)
		} else {
			root = root.with(c.Key, c.Value, now)
		}
	}
	return root
}

// A Txn reads the data as they were at its start, and its own changes.
type Txn struct {
	db             *DB
	root           *node
	changes        []Change
	inRoot         int // so many changes are part of root
	hasRoot        bool
	writable, over bool
	iterators      int
}

func (t *Txn) view() *node {
	if !t.hasRoot {
		t.root, t.hasRoot = t.db.snapshot(), true
	}
	t.root, t.inRoot = applied(t.root, t.changes[t.inRoot:], 0), len(t.changes)
	return t.root
}

func (t *Txn) refuses(key []byte) error {
	if t.over {
		return ErrDiscardedTxn
	}
	if len(key) < 1 {
		return ErrEmptyKey
	}
	return nil
}

func (t *Txn) add(key, value []byte) error {
	if !t.writable {
		return ErrReadOnlyTxn
	}
	problem := t.refuses(key)
	if problem == nil {
		t.changes = append(t.changes, Change{bytes.Clone(key), value})
	}
	return problem
}

func (t *Txn) Set(key, value []byte) error { return t.add(key, append([]byte{}, value...)) }
func (t *Txn) SetEntry(e *Entry) error     { return t.Set(e.Key, e.Value) }
func (t *Txn) Delete(key []byte) error     { return t.add(key, nil) }

func (t *Txn) Get(key []byte) (*Item, error) {
	if problem := t.refuses(key); problem != nil {
		return nil, problem
	}
	if found := t.view().find(key); found != nil {
		return (*Item)(found), nil
	}
	return nil, ErrKeyNotFound
}

func (t *Txn) Discard() {
	if !t.over && t.iterators > 0 {
		panic("a transaction is discarded while one of its iterators is open")
	}
	t.over = true
}

// Commit waits for the disk first. Only then do others see the changes, all at once.
func (t *Txn) Commit() error {
	if t.over {
		return ErrDiscardedTxn
	}
	if t.Discard(); len(t.changes) > 0 {
		recordWrite(t.changes)
		tape.SpendOnWrite()
		Watch(func() {
			if t.db.apply(t.changes); Watcher != nil {
				Watcher.Committed(t.db, t.changes)
			}
		})
	}
	return nil
}

type Item node

func (i *Item) Key() []byte                         { return i.key }
func (i *Item) KeyCopy(to []byte) []byte            { return append(to[:0], i.key...) }
func (i *Item) Value() ([]byte, error)              { return i.value, nil }
func (i *Item) ValueCopy(to []byte) ([]byte, error) { return append(to[:0], i.value...), nil }
func (i *Item) ValueSize() int                      { return len(i.value) }
func (i *Item) EstimatedSize() int64                { return int64(len(i.key) + len(i.value)) }
func (i *Item) String() string                      { return string(i.key) }
func (i *Item) IsEmpty() bool                       { return len(i.value) == 0 }
func (*Item) IsDeleted() bool                       { return false }
func (*Item) Version() uint64                       { return 0 }
func (*Item) UserMeta() []byte                      { return nil }

// An Iterator goes forward only.
type Iterator struct {
	txn   *Txn
	root  *node
	ahead []*node // the last one is the current item
}

func (t *Txn) NewIterator(IteratorOptions) *Iterator {
	t.iterators++
	return &Iterator{txn: t, root: t.view()}
}

func (i *Iterator) descend(n *node, least []byte) {
	for n != nil {
		if bytes.Compare(n.key, least) < 0 {
			n = n.right
		} else {
			i.ahead, n = append(i.ahead, n), n.left
		}
	}
}

func (i *Iterator) Seek(least []byte) { i.ahead = i.ahead[:0]; i.descend(i.root, least) }
func (i *Iterator) Rewind()           { i.Seek(nil) }
func (i *Iterator) Close()            { i.txn.iterators-- }
func (i *Iterator) Valid() bool       { return len(i.ahead) > 0 }

func (i *Iterator) ValidForPrefix(start []byte) bool {
	return i.Valid() && bytes.HasPrefix(i.Item().key, start)
}

func (i *Iterator) Item() *Item {
	if !i.Valid() {
		return nil
	}
	return (*Item)(i.ahead[len(i.ahead)-1])
}

func (i *Iterator) Next() {
	if current := i.Item(); current != nil {
		i.ahead = i.ahead[:len(i.ahead)-1]
		i.descend(current.right, nil)
	}
}
