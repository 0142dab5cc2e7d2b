// The welcome screen, the course, and the tour of the window.
#include <algorithm>
#include <memory>
#include <utility>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/welcome/actions.h"
#include "app/front_ends/window/features/welcome/drawings/course.h"
#include "app/front_ends/window/features/welcome/tour.h"
#include "app/front_ends/window/features/welcome/welcome.h"

namespace ui {

namespace {

// During the tour, the keys can only go to the next step, go to the previous step, or end the tour.
void tour_keys(UiState& state, const Gui& gui) {
  const auto any = [](std::initializer_list<int> codes) {
    return std::any_of(codes.begin(), codes.end(),
                       [](int code) { return key_pressed(code, false); });
  };
  const std::size_t step = *state.tour;
  // A focused button handles Enter itself.
  if (gui.press) return;
  if (any({key::kEscape})) {
    state.tour.reset();
  } else if (any({key::kEnter, key::kRight, key::kSpace, key::kPageDown})) {
    state.tour = step + 1;
    if (*state.tour >= tour_steps()) state.tour.reset();
  } else if (any({key::kLeft, key::kBackspace, key::kPageUp}) && step > 0) {
    state.tour = step - 1;
  }
}

bool is_choice(const std::string& widget) {
  return widget.starts_with("welcome.") || widget.starts_with("course.");
}

// The arrows move the focus, and Enter or Space chooses. At first they start from the first card.
void welcome_keys(Gui& gui) {
  const std::vector<std::string>& order = gui.order_before;
  const auto is_own = [](const std::string& name) { return is_choice(name); };
  // In the first frame, and after a dialog, the order is still that of other widgets.
  const auto first = std::find_if(order.begin(), order.end(), is_own);
  if (first == order.end()) return;
  auto at = std::find(first, order.end(), gui.focus);
  if (at == order.end()) at = first;
  if (key_pressed(key::kDown) || key_pressed(key::kRight)) {
    if (at + 1 != order.end()) ++at;
  } else if (key_pressed(key::kUp) || key_pressed(key::kLeft)) {
    if (at != first) --at;
  } else if (key_pressed(key::kEnter, false) || key_pressed(key::kSpace, false)) {
    gui.press = true;
  } else {
    return;
  }
  gui.focus = *at;
}

class WelcomeFeature final : public Feature {
 public:
  explicit WelcomeFeature(Common& app)
      : app_(app), state_(app.state()), editor_(app.part<LectureEditor>()), welcome_(app) {
    app.offer(welcome_);
    editor_.lectures_wanted.listen([this] { welcome_.open_lectures(); });
  }

  bool draw(Place place, PanelContext& c) override {
    if (place == Place::kAboveDialogs) draw_tour(c);
    if (place != Place::kWelcome || editor_.is_shown() || (!state_.welcome_open && !shows_course()))
      return false;
    state_.welcome_open ? draw_welcome(c, welcome_.page()) : draw_course(c, course_);
    return true;
  }

  bool take_keys(const KeyboardUse& /*use*/) override {
    Gui& gui = app_.gui();
    if (state_.tour) {
      tour_keys(state_, gui);
      return true;
    }
    if (!state_.welcome_open && !shows_course()) return false;
    if (!ImGui::GetIO().WantTextInput && state_.dialog.open == Dialog::kNone && !gui.menu_open)
      editor_.is_shown() ? editor_.take_keys() : welcome_keys(gui);
    return false;
  }

  void work(Phase phase, double /*seconds*/) override {
    if (phase != Phase::kAfterTime) return;
    if (!shows_course()) course_ = {};
    const std::string_view own = state_.welcome_open ? "welcome."
                                 : shows_course()    ? "course."
                                                     : "-";
    if (is_choice(app_.gui().focus) && !app_.gui().focus.starts_with(own)) app_.clear_focus();
  }

  bool escape(Depth depth) override {
    if (depth == Depth::kGesture) return std::exchange(state_.tour, std::nullopt).has_value();
    if (depth != Depth::kWelcome || (!state_.welcome_open && !shows_course())) return false;
    if (state_.welcome_open) {
      welcome_.go_back();
    } else if (std::exchange(course_.question, "").empty()) {
      state_.shown.close(Show::kCourse);
    }
    return true;
  }

 private:
  bool shows_course() const { return state_.shown.has(Show::kCourse); }

  Common& app_;
  UiState& state_;
  LectureEditor& editor_;
  Welcome welcome_;
  CourseView course_;
};

}  // namespace

extern const FeatureInfo kWelcomeFeature{welcome_actions, {}, make_feature<WelcomeFeature>};

}  // namespace ui
