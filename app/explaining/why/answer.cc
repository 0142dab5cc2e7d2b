#include "app/explaining/why/answer.h"

#include <algorithm>
#include <array>
#include <utility>

#include "app/checking/drawn/occurrence.h"
#include "app/explaining/why/elections.h"
#include "app/explaining/why/entries.h"
#include "app/explaining/why/origins.h"
#include "app/explaining/why/requests.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/own_program.h"
#include "raft/node_name.h"

namespace why {
namespace {

// True if the command switches on a mistake, or makes a disk lose what it has confirmed.
bool breaks_rules(const std::string& line) {
  if (!line.starts_with("mistake ") && !line.starts_with("crash ") && !line.starts_with("disk "))
    return false;
  const auto command = scenario::parse_command(line);
  if (!command) return false;
  if (const auto* crash = std::get_if<sim::Crash>(&*command))
    return crash->lose == sim::Lose::kDisk;
  if (const auto* fault = std::get_if<sim::DiskFault>(&*command))
    return fault->kind == sim::DiskFaultKind::kLie;
  return true;
}

bool keeps_rules(const session::Session& session) {
  const auto commands = session.commands();
  const auto& violations = session.violations();
  return !session::program_of(session) &&
         drawn::warning_about_start(session.cluster().config()).empty() &&
         std::none_of(commands.begin(), commands.end(),
                      [](const auto& command) { return breaks_rules(command.line); }) &&
         std::all_of(violations.begin(), violations.end(), [](const check::Violation& violation) {
           return violation.property == check::Property::kLiveness;
         });
}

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
  std::sort(events.begin(), events.end(),
            [](const Cause& a, const Cause& b) { return a.fact < b.fact; });
  const auto same = [](const Cause& a, const Cause& b) { return a.fact == b.fact; };
  events.erase(std::unique(events.begin(), events.end(), same), events.end());
}

}  // namespace

std::string_view standing_name(Standing standing) {
  constexpr std::array<std::string_view, 15> kNames = {
      "has-it", "voted",   "answer-on-its-way", "writes-it", "on-its-way", "held",   "disk-stalled",
      "lost",   "refused", "not-sent-yet",      "lacks-it",  "paused",     "halted", "down",
      "waits"};
  static_assert(kNames.size() == static_cast<std::size_t>(Standing::kWaits) + 1);
  return kNames[static_cast<std::size_t>(standing)];
}

Result<Answer> answer(session::Session& session, const Question& question) {
  const bool sound = keeps_rules(session);
  const std::deque<Fact>& facts = session.facts();
  const Moment moment{session.view(), facts, sound};
  RAFT_TRY(check_names(moment.view, question));
  Question meant = question;
  if (question.asks == Asks::kNotCommitted || question.asks == Asks::kNotApplied) {
    RAFT_TRY_ASSIGN(meant.entry, meant_entry(moment, question.entry, question.node));
  }
  Answer found = answer_to(moment, meant);
  found.question = std::move(meant);
  collect_events(found);
  return found;
}

Phrase sentence(const Phrase& clause) { return phrase("{1}.", clause).capitalised(); }

Phrase text_of(const Answer& answer) {
  Phrase text = sentence(answer.reason);
  for (const Phrase& clause : answer.more) text = phrase("{1} {2}", text, sentence(clause));
  return text;
}

}  // namespace why
