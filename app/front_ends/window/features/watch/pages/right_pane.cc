// The right pane: a row of tabs, and the chosen page below it.
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/common/tab_bar.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"

namespace ui {
namespace {

const char* tab_title(const PanelContext& c, Page page) {
  if (page == Page::kNode) return selection_title(c);
  if (page == Page::kProgram && c.layout.tabbed) return tr_later("Yours");
  return info(page).title;
}

std::vector<PageTab> page_tabs(const PanelContext& c) {
  const bool program = c.view.config.program != nullptr;
  const bool logs = c.layout.logs_aside || (c.layout.tabbed && c.layout.narrow);
  std::vector<PageTab> all;
  const auto add = [&](Page page) {
    all.push_back({tab_title(c, page), std::string("tab:") + info(page).title, c.state.page == page,
                   [&c, page] { c.state.page = page; }, page == Page::kChecks});
  };
  if (program) add(Page::kProgram);
  for (const PageInfo& row : kPages) {
    if (row.tab == Tab::kAlways || (logs && row.tab == Tab::kWithLogsAside)) add(row.page);
  }
  if (c.layout.tabbed) add(Page::kFaults);
  return all;
}

void draw_tabbed_pages(PanelContext& c, scene::Box rest) {
  const TabBar bar(c, page_tabs(c), rest);
  // In Step, these pages stand in for Step's own while the faults are open.
  const bool steps = c.state.shown.has(Show::kStep);
  bool open = true;
  bar.draw(cut_top(rest, bar.height()), steps ? open : c.state.pane_open);
  if (!open) c.state.page = Page::kNode;
  draw_page(c, c.state.page, rest);
}

// Says which moment the answer is about, while the user visits a link of its chain.
void draw_visit_foot(PanelContext& c, scene::Box& rest) {
  const std::optional<Asking::Visit>& visit = c.part<Asking>().open()->visit;
  if (!visit) return;
  const std::string tick = sim::screen_text(visit->from.at);
  draw_foot(c, "###answer_foot", rest, [&](Column& foot) {
    drawing::draw_top_border(foot.surface());
    foot.line({piece::text(tr("The answer is for tick {1}", tick),
                           colored(foot.type().small, foot.theme().warn)),
               piece::fill(),
               drawing::chip("answer.return", {.label = tr("Go there")},
                             c.sends(GoToPosition{visit->from}))});
  });
}

}  // namespace

void draw_page(PanelContext& c, Page page, const scene::Box& box) {
  const auto scrolling = [&](DrawPage draw) { draw_scrolling(c, info(page).name, box, draw); };
  switch (page) {
    case Page::kLogs:
      return draw_logs(c, box);
    case Page::kNode:
      return draw_selected(c, box);
    case Page::kChecks:
      return scrolling(draw_checks);
    case Page::kMoments:
      return draw_moments(c, box);
    case Page::kFaults:
      return scrolling(draw_faults);
    case Page::kProgram:
      return scrolling(c.part<ProgramPage>().draw);
  }
}

const char* selection_title(const PanelContext& c) {
  using Kind = scene::Target::Kind;
  const Kind selected = c.state.selected.kind;
  if (selected == Kind::kMessage) return tr_later("Message");
  if (selected == Kind::kLink) return tr_later("Link");
  if (selected != Kind::kFact) return info(Page::kNode).title;
  // In Step, an event is one step of the run.
  return c.state.shown.has(Show::kStep) ? tr_later("Selected") : tr_later("Event");
}

void draw_right_pane(PanelContext& c) {
  constexpr float kBorder = 1;
  const scene::Box& pane = c.layout.pane;
  scene::Box rest{pane.x + kBorder, pane.y, pane.w - kBorder, pane.h};
  draw_notice_in_pane(c, rest);
  if (c.part<Asking>().open() != nullptr) {
    draw_visit_foot(c, rest);
    draw_scrolling(c, "answer", rest, draw_open_question);
  } else if (c.state.shown.has(Show::kStep) && !(c.layout.tabbed && c.state.faults_open)) {
    c.part<StepInWatch>().draw_pane(c, rest);
  } else {
    draw_tabbed_pages(c, rest);
  }
  Pane edge(c.gui, "###pane_edge", {pane.x, pane.y, kBorder, pane.h}, c.gui.theme->divider);
}

}  // namespace ui
