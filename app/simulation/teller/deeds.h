// The teller's vocabulary: each thing that a node can do has its words here, and nowhere else.
// Facts, ticks, the sequence, the timeline and Story's steps only choose among these deeds.
#pragma once

#include <vector>

#include "app/support/words/phrase.h"
#include "raft/message.h"

namespace words {

// The words of a deed, without their subject.
struct Deed {
  Phrase one{}, many{};  // for one node and for several: "crashes", "crash"
  Phrase brief{};        // for a picture that has room for few words; empty: `one` is short enough

  const Phrase& label() const { return brief.empty() ? one : brief; }
};

// "n1 crashes", or "n1 and n2 crash".
Phrase done_by(raft::NodeId node, const Deed& deed);
Phrase done_by(const std::vector<raft::NodeId>& nodes, const Deed& deed);

// "entry 3", or "entries 3–5". An index of 0 is not known: "up to entry 5", or "some entries".
Phrase entry_span(raft::Index first, raft::Index last);

// A term or an index of 0 is not known. `entries` is entry_span(), or a name such as "x=1".
namespace deed {

// --- A node's life
Deed starts();
Deed crashes();
Deed crashes_as_leader();
Deed loses_disk();
Deed restarts();
Deed is_paused();
Deed resumes();
Deed halts();

// --- Terms and elections
Deed enters_term(raft::Term term);
Deed starts_election(bool pre_vote);
Deed asks_for_votes(bool pre_vote, raft::Term term);
Deed votes(const Phrase& candidate, bool granted, bool pre_vote);
Deed leads(raft::Term term);
Deed steps_down();
Deed follows(raft::NodeId leader);  // 0: it knows no leader
Deed becomes_learner();
Deed hands_over(raft::NodeId heir);
Deed has_members(const raft::ConfState& config);
// Says the majority in place of the names, where one number is enough.
Deed counts_members(const raft::ConfState& config);

// --- Logs and stores
Deed appends(const Phrase& entries);
Deed sends(const Phrase& entries, const Phrase& receivers);
Deed refuses_entries(raft::NodeId leader);
Deed removes(const Phrase& entries);
Deed removes_from(raft::Index first);
Deed loses(const Phrase& entries);
Deed stores(const Phrase& entries, bool disk_lies);
Deed commits(const Phrase& entries);
Deed commits_first_in(raft::Term term);
Deed learns_commit(const Phrase& entries);
Deed applies(const Phrase& entries);
Deed compacts(raft::Index through);
Deed sends_snapshot(raft::NodeId receiver);
Deed installs_snapshot(raft::Index through);

// --- Clients
Deed answers(const Phrase& request, bool refuses);
Deed tries_again(raft::NodeId node);  // the subject is a client

// --- Only a faulty core does these.
Deed lowers_term(raft::Term term);
Deed lowers_commit(raft::Index index);

}  // namespace deed
}  // namespace words
