// What the search dialog remembers.
#pragma once

#include <cstdint>
#include <string>

namespace ui {

struct SearchState {
  bool from_here = false;  // at the moment that is shown; else with new nodes
  std::string terms = "2", entries = "2", crashes = "1";
  std::string goal;  // a predicate; empty: whatever breaks a rule
  bool running = false;
  std::uint64_t states = 0, depth = 0;
  std::string told;  // how the last one ended that has found nothing
};

}  // namespace ui
