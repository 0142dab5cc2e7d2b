#include "app/pictures/desk_picture/leadership.h"

#include <algorithm>

#include "app/simulation/analysis/followers.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/analysis/outlook.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/teller/labels.h"

namespace scene {

using words::phrase;
using words::Phrase;

bool covers_majority(const sim::ClusterView& view) {
  return !view.nodes.empty() && view.nodes.front().unknown.majority;
}

bool leads_in_vain(const sim::ClusterView& view, const sim::NodeView& node) {
  if (!analysis::is_up(node) || !analysis::leads(node) || covers_majority(view)) return false;
  // After a heal the links are whole, but the voters of a newer leader accept nothing from this
  // one.
  return analysis::is_cut_off(view, node) ||
         (node.id != view.leader && !node.unknown.disk &&
          analysis::outlook_of_commit(view, node).flow == analysis::Flow::kBlocked);
}

Leadership leadership_of(const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  if (leader == nullptr) {
    const bool told = std::any_of(view.nodes.begin(), view.nodes.end(),
                                  [](const sim::NodeView& node) { return !node.unknown.role; });
    return told ? Leadership::kNobody : Leadership::kUnknown;
  }
  if (covers_majority(view) && !leader_names(view, leader->id).empty()) return Leadership::kSeveral;
  if (leader->term < view.term && !leader->unknown.term) return Leadership::kOlderTerm;
  return leads_in_vain(view, *leader) ? Leadership::kNoMajority : Leadership::kLeads;
}

std::string leader_names(const sim::ClusterView& view, sim::NodeId except) {
  std::string names;
  for (const sim::NodeView& node : view.nodes) {
    if (!analysis::leads(node) || node.unknown.running || node.id == except) continue;
    names += (names.empty() ? "" : " ") + words::node_label(node.id);
  }
  return names;
}

Phrase leader_words(const sim::ClusterView& view) {
  switch (leadership_of(view)) {
    case Leadership::kUnknown:
      return Phrase::as_is("–");
    case Leadership::kSeveral:
      return Phrase::as_is(leader_names(view));
    case Leadership::kOlderTerm:
      return phrase("{1} of term {2}", view.leader, view.led_term());
    case Leadership::kNoMajority:
      return phrase("{1}, no majority", view.leader);
    case Leadership::kNobody:
    case Leadership::kLeads:
      break;
  }
  return Phrase::as_is(words::node_label(view.leader));
}

Phrase words_before_term(const sim::ClusterView& view) {
  const std::string leader = words::node_label(view.leader);
  switch (leadership_of(view)) {
    case Leadership::kUnknown:
      return phrase("term");
    case Leadership::kSeveral:
      return phrase("leaders {1}, term", leader_names(view));
    case Leadership::kNobody:
      return phrase("no leader, term");
    case Leadership::kOlderTerm:
      return phrase("leader {1}, term", leader_words(view));
    case Leadership::kNoMajority:
      return phrase("{1} has no majority, term", leader);
    case Leadership::kLeads:
      break;
  }
  return phrase("{1} leads term", leader);
}

}  // namespace scene
