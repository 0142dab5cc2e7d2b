// The stage's picture in runs that once looked wrong: what it says, and that nothing is covered.
#include "app/presenting/stage.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <set>
#include <string>
#include <vector>

#include "app/pictures/signs/palette.h"
#include "app/pictures/signs/tokens.h"
#include "app/presenting/pictures.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/claims/labels/labels.h"
#include "tests/claims/untidy.h"
#include "tests/scene/unreadable.h"
#include "tests/ui/harness.h"

namespace claims {
namespace {

using testing::Contains;
using testing::Not;

const std::string kStageRetry = R"(until leader n2 and converged
put x 1
until converged
crash n2
until leader any and converged
put x 2
tick 12
)";
const std::string kStageFaults = R"(set snapshot-chunk 8
set snapshot-window 2
until leader n2 and converged
put x 1
until converged
crash n2
until leader n3 and converged
put y 2 via n3
until converged
partition {n5}
put x 3 via n3
tick 3
put z 4 via n3
tick 4
compact n3 to 5
tick 12
cut n4->n3
put y 5
tick 3
restart n2
tick 2
get x via n5
tick 1.583
)";
const std::string kStageLed = "campaign n1\nuntil leader n1 and converged\ntick 5\n";

template <class... Texts>
auto has_all(const Texts*... texts) {
  return testing::AllOf(Contains(texts)...);
}

session::Session stage_run(const std::string& text) {
  return *session::Session::replay(run_of_text(text).recording, session::AtEnd{});
}

presenting::RingLook watch_look(float w = 1280, float h = 340) { return {.box = {0, 0, w, h}}; }

struct StagePicture {
  explicit StagePicture(session::Session& run, const presenting::RingLook& look = watch_look()) {
    presenting::check_answers(run);
    presenting::Stage stage;
    stage.show(run);
    ring = presenting::draw_ring({list, scene::light_theme()}, stage, look);
    for (const scene::Shape& shape : list.shapes()) {
      if (shape.kind == scene::ShapeKind::kText) texts.emplace_back(list.text_of(shape));
    }
  }

  std::ptrdiff_t arrowheads(scene::Color color) const {
    return std::count_if(list.shapes().begin(), list.shapes().end(),
                         [&](const scene::Shape& shape) {
                           return shape.kind == scene::ShapeKind::kPath && shape.count == 3 &&
                                  shape.paint.fill == color;
                         });
  }

  scene::RoughMeasure measure;
  scene::DisplayList list{measure};
  picture::DrawnRing ring;
  std::vector<std::string> texts;
};

// Returns the words at the end of the run, after their claims are checked.
std::vector<std::string> true_words(const std::string& text) {
  const Run played = run_of_text(text);
  session::Session run = *session::Session::replay(played.recording, session::AtEnd{});
  const StagePicture picture(run, watch_look(1440, 560));
  const Record record(played.recording);
  Glance glance(record, run.cluster(), run.cluster());
  LabelBook book;
  add_stage_labels(book);
  presenting::Stage stage;
  stage.show(run);
  read_stage_labels(book, glance, stage);
  EXPECT_EQ(book.take_false_claims(), std::vector<std::string>{}) << text;
  return picture.texts;
}

TEST(StagePictures, AClientShowsItsRequestAndItsTimer) {
  EXPECT_THAT(true_words(kStageRetry), has_all("x=2", "c1 waits for n2", "retries in 8 ticks",
                                               "request lost", "led term 1", "3 followers answer"));
}

TEST(StagePictures, ALostRequestStaysWithItsClient) {
  EXPECT_THAT(true_words("until leader n2 and converged\ncrash n5\nput x 1 via n5\ntick 3\nrestart "
                         "n5\ntick 100\n"),
              has_all("c1 waits for n5", "gives up in 97 ticks", "request lost"));
  const std::string waits = kStageLed + "partition {n1}\nput x 1 via n1\ntick 3\n";
  EXPECT_THAT(true_words(waits), has_all("c1 waits for n1", "x=1"));
  EXPECT_THAT(true_words(waits + "crash n1\nrestart n1\ntick 1\n"),
              Contains("n1 crashed meanwhile"));
  EXPECT_THAT(true_words(kStageLed + "cut n1->c1\nput x 1\ntick 9\n"), Contains("answer lost"));
}

TEST(StagePictures, TheCopyOfARequestThatHasArrivedIsNotLost) {
  session::Session run = stage_run(kStageLed + "put x 1 via n1\nduplicate request c1->n1\n");
  for (int i = 0; i < 40; ++i) {
    run.tick({100});
    EXPECT_THAT(StagePicture(run).texts, Not(Contains(testing::HasSubstr("lost"))));
  }
}

TEST(StagePictures, ALostMessageSaysItsKind) {
  const auto words_after = [](const std::string& lines) { return true_words(kStageLed + lines); };
  EXPECT_THAT(words_after("crash n3\nput x 1\nuntil commit n1 = 2\n"), Contains("append is lost"));
  EXPECT_THAT(words_after("cut n3->n1\nput x 1\nuntil commit n1 = 2\n"),
              Contains("append reply is lost"));
  // Of many losses, the first has the whole word.
  EXPECT_THAT(words_after("partition {n3}\ncampaign n3\ntick 0.9\n"),
              has_all("vote request is lost", "lost"));
  EXPECT_THAT(words_after("until in-flight heartbeat n1->n2 = 1\ndrop heartbeat n1->n2\n"),
              Contains("heartbeat is lost"));
}

TEST(StagePictures, TheMessageOfAClientThatIsOnlyCountedHasALine) {
  const auto lines_with = [](const std::string& last) {
    session::Session run = stage_run(kStageLed + "crash n1\nput a 1 via n1\nput b 1 via n1\n" +
                                     "put c 1 via n1\nget a via n2\ntick 3\n" + last);
    const StagePicture picture(run, watch_look(1440, 560));
    EXPECT_THAT(picture.texts, Contains("+1 client"));
    return std::count_if(picture.list.shapes().begin(), picture.list.shapes().end(),
                         [](const auto& shape) { return shape.kind == scene::ShapeKind::kPath; });
  };
  EXPECT_GT(lines_with("get a via n3\n"), lines_with(""));
}

TEST(StagePictures, NoWordGivesAwayWhatALessonHides) {
  using lesson::Coverable;
  const auto words_with = [](const lesson::Covers& covers) {
    session::Session run = stage_run(kStageLed + "put x 7\n");
    std::set<std::string> words;
    for (int i = 0; i < 120; ++i) {
      if (i == 60) (void)run.execute(*scenario::parse_statement("get x via n1", "test"));
      run.tick({100});
      presenting::Stage stage;
      stage.show(run, covers);
      const scene::RoughMeasure measure;
      scene::DisplayList list(measure);
      const picture::DrawnRing ring =
          presenting::draw_ring({list, scene::light_theme()}, stage, watch_look());
      for (const picture::Message& message : ring.content.messages)
        words.insert(picture::word_of(message));
    }
    return words;
  };
  EXPECT_THAT(words_with({}), has_all("commit 2", "done", "x=7"));
  const auto covering = [](Coverable what, raft::NodeId whose) {
    lesson::Covers covers;
    covers.add({what, whose});
    return covers;
  };
  EXPECT_THAT(words_with(covering(Coverable::kCommit, {1})), Not(Contains("commit 2")));
  EXPECT_THAT(words_with(covering(Coverable::kStore, {1})), Not(Contains("x=7")));
  EXPECT_THAT(words_with(covering(Coverable::kClients, {})), Not(Contains("done")));
}

TEST(StagePictures, ALeaderWhoseLinksAreHeldIsNotSaidToLackAnswers) {
  EXPECT_THAT(true_words(kStageLed + "hold *->n1\ntick 1\n"),
              Not(Contains(testing::HasSubstr("answer"))));
}

TEST(StagePictures, ClientsCoverNoCaptionAndASideThatHadLeadersIsNotSaidToAwaitItsFirst) {
  session::Session run = stage_run(
      "rules 7\nset apply-latency 0.5\ntick 17.157\ncut n1 n2\nheal\nput x 5\nput y 2\ncrash n1\n"
      "restart n1\ntick 2.848\npartition {n2}\ntick 11.175\nput x 6\ntick 2.147\nput x 7\n"
      "tick 7.087\nget x\ntick 5.03\nput x 8\ntick 3.233\ncrash n3\ntick 0.393\n");
  EXPECT_THAT(StagePicture(run, watch_look(1440, 560)).texts, Contains("nobody leads now"));
  ASSERT_TRUE(run.seek(session::AtTick{{46246}}));
  // This is the ring of Step in a window of 1280x720.
  const presenting::RingLook look = watch_look(450, 310);
  const StagePicture picture(run, look);
  EXPECT_THAT(picture.texts, Contains(testing::StartsWith("majority")));
  EXPECT_EQ(scene::unreadable(picture.list, look.box), "");
}

TEST(StagePictures, TheCountNamesItsEntryIfTwoWritesWait) {
  EXPECT_THAT(true_words(kStageLed + "partition {n1 n2}\nput x 1 via n1\nput y 2 via n1\ntick 3\n"),
              has_all("2", " of 5", "disks with entry 2"));
}

TEST(StagePictures, ALessonsClientHearsThatItsCasChangedNothing) {
  session::Session run = stage_run(kStageLed + "cas x 1 2\ntick 5\n");
  const StagePicture picture(run, {.box = {0, 0, 500, 330}, .bare = true});
  EXPECT_THAT(picture.texts, Contains(testing::HasSubstr("nothing ch")));
}

TEST(StagePictures, AnAnswerStaysUntilTheNextRequest) {
  const std::string written = kStageLed + "put x 1\ntick 30\n";
  EXPECT_THAT(true_words(written + "link n2->c1 delay=5\nget x via n2\ntick 2\n"),
              Contains("not the leader"));
  EXPECT_THAT(true_words(written), has_all("x=1", "c1 heard “done”", "from n1"));
  EXPECT_THAT(true_words(written + "get x\ntick 0.01\n"), Not(Contains("c1 heard “done”")));
  EXPECT_THAT(true_words(written + "get x\nget y\ndelete z\ntick 9\n"),
              has_all("c1 heard “x=1”", "c2 heard “no y”", "c3 heard from n1", "nothing changed"));
  EXPECT_THAT(
      true_words(written + "partition {n5}\nput x 2\ntick 6\nget x via n5 read=local\ntick 3\n"),
      has_all("c1 heard “x=1”", "stale: x was 2"));
}

TEST(StagePictures, ARefusalSaysThatTheEntryWasReplaced) {
  const std::string replaced =
      "campaign n1\nuntil converged\npartition {n1}\nput x 1 via n1\n"
      "tick 30\nlink n1->c1 delay=5\nheal\n"
      "until in-flight reply n1->c1 = 1\ntick 2\n";
  EXPECT_THAT(true_words(replaced), Contains("entry was replaced"));
}

TEST(StagePictures, IslandsShowTheirCutsAndWhomTheLeaderHears) {
  EXPECT_THAT(true_words(kStageFaults),
              has_all("n4→n3 cut", "n3 hears only n1 and n2", "catches up", "3 of 3",
                      "1 vote, needs 3", "n5: not the leader"));
  session::Session run =
      stage_run(kStageLed + "partition {n5}\ncut n1->n2\ncut n2->n1\ncut n3->n4\n");
  const StagePicture picture(run);
  EXPECT_EQ(picture.arrowheads(picture::palette_for(scene::light_theme()).danger), 1);
  EXPECT_EQ(picture.arrowheads(picture::palette_for(scene::light_theme()).slot), 1);
}

TEST(StagePictures, AMessageToAnotherIslandFliesAroundTheNodes) {
  session::Session run = stage_run(kStageLed + "link n1->* delay=4\ntick 1\npartition {n1}\n");
  std::size_t seen = 0;
  for (int i = 0; i < 14; ++i) {
    run.tick({200});
    const StagePicture picture(run, watch_look(1440, 560));
    for (const scene::HitRegion& hit : picture.ring.hits) {
      if (hit.target.message == 0) continue;
      ++seen;
      for (const auto& [node, p] : picture.ring.places)
        EXPECT_GT(std::hypot(hit.a.x - p.x, hit.a.y - p.y), picture.ring.r) << node.value;
    }
  }
  EXPECT_GE(seen, 4U * 14);
}

TEST(StagePictures, TheThreeClientsThatWaitedLongestAreShown) {
  std::string text = kStageLed + "put a 1 as c9\ntick 6\ncrash n1\n";
  for (const char* client : {"7", "5", "6", "1", "2", "3", "4"})
    text += std::string("put x 1 as c") + client + "\n";
  EXPECT_THAT(true_words(text + "tick 3\n"),
              has_all("c5 waits for n1", "c6 waits for n1", "c7 waits for n1", "+5 clients"));
  ui::Harness window(stage_run(text), 1280, 720);
  presenting::RingLook look = watch_look();
  look.request = 8;
  EXPECT_THAT(StagePicture(window.session(), look).texts, Contains("c4 waits for n1"));
  ASSERT_TRUE(window.click("stage.clients"));
  EXPECT_EQ(window.state().stage_view, ui::StageView::kHistory);
}

TEST(StagePictures, HeartbeatsStandStillInASkip) {
  session::Session run = stage_run(kStageRetry);
  presenting::RingLook look = watch_look();
  for (const bool skipping : {false, true}) {
    look.skipping = skipping;
    const StagePicture picture(run, look);
    const std::vector<picture::Message>& messages = picture.ring.content.messages;
    EXPECT_EQ(
        std::count_if(messages.begin(), messages.end(), [](const auto& one) { return one.streak; }),
        skipping ? 3 : 0);
    EXPECT_EQ(std::count(picture.texts.begin(), picture.texts.end(), "heartbeat"),
              skipping ? 1 : 0);
    EXPECT_EQ(std::none_of(picture.ring.hits.begin(), picture.ring.hits.end(),
                           [](const auto& hit) { return hit.target.message != 0; }),
              skipping);
  }
}

TEST(StagePictures, NineNodesDropTheWordFollower) {
  session::Session run = stage_run("nodes 9\n" + kStageLed);
  const StagePicture picture(run);
  session::Session five = stage_run(kStageLed);
  EXPECT_LE(picture.ring.r, StagePicture(five).ring.r);
  EXPECT_THAT(picture.texts, testing::AllOf(Contains("leader"), Not(Contains("follower"))));
}

TEST(StagePictures, NineNodesKeepApartInALowWindow) {
  for (const char* cut :
       {"", "partition {n1 n2}\n", "partition {n1 n2} {n3 n4}\n", "partition {n1 n2 n3} {n4}\n"}) {
    session::Session run = stage_run("nodes 9\n" + kStageLed + "put x 1\n" + cut);
    for (const float h : {190.0F, 220.0F, 260.0F, 340.0F}) {
      const picture::DrawnRing layout = StagePicture(run, watch_look(800, h)).ring;
      for (const auto& [one, p] : layout.places) {
        for (const auto& [other, q] : layout.places)
          ASSERT_TRUE(one == other || std::hypot(p.x - q.x, p.y - q.y) > 2 * layout.r) << cut << h;
      }
    }
  }
}

void expect_nothing_covered(session::Session& run, const std::string& name) {
  for (const presenting::RingLook& look :
       {watch_look(), watch_look(880, 410), watch_look(1064, 560), watch_look(1024, 340),
        watch_look(684, 440)})
    EXPECT_EQ(scene::unreadable(StagePicture(run, look).list, look.box), "")
        << look.box.w << ": " << name;
}

TEST(StagePictures, NoCrownAndNoLostMessageCoversALabel) {
  for (const char* rest :
       {"campaign n3\ntick 4\ncrash n2\n", "campaign n2\ntick 4\npartition {n1 n2}\ncrash n1\n",
        "partition {n1 n2}\ncrash n2\nput x 1\n", "link n1->n3 loss=1/1\nlink n1->n2 loss=1/2\n"}) {
    session::Session run = stage_run(kStageLed + rest);
    for (int i = 0; i < 6; ++i) {
      run.tick({700});
      expect_nothing_covered(run, rest);
    }
  }
}

TEST(StagePictures, AreTrueAndUncoveredInUntidyRuns) {
  LabelBook book;
  add_stage_labels(book);
  for (const std::uint64_t seed : seeds_to_play(12)) {
    const auto played = run_of_seed(seed);
    keep_scenario(played, seed);
    const Record record(played.recording);
    session::Session run = *session::Session::replay(played.recording, session::AtEnd{});
    const sim::Cluster last = run.cluster().clone();
    for (std::uint64_t part = 1; part <= 6; ++part) {
      sim::Position at;
      at.events = record.end() * part / 6;
      at.at = record.time_of(at.events);
      ASSERT_TRUE(run.seek(session::AtPosition{at}));
      const std::string name =
          "seed " + std::to_string(seed) + ", event " + std::to_string(at.events);
      expect_nothing_covered(run, name);
      Glance glance(record, run.cluster(), last);
      presenting::Stage stage;
      stage.show(run);
      read_stage_labels(book, glance, stage);
      EXPECT_EQ(book.take_false_claims(), std::vector<std::string>{}) << name;
    }
  }
}

TEST(StagePictures, TheInboxIsReadableInASmallWindow) {
  for (const bool pane : {false, true}) {
    ui::Harness window(
        stage_run(kStageLed + "hold n2->n1\nput x 1\nput y 1\ntick 3\ncampaign n4\ntick 0.3\n"),
        1280, 720);
    window.state().inbox = true;
    window.state().playing = false;
    window.state().pane_open = pane;
    window.frame(3);
    EXPECT_TRUE(window.draws("n2: heartbeat-reply"));
    for (const ui::Fonts::Drawn& one : window.drawn())
      EXPECT_FALSE(one.pane == "###stage" && one.text.size() < 20 && one.text.ends_with("…") &&
                   one.text != "What if…")
          << one.text;
    EXPECT_EQ(window.words_over_words("###stage"), std::vector<std::string>{});
  }
}

TEST(StagePictures, TheLightThemeHasTheColoursOfTheClassPicture) {
  const scene::Theme& theme = scene::light_theme();
  const picture::Palette& palette = picture::palette_for(theme);
  for (std::size_t i = 0; i < theme.terms.size(); ++i)
    EXPECT_EQ(theme.terms[i], palette.terms[i].fill);
  session::Session run = stage_run(kStageLed);
  const StagePicture picture(run);
  EXPECT_TRUE(
      std::any_of(picture.list.shapes().begin(), picture.list.shapes().end(),
                  [&](const scene::Shape& shape) { return shape.paint.fill == palette.crown; }));
}

}  // namespace
}  // namespace claims
