// What every panel is handed. A panel includes what it draws of it, and asks for what it wants
// changed through `out`.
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
  // Read off the run so far.
  explain::EventLog& events;
  explain::TapeBuilder& tape;
  scene::SequenceModel& sequence;
  explain::RunFigures& figures;
  const Changes& changes;
  Drift& drift;
  const std::vector<scene::GoneEntry>& gone;  // entries that were replaced, or taken by a crash
  explain::PrintedLog& printed;               // by the user's own program
  explain::Comparison* compare;               // two branches are shown side by side; null: one
  LessonRun* lesson;                          // null: none is open
  Lecture& lecture;
  Learning& learning;                       // what somebody has learnt so far
  const std::vector<LessonEntry>& lessons;  // that come with the program, once somebody asked
  // Why an action is off (empty: it is not), and the scenario line it makes.
  std::function<std::string(Action)> why_off, line_of;
  Outbox& out;
  PuzzleRun* puzzle = nullptr;                        // none is open
  const std::vector<PuzzleEntry>* puzzles = nullptr;  // that come with the program

  // A callback for a button, which puts the request into `out`.
  std::function<void()> sends(Request request) const {
    return [&to = out, request = std::move(request)] { to.push_back(request); };
  }
};

}  // namespace ui
