// Requests from panels. They are handled after the frame is drawn, because they change the data
// that panels read. app_requests.cc passes each request to the part of the window that handles it.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "app/explaining/why/question.h"
#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/features/step/scenario/script_requests.h"
#include "app/front_ends/window/features/story/story_requests.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/cluster/command.h"
#include "app/teaching/exercises/problem.h"

namespace ui {

// Runs console lines, and stops at the first one that fails.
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
struct GoToEvent {
  std::uint64_t event = 0;  // in a trace, an event is a line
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
  std::size_t place = 0;  // index into Session::breakpoints()
};
// See Playback::change_mark().
struct ChangeMark {
  session::Mark mark;
  std::optional<std::string> text{};
  std::optional<sim::Instant> to{};
};
struct CheckHistory {};
// A panel computes in slices, and needs another frame even if its picture has not changed.
struct Unfinished {};

// --- Questions. A why::Question asks one.
struct CloseQuestion {};
struct ShowWayOn {};
// Starts or cancels the search for the commands that a violation needs.
struct FindNeeds {
  bool cancel = false;
};

// --- The welcome screen
struct FromWelcome {
  enum class What : std::uint8_t { kTeach, kBack, kPlay, kCrashLeader, kFigures };
  What what = What::kPlay;
};
struct SlidesOfLecture {
  std::string playlist;
};
// A request to the lecture editor. lecture_editor.h lists the kinds, and the values that each uses.
enum class LectureEdit : std::uint8_t;
struct EditLecture {
  LectureEdit what{};
  std::size_t scene = 0, number = 0;
  std::string text{};
};

// --- Runs and files
struct StartRun {
  std::uint64_t seed = 1, nodes = 5;
};
struct OpenFile {
  std::string path;
};
struct OpenExample {
  std::string name;  // in example_files()
};
// Writes the run, the export or the answers, depending on DialogState::writing.
struct SaveFile {
  std::string path;
  bool may_overwrite = false;
};
struct KeepFolder {
  std::string path;
  bool replace = false;  // the user has agreed to replace the databases there
};
struct StopKeeping {};
struct AnswerAboutFolder {
  session::FolderAnswer answer;
};
// The user's answer to whether unsaved work should be saved before it is dropped.
struct LeaveWork {
  bool save = false;
};
// The user's answer when another program has changed the file of an edited scenario.
struct AnswerChangedFile {
  bool load = false;
};
struct RecoverSpare {
  Spare spare;
};
struct DeleteSpare {
  Spare spare;
};
struct CopyLink {
  std::string sentence;
};
struct StartExport {};
// Opens the file dialog from another dialog.
struct BrowseFor {
  Writing what;
};
struct OpenExported {};
struct OpenDownloads {};
struct PlayPreview {};
struct CopyPicture {};
struct SetMenuEntry {
  bool wanted = true;
};
struct StartSearch {};
// Starts this program as the nodes' core. Send this only when the user has explicitly asked for it.
struct StartCore {
  std::string command;
  bool go_on = false;    // continue the current run instead of starting a new one
  std::string build{};   // runs before each start; may be empty
  std::string folder{};  // has the source; empty: it follows from the command
};

struct OpenCheck {
  std::string name;  // of a row of CoreChecking
};
struct ChooseCourse {
  bool lab = false;  // as with `core check --lab`
};

// Lets Step read the source files below the folder.
struct ChooseSource {
  std::string folder;
};

// --- Draw logs and Practice
struct Redraw {
  drawn::Drawing drawing;
};
struct StartFrom {
  std::string origin;  // see SettingUp::start_from()
};
struct ReadLogs {
  std::string text;
};
struct SetStartOption {
  std::string key, value;
};
struct ShowProof {
  std::string title, scenario;
};
struct Pose {
  exercises::Problem problem;
};
struct Practise {
  std::uint64_t level = 1;
};
struct AnswerProblem {
  std::optional<std::size_t> option{};  // nullopt: only show the answer
};
struct CloseProblem {};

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

struct GoToScene {
  std::size_t scene = 0, press = 0;
};
struct OpenRoom {
  std::string where;
};
struct GiveHome {
  std::uint64_t minutes = 0;
};

using AnyRequest =
    std::variant<Action, sim::Command, RunLines, GoToInstant, GoToPosition, GoToEvent, OpenBranch,
                 NameBranch, DeleteBranch, CompareWith, EndComparison, StopWhen, ForgetStop,
                 CheckHistory, Unfinished, why::Question, CloseQuestion, ShowWayOn, FindNeeds,
                 FromWelcome, SlidesOfLecture, CopyLink, StartRun, OpenFile, OpenExample, SaveFile,
                 LeaveWork, AnswerChangedFile, RecoverSpare, DeleteSpare, StartExport, BrowseFor,
                 OpenExported, OpenDownloads, PlayPreview, CopyPicture, SetMenuEntry, StartSearch,
                 StartCore, ChooseSource, AnswerLesson, GoToStep, HandIn, ForgetLearnt, GoToScene,
                 OpenRoom, GiveHome, Redraw, StartFrom, ReadLogs, SetStartOption, ShowProof, Pose,
                 Practise, AnswerProblem, CloseProblem, ChangeMark, KeepFolder, StopKeeping,
                 AnswerAboutFolder, InScript, InStory, EditLecture, OpenCheck, ChooseCourse>;

// A struct instead of an alias, so that the variant's copy, move and destructor are compiled only
// once, and not again in each panel.
struct Request : AnyRequest {
  using AnyRequest::AnyRequest;
  Request(const Request&);
  Request(Request&&) noexcept;
  Request& operator=(const Request&);
  Request& operator=(Request&&) noexcept;
  ~Request();
};
using Outbox = std::vector<Request>;

}  // namespace ui
