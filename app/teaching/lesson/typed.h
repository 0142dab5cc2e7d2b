// Reads the input of a lesson or puzzle in the terminal, with a limit on the length of a line.
#pragma once

#include <cstddef>
#include <istream>
#include <optional>
#include <string>

#include "raft/result.h"

namespace lesson {

// The same limit as for a line of a scenario.
inline constexpr std::size_t kMostTypedBytes = 16u << 20;

class Typed {
 public:
  explicit Typed(std::istream& in) : in_(&in) {}

  // Returns the next line without its '\n'. Returns nullopt at the end, or if the line is too long.
  std::optional<std::string> line();
  // Returns an error if reading stopped because a line was too long.
  const Status& ended() const { return ended_; }

 private:
  std::istream* in_;
  Status ended_ = ok();
};

}  // namespace lesson
