// What a Runner leaves for the next one: the lines that succeeded, and savepoints between them.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/run.h"
#include "app/simulation/session/savepoint.h"

namespace script {

struct Checkpoints {
  struct Passed {
    std::string meaning{};  // the line's statements in their usual spelling
    Line line{};
  };
  struct Point {
    std::size_t passed = 0;  // so many lines come before it
    session::Savepoint saved{};
  };

  // Adds a point after the lines so far, if it saves enough work. With `likely`, little is enough,
  // because the next edit will probably be here.
  void offer(bool likely);
  // Takes a copy of the session, before its Runner lets go of it.
  void detach();

  sim::ClusterConfig config{};
  std::deque<Passed> passed{};  // only lines with statements
  std::vector<Point> points{};
  const session::Session* session = nullptr;  // the Runner's, and later `copy`
  std::optional<session::Session> copy{};
};

// Returns a text that is equal for two statements only if they do the same. It does not depend on
// comments and spacing.
std::string meaning_of(const scenario::Statement& statement);

}  // namespace script
