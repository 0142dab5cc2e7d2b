// The walk through the record of decisions. "Why?" goes from a value's last write to that
// decision's input and reads. "Why not?" goes to the decisions that have blocked a change, and to
// what the value comes from (missing.cc). The walk knows kinds of values, but no rule and no
// sentence.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/explaining/why/past.h"
#include "app/simulation/analysis/entry_id.h"
#include "app/simulation/cluster/view.h"

namespace why {

// A decision that the walk has reached.
struct Found {
  const Decision* decision = nullptr;
  int distance = 0;                  // from the question
  const Decision* effect = nullptr;  // the decision that it has led to; null for a start
  // The value for which it was reached. That decides which of its sender's values matters.
  ValueKind kind = ValueKind::kSilence;
  std::uint64_t index = 0;
  bool is_in_the_way = false;              // it blocks or has undone what is missing
  std::vector<const Decision*> effects{};  // all that it has led to; finish() fills this in
};

// Something that is missing, although no decision has refused it.
struct Lack {
  enum class Kind : std::uint8_t {
    kValue,        // `node` lacks the value `of`, which comes from `entry` if that is set
    kUnasked,      // no entry would change the value `of`
    kUncommitted,  // a majority has had `entry`, and a leader has replaced it
    kOnItsWay,     // a message from `node` to `peer`
  };
  Kind kind = Kind::kValue;
  ValueKind of = ValueKind::kLog;
  raft::NodeId node{}, peer{};
  raft::EntryPtr entry{};
};

class Walk {
 public:
  // `view` shows the moment of the question. Both must outlive the walk.
  Walk(decisions::Reader& reader, const sim::ClusterView& view);

  // --- Why is it so? (walk.cc)
  void from_value(const Value& value, int distance = 0);
  void from_cell(raft::NodeId node, std::uint64_t index);
  void from_key(raft::NodeId node, const std::string& key, int distance = 0);
  // The node has come further than expected, by the entries of `surplus`.
  void from_surplus(ValueKind kind, raft::NodeId node, decisions::Span surplus);
  void from_snapshot(raft::NodeId from, raft::NodeId to);
  void from_decision(const Decision* decision, int distance = 0);

  // --- Why not? (missing.cc)
  // The node's log, disk, commit index or applied index lacks the entry. Its term may be 0.
  void lacks_entry(ValueKind stage, raft::NodeId node, analysis::EntryId entry);
  void lacks_match(raft::NodeId leader, raft::NodeId follower, std::uint64_t index);
  void lacks_key(raft::NodeId node, const std::string& key,
                 const std::optional<std::string>& value);
  // The value `of` would come from this entry. Returns false unless the node has yet to apply it.
  bool lacks_effect(ValueKind of, raft::NodeId node, const Cell& source);
  void lacks_members(raft::NodeId node);
  void lacks_compaction(raft::NodeId node);
  void lacks_snapshot(raft::NodeId from, raft::NodeId to);
  void lacks_office(raft::NodeId node);  // 0: no node leads
  void lacks_other_role(raft::NodeId node);
  void lacks_term(raft::NodeId node);
  void lacks_vote(raft::NodeId node, raft::NodeId candidate);
  void lacks_answer(const sim::RequestView& request);
  void lacks_cut(raft::NodeId node);
  void lacks_stop(raft::NodeId node);
  void lacks_message(sim::Endpoint from, sim::Endpoint to);
  // From now on, the questions are about the moment just before this decision.
  void go_before(const Decision& decision) {
    past_ = past_.before(decision);
    depth_ += 3;
  }

  // Follows the causes of all that has been asked, and returns what it has reached, oldest first.
  std::vector<Found> finish();
  const std::vector<Lack>& lacks() const { return lacks_; }
  const Past& past() const { return past_; }
  const sim::ClusterView& view() const { return view_; }

 private:
  // `step.decision` may be null.
  void reach(const Found& step);
  void reach_value(const Past& past, const Value& value, Found step);
  void follow_causes(const Found& found);
  void follow_letter(const Found& found);
  void follow_read(const Found& found, const Value& value);
  // A rule has compared two logs, so this asks why each lacks the other's entry.
  void follow_difference(const Found& found);
  // Reaches what has kept an entry of `holder` from getting to `other`.
  void reach_missed(const Past& past, raft::NodeId holder, std::uint64_t index, raft::NodeId other,
                    Found step);
  void follow_request(const Found& found);
  void follow_silence(const Found& found);
  void follow_wait(const Found& found);
  void reach_key(const Past& past, raft::NodeId node, const std::string& key, const Found& step);
  // Reaches what has been in the way of messages since that event. Returns false if nothing has.
  bool reach_obstacles(const Past& past, sim::Endpoint from, sim::Endpoint to, std::uint64_t since,
                       Found step);
  // Reaches the commands that make a node slow to store or to apply.
  void reach_slowness(const Past& past, raft::NodeId node, std::uint64_t since, Found step);
  void reach_snapshot(const Past& past, raft::NodeId from, raft::NodeId to, Found step);
  bool reach_stop(const Past& past, raft::NodeId node, Found step);

  // --- missing.cc
  void lacks_in_log(raft::NodeId node, analysis::EntryId entry);
  void lacks_commit(raft::NodeId node, analysis::EntryId entry, const Cell& cell);
  void lacks_majority(raft::NodeId node, const Cell& cell, std::uint64_t index);
  void lacks_disk(raft::NodeId node, std::uint64_t since);
  void awaits(sim::Endpoint from, sim::Endpoint to, std::uint64_t since);
  bool reach_blockers(ValueKind kind, raft::NodeId node, std::uint64_t since, int further = 0);
  // Returns the decision by which a leader has appended the entry, or `cell` itself.
  Cell origin_of(const Past& past, const Cell& cell) const;
  void reach_in_the_way(const Decision* decision, ValueKind kind, std::uint64_t index = 0,
                        int further = 0);
  void follow_copies(const Decision& removal, const raft::EntryPtr& entry);
  bool reach_removal(raft::NodeId node, analysis::EntryId entry);
  void reach_end_of_office(raft::NodeId node);
  raft::NodeId leader() const;
  std::vector<raft::NodeId> voters_of(raft::NodeId node) const;
  Found here(const Decision* decision, int further = 0) const;

  const sim::ClusterView& view_;
  Past past_;
  std::map<decisions::Id, Found> found_;
  std::set<std::pair<int, decisions::Id>> open_;  // by distance
  std::multimap<decisions::Id, const Decision*> effects_;
  std::vector<Lack> lacks_;
  int depth_ = 0;  // how many sources lie between the question and what is missing here
};

}  // namespace why
