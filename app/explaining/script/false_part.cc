#include "app/explaining/script/false_part.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "app/explaining/explain/part_words.h"
#include "app/explaining/script/chain_entries.h"
#include "app/explaining/script/chain_requests.h"
#include "app/explaining/script/missing_value.h"
#include "app/explaining/script/part_reasons.h"
#include "app/explaining/script/surprise.h"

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

// If the answer says that its node needs a snapshot, this tells why the log was compacted.
void tell_compaction_behind(Chain& chain, const why::Answer& answer) {
  for (const why::NodeLine& line : answer.nodes) {
    if (line.node != answer.question.node || !line.cause) continue;
    const auto is_cause = [&](const sim::Fact& fact) { return fact.id == line.cause->fact; };
    if (const sim::Fact* cause = chain.past.latest(is_cause)) tell_why_compacted(chain, *cause);
  }
}

// Adds what `why` says about the present. The chain has already told where a value comes from.
void add_present(const Witnessed& seen, const explain::LinePart& part, Reason& reason) {
  Reason present = reason_at_failure(seen.session, part);
  const bool waits = present.answer && why::asks_for_missing_thing(present.answer->question);
  const auto* result = std::get_if<scenario::ResultIs>(&part.predicate.what);
  const bool is_refusal = present.answer && result != nullptr && !present.answer->more.empty();
  // A write that waits for its commit is better explained by its entry than by the client's tries.
  if (result != nullptr && waits && present.answer->holds) {
    const sim::ClusterView& view = seen.session.view();
    const sim::RequestView& request = view.requests[result->request - 1];
    if (const auto entry = open_entry(seen, request); entry && !effective_entry(seen, request))
      present.answer = ask_why(seen.session, {why::Asks::kNotCommitted, {}, *entry});
  }
  if (reason.clauses.empty() || seen.session.view().config.program || is_refusal ||
      (waits && present.answer && present.answer->holds))
    reason.answer = std::move(present.answer);
  reason.clauses.insert(reason.clauses.end(), present.clauses.begin(), present.clauses.end());
}

void admit_unknown_reason(Chain& chain) {
  constexpr int kEventsShown = 5;
  chain.say(phrase("Raftarium does not know the reason; these are the latest events"));
  const sim::Fact* fact = nullptr;
  for (int i = 0; i < kEventsShown; ++i) {
    fact = chain.past.latest([](const sim::Fact&) { return true; },
                             fact != nullptr ? fact->id : analysis::Past::kNow);
    if (fact == nullptr) return;
    chain.add(fact);
  }
}

}  // namespace

FalsePart::FalsePart(explain::LinePart part, const Witnessed& at_boot) : part_(std::move(part)) {
  held_ = at_boot.session.holds(part_.predicate) == part_.wanted;
  const auto* result = std::get_if<scenario::ResultIs>(&part_.predicate.what);
  if (result != nullptr && part_.wanted) read_ = value_to_read(at_boot, *result);
}

void FalsePart::on_fact(const sim::Fact& fact) {
  if (fact.kind == sim::FactKind::kSend && waiting_client_ != 0 &&
      fact.to.client == waiting_client_)
    replier_ = fact.from.node;
}

void FalsePart::look(const Witnessed& seen) {
  const bool holds = seen.session.holds(part_.predicate) == part_.wanted;
  if (std::exchange(held_, holds) && !holds) {
    explain::LinePart then = part_;
    explain::describe_part(then, seen.session.view());
    turn_ = {seen.session.position(), 0, phrase("now {1}", then.found)};
  }
  if (const auto* result = std::get_if<scenario::ResultIs>(&part_.predicate.what))
    follow_request(seen, *result);
}

void FalsePart::follow_request(const Witnessed& seen, const scenario::ResultIs& expected) {
  const sim::Requests& requests = seen.session.view().requests;
  if (expected.request == 0 || expected.request > requests.size()) return;
  const sim::RequestView& request = requests[expected.request - 1];
  waiting_client_ = request.outcome == sim::Outcome::kPending ? request.client : 0;
  const raft::NodeId node = std::exchange(replier_, {});
  if (!read_ || node == raft::kNoNode) return;
  replies_.erase(node);
  const scenario::ValueIs value{node, read_->key, read_->value};
  if (seen.session.holds({value})) return;
  Reason& reason = replies_[node] = explain_missing_value(seen, value);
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
    return part_.wanted ? explain_missing_value(seen, *value)
                        : explain_actual_value(seen, value->node, value->key);
  }
  Reason reason;
  if (!replies_.empty()) {
    const sim::RequestView& read =
        view.requests[std::get<scenario::ResultIs>(part_.predicate.what).request - 1];
    if (read.outcome == sim::Outcome::kOk && replies_.contains(read.answered))
      reason = replies_.at(read.answered);
  }
  const bool is_explained = !reason.clauses.empty();
  Chain chain(seen, reason);
  follow_back(chain, part_);
  if (!is_explained) add_present(seen, part_, reason);
  return reason;
}

Reason FalsePart::explain(const Witnessed& seen, const scenario::Statement& failed) const {
  Reason reason = reason_without_title(seen);
  reason.title = false_part_title(part_, failed);
  reason.wrong = part_.actual;
  Chain chain(seen, reason);
  const bool has_chain = !reason.events.empty();
  if (reason.answer && replies_.empty()) tell_majority_for(chain, *reason.answer);
  if (reason.answer) tell_compaction_behind(chain, *reason.answer);
  if (reason.answer && !has_chain) {
    reason.events_title = {};
    reason.events.insert(reason.events.end(), reason.answer->events.begin(),
                         reason.answer->events.end());
  }
  if (reason.clauses.empty() && !reason.answer) admit_unknown_reason(chain);
  // Any write disturbs a converged cluster for a moment, so that event explains nothing.
  if (turn_ && !has_chain && !std::holds_alternative<scenario::Converged>(part_.predicate.what))
    reason.events.push_back(*turn_);
  sort_by_time(reason.events);
  return reason;
}

}  // namespace script
