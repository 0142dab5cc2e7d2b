// The problems that ask the three questions of app/checking/drawn.
#include <algorithm>
#include <set>

#include "app/checking/drawn/fates.h"
#include "app/checking/drawn/occurrence.h"
#include "app/support/words/lists.h"
#include "app/teaching/exercises/makers.h"
#include "app/teaching/exercises/practice.h"

namespace exercises {
namespace {

using drawn::Drawing;
using drawn::Fate;
using drawn::Places;
using words::phrase;
using words::Phrase;

// Logs that only differ in length pose no problem.
bool forks(const Drawing& drawing) {
  std::set<raft::Index> indexes;
  const std::vector<drawn::Entry> entries = drawn::entries_of(drawing);
  for (const drawn::Entry entry : entries) indexes.insert(entry.index);
  return indexes.size() < entries.size();
}

// If the terms differ, the picture shows them.
Phrase asked_in_term(const Drawing& drawing, const Phrase& question) {
  const auto lags = [&](const drawn::Node& node) {
    return node.term < drawn::highest_term(drawing);
  };
  if (std::any_of(drawing.begin(), drawing.end(), lags)) return question;
  return phrase("All nodes are in term {1}. {2}", drawn::highest_term(drawing), question);
}

// --- Can these logs occur?

// Changes one entry's term by one, which often breaks Log Matching.
Drawing with_a_slip(raft::Rng& rng, const Drawing& drawing) {
  std::vector<drawn::Log> logs;
  for (const drawn::Node& node : drawing) logs.push_back(node.log);
  drawn::Log& log = logs[pick(rng, logs.size())];
  if (log.empty()) return drawing;
  raft::Term& term = log[pick(rng, log.size())];
  term.value = term.value > 1 && rng.chance(1, 2) ? term.value - 1 : term.value + 1;
  return drawn::with_logs(logs);
}

Phrase leaders_of(const drawn::Reigns& reigns) {
  Phrase list;
  for (const drawn::Reign& reign : reigns) {
    const Phrase one =
        reign.appends == 0
            ? phrase("{1} in term {2} (it only copies)", drawn::id_of(reign.leader), reign.term)
            : phrase("{1} in term {2}", drawn::id_of(reign.leader), reign.term);
    list = words::with_item(list, one);
  }
  if (list.empty()) return phrase("They need no leader at all.");
  return phrase("These leaders can write them, one after another: {1}.", list);
}

// Yes and no come from the same source, so that they look alike.
std::optional<Attempt> attempt_occur(raft::Rng& rng, std::uint64_t level, std::size_t wanted) {
  const bool yes = wanted % 2 == 0, slips = level == 1 || (level == 2 && wanted < 2);
  Drawing drawing = forked_logs(rng, level);
  if (slips) {
    if (drawn::can_occur(drawing).can != true) return std::nullopt;
    drawing = with_a_slip(rng, drawing);
    // Terms that go down are too easy to see, and most slips give them.
    const auto goes_down = [](const drawn::Node& node) {
      return !std::is_sorted(node.log.begin(), node.log.end());
    };
    if ((level > 1 || wanted >= 2) && std::any_of(drawing.begin(), drawing.end(), goes_down))
      return std::nullopt;
  }
  const drawn::Occurrence found = drawn::can_occur(drawing);
  if (found.can != yes || !forks(drawing)) return std::nullopt;
  const auto only_copies = [](const drawn::Reign& reign) { return reign.appends == 0; };
  if (level < 3 && std::any_of(found.reigns.begin(), found.reigns.end(), only_copies))
    return std::nullopt;
  // A no must not hang on the current term alone.
  Drawing later = drawing;
  for (drawn::Node& node : later) node.term.value += drawing.size();
  if (!yes && drawn::can_occur(later).can != false) return std::nullopt;
  return Attempt{occur_problem(drawing)};
}

// --- Who can be elected?

// The nodes that would get `needed` votes if voters compared logs by `key`.
template <class Key>
Places winners_by(const Drawing& drawing, std::size_t needed, const Key& key) {
  Places winners;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const auto grants = [&](const drawn::Node& voter) {
      return key(voter.log) <= key(drawing[place].log);
    };
    if (static_cast<std::size_t>(std::count_if(drawing.begin(), drawing.end(), grants)) >= needed)
      winners.push_back(place);
  }
  return winners;
}

Places winners_by_length(const Drawing& drawing) {
  return winners_by(drawing, drawn::majority(drawing),
                    [](const drawn::Log& log) { return log.size(); });
}

std::optional<Attempt> attempt_elect(raft::Rng& rng, std::uint64_t level, std::size_t wanted) {
  const auto drawing = occurring_logs(rng, level);
  if (!drawing || !forks(*drawing)) return std::nullopt;
  const Places right = drawn::electable(*drawing);
  if (winners_by_length(*drawing) == right || right.size() == drawing->size()) return std::nullopt;
  std::optional<Problem> problem = elect_problem(rng, *drawing, wanted);
  if (!problem) return std::nullopt;
  return Attempt{*std::move(problem), true};
}

// --- What becomes of this entry?

std::optional<Attempt> attempt_entry(raft::Rng& rng, std::uint64_t level, std::size_t wanted) {
  // Of the entries on a majority, fewer than half are safe. Half of an even cluster can be enough.
  constexpr std::array<std::pair<Fate, bool>, 9> kDeck = {{{Fate::kSafe, true},
                                                           {Fate::kSafe, true},
                                                           {Fate::kSafe, false},
                                                           {Fate::kPossible, true},
                                                           {Fate::kPossible, true},
                                                           {Fate::kPossible, true},
                                                           {Fate::kDoomed, false},
                                                           {Fate::kDoomed, false},
                                                           {Fate::kPossible, false}}};
  const auto [fate, on_majority] = kDeck[wanted];
  const auto drawing = occurring_logs(rng, level);
  if (!drawing || !forks(*drawing)) return std::nullopt;
  const drawn::Fates fates(*drawing);
  if (level < 3 && fates.contenders().size() > drawn::electable(*drawing).size())
    return std::nullopt;
  const std::vector<drawn::Entry> entries = drawn::entries_of(*drawing);
  const drawn::Entry entry = entries[pick(rng, entries.size())];
  const auto copies = static_cast<std::size_t>(
      std::count_if(drawing->begin(), drawing->end(),
                    [&](const drawn::Node& node) { return drawn::holds(node.log, entry); }));
  if (fates.of(entry) != fate || (copies >= drawn::majority(*drawing)) != on_majority ||
      copies == drawing->size()) {
    return std::nullopt;
  }
  return Attempt{entry_problem(*drawing, entry), false, {entry.term}, {entry.index.value}};
}

}  // namespace

Problem occur_problem(const Drawing& drawing) {
  const drawn::Occurrence found = drawn::can_occur(drawing);
  const bool yes = found.can == true;
  Problem problem{
      Kind::kOccur, drawing,
      asked_in_term(drawing, phrase("Can Raft produce these logs, with no other nodes?"))};
  problem.options = {
      {phrase("Yes"), phrase("Check each pair of logs, and the votes of each leader.")},
      {phrase("No"), phrase("Logs may differ a lot, because a leader can crash at any time.")}};
  problem.right = yes ? 0 : 1;
  problem.options[problem.right].feedback = {};
  problem.why = yes ? leaders_of(found.reigns) : phrase("{1} {2}", found.reason, found.rule);
  problem.wrong = found.cells;
  return problem;
}

std::optional<Problem> elect_problem(raft::Rng& rng, const Drawing& drawing, std::size_t wanted) {
  constexpr std::size_t kOptions = 4;
  const std::size_t nodes = drawing.size(), needed = drawn::majority(drawing);
  const Places right = drawn::electable(drawing);
  std::vector<Places> offered;
  Problem problem{
      Kind::kElect, drawing,
      phrase("No node leads, and all can talk. Which nodes can win the next election?")};
  const auto offer = [&](Places places, Phrase feedback) {
    std::sort(places.begin(), places.end());
    if (places.empty() || offered.size() == kOptions ||
        std::find(offered.begin(), offered.end(), places) != offered.end())
      return;
    problem.options.push_back({drawn::listed(places), std::move(feedback), places});
    offered.push_back(std::move(places));
  };
  offer(right, {});
  offer(winners_by_length(drawing),
        phrase("Voters compare the last term first. Length only decides between equal terms."));
  offer(winners_by(drawing, needed, [](const drawn::Log& log) { return drawn::rank_of(log).term; }),
        phrase("If the last terms are equal, the longer log is more up to date."));
  // Both a smaller and a larger set would give the middle one away.
  if (wanted == 0) {
    offer(winners_by(drawing, nodes, [](const drawn::Log& log) { return drawn::rank_of(log); }),
          phrase("A candidate needs only a majority, so it need not have the best log."));
  }
  for (int i = 0; i < 20; ++i) {
    Places some = drawn::ballot_of(drawing, right.front()).refusers;
    for (const std::size_t place : drawn::ballot_of(drawing, right.front()).voters)
      some.push_back(place);
    mix(rng, some);
    some.resize(right.size() + (wanted == 1 ? pick(rng, 2) : 0));
    offer(std::move(some),
          phrase("Count for each node the logs that are no more up to date than its own."));
  }
  if (offered.size() < kOptions) return std::nullopt;
  const auto rank = [&](std::size_t place) { return drawn::rank_of(drawing[place].log); };
  const std::size_t weakest = *std::min_element(
      right.begin(), right.end(), [&](std::size_t a, std::size_t b) { return rank(a) < rank(b); });
  problem.why =
      phrase("{1} So can each node whose log is at least as up to date, and no other (§5.4.1).",
             drawn::ballot_words(drawing, weakest));
  return problem;
}

Problem win_problem(const Drawing& drawing, std::size_t candidate) {
  Problem problem{Kind::kElect, drawing,
                  phrase("No node leads. Can {1} win the next election?", drawn::id_of(candidate))};
  problem.options = {{phrase("Yes")}, {phrase("No")}};
  problem.right = drawn::ballot_of(drawing, candidate).wins ? 0 : 1;
  problem.why = drawn::ballot_words(drawing, candidate);
  problem.candidate = candidate;
  return problem;
}

Problem entry_problem(const Drawing& drawing, drawn::Entry entry) {
  const drawn::Fates fates(drawing);
  const Phrase question =
      phrase("No node leads. What becomes of the entry of term {1} at index {2}?", entry.term,
             entry.index);
  Problem problem{Kind::kEntry, drawing, asked_in_term(drawing, question)};
  problem.options = {
      {phrase("Every future leader holds it"),
       phrase("The number of copies does not decide. Look for a node that can win without it.")},
      {phrase("It depends on who is elected"),
       phrase("Look at which logs can win an election. They all agree about this entry.")},
      {phrase("No future leader holds it"),
       phrase("An entry lives on if one node that holds it can win.")}};
  problem.right = static_cast<std::size_t>(fates.of(entry));
  problem.options[problem.right].feedback = {};
  problem.why = fates.reason(entry);
  problem.entry = entry;
  if (!fates.assumption().empty()) problem.why = phrase("{1} {2}", problem.why, fates.assumption());
  return problem;
}

Maker occur_maker() { return {4, attempt_occur}; }
Maker elect_maker() { return {3, attempt_elect}; }
Maker entry_maker() { return {9, attempt_entry}; }

}  // namespace exercises
