package main

// The messages between Rafts, and from a Raft to its service. meaning.go tests these readings.

// A message is a request from one Raft to another, and its reply.
type message struct {
	request
	call, reply   *record
	to            int
	arrives, lost bool // in the whole run: its handler is called; Call returns false
	replyTerm     int
	granted       int // 1, 0 or unknown
}

func (m *message) handler() string { return handlerOf(m.call.Method) }

func (m *message) read() {
	m.request = readRequest(m.call.Method, m.call.Fields, m.call.Log != "")
	_, m.to = splitName(m.call.To)
	m.replyTerm, m.granted = unknown, unknown
	if m.reply != nil {
		m.replyTerm, m.granted = valueOf(m.reply.Fields, termName), valueOf(m.reply.Fields, grantedName)
	}
}

// entries returns the entries that an append carries, with their indexes.
// REQUIRES: m.index is known.
func (m *message) entries() []entry {
	entries := make([]entry, len(m.call.Entries))
	for i, e := range m.call.Entries {
		entries[i] = entry{e.Term, m.index + 1 + i, e.Command}
	}
	return entries
}

// A delivery is what an ApplyMsg hands to the service: a command, or a snapshot.
type delivery struct {
	index, term int
	snapshot    bool
}

// deliveryOf reads the course's fields of an ApplyMsg. It fails for a message that only the
// student's own service understands.
func deliveryOf(r *record) (d delivery, ok bool) {
	if r.Fields["CommandValid?"] == 1 {
		return delivery{index: r.Fields["CommandIndex"]}, r.Fields["CommandIndex"] > 0
	}
	index := r.Fields["SnapshotIndex"]
	return delivery{index, r.Fields["SnapshotTerm"], true}, r.Fields["SnapshotValid?"] == 1 && index > 0
}
