#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>

#include "app/checking/drawn/fates.h"
#include "app/checking/drawn/occurrence.h"
#include "app/checking/drawn/reader.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/seeds.h"
#include "tests/source_tree.h"

namespace drawn {

inline Drawing drawn_as(const std::string& text) {
  Result<Drawing> drawing = read_drawing(text, "test");
  EXPECT_TRUE(drawing) << drawing.error().message;
  return drawing ? *std::move(drawing) : Drawing(1);
}

struct Case {
  std::string name;
  Drawing drawing;
  nlohmann::json answers;
};

inline std::vector<Case> all_cases() {
  std::vector<Case> cases;
  std::ifstream file(in_source_tree("tests/drawn/cases.jsonl"));
  for (std::string line; std::getline(file, line);) {
    const auto json = nlohmann::json::parse(line);
    std::vector<Log> logs;
    for (const auto& terms : json["logs"]) {
      Log& log = logs.emplace_back();
      for (const auto& term : terms) log.push_back({term.get<std::uint64_t>()});
    }
    cases.push_back({json["name"], with_logs(logs), json});
  }
  EXPECT_EQ(cases.size(), 100U);
  return cases;
}

}  // namespace drawn
