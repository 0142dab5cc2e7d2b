// Every panel function takes a PanelContext, and requests changes through `out`. Most types here
// are only declared, so each panel includes the headers for the members that it uses.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "app/front_ends/window/common/requests.h"
#include "app/presenting/pictures.h"

namespace explain {
class Comparison;
class EventLog;
class PrintedLog;
class RunFigures;
class TapeBuilder;
struct ChecksView;
}  // namespace explain
namespace presenting {
class SequenceReading;
class Stage;
}  // namespace presenting
namespace sim {
struct ClusterView;
}

namespace ui {

class Asking;
class Audience;
class Changes;
class Classroom;
class CoreChecking;
class Diagnosing;
class Exporting;
class Learning;
class Lecture;
class LessonRun;
class PuzzleRun;
class Scripting;
class SettingUp;
class ShownRun;
class Stepping;
class Storytelling;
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
  presenting::SequenceReading& sequence;
  explain::RunFigures& figures;
  const Changes& changes;
  const presenting::Stage& stage;
  presenting::Motion& motion;
  explain::PrintedLog& printed;  // the output of the user's own core
  explain::Comparison* compare;  // null unless two branches are compared
  LessonRun* lesson;             // null: none is open
  Lecture& lecture;
  const Classroom& classroom;
  Learning& learning;                       // the learner's progress
  const std::vector<LessonEntry>& lessons;  // the built-in lessons; loaded on first use
  // why_off() returns why an action is disabled, or "" if it is enabled. line_of() returns the
  // scenario command that does the same as the action.
  std::function<std::string(Action)> why_off, line_of;
  Outbox& out;
  PuzzleRun* puzzle = nullptr;                        // null: none is open
  const std::vector<PuzzleEntry>* puzzles = nullptr;  // the built-in puzzles
  const Asking* asking = nullptr;                     // never null in the window
  const Stepping* stepping = nullptr;                 // likewise
  SettingUp* setting_up = nullptr;                    // likewise
  Storytelling* story = nullptr;                      // likewise
  Exporting* exporting = nullptr;                     // likewise
  Audience* audience = nullptr;                       // likewise
  Scripting* scripting = nullptr;                     // likewise
  Diagnosing* diagnosing = nullptr;                   // likewise
  CoreChecking* core_checking = nullptr;              // likewise

  // A callback for a button, which puts the request into `out`.
  std::function<void()> sends(Request request) const;
};

}  // namespace ui
