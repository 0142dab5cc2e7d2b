// The window's own state: the selection, open panes and typed text. The session holds the cluster's
// state.
#pragma once

#include <imgui.h>

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/explaining/explain/checks.h"
#include "app/explaining/explain/event_filter.h"
#include "app/explaining/step/source.h"
#include "app/explaining/step/stop_kinds.h"
#include "app/export/format.h"
#include "app/front_ends/window/features/lectures/projector.h"
#include "app/front_ends/window/state/folder.h"
#include "app/front_ends/window/state/kept_folder.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/pages.h"
#include "app/front_ends/window/state/shown.h"
#include "app/pictures/scene/target.h"
#include "app/pictures/scene/theme.h"
#include "app/presenting/headliner.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/session/recording.h"
#include "app/support/words/phrase.h"
#include "app/support/words/tr.h"
#include "raft/result.h"

namespace ui {

// Returns the number of steps in the guided tour of the window.
std::size_t tour_steps();

enum class Menu : std::uint8_t;
struct ScriptPane;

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
  kSource,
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
};

// The menus behind the arrows of Write and Read.
struct RequestMenu {
  std::optional<sim::Operation> open;
  int frame = 0;       // the last frame in which its button was there
  bool fresh = false;  // it was opened in this frame
  scene::Box button;   // in the window
  std::string key, value;
  raft::NodeId via;  // no node: the client chooses
  sim::ReadMode read = sim::ReadMode::kIndex;
};

struct LogsState {
  bool follow = true;                 // keep the newest entries in view
  double first = 1;                   // leftmost log index while `follow` is false
  std::optional<std::uint64_t> show;  // scroll to this index in the next frame
  bool wanted = false;                // if the logs are a tab of the pane, switch to it
  bool dragging_bar = false;
  // The logs' last index when `show` scrolled them. They follow again when it changes. 0: the user
  // has scrolled.
  std::uint64_t shown_at = 0;
};

enum class StageView : std::uint8_t { kRing, kSequence, kBoth, kHistory };

struct SequenceState {
  double zoom = 1;  // multiplies the scale that the diagram has chosen
  double left = 0;  // the place on the diagram's axis at the left edge
  // A stop in sight, and its place. If the diagram moves that stop, the view moves with it.
  std::uint64_t anchor = 0;
  double anchor_place = 0;
  bool follow = true;  // keep the current time in view
  bool fold = true;    // fold quiet time
  bool all = false;    // also show the messages that do not matter
  bool showed_all = false;
  bool dragged = false;
  std::uint64_t shown = 0;         // id of the selected fact that the view last scrolled to
  std::vector<std::uint64_t> lit;  // ids of that fact and its causes, ascending
};

// The history view. Its lanes of client requests and its charts show the same span of time.
struct HistoryState {
  double left = 0, ticks = 24;
  bool follow = true;     // keep the current time in view
  bool list = false;      // show the list of requests instead
  std::size_t newer = 0;  // the requests that have scrolled out at the top of that list
  bool charts = false;    // if lanes and charts do not both fit, show the charts
  bool terms = false;     // show only the chart of terms
  std::size_t chart = 0;  // the first chart shown, if not all fit
  bool dragged = false;
  std::string key;
  std::uint64_t selected = 0, hovered = 0;  // ids of requests
};

struct NodePageState {
  // The open tables by their names, and "disk" for the part about syncs and crashes.
  std::set<std::string> unfolded{"log", "kv", "snapshot_chunks"};
  std::string whole;    // the table that shows all its rows; empty: none
  int seeks = 0;        // for so many frames, the page scrolls to that table
  bool to_top = false;  // the page scrolls to its top in the next frame
};

struct ExportState {
  exporter::Format format = exporter::Format::kHtml;
  exporter::View view = exporter::View::kRingAndLogs;
  bool lesson = false;                     // write a lesson instead of `format`
  bool in_steps = true;                    // a page or film follows the story
  std::size_t page = 0;                    // of the preview
  std::uint64_t millis_per_second = 1000;  // the speed of a film
  int picture_width = 0;                   // 0: the format's default
  std::string from, to;  // positions as on the command line; empty: start and end of the run
  std::string path;
  std::string overwrite;  // an existing file that the user was warned about
  bool running = false;
  std::uint64_t permille = 0;
  bool copied = false;       // the picture has gone to the clipboard
  std::string written;       // path of the finished export; empty until then
  bool power_point = false;  // slides become a PowerPoint deck, and not a PDF
  bool dark = false;         // for all that follows the story
  std::string course;        // the playlist or lesson whose slides can be written; may be empty
  bool whole_course = true;  // the slides are those of `course`, and not of the run
  bool only_course = false;  // the dialog offers nothing else
  std::string ending() const {
    if (!lesson && power_point && format == exporter::Format::kSlides) return ".pptx";
    return lesson ? ".md" : "." + std::string(exporter::format_ending(format));
  }
};

struct SearchState {
  bool from_here = false;  // start at the shown moment instead of with a new cluster
  std::string terms = "2", entries = "2", crashes = "1";
  std::string goal;  // a predicate; empty: look for any violation
  bool running = false;
  std::uint64_t states = 0, depth = 0;
  std::string told;  // the message of the last search that found nothing
};

// The state for nodes that run the user's own program.
struct CoreState {
  // The text in the dialog's field, initially the last started command. It never runs unless the
  // user starts it.
  std::string command;
  std::string started;               // last started command; saved in the settings
  bool go_on = true;                 // dialog option: continue the current run
  bool asked = false;                // the last action needs the program, which is not running
  bool closed = false;               // the user closed the note about a deviation from Raft
  std::string find;                  // search text for the program's output
  std::uint64_t shown = 0;           // the current event when that output was last drawn
  std::set<std::uint64_t> unfolded;  // events whose lines are all shown
  std::string build, folder;         // the dialog's other fields
  // What CoreLoop (actions/core_loop.h) does, and how its last round has ended.
  struct Loop {
    enum class Stage : std::uint8_t { kIdle, kBuilding, kPlaying, kBroken, kHolds, kFails };
    Stage stage = Stage::kIdle;
    words::Phrase title{}, detail{};
    std::vector<std::string> printed{};  // by a build or a start that has failed
  };
  Loop loop;
  std::string watched;  // the folder in which a saved source starts a round; may be empty
};

// What the editor's pane shows about the scenario's file.
struct ScenarioFileState {
  std::string name;
  enum class Saved : std::uint8_t { kNoFile, kSaved, kEdited };
  Saved saved = Saved::kNoFile;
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
  kLogs,
  kSource
};

struct StepState {
  step::Stops stops{};
  bool chose_stops = false;  // until then, each run begins with the stops that suit it
  // The stage is the class picture. Until the user chooses, it is that where source is shown.
  std::optional<bool> class_stage;
  std::string folder;              // the user lets Step read the source below it; empty: none
  std::size_t source_rows = 0;     // that the last frame had room for
  std::set<std::string> unfolded;  // the folds of the source that are open in this event
  struct Debugging {
    std::string written{}, debugger{}, command{}, vs_code{}, hint{};
    bool from_recording = false;  // the user has not typed the core's command
    std::string copied{};         // the name of the button that was pressed last
  };
  Debugging debugging;
  StepTab tab = StepTab::kEvent;
  bool stops_open = false;    // the fold Stops in the left pane
  bool other_events = false;  // the tab Tick also lists the events that do not matter
  // The event that the user has opened from the tab Tick. There, the tab keeps its tick.
  std::optional<std::uint64_t> event_of_tick;
  bool sql_open = false;
  step::Source source;  // the code that the dialog shows
};

// What a link or a lesson asks the user to look at in the run that it has opened.
struct LookAt {
  std::string sentence;
  std::string lesson;  // its title; empty for a link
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
  std::string name;       // the learner's name, for the file of answers
  std::string overwrite;  // the existing file that the user was warned about
  bool sure = false;      // the user has clicked Forget once; a second click confirms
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
  RAFTARIUM_COMPILED_ONCE(UiState);

  const scene::Theme* theme = &scene::dark_theme();
  double scale = 1;             // the scale that the user chose
  double room = kLargestScale;  // the largest scale that fits the window
  words::Language language = words::Language::kEnglish;
  Shown shown;
  StepState step;
  // The caret and the completion list of Step's left pane. It is made on first use.
  std::shared_ptr<ScriptPane> script_pane;
  bool story_steps = true;   // Story's one pane shows the steps, not the questions
  std::string story_handle;  // the name of the handle on the tape that is being dragged
  struct Marks {
    std::optional<session::Mark> edited{};  // in the dialog; none: it adds one
    bool caption = true;                    // the dialog adds a caption, not a bookmark
    std::size_t dragged = 0;                // counts the marks on the tape from 1
  };
  Marks marks;
  struct Manual {
    std::size_t page = 0, section = 0;
  };
  Manual manual;
  scene::Target selected, hovered;
  std::optional<scene::Point> cut_from;  // the start of a line being dragged across the ring
  scene::Target menu_target;             // the target of the open context menu
  bool keyboard_focus = false;
  bool playing = false;
  int speed = kFirstSpeed;
  bool reduced_motion = false;
  float pane_width = 0, logs_height = 0;  // set by dragging; in 1/16 em; 0: the default
  float script_width = 0;                 // likewise
  std::optional<std::size_t> tour;        // the step of the tour that is shown
  bool slowed = false;                    // the simulation is slower than the chosen speed
  words::Phrase impossible_start;  // why the run's `boot` lines cannot occur; empty if they can
  bool faults_open = false;
  bool mistakes_open = false;  // the faults page shows its list of deliberate Raft bugs
  bool pane_open = true;
  bool details = false;   // show every mark and number, not only the main ones
  bool legend = true;     // show the legend of the logs
  bool logs_open = true;  // show the logs below the stage
  bool welcome_open = false;
  bool heartbeat_replies = false;
  struct Demo {
    std::string title;              // the name of the last bookmark
    std::size_t place = 0, of = 0;  // that bookmark's number, and the total
    std::string note;               // text of the last `say`, until a later event is narrated
    double console = 0;             // seconds until the console hides again
    bool parts = false;             // ring, logs and tape stand instead of the class picture
    bool dark = false;              // the user has chosen the dark theme, also for that picture
  };
  Demo demo;
  // The lecturer sees notes in this window, and the class sees a second window.
  struct Presenter {
    bool wall = false;    // the second window is requested or open
    bool frozen = false;  // the second window keeps its picture
    bool black = false;   // the second window and demo mode show nothing
    ImVec2 size{0, 0};    // the second window's size in pixels; 0 while it is closed
    std::string hands;    // the typed counts of raised hands, one per answer
    bool bars = false;    // the class sees those counts as bars
    bool room = false;    // a room for phones is open
    Projector projector = Projector::kNone;
    bool swap = false;  // the two windows are to swap their screens
    double hint = 0;    // seconds until the hint about F11 hides again
    // Where the lecturer points.
    struct Pointing {
      scene::Point at{};     // as shares of the picture's width and height
      ImVec2 mouse{};        // the same place in pixels
      double seconds = 0;    // until its mark hides again
      bool on_wall = false;  // the mouse is in the second window
    };
    Pointing pointing;
  };
  Presenter presenter;
  bool inbox = false;  // while time is stopped, messages wait beside their receivers
  Page page = Page::kNode;
  NodePageState node_page;
  ImVec2 menu_at{0, 0};
  NodePage menu_page = NodePage::kFirst;  // the open page of a node's menu
  bool menu_turns = false;                // the menu is switching to another page
  struct LogEntry {
    raft::Index index;
    raft::Term term;
  };
  std::optional<LogEntry> menu_entry;  // if set, the open context menu is about this entry
  std::string menu_predicate;          // if not empty, that menu only offers to expect this
  LookAt look_at;
  bool skips_idle = true;  // the user lets the window skip idle time
  bool skipping = false;   // it does so now
  presenting::Headliner headliner;
  explain::Failure failed_line;  // of the scenario that the run comes from
  bool context_asked = false;
  std::optional<Menu> menu_asked;  // a submenu to open
  ConsoleState console;
  RequestMenu request_menu;
  LogsState logs;
  StageView stage_view = StageView::kRing;
  SequenceState sequence;
  HistoryState history;
  DialogState dialog;
  ExportState exporting;
  SearchState search;
  CoreState core;
  ScenarioFileState scenario_file;
  KeptFolder kept;
  std::vector<std::string> recent;    // see recent.h; the newest is first
  std::vector<std::string> lectures;  // the user's own playlists; the newest is first
  check::Property check_chosen = check::Property::kElectionSafety;
  bool checks_all = false;          // also list the properties that hold
  std::size_t unexpected_seen = 0;  // how many violations have triggered `alarm`
  double alarm = 0;                 // seconds left for the window's border to pulse
  std::optional<explain::HistoryCheck> history_check;
  explain::EventFilter event_filter;
  std::optional<bool> every_event;  // Moments lists events; none: the user has not chosen
  std::string folder;               // where a file was last opened or written; empty if none
  std::string page_address;         // what stands before the '#' in a link; empty if not set
  bool desktop_chooses = false;     // the desktop has its own file dialog
  bool in_browser = kInBrowser;     // for Share and exercises; a test may change it
  std::string downloads = downloads_address();
  std::string file;    // the file that the run was saved to or opened from, if any
  std::string opened;  // the name of what was opened, without its folder; may be empty
  scene::Told told;    // the latest notable event; it stays until a new one comes
  std::optional<sim::Position> stepped;  // where the last step by one event ended
  std::string notice;                    // a message for the user, shown in the console
  bool quit = false;
  bool tabbed = false;  // the last frame showed the side panes as tabs

  // Returns kNoNode unless a node is selected.
  raft::NodeId selected_node() const {
    return selected.kind == scene::Target::Kind::kNode ? selected.node : raft::kNoNode;
  }
};

// True if a class sees the run, or if the lecturer's screen shows what it would see.
bool has_audience(const UiState& state);

// Selects the target, and opens its context menu at the mouse.
void open_menu_on(UiState& state, const scene::Target& target);

// Opens the dialog, and clears any previous error.
void show_dialog(UiState& state, Dialog dialog);
// Closes the dialog on success, and shows the error otherwise.
void close_dialog_if(UiState& state, const Status& done);
// Shows the error, if there is one, in the console's line.
void show_error(UiState& state, const Status& done);

// Returns false, and shows the reason as a notice, if the thing cannot open now.
bool may_show(UiState& state, Show wanted);
// Stops time, and closes what lies over the run or types into it. For the modes that hide the run.
void put_run_away(UiState& state);

// Opens the right pane at this page.
void open_page(UiState& state, Page page);
// Opens the page that shows what the user has just selected.
void show_selection(UiState& state);
// Selects the node, and shows all rows of this table of its database, such as "kv".
void open_table(UiState& state, raft::NodeId node, const std::string& table);
// Shows the list of requests in the history view.
void open_requests(UiState& state);
// Turns the right pane to a name of page_named(), without opening it. Returns false for another
// name.
bool turn_to_panel(UiState& state, std::string_view name);

// Returns the view named "ring", "sequence", "both" or "history".
std::optional<StageView> stage_named(std::string_view name);
// Shows only the panels in the comma-separated `list`. It may name a view of the stage (see
// stage_named()), "logs", "faults", "clients", and a page of the right pane. Fails on an unknown
// name.
Status show_panels(UiState& state, std::string_view list);

// Resets the state that must not carry over to the next run.
void forget_run(UiState& state);

}  // namespace ui
