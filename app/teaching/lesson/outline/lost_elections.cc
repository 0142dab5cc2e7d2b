#include "app/teaching/lesson/outline/lost_elections.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include "app/simulation/analysis/elections.h"

namespace story {
namespace {

bool starts_candidacy(const sim::Fact& fact) {
  return fact.kind == sim::FactKind::kRole &&
         (fact.role == raft::Role::kCandidate || fact.role == raft::Role::kPreCandidate);
}

}  // namespace

std::vector<Headline> lost_elections(std::span<const sim::Fact> ballots,
                                     std::span<const Headline> headlines,
                                     const sim::Position& end) {
  std::vector<Headline> found;
  auto next = headlines.begin();
  std::set<raft::NodeId> outdated;  // these are told
  bool lonely = false, split = false, may_replace = false;
  for (std::size_t i = 0; i < ballots.size(); ++i) {
    const sim::Fact& start = ballots[i];
    if (!starts_candidacy(start) || end.at - start.at < analysis::kElectionTime) continue;
    for (; next != headlines.end() && next->at.events <= start.event; ++next) {
      may_replace = false;
      if (next->news == News::kLeader) split = false;
      if (next->news == News::kCut || next->news == News::kHeal || next->news == News::kRestart) {
        outdated.clear();
        lonely = false;
      }
    }
    const std::optional<analysis::Defeat> lost = analysis::defeat_in(ballots.subspan(i));
    if (!lost) continue;
    Headline headline{News::kNoWinner, {lost->last->at, lost->last->event}, start};
    // A command that comes in between is the reason, and no rule.
    const bool disturbed = std::any_of(next, headlines.end(), [&](const Headline& one) {
      const bool steers = one.news == News::kRequest || one.is<sim::Deliver>();
      return one.commanded && !steers && one.at.events <= headline.at.events;
    });
    if (disturbed) continue;
    // A tie is told when all its votes are given.
    const sim::Fact* vote = lost->last_vote;
    const auto comes_before_vote = [vote](const Headline& one) {
      return one.at.events <= vote->event;
    };
    if (lost->forestalled && vote != nullptr && vote->event > headline.at.events &&
        std::none_of(
            std::find_if(next, headlines.end(),
                         [&](const Headline& one) { return one.at.events > headline.at.events; }),
            headlines.end(), comes_before_vote))
      headline.at = {vote->at, vote->event};
    if (lost->outdated || lost->forestalled) {
      headline.refusal = lost->outdated ? raft::Reason::kLogOlder : raft::Reason::kAlreadyVoted;
      const bool told =
          lost->outdated ? !outdated.insert(start.node).second : std::exchange(split, true);
      if (!told) found.push_back(std::move(headline));
      may_replace = false;
    } else if (may_replace) {
      // A later try shows better how the term rises.
      found.back() = std::move(headline);
    } else if (!std::exchange(lonely, true)) {
      found.push_back(std::move(headline));
      may_replace = true;
    }
  }
  return found;
}

}  // namespace story
