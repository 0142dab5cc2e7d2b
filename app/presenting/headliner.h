// Chooses the headline from frame to frame. A headline stays long enough to be read, but goes as
// soon as it is false. The first of these that applies wins: a failure, the consequence of the
// latest action, a surprise, an election or a compaction, the oldest waiting request, and the
// lasting situation.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "app/explaining/explain/failure.h"
#include "app/explaining/explain/situation.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/cluster/time.h"

namespace session {
class Session;
}

namespace presenting {

class Headliner {
 public:
  static constexpr double kStaysSeconds = 3, kActionSeconds = 5, kFailureSeconds = 5;

  // When the words of the latest event take the first line.
  enum class Events : std::uint8_t {
    kIfNoConsequence,  // for an action that leaves the situation as it is, such as a refused one
    kFirst,            // the user has stepped to the event
    kOnly,             // in a lesson or puzzle, whose answers the situation could give away
    kNever,            // before a class, which has its own news, and wants only the situation
  };
  struct Now {
    const sim::ClusterView& view;
    const session::Session* session = nullptr;  // null for a trace
    const scene::Told& event;
    const explain::Failure& failure;
    Events events = Events::kIfNoConsequence;
    bool runs = false;       // time is running
    double seconds = 0;      // since the last call
    bool with_notes = true;  // the run's captions and bookmarks may take the first line
  };
  // Works out a new headline only after an event, or when a countdown may have changed.
  void follow(const Now& now);
  const explain::Headline& headline() const { return shown_; }
  // The two lines in the current language. The second comes as whole sentences.
  std::string first_line() const;
  std::vector<std::string> sentences() const;

 private:
  bool failure_leads(const Now& now);
  explain::Headline if_still_true(const Now& now) const;
  explain::Headline situation(const Now& now);

  struct Seen {
    std::shared_ptr<const void> moment{};
    sim::Position at{};
    std::uint64_t work = 0;
    Events events = Events::kIfNoConsequence;
    bool holds = false;
    bool operator==(const Seen&) const = default;
  };
  Seen seen_;
  explain::Headline shown_;
  explain::Headline surprise_;  // the latest one that was the headline
  double stays_ = 0;            // the seconds for which the headline still stays
  std::uint64_t action_ = 0;    // the event of the latest command
  double action_stays_ = 0;     // the seconds for which its consequence still comes first
  words::Phrase failure_;
  double failure_age_ = 0;
  sim::Position before_;    // the position at the last call
  std::uint64_t work_ = 0;  // Session::work() at the last call
};

}  // namespace presenting
