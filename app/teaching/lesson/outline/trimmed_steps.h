// Finds the steps and scenes that a class does not see, because their time is trimmed.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

namespace story {

struct Played;
struct Scene;

// A step is trimmed if all its time is, or else its end and all that happens in it. A close-up
// without commands goes with the step before it. One step always stays. REQUIRES:
// played.is_whole().
std::vector<bool> trimmed_steps(const Played& played);

// Drops the scenes of trimmed steps, the questions that these steps decide, and the presses of a
// wall that lie inside a trim. The step at which a playlist starts the lesson is `named`, and
// stays.
void drop_trimmed_scenes(const Played& played, std::vector<Scene>& scenes,
                         std::optional<std::size_t> named);

}  // namespace story
