#include "app/simulation/session/scenario_text.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/transcriber.h"

namespace session {
namespace {

std::string line_of(scenario::Statement::What what) {
  return scenario::print(scenario::Statement{std::move(what), {}}) + "\n";
}

// Prints `set` lines for options that differ from the default. First it sets all nodes to the
// values that a node added later would get. Then it prints the exceptions for single nodes.
std::string settings(const sim::ClusterConfig& config) {
  const raft::NodeId last{sim::kMaxNodes};
  const auto defaults = sim::option_values(sim::with_dialect({}, config.dialect()), raft::kNoNode);
  const auto of_all = sim::option_values(config, raft::kNoNode);
  const auto of_last = sim::option_values(config, last);
  std::string out;
  for (std::size_t i = 0; i < defaults.size(); ++i) {
    // The lists hold the per-node options first, and then the cluster-wide ones.
    const bool of_nodes = i < of_last.size();
    const std::string& value = of_nodes ? of_last[i].value : of_all[i].value;
    if (value == defaults[i].value) continue;
    out += scenario::print(sim::SetOption{{}, defaults[i].key, value}) + "\n";
  }
  for (std::uint64_t node = 1; node <= config.nodes; ++node) {
    const auto values = sim::option_values(config, {node});
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (values[i].value == of_last[i].value) continue;
      out += scenario::print(sim::SetOption{{node}, values[i].key, values[i].value}) + "\n";
    }
  }
  return out;
}

}  // namespace

std::string scenario_header(const sim::ClusterConfig& config, const std::string& images_folder) {
  std::string head = line_of(scenario::Seed{config.seed});
  head += line_of(scenario::Nodes{config.nodes});
  head += line_of(scenario::Rules{std::max(config.rules, sim::kOldestModel)});
  if (config.is_figure_2()) head += line_of(scenario::Dialect{config.dialect()});
  if (!images_folder.empty()) head += line_of(scenario::DiskImages{images_folder});
  for (const sim::Boot& boot : config.boots) head += line_of(boot);
  return head + settings(config);
}

std::string scenario_head(const Recording& recording, const std::string& images_folder) {
  std::string head;
  // Escape line breaks in the title, or the text after them would be read as commands.
  if (!recording.title.empty()) head += "# " + scenario::printable(recording.title) + "\n";
  head += scenario_header(recording.config, recording.disk_images.empty() ? "" : images_folder);

  const Line line(recording, recording.active);
  const std::vector<Mark> marks = line.marks();
  // A `set` command at the very start would be read as part of the header. Put a `say` before it,
  // which ends the header.
  if (line.commands() > 0 && line.command(0).as<sim::SetOption>() != nullptr &&
      line.command(0).at == sim::Position{}) {
    const sim::Position at = line.command(0).at;
    const bool begun = std::any_of(marks.begin(), marks.end(), [&](const Mark& mark) {
      return mark.kind != MarkKind::kExpectation && !is_before(at, mark.at);
    });
    if (!begun) head += line_of(scenario::Say{"what follows was set while it ran"});
  }
  return head;
}

Result<std::string> scenario_text(const Recording& recording, const std::string& images_folder) {
  RAFT_TRY(check_disk_images(recording.disk_images));
  RAFT_TRY_ASSIGN(sim::Cluster booted, sim::Cluster::boot(recording.config, recording.disk_images));
  std::string text = scenario_head(recording, images_folder);
  // The branch does not grow, so no statement is replaced.
  Transcriber transcriber(std::make_unique<World>(std::move(booted)),
                          [&text](std::size_t, const scenario::Statement& statement) {
                            text += scenario::print(statement) + "\n";
                          });
  const Line line(recording, recording.active);
  RAFT_TRY(transcriber.follow(line, line.marks(), line.end(), {}));
  for (const std::string& expectation : transcriber.expectations()) text += expectation + "\n";
  return text;
}

}  // namespace session
