// The format of the progress file (docs/formats.md). It has one JSON object per line, so a damaged
// line does not affect the others.
#pragma once

#include <string>
#include <string_view>

#include "app/teaching/progress/learnt.h"

namespace progress {

// Version 2 adds Practice.
inline constexpr std::uint64_t kVersion = 2;
inline constexpr std::uint64_t kMostBytes = 16u << 20;

struct Read {
  Learnt learnt;
  std::uint64_t version = kVersion;  // if above kVersion, nothing was read
  std::size_t damaged = 0;           // number of unreadable lines
};
Read read_learnt(std::string_view kept);
std::string print_learnt(const Learnt& learnt);  // empty if `learnt` is empty

}  // namespace progress
