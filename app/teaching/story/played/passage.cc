#include "app/teaching/story/played/passage.h"

#include <utility>

namespace story {

std::vector<const Decided*> Passage::all(const Fits& fits) const {
  std::vector<const Decided*> found;
  for (const Decided& one : decided) {
    if (fits(one)) found.push_back(&one);
  }
  return found;
}

std::optional<Decided> Passage::last_turn_before() const {
  return earlier([this](const Decided& one) { return is_turn(played, one); });
}

std::vector<const Decided*> Passage::deeds() const {
  return all([this](const Decided& one) { return is_deed(played, one); });
}

const sim::RequestView* Passage::request_of(const Decided& command) const {
  const sim::Requests& all = after.view.requests;
  for (std::size_t i = all.size(); i-- > 0;) {
    if (all[i].call_event == command.id.event) return &all[i];
  }
  return nullptr;
}

Result<Passage> passage_of(Played& played, const Span& span) {
  RAFT_TRY_ASSIGN(Moment before, moment_at(played.session, span.from));
  RAFT_TRY_ASSIGN(Moment after, moment_at(played.session, span.to));
  const auto matters = [](const Decided& one) {
    return one.rank() >= decisions::Rank::kStep && !is_loss(one);
  };
  return Passage{played, span, std::move(before), std::move(after),
                 decided_in(played, span, matters)};
}

std::vector<const Breach*> breaches_in(const Played& played, const Span& span) {
  std::vector<const Breach*> found;
  for (const Breach& one : played.breaches) {
    if (span.has(one.at())) found.push_back(&one);
  }
  return found;
}

}  // namespace story
