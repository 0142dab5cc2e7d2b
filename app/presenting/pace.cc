#include "app/presenting/pace.h"

#include <algorithm>
#include <iterator>

namespace explain {
namespace {

// The playback time of one tick at normal speed.
constexpr double kSecondsPerTick = 0.7;
// Playback runs at normal speed around a notable event. kBefore and kBehind are the times before
// and after the event, in thousandths of a tick. The quiet time between two events plays in at most
// kRush seconds.
constexpr std::uint64_t kBefore = 1200, kBehind = 600;
constexpr double kRush = 0.5;
// An initial pause in seconds, so that the user can look at the picture before it changes.
constexpr double kFirstLook = 0.3;

// Returns the seconds for which playback rests at such a change.
double rest_at(decisions::Weight change) {
  if (change >= decisions::Weight::kAsksAgain) return 0.8;
  return change >= decisions::Weight::kLoss ? 0.45 : 0.2;
}

bool is_earlier(const sim::Position& a, const sim::Position& b) {
  return a.at != b.at ? a.at < b.at : a.events < b.events;
}

double even(std::uint64_t millis) { return static_cast<double>(millis) / 1000 * kSecondsPerTick; }

}  // namespace

Pace::Pace(const std::deque<sim::Fact>& facts, const sim::Position& from, const sim::Position& to) {
  // If playback is too long, pause for fewer events. If needed, speed it up to fit in kMost
  // seconds.
  bool much = false;
  for (const decisions::Weight least :
       {decisions::Weight::kArrival, decisions::Weight::kLoss, decisions::Weight::kVote}) {
    lay(facts, from, to, least);
    if (seconds() <= kMost) break;
    much = true;
  }
  constexpr double kSeen = 0.5;
  const double whole = seconds();
  double scale = 1;
  if (much) scale = kMost / whole;
  if (!much && whole < kLeast) scale = whole < kFirstLook + kSeen ? 0 : kLeast / whole;
  for (Key& key : keys_) key.second *= scale;
}

Pace::Pace(const std::deque<sim::Fact>& facts, const std::vector<sim::Position>& stations,
           double most)
    : keys_{{0, stations.front()}} {
  constexpr double kReading = 1.2;
  for (std::size_t i = 1; i < stations.size(); ++i) {
    if (stations[i] == stations[i - 1]) continue;
    stay(kReading);
    const Pace part(facts, stations[i - 1], stations[i]);
    const double begun = seconds(), scale = part.seconds() > most ? most / part.seconds() : 1;
    for (const Key& key : part.keys_) keys_.push_back({begun + key.second * scale, key.at});
  }
}

void Pace::lay(const std::deque<sim::Fact>& facts, const sim::Position& from,
               const sim::Position& to, decisions::Weight least) {
  keys_ = {{0, from}};
  stay(kFirstLook);
  std::uint64_t event = from.events;
  for (const sim::Fact& fact : facts) {
    if (fact.event <= event || fact.event > to.events) continue;
    event = fact.event;
    const decisions::Weight change = decisions::weight_in(facts, event);
    if (change < least) continue;
    pass({fact.at, event});
    stay(rest_at(change));
  }
  pass(to);
}

void Pace::wait_first(double seconds) {
  const Key first = keys_.front();
  for (Key& key : keys_) key.second += seconds;
  keys_.insert(keys_.begin(), first);
}

void Pace::stay(double seconds) {
  if (seconds > 0) keys_.push_back({keys_.back().second + seconds, keys_.back().at});
}

void Pace::pass(const sim::Position& to) {
  const Key last = keys_.back();
  const std::uint64_t span = to.at.millis - std::min(last.at.at.millis, to.at.millis);
  if (span <= kBehind + kBefore) {
    keys_.push_back({last.second + even(span), to});
    return;
  }
  const std::uint64_t quiet = span - kBehind - kBefore;
  double second = last.second + even(kBehind);
  sim::Position at = last.at;
  at.at = at.at + sim::Duration{kBehind};
  keys_.push_back({second, at});
  second += std::min(kRush, even(quiet));
  at.at = at.at + sim::Duration{quiet};
  keys_.push_back({second, at});
  keys_.push_back({second + even(kBefore), to});
}

double Pace::second_of(const sim::Position& at) const {
  const auto next = std::find_if(keys_.begin(), keys_.end(),
                                 [&](const Key& key) { return !is_earlier(key.at, at); });
  if (next == keys_.begin() || next == keys_.end()) return next == keys_.end() ? seconds() : 0;
  const Key& before = *std::prev(next);
  const auto span = static_cast<double>(next->at.at.millis - before.at.at.millis);
  const auto part = static_cast<double>(at.at.millis - before.at.at.millis);
  return before.second + (span == 0 ? 1 : part / span) * (next->second - before.second);
}

void Pace::skip(const sim::Position& from, const sim::Position& to) {
  const sim::Position first = std::max(from, keys_.front().at, is_earlier);
  const sim::Position last = std::min(to, end(), is_earlier);
  if (!is_earlier(first, last)) return;
  const double begins = second_of(first), saved = second_of(last) - begins;
  std::vector<Key> keys;
  std::copy_if(keys_.begin(), keys_.end(), std::back_inserter(keys),
               [&](const Key& key) { return is_earlier(key.at, first); });
  keys.insert(keys.end(), {{begins, first}, {begins, last}});
  for (const Key& key : keys_) {
    if (!is_earlier(key.at, last)) keys.push_back({std::max(begins, key.second - saved), key.at});
  }
  keys_ = std::move(keys);
}

sim::Position Pace::at(double second) const {
  if (second >= seconds()) return end();
  const auto next = std::upper_bound(keys_.begin(), keys_.end(), second,
                                     [](double now, const Key& key) { return now < key.second; });
  if (next == keys_.begin()) return keys_.front().at;
  const Key& before = *std::prev(next);
  const double share = (second - before.second) / (next->second - before.second);
  const auto span = static_cast<double>(next->at.at.millis - before.at.at.millis);
  sim::Position at = before.at;
  at.at.millis += static_cast<std::uint64_t>(share * span);
  return at;
}

}  // namespace explain
