// Draws problems in black and white: the picture of their logs, and pages to print.
#pragma once

#include <functional>
#include <span>

#include "app/pictures/scene/display_list.h"
#include "app/teaching/exercises/problem.h"

namespace exercises {

// Draws the logs with their top left corner at `at`. Returns their size.
scene::Point draw_logs(scene::DisplayList& list, scene::Point at, const Problem& problem);
// What stands after a node's log, such as "term 5, down". It is empty unless a teacher drew that.
words::Phrase note_on(const Problem& problem, std::size_t place);
// Says the same as the picture.
words::Phrase logs_in_words(const Problem& problem);
// Says how to read the picture, and what all problems assume.
words::Phrase legend();

inline constexpr scene::Point kPage{794, 1123};  // A4
inline constexpr std::size_t kProblemsOnSheet = 4;

// Returns "3.2" for the second problem of sheet 3.
std::string number_of(std::size_t place);

// Both hand over one page after another. The key's `origin` stands at its foot, and says how to
// make the same pages again.
using TakeSheet = std::function<void(const scene::DisplayList&)>;
void draw_sheets(const scene::TextMeasure& measure, std::span<const Problem> problems,
                 const TakeSheet& take);
void draw_key(const scene::TextMeasure& measure, std::span<const Problem> problems,
              const std::string& origin, const TakeSheet& take);

}  // namespace exercises
