// Draws moments of runs that nobody has scripted.
#include "app/presenting/for_class/free_play.h"

#include <gmock/gmock.h>

#include "app/checking/fuzz/campaign.h"
#include "app/presenting/for_class/class_scene.h"
#include "app/support/words/tr.h"
#include "tests/claims/runs.h"
#include "tests/class_picture/flaws.h"
#include "tests/seeds.h"

namespace presenting {
namespace {

using picture::MarkKind;
using testing::HasSubstr;
using testing::Not;

constexpr std::uint64_t kMoments = 50;

// Each moment is drawn as free play, and as a cue of a scene that consists of some of them.
std::string flaws_in(const session::Recording& recording, std::uint64_t seed) {
  const words::LanguageScope language(seed % 3 == 0 ? words::Language::kChinese
                                                    : words::Language::kEnglish);
  const std::uint64_t events =
      session::Session::replay(recording, session::AtEnd{})->position().events;
  session::Session session = *session::Session::replay(recording, session::AtEvent{0});
  const std::vector<picture::Frame> frames = flaws::slide_frames();
  std::string found;
  const auto check = [&](const char* form, std::uint64_t turn, const flaws::Drawing& draw) {
    const flaws::Drawn picture = flaws::drawn(frames[turn % frames.size()], draw);
    const std::string own = flaws::of_layout(picture) + flaws::of_sizes(picture) +
                            flaws::of_terms(picture) + flaws::of_state(picture, session.view());
    if (own.empty()) return;
    found += std::string(form) + " at event " + std::to_string(session.position().events) +
             ", width " + std::to_string(picture.frame.box.w) + ":\n" + own;
  };
  std::vector<Cue> cues;
  Stage stage;
  for (std::uint64_t moment = 1; moment <= kMoments; ++moment) {
    while (session.position().events < events * moment / kMoments && session.step_event()) {
    }
    stage.show(session);
    FreePlay play;
    play.show(stage, {});
    check("free play", moment + seed,
          [&](const auto& pen, const auto& frame) { return play.draw(pen, frame); });
    if (moment % 10 != 1) continue;
    lesson::FocusItem item{
        .kind = lesson::FocusKind::kPanel, .node = {}, .to = {}, .panel = "ring"};
    if (seed % 2 == 0)
      item = {lesson::FocusKind::kLog, {}, {}, session.view().commit.value + 1, ""};
    cues.push_back({.at = session.position(), .focus = {1, "", {item}}});
  }
  const ClassScene scene = *ClassScene::of(session, cues);
  for (std::size_t cue = 0; cue < scene.size(); ++cue) {
    EXPECT_TRUE(session.seek(session::AtPosition{scene.cue(cue).at}));
    check("a scene", cue + seed, [&](const auto& pen, const auto& frame) {
      return picture::draw(pen, frame,
                           {scene.content(cue), scene.needs(cue), {}, picture::usual_bands()});
    });
  }
  return found;
}

TEST(ClassPictureOfRuns, TwoThousandMomentsOfCampaignsHaveNoFlaw) {
  for (std::uint64_t seed = 1; seed <= seeds_wanted(2000 / kMoments); ++seed) {
    const fuzz::RunSpec spec{.seed = seed, .ticks = 100, .mistake = {}};
    EXPECT_EQ(flaws_in(fuzz::play(spec).session.recording(), seed), "") << fuzz::command_of(spec);
  }
}

TEST(ClassPictureOfRuns, RunsAsUsersMakeThemHaveNoFlaw) {
  for (const std::uint64_t seed : claims::seeds_to_play(20)) {
    const claims::Run run = claims::run_of_seed(seed);
    EXPECT_EQ(flaws_in(run.recording, seed), "") << "seed " << seed << "\n" << run.scenario;
  }
}

struct Played {
  explicit Played(const std::string& scenario)
      : session(
            *session::Session::replay(claims::run_of_text(scenario).recording, session::AtEnd{})) {
    show();
  }
  void show(const FreePlay::Setting& setting = {}) {
    check_answers(session);
    stage.show(session);
    play.show(stage, setting);
  }
  flaws::Drawn picture() const {
    return flaws::drawn(flaws::slide_frames().front(), [this](const auto& pen, const auto& frame) {
      return play.draw(pen, frame);
    });
  }
  session::Session session;
  Stage stage;
  FreePlay play;
};

constexpr const char* kLed =
    "nodes 5\nset election-tick 100\nnetwork perfect\ncampaign n1\nuntil converged\n";

TEST(FreePlay, EachPartitionOfNineNodesFits) {
  for (const char* groups : {"{n1} {n2 n3 n4 n5 n6 n7 n8 n9}", "{n1 n4} {n2 n5 n6} {n3 n7 n8 n9}",
                             "{n1} {n2} {n3} {n4} {n5} {n6} {n7} {n8} {n9}"}) {
    const claims::Run run =
        claims::run_of_text(std::string("nodes 9\nuntil converged\nput x 1\ntick 2\npartition ") +
                            groups + "\nput y 2\ntick 60\nheal\ntick 9\n");
    for (std::uint64_t seed = 1; seed <= 2; ++seed)
      EXPECT_EQ(flaws_in(run.recording, seed), "") << groups;
  }
}

TEST(FreePlay, AMessageKeepsItsNameWhenItsSenderCrashes) {
  const Played run(std::string(kLed) + "put x 1\nuntil last n1 = 2\ntick 0.2\ncrash n1\n");
  EXPECT_THAT(run.picture().text(), HasSubstr("n1: entry 2"));
  EXPECT_THAT(run.picture().text(), Not(HasSubstr("is lost")));
}

TEST(FreePlay, AMessageIsLostAndNotItsEntry) {
  const Played run(std::string(kLed) + "tick 2\ncut n1->n2\nput x 1\nuntil last n1 = 2\n");
  EXPECT_THAT(run.picture().text(), HasSubstr("\nlost\n"));
  EXPECT_THAT(run.picture().text(), Not(HasSubstr("2 is lost")));
}

TEST(FreePlay, ALostMessageSaysItsKindEvenInANarrowLane) {
  const Played run(std::string(kLed) + "tick 2\ncrash n1\ntick 1\ncampaign n2\ntick 1.2\n");
  EXPECT_THAT(run.picture().text(), HasSubstr("\n“vote?” is lost\n"));
}

TEST(FreePlay, AFoldShowsEachOfItsTerms) {
  std::string lines = kLed;
  for (int i = 0; i < 30; ++i)
    lines += i == 7 ? "campaign n2\ntick 9\n" : "put x " + std::to_string(i) + "\ntick 5\n";
  const flaws::Drawn picture = Played(lines).picture();
  EXPECT_THAT(picture.text(), HasSubstr("\n1–"));
  const std::vector<picture::Mark> cells = picture.all(MarkKind::kEntries);
  EXPECT_EQ(cells.at(0).entries, (picture::Stretch{1, 8, {1}, picture::EntryState::kCommitted}));
  EXPECT_EQ(cells.at(1).entries.term, raft::Term{2});
  EXPECT_EQ(flaws::of_terms(picture), "");
}

TEST(FreePlay, ALongCommandNamesOnlyItsKey) {
  const Played run(std::string(kLed) + "put a-long-key " + std::string(300, 'v') +
                   "\ntick 3\nput x 1\ntick 3\n");
  EXPECT_THAT(run.picture().text(), HasSubstr("x=1"));
  EXPECT_THAT(run.picture().text(), HasSubstr("\nwrite a-long-key\n"));
  EXPECT_THAT(run.picture().text(), Not(HasSubstr("vv")));
  EXPECT_EQ(flaws::of_layout(run.picture()), "");
}

TEST(FreePlay, AViolationShowsWhatWasCommittedAndWhoLacksIt) {
  const Played run(
      std::string(kLed) +
      "mistake vote-without-log-check on\npartition {n5}\nput x 1\ntick 4\ncrash n1\nheal\n"
      "campaign n5\nuntil leader n5\n");
  EXPECT_TRUE(run.play.words().alarmed);
  EXPECT_THAT(run.picture().text(), HasSubstr("Leader completeness is violated"));
  EXPECT_THAT(run.picture().text(), HasSubstr("leads without x=1"));
  EXPECT_THAT(run.picture().text(), HasSubstr("Rule off: the log check"));
  EXPECT_THAT(run.play.content().highlights, testing::ElementsAre(picture::Highlight{2, 2}));
}

TEST(FreePlay, AViolationMarksTheEntryThatItsSentenceNames) {
  const Played run(
      std::string(kLed) +
      "mistake vote-without-log-check on\npartition {n5}\nput x 1\ntick 3\nput y 2\ntick 3\n"
      "crash n1\nheal\ncampaign n5\nuntil leader n5\n");
  EXPECT_THAT(run.picture().text(), HasSubstr("lacks entry 3"));
  EXPECT_THAT(run.picture().text(), HasSubstr("leads without y=2"));
  EXPECT_THAT(run.play.content().highlights, testing::ElementsAre(picture::Highlight{3, 3}));
}

TEST(FreePlay, DrawnLogsKeepAllTheirColumnsAndTheAnswersToAVote) {
  Played run(
      "nodes 3\nset election-tick 1000\nboot n1 term=7 log=1,1,1,4,4,5,5,6,6,6\n"
      "boot n2 term=7 log=1,1,1,4,4,5,5,6,6,6,7,7\nboot n3 term=7 log=1,1,1,4\n"
      "network perfect\nhold n3->n1\ncampaign n1\ntick 5\n");
  EXPECT_THAT(run.picture().text(), Not(HasSubstr("–")));
  EXPECT_THAT(run.picture().text(), HasSubstr("ends in 7, so newer"));
  EXPECT_EQ(flaws::of_layout(run.picture()) + flaws::of_state(run.picture(), run.session.view()),
            "");
}

TEST(FreePlay, NoIslandLiesOverACount) {
  const Played run(
      "nodes 3\nset election-tick 1000\nboot n1 term=1 log=1,1,1\npartition {n1}\n"
      "campaign n1\ntick 1\n");
  const flaws::Drawn picture = run.picture();
  ASSERT_EQ(picture.all(MarkKind::kCount).size(), 1U);
  for (const auto& node : picture.all(MarkKind::kNode))
    EXPECT_GT(picture.all(MarkKind::kCount).front().box.y, node.box.bottom());
}

TEST(FreePlay, AProofShowsOnlyTerms) {
  Played run(std::string(kLed) + "partition {n2}\nput x 1\ntick 9\n");
  EXPECT_THAT(run.picture().text(), HasSubstr("x=1"));
  run.show({.proves_drawing = true});
  EXPECT_EQ(run.play.content().islands.size(), 1U);
  EXPECT_THAT(run.picture().text(), Not(HasSubstr("x=1")));
  EXPECT_THAT(run.picture().text(), Not(HasSubstr("applied")));
}

TEST(FreePlay, AHeadlineGoesAsSoonAsThePictureHasNews) {
  Played run(std::string(kLed) + "crash n1\ncampaign n2\nuntil leader n2\ntick 9\n");
  ASSERT_TRUE(run.session.seek(session::AtEvent{0}));
  while (run.session.view().node({1})->state != sim::NodeState::kDown) run.session.step_event();
  run.play.arrive();
  run.show();
  const std::string crash = run.play.words().headline;
  EXPECT_THAT(crash, HasSubstr("n1 crashes"));
  ASSERT_TRUE(run.session.seek(session::AtEnd{}));
  run.show({.seconds = 0.02, .ticks_per_second = 10});
  EXPECT_THAT(run.play.words().headline, HasSubstr("n2 leads term 2"));
  EXPECT_NE(run.play.words().headline, crash);
}

TEST(FreePlay, FastMessagesLoseTheirWordsUntilAPause) {
  Played run(std::string(kLed) + "put x 1\nuntil in-flight append n1->* = 4\n");
  const auto with_words = [&run] {
    const auto marks = run.picture().all(MarkKind::kMessage);
    return std::count_if(marks.begin(), marks.end(), [](const auto& mark) { return !mark.round; });
  };
  EXPECT_EQ(with_words(), 4);
  run.show({.ticks_per_second = 4});
  EXPECT_EQ(with_words(), 4);
  run.show({.ticks_per_second = 4.5});
  EXPECT_EQ(with_words(), 0);
  run.show({.ticks_per_second = 100});
  EXPECT_THAT(run.picture().all(MarkKind::kMessage), testing::IsEmpty());
  run.show();
  EXPECT_EQ(with_words(), 4);
}

}  // namespace
}  // namespace presenting
