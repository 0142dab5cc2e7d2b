#include "app/checking/drawn/occurrence.h"

#include <algorithm>

#include "app/checking/drawn/fates.h"
#include "app/checking/drawn/figure_8.h"
#include "app/checking/drawn/past.h"
#include "app/simulation/cluster/config.h"

namespace drawn {
namespace {

using words::phrase;
using words::Phrase;
using Refusal = std::optional<Occurrence>;

Cell entry_cell(std::size_t place, std::size_t index) { return {place, Cell::Kind::kEntry, index}; }

Occurrence refused(Phrase reason, Phrase rule, std::vector<Cell> cells) {
  return {false, std::move(reason), std::move(rule), std::move(cells)};
}

Refusal check_order(const Node& node, std::size_t place) {
  const Log& log = node.log;
  for (std::size_t index = 2; index <= log.size(); ++index) {
    if (log[index - 1] >= log[index - 2]) continue;
    return refused(phrase("{1} has term {2} at index {3}, and then term {4}.", id_of(place),
                          log[index - 2], index - 1, log[index - 1]),
                   phrase("The terms in a log never go down (§5.3)."),
                   {entry_cell(place, index - 1), entry_cell(place, index)});
  }
  if (rank_of(log).term <= node.term) return std::nullopt;
  return refused(phrase("{1} is in term {2}, but holds entry {3}.", id_of(place), node.term,
                        print(entry_at(log, log.size()))),
                 phrase("A node takes a leader's term before it takes its entries (§5.1)."),
                 {{place, Cell::Kind::kTerm}, entry_cell(place, log.size())});
}

// Once two logs have parted, no term occurs in both rests. REQUIRES: their terms never go down.
Refusal check_pair(const Drawing& drawing, std::size_t a, std::size_t b) {
  const Log &one = drawing[a].log, &other = drawing[b].log;
  const std::size_t fork = common_length(one, other) + 1;
  for (std::size_t index = fork; index <= std::min(one.size(), other.size()); ++index) {
    if (one[index - 1] != other[index - 1]) continue;
    return refused(
        phrase("{1} and {2} both hold entry {3}, but differ at index {4}.", id_of(a), id_of(b),
               print(entry_at(one, index)), fork),
        phrase("Two logs that hold the same entry are equal up to it (Log Matching, §5.3)."),
        {entry_cell(a, fork), entry_cell(b, fork), entry_cell(a, index), entry_cell(b, index)});
  }
  for (std::size_t i = fork, j = fork; i <= one.size() && j <= other.size();) {
    if (one[i - 1] != other[j - 1]) {
      ++(one[i - 1] < other[j - 1] ? i : j);
      continue;
    }
    return refused(
        phrase("{1} holds entry {2} and {3} holds entry {4}, but their logs differ at index {5}.",
               id_of(a), print(entry_at(one, i)), id_of(b), print(entry_at(other, j)), fork),
        phrase("A term has one leader, and all its entries come from that one log (§5.2)."),
        {entry_cell(a, i), entry_cell(b, j)});
  }
  return std::nullopt;
}

Refusal check_shape(const Drawing& drawing) {
  for (std::size_t a = 0; a < drawing.size(); ++a) {
    if (Refusal found = check_order(drawing[a], a)) return found;
  }
  for (std::size_t a = 0; a < drawing.size(); ++a) {
    for (std::size_t b = a + 1; b < drawing.size(); ++b) {
      if (Refusal found = check_pair(drawing, a, b)) return found;
    }
  }
  return std::nullopt;
}

Refusal check_vote(const Drawing& drawing, std::size_t place) {
  const Node& node = drawing[place];
  const raft::NodeId chosen = node.vote.value_or(raft::kNoNode);
  if (chosen == raft::kNoNode) return std::nullopt;
  const auto voted = static_cast<std::size_t>(chosen.value - 1);
  const Node& candidate = drawing[voted];
  const Cell vote{place, Cell::Kind::kVote};
  const Phrase rule =
      phrase("A candidate raises its term and votes for itself before it asks others (§5.2).");
  if (node.term.value == 0)
    return refused(phrase("{1} has voted in term 0.", id_of(place)), rule, {vote});
  if (candidate.term < node.term) {
    return refused(phrase("{1} has voted for {2} in term {3}, but {2} is only in term {4}.",
                          id_of(place), chosen, node.term, candidate.term),
                   rule, {vote, {voted, Cell::Kind::kTerm}});
  }
  if (candidate.term > node.term || candidate.vote.value_or(chosen) == chosen) return std::nullopt;
  return refused(phrase("{1} has voted for {2} in term {3}, but {2} has not voted for itself.",
                        id_of(place), chosen, node.term),
                 rule, {vote, {voted, Cell::Kind::kVote}});
}

// A term that has entries had a leader, for which a majority must be free to have voted.
Refusal check_winner(const Drawing& drawing, raft::Term term) {
  const auto has_entries = [term](const Node& node) {
    return std::binary_search(node.log.begin(), node.log.end(), term);
  };
  if (std::none_of(drawing.begin(), drawing.end(), has_entries)) return std::nullopt;
  std::vector<Cell> votes;
  std::size_t open = 0, most = 0;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const Node& node = drawing[place];
    if (node.term == term && node.vote) {
      votes.push_back({place, Cell::Kind::kVote});
      const auto agrees = [&](const Node& other) {
        return other.term == term && other.vote == node.vote && node.vote != raft::kNoNode;
      };
      most = std::max(
          most, static_cast<std::size_t>(std::count_if(drawing.begin(), drawing.end(), agrees)));
    } else if (node.term >= term) {
      ++open;
    }
  }
  if (votes.empty() || open + most >= majority(drawing)) return std::nullopt;
  return refused(phrase("Term {1} has entries, but with these votes nobody can have won it.", term),
                 phrase("A leader needs the votes of a majority (§5.2)."), std::move(votes));
}

Refusal check_commit(const Drawing& drawing, const Fates& fates, std::size_t place) {
  const Node& node = drawing[place];
  if (node.commit.value == 0) return std::nullopt;
  const auto index = static_cast<std::size_t>(node.commit.value);
  const Entry entry = entry_at(node.log, index);
  const Places without = fates.contenders(entry, false);
  if (without.empty()) return std::nullopt;
  return refused(
      phrase("{1} has committed entry {2}, but {3} can still win without it.", id_of(place),
             print(entry), id_of(without.front())),
      phrase("Every later leader holds a committed entry (Leader Completeness, §5.4.3)."),
      {{place, Cell::Kind::kCommit}, entry_cell(place, index)});
}

Refusal check_votes_and_commits(const Drawing& drawing) {
  const Fates fates(drawing);
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    if (Refusal found = check_vote(drawing, place)) return found;
    if (Refusal found = check_winner(drawing, drawing[place].term)) return found;
    if (Refusal found = check_commit(drawing, fates, place)) return found;
  }
  return std::nullopt;
}

// Leaders of further terms can copy old entries and leave none of their own.
Phrase hint_at_higher_terms(Drawing drawing) {
  raft::Term term = highest_term(drawing);
  for (std::size_t more = 0; more < drawing.size(); ++more, ++term.value) {
    for (Node& node : drawing) node.term = term;
    if (finds_a_run(drawing))
      return phrase("The same logs can occur if all nodes are in term {1}.", term);
  }
  return {};
}

Occurrence without_votes(const Drawing& drawing, const LostElection& lost) {
  const Log& log = drawing[lost.leader].log;
  const auto first = std::lower_bound(log.begin(), log.end(), lost.term) - log.begin();
  std::vector<Cell> cells{entry_cell(lost.leader, static_cast<std::size_t>(first) + 1)};
  Places refusers;
  for (const Copy& refuser : lost.refusers) {
    refusers.push_back(refuser.follower);
    cells.push_back(entry_cell(refuser.follower, refuser.length));
  }
  for (const std::size_t place : lost.absent) cells.push_back({place, Cell::Kind::kTerm});
  Phrase reason =
      phrase("The leader of term {1} cannot have had {2} votes.", lost.term, majority(drawing));
  const auto add = [&reason](const Phrase& more) { reason = phrase("{1} {2}", reason, more); };
  if (!refusers.empty())
    add(phrase("{1} would already have held newer entries than it did.", listed(refusers)));
  if (!lost.absent.empty()) add(phrase("{1} never reached that term.", listed(lost.absent)));
  if (const Phrase hint = hint_at_higher_terms(drawing); !hint.empty()) add(hint);
  return refused(
      std::move(reason),
      phrase("A leader needs a majority, and no node votes for a log behind its own (§5.4.1)."),
      std::move(cells));
}

Occurrence with_a_run(const Drawing& drawing, Reigns reigns) {
  Drawing state(drawing.size());
  for (const Reign& reign : reigns) play(reign, state);
  Occurrence yes{.can = true, .covers_votes = true, .covers_commits = true};
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const Node& node = drawing[place];
    // A node that is still behind reaches its term as a candidate.
    const raft::NodeId vote =
        state[place].term < node.term ? id_of(place) : state[place].vote.value_or(raft::kNoNode);
    if (node.vote && node.vote != vote) yes.covers_votes = false;
    if (node.commit.value != 0) yes.covers_commits = false;
  }
  yes.reason = reigns.empty() ? phrase("They need no leader at all.")
               : reigns.size() == 1
                   ? phrase("A run with one leader ends with exactly these logs.")
                   : phrase("A run with {1} leaders ends with exactly these logs.", reigns.size());
  if (!yes.covers_votes || !yes.covers_commits) {
    const Phrase open = yes.covers_votes     ? phrase("the commit indexes")
                        : yes.covers_commits ? phrase("the votes")
                                             : phrase("the votes and the commit indexes");
    yes.reason = phrase("{1} It does not prove {2}.", yes.reason, open);
  }
  yes.reigns = std::move(reigns);
  return yes;
}

}  // namespace

Occurrence can_occur(const Drawing& drawing) {
  if (Refusal found = check_shape(drawing)) return *std::move(found);
  Past past = find_past(drawing);
  if (past.exists == false) return without_votes(drawing, past.lost);
  if (Refusal found = check_votes_and_commits(drawing)) return *std::move(found);
  if (past.exists == true) {
    if (std::optional<Reigns> story = story_of_figure_8(drawing)) {
      Occurrence as_in_paper = with_a_run(drawing, *std::move(story));
      if (as_in_paper.covers_votes) return as_in_paper;
    }
    return with_a_run(drawing, std::move(past.reigns));
  }
  return {std::nullopt, phrase("The search found no run, and no rule against these logs. They may "
                               "need an entry that has since vanished from every log.")};
}

bool surely_occurs(const Drawing& drawing) {
  return !check_shape(drawing) && !check_votes_and_commits(drawing) && finds_a_run(drawing);
}

bool logs_fit_together(const Drawing& drawing) {
  Drawing late = drawing;
  for (Node& node : late) node.term = highest_in_logs(drawing);
  return !check_shape(late);
}

Phrase warning_about_start(const sim::ClusterConfig& config) {
  if (config.boots.empty()) return {};
  const Occurrence start = can_occur(drawing_of(config));
  if (start.can != false) return {};
  return phrase("This start cannot occur in Raft. {1} {2}", start.reason, start.rule);
}

}  // namespace drawn
