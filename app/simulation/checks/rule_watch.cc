#include "app/simulation/checks/rule_watch.h"

#include <algorithm>

namespace check {
namespace {

using raft::MessageType;
using sim::FactKind;

// A program may stop waiting for a reply. A lab's Call() does so after 15 ticks.
constexpr sim::Duration kLateReply = sim::ticks(12);
constexpr std::uint64_t kHeartbeatsInATimeout = 10;

bool comes_from_leader(MessageType type) {
  return type == MessageType::kAppend || type == MessageType::kHeartbeat ||
         type == MessageType::kSnapshot;
}

// Returns the lowest reading of an accepting reply to a known request.
std::optional<Index> least_acknowledged(const Flight& reply) {
  const Said& said = reply.letter.said;
  if (said.type != MessageType::kAppendReply || said.reject != false) return std::nullopt;
  const Index index = said.index.value_or(Index{});
  if (!reply.sure) return index;
  const Index sent = reply.request->said.last;
  return index.value == 0 ? sent : std::min(index, sent);
}

}  // namespace

void RuleWatch::add(Difference difference) {
  found_.push_back(std::make_shared<const Difference>(std::move(difference)));
}

std::vector<Difference> RuleWatch::list() const {
  std::vector<Difference> out;
  out.reserve(found_.size());
  for (const auto& difference : found_) out.push_back(*difference);
  // Otherwise nothing shows that the leader knows of the refusals, or what it sends.
  if (reported_.reply_arrivals && reported_.append_indexes) refusals_.add_to(out);
  // A wrong `match` comes before the commit that it causes in the same event.
  const auto rank = [](const Difference& one) {
    return std::pair(one.at.events, !one.name.starts_with("match-"));
  };
  std::stable_sort(out.begin(), out.end(),
                   [&rank](const Difference& a, const Difference& b) { return rank(a) < rank(b); });
  return out;
}

void RuleWatch::pass_time(Node& node, sim::Instant now) {
  if (now <= node.seen) return;
  const std::uint64_t passed = (now - std::exchange(node.seen, now)).millis;
  if (node.runs) node.state.ran.millis += passed * node.clock.numerator / node.clock.denominator;
}

std::optional<Flight> RuleWatch::on_fact(const sim::Fact& fact, const std::optional<Said>& said,
                                         const sim::Position& at) {
  client_acted_ = client_acted_ || fact.client != 0;
  if (said && fact.kind == FactKind::kDrop) exchanges_.drop(fact);
  if (said && fact.kind == FactKind::kDuplicate) exchanges_.duplicate(fact, *said);
  if (fact.node == raft::kNoNode) return std::nullopt;
  Node& node = nodes_[fact.node];
  pass_time(node, fact.at);
  exchanges_.follow(fact);
  if (fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt) {
    node = {};
    node.runs = false;
  }
  if (!tells_state(fact)) return std::nullopt;
  take_state(node, fact, at);
  std::optional<Flight> flight;
  if (said && fact.kind == FactKind::kReceive) {
    received(node, exchanges_.receive(fact, *said, at, reported_), fact, at);
  } else if (said) {
    flight = exchanges_.send(fact, *said, reported_);
    sent(node, *flight, fact, at);
  }
  node.majorities.follow(node.state, at);
  if (!reported_.views) after_line(node, fact, at);
  return flight;
}

void RuleWatch::take_state(Node& node, const sim::Fact& fact, const sim::Position& at) {
  WatchedNode& state = node.state;
  if (is_start(fact.kind)) {
    node = {};
    node.timer_reset = node.seen = fact.at;
  }
  if (!state.members && !members_vary_ && !reported_.servers.empty()) {
    state.members.emplace().voters = reported_.servers;
  }
  if (fact.kind == FactKind::kPause || fact.kind == FactKind::kResume) {
    node.runs = fact.kind == FactKind::kResume;
    node.timer_reset = fact.at;
  }
  state.id = fact.node;
  if (fact.term != state.term) {
    node.majorities.term_is_over(state);
    node.acknowledgements.new_term();
    state.term = fact.term;
    state.own_from.reset();
    state.leads = node.resigned = false;
  }
  state.role = fact.role;
  if (fact.role == Role::kLeader) {
    state.leads = true;
  } else if (state.leads && (reported_.simulated || fact.kind == FactKind::kRole)) {
    state.leads = false;
    node.resigned = true;
  }
  state.applied = fact.applied;
  state.commit = std::max(fact.commit, fact.applied);
  take_log(node, fact, at);
}

void RuleWatch::take_log(Node& node, const sim::Fact& fact, const sim::Position& at) const {
  WatchedNode& state = node.state;
  if (fact.kind == FactKind::kAppend || is_start(fact.kind)) {
    for (const raft::EntryPtr& entry : fact.entries) {
      if (entry->type != raft::EntryType::kNormal) state.last_change = entry->index;
      if (entry->term == state.term && !state.own_from) state.own_from = entry->index;
      if (!reported_.writes || is_start(fact.kind)) state.stored = entry->index;
    }
  }
  if (fact.kind == FactKind::kTruncate && fact.core.index.value > 0) {
    const Index kept = raft::previous_index(fact.core.index);
    state.stored = std::min(state.stored, kept);
    if (state.last_change > kept) state.last_change = kept;
  }
  if (!fact.config.voters.empty()) {
    state.members = fact.config;
    node.majorities.members_changed();
  } else if (fact.kind == FactKind::kSnapshot && members_vary_) {
    state.members.reset();  // the snapshot has brought its own
  }
  if (fact.kind == FactKind::kAppend) node.appended = at;
  if (fact.kind != FactKind::kDurable) return;
  node.synced = at;
  state.stored = fact.core.index;
  if (state.leads && reported_.commits) node.majorities.count_copies(state, raft::kNoNode, at);
}

void RuleWatch::sent(Node& node, const Flight& flight, const sim::Fact& fact,
                     const sim::Position& at) {
  const Said& said = flight.letter.said;
  WatchedNode& state = node.state;
  if (said.type == MessageType::kAppendReply && !reported_.reply_arrivals) {
    append_answered(flight, fact, at);
  }
  if (said.type == MessageType::kVote) node.timer_reset = fact.at;
  if (!comes_from_leader(said.type) || said.term != state.term) return;
  // A trace need not have roles.
  if (!reported_.simulated && !node.resigned) state.leads = true;
  if (!state.leads) return;
  if (said.type != MessageType::kSnapshot && said.last == said.index.value_or(Index{})) {
    state.heartbeats = std::max(state.heartbeats, ++node.heartbeats[said.to]);
  }
  if (reported_.views && fact.content) {
    // A message with new entries leaves only once they are durable.
    const bool has_waited = node.synced == at && !fact.content->entries.empty();
    commit_notices_.sent(state, node.acknowledgements, flight.letter, *fact.content,
                         has_waited ? node.appended : at);
  }
  if (said.type != MessageType::kHeartbeat) refusals_.sent(flight.letter, fact, at, reported_);
  if (said.type == MessageType::kSnapshot && said.index) {
    node.acknowledgements.sent_snapshot(state, said.to, *said.index, at, found_);
  }
}

// Returns true if the reply answers a request of the node's term, in time, and is no copy.
bool RuleWatch::must_heed(const Node& node, const Flight& reply, sim::Instant now) const {
  const Term term = node.state.term;
  if (!reply.request || reply.letter.copy || reply.request->said.term != term) return false;
  const Term answered_in = reply.letter.said.term;
  if (answered_in.value == 0 ? reply.sender_term > term : answered_in != term) return false;
  if (!reported_.simulated) return true;
  const std::uint64_t waited = (now - reply.request->sent).millis;
  return waited * node.clock.numerator <= kLateReply.millis * node.clock.denominator;
}

void RuleWatch::received(Node& node, const Flight& flight, const sim::Fact& fact,
                         const sim::Position& at) {
  const Said& said = flight.letter.said;
  const WatchedNode& state = node.state;
  commit_notices_.received(state, flight.letter, fact.last);
  if (said.type == MessageType::kTimeoutNow || said.type == MessageType::kTransferLeader) {
    node.elections.told_to_take_over(std::max(said.term, state.term));
  }
  if (comes_from_leader(said.type) && said.term >= state.term) {
    node.timer_reset = fact.at;
    if (state.role == Role::kCandidate) node.majorities.term_is_over(state);
    if (said.type != MessageType::kSnapshot && !flight.letter.copy) {
      node.elections.heard(flight.letter);
    }
  }
  if (!raft::is_reply(said.type)) return;
  old_replies_.received(state, said, at);
  const bool heeded = must_heed(node, flight, fact.at);
  if (said.type == MessageType::kVoteReply) {
    const bool counts = heeded && said.reject == false && state.role == Role::kCandidate;
    if (counts && !state.leads) node.majorities.voted(state, said.from, at);
    return;
  }
  if (said.type == MessageType::kAppendReply) append_answered(flight, fact, at);
  if (!state.leads) return;
  const auto surely = heeded ? least_acknowledged(flight) : std::nullopt;
  node.acknowledgements.replied(state, flight, fact.last, surely);
  if (surely && reported_.commits) node.majorities.acknowledged(state, said.from, *surely, at);
}

void RuleWatch::append_answered(const Flight& reply, const sim::Fact& fact,
                                const sim::Position& at) {
  const Said& said = reply.letter.said;
  if (said.answers_snapshot && !reply.request) return;
  const Node& leader = nodes_[said.to];
  const Term term = reported_.append_indexes ? leader.state.term : fact.term;
  if (said.reject != true) {
    // Only an exact reply says which entries the follower has.
    const bool exact = reply.sure && must_heed(leader, reply, fact.at);
    const auto index = exact ? least_acknowledged(reply) : std::nullopt;
    if (said.term.value != 0 && said.term != term) return;
    return refusals_.accepted(said.to, said.from, term, index.value_or(Index{}));
  }
  if (!reported_.append_indexes) {
    // The refusal itself has to say what is missing. Each one shows that the append was repeated.
    Letter request = reply.letter;
    request.said = {MessageType::kAppend, said.to, said.from, term, {}, said.index};
    refusals_.sent(request, fact, at, reported_);
    refusals_.refused(request, fact, at);
    return refusals_.sent(request, fact, at, reported_);
  }
  if (!leader.state.leads || !must_heed(leader, reply, fact.at)) return;
  if (reply.request->said.type == MessageType::kAppend) refusals_.refused(*reply.request, fact, at);
}

// A trace has no views, so its lines must show how much time a node has had.
void RuleWatch::after_line(Node& node, const sim::Fact& fact, const sim::Position& at) {
  WatchedNode& state = node.state;
  members_vary_ = members_vary_ || fact.kind == FactKind::kConfig;
  const bool campaigns = fact.kind == FactKind::kRole && fact.role == Role::kCandidate;
  if (campaigns && node.timer_reset && *node.timer_reset < fact.at) {
    longest_quiet_ = std::max(longest_quiet_, fact.at - *node.timer_reset);
  }
  if (campaigns || state.leads || fact.kind == FactKind::kVote) node.timer_reset = fact.at;
  state.timeout = std::max(sim::ticks(10), sim::Duration{longest_quiet_.millis / 2});
  if (campaigns) node.elections.judge(state, at, reported_, found_);
  if (fact.kind == FactKind::kSend) node.majorities.wait(state, at, kHeartbeatsInATimeout, found_);
}

void RuleWatch::after_event(const sim::ClusterView& view) {
  // Only a command changes all nodes. `campaign` leaves no fact, unlike a client's request.
  const bool may_campaign = view.changed_nodes == sim::kAllNodes && !client_acted_;
  client_acted_ = false;
  commit_notices_.see(view, found_);
  for (const sim::NodeView& shown : view.nodes) {
    Node& node = nodes_[shown.id];
    WatchedNode& state = node.state;
    pass_time(node, view.position.at);
    node.runs = shown.state == sim::NodeState::kUp && shown.pending_epochs == 0 && !shown.disk_full;
    node.clock = shown.clock;
    state.clock_fault = shown.clock.numerator != shown.clock.denominator;
    state.timeout = sim::ticks(shown.options.election_tick);
    state.heartbeat_tick = shown.options.heartbeat_tick;
    if (may_campaign) node.elections.excuse(state);
    if (shown.state != sim::NodeState::kUp) continue;
    if (state.members != shown.config) state.members = shown.config;
    node.elections.see(shown, view.position);
    node.elections.judge(state, view.position, reported_, found_);
    node.majorities.wait(state, view.position, 0, found_);
    if (!state.leads) continue;
    refusals_.see(shown, view.position);
    match_misleads_ = match_misleads_ || node.acknowledgements.begins_beyond_log(shown);
    if (!match_misleads_) node.acknowledgements.see(shown, view.position, found_);
  }
  old_replies_.explain(found_);
}

}  // namespace check
