// Lessons and puzzles, and the learner's progress.
#include <memory>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/dialogs.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/support/files/text_file.h"

namespace ui {

namespace {

void draw_lesson_place(PanelContext& c) {
  if (c.state.shown.has(Show::kLessonList)) return draw_lesson_list(c);
  if (c.state.shown.has(Show::kPuzzleList)) return draw_puzzle_list(c);
  if (c.puzzle != nullptr) return draw_puzzle(c, *c.puzzle);
  draw_lesson(c, *c.lesson);
}

class LessonsFeature final : public Feature {
 public:
  explicit LessonsFeature(Common& app)
      : app_(app),
        state_(app.state()),
        guide_(app.session(), state_, app.playback(), app.files(), app.look()),
        puzzling_(app.session(), state_, app.playback(), app.files(), app.look()),
        learning_(state_, guide_, puzzling_) {
    app.offer(guide_, puzzling_, learning_);
  }

  void work(Phase phase, double /*seconds*/) override {
    if (phase == Phase::kNewLanguage) guide_.speak();
    if (phase != Phase::kAfterTime) return;
    if (!state_.shown.has(Show::kGame)) guide_.follow();
    puzzling_.follow();
    learning_.follow();
  }

  bool moving() override { return guide_.busy(); }
  bool watches_files() override { return guide_.lesson() != nullptr; }
  bool look_at_files() override { return guide_.reload(); }

  void wish(const explain::ChecksView& /*checks*/, LayoutWishes& wishes) override {
    const bool list = state_.shown.has_list(), puzzle = puzzling_.puzzle() != nullptr;
    wishes.lesson = lesson_of_learner(app_.playback()) != nullptr || puzzle || list;
    wishes.asks_again = learning_.round() != nullptr && !list && !wishes.compare;
    if (list && guide_.shares_pane()) wishes.pane = false;
    if (puzzle) wishes.quick = false;
  }

  bool draw(Place place, PanelContext& c) override {
    if (place == Place::kStrips && c.layout.asked_again.h > 0)
      draw_asked_again(c, c.layout.asked_again);
    if (place == Place::kLesson && c.compare == nullptr) {
      if (c.layout.has_lesson) draw_lesson_place(c);
      if (c.layout.has_lesson_bar) draw_lesson_bar(c);
    }
    if (place == Place::kBorders) draw_panel_focus(c);
    return false;
  }

  bool keeps_key(int code, bool /*control*/) override {
    return slider_takes(app_.gui().focus, code);
  }

  bool escape(Depth depth) override {
    if (depth != Depth::kView || !state_.shown.has_list()) return false;
    app_.perform(state_.shown.has(Show::kLessonList) ? action::kLessons : action::kPuzzles);
    return true;
  }

  // A move of a puzzle consists of several commands.
  void adapt(Action action, OnWindow& effect) override {
    if (action == action::kUndo && puzzling_.puzzle() != nullptr)
      effect.act = [](Common& app) { app.part<Puzzling>().step_back(); };
  }

  std::optional<Status> open(const Opening& opening) override {
    if (opening.by_hand || !files::names_lesson(opening.path)) return std::nullopt;
    return Puzzling::takes(opening.path) ? puzzling_.open(opening.path) : guide_.open(opening.path);
  }

  bool write(Writing what, const std::string& path) override {
    if (what != Writing::kAnswers) return false;
    DialogState& dialog = state_.dialog;
    dialog.open = Dialog::kHandIn;
    dialog.overwrite = path;  // the Save dialog has asked already
    carry_out(HandIn{path, dialog.name}, app_);
    return true;
  }

 private:
  Common& app_;
  UiState& state_;
  Guide guide_;
  Puzzling puzzling_;
  Learning learning_;
};

constexpr DialogInfo kLessonsDialogs[] = {
    {Dialog::kHandIn, tr_later("Hand in"), DialogWidth::kNarrow, draw_hand_in},
};

}  // namespace

extern const FeatureInfo kLessonsFeature{lessons_actions, kLessonsDialogs,
                                         make_feature<LessonsFeature>};

}  // namespace ui
