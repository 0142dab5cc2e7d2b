#include "tests/claims/failures/failure_claims.h"

#include <algorithm>
#include <iterator>
#include <sstream>
#include <utility>
#include <variant>

#include "app/explaining/script/edits.h"
#include "app/explaining/script/runner.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/words/tr.h"

namespace claims {

std::string without_that_line(const std::string& text, std::uint64_t line) {
  std::size_t at = 0;
  while (--line > 0) at = text.find('\n', at) + 1;
  return text.substr(0, at) + text.substr(text.find('\n', at));
}

FailedRun::FailedRun(std::string scenario)
    : text(std::move(scenario)),
      outcome(session::run_scenario_text(text, "scenario", {{}, this})),
      record(outcome.session.value().recording()) {}

std::size_t FailedRun::line_of(Event event) const {
  return std::prev(lines_.lower_bound(event))->second;
}

const sim::ClusterView& FailedRun::view_at(Event event) {
  session::Session& played = *outcome.session;
  if (played.position().events != event && !played.seek(session::AtEvent{event}))
    throw std::logic_error("the run has no such event");
  return played.view();
}

bool FailureScene::holds(const std::string& predicate) const {
  const auto parsed = scenario::parse_predicate(predicate);
  if (!parsed) throw std::logic_error(predicate + ": " + parsed.error().message);
  return scenario::evaluate(*parsed, run->view_at(now));
}

namespace {

using FailureBook = Book<FailureScene>;
using At = FailureScene;

std::string filled_from(std::string_view form, const Said& s) {
  std::vector<std::string> values;
  while (s.key().find("{" + std::to_string(values.size() + 1) + "}") != std::string_view::npos)
    values.push_back(s.text(values.size() + 1));
  return words::filled(form, values);
}

// These clauses claim what a predicate of the scenario language can test.
void claim_predicates(FailureBook& book) {
  static const std::map<std::string_view, std::string_view> kSubjects = {
      {"role of {1}", "role {1}"},
      {"vote of {1}", "vote {1}"},
      {"log of {1}", "log {1}"},
      {"{1} on {2}", "value {2} {1}"},
      {"result of r{1}", "result r{1}"},
      {"{1} messages in flight from {2} to {3}", "in-flight {1} {2}->{3}"},
      {"progress of {1} at {2}", "progress {2} {1}"},
      {"match of {1} at {2}", "match {2} {1}"},
      {"next of {1} at {2}", "next {2} {1}"},
      {"snapshots from {1} to {2}", "snapshots {1}->{2}"},
      {"disks with entry {1}", "disks {1}"},
      {"peers of {1}", "peers {1}"},
      {"term of {1}", "term {1}"},
      {"commit of {1}", "commit {1}"},
      {"applied index of {1}", "applied {1}"},
      {"first index of {1}", "first {1}"},
      {"last index of {1}", "last {1}"},
      {"stabled index of {1}", "stabled {1}"},
      {"log length of {1}", "length {1}"}};
  for (const auto& [subject, form] : kSubjects) book.states_nothing({subject});
  for (const char* key : {"{1} is {2}", "the {1} is {2}", "the number of {1} is {2}"}) {
    book.claim(key, [](const Said& s, At& a) {
      const Said subject = s.clause(1);
      // A shortened value cannot be read back.
      return s.text(2).find("…") != std::string::npos ||
             a.holds(filled_from(kSubjects.at(subject.key()), subject) + " = " + s.text(2));
    });
  }
  book.claim("{1}{2} ({3})", [](const Said& s, At& a) {
    const std::string other = filled_from(kSubjects.at(s.clause(3).key()), s.clause(3));
    return a.holds(s.text(2) == "none" ? "not " + other + " >= 0" : other + " = " + s.text(2));
  });
  const std::pair<const char*, const char*> clauses[] = {
      {"there is no leader", "no leader"},
      {"the leader is {1}", "leader {1}"},
      {"r{1} is pending", "result r{1} = pending"},
      {"the cluster has converged", "converged"},
      {"{1} has not committed entry {2}", "commit {1} < {2} and last {1} >= {2}"},
      {"{1} has not applied entry {2}", "applied {1} < {2} and commit {1} >= {2}"},
      {"no entry is committed at index {1}", "not committed {1}"},
      {"entry {1} is committed", "committed {1}"},
      {"entry {1} is committed in place of {2}", "committed {1} and not committed {2}"},
      {"the voters are {1}", "voters = { {1} }"},
      {"there is no node {1}", "not term {1} >= 0"},
      {"{1} reports no progress of {2}", "not match {1} {2} >= 0"},
      {"{1} on {2} is absent", "value {2} {1} = absent"},
      {"Your core failed on {1}", "halted {1}"},
      {"{1} is up", "up {1} and not halted {1}"},
      {"{1} is down", "not up {1}"},
      {"{1} is halted", "halted {1}"},
      {"{1} is halted ({2})", "halted {1}"}};
  for (const auto& clause : clauses)
    book.quotation(clause.first, [clause](const Said& s, At& a) {
      return a.holds(filled_from(clause.second, s));
    });
}

template <class Fits>
std::size_t count_nodes(const At& a, const std::vector<NodeId>& nodes, Fits fits) {
  return static_cast<std::size_t>(std::count_if(
      nodes.begin(), nodes.end(), [&](NodeId id) { return fits(a.run->record.node(id, a.now)); }));
}

void claim_states(FailureBook& book) {
  book.claim("the leaders are {1}", [](const Said& s, At& a) {
    return count_nodes(a, s.nodes(1), [](const NodeState& n) { return !n.leads(); }) == 0;
  });
  book.claim("there is no request r{1}", [](const Said& s, At& a) {
    return a.run->view_at(a.now).requests.size() < s.number(1);
  });
  book.claim("{1} of {2} nodes are down", [](const Said& s, At& a) {
    const auto all = a.run->record.nodes(a.now);
    return all.size() == s.number(2) && 2 * s.number(1) >= all.size() &&
           count_nodes(a, all, [](const NodeState& n) {
             return n.state == sim::NodeState::kDown;
           }) == s.number(1);
  });
  book.claim("too few of the voters {1} are running: {2} of {3}", [](const Said& s, At& a) {
    return s.nodes(1).size() == s.number(3) && 2 * s.number(2) <= s.number(3) &&
           count_nodes(a, s.nodes(1), [](const NodeState& n) { return n.runs(); }) == s.number(2);
  });
  book.claim("{1} does not follow the leader {2}", [](const Said& s, At& a) {
    return a.run->record.leader(a.now) == s.node(2) &&
           a.run->record.node(s.node(1), a.now).leader != s.node(2);
  });
  book.claim("{1}'s log ends at {2}, and the leader's at {3}", [](const Said& s, At& a) {
    const Record& r = a.run->record;
    return r.node(s.node(1), a.now).last == s.number(2) &&
           r.node(r.leader(a.now), a.now).last == s.number(3);
  });
  book.claim("{1}'s store differs from the leader's", [](const Said& s, At& a) {
    const sim::ClusterView& view = a.run->view_at(a.now);
    return *view.node(s.node(1))->rows != *view.node(view.leader)->rows;
  });
  book.claim("{1} is already running",
             [](const Said& s, At& a) { return a.run->record.node(s.node(1), a.now).runs(); });
  book.claim("{1} is paused", [](const Said& s, At& a) {
    return a.run->record.node(s.node(1), a.now).state == sim::NodeState::kPaused;
  });
}

// Plays the scenario without the fault of this line, and without its repair.
bool passes_without_fault(const At& a, std::uint64_t line) {
  script::Runner runner(a.run->text, {});
  runner.work();
  const std::string shorter =
      script::leave_out(a.run->text, {runner.run().lines, runner.session()}, line).text;
  return session::run_scenario_text(shorter, "scenario", {}).exit == session::Exit::kOk;
}

// Returns the numbers in a text such as "line 4, 6 or 8".
std::vector<std::uint64_t> numbers_in(std::string text) {
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c < '0' || c > '9'; }, ' ');
  std::istringstream numbers(text);
  return {std::istream_iterator<std::uint64_t>(numbers), {}};
}

void claim_proofs(FailureBook& book) {
  for (const auto& [key, passes] :
       {std::pair("line {1} is a cause: the scenario passes without it", true),
        std::pair("line {1} is a cause: the scenario passes without it and its repair", true),
        std::pair("lines {1} are causes: the scenario passes if you leave out one of them", true),
        std::pair("without {1}, the scenario fails in another way", false)}) {
    book.quotation(key, [passes = passes](const Said& s, At& a) {
      return std::ranges::all_of(numbers_in(s.text(1)), [&](std::uint64_t line) {
        return passes_without_fault(a, line) == passes;
      });
    });
  }
  for (const char* key : {"no replay has shown yet whether {1} is a cause",
                          "the replays do not prove that {1} is a cause"})
    book.quotation(key, [](const Said& s, At&) { return !numbers_in(s.text(1)).empty(); });
}

void claim_lines(FailureBook& book) {
  for (const char* key :
       {"{1}, but line {2} waits for that to end", "{1}, but line {2} rules that out",
        "{1}, but line {2} waits for {3}", "{1}, but line {2} expects {3}"}) {
    book.claim(key, [](const Said& s, At& a) {
      return a.run->outcome.failed.value().place.line == s.number(2) &&
             (a.part.empty() || !a.holds(a.part));
    });
  }
  book.claim("line {1}: {2}", [](const Said& s, At& a) {
    const auto* command = a.run->outcome.session->command_at(a.now);
    return command != nullptr && command->line == s.text(2) && a.run->line_of(a.now) == s.number(1);
  });
  book.claim(
      "the faults of lines {1} stand in for each other: it fails without any one of them, and "
      "passes without them all",
      [](const Said& s, At& a) {
        const auto passes = [](const std::string& text) {
          return session::run_scenario_text(text, "scenario", {}).exit == session::Exit::kOk;
        };
        // The list of lines reads like one of nodes.
        return std::ranges::none_of(s.nodes(1), [&](NodeId line) {
          return passes(without_that_line(a.run->text, line.value));
        });
      });
  book.claim("but line {1} is not the cause: without it, the scenario fails in the same way",
             [](const Said& s, At& a) {
               const auto without = session::run_scenario_text(
                   without_that_line(a.run->text, s.number(1)), "scenario", {});
               return without.exit != session::Exit::kOk;
             });
  for (const char* key :
       {"the condition comes true {1} ticks later, so a larger “within” would reach it",
        "the condition comes true {1} ticks later; “until” waits for that, and “expect” does "
        "not"}) {
    book.claim(key, [](const Said& s, At& a) {
      auto again = session::run_scenario_text(a.run->text, "scenario", {});
      const auto* until = std::get_if<scenario::Until>(&again.failed->what);
      const sim::Instant began = again.session->position().at;
      const scenario::Until wait{until != nullptr
                                     ? until->predicate
                                     : std::get<scenario::Expect>(again.failed->what).predicate};
      return again.session->execute({wait, {}}) &&
             (again.session->position().at - began).millis == s.tick(1).millis;
    });
  }
  book.claim("{1} is violated during line {2}", [](const Said& s, At& a) {
    const auto& all = a.run->record.violations();
    return std::any_of(all.begin(), all.end(), [&](const check::Violation& one) {
      return check::words_of(one.property).title == s.text(1) &&
             a.run->line_of(one.event) == s.number(2);
    });
  });
  book.claim("Line {1} expects a violation of {2}, but there is none", [](const Said& s, At& a) {
    const auto& all = a.run->record.violations();
    return std::none_of(all.begin(), all.end(), [&](const check::Violation& one) {
      return check::property_name(one.property) == s.text(2);
    });
  });
  book.claim("Line {1} cannot be carried out", [](const Said& s, At& a) {
    return a.run->outcome.failed.value().place.line == s.number(1);
  });
  book.quotation("the error is: {1}",
                 [](const Said& s, At& a) { return a.run->outcome.message.ends_with(s.text(1)); });
}

}  // namespace

Book<FailureScene> failure_book() {
  FailureBook book;
  book.states_nothing({"{1}",
                       "{1}; {2}",
                       "the reason is the same as above",
                       "Raftarium does not know the reason",
                       "{1} and {2}",
                       "line {1}",
                       "r{1}",
                       "not {1}",
                       "one",
                       "none",
                       "absent",
                       "empty",
                       "yes",
                       "no",
                       "leader",
                       "voters",
                       "converged",
                       "committed entry {1}",
                       "state of {1}",
                       "the nodes to converge",
                       "faults and link settings still in force",
                       "commands that break Raft's assumptions"});
  claim_predicates(book);
  claim_states(book);
  claim_lines(book);
  claim_proofs(book);
  return book;
}

}  // namespace claims
