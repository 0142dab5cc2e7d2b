#include <algorithm>
#include <chrono>
#include <iterator>

#include "app/explaining/explain/causes.h"
#include "app/explaining/node_page/node_database.h"
#include "app/explaining/step/stops.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/front_ends/window/state/run.h"
#include "app/pictures/desk_picture/fact_sign.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/requests.h"
#include "app/teaching/lesson/play.h"

namespace ui {

using words::tr;
using words::tr_later;

namespace {

constexpr const char* kEndsHere =
    tr_later("The recording ends here, and the program of its nodes does not run");

constexpr const char* kStandsStill =
    tr_later("Time stands still in a puzzle: choose what happens next");

}  // namespace

const sim::Fact* ShownRun::fact(std::uint64_t id) const { return analysis::find_fact(facts(), id); }

std::uint64_t ShownRun::event_of(const check::Violation& violation) const {
  return line_of(violation).value_or(violation.event);
}

std::vector<const sim::Fact*> ShownRun::causes_of(std::uint64_t id, std::size_t most) const {
  return explain::causes_of([this](std::uint64_t one) { return fact(one); }, id, most);
}

scene::Told ShownRun::told_of_event(std::uint64_t event) const {
  const sim::Fact* first = nullptr;
  for (auto one = facts().rbegin(); one != facts().rend() && one->event == event; ++one)
    first = &*one;
  if (first == nullptr || covers().hides(*first)) return {};
  const words::Narration told =
      session() == nullptr
          ? words(*first)
          : words::headline_of(*first, words::request_of(*first, session()->view().requests));
  return {event, told.what, told.reason};
}

SessionRun::SessionRun(session::Session& session) : session_(session) {}
SessionRun::~SessionRun() = default;

lesson::Covers SessionRun::covers() const {
  if (puzzle != nullptr && !puzzle->game().solved()) {
    // Hide the checks, because the first violation would give away which rule is missing.
    lesson::Covers out;
    out.add({lesson::Coverable::kChecks, {}});
    return out;
  }
  return lesson == nullptr || lesson->presented ? lesson::Covers()
                                                : lesson::covers_of(lesson->walk());
}

std::uint64_t SessionRun::telling() const {
  if (const lesson::Covers now = covers(); now != told_) {
    told_ = now;
    ++telling_;
  }
  return telling_;
}

const sim::ClusterView& SessionRun::view() {
  const sim::ClusterView& whole = session_.view();
  const lesson::Covers now = covers();
  if (!now.any()) return whole;
  // Rebuild the cached view only when needed, because callers may hold references into it.
  const sim::Cluster::Moment moment = session_.cluster().moment();
  // Compare the position too, because time may pass without an event.
  const bool same = covered_.at == moment && covered_.view.position == whole.position;
  if (!same || covered_.covers != now) covered_ = {now, moment, now.seen(whole)};
  return covered_.view;
}

const std::vector<session::Milestone>& SessionRun::milestones() const {
  const auto& all = session_.milestones();
  if (!covers().hides(lesson::Coverable::kChecks)) return all;
  milestones_.clear();
  std::copy_if(all.begin(), all.end(), std::back_inserter(milestones_),
               [](const auto& one) { return one.kind != session::MilestoneKind::kViolation; });
  return milestones_;
}

presenting::Secrets SessionRun::secrets() const {
  return {covers(), lesson == nullptr || lesson->finished() ? nullptr : &lesson->walk()};
}

words::Narration SessionRun::words(const sim::Fact& fact) const {
  return presenting::fact_words(fact, session_.view().requests, secrets());
}

scene::Told SessionRun::told() const { return presenting::caption_of(session_, secrets()); }

void SessionRun::show_on(presenting::Stage& stage) {
  stage.show({view(), facts(), session_.milestones(), session_.violations(),
              session_.position().events, &session_.history_known(), &session_},
             covers(), presenting::pointed_by(lesson == nullptr ? nullptr : lesson->focus()));
}

const explain::Forecast& SessionRun::forecast(const sim::MessageView& message) const {
  static const explain::Forecast kCovered;
  if (covers().hides(lesson::Coverable::kForecast)) return kCovered;
  return forecasts_.of(session_.cluster(), message);
}

explain::NodeDatabase* SessionRun::database(raft::NodeId node) const {
  if (database_ == nullptr) database_ = std::make_unique<explain::NodeDatabase>();
  database_->look_at(session_.cluster(), node);
  return database_.get();
}

RunWords SessionRun::speech() const {
  return {tr_later("event {1}"), tr_later("{1} checks hold since event 1.")};
}

// Returns the results of the checks. Also continues the linearizability check within a time budget
// per frame.
explain::ChecksView SessionRun::checks(const std::optional<explain::HistoryCheck>& asked) const {
  if (covers().hides(lesson::Coverable::kChecks)) {
    explain::ChecksView covered;
    covered.violations = &session_.violations();
    covered.covered = true;
    return covered;
  }
  constexpr std::chrono::microseconds kSlice{1500};
  constexpr std::uint64_t kSteps = 2000;  // takes a few tenths of a millisecond
  const auto start = std::chrono::steady_clock::now();
  while (!session_.follow_history(kSteps) && std::chrono::steady_clock::now() - start < kSlice) {
  }
  return explain::checks_of(session_, asked);
}

bool SessionRun::found_unordered() const {
  if (covers().hides(lesson::Coverable::kChecks)) return false;
  const auto& found = session_.violations();
  return std::any_of(found.begin(), found.end(), [](const check::Violation& violation) {
    return violation.property == check::Property::kLinearizability;
  });
}

// The other branches are sorted by the time at which they end, latest first.
Run::Futures SessionRun::futures() {
  Futures futures{
      session_.tip().at, session_.known(), session_.branch(session_.active_branch()).name, {}};
  // A puzzle does not show undone moves as branches.
  const std::size_t branches = puzzle == nullptr ? session_.branches() : 0;
  for (std::size_t i = 0; i < branches; ++i) {
    if (i == session_.active_branch()) continue;
    const session::Branch& branch = session_.branch(i);
    futures.kept.push_back(
        {branch.name, i, session_.shared_with(i).at, session::end_position(branch).at});
  }
  std::stable_sort(futures.kept.begin(), futures.kept.end(),
                   [](const auto& a, const auto& b) { return b.tip < a.tip; });
  return futures;
}

Status SessionRun::act(const sim::Command& command) {
  return puzzle == nullptr ? session_.act(command) : puzzle->act(session_, command);
}

// In a lesson, a `tick` statement stops at the goal, just as playing does.
Status SessionRun::execute(const scenario::Statement& statement) {
  if (puzzle != nullptr) {
    const auto* command = std::get_if<sim::Command>(&statement.what);
    return command != nullptr ? act(*command) : Error{Code::kUnavailable, tr(kStandsStill)};
  }
  if (lesson == nullptr || lesson->presented || lesson->walk().waits() != lesson::Waits::kGoal)
    return session_.execute(statement);
  return lesson::execute_up_to(session_, statement, *lesson->walk().shown_step().goal());
}

Status SessionRun::step() {
  if (puzzle != nullptr && !session_.in_past()) return Error{Code::kUnavailable, tr(kStandsStill)};
  if (session_.step_event()) return ok();
  if (ends_here(&session_)) return Error{Code::kUnavailable, tr(kEndsHere)};
  return Error{Code::kUnavailable,
               tr("nothing more will happen: no node is running and no client is waiting")};
}

void SessionRun::tick() {
  if (puzzle == nullptr) session_.tick(sim::ticks(1));
}

Run::Passed SessionRun::pass(std::uint64_t millis) {
  constexpr std::chrono::milliseconds kSlice{8};  // simulation time budget per frame
  const auto start = std::chrono::steady_clock::now();
  if (puzzle != nullptr) return {true, false, tr(kStandsStill)};
  if (ends_here(&session_)) return {true, false, tr(kEndsHere)};
  if (!session_.fit_into(session::kMemoryBudget)) {
    return {true, false,
            tr("stopped: this run has used up its {1} MiB of memory. Save it, and start a new run",
               session::kMemoryBudget >> 20U)};
  }
  while (millis > 0) {
    const std::uint64_t piece = std::min<std::uint64_t>(millis, 500);
    if (const auto stop =
            ::step::run_to_stop(session_, stops, {session_.position().at.millis + piece}, finder))
      return {true, false, tr("stopped: {1}", stop->text())};
    millis -= piece;
    if (std::chrono::steady_clock::now() - start > kSlice) break;
  }
  // Drop the simulated time that did not fit into this frame's budget. The run slows down, and the
  // window reports that.
  return {false, millis > 0, ""};
}

std::optional<session::Target> SessionRun::landmark(session::Landmark kind, bool ahead) {
  const auto found = ahead ? session_.next(kind) : session_.previous(kind);
  if (!found) return std::nullopt;
  return session::AtPosition{*found};
}

}  // namespace ui
