// Works out what the user's program should answer to a message, according to Raft's rules. The
// built-in core serves as the "reference core": it takes the program's term, log, commit index and
// vote, and handles the same message. Only results that the rules determine are compared, never
// timing.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "kv/difference.h"
#include "raft/entry_list.h"
#include "raft/message.h"
#include "raft/observer.h"

namespace own {

// A node's state before or after a call. The pointers are valid during the comparison.
struct Standing {
  raft::NodeId id;
  raft::Term term;
  raft::NodeId vote;      // the vote that the node has sent in this term
  raft::NodeId own_vote;  // the vote that the program reports, even if not sent yet
  raft::Role role = raft::Role::kFollower;
  raft::NodeId leader;
  raft::Index commit;
  const raft::EntryList* log = nullptr;
  raft::Term base_term;
  const raft::ConfState* config = nullptr;
};

// What the reference core does with the message.
struct Expected {
  raft::Index last, commit_before;  // the last index and the commit index before the call
  raft::Index commit;
  // True if the append starts before the commit index. A core may then ignore its entries, as etcd
  // does, or accept them, as the paper does.
  bool may_ignore = false;
  bool new_term = false;                // the message brings a term that the node did not have
  std::vector<raft::EntryPtr> entries;  // the entries that the reference core writes
  std::optional<raft::Message> reply;
  std::vector<raft::Event> events;
};

// Returns nullopt if the rules allow several results, or the reference core cannot adopt this
// state.
std::optional<Expected> expect(const Standing& before, const raft::Message& message);

using DifferencePtr = std::shared_ptr<const kv::Difference>;

// Compares the program's `replies` and new state with the expectation. Returns null if they agree.
DifferencePtr compare(const Expected& expected, const raft::Message& message, const Standing& after,
                      const std::vector<raft::Message>& replies);

// Checks that each of a leader's appends names the term that its log has before the new entries.
DifferencePtr check_appends(const Standing& after, const std::vector<raft::Message>& sent);

// The votes and acknowledgements that a leader has received in its term.
struct Heard {
  std::vector<raft::NodeId> votes;
  std::map<raft::NodeId, raft::Index> acknowledged;
};

// Checks that a leader was elected by a majority, and that its new commit index is at an entry of
// its own term that a majority holds. Returns null if both are true.
DifferencePtr check_leader(const Standing& before, const Standing& after, const Heard& heard);

}  // namespace own
