#include "app/front_ends/window/shell/manual_pages.h"

#include <algorithm>
#include <cctype>

#include "app/front_ends/window/state/built_in_texts.h"
#include "app/support/characters/unicode.h"

namespace ui {
namespace {

std::vector<std::string_view> cells_of_row(std::string_view row) {
  std::vector<std::string_view> cells;
  row.remove_prefix(1);
  for (std::size_t end = row.find(" |"); end != std::string_view::npos; end = row.find(" |")) {
    cells.push_back(end == 0 ? "" : row.substr(1, end - 1));
    row.remove_prefix(end + 2);
  }
  return cells;
}

// The cells of the manual are too long for a pane, so a row becomes an item. Two cells give "- a:
// b". With more, each further cell gets a line that begins with its column's head.
std::string row_as_item(std::string_view row, const std::vector<std::string_view>& heads) {
  const std::vector<std::string_view> cells = cells_of_row(row);
  const bool wide = heads.size() > 2;
  std::string item;
  for (std::size_t i = 0; i < std::min(cells.size(), heads.size()); ++i) {
    if (cells[i].empty()) continue;
    if (!item.empty()) item += wide ? "\\\n  " : ": ";
    if (wide && i > 0 && !heads[i].empty()) item.append(heads[i]).append(": ");
    item += cells[i];
  }
  return "- " + item;
}

// Also leaves out the pictures, which are not a part of the program, and the marks of old
// addresses.
std::string without_tables(std::string_view text) {
  std::string out;
  std::vector<std::string_view> heads;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.starts_with("![") || line.starts_with("|-")) continue;
    if (text.starts_with("|-")) {
      heads = cells_of_row(line);
    } else {
      out += (line.starts_with('|') ? row_as_item(line, heads) : std::string(line)) + "\n";
    }
  }
  return out;
}

// The pages for developers, and the files of the source tree, are not a part of the program.
bool can_follow(std::string_view link) {
  const std::string_view name = link.substr(0, link.find('#'));
  const auto& all = manual_files();
  return lesson::is_web_address(link) || name.empty() ||
         std::any_of(all.begin(), all.end(),
                     [name](const files::Embedded& file) { return file.name == name; });
}

ManualPage read_page(const files::Embedded& file) {
  auto blocks = lesson::parse_markdown(without_tables(file.text), file.name);
  if (!blocks) return {std::string(file.name), {{blocks.error().message, {}}}};
  std::vector<ManualSection> sections;
  for (lesson::Block& block : *blocks) {
    if (sections.empty() || (block.kind == lesson::BlockKind::kHeading && block.level <= 2))
      sections.push_back({lesson::plain(block.text), {}});
    for (lesson::Span& span : block.text) {
      if (can_follow(span.link)) continue;
      span.link.clear();
      span.emphasis = true;  // its words are often a title
    }
    sections.back().blocks.push_back(std::move(block));
  }
  return {std::string(file.name), std::move(sections)};
}

// A heading and its name in an address have the same letters and digits.
std::string letters_of_heading(std::string_view text) {
  std::string letters = characters::in_small_letters(text);
  std::erase_if(letters, [](unsigned char sign) { return std::isalnum(sign) == 0; });
  return letters;
}

// Returns the page's start if it has no such heading.
ManualPlace place_of_heading(std::size_t page, std::string_view heading) {
  const std::string wanted = letters_of_heading(heading);
  const std::vector<ManualSection>& sections = manual_pages()[page].sections;
  for (std::size_t section = 0; section < sections.size(); ++section) {
    const std::vector<lesson::Block>& blocks = sections[section].blocks;
    for (std::size_t i = 0; i < blocks.size(); ++i) {
      if (blocks[i].kind == lesson::BlockKind::kHeading &&
          letters_of_heading(lesson::plain(blocks[i].text)) == wanted)
        return {page, section, i};
    }
  }
  return {page};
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

std::optional<ManualPlace> place_of_link(std::string_view link, std::size_t page) {
  const std::vector<ManualPage>& pages = manual_pages();
  const std::size_t mark = link.find('#');
  const std::string_view file = mark == 0 ? pages[page].file : link.substr(0, mark);
  for (std::size_t i = 0; i < pages.size(); ++i) {
    if (pages[i].file == file)
      return mark == std::string_view::npos ? ManualPlace{i}
                                            : place_of_heading(i, link.substr(mark));
  }
  return std::nullopt;
}

std::vector<ManualPlace> links_from(ManualPlace place) {
  std::vector<ManualPlace> all;
  for (const lesson::Block& block : manual_pages()[place.page].sections[place.section].blocks) {
    for (const lesson::Span& span : block.text) {
      const std::optional<ManualPlace> to = place_of_link(span.link, place.page);
      if (to && *to != place && std::find(all.begin(), all.end(), *to) == all.end())
        all.push_back(*to);
    }
  }
  return all;
}

}  // namespace ui
