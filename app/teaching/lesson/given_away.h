// Finds questions whose answer is already on the screen when they are asked.
#pragma once

#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Watches a lesson while it is played. A question is given away in any of these cases:
// - The prose before it contains the right option word for word.
// - The screen already shows which option holds, and nothing happens until answers are checked:
//   less than a tick passes, the only commands are restarts, and only heartbeats arrive.
// - The screen shows which option holds, and the Checks panel already lists the violation that the
//   lesson's next commands expect.
class GivenAway {
 public:
  explicit GivenAway(const Lesson& lesson) : lesson_(lesson) {}

  // Call when the question in this part is asked.
  void ask(session::Session& session, std::size_t step, std::size_t part);
  // Call before these commands are played.
  void act(const Commands& commands);
  // Call when the lesson checks which answers were right. Returns an error, with file and line, for
  // each question that was given away.
  std::vector<std::string> test(const session::Session& session);

 private:
  struct Asked {
    const Predict* predict = nullptr;
    bool decided = false;       // the screen shows which option is right
    bool checks_shown = false;  // the Checks panel is not hidden
    std::string told;           // the right option, if the prose contains it
    std::string holds;          // the predicate of the right option
    std::string to_cover;       // the items to suggest for a `cover` block
    sim::Instant at;
    std::uint64_t fact = 0;                 // id of the newest fact
    std::vector<check::Property> broken;    // violated before the question
    std::vector<check::Property> expected;  // violations that the next commands expect
    bool acted = false;
  };
  std::string verdict(const Asked& asked, const session::Session& session) const;

  const Lesson& lesson_;
  std::vector<Asked> asked_;
};

}  // namespace lesson
