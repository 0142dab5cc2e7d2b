// "Look inside" at the end of a lesson's page: one event, with the rules that its node has checked.
#pragma once

#include <string>

#include "app/explaining/step/account.h"
#include "app/front_ends/pages/page.h"
#include "app/teaching/lesson/lesson.h"

namespace pages {

// Returns "" if the lesson has no way in. Errors: those of presenting::look_inside().
Result<std::string> inside_html(const lesson::Lesson& lesson, const Site& site);

// The event, its input, and each node's rules and changes.
std::string account_html(const step::Account& account);

}  // namespace pages
