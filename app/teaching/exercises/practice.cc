#include "app/teaching/exercises/practice.h"

#include <algorithm>

#include "app/checking/drawn/fates.h"
#include "app/checking/drawn/occurrence.h"
#include "app/checking/drawn/witness.h"

namespace exercises {
namespace {

using words::phrase;

// A node about which the option is wrong, or else the weakest one that can win.
std::size_t telling_candidate(const Problem& problem, const Option& option) {
  const drawn::Drawing& drawing = problem.drawing;
  const drawn::Places winners = drawn::electable(drawing);
  drawn::Places mistaken;
  std::set_symmetric_difference(winners.begin(), winners.end(), option.nodes.begin(),
                                option.nodes.end(), std::back_inserter(mistaken));
  if (!mistaken.empty()) return mistaken.front();
  return *std::min_element(winners.begin(), winners.end(), [&](std::size_t a, std::size_t b) {
    return drawn::rank_of(drawing[a].log) < drawn::rank_of(drawing[b].log);
  });
}

std::string entry_run(const Problem& problem, drawn::Entry entry, drawn::Fate claimed) {
  const auto fate = static_cast<drawn::Fate>(problem.right);
  const bool commits = fate == drawn::Fate::kSafe ||
                       (fate == drawn::Fate::kPossible && claimed == drawn::Fate::kDoomed);
  return drawn::entry_witness(problem.drawing, entry, commits).value_or("");
}

}  // namespace

Practice::Practice(std::uint64_t seed, std::uint64_t level)
    : generator_(std::in_place, seed, level), seed_(seed), level_(level) {
  next();
}

void Practice::next() {
  if (!generator_) return;
  // Who can win is the simplest question, and the other two about logs build on it.
  constexpr std::array kOrder = {Kind::kElect, Kind::kEntry, Kind::kNode, Kind::kOccur};
  const Kind kind = kOrder[made_++ % kOrder.size()];
  std::optional<Problem> problem = generator_->next(kind);
  // Only when a level has no new problem left may an old one come again.
  while (!problem) problem = generator_.emplace(++seed_, level_).next(kind);
  problem_ = *std::move(problem);
  decided_ = false;
  chosen_.reset();
}

bool Practice::answer(std::optional<std::size_t> option) {
  if (decided_ || option >= problem_.options.size()) return false;
  decided_ = true;
  chosen_ = option;
  return true;
}

words::Phrase Practice::verdict() const {
  if (is_right()) return phrase("Right.");
  return chosen_ ? phrase("Wrong. The answer is {1}.", letter(problem_.right))
                 : phrase("The answer is {1}.", letter(problem_.right));
}

words::Phrase Practice::explanation() const {
  const words::Phrase& feedback = problem_.options[chosen_.value_or(problem_.right)].feedback;
  return feedback.empty() ? problem_.why : phrase("{1} {2}", feedback, problem_.why);
}

std::string Practice::deciding_run() const {
  const drawn::Drawing& drawing = problem_.drawing;
  const std::size_t option = chosen_.value_or(problem_.right);
  if (problem_.entry) return entry_run(problem_, *problem_.entry, static_cast<drawn::Fate>(option));
  if (problem_.kind == Kind::kElect) {
    const std::size_t candidate = problem_.candidate
                                      ? *problem_.candidate
                                      : telling_candidate(problem_, problem_.options[option]);
    return drawing[candidate].down ? "" : drawn::election_witness(drawing, candidate);
  }
  if (problem_.kind == Kind::kNode) return "";
  const drawn::Occurrence found = drawn::can_occur(drawing);
  return found.can == true ? drawn::past_witness(drawing, found.reigns) : "";
}

}  // namespace exercises
