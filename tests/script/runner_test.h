// Helpers for the tests of the runner.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "app/explaining/script/runner.h"
#include "tests/session/scenario_files.h"

namespace script::runner_test {

// Makes the work pause wherever it can.
inline bool no_more() { return false; }

inline Runner ran(std::string text, const Runner* earlier = nullptr, Options options = {}) {
  Runner runner(std::move(text), std::move(options),
                earlier != nullptr ? &earlier->run() : nullptr);
  EXPECT_TRUE(runner.work());
  return runner;
}

inline std::vector<std::string> results_of(const Run& run) {
  std::vector<std::string> results;
  for (const Line& line : run.lines) results.push_back(line.result.english());
  return results;
}

inline void play(session::Session& session, const std::string& lines) {
  for (const std::string& line : session::lines_of(lines))
    ASSERT_TRUE(session.execute(session::statement(line))) << line;
}

}  // namespace script::runner_test
