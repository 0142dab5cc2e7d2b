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
  // Returns the name of the node or client at which the fact happened, such as "n3" or "c1". The
  // name is empty for the network and the user, which have no clock.
  static std::string host(const sim::Fact& fact);
  // Advances the clock of the fact's host and returns it as JSON, such as {"c1":2,"n1":7}. Returns
  // "" if the fact has no host. REQUIRES: it is called once for every fact, in order.
  std::string count(const sim::Fact& fact);

 private:
  using Clock = std::map<std::string, std::uint64_t>;

  std::map<std::string, Clock> clocks_;
  // The clock that each message in flight carries, by the id of the fact that sent it.
  std::map<std::uint64_t, Clock> sent_;
};

}  // namespace exporter
