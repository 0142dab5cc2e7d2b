// The tape is the timeline of the whole run: which node led when, and what happened to the cluster.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/time.h"
#include "app/simulation/teller/deeds.h"

namespace analysis {
enum class Repair : std::uint8_t;
}

namespace scene {

struct TapeBand {
  sim::Instant from, to;
  raft::Term term;
  raft::NodeId leader;
};

enum class TapeMark : std::uint8_t {
  kCrash,
  kRestart,
  kPause,
  kResume,
  kHalt,
  kCut,
  kHeal,
  kWrite,
  kBookmark,
  kViolation,
  kCompaction,
  kSnapshotSent,
  kSnapshotInstalled,
  kRetry,
  kMembers,
  kStop,
  kFailure,  // of a scenario's line
  kCaption
};

struct TapeEvent {
  sim::Instant at;
  TapeMark mark = TapeMark::kWrite;
  raft::NodeId node{};  // the subject of `deed`
  std::string text{};   // of a bookmark, a caption or a stop; a property; the client of a retry
  // The teller's words. If both are empty, `text` stands for them.
  words::Deed deed{};
  words::Phrase label{};
  std::uint64_t event = 0;  // its number in the run; 0: not known
  std::size_t line = 0;     // the scenario's line that its words name; 0: none
};

// The timer that the cluster waits for. A dotted line leads there from the end of the run.
struct TapeAwaited {
  sim::Instant at;
  std::string words;  // such as "c1 tries n3"
};

// Moments that belong together, such as the steps of an entry or the links of an answer. They get
// the numbers from 1 on, in any order of time, and other marks give way to them.
struct TapeNumbers {
  std::string name{};  // such as "entry 4"; it may be empty
  std::vector<sim::Instant> moments{};
  std::size_t current = 0;  // the number that is lit; 0: none
};

// A branch other than the current one. It is drawn as a thin lane from its fork to its end.
struct KeptBranch {
  std::string name;
  std::size_t number = 0;
  sim::Instant fork, tip;
};
inline constexpr std::size_t kMostKeptLanes = 3;
inline constexpr float kTapeHeight = 62;  // without those lanes
inline constexpr float kKeptLane = 18;    // the height of a lane, with the gap to the next

// The window's bar has a slim tape. In a low window it is bare: the axis has no numbers.
enum class TapeForm : std::uint8_t { kFull, kSlim, kBare };
constexpr float tape_height(TapeForm form) {
  if (form == TapeForm::kFull) return kTapeHeight;
  return form == TapeForm::kSlim ? 56 : 44;
}

struct TapeInput {
  Box box;                      // includes the marks, the axis, and the label at the left
  std::string name;             // the branch's name; empty if there is only one branch
  std::vector<TapeBand> bands;  // in the gaps between them there is no leader
  std::vector<TapeEvent> events;
  std::vector<sim::Instant> refusals;
  std::vector<TapeEvent> stops;  // in Step: the hits of the chosen stops, and the line that fails
  std::optional<sim::Instant> tick_end{};  // in Step: the tick that ends here has a frame
  std::vector<TapeEvent> captions;
  TapeNumbers numbers{};
  bool playhead = true;  // false if the caller draws its own
  sim::Instant start;    // at the left end
  sim::Duration least_span = sim::ticks(40);
  sim::Instant now;
  std::vector<KeptBranch> kept;         // the first kMostKeptLanes are drawn
  sim::Instant known;                   // how far the run has been played since it was opened
  std::optional<sim::Instant> differs;  // the first difference from the compared run
  std::optional<std::size_t> compared;  // the index in `kept` of the compared branch
  sim::Instant tip;                     // the end of the branch; not before `now`
  std::optional<TapeAwaited> awaited{};
  TapeForm form = TapeForm::kFull;
};

// Converts time to scene units, and back.
struct TapeScale {
  float x0 = 0, x1 = 1;
  std::uint64_t span = 1;  // thousandths of a tick
  sim::Instant start{};
  float x_of(sim::Instant at) const;
  sim::Instant instant_at(float x) const;
};
TapeScale tape_scale(const TapeInput& input);

// Returns the clickable area of the lane of kept[i]. It is a little larger than the visible lane.
Box kept_lane(const TapeInput& input, std::size_t i);

// Returns the area of that branch's name at the left.
Box kept_name(const TapeInput& input, std::size_t i);

void build_tape(const TapeInput& input, const Theme& theme, DisplayList& list);

}  // namespace scene
