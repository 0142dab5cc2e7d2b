// The data of a puzzle file: a small cluster, the moves that the player may make, and the goal.
// docs/lessons.md describes the format.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/checking/explore/question.h"
#include "app/teaching/lesson/lesson.h"

namespace puzzle {

// The goal is tested after every move. Exactly one of the three optionals is set.
struct Goal {
  std::optional<check::Property> violation;
  std::optional<explore::Defence> refused;  // the player must make a core apply this safety rule
  std::optional<scenario::Predicate> predicate;
  std::string source;  // as written
};

// A move, written as a command of the scenario language.
struct MoveLine {
  std::size_t line = 1;  // its line in the file
  std::string text;
  sim::Command command;
};

struct Puzzle {
  std::string file;  // the path to show in errors
  std::string title;
  std::string point;                  // one sentence: what the puzzle teaches
  std::vector<lesson::Block> intro;   // shown at the start
  std::vector<lesson::Block> task;    // the goal, in one sentence
  std::vector<lesson::Block> behind;  // shown after the puzzle is solved
  std::vector<lesson::Hint> hints;    // the least revealing hint first

  explore::Bounds bounds;  // the limits also count the moves of `before`
  std::string boot;        // its `boot` lines; may be empty
  Goal goal;
  std::size_t goal_line = 1;
  std::uint64_t fewest = 0;        // fewest moves that solve it, not counting `before`
  bool proven = true;              // false: `fewest` is only the best known result
  std::vector<MoveLine> before;    // made before the player begins
  std::vector<MoveLine> solution;  // has `fewest` moves

  // True if the puzzle shows that Raft's rules withstand the player's attack.
  bool holds() const { return goal.refused.has_value(); }
  // These two decide what its picture shows.
  bool is_about_logs() const;
  bool is_about_stores() const;
};

// True if the text has a `puzzle` block, which makes it a puzzle and not a lesson.
bool is_puzzle(std::string_view text);

struct Parsed {
  std::optional<Puzzle> puzzle;     // none if there are errors
  std::vector<std::string> errors;  // "FILE:LINE: …", in the order of lines
};
Parsed parse_puzzle(std::string_view text, const std::string& file);

// Returns an error for each way in which the translation differs in more than wording. The errors
// name the translation's file and line.
std::vector<std::string> differences(const Puzzle& original, const Puzzle& translation);

}  // namespace puzzle
