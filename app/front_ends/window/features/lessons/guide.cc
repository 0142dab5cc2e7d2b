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
#include "app/teaching/lesson/task_done.h"

namespace ui {

using words::tr;

namespace {

// The number of frames until the pane's layout is stable.
constexpr int kComesToRest = 4;

bool waits_for_predicate(const lesson::Walkthrough& walk) {
  return walk.waits() == lesson::Waits::kGoal && !lesson::deed_of(*walk.shown_step().goal());
}

}  // namespace

Guide::Guide(session::Session& session, UiState& state, Playback& playback, Files& files,
             Look& look)
    : session_(session), state_(state), playback_(playback), files_(files), look_(look) {}

LessonRun* Guide::lesson() { return playback_.own_run().lesson.get(); }

Status Guide::open(const std::string& path) {
  RAFT_TRY_ASSIGN(LessonRun::Opened opened, LessonRun::open(path));
  files_.begin(std::move(opened.session));
  begin(std::move(opened.run));
  return ok();
}

Status Guide::try_out(const std::string& path) {
  RAFT_TRY_ASSIGN(LessonRun::Opened opened, LessonRun::open(path));
  files_.visit(std::move(opened.session));
  opened.run->put_on_trial();
  begin(std::move(opened.run));
  return ok();
}

void Guide::begin(std::unique_ptr<LessonRun> run) {
  expect(run->path());
  playback_.open_lesson(std::move(run));
  state_.pane_open = needs_pane();
  clean_ = true;
  state_.file.clear();
  state_.notice.clear();
  state_.welcome_open = false;
  state_.page = Page::kNode;
  after(lesson()->walk().begin(session_), true);
}

// The lessons that come with the program speak of the right pane. Others get its room for their
// picture, unless they point at one of its pages.
bool Guide::needs_pane() {
  const auto points_at_page = [](const lesson::Focus* focus) {
    return std::any_of(focus->items.begin(), focus->items.end(), [](const lesson::FocusItem& item) {
      return item.kind == lesson::FocusKind::kPanel || item.panel == "message";
    });
  };
  const auto all = lesson::parts_of<lesson::Focus>(lesson()->walk().lesson().steps);
  return lesson::comes_along(lesson()->path()) ||
         std::any_of(all.begin(), all.end(), points_at_page);
}

void Guide::toggle_list() {
  state_.welcome_open = false;
  if (state_.shown.has(Show::kLessonList)) return state_.shown.close(Show::kLessonList);
  if (!may_show(state_, Show::kLessonList)) return;
  state_.shown.open(Show::kLessonList);
  find_lessons();
  state_.faults_open = false;  // the list appears where the faults pane is
}

void Guide::find_lessons() {
  lessons_ = lesson_entries(state_.language);
  for (const LessonEntry& entry : lessons_) look_.expect_drawn(entry.title);
}

void Guide::speak() {
  if (!lessons_.empty()) find_lessons();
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

bool Guide::shares_pane() const { return look_.units_wide() < kLessonBesideFrom; }

void Guide::go_on(const sim::Position& from, bool reached, const Step& step) {
  lesson::Walkthrough& walk = lesson()->walk();
  const std::size_t number = walk.step();
  LessonRun::Movement movement{walk.shown_parts(), walk.done_parts() + (reached ? 1 : 0),
                               walk.goal_reached() || reached, true};
  const Status played = step(walk);
  after(played);
  if (!played || !moves_ || state_.reduced_motion) return;
  if (walk.step() != number) movement = {};
  show_movement(from, movement);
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
    while (movement.parts < walk.shown_parts() &&
           !std::holds_alternative<lesson::Commands>(parts[movement.parts]))
      ++movement.parts;
    movement.parts = std::min(movement.parts + 1, walk.shown_parts());
  } else {
    // Show the text during the animation, but hold back the task until the learner can do it.
    movement.parts = walk.shown_parts() - (walk.waits() == lesson::Waits::kNothing ? 0 : 1);
  }
  lesson()->movement = movement;
  playback_.arrive();
  playback_.move(std::move(pace));
}

// If only time is needed to reach the goal, lets time run so that the learner need not wait.
void Guide::pass_missing_time() {
  lesson::Walkthrough& walk = lesson()->walk();
  const bool wanted = moves_ && waits_for_predicate(walk);
  const bool typing = state_.console.active && !state_.console.text.empty();
  if (!wanted || typing || state_.dialog.open != Dialog::kNone || playback_.moves()) return;
  std::optional<explain::Pace> way = missing_.look(session_, walk.shown_step());
  looks_ahead_ = missing_.busy();
  if (!way) return;
  // If the task is only to wait, give the learner time to read the text first. The learner can
  // press Space to skip this delay.
  playback_.move(*std::move(way), task_is_to_wait(walk.shown_step()) ? 4 : 1);
  state_.notice = tr("The goal only needs more time, so time is running");
}

void Guide::arrive() {
  LessonRun& run = *lesson();
  if (run.movement->same_step) run.to_end = kComesToRest;
  run.movement.reset();
  looked_at_ = lesson::moment_of(session_);
}

// Updates the window after the lesson has moved the run. `done` is the result of that move.
// `own_run` is true if the learner had no part in the run.
void Guide::after(const Status& done, bool own_run) {
  LessonRun& run = *lesson();
  run.error = done ? "" : done.error().message;
  run.own_run = own_run;
  run.movement.reset();
  playback_.stand();
  missing_ = {};
  state_.playing = false;
  state_.notice.clear();
  state_.console.error.clear();
  // The lesson's own commands do not count as unsaved changes.
  if (clean_) files_.forgive();
  step_clean_ = clean_;
  playback_.arrive();
  const lesson::Walkthrough& walk = run.walk();
  if (run.shown_step != walk.step()) {
    run.to_top = true;
    run.hint_shown = false;
    run.lines_shown = false;
  } else if (walk.shown_parts() > run.shown_parts || run.shown_asked != walk.asked() || !done) {
    run.to_end = kComesToRest;
    run.new_from = run.shown_parts > 0 ? run.shown_parts - 1 : 0;
  }
  run.shown_step = walk.step();
  run.shown_parts = walk.shown_parts();
  run.shown_asked = walk.asked();
  // In a small window the right pane may be hiding the lesson.
  if (shares_pane()) state_.pane_open = false;
  stop_at_goal();
  turn_to_focus();
  looked_at_ = lesson::moment_of(session_);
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

void Guide::follow() {
  looks_ahead_ = false;
  if (lesson() == nullptr || session_.seeking()) return;
  if (const auto time = std::chrono::steady_clock::now();
      time - polled_ > std::chrono::milliseconds(500)) {
    polled_ = time;
    (void)reload();
  }
  LessonRun& run = *lesson();
  if (run.presented) {
    clean_ = !files_.unsaved();
    return;
  }
  // In a small window the lesson replaces the right pane. A click on a node opens the pane again.
  if (std::exchange(run.fresh, false)) state_.pane_open = state_.pane_open && !shares_pane();
  run.moves = playback_.moves();
  if (run.movement) {
    run.away = false;
    if (run.moves) return;
    arrive();
  }
  const lesson::Moment now = lesson::moment_of(session_);
  lesson::Walkthrough& walk = run.walk();
  if (now != looked_at_ && run.error.empty()) {
    looked_at_ = now;
    if (lesson::is_task_done(walk, session_)) {
      // The learner's commands were the answer to the task, so they do not count as unsaved
      // changes.
      clean_ = step_clean_;
      // After a deed, the lesson plays its own run from the start of the task.
      const bool stays = waits_for_predicate(walk);
      const sim::Position from = stays ? now.at : walk.here().at;
      go_on(from, stays, [this](auto& way) { return way.look(session_); });
      if (run.movement) return;
    }
  }
  clean_ = !files_.unsaved();
  if (run.error.empty()) pass_missing_time();
  run.moves = playback_.moves();
  run.away = lesson::moment_of(session_) != walk.here() && run.error.empty() && !run.moves;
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
  const std::unique_ptr<LessonRun> before = playback_.close_lesson();
  const bool pane = state_.pane_open;
  files_.begin(std::move(opened.session));
  playback_.open_lesson(std::move(opened.run));
  LessonRun& run = *lesson();
  run.to_top = run.fresh = false;
  run.shown_step = before->walk().step();
  state_.pane_open = pane;
  after(run.walk().resume(session_, before->walk()), true);
  state_.notice = tr("Reloaded {1}", run.path());
  return ok();
}

// If the right pane hides the lesson, closes the pane and returns true. The caller then does
// nothing else, so the key press only uncovers the lesson.
bool Guide::comes_back() { return shares_pane() && std::exchange(state_.pane_open, false); }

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
  const sim::Position from = walk.here().at;
  if (walk.waits() == lesson::Waits::kStuck) return after(walk.start_over(session_), true);
  if (walk.waits() == lesson::Waits::kAnswer)
    return go_on(from, false, [this](auto& way) { return way.pass(session_); });
  if (walk.waits() == lesson::Waits::kGoal)
    return go_on(from, false, [this](auto& way) { return way.show(session_); });
  // Do not animate a step that the learner has already seen.
  if (walk.step() < walk.reached_step()) return after(walk.next(session_));
  if (!walk.at_last_step())
    return go_on(from, false, [this](auto& way) { return way.next(session_); });
  // Stay on the last step, so that an extra key press does not close the summary.
  state_.notice = lesson()->next_path().empty()
                      ? tr("This was the last step")
                      : tr("This was the last step. Click “Next lesson” to continue");
}

void Guide::back() {
  if (lesson() == nullptr || comes_back()) return;
  lesson::Walkthrough& walk = lesson()->walk();
  if (walk.step() > 0) return after(walk.back(session_));
  state_.notice = tr("This is the first step");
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
  if (lesson() != nullptr) after(lesson()->walk().return_to(session_));
}

void Guide::own_run() {
  if (lesson() != nullptr) after(lesson()->walk().start_over(session_), true);
}

void Guide::toggle_hint() {
  if (lesson() != nullptr) lesson()->hint_shown = !lesson()->hint_shown;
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
  files_.leave([this, read = lesson()->walk().lesson()]() -> Status {
    RAFT_TRY_ASSIGN(presenting::Inside inside, presenting::look_inside(read));
    files_.begin(std::move(inside.session));
    stop_.clear();
    state_.file.clear();
    state_.look_at = {lesson::plain(read.way_in->text), read.title};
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
  if (walk.asked() != nullptr) {
    const sim::Position from = walk.here().at;  // a copy, because answering moves the position
    return go_on(from, false, [this, choice](auto& way) { return way.answer(session_, choice); });
  }
  walk.answer_again(choice);
}

void Guide::go_to_step(std::size_t step) {
  if (lesson() != nullptr) after(lesson()->walk().go_to(session_, step));
}

}  // namespace ui
