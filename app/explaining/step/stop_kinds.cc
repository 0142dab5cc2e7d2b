// The kinds of stops, and the facts that hit them.
#include <algorithm>
#include <array>

#include "app/explaining/step/hit_parts.h"
#include "app/simulation/analysis/messages.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using sim::Fact;
using sim::FactKind;
using words::tr_later;

bool is_core(const Fact& fact, raft::EventKind kind) {
  return fact.has_core && fact.core.kind == kind;
}

bool becomes(const Fact& fact, raft::Role role) {
  return fact.kind == FactKind::kRole && fact.role == role;
}

bool is_note(const Fact& fact, kv::NoteKind kind) {
  const auto* const note = std::get_if<kv::Note>(&fact.detail);
  return note != nullptr && note->kind == kind;
}

bool sends_refusal(const Fact& fact, raft::MessageType type) {
  return fact.kind == FactKind::kSend && fact.content && fact.content->type == type &&
         fact.content->reject;
}

// clang-format off
constexpr std::array<StopKind, kStopKinds> kKinds = {{
    {"append-refused", tr_later("an append is refused"), tr_later("{1} refuses"),
     [](const Fact& fact) { return is_core(fact, raft::EventKind::kAppendRefused); }},
    {"entries-removed", tr_later("entries are removed"), tr_later("{1} removes entries"),
     [](const Fact& fact) { return fact.kind == FactKind::kTruncate; }},
    {"election", tr_later("an election starts"), tr_later("{1} campaigns"),
     [](const Fact& fact) { return becomes(fact, raft::Role::kCandidate); }},
    {"leader", tr_later("a leader is elected"), tr_later("{1} wins"),
     [](const Fact& fact) { return becomes(fact, raft::Role::kLeader); }},
    {"snapshot", tr_later("a snapshot arrives"), tr_later("{1} installs"),
     [](const Fact& fact) { return is_note(fact, kv::NoteKind::kPlacedSnapshot); }},
    {"vote-refused", tr_later("a vote is refused"), tr_later("{1} refuses a vote"),
     [](const Fact& fact) { return is_core(fact, raft::EventKind::kVoteRefused); }},
    {"refusal-sent", tr_later("a refusal is sent"), tr_later("{1} sends a refusal"),
     [](const Fact& fact) { return sends_refusal(fact, raft::MessageType::kAppendReply) || sends_refusal(fact, raft::MessageType::kVoteReply); }},
    {"term", tr_later("a term rises"), tr_later("{1}'s term rises"),
     [](const Fact& fact) { return fact.kind == FactKind::kTerm; }},
    {"commit", tr_later("a leader commits"), tr_later("{1} commits"),
     [](const Fact& fact) { return fact.kind == FactKind::kCommit && fact.role == raft::Role::kLeader; }},
    {"commit-held", tr_later("a leader may not commit"), tr_later("{1} holds back"),
     [](const Fact& fact) { return is_core(fact, raft::EventKind::kCommitHeld); }},
    {"message-lost", tr_later("a message is lost"), tr_later("lost on the way to {1}"),
     [](const Fact& fact) { return fact.kind == FactKind::kDrop && !analysis::is_heartbeat_type(fact.message_type); }},
    {"node-stops", tr_later("a node crashes or halts"), tr_later("{1} stops"),
     [](const Fact& fact) { return fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt; }},
    {"apply", tr_later("entries are applied"), tr_later("{1} applies"),
     [](const Fact& fact) { return fact.kind == FactKind::kApply; }},
    {"violation", tr_later("a check is violated"), tr_later("a check is violated"),
     [](const Fact&) { return false; }},
    {"difference", tr_later("a core differs from Raft's rules"), tr_later("{1} differs"),
     [](const Fact&) { return false; }},
}};
// clang-format on

// A lost message belongs to its receiver, or to its sender if it was meant for a client.
raft::NodeId node_of(const Fact& fact) {
  if (fact.kind != FactKind::kDrop) return fact.node;
  return fact.to.node != raft::kNoNode ? fact.to.node : fact.from.node;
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

void add_hits(const Fact& fact, std::vector<Hit>& hits) {
  for (std::size_t stop = 0; stop < kStopKinds; ++stop) {
    if (kKinds[stop].matches(fact)) add_hit({{fact.at, fact.event}, stop, node_of(fact)}, hits);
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
