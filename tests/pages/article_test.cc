// The HTML of lessons.
#include <filesystem>
#include <fstream>
#include <regex>

#include "app/front_ends/pages/html.h"
#include "app/simulation/session/link.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "tests/pages/reader.h"
#include "tests/source_tree.h"

namespace pages {
namespace {

std::string html_of(std::string_view markdown) {
  return prose_html(must(lesson::parse_markdown(markdown, "f.md")), "f.md");
}

Result<Page> page_of(const std::string& text) {
  const std::string path =
      testing::TempDir() + testing::UnitTest::GetInstance()->current_test_info()->name() + ".md";
  std::ofstream(path) << text;
  const scene::RoughMeasure measure;
  Result<Page> page = article(path, {measure, ""});
  std::filesystem::remove(path);
  return page;
}

TEST(Html, ListsNestAndNodesAreMarked) {
  EXPECT_EQ(html_of("- a\n  1. n3, not n30 or fn1\n- **b**\n\nc"),
            "<ul><li>a<ol><li value=\"1\"><span class=\"node\">n3</span>, not n30 or "
            "fn1</li></ol></li><li><strong>b</strong></li></ul><p>c</p>");
}

TEST(Html, APictureHasTheTypeOfItsContentOrSaysHowToConvertIt) {
  using namespace std::string_literals;
  const auto shown = [](const std::string& bytes) {
    std::ofstream(testing::TempDir() + "dot.png", std::ios::binary) << bytes;
    return prose_html(must(lesson::parse_markdown("![A dot](dot.png)", "f.md")),
                      testing::TempDir() + "f.md");
  };
  EXPECT_TRUE(shown("GIF89a\1\0\1\0\x80\0\0\xFF\0\0\0\0\0,\0\0\0\0\1\0\1\0\0\2\2D\1\0;"s)
                  .starts_with("<img alt=\"A dot\" src=\"data:image/gif;"));
  EXPECT_EQ(shown("P6 1 1 255 xxx"),
            "<p>A dot</p><p class=\"quote\">dot.png is not a PNG, JPEG, GIF or BMP picture. Open "
            "it in a picture editor, and export it as PNG</p>");
}

TEST(Html, ATableHasAHeaderAndAlignedCells) {
  EXPECT_EQ(html_of("| a | b |\n|---|--:|\n| *c* | <d |\n"),
            "<div class=\"table written\" tabindex=\"0\"><table><tr><th>a</th><th "
            "class=\"flush-right\">b</th></tr>"
            "<tr><td><em>c</em></td><td class=\"flush-right\">&lt;d</td></tr></table></div>");
}

TEST(Html, OnlyLinksToTheWebStayLinks) {
  EXPECT_EQ(html_of("[a](javascript:alert(1)) [b](https://example.org/?a&b)"),
            "<p>a <a href=\"https://example.org/?a&amp;b\">b</a></p>");
}

TEST(List, OffersEveryPlaylist) {
  const scene::RoughMeasure measure;
  const std::string html = must(page_named("lessons/index", measure)).body;
  std::size_t playlists = 0;
  for (const auto& file : std::filesystem::directory_iterator(lesson::lessons_folder())) {
    if (file.path().extension() != ".playlist") continue;
    ++playlists;
    EXPECT_NE(html.find(file.path().filename().string()), std::string::npos) << file.path();
  }
  EXPECT_GT(playlists, 0U);
}

TEST(Article, AnAuthorsTextStaysText) {
  const auto page = page_of(R"(---
title: <b>title
goal: "<b>goal"
minutes: 1
---
## &lt;b>step
`</script><b>` &lt;!--/page--&gt;
```raft
until leader any
put "<b>" "<b>"
until converged
```
```focus
panel store, panel clients, panel logs
```
```predict
Q: &lt;b>?
- [x] &lt;b> | &lt;b> | holds: leader any
- [ ] no | | holds: no leader
```
```raft
tick
```
)");
  ASSERT_TRUE(page) << page.error().message;
  EXPECT_NE(page->body.find("<td>&lt;b&gt;</td>"), std::string::npos);
  for (const char* markup : {"<b>", "<!--"})
    EXPECT_EQ((page->body + page->preview).find(markup), std::string::npos) << markup;
}

TEST(Article, HasTheCloseUpsOfAFocusAndTheCodeOfAWall) {
  const scene::RoughMeasure measure;
  const std::string html =
      must(article(in_source_tree("tests/export/figures.md"), {measure, ""})).body;
  for (const char* text : {"currentTerm", "prevLogIndex", "From the slides", "rf.persist()"})
    EXPECT_NE(html.find(text), std::string::npos) << text;
}

TEST(Article, NamesOldRules) {
  const std::string head = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n";
  for (const std::string rules : {"", "rules 7\n"}) {
    for (const std::string& text :
         {head + "## S\nText.\n```raft\n" + rules + "tick 1\n```\n",
          head + "```task\nDo it.\n```\n```puzzle\n" + rules +
              "nodes 3\nelections 1\ngoal term n1 = 1\nfewest 1\n```\n"}) {
      const std::string html = must(page_of(text)).body;
      EXPECT_EQ(html.find("old rules of model 7") == std::string::npos, rules.empty()) << text;
    }
  }
}

TEST(Article, HasThePagesProseAndTheWindowHasItsOwn) {
  const std::string text =
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## S\nBoth.\n```raft "
      "window\nRight-click.\n```\n```raft page\nTap.\n```\n";
  const auto page = page_of(text);
  ASSERT_TRUE(page) << page.error().message;
  EXPECT_NE(page->body.find("<p>Both.</p><p>Tap.</p><ul class=\"unseen\""), std::string::npos);
  const lesson::Lesson lesson = lesson::parse_lesson(text, "f.md").lesson.value();
  const auto prose = lesson::parts_of<lesson::Prose>(lesson.steps);
  ASSERT_EQ(prose.size(), 1U);
  ASSERT_EQ(prose[0]->blocks.size(), 2U);
  EXPECT_EQ(lesson::plain(prose[0]->blocks[1].text), "Right-click.");
}

TEST(Article, EndsWithALinkIntoStepAtTheLessonsEvent) {
  const auto page = page_of(
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## S\n```raft\ncampaign n3\ntick 5\n```\n"
      "```raft step\nstop: leader\nCount the *votes*.\n```\n");
  ASSERT_TRUE(page) << page.error().message;
  const std::size_t begin = page->body.find("#r=");
  ASSERT_NE(begin, std::string::npos);
  std::string link = page->body.substr(begin, page->body.find('"', begin) - begin);
  for (std::size_t at = link.find("&amp;"); at != std::string::npos; at = link.find("&amp;"))
    link.erase(at + 1, 4);
  const session::LinkedRun linked = must(session::read_link(link));
  EXPECT_TRUE(linked.into_step);
  EXPECT_EQ(linked.sentence, "Count the votes.");
  session::Session run = must(session::Session::replay(linked.recording, linked.target));
  EXPECT_EQ(run.view().leader, raft::NodeId{3});
  ASSERT_TRUE(run.seek(session::AtEvent{run.position().events - 1}));
  EXPECT_EQ(run.view().leader, raft::kNoNode);
}

// Returns the HTML from one text up to the next of another.
std::string stretch_of(const std::string& html, const std::string& from, const std::string& to) {
  const std::size_t begin = html.find(from);
  return begin == std::string::npos ? "" : html.substr(begin, html.find(to, begin) - begin);
}

TEST(Article, LookInsideHoldsTheTaskAndTheRuleThatDecides) {
  const scene::RoughMeasure measure;
  const std::string inside =
      stretch_of(must(page_named("lessons/10", measure)).body, "id=\"inside\"", "</details>");
  EXPECT_NE(stretch_of(inside, "<summary>", "</summary>").find("rule"), std::string::npos);
  const std::string rule = stretch_of(inside, "class=\"decides\"", "</li>");
  EXPECT_NE(rule.find("last entry of this term?"), std::string::npos) << rule;
  EXPECT_NE(rule.find("Entry 2 has term 2. The current term is 4."), std::string::npos) << rule;
}

// Returns the heads of the tables beside a question with this condition.
std::vector<std::string> heads_for(const std::string& condition) {
  const std::string html =
      must(page_of(
               "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## S\n```raft\ncampaign n1\ntick 9\n```\n"
               "```focus\npanel inspector\n```\n```predict\nQ: What now?\n- [x] A | | holds: " +
               condition + "\n- [ ] B | | holds: no leader\n```\n```raft\ntick\n```\n"))
          .body;
  std::vector<std::string> heads;
  for (auto at = html.find("<table>"); at != std::string::npos; at = html.find("<table>", at + 1))
    heads.push_back(std::regex_replace(stretch_of(html.substr(at), "<tr>", "</tr>"),
                                       std::regex("(<[^>]*>)+"), " "));
  return heads;
}

TEST(Article, ATableHasTheColumnsThatItsQuestionNeedsAndAtMostSix) {
  using Heads = std::vector<std::string>;
  EXPECT_EQ(heads_for("commit n1 = 1"), Heads{" node role term commit match "});
  EXPECT_EQ(heads_for("leader n1"), (Heads{" node role term vote last on disk ",
                                           " node commit applied timer next match "}));
}

TEST(Article, TheLogsAreToldBeforeTheQuestionUnlessTheyAreCovered) {
  for (const bool covered : {false, true}) {
    const std::string html =
        must(page_of("---\ntitle: T\ngoal: G\nminutes: 1\n---\n## S\n```raft\ncampaign n1\ntick 5\n"
                     "put x 77\ntick 9\n```\n" +
                     std::string(covered ? "```cover\nlog\n```" : "") +
                     "\n```predict\nQ: What now?\n- [x] A | | holds: leader n1\n"
                     "- [ ] B | | holds: no leader\n```\n```raft\ntick\n```\n"))
            .body;
    const std::string told = stretch_of(html, "What the picture shows", "<fieldset>");
    EXPECT_NE(told.find(covered ? "Its log is not shown." : "Entry 2 of term 1, x=77: committed."),
              std::string::npos)
        << told;
    EXPECT_EQ(html.find("x=77") == std::string::npos, covered);
  }
}

TEST(Article, AMistakeInTheLessonIsNamedWithItsLine) {
  const std::string head = "---\ntitle: T\ngoal: G\nminutes: 1\n";
  for (const auto& [rest, said] :
       {std::pair{"---\n## S\n```raft\nexpect leader n1\n```\n", ".md:8:"},
        {"---\n```raft opening\nTry.\n\ncrash n9\n```\n## S\nText.\n", ".md:9:"},
        {"---\n```raft opening\ncrash n1\n```\n## S\nText.\n", ".md:6: an opening has a paragraph"},
        {"picture: ring 2\n---\n## S\nText.\n", "picture names step 2, but there are 1"},
        {"picture: tape 1\n---\n## S\nText.\n", ".md:5: picture expects ring or logs"}}) {
    const auto page = page_of(head + rest);
    ASSERT_FALSE(page) << rest;
    EXPECT_NE(page.error().message.find(said), std::string::npos) << page.error().message;
  }
}

TEST(Article, APageOfTheSiteIsFoundByItsNumberInEachLanguage) {
  const scene::RoughMeasure measure;
  const words::LanguageScope chinese(words::Language::kChinese);
  const auto page = page_named("lessons/1", measure);
  ASSERT_TRUE(page) << page.error().message;
  EXPECT_EQ(page->title, "第一次选举");
  EXPECT_NE(page->body.find("href=\"../../zh/lessons/02-split-vote.html\""), std::string::npos);
  EXPECT_NE(page->body.find("href=\"../../lessons/01-first-election.html\""), std::string::npos);
  EXPECT_EQ(page_named("lessons/../README", measure).error().code, Code::kNotFound);
}

}  // namespace
}  // namespace pages
