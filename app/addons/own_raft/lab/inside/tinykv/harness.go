//go:build lab && go1.21

// The course's Send and CallCommandOnStore get other names, and these functions take their places.
package test_raftstore

import (
	"reflect"
	"runtime"
	"sync/atomic"
	"time"

	"MODULE/kv/raftstore"
	"MODULE/proto/pkg/raft_cmdpb"
	"MODULE/proto/pkg/raft_serverpb"

	badger "MODULE/lab_badger"
	tape "MODULE/lab_tape"
)

func (network *MockTransport) Send(envelope *raft_serverpb.RaftMessage) error {
	raftstore.LabMessage("send", envelope)
	raftstore.LabSends(envelope)
	tape.SpendOnMessage()
	problem := network.labSend(envelope)
	if problem != nil {
		raftstore.LabMessage("loss", envelope)
	}
	return problem
}

var labRefusals atomic.Int64

func (nodes *NodeSimulator) CallCommandOnStore(store uint64, asked *raft_cmdpb.RaftCmdRequest, patience time.Duration) (*raft_cmdpb.RaftCmdResponse, *badger.Txn) {
	tape.SpendOnRequest(int(labRefusals.Load()))
	answer, txn := nodes.labCallCommandOnStore(store, asked, patience)
	if labRefusals.Add(1); answer != nil && answer.GetHeader().GetError() == nil {
		labRefusals.Store(0)
	}
	return answer, txn
}

// labStarts keeps the stores' tickers apart. Of two timers for the same instant, either may fire first.
func labStarts() { tape.SpendOnWrite() }

func labStopped(store uint64) {
	tape.Write("crash", func(r *tape.Record) bool {
		r.Number("id", int(store))
		return true
	})
}

func labShutsDown() { tape.Write("cleanup", nil) }

// labFilters records the two sides of a partition, with a 0 in between. Without a filter, the partitions end.
func labFilters(filter any) {
	tape.Write("links", func(r *tape.Record) bool {
		var stores []int
		v := reflect.Indirect(reflect.ValueOf(filter))
		for i := 0; v.Kind() == reflect.Struct && v.NumField() == 2 && i < 2 && v.Field(i).Type() == reflect.TypeOf([]uint64{}); i++ {
			for k := 0; k < v.Field(i).Len(); k++ {
				stores = append(stores, int(v.Field(i).Index(k).Uint()))
			}
			stores = append(stores, 0)
		}
		r.List("list", stores)
		return filter == nil || stores != nil
	})
}

// The test gives up with a panic, and Go prints that only after the deferred calls, perhaps much later.
func labPanics(value any) {
	if text, isText := value.(string); isText {
		raftstore.LabStuck(int64(time.Second))
		tape.Write("panic", func(r *tape.Record) bool {
			r.Text("text", text)
			return true
		})
	} else {
		tape.Write("panic", nil)
	}
}

func init() {
	if tape.Detailed {
		runtime.LabPanics = labPanics
	}
}
