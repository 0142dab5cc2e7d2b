#include "app/simulation/analysis/timers.h"

#include <algorithm>
#include "app/simulation/analysis/applying.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/entry_history.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/situation.h"

namespace analysis {
namespace {

// Returns when a count of the node's ticks reaches its limit.
sim::Instant when_count_reaches(const NodeView& node, std::uint64_t count, std::uint64_t limit) {
  const std::uint64_t further = count < limit ? limit - count - 1 : 0;
  const std::uint64_t millis = sim::ticks(further).millis * node.clock.denominator;
  return node.next_tick + sim::Duration{(millis + node.clock.numerator - 1) / node.clock.numerator};
}

// An own core may report a timer that never counts, or that never fires.
bool is_timer_seen_to_run(const ClusterView& view, const NodeView& node) {
  return node.timer && (view.config.program == nullptr ||
                        (node.timer->elapsed > 0 && node.timer->elapsed <= node.timer->limit));
}

// True if the leader sends the node heartbeats that it would accept.
bool is_sent_heartbeats(const NodeView& node, const NodeView& leader) {
  return is_up(leader) && leads(leader) && is_up(node) && node.id != leader.id &&
         node.term <= leader.term && raft::is_member(leader.config, node.id);
}

// Held heartbeats count: they wait for the user, not for a timer.
bool has_living_leader(const ClusterView& view, const NodeView& node) {
  return leads(node) || std::any_of(view.nodes.begin(), view.nodes.end(), [&](const auto& other) {
           return is_sent_heartbeats(node, other) &&
                  on_link(view, other.id, node.id).flow() != Flow::kBlocked;
         });
}

bool waits_to_campaign(const ClusterView& view, const NodeView& node) {
  return is_up(node) && !has_living_leader(view, node) && raft::is_voter(node.config, node.id) &&
         node.reason.empty();
}

bool could_win_election(const ClusterView& view, const NodeView& node) {
  const auto would_vote = [&](NodeId id) {
    if (!can_talk(view, node.id, id)) return false;
    const NodeView& voter = *view.node(id);
    return (!has_newer_log(voter, node) ||
            voter.mistakes.has(raft::Mistake::kVoteWithoutLogCheck)) &&
           !(voter.options.check_quorum && has_living_leader(view, voter));
  };
  return tally(view, node, would_vote).is_majority();
}

// True if the node can neither win nor make a leader step down.
bool campaigns_in_vain(const ClusterView& view, const NodeView& node) {
  const auto is_disturbed = [&](const NodeView& other) {
    return !node.options.pre_vote && !other.options.check_quorum && is_up(other) &&
           is_open(view, node.id, other.id) && has_living_leader(view, other);
  };
  return !could_win_election(view, node) &&
         std::none_of(view.nodes.begin(), view.nodes.end(), is_disturbed);
}

bool has_seen_failed_election(const NodeView& node) {
  return is_candidate(node) ||
         (node.leader == raft::kNoNode &&
          (node.options.pre_vote || node.term > term_in_log(node, node.last)));
}

bool is_working_leader(const ClusterView& view, const NodeView& node) {
  return is_up(node) && leads(node) && reach_of(view, node).is_majority();
}

bool can_serve_clients(const ClusterView& view) {
  return std::any_of(view.nodes.begin(), view.nodes.end(), [&](const NodeView& node) {
    return is_working_leader(view, node) && node.transferee == raft::kNoNode;
  });
}

// After a timeout, a client shuns the silent node for a while, even if all others name it.
bool shuns_leader(const ClusterView& view, const sim::RequestView& request) {
  constexpr sim::Duration kTimeToFindIt = sim::ticks(4);
  const NodeView *leader = view.node(view.leader), *asked = view.node(request.asked);
  return request.timeouts > 0 && request.attempts > request.timeouts + 1 && leader != nullptr &&
         asked != nullptr && asked != leader && is_up(*asked) && asked->leader == leader->id &&
         leader->role_since + kTimeToFindIt < view.position.at;
}

bool confirms_a_read(const ClusterView& view, const NodeView& leader) {
  const auto waits_here = [&](std::uint64_t id) {
    const sim::RequestView& request = view.requests[id - 1];
    const sim::Operation operation = request.request.operation;
    return request.asked == leader.id && request.passage == sim::Passage::kArrived &&
           (sim::is_read(operation) || operation == sim::Operation::kReadIndex) &&
           !awaited_apply(view, request, leader.id);
  };
  return std::any_of(view.open_requests.begin(), view.open_requests.end(), waits_here) &&
         is_working_leader(view, leader) && outlook_of_commit(view, leader).flow != Flow::kBlocked;
}

// True if a heartbeat and its answer would change one of the two nodes.
bool heartbeat_brings_news(const ClusterView& view, const NodeView& leader, const NodeView& node) {
  if (!leads(leader) || node.id == leader.id || !raft::is_member(leader.config, node.id))
    return false;
  if (node.term > leader.term) {
    const sim::NodeOptions& options = node.options;
    return (options.pre_vote || options.check_quorum || options.answer_old_terms) &&
           can_talk(view, leader.id, node.id);
  }
  if (node.term < leader.term || (node.leader != leader.id && !node.unknown.leader))
    return is_up(node) && is_open(view, leader.id, node.id);
  const raft::Progress* known = progress_of(leader, node.id);
  const bool lags = node.last < leader.last || node.commit < leader.commit ||
                    (known != nullptr && known->match < leader.last);
  // A slow disk that has nothing to write is not in the way.
  const bool waits_for_disk = at_disk(view, node).flow() == Flow::kStalled &&
                              (node.pending_epochs > 0 || has_full_disk(node));
  return (lags || confirms_a_read(view, leader)) && can_talk(view, leader.id, node.id) &&
         !waits_for_disk;
}

bool client_traffic_matters(const ClusterView& view, const sim::MessageView& message) {
  const bool is_answer = message.to.client != 0;
  for (const std::uint64_t id : view.open_requests) {
    const sim::RequestView& request = view.requests[id - 1];
    if (request.client != (is_answer ? message.to : message.from).client) continue;
    const bool was_never_refused = request.attempts == request.timeouts + 1;
    return request.attempts == 1 || (is_answer && (!message.refusal || was_never_refused)) ||
           (can_serve_clients(view) && !shuns_leader(view, request));
  }
  return false;
}

bool message_matters(const ClusterView& view, const sim::MessageView& message, bool was_idle) {
  const Course course = course_of(view, message);
  if (course != Course::kArrives && !is_lost(course)) return false;
  const NodeView *from = view.node(message.from.node), *to = view.node(message.to.node);
  if (from == nullptr || to == nullptr) return client_traffic_matters(view, message);
  if (message.message == nullptr) return !is_lost(course);  // a part of a snapshot
  const raft::Message& content = *message.message;
  const bool is_answer = raft::is_reply(content.type);
  const NodeView &asker = is_answer ? *to : *from, &asked = is_answer ? *from : *to;
  if (is_vote_type(message.type)) return !was_idle || !campaigns_in_vain(view, asker);
  if (is_lost(course)) return false;
  // An own core may send appends without entries as its heartbeats.
  const bool replicates = is_heartbeat_type(message.type) ||
                          content.type == raft::MessageType::kAppend ||
                          content.type == raft::MessageType::kAppendReply;
  if (!replicates || content.term > to->term || heartbeat_brings_news(view, asker, asked))
    return true;
  if (content.term < to->term) return false;
  if (is_answer) {
    const raft::Progress* known = progress_of(asker, asked.id);
    return !content.reject && content.index > (known != nullptr ? known->match : asker.commit);
  }
  const bool has_new_entry =
      !content.entries.empty() &&
      term_at(view, asked, content.entries.back()->index) != content.entries.back()->term;
  // The last heartbeat of a leader decides when the follower times out.
  return has_new_entry || !is_sent_heartbeats(asked, asker) ||
         on_link(view, asker.id, asked.id).flow() == Flow::kBlocked;
}

// Nobody wants to watch such a message all its way, so its arrival counts as a timer without an
// owner.
bool is_long_delayed(const ClusterView& view, const sim::MessageView& message) {
  constexpr sim::Duration kLongDelay = sim::ticks(20), kLastPart{500};
  return message.due && *message.due >= message.sent + kLongDelay &&
         *message.due > view.position.at + kLastPart;
}

void keep_earlier_timer(AwaitedTimer& first, const AwaitedTimer& other) {
  if (first.kind == AwaitedTimer::Kind::kNone || other.by < first.by) first = other;
}

bool may_fail_to_write(const NodeView& node) {
  return node.disk_fault != sim::DiskFaultKind::kOk || node.damage || node.trap;
}

void add_timers_of(const ClusterView& view, const NodeView& node, bool was_idle,
                   AwaitedTimer& first) {
  using enum AwaitedTimer::Kind;
  const auto add = [&](AwaitedTimer::Kind kind, sim::Instant by) {
    keep_earlier_timer(first, {kind, {node.id}, by});
  };
  const bool campaigns = waits_to_campaign(view, node);
  // Amid a wait, only a failing election makes a node without a leader write.
  if (node.pending_epochs > 0 &&
      !(was_idle && campaigns && at_disk(view, node).flow() == Flow::kFree))
    add(kDisk, node.disk_busy_until);
  if (node.applying && !node.waits_for_room)
    add(may_fail_to_write(node) ? kNotKnown : kApply, node.applying->due);
  const bool is_built_in = view.config.program == nullptr;
  const auto lags = [&](const NodeView& other) { return heartbeat_brings_news(view, node, other); };
  if (leads(node) && std::any_of(view.nodes.begin(), view.nodes.end(), lags))
    add(kHeartbeat, next_heartbeat(node));
  if (leads(node) && is_built_in &&
      (node.transferee != raft::kNoNode || (node.options.check_quorum && is_cut_off(view, node))))
    add(kLeaderCheck, when_count_reaches(node, node.timer->elapsed, node.options.election_tick));
  if (!campaigns || (has_seen_failed_election(node) && campaigns_in_vain(view, node))) return;
  if (!node.timer)
    return add(kNotKnown, when_count_reaches(node, 0, 2 * node.options.election_tick));
  add(is_timer_seen_to_run(view, node) ? kElection : kNotKnown,
      when_count_reaches(node, node.timer->elapsed, node.timer->limit));
}

// A client that asks only once waits for its timer only if no answer can come any more.
bool timer_helps_client(const ClusterView& view, const sim::RequestView& request) {
  if (request.request.via == raft::kNoNode) return can_serve_clients(view);
  return request.passage != sim::Passage::kSent && request.passage != sim::Passage::kArrived;
}

// True if a heartbeat surely resets the node's timer in time, again and again.
bool is_kept_from_campaigning(const ClusterView& view, const NodeView& node) {
  return std::any_of(view.nodes.begin(), view.nodes.end(), [&](const NodeView& leader) {
    return is_sent_heartbeats(node, leader) && node.clock == leader.clock &&
           node.clock.numerator <= node.clock.denominator &&
           on_link(view, leader.id, node.id).flow() == Flow::kFree &&
           sim::ticks(leader.options.heartbeat_tick + 1).millis + sim::kHealthyDelay.millis <
               sim::ticks(node.options.election_tick).millis &&
           next_heartbeat(leader) + sim::kHealthyDelay <
               when_count_reaches(node, node.timer->elapsed, node.timer->limit);
  });
}

// The view does not have the size of a log in bytes, so that limit may always be reached.
bool may_compact_soon(const NodeView& node) {
  const std::uint64_t count =
      node.applied.value - std::min(node.applied, node.snapshot_index).value;
  const sim::NodeOptions& options = node.options;
  return leads(node) && count >= 2 &&
         (options.log_gc_bytes > 0 || (options.log_gc_count > 0 && count >= options.log_gc_count));
}

bool may_act_by_itself(const ClusterView& view, const NodeView& node) {
  if (!is_up(node)) return false;
  if (!node.timer || node.making_snapshot || !node.transfers.empty() || may_compact_soon(node) ||
      may_fail_to_write(node) || has_full_disk(node))
    return true;
  AwaitedTimer timer;
  add_timers_of(view, node, false, timer);
  if (timer.kind != AwaitedTimer::Kind::kNone) return true;
  // With check-quorum, a leader may step down, or commit when the previous lease has ended.
  if (leads(node))
    return node.options.check_quorum &&
           (node.commit < node.last || outlook_of_commit(view, node).flow != Flow::kFree);
  return has_living_leader(view, node) && !is_kept_from_campaigning(view, node);
}

}  // namespace

std::optional<std::uint64_t> ticks_left(const NodeView& node) {
  if (!node.timer) return std::nullopt;
  return node.timer->elapsed < node.timer->limit ? node.timer->limit - node.timer->elapsed : 1;
}

std::optional<sim::Instant> timeout_of(const ClusterView& view, const NodeView& node) {
  const auto may_reset = [&](const sim::MessageView& message) {
    return message.to.node == node.id && message.from.client == 0 && message.term >= node.term &&
           course_of(view, message) <= Course::kUnsent;
  };
  if (!is_timer_seen_to_run(view, node) || waiting_change(node) || !waits_to_campaign(view, node) ||
      front_runner(view) != nullptr ||
      std::any_of(view.messages.begin(), view.messages.end(), may_reset))
    return std::nullopt;
  const sim::Instant at = when_count_reaches(node, node.timer->elapsed, node.timer->limit);
  // A write that takes long may hold the node's vote, and then its end resets the timer. If it
  // holds the term, the election waits for it.
  const bool writes_long =
      node.pending_epochs > 0 &&
      (node.timer->elapsed > 0 || at_disk(view, node).flow() == Flow::kStalled);
  // A node that finds its disk full may not lead.
  if (node.applying && may_fail_to_write(node)) return std::nullopt;
  if (writes_long && (node.vote != raft::kNoNode || node.disk_busy_until > at)) return std::nullopt;
  return at;
}

const NodeView* next_candidate(const ClusterView& view) {
  const NodeView* first = nullptr;
  sim::Instant earliest{UINT64_MAX};
  for (const NodeView& node : view.nodes) {
    if (!waits_to_campaign(view, node) || !could_win_election(view, node)) continue;
    const auto at = timeout_of(view, node);
    if (!at) return nullptr;
    if (*at < earliest) first = &node;
    earliest = std::min(earliest, *at);
  }
  return first;
}

sim::Instant next_heartbeat(const NodeView& leader) {
  return when_count_reaches(leader, leader.heartbeat_elapsed, leader.options.heartbeat_tick);
}

AwaitedTimer awaited_timer(const ClusterView& view, bool was_idle) {
  AwaitedTimer first;
  for (const NodeView& node : view.nodes) {
    if (node.unknown.disk) return {};
    if (is_up(node)) add_timers_of(view, node, was_idle, first);
  }
  for (const std::uint64_t id : view.open_requests) {
    const sim::RequestView& request = view.requests[id - 1];
    if (shuns_leader(view, request) && timer_helps_client(view, request)) {
      keep_earlier_timer(first, {AwaitedTimer::Kind::kNotKnown,
                                 {{}, request.client},
                                 view.position.at + view.config.client_timeout});
      continue;
    }
    const sim::Instant until = wait_of(view, request)->until;
    if ((first.kind == AwaitedTimer::Kind::kNone || until < first.by) &&
        timer_helps_client(view, request))
      first = {AwaitedTimer::Kind::kClient, {{}, request.client}, until, id};
  }
  const auto matters = [&](const sim::MessageView& message) {
    return !is_long_delayed(view, message) && message_matters(view, message, was_idle);
  };
  for (const sim::MessageView& message : view.messages) {
    if (is_long_delayed(view, message) && message_matters(view, message, was_idle))
      keep_earlier_timer(first, {AwaitedTimer::Kind::kNotKnown, {}, *message.due});
  }
  const bool waits = first.kind != AwaitedTimer::Kind::kNone &&
                     std::none_of(view.messages.begin(), view.messages.end(), matters);
  return waits ? first : AwaitedTimer{};
}

bool is_at_rest(const ClusterView& view) {
  const auto may_act = [&](const NodeView& node) { return may_act_by_itself(view, node); };
  const auto matters = [&](const auto& message) { return message_matters(view, message, false); };
  const auto may_go_on = [&](std::uint64_t id) {
    return timer_helps_client(view, view.requests[id - 1]);
  };
  return view.config.program == nullptr &&
         std::none_of(view.nodes.begin(), view.nodes.end(), may_act) &&
         std::none_of(view.messages.begin(), view.messages.end(), matters) &&
         std::none_of(view.open_requests.begin(), view.open_requests.end(), may_go_on);
}

}  // namespace analysis
