package test_raftstore

import (
	"fmt"
	"testing"
	"time"
)

// Each leader is cut off with a request, which the next one replaces.
func TestLeadersAreCutOff2B(t *testing.T) {
	c := start()
	defer c.Shutdown()
	for round := range 4 {
		c.put(fmt.Sprint("before", round))
		c.isolate(c.leader)
		c.put(fmt.Sprint("during", round))
		c.ClearFilters()
		time.Sleep(time.Second)
	}
}

// A follower misses so many entries that it needs a snapshot. Then all stores restart.
func TestSnapshot2C(t *testing.T) {
	c := start()
	defer c.Shutdown()
	c.put("first")
	away := c.leader%size + 1
	c.isolate(away)
	for i := range 50 {
		c.put(fmt.Sprint("key", i))
	}
	time.Sleep(time.Second)
	c.ClearFilters()
	c.awaitKey(away, "key49")
	for store := uint64(1); store <= size; store++ {
		c.StopStore(store)
		c.RunStore(store)
	}
	c.put("last")
	c.awaitKey(away, "last")
}
