// The run that is shown, as panels see it: one of ours, or the trace of somebody else's. What can
// be seen of it, and what it does not tell, is asked here, whichever it is.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/narrate.h"
#include "app/teaching/lesson/cover.h"

namespace check {
struct Violation;
}
namespace explain {
struct Forecast;
}
namespace scene {
struct Told;
}
namespace session {
class Session;
struct Milestone;
}  // namespace session

namespace ui {

enum class Needs : std::uint8_t;  // of an action: see actions.h

// Of what some runs tell nothing.
enum class Part : std::uint8_t { kRequests, kDisks, kStores };

// How one speaks of the run; texts for tr().
struct RunWords {
  const char* place;   // "event {1}"
  const char* held;    // "{1} properties hold since event 1."
  const char* broken;  // "{1} is broken; the run goes on"
};

class ShownRun {
 public:
  virtual ~ShownRun() = default;

  virtual const std::deque<sim::Fact>& facts() const = 0;
  virtual const std::vector<session::Milestone>& milestones() const = 0;
  virtual words::Narration words(const sim::Fact& fact) const = 0;
  // Of a message of the view. Valid until somebody moves or acts, or asks for another one.
  virtual const explain::Forecast& forecast(const sim::MessageView& message) const = 0;
  // The sentence below the stage.
  scene::Told told(const sim::Position& now) const;
  virtual const RunWords& speech() const = 0;
  // What a lesson keeps covered until its question is answered. View, checks and words have it
  // covered already; panels ask for what stands nowhere there.
  virtual lesson::Covers covers() const { return {}; }
  // Another number whenever other things are covered: what was made of words is to be made anew.
  virtual std::uint64_t telling() const { return 0; }
  // Why it does not give what an action needs; empty: it does.
  virtual std::string why_not(Needs needs) const = 0;
  // Why a part of it cannot be shown; empty: it can.
  virtual std::string why_untold(Part part) const = 0;

  // Branches, breakpoints and rules, to be read: what changes them goes through the outbox. Null:
  // it has none.
  virtual session::Session* session() const { return nullptr; }

  // The file that it is a picture of; empty: it is known by its seed.
  virtual std::string file() const { return ""; }
  // Of a run that is a list of lines: how many have happened, and how many there are.
  struct Lines {
    std::size_t now = 0, all = 0;
  };
  virtual std::optional<Lines> lines() const { return std::nullopt; }
  // The line that shows the violation, where one can go there.
  virtual std::optional<std::uint64_t> line_of(const check::Violation& violation) const;

 protected:
  // Told by a lesson only at its end.
  virtual bool hides(std::uint64_t event) const;
};

}  // namespace ui
