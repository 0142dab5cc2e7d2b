#include "app/teaching/lesson/outline/outline.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "app/support/characters/line_breaks.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/lecturer_notes.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/lesson/outline/premise.h"
#include "app/teaching/lesson/outline/trimmed_steps.h"
#include "app/teaching/lesson/wall_figures.h"

namespace story {
namespace {

// An audience has no mouse, and a scene's text has no room for code and pictures.
void add_prose(std::vector<lesson::Text>& text, std::span<const lesson::Block> blocks) {
  using lesson::BlockKind;
  for (const lesson::Block& block : blocks) {
    if (block.at_desk || block.kind == BlockKind::kPicture || block.text.empty()) continue;
    lesson::Text& paragraph = text.emplace_back(block.text);
    if (block.kind == BlockKind::kItem)
      paragraph.insert(paragraph.begin(), {.text = block.marker + " "});
  }
}

// Returns the plain text. The scene keeps the styled one for Scene::with_styles().
std::string keep_styles(Scene& scene, const lesson::Text& text) {
  if (lesson::has_styles(text)) scene.styled.push_back(text);
  return lesson::plain(text);
}

bool is_heading(const lesson::Block& block) { return block.kind == lesson::BlockKind::kHeading; }

// Returns the line of a part that asks or lets the run go on, or else 0.
std::size_t line_of_turn(const lesson::Part& part) {
  if (const auto* commands = std::get_if<lesson::Commands>(&part)) return commands->line;
  if (const auto* goal = std::get_if<lesson::Goal>(&part)) return goal->line;
  const auto* question = std::get_if<lesson::Predict>(&part);
  return question == nullptr ? 0 : question->line;
}

// True if the step's beats ask the student to do something.
bool needs_a_mouse(const lesson::Step& step) {
  return std::any_of(step.parts.begin(), step.parts.end(), [](const lesson::Part& part) {
    return std::holds_alternative<lesson::Goal>(part) ||
           std::holds_alternative<lesson::Slider>(part);
  });
}

class Outliner {
 public:
  // `in_beats` has the steps, counted from 0, that get a press for each beat.
  explicit Outliner(const Played& played, std::set<std::size_t> in_beats = {})
      : played_(played), in_beats_(std::move(in_beats)) {}

  Outline outline() && {
    const lesson::Lesson& lesson = played_.lesson;
    for (step_ = 0; step_ < lesson.steps.size(); ++step_) {
      if (in_beats_.contains(step_)) {
        add_beats();
      } else if (!step().wall.empty()) {
        add_walls();
      } else {
        add_step();
      }
    }
    std::move(answers_.begin(), answers_.end(), std::back_inserter(scenes_));
    // A press between a question and its commands must not go back before the premise.
    for (std::size_t i = 1; i < scenes_.size(); ++i) {
      if (is_before(scenes_[i].at, scenes_[i - 1].at)) scenes_[i].at = scenes_[i - 1].at;
    }
    for (Scene& scene : scenes_) {
      scene.hides_mistakes = lesson::hides_mistakes(lesson, scene.step);
      scene.notes = lesson::plain_notes_of(lesson.steps[scene.step], lesson.names, scene.id);
    }
    // A mark that an entry cannot stay could answer a question several scenes ahead. The author of
    // a wall text or of a close-up has chosen its picture.
    bool asks_later = false;
    for (auto scene = scenes_.rbegin(); scene != scenes_.rend(); ++scene) {
      asks_later = asks_later || scene->kind == SceneKind::kQuestion;
      if (asks_later && !says_wall(scene->step) && !lesson::opens_message(scene->focus) &&
          !lesson::opens_node(scene->focus))
        scene->covers.add({lesson::Coverable::kForecast, {}});
    }
    const words::Phrase old = lesson::old_rules_words(lesson.config.rules);
    const std::string goal = old.empty() ? lesson.goal : lesson.goal + " " + old.text();
    return {lesson.title, goal, std::move(scenes_), played_.trimmed, lesson.names, lesson.file};
  }

 private:
  const lesson::Step& step() const { return played_.lesson.steps[step_]; }

  bool says_wall(std::size_t number) const {
    return !played_.lesson.steps[number].wall.empty() && !in_beats_.contains(number);
  }

  void place(Scene& scene, std::size_t part) const {
    scene.at = played_.parts[step_][part];
    const bool shows_disk =
        scene.kind != SceneKind::kQuestion && says_wall(step_) && lesson::opens_node(scene.focus);
    scene.covers = (shows_disk ? lesson::covers_of_opened_node : lesson::covers_at)(played_.lesson,
                                                                                    step_, part);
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

  // Returns the focus that holds before this part, or that is set before the run goes on.
  lesson::Focus focus_at(std::size_t part) const {
    const std::vector<lesson::Part>& parts = step().parts;
    while (part < parts.size() && line_of_turn(parts[part]) == 0) ++part;
    while (part-- > 0) {
      if (const auto* focus = std::get_if<lesson::Focus>(&parts[part])) return *focus;
    }
    return {};
  }

  void add_scene(Scene scene, std::size_t part) {
    place(scene, part);
    keep_styles(scene, step().heading);
    add_answers(part);
    scenes_.push_back(std::move(scene));
  }

  void add_step() {
    const std::vector<lesson::Part>& parts = step().parts;
    Scene scene{.step = step_, .title = step().title};
    std::size_t part = 0, prose_end = 0;
    bool has_played = false, has_task = false;
    for (; part < parts.size() && !std::holds_alternative<lesson::Predict>(parts[part]); ++part) {
      if (const auto* focus = std::get_if<lesson::Focus>(&parts[part])) scene.focus = *focus;
      // A slide for the task would stand between a question and its answer, and give that away.
      const bool is_asked =
          !answers_.empty() && is_before(played_.parts[step_][part], answers_.back().at);
      if (begins_task(parts[part]) && !scene.text.empty() && has_prose_after(part) && !is_asked) {
        add_scene(scene, part);
        scene.text.clear();
      }
      has_task = has_task || begins_task(parts[part]);
      has_played = has_played || (!has_task && line_of_turn(parts[part]) != 0);
      const auto* prose = std::get_if<lesson::Prose>(&parts[part]);
      if (prose == nullptr) continue;
      add_prose(scene.text, prose->blocks);
      prose_end = part + 1;
    }
    if (part == parts.size() && step_ + 1 == played_.lesson.steps.size())
      std::erase_if(scene.text, lesson::is_for_readers);
    // Prose that only sets a task is shown with the task's result.
    if (prose_end == 0 || (has_task && !has_played)) prose_end = part;
    // A question is about the present, so it keeps the picture from before a look back.
    if (lesson::recalled_message(scene.focus) == 0) focus_ = scene.focus;
    // An answer from an earlier step is shown with this step's picture.
    for (Scene& answer : answers_) answer.focus = focus_;
    add_scene(std::move(scene), prose_end);
    for (; part < parts.size(); ++part) add_part(part);
  }

  // A beat is shown after its movement, or before its question. One that changes nothing in the
  // picture joins the press before it.
  void add_beats() {
    const std::vector<lesson::Part>& parts = step().parts;
    focus_ = {};
    for (std::size_t beat = 0, part = 0; beat < step().beats.size(); ++beat) {
      const std::size_t end =
          beat + 1 < step().beats.size() ? step().beats[beat + 1] : parts.size();
      Scene scene{.step = step_, .title = step().title};
      for (; part < end && !std::holds_alternative<lesson::Predict>(parts[part]); ++part) {
        if (const auto* focus = std::get_if<lesson::Focus>(&parts[part])) focus_ = *focus;
        if (const auto* prose = std::get_if<lesson::Prose>(&parts[part]))
          add_prose(scene.text, prose->blocks);
      }
      std::erase_if(scene.text, lesson::is_for_readers);
      scene.focus = focus_;
      scene.id = wall_slide_before(end);
      for (Scene& answer : answers_) answer.focus = focus_;
      if (beat > 0 && scenes_.back().kind == SceneKind::kStep &&
          scenes_.back().at == played_.parts[step_][part] &&
          scenes_.back().focus.line == focus_.line) {
        scenes_.back().text.insert(scenes_.back().text.end(), scene.text.begin(), scene.text.end());
      } else {
        add_scene(std::move(scene), part);
      }
      for (; part < end; ++part) add_part(part);
    }
    // No beat can show the code or the pictures that the author has made for the wall.
    for (const lesson::Block& block : step().wall) {
      if (!lesson::is_figure(block)) continue;
      Scene scene{.step = step_, .title = step().title, .focus = focus_, .figure = block};
      scene.id = wall_slide_before(parts.size());
      add_scene(std::move(scene), parts.size());
    }
  }

  // A beat has the notes of the wall's last headline before the next beat, or else of its first.
  lesson::SlideId wall_slide_before(std::size_t next_beat) const {
    const std::size_t line = next_beat == step().parts.size()
                                 ? SIZE_MAX
                                 : std::get<lesson::Prose>(step().parts[next_beat]).blocks[0].line;
    lesson::SlideId found;
    for (const lesson::Block& block : step().wall) {
      if (is_heading(block) && (block.line < line || found.line == 0)) found = {block.line};
    }
    return found;
  }

  // Each heading begins a press, at the moment where it stands. Text before all headings goes with
  // the step's first question, or else is a press at the step's end.
  void add_walls() {
    const std::vector<lesson::Part>& parts = step().parts;
    const std::vector<lesson::Block>& wall = step().wall;
    // Emscripten's std::span takes no iterators.
    const auto blocks = [](auto from, auto to) { return std::vector<lesson::Block>(from, to); };
    auto heading = std::find_if(wall.begin(), wall.end(), is_heading);
    std::vector<lesson::Text> unheaded;
    add_prose(unheaded, blocks(wall.begin(), heading));
    std::optional<lesson::Block> first_figure = lesson::figure_of(step(), 0);
    const auto add_headed = [&](std::size_t part, std::size_t before_line) {
      while (heading != wall.end() && heading->line < before_line) {
        const auto next = std::find_if(heading + 1, wall.end(), is_heading);
        Scene scene{.step = step_, .focus = focus_at(part)};
        scene.id = {heading->line};
        scene.title = keep_styles(scene, heading->text);
        scene.figure = lesson::figure_of(step(), heading->line);
        add_prose(scene.text, blocks(heading + 1, next));
        add_scene(std::move(scene), part);
        heading = next;
      }
    };
    for (std::size_t part = 0; part < parts.size(); ++part) {
      add_headed(part, line_of_turn(parts[part]));
      if (begins_task(parts[part]) && lesson::deed_of(*step().goal())) add_task_words(part);
      if (const auto* question = std::get_if<lesson::Predict>(&parts[part])) {
        add_answers(part);
        focus_ = focus_at(part);
        ask(*question, part);
        scenes_.back().text = std::exchange(unheaded, {});
        scenes_.back().figure = std::exchange(first_figure, std::nullopt);
        answers_.back().figure = lesson::figure_of(step(), question->line);
        if (!answers_.back().figure) answers_.back().figure = scenes_.back().figure;
      } else if (line_of_turn(parts[part]) != 0 && !begins_task(parts[part])) {
        // A task ends with its goal.
        for (Scene& answer : answers_) answer.focus = focus_at(part + 1);
        add_answers(part + 1);
      }
    }
    add_headed(parts.size(), SIZE_MAX);
    if (unheaded.empty() && !first_figure) return;
    add_scene({.step = step_,
               .title = step().title,
               .text = unheaded,
               .focus = focus_at(parts.size()),
               .figure = first_figure},
              parts.size());
  }

  // The paragraph before a deed asks for it, so a class sees that paragraph beside the wall's text.
  void add_task_words(std::size_t part) {
    const auto* prose = part == 0 ? nullptr : std::get_if<lesson::Prose>(&step().parts[part - 1]);
    if (prose == nullptr) return;
    Scene scene{.step = step_, .title = step().title, .focus = focus_at(part)};
    add_prose(scene.text, prose->blocks);
    if (scene.text.empty()) return;
    scene.text.erase(scene.text.begin(), scene.text.end() - 1);
    add_scene(std::move(scene), part);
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
    Scene scene{
        .kind = SceneKind::kQuestion, .step = step_, .question = question.index, .focus = focus_};
    scene.id = {question.line};
    scene.title = keep_styles(scene, question.question);
    for (const lesson::Choice& choice : question.choices)
      scene.options.push_back(
          {keep_styles(scene, choice.text), keep_styles(scene, choice.comment), choice.right});
    place(scene, part);
    scene.at = end_of_premise(played_, question, premise_in(focus_)).value_or(scene.at);
    scenes_.push_back(scene);
    scene.kind = SceneKind::kAnswer;
    scene.id.is_answer = true;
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
  const std::set<std::size_t> in_beats_;
  std::size_t step_ = 0;
  lesson::Focus focus_;
  std::vector<Scene> scenes_;
  std::vector<Scene> answers_;  // to the questions that are still open
};

bool lists_step(const std::vector<std::size_t>& numbers, std::size_t step) {
  return std::count(numbers.begin(), numbers.end(), step + 1) > 0;
}

std::optional<lesson::FocusItem> last_item_of(const lesson::Focus& focus, lesson::FocusKind kind) {
  const auto found =
      std::find_if(focus.items.rbegin(), focus.items.rend(),
                   [kind](const lesson::FocusItem& item) { return item.kind == kind; });
  return found == focus.items.rend() ? std::nullopt : std::optional(*found);
}

// A close-up may take its node or its message from an earlier scene, which may be left out.
void pin_close_ups(std::vector<Scene>& scenes, const std::vector<std::size_t>& unasked) {
  using lesson::FocusKind;
  std::optional<lesson::FocusItem> selected;
  const Scene* question = nullptr;
  for (Scene& scene : scenes) {
    if (const auto named = last_item_of(scene.focus, FocusKind::kNode)) {
      selected = named;
    } else if (selected && lesson::opens_node(scene.focus)) {
      scene.focus.items.push_back(*selected);
    }
    if (scene.kind == SceneKind::kQuestion) question = &scene;
    if (scene.kind != SceneKind::kAnswer || !lists_step(unasked, scene.step) ||
        question == nullptr || !lesson::opens_message(question->focus) ||
        last_item_of(question->focus, FocusKind::kLink) !=
            last_item_of(scene.focus, FocusKind::kLink))
      continue;
    for (lesson::FocusItem& item : scene.focus.items) {
      if (item.panel == "message") item.index = question->at.events;
    }
  }
}

// Values need not be hidden for a question that nobody is asked. A forecast stays hidden, because
// it may answer a later question.
void uncover_unasked(std::vector<Scene>& scenes, const std::vector<std::size_t>& unasked) {
  bool uncovers = false;
  for (auto scene = scenes.rbegin(); scene != scenes.rend(); ++scene) {
    if (scene->kind == SceneKind::kQuestion) uncovers = lists_step(unasked, scene->step);
    if (uncovers && std::exchange(scene->covers, {}).hides(lesson::Coverable::kForecast))
      scene->covers.add({lesson::Coverable::kForecast, {}});
  }
}

// The class still sees the run decide a question that an earlier step has asked.
void trim_omitted(Outline& outline, Span step) {
  for (const Scene& scene : outline.scenes) {
    if (scene.kind == SceneKind::kAnswer && is_before(step.from, scene.at) &&
        !is_before(step.to, scene.at))
      step.from = scene.at;
  }
  if (step.from == step.to) return;
  const auto later =
      std::find_if(outline.trimmed.begin(), outline.trimmed.end(),
                   [&](const Span& trim) { return is_before(step.from, trim.from); });
  outline.trimmed.insert(later, step);
}

}  // namespace

lesson::Text Scene::with_styles(const std::string& plain) const {
  for (const lesson::Text& one : styled) {
    if (lesson::plain(one) == plain) return one;
  }
  return {{.text = plain}};
}

Outline outline_for_editing(const Played& played) { return Outliner(played).outline(); }

namespace {

Outline outline_without_trims(const Played& played, std::optional<std::size_t> named,
                              std::set<std::size_t> in_beats = {}) {
  Outline outline = Outliner(played, std::move(in_beats)).outline();
  if (played.trimmed.empty()) return outline;
  pin_close_ups(outline.scenes, {});
  drop_trimmed_scenes(played, outline.scenes, named);
  return outline;
}

}  // namespace

Outline outline_of(const Played& played) { return outline_without_trims(played, std::nullopt); }

Outline outline_for_class(const Played& played, std::size_t first_step,
                          const std::vector<std::size_t>& omitted,
                          const std::vector<std::size_t>& unasked, Presses presses) {
  while (lists_step(omitted, first_step)) ++first_step;
  std::set<std::size_t> in_beats;
  for (std::size_t i = 0; presses == Presses::kBeats && i < played.lesson.steps.size(); ++i) {
    // Beats speak to someone who has seen all before them, and who acts. `raft wall` stands alone.
    const lesson::Step& step = played.lesson.steps[i];
    const bool follows_a_gap = i > 0 && (i == first_step || lists_step(omitted, i - 1));
    const bool beats_fit = !follows_a_gap && !lists_step(unasked, i) && !needs_a_mouse(step);
    if (step.beats.size() > 1 && (beats_fit || step.wall.empty())) in_beats.insert(i);
  }
  Outline outline = outline_without_trims(
      played, first_step == 0 ? std::nullopt : std::optional(first_step), std::move(in_beats));
  pin_close_ups(outline.scenes, unasked);
  uncover_unasked(outline.scenes, unasked);
  for (std::size_t i = 1; i < outline.scenes.size(); ++i) {
    const Scene& before = outline.scenes[i - 1];
    Scene& scene = outline.scenes[i];
    scene.news_after = before.at == scene.at ? before.news_after : before.at.events;
  }
  std::erase_if(outline.scenes, [&](const Scene& scene) {
    return scene.step < first_step || lists_step(omitted, scene.step) ||
           (scene.kind == SceneKind::kQuestion && lists_step(unasked, scene.step));
  });
  for (std::size_t step = 0; step < played.parts.size(); ++step) {
    if (lists_step(omitted, step)) trim_omitted(outline, played.span_of(step));
  }
  for (Scene& scene : outline.scenes) {
    if (scene.kind == SceneKind::kAnswer && lists_step(unasked, scene.step))
      scene = result_of(scene);
  }
  return outline;
}

Result<Outline> with_steps(Outline outline, std::size_t first, std::size_t last) {
  std::size_t all = 0;
  for (const Scene& scene : outline.scenes) all = std::max(all, scene.step + 1);
  Span before;
  std::erase_if(outline.scenes, [&](const Scene& scene) {
    if (scene.step + 1 < first && scene.kind != SceneKind::kAnswer) before.to = scene.at;
    return scene.step + 1 < first || scene.step >= last;
  });
  if (outline.scenes.empty()) {
    return Error{Code::kInvalidArgument,
                 words::tr("No slide is in these steps. Choose steps from 1 to {1}", all)};
  }
  std::erase_if(outline.trimmed, [&](const Span& trim) { return is_before(trim.from, before.to); });
  trim_omitted(outline, before);
  return outline;
}

Scene result_of(Scene answer) {
  std::vector<lesson::Text> results;
  for (const Option& option : answer.options) {
    if (!option.right) continue;
    for (lesson::Span& span : results.emplace_back(answer.with_styles(option.text)))
      span.strong = true;
    if (!option.comment.empty()) results.push_back(answer.with_styles(option.comment));
  }
  answer.text.insert(answer.text.begin(), results.begin(), results.end());
  answer.options.clear();
  answer.kind = SceneKind::kStep;
  return answer;
}

std::uint64_t reading_millis(const Scene& scene) {
  // That is about 180 words a minute. A Chinese character counts twice.
  constexpr std::uint64_t kPerColumn = 55, kToLook = 1500, kToThink = 3000;
  std::uint64_t columns =
      scene.kind == SceneKind::kAnswer ? 0 : characters::columns_of(scene.title);
  for (const lesson::Text& paragraph : scene.text)
    columns += characters::columns_of(lesson::plain(paragraph));
  for (const Option& option : scene.options) {
    if (scene.kind == SceneKind::kQuestion) columns += characters::columns_of(option.text);
    if (scene.kind == SceneKind::kAnswer && option.right)
      columns += characters::columns_of(option.text + option.comment);
  }
  if (scene.figure && scene.kind != SceneKind::kAnswer) {
    // A picture takes as long as one line of text.
    const bool is_code = scene.figure->kind == lesson::BlockKind::kCode;
    columns += is_code ? std::min(characters::columns_of(scene.figure->code),
                                  lesson::kMostCodeLines * lesson::kMostCodeColumns)
                       : lesson::kMostCodeColumns;
  }
  return columns * kPerColumn + (scene.kind == SceneKind::kQuestion ? kToThink : kToLook);
}

}  // namespace story
