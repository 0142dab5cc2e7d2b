// The card of a lesson's task: its goal, how it stands, and its buttons.
#pragma once

#include <vector>

#include "app/front_ends/window/common/panels.h"
#include "app/teaching/lesson/task.h"

namespace ui {

// REQUIRES: the shown step's task has begun.
void add_task_card(PanelContext& c, Column& column, const LessonRun& run);

// The buttons that the student can see now. There are none while time runs, or once the task is
// done.
std::vector<lesson::Offer> open_offers(const LessonRun& run);
// True if the student has to find the commands, and so gets the console and the nodes' menus.
bool asks_for_own_commands(const LessonRun& run);

}  // namespace ui
