// The words that a desk shows beside a node, and beside a side of a partition.
#include <algorithm>
#include <string>
#include <utility>

#include "app/pictures/desk_picture/leadership.h"
#include "app/presenting/for_desk/content.h"
#include "app/presenting/stage.h"
#include "app/simulation/analysis/followers.h"
#include "app/simulation/analysis/island_verdict.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/situation.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/note.h"

namespace presenting {
namespace {

using analysis::IslandVerdict;
using analysis::lists;
using sim::NodeState;
using sim::RoleName;
using words::Phrase;
using words::phrase;

// A remark, and a shorter wording for a tight place.
struct Remark {
  Phrase full{}, brief{};
};

// The role, and what a change of the members does with the node.
Phrase title_of(const sim::ClusterView& view, const sim::NodeView& node) {
  const raft::ConfState* members = view.members();
  Phrase role = words::role_words(node);
  if (members == nullptr) return role;
  const bool after = lists(members->voters, node.id), before = lists(members->outgoing, node.id);
  // A new member learns only from its log that it is one.
  if (node.role == RoleName::kNone && !node.unknown.role && node.state == NodeState::kUp &&
      (after || lists(members->learners, node.id)))
    return phrase("joining");
  if (members->outgoing.empty() || before == after) return role;
  if (lists(members->learners_next, node.id)) return phrase("{1}, to learn", role);
  return before ? phrase("{1}, leaves", role) : phrase("{1}, joins", role);
}

Remark remark_of_down(const Stage& stage, const sim::NodeView& node) {
  if (node.unknown.term.is_covered() || node.unknown.last.is_covered())
    return {phrase("disk keeps ?")};
  if (lists(stage.marks().led, node.id)) return {phrase("led term {1}", node.term)};
  if (node.unknown.disk) return {};
  const std::uint64_t held = node.last >= node.first ? node.last.value - node.first.value + 1 : 0;
  if (held == 1)
    return {phrase("disk keeps term {1}, {2} entry", node.term, held),
            phrase("keeps {1} entry", held)};
  return {phrase("disk keeps term {1}, {2} entries", node.term, held),
          phrase("keeps {1} entries", held)};
}

Remark remark_of_candidate(const sim::ClusterView& view, const sim::NodeView& node) {
  const picture::Count votes = votes_of(node);
  const std::size_t needed = analysis::majority_of(votes.of);
  const bool hidden = std::any_of(view.nodes.begin(), view.nodes.end(),
                                  [](const auto& one) { return one.unknown.vote.is_covered(); });
  if (votes.have == 0 || votes.have >= needed || !node.config.outgoing.empty() || hidden ||
      !votes.shows_majority)
    return {};
  if (node.role == RoleName::kPreCandidate)
    return {votes.have == 1 ? phrase("{1} pre-vote, needs {2}", votes.have, needed)
                            : phrase("{1} pre-votes, needs {2}", votes.have, needed)};
  return {votes.have == 1 ? phrase("{1} vote, needs {2}", votes.have, needed)
                          : phrase("{1} votes, needs {2}", votes.have, needed)};
}

// A new leader has not waited for its answers yet.
Remark remark_of_leader(const sim::ClusterView& view, const sim::NodeView& node) {
  if (view.position.at < node.role_since + sim::ticks(4)) return {};
  // On a held link, the answers come when the user delivers them, so their number says nothing.
  const auto is_held = [&node](const sim::LinkView& link) {
    return link.held && link.from.client == 0 && link.to.client == 0 &&
           (link.from.node == node.id || link.to.node == node.id);
  };
  if (std::any_of(view.links.begin(), view.links.end(), is_held)) return {};
  const auto count = analysis::answering_followers(view, node);
  if (!count) return {};
  if (*count == 0) return {phrase("no follower answers"), phrase("none answers")};
  return {
      *count == 1 ? phrase("{1} follower answers", *count) : phrase("{1} followers answer", *count),
      phrase("hears from {1}", *count)};
}

Remark remark_of(const Stage& stage, const RingLook& look, const sim::NodeView& node) {
  const sim::ClusterView& view = stage.view();
  if (node.state == NodeState::kDown) return remark_of_down(stage, node);
  if (node.state == NodeState::kHalted) return {words::trouble(node)};
  if (node.state == NodeState::kUp && node.disk_full) return {phrase("its disk is full")};
  if (node.trap) return {phrase("is set to crash")};
  // A trace does not report the votes of a candidate.
  const bool asks = node.role == RoleName::kCandidate || node.role == RoleName::kPreCandidate;
  if (asks && node.state == NodeState::kUp && !node.unknown.disk)
    return remark_of_candidate(view, node);
  if (node.role == RoleName::kLeader && analysis::is_known_to_run(node) && !look.puzzle)
    return remark_of_leader(view, node);
  return {node.foretells && analysis::gets_snapshot(view, node) ? phrase("catches up") : Phrase()};
}

Phrase nodes_in_words(const std::vector<raft::NodeId>& nodes) {
  return nodes.size() == 2 ? phrase("{1} and {2}", nodes[0], nodes[1])
                           : Phrase::as_is(words::names(nodes));
}

Phrase ruler_of(const sim::ClusterView& view, const picture::Island& island,
                IslandVerdict verdict) {
  const sim::NodeView* leader = analysis::leader_among(view, island.nodes);
  if (leader == nullptr)
    return verdict == IslandVerdict::kNoMajority ? phrase("nobody can be elected")
                                                 : phrase("nobody leads now");
  if (leader->unknown.running) return phrase("{1}: {2}", leader->id, words::role_words(*leader));
  if (const auto heard = analysis::only_heard_by(view, *leader, island.nodes))
    return heard->empty() ? phrase("{1} hears nobody", leader->id)
                          : phrase("{1} hears only {2}", leader->id, nodes_in_words(*heard));
  // Even without a majority it may commit an entry whose copies it has already counted.
  const bool strong = verdict == IslandVerdict::kMajority || verdict == IslandVerdict::kNotKnown;
  if (leader->unknown.term || strong) return {};
  return phrase("{1} still leads term {2}", leader->id, leader->term);
}

}  // namespace

void add_node_remarks(const Stage& stage, const RingLook& look, picture::Content& content) {
  constexpr std::size_t kMostWithTitles = 7;
  const sim::ClusterView& view = stage.view();
  for (std::size_t i = 0; i < content.nodes.size(); ++i) {
    const sim::NodeView& node = view.nodes[i];
    picture::Node& out = content.nodes[i];
    out.title = title_of(view, node);
    // The disc and the crown tell these roles.
    const raft::ConfState* members = view.members();
    const bool is_plain =
        analysis::is_known_to_run(node) && !node.unknown.role &&
        (node.role == RoleName::kFollower || (look.bare && analysis::leads(node))) &&
        (members == nullptr || members->outgoing.empty());
    if (is_plain && (look.bare || look.inbox || view.nodes.size() > kMostWithTitles))
      out.title = {};
    Remark remark = remark_of(stage, look, node);
    // Whom a node has voted for is a remark among the others.
    if (remark.full.empty()) remark.full = out.note.text;
    out.note = {};
    if (look.bare && (!out.steps_forward() || out.role == picture::Role::kLeader)) continue;
    out.remark = std::move(remark.full);
    out.brief_remark = std::move(remark.brief);
    if (!node.printed.empty() && node.printed_event == view.position.events)
      out.printed = words::printed_lines(node.printed).back();
  }
}

void add_island_remarks(const sim::ClusterView& view, picture::Content& content) {
  for (picture::Island& island : content.islands) {
    // The lesson asks which side has a majority.
    if (scene::covers_majority(view)) {
      island.verdict = phrase("a majority?");
      continue;
    }
    const analysis::Strength strength = analysis::strength_of(view, island.nodes);
    const IslandVerdict verdict = analysis::verdict_of(view, island.nodes, strength);
    const analysis::Tally& tally = strength.tally;
    if (verdict == IslandVerdict::kNotKnown) island.verdict = phrase("a majority?");
    if (verdict == IslandVerdict::kNotForCentre)
      island.verdict = phrase("no majority for {1}", strength.centre);
    if (island.majority && tally.is_joint())
      island.verdict =
          phrase("{1}, {2}", *island.majority ? phrase("majority") : phrase("no majority"),
                 phrase("{1} and {2}", phrase("{1} of {2}", tally.voters.have, tally.voters.of),
                        phrase("{1} of {2}", tally.outgoing.have, tally.outgoing.of)));
    if (view.nodes.front().foretells) island.remark = ruler_of(view, island, verdict);
  }
}

}  // namespace presenting
