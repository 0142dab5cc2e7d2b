#include "app/explaining/explain/surprises.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <set>

#include "app/explaining/explain/repeated_entries.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/repeats.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/cluster/view.h"

namespace explain {
namespace {

using FactsBackwards = std::deque<sim::Fact>::const_reverse_iterator;
using words::phrase;

// Headlines are made in many frames, so the search is short.
constexpr std::ptrdiff_t kMostFactsForSurprise = 600;

// True if an earlier append with the missing entry was still on its way at the refusal.
bool was_overtaken(const FactsBackwards& refusal, const FactsBackwards& end, raft::Index missing) {
  const auto is_missing = [missing](const raft::EntryPtr& one) { return one->index == missing; };
  std::uint64_t refused = 0;
  std::set<std::uint64_t> ended;
  for (auto fact = refusal; fact != end; ++fact) {
    if (fact->message_type != "append" || fact->from.node != refusal->core.peer ||
        fact->to.node != refusal->node)
      continue;
    if (fact->kind == sim::FactKind::kReceive && refused == 0) refused = fact->message;
    if (fact->kind == sim::FactKind::kReceive || fact->kind == sim::FactKind::kDrop)
      ended.insert(fact->message);
    if (fact->kind == sim::FactKind::kSend && fact->message < refused &&
        !ended.contains(fact->message) && fact->content != nullptr &&
        std::any_of(fact->content->entries.begin(), fact->content->entries.end(), is_missing))
      return true;
  }
  return false;
}

// It ends when the missing entry arrives.
Headline overtaking_headline(const FactsBackwards& fact, const FactsBackwards& end,
                             const sim::ClusterView& view) {
  if (!fact->has_core || fact->core.kind != raft::EventKind::kAppendRefused ||
      fact->core.reason != raft::Reason::kPreviousMissing)
    return {};
  const raft::Index missing = raft::next_index(fact->core.other_index);
  if (view.node(fact->node)->last >= missing || !was_overtaken(fact, end, missing)) return {};
  return {phrase("{1} refused an append that overtook entry {2}", fact->node, missing),
          {phrase("messages can arrive out of order, and a log must have no gap")}};
}

// All nodes skip the same entry, so only the leader is named.
Headline skipping_headline(const sim::Fact& fact, const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  if (fact.kind != sim::FactKind::kApply || leader == nullptr || fact.node != leader->id) return {};
  for (const raft::EntryPtr& entry : fact.entries) {
    const auto first = analysis::entry_repeated_by(*leader, entry->index);
    if (!first || !has_skipped(*leader, {entry->index, entry->term, true})) continue;
    return {
        phrase("{1} skipped entry {2}, which repeats entry {3}", leader->id, entry->index, *first),
        {phrase("a request takes effect only once, even if its client sends it again")}};
  }
  return {};
}

}  // namespace

Headline probe_in_vain(const sim::ClusterView& view) {
  std::set<raft::NodeId> served;  // an earlier append may still close the gap
  for (const sim::MessageView& message : view.messages) {
    if (message.message == nullptr ||
        sim::handled_as(message.message->type, view.config.dialect()) !=
            raft::MessageType::kAppend ||
        !served.insert(message.to.node).second ||
        analysis::course_of(view, message) != analysis::Course::kArrives ||
        !analysis::does_not_fit(view, message))
      continue;
    return {phrase("{1} sends {2} an append that follows entry {3}", message.from.node,
                   message.to.node, message.message->index),
            {phrase("a leader does not see a follower's log, so it tries where the two match")}};
  }
  return {};
}

Headline recent_surprise(const std::deque<sim::Fact>& facts, const sim::ClusterView& view) {
  const FactsBackwards end = facts.rbegin() + std::min(std::ssize(facts), kMostFactsForSurprise);
  for (auto fact = facts.rbegin(); fact != end && view.position.at < fact->at + sim::ticks(2);
       ++fact) {
    Headline found = overtaking_headline(fact, end, view);
    if (found.first.empty()) found = skipping_headline(*fact, view);
    if (!found.first.empty()) return found;
  }
  return {};
}

}  // namespace explain
