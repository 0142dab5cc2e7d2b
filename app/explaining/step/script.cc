#include "app/explaining/step/script.h"

#include <algorithm>

namespace step {

Script::Script(std::string_view text) {
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = text.substr(0, end);
    if (line.ends_with('\r')) line.remove_suffix(1);
    lines_.push_back({lines_.size() + 1, std::string(line)});
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

ScriptLine* Script::line_of(const scenario::Statement& statement) {
  const std::uint64_t number = statement.place.line;
  return number >= 1 && number <= lines_.size() ? &lines_[static_cast<std::size_t>(number - 1)]
                                                : nullptr;
}

void Script::on_begin(const scenario::Statement& statement, const sim::Position& at) {
  // A line with several nodes runs as several statements.
  if (ScriptLine* const line = line_of(statement); line != nullptr && !line->from) line->from = at;
}

void Script::on_done(const scenario::Statement& statement, const sim::Position& at, bool done) {
  if (ScriptLine* const line = line_of(statement)) line->to = at;
  // Without a text, lines() lists all commands.
  if (!lines_.empty()) end_ = at;
  if (!done) failed_ = statement;
}

void Script::explain_failure(session::Session& session, const std::string& error) {
  if (failed_) failure_ = explain::failure_of(*failed_, session.view(), error);
}

explain::Failure Script::failure(const session::Session& session) const {
  const bool has_left =
      failed_ && session.active_branch() != 0 && session.shared_with(0).events < failure_.event;
  return has_left ? explain::Failure{} : failure_;
}

std::vector<ScriptLine> Script::lines(const session::Session& session) const {
  std::vector<ScriptLine> all = lines_;
  // The scenario has run on the branch main.
  const std::uint64_t shared = session.active_branch() == 0
                                   ? end_.events
                                   : std::min(end_.events, session.shared_with(0).events);
  for (ScriptLine& line : all) {
    if (!line.to || line.to->events <= shared) continue;
    // The line in which the branch began still counts up to there.
    if (line.from->events < shared) {
      line.to = session.shared_with(0);
    } else {
      line.from = line.to = std::nullopt;
    }
  }
  for (session::RecordedCommand& command : session.commands()) {
    if (command.at.events < shared) continue;
    all.push_back({0, std::move(command.line), command.at,
                   sim::Position{command.at.at, command.at.events + 1}});
  }
  return all;
}

std::optional<std::size_t> current_line(const std::vector<ScriptLine>& lines, std::uint64_t event) {
  std::optional<std::size_t> current;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const ScriptLine& line = lines[i];
    if (line.to && line.from->events < event && line.from->events < line.to->events) current = i;
  }
  return current;
}

}  // namespace step
