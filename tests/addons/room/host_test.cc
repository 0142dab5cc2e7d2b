// The lecturer's side with a whole room: games in lessons, runs to take home, and a line that
// fails.
#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <thread>

#include "app/addons/room/host/host.h"
#include "app/addons/room/room/room.h"
#include "app/addons/room/room/wire.h"
#include "app/export/font_files.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/state_json.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "tests/source_tree.h"

namespace host {
namespace {

// A line through a proxy that takes no word of more than `limit` bytes.
struct Proxy {
  std::size_t limit = SIZE_MAX;
  bool hangs_up = false;
  std::uint64_t dice = 0;
  room::Room room{{.address = "http://192.0.2.1:1/",
                   .key = "key",
                   .random = [this] { return ++dice; },
                   .qr = [](const std::string& text) { return room::Qr{text}; },
                   .addresses = {"http://192.0.2.1:1/", "http://192.0.2.2:1/"}}};
};

class ProxyLine final : public Line {
 public:
  explicit ProxyLine(Proxy& proxy) : proxy_(proxy) {}
  void send(std::string word) override {
    if (word.size() <= proxy_.limit) {
      answer_ = room::to_json(proxy_.room.hear(*room::from_json<room::Word>(word), 0));
    } else if (proxy_.hangs_up) {
      answer_ = Error{Code::kUnavailable, "the connection was reset"};
    } else {
      answer_ = body_or_complaint(413, "<html>");
    }
  }
  std::optional<Result<std::string>> receive() override { return std::exchange(answer_, {}); }
  void send_last(std::string word) override { send(std::move(word)); }

 private:
  Proxy& proxy_;
  std::optional<Result<std::string>> answer_;
};

class Hosting : public testing::Test {
 protected:
  Hosting() {
    predict.choices.resize(2);
    pass();
    phone = proxy.room.join(proxy.room.code(), 0).token;
  }
  void pass(double seconds = 0.2) {
    host.play(session, 0, seconds);
    presenting::Stage stage;
    stage.show(session);
    const presenting::Sight sight = presenting::LiveSight().show(stage, {});
    host.show({session.view(), {"Title", "lesson", question}, &sight}, seconds);
    problem += host.take_problem();
  }
  bool until(const std::function<bool()>& done) {
    for (int i = 0; i < 12000 && !done(); ++i) {
      pass();
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return done();
  }
  void expect_a_vote_to_count(std::uint64_t answer) {
    question = {&predict, true, false};
    ASSERT_TRUE(until([&] { return proxy.room.slide().question.has_value(); }));
    ASSERT_EQ(proxy.room.vote(phone, 1, false, answer), room::Refusal::kNone);
    EXPECT_TRUE(until([&] { return host.polls().shown()->first[answer] == 1; }));
  }
  void begin_game(room::GameKind kind) {
    ASSERT_TRUE(host.switch_game(kind, session, true));
    pass();
    const std::uint64_t game = proxy.room.slide().game->id;
    (void)proxy.room.act(phone, game, room::kTakeOver);
    for (const room::Offer& offer : proxy.room.offers_for(phone)) {
      if (offer.line.starts_with("crash") &&
          proxy.room.act(phone, game, offer.line) == room::Refusal::kNone)
        break;
    }
    for (int i = 0; i < 3; ++i) pass();
  }

  Proxy proxy;
  session::Session session = *session::Session::start({});
  Host host{std::make_unique<ProxyLine>(proxy)};
  lesson::Predict predict;
  presenting::ClassQuestion question;
  std::string phone, problem;
};

TEST_F(Hosting, ThePhonesGetEachCommentOnlyWithTheVerdict) {
  predict.choices[1].comment = {{"It lags.", false, false, false, ""}};
  question = {&predict, true, false};
  ASSERT_TRUE(until([&] { return proxy.room.slide().question.has_value(); }));
  EXPECT_FALSE(proxy.room.slide().question->comments);
  question = {&predict, false, true};
  ASSERT_TRUE(until([&] { return proxy.room.slide().question->comments.has_value(); }));
  EXPECT_EQ(proxy.room.slide().question->comments->at(1), "It lags.");
}

TEST_F(Hosting, ARevisitedQuestionKeepsItsVotesAndStaysClosed) {
  expect_a_vote_to_count(1);
  question = {&predict, false, true};
  pass();
  question = {&predict, true, false, true};
  pass();
  EXPECT_EQ(host.polls().shown()->question.stand, room::Stand::kClosed);
  EXPECT_EQ(host.polls().shown()->votes_now(), 1U);
  question.revisited = false;
  pass();
  EXPECT_EQ(host.polls().shown()->question.stand, room::Stand::kOpen);
  EXPECT_EQ(host.polls().shown()->votes_now(), 0U);
}

TEST_F(Hosting, ThePhonesShowTheLogsButAGameOnlyNodesThatStayInPlace) {
  const auto run = [&](const char* line) {
    ASSERT_TRUE(session.execute(*scenario::parse_line(line).statement));
    for (int i = 0; i < 4; ++i) pass();
  };
  const auto draws_logs = [&] {
    return proxy.room.slide().picture.light.find(">x=7<") != std::string::npos;
  };
  for (const char* line : {"until converged", "put x 7", "until converged"}) run(line);
  EXPECT_TRUE(draws_logs());
  begin_game(room::GameKind::kSteering);
  EXPECT_FALSE(draws_logs());
  const auto places = proxy.room.slide().picture.places;
  run("partition {n1 n4} {n2 n3 n5}");
  EXPECT_EQ(places.size(), 5U);
  EXPECT_EQ(proxy.room.slide().picture.places, places);
}

TEST_F(Hosting, AGameAtEachPointOfALessonChangesNothingInIt) {
  for (const char* name : {"lessons/01-first-election.md", "lessons/10-figure-8.md"}) {
    const lesson::Lesson text = *lesson::load_lesson(in_source_tree(name)).parsed.lesson;
    lesson::Walkthrough walk(text), calm_walk(text);
    session = *lesson::boot(text);
    session::Session calm = *lesson::boot(text);
    ASSERT_TRUE(walk.begin(session) && calm_walk.begin(calm));
    for (int point = 0; !walk.finished(); ++point) {
      const lesson::Moment before = lesson::moment_of(session);
      begin_game(point % 2 == 0 ? room::GameKind::kGremlins : room::GameKind::kSteering);
      ASSERT_NE(session.position(), before.at);
      if (point % 3 == 0) {
        ASSERT_TRUE(session.back());
        pass();
      } else {
        if (point % 3 == 1)
          begin_game(point % 2 == 0 ? room::GameKind::kSteering : room::GameKind::kGremlins);
        ASSERT_TRUE(host.put_away(session));
      }
      ASSERT_EQ(lesson::moment_of(session), before) << name << point;
      ASSERT_TRUE(walk.go_on(session) && calm_walk.go_on(calm)) << name << point;
      ASSERT_EQ(session::state_json(session, {}), session::state_json(calm, {})) << name << point;
    }
    EXPECT_TRUE(session.recording().find_branch("gremlins"));
    EXPECT_TRUE(session.recording().find_branch("hand-over-2"));
    EXPECT_TRUE(session::Session::replay(session.recording()));
  }
  EXPECT_EQ(problem, "");
}

TEST_F(Hosting, AGameSurvivesANewNameAndEndsWhenAnotherBranchOpens) {
  session.tick(sim::ticks(30));
  const sim::Position end = session.position();
  ASSERT_TRUE(session.back(20));
  begin_game(room::GameKind::kGremlins);
  ASSERT_TRUE(session.rename_branch(1, "fun"));
  pass();
  ASSERT_NE(host.game(), nullptr);
  ASSERT_TRUE(session.open_branch(0));
  pass();
  EXPECT_EQ(host.game(), nullptr);
  EXPECT_EQ(session.position(), end);
  EXPECT_TRUE(session.commands().empty());
}

TEST_F(Hosting, TheClassTakesItsGameHomeWhileOtherFontsAreInUse) {
  const auto measure = exporter::load_text_measure();
  ASSERT_TRUE(measure && exporter::load_text_measure());
  begin_game(room::GameKind::kGremlins);
  ASSERT_TRUE(host.give_home(session, 60, ""));
  EXPECT_EQ(session.active_branch(), 0U);
  ASSERT_TRUE(until([&] { return host.screen() == Screen::kHome || !problem.empty(); }));
  ASSERT_EQ(problem, "");
  EXPECT_NE(proxy.room.newest_kept()->page->find("</html>"), std::string::npos);
  EXPECT_EQ(session::read_link(proxy.room.newest_kept()->run)->recording.active, 1U);
}

TEST_F(Hosting, ALongRunShowsItsProgressAndCanBeCancelledWhileTheClassVotes) {
  session.tick(sim::ticks(20000));
  ASSERT_TRUE(host.give_home(session, 60, ""));
  const std::string first = host.home_progress();
  EXPECT_NE(first.find("0 %"), std::string::npos);
  expect_a_vote_to_count(1);
  ASSERT_TRUE(until([&] { return host.home_progress() != first; }));
  EXPECT_TRUE(host.cancel_home());
  pass();
  EXPECT_EQ(host.home_progress() + problem, "");
  EXPECT_EQ(proxy.room.newest_kept(), nullptr);
}

TEST_F(Hosting, TheCodeOfARunWaitsForALaterVote) {
  ASSERT_TRUE(host.give_home(session, 60, "https://example.org/"));
  expect_a_vote_to_count(0);
  ASSERT_TRUE(until([&] { return proxy.room.newest_kept() != nullptr; }));
  pass();
  EXPECT_EQ(host.screen(), Screen::kLecture);
  question.open = false;
  pass();
  EXPECT_EQ(host.screen(), Screen::kHome);
}

TEST_F(Hosting, AProxyThatRefusesARunCostsNeitherTheLineNorTheTallies) {
  session.tick(sim::ticks(100));
  expect_a_vote_to_count(0);
  proxy.limit = 50000;
  for (const bool hangs_up : {false, true}) {
    proxy.hangs_up = hangs_up;
    problem.clear();
    ASSERT_TRUE(host.give_home(session, 60, ""));
    ASSERT_TRUE(until([&] { return !problem.empty(); }));
    EXPECT_TRUE(problem.starts_with("The run did not reach the room")) << problem;
    EXPECT_TRUE(host.polls().has_votes());
    expect_a_vote_to_count(hangs_up ? 0 : 1);
  }
  proxy.limit = SIZE_MAX;
  ASSERT_TRUE(host.give_home(session, 60, ""));
  EXPECT_TRUE(until([&] { return host.screen() == Screen::kHome; }));
}

TEST_F(Hosting, AProxyThatRefusesPicturesStillCarriesVotes) {
  proxy.limit = 2000;
  expect_a_vote_to_count(1);
  EXPECT_TRUE(problem.starts_with("The phones get no pictures")) << problem;
  proxy.limit = SIZE_MAX;
  EXPECT_TRUE(until([&] { return !proxy.room.slide().picture.light.empty(); }));
}

TEST_F(Hosting, TheLecturerChoosesTheAddressInTheQrCode) {
  EXPECT_FALSE(host.choose_address("http://example.org/"));
  ASSERT_TRUE(host.choose_address("http://192.0.2.2:1/"));
  pass();
  EXPECT_TRUE(host.report()->qr.front().starts_with("http://192.0.2.2:1/#"));
  EXPECT_EQ(host.report()->phones, 1U);
}

}  // namespace
}  // namespace host
