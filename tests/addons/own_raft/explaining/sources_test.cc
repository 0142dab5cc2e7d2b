// Stops and accounts for an own core, its recording and traces.
#include <algorithm>
#include <fstream>
#include <map>
#include <sstream>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/readers/trace_file.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/step/account.h"
#include "app/explaining/step/stops.h"
#include "app/simulation/session/world.h"
#include "app/simulation/teller/labels.h"
#include "app/support/files/scratch_folder.h"
#include "tests/source_tree.h"
#include "tests/step/runs.h"

namespace step {
namespace {

constexpr const char* kLagging =
    "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\ncut n1 n3\nput x 1\n"
    "tick 3\nheal\ntick 30\n";
constexpr const char* kLongerLog =
    "boot n1 log=1,1,1 term=2\nboot n2 log=1,2 term=2 commit=2\nboot n3 log=1,2 term=2 commit=2\n"
    "network perfect\ncampaign n1\ntick 5\n";

using Edits = std::vector<std::pair<std::string, std::string>>;

// Runs a scenario with a changed copy of raft.py.
session::Session live_run(const std::string& scenario, const Edits& edits = {}) {
  std::stringstream whole;
  whole << std::ifstream(in_source_tree("assets/cores/raft.py")).rdbuf();
  std::string code = whole.str();
  for (const auto& [old, changed] : edits) code.replace(code.find(old), old.size(), changed);
  const Result<files::ScratchFolder> folder = files::ScratchFolder::make("raftarium-step-");
  const std::string path = folder->path() + "/core.py";
  std::ofstream(path) << code;
  session::RunOptions options;
  options.core = "python3 '" + path + "'";
  return session::run_scenario_text(scenario, "test", options).session.value();
}

// Returns the recording of such a run, which has no program.
session::Session own_run(const std::string& scenario, const Edits& edits = {}) {
  return *session::Session::replay(live_run(scenario, edits).recording());
}

session::Session never_goes_back() {
  return own_run(kLagging, {{"progress.next = max(progress.match, m[\"index\"]) + 1", "return"},
                            {"reject=True, index=self.commit",
                             "reject=True, index=self.commit, "
                             "XLen=self.last, hint={'a': [1]}"}});
}

session::Session compares_lengths() {
  return own_run(kLongerLog,
                 {{"(m[\"log_term\"], m[\"index\"]) >= (self.term_at(self.last), self.last)",
                   "m[\"index\"] >= self.last"}});
}

explain::TraceRun trace_of(const session::Session& session) {
  struct Writer final : sim::FactSink {
    void on_fact(const sim::Fact& fact) override { text += check::write_trace(fact) + "\n"; }
    std::string text;
  } writer;
  sim::Cluster copy = session.checkpoint(0)->clone();
  for (const sim::Fact& fact : session::start_facts(copy)) writer.on_fact(fact);
  copy.set_fact_sink(&writer);
  while (copy.position().events < session.tip().events && play_next(session, copy)) {
  }
  return *explain::TraceRun::read(writer.text, "run.jsonl");
}

// Each line is "NODE TERM KIND" and further members. It gets a tick of its own.
explain::TraceRun trace_of(const std::vector<std::string>& lines) {
  std::string text = "# a comment\n";
  std::size_t tick = 0;
  for (const std::string& line : lines) {
    std::istringstream in(line);
    std::string node, term, kind, rest;
    in >> node >> term >> kind;
    std::getline(in, rest);
    text += "{\"tick\":" + std::to_string(++tick) + ",\"node\":" + node + ",\"term\":" + term +
            ",\"kind\":\"" + kind + "\"" + (rest.empty() ? "" : ",") + rest + "}\n";
  }
  Result<explain::TraceRun> trace = explain::TraceRun::read(text, "folder/lab.jsonl");
  EXPECT_TRUE(trace) << trace.error().message;
  return *std::move(trace);
}

HitFinder all_hits(const session::Session& session) {
  HitFinder finder;
  finder.follow(session, {}, [] { return true; });
  return finder;
}

HitFinder all_hits(const explain::TraceRun& trace) {
  HitFinder finder;
  finder.follow(trace, [] { return true; });
  EXPECT_TRUE(finder.done());
  return finder;
}

std::size_t place_named(std::string_view name) {
  std::size_t place = 0;
  while (stop_kinds()[place].name != name) ++place;
  return place;
}

// Returns "4 9", "never" or "not reported".
std::string events_of(const HitFinder& finder, std::string_view name) {
  if (!finder.is_reported(place_named(name))) return "not reported";
  std::string text;
  for (const Hit& hit : finder.hits()) {
    if (hit.stop == place_named(name))
      text += (text.empty() ? "" : " ") + std::to_string(hit.at.events);
  }
  return text.empty() ? "never" : text;
}

std::string values_text(const std::vector<Field>& fields) {
  std::string text;
  for (const Field& field : fields)
    text += (text.empty() ? "" : " ") + field.name + "=" + field.value.shown().english();
  return text;
}

Account account_at(session::Session& session, std::uint64_t event) {
  EXPECT_TRUE(session.seek(session::AtEvent{event}));
  return *Accountant().latest(session);
}

Account account_at(explain::TraceRun& trace, std::uint64_t event) {
  trace.seek(event);
  return *latest_line(trace);
}

// Follows the links from the first refused append to its refusal, and back.
template <class Run>
Account expect_refusal_of_entry_2(Run& run) {
  const HitFinder finder = all_hits(run);
  EXPECT_EQ(finder.count(place_named("append-refused"), {3}), 28U);
  const std::uint64_t first = std::stoull(events_of(finder, "append-refused"));
  const Account refusing = account_at(run, first);
  const std::string written =
      "msg_type=4 from=3 to=1 term=1 reject=true index=1 XLen=1 hint={a: [1]}";
  const Outgoing& refusal = refusing.nodes.at(0).outgoing.at(0);
  EXPECT_EQ(values_text(refusal.fields), written);
  const Account told = account_at(run, refusal.end.value().at.events);
  EXPECT_EQ(told.what.english(), "n1 receives a refusal from n3");
  EXPECT_EQ(values_text(told.input.written), written);
  EXPECT_EQ(told.input.answers.value().text.english(),
            "m" + std::to_string(refusing.input.message) + ", the append after entry 2");
  EXPECT_EQ(told.input.answers.value().at, refusing.input.sent.value().at);
  EXPECT_EQ(values_text(told.nodes.at(0).state), "role=leader term=1 vote=n1 commit=2");
  EXPECT_EQ(std::stoull(events_of(finder, "difference")), told.at.events);
  EXPECT_FALSE(told.reference) << "nothing says 'Not known' at a leader";
  return told;
}

TEST(Accounts, ATraceWithoutLogsGetsNoRules) {
  auto trace = explain::TraceRun::open(in_source_tree("assets/own-raft.jsonl"));
  ASSERT_TRUE(trace);
  std::size_t asked = 0;
  for (std::size_t line = 1; line <= trace->lines(); ++line) {
    trace->seek(line);
    const Result<Account> account = latest_line(*trace);
    ASSERT_TRUE(account) << line;
    EXPECT_EQ(trace->position(), line);
    for (const NodeAccount& node : account->nodes)
      EXPECT_TRUE(node.rules.empty() && node.readies.empty());
    if (!account->reference) continue;
    ++asked;
    EXPECT_TRUE(account->reference->rules.empty() && !account->reference->unknown.empty());
  }
  EXPECT_GT(asked, 0U);
}

TEST(Sources, AnOwnCoresRefusalIsAboutTheAppendThatCausedIt) {
  session::Session session = never_goes_back();
  const Account told = expect_refusal_of_entry_2(session);
  EXPECT_EQ(values_text(told.input.fields), "term=1 success=false prevLogIndex=2");
  const PeerState& peer = told.nodes.at(0).progress.at(1);
  EXPECT_EQ(std::tuple(peer.node.value, peer.match.value().value, peer.next.value().value),
            std::tuple(3U, 1U, 3U));
  const Account refusing = account_at(session, told.input.sent.value().at.events);
  EXPECT_EQ(refusing.what.english(), "n3 refuses n1's entries");
  EXPECT_EQ(refusing.why.english(), "the append starts after entry 2, but this log ends at 1");
  EXPECT_EQ(refusing.nodes.at(0).printed,
            std::vector<std::string>{"n3 asks for what is behind 1: it has no entry 2 of term 1"});
  std::vector<std::string> labels;
  for (const sim::MessageView& message : session.view().messages) {
    if (message.refusal) labels.push_back(words::message_words(message));
  }
  EXPECT_EQ(labels, std::vector<std::string>{"refused: entry 2 does not fit"});

  explain::TraceRun trace = trace_of(session);
  expect_refusal_of_entry_2(trace);
  EXPECT_EQ(all_hits(own_run(kLagging)).count(place_named("append-refused"), {}), 1U);
}

TEST(Sources, ATraceHasTheHitsOfItsRun) {
  const std::string troubles =
      "nodes 3\nseed 3\nuntil leader any\nput x 1\ntick 3\npartition {n1} {n2} {n3}\nput y 2\n"
      "tick 45\nheal\ntick 40\ncrash n2\nput z 3\ntick 30\nrestart n2\ntick 20\n";
  std::vector<session::Session> runs;
  runs.push_back(own_run(troubles));
  runs.push_back(compares_lengths());
  for (const char* name : {"old-leader", "two-votes", "snapshot"}) runs.push_back(example(name));
  runs.back().tick(sim::ticks(2));
  std::map<std::size_t, std::size_t> seen;
  for (const session::Session& session : runs) {
    const HitFinder of_run = all_hits(session), of_trace = all_hits(trace_of(session));
    for (std::size_t stop = 0; stop < kViolationStop; ++stop) {
      const std::string_view name = stop_kinds()[stop].name;
      EXPECT_EQ(of_trace.is_reported(stop), name != "commit-held" && name != "compaction") << name;
      if (!of_trace.is_reported(stop)) continue;
      seen[stop] += of_run.count(stop, {});
      for (std::uint64_t node = 1; node <= 5; ++node)
        EXPECT_EQ(of_trace.count(stop, {node}), of_run.count(stop, {node}))
            << name << " at n" << node << " in run " << &session - runs.data();
    }
  }
  for (const auto& [stop, hits] : seen) EXPECT_GT(hits, 0U) << stop_kinds()[stop].name;
}

TEST(Sources, AnOwnCoreHoldsBackAnOldEntry) {
  const session::Session session = own_run(
      "boot n1 log=1 term=1\nboot n2 log=\nboot n3 log=\nnetwork perfect\ncampaign n1\ntick 5\n",
      {{"self.append(\"\")", "self.send_appends()"}});
  EXPECT_EQ(all_hits(session).count(place_named("commit-held"), {1}), 1U);
}

TEST(Sources, PlayingHaltsAtEachViolationAndDifference) {
  session::Session session = compares_lengths();
  const HitFinder finder = all_hits(session);
  ASSERT_GT(finder.count(kViolationStop, {}), 0U);
  ASSERT_GT(finder.count(kDifferenceStop, {}), 0U);
  EXPECT_TRUE(std::is_sorted(finder.hits().begin(), finder.hits().end(),
                             [](const Hit& a, const Hit& b) { return a.at.events < b.at.events; }));
  Stops stops;
  stops.kinds[kViolationStop] = stops.kinds[kDifferenceStop] = true;
  const sim::Instant end = session.tip().at;
  ASSERT_TRUE(session.seek(session::AtEvent{0}));
  HitFinder kept;
  while (const auto hit = finder.next(stops, session.position().events)) {
    ASSERT_TRUE(run_to_stop(session, stops, end, &kept));
    ASSERT_EQ(session.position(), hit->at);
  }
  EXPECT_FALSE(run_to_stop(session, stops, end, &kept));
}

TEST(Sources, PlayingGoesBackToADifferenceThatNewEventsProve) {
  const std::string scenario = kLagging;
  session::Session session =
      live_run(scenario.substr(0, scenario.rfind("tick")),
               {{"progress.next = max(progress.match, m[\"index\"]) + 1", "return"}});
  Stops stops;
  stops.kinds[kDifferenceStop] = true;
  HitFinder finder;
  const auto text = run_to_stop(session, stops, session.position().at + sim::ticks(30), &finder);
  EXPECT_EQ(text.value().english(), "a core differs from Raft's rules, as event " +
                                        std::to_string(session.tip().events) + " shows");
  EXPECT_EQ(session.position(), finder.differences().at(0).at);
  ASSERT_TRUE(run_to_stop(session, stops, session.position().at + sim::ticks(30), &finder));
  EXPECT_EQ(session.position(), finder.differences().at(1).at);
}

TEST(Sources, AWrongAnswerIsAViolationOnceTheSessionKnowsIt) {
  session::Session session =
      *session::run_scenario(in_source_tree("tests/scenarios/lost_disk.scenario"), {}).session;
  ASSERT_EQ(session.check_linearizability().verdict, check::Verdict::kNotLinearizable);
  const std::uint64_t event = session.violations().back().event;
  ASSERT_TRUE(session.seek(session::AtEvent{0}));
  const HitFinder finder = all_hits(session);
  EXPECT_TRUE(events_of(finder, "violation").ends_with(" " + std::to_string(event)));
  EXPECT_EQ(events_of(finder, "difference"), "not reported");
  Stops stops;
  stops.kinds[kViolationStop] = true;
  ASSERT_TRUE(session.seek(session::AtEvent{finder.previous(stops, event).value().at.events}));
  ASSERT_TRUE(run_to_stop(session, stops, session.tip().at + sim::ticks(1)));
  EXPECT_EQ(session.position().events, event);
}

TEST(Sources, EachMessageLeadsToItsArrivalAndBack) {
  const std::string scenario =
      "nodes 3\nseed 5\nnetwork lossy\nuntil leader any\nclients 2\ntick 6\ncrash n2\ntick 4\n"
      "restart n2\ntick 8\n";
  std::vector<session::Session> runs;
  runs.push_back(run_of(scenario));
  runs.push_back(own_run(scenario));
  for (session::Session& session : runs) {
    ASSERT_TRUE(session.seek(session::AtEvent{0}));
    Accountant accountant;
    std::map<std::pair<std::uint64_t, std::uint64_t>, Outgoing> made;  // by event and message
    std::size_t waited = 0;
    while (session.position().events < session.tip().events && session.step_event()) {
      const Account account = *accountant.latest(session);
      for (const NodeAccount& node : account.nodes) {
        for (const Outgoing& out : node.outgoing) made[{account.at.events, out.message}] = out;
      }
      const Input& input = account.input;
      if (input.kind != Input::Kind::kMessage) continue;
      if (session.facts().back().event != account.at.events) continue;
      const Link& sent = input.sent.value();
      const auto out = made.find({sent.at.events, input.message});
      const bool is_copy =
          std::any_of(session.facts().begin(), session.facts().end(), [&](const sim::Fact& fact) {
            return fact.kind == sim::FactKind::kDuplicate && fact.message == input.message;
          });
      if (is_copy) continue;
      ASSERT_NE(out, made.end()) << input.title.english() << ", " << sent.text.english();
      ASSERT_TRUE(out->second.end) << input.title.english() << " in event " << account.at.events
                                   << ", " << sent.text.english();
      EXPECT_EQ(out->second.end.value().at, account.at);
      if (input.from.node == raft::kNoNode || input.to.node == raft::kNoNode) continue;
      EXPECT_EQ(values_text(out->second.fields),
                values_text(input.written.empty() ? input.fields : input.written));
      EXPECT_EQ(input.answers.has_value(), input.type.ends_with("-reply")) << input.title.english();
      waited += sent.text.english().find("it left") != std::string::npos ? 1 : 0;
    }
    EXPECT_GT(waited, 5U);
  }
}

TEST(Sources, ALabsTraceSaysWhatItDoesNotReport) {
  explain::TraceRun trace = trace_of({
      R"(1 1 send "type":"vote","to":2)",
      R"(1 1 send "type":"append","to":2,"index":4,"entry_term":1)",
      R"(2 1 receive "type":"append","from":1)",
      R"(2 1 send "type":"append-reply","to":1,"reject":true,"index":9,"XTerm":-1)",
      R"(1 1 receive "type":"append-reply","from":2)",
      R"(2 1 send "type":"heartbeat-reply","to":1)",
      R"(1 1 receive "type":"heartbeat-reply","from":2)",
      R"(2 2 term)",
  });
  const HitFinder finder = all_hits(trace);
  std::string all;
  for (const StopKind& kind : stop_kinds().first(kViolationStop))
    all += events_of(finder, kind.name) + "; ";
  EXPECT_EQ(all,
            "3; not reported; 1; 2; not reported; not reported; not reported; not reported; 4; 8; "
            "not reported; not reported; "
            "not reported; not reported; not reported; ");
  const Account told = account_at(trace, 5);
  EXPECT_EQ(values_text(told.input.written),
            "term=1 type=append-reply to=1 reject=true index=9 XTerm=-1");
  EXPECT_TRUE(told.input.answers.value().text.english().ends_with("the append after entry 4"));
  EXPECT_EQ(told.input.sent.value().at.events, 4U);
  EXPECT_EQ(values_text(told.nodes.at(0).state), "term=1");
  EXPECT_EQ(account_at(trace, 8).input.title.english(), "line 9 of the file lab.jsonl");
}

TEST(Sources, AStepBackInALongTraceShowsWhatPlayingShowed) {
  explain::TraceRun trace = trace_of(run_of("campaign n1\nclients 2\ntick 120"));
  ASSERT_GT(trace.lines(), 2000U);
  const auto shown = [&trace] {
    std::string text;
    for (const sim::NodeView& node : trace.view().nodes)
      text += std::to_string(node.last.value) + "," + std::to_string(node.commit.value) + " ";
    for (const sim::MessageView& message : trace.view().messages)
      text += " m" + std::to_string(message.id);
    return text;
  };
  std::vector<std::string> played;
  for (std::size_t line = 0; line <= trace.lines(); ++line) {
    trace.seek(line);
    played.push_back(shown());
  }
  for (std::size_t line = played.size(); line-- > 0;) {
    trace.seek(line);
    ASSERT_EQ(shown(), played[line]) << line;
  }
}

TEST(Sources, EachElectionOfATraceIsOneHit) {
  const explain::TraceRun trace = trace_of({
      R"(1 0 role "role":"candidate")",
      R"(1 1 send "type":"vote","to":2)",
      R"(1 1 send "type":"vote","to":3)",
      R"(1 2 send "type":"vote","to":2)",
      R"(1 2 send "type":"vote","to":3,"message_term":1)",
      R"(1 2 role "role":"leader")",
      R"(1 2 receive "type":"append-reply","from":2,"commit":1)",
      R"(1 2 commit "commit":1)",
  });
  EXPECT_EQ(events_of(all_hits(trace), "election"), "1 4");
  EXPECT_EQ(events_of(all_hits(trace), "commit"), "8");
  EXPECT_EQ(events_of(all_hits(trace_of({R"(1 2 role "role":"leader")"})), "election"),
            "not reported");
}

TEST(Sources, AReplyToOneOfSeveralRequestsNamesNone) {
  explain::TraceRun trace = trace_of({
      R"(2 1 receive "type":"append","from":1,"index":4)",
      R"(2 1 receive "type":"append","from":1,"index":7)",
      R"(2 1 send "type":"append-reply","to":1,"reject":true)",
      R"(1 1 receive "type":"append-reply","from":2)",
  });
  EXPECT_FALSE(account_at(trace, 4).input.answers);
  EXPECT_EQ(events_of(all_hits(trace), "append-refused"), "3");
}

TEST(Sources, AViolationInATraceIsAtItsEvent) {
  explain::TraceRun trace = trace_of({
      R"(1 1 role "role":"leader","event":7)",
      R"(2 1 term "event":8)",
      R"(2 1 role "role":"leader","event":8)",
  });
  EXPECT_EQ(trace.report().violations.at(0).event, 3U);
  EXPECT_EQ(trace.facts().back().event, 3U);
  EXPECT_EQ(events_of(all_hits(trace), "violation"), "3");
}

}  // namespace
}  // namespace step
