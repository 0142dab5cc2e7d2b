#include "app/teaching/story/drafting/proof_draft.h"

#include <cstddef>
#include <optional>
#include <variant>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/document/source.h"

namespace story {
namespace {

struct ProofStep {
  std::string title{}, text{}, commands{};
};

// The first step has what comes before all captions.
std::vector<ProofStep> proof_steps(std::string_view scenario) {
  std::vector<ProofStep> steps(1);
  for (const std::string_view line : lesson::lines_of(scenario)) {
    const std::optional<scenario::Statement> statement = scenario::parse_line(line).statement;
    if (!statement) continue;
    if (const auto* caption = std::get_if<scenario::Say>(&statement->what)) {
      steps.push_back(
          {.text = words::tr("{1}.", words::Phrase::as_is(caption->text).capitalised().text())});
    } else {
      steps.back().commands += std::string(line) + "\n";
    }
  }
  return steps;
}

std::string leadership_title(const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  return leader == nullptr ? words::phrase("Term {1}: no leader", view.term).text()
                           : words::phrase("Term {1}: {2} leads", leader->term, leader->id).text();
}

// The proof's last lines say what it is about: an entry, an election, or all logs.
std::string proof_focus(const std::string& claims, bool has_begun) {
  std::string focus = "panel logs, show terms";
  for (std::string_view line : lesson::lines_of(claims)) {
    if (lesson::take_word(line) != "expect") continue;
    const std::string_view what = lesson::take_word(line);
    if (what == "committed" || what == "disks")
      focus += ", log " + std::string(lesson::trimmed(line.substr(0, line.find(':'))));
    if (has_begun && (what == "leader" || what == "not")) focus += ", show vote";
  }
  return focus;
}

}  // namespace

Result<std::string> draft_proof(std::string_view scenario, const std::string& title,
                                const std::vector<std::string>& names) {
  using words::tr;
  constexpr std::size_t kStepsInMinute = 4;
  session::RunOutcome outcome = session::run_scenario_text(scenario, "proof", {});
  if (outcome.exit != session::Exit::kOk || !outcome.session)
    return Error{Code::kInvalidArgument, outcome.message};
  session::Session& run = *outcome.session;
  std::vector<sim::Position> ends;
  for (const session::Mark& mark : run.marks()) {
    if (mark.kind == session::MarkKind::kNote) ends.push_back(mark.at);
  }
  std::vector<ProofStep> steps = proof_steps(scenario);
  for (std::size_t i = 1; i < ends.size(); ++i) {
    RAFT_TRY(run.seek(session::AtPosition{ends[i]}));
    steps[i].title = leadership_title(run.view());
  }
  const bool boots = !run.view().config.boots.empty();
  steps.back().title = tr("The result");
  steps.front().title = tr("The start");
  steps.front().text =
      boots ? tr("These are the drawn logs. Each box is an entry, and shows its term.")
            : tr("All logs are empty.");

  std::string text = "---\ntitle: " + as_value(title) +
                     "\ngoal: " + as_value(tr("A run of Raft proves an answer about drawn logs.")) +
                     "\nminutes: " + std::to_string((steps.size() - 1) / kStepsInMinute + 1) +
                     "\nneeds: []\n";
  for (const std::string& name : names) text += (&name == names.data() ? "names: " : " ") + name;
  text += names.empty() ? "---\n" : "\n---\n";
  for (const ProofStep& step : steps) {
    text += "\n## " + as_markdown(step.title) + "\n\n```raft\n" + step.commands +
            "```\n\n```focus\n" + proof_focus(steps.back().commands, &step != steps.data()) +
            "\n```\n\n" + as_markdown(step.text) + "\n";
  }
  return text;
}

}  // namespace story
