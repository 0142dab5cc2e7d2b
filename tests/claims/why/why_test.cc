// Asks every kind of question at five moments of each run, and checks each clause of the answers.
// An answer about a trace is checked against the run that the trace was written from.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <sstream>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/checking/experiment/same_course.h"
#include "app/explaining/why/way_on.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/own_program.h"
#include "raft/rng.h"
#include "tests/claims/runs.h"
#include "tests/claims/traces.h"
#include "tests/claims/untidy.h"
#include "tests/claims/why/causes.h"
#include "tests/claims/why/chains.h"
#include "tests/claims/why/reading.h"
#include "tests/source_tree.h"

namespace claims {
namespace {

using why::Asks;
using why::Standing;

constexpr std::uint64_t kMomentsOfRun = 5;

// The templates that need an own core or a trace, and the others.
WhyBook users_book(WhyBook book = {}) {
  add_derived_claims(book);
  add_unreported_claims(book);
  return book;
}

WhyBook built_in_book() {
  WhyBook book;
  for (const auto add : {add_entry_claims, add_copy_claims, add_election_claims, add_vote_claims,
                         add_obstacle_claims, add_value_claims, add_request_claims, add_way_claims})
    add(book);
  return book;
}

WhyBook whole_book() { return users_book(built_in_book()); }

// Most questions are about the newest entries and the open requests, as those of users are.
std::vector<why::Question> questions_at(const Record& record, const sim::ClusterView& view,
                                        raft::Rng& rng) {
  const auto any_node = [&] { return &view.nodes[rng.below(view.nodes.size())]; };
  std::vector<why::Question> questions = {{Asks::kNoLeader}, {Asks::kViolated}};
  for (const sim::NodeView& node : view.nodes) {
    questions.push_back({Asks::kNotLeader, node.id});
    questions.push_back({Asks::kBehind, node.id});
    if (node.last < node.first) continue;
    const std::uint64_t back =
        rng.below(rng.chance(1, 4) ? node.last.value : std::min<std::uint64_t>(2, node.last.value));
    const raft::Index index{node.last.value - back};
    const raft::Term term =
        index >= node.first && rng.chance(2, 3) ? node.log->entry(index)->term : raft::Term{};
    questions.push_back({Asks::kNotCommitted, {}, {index, term}});
    questions.push_back({Asks::kNotApplied, any_node()->id, {index, term}});
  }
  // An entry that was replaced.
  const Event now = view.position.events;
  if (const Fact* cut = record.last(now - std::min<Event>(now, 500), now, [](const Fact& fact) {
        return fact.kind == FactKind::kTruncate;
      })) {
    const EntryName last = record.node(cut->node, cut->event - 1).last_entry();
    if (last.index > 0 &&
        record.first(0, now,
                     [&](const Fact& fact) {
                       return fact.kind == FactKind::kAppend && fact.core.term.value == last.term;
                     }) != nullptr &&
        record.facts().size() < session::kFactWindow)
      questions.push_back({Asks::kNotCommitted, {}, {{last.index}, {last.term}}});
  }
  for (const Asks asks : {Asks::kTerm, Asks::kVote, Asks::kCommit})
    questions.push_back({asks, any_node()->id});
  questions.push_back({Asks::kValue, any_node()->id, {}, 0, rng.chance(2, 3) ? "x" : "k1"});
  for (const sim::RequestView& request : view.requests) {
    if (request.outcome != sim::Outcome::kOk || request.id == view.requests.size())
      questions.push_back({Asks::kNotAnswered, {}, {}, request.id});
  }
  // These draw nothing, so the seeds that are kept for a rare case still reach it.
  const sim::NodeView& one = view.nodes[now % view.nodes.size()];
  for (const Asks asks : {Asks::kRole, Asks::kApplied, Asks::kFirst, Asks::kMembers})
    questions.push_back({asks, one.id});
  questions.push_back({Asks::kCell, one.id, {{1 + now % (one.last.value + 1)}, {}}});
  const NodeId leader = view.leader != raft::kNoNode ? view.leader : view.nodes.front().id;
  questions.push_back({.asks = Asks::kMatch, .node = leader, .peer = one.id});
  if (!view.requests.empty())
    questions.push_back({Asks::kAnswer, {}, {}, 1 + now % view.requests.size()});
  return questions;
}

// Returns whether the thing is missing, where the states alone say so.
std::optional<bool> is_missing(const Reading& r) {
  switch (r.question.asks) {
    case Asks::kNotCommitted:
      return !r.is_committed(r.entry);
    case Asks::kNotApplied:
      return r.node(r.it).applied < r.entry.index ? std::optional(true) : std::nullopt;
    case Asks::kNoLeader:
      return r.leader() == raft::kNoNode;
    case Asks::kNotLeader:
      return !r.node(r.it).leads();
    case Asks::kNotAnswered:
      return !r.view.requests[r.question.request - 1].returned;
    default:
      return std::nullopt;
  }
}

bool mentions(const std::string& text, std::initializer_list<const char*> words) {
  return std::any_of(words.begin(), words.end(),
                     [&](const char* word) { return text.find(word) != std::string::npos; });
}

// True if a link is at the event since which no node leads, or if none has led.
bool shows_end_of_last_leader(const why::Chain& chain, const Reading& r) {
  Event end = r.now;
  while (end > 0 && r.record.leader(end - 1) == raft::kNoNode) --end;
  const auto ends_an_office = [&](const why::Link& link) {
    return link.at.events == end || (link.node != raft::kNoNode && link.at.events > 0 &&
                                     link.node == r.record.leader(link.at.events - 1) &&
                                     !r.record.node(link.node, link.at.events).leads());
  };
  return end == 0 || std::ranges::any_of(chain.links, ends_an_office);
}

// The teller words the members, so this only compares the names after the node's own.
bool names_members(const std::string& text, const raft::ConfState& members) {
  for (std::uint64_t id = 1; id <= sim::kMaxNodes; ++id) {
    const bool is_member = votes_in(members, {id}) || lists(members.learners, {id});
    if (is_member != (text.find("n" + std::to_string(id), 2) != std::string::npos)) return false;
  }
  return true;
}

// Returns what the answer should have said and has not, or "".
std::string omission(const why::Answer& answer, const Reading& r) {
  const std::string text = why::text_of(answer).english();
  if (const auto missing = is_missing(r); missing && *missing != answer.holds && answer.reported)
    return "the premise is misjudged";
  if (r.source != &kBuiltInCore) {
    const std::size_t loss = text.find("because the link was cut");
    if (loss != std::string::npos && r.question.asks == Asks::kBehind)
      return "a link is blamed that has healed";
    return r.question.asks == Asks::kTerm && answer.holds && answer.chain.links.empty() &&
                   !r.source->is_trace
               ? "the term has no cause"
               : "";
  }
  for (const check::Violation& violation : r.record.violations()) {
    const bool known =
        violation.event <= r.now && violation.property <= check::Property::kLinearizability;
    if (known && !text.starts_with("This run violated")) return "the violation does not come first";
  }
  const bool whole_run = r.record.facts().size() < session::kFactWindow;
  if (r.question.asks == Asks::kNoLeader && answer.holds &&
      !shows_end_of_last_leader(answer.chain, r))
    return "nothing deposed the last leader";
  if (r.question.asks == Asks::kNotAnswered && whole_run && mentions(text, {": dropped"}) &&
      !mentions(text, {"because"}))
    return "the request is dropped for no reason";
  if (r.question.asks == Asks::kNoLeader && r.any_node([&](NodeId id) {
        return r.node(id).leads() &&
               text.find("n" + std::to_string(id.value) + " ") == std::string::npos;
      }))
    return "a leader is not named";
  const bool is_held = r.any_node([&](NodeId id) {
    return r.holds(id, r.entry) || r.view.node(id)->pending_epochs > 0 ||
           !r.view.node(id)->reason.empty();
  });
  const bool travels = std::any_of(r.view.messages.begin(), r.view.messages.end(),
                                   [](const auto& one) { return one.type == "append"; });
  if (r.question.asks == Asks::kNotCommitted && answer.holds && !is_held && !travels &&
      !r.has_broken_rules() && !answer.never)
    return "an entry that is gone may still commit";
  if (r.question.asks == Asks::kNotAnswered && whole_run && !r.has_broken_rules() &&
      !mentions(text, {"earlier attempt"})) {
    const sim::RequestView& request = r.view.requests[r.question.request - 1];
    const Fact* retry = r.last([&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.client == request.client;
    });
    for (const EntryName entry : r.record.entries_of(request)) {
      if (request.outcome == sim::Outcome::kPending && r.record.commit(entry, retry->event - 1))
        return "the request has already taken effect";
      const bool waits = lists(r.record.nodes(retry->event - 1), r.leader()) &&
                         r.record.holds(r.leader(), entry, retry->event - 1) &&
                         r.holds(r.leader(), entry);
      if (request.outcome == sim::Outcome::kPending && waits)
        return "an earlier attempt is in the leader's log";
    }
  }
  std::set<std::string> sentences;
  for (const words::Phrase& clause : answer.more) {
    if (!sentences.insert(clause.english()).second) return "a sentence is repeated";
  }
  return "";
}

// The window shows a label above each node's line.
bool label_fits(const why::NodeLine& line, const Reading& r) {
  const auto has_heard = [&] {
    return r.last([&](const Fact& fact) {
      const bool turns_down = fact.kind == FactKind::kVote || fact.kind == FactKind::kNote;
      return fact.node == line.node && fact.has_core && turns_down &&
             fact.core.peer != raft::kNoNode &&
             (r.node(fact.core.peer).leads() ||
              (r.ballot && fact.core.peer == r.ballot->candidate) ||
              r.is_candidate(fact.core.peer));
    }) != nullptr;
  };
  switch (line.standing) {
    case Standing::kRefused:
    case Standing::kIgnored:
      return r.source != &kBuiltInCore || has_heard();
    case Standing::kDown:
      return !r.runs(line.node);
    case Standing::kPaused:
      return r.node(line.node).state == sim::NodeState::kPaused;
    default:
      return true;
  }
}

struct Counts {
  std::uint64_t answers = 0, ways = 0, never = 0, gave_up = 0;
};

class Examiner {
 public:
  void examine(const Run& run, std::uint64_t seed) {
    const TriedRun record(run.recording);
    Result<session::Session> session = session::Session::replay(run.recording);
    ASSERT_TRUE(session);
    raft::Rng rng(seed);
    for (std::uint64_t moment = 0; moment < kMomentsOfRun && record.end() > 0; ++moment) {
      const Event event = moment == 0 ? record.end() : lively_moment(record, rng);
      ASSERT_TRUE(session->open_branch(0, session::AtEvent{event}));
      const Source own{.own_core = true, .differences = session::differences_of(*session)};
      source_ = session::program_of(*session) ? &own : &kBuiltInCore;
      // The front ends pass this on. The claims do not see it.
      const auto acting = experiment::acting_mistakes(run.recording, session->position());
      std::vector<why::Answer> missing;
      for (const why::Question& question : questions_at(record, session->view(), rng)) {
        const Result<why::Answer> answer = why::answer(*session, question, acting);
        ASSERT_TRUE(answer) << answer.error().message;
        read(*answer, {record, session->view(), answer->question, event, source_});
        report(seed, event, question);
        if (question.asks == Asks::kCommit) open_links(*session, record, *answer, seed);
        if (answer->holds && answer->goal) missing.push_back(*answer);
      }
      // A search costs a hundred answers, so each moment has one. Most lead to "not leader".
      std::stable_partition(missing.begin(), missing.end(),
                            [](const auto& one) { return one.question.asks != Asks::kNotLeader; });
      // With an own core it starts processes, so only the night has it.
      if (missing.empty() || (source_->own_core && (moment + 1 < kMomentsOfRun ||
                                                    seeds_to_play(0).size() < kRunsOfNight)))
        continue;
      const why::Answer& chosen =
          missing[std::min(rng.below(missing.size()), rng.below(missing.size()))];
      follow_way_on(*session, record, chosen);
      report(seed, event, chosen.question);
    }
  }

  void examine_trace(const Run& run, std::uint64_t seed, Detail detail) {
    const TriedRun record(run.recording);
    const Trace written = trace_of(record, detail);
    if (written.facts.empty()) return;
    Result<session::Session> session = session::Session::replay(run.recording);
    Result<explain::TraceRun> trace = explain::TraceRun::read(written.text, "run.jsonl");
    ASSERT_TRUE(session && trace);
    ASSERT_EQ(trace->lines(), written.facts.size());
    // A trace does not know a node that has no line and gets no message.
    if (trace->view().nodes.size() != session->view().nodes.size()) return;
    raft::Rng rng(seed);
    for (std::uint64_t moment = 0; moment < kMomentsOfRun; ++moment) {
      const Event event = moment == 0 ? record.end() : lively_moment(record, rng);
      ASSERT_TRUE(session->seek(session::AtEvent{event}));
      trace->seek(written.lines_through(event));
      Source source{session::program_of(*session) != nullptr,
                    true,
                    {},
                    trace->differences(),
                    trace->report().violations};
      for (std::size_t line = 1; line <= trace->position(); ++line)
        source.lines.push_back(&trace->line(line));
      for (const why::Question& question : questions_at(record, session->view(), rng)) {
        // Lines about roles alone miss a change of term, and then tell of an earlier term.
        const sim::NodeView* shown = trace->view().node(question.node);
        if (detail == Detail::kOnlyRoles && shown != nullptr && !shown->unknown.term &&
            shown->term.value != record.node(shown->id, event).term)
          continue;
        const Result<why::Answer> answer = why::answer(*trace, question);
        if (answer) {
          read(*answer, {record, session->view(), answer->question, event, &source});
        } else if (question.entry.term.value == 0 || detail == Detail::kWhole) {
          book_.refute(answer.error().message);
        }
        report(seed, event, question,
               " in the trace of detail " + std::to_string(static_cast<int>(detail)));
      }
    }
  }

  std::uint64_t print_counts(const WhyBook& apart) const {
    std::cout << counts_.answers << " answers. The search found " << counts_.ways
              << " runs, and gave up " << counts_.gave_up << " times. It found nothing for "
              << counts_.never << " things that can never happen.\n";
    return book_.print_reach(&apart);
  }

 private:
  // Users ask soon after something has happened.
  static Event lively_moment(const Record& record, raft::Rng& rng) {
    const std::vector<session::RecordedCommand>& commands = record.commands();
    if (commands.empty() || rng.chance(1, 4)) return 1 + rng.below(record.end());
    const Event command = commands[rng.below(commands.size())].at.events + 1;
    return std::min(record.end(), command + rng.below(rng.chance(1, 2) ? 20 : 120));
  }

  void open_links(session::Session& session, const TriedRun& record, const why::Answer& answer,
                  std::uint64_t seed) {
    const Event now = session.position().events;
    for (const why::Link& link : answer.chain.links) {
      const Result<why::Answer> causes = why::answer(session, link.question, raft::MistakeSet{});
      ASSERT_TRUE(causes) << causes.error().message;
      Reading reading{record, session.view(), link.question, now, source_};
      book_.check(causes->reason, reading);
      chains_.check_chain({record, causes->chain, now});
      report(seed, now, link.question);
    }
  }

  // The words of a difference are not why's own, so they only have to be those of the list.
  void read_difference(why::Answer& answer, Reading reading) {
    const why::Difference said = *std::exchange(answer.difference, std::nullopt);
    const auto& all = reading.source->differences;
    const Event now = reading.source->is_trace ? reading.source->lines.size() : reading.now;
    const auto listed = std::find_if(all.begin(), all.end(), [&](const check::Difference& one) {
      return one.at == said.cause.at && one.evidence.events <= now &&
             said.text.english().ends_with(one.text.english());
    });
    if (listed == all.end() || answer.events.front().at != listed->at)
      return book_.refute("no such difference: " + said.text.english());
    if (listed->suspicion != said.text.english().starts_with("this may be"))
      book_.refute("a suspicion and a certainty are confused: " + said.text.english());
    if (said.text != listed->text) book_.check(said.text, reading);
  }

  void read(why::Answer answer, Reading fresh) {
    if (answer.difference) read_difference(answer, fresh);
    // Until a sentence names an entry, a node that is behind waits for the next one to apply.
    if (answer.question.asks == Asks::kBehind) {
      const std::uint64_t next = fresh.node(fresh.it).applied + 1;
      fresh.entry = {next, fresh.record.term_at(fresh.it, next, fresh.now)};
    }
    ++counts_.answers;
    Reading reading = fresh;
    book_.check(why::title(answer.question), reading);
    if (const std::string omitted = omission(answer, reading); !omitted.empty())
      book_.refute(omitted + ": " + why::text_of(answer).english() + "\n" + lines_of(answer.chain));
    // The events of a trace are its lines, and the run has other numbers for them.
    const why::Chain chain = std::exchange(answer.chain, {});
    if (!fresh.source->is_trace) chains_.check_chain({fresh.record, chain, fresh.now});
    if (answer.question.asks == Asks::kMembers && answer.holds && answer.reported) {
      const std::string members = std::exchange(answer.reason, {}).english();
      if (!names_members(members, fresh.node(fresh.it).members))
        book_.refute("other members: " + members);
    }
    Reading of_text = fresh;
    book_.check(why::text_of(answer), of_text);
    Reading of_conditions = fresh;
    of_conditions.ballot = of_text.ballot;
    for (const why::Condition& one : answer.conditions) {
      of_conditions.condition_holds = one.holds;
      book_.check(one.text, of_conditions);
    }
    for (const why::NodeLine& line : answer.nodes) {
      Reading of_line = of_text;
      of_line.it = line.node;
      if (of_text.entry_of_lines) {
        of_line.entry = *of_text.entry_of_lines;
        of_line.ballot = of_text.ballot_of_lines;
      }
      book_.check(line.text, of_line);
      if (!label_fits(line, of_line))
        book_.refute("false label " + std::string(why::standing_name(line.standing)) + ": " +
                     line.text.english());
    }
    for (const why::Cause& cause : answer.events) {
      const auto& lines = fresh.source->lines;
      const Event event = cause.at.events;
      const bool exists = fresh.source->is_trace
                              ? event - 1 < lines.size() && lines[event - 1]->at == cause.at.at
                              : event <= fresh.now && fresh.record.time_of(event) == cause.at.at;
      if (!exists) book_.refute("no such event: " + cause.text.english());
      if (cause.fact == 0) book_.check(cause.text, reading);
    }
  }

  void follow_way_on(session::Session& session, const TriedRun& record, why::Answer answer) {
    const bool never = std::exchange(answer.never, false);
    const why::WayOn way = why::find_way_on(session, answer);
    if (way.can_happen != true) {
      ++(never ? counts_.never : counts_.gave_up);
      Reading reading{record, session.view(), answer.question};
      return book_.check(way.text, reading);
    }
    if (never) return book_.refute("it can never happen, but: " + way.text.english());
    ++counts_.ways;
    const auto [start, now] = session.position();
    ASSERT_TRUE(why::play(session, way));
    PlayedWay played{session.view(), start, {}};
    for (const session::RecordedCommand& command : session.commands()) {
      if (command.at.events >= now) played.commands.push_back(command);
    }
    Reading reading{record, played.end, answer.question, now, source_};
    reading.way = &played;
    book_.check(way.text, reading);
    for (const session::RecordedCommand& command : played.commands) {
      if (!played.named.contains(command.at.at))
        book_.refute("the way hides '" + command.line + "': " + way.text.english());
    }
  }

  void report(std::uint64_t seed, Event event, const why::Question& question,
              const std::string& where = "") {
    for (std::string& text : chains_.take_false_claims()) book_.refute(std::move(text));
    for (const std::string& text : book_.take_false_claims())
      ADD_FAILURE() << "seed " << seed << " --at event:" << event << " \"" << why::print(question)
                    << "\"" << where << "\n"
                    << text;
  }

  WhyBook book_ = whole_book();
  ChainBook chains_;
  Counts counts_;
  const Source* source_ = &kBuiltInCore;  // of the moment that is being examined
};

TEST(WhyClaims, EveryTemplateHasOne) {
  std::set<std::string> templates =
      templates_in({"app/explaining/why", "app/addons/own_raft/explaining/trace_why.cc"});
  // The errors of a question that cannot be asked are no answers.
  for (const char* error :
       {"a node", "a server", "a key", "a request, such as r3",
        "an entry, such as 4 or 4:2 (index and term)", "committed, applied, leader or answered",
        "a decision, such as 171.2 (event and number)",
        "there is no such decision up to event {1}; explain --decisions lists them",
        "the trace names no node", "there is no node {1}; the nodes are {2}",
        "there is no request r{1}; {2}", "no client has sent one yet", "the only one is r1",
        "the requests are r1 to r{1}"})
    EXPECT_EQ(templates.erase(error), 1U) << error;
  EXPECT_EQ(std::erase_if(templates,
                          [](const std::string& key) { return key.starts_with("a question ("); }),
            1U);
  const CauseBook causes = cause_book();
  const ChainBook chains;
  EXPECT_EQ(chains.outdated(templates), "");
  EXPECT_EQ(causes.outdated(templates), "");
  std::erase_if(templates, [&](const std::string& key) {
    return causes.unclaimed({key}).empty() || chains.unclaimed({key}).empty();
  });
  EXPECT_EQ(whole_book().unclaimed(templates), "");
  // Answers quote only some obstacles. One without a claim fails when it is met.
  EXPECT_EQ(
      whole_book().outdated(templates_in(
          {"app/explaining/why", "app/explaining/explain/obstacle_words.cc",
           "app/simulation/teller/requests.cc", "app/addons/own_raft/explaining/trace_why.cc"})),
      "");
}

TEST(WhyClaims, HoldInTheRunsThatOnceFailed) {
  Examiner examiner;
  for (const auto& file : std::filesystem::directory_iterator(in_source_tree("tests/why/runs"))) {
    SCOPED_TRACE(file.path().string());
    std::ostringstream text;
    text << std::ifstream(file.path()).rdbuf();
    examiner.examine(run_of_text(text.str()), 1);
  }
}

TEST(WhyClaims, HoldInRunsAsUsersMakeThem) {
  Examiner examiner;
  constexpr std::uint64_t kUsualRuns = 40;
  const std::vector<std::uint64_t> seeds = seeds_to_play(kUsualRuns);
  for (const std::uint64_t seed : seeds) {
    const claims::Run run = run_of_seed(seed);
    keep_scenario(run, seed);
    examiner.examine(run, seed);
  }
  const std::uint64_t reach = examiner.print_counts(users_book());
  // The sanitizers play one run, and so does whoever repeats a failure.
  if (seeds.size() < kUsualRuns) return;
  EXPECT_GE(reach, seeds.size() >= kRunsOfNight ? 90U : 60U);
}

TEST(WhyClaims, HoldInUntidyRuns) {
  Examiner examiner;
  for (const std::uint64_t seed : seeds_to_play(untidy_plots().size())) {
    const UntidyRun run = untidy_run(seed);
    keep_scenario(run, seed);
    examiner.examine(run, seed);
  }
  examiner.print_counts(users_book());
}

// 8 and 552: a log rots. 93: a change removes a stranger. 121 and 388: only a copy of a message
// arrives. 198 and 375: disk images have snapshots. 365: a node votes, and is paused.
TEST(WhyClaims, HoldInSwarmRuns) {
  Examiner examiner;
  for (const std::uint64_t seed : {8U, 93U, 121U, 198U, 365U, 375U, 388U, 552U})
    examiner.examine(swarm_run(seed), seed);
}

TEST(WhyClaims, HoldWhileApplyingTakesTime) {
  Examiner examiner;
  for (const std::uint64_t seed : seeds_to_play(untidy_plots().size())) {
    const UntidyRun run =
        untidy_run(seed, seed % 3 == 0 ? "set apply-latency 0.5\n" : "set apply-latency 6\n");
    keep_scenario(run, seed);
    examiner.examine(run, seed);
  }
  examiner.print_counts(users_book());
}

// A trace reports no members at the boot, and no fault of a disk.
bool fits_a_trace(const claims::Run& run) {
  return !mentions(run.scenario, {"change ", "lose=disk", "disk n", "sync-latency"});
}

TEST(WhyClaims, HoldInTraces) {
  Examiner examiner;
  std::vector<std::uint64_t> seeds = seeds_to_play(24);
  // Each of these has a case that the first seeds lack.
  if (seeds.size() > 1)
    seeds.insert(seeds.end(),
                 {26, 235, 395, 781, 801, 882, 906, 980, 1062, 1156, 1193, 1694, 1808, 1842, 1892});
  for (const std::uint64_t seed : seeds) {
    const claims::Run run = run_of_seed(seed);
    keep_scenario(run, seed);
    if (fits_a_trace(run)) examiner.examine_trace(run, seed, kDetails[seed % kDetails.size()]);
  }
  EXPECT_GE(examiner.print_counts(built_in_book()),
            seeds.size() < kPlantedChanges.size() ? 0U : 30U);
}

// Each of these runs starts several processes, so the night plays only a tenth of its seeds.
TEST(WhyClaims, HoldWithOwnCoresAndInTheirTraces) {
  Examiner examiner;
  std::vector<std::uint64_t> seeds = seeds_to_play(4);
  if (seeds.size() >= kRunsOfNight) seeds.resize(seeds.size() / 10);
  // Each of these has a case that the first seeds lack.
  if (seeds.size() > 1) seeds.insert(seeds.end(), {29, 108, 133, 174, 184});
  for (const std::uint64_t seed : seeds) {
    const std::string change = kPlantedChanges[seed % kPlantedChanges.size()];
    SCOPED_TRACE(change);
    const claims::Run run = run_of_seed(seed, planted_core(change));
    keep_scenario(run, seed);
    examiner.examine(run, seed);
    if (fits_a_trace(run)) examiner.examine_trace(run, seed, kDetails[seed / 2 % 2]);
  }
  EXPECT_GE(examiner.print_counts(built_in_book()),
            seeds.size() < kPlantedChanges.size() ? 0U : 30U);
}

}  // namespace
}  // namespace claims
