// Finds questions whose answer stands on the screen while they are asked.
#pragma once

#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/cover.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Whether a predicate can be told from what is to be seen.
enum class Visible : std::uint8_t { kFalse, kTrue, kCovered };
Visible visible(const scenario::Predicate& predicate, const sim::ClusterView& view,
                const Covers& covers);

// Follows a lesson that is being played. A question is given away if its options can be told apart
// by what stands there when it is asked, and what it asks for is there already: until they are
// tested less than a tick passes, nobody acts but to start a node, and no message arrives. Or if
// Checks names already what the next commands expect to break. Or if a right option stands word by
// word in the prose before the question.
class GivenAway {
 public:
  explicit GivenAway(const Lesson& lesson) : lesson_(lesson) {}

  // The part is a question, and is asked now.
  void ask(session::Session& session, std::size_t step, std::size_t part);
  // These commands are played next.
  void act(const Commands& commands);
  // The options are tested now. What is wrong, each with its place.
  std::vector<std::string> test(const session::Session& session);

 private:
  struct Asked {
    const Predict* predict = nullptr;
    bool decided = false;       // by what is to be seen
    bool checks_shown = false;  // they are not covered
    std::string told;           // by the prose; empty: it does not tell the answer
    std::string holds;          // of the right option
    std::vector<std::string> to_cover;
    sim::Instant at;
    std::uint64_t fact = 0;                 // the newest
    std::vector<check::Property> broken;    // already
    std::vector<check::Property> expected;  // to break, by what is played next
    bool acted = false;
  };
  std::string verdict(const Asked& asked, const session::Session& session) const;

  const Lesson& lesson_;
  std::vector<Asked> asked_;
};

}  // namespace lesson
