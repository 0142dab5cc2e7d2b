#include "app/simulation/checks/commit_notices.h"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "app/simulation/checks/acknowledgements.h"
#include "kv/difference.h"

namespace check {
namespace {

constexpr std::size_t kMostCommitNotices = 64;

bool shows_entry(const sim::NodeView* node, Index index) {
  return node != nullptr && node->log != nullptr && node->first <= index && index <= node->last;
}

}  // namespace

void CommitNotices::sent(const WatchedNode& leader, const Acknowledgements& acknowledgements,
                         const Letter& letter, const raft::Message& message,
                         const sim::Position& at) {
  Notice notice{letter.number, at, leader.id, message.to, message.commit, leader.commit};
  // A program may report its commit index late, so the acknowledgements must disprove it, too.
  notice.uncommitted = message.commit > leader.commit && leader.own_from &&
                       message.commit >= *leader.own_from &&
                       !acknowledgements.may_have_majority(leader, message.commit);
  if (!notice.uncommitted) {
    notice.most = acknowledgements.most(message.to);
    if (message.commit <= notice.most || !kv::is_bare_heartbeat(message)) return;
  }
  if (sent_.size() == kMostCommitNotices) sent_.erase(sent_.begin());
  sent_.push_back(notice);
}

void CommitNotices::received(const WatchedNode& follower, const Letter& letter, Index last) {
  if (letter.said.type == raft::MessageType::kHeartbeatReply) answers_heartbeats_ = true;
  const auto notice = std::find_if(sent_.begin(), sent_.end(), [&letter](const Notice& one) {
    return one.letter == letter.number;
  });
  if (notice == sent_.end()) return;
  notice->commit_before = follower.commit;
  notice->last_before = last;
  if (letter.said.term >= follower.term) arrived_.push_back(*notice);
  sent_.erase(notice);
}

bool CommitNotices::has_harmed(const Notice& notice, const sim::ClusterView& view) const {
  const sim::NodeView* follower = view.node(notice.to);
  if (follower == nullptr) return false;
  if (follower->state == sim::NodeState::kHalted) {
    return !notice.uncommitted && answers_heartbeats_ && notice.commit > notice.last_before;
  }
  const Index commit = follower->commit;
  if (commit <= std::max(notice.commit_before, notice.most) || commit > notice.commit) return false;
  if (notice.uncommitted) return commit == notice.commit;
  if (commit > follower->last) return true;
  const sim::NodeView* leader = view.node(notice.from);
  return shows_entry(leader, commit) && shows_entry(follower, commit) &&
         leader->log->entry(commit)->term != follower->log->entry(commit)->term;
}

void CommitNotices::see(const sim::ClusterView& view, Differences& found) {
  using words::phrase;
  for (const Notice& notice : arrived_) {
    if (!has_harmed(notice, view)) continue;
    Difference out{.name = "sends-high-commit",
                   .at = notice.at,
                   .evidence = view.position,
                   .node = notice.from,
                   .peer = notice.to,
                   .cite = "§5.3"};
    if (notice.uncommitted) {
      out.text = phrase("{1} sends {2} the commit index {3}, but has committed only up to {4}",
                        notice.from, notice.to, notice.commit, notice.most);
      out.rule = phrase("A leader sends no higher commit index than its own.");
      out.deed = phrase("Yours sends {1}, and {2} commits that entry.", notice.commit, notice.to);
    } else {
      out.text = phrase(
          "{1} sends {2} a heartbeat with the commit index {3}, but {2} has acknowledged only up "
          "to {4}",
          notice.from, notice.to, notice.commit, notice.most);
      out.rule = phrase("A heartbeat compares no logs, so its commit index is at most matchIndex.");
      out.deed = phrase("Yours sends {1}, and {2} lacks that entry.", notice.commit, notice.to);
    }
    out.value = {"leaderCommit", "", std::to_string(notice.most.value),
                 std::to_string(notice.commit.value)};
    found.push_back(std::make_shared<const Difference>(std::move(out)));
  }
  arrived_.clear();
}

}  // namespace check
