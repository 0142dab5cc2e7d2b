// Workload clients c101, c102, … Each pauses, sends a request, waits for the outcome, and repeats.
#include <algorithm>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"
#include "app/support/words/error.h"

namespace sim {

using words::phrase;

namespace {

constexpr std::uint64_t kMaxWorkloadClients = 100;

}  // namespace

Status Cluster::State::set_workload(const Workload& command) {
  const WorkloadOptions& options = command.options;
  if (command.clients > kMaxWorkloadClients) {
    return words::invalid(phrase("at most 100 clients can work at once"));
  }
  if (command.clients > 0 && options.operations.empty()) {
    return words::invalid(phrase("a workload needs at least one kind of operation"));
  }
  if (options.keys == 0 || options.keys > 1'000'000) {
    return words::invalid(phrase("a workload uses 1 to 1000000 keys"));
  }
  if (options.think.low > options.think.high) {
    return words::invalid(phrase("a workload's thinking time begins above its end"));
  }
  if (command.clients > 0) RAFT_TRY(check_read_mode(options.read));
  workload = options;
  for (auto& [id, client] : clients) {
    if (!client.rng || id < kFirstWorkloadClient + command.clients) continue;
    // The client finishes its open request and sends no more.
    client.rng.reset();
    if (!client.open) ++client.timer_stamp;
  }
  for (std::uint64_t i = 0; i < command.clients; ++i) {
    Client& client = clients[kFirstWorkloadClient + i];
    if (client.rng) continue;
    client.id = kFirstWorkloadClient + i;
    client.turn = {1 + i % config.nodes};
    client.rng = rng_of(Stream::kWorkload, client.id, ++client.shifts);
    if (!client.open) think(client);
  }
  return ok();
}

void Cluster::State::think(Client& client) {
  const std::uint64_t pause =
      client.rng->between(workload.think.low.millis, workload.think.high.millis);
  start_client_timer(client, {pause});
}

void Cluster::State::work(Client& client) {
  raft::Rng& rng = *client.rng;
  std::vector<Operation> reads, writes;
  for (const Operation operation : workload.operations) {
    (is_read(operation) ? reads : writes).push_back(operation);
  }
  const bool may_read = !reads.empty();
  const bool read = may_read && (writes.empty() ||
                                 rng.chance(workload.reads.numerator, workload.reads.denominator));
  Request request;
  request.client = client.id;
  const std::vector<Operation>& choice = read ? reads : writes;
  request.operation = choice.size() == 1 && read ? reads[0] : choice[rng.below(choice.size())];
  request.key = "k" + std::to_string(rng.below(workload.keys));
  if (read) {
    request.read = workload.read;
    if (request.operation == Operation::kScan) {
      request.value = "k" + std::to_string(rng.below(workload.keys));
      if (request.value < request.key) std::swap(request.key, request.value);
    }
  } else if (request.operation != Operation::kDelete) {
    // Each value is unique, so the history shows which write a read has seen.
    request.value = std::to_string(client.id) + "." + std::to_string(++client.values);
    if (request.operation == Operation::kAppend) request.value += ",";
  }
  if (request.operation == Operation::kCas) {
    const auto known = client.seen.find(request.key);
    if (known != client.seen.end()) request.expect = known->second;
  }
  // The call fails only for a lease read, if check-quorum was switched off in the meantime.
  if (!call(request)) think(client);
}

// Records the key's value as this client last saw it. Its next cas expects that value.
void Cluster::State::learn(Client& client, const RequestView& record) {
  const Operation operation = record.request.operation;
  if (operation == Operation::kScan || operation == Operation::kReadIndex) return;
  if (record.outcome != Outcome::kOk) return;
  auto& seen = client.seen[record.request.key];
  if (operation == Operation::kGet || operation == Operation::kAppend) {
    seen = record.output;
  } else if (operation == Operation::kDelete) {
    seen = std::nullopt;
  } else if (operation == Operation::kPut || record.output == "true") {  // true: a successful cas
    seen = record.request.value;
  }
}

}  // namespace sim
