// Moves a session as Session::seek() does. A seek always begins at a checkpoint, but a draft mostly
// goes a little forward, and for that it is quicker to play on.
#pragma once

#include "app/simulation/session/session.h"

namespace story {

// Errors: those of Session::seek().
Status move_session(session::Session& session, const sim::Position& to);
Status move_session(session::Session& session, sim::Instant to);

}  // namespace story
