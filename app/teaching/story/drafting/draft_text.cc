#include "app/teaching/story/drafting/draft_text.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/script_errors.h"
#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/document/cutting.h"

namespace story {
namespace {

// Stands where the lesson ends before its run does. A teacher's text cannot look like this, because
// as_markdown() escapes it.
constexpr const char* kEndOfDraft = "<!-- end of draft -->";

// Returns the scenario as a step with two blocks: the header, and the commands. Marks are left out,
// because they become titles and prose.
std::string as_one_step(const std::string& scenario) {
  std::string text = "\n## The run\n\n```raft\n";
  bool in_header = true;
  for (const std::string_view line : lesson::lines_of(scenario)) {
    const std::optional<scenario::Statement> statement = scenario::parse_line(line).statement;
    if (!statement) continue;
    const auto* command = std::get_if<sim::Command>(&statement->what);
    const bool header = scenario::is_only_for_header(*statement) ||
                        (command != nullptr && std::holds_alternative<sim::SetOption>(*command));
    if (!header && std::exchange(in_header, false)) text += "```\n\n```raft\n";
    if (!scenario::is_statement_of<scenario::Say, scenario::Bookmark>(*statement))
      text += std::string(line) + "\n";
  }
  return text + "```\n";
}

// As for any lesson: 180 words a minute, each question with one comment, and 10 seconds a step.
std::size_t minutes_needed(const std::vector<DraftStep>& steps) {
  constexpr std::size_t kColumnsForSecond = 15, kSecondsForStep = 10;
  std::string read;
  for (const DraftStep& step : steps) {
    read += step.title.text() + step.text.text() + step.caption;
    for (const Question& question : step.questions) {
      read += question.text.text();
      for (const Choice& one : question.choices)
        read += one.text.text() + (one.right ? one.reason.text() : "");
    }
  }
  const std::size_t seconds =
      characters::columns_of(read) / kColumnsForSecond + kSecondsForStep * steps.size();
  return std::min<std::size_t>((seconds + 59) / 60, 600);
}

// Returns all that follows the step's commands.
Lines lines_after_commands(const DraftStep& step) {
  Lines lines = paragraph_lines(step.text.text() + "\n" + step.caption);
  if (!step.focus.empty()) lines.insert(lines.begin(), {"", "```focus", step.focus, "```"});
  if (!step.notes.empty())
    lines.insert(lines.end(), {"", "```raft notes", as_markdown(step.notes.text()), "```"});
  for (const Question& question : step.questions) {
    for (std::string& line : question_lines(proposal_of(question)))
      lines.push_back(std::move(line));
  }
  return lines;
}

Status add_step_trims(Played& played, const sim::Position& start, const DraftStep& step,
                      std::vector<Insertion>& insertions) {
  Span span{start, step.end};
  if (span.has(step.shown_from)) {
    const Span skipped{span.from, step.shown_from};
    for (Insertion& mark : skipped == span ? skip_marks(skipped) : trim_marks(skipped))
      insertions.push_back(std::move(mark));
    span.from = step.shown_from;
  }
  RAFT_TRY_ASSIGN(const std::vector<Insertion> marks, lull_marks(played, span));
  insertions.insert(insertions.end(), marks.begin(), marks.end());
  return ok();
}

}  // namespace

Source bare_lesson(const std::string& scenario) {
  return Source("---\ntitle: T\ngoal: G\nminutes: 1\nneeds: []\nbeats: yes\n---\n" +
                as_one_step(scenario));
}

Result<std::string> markdown_of(const Draft& draft, const Source& bare, Played& played) {
  const std::vector<DraftStep>& steps = draft.steps;
  const SourceStep& whole = bare.steps().front();
  const auto heading = [&](std::size_t step) {
    return "## " + as_markdown(steps[step].title.text());
  };
  std::vector<Insertion> insertions;
  std::vector<Change> frame;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const sim::Position end = steps[i].end;
    RAFT_TRY(
        add_step_trims(played, i == 0 ? sim::Position{} : steps[i - 1].end, steps[i], insertions));
    Lines lines = lines_after_commands(steps[i]);
    // A step in which no time passes needs no block of commands.
    while (i + 1 < steps.size() && steps[i + 1].end == end) {
      const Lines more = lines_after_commands(steps[++i]);
      lines.insert(lines.end(), {"", heading(i)});
      lines.insert(lines.end(), more.begin(), more.end());
    }
    const bool is_last = i + 1 == steps.size();
    if (is_last && end == played.end) {
      frame.push_back({whole.end, whole.end, std::move(lines)});
      break;
    }
    lines.insert(lines.end(), {"", is_last ? kEndOfDraft : heading(i + 1)});
    if (end == sim::Position{}) {
      // Nothing has run yet, so the step ends after the header.
      frame.push_back({whole.pieces.front().end, whole.pieces.front().end, std::move(lines)});
      continue;
    }
    lines.insert(lines.begin(), "```");
    lines.insert(lines.end(), {"", "```raft"});
    insertions.push_back({end, std::move(lines)});
  }
  RAFT_TRY_ASSIGN(std::vector<Change> changes, insert_lines(played, bare, insertions));
  changes.insert(changes.end(), frame.begin(), frame.end());
  changes.push_back({whole.heading.line, whole.heading.end, {heading(0)}});
  changes.push_back(
      {bare.line_of_key("title"),
       bare.line_of_key("minutes") + 1,
       {"title: " + as_value(draft.title.text()), "goal: " + as_value(draft.subtitle.text()),
        "minutes: " + std::to_string(minutes_needed(steps))}});
  const std::string text = bare.with(std::move(changes));
  return text.substr(0, text.find(std::string("\n") + kEndOfDraft));
}

}  // namespace story
