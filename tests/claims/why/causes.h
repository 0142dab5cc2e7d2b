// Claims of the sentences about the commands that a violation needs.
#pragma once

#include <functional>
#include <vector>

#include "tests/claims/book.h"

namespace claims {

struct Causes {
  session::Recording run;
  check::Violation violation;
  bool was_hurried = false;  // the test has limited the search
  // The commands that the answer lists, each with the position just after it in `run`.
  std::vector<session::RecordedCommand> listed{};
  session::Recording short_run{};         // played from the scenario that `--out` writes
  std::vector<sim::Request> succeeded{};  // in `run`
};

using CauseBook = Book<std::reference_wrapper<const Causes>>;
CauseBook cause_book();

}  // namespace claims
