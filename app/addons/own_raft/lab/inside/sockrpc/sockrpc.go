//go:build lab && go1.21

// Package sockrpc replaces the sockets between the tester and its servers by calls in one process.
package sockrpc

import (
	"sync"
	"time"

	"MODULE/labrpc"
)

const Latency = 50 * time.Microsecond

var listening = struct {
	sync.Mutex
	servers map[string]*labrpc.Server
}{servers: map[string]*labrpc.Server{}}

func SockName(name string) string { return name }

type RPCSrv struct {
	name   string
	server *labrpc.Server
}

func NewRPCSrv(name string) *RPCSrv {
	s := &RPCSrv{name, labrpc.MakeServer()}
	listening.Lock()
	defer listening.Unlock()
	listening.servers[name] = s.server
	return s
}

func (s *RPCSrv) Name() string           { return s.name }
func (s *RPCSrv) AddService(service any) { s.server.AddService(labrpc.MakeService(service)) }

func (s *RPCSrv) Close() {
	listening.Lock()
	defer listening.Unlock()
	delete(listening.servers, s.name)
}

type RPCClnt struct{ server string }

func NewRPCClnt(client, server string) *RPCClnt { return &RPCClnt{server} }

func (c *RPCClnt) Server() string { return c.server }
func (c *RPCClnt) Close()         {}

func (c *RPCClnt) RPC(method string, request []byte) ([]byte, bool) {
	labrpc.Spend(Latency)
	listening.Lock()
	server := listening.servers[c.server]
	listening.Unlock()
	if server == nil {
		return nil, false
	}
	answer := <-server.Start(method, request)
	return answer.Bytes, answer.OK
}

func (c *RPCClnt) RPCMarshall(method string, args, reply any) bool {
	answer, ok := c.RPC(method, labrpc.Marshall(args))
	if ok {
		labrpc.Unmarshall(answer, reply)
	}
	return ok
}
