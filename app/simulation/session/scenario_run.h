// The stages of running a scenario's text: read(), boot(), run_next() for each statement, and
// conclude(). run_scenario.h goes through them at once, and the editor a little at a time. A
// function that takes `more` returns false if it has paused; call it again then.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/simulation/scenario/script_reader.h"
#include "app/simulation/session/execution.h"
#include "app/simulation/session/run_scenario.h"

namespace session {

class ScenarioRun {
 public:
  // `text` must outlive this object. `file` names it in messages.
  ScenarioRun(std::string_view text, std::string_view file, RunOptions options);
  // Skips read(), for a text that is already parsed.
  ScenarioRun(scenario::Script script, std::string_view file, RunOptions options);

  // Parses the text, and reads the databases that it names.
  bool read(const More& more);
  // True if the text cannot run. outcome() says why, and no stage is left.
  bool is_refused() const { return !outcome_.session && outcome_.exit != Exit::kOk; }
  const scenario::Script& script() const { return script_; }  // with the options applied
  const DiskImages& images() const { return images_; }

  void boot();
  // Instead of boot(): goes on with a session that has run the statements before `next`.
  void begin(Session session, std::size_t next);

  // The place in script() of the statement to run. Nullopt at the end, and after a failure.
  std::optional<std::size_t> next() const;
  bool run_next(const More& more);
  // True if the last statement, or conclude(), could not decide whether the history is
  // linearizable.
  bool was_undecided() const { return undecided_; }
  bool conclude(const More& more);
  // Runs the remaining statements, and concludes.
  RunOutcome finish();

  // It holds the session from the boot on, and is final after conclude().
  RunOutcome& outcome() { return outcome_; }

 private:
  void refuse(Exit exit, std::string message);
  void find_databases();
  void apply_options();

  std::string_view text_;
  std::string file_;
  RunOptions options_;
  scenario::ScriptReader reader_;
  scenario::Script script_;
  DiskImages images_;
  std::uint64_t stored_nodes_ = 0;  // the number of nodes in existing databases
  std::size_t next_ = 0;
  std::optional<Execution> execution_;
  bool undecided_ = false;
  AnswersCheck answers_;
  RunOutcome outcome_;
};

// Says why a `never` or `expect` could not have failed in the run that ends with this view.
std::optional<words::Phrase> why_idle(const scenario::Statement& statement,
                                      const sim::ClusterView& end);
// Returns the exit for an input that cannot be used.
Exit exit_of_input(const Error& error);
// Refuses a file that holds a link. One without an address begins with #, and would pass for a
// comment.
RunOutcome only_a_link(const std::string& path);

}  // namespace session
