#include "app/simulation/checks/history.h"

#include <map>
#include <set>
#include <utility>

#include "app/simulation/checks/operations.h"

namespace check {
namespace {

// history_of() adds this to renumber a client. No scenario can use a client number this high.
constexpr std::uint64_t kClientStep = 1000000;

HistoryOp op_of(sim::Operation operation) {
  switch (operation) {
    case sim::Operation::kPut:
      return HistoryOp::kPut;
    case sim::Operation::kDelete:
      return HistoryOp::kDelete;
    case sim::Operation::kCas:
      return HistoryOp::kCas;
    case sim::Operation::kAppend:
      return HistoryOp::kAppend;
    case sim::Operation::kGet:
    case sim::Operation::kScan:
    case sim::Operation::kReadIndex:
      break;
  }
  return HistoryOp::kGet;
}

// Returns every key that a request names or that a scan has found.
std::set<std::string> known_keys(const sim::Requests& requests) {
  std::set<std::string> keys;
  for (const sim::RequestView& request : requests) {
    const sim::Operation operation = request.request.operation;
    if (operation == sim::Operation::kReadIndex) continue;
    if (operation != sim::Operation::kScan) keys.insert(request.request.key);
    for (const auto& [key, value] : request.rows) keys.insert(key);
  }
  return keys;
}

// Adds a scan as one get for each key in its range, because the checker looks at one key at a time.
void add_scan(const sim::RequestView& request, const std::set<std::string>& keys,
              Operation operation, History& history) {
  operation.scan = request.id;
  operation.has_output = operation.effect == Effect::kDone;
  for (auto key = keys.lower_bound(request.request.key);
       key != keys.end() && *key <= request.request.value; ++key) {
    operation.key = *key;
    operation.output.reset();
    for (const auto& [found, value] : request.rows) {
      if (found == *key) operation.output = value;
    }
    history.operations.push_back(operation);
  }
}

}  // namespace

bool answers_with_bool(HistoryOp op) { return op == HistoryOp::kCas || op == HistoryOp::kDelete; }
bool has_value(HistoryOp op) {
  return op == HistoryOp::kPut || op == HistoryOp::kCas || op == HistoryOp::kAppend;
}

std::string_view history_op_name(HistoryOp op) {
  constexpr std::string_view kNames[] = {"get", "put", "delete", "cas", "append"};
  return kNames[static_cast<std::uint8_t>(op)];
}

Effect effect_of(const sim::RequestView& request) {
  switch (request.outcome) {
    case sim::Outcome::kOk:
      return Effect::kDone;
    case sim::Outcome::kDropped:
      return Effect::kNever;
    case sim::Outcome::kRefused:
      // A "stale-command" refusal is for a retry, and an earlier try may have taken effect.
      return request.reason == "stale-command" ? Effect::kUnknown : Effect::kNever;
    case sim::Outcome::kPending:
    case sim::Outcome::kUnknown:
      break;
  }
  return Effect::kUnknown;
}

Operation operation_of(const sim::RequestView& request) {
  Operation operation;
  operation.client = request.client;
  operation.op = op_of(request.request.operation);
  operation.key = request.request.key;
  if (has_value(operation.op)) operation.value = request.request.value;
  if (operation.op == HistoryOp::kCas) operation.expect = request.request.expect;
  operation.call = request.call_event;
  operation.effect = effect_of(request);
  if (operation.effect != Effect::kUnknown) operation.returned = request.return_event;
  if (operation.effect == Effect::kDone && request.has_output && operation.op != HistoryOp::kPut) {
    operation.has_output = true;
    if (answers_with_bool(operation.op)) {
      operation.truth = request.output == "true";
    } else {
      operation.output = request.output;
    }
  }
  return operation;
}

History history_of(const sim::Requests& requests) {
  History history;
  std::map<std::uint64_t, std::uint64_t> renumbered;  // how often each client was renumbered
  const std::set<std::string> keys = known_keys(requests);
  for (const sim::RequestView& request : requests) {
    // A read-index request has no key.
    if (request.request.operation == sim::Operation::kReadIndex) continue;
    Operation operation = operation_of(request);
    std::uint64_t& before = renumbered[request.client];
    operation.client += kClientStep * before;
    if (operation.effect == Effect::kUnknown) ++before;
    if (request.request.operation == sim::Operation::kScan) {
      add_scan(request, keys, std::move(operation), history);
    } else {
      history.operations.push_back(std::move(operation));
    }
  }
  return history;
}

}  // namespace check
