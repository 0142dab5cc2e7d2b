#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/own_core/core_checks.h"
#include "app/front_ends/window/features/step/editor/script.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/widgets/text_field.h"

namespace ui {

namespace {

void draw_lesson_place(PanelContext& c) {
  if (c.state.shown.has(Show::kLessonList)) return draw_lesson_list(c);
  if (c.state.shown.has(Show::kPuzzleList)) return draw_puzzle_list(c);
  if (c.puzzle != nullptr) return draw_puzzle(c, *c.puzzle);
  draw_lesson(c, *c.lesson);
}

}  // namespace

void draw_window(PanelContext& c) {
  if (c.state.shown.has(Show::kDemo) || c.layout.notes) {
    c.layout.notes ? draw_lecturer_screen(c) : draw_demo(c);
    draw_context_menu(c);
    draw_dialogs(c);
    return;
  }
  draw_header(c);
  if (c.state.shown.hides_run()) {
    c.state.shown.has(Show::kStory) ? draw_story(c) : draw_set_up(c);
    draw_dialogs(c);
    return;
  }
  if (const std::string* title = c.setting_up->proof_title()) draw_proof_bar(c, *title);
  if (c.state.shown.has(Show::kTrial)) draw_trial_bar(c);
  if (c.state.shown.has(Show::kCheck) && c.layout.banner.h > 0) draw_check_bar(c);
  // If the editor went out of sight during typing, the next letters would be shortcuts.
  if (c.layout.tabbed && editor_has_keys(c.gui)) c.state.step.tab = StepTab::kScenario;
  if (c.layout.has_script) draw_step_side(c);
  if (c.layout.has_faults) draw_faults_pane(c);
  if (c.compare != nullptr) {
    draw_comparison(c);
  } else {
    if (c.layout.has_lesson) draw_lesson_place(c);
    if (c.layout.has_lesson_bar) draw_lesson_bar(c);
    if (c.layout.stage.h > 1) draw_stage(c);
    if (c.layout.has_caption) draw_caption(c);
    if (c.layout.has_logs) draw_logs(c, c.layout.logs);
    if (c.layout.source.h > 0) draw_step_source(c, c.layout.source);
    if (c.layout.has_pane) draw_right_pane(c);
  }
  draw_time(c);
  draw_splitters(c);
  draw_panel_focus(c);
  draw_context_menu(c);
  draw_dialogs(c);
  draw_tour(c);
}

}  // namespace ui
