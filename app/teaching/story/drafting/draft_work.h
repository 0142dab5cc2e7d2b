// Does the work of draft_with_steps() in slices, so that a window can draw between them.
#pragma once

#include <memory>
#include <optional>

#include "app/teaching/story/drafting/draft.h"

namespace story {

class DraftWork {
 public:
  // The recording must outlive it.
  DraftWork(const session::Recording& recording, DraftOptions options);
  DraftWork(const DraftWork&) = delete;
  DraftWork& operator=(const DraftWork&) = delete;
  ~DraftWork();

  // Does one slice: a play of the run, the search for its points, or the words of a step. The last
  // slice returns the draft. Errors: those of draft_with_steps(). Do not call it again after
  // either.
  Result<std::optional<Draft>> go_on();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace story
