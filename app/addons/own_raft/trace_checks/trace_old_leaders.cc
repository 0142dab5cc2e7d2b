#include "app/addons/own_raft/trace_checks/trace_old_leaders.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace check {

using sim::FactKind;
using words::phrase;

namespace {

// etcd sends the new term to a deposed leader in an append-reply that accepts index 0. That is not
// an acknowledgement.
bool acknowledges(const TraceRecord& reply) {
  if (reply.type != "append-reply" || reply.reject == true) return false;
  return reply.index ? reply.index->value > 0 : reply.reject.has_value();
}

}  // namespace

TraceOldLeaders::TraceOldLeaders(const Seen& seen, const Model& model,
                                 TraceDifferences& differences)
    : model_(model),
      differences_(differences),
      leaderships_(seen.leaderships),
      knows_leaders_(seen.termless_leader.empty()) {}

void TraceOldLeaders::look(const TraceRecord& record, const sim::Fact& fact) {
  const NodeModel& node = model_.node(fact.node);
  std::map<Term, Index>& longest = longest_logs_[fact.node];
  const Index so_far = longest.empty() ? Index{} : longest.rbegin()->second;
  longest[node.term] = std::max(so_far, node.log.last());
  if (const auto term = term_led(record)) {
    last_led_[fact.node] = std::max(last_led_[fact.node], *term);
  }
  if (is_start(fact.kind)) requests_.erase(fact.node);
  if (!is_term_certain(record) || !knows_leaders_) return;
  if (fact.kind == FactKind::kReceive && is_leaders_request(record.type)) see_request(record, fact);
  const bool replies = record.type == "append-reply" || record.type == "heartbeat-reply";
  if (fact.kind == FactKind::kSend && replies) see_reply(record, fact);
}

std::optional<Term> TraceOldLeaders::deposed_in(NodeId leader, Term term) const {
  const auto led = last_led_.find(leader);
  if (led == last_led_.end() || led->second >= term || leaderships_.contains({leader, term})) {
    return std::nullopt;
  }
  return led->second;
}

void TraceOldLeaders::see_request(const TraceRecord& record, const sim::Fact& fact) {
  if (!record.from) return;
  const NodeId leader = record.from->node;
  const auto term = record.message_term ? record.message_term : deposed_in(leader, fact.term);
  const bool outdated = term && *term < fact.term;
  Requests& requests = requests_[fact.node][leader];
  ++(outdated ? requests.outdated : requests.current);
  requests.newest_outdated = outdated ? term : std::nullopt;
}

std::optional<Term> TraceOldLeaders::answer(Requests& requests, bool acknowledges) {
  // If in doubt, assume that an acknowledgement answers a current request, and any other reply an
  // outdated one.
  if (requests.outdated > 0 && (!acknowledges || requests.current == 0)) {
    --requests.outdated;
    return requests.newest_outdated;
  }
  if (requests.current > 0) --requests.current;
  return std::nullopt;
}

void TraceOldLeaders::see_reply(const TraceRecord& record, const sim::Fact& fact) {
  if (!record.to) return;
  const NodeId leader = record.to->node;
  const bool yes = acknowledges(record);
  const auto outdated = answer(requests_[fact.node][leader], yes);
  if (!yes) return;
  if (outdated) return report(fact, leader, *outdated);
  const Term term = record.message_term.value_or(fact.term);
  if (term >= fact.term) {
    if (const auto old_term = deposed_in(leader, term)) report(fact, leader, *old_term);
  } else if (record.index && took_later(fact.node, term, *record.index)) {
    report(fact, leader, term);
  }
}

// Returns true if the follower's log reached `index` only after the follower had left `term`.
bool TraceOldLeaders::took_later(NodeId follower, Term term, Index index) const {
  const std::map<Term, Index>& longest = longest_logs_.at(follower);
  const auto after = longest.upper_bound(term);
  const Index then = after == longest.begin() ? Index{} : std::prev(after)->second;
  return index > then && model_.node(follower).log.has(index);
}

void TraceOldLeaders::report(const sim::Fact& fact, NodeId leader, Term old_term) {
  if (!reported_.emplace(fact.node, fact.term).second) return;
  const NodeModel& node = model_.node(fact.node);
  Violation violation =
      violation_at(Property::kLeaderCompleteness, fact,
                   phrase("{1} is in term {2}, but acknowledges an append of {3}, leader "
                          "of the older term {4}: it has to reject it",
                          fact.node, fact.term, leader, old_term),
                   note_of(node.term == fact.term ? node.term_source : source_of(fact),
                           phrase("the term of {1} was {2}", fact.node, fact.term)),
                   {fact.node, leader});
  differences_.report(BrokenRule::kOldLeader, std::move(violation));
}

}  // namespace check
