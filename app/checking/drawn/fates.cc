#include "app/checking/drawn/fates.h"

#include <algorithm>
#include <numeric>

namespace drawn {

using words::phrase;
using words::Phrase;

Ballot ballot_of(const Drawing& drawing, std::size_t candidate) {
  Ballot ballot;
  if (drawing[candidate].down) return ballot;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    if (drawing[place].down) continue;
    const bool grants = rank_of(drawing[place].log) <= rank_of(drawing[candidate].log);
    (grants ? ballot.voters : ballot.refusers).push_back(place);
  }
  ballot.wins = ballot.voters.size() >= majority(drawing);
  return ballot;
}

Phrase ballot_words(const Drawing& drawing, std::size_t candidate) {
  const Ballot ballot = ballot_of(drawing, candidate);
  if (ballot.wins)
    return phrase("{1} can win with the votes of {2}.", id_of(candidate), listed(ballot.voters));
  if (drawing[candidate].down) return phrase("{1} is down.", id_of(candidate));
  Phrase text = phrase("{1} can get only {2} of the {3} votes that it needs.", id_of(candidate),
                       ballot.voters.size(), majority(drawing));
  if (!ballot.refusers.empty())
    text = phrase("{1} Its log is behind that of {2}.", text, listed(ballot.refusers));
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    if (drawing[place].down) text = phrase("{1} {2}", text, phrase("{1} is down.", id_of(place)));
  }
  return text;
}

Places electable(const Drawing& drawing) {
  Places winners;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    if (ballot_of(drawing, place).wins) winners.push_back(place);
  }
  return winners;
}

std::string_view fate_name(Fate fate) {
  return fate == Fate::kSafe ? "safe" : fate == Fate::kPossible ? "possible" : "doomed";
}

Fates::Fates(const Drawing& drawing) : drawing_(all_up(drawing)) {
  const auto log = [&](std::size_t place) -> const Log& { return drawing[place].log; };
  Places by_rank(drawing.size());
  std::iota(by_rank.begin(), by_rank.end(), 0);
  std::stable_sort(by_rank.begin(), by_rank.end(),
                   [&](std::size_t a, std::size_t b) { return rank_of(log(a)) < rank_of(log(b)); });
  for (bar_ = rank_of(log(by_rank[majority(drawing) - 1]));;) {
    contenders_ = by_rank;
    std::erase_if(contenders_, [&](std::size_t place) { return rank_of(log(place)) < bar_; });
    std::size_t common = log(contenders_.front()).size();
    for (const std::size_t place : contenders_)
      common = std::min(common, common_length(log(place), log(contenders_.front())));
    // If a log is the common prefix itself, it is the weakest.
    if (log(contenders_.front()).size() == common) return;
    const std::size_t lowest = *std::min_element(
        contenders_.begin(), contenders_.end(),
        [&](std::size_t a, std::size_t b) { return log(a)[common] < log(b)[common]; });
    const Rank cut = rank_of(log(lowest), common + 1);
    if (cut >= bar_) return;
    lowerings_.push_back({bar_, common, lowest});
    bar_ = cut;
  }
}

Places Fates::contenders(Entry entry, bool holding) const {
  Places found(contenders_.rbegin(), contenders_.rend());
  std::erase_if(found,
                [&](std::size_t place) { return holds(drawing_[place].log, entry) != holding; });
  return found;
}

Fate Fates::of(Entry entry) const {
  if (contenders(entry, false).empty()) return Fate::kSafe;
  return contenders(entry, true).empty() ? Fate::kDoomed : Fate::kPossible;
}

Phrase Fates::reason(Entry entry) const {
  const Places with = contenders(entry, true), without = contenders(entry, false);
  if (with.empty() || without.empty()) {
    Places all = contenders_;
    std::sort(all.begin(), all.end());
    return with.empty()
               ? phrase("It is in no log that can still win an election ({1}).", listed(all))
               : phrase("It is in every log that can still win an election ({1}).", listed(all));
  }
  Phrase text = phrase("{1} can win and commit it. {2} can win and remove it.", id_of(with.front()),
                       id_of(without.front()));
  for (const std::size_t winner : {with.front(), without.front()}) {
    if (ballot_of(drawing_, winner).wins) continue;
    text = phrase("{1} {2} can win only later, after other leaders have cut logs short.", text,
                  id_of(winner));
  }
  return text;
}

Phrase Fates::assumption() const {
  const raft::Term highest = highest_term(drawing_);
  // If the contenders end in the highest term, no older leader or vote can reach them.
  const bool settled = bar_.term == highest ||
                       std::all_of(drawing_.begin(), drawing_.end(),
                                   [highest](const Node& node) { return node.term == highest; });
  if (settled) return {};
  return phrase(
      "The nodes' terms differ. These answers assume that no leader of a term below {1} "
      "is still at work, and that no vote of such a term is on its way.",
      highest);
}

}  // namespace drawn
