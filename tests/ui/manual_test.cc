// Help > Manual.
#include <gtest/gtest.h>

#include "app/front_ends/window/shell/manual_pages.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

void click_in_manual(Harness& h, const std::string& widget) {
  h.frame(2);
  ASSERT_TRUE(h.click(widget)) << widget;
  h.frame(2);
}

TEST(Manual, HelpReachesEveryPageForUsers) {
  const std::string contents = *files::read_file(in_source_tree("docs/README.md"), 1 << 20);
  const std::size_t internals = contents.find("## Internals");
  Harness h(*session::Session::start({}), 1440, 900);
  click_in_manual(h, "menu:Help");
  click_in_manual(h, "help.manual");
  std::size_t page = 0;
  for (std::size_t at = contents.find("\n- ["); at < internals;
       at = contents.find("\n- [", at + 1)) {
    const std::size_t name = contents.find("](", at) + 2;
    click_in_manual(h, "manual.page:" + std::to_string(++page));
    EXPECT_EQ(manual_pages()[h.state().own<ManualPlace>().page].file,
              contents.substr(name, contents.find(')', name) - name));
    click_in_manual(h, "manual.contents");
  }
  EXPECT_GT(page, 20U);
}

TEST(Manual, NoMarkupIsLeftInItsText) {
  for (const ManualPage& page : manual_pages()) {
    for (const ManualSection& section : page.sections) {
      EXPECT_FALSE(section.blocks.empty()) << section.title;
      for (const lesson::Block& block : section.blocks) {
        const std::string text = lesson::plain(block.text);
        EXPECT_FALSE(text.starts_with("|") || text.find("<a id") != std::string::npos ||
                     block.kind == lesson::BlockKind::kPicture)
            << page.file << ": " << text;
        for (const lesson::Span& span : block.text)
          EXPECT_TRUE(span.link.empty() || span.emphasis) << "a link looks like text: " << text;
      }
    }
  }
}

TEST(Manual, ALinkLeadsToTheSectionWithItsHeading) {
  const auto title = [](std::string_view link) {
    const std::optional<ManualPlace> to = place_of_link(link, 0);
    return to ? manual_pages()[to->page].sections[to->section].title : "nowhere";
  };
  EXPECT_EQ(title("formats.md#state---state"), "State (--state)");
  EXPECT_EQ(title("checks.md#liveness"), "Properties");
  EXPECT_EQ(title("#start"), "Start");
  EXPECT_EQ(title("architecture.md"), "nowhere");
}

}  // namespace
}  // namespace ui
