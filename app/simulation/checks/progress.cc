#include "app/simulation/checks/progress.h"

#include <algorithm>
#include <utility>

namespace check {

using words::phrase;
using words::Phrase;

void MonotonicChecks::on_fact(const sim::Fact& fact, const Model& model, Findings& findings) {
  // A match index may decrease if the leader learns that a follower's disk lost acknowledged
  // entries.
  if (fact.has_core && fact.core.reason == raft::Reason::kEntriesLost) {
    for (Match& known : matches_[fact.node]) {
      if (known.peer == fact.core.peer) known = {known.peer, {}, {}, {}};
    }
  }
  if (!tells_state(fact)) return;
  last_[fact.node] = source_of(fact);
  const NodeModel* node = model.find(fact.node);
  if (node == nullptr) return;
  const NodeId id = fact.node;
  const bool restarts = is_start(fact.kind);
  const auto report = [&](const Source& source, Phrase fell, Phrase was) {
    if (restarts) {
      fell = node->disk_lied
                 ? phrase("{1} over a restart: its disk had only said that it was stored", fell)
                 : phrase("{1} over a restart, though it was on its disk", fell);
    }
    findings.add(Property::kMonotonic, fact, std::move(fell),
                 note_of(restarts ? node->durable_source : source, std::move(was)), {id});
  };
  const Term term = restarts ? node->durable_term : node->term;
  if (fact.term < term) {
    report(node->term_source, phrase("the term of {1} fell from {2} to {3}", id, term, fact.term),
           phrase("the term of {1} was {2}", id, term));
  }
  if (!restarts && fact.commit < node->commit) {
    report(node->commit_source,
           phrase("the commit index of {1} fell from {2} to {3}", id, node->commit, fact.commit),
           phrase("the commit index of {1} was {2}", id, node->commit));
  }
  const Index applied = restarts ? node->durable_applied : node->applied;
  if (fact.applied < applied) {
    report(node->applied_source,
           phrase("the applied index of {1} fell from {2} to {3}", id, applied, fact.applied),
           phrase("the applied index of {1} was {2}", id, applied));
  }
}

void MonotonicChecks::after_event(const sim::ClusterView& view, Findings& findings) {
  for (const sim::NodeView& leader : view.nodes) {
    if (leader.role != sim::RoleName::kLeader) continue;
    if ((view.changed_nodes & sim::node_bit(leader.id)) == 0) continue;
    std::vector<Match>& matches = matches_[leader.id];
    follow_members(leader, matches);
    for (std::size_t i = 0; i < matches.size(); ++i) {
      const sim::ProgressView& peer = leader.progress[i];
      Match& known = matches[i];
      const Index match = peer.progress.match;
      if (known.term == leader.term && known.match == match) continue;
      const Source now = last_[leader.id];
      if (known.term == leader.term && match < known.match) {
        const Phrase text =
            phrase("the match index of {1} on {2}, leader of term {3}, fell from {4} to {5}",
                   peer.node, leader.id, leader.term, known.match, match);
        const FactNote earlier = note_of(
            known.source, phrase("the match index of {1} on {2}, leader of term {3}, was {4}",
                                 peer.node, leader.id, leader.term, known.match));
        const FactNote later =
            note_of(now, phrase("the match index of {1} on {2}, leader of term {3}, is {4}",
                                peer.node, leader.id, leader.term, match));
        const std::vector<NodeId> nodes{leader.id, peer.node};
        findings.add({Property::kMonotonic, view.position.events, view.position.at, text, earlier,
                      later, nodes});
      }
      known = {peer.node, leader.term, match, now};
    }
  }
}

// A member that is removed and added again starts with a new match index.
void MonotonicChecks::follow_members(const sim::NodeView& leader, std::vector<Match>& matches) {
  const bool same = std::equal(
      matches.begin(), matches.end(), leader.progress.begin(), leader.progress.end(),
      [](const Match& known, const sim::ProgressView& peer) { return known.peer == peer.node; });
  if (same) return;
  const std::vector<Match> before = std::exchange(matches, {});
  for (const sim::ProgressView& peer : leader.progress) {
    const auto known = std::find_if(before.begin(), before.end(),
                                    [&](const Match& match) { return match.peer == peer.node; });
    matches.push_back(known == before.end() ? Match{peer.node, {}, {}, {}} : *known);
  }
}

}  // namespace check
