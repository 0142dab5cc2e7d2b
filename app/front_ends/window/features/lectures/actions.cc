#include "app/front_ends/window/features/lectures/actions.h"

#include <array>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/state/file_dialog.h"

namespace ui {

namespace {

// Page Up and Page Down turn the page of whatever is open, because a remote has only these keys.
void previous_bookmark(Common& app) {
  if (app.part<Phones>().put_away()) return;
  if (app.part<Puzzling>().puzzle() != nullptr) return app.part<Puzzling>().step_back();
  if (app.part<Lecture>().turn(false)) return;
  if (app.part<Guide>().lesson() != nullptr) return app.part<Guide>().back();
  app.playback().go_to_previous(app.part<Lecture>().landmark(), tr_later("No earlier moment"));
}

void next_bookmark(Common& app) {
  if (app.part<Phones>().put_away() || app.part<SettingUp>().go_on()) return;
  if (app.part<Puzzling>().puzzle() != nullptr) return app.part<Puzzling>().turn_page();
  if (app.part<Lecture>().turn(true)) return;
  if (app.part<Guide>().lesson() != nullptr) return app.part<Guide>().next();
  // A presentation clicker has only two keys, so its forward key plays and pauses when there is no
  // later moment to jump to.
  if (has_audience(app.state()) && !app.playback().has_next(app.part<Lecture>().landmark())) {
    app.state().playing = !app.state().playing;
    return;
  }
  app.playback().walk_to_next(app.part<Lecture>().landmark(),
                              tr_later("Nothing later yet. Press Space to run"));
}

void toggle_demo(Common& app) {
  UiState& state = app.state();
  state.welcome_open = false;
  if (state.shown.has(Show::kDemo)) return state.shown.close(Show::kDemo);
  state.shown.open(Show::kDemo);
  if (state.stage_view == StageView::kBoth) state.stage_view = StageView::kRing;
}

void toggle_notes(Common& app) {
  UiState& state = app.state();
  state.welcome_open = false;
  // In demo mode the notes are out of sight, so the key brings them back.
  if (state.shown.has(Show::kNotes) && !state.shown.has(Show::kDemo))
    return state.shown.close(Show::kNotes);
  state.shown.open(Show::kNotes);
}

void toggle_second_window(Common& app) {
  UiState& state = app.state();
  state.presenter.wall = !state.presenter.wall;
  state.own<HallState>().frozen = state.own<HallState>().black = false;
  if (!state.presenter.wall) return;
  state.shown.open(Show::kNotes);
  state.welcome_open = false;
}

void end_detour(Common& app) {
  app.part<Phones>().put_away();
  app.part<Lecture>().end_detour();
}

void resume_lecture(Common& app) {
  app.part<Phones>().put_away();
  app.part<Lecture>().resume();
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kLecturesActions = std::to_array<ActionInfo>({
    {action::kPreviousBookmark, Menu::kGoTo, 330, tr_later("Previous moment"), "Page Up", key::kPageUp, false, tr_later("To the previous moment: a leader, a cut, a crash, a bookmark"), "",
     OnWindow{.act = previous_bookmark, .use = Use::kRun}, kAfterLine},
    {action::kNextBookmark, Menu::kGoTo, 340, tr_later("Next moment"), "Page Down", key::kPageDown, false, tr_later("To the next moment: a leader, a cut, a crash, a bookmark"), "",
     OnWindow{.act = next_bookmark, .use = Use::kPageDown}},
    {action::kDemo, Menu::kView, 1190, tr_later("Class picture"), "F11", key::kF11, false, tr_later("The picture for a class, on the whole screen"), tr_later("Page Up and Page Down go from bookmark to bookmark. To end it, move the mouse to the top edge."),
     OnWindow{.act = toggle_demo, .on = [](const UiState& state) { return state.shown.has(Show::kDemo); }, .opens = Show::kDemo}, kAfterLine},
    {action::kDemoParts, Menu::kNone, 1200, tr_later("Ring, logs and tape"), "", 0, false, tr_later("Show them on the whole screen, instead of the class picture"), "",
     OnWindow{.act = [](Common& app) { app.state().own<DemoState>().parts = !app.state().own<DemoState>().parts; }, .why_off = [](Common& app) { return app.part<Lecture>().now() == nullptr ? "" : tr("A lesson or a lecture has only the class picture"); }, .on = [](const UiState& state) { return state.own<DemoState>().parts; }, .use = Use::kRun}},
    {action::kNotes, Menu::kView, 1210, tr_later("Lecturer's notes"), "F9", key::kF9, false, tr_later("What to say, the time, what comes next"), tr_later("They come from the lesson."),
     OnWindow{.act = toggle_notes, .on = [](const UiState& state) { return state.shown.has(Show::kNotes); }, .opens = Show::kNotes}},
    {action::kSecondWindow, Menu::kView, 1220, tr_later("Window for the class"), "", 0, false, tr_later("A second window with the picture alone; the notes stay here"), tr_later("On the second screen, if there is one."),
     OnWindow{.act = toggle_second_window, .why_off = why_not_in_browser, .on = [](const UiState& state) { return state.presenter.wall; }}},
    {action::kStartShowing, Menu::kNone, 1230, tr_later("Show it to the class"), "F5", key::kF5, false, tr_later("On the projector if there is one, or else on this screen"), "",
     OnWindow{.act = start_showing, .why_off = [](Common& app) { return in_lecture(app) ? "" : tr("No lecture is open"); }}, false, KeyScope::kRemote},
    {action::kBlack, Menu::kNone, 1240, tr_later("Black screen"), "B", 'B', false, tr_later("Hide the picture from the class, or bring it back"), "",
     OnWindow{.act = toggle_black, .why_off = why_no_black, .on = [](const UiState& state) { return state.own<HallState>().black; }}, false, KeyScope::kRemote},
    {action::kSwapScreens, Menu::kNone, 1250, tr_later("Swap screens"), "", 0, false, tr_later("Your notes and the class's window change places"), "",
     OnWindow{.act = [](Common& app) { app.state().own<HallState>().swap = true; }, .why_off = why_no_swap}},
    {action::kSceneStart, Menu::kNone, 1260, tr_later("This step, from its start"), "Home", key::kHome, false, tr_later("With notes: back to the start of this step or scene"), tr_later("What you did is kept as a branch."),
     OnWindow{.act = [](Common& app) { app.part<Lecture>().scene_from_start(); }, .use = Use::kRun}, false, KeyScope::kLecture},
    {action::kLessonStart, Menu::kNone, 1270, tr_later("This scene, from its start"), "Ctrl+Home", key::kHome, true, tr_later("With notes: back to the first step of the lesson"), tr_later("What you did is kept as a branch."),
     OnWindow{.act = [](Common& app) { app.part<Lecture>().lesson_from_start(); }, .use = Use::kRun}, false, KeyScope::kLecture},
    {action::kHealthy, Menu::kNone, 1280, tr_later("A healthy cluster with its first leader"), "", 0, false, tr_later("Back to the first leader of this run"), "",
     OnWindow{.act = [](Common& app) { app.part<Lecture>().healthy_cluster(); }, .use = Use::kRun}},
    {action::kRestartClock, Menu::kNone, 1290, tr_later("Start the clock again"), "", 0, false, tr_later("Start the clock again"), "",
     OnWindow{.act = [](Common& app) { app.part<Lecture>().start_clock(); }}},
    {action::kEndDetour, Menu::kNone, 1292, tr_later("Back to the lecture"), "", 0, false, tr_later("End the detour, and return to the slide that you left"), "",
     OnWindow{.act = end_detour, .why_off = [](Common& app) { return app.part<Lecture>().waiting() != nullptr ? "" : tr("You are not on a detour"); }}},
    {action::kResumeLecture, Menu::kNone, 1294, tr_later("Go on where you stopped"), "", 0, false, tr_later("Return to the slide and the time at which this lecture was closed"), "",
     OnWindow{.act = resume_lecture, .why_off = [](Common& app) { return app.part<Lecture>().offered_stop() ? "" : tr("There is no earlier place to go on from"); }}},
    {action::kEndLecture, Menu::kLesson, 1570, tr_later("End the lecture"), "", 0, false, tr_later("Close the lecture and the notes. The run stays"), "",
     OnWindow{.act = [](Common& app) { app.part<Lecture>().end(); }, .why_off = [](Common& app) { return app.state().shown.has(Show::kNotes) ? "" : app.state().shown.why_missing(Show::kLecture); }}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> lectures_actions() { return kLecturesActions; }

}  // namespace ui
