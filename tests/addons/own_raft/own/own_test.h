// Runs whose nodes are programs behind pipes.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"

namespace own {

// The small core in Python that comes with the program.
inline std::string python_core() {
  return "python3 '" + in_source_tree("assets/cores/raft.py") + "'";
}

// One of the programs of odd_core.py, which do one thing that no core may do.
inline std::string odd_core(std::string_view what) {
  return "python3 '" + in_source_tree("tests/addons/own_raft/own/odd_core.py") + "' " +
         std::string(what);
}

inline session::RunOutcome run(std::string_view text, const std::string& core,
                               session::Listener* listener = nullptr) {
  session::RunOptions options;
  options.core = core;
  options.listener = listener;
  return session::run_scenario_text(text, "test", options);
}

}  // namespace own
