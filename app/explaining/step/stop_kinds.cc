// The kinds of stops, and the decisions that hit them.
#include <algorithm>
#include <array>

#include "app/explaining/step/hit_parts.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/decisions/follow.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using decisions::Decision;
using decisions::ValueKind;
using words::tr_later;

// A start and a crash write all values, but change none by a rule of Raft.
const decisions::Write* change_of(const Decision& d, ValueKind kind) {
  return d.write_of(ValueKind::kRunning) == nullptr ? d.write_of(kind) : nullptr;
}

template <class Value>
bool sets(const decisions::Write* write, Value value) {
  return write != nullptr && write->now == static_cast<std::uint64_t>(value);
}

bool refuses(const Decision& d, ValueKind kind, std::string_view type) {
  return d.effect().outcome == decisions::Outcome::kRefuses && d.effect().blocks.has_any(kind) &&
         d.letter.type.ends_with(type);
}

bool removes_entries(const Decision& d) {
  const auto removes = [](const decisions::Write& write) {
    return write.value.kind == ValueKind::kLog && write.now < write.indexes.low;
  };
  return change_of(d, ValueKind::kLog) != nullptr &&
         std::any_of(d.writes.begin(), d.writes.end(), removes);
}

bool places_snapshot(const Decision& d) {
  return d.rule == decisions::AnyRule(decisions::WorldRule::kPlacesSnapshot);
}

// clang-format off
constexpr std::array<StopKind, kStopKinds> kKinds = {{
    {"append-refused", tr_later("an append is refused"), tr_later("{1} refuses"),
     [](const Decision& d) { return refuses(d, ValueKind::kLog, "append"); }},
    {"entries-removed", tr_later("entries are removed"), tr_later("{1} removes entries"), removes_entries},
    {"election", tr_later("an election starts"), tr_later("{1} campaigns"),
     [](const Decision& d) { return sets(change_of(d, ValueKind::kRole), raft::Role::kCandidate); }},
    {"leader", tr_later("a leader is elected"), tr_later("{1} wins"),
     [](const Decision& d) { return sets(change_of(d, ValueKind::kRole), raft::Role::kLeader); }},
    {"compaction", tr_later("a log is compacted"), tr_later("{1} compacts"), decisions::compacts},
    {"snapshot-sent", tr_later("a snapshot is sent"), tr_later("{1} sends a snapshot"),
     [](const Decision& d) { return d.rule == decisions::AnyRule(decisions::WorldRule::kSendsSnapshot); }},
    {"snapshot", tr_later("a snapshot arrives"), tr_later("{1} installs"), places_snapshot},
    {"vote-refused", tr_later("a vote is refused"), tr_later("{1} refuses a vote"),
     [](const Decision& d) { return refuses(d, ValueKind::kVote, "vote"); }},
    {"refusal-sent", tr_later("a refusal is sent"), tr_later("{1} sends a refusal"), nullptr},
    {"term", tr_later("a term rises"), tr_later("{1}'s term rises"),
     [](const Decision& d) { return change_of(d, ValueKind::kTerm) != nullptr; }},
    {"commit", tr_later("a leader commits"), tr_later("{1} commits"),
     [](const Decision& d) { return is_by_leader(d) && change_of(d, ValueKind::kCommit) != nullptr; }},
    {"commit-held", tr_later("a leader may not commit"), tr_later("{1} holds back"),
     [](const Decision& d) { return is_by_leader(d) && d.effect().outcome == decisions::Outcome::kWaits && d.effect().blocks.has_any(ValueKind::kCommit); }},
    {"message-lost", tr_later("a message is lost"), tr_later("lost on the way to {1}"),
     [](const Decision& d) { return is_loss(d) && !analysis::is_heartbeat_type(d.letter.type); }},
    {"node-stops", tr_later("a node crashes or halts"), tr_later("{1} stops"),
     [](const Decision& d) { return sets(d.write_of(ValueKind::kRunning), sim::NodeState::kDown) || sets(d.write_of(ValueKind::kRunning), sim::NodeState::kHalted); }},
    {"apply", tr_later("entries are applied"), tr_later("{1} applies"),
     [](const Decision& d) { return change_of(d, ValueKind::kApplied) != nullptr && !places_snapshot(d); }},
    {"violation", tr_later("a check is violated"), tr_later("a check is violated"), nullptr},
    {"difference", tr_later("a core differs from Raft's rules"), tr_later("{1} differs"), nullptr},
}};
// clang-format on

// A lost message belongs to its receiver, or to its sender if it was meant for a client.
raft::NodeId node_of(const Decision& decision) {
  if (!is_loss(decision)) return decision.who.node;
  return decision.letter.to.node != raft::kNoNode ? decision.letter.to.node
                                                  : decision.letter.from.node;
}

static_assert(kKinds[kAppendRefusedStop].name == "append-refused" &&
              kKinds[kRefusalSentStop].name == "refusal-sent" &&
              kKinds[kNodeStopsStop].name == "node-stops" && kKinds[kApplyStop].name == "apply");

}  // namespace

std::span<const StopKind, kStopKinds> stop_kinds() { return kKinds; }

void add_hit(const Hit& hit, std::vector<Hit>& hits) {
  for (auto one = hits.rbegin(); one != hits.rend() && one->at.events == hit.at.events; ++one) {
    if (one->stop == hit.stop && one->node == hit.node) return;
  }
  hits.push_back(hit);
}

void add_hits(const decisions::Segment& of_event, const sim::Position& at, std::vector<Hit>& hits) {
  for (const Decision& decision : of_event.decisions) {
    for (std::size_t stop = 0; stop < kStopKinds; ++stop) {
      if (kKinds[stop].matches != nullptr && kKinds[stop].matches(decision))
        add_hit({at, stop, node_of(decision)}, hits);
    }
  }
  for (const decisions::Sent& sent : of_event.sent) {
    if (sent.refuser != raft::kNoNode) add_hit({at, kRefusalSentStop, sent.refuser}, hits);
  }
}

Hit hit_of(const check::Violation& violation) {
  const bool by_node = violation.later.node != raft::kNoNode || violation.nodes.empty();
  return {{violation.at, violation.event},
          kViolationStop,
          by_node ? violation.later.node : violation.nodes.front()};
}

std::vector<Hit> in_order(std::vector<Hit> hits) {
  std::stable_sort(hits.begin(), hits.end(),
                   [](const Hit& a, const Hit& b) { return a.at.events < b.at.events; });
  std::vector<Hit> once;
  for (const Hit& hit : hits) add_hit(hit, once);
  return once;
}

}  // namespace step
