#include "app/explaining/script/trials.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <string_view>
#include <utility>
#include <variant>

#include "app/explaining/script/written_line.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"

namespace script {
namespace {

using words::phrase;

// A line that has run no event and taken no time cannot change the run.
bool is_worth_leaving_out(std::string_view text, const Line& line) {
  if (line.state == LineState::kHeld) {
    const auto statement = first_statement(text);
    if (statement && scenario::is_expectation(*statement)) return false;
  }
  if (line.state != LineState::kNothing) return line.from != line.to;
  return !scenario::parse_words(text, nullptr).statements.empty();
}

// Returns the last line whose absence could change the verdict. A check is no cause of its own
// result, but a line during which a property is violated can be one.
std::size_t last_line_to_try(const Run& run) {
  const Verdict& verdict = *run.verdict;
  if (verdict.line != 0) return verdict.line - (verdict.violation ? 0 : 1);
  for (std::size_t line = run.lines.size(); line > 0; --line) {
    if (run.lines[line - 1].state == LineState::kHeld) return line - 1;
  }
  return run.lines.size();
}

// An `until` waits by itself, and a refused command checks nothing.
bool can_come_too_early(const Verdict& verdict) {
  return verdict.violation ||
         (verdict.failed &&
          scenario::is_statement_of<scenario::Expect, scenario::Never>(*verdict.failed));
}

// Returns the first false part of `tried` that the scenario as it is does not have. May be null.
const explain::LinePart* new_false_part(const Verdict& original, const Verdict& tried) {
  for (std::size_t i = 0; i < tried.parts.size(); ++i) {
    const explain::LinePart& part = tried.parts[i];
    if (part.to_blame && (i >= original.parts.size() || !original.parts[i].to_blame ||
                          original.parts[i].actual != part.actual))
      return &part;
  }
  return nullptr;
}

// A step's digest covers all calls and answers of its process so far.
bool has_only_known_answers(const own::Program& fresh, const own::Program& original) {
  std::set<std::uint64_t> known;
  for (const own::Step& step : original.steps()) known.insert(step.digest);
  return std::all_of(fresh.steps().begin(), fresh.steps().end(),
                     [&](const own::Step& step) { return known.contains(step.digest); });
}

void judge_trial(const Verdict& original, const Verdict& tried, Trial& trial) {
  trial.end = TrialEnd::kPasses;
  if (tried.exit == session::Exit::kOk) return;
  trial.line = tried.line;
  trial.result = phrase("line {1} fails", tried.line);
  bool is_alike = tried.exit == original.exit && tried.line == original.line;
  if (!tried.began) {
    trial.result = phrase("it does not start");
  } else if (tried.violation) {
    trial.result = explain::failure_of(*tried.violation).brief;
    is_alike = original.violation && original.violation->property == tried.violation->property;
  } else if (const explain::LinePart* part = is_alike ? new_false_part(original, tried) : nullptr) {
    trial.result = part->found;
    is_alike = false;
  } else if (is_alike && tried.failed && tried.parts.empty()) {
    // A refused command has only its error to compare.
    is_alike =
        original.parts.empty() && (!std::holds_alternative<sim::Command>(tried.failed->what) ||
                                   tried.message == original.message);
  }
  trial.end = is_alike ? TrialEnd::kFailsAlike : TrialEnd::kFailsOtherwise;
}

}  // namespace

std::size_t count_of(const std::vector<Trial>& trials, TrialEnd end) {
  return static_cast<std::size_t>(std::count_if(
      trials.begin(), trials.end(), [end](const Trial& trial) { return trial.end == end; }));
}

Trials::Trials(std::string text, Options options, Run run, session::Recording recording,
               std::function<bool()> patience)
    : text_(std::move(text)),
      options_(std::move(options)),
      run_(std::move(run)),
      recording_(std::move(recording)),
      patience_(std::move(patience)) {
  options_.verdict_only = true;
  options_.run.listener = nullptr;
  options_.run.begun = {};
  if (options_.run.program && options_.run.program->may_run())
    options_.run.core = std::exchange(options_.run.program, nullptr)->command();
  core_differs_ = verdict().core_differs;
  if (!options_.run.core.empty()) run_.checkpoints.reset();
  const std::size_t last = last_line_to_try(run_);
  std::string_view rest = text_;
  for (std::size_t line = 1; line <= last; ++line) {
    std::string_view one = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), one.size() + 1));
    one.remove_prefix(std::min(one.size(), one.find_first_not_of(" \t")));
    if (one.ends_with('\r')) one.remove_suffix(1);
    if (is_worth_leaving_out(one, run_.lines[line - 1])) lines_.push_back({line, std::string(one)});
  }
  // The last lines come first, because their trials share the most with the run.
  untried_.resize(lines_.size());
  std::iota(untried_.begin(), untried_.end(), 0);
  for (std::uint64_t other = 1; seeds_.size() < kOtherSeeds; ++other) {
    if (other != recording_.config.seed) seeds_.push_back({other});
  }
}

void Trials::examine(std::vector<std::size_t> faults, std::vector<std::size_t> suspects,
                     const std::vector<Cure>& cures) {
  if (std::exchange(examined_, true)) return;
  faults_ = std::move(faults);
  suspects_ = std::move(suspects);
  if (!runner_) {
    std::stable_partition(untried_.begin(), untried_.end(), [this](std::size_t place) {
      return std::count(suspects_.begin(), suspects_.end(), lines_[place].number) == 0;
    });
  }
  if (faults_.size() > 1) follow_ups_.push_back({FollowUp::Kind::kAllFaults});
  if (!suspects_.empty()) follow_ups_.push_back({FollowUp::Kind::kFaultsTogether});
  for (const Cure cure : cures)
    follow_ups_.push_back({.kind = FollowUp::Kind::kCure, .cure = cure});
}

void Trials::limit_lines() {
  constexpr std::uint64_t kLeast = 400'000, kWholeRuns = 16;
  effort_for_lines_ = std::max(kLeast, kWholeRuns * verdict().end.events);
}

bool Trials::done(Only only) const {
  const bool has_lines_left = !untried_.empty() || !follow_ups_.empty();
  return core_differs_ || ((only == Only::kSeeds || !has_lines_left) &&
                           (only == Only::kLines || seeds_tried_ == seeds_.size()));
}

std::uint64_t Trials::effort() {
  const session::Session* session = runner_ ? runner_->session() : nullptr;
  return effort_ + (session != nullptr ? session->position().events - runner_->reused_events() : 0);
}

bool Trials::work(const std::function<bool()>& more, Only only) {
  const auto goes_on = [&] { return !impatient_ && (!more || more()); };
  if (only != Only::kAll && running_ != Only::kAll && running_ != only) runner_.reset();
  while (!done(only)) {
    if (!runner_) begin_next(only);
    if (runner_->work(goes_on) && !impatient_) conclude();
    if (!goes_on()) break;
  }
  // This ends an own core's processes. A call that the user has cut short must not count as its
  // answer.
  if (std::exchange(impatient_, false) || done()) {
    runner_.reset();
    options_.run.program = nullptr;
    core_repeated_ = false;
  }
  return done(only);
}

void Trials::begin_next(Only only) {
  constexpr std::uint64_t kEffortOfStart = 200;
  effort_ += kEffortOfStart + run_.lines.size();
  orphan_ = 0;
  if (!options_.run.core.empty() && !core_repeated_) {
    if (auto program = own::Program::of_command(options_.run.core)) {
      options_.run.program = *std::move(program);
      options_.run.program->set_patience([this] {
        impatient_ = impatient_ || (patience_ && !patience_());
        return !impatient_;
      });
    }
    checked_calls_ = 0;
    running_ = Only::kAll;
    runner_.emplace(text_, options_);
  } else if (only != Only::kSeeds && !untried_.empty()) {
    Trial& trial = lines_[untried_.back()];
    LeftOut shorter = without(text_, static_cast<std::size_t>(trial.number));
    orphan_ = shorter.orphan;
    trial.repairs = std::move(shorter.repairs);
    trial.needs_repairs_gone = shorter.needs_repairs_gone;
    running_ = Only::kLines;
    runner_.emplace(std::move(shorter.text), options_, &run_);
  } else if (only != Only::kSeeds && !follow_ups_.empty()) {
    running_ = Only::kLines;
    runner_.emplace(text_for(follow_ups_.front()), options_, &run_);
  } else {
    Options options = options_;
    options.run.seed = seeds_[seeds_tried_].number;
    running_ = Only::kSeeds;
    runner_.emplace(text_, std::move(options));
  }
}

LeftOut Trials::without(std::string_view text, std::size_t line) {
  if (!original_) {
    if (auto booted = session::Session::replay(recording_, session::AtEvent{0}))
      original_ = *std::move(booted);
  }
  return leave_out(text, {run_.lines, original_ ? &*original_ : nullptr}, line);
}

// Keeps only those of the faults that change nothing if they are left out alone, and returns the
// text without them all. Each may only look harmless, because another one does the same harm.
std::string Trials::without_harmless(std::vector<std::size_t>& faults) {
  std::erase_if(faults, [this](std::size_t line) {
    return std::none_of(lines_.begin(), lines_.end(), [line](const Trial& trial) {
      return trial.number == line && trial.end == TrialEnd::kFailsAlike;
    });
  });
  std::string text = text_;
  for (const std::size_t line : faults) text = without(text, line).text;
  return text;
}

std::string Trials::text_for(const FollowUp& next) {
  if (next.kind == FollowUp::Kind::kCure) return with_cure(text_, next.cure);
  if (next.kind == FollowUp::Kind::kAllFaults) return without_harmless(faults_);
  if (next.kind == FollowUp::Kind::kFaultsTogether) return without_harmless(suspects_);
  // The check makes up for the time of the omitted line, and waits a little more.
  constexpr sim::Duration kLonger = sim::ticks(50);
  const auto number = static_cast<std::size_t>(lines_[next.trial].number);
  const Line& line = run_.lines[number - 1];
  const sim::Duration wait{kLonger.millis + (line.to ? (line.to->at - line.from->at).millis : 0)};
  WrittenLines lines = written_lines(without(text_, number).text);
  const std::size_t place = verdict().violation ? lines.size() : verdict().line - 1;
  lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(place),
               {"tick " + sim::short_text(wait)});
  return joined_like(text_, lines);
}

bool Trials::has_core_changed_answers() {
  if (!options_.run.program) return false;
  if (running_ == Only::kAll && recording_.config.program &&
      !has_only_known_answers(*options_.run.program, *recording_.config.program))
    return true;
  for (; checked_calls_ < options_.run.program->steps().size(); ++checked_calls_) {
    if (options_.run.program->steps()[checked_calls_].not_repeated) return true;
  }
  return false;
}

void Trials::conclude() {
  const Verdict tried = *runner_->run().verdict;
  effort_ = effort();
  runner_.reset();
  core_repeated_ = true;
  core_differs_ =
      has_core_changed_answers() || (running_ == Only::kAll && tried.digest != verdict().digest);
  if (core_differs_) {
    for (std::vector<Trial>* trials : {&lines_, &seeds_}) {
      for (Trial& trial : *trials) trial = {trial.number, trial.text};
    }
    cleared_.clear();
    joint_causes_.clear();
  }
  if (core_differs_ || running_ == Only::kAll) return;
  if (running_ == Only::kLines && untried_.empty()) return conclude_follow_up(tried);
  const std::size_t place = running_ == Only::kLines ? untried_.back() : seeds_tried_++;
  if (running_ == Only::kLines) untried_.pop_back();
  if (effort_ > effort_for_lines_) untried_.clear();
  Trial& trial = (running_ == Only::kLines ? lines_ : seeds_)[place];
  judge_trial(verdict(), tried, trial);
  if (running_ == Only::kLines && trial.end == TrialEnd::kPasses && checks_later_ &&
      can_come_too_early(verdict()))
    follow_ups_.push_back({FollowUp::Kind::kLaterCheck, place});
  if (orphan_ == 0 || trial.line != orphan_ || tried.violation) return;
  trial.end = TrialEnd::kFailsOtherwise;
  trial.result = phrase("line {1} needs its request", orphan_);
}

void Trials::conclude_follow_up(const Verdict& tried) {
  const FollowUp done = follow_ups_.front();
  follow_ups_.pop_front();
  Verdict as_numbered_before = tried;
  if (done.kind == FollowUp::Kind::kLaterCheck && tried.line >= verdict().line)
    as_numbered_before.line = tried.line - 1;
  Trial outcome;
  judge_trial(verdict(), as_numbered_before, outcome);
  if (done.kind == FollowUp::Kind::kCure) {
    if (!cure_ && outcome.end == TrialEnd::kPasses) cure_ = done.cure;
  } else if (done.kind == FollowUp::Kind::kAllFaults) {
    if (outcome.end == TrialEnd::kPasses && faults_.size() > 1) joint_causes_ = faults_;
  } else if (done.kind == FollowUp::Kind::kFaultsTogether) {
    if (outcome.end == TrialEnd::kFailsAlike && joint_causes_.empty()) cleared_ = suspects_;
  } else {
    // A longer wait may change the wrong value, as when a term keeps rising.
    Trial& trial = lines_[done.trial];
    const auto statement = first_statement(trial.text);
    const bool is_wait = statement && scenario::moves_time(*statement);
    if (outcome.end == TrialEnd::kFailsAlike ||
        (is_wait && !tried.violation && outcome.line == verdict().line))
      trial.end = TrialEnd::kTooEarly;
  }
}

std::optional<std::vector<std::uint64_t>> Trials::passes_without() const {
  if (core_differs_ || !done(Only::kLines) || count_of(lines_, TrialEnd::kNotTried) > 0)
    return std::nullopt;
  std::vector<std::uint64_t> numbers;
  for (const Trial& trial : lines_) {
    const bool passes = trial.end == TrialEnd::kPasses || trial.end == TrialEnd::kTooEarly;
    if (passes && !trial.needs_repairs_gone) numbers.push_back(trial.number);
  }
  return numbers;
}

}  // namespace script
