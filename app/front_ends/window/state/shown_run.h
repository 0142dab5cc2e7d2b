// The read-only interface through which panels see the shown run. It hides whether the run is
// simulated or comes from a trace.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/state/needs.h"
#include "app/presenting/caption.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/teller/narrate.h"
#include "app/teaching/lesson/cover.h"

namespace check {
struct Violation;
}
namespace explain {
class Trace;
class NodeDatabase;
struct Forecast;
struct MessageKnowledge;
}  // namespace explain
namespace scene {
struct Told;
}
namespace session {
class Session;
struct Milestone;
}  // namespace session

namespace ui {

// Kinds of data that a trace may lack.
enum class Part : std::uint8_t { kRequests, kDisks, kStores };

// Texts that differ between a simulated run and a trace. Pass them to tr().
struct RunWords {
  const char* place;  // names a position, such as "event {1}"
  const char* held;   // reports success, such as "{1} properties hold since event 1."
};

class ShownRun {
 public:
  virtual ~ShownRun() = default;

  virtual const std::deque<sim::Fact>& facts() const = 0;
  // Returns the fact with this id, or null. A trace also finds facts that are older than facts().
  virtual const sim::Fact* fact(std::uint64_t id) const;
  // Returns the fact and its chain of causes, newest first.
  std::vector<const sim::Fact*> causes_of(std::uint64_t id, std::size_t most) const;
  virtual const std::vector<session::Milestone>& milestones() const = 0;
  virtual words::Narration words(const sim::Fact& fact) const = 0;
  // Predicts what the receiver will do with a message from the view. The result is valid until the
  // run moves in time, a command runs, or this function is called again.
  virtual const explain::Forecast& forecast(const sim::MessageView& message) const = 0;
  // Describes the latest notable event.
  virtual scene::Told told() const = 0;
  // Describes the first fact of the latest event. The result is empty if the event has none.
  scene::Told told_of_event(std::uint64_t event) const;
  virtual RunWords speech() const = 0;
  // Returns the parts that a lesson hides until its question is answered. view(), checks() and
  // words() already omit them, so panels need this only for data from other sources.
  virtual lesson::Covers covers() const { return {}; }
  // The same, with the lesson whose hidden blocks are not revealed yet.
  virtual presenting::Secrets secrets() const { return {}; }
  // Returns a number that changes whenever covers() does. Cached texts must then be rebuilt.
  virtual std::uint64_t telling() const { return 0; }
  // Returns why the run cannot meet `needs`, such as "A trace is read-only". Returns an empty
  // string if it can.
  virtual std::string why_not(Needs needs) const = 0;
  // Returns why this part cannot be shown, or an empty string if it can.
  virtual std::string why_untold(Part part) const = 0;

  // Returns the session, or null for a trace. Panels only read branches, breakpoints and rules from
  // it. To change it, they send a request (requests.h).
  virtual session::Session* session() const { return nullptr; }

  // Returns the node's synced database, or null for a trace. The result is valid until the next
  // call or event.
  virtual explain::NodeDatabase* database(raft::NodeId /*node*/) const { return nullptr; }

  // Returns the trace, or null for a simulated run.
  virtual const explain::Trace* shown_trace() const { return nullptr; }
  // Returns the name of the trace file, or an empty string for a simulated run.
  virtual std::string file() const { return ""; }
  // For a trace: the number of lines played so far, and the total.
  struct Lines {
    std::size_t now = 0, all = 0;
  };
  virtual std::optional<Lines> lines() const { return std::nullopt; }
  // For a trace: what sender and receiver knew. Null if it does not say.
  virtual const explain::MessageKnowledge* knowledge(std::uint64_t /*message*/) const {
    return nullptr;
  }
  // See words::ServerNumbers.
  virtual std::optional<std::uint64_t> first_server() const { return std::nullopt; }
  // Returns the event, or the line of a trace, in which the violation shows itself.
  std::uint64_t event_of(const check::Violation& violation) const;
  // Returns the trace line that shows the violation, if there is one.
  virtual std::optional<std::uint64_t> line_of(const check::Violation&) const { return {}; }
};

}  // namespace ui
