#include "app/front_ends/window/state/playback.h"

#include <algorithm>
#include <chrono>
#include <cmath>

#include <limits>
#include <utility>
#include "app/checking/drawn/occurrence.h"
#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/timer_words.h"
#include "app/explaining/explain/trace.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/presenting/play.h"
#include "app/simulation/decisions/follow.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/scenario/impossible.h"
#include "app/simulation/session/bookmark_name.h"
#include "app/support/words/error.h"
#include "app/support/words/server_names.h"

namespace ui {
using words::tr;

// So long does play_tick() take.
constexpr double kTickSeconds = 1;

std::function<bool()> frame_share() {
  constexpr std::chrono::milliseconds kSlice{8};
  return [end = std::chrono::steady_clock::now() + kSlice] {
    return std::chrono::steady_clock::now() < end;
  };
}

Playback::Playback(session::Session& session, UiState& state)
    : session_(session), state_(state), own_run_(session) {
  state_.impossible_start = drawn::warning_about_start(session_.cluster().config());
}

void Playback::begin() {
  ++runs_;
  ++openings_;
  script_ = {};
  trace_.reset();
  end_comparison();
  close_lesson();
  close_puzzle();
  state_.shown.leave_run();
  readings_ = {};
  state_.headliner = {};
  stand();
  state_.stepped.reset();
  state_.impossible_start = drawn::warning_about_start(session_.cluster().config());
  readings_.pace = {};
}

void Playback::begin_rerun() {
  ++runs_;
  end_comparison();
  stand();
  own_run_.finder = nullptr;  // its hits are those of the old run
  readings_ = {};
  arrive();
  state_.headliner = {};
  state_.impossible_start = drawn::warning_about_start(session_.cluster().config());
  state_.history_check.reset();
  // The new text may have fewer nodes.
  if (session_.view().node(state_.selected_node()) == nullptr) state_.selected = {};
  state_.signals.rerun.send();
}

void Playback::open_lesson(std::unique_ptr<LessonRun> lesson) {
  state_.shown.open(Show::kLesson);
  if (lesson->is_on_trial()) state_.shown.open(Show::kTrial);
  own_run_.lesson = std::move(lesson);
}

void Playback::open_puzzle(std::unique_ptr<PuzzleRun> puzzle) {
  state_.shown.open(Show::kPuzzle);
  own_run_.puzzle = std::move(puzzle);
}

std::unique_ptr<LessonRun> Playback::close_lesson() {
  state_.shown.close(Show::kLesson);
  state_.shown.close(Show::kTrial);
  state_.shown.close(Show::kAllTools);
  return std::move(own_run_.lesson);
}

void Playback::close_puzzle() {
  if (own_run_.puzzle != nullptr) state_.inbox = false;
  state_.shown.close(Show::kPuzzle);
  state_.shown.close(Show::kAllTools);
  own_run_.puzzle.reset();
}

void Playback::stand() {
  walk_.reset();
  if (std::exchange(tick_end_, std::nullopt)) state_.playing = false;
  movement_.reset();
}

void Playback::halt() {
  stand();
  state_.playing = false;
  state_.notice.clear();
}

void Playback::begin(std::unique_ptr<explain::Trace> trace) {
  session_.cancel_seek();
  begin();
  trace_ = traced_run(std::move(trace));
}

void Playback::begin(Belongings belongings) {
  begin();
  trace_ = std::move(belongings.trace);
  script_ = std::move(belongings.script);
}

void Playback::walk(double seconds) {
  const sim::Position now = run().view().position;
  const Walk walk = *walk_;
  const auto due = static_cast<std::uint64_t>(std::max(1.0, walk.speed * std::min(seconds, 0.25)));
  if (now.at.millis + due < walk.to.at.millis) {
    run().pass(due);
    return;
  }
  walk_.reset();
  if (session::is_before(now, walk.to)) go_to(session::AtPosition{walk.to});
}

void Playback::move(explain::Pace pace) {
  stand();
  movement_.emplace(std::move(pace));
  state_.playing = true;
  state_.slowed = false;
}

void Playback::move_on(double seconds) {
  // Limit the step, so that a slow frame does not skip part of the movement.
  constexpr double kLongestFrame = 0.15;
  const double passed = std::min(seconds, kLongestFrame);
  if (!state_.playing) return;
  if (state_.reduced_motion) return finish_moving();
  move_by(passed);
}

void Playback::move_by(double seconds) {
  Changes& changes = readings_.changes;
  if (movement_->pass(session_, seconds, [&] { changes.remember(session_.view()); }))
    changes.note();
  if (!movement_->over()) return;
  stand();
  state_.playing = false;
}

void Playback::finish_moving() {
  if (movement_) move_by(std::numeric_limits<double>::infinity());
}

void Playback::make_way() {
  if (tick_end_) play_tick_on(kTickSeconds);
  if (!movement_) return;
  if (session_.in_past()) return finish_moving();
  stand();
  state_.playing = false;
}

void Playback::pass(double seconds) {
  state_.skipping = false;
  if (movement_) return move_on(seconds);
  if (!state_.playing) tick_end_.reset();
  if (tick_end_) return play_tick_on(std::min(seconds, 0.25));
  if (walk_ && !session_.seeking()) return walk(seconds);
  if (!state_.playing) {
    readings_.pace = {};
    if (readings_.skip.is_on()) readings_.skip = {};
    state_.slowed = false;
    return;
  }
  const double chosen = kTicksPerSecond * kSpeeds[static_cast<std::size_t>(state_.speed)].factor;
  using enum presenting::PlayStyle;
  // A user who has slowed time down wants to watch the timers. A class must never wait for one.
  auto style = state_.skips_idle && state_.speed >= kFirstSpeed ? kSkipping : kPaced;
  if (has_audience(state_)) style = kForClass;
  const auto more = frame_share();
  presenting::play_frame(session_, readings_.pace, readings_.skip,
                         {plays_freely() ? style : kEven, std::min(seconds, 0.25), chosen},
                         [&](sim::Duration by) { return advance(by) && more(); });
  state_.skipping = readings_.skip.is_on() && state_.playing;
}

bool Playback::hides_mistakes() const {
  return (own_run_.lesson != nullptr && own_run_.lesson->hides_mistakes()) ||
         (own_run_.puzzle != nullptr && own_run_.puzzle->hides_mistakes());
}

bool Playback::plays_freely() const {
  const LessonRun* lesson = own_run_.lesson.get();
  return !trace_ && own_run_.puzzle == nullptr &&
         (lesson == nullptr || lesson->presented || lesson->finished());
}

bool Playback::advance(sim::Duration by) {
  readings_.changes.unmark();
  const Run::Passed passed = run().pass(by.millis);
  state_.slowed = passed.slowed;
  if (!passed.stopped) return !passed.slowed;
  state_.playing = false;
  readings_.pace = {};
  if (!passed.why.empty()) state_.notice = passed.why;
  ask_for_program();
  return false;
}

// If only the user's program can continue the recording, asks the user to start the program.
void Playback::ask_for_program() {
  if (ends_here(run().session())) state_.needs_program = true;
}

void Playback::follow() {
  go_on_seeking();
  go_on_comparing();
}

bool Playback::busy() const { return walk_ || session_.seeking() || (compare_ && !compare_there_); }

const presenting::Stage& Playback::stage() {
  notice_jump();
  run().show_on(readings_.stage);
  return readings_.stage;
}

void Playback::lay_tape() {
  const sim::Position here = run().view().position;
  const sim::Instant now = here.at;
  Run::Futures futures = run().futures();
  explain::TapeBuilder& tape = readings_.tape;
  if (movement_) {
    // During a movement, hide the milestones that have not been reached yet.
    std::vector<session::Milestone> so_far = run().milestones();
    std::erase_if(so_far, [&](const auto& one) { return session::is_before(here, one.at); });
    futures.tip = now;
    tape.update(so_far, now, now, std::nullopt);
  } else {
    tape.update(run().milestones(), now, futures.tip, futures.known);
  }
  tape.input.awaited.reset();
  tape.input.numbers = {};
  // A class may be asked what comes next.
  if (plays_freely() && !session_.in_past() && !has_audience(state_) && !run().covers().any()) {
    // The short waits of a healthy cluster would only flicker.
    const analysis::AwaitedTimer& timer = readings_.skip.timer(session_);
    const bool is_long = state_.skipping || timer.by > now + sim::Duration{1500};
    const words::Phrase label =
        is_long ? explain::timer_words(session_.view(), timer) : words::Phrase();
    if (!label.empty()) tape.input.awaited = {timer.by, label.text()};
  }
  tape.input.captions.clear();
  // A lesson's captions could tell what is still to come.
  if (run().session() != nullptr && own_run_.lesson == nullptr) {
    for (session::Mark& mark : movement_ ? session_.marks() : session_.all_marks()) {
      if (mark.kind == session::MarkKind::kNote)
        tape.input.captions.push_back(
            {mark.at.at, scene::TapeMark::kCaption, {}, std::move(mark.text)});
    }
  }
  tape.input.name = futures.kept.empty() ? "" : std::move(futures.branch);
  // A new run needs room to grow, but an opened one can fill the tape.
  constexpr sim::Duration kOpenedSpan = sim::ticks(8);
  if (!state_.opened.empty() && run().session() != nullptr) tape.input.least_span = kOpenedSpan;
  tape.input.kept = std::move(futures.kept);
  tape.input.differs.reset();
  tape.input.compared.reset();
  if (comparison() == nullptr) {
    if (const check::Difference* first = first_difference_of(run().session()))
      tape.input.differs = first->at.at;
    return;
  }
  if (compare_->first()) tape.input.differs = compare_->first()->at.at;
  for (std::size_t i = 0; i < tape.input.kept.size(); ++i) {
    if (tape.input.kept[i].number == compare_->other()) tape.input.compared = i;
  }
}

decisions::Reader Playback::decisions() {
  return trace_ ? trace_->trace()->decisions() : session_.decisions();
}

std::uint64_t Playback::event() {
  return trace_ ? trace_->trace()->position() : session_.position().events;
}

void Playback::one_event() {
  step_until([] { return true; });
}

bool Playback::step_until(const std::function<bool()>& arrived) {
  if (tick_end_) play_tick_on(kTickSeconds);
  halt();
  readings_.changes.remember(run().view());
  do {
    if (const Status done = run().step(); !done) {
      state_.notice = words::text_of(done.error());
      ask_for_program();
      return false;
    }
  } while (!arrived());
  readings_.changes.note();
  state_.stepped = run().view().position;
  return true;
}

void Playback::one_tick() {
  halt();
  readings_.changes.remember(run().view());
  run().tick();
  readings_.changes.note();
  ask_for_program();
}

void Playback::play_tick() {
  if (tick_end_) play_tick_on(kTickSeconds);
  if (state_.reduced_motion || own_run_.puzzle != nullptr) return one_tick();
  halt();
  readings_.changes.unmark();
  readings_.changes.remember(run().view());
  tick_end_ = run().view().position.at + sim::ticks(1);
  state_.playing = true;
}

// Unlike playing, this passes the stops.
void Playback::play_tick_on(double seconds) {
  const sim::Duration share{static_cast<std::uint64_t>(std::ceil(1000 * seconds / kTickSeconds))};
  const sim::Instant to = std::min(*tick_end_, run().view().position.at + share);
  if (trace_) {
    trace_->trace()->run_until(to);
  } else {
    session_.run_until(to);
  }
  // A trace or the recording of an own core may end sooner.
  if (to < *tick_end_ && run().view().position.at == to) return;
  stand();
  readings_.changes.note();
  ask_for_program();
}

void Playback::event_back() {
  if (event() > 0) return go_to(session::AtEvent{event() - 1});
  state_.notice = tr("This is the beginning");
}

void Playback::tick_back() {
  const std::uint64_t millis = run().view().position.at.millis;
  if (millis > 0) return go_to(session::AtTick{{(millis - 1) / 1000 * 1000}});
  state_.notice = tr("This is the beginning");
}

void Playback::go_to_decision(bool ahead) {
  constexpr std::uint64_t kMostTicks = 100;
  const auto nearest = [&](std::uint64_t event) -> std::optional<decisions::Decision> {
    decisions::Reader reader = decisions();
    const decisions::Decision* found =
        ahead ? decisions::next_decision(reader, event, decisions::Rank::kTurn)
              : decisions::previous_decision(reader, event, decisions::Rank::kTurn);
    return found != nullptr ? std::optional(*found) : std::nullopt;
  };
  halt();
  std::optional<decisions::Decision> found = nearest(event());
  if (found) {
    go_to(session::AtEvent{found->id.event});
    while (session_.seeking()) go_on_seeking();  // its end would clear the notice
  } else if (!ahead || trace_) {
    state_.notice = tr(ahead ? "No later decision" : "No earlier decision");
    return;
  } else {
    run_to_event(0);
    const sim::Instant end = session_.position().at + sim::ticks(kMostTicks);
    while (!found && session_.position().at < end) {
      if (!session_.step_event()) return one_event();  // which says why there is none
      found = nearest(session_.position().events - 1);
    }
    arrive();
  }
  const words::ServerNumbers numbers(run().first_server());
  state_.notice = found ? tr("{1}.", decisions::clause_of(*found).capitalised().text())
                        : tr("{1} ticks have passed without a decision", kMostTicks);
}

void Playback::go_to(const session::Target& target) {
  halt();
  if (const Status begun = run().go_to(target); !begun) return show_error(state_, begun);
  if (!trace_) return go_on_seeking();
  // A trace is there at once. Its facts keep their ids, so the selection stays.
  const scene::Target selected = state_.selected;
  arrive();
  state_.selected = selected;
}

void Playback::run_to_event(std::uint64_t event) {
  halt();
  if (session_.in_past()) show_error(state_, session_.seek(session::AtEnd{}));
  while (session_.position().events < event && session_.step_event()) {
  }
  arrive();
}

void Playback::go_to_next(session::Landmark kind, const char* none) {
  if (const auto target = run().landmark(kind, true)) return go_to(*target);
  state_.notice = tr(none);
}

void Playback::walk_to_next(session::Landmark kind, const char* none) {
  constexpr double kSeconds = 2;
  constexpr std::uint64_t kSeen = 6000;  // thousandths of a tick
  const auto target = run().landmark(kind, true);
  const auto* to = target ? std::get_if<session::AtPosition>(&*target) : nullptr;
  if (to == nullptr || state_.reduced_motion) return go_to_next(kind, none);
  const std::uint64_t now = run().view().position.at.millis, then = to->at.at.millis;
  if (then > now + kSeen) go_to(session::AtTick{{then - kSeen}});
  state_.playing = false;
  state_.notice.clear();
  walk_ = Walk{to->at, static_cast<double>(std::min(kSeen, then - std::min(now, then))) / kSeconds};
}

void Playback::go_to_previous(session::Landmark kind, const char* none) {
  if (const auto target = run().landmark(kind, false)) return go_to(*target);
  state_.notice = tr(none);
}

bool Playback::cancel_seek() {
  if (walk_) {
    walk_.reset();
    session_.cancel_seek();
    return true;
  }
  if (!session_.seeking()) return false;
  session_.cancel_seek();
  state_.notice.clear();
  return true;
}

void Playback::go_on_seeking() {
  if (!session_.seeking()) return;
  const auto arrived = session_.continue_seek(frame_share());
  if (!arrived) {
    state_.notice = arrived.error().message;
  } else if (*arrived) {
    state_.notice.clear();
    arrive();
  } else {
    state_.notice = tr("Jumping: {1} %. Press Esc to cancel", session_.seek_permille() / 10);
  }
}

void Playback::forget_past() {
  readings_.events = {};
  readings_.tape = {};
  readings_.sequence = {};
  readings_.figures = {};
  readings_.stage.arrive();
  readings_.printed = {};
  readings_.skip = {};
  state_.told = {};
}

void Playback::notice_jump() {
  const session::Branch& branch = session_.branch(session_.active_branch());
  Drawn now{branch.name, branch.fork ? branch.fork->at : sim::Position{}, session_.position()};
  if (now.branch != drawn_.branch || now.fork != drawn_.fork ||
      session::is_before(now.at, drawn_.at))
    forget_past();
  drawn_ = std::move(now);
}

void Playback::arrive() {
  forget_past();
  readings_.changes.forget();
  for (presenting::Motion& motion : readings_.motion) motion.glide.jump();
  readings_.pace = {};
  state_.signals.jump.send();
  state_.stepped.reset();
  // A selected node still exists after a jump, but a message or a fact may not.
  if (state_.selected.kind != scene::Target::Kind::kNode) state_.selected = {};
  state_.hovered = {};
}

void Playback::bookmark() {
  const sim::Instant now = session_.position().at;
  session_.bookmark(session::bookmark_name(now));
  readings_.tape = {};
  state_.notice = tr("bookmark at tick {1}", sim::short_text({now.millis}));
}

Status Playback::change_mark(const session::Mark& mark, const std::optional<std::string>& text,
                             std::optional<sim::Instant> to) {
  std::optional<session::Mark> changed;
  if (text) changed = {mark.kind, mark.at, *text};
  if (changed && to) {
    halt();
    RAFT_TRY(session_.seek(session::AtTick{*to}));
    arrive();
    changed->at = session_.position();
  }
  const bool unnamed = changed && (changed->text.empty() || (to && !session::is_named(mark)));
  if (unnamed && mark.kind == session::MarkKind::kBookmark)
    changed->text = session::bookmark_name(changed->at.at);
  readings_.tape = {};
  return session_.change_mark(mark, changed);
}

Status Playback::stop_when(const std::string& predicate) {
  RAFT_TRY_ASSIGN(scenario::Predicate wanted, scenario::parse_goal(predicate));
  session_.breakpoints().push_back(std::move(wanted));
  tick_end_.reset();
  // In Step the user goes from stop to stop.
  state_.playing = !state_.shown.has(Show::kStep);
  state_.notice.clear();
  return ok();
}

void Playback::undo() {
  halt();
  const auto commands = session_.commands();
  const std::string last = commands.empty() ? "" : commands.back().line;
  const sim::Position before = session_.position();
  const Status done = session_.undo();
  arrive();
  if (!done) return show_error(state_, done);
  // Undoing a command moves the run. Undoing a bookmark or a caption does not.
  state_.notice =
      session_.position() == before
          ? tr("undone: the last bookmark or caption [{1}: back]", shortcut_name("Ctrl+Y"))
          : tr("undone: {1}; a new branch continues without it [{2}: back]", last,
               shortcut_name("Ctrl+Y"));
}

void Playback::redo() {
  halt();
  show_error(state_, session_.redo());
  arrive();
}

void Playback::open_branch(std::size_t number) {
  halt();
  if (const Status begun = session_.begin_open_branch(number); !begun)
    return show_error(state_, begun);
  go_on_seeking();
}

void Playback::open_next_branch() {
  open_branch((session_.active_branch() + 1) % session_.branches());
}

explain::Comparison* Playback::comparison() {
  // Something else may have opened in its place.
  if (!state_.shown.has(Show::kComparison)) compare_.reset();
  return compare_.get();
}

void Playback::end_comparison() {
  state_.shown.close(Show::kComparison);
  compare_.reset();
}

void Playback::compare_with(std::size_t number) {
  if (!may_show(state_, Show::kComparison)) return;
  halt();
  auto begun = explain::Comparison::begin(session_, number);
  if (!begun) {
    end_comparison();
    state_.notice = begun.error().message;
    return;
  }
  compare_ = std::make_unique<explain::Comparison>(*std::move(begun));
  compare_there_ = false;
  state_.shown.open(Show::kComparison);
}

void Playback::compare_with_next() {
  std::size_t other = comparison() != nullptr ? compare_->other() + 1 : 0;
  if (other == session_.active_branch()) ++other;
  if (other < session_.branches()) return compare_with(other);
  end_comparison();
}

void Playback::go_on_comparing() {
  if (comparison() == nullptr) return;
  const auto there = compare_->go_on(session_.position().at, frame_share());
  if (!there) {
    state_.notice = there.error().message;
    end_comparison();
    return;
  }
  compare_there_ = *there;
}

void Playback::go_to_first_difference() {
  if (compare_ && compare_->first()) return go_to(session::AtPosition{compare_->first()->at});
  state_.notice = tr("No difference found yet");
}

}  // namespace ui
