#include "app/explaining/why/own_search.h"

#include <deque>
#include <utility>

#include "app/checking/experiment/program_copy.h"
#include "app/simulation/session/own_program.h"

namespace why {

Result<OwnSearch> OwnSearch::of(const session::Session& session,
                                const session::Progress& progress) {
  const own::Program& original = *session::program_of(session);
  session::Recording recording = session.recording();
  RAFT_TRY_ASSIGN(recording.config.program, experiment::copy_of_program(original));
  if (progress) recording.config.program->set_patience([&progress] { return progress(0); });
  RAFT_TRY_ASSIGN(session::Session copy,
                  session::Session::replay(recording, session::AtPosition{session.position()}));
  return OwnSearch(std::move(copy), original.steps().size());
}

const own::Step* OwnSearch::failure() const {
  const std::deque<own::Step>& steps = session::program_of(session_)->steps();
  const own::Step* first = nullptr;
  for (std::size_t place = known_; place < steps.size(); ++place) {
    if (steps[place].not_repeated) return &steps[place];
    if (first == nullptr && !steps[place].failure.empty()) first = &steps[place];
  }
  return first;
}

}  // namespace why
