package tester

import "slices"

// A Persister is a server's disk.
type Persister struct{ state, snapshot []byte }

func (p *Persister) Save(state, snapshot []byte) {
	p.state, p.snapshot = slices.Clone(state), slices.Clone(snapshot)
}

func (p *Persister) Copy() *Persister      { return &Persister{p.state, p.snapshot} }
func (p *Persister) ReadRaftState() []byte { return p.state }
func (p *Persister) ReadSnapshot() []byte  { return p.snapshot }
func (p *Persister) RaftStateSize() int    { return len(p.state) }
