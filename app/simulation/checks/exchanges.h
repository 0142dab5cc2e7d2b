// Follows the messages between nodes, and finds the request that each reply answers. A reply's own
// `index` cannot say that, because it means something else in each program.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "app/simulation/checks/model.h"

namespace check {

// What the source of a run reports. The defaults are those of an own core.
struct Reported {
  bool views = true;      // a view follows each event; otherwise the run is a trace
  bool simulated = true;  // Raftarium ran it, so causes are exact, and a tick is one of ours
  bool append_arrivals = true, reply_arrivals = true;
  bool append_indexes = true;  // an append states the index before its entries
  bool commits = true, writes = true;
  bool only_timers_campaign = false;  // a trace in which nothing else starts an election
  std::vector<NodeId> servers{};      // the voters, unless a fact names them
};

// The content of a message, as far as it is reported.
struct Said {
  raft::MessageType type = raft::MessageType::kHup;
  NodeId from{}, to{};
  Term term{};  // 0: not reported
  std::optional<bool> reject{};
  std::optional<Index> index{};
  Term log_term{};
  Index last{};  // an append's last entry, or else its `index`
  Term last_term{};
  Index commit{};
  bool answers_snapshot = false;  // this append-reply stands for a trace's snapshot-reply
};

struct Letter {
  Said said{};
  std::uint64_t number = 0;  // counts the messages in the order in which they were sent
  sim::Instant sent{};
  sim::Position arrived{};
  bool copy = false;  // the network has duplicated it, or the request that it answers
};

struct Flight {
  Letter letter{};
  std::optional<Letter> request{};  // for a reply
  bool sure = false;                // it can answer no other request
  // The state of the sender when it sent the message.
  Term sender_term{};
  Index sender_commit{};
  std::optional<Index> sender_last{};
};

class Exchanges {
 public:
  // Call it for each fact of a node, so that a reply's causes lead back to its request.
  void follow(const sim::Fact& fact);
  // These two take a fact of that kind, and return all that is known about its message.
  Flight send(const sim::Fact& fact, const Said& said, const Reported& reported);
  Flight receive(const sim::Fact& fact, const Said& said, const sim::Position& at,
                 const Reported& reported);
  void duplicate(const sim::Fact& fact, const Said& said);
  void drop(const sim::Fact& fact) { flights_.erase(fact.message); }

 private:
  struct Inbox {
    std::vector<Letter> unanswered;
    std::optional<Letter> snapshot;  // the latest one that was sent
  };
  struct Effect {
    std::uint64_t fact = 0, request = 0;
  };

  void expect_reply(const Letter& request);
  void pair(Flight& reply, std::uint64_t caused_by, const Reported& reported);
  std::uint64_t request_behind(const sim::Fact& fact) const;
  void remember(const sim::Fact& fact, std::uint64_t request);

  std::map<std::uint64_t, Flight> flights_;             // by the message's id
  std::map<std::pair<NodeId, NodeId>, Inbox> inboxes_;  // by receiver and sender
  std::map<NodeId, std::vector<Effect>> effects_;       // the latest facts that requests caused
  std::uint64_t letters_ = 0;
};

}  // namespace check
