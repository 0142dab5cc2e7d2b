// Plays the manual's tutorials in the window, and shows that a wrong page fails.
#include <gtest/gtest.h>

#include <cstdlib>
#include <string>
#include <utility>
#include <vector>

#include "app/support/files/whole_file.h"
#include "tests/seeds.h"
#include "tests/source_tree.h"
#include "tests/ui/tutorials/page.h"
#include "tests/ui/tutorials/reader.h"

namespace tutorial {
namespace {

Result<Page> page_of_manual(const std::string& name) {
  const std::string file = "docs/tutorial-" + name + ".md";
  RAFT_TRY_ASSIGN(const std::string text, files::read_file(in_source_tree(file), 1 << 20));
  return read_page(text, file);
}

// Returns an empty string if the page can be followed.
std::string problem_of(const Result<Page>& page, const Desk& desk = {}) {
  if (!page) return page.error().message;
  const Status followed = follow(*page, desk);
  return followed ? "" : followed.error().message;
}

class Tutorial : public testing::TestWithParam<const char*> {};

TEST_P(Tutorial, CanBeFollowed) {
  const char* const folder = std::getenv("RAFTARIUM_PICTURES");
  const std::string problem = problem_of(
      page_of_manual(GetParam()), {.pictures = folder != nullptr ? folder : testing::TempDir()});
  EXPECT_TRUE(problem.empty()) << problem;
}

TEST_P(Tutorial, CanBeFollowedOnOtherScreens) {
  std::vector<Desk> desks = {{1280, 720}};
  if (is_thorough()) desks.push_back({1920, 1080});
  for (const Desk& desk : desks) {
    const std::string problem = problem_of(page_of_manual(GetParam()), desk);
    EXPECT_TRUE(problem.empty()) << desk.width << " pixels wide: " << problem;
  }
}

// The night leaves out each step in turn. Otherwise the first two are enough.
TEST_P(Tutorial, FailsWithoutAStep) {
  const Result<Page> page = page_of_manual(GetParam());
  ASSERT_TRUE(page) << page.error().message;
  int tried = 0;
  for (std::size_t i = 0; i < page->passages.size() && (is_thorough() || tried < 2); ++i) {
    if (!page->passages[i].is_step) continue;
    Page shorter = *page;
    shorter.passages[i] = {};
    EXPECT_NE(problem_of(shorter), "")
        << page->file << ":" << page->passages[i].line << ": nothing later needs this step";
    ++tried;
  }
  EXPECT_GE(tried, 2);
}

INSTANTIATE_TEST_SUITE_P(Manual, Tutorial, testing::Values("show", "debug", "lesson"),
                         [](const auto& test) { return std::string(test.param); });

std::string first_line_of_problem(const std::string& markdown) {
  const std::string problem = problem_of(read_page(markdown, "a.md"));
  return problem.substr(0, problem.find('\n'));
}

TEST(TutorialPage, ALabelMustBeTheButtonsWholeText) {
  EXPECT_EQ(first_line_of_problem("1. Click **Teach a class**. You see **New lecture**."), "");
  for (const std::string label : {"Teach a course", "Teach a", "a class", "teach a class"}) {
    EXPECT_EQ(first_line_of_problem("1. Click **" + label + "**. You see **New lecture**."),
              "a.md:1: there is no button \"" + label + "\"");
  }
}

TEST(TutorialPage, AStepKeepsItsBlocksAtAnyOffset) {
  const std::string step = "\n\n1. Type:\n\n   ```\n   heal\n   ```\n\n   You see **Heal**.\n";
  for (std::size_t offset = 0; offset < 256; ++offset) {
    const Result<Page> page = read_page(std::string(offset, 'a') + step, "a.md");
    EXPECT_TRUE(page && page->passages.size() == 1) << offset;
  }
}

TEST(TutorialPage, EachMistakeIsNamedWithItsLine) {
  const std::pair<const char*, const char*> cases[] = {
      {"It takes \"0 minutes\".", "the window does not show \"0 minutes\""},
      {"You have the file `a.pdf`.", "there is no file a.pdf"},
      {"It takes \"50 minutes.", "a quotation has no end"},
      {"Click **Go back**.", "an action must be in a numbered step"},
      {"2. Hit **Go back**.", "the step has nothing to click, press or type"},
      {"2. Click **Go back**.", "the step must end with what the reader then sees"},
      {"2. Click **Edit a copy**. See **Save**.", "several buttons have the text \"Edit a copy\""},
      {"2. Type `x`. See **Save**.", "no field takes the text"},
      {"2. Press **T**. See **Go back**.", "all that the step promises was in sight before it"}};
  const std::string start = "1. Click **Teach a class**. You see \"50 minutes\".\n\n";
  for (const auto& [text, problem] : cases)
    EXPECT_EQ(first_line_of_problem(start + text), std::string("a.md:3: ") + problem);
}

}  // namespace
}  // namespace tutorial
