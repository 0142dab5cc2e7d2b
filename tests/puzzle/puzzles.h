// Small puzzles as texts.
#pragma once

#include <gtest/gtest.h>

#include <string>

#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

// A whole file: `rules` stand in its block `puzzle`, `rest` behind it.
inline std::string file_with(const std::string& rules, const std::string& rest = "") {
  return "---\ntitle: T\ngoal: G.\nminutes: 1\n---\nA story.\n\n```task\nDo "
         "it.\n```\n\n```puzzle\n" +
         rules + "```\n" + rest;
}

inline Puzzle read(const std::string& rules, const std::string& rest = "") {
  Parsed parsed = parse_puzzle(file_with(rules, rest), "p.md");
  EXPECT_TRUE(parsed.puzzle) << (parsed.errors.empty() ? "" : parsed.errors.front());
  return parsed.puzzle ? *std::move(parsed.puzzle) : Puzzle{};
}

// Both candidates vote for each other.
inline const std::string kTwoCrowns =
    "nodes 3\nelections 2\nmistake vote-twice\ngoal violation election-safety\nfewest 6\n";
inline const std::string kTwoCrownsSolution =
    "```solution\ncampaign n1\ncampaign n2\ndeliver vote n1->n2\ndeliver vote n2->n1\n"
    "deliver vote-reply n2->n1\ndeliver vote-reply n1->n2\n```\n";

}  // namespace puzzle
