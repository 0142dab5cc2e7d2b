#include "app/simulation/decisions/decision.h"

#include <algorithm>
#include <functional>

#include "kv/command.h"

namespace decisions {

namespace {

// Returns the value of the world that has made the network lose the message.
std::optional<Value> value_behind(sim::Loss loss, const Letter& letter) {
  const std::uint64_t from = end_number(letter.from), to = end_number(letter.to);
  switch (loss) {
    case sim::Loss::kCut:
    case sim::Loss::kCutMeanwhile:
      return Value{ValueKind::kCut, from, to};
    case sim::Loss::kOnTheWay:
      return Value{ValueKind::kQuality, from, to};
    case sim::Loss::kReceiverDown:
    case sim::Loss::kReceiverHalted:
    case sim::Loss::kReceiverCrashed:
      return Value{ValueKind::kRunning, to};
    case sim::Loss::kCopyOfEnded:
    case sim::Loss::kCopyOfOpen:
      return Value{ValueKind::kMessage, 0, letter.id};
    case sim::Loss::kByHand:
      break;
  }
  return std::nullopt;
}

// Returns the value of this kind that the decision is about.
Value value_for(const Decision& decision, ValueKind kind) {
  const std::uint64_t node = decision.who.node.value;
  if (kind == ValueKind::kMatch) return {kind, node, decision.peer.value};
  if (kind == ValueKind::kRequest) return {kind, 0, decision.request};
  if (kind == ValueKind::kQuality)
    return {kind, end_number(decision.letter.from), end_number(decision.letter.to)};
  if (kind != ValueKind::kSession) return {kind, node};
  const auto command = decision.entries.empty() || !decision.entries.back()
                           ? Result<kv::Command>(kv::Command{.client = decision.letter.from.client})
                           : kv::decode(decision.entries.back()->data);
  return {kind, node, command ? command->client : 0};
}

}  // namespace

Rank Decision::rank() const {
  const Effect& row = effect();
  const auto matters = [&row](const Write& write) {
    return row.ranked_by.has_any(write.value.kind);
  };
  const bool is_minor =
      !row.ranked_by.empty() && std::none_of(writes.begin(), writes.end(), matters);
  return is_minor ? Rank::kStep : row.rank;
}

bool Decision::stops_class() const {
  if (who.client >= sim::kFirstWorkloadClient) return false;
  return effect().class_stop != nullptr ? effect().class_stop(*this) : rank() >= Rank::kTurn;
}

std::vector<Value> Decision::reads() const {
  std::vector<Value> values;
  for (auto kind = ValueKind{}; kind <= ValueKind::kSilence;
       kind = static_cast<ValueKind>(static_cast<int>(kind) + 1)) {
    if (effect().reads.has_any(kind)) values.push_back(value_for(*this, kind));
  }
  const auto* loss = std::get_if<sim::Loss>(&detail);
  if (const auto behind = loss != nullptr ? value_behind(*loss, letter) : std::nullopt)
    values.push_back(*behind);
  if (mistake)
    values.push_back({ValueKind::kMistake, who.node.value, static_cast<std::uint64_t>(*mistake)});
  return values;
}

const Write* Decision::write_of(ValueKind kind) const {
  for (auto write = writes.rbegin(); write != writes.rend(); ++write) {
    if (write->value.kind == kind) return &*write;
  }
  return nullptr;
}

void Segment::append(const Segment& later) {
  decisions.insert(decisions.end(), later.decisions.begin(), later.decisions.end());
  sent.insert(sent.end(), later.sent.begin(), later.sent.end());
}

// The number stays in this process, so it may differ between systems.
std::uint64_t key_number(std::string_view key) { return std::hash<std::string_view>()(key); }

std::uint64_t members_number(const raft::ConfState& members) {
  std::uint64_t number = 0;
  for (const auto* list :
       {&members.learners_next, &members.learners, &members.outgoing, &members.voters})
    number = number << 16U | set_of(*list);
  return number;
}

raft::ConfState members_in(std::uint64_t number) {
  raft::ConfState members;
  for (auto* list :
       {&members.voters, &members.outgoing, &members.learners, &members.learners_next}) {
    *list = nodes_in(static_cast<NodeSet>(number));
    number >>= 16U;
  }
  return members;
}

}  // namespace decisions
