#include "app/simulation/checks/newer.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/checks/linearizability.h"
#include "app/simulation/checks/operations.h"

namespace check {
namespace {

constexpr std::uint64_t kLooksBack = 4096;  // how many requests the search looks back
constexpr std::size_t kMostProofs = 64;     // how many requests it tries as proof of a stale read
constexpr std::size_t kMostWriters = 16;

using Value = std::optional<std::string>;

bool reads(const sim::RequestView& request) { return sim::is_read(request.request.operation); }

// Returns the request as a plain write or read of `value`.
Operation plain(const sim::RequestView& request, const Value& value) {
  Operation out;
  out.op = reads(request) ? HistoryOp::kGet : value ? HistoryOp::kPut : HistoryOp::kDelete;
  out.call = request.call_event;
  out.effect = effect_of(request);
  out.returned = request.return_event;
  if (reads(request)) {
    out.has_output = true;
    out.output = value;
  } else {
    out.value = value.value_or("");
  }
  return out;
}

}  // namespace

std::optional<Value> value_told(const sim::RequestView& request, std::string_view key) {
  const sim::Request& asked = request.request;
  if (asked.operation == sim::Operation::kReadIndex || effect_of(request) == Effect::kNever)
    return std::nullopt;
  const bool done = request.outcome == sim::Outcome::kOk;
  if (asked.operation == sim::Operation::kScan) {
    if (!done || key < asked.key || key > asked.value) return std::nullopt;
    for (const auto& [found, value] : request.rows) {
      if (found == key) return Value(value);
    }
    return Value();
  }
  if (asked.key != key) return std::nullopt;
  switch (asked.operation) {
    case sim::Operation::kPut:
      return Value(asked.value);
    case sim::Operation::kDelete:
      return Value();
    case sim::Operation::kCas:
      if (done && request.output != "true") return std::nullopt;
      return Value(asked.value);
    case sim::Operation::kGet:
    case sim::Operation::kAppend:
      return done && request.has_output ? std::optional(request.output) : std::nullopt;
    case sim::Operation::kScan:
    case sim::Operation::kReadIndex:
      break;
  }
  return std::nullopt;
}

std::uint64_t newer_than(const sim::Requests& requests, const sim::RequestView& read,
                         std::string_view key) {
  const auto given = value_told(read, key);
  if (!given || !reads(read)) return 0;
  // The requests for this key that began before the read was answered, latest first.
  std::vector<std::pair<const sim::RequestView*, Value>> others;
  std::uint64_t last = read.id;
  while (last < requests.size() && requests[last].call_event <= read.return_event) ++last;
  for (std::uint64_t i = last; i > 0 && i + kLooksBack > last; --i) {
    const sim::RequestView& other = requests[i - 1];
    if (other.id == read.id) continue;
    if (auto value = value_told(other, key)) others.emplace_back(&other, std::move(*value));
  }
  const auto add_writers = [&](History& history, const Value& value) {
    std::size_t writers = 0;
    for (const auto& [other, written] : others) {
      if (reads(*other) || written != value || ++writers > kMostWriters) continue;
      history.operations.push_back(plain(*other, written));
    }
    return writers > 0;
  };
  History base{{plain(read, *given)}};
  // To prove the read stale, `others` must contain a write of the value that was read.
  if (!add_writers(base, *given) && *given) return 0;
  std::uint64_t found = 0;
  std::size_t tried = 0;
  for (const auto& [other, value] : others) {
    const bool over = effect_of(*other) == Effect::kDone && other->return_event < read.call_event;
    if (!over || value == *given || (found != 0 && reads(*other))) continue;
    if (++tried > kMostProofs) break;
    History both = base;
    both.operations.push_back(plain(*other, value));
    if (reads(*other) && !add_writers(both, value)) continue;
    if (check_linearizability(both).verdict != Verdict::kNotLinearizable) continue;
    found = other->id;
    if (!reads(*other)) break;
  }
  return found;
}

}  // namespace check
