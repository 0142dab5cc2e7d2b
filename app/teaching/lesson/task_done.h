// Decides whether the learner has done the task of a step. Every player asks here.
#pragma once

#include "app/teaching/lesson/walkthrough.h"

namespace lesson {

// True if the walkthrough waits for a goal, and the session's run has reached it.
bool is_task_done(const Walkthrough& walk, session::Session& session);

}  // namespace lesson
