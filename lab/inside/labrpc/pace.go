//go:build lab && go1.21

package labrpc

// In fake time, work takes no time unless we charge for it. A server that calls again and again
// would stop the clock, and goroutines would never overtake each other.

import (
	"os"
	"runtime"
	"runtime/metrics"
	"strconv"
	"syscall"
	"time"
)

var fakeTime = os.Getenv("LAB_SEED") != ""

const timePerByte = 20 * time.Nanosecond // to encode, and to send or save

// Each seed stands for another machine: fast or slow, idle or busy.
var machine = struct {
	latency    time.Duration // of a message, on average
	waitOneIn  int           // a goroutine waits before one lock in so many; 0: never
	wait       time.Duration // for at most this long
	stalls     bool          // now and then it waits for milliseconds, as on an overloaded machine
	lateStarts bool          // a new goroutine may begin only after a whole RPC of another one
}{
	latency:    20 * time.Microsecond << below(6),
	waitOneIn:  []int{0, 32, 8, 2}[below(4)],
	wait:       10 * time.Microsecond << below(5),
	stalls:     oneIn(3),
	lateStarts: oneIn(2),
}

func below(n int) int    { return int(runtime.LabRandom() % uint64(n)) }
func oneIn(n int) bool   { return below(n) == 0 }
func sleepMillis(ms int) { time.Sleep(time.Duration(ms) * time.Millisecond) }

func upTo(longest time.Duration) time.Duration { return time.Duration(below(int(longest))) }

// Spend lets fake time pass for work that takes real time.
func Spend(d time.Duration) {
	if fakeTime {
		time.Sleep(d)
	}
}

func travel(bytes int) {
	Spend(machine.latency/2 + upTo(machine.latency) + time.Duration(bytes)*timePerByte)
}

// Saved is called at the end of each Save of the lab's Persister.
func Saved(persister any, bytes int) {
	recordSave(persister)
	Spend(time.Duration(bytes) * timePerByte)
}

var locksTaken int

// The goroutines that have taken a lock or are handlers, by their lowest bits.
var begun [1 << 12]uint64

// begins reports whether this is the first call in the current goroutine.
func begins() bool {
	id := runtime.LabGoroutine()
	first := begun[id%uint64(len(begun))] != id
	begun[id%uint64(len(begun))] = id
	return first
}

// beforeLock lets other goroutines overtake the one that is about to take a Raft's lock.
func beforeLock() {
	if !fakeTime {
		return
	}
	locksTaken++
	switch {
	// Go runs a goroutine that was just woken before older ones, and the course's network has no
	// delay. So of several goroutines that a leader starts, one often gets its reply before the next begins.
	case machine.lateStarts && begins() && oneIn(2):
		time.Sleep(upTo(8 * machine.latency))
	case machine.stalls && oneIn(400):
		time.Sleep(upTo(10 * time.Millisecond))
	case machine.waitOneIn > 0 && oneIn(machine.waitOneIn):
		time.Sleep(upTo(machine.wait))
	case locksTaken%200 == 0:
		time.Sleep(100 * time.Microsecond) // a loop that only locks and unlocks must not stop the clock
	}
}

// The launcher passes these file descriptors.
const beatPipe, recordFile = 3, 4

const exitTimeLimit = 3

// No RPC takes this long, so the goroutine that holds such a lock waits for ever.
const longestLock = 30 * time.Second

// keepWatch reports the time to the launcher, which notices if the clock stands still. It ends a
// run that takes too long, and looks for locks that are never released. It also collects the
// garbage: at any other moment, that would change which goroutine runs next.
func keepWatch(limit time.Duration) {
	const leastHeap = 100 << 20
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	for begin, most := runtime.LabNow(), uint64(leastHeap); ; {
		time.Sleep(20*time.Millisecond + 7) // the 7 ns avoid the instants at which servers wake up
		elapsed := runtime.LabNow() - begin
		_, _ = syscall.Write(beatPipe, append(strconv.AppendInt(nil, elapsed, 10), '\n'))
		if lookForStuckLocks() > longestLock || time.Duration(elapsed) > limit {
			recordTimeLimit()
			syscall.Exit(exitTimeLimit)
		}
		if metrics.Read(heap); fakeTime && heap[0].Value.Uint64() > most {
			runtime.GC()
			collections++
			metrics.Read(heap)
			most = leastHeap + 2*heap[0].Value.Uint64()
		}
	}
}

var collections int

func init() {
	if limit, err := time.ParseDuration(os.Getenv("LAB_LIMIT")); err == nil {
		go keepWatch(limit)
	}
}
