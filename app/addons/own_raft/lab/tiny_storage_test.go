package main

// Plants mistakes and unusual styles in the storage of testdata/minikv. All are in one copy, and MISTAKE chooses one.

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func storageEdits() []labEdit {
	const peer, storage, node = "kv/raftstore/peer.go", "kv/raftstore/storage.go", "raft/raft.go"
	// In `code`, $0 is the old text.
	when := func(file, mistake, old, code string) labEdit {
		return labEdit{file, old, fmt.Sprintf("if is(%q) {\n%s\n} else {\n%s\n}", mistake, strings.ReplaceAll(code, "$0", old), old)}
	}
	before := func(file, mistake, old, code string) labEdit {
		return labEdit{file, old, fmt.Sprintf("if is(%q) {\n%s\n}\n%s", mistake, code, old)}
	}
	const sendAll = "for i := range ready.Messages {\n_ = d.send(&raft_serverpb.RaftMessage{RegionId: 1, Message: ready.Messages[i]})%s\n}\nready.Messages = nil"
	const save, result = "disk.stored = ready.Stored", "return Ready{Stored{r.Term, r.Vote, l.committed, l.committed,"
	const everything = "all := Ready{Stored{r.Term, r.Vote, l.committed, l.committed, l.entries}, l.pendingSnapshot, l.from(l.applied + 1)[:l.committed-l.applied], r.outbox} // wrong: no-vote\n"
	return []labEdit{
		// Our own files must build beside these names.
		{peer, "type proposal struct", "var bytes, tape, reflect int\nfunc max(a, b uint64) uint64 { return a + b }\nfunc is(m string) bool { return raft.Mistake == m }\ntype proposal struct"},
		{node, "type Ready struct", "func is(m string) bool { return Mistake == m }\ntype spare struct{}\nfunc (spare) ApplySnapshot() {}\ntype Ready struct"},
		{node, result, everything + `switch {
			case is("namesake"):
				all.Snapshot = nil // wrong: namesake
				return all
			case is("no-vote"):
				all.Vote = 0
				return all
			case is("skips"):
				all.Committed = slices.DeleteFunc(slices.Clone(all.Committed), func(e pb.Entry) bool { return e.Index == 9 }) // wrong: skips
				return all
			}
			` + result},
		before(peer, "send-first", save, fmt.Sprintf(sendAll, " // wrong: send-first")),
		before(peer, "leader-sends-first", save, "if d.RaftGroup.Raft.State == raft.StateLeader {\n"+fmt.Sprintf(sendAll, "")+"\n}"),
		before(peer, "wrong-value", "if key := append(", "if len(d.proposals) == 0 { // wrong: wrong-value\ndisk.Keys = disk.Keys[:len(disk.Keys)-1]\n}"),
		{peer, "p.term != e.Term", `p.term != e.Term && !is("callback-term")`},
		{peer, "Response{{}}})", "Response{{}}}) // wrong: callback-term"},
		before(peer, "answers-early", "d.proposals = append(", "data.Callback.Done(&raft_cmdpb.RaftCmdResponse{}) // wrong: answers-early\nreturn"),
		when(peer, "short-function", "disk.write(key, applyStateKey)", "d.store(key)"),
		{peer, "func (d *peerMsgHandler) apply(", `func (d *peerMsgHandler) store(key []byte) {
			switch {
			case len(key) > 0:
				_ = d.peerStorage.db.Update(func(txn *badger.Txn) error { return txn.Set(key, key) }) // wrong: short-function
				d.peerStorage.write(applyStateKey)
			}
		}
		func (d *peerMsgHandler) apply(`},
		before(peer, "lazy-state", "disk.Keys, disk.applyState.last = append(", "if len(e.Data) == 0 {\nreturn\n}"),
		when(peer, "worker", "disk.write(key, applyStateKey)", "done := make(chan bool)\ngo func() {\n$0\nclose(done)\n}()\n<-done"),
		before(peer, "region-unsaved", "if key := append(", "disk.region.RegionEpoch.ConfVer = 2 // wrong: region-unsaved"),
		before(peer, "region-saved", "if key := append(", "disk.region.RegionEpoch.ConfVer = e.Index\ndisk.write(regionStateKey)"),
		{peer, "TruncatedState.Index)\n}", "TruncatedState.Index)\nif is(\"last-term\") {\nd.RaftGroup.Ready() // an empty one gets no Advance\n}\n}"},
		{peer, "const longestLog = 20", "longestLog := uint64(20)\nif is(\"long-log\") {\nlongestLog = 1000\n}"},
		{storage, "d.Append(d.stored.Entries[1:], batch)", "d.Append(d.stored.Entries[1:], batch) // wrong: not-flushed"},
		before(storage, "not-flushed", "state.HardState = hardState{", "batch = new(engines.WriteBatch)"),
		before(storage, "other-engine", "state.HardState = hardState{", "batch.Flush(d.db) // wrong: other-engine\nbatch = new(engines.WriteBatch)"),
		before(storage, "deletes-last", "d.raftState.LastIndex, d.raftState.LastTerm = ", "batch.DeleteMeta(logKey(last.Index)) // wrong: deletes-last\nbatch.Flush(d.Engines.Raft)\n*batch = engines.WriteBatch{}"),
		when(storage, "last-term", "d.raftState.LastIndex, d.raftState.LastTerm = last.Index, last.Term", "$0 - 1 // wrong: last-term"),
		before(storage, "vote-unsaved", "if before.HardState.Commit =", "state.HardState.Vote = 0 // wrong: vote-unsaved"),
		when(storage, "truncated-term", "state.TruncatedState = state.last", "state.TruncatedState.Index = state.last.Index // wrong: truncated-term"),
		when(storage, "truncated-unsaved", "state.TruncatedState = state.last\n", "d.write(applyStateKey)\n$0batch.Flush(d.Engines.Raft)\nreturn"),
		{storage, "2: state.TruncatedState.Term}})", "2: state.TruncatedState.Term}}) // wrong: truncated-unsaved"},
	}
}

func TestWhatATinyKVPeerStores(t *testing.T) {
	const cutOff, snapshot = "TestLeadersAreCutOff2B", "TestSnapshot2C"
	src := editedCopy(t, minikvPath, storageEdits()...)
	p := playerIn(src, false)
	p.seeds = 1
	for _, c := range []struct{ mistake, test, says string }{
		{"wrong-value", snapshot, `after this Ready, and its data differ .* "default_first" is`},
		{"callback-term", cutOff, "reports success for the put .* but the committed entry . is of term"},
		{"answers-early", snapshot, "reports success for the put .* but has committed only"},
		{"send-first", snapshot, "before it has saved that"},
		{"short-function", cutOff, "writes an entry's data without the apply state"},
		{"namesake", snapshot, "its Ready has no snapshot"},
		{"no-vote", cutOff, "the last HardState of its Readys has term . and Vote 0"},
		{"skips", snapshot, "never applies entry 9"},
		{"not-flushed", cutOff, "its disk lacks that entry; .* nobody has written"},
		{"other-engine", cutOff, "its disk lacks that entry; .* the other engine"},
		{"deletes-last", cutOff, "its disk lacks that entry; the key is deleted"},
		{"last-term", cutOff, "the LastTerm of its RaftLocalState"},
		{"vote-unsaved", cutOff, "but its disk has term . and Vote 0"},
		{"truncated-term", snapshot, "has term 5 in its TruncatedState"},
		{"truncated-unsaved", snapshot, "a restart needs that entry"},
		{"region-unsaved", cutOff, "ConfVer 2 in its region, but .* ConfVer 0 on its disk"},
	} {
		t.Run(c.mistake, func(t *testing.T) {
			t.Setenv("MISTAKE", c.mistake)
			_, text := report(t, p, c.test)
			want := regexp.MustCompile(`^.*\n(  finding: .*\n)?  what went wrong: .*` + c.says + `.*\n  look at: +` + markedLineIn(t, src, c.mistake) + `\b`)
			if !want.MatchString(text) {
				t.Fatalf("want %s in:\n%s", want, text)
			}
		})
	}
	for _, c := range []struct{ style, unchecked string }{
		{"leader-sends-first", ""},
		{"lazy-state", ""},
		{"region-saved", ""},
		{"worker", "another goroutine applies the entries"},
		{"long-log", "no peer got one in TestSnapshot2C"},
	} {
		t.Run(c.style, func(t *testing.T) {
			t.Setenv("MISTAKE", c.style)
			passes, text := report(t, p, snapshot)
			if !passes || strings.Contains(text, "finding") || !strings.Contains(text, c.unchecked) || strings.Contains(text, "not checked") != (c.unchecked != "") {
				t.Error(text)
			}
		})
	}
}

func TestATraceOfTinyKVHasItsCompactions(t *testing.T) {
	p := minikv()
	p.test = "TestSnapshot2C"
	s := must(p.play(context.Background(), 1, detailed)).retelling
	if !regexp.MustCompile(`"kind":"compact","term":\d+,"index":26,"entry_term":6`).Match(p.lab.traceOf(s.events)) {
		t.Error("no peer compacts its log through entry 26")
	}
}

func TestAWrongVoteLeadsOnlyIfHarmFollows(t *testing.T) {
	for _, c := range []struct{ later, leads topic }{{twoLeaders, secondVote}, {wrongAnswer, wrongAnswer}} {
		s, vote := new(retelling), &mistake{time: 1, topic: secondVote, rule: "vote"}
		s.keep(vote)
		s.keep(&mistake{time: 2, topic: c.later})
		if s.setAsideHarmless(); s.mistake.topic != c.leads || !slices.Contains(s.brokenRules(), vote) {
			t.Errorf("with %q, the first mistake is %q", c.later, s.mistake.topic)
		}
	}
}
