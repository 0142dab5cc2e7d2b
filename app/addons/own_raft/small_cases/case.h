// A small case is one node of the user's core in a small state, one call to it, and what it did.
//
// No message is made up. Other processes of the same core write them all, and we only choose who
// campaigns, and which message arrives when. So each case can occur with this very core, whatever
// its messages contain, and whatever its followers may assume about its leaders.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/simulation/own_core/answer.h"
#include "app/support/words/phrase.h"
#include "raft/message.h"

namespace small_cases {

// A node as its answers show it. Copies are cheap.
struct NodeState {
  using Log = std::vector<raft::EntryPtr>;

  raft::NodeId id{};
  raft::Role role = raft::Role::kFollower;
  raft::Term term{};
  raft::NodeId vote{};
  raft::NodeId leader{};
  raft::Index commit{};
  raft::Index applied{};
  raft::HardState stored{};
  raft::Index snapshot{};  // the node has dropped its entries up to this index
  // The stored log from index 1, including the entries that the snapshot stands for.
  std::shared_ptr<const Log> log = std::make_shared<const Log>();
  std::shared_ptr<const std::string> disk{};     // null unless the core has its own format
  std::map<raft::NodeId, own::Peer> progress{};  // empty if the core does not report it
  // The node has heard a leader whose log lacks some of its entries. It may have removed them,
  // which the protocol shows only with its next write.
  bool may_have_cut = false;

  bool leads() const { return role == raft::Role::kLeader; }
  raft::Index last() const { return {log->size()}; }
  // Returns 0 where there is no entry.
  raft::Term term_at(raft::Index index) const;
};

// Returns the highest index up to which both logs have the same entries.
raft::Index common_end(const NodeState& one, const NodeState& other);

// The more up to date a log is, the greater is this pair (§5.4.1).
std::pair<raft::Term, raft::Index> last_entry_of(const NodeState& node);

struct Sent;
using SentPtr = std::shared_ptr<const Sent>;
struct Sent {
  raft::Message message{};  // `from` is always set, and `context` holds the core's JSON
  NodeState sender{};       // just after the call in which it sent the message
  SentPtr cause{};  // the message that the sender got in that call, or just before that tick
  // The sender's commit index. A core may send it before its status shows it.
  raft::Index committed{};
};

// True for an append, a heartbeat and a snapshot.
bool is_from_leader(const Sent& sent);
// True for a vote request in the sender's own term, and so false for any kind of pre-vote.
bool asks_for_vote(const Sent& sent);

enum class Call : std::uint8_t { kStart, kStep, kTick, kCampaign, kPropose, kCompact };

struct Case {
  Call call = Call::kStart;  // a node's second kStart is a restart
  SentPtr received{};        // only for kStep
  std::string proposed{};    // only for kPropose
  NodeState before{};
  NodeState after{};  // when all Readys of the call are done
  std::vector<SentPtr> sent{};
  std::vector<raft::EntryPtr> applied{};
  std::string error{};  // the core has refused the call
  // The lines of JSON: the call and each `advance`. The last answer is missing if the core ended.
  std::vector<std::string> calls{};
  std::vector<std::string> answers{};

  raft::NodeId node() const { return before.id; }
};

// Whether the message has the receiver and the type of a reply to this request.
bool is_reply_to(const raft::Message& message, const Sent& request);
// Returns the last such message of the case, or null.
SentPtr reply_in(const Case& one, const Sent& request);

// A rule of Raft that a core has broken.
struct Breach {
  std::string_view rule{};  // a name for JSON, such as "vote-for-older-log"; static storage
  std::string_view cite{};  // such as "§5.4.1"; static storage; may be empty
  words::Phrase text{};     // what the node did, and what the rule asks for
  SentPtr blames{};         // if set, the mistake is in the earlier call that sent this message
  const Case* made_in = nullptr;  // or in this earlier call. Cluster::accuse() clears it
};

struct Failure {
  Breach breach{};
  std::size_t nodes = 0;
  // Every call to every node of the fresh processes that confirmed it. All begin with empty disks.
  std::vector<Case> run{};
  std::size_t deciding = 0;  // the position in `run` of the case that breaks the rule
};

// The breach with its section, in one line.
words::Phrase why(const Failure& failure);
// One line each for the node with its log, the sender with its log, the message, and the answer.
std::vector<words::Phrase> describe(const Case& one);
// Describes the deciding case. If its request did the harm, it adds the node that got it.
std::vector<words::Phrase> describe(const Failure& failure);

}  // namespace small_cases
