//go:build lab && go1.21

package message

import (
	"strings"

	"MODULE/proto/pkg/raft_cmdpb"

	tape "MODULE/lab_tape"
)

type labRequest struct {
	number  int
	request *raft_cmdpb.RaftCmdRequest
}

var labOpen struct {
	count    int
	requests map[*Callback]labRequest
}

// LabAnswered is set by the package raftstore. It gets the answers without an error, in a detailed run.
var LabAnswered func(*Callback, *raft_cmdpb.RaftCmdRequest, *raft_cmdpb.RaftCmdResponse)

// LabProposes records that a peer takes a request with this callback.
func LabProposes(cb *Callback, request *raft_cmdpb.RaftCmdRequest) {
	tape.Write("propose", func(r *tape.Record) bool {
		if labOpen.requests == nil {
			labOpen.requests = map[*Callback]labRequest{}
		}
		if labOpen.count++; cb != nil {
			labOpen.requests[cb] = labRequest{labOpen.count, request}
		}
		r.Number("id", labOpen.count)
		if len(request.Requests) > 0 {
			r.Word("method", strings.ToLower(request.Requests[0].CmdType.String()))
		}
		return true
	})
}

func labAnswers(cb *Callback, answer *raft_cmdpb.RaftCmdResponse) {
	if answer == nil && cb != nil {
		answer = cb.Resp
	}
	var open labRequest
	problem := answer.GetHeader().GetError()
	tape.Write("answer", func(r *tape.Record) bool {
		open = labOpen.requests[cb]
		delete(labOpen.requests, cb)
		r.Number("id", open.number)
		if problem != nil {
			r.Text("text", "an error: "+problem.GetMessage())
		} else if answer == nil {
			r.Text("text", "no response")
		}
		r.Stack(tape.Here())
		return open.number != 0
	})
	if tape.Detailed && open.number != 0 && answer != nil && problem == nil {
		LabAnswered(cb, open.request, answer)
	}
}
