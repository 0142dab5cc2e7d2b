// Package eraftpb stands in for generated code. Like all of minikv, it has only the names that lab.go relies on.
package eraftpb

type MessageType int

const (
	MessageType_MsgRequestVote MessageType = iota
	MessageType_MsgRequestVoteResponse
	MessageType_MsgAppend
	MessageType_MsgAppendResponse
	MessageType_MsgSnapshot
)

func (t MessageType) String() string {
	return []string{"MsgRequestVote", "MsgRequestVoteResponse", "MsgAppend", "MsgAppendResponse", "MsgSnapshot"}[t]
}

type Entry struct {
	EntryType   int
	Term, Index uint64
	Data        []byte
}

type Position struct{ Index, Term uint64 }

func (p Position) GetIndex() uint64 { return p.Index }
func (p Position) GetTerm() uint64  { return p.Term }

type Snapshot struct {
	Metadata Position
	Keys     []string
}

func (s Snapshot) GetMetadata() Position { return s.Metadata }

type Message struct {
	MsgType                                MessageType
	From, To, Term, Index, LogTerm, Commit uint64
	Reject                                 bool
	Entries                                []Entry
	Snapshot                               Snapshot
}

func (m *Message) GetSnapshot() Snapshot { return m.Snapshot }
