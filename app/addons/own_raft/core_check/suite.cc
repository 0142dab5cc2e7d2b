#include "app/addons/own_raft/core_check/suite.h"

#include <algorithm>
#include <utility>

#include "app/addons/own_raft/core_check/case_run.h"
#include "app/addons/own_raft/core_check/causes.h"
#include "app/addons/own_raft/core_check/play.h"
#include "app/addons/own_raft/small_cases/group.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"

namespace core_check {
namespace {

using words::Phrase;
using words::phrase;

// What a row has found by itself, whatever the other rows have found.
struct RowResult {
  Row row{};
  Outcome outcome{};  // Causes compares these
};

struct SuiteEntry {
  Behaviour behaviour{};  // that of a group has no scenario
  std::optional<small_cases::Group> group{};
  std::optional<RowResult> result{};
};

SuiteEntry entry_of_group(const small_cases::Group& group, Course course,
                          const std::vector<Behaviour>& behaviours) {
  SuiteEntry entry{.group = group};
  entry.behaviour.name = group.name;
  entry.behaviour.part = course == Course::kMit ? group.lab_part : group.part;
  std::vector<std::string>& bases = entry.behaviour.builds_on;
  for (const Behaviour& basis : behaviours) {
    if (std::count(group.builds_on.begin(), group.builds_on.end(), basis.name) == 0) continue;
    bases.push_back(basis.name);
    bases.insert(bases.end(), basis.builds_on.begin(), basis.builds_on.end());
  }
  return entry;
}

Row untried_row(const SuiteEntry& entry) {
  return {.name = entry.behaviour.name,
          .part = entry.behaviour.part,
          .title = entry.group ? entry.group->title : Phrase::of_key(entry.behaviour.title),
          .group = entry.group.has_value(),
          .scenario = std::string(entry.behaviour.scenario)};
}

Result<RowResult> check_behaviour(const SuiteEntry& entry, const std::string& command,
                                  const own::Patience& patience) {
  RowResult result{untried_row(entry)};
  auto& [row, outcome] = result;
  RAFT_TRY_ASSIGN(outcome, play(entry.behaviour, command, patience));
  row.why = outcome.said;
  row.suspicion = outcome.suspected;
  row.difference = outcome.difference;
  row.timed_out = outcome.timed_out;
  row.event = outcome.event;
  row.node = outcome.node;
  for (const check::Difference& found : session::differences_of(*outcome.session)) {
    if (found.name == row.difference && found.at.events >= row.event && row.rule.empty())
      row.rule = found.rule;
  }
  return result;
}

void add_failed_case(RowResult& result, const small_cases::Failure& failure,
                     const std::string& command, const own::Patience& patience) {
  auto& [row, outcome] = result;
  const small_cases::Case& deciding = failure.run[failure.deciding];
  row.why = small_cases::why(failure);
  row.difference = failure.breach.rule;
  row.node = deciding.node();
  row.smallest = small_cases::describe(failure);
  row.smallest.push_back(phrase("entries are written as index:term"));
  const bool ended = deciding.answers.size() < deciding.calls.size();
  outcome.cause = ended ? row.why.english() : row.difference;
  std::optional<CaseRun> run = run_of_case(failure, row.title.english(), command, patience);
  if (!run) {
    row.calls = calls_of_case(failure);
    return;
  }
  row.scenario = std::move(run->scenario);
  row.event = run->event;
  // A behaviour would know the same mistake by this name.
  for (const check::Difference& found : session::differences_of(run->session)) {
    if (found.at.events == row.event && outcome.difference.empty()) outcome.difference = found.name;
  }
  outcome.session = std::move(run->session);
}

Result<RowResult> check_group(const SuiteEntry& entry, small_cases::Depth depth,
                              const std::string& command, const own::Patience& patience,
                              std::uint64_t& tried) {
  RAFT_TRY_ASSIGN(const auto trial, small_cases::Trial::of(*entry.group, depth, command, patience));
  while (trial->go_on() && patience()) tried = trial->tally().tried;
  const small_cases::Tally& tally = trial->tally();
  RowResult result{untried_row(entry)};
  auto& [row, outcome] = result;
  row.cases = tally.tried;
  for (const auto& left_out : tally.not_checked)
    row.left_out.push_back({left_out.stories, left_out.why});
  outcome.holds = tally.holds();
  outcome.checked = outcome.holds || tally.failure;
  outcome.answers = true;
  if (tally.failure && patience()) add_failed_case(result, *tally.failure, command, patience);
  if (!outcome.checked) {
    row.why = phrase("not checked: {1}", row.left_out.empty()
                                             ? phrase("your core came into none of these cases")
                                             : row.left_out.front().why);
  }
  return result;
}

Verdict verdict_of(const Outcome& outcome) {
  if (outcome.holds) return Verdict::kHolds;
  return outcome.checked ? Verdict::kFails : Verdict::kNotChecked;
}

}  // namespace

struct Suite::State {
  // Groups and behaviours have other words for one mistake, so Causes cannot compare them. A group
  // uses most of the core, so it waits for any earlier mistake that is proven.
  std::optional<std::string> likely_cause(std::size_t place) const {
    const std::string& difference = entries[place].result->outcome.difference;
    for (std::size_t i = 0; i < place; ++i) {
      if (rows[i].verdict != Verdict::kFails) continue;
      const bool same = !difference.empty() && entries[i].result->outcome.difference == difference;
      if (rows[place].group ? same || !rows[i].timed_out : same && rows[i].group)
        return rows[i].name;
    }
    return std::nullopt;
  }

  void give_verdicts() {
    Causes causes;
    for (std::size_t i = 0; i < entries.size(); ++i) {
      const std::optional<RowResult>& result = entries[i].result;
      if (!result) continue;
      Row& row = rows[i] = result->row;
      row.verdict = verdict_of(result->outcome);
      const auto earlier = causes.add(entries[i].behaviour, result->outcome, likely_cause(i));
      if (!earlier) continue;
      row.verdict = Verdict::kNotChecked;
      row.stopped_by = *earlier;
      row.why = phrase("not checked: {1}", phrase("first mend what fails in {1}", *earlier));
    }
  }

  // Only a behaviour tells a program that is no core from a core that fails.
  Status check_that_it_answers(const own::Patience& patience) const {
    RAFT_TRY_ASSIGN(const Outcome outcome, play(entries.front().behaviour, command, patience));
    return outcome.answers ? ok() : Status(no_core(outcome));
  }

  Error no_core(const Outcome& outcome) const {
    return {Code::kIo,
            "'" + command + "' does not answer as a core: " + outcome.why +
                "; check the command, or begin with a copy of skeleton.py (docs/own-core.md)"};
  }

  std::string command;
  small_cases::Depth depth = small_cases::Depth::kDefault;
  std::vector<SuiteEntry> entries;
  std::vector<Row> rows;  // one for each entry
  bool has_answered = false;
};

Suite::Suite(std::string command, Course course, bool thorough)
    : state_(std::make_unique<State>()) {
  state_->command = std::move(command);
  if (thorough) state_->depth = small_cases::Depth::kThorough;
  std::vector<SuiteEntry>& entries = state_->entries;
  const std::vector<Behaviour> behaviours = all(course);
  for (const Behaviour& behaviour : behaviours) entries.push_back({behaviour});
  for (const small_cases::Group& group : small_cases::groups()) {
    SuiteEntry entry = entry_of_group(group, course, behaviours);
    const auto next_part = std::find_if(entries.begin(), entries.end(), [&](const auto& other) {
      return other.behaviour.part > entry.behaviour.part;
    });
    entries.insert(next_part, std::move(entry));
  }
  for (const SuiteEntry& entry : entries) state_->rows.push_back(untried_row(entry));
}

Suite::Suite(Suite&& other) noexcept = default;
Suite& Suite::operator=(Suite&& other) noexcept = default;
Suite::~Suite() = default;

const std::vector<Row>& Suite::rows() const { return state_->rows; }

Result<std::optional<session::Session>> Suite::check(std::size_t row, const Progress& progress) {
  SuiteEntry& entry = state_->entries[row];
  std::uint64_t tried = 0;
  bool wanted = true;
  const own::Patience patience = [&] { return wanted = wanted && (!progress || progress(tried)); };
  RAFT_TRY_ASSIGN(RowResult result,
                  entry.group ? check_group(entry, state_->depth, state_->command, patience, tried)
                              : check_behaviour(entry, state_->command, patience));
  Status answers = result.outcome.answers ? ok() : Status(state_->no_core(result.outcome));
  if (wanted && entry.group && !result.outcome.holds && !state_->has_answered)
    answers = state_->check_that_it_answers(patience);
  if (!patience()) return Error{Code::kUnavailable, "the check was cancelled"};
  RAFT_TRY(answers);
  state_->has_answered = true;
  std::optional<session::Session> run = std::exchange(result.outcome.session, std::nullopt);
  if (run) session::program_of(*run)->set_patience({});
  entry.result = std::move(result);
  state_->give_verdicts();
  return run;
}

std::optional<std::size_t> Suite::untried_basis(std::size_t row) const {
  const std::vector<Row>& rows = state_->rows;
  if (rows[row].verdict != Verdict::kNotChecked || !rows[row].stopped_by.empty())
    return std::nullopt;
  const std::vector<std::string>& bases = state_->entries[row].behaviour.builds_on;
  for (std::size_t i = 0; i < row; ++i) {
    if (rows[i].verdict == Verdict::kNotTried &&
        std::count(bases.begin(), bases.end(), rows[i].name) != 0)
      return i;
  }
  return std::nullopt;
}

}  // namespace core_check
