// How much a test tries. scripts/night asks for more.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <string>

// True if the slow cases should run, too.
inline bool is_thorough() { return std::getenv("RAFTARIUM_THOROUGH") != nullptr; }

// Returns RAFTARIUM_SEEDS, or else the usual few.
inline std::uint64_t seeds_wanted(std::uint64_t usual) {
  const char* const text = std::getenv("RAFTARIUM_SEEDS");
  return text != nullptr ? std::stoull(text) : usual;
}
