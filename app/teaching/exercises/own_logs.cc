#include "app/teaching/exercises/own_logs.h"

#include <algorithm>
#include <map>
#include <utility>

#include "app/checking/drawn/answers.h"
#include "app/support/words/tr.h"
#include "app/teaching/exercises/makers.h"
#include "app/teaching/exercises/practice.h"

namespace exercises {
namespace {

bool has_down_node(const drawn::Drawing& drawing) { return drawn::all_up(drawing) != drawing; }

// The run of a yes need not end in the drawn votes and commit indexes.
bool is_proven(const drawn::Drawing& drawing, const drawn::Occurrence& found) {
  if (found.can != true) return found.can.has_value();
  return std::all_of(drawing.begin(), drawing.end(), [&found](const drawn::Node& node) {
    return (!node.vote || found.covers_votes) && (node.commit.value == 0 || found.covers_commits);
  });
}

// Where the sets of nodes make no good options, it asks about the running node with the weakest
// log.
std::optional<Problem> own_election(const drawn::Drawing& drawing, std::uint64_t seed) {
  raft::Rng rng(seed, 0);
  if (!has_down_node(drawing) && drawn::electable(drawing).size() < drawing.size()) {
    if (std::optional<Problem> problem = elect_problem(rng, drawing, 0)) {
      problem->right = pick(rng, problem->options.size());
      std::swap(problem->options.front(), problem->options[problem->right]);
      return problem;
    }
  }
  const auto weakest = std::min_element(
      drawing.begin(), drawing.end(), [](const drawn::Node& a, const drawn::Node& b) {
        return std::pair(a.down, drawn::rank_of(a.log)) < std::pair(b.down, drawn::rank_of(b.log));
      });
  if (weakest->down) return std::nullopt;
  return win_problem(drawing, static_cast<std::size_t>(weakest - drawing.begin()));
}

// Returns an entry of each stretch, and lets the fates take turns. Within a fate, those come first
// whose number of copies misleads most.
std::vector<drawn::Entry> telling_entries(const drawn::Drawing& drawing,
                                          const drawn::Answers& answers) {
  using drawn::Fate;
  std::map<Fate, std::multimap<std::ptrdiff_t, drawn::Entry>> by_fate;
  for (const drawn::Stretch& stretch : answers.stretches) {
    const bool safe = stretch.fate == Fate::kSafe;
    const drawn::Entry entry = safe ? stretch.last : stretch.first;
    const std::ptrdiff_t copies =
        std::count_if(drawing.begin(), drawing.end(),
                      [entry](const drawn::Node& node) { return drawn::holds(node.log, entry); });
    by_fate[stretch.fate].emplace(safe ? copies : -copies, entry);
  }
  std::vector<drawn::Entry> entries;
  while (entries.size() < answers.stretches.size()) {
    for (const Fate fate : {Fate::kPossible, Fate::kSafe, Fate::kDoomed}) {
      auto& left = by_fate[fate];
      if (left.empty()) continue;
      entries.push_back(left.begin()->second);
      left.erase(left.begin());
    }
  }
  return entries;
}

// The student must know all that the key assumes.
Problem own_entry_problem(const drawn::Drawing& drawing, drawn::Entry entry, bool assumes) {
  using words::phrase;
  Problem problem = entry_problem(drawing, entry);
  if (assumes) problem.question = phrase("{1} No message is on its way.", problem.question);
  if (has_down_node(drawing))
    problem.question = phrase("{1} A node that is down may return.", problem.question);
  return problem;
}

}  // namespace

Result<std::vector<Problem>> problems_about(const drawn::Drawing& drawing,
                                            const std::vector<Kind>& kinds, std::uint64_t seed) {
  using words::tr;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    if (drawing[place].log.size() <= kMostEntriesOnSheet) continue;
    return Error{
        Code::kInvalidArgument,
        words::phrase("{1} has {2} entries, and an exercise has room for {3}. Shorten that log.",
                      drawn::id_of(place), drawing[place].log.size(), kMostEntriesOnSheet)
            .text()};
  }
  if (drawn::entries_of(drawing).empty())
    return Error{Code::kInvalidArgument, tr("All logs are empty. Draw some entries first.")};
  const auto wants = [&kinds](Kind kind) {
    return std::count(kinds.begin(), kinds.end(), kind) > 0;
  };
  const drawn::Answers answers = drawn::answers_for(drawing);
  const bool impossible = answers.occurrence.can == false;
  std::vector<Problem> problems;
  if (wants(Kind::kOccur) && is_proven(drawing, answers.occurrence))
    problems.push_back(occur_problem(drawing));
  if (wants(Kind::kElect) && !impossible) {
    if (auto election = own_election(drawing, seed)) problems.push_back(*std::move(election));
  }
  if (wants(Kind::kEntry)) {
    for (const drawn::Entry entry : telling_entries(drawing, answers))
      problems.push_back(own_entry_problem(drawing, entry, !answers.assumption.empty()));
  }
  if (problems.empty()) {
    return Error{
        Code::kInvalidArgument,
        impossible ? tr("These logs cannot occur, so their only problem is of the kind occur.")
                   : tr("These logs give no such problem with a proven answer. Try other kinds.")};
  }
  for (Problem& problem : problems) problem.own = true;
  return problems;
}

std::string own_origin(std::uint64_t seed) {
  return words::tr("Made from your own logs, with the seed {1}.", seed);
}

}  // namespace exercises
