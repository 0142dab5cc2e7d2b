#include <algorithm>
#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "app/addons/own_raft/readers/trace_steps.h"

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

struct MessageNumbers {
  bool ambiguous = false;  // two senders use the same number, or new numbers could overflow
  bool missing = false;    // a line of a message has none
};

MessageNumbers look_at_numbers(const PackedTrace& run) {
  MessageNumbers out;
  std::vector<std::pair<std::uint64_t, Endpoint>> sent;
  run.look([&](const TraceRecord& record) {
    out.ambiguous = out.ambiguous || record.message.value_or(0) > INT64_MAX / 2;
    out.missing = out.missing || (of_message(record) && !record.message);
    if (record.known == FactKind::kSend && record.message)
      sent.emplace_back(*record.message, sender(record));
  });
  if (!std::is_sorted(sent.begin(), sent.end())) std::sort(sent.begin(), sent.end());
  const auto clash = [](const auto& a, const auto& b) {
    return a.first == b.first && a.second != b.second;
  };
  out.ambiguous =
      out.ambiguous || std::adjacent_find(sent.begin(), sent.end(), clash) != sent.end();
  return out;
}

void number_by_sender(PackedTrace& run) {
  std::map<std::pair<Endpoint, std::uint64_t>, std::uint64_t> numbers;
  run.edit([&](TraceRecord& record) {
    if (!of_message(record) || !record.message) return;
    if (sender(record) == Endpoint{}) {
      record.message.reset();  // the sender is unknown
    } else {
      record.message =
          numbers.try_emplace({sender(record), *record.message}, numbers.size() + 1).first->second;
    }
  });
}

// A send line without a number that is not matched yet.
struct OpenSend {
  std::size_t place = 0;
  std::optional<raft::Term> message_term;
  std::optional<bool> reject;
  std::optional<raft::Index> index;
};

template <class T>
bool agree(const std::optional<T>& a, const std::optional<T>& b) {
  return !a || !b || *a == *b;
}

bool fits(const OpenSend& sent, const TraceRecord& end) {
  return agree(sent.message_term, end.message_term) && agree(sent.reject, end.reject) &&
         agree(sent.index, end.index);
}

void match_the_rest(PackedTrace& run) {
  std::map<std::tuple<Endpoint, Endpoint, std::string>, std::deque<OpenSend>> open;
  std::vector<std::uint64_t> pairs;  // for each line, the number of its pair; 0: none
  std::uint64_t count = 0;
  std::uint64_t last = 0;
  run.look([&](const TraceRecord& record) {
    last = std::max(last, record.message.value_or(0));
    pairs.push_back(0);
    if (!of_message(record) || record.message || record.known == FactKind::kDuplicate) return;
    auto& sends = open[{sender(record), receiver(record), record.type}];
    if (record.known == FactKind::kSend) {
      if (record.to)
        sends.push_back({pairs.size() - 1, record.message_term, record.reject, record.index});
      return;
    }
    const auto compared =
        sends.begin() + static_cast<std::ptrdiff_t>(std::min(sends.size(), kMostCompared));
    const auto found = std::find_if(sends.begin(), compared,
                                    [&](const OpenSend& sent) { return fits(sent, record); });
    if (found == compared) return;
    pairs.back() = pairs[found->place] = ++count;
    sends.erase(found);
  });
  if (count == 0) return;
  std::size_t place = 0;
  run.edit([&](TraceRecord& record) {
    if (const std::uint64_t pair = pairs[place++]; pair != 0) record.message = last + pair;
  });
}

}  // namespace

void number_messages(PackedTrace& run) {
  const MessageNumbers numbers = look_at_numbers(run);
  if (numbers.ambiguous) number_by_sender(run);
  if (numbers.ambiguous || numbers.missing) match_the_rest(run);
}

}  // namespace check
