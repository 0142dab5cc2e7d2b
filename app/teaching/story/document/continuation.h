// Carries what a teacher has played since a draft over to the story's own run.
#pragma once

#include "app/simulation/session/session.h"

namespace story {

// True if the recording's active branch goes through this moment of an earlier run.
bool passes_through(const session::Recording& recording, const session::DigestMark& moment);

// Relates a story of a shortened run to the teacher's whole run, in which both positions lie.
struct Seam {
  sim::Position told{};     // the story ends about here
  sim::Position drafted{};  // the whole run ended here when the story was drafted
};

struct Continuation {
  session::Recording run{};
  // False if it has other leaders, faults or answers than the teacher has seen.
  bool alike = false;
};

// Plays `shortened` up to `end`, and then the commands and marks that `whole` has after the seam.
// The two runs differ in their timing, so it tries several pauses until the same things happen.
// Errors: those of Session::replay().
Result<Continuation> continuation_of(const session::Recording& shortened, const sim::Position& end,
                                     const session::Recording& whole, const Seam& seam);

}  // namespace story
