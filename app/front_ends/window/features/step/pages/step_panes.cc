#include <utility>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/common/tab_bar.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/editor/script.h"
#include "app/front_ends/window/features/step/pages/result.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/step_bar.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/panels/bar.h"

namespace ui {
namespace {

void draw_involved(PanelContext& c, Column& page, const step::Account& account) {
  if (account.nodes.size() < 2) return;
  Pieces chips{piece::label(tr("Nodes in this event"), page.type().faint)};
  for (const step::NodeAccount& node : account.nodes) {
    const std::string name = words::names({node.node});
    const bool shown = &node == c.part<Stepping>().shown_part();
    chips.push_back(
        drawing::chip("step.node:" + name,
                      {.label = name, .kind = shown ? ButtonKind::kChosen : ButtonKind::kPlain},
                      [&c, id = node.node] { c.state.selected = scene::Target::of_node(id); }));
  }
  page.flow(chips);
}

void draw_account(PanelContext& c, Column& page) {
  const step::Account* const account = c.part<Stepping>().account();
  if (account == nullptr)
    return page.paragraph(c.part<Stepping>().why_no_account(), page.type().soft);
  const step::NodeAccount* const node = c.part<Stepping>().shown_part();
  // A phone has room for a few lines, and the user has just asked why the check fails.
  const bool fault_first = c.layout.narrow && c.part<CoreInStep>().fails_here();
  if (fault_first) draw_step_findings(c, page);
  draw_step_input(c, page, *account);
  draw_involved(c, page, *account);
  if (!fault_first) draw_step_findings(c, page);
  if (node == nullptr)
    return page.paragraph(tr("No node takes part in this event."), page.type().soft);
  if (c.part<Stepping>().shows_source()) draw_step_source(c, page);
  // The built-in core's rules say what it did. The reference's only say what another would do.
  if (!c.part<Stepping>().is_foreign()) draw_step_rules(c, page, *account, *node);
  draw_step_state(c, page, *node);
  draw_step_ready(c, page, *account, *node);
  if (c.part<Stepping>().is_foreign()) draw_step_rules(c, page, *account, *node);
}

// ImGui scrolls a pane back when its content gets shorter. So that a step does not scroll, a short
// account is filled up, unless none of it would be in sight.
void draw_decision(PanelContext& c, Column& page) {
  constexpr float kLeastInSight = 120;
  draw_account(c, page);
  const float scrolled = ImGui::GetScrollY() / c.gui.k, end = page.used().bottom();
  const float lacking = scrolled + page.surface().h() - length(Gap::kMedium) - end;
  if (scrolled > 0 && lacking > 0 && end - scrolled >= kLeastInSight) page.picture(lacking);
}

std::vector<PageTab> step_tabs(const PanelContext& c) {
  StepTab& tab = c.state.own<StepState>().tab;
  std::vector<PageTab> all;
  const auto offer = [&](const char* name, StepTab which, bool is_needed = true) {
    if (!is_needed && tab == which) tab = StepTab::kEvent;
    if (!is_needed) return;
    all.push_back({which == StepTab::kNode ? selection_title(c) : name,
                   std::string("step.tab:") + name, tab == which, [&tab, which] { tab = which; }});
  };
  offer(tr_later("Result"), StepTab::kResult);
  offer(tr_later("Tick"), StepTab::kTick);
  offer(tr_later("Decision"), StepTab::kEvent);
  offer(tr_later("Node"), StepTab::kNode);
  offer(tr_later("Scenario"), StepTab::kScenario, !c.layout.has_script);
  offer(tr_later("Checks"), StepTab::kChecks,
        !c.layout.has_script && c.part<CoreInStep>().has_checks(c));
  offer(tr_later("Stops"), StepTab::kStops, !c.layout.has_script);
  offer(tr_later("Logs"), StepTab::kLogs,
        (c.layout.logs_aside || c.layout.narrow) && !c.layout.class_stage);
  return all;
}

Piece next_at_node_link(const PanelContext& c) {
  const StepTab tab = c.state.own<StepState>().tab;
  if ((tab != StepTab::kEvent && tab != StepTab::kNode) || !c.why_off(action::kNextAtNode).empty())
    return piece::none();
  return piece::touchable(
      "quick.session.next_at_node",
      drawing::link(piece::label(next_at_node_words(c), Type(*c.gui.theme).small)),
      bar_tip(action::kNextAtNode), c.sends(action::kNextAtNode));
}

void draw_debug_button(PanelContext& c, scene::Box& rest) {
  // A low pane keeps its room for the account. The palette has the action, too.
  constexpr float kHeight = 56, kLeastAbove = 150;
  if (rest.h - kHeight < kLeastAbove) return;
  const ActionInfo& row = info(action::kDebugEvent);
  const std::string why_off = c.why_off(action::kDebugEvent);
  if (c.view.config.program == nullptr && !why_off.empty()) return;
  Pane s(c.gui, "###step_debug", cut_bottom(rest, kHeight), c.gui.theme->panel);
  Column(s, pane_margin(c.layout), Gap::kMedium)
      .line({piece::grown(piece::button("step.debug",
                                        {.label = tr(row.label),
                                         .kind = ButtonKind::kPrimary,
                                         .enabled = why_off.empty(),
                                         .tip = {why_off.empty() ? tr(row.more) : why_off}},
                                        c.sends(action::kDebugEvent)))});
}

}  // namespace

// The parts should fit without scrolling, so they stand closer than on other pages.
void draw_step_divider(Column& page) {
  page.gap(Gap::kSmall);
  page.surface().list().rect(page.picture(1), 0, {.fill = page.theme().divider});
  page.gap(Gap::kSmall);
}

void draw_step_section(Column& page, const std::string& title) {
  draw_step_divider(page);
  page.text(title, page.type().heading);
  page.gap(Gap::kTight);
}

void draw_remark(Column& page, const words::Phrase& remark) {
  page.text(remark.text(), colored(page.type().small, page.theme().warn));
}

Piece named_value(const Column& page, const std::string& name, const std::string& value) {
  return piece::joined({piece::label(short_value(name), page.type().faint),
                        piece::label(value, colored(page.type().small, page.theme().ink)),
                        piece::space(Gap::kNone)});
}

Piece link_to_event(const PanelContext& c, const Column& page, const std::string& name,
                    const step::Link& link) {
  return piece::touchable(name, drawing::link(piece::text(link.text.text(), page.type().small)),
                          {tr("Click to go to this event")}, c.sends(GoToEvent{link.at.events}));
}

Piece link_to_tick(const PanelContext& c, const std::string& name, const sim::Position& at,
                   Tip tip) {
  const Type type(*c.gui.theme);
  return piece::touchable(name,
                          drawing::link(piece::label(sim::screen_text(at.at),
                                                     colored(type.small_code, type.body.color))),
                          std::move(tip), c.sends(GoToEvent{at.events}));
}

void draw_step_pane(PanelContext& c, scene::Box rest) {
  const TabBar bar(c, step_tabs(c), rest);
  // Stepping has prepared this frame for the tab that was chosen when it began.
  const StepTab tab = c.state.own<StepState>().tab;
  const Piece aside = next_at_node_link(c);
  bar.draw(cut_top(rest, bar.height()), c.state.own<StepState>().pane_open, &aside);
  if (tab != c.state.own<StepState>().tab) c.out.emplace_back(Unfinished{});
  if (tab == StepTab::kEvent) draw_debug_button(c, rest);
  switch (tab) {
    case StepTab::kResult:
      return draw_scrolling(c, "result", rest, draw_result);
    case StepTab::kTick:
      return draw_scrolling(c, "step_tick", rest, draw_step_tick);
    case StepTab::kEvent:
      return draw_scrolling(c, "step", rest, draw_decision);
    case StepTab::kNode:
      return draw_selected(c, rest);
    case StepTab::kScenario:
      return draw_script(c, rest);
    case StepTab::kChecks:
      return c.part<CoreInStep>().draw_checks(c, rest);
    case StepTab::kStops:
      return draw_scrolling(c, "stops", rest, draw_stop_list);
    case StepTab::kLogs:
      return draw_logs(c, rest);
  }
}

}  // namespace ui
