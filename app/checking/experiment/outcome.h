// Something that happens in a run, and that a replay can be tested for.
#pragma once

#include <cstdint>

#include "app/simulation/cluster/fact.h"

namespace experiment {

class Replay;

enum class Seen : std::uint8_t { kNotYet, kYes, kNo };

// One object watches all replays of a search, one after the other. The first is the original run,
// from which it can learn its values. It must not know messages, entries or requests by their
// numbers, because those move. An outcome such as "the write survives" must include the fault that
// the write survives, or the search will leave the fault out.
class Outcome {
 public:
  virtual ~Outcome() = default;

  // A replay keeps its facts and decisions only if this is true. That makes it slower.
  virtual bool reads_decisions() const { return false; }
  virtual void begin(const Replay&) {}
  virtual void on_fact(const sim::Fact&) {}
  // Called at the boot and after each event, until it decides.
  virtual Seen look(Replay& replay) = 0;
  // Decides if the script ends first.
  virtual bool holds_at_end(Replay&) { return false; }
};

}  // namespace experiment
