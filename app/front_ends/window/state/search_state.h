// The state of the search dialog.
#pragma once

#include <cstdint>
#include <string>

namespace ui {

struct SearchState {
  bool from_here = false;  // start at the shown moment instead of with a new cluster
  std::string terms = "2", entries = "2", crashes = "1";
  std::string goal;  // a predicate; empty: look for any violation
  bool running = false;
  std::uint64_t states = 0, depth = 0;
  std::string told;  // the message of the last search that found nothing
};

}  // namespace ui
