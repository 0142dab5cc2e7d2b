// The right pane: the inspector above a row of tabs, and the chosen page below it. In a small
// window the inspector is one of the pages.
#include <algorithm>

#include "app/front_ends/window/actions/asking.h"
#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/panels/pages/drawings/tab_bar.h"
#include "app/front_ends/window/panels/pages/step.h"
#include "app/pictures/scene/node_glyph.h"
#include "app/pictures/scene/ring.h"

namespace ui {
namespace {

void draw_page(PanelContext& c, Page page, const scene::Box& box) {
  const auto scrolling = [&](DrawPage draw) { draw_scrolling(c, info(page).name, box, draw); };
  switch (page) {
    case Page::kLogs:
      return draw_logs(c, box);
    case Page::kInspector:
      return scrolling(draw_inspector);
    case Page::kStore:
      return scrolling(draw_store);
    case Page::kDisk:
      return scrolling(draw_disk);
    case Page::kClients:
      return scrolling(draw_clients);
    case Page::kChecks:
      return scrolling(draw_checks);
    case Page::kEvents:
      return draw_events(c, box);
    case Page::kFaults:
      return scrolling(draw_faults);
    case Page::kProgram:
      return scrolling(draw_program);
  }
}

const char* tab_title(const PanelContext& c, Page page) {
  const bool roomy = !c.layout.small && !c.layout.logs_aside && c.view.config.program == nullptr;
  if (page == Page::kStore && roomy) return tr_later("Key-value store");
  if (page == Page::kEvents && shows_moments(c)) return tr_later("Moments");
  if (page == Page::kProgram && c.layout.tabbed) return tr_later("Yours");
  return info(page).title;
}

std::vector<PageTab> page_tabs(const PanelContext& c) {
  const bool program = c.view.config.program != nullptr;
  const bool logs = c.layout.logs_aside || (c.layout.tabbed && c.layout.narrow);
  std::vector<PageTab> all;
  if (program) all.push_back({Page::kProgram, tab_title(c, Page::kProgram)});
  for (const PageInfo& row : kPages) {
    // There is no room for both, so the tab "Your program" replaces "Disk".
    if (program && row.page == Page::kDisk) continue;
    if (row.tab == Tab::kAlways || (c.layout.tabbed && row.tab == Tab::kInSmallWindow) ||
        (logs && row.tab == Tab::kWithLogsAside))
      all.push_back({row.page, tab_title(c, row.page)});
  }
  return all;
}

// Describes a node's role, leader and vote, such as "follower of n1, voted n1".
std::string node_summary(const sim::NodeView& node) {
  std::string words = scene::role_label(node);
  if (node.role == sim::RoleName::kFollower && node.leader != raft::kNoNode)
    words = tr("{1} of n{2}", words, node.leader.value);
  if (node.vote != raft::kNoNode) words = tr("{1}, voted {2}", words, scene::node_label(node.vote));
  return words;
}

// Draws the inspector folded to one line, so that the page below it gets more room.
void draw_folded_inspector(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###inspector_title", box, c.gui.theme->panel);
  Column column(s, pane_margin(c.layout), Gap::kSmall);
  const Type& type = column.type();
  Pieces pieces{drawing::folded_arrow(), piece::text(tr("Inspector"), type.soft)};
  if (const sim::NodeView* node = c.view.node(c.state.selected.node)) {
    pieces = {drawing::folded_arrow(), drawing::term_badge(node->term, node->unknown.term),
              piece::label(scene::node_label(node->id), type.subtitle),
              piece::text(node_summary(*node), type.soft)};
  }
  const Touch touch = column.item("inspector.unfold", {.tip = {tr("Show the inspector again")}},
                                  [&](Column& item) { item.line(pieces); });
  if (touch.clicked) c.state.inspector_folded = false;
}

// Draws the inspector at the top of `rest`, and shrinks `rest` to the part below it.
void draw_upper_part(PanelContext& c, scene::Box& rest) {
  constexpr float kFolded = 47;
  if (c.state.inspector_folded) return draw_folded_inspector(c, cut_top(rest, kFolded));
  // All pages get the same height, so the tabs do not move when the user switches pages.
  const float below = std::clamp(rest.h * 0.34f, 180.0f, 480.0f);
  draw_page(c, Page::kInspector, cut_top(rest, std::max(kFolded, rest.h - below)));
}

void draw_tabbed_pages(PanelContext& c, scene::Box rest) {
  const std::vector<PageTab> all = page_tabs(c);
  Page& chosen = c.layout.tabbed ? c.state.page : c.state.lower_page;
  if (!c.layout.tabbed) {
    draw_upper_part(c, rest);
    const auto is_chosen = [&](const PageTab& tab) { return tab.page == chosen; };
    if (std::none_of(all.begin(), all.end(), is_chosen)) chosen = all.front().page;
  }
  const TabBar bar(c, all, rest);
  bar.draw(cut_top(rest, bar.height()), chosen);
  draw_page(c, chosen, rest);
}

}  // namespace

void draw_scrolling(PanelContext& c, std::string_view name, const scene::Box& box, DrawPage draw) {
  Pane s(c.gui, ("###" + std::string(name)).c_str(), box, c.gui.theme->panel, true);
  Column page(s, pane_margin(c.layout), Gap::kMedium);
  draw(c, page);
  page.scroll_if_needed();
}

void draw_right_pane(PanelContext& c) {
  constexpr float kBorder = 1;
  const scene::Box& pane = c.layout.pane;
  const scene::Box rest{pane.x + kBorder, pane.y, pane.w - kBorder, pane.h};
  if (c.asking->open() != nullptr) {
    draw_scrolling(c, "answer", rest, draw_open_question);
  } else if (c.state.shown.has(Show::kStep) && !(c.layout.tabbed && c.state.faults_open)) {
    draw_step_pane(c, rest);
  } else {
    draw_tabbed_pages(c, rest);
  }
  Pane edge(c.gui, "###pane_edge", {pane.x, pane.y, kBorder, pane.h}, c.gui.theme->divider);
}

}  // namespace ui
