// A tick's list must equal the difference of the two states, and its sentences must be true.
#include "app/explaining/step/tick.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/simulation/cluster/watchers.h"
#include "app/simulation/scenario/names.h"
#include "app/simulation/teller/reason.h"
#include "raft/rng.h"
#include "tests/claims/tick/tick_claims.h"
#include "tests/claims/traces.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

std::string flat_entry(const raft::EntryPtr& entry) {
  return entry == nullptr ? "-" : std::to_string(entry->term.value) + " " + entry->data;
}

FlatNodes flat_nodes(const sim::ClusterView& view, bool is_built_in) {
  FlatNodes all;
  for (const sim::NodeView& node : view.nodes) {
    FlatNode& flat = all[node.id];
    const sim::Unknown& unknown = node.unknown;
    const auto number = [&flat](const char* name, auto value, bool untold) {
      if (!untold) flat[name] = std::to_string(value.value);
    };
    flat["state"] = sim::node_state_name(node.state);
    if (!unknown.role)
      flat["role"] = node.role == sim::RoleName::kNone ? "none" : sim::role_name(node.role);
    if (!unknown.vote) flat["vote"] = node.vote.value == 0 ? "none" : words::names({node.vote});
    number("term", node.term, unknown.term);
    number("snapshot", node.snapshot_index, unknown.disk && node.snapshot_index.value == 0);
    number("last", node.last, unknown.last);
    number("stored", unknown.last ? node.durable : std::min(node.durable, node.last),
           unknown.durable);
    number("commit", node.commit, unknown.commit);
    number("applied", node.applied, unknown.applied);
    // The names of details begin with a plus.
    const auto name_of = [](NodeId id) { return id.value == 0 ? "none" : words::names({id}); };
    if (!unknown.leader) flat["+leader"] = name_of(node.leader);
    for (const sim::ProgressView& known : node.progress) {
      const std::string whose = "+" + name_of(known.node) + "'s ";
      flat[whose + "match"] = std::to_string(known.progress.match.value);
      flat[whose + "next"] = std::to_string(known.progress.next.value);
      if (is_built_in)
        flat[whose + "progress"] =
            scenario::word_for(scenario::kProgressWords, known.progress.state);
    }
    if (is_built_in) {
      flat["+votes granted"] = std::to_string(node.votes.granted.size());
      flat["+votes refused"] = std::to_string(node.votes.rejected.size());
      flat["+transfer target"] = name_of(node.transferee);
      flat["+making a snapshot"] = node.making_snapshot ? "true" : "false";
      flat["+snapshot chunks"] = std::to_string(node.staged_chunks);
    }
    for (std::uint64_t i = node.first.value; i <= node.last.value; ++i) {
      if (const raft::EntryPtr entry = node.log->entry({i}))
        flat["entry " + std::to_string(i)] = flat_entry(entry);
    }
    for (const auto& [key, row] : *node.rows) flat["key " + key] = row.value;
  }
  return all;
}

std::string change_line(NodeId node, const std::string& name, const std::string& before,
                        const std::string& after) {
  return words::names({node}) + " " + name + ": " + before + " -> " + after;
}

// An entry that a snapshot covers, or that is not reported, cannot be compared.
bool hides_entry(const FlatNode& node, const std::string& name) {
  if (name.starts_with("+")) return !node.contains(name);  // progress comes with the role
  if (!name.starts_with("entry ") || node.contains(name)) return false;
  return !node.contains("last") || std::stoull(name.substr(6)) <= std::stoull(node.at("last"));
}

std::set<std::string> flat_difference(const FlatNodes& start, const FlatNodes& end) {
  const FlatNode unborn = {{"state", "none"}, {"role", "none"},  {"vote", "none"},
                           {"term", "0"},     {"snapshot", "0"}, {"last", "0"},
                           {"stored", "0"},   {"commit", "0"},   {"applied", "0"}};
  std::set<std::string> lines;
  for (const auto& [id, now] : end) {
    const FlatNode& was = start.contains(id) ? start.at(id) : unborn;
    FlatNode both = was;
    both.insert(now.begin(), now.end());
    for (const auto& [name, unused] : both) {
      const std::string before = was.contains(name) ? was.at(name) : "-",
                        after = now.contains(name) ? now.at(name) : "-";
      if (before != after && !hides_entry(was, name) && !hides_entry(now, name))
        lines.insert(change_line(id, name, before, after));
    }
  }
  return lines;
}

std::set<std::string> listed_changes(const step::TickAccount& tick) {
  std::set<std::string> lines;
  const auto side = [](const auto& value) { return value ? value->shown().english() : "-"; };
  for (const auto& node : tick.nodes) {
    for (const step::TickValue& value : step::changed_values(tick, node)) {
      const bool is_detail = value.node != raft::kNoNode;
      const std::string name = (is_detail ? "+" : "") + step::name_words(value).english();
      lines.insert(change_line(node.node, name == "confirmed" ? "stored" : name, side(value.before),
                               side(value.after)));
    }
    for (const auto& entry : node.entries)
      lines.insert(change_line(node.node, "entry " + std::to_string(entry.index),
                               flat_entry(entry.before), flat_entry(entry.after)));
    for (const auto& key : node.keys)
      lines.insert(change_line(node.node, "key " + key.key, key.before.value_or("-"),
                               key.after.value_or("-")));
  }
  return lines;
}

std::string kind_of_next_event(session::Session& session) {
  if (session.command_at(session.position().events + 1) != nullptr) return "command";
  const sim::Due due = session.cluster().due();
  if (due.phase == sim::Phase::kSync) return "sync";
  if (due.phase == sim::Phase::kTick) return "clock";
  if (due.phase == sim::Phase::kClient) return "client-timer";
  for (const sim::MessageView& message : session.view().messages) {
    if (due.phase == sim::Phase::kDelivery && message.id == due.subject)
      return message.type.starts_with("heartbeat") ? "heartbeat" : "message";
  }
  return "other";
}

bool is_refusal_of_core(const Fact& fact) {
  return fact.core.kind == raft::EventKind::kVoteRefused ||
         (fact.core.kind == raft::EventKind::kAppendRefused &&
          fact.core.reason != raft::Reason::kTermOlder);
}

SeenEvent see_next_event(session::Session& session, const Record& record) {
  SeenEvent seen{
      .before = flat_nodes(session.view(), session.cluster().config().program == nullptr),
      .kind = kind_of_next_event(session)};
  session.step_event();
  const Event event = session.position().events;
  seen.after = flat_nodes(session.view(), session.cluster().config().program == nullptr);
  seen.matters = seen.before != seen.after || record.first(event, event, [](const Fact& fact) {
    if (is_refusal_of_core(fact) || fact.kind == FactKind::kConfig) return true;
    return fact.kind == FactKind::kSend &&
           (fact.to.client != 0 || (fact.message_type == "snapshot-chunk" && fact.chunk == 1) ||
            (fact.message_type == "append" && !fact.content->entries.empty()));
  });
  for (const sim::NodeView& node : session.view().nodes) {
    if (node.disk_lies) seen.lying.push_back(node.id);
  }
  for (const sim::MessageView& message : session.view().messages)
    seen.refusals[message.id] = message.refusal;
  return seen;
}

// The ticks around some facts of each kind, in an order that goes back and forth.
std::vector<sim::Instant> tick_ends(const Record& record, std::uint64_t seed) {
  std::map<FactKind, std::vector<sim::Instant>> by_kind;
  for (const Fact& fact : record.facts()) by_kind[fact.kind].push_back(fact.at);
  raft::Rng rng(seed, 0);
  std::vector<sim::Instant> ends;
  for (const auto& [kind, times] : by_kind) {
    const sim::Duration later{rng.chance(1, 3) ? 1000 : 1 + rng.below(1000)};
    ends.push_back(std::min(record.time_of(record.end()), times[rng.below(times.size())] + later));
  }
  return ends;
}

session::AtTick one_tick_before(sim::Instant end) {
  return {{end.millis < 1000 ? 0 : end.millis - 1000}};
}

void check_tick_sentences(Book<TickScene>& book, const step::TickAccount& tick, TickScene scene) {
  for (const words::Phrase& remark : tick.remarks) book.check(remark, scene);
  book.check(step::other_events_words(tick), scene);
  book.check(step::other_kinds_words(tick), scene);
  book.check(tick.what, scene);
  if (!tick.why.empty()) scene.nodes = Said(tick.what).nodes(1);
  // The claims of the headlines test the teller's reasons. Here one must belong to this refusal.
  const auto has_this_reason = [&](const Fact& fact) {
    return is_refusal_of_core(fact) && lists(scene.nodes, fact.node) &&
           words::describe(fact.core) == tick.why;
  };
  if (tick.why.empty() || !scene.record.first(scene.events.begin()->first,
                                              scene.events.rbegin()->first, has_this_reason))
    book.check(tick.why, scene);
  for (const step::TickEvent& event : tick.events) {
    scene.only = event.at.events;
    EXPECT_EQ(event.matters, scene.events.at(scene.only).matters) << "event " << scene.only;
    EXPECT_FALSE(event.text.empty()) << "event " << scene.only;
    if (event.matters) book.check(event.text, scene);
  }
  for (const std::string& claim : book.take_false_claims()) ADD_FAILURE() << claim;
}

void expect_true_ticks(Book<TickScene>& book, const Run& run, std::uint64_t seed) {
  keep_scenario(run, seed);
  const Record record(run.recording);
  session::Session session = *session::Session::replay(run.recording);
  step::Rerun rerun;
  for (const sim::Instant at : tick_ends(record, seed)) {
    SCOPED_TRACE("seed " + std::to_string(seed) + ", tick " + sim::screen_text(at));
    ASSERT_TRUE(session.seek(one_tick_before(at)));
    const FlatNodes start =
        flat_nodes(session.view(), session.cluster().config().program == nullptr);
    std::map<Event, SeenEvent> events;
    while (session.next_instant().value_or(at) < at) {
      const SeenEvent seen = see_next_event(session, record);
      events[session.position().events] = seen;
    }
    session.run_until(at);
    const FlatNodes end = flat_nodes(session.view(), session.cluster().config().program == nullptr);
    const auto line_of = [&](Event event) {
      return session.command_at(event) && event % 2 ? event : 0;
    };
    const Result<step::TickAccount> tick = step::latest_tick(session, rerun, {line_of});
    ASSERT_TRUE(tick) << tick.error().message;
    EXPECT_EQ(listed_changes(*tick), flat_difference(start, end));
    ASSERT_EQ(tick->events.size(), events.size());
    check_tick_sentences(book, *tick, {record, events, start, end});
  }
}

class TickClaims : public testing::Test {
 protected:
  TickClaims() { add_tick_claims(book); }
  Book<TickScene> book;
};

TEST_F(TickClaims, EachTemplateHasOne) {
  EXPECT_EQ(book.unclaimed(templates_in(
                {"app/explaining/step/tick_deeds.cc", "app/explaining/step/tick_words.cc"})),
            "");
}

TEST_F(TickClaims, HoldInUntidyRuns) {
  const std::vector<std::uint64_t> seeds = seeds_to_play(untidy_plots().size());
  for (const std::uint64_t seed : seeds) expect_true_ticks(book, untidy_run(seed), seed);
  EXPECT_GE(book.print_reach(), seeds.size() >= untidy_plots().size() ? 50U : 1U);
}

TEST_F(TickClaims, HoldWhereTheDiskOfAHaltedNodeFinishesAWrite) {
  for (const std::uint64_t seed : {225U, 977U}) expect_true_ticks(book, swarm_run(seed), seed);
}

TEST_F(TickClaims, HoldWithEveryKindOfCommand) {
  for (const std::uint64_t seed : seeds_to_play(12))
    expect_true_ticks(book, run_of_seed(seed), seed);
}

TEST_F(TickClaims, HoldForOwnCores) {
  for (const char* change : {"none", "quiet"})
    expect_true_ticks(book, run_of_seed(3, planted_core(change)), 3);
}

TEST_F(TickClaims, HoldForALyingDiskAndANodeThatChangesBack) {
  const claims::Run run = run_of_text(
      "nodes 3\ncampaign n1\nuntil converged\ntick 2\npause n2\nresume n2\ntick 2\ndisk n1 lie\n"
      "disk n2 lie\nput x 1 via n1\ntick 3\ncrash n2\ntick 1\n");
  for (std::uint64_t seed = 1; seed <= 3; ++seed) expect_true_ticks(book, run, seed);
}

// Untidy runs seldom get here.
Run run_that_replaces(std::uint64_t entries) {
  std::string text = "seed 7\ncampaign n1\nput x 1\ntick 8\npartition {n1 n2}\n";
  for (std::uint64_t i = 0; i < entries; ++i) text += "put x 2 via n1\n";
  return run_of_text(text + "tick 2\ncampaign n3\ntick 5\nheal\ntick 5\n");
}

TEST_F(TickClaims, HoldWhereEntriesAreReplaced) {
  for (std::uint64_t seed = 1; seed <= 4; ++seed)
    expect_true_ticks(book, run_that_replaces(1 + seed % 2), seed);
}

TEST(TickHeadline, SumsUpTheCommitsOfATick) {
  const claims::Run run = run_of_text(
      "nodes 1\nnetwork perfect\ncampaign n1\ntick 3\nput x 1\ntick 0.15\nput y 1\ntick 0.85\n");
  step::Rerun rerun;
  const step::TickAccount tick =
      *step::latest_tick(*session::Session::replay(run.recording), rerun);
  EXPECT_EQ(tick.what.english(), "n1 commits entries 2–3");
  EXPECT_EQ(std::count_if(tick.events.begin(), tick.events.end(),
                          [](const step::TickEvent& event) { return event.in_headline; }),
            2);
}

TEST(TickRemarks, ALeaderWhoseNextMovesHasChanged) {
  const claims::Run run = run_of_text(
      "nodes 3\nset log-gc-count 4\ncampaign n1\nuntil leader n1 and converged\ncrash n3\nput a 1\n"
      "put b 2\nput c 3\nput d 4\ntick 6\nrestart n3\nuntil converged\n");
  session::Session session = *session::Session::replay(run.recording);
  ASSERT_TRUE(session.seek(session::AtTick{{10993}}));
  step::Rerun rerun;
  const step::TickAccount tick = *step::latest_tick(session, rerun);
  EXPECT_TRUE(listed_changes(tick).contains("n1 +n3's next: 2 -> 8"));
  EXPECT_EQ(tick.remarks.front().english(), "n2 did not change");
}

TEST(TickHeadline, TellsARefusedVoteWithItsReason) {
  const claims::Run run = run_of_text(
      "nodes 3\nnetwork perfect\ncampaign n1\ntick 3\ncrash n3\nput x 1\ntick 3\ncrash n1\nrestart "
      "n3\n"
      "hold n3->n2\ncampaign n3\ntick 2\ndeliver vote n3->n2\n");
  step::Rerun rerun;
  const step::TickAccount tick =
      *step::latest_tick(*session::Session::replay(run.recording), rerun);
  EXPECT_EQ(tick.what.english(), "n2 refuses n3 its vote");
  EXPECT_EQ(tick.why.english(),
            "its last entry (term 1, index 1) is older than mine (term 1, index 2)");
}

TEST(TracedTicks, NameADeedOnlyAtTheLineThatReportsIt) {
  const std::map<std::string, FactKind> kinds = {
      {" stores ", FactKind::kDurable},   {" applies ", FactKind::kApply},
      {" removes ", FactKind::kTruncate}, {" appends entr", FactKind::kAppend},
      {" commits ", FactKind::kCommit},   {" becomes ", FactKind::kRole}};
  const Record record(run_that_replaces(1).recording);
  std::set<std::string> met;
  for (const Detail detail : kDetails) {
    const Trace written = trace_of(record, detail);
    explain::TraceRun trace = *explain::TraceRun::read(written.text, "test");
    for (trace.seek(0); !trace.at_end();) {
      trace.run_until(trace.now() + sim::ticks(1));
      const step::TickAccount tick = *step::latest_tick(trace);
      for (const step::TickEvent& event : tick.events) {
        for (const auto& [verb, kind] : kinds) {
          if (event.text.english().find(verb) == std::string::npos) continue;
          met.insert(verb);
          EXPECT_EQ(written.facts[event.at.events - 1]->kind, kind) << event.text.english();
        }
      }
    }
  }
  EXPECT_EQ(met.size(), kinds.size());
}

TEST(TracedTicks, ListWhatIsReportedAndCallNothingUnchanged) {
  for (const std::uint64_t seed : seeds_to_play(kDetails.size())) {
    const Record record(untidy_run(seed).recording);
    explain::TraceRun trace =
        *explain::TraceRun::read(trace_of(record, kDetails[seed % kDetails.size()]).text, "test");
    for (const sim::Instant wanted : tick_ends(record, seed)) {
      const sim::Instant at = std::min(wanted, trace.end());
      SCOPED_TRACE("seed " + std::to_string(seed) + ", tick " + sim::screen_text(at));
      ASSERT_TRUE(trace.go_to(one_tick_before(at)));
      const FlatNodes start = flat_nodes(trace.view(), false);
      trace.run_until(at);
      const sim::Position here = trace.view().position;
      const Result<step::TickAccount> tick = step::latest_tick(trace);
      ASSERT_TRUE(tick);
      EXPECT_EQ(trace.view().position, here);
      EXPECT_EQ(listed_changes(*tick), flat_difference(start, flat_nodes(trace.view(), false)));
      EXPECT_NE(tick->what.key(), "no node changes in this tick");
      EXPECT_NE(tick->remarks.front().key(), "{1} did not change");
      EXPECT_NE(tick->remarks.back().english().find("keys"), std::string::npos);
    }
  }
}

}  // namespace
}  // namespace claims
