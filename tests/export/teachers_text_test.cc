// A teacher's text reaches slides and pages as it was typed, with its styles and its tables.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>
#include <random>

#include "app/export/class_page.h"
#include "app/export/slides.h"
#include "app/pictures/scene/parts.h"
#include "app/simulation/scenario/text.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/terminal_text.h"
#include "app/teaching/story/document/step_form.h"
#include "tests/class_picture/flaws.h"
#include "tests/seeds.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace exporter {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

story::Document styled_lesson() {
  return {*files::read_file(in_source_tree("tests/export/styles.md"), 9999), "styles.md"};
}

story::Document lesson_with_step(const std::string& step, const std::string& title = "T") {
  return {"---\ntitle: " + title + "\ngoal: G\nminutes: 1\n---\n## One\n" + step, "f.md"};
}

Options options_to_show(const story::Document& document, View view = View::kClass) {
  Options options;
  options.view = view;
  options.story = std::make_shared<story::Outline>(story::outline_of(*document.played()));
  return options;
}

scene::Shape shape_with_text(const scene::DisplayList& list, const std::string& text) {
  for (auto shape = list.shapes().rbegin(); shape != list.shapes().rend(); ++shape) {
    if (shape->kind == scene::ShapeKind::kText &&
        (list.text_of(*shape) == text || list.text_of(*shape) == text + " "))
      return *shape;
  }
  ADD_FAILURE() << "no text " << text;
  return {};
}

std::string letters_drawn_in(const scene::DisplayList& list) {
  std::string all;
  for (const scene::Shape& shape : list.shapes()) {
    if (shape.kind == scene::ShapeKind::kText) all += list.text_of(shape);
  }
  std::erase(all, ' ');
  return all;
}

// Each piece means something in a scenario, Markdown, YAML, JSON, HTML or a translated sentence.
std::string tricky_text(std::mt19937_64& random, std::size_t pieces) {
  const std::vector<std::string> all = {
      "\\", "\\",   "\\\\", "\\n",    "\\x41",   "\"",    "'",        "''",    "`", "```",
      "*",  "_",    "|",    "-|-",    "#",       "A # B", "<b>",      "&amp;", "&", "[A](B)",
      "!",  "{1}",  "%s",   "~",      "-",       "1.",    ":",        "中",    "É", "“",
      "$",  "<!--", "=",    "holds:", "holds：", "｜",    "</script>"};
  std::string text;
  while (pieces-- > 0) text += all[random() % all.size()];
  return text;
}

TEST(TeachersText, ArrivesAsTypedOnSlidesAndOnThePage) {
  for (std::uint64_t seed = 1; seed <= seeds_wanted(25); ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937_64 random(seed);
    const std::string caption = seed == 1 ? "The log is in data\\raft" : tricky_text(random, 8);
    const std::string bookmark = tricky_text(random, 5), title = tricky_text(random, 5);
    const std::string key = seed == 1 ? "\\" : tricky_text(random, 1),
                      value = tricky_text(random, 1);
    using scenario::in_quotes;
    session::Session run =
        story::run_of("nodes 3\ncampaign n1\ntick 4\nsay " + in_quotes(caption) + "\ntick 1\nput " +
                      in_quotes(key) + " " + in_quotes(value) +
                      "\ntick 5\ncrash n2\ntick 1\nbookmark " + in_quotes(bookmark) + "\n");
    run.set_about(title, "");
    story::Document document = story::drafted(run);
    const std::string heading = tricky_text(random, 5), prose = tricky_text(random, 9);
    story::StepForm form(document.source(), 0);
    form.goal = tricky_text(random, 6);
    ASSERT_TRUE(document.set_text(form.text() + "\n## More\n"));
    ASSERT_TRUE(document.set_title_of(document.steps() - 1, heading) &&
                document.set_text_of(document.steps() - 1, prose));
    const std::string question = tricky_text(random, 4), option = tricky_text(random, 3),
                      reason = tricky_text(random, 3);
    ASSERT_TRUE(document.ask(document.steps() - 1, {question, {{option, reason, true}, {"No"}}}));

    const Options options = options_to_show(document);
    session::Session& played = document.played()->session;
    const auto page =
        nlohmann::json::parse(*class_page_data(played, options, flaws::real_fonts(), {}));
    EXPECT_EQ(page["title"].get<std::string>(), title);
    std::string on_page = title, on_slides;
    for (const auto& leaf : page["story"].flatten())
      on_page += leaf.is_string() ? leaf.get<std::string>() + "\n" : "";
    Slides slides(options);
    scene::DisplayList list(flaws::real_fonts());
    for (std::size_t i = 0; i < slides.pages(); ++i) {
      ASSERT_TRUE(slides.show(list, played, i));
      on_slides += letters_drawn_in(list);
    }
    for (std::string typed : {caption, bookmark, title, key + "=" + value, form.goal, heading,
                              prose, question, option, reason}) {
      EXPECT_THAT(on_page, HasSubstr(typed));
      std::erase(typed, ' ');
      EXPECT_THAT(on_slides, HasSubstr(typed));
    }
    if (seed > 1) continue;
    EXPECT_THAT(page["texts"].get<std::vector<std::string>>(),
                testing::Contains(key + "=" + value));
  }
}

TEST(TeachersText, TheFrontMatterHasQuotesAndKeepsWhatIsNoYaml) {
  const std::vector<std::pair<std::string, std::string>> titles = {
      {R"("The \"split\" vote")", R"(The "split" vote)"},
      {R"("a\\b" # a comment)", R"(a\b)"},
      {R"('It''s \"')", R"(It's \")"},
      {R"("C:\new\")", R"(C:\new\)"},
      {R"("The "split" vote")", R"(The "split" vote)"},
      {"'It's'", "It's"},
      {R"("Split" votes)", R"("Split" votes)"},
      {"Lab # 3", "Lab # 3"}};
  for (const auto& [written, meant] : titles)
    EXPECT_EQ(lesson_with_step("Text\n", written).title(), meant);
}

TEST(TeachersText, SlidesKeepStylesAndTablesInEachView) {
  story::Document document = styled_lesson();
  ASSERT_TRUE(document.problems().empty()) << document.problems().front().text;
  for (const View view : {View::kClass, View::kRing}) {
    Slides slides(options_to_show(document, view));
    scene::Parts parts;
    scene::DisplayList list(flaws::real_fonts());
    list.keep_parts(parts);
    const auto shape = [&list](const std::string& text) { return shape_with_text(list, text); };
    ASSERT_TRUE(slides.show(list, document.played()->session, 1));
    EXPECT_TRUE(shape("once").style.italic && shape("means").style.italic &&
                !shape("A node votes").style.italic);
    EXPECT_EQ(shape("votedFor").style.face, scene::Face::kMono);
    ASSERT_EQ(list.web_links().size(), 3U)
        << "the three styles of the paper's link, and no link to a file";
    EXPECT_TRUE(
        list.web_links()[1].box.contains({shape("Raft").box.x + 3, shape("Raft").box.y - 3}));

    ASSERT_TRUE(slides.show(list, document.played()->session, 2));
    const auto table =
        std::find_if(parts.all.begin(), parts.all.end(),
                     [](const scene::Part& part) { return part.kind == scene::PartKind::kTable; });
    ASSERT_NE(table, parts.all.end());
    EXPECT_EQ(table->table.rows.at(1).cells.at(2).prose.paragraphs.at(0).runs.back().text, "a|b");
    const float end = table->table.rows[0].cells[1].prose.box.right();
    EXPECT_NEAR(shape("100").box.right(), end, 0.1);
    EXPECT_EQ(shape("node").box.y, shape("remark").box.y);
    EXPECT_LT(shape("Before the table.").box.y, shape("node").box.y);
    EXPECT_LT(shape("leads").box.y, shape("100").box.y);
    EXPECT_LT(shape("100").box.y, shape("After the table.").box.y);

    ASSERT_TRUE(slides.show(list, document.played()->session, 4));
    EXPECT_TRUE(shape("still").style.italic && shape("fails").style.italic);
    EXPECT_EQ(shape("true").style.face, scene::Face::kMono);
  }
}

TEST(TeachersText, AnyTableFitsItsSlideWithAllItsWords) {
  for (std::uint64_t seed = 1; seed <= seeds_wanted(12); ++seed) {
    std::mt19937_64 random(seed);
    const std::size_t columns = 1 + random() % 8, rows = 1 + random() % 10;
    std::string table, letters;
    for (std::size_t row = 0; row <= rows; ++row, table += "|\n") {
      for (std::size_t column = 0; column < columns; ++column) {
        const std::string cell = row == 1 ? "" : tricky_text(random, 1 + random() % 6);
        table += row == 1 ? "|---" : "| " + story::as_markdown(cell) + " ";
        letters += cell;
      }
    }
    std::erase(letters, ' ');
    story::Document document = lesson_with_step(table);
    ASSERT_TRUE(document.problems().empty()) << document.problems().front().text << table;
    const auto deck =
        presenting::Deck::of(options_to_show(document).story, document.played()->session);
    for (const picture::Frame& frame : flaws::slide_frames()) {
      const flaws::Drawn drawn = flaws::drawn(
          frame, [&](const auto& pen, const auto& in) { return deck->draw(pen, in, 0, {}); });
      EXPECT_EQ(flaws::of_layout(drawn), "") << table;
      EXPECT_THAT(letters_drawn_in(drawn.list), HasSubstr(letters));
    }
  }
}

TEST(TeachersText, TheTerminalShowsATableAndTheCheckReportsABrokenOne) {
  EXPECT_THAT(lesson::for_terminal(
                  *lesson::parse_markdown("| node | term |\n|---|--:|\n| n1 | 2 |\n", ""), 80),
              ElementsAre("node    term", "------------", "n1         2"));
  EXPECT_THAT(
      lesson_with_step("| a | b |\n|---|---|\n| 1 | 2 |\n| 1 | 2 | 3 |\n").problems().at(0).text,
      HasSubstr("Line 10: this row has more cells"));
  EXPECT_THAT(lesson_with_step("Text\n| a | b |\n|---|---|\n").problems().at(0).text,
              HasSubstr("needs an empty line"));
  std::string head, dashes;
  for (std::size_t i = 0; i <= lesson::kMostTableColumns; ++i) {
    head += "|a";
    dashes += "|---";
  }
  EXPECT_EQ(lesson_with_step(head + "\n" + dashes).text_of(0), head + " " + dashes);
  EXPECT_EQ(lesson_with_step("a | b\nc | d\n").text_of(0), "a | b c | d");
}

TEST(TeachersText, OneDashMakesATableAsOnGitHub) {
  const auto shown = [](const std::string& text) {
    return lesson::for_terminal(*lesson::parse_markdown(text, ""), 80);
  };
  for (const std::string dashes : {"|-|-:|", "|--|--:|", "| :- | -: |  ", "-|-:", "-- | -:"}) {
    EXPECT_THAT(shown("| node | term |\n" + dashes + "\n|-|-|\n| n1 | 2 |"),
                ElementsAre("node    term", "------------", "-          -", "n1         2"))
        << dashes;
  }
  EXPECT_EQ(lesson::parse_markdown("> a|b\n> -|-\n", "")->at(0).kind, lesson::BlockKind::kTable);
  EXPECT_EQ(lesson::parse_markdown("a | b\n- | -\n", "")->at(1).kind, lesson::BlockKind::kItem);
  EXPECT_EQ(lesson::parse_markdown("```\n|a|b|\n|-|-|\n```\n", "")->at(0).code, "|a|b|\n|-|-|\n");
  const story::Document glued = lesson_with_step("Text\n|a|b|\n|-|-|\n");
  EXPECT_EQ(glued.text_of(0), "Text |a|b| |-|-|");
  EXPECT_THAT(glued.problems().at(0).text, HasSubstr("needs an empty line"));
}

TEST(TeachersText, TypingInStoryKeepsATable) {
  for (const std::string table :
       {"| a | b |\n|---|---|\n| 1 | 2 |\n", "| | |\n|---|---|\n| 1 | 2 |\n"}) {
    for (const std::string& step :
         {table, "Old\n\n" + table + "\nOld\n", table + "\n- Old\n",
          "```raft wall\n# H\n" + table + "```\n", "```raft wall\n" + table + "```\n"}) {
      SCOPED_TRACE(step);
      story::Document document = lesson_with_step(step);
      story::StepForm form(document.source(), 0);
      EXPECT_THAT(story::plain_of(form.fields[0].editor.text()), Not(HasSubstr("|")));
      form.fields[0].editor.type("New");
      const story::Scene typed = form.as_typed(0, story::outline_of(*document.played()));
      ASSERT_TRUE(document.set_text(form.text()));
      EXPECT_THAT(document.text(), testing::AllOf(HasSubstr(table), HasSubstr("New")));
      const lesson::Text cells = lesson::parse_markdown(table, "")->at(0).text;
      for (const story::Scene& scene : {typed, story::outline_of(*document.played()).scenes.at(0)})
        EXPECT_EQ(std::count(scene.text.begin(), scene.text.end(), cells), 1) << document.text();
    }
  }
}

}  // namespace
}  // namespace exporter
