#pragma once

#include <cstdint>
#include <ctime>

inline std::int64_t cpu_microseconds() {
  return std::int64_t{std::clock()} * 1000000 / CLOCKS_PER_SEC;
}
