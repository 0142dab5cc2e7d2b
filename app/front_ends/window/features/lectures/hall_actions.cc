#include "app/front_ends/window/features/lectures/hall_actions.h"

#include <algorithm>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/text_field.h"

namespace ui {
namespace {

// In demo mode without a lecture, no key would bring the picture back.
bool can_be_black(Common& app) {
  return class_has_picture(app.state()) && (in_lecture(app) || !app.state().shown.has(Show::kDemo));
}

bool is_on_script(Common& app) {
  const presenting::Lecture* const lecture = app.part<Lecture>().now();
  return lecture != nullptr && app.part<Audience>().sees_lecture() && !lecture->improvises();
}

}  // namespace

bool in_lecture(Common& app) {
  return app.state().shown.has(Show::kNotes) ||
         (has_audience(app.state()) && app.part<Lecture>().now() != nullptr);
}

bool listens_to_remote(Common& app) {
  return in_lecture(app) && app.playback().comparison() == nullptr;
}

bool take_remote_key(Common& app) {
  const ImGuiIO& io = ImGui::GetIO();
  if (!listens_to_remote(app) || io.KeyCtrl || editor_has_keys(app.gui())) return false;
  UiState& state = app.state();
  const bool typing = io.WantTextInput;
  const bool sideways = !typing || (state.console.active && state.console.text.empty());
  const bool scripted = !typing && is_on_script(app);
  // A key that is held turns one page. Its repeats are taken too, or they would step the run.
  bool taken = false;
  const auto pressed = [&taken](int code, bool counts) {
    taken = taken || (counts && key_pressed(code));
    return counts && key_pressed(code, false);
  };
  const bool ahead = pressed(key::kPageDown, true) || pressed(key::kRight, sideways) ||
                     pressed(key::kDown, !typing) || pressed(key::kSpace, scripted) ||
                     pressed(key::kEnter, scripted && app.gui().focus.empty());
  const bool back =
      pressed(key::kPageUp, true) || pressed(key::kLeft, sideways) || pressed(key::kUp, !typing);
  if (pressed(key::kPeriod, !typing)) app.perform(action::kBlack);
  if (!ahead && !back) return taken;
  state.own<HallState>().pointing.seconds = 0;
  // The class would miss a press behind a black screen, so the key only brings the picture back.
  if (state.own<HallState>().black) {
    state.own<HallState>().black = false;
  } else {
    app.perform(ahead ? action::kNextBookmark : action::kPreviousBookmark);
  }
  return true;
}

void toggle_black(Common& app) {
  auto& hall = app.state().own<HallState>();
  hall.black = !hall.black;
  hall.frozen = false;  // a frozen window would not turn black
}

std::string why_no_black(Common& app) {
  if (can_be_black(app)) return "";
  return in_lecture(app) ? tr("The class has no picture yet. F5 shows it")
                         : tr("No lecture is open");
}

void start_showing(Common& app) {
  UiState& state = app.state();
  auto& hall = state.own<HallState>();
  hall.black = false;
  if (state.shown.has(Show::kDemo)) return;
  if (state.presenter.wall && hall.projector != Projector::kShared) return;
  app.perform(hall.projector == Projector::kSeparate ? action::kSecondWindow : action::kDemo);
}

std::string why_no_swap(Common& app) {
  const auto& hall = app.state().own<HallState>();
  return app.state().presenter.wall && hall.projector == Projector::kSeparate
             ? ""
             : tr("The class's window is not on a second screen");
}

bool offers_detours(Common& app) {
  const UiState& state = app.state();
  const Shown& shown = state.shown;
  return (shown.has(Show::kNotes) || shown.has(Show::kDemo)) && !state.welcome_open &&
         !shown.hides_run() && !shown.has(Show::kCourse) && !shown.has(Show::kComparison) &&
         !shown.has(Show::kProof) && app.part<Lecture>().now() != nullptr;
}

bool shows_untouched_run(Common& app) {
  const UiState& state = app.state();
  const sim::ClusterConfig& config = app.session().cluster().config();
  const bool has_source = !state.file.empty() || !state.opened.empty() || !config.boots.empty() ||
                          !state.kept.folder.empty() || config.program != nullptr;
  return !has_source && !state.shown.has(Show::kLesson) && !state.shown.has(Show::kPuzzle) &&
         !state.shown.has(Show::kLecture) && app.files().set_aside() == nullptr &&
         app.playback().run().session() != nullptr && app.session().branches() == 1 &&
         explain::has_only_settings(app.session());
}

void offer_lectures(Common& app) { app.part<LectureEditor>().lectures_wanted.send(); }

Status start_in_room(Common& app, const std::string& where) {
  RAFT_TRY(app.part<Phones>().open(where));
  if (shows_untouched_run(app)) offer_lectures(app);
  return ok();
}

void toggle_detours(Common& app) {
  DetourList& list = app.state().own<HallState>().detours;
  list = {.open = !list.open, .fresh = true};
}

void pass_hall_time(Common& app, double seconds) {
  UiState& state = app.state();
  auto& hall = state.own<HallState>();
  hall.pointing.seconds = std::max(0.0, hall.pointing.seconds - seconds);
  if (hall.black && !can_be_black(app)) hall.black = false;
  if (!state.presenter.wall) hall.frozen = false;
  if (hall.detours.open && !offers_detours(app)) hall.detours = {};
  hall.hint = state.shown.has(Show::kDemo) ? std::max(0.0, hall.hint - seconds) : 0;
}

}  // namespace ui
