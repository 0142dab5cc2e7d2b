//go:build lab && go1.21

package labrpc

// Follows the life and the lock of each Raft. The recorder reads a Raft's fields when the lock is
// released, because only then are they sure to fit together.

import (
	"fmt"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
	"unsafe"

	tape "MODULE/lab_tape"
)

type watched struct {
	name          string // the server's name in the network
	raft          reflect.Value
	parts         parts
	started, gone atomic.Bool
	holder        atomic.Uint64 // the goroutine that holds the lock, or 0
	heldSince     atomic.Int64
	stuck         atomic.Bool
	lockedAt      tape.Stack  // of the last Lock
	unsettled     atomic.Bool // it has saved or applied since its state was last recorded
	recorded      recordedState
	held          []*heldReply
	offers        []int // in a build for Delve: the statements whose sends to applyCh are not recorded yet
}

var live atomic.Pointer[[]*watched]

func liveRafts() []*watched {
	if all := live.Load(); all != nil {
		return *all
	}
	return nil
}

func findLive(is func(w *watched) bool) *watched {
	for _, w := range liveRafts() {
		if is(w) {
			return w
		}
	}
	return nil
}

var changingLive sync.Mutex

// replaceLive ends the life of the server with this name, and adds `next` unless it is nil.
func replaceLive(name string, next *watched) {
	changingLive.Lock()
	defer changingLive.Unlock()
	var all []*watched
	for _, w := range liveRafts() {
		if w.name != name {
			all = append(all, w)
			continue
		}
		recordCrash(w)
		w.gone.Store(true)
	}
	if next != nil {
		all = append(all, next)
	}
	live.Store(&all)
}

// Watch begins to follow the server's Raft, if it has one.
func Watch(name any, s *Server) {
	service := s.service("Raft")
	if service == nil {
		return
	}
	w := &watched{name: fmt.Sprint(name), raft: service.receiver, parts: partsOf(service.receiver)}
	for _, end := range w.parts.peers {
		if end != nil {
			end.owner.Store(w)
		}
	}
	replaceLive(w.name, w)
	recordStart(w)
}

func unwatch(name any) { replaceLive(fmt.Sprint(name), nil) }

func (w *watched) Locking() { beforeLock() }

func (w *watched) Locked() {
	w.lockedAt = tape.Here()
	w.heldSince.Store(runtime.LabNow())
	w.holder.Store(runtime.LabGoroutine())
}

func (w *watched) Unlocking() {
	recordUnlock(w)
	w.holder.Store(0)
}

// lookForStuckLocks records where a goroutine waits that has held a Raft's lock for a long time.
// It takes the stacks even if nothing is recorded, so that both runs are the same. It returns the
// longest time for which a lock has been held.
func lookForStuckLocks() (longest time.Duration) {
	for _, w := range liveRafts() {
		holder, held := w.holder.Load(), time.Duration(runtime.LabNow()-w.heldSince.Load())
		if holder == 0 {
			continue
		}
		if longest = max(longest, held); held > time.Second && !w.stuck.Swap(true) {
			recordStuck(w, holder, tape.Stacks(true))
		}
	}
	return longest
}

// No RPC takes this long, so the goroutine that holds such a lock waits for ever.
const longestLock = 30 * time.Second

func init() {
	tape.Hangs = func() bool { return lookForStuckLocks() > longestLock }
	sync.LabWatcherOf = func(m *sync.Mutex) sync.LabWatcher {
		for _, w := range liveRafts() {
			if w.parts.lock == unsafe.Pointer(m) {
				return w
			}
		}
		return nil
	}
}
