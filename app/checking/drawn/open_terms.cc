#include "app/checking/drawn/open_terms.h"

#include <algorithm>

#include "app/simulation/cluster/boot.h"

namespace drawn {
namespace {

using words::phrase;

Places open_places(const Drawing& drawing) {
  Places places;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    if (drawing[place].term_open) places.push_back(place);
  }
  return places;
}

Drawing in_term(Drawing drawing, raft::Term term) {
  for (Node& node : drawing) node.term = node.term_open ? term : node.term;
  return drawing;
}

// A node is at least in the term in which another one has voted for it.
raft::Term lowest_to_try(const Drawing& drawing) {
  raft::Term lowest = highest_in_logs(drawing);
  for (const Node& node : drawing) {
    const auto voted = static_cast<std::size_t>(node.vote.value_or(raft::kNoNode).value);
    if (!node.term_open && voted != 0 && drawing[voted - 1].term_open)
      lowest = std::max(lowest, node.term);
  }
  return lowest;
}

// Returns the lowest term that does not get a no. One with a run comes first.
std::optional<raft::Term> unrefuted_term(const Drawing& drawing) {
  const raft::Term first = lowest_to_try(drawing);
  // A further term only helps if its leader gives some node its log, so one for each is enough.
  const raft::Term last{std::min(first.value + drawing.size(), sim::kHighestBootTerm)};
  for (raft::Term term = first; term <= last; ++term.value) {
    if (surely_occurs(in_term(drawing, term))) return term;
  }
  // The search for a no is slow, and a no in the last term is one in all lower terms.
  if (can_occur(in_term(drawing, last)).can == false) return std::nullopt;
  raft::Term term = first;
  while (can_occur(in_term(drawing, term)).can == false) ++term.value;
  return term;
}

}  // namespace

Drawing with_lowest_terms(Drawing drawing) {
  drawing = in_term(drawing, lowest_to_try(drawing));
  if (open_places(drawing).empty() || !logs_fit_together(drawing)) return drawing;
  if (const auto term = unrefuted_term(drawing)) return in_term(drawing, *term);
  // A wrong vote or commit index must not hide behind an election that a higher term would mend.
  Drawing bare = drawing;
  for (Node& node : bare) {
    node.vote.reset();
    node.commit = {};
  }
  if (bare == drawing) return drawing;
  return in_term(drawing,
                 std::max(lowest_to_try(drawing), unrefuted_term(bare).value_or(raft::Term{})));
}

std::optional<raft::Term> raised_term(const Drawing& drawing) {
  for (const Node& node : drawing) {
    if (node.term_open && node.term > highest_in_logs(drawing)) return node.term;
  }
  return std::nullopt;
}

words::Phrase raised_term_words(const Drawing& drawing, const Occurrence& found) {
  const Places open = open_places(drawing);
  const raft::Term term = drawing[open.front()].term;
  const words::Phrase taken =
      open.size() == drawing.size()
          ? phrase("No current term was given, so the answers take term {1}.", term)
          : phrase("No current term was given for {1}, so the answers take term {2}.", listed(open),
                   term);
  if (!found.can) return phrase("These logs cannot occur before term {1}. {2}", term, taken);
  if (can_occur(in_term(drawing, {term.value - 1})).can == false)
    return phrase("These logs can occur from term {1} on. {2}", term, taken);
  return phrase("These logs can occur in term {1}, and perhaps earlier. {2}", term, taken);
}

}  // namespace drawn
