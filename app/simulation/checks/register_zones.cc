#include <algorithm>
#include <utility>
#include <vector>

#include "app/simulation/checks/key_searches.h"

namespace check {
namespace {

constexpr std::uint32_t kMissing = UINT32_MAX;

struct Register {
  // For each operation, the number of the write that produced its value. Write 0 stands for the
  // initial value.
  std::vector<std::uint32_t> writes;
  std::uint32_t values = 1;
  std::vector<std::uint32_t> returns;  // for each operation, its return's position in key.moments
};

std::optional<Register> register_of(const KeyHistory& key) {
  Register out;
  const auto& operations = key.operations;
  // Each written value with the number of its write.
  std::vector<std::pair<Fingerprint, std::uint32_t>> written{{Fingerprint{}, 0}};
  out.writes.resize(operations.size(), kMissing);
  for (std::size_t i = 0; i < operations.size(); ++i) {
    const KeyOperation& op = operations[i];
    const bool writes = op.op == HistoryOp::kPut || (op.op == HistoryOp::kDelete && !op.has_output);
    if (!writes && op.op != HistoryOp::kGet) return std::nullopt;
    if (!writes) continue;
    out.writes[i] = out.values++;
    written.emplace_back(op.value, out.writes[i]);
  }
  std::sort(written.begin(), written.end());
  for (std::size_t i = 0; i < operations.size(); ++i) {
    if (operations[i].op != HistoryOp::kGet) continue;
    const Fingerprint& value = operations[i].seen;
    const auto found = std::lower_bound(written.begin(), written.end(), std::pair(value, 0u));
    if (found == written.end() || found->first != value) continue;
    const auto other = std::next(found);
    if (other != written.end() && other->first == value) return std::nullopt;
    out.writes[i] = found->second;
  }
  out.returns.resize(operations.size(), kMissing);
  for (std::size_t at = 0; at < key.moments.size(); ++at) {
    const KeyMoment& moment = key.moments[at];
    if (moment.is_return) out.returns[moment.subject] = static_cast<std::uint32_t>(at);
  }
  return out;
}

// Returns true if the first `moments` calls and returns are linearizable. Each value has a zone,
// which is the time from the first return to the last call of the operations that write or read it.
// If that return comes before that call, the key must hold the value all that time, so no two such
// zones may overlap. Otherwise the operations all overlap and can take effect at one moment. That
// moment must not lie inside a zone where the key holds another value.
bool zones_fit(const KeyHistory& key, const Register& reg, std::size_t moments) {
  struct Zone {
    std::uint32_t first_return = kMissing;
    std::uint32_t last_call = 0;
    bool written = false;
  };
  std::vector<Zone> zones(reg.values);
  zones[0] = {0, 0, true};
  for (std::uint32_t at = 0; at < moments; ++at) {
    const KeyMoment& moment = key.moments[at];
    const std::uint32_t write = reg.writes[moment.subject];
    const bool reads = key.operations[moment.subject].op == HistoryOp::kGet;
    if (reads && reg.returns[moment.subject] >= moments) continue;  // the read is still open
    if (write == kMissing) return false;
    Zone& zone = zones[write];
    // Moments count from 1 here, because the initial value is written at 0.
    if (moment.is_return) {
      if (!zone.written) return false;  // the value was read before its write was called
      zone.first_return = std::min(zone.first_return, at + 1);
    } else {
      zone.last_call = at + 1;
      zone.written = zone.written || !reads;
    }
  }
  std::vector<std::pair<std::uint32_t, std::uint32_t>> spans;
  for (const Zone& zone : zones) {
    if (zone.first_return < zone.last_call) spans.emplace_back(zone.first_return, zone.last_call);
  }
  std::sort(spans.begin(), spans.end());
  for (std::size_t i = 1; i < spans.size(); ++i) {
    if (spans[i].first < spans[i - 1].second) return false;
  }
  return std::none_of(zones.begin(), zones.end(), [&](const Zone& zone) {
    if (zone.first_return < zone.last_call) return false;
    const auto later =
        std::lower_bound(spans.begin(), spans.end(), std::pair(zone.last_call, std::uint32_t{0}));
    return later != spans.begin() && zone.first_return < std::prev(later)->second;
  });
}

}  // namespace

std::optional<Judgement> judge_register(const KeyHistory& key) {
  const std::optional<Register> reg = register_of(key);
  if (!reg) return std::nullopt;
  std::size_t low = 0, high = key.moments.size();
  if (zones_fit(key, *reg, high)) return Judgement{};
  // A binary search works, because a prefix that is not linearizable stays so when it grows.
  while (low + 1 < high) {
    const std::size_t middle = (low + high) / 2;
    (zones_fit(key, *reg, middle) ? low : high) = middle;
  }
  return Judgement{Fit::kUnexplained, high - 1};
}

}  // namespace check
