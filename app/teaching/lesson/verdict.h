// Lets the run decide which options of a question are right. The answer key counts only for options
// without a condition.
#pragma once

#include <string>

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

// False if only the author says which option is right, because no right option has a condition.
bool is_checked(const Predict& predict);

// Sets Choice::right of each option that has a condition, from the session's present state.
// REQUIRES: `predict` belongs to `lesson`.
void judge(Lesson& lesson, const Predict& predict, session::Session& session);

// Copies the verdicts to a translation. REQUIRES: differences() finds none between the two.
void copy_verdicts(const Lesson& from, Lesson& to);

// Returns a remark that names the options in which the answer key contradicts the run. It is empty
// if they agree, or if the question has not been judged.
std::string contradiction(const Predict& predict);

// True if the option is wrong, and another one is right. REQUIRES: the question has been judged.
bool allows_another_try(const Predict& question, std::size_t choice);

}  // namespace lesson
