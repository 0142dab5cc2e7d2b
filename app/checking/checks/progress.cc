#include "app/checking/checks/progress.h"

#include <algorithm>
#include <utility>

namespace check {

using words::phrase;
using words::Phrase;

namespace {

// The numbers of a node that never decrease.
enum class Figure : std::uint8_t { kTerm, kCommit, kApplied };

Phrase fell(Figure figure, NodeId node, std::uint64_t from, std::uint64_t to) {
  switch (figure) {
    case Figure::kTerm:
      return phrase("the term of {1} fell from {2} to {3}", node, from, to);
    case Figure::kCommit:
      return phrase("the commit index of {1} fell from {2} to {3}", node, from, to);
    case Figure::kApplied:
      return phrase("the applied index of {1} fell from {2} to {3}", node, from, to);
  }
  return {};
}

Phrase stood(Figure figure, NodeId node, std::uint64_t value) {
  switch (figure) {
    case Figure::kTerm:
      return phrase("the term of {1} was {2}", node, value);
    case Figure::kCommit:
      return phrase("the commit index of {1} was {2}", node, value);
    case Figure::kApplied:
      return phrase("the applied index of {1} was {2}", node, value);
  }
  return {};
}

}  // namespace

void MonotonicChecks::on_fact(const sim::Fact& fact, const Model& model, Findings& findings) {
  // A match index may decrease if the leader learns that disk rot destroyed acknowledged entries.
  if (fact.has_core && fact.core.reason == raft::Reason::kEntriesLost) {
    for (Match& known : matches_[fact.node]) {
      if (known.peer == fact.core.peer) known = {known.peer, {}, {}, {}};
    }
  }
  if (!tells_state(fact)) return;
  last_[fact.node] = source_of(fact);
  const NodeModel* node = model.find(fact.node);
  if (node == nullptr) return;
  const bool restarts = fact.kind == sim::FactKind::kStart || fact.kind == sim::FactKind::kRestart;
  const auto compare = [&](Figure figure, std::uint64_t before, std::uint64_t now,
                           const Source& source) {
    if (now >= before) return;
    Phrase text = fell(figure, fact.node, before, now);
    if (restarts) text = phrase("{1} over a restart, though it was on its disk", text);
    findings.add(Property::kMonotonic, fact, std::move(text),
                 note_of(source, stood(figure, fact.node, before)), {fact.node});
  };
  if (restarts) {
    compare(Figure::kTerm, node->durable_term.value, fact.term.value, node->durable_source);
    compare(Figure::kApplied, node->durable_applied.value, fact.applied.value,
            node->durable_source);
    return;
  }
  compare(Figure::kTerm, node->term.value, fact.term.value, node->term_source);
  compare(Figure::kCommit, node->commit.value, fact.commit.value, node->commit_source);
  compare(Figure::kApplied, node->applied.value, fact.applied.value, node->applied_source);
}

void MonotonicChecks::after_event(const sim::ClusterView& view, Findings& findings) {
  for (const sim::NodeView& leader : view.nodes) {
    if (leader.role != sim::RoleName::kLeader) continue;
    std::vector<Match>& matches = matches_[leader.id];
    follow_members(leader, matches);
    for (std::size_t i = 0; i < matches.size(); ++i) {
      const sim::ProgressView& peer = leader.progress[i];
      Match& known = matches[i];
      const Index match = peer.progress.match;
      if (known.term == leader.term && known.match == match) continue;
      const Source now = last_[leader.id];
      if (known.term == leader.term && match < known.match) {
        Violation violation;
        violation.property = Property::kMonotonic;
        violation.event = view.position.events;
        violation.at = view.position.at;
        violation.text =
            phrase("the match index of {1} on {2}, leader of term {3}, fell from {4} to {5}",
                   peer.node, leader.id, leader.term, known.match, match);
        violation.earlier = note_of(
            known.source, phrase("the match index of {1} on {2}, leader of term {3}, was {4}",
                                 peer.node, leader.id, leader.term, known.match));
        violation.later =
            note_of(now, phrase("the match index of {1} on {2}, leader of term {3}, is {4}",
                                peer.node, leader.id, leader.term, match));
        violation.nodes = {leader.id, peer.node};
        findings.add(std::move(violation));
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
