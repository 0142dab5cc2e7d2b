#include "app/front_ends/window/features/step/verdict.h"
#include "app/explaining/script/trial_words.h"

#include <algorithm>
#include <cstddef>
#include <variant>

#include "app/explaining/script/inquiry.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/watch/panels/stage_headline.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/pictures/log_table/table.h"
#include "app/simulation/analysis/nodes.h"

namespace ui {
namespace {

constexpr scene::Style kVerdictStyle{.size = 14, .weight = 600};
constexpr float kAroundVerdict = 42;

ShownVerdict verdict_of_scenario(const PanelContext& c, const script::Verdict& verdict) {
  const Scripting& scripting = c.part<Scripting>();
  using words::phrase;
  ShownVerdict shown{
      .kind = ShownVerdict::Kind::kFails, .brief = tr("Fails"), .opens_result = true};
  words::Phrase text;
  const auto& differences = c.part<Stepping>().hits().differences();
  const auto proven = std::find_if(differences.begin(), differences.end(),
                                   [](const auto& one) { return !one.suspicion; });
  if (verdict.exit == session::Exit::kOk && c.state.shown.has(Show::kStep) &&
      proven != differences.end()) {
    text = phrase("your core differs");
    shown.brief = tr("Differs");
    shown.detail = tr("No line of the scenario fails.");
    shown.opens_result = false;
    shown.go_there.emplace(GoToEvent{proven->at.events});
  } else if (verdict.exit == session::Exit::kOk) {
    shown.kind = ShownVerdict::Kind::kPasses;
    text = phrase("passes");
    shown.brief = text.capitalised().text();
    shown.detail = tr("The scenario passes");
  } else if (verdict.violation) {
    text = explain::failure_of(*verdict.violation).brief;
    const raft::NodeId halted =
        c.run.session() != nullptr
            ? script::node_of_failed_core(*c.run.session(), *verdict.violation)
            : raft::kNoNode;
    if (halted != raft::kNoNode) text = phrase("Your core failed on {1}", halted);
    shown.brief = tr("Violated");
    shown.detail = verdict.violation->text.text();
    shown.go_there.emplace(GoToEvent{verdict.violation->event});
  } else {
    const std::size_t line = scripting.line_now(verdict.line);
    text = line != 0 ? phrase("line {1} fails", line) : phrase("a deleted line fails");
    shown.detail = verdict.failure.headline.first.text();
    shown.go_there.emplace(GoToPosition{verdict.end});
  }
  shown.is_old = is_verdict_old(c);
  if (shown.is_old) {
    text = phrase("Last run: {1}", text);
  } else if (const auto& trial = scripting.trial()) {
    if (trial->kind == ScriptTrial::Kind::kSeed)
      text = phrase("{1} with seed {2}", text, trial->number);
    if (trial->kind == ScriptTrial::Kind::kWithoutLine)
      text = phrase("{1} without line {2}", text, trial->number);
    if (trial->kind == ScriptTrial::Kind::kCure)
      text = phrase("{1} with {2} switched on", text,
                    cure_name(static_cast<script::Cure>(trial->number)));
  }
  shown.words = text.capitalised().text();
  return shown;
}

}  // namespace

bool is_verdict_old(const PanelContext& c) {
  return c.part<Scripting>().progress() != Scripting::Progress::kCurrent ||
         (c.view.config.program && c.part<CoreInStep>().is_out_of_date());
}

bool is_scenario_empty(const PanelContext& c) {
  const script::Outcome* outcome = c.part<Scripting>().outcome();
  if (outcome == nullptr || !outcome->run.verdict ||
      outcome->run.verdict->exit != session::Exit::kOk)
    return false;
  return std::none_of(outcome->run.lines.begin(), outcome->run.lines.end(),
                      [](const script::Line& line) { return line.from.has_value(); });
}

ShownVerdict shown_verdict(const PanelContext& c) {
  if (c.part<CoreInStep>().opened_check()) return c.part<CoreInStep>().verdict_of_check(c);
  const Scripting& scripting = c.part<Scripting>();
  const script::Outcome* outcome = scripting.outcome();
  const bool has_verdict = outcome != nullptr && outcome->run.verdict &&
                           outcome->run.verdict->began && !is_scenario_empty(c);
  const explain::Failure failure = shown_failure(c);
  if (scripting.has_left_scenario() && failure.brief.empty()) return {};
  // Time that passes after the last line may still violate a property.
  if (has_verdict && (outcome->run.verdict->exit != session::Exit::kOk || failure.brief.empty()))
    return verdict_of_scenario(c, *outcome->run.verdict);
  if (!failure.brief.empty()) {
    return {ShownVerdict::Kind::kFails,    false,
            failure.brief.text(),          tr(c.checks.unexpected > 0 ? "Violated" : "Fails"),
            failure.headline.first.text(), GoToEvent{failure.event}};
  }
  if (!scripting.is_scenario()) return {};
  const std::string text =
      tr(scripting.progress() == Scripting::Progress::kRunning ? "Running …" : "No verdict yet");
  return {ShownVerdict::Kind::kOpen, true, text, text, text, {}, true};
}

float verdict_width(Surface& s, const ShownVerdict& verdict) {
  return s.list().width(verdict.words, kVerdictStyle) + kAroundVerdict;
}

void draw_verdict(PanelContext& c, Surface& s, const ShownVerdict& verdict, float right,
                  float room) {
  const scene::Theme& t = s.t();
  const auto width_with = [&](const std::string& text) {
    return text.empty() ? 28 : s.list().width(text, kVerdictStyle) + kAroundVerdict;
  };
  std::string text = verdict.words;
  if (width_with(text) > room) text = verdict.brief;
  if (width_with(text) > room) text.clear();
  if (width_with(text) > room) return;
  const scene::Box box{right - width_with(text), 8, width_with(text), 28};
  const bool fails = verdict.kind == ShownVerdict::Kind::kFails;
  const std::string name = fails ? "failure" : "header.verdict";
  const Touch touch = s.touch(name, box);
  scene::Color ink = fails ? t.danger : t.ink;
  scene::Paint paint{.stroke = fails ? t.danger : t.control, .width = t.line};
  if (verdict.is_old) {
    paint.dash_on = 4;
    paint.dash_off = 3;
  } else if (fails) {
    paint.fill = t.danger;
    ink = t.on_status;
  }
  if (touch.hovered) paint.stroke = t.ink;
  s.list().rect(box, 14, paint);
  scene::Icon icon = fails ? scene::Icon::kCross : scene::Icon::kCheck;
  if (verdict.kind == ShownVerdict::Kind::kOpen) icon = scene::Icon::kRestart;
  scene::draw_icon(s.pen(), icon, box.x + (text.empty() ? 14.0F : 17.0F), 22, ink, 0.85F);
  s.list().text(box.x + 30, 27, text, colored(kVerdictStyle, ink));
  const bool opens_result = verdict.opens_result && c.state.shown.why_not(Show::kStep).empty();
  s.tip(name, touch,
        {verdict.detail, tr(opens_result ? "Click to see the result" : "Click to go to this event"),
         ""});
  if (!touch.clicked) return;
  if (opens_result && !c.state.shown.has(Show::kStep)) c.out.emplace_back(action::kStepMode);
  if (opens_result) c.out.emplace_back(CloseQuestion{});
  if (opens_result) c.state.own<StepState>().show(StepTab::kResult);
  if (verdict.go_there) c.out.push_back(*verdict.go_there);
}

void frame_wrong_values(const PanelContext& c, Surface& s, const picture::Table& rows) {
  const scene::Paint frame{.stroke = s.t().danger, .width = 2 * s.t().line};
  for (const check::Difference& one : c.part<Stepping>().hits().differences()) {
    if (one.at.events != c.view.position.events || !one.value) continue;
    for (const picture::TableSpot& spot : rows.spots) {
      const bool is_match = spot.part == picture::TablePart::kMatch;
      if (spot.node == one.peer && (is_match || spot.part == picture::TablePart::kNext) &&
          one.value->name == (is_match ? "match" : "next"))
        s.list().rect(spot.box, 4, frame);
    }
  }
  const script::Outcome* outcome = c.part<Scripting>().outcome();
  if (outcome == nullptr || !outcome->run.verdict || outcome->run.verdict->end != c.view.position)
    return;
  for (const explain::LinePart& part : outcome->run.verdict->parts) {
    const auto* value = std::get_if<scenario::ValueIs>(&part.predicate.what);
    if (value == nullptr || !part.to_blame) continue;
    for (const picture::TableRow& row : rows.rows) {
      if (row.node != value->node) continue;
      for (const picture::KeyColumn& column : rows.keys) {
        if (column.key != value->key) continue;
        s.list().rect({column.x, row.store, column.w, rows.store_h}, 4, frame);
      }
    }
  }
}

}  // namespace ui
