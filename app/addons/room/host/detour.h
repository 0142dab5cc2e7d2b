// Keeps a game on a branch of its own, and finds the way back to where the lecture was.
#pragma once

#include <cstddef>
#include <string>
#include <utility>

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/walkthrough.h"

namespace host {

class Detour {
 public:
  // Starts a branch called `name`, with a number if that name is taken. Errors: those of
  // Session::fork().
  static Result<Detour> begin(session::Session& session, const std::string& name);

  // Returns true if the detour's branch is open. Call it often, because it follows the branch
  // through a change of its name or its number.
  bool is_open(const session::Session& session);
  // Returns to where the detour began. It does nothing if the lesson or the lecturer has already
  // opened a branch that has no part of the detour. Errors: the old branch was deleted or renamed.
  Status end(session::Session& session);

 private:
  Detour(lesson::Moment from, std::string name, std::size_t number)
      : from_(std::move(from)), name_(std::move(name)), number_(number) {}

  lesson::Moment from_;
  std::string name_;
  std::size_t number_;
};

}  // namespace host
