// Searches for a short run in which the missing thing of an answer happens. It tries copies of the
// cluster: it waits, or repairs what is broken. If neither is enough, it steers elections.
#pragma once

#include <optional>
#include <vector>

#include "app/explaining/why/answer.h"

namespace why {

struct WayOn {
  // True if there is such a run, and false if none can exist. Empty if the search gave up, or if
  // the answer has no goal.
  std::optional<bool> can_happen;
  // The statements that lead from the moment of the question to the goal. None if it is reached.
  std::vector<scenario::Statement> steps;
  words::Phrase text;  // what the run has to do, and what then happens; may be empty
};

// `answer` is about the current moment of the session. If `progress` cancels, the search gives up.
// With an own core it starts further processes, if the user has given their command.
WayOn find_way_on(const session::Session& session, const Answer& answer,
                  const session::Progress& progress = {});
// The same for an answer about a trace, which allows no search.
WayOn way_on_in_trace(const Answer& answer);

// Plays the way as a new branch. Errors: those of Session::fork() and Session::execute().
Status play(session::Session& session, const WayOn& way);

}  // namespace why
