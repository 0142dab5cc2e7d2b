// Work that blocks the window shows a waiting screen, on which the user can cancel it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace ui {

struct Waiting {
  std::string what, more;
  std::string command;                    // the command line of the program that is waited for
  std::optional<std::uint64_t> permille;  // progress, if known
};
// Shows the waiting screen, and returns whether to keep waiting.
using Wait = std::function<bool(const Waiting&)>;

}  // namespace ui
