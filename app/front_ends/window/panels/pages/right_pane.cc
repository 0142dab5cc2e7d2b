// The right pane: the inspector, and below it (or as further pages of a small window) store,
// clients and events.
#include <algorithm>

#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/scene/node_glyph.h"
#include "app/pictures/scene/ring.h"

namespace ui {
namespace {

void draw_page(PanelContext& c, Page page, const scene::Box& box) {
  const PageInfo& row = info(page);
  if (row.fill != nullptr) return row.fill(c, box);
  Pane s(c.gui, ("###" + std::string(row.name)).c_str(), box, c.gui.theme->panel, true);
  s.content(row.draw(c, s, row.top) + 8);
}

std::vector<Page> pages_with_tab(bool small, bool logs_aside, bool program) {
  std::vector<Page> pages;
  if (program) pages.push_back(Page::kProgram);
  for (const PageInfo& row : kPages) {
    // There is no room for all.
    if (program && row.page == Page::kDisk) continue;
    if (row.tab == Tab::kAlways || (small && row.tab == Tab::kInSmallWindow) ||
        (logs_aside && row.tab == Tab::kWithLogsAside))
      pages.push_back(row.page);
  }
  return pages;
}

int place_of(Page page, const std::vector<Page>& pages) {
  const auto found = std::find(pages.begin(), pages.end(), page);
  return found == pages.end() ? -1 : static_cast<int>(found - pages.begin());
}

// The events of a story are its moments.
std::vector<std::string> page_names(const std::vector<Page>& pages, bool moments, bool small) {
  std::vector<std::string> names;
  for (const Page page : pages)
    names.emplace_back(page == Page::kEvents && moments  ? tr_later("Moments")
                       : page == Page::kProgram && small ? tr_later("Yours")
                                                         : info(page).title);
  return names;
}

// What stands behind the word Checks: all hold, or how many broke; outlined if it was said that
// they would. A dotted circle: that is not known yet.
struct CheckMark {
  std::string count;
  bool expected = false;
  float room = 20;
  bool checking = false;
};
CheckMark check_mark(Surface& s, const explain::ChecksView& checks) {
  if (checks.broken == 0) return {"", false, 20, checks.checking || checks.covered};
  const bool expected = checks.unexpected == 0;
  CheckMark mark{std::to_string(expected ? checks.broken : checks.unexpected), expected, 0, false};
  mark.room = 26 + s.list().width(mark.count, {.size = 13, .weight = 600});
  return mark;
}
void draw_check_mark(Surface& s, const CheckMark& mark, float x, float y) {
  const scene::Theme& t = s.t();
  if (mark.checking) {
    s.list().circle(x + 13, y + 7, 4.5f, s.pen().dotted(t.ink3, 1.6f, 3.5f));
    return;
  }
  if (mark.count.empty()) {
    scene::draw_icon(s.pen(), scene::Icon::kCheck, x + 13, y + 7, t.ink2, 0.9f);
    return;
  }
  scene::draw_warning(s.pen(), x + 14, y + 7, 0.8f, t.danger, !mark.expected);
  s.list().text(x + 25, y + 12, mark.count,
                {.size = 13, .color = mark.expected ? t.ink2 : t.danger, .weight = 600});
}

// The inspector as one line, while something else needs the height.
void draw_folded(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###inspector_title", box, c.gui.theme->panel);
  const scene::Theme& t = s.t();
  const float x = pane_margin(c.layout);
  const Touch touch = s.touch("inspector.unfold", {0, 0, s.w(), s.h()});
  s.tip("inspector.unfold", touch, {tr("Show the inspector again"), "", ""});
  if (touch.hovered) s.list().rect({0, 0, s.w(), s.h()}, 0, {.fill = t.select});
  s.list().path({{x, 18}, {x + 8, 23.5f}, {x, 29}}, true, {.fill = t.ink2});
  const scene::Target& chosen = c.state.selected;
  float at = x + 20;
  std::string words = tr("Inspector");
  if (const sim::NodeView* node = chosen.node.value != 0 ? c.view.node(chosen.node) : nullptr) {
    scene::draw_term_badge(s.pen(), at + 10, 23.5f, 10, node->term);
    at = s.list().text(at + 28, 28.5f, scene::node_name(node->id),
                       {.size = 16, .color = t.ink, .weight = 600}) +
         12;
    words = scene::role_label(*node);
    if (node->role == sim::RoleName::kFollower && node->leader.value != 0)
      words = tr("{1} of {2}", words, scene::node_name(node->leader));
    if (node->vote.value != 0) words = tr("{1}, voted {2}", words, scene::node_name(node->vote));
  }
  s.list().text_within(at, 28, words, s.w() - at - x, {.size = 14, .color = t.ink2});
  if (touch.clicked) c.state.inspector_folded = false;
}

}  // namespace

float draw_chosen(PanelContext& c, Surface& s, float y) {
  if (c.state.selected.kind == scene::Target::Kind::kMessage)
    return draw_message_inspector(c, s, y);
  if (c.state.selected.kind == scene::Target::Kind::kFact) return draw_fact_inspector(c, s, y);
  return draw_inspector(c, s, y);
}

void draw_right_pane(PanelContext& c) {
  const scene::Box& pane = c.layout.pane;
  const scene::Theme& t = *c.gui.theme;
  const float x = pane_margin(c.layout);
  if (c.layout.tabbed) {
    const float head = 40;
    {
      Pane s(c.gui, "###pane_tabs", {pane.x, pane.y, pane.w, head}, t.panel);
      const std::vector<Page> pages = pages_with_tab(true, c.layout.narrow || c.layout.logs_aside,
                                                     c.view.config.program != nullptr);
      const std::vector<std::string> names = page_names(pages, shows_moments(c), true);
      const int chosen = place_of(c.state.page, pages);
      const bool broken = c.checks.unexpected > 0;
      constexpr float kFault = 30;
      TabsLook look{0, 13, place_of(Page::kChecks, pages), broken ? 18.0f : 0.0f, 0};
      const auto wide = [&] {
        float sum = look.room + kFault;
        for (const std::string& name : names)
          sum += s.list().width(tr(name), {.size = look.size, .weight = 600});
        return sum;
      };
      const float count = static_cast<float>(names.size());
      constexpr float kNarrowest = 3;
      const float whole = s.w() - 2 * x;
      if (wide() + count * kNarrowest > whole) look.size = 12;
      look.gap = std::clamp((whole - wide()) / count, kNarrowest, 18.0f);
      const int now = tabs(s, "tab", x, 13, names, chosen, look);
      if (broken) scene::draw_warning(s.pen(), look.at + 11, 20, 0.75f, t.danger, true);
      if (now != chosen) c.state.page = pages[static_cast<std::size_t>(now)];
      const bool faults = c.state.page == Page::kFaults;
      const scene::Box fault{s.w() - x - kFault + 4, 6, kFault, 28};
      const Touch touch = s.touch("tab:Faults", fault);
      s.tip("tab:Faults", touch, {tr(info(Action::kFaults).what), "", ""});
      if (touch.hovered) s.list().rect(fault, 5, {.fill = t.select});
      scene::draw_icon(s.pen(), scene::Icon::kFault, fault.x + kFault / 2, 20,
                       faults ? t.ink : t.ink3, 0.9f);
      if (faults) s.list().rect({fault.x + 4, 33, kFault - 8, 2 * t.line}, 0, {.fill = t.accent});
      if (touch.clicked) c.state.page = Page::kFaults;
      s.list().line({0, 38.5f}, {s.w(), 38.5f}, {.stroke = t.divider, .width = 1});
      s.list().line({0.5f, 0}, {0.5f, s.h()}, {.stroke = t.divider, .width = 1});
    }
    draw_page(c, c.state.page,
              {pane.x + 1, pane.y + head, pane.w - 1, std::max(1.0f, pane.h - head)});
    return;
  }
  // The same for all pages, so that the tabs stay under the mouse.
  const float room = std::clamp(pane.h * 0.34f, 180.0f, 480.0f);
  const float upper = c.state.inspector_folded ? 47.0f : std::max(1.0f, pane.h - room);
  const float lower = std::max(1.0f, pane.h - upper);
  if (c.state.inspector_folded) {
    draw_folded(c, {pane.x + 1, pane.y, pane.w - 1, upper});
  } else {
    draw_page(c, Page::kInspector, {pane.x + 1, pane.y, pane.w - 1, upper});
  }
  constexpr float kHead = 44;
  {
    Pane s(c.gui, "###pane_tabs", {pane.x + 1, pane.y + upper, pane.w - 1, kHead}, t.panel);
    s.list().line({0, 0.5f}, {s.w(), 0.5f}, {.stroke = t.divider, .width = 1});
    const std::vector<Page> pages =
        pages_with_tab(false, c.layout.logs_aside, c.view.config.program != nullptr);
    std::vector<std::string> names = page_names(pages, shows_moments(c), false);
    if (!c.layout.small && !c.layout.logs_aside && pages.front() == Page::kStore)
      names[0] = tr_later("Key-value store");
    const int chosen = std::max(0, place_of(c.state.lower_page, pages));
    const CheckMark mark = check_mark(s, c.checks);
    const bool dense = c.layout.small || c.layout.logs_aside;
    TabsLook look{dense ? 15.0f : 22.0f, 14, place_of(Page::kChecks, pages), mark.room, 0};
    constexpr float kFold = 24, kNarrowest = 4;
    float words = mark.room;
    for (const std::string& name : names)
      words += s.list().width(tr(name), {.size = look.size, .weight = 600});
    const float spare = s.w() - 2 * x - kFold - words;
    look.gap = std::clamp(spare / static_cast<float>(names.size()), kNarrowest, look.gap);
    const int now = tabs(s, "tab", x, 14, names, chosen, look);
    c.state.lower_page = pages[static_cast<std::size_t>(now)];
    draw_check_mark(s, mark, look.at, 14);
    const scene::Box fold{s.w() - x - 12, 8, 24, 28};
    const Touch touch = s.touch("pane.fold", fold);
    s.tip("pane.fold", touch,
          {tr(c.state.inspector_folded ? "Give the inspector its room back"
                                       : "Fold the inspector: more room for this"),
           "", ""});
    if (touch.hovered) s.list().rect(fold, 5, {.fill = t.select});
    const float cx = fold.x + 12, up = c.state.inspector_folded ? 3.0f : -3.0f;
    s.list().path({{cx - 5, 22 - up}, {cx, 22 + up}, {cx + 5, 22 - up}}, false,
                  {.stroke = t.ink2, .width = 1.8f, .round = true});
    if (touch.clicked) c.state.inspector_folded = !c.state.inspector_folded;
  }
  draw_page(c, c.state.lower_page,
            {pane.x + 1, pane.y + upper + kHead, pane.w - 1, std::max(1.0f, lower - kHead)});
  // The border, over all three.
  Pane edge(c.gui, "###pane_edge", {pane.x, pane.y, 1, pane.h}, t.divider);
}

void draw_rule(Surface& s, float x, float y, float w) {
  s.list().line({x, y}, {x + w, y}, {.stroke = s.t().divider, .width = 1});
}

void draw_section(Surface& s, float x, float y, float w, const std::string& title,
                  const std::string& right) {
  s.list().text(x, y, title, {.size = 14, .color = s.t().ink, .weight = 600});
  if (!right.empty())
    s.list().text(x + w, y, right,
                  {.size = 13, .color = s.t().ink3, .anchor = scene::Anchor::kEnd});
}

void draw_figures(Surface& s, float x, float y, const std::vector<Figure>& figures, int per_row,
                  float dx, float dy, float size) {
  for (std::size_t i = 0; i < figures.size(); ++i) {
    const int column = static_cast<int>(i) % per_row, row = static_cast<int>(i) / per_row;
    const float fx = x + static_cast<float>(column) * dx, fy = y + static_cast<float>(row) * dy;
    s.list().text(fx, fy, figures[i].label, {.size = 13, .color = s.t().ink3});
    const scene::Style style = with_face({.size = size,
                                          .color = figures[i].changed ? s.t().accent : s.t().ink,
                                          .face = scene::Face::kMono,
                                          .weight = figures[i].changed ? 700 : 400},
                                         figures[i].value);
    const std::string value = scene::shortened(s.list().measure(), figures[i].value, dx - 6, style);
    s.list().text(fx, fy + size + 4, value, style);
    if (figures[i].changed)
      s.list().rect({fx, fy + size + 9, s.list().width(value, style), 2}, 0,
                    {.fill = s.t().accent});
  }
}

const sim::NodeView* shown_node(const PanelContext& c) {
  const raft::NodeId whose =
      c.state.selected.node.value != 0 ? c.state.selected.node : c.view.leader;
  const sim::NodeView* node = c.view.node(whose);
  if (node != nullptr || c.view.nodes.empty()) return node;
  return &c.view.nodes.front();
}

std::string bytes_text(std::uint64_t bytes) {
  if (bytes < 1024) return std::to_string(bytes) + " B";
  const bool mebi = bytes >= 1024 * 1024;
  const std::uint64_t unit = mebi ? 1024 * 1024 : 1024;
  const std::uint64_t tenths = (bytes * 10 + unit / 2) / unit;
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + (mebi ? " MiB" : " KiB");
}

}  // namespace ui
