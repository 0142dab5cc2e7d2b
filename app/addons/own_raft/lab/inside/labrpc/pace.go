//go:build lab && go1.21

package labrpc

// In fake time, work takes no time unless we charge for it. A server that calls again and again
// would stop the clock, and goroutines would never overtake each other.

import (
	"runtime"
	"time"

	tape "MODULE/lab_tape"
)

var fakeTime = tape.Fake

const timePerByte = 20 * time.Nanosecond // to encode, and to send or save

// Each seed stands for another machine: fast or slow, idle or busy.
var machine = struct {
	latency    time.Duration // of a message, on average
	waitOneIn  int           // a goroutine waits before one lock in so many; 0: never
	wait       time.Duration // for at most this long
	stalls     bool          // now and then it waits for milliseconds, as on an overloaded machine
	lateStarts bool          // a new goroutine may begin only after a whole RPC of another one
}{
	latency:    20 * time.Microsecond << tape.Below(6),
	waitOneIn:  []int{0, 32, 8, 2}[tape.Below(4)],
	wait:       10 * time.Microsecond << tape.Below(5),
	stalls:     tape.OneIn(3),
	lateStarts: tape.OneIn(2),
}

func sleepMillis(ms int) { time.Sleep(time.Duration(ms) * time.Millisecond) }

func upTo(longest time.Duration) time.Duration { return time.Duration(tape.Below(int(longest))) }

// Spend lets fake time pass for work that takes real time.
func Spend(d time.Duration) {
	if fakeTime {
		time.Sleep(d)
	}
}

func travel(bytes int) {
	Spend(machine.latency/2 + upTo(machine.latency) + time.Duration(bytes)*timePerByte)
}

// AfterSave is set by a core.
var AfterSave = func() {}

// Saved is called at the end of each Save of the lab's Persister.
func Saved(persister any, state []byte) {
	recordSave(persister, state)
	AfterSave()
	Spend(time.Duration(len(state)) * timePerByte)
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
	case machine.lateStarts && begins() && tape.OneIn(2):
		time.Sleep(upTo(8 * machine.latency))
	case machine.stalls && tape.OneIn(400):
		time.Sleep(upTo(10 * time.Millisecond))
	case machine.waitOneIn > 0 && tape.OneIn(machine.waitOneIn):
		time.Sleep(upTo(machine.wait))
	case locksTaken%200 == 0:
		time.Sleep(100 * time.Microsecond) // a loop that only locks and unlocks must not stop the clock
	}
}
