#include "app/explaining/script/checkpoints.h"

#include <algorithm>
#include <cstdint>

#include "app/simulation/scenario/lexer.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/replace_branch.h"

namespace script {

void Checkpoints::offer(bool likely) {
  constexpr std::size_t kMostPoints = 24;
  constexpr std::uint64_t kFewestEvents = 2000;
  const std::uint64_t now = session->position().events;
  const std::uint64_t last = points.empty() ? 0 : points.back().saved.at.events;
  if (passed.size() == (points.empty() ? 0 : points.back().passed)) return;
  if (!likely && now - last < std::max(kFewestEvents, now / kMostPoints)) return;
  if (points.size() == kMostPoints) {
    // Drop the point that saves the fewest events, but not the newest.
    const auto saving = [this](std::size_t i) {
      return points[i].saved.at.events - (i == 0 ? 0 : points[i - 1].saved.at.events);
    };
    std::size_t least = 0;
    for (std::size_t i = 1; i + 1 < points.size(); ++i) {
      if (saving(i) < saving(least)) least = i;
    }
    points.erase(points.begin() + static_cast<std::ptrdiff_t>(least));
  }
  points.push_back({passed.size(), session::savepoint_of(*session)});
}

void Checkpoints::detach() { session = &copy.emplace(session::copy_of(*session)); }

std::string meaning_of(const scenario::Statement& statement) {
  if (statement.unresolved.empty()) return scenario::print(statement) + "\n";
  const scenario::LexedLine lexed = scenario::lex(statement.unresolved);
  if (lexed.error) return statement.unresolved;
  std::string meaning;
  for (const scenario::Token& token : lexed.tokens)
    meaning += std::to_string(static_cast<int>(token.kind)) + scenario::in_quotes(token.text);
  return meaning;
}

}  // namespace script
