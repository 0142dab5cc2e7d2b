#include "app/front_ends/window/features/step/stepping.h"

#include <algorithm>
#include <chrono>
#include <string_view>
#include <utility>

#include "app/explaining/explain/trace.h"
#include "app/explaining/step/findings.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/shown_tick.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/for_desk/earlier_rows.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/session/own_program.h"

namespace ui {

using words::tr;

namespace {

// A step looks this far for the next decision after the end of the run.
constexpr std::uint64_t kMostEventsAhead = 5000;
constexpr std::uint64_t kMostTicksAhead = 100;

// Returns where the run of the text has failed, or null.
const script::Verdict* failing_verdict(const Scripting& scripting) {
  const script::Outcome* const outcome = scripting.outcome();
  if (outcome == nullptr || !outcome->run.verdict || !outcome->run.verdict->failed) return nullptr;
  return &*outcome->run.verdict;
}

// Returns the line at which the run of the text has stopped, or 0.
std::size_t failed_line(const Scripting& scripting) {
  if (failing_verdict(scripting) == nullptr) return 0;
  const std::vector<script::Line>& lines = scripting.outcome()->run.lines;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].state == script::LineState::kFailed) return scripting.line_now(i + 1);
  }
  return 0;
}

// True at the end of the last line that runs, and after it.
bool has_scenario_ended(const Scripting& scripting, const sim::Position& here) {
  const script::Outcome* const outcome = scripting.outcome();
  return scripting.is_scenario() && outcome != nullptr && outcome->run.verdict &&
         !session::is_before(here, outcome->run.verdict->end);
}

}  // namespace

Stepping::Stepping(session::Session& session, UiState& state, Playback& playback)
    : session_(session),
      state_(state),
      playback_(playback),
      following_(playback),
      tick_(std::make_shared<ShownTick>()) {}

bool Stepping::is_shown() const { return state_.shown.has(Show::kStep); }

bool Stepping::is_traced() const { return playback_.run().trace() != nullptr; }

Stepping::Basis Stepping::basis() const {
  return {run_, session_.work(), playback_.event(), step::active_branch(session_)};
}

void Stepping::follow() {
  if (std::exchange(run_, playback_.runs()) != run_) {
    accountant_ = {};
    *tick_ = {};
    hits_ = {};
    jump_.reset();
    finder_ = {};
    trace_names_lines_ = false;
  }
  // "Look inside" brings the stop of its lesson.
  if (!state_.own<StepState>().chose_stops && state_.look_at.lesson.empty()) choose_first_stops();
  playback_.own_run().stops = is_shown() ? state_.own<StepState>().stops : step::Stops{};
  for (const Scripting::Stop& stop : scripting_->stops()) {
    if (is_shown() && stop.at) playback_.own_run().stops.lines.push_back({stop.line, *stop.at});
  }
  if (const script::Verdict* failure = failing_verdict(*scripting_); failure && is_shown())
    playback_.own_run().stops.lines.push_back({0, failure->end});
  playback_.own_run().finder = is_shown() && !is_traced() ? &hits_ : nullptr;
  if (!is_shown()) jump_.reset();
  if (is_shown() && is_traced()) hits_.follow(*playback_.run().trace(), frame_share());
  if (is_shown() && !is_traced()) hits_.follow(session_, session_.breakpoints(), frame_share());
  halt_trace_at_stop();
  if (is_shown()) finish_going_to_stop();
  if (arrival_ && !session_.seeking()) {
    if (arrival_->at == playback_.run().view().position) state_.notice = arrival_->notice;
    arrival_.reset();
  }
  if (std::exchange(tab_, state_.own<StepState>().tab) != tab_) stepped_by_.reset();
  if (is_shown()) following_.update();
  follow_tick();
  // The account's copy of the cluster then only has to play forwards.
  follow_rows_before();
  follow_account();
  follow_source();
}

const step::Stops& Stepping::stops() const { return playback_.own_run().stops; }

words::Phrase Stepping::words_of(const step::LineStop& stop) const {
  if (stop.line != 0) return words::phrase("before line {1}", stop.line);
  const script::Verdict* const verdict = failing_verdict(*scripting_);
  const std::size_t line =
      verdict != nullptr && verdict->line != 0 ? scripting_->line_now(verdict->line) : 0;
  // The user may just have deleted the line that fails.
  return line != 0 ? words::phrase("line {1} fails", line) : words::phrase("a line fails");
}

StepTab Stepping::subject() const { return stepped_by_.value_or(state_.own<StepState>().tab); }

bool Stepping::needs_tick() const {
  return is_shown() &&
         (state_.own<StepState>().tab == StepTab::kTick || subject() == StepTab::kTick);
}

// Only a failure turns the pane to another tab, and not away from one that stands for a pane which
// a small window lacks.
void Stepping::note_step(StepTab by) {
  StepState& step = state_.own<StepState>();
  step.event_of_tick.reset();
  if (by == StepTab::kResult && (step.tab <= StepTab::kNode || step.tab == StepTab::kStops))
    step.tab = by;
  tab_ = step.tab;
  stepped_by_ = by;
  line_step_ = {};
}

void Stepping::follow_tick() {
  if (!needs_tick()) return;
  if (state_.playing) return tick_->drop(tr("Press Space to stop time, and see the latest tick."));
  tick_->follow(playback_.run(), state_.own<StepState>().event_of_tick,
                {[this](std::uint64_t event) { return line_of_event(event); }});
}

void Stepping::follow_rows_before() {
  Run& run = playback_.run();
  const std::uint64_t event = playback_.event();
  if (!is_shown() || state_.playing || event == 0) {
    rows_before_.reset();
    rows_basis_.reset();
    return;
  }
  std::uint64_t since = tick_on_stage() != nullptr ? tick()->from.events : event - 1;
  if (stepped_by_ && stepped_by_ != StepTab::kEvent && line_step_.second == run.view().position)
    since = line_step_.first;
  const std::pair now(basis(), since);
  if (std::exchange(rows_basis_, now) == now) return;
  rows_before_.reset();
  const auto keep = [this](const sim::ClusterView& view) {
    rows_before_ = std::make_shared<const presenting::EarlierRows>(view);
  };
  if (explain::Trace* const trace = run.trace()) {
    const sim::Position here{trace->now(), event};
    trace->seek(static_cast<std::size_t>(since));
    keep(trace->view());
    (void)trace->go_to(session::AtPosition{here});  // it has just been there
  } else if (step::Rerun& copy = accountant_.copy(); copy.go_to(session_, since)) {
    keep(copy.cluster().view());
  }
}

const step::TickAccount* Stepping::tick() const {
  return needs_tick() ? tick_->account() : nullptr;
}

const std::string& Stepping::why_no_tick() const { return tick_->why_none(); }

const step::TickAccount* Stepping::tick_on_stage() const {
  return subject() == StepTab::kTick && tick() != nullptr &&
                 tick()->to == playback_.run().view().position
             ? tick()
             : nullptr;
}

std::size_t Stepping::line_of_event(std::uint64_t event) const {
  const script::Outcome* const outcome = scripting_->outcome();
  if (outcome == nullptr || is_traced() || session_.command_at(event) == nullptr) return 0;
  const std::size_t number = script::line_of_event(outcome->run.lines, event);
  if (number == 0) return 0;
  const std::optional<sim::Position>& end = outcome->run.lines[number - 1].to;
  return end && end->events >= event ? scripting_->line_now(number) : 0;
}

// A trace knows all its hits, so it may play past one and come back within the frame.
void Stepping::halt_trace_at_stop() {
  const std::optional<std::size_t> from = std::exchange(played_to_, std::nullopt);
  if (!is_shown() || !is_traced()) return;
  const auto hit =
      from && state_.playing ? hits_.next(state_.own<StepState>().stops, *from) : std::nullopt;
  const auto line = std::find_if(stops().lines.begin(), stops().lines.end(), [&](const auto& one) {
    return from && state_.playing && *from < one.at.events && one.at.events <= traced_line();
  });
  if (line != stops().lines.end() && (!hit || line->at.events < hit->at.events)) {
    playback_.go_to(session::AtPosition{line->at});
    state_.notice = tr("stopped: {1}", tr("before line {1}", line->line));
  } else if (hit && hit->at.events <= traced_line()) {
    playback_.go_to(session::AtEvent{hit->at.events});
    state_.notice = tr("stopped: {1}", hits_.words(*hit));
  }
  played_to_ = traced_line();
}

// A student looks for a mistake. The built-in core has none, so it also stops where logs are
// repaired.
void Stepping::choose_first_stops() {
  auto& kinds = state_.own<StepState>().stops.kinds;
  kinds.reset();
  for (std::size_t i = 0; i < step::kStopKinds; ++i) {
    const std::string_view name = step::stop_kinds()[i].name;
    kinds[i] = !is_foreign() && (name == "append-refused" || name == "entries-removed" ||
                                 name == "compaction" || name == "snapshot-sent");
  }
  kinds[step::kViolationStop] = kinds[step::kDifferenceStop] = true;
}

bool Stepping::is_foreign() const {
  return is_traced() || session::program_of(session_) != nullptr;
}

bool Stepping::shows_source() const { return is_traced() ? trace_names_lines_ : is_foreign(); }

std::size_t Stepping::traced_line() const { return playback_.run().trace()->position(); }

const step::NodeAccount* Stepping::shown_part() const {
  if (!account_ || account_->nodes.empty()) return nullptr;
  for (const step::NodeAccount& part : account_->nodes) {
    if (part.node == state_.selected_node()) return &part;
  }
  return &account_->nodes.front();
}

void Stepping::follow_source() {
  // A frame waits this long for the program. After that, the pane says that it is at work.
  constexpr std::chrono::milliseconds kPatience{60};
  constexpr std::size_t kRows = 16;  // of a listing; the other lines are folded
  finder_.wait_at_most(kPatience);
  looks_ahead_ = is_shown() && !is_traced() && !state_.playing && finder_.look_ahead(session_);
  if (!is_shown() || !is_foreign() || !account_ || state_.playing) {
    own_lines_.reset();
    source_basis_.reset();
    return;
  }
  StepState& step = state_.own<StepState>();
  const step::NodeAccount* const part = shown_part();
  SourceBasis now{basis(), part == nullptr ? raft::kNoNode : part->node, step.folder,
                  !lacks_program(&session_)};
  if (!is_traced()) now.blame = step::blame_of_latest(session_, hits_.differences());
  if (check_fails_here_ && now.blame == step::Blame::kNone) now.blame = step::Blame::kDecision;
  if (source_basis_ == now && !own_lines_->pending) return;
  step.unfolded.clear();
  own_lines_ = is_traced() ? playback_.run().trace()->latest_source(now.folder, kRows)
                           : finder_.latest(session_, now.node, now.folder, kRows, now.blame);
  trace_names_lines_ = trace_names_lines_ || own_lines_->lack != step::NoLines::kNone;
  source_basis_ = std::move(now);
}

bool Stepping::busy() const {
  return is_shown() && (!hits_.done() || looks_ahead_ || (own_lines_ && own_lines_->pending));
}

void Stepping::follow_account() {
  Run& run = playback_.run();
  const sim::Position here = run.view().position;
  // Outside of Step, only a step onto an event without facts needs an account, for its sentence.
  const bool wanted =
      is_shown() || (!is_traced() && state_.stepped == here &&
                     (run.facts().empty() || run.facts().back().event != here.events));
  const bool hurries = state_.playing && (state_.speed > kFirstSpeed || state_.skipping);
  if (!wanted || hurries) {
    account_.reset();
    account_basis_.reset();
    if (wanted) why_no_account_ = tr("Time passes too fast to follow. Press Space to stop it.");
    return;
  }
  if (account_basis_ == basis()) return;
  account_basis_ = basis();
  Result<step::Account> account =
      is_traced() ? run.trace()->latest_account() : accountant_.latest(session_);
  account_.reset();
  if (account) {
    account_ = *std::move(account);
  } else if (account.error().code == Code::kNotFound) {
    why_no_account_ = tr("Nothing has happened yet. Press Right for the first decision.");
  } else {
    why_no_account_ = account.error().message;
  }
}

std::optional<scene::Told> Stepping::told() const {
  if (!account_ || (is_traced() && !is_shown())) return std::nullopt;
  // The run has plainer words for what a client does.
  if (account_->nodes.empty() && playback_.run().told().event == account_->at.events)
    return std::nullopt;
  // The reason may name a value that a lesson hides.
  const bool hides = playback_.run().covers().any();
  return scene::Told{account_->at.events, account_->what, hides ? words::Phrase() : account_->why};
}

void Stepping::mark_tape(scene::TapeInput& tape) const {
  // The marks of a longer run have no room for words.
  constexpr std::size_t kMostNumbered = 200;
  const bool numbers = is_shown() && tape.events.size() <= kMostNumbered;
  for (scene::TapeEvent& event : tape.events) {
    const bool is_fault = event.mark < scene::TapeMark::kWrite;
    event.line = numbers && is_fault ? line_of_event(event.event) : 0;
  }
  tape.tick_end = tick() != nullptr ? std::optional(tick()->to.at) : std::nullopt;
  tape.stops.clear();
  if (!is_shown()) return;
  for (const step::Hit& hit : hits_.spread(state_.own<StepState>().stops))
    tape.stops.push_back({hit.at.at, scene::TapeMark::kStop, {}, hits_.words(hit)});
  // The numbers of an open question come first.
  if (following_.thread() && tape.numbers.moments.empty()) {
    tape.numbers = {decisions::name_of(*following_.thread()).text(), {}, following_.reached()};
    for (const decisions::Way::Step& step : following_.way().steps)
      tape.numbers.moments.push_back(step.at.at);
  }
  const auto add = [&all = tape.stops](scene::TapeEvent mark) {
    const auto is_no_later = [&mark](const scene::TapeEvent& one) { return one.at <= mark.at; };
    const auto place = std::partition_point(all.begin(), all.end(), is_no_later);
    all.insert(place, std::move(mark));
  };
  for (const step::LineStop& stop : stops().lines) {
    if (stop.line == 0) continue;
    const bool is_named = std::any_of(tape.events.begin(), tape.events.end(),
                                      [&](const auto& one) { return one.line == stop.line; });
    add({stop.at.at, scene::TapeMark::kStop, {}, is_named ? "" : tr("line {1}", stop.line)});
  }
  if (const script::Verdict* verdict = failing_verdict(*scripting_);
      verdict && !verdict->violation) {
    const std::size_t line = scripting_->line_now(verdict->line);
    add({verdict->end.at,
         scene::TapeMark::kFailure,
         {},
         line == 0 ? "" : tr("line {1} fails", line)});
  }
}

// A few events are played and not jumped over, because a jump drops all that the panels have read.
void Stepping::go_to_event(std::uint64_t event) {
  note_step(StepTab::kEvent);
  if (is_traced() || event <= playback_.event() || event > playback_.event() + kMostEventsAhead)
    return playback_.go_to(session::AtEvent{event});
  playback_.step_until([&] { return playback_.event() >= event; });
}

void Stepping::go_ahead(
    const std::function<std::optional<std::uint64_t>(std::uint64_t)>& goal_after) {
  const sim::Position from = session_.position();
  std::optional<std::uint64_t> goal = goal_after(playback_.event());
  if (goal) return go_to_event(*goal);
  const std::string none = tr("No further step comes in the next {1} ticks", kMostTicksAhead);
  const sim::Duration span = sim::ticks(kMostTicksAhead);
  // Running on in vain would only squeeze the tape.
  if (is_traced() ||
      (session_.holds({scenario::Converged{}}) && hits_.stays_quiet(session_, span))) {
    state_.playing = false;
    state_.notice = is_traced() ? tr("No later decision") : none;
    return;
  }
  const sim::Position end = session_.tip();
  if (session_.in_past()) playback_.run_to_event(0);
  const bool has_run = playback_.step_until([&] {
    goal = goal_after(playback_.event() - 1);
    return goal || session_.position().at > end.at + span ||
           playback_.event() > end.events + kMostEventsAhead;
  });
  if (goal) return;
  const std::string why = has_run ? none : state_.notice;
  if (session_.position() != from) playback_.go_to(session::AtPosition{from});
  arrival_ = {from, why};
}

void Stepping::go_to_decision(raft::NodeId node) {
  go_ahead([&](std::uint64_t event) -> std::optional<std::uint64_t> {
    decisions::Reader reader = playback_.decisions();
    const auto fits = [&](const decisions::Decision& one) {
      return (node == raft::kNoNode || one.who.node == node) && !only_repeats(reader, one);
    };
    const decisions::Decision* next =
        reader.first(decisions::after_event(event), decisions::after_event(reader.end()),
                     {.rank = decisions::Rank::kRoutine}, fits);
    return next != nullptr ? std::optional(next->id.event) : std::nullopt;
  });
}

void Stepping::go_along_way(bool ahead) {
  const auto nearest = [&](std::uint64_t event) {
    following_.update();
    std::optional<std::uint64_t> found;
    for (const decisions::Way::Step& step : following_.way().steps) {
      if (ahead ? !found && step.at.events > event : step.at.events < event) found = step.at.events;
    }
    return found;
  };
  if (const auto event = nearest(playback_.event())) return go_to_event(*event);
  if (ahead && !following_.way().has_ended) return go_ahead(nearest);
  const std::string name = decisions::name_of(*following_.thread()).text();
  state_.playing = false;
  state_.notice = ahead ? tr("No later step of {1}. Esc stops following", name)
                        : tr("No earlier step of {1}. Esc stops following", name);
}

void Stepping::go_by_decision(bool ahead) {
  note_step(StepTab::kEvent);
  if (!following_.way().steps.empty()) return go_along_way(ahead);
  if (ahead) return go_to_decision(raft::kNoNode);
  decisions::Reader reader = playback_.decisions();
  const decisions::Decision* previous = reader.latest(
      {playback_.event(), 0}, {.rank = decisions::Rank::kRoutine},
      [&reader](const decisions::Decision& one) { return !only_repeats(reader, one); });
  if (playback_.event() == 0) return playback_.event_back();
  go_to_event(previous != nullptr ? previous->id.event : 0);
}

void Stepping::go_by_event(bool ahead) {
  note_step(StepTab::kEvent);
  ahead ? playback_.one_event() : playback_.event_back();
}

void Stepping::go_by_tick(bool ahead) {
  note_step(StepTab::kTick);
  const sim::Position here = playback_.run().view().position;
  if (ahead) {
    tick_->step_from(here);
    return playback_.one_tick();
  }
  if (here == sim::Position{}) return playback_.tick_back();
  playback_.go_to(session::AtTick{step::start_of_tick(here.at)});
}

// A line that takes no time, such as `expect`, has no position of its own and is passed.
void Stepping::go_by_line(bool ahead) {
  const sim::Position here = playback_.run().view().position;
  const script::Outcome* const outcome = scripting_->outcome();
  sim::Position from, goal;
  bool found = !ahead && here != goal;
  for (std::size_t i = 0; outcome != nullptr && i < outcome->run.lines.size(); ++i) {
    const script::Line& line = outcome->run.lines[i];
    if (!line.from || !line.to || *line.to == goal) continue;
    if (ahead ? found || !session::is_before(here, *line.to) : !session::is_before(*line.to, here))
      continue;
    from = *line.from;
    goal = *line.to;
    found = true;
  }
  if (!found) {
    state_.playing = false;
    state_.notice = ahead ? tr("No later line has run") : tr("This is the beginning");
    return;
  }
  const script::Verdict* const failure = failing_verdict(*scripting_);
  StepTab tab = from.at == goal.at ? StepTab::kEvent : StepTab::kTick;
  if (failure != nullptr && failure->end == goal) tab = StepTab::kResult;
  note_step(tab);
  line_step_ = {from.events, goal};
  playback_.go_to(session::AtPosition{goal});
}

void Stepping::go_to_stop(bool ahead) {
  state_.playing = false;
  if (state_.own<StepState>().stops.kinds.none() && stops().lines.empty() &&
      (is_traced() || session_.breakpoints().empty())) {
    state_.notice = tr("Choose a stop first");
    state_.own<StepState>().stops_open = true;
    if (state_.tabbed) state_.own<StepState>().show(StepTab::kStops);
    return;
  }
  jump_ = {ahead, basis().event};
}

void Stepping::go_to_line_stop(const step::LineStop& stop, bool starts_again) {
  const std::size_t failed = failed_line(*scripting_);
  if (failed != 0 && stop.at == failing_verdict(*scripting_)->end) {
    note_step(StepTab::kResult);
    arrival_ = {stop.at, tr("stopped: {1}", tr("line {1} fails", failed))};
    return scripting_->carry_out({InScript::What::kGoToLine, failed});
  }
  note_step(StepTab::kTick);
  arrival_ = {stop.at, starts_again
                           ? tr("Ran again from the start, and stopped before line {1}", stop.line)
                           : tr("stopped: {1}", words_of(stop).text())};
  playback_.go_to(session::AtPosition{stop.at});
}

void Stepping::finish_going_to_stop() {
  if (jump_ && jump_->from != basis().event) jump_.reset();  // the user has moved on
  if (!jump_) return;
  std::optional<step::Hit> hit =
      jump_->ahead ? hits_.next(stops(), basis().event) : hits_.previous(stops(), basis().event);
  // Later evidence can add a difference before a hit that is known already.
  if (!hits_.done() && (!hit || !jump_->ahead || is_foreign())) {
    state_.notice = tr("Searching: {1} %. Press Esc to cancel", hits_.permille() / 10);
    return;
  }
  const bool ahead = std::exchange(jump_, std::nullopt)->ahead;
  const sim::Position here = playback_.run().view().position;
  const step::LineStop* line = step::nearest_line_stop(stops(), here, ahead);
  const bool has_ended = ahead && has_scenario_ended(*scripting_, here);
  // An `expect` takes no time, so it fails at the very moment at which the line above it ends.
  const bool fails_next = has_ended && scripting_->current_line() < failed_line(*scripting_) &&
                          here == failing_verdict(*scripting_)->end;
  // As in a debugger, a scenario that has ended runs again from its start.
  const bool starts_again = has_ended && !stops().lines.empty() && stops().lines.front().line != 0;
  if (fails_next || starts_again) {
    line = fails_next ? &stops().lines.back() : &stops().lines.front();
    hit.reset();
  }
  if (line != nullptr && (!hit || (ahead ? session::is_before(line->at, hit->at)
                                         : session::is_before(hit->at, line->at)))) {
    return go_to_line_stop(*line, starts_again);
  }
  if (hit) {
    note_step(StepTab::kEvent);
    return playback_.go_to(session::AtEvent{hit->at.events});
  }
  if (ahead && is_foreign() && !is_traced()) {
    // Only the run itself may call the user's program, so nothing is known past its end.
    state_.notice = tr("No later stop yet. Press Space to play on");
    return;
  }
  if (ahead && !is_traced()) hit = hits_.after_end(session_, stops());
  if (!hit) {
    state_.notice = ahead ? tr("No later stop was found") : tr("No earlier stop");
    return;
  }
  note_step(StepTab::kEvent);
  playback_.run_to_event(hit->at.events);
}

raft::NodeId Stepping::node() const {
  if (state_.selected_node() != raft::kNoNode) return state_.selected_node();
  return account_ && !account_->nodes.empty() ? account_->nodes.front().node : raft::kNoNode;
}

raft::NodeId Stepping::acting_node() const {
  const bool acts =
      is_shown() && tick_on_stage() == nullptr && account_ && !account_->nodes.empty();
  return acts ? account_->nodes.front().node : raft::kNoNode;
}

void Stepping::go_to_next_event_at_node() {
  note_step(StepTab::kEvent);
  go_to_decision(node());
}

bool Stepping::cancel() {
  if (!jump_) return false;
  jump_.reset();
  state_.notice.clear();
  return true;
}

}  // namespace ui
