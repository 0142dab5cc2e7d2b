#include "raft/membership.h"

#include <algorithm>
#include <utility>

namespace raft {
namespace {

bool in_sorted(const std::vector<NodeId>& ids, NodeId id) {
  return std::binary_search(ids.begin(), ids.end(), id);
}

void insert(std::vector<NodeId>& ids, NodeId id) {
  const auto place = std::lower_bound(ids.begin(), ids.end(), id);
  if (place == ids.end() || *place != id) ids.insert(place, id);
}

// Applies single changes to a copy of the membership.
class Changer {
 public:
  Changer(Membership membership, Index last) : now_(std::move(membership)), last_(last) {}

  Status apply(const std::vector<ConfChangeSingle>& changes) {
    for (const ConfChangeSingle& change : changes) {
      if (change.node == kNoNode) continue;
      switch (change.type) {
        case ConfChangeType::kAddNode:
          make_voter(change.node);
          break;
        case ConfChangeType::kAddLearner:
          make_learner(change.node);
          break;
        case ConfChangeType::kRemoveNode:
          remove(change.node);
          break;
        case ConfChangeType::kUpdateNode:
          break;
      }
    }
    if (now_.config.voters.empty()) {
      return Error{Code::kInvalidArgument, "the change would remove the last voter"};
    }
    return ok();
  }

  Membership& now() { return now_; }

 private:
  void add(NodeId id, bool learner) {
    insert(learner ? now_.config.learners : now_.config.voters, id);
    Progress peer;
    peer.next = std::max(last_, Index{1});
    peer.is_learner = learner;
    peer.recently_active = true;
    const auto place = std::lower_bound(now_.progress.begin(), now_.progress.end(), id,
                                        [](const auto& p, NodeId i) { return p.first < i; });
    now_.progress.insert(place, {id, peer});
  }

  void make_voter(NodeId id) {
    Progress* peer = find_progress(now_.progress, id);
    if (peer == nullptr) return add(id, false);
    peer->is_learner = false;
    std::erase(now_.config.learners, id);
    std::erase(now_.config.learners_next, id);
    insert(now_.config.voters, id);
  }

  void make_learner(NodeId id) {
    Progress* peer = find_progress(now_.progress, id);
    if (peer == nullptr) return add(id, true);
    if (peer->is_learner) return;
    std::erase(now_.config.voters, id);
    std::erase(now_.config.learners_next, id);
    if (in_sorted(now_.config.outgoing, id)) {
      // The node is still an outgoing voter. It becomes a learner when the joint phase ends.
      insert(now_.config.learners_next, id);
    } else {
      peer->is_learner = true;
      insert(now_.config.learners, id);
    }
  }

  void remove(NodeId id) {
    if (find_progress(now_.progress, id) == nullptr) return;
    std::erase(now_.config.voters, id);
    std::erase(now_.config.learners, id);
    std::erase(now_.config.learners_next, id);
    if (!in_sorted(now_.config.outgoing, id)) {
      std::erase_if(now_.progress, [id](const auto& p) { return p.first == id; });
    }
  }

  Membership now_;
  Index last_;
};

Result<Membership> leave_joint(Membership membership) {
  ConfState& config = membership.config;
  if (config.outgoing.empty()) {
    return Error{Code::kInvalidArgument, "there is no joint configuration to leave"};
  }
  for (const NodeId id : config.learners_next) {
    insert(config.learners, id);
    find_progress(membership.progress, id)->is_learner = true;
  }
  config.learners_next.clear();
  config.outgoing.clear();
  config.auto_leave = false;
  std::erase_if(membership.progress, [&](const auto& p) { return !is_member(config, p.first); });
  return membership;
}

}  // namespace

Result<Membership> apply_change(const Membership& before, const ConfChange& change, Index last) {
  if (change.leaves_joint()) return leave_joint(before);
  const bool joint = !before.config.outgoing.empty();
  if (joint) {
    return Error{Code::kInvalidArgument,
                 "the joint configuration must be left before another change"};
  }
  Changer changer(before, last);
  // A single change needs no joint configuration: if two configurations differ in one voter, their
  // majorities always overlap (thesis section 4.1, figure 4.3).
  if (change.enters_joint()) {
    if (before.config.voters.empty()) {
      return Error{Code::kInvalidArgument, "a configuration without voters cannot become joint"};
    }
    changer.now().config.outgoing = before.config.voters;
    changer.now().config.auto_leave = change.transition != ConfTransition::kExplicit;
  }
  RAFT_TRY(changer.apply(change.changes));
  return std::move(changer.now());
}

Result<ConfState> changed_config(const ConfState& before, const ConfChange& change, Index last) {
  Membership members{before, {}};
  for (const NodeId member : member_ids(before)) members.progress.emplace_back(member, Progress{});
  RAFT_TRY_ASSIGN(Membership after, apply_change(members, change, last));
  return std::move(after.config);
}

}  // namespace raft
