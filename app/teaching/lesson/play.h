// Plays the blocks of a lesson on a session.
#pragma once

#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/step_play.h"

namespace lesson {

// Starts the cluster that the lesson's header describes. If there are `images`, they stand for the
// lesson's folder of databases. Errors name the lesson's file.
Result<session::Session> boot(const Lesson& lesson, const session::DiskImages& images = {});
// Plays the whole lesson with its model answers.
Result<session::Session> play_own_run(const Lesson& lesson);

// Runs the commands until one fails. The error begins with that command's file and line.
Status play(session::Session& session, const Commands& commands);
// Runs a statement that the learner typed. A `tick` stops early when the goal holds.
Status execute_up_to(session::Session& session, const scenario::Statement& statement,
                     const Goal& goal);
// Lets time pass until the goal holds. Fails if that takes longer than kGoalPatience. The error
// gives the goal's line. A deed (deed.h) needs no time, because the model answer has done it.
Status reach(session::Session& session, const Goal& goal);

// check_run() plays the whole lesson with its model answers. Failed commands, unreached goals and
// wrongly marked options are errors, with file and line. An answer that is already on the screen is
// an error if the lesson has a `cover` block. Otherwise it is only a note, because the author may
// not know about such blocks.
struct Checked {
  std::vector<std::string> errors;
  std::vector<std::string> notes;  // warnings
};
Checked check_run(const Lesson& lesson);

}  // namespace lesson
