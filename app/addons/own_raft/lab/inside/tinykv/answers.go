//go:build lab && go1.21

package raftstore

// Compares a callback's answer with its request. A test stops at such an answer, so only a detailed run looks at them.

import (
	"reflect"
	"strings"

	"MODULE/kv/raftstore/message"
	"MODULE/proto/pkg/raft_cmdpb"

	tape "MODULE/lab_tape"
)

var (
	labResponses, labResponseType, labCallbackTxn = labPath("Responses"), labPath("CmdType"), labPath("Txn")
	labPutFamily, labPutKey, labPutValue          = labPath("Put.Cf"), labPath("Put.Key"), labPath("Put.Value")
	labDeleteFamily, labDeleteKey                 = labPath("Delete.Cf"), labPath("Delete.Key")
)

// A labAnswer says that a write has succeeded.
type labAnswer struct {
	key    string
	hash   uint64 // 0 for a delete
	stack  tape.Stack
	missed int // the moment at which the disk was first seen without it; 0 until then
}

// labAnswered is called for each answer without an error.
func labAnswered(cb *message.Callback, request *raft_cmdpb.RaftCmdRequest, answer *raft_cmdpb.RaftCmdResponse) {
	if len(request.Requests) != 1 {
		return
	}
	labInTurn(func(s *labStore) {
		one, here, responses := request.Requests[0], labBlame{stack: tape.Here()}, labResponses.in(answer)
		kind := strings.ToLower(one.CmdType.String())
		switch txn := labCallbackTxn.in(cb); {
		case answer.GetHeader() == nil:
			s.report(labAnswering, labFlawOf(labHint, here, "answers a %s without a Header", kind))
		case labLength(responses) != 1:
			s.report(labAnswering, labFlawOf(labHint, here, "answers one %s with %d Responses", kind, labLength(responses)))
		case labResponseType.value(responses.Index(0).Interface()) != any(one.CmdType):
			s.report(labAnswering, labFlawOf(labHint, here, "answers a %s with a response of the type %v", kind, labResponseType.value(responses.Index(0).Interface())))
		case kind == "snap" && txn.Kind() == reflect.Pointer && txn.IsNil():
			s.report(labAnswering, labFlawOf(labHint, here, "answers a snap before it has set the callback's Txn"))
		}
		if s.answer != nil && s.answer.missed != 0 {
			return
		}
		if key, puts := labKeyIn(one, labPutFamily, labPutKey); puts {
			value, _ := labPutValue.value(one).([]byte)
			s.answer = &labAnswer{key: key, hash: labHashOf(key, value), stack: here.stack}
		} else if key, deletes := labKeyIn(one, labDeleteFamily, labDeleteKey); deletes {
			s.answer = &labAnswer{key: key, stack: here.stack}
		}
	})
}

func labKeyIn(request any, family, key *labField) (string, bool) {
	prefix, _ := family.value(request).(string)
	name, found := key.value(request).([]byte)
	return prefix + "_" + string(name), found
}

// checkAnswers finds a write that all peers leave out alike. It looks at the last answer, since that may overwrite the others.
func (s *labStore) checkAnswers() *labFlaw {
	a := s.answer
	if a == nil {
		return nil
	}
	if w := s.kv.writes[a.key]; s.kv.data[a.key] == a.hash || a.missed != 0 && w != nil && w.moment > a.missed {
		s.answer = nil
		return nil
	}
	a.missed = labNextMoment()
	return labFlawOf(labLasting, s.blameKey(s.kv, a.key, labBlame{stack: a.stack}), "has answered a write to the key %q, but its disk does not have that change", a.key)
}
