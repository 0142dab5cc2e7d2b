//go:build lab && go1.21

package raftstore

// Compares the four places that hold a peer's region: its PeerStorage, its disk, its Raft and the store's storeMeta.

import (
	"reflect"
	"slices"

	tape "MODULE/lab_tape"
)

var (
	labRegionVersion, labRegionPeers = labPath("region.RegionEpoch.ConfVer"), labPath("region.Peers")
	labMetaRegions, labMetaRanges    = labPath("ctx.storeMeta.regions"), labPath("ctx.storeMeta.regionRanges.length")
	labMetaVersion, labPeerID        = labPath("RegionEpoch.ConfVer"), labPath("Id")
)

type labRegionState struct {
	members     labMembers // in PeerStorage, after the last Ready
	keptVersion bool       // it has changed its peers without a new ConfVer
	removed     bool
}

func labLength(v reflect.Value) int {
	if v.Kind() != reflect.Slice {
		return 0
	}
	return v.Len()
}

// readMembers reads the peers only if the region may have changed.
func (s *labStore) readMembers() (changed bool) {
	storage := s.handler.peerStorage
	version := labRegionVersion.number(storage)
	if version == s.members.version && !tape.Detailed && !s.hasSnapshot && s.members.equals(s.kv.members) {
		return false
	}
	now, peers := labMembers{version: version}, labRegionPeers.in(storage)
	for i := 0; i < labLength(peers) && peers.Index(i).Kind() == reflect.Pointer; i++ {
		now.peers = append(now.peers, labPeerID.number(peers.Index(i).Interface()))
	}
	slices.Sort(now.peers)
	changed, s.members = !now.equals(s.members), now
	return changed
}

func (s *labStore) checkRegion() *labFlaw {
	if labRun.leftOut[labSavedRegion] {
		return nil
	}
	before, disk := s.members, s.kv.members
	changed := s.readMembers()
	now := s.members
	if now.version == tape.Unknown || s.installing > 0 || len(now.peers) == 0 && s.snapshot.index == 0 ||
		!changed && !s.hasSnapshot && now.equals(disk) && s.flaws[labSavedRegion] == "" {
		return nil
	}
	setter := s.missingIn().unlessWritten("region")
	if s.hasSnapshot {
		setter = s.missingIn("ApplySnapshot", "SaveReadyState")
	}
	switch {
	case len(now.peers) > 0 && !slices.Contains(now.peers, s.id): // it is about to be destroyed
		return nil
	case disk.version > now.version || len(now.peers) == 0:
		if !s.hasSnapshot {
			setter = s.kv.writerOf(labRegionKey).omitting() // that write is right if only SetRegion is missing
		}
		return labFlawOf(labRisk, setter, "has the peers %v with ConfVer %d on its disk, but the region of its PeerStorage has %v with ConfVer %d",
			disk.peers, disk.version, now.peers, now.version)
	case len(disk.peers) == 0 || s.kv.tombstone:
		return labFlawOf(labStored, s.blameKey(s.kv, labRegionKey, setter), "has no RegionLocalState in the state Normal on its disk, so its store would restart without it")
	case !now.equals(disk) && s.kv.applied >= s.offered:
		return labFlawOf(labStored, s.blameKey(s.kv, labRegionKey, setter), "has the peers %v with ConfVer %d in its region, but %v with ConfVer %d on its disk",
			now.peers, now.version, disk.peers, disk.version)
	case now.version == before.version && (changed && len(before.peers) > 0 || s.keptVersion):
		s.keptVersion = true
		return labFlawOf(labLasting, setter, "changes its region's peers from %v to %v, but ConfVer stays %d", before.peers, now.peers, now.version)
	case !tape.Detailed:
		return nil
	}
	if f := s.checkStoreMeta(setter); f != nil {
		return f
	}
	return s.checkVoters(setter)
}

// checkStoreMeta takes no lock, which is safe only in fake time.
func (s *labStore) checkStoreMeta(setter labBlame) *labFlaw {
	regions, ranges, key := labMetaRegions.in(s.handler), labMetaRanges.in(s.handler), reflect.ValueOf(uint64(labRegion))
	if !tape.Fake || regions.Kind() != reflect.Map || regions.Type().Key() != key.Type() {
		return nil
	}
	if s.hasSnapshot {
		setter = s.missingIn().unlessWritten("storeMeta.regions")
	}
	if region := regions.MapIndex(key); region.Kind() == reflect.Pointer && labIsNot(labMetaVersion.number(region.Interface()), s.members.version) {
		return labFlawOf(labLasting, setter, "has a region with ConfVer %d, but storeMeta.regions still has the old one", s.members.version).thatPanicsIn("checkSnapshot destroyPeer")
	}
	if ranges.CanInt() && ranges.Int() == 0 {
		return labFlawOf(labLasting, setter, "has a region, but storeMeta.regionRanges lacks it").thatPanicsIn("destroyPeer")
	}
	return nil
}

// checkVoters allows a Raft to leave itself out of Prs.
func (s *labStore) checkVoters(setter labBlame) *labFlaw {
	voters := []int{s.id}
	progress, known := labProgressOf(s.node)
	for id := range progress {
		if int(id) != s.id {
			voters = append(voters, int(id))
		}
	}
	if slices.Sort(voters); !known || slices.Equal(voters, s.members.peers) || !s.hasOffered && s.snapshot.index == 0 {
		return nil
	}
	if s.hasSnapshot {
		setter = s.missingInLast("handleSnapshot")
	} else if max(s.returns["addNode"].moment, s.returns["removeNode"].moment) > s.turnBegan {
		setter = s.missingIn("addNode", "removeNode")
	}
	return labFlawOf(labLasting, setter, "has the peers %v in its region, but %v in the Prs of its Raft", s.members.peers, voters)
}

func (s *labStore) checkRemoved() *labFlaw {
	if s.kv.peer != s || s.raft.last.index > 0 { // the store has a new peer already, or the peer is only marked as stopped
		return nil
	}
	if s.kv.applied > 0 {
		return labFlawOf(labRisk, s.kv.flusherOf(labApplyStateKey), "writes its apply state after it was destroyed, so the next peer on its store finds the AppliedIndex %d without a log; "+
			"return as soon as the peer is stopped", s.kv.applied).thatPanicsIn("NewPeerStorage")
	}
	if !s.kv.tombstone && len(s.kv.members.peers) > 0 {
		return labFlawOf(labRisk, s.kv.writerOf(labRegionKey), "overwrites its tombstone after it was destroyed; return as soon as the peer is stopped")
	}
	return nil
}
