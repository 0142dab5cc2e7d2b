// Help > Manual: the table of contents, or one section of a page.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/shell/manual_pages.h"
#include "app/front_ends/window/widgets/rich_text.h"

namespace ui {
namespace {

Piece manual_link(UiState& state, const std::string& name, const std::string& label,
                  ManualPlace to) {
  const bool shown = to == state.own<ManualPlace>();
  return drawing::chip(name,
                       {.label = label, .kind = shown ? ButtonKind::kChosen : ButtonKind::kPlain},
                       [&state, to] {
                         state.own<ManualPlace>() = to;
                         state.dialog.scroll = 0;
                       });
}

const std::string& manual_title(ManualPlace place) {
  return manual_pages()[place.page].sections[place.section].title;
}

void add_manual_contents(UiState& state, DialogBox& box) {
  for (std::size_t group = 1; group < manual_pages().front().sections.size(); ++group) {
    Pieces pages;
    for (const ManualPlace to : links_from({.section = group}))
      pages.push_back(
          manual_link(state, "manual.page:" + std::to_string(to.page), manual_title(to), to));
    if (pages.empty()) continue;
    box.heading(manual_title({.section = group}));
    box.flow(pages);
  }
}

void add_manual_section(UiState& state, DialogBox& box, ManualPlace shown) {
  const std::vector<ManualSection>& sections = manual_pages()[shown.page].sections;
  Pieces titles, links;
  for (std::size_t i = 0; i < sections.size(); ++i)
    titles.push_back(manual_link(state, "manual.section:" + std::to_string(i), sections[i].title,
                                 {shown.page, i}));
  box.flow(titles);
  box.rule();
  add_prose(box, sections[shown.section].blocks, box.type().body, "");
  for (const ManualPlace to : links_from(shown)) {
    if (to.page == shown.page) continue;
    const std::string label =
        manual_title({.page = to.page}) + (to.section == 0 ? "" : ": " + manual_title(to));
    links.push_back(manual_link(state, "manual.link:" + std::to_string(links.size()), label, to));
  }
  if (links.empty()) return;
  box.heading(tr("See also"));
  box.flow(links);
}

}  // namespace

void draw_manual(PanelContext& c, DialogBox& box) {
  const ManualPlace shown = c.state.own<ManualPlace>();
  Foot foot{.no = tr("Close")};
  if (shown.page == 0) {
    add_manual_contents(c.state, box);
  } else {
    add_manual_section(c.state, box, shown);
    foot.left = manual_link(c.state, "manual.contents", tr("All pages"), {});
  }
  box.scroll_with_arrows();
  box.foot(foot);
}

}  // namespace ui
