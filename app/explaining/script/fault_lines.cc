#include "app/explaining/script/fault_lines.h"

#include <cstdint>
#include <set>
#include <variant>

#include "app/checking/experiment/script.h"
#include "app/explaining/explain/obstacle_words.h"

namespace script {

void FaultLines::look(session::Session& session) {
  const sim::Position at = session.position();
  const session::RecordedCommand* recorded = session.command_at(at.events);
  const std::size_t line = recorded != nullptr ? line_of_event(lines_, at.events) : 0;
  const auto command_words = [&] { return words::phrase("line {1}: {2}", line, recorded->line); };
  const auto note = [&](raft::NodeId from, raft::NodeId to, const analysis::Obstacle& obstacle) {
    using analysis::Obstacle;
    Fault*& open = open_[{from, to}];
    if ((open != nullptr ? open->obstacle.kind : Obstacle::Kind::kNone) == obstacle.kind) return;
    if (open != nullptr) std::exchange(open, nullptr)->end = at.events;
    if (obstacle.kind == Obstacle::Kind::kNone) return;
    faults_.push_back(
        {obstacle, line, {at, 0, line != 0 ? command_words() : explain::obstacle_words(obstacle)}});
    open = &faults_.back();
  };
  for (const sim::NodeView& node : session.cluster().nodes_view().nodes)
    note(node.id, {}, analysis::at_node(node));
  if (recorded == nullptr) return;
  const sim::ClusterView& view = session.view();
  for (const sim::LinkView& link : view.links) {
    if (link.from.node == raft::kNoNode || link.to.node == raft::kNoNode) continue;
    note(link.from.node, link.to.node, analysis::on_link(view, link.from.node, link.to.node));
  }
  const Result<sim::Command>& command = recorded->parsed();
  if (!command) return;
  if (sim::is_one_of<sim::DiskFault, sim::SetOption>(*command)) {
    for (const sim::NodeView& node : view.nodes) note({}, node.id, analysis::at_disk(view, node));
  }
  if (const auto* clock = std::get_if<sim::SetClock>(&*command)) {
    Fault*& open = open_[{clock->node, clock->node}];
    if (open != nullptr) std::exchange(open, nullptr)->end = at.events;
    if (clock->rate.numerator != clock->rate.denominator) {
      faults_.push_back(
          {{.node = clock->node}, line, {at, 0, command_words()}, UINT64_MAX, clock->rate});
      open = &faults_.back();
    }
  }
  if (sim::is_one_of<sim::SetNetwork>(*command)) link_settings_.clear();
  if (const auto* link = std::get_if<sim::SetLink>(&*command))
    link_settings_[{link->from, link->to}] = {at, 0, command_words()};
  if (experiment::breaks_assumptions(*command)) against_rules_.push_back({at, 0, command_words()});
}

const FaultLines::Fault* FaultLines::between(raft::NodeId from, raft::NodeId to,
                                             std::uint64_t first, std::uint64_t last) const {
  const Fault* worst = nullptr;
  for (const Fault& fault : faults_) {
    const analysis::Obstacle& one = fault.obstacle;
    const bool is_in_the_way = one.to != raft::kNoNode
                                   ? one.node == from && one.to == to
                                   : (one.node == from || one.node == to) &&
                                         (one.kind == analysis::Obstacle::Kind::kDown ||
                                          one.kind == analysis::Obstacle::Kind::kPaused);
    // Of those that let equally little through, the first has done the harm.
    if (is_in_the_way && fault.line != 0 && fault.cause.at.events <= last && fault.end > first &&
        (worst == nullptr || one.flow() > worst->obstacle.flow()))
      worst = &fault;
  }
  return worst;
}

const FaultLines::Fault* FaultLines::clock_of(raft::NodeId node, bool is_slow,
                                              std::uint64_t event) const {
  for (const Fault& fault : faults_) {
    if (fault.clock && fault.obstacle.node == node && fault.line != 0 &&
        fault.cause.at.events <= event && event < fault.end &&
        is_slow == (fault.clock->numerator < fault.clock->denominator))
      return &fault;
  }
  return nullptr;
}

std::vector<why::Cause> FaultLines::in_force() const {
  std::vector<why::Cause> causes;
  std::set<std::uint64_t> events;
  for (const auto& [ends, fault] : open_) {
    if (fault != nullptr && events.insert(fault->cause.at.events).second)
      causes.push_back(fault->cause);
  }
  for (const auto& [ends, cause] : link_settings_) {
    if (!events.contains(cause.at.events)) causes.push_back(cause);
  }
  sort_by_time(causes);
  return causes;
}

words::Phrase past_words(const FaultLines::Fault& fault) {
  using enum analysis::Obstacle::Kind;
  using words::phrase;
  const auto& [kind, node, to] = fault.obstacle;
  if (fault.clock) {
    return fault.clock->numerator < fault.clock->denominator
               ? phrase("the clock of {1} ran slowly (line {2}), so its heartbeats came less often",
                        node, fault.line)
               : phrase("the clock of {1} ran fast (line {2}), so its timeout was shorter", node,
                        fault.line);
  }
  if (kind == kDown) return phrase("{1} was down (line {2})", node, fault.line);
  if (kind == kPaused) return phrase("{1} was paused (line {2})", node, fault.line);
  return kind == kCut ? phrase("the link from {1} to {2} was cut (line {3})", node, to, fault.line)
                      : phrase("the link from {1} to {2} lost or delayed messages (line {3})", node,
                               to, fault.line);
}

}  // namespace script
