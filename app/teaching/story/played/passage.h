// A span of a run together with its decisions, and the states at both ends. The questions are
// worked out from this.
#pragma once

#include <optional>
#include <vector>

#include "app/teaching/lesson/outline/turns.h"
#include "app/teaching/story/played/moment.h"

namespace story {

struct Passage {
  Played& played;
  Span span;
  Moment before, after;
  std::vector<Decided> decided;  // without routine and losses

  std::vector<const Decided*> all(const Fits& fits) const;
  bool has(const Fits& fits) const { return !all(fits).empty(); }
  // Returns the last such decision before the passage.
  std::optional<Decided> earlier(const Fits& fits) const {
    return last_decided(played, span.from, fits);
  }
  std::optional<Decided> last_turn_before() const;
  std::vector<const Decided*> deeds() const;
  // Returns the request that a command has sent, as it stands at the end. Null if there is none.
  const sim::RequestView* request_of(const Decided& command) const;
};

// Moves the session to the end of the span. Errors: those of Session::seek().
Result<Passage> passage_of(Played& played, const Span& span);

std::vector<const Breach*> breaches_in(const Played& played, const Span& span);

}  // namespace story
