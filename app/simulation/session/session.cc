#include "app/simulation/session/session.h"

#include <algorithm>

#include "app/simulation/checks/earlier_faults.h"
#include "app/simulation/checks/operations.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/execution.h"
#include "app/simulation/session/session_state.h"
#include "app/support/words/error.h"

namespace session {
namespace {

const check::Violation* linearizability_violation(const std::vector<check::Violation>& all) {
  for (const check::Violation& violation : all) {
    if (violation.property == check::Property::kLinearizability) return &violation;
  }
  return nullptr;
}

}  // namespace

// ---------------------------------------------------------------- the state

Session::State::State(DiskImages images, sim::Cluster booted) {
  if (!images.empty() || !booted.config().disk_directory.empty() ||
      !booted.config().boots.empty()) {
    held_at_boot = earlier_writes(booted.view());
  }
  log.edit().config = booted.config();
  log.edit().disk_images = std::move(images);
  finders[0].record().add(0, decisions_at_boot(booted));
  walk.emplace(log, line(0), std::make_unique<World>(std::move(booted)));
  listen_to_world();
  if (can_go_back()) timeline.add(walk->line(), walk->world().clone(), false);
}

void Session::State::on_fact(const sim::Fact& fact) {
  if (keeps_facts) facts.add(fact);
  finder().see(fact);
  if (listener == nullptr) return;
  const sim::RequestView* request = fact.kind == sim::FactKind::kRequest
                                        ? walk->world().cluster().request(fact.message)
                                        : nullptr;
  request != nullptr ? listener->on_request(fact, *request) : listener->on_fact(fact);
}

void Session::State::after_event() {
  if (const decisions::Segment* decided = walk->world().decided()) {
    finder().see(walk->position().events, *decided);
    if (listener != nullptr && !decided->decisions.empty()) listener->on_decisions(*decided);
  }
  const auto& repeated = walk->repeated();
  if (repeated) finder().see(*repeated->parsed(), *repeated, walk->world().last_repair());
  const std::vector<check::Violation>& found = walk->world().checkers().violations();
  for (; violations_reported < found.size(); ++violations_reported) {
    finder().see(found[violations_reported]);
    if (listener) listener->on_violation(found[violations_reported]);
  }
  const sim::Position at = walk->position();
  finder().done(at.events);
  if (JournalSink* journal = log.journal(); journal && journal->output_is_due()) {
    if (walk->at_tip()) log.reached(at);
    journal->tell();
  }
  if (!can_go_back()) return;
  if (timeline.has_budget()) trail.follow(walk->line(), walk->world());
  // Asking whether a checkpoint is due takes a little time, so ask only every few events.
  constexpr std::uint64_t kEvery = 64;
  if (at.events < asked_for_checkpoint + kEvery && at.events >= asked_for_checkpoint) return;
  asked_for_checkpoint = at.events;
  if (timeline.is_due(walk->line(), at)) {
    timeline.add(walk->line(), walk->world().clone(), false);
  }
}

bool Session::State::step() {
  view.reset();
  // An event after the end of the recording may need to start the user's program.
  if (!may_go_on() && walk->position().events >= end_of_answers().events) return false;
  if (log.get().branch(log.get().active).end && walk->at_tip())
    log.edit().branch(log.get().active).end.reset();
  if (!walk->step()) return false;
  after_event();
  return true;
}

void Session::State::run_until(sim::Instant at) {
  if (at <= walk->position().at) return;
  while (const auto next = walk->next_instant()) {
    if (*next >= at || !step()) break;
  }
  view.reset();
  if (!may_go_on()) at = std::min(at, end_of_answers().at);
  if (!walk->difference().empty() || at <= walk->position().at) return;
  if (walk->at_tip()) log.edit().branch(log.get().active).end.reset();
  walk->move_clock(at);
}

bool Session::State::may_go_on() const {
  const auto& program = log.get().config.program;
  return !program || program->may_run();
}

const RecordedCommand* Session::State::next_of_course(const sim::Position& at) const {
  if (course == nullptr) return nullptr;
  const std::vector<RecordedCommand>& all = course->main.commands;
  const auto next = std::partition_point(
      all.begin(), all.end(), [&at](const auto& one) { return one.at.events < at.events; });
  return next == all.end() ? nullptr : &*next;
}

sim::Position Session::State::end_of_answers() const {
  const sim::Position end = walk->line().end();
  if (course == nullptr) return end;
  const RecordedCommand* next = next_of_course(end);
  return std::max(end, next != nullptr ? next->at : end_position(course->main), is_before);
}

Status Session::State::act(const sim::Command& command) {
  // Replays use what the line means, as they do after the recording is saved and opened again.
  const RecordedCommand recorded(walk->position(), scenario::print(command));
  if (const auto* next = next_of_course(recorded.at);
      !may_go_on() && (next == nullptr || *next != recorded)) {
    return words::error_of(
        Code::kUnavailable,
        words::phrase("the nodes run {1}, and nothing new can happen before you start it",
                      log.get().config.program->command()));
  }
  seek.reset();
  view.reset();
  const bool forks = !walk->at_tip();
  if (forks) RAFT_TRY(check_room_for_branch());
  const std::size_t before = log.get().active;
  if (forks) fork_here({});
  log.edit().branch(log.get().active).end.reset();
  if (Status done = walk->act(command, recorded); !done) {
    if (forks) unfork(before);
    return done;
  }
  undone.clear();
  undo_branch.clear();
  if (!mark_changes.empty()) ++mark_changes.back().later_commands;
  finder().see(command, recorded, walk->world().last_repair());
  after_event();
  return ok();
}

// ---------------------------------------------------------------- the interface

Session::Session(std::unique_ptr<State> state) : state_(std::move(state)) {}
Session::Session(Session&&) noexcept = default;
Session& Session::operator=(Session&&) noexcept = default;
Session::~Session() = default;

Result<Session> Session::start(sim::ClusterConfig config, DiskImages images) {
  RAFT_TRY(check_disk_images(images));
  RAFT_TRY_ASSIGN(sim::Cluster cluster, sim::Cluster::boot(std::move(config), images));
  return Session(std::make_unique<State>(std::move(images), std::move(cluster)));
}

void Session::keep_to(std::shared_ptr<const Recording> course) {
  state_->course = std::move(course);
}

Status Session::act(const sim::Command& command) { return state_->act(command); }

bool Session::step_event() {
  state_->seek.reset();
  return state_->step();
}

std::optional<sim::Instant> Session::next_instant() const { return state_->walk->next_instant(); }

void Session::run_until(sim::Instant at) {
  state_->seek.reset();
  state_->run_until(at);
}

std::optional<std::size_t> Session::run(sim::Instant at, const std::function<bool()>& more) {
  state_->seek.reset();
  const std::vector<scenario::Predicate>& points = state_->breakpoints;
  if (points.empty() && !more) {
    run_until(at);
    return std::nullopt;
  }
  std::vector<bool> held;
  for (const scenario::Predicate& point : points) held.push_back(holds(point));
  std::uint64_t steps = 0;
  while (const auto next = next_instant()) {
    if (*next >= at) break;
    if (!state_->step()) return std::nullopt;
    for (std::size_t i = 0; i < points.size(); ++i) {
      const bool before = held[i];
      held[i] = holds(points[i]);
      if (held[i] && !before) return i;
    }
    if (++steps % 32 == 0 && more && !more()) return std::nullopt;
  }
  state_->run_until(at);
  return std::nullopt;
}

std::vector<scenario::Predicate>& Session::breakpoints() { return state_->breakpoints; }

const std::string& Session::difference() const { return state_->walk->difference(); }

bool Session::holds(const scenario::Predicate& predicate) {
  return scenario::evaluate(predicate, view());
}

const std::vector<check::Operation>& Session::held_at_boot() const { return state_->held_at_boot; }

const std::vector<check::Violation>& Session::violations() const {
  return state_->walk->world().checkers().violations();
}

check::LinearizabilityReport Session::check_linearizability() {
  return *AnswersCheck().go_on(*this, {});
}

void Session::State::report_unexplained(const check::Operation& operation) {
  check::CheckerSet& checkers = walk->world().checkers();
  // The first non-linearizable answer never changes, so report it only once.
  if (linearizability_violation(checkers.violations()) != nullptr) return;
  check::Violation violation;
  violation.property = check::Property::kLinearizability;
  violation.event = operation.returned;
  violation.text = check::unexplained_text(operation);
  for (const sim::RequestView& request : view->requests) {
    if (request.call_event != operation.call) continue;
    violation.at = request.returned.value_or(walk->position().at);
    const std::string name = "r" + std::to_string(request.id);
    const std::string what = sim::describe(request.request);
    violation.earlier = {0, {}, request.called, words::phrase("{1} was asked ({2})", name, what)};
    violation.later = {0, {}, violation.at, words::phrase("{1} was answered ({2})", name, what)};
  }
  checkers.add(std::move(violation));
  violations_reported = checkers.violations().size();
  const check::Violation* added = linearizability_violation(checkers.violations());
  if (added == nullptr) return;
  finder().see(*added);
  if (listener) listener->on_violation(*added);
}

bool Session::follow_history(std::uint64_t steps) {
  State& state = *state_;
  const sim::Requests& requests = view().requests;
  if (!state.history) state.history.emplace(state.held_at_boot);
  const bool all = state.history->follow(state.log.get(), state.walk->line(), position().events,
                                         requests, steps);
  const std::vector<check::Unexplained>& found = state.history->known().unexplained;
  if (found.empty() || linearizability_violation(violations()) != nullptr) return all;
  const std::uint64_t call = requests[found.front().request - 1].call_event;
  for (const check::Operation& operation : history_of(*this).operations) {
    if (operation.call != call || operation.key != found.front().key) continue;
    state.report_unexplained(operation);
    break;
  }
  return all;
}

const HistoryKnown& Session::history_known() const {
  static const HistoryKnown kNothing;
  return state_->history ? state_->history->known() : kNothing;
}

void Session::expect_violation(const scenario::ExpectViolation& expectation) {
  state_->walk->world().checkers().expect(expectation.first ? std::nullopt
                                                            : std::optional(expectation.property));
  // At the fork itself, the expectation belongs to the branch and not to its parent.
  const Line& line = state_->walk->line();
  const Branch& active = state_->log.get().branch(line.branch());
  const bool own = !active.fork || !is_before(position(), active.fork->at);
  state_->log.add(own ? line.branch() : line.owner(position()),
                  Mark{MarkKind::kExpectation, position(), scenario::print({expectation, {}})});
}

void Session::set_about(std::string title, std::string author) {
  title.resize(std::min(title.size(), kMaxTitleBytes));
  author.resize(std::min(author.size(), kMaxTitleBytes));
  state_->log.edit().title = std::move(title);
  state_->log.edit().author = std::move(author);
  state_->log.rewrite();
}

std::uint64_t Session::work() const { return state_->log.work(); }

void Session::set_journal(JournalSink* journal) { state_->log.set_journal(journal); }

void Session::pulse() {
  if (state_->walk->at_tip()) state_->log.reached(position());
}

const sim::Cluster& Session::cluster() const { return state_->walk->cluster(); }

sim::Position Session::position() const { return state_->walk->position(); }

const sim::ClusterView& Session::view() {
  if (!state_->view) state_->view = cluster().view();
  // Time may have moved without an event.
  state_->view->position = position();
  return *state_->view;
}

void Session::keep_no_facts() {
  state_->keeps_facts = false;
  state_->listen_to_world();
  state_->facts.clear();
}

const std::deque<sim::Fact>& Session::facts() const {
  if (state_->keeps_facts && state_->facts.lacks_facts()) state_->recall_facts();
  return state_->facts.list();
}

const std::vector<Milestone>& Session::milestones() const { return state_->finder().list(); }
const std::vector<Printed>& Session::printed() const { return state_->finder().printed(); }

Recording Session::recording() const {
  Recording out = state_->log.get();
  out.config.rules = rules_of(*this);
  if (state_->walk->at_tip()) state_->walk->end_here(out.branch(out.active));
  return out;
}

std::vector<RecordedCommand> Session::commands() const {
  const Line& line = state_->walk->line();
  std::vector<RecordedCommand> out;
  const std::size_t count = line.commands_before(position().events);
  for (std::size_t i = 0; i < count; ++i) out.push_back(line.command(i));
  return out;
}

void Session::set_listener(Listener* listener) {
  state_->listener = listener;
  if (listener == nullptr || position().events > 0) return;
  for (const sim::Fact& fact : start_facts(cluster())) listener->on_fact(fact);
  listener->on_decisions(decisions_at_boot(cluster()));
}

void Session::watch(sim::Watchers& watchers) { state_->walk->world().watch(watchers); }

Status Session::save(const std::string& path) const { return write_recording(path, recording()); }

std::size_t Session::checkpoints() const { return state_->timeline.size(); }
std::uint64_t Session::checkpoint_bytes() const { return state_->timeline.bytes(); }
void Session::set_checkpoint_budget(std::uint64_t bytes) { state_->timeline.set_budget(bytes); }

std::uint64_t rules_of(const Session& session) {
  return std::max(session.cluster().config().rules, sim::kOldestModel);
}

words::Phrase violation_words(const check::Violation& violation) {
  return words::phrase("{1} at tick {2}, event {3}: {4}", check::property_name(violation.property),
                       sim::short_text({violation.at.millis}), violation.event,
                       check::text_with_earlier_faults(violation));
}

std::string violation_text(const check::Violation& violation) {
  return violation_words(violation).english();
}

}  // namespace session
