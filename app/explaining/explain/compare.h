// Compares the open branch, A, with another branch, B. A separate session replays B to the same
// tick as A. That session takes no commands and is never saved.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"

namespace explain {

// A field that differs between the two branches, as text.
struct Differing {
  words::Phrase what, a, b;  // the field's name, such as "n1 commit", and its values in A and B
  raft::NodeId node;         // 0: the field does not belong to a node
  bool commit = false, applied = false;
};
struct LogDifference {
  raft::NodeId node;
  std::uint64_t index = 0;
};
struct Differences {
  std::vector<Differing> fields;
  std::vector<LogDifference> entries;  // log entries that differ, at most kMostEntries
  std::uint64_t equal = 0;             // number of equal fields
  bool at(raft::NodeId node) const;
};
Differences differences(const sim::ClusterView& a, const sim::ClusterView& b);

class Comparison {
 public:
  using More = std::function<bool()>;

  // Starts to compare the active branch of `a` with `other`. Fails if Session::replay() fails.
  // REQUIRES: `other` is a branch of `a`, and not the active one.
  static Result<Comparison> begin(const session::Session& a, std::size_t other);

  // Moves B to `at` and searches for the first difference, for as long as `more` returns true.
  // Returns false if work remains. Fails if the replay differs from the recording.
  Result<bool> go_on(sim::Instant at, const More& more);

  session::Session& b() { return *b_; }
  const sim::ClusterView& view() const { return b_->view(); }
  const std::string& name_a() const { return name_a_; }
  const std::string& name_b() const { return name_b_; }
  std::size_t other() const { return other_; }
  // The position where the branches split.
  const sim::Position& fork() const { return fork_; }
  bool ended() const { return ended_; }  // true if B ends before A's current position

  struct First {
    sim::Position at;    // in A, just after the first event that differs
    words::Phrase a, b;  // that event in each branch
    words::Phrase field, in_a, in_b;
    raft::NodeId node;  // 0: the field does not belong to a node
  };
  // Returns the first difference, or nullopt. If looked() is false, the search is still running.
  const std::optional<First>& first() const { return first_; }
  bool looked() const { return looked_; }

 private:
  Comparison() = default;
  Status look(const More& more);

  std::unique_ptr<session::Session> b_, scout_a_, scout_b_;
  std::size_t other_ = 0;
  std::string name_a_, name_b_;
  sim::Position fork_;
  bool ended_ = false, looked_ = false;
  std::optional<First> first_;
};

}  // namespace explain
