package raft_cmdpb

type Put struct{}

func (Put) String() string { return "Put" }

type Request struct {
	CmdType Put
	Key     string
}

type RaftCmdRequest struct{ Requests []*Request }

func (r *RaftCmdRequest) Unmarshal(data []byte) error {
	r.Requests = []*Request{{Key: string(data)}}
	return nil
}

type Response struct{ CmdType Put }

// A RaftCmdResponse is its own header, and its own error.
type RaftCmdResponse struct {
	Problem   string
	Responses []*Response
}

func (r *RaftCmdResponse) GetHeader() *RaftCmdResponse { return r }
func (r *RaftCmdResponse) GetMessage() string          { return r.Problem }

func (r *RaftCmdResponse) GetError() *RaftCmdResponse {
	if r == nil || r.Problem == "" {
		return nil
	}
	return r
}
