// The pictures of the lecture editor. They are the sights that a class gets from the scene.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/presenting/scene_script.h"
#include "app/teaching/own_lecture/lecture_draft.h"

namespace own_lecture {

class ScenePreview {
 public:
  // Plays the scene. This is quick, because a long run gets only one early
  // picture, and a long trace gets none.
  explicit ScenePreview(const DraftScene& one);

  // True if the scene still has these pictures.
  bool is_of(const DraftScene& one) const;
  // Why the scene cannot be shown, or an empty string.
  const std::string& problem() const { return problem_; }
  // Such a slide can still be shown. The first answer is kept.
  bool has_too_much_text(const scene::TextMeasure& measure) const;
  std::size_t size() const { return presses_.size(); }
  // Both return null if there is no picture. In a run, each press counts as a step.
  const presenting::Sight* thumbnail() const;
  const presenting::Sight* of_step(std::size_t step) const;

 private:
  std::shared_ptr<const SceneFacts> facts_;
  lesson::Scene scene_;
  std::string problem_;
  std::vector<presenting::Press> presses_;
  mutable std::optional<bool> crowded_;
};

}  // namespace own_lecture
