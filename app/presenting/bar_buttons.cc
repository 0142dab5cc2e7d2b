#include "app/presenting/bar_buttons.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "app/presenting/offers.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using words::node_label;
using words::tr;

Choice choice_of(const QuickOffer& offer) {
  Choice choice{offer.name, offer.label, offer.what};
  if (offer.command) choice.commands = {*offer.command};
  return choice;
}

// Returns an empty string if there is a leader to act on. An old leader does not count, or a second
// click on Crash leader would crash it, too.
std::string why_no_leader_as_target(const sim::ClusterView& view) {
  if (view.leader == raft::kNoNode) return tr("No node leads");
  return leader_is_old(view) ? tr("{1} only leads an old term", node_label(view.leader)) : "";
}

Choice crash_leader_button(const sim::ClusterView& view) {
  Choice button{"crash", "", why_no_leader_as_target(view)};
  if (button.what.empty()) button = choice_of(crash_or_restart_offer(*view.node(view.leader)));
  button.label = tr("Crash leader");
  return button;
}

Choice restart_all_button(const sim::ClusterView& view) {
  Choice button{"restart", tr("Restart all")};
  for (const sim::NodeView& node : view.nodes) {
    if (is_stopped(node)) button.commands.emplace_back(sim::Restart{node.id});
  }
  button.what = button.possible() ? tr("Each node that is down starts again from its disk")
                                  : tr("No node is down");
  return button;
}

Choice compact_button(const sim::ClusterView& view) {
  const Offer offer = compaction(view);
  if (!offer.possible()) return {"compact", offer.label, offer.why_not};
  Choice too_early{"compact", offer.label, tr("The log has no old entries. Write something first")};
  if (view.config.is_figure_2()) {
    const auto has_old_entries = [](const sim::NodeView& node) {
      return analysis::is_up(node) && node.applied >= node.first;
    };
    if (std::none_of(view.nodes.begin(), view.nodes.end(), has_old_entries)) return too_early;
    return {"compact",
            offer.label,
            tr("Each node takes a snapshot, and drops its applied entries"),
            {offer.command}};
  }
  const sim::NodeView& leader = *view.node(view.leader);
  if (leader.applied <= leader.first && !leader.unknown.applied) return too_early;
  return {"compact",
          offer.label,
          tr("{1} proposes to drop all applied entries but the last", node_label(leader.id)),
          {offer.command}};
}

bool is_listed_by(BarButton button, const sim::NodeView& node) {
  if (button == BarButton::kCrash) return !is_stopped(node);
  return button == BarButton::kRestart && (is_stopped(node) || is_paused(node));
}

// A row for each node that the button could crash, or bring back.
std::vector<Choice> node_choices(const sim::ClusterView& view, BarButton button) {
  std::vector<Choice> all;
  for (const sim::NodeView& node : view.nodes) {
    if (!is_listed_by(button, node)) continue;
    const bool resumes = button == BarButton::kRestart && is_paused(node);
    all.push_back(choice_of(resumes ? resume_offer(node.id) : crash_or_restart_offer(node)));
    all.back().name += ":" + node_label(node.id);
  }
  return all;
}

// Fills in the choice that cuts `side` off from the other nodes.
Choice cutting_off(const sim::ClusterView& view, const analysis::Nodes& side, Choice choice) {
  std::string others;
  bool is_apart = true;
  for (const sim::NodeView& node : view.nodes) {
    if (analysis::lists(side, node.id)) {
      choice.nodes += node_label(node.id) + " ";
      continue;
    }
    others += " " + node_label(node.id);
    for (const raft::NodeId id : side)
      is_apart = is_apart && analysis::are_apart(view, id, node.id);
  }
  choice.nodes += "|" + others;
  if (is_apart) {
    choice.what = tr("These links are cut already");
  } else {
    choice.commands = {side.size() == 1 ? cut_off(view, side.front())
                                        : sim::Command(sim::Partition{{side}})};
  }
  return choice;
}

std::vector<Choice> cuts_around_leader(const sim::ClusterView& view) {
  std::vector<Choice> all = {
      {.name = "cut.leader", .label = tr("Cut off the leader"), .shape = CutShape::kLeader}};
  const analysis::Nodes minority = minority_with_leader(view);
  if (minority.size() > 1) {
    const std::size_t others = view.nodes.size() - minority.size();
    all.push_back(
        {.name = "cut.minority",
         .label = others == 3 ? tr("Leader and one follower against three")
                              : tr("The leader's side of {1} against {2}", minority.size(), others),
         .shape = CutShape::kMinority});
  }
  for (Choice& choice : all) {
    choice.what = why_no_leader_as_target(view);
    const bool is_alone = choice.shape == CutShape::kLeader;
    if (choice.what.empty())
      choice = cutting_off(view, is_alone ? analysis::Nodes{view.leader} : minority, choice);
  }
  return all;
}

std::vector<Choice> cut_choices(const sim::ClusterView& view) {
  const std::string none_left = tr("These links are cut already");
  Choice node{"cut.node", tr("Cut off one node"), none_left, {}, {}, CutShape::kNode};
  Choice link{"cut.link", tr("Cut one link"), none_left, {}, {}, CutShape::kLink};
  Choice way{"cut.way", tr("Cut one way"), none_left, {}, {}, CutShape::kOneWay};
  for (const sim::NodeView& one : view.nodes) {
    const std::string name = node_label(one.id);
    Choice alone = cutting_off(view, {one.id}, {"cut.node:" + name, tr("Cut off {1}", name)});
    if (alone.possible()) node.more.push_back(std::move(alone));
  }
  for (const sim::LinkView& one : view.links) {
    if (one.from.client != 0 || one.to.client != 0) continue;
    const std::string from = node_label(one.from.node), to = node_label(one.to.node);
    if (one.from.node < one.to.node && !analysis::are_apart(view, one.from.node, one.to.node)) {
      link.more.push_back({.name = "cut.link:" + from + "-" + to,
                           .label = from + " – " + to,
                           .commands = {sim::Cut{one.from, one.to, true}}});
    }
    if (one.cut) continue;
    way.more.push_back({.name = "cut.way:" + from + "->" + to,
                        .label = from + " → " + to,
                        .commands = {sim::Cut{one.from, one.to, false}}});
  }
  std::vector<Choice> all = cuts_around_leader(view);
  for (Choice* list : {&node, &link, &way}) all.push_back(std::move(*list));
  return all;
}

}  // namespace

Choice bar_button(const sim::ClusterView& view, BarButton button) {
  switch (button) {
    case BarButton::kWrite:
      return choice_of(request_offer(next_write(view), raft::kNoNode));
    case BarButton::kRead:
      return choice_of(request_offer(next_read(view), raft::kNoNode));
    case BarButton::kCrash:
      return crash_leader_button(view);
    case BarButton::kRestart:
      return restart_all_button(view);
    case BarButton::kPartition:
      return {"partition", tr("Partition"),
              has_choices(view, button) ? tr("Choose which links to cut")
                                        : tr("A single node has no links to cut")};
    case BarButton::kHeal:
      return choice_of(heal_offer(view));
    case BarButton::kCompact:
      break;
  }
  return compact_button(view);
}

bool has_choices(const sim::ClusterView& view, BarButton button) {
  if (button == BarButton::kPartition) return view.nodes.size() > 1;
  return std::any_of(view.nodes.begin(), view.nodes.end(),
                     [button](const sim::NodeView& node) { return is_listed_by(button, node); });
}

std::vector<Choice> choices_of(const sim::ClusterView& view, BarButton button) {
  if (!has_choices(view, button)) return {};
  return button == BarButton::kPartition ? cut_choices(view) : node_choices(view, button);
}

bool leader_is_old(const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  return leader != nullptr && !leader->unknown.term && !leader->unknown.majority &&
         leader->term < view.term && analysis::is_cut_off(view, *leader);
}

std::vector<raft::NodeId> minority_with_leader(const sim::ClusterView& view) {
  const std::size_t count = view.nodes.size();
  const sim::NodeView* leader = view.node(view.leader);
  const auto first = leader != nullptr ? static_cast<std::size_t>(leader - view.nodes.data()) : 0;
  std::vector<raft::NodeId> minority(std::max<std::size_t>(1, (count - 1) / 2));
  for (std::size_t i = 0; i < minority.size(); ++i)
    minority[i] = view.nodes[(first + i) % count].id;
  std::sort(minority.begin(), minority.end());
  return minority;
}

}  // namespace presenting
