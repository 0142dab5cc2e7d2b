// The tab Result: why the scenario fails, or else where it stands.
#include "app/front_ends/window/features/step/pages/result.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "app/checking/experiment/known_faults.h"
#include "app/explaining/script/inquiry.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/drawings/result_marks.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/scenario/diagnosing.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/verdict.h"
#include "app/front_ends/window/features/watch/pages/chain.h"
#include "app/front_ends/window/features/watch/pages/needs.h"
#include "app/front_ends/window/features/watch/panels/stage_headline.h"

namespace ui {
namespace {

void draw_known_faults(const PanelContext& c, Column& page) {
  const session::Session* session = c.run.session();
  if (session == nullptr) return;
  const words::Phrase remark =
      experiment::known_faults_remark(*session, experiment::RulesFrom::kScenario);
  if (remark.empty()) return;
  page.gap(Gap::kMedium);
  page.accented([&](Column& hint) { hint.text(remark.text(), page.type().body); });
}

void draw_explanation(const PanelContext& c, Column& page, const script::Explanation& explanation) {
  for (std::size_t i = 0; i < explanation.reasons.size(); ++i) {
    const script::Reason& reason = explanation.reasons[i];
    if (i > 0) page.rule();
    const std::vector<words::Phrase>& values = reason.title.arguments();
    result_marks::draw_title(page, reason.title.text(), values.empty() ? "" : values.front().text(),
                             reason.wrong.text());
    if (!reason.printed.empty())
      page.card({.fill = page.theme().sunken},
                [&](Column& card) { draw_failed_output(card, reason.printed); });
    for (const words::Phrase& text : {why::sentences(reason.clauses), why::text_of(reason.answer),
                                      why::sentences(reason.proof)})
      page.paragraph(text.text(), result_marks::lead_style(page));
    draw_principles(page, reason.answer.chain);
    if (i == 0 && !c.part<Scripting>().trial()) draw_cure(c, page);
    if (i == 0 && !explanation.later.empty()) {
      page.gap(Gap::kMedium);
      page.accented([&](Column& hint) {
        hint.text(why::sentence(explanation.later).text(), page.type().body);
      });
    }
    if (i == 0) draw_known_faults(c, page);
    draw_chain(c, page, "result.link:" + std::to_string(i) + ":", reason.answer.chain,
               [&c](Column& below, const std::string& name, const why::Link& link) {
                 draw_trial_of_line(c, below, name, link.line);
               });
    draw_timed_events(c, page, "result.event:" + std::to_string(i) + ":", {}, reason.events, true);
  }
  draw_timed_events(c, page, "result.fault:", explanation.faults_title, explanation.faults, false);
  if (c.part<Diagnosing>().is_explaining())
    page.paragraph(tr("Playing the run again …"), page.type().faint);
}

void draw_passed(const PanelContext& c, Column& page, const script::Outcome& outcome) {
  if (is_scenario_empty(c)) {
    result_marks::draw_title(page, tr("No verdict yet"));
    return page.paragraph(tr("The scenario has no command yet."), result_marks::lead_style(page));
  }
  const std::vector<script::Line>& lines = outcome.run.lines;
  const auto held = std::count_if(lines.begin(), lines.end(), [](const script::Line& line) {
    return line.state == script::LineState::kHeld;
  });
  const std::string title =
      tr(c.part<Scripting>().trial() ? "This trial passes" : "The scenario passes");
  result_marks::draw_title(page, is_verdict_old(c) ? tr("The last run passed") : title);
  page.paragraph(held == 0 ? tr("It has checked no expectation. Type an expect line, or "
                                "right-click a value and choose Expect this.")
                           : count_text(static_cast<std::uint64_t>(held),
                                        tr_later("{1} line checks a condition, and it holds."),
                                        tr_later("{1} lines check a condition, and all hold.")),
                 result_marks::lead_style(page));
  constexpr std::size_t kMostIdleLines = 10;
  const std::vector<std::size_t>& idle = outcome.run.verdict->idle_lines;
  for (std::size_t i = 0; i < std::min(idle.size(), kMostIdleLines); ++i) {
    page.paragraph(tr("Line {1} {2}.", idle[i], lines[idle[i] - 1].result.text()),
                   colored(page.type().body, page.theme().warn));
  }
  if (!outcome.run.verdict->undecided) return;
  std::string note = outcome.run.verdict->note;
  if (note.starts_with(outcome.options.file))
    note.replace(0, outcome.options.file.size(), split_path(outcome.options.file).rest);
  page.paragraph(note, colored(page.type().body, page.theme().warn));
}

// Says why the shown run is not that of the text.
void draw_why_not_current(const PanelContext& c, Column& page, bool has_last_run) {
  using enum Scripting::Progress;
  const Scripting& scripting = c.part<Scripting>();
  const Scripting::Progress progress = scripting.progress();
  // A card that came and went with each key would make the page jump.
  if (progress == kCurrent || (has_last_run && (progress == kTyping || progress == kRunning)))
    return;
  std::string text = tr("Running …");
  Piece offer = piece::none();
  if (progress == kHeld) {
    text = tr("This text has not run yet.");
    // The editor has this button, but a small window shows only one of the two panes.
    if (c.state.tabbed)
      offer = piece::button("result.run", {.label = tr("Run it")}, c.sends(InScript{}));
  } else if (progress == kErrors && !scripting.check().wrong_lines().empty()) {
    const std::size_t line = scripting.check().wrong_lines().front();
    if (has_last_run && c.state.own<ScriptPane>().typed_line == line) return;
    text = tr("Line {1} has an error, so the text cannot run.", line);
    offer = piece::button("result.error", {.label = tr("Show")},
                          c.sends(InScript{InScript::What::kShowLine, line}));
  } else if (progress == kErrors) {
    text = scripting.problem();
  }
  page.card({.fill = page.theme().raised}, [&](Column& card) {
    card.beside(
        {},
        [&](Column& left) {
          left.text(text, page.type().body);
          if (has_last_run)
            left.text(tr("Below is the last run, with the line numbers that it had."),
                      page.type().faint);
        },
        offer);
  });
}

// A live run, a recording and a trace have no lines that could fail.
void draw_result_of_checks(PanelContext& c, Column& page) {
  const check::Violation* violation =
      c.checks.unexpected > 0 ? session::first_unexpected(*c.checks.violations) : nullptr;
  if (violation == nullptr) {
    result_marks::draw_title(page, tr("No verdict yet"));
    page.paragraph(tr("Up to this moment, the checks have found no unexpected violation."),
                   result_marks::lead_style(page));
    if (c.part<Scripting>().why_read_only().empty() && !c.part<Scripting>().is_scenario())
      page.paragraph(tr("Type an expect line, or right-click a value and choose Expect this. The "
                        "run then becomes a scenario that passes or fails."),
                     page.type().soft);
    return;
  }
  const explain::Failure failure = shown_failure(c);
  result_marks::draw_title(page, failure.brief.text());
  for (const words::Phrase& clause : failure.headline.next)
    page.paragraph(why::sentence(clause).text(), result_marks::lead_style(page));
  page.flow({piece::button("result.violation", {.label = tr("Go there")},
                           c.sends(GoToEvent{failure.event}))});
  draw_known_faults(c, page);
  draw_needs(c, page, *violation);
}

}  // namespace

void draw_result(PanelContext& c, Column& page) {
  c.part<CoreInStep>().draw_result(c, page);
  if (const auto check = c.part<CoreInStep>().opened_check()) {
    const script::Explanation* const explanation = c.part<Diagnosing>().explanation();
    if (!check->fails || explanation == nullptr) return;
    page.rule();
    return draw_explanation(c, page, *explanation);
  }
  const script::Outcome* outcome = c.part<Scripting>().outcome();
  const bool has_verdict =
      outcome != nullptr && outcome->run.verdict && outcome->run.verdict->began;
  draw_why_not_current(c, page, has_verdict);
  if (!has_verdict && c.part<Scripting>().progress() != Scripting::Progress::kCurrent) return;
  const bool passes = has_verdict && outcome->run.verdict->exit == session::Exit::kOk;
  if (!has_verdict ||
      (passes && (c.checks.unexpected > 0 || c.part<Scripting>().has_left_scenario())))
    return draw_result_of_checks(c, page);
  if (passes) {
    draw_passed(c, page, *outcome);
  } else if (const script::Explanation* explanation = c.part<Diagnosing>().explanation()) {
    draw_explanation(c, page, *explanation);
  }
  draw_dependence(c, page);
}

}  // namespace ui
