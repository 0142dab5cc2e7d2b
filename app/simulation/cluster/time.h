// Simulated time, counted in thousandths of a tick. Users see it in ticks: 12.350.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

namespace sim {

struct Duration {
  std::uint64_t millis = 0;  // thousandths of a tick
  auto operator<=>(const Duration&) const = default;
};

struct Instant {
  std::uint64_t millis = 0;  // thousandths of a tick since the cluster booted
  auto operator<=>(const Instant&) const = default;
};

constexpr Duration ticks(std::uint64_t n) { return {n * 1000}; }
constexpr Instant operator+(Instant at, Duration d) { return {at.millis + d.millis}; }
constexpr Duration operator-(Instant end, Instant start) { return {end.millis - start.millis}; }

// A point in a run: the instant, and the number of events so far.
struct Position {
  Instant at;
  std::uint64_t events = 0;
  bool operator==(const Position&) const = default;
};

// Prints the time with three decimals, as on the screen: "12.350".
std::string screen_text(Instant at);
// Prints the time without trailing zeros, as in scenarios: "12.35", "12".
std::string short_text(Duration d);

}  // namespace sim
