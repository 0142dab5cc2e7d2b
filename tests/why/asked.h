// Asks one question about a run, and searches for the way on.
#pragma once

#include <gtest/gtest.h>

#include "app/explaining/why/run_file.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/claims/why/chains.h"

namespace why {

using Standings = std::vector<Standing>;

inline session::Session run_of(const std::string& text) {
  session::RunOutcome outcome = session::run_scenario_text(text, "test", {});
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
  return std::move(outcome.session.value());
}

// Returns the answer's text without the sentence that sums up its chain.
inline std::string present_of(Answer answer) {
  answer.chain.because = {};
  return text_of(answer).english();
}

// Each part is a piece of claims::lines_of(), and they come in this order.
inline testing::AssertionResult links_have(const Answer& answer,
                                           std::initializer_list<std::string_view> parts) {
  const std::string lines = claims::lines_of(answer.chain);
  std::size_t at = 0;
  for (const std::string_view part : parts) {
    at = lines.find(part, at);
    if (at == std::string::npos)
      return testing::AssertionFailure() << part << " is not in:\n" << lines;
  }
  return testing::AssertionSuccess();
}

struct Asked {
  Asked(session::Session run, const std::string& question)
      : session(std::move(run)),
        found(*answer(session, *parse_question(question))),
        way(find_way_on(session, found)),
        first(sentence(found.reason).english()),
        text(present_of(found)),
        how(way.text.english()) {
    for (const NodeLine& line : found.nodes) standings.push_back(line.standing);
  }
  Asked(const std::string& scenario, const std::string& question)
      : Asked(run_of(scenario), question) {}

  // Returns the scenario that shows the missing thing, after running it.
  std::string written() {
    std::string scenario = *scenario_of(session, found, way, "");
    run_of(scenario);
    return scenario;
  }

  session::Session session;
  Answer found;
  WayOn way;
  std::string first, text, how;
  Standings standings;
};

inline bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

}  // namespace why
