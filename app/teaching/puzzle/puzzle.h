// A puzzle as it is read from its file: a small cluster, what the player may do to it, and what he
// is to bring about. Plain values; docs/puzzles.md describes the file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/checking/explore/question.h"
#include "app/teaching/lesson/lesson.h"

namespace puzzle {

// Compared behind every move. One of the three is there.
struct Goal {
  std::optional<check::Property> violation;
  std::optional<explore::Defence> refused;  // nothing can break: a core refuses what would
  std::optional<scenario::Predicate> predicate;
  std::string source;  // as written
};

// A move, written as a command of the scenario language.
struct MoveLine {
  std::size_t line = 1;  // of the file
  std::string text;
  sim::Command command;
};

struct Puzzle {
  std::string file;  // as errors name it
  std::string title;
  std::string point;                  // one sentence: what one understands afterwards
  std::vector<lesson::Block> story;   // before
  std::vector<lesson::Block> task;    // what the player is to bring about, in one sentence
  std::vector<lesson::Block> behind;  // once it is solved
  std::vector<lesson::Hint> hints;    // from the gentlest on

  explore::Bounds bounds;  // with the moves of `before`
  Goal goal;
  std::size_t goal_line = 1;
  std::uint64_t fewest = 0;        // moves; those of `before` do not count
  bool proven = true;              // else it is the best that is known
  std::vector<MoveLine> before;    // made when the player begins
  std::vector<MoveLine> solution;  // that many moves

  // Nothing in it is broken: the point is that one cannot.
  bool holds() const { return goal.refused.has_value(); }
};

// The text has a block `puzzle`: it is one, and no lesson.
bool is_puzzle(std::string_view text);

struct Parsed {
  std::optional<Puzzle> puzzle;     // none if there are errors
  std::vector<std::string> errors;  // "FILE:LINE: …", in the order of lines
};
Parsed parse_puzzle(std::string_view text, const std::string& file);

// What must be the same in a puzzle and its translation and is not; errors name `translation`'s
// file and line.
std::vector<std::string> differences(const Puzzle& original, const Puzzle& translation);

}  // namespace puzzle
