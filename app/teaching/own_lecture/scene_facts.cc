#include "app/teaching/own_lecture/scene_facts.h"

#include <algorithm>
#include <filesystem>

#include "app/support/files/text_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/node_names.h"
#include "app/teaching/lesson/playlist_lines.h"

namespace own_lecture {
namespace {

void add_lesson_facts(SceneFacts& facts) {
  const lesson::Loaded loaded = lesson::load_lesson(facts.path);
  if (!loaded.parsed.lesson || facts.kind == SceneFacts::Kind::kStory)
    facts.problem = lesson::first_lesson_problem(facts.path);
  if (!loaded.parsed.lesson) return;
  const lesson::Lesson& read = *loaded.parsed.lesson;
  facts.title = read.title;
  facts.minutes = std::clamp<std::uint64_t>(read.minutes, 1, lesson::kMostSceneMinutes);
  for (const lesson::Step& step : read.steps) {
    facts.steps.push_back({lesson::with_names(step.title, read.names)});
    for (const lesson::Predict* predict : lesson::parts_of<lesson::Predict>(step))
      facts.steps.back().questions.push_back(
          lesson::with_names(lesson::plain(predict->question), read.names));
  }
}

std::string left_out_words(std::size_t steps, std::size_t questions) {
  const std::string of_steps = steps == 1 ? words::tr("1 step") : words::tr("{1} steps", steps);
  const std::string of_questions =
      questions == 1 ? words::tr("1 question") : words::tr("{1} questions", questions);
  if (steps > 0 && questions > 0) return words::tr("{1} and {2} left out", of_steps, of_questions);
  return words::tr("{1} left out", steps > 0 ? of_steps : of_questions);
}

}  // namespace

SceneFacts facts_of_scene(const std::string& path) {
  using Kind = SceneFacts::Kind;
  constexpr std::uint64_t kMinutesOfSlide = 2, kMinutesOfRun = 5;
  if (path.empty()) return {.minutes = kMinutesOfSlide};
  SceneFacts facts{Kind::kRun, path, files::stamp_of_file(path), lesson::name_of(path),
                   kMinutesOfRun};
  // A picture takes long to decode, so its preview finds out whether it is damaged.
  const bool waits = lesson::names_picture(path) && facts.stamp.exists;
  if (const Status usable = waits ? ok() : lesson::check_scene_file(path); !usable)
    facts.problem = usable.error().message;
  if (lesson::names_picture(path)) {
    facts.kind = Kind::kPicture;
    facts.minutes = kMinutesOfSlide;
  } else if (files::names_lesson(path)) {
    facts.kind =
        lesson::comes_along(path) && lesson::number_of(path) ? Kind::kLesson : Kind::kStory;
    if (facts.problem.empty()) add_lesson_facts(facts);
  }
  return facts;
}

bool shows_step(const lesson::Scene& scene, std::size_t step) {
  return step + 1 >= scene.step &&
         std::count(scene.omitted.begin(), scene.omitted.end(), step + 1) == 0;
}

bool asks_in_step(const lesson::Scene& scene, std::size_t step) {
  return std::count(scene.unasked.begin(), scene.unasked.end(), step + 1) == 0;
}

KeptParts kept_parts(const lesson::Scene& scene, const SceneFacts& facts) {
  KeptParts kept;
  for (std::size_t step = 0; step < facts.steps.size(); ++step) {
    if (!shows_step(scene, step)) continue;
    ++kept.steps;
    (asks_in_step(scene, step) ? kept.asked : kept.unasked) += facts.steps[step].questions.size();
  }
  return kept;
}

std::string kind_words(const SceneFacts& facts) {
  switch (facts.kind) {
    case SceneFacts::Kind::kTitle:
      return words::tr("Slide");
    case SceneFacts::Kind::kPicture:
      return words::tr("Picture");
    case SceneFacts::Kind::kLesson:
      return words::tr("Lesson {1}", lesson::number_of(facts.path).value_or(0));
    case SceneFacts::Kind::kStory:
      return words::tr("Your story");
    case SceneFacts::Kind::kRun:
      return words::tr("Your run");
  }
  return "";
}

std::string summary_of(const lesson::Scene& scene, const SceneFacts& facts) {
  std::string line = kind_words(facts);
  if (scene.optional) line += " · " + words::tr("optional");
  if (!scene.file.empty() && facts.kind != SceneFacts::Kind::kLesson)
    line += " · " + std::filesystem::path(scene.file).filename().string();
  const KeptParts kept = kept_parts(scene, facts);
  if (kept.steps < facts.steps.size() || kept.unasked > 0)
    line += " · " + left_out_words(facts.steps.size() - kept.steps, kept.unasked);
  return line;
}

}  // namespace own_lecture
