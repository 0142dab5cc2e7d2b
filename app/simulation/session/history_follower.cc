#include "app/simulation/session/history_follower.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace session {

// Restarts the check for another branch, and keeps the results for the shared past.
void HistoryFollower::begin_again(std::uint64_t shared) {
  Before now{std::min(watch_.upto(), shared), watch_.unexplained(), watch_.undecided()};
  if (before_.upto > now.upto) now = std::move(before_);
  now.upto = std::min(now.upto, shared);
  before_ = std::move(now);
  watch_ = check::HistoryWatch(held_);
}

bool HistoryFollower::follow(const Recording& recording, const Line& line, std::uint64_t event,
                             const sim::Requests& requests, std::uint64_t steps) {
  const bool same_place =
      branch_ == line.branch() && known_.branch == line.branch() && known_.event == event;
  if (same_place && known_.upto == event) return true;
  if (branch_ != line.branch()) {
    const std::uint64_t shared =
        branch_ ? Line(recording, *branch_).shared_with(line).events : std::uint64_t{0};
    branch_ = line.branch();
    before_.upto = std::min(before_.upto, shared);
    if (watch_.upto() > shared) begin_again(shared);
  }
  if (watch_.upto() < event) {
    const Before was{watch_.upto(), watch_.unexplained(), watch_.undecided()};
    watch_.follow(requests, event, steps);
    // A request that the cluster has refused can force the check to start over. Keep the earlier
    // results meanwhile.
    if (watch_.upto() < was.upto && was.upto > before_.upto) before_ = was;
  }
  const bool knows_more = watch_.upto() >= std::min(event, before_.upto);
  known_.branch = line.branch();
  known_.event = event;
  known_.upto = std::min(event, std::max(watch_.upto(), before_.upto));
  known_.unexplained = knows_more ? watch_.unexplained() : before_.unexplained;
  known_.undecided = knows_more ? watch_.undecided() : before_.undecided;
  std::erase_if(known_.unexplained,
                [this](const check::Unexplained& one) { return !one.holds_at(known_.upto); });
  std::sort(known_.unexplained.begin(), known_.unexplained.end(),
            [](const check::Unexplained& a, const check::Unexplained& b) {
              return std::tie(a.returned, a.key) < std::tie(b.returned, b.key);
            });
  std::erase_if(known_.undecided,
                [this](const check::Undecided& one) { return one.since > known_.upto; });
  return known_.upto == event;
}

void HistoryFollower::forget_branch(std::size_t branch) {
  if (!branch_ || *branch_ < branch) return;
  if (*branch_ > branch) {
    --*branch_;
    return;
  }
  begin_again(0);
  branch_.reset();
}

}  // namespace session
