// "Why not?": each function knows what one kind of value comes from. A key, the members and `first`
// come from an applied entry. Applied comes from commit; commit from match, or from the leader's
// message; match from the follower's disk and reply; and leadership from votes.
#include <algorithm>

#include "app/explaining/why/walk.h"
#include "app/simulation/decisions/follow.h"
#include "kv/command.h"
#include "raft/quorum.h"

namespace why {
namespace {

using analysis::EntryId;
using enum ValueKind;

// Counts one more source for as long as it lives.
class Deeper {
 public:
  explicit Deeper(int& depth) : depth_(depth) { ++depth_; }
  Deeper(const Deeper&) = delete;
  Deeper& operator=(const Deeper&) = delete;
  ~Deeper() { --depth_; }

 private:
  int& depth_;
};

// Sources may lead in a circle: a commit needs a leader, and a leader needs a log.
constexpr int kDeepest = 8;

std::optional<kv::Command> command_in(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal || entry.data.empty()) return std::nullopt;
  Result<kv::Command> command = kv::decode(entry.data);
  return command ? std::optional(*std::move(command)) : std::nullopt;
}

bool holds(const Cell& cell, EntryId entry) {
  return cell.is_filled && (!cell.entry || entry.term.value == 0 || cell.entry->term == entry.term);
}

// Returns the refusal of the latest such command after the event, or null.
template <class Command>
const Decision* refusal_of(const Past& past, std::uint64_t since) {
  const Decision* order = past.reader().latest(
      past.now(), {},
      [](const Decision& one) {
        return one.command && std::holds_alternative<Command>(*one.command);
      },
      since);
  if (order == nullptr) return nullptr;
  return past.reader().first(
      order->id, decisions::after_event(order->id.event), {},
      [](const Decision& one) { return one.rank() == decisions::Rank::kRefusal; });
}

bool is_role(const Written& role, raft::Role wanted) {
  return role.now() == static_cast<std::uint64_t>(wanted);
}

}  // namespace

Found Walk::here(const Decision* decision, int further) const {
  return {decision, (depth_ + 1) / 2 + further};
}

raft::NodeId Walk::leader() const {
  raft::NodeId newest;
  for (const sim::NodeView& node : view_.nodes) {
    if (past_.leads(node.id) &&
        (newest == raft::kNoNode || past_.number(kTerm, node.id) > past_.number(kTerm, newest)))
      newest = node.id;
  }
  return newest;
}

std::vector<raft::NodeId> Walk::voters_of(raft::NodeId node) const {
  const raft::ConfState members = decisions::members_in(past_.number(kMembers, node));
  std::vector<raft::NodeId> voters;
  for (const sim::NodeView& other : view_.nodes) {
    // A trace need not name the members.
    if (members.voters.empty() || raft::is_voter(members, other.id)) voters.push_back(other.id);
  }
  return voters;
}

void Walk::reach_in_the_way(const Decision* decision, ValueKind kind, std::uint64_t index,
                            int further) {
  reach({decision, here(nullptr, further).distance, nullptr, kind, index, true});
}

bool Walk::reach_blockers(ValueKind kind, raft::NodeId node, std::uint64_t since, int further) {
  const std::vector<const Decision*> all = past_.blockers(kind, node, since);
  const std::uint64_t changed =
      node == raft::kNoNode ? 0 : past_.last_change({kind, node.value}).event();
  // A wait has ended if the value has changed since, but a refusal may still be the reason.
  for (const Decision* blocker : all) {
    if (blocker->id.event >= changed) {
      reach_in_the_way(blocker, kSilence, 0, blocker->who.node == node ? 0 : further);
    } else if (blocker->rank() == decisions::Rank::kRefusal) {
      reach(here(blocker, 2 + further));
    }
  }
  return !all.empty();
}

void Walk::awaits(sim::Endpoint from, sim::Endpoint to, std::uint64_t since) {
  const bool is_blocked = reach_obstacles(past_, from, to, since, here(nullptr));
  const bool is_now = past_.now().event > view_.position.events;
  for (const sim::MessageView& message : view_.messages) {
    if (!is_now || message.from != from || message.to != to) continue;
    const Written delay = past_.last_write({kMessage, 0, message.id});
    reach(here(delay.by));
    if (is_blocked || delay) continue;
    if (message.unwritten) return lacks_disk(from.node, since);
    lacks_.push_back({Lack::Kind::kOnItsWay, kMessage, from.node, to.node});
    return;
  }
}

void Walk::lacks_message(sim::Endpoint from, sim::Endpoint to) {
  if (!reach_obstacles(past_, from, to, 0, here(nullptr)))
    lacks_.push_back({Lack::Kind::kUnasked, kMessage});
}

void Walk::lacks_cut(raft::NodeId node) {
  const std::size_t known = found_.size();
  for (const sim::NodeView& other : view_.nodes) {
    from_value({kCut, node.value, other.id.value});
    from_value({kCut, other.id.value, node.value});
  }
  if (found_.size() == known) lacks_.push_back({Lack::Kind::kUnasked, kCut, node});
}

void Walk::lacks_stop(raft::NodeId node) {
  const Written start = past_.last_write({kRunning, node.value});
  if (start.event() > 0 || !past_.runs(node)) from_value({kRunning, node.value});
  if (!past_.runs(node)) return;
  // A node that resumes reads nothing from its disk.
  if (start && start.by->write_of(kLog) != nullptr)
    lacks_.push_back({Lack::Kind::kUnasked, kRunning, node});
  reach_blockers(kStored, node, start.event());
}

void Walk::lacks_disk(raft::NodeId node, std::uint64_t since) {
  lacks_.push_back({Lack::Kind::kValue, kStored, node});
  reach_blockers(kStored, node, since);
  for (const Decision* set : past_.settings(node, decisions::usual_source(kStored).options))
    reach(here(set));
}

// An entry is removed only if it has missed some voters, or if their copies did not commit it.
void Walk::follow_copies(const Decision& removal, const raft::EntryPtr& entry) {
  const Past then = past_.before(removal);
  const std::uint64_t index = entry->index.value;
  const std::vector<raft::NodeId> voters = voters_of(removal.who.node);
  std::size_t holders = 0;
  for (const raft::NodeId voter : voters) {
    if (then.number(kCommit, voter) >= index &&
        holds(then.cell(voter, index), {entry->index, entry->term}))
      return;
    if (then.last_copy({entry->index, entry->term}, voter).by != nullptr) {
      ++holders;
    } else if (removal.write_of(kRunning) == nullptr) {
      reach_missed(then, removal.who.node, index, voter,
                   {nullptr, here(nullptr, 2).distance, &removal});
    }
  }
  if (2 * holders > voters.size() && removal.write_of(kRunning) == nullptr)
    lacks_.push_back({Lack::Kind::kUncommitted, kCommit, {}, {}, entry});
}

bool Walk::reach_removal(raft::NodeId node, EntryId entry) {
  const Cell had = past_.last_copy(entry, node);
  if (had.by == nullptr) {
    // The node may have had the entry inside a snapshot.
    const Cell gone = past_.cell(node, entry.index.value);
    const Cell before = gone.by != nullptr && !gone.is_filled
                            ? past_.before(*gone.by).cell(node, entry.index.value)
                            : Cell();
    if (!holds(before, entry)) return false;
    reach_in_the_way(gone.by, kLog, entry.index.value);
    reach({before.by, here(nullptr, 1).distance, gone.by, kLog, entry.index.value});
    return true;
  }
  const Decision* removal = past_.reader().first(
      {had.by->id.event, had.by->id.number + 1}, past_.now(),
      {.written = kLog, .owner = node.value, .index = entry.index.value}, [&](const Decision& one) {
        const auto is_removal = [&](const decisions::Write& write) {
          return sets(write, {kLog, node.value}) && write.indexes.has(entry.index.value) &&
                 (write.now < entry.index.value || one.write_of(kFirst) != nullptr) &&
                 (write.now < entry.index.value || one.write_of(kRunning) == nullptr);
        };
        return std::any_of(one.writes.begin(), one.writes.end(), is_removal);
      });
  if (removal == nullptr) return false;
  reach_in_the_way(removal, kLog, entry.index.value);
  reach({had.by, here(nullptr, 1).distance, removal, kLog, entry.index.value});
  // The question is about this entry, so its start is nearer than any other cause.
  reach({origin_of(past_, had).by, here(nullptr, -2).distance, removal, kLog, entry.index.value});
  follow_copies(*removal, had.entry);
  return true;
}

void Walk::lacks_in_log(raft::NodeId node, EntryId entry) {
  const std::uint64_t index = entry.index.value;
  const raft::NodeId source = leader();
  const bool was_removed = reach_removal(node, entry);
  const Cell at_leader = source != raft::kNoNode ? past_.cell(source, index) : Cell();
  if (holds(at_leader, entry) && source != node) {
    lacks_.push_back({Lack::Kind::kValue, kLog, node, source, at_leader.entry});
    const std::uint64_t since = at_leader.by->id.event;
    reach({at_leader.by, here(nullptr, 2).distance, nullptr, kLog, index});
    // The leader may have gone on without this node.
    reach({past_.reaching(kCommit, source, index).by, here(nullptr, 2).distance, nullptr, kCommit,
           index});
    if (!raft::is_member(decisions::members_in(past_.number(kMembers, source)), node))
      reach_value(past_, {kMembers, source.value}, here(nullptr));
    reach_blockers(kLog, node, since);
    awaits({source}, {node}, since);
    // A leader that searches for the last shared entry waits for each answer.
    if (past_.last_loss({source}, {node}, since) != nullptr) return;
    reach_obstacles(past_, {node}, {source}, since, here(nullptr, 1));
    reach_slowness(past_, node, since, here(nullptr, 1));
    return;
  }
  const Cell latest = past_.last_copy(entry);
  if (latest.by == nullptr) {
    lacks_.push_back({Lack::Kind::kUnasked, kLog, node});
    reach_blockers(kLog, source, 0);
    for (const std::uint64_t open : view_.open_requests) lacks_answer(view_.requests[open - 1]);
    if (source == raft::kNoNode) lacks_office({});
    return;
  }
  const Deeper deeper(depth_);
  const EntryId known{entry.index, latest.entry->term};
  for (const sim::NodeView& other : view_.nodes) {
    const Cell there = past_.cell(other.id, index);
    if (!holds(there, known)) {
      if (!was_removed) reach_removal(other.id, known);
    } else if (past_.leads(other.id)) {
      awaits({other.id}, {node}, there.by->id.event);
    } else {
      reach_stop(past_, other.id, here(nullptr, 1));
    }
  }
  if (source == raft::kNoNode) return lacks_office({});
  reach_value(past_, {kRole, source.value}, here(nullptr, 1));
}

void Walk::lacks_match(raft::NodeId leader_id, raft::NodeId follower, std::uint64_t index) {
  const Deeper deeper(depth_);
  if (!past_.leads(leader_id)) return lacks_office(leader_id);
  if (!raft::is_member(decisions::members_in(past_.number(kMembers, leader_id)), follower))
    reach_value(past_, {kMembers, leader_id.value}, here(nullptr));
  const Cell own = past_.cell(leader_id, index), copy = past_.cell(follower, index);
  const EntryId entry{{index}, own.entry ? own.entry->term : raft::Term{}};
  if (!holds(copy, entry) || past_.number(kStored, follower) < index)
    return lacks_entry(kStored, follower, entry);
  reach_blockers(kMatch, leader_id, copy.by->id.event);
  reach_value(past_, {kMatch, leader_id.value, follower.value}, here(nullptr, 3));
  awaits({follower}, {leader_id}, copy.by->id.event);
  reach_obstacles(past_, {leader_id}, {follower},
                  past_.last_change({kRole, leader_id.value}).event(), here(nullptr, 2));
}

void Walk::lacks_majority(raft::NodeId node, const Cell& cell, std::uint64_t index) {
  lacks_.push_back({Lack::Kind::kValue, kMatch, node, {}, cell.entry});
  // Older entries are committed together with the first one of the leader's own term.
  const std::uint64_t needed =
      std::max(index, past_.last_change({kRole, node.value}).by->seen.last.value + 1);
  for (const raft::NodeId voter : voters_of(node)) {
    if (voter == node && past_.number(kStored, node) < needed) lacks_disk(node, 0);
    if (voter != node && past_.last_write({kMatch, node.value, voter.value}).now() < needed)
      lacks_match(node, voter, needed);
  }
  reach_value(past_, {kMembers, node.value}, here(nullptr, 2));
}

void Walk::lacks_commit(raft::NodeId node, EntryId entry, const Cell& cell) {
  const std::uint64_t index = entry.index.value;
  reach_blockers(kCommit, node, cell.by->id.event);
  reach({cell.by, here(nullptr, 2).distance, nullptr, kLog, index});
  // A crash can set the commit index back.
  if (past_.reaching(kCommit, node, index))
    reach_value(past_, {kCommit, node.value}, here(nullptr));
  if (past_.leads(node)) return lacks_majority(node, cell, index);
  const Deeper deeper(depth_);
  const raft::NodeId source = leader();
  if (source == raft::kNoNode) return lacks_office({});
  const Written committed = past_.reaching(kCommit, source, index);
  if (!holds(past_.cell(source, index), entry) || past_.number(kCommit, source) < index)
    return lacks_entry(kCommit, source, entry);
  lacks_.push_back({Lack::Kind::kValue, kCommit, node, source, cell.entry});
  reach({committed.by, here(nullptr, 1).distance, nullptr, kCommit, index});
  awaits({source}, {node}, committed.event());
  // A heartbeat reports no commit beyond what the follower has confirmed.
  if (past_.last_write({kMatch, source.value, node.value}).now() < index)
    lacks_match(source, node, index);
}

void Walk::lacks_entry(ValueKind stage, raft::NodeId node, EntryId entry) {
  if (depth_ > kDeepest) return;
  const std::uint64_t index = entry.index.value;
  const Cell cell = past_.cell(node, index);
  reach_stop(past_, node, here(nullptr));
  if (!holds(cell, entry)) return lacks_in_log(node, entry);
  if (cell.entry) entry.term = cell.entry->term;
  // A snapshot does not say which entry it has at that index.
  if (!cell.entry) reach({cell.by, here(nullptr, 1).distance, nullptr, kLog, index});
  if (stage == kStored && past_.number(kStored, node) < index) {
    reach({cell.by, here(nullptr, 1).distance, nullptr, kLog, index});
    return lacks_disk(node, cell.by->id.event);
  }
  if (stage == kLog || stage == kStored) return;
  if (past_.number(kCommit, node) < index) return lacks_commit(node, entry, cell);
  if (stage != kApplied || past_.number(kApplied, node) >= index) return;
  lacks_.push_back({Lack::Kind::kValue, kApplied, node, {}, cell.entry});
  const Written committed = past_.reaching(kCommit, node, index);
  reach_blockers(kApplied, node, committed.event());
  reach_slowness(past_, node, committed.event(), here(nullptr));
  reach({committed.by, here(nullptr, 1).distance, nullptr, kCommit, index});
  // A crash can set the store back.
  if (past_.reaching(kApplied, node, index))
    reach_value(past_, {kApplied, node.value}, here(nullptr));
}

bool Walk::lacks_effect(ValueKind of, raft::NodeId node, const Cell& source) {
  if (!source.entry) return false;
  const EntryId entry{source.entry->index, source.entry->term};
  if (holds(past_.cell(node, entry.index.value), entry) &&
      past_.number(kApplied, node) >= entry.index.value)
    return false;
  lacks_.push_back({Lack::Kind::kValue, of, node, {}, source.entry});
  lacks_entry(kApplied, node, entry);
  return true;
}

void Walk::lacks_key(raft::NodeId node, const std::string& key,
                     const std::optional<std::string>& value) {
  // An append may give any value that ends with its own.
  const auto would_give = [&](bool deletes, bool appends, const std::string& written) {
    return value ? !deletes && (appends ? value->ends_with(written) : *value == written) : deletes;
  };
  const Cell source = past_.source_entry([&](const raft::Entry& entry) {
    const auto command = command_in(entry);
    return command && !kv::is_read(command->op) && command->key == key &&
           would_give(command->op == kv::Op::kDelete, command->op == kv::Op::kAppend,
                      command->value);
  });
  if (lacks_effect(kKey, node, source)) return;
  if (source.entry) {
    // The node has applied the entry. It had no effect, or a later one has changed the key.
    const std::uint64_t index = source.entry->index.value;
    const Written applied = past_.reaching(kApplied, node, index);
    for (const Decision* blocker : past_.blockers(kKey, node, applied.event())) {
      if (blocker->indexes.has(index)) reach_in_the_way(blocker, kKey, index);
    }
    reach({applied.by, 2, nullptr, kApplied, index});
    return from_key(node, key);
  }
  for (std::size_t place = view_.requests.size(); place-- > 0;) {
    const sim::RequestView& asked = view_.requests[place];
    const sim::Operation operation = asked.request.operation;
    if (asked.call_event < past_.now().event && sim::is_write(operation) &&
        asked.request.key == key &&
        would_give(operation == sim::Operation::kDelete, operation == sim::Operation::kAppend,
                   asked.request.value))
      return lacks_answer(asked);
  }
  if (value) lacks_.push_back({Lack::Kind::kUnasked, kKey, node});
  from_key(node, key);
  // The user may believe that the write has failed, because its client has had trouble.
  const Written set = past_.last_write({kKey, node.value, decisions::key_number(key)});
  const raft::EntryPtr entry = set && set.now() != 0 ? past_.cell(node, set.now()).entry : nullptr;
  for (const sim::RequestView& asked : view_.requests) {
    if (entry && asked.request.key == key && asked.outcome != sim::Outcome::kOk &&
        decisions::is_entry_of(*entry, asked)) {
      const Written answer = past_.last_write({kAnswer, 0, asked.id});
      reach({answer ? answer.by : past_.last_write({kRequest, 0, asked.id}).by, 0, nullptr,
             kRequest});
      lacks_.push_back({Lack::Kind::kValue, kAnswer});
    }
  }
}

void Walk::lacks_members(raft::NodeId node) {
  const Cell source = past_.last_entry(
      kLog, {}, [](const raft::Entry& entry) { return entry.type != raft::EntryType::kNormal; });
  // A rule that drops any proposal has blocked only the log.
  const Decision* dropped = refusal_of<sim::Change>(past_, 0);
  reach_in_the_way(dropped, kSilence);
  const bool is_refused = reach_blockers(kMembers, {}, 0) || dropped != nullptr;
  if (lacks_effect(kMembers, node, source)) return;
  if (!is_refused) lacks_.push_back({Lack::Kind::kUnasked, kMembers, node, {}, source.entry});
  if (source.entry) from_value({kMembers, node.value}, 1);
}

void Walk::lacks_compaction(raft::NodeId node) {
  const Written first = past_.last_change({kFirst, node.value});
  const bool is_set_back = first && first.by->write_of(kRunning) != nullptr && first.event() > 0;
  const Decision* dropped = refusal_of<sim::Compact>(past_, first.event());
  reach_in_the_way(dropped, kSilence);
  const bool is_refused = reach_blockers(kFirst, {}, first.event()) || dropped != nullptr;
  if (is_set_back) {
    from_value({kFirst, node.value});
    return reach(
        {past_.before(*first.by).last_change({kFirst, node.value}).by, 1, first.by, kFirst});
  }
  const Cell source = past_.last_entry(kLog, {}, [](const raft::Entry& entry) {
    const auto command = command_in(entry);
    return command && command->op == kv::Op::kCompact;
  });
  if (lacks_effect(kFirst, node, source)) return;
  if (!is_refused) lacks_.push_back({Lack::Kind::kUnasked, kFirst, node});
  if (first.event() > 0) from_value({kFirst, node.value});
}

void Walk::lacks_snapshot(raft::NodeId from, raft::NodeId to) {
  if (from == raft::kNoNode) from = leader();
  if (from == raft::kNoNode || !past_.leads(from)) return lacks_office(from);
  lacks_.push_back({Lack::Kind::kValue, kSnapshot, from, to});
  const std::uint64_t first = past_.number(kFirst, from);
  if (first <= 1) return lacks_compaction(from);
  if (to == raft::kNoNode || past_.number(kLog, to) + 1 < first)
    return to == raft::kNoNode ? from_value({kFirst, from.value})
                               : lacks_entry(kLog, to, {{first - 1}, {}});
  from_value({kLog, to.value});
  from_value({kFirst, from.value}, 1);
}

void Walk::reach_end_of_office(raft::NodeId node) {
  const Decision* won = past_.reader().latest(
      past_.now(), {.written = kMatch, .owner = node.value}, [node](const Decision& one) {
        return (node == raft::kNoNode || one.who.node == node) &&
               is_role({&one, one.write_of(kRole)}, raft::Role::kLeader);
      });
  if (won == nullptr) return;
  const raft::NodeId former = won->who.node;
  const Decision* end = past_.reader().first(
      decisions::after_event(won->id.event), past_.now(),
      {.written = decisions::kinds(kRole, kRunning), .owner = former.value},
      [former](const Decision& one) {
        const bool halts = one.effect().outcome == decisions::Outcome::kHalts;
        return one.who.node == former && (halts || one.write_of(kRole) != nullptr);
      });
  reach_in_the_way(end, kRole);
}

void Walk::lacks_office(raft::NodeId node) {
  if (depth_ > kDeepest) return;
  reach_end_of_office(node);
  const Deeper deeper(depth_);
  if (node == raft::kNoNode) {
    lacks_.push_back({Lack::Kind::kUnasked, kRole});
    for (const sim::NodeView& one : view_.nodes) lacks_office(one.id);
    return;
  }
  if (reach_stop(past_, node, here(nullptr))) return;
  const Written role = past_.last_change({kRole, node.value});
  const Decision* tried = past_.reader().latest(
      past_.now(), {.written = kRole, .owner = node.value}, [node](const Decision& one) {
        return one.who.node == node && one.write_of(kRole) != nullptr &&
               !is_role({&one, one.write_of(kRole)}, raft::Role::kFollower);
      });
  const bool has_tried =
      tried != nullptr && !is_role({tried, tried->write_of(kRole)}, raft::Role::kLeader);
  reach_blockers(kRole, node, tried != nullptr ? tried->id.event : 0,
                 has_tried || tried == nullptr ? 0 : 6);
  // The refusals of its latest election are the reason, whatever its role has become since.
  for (const Decision* refusal :
       past_.blockers(kRole, node, has_tried ? tried->id.event : past_.now().event)) {
    if (refusal->rank() == decisions::Rank::kRefusal) reach_in_the_way(refusal, kSilence);
  }
  if (has_tried) {
    lacks_.push_back({Lack::Kind::kValue, kVote, node});
    reach({tried, here(nullptr, 1).distance, nullptr, kRole});
    if (role.by != tried) reach({role.by, here(nullptr, 1).distance, nullptr, kRole});
    for (const raft::NodeId voter : voters_of(node)) {
      if (voter == node || role.by != tried) continue;
      awaits({node}, {voter}, tried->id.event);
      reach_obstacles(past_, {voter}, {node}, tried->id.event, here(nullptr));
    }
    if (role.by == tried && past_.last_write({kStored, node.value}).event() < tried->id.event &&
        tried->write_of(kTerm) != nullptr)
      lacks_disk(node, tried->id.event);
  }
  if (const raft::NodeId other = leader(); other != raft::kNoNode && other != node) {
    lacks_.push_back({Lack::Kind::kValue, kTimer, node, other});
    reach_value(past_, {kRole, other.value}, here(nullptr, tried != nullptr ? 2 : 0));
  } else if (!has_tried) {
    lacks_.push_back({Lack::Kind::kValue, kTimer, node});
    for (const Decision* set : past_.settings(node, decisions::usual_source(kTimer).options))
      reach(here(set));
  }
  for (const ValueKind kind : {kClock, kTimer})
    reach(here(past_.last_write({kind, node.value}).by, 1));
  const Written members = past_.last_change({kMembers, node.value});
  if (!raft::is_voter(decisions::members_in(members.now()), node) && members.now() != 0)
    reach_value(past_, {kMembers, node.value}, here(nullptr));
}

void Walk::lacks_other_role(raft::NodeId node) {
  const Written role = past_.last_change({kRole, node.value});
  if (!is_role(role, raft::Role::kLeader)) {
    reach_value(past_, {kRole, node.value}, here(nullptr));
    return lacks_office(node);
  }
  // A leader may also have ignored a higher term.
  const bool keeps_term = reach_blockers(kTerm, node, role.event() + 1);
  const bool is_blocked = reach_blockers(kRole, node, role.event() + 1) || keeps_term;
  if (!is_blocked) lacks_.push_back({Lack::Kind::kValue, kRole, node});
  reach_stop(past_, node, here(nullptr));
  for (const sim::NodeView& other : view_.nodes) {
    if (other.id == node) continue;
    const bool is_ahead = past_.number(kTerm, other.id) > past_.number(kTerm, node);
    if (is_ahead)
      reach_value(past_, {past_.leads(other.id) ? kRole : kTerm, other.id.value}, here(nullptr, 1));
    reach_obstacles(past_, {other.id}, {node}, role.event(), here(nullptr, is_ahead ? 0 : 2));
  }
  reach({role.by, is_blocked ? 4 : 2, nullptr, kRole});
  if (const Written members = past_.last_change({kMembers, node.value});
      members.event() > role.event())
    reach({members.by, 1, nullptr, kMembers});
}

void Walk::lacks_term(raft::NodeId node) {
  const Written term = past_.last_change({kTerm, node.value});
  if (reach_stop(past_, node, here(nullptr)) || reach_blockers(kTerm, node, term.event()))
    from_value({kTerm, node.value}, 3);
  bool is_behind = false;
  for (const sim::NodeView& other : view_.nodes) {
    const Written theirs = past_.last_change({kTerm, other.id.value});
    if (theirs.now() <= term.now()) continue;
    is_behind = true;
    reach({theirs.by, 2, nullptr, kTerm});
    awaits({other.id}, {node}, theirs.event());
  }
  lacks_.push_back(
      {Lack::Kind::kValue, is_behind ? kTerm : kTimer, node, is_behind ? raft::kNoNode : leader()});
  if (!is_behind) lacks_.push_back({Lack::Kind::kUnasked, kTerm, node});
  from_value({kTerm, node.value},
             is_behind || term.by == nullptr || !term.by->write_of(kRunning) ? 2 : 0);
}

void Walk::lacks_vote(raft::NodeId node, raft::NodeId candidate) {
  const Written term = past_.last_change({kTerm, candidate.value});
  bool is_refused = false;
  for (const Decision* refusal : past_.blockers(kVote, node, 0)) {
    if (refusal->peer == candidate) reach(here(refusal));
    is_refused = is_refused || refusal->peer == candidate;
  }
  if (!is_refused && past_.number(kVote, candidate) == candidate.value)
    awaits({candidate}, {node}, term.event());
  from_value({kVote, node.value}, 1);
}

void Walk::lacks_answer(const sim::RequestView& request) {
  if (depth_ > kDeepest) return;
  const Deeper deeper(depth_);
  const Written answer = past_.last_write({kAnswer, 0, request.id});
  const Written attempt = past_.last_write({kRequest, 0, request.id});
  reach(
      {answer ? answer.by : attempt.by, here(nullptr, answer ? 0 : 2).distance, nullptr, kRequest});
  const Cell source = past_.last_copy(request);
  const Decision* latest = past_.reader().latest(
      past_.now(), {.request = request.id},
      [&request](const Decision& one) { return one.request == request.id && one.who.client == 0; });
  const sim::Endpoint client{{}, request.client};
  if (latest != nullptr && latest->rank() > decisions::Rank::kStep)
    reach_in_the_way(latest, kSilence, 0, answer ? -1 : 4);
  const raft::NodeId asked = request.asked;
  if (source.entry) {
    const EntryId entry{source.entry->index, source.entry->term};
    const Decision* first = past_.reader().latest(
        past_.now(), {.written = kLog, .request = request.id}, [&](const Decision& one) {
          return one.request == request.id && one.write_of(kLog) != nullptr;
        });
    lacks_entry(kApplied, first != nullptr ? first->who.node : asked, entry);
  } else if (latest != nullptr && latest->who.node == asked && past_.leads(asked) && !answer) {
    // A read waits for the followers' answers.
    reach(here(latest));
    for (const raft::NodeId voter : voters_of(asked)) {
      if (voter == asked) continue;
      awaits({asked}, {voter}, latest->id.event);
      reach_obstacles(past_, {voter}, {asked}, latest->id.event, here(nullptr));
    }
  } else if (leader() == raft::kNoNode && latest != nullptr && latest->who.node != raft::kNoNode) {
    lacks_office({});
  }
  if (answer) return;
  awaits(client, {asked}, attempt.event());
  awaits({asked}, client, attempt.event());
}

}  // namespace why
