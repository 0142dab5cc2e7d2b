// The code blocks and pictures in a step's `raft wall` blocks, and the presses that show them.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

inline constexpr std::size_t kMostCodeLines = 12, kMostCodeColumns = 60;

bool is_figure(const Block& block);
// Returns the line of the last headline or question before the figure, or 0 if the step has none
// there. The figure belongs to that headline's press, or to that question's answer.
std::size_t owner_of(const Step& step, const Block& figure);
// Returns the first figure that has this owner.
std::optional<Block> figure_of(const Step& step, std::size_t owner);
// Returns the wall's figures with their headlines, unless the step's prose has a figure of its own.
std::vector<Block> figures_for_readers(const Step& step);

// Returns the lines with blanks for tabs, and without blanks at their ends.
std::vector<std::string> code_lines(const Block& code);
// Returns the lines that a fence such as ```go mark 3 5-6 names, counted from 1. Returns nullopt if
// a word after `mark` is no line of the block.
std::optional<std::set<std::size_t>> marked_lines(const Block& code);

}  // namespace lesson
