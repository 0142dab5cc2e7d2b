#include "app/simulation/checks/needless_elections.h"

#include <algorithm>
#include <string>
#include <utility>

namespace check {
namespace {

constexpr std::size_t kHeardInARow = 3;
// The labs of 6.5840 ignore `election_tick`. Their timeouts begin at about 15 ticks.
constexpr sim::Duration kLongestSilence = sim::ticks(12);

}  // namespace

void NeedlessElections::heard(const Letter& request) {
  if (!heard_.empty() && heard_.back().term != request.said.term) heard_.clear();
  if (!heard_.empty() && heard_.back().at.at == request.arrived.at) heard_.pop_back();
  if (heard_.size() == kHeardInARow) heard_.erase(heard_.begin());
  heard_.push_back({request.arrived, request.said.from, request.said.term, elapsed_});
}

void NeedlessElections::see(const sim::NodeView& node, const sim::Position& at) {
  elapsed_.reset();
  if (node.timer) elapsed_ = node.timer->elapsed;
  if (!heard_.empty() && heard_.back().at == at) heard_.back().elapsed_after = elapsed_;
}

bool NeedlessElections::kept_arriving(const WatchedNode& node, sim::Instant now,
                                      const Reported& reported) const {
  if (heard_.size() < kHeardInARow || now < heard_[2].at.at) return false;
  const std::uint64_t silence = (now - heard_[2].at.at).millis;
  const std::uint64_t first = (heard_[1].at.at - heard_[0].at.at).millis;
  const std::uint64_t second = (heard_[2].at.at - heard_[1].at.at).millis;
  const std::uint64_t longest = std::max({first, second, silence});
  if (longest > kLongestSilence.millis) return false;
  if (reported.views) return 2 * longest <= node.timeout.millis;
  // A trace does not give the timeout. But the node has sat through two such silences before.
  return reported.only_timers_campaign && 2 * longest <= 3 * std::min(first, second);
}

void NeedlessElections::judge(const WatchedNode& node, const sim::Position& now,
                              const Reported& reported, Differences& found) {
  using words::phrase;
  if (node.clock_fault) heard_.clear();
  if (heard_.empty() || node.role == Role::kFollower) return;
  const Heard last = heard_.back();
  // A candidate that has just heard a leader may still be shown as a candidate of that term.
  if (node.term <= last.term && node.role != Role::kPreCandidate) return;
  const bool needless = node.term.value <= last.term.value + 1 && node.ran >= excused_until_ &&
                        taking_over_ != last.term && kept_arriving(node, now.at, reported);
  heard_.clear();
  if (!needless) return;
  Difference out{
      .name = "needless-election",
      .at = last.at,
      .evidence = now,
      .node = node.id,
      .peer = last.leader,
      .suspicion = true,
      .text = phrase("the election timer of {1} has fired, although messages of its leader {2} "
                     "kept arriving",
                     node.id, last.leader),
      .rule = phrase("A message of the leader resets the election timer."),
      .deed = phrase("Yours starts an election only {1} ticks after this message.",
                     sim::short_text(now.at - last.at.at)),
      .cite = "§5.2"};
  if (last.elapsed_after == 0U) {
    // The timer was reset, so the mistake is where it fires.
    out.at = now;
    out.rule = phrase("A follower waits for a whole election timeout.");
    out.deed = phrase("Yours starts an election only {1} ticks after a message of {2}.",
                      sim::short_text(now.at - last.at.at), last.leader);
  } else if (last.elapsed_before && last.elapsed_after) {
    out.value = {"elapsed", std::to_string(*last.elapsed_before), "0",
                 std::to_string(*last.elapsed_after)};
  }
  found.push_back(std::make_shared<const Difference>(std::move(out)));
}

}  // namespace check
