#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <string>

#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"

namespace step {

inline session::Session run_of(const std::string& text) {
  session::RunOutcome outcome = session::run_scenario_text(text, "test", {});
  EXPECT_NE(outcome.exit, session::Exit::kFailed) << outcome.message;
  if (!outcome.session) {
    ADD_FAILURE() << outcome.message;
    std::abort();
  }
  return *std::move(outcome.session);
}

inline session::Session example(const std::string& name) {
  return *session::run_scenario(in_source_tree("assets/examples/" + name + ".scenario"), {})
              .session;
}

}  // namespace step
