// The trials of a scenario: What it depends on, and Other seeds.
#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "app/explaining/script/trial_words.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/result_marks.h"
#include "app/front_ends/window/features/step/pages/result.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/scenario/diagnosing.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/verdict.h"
#include "app/front_ends/window/features/watch/drawings/node_grids.h"

namespace ui {
namespace {

using script::TrialEnd;

// After an edit, the numbers of the lines may have moved.
const script::Trials* trials_of_text(const PanelContext& c) {
  const bool is_current = !is_verdict_old(c) || c.part<Scripting>().trial();
  return is_current ? c.part<Diagnosing>().trials() : nullptr;
}

void draw_trials_button(const PanelContext& c, Column& page, Diagnosing::Only which,
                        const std::vector<script::Trial>& trials) {
  const bool waits = c.part<Diagnosing>().waits_for_click(which);
  if (!waits && !c.part<Diagnosing>().is_unlimited(which)) return;
  std::string label = tr(waits ? "Continue" : "Stop");
  if (waits && c.view.config.program && count_of(trials, TrialEnd::kNotTried) == trials.size())
    label = tr("Try them with your core");
  page.flow({piece::button(which == Diagnosing::Only::kLines ? "result.continue" : "seeds.continue",
                           {.label = label}, [&] { c.part<Diagnosing>().allow(which, waits); })},
            Gap::kSmall);
}

void draw_tried_lines(const PanelContext& c, Column& page, const script::Trials& trials,
                      TrialEnd end, bool stands_out) {
  const std::string widest(
      std::to_string(std::max<std::uint64_t>(10, trials.without_lines().back().number)).size(),
      '0');
  const scene::Theme& t = page.theme();
  std::vector<const script::Trial*> rows;
  for (const script::Trial& trial : trials.without_lines()) {
    if (trial.end == end) rows.push_back(&trial);
  }
  page.gap(Gap::kTight);
  // If a line or a result is too long for its third of the row, all results go below their lines.
  const auto is_long = [&](const script::Trial* trial) {
    const auto& list = page.surface().list();
    if (trial_remark(*trial).empty()) return false;
    return stands_out ||
           std::max(list.width(trial->text, page.type().small_code),
                    list.width(trial_remark(*trial).text(), page.type().faint)) > page.width() / 3;
  };
  const bool has_two_rows = std::any_of(rows.begin(), rows.end(), is_long);
  // A long list needs rows of equal height.
  constexpr std::size_t kMostUnevenRows = 30;
  const bool is_long_list = rows.size() > kMostUnevenRows;
  const auto draw_row = [&](Column& row, std::size_t i) {
    const script::Trial& trial = *rows[i];
    const std::string number = std::to_string(trial.number), name = "result.without:" + number;
    const bool is_shown =
        c.part<Scripting>().trial() == ScriptTrial{ScriptTrial::Kind::kWithoutLine, trial.number};
    const std::string label = tr(is_shown ? "Back" : "Try without");
    const Callback click = c.sends(
        InScript{is_shown ? InScript::What::kEndTrial : InScript::What::kTryWithout, trial.number});
    const std::string remark = trial_remark(trial).text();
    const Tip tip{trial.text, remark, ""};
    const Piece code = piece::text(
        trial.text,
        with_face(colored(page.type().small_code, stands_out ? t.ink : t.ink2), trial.text));
    const bool has_result = !remark.empty() && !has_two_rows;
    row.padded(0, stands_out ? Gap::kTight : Gap::kSmall, [&](Column& inside) {
      inside.line(
          {piece::right_aligned(number, page.type().faint, widest),
           has_result ? piece::exactly(Share::kThird, code) : code,
           has_result ? piece::text(remark, page.type().faint) : piece::none(), piece::fill(),
           stands_out
               ? piece::button(name, {.label = label, .tip = tip}, click)
               : piece::touchable(name, drawing::link(piece::label(label, page.type().small)), tip,
                                  click)});
      if (has_two_rows && (is_long_list || !remark.empty()))
        inside.line({piece::blank(piece::label(widest, page.type().faint)),
                     piece::text(remark, page.type().faint)});
    });
  };
  if (is_long_list) return page.long_list(rows.size(), draw_row);
  for (std::size_t i = 0; i < rows.size(); ++i) draw_row(page, i);
}

void draw_trial_group(const PanelContext& c, Column& page, const script::Trials& trials,
                      TrialEnd end) {
  if (count_of(trials.without_lines(), end) == 0) return;
  const scene::Theme& t = page.theme();
  const auto draw_head = [&](Column& column, const Piece& sign, const scene::Style& style) {
    column.between({sign},
                   [&](Column& text) { text.text(group_title(trials, end).text(), style); });
  };
  if (end == TrialEnd::kFailsOtherwise || end == TrialEnd::kTooEarly) {
    page.gap(Gap::kMedium);
    const bool passes = trials.verdict().exit == session::Exit::kOk || end == TrialEnd::kTooEarly;
    draw_head(page, passes ? piece::none() : piece::icon(scene::Icon::kCross, t.danger),
              page.type().body);
    return draw_tried_lines(c, page, trials, end, false);
  }
  if (end == TrialEnd::kPasses && trials.verdict().exit != session::Exit::kOk) {
    page.gap(Gap::kMedium);
    page.item("", {.paint = {.fill = t.select}, .padding = Gap::kMedium}, [&](Column& card) {
      draw_head(card, piece::icon(scene::Icon::kCheck, t.ink), page.type().heading);
      draw_tried_lines(c, card, trials, end, true);
    });
    return;
  }
  bool& is_open = c.part<Diagnosing>().lists_all_lines;
  page.gap(Gap::kMedium);
  // A fold's title has one line, so the rest goes below it.
  const Piece indent = piece::space(Gap::kSmall);
  const std::vector<std::string> rows =
      wrapped(page.surface().list().measure(), group_title(trials, end).text(),
              page.width() - length(Gap::kLarge), page.type().soft);
  if (drawing::draw_fold_title(page, "result.alike", is_open,
                               piece::text(rows.front(), page.type().soft), ""))
    is_open = !is_open;
  for (std::size_t i = 1; i < rows.size(); ++i)
    page.line({indent, piece::text(rows[i], page.type().soft)});
  if (is_open) draw_tried_lines(c, page, trials, end, false);
}

}  // namespace

void draw_cure(const PanelContext& c, Column& page) {
  const script::Trials* trials = trials_of_text(c);
  if (trials == nullptr || !trials->cure()) return;
  const InScript request{InScript::What::kTryCure, static_cast<std::uint64_t>(*trials->cure())};
  page.gap(Gap::kMedium);
  page.card({.fill = page.theme().select}, [&](Column& card) {
    card.beside(
        {}, [&](Column& left) { left.text(cure_remark(*trials).text(), page.type().body); },
        piece::button("result.cure", {.label = tr("Try that")}, c.sends(request)));
  });
}

void draw_trial_of_line(const PanelContext& c, Column& page, const std::string& name,
                        std::size_t line) {
  const script::Trials* trials = trials_of_text(c);
  if (trials == nullptr || c.part<Scripting>().trial()) return;
  for (const script::Trial& trial : trials->without_lines()) {
    if (trial.number != line) continue;
    page.flow({drawing::chip(name, {.label = tr("Try without"), .tip = {trial.text}},
                             c.sends(InScript{InScript::What::kTryWithout, trial.number}))},
              Gap::kSmall);
  }
}

void draw_dependence(const PanelContext& c, Column& page) {
  const script::Trials* trials = trials_of_text(c);
  if (trials == nullptr || (trials->without_lines().empty() && !trials->core_differs())) return;
  page.rule();
  page.text(
      tr(c.part<Scripting>().trial() ? "What your scenario depends on" : "What it depends on"),
      page.type().subtitle);
  page.text(lines_summary(*trials).text(),
            trials->core_differs() ? page.type().body : page.type().faint);
  draw_trials_button(c, page, Diagnosing::Only::kLines, trials->without_lines());
  const bool passes = trials->verdict().exit == session::Exit::kOk;
  if (!passes) draw_trial_group(c, page, *trials, TrialEnd::kPasses);
  page.paragraph(lines_remark(*trials).text(), page.type().soft);
  draw_trial_group(c, page, *trials, TrialEnd::kTooEarly);
  draw_trial_group(c, page, *trials, TrialEnd::kFailsOtherwise);
  draw_trial_group(c, page, *trials, passes ? TrialEnd::kPasses : TrialEnd::kFailsAlike);
}

std::string other_seeds_summary(const PanelContext& c) {
  if (is_scenario_empty(c)) return "";
  if (const script::Trials* trials = trials_of_text(c)) {
    const auto& trial = c.part<Scripting>().trial();
    const std::string summary = seeds_summary(*trials).text();
    if (trial && trial->kind == ScriptTrial::Kind::kCure) return tr("as it was: {1}", summary);
    return trial && trial->kind == ScriptTrial::Kind::kWithoutLine
               ? tr("with line {1}: {2}", trial->number, summary)
               : summary;
  }
  if (!c.part<Scripting>().is_scenario()) return "";
  const std::vector<std::size_t>& wrong = c.part<Scripting>().check().wrong_lines();
  return wrong.empty() ? tr("waiting for the run") : tr("waiting for line {1}", wrong.front());
}

void draw_other_seeds(PanelContext& c, Column& page) {
  const script::Trials* trials = trials_of_text(c);
  // Empty tiles keep the fold's height while the user types.
  const std::vector<script::Trial> seeds =
      trials != nullptr ? trials->other_seeds()
                        : std::vector<script::Trial>(script::Trials::kOtherSeeds);
  const auto& trial = c.part<Scripting>().trial();
  const std::uint64_t shown = trial && trial->kind == ScriptTrial::Kind::kSeed ? trial->number : 0;
  if (const std::uint64_t seed = result_marks::draw_seed_tiles(page, seeds, shown); seed != 0)
    c.out.emplace_back(
        InScript{seed == shown ? InScript::What::kEndTrial : InScript::What::kTrySeed, seed});
  page.gap(Gap::kTight);
  if (trials == nullptr)
    return page.text(tr("A seed decides all delays and timeouts."), page.type().faint);
  if (trial && shown == 0)
    return page.text(tr("Apply the trial to test it with other seeds."), page.type().faint);
  const words::Phrase remark = seeds_remark(*trials),
                      click = words::phrase("Click a seed to open its run.");
  page.text((remark.empty() ? click : words::phrase("{1} {2}", remark, click)).text(),
            page.type().faint);
  draw_trials_button(c, page, Diagnosing::Only::kSeeds, seeds);
}

}  // namespace ui
