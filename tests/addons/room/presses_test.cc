// A lecture behaves like slides: each press changes the picture, and can be taken back exactly.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "app/addons/room/host/phone_picture.h"
#include "app/checking/drawn/starts.h"
#include "app/export/svg.h"
#include "app/presenting/drawn_board.h"
#include "app/presenting/lecture.h"
#include "app/presenting/offers.h"
#include "app/simulation/scenario/parser.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "tests/source_tree.h"

namespace presenting {
namespace {

using Place = Lecture::Place;

std::string svg_of(const Sight& sight) {
  const scene::RoughMeasure measure;
  scene::DisplayList list(measure);
  sight.draw({list, scene::projector_theme()}, picture::slide_frame({0, 0, 1280, 720}));
  return exporter::svg_of(list, 1280, 720);
}

// The bar at the bottom edge moves with each press, but nobody sees that as a change.
std::string without_progress(Sight sight) {
  sight.words.progress.reset();
  return svg_of(sight);
}

class Presses : public testing::Test {
 protected:
  void begin(const std::string& path) {
    const Result<lesson::Playlist> playlist = lesson::load_playlist(path);
    ASSERT_TRUE(playlist) << playlist.error().message;
    Result<Lecture> begun = Lecture::begin(*playlist, venue);
    ASSERT_TRUE(begun) << begun.error().message;
    lecture = *std::move(begun);
  }
  void begin_at(Place place) {
    begin(in_source_tree("tests/addons/room/short.playlist"));
    ASSERT_TRUE(lecture->go_to(place));
  }
  // Goes to the end and back. Returns the headlines.
  std::vector<std::string> there_and_back() {
    std::vector<std::string> pictures, headlines;
    for (std::string before;;) {
      const Sight sight = lecture->show({});
      SCOPED_TRACE(sight.words.headline);
      EXPECT_FALSE(lecture->improvises());
      const std::string plain = without_progress(sight);
      EXPECT_TRUE(std::exchange(before, plain) != plain) << "this press changes nothing";
      pictures.push_back(svg_of(sight));
      headlines.push_back(sight.words.headline);
      const Sight* upcoming = lecture->upcoming().sight;
      if (upcoming == nullptr) break;
      const std::string promised = svg_of(*upcoming);
      EXPECT_TRUE(lecture->next(true));
      for (int frame = 0; lecture->moving() && frame < 100; ++frame) lecture->pass(0.15);
      EXPECT_TRUE(svg_of(lecture->show({})) == promised) << "the next press shows something else";
      if (HasFailure()) return headlines;
    }
    EXPECT_EQ(lecture->place().scene + 1, lecture->playlist().scenes.size());
    for (pictures.pop_back(); !pictures.empty(); pictures.pop_back()) {
      EXPECT_TRUE(lecture->back());
      EXPECT_TRUE(svg_of(lecture->show({})) == pictures.back()) << headlines[pictures.size() - 1];
    }
    EXPECT_EQ(lecture->place(), Place{});
    return headlines;
  }
  session::Session& run() { return *venue.session(); }
  void act(QuickOffer BarOffers::*offer) {
    const sim::Command command = *(bar_offers(run().view(), run().view().leader).*offer).command;
    ASSERT_TRUE(lecture->before_action());
    ASSERT_TRUE(run().act(command));
  }

  OwnVenue venue;
  std::optional<Lecture> lecture;
};

TEST_F(Presses, OfTheFourPlaylistsChangeThePictureAndCanBeTakenBack) {
  for (const std::string name : lesson::kPlaylists) {
    SCOPED_TRACE(name);
    begin(in_source_tree("lessons/" + name + ".playlist"));
    EXPECT_GT(there_and_back().size(), 2 * lecture->playlist().scenes.size());
  }
}

TEST_F(Presses, OfARunAreItsLandmarksAndOfALessonOnlyTheChosenSteps) {
  namespace fs = std::filesystem;
  const std::string folder = testing::TempDir() + "presses-" + std::to_string(::getpid());
  fs::create_directories(folder);
  fs::copy_file(in_source_tree("tests/addons/room/two-questions.md"), folder + "/a.md");
  fs::copy_file(in_source_tree("assets/own-raft.jsonl"), folder + "/a.jsonl");
  std::ofstream(folder + "/a.scenario") << "tick 5\nbookmark \"one\"\ntick 30\nbookmark \"two\"\n"
                                           "crash n1\ntick 1\nbookmark \"three\"\ntick 1\n";
  std::ofstream(folder + "/a.playlist")
      << "1 a.scenario at bookmark:two\n1 a.md step 2 omit 3\n1 a.jsonl\n";
  begin(folder + "/a.playlist");
  std::vector<std::string> headlines = there_and_back();
  ASSERT_GT(headlines.size(), 6U);
  headlines.resize(6);
  EXPECT_EQ(headlines,
            (std::vector<std::string>{"two", "three", /*the card*/ "", "What happens first?",
                                      "What happens first?", "n3 leads"}));
  fs::remove(folder + "/a.md");
  EXPECT_FALSE(lecture->go_to({1, 0}));
  EXPECT_EQ(lecture->show({}).words.headline, "two");
  fs::remove_all(folder);
}

TEST_F(Presses, RevealAnAnswerOnlyWhenTheRunHasArrived) {
  begin_at({1, 1});
  EXPECT_TRUE(lecture->board().question.open);
  EXPECT_EQ(lecture->upcoming().button, "Show the answer");
  ASSERT_TRUE(lecture->next(true));
  ASSERT_TRUE(lecture->moving());
  for (; lecture->moving(); lecture->pass(0.1)) {
    EXPECT_FALSE(lecture->show({}).words.options[1].right);
    EXPECT_FALSE(lecture->board().question.open || lecture->board().question.decided);
  }
  EXPECT_TRUE(lecture->show({}).words.options[1].right && lecture->board().question.decided);
  EXPECT_EQ(run().view().node({3})->role, sim::RoleName::kCandidate);
  ASSERT_TRUE(lecture->back());
  EXPECT_TRUE(lecture->board().question.revisited);
  ASSERT_TRUE(lecture->step_from_start());
  EXPECT_FALSE(lecture->board().question.revisited);
}

TEST_F(Presses, TickOnlyTheScenesThatTheClassHasSeen) {
  begin_at({2, 0});
  EXPECT_TRUE(lecture->has_shown(0) && !lecture->has_shown(1));
  ASSERT_TRUE(lecture->back());
  EXPECT_FALSE(lecture->has_shown(1)) << "the class has seen only its last slide";
  ASSERT_TRUE(lecture->go_to({1, 0}));
  while (lecture->place().scene == 1) ASSERT_TRUE(lecture->next(false));
  EXPECT_TRUE(lecture->has_shown(1));
}

TEST_F(Presses, SayHowFarAheadOrLateTheLecturerIs) {
  constexpr std::uint64_t kMinute = 60;
  begin(lesson::shipped_file("lecture.playlist"));
  EXPECT_EQ(lecture->timing(0), "on time");
  ASSERT_TRUE(lecture->go_to({lecture->playlist().scenes.size() - 1, 0}));
  const std::uint64_t end = lecture->playlist().minutes(),
                      start = end - lecture->playlist().scenes.back().minutes;
  EXPECT_EQ(lecture->timing(8 * kMinute), "far ahead, by " + std::to_string(start - 8) + " min");
  EXPECT_EQ(lecture->timing((start - 3) * kMinute), "3 min ahead");
  EXPECT_EQ(lecture->timing(start * kMinute - 59), "on time");
  EXPECT_EQ(lecture->timing(end * kMinute), "on time");
  EXPECT_EQ(lecture->timing((end + 2) * kMinute), "2 min late.");
}

std::size_t times_written(const std::string& svg, const std::string& words) {
  std::size_t count = 0;
  for (std::size_t at = 0; (at = svg.find(">" + words + "<", at)) != std::string::npos; ++at)
    ++count;
  return count;
}

// Returns how many such words the wall has.
std::size_t expect_on_phone(const Sight& sight) {
  room::Slide slide;
  slide.question.emplace();
  Sight stage = sight;
  stage.words.text.clear();
  const std::string wall = svg_of(stage), phone = host::phone_picture(sight, slide).light;
  std::vector<std::string> parts = {"heartbeat", "vote?", "client waits"};
  for (const picture::Node& node : sight.content.nodes) {
    if (!node.note.text.empty()) parts.push_back(node.note.text.text());
  }
  std::size_t count = 0;
  for (const std::string& words : parts) {
    count += times_written(wall, words);
    EXPECT_TRUE(times_written(wall, words) == 0 || times_written(phone, words) > 0)
        << sight.words.headline << " lacks " << words;
  }
  return count;
}

TEST_F(Presses, OfAQuestionShowAPhoneTheTimeoutsMessagesAndClientsOfTheWall) {
  std::size_t compared = 0;
  for (const std::string name : lesson::kPlaylists) {
    const lesson::Playlist playlist =
        *lesson::load_playlist(lesson::shipped_file(name + ".playlist"));
    for (std::size_t scene = 0; scene < playlist.scenes.size(); ++scene) {
      const Result<OpenedScene> opened = open_scene(playlist, scene);
      for (const Press& press : opened->script.presses) {
        if (press.kind() == story::SceneKind::kQuestion) compared += expect_on_phone(press.sight);
      }
    }
  }
  EXPECT_GT(compared, 20U);
}

TEST_F(Presses, DuringAMotionFinishIt) {
  begin_at({1, 1});
  ASSERT_TRUE(lecture->next(true) && lecture->moving());
  EXPECT_EQ(lecture->upcoming().sight, &lecture->press().sight);
  ASSERT_TRUE(lecture->next(true));
  EXPECT_EQ(lecture->place(), (Place{1, 2}));
  EXPECT_TRUE(!lecture->moving() && lecture->board().question.decided);
  ASSERT_TRUE(lecture->next(true));
  EXPECT_EQ(lecture->place(), (Place{1, 3}));
  ASSERT_TRUE(lecture->back());
  EXPECT_FALSE(lecture->moving());
  EXPECT_TRUE(lecture->show({}) == lecture->script().presses[2].sight);
}

TEST_F(Presses, AViolationInFreePlayIsListedOnce) {
  begin_at({1, 3});
  ASSERT_TRUE(lecture->before_action());
  run().tick(sim::ticks(3));
  for (const char* line : {"mistake vote-without-log-check on", "partition {n1}", "put x 1 via n3",
                           "tick 4", "heal", "campaign n1"})
    ASSERT_TRUE(run().execute(*scenario::parse_statement(line))) << line;
  while (run().violations().empty() && run().position().events < 5000)
    ASSERT_TRUE(run().step_event());
  ASSERT_TRUE(lecture->show({}).words.alarmed);
  run().tick(sim::ticks(1));
  ASSERT_TRUE(lecture->show({}).words.alarmed);
  EXPECT_EQ(lecture->since_leaving(), std::vector<std::string>{"Leader completeness is violated"});
  act(&BarOffers::write);
  EXPECT_FALSE(lecture->show({}).words.alarmed) << "the next action takes the headline";
}

TEST_F(Presses, ReturnFromFreePlayWhichStaysAsABranch) {
  begin_at({1, 3});
  const Sight left = lecture->show({});
  const sim::Position script_end = run().tip();
  ASSERT_TRUE(lecture->before_action());
  run().tick(sim::ticks(3));
  EXPECT_EQ(run().view().leader, raft::NodeId{3}) << "the held votes must arrive";
  act(&BarOffers::partition);
  EXPECT_EQ(lecture->show({}).content.islands.size(), 2U);
  act(&BarOffers::crash);
  EXPECT_EQ(lecture->show({}).words.headline, "n3 crashes");
  EXPECT_EQ(lecture->since_leaving().size(), 2U);
  ASSERT_TRUE(lecture->back());
  EXPECT_EQ(run().view().node({3})->state, sim::NodeState::kUp);
  EXPECT_EQ(lecture->show({}).content.islands.size(), 2U);
  ASSERT_TRUE(lecture->before_action());
  run().tick(sim::ticks(1));
  EXPECT_EQ(run().view().node({3})->state, sim::NodeState::kUp) << "the crash was taken back";
  EXPECT_EQ(lecture->upcoming().button, "Return to the script");
  ASSERT_TRUE(lecture->next(true));
  EXPECT_TRUE(lecture->show({}) == left);
  EXPECT_EQ(run().tip(), script_end);
  EXPECT_TRUE(run().recording().find_branch("free-play"));
  act(&BarOffers::write);
  ASSERT_TRUE(lecture->back());
  EXPECT_TRUE(lecture->show({}) == left);
}

TEST_F(Presses, OfAnOpenLessonShowItsOwnSessionAtTheSameMoments) {
  const std::vector<std::string> paths = *lesson::lessons_in(in_source_tree("lessons"), false);
  for (const std::string& path : paths) {
    SCOPED_TRACE(path);
    lesson::Walkthrough walk(*lesson::load_lesson(path).parsed.lesson);
    ASSERT_TRUE(venue.take({*lesson::boot(walk.lesson())}));
    ASSERT_TRUE(walk.begin(run()) && walk.go_on(run()));
    Result<Lecture> alone = Lecture::begin(walk, venue);
    ASSERT_TRUE(alone) << alone.error().message;
    EXPECT_GE(alone->press().in_outline()->step, walk.step());
    ASSERT_TRUE(alone->go_to({0, SIZE_MAX}));
    Stage stage;
    const Sight& last = alone->press().sight;
    const picture::Content content = last.deck->scene().on_the_way(last.press, run(), stage);
    for (std::size_t i = 0; i < content.nodes.size(); ++i)
      EXPECT_TRUE(content.nodes[i] == last.content.nodes[i]) << i;
    EXPECT_TRUE(walk.come_back(run()));
  }
}

TEST(DrawnForAClass, HasEachEntryAndThePapersNames) {
  const drawn::Drawing figure = drawn::figure("7");
  const Sight sight = DrawnBoard(log_drawings::logs_of(figure, nullptr), paper_names("7")).sight();
  ASSERT_EQ(sight.content.nodes.size(), figure.size());
  EXPECT_EQ(sight.content.nodes.back().name, "(f)");
  for (std::size_t place = 0; place < figure.size(); ++place) {
    const picture::Log& log = *sight.content.nodes[place].log;
    ASSERT_EQ(log.last, figure[place].log.size());
    for (std::size_t index = 1; index <= log.last; ++index)
      EXPECT_EQ(log.stretch_at(index)->term, figure[place].log[index - 1]);
  }
}

}  // namespace
}  // namespace presenting
