// Help > Manual.
#include <gtest/gtest.h>

#include <cstdlib>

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
          EXPECT_TRUE(span.link.empty() || place_of_link(span.link, 0) ||
                      lesson::is_web_address(span.link))
              << "a link leads nowhere: " << span.link;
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

// Opens the section that has this link, and clicks the link's first word in the text.
void click_link(Harness& h, std::string_view section, const std::string& word) {
  h.state().own<ManualPlace>() = place_of_link(section, 0).value();
  h.frame(2);
  const auto is_link_at = [&h](ImVec2 at) {
    const auto& all = h.app().gui().widgets.all();
    return std::any_of(all.begin(), all.end(), [at](const auto& widget) {
      const auto& [name, place] = widget;
      return name.starts_with("manual.link:") && place.min.x < at.x && at.x < place.max.x &&
             place.min.y < at.y && at.y < place.max.y;
    });
  };
  for (int page = 0; page < 20; ++page, h.key(key::kPageDown)) {
    for (const Fonts::Drawn& text : h.drawn()) {
      const ImVec2 middle{(text.left + text.right) / 2, (text.top + text.bottom) / 2};
      if (!text.text.starts_with(word) || !is_link_at(middle)) continue;
      h.click_at(middle);
      return h.frame(3);
    }
  }
  FAIL() << "no link with the word " << word;
}

class ManualLinks : public testing::Test {
 protected:
  void SetUp() override {
    click_in_manual(h, "menu:Help");
    click_in_manual(h, "help.manual");
  }
  Harness h{started(), 1280, 720};
};

TEST_F(ManualLinks, AClickOnTheWordsOpensTheOtherPage) {
  click_link(h, "downloads.md#windows", "Raft");
  EXPECT_EQ(h.state().own<ManualPlace>(), place_of_link("own-core.md", 0));
}

TEST_F(ManualLinks, AClickScrollsToAHeadingWithinASection) {
  const ManualPlace heading = place_of_link("checks.md#liveness", 0).value();
  ASSERT_GT(heading.block, 0U);
  click_link(h, "checks.md#properties", "healthy");
  EXPECT_EQ(h.state().own<ManualPlace>(), (ManualPlace{heading.page, heading.section}));
  EXPECT_TRUE(h.draws("Liveness"));
  h.wheel("dialog.no", 1000);
  h.frame(2);
  EXPECT_EQ(h.state().dialog.scroll, 0) << "the reader can scroll away";
}

TEST_F(ManualLinks, AWebAddressGoesToTheDesktopOrTheManualSaysWhyNot) {
  const std::string before = std::getenv("PATH");
  ::setenv("PATH", "/no/such/folder", 1);
  click_link(h, "lab.md#the-seed-in-a-debugger", "Delve");
  ::setenv("PATH", before.c_str(), 1);
  EXPECT_NE(h.state().dialog.error.find("https://github.com/go-delve/delve"), std::string::npos);
}

}  // namespace
}  // namespace ui
