#include "app/teaching/exercises/generator.h"

#include <algorithm>
#include <array>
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
  std::string text = std::string(kind_name(attempt.problem.kind)) + " ";
  for (const std::string& log : logs) text += log;
  for (const std::uint64_t number : attempt.others) text += std::to_string(number) + " ";
  return text + renumbered(attempt.terms);
}

// Small clusters have few different logs. A search takes many seconds to find that none is left,
// so these numbers were measured. What a seed gives lies well between `sure` and `beyond`.
struct Supply {
  std::uint64_t level;
  Kind kind;
  std::uint64_t sure, beyond;
};
constexpr std::array<Supply, 2> kSupplies = {
    {{1, Kind::kEntry, 200, 450}, {1, Kind::kNode, 450, 750}}};

// The kinds take turns. Returns the largest count with at most `most` problems of this kind.
std::uint64_t count_with(const Order& order, Kind kind, std::uint64_t most) {
  std::uint64_t count = 0;
  for (std::uint64_t of_kind = 0; count < order.count; ++count) {
    if (order.kinds[static_cast<std::size_t>(count % order.kinds.size())] == kind &&
        ++of_kind > most)
      break;
  }
  return count;
}

Error too_many(const Order& order, Kind kind, std::uint64_t possible) {
  std::string text = "level " + std::to_string(order.level) +
                     " has too few different problems of the kind " + std::string(kind_name(kind)) +
                     "; give --count " + std::to_string(possible) + " or less";
  if (order.level < kLevels) text += ", or --level " + std::to_string(order.level + 1);
  return {Code::kInvalidArgument, text};
}

Status check_supply(const Order& order) {
  std::uint64_t sure = order.count;
  std::optional<Kind> scarce;
  for (const Supply& supply : kSupplies) {
    if (supply.level != order.level) continue;
    sure = std::min(sure, count_with(order, supply.kind, supply.sure));
    if (!scarce && count_with(order, supply.kind, supply.beyond) < order.count)
      scarce = supply.kind;
  }
  if (scarce) return too_many(order, *scarce, sure);
  return ok();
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

words::Phrase level_words(std::uint64_t level) {
  using words::phrase;
  return level == 1   ? phrase("Three or four nodes")
         : level == 2 ? phrase("Up to five nodes, and longer logs")
                      : phrase("Up to seven nodes, and several elections ahead");
}

std::string command_for(const Order& order) {
  std::string kinds;
  for (const Kind kind : order.kinds)
    kinds += (kinds.empty() ? "" : ",") + std::string(kind_name(kind));
  return "raftarium exercises --count " + std::to_string(order.count) + " --seed " +
         std::to_string(order.seed) + " --kind " + kinds + " --level " +
         std::to_string(order.level);
}

Result<std::vector<Problem>> make_problems(const Order& order,
                                           const std::function<void(std::size_t)>& made) {
  RAFT_TRY(check_supply(order));
  Generator generator(order.seed, order.level);
  std::vector<Problem> problems;
  while (problems.size() < order.count) {
    if (made) made(problems.size());
    const Kind kind = order.kinds[problems.size() % order.kinds.size()];
    auto problem = generator.next(kind);
    if (!problem) return too_many(order, kind, problems.size());
    problems.push_back(*std::move(problem));
  }
  return problems;
}

}  // namespace exercises
