// Checks each label, arrow, lifeline and fold of the sequence diagram against the run's record.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <variant>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/pictures/desk_picture/sequence.h"
#include "app/presenting/sequence_reading.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/cover.h"
#include "tests/claims/book.h"
#include "tests/claims/traces.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

using FactTest = std::function<bool(const Fact&)>;

// A stop of the diagram. A fold after it lasts `until`.
struct AtStop {
  const Record& run;
  const scene::SequenceStop& stop;
  Event event = 0;
  sim::Instant until{};
  bool is_trace = false;
  std::uint64_t first_fact = 0;  // a node that resumes handles many messages in one event

  const NodeState& before() const { return run.node(stop.row.node, event - 1); }
  const NodeState& after() const { return run.node(stop.row.node, event); }
  // A trace does not number its events, so a stop there has all that follows at once.
  const Fact* did(FactKind kind, const FactTest& fits = nullptr) const {
    Event last = event;
    while (is_trace && last < run.end() && run.time_of(last + 1) <= stop.at + sim::Duration{50})
      ++last;
    return run.first(event, last, [&](const Fact& fact) {
      return fact.id >= first_fact && fact.kind == kind && fact.node == stop.row.node &&
             fact.client == stop.row.client && (!fits || fits(fact));
    });
  }
  // A full disk or a crash can end a term in the very event in which the node wins it.
  bool stops_leading() const {
    const auto wins = [](const Fact& fact) { return fact.role == raft::Role::kLeader; };
    return (before().leads() || did(FactKind::kRole, wins)) && !after().leads();
  }
  // A crash in the same event may have taken the entry from the node's log.
  raft::EntryPtr committed_by(const Fact& commit) const {
    const raft::EntryPtr own = run.node(commit.node, commit.event).entry(commit.commit.value);
    return own != nullptr ? own : run.entry({commit.commit.value, commit.term.value});
  }
  std::size_t voters_among(const std::set<NodeId>& nodes) const {
    return static_cast<std::size_t>(
        std::ranges::count_if(nodes, [&](NodeId id) { return votes_in(before().members, id); }));
  }
  // Its messages may wait half a tick for the disk.
  bool sends(const FactTest& fits) const {
    const Fact* sent = run.first(event, run.end(), [&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.from == stop.row && fits(fact);
    });
    return sent != nullptr && sent->at.millis <= stop.at.millis + 550;
  }
  const sim::RequestView& request() const {
    const Fact* latest = run.last(0, event, [&](const Fact& fact) {
      return fact.kind == FactKind::kRequest && fact.client == stop.row.client;
    });
    return run.requests().at(latest == nullptr ? SIZE_MAX : latest->message - 1);
  }
  bool ends(sim::Outcome outcome) const {
    return request().outcome == outcome && request().call_event < event && did(FactKind::kRequest);
  }
  bool names(const Said& s, const std::vector<raft::EntryPtr>& entries) const {
    if (s.clause(1).key() == "{1} entries") return s.clause(1).number(1) == entries.size();
    if (entries.size() != 1 || entries[0] == nullptr) return false;
    if (s.clause(1).key() == "entry {1}") return s.clause(1).number(1) == entries[0]->index.value;
    const std::string label = words::entry_label(*entries[0]);
    // A trace has its own words for an entry.
    return is_trace || shows(s.text(1), label.starts_with("compact to") ? "compact" : label);
  }
  std::uint64_t sent_in_fold(const FactTest& fits) const {
    return static_cast<std::uint64_t>(
        std::count_if(run.facts().begin(), run.facts().end(), [&](const Fact& fact) {
          return (fact.kind == FactKind::kSend || fact.kind == FactKind::kDuplicate) &&
                 fact.at.millis > stop.at.millis + 500 && fact.at < until && fits(fact);
        }));
  }
};
using StopBook = Book<AtStop>;

#define STOP_CLAIM(text, holds) \
  book.claim(text, [=]([[maybe_unused]] const Said& s, AtStop& at) -> bool { return holds; })
#define SUCH_THAT(holds) [&](const Fact& f) -> bool { return holds; }

bool stop_votes(const AtStop& at, bool yes, bool pre_vote) {
  const auto kind = yes ? raft::EventKind::kVoteGranted : raft::EventKind::kVoteRefused;
  return at.did(FactKind::kVote, SUCH_THAT(f.core.kind == kind && f.core.pre_vote == pre_vote)) ||
         at.sends(SUCH_THAT(f.message_type == (pre_vote ? "pre-vote-reply" : "vote-reply") &&
                            f.content->reject != yes));
}

std::size_t votes_at_stop(const AtStop& at) {
  const Fact* won = at.did(FactKind::kRole);
  if (won == nullptr) return 0;
  std::set<NodeId> voters{at.stop.row.node};
  for (const Fact& f : at.run.facts()) {
    if (f.id <= at.first_fact && f.kind == FactKind::kReceive && f.to == at.stop.row &&
        f.message_type == "vote-reply" && !f.content->reject && f.content->term == won->term)
      voters.insert(f.from.node);
  }
  return at.voters_among(voters);
}

// The leader has its own copy, and those that others have acknowledged. Its disk may lag, and only
// a voter's copy counts.
bool copies_fit_stop(const AtStop& at, std::uint64_t copies) {
  const Fact* commit = at.did(FactKind::kCommit);
  if (commit == nullptr) return false;
  std::set<NodeId> holders{at.stop.row.node};
  for (const Fact& f : at.run.facts()) {
    if (f.id <= at.first_fact && f.kind == FactKind::kReceive && f.to == at.stop.row &&
        f.message_type == "append-reply" && !f.content->reject && f.content->term == commit->term &&
        f.content->index >= commit->commit)
      holders.insert(f.from.node);
  }
  return copies <= at.voters_among(holders) && copies + 1 >= at.voters_among(holders);
}

void add_stop_claims_of_nodes(StopBook& book) {
  using enum FactKind;
  using raft::Role;
  using sim::NodeState;
  STOP_CLAIM("starts an election",
             at.did(kRole, SUCH_THAT(f.role == Role::kCandidate && f.vote == f.node &&
                                     f.term.value > at.before().term)));
  STOP_CLAIM("starts a pre-vote", at.did(kRole, SUCH_THAT(f.role == Role::kPreCandidate)));
  STOP_CLAIM("asks for pre-votes", at.sends(SUCH_THAT(f.message_type == "pre-vote")));
  STOP_CLAIM("asks for votes", at.sends(SUCH_THAT(f.message_type == "vote")));
  STOP_CLAIM("asks for votes in term {1}",
             at.sends(SUCH_THAT(f.message_type == "vote" && f.content->term.value == s.number(1))));
  STOP_CLAIM("votes yes", stop_votes(at, true, false));
  STOP_CLAIM("votes no", stop_votes(at, false, false));
  STOP_CLAIM("would vote yes", stop_votes(at, true, true));
  STOP_CLAIM("would vote no", stop_votes(at, false, true));
  STOP_CLAIM("wins the election", !at.before().leads() && at.after().leads());
  STOP_CLAIM("wins term {1}",
             !at.before().leads() &&
                 at.did(kRole, SUCH_THAT(f.role == Role::kLeader && f.term.value == s.number(1))));
  STOP_CLAIM("{1} votes", votes_at_stop(at) == s.number(1));
  STOP_CLAIM("steps down", at.stops_leading());
  STOP_CLAIM("term {1}", at.before().term < s.number(1) &&
                             at.did(kTerm, SUCH_THAT(f.term.value == s.number(1))));
  STOP_CLAIM("old term", at.did(kReceive, SUCH_THAT(f.content->term < f.term)));
  STOP_CLAIM("hands over to {1}",
             at.sends(SUCH_THAT(f.message_type == "timeout-now" && f.to.node == s.node(1))));

  // The sentence around such a name judges it.
  book.states_nothing({"{1} entries", "entry {1}", "up to entry {1}"});
  STOP_CLAIM("appends {1}", at.did(kAppend, SUCH_THAT(at.names(s, f.entries))));
  book.claim("sends {1}", [](const Said& s, AtStop& at) {
    const Fact* appended = at.did(kAppend, SUCH_THAT(at.names(s, f.entries)));
    return appended && at.sends(SUCH_THAT(f.content && !f.content->entries.empty() &&
                                          *f.content->entries.back() == *appended->entries.back()));
  });
  STOP_CLAIM("commits {1}",
             at.did(kCommit, SUCH_THAT(f.role == Role::kLeader &&
                                       (s.clause(1).key() == "up to entry {1}"
                                            ? f.commit.value == s.clause(1).number(1) &&
                                                  at.before().commit < f.commit.value
                                            : at.names(s, {at.committed_by(f)})))));
  STOP_CLAIM("{1} copies", copies_fit_stop(at, s.number(1)));
  STOP_CLAIM("applies {1}", s.clause(1).key() == "up to entry {1}"
                                ? at.after().applied == s.clause(1).number(1)
                                : at.did(kApply, SUCH_THAT(at.names(s, f.entries))) != nullptr);
  STOP_CLAIM("removes from {1}",
             at.did(kReceive, SUCH_THAT(f.id == at.first_fact && f.last.value >= s.number(1))) &&
                 at.did(kTruncate, SUCH_THAT(f.last.value + 1 == s.number(1))));
  STOP_CLAIM("sends snapshot", at.sends(SUCH_THAT(f.message_type == "snapshot-chunk")));
  STOP_CLAIM("installs snapshot", at.did(kSnapshot));
  book.claim("{1} is a repeat", [](const Said& s, AtStop& at) {
    const Fact* apply = at.did(kApply, SUCH_THAT(at.names(s, f.entries)));
    return apply != nullptr && nullptr != at.run.first(0, at.event, [&](const Fact& fact) {
      return fact.kind == kApply &&
             std::ranges::any_of(fact.entries, [&](const raft::EntryPtr& one) {
               return one->index < apply->entries[0]->index && one->data == apply->entries[0]->data;
             });
    });
  });
  STOP_CLAIM("confirms a read",
             at.did(kNote, SUCH_THAT(f.core.kind == raft::EventKind::kReadConfirmed)));

  // A node that loses its disk restarts at once.
  STOP_CLAIM("crashes", at.did(kCrash) && (!at.after().runs() || at.did(kRestart)));
  STOP_CLAIM("the leader crashes", at.did(kCrash) && at.stops_leading());
  STOP_CLAIM("loses its disk",
             at.did(kCrash) && (!at.after().runs() || at.after().term + at.after().last == 0));
  STOP_CLAIM("halts", at.after().state == NodeState::kHalted);
  STOP_CLAIM("restarts", at.did(kRestart));
  STOP_CLAIM("is paused", at.before().runs() && at.after().state == NodeState::kPaused);
  STOP_CLAIM("resumes", at.before().state == NodeState::kPaused && at.did(kResume));
}

bool is_refusing_send(const Record& run, const Fact& sent) {
  if (sent.to.client == 0) return sent.content && sent.content->reject;
  const Fact* arrival = run.first(
      sent.event, run.end(), SUCH_THAT(f.kind == FactKind::kReceive && f.message == sent.message));
  return std::none_of(run.requests().begin(), run.requests().end(), [&](const auto& one) {
    return arrival && one.return_event == arrival->event && one.outcome == sim::Outcome::kOk;
  });
}

void add_stop_claims_of_clients(StopBook& book) {
  using enum sim::Outcome;
  using sim::Operation;
  const auto calls = [](const AtStop& at, Operation operation) {
    return at.request().call_event == at.event && at.request().request.operation == operation;
  };
  STOP_CLAIM("write {1}",
             calls(at, Operation::kPut) &&
                 shows(s.text(1), at.request().request.key + "=" + at.request().request.value));
  STOP_CLAIM("read {1}", calls(at, Operation::kGet) && shows(s.text(1), at.request().request.key));
  STOP_CLAIM("tries {1}", at.did(FactKind::kSend, SUCH_THAT(f.to.node == s.node(1))));
  STOP_CLAIM("keeps trying", at.request().request.via == raft::kNoNode &&
                                 (!at.request().returned || at.request().return_event > at.event));
  STOP_CLAIM("ok", at.ends(kOk));
  STOP_CLAIM("refused", at.ends(kRefused) || at.ends(kDropped));
  STOP_CLAIM("gives up", at.ends(kUnknown));
  STOP_CLAIM("no match", at.ends(kOk) && at.request().output == "false");
  STOP_CLAIM("{1} is absent", at.ends(kOk) && !at.request().output);
  STOP_CLAIM("{1} is {2}", at.ends(kOk) && shows(s.text(1), at.request().request.key) &&
                               shows(s.text(2), at.request().output.value_or("")));
  STOP_CLAIM("refuses", at.sends(SUCH_THAT(is_refusing_send(at.run, f))));
  STOP_CLAIM(
      "not the leader",
      !at.after().leads() &&
          at.sends(SUCH_THAT(f.to.client != 0 && (at.is_trace || is_refusing_send(at.run, f)))));
  STOP_CLAIM("lost", !at.after().runs() &&
                         at.run.first(at.event, at.event,
                                      SUCH_THAT(f.kind == FactKind::kDrop && f.to == at.stop.row)));
}

StopBook book_of_stops() {
  StopBook book;
  add_stop_claims_of_nodes(book);
  add_stop_claims_of_clients(book);
  const auto beats = [](const Fact& f) {
    return f.message_type == "heartbeat" ||
           (f.message_type == "append" && f.content->entries.empty());
  };
  const auto says_more = [beats](const Fact& f) {
    return !beats(f) && f.message_type != "heartbeat-reply" &&
           (f.message_type != "append-reply" || f.content->reject);
  };
  STOP_CLAIM("{1} ticks", (at.until - at.stop.at).millis + 500 - 1000 * s.number(1) < 1000);
  STOP_CLAIM("no heartbeats", at.sent_in_fold(beats) == 0);
  STOP_CLAIM("only heartbeats", at.sent_in_fold(beats) > 0 && at.sent_in_fold(says_more) == 0);
  STOP_CLAIM("{1} messages", at.sent_in_fold(SUCH_THAT(f.message != 0)) == s.number(1));
  return book;
}

void expect_true_arrows(const AtStop& at, const scene::SequenceStops& stops) {
  const scene::SequenceStop& stop = at.stop;
  if (stop.incoming != 0) {
    const Fact* end = at.run.first(at.event, at.event, SUCH_THAT(f.cause == stop.incoming));
    const scene::SequenceStop* start = stops.find(stop.source);
    ASSERT_TRUE(end != nullptr && start != nullptr);
    EXPECT_TRUE(end->to == stop.row && end->from == start->row && start->key < stop.key);
  }
  if (stop.lost == 0) return;
  const auto is_lost = [&](std::uint64_t send) {
    const Fact* drop =
        at.run.first(at.event, at.run.end(),
                     SUCH_THAT(f.kind == FactKind::kDrop && f.cause == send && f.from == stop.row));
    if (drop == nullptr) return false;
    const sim::Loss why = std::get<sim::Loss>(drop->detail);
    return why <= sim::Loss::kOnTheWay || why == sim::Loss::kByHand;
  };
  EXPECT_EQ(std::count_if(stop.outgoing.begin(), stop.outgoing.end(), is_lost),
            static_cast<std::ptrdiff_t>(stop.lost));
}

// No message may change a term, a vote, a log or a leader's commit index without an arrow.
void expect_explained_changes(const Record& record, const scene::SequenceModel& model) {
  const Fact* arrival = nullptr;
  for (const Fact& fact : record.facts()) {
    if (fact.kind == FactKind::kReceive) arrival = &fact;
    const bool changes = fact.kind == FactKind::kTerm || fact.kind == FactKind::kAppend ||
                         (fact.kind == FactKind::kVote && fact.core.granted) ||
                         (fact.kind == FactKind::kCommit && fact.role == raft::Role::kLeader);
    if (!changes || arrival == nullptr || arrival->event != fact.event) continue;
    const scene::SequenceStop* stop = model.stops().find(scene::key_of_fact(arrival->id));
    EXPECT_TRUE(stop != nullptr && stop->incoming == arrival->cause) << "event " << fact.event;
  }
  for (const NodeId id : record.nodes(record.end())) {
    const scene::LineState line = model.lines().of({id, 0}).back();
    const NodeState& node = record.node(id, record.end());
    EXPECT_EQ(line.state, node.state);
    EXPECT_TRUE(!node.runs() || (line.term.value == node.term &&
                                 (line.role == raft::Role::kLeader) == node.leads()));
  }
}

// `facts` maps the diagram's ids to the record's facts.
void expect_true_stops(StopBook& book, const Record& record, const scene::SequenceModel& model,
                       const std::map<std::uint64_t, const Fact*>& facts, bool is_trace) {
  const auto& stops = model.stops().all();
  for (std::size_t i = 0; i + 1 < stops.size(); ++i) {
    const scene::SequenceStop& stop = stops[i];
    AtStop at{record, stop, 0, stops[i + 1].at, is_trace};
    if (at.until > stop.at + sim::ticks(3)) {
      for (const words::Phrase& part : model.fold_words(stop.at, at.until)) book.check(part, at);
    }
    if (stop.has_row()) {
      at.event = facts.at(stop.key / scene::kKeysPerFact)->event;
      at.first_fact = facts.at(stop.key / scene::kKeysPerFact)->id;
      EXPECT_EQ(record.time_of(at.event).millis, stop.at.millis);
      for (const words::Phrase& part : stop.label) book.check(part, at);
      book.check(stop.count, at);
      if (stop.brief) book.check(*stop.brief, at);
      if (!is_trace) expect_true_arrows(at, model.stops());
    }
    for (const std::string& claim : book.take_false_claims())
      ADD_FAILURE() << (is_trace ? "trace, event " : "event ") << at.event << ": " << claim;
  }
}

void expect_true_sequence(StopBook& book, const Run& run, bool also_as_trace) {
  const Record record(run.recording);
  if (record.facts().size() >= session::kFactWindow) return;
  auto session = session::Session::replay(run.recording);
  ASSERT_TRUE(session);
  presenting::SequenceReading reading, of_trace;
  const scene::SequenceModel& model = reading.read(*session, {}).model();
  std::map<std::uint64_t, const Fact*> facts;
  for (const Fact& fact : record.facts()) facts[fact.id] = &fact;
  expect_true_stops(book, record, model, facts, false);
  expect_explained_changes(record, model);
  if (!also_as_trace) return;
  const Trace written = trace_of(record, Detail::kWhole);
  const auto trace = explain::TraceRun::read(written.text, "run.jsonl");
  ASSERT_TRUE(trace);
  for (std::size_t i = 0; i < written.facts.size(); ++i) facts[i + 1] = written.facts[i];
  expect_true_stops(book, record, of_trace.read(*trace).model(), facts, true);
}

TEST(SequenceClaims, EachLabelHasOne) {
  std::set<std::string> templates = templates_in({"app/pictures/desk_picture/sequence_labels.cc",
                                                  "app/pictures/desk_picture/sequence_model.cc"});
  EXPECT_EQ(book_of_stops().unclaimed(templates), "");
  // The diagram shows only some words of the teller. One without a claim fails when it is met.
  templates.merge(templates_of_teller());
  EXPECT_EQ(book_of_stops().outdated(templates), "");
}

TEST(SequenceClaims, HoldInUntidyRuns) {
  StopBook book = book_of_stops();
  const std::vector<std::uint64_t> seeds = seeds_to_play(untidy_plots().size());
  for (const std::uint64_t seed : seeds) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    const UntidyRun run = untidy_run(seed);
    keep_scenario(run, seed);
    expect_true_sequence(book, run, seed % 3 == 0);
  }
  expect_true_sequence(
      book,
      run_of_text(
          "set apply-latency 0.5\nset pre-vote on\nuntil leader any\ntick 3\nput x 1\ntick 6\n"
          "link *->* loss=1/5 dup=1/5\nclients 3 think=1..2\ntick 30\n"),
      true);
  expect_true_sequence(
      book,
      run_of_text(
          "nodes 3\ncampaign n1\ntick 5\npartition {n1}\nput x 1 via n1\ncampaign n2\ntick 5\n"
          "heal\ntick 5\ncrash n1\nput x 2 via n1\ndisk n3 sync-error\nput x 3 via n2\ntick 210\n"),
      false);
  EXPECT_GE(book.print_reach(), seeds.size() >= untidy_plots().size() ? 80U : 1U);
}

TEST(SequenceClaims, ARepeatIsNotSaidToBeAppliedAgain) {
  auto session = session::Session::replay(
      run_of_text("nodes 3\nset apply-latency 1\ncampaign n1\nuntil converged\nput x 1\n"
                  "until in-flight reply n1->* = 1\ndrop reply n1->*\ntick 60\n")
          .recording);
  presenting::SequenceReading reading;
  std::string labels;
  for (const scene::SequenceStop& stop : reading.read(*session, {}).model().stops().all()) {
    for (const words::Phrase& one : stop.label) labels += one.english() + "\n";
  }
  EXPECT_NE(labels.find("x=1 is a repeat"), std::string::npos) << labels;
  EXPECT_EQ(labels.find("applies x=1"), labels.rfind("applies x=1")) << labels;
}

// 63 and 135: a leader resumes. 78: a disk is lost.
TEST(SequenceClaims, HoldWhereOneEventDoesMuch) {
  StopBook book = book_of_stops();
  for (const std::uint64_t seed : {63U, 78U, 135U})
    expect_true_sequence(book, untidy_run(seed), true);
}

// 45 and 369: a trace joins two events. 100, 232, 674 and 833: one event begins and ends a role.
// 249 and 467: a node that is no voter answers.
TEST(SequenceClaims, HoldInSwarmRuns) {
  StopBook book = book_of_stops();
  for (const std::uint64_t seed : {45U, 100U, 232U, 249U, 369U, 467U, 674U, 833U})
    expect_true_sequence(book, swarm_run(seed), seed % 3 == 0);
}

TEST(SequenceClaims, HoldForAnOwnCore) {
  StopBook book = book_of_stops();
  for (const std::uint64_t seed : {1U, 2U, 3U})
    expect_true_sequence(book, run_of_seed(seed, planted_core("none")), false);
  EXPECT_GE(book.print_reach(), 25U);
}

#undef STOP_CLAIM
#undef SUCH_THAT

}  // namespace
}  // namespace claims
