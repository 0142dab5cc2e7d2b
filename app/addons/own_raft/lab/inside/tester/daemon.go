//go:build lab && go1.21

package tester

// Since 2026 each server is a process. This file runs it as goroutines instead, which stop for
// good when the server is killed.

import (
	"flag"
	"fmt"
	"runtime"
	"strings"
	"time"

	"MODULE/labrpc"
	"MODULE/tester1/sockrpc"
)

var (
	MaxRaftState        int
	UseRaftStateMachine bool
)

func init() {
	flag.BoolVar(&UseRaftStateMachine, "raft-state-machine", false, "")
	flag.IntVar(&MaxRaftState, "max-raft-state", -1, "")
}

type FstartServer func(tc *TesterClnt, ends []*labrpc.ClientEnd, grp Tgid, srv int, persister *Persister) []any

// Programs holds the start function of each program in main/. Generated files fill it in.
var Programs = map[string]FstartServer{}

func InitDaemon([]string, FstartServer) error { return fmt.Errorf("servers are not processes here") }

type DaemonClnt struct {
	start  func() []any
	name   string
	srv    int
	server *labrpc.Server
	disk   *Persister
	killed chan struct{}
}

func runDaemon(net *labrpc.Network, program string, args []string, tester string, gid Tgid, srv int, endNames []string) (*DaemonClnt, error) {
	if Programs[program] == nil {
		return nil, fmt.Errorf("lab.go does not find the program main/%s.go", program)
	}
	var ends []*labrpc.ClientEnd
	for _, name := range endNames {
		ends = append(ends, net.LookupEnd(name))
	}
	dc := &DaemonClnt{name: ServerName(gid, srv), srv: srv, server: labrpc.MakeServer(), disk: MakePersister(), killed: make(chan struct{})}
	dc.server.Life = &runtime.LabLife{Name: dc.name}
	dc.start = func() []any {
		MaxRaftState = -1
		for _, arg := range args {
			_, _ = fmt.Sscanf(strings.TrimLeft(arg, "-"), "max-raft-state=%d", &MaxRaftState)
		}
		rpcc = sockrpc.NewRPCClnt(dc.name, tester)
		return Programs[program](newTesterClnt(rpcc), ends, gid, srv, dc.disk)
	}
	return dc, nil
}

func (dc *DaemonClnt) init(saved *Persister) {
	dc.disk.Save(saved.ReadRaftState(), saved.ReadSnapshot())
	labrpc.Spend(10*time.Millisecond + time.Duration(dc.srv)) // starting a process takes time
	started := make(chan struct{})
	go func() {
		runtime.LabSetLife(dc.server.Life)
		for _, service := range dc.start() {
			dc.server.AddService(labrpc.MakeService(service))
		}
		labrpc.Watch(dc.name, dc.server)
		close(started)
	}()
	select {
	case <-started:
	case <-dc.killed:
	}
}

func (dc *DaemonClnt) waitInit() {}

func (dc *DaemonClnt) forward(method string, request []byte) ([]byte, bool) {
	select {
	case answer := <-dc.server.Start(method, request):
		return answer.Bytes, answer.OK
	case <-dc.killed:
		return nil, false
	}
}

// Call is the tester's own link to the server, which loses nothing.
func (dc *DaemonClnt) Call(method string, args, reply any) bool {
	labrpc.Spend(sockrpc.Latency)
	answer, ok := dc.forward(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(answer, reply)
	}
	return ok
}

// The tester calls this and then kill. The server must not run in between.
func (dc *DaemonClnt) checkpointPersister() *Persister {
	saved := MakePersister()
	saved.Save(dc.disk.ReadRaftState(), dc.disk.ReadSnapshot())
	dc.server.Life.Over = true
	close(dc.killed)
	return saved
}

func (dc *DaemonClnt) kill() {}

func (dc *DaemonClnt) stateSize() (int, int) { return dc.disk.RaftStateSize(), dc.disk.SnapshotSize() }

func (dc *DaemonClnt) memSize() uint64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}
