// A copy of a run whose nodes run the user's program, for the search. The copy has processes of its
// own, so that its calls do not enter the run's recording.
#pragma once

#include <utility>

#include "app/simulation/own_core/program.h"
#include "app/simulation/session/session.h"

namespace why {

class OwnSearch {
 public:
  // REQUIRES: the session's program may run. `progress` must outlive the copy, and can cancel it.
  static Result<OwnSearch> of(const session::Session& session, const session::Progress& progress);

  const session::Session& session() const { return session_; }
  // Returns the first call of the search that got no answer, or null. A call that a changed program
  // answers differently than before comes first.
  const own::Step* failure() const;

 private:
  OwnSearch(session::Session copy, std::size_t known) : session_(std::move(copy)), known_(known) {}

  session::Session session_;
  std::size_t known_;  // the number of recorded calls
};

}  // namespace why
