// The state that all features of the window share: the settings, what is in sight, and how time
// runs. Each feature has its own state besides. The session holds the cluster's state.
#pragma once

#include <imgui.h>

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/explain/checks.h"
#include "app/front_ends/window/state/folder.h"
#include "app/front_ends/window/state/kept_folder.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/pages.h"
#include "app/front_ends/window/state/settings.h"
#include "app/front_ends/window/state/shown.h"
#include "app/front_ends/window/state/signals.h"
#include "app/front_ends/window/state/type_map.h"
#include "app/pictures/scene/target.h"
#include "app/pictures/scene/theme.h"
#include "app/presenting/headliner.h"
#include "app/support/words/phrase.h"
#include "app/support/words/tr.h"
#include "raft/result.h"

namespace ui {

enum class Menu : std::uint8_t;

enum class Dialog : std::uint8_t {
  kNone,
  kNew,
  kOpen,
  kSave,
  kOverwrite,
  kUnsaved,
  kRecover,
  kKeepFolder,
  kOfferFolder,
  kFolderTrouble,
  kExport,
  kKeys,
  kPalette,
  kSettings,
  kStops,
  kBranches,
  kSearch,
  kOwnCore,
  kHandIn,
  kLink,
  kRoom,
  kExamples,
  kOptions,
  kCaption,
  kSourceFolder,
  kDebug,
  kManual,
  kStartFrom,
  kPasteLogs,
  kExercises,
  kMenuEntry
};

// A playback speed. A factor of 1 is ten ticks per second.
struct Speed {
  const char* label;
  double factor;
};
inline constexpr std::array<Speed, 15> kSpeeds = {{{"1/200", 0.005},
                                                   {"1/100", 0.01},
                                                   {"1/50", 0.02},
                                                   {"1/20", 0.05},
                                                   {"1/10", 0.1},
                                                   {"1/5", 0.2},
                                                   {"1/2", 0.5},
                                                   {"1", 1},
                                                   {"2", 2},
                                                   {"5", 5},
                                                   {"10", 10},
                                                   {"20", 20},
                                                   {"50", 50},
                                                   {"100", 100},
                                                   {"1000", 1000}}};
inline constexpr double kTicksPerSecond = 10;

struct ConsoleState {
  std::string text;
  std::string error;  // why the last line failed
  std::string offer;  // the line that the error offers instead; Tab puts it into the field
  std::string echo;   // the scenario line of the last action
  std::vector<std::string> history;
  std::size_t recalled = 0;             // index in `history`; history.size() for a new line
  bool focus = false;                   // take the keyboard focus in the next frame
  bool awaited = false;                 // the field asked for the focus and does not have it yet
  std::optional<std::size_t> caret_to;  // move the caret there in the next frame
  bool select_all = false;              // select the failed line, so that typing replaces it
  std::size_t caret = 0;
  std::size_t nodes = 0;           // the cluster's size, for completion
  std::optional<std::string> put;  // replaces the field's text in the next frame
  bool active = false;

  bool is_typed_in() const { return active || focus || awaited; }
};

enum class StageView : std::uint8_t { kRing, kSequence, kBoth, kHistory };

// What a link or a lesson asks the user to look at in the run that it has opened.
struct LookAt {
  std::string sentence;
  std::string lesson;  // its title; empty for a link
  std::string path{};  // of that lesson
};

// What the Save dialog is about to write.
enum class Writing : std::uint8_t {
  kRun,
  kExport,
  kAnswers,
  kTallies,
  kDatabase,
  kFolder,  // for the kept databases
  kExercises,
  kKey,
  kDrawing,
  kScenario,
  kStory,
  kLecture
};

// What the Open dialog asks for. The lecture editor asks for the file of a new scene.
enum class Sought : std::uint8_t { kAnything, kSceneRun, kScenePicture };

// The copy of a piece of work that was not saved when its program ended.
struct Spare {
  Writing kind = Writing::kRun;
  std::string path, name;
  std::string detail{};  // such as its size and age, so that equal names can be told apart
};

struct DialogState {
  Dialog open = Dialog::kNone;
  bool fresh = false;  // the dialog was opened in this frame
  std::string path;    // the text field: a path, a search, a name or a predicate
  int chosen = 0;      // the selected row of the list; -1: none
  int first = 0;       // the first visible row
  float scroll = 0;    // how far the dialog is scrolled
  float body_height = 0, foot_height = 0;  // as measured in the last frame
  std::string seed = "1", nodes = "5";
  bool keeps_core = true;  // a new run has the same own core as the shown one
  bool is_etcd = true;     // the dialect of a new run
  std::string name;        // the learner's name, for the file of answers
  std::string overwrite;   // the existing file that the user was warned about
  bool sure = false;       // the user has clicked Forget once; a second click confirms
  std::string error;
  std::string unsaved_question;
  std::vector<Spare> spares;
  // --- The file dialog.
  bool on_desktop = false;  // the desktop's file dialog is open instead of ours
  Writing writing = Writing::kRun;
  Sought sought = Sought::kAnything;
  std::string ending;    // extension, with its dot, for a name that has none
  std::string proposed;  // the folder that the dialog prefilled in `path`
  // The cached listing of the path's folder.
  bool listed = false;
  std::string folder;
  std::vector<FolderEntry> entries;
  raft::NodeId database;     // the node whose database is to be saved
  bool select_name = false;  // select the file name when the field gets the focus
};

inline constexpr int kFirstSpeed = 3;  // an index into kSpeeds
inline constexpr double kLargestScale = 3;

struct UiState {
  UiState();
  ~UiState();
  UiState(const UiState&) = delete;
  UiState& operator=(const UiState&) = delete;

  // Returns a feature's own state, such as StepState. It is made on first use.
  template <class State>
  State& own() {
    State* const found = own_.find<State>();
    return found != nullptr ? *found : own_.add(std::make_shared<State>());
  }
  template <class State>
  const State& own() const {
    return const_cast<UiState*>(this)
        ->own<State>();  // NOLINT(*-const-cast): it only adds a default
  }
  Signals signals;

  // --- What the user has set. Look keeps most of it in the settings.
  const scene::Theme* theme = &scene::dark_theme();
  double scale = 1;             // the scale that the user chose
  double room = kLargestScale;  // the largest scale that fits the window
  words::Language language = words::Language::kEnglish;
  bool reduced_motion = false;
  bool details = false;                    // show every mark and number, not only the main ones
  bool legend = true;                      // show the legend of the logs
  float pane_width = 0, logs_height = 0;   // set by dragging; in 1/16 em; 0: the default
  float script_width = 0;                  // likewise
  std::vector<std::string> recent;         // see recent.h; the newest is first
  std::vector<std::string> lectures;       // the user's own playlists; the newest is first
  std::vector<std::string> lecture_stops;  // where each lecture has stopped
  LearnerPlace learner;
  std::string last_core;     // the command of the own core that was started last
  std::string folder;        // where a file was last opened or written; empty if none
  std::string page_address;  // what stands before the '#' in a link; empty if not set

  // --- What is in sight
  Shown shown;
  bool welcome_open = false;
  std::optional<std::size_t> tour;  // the step of the tour that is shown
  DialogState dialog;
  std::optional<Menu> menu_asked;  // a submenu to open
  ImVec2 menu_at{0, 0};
  StageView stage_view = StageView::kRing;
  bool inbox = false;  // while time is stopped, messages wait beside their receivers
  Page page = Page::kNode;
  bool pane_open = true, logs_open = true, faults_open = false;
  bool tabbed = false;  // the last frame showed the side panes as tabs
  scene::Target selected, hovered;
  ConsoleState console;
  std::string notice;  // a message for the user
  // What the rest of the window must know about a lecture.
  struct Presenter {
    bool wall = false;        // the second window, for the class, is requested or open
    ImVec2 size{0, 0};        // the second window's size in pixels; 0 while it is closed
    bool room = false;        // a room for phones is open
    bool remote = false;      // the keys of a presentation remote turn the pages
    bool holds_time = false;  // time waits while the lecturer acts on the class picture
  };
  Presenter presenter;

  // --- The shown run
  std::string file;    // the file that the run was saved to or opened from, if any
  std::string opened;  // the name of what was opened, without its folder; may be empty
  KeptFolder kept;
  LookAt look_at;
  words::Phrase impossible_start;  // why the run's `boot` lines cannot occur; empty if they can
  bool needs_program = false;      // the last action needs the own core, which is not running
  std::optional<explain::HistoryCheck> history_check;
  scene::Told told;  // the latest notable event; it stays until a new one comes
  presenting::Headliner headliner;

  // --- Time
  bool playing = false;
  int speed = kFirstSpeed;
  bool slowed = false;                   // the simulation is slower than the chosen speed
  bool skips_idle = true;                // the user lets the window skip idle time
  bool skipping = false;                 // it does so now
  std::optional<sim::Position> stepped;  // where the last step by one event ended

  // --- The place where the program runs
  bool desktop_chooses = false;  // the desktop has its own file dialog
  bool in_browser = kInBrowser;  // for Share and exercises; a test may change it
  std::string downloads = downloads_address();
  bool quit = false;

  // Returns kNoNode unless a node is selected.
  raft::NodeId selected_node() const {
    return selected.kind == scene::Target::Kind::kNode ? selected.node : raft::kNoNode;
  }

 private:
  TypeMap own_;
};

// True if a class sees the run, or if the lecturer's screen shows what it would see.
bool has_audience(const UiState& state);
// True if the second window or demo mode shows the class a picture.
bool class_has_picture(const UiState& state);

// Time waits behind our dialogs, which hide the run. The desktop's file dialog leaves it in sight.
bool dialog_stops_time(const DialogState& dialog);
// The same, and also while the lecturer acts on the class picture.
bool time_waits(const UiState& state);

// Opens the dialog, and clears any previous error.
void show_dialog(UiState& state, Dialog dialog);
// Closes the dialog on success, and shows the error otherwise.
void close_dialog_if(UiState& state, const Status& done);
// Shows the error, if there is one, as a notice.
void show_error(UiState& state, const Status& done);

// Returns false, and shows the reason as a notice, if the thing cannot open now.
bool may_show(UiState& state, Show wanted);
// Stops time, and closes what lies over the run or types into it. For the modes that hide the run.
void put_run_away(UiState& state);

// Opens the right pane at this page.
void open_page(UiState& state, Page page);
// Opens the page that shows what the user has just selected.
void show_selection(UiState& state);
// Returns the view named "ring", "sequence", "both" or "history".
std::optional<StageView> stage_named(std::string_view name);
// Resets the state that must not carry over to the next run.
void forget_run(UiState& state);

}  // namespace ui
