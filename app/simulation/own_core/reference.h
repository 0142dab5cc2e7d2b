// What Raft's rules make of a call that the user's program gets. The built-in core takes over the
// program's term, log and commit index, and the vote that its node has told others; then it handles
// the same message. Only what the rules fix is compared, never timing.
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

// A node as it stands before a call, and behind it. Pointers hold during the comparison.
struct Standing {
  raft::NodeId id;
  raft::Term term;
  raft::NodeId vote;      // in this term, that others know of
  raft::NodeId own_vote;  // as the program says, perhaps not told yet
  raft::Role role = raft::Role::kFollower;
  raft::NodeId leader;
  raft::Index commit;
  const raft::EntryList* log = nullptr;
  raft::Term base_term;
  const raft::ConfState* config = nullptr;
};

// What the reference core comes to.
struct Expected {
  raft::Index last;  // of its log before
  raft::Index commit;
  // The append begins before what is committed. etcd's core answers with its commit index then, and
  // the paper's takes what is new: both are right.
  bool may_ignore = false;
  std::vector<raft::EntryPtr> entries;  // that it writes
  std::optional<raft::Message> reply;
  std::vector<raft::Event> events;
};

// nullopt: the rules leave open what follows from such a message, or the state is none that the
// reference core can take over.
std::optional<Expected> expect(const Standing& before, const raft::Message& message);

using DifferencePtr = std::shared_ptr<const kv::Difference>;

// `replies`: what the program sends now. Null: no difference.
DifferencePtr compare(const Expected& expected, const raft::Message& message, const Standing& after,
                      const std::vector<raft::Message>& replies);

// What a leader knows for sure, since it has heard it: votes and acknowledgements of its term.
struct Heard {
  std::vector<raft::NodeId> votes;
  std::map<raft::NodeId, raft::Index> acknowledged;
};

// Whether it may lead, and commit what it commits. Null: it may.
DifferencePtr check_leader(const Standing& before, const Standing& after, const Heard& heard);

}  // namespace own
