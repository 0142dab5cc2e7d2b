// Help > Manual: the pages of docs/ that are about the window, one section at a time.
#include <algorithm>

#include "app/front_ends/window/panels/dialogs/dialogs.h"
#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/state/built_in_texts.h"
#include "app/front_ends/window/widgets/rich_text.h"

namespace ui {
namespace {

struct ManualSection {
  std::string title;
  std::vector<lesson::Block> blocks;
};
using ManualPage = std::vector<ManualSection>;

// Our Markdown has no tables, so a row becomes an item: "| a | b | c |" gives "- a: b; c".
std::string row_as_item(std::string_view row) {
  std::string item = "-";
  std::size_t cells = 0;
  row.remove_prefix(1);
  for (std::size_t end = row.find(" |"); end != std::string_view::npos; end = row.find(" |")) {
    if (end > 0)
      item += (cells == 0 ? "" : cells == 1 ? ":" : ";") + std::string(row.substr(0, end));
    cells += end > 0 ? 1 : 0;
    row.remove_prefix(end + 2);
  }
  return item;
}

// Also leaves out the pictures, which are not a part of the program.
std::string without_tables(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.starts_with("![") || line.starts_with("|-") || text.starts_with("|-")) continue;
    out += (line.starts_with('|') ? row_as_item(line) : std::string(line)) + "\n";
  }
  return out;
}

ManualPage read_page(const files::Embedded& file) {
  ManualPage page;
  auto blocks = lesson::parse_markdown(without_tables(file.text), file.name);
  if (!blocks) return {{blocks.error().message, {}}};
  for (lesson::Block& block : *blocks) {
    if (page.empty() || (block.kind == lesson::BlockKind::kHeading && block.level <= 2))
      page.push_back({lesson::plain(block.text), {}});
    page.back().blocks.push_back(std::move(block));
  }
  return page;
}

const std::vector<ManualPage>& manual_pages() {
  static const std::vector<ManualPage> pages = [] {
    std::vector<ManualPage> all;
    for (const files::Embedded& file : manual_files()) all.push_back(read_page(file));
    return all;
  }();
  return pages;
}

}  // namespace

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
  for (std::size_t i = 0; i < manual_pages().size(); ++i)
    pages.push_back(link("manual.page:" + std::to_string(i), manual_pages()[i].front().title,
                         {i, 0}, i == shown.page));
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
