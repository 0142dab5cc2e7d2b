// The manual's pages for users, which are built into the program, split into sections.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/lesson/markdown.h"

namespace ui {

struct ManualSection {
  std::string title;
  std::vector<lesson::Block> blocks;
};

struct ManualPage {
  std::string file;  // such as "guide.md"
  std::vector<ManualSection> sections;
};

// The first page is the table of contents. Each link leads to one of these pages, or to the web.
const std::vector<ManualPage>& manual_pages();

struct ManualPlace {
  std::size_t page = 0, section = 0;
  std::size_t block = 0;  // a heading within the section
  bool operator==(const ManualPlace&) const = default;
};

// Where a link such as "step.md#stops" leads from that page. Nothing: out of these pages.
std::optional<ManualPlace> place_of_link(std::string_view link, std::size_t page);
// The other places to which this section links, each once.
std::vector<ManualPlace> links_from(ManualPlace place);

}  // namespace ui
