//go:build lab && go1.21

package tape

import (
	"os"
	"runtime"
	"runtime/metrics"
	"strconv"
	"syscall"
	"time"
)

const exitTimeLimit = 3

// Hangs reports whether a server waits for ever. The network sets it.
var Hangs = func() bool { return false }

// Collections counts how often the garbage was collected.
var Collections int

func Below(n int) int  { return int(runtime.LabRandom() % uint64(n)) }
func OneIn(n int) bool { return Below(n) == 0 }

// keepWatch reports the time to the launcher, which notices if the clock stands still. It ends a
// run that takes too long or hangs. It also collects the garbage: at any other moment, that would
// change which goroutine runs next.
func keepWatch(limit time.Duration) {
	const leastHeap = 100 << 20
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	for most := uint64(leastHeap); ; {
		time.Sleep(20*time.Millisecond + 7) // the 7 ns avoid the instants at which servers wake up
		elapsed := runtime.LabNow() - begin
		_, _ = syscall.Write(beatPipe, append(strconv.AppendInt(nil, elapsed, 10), '\n'))
		if Hangs() || time.Duration(elapsed) > limit {
			Write("limit", func(r *Record) bool {
				r.Text("text", Stacks(true))
				return true
			})
			syscall.Exit(exitTimeLimit)
		}
		if metrics.Read(heap); Fake && heap[0].Value.Uint64() > most {
			runtime.LabCollect()
			Collections++
			metrics.Read(heap)
			most = leastHeap + 2*heap[0].Value.Uint64()
		}
	}
}

func init() {
	limit, err := time.ParseDuration(os.Getenv("LAB_LIMIT"))
	if err != nil {
		return
	}
	if Fake {
		runtime.LabCollect() // the first collection starts a goroutine, which must not shift the ids of later ones
	}
	go keepWatch(limit)
}
