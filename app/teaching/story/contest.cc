#include "app/teaching/story/contest.h"

#include <algorithm>
#include <variant>

#include "app/simulation/scenario/parser.h"

namespace story {
namespace {

raft::NodeId starter_of(const Headline& headline) {
  if (headline.news != News::kSetting || headline.refuser != raft::kNoNode) return raft::kNoNode;
  const std::optional<scenario::Statement> statement =
      scenario::parse_line(headline.fact.text).statement;
  const auto* command = statement ? std::get_if<sim::Command>(&statement->what) : nullptr;
  const auto* campaign = command == nullptr ? nullptr : std::get_if<sim::Campaign>(command);
  return campaign == nullptr ? raft::kNoNode : campaign->node;
}

}  // namespace

std::optional<Tie> tie_of(const Moment& now, const Chronicle& chronicle, raft::NodeId candidate) {
  Tie tie{now.view.node(candidate)->term};
  for (const sim::Fact& fact : chronicle.ballots({{}, chronicle.end()})) {
    if (fact.kind == sim::FactKind::kRole && fact.role == raft::Role::kLeader &&
        fact.term == tie.term)
      return std::nullopt;
  }
  const auto votes_for = [&](raft::NodeId id) {
    return static_cast<std::size_t>(
        std::count_if(now.view.nodes.begin(), now.view.nodes.end(), [&](const sim::NodeView& one) {
          return one.state == sim::NodeState::kUp && one.term == tie.term && one.vote == id;
        }));
  };
  std::size_t given = 0;
  for (const sim::NodeView& node : now.view.nodes) {
    if (node.state != sim::NodeState::kUp || node.term != tie.term || node.vote != node.id)
      continue;
    const std::size_t votes = votes_for(node.id);
    if (votes >= now.majority) return std::nullopt;
    tie.votes.emplace_back(node.id, votes);
    given += votes;
  }
  return tie.votes.size() > 1 && given >= now.majority ? std::optional(tie) : std::nullopt;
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
