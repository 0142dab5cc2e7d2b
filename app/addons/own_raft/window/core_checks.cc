#include "app/addons/own_raft/window/core_checks.h"

#include <algorithm>
#include <cmath>

#include <cstddef>
#include <utility>

#include "app/addons/own_raft/window/actions.h"
#include "app/addons/own_raft/window/core_checking.h"
#include "app/addons/own_raft/window/core_state.h"
#include "app/addons/own_raft/window/requests.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/result_marks.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// The sign before a check's title, whose lines have this height.
Piece check_sign(core_check::Verdict verdict, float height) {
  return piece::picture({12, height}, [verdict](Surface& s, const scene::Box& box) {
    const float x = box.x + box.w / 2, y = box.y + box.h / 2;
    switch (verdict) {
      case core_check::Verdict::kHolds:
        scene::draw_icon(s.pen(), scene::Icon::kCheck, x, y, s.t().ink2, 0.8F);
        break;
      case core_check::Verdict::kFails:
        scene::draw_icon(s.pen(), scene::Icon::kCross, x, y, s.t().danger, 0.9F);
        break;
      case core_check::Verdict::kNotChecked:
        s.list().text(x - 4, y + 5, "?", {.color = s.t().warn, .weight = 600});
        break;
      case core_check::Verdict::kNotTried:
        s.list().circle(x, y, 4.5F, s.pen().dotted(s.t().ink3, 1.6F, 3.5F));
    }
  });
}

// A bar with a cell for each check. It shows both the progress and the verdicts.
Piece check_strip(std::vector<core_check::Verdict> verdicts) {
  return piece::strip(12, [verdicts = std::move(verdicts)](Surface& s, const scene::Box& box) {
    const float step = box.w / static_cast<float>(verdicts.size());
    for (std::size_t i = 0; i < verdicts.size(); ++i) {
      const bool fails = verdicts[i] == core_check::Verdict::kFails;
      scene::Color color = fails ? s.t().danger : s.t().divider;
      if (verdicts[i] == core_check::Verdict::kHolds) color = s.t().ink3;
      if (verdicts[i] == core_check::Verdict::kNotChecked) color = s.t().warn;
      const float inset = fails ? 0 : 3;
      s.list().rect({box.x + step * static_cast<float>(i), box.y + inset, step, box.h - 2 * inset},
                    0, {.fill = color});
    }
  });
}

using CheckStage = CoreChecking::Stage;
using CheckVerdict = core_check::Verdict;

std::string check_state_words(const CoreChecking& checks, std::size_t place) {
  const core_check::Row& row = checks.rows()[place];
  switch (row.verdict) {
    case CheckVerdict::kHolds:
      return checks.failed_before(place) ? tr("holds now") : tr("holds");
    case CheckVerdict::kFails:
      return checks.failed_before(place) ? tr("still fails") : tr("fails");
    case CheckVerdict::kNotChecked:
      return tr("not checked");
    case CheckVerdict::kNotTried:
      break;
  }
  const auto& current = checks.current();
  return current && current->place == place ? tr("checking…") : tr("waiting");
}

void draw_check_details(Column& page, const core_check::Row& row, const scene::Style& style) {
  page.text(row.why.capitalised().text(), style);
  if (!row.suspicion.empty() && row.verdict != CheckVerdict::kFails)
    page.text(tr("A suspicion: {1}", row.suspicion.text()), style);
  draw_small_case(page, row);
  if (row.verdict != CheckVerdict::kHolds) return;
  for (const core_check::LeftOut& left : row.left_out)
    page.text(tr("Not checked: {1}", left.why.text()), style);
}

// Returns what the sign alone does not say about a row.
std::string check_row_remark(const CoreChecking& checks, std::size_t place) {
  const core_check::Row& row = checks.rows()[place];
  const bool runs = checks.current() && checks.current()->place == place;
  std::string remark;
  const auto add = [&remark](const std::string& more) {
    remark += (remark.empty() ? "" : " · ") + more;
  };
  if (row.verdict == CheckVerdict::kNotChecked || checks.failed_before(place) ||
      checks.wanted() == row.name)
    add(check_state_words(checks, place));
  if (row.verdict == CheckVerdict::kHolds && !row.suspicion.empty()) add(tr("with a suspicion"));
  if (!row.is_group()) return remark;
  const std::uint64_t cases = runs ? checks.current()->cases : row.cases;
  add(cases == 0 ? tr("small cases") : tr("small cases: {1} tried", words::grouped(cases)));
  if (!row.left_out.empty() && row.verdict == CheckVerdict::kHolds) add(tr("some not checked"));
  return remark;
}

void draw_check_row(const PanelContext& c, Column& page, std::size_t place) {
  const CoreChecking& checks = c.part<CoreChecking>();
  const core_check::Row& row = checks.rows()[place];
  const scene::Theme& t = page.theme();
  const bool is_open = checks.opened() == &row;
  scene::Style style = page.type().small;
  if (row.verdict == CheckVerdict::kNotTried) style.color = t.ink3;
  if (row.verdict == CheckVerdict::kFails || is_open) style.color = t.ink;
  const auto draw_words = [&](Column& middle) {
    middle.text(row.title.capitalised().text(), style);
    middle.text(check_row_remark(checks, place), page.type().faint);
    if (checks.detailed == row.name && !checks.has_run(place))
      draw_check_details(middle, row, page.type().faint);
  };
  ItemOptions options{
      .tip = {row.part + " · " + row.name + " · " + check_state_words(checks, place),
              (row.why.empty() ? row.suspicion : row.why).capitalised().text(), ""},
      .padding = c.layout.narrow ? Gap::kSmall : Gap::kTight};
  if (is_open) options.paint.fill = t.select;
  const Touch touch = page.item("check:" + row.name, options, [&](Column& item) {
    item.between({check_sign(row.verdict, line_height(style))}, draw_words);
  });
  if (touch.clicked) c.out.emplace_back(OpenCheck{row.name});
}

void draw_course_choice(const PanelContext& c, Column& page) {
  const bool lab = c.part<CoreChecking>().course() == core_check::Course::kMit;
  page.flow({piece::label(tr("Course"), page.type().small),
             piece::choice("checks.course", {{"TinyKV", !lab, c.sends(ChooseCourse{false})},
                                             {"6.5840", lab, c.sends(ChooseCourse{true})}})});
}

// The failures come first. They stay there after a save, so that the user sees them turn.
void draw_check_rows(const PanelContext& c, Column& page) {
  const CoreChecking& checks = c.part<CoreChecking>();
  const std::vector<core_check::Row>& rows = checks.rows();
  const auto comes_first = [&](std::size_t place) {
    return rows[place].verdict == CheckVerdict::kFails || checks.failed_before(place);
  };
  if (!checks.problem().empty())
    page.text(tr("The checks have stopped: {1}", checks.problem()), page.type().error);
  if (c.state.in_browser && checks.count(CheckVerdict::kNotTried) < rows.size())
    page.text(tr("This page does not notice a save. Check again after each change."),
              page.type().faint);
  for (const bool fails : {true, false}) {
    for (std::size_t i = 0; i < rows.size(); ++i) {
      if (comes_first(i) && (rows[i].verdict == CheckVerdict::kFails) == fails)
        draw_check_row(c, page, i);
    }
  }
  const char* const course = checks.course() == core_check::Course::kMit ? "6.5840" : "TinyKV";
  std::string part;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (comes_first(i)) continue;
    if (std::exchange(part, rows[i].part) != rows[i].part) {
      page.gap(Gap::kSmall);
      page.text(tr("{1}, part {2}", course, part), bold(page.type().faint));
    }
    draw_check_row(c, page, i);
  }
  if (checks.stage() == CheckStage::kDone)
    page.paragraph(core_check::cases_summary_of(rows).capitalised().text(), page.type().faint);
  draw_course_choice(c, page);
}

Piece check_link(const PanelContext& c, const Column& page, Action action,
                 const std::string& label) {
  const ActionInfo& row = info(action);
  return piece::touchable(std::string(row.action.name),
                          drawing::link(piece::label(label, page.type().small)), {tr(row.what)},
                          c.sends(action));
}

void draw_checks_control(const PanelContext& c, Column& page) {
  const CoreChecking& checks = c.part<CoreChecking>();
  const std::size_t all = checks.rows().size(), done = all - checks.count(CheckVerdict::kNotTried);
  const bool runs = checks.stage() == CheckStage::kRuns;
  std::string label = done == all || c.state.in_browser ? tr("Check again") : tr("Continue");
  if (done == 0) label = tr("Check your core");
  std::vector<CheckVerdict> verdicts;
  for (const core_check::Row& row : checks.rows()) verdicts.push_back(row.verdict);
  page.line(
      {check_strip(std::move(verdicts)), runs ? check_link(c, page, action::kStopChecks, tr("Stop"))
                                              : check_link(c, page, action::kCheckCore, label)});
}

// A tab has no head with the summary.
void draw_checks_head(const PanelContext& c, Column& page) {
  if (!c.layout.has_script) {
    page.text(core_checks_summary(c), page.type().heading);
    page.gap(Gap::kSmall);
  }
  draw_checks_control(c, page);
}

}  // namespace

bool has_core_checks(const PanelContext& c) {
  return c.run.session() != nullptr && c.view.config.program != nullptr && own::starts_programs();
}

std::string core_checks_summary(const PanelContext& c) {
  const CoreChecking& checks = c.part<CoreChecking>();
  if (checks.stage() == CheckStage::kNoCore) return tr("not started");
  if (checks.stage() == CheckStage::kAwaitsBuild) {
    const CoreState::Loop& loop = c.state.own<CoreState>().loop;
    return loop.stage == CoreState::Loop::Stage::kBroken ? loop.title.text() : tr("not built yet");
  }
  const std::size_t all = checks.rows().size(), done = all - checks.count(CheckVerdict::kNotTried),
                    failed = checks.count(CheckVerdict::kFails),
                    held = checks.count(CheckVerdict::kHolds);
  if (done == 0 && !checks.problem().empty()) return tr("stopped by an error");
  if (done == 0 && checks.stage() == CheckStage::kRests) return tr("not started");
  const std::string rest =
      done < all ? tr("{1} of {2} done", done, all) : tr("{1} of {2} hold", held, all);
  return failed == 0 ? rest : tr("{1} failed", failed) + " · " + rest;
}

void draw_core_checks(PanelContext& c, scene::Box box) {
  constexpr float kLeastForFixedHead = 150;
  const float margin = c.layout.has_script ? length(Gap::kMedium) : pane_margin(c.layout);
  const bool has_core = c.part<CoreChecking>().stage() != CheckStage::kNoCore;
  const bool fixes_head = has_core && box.h >= kLeastForFixedHead;
  if (fixes_head) {
    const Gap around = c.layout.has_script ? Gap::kTight : Gap::kSmall;
    const Column::Content head = [&](Column& column) { draw_checks_head(c, column); };
    Pane s(c.gui, "###checks_head", cut_top(box, height_of(c.gui, box.w, margin, around, head)),
           c.gui.theme->panel);
    draw_centred(s, margin, head);
  }
  Pane s(c.gui, "###core_checks", box, c.gui.theme->panel, true);
  Column page(s, margin, Gap::kTight);
  if (has_core) {
    if (!fixes_head) draw_checks_head(c, page);
    page.gap(Gap::kSmall);
    draw_check_rows(c, page);
  } else {
    page.text(tr("A recording starts no program. Give its command to check it."),
              page.type().small);
    page.flow({piece::button("checks.start_core", {.label = tr("Give its command…")},
                             c.sends(action::kOwnCore))});
  }
  page.scroll_if_needed();
}

// The scenario's own verdict would mislead: it may pass although the core breaks a rule, and fail
// although the core is correct.
ShownVerdict verdict_of_open_check(const PanelContext& c) {
  const core_check::Row& row = *c.part<CoreChecking>().opened();
  ShownVerdict shown{.kind = ShownVerdict::Kind::kOpen,
                     .detail = row.title.capitalised().text(),
                     .opens_result = true};
  switch (row.verdict) {
    case CheckVerdict::kHolds:
      shown.kind = ShownVerdict::Kind::kPasses;
      shown.words = tr("This check holds");
      shown.brief = tr("Holds");
      break;
    case CheckVerdict::kFails:
      shown.kind = ShownVerdict::Kind::kFails;
      shown.words = tr("This check fails");
      shown.brief = tr("Fails");
      shown.go_there.emplace(GoToEvent{row.event});
      break;
    case CheckVerdict::kNotChecked:
      shown.words = shown.brief = tr("Not checked");
      break;
    case CheckVerdict::kNotTried:
      shown.is_old = true;
      shown.words = shown.brief = tr("No verdict yet");
  }
  return shown;
}

void draw_small_case(Column& page, const core_check::Row& row) {
  for (const words::Phrase& line : row.smallest) {
    page.gap(Gap::kTight);
    page.text(line.capitalised().text(), page.type().small);
  }
}

void draw_check_result(PanelContext& c, Column& page) {
  const core_check::Row& row = *c.part<CoreChecking>().opened();
  result_marks::draw_title(page, verdict_of_open_check(c).words);
  page.paragraph(row.title.capitalised().text(), page.type().soft);
  draw_check_details(page, row, result_marks::lead_style(page));
  if (row.verdict == CheckVerdict::kNotTried &&
      c.state.own<CoreState>().loop.stage != CoreState::Loop::Stage::kBroken)
    page.text(tr("You still see the last run."), page.type().soft);
  Pieces buttons;
  if (!row.stopped_by.empty()) {
    buttons.push_back(piece::button("check.basis", {.label = tr("Open that check")},
                                    c.sends(OpenCheck{row.stopped_by})));
  } else if (row.verdict == CheckVerdict::kFails) {
    buttons.push_back(piece::button("check.cause", {.label = tr("Go to the cause")},
                                    c.sends(OpenCheck{row.name})));
  }
  if (!buttons.empty()) page.flow(buttons);
}

void draw_check_bar(PanelContext& c) {
  Pane s(c.gui, "###check_bar", c.layout.banner, c.gui.theme->select);
  const core_check::Row* const row = c.part<CoreChecking>().opened();
  draw_centred(s, pane_margin(c.layout), [&](Column& bar) {
    bar.line(
        {piece::text(row != nullptr ? row->title.capitalised().text() : "", bar.type().heading),
         piece::fill(),
         piece::button("check.back", {.label = tr("Back to my run"), .kind = ButtonKind::kPrimary},
                       c.sends(action::kLeaveCheck))});
  });
}

// The list gives way to the other folds, so that the editor keeps some lines.
void draw_checks_fold(PanelContext& c, ScriptPane& pane, scene::Box& rest) {
  constexpr float kTopShare = 0.54F;
  // Its top stays put when a click opens a check, and the fold below it goes away.
  const float top = std::floor(c.layout.script.y + c.layout.script.h * kTopShare);
  CoreChecking& checks = c.part<CoreChecking>();
  const bool shows_check = c.state.shown.has(Show::kCheck);
  const bool gives_way =
      c.state.own<StepState>().stops_open || (pane.seeds_open == true && !shows_check);
  const bool open =
      checks.list_open.value_or(checks.stage() != CoreChecking::Stage::kNoCore) && !gives_way;
  if (open)
    draw_core_checks(c,
                     cut_bottom(rest, std::max(1.0F, std::min(rest.bottom() - top, rest.h / 2))));
  if (!draw_script_fold(c,
                        {.name = "checks",
                         .title = tr("Checks"),
                         .summary = core_checks_summary(c),
                         .open = open,
                         .alarms = checks.count(core_check::Verdict::kFails) > 0},
                        rest))
    return;
  checks.list_open = !open;
  c.state.own<StepState>().stops_open = false;
  pane.seeds_open.reset();
}

}  // namespace ui
