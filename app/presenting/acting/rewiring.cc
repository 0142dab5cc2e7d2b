#include "app/presenting/acting/rewiring.h"

#include <algorithm>
#include <string>

#include "app/pictures/desk_picture/cutting.h"
#include "app/simulation/analysis/reach.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/node_names.h"
#include "raft/node_name.h"

namespace presenting {
namespace {

using picture::Drag;
using words::tr;

template <class Item>
bool is_among(const std::vector<Item>& all, const Item& one) {
  return std::find(all.begin(), all.end(), one) != all.end();
}

analysis::Nodes island_around(const std::vector<analysis::Nodes>& islands, raft::NodeId node) {
  for (const analysis::Nodes& island : islands) {
    if (is_among(island, node)) return island;
  }
  return {};
}

void add_both_ways(Rewiring::Links& links, raft::NodeId one, raft::NodeId other) {
  if (one != other) links.insert(links.end(), {{one, other}, {other, one}});
}

sim::ClusterView rewired(sim::ClusterView view, const Rewiring& rewiring) {
  for (sim::LinkView& link : view.links) {
    const std::pair ends{link.from.node, link.to.node};
    link.cut = (link.cut || is_among(rewiring.cut, ends)) && !is_among(rewiring.restored, ends);
  }
  return view;
}

Rewiring without_idle_links(const sim::ClusterView& view, Rewiring rewiring) {
  const auto is_already = [&view](bool cut) {
    return [&view, cut](const std::pair<raft::NodeId, raft::NodeId>& ends) {
      const sim::LinkView* link = analysis::link_of(view, {ends.first, 0}, {ends.second, 0});
      return link == nullptr || link->cut == cut;
    };
  };
  std::erase_if(rewiring.cut, is_already(true));
  std::erase_if(rewiring.restored, is_already(false));
  return rewiring;
}

template <class Command>
void add_link_commands(const Rewiring::Links& links, std::vector<sim::Command>& commands) {
  for (const auto& [from, to] : links) {
    const bool both = is_among(links, {to, from});
    if (!both || from < to) commands.emplace_back(Command{{from, 0}, {to, 0}, both});
  }
}

// REQUIRES: the line cuts a link.
std::string line_question(const sim::ClusterView& view, const Rewiring& rewiring,
                          const std::vector<analysis::Nodes>& after) {
  const std::size_t before = analysis::islands_of(view).size();
  const auto [from, to] = rewiring.cut.front();
  const analysis::Nodes one = island_around(after, from), other = island_around(after, to);
  if (after.size() == before + 1 && one != other) {
    return tr("Cut {1} off from the others?",
              words::named_nodes(other.size() < one.size() ? other : one).text());
  }
  if (after.size() > before) return tr("Cut the network into {1} parts?", after.size());
  std::vector<sim::Command> links;
  add_link_commands<sim::Cut>(rewiring.cut, links);
  if (links.size() > 1) return tr("Cut {1} links?", links.size());
  return tr("Cut the link between {1} and {2}?", raft::node_name(from), raft::node_name(to));
}

std::string drag_headline(const sim::ClusterView& view, const Drag& drag, const Rewiring& rewiring,
                          const std::vector<analysis::Nodes>& after) {
  if (drag.kind == Drag::Kind::kLine) {
    return rewiring.cut.empty() ? tr("This line crosses no working link")
                                : line_question(view, rewiring, after);
  }
  const std::string node = raft::node_name(drag.node), other = raft::node_name(drag.other);
  if (drag.kind == Drag::Kind::kJoin) return tr("Move {1} to the side of {2}?", node, other);
  if (drag.kind == Drag::Kind::kLooseNode) return tr("Drag {1} onto another node", node);
  return rewiring.cut.empty() ? tr("The link from {1} to {2} is already cut", node, other)
                              : tr("Cut the link from {1} to {2}?", node, other);
}

}  // namespace

Rewiring rewiring_of(const sim::ClusterView& view, const Drag& drag) {
  Rewiring rewiring;
  if (drag.kind == Drag::Kind::kCutTo) rewiring.cut = {{drag.node, drag.other}};
  if (drag.kind == Drag::Kind::kJoin) {
    const analysis::Nodes joined = island_around(analysis::islands_of(view), drag.other);
    for (const sim::NodeView& node : view.nodes)
      add_both_ways(is_among(joined, node.id) ? rewiring.restored : rewiring.cut, drag.node,
                    node.id);
  }
  const auto is_drawn = [&drag](const sim::NodeView& node) {
    return drag.places.contains(node.id);
  };
  if (drag.kind == Drag::Kind::kLine &&
      std::all_of(view.nodes.begin(), view.nodes.end(), is_drawn)) {
    const scene::Parting parting = scene::parting_of(view, drag.places, drag.from, drag.to);
    for (const auto& [one, other] : parting.links) add_both_ways(rewiring.cut, one, other);
  }
  return without_idle_links(view, std::move(rewiring));
}

std::vector<sim::Command> commands_for(const sim::ClusterView& view, const Rewiring& rewiring) {
  const Rewiring changes = without_idle_links(view, rewiring);
  std::vector<sim::Command> commands;
  add_link_commands<sim::Mend>(changes.restored, commands);
  add_link_commands<sim::Cut>(changes.cut, commands);
  if (commands.size() < 2) return commands;
  // One command gives a better headline, but `partition` and `heal` may change other links too.
  const sim::ClusterView after = rewired(view, changes);
  const std::vector<analysis::Nodes> islands = analysis::islands_of(after);
  if (islands.size() > 1 && scene::is_whole(after, islands)) return {sim::Partition{islands}};
  if (std::none_of(after.links.begin(), after.links.end(),
                   [](const sim::LinkView& link) { return link.cut || link.held; }))
    return {sim::Heal{}};
  return commands;
}

void preview_drag(const Stage& stage, const Drag& drag, Sight& sight) {
  if (drag.kind == Drag::Kind::kNone) return;
  const Rewiring rewiring = rewiring_of(stage.view(), drag);
  const sim::ClusterView after = rewired(stage.view(), rewiring);
  const std::vector<analysis::Nodes> islands = analysis::islands_of(after);
  if (drag.kind == Drag::Kind::kLine && islands.size() > sight.content.islands.size())
    sight.content.planned = islands_for_class(after, stage.covers());
  std::vector<std::string> names;
  for (const picture::Node& node : sight.content.nodes) {
    while (names.size() < node.id.value) names.push_back(raft::node_name({names.size() + 1}));
    names[static_cast<std::size_t>(node.id.value) - 1] = node.name;
  }
  picture::Words& said = sight.words;
  said.headline = lesson::with_names(drag_headline(stage.view(), drag, rewiring, islands), names);
  said.alarmed = false;
  std::string hint = rewiring.cut.empty() ? tr("Esc cancels.") : tr("Release to cut. Esc cancels.");
  if (drag.kind == Drag::Kind::kJoin) hint = tr("Release to move it. Esc cancels.");
  // A slide keeps its text and options, or else its nodes would move under the pointer.
  if (sight.deck != nullptr) {
    said.corner = std::move(hint);
  } else {
    said.text = {{{std::move(hint)}}};
    sight.content.counts.clear();
    sight.content.highlights.clear();
  }
}

}  // namespace presenting
