#include "app/explaining/why/answer.h"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include "app/explaining/why/bearing.h"
#include "app/explaining/why/breaches.h"
#include "app/explaining/why/catching_up.h"
#include "app/explaining/why/elections.h"
#include "app/explaining/why/entries.h"
#include "app/explaining/why/needs.h"
#include "app/explaining/why/origins.h"
#include "app/explaining/why/requests.h"
#include "app/explaining/why/trace_moment.h"
#include "app/explaining/why/unreported.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/words/error.h"
#include "app/support/words/server_names.h"

namespace why {
namespace {

Status check_names(const Moment& moment, const Question& question) {
  const sim::ClusterView& view = moment.view;
  if (view.nodes.empty())
    return words::error_of(Code::kNotFound, phrase("the trace names no node"));
  if (question.node != raft::kNoNode && view.node(question.node) == nullptr) {
    std::vector<NodeId> nodes;
    for (const NodeView& node : view.nodes) nodes.push_back(node.id);
    return words::error_of(Code::kNotFound,
                           phrase("there is no node {1}; the nodes are {2}",
                                  words::short_name(question.node), words::names(nodes)));
  }
  const std::size_t requests = view.requests.size();
  if (question.asks != Asks::kNotAnswered || moment.is_trace() || question.request <= requests)
    return ok();
  const Phrase exist = requests == 0   ? phrase("no client has sent one yet")
                       : requests == 1 ? phrase("the only one is r1")
                                       : phrase("the requests are r1 to r{1}", requests);
  return words::error_of(Code::kNotFound,
                         phrase("there is no request r{1}; {2}", question.request, exist));
}

Answer answer_to(const Moment& moment, const Question& question) {
  const NodeView* node = moment.view.node(question.node);
  switch (question.asks) {
    case Asks::kNotCommitted:
      return not_committed(moment, question.entry);
    case Asks::kNotApplied:
      return not_applied(moment, *node, question.entry);
    case Asks::kNoLeader:
      return no_leader(moment);
    case Asks::kNotLeader:
      return not_leader(moment, *node);
    case Asks::kNotAnswered:
      if (moment.is_trace()) return request_in_trace();
      return not_answered(moment, moment.view.requests[question.request - 1]);
    case Asks::kBehind:
      return behind(moment, *node);
    case Asks::kTerm:
      return origin_of_term(moment, *node);
    case Asks::kVote:
      return origin_of_vote(moment, *node);
    case Asks::kCommit:
      return origin_of_commit(moment, *node);
    case Asks::kValue:
      if (moment.is_trace()) return value_in_trace(moment, *node, question.key);
      return origin_of_value(moment, *node, question.key);
    case Asks::kViolated:
      break;
  }
  return {};
}

// An entry that no log is known to have may be in one that the trace does not report.
Result<Answer> answer_about_entry(const Moment& moment, Question& question) {
  const Result<EntryId> meant = meant_entry(moment, question.entry, question.node);
  if (meant) {
    question.entry = *meant;
    return answer_to(moment, question);
  }
  for (const NodeView& node : moment.view.nodes) {
    if (const auto gap = unreported_entry(moment, node, question.entry.index))
      return not_reported(*gap);
  }
  return meant.error();
}

Result<Answer> answer_at(const Moment& moment, Question question) {
  RAFT_TRY(check_names(moment, question));
  const bool names_entry =
      question.asks == Asks::kNotCommitted || question.asks == Asks::kNotApplied;
  RAFT_TRY_ASSIGN(Answer found, names_entry ? answer_about_entry(moment, question)
                                            : Result<Answer>(answer_to(moment, question)));
  found.question = std::move(question);
  add_assumptions(moment, found);
  return found;
}

// `describe` gives a cause the words and the position of its fact.
void collect_events(Answer& answer, const std::function<void(Cause&)>& describe) {
  std::vector<Cause>& events = answer.events;
  for (Cause& cause : events) {
    if (cause.fact != 0) describe(cause);
  }
  for (NodeLine& line : answer.nodes) {
    if (!line.cause) continue;
    describe(*line.cause);
    events.push_back(*line.cause);
  }
  std::stable_sort(events.begin(), events.end(), [](const Cause& a, const Cause& b) {
    return std::pair(a.at.events, a.fact) < std::pair(b.at.events, b.fact);
  });
  const auto same = [](const Cause& a, const Cause& b) { return a.fact != 0 && a.fact == b.fact; };
  events.erase(std::unique(events.begin(), events.end(), same), events.end());
}

}  // namespace

std::string_view standing_name(Standing standing) {
  constexpr std::array<std::string_view, 16> kNames = {
      "has-it",       "voted",        "answer-on-its-way",
      "writes-it",    "on-its-way",   "held",
      "disk-stalled", "lost",         "refused",
      "ignored",      "not-sent-yet", "lacks-it",
      "paused",       "halted",       "down",
      "waits"};
  static_assert(kNames.size() == static_cast<std::size_t>(Standing::kWaits) + 1);
  return kNames[static_cast<std::size_t>(standing)];
}

Result<Answer> answer(session::Session& session, const Question& question,
                      const std::optional<raft::MistakeSet>& acting) {
  // A replay or a seek does not check the clients' answers.
  session.follow_history(check::kLinearizabilitySteps);
  if (question.asks == Asks::kViolated) return answer_about_violation(session);
  const bool sound = keeps_rules(session);
  const std::deque<Fact>& facts = session.facts();
  const sim::ClusterView& view = session.view();
  const sim::Cluster* boot = session.checkpoint(0);
  Moment moment{view,
                facts,
                facts.size() < session::kFactWindow,
                sound,
                boot != nullptr ? &boot->nodes_view() : nullptr,
                session::program_of(session) ? Source::kOwnCore : Source::kBuiltIn};
  if (!moment.is_built_in()) moment.orders = orders_in(session);
  RAFT_TRY_ASSIGN(Answer found, answer_at(moment, question));
  // Predicates know only one committed entry at each index, and not which one a node has applied.
  if (!sound && found.goal && scenario::evaluate(*found.goal, view) == found.holds)
    found.goal.reset();
  add_breaches(session, acting, found);
  collect_events(found, [&facts](Cause& cause) {
    cause.text = words::narrate(*analysis::find_fact(facts, cause.fact)).what;
  });
  add_difference(moment, session::differences_of(session), found);
  return found;
}

Result<Answer> answer(const explain::TraceRun& trace, const Question& question) {
  if (question.asks == Asks::kViolated) return answer_about_violation(trace);
  const TraceMoment now(trace);
  const Moment moment = now.moment();
  RAFT_TRY_ASSIGN(Answer found, answer_at(moment, question));
  found.goal.reset();
  add_breaches(trace, found);
  collect_events(found, [&trace](Cause& cause) {
    cause.at.events = cause.fact;
    cause.text = trace.words(*trace.fact(cause.fact)).what;
  });
  add_difference(moment, trace.differences(), found);
  name_second_vote_once(trace, found);
  return found;
}

Phrase sentence(const Phrase& clause) { return phrase("{1}.", clause).capitalised(); }

Phrase text_of(const Answer& answer) {
  Phrase text = sentence(answer.reason);
  for (auto clause = answer.breaches.rbegin(); clause != answer.breaches.rend(); ++clause)
    text = phrase("{1} {2}", sentence(*clause), text);
  if (answer.difference) text = phrase("{1} {2}", sentence(answer.difference->text), text);
  for (const Phrase& clause : answer.more) text = phrase("{1} {2}", text, sentence(clause));
  return text;
}

}  // namespace why
