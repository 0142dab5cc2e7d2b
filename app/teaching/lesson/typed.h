// What somebody types into a lesson or a puzzle in the terminal, or hands it through a pipe.
#pragma once

#include <cstddef>
#include <istream>
#include <optional>
#include <string>

#include "raft/result.h"

namespace lesson {

// As long as a line of a scenario may be.
inline constexpr std::size_t kMostTypedBytes = 16u << 20;

class Typed {
 public:
  explicit Typed(std::istream& in) : in_(&in) {}

  // The next line without its end; nullopt: there is no more, or it is too long to be one.
  std::optional<std::string> line();
  // Whether the input ended of itself.
  const Status& ended() const { return ended_; }

 private:
  std::istream* in_;
  Status ended_ = ok();
};

}  // namespace lesson
