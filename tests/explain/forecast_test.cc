// What the inspector says a receiver will do is what it does: forecasts against deliveries.
#include "app/explaining/explain/forecast.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/readers/trace_file.h"
#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/simulation/session/session.h"

namespace explain {
namespace {

session::Session started(std::uint64_t seed) {
  sim::ClusterConfig config;
  config.seed = seed;
  auto session = session::Session::start(config);
  if (!session) std::abort();
  return *std::move(session);
}

struct Happened {
  Forecast::Answer answer = Forecast::Answer::kNone;
  bool received = false, appends = false, truncates = false;
  std::uint64_t commit = 0;
  std::vector<std::string> decisions;  // of the receiver, in words
};

sim::Deliver deliver_now(std::uint64_t message) {
  sim::MessageSelector selector;
  selector.id = message;
  return {selector};
}

// The answers that a node sends to another within a tick in which nothing else reaches it, in a
// run made again up to this moment. With a message, that is delivered first.
std::vector<raft::Message> answers(const session::Session& session, raft::NodeId of,
                                   raft::NodeId to, std::optional<std::uint64_t> message) {
  auto twin = session::Session::replay(session.recording());
  EXPECT_TRUE(twin);
  const std::uint64_t before = twin->facts().back().id;
  if (message) {
    EXPECT_TRUE(twin->act(deliver_now(*message)));
  }
  EXPECT_TRUE(twin->act(sim::Partition{{{of}}}));
  twin->tick(sim::ticks(1));
  std::vector<raft::Message> out;
  for (const sim::Fact& fact : twin->facts()) {
    if (fact.id <= before || fact.kind != sim::FactKind::kSend || !fact.content) continue;
    if (fact.node == of && fact.to.node == to && raft::is_reply(fact.content->type))
      out.push_back(*fact.content);
  }
  return out;
}

// Delivers the message and looks at what came of it. An answer that waits for the disk leaves with
// a write, which may be that of an earlier message: so what the node sends without the message is
// taken from what it sends with it.
Happened deliver(session::Session& session, std::uint64_t id, const raft::Message& message) {
  Happened out;
  if (!raft::is_reply(message.type)) {
    std::vector<raft::Message> with = answers(session, message.to, message.from, id);
    std::vector<raft::Message> without;
    if (!with.empty()) without = answers(session, message.to, message.from, {});
    for (const raft::Message& other : without) {
      const auto same = std::find(with.begin(), with.end(), other);
      EXPECT_NE(same, with.end()) << "m" << id << " changed an answer to another message";
      if (same != with.end()) with.erase(same);
    }
    EXPECT_LE(with.size(), 1u) << "m" << id << " is answered twice";
    if (!with.empty())
      out.answer = with.front().reject ? Forecast::Answer::kNo : Forecast::Answer::kYes;
  }
  const std::uint64_t before = session.facts().back().id;
  EXPECT_TRUE(session.act(deliver_now(id)));
  const std::uint64_t event = session.facts().back().event;
  for (const sim::Fact& fact : session.facts()) {
    if (fact.id <= before || fact.event != event || fact.node != message.to) continue;
    if (fact.kind == sim::FactKind::kReceive && fact.message == id) {
      out.received = true;
      continue;
    }
    const bool passes_on = (fact.kind == sim::FactKind::kSend && fact.to.client == 0) ||
                           fact.kind == sim::FactKind::kDuplicate;
    if (!out.received || passes_on) continue;
    out.decisions.push_back(words::narrate(fact).what.english());
    out.appends = out.appends || fact.kind == sim::FactKind::kAppend;
    out.truncates = out.truncates || fact.kind == sim::FactKind::kTruncate;
    if (fact.kind == sim::FactKind::kCommit) out.commit = fact.core.index.value;
  }
  session.tick(sim::ticks(1));
  return out;
}

struct Counts {
  std::size_t seen = 0, refused = 0, appended = 0, truncated = 0, committed = 0, silent = 0,
              replies = 0;
};

// A message that has not been looked at too often: rare kinds first. Those on a link that is cut
// are lost.
const sim::MessageView* choose(const sim::ClusterView& view,
                               std::map<std::string_view, std::size_t>& looked_at) {
  const sim::MessageView* chosen = nullptr;
  for (const sim::MessageView& message : view.messages) {
    const bool cut = std::any_of(view.links.begin(), view.links.end(), [&](const auto& link) {
      return link.cut && link.from == message.from && link.to == message.to;
    });
    if (message.message == nullptr || message.fate != sim::Fate::kArrives || cut) continue;
    if (chosen == nullptr || looked_at[message.type] < looked_at[chosen->type]) chosen = &message;
  }
  if (chosen != nullptr) ++looked_at[chosen->type];
  return chosen;
}

// A run in which something happens all the time; now and then a message is looked at, delivered,
// and what came of it compared with what was said.
void compare(std::uint64_t seed, std::uint64_t steps, std::optional<raft::Mistake> mistake,
             Counts& counts) {
  session::Session session = started(seed);
  ASSERT_TRUE(session.act(sim::SetNetwork{"adversarial"}));
  if (mistake) {
    ASSERT_TRUE(session.act(sim::SetMistake{*mistake, true, {}}));
  }
  std::map<std::string_view, std::size_t> looked_at;
  for (std::uint64_t step = 0; step < steps; ++step) {
    session.tick(sim::ticks(1));
    if (step % 3 == 1) {
      sim::Request put;
      put.key = "x";
      put.value = std::to_string(step);
      put.via = raft::NodeId{1 + step % 5};
      (void)session.act(put);
    }
    // The leader is parted from the rest now and then, and goes on appending.
    if (step % 20 == 12 && session.view().leader.value != 0) {
      ASSERT_TRUE(session.act(sim::Partition{{{session.view().leader}}}));
    }
    if (step % 20 == 19) {
      ASSERT_TRUE(session.act(sim::Heal{}));
    }
    const sim::ClusterView& view = session.view();
    const sim::MessageView* chosen = choose(view, looked_at);
    if (chosen == nullptr) continue;
    const std::string what = "seed " + std::to_string(seed) + ", m" + std::to_string(chosen->id) +
                             " " + std::string(chosen->type) + " at " +
                             sim::screen_text(view.position.at) +
                             (mistake ? ", " + std::string(raft::mistake_name(*mistake)) : "");
    const sim::Digest before = session.cluster().digest();
    const Forecast told = forecast(session.cluster(), *chosen);
    EXPECT_EQ(session.cluster().digest(), before) << what;
    EXPECT_TRUE(told.sure) << what;
    const raft::Message message = *chosen->message;
    const Happened happened = deliver(session, chosen->id, message);
    if (!happened.received) continue;  // its receiver has halted
    EXPECT_EQ(told.answer, happened.answer) << what;
    EXPECT_EQ(told.appends, happened.appends) << what;
    EXPECT_EQ(told.truncates, happened.truncates) << what;
    EXPECT_EQ(told.commit, happened.commit) << what;
    // Behind the decisions stand those that wait for the disk, and the answer.
    ASSERT_GE(told.steps.size(), happened.decisions.size()) << what;
    for (std::size_t i = 0; i < happened.decisions.size(); ++i)
      EXPECT_EQ(told.steps[i].what.english(), happened.decisions[i]) << what;
    ++counts.seen;
    counts.refused += told.answer == Forecast::Answer::kNo;
    counts.silent += told.answer == Forecast::Answer::kNone;
    counts.appended += told.appends;
    counts.truncated += told.truncates;
    counts.committed += told.commit > 0;
    counts.replies += raft::is_reply(message.type);
  }
}

TEST(Forecasts, ComeTrue) {
  Counts counts;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) compare(seed, 70, {}, counts);
  // The runs have something of everything.
  EXPECT_GT(counts.seen, 300u);
  EXPECT_GT(counts.refused, 10u);
  EXPECT_GT(counts.appended, 15u);
  EXPECT_GT(counts.truncated, 0u);
  EXPECT_GT(counts.committed, 5u);
  EXPECT_GT(counts.silent, 10u);
  EXPECT_GT(counts.replies, 100u);
}

TEST(Forecasts, ComeTrueWithEveryMistakeOfTheCore) {
  Counts counts;
  for (std::uint64_t i = 0; i < raft::kMistakes; ++i)
    compare(100 + i, 30, static_cast<raft::Mistake>(i), counts);
  EXPECT_GT(counts.seen, 500u);
}

// What the network makes of each message, if nobody interferes.
TEST(Forecasts, TellWhatIsLost) {
  std::size_t lost = 0, arrived = 0;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    session::Session session = started(seed);
    ASSERT_TRUE(session.act(sim::SetNetwork{"adversarial"}));
    session.tick(sim::ticks(30));
    ASSERT_TRUE(session.act(sim::Partition{{{{1}, {2}}}}));
    ASSERT_TRUE(session.act(sim::Crash{{3}}));
    std::map<std::uint64_t, Forecast> told;
    for (const sim::MessageView& message : session.view().messages)
      if (!message.unwritten) told[message.id] = forecast(session.cluster(), message);
    const std::uint64_t before = session.facts().back().id;
    session.tick(sim::ticks(20));
    for (const sim::Fact& fact : session.facts()) {
      if (fact.id <= before || told.count(fact.message) == 0) continue;
      if (fact.kind == sim::FactKind::kDrop) {
        ++lost;
        ASSERT_EQ(told[fact.message].steps.size(), 1u);
        EXPECT_EQ(told[fact.message].steps[0].what.english(), words::narrate(fact).what.english());
        EXPECT_EQ(told[fact.message].steps[0].reason.english(),
                  words::narrate(fact).reason.english());
      }
      if (fact.kind != sim::FactKind::kReceive) continue;
      ++arrived;
      for (const words::Narration& step : told[fact.message].steps)
        EXPECT_EQ(step.what.english().find("is lost"), std::string::npos) << step.what.english();
    }
  }
  EXPECT_GT(lost, 20u);
  EXPECT_GT(arrived, 20u);
}

TEST(Forecasts, AreNotSureOfANodeThatStands) {
  session::Session session = started(3);
  session.tick(sim::ticks(30));
  ASSERT_TRUE(session.act(sim::Pause{{2}}));
  std::size_t seen = 0;
  for (const sim::MessageView& message : session.view().messages) {
    if (message.to.node.value != 2) continue;
    const Forecast told = forecast(session.cluster(), message);
    EXPECT_FALSE(told.sure);
    ASSERT_EQ(told.steps.size(), 1u);
    EXPECT_EQ(told.steps[0].what.english(), "Waits");
    ++seen;
  }
  EXPECT_GT(seen, 0u);
}

// The trace of a run tells nothing of its cluster but what its lines say; that is enough for most
// of what followers are sent.
TEST(Forecasts, OfATraceComeTrueWhereTheyAreSure) {
  std::size_t sure = 0, granted = 0, refused = 0, appended = 0, committed = 0;
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    session::Session session = started(seed);
    ASSERT_TRUE(session.act(sim::SetNetwork{"adversarial"}));
    for (std::uint64_t tick = 0; tick < 120; ++tick) {
      session.tick(sim::ticks(1));
      sim::Request put;
      put.key = "x";
      put.value = std::to_string(tick);
      if (tick % 4 == 0) (void)session.act(put);
      if (tick % 40 == 30) (void)session.act(sim::Partition{{{session.view().leader}}});
      if (tick % 40 == 39) (void)session.act(sim::Heal{});
    }
    std::string text;
    for (const sim::Fact& fact : session.facts()) text += check::write_trace(fact) + "\n";
    auto trace = TraceRun::read(text, "own");
    ASSERT_TRUE(trace);
    for (std::size_t line = 0; line < session.facts().size(); ++line) {
      const sim::Fact& received = session.facts()[line];
      if (received.kind != sim::FactKind::kReceive || !received.content) continue;
      trace->seek(line);
      const sim::ClusterView& view = trace->view();
      const auto message =
          std::find_if(view.messages.begin(), view.messages.end(),
                       [&](const auto& flight) { return flight.id == received.message; });
      if (message == view.messages.end()) continue;  // a copy that the network made
      const Forecast& told = trace->forecast(*message);
      ASSERT_FALSE(told.steps.empty());
      if (!told.sure) continue;
      Forecast happened;
      for (std::size_t i = line + 1;
           i < session.facts().size() && session.facts()[i].event == received.event; ++i) {
        const sim::Fact& fact = session.facts()[i];
        if (fact.node != received.node) continue;
        happened.appends = happened.appends || fact.kind == sim::FactKind::kAppend;
        happened.truncates = happened.truncates || fact.kind == sim::FactKind::kTruncate;
        if (fact.kind == sim::FactKind::kCommit) happened.commit = fact.core.index.value;
        if (fact.kind == sim::FactKind::kVote)
          happened.answer = fact.core.granted ? Forecast::Answer::kYes : Forecast::Answer::kNo;
        if (fact.core.kind == raft::EventKind::kAppendRefused && fact.has_core)
          happened.answer = Forecast::Answer::kNo;
      }
      const std::string what = "seed " + std::to_string(seed) + ", line " + std::to_string(line) +
                               ": " + told.steps[0].what.english();
      EXPECT_EQ(told.appends, happened.appends) << what;
      EXPECT_EQ(told.truncates, happened.truncates) << what;
      EXPECT_EQ(told.commit, happened.commit) << what;
      // That a follower holds what it was sent is no decision, and has no line.
      if (happened.answer != Forecast::Answer::kNone) {
        EXPECT_EQ(told.answer, happened.answer) << what;
      }
      ++sure;
      granted += happened.answer == Forecast::Answer::kYes;
      refused += happened.answer == Forecast::Answer::kNo;
      appended += told.appends;
      committed += told.commit > 0;
    }
  }
  EXPECT_GT(sure, 500u);
  EXPECT_GT(granted, 5u);
  EXPECT_GT(refused, 5u);
  EXPECT_GT(appended, 50u);
  EXPECT_GT(committed, 50u);
}

// Somebody's Raft tells less. What is not told of a vote is not needed for an append, and what the
// message says is needed always.
TEST(Forecasts, OfATraceNeedWhatMakesADifference) {
  const std::string start = R"({"tick":1,"node":2,"kind":"role","term":3,"role":"follower"}
{"tick":1,"node":2,"kind":"append","term":3,"entries":[[1,1],[2,3]]}
)";
  const std::string end =
      R"({"tick":3,"node":2,"kind":"receive","term":3,"message":7,"type":"append","from":1})";
  const auto told = [&](const std::string& message) {
    auto trace = TraceRun::read(start + message + "\n" + end, "theirs");
    EXPECT_TRUE(trace) << trace.error().message;
    trace->seek(3);
    return trace->forecast(trace->view().messages.at(0));
  };
  const std::string send =
      R"({"tick":2,"node":1,"kind":"send","term":3,"message":7,"to":2,"type":)";
  EXPECT_FALSE(told(send + R"("append"})").sure);
  const Forecast fits =
      told(send + R"("append","index":2,"entry_term":3,"leader_commit":0,"entries":[[3,3]]})");
  EXPECT_TRUE(fits.sure && fits.appends && !fits.truncates);
  EXPECT_EQ(fits.answer, Forecast::Answer::kYes);
  const Forecast other =
      told(send + R"("append","index":2,"entry_term":2,"leader_commit":0,"entries":[[3,3]]})");
  EXPECT_TRUE(other.sure && !other.appends);
  EXPECT_EQ(other.answer, Forecast::Answer::kNo);
  // Whom it has voted for is not told, and decides.
  EXPECT_FALSE(told(send + R"("vote","index":2,"entry_term":3})").sure);
  // Its log is older: no vote that was given before could change that.
  const Forecast older = told(send + R"("vote","index":9,"entry_term":1})");
  EXPECT_TRUE(older.sure);
  EXPECT_EQ(older.answer, Forecast::Answer::kNo);
}

// The window asks in every frame.
TEST(Forecasts, AreKeptUntilTheNextEvent) {
  session::Session session = started(3);
  session.tick(sim::ticks(30));
  const sim::MessageView message = session.view().messages.at(0);
  Forecasts forecasts;
  const sim::Cluster::Moment moment = session.cluster().moment();
  const void* const steps = forecasts.of(session.cluster(), message).steps.data();
  EXPECT_EQ(forecasts.of(session.cluster(), message).steps.data(), steps);
  EXPECT_EQ(session.cluster().moment(), moment);
  EXPECT_NE(session.cluster().clone().moment(), moment);
  // Another world at the same position: there its receiver is down.
  ASSERT_TRUE(session.act(sim::Crash{message.to.node}));
  EXPECT_NE(session.cluster().moment(), moment);
  EXPECT_NE(forecasts.of(session.cluster(), message).steps.at(0).what.english().find("is lost"),
            std::string::npos);
}

}  // namespace
}  // namespace explain
