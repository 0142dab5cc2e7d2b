// The pictures of the lecture editor. They are the sights that a class gets from the scene.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "app/presenting/own_lecture/lecture_draft.h"
#include "app/presenting/scene_script.h"

namespace presenting {

class ScenePreview {
 public:
  // Plays the scene with all its steps. This is quick, because a long run gets only one early
  // picture, and a long trace gets none.
  explicit ScenePreview(const DraftScene& one);

  // True if the scene still has these pictures. The choice of steps does not matter.
  bool is_of(const DraftScene& one) const;
  // Why the scene cannot be shown, or an empty string.
  const std::string& problem() const { return problem_; }
  // Both return null if there is no picture.
  const Sight* thumbnail(const lesson::Scene& scene) const;
  const Sight* of_step(std::size_t step) const;

 private:
  std::shared_ptr<const SceneFacts> facts_;
  std::string title_, at_, problem_;
  std::vector<std::size_t> unasked_;
  std::vector<Press> presses_;
};

}  // namespace presenting
