// Help > Manual: the table of contents, or one section of a page.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/shell/manual_pages.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/widgets/rich_text.h"

namespace ui {
namespace {

void show_manual_place(UiState& state, ManualPlace place) {
  state.own<ManualPlace>() = place;
  state.dialog.scroll = 0;
  state.dialog.error.clear();
}

void follow_manual_link(UiState& state, const std::string& link, ManualPlace from) {
  if (const auto to = place_of_link(link, from.page)) return show_manual_place(state, *to);
  const Status opened = open_link(link);
  // The error stands at the start of the section.
  if (!opened) show_manual_place(state, {from.page, from.section});
  state.dialog.error = opened ? "" : opened.error().message;
}

Piece manual_link(UiState& state, const std::string& name, const std::string& label,
                  ManualPlace to) {
  const bool shown = to == state.own<ManualPlace>();
  return drawing::chip(name,
                       {.label = label, .kind = shown ? ButtonKind::kChosen : ButtonKind::kPlain},
                       [&state, to] { show_manual_place(state, to); });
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
  Pieces titles;
  for (std::size_t i = 0; i < sections.size(); ++i)
    titles.push_back(manual_link(state, "manual.section:" + std::to_string(i), sections[i].title,
                                 {shown.page, i}));
  box.flow(titles);
  box.rule();
  box.error();
  std::size_t links = 0;
  const OnLink on_link = [&](const std::string& link, const scene::Box& words) {
    const std::string name = "manual.link:" + std::to_string(links++);
    const Touch touch = box.surface().touch(name, words);
    if (touch.hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (lesson::is_web_address(link)) box.surface().tip(name, touch, {link});
    if (touch.clicked) follow_manual_link(state, link, shown);
  };
  const std::span blocks(sections[shown.section].blocks);
  add_prose(box, blocks.first(shown.block), box.type().body, "", on_link);
  box.gap(Gap::kMedium);
  if (shown.block > 0) box.reveal(box.picture(0));
  add_prose(box, blocks.subspan(shown.block), box.type().body, "", on_link);
}

}  // namespace

void draw_manual(PanelContext& c, DialogBox& box) {
  const ManualPlace shown = c.state.own<ManualPlace>();
  // Scroll to a link's heading only once.
  c.state.own<ManualPlace>() = {shown.page, shown.section};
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
