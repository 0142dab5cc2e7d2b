// A span of a run together with the states at both ends. Its titles, texts and questions are all
// worked out from this.
#pragma once

#include <span>
#include <vector>

#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/story/played/moment.h"

namespace story {

struct Passage {
  Played& played;
  Span span;
  Moment before, after;

  std::span<const Headline> headlines() const { return played.chronicle.headlines(span); }
  const EntryLives& lives() const { return played.chronicle.lives(); }
  std::vector<const Headline*> all(News news) const;
  // True if the run has such news before the passage. A rule is not explained again then.
  bool has_had(News news) const;
  // Returns the request that the headline is about, as it stands at the end. Null if there is none.
  const sim::RequestView* request_of(const Headline& headline) const;
};

// Moves the session to the end of the span. Errors: those of Session::seek().
Result<Passage> passage_of(Played& played, const Span& span);

}  // namespace story
