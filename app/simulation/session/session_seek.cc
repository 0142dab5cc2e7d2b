// Seeking replays from the nearest checkpoint to a position. It can be spread over several calls.
#include <algorithm>

#include "app/simulation/scenario/text.h"
#include "app/simulation/session/position_text.h"
#include "app/simulation/session/session_state.h"

namespace session {
namespace {

// A seek that goes back by at most this many events counts as a step back.
constexpr std::uint64_t kLongestStep = 256;

bool is_step_back(std::uint64_t from, std::uint64_t to) {
  return to < from && from - to <= kLongestStep;
}

// Whether a seek leaves a checkpoint so many events before its goal. They lie at each event close
// to the goal, and further apart with the distance. So steps back replay few events, however many
// follow. A seek that goes forward leaves out the closest ones.
bool is_rung(std::uint64_t left, bool back) {
  constexpr std::uint64_t kWidest = 4096;
  std::uint64_t apart = back ? 1 : 64;
  while (apart < kWidest && left > 8 * apart) apart *= 8;
  return left % apart == 0 && left <= 16 * kWidest;
}

Error past_end(const std::string& what, const sim::Position& end) {
  return {Code::kNotFound, what + " lies past the end, " + position_text(end)};
}

// Builds the error for a bookmark that is not on this branch. The message names the branches that
// have it, or else lists all bookmarks.
Error no_bookmark(const Recording& recording, const Line& on, const std::string& text) {
  std::string known, elsewhere;
  const auto add = [](std::string& list, const std::string& item) {
    list += (list.empty() ? "" : ", ") + item;
  };
  const std::vector<Mark> here = on.marks();
  for (const Mark& mark : here) {
    if (mark.kind == MarkKind::kBookmark) add(known, scenario::in_quotes(mark.text));
  }
  for (std::size_t i = 0; i < recording.branches(); ++i) {
    const Branch& branch = recording.branch(i);
    for (const Mark& mark : branch.marks) {
      if (mark.kind != MarkKind::kBookmark) continue;
      if (std::find(here.begin(), here.end(), mark) != here.end()) continue;
      add(known, scenario::in_quotes(mark.text) + " (branch " + branch.name + ")");
      if (mark.text == text) add(elsewhere, branch.name);
    }
  }
  const std::string what = "there is no bookmark " + scenario::in_quotes(text);
  if (!elsewhere.empty())
    return {Code::kNotFound, what + " on branch " + recording.branch(on.branch()).name +
                                 "; there is one on " + elsewhere};
  return {Code::kNotFound,
          what + (known.empty() ? "; the recording has none" : "; the recording has " + known)};
}

Status finish(Session& session, const Progress& progress) {
  std::uint64_t pieces = 0;
  const auto more = [&] {
    return !progress || ++pieces % 32 != 0 || progress(session.seek_permille());
  };
  RAFT_TRY_ASSIGN(const bool arrived, session.continue_seek(more));
  if (arrived) return ok();
  session.cancel_seek();
  return Error{Code::kUnavailable, "the replay was cancelled"};
}

bool is_of(const Milestone& milestone, Landmark kind) {
  if (kind == Landmark::kElection) return milestone.kind == MilestoneKind::kElection;
  if (kind == Landmark::kBookmark) return milestone.kind == MilestoneKind::kBookmark;
  return is_moment(milestone.kind);
}

}  // namespace

// ---------------------------------------------------------------- a running seek

Seek::Seek(Walk on_the_way, Goal to, MilestoneFinder& found)
    : walk(std::move(on_the_way)),
      goal(to),
      finder(&found),
      begun(walk.position().events),
      reported(walk.world().checkers().violations().size()) {
  walk.world().set_observer(this);
}

void Seek::on_fact(const sim::Fact& fact) {
  finder->see(fact);
  // Skip facts that lie far before the goal. Newer facts would most likely push them out anyway.
  if (goal.kind != Goal::Kind::kTick && fact.event + 2 * kFactWindow < goal.at.events) {
    facts_join = false;
    return;
  }
  facts.add(fact);
}

bool Seek::arrived() const {
  const sim::Position at = walk.position();
  switch (goal.kind) {
    case Goal::Kind::kPosition:
      // A goal read from a URL may have a time that is too early for its event number. In that case
      // the event number decides.
      return !is_before(at, goal.at);
    case Goal::Kind::kEvent:
      return at.events >= goal.at.events;
    case Goal::Kind::kTick: {
      const auto next = walk.next_instant();
      return at.at >= goal.at.at && (!next || *next >= goal.at.at);
    }
  }
  return true;
}

bool Seek::go_on() {
  bool clock_only = false;
  if (goal.kind == Goal::Kind::kPosition) {
    clock_only = walk.position().events >= goal.at.events;
  } else if (goal.kind == Goal::Kind::kTick) {
    const auto next = walk.next_instant();
    clock_only = !next || *next >= goal.at.at;
  }
  if (clock_only) {
    walk.move_clock(goal.at.at);
    return walk.difference().empty();
  }
  const bool is_new = records && walk.position().events >= finder->seen();
  if (is_new) walk.world().record_decisions(true);
  if (!walk.step()) return false;
  if (is_new) finder->see(walk.position().events, *walk.world().decided());
  const auto& repeated = walk.repeated();
  if (repeated) finder->see(*repeated->parsed(), *repeated, walk.world().last_repair());
  const std::vector<check::Violation>& found = walk.world().checkers().violations();
  for (; reported < found.size(); ++reported) finder->see(found[reported]);
  finder->done(walk.position().events);
  return true;
}

// ---------------------------------------------------------------- choosing the goal

Result<Goal> Session::State::goal_of(const Line& on, const Target& target) const {
  const sim::Position end = on.end();
  if (const auto* tick = std::get_if<AtTick>(&target)) {
    if (end.at < tick->at) return past_end("tick " + sim::short_text({tick->at.millis}), end);
    return Goal{Goal::Kind::kTick, {tick->at, 0}};
  }
  if (const auto* event = std::get_if<AtEvent>(&target)) {
    if (end.events < event->event) return past_end("event " + std::to_string(event->event), end);
    return Goal{Goal::Kind::kEvent, {{}, event->event}};
  }
  if (const auto* position = std::get_if<AtPosition>(&target)) {
    if (is_before(end, position->at)) return past_end(position_text(position->at), end);
    return Goal{Goal::Kind::kPosition, position->at};
  }
  if (const auto* bookmark = std::get_if<AtBookmark>(&target)) {
    for (const Mark& mark : on.marks()) {
      if (mark.kind != MarkKind::kBookmark || mark.text != bookmark->text) continue;
      return Goal{Goal::Kind::kPosition, mark.at};
    }
    return no_bookmark(log.get(), on, bookmark->text);
  }
  return Goal{Goal::Kind::kPosition, end};
}

void Session::State::leave_tip() {
  if (!walk->at_tip() || !walk->difference().empty()) return;
  walk->end_here(log.edit().branch(log.get().active));
}

Status Session::State::begin_seek(const Line& to, const Target& target) {
  seek.reset();
  leave_tip();
  RAFT_TRY_ASSIGN(const Goal goal, goal_of(to, target));
  MilestoneFinder& found = finder_of(to);
  const sim::Position now = walk->position();
  const sim::Position last = goal.kind == Goal::Kind::kTick ? sim::Position{goal.at.at, UINT64_MAX}
                             : goal.kind == Goal::Kind::kEvent
                                 ? sim::Position{{UINT64_MAX}, goal.at.events}
                                 : goal.at;
  const auto usable = [&](const sim::Position& at) {
    if (goal.kind == Goal::Kind::kTick && at.at >= goal.at.at && at.events > 0) return false;
    // Skip a checkpoint at the goal's event, because its clock may have moved past that event.
    const bool boot = at == sim::Position{};
    if (goal.kind == Goal::Kind::kEvent && at.events == goal.at.events && !boot) return false;
    // A later checkpoint would skip events that have not been searched for milestones yet.
    return at.events <= found.seen();
  };
  const World* from = later_of(timeline.latest(to, last, usable), trail.latest(to, last, usable));
  if (from == nullptr) return Error{Code::kUnavailable, "a run on plain files cannot go back"};
  seek = std::make_unique<Seek>(walk_from(to, *from), goal, found);
  seek->facts_join = seek->begun <= std::min(now.events, to.shared_with(walk->line()).events) &&
                     !facts.empty() && facts.first_event() <= seek->begun;
  seek->records = keeps_facts;
  seek->back = goal.kind != Goal::Kind::kTick && goal.at.events < now.events;
  return ok();
}

Walk Session::State::walk_from(const Line& line, const World& from) {
  Walk way(log, line, from.clone());
  check::CheckerSet& checkers = way.world().checkers();
  checkers.expect_nothing();
  for (const Mark& mark : line.marks()) {
    const auto expectation =
        mark.kind == MarkKind::kExpectation ? parse_expectation(mark.text) : std::nullopt;
    if (!expectation) continue;
    checkers.expect(expectation->first ? std::nullopt : std::optional(expectation->property));
  }
  return way;
}

void Session::State::extend_trail() {
  constexpr std::uint64_t kAhead = 800;
  constexpr std::uint64_t kPiece = Trail::kStride / 2;
  const std::uint64_t now = walk->position().events;
  if (now < kAhead + kPiece) return;
  const Line& on = walk->line();
  const sim::Position needed{{UINT64_MAX}, now - kAhead};
  const auto any = [](const sim::Position&) { return true; };
  const World& from = *later_of(timeline.latest(on, needed, any), trail.latest(on, needed, any));
  const std::uint64_t end = from.position().events + kPiece;
  if (end > needed.events || !Trail::is_worth_it(from)) return;
  Walk way = walk_from(on, from);
  while (way.position().events < end) {
    if (!way.step()) return;  // the seek that gets here will report the difference
  }
  trail.lay(on, way.world(), now);
}

void Session::State::recall_facts() {
  // Collects the facts before the fact `until`.
  struct Earlier : sim::FactSink {
    void on_fact(const sim::Fact& fact) override {
      if (fact.id < until) facts.add(fact);
    }
    std::uint64_t until = UINT64_MAX;
    FactWindow facts;
  };
  const Line& on = walk->line();
  // Each round goes back to one more checkpoint.
  std::uint64_t end = facts.empty() ? walk->position().events : facts.first_event();
  while (facts.lacks_facts()) {
    const auto is_earlier = [end](const sim::Position& at) {
      return at.events < end || at == sim::Position{};
    };
    const World* from = timeline.latest(on, {{UINT64_MAX}, end}, is_earlier);
    if (from == nullptr) return;
    Earlier earlier;
    if (!facts.empty()) earlier.until = facts.first_id();
    if (from->position().events > 0) earlier.facts.clear();
    Walk way = walk_from(on, *from);
    way.world().set_observer(&earlier);
    while (way.position().events < end) {
      if (!way.step()) return;  // a seek to this position reports the difference
    }
    end = from->position().events;
    facts.add_before(std::move(earlier.facts));
  }
}

void Session::State::finish_seek() {
  view.reset();
  // Leave a checkpoint here, because the user may soon come back.
  if (walk->difference().empty()) {
    // Store a copy, which takes less memory because its databases are not open.
    timeline.add(walk->line(), walk->world().clone(), !walk->at_tip());
  }
  const std::unique_ptr<Seek> done = std::move(seek);
  const std::uint64_t arrived = done->walk.position().events;
  // A step that had to replay much itself leaves the trail to the next one.
  const bool extends =
      is_step_back(walk->position().events, arrived) && arrived - done->begun < Trail::kStride / 2;
  walk.emplace(std::move(done->walk));
  listen_to_world();
  if (!done->facts_join) facts.clear();
  facts.cut_after(done->begun);
  if (keeps_facts) facts.add_all(std::move(done->facts));
  violations_reported = walk->world().checkers().violations().size();
  log.edit().active = walk->line().branch();
  asked_for_checkpoint = 0;
  if (extends) extend_trail();
}

// ---------------------------------------------------------------- the interface

sim::Position Session::tip() const {
  const sim::Position end = state_->walk->line().end();
  return is_before(end, position()) ? position() : end;
}

const RecordedCommand* Session::command_at(std::uint64_t event) const {
  const Line& line = state_->walk->line();
  const std::size_t number = event == 0 ? line.commands() : line.commands_before(event - 1);
  if (number == line.commands()) return nullptr;
  const RecordedCommand& next = line.command(number);
  return next.at.events + 1 == event ? &next : nullptr;
}

const sim::Cluster* Session::checkpoint(std::uint64_t events) const {
  const Line& line = state_->walk->line();
  const sim::Position last{{UINT64_MAX}, events};
  const auto any = [](const sim::Position&) { return true; };
  const World* found =
      later_of(state_->timeline.latest(line, last, any), state_->trail.latest(line, last, any));
  return found == nullptr ? nullptr : &found->cluster();
}

bool Session::in_past() const { return !state_->walk->at_tip(); }

Status Session::begin_seek(const Target& target) {
  return state_->begin_seek(state_->walk->line(), target);
}

bool Session::seeking() const { return state_->seek != nullptr; }

std::uint64_t Session::seek_permille() const {
  if (!state_->seek) return 1000;
  const Seek& seek = *state_->seek;
  const sim::Position at = seek.walk.position();
  if (seek.goal.kind == Goal::Kind::kTick) {
    return at.at.millis * 1000 / std::max<std::uint64_t>(seek.goal.at.at.millis, 1);
  }
  const std::uint64_t whole = std::max<std::uint64_t>(seek.goal.at.events - seek.begun, 1);
  return std::min<std::uint64_t>((at.events - seek.begun) * 1000 / whole, 1000);
}

void Session::cancel_seek() { state_->seek.reset(); }

Result<bool> Session::continue_seek(const std::function<bool()>& more) {
  if (!state_->seek) return true;
  Seek& seek = *state_->seek;
  Timeline& timeline = state_->timeline;
  const auto leave = [&](bool dense) {
    timeline.add(seek.walk.line(), seek.walk.world().clone(), dense);
  };
  std::uint64_t steps = 0;
  while (!seek.arrived()) {
    if (!seek.go_on()) {
      const std::string how = seek.walk.difference();
      state_->seek.reset();
      return Error{Code::kCorruption, how.empty() ? "the recorded run goes on longer" : how};
    }
    const sim::Position at = seek.walk.position();
    if (seek.goal.kind != Goal::Kind::kTick && at.events < seek.goal.at.events &&
        is_rung(seek.goal.at.events - at.events, seek.back)) {
      leave(true);
    }
    // A seek to a tick does not know how many events are left.
    if (seek.goal.kind == Goal::Kind::kTick)
      state_->trail.follow(seek.walk.line(), seek.walk.world());
    if (++steps % 32 != 0) continue;
    if (steps % 64 == 0 && timeline.is_due(seek.walk.line(), at)) leave(false);
    if (!more()) return false;
  }
  state_->finish_seek();
  return true;
}

Status Session::seek(const Target& target, const Progress& progress) {
  RAFT_TRY(begin_seek(target));
  return finish(*this, progress);
}

Status Session::begin_open_branch(std::size_t number, const Target& target) {
  if (number >= branches()) return Error{Code::kInvalidArgument, "there is no such branch"};
  return state_->begin_seek(state_->line(number), target);
}

Status Session::open_branch(std::size_t number, const Target& target, const Progress& progress) {
  RAFT_TRY(begin_open_branch(number, target));
  return finish(*this, progress);
}

Status Session::back(std::uint64_t events) {
  const std::uint64_t now = position().events;
  if (now == 0) return Error{Code::kInvalidArgument, "this is the beginning"};
  return seek(AtEvent{now - std::min(events, now)});
}

Status Session::find(const scenario::Predicate& predicate, const Progress& progress) {
  RAFT_TRY(seek(AtEvent{0}));
  const std::uint64_t whole = std::max<std::uint64_t>(tip().events, 1);
  while (!holds(predicate)) {
    if (!in_past() || !step_event()) {
      if (!difference().empty()) return Error{Code::kCorruption, difference()};
      return Error{Code::kNotFound, "nowhere in the branch"};
    }
    const std::uint64_t events = position().events;
    if (progress && events % 1024 == 0 &&
        !progress(std::min<std::uint64_t>(events * 1000 / whole, 1000))) {
      return Error{Code::kUnavailable, "the search was cancelled"};
    }
  }
  return ok();
}

std::optional<sim::Position> Session::previous(Landmark kind) const {
  std::optional<sim::Position> found;
  for (const Milestone& milestone : milestones()) {
    if (is_of(milestone, kind) && is_before(milestone.at, position())) found = milestone.at;
  }
  return found;
}

std::optional<sim::Position> Session::next(Landmark kind) const {
  for (const Milestone& milestone : milestones()) {
    if (is_of(milestone, kind) && is_before(position(), milestone.at)) return milestone.at;
  }
  return std::nullopt;
}

}  // namespace session
