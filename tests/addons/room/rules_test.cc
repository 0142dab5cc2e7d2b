// The rules of a room, without sockets and with a clock that the test sets.
#include <gtest/gtest.h>

#include <random>

#include "app/addons/room/room/routes.h"

namespace room {
namespace {

Room::Setup setup() {
  return {"https://example.org/raft/", "the-key", false,
          [dice = std::mt19937_64(1)]() mutable { return dice(); },
          [](const std::string& text) { return Qr{text}; }};
}

class Rules : public testing::Test {
 protected:
  std::string joined() {
    const Room::Joined one = room.join(room.code(), now);
    EXPECT_EQ(one.refusal, Refusal::kNone);
    return one.token;
  }
  Report show() { return room.hear({.slide = slide}, now); }
  void ask(std::uint64_t id) {
    slide.question = Question{.id = id, .answers = {"a", "b", "c"}};
    show();
  }
  void play(GameKind kind, std::uint64_t id) {
    slide.game =
        Game{.id = id, .kind = kind, .offers = {{.line = "crash n1"}, {.line = "crash n2"}}};
    show();
  }
  std::string pass() {
    const std::string address = show().qr.front();
    return address.substr(address.find('#') + 1);
  }

  Room room{setup()};
  Slide slide{.lecture = "one"};
  double now = 1000;
};
using Counts = std::vector<std::uint64_t>;

TEST_F(Rules, APhoneHasOneVoteInEachRoundAndMayChangeIt) {
  const std::string ann = joined(), bob = joined();
  ask(1);
  for (const std::uint64_t answer : {0U, 0U, 2U})
    EXPECT_EQ(room.vote(ann, 1, false, answer), Refusal::kNone);
  EXPECT_EQ(room.vote(bob, 1, false, 3), Refusal::kNotOffered);
  EXPECT_EQ(room.vote(bob, 1, true, 0), Refusal::kTooLate);
  slide.question->second = true;
  show();
  EXPECT_EQ(room.vote(bob, 1, false, 0), Refusal::kTooLate);
  EXPECT_EQ(room.vote(ann, 1, true, 1), Refusal::kNone);
  slide.question->stand = Stand::kClosed;
  show();
  EXPECT_EQ(room.vote(bob, 1, true, 1), Refusal::kTooLate);
  EXPECT_EQ(show().first, (Counts{0, 0, 1}));
  EXPECT_EQ(show().second, (Counts{0, 1, 0}));
}

TEST_F(Rules, ANewQuestionOrLectureHasNoVotes) {
  const std::string ann = joined();
  ask(1);
  room.vote(ann, 1, false, 0);
  ask(2);
  EXPECT_EQ(show().first, (Counts{0, 0, 0}));
  ask(1);
  EXPECT_EQ(show().first, (Counts{1, 0, 0}));
  slide.lecture = "two";
  EXPECT_EQ(show().first, (Counts{0, 0, 0}));
}

TEST_F(Rules, GuessesRunOutForEverybodyButTheQrCodeStillWorks) {
  for (int i = 0; i < kWrongCodes.burst; ++i)
    ASSERT_EQ(room.join("0000", now).refusal, Refusal::kWrongCode);
  EXPECT_EQ(room.join(room.code(), now).refusal, Refusal::kTooManyGuesses);
  EXPECT_EQ(room.join(room.code() + "aaaaaaaaa", now).refusal, Refusal::kWrongCode);
  EXPECT_EQ(room.join(pass(), now).refusal, Refusal::kNone);
  EXPECT_EQ(room.join(room.code(), now + 11).refusal, Refusal::kNone);
}

TEST_F(Rules, AFullRoomGivesAwayOnlyPlacesOfPhonesThatLeftWithoutAVote) {
  ask(1);
  for (std::size_t i = 1; i < kMostPhones; ++i) room.vote(joined(), 1, false, 0);
  const std::string idle = joined();
  EXPECT_EQ(room.join(room.code(), now).refusal, Refusal::kFull);
  now += kPhoneGone + 1;
  EXPECT_EQ(show().phones, 0U);
  joined();
  EXPECT_FALSE(room.knows(idle));
  EXPECT_EQ(room.join(room.code(), now).refusal, Refusal::kFull);
  EXPECT_EQ(show().first.front(), kMostPhones - 1);
}

TEST_F(Rules, AHastyPhoneSlowsNobodyElse) {
  const std::string ann = joined(), bob = joined();
  for (int i = 0; i < kRequestsOfPhone.burst; ++i) ASSERT_EQ(room.greet(ann, now), Refusal::kNone);
  EXPECT_EQ(room.greet(ann, now), Refusal::kTooFast);
  EXPECT_EQ(room.greet(bob, now), Refusal::kNone);
  EXPECT_EQ(room.greet(ann, now + 1), Refusal::kNone);
}

TEST_F(Rules, AGremlinHasOneGoAndKeepsItIfAnotherWasFaster) {
  const std::string ann = joined(), bob = joined();
  play(GameKind::kGremlins, 1);
  EXPECT_EQ(room.act(ann, 1, "crash n1 lose=disk"), Refusal::kNotOffered);
  EXPECT_EQ(room.act(ann, 1, kTakeOver), Refusal::kNotOffered);
  EXPECT_EQ(room.act(ann, 1, "crash n1"), Refusal::kNone);
  EXPECT_EQ(room.act(ann, 1, "crash n2"), Refusal::kNotOffered);
  EXPECT_EQ(room.act(bob, 1, "crash n1"), Refusal::kNotOffered);
  EXPECT_EQ(room.act(bob, 1, "crash n2"), Refusal::kNone);
  EXPECT_EQ(show().acts, (std::vector<Act>{{1, "crash n1"}, {2, "crash n2"}}));
  slide.acts_done = 1;
  EXPECT_EQ(show().acts, (std::vector<Act>{{2, "crash n2"}}));
  play(GameKind::kGremlins, 2);
  EXPECT_TRUE(show().acts.empty());
  EXPECT_EQ(room.act(ann, 1, "crash n1"), Refusal::kTooLate);
  EXPECT_EQ(room.act(ann, 2, "crash n1"), Refusal::kNone);
}

TEST_F(Rules, OnlyTheFirstPhoneSteersUntilTheLecturerTakesItBack) {
  const std::string ann = joined(), bob = joined();
  play(GameKind::kSteering, 1);
  EXPECT_EQ(room.act(ann, 1, "crash n1"), Refusal::kNotOffered);
  EXPECT_EQ(room.act(ann, 1, kTakeOver), Refusal::kNone);
  EXPECT_EQ(room.act(bob, 1, kTakeOver), Refusal::kTooLate);
  EXPECT_EQ(room.act(bob, 1, "crash n1"), Refusal::kNotOffered);
  EXPECT_EQ(room.act(ann, 1, "crash n1"), Refusal::kNone);
  EXPECT_EQ(room.act(ann, 1, "crash n2"), Refusal::kNone);
  play(GameKind::kSteering, 2);
  EXPECT_EQ(room.act(ann, 2, "crash n1"), Refusal::kNotOffered);
}

TEST_F(Rules, ASilentLecturerIsAwayAndLaterTheRoomForgetsEverybody) {
  const std::string ann = joined(), code = room.code();
  play(GameKind::kGremlins, 1);
  room.pass(now + kLecturerAway + 1);
  EXPECT_TRUE(room.lecturer_away());
  EXPECT_EQ(room.act(ann, 1, "crash n1"), Refusal::kNotOffered);
  room.pass(now + kLecturerGone + 1);
  EXPECT_FALSE(room.knows(ann));
  EXPECT_NE(room.code(), code);
}

TEST_F(Rules, OnlyTheRunOutlivesTheLectureAndOnlyForItsTime) {
  const std::string ann = joined(), old_pass = pass();
  const Word home{.slide = slide, .souvenir = Souvenir{.id = 1, .run = "r=1", .minutes = 60}};
  const std::string address = room.hear(home, now).souvenir_address;
  EXPECT_EQ(room.hear(home, now).souvenir_address, address);
  const std::string name = address.substr(address.rfind('/') + 1);
  room.hear({.close = true}, now);
  EXPECT_EQ(room.greet(ann, now), Refusal::kUnknownPhone);
  EXPECT_EQ(room.join(old_pass, now).refusal, Refusal::kWrongCode);
  room.pass(now + 3599);
  EXPECT_NE(room.kept(name), nullptr);
  room.pass(now + 3600);
  EXPECT_EQ(room.kept(name), nullptr);
}

TEST(RoomRoutes, BehindAProxyOnlyThePublicOriginIsOurs) {
  Routes routes(setup(), {});
  const auto status = [&](const std::string& host, const std::string& origin) {
    const auto refusal =
        routes.refuse({.method = "POST", .path = "/join", .host = host, .origin = origin}, 0, 0);
    return refusal ? refusal->status : 200;
  };
  EXPECT_EQ(status("127.0.0.1:7080", "https://example.org"), 200U);
  EXPECT_EQ(status("Example.org", "https://example.org"), 200U);
  EXPECT_EQ(status("example.org", "https://example.org:8443"), 403U);
  EXPECT_EQ(status("example.com", "https://example.org"), 403U);
  EXPECT_EQ(status("", ""), 403U);
}

TEST(RoomWire, AWordWithAnyByteChangedIsReadOrRefused) {
  Slide slide{.lecture = "one",
              .question = Question{.id = 1, .answers = {"<a>", "\"b"}},
              .game = Game{.offers = {{}}}};
  slide.picture.places = {{1, 2, 3}};
  const std::string json = to_json(Word{.slide = slide});
  EXPECT_EQ(from_json<Word>(json)->slide, slide);
  std::size_t refused = 0;
  for (std::size_t i = 0; i < json.size(); ++i) {
    for (const char c : {'"', '[', '-', '2', '\xFF'}) {
      std::string changed = json;
      changed[i] = c;
      refused += from_json<Word>(changed) ? 0 : 1;
    }
  }
  EXPECT_GT(refused, 4 * json.size());
  EXPECT_EQ(from_json<Word>(R"({"raftarium_room":2,"close":false})").error().code, Code::kVersion);
}

}  // namespace
}  // namespace room
