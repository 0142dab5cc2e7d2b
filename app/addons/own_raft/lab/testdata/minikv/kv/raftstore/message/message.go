package message

import "minikv/proto/pkg/raft_cmdpb"

// A Msg without data is a tick.
type Msg struct{ Data any }

type MsgRaftCmd struct {
	Request  *raft_cmdpb.RaftCmdRequest
	Callback *Callback
}

type Callback struct {
	Resp   *raft_cmdpb.RaftCmdResponse
	Answer chan *raft_cmdpb.RaftCmdResponse
}

func (c *Callback) Done(answer *raft_cmdpb.RaftCmdResponse) { c.Answer <- answer }
