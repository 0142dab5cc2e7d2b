#include "app/checking/drawn/edit.h"

#include <algorithm>

#include "app/checking/drawn/open_terms.h"
#include "app/simulation/cluster/config.h"

namespace drawn {
namespace {

bool given_one_term(const Drawing& drawing) {
  return std::all_of(drawing.begin(), drawing.end(), [&drawing](const Node& node) {
    return !node.term_open && node.term == drawing.front().term;
  });
}

// A vote belongs to its term.
void set_term(Node& node, raft::Term term) {
  if (node.term != term) node.vote.reset();
  node.term = term;
}

Drawing with_log(Drawing drawing, std::size_t place, Log log) {
  const bool together = given_one_term(drawing);
  Node& node = drawing[place];
  node.log = std::move(log);
  node.commit.value = std::min<std::uint64_t>(node.commit.value, node.log.size());
  for (const raft::Term term : node.log) set_term(node, std::max(node.term, term));
  for (Node& other : drawing) set_term(other, together ? node.term : other.term);
  return with_lowest_terms(std::move(drawing));
}

Log resized(const Drawing& drawing, Log log, std::size_t length) {
  while (log.size() < length) {
    const auto goes_on = std::find_if(drawing.begin(), drawing.end(), [&log](const Node& other) {
      return other.log.size() > log.size() && common_length(other.log, log) == log.size();
    });
    log.push_back(goes_on != drawing.end() ? goes_on->log[log.size()]
                                           : std::max(rank_of(log).term, raft::Term{1}));
  }
  log.resize(length);
  return log;
}

// At most kMostValues numbers from `least` to `most`, around `middle`.
std::vector<std::uint64_t> values_around(std::uint64_t middle, std::uint64_t least,
                                         std::uint64_t most) {
  constexpr std::uint64_t kMostValues = 9;
  const std::uint64_t last =
      std::min(most, std::max(middle + kMostValues / 2, least + kMostValues - 1));
  std::vector<std::uint64_t> values;
  for (std::uint64_t value = last - std::min(last - least, kMostValues - 1); value <= last; ++value)
    values.push_back(value);
  return values;
}

}  // namespace

Drawing with_length(Drawing drawing, std::size_t place, std::size_t length) {
  Log log =
      resized(drawing, drawing[place].log, std::min<std::size_t>(length, sim::kMostBootEntries));
  return with_log(std::move(drawing), place, std::move(log));
}

Drawing edited(Drawing drawing, const Edit& edit) {
  const Cell& cell = edit.cell;
  Node& node = drawing[cell.place];
  switch (cell.kind) {
    case Cell::Kind::kEntry: {
      if (edit.value > sim::kHighestBootTerm || cell.index > sim::kMostBootEntries) break;
      const std::size_t length = edit.value == 0 ? std::min(cell.index - 1, node.log.size())
                                                 : std::max(cell.index, node.log.size());
      Log log = resized(drawing, node.log, length);
      if (edit.value != 0) log[cell.index - 1] = {edit.value};
      return with_log(std::move(drawing), cell.place, std::move(log));
    }
    case Cell::Kind::kTerm:
      if (edit.value == Edit::kTermOpen) {
        node.term_open = true;
        node.vote.reset();
      } else if (edit.value <= sim::kHighestBootTerm) {
        node.term_open = false;
        set_term(node, {edit.value});
      }
      break;
    case Cell::Kind::kVote:
      if (edit.value == Edit::kVoteNotDrawn) node.vote.reset();
      if (edit.value > drawing.size()) break;
      node.vote = raft::NodeId{edit.value};
      node.term_open = false;
      break;
    case Cell::Kind::kCommit:
      if (edit.value <= node.log.size()) node.commit = {edit.value};
      break;
  }
  return with_lowest_terms(std::move(drawing));
}

Drawing with_nodes(Drawing drawing, std::size_t count) {
  const Node added{.log = {}, .term = highest_term(drawing), .term_open = !given_one_term(drawing)};
  drawing.resize(std::clamp<std::size_t>(count, 1, sim::kMaxNodes), added);
  for (Node& node : drawing) {
    if (node.vote && node.vote->value > drawing.size()) node.vote.reset();
  }
  return with_lowest_terms(std::move(drawing));
}

std::uint64_t value_of(const Drawing& drawing, const Cell& cell) {
  const Node& node = drawing[cell.place];
  switch (cell.kind) {
    case Cell::Kind::kEntry:
      return cell.index <= node.log.size() ? node.log[cell.index - 1].value : 0;
    case Cell::Kind::kTerm:
      return node.term.value;
    case Cell::Kind::kVote:
      return node.vote ? node.vote->value : Edit::kVoteNotDrawn;
    case Cell::Kind::kCommit:
      break;
  }
  return node.commit.value;
}

std::vector<std::uint64_t> values_for(const Drawing& drawing, const Cell& cell) {
  const std::uint64_t now = value_of(drawing, cell);
  if (cell.kind == Cell::Kind::kCommit)
    return values_around(now, 0, drawing[cell.place].log.size());
  if (cell.kind == Cell::Kind::kVote) {
    std::vector<std::uint64_t> votes{Edit::kVoteNotDrawn};
    for (std::uint64_t id = Edit::kNoVote; id <= drawing.size(); ++id) votes.push_back(id);
    return votes;
  }
  // Drawings often skip a term or two.
  constexpr std::uint64_t kMoreTerms = 3;
  const auto most = std::min(highest_term(drawing).value + kMoreTerms, sim::kHighestBootTerm);
  if (cell.kind == Cell::Kind::kEntry) return values_around(now, 1, most);
  std::vector<std::uint64_t> terms = values_around(now, 0, most);
  terms.insert(terms.begin(), Edit::kTermOpen);
  return terms;
}

words::Phrase edit_words(const Edit& edit) {
  using words::phrase;
  const raft::NodeId node = id_of(edit.cell.place);
  switch (edit.cell.kind) {
    case Cell::Kind::kEntry:
      return edit.value == 0
                 ? phrase("If {1} loses its entries from index {2} on", node, edit.cell.index)
                 : phrase("If {1} has entry {2}", node, print({{edit.cell.index}, {edit.value}}));
    case Cell::Kind::kTerm:
      if (edit.value == Edit::kTermOpen) return phrase("If the term of {1} is left open", node);
      return phrase("If {1} is in term {2}", node, edit.value);
    case Cell::Kind::kVote:
      if (edit.value == Edit::kVoteNotDrawn) return phrase("If the vote of {1} is left open", node);
      return edit.value == Edit::kNoVote
                 ? phrase("If {1} has not voted", node)
                 : phrase("If {1} has voted for {2}", node, raft::NodeId{edit.value});
    case Cell::Kind::kCommit:
      break;
  }
  return phrase("If {1} has the commit index {2}", node, edit.value);
}

}  // namespace drawn
