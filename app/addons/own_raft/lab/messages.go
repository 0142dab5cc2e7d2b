package main

// The messages between Rafts, and from a Raft to its service. meaning.go tests these readings.

// A message is a request from one Raft to another, and its reply.
type message struct {
	request
	call, reply   *record
	arrival, back *record  // of the request at its handler, and of the reply at the caller
	wrong         *mistake // the receiver has accepted it, and should not have
	to            int
	lost          bool // Call returns false
	replyTerm     int
	granted       int // 1, 0 or unknown
}

func (m *message) handler() string { return handlerOf(m.call.Method) }

// acceptsSnapshot reads the reply. That of the paper has only a term.
func (m *message) acceptsSnapshot() bool { return m.granted != 0 && m.replyTerm <= m.term }

// read takes the numbers of the servers that it has seen before.
func (m *message) read(numbered map[string]int) {
	m.request = readRequest(m.call.Method, m.call.Fields, m.call.Log != "")
	if _, known := numbered[m.call.To]; !known {
		_, numbered[m.call.To] = splitName(m.call.To)
	}
	m.to = numbered[m.call.To]
	m.replyTerm, m.granted = unknown, unknown
	if m.reply != nil {
		m.replyTerm, m.granted = valueOf(m.reply.Fields, termName), valueOf(m.reply.Fields, grantedName, okName)
	}
}

// lastEntry returns the last entry that an append carries. It fails if there is none, or its index is not known.
func (m *message) lastEntry() (entry, bool) {
	if m.kind != "append" || m.index == unknown || m.call.Count == 0 {
		return entry{}, false
	}
	e := m.call.Entries[len(m.call.Entries)-1]
	return entry{e.Term, m.index + m.call.Count, e.Command}, true
}

// entries returns the entries that an append carries, with their indexes.
// REQUIRES: m.index is known, and the record is detailed.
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
	switch valid := r.Fields.get("CommandValid?"); {
	case valid == unknown && r.Fields.get("UseSnapshot?") != 1: // until 2017
		return delivery{index: r.Fields.get("Index")}, r.Fields.get("Index") > 0
	case valid == 1:
		return delivery{index: r.Fields.get("CommandIndex")}, r.Fields.get("CommandIndex") > 0
	}
	index := r.Fields.get("SnapshotIndex")
	return delivery{index, r.Fields.get("SnapshotTerm"), true}, r.Fields.get("SnapshotValid?") == 1 && index > 0
}
