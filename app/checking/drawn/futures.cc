#include "app/checking/drawn/futures.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "app/checking/drawn/fates.h"
#include "raft/assert.h"

namespace drawn {
namespace {

// Two leaders on different branches take turns. Each appends an entry when it wins, so both stay
// electable. `low` leaves the other logs at its first entry after the fork, where they vote for a
// weaker node. That node then replaces one of the two at the next fork.
class TurnPlanner {
 public:
  TurnPlanner(const Drawing& drawing, std::size_t winner)
      : drawing_(drawing), fates_(drawing), state_(drawing), winner_(winner) {}

  // With `prepared`, both first leaders win once before they overwrite anything. That always
  // works, but many drawings need fewer elections.
  std::optional<Reigns> run(bool prepared) {
    std::vector<Fates::Lowering> steps = fates_.lowerings();
    std::erase_if(steps, [&](const Fates::Lowering& step) { return step.bar <= rank(winner_); });
    std::size_t low = winner_, other = winner_;
    if (!steps.empty()) {
      low = steps.front().lowest;
      other = on_another_branch(steps.front(), low);
      const bool low_first = rank(low) < rank(other);
      if (prepared && !(win(low_first ? low : other) && win(low_first ? other : low)))
        return std::nullopt;
    }
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const bool last = i + 1 == steps.size();
      const bool stays_low = last || same_branch(steps[i + 1], low, steps[i + 1].lowest);
      const std::size_t next = last        ? winner_
                               : stays_low ? on_another_branch(steps[i + 1], low)
                                           : steps[i + 1].lowest;
      if (!pull_down(steps[i].common + 1, low, other, next)) return std::nullopt;
      if (!last && !win(next)) return std::nullopt;
      other = stays_low ? next : std::exchange(low, next);
    }
    if (!win(winner_)) return std::nullopt;
    return std::move(reigns_);
  }

 private:
  Rank rank(std::size_t place) const { return rank_of(state_[place].log); }

  bool same_branch(const Fates::Lowering& step, std::size_t a, std::size_t b) const {
    return common_length(drawing_[a].log, drawing_[b].log) > step.common;
  }

  std::size_t on_another_branch(const Fates::Lowering& step, std::size_t than) const {
    const Places& all = fates_.contenders();
    // Take the weakest, because stronger ones may have been overwritten at an earlier fork.
    return *std::find_if(all.begin(), all.end(), [&](std::size_t place) {
      return rank_of(drawing_[place].log) >= step.bar && !same_branch(step, place, than);
    });
  }

  // Leaves as many logs at the first `length` entries of `low` as `next` needs to win.
  bool pull_down(std::size_t length, std::size_t low, std::size_t other, std::size_t next) {
    const Ballot ballot = ballot_of(state_, next);
    if (ballot.wins) return true;
    const auto on_its_branch = [&](std::size_t place) {
      return common_length(state_[place].log, state_[low].log) >= length;
    };
    Places victims = ballot.refusers;
    std::erase(victims, low);
    std::stable_partition(victims.begin(), victims.end(), std::not_fn(on_its_branch));
    victims.resize(majority(state_) - ballot.voters.size());
    std::vector<Copy> away, back;
    for (const std::size_t victim : victims) {
      // A follower keeps a log that begins with what it is sent, so move that one away first.
      if (on_its_branch(victim)) away.push_back({victim, length});
      back.push_back({victim, length});
    }
    return (away.empty() || win(other, std::move(away))) && win(low, std::move(back));
  }

  bool win(std::size_t leader, std::vector<Copy> copies = {}) {
    Ballot ballot = ballot_of(state_, leader);
    if (!ballot.wins) return false;
    std::erase(ballot.voters, leader);
    ballot.voters.resize(majority(state_) - 1);
    reigns_.push_back(
        {{highest_term(state_).value + 1}, leader, std::move(ballot.voters), 1, std::move(copies)});
    play(reigns_.back(), state_);
    return true;
  }

  const Drawing& drawing_;
  Fates fates_;
  Drawing state_;
  std::size_t winner_;
  Reigns reigns_;
};

}  // namespace

Reigns way_to_win(const Drawing& drawing, std::size_t winner) {
  std::optional<Reigns> reigns = TurnPlanner(drawing, winner).run(false);
  if (!reigns) reigns = TurnPlanner(drawing, winner).run(true);
  RAFT_ASSERT(reigns.has_value());
  return *std::move(reigns);
}

}  // namespace drawn
