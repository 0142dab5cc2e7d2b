// The headline and the skipping of idle time, as a viewer meets them at the usual speed.
#include "app/presenting/headliner.h"

#include <gtest/gtest.h>

#include <functional>
#include <string>

#include "app/explaining/explain/timer_words.h"
#include "app/presenting/caption.h"
#include "app/presenting/idle_skip.h"
#include "app/presenting/play_pace.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/run_scenario.h"

namespace presenting {
namespace {

class Viewer {
 public:
  explicit Viewer(const std::string& scenario) : run(played(scenario)) { look(0); }

  void give(const std::string& line) {
    EXPECT_TRUE(run.act(*scenario::parse_command(line))) << line;
    look(0);
  }
  // Returns the seconds that have passed.
  double watch(
      double most, const std::function<bool()>& until = [] { return false; }) {
    constexpr double kFrame = 0.05;
    int frames = 0;
    for (; frames * kFrame < most && !until(); ++frames) {
      if (skip.pass(run, kFrame, 0.5)) {
        skipped += kFrame;
      } else {
        run.tick(pace.due(run, kFrame, 0.5));
        for_reading += kFrame * (1 - pace.ticks_per_second(0.5) / 0.5);
      }
      look(kFrame);
    }
    return frames * kFrame;
  }
  // Watches up to the end of the next skip.
  void watch_skip() {
    EXPECT_LT(watch(8, [this] { return skip.is_on(); }), 8) << first();
    awaited = explain::timer_words(run.view(), skip.timer(run)).english();
    EXPECT_NEAR(watch(9, [this] { return !skip.is_on(); }), 2, 0.11) << first();
  }
  // True if a message of this type is sent in exactly half a tick.
  bool sends_in_half_a_tick(std::string_view type) {
    const sim::Instant then = run.position().at + sim::Duration{500};
    run.tick({501});
    for (const sim::MessageView& one : run.view().messages) {
      if (one.type == type && one.sent == then) return true;
    }
    return false;
  }
  std::string first() const { return headliner.first_line(); }
  std::vector<std::string> second() const { return headliner.sentences(); }

  session::Session run;
  IdleSkip skip;
  PlayPace pace;
  Headliner headliner;
  explain::Failure failure;
  double skipped = 0, for_reading = 0;  // seconds
  std::string awaited;

 private:
  static session::Session played(const std::string& scenario) {
    session::RunOutcome outcome = session::run_scenario_text(scenario, "test", {});
    EXPECT_EQ(outcome.message, "");
    return std::move(outcome.session.value());
  }
  void look(double seconds) {
    headliner.follow({.run = {run.view(), run.facts(), run.milestones(), &run},
                      .ticks_per_second = 0.5,
                      .seconds = seconds,
                      .failure = failure});
  }
};

const std::string kLedByN2 = "until leader n2 and converged\n";
const std::string kWritten = kLedByN2 + "put x 1\nuntil converged\n";

TEST(Headliner, AWriteAfterTheLeadersCrashSaysWhyItWaitsAndTheWaitIsSkipped) {
  Viewer v(kWritten + "crash n2\nuntil leader any and converged\n");
  EXPECT_EQ(v.first(), "n3 commits entry 3");
  EXPECT_NEAR(v.watch(9, [&] { return v.first() == "n3 leads, and n2 is down"; }), 3, 0.2);
  v.give("put x 2");
  EXPECT_EQ(v.first(), "The write x=2 waits: c1 asked n2, which is down");
  EXPECT_EQ(v.second().at(0), "The client does not know that n3 leads now.");
  v.watch_skip();
  EXPECT_EQ(v.awaited, "c1 tries n3");
  EXPECT_TRUE(v.sends_in_half_a_tick("request"));
  v.skipped = 0;
  EXPECT_LT(v.watch(9, [&] { return v.first() == "A client hears that x was set to 2"; }), 9);
  EXPECT_EQ(v.skipped, 0);
}

TEST(Headliner, AfterAHealItSaysWhyANodeStaysBehind) {
  Viewer v(kLedByN2 + "partition {n5}\nput x 1\nuntil term n5 = 2\ntick 1\n");
  v.give("heal");
  EXPECT_EQ(v.first(), "The network heals");
  EXPECT_EQ(v.second().at(0), "n5 stays behind: it has a newer term than the leader n2.");
  EXPECT_EQ(v.second().at(1), "n5 is in term 2, and accepts nothing from a leader of term 1.");
  v.watch_skip();
  EXPECT_EQ(v.awaited, "n5 times out");
  v.for_reading = 0;
  const double seconds = v.watch(60, [&] { return v.first().ends_with("all five stores agree"); });
  EXPECT_LT(seconds - v.for_reading, 20);
  EXPECT_LT(v.for_reading, 30);
}

TEST(Headliner, ANoteIsNotRepeatedBelowItself) {
  const Viewer v(kLedByN2 + "partition {n5}\ntick 1\nheal\nbookmark \"the network heals\"\n");
  EXPECT_EQ(v.first(), "The network heals");
  for (const std::string& sentence : v.second()) EXPECT_NE(sentence, "The network heals.");
}

TEST(Headliner, AMessageThatWaitsForTheUserIsHeld) {
  Viewer v(kLedByN2 + "until in-flight heartbeat n2->n1 = 1\n");
  v.give("delay heartbeat n2->n1 1000000");
  EXPECT_EQ(v.first(), "One message is held until it is delivered by hand");
}

TEST(Headliner, BeforeItsSyncALeaderIsStoringItsOwnCopy) {
  Viewer v(kLedByN2 + "set sync-latency 5\nput x 1 via n2\nuntil last n2 = 2\ntick 0.1\n");
  EXPECT_EQ(explain::headline_about(v.run.view(), explain::HeadlineTopic::kRequest).first.english(),
            "the write x=1 waits: n2 is storing its own copy");
}

TEST(Headliner, AHeadlineGivesWayToNewsAtOnce) {
  Viewer v(kLedByN2 + "crash n1\ncut n2->n3\ntick 6\ntimer n3 1\n");
  const std::string before = v.first();
  ASSERT_EQ(before, "The election timer of n3 is set by hand");
  v.watch(9, [&] { return v.run.view().term.value == 2; });
  ASSERT_EQ(explain::situation_of(v.run.view()).topic, explain::HeadlineTopic::kElection);
  EXPECT_EQ(v.first(), "n3 asks for votes in term 2");
}

TEST(Headliner, AnActionsConsequenceComesFirst) {
  Viewer v(kWritten + "crash n1\ncrash n3\ncrash n4\ntick 2\n");
  const std::string usual = "Nothing can commit: 3 of 5 are down";
  EXPECT_EQ(v.first(), "n1, n3 and n4 crash");
  EXPECT_EQ(v.second().at(0), usual + ".");
  v.give("put y 5");
  EXPECT_EQ(v.first(), "The write y=5 is on its way to n2");
  v.watch(7);
  EXPECT_EQ(v.first(), "The write y=5 waits: n2 knows of 2 copies and needs 3");
  EXPECT_EQ(v.second().at(0), usual + ".");
  v.give("get x read=local via n2");
  EXPECT_LT(v.watch(4, [&] { return v.first() == "A client hears that x is 1"; }), 4);
  v.give("transfer n2");
  EXPECT_EQ(v.first(), "n2 leads already: nothing is handed over");
}

TEST(Headliner, AWaitingRequestComesBeforeAnOldLeader) {
  Viewer v(kWritten + "partition {n2}\nput x 2\ncampaign n3\ntick 12\n");
  EXPECT_EQ(v.first(), "The write x=2 waits: n2 knows of 1 copy and needs 3");
  EXPECT_EQ(v.second().at(0), "n2 still leads term 1, without a majority.");
  v.watch(9, [&] { return v.run.view().requests.back().attempts > 1; });
  EXPECT_EQ(v.first(), "A client sends its request again, to n3");
}

TEST(Headliner, AfterAHealItTellsThatAWriteIsOverwritten) {
  Viewer v(kWritten + "partition {n2 n5}\nput x 2 via n2\ncampaign n3\ntick 8\n");
  v.give("heal");
  EXPECT_LT(v.watch(15, [&] { return v.first().ends_with("removes its entries from 3 on"); }), 15);
}

TEST(Headliner, APauseKeepsTheHeadlineThatIsBeingRead) {
  Viewer v(kWritten);
  v.give("crash n1");
  v.watch(2);
  v.headliner.follow(
      {.run = {v.run.view(), v.run.facts(), v.run.milestones(), &v.run}, .seconds = 60});
  EXPECT_EQ(v.first(), "n1 crashes");
}

TEST(Headliner, InALessonItGivesNoLyingDiskAway) {
  Viewer v("nodes 2\ncampaign n1\nuntil converged\ndisk n2 lie\nput x 1\nuntil last n2 = 2\n");
  Headliner in_lesson;
  in_lesson.follow({.run = {v.run.view(), v.run.facts(), v.run.milestones(), &v.run, {}, true}});
  EXPECT_EQ(in_lesson.first_line(), "n2 appends entry 2");
  EXPECT_EQ(in_lesson.sentences(), std::vector<std::string>{});
}

TEST(Headliner, AnActionsConsequenceStaysFiveSeconds) {
  Viewer v(kWritten);
  v.give("transfer n2");
  const std::string refusal = v.first();
  EXPECT_NEAR(v.watch(9, [&] { return v.first() != refusal; }), 5, 0.3);
}

TEST(Headliner, SaysWhyAHealthyFollowerRefusesAnAppend) {
  Viewer v("set apply-latency 0.5\ntick 16.474\n");
  v.give("put x 1");
  ASSERT_LT(v.watch(9, [&] { return v.first().ends_with("n2's append"); }), 9);
  const std::string why = "refused an append that overtook entry 2.";
  EXPECT_TRUE(v.second().at(0).ends_with(why)) << v.second().at(0);
  // The explanation ends when the entry has arrived.
  const auto all_have_it = [&] {
    return std::ranges::all_of(v.run.view().nodes, [](const auto& n) { return n.last.value == 2; });
  };
  ASSERT_LT(v.watch(30, all_have_it), 30);
  EXPECT_FALSE(v.first().contains("overtook") || v.second().at(0).contains("overtook"));
}

TEST(Headliner, ASkippedRepeatIsToldForThreeSeconds) {
  Viewer v(kWritten + "set apply-latency 8\nput y 5\ntick 5\ncrash n2\n");
  const auto tells_it = [&] {
    const std::string why = "skipped entry 5, which repeats entry 3";
    return v.first().ends_with(why) || (!v.second().empty() && v.second()[0].contains(why));
  };
  ASSERT_LT(v.watch(90, tells_it), 90);
  EXPECT_GE(v.watch(9, [&] { return !tells_it(); }), 3);
}

TEST(Headliner, SaysSoIfACompactionOrARetryChangesNothing) {
  Viewer early("until leader n2\ncompact n2\n");
  EXPECT_EQ(early.run.view().node({2})->last.value, 1U);
  EXPECT_EQ(early.first(), "There was nothing to compact");
  Viewer v(kWritten + "set apply-latency 8\nput y 5\ntick 5\ncrash n2\n");
  EXPECT_LT(v.watch(40,
                    [&] {
                      return v.first() == "The write y=5 is committed, but c1 does not know that" ||
                             v.second() ==
                                 std::vector<std::string>{
                                     "It is the client's retry of entry 3, so the store skips it."};
                    }),
            40);
}

TEST(Headliner, AFailureLeadsForFiveSeconds) {
  Viewer v(kWritten);
  auto line = *scenario::parse_line("expect leader n2 and value n3 x = 2").statement;
  line.place.line = 12;
  v.failure = explain::failure_of(line, v.run.view(), {});
  v.watch(4.8);
  EXPECT_EQ(v.first(), "Line 12 fails: x on n3 is 1");
  v.watch(0.5);
  EXPECT_EQ(v.first(), "n2 leads, and all five stores agree");
}

TEST(IdleSkip, TakesTwoSecondsWhateverTheTimersAreAndLeavesTheElectionAlone) {
  for (const std::string ticks : {"10", "1000"}) {
    Viewer v("set election-tick " + ticks + "\ncampaign n1\nuntil converged\ncrash n1\n");
    v.watch_skip();
    EXPECT_TRUE(v.sends_in_half_a_tick("vote")) << ticks;
    v.skipped = 0;
    EXPECT_LT(v.watch(9, [&] { return v.run.view().leader != raft::kNoNode; }), 9);
    EXPECT_EQ(v.skipped, 0);
  }
}

TEST(IdleSkip, WaitsForAHeartbeatADiskAndTheStateMachine) {
  const std::string slow =
      "set election-tick 900\nset heartbeat-tick 90\ncampaign n1\nuntil converged\n";
  Viewer v(slow + "crash n3\nput x 1\ntick 5\nrestart n3\n");
  v.watch_skip();
  EXPECT_EQ(v.awaited, "n1's heartbeat");
  EXPECT_TRUE(v.sends_in_half_a_tick("heartbeat"));
  Viewer disk(kWritten + "set n3 sync-latency 9\nput x 2\n");
  disk.watch_skip();
  EXPECT_EQ(disk.awaited, "n3's disk is done");
  Viewer store(kWritten + "set apply-latency 9\nput x 2\n");
  store.watch_skip();
  EXPECT_EQ(store.awaited, "n2 applies");
}

TEST(IdleSkip, RetriesAndElectionsThatFailAgainBelongToTheSkip) {
  Viewer v(
      "nodes 7\nset election-tick 200\nset n5 election-tick 10\ncampaign n1\nuntil converged\n"
      "partition {n4 n5}\ntick 30\ncrash n1\nget x\ntick 23\n");
  v.watch_skip();
  EXPECT_TRUE(v.sends_in_half_a_tick("vote"));
  EXPECT_GT(v.run.view().requests.back().attempts, 10U);
  EXPECT_GT(v.run.view().node({5})->term.value, 10U);
}

TEST(IdleSkip, NeverSkipsWhereNoTimerHelps) {
  for (const char* rest :
       {"put x 2\nget x\ncompact n2\n", "crash n1\n", "partition {n5}\ntick 25\n",
        "crash n1\ncrash n2\ncrash n3\nput x 2\ntick 45\n",
        "set snapshot-chunk 8\ncrash n1\nput y 1\ntick 3\ncompact n2\ntick 3\nrestart n1\n"}) {
    Viewer v(kWritten + rest);
    v.watch(40);
    EXPECT_EQ(v.skipped, 0) << rest;
  }
}

TEST(IdleSkip, EndsBeforeARecordedCommand) {
  Viewer v(kLedByN2 + "crash n2\nbookmark \"here\"\ntick 6\nrestart n2\n");
  const sim::Instant restart = v.run.position().at;
  ASSERT_TRUE(v.run.seek(session::AtBookmark{"here"}));
  v.watch_skip();
  EXPECT_EQ(v.run.position().at + IdleSkip::kLead, restart);
}

}  // namespace
}  // namespace presenting
