// The class picture shows more than nodes and logs: clients, votes, faults, and each word that is
// due.
#include <gmock/gmock.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "app/pictures/class_picture/description.h"
#include "app/presenting/for_class/class_scene.h"
#include "app/presenting/for_class/free_play.h"
#include "app/support/words/tr.h"
#include "tests/claims/untidy.h"
#include "tests/class_picture/flaws.h"

namespace presenting {
namespace {

using picture::MarkKind;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

std::string all_flaws_of(const flaws::Drawn& picture) {
  return flaws::of_layout(picture) + flaws::of_sizes(picture) + flaws::of_covering(picture) +
         flaws::of_lines(picture);
}

class WholeSystem : public testing::Test {
 protected:
  void play(const std::string& commands, int nodes = 5) {
    const claims::Run run = claims::run_of_text(
        "nodes " + std::to_string(nodes) +
        "\nset election-tick 100\nnetwork perfect\ncampaign n1\nuntil converged\n" + commands);
    session_ = *session::Session::replay(run.recording, session::AtEnd{});
  }

  // Returns the texts of free play after the commands.
  std::string wall_after(const std::string& commands) {
    play(commands);
    stage_.show(session_);
    play_.arrive();
    play_.show(stage_, {.session = &session_});
    const flaws::Drawn picture =
        flaws::drawn(flaws::slide_frames().front(),
                     [this](const auto& pen, const auto& frame) { return play_.draw(pen, frame); });
    EXPECT_EQ(all_flaws_of(picture) + flaws::of_messages(picture, play_.content()), "") << commands;
    marks_ = picture.marks;
    return "\n" + picture.text();
  }

  // Makes a scene whose only cue is the end of the run, and returns the texts of its slide.
  std::string slide_with(const lesson::Focus& focus, const std::string& text = "") {
    scene_ = *ClassScene::of(session_, {{.at = session_.position(), .focus = focus, .text = text}});
    const flaws::Drawn picture =
        flaws::drawn(flaws::slide_frames().front(), [this](const auto& pen, const auto& frame) {
          return picture::draw(pen, frame,
                               {scene_.content(0), scene_.needs(0), {}, picture::usual_bands()});
        });
    EXPECT_EQ(all_flaws_of(picture), "");
    marks_ = picture.marks;
    return "\n" + picture.text();
  }

  std::vector<scene::Box> boxes_of(MarkKind kind) const {
    std::vector<scene::Box> boxes;
    for (const picture::Mark& mark : marks_) {
      if (mark.kind == kind) boxes.push_back(mark.box);
    }
    return boxes;
  }

  static inline const lesson::Focus kOnly{1, "", {{lesson::FocusKind::kShow, {}, {}, 0, "only"}}};
  session::Session session_ = *session::Session::start({});
  Stage stage_;
  FreePlay play_;
  ClassScene scene_;
  picture::Marks marks_;
};

TEST_F(WholeSystem, RequestsAndAnswersTravelAsWordsAndMoveNothing) {
  wall_after("");
  const std::vector<scene::Box> rows = boxes_of(MarkKind::kRow), logs = boxes_of(MarkKind::kLogs);
  EXPECT_THAT(wall_after("put x 1\ntick 0.2\n"), HasSubstr("\nwrite x=1\n"));
  EXPECT_EQ(boxes_of(MarkKind::kRow), rows);
  EXPECT_EQ(boxes_of(MarkKind::kLogs), logs);
  EXPECT_THAT(picture::description_of(play_.content(), picture::Form::kFreePlay),
              testing::Contains(HasSubstr("On its way from c1 to n1: “write x=1”.")));
  EXPECT_THAT(wall_after("put x 1\nuntil in-flight reply n1->* = 1\n"),
              AllOf(HasSubstr("\ndone\n"), HasSubstr("\nwaits for n1\n")));
  EXPECT_THAT(wall_after("put x 1 via n3\nuntil in-flight reply n3->* = 1\n"),
              HasSubstr("\nnot the leader\n"));
}

TEST_F(WholeSystem, ManyClientsAndLongCommandsStayReadable) {
  EXPECT_THAT(wall_after("put abcdefgh 1234567\nput 键 一二三四五六\nput z 3 via n4\ntick 0.2\n"),
              AllOf(HasSubstr("\nc1\n"), HasSubstr("\nc2\n"), HasSubstr("\nc3\n")));
  wall_after("hold *->n1\nclients 20 think=1..2\ntick 5\n");
  EXPECT_EQ(play_.content().clients.size() + play_.content().further_clients, 20U);
}

TEST_F(WholeSystem, ADroppedAnswerIsMarkedUntilTheClientAsksAgain) {
  const std::string dropped = "put x 1\nuntil in-flight reply n1->* = 1\ndrop reply n1->*\n";
  EXPECT_THAT(wall_after(dropped), AllOf(HasSubstr("\nAn answer from n1 to a client is lost\n"),
                                         HasSubstr("\nanswer is lost\n")));
  EXPECT_THAT(wall_after(dropped + "tick 5\n"), HasSubstr("\nanswer lost\n"));
  EXPECT_THAT(wall_after(dropped + "until result r1 = ok\n"), Not(HasSubstr("lost")));
}

TEST_F(WholeSystem, AFastClockIsMarkedAtAnyNode) {
  EXPECT_THAT(
      wall_after("clock n4 8/1\n"),
      AllOf(HasSubstr("\nThe clock of n4 runs at 800 % of normal speed\n"), HasSubstr("\n8×\n")));
  EXPECT_THAT(wall_after("clock n1 1/2\n"), HasSubstr("\n1/2×\n"));
  EXPECT_THAT(wall_after("clock n4 8/1\ncut n1->n4\npause n4\n"), HasSubstr("\n8×\n"));
  EXPECT_THAT(wall_after("clock n4 8/1\nclock n4 1/1\n"), Not(HasSubstr("×")));
}

TEST_F(WholeSystem, ADuplicateIsDrawnBesideItsOriginal) {
  EXPECT_THAT(wall_after("put x 1\nuntil in-flight append n1->* = 4\nduplicate append n1->n3\n"),
              HasSubstr("\nThe network duplicates an append from n1 to n3\n"));
  const auto& messages = play_.content().messages;
  const auto copy = std::find_if(messages.begin(), messages.end(),
                                 [](const picture::Message& one) { return one.duplicate; });
  ASSERT_NE(copy, messages.end());
  EXPECT_TRUE(std::any_of(marks_.begin(), marks_.end(), [&](const picture::Mark& mark) {
    return mark.kind == MarkKind::kMessage && mark.number == copy->id;
  }));
}

TEST_F(WholeSystem, AWipedDiskIsMarkedUntilItsNodeHasCaughtUp) {
  const std::string wiped = "put x 1\ntick 5\ncrash n3 lose=disk\n";
  EXPECT_THAT(wall_after(wiped),
              AllOf(HasSubstr("\nn3 crashes and loses its disk\n"), HasSubstr("\nwiped\n")));
  EXPECT_THAT(wall_after(wiped + "partition {n3}\nrestart n3\ntick 5\n"), HasSubstr("\nwiped\n"));
  EXPECT_THAT(wall_after(wiped + "crash n1\ncampaign n2\ntick 5\nrestart n3\ntick 30\n"),
              Not(HasSubstr("wiped")));
  EXPECT_THAT(wall_after("crash n3\n"), Not(HasSubstr("wiped")));
}

TEST_F(WholeSystem, VotersShowTheirChoiceWhileTheElectionIsOpen) {
  std::string split;
  for (int write = 0; write < 12; ++write) split += "put x " + std::to_string(write) + "\ntick 3\n";
  split += "crash n1\ncut n2 n5\ncut n3 n4\ncampaign n2\ncampaign n3\ntick 3\n";
  EXPECT_THAT(wall_after(split),
              AllOf(HasSubstr("\nvoted for n2\n"), HasSubstr("\nvoted for n3\n")));
  EXPECT_THAT(wall_after(split + "heal\ncampaign n4\ntick 3\n"), Not(HasSubstr("voted for")));
}

TEST_F(WholeSystem, ASlideDrawsTheCutLinkOfAClient) {
  for (const char* commands : {"put x 1\ntick 5\ncut n1->c1\n", "cut c1 n2\n"}) {
    play(commands);
    EXPECT_THAT(slide_with(kOnly), HasSubstr("\nc1\nlink cut\n")) << commands;
    EXPECT_TRUE(scene_.content(0).clients.at(0).cut);
  }
  play("cut n1->c1\nput x 1\ntick 5\n");
  EXPECT_THAT(slide_with({1, "", {{lesson::FocusKind::kPanel, {}, {}, 0, "clients"}}}),
              HasSubstr("\nx=1\n"));
  EXPECT_THAT(scene_.content(0).clients,
              testing::ElementsAre(testing::Field(&picture::Client::cut, true)));
}

TEST_F(WholeSystem, AnOldDoneDoesNotStandInWhileANewerWriteWaitsElsewhere) {
  const auto clients_after = [this](const std::string& commands) {
    play("put x 1\ntick 5\ncrash n2\n" + commands + "tick 1\n");
    lesson::Focus focus = kOnly;
    focus.items.push_back({lesson::FocusKind::kNode, {1}, {}, 0, ""});
    focus.items.push_back({lesson::FocusKind::kPanel, {}, {}, 0, "clients"});
    const sim::Position end = session_.position();
    scene_ = *ClassScene::of(session_, {{.at = end, .focus = focus}, {.at = end, .focus = focus}});
    return scene_.content(1).clients.size();
  };
  EXPECT_EQ(clients_after(""), 1U);
  EXPECT_EQ(clients_after("put y 2 via n2\n"), 0U);
}

TEST_F(WholeSystem, SeveralOneWayCutsGetTheRingOrElseTheirNames) {
  const std::string deaf = "put x 1\ntick 5\ncut n1->n5\ncut n3->n5\ncut n4->n5\n";
  play(deaf);
  slide_with(kOnly);
  EXPECT_EQ(scene_.needs(0).form, picture::Form::kRing);
  EXPECT_EQ(boxes_of(MarkKind::kCut).size(), 3U);
  play(deaf, 7);
  EXPECT_THAT(slide_with(kOnly), HasSubstr("\nn1, n3, n4 → n5 cut\n"));
  play("put x 1\ntick 5\ncut n1->n5\n");
  slide_with(kOnly);
  EXPECT_EQ(scene_.needs(0).form, picture::Form::kRows);
}

TEST_F(WholeSystem, CellsShowTheirTermsWhateverTheTextSays) {
  play("put x 1\ntick 3\nput y 2\ntick 3\ncampaign n2\ntick 5\nput z 3 via n2\ntick 5\n");
  EXPECT_THAT(slide_with(kOnly, "Entry 2 is committed."),
              HasSubstr("\n1\nx=1\n1\ny=2\n2\nno-op\n2\nz=3\n"));
}

// Returns the flaws of moments that have few nodes and messages, and counts those moments.
std::string flaws_of_few_messages(const claims::Run& run, std::uint64_t seed, int& moments) {
  constexpr std::uint64_t kLooks = 60;
  constexpr std::size_t kMostNodes = 5, kMostWords = 6;
  const words::LanguageScope language(seed % 3 == 0 ? words::Language::kChinese
                                                    : words::Language::kEnglish);
  const std::uint64_t events =
      session::Session::replay(run.recording, session::AtEnd{})->position().events;
  session::Session session = *session::Session::replay(run.recording, session::AtEvent{0});
  Stage stage;
  std::string found;
  for (std::uint64_t look = 1; look <= kLooks && session.view().nodes.size() <= kMostNodes;
       ++look) {
    while (session.position().events < events * look / kLooks && session.step_event()) {
    }
    stage.show(session);
    FreePlay play;
    play.show(stage, {});
    const auto& messages = play.content().messages;
    const auto words = static_cast<std::size_t>(
        std::count_if(messages.begin(), messages.end(),
                      [](const auto& one) { return one.kind != picture::MessageKind::kDot; }));
    if (words == 0 || words > kMostWords || play.content().nodes.size() > kMostNodes) continue;
    const flaws::Drawn picture =
        flaws::drawn(flaws::slide_frames().at(static_cast<std::size_t>(++moments % 3)),
                     [&](const auto& pen, const auto& frame) { return play.draw(pen, frame); });
    const std::string own = all_flaws_of(picture) + flaws::of_messages(picture, play.content());
    if (!own.empty()) found += "event " + std::to_string(session.position().events) + ": " + own;
  }
  return found;
}

TEST(RowsOfUntidyRuns, ShowEachOfSixWordsAndCrossNoText) {
  int moments = 0;
  const std::vector<std::uint64_t> seeds = claims::seeds_to_play(60);
  for (const std::uint64_t seed : seeds)
    EXPECT_EQ(flaws_of_few_messages(claims::untidy_run(seed), seed, moments), "")
        << "seed " << seed;
  RecordProperty("moments", moments);
  EXPECT_GE(moments, seeds.size() < 60 ? 0 : 1000);
}

}  // namespace
}  // namespace presenting
