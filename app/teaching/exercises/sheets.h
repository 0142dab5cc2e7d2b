// Draws problems in black and white: the picture of their logs, and pages to print.
#pragma once

#include <functional>
#include <span>

#include "app/pictures/scene/display_list.h"
#include "app/teaching/exercises/problem.h"

namespace exercises {

// Draws the logs with their top left corner at `at`. Returns their size.
scene::Point draw_logs(scene::DisplayList& list, scene::Point at, const Problem& problem);
// Says the same in words.
words::Phrase logs_in_words(const Problem& problem);
// Says how to read the picture, and what all problems assume.
words::Phrase legend();

inline constexpr scene::Point kPage{794, 1123};  // A4
inline constexpr std::size_t kProblemsOnSheet = 4;

// Returns "3.2" for the second problem of sheet 3.
std::string number_of(std::size_t place);

// Draws the sheets and then the key, and hands over one page after another. `origin` stands at the
// foot of the key, and says how to make the same pages again.
void draw_pages(const scene::TextMeasure& measure, std::span<const Problem> problems,
                const std::string& origin,
                const std::function<void(const scene::DisplayList&)>& take);

}  // namespace exercises
