#include "app/simulation/session/link.h"

#include "app/simulation/own_core/base64.h"
#include "app/simulation/session/state_json.h"
#include "raft/rng.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

constexpr std::string_view kPage = "https://example.org/raft/";

TEST(Base64, IsThatOfTheStandard) {
  // RFC 4648, section 10.
  const std::vector<std::pair<std::string, std::string>> kKnown = {{"", ""},
                                                                   {"f", "Zg=="},
                                                                   {"fo", "Zm8="},
                                                                   {"foo", "Zm9v"},
                                                                   {"foob", "Zm9vYg=="},
                                                                   {"fooba", "Zm9vYmE="},
                                                                   {"foobar", "Zm9vYmFy"},
                                                                   {"\xff\xef\xff", "/+//"}};
  for (const auto& [bytes, text] : kKnown) {
    EXPECT_EQ(own::base64(bytes), text);
    EXPECT_EQ(own::from_base64(text), bytes);
    EXPECT_EQ(own::from_base64(own::base64url(bytes)), bytes);
  }
  EXPECT_EQ(own::base64url("\xff\xef\xff"), "_-__");
  EXPECT_EQ(own::from_base64("Zg=g"), std::nullopt);
  EXPECT_EQ(own::from_base64("Z"), std::nullopt);
  EXPECT_EQ(own::from_base64("Zm 9"), std::nullopt);
}

TEST(Link, HoldsTheRunAndTheMoment) {
  Session session = finished_run();
  ASSERT_TRUE(session.seek(AtTick{{40'000}}).has_value());
  const Recording recording = session.recording();
  const std::string link = link_to(kPage, recording, session.position());
  EXPECT_TRUE(link.starts_with("https://example.org/raft/#r="));
  EXPECT_LT(link.size(), kLongestLink);
  EXPECT_TRUE(is_link(link));
  const auto read = read_link(link);
  ASSERT_TRUE(read.has_value()) << read.error().message;
  EXPECT_EQ(read->recording, recording);
  const auto opened = Session::replay(read->recording, read->target);
  ASSERT_TRUE(opened.has_value()) << opened.error().message;
  EXPECT_EQ(opened->position(), session.position());
  EXPECT_EQ(opened->cluster().digest(), session.cluster().digest());
}

TEST(Link, IsReadHoweverProgramsHandItOn) {
  Session session = finished_run();
  const std::string fragment = link_fragment(session.recording(), session.position());
  std::string escaped = fragment;
  escaped.replace(escaped.find("event:"), 6, "event%3A");
  for (const std::string& text :
       {fragment, "#" + fragment, "file:///C:/a%20b/raftarium.html?lang=zh#" + fragment,
        std::string(kPage) + "#" + escaped, std::string(kPage) + "#lang=zh&" + fragment}) {
    const auto read = read_link(text);
    ASSERT_TRUE(read.has_value()) << text.substr(0, 60) << ": " << read.error().message;
    EXPECT_EQ(read->recording, session.recording());
  }
  // A page that has a fragment already keeps none of it.
  EXPECT_EQ(link_to("https://example.org/#top", session.recording(), session.position()),
            "https://example.org/#" + fragment);
}

TEST(Link, CarriesASentence) {
  const Session session = finished_run();
  const std::string link = link_to(kPage, session.recording(), session.position(), "看 n3 & #2");
  EXPECT_EQ(read_link(link)->sentence, "看 n3 & #2");
  EXPECT_EQ(read_link(link + ").")->sentence, "看 n3 & #2");
  const std::string plain = link_to(kPage, session.recording(), session.position());
  EXPECT_EQ(read_link(plain)->sentence, "");
  EXPECT_EQ(read_link(plain + "&say=%%")->sentence, "");
  EXPECT_TRUE(check_sentence(std::string(kMostSentenceBytes, 'a')));
  EXPECT_FALSE(check_sentence(std::string(kMostSentenceBytes + 1, 'a')));
}

TEST(Link, CanLeadIntoStep) {
  const Session session = finished_run();
  const std::string link = link_to(kPage, session.recording(), session.position(), "Watch n3");
  EXPECT_FALSE(read_link(link)->into_step);
  const auto stepping = read_link(link + std::string(kLinkIntoStep) + ").");
  EXPECT_TRUE(stepping->into_step);
  EXPECT_EQ(stepping->sentence, "Watch n3");
}

TEST(Link, WhatIsNoLinkIsNone) {
  for (const std::string_view text :
       {"run.raftrec", "odd#r=1.raftrec", "a#b.scenario", "https://example.org/", "r"})
    EXPECT_FALSE(is_link(text)) << text;
}

TEST(Link, ThatWouldKeepAPageBusyIsRefused) {
  Session session = finished_run();
  EXPECT_TRUE(check_for_link(session.recording()).has_value());
  session.run_until({(kMostLinkTicks + 1) * 1000});
  const Recording recording = session.recording();
  const auto read = read_link(link_fragment(recording, session.position()));
  ASSERT_FALSE(read.has_value());
  EXPECT_NE(read.error().message.find("200001 ticks"), std::string::npos) << read.error().message;
}

// An event tells its time by itself: another one beside it is no reason to wait for ever.
TEST(Link, WithATimeBeforeItsEventLeadsToTheEvent) {
  Session session = finished_run();
  ASSERT_TRUE(session.seek(AtTick{{40'000}}).has_value());
  const sim::Position there = session.position();
  const std::string link =
      link_fragment(session.recording(), {{there.at.millis - 5'000}, there.events});
  const auto read = read_link(link);
  ASSERT_TRUE(read.has_value());
  const auto opened = Session::replay(read->recording, read->target);
  ASSERT_TRUE(opened.has_value()) << opened.error().message;
  EXPECT_EQ(opened->position().events, there.events);
}

// Mail programs cut, people copy half of it.
TEST(Link, ThatIsCutSaysSo) {
  Session session = finished_run();
  const std::string link = link_to(kPage, session.recording(), session.position());
  const std::size_t run = link.find("#r=") + 3;
  const std::size_t end = link.find("&at=");
  for (std::size_t keep = run; keep < end; ++keep) {
    const auto read = read_link(std::string_view(link).substr(0, keep));
    ASSERT_FALSE(read.has_value()) << keep;
    EXPECT_NE(read.error().message.find("cut or damaged"), std::string::npos)
        << read.error().message;
  }
}

TEST(Link, ThatIsDamagedNeverOpensAnotherRun) {
  Session session = finished_run();
  const std::string link = link_to(kPage, session.recording(), session.position());
  const std::size_t run = link.find("#r=") + 3;
  const std::size_t end = link.find("&at=");
  raft::Rng random(7);
  for (int i = 0; i < 500; ++i) {
    std::string other = link;
    char& at = other[run + random.below(end - run)];
    at = at == 'A' ? 'B' : 'A';
    const auto read = read_link(other);
    if (!read) continue;
    EXPECT_EQ(read->recording, session.recording()) << i;
  }
}

TEST(Link, ThatIsFarTooLongIsRefusedAtOnce) {
  const std::string link = std::string(kPage) + "#r=" + std::string(100u << 20, 'A');
  const auto read = read_link(link);
  ASSERT_FALSE(read.has_value());
  EXPECT_EQ(read.error().code, Code::kInvalidArgument);
  EXPECT_NE(read.error().message.find("100 MB"), std::string::npos) << read.error().message;
}

}  // namespace
}  // namespace session
