#include <algorithm>

#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/panels/pages/step.h"

namespace ui {
namespace {

void draw_involved(PanelContext& c, Column& page, const step::Account& account) {
  if (account.nodes.size() < 2) return;
  Pieces chips{piece::label(tr("Nodes in this event"), page.type().faint)};
  for (const step::NodeAccount& node : account.nodes) {
    const std::string name = words::names({node.node});
    const bool shown = &node == c.stepping->shown_part();
    chips.push_back(
        drawing::chip("step.node:" + name,
                      {.label = name, .kind = shown ? ButtonKind::kChosen : ButtonKind::kPlain},
                      [&c, id = node.node] { c.state.selected = scene::Target::of_node(id); }));
  }
  page.flow(chips);
}

// Draws the input, the rules and the state if `first`, and the Ready and the log if
// `second`.
void draw_account(PanelContext& c, Column& page, bool first, bool second) {
  const step::Account* const account = c.stepping->account();
  if (account == nullptr) return page.paragraph(c.stepping->why_no_account(), page.type().soft);
  const step::NodeAccount* const node = c.stepping->shown_part();
  if (first) {
    draw_step_input(c, page, *account);
    draw_involved(c, page, *account);
    draw_step_findings(c, page);
  }
  if (node == nullptr)
    return page.paragraph(tr("No node takes part in this event."), page.type().soft);
  if (first) {
    // The built-in core's rules say what it did. The reference's only say what another would do.
    if (!c.stepping->is_foreign()) draw_step_rules(c, page, *account, *node);
    draw_step_state(c, page, *node);
    if (c.stepping->is_foreign()) {
      draw_step_outgoing(c, page, *node);
      draw_step_rules(c, page, *account, *node);
    }
  }
  if (!second) return;
  if (c.run.session() != nullptr) draw_step_ready(c, page, *node);
  draw_step_log(c, page, *node);
  if (!c.stepping->is_foreign()) draw_step_outgoing(c, page, *node);
}

void draw_step_tabs(PanelContext& c, scene::Box& rest) {
  constexpr float kHeight = 46;
  StepTab& tab = c.state.step.tab;
  const bool source = c.stepping->shows_source() && c.layout.source.h == 0;
  const bool logs = (c.layout.logs_aside || c.layout.narrow) && !c.layout.class_stage;
  if ((tab == StepTab::kLogs && !logs) || (tab == StepTab::kSource && !source) ||
      (tab == StepTab::kScenario && c.run.session() == nullptr))
    tab = StepTab::kEvent;
  std::vector<piece::Option> options;
  const auto offer = [&](const char* label, StepTab which) {
    options.push_back({label, tab == which, [&tab, which] { tab = which; }});
  };
  offer(tr_later("Step"), StepTab::kEvent);
  offer(tr_later("Ready"), StepTab::kNode);
  if (source) offer(tr_later("Source"), StepTab::kSource);
  if (c.run.session() != nullptr) offer(tr_later("Scenario"), StepTab::kScenario);
  offer(tr_later("Stops"), StepTab::kStops);
  if (logs) offer(tr_later("Logs"), StepTab::kLogs);
  Pane s(c.gui, "###step_tabs", cut_top(rest, kHeight), c.gui.theme->panel);
  Column(s, length(Gap::kSmall), Gap::kSmall).line({piece::choice("step.tab", std::move(options))});
}

void draw_debug_button(PanelContext& c, scene::Box& rest) {
  // A low pane keeps its room for the account. The palette has the action, too.
  constexpr float kHeight = 56, kLeastAbove = 150;
  if (rest.h - kHeight < kLeastAbove) return;
  const ActionInfo& row = info(Action::kDebugEvent);
  const std::string why_off = c.why_off(Action::kDebugEvent);
  if (c.view.config.program == nullptr && !why_off.empty()) return;
  Pane s(c.gui, "###step_debug", cut_bottom(rest, kHeight), c.gui.theme->panel);
  Column(s, pane_margin(c.layout), Gap::kMedium)
      .line({piece::grown(piece::button("step.debug",
                                        {.label = tr(row.label),
                                         .kind = ButtonKind::kPrimary,
                                         .enabled = why_off.empty(),
                                         .tip = {why_off.empty() ? tr(row.more) : why_off}},
                                        c.sends(Action::kDebugEvent)))});
}

}  // namespace

void draw_step_section(const PanelContext& c, Column& page, const std::string& title,
                       const std::string& aside) {
  // The parts should fit without scrolling, so they stand closer than on other pages.
  const Gap gap = c.layout.small ? Gap::kTight : Gap::kSmall;
  page.gap(gap);
  page.line({piece::strip(1, [](Surface& s, const scene::Box& box) {
    s.list().rect(box, 0, {.fill = s.t().divider});
  })});
  page.gap(gap);
  page.line({piece::label(title, page.type().heading), piece::fill(),
             piece::text(aside, page.type().faint)});
  page.gap(Gap::kTight);
}

void draw_step_pane(PanelContext& c, scene::Box rest) {
  draw_debug_button(c, rest);
  if (!c.layout.tabbed) {
    return draw_scrolling(c, "step", rest, [](PanelContext& in, Column& page) {
      draw_account(in, page, true, true);
    });
  }
  draw_step_tabs(c, rest);
  switch (c.state.step.tab) {
    case StepTab::kResult:
    case StepTab::kTick:
    case StepTab::kEvent:
      return draw_scrolling(c, "step", rest, [](PanelContext& in, Column& page) {
        draw_account(in, page, true, false);
      });
    case StepTab::kNode:
      return draw_scrolling(c, "step_ready", rest, [](PanelContext& in, Column& page) {
        draw_account(in, page, false, true);
      });
    case StepTab::kScenario:
      return draw_script(c, rest);
    case StepTab::kStops:
      return draw_scrolling(c, "stops", rest, draw_stop_list);
    case StepTab::kSource:
      return draw_step_source(c, rest);
    case StepTab::kLogs:
      return draw_logs(c, rest);
  }
}

void draw_step_side(PanelContext& c) {
  constexpr float kBorder = 1;
  scene::Box rest = c.layout.script;
  rest.w -= kBorder;
  const float margin = pane_margin(c.layout);
  const float stops = height_of(c.gui, rest.w, margin, Gap::kMedium,
                                [&](Column& hidden) { draw_stop_choices(c, hidden); });
  if (c.run.session() != nullptr) {
    draw_script(c, cut_top(rest, rest.h - std::min(stops + 2 * kBorder, rest.h / 2)));
    const Pane line(c.gui, "###stops_edge", cut_top(rest, kBorder), c.gui.theme->divider);
  }
  draw_scrolling(c, "stops", rest, draw_stop_list);
  const Pane edge(c.gui, "###script_edge",
                  {rest.right(), c.layout.script.y, kBorder, c.layout.script.h},
                  c.gui.theme->divider);
}

}  // namespace ui
