// What a client waits for, and until when.
#pragma once

#include <cstdint>
#include <optional>
#include "app/simulation/analysis/moment.h"

namespace analysis {

// What a client does if no answer comes.
struct Wait {
  sim::Instant until;
  bool tries_again = false;  // otherwise it gives up then

  // A puzzle's client is so patient that nobody will see the end.
  bool is_endless(sim::Instant now) const { return until > now + sim::ticks(5000); }
};
// Returns nullopt if the request has ended.
std::optional<Wait> wait_of(const ClusterView& view, const sim::RequestView& request);

// Returns the request of this run whose entries carry this client and number, or null.
const sim::RequestView* request_of(const ClusterView& view, std::uint64_t client,
                                   std::uint64_t sequence);

// One message between a client and a node. The duplicates that the network made count as the same
// message. Each part is null if there is none.
struct Leg {
  const Fact* sent = nullptr;
  const Fact* arrived = nullptr;
  const Fact* lost = nullptr;
  const sim::MessageView* in_flight = nullptr;
};

// The latest attempt of a pending request: to the node that the client asked, and back.
struct Attempt {
  Leg request, answer;
  const Fact* appended = nullptr;  // the node has put the request into its log
  const Fact* crashed = nullptr;   // the node has crashed since the request arrived
  bool is_only_one = false;        // neither the client nor the network repeats it
};
Attempt attempt_of(const Moment& moment, const sim::RequestView& request);

}  // namespace analysis
