#include "app/simulation/session/own_program.h"

#include "app/simulation/session/session_state.h"

namespace session {

const std::vector<check::Difference>& differences_of(const Session& session) {
  return current_world(session).differences().found();
}

}  // namespace session
