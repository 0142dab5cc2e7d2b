// The first seconds that a new user sees, in the window and on a phone: a leader at work, and what
// happens when it is switched off.
#pragma once

#include <string>

#include "app/simulation/session/session.h"

namespace explain {

// Lets time pass until all nodes follow a leader, or for 100 ticks at most.
void play_first_election(session::Session& session);

struct FirstWords {
  std::string what, more;
  bool explains = false;  // a leader has failed, and `more` says what follows from that
};
FirstWords first_words(session::Session& session);

}  // namespace explain
