// How many seeds a test of random runs tries: RAFTARIUM_SEEDS, or else its usual few.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <string>

inline std::uint64_t seeds_wanted(std::uint64_t usual) {
  const char* const text = std::getenv("RAFTARIUM_SEEDS");
  return text != nullptr ? std::stoull(text) : usual;
}
