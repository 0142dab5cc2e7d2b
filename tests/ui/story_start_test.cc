// Story's start screen, and the ways between it, the story and Watch.
#include "app/front_ends/window/features/story/story_start.h"
#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/story/storytelling.h"

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "app/front_ends/web/description.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

session::Session run_with_slips(const std::string& more = "") {
  const auto text = files::read_file(in_source_tree("tests/choosing/messy.scenario"), 9999);
  return *session::run_scenario_text(*text + more, "test", {}).session;
}

class StoryStartScreen : public ::testing::Test {
 protected:
  void press(const std::vector<std::string>& widgets) {
    for (const std::string& widget : widgets) {
      h.settle();
      ASSERT_TRUE(h.click(widget)) << widget;
    }
    h.settle();
  }
  void key(int code, bool control = false) {
    h.key(code, control);
    h.settle();
  }
  // Enter need not wait for the cards.
  void draft_point() {
    h.key('4', true);
    key(key::kEnter);
  }
  void add_two_new_parts(bool whole);
  void retitle() {
    press({"story.title"});
    h.replace("Mine");
    key(key::kEscape);
  }
  void go_on_in_watch(const std::vector<std::string>& lines) {
    press({"mode:Watch"});
    h.app().commands().run(lines);
    press({"mode:Story"});
  }
  Storytelling& story() { return h.app().part<Storytelling>(); }
  const story_cards::StoryOffer& offer() { return story().start()->offer(); }
  std::string text() { return story().document()->text(); }
  bool plays(const std::string& line) {
    return text().find("\n" + line + "\n") != std::string::npos;
  }
  std::string box_of(const std::string& line) {
    const auto& strip = story().start()->chosen().strip;
    for (std::size_t box = 0; box < strip.size(); ++box) {
      if (strip[box].commands.front().line == line) return put_back_widget(box);
    }
    return "no box has " + line;
  }

  Harness h{run_with_slips(), 1440, 900};
};

TEST_F(StoryStartScreen, EnterDraftsThePointAndTheRunStaysAsItIs) {
  const session::Recording run = h.session().recording();
  story().file().keep_in(testing::TempDir() + "story-start");
  press({"mode:Story"});
  EXPECT_TRUE(h.draws("A read returns a stale value"));
  EXPECT_TRUE(h.draws(story().start()->chosen().strip_title.text()));
  EXPECT_TRUE(h.draws("term 2 · n4"));
  EXPECT_EQ(h.app().why_off(action::kExport), "Draft the slides first");
  EXPECT_EQ(&h.app().shown_work(), &h.app().files());
  key(key::kEnter);
  ASSERT_EQ(story().start(), nullptr);
  EXPECT_TRUE(plays("get x read=local via n1") && !plays("pause n2")) << text();
  const std::string drafted = text();
  press({"story.try", "button.view.story", "mode:Watch", "mode:Story"});
  EXPECT_EQ(story().start(), nullptr);
  EXPECT_EQ(text(), drafted);
  EXPECT_FALSE(h.has("story.add_part"));
  press({"story.step:2", "story.again", "story.anyway"});
  EXPECT_EQ(h.state().dialog.open, Dialog::kUnsaved);
  EXPECT_TRUE(h.session().recording() == run);
}

TEST_F(StoryStartScreen, KeysChooseAndPutBackAndAScreenReaderHearsIt) {
  key('4', true);
  const std::size_t first = offer().chosen();
  std::set<std::size_t> reached;
  for (std::size_t i = 0; i <= offer().shown(); ++i) {
    key(key::kRight);
    reached.insert(offer().chosen());
    EXPECT_NE(web::description(h.app()).find("show? " + story().start()->chosen().title.text()),
              std::string::npos);
  }
  EXPECT_EQ(reached.size(), offer().shown() + 1);
  EXPECT_EQ(offer().chosen(), first);
  for (int i = 0; i < 40 && h.app().gui().focus != box_of("heal"); ++i) h.key(key::kTab);
  key(key::kEnter);
  ASSERT_NE(story().start(), nullptr);
  EXPECT_NE(web::description(h.app()).find("heal · you put it back"), std::string::npos);
  press({"points.draft"});
  EXPECT_TRUE(plays("heal"));
  press({"story.draft"});
  press({box_of("heal"), "points.draft"});
  EXPECT_FALSE(plays("heal"));
}

TEST_F(StoryStartScreen, EachCommandHasACheckboxButThePointKeepsWhatItNeeds) {
  press({"mode:Story"});
  const std::string draft = story().start()->chosen().draft.markdown;
  press({box_of("get x read=local via n1")});
  EXPECT_TRUE(offer().was_refused());
  EXPECT_TRUE(offer().last_change().english().contains("the point disappears"));
  EXPECT_EQ(story().start()->chosen().draft.markdown, draft);
  press({"points.everything"});
  const std::string whole = story().start()->chosen().draft.markdown;
  press({box_of("pause n2")});
  press({"points.draft"});
  EXPECT_TRUE(plays("heal") && !plays("pause n2") && !plays("resume n2")) << text();
  EXPECT_FALSE(h.has("story.add_part"));
  press({"story.draft"});
  press({box_of("pause n2")});
  EXPECT_EQ(story().start()->chosen().draft.markdown, whole);
}

TEST_F(StoryStartScreen, OneClickAddsASecondPoint) {
  press({"mode:Story"});
  const std::size_t chosen = offer().chosen();
  EXPECT_FALSE(h.has(add_point_widget(chosen)));
  press({add_point_widget(1)});
  EXPECT_EQ(offer().chosen(), chosen);
  EXPECT_TRUE(h.draws("Remove this point") &&
              h.draws(story().start()->chosen().strip_title.text()));
  EXPECT_NE(web::description(h.app()).find("Remove this point"), std::string::npos);
  press({add_point_widget(0), add_point_widget(0), "points.draft"});
  EXPECT_TRUE(plays("put x 2 via n1") && plays("get x read=local via n1") && !plays("pause n2"))
      << text();
  press({"story.draft", card_widget(0)});
  EXPECT_TRUE(offer().added().empty());
}

TEST_F(StoryStartScreen, OneClickShowsAllPoints) {
  press({"mode:Story"});
  EXPECT_FALSE(h.has(card_widget(3)));
  ASSERT_TRUE(h.click("points.more"));
  h.frame(2);
  EXPECT_EQ(offer().shown(), offer().points());
  ASSERT_TRUE(h.click(card_widget(3)));
  EXPECT_EQ(offer().chosen(), 3U);
  EXPECT_EQ(h.words_over_words("###points"), std::vector<std::string>{});
  ASSERT_TRUE(h.click("points.more"));
  h.frame(2);
  EXPECT_TRUE(h.has(card_widget(3)) && !h.has(card_widget(2)) && !h.has(card_widget(4)));
}

TEST_F(StoryStartScreen, DraftAgainReturnsHereAndLosesNoWord) {
  draft_point();
  retitle();
  const std::string mine = text();
  press({"story.draft", "points.back", "story.draft"});
  key('Z', true);
  EXPECT_EQ(text(), mine);
  press({"story.draft", "points.everything", "points.draft", "dialog.discard"});
  EXPECT_TRUE(plays("pause n2"));
  EXPECT_EQ(story().document()->title(), "Mine");
  key('Z', true);
  EXPECT_EQ(text(), mine);
  key('S', true);
  EXPECT_TRUE(h.draws("Save the story"));
}

TEST_F(StoryStartScreen, ASearchIsCancelledAndBegunAgain) {
  story().enter();
  story().stop_search();
  EXPECT_TRUE(h.state().shown.has(Show::kWatch));
  story().enter();
  while (!offer().has_titles()) story().start()->work([] { return false; });
  story().stop_search();
  h.settle();
  EXPECT_FALSE(story().start()->chosen().complete);
  press({"points.search"});
  EXPECT_TRUE(story().start()->chosen().complete);
}

TEST_F(StoryStartScreen, ARunWithoutAPointIsDraftedAtOnceAndATraceIsRefused) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  key('4', true);
  EXPECT_FALSE(h.state().shown.has(Show::kStory));
  EXPECT_NE(h.state().notice, "");
  h.app().files().begin(with_leader());
  press({"mode:Story", "story.draft"});
  EXPECT_TRUE(h.has("story.try"));
}

TEST_F(StoryStartScreen, ARecordingThatIsOpenedAtItsStartHasAllTerms) {
  h.app().files().begin(*session::Session::replay(h.session().recording(), session::AtEvent{0}));
  press({"mode:Story"});
  EXPECT_TRUE(h.draws("term 2 · n4"));
  EXPECT_EQ(h.session().position().events, 0U);
}

TEST_F(StoryStartScreen, EachOfManyCommandsCanBeReached) {
  std::string reads;
  for (size_t i = 0; i < 30; ++i) reads += "get " + std::string(1 + 3 * i, 'k') + "\ntick 0.1\n";
  h.app().files().begin(run_with_slips(reads));
  press({"mode:Story"});
  EXPECT_TRUE(h.has(box_of("get x read=local via n1")));
  press({"points.unfold:" + box_of("heal").substr(box_of("heal").find(':') + 1)});
  const std::size_t boxes = story().start()->chosen().strip.size();
  std::set<std::size_t> seen;
  for (const char* arrow : {"points.earlier", "points.later"}) {
    for (std::size_t turn = 0; turn < boxes && h.enabled(arrow); ++turn) {
      press({arrow});
      for (std::size_t box = 0; box < boxes; ++box) {
        if (h.has(put_back_widget(box))) seen.insert(box);
      }
    }
  }
  EXPECT_EQ(seen.size(), boxes);
}

void StoryStartScreen::add_two_new_parts(bool whole) {
  retitle();
  const std::string mine = text();
  go_on_in_watch({"crash n4", "tick 30"});
  EXPECT_TRUE(h.draws("Your run has gone on to tick " + sim::screen_text(h.session().tip().at) +
                      ", with one new command."));
  press({"story.add_part"});
  EXPECT_FALSE(h.has("story.add_part"));
  key('Z', true);
  EXPECT_EQ(text(), mine);
  press({"story.add_part"});
  EXPECT_EQ(h.state().notice, "");
  go_on_in_watch({"restart n4", "say \"A zebra returns\"", "tick 6"});
  press({"story.add_part"});
  EXPECT_TRUE(plays("crash n4") && plays("restart n4")) << text();
  EXPECT_NE(text().find("A zebra returns"), std::string::npos);
  EXPECT_EQ(plays("pause n2"), whole);
  EXPECT_EQ(story().document()->title(), "Mine");
  EXPECT_FALSE(story().document()->has_errors());
  story().choose(story().document()->steps() - 1);
  EXPECT_EQ(story().view().session().view().leader, h.view().leader);
}

TEST_F(StoryStartScreen, StoryOffersToAddWhatWasPlayedSinceTheDraft) {
  story().enter();
  h.draft_everything();
  add_two_new_parts(true);
}

TEST_F(StoryStartScreen, ANewPartOfAShortenedRunHasTheLeaderThatTheUserSaw) {
  draft_point();
  add_two_new_parts(false);
}

TEST_F(StoryStartScreen, AnotherBranchIsNoNewPart) {
  draft_point();
  retitle();
  ASSERT_TRUE(h.session().seek(session::AtTick{{20'000}}));
  go_on_in_watch({"crash n2", "tick 120"});
  EXPECT_FALSE(h.has("story.add_part"));
  EXPECT_EQ(story().document()->title(), "Mine");
  ASSERT_TRUE(h.click("story.draft_changed"));
  EXPECT_NE(story().start(), nullptr);
}

TEST_F(StoryStartScreen, CancellingAnOwnQuestionCanBeUndone) {
  draft_point();
  press({"story.own_question", "story.question"});
  h.replace("Zebra?");
  press({"story.drop_form", "story.step:2"});
  EXPECT_TRUE(story().forms().empty());
  key('Z', true);
  ASSERT_NE(story().form(), nullptr);
  EXPECT_EQ(story().form()->question.words.question, "Zebra?");
}

TEST(StoryFits, TheStartScreen) {
  const auto cut_off_leader = [] {
    return *session::run_scenario_text(
                "nodes 3\ncampaign n1\ntick 4\nget "
                "a_key_with_a_very_long_name_that_fits_into_no_box\n"
                "partition {n1}\nput x 2 via n1\ncampaign n2\ntick 5\nheal\ntick 4\n",
                "test", {})
                .session;
  };
  expect_fits_everywhere(cut_off_leader, [](Harness& h) {
    h.app().part<Storytelling>().enter();
    h.settle();
    for (const char* pane : {"###points_strip", "###points_foot"})
      EXPECT_EQ(h.words_over_words(pane), std::vector<std::string>{});
    return "###points";
  });
}

}  // namespace
}  // namespace ui
