// What commands and actions need to know of the scenario's text. Step implements it.
#pragma once

#include <string>
#include <vector>

#include "app/simulation/scenario/statement.h"
#include "raft/result.h"

namespace ui {

class ScriptedRun {
 public:
  virtual ~ScriptedRun() = default;

  // Starts a rerun that waits for a pause in typing, so that an action finds the run of the text.
  virtual void catch_up() = 0;
  // Fails while an opened text has not run yet, so that the shown cluster only stands in for it.
  virtual Status require_first_run() = 0;
  // True while the run of a changed text is shown on trial.
  virtual bool in_trial() const = 0;
  // Returns why the text cannot be edited, as for a trace, or an empty string.
  virtual std::string why_read_only() const = 0;
  // Call it before the user's command. Returns true if the command must go to insert(), and false
  // if it goes to the session. Errors: the text has an error, or has not run yet.
  virtual Result<bool> prepare_for(const scenario::Statement& statement) = 0;
  // Inserts the lines at the position.
  virtual Status insert(const std::vector<std::string>& lines) = 0;
};

}  // namespace ui
