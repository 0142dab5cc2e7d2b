#include "app/teaching/story/played/passage.h"

#include <algorithm>
#include <utility>

namespace story {

std::vector<const Headline*> Passage::all(News news) const {
  std::vector<const Headline*> found;
  for (const Headline& one : headlines()) {
    if (one.news == news) found.push_back(&one);
  }
  return found;
}

bool Passage::has_had(News news) const {
  const std::span<const Headline> earlier = played.chronicle.headlines({{}, span.from});
  return std::any_of(earlier.begin(), earlier.end(),
                     [news](const Headline& one) { return one.news == news; });
}

const sim::RequestView* Passage::request_of(const Headline& headline) const {
  const sim::Requests& all = after.view.requests;
  if (headline.request != 0) return &all[static_cast<std::size_t>(headline.request - 1)];
  for (std::size_t i = all.size(); headline.news == News::kRequest && i-- > 0;) {
    if (all[i].call_event == headline.at.events) return &all[i];
  }
  return nullptr;
}

Result<Passage> passage_of(Played& played, const Span& span) {
  RAFT_TRY_ASSIGN(Moment before, moment_at(played.session, span.from));
  RAFT_TRY_ASSIGN(Moment after, moment_at(played.session, span.to));
  // After a violation, the cluster forgets that it has committed a replaced entry.
  for (Moment* moment : {&before, &after}) {
    std::erase_if(moment->open, [&](const OpenEntry& open) {
      return played.chronicle.lives().of(*open.entry).is_committed(moment->view.position.events);
    });
  }
  return Passage{played, span, std::move(before), std::move(after)};
}

}  // namespace story
