#include "app/teaching/story/lost_elections.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace story {
namespace {

// An election is decided within this time, unless the network is slow.
constexpr sim::Duration kElection{4000};

struct Candidacy {
  const sim::Fact* start = nullptr;
  const sim::Fact* last = nullptr;       // the last answer, or else the start
  const sim::Fact* last_vote = nullptr;  // the last vote of the term, for any candidate
  bool outdated = false, split = false;
};

bool starts_candidacy(const sim::Fact& fact) {
  return fact.kind == sim::FactKind::kRole &&
         (fact.role == raft::Role::kCandidate || fact.role == raft::Role::kPreCandidate);
}

// `ballots` begins with the candidacy. Returns nothing if it or a rival succeeds.
std::optional<Candidacy> lost_candidacy(std::span<const sim::Fact> ballots) {
  const sim::Fact& start = ballots.front();
  const bool trial = start.role == raft::Role::kPreCandidate;
  Candidacy lost{&start, &start};
  bool open = true;
  for (const sim::Fact& fact : ballots.subspan(1)) {
    const bool late = fact.at - start.at > kElection;
    if (late && !open) break;
    const bool own = fact.kind == sim::FactKind::kRole && fact.node == start.node;
    if (fact.kind == sim::FactKind::kRole && fact.role == raft::Role::kLeader &&
        (own || (!late && fact.term >= start.term)))
      return std::nullopt;
    if (own && open && trial && fact.role == raft::Role::kCandidate) return std::nullopt;
    if (own && open && fact.core.reason != raft::Reason::kLostElection && !late)
      return std::nullopt;
    open = open && !own;
    if (!late && !trial && fact.kind == sim::FactKind::kVote && fact.core.granted &&
        fact.term == start.term)
      lost.last_vote = &fact;
    if (late || fact.kind != sim::FactKind::kVote || fact.core.peer != start.node ||
        fact.node == start.node || fact.core.pre_vote != trial)
      continue;
    lost.last = &fact;
    lost.outdated = lost.outdated || fact.core.reason == raft::Reason::kLogOlder;
    lost.split = lost.split || fact.core.reason == raft::Reason::kAlreadyVoted;
  }
  return lost;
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
    if (!starts_candidacy(start) || end.at - start.at < kElection) continue;
    for (; next != headlines.end() && next->at.events <= start.event; ++next) {
      may_replace = false;
      if (next->news == News::kLeader) split = false;
      if (next->news == News::kCut || next->news == News::kHeal || next->news == News::kRestart) {
        outdated.clear();
        lonely = false;
      }
    }
    const std::optional<Candidacy> lost = lost_candidacy(ballots.subspan(i));
    if (!lost) continue;
    Headline headline{News::kNoWinner, {lost->last->at, lost->last->event}, start};
    // A command that comes in between is the reason, and no rule.
    const bool disturbed = std::any_of(next, headlines.end(), [&](const Headline& one) {
      const bool steers = one.news == News::kRequest || one.fact.text.starts_with("deliver ");
      return one.commanded && !steers && one.at.events <= headline.at.events;
    });
    if (disturbed) continue;
    // A tie is told when all its votes are given.
    const sim::Fact* vote = lost->last_vote;
    const auto comes_before_vote = [vote](const Headline& one) {
      return one.at.events <= vote->event;
    };
    if (lost->split && vote != nullptr && vote->event > headline.at.events &&
        std::none_of(
            std::find_if(next, headlines.end(),
                         [&](const Headline& one) { return one.at.events > headline.at.events; }),
            headlines.end(), comes_before_vote))
      headline.at = {vote->at, vote->event};
    if (lost->outdated || lost->split) {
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
