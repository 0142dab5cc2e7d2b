// A drawing of logs, as on a blackboard: the terms of each node's entries. All nodes are voters.
#pragma once

#include <compare>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/support/words/phrase.h"
#include "raft/quorum.h"
#include "raft/types.h"

namespace sim {
struct ClusterConfig;
struct ClusterView;
}  // namespace sim

namespace drawn {

using Log = std::vector<raft::Term>;

struct Node {
  Log log;
  raft::Term term;
  std::optional<raft::NodeId> vote{};  // nullopt: not drawn
  raft::Index commit{};                // 0: not drawn
  bool down = false;                   // it misses the next election, but may return later
  bool term_open = false;              // nobody gave its term, so open_terms.h chooses it
  bool operator==(const Node&) const = default;
};
// A node's place in it is its id minus 1.
using Drawing = std::vector<Node>;
using Places = std::vector<std::size_t>;

constexpr raft::NodeId id_of(std::size_t place) { return {place + 1}; }
inline std::size_t majority(const Drawing& drawing) {
  return static_cast<std::size_t>(raft::majority_of(drawing.size()));
}
raft::Term highest_term(const Drawing& drawing);
raft::Term highest_in_logs(const Drawing& drawing);
// Returns "n1", "n1 and n2" or "n1, n2 and n3". REQUIRES: there is at least one.
words::Phrase listed(const Places& places);
// The same with "or".
words::Phrase one_of(const Places& places);

struct Entry {
  raft::Index index;
  raft::Term term;
  auto operator<=>(const Entry&) const = default;
};
std::string print(Entry entry);  // "3:2", as in predicates
// REQUIRES: 1 <= index <= log.size().
inline Entry entry_at(const Log& log, std::size_t index) { return {{index}, log[index - 1]}; }
bool holds(const Log& log, Entry entry);
// All different entries, by index and then by term.
std::vector<Entry> entries_of(const Drawing& drawing);

// Orders logs as voters do (§5.4.1): by last term, then by length.
struct Rank {
  raft::Term term;
  std::size_t length = 0;
  auto operator<=>(const Rank&) const = default;
};
// The rank of the first `length` entries.
inline Rank rank_of(const Log& log, std::size_t length) {
  return {length == 0 ? raft::Term{} : log[length - 1], length};
}
inline Rank rank_of(const Log& log) { return rank_of(log, log.size()); }
// The number of entries with which both logs begin.
std::size_t common_length(const Log& a, const Log& b);

// Puts each node in the highest term of any log.
Drawing with_logs(const std::vector<Log>& logs);
// The state that the `boot` lines describe.
Drawing drawing_of(const sim::ClusterConfig& config);
// The logs of a running cluster, with the entries that snapshots have replaced. Returns nullopt if
// a log is unknown or damaged, or the members are not simply all nodes.
std::optional<Drawing> drawing_of(const sim::ClusterView& view);
// Returns the header lines `nodes` and `boot`, and a `crash` for each node that is down.
std::string boot_lines(const Drawing& drawing);
// Returns a line for each node, such as "n1 in term 4, commit 2: 1 2 4". reader.h reads them.
std::string log_lines(const Drawing& drawing);
Drawing all_up(Drawing drawing);
// The same state, with every term open, or with every term as if it had been given.
Drawing all_terms_open(Drawing drawing, bool open = true);
inline Drawing all_terms_given(Drawing drawing) {
  return all_terms_open(std::move(drawing), false);
}

}  // namespace drawn
