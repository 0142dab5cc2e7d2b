// Draws the checks of the user's own core in Step: their list, and the one that is open.
#pragma once

#include <string>

#include "app/addons/own_raft/core_check/suite.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/verdict.h"
#include "app/front_ends/window/features/watch/pages/pane.h"

namespace ui {

// True if the shown run has an own core, and this window can start programs.
bool has_core_checks(const PanelContext& c);
// A few words for the head of the fold, such as "2 failed · 12 of 45 done".
std::string core_checks_summary(const PanelContext& c);
// The list scrolls below its progress and its button.
void draw_core_checks(PanelContext& c, scene::Box box);

void draw_checks_fold(PanelContext& c, ScriptPane& pane, scene::Box& rest);

// REQUIRES for these two: a check is open.
ShownVerdict verdict_of_open_check(const PanelContext& c);
void draw_check_result(PanelContext& c, Column& page);
// Both logs, the message and the answer. It draws nothing unless a small case has failed.
void draw_small_case(Column& page, const core_check::Row& row);
// The page "Your program".
void draw_program(PanelContext& c, Column& page);
// Outside of Step, this bar leads back to the user's run.
void draw_check_bar(PanelContext& c);

}  // namespace ui
