// Divides the pane among its parts, and draws the folds at its foot.
#include "app/front_ends/window/features/step/editor/script.h"

#include <algorithm>
#include <cmath>
#include <memory>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/pages/result.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/pictures/desk_picture/tape_marks.h"

namespace ui {
namespace {

constexpr float kFoldMargin = 12;

void draw_fold_body(PanelContext& c, const ScriptFold& fold, scene::Box& rest, float most) {
  const float wanted =
      height_of(c.gui, rest.w - 2 * kFoldMargin, [&](Column& hidden) { fold.measure(c, hidden); }) +
      10;
  Pane s(c.gui, ("###" + fold.name).c_str(), cut_bottom(rest, std::min(wanted, most)),
         c.gui.theme->panel, true);
  Column body(s, kFoldMargin, Gap::kNone);
  fold.draw(c, body);
  if (wanted > most) body.scroll_if_needed();
}

void draw_script_folds(PanelContext& c, ScriptPane& pane, scene::Box& rest) {
  constexpr float kRoomForBoth = 640;
  const bool roomy = rest.h >= kRoomForBoth;
  bool& stops_open = c.state.own<StepState>().stops_open;
  // Where the scenario is a tab, the stops have a tab, too.
  if (c.layout.has_script && draw_script_fold(c,
                                              {"stops", tr("Stops"), stops_summary(c), true,
                                               stops_open, draw_stop_choices, draw_stop_list},
                                              rest))
    stops_open = !stops_open;
  const std::string summary = other_seeds_summary(c);
  if (summary.empty() || c.state.shown.has(Show::kCheck)) return;
  const script::Outcome* const outcome = c.part<Scripting>().own_outcome();
  const bool fails = outcome != nullptr && outcome->run.verdict && outcome->run.verdict->line != 0;
  const bool open = pane.seeds_open.value_or(fails && roomy && !stops_open &&
                                             !c.part<CoreInStep>().has_checks(c)) &&
                    (roomy || !stops_open);
  if (!draw_script_fold(
          c, {"seeds", tr("Other seeds"), summary, false, open, draw_other_seeds, draw_other_seeds},
          rest))
    return;
  pane.seeds_open = !open;
  stops_open = stops_open && roomy;
}

}  // namespace

void draw_script(PanelContext& c, scene::Box box) {
  constexpr float kLeastForFolds = 130;
  auto& pane = c.state.own<ScriptPane>();
  draw_script_head(c, box);
  if (box.h >= kLeastForFolds) draw_script_folds(c, pane, box);
  if (c.layout.has_script && c.part<CoreInStep>().has_checks(c))
    c.part<CoreInStep>().draw_fold(c, pane, box);
  draw_run_banners(c, pane, box);
  const std::uint64_t edits = c.part<Scripting>().edits();
  draw_script_editor(c, pane, box);
  if (edits != c.part<Scripting>().edits()) c.part<CoreInStep>().notice_typing(c);
}

void draw_step_side(PanelContext& c) {
  scene::Box rest = c.layout.script;
  draw_script(c, cut_left(rest, rest.w - 1));
  const Pane edge(c.gui, "###script_edge", rest, c.gui.theme->divider);
}

bool draw_script_fold(PanelContext& c, const ScriptFold& fold, scene::Box& rest) {
  // A narrow pane has no room for the summary beside the title.
  constexpr float kBesideFrom = 260, kSecondLine = 16;
  const float drop = rest.w < kBesideFrom && !c.layout.tabbed ? kSecondLine : 0;
  const float head = c.layout.tabbed ? 28 : drop > 0 ? 44 : 36, middle = (head - drop) / 2;
  if (fold.open && fold.draw != nullptr)
    draw_fold_body(c, fold, rest, std::max(1.0F, (rest.h - head) * 0.55F));
  Pane s(c.gui, ("###fold_" + fold.name).c_str(), cut_bottom(rest, head), c.gui.theme->panel);
  const Touch touch = s.touch("script." + fold.name, {3, 2, s.w() - 6, head - 4});
  if (touch.hovered) s.list().rect({0, 0, s.w(), head}, 0, {.fill = s.t().raised});
  drawing::draw_top_border(s);
  draw_bar_arrow(s, {17, middle}, fold.open ? BarArrow::kDown : BarArrow::kRight);
  const float left = s.list().text(28, middle + 5, fold.title, {.color = s.t().ink, .weight = 600});
  const scene::Style style{.size = 13, .color = fold.alarms ? s.t().danger : s.t().ink2};
  const float right = s.w() - kFoldMargin, least = drop > 0 ? 28 : left + 30;
  const std::string summary = scene::shortened(*c.gui.fonts, fold.summary, right - least, style);
  if (summary != fold.summary) s.tip("script." + fold.name, touch, {fold.summary});
  const float x = drop > 0 ? least : right - s.list().width(summary, style);
  s.list().text(x, middle + drop + 5, summary, style);
  if (fold.has_stop_sign)
    scene::draw_tape_sign(s.pen(), x - 12, middle + drop, scene::TapeMark::kStop);
  return touch.clicked;
}

}  // namespace ui
