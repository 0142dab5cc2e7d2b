// The text of a run, line by line: its scenario file, followed by the commands given since.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/explaining/explain/failure.h"
#include "app/simulation/session/session.h"

namespace step {

struct ScriptLine {
  std::size_t number = 0;  // in the file, from 1; 0 for a command that the file lacks
  std::string text;
  // Where the line began and ended. Empty for a comment, a header, or a line that has not run.
  std::optional<sim::Position> from = {}, to = {};
};

// Notes where each line of a scenario runs. Set it as the listener of that run.
class Script final : public session::Listener {
 public:
  Script() = default;
  explicit Script(std::string_view text);

  void on_fact(const sim::Fact& /*fact*/) override {}
  void on_begin(const scenario::Statement& statement, const sim::Position& at) override;
  void on_done(const scenario::Statement& statement, const sim::Position& at, bool done) override;

  // Returns the file's lines, and then the later commands of the active branch up to the session's
  // position. If that branch has left the scenario, the lines after the fork have no positions.
  std::vector<ScriptLine> lines(const session::Session& session) const;

  // Puts the line that has failed, if there is one, into words. The session is where it stopped.
  void explain_failure(session::Session& session, const std::string& error);
  // Returns that failure, unless the active branch has left the scenario before it.
  explain::Failure failure(const session::Session& session) const;

 private:
  ScriptLine* line_of(const scenario::Statement& statement);

  std::vector<ScriptLine> lines_;
  sim::Position end_;
  std::optional<scenario::Statement> failed_;
  explain::Failure failure_;
};

// Returns the place of the line that has run this event. After the last event of all lines, that is
// the last one that ran.
std::optional<std::size_t> current_line(const std::vector<ScriptLine>& lines, std::uint64_t event);

}  // namespace step
