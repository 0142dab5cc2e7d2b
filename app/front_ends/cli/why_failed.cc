// raftarium why FILE failed: explains the first failing line of a scenario.
#include <chrono>
#include <cstdio>

#include "app/checking/experiment/known_faults.h"
#include "app/explaining/script/inquiry.h"
#include "app/explaining/script/trial_words.h"
#include "app/front_ends/cli/failed_run.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/front_ends/cli/why_output.h"
#include "app/front_ends/cli/written_files.h"
#include "app/support/files/text_file.h"

namespace cli {
namespace {

using script::TrialEnd;

void print_unless_empty(const words::Phrase& text, const std::string& indent = "") {
  if (!text.empty()) print_one_line(indent + text.english());
}

void print_title(const script::Reason& reason) { print_one_line(reason.title.english() + "."); }

// The first title is printed already.
void print_explanation(const script::Explanation& explanation,
                       const std::vector<explain::LinePart>& parts, const script::Trials& trials) {
  for (const script::Reason& reason : explanation.reasons) {
    if (&reason != &explanation.reasons.front()) {
      print_line("");
      print_title(reason);
    }
    for (const std::string& line : reason.printed) print_one_line("  " + line);
    print_unless_empty(text_of(reason));
    print_unless_empty(why::principles_text(reason.answer.chain));
    if (&reason == &explanation.reasons.front()) print_unless_empty(cure_remark(trials));
    print_chain(reason.answer.chain);
    print_causes("events", reason.events);
  }
  if (!explanation.later.empty()) print_line("\n" + why::sentence(explanation.later).english());
  print_causes(explanation.faults_title.english(), explanation.faults);
  if (!parts.empty()) print_line("\nthe parts of the condition");
  for (const explain::LinePart& part : parts) {
    print_one_line((part.holds ? "  yes  " : "  NO   ") + part.subject.english() + ": expected " +
                   part.expected.english() + ", actual " + part.actual.english());
  }
}

void print_trials(const script::Trials& trials) {
  print_line_now("\nwhat it depends on");
  print_unless_empty(lines_summary(trials), "  ");
  if (trials.core_differs()) return;
  for (const TrialEnd end :
       {TrialEnd::kPasses, TrialEnd::kTooEarly, TrialEnd::kFailsOtherwise, TrialEnd::kFailsAlike}) {
    if (count_of(trials.without_lines(), end) == 0) continue;
    const bool lists_lines = end != TrialEnd::kFailsAlike;
    print_one_line("  " + group_title(trials, end).english() + (lists_lines ? ":" : "."));
    for (const script::Trial& trial : trials.without_lines()) {
      if (trial.end != end || !lists_lines) continue;
      const words::Phrase remark = trial_remark(trial);
      print_one_line("    line " + std::to_string(trial.number) + "  " + trial.text +
                     (remark.empty() ? "" : "  (" + remark.english() + ")"));
    }
  }
  print_unless_empty(lines_remark(trials), "  ");
  print_line("\nother seeds");
  print_unless_empty(why::sentence(seeds_summary(trials)), "  ");
  print_unless_empty(seeds_remark(trials), "  ");
}

// A trial may never end, so the lines and the seeds each get a limited time. Ctrl+C ends the
// trials, but not the program.
void try_for_a_while(script::Trials& trials, script::Trials::Only only, Interrupt& interrupt) {
  constexpr std::chrono::seconds kLongest{20};
  StatusLine status;
  status.show("running it without each line, and with other seeds; Ctrl+C stops");
  const auto end = std::chrono::steady_clock::now() + kLongest;
  trials.work([&] { return !interrupt.came() && std::chrono::steady_clock::now() < end; }, only);
}

Status write_cured(const std::string& out, const std::string& text, const script::Trials* trials) {
  if (trials != nullptr && trials->cure())
    return write_text(out, script::with_cure(text, *trials->cure()));
  message(out + " was not written, because no option is known to change the result");
  return ok();
}

json::Object line_part_json(const explain::LinePart& part) {
  return {{"text", (part.wanted ? "" : "not ") + scenario::print(part.predicate)},
          {"holds", part.holds},
          {"expected", part.expected.english()},
          {"actual", part.actual.english()}};
}

json::Object seed_trial_json(const script::Trial& trial) {
  return {
      {"seed", trial.number},
      {"passes",
       trial.end == TrialEnd::kNotTried ? nullptr : json::Value(trial.end == TrialEnd::kPasses)},
      {"line", line_json(trial.line)}};
}

// `trials` is null if the scenario passes.
void print_failure_json(const script::Verdict& verdict, const std::vector<explain::LinePart>& parts,
                        const script::Explanation& explanation, const script::Trials* trials) {
  std::vector<std::string> sentences;
  std::vector<why::Cause> events = explanation.faults;
  for (const script::Reason& reason : explanation.reasons) {
    sentences.push_back(reason.title.english() + ".");
    if (const words::Phrase text = text_of(reason); !text.empty())
      sentences.push_back(text.english());
    if (const words::Phrase rules = why::principles_text(reason.answer.chain); !rules.empty())
      sentences.push_back(rules.english());
    events.insert(events.end(), reason.events.begin(), reason.events.end());
  }
  if (!explanation.later.empty()) sentences.push_back(why::sentence(explanation.later).english());
  if (trials != nullptr && trials->cure()) sentences.push_back(cure_remark(*trials).english());
  script::sort_by_time(events);
  why::Answer answer{.holds = trials != nullptr, .events = events};
  for (const explain::LinePart& part : parts) answer.conditions.push_back({part.found, part.holds});
  const why::Answer& asked = explanation.reasons.front().answer;
  answer.nodes = asked.nodes;
  answer.difference = asked.difference;
  answer.chain = asked.chain;
  print_line(why_answer_json("failed", joined(sentences, " "), answer, {})
                 .add("line", line_json(verdict.line))
                 .add("parts", json::list_of(parts, line_part_json))
                 .add("passes_without", trials != nullptr ? trials->passes_without() : std::nullopt)
                 .add("other_seeds",
                      trials != nullptr
                          ? json::Value(json::list_of(trials->other_seeds(), seed_trial_json))
                          : nullptr)
                 .text());
}

}  // namespace

Result<Exit> why_failed(const Arguments& arguments, const std::string& out) {
  const std::string& file = arguments.rest().front();
  if (arguments.has("--at"))
    return usage_error(
        "--at does not go with the question 'failed', which is about the whole scenario");
  if (is_recording(file) || files::ending_of(file) == ".jsonl")
    return usage_error(
        "only a scenario has lines that can fail; for a recording or a trace, ask 'violated'");
  script::Options options{.file = file};
  RAFT_TRY_ASSIGN(options.run.seed, arguments.number("--seed"));
  options.run.core = arguments.value("--core").value_or("");
  RAFT_TRY_ASSIGN(const std::string text, scenario_in(file));
  script::Runner runner(text, options);
  runner.work();
  const script::Verdict& verdict = *runner.run().verdict;
  if (!verdict.began) return fail(verdict.exit, verdict.message);
  const bool as_json = arguments.has("--json");
  if (verdict.exit == Exit::kOk) {
    const script::Explanation nothing{
        .reasons = {{words::Phrase::as_is("No line fails: the scenario passes")}}};
    as_json ? print_failure_json(verdict, {}, nothing, nullptr)
            : print_title(nothing.reasons.front());
    if (!verdict.note.empty()) message(verdict.note);
    if (!out.empty()) RAFT_TRY(write_cured(out, text, nullptr));
    return Exit::kOk;
  }
  script::Inquiry inquiry(runner.session()->recording(), runner.run());
  inquiry.work();
  // A violation comes before the line at which the run has stopped.
  const auto parts = verdict.violation ? std::vector<explain::LinePart>() : verdict.parts;
  script::Explanation explanation = inquiry.explanation();
  if (!as_json) print_title(explanation.reasons.front());
  std::fflush(stdout);
  Interrupt interrupt;
  script::Trials trials(text, options, runner.run(), runner.session()->recording(),
                        [&interrupt] { return !interrupt.came(); });
  trials.limit_lines();
  put_to_trial(explanation, trials);
  try_for_a_while(trials, script::Trials::Only::kLines, interrupt);
  judge_suspects(explanation, trials);
  if (!as_json) print_explanation(explanation, parts, trials);
  remark(experiment::known_faults_remark(*runner.session(), experiment::RulesFrom::kScenario));
  try_for_a_while(trials, script::Trials::Only::kSeeds, interrupt);
  interrupt.forget();
  as_json ? print_failure_json(verdict, parts, explanation, &trials) : print_trials(trials);
  if (!out.empty()) RAFT_TRY(write_cured(out, text, &trials));
  return Exit::kOk;
}

}  // namespace cli
