// "What happens next": plays a run up to its next stop (stops.h), or until its situation changes.
// That takes at most two seconds, however long the timers are. The first tick passes slowly enough
// to see its messages. "Step back" returns to the previous stop.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "app/explaining/explain/situation.h"
#include "app/presenting/idle_skip.h"
#include "app/presenting/venue.h"

namespace presenting {

inline const sim::ClusterView& view_in(Venue& venue) {
  return venue.session() != nullptr ? venue.session()->view() : venue.trace()->view();
}

// Lets the messages of the stop that has just been decided leave, and further nodes give the same
// answer. None of those messages arrives meanwhile.
void complete_stop(session::Session& session);
// The same for these decisions. It runs no event after `last_event`.
void complete_stop(session::Session& session, std::vector<decisions::Decision> stop,
                   std::uint64_t last_event);
// Goes to the latest stop or command before the one that is shown, or else to the start.
Status go_to_previous_stop(Venue& venue);

class NextHeadline {
 public:
  explicit NextHeadline(Venue& venue);
  // Returns early if `has_time` returns false. A later call makes up for that.
  void pass(Venue& venue, double seconds, const std::function<bool()>& has_time);
  bool over() const { return over_; }
  // Not empty if it has ended without a new headline.
  const words::Phrase& why_none() const { return why_none_; }

 private:
  void play_slice(Venue& venue, const std::function<bool()>& has_time);
  void play_trace(Venue& venue, sim::Instant to);
  void play_events(Venue& venue, sim::Instant to, bool skips);
  bool has_new_situation(Venue& venue);
  void end_if_hopeless(Venue& venue);

  IdleSkip skip_;
  explain::Headline situation_;
  sim::Instant begun_;
  sim::Duration watched_, patience_;  // skipped time does not count
  std::uint64_t fact_ = 0;            // the newest one that was looked at
  std::size_t violations_ = 0;
  bool is_probing_ = false;  // see explain::probe_in_vain()
  double seconds_ = 0, slices_ = 0;
  bool over_ = false, has_workload_ = false;
  words::Phrase why_none_;
};

}  // namespace presenting
