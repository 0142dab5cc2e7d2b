#include "app/checking/drawn/answers.h"

#include <algorithm>

#include "app/checking/drawn/larger_cluster.h"
#include "app/checking/drawn/open_terms.h"

namespace drawn {
namespace {

using words::phrase;
using words::Phrase;

Places in_order(Places places) {
  std::sort(places.begin(), places.end());
  return places;
}

bool continues(const Drawing& drawing, const Stretch& stretch, const Stretch& next) {
  const auto holds_both = [&](const Node& node) {
    return holds(node.log, stretch.last) && holds(node.log, next.first);
  };
  return stretch.keepers == next.keepers &&
         raft::next_index(stretch.last.index) == next.first.index &&
         std::any_of(drawing.begin(), drawing.end(), holds_both);
}

Phrase joined(const Phrase& text, const Phrase& more) {
  if (more.empty()) return text;
  return text.empty() ? more : phrase("{1} {2}", text, more);
}

Phrase becomes_words(const Stretch& stretch) {
  const Phrase which = stretch_words(stretch);
  if (stretch.fate == Fate::kPossible) return phrase("{1} may then commit or be lost.", which);
  return stretch.fate == Fate::kSafe ? phrase("{1} is then safe.", which)
                                     : phrase("{1} is then doomed.", which);
}

Phrase changed_fates(const Answers& before, const Answers& after) {
  constexpr std::size_t kMostNamed = 3;
  std::map<std::size_t, Stretch> changed;
  for (const auto& [entry, place] : after.stretch_of) {
    const Stretch &now = after.stretches[place], *old = before.about(entry);
    if (old != nullptr && old->fate == now.fate) continue;
    changed.try_emplace(place, Stretch{entry, entry, now.fate}).first->second.last = entry;
  }
  Phrase text;
  std::size_t named = 0;
  for (const auto& [place, stretch] : changed) {
    if (named++ == kMostNamed) return joined(text, phrase("Other entries change, too."));
    text = joined(text, becomes_words(stretch));
  }
  return text;
}

}  // namespace

Phrase stretch_words(const Stretch& stretch) {
  return stretch.first == stretch.last
             ? Phrase::as_is(print(stretch.first))
             : phrase("{1} to {2}", print(stretch.first), print(stretch.last));
}

const Stretch* Answers::about(Entry entry) const {
  const auto found = stretch_of.find(entry);
  return found == stretch_of.end() ? nullptr : &stretches[found->second];
}

Answers answers_for(const Drawing& drawing) {
  Answers answers{can_occur(drawing)};
  Phrase& reason = answers.occurrence.reason;
  if (answers.occurrence.can == false) {
    if (const std::optional<Drawing> larger = larger_cluster(drawing)) {
      answers.larger_cluster = larger->size();
      reason = joined(larger_cluster_words(drawing, *larger), reason);
    }
    return answers;
  }
  answers.raised_term = raised_term(drawing);
  if (answers.raised_term) reason = joined(raised_term_words(drawing, answers.occurrence), reason);
  for (std::size_t place = 0; place < drawing.size(); ++place)
    answers.ballots.push_back(ballot_of(drawing, place));
  const Fates fates(drawing);
  std::vector<Stretch>& all = answers.stretches;
  for (const Entry entry : entries_of(drawing)) {
    Stretch next{entry, entry, fates.of(entry), in_order(fates.contenders(entry, true)),
                 in_order(fates.contenders(entry, false))};
    const auto found = std::find_if(all.begin(), all.end(), [&](const Stretch& stretch) {
      return continues(drawing, stretch, next);
    });
    answers.stretch_of[entry] = static_cast<std::size_t>(found - all.begin());
    if (found != all.end()) {
      found->last = entry;
      continue;
    }
    next.reason = fates.reason(entry);
    all.push_back(std::move(next));
  }
  answers.assumption = fates.assumption();
  return answers;
}

Phrase change_words(const Answers& before, const Answers& after) {
  if (after.larger_cluster) return after.occurrence.reason;
  if (after.occurrence.can == false)
    return phrase("These logs cannot occur. {1}", after.occurrence.reason);
  Phrase text;
  if (after.raised_term && after.raised_term != before.raised_term)
    text = phrase("The open terms become {1}.", *after.raised_term);
  if (before.occurrence.can == false) {
    return joined(text, after.occurrence.can ? phrase("These logs can occur.")
                                             : phrase("It is not known if these logs can occur."));
  }
  text = joined(text, changed_fates(before, after));
  Places winners, losers;
  for (std::size_t place = 0; place < std::min(before.ballots.size(), after.ballots.size());
       ++place) {
    if (before.ballots[place].wins != after.ballots[place].wins)
      (after.ballots[place].wins ? winners : losers).push_back(place);
  }
  if (!winners.empty()) text = joined(text, phrase("{1} can then win.", listed(winners)));
  if (!losers.empty()) text = joined(text, phrase("{1} can no longer win.", listed(losers)));
  return text.empty() ? phrase("No answer changes.") : text;
}

}  // namespace drawn
