// Measures the time per request of the linearizability check. It checks the clients' answers first
// one by one, then as a whole history. Half of the requests are reads; the rest are put, cas and
// append. No answer is wrong.
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/bench/bench.h"
#include "app/simulation/checks/history_watch.h"
#include "app/simulation/checks/linearizability.h"
#include "raft/rng.h"

namespace bench {
namespace {

constexpr std::uint64_t kRequests = 10'000;

// Applies the request to the value, and fills in its answer.
void apply(sim::RequestView& request, std::optional<std::string>& value) {
  const sim::Request& asked = request.request;
  request.has_output = true;
  if (asked.operation == sim::Operation::kPut) value = asked.value;
  if (asked.operation == sim::Operation::kAppend) value = value.value_or("") + asked.value;
  request.output = value;
  if (asked.operation != sim::Operation::kCas) return;
  const bool matches = value == asked.expect;
  request.output = matches ? "true" : "false";
  if (matches) value = asked.value;
}

// Builds a history. Each client repeats three stages: it sends a request, the request takes effect,
// and the answer arrives. At each step, a randomly chosen client moves on by one stage.
sim::Requests made(std::uint64_t clients, std::uint64_t keys) {
  struct Client {
    std::size_t open = 0;
    std::uint8_t stage = 0;
  };
  constexpr sim::Operation kWrites[] = {sim::Operation::kPut, sim::Operation::kCas,
                                        sim::Operation::kAppend};
  raft::Rng rng(1, clients * keys);
  std::vector<Client> all(clients);
  std::vector<std::optional<std::string>> values(keys);
  std::vector<sim::RequestView> requests;
  std::uint64_t event = 0, busy = 0;
  while (requests.size() < kRequests || busy > 0) {
    Client& client = all[rng.below(clients)];
    ++event;
    if (client.stage == 0) {
      if (requests.size() == kRequests) continue;
      const std::uint64_t key = rng.below(keys);
      client.open = requests.size();
      sim::RequestView& request = requests.emplace_back();
      request.id = requests.size();
      request.call_event = event;
      request.request.key = std::to_string(key);
      request.request.value = std::to_string(event);
      request.request.expect = values[key];
      request.request.operation = rng.below(2) == 0 ? sim::Operation::kGet : kWrites[rng.below(3)];
      ++busy;
    } else if (client.stage == 1) {
      sim::RequestView& request = requests[client.open];
      apply(request, values[std::stoull(request.request.key)]);
    } else {
      requests[client.open].outcome = sim::Outcome::kOk;
      requests[client.open].return_event = event;
      --busy;
    }
    client.stage = static_cast<std::uint8_t>((client.stage + 1) % 3);
  }
  sim::Requests out;
  for (sim::RequestView& request : requests) out.push_back(std::move(request));
  return out;
}

}  // namespace

Status run_answers(const Emit& emit) {
  struct Case {
    const char* name;
    std::uint64_t clients, keys;
  };
  constexpr Case kCases[] = {{"answers-5c-8k", 5, 8},
                             {"answers-5c-1k", 5, 1},
                             {"answers-20c-1k", 20, 1},
                             {"answers-100c-8k", 100, 8}};
  for (const Case& one : kCases) {
    const sim::Requests requests = made(one.clients, one.keys);
    check::HistoryWatch watch;
    const Stopwatch watching;
    const bool all = watch.follow(requests, UINT64_MAX, UINT64_MAX);
    watching.emit(emit, one.name, kRequests);
    if (!all || !watch.unexplained().empty())
      return Error{Code::kCorruption, "the check finds fault with a right history"};
    emit(figure(one.name, "undecided keys", static_cast<double>(watch.undecided().size())));
    const Stopwatch searching;
    const check::LinearizabilityReport report =
        check::check_linearizability(check::history_of(requests));
    const std::string search = std::string(one.name) + "-search";
    searching.emit(emit, search, kRequests);
    emit(figure(search, "undecided keys", report.verdict == check::Verdict::kUnknown ? 1 : 0));
  }
  return ok();
}

}  // namespace bench
