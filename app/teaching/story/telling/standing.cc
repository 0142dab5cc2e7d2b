// Tells how the cluster stands at the end of a step.
#include <algorithm>
#include <utility>

#include "app/explaining/explain/obstacle_words.h"
#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/points/point_words.h"
#include "app/teaching/story/telling/plot.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"
#include "raft/quorum.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

// The members that are not up to date, by the reason.
struct Stragglers {
  std::vector<raft::NodeId> stopped{}, cut_off{}, unheard{}, behind{};
};

Stragglers stragglers_of(const Moment& now, const sim::NodeView& leader) {
  Stragglers all;
  for (const sim::NodeView& node : now.view.nodes) {
    if (!raft::is_member(leader.config, node.id)) continue;
    if (node.state != sim::NodeState::kUp) {
      all.stopped.push_back(node.id);
    } else if (!analysis::is_open(now.view, leader.id, node.id)) {
      all.cut_off.push_back(node.id);
    } else if (!analysis::is_open(now.view, node.id, leader.id)) {
      all.unheard.push_back(node.id);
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
  if (!all.unheard.empty())
    text = then(text, phrase("{1} cannot hear {2}.", leader, one_of(all.unheard)));
  if (!all.behind.empty())
    text = then(text, phrase("Its newest entry has not reached {1} yet.", one_of(all.behind)));
  return text;
}

const sim::NodeView* running_leader(const Moment& now) {
  const sim::NodeView* leader = now.view.node(now.view.leader);
  return leader != nullptr && leader->state == sim::NodeState::kUp ? leader : nullptr;
}

// Empty unless some voters get the node's messages, and cannot answer. "Reaches" would be unclear
// then.
Phrase one_way_words(const Moment& now, const sim::NodeView& node) {
  const std::size_t unheard = analysis::unheard_by(now.view, node).size();
  if (unheard == 0) return {};
  if (analysis::is_deaf(now.view, node)) return phrase("{1} can send, but hears nothing.", node.id);
  const analysis::Count reach = analysis::reach_of(now.view, node).voters;
  return phrase("Counting itself, {1} can send to {2} of {3} voters, but hears only {4} of them.",
                node.id, reach.have + unheard, reach.of, reach.have);
}

Phrase delay_words(const Moment& now, const analysis::Outlook& outlook) {
  // One slow disk is in the way only because others are slow, too. No majority needs a learner's.
  const auto slow_disk = analysis::Obstacle::Kind::kDiskStalled;
  analysis::Nodes slow;
  for (const sim::NodeView& node : now.view.nodes) {
    if (node.state == sim::NodeState::kUp && raft::is_voter(*now.view.members(), node.id) &&
        analysis::at_disk(now.view, node).kind == slow_disk)
      slow.push_back(node.id);
  }
  if (outlook.obstacle.kind == slow_disk && slow.size() > 1)
    return phrase("the disks of {1} are slow", all_of(slow));
  return outlook.is_brief ? phrase("{1}'s disk is slow", outlook.obstacle.node)
                          : explain::obstacle_words(outlook.obstacle);
}

Phrase commit_outlook_words(const Moment& now, const sim::NodeView& leader) {
  if (Phrase hindrance = hindrance_words(now, leader); !hindrance.empty()) return hindrance;
  const analysis::Flow flow = now.commits.at(leader.id).flow;
  if (flow == analysis::Flow::kFree) return phrase("It has a majority, so it can still commit.");
  if (flow == analysis::Flow::kBlocked)
    return phrase("It has no majority, so it cannot commit new entries.");
  return {};
}

Phrase election_outlook_words(const Moment& now) {
  switch (now.election.flow) {
    case analysis::Flow::kFree:
      return phrase("A majority can talk, so it can elect a leader.");
    case analysis::Flow::kUncertain:
      break;
    case analysis::Flow::kStalled:
      return phrase("An election has to wait, because {1}.", delay_words(now, now.election));
    case analysis::Flow::kBlocked:
      return phrase("No node reaches a majority, so none can win an election.");
  }
  return {};
}

bool is_stuck(const Moment& now, const sim::NodeView& leader) {
  const analysis::Outlook& outlook = now.commits.at(leader.id);
  return outlook.flow >= analysis::Flow::kStalled && !outlook.is_brief;
}

StepWords moral_or_standing(const Passage& passage, const Plot& plot) {
  const Moment& now = passage.after;
  for (const Point& point : plot.points) {
    if (point.is_violation()) return moral_step(now, point);
  }
  const sim::NodeView* leader = running_leader(now);
  const bool works = leader != nullptr && !is_stuck(now, *leader);
  const bool violates = passage.played.chronicle.first_violation() != nullptr;
  const bool errs = !blame_of(passage.played).mistakes.empty();
  if (works && !violates && !errs && !plot.points.empty())
    return moral_step(now, plot.points.back());
  StepWords point = works ? quiet_step(passage) : standing_step(passage);
  point.title = phrase("In the end, the cluster has no leader");
  if (leader == nullptr) return point;
  point.title = !works && analysis::is_cut_off(now.view, *leader)
                    ? phrase("In the end, {1} leads without a majority", leader->id)
                    : phrase("In the end, {1} leads term {2}", leader->id, leader->term);
  if (works && errs && !violates)
    point.text = phrase("Despite the mistake, this run has violated no check.");
  return point;
}

}  // namespace

Phrase joint_reach_words(const Moment& now, const sim::NodeView& node) {
  const analysis::Tally reach = analysis::reach_of(now.view, node);
  if (!reach.is_joint()) return {};
  return phrase("{1} reaches {2} of the {3} old voters, and {4} of the {5} new ones.", node.id,
                reach.outgoing.have, reach.outgoing.of, reach.voters.have, reach.voters.of);
}

Phrase short_reach_words(const Moment& now, const sim::NodeView& node) {
  if (Phrase one_way = one_way_words(now, node); !one_way.empty()) return one_way;
  const analysis::Count reach = analysis::reach_of(now.view, node).voters;
  return phrase("It reaches only {1} of {2} voters, counting itself.", reach.have, reach.of);
}

Phrase hindrance_words(const Moment& now, const sim::NodeView& leader) {
  const analysis::Outlook& outlook = now.commits.at(leader.id);
  const Phrase obstacle = delay_words(now, outlook);
  if (obstacle.empty() || outlook.obstacle.kind >= analysis::Obstacle::Kind::kCut) return {};
  if (outlook.flow == analysis::Flow::kUncertain)
    return phrase("A commit may be late, because {1}.", obstacle);
  return outlook.flow == analysis::Flow::kStalled
             ? phrase("New entries have to wait, because {1}.", obstacle)
             : phrase("{1} cannot commit new entries, because {2}.", leader.id, obstacle);
}

StepWords standing_step(const Passage& passage) {
  const Moment& now = passage.after;
  StepWords point{.focus = plain_focus()};
  if (const sim::NodeView* leader = running_leader(now)) {
    const analysis::Tally reach = analysis::reach_of(now.view, *leader);
    const bool counts = !reach.is_joint() && raft::is_voter(leader->config, leader->id);
    point.text = !counts ? phrase("{1} leads term {2}.", leader->id, leader->term)
                         : phrase("The leader {1} reaches {2} of {3} voters, counting itself.",
                                  leader->id, reach.voters.have, reach.voters.of);
    if (const Phrase joint = joint_reach_words(now, *leader); !joint.empty()) {
      point.text = joint;
      return point;
    }
    if (const Phrase one_way = one_way_words(now, *leader); counts && !one_way.empty())
      point.text = one_way;
    point.hint = commit_outlook_words(now, *leader);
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
  if (running > 0) point.hint = election_outlook_words(now);
  return point;
}

StepWords quiet_step(const Passage& passage) {
  const Moment& now = passage.after;
  const sim::NodeView* leader = running_leader(now);
  if (leader == nullptr) {
    StepWords point = standing_step(passage);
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

StepWords moral_step(const Moment& now, const Point& point) {
  const PointWords words = words_of(point);
  using enum PointKind;
  StepWords moral{words.moral, words.because, {}, plain_focus()};
  if (point.kind == kSplitVote) moral.focus += ", show timer, show timeout";
  if (point.kind == kStaleRead || point.kind == kRetry) {
    moral.focus += ", panel store";
  } else if (!point.write.empty() && point.kind != kNoMajority && point.kind != kCompaction &&
             point.kind != kSnapshot && point.index >= now.view.nodes.front().first) {
    moral.focus = entry_focus(point.index) + ", " + moral.focus;
  }
  return moral;
}

StepWords ending_step(const Passage& passage, const Plot& plot) {
  StepWords point = moral_or_standing(passage, plot);
  if (plot.stopped_early || blame_of(passage.played).stopped_early)
    point.text = then(point.text, phrase("The search for a cause stopped early."));
  return point;
}

}  // namespace story
