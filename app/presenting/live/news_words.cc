#include "app/presenting/live/news_words.h"

#include <algorithm>
#include <string>
#include <variant>

#include "app/explaining/explain/rule_behind.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/changes.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/analysis/repeats.h"
#include "app/simulation/fact_words/labels.h"

namespace presenting {
namespace {

using sim::FactKind;
using words::phrase;

bool has_mistakes(const sim::ClusterView& view) {
  return std::any_of(view.nodes.begin(), view.nodes.end(),
                     [](const sim::NodeView& node) { return !node.mistakes.empty(); });
}

words::Phrase entry_reason(const sim::Fact& fact, const sim::NodeView& node) {
  const bool commits = fact.kind == FactKind::kCommit;
  if (!commits && fact.entries.empty()) return {};
  const raft::Index index = commits ? fact.commit : fact.entries.back()->index;
  if (const auto first = analysis::entry_repeated_by(node, index))
    return phrase("it is the client's retry of entry {1}, so the store skips it", *first);
  if (commits && node.applying && analysis::puts_new_value(node, index))
    return phrase("it changes its store when it applies the entry");
  if (!commits && fact.entries.back()->type != raft::EntryType::kNormal)
    return phrase("here a change counts once it is applied; in the paper, at once");
  return {};
}

words::Phrase clock_words(const sim::SetClock& clock) {
  if (clock.rate.numerator == clock.rate.denominator)
    return phrase("the clock of {1} runs at the usual speed", clock.node);
  return clock.rate.numerator > clock.rate.denominator
             ? phrase("the clock of {1} runs too fast", clock.node)
             : phrase("the clock of {1} runs too slowly", clock.node);
}

words::Phrase message_fault_words(const Stage& stage, std::uint64_t event) {
  const sim::Fact* fault = last_fact(stage, [event](const sim::Fact& fact) {
    return fact.event < event || (fact.event == event && (fact.kind == FactKind::kDrop ||
                                                          fact.kind == FactKind::kDuplicate));
  });
  if (fault == nullptr || fault->event != event) return {};
  const std::string from = words::endpoint_name(fault->from), to = words::endpoint_name(fault->to);
  if (fault->kind == FactKind::kDuplicate)
    return phrase("the network duplicates a message from {1} to {2}", from, to);
  return fault->to.client != 0 ? phrase("the answer from {1} to {2} is lost", from, to)
                               : phrase("the network loses a message from {1} to {2}", from, to);
}

}  // namespace

words::Phrase action_words(const session::RecordedCommand& action, const Stage& stage) {
  if (const auto* clock = action.as<sim::SetClock>()) return clock_words(*clock);
  if (action.as<sim::Drop>() != nullptr || action.as<sim::Duplicate>() != nullptr)
    return message_fault_words(stage, action.at.events + 1);
  const sim::ClusterView& view = stage.view();
  const auto* set = action.as<sim::SetOption>();
  if (set == nullptr || set->key != "apply-latency" || set->node != raft::kNoNode ||
      view.config.program != nullptr)
    return {};
  return view.nodes.front().options.apply_latency.millis > 0
             ? phrase("the nodes now apply entries after a delay")
             : phrase("the nodes now apply entries at once");
}

words::Phrase class_words_for(const sim::Fact& fact, const sim::ClusterView& view) {
  const sim::NodeView& node = *view.node(fact.node);
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  if (note != nullptr && note->kind == kv::NoteKind::kSendsSnapshot) {
    // The follower may have the entries, if only its answers were lost.
    const sim::NodeView* peer = view.node(note->peer);
    return peer != nullptr && peer->last < node.snapshot_index
               ? phrase("{1} sends a snapshot: it has compacted what {2} lacks", fact.node,
                        note->peer)
               : phrase("{1} sends {2} a snapshot", fact.node, note->peer);
  }
  if (fact.kind == FactKind::kCrash && std::holds_alternative<sim::DiskLost>(fact.detail))
    return phrase("{1} crashes and loses its disk", fact.node);
  if (fact.role != raft::Role::kLeader || node.unknown.disk) return {};
  if (fact.kind == FactKind::kCommit)
    return phrase("{1} commits entry {2}", fact.node, fact.commit);
  if (fact.kind == FactKind::kAppend && !fact.entries.empty() &&
      fact.entries.back()->type != raft::EntryType::kNormal)
    return phrase("{1} proposes a change of members", fact.node);
  if (fact.kind != FactKind::kConfig || !fact.config.outgoing.empty() ||
      fact.config.voters.size() < 2)
    return {};
  const analysis::Count all =
      analysis::tally(fact.config, [](raft::NodeId) { return true; }).voters;
  return phrase("{1} counts {2} voters, so a majority is {3}", fact.node, all.of, all.need());
}

bool is_by_leader(const sim::Fact& fact, const sim::ClusterView& view) {
  const sim::NodeView* node = view.node(fact.node);
  if (node == nullptr || !node->unknown.disk) return fact.role == raft::Role::kLeader;
  return node->role == sim::RoleName::kLeader && node->term == fact.term;
}

words::Phrase rule_unless_broken(const sim::Fact& fact, const sim::ClusterView& view) {
  if (has_mistakes(view)) return {};
  sim::Fact with_role = fact;
  if (fact.kind != FactKind::kRole && is_by_leader(fact, view))
    with_role.role = raft::Role::kLeader;
  return explain::rule_behind(with_role);
}

words::Phrase class_reason_for(const sim::Fact& fact, const sim::ClusterView& view) {
  if (analysis::change_of(fact) == analysis::Change::kElection) {
    return fact.core.reason == raft::Reason::kElectionTimeout
               ? phrase("a node that hears from no leader in time starts an election")
               : phrase("a candidate needs the votes of a majority");
  }
  if (fact.kind == FactKind::kSnapshot)
    return phrase("a snapshot has all that its sender had applied");
  const sim::NodeView* node = view.node(fact.node);
  const bool is_about_entry = fact.kind == FactKind::kCommit || fact.kind == FactKind::kAppend;
  if (is_about_entry && node != nullptr && !node->unknown.disk && !has_mistakes(view)) {
    if (words::Phrase reason = entry_reason(fact, *node); !reason.empty()) return reason;
  }
  return rule_unless_broken(fact, view);
}

words::Phrase local_read_words(const sim::RequestView& request) {
  return request.request.read == sim::ReadMode::kLocal ? phrase("a local read skips Raft's checks")
                                                       : words::Phrase();
}

}  // namespace presenting
