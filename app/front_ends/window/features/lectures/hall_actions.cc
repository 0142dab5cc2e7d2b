#include "app/front_ends/window/features/lectures/hall_actions.h"

#include <algorithm>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/text_field.h"

namespace ui {
namespace {

bool class_has_picture(const UiState& state) {
  return state.presenter.wall || state.shown.has(Show::kDemo);
}

// In demo mode without a lecture, no key would bring the picture back.
bool can_be_black(App& app) {
  return class_has_picture(app.state()) && (in_lecture(app) || !app.state().shown.has(Show::kDemo));
}

bool is_on_script(App& app) {
  const presenting::Lecture* const lecture = app.lecture().now();
  return lecture != nullptr && app.audience().sees_lecture() && !lecture->improvises();
}

std::string full_screen_hint() { return tr("F11 ends full screen"); }

}  // namespace

bool in_lecture(App& app) {
  return app.state().shown.has(Show::kNotes) ||
         (has_audience(app.state()) && app.lecture().now() != nullptr);
}

bool listens_to_remote(App& app) {
  return in_lecture(app) && app.playback().comparison() == nullptr;
}

bool take_remote_key(App& app) {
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
  if (pressed(key::kPeriod, !typing)) app.perform(Action::kBlack);
  if (!ahead && !back) return taken;
  state.presenter.pointing.seconds = 0;
  // The class would miss a press behind a black screen, so the key only brings the picture back.
  if (state.presenter.black) {
    state.presenter.black = false;
  } else {
    app.perform(ahead ? Action::kNextBookmark : Action::kPreviousBookmark);
  }
  return true;
}

bool ignores_tab(App& app) {
  const ImGuiIO& io = ImGui::GetIO();
  const UiState& state = app.state();
  const bool in_form = io.WantTextInput || state.dialog.open != Dialog::kNone ||
                       app.gui().menu_open || state.welcome_open || state.shown.has_list();
  return listens_to_remote(app) && class_has_picture(state) && !in_form && !io.KeyShift &&
         app.gui().focus.empty();
}

void toggle_black(App& app) {
  UiState::Presenter& presenter = app.state().presenter;
  presenter.black = !presenter.black;
  presenter.frozen = false;  // a frozen window would not turn black
}

std::string why_no_black(App& app) {
  if (can_be_black(app)) return "";
  return in_lecture(app) ? tr("The class has no picture yet. F5 shows it")
                         : tr("No lecture is open");
}

void start_showing(App& app) {
  UiState& state = app.state();
  UiState::Presenter& presenter = state.presenter;
  presenter.black = false;
  if (state.shown.has(Show::kDemo)) return;
  if (presenter.wall && presenter.projector != Projector::kShared) return;
  app.perform(presenter.projector == Projector::kSeparate ? Action::kSecondWindow : Action::kDemo);
}

std::string why_no_swap(App& app) {
  const UiState::Presenter& presenter = app.state().presenter;
  return presenter.wall && presenter.projector == Projector::kSeparate
             ? ""
             : tr("The class's window is not on a second screen");
}

void hint_at_full_screen(App& app) {
  constexpr double kStays = 4;
  if (!in_lecture(app)) return;
  app.state().notice = full_screen_hint();
  app.state().presenter.hint = kStays;
}

void pass_hall_time(App& app, double seconds) {
  UiState& state = app.state();
  UiState::Presenter& presenter = state.presenter;
  presenter.pointing.seconds = std::max(0.0, presenter.pointing.seconds - seconds);
  if (presenter.black && !can_be_black(app)) presenter.black = false;
  if (!presenter.wall) presenter.frozen = false;
  if (presenter.hint <= 0) return;
  presenter.hint = state.shown.has(Show::kDemo) ? presenter.hint - seconds : 0;
  if (presenter.hint <= 0 && state.notice == full_screen_hint()) state.notice.clear();
}

}  // namespace ui
