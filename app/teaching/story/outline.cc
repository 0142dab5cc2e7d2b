#include "app/teaching/story/outline.h"

#include <algorithm>
#include <utility>

#include "app/support/characters/line_breaks.h"
#include "app/support/words/tr.h"
#include "app/teaching/story/played.h"

namespace story {
namespace {

// An audience has no mouse, and a scene has no room for code and pictures.
void add_prose(std::vector<std::string>& text, const std::vector<lesson::Block>& blocks) {
  using lesson::BlockKind;
  for (const lesson::Block& block : blocks) {
    if (block.at_desk || block.kind == BlockKind::kPicture || block.text.empty()) continue;
    text.push_back((block.kind == BlockKind::kItem ? block.marker + " " : "") +
                   lesson::plain(block.text));
  }
}

class Outliner {
 public:
  explicit Outliner(const Played& played) : played_(played) {}

  std::vector<Scene> scenes() && {
    for (step_ = 0; step_ < played_.lesson.steps.size(); ++step_) add_step();
    std::move(answers_.begin(), answers_.end(), std::back_inserter(scenes_));
    // A mark that an entry cannot stay could answer a question several scenes ahead.
    bool asks_later = false;
    for (auto scene = scenes_.rbegin(); scene != scenes_.rend(); ++scene) {
      if (asks_later) scene->covers.add({lesson::Coverable::kForecast, {}});
      asks_later = asks_later || scene->kind == SceneKind::kQuestion;
    }
    return std::move(scenes_);
  }

 private:
  const lesson::Step& step() const { return played_.lesson.steps[step_]; }

  void place(Scene& scene, std::size_t part) const {
    scene.at = played_.parts[step_][part];
    scene.covers = lesson::covers_at(played_.lesson, step_, part);
  }

  static bool begins_task(const lesson::Part& part) {
    const auto* commands = std::get_if<lesson::Commands>(&part);
    return commands != nullptr && commands->doing == lesson::Doing::kByHand;
  }

  // True if prose follows the part before any question does.
  bool has_prose_after(std::size_t part) const {
    const std::vector<lesson::Part>& parts = step().parts;
    for (; part < parts.size() && !std::holds_alternative<lesson::Predict>(parts[part]); ++part) {
      if (std::holds_alternative<lesson::Prose>(parts[part])) return true;
    }
    return false;
  }

  void add_step() {
    const std::vector<lesson::Part>& parts = step().parts;
    Scene scene{.step = step_, .title = step().title};
    std::size_t part = 0, prose_end = 0;
    for (; part < parts.size() && !std::holds_alternative<lesson::Predict>(parts[part]); ++part) {
      if (const auto* focus = std::get_if<lesson::Focus>(&parts[part])) scene.focus = *focus;
      if (begins_task(parts[part]) && !scene.text.empty() && has_prose_after(part)) {
        Scene task = scene;
        task.kind = SceneKind::kTask;
        task.title = words::tr("A task");
        place(task, part);
        add_answers(part);
        scenes_.push_back(std::move(task));
        scene.text.clear();
        prose_end = 0;
      }
      const auto* prose = std::get_if<lesson::Prose>(&parts[part]);
      if (prose == nullptr) continue;
      add_prose(scene.text, prose->blocks);
      prose_end = part + 1;
    }
    // What is said to a class may tell the outcome, so it replaces only prose without a question.
    if (!step().wall.empty() && part == parts.size()) {
      scene.text.clear();
      add_prose(scene.text, step().wall);
    }
    place(scene, prose_end > 0 ? prose_end : part);
    focus_ = scene.focus;
    add_answers(prose_end > 0 ? prose_end : part);
    scenes_.push_back(std::move(scene));
    for (; part < parts.size(); ++part) add_part(part);
  }

  void add_part(std::size_t part) {
    const lesson::Part& what = step().parts[part];
    if (const auto* focus = std::get_if<lesson::Focus>(&what)) focus_ = *focus;
    if (const auto* question = std::get_if<lesson::Predict>(&what)) return ask(*question, part);
    add_answers(part + 1);
    const auto* prose = std::get_if<lesson::Prose>(&what);
    if (prose == nullptr) return;
    // Prose between a question and its decision may already tell the outcome.
    Scene& last = answers_.empty() ? scenes_.back() : answers_.back();
    add_prose(last.text, prose->blocks);
    if (answers_.empty()) place(last, part + 1);
    last.focus = focus_;
  }

  void ask(const lesson::Predict& question, std::size_t part) {
    Scene scene{.kind = SceneKind::kQuestion,
                .step = step_,
                .title = lesson::plain(question.question),
                .question = question.index,
                .focus = focus_};
    for (const lesson::Choice& choice : question.choices)
      scene.options.push_back(
          {lesson::plain(choice.text), lesson::plain(choice.comment), choice.right});
    place(scene, part);
    scenes_.push_back(scene);
    scene.kind = SceneKind::kAnswer;
    scene.covers = {};
    const auto judged = played_.judged.find(question.index);
    if (judged != played_.judged.end()) scene.at = judged->second;
    answers_.push_back(std::move(scene));
  }

  // Adds the answers that the run has given before this part.
  void add_answers(std::size_t part) {
    while (!answers_.empty() && !is_before(played_.parts[step_][part], answers_.front().at)) {
      place(answers_.front(), part);
      scenes_.push_back(std::move(answers_.front()));
      answers_.erase(answers_.begin());
    }
  }

  const Played& played_;
  std::size_t step_ = 0;
  lesson::Focus focus_;
  std::vector<Scene> scenes_;
  std::vector<Scene> answers_;  // to the questions that are still open
};

}  // namespace

Outline outline_of(const Played& played) {
  return {played.lesson.title, played.lesson.goal, Outliner(played).scenes(), played.trimmed};
}

Outline outline_for_class(const Played& played, std::size_t first_step) {
  Outline outline = outline_of(played);
  std::erase_if(outline.scenes, [&](const Scene& scene) { return scene.step < first_step; });
  for (Scene& scene : outline.scenes) {
    const std::vector<lesson::Block>& wall = played.lesson.steps[scene.step].wall;
    if (wall.empty()) continue;
    scene.text.clear();
    if (scene.kind == SceneKind::kStep || scene.kind == SceneKind::kTask)
      add_prose(scene.text, wall);
  }
  return outline;
}

std::uint64_t reading_millis(const Scene& scene) {
  // That is about 180 words a minute. A Chinese character counts twice.
  constexpr std::uint64_t kPerColumn = 55, kToLook = 1500, kToThink = 3000;
  std::uint64_t columns =
      scene.kind == SceneKind::kAnswer ? 0 : characters::columns_of(scene.title);
  for (const std::string& paragraph : scene.text) columns += characters::columns_of(paragraph);
  for (const Option& option : scene.options) {
    if (scene.kind == SceneKind::kQuestion) columns += characters::columns_of(option.text);
    if (scene.kind == SceneKind::kAnswer && option.right)
      columns += characters::columns_of(option.text + option.comment);
  }
  return columns * kPerColumn + (scene.kind == SceneKind::kQuestion ? kToThink : kToLook);
}

}  // namespace story
