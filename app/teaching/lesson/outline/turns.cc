#include "app/teaching/lesson/outline/turns.h"

#include "app/simulation/decisions/follow.h"

namespace story {

using decisions::Rank;

std::vector<Decided> decided_in(const Played& played, const Span& span, const Fits& fits) {
  std::vector<Decided> found;
  played.session.decisions().each({span.from.events + 1, span.to.events}, {},
                                  [&](const Decided& one) {
                                    if (fits(one)) found.push_back(one);
                                  });
  return found;
}

std::optional<Decided> last_decided(const Played& played, const sim::Position& by,
                                    const Fits& fits) {
  decisions::Reader reader = played.session.decisions();
  const Decided* found = reader.latest(decisions::after_event(by.events), {}, fits, 1);
  return found != nullptr ? std::optional(*found) : std::nullopt;
}

bool is_deed(const Played& played, const Decided& decided) {
  return decided.command != nullptr && !played.idle.contains(decided.id.event) &&
         !sim::is_one_of<sim::SetTimer>(*decided.command);
}

bool is_turn(const Played& played, const Decided& decided) {
  if (decided.command != nullptr) return is_deed(played, decided);
  if (!decided.stops_class() || played.idle.contains(decided.id.event)) return false;
  if (is_victory(decided) || ends_request(decided)) return true;
  if (is_append(decided) && !is_by_leader(decided)) return true;
  return decided.rank() >= Rank::kTurn && !decided.is_usual();
}

std::vector<Decided> turns_in(const Played& played, const Span& span) {
  return decided_in(played, span, [&](const Decided& one) { return is_turn(played, one); });
}

std::vector<sim::Position> stirs_in(const Played& played, const Span& span) {
  using enum decisions::ValueKind;
  constexpr decisions::Kinds kDrawn = decisions::kinds(kRole, kLog, kStored, kCommit, kApplied);
  std::vector<sim::Position> found;
  played.session.decisions().each({span.from.events + 1, span.to.events}, {},
                                  [&](const Decided& one) {
                                    if (has_written(one, kDrawn) || is_turn(played, one))
                                      found.push_back(one.position());
                                  });
  return found;
}

}  // namespace story
