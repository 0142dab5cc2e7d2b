#include "tests/claims/why/beliefs.h"

#include "app/simulation/scenario/text.h"

namespace claims {

std::vector<std::string> beliefs_about(const sim::ClusterView& view, raft::Rng& dice,
                                       std::size_t most_requests) {
  std::vector<std::string> beliefs = {"leader n2",
                                      "no leader",
                                      "role n3 = candidate",
                                      "up n1",
                                      "halted n2",
                                      "term n1 = 1",
                                      "commit n3 >= 4",
                                      "applied n2 = 2",
                                      "first n1 > 1",
                                      "last n3 < 3",
                                      "durable n1 > 5",
                                      "length n2 = 3",
                                      "vote n3 = n1",
                                      "log n1 = 1:1",
                                      "in-flight append n1->n2 > 0",
                                      "progress n1 n2 = probe",
                                      "match n1 n3 >= 4",
                                      "snapshots *->n3 = 1",
                                      "disks 3 >= 5",
                                      "committed 3:1",
                                      "peers n1 = 4",
                                      "voters = {n1 n2}",
                                      "converged"};
  for (const sim::RequestView& one : view.requests) {
    if (view.requests.size() - one.id >= most_requests) continue;
    const std::string result = "result r" + std::to_string(one.id) + " = ok";
    if (!sim::is_write(one.request.operation)) {
      beliefs.push_back(result + " 2");
      continue;
    }
    beliefs.push_back(result);
    beliefs.insert(beliefs.end(), 3,
                   "value n" + std::to_string(1 + dice.below(3)) + " " +
                       scenario::printed_value(one.request.key) + " = " +
                       scenario::printed_value(one.request.value));
  }
  return beliefs;
}

}  // namespace claims
