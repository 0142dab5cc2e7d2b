// The program on a phone.
#include "app/explaining/explain/sentences.h"
#include "app/simulation/session/link.h"
#include "tests/pages/reader.h"

namespace pages {
namespace {

bool says_within(Reader& reader, int seconds, const std::string& words) {
  for (int halves = 0; halves < 2 * seconds && !reader.shows("words", words); ++halves)
    reader.wait(0.5);
  return reader.shows("words", words);
}

TEST(FreePlay, BeginsWithALeaderAndHasTheNextOneAfterASkip) {
  Reader reader;
  EXPECT_TRUE(reader.is("first"));
  EXPECT_TRUE(reader.shows("words", "n2 leads. Switch it off."));
  EXPECT_EQ(reader.live->kept(), "");
  EXPECT_EQ(reader.view().network_preset, "perfect");
  EXPECT_EQ(reader.view().config.client_timeout, sim::ticks(8));
  reader.act("run crash n2");
  EXPECT_TRUE(reader.is("cluster"));
  EXPECT_TRUE(reader.shows("words", "Nobody leads"));
  reader.wait(4.5);
  EXPECT_FALSE(reader.shows("note", "Fast forward"));
  reader.wait(2);
  EXPECT_TRUE(reader.shows("note", "Fast forward"));
  EXPECT_TRUE(reader.shows("words", "times out in"));
  for (const char* words : {"asks for votes in term 2", "their votes", "leads term 2",
                            "commits entr", "leads, and n2 is down"})
    EXPECT_TRUE(says_within(reader, 5, words)) << words;
}

TEST(FreePlay, ANodesSheetOpensItsCloseUpWhichStopsTime) {
  Reader reader;
  reader.act("choose 2");
  reader.act("inside");
  const sim::Position opened = reader.view().position;
  reader.wait(1);
  EXPECT_EQ(reader.view().position, opened);
  EXPECT_EQ(reader.drawn("nextIndex"), 1U);
  EXPECT_TRUE(reader.shows("said", "currentTerm 1"));
  reader.act("tap 5 5");
  EXPECT_EQ(reader.drawn("nextIndex"), 0U);
}

TEST(FreePlay, WithReducedMotionANewRunWaitsForTheUser) {
  Reader reader;
  reader.room.calm = true;
  reader.act("new");
  const sim::Position start = reader.view().position;
  reader.wait(1);
  EXPECT_EQ(reader.view().position, start);
  EXPECT_FALSE(reader.frame.moving);
  reader.act("run crash n2");
  EXPECT_TRUE(says_within(reader, 25, "leads, and n2 is down"));
}

TEST(FreePlay, AWriteToACrashedLeaderSaysWhyItWaitsAndTheWaitIsSkipped) {
  Reader reader;
  reader.act("run put x 1;until converged;crash n2;until leader any and converged;put x 2");
  reader.act("skip");
  reader.wait(6);
  EXPECT_TRUE(reader.shows("words", "The write x=2 waits: c1 asked n2, which is down"));
  EXPECT_TRUE(reader.shows("note", "Skip idle time"));
  reader.act("skip");
  EXPECT_TRUE(says_within(reader, 13, "A client hears"));
  EXPECT_EQ(reader.view().requests.back().outcome, sim::Outcome::kOk);
  EXPECT_TRUE(reader.shows("note", ": x=2"));
  EXPECT_EQ(reader.drawn("c1 heard “done”"), 1U);
}

TEST(FreePlay, TheHeadlineOfAStaleReadNamesItsValuesAsTheWindowDoes) {
  Reader reader;
  reader.act(
      "run put x 1;tick 5;partition {n3};put x 2;tick 5;get x read=local via n3;tick 3;heal");
  EXPECT_TRUE(reader.shows("words", "r3 read 1 although r2 had written 2"));
}

TEST(FreePlay, TimeStopsWhileASheetIsOpenAndTheSheetOffersWhatIsPossible) {
  Reader reader;
  EXPECT_TRUE(reader.shows("handles", "n4, follows n2, term 1"));
  reader.act("choose 4");
  const sim::Position before = reader.view().position;
  reader.wait(1);
  EXPECT_EQ(reader.view().position, before);
  EXPECT_TRUE(reader.shows("sheet", "run campaign n4"));
  reader.act("run crash n4");
  EXPECT_FALSE(reader.is("sheet"));
  reader.act("choose 4");
  EXPECT_TRUE(reader.shows("sheet", "run restart n4"));
  EXPECT_TRUE(reader.shows("sheet", "Term 1, its vote (n2), and its log up to index 1."));
  EXPECT_FALSE(reader.shows("sheet", "run crash"));
}

TEST(FreePlay, AnEntryOfALeaderThatIsCutOffIsNotCalledCommitted) {
  Reader reader;
  reader.act("run partition {n1 n2} {n3 n4 n5};put x 9 via n2;tick 3");
  reader.act("logs");
  EXPECT_TRUE(reader.shows("words", "x=9 is on 2 of 5 disks."));
  EXPECT_TRUE(reader.shows("standing", "n2 leads without a majority."));
  reader.act("run tick 30");
  const sim::ClusterView& view = reader.view();
  EXPECT_EQ(explain::entry_sentences(view, *view.node({2}), 2).more,
            "Another entry is committed in its place.");
  EXPECT_EQ(explain::entry_sentences(view, *view.node({2}), 1).what, "no-op is committed.");
  EXPECT_EQ(explain::entry_sentences(view, *view.node({2}), 3).what, "");
}

TEST(FreePlay, ALineAcrossTheClusterCutsIt) {
  Reader reader;
  reader.act("drag 0 400 616 400");
  EXPECT_TRUE(reader.view().partition.empty());
  reader.act("drop 0 400 616 400");
  EXPECT_EQ(reader.view().partition.size(), 2U);
  EXPECT_TRUE(reader.shows("words", "run heal"));
}

TEST(FreePlay, ALinkOpensAtItsMomentWithItsSentence) {
  Reader sender, reader;
  sender.act("run crash n1;tick 4");
  const session::Session& run = sender.live->session();
  reader.act("open " + session::link_to("", run.recording(), run.position(), "See <n1>"));
  reader.wait(1);
  EXPECT_EQ(reader.view().position, run.position());
  EXPECT_TRUE(reader.shows("note", "See &lt;n1&gt;"));
  EXPECT_FALSE(reader.live->act("open #r=broken"));
  EXPECT_EQ(reader.view().position, run.position());
}

TEST(FreePlay, OffersTheLessonThatWasBegun) {
  Reader reader;
  EXPECT_EQ(reader.frame.parts["go-on"], "");
  reader.memory.remember_step("02-split-vote", 3, 7, false);
  reader.wait(0);
  EXPECT_TRUE(reader.shows("go-on", "lessons/02-split-vote.html#step-3"));
  EXPECT_TRUE(reader.shows("go-on", "Go on with lesson 2, step 3"));
}

}  // namespace
}  // namespace pages
