package main

// Describes what the test does: which servers it cuts off or connects, and what it waits for.

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

type link = [2]int

type actions struct {
	// A test changes many links one by one. These records are the last of such a change.
	lastOfChange map[*record]bool
	unreachable  map[int][]int // by each server that is up
	cuts         []link        // as the trace has told them
}

func actionsIn(c *cluster) actions {
	const longestPause = int64(300 * time.Microsecond)
	a := actions{lastOfChange: map[*record]bool{}, unreachable: map[int][]int{}}
	var previous *record
	for _, r := range c.records {
		if r.Kind != "links" && r.Kind != "crash" {
			continue
		}
		if previous != nil && r.Time-previous.Time <= longestPause {
			delete(a.lastOfChange, previous)
		}
		a.lastOfChange[r], previous = true, r
	}
	return a
}

func testerEvent(at int64, group, reason string, more ...any) event {
	return event{time: at, kind: "tester", group: group, fields: append([]any{"reason", reason}, more...)}
}

func (t *teller) tellAction(r *record) {
	switch {
	case !t.detailed:
		return
	case r.Kind == "wait" && r.Text == "":
		t.events = append(t.events, testerEvent(r.Time, t.label, "The test waits for a leader"))
	case r.Kind == "wait":
		t.events = append(t.events, testerEvent(r.Time, t.label, "The test waits for agreement on "+r.Text))
	case r.Kind == "links":
		t.unreachable[r.node] = r.List
	case r.Kind == "crash":
		delete(t.unreachable, r.node)
	}
	if t.lastOfChange[r] {
		t.tellCuts()
	}
}

// tellCuts leaves out the links of servers that are down.
func (t *teller) tellCuts() {
	now := []link{}
	for from := 0; from < t.peers; from++ {
		for _, to := range t.unreachable[from] {
			if _, up := t.unreachable[to]; up && to != from {
				now = append(now, link{from, to})
			}
		}
	}
	if !slices.Equal(now, t.cuts) {
		t.events = append(t.events, testerEvent(t.now.Time, t.label, t.describeNetwork(now), "cuts", now))
		t.cuts = now
	}
}

// isolated returns the servers that are up, but can reach no other one.
func (t *teller) isolated(cuts []link) (servers []int) {
	for server := 0; server < t.peers; server++ {
		count := 0
		for _, cut := range cuts {
			if cut[0] == server {
				count++
			}
		}
		if count > 0 && count >= len(t.unreachable)-1 {
			servers = append(servers, server)
		}
	}
	return servers
}

func (t *teller) describeNetwork(cuts []link) string {
	isolated := t.isolated(cuts)
	onlyThese := !slices.ContainsFunc(cuts, func(cut link) bool { return !slices.Contains(isolated, cut[0]) && !slices.Contains(isolated, cut[1]) })
	switch {
	case len(cuts) == 0:
		return "The test connects all servers that are up"
	case len(isolated) == len(t.unreachable):
		return "The test cuts all links"
	case !onlyThese:
		return "The test splits the network"
	}
	var joined, parted []int
	before := t.isolated(t.cuts)
	for server := 0; server < t.peers; server++ {
		_, up := t.unreachable[server]
		if was, is := slices.Contains(before, server), slices.Contains(isolated, server); is && !was {
			parted = append(parted, server)
		} else if was && !is && up {
			joined = append(joined, server)
		}
	}
	switch {
	case joined == nil && parted == nil:
		return "The test keeps " + serverList(isolated) + " cut off"
	case joined == nil:
		return "The test cuts off " + serverList(parted)
	case parted == nil:
		return "The test connects " + serverList(joined)
	}
	return "The test cuts off " + serverList(parted) + ", and connects " + serverList(joined)
}

func serverList(servers []int) string {
	numbers := strings.Fields(strings.Trim(fmt.Sprint(servers), "[]"))
	if last := len(numbers) - 1; last > 0 {
		return "servers " + strings.Join(numbers[:last], ", ") + " and " + numbers[last]
	}
	return "server " + numbers[0]
}

// addRemark puts a sentence into the retelling, after all events up to its time.
func (s *retelling) addRemark(at int64, text string, moment *record) {
	if len(s.events) == 0 {
		return
	}
	place := len(s.events)
	for place > 1 && s.events[place-1].time > at {
		place--
	}
	s.events = slices.Insert(s.events, place, testerEvent(at, s.events[place-1].group, text, "bookmark", true))
	s.events[place].moment = moment
}
