// Gives each fact a vector clock. Each node and client has a counter, and the clocks merge when a
// message arrives.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "app/simulation/cluster/fact.h"

namespace exporter {

class VectorClocks {
 public:
  // Returns "n3" or "c1"; empty for the network and the user, which have no clock.
  static std::string host(const sim::Fact& fact);
  // Counts the fact and returns the clock after it as JSON, such as {"c1":2,"n1":7}; empty if it
  // has no host. REQUIRES: it gets every fact once, in order.
  std::string count(const sim::Fact& fact);

 private:
  using Clock = std::map<std::string, std::uint64_t>;

  std::map<std::string, Clock> clocks_;
  std::map<std::uint64_t, Clock> sent_;  // by send fact; kept until the message arrives or is lost
};

}  // namespace exporter
