#include "app/teaching/story/played/contest.h"

#include <algorithm>
#include <variant>

namespace story {
namespace {

raft::NodeId starter_of(const Headline& headline) {
  if (headline.news != News::kSetting || headline.refuser != raft::kNoNode) return raft::kNoNode;
  const auto* campaign = headline.as<sim::Campaign>();
  return campaign == nullptr ? raft::kNoNode : campaign->node;
}

}  // namespace

std::optional<Tie> tie_of(const Moment& now, const Chronicle& chronicle, raft::NodeId candidate) {
  const raft::Term term = now.view.node(candidate)->term;
  for (const sim::Fact& fact : chronicle.ballots({{}, chronicle.end()})) {
    if (fact.kind == sim::FactKind::kRole && fact.role == raft::Role::kLeader && fact.term == term)
      return std::nullopt;
  }
  // The picture does not show the vote of a node that has stopped.
  for (const sim::NodeView& node : now.view.nodes) {
    if (node.term == term && node.vote != raft::kNoNode && !analysis::is_up(node))
      return std::nullopt;
  }
  return analysis::tie_in(now.view, term);
}

std::vector<raft::NodeId> starters_from(const Headline& first, std::span<const Headline> all) {
  std::vector<raft::NodeId> nodes;
  for (const Headline& one : all) {
    if (&one < &first || !one.commanded) continue;
    const raft::NodeId node = starter_of(one);
    if (node == raft::kNoNode || one.at.at != first.at.at ||
        std::count(nodes.begin(), nodes.end(), node) > 0)
      break;
    nodes.push_back(node);
  }
  return nodes;
}

}  // namespace story
