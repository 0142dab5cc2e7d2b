// What the lecture editor says about a scene's file. It reads the file, but does not play it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "app/support/files/file_stamp.h"
#include "app/teaching/lesson/playlist.h"

namespace own_lecture {

struct SceneFacts {
  enum class Kind : std::uint8_t { kTitle, kPicture, kLesson, kStory, kRun };
  struct Step {
    std::string title;
    std::vector<std::string> questions{};
  };

  Kind kind = Kind::kTitle;
  std::string path{};
  files::FileStamp stamp{};
  std::string title{};        // for a scene that has none of its own
  std::uint64_t minutes = 1;  // a proposal for the whole of it
  std::vector<Step> steps{};  // of a lesson or story
  std::string problem{};      // why it cannot be shown as it is; usually empty
};
SceneFacts facts_of_scene(const std::string& path);

// Steps count from 0 here.
bool shows_step(const lesson::Scene& scene, std::size_t step);
bool asks_in_step(const lesson::Scene& scene, std::size_t step);

struct KeptParts {
  std::size_t steps = 0;
  std::size_t asked = 0, unasked = 0;  // the questions of those steps
  // A question takes a class about as long as a step.
  std::size_t weight() const { return steps + asked; }
};
KeptParts kept_parts(const lesson::Scene& scene, const SceneFacts& facts);

// Returns "Lesson 6" or "Picture", for example.
std::string kind_words(const SceneFacts& facts);
// Returns a line such as "Lesson 6 · 2 steps and 1 question left out".
std::string summary_of(const lesson::Scene& scene, const SceneFacts& facts);

}  // namespace own_lecture
