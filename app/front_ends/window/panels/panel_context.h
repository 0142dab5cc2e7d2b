// The argument of every panel. A panel includes the headers of the members that it uses, and
// requests changes through `out`.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "app/front_ends/window/actions/requests.h"

namespace explain {
class Comparison;
class EventLog;
class PrintedLog;
class RunFigures;
class TapeBuilder;
struct ChecksView;
}  // namespace explain
namespace scene {
struct GoneEntry;
class SequenceModel;
}  // namespace scene
namespace sim {
struct ClusterView;
}

namespace ui {

class Changes;
class Drift;
class Learning;
class Lecture;
class LessonRun;
class PuzzleRun;
class ShownRun;
struct Gui;
struct Layout;
struct LessonEntry;
struct PuzzleEntry;
struct UiState;

struct PanelContext {
  Gui& gui;
  UiState& state;
  const Layout& layout;
  const sim::ClusterView& view;
  const ShownRun& run;
  const explain::ChecksView& checks;
  // Derived from the run so far.
  explain::EventLog& events;
  explain::TapeBuilder& tape;
  scene::SequenceModel& sequence;
  explain::RunFigures& figures;
  const Changes& changes;
  Drift& drift;
  const std::vector<scene::GoneEntry>& gone;  // entries that were replaced, or lost in a crash
  explain::PrintedLog& printed;               // the output of the user's own core
  explain::Comparison* compare;               // null unless two branches are compared
  LessonRun* lesson;                          // null: none is open
  Lecture& lecture;
  Learning& learning;                       // the learner's progress
  const std::vector<LessonEntry>& lessons;  // the built-in lessons; loaded on first use
  // why_off: why an action is disabled, or "" if enabled. line_of: the action's scenario command.
  std::function<std::string(Action)> why_off, line_of;
  Outbox& out;
  PuzzleRun* puzzle = nullptr;                        // null: none is open
  const std::vector<PuzzleEntry>* puzzles = nullptr;  // the built-in puzzles

  // A callback for a button, which puts the request into `out`.
  std::function<void()> sends(Request request) const {
    return [&to = out, request = std::move(request)] { to.push_back(request); };
  }
};

}  // namespace ui
