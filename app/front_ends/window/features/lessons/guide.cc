#include "app/front_ends/window/features/lessons/guide.h"

#include <algorithm>
#include <utility>

#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/layout.h"
#include "app/front_ends/window/state/look.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/presenting/for_class/close_ups.h"
#include "app/presenting/for_class/subject.h"
#include "app/presenting/stage.h"
#include "app/presenting/way_in.h"
#include "app/simulation/scenario/print.h"
#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/library.h"

namespace ui {

using words::tr;

namespace {

// The number of frames until the pane's layout is stable.
constexpr int kComesToRest = 4;

bool waits_for_predicate(const lesson::Walkthrough& walk) {
  return walk.waits() == lesson::Waits::kGoal && !walk.attempt()->has_reached_goal() &&
         !lesson::deed_of(*walk.shown_step().goal());
}

// True if the beat has nothing more to say once its task is done.
bool ends_with_task(const lesson::Walkthrough& walk) {
  const std::vector<lesson::Part>& parts = walk.shown_step().parts;
  const auto is_prose = [](const lesson::Part& part) {
    return std::holds_alternative<lesson::Prose>(part);
  };
  return (walk.sentence() != nullptr ||
          lesson::parts_of<lesson::Predict>(walk.shown_step()).empty()) &&
         std::none_of(parts.begin() + static_cast<std::ptrdiff_t>(walk.done_parts()),
                      parts.begin() + static_cast<std::ptrdiff_t>(walk.shown_beat().end), is_prose);
}

}  // namespace

Guide::Guide(session::Session& session, UiState& state, Playback& playback, Files& files,
             Look& look)
    : session_(session), state_(state), playback_(playback), files_(files), look_(look) {
  state_.signals.new_run.listen([this] { picture_ = {}; });
}

LessonRun* Guide::lesson() { return playback_.own_run().lesson.get(); }

Status Guide::open(const std::string& path, std::uint64_t rules) {
  RAFT_TRY_ASSIGN(LessonRun::Opened opened, LessonRun::open(path, rules));
  files_.begin(std::move(opened.session));
  begin(std::move(opened.run));
  return ok();
}

Status Guide::try_out(const std::string& path, std::size_t step) {
  RAFT_TRY_ASSIGN(LessonRun::Opened opened, LessonRun::open(path));
  files_.visit(std::move(opened.session));
  opened.run->put_on_trial();
  begin(std::move(opened.run));
  lesson::Walkthrough& walk = lesson()->walk();
  Status done = ok();
  while (done && walk.step() < step && !walk.finished()) done = walk.go_on(session_);
  if (step > 0) after(done);
  return ok();
}

void Guide::begin(std::unique_ptr<LessonRun> run) {
  expect(run->path());
  playback_.open_lesson(std::move(run));
  state_.pane_open = state_.faults_open = false;
  clean_ = true;
  state_.file.clear();
  state_.notice.clear();
  state_.welcome_open = false;
  state_.page = Page::kNode;
  after(lesson()->walk().begin(session_));
  lesson()->to_end = 0;
}

void Guide::toggle_tools() {
  playback_.finish_moving();
  state_.playing = false;
  if (!state_.shown.has(Show::kAllTools)) return state_.shown.open(Show::kAllTools);
  state_.shown.close(Show::kAllTools);
  state_.faults_open = false;
  playback_.end_comparison();
  playback_.cancel_seek();
  picture_.arrive();
  LessonRun* const run = lesson();
  if (run == nullptr) return;
  run->focus_line = 0;
  // The learner goes on with a task from their own run, unless they have only looked back.
  const bool has_task = run->walk().waits() == lesson::Waits::kGoal;
  if (has_task && !session::is_before(session_.position(), run->walk().here().at))
    return after(ok());
  return_to_lesson();
}

void Guide::open_course() {
  if (!may_show(state_, Show::kCourse)) return;
  playback_.finish_moving();
  put_run_away(state_);
  state_.shown.open(Show::kCourse);
  state_.notice.clear();
  find_lessons();
}

void Guide::toggle_course() {
  state_.shown.has(Show::kCourse) ? state_.shown.close(Show::kCourse) : open_course();
}

const std::vector<lesson::Chapter>& Guide::course() {
  if (!course_) course_ = lesson::read_course(lesson::lessons_folder(), puzzle::puzzles_folder());
  return *course_;
}

const lesson::WordSearch& Guide::search() {
  if (search_) return *search_;
  std::vector<lesson::WordSearch::Entry> entries;
  for (const LessonEntry& listed : lesson_entries(state_.language)) {
    if (listed.lecture) continue;
    if (auto entry = lesson::WordSearch::read(listed.path)) entries.push_back(*std::move(entry));
  }
  return search_.emplace(std::move(entries));
}

void Guide::find_lessons() {
  lessons_ = lesson_entries(state_.language);
  for (const LessonEntry& entry : lessons_) look_.expect_drawn(entry.title);
}

void Guide::speak() {
  if (!lessons_.empty()) find_lessons();
  course_.reset();
  search_.reset();
  // A lesson that was opened at startup keeps the language of its file.
  if (lesson() == nullptr || !look_.ready()) return;
  if (lesson()->speak(state_.language)) {
    expect(lesson()->path());
  } else {
    state_.notice = tr("This lesson is not available in the other language");
  }
}

// Loads all of the lesson's characters at once, so that no step has to wait for the fonts.
void Guide::expect(const std::string& path) {
  if (const auto text = lesson::read_lesson_file(path)) look_.expect_drawn(*text);
}

LessonRun::Movement Guide::state_before_movement() {
  const lesson::Walkthrough& walk = lesson()->walk();
  return {walk.shown_parts(), walk.done_parts(),
          walk.attempt() == nullptr ? 0 : walk.attempt()->made(), lesson()->has_reached_goal(),
          true};
}

void Guide::show_result(const sim::Position& from, const Status& played,
                        LessonRun::Movement before) {
  if (lesson()->walk().beat() != lesson()->shown_beat) before = {};
  after(played);
  if (played && moves_ && !state_.reduced_motion) show_movement(from, before);
}

void Guide::go_on(sim::Position from, const Step& step) {
  const LessonRun::Movement before = state_before_movement();
  show_result(from, step(lesson()->walk()), before);
}

// The lesson's commands have already run. Goes back to `from`, and replays them slowly enough to
// watch.
void Guide::show_movement(const sim::Position& from, LessonRun::Movement movement) {
  const lesson::Walkthrough& walk = lesson()->walk();
  explain::Pace pace(session_.facts(), from, session_.position());
  for (const auto& [begin, end] : walk.trims()) pace.skip(begin, end);
  // The seek fails if the run's disks are real files, because such a run cannot go back.
  if (pace.seconds() == 0 || !session_.seek(session::AtPosition{from})) return;
  if (movement.same_step) {
    // During the animation, hide the text that follows the commands, because it describes their
    // outcome.
    const std::vector<lesson::Part>& parts = walk.shown_step().parts;
    const bool is_task = &parts[movement.done] == lesson::last_of_goal(walk.shown_step());
    while (!is_task && movement.parts < walk.shown_parts() &&
           !std::holds_alternative<lesson::Commands>(parts[movement.parts]))
      ++movement.parts;
  } else {
    // Show the text during the animation, but hold back the task until the learner can do it.
    movement.parts = walk.shown_parts() - (walk.waits() == lesson::Waits::kNothing ? 0 : 1);
    pace.wait_first(presenting::seconds_before_movement(walk.sentence()));
  }
  lesson()->movement = movement;
  playback_.arrive();
  playback_.move(std::move(pace));
}

void Guide::arrive() {
  LessonRun& run = *lesson();
  if (run.movement->same_step) run.to_end = kComesToRest;
  run.movement.reset();
}

// Updates the window after the lesson has moved the run. `done` is the result of that move.
void Guide::after(const Status& done) {
  LessonRun& run = *lesson();
  if (!done || run.walk().waits() != lesson::Waits::kStuck)
    run.error = done ? "" : done.error().message;
  run.movement.reset();
  playback_.stand();
  state_.playing = false;
  state_.notice.clear();
  state_.console.error.clear();
  // The lesson's own commands do not count as unsaved changes.
  if (clean_) files_.forgive();
  step_clean_ = clean_;
  playback_.arrive();
  const lesson::Walkthrough& walk = run.walk();
  if (run.shown_beat != walk.beat()) {
    run.to_top = true;
    run.hint_shown = false;
  } else if (walk.shown_parts() > run.shown_parts || run.shown_asked != walk.asked() || !done) {
    run.to_end = kComesToRest;
    run.new_from = run.shown_parts > 0 ? run.shown_parts - 1 : 0;
  }
  run.shown_beat = walk.beat();
  run.shown_parts = walk.shown_parts();
  run.shown_asked = walk.asked();
  run.away = lesson::moment_of(session_) != walk.here();
  state_.own<WatchState>().keyboard_focus = false;
  picture_.open({});
  stop_at_goal();
  turn_to_focus();
}

// Sets a breakpoint for the current goal, and removes the one for the previous goal. Time then
// stops at the event that reaches the goal.
void Guide::stop_at_goal() {
  auto& stops = session_.breakpoints();
  const auto old = std::find_if(stops.begin(), stops.end(),
                                [&](const auto& stop) { return scenario::print(stop) == stop_; });
  if (old != stops.end()) stops.erase(old);
  stop_.clear();
  if (lesson() == nullptr || !waits_for_predicate(lesson()->walk())) return;
  const scenario::Predicate& goal = lesson()->walk().shown_step().goal()->predicate;
  stops.push_back(goal);
  stop_ = scenario::print(goal);
}

// Shows the node, log entry or page that the lesson asks the learner to look at.
void Guide::turn_to_focus() {
  const lesson::Focus* focus = lesson()->walk().focus();
  const std::size_t line = focus ? focus->line : 0;
  if (std::exchange(lesson()->focus_line, line) == line) return;
  if (focus == nullptr) return;
  for (const lesson::FocusItem& item : focus->items) {
    if (item.kind == lesson::FocusKind::kNode && session_.view().node(item.node) != nullptr)
      state_.selected = scene::Target::of_node(item.node);
    if (item.kind == lesson::FocusKind::kLog) state_.own<WatchState>().logs.show = item.index;
    if (item.kind == lesson::FocusKind::kLog || item.panel == "logs")
      state_.own<WatchState>().logs.wanted = true;
    if (item.kind != lesson::FocusKind::kPanel) continue;
    turn_to_panel(state_, item.panel);
    if (item.panel == "ring" || item.panel == "clients") state_.stage_view = StageView::kRing;
    if (item.panel == "sequence") state_.stage_view = StageView::kSequence;
  }
  // A named node stays selected, because the keys act on it.
  const presenting::Pointed pointed = presenting::pointed_by(focus);
  if (pointed.links.empty() || !pointed.nodes.empty() ||
      !presenting::shows_value(*focus, "message"))
    return;
  const auto [from, to] = pointed.links.back();
  std::uint64_t id = lesson::recalled_message(*focus);
  if (id == 0) id = presenting::oldest_message_on(session_.view(), from, to);
  if (id != 0) {
    state_.selected = scene::Target::of_message(id);
    turn_to_panel(state_, "node");
  }
}

// While the learner is in charge of time, this only notices the goal.
void Guide::follow_task() {
  lesson::Walkthrough& walk = lesson()->walk();
  const LessonRun::Movement before = state_before_movement();
  const lesson::Moment from = lesson::moment_of(session_);
  Status followed = ok();
  if (state_.shown.has(Show::kAllTools) || state_.playing) {
    walk.see(session_);
  } else {
    followed = walk.follow(session_);
  }
  // The learner's commands were the answer to the task, so they do not count as unsaved changes.
  const bool has_just_reached = !before.goal && lesson()->has_reached_goal();
  if (has_just_reached) clean_ = step_clean_;
  if (has_just_reached) picture_.note_own_votes(session_.view());
  if (has_just_reached || !followed || lesson::moment_of(session_) != from)
    show_result(from.at, followed, before);
}

void Guide::follow() {
  const bool is_guided = lesson() != nullptr || state_.shown.has(Show::kPuzzle);
  // A key has opened something that only Watch has.
  if (is_guided && (state_.faults_open || playback_.comparison() != nullptr))
    state_.shown.open(Show::kAllTools);
  if (lesson() == nullptr || session_.seeking()) return;
  if (const auto time = std::chrono::steady_clock::now();
      time - polled_ > std::chrono::milliseconds(500)) {
    polled_ = time;
    (void)reload();
  }
  LessonRun& run = *lesson();
  if (!run.presented && run.movement && !playback_.moves()) arrive();
  if (!run.presented && !run.movement) {
    if (run.walk().waits() == lesson::Waits::kGoal) follow_task();
    if (!run.movement) run.away = lesson::moment_of(session_) != run.walk().here();
  }
  run.moves = playback_.moves();
  if (!run.movement) clean_ = !files_.unsaved();
}

bool Guide::reload() {
  if (lesson() == nullptr || lesson()->is_on_trial() || !lesson()->changed_on_disk()) return false;
  lesson()->read_again_later();
  // Ask first, so that an edit to the lesson file does not discard the learner's unsaved work.
  if (files_.unsaved()) {
    files_.leave([this] { return read_again(); });
  } else if (const Status read = read_again(); !read) {
    state_.notice = read.error().message;
  }
  return true;
}

// Reloads the lesson from its file. If the file is invalid, the old version stays open.
Status Guide::read_again() {
  if (lesson() == nullptr) return ok();
  RAFT_TRY_ASSIGN(LessonRun::Opened opened, LessonRun::open(lesson()->path()));
  const bool pane = state_.pane_open, has_tools = state_.shown.has(Show::kAllTools);
  const std::unique_ptr<LessonRun> before = playback_.close_lesson();
  files_.begin(std::move(opened.session));
  playback_.open_lesson(std::move(opened.run));
  LessonRun& run = *lesson();
  run.to_top = false;
  run.is_edited = true;
  run.shown_beat = before->walk().beat();
  state_.pane_open = pane;
  if (has_tools) state_.shown.open(Show::kAllTools);
  after(run.walk().resume(session_, before->walk()));
  state_.notice = tr("Reloaded {1}", run.path());
  return ok();
}

// In All tools, returns to the lesson screen and returns true. The caller then does nothing else.
bool Guide::comes_back() {
  if (!state_.shown.has(Show::kAllTools)) return false;
  toggle_tools();
  return true;
}

void Guide::pass_to(std::size_t step) {
  pass_until([step](const lesson::Walkthrough& walk) { return walk.step() >= step; });
}

void Guide::pass_until(const std::function<bool(const lesson::Walkthrough& walk)>& there) {
  const bool moves = std::exchange(moves_, false);
  while (lesson() != nullptr && !there(lesson()->walk()) && !lesson()->walk().finished() &&
         lesson()->error.empty())
    next();
  moves_ = moves;
}

void Guide::next() {
  if (lesson() == nullptr || comes_back()) return;
  if (playback_.moves()) {
    playback_.finish_moving();
    if (lesson()->movement) arrive();
    return;
  }
  lesson::Walkthrough& walk = lesson()->walk();
  if (walk.waits() == lesson::Waits::kStuck) return;
  const bool has_own_way = walk.waits() == lesson::Waits::kGoal && lesson()->has_reached_goal();
  // The learner has seen the goal reached, and need not watch the author reach it again.
  if (has_own_way) {
    const bool says_more = !ends_with_task(walk);
    picture_.arrive();
    after(walk.show(session_));
    if (says_more || walk.waits() != lesson::Waits::kNothing) return;
  }
  if (walk.waits() == lesson::Waits::kNothing && walk.beat() < walk.reached_beat())
    return go_to_beat(walk.beat() + 1);
  if (!walk.finished())
    return go_on(walk.here().at, [this](auto& way) { return way.go_on(session_); });
  if (has_own_way) return;
  // Stay on the last step, so that an extra key press does not close the summary.
  state_.notice = lesson()->next_path().empty()
                      ? tr("This was the last step")
                      : tr("This was the last step. Click “Next lesson” to continue");
}

void Guide::back() {
  if (lesson() == nullptr || comes_back()) return;
  lesson::Walkthrough& walk = lesson()->walk();
  if (walk.beat() > 0) return go_to_beat(walk.beat() - 1);
  state_.notice = tr("This is the first step");
}

// A whole step that the learner has seen is not animated again.
void Guide::go_to_beat(std::size_t beat) {
  picture_.arrive();
  after(lesson()->walk().go_to_beat(session_, beat));
  if (lesson()->walk().sentence() != nullptr) play_again();
}

void Guide::play_again() {
  if (lesson() == nullptr || comes_back()) return;
  lesson::Walkthrough& walk = lesson()->walk();
  const bool is_first = walk.beat() == 0 && lesson()->sections() != nullptr;
  const sim::Position from =
      is_first ? lesson()->sections()->sections.front().from : walk.beat_begins_at();
  picture_.play_again();
  show_result(from, walk.come_back(session_), {});
}

void Guide::next_lesson() {
  if (lesson() == nullptr) return;
  const std::string path = lesson()->next_path();
  if (path.empty()) {
    state_.notice = tr("This is the last lesson");
  } else {
    files_.leave([this, path] { return open(path); });
  }
}

void Guide::return_to_lesson() {
  if (lesson() != nullptr) after(lesson()->walk().come_back(session_));
}

void Guide::press(std::size_t move) {
  if (lesson() == nullptr || lesson()->movement) return;
  const LessonRun::Movement before = state_before_movement();
  const sim::Position from = session_.position();
  const Status made = lesson()->walk().press(session_, move);
  // The cluster may refuse a move on the learner's own run.
  if (!made && lesson()->walk().waits() != lesson::Waits::kStuck) return show_error(state_, made);
  show_result(from, made, before);
}

void Guide::step_back() {
  if (lesson() == nullptr) return;
  playback_.finish_moving();
  picture_.arrive();
  after(lesson()->walk().step_back(session_));
}

void Guide::toggle_hint() {
  if (lesson() == nullptr) return;
  LessonRun& run = *lesson();
  run.hint_shown = !run.hint_shown;
  run.to_end = kComesToRest;
  run.new_from = run.parts_in_sight() - 1;
}

void Guide::close() {
  if (lesson() == nullptr) return;
  playback_.finish_moving();
  playback_.close_lesson();
  stop_at_goal();
  files_.come_back();
  state_.pane_open = true;
}

std::string Guide::why_not_inside() {
  if (lesson() == nullptr) return state_.shown.why_missing(Show::kLesson);
  if (!lesson()->walk().lesson().way_in) return tr("This lesson names no event to look at");
  if (!lesson()->finished()) return tr("Step would give answers away. Finish the lesson first");
  if (lesson()->is_on_trial()) return tr("This works when you open the saved lesson");
  return state_.shown.why_not(Use::kLookInside);
}

void Guide::look_inside() {
  if (!why_not_inside().empty()) return;
  files_.leave([this, read = lesson()->walk().lesson(), path = lesson()->path()]() -> Status {
    RAFT_TRY_ASSIGN(presenting::Inside inside, presenting::look_inside(read));
    files_.begin(std::move(inside.session));
    stop_.clear();
    state_.file.clear();
    state_.look_at = {lesson::plain(read.way_in->text), read.title, path};
    state_.shown.open(Show::kStep);
    state_.own<StepState>().stops = inside.stops;
    state_.own<StepState>().chose_stops = false;
    state_.own<StepState>().tab = StepTab::kEvent;
    state_.pane_open = true;
    state_.playing = false;
    return ok();
  });
}

void Guide::answer(std::size_t choice) {
  if (lesson() == nullptr) return;
  lesson::Walkthrough& walk = lesson()->walk();
  if (lesson()->movement) return next();
  if (lesson()->allows_another_try(choice)) return walk.try_wrong(choice);
  if (walk.asked() != nullptr)
    return go_on(walk.here().at,
                 [this, choice](auto& way) { return way.answer(session_, choice); });
  walk.answer_again(choice);
}

void Guide::go_to_step(std::size_t step) {
  if (lesson() == nullptr) return;
  picture_.arrive();
  after(lesson()->walk().go_to(session_, std::min(step, lesson()->walk().reached_step())));
  pass_to(step);
}

}  // namespace ui
