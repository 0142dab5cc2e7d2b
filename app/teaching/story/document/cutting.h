// Puts lines into a lesson's commands at any position of its run. A statement that lets time pass
// is cut in two for that, and the run stays the same.
#pragma once

#include <vector>

#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/story/document/source.h"

namespace story {

struct Insertion {
  sim::Position at{};
  Lines lines{};
  // True if the lines begin something, and so go with the commands that follow.
  bool begins = false;
};

// Returns the statement that runs the event before the position, or with `begins` the one after it.
// Null if there is none, or if it is not in a plain `raft` block.
const PlayedStatement* statement_at(const Played& played, const sim::Position& at, bool begins);

// Insertions at one position keep their order. Moves the session. Errors: kInvalidArgument if
// statement_at() finds none.
Result<std::vector<Change>> insert_lines(Played& played, const Source& source,
                                         std::vector<Insertion> insertions);

// Returns the two insertions that trim a span.
std::vector<Insertion> trim_marks(const Span& span);
// The same for a step that skips all its time, and still shows how things stand at its end.
std::vector<Insertion> skip_marks(const Span& span);
// Returns those that trim the lulls of a span, unless they are trimmed already. Moves the session.
Result<std::vector<Insertion>> lull_marks(Played& played, const Span& span);

}  // namespace story
