// The file in which it is kept (docs/formats.md): a JSON object a line, so that what one damaged
// line says is all that is lost.
#pragma once

#include <string>
#include <string_view>

#include "app/teaching/progress/learnt.h"

namespace progress {

inline constexpr std::uint64_t kVersion = 1;
inline constexpr std::uint64_t kMostBytes = 16u << 20;

struct Read {
  Learnt learnt;
  std::uint64_t version = kVersion;  // a higher one: nothing of it was read
  std::size_t damaged = 0;           // lines that say nothing
};
Read read_learnt(std::string_view kept);
std::string print_learnt(const Learnt& learnt);  // empty if there is nothing

}  // namespace progress
