#include "app/explaining/why/answer.h"

#include <algorithm>
#include <array>
#include <utility>

#include "app/explaining/why/breaches.h"
#include "app/explaining/why/catching_up.h"
#include "app/explaining/why/elections.h"
#include "app/explaining/why/entries.h"
#include "app/explaining/why/origins.h"
#include "app/explaining/why/requests.h"
#include "app/simulation/session/own_program.h"
#include "raft/node_name.h"

namespace why {
namespace {

Status check_names(const sim::ClusterView& view, const Question& question) {
  if (question.node != raft::kNoNode && view.node(question.node) == nullptr) {
    std::string nodes;
    for (const NodeView& node : view.nodes) nodes += " " + raft::node_name(node.id);
    return Error{Code::kNotFound,
                 "there is no node " + raft::node_name(question.node) + "; the nodes are" + nodes};
  }
  const std::size_t requests = view.requests.size();
  if (question.asks != Asks::kNotAnswered || question.request <= requests) return ok();
  const std::string exist = requests == 0   ? "no client has sent one yet"
                            : requests == 1 ? "the only one is r1"
                                            : "the requests are r1 to r" + std::to_string(requests);
  return Error{Code::kNotFound,
               "there is no request r" + std::to_string(question.request) + "; " + exist};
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
      return origin_of_value(moment, *node, question.key);
  }
  return {};
}

void collect_events(Answer& answer) {
  std::vector<Cause>& events = answer.events;
  for (const NodeLine& line : answer.nodes) {
    if (line.cause) events.push_back(*line.cause);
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

Result<Answer> answer(session::Session& session, const Question& question) {
  const bool sound = keeps_rules(session);
  const std::deque<Fact>& facts = session.facts();
  const sim::ClusterView& view = session.view();
  // A copy of the cluster has no copy of the user's processes.
  const sim::Cluster* boot = session::program_of(session) ? nullptr : session.checkpoint(0);
  const Moment moment{view, facts, sound, boot != nullptr ? &boot->nodes_view() : nullptr};
  RAFT_TRY(check_names(moment.view, question));
  Question meant = question;
  if (question.asks == Asks::kNotCommitted || question.asks == Asks::kNotApplied) {
    RAFT_TRY_ASSIGN(meant.entry, meant_entry(moment, question.entry, question.node));
  }
  Answer found = answer_to(moment, meant);
  found.question = std::move(meant);
  // Predicates know only one committed entry at each index, and not which one a node has applied.
  if (!sound && found.goal && scenario::evaluate(*found.goal, view) == found.holds)
    found.goal.reset();
  add_breaches(session, found);
  collect_events(found);
  return found;
}

Phrase sentence(const Phrase& clause) { return phrase("{1}.", clause).capitalised(); }

Phrase text_of(const Answer& answer) {
  Phrase text = sentence(answer.reason);
  for (auto clause = answer.breaches.rbegin(); clause != answer.breaches.rend(); ++clause)
    text = phrase("{1} {2}", sentence(*clause), text);
  for (const Phrase& clause : answer.more) text = phrase("{1} {2}", text, sentence(clause));
  return text;
}

}  // namespace why
