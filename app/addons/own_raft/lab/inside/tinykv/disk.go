//go:build lab && go1.21

package raftstore

// Follows what each database holds of the first region, write by write. A detailed run also notes who wrote each key.

import (
	"encoding/binary"
	"hash/crc32"
	"runtime"
	"slices"
	"strings"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

// The course's keys for the first region.
const (
	labRegionID      = "\x00\x00\x00\x00\x00\x00\x00\x01"
	labLogPrefix     = "\x01\x02" + labRegionID + "\x01"
	labRaftStateKey  = "\x01\x02" + labRegionID + "\x02"
	labApplyStateKey = "\x01\x02" + labRegionID + "\x03"
	labRegionPrefix  = "\x01\x03"
	labRegionKey     = labRegionPrefix + labRegionID + "\x01"
)

// The course starts a region as if it had a snapshot up to this entry.
const labInitialIndex = 5

func labLogKey(index int) string {
	return string(binary.BigEndian.AppendUint64([]byte(labLogPrefix), uint64(index)))
}

// A labProto holds the first fields of a protobuf message, by their numbers.
type labProto [6]struct {
	number int
	bytes  []byte
}

// labDecode stops at anything that it cannot read. It passes each nested message to `visit`, which may be nil.
func labDecode(rest []byte, visit func(field int, nested []byte)) (fields labProto) {
	const isNumber, isBytes = 0, 2
	for len(rest) > 1 {
		field, kind := int(rest[0]>>3), rest[0]&7
		value, size := binary.Uvarint(rest[1:])
		if size <= 0 || field >= len(fields) || kind != isNumber && (kind != isBytes || value > uint64(len(rest)-1-size)) {
			break
		}
		if fields[field].number, rest = int(value), rest[1+size:]; kind == isBytes {
			if fields[field].bytes, rest = rest[:value], rest[value:]; visit != nil {
				visit(field, fields[field].bytes)
			}
		}
	}
	return fields
}

type (
	labHardState struct{ term, vote, commit int }
	labPosition  struct{ index, term int }
	// A labDigest stands for an entry. Its term is 0 if there is none.
	labDigest struct {
		labPosition
		data uint32
	}
	labMembers struct {
		version int
		peers   []int // sorted
	}
)

func (m labMembers) equals(other labMembers) bool {
	return m.version == other.version && slices.Equal(m.peers, other.peers)
}

// A labWrite is the last change to a key.
type labWrite struct {
	stack     tape.Stack // where the key was put into its batch, or written without one
	flush     tape.Stack // where it was written
	disk      *labDisk   // nil while it is only in a batch
	moment    int
	applied   int // the disk's AppliedIndex at that moment
	deletes   bool
	goroutine uint64
	worker    bool // it is part of the installation of a snapshot
}

// A labDisk is one database. A store has one for Raft, and one for its data.
type labDisk struct {
	db   *badger.DB
	peer *labStore // the latest that has used it

	hard    labHardState
	last    labPosition
	log     map[int]labDigest
	touched []int // the entries that were written or deleted since they were last compared

	applied, mostApplied int
	truncated            labPosition
	members              labMembers
	tombstone            bool

	data     map[string]uint64 // a hash of each key with its value
	dataHash uint64            // their sum
	lastKey  string            // that was changed since the data were last compared

	clearing bool // a worker installs a snapshot that the peer might have ignored

	writes map[string]*labWrite
}

type labStagedKey struct {
	goroutine uint64
	key       string
}

func labDiskOf(db *badger.DB) *labDisk {
	if labRun.disks[db] == nil {
		labRun.disks[db] = &labDisk{db: db, log: map[int]labDigest{}, data: map[string]uint64{}, writes: map[string]*labWrite{}}
	}
	return labRun.disks[db]
}

func (labWatcher) Staged(key string) {
	labRun.staged[labStagedKey{runtime.LabGoroutine(), key}] = &labWrite{stack: tape.Here(), moment: labNextMoment()}
}

func (labWatcher) Ingested(db *badger.DB) {
	if s := labDiskOf(db).peer; s != nil {
		s.installing, s.kv.clearing, s.kv.lastKey = max(0, s.installing-1), false, ""
	}
}

func (labWatcher) Committed(db *badger.DB, changes []badger.Change) {
	if labRun.hasSplit {
		return
	}
	d, inWorker := labDiskOf(db), labRun.working[runtime.LabGoroutine()] == nil
	hasData, hasState := false, false
	for _, c := range changes {
		switch key := c.Key; {
		case c.IsData():
			hasData = true
			d.setData(string(key), c.Value)
		case len(key) == len(labLogPrefix)+8 && string(key[:len(labLogPrefix)]) == labLogPrefix:
			if d.setEntry(int(binary.BigEndian.Uint64(key[len(labLogPrefix):])), c.Value); inWorker && c.Value != nil {
				labLeaveOut("the log and the RaftLocalState on the disk: another goroutine saves the Readys", labSavedLog, labSavedVote, labSavedState, labSending)
			}
		case string(key) == labRaftStateKey:
			state := labDecode(c.Value, nil)
			hard := labDecode(state[1].bytes, nil)
			d.hard, d.last = labHardState{hard[1].number, hard[2].number, hard[3].number}, labPosition{state[2].number, state[3].number}
		case string(key) == labApplyStateKey:
			state := labDecode(c.Value, nil)
			truncated := labDecode(state[2].bytes, nil)
			hasState, d.applied, d.truncated = true, state[1].number, labPosition{truncated[1].number, truncated[2].number}
			d.mostApplied = max(d.mostApplied, d.applied)
		case string(key) == labRegionKey:
			d.setRegion(c.Value)
		case strings.HasPrefix(string(key), labRegionPrefix):
			labSplits()
		}
	}
	d.clearing = d.clearing || inWorker && hasData && !hasState && d.peer != nil && d.peer.mayReinstall
	installs := inWorker && !hasState && (d.peer == nil || !d.peer.holdsData())
	labNoteStyle(inWorker && hasState && d.applied > labInitialIndex, hasData && !hasState && !installs)
	if tape.Detailed {
		d.noteWriters(changes, installs)
	}
}

// labNoteStyle leaves out the comparisons that do not fit the way in which a solution applies its entries.
func labNoteStyle(appliesInWorker, writesApart bool) {
	labRun.appliesInWorker = labRun.appliesInWorker || appliesInWorker
	labRun.writesApart = labRun.writesApart || writesApart
	if labRun.appliesInWorker {
		labLeaveOut("the region and the AppliedIndex in memory: another goroutine applies the entries", labSavedRegion, labCompacting)
	}
	if labRun.appliesInWorker && labRun.writesApart {
		labLeaveOut("the peers' data: another goroutine writes them, and not together with the apply state", labSameData, labSavedProgress)
	}
}

func (d *labDisk) setData(key string, value []byte) {
	old, hash := d.data[key], uint64(0)
	if value == nil {
		delete(d.data, key)
	} else {
		hash = labHashOf(key, value)
		d.data[key] = hash
	}
	if hash != old {
		d.dataHash, d.lastKey = d.dataHash+hash-old, key
	}
}

// labHashOf works like FNV-1a, with a last step that keeps the sums of similar pairs apart.
func labHashOf(key string, value []byte) uint64 {
	const prime = 1099511628211
	hash := uint64(len(key))
	for i := 0; i < len(key); i++ {
		hash = (hash ^ uint64(key[i])) * prime
	}
	for _, b := range value {
		hash = (hash ^ uint64(b)) * prime
	}
	return (hash ^ hash>>29) * prime
}

func (d *labDisk) setEntry(index int, value []byte) {
	if d.touched = append(d.touched, index); value == nil {
		delete(d.log, index)
		return
	}
	e := labDecode(value, nil)
	d.log[index] = labDigest{labPosition{e[3].number, e[2].number}, crc32.ChecksumIEEE(e[4].bytes)}
}

func (d *labDisk) setRegion(value []byte) {
	const tombstone, peersField = 2, 5
	var peers []int
	state := labDecode(value, nil)
	region := labDecode(state[2].bytes, func(field int, nested []byte) {
		if field == peersField {
			peers = append(peers, labDecode(nested, nil)[1].number)
		}
	})
	slices.Sort(peers)
	d.members, d.tombstone = labMembers{labDecode(region[4].bytes, nil)[1].number, peers}, state[1].number == tombstone
	if startKey, endKey := region[2].bytes, region[3].bytes; len(startKey)+len(endKey) > 0 {
		labSplits()
	}
}

func (d *labDisk) noteWriters(changes []badger.Change, installs bool) {
	here, moment := tape.Here(), labNextMoment()
	for _, c := range changes {
		key := labStagedKey{runtime.LabGoroutine(), string(c.Key)}
		w := labRun.staged[key]
		if w == nil || w.disk != nil && w.moment != moment {
			w = &labWrite{stack: here}
		}
		w.flush, w.disk, w.moment, w.applied, w.deletes, w.worker = here, d, moment, d.applied, c.Value == nil, installs
		w.goroutine, d.writes[key.key], labRun.staged[key] = key.goroutine, w, w
	}
}
