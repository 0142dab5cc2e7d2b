#include "app/pictures/desk_picture/sequence_lines.h"

#include <algorithm>
#include <variant>

namespace scene {
namespace {

// Returns what the row's first fact shows of the time before it.
LineState line_before(const sim::Fact& fact) {
  using sim::FactKind;
  if (fact.kind == FactKind::kTerm || fact.kind == FactKind::kRole) return {};
  LineState state{.term = fact.term, .role = fact.role};
  if (fact.kind == FactKind::kRestart) state.state = sim::NodeState::kDown;
  if (fact.kind == FactKind::kResume) state.state = sim::NodeState::kPaused;
  state.waits = std::holds_alternative<sim::Ending>(fact.detail);
  return state;
}

LineState line_after(LineState state, const sim::Fact& fact) {
  using sim::FactKind;
  state.term = std::max(state.term, fact.term);
  switch (fact.kind) {
    case FactKind::kCrash:
      state.state = sim::NodeState::kDown;
      break;
    case FactKind::kHalt:
      state.state = sim::NodeState::kHalted;
      break;
    case FactKind::kPause:
      state.state = sim::NodeState::kPaused;
      break;
    case FactKind::kStart:
    case FactKind::kRestart:
      state.role = raft::Role::kFollower;
      state.term = fact.term;
      [[fallthrough]];
    case FactKind::kResume:
      state.state = sim::NodeState::kUp;
      break;
    case FactKind::kRole:
      state.role = fact.core.role;
      // A trace may not give the term of an election. The previous term is over all the same.
      if (fact.term.value == 0) state.term = {};
      break;
    case FactKind::kRequest:
      state.waits = !std::holds_alternative<sim::Ending>(fact.detail);
      break;
    default:
      break;
  }
  return state;
}

}  // namespace

LineState Lifelines::see(const sim::Fact& fact, sim::Endpoint row, StopKey key) {
  if (row.client != 0) clients_[row.client] = key;
  Lifeline& line = lines_[row];
  // A disk can get a fault while its node is down.
  if (fact.kind == sim::FactKind::kCommand) return {};
  if (line.empty()) {
    line.push_back(line_before(fact));
    if (fact.kind == sim::FactKind::kStart) line.back() = {key, fact.at};
  }
  // The request began before the oldest fact.
  if (line.size() == 1 && std::holds_alternative<sim::Ending>(fact.detail)) line[0].waits = true;
  const LineState before = line.back();
  LineState now = line_after(before, fact);
  if (now.term == before.term && now.role == before.role && now.state == before.state &&
      now.waits == before.waits)
    return before;
  now.key = key;
  now.from = fact.at;
  if (before.key == key) line.pop_back();
  line.push_back(now);
  return before;
}

void Lifelines::set_span(StopKey first, const sim::ClusterView& view) {
  std::erase_if(clients_, [first](const auto& client) { return client.second < first; });
  for (auto& [row, line] : lines_) {
    while (line.size() > 1 && line[1].key < first) line.pop_front();
  }
  from_view_.clear();
  for (const sim::NodeView& node : view.nodes) {
    const Lifeline& line = lines_[{node.id, 0}];
    const bool runs = node.state == sim::NodeState::kUp;
    if (!line.empty() && (runs || line.back().state != sim::NodeState::kUp)) continue;
    const bool leads = node.role == sim::RoleName::kLeader;
    from_view_[{node.id, 0}].push_back({.term = node.term,
                                        .role = leads ? raft::Role::kLeader : raft::Role::kFollower,
                                        .state = node.state});
  }
}

const Lifeline& Lifelines::of(sim::Endpoint row) const {
  const auto found = from_view_.find(row);
  return found != from_view_.end() ? found->second : lines_.at(row);
}

}  // namespace scene
