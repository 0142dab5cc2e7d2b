// Finds the points about changes of the members.
#include <map>
#include <utility>
#include <vector>

#include "app/simulation/analysis/nodes.h"
#include "app/teaching/story/points/finders.h"
#include "raft/quorum.h"

namespace story::points {
namespace {

class MemberFinder {
 public:
  explicit MemberFinder(Watch& watch) : watch_(watch), members_(*watch.view().members()) {}

  void operator()() {
    const sim::Fact& fact = watch_.fact();
    if (fact.kind == sim::FactKind::kAppend) note_proposal(fact);
    // The first node to apply a change is the leader. A node that restarts may apply old ones.
    if (fact.kind != sim::FactKind::kConfig || fact.node != watch_.memory().leadership.node ||
        fact.commit < index_ || fact.config == members_)
      return;
    const raft::ConfState before = std::exchange(members_, fact.config);
    if (!before.outgoing.empty()) {
      if (joint_ != nullptr)
        watch_.add_sequel(*std::exchange(joint_, nullptr), Sequel::Kind::kCommitted);
      return;
    }
    std::vector<NodeId> changed;
    for (const sim::NodeView& node : watch_.view().nodes) {
      if (raft::is_voter(before, node.id) == analysis::lists(members_.voters, node.id) &&
          raft::is_learner(before, node.id) == raft::is_learner(members_, node.id))
        continue;
      changed.push_back(node.id);
    }
    if (changed.empty()) return;
    if (members_.outgoing.empty()) return add_single_change(changed.front());
    joint_ = &add(PointKind::kJointChange, {});
    joint_->point.nodes = changed;
  }

 private:
  void note_proposal(const sim::Fact& fact) {
    // A leader proposes to leave a joint configuration while it applies it.
    if (fact.role != raft::Role::kLeader || watch_.node(fact.node).config != members_) return;
    for (const raft::EntryPtr& entry : fact.entries) {
      if (entry == nullptr || entry->type == raft::EntryType::kNormal) continue;
      proposed_ = watch_.now();
      index_ = entry->index;
    }
  }

  Sighting& add(PointKind kind, NodeId node) {
    return watch_.add({.kind = kind,
                       .node = node,
                       .winner = watch_.fact().node,
                       .begins = proposed_,
                       .index = index_});
  }

  void add_single_change(NodeId node) {
    Sighting* learner = std::exchange(learners_[node], nullptr);
    if (raft::is_voter(members_, node)) {
      if (learner != nullptr) watch_.add_sequel(*learner, Sequel::Kind::kPromoted);
      await_log(add(PointKind::kNewMember, node));
    } else if (raft::is_learner(members_, node)) {
      learners_[node] = &add(PointKind::kLearner, node);
      await_log(*learners_[node]);
      await_uncounted_copy(*learners_[node]);
    } else {
      Sighting& removal = add(PointKind::kRemovedMember, node);
      if (node == watch_.fact().node) await_election(watch_, removal);
    }
  }

  // A write proves that a learner does not count, if it waits although the learner has it.
  void await_uncounted_copy(Sighting& learner) {
    watch_.follow([&watch = watch_, &learner, waiting = std::uint64_t{0}]() mutable {
      if (learner.point.has(Sequel::Kind::kPromoted)) return true;
      const Point& last = watch.sightings().back().point;
      if (waiting == 0 && last.kind == PointKind::kNoMajority && last.request != 0 &&
          watch.memory().first_commit_of(last.request) == nullptr &&
          has_stored(watch.view(), learner.point.node, {last.index, last.term}))
        waiting = last.request;
      const LoggedWrite* write = watch.memory().first_commit_of(waiting);
      if (write != nullptr) watch.add_sequel(learner, Sequel::Kind::kCommitted, write->label);
      return write != nullptr;
    });
  }

  // A picture shows the new member best once it has the log.
  void await_log(Sighting& joined) {
    joined.follows_a_write = watch_.memory().last_write_up_to(joined.point.index) != nullptr;
    watch_.follow([&watch = watch_, &joined] {
      if (watch.fact().node != joined.point.node) return false;
      if (watch.node(joined.point.node).applied < joined.point.index) return false;
      const sim::NodeView* leader = watch.view().node(watch.view().leader);
      if (leader != nullptr && leader->config == watch.node(joined.point.node).config &&
          joined.point.sequels.empty())
        joined.point.seen = watch.now();
      watch.add_sequel(joined, Sequel::Kind::kReturned);
      return true;
    });
  }

  Watch& watch_;
  raft::ConfState members_;
  // Of the latest change that a leader has proposed.
  sim::Position proposed_;
  raft::Index index_;
  Sighting* joint_ = nullptr;  // null unless the configuration is joint
  std::map<NodeId, Sighting*> learners_;
};

}  // namespace

void watch_members(Watch& watch) { watch.keep(MemberFinder(watch)); }

}  // namespace story::points
