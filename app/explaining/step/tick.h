// An account of one tick: how each node differs from one tick earlier, and which events did that.
// A tick begins just before the events of its first instant, and ends at the run's position.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/step/account.h"
#include "app/simulation/analysis/node_change.h"

namespace step {

struct TickEvent {
  enum class Kind : std::uint8_t {
    kSync,
    kHeartbeat,  // or its reply
    kMessage,
    kSend,  // only a trace has an event for that
    kClock,
    kClientTimer,
    kCommand,
    kOther
  };
  sim::Position at{};  // just after it
  Kind kind = Kind::kOther;
  // It changes an aspect, a detail, a log or a store, sends entries or a snapshot, or answers a
  // client.
  bool matters = false;
  bool in_headline = false;
  words::Phrase text{};
};

// One value of a node that differs. A side is missing if it is not reported.
struct TickValue {
  analysis::Aspect aspect = analysis::Aspect::kApplied;  // a detail is sorted like this one
  const char* name = "";                                 // as in JSON
  std::optional<Value> before{}, after{};
  raft::NodeId node{}, follower{};  // the second is set for a leader's progress
};

struct TickAccount {
  sim::Position from{}, to{};
  words::Phrase what{}, why{};                // the headline, and its second line if there is one
  std::vector<analysis::NodeChange> nodes{};  // all nodes, also those without a change
  // The changes of what a node has besides its aspects: its leader, its count of votes, its
  // progress of each follower, a transfer, and a snapshot on its way. Timers are left out.
  std::vector<TickValue> details{};
  // Sentences without full stops, about what has stayed the same and what is not reported.
  std::vector<words::Phrase> remarks{};
  std::vector<TickEvent> events{};  // all of them
  std::size_t mattering = 0;
};

struct TickOptions {
  // Returns the scenario's line whose command is this event, or 0. It may be empty.
  std::function<std::size_t(std::uint64_t event)> line_of_event{};
  std::uint64_t most_events = UINT64_MAX;
  // Where the user began the step. If that is in the tick's first instant, the tick begins there.
  sim::Position stepped_from{};
};

// Returns the instant at which the tick begins that ends at `end`. The first one may be shorter.
sim::Instant start_of_tick(sim::Instant end);

// Plays the tick again on a copy. `rerun` keeps its start, so that the next tick is found quickly.
// Errors: kNotFound at the boot, kUnavailable for too many events, and those of Rerun::go_to().
Result<TickAccount> latest_tick(const session::Session& session, Rerun& rerun,
                                const TickOptions& options = {});

// --- An account in words (tick_words.cc)

// Returns the node's aspects that differ, and then its details.
std::vector<TickValue> changed_values(const TickAccount& tick, const analysis::NodeChange& node);
// Returns those, and then at most so many of its entries and of its keys.
std::vector<ShownChange> shown_changes(const TickAccount& tick, const analysis::NodeChange& node,
                                       std::size_t most);
// Returns the value as the screen has it: with "stabled" for "stored", and "first" for "snapshot".
TickValue on_screen(TickValue value);
// Such as "commit", or "n3's next".
words::Phrase name_words(const TickValue& value);
words::Phrase side_words(const std::optional<Value>& side);
// Returns the English names of what one of the two moments does not report.
std::vector<const char*> unreported_names(const analysis::NodeChange& node);

// The name in JSON, such as "client-timer".
const char* kind_name(TickEvent::Kind kind);
// These two describe the events that do not matter: "23 other events changed none of this", and
// "12 syncs, 5 clock ticks". They are empty if there are none.
words::Phrase other_events_words(const TickAccount& tick);
words::Phrase other_kinds_words(const TickAccount& tick);

}  // namespace step
