#include "app/teaching/lesson/outline/trimmed_steps.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/decision.h"
#include "app/teaching/lesson/outline/outline.h"
#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/lesson/outline/turns.h"
#include "app/teaching/lesson/trims.h"

namespace story {
namespace {

// Returns the trim that has the event which ends at `at`, or null.
const Span* trim_with(const Played& played, const sim::Position& at) {
  const auto found = std::find_if(played.trimmed.begin(), played.trimmed.end(),
                                  [&at](const Span& trim) { return trim.has(at); });
  return found == played.trimmed.end() ? nullptr : &*found;
}

// Stored drafts of long runs have no kKeepsSlide. Only their first sentence tells such a step from
// one that a teacher has trimmed, so these two texts are a part of the format and must not change.
bool is_skip_of_stored_draft(const lesson::Step& step) {
  const auto prose = lesson::parts_of<lesson::Prose>(step);
  if (prose.empty() || prose.front()->blocks.empty()) return false;
  const std::string text = lesson::plain(prose.front()->blocks.front().text);
  if (!text.starts_with("The story skips a part of the run.") &&
      !text.starts_with("故事跳过了运行的一部分。"))
    return false;
  const auto blocks = lesson::parts_of<lesson::Commands>(step);
  if (blocks.empty()) return false;
  const std::string& commands = blocks.back()->source;
  return commands.find(lesson::kTrimBegins) == commands.rfind(lesson::kTrimBegins) &&
         commands.ends_with(std::string(lesson::kTrimEnds) + "\n");
}

bool keeps_its_slide(const lesson::Step& step) {
  for (const lesson::Commands* block : lesson::parts_of<lesson::Commands>(step)) {
    for (const std::string_view line : lesson::lines_of(block->source)) {
      if (lesson::trimmed(line) == lesson::kKeepsSlide) return true;
    }
  }
  return is_skip_of_stored_draft(step);
}

bool has_close_up_focus(const lesson::Step& step) {
  const auto all = lesson::parts_of<lesson::Focus>(step);
  return std::any_of(all.begin(), all.end(), [](const lesson::Focus* focus) {
    return lesson::opens_message(*focus) || lesson::opens_node(*focus);
  });
}

bool is_trimmed_step(const Played& played, std::size_t step, bool after_trimmed) {
  const Span span = played.span_of(step);
  const Span* trim = trim_with(played, span.to);
  if (trim == nullptr || keeps_its_slide(played.lesson.steps[step])) return false;
  if (span.from == span.to)
    return after_trimmed &&
           (trim->surrounds(span.to) || has_close_up_focus(played.lesson.steps[step]));
  if (!is_before(span.from, trim->from)) return true;
  // An election is told by its result.
  const std::vector<Decided> news = decided_in(played, span, [&](const Decided& one) {
    return is_turn(played, one) && !is_candidacy(one) && one.rank() != decisions::Rank::kRefusal;
  });
  return !news.empty() && trim->has(news.front().position());
}

// Returns for each of the lesson's questions whether a trimmed step decides it.
std::vector<bool> trimmed_questions(const Played& played, const std::vector<bool>& steps) {
  std::vector<bool> found;
  for (std::size_t step = 0; step < steps.size(); ++step) {
    const std::vector<lesson::Part>& parts = played.lesson.steps[step].parts;
    for (std::size_t part = 0; part < parts.size(); ++part) {
      if (std::holds_alternative<lesson::Predict>(parts[part]))
        found.push_back(steps[decision_of(played, step, part).step.value_or(step)]);
    }
  }
  return found;
}

}  // namespace

std::vector<bool> trimmed_steps(const Played& played) {
  std::vector<bool> found;
  for (std::size_t step = 0; step < played.parts.size(); ++step)
    found.push_back(is_trimmed_step(played, step, step > 0 && found.back()));
  if (std::count(found.begin(), found.end(), false) == 0) found.back() = false;
  return found;
}

void drop_trimmed_scenes(const Played& played, std::vector<Scene>& scenes,
                         std::optional<std::size_t> named) {
  std::vector<bool> steps = trimmed_steps(played);
  if (named && *named < steps.size()) steps[*named] = false;
  const std::vector<bool> questions = trimmed_questions(played, steps);
  std::vector<Scene> kept;
  Span way;  // from the last earlier moment that a scene has
  for (const Scene& scene : scenes) {
    if (scene.at != way.to) way = {way.to, scene.at};
    const lesson::Step& step = played.lesson.steps[scene.step];
    const Span* trim = trim_with(played, scene.at);
    const bool is_inside = named != scene.step && !step.wall.empty() && trim != nullptr &&
                           trim->surrounds(scene.at) && !is_before(way.from, trim->from) &&
                           !keeps_its_slide(step);
    const bool goes =
        scene.kind == SceneKind::kStep ? steps[scene.step] || is_inside : questions[scene.question];
    if (!goes) kept.push_back(scene);
  }
  if (!kept.empty()) scenes = std::move(kept);
}

}  // namespace story
