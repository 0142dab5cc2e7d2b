#include <algorithm>
#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "app/checking/readers/trace_steps.h"

namespace check {
namespace {

using sim::Endpoint;
using sim::FactKind;

// The most unmatched send lines that a receive line is compared with. The limit is needed because
// the send lines of lost messages are never matched and pile up.
constexpr std::size_t kMostCompared = 64;

bool of_message(const TraceRecord& record) {
  return record.known == FactKind::kSend || record.known == FactKind::kReceive ||
         record.known == FactKind::kDrop || record.known == FactKind::kDuplicate;
}

Endpoint sender(const TraceRecord& record) {
  const Endpoint here{record.node, 0};
  return record.from.value_or(record.known == FactKind::kReceive ? Endpoint{} : here);
}

Endpoint receiver(const TraceRecord& record) {
  const Endpoint here{record.node, 0};
  return record.to.value_or(record.known == FactKind::kReceive ? here : Endpoint{});
}

// Returns true if two senders use the same message number, or if new numbers could overflow.
bool servers_count_for_themselves(const std::vector<TraceRecord>& run) {
  std::map<std::uint64_t, Endpoint> senders;
  for (const TraceRecord& record : run) {
    if (record.message && *record.message > INT64_MAX / 2) return true;
    if (record.known != FactKind::kSend || !record.message) continue;
    const auto [known, added] = senders.try_emplace(*record.message, sender(record));
    if (!added && !(known->second == sender(record))) return true;
  }
  return false;
}

void number_by_sender(std::vector<TraceRecord>& run) {
  std::map<std::pair<Endpoint, std::uint64_t>, std::uint64_t> numbers;
  for (TraceRecord& record : run) {
    if (!of_message(record) || !record.message) continue;
    if (sender(record) == Endpoint{}) {
      record.message.reset();  // the sender is unknown
    } else {
      record.message =
          numbers.try_emplace({sender(record), *record.message}, numbers.size() + 1).first->second;
    }
  }
}

template <class T>
bool agree(const std::optional<T>& a, const std::optional<T>& b) {
  return !a || !b || *a == *b;
}

bool fits(const TraceRecord& sent, const TraceRecord& end) {
  return agree(sent.message_term, end.message_term) && agree(sent.reject, end.reject) &&
         agree(sent.index, end.index);
}

void match_the_rest(std::vector<TraceRecord>& run) {
  std::map<std::tuple<Endpoint, Endpoint, std::string>, std::deque<TraceRecord*>> open;
  std::uint64_t last = 0;
  for (const TraceRecord& record : run) last = std::max(last, record.message.value_or(0));
  for (TraceRecord& record : run) {
    if (!of_message(record) || record.message || record.known == FactKind::kDuplicate) continue;
    auto& sends = open[{sender(record), receiver(record), record.type}];
    if (record.known == FactKind::kSend) {
      if (record.to) sends.push_back(&record);
      continue;
    }
    const auto compared =
        sends.begin() + static_cast<std::ptrdiff_t>(std::min(sends.size(), kMostCompared));
    const auto found = std::find_if(sends.begin(), compared,
                                    [&](const TraceRecord* sent) { return fits(*sent, record); });
    if (found == compared) continue;
    record.message = (*found)->message = ++last;
    sends.erase(found);
  }
}

}  // namespace

void number_messages(std::vector<TraceRecord>& run) {
  if (servers_count_for_themselves(run)) number_by_sender(run);
  match_the_rest(run);
}

}  // namespace check
