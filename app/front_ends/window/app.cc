#include "app/front_ends/window/app.h"

#include <algorithm>
#include <filesystem>
#include <random>
#include <utility>

#include "app/checking/file_kinds/wrong_file.h"
#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/lectures/acting.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/editor/screen.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/own_core/core_checking.h"
#include "app/front_ends/window/features/own_core/core_loop.h"
#include "app/front_ends/window/features/step/scenario/diagnosing.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/violations.h"
#include "app/front_ends/window/shell/recovering.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/layout.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/link_file.h"
#include "app/support/files/text_file.h"
#include "app/support/words/server_names.h"

namespace ui {
namespace {

// If this layout has no tab for the selected page, selects another page. In a tabbed layout, the
// faults pane counts as open while its tab is shown.
void turn_pages(const Layout& layout, bool program, UiState& state) {
  state.tabbed = layout.tabbed;
  if (!program && state.page == Page::kProgram) state.page = Page::kNode;
  if (!layout.tabbed && state.page == Page::kFaults) state.page = Page::kNode;
  if (layout.tabbed) state.faults_open = layout.has_pane && state.page == Page::kFaults;
  if (!layout.narrow && !layout.logs_aside) {
    if (state.page == Page::kLogs) state.page = Page::kNode;
  } else if (state.logs.wanted) {
    state.page = Page::kLogs;
  }
  state.logs.wanted = false;
}

// Reserves a strip above the lesson for the note that a question is being asked again.
scene::Box room_above_lesson(Layout& layout) {
  constexpr float kHeight = 46;
  if (!layout.has_lesson || layout.lesson.h < 3 * kHeight) return {};
  const scene::Box room{layout.lesson.x, layout.lesson.y, layout.lesson.w, kHeight};
  layout.lesson.y += kHeight;
  layout.lesson.h -= kHeight;
  return room;
}

// The wishes that do not depend on the run.
LayoutWishes wishes_of_state(const UiState& state) {
  LayoutWishes wishes;
  wishes.logs = state.logs_open;
  wishes.banner = state.shown.has(Show::kProof) || state.shown.has(Show::kTrial) ||
                  (state.shown.has(Show::kCheck) && !state.shown.has(Show::kStep));
  wishes.faults = state.faults_open;
  wishes.both = state.stage_view == StageView::kBoth;
  wishes.demo = state.shown.has(Show::kDemo);
  wishes.console = state.demo.console > 0;
  wishes.charts = state.stage_view == StageView::kHistory;
  wishes.pane_width = state.pane_width;
  wishes.script_width = state.script_width;
  wishes.logs_height = state.logs_height;
  return wishes;
}

void ask_room_for_step(const sim::ClusterView& view, const StepState& step,
                       const Stepping& stepping, LayoutWishes& wishes) {
  wishes.step = wishes.script = wishes.page = true;
  wishes.source = stepping.shows_source();
  if (step.class_stage.value_or(wishes.source))
    wishes.class_rows = std::max<std::size_t>(view.nodes.size(), 1);
}

// Time waits behind our dialogs, which hide the run. The desktop's file dialog leaves it in sight.
bool dialog_stops_time(const DialogState& dialog) {
  return dialog.open != Dialog::kNone && !dialog.on_desktop;
}

bool is_used(const ConsoleState& console) {
  return console.active || console.focus || console.awaited || !console.error.empty();
}

// True unless the pane only has the Node page as it is at the start.
bool has_chosen_page(const UiState& state) {
  return state.page != Page::kNode || !state.node_page.whole.empty() ||
         state.node_page.unfolded.contains("disk") ||
         state.selected.kind != scene::Target::Kind::kNone;
}

}  // namespace

App::App(session::Session& session)
    : session_(session),
      look_(state_, gui_),
      playback_(session, state_),
      asking_(session, state_, playback_, [this](const Waiting& waiting) { return wait(waiting); }),
      stepping_(session, state_, playback_),
      commands_(state_, playback_, asking_),
      files_(session, state_, playback_, leaving_),
      scripting_(std::make_unique<Scripting>(session, state_, playback_, files_)),
      guide_(session, state_, playback_, files_, look_),
      puzzling_(session, state_, playback_, files_, look_),
      lecture_(state_, playback_, files_, guide_, look_),
      classroom_(session, state_, playback_, guide_, lecture_),
      audience_(state_, playback_, look_, guide_, lecture_, classroom_),
      learning_(state_, guide_, puzzling_),
      setting_up_(session, state_, playback_, files_, learning_.memory()),
      story_(session, state_, playback_, files_, guide_),
      exporting_(session, state_, story_),
      searching_(session, state_, files_),
      cores_(session, state_, files_, [this](const Waiting& waiting) { return wait(waiting); }),
      core_loop_(std::make_unique<CoreLoop>(session, state_, playback_, *scripting_, cores_)),
      core_checking_(
          std::make_unique<CoreChecking>(session, state_, playback_, files_, *core_loop_,
                                         [this](const Waiting& waiting) { return wait(waiting); })),
      scenario_file_(std::make_unique<ScenarioFile>(state_, files_, *scripting_)) {
  stepping_.read_lines_from(*scripting_);
  commands_.perform_with([this](Action action) { perform(action); });
  commands_.watch([this] { lecture_.before_action(); });
  commands_.take_names_from([this] {
    const presenting::Lecture* lecture = lecture_.now();
    return lecture != nullptr && setting_up_.proof_title() == nullptr ? lecture->names()
                                                                      : setting_up_.class_names();
  });
  commands_.write_into(*scripting_);
  diagnosing_ = std::make_unique<Diagnosing>(
      session, state_, *scripting_, [this](const Waiting& waiting) { return wait(waiting); });
  lecture_editor_ = std::make_shared<LectureEditor>(
      LectureEditor::Parts{state_, files_, playback_, story_, lecture_, exporting_},
      [this] { welcome_.open_lectures(); });
  imgui::configure();
  ImGui::GetIO().ConfigWindowsMoveFromTitleBarOnly = true;
}

App::~App() = default;

Status App::prepare(float width, float height) {
  if (look_.speak()) {
    // The language changed, so drop the texts that were cached in the old one.
    playback_.readings().events = {};
    state_.told = {};
    state_.notice.clear();
    guide_.speak();
    lecture_.speak();
    if (state_.dialog.open == Dialog::kRecover) find_spares(leaving_, state_);
  }
  return look_.prepare(width, height);
}

bool App::moving() const {
  const bool plays = state_.playing && !dialog_stops_time(state_.dialog);
  const bool console_fades = state_.demo.console > 0 && !is_used(state_.console);
  return plays || story_.plays() || story_.has_typed() || exporting_.plays() || unshown_ ||
         playback_.busy() || scripting_->busy() || stepping_.busy() || guide_.busy() ||
         classroom_.busy() || exporting_.busy() || asking_.experiments().busy() ||
         lecture_.moving() || audience_.moving() || audience_.acting().moving() || console_fades ||
         state_.alarm > 0 || state_.console.focus || state_.dialog.fresh || look_.waits() ||
         diagnosing_->busy() || lecture_editor_->busy() || story_.busy();
}

bool App::watches_files() {
  return guide_.lesson() != nullptr || scenario_file_->watches() || core_loop_->watches() ||
         !state_.kept.folder.empty();
}

bool App::look_at_files() {
  return guide_.reload() || scenario_file_->look() || core_loop_->look() ||
         core_checking_->look() || files_.keeping().has_news();
}

Work& App::shown_work() {
  if (lecture_editor_->is_shown()) return lecture_editor_->file();
  const bool tells = state_.shown.has(Show::kStory) && story_.start() == nullptr;
  if (tells || state_.shown.has(Show::kTrial)) return story_.file();
  if (state_.shown.has(Show::kSetUp)) return drawing();
  if (scenario_file_->is_open() && files_.set_aside() == nullptr) return *scenario_file_;
  return files_;
}

std::string App::title() {
  if (lecture_editor_->is_shown())
    return scene::printable(lecture_editor_->file().file_name()) + " · Raftarium";
  if (const Work& work = shown_work();
      &work != &files_ && &work != scenario_file_.get() && !work.path().empty())
    return scene::printable(split_path(work.path()).rest) + " · Raftarium";
  std::string file = state_.file.empty() ? state_.opened : split_path(state_.file).rest;
  if (&shown_work() == scenario_file_.get() && !file.empty()) file = scenario_file_->name();
  std::string text = file.empty() ? "" : scene::printable(file) + " · ";
  if (playback_.run().session() != nullptr) text += tr("seed {1}", view().config.seed) + " · ";
  return text + "Raftarium";
}

void App::begin_first_start(bool bare) {
  if (bare && files_.open_start_folder()) {
    if (find_spares(leaving_, state_)) show_dialog(state_, Dialog::kRecover);
    return;
  }
  explain::play_first_election(session_);
  state_.playing = true;
  if (bare && find_spares(leaving_, state_)) {
    show_dialog(state_, Dialog::kRecover);
  } else if (bare && !look_.settings().welcomed) {
    welcome_.open();
  }
  state_.pane_open = false;
}

namespace {

Status naming_wrong_kind(const std::string& path, Status opened) {
  if (opened) return opened;
  const Error& error = opened.error();
  const presenting::WrongFile wrong = presenting::wrong_file(path, presenting::window_as_taker());
  if (!wrong.instead.empty()) return Error{error.code, wrong.instead};
  if (wrong.addition.empty()) return opened;
  return Error{error.code, tr("{1}; {2}", error.message, wrong.addition)};
}

}  // namespace

Status App::open_file(const std::string& path, const session::Target& at, const std::string& core) {
  return naming_wrong_kind(path, open_by_name(path, at, core));
}

Status App::open_by_name(const std::string& path, const session::Target& at,
                         const std::string& core) {
  std::error_code ignored;
  if (!kInBrowser && !session::is_link(path) &&
      (path.ends_with('/') || std::filesystem::is_directory(path, ignored)))
    return files_.open_folder(path, at, core);
  if (files_.offer_folder_of(path)) return ok();
  const std::string ending = files::ending_of(path);
  if (ending == ".scenario") return files_.open_scenario(path, at, core);
  if (ending == ".jsonl") return files_.open_trace(path, at);
  if (ending == ".txt" && !session::holds_link(path)) return files_.open_interaction(path, at);
  if (ending == drawn::kSavedEnding) {
    if (std::string why = state_.shown.why_not(Show::kSetUp); !why.empty())
      return Error{Code::kInvalidArgument, std::move(why)};
    RAFT_TRY(drawing().open(path));
    drawing().show();
    return ok();
  }
  if (files::names_lesson(path))
    return Puzzling::takes(path) ? puzzling_.open(path) : guide_.open(path);
  if (ending == ".playlist") {
    note_own_lecture(state_, path);
    // If it does not open, its card offers to edit it.
    if (state_.welcome_open) welcome_.open_lectures();
    return lecture_.open(path);
  }
  RAFT_TRY(files_.open_recording(path, at));
  if (core.empty()) return ok();
  // `core check` and `fuzz` print such a command, to show the lines that ran in this event.
  if (std::holds_alternative<session::AtEvent>(at)) {
    state_.shown.open(Show::kStep);
    if (!kInBrowser) state_.step.folder = source_folder_of(core, "");
  }
  return cores_.allow(core);
}

void App::practise(std::uint64_t level) {
  if (state_.dialog.open == Dialog::kStartFrom) state_.dialog.open = Dialog::kNone;
  setting_up_.practise(level, std::random_device()());
  classroom_.turn_to_class();
}

void App::open_by_hand(const std::string& path) {
  if (lecture_editor_->is_shown()) return lecture_editor_->take_file(path);
  if (files_.offer_folder_of(path)) return;
  // A story does not replace the run.
  if (state_.shown.has(Show::kStory) && files::names_lesson(path) && !files::is_stream(path) &&
      !Puzzling::takes(path))
    return story_.file().leave([this, path] { return naming_wrong_kind(path, story_.open(path)); });
  const bool draws = files::ending_of(path) == drawn::kSavedEnding;
  leaving_.work_of(draws ? Writing::kDrawing : Writing::kRun)->leave([this, path]() -> Status {
    // Reading from a pipe would freeze the window until the writer closes it.
    if (files::is_stream(path)) {
      return Error{Code::kIo, path + ": is a pipe; open it with raftarium FILE"};
    }
    return open_file(path);
  });
}

// Before a class, shows the console while the user types and for a few seconds afterwards.
void App::show_console(double seconds) {
  constexpr double kStays = 3;
  double& left = state_.demo.console;
  if (is_used(state_.console)) {
    left = kStays;
  } else if (state_.shown.has(Show::kDemo) && state_.notice.empty() && !shows_demo_parts()) {
    left = 0;  // the headline tells what the command has done, and the bar needs its place back
  } else if (left > 0) {
    left -= seconds;
  }
}

// Frames cannot nest, so a wait that starts inside a frame shows no waiting screen.
bool App::wait(const Waiting& waiting) {
  return drawing_ || !look_.ready() || !shows_ || shows_(waiting);
}

void App::draw_waiting(const Waiting& waiting) {
  gui_.display = ImGui::GetIO().DisplaySize;
  ImGui::NewFrame();
  ui::draw_waiting(gui_, waiting);
  ImGui::Render();
}

void App::frame(double seconds) {
  state_.alarm = std::max(0.0, state_.alarm - seconds);
  show_console(seconds);
  setting_up_.follow();
  story_.follow(seconds);
  story_.work();
  Acting& acting = audience_.acting();
  lecture_.pass(acting.holds_time() ? 0 : seconds);
  pass_hall_time(*this, seconds);
  const bool time_waits = dialog_stops_time(state_.dialog) || acting.holds_time();
  acting.pass(seconds, time_waits);
  if (!time_waits) playback_.pass(seconds);
  playback_.follow();
  scripting_->follow(seconds);
  classroom_.play(seconds);
  if (!classroom_.plays()) guide_.follow();
  puzzling_.follow();
  learning_.follow();
  exporting_.follow(seconds);
  lecture_editor_->follow();
  searching_.follow();
  asking_.experiments().work();
  diagnosing_->work();
  cores_.follow();
  core_loop_->follow(seconds);
  core_checking_->follow();
  scenario_file_->follow(seconds);
  if (auto chosen = choosing_.follow()) out_.push_back(*std::move(chosen));
  files_.pulse();
  ImGuiIO& io = ImGui::GetIO();
  io.DeltaTime = static_cast<float>(std::max(seconds, 0.0001));
  gui_.display = io.DisplaySize;
  // The second window's content is drawn in the same frame, to the right of this window.
  if (const ImVec2 wall = state_.presenter.size; wall.x > 0)
    io.DisplaySize = {gui_.display.x + wall.x, std::max(gui_.display.y, wall.y)};
  drawing_ = true;
  ImGui::NewFrame();
  gui_.kept.begin_frame();
  gui_.widgets.clear();
  gui_.tip.reset();
  gui_.close_menus = false;
  std::swap(gui_.order, gui_.order_before);
  gui_.order.clear();
  handle_focus();
  handle_keys();
  gui_.menu_open = false;
  show_console(0);
  show_to_class(seconds);
  draw_panels();
  draw_tooltip(gui_);
  ImGui::Render();
  drawing_ = false;
  io.DisplaySize = gui_.display;
  carry_out();
  files_.pulse();  // a command may have advanced time
  drawing().catch_up();
  scenario_file_->follow(0);
}

Status App::complete_frame(float width, float height, const std::function<void()>& loaded) {
  // Missing characters show as wide boxes. Once they are loaded, more text fits, and that text may
  // need further characters. So try several times.
  constexpr int kTries = 3;
  for (int i = 0; i < kTries && look_.waits(); ++i) {
    RAFT_TRY(prepare(width, height));
    loaded();
    frame(0);
  }
  return ok();
}

void App::show_to_class(double seconds) {
  setting_up_.follow();
  story_.follow(0);
  lecture_.follow();
  const words::ServerNumbers numbers(playback_.run().first_server());
  audience_.follow(seconds, has_audience(state_) ? setting_up_.for_class() : std::nullopt,
                   setting_up_.proof_title(), setting_up_.class_names());
}

// Only the class picture can show a script, drawn logs, or what a room adds.
bool App::shows_demo_parts() const {
  const host::Host* host = classroom_.host();
  if (audience_.sees_lecture() || state_.shown.sets_up() ||
      (host != nullptr && host->screen() != host::Screen::kLecture))
    return false;
  return state_.demo.parts || state_.stage_view == StageView::kSequence;
}

void App::draw_panels() {
  scripting_->look();
  Run& run = playback_.run();
  const words::ServerNumbers numbers(run.first_server());
  stepping_.note_failed_check(core_checking_->failure_here() != nullptr);
  stepping_.follow();
  asking_.follow();
  // Drop the result of the history check if the user has rewound to an earlier event.
  if (state_.history_check && state_.history_check->event > view().position.events)
    state_.history_check.reset();
  // If the continuous check has found a linearizability violation, mark it in the history view.
  if (state_.stage_view == StageView::kHistory && !state_.history_check && run.found_unordered())
    check_history(session_, state_);
  const explain::ChecksView checks = run.checks(state_.history_check);
  unshown_ = checks.checking;
  const presenting::Stage& stage = playback_.stage();
  playback_.lay_tape();
  stepping_.mark_tape(playback_.readings().tape.input);
  if (state_.shown.has(Show::kDemo) || state_.presenter.wall) playback_.tell_demo();
  LessonRun* lesson = guide_.lesson();
  if (lesson != nullptr && lesson->presented) lesson = nullptr;
  const bool elsewhere = lesson != nullptr && !lesson->away && lesson->focused_page().has_value();
  notice_violations(checks, elsewhere, state_);
  Readings& readings = playback_.readings();
  LayoutWishes wishes = wishes_of_state(state_);
  const bool list = state_.shown.has_list();
  wishes.pane = state_.pane_open && !(list && guide_.shares_pane());
  wishes.page = has_chosen_page(state_) || asking_.open() != nullptr;
  wishes.rows = scene::rows_heights(view().nodes.size(), analysis::islands_of(view()).size(),
                                    stage.marks().gone, state_.details);
  if (state_.shown.has(Show::kStep)) ask_room_for_step(view(), state_.step, stepping_, wishes);
  wishes.footnote =
      run.session() != nullptr &&
      (session::rules_of(session_) != sim::kModelVersion || !state_.impossible_start.empty());
  wishes.lesson = lesson != nullptr || puzzling_.puzzle() != nullptr || list;
  wishes.lanes = std::min<std::size_t>(readings.tape.input.kept.size(), scene::kMostKeptLanes);
  wishes.alarm = stage.alarm().has_value();
  wishes.compare = playback_.comparison() != nullptr;
  wishes.quick = (run.why_not(Needs::kActing).empty() || wishes.step) &&
                 puzzling_.puzzle() == nullptr && !wishes.compare;
  // The lecturer's screen gets the whole window, unless something else has opened in it.
  wishes.notes = state_.shown.has(Show::kNotes) && !wishes.demo && !list && !wishes.compare &&
                 !state_.shown.hides_run() && !wishes.banner && puzzling_.puzzle() == nullptr &&
                 lesson == nullptr;
  wishes.parts = !wishes.notes && shows_demo_parts();
  const float way_back = lecture_editor_->waits() ? kWayBackHeight : 0;
  Layout layout =
      layout_window(gui_.display.x / gui_.k, gui_.display.y / gui_.k - way_back, wishes);
  const bool asks_again =
      learning_.round() != nullptr && !list && playback_.comparison() == nullptr;
  const scene::Box again = asks_again ? room_above_lesson(layout) : scene::Box{};
  turn_pages(layout, run.view().config.program != nullptr, state_);
  const auto context = [&](const Layout& within) {
    return PanelContext{gui_,
                        state_,
                        within,
                        run.view(),
                        run,
                        checks,
                        readings.events,
                        readings.tape,
                        readings.sequence,
                        readings.figures,
                        readings.changes,
                        stage,
                        readings.motion[gui_.picture ? 1 : 0],
                        readings.printed,
                        playback_.comparison(),
                        lesson,
                        lecture_,
                        classroom_,
                        learning_,
                        guide_.lessons(),
                        [this](Action action) { return why_off(action); },
                        [this](Action action) { return line_of(action); },
                        out_,
                        puzzling_.puzzle(),
                        &puzzling_.puzzles(),
                        &asking_,
                        &stepping_,
                        &setting_up_,
                        &story_,
                        &exporting_,
                        &audience_,
                        scripting_.get(),
                        diagnosing_.get(),
                        core_checking_.get()};
  };
  if (state_.presenter.size.x > 0) draw_wall(context, wishes);
  PanelContext c = context(layout);
  if (state_.welcome_open) {
    lecture_editor_->is_shown() ? draw_lecture_editor(c, *lecture_editor_)
                                : draw_welcome(c, welcome_.page());
    return draw_dialogs(c);
  }
  if (way_back > 0) draw_way_back(c, *lecture_editor_);
  if (again.h > 0) draw_asked_again(c, again);
  draw_window(c);
}

void App::draw_wall(const std::function<PanelContext(const Layout&)>& context,
                    LayoutWishes wishes) {
  const float k = gui_.k;
  const Fonts* const fonts = gui_.fonts;
  const scene::Theme* const theme = std::exchange(gui_.theme, &scene::projector_theme());
  gui_.picture = true;
  gui_.origin = {gui_.display.x, 0};
  gui_.k = look_.wall_scale();
  gui_.fonts = look_.wall_fonts();
  wishes.demo = wishes.logs = true;
  wishes.notes = wishes.compare = false;
  const ImVec2 size = state_.presenter.size;
  const Layout layout = layout_window(size.x / gui_.k, size.y / gui_.k, wishes);
  PanelContext c = context(layout);
  draw_demo(c);
  gui_.picture = false;
  gui_.origin = {0, 0};
  gui_.k = k;
  gui_.fonts = fonts;
  gui_.theme = theme;
}

}  // namespace ui
