#include "app/teaching/lesson/outline/decision.h"

#include "app/teaching/lesson/step_play.h"

namespace story {

Decision decision_of(const Played& played, std::size_t step, std::size_t part) {
  const sim::Position asked = played.parts[step][part];
  for (; step < played.parts.size(); ++step, part = 0) {
    const lesson::Step& later = played.lesson.steps[step];
    for (; part < later.parts.size(); ++part) {
      if (lesson::is_deciding(later, later.parts[part]))
        return {{asked, played.parts[step][part + 1]}, step};
    }
  }
  return {{asked, asked}, std::nullopt};
}

}  // namespace story
