// Follows each message of a run, and says whether it mattered. It decides when the message arrives
// or is lost, and never looks ahead, so a live run gets the same answers as a finished one.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "app/simulation/analysis/facts.h"

namespace analysis {

enum class Importance : std::uint8_t {
  kNone,
  kChange,   // it changed its receiver's term, role, vote or log, or it is a snapshot's chunk
  kCounts,   // an answer that counted toward a majority
  kRead,     // the answer that confirmed a read
  kRefusal,  // repeats do not matter
  kAsked,    // the request behind such an answer
  kOldTerm,  // the first request of an old term that a node ignored
  kClient,   // while a client looks for the leader, only its first refusal matters
  kLost,     // a client's message, or the first vote or entry since the link last delivered
};

// One message, from its sending to its end.
struct Transit {
  enum class End : std::uint8_t { kNone, kArrived, kLostOnLink, kLostAtReceiver };

  std::uint64_t message = 0;
  std::uint64_t send = 0, end = 0;          // ids of facts; `send` also identifies the transit
  std::uint64_t sent_in = 0, ended_in = 0;  // see Handling::id
  std::uint64_t request = 0;                // the transit that this one answers; 0: not known
  std::uint64_t original = 0;               // the transit that the network has duplicated
  sim::Instant sent, ended;
  sim::Instant decided;  // when `sent_in` began; in a trace, that can be just before `sent`
  sim::Endpoint from, to;
  std::string_view type;
  std::shared_ptr<const raft::Message> content;  // null if it is not known, or hidden
  raft::Term term;
  raft::Index senders_last;
  End how = End::kNone;
  Importance importance = Importance::kNone;
  bool has_news = false;  // it carries a vote, entries, a snapshot or a needed acknowledgement
  std::uint64_t heartbeats_before = 0, others_before = 0;  // running totals for Traffic::between()

  bool is_reply() const { return type.ends_with("reply"); }
  bool is_of_client() const { return from.client != 0 || to.client != 0; }
  bool asks_for_vote() const { return type == "vote" || type == "pre-vote"; }
  bool has_entries() const { return content != nullptr && !content->entries.empty(); }
  bool rejects() const { return content != nullptr && content->reject; }
  bool matters() const { return importance != Importance::kNone; }
};

// What a node or a client does about one input: a message, a timer, a finished write or a command.
struct Handling {
  std::uint64_t id = 0;  // the id of its first fact
  std::uint64_t event = 0;
  sim::Instant at;
  std::uint64_t arrival = 0;  // the transit that it handles; 0: none
};

// Returns the node or the client at which the fact happened. It is empty for the network.
sim::Endpoint actor_of(const Fact& fact);

class Traffic {
 public:
  // Takes each of the facts in order. Nothing is concluded from what a `hidden` fact says. Returns
  // the transits that matter from now on, a request before its answer.
  std::vector<const Transit*> see(const std::deque<Fact>& facts, const Fact& fact, bool is_trace,
                                  bool hidden = false);
  void forget_before(std::uint64_t fact);

  const std::deque<Transit>& transits() const { return transits_; }  // in the order of sending
  // Returns the first transit whose `send` is at least this id.
  std::deque<Transit>::const_iterator first_from(std::uint64_t fact) const;
  const Transit* find(std::uint64_t send) const;
  // Returns the transit that the fact sends, receives or drops, or null.
  const Transit* transit_of(const Fact& fact) const;
  sim::Duration longest_flight() const { return longest_; }
  // REQUIRES: a fact of this actor was seen.
  const Handling& handling_of(sim::Endpoint actor) const { return actors_.at(actor).handling; }

  // Counts the messages sent strictly between two instants. As in the paper, an append without
  // entries is a heartbeat. Plain acknowledgements are only among `all`.
  struct Counts {
    std::uint64_t all = 0, heartbeats = 0, others = 0;
  };
  Counts between(sim::Instant from, sim::Instant to) const;

 private:
  struct Actor {
    Handling handling;
    raft::Role role = raft::Role::kFollower;
    raft::Term term;
    raft::Term ignored_in;
    bool is_down = false;
    bool was_refused = false;  // a client, during its open request
  };
  struct LinkMemory {
    std::set<std::string_view> lost;  // types, since the last arrival
    std::map<std::string_view, std::pair<raft::Term, raft::Index>> refusals;  // the last, by type
    std::pair<raft::Term, raft::Index> acknowledged;
  };

  Transit* edit(std::uint64_t send);
  void see_send(const std::deque<Fact>& facts, const Fact& fact, bool hidden);
  void see_loss(Transit& transit, const Fact& fact);
  void see_client_arrival(Transit& transit, const Fact& fact, bool is_trace);
  void see_arrival(Transit& transit, const Fact& fact, bool is_trace);
  bool acknowledges_more(const Transit& reply, const Fact& arrival);
  void see_effect(Transit& transit, const Fact& fact, const Actor& before);
  void mark(Transit& transit, Importance importance);

  std::deque<Transit> transits_;
  std::map<sim::Endpoint, Actor> actors_;
  std::map<std::pair<sim::Endpoint, sim::Endpoint>, LinkMemory> links_;
  std::vector<const Transit*> marked_;
  sim::Duration longest_;
  std::uint64_t heartbeats_ = 0, others_ = 0;
};

}  // namespace analysis
