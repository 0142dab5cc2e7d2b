#include "app/simulation/session/scenario_text.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/line.h"

namespace session {
namespace {

std::string line_of(scenario::Statement::What what) {
  return scenario::print(scenario::Statement{std::move(what), {}}) + "\n";
}

// Prints `set` lines for options that differ from the default. First it sets all nodes to the
// values that a node added later would get. Then it prints the exceptions for single nodes.
std::string settings(const sim::ClusterConfig& config) {
  const raft::NodeId last{sim::kMaxNodes};
  const auto defaults = sim::option_values(sim::ClusterConfig{}, raft::kNoNode);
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

// Writes the scenario while it replays the run. Only a replay shows how many events a `step` needs.
class Writer {
 public:
  explicit Writer(Session session) : session_(std::move(session)) {}

  void go_to(const sim::Position& to) {
    const sim::Position from = session_.position();
    if (from.at < to.at) {
      session_.run_until(to.at);
      text_ += line_of(scenario::Tick{to.at - from.at});
    }
    const std::uint64_t done = session_.position().events;
    if (done >= to.events) return;
    for (std::uint64_t i = done; i < to.events; ++i) session_.step_event();
    text_ += line_of(scenario::Step{to.events - done});
  }
  Status act(const RecordedCommand& command) {
    go_to(command.at);
    RAFT_TRY_ASSIGN(const sim::Command parsed, scenario::parse_command(command.line));
    RAFT_TRY(session_.act(parsed));
    text_ += scenario::print(parsed) + "\n";
    return ok();
  }
  void mark(const Mark& mark) {
    go_to(mark.at);
    if (mark.kind == MarkKind::kBookmark) {
      text_ += line_of(scenario::Bookmark{mark.text});
    } else if (mark.kind == MarkKind::kNote) {
      text_ += line_of(scenario::Say{mark.text});
    } else if (const auto expected = parse_expectation(mark.text)) {
      expectations_ += line_of(*expected);
    }
  }
  std::string text() const { return text_ + expectations_; }

 private:
  Session session_;
  std::string text_;
  // Expectations go at the end, because the expected violation may come after the mark.
  std::string expectations_;
};

}  // namespace

Result<std::string> scenario_text(const Recording& recording, const std::string& images_folder) {
  std::string head;
  // Escape line breaks in the title, or the text after them would be read as commands.
  if (!recording.title.empty()) head += "# " + scenario::printable(recording.title) + "\n";
  head += line_of(scenario::Seed{recording.config.seed});
  head += line_of(scenario::Nodes{recording.config.nodes});
  head += line_of(scenario::Rules{std::max(recording.config.rules, raft::kOldestRules)});
  if (!recording.disk_images.empty()) head += line_of(scenario::DiskImages{images_folder});
  for (const sim::Boot& boot : recording.config.boots) head += line_of(boot);
  head += settings(recording.config);

  RAFT_TRY_ASSIGN(Session booted, Session::start(recording.config, recording.disk_images));
  Writer writer(std::move(booted));
  const Line line(recording, recording.active);
  const std::vector<Mark> marks = line.marks();
  // A `set` command at the very start would be read as part of the header. Put a `say` before it,
  // which ends the header.
  const auto first = line.commands() > 0 ? scenario::parse_command(line.command(0).line)
                                         : Result<sim::Command>(Error{});
  if (first && std::holds_alternative<sim::SetOption>(*first)) {
    const sim::Position at = line.command(0).at;
    const bool begun = std::any_of(marks.begin(), marks.end(), [&](const Mark& mark) {
      return mark.kind != MarkKind::kExpectation && !is_before(at, mark.at);
    });
    if (!begun) head += line_of(scenario::Say{"what follows was set while it ran"});
  }
  std::size_t mark = 0;
  for (std::size_t i = 0; i < line.commands(); ++i) {
    const RecordedCommand& command = line.command(i);
    // Write the marks up to the command's position before the command itself.
    while (mark < marks.size() && !is_before(command.at, marks[mark].at)) {
      writer.mark(marks[mark++]);
    }
    if (const Status done = writer.act(command); !done) {
      return Error{Code::kCorruption,
                   "the command '" + command.line + "' cannot be done: " + done.error().message};
    }
  }
  while (mark < marks.size()) writer.mark(marks[mark++]);
  writer.go_to(line.end());
  return head + writer.text();
}

}  // namespace session
