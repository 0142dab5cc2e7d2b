//go:build lab && go1.21

// Package labrpc replaces the lab's network. It has the same functions, and loses, delays and
// reorders as much. In addition, every call takes time, and a recorder sees every message.
package labrpc

import (
	"fmt"
	"log"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	tape "MODULE/lab_tape"
)

// The course's limits for delays, in milliseconds. Some tests use them.
const (
	SHORTDELAY = 27
	LONGDELAY  = 7000
	MAXDELAY   = LONGDELAY + 100
)

type Network struct {
	mu                         sync.Mutex
	ends                       map[any]*ClientEnd
	servers                    map[any]*Server
	reliable, slow, reordering atomic.Bool
	closed                     atomic.Bool
	calls, bytes               atomic.Int64
}

// A ClientEnd is one direction of the link between a caller and a server.
type ClientEnd struct {
	net      *Network
	name, to any
	enabled  bool
	changed  chan struct{}                             // closed when the end is cut or its server goes; nil if nobody waits
	owner    atomic.Pointer[watched]                   // the Raft that calls with it; nil for a clerk
	relay    func(method string, args, reply any) bool // set in a core, which has no Network
}

func MakeNetwork() *Network {
	recordNewNetwork()
	n := &Network{ends: map[any]*ClientEnd{}, servers: map[any]*Server{}}
	n.reliable.Store(true)
	return n
}

func (n *Network) locked(do func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	do()
}

func (n *Network) Cleanup() {
	n.closed.Store(true)
	recordCleanup()
}

func (n *Network) Reliable(yes bool)       { n.reliable.Store(yes) }
func (n *Network) LongReordering(yes bool) { n.reordering.Store(yes) }
func (n *Network) LongDelays(yes bool)     { n.slow.Store(yes) }
func (n *Network) IsReliable() bool        { return n.reliable.Load() }
func (n *Network) IsLongDelays() bool      { return n.slow.Load() }
func (n *Network) GetTotalCount() int      { return int(n.calls.Load()) }
func (n *Network) GetTotalBytes() int64    { return n.bytes.Load() }

func (n *Network) GetCount(server any) (count int) {
	n.locked(func() { count = n.servers[server].GetCount() })
	return count
}

func (n *Network) MakeEnd(name any) *ClientEnd {
	// Many servers seed their random numbers with the time, so no two may start at the same instant.
	time.Sleep(time.Nanosecond)
	// Before 2026 the tester makes the ends, then calls Make, then AddServer. The goroutines that
	// Make starts inherit this life, and AddServer names it.
	runtime.LabSetLife(&runtime.LabLife{})
	e := &ClientEnd{net: n, name: name}
	n.locked(func() {
		if n.ends[name] != nil {
			log.Fatalf("labrpc: the end %v already exists", name)
		}
		n.ends[name] = e
	})
	return e
}

func (n *Network) LookupEnd(name any) (e *ClientEnd) {
	n.locked(func() { e = n.ends[name] })
	if e == nil {
		log.Fatalf("labrpc: the end %v does not exist", name)
	}
	return e
}

func (n *Network) DeleteEnd(name any) {
	n.Enable(name, false)
	n.locked(func() { delete(n.ends, name) })
}

func (n *Network) Connect(end, server any) {
	n.locked(func() {
		if e := n.ends[end]; e != nil {
			e.to = server
		}
	})
}

func (n *Network) Enable(end any, enabled bool) {
	n.locked(func() {
		if e := n.ends[end]; e != nil {
			changed := e.enabled != enabled
			e.enabled = enabled
			e.announceChange()
			if w := e.owner.Load(); w != nil && changed {
				recordLinks(w)
			}
		}
	})
}

func (n *Network) AddServer(name any, s *Server) {
	// Since 2026 this server only forwards to the real one, which has its own life.
	if s.forward == nil {
		if s.Life = runtime.LabCurrentLife(); s.Life != nil {
			s.Life.Name = fmt.Sprint(name)
		}
		Watch(name, s)
	}
	runtime.LabSetLife(nil)
	n.setServer(name, s)
}

func (n *Network) DeleteServer(name any) {
	n.setServer(name, nil)
	unwatch(name)
}

func (n *Network) setServer(name any, s *Server) {
	n.locked(func() {
		n.servers[name] = s
		for _, e := range n.ends {
			if e.to == name {
				e.announceChange()
			}
		}
	})
}

// REQUIRES: the network's lock.
func (e *ClientEnd) announceChange() {
	if e.changed != nil {
		close(e.changed)
		e.changed = nil
	}
}

func (e *ClientEnd) nextChange() (changed chan struct{}) {
	e.net.locked(func() {
		if e.changed == nil {
			e.changed = make(chan struct{})
		}
		changed = e.changed
	})
	return changed
}

// reached returns the server that the end can reach now, or nil.
func (e *ClientEnd) reached() (s *Server) {
	e.net.locked(func() {
		if e.enabled && e.to != nil {
			s = e.net.servers[e.to]
		}
	})
	return s
}

// Call sends a request and waits for the reply. It returns false if none comes.
func (e *ClientEnd) Call(method string, args, reply any) bool {
	if e.relay != nil {
		return e.relay(method, args, reply)
	}
	request := Marshall(args)
	m := recordCall(e, method, args, request)
	term := tape.Unknown
	if w := e.owner.Load(); w != nil && holdsReplies {
		term = termOf(args)
		w.releaseReplies(method, term)
	}
	answer, ok := e.forward(method, request, term)
	if ok {
		Unmarshall(answer, reply)
	}
	recordReturn(m, ok)
	return ok
}

// Forward is Call for a request that is already encoded.
func (e *ClientEnd) Forward(method string, request []byte) ([]byte, bool) {
	return e.forward(method, request, tape.Unknown)
}

func (e *ClientEnd) forward(method string, request []byte, term int) ([]byte, bool) {
	n := e.net
	if n.closed.Load() {
		sleepMillis(100) // a caller that retries at once must not stop the clock
		return nil, false
	}
	n.calls.Add(1)
	n.bytes.Add(int64(len(request)))
	travel(len(request))
	s, reliable, reordering := e.reached(), n.reliable.Load(), n.reordering.Load()
	if s == nil {
		longest := 100
		if n.slow.Load() {
			longest = LONGDELAY
		}
		sleepMillis(tape.Below(longest))
		return nil, false
	}
	if !reliable {
		sleepMillis(tape.Below(SHORTDELAY))
		if tape.OneIn(10) {
			return nil, false
		}
	}
	answer, ok := e.awaitHandler(s, method, request)
	if !ok || !reliable && tape.OneIn(10) {
		return nil, false
	}
	travel(len(answer))
	if reordering && !tape.OneIn(3) {
		delayReply(e.owner.Load(), method, term)
	}
	n.bytes.Add(int64(len(answer)))
	return answer, true
}

// awaitHandler runs the handler. It gives up if the server is cut off or killed meanwhile.
func (e *ClientEnd) awaitHandler(s *Server, method string, request []byte) ([]byte, bool) {
	done := s.Start(method, request)
	for changed := e.nextChange(); e.reached() == s; changed = e.nextChange() {
		select {
		case answer := <-done:
			return answer.Bytes, answer.OK && e.reached() == s
		case <-changed:
		}
	}
	sleepMillis(tape.Below(100)) // the course's network takes that long to notice
	return nil, false
}
