// Help > Manual: the pages of docs/ that are about the window, one section at a time.
#include "app/front_ends/window/panels/dialogs/dialogs.h"
#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/state/manual_pages.h"
#include "app/front_ends/window/widgets/rich_text.h"

namespace ui {

void draw_manual(PanelContext& c, DialogBox& box) {
  UiState::Manual& open = c.state.manual;
  const auto link = [&](const std::string& name, const std::string& label, UiState::Manual to,
                        bool chosen) {
    return drawing::chip(
        name, {.label = label, .kind = chosen ? ButtonKind::kChosen : ButtonKind::kPlain},
        [&open, to] { open = to; });
  };
  const UiState::Manual shown = open;
  const ManualPage& page = manual_pages()[shown.page];
  Pieces pages, sections;
  for (const ManualPage& other : manual_pages()) {
    const std::size_t i = pages.size();
    pages.push_back(link("manual.page:" + std::to_string(i), other.front().title, {.page = i},
                         i == shown.page));
  }
  for (std::size_t i = 1; i < page.size(); ++i)
    sections.push_back(link("manual.section:" + std::to_string(i), page[i].title, {shown.page, i},
                            i == shown.section));
  box.flow(pages);
  box.rule();
  if (!sections.empty()) box.flow(sections);
  add_prose(box, page[shown.section].blocks, box.type().body, "");
  box.scroll_with_arrows();
  box.foot({.no = tr("Close")});
}

}  // namespace ui
