//go:build lab

package runtime

import "unsafe"

// A LabLife is one life of a server, from its start to its crash. Goroutines inherit it from the
// goroutine that starts them, because it is stored where the profiler keeps its labels.
type LabLife struct {
	Name string
	// If Over is set, the scheduler never runs these goroutines again, as if a process were killed.
	Over bool
}

func LabSetLife(life *LabLife) { getg().labels = unsafe.Pointer(life) }
func LabCurrentLife() *LabLife { return (*LabLife)(getg().labels) }
func LabGoroutine() uint64     { return getg().goid }

// LabNow reads the clock. Unlike time.Now, it does not move fake time.
func LabNow() int64 { return nanotime() }

// The network sets these hooks.
var (
	LabExits    func()
	LabPanics   func(value any)
	LabSends    func(channel unsafe.Pointer)
	LabWatches  func(channel unsafe.Pointer) bool
	LabReceived func(channel unsafe.Pointer, value any)
)

// There are two streams of random numbers. The runtime's own needs move neither of them.
var labRandom struct {
	seeded, shuffles   bool
	program, scheduler uint64
}

// labNext is SplitMix64.
//
//go:nosplit
func labNext(state *uint64) uint64 {
	*state += 0x9e3779b97f4a7c15
	x := *state
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// labBelow orders the cases of a select, and goroutines that become ready.
func labBelow(n uint32) uint32 { return uint32(labNext(&labRandom.scheduler) % uint64(n)) }

// LabRandom returns a number from the stream that math/rand and the order of maps use.
func LabRandom() uint64 { return rand() }

// LabUnseen runs f without moving the random numbers. f must not block.
func LabUnseen(f func()) {
	program := labRandom.program
	f()
	labRandom.program = program
}

// LabCollect collects the garbage, and puts back the random numbers and the clock. A recorded run
// has more garbage, and must still be the same run.
func LabCollect() {
	random, now := labRandom, faketime
	GC()
	labRandom, faketime = random, now
}

func labRestart(seed *uint64) {
	labRandom.seeded = true
	labRandom.program, labRandom.scheduler = labNext(seed), labNext(seed)
	labRandom.shuffles = labNext(seed)%2 == 0
}

// LabReseed is for a core, which learns its seed only when it runs.
func LabReseed(seed uint64) { labRestart(&seed) }

// labSeed derives all randomness from LAB_SEED. It also shifts the clock a little, because many
// servers seed their random numbers with the time.
func labSeed(hashSeed *[32]byte) {
	const name = "LAB_SEED="
	for i := argc + 1; argv_index(argv, i) != nil; i++ {
		variable := gostringnocopy(argv_index(argv, i))
		if len(variable) <= len(name) || variable[:len(name)] != name {
			continue
		}
		seed := uint64(0)
		for _, digit := range variable[len(name):] {
			seed = seed*10 + uint64(digit-'0')
		}
		faketime += int64(seed) * 1000003
		labRestart(&seed)
		for k := range hashSeed {
			hashSeed[k] = byte(labNext(&seed))
		}
	}
}

// labDrop takes a goroutine out of the scheduler if its server was killed.
func labDrop(gp *g) bool {
	if gp.labels == nil || !(*LabLife)(gp.labels).Over {
		return false
	}
	casgstatus(gp, _Grunnable, _Gwaiting)
	return true
}

// labReceived passes a copy of a received value to the hook.
func labReceived(c *hchan, elem unsafe.Pointer) {
	if LabWatches == nil || elem == nil || !LabWatches(unsafe.Pointer(c)) {
		return
	}
	var value any
	e := efaceOf(&value)
	e._type, e.data = c.elemtype, mallocgc(c.elemtype.Size_, c.elemtype, true)
	typedmemmove(c.elemtype, e.data, elem)
	LabReceived(unsafe.Pointer(c), value)
}

// A build for Delve calls the recorder through these two. Delve does not step into the runtime's private functions.
var (
	LabSteps func() bool
	LabRuns  func(site int, timer bool)
)

//go:linkname labStep
func labStep() bool { return LabSteps() }

//go:linkname labRan
func labRan(site int, timer bool) { LabRuns(site, timer) }
