// Tells how the cluster stands at the end of a step.
#include <algorithm>
#include <utility>

#include "app/teaching/story/point.h"
#include "app/teaching/story/wording.h"
#include "raft/quorum.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

// The members that are not up to date, by the reason.
struct Stragglers {
  std::vector<raft::NodeId> stopped{}, cut_off{}, behind{};
};

Stragglers stragglers_of(const Moment& now, const sim::NodeView& leader) {
  Stragglers all;
  for (const sim::NodeView& node : now.view.nodes) {
    if (!raft::is_member(leader.config, node.id)) continue;
    if (node.state != sim::NodeState::kUp) {
      all.stopped.push_back(node.id);
    } else if (!now.can_talk(leader.id, node.id)) {
      all.cut_off.push_back(node.id);
    } else if (now.last_entries.at(node.id) != now.last_entries.at(leader.id)) {
      all.behind.push_back(node.id);
    }
  }
  return all;
}

Phrase straggler_words(const Stragglers& all, raft::NodeId leader) {
  Phrase text;
  if (all.stopped.size() == 1) text = phrase("{1} is not running.", all.stopped.front());
  if (all.stopped.size() > 1) text = phrase("{1} are not running.", all_of(all.stopped));
  if (!all.cut_off.empty())
    text = then(text, phrase("{1} cannot reach {2}.", leader, one_of(all.cut_off)));
  if (!all.behind.empty())
    text = then(text, phrase("Its newest entry has not reached {1} yet.", one_of(all.behind)));
  return text;
}

const sim::NodeView* running_leader(const Moment& now) {
  const sim::NodeView* leader = now.view.node(now.view.leader);
  return leader != nullptr && leader->state == sim::NodeState::kUp ? leader : nullptr;
}

}  // namespace

Phrase joint_reach_words(const Moment& now, const sim::NodeView& node) {
  const auto reached = [&](const std::vector<raft::NodeId>& voters) {
    return std::count_if(voters.begin(), voters.end(),
                         [&](raft::NodeId id) { return now.can_talk(node.id, id); });
  };
  const raft::ConfState& members = node.config;
  if (members.outgoing.empty()) return {};
  return phrase("{1} reaches {2} of the {3} old voters, and {4} of the {5} new ones.", node.id,
                reached(members.outgoing), members.outgoing.size(), reached(members.voters),
                members.voters.size());
}

Point standing_point(const Passage& passage) {
  const Moment& now = passage.after;
  Point point{.focus = plain_focus()};
  if (const sim::NodeView* leader = running_leader(now)) {
    const Reach reach = now.reach_of(*leader);
    const bool counts = reach.of > 0 && raft::is_voter(leader->config, leader->id);
    point.text = !counts ? phrase("{1} leads term {2}.", leader->id, leader->term)
                         : phrase("The leader {1} reaches {2} of {3} voters, counting itself.",
                                  leader->id, reach.count, reach.of);
    if (const Phrase joint = joint_reach_words(now, *leader); !joint.empty()) {
      point.text = joint;
      return point;
    }
    point.hint = reach.majority ? phrase("It has a majority, so it can still commit.")
                                : phrase("It has no majority, so it cannot commit new entries.");
    return point;
  }
  // The newest leader may be paused.
  for (const sim::NodeView* old : now.leaders()) {
    if (old->state == sim::NodeState::kUp)
      point.text = phrase("{1} still acts as leader of term {2}.", old->id, old->term);
  }
  if (!point.text.empty()) return point;
  const auto& nodes = now.view.nodes;
  const auto running = std::count_if(nodes.begin(), nodes.end(), [](const sim::NodeView& node) {
    return node.state == sim::NodeState::kUp;
  });
  point.text =
      phrase("{1} of {2} nodes are running, and none of them leads.", running, nodes.size());
  if (std::cmp_equal(running, nodes.size())) point.text = phrase("No node leads.");
  if (running == 1)
    point.text = phrase("Only 1 of {1} nodes is running, and it does not lead.", nodes.size());
  if (running == 0) point.text = phrase("No node is running.");
  point.foretells = Hint::kElections;
  point.hint = now.can_elect() ? phrase("A majority can talk, so it can elect a leader.")
                               : phrase("No majority can talk, so no node can win an election.");
  return point;
}

Point quiet_point(const Passage& passage) {
  const Moment& now = passage.after;
  const sim::NodeView* leader = running_leader(now);
  if (leader == nullptr) {
    Point point = standing_point(passage);
    point.title = phrase("The cluster has no leader");
    point.focus = "show timer";
    return point;
  }
  const Phrase others = straggler_words(stragglers_of(now, *leader), leader->id);
  return {phrase("{1} leads term {2}", leader->id, leader->term),
          others.empty() ? phrase("The leader {1} and its followers have the same log.", leader->id)
                         : then(phrase("{1} leads term {2}.", leader->id, leader->term), others),
          {},
          plain_focus()};
}

Point ending_point(const Passage& passage, const Theme& theme) {
  const Moment& now = passage.after;
  if (const Headline* violation = passage.played.chronicle.first_violation())
    return violation_moral(passage, *violation);
  const sim::NodeView* leader = running_leader(now);
  if (leader == nullptr || !now.reach_of(*leader).majority) {
    Point point = standing_point(passage);
    point.title = leader == nullptr
                      ? phrase("In the end, the cluster has no leader")
                      : phrase("In the end, {1} leads without a majority", leader->id);
    return point;
  }
  if (!theme.answer.empty()) return {theme.answer, theme.because, {}, plain_focus()};
  return {phrase("In the end, {1} leads term {2}", leader->id, leader->term),
          phrase("Despite the mistake, this run has violated no property."),
          {},
          plain_focus()};
}

}  // namespace story
