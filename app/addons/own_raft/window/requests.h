// What the panels of the user's own core can ask for.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/requests.h"

namespace ui {

// Starts this program as the nodes' core. Send this only when the user has explicitly asked for it.
struct StartCore {
  std::string command;
  bool go_on = false;    // continue the current run instead of starting a new one
  std::string build{};   // runs before each start; may be empty
  std::string folder{};  // has the source; empty: it follows from the command
};
struct OpenCheck {
  std::string name;  // of a row of CoreChecking
};
struct ChooseCourse {
  bool lab = false;  // as with `core check --lab`
};

void carry_out(const StartCore& ask, Common& app);
void carry_out(const OpenCheck& ask, Common& app);
void carry_out(const ChooseCourse& ask, Common& app);

}  // namespace ui
