package main

// Links each event to the one that led to it, so that Raftarium can show how a violation came about.

import "time"

// A goroutine that has received a message acts on it within this time.
const longestReaction = int64(20 * time.Millisecond)

type serverEvent struct {
	server int
	kind   string
}

type causes struct {
	handling map[int]int         // by goroutine: its latest event since it received a message
	latest   map[serverEvent]int // also of the kind "granted", for a vote that has arrived
}

func newCauses() causes { return causes{map[int]int{}, map[serverEvent]int{}} }

// causeOf returns the id of the cause of the event that is being told, or 0.
func (t *teller) causeOf(s *server, kind string) int {
	latest := func(kind string) int { return t.latest[serverEvent{s.number, kind}] }
	switch {
	case kind == "receive" || kind == "drop": // Raftarium pairs these with their send
		return 0
	case kind == "restart":
		return latest("crash")
	case kind == "apply":
		return max(latest("commit"), latest("snapshot"))
	case kind == "role" && s.role == "leader":
		return latest("granted")
	case kind == "send" && t.now.Kind == "call" && len(t.now.Entries) > 0:
		return max(latest("role"), latest("append"))
	case kind == "send" && t.now.Kind == "call":
		return latest("role")
	}
	if id := t.handling[t.now.Goroutine]; id != 0 && t.events[id-1].node == s.number && t.now.Time-t.events[id-1].time <= longestReaction {
		return id
	}
	if kind == "vote" { // another goroutine has done the handler's work
		return latest("receive")
	}
	return 0
}

func (t *teller) noteCause(s *server, kind string, id int) {
	t.latest[serverEvent{s.number, kind}] = id
	if kind == "vote" && t.events[id-1].cause != 0 {
		t.handling[t.now.Goroutine] = id // the reply follows from the vote
	}
}

func (t *teller) received(s *server, id int, grantsVote bool) {
	if !t.detailed {
		return
	}
	t.handling[t.now.Goroutine] = id
	if grantsVote && s.role == "candidate" {
		t.latest[serverEvent{s.number, "granted"}] = id
	}
}

func (t *teller) sent(m *message, id int) {
	delete(t.handling, t.now.Goroutine)
	t.setSource(id, clue{stack: m.call.Stack})
}

func (t *teller) setSource(id int, c clue) {
	if t.detailed {
		source := c
		t.events[id-1].source = &source
	}
}
