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
    if (phase == Phase::kNewLanguage) {
      guide_.speak();
      puzzling_.speak();
    }
    if (phase != Phase::kAfterTime) return;
    if (!state_.shown.has(Show::kGame)) guide_.follow();
    puzzling_.follow();
    learning_.follow();
  }

  bool moving() override {
    return shows_screen_ && !state_.shown.has(Show::kCourse) && guide_.picture().moving();
  }
  bool watches_files() override { return guide_.lesson() != nullptr; }
  bool look_at_files() override { return guide_.reload(); }

  void wish(const explain::ChecksView& /*checks*/, LayoutWishes& wishes) override {
    const bool puzzle = puzzling_.puzzle() != nullptr;
    const LessonRun* lesson = lesson_of_learner(app_.playback());
    const bool is_guided = (lesson != nullptr || puzzle) && !state_.shown.hides_run();
    wishes.lesson_bar = is_guided && (state_.shown.has(Show::kAllTools) || wishes.compare);
    wishes.guide = shows_screen_ = is_guided && !wishes.lesson_bar;
    wishes.asks_again = learning_.round() != nullptr && wishes.guide;
    if (puzzle) wishes.quick = false;
    if (!wishes.guide) return;
    wishes.pane = lesson != nullptr && lesson->focused_page().has_value();
    wishes.tape =
        lesson != nullptr && (lesson->focuses_on("tape") || lesson->focuses_on("console"));
    wishes.console = state_.console.is_typed_in();
  }

  bool draw(Place place, PanelContext& c) override {
    if (place == Place::kStrips && c.layout.asked_again.h > 0)
      draw_asked_again(c, c.layout.asked_again);
    if (place == Place::kStrips && c.layout.has_lesson_bar) draw_lesson_bar(c);
    if (place != Place::kClassScreen || !c.layout.guide) return false;
    draw_guide_screen(c);
    return true;
  }

  bool keeps_key(int code, bool /*control*/) override {
    return slider_takes(app_.gui().focus, code);
  }

  bool escape(Depth depth) override {
    if (depth == Depth::kGesture && shows_screen_ && guide_.picture().has_opened()) {
      guide_.picture().open({});
      return true;
    }
    return false;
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
  bool shows_screen_ = false;
};

constexpr DialogInfo kLessonsDialogs[] = {
    {Dialog::kHandIn, tr_later("Hand in"), DialogWidth::kNarrow, draw_hand_in},
};

}  // namespace

extern const FeatureInfo kLessonsFeature{lessons_actions, kLessonsDialogs,
                                         make_feature<LessonsFeature>};

}  // namespace ui
