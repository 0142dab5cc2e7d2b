// Which entries keep their columns when the logs are too long for the class picture.
#include <gmock/gmock.h>

#include "app/pictures/signs/columns.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/presenting/for_class/content.h"
#include "app/presenting/for_class/step_picture.h"
#include "tests/claims/untidy.h"
#include "tests/class_picture/flaws.h"

namespace picture {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// n1 and n2 have their own entries 3 and 4. The others have z=4 to z=30 at these indexes.
class LongLogs : public testing::Test {
 protected:
  static session::Session two_leaders() {
    std::string text =
        "nodes 5\nset election-tick 100\nnetwork perfect\ncampaign n1\nuntil converged\nput x "
        "1\ntick 4\n"
        "partition {n1 n2}\nput y 1 via n1\nput x 2 via n1\ncampaign n3\nuntil leader n3\n";
    for (int index = 4; index <= 30; ++index)
      text += "put z " + std::to_string(index) + " via n3\n";
    return *session::Session::replay(claims::run_of_text(text + "tick 5\n").recording,
                                     session::AtEnd{});
  }
  Content saying(const std::string& text, Form form = Form::kRows) {
    stage_.show(session_);
    Content content =
        presenting::content_of(stage_, {.form = form, .news_after = session_.position().events});
    presenting::name_entries(stage_.view(), text, content);
    return content;
  }
  static flaws::Drawn slide_of(const Content& content, const Needs& needs = {}) {
    return flaws::drawn(flaws::slide_frames().front(), [&](const auto& pen, const Frame& frame) {
      return draw(pen, frame, {content, needs, {}, usual_bands()});
    });
  }

  session::Session session_ = two_leaders();
  presenting::Stage stage_;
};

TEST_F(LongLogs, WordsNameEntriesByIndexOrByCommand) {
  EXPECT_THAT(spoken_entries(saying("Entry 4 is on 2 disks, and entries 7, 9 and 11 on 3.")),
              ElementsAre(4, 7, 9, 11));
  EXPECT_THAT(spoken_entries(saying("entries 5–7, then entries 10 to 20")),
              ElementsAre(5, 6, 7, 10, 20));
  EXPECT_THAT(spoken_entries(saying("条目 2 到 9 已提交，条目 12、14 没有")),
              ElementsAre(2, 9, 12, 14));
  EXPECT_THAT(spoken_entries(saying("x=2 loses to z = 12, not to xz=5 or z=61.")),
              ElementsAre(4, 12));
  EXPECT_THAT(spoken_entries(saying("entry 0, entry 31, entry 99999999999999999999999, entry")),
              ElementsAre());
}

TEST_F(LongLogs, ColumnsComeInTheOrderOfTheirWeight) {
  const Content content = saying("entry 12");
  const Ruler ruler(flaws::real_fonts(), 1);
  const auto headings = [&](float room) {
    std::string text;
    for (const Column& column : ColumnChoice(ruler, content, {.compact = true}).fit(room).all)
      text += column.heading() + " ";
    return text;
  };
  EXPECT_EQ(headings(320), "1–11 12 13–30 ");
  EXPECT_EQ(headings(470), "1–2 3 4–11 12 13–30 ");
  EXPECT_EQ(headings(590), "1–2 3 4–11 12 13–29 30 ");
  EXPECT_EQ(headings(800), "1–2 3 4–10 11 12 13 14–29 30 ");
  EXPECT_EQ(headings(1010), "1–2 3 4–10 11 12 13 14–27 28 29 30 ");
}

TEST_F(LongLogs, NamedEntriesKeepTheirCommandsInSlidesAndInFreePlay) {
  for (const Form form : {Form::kRows, Form::kFreePlay}) {
    const flaws::Drawn slide = slide_of(saying("entries 4, 8, 12 and 20", form), {.form = form});
    for (const char* command : {"\nx=2\n", "\nz=4\n", "\nz=8\n", "\nz=12\n", "\nz=20\n"})
      EXPECT_THAT(slide.text(), HasSubstr(command));
    EXPECT_EQ(flaws::of_layout(slide) + flaws::of_state(slide, session_.view()), "");
  }
}

TEST_F(LongLogs, ASlideSplitsIfItNamesTooManyEntries) {
  EXPECT_EQ(slides_needed(saying("entries 4 to 29")), 1U);
  const Content content = saying("entries 5, 8, 11, 14, 17 and 20");
  ASSERT_EQ(slides_needed(content), 2U);
  std::string text;
  for (const std::size_t slide : {0U, 1U}) {
    Content part = content;
    keep_for_slide(part, slide);
    text += slide_of(part).text();
  }
  for (const std::uint64_t index : content.named)
    EXPECT_THAT(text, HasSubstr("\nz=" + std::to_string(index) + "\n"));
}

TEST_F(LongLogs, TheRestOfASceneNeverChangesTheColumnsOfASlide) {
  const auto cells_of = [](const flaws::Drawn& slide) {
    std::map<NodeId, std::vector<Stretch>> cells;
    for (const Mark& mark : slide.all(MarkKind::kEntries)) cells[mark.node].push_back(mark.entries);
    return cells;
  };
  for (const std::uint64_t seed : claims::seeds_to_play(12)) {
    const claims::UntidyRun run = claims::untidy_run(seed);
    session_ = *session::Session::replay(run.recording, session::AtEvent{0});
    std::vector<Content> slides;
    Needs scene;
    for (const sim::Position moment : run.moments) {
      ASSERT_TRUE(session_.seek(session::AtPosition{moment}));
      scene.add(slides.emplace_back(saying("entry 2")));
    }
    for (const Content& slide : slides)
      EXPECT_TRUE(cells_of(slide_of(slide, scene)) == cells_of(slide_of(slide))) << "seed " << seed;
  }
}

TEST_F(LongLogs, StepKeepsTheEntryOfItsEventInANarrowPane) {
  const std::uint64_t end = session_.position().events;
  ASSERT_TRUE(session_.seek(session::AtEvent{0}));
  int old_entries = 0;
  while (session_.position().events < end && session_.step_event()) {
    stage_.show(session_);
    const Highlight cell = presenting::entries_of_step(stage_);
    if (cell.last < 4 || cell.row < NodeId{3}) continue;
    const Content content = presenting::step_content(stage_, {}, {});
    const flaws::Drawn pane =
        flaws::drawn({{0, 0, 450, 480}}, [&](const auto& pen, const Frame& frame) {
          return presenting::draw_step_picture(pen, frame.box, content);
        });
    const std::uint64_t index = cell.first < 4 ? cell.last : cell.first;
    EXPECT_THAT(pane.text(), HasSubstr("\nz=" + std::to_string(index) + "\n"));
    old_entries += index + 10 < last_index_of(content) ? 1 : 0;
  }
  EXPECT_GT(old_entries, 0);
}

}  // namespace
}  // namespace picture
