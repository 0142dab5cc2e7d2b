// Story: the mode in which a teacher turns a run into a lesson.
#include <memory>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/common/undoing.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_requests.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/support/files/text_file.h"

namespace ui {

namespace {

Storytelling& edits_of_story(Common& app) { return app.part<Storytelling>(); }

Piece lesson_button(PanelContext& c, in_story::MakeLesson wish, bool enabled) {
  if (!c.part<Storytelling>().can_make_lesson()) return piece::none();
  return piece::button("story.of_this",
                       {.label = tr("Make a lesson of this"),
                        .enabled = enabled,
                        .tip = {tr("Draft slides that show how this has come about")}},
                       c.sends(InStory{std::move(wish)}));
}

class StoryFeature final : public Feature {
 public:
  explicit StoryFeature(Common& app)
      : state_(app.state()),
        story_(app.session(), state_, app.playback(), app.files(), app.part<Guide>()) {
    app.offer(story_, buttons_);
  }

  void work(Phase phase, double seconds) override {
    if (phase == Phase::kBeforeTime) {
      story_.follow(seconds);
      story_.work();
    }
    if (phase == Phase::kAfterKeys) story_.follow(0);
  }

  bool moving() override { return story_.plays() || story_.has_typed() || story_.busy(); }

  void wish(const explain::ChecksView& /*checks*/, LayoutWishes& wishes) override {
    if (state_.shown.has(Show::kTrial)) wishes.banner = true;
  }

  bool draw(Place place, PanelContext& c) override {
    if (place == Place::kBanner && state_.shown.has(Show::kTrial)) draw_trial_bar(c);
    if (place != Place::kEditor || !is_shown()) return false;
    draw_story(c);
    return true;
  }

  bool take_keys(const KeyboardUse& use) override {
    return use.for_mode && is_shown() && story_.take_keys();
  }

  // In Story's fields, Ctrl+B makes words bold.
  bool keeps_key(int code, bool control) override {
    return code == 'B' && control && is_shown() && ImGui::GetIO().WantTextInput;
  }

  void adapt(Action action, OnWindow& effect) override {
    if (is_shown()) undo_in<edits_of_story>(action, effect);
    if (effect.use == Use::kSharing && story_.start() != nullptr)
      effect.why_off = [](Common& /*app*/) { return tr("Draft the slides first"); };
  }

  // In Story, a lesson opens for editing. It does not replace the run.
  std::optional<Status> open(const Opening& opening) override {
    const std::string& path = opening.path;
    if (!opening.by_hand || !is_shown() || !files::names_lesson(path) || files::is_stream(path) ||
        Puzzling::takes(path))
      return std::nullopt;
    story_.file().leave([this, path] { return naming_wrong_kind(path, story_.open(path)); });
    return ok();
  }

  Work* shown_work() override {
    const bool tells = is_shown() && story_.start() == nullptr;
    return tells || state_.shown.has(Show::kTrial) ? &story_.file() : nullptr;
  }

 private:
  bool is_shown() const { return state_.shown.has(Show::kStory); }

  UiState& state_;
  Storytelling story_;
  LessonButtons buttons_{[](PanelContext& c, const why::Question& question, bool enabled) {
                           return lesson_button(c, {.question = question}, enabled);
                         },
                         [](PanelContext& c, std::uint64_t event) {
                           return lesson_button(c, {.event = event}, true);
                         }};
};

}  // namespace

extern const FeatureInfo kStoryFeature{story_actions, {}, make_feature<StoryFeature>};

}  // namespace ui
