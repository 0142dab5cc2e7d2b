// one-outcome: a request has one outcome, which is reported once. A server sends at most one answer
// for each request that it receives. A request that was finally refused never takes effect.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "app/simulation/checks/model.h"
#include "app/simulation/cluster/chunked.h"

namespace check {

class OutcomeChecks {
 public:
  void on_fact(const sim::Fact& fact, Findings& findings);

 private:
  struct Request {
    std::uint64_t client = 0;
    std::uint64_t sequence = 0;
    std::optional<sim::Ending> ending;  // nullopt: the request is still open
    Source ending_source;
  };

  void requested(const sim::Fact& fact, Findings& findings);
  void applied(const sim::Fact& fact, Findings& findings);

  Index seen_;  // the highest index that any node has applied; each entry is checked once
  sim::SparseTable<Request> requests_;            // by request id
  std::map<std::uint64_t, std::uint64_t> calls_;  // the number of requests of each client so far
  // The request id for each client and sequence number.
  std::map<std::uint64_t, sim::SparseTable<std::uint64_t>> by_sequence_;
  // The fact that applied the request, for each client and sequence number.
  std::map<std::uint64_t, sim::SparseTable<Source>> effects_;
  // How many answers each node may still send to each client.
  std::map<std::pair<NodeId, std::uint64_t>, std::int64_t> unanswered_;
};

}  // namespace check
