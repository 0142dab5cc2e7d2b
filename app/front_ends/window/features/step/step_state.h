// The state of Step's panes.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "app/explaining/step/stop_kinds.h"

namespace ui {

// What the editor's pane shows about the scenario's file.
struct ScenarioFileState {
  std::string name;
  enum class Saved : std::uint8_t { kNoFile, kSaved, kEdited };
  Saved saved = Saved::kNoFile;
  bool of_other_branch = false;  // the file holds the text of another branch than the editor's
  bool changed_outside = false;  // the user has yet to choose Load it or Keep mine
};

// The tabs of Step's right pane. Those after kNode hold what has no room elsewhere in the window.
enum class StepTab : std::uint8_t {
  kResult,
  kTick,
  kEvent,
  kNode,
  kScenario,
  kChecks,
  kStops,
  kLogs
};

struct StepState {
  step::Stops stops{};
  bool chose_stops = false;        // until then, each run begins with the stops that suit it
  std::string folder;              // the user lets Step read the source below it; empty: none
  std::set<std::string> unfolded;  // the folds of the source that are open in this event
  StepTab tab = StepTab::kEvent;
  bool pane_open = true;      // Watch's right pane opens and closes on its own
  bool stops_open = false;    // the fold Stops in the left pane
  bool other_events = false;  // the tab Tick also lists the events that do not matter
  // The event that the user has opened from the tab Tick. There, the tab keeps its tick.
  std::optional<std::uint64_t> event_of_tick;
  // What the user has unfolded in the tab Decision. It stays so from one event to the next.
  bool sql_open = false, rules_open = false;
  std::set<std::string> open_code;  // rules, called functions and folds of the built-in core

  // Also opens the pane, which a step from one event to the next must not do.
  void show(StepTab wanted) {
    tab = wanted;
    pane_open = true;
  }
};

}  // namespace ui
