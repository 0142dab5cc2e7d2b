// What panels ask for. It is carried out when the frame has been drawn, since it changes what they
// look at: app_requests.cc hands each to the part of the window that it concerns.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "app/front_ends/window/actions/actions.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/cluster/command.h"

namespace ui {

// Typed lines; the first that fails ends them.
struct RunLines {
  std::vector<std::string> lines;
};

// --- Time and branches
struct GoToInstant {
  sim::Instant at;
};
struct GoToPosition {
  sim::Position at;
};
struct GoToLine {
  std::uint64_t line = 0;  // of a trace
};
struct OpenBranch {
  std::size_t number = 0;
};
struct NameBranch {
  std::size_t number = 0;
  std::string name;
};
struct DeleteBranch {
  std::size_t number = 0;
};
struct CompareWith {
  std::size_t number = 0;
};
struct EndComparison {};
struct StopWhen {
  std::string predicate;
};
struct ForgetStop {
  std::size_t place = 0;  // among Session::breakpoints()
};
struct CheckHistory {};

// --- Runs and files
struct StartRun {
  std::uint64_t seed = 1, nodes = 5;
};
struct OpenFile {
  std::string path;
};
// Writes the run, the export or the answers, as DialogState::writing says.
struct SaveFile {
  std::string path;
  bool may_overwrite = false;
};
// What becomes of the run that is about to be left.
struct LeaveRun {
  bool save = false;
};
struct StartExport {};
// Opens the file dialog from another dialog.
struct BrowseFor {
  Writing what;
};
struct OpenExported {};
struct StartSearch {};
// Nodes run this program. Only what somebody did to start it may ask for that.
struct StartCore {
  std::string command;
  bool go_on = false;  // the run that is there, instead of a new one
};

// --- Lessons
struct AnswerLesson {
  std::size_t choice = 0;
};
struct GoToStep {
  std::size_t step = 0;
};
struct HandIn {
  std::string path, name;
};
struct ForgetLearnt {};

// Of a lecture.
struct GoToScene {
  std::size_t scene = 0;
};

using Request = std::variant<Action, sim::Command, RunLines, GoToInstant, GoToPosition, GoToLine,
                             OpenBranch, NameBranch, DeleteBranch, CompareWith, EndComparison,
                             StopWhen, ForgetStop, CheckHistory, StartRun, OpenFile, SaveFile,
                             LeaveRun, StartExport, BrowseFor, OpenExported, StartSearch, StartCore,
                             AnswerLesson, GoToStep, HandIn, ForgetLearnt, GoToScene>;
using Outbox = std::vector<Request>;

}  // namespace ui
