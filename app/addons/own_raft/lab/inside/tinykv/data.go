//go:build lab && go1.21

package raftstore

// Checks that peers with the same applied index have the same data. Each disk keeps a hash of its data, so the
// keys are only searched when two hashes differ.

import (
	"bytes"
	"fmt"
	"runtime"
	"strings"
	"time"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

type labDataState struct {
	compared        int // the AppliedIndex at the last comparison
	installing      int // so many snapshots wait for the region worker
	installingSince int64
	mayReinstall    bool       // it has got a snapshot that it does not need, and a worker may install that at any time
	needless        *labFlaw   // about the first such snapshot that was older than its data
	answer          *labAnswer // the last write that it has answered, until its disk has that
}

// A labSample has the data of the first peer that was seen at an applied index.
type labSample struct {
	index int
	hash  uint64
	peer  *labStore
	view  *badger.Txn // only in a detailed run
}

// holdsData is false while the course's workers may clear or install the peer's data.
func (s *labStore) holdsData() bool {
	return s.installing == 0 && !s.removed && !s.kv.tombstone && s.kv.applied > 0 && !s.kv.clearing
}

func (s *labStore) compareData() {
	disk := s.kv
	index, from, key := disk.applied, s.compared, disk.lastKey
	s.compared, disk.lastKey = index, ""
	// A peer that applies entries again has newer data than its index says, until it has caught up.
	if index == 0 || index < disk.mostApplied || s.offered < disk.mostApplied && (s.hasRepeated || s.logIsLost) || disk.clearing || labRun.dataDiffer {
		return
	}
	if key != "" && s.installing == 0 && !s.hasSnapshot && !s.mayReinstall {
		s.report(labSavedProgress, s.checkProgress(key, from))
	}
	if labRun.stateLags && !labRun.appliesInWorker {
		index = s.offered
	}
	sample := &labRun.samples[index%len(labRun.samples)]
	switch {
	case index < s.snapshot.index:
	case sample.index < index && s.installing == 0:
		if *sample = (labSample{index, disk.dataHash, s, nil}); tape.Detailed {
			sample.view = disk.db.NewTransaction(false)
		}
	case sample.index != index:
	case sample.hash == disk.dataHash:
	case s.installing == 0 || runtime.LabNow()-s.installingSince > int64(time.Second):
		labRun.dataDiffer = true
		s.report(labSameData, s.dataFlaw(sample))
	}
}

// entryWith returns the first committed entry after `from` and up to `to` that mentions a key, or 0.
func (s *labStore) entryWith(key string, from, to int) int {
	_, name, _ := strings.Cut(key, "_")
	for index := max(from, to-labKeptCommands) + 1; index <= to; index++ {
		if bytes.Contains(s.commands[index%labKeptCommands], []byte(name)) {
			return index
		}
	}
	return 0
}

// checkProgress finds data that are ahead of the AppliedIndex. For entries that change no data, that index may lag.
func (s *labStore) checkProgress(key string, from int) *labFlaw {
	applied := s.kv.applied
	if applied >= s.offered {
		return nil
	}
	index := s.entryWith(key, from, s.offered)
	if index <= applied || applied > from && s.offered-from > labKeptCommands {
		return nil
	}
	labRun.stateLags = true
	blame := s.blameKey(s.kv, labApplyStateKey, s.kv.flusherOf(key))
	if blame.kind != labUnflushed && labAppliedIndex.number(s.handler.peerStorage) < index {
		blame = blame.omitting().unlessWritten("applyState.AppliedIndex")
	}
	return labFlawOf(labDormant, blame, "has written the data of entry %d, but the AppliedIndex on its disk is %d", index, applied)
}

func labValueIn(view *badger.Txn, key []byte) []byte {
	item, missing := view.Get(key)
	if missing != nil {
		return nil
	}
	value, _ := item.Value()
	return value
}

func labFirstDifference(one, other *badger.Txn) []byte {
	for _, view := range []*badger.Txn{one, other} {
		i := view.NewIterator(badger.DefaultIteratorOptions)
		for i.Rewind(); i.Valid(); i.Next() {
			key := i.Item().Key()
			if a, b := labValueIn(one, key), labValueIn(other, key); (badger.Change{Key: key}).IsData() && (!bytes.Equal(a, b) || (a == nil) != (b == nil)) {
				return key
			}
		}
	}
	return nil
}

func labShown(value []byte) string {
	if value == nil {
		return "missing"
	}
	return fmt.Sprintf("%.40q", value)
}

func (s *labStore) dataFlaw(sample *labSample) *labFlaw {
	view := s.kv.db.NewTransaction(false)
	if sample.view == nil { // nobody reads the sentence of a brief run
		sample.view = view
	}
	key := labFirstDifference(view, sample.view)
	f := labFlawOf(labHarm, s.blameData(sample.peer, string(key)), "has applied up to entry %d after this Ready, and its data differ from those that peer %d had "+
		"at that entry: the key %q is %s here, and was %s there", sample.index, sample.peer.id, key, labShown(labValueIn(view, key)), labShown(labValueIn(sample.view, key)))
	f.sample = []int{sample.peer.id, sample.index}
	return f
}

// blameData names the later of the two peers' writes to the key. Either that write is wrong, or the other peer has left it out.
func (s *labStore) blameData(other *labStore, key string) labBlame {
	if s.installing > 0 {
		return s.missingInLast("ApplySnapshot").saying("the region worker has not installed the snapshot's data")
	}
	for _, p := range []*labStore{s, other} {
		if f := p.needless; f != nil {
			return f.blame.saying(fmt.Sprintf("before that, peer %d %s", p.id, fmt.Sprintf(f.format, f.args...)))
		}
		if blame, lost := p.lostWrite(p.kv, key, 0); lost && (!p.inTurn || labRun.staged[labStagedKey{p.goroutine, key}].moment < p.turnBegan) {
			return blame
		}
	}
	for _, p := range []*labStore{s, other} {
		if w, own := p.kv.writes[key], labRun.staged[labStagedKey{p.goroutine, key}]; w != nil && w.worker && own != nil && own.moment > p.returns["ApplySnapshot"].moment {
			return p.missingInLast("ApplySnapshot").saying(fmt.Sprintf("peer %d wrote the key before the region worker had installed its snapshot", p.id))
		}
	}
	writer := s
	if mine, theirs := s.kv.writes[key], other.kv.writes[key]; mine == nil || theirs != nil && theirs.applied > mine.applied {
		writer = other
	}
	w := writer.kv.writes[key]
	switch {
	case w == nil:
		return labBlame{}
	case w.worker:
		return writer.missingInLast("ApplySnapshot").saying(fmt.Sprintf("the region worker of peer %d changed the key last", writer.id))
	case writer != s && w.applied <= s.snapshot.index:
		return s.missingInLast("ApplySnapshot").saying("its snapshot should have changed that key")
	}
	return labBlame{stack: w.stack, kind: labOneSided, remark: fmt.Sprintf("peer %d changed the key last", writer.id)}
}
