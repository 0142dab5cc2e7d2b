#include "tests/claims/trial.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "app/simulation/cluster/other_seed.h"
#include "app/simulation/cluster/watchers.h"
#include "app/simulation/scenario/parser.h"

namespace claims {
namespace {

constexpr std::uint64_t kStoppedTimer = 100000;  // ticks

std::vector<NodeId> trial_nodes(const sim::Cluster& cluster) {
  std::vector<NodeId> all;
  for (const sim::NodeView& node : cluster.nodes_view().nodes) all.push_back(node.id);
  return all;
}

bool is_trial_win(const Fact& fact) {
  return fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader;
}

// A new client sends it, over a link that no command has touched.
void give_trial_write(Trial& copy, NodeId node) {
  sim::Request write;
  write.key = "t";
  write.via = node;
  write.client = 1000 + copy.cluster().request_count();
  copy.give(
      sim::SetLink{{{}, write.client}, {node}, sim::DelayRange{}, sim::Ratio{}, sim::Ratio{}});
  copy.give(write);
}

// Nodes ignore a candidate of an older term, so it campaigns until it has the highest.
void campaign_in_trial(Trial& copy, NodeId node) {
  const raft::Term highest = copy.cluster().nodes_view().term;
  for (raft::Term old = copy.node(node).term; copy.give(sim::Campaign{node});) {
    const raft::Term term = copy.node(node).term;
    if (term > highest || term == std::exchange(old, term)) return;
  }
}

bool wins_trial_after(sim::Duration wait, const sim::Cluster& now, NodeId node) {
  Trial copy(now);
  if (copy.node(node).state != sim::NodeState::kUp) return false;
  copy.stop_election_timers();
  // A lease ends after an election timeout, which may be longer than a trial can wait.
  for (const sim::NodeView& one : now.nodes_view().nodes) {
    if (one.options.check_quorum && one.options.election_tick > 100)
      copy.give(sim::SetOption{one.id, "election-tick", "100"});
  }
  const auto wins = [&](const Fact& fact) { return is_trial_win(fact) && fact.node == node; };
  if (copy.play_until(wins, wait)) return true;
  // The long wait outlasts a lease or a slow link. The short ones try their luck against loss.
  const std::uint64_t lease = std::min<std::uint64_t>(copy.node(node).options.election_tick, 100);
  for (int round = 0; round < 20; ++round) {
    campaign_in_trial(copy, node);
    if (copy.play_until(wins, sim::ticks(round == 1 ? 50 + lease : 5))) return true;
  }
  return false;
}

// Writes to each leader until the cluster has had the time to agree.
void settle_trial(Trial& copy) {
  for (int round = 0; round < 3; ++round) {
    copy.play(sim::ticks(10));
    const NodeId leader = copy.cluster().nodes_view().leader;
    if (leader != raft::kNoNode) give_trial_write(copy, leader);
  }
  copy.play(sim::ticks(10));
}

}  // namespace

Trial::Trial(const sim::Cluster& original) : copy_(original.clone()) { copy_.set_fact_sink(this); }

const sim::NodeView& Trial::node(NodeId id) const {
  const sim::NodeView* found = copy_.nodes_view().node(id);
  if (found == nullptr) throw std::out_of_range("there is no such node");
  return *found;
}

void Trial::repair() {
  give(sim::SetNetwork{"perfect"});
  give(sim::Heal{});
  give(sim::SetOption{{}, "sync-latency", "0.1"});
  give(sim::SetOption{{}, "apply-latency", "0"});
  for (const NodeId id : trial_nodes(copy_)) {
    give(sim::DiskFault{id});
    give(sim::Resume{id});
    give(sim::Restart{id});
    for (std::uint64_t left = node(id).pending_epochs; left > 0; --left) give(sim::Sync{id});
  }
}

void Trial::step() {
  if (const sim::Due due = copy_.due(); timers_stopped_ && due.phase == sim::Phase::kTick) {
    const sim::NodeView& one = node({due.subject});
    const bool runs_out = one.timer && one.timer->elapsed + 1 >= one.timer->limit;
    if (runs_out && one.role != sim::RoleName::kLeader) give(sim::SetTimer{one.id, kStoppedTimer});
  }
  copy_.step();
}

std::optional<Fact> Trial::play_until(const std::function<bool(const Fact&)>& fits,
                                      sim::Duration patience) {
  const sim::Instant end = copy_.position().at + patience;
  for (;; step()) {
    if (const auto fact = std::find_if(unread_.begin(), unread_.end(), std::cref(fits));
        fact != unread_.end()) {
      Fact found = std::move(*fact);
      unread_.erase(unread_.begin(), fact + 1);
      return found;
    }
    unread_.clear();
    if (!copy_.has_next() || copy_.next_instant() >= end) break;
  }
  copy_.advance_clock(end);
  return std::nullopt;
}

void Trial::play(sim::Duration time) {
  play_until([](const Fact&) { return false; }, time);
}

namespace trial {

bool commits(const sim::Cluster& now, NodeId leader, sim::Duration patience) {
  Trial copy(now);
  copy.stop_election_timers();
  const raft::Term term = copy.node(leader).term;
  const raft::Index last = copy.node(leader).last;
  const auto is_new_commit = [&](const Fact& fact) {
    return fact.kind == FactKind::kCommit && fact.node == leader && fact.term == term &&
           fact.core.index > last;
  };
  const sim::Instant end = now.position().at + patience;
  while (copy.cluster().position().at < end && copy.node(leader).role == sim::RoleName::kLeader) {
    // A leader drops writes while it hands over.
    if (copy.node(leader).last == last) give_trial_write(copy, leader);
    if (copy.play_until(is_new_commit, std::min(patience, sim::ticks(5)))) return true;
  }
  return false;
}

bool can_win(const sim::Cluster& now, NodeId node) {
  // A candidate ignores the entries that are still in flight, and the other nodes may not.
  return wins_trial_after(sim::ticks(3), now, node) || wins_trial_after({}, now, node);
}

bool elects(const sim::Cluster& now) {
  const std::vector<NodeId> all = trial_nodes(now);
  return Trial(now).play_until(is_trial_win) ||
         std::any_of(all.begin(), all.end(), [&](NodeId id) { return can_win(now, id); });
}

std::map<NodeId, bool> receivers(const sim::Cluster& now, NodeId sender) {
  Trial copy(now);
  copy.stop_election_timers();
  std::map<NodeId, bool> got;
  std::set<std::uint64_t> sent;
  const auto all_have_one = [&, others = trial_nodes(now).size() - 1](const Fact& fact) {
    if (fact.from.node != sender || fact.to.node == raft::kNoNode) return false;
    if (fact.kind == FactKind::kSend) {
      sent.insert(fact.message);
      got.emplace(fact.to.node, false);
    }
    if (fact.kind == FactKind::kReceive && sent.contains(fact.message)) got[fact.to.node] = true;
    return got.size() == others &&
           std::all_of(got.begin(), got.end(), [](const auto& one) { return one.second; });
  };
  for (int round = 0; round < 20 && copy.give(sim::Campaign{sender}); ++round) {
    if (copy.play_until(all_have_one, sim::ticks(2))) break;
  }
  return got;
}

bool carries(const sim::LinkView& link) {
  static std::vector<std::pair<sim::LinkView, bool>> known;
  for (const auto& [tried, carried] : known) {
    if (tried.cut == link.cut && tried.held == link.held && tried.quality == link.quality)
      return carried;
  }
  sim::ClusterConfig pair;
  pair.nodes = 2;
  Trial copy(*sim::Cluster::boot(pair));
  const sim::Endpoint from{{1}}, to{{2}};
  copy.give(sim::SetLink{from, to, link.quality.delay, link.quality.loss, link.quality.duplicate});
  if (link.cut) copy.give(sim::Cut{from, to});
  if (link.held) copy.give(sim::Hold{from, to});
  return known.emplace_back(link, receivers(copy.cluster(), from.node).at(to.node)).second;
}

std::optional<bool> arrives(const sim::Cluster& now, std::uint64_t message) {
  const std::optional<Fact> end = Trial(now).play_until([&](const Fact& fact) {
    return fact.message == message &&
           (fact.kind == FactKind::kReceive || fact.kind == FactKind::kDrop);
  });
  if (!end) return std::nullopt;
  return end->kind == FactKind::kReceive;
}

std::set<std::uint64_t> loses(const sim::Cluster& now, NodeId node) {
  Trial copy(now);
  if (now.nodes_view().leader != raft::kNoNode) copy.stop_election_timers();
  copy.repair();
  copy.play(sim::ticks(5));
  // A node that returns with a higher term deposes the leader.
  if (const NodeId old = now.nodes_view().leader;
      old != raft::kNoNode && copy.node(old).term < copy.cluster().nodes_view().term) {
    copy.give(sim::Crash{old, sim::Lose::kNothing});
    copy.give(sim::Restart{old});
  }
  if (const NodeId old = now.nodes_view().leader; old != raft::kNoNode)
    campaign_in_trial(copy, old);
  settle_trial(copy);
  const sim::NodeView &after = copy.node(node), &before = *now.nodes_view().node(node);
  std::set<std::uint64_t> lost;
  for (raft::Index i = before.first; i <= before.last; i = raft::next_index(i)) {
    raft::Term term;
    if (i <= after.last)
      term = i < after.first ? after.committed->at(i) : after.log->entry(i)->term;
    if (term != before.log->entry(i)->term) lost.insert(i.value);
  }
  return lost;
}

bool is_lost(const sim::Cluster& now, EntryName entry) {
  const std::vector<NodeId> all = trial_nodes(now);
  return std::none_of(all.begin(), all.end(), [&](NodeId first) {
    Trial copy(now);
    copy.repair();
    campaign_in_trial(copy, first);
    settle_trial(copy);
    return copy.node(first).committed->at({entry.index}).value == entry.term;
  });
}

std::optional<sim::Instant> retry(const sim::Cluster& now, std::uint64_t request) {
  const sim::RequestView* open = now.request(request);
  if (open == nullptr || open->outcome != sim::Outcome::kPending) return std::nullopt;
  Trial copy(now);
  copy.give(sim::Cut{{}, {{}, open->client}});
  const std::optional<Fact> next = copy.play_until(
      [&](const Fact& fact) {
        return (fact.kind == FactKind::kSend && fact.from.client == open->client) ||
               (fact.kind == FactKind::kRequest && fact.message == request);
      },
      // The timer may have started before a command shortened the timeout.
      {(std::max(open->timer, now.position().at) - now.position().at).millis +
       2 * now.config().client_timeout.millis + sim::ticks(2).millis});
  if (!next || next->kind != FactKind::kSend) return std::nullopt;
  return next->at;
}

Kept crash_keeps(const sim::Cluster& now, NodeId node, sim::Lose lose) {
  Trial copy(now);
  copy.give(sim::Crash{node, lose});
  copy.give(sim::SetOption{node, "apply-latency", "0"});
  copy.give(sim::Restart{node});
  const sim::NodeView& back = copy.node(node);
  Kept kept{back.state == sim::NodeState::kUp,
            back.term.value,
            back.applied.value,
            back.first.value,
            back.last.value,
            back.vote,
            {}};
  for (const auto& [key, row] : *back.rows) kept.values[key] = row.value;
  return kept;
}

session::Session replay_without(const session::Recording& recording,
                                const std::set<Event>& left_out) {
  return replay_edited(recording,
                       [&](Event event, sim::Command&) { return !left_out.contains(event); });
}

session::Session replay_edited(const session::Recording& recording, const Edit& edit,
                               const Variation& variation) {
  session::Session old = *session::Session::replay(recording, session::AtEvent{0});
  session::Session run = *session::Session::start(recording.config, recording.disk_images);
  old.keep_no_facts();
  run.keep_no_facts();
  std::optional<sim::OtherSeed> other;
  const auto before_event = [&](sim::Instant at) {
    if (other) return other->redraw_timeouts();
    // A session cannot record this change, so such a run cannot be replayed.
    if (variation.seed && at >= variation.seed_from)
      other.emplace(const_cast<sim::Cluster&>(run.cluster()), *variation.seed);
  };
  const auto play_to = [&](sim::Instant end) {
    while (run.next_instant().value_or(end) < end) {
      before_event(*run.next_instant());
      run.step_event();
    }
    run.run_until(end);
  };
  // The old run sets the pace, so that a command keeps its place among the events of its instant.
  for (const sim::Position tip = old.tip(); old.position().events < tip.events;) {
    old.step_event();
    const sim::Position at = old.position();
    play_to(at.at);
    before_event(at.at);
    if (const session::RecordedCommand* command = old.command_at(at.events)) {
      sim::Command typed = *scenario::parse_command(command->line);
      if (edit(at.events, typed)) (void)run.act(typed);
    } else if (run.next_instant() == at.at) {
      run.step_event();
    }
  }
  play_to(std::max(old.tip().at, variation.end));
  run.check_linearizability();
  return run;
}

bool violates(const session::Session& run, check::Property property) {
  return std::any_of(run.violations().begin(), run.violations().end(),
                     [&](const check::Violation& one) { return one.property == property; });
}

}  // namespace trial
}  // namespace claims
