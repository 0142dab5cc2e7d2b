// The window with a room: its own on loopback, and one elsewhere that fails.
#include <gtest/gtest.h>

#include <array>
#include <filesystem>
#include <memory>
#include <thread>
#include <tuple>

#include "app/addons/room/network/server.h"
#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/explaining/explain/first_start.h"
#include "app/front_ends/web/class_state.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/sharing/actions.h"
#include "app/front_ends/window/platform/png.h"
#include "app/simulation/session/link.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/play.h"
#include "tests/addons/room/ask_room.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

class RoomInWindow : public testing::Test {
 protected:
  RoomInWindow() : h(started(), 1280, 720) { h.state().theme = &scene::projector_theme(); }

  const host::Host& host() { return *h.app().part<Classroom>().host(); }
  // A room elsewhere answers in real time.
  bool until(const std::function<bool()>& done) {
    for (int i = 0; i < 3000 && !done(); ++i) {
      h.app().frame(0.1);
      std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
    h.frame(2);
    return done();
  }
  void connect(const std::string& where) {
    h.frame();
    h.app().perform(action::kRoom);
    h.frame(3);
    h.replace(where);
    h.key(key::kEnter);
    ASSERT_NE(h.app().part<Classroom>().host(), nullptr) << h.state().dialog.error;
    ASSERT_TRUE(until([&] { return host().report() != nullptr; })) << host().trouble();
    address = host().report()->address;
  }
  void join(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      phones.push_back(join_room(address, host().report()->code));
    }
    ASSERT_TRUE(until([&] { return host().report()->phones == phones.size(); }));
  }
  void vote(std::size_t every) {
    const room::Question asked = host().polls().shown()->question;
    ASSERT_TRUE(until([&] { return host().report()->question == asked.id; }));
    for (std::size_t i = 0; i < phones.size(); ++i) {
      const std::uint64_t answer =
          i % every == 0 ? i / every % asked.answers.size() : asked.right.front();
      const std::string body = R"({"question":)" + std::to_string(asked.id) + R"(,"second":)" +
                               (asked.second ? "true" : "false") + R"(,"answer":)" +
                               std::to_string(answer) + "}";
      ASSERT_TRUE(
          until([&] { return ask_room(address, "/vote", phones[i], body).find(" 200 ") < 20; }));
    }
    ASSERT_TRUE(until([&] { return host().polls().shown()->votes_now() == phones.size(); }));
  }
  void picture(const std::string& name) {
    if (const char* folder = std::getenv("RAFTARIUM_PICTURES")) {
      ASSERT_TRUE(write_png(h.picture(), std::string(folder) + "/room-" + name + ".png"));
    }
  }
  bool voted(const std::string& some) {
    return h.app().part<Audience>().sight().words.corner.starts_with(some + " have voted");
  }
  void open_lecture() {
    ASSERT_TRUE(h.app().open_file(in_source_tree("tests/addons/room/short.playlist")));
  }
  // Does what a browser's page does. It opens the run or the built-in `lesson` again, then the
  // room.
  void expect_same_after_reload(const std::string& lesson = "") {
    const auto seen = [this] {
      const presenting::Sight& sight = h.app().part<Audience>().sight();
      return std::tuple(sight.words.headline, h.session().position().events, host().polls().csv(),
                        host().polls().for_phones(), host().report()->lecture, host().screen(),
                        h.state().shown.has(Show::kDemo), h.state().shown.has(Show::kNotes),
                        h.app().part<Lecture>().waiting() != nullptr);
    };
    h.frame(2);
    const auto before = seen();
    const std::string state = web::class_state(h.app());
    const std::string run = session::link_fragment(h.session().recording(), h.session().position());
    const session::AtPosition at{h.session().position()};
    std::destroy_at(&h);
    std::filesystem::remove(dropped);
    std::construct_at(&h, started(), 1280.0F, 720.0F);
    ASSERT_TRUE(lesson.empty() ? h.app().open_file(run, at) : h.app().open_file(lesson));
    ASSERT_TRUE(h.app().part<Classroom>().open("127.0.0.1:0"));
    web::restore_class(h.app(), state);
    ASSERT_TRUE(until([&] { return host().report() != nullptr; }));
    EXPECT_EQ(seen(), before) << h.state().notice;
  }
  void vote_and_reload(const std::string& lesson = "") {
    connect("127.0.0.1:0");
    expect_same_after_reload(lesson);
    address = host().report()->address;
    join(2);
    for (int i = 0; i < 20 && host().polls().shown() == nullptr; ++i) h.key(key::kPageDown);
    vote(1);
    expect_same_after_reload(lesson);
    EXPECT_TRUE(voted("2 of 2"));
    h.key(key::kPageDown);
    expect_same_after_reload(lesson);
    h.key(key::kPageUp);
    EXPECT_EQ(host().polls().shown()->question.stand, room::Stand::kClosed);
    h.key(key::kF9);
    expect_same_after_reload(lesson);
  }

  const std::string dropped = testing::TempDir() + "dropped-" + std::to_string(::getpid()) + ".md";
  Harness h;
  std::string address;
  std::vector<std::string> phones;
};

TEST_F(RoomInWindow, AClassVotesOnDrawnLogsAndThenSeesTheRun) {
  connect("127.0.0.1:0");
  join(3);
  h.key(key::kEscape);
  h.key('3', true);
  h.app().part<SettingUp>().start_from("8c");
  ASSERT_TRUE(h.click("drawn.hide"));
  EXPECT_FALSE(h.draws("safe") || h.draws("can win") || h.has("proof:lose:2:2"));
  ASSERT_TRUE(h.click("pose:entry:2:2"));
  vote(2);
  EXPECT_TRUE(voted("3 of 3") && h.draws("S5") && h.has("question.answer:3"));
  picture("drawn-question");
  const auto on_phone = [&](const std::string& text) {
    return ask_room(address, "/state", phones[0]).find(text) != std::string::npos;
  };
  EXPECT_TRUE(on_phone("the entry of term 2 at index 2"));
  const std::string logs = ask_room(address, "/picture", phones[0]);
  EXPECT_TRUE(logs.find(">S5<") != std::string::npos && logs.find(">safe<") == std::string::npos)
      << logs;
  EXPECT_FALSE(on_phone("can win and remove it"));
  h.key(key::kPageDown);
  EXPECT_TRUE(until([&] { return on_phone("S5 can win and remove it"); }));
  picture("drawn-result");
  EXPECT_NE(host().polls().csv().find("\"It depends on who is elected\",yes,2,"),
            std::string::npos);
  h.key(key::kPageDown);
  ASSERT_TRUE(h.frames_until(2000, [&] { return !h.app().playback().moves(); }));
  EXPECT_EQ(h.view().leader, raft::NodeId{5});
  h.key(key::kPageDown);
  EXPECT_TRUE(h.state().shown.sets_up() && h.app().part<SettingUp>().practice() == nullptr);
  EXPECT_TRUE(h.app().part<Learning>().memory().learnt().empty());
}

TEST_F(RoomInWindow, AClassVotesTwiceAndTheTalliesAreSavedAfterTheRoomHasClosed) {
  open_lecture();
  connect("127.0.0.1:0");
  join(9);
  EXPECT_TRUE(h.draws(host().report()->code));
  EXPECT_TRUE(h.draws("9 are here"));
  picture("join");
  for (int i = 0; i < 3; ++i) h.key(key::kPageDown);
  vote(1);
  EXPECT_TRUE(voted("9 of 9"));
  EXPECT_FALSE(h.draws("33%")) << "the wall must not show which answer leads";
  picture("question");
  h.key('Q');
  vote(9);
  h.state().presenter.wall = true;
  h.state().shown.open(Show::kNotes);
  h.state().shown.close(Show::kDemo);
  h.frame(2);
  EXPECT_TRUE(h.draws("3 → 8"));
  picture("notes");
  h.key(key::kF11);
  h.key(key::kPageDown);
  EXPECT_TRUE(h.draws("89%"));
  EXPECT_EQ(h.app().part<Audience>().sight().words.options[1].earlier_share, 3.0F / 9);
  picture("result");
  h.app().perform(action::kCloseRoom);
  EXPECT_EQ(ask_room(address, "/", ""), "");
  h.app().perform(action::kSaveTallies);
  h.frame(3);
  const std::string path = testing::TempDir() + "tallies-" + std::to_string(::getpid()) + ".csv";
  h.key('A', true);
  h.type(path);
  h.key(key::kEnter);
  const Result<std::string> csv = files::read_file(path, 1000);
  std::remove(path.c_str());
  ASSERT_TRUE(csv) << h.state().dialog.error;
  EXPECT_NE(csv->find(R"(B,"n3 loses patience alone",yes,3,8)"), std::string::npos) << *csv;
}

TEST_F(RoomInWindow, TheEndOfALectureSaysThatTheRoomStaysOpen) {
  open_lecture();
  connect("127.0.0.1:0");
  h.app().perform(action::kEndLecture);
  h.frame(3);
  EXPECT_NE(h.app().part<Classroom>().host(), nullptr);
  EXPECT_TRUE(h.state().notice.starts_with("The room stays open")) << h.state().notice;
}

TEST_F(RoomInWindow, GremlinsInALessonLeaveItsNextStepsAsTheyWere) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("tests/addons/room/two-questions.md")));
  connect("127.0.0.1:0");
  join(1);
  h.key('Z');
  ASSERT_TRUE(until([&] { return host().report()->game == 1; }));
  ask_room(address, "/act", phones[0], R"({"game":1,"line":"crash n3"})");
  ASSERT_TRUE(until([&] { return h.view().node({3})->state == sim::NodeState::kDown; }));
  ASSERT_TRUE(until([&] { return host().game()->writes().committed() > 5; }));
  EXPECT_TRUE(h.draws("0 committed writes lost"));
  picture("gremlins");
  for (int i = 0; i < 3; ++i) h.key(key::kPageDown);
  EXPECT_EQ(h.app().part<Guide>().lesson()->error, "");
  EXPECT_EQ(h.view().node({3})->role, sim::RoleName::kCandidate);
  EXPECT_TRUE(h.view().requests.empty());
}

TEST_F(RoomInWindow, FigureEightReturnsToItsStepHoweverAGameEnds) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/10-figure-8.md")));
  connect("127.0.0.1:0");
  h.key(key::kPageDown);
  presenting::Lecture& lecture = *h.app().part<Lecture>().now();
  const std::array<Action, 4> ends = {action::kGremlins, action::kNextBookmark,
                                      action::kPreviousBookmark, action::kEventBack};
  for (std::size_t point = 0; lecture.upcoming().sight != nullptr; ++point) {
    const lesson::Moment before = lesson::moment_of(h.session());
    h.key('Z');
    ASSERT_EQ(host().game() == nullptr, lecture.board().question.open) << point;
    if (host().game() != nullptr) {
      ASSERT_TRUE(h.session().act(sim::Crash{{1}}));
      for (int i = 0; i < 20; ++i) h.app().frame(0.1);
      h.app().perform(ends[point % ends.size()]);
      h.frame(2);
      ASSERT_TRUE(until([&] { return host().game() == nullptr; }));
    }
    ASSERT_EQ(lesson::moment_of(h.session()), before) << point;
    ASSERT_EQ(lecture.place().press, point);
    picture("after-game-" + std::to_string(point));
    h.key(key::kPageDown);
    ASSERT_EQ(h.state().notice, "") << point;
  }
}

TEST_F(RoomInWindow, AGameDoesNotDoALessonsTaskOrTouchTheNextLesson) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/01-first-election.md")));
  h.app().part<Guide>().pass_until(
      [](const auto& walk) { return walk.waits() == lesson::Waits::kGoal; });
  connect("127.0.0.1:0");
  while (h.app().part<Lecture>().now()->board().question.open) h.key(key::kPageDown);
  h.frame(2);
  const lesson::Walkthrough& walk = h.app().part<Guide>().lesson()->walk();
  ASSERT_EQ(walk.waits(), lesson::Waits::kGoal);
  h.key('O');
  const lesson::Commands* answer = walk.shown_step().by_hand();
  if (answer != nullptr && !h.session().holds(walk.shown_step().goal()->predicate)) {
    ASSERT_TRUE(lesson::play(h.session(), *answer));
  }
  ASSERT_TRUE(lesson::reach(h.session(), *walk.shown_step().goal()));
  h.frame(2);
  h.key('O');
  EXPECT_EQ(walk.waits(), lesson::Waits::kGoal);
  h.key('Z');
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/10-figure-8.md")));
  const std::uint64_t work = h.session().work();
  h.app().part<Classroom>().put_away();
  EXPECT_EQ(host().game(), nullptr);
  EXPECT_EQ(h.session().work(), work);
}

TEST_F(RoomInWindow, TheDialogCancelsARunThatIsOnItsWayHome) {
  const auto server = *network::Server::start({.listen = "127.0.0.1:0"});
  connect(server->address() + "desk#" + server->key());
  h.session().tick(sim::ticks(2000));
  h.app().perform(action::kRoom);
  h.frame(3);
  // The room cannot answer meanwhile, so the run stays on its way however soon it is prepared.
  server->with_routes([&](room::Routes& /*routes*/, double /*now*/) {
    ASSERT_TRUE(h.click("room.home:60"));
    h.frame(3);
    EXPECT_NE(host().home_progress(), "");
    EXPECT_EQ(h.state().notice, host().home_progress());
    picture("preparing");
    ASSERT_TRUE(h.click("room.cancel_home"));
    h.frame(2);
  });
  EXPECT_EQ(host().home_progress() + h.state().notice, "");
}

TEST_F(RoomInWindow, AReloadKeepsALectureItsVotesFreePlayAndADetour) {
  open_lecture();
  vote_and_reload();
  h.app().commands().run({"crash n2"});
  expect_same_after_reload();
  EXPECT_EQ(h.view().node(raft::NodeId{2})->state, sim::NodeState::kDown);
  h.app().part<Lecture>().take_detour(in_source_tree("lessons/03-one-write.md"), 2);
  expect_same_after_reload();
}

TEST_F(RoomInWindow, AReloadKeepsThePlaceInALesson) {
  const std::string lesson = in_source_tree("tests/addons/room/two-questions.md");
  ASSERT_TRUE(h.app().open_file(lesson));
  vote_and_reload(lesson);
}

TEST_F(RoomInWindow, AReloadBringsBackALessonWhoseFileIsGone) {
  std::filesystem::copy_file(in_source_tree("tests/addons/room/two-questions.md"), dropped);
  ASSERT_TRUE(h.app().open_file(dropped));
  vote_and_reload();
  std::filesystem::remove(dropped);
}

TEST_F(RoomInWindow, BehindFreezeThePhonesOfARoomElsewhereGetNoAnswer) {
  const auto server = *network::Server::start({.listen = "127.0.0.1:0"});
  open_lecture();
  connect(server->address() + "desk#" + server->key());
  join(2);
  for (int i = 0; i < 3; ++i) h.key(key::kPageDown);
  h.state().presenter.wall = true;
  h.app().perform(action::kNotes);
  h.frame(2);
  ASSERT_TRUE(h.click("notes.freeze"));
  h.key(key::kPageDown);
  ASSERT_TRUE(h.app().part<Audience>().sight().words.options[1].right);
  vote(1);
  const auto has_answer = [&] {
    return ask_room(address, "/state", phones[0]).find("is the shortest") != std::string::npos;
  };
  EXPECT_FALSE(has_answer());
  ASSERT_TRUE(h.click("notes.freeze"));
  EXPECT_TRUE(until(has_answer));
}

TEST_F(RoomInWindow, TheLectureGoesOnWhileARoomElsewhereIsGoneAndFindsItAgain) {
  auto server = *network::Server::start({.listen = "127.0.0.1:0"});
  const network::Server::Options again{
      .listen = server->address().substr(7, server->address().size() - 8), .key = server->key()};
  open_lecture();
  connect(server->address() + "desk#" + server->key());
  join(2);
  for (int i = 0; i < 3; ++i) h.key(key::kPageDown);
  vote(1);
  server.reset();
  ASSERT_TRUE(until([&] { return host().report() == nullptr; }));
  EXPECT_NE(h.state().notice.find("The lecture goes on"), std::string::npos);
  h.key(key::kPageDown);
  EXPECT_TRUE(h.app().part<Audience>().sight().words.options[1].right);
  server = *network::Server::start(again);
  ASSERT_TRUE(until([&] { return host().report() != nullptr && host().report()->question == 1; }));
  EXPECT_EQ(host().polls().shown()->votes_now(), 2U);
  phones.clear();
  join(1);
  h.app().part<Classroom>().give_home(60);
  ASSERT_TRUE(until([&] { return host().screen() == host::Screen::kHome; })) << h.state().notice;
  picture("home");
  const std::string home = host().report()->souvenir_address.substr(address.size() - 1);
  h.app().perform(action::kCloseRoom);
  EXPECT_LT(ask_room(address, "/state", phones[0]).find(" 401 "), 20U);
  EXPECT_LT(ask_room(address, home, "").find(" 200 "), 20U);
}

TEST(RoomKeys, BelongToNoOtherAction) {
  for (const Action action : {action::kRoomCode, action::kVoteAgain, action::kGremlins,
                              action::kHandOver, action::kShortFilm}) {
    for (const ActionInfo& row : action_table())
      EXPECT_TRUE(row.action == action || row.control || row.code != info(action).code)
          << row.action.name;
  }
}

// A browser's page and `--room` both begin in this way.
TEST_F(RoomInWindow, AStartWithoutALectureOffersTheLecturesAlsoAfterAReload) {
  h.app().files().begin(*explain::start_new_run());
  h.app().begin_first_start(false);
  ASSERT_TRUE(start_in_room(h.app(), "127.0.0.1:0"));
  ASSERT_TRUE(until([&] { return host().report() != nullptr; }));
  web::restore_class(h.app(), web::class_state(h.app()));
  h.frame(2);
  EXPECT_TRUE(h.has("welcome.lecture:lecture"));
  picture("lectures");
  h.key(key::kEscape);
  h.key(key::kEscape);
  EXPECT_FALSE(h.state().welcome_open);
  h.key(key::kF2);
  ASSERT_TRUE(h.click("welcome.lecture:lecture")) << h.state().notice;
  h.frame(2);
  EXPECT_EQ(host().screen(), host::Screen::kJoin);
  picture("code");
  h.key(key::kSpace);
  EXPECT_EQ(host().screen(), host::Screen::kLecture);
  h.key(key::kSpace);
  EXPECT_EQ(h.app().part<Lecture>().now()->place().scene, 1U);
  h.key(key::kF2);
  EXPECT_TRUE(h.has("detour.words"));
}

TEST_F(RoomInWindow, AWrongKeyOrAddressIsExplained) {
  const auto server = *network::Server::start({.listen = "127.0.0.1:0"});
  h.frame();
  EXPECT_NE(h.app().part<Classroom>().open(server->address()).error().message.find("desk#KEY"),
            std::string::npos);
  ASSERT_TRUE(h.app().part<Classroom>().open(server->address() + "#wrong"));
  ASSERT_TRUE(until([&] { return !host().trouble().empty(); }));
  EXPECT_NE(h.state().notice.find("the lecturer's key"), std::string::npos);
}

}  // namespace
}  // namespace ui
