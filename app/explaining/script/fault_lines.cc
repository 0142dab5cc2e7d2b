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
    Origin& origin = origins_[{from, to}];
    if (origin.kind == obstacle.kind) return;
    origin = {obstacle.kind,
              line,
              {at, 0, line != 0 ? command_words() : explain::obstacle_words(obstacle)}};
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
  if (sim::is_one_of<sim::SetNetwork>(*command)) link_settings_.clear();
  if (const auto* link = std::get_if<sim::SetLink>(&*command))
    link_settings_[{link->from, link->to}] = {at, 0, command_words()};
  if (experiment::breaks_assumptions(*command)) against_rules_.push_back({at, 0, command_words()});
}

words::Phrase FaultLines::words_for(const analysis::Obstacle& obstacle) const {
  const words::Phrase text = explain::obstacle_words(obstacle);
  const auto found = origins_.find({obstacle.node, obstacle.to});
  if (found == origins_.end() || found->second.kind != obstacle.kind || found->second.line == 0)
    return text;
  return words::phrase("{1} (line {2})", text, found->second.line);
}

std::vector<why::Cause> FaultLines::in_force() const {
  std::vector<why::Cause> causes;
  std::set<std::uint64_t> events;
  for (const auto& [ends, origin] : origins_) {
    if (origin.kind != analysis::Obstacle::Kind::kNone &&
        events.insert(origin.cause.at.events).second)
      causes.push_back(origin.cause);
  }
  for (const auto& [ends, cause] : link_settings_) {
    if (!events.contains(cause.at.events)) causes.push_back(cause);
  }
  sort_by_time(causes);
  return causes;
}

}  // namespace script
