// A lesson as a row of scenes, for lectures, slides, films and pages: a scene for each step, and
// two for each question. A task is played like any other command.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/teaching/lesson/cover.h"
#include "app/teaching/lesson/lecturer_notes.h"
#include "app/teaching/lesson/outline/span.h"
#include "raft/result.h"

namespace story {

struct Played;

struct Option {
  std::string text{}, comment{};
  bool right = false;
  std::string holds{};  // the condition by which the run decides
};

enum class SceneKind : std::uint8_t { kStep, kQuestion, kAnswer };

struct Scene {
  SceneKind kind = SceneKind::kStep;
  std::size_t step = 0;
  sim::Position at{};                // the moment that its picture shows
  std::string title{};               // of the step, or the question
  std::vector<lesson::Text> text{};  // paragraphs and tables
  std::vector<Option> options{};
  std::size_t question = 0;  // counts the lesson's questions from 0
  lesson::Covers covers{};
  lesson::Focus focus{};
  bool hides_mistakes = false;            // a `raft hidden` block may have switched one on
  std::optional<lesson::Block> figure{};  // code or a picture, which takes the stage
  std::string slide_text{};  // the Markdown of a lecturer's own slide, which shares the stage
  // If the entries that it names do not fit, presenting::Deck splits a scene into several slides.
  std::size_t slide = 0, slides = 1;
  bool added = false;  // the split has added this slide to the lesson's own scene
  // The event of the scene before it, which a playlist may omit. What follows that event is news.
  std::uint64_t news_after = UINT64_MAX;
  // The title, the options and their comments once more, as far as they have styles.
  std::vector<lesson::Text> styled{};
  std::vector<std::string> notes{};  // the lecturer's, in paragraphs
  lesson::SlideId id{};              // says which notes of the step are its own

  // Returns the title, an option or a comment with its styles.
  lesson::Text with_styles(const std::string& plain) const;
};

struct Outline {
  std::string title{}, goal{};
  std::vector<Scene> scenes{};  // in the order of the run
  std::vector<Span> trimmed{};
  std::vector<std::string> names{};  // see lesson::Lesson::names
  std::string file{};                // of the lesson, beside which its pictures are
};

// Here, a step with `raft wall` blocks says only those (docs/lessons.md). Any other step's scene
// has the prose before its first question, and the moment at which that prose ends. Later prose
// goes with the answer. Prose before and after a task gets a scene each. An answer comes before the
// step that tells it. Trimmed steps have no scenes (trimmed_steps.h). REQUIRES: played.is_whole().
Outline outline_of(const Played& played);
// The same with the scenes of trimmed steps, which an editor still shows.
Outline outline_for_editing(const Played& played);

// An exported page has a whole step. A projector shows its beats where they fit (docs/lessons.md).
enum class Presses : std::uint8_t { kSteps, kBeats };

// The part of it that a playlist shows. `first_step` counts from 0, and the other steps from 1.
// The time of the `omitted` steps is trimmed. Each question of an `unasked` step becomes one scene
// with its result and reason.
Outline outline_for_class(const Played& played, std::size_t first_step = 0,
                          const std::vector<std::size_t>& omitted = {},
                          const std::vector<std::size_t>& unasked = {},
                          Presses pace = Presses::kSteps);

// Keeps only the scenes of these steps, which count from 1. The time before them is trimmed.
// Errors: kInvalidArgument if they have no scene.
Result<Outline> with_steps(Outline outline, std::size_t first, std::size_t last);

// Turns an answer into a step without options. Its text begins with the right option and its
// reason.
Scene result_of(Scene answer);

// Returns how long an audience needs to read the scene.
std::uint64_t reading_millis(const Scene& scene);

}  // namespace story
