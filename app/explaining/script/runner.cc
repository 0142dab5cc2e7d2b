#include "app/explaining/script/runner.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "app/explaining/script/checkpoints.h"
#include "app/explaining/script/line_watch.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/scenario_run.h"
#include "app/support/words/error.h"

namespace script {

// Each stage does a small piece of work, and names the next stage once it is complete. It returns
// false if `more` has made it pause.
struct Runner::Parts final : session::Listener {
  Parts(std::string given, Options chosen)
      : text(std::move(given)),
        options(std::move(chosen)),
        engine(text, options.file, with_listener()) {}
  ~Parts() override {
    run.checkpoints.reset();
    if (kept.use_count() > 1) kept->detach();
  }

  session::RunOptions with_listener() {
    session::RunOptions own = options.run;
    if (!options.verdict_only) own.listener = this;
    return own;
  }
  void on_fact(const sim::Fact& fact) override {
    if (options.run.listener) options.run.listener->on_fact(fact);
  }
  void on_decisions(const decisions::Segment& of_event) override {
    if (watch) watch->see(of_event);
    if (options.run.listener) options.run.listener->on_decisions(of_event);
  }
  void on_begin(const scenario::Statement& statement, const sim::Position& at) override {
    if (options.run.listener) options.run.listener->on_begin(statement, at);
  }
  void on_done(const scenario::Statement& statement, const sim::Position& at, bool done) override {
    if (options.run.listener) options.run.listener->on_done(statement, at, done);
  }
  void on_violation(const check::Violation& violation) override {
    if (options.run.listener) options.run.listener->on_violation(violation);
  }

  // --- The stages
  bool read(const session::More& more);
  bool compare(const session::More& more);
  bool start(const session::More& more);
  bool copy_line(const session::More& more);
  bool begin_line(const session::More& more);
  bool run_line(const session::More& more);
  bool conclude(const session::More& more);

  void lay_lines();
  void pass_line();
  void fail_line();
  void mark_idle_lines();
  void give_verdict();
  void show_progress();
  // Ends the work on the session, which others may then change.
  void let_go();

  // "Active" lines are those with statements. They are counted from 0.
  std::size_t active_lines() const { return starts.size() - 1; }
  const scenario::Statement& statement_of(std::size_t active) const {
    return engine.script().statements[starts[active]];
  }
  std::size_t place_of(std::size_t active) const {
    return static_cast<std::size_t>(statement_of(active).place.line - 1);
  }
  std::string meaning(std::size_t active) const;
  std::string_view text_of(std::size_t place) const;
  session::Session& live() { return *engine.outcome().session; }

  std::string text;
  Options options;
  session::ScenarioRun engine;
  Run run;
  bool (Parts::*stage)(const session::More&) = &Parts::read;  // null at the end
  std::vector<std::size_t> starts;  // each active line's first statement, and then their number
  std::size_t unchanged = 0;        // so many active lines are as in the earlier run
  std::size_t skipped = 0;          // so many of those do not run again
  std::size_t current = 0;
  std::uint64_t reused_events = 0;
  std::shared_ptr<Checkpoints> kept;  // set while this run adds to it
  std::optional<LineWatch> watch;
  OpenRequests open_requests;
  Verdict verdict;
};

std::string Runner::Parts::meaning(std::size_t active) const {
  std::string all;
  for (std::size_t i = starts[active]; i < starts[active + 1]; ++i)
    all += meaning_of(engine.script().statements[i]);
  return all;
}

std::string_view Runner::Parts::text_of(std::size_t place) const {
  std::string_view rest = text;
  for (; place > 0; --place) rest.remove_prefix(rest.find('\n') + 1);
  return rest.substr(0, rest.find('\n'));
}

void Runner::Parts::lay_lines() {
  const auto ends = static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
  run.lines.resize(text.empty() || text.back() == '\n' ? ends : ends + 1);
  const std::vector<scenario::Statement>& statements = engine.script().statements;
  for (std::size_t i = 0; i < statements.size(); ++i) {
    if (i > 0 && statements[i].place.line == statements[i - 1].place.line) continue;
    starts.push_back(i);
    run.lines[place_of(starts.size() - 1)].state = LineState::kWaiting;
  }
  starts.push_back(statements.size());
  for (const std::size_t line : options.left_out) {
    if (line != 0 && line <= run.lines.size())
      run.lines[line - 1] = {.state = LineState::kLeftOut, .result = words::phrase("left out")};
  }
}

bool Runner::Parts::read(const session::More& more) {
  if (!engine.read(more)) return false;
  if (engine.is_refused()) {
    give_verdict();
    return true;
  }
  lay_lines();
  // A listener has to hear the whole run.
  const Checkpoints* earlier = options.run.listener ? nullptr : run.checkpoints.get();
  const bool boots_alike = earlier != nullptr && earlier->config == engine.script().config &&
                           session::records_of(*earlier->session).disk_images == engine.images();
  stage = boots_alike ? &Parts::compare : &Parts::start;
  return true;
}

bool Runner::Parts::compare(const session::More&) {
  const auto& passed = run.checkpoints->passed;
  if (unchanged < std::min(passed.size(), active_lines()) &&
      passed[unchanged].meaning == meaning(unchanged)) {
    ++unchanged;
  } else {
    stage = &Parts::start;
  }
  return true;
}

bool Runner::Parts::start(const session::More&) {
  std::vector<Checkpoints::Point> points;
  if (unchanged > 0) points = run.checkpoints->points;
  while (!points.empty() && points.back().passed > unchanged) points.pop_back();
  if (points.empty()) {
    engine.boot();
  } else {
    skipped = points.back().passed;
    reused_events = points.back().saved.at.events;
    engine.begin(session::session_at(*run.checkpoints->session, points.back().saved),
                 starts[skipped]);
  }
  if (engine.is_refused()) {
    run.lines.clear();
    give_verdict();
    return true;
  }
  if (options.verdict_only) {
    live().keep_no_facts();
    live().set_checkpoint_budget(0);
  } else if (options.run.disk_directory.empty()) {
    kept = std::make_shared<Checkpoints>(
        Checkpoints{engine.script().config, {}, std::move(points), &live()});
  }
  stage = &Parts::copy_line;
  return true;
}

bool Runner::Parts::copy_line(const session::More&) {
  if (current == skipped) {
    run.checkpoints = kept;
    stage = &Parts::begin_line;
    return true;
  }
  const Checkpoints::Passed& passed = run.checkpoints->passed[current];
  const std::size_t place = place_of(current++);
  run.lines[place] = passed.line;
  if (kept) {
    kept->passed.push_back(passed);
    open_requests.add(run.lines, place, live().cluster());
  } else {
    run.lines[place].result = {};
  }
  return true;
}

bool Runner::Parts::begin_line(const session::More&) {
  if (kept) kept->offer(current == unchanged || current + 1 >= active_lines());
  if (current == active_lines()) {
    stage = &Parts::conclude;
    return true;
  }
  run.lines[place_of(current)] = begun_line(live().cluster());
  if (!options.verdict_only) watch.emplace(live().cluster(), &statement_of(current));
  stage = &Parts::run_line;
  return true;
}

bool Runner::Parts::run_line(const session::More& more) {
  if (!engine.run_next(more)) return false;
  if (engine.outcome().failed) {
    fail_line();
    stage = &Parts::conclude;
  } else if (engine.next().value_or(starts.back()) == starts[current + 1]) {
    pass_line();
    stage = &Parts::begin_line;
  }
  return true;
}

void Runner::Parts::pass_line() {
  const scenario::Statement& statement = statement_of(current);
  const sim::Cluster& cluster = live().cluster();
  Line& line = run.lines[place_of(current)];
  end_line(line, statement, cluster);
  const bool undecided =
      engine.was_undecided() && !std::holds_alternative<scenario::ExpectViolation>(statement.what);
  if (undecided) line.state = LineState::kDone;
  if (watch) {
    line.result = undecided ? words::phrase("undecided")
                            : watch->result(line, statement, cluster, live().violations());
    open_requests.add(run.lines, place_of(current), cluster);
  }
  if (kept) kept->passed.push_back({meaning(current), line});
  ++current;
}

void Runner::Parts::fail_line() {
  const scenario::Statement& statement = *engine.outcome().failed;
  const std::size_t place = place_of(current);
  verdict.line = place + 1;
  verdict.failed = statement;
  if (engine.outcome().condition_failed)
    verdict.parts = explain::parts_of(statement, live().view(), text_of(place));
  const Error& error = engine.outcome().error;
  verdict.refusal = words::brief_of(error);
  verdict.failure = explain::failure_of(statement, live().view(), words::sentence_of(error),
                                        engine.outcome().condition_failed);
  run.lines[place].state = LineState::kFailed;
  run.lines[place].to = live().position();
  for (std::size_t later = current + 1; later < active_lines(); ++later)
    run.lines[place_of(later)].state = LineState::kNotReached;
  if (options.verdict_only) return;
  run.lines[place].result = result_of_failure(statement, verdict.parts, live(), error);
  if (current + 1 < active_lines())
    run.lines[place_of(current + 1)].result = words::phrase("not reached");
}

void Runner::Parts::mark_idle_lines() {
  for (std::size_t active = 0; active < current; ++active) {
    const auto why = session::why_idle(statement_of(active), live().view());
    if (!why) continue;
    Line& line = run.lines[place_of(active)];
    line.state = LineState::kDone;
    line.result = words::phrase("checks nothing: {1}", *why);
    verdict.idle_lines.push_back(place_of(active) + 1);
  }
}

bool Runner::Parts::conclude(const session::More& more) {
  if (!engine.conclude(more)) return false;
  let_go();
  const sim::Cluster& cluster = live().cluster();
  if (!options.verdict_only) mark_idle_lines();
  verdict.began = true;
  verdict.undecided = engine.was_undecided();
  verdict.end = cluster.position();
  // Taking a digest fills a cache that later digests depend on (see walk.cc), so use a copy.
  verdict.digest = options.run.disk_directory.empty() ? cluster.clone().digest() : cluster.digest();
  if (const auto& program = cluster.config().program) {
    verdict.core_differs = std::any_of(program->steps().begin(), program->steps().end(),
                                       [](const own::Step& step) { return step.not_repeated; });
  }
  if (const check::Violation* violation = session::first_unexpected(live().violations())) {
    verdict.violation = *violation;
    verdict.line = line_of_event(run.lines, violation->event);
    // A wrong answer is only found now, after its line has got a result.
    if (verdict.line != 0 && !options.verdict_only)
      run.lines[verdict.line - 1].result = explain::failure_of(*violation).brief;
  }
  give_verdict();
  return true;
}

void Runner::Parts::give_verdict() {
  verdict.exit = engine.outcome().exit;
  verdict.message = engine.outcome().message;
  verdict.note = engine.outcome().note;
  run.verdict = std::move(verdict);
  stage = nullptr;
}

void Runner::Parts::show_progress() {
  if (stage == &Parts::run_line) run.lines[place_of(current)].to = live().position();
  open_requests.update(run.lines, live().cluster());
}

void Runner::Parts::let_go() {
  show_progress();
  live().set_listener(nullptr);
  run.marks = live().all_marks();
  if (kept) std::exchange(kept, nullptr)->detach();
}

Runner::Runner(std::string text, Options options, const Run* earlier)
    : parts_(std::make_unique<Parts>(std::move(text), std::move(options))) {
  // Until this run has checkpoints of its own, it hands the earlier ones on.
  if (earlier != nullptr) parts_->run.checkpoints = earlier->checkpoints;
}
Runner::Runner(Runner&&) noexcept = default;
Runner& Runner::operator=(Runner&&) noexcept = default;
Runner::~Runner() = default;

bool Runner::work(const std::function<bool()>& more) {
  Parts& parts = *parts_;
  while (parts.stage != nullptr && (parts.*parts.stage)(more) && !session::must_pause(more)) {
  }
  if (parts.stage != nullptr && session() != nullptr) parts.show_progress();
  return parts.stage == nullptr;
}

const std::string& Runner::text() const { return parts_->text; }
const Run& Runner::run() const { return parts_->run; }
std::uint64_t Runner::reused_events() const { return parts_->reused_events; }

session::Session* Runner::session() {
  return parts_->engine.outcome().session ? &parts_->live() : nullptr;
}

std::optional<session::Session> Runner::take_session() {
  while (parts_->stage == &Parts::copy_line) parts_->copy_line({});
  if (parts_->stage != nullptr && session() != nullptr) parts_->let_go();
  parts_->stage = nullptr;
  return std::exchange(parts_->engine.outcome().session, std::nullopt);
}

}  // namespace script
