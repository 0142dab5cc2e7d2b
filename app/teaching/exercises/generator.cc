#include "app/teaching/exercises/generator.h"

#include <algorithm>
#include <numeric>

#include "app/teaching/exercises/makers.h"

namespace exercises {
namespace {

// The problem without the nodes' order, and with its terms numbered anew.
std::string substance(const Attempt& attempt) {
  std::set<raft::Term> terms(attempt.terms.begin(), attempt.terms.end());
  for (const drawn::Node& node : attempt.problem.drawing)
    terms.insert(node.log.begin(), node.log.end());
  const auto renumbered = [&terms](const drawn::Log& log) {
    std::string text;
    for (const raft::Term term : log)
      text += static_cast<char>('a' + std::distance(terms.begin(), terms.find(term)));
    return text + " ";
  };
  std::multiset<std::string> logs;
  for (const drawn::Node& node : attempt.problem.drawing) logs.insert(renumbered(node.log));
  std::string text = std::string(kKindNames[static_cast<std::size_t>(attempt.problem.kind)]) + " ";
  for (const std::string& log : logs) text += log;
  for (const std::uint64_t number : attempt.others) text += std::to_string(number) + " ";
  return text + renumbered(attempt.terms);
}

}  // namespace

std::size_t Generator::deal(const std::string& deck, std::size_t count) {
  std::vector<std::size_t>& cards = decks_[deck + std::to_string(count)];
  if (cards.empty()) {
    cards.resize(count);
    std::iota(cards.begin(), cards.end(), 0);
    mix(rng_, cards);
  }
  const std::size_t card = cards.back();
  cards.pop_back();
  return card;
}

std::optional<Problem> Generator::next(Kind kind) {
  constexpr int kMostAttempts = 100'000;
  const auto place = static_cast<std::size_t>(kind);
  const Maker maker = std::array{occur_maker(), elect_maker(), entry_maker(), node_maker()}[place];
  const std::string name(kKindNames[place]);
  const std::size_t wanted = deal(name, maker.answers);
  for (int i = 0; i < kMostAttempts; ++i) {
    std::optional<Attempt> attempt = maker.attempt(rng_, level_, wanted);
    if (!attempt || !seen_.insert(substance(*attempt)).second) continue;
    Problem& problem = attempt->problem;
    if (attempt->mixes) {
      std::vector<Option> wrong(problem.options.begin() + 1, problem.options.end());
      mix(rng_, wrong);
      problem.right = deal(name + " letter", problem.options.size());
      wrong.insert(wrong.begin() + static_cast<std::ptrdiff_t>(problem.right),
                   problem.options.front());
      problem.options = std::move(wrong);
    }
    return std::move(problem);
  }
  return std::nullopt;
}

}  // namespace exercises
