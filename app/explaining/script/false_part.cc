#include "app/explaining/script/false_part.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "app/explaining/explain/part_words.h"
#include "app/explaining/script/part_reasons.h"
#include "app/explaining/why/last_leader.h"
#include "app/simulation/fact_words/narrate.h"

namespace script {
namespace {

using words::phrase;
using words::Phrase;

// Returns the value that a line's `get` would have had to find for this result.
std::optional<scenario::ValueIs> value_to_read(const Witnessed& seen,
                                               const scenario::ResultIs& expected) {
  const auto* text = std::get_if<std::string>(&expected.output);
  if (text == nullptr && !std::holds_alternative<scenario::AbsentOutput>(expected.output))
    return std::nullopt;
  const auto line = std::find_if(seen.lines.begin(), seen.lines.end(), [&](const Line& one) {
    return !one.requests.empty() && one.requests.front() == expected.request;
  });
  const auto* recorded =
      line != seen.lines.end() ? seen.session.command_at(line->from->events + 1) : nullptr;
  if (recorded == nullptr) return std::nullopt;
  const auto* request = recorded->as<sim::Request>();
  if (request == nullptr || request->operation != sim::Operation::kGet) return std::nullopt;
  return scenario::ValueIs{{}, request->key, text != nullptr ? std::optional(*text) : std::nullopt};
}

// Returns the node whose new term would end the part: it is about a leader, a term or a vote.
raft::NodeId node_in_elections(const explain::LinePart& part) {
  const scenario::Predicate::What& what = part.predicate.what;
  const auto* number = std::get_if<scenario::NumberIs>(&what);
  if (number != nullptr && number->number == scenario::Number::kTerm) return number->node;
  if (!part.wanted) return {};
  if (const auto* leader = std::get_if<scenario::LeaderIs>(&what)) return leader->node;
  if (const auto* vote = std::get_if<scenario::VoteIs>(&what)) return vote->node;
  const auto* role = std::get_if<scenario::RoleIs>(&what);
  return role != nullptr && role->role == sim::RoleName::kLeader ? role->node : raft::kNoNode;
}

// Says why the node has just taken a new term. It is read later, so it uses the past tense.
std::optional<why::Answer> origin_of_new_term(session::Session& session,
                                              const sim::NodeView& node) {
  analysis::Moment moment{session.view(), session.facts()};
  if (moment.view.config.program) {
    moment.source = analysis::Source::kOwnCore;
    moment.orders = why::orders_in(session);
  }
  const sim::Fact* change = moment.latest(node.id, sim::FactKind::kTerm);
  if (change == nullptr || change->event != moment.view.position.events) return std::nullopt;
  const std::string tick = why::tick_text(change->at);
  const sim::Fact* arrival = analysis::arrival_behind(moment, *change);
  why::Answer answer;
  if (node.vote == node.id) {
    answer.reason =
        phrase("at tick {1}, {2} started an election for term {3}", tick, node.id, node.term);
  } else if (arrival != nullptr) {
    answer.reason = phrase("at tick {1}, {2} learned of term {3} from {4}", tick, node.id,
                           node.term, arrival->from.node);
    why::tell_origin_of_term(moment, *change, answer);
  } else {
    return std::nullopt;
  }
  for (why::Cause& event : answer.events)
    event.text = words::narrate(*analysis::find_fact(moment.facts, event.fact)).what;
  return answer;
}

Phrase false_part_title(const explain::LinePart& part, const scenario::Statement& failed) {
  const std::uint64_t line = failed.place.line;
  const bool waits = std::holds_alternative<scenario::Until>(failed.what);
  // A key keeps its case.
  const Phrase found = std::holds_alternative<scenario::ValueIs>(part.predicate.what)
                           ? part.found
                           : part.found.capitalised();
  if (!part.wanted) {
    return waits ? phrase("{1}, but line {2} waits for that to end", found, line)
                 : phrase("{1}, but line {2} rules that out", found, line);
  }
  const Phrase expected = std::holds_alternative<scenario::Converged>(part.predicate.what)
                              ? phrase("the nodes to converge")
                              : part.expected;
  return waits ? phrase("{1}, but line {2} waits for {3}", found, line, expected)
               : phrase("{1}, but line {2} expects {3}", found, line, expected);
}

}  // namespace

FalsePart::FalsePart(explain::LinePart part, const Witnessed& at_boot) : part_(std::move(part)) {
  held_ = at_boot.session.holds(part_.predicate) == part_.wanted;
  node_ = node_in_elections(part_);
  if (!part_.wanted) return;
  if (const auto* value = std::get_if<scenario::ValueIs>(&part_.predicate.what))
    value_.emplace(*value);
  if (const auto* result = std::get_if<scenario::ResultIs>(&part_.predicate.what))
    read_ = value_to_read(at_boot, *result);
  if (read_) value_.emplace(*read_);
}

void FalsePart::on_fact(const sim::Fact& fact) {
  if (fact.kind == sim::FactKind::kSend && waiting_client_ != 0 &&
      fact.to.client == waiting_client_)
    replier_ = fact.from.node;
}

void FalsePart::look(const Witnessed& seen) {
  const bool holds = seen.session.holds(part_.predicate) == part_.wanted;
  const sim::NodeView* node = seen.session.view().node(node_);
  const bool has_new_term = node != nullptr && std::exchange(term_, node->term) < node->term;
  if (std::exchange(held_, holds) && !holds) {
    explain::LinePart then = part_;
    explain::describe_part(then, seen.session.view());
    turn_ = {seen.session.position(), 0, phrase("now {1}", then.found)};
    at_turn_ = has_new_term ? origin_of_new_term(seen.session, *node) : std::nullopt;
  }
  if (value_) value_->look(seen);
  if (const auto* result = std::get_if<scenario::ResultIs>(&part_.predicate.what))
    follow_request(seen, *result);
}

void FalsePart::follow_request(const Witnessed& seen, const scenario::ResultIs& expected) {
  const sim::Requests& requests = seen.session.view().requests;
  if (expected.request == 0 || expected.request > requests.size()) return;
  const sim::RequestView& request = requests[expected.request - 1];
  waiting_client_ = request.outcome == sim::Outcome::kPending ? request.client : 0;
  if (!write_ && sim::is_write(request.request.operation))
    write_.emplace(request.id, raft::kNoNode);
  if (write_) write_->look(seen.session, seen.lives, seen.faults);
  const raft::NodeId node = std::exchange(replier_, {});
  if (!read_ || node == raft::kNoNode) return;
  replies_.erase(node);
  if (seen.session.holds({scenario::ValueIs{node, read_->key, read_->value}})) return;
  Reason& reason = replies_[node] = value_->explain(seen, node);
  const sim::Position at = seen.session.position();
  reason.clauses.insert(reason.clauses.begin(),
                        phrase("here is how things stand at tick {1}, when {2} answers r{3}",
                               sim::short_text({at.at.millis}), node, expected.request));
  reason.events.push_back({at, 0, phrase("{1} answers r{2}", node, expected.request)});
}

Reason FalsePart::reason_without_title(const Witnessed& seen) const {
  const sim::ClusterView& view = seen.session.view();
  const auto* value = std::get_if<scenario::ValueIs>(&part_.predicate.what);
  if (value != nullptr && view.node(value->node) != nullptr) {
    if (value_) return value_->explain(seen, value->node);
    const Phrase origin = origin_words(seen, value->node, value->key);
    if (!origin.empty()) return {.clauses = {origin}};
  }
  if (!replies_.empty()) {
    const sim::RequestView& read =
        view.requests[std::get<scenario::ResultIs>(part_.predicate.what).request - 1];
    if (read.outcome == sim::Outcome::kOk && replies_.contains(read.answered))
      return replies_.at(read.answered);
  }
  Reason reason = reason_at_failure(seen.session, part_);
  if (!write_) return reason;
  if (write_->refusal()) reason.answer = write_->refusal();
  reason.events_title = phrase("what happened to the write of {1}",
                               writer_name(seen, view.requests[write_->request() - 1]));
  reason.events = write_->events();
  return reason;
}

Reason FalsePart::explain(const Witnessed& seen, const scenario::Statement& failed) const {
  Reason reason = reason_without_title(seen);
  // Only the present explains a role, unless the node was deposed and still runs.
  const sim::NodeView* node = seen.session.view().node(node_);
  const bool ignores_turn = std::holds_alternative<scenario::RoleIs>(part_.predicate.what) &&
                            (node == nullptr || node->state == sim::NodeState::kDown);
  // An `until` is about what still keeps the condition from coming true.
  if (at_turn_ && !ignores_turn && !std::holds_alternative<scenario::Until>(failed.what))
    reason = {.answer = at_turn_};
  reason.title = false_part_title(part_, failed);
  reason.wrong = part_.actual;
  if (reason.events.empty() && reason.answer) {
    reason.events_title = {};
    reason.events = reason.answer->events;
  }
  // Any write disturbs a converged cluster for a moment, so that event explains nothing.
  if (turn_ && !ignores_turn && !std::holds_alternative<scenario::Converged>(part_.predicate.what))
    reason.events.push_back(*turn_);
  sort_by_time(reason.events);
  return reason;
}

}  // namespace script
