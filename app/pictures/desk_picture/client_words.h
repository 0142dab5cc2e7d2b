// Which clients a picture shows, and the words beside each of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/cluster/view.h"

namespace scene {

struct ShownClients {
  std::vector<const sim::RequestView*>
      requests;          // each client's latest, in the order of the clients
  std::size_t more = 0;  // how many clients are left out
};
// Prefers the client of `told_request`, then those that have waited longest, then the newest
// answers.
ShownClients shown_clients(const sim::ClusterView& view, std::uint64_t told_request,
                           std::size_t most = 3);

struct ClientWords {
  std::string name;     // "c1"
  std::string request;  // "write x=2"
  std::string first;    // "asked n2, no answer", or "n3 answered:"
  std::string second;   // "retries in 8 ticks", or "done"
};
// Says what the client has heard. Whether an answer is right is for the checks to say.
ClientWords client_words(const sim::ClusterView& view, const sim::RequestView& request);

}  // namespace scene
