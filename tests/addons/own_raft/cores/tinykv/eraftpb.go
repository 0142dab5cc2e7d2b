// Package eraftpb has the few names of the lab's messages that assets/cores/tinykv.go uses.
package eraftpb

const EntryType_EntryConfChange = 1

type (
	HardState  struct{ Term uint64 }
	ConfState  struct{ Nodes []uint64 }
	ConfChange struct{}
	Entry      struct{ EntryType, Index uint64 }
	Message    struct{}
	Snapshot   struct {
		Data     []byte
		Metadata *SnapshotMetadata
	}
	SnapshotMetadata struct {
		ConfState *ConfState
		Index     uint64
	}
)
