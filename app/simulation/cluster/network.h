// Value types for links: delays, ratios and presets. The cluster owns the messages and the
// randomness.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "app/simulation/cluster/time.h"

namespace sim {

// A fraction with a denominator above 0. It is never reduced, so that it prints as it was written.
struct Ratio {
  std::uint64_t numerator = 0;
  std::uint64_t denominator = 1;
  bool operator==(const Ratio&) const = default;
};

struct DelayRange {
  Duration low;
  Duration high;  // inclusive
  bool operator==(const DelayRange&) const = default;
};

// The delay, loss rate and duplication rate of one direction of a link.
struct LinkQuality {
  DelayRange delay{{200}, {800}};
  Ratio loss{0, 1};
  Ratio duplicate{0, 1};
  bool operator==(const LinkQuality&) const = default;
};

// Returns the preset perfect, lan, wan, lossy or adversarial, or nullopt for any other name.
std::optional<LinkQuality> network_preset(std::string_view name);

}  // namespace sim
