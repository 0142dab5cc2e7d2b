//go:build lab && go1.21

package tape

// What work costs in TinyKV. Without costs the clock all but stands still, because clients never pause.

import (
	"os"
	"time"
)

// Each seed stands for another machine. Slower writes than these would fail correct code.
var (
	messageCost = 10 * time.Microsecond << Below(4)
	writeCost   = time.Millisecond << Below(writeSteps())
	stalls      = OneIn(3)
)

// The tests of splits expect so many writes in their time that only a fast machine passes them.
func writeSteps() int {
	if os.Getenv("LAB_FAST") != "" {
		return 1
	}
	return 4
}

func spend(mean time.Duration) {
	if stalls && OneIn(500) {
		mean += 20 * time.Millisecond
	}
	time.Sleep(mean/2 + time.Duration(Below(int(mean))))
}

// SpendOnMessage is for the sender, so two messages of one store never overtake each other.
func SpendOnMessage() { spend(messageCost) }
func SpendOnWrite()   { spend(writeCost) }

// SpendOnRequest costs more with each refusal in a row, because a client tries again at once.
func SpendOnRequest(refusals int) { spend(messageCost << (min(refusals, 24) / 4)) }
