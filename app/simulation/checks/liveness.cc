#include "app/simulation/checks/liveness.h"

#include "app/support/words/lists.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace check {

using words::phrase;
using words::Phrase;

namespace {

constexpr std::uint64_t kTimeoutsWithoutLeader = 10;
constexpr std::uint64_t kTimeoutsWithoutOutcome = 12;
constexpr std::ptrdiff_t kSplitsWorthNaming = 4;

bool more_than_half(const std::vector<sim::NodeId>& of, std::uint16_t nodes) {
  const auto in = std::count_if(
      of.begin(), of.end(), [nodes](sim::NodeId id) { return (nodes & sim::node_bit(id)) != 0; });
  return 2 * static_cast<std::uint64_t>(in) > of.size();
}

std::vector<sim::NodeId> list_of(std::uint16_t nodes) {
  std::vector<sim::NodeId> out;
  out.reserve(sim::kMaxNodes);
  for (std::uint64_t id = 1; id <= sim::kMaxNodes; ++id) {
    if ((nodes & sim::node_bit({id})) != 0) out.push_back({id});
  }
  return out;
}

words::Phrase names_of(std::uint16_t nodes) { return words::node_list(list_of(nodes)); }

sim::Duration times(sim::Duration timeout, std::uint64_t n) { return {timeout.millis * n}; }

// Elections are only sure to succeed if a round trip takes far less time than an election timeout
// (paper section 5.6). The request and the reply both wait for a disk. A slow disk counts as slow
// until it has finished the writes that it began.
bool disk_is_quick(const sim::NodeView& node, sim::Instant now) {
  const sim::Duration most{sim::ticks(node.options.election_tick).millis / 10};
  return node.options.sync_latency <= most && node.disk_busy_until <= now + most;
}

// A leader answers only what it has applied, and a change of members takes effect only then.
bool applies_quickly(const sim::NodeView& node) {
  const bool has_backlog =
      node.applying && node.applying->last < std::min(node.commit, node.durable);
  return node.options.apply_latency <= sim::ticks(node.options.election_tick) && !has_backlog;
}

// The greater pair belongs to the log that is more up to date (paper section 5.4.1).
std::pair<raft::Term, raft::Index> end_of_log(const sim::NodeView& node) {
  const bool has_entries = node.log != nullptr && node.first <= node.last;
  const raft::EntryPtr last = has_entries ? node.log->entry(node.last) : nullptr;
  return {last != nullptr ? last->term : node.snapshot_term, node.last};
}

bool is_answered(const sim::Fact& request) {
  const auto* ending = std::get_if<sim::Ending>(&request.detail);
  return ending != nullptr && ending->outcome != sim::Outcome::kUnknown;
}

}  // namespace

void LivenessChecks::on_fact(const sim::Fact& fact) {
  using sim::FactKind;
  switch (fact.kind) {
    case FactKind::kReceive:
      // A request from a client. A retry keeps the time of the first try.
      if (fact.from.client != 0 && fact.role == raft::Role::kLeader) {
        open_.try_emplace({fact.to.node, fact.from.client}, fact.at);
        overdue_from_ = std::min(overdue_from_, fact.at + shortest_limit());
      }
      return;
    case FactKind::kSend:
      if (fact.to.client != 0) open_.erase({fact.from.node, fact.to.client});
      return;
    case FactKind::kRequest:
      // If a client gives up and sends another request, it is still waiting for an answer.
      if (!is_answered(fact)) return;
      for (std::uint64_t node = 1; node <= sim::kMaxNodes; ++node)
        open_.erase({{node}, fact.client});
      return;
    case FactKind::kDrop: {
      const auto* loss = std::get_if<sim::Loss>(&fact.detail);
      if (loss == nullptr || *loss != sim::Loss::kCopyOfEnded) return;
      const auto open = open_.find({fact.to.node, fact.from.client});
      // The node dropped a duplicate of a finished request, which needs no answer.
      if (open != open_.end() && open->second == fact.at) open_.erase(open);
      return;
    }
    case FactKind::kRole:
    case FactKind::kCrash:
    case FactKind::kHalt:
      if (fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader) return;
      if (fact.kind == FactKind::kRole && fact.role == raft::Role::kCandidate) {
        Election& election = elections_.try_emplace(fact.term, Election{fact.at}).first->second;
        election.candidates |= sim::node_bit(fact.node);
      }
      std::erase_if(open_, [&](const auto& open) { return open.first.first == fact.node; });
      return;
    case FactKind::kStart:
    case FactKind::kRestart:
    case FactKind::kPause:
    case FactKind::kResume:
    case FactKind::kTerm:
    case FactKind::kVote:
    case FactKind::kAppend:
    case FactKind::kApply:
    case FactKind::kTruncate:
    case FactKind::kCommit:
    case FactKind::kDurable:
    case FactKind::kSnapshot:
    case FactKind::kDuplicate:
    case FactKind::kConfig:
    case FactKind::kCommand:
    case FactKind::kNote:
      return;
  }
}

void LivenessChecks::after_event(const sim::ClusterView& view, Findings& findings) {
  const bool changed = update_situation(view);
  if (changed) {
    find_majorities(view.position.at);
    // A follower that was down may have lost the snapshot chunks that it had received.
    for (auto& [leader, catch_up] : catch_ups_) {
      for (CatchUp::Peer& peer : catch_up.peers) peer.snapshot = {};
    }
  }
  if (find_outside_leader(view) || changed) overdue_from_ = {};
  find_leaderless(view, findings);
  if (open_.empty()) return catch_ups_.clear();
  track_catch_ups(view);
  find_unanswered(view.position, findings);
}

// A follower that catches up counts as progress. Finding where its log matches may take one round
// trip per entry (paper section 5.3, without its optimization). Sending the missing entries may
// take as long again. Neither phase can count as progress for ever: probing stops at the start of
// the log, and a match index beyond CatchUp::goal is ignored.
void LivenessChecks::track_catch_ups(const sim::ClusterView& view) {
  std::erase_if(catch_ups_,
                [&](const auto& known) { return !has_open_request(known.first, {UINT64_MAX}); });
  // Visit each leader once, however many requests it has open.
  for (auto open = open_.begin(); open != open_.end();) {
    const sim::NodeId id = open->first.first;
    open = open_.lower_bound({{id.value + 1}, 0});
    const sim::NodeView* leader = view.node(id);
    if (leader == nullptr) continue;
    const auto [place, first_look] = catch_ups_.try_emplace(id);
    CatchUp& catch_up = place->second;
    if (first_look) {
      catch_up.goal = leader->last;
      catch_up.goal_set = view.position.at;
    }
    catch_up.peers.resize(view.nodes.back().id.value);
    see_logs_grow(*leader, view.position.at, catch_up);
    see_chunks_arrive(*leader, view.position.at, catch_up);
  }
}

void LivenessChecks::see_logs_grow(const sim::NodeView& leader, sim::Instant now,
                                   CatchUp& catch_up) const {
  for (const sim::ProgressView& peer : leader.progress) {
    const raft::Progress& progress = peer.progress;
    if (peer.node.value > catch_up.peers.size()) continue;
    CatchUp::Peer& known = catch_up.peers[peer.node.value - 1];
    // The match index decreases if the follower was removed and added again.
    if (!known.known || progress.match < known.match) {
      known.known = true;
      known.next = progress.next;
      known.match = progress.match;
      continue;
    }
    const bool grows = progress.match > known.match;
    // The follower has reached the goal, and older requests are answered. Set the next goal.
    if (grows && known.match >= catch_up.goal && !has_open_request(leader.id, catch_up.goal_set)) {
      catch_up.goal = leader.last;
      catch_up.goal_set = now;
    }
    const bool probed = progress.state == raft::ProgressState::kProbe && progress.next < known.next;
    if (probed || (grows && known.match < catch_up.goal)) known.changed = now;
    if (probed) known.next = progress.next;
    known.match = progress.match;
  }
}

// Each snapshot chunk counts once, so a transfer that keeps restarting makes no progress. A
// transfer that waits for snapshot-rate is as fast as it may be.
void LivenessChecks::see_chunks_arrive(const sim::NodeView& leader, sim::Instant now,
                                       CatchUp& catch_up) {
  for (const kv::TransferStatus& transfer : leader.transfers) {
    if (transfer.to.value > catch_up.peers.size()) continue;
    CatchUp::Peer& known = catch_up.peers[transfer.to.value - 1];
    if (std::exchange(known.snapshot, transfer.index) != transfer.index) known.chunks = 0;
    if (transfer.acked <= known.chunks && !transfer.paced) continue;
    known.chunks = std::max(known.chunks, transfer.acked);
    known.changed = now;
    // Snapshot transfers that are queued also make progress, because their turn comes closer.
    for (const kv::TransferStatus& other : leader.transfers) {
      if (other.waiting && other.to.value <= catch_up.peers.size()) {
        catch_up.peers[other.to.value - 1].changed = now;
      }
    }
  }
}

// Returns true if the leader has a request open that it received at or before `at`.
bool LivenessChecks::has_open_request(sim::NodeId leader, sim::Instant at) const {
  return std::any_of(open_.lower_bound({leader, 0}), open_.lower_bound({{leader.value + 1}, 0}),
                     [at](const auto& open) { return open.second <= at; });
}

LivenessChecks::Situation::Node LivenessChecks::situation_of(const sim::NodeView& node,
                                                             bool quick_disk) {
  const bool up = node.state == sim::NodeState::kUp;
  return {up && node.disk_faults.empty() && !node.damage && quick_disk && applies_quickly(node),
          up && node.role == sim::RoleName::kLeader, node.term.value, node.hears,
          node.options.election_tick};
}

// Looks only at the node that the event has changed. Returns false if in doubt.
bool LivenessChecks::is_as_before(const sim::ClusterView& view) const {
  if (!disks_quick_) return false;
  if (view.changed_nodes == 0) return true;
  if (!std::has_single_bit(view.changed_nodes) || view.leader != leader_) return false;
  const auto place = static_cast<std::size_t>(std::countr_zero(view.changed_nodes));
  const sim::NodeView* node = view.node({place + 1});
  return node != nullptr && place < applied_.size() && node->applied == applied_[place] &&
         disk_is_quick(*node, view.position.at) &&
         situation_of(*node, true) == situation_.nodes[place] && node->config == situation_.config;
}

// Updates situation_ in place, because almost no event changes it.
bool LivenessChecks::update_situation(const sim::ClusterView& view) {
  if (is_as_before(view)) return false;
  disks_quick_ = true;
  // Nodes are indexed by id, and some ids may be unused. Those count as unhealthy nodes.
  const std::size_t places = view.nodes.empty() ? 0 : view.nodes.back().id.value;
  bool changed = situation_.nodes.size() != places;
  situation_.nodes.resize(places);
  applied_.resize(places);
  leader_ = view.leader;
  const sim::NodeView* newest = nullptr;
  std::uint64_t next = 1;
  const auto put = [&](std::uint64_t id, const Situation::Node& now) {
    Situation::Node& known = situation_.nodes[id - 1];
    changed = changed || known != now;
    known = now;
  };
  for (const sim::NodeView& node : view.nodes) {
    for (; next < node.id.value; ++next) put(next, {});
    next = node.id.value + 1;
    const bool quick = disk_is_quick(node, view.position.at);
    disks_quick_ = disks_quick_ && quick;
    put(node.id.value, situation_of(node, quick));
    applied_[node.id.value - 1] = node.applied;
    if (newest == nullptr || node.applied > newest->applied) newest = &node;
  }
  // Use the members known to the leader of the highest term. Without a leader, use those of the
  // node that has applied the most.
  if (const sim::NodeView* leader = view.node(view.leader)) newest = leader;
  const raft::ConfState none;
  const raft::ConfState& members = newest != nullptr ? newest->config : none;
  if (situation_.config != members) {
    situation_.config = members;
    changed = true;
  }
  return changed;
}

bool LivenessChecks::is_majority(const raft::ConfState& config, Nodes nodes) {
  // A joint configuration needs a majority of both halves (thesis section 4.3).
  return more_than_half(config.voters, nodes) &&
         (config.outgoing.empty() || more_than_half(config.outgoing, nodes));
}

bool LivenessChecks::is_healthy(const Situation& situation, Nodes nodes) {
  for (sim::NodeId id{1}; id.value <= situation.nodes.size(); ++id.value) {
    if ((nodes & sim::node_bit(id)) == 0) continue;
    const Situation::Node& node = situation.nodes[id.value - 1];
    const Nodes others = static_cast<Nodes>(nodes & ~sim::node_bit(id));
    if (!node.healthy || (node.hears & others) != others) return false;
  }
  return true;
}

// Finds the healthy majorities and their leaders. A majority that was already healthy keeps its
// start time.
void LivenessChecks::find_majorities(sim::Instant now) {
  Nodes members = 0;
  for (const auto* list : {&situation_.config.voters, &situation_.config.outgoing}) {
    for (const sim::NodeId id : *list) {
      if (id.value <= situation_.nodes.size())
        members = static_cast<Nodes>(members | sim::node_bit(id));
    }
  }
  std::vector<Majority> found;
  // Try every subset of the members, starting with the full set.
  for (Nodes nodes = members; nodes != 0; nodes = static_cast<Nodes>((nodes - 1) & members)) {
    if (!is_healthy(situation_, nodes) || !is_majority(situation_.config, nodes)) continue;
    const auto before = std::find_if(majorities_.begin(), majorities_.end(),
                                     [&](const Majority& m) { return m.nodes == nodes; });
    Majority majority{nodes, now, {}, {}};
    std::uint64_t highest = 0;
    for (const sim::NodeId id : list_of(nodes)) {
      const Situation::Node& node = situation_.nodes[id.value - 1];
      highest = std::max(highest, node.term);
      majority.timeout = std::max(majority.timeout, sim::ticks(node.election_tick));
    }
    for (const sim::NodeId id : list_of(nodes)) {
      const Situation::Node& node = situation_.nodes[id.value - 1];
      if (node.leads && node.term == highest) majority.leader = id;
    }
    if (before != majorities_.end()) majority.healthy_since = before->healthy_since;
    found.push_back(majority);
  }
  majorities_ = std::move(found);
  const bool led = std::any_of(majorities_.begin(), majorities_.end(),
                               [](const Majority& m) { return m.leader != raft::kNoNode; });
  if (led_ && !led) leaderless_since_ = now;
  led_ = led;
}

// A leader with a slow link, a slow disk or a pending disk fault is in no healthy majority. It
// still counts as leader while a majority answers it.
bool LivenessChecks::find_outside_leader(const sim::ClusterView& view) {
  const auto before = std::exchange(outside_leader_, raft::kNoNode);
  const bool had_to_answer = outside_must_answer_;
  look_for_outside_leader(view);
  const bool changed = outside_leader_ != before || outside_must_answer_ != had_to_answer;
  if (changed) outside_since_ = view.position.at;
  return changed;
}

void LivenessChecks::look_for_outside_leader(const sim::ClusterView& view) {
  if (led_ || majorities_.empty()) return;
  const sim::NodeView* leader = view.node(view.leader);
  if (leader == nullptr || leader->state != sim::NodeState::kUp) return;
  const sim::Duration timeout = sim::ticks(leader->options.election_tick);
  Nodes answering = sim::node_bit(leader->id);
  Nodes fast = disk_is_quick(*leader, view.position.at) ? answering : Nodes{0};
  for (const sim::ProgressView& peer : leader->progress) {
    if (!peer.last_answer || *peer.last_answer + timeout <= view.position.at) continue;
    answering = static_cast<Nodes>(answering | sim::node_bit(peer.node));
    const sim::NodeView* other = view.node(peer.node);
    const bool both_ways = other != nullptr && disk_is_quick(*other, view.position.at) &&
                           (other->hears & sim::node_bit(leader->id)) != 0 &&
                           (leader->hears & sim::node_bit(peer.node)) != 0;
    if (both_ways) fast = static_cast<Nodes>(fast | sim::node_bit(peer.node));
  }
  if (!is_majority(leader->config, answering)) return;
  outside_leader_ = leader->id;
  outside_must_answer_ = is_majority(leader->config, fast) && applies_quickly(*leader);
  outside_timeout_ = timeout;
  leaderless_since_ = view.position.at;
}

Phrase LivenessChecks::with_cause(Phrase text, const sim::ClusterView& view, Nodes majority,
                                  sim::Instant since) const {
  // Only the node with the newest log can get the votes of all the others.
  const std::vector<sim::NodeId> ids = list_of(majority);
  const sim::NodeId newest = *std::max_element(ids.begin(), ids.end(), [&](auto a, auto b) {
    return end_of_log(*view.node(a)) < end_of_log(*view.node(b));
  });
  const raft::ConfState& known = view.node(newest)->config;
  // If it can reach a majority of the members that it knows, one of them must bring it the news.
  Nodes reachable = sim::node_bit(newest);
  for (const sim::NodeView& other : view.nodes) {
    if (is_healthy(situation_, sim::node_bit(newest) | sim::node_bit(other.id)))
      reachable |= sim::node_bit(other.id);
  }
  if (!known.voters.empty() && !is_majority(known, reachable)) {
    return phrase("{1}; {2} has their newest log, but has not applied the last change of members",
                  text, words::names({newest}));
  }
  const auto splits = std::count_if(elections_.begin(), elections_.end(), [&](const auto& term) {
    const auto& [began, candidates] = term.second;
    return began >= since && std::popcount(static_cast<Nodes>(candidates & majority)) > 1;
  });
  if (splits < kSplitsWorthNaming) return text;
  return phrase("{1}; the votes split in {2} terms, which is rare if timeouts are random", text,
                static_cast<std::uint64_t>(splits));
}

void LivenessChecks::find_leaderless(const sim::ClusterView& view, Findings& findings) {
  const sim::Position& now = view.position;
  if (led_ || outside_leader_ != raft::kNoNode || majorities_.empty()) return elections_.clear();
  for (const Majority& majority : majorities_) {
    const sim::Duration limit = times(majority.timeout, kTimeoutsWithoutLeader);
    const sim::Instant since = std::max(majority.healthy_since, leaderless_since_);
    if (since + limit > now.at) continue;
    const words::Phrase names = names_of(majority.nodes);
    const Phrase text =
        with_cause(phrase("for {1} ticks {2}, a majority, heard each other, and none of them led",
                          sim::short_text(limit), names),
                   view, majority.nodes, since);
    const FactNote earlier{
        0, {}, since, phrase("{1} hear each other and nobody of them leads", names)};
    const FactNote later{0, {}, now.at, phrase("still nobody of them leads")};
    findings.add(
        {Property::kLiveness, now.events, now.at, text, earlier, later, list_of(majority.nodes)});
    leaderless_since_ = now.at;  // one report covers all majorities, so restart the wait
    elections_.clear();
    return;
  }
}

sim::Duration LivenessChecks::shortest_limit() const {
  sim::Duration shortest;
  for (const Majority& majority : majorities_) {
    const sim::Duration limit = times(majority.timeout, kTimeoutsWithoutOutcome);
    shortest = &majority == &majorities_.front() ? limit : std::min(shortest, limit);
  }
  return shortest;
}

// Returns the time from which a request counts as waiting. The wait starts again whenever a node of
// the majority catches up further with the leader's log.
sim::Instant LivenessChecks::waits_since(const Majority& majority, sim::NodeId leader,
                                         sim::Instant since) const {
  sim::Instant from = std::max(since, majority.healthy_since);
  if (leader == outside_leader_) from = std::max(from, outside_since_);
  const auto catch_up = catch_ups_.find(leader);
  if (catch_up == catch_ups_.end()) return from;
  for (const sim::NodeId id : list_of(majority.nodes)) {
    if (id.value > catch_up->second.peers.size()) break;
    from = std::max(from, catch_up->second.peers[id.value - 1].changed);
  }
  return from;
}

void LivenessChecks::find_unanswered(const sim::Position& now, Findings& findings) {
  if (now.at < overdue_from_ || majorities_.empty()) return;
  overdue_from_ = {UINT64_MAX};
  for (auto& [whose, since] : open_) {
    const auto& [leader, client] = whose;
    for (const Majority& majority : majorities_) {
      const bool must_answer =
          outside_leader_ == leader ? outside_must_answer_ : majority.leader == leader;
      if (!must_answer) continue;
      const sim::Duration timeout = outside_leader_ == leader
                                        ? std::max(majority.timeout, outside_timeout_)
                                        : majority.timeout;
      const sim::Duration limit = times(timeout, kTimeoutsWithoutOutcome);
      const sim::Instant due = waits_since(majority, leader, since) + limit;
      if (due > now.at) {
        overdue_from_ = std::min(overdue_from_, due);
        continue;
      }
      const std::string who = "c" + std::to_string(client);
      const Phrase text = phrase(
          "for {1} ticks {2} led and heard a majority, {3}, and a request of {4} got no outcome",
          sim::short_text(limit), leader, names_of(majority.nodes), who);
      const FactNote earlier{0, leader, since, phrase("{1} gets a request of {2}", leader, who)};
      const FactNote later{0, leader, now.at, phrase("it still has no outcome")};
      findings.add(
          {Property::kLiveness, now.events, now.at, text, earlier, later, list_of(majority.nodes)});
      since = now.at;  // restart the wait, to avoid repeated reports
      overdue_from_ = std::min(overdue_from_, now.at + shortest_limit());
      break;
    }
  }
}

}  // namespace check
