#include "app/front_ends/window/state/manual_pages.h"

#include <algorithm>

#include "app/front_ends/window/state/built_in_texts.h"

namespace ui {
namespace {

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

}  // namespace

const std::vector<ManualPage>& manual_pages() {
  static const std::vector<ManualPage> pages = [] {
    std::vector<ManualPage> all;
    for (const files::Embedded& file : manual_files()) all.push_back(read_page(file));
    return all;
  }();
  return pages;
}

}  // namespace ui
