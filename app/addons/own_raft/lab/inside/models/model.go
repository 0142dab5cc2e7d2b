//go:build lab && go1.21

package models

import (
	"time"

	"MODULE/labrpc"
)

// The search for an order of the operations never waits. It must take fake time, or its time limit
// would never be reached.
func init() {
	step, steps := KvModel.Step, 0
	KvModel.Step = func(state, input, output any) (bool, any) {
		if steps++; steps%500 == 0 {
			labrpc.Spend(time.Millisecond)
		}
		return step(state, input, output)
	}
}
