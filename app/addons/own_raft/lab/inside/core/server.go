//go:build lab && go1.21

package main

// Starts the student's Raft, and plays the service and the clock for it.

import (
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"time"

	raft "MODULE/RAFT"
	"MODULE/labrpc"
)

// The labs' heartbeats and timeouts then take about as many ticks as those of the built-in core.
const tickLength = 30 * time.Millisecond

type server struct {
	id, peers int
	raft      reflect.Value
	disk      disk
	lock      lockWatch
	network
	told

	slowdown int           // see tick
	awake    int           // ticks that still pass at full speed
	ahead    time.Duration // time that has passed outside ticks

	term       int // from GetState, or from a message with a later term
	leadsIn    int // the term in which GetState last said that it leads; otherwise 0
	unanswered int // ticks since GetState was called; 0 if it has returned

	applied   []entry     // from applyCh, not yet handed on
	numbers   map[int]int // the CommandIndex of each entry; it is lower if the Raft hides empty entries
	service   int         // the index up to which the service has the log
	latest    position    // the latest snapshot from applyCh or in the Persister
	compacted position    // Raftarium has dropped its log up to here
	offered   int         // the index of the last call of Snapshot
}

// settle returns when all goroutines wait.
func settle() { time.Sleep(1) }

func (s *server) invoke(method string, args ...any) []reflect.Value {
	return invoke(s.raft, method, args...)
}

// invoke returns nil if there is no such method.
func invoke(receiver reflect.Value, method string, args ...any) []reflect.Value {
	function := receiver.MethodByName(method)
	if !function.IsValid() {
		return nil
	}
	values := make([]reflect.Value, len(args))
	for i, arg := range args {
		values[i] = reflect.ValueOf(arg)
	}
	return append([]reflect.Value{}, function.Call(values)...)
}

func (s *server) start(c call) error {
	for i, voter := range c.Voters {
		if voter != i+1 || c.ID > len(c.Voters) {
			return errors.New("the labs have no changes of membership")
		}
	}
	s.id, s.peers, s.slowdown = c.ID, len(c.Voters), max(1, c.ElectionTick/20)
	s.network = network{calls: c.Seed << 20, waiting: map[uint64]chan []byte{}, acknowledged: map[inTerm]int{}}
	var peers []*labrpc.ClientEnd
	for _, voter := range c.Voters {
		to := voter
		peers = append(peers, labrpc.RelayedEnd(func(method string, args, reply any) bool { return s.send(to, method, args, reply) }))
	}
	// The types of the persister and of the channel differ from year to year.
	maker := reflect.ValueOf(raft.Make)
	s.disk = restoredDisk(maker.Type().In(2), c.Disk)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, maker.Type().In(3).Elem()), 0)
	s.told, s.numbers = toldAt(c), map[int]int{}
	s.compacted, s.service = c.Snapshot.Metadata, s.disk.snapshot().Index
	go s.serve(applyCh)
	s.raft = direct(maker.Call([]reflect.Value{reflect.ValueOf(peers), reflect.ValueOf(c.ID - 1), s.disk.persister, applyCh})[0])
	s.lock.watch(labrpc.LockOf(s.raft.Interface()))
	if _, found := labrpc.Entries(s.raft.Interface()); !found {
		return errors.New("lab.go does not find the log in your Raft; it must be a slice of structs with a term and a command")
	}
	s.look()
	return s.checkRestart()
}

func direct(v reflect.Value) reflect.Value { return reflect.ValueOf(v.Interface()) }

func (s *server) serve(applyCh reflect.Value) {
	for {
		m, open := applyCh.Recv()
		if !open {
			return
		}
		// In 2017 the index is called Index, and a snapshot is marked by UseSnapshot.
		index, valid := m.FieldByName("CommandIndex"), m.FieldByName("CommandValid")
		if !index.IsValid() {
			index = m.FieldByName("Index")
		}
		if !valid.IsValid() || valid.Bool() {
			command, _ := m.FieldByName("Command").Interface().(string)
			if e, ours := entryIn(command); ours {
				s.applied, s.service = append(s.applied, e), max(s.service, e.Index)
				s.numbers[e.Index] = int(index.Int())
			}
		} else if valid := m.FieldByName("SnapshotValid"); valid.IsValid() && valid.Bool() {
			s.takeSnapshot(m.FieldByName("Snapshot").Bytes())
		}
	}
}

func (s *server) takeSnapshot(data []byte) {
	at := snapshotIn(data)
	if at.Index == s.service || at.Index == 0 {
		return
	}
	// Until 2022, the service asks the Raft before it installs a snapshot.
	if agrees := s.invoke("CondInstallSnapshot", at.Term, at.Index, data); agrees == nil || agrees[0].Bool() {
		if at.Index < s.service {
			stop("server %d takes its service back from entry %d to a snapshot up to entry %d; ignore a snapshot that ends at or before your "+
				"commit index (§7)", s.id-1, s.service, at.Index)
		}
		s.noteSnapshot(at)
		s.service = at.Index
	}
}

// tick lets time pass. A lab has its own timeouts, so a longer election timeout slows down the clock
// of a server that does not lead. After a message that is not a refusal, it runs at full speed for a
// moment, so that goroutines that poll can act.
func (s *server) tick() {
	const mostTicks = 100
	length := tickLength
	if s.awake--; s.awake < 0 && s.leadsIn == 0 {
		length /= time.Duration(s.slowdown)
	}
	early := min(length, s.ahead)
	s.ahead -= early
	time.Sleep(length - early)
	if s.unanswered == 0 {
		return
	}
	if s.unanswered++; s.unanswered > mostTicks {
		stop("server %d has not released its lock for %d ticks; it took the lock at %s", s.id-1, mostTicks, placeIn(s.lock.takenAt[:]))
	}
}

// await lets the clock run until `done` holds, for at most `longest`. It returns the time that passed.
func await(longest time.Duration, done func() bool) (passed time.Duration) {
	for settle(); !done() && passed < longest; passed += time.Millisecond {
		time.Sleep(time.Millisecond)
		settle()
	}
	return passed
}

// finish waits for work that a call has begun. Raftarium expects its result in the same answer.
func (s *server) finish(done func() bool) { s.ahead += await(100*time.Millisecond, done) }

// finishInstall waits longer for a snapshot that is on its way through applyCh.
func (s *server) finishInstall(index int) {
	installed := func() bool { return s.base().Index >= index }
	s.finish(installed)
	if s.raft.MethodByName("CondInstallSnapshot").IsValid() {
		s.ahead += await(time.Second, installed)
	}
}

func (s *server) propose(data []byte) {
	index, taken := s.last()+1, true
	go guarded(func() { taken = s.invoke("Start", commandFor(index, data))[2].Bool() })
	s.finish(func() bool { return !taken || len(s.entriesAfter(index-1)) > 0 })
}

// The labs have no call for this, so the server's clock runs until its timeout. No time passes in
// the network meanwhile, so open calls still get their replies. But a server may wait for those calls
// before its next election, so they do fail if it takes long.
func (s *server) campaign(quick bool) {
	if s.leadsIn != 0 {
		return
	}
	asks := func() bool { return len(s.outbox) > 0 }
	end := s.skipped + 2*time.Second
	if quick && !asks() {
		s.skipUntilRequest(end - s.skipped)
	}
	for s.skipped < end && !asks() {
		s.skipped += await(time.Millisecond, asks)
	}
	await(8*time.Second, asks)
}

// skipUntilRequest ends with the millisecond in which the server sends. It does not poll, because the small
// cases start hundreds of elections. Goroutines then run in another order, so recorded runs must go on polling.
func (s *server) skipUntilRequest(longest time.Duration) {
	s.skipBegan, s.skipEnds = runtime.LabNow(), time.NewTimer(longest)
	<-s.skipEnds.C
	settle()
	s.skipped, s.skipEnds = s.skippedSoFar(), nil
}

func (n *network) skipLength() time.Duration { return time.Duration(runtime.LabNow() - n.skipBegan) }

func (n *network) skippedSoFar() time.Duration {
	if n.skipEnds == nil {
		return n.skipped
	}
	return n.skipped + n.skipLength().Truncate(time.Millisecond)
}

func (s *server) compact(at position) {
	s.compacted = at
	s.dropThrough(at.Index)
}

// offerSnapshot calls Snapshot once the service has that index. After a restart this takes a while.
func (s *server) offerSnapshot() {
	settle()
	if at := s.compacted; at.Index > max(s.offered, s.base().Index) && s.numbers[at.Index] > 0 {
		s.offered = at.Index
		go guarded(func() {
			s.invoke("Snapshot", s.numbers[at.Index], []byte(fmt.Sprintf(snapshotFormat, at.Index, at.Term)))
		})
	}
}

// look asks GetState. That does not return while another goroutine waits with the lock.
func (s *server) look() {
	settle()
	if s.unanswered > 0 {
		return
	}
	s.unanswered = 1
	go func() {
		state := s.invoke("GetState")
		s.term, s.leadsIn, s.unanswered = int(state[0].Int()), 0, 0
		if state[1].Bool() {
			s.leadsIn, s.vote = s.term, inTerm{s.id, s.term}
		}
	}()
	settle()
}
