// The picture of free play on a hall's wall: its layout, its cuts, and its motion.
#include <gmock/gmock.h>

#include <algorithm>
#include <random>

#include "app/presenting/for_class/free_play.h"
#include "app/support/words/tr.h"
#include "tests/claims/untidy.h"
#include "tests/class_picture/flaws.h"

namespace presenting {
namespace {

using picture::Content;
using picture::Form;
using picture::Mark;
using picture::MarkKind;
using testing::ElementsAre;
using testing::HasSubstr;

Content hall_content(const std::string& commands, Form form = Form::kFreePlay) {
  const claims::Run run = claims::run_of_text(
      "nodes 5\nset election-tick 100\nnetwork perfect\ncampaign n2\nuntil converged\n" + commands);
  session::Session session = *session::Session::replay(run.recording, session::AtEnd{});
  Stage stage;
  stage.show(session);
  return content_of(
      stage,
      {.form = form, .clients = true, .numbers = form == Form::kFreePlay, .counts_oldest = true});
}

flaws::Drawn on_wall(const Content& content, Form form = Form::kFreePlay,
                     const std::string& headline = "H") {
  picture::Words words{.headline = headline, .text = {{{"A sentence."}}}};
  if (form == Form::kFreePlay) words.clock = {19};
  return flaws::drawn(flaws::slide_frames().front(), [&](const auto& pen, const auto& frame) {
    return picture::draw(pen, frame, {content, {.form = form}, words});
  });
}

std::string wall_flaws(const flaws::Drawn& picture) {
  return flaws::of_layout(picture) + flaws::of_sizes(picture) + flaws::of_covering(picture);
}

TEST(Hall, LogsTakeHalfOfTheWidthUnlessTwoNodesStandInFront) {
  for (const char* commands :
       {"", "put x 1\ntick 3\n", "crash n2\n", "partition {n2}\ncampaign n1\ntick 1\n"}) {
    const flaws::Drawn picture = on_wall(hall_content(commands));
    const scene::Box logs = picture.all(MarkKind::kLogs).at(0).box;
    EXPECT_EQ(std::pair(logs.x, logs.right()), std::pair(352.0F, 980.0F)) << commands;
    for (const Mark& mark : picture.marks) EXPECT_LT(mark.box.bottom(), bar_box(picture.frame).y);
  }
  const Content two = hall_content("crash n2\ncampaign n1\ncampaign n3\ntick 0.1\n");
  EXPECT_GT(on_wall(two).all(MarkKind::kLogs).at(0).box.x, 500);
}

TEST(Hall, StoresShowTheTwoKeysWrittenLast) {
  const Content content = hall_content(
      "put y 1\ntick 4\nput a 2\ntick 4\ncrash n1\nput z 3\ntick 4\nput y 4\ntick 4\n");
  EXPECT_THAT(content.nodes[0].store, ElementsAre("y=1", "no z"));
  EXPECT_THAT(content.nodes[1].store, ElementsAre("y=4", "z=3"));
  EXPECT_THAT(on_wall(content).text(),
              testing::ContainsRegex("\ny=1\nno z\n\\+1\n.*\ny=4\nz=3\n\\+1\n.*\nstore\n"));
  EXPECT_THAT(hall_content("put x a-very-long-value\ntick 4\n").nodes[1].store,
              ElementsAre("has x"));
  const Content deleted = hall_content(
      "put x 1\ntick 4\nput a 1\ntick 4\nput b 1\ntick 4\ncrash n1\ndelete x via n2\ntick 4\n");
  EXPECT_THAT(deleted.nodes[0].store, ElementsAre("b=1", "x=1"));
  EXPECT_THAT(deleted.nodes[1].store, ElementsAre("b=1", "no x"));
  std::string many;
  for (int key = 99; key > 20; --key) many += "put k" + std::to_string(key) + " 1 via n2\ntick 1\n";
  EXPECT_THAT(hall_content(many + "tick 9\n").nodes[1].store, ElementsAre("k21=1", "k22=1"));
}

TEST(Hall, ALongHeadlineShrinksAboveTheClientAndMovesNothing) {
  const Content content = hall_content("put y 6 via n2\ntick 0.5\n");
  const scene::Box row = on_wall(content).all(MarkKind::kRow).at(0).box;
  for (std::string headline = "A word"; headline.size() < 120; headline += " and more") {
    const flaws::Drawn picture = on_wall(content, Form::kFreePlay, headline);
    EXPECT_THAT(picture.text(), HasSubstr("y=6\nc1\nwaits for n2\n"));
    EXPECT_THAT(picture.text(), HasSubstr("tick 19\n"));
    EXPECT_EQ(wall_flaws(picture) + flaws::of_words(picture, {.headline = headline}), "");
    EXPECT_EQ(picture.all(MarkKind::kRow).at(0).box, row) << headline;
  }
}

std::vector<std::string> links_behind(const Content& content, Form form, MarkKind kind) {
  std::vector<std::string> all;
  for (const Mark& mark : on_wall(content, form).all(kind)) {
    all.emplace_back();
    for (const auto& [from, to] : links_of(content, mark))
      all.back() += std::to_string(from.value) + std::to_string(to.value) + " ";
  }
  return all;
}

TEST(Hall, EachCutShowsItsLinkAndItsDirection) {
  for (const Form form : {Form::kFreePlay, Form::kRows, Form::kRing}) {
    const Content content = hall_content("cut n2->n1\ncut n3 n4\ncut n5->n2\n", form);
    EXPECT_THAT(links_behind(content, form, MarkKind::kCut),
                testing::UnorderedElementsAre("21 ", "34 43 ", "52 "));
    for (const char* label : {"n2→n1 cut", "n3–n4 cut"})
      EXPECT_THAT(on_wall(content, form).text(), HasSubstr(label));
    EXPECT_EQ(wall_flaws(on_wall(content, form)), "");
    EXPECT_THAT(on_wall(hall_content("cut n4->n3\n", form), form).text(), HasSubstr("n4→n3 cut"));
    EXPECT_EQ(
        links_behind(hall_content("partition {n1}\n", form), form, MarkKind::kPartition).at(0),
        "12 21 13 31 14 41 15 51 ");
  }
}

TEST(Hall, NoZigzagRunsThroughAClient) {
  for (const Form form : {Form::kRows, Form::kRing}) {
    for (const std::string island : {"n2", "n1 n2", "n1"}) {
      const flaws::Drawn picture = on_wall(
          hall_content("partition {" + island + "}\nput x 1 via n2\ntick 0.5\n", form), form);
      EXPECT_THAT(picture.text(), HasSubstr("client waits"));
      EXPECT_EQ(wall_flaws(picture) + flaws::of_lines(picture), "") << island;
    }
  }
}

TEST(Hall, ASixthNodeShowsTheNewMajority) {
  EXPECT_THAT(on_wall(hall_content("add n6\ntick 9\ncrash n1\n")).text(),
              HasSubstr("5 of 6\nvoters up, 4 needed\n"));
}

TEST(Hall, ANewLeaderShowsItsVotesAndThenTheCopiesOfItsOwnEntry) {
  const std::string won =
      "hold *->n2\nput x 1 via n2\ntick 3\ncrash n2\ncampaign n1\ncampaign n5\nuntil leader any\n";
  EXPECT_THAT(on_wall(hall_content(won)).text(), HasSubstr("3 of 5\nvotes elected n"));
  EXPECT_THAT(on_wall(hall_content(won + "tick 0.8\n")).text(), HasSubstr("disks with entry 3"));
}

TEST(Hall, AMessageStopsAtANewPartition) {
  const flaws::Drawn picture = on_wall(
      hall_content("tick 2\nput x 1 via n2\nuntil last n2 = 2\ntick 0.2\npartition {n1 n2}\n"));
  EXPECT_THAT(picture.text(), HasSubstr("n2: entry 2"));
  for (const Mark& message : picture.all(MarkKind::kMessage))
    EXPECT_LT(message.box.y, picture.all(MarkKind::kPartition).at(0).box.y);
}

// Plays the run as a window would, so that most pictures fall into a glide.
std::string flaws_in_motion(const session::Recording& recording, std::uint64_t seed) {
  constexpr std::uint64_t kPictures = 60;
  const words::LanguageScope language(seed % 3 == 0 ? words::Language::kChinese
                                                    : words::Language::kEnglish);
  const picture::Frame frame = flaws::slide_frames().at(seed % 2);
  const std::uint64_t events =
      session::Session::replay(recording, session::AtEnd{})->position().events;
  session::Session session = *session::Session::replay(recording, session::AtEvent{0});
  Stage stage;
  FreePlay play;
  picture::Glide glide;
  for (std::uint64_t turn = 1; turn <= kPictures; ++turn) {
    while (session.position().events < events * turn / kPictures && session.step_event()) {
    }
    stage.show(session);
    play.show(stage, {});
    glide.pass(0.05 * static_cast<double>(1 + turn % 3));
    const flaws::Drawn picture = flaws::drawn(
        frame, [&](const auto& pen, const auto& in) { return play.draw(pen, in, &glide); });
    std::string found = wall_flaws(picture) + flaws::of_state(picture, session.view());
    // This check is slow.
    if (turn % 5 == 0) found += flaws::of_lines(picture);
    std::size_t marked = 0;
    for (const Mark& mark : picture.all(MarkKind::kCut))
      marked += links_of(play.content(), mark).size();
    if (marked < play.content().cuts.size() &&
        !testing::Value(picture.text(), testing::ContainsRegex("( cut|切断)\n")))
      found += "a cut is neither drawn nor named\n";
    if (!found.empty()) return "event " + std::to_string(session.position().events) + ": " + found;
  }
  return "";
}

TEST(Hall, NothingIsCoveredInUntidyRuns) {
  for (const std::uint64_t seed : claims::seeds_to_play(24))
    EXPECT_EQ(flaws_in_motion(claims::untidy_run(seed).recording, seed), "") << "seed " << seed;
}

TEST(Hall, NothingIsCoveredWithNineNodesAndManyCuts) {
  for (const std::uint64_t seed : claims::seeds_to_play(12)) {
    std::mt19937_64 random(seed);
    std::string text = "nodes 9\nuntil converged\n";
    for (int line = 0; line < 20; ++line) {
      const std::uint64_t first = random() % 9, second = (first + 1 + random() % 8) % 9;
      const std::string a = "n" + std::to_string(first + 1), b = "n" + std::to_string(second + 1);
      const std::vector<std::string> commands = {"cut " + a + "->" + b,
                                                 "cut " + a + " " + b,
                                                 "partition {" + a + " " + b + "}",
                                                 "heal",
                                                 "campaign " + a,
                                                 "put x " + std::to_string(line),
                                                 "put key 100",
                                                 "crash " + a + "\ntick 2\nrestart " + a};
      text += commands[static_cast<std::size_t>(random() % commands.size())] + "\ntick 2\n";
    }
    const claims::Run run = claims::run_of_text(text);
    claims::keep_scenario(run, seed);
    EXPECT_EQ(flaws_in_motion(run.recording, seed), "") << "seed " << seed;
  }
}

}  // namespace
}  // namespace presenting
