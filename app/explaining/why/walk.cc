#include "app/explaining/why/walk.h"

#include <algorithm>

#include "app/simulation/analysis/messages.h"
#include "kv/command.h"

namespace why {
namespace {

using decisions::end_number;
using enum ValueKind;

constexpr std::size_t kMostFollowed = 150;
constexpr int kFurthest = 12;
// A dropped segment costs one jump to get back, and an answer must come within a second.
constexpr std::size_t kMostReplays = 10;

// What a value at the receiver of a message comes from at its sender.
ValueKind source_of(ValueKind kind) {
  if (kind == kMatch) return kStored;
  if (kind == kRole || kind == kVote || kind == kLeader) return kTerm;
  return kind;
}

// Commands write the values of the world. They are closer to a cause than a node's other values.
int distance_of(ValueKind kind) {
  return kind >= kCut || kind == kRunning || kind == kDamage || kind == kTransfer ||
                 kind == kSession
             ? 1
             : 4;
}

// Returns the first event of the last so many ticks, as far as the decisions show it.
std::uint64_t event_ago(const Past& past, const Decision& from, std::uint64_t ticks) {
  const Decision* older = past.reader().latest(from.id, {}, [&](const Decision& one) {
    return one.at + sim::ticks(ticks) < from.at ||
           one.id.event + decisions::kSegmentEvents < from.id.event;
  });
  return older != nullptr ? older->id.event + 1 : 0;
}

// Returns the index of the entry that has set the key, or 0 if the node has no value for it.
std::uint64_t index_of_key(const sim::NodeView* node, const std::string& key) {
  if (node == nullptr || node->rows == nullptr) return 0;
  const auto row = node->rows->find(key);
  return row != node->rows->end() ? row->second.index.value : 0;
}

// Returns the entry by which the decision has changed its node's members, if it comes from one.
Cell change_behind(const Past& past, const Decision& decision) {
  if (decision.write_of(kMembers) == nullptr || decision.write_of(kLog) != nullptr) return {};
  const Cell change = past.last_entry(kApplied, decision.who.node, [](const raft::Entry& entry) {
    return entry.type != raft::EntryType::kNormal;
  });
  return change.entry && change.by->id.event == decision.id.event ? change : Cell();
}

}  // namespace

Walk::Walk(decisions::Reader& reader, const sim::ClusterView& view)
    : view_(view), past_(reader, decisions::after_event(reader.end())) {
  reader.limit_replays(kMostReplays);
}

void Walk::reach(const Found& step) {
  if (step.decision == nullptr || step.distance > kFurthest) return;
  if (step.effect != nullptr) effects_.emplace(step.decision->id, step.effect);
  const auto [known, is_new] = found_.try_emplace(step.decision->id, step);
  const bool is_in_the_way = known->second.is_in_the_way || step.is_in_the_way;
  known->second.is_in_the_way = is_in_the_way;
  if (!is_new && known->second.distance <= step.distance) return;
  open_.erase({known->second.distance, known->first});
  known->second = step;
  known->second.is_in_the_way = is_in_the_way;
  open_.emplace(step.distance, step.decision->id);
}

void Walk::reach_value(const Past& past, const Value& value, Found step) {
  const bool is_of_node = value.kind < kRequest && value.kind != kRunning;
  const Written last = past.last_write(value);
  const Written change = is_of_node ? past.last_change(value) : last;
  step.kind = value.kind;
  if (change && !change.write->indexes.empty() && step.index == 0)
    step.index = std::min(change.write->indexes.high, change.now());
  // Keeping a value over a restart is a decision, too.
  if (last.by != change.by && last.by->write_of(kRunning) != nullptr) {
    step.decision = last.by;
    reach(step);
    step.effect = last.by;
    ++step.distance;
  }
  step.decision = change.by;
  reach(step);
}

void Walk::from_value(const Value& value, int distance) {
  reach_value(past_, value, {.distance = distance});
}

void Walk::from_cell(raft::NodeId node, std::uint64_t index) {
  const Cell cell = past_.cell(node, index);
  // That a node has started without an entry explains nothing.
  if (cell.by != nullptr && cell.by->id.event == 0 && !cell.is_filled) return;
  const Written start = past_.last_write({kRunning, node.value});
  const bool is_kept = cell.by != nullptr && cell.is_filled && start &&
                       cell.by->id < start.by->id && start.by->write_of(kLog) != nullptr;
  if (is_kept) reach({start.by, 0, nullptr, kLog, index});
  reach({cell.by, is_kept, is_kept ? start.by : nullptr, kLog, index});
}

void Walk::reach_key(const Past& past, raft::NodeId node, const std::string& key,
                     const Found& step) {
  const Written set = past.last_write({kKey, node.value, decisions::key_number(key)});
  // The row shows the moment of the question, which may be later than `past`.
  std::uint64_t index = index_of_key(view_.node(node), key);
  if (index > past.number(kApplied, node)) index = 0;
  // A snapshot may also have taken the key away.
  const std::uint64_t covered = index != 0 ? index : set.now();
  const Decision* source = covered != 0 ? past.reaching(kApplied, node, covered).by : nullptr;
  const bool is_replaced = set && source != nullptr && set.by->id < source->id &&
                           source->entries.empty() && source->write_of(kRunning) == nullptr;
  if (set && !is_replaced) {
    source = set.by;
  } else if (source == nullptr && index != 0) {
    // A crash may come after a store has written an entry, and before it has reported that.
    source = past.last_write({kApplied, node.value}).by;
  }
  if (source == nullptr) return;
  // Keeping a key over a restart is a decision, too.
  const Written start = past.last_write({kRunning, node.value});
  if (set && set.now() != 0 && start.event() > source->id.event &&
      start.by->write_of(kApplied) != nullptr)
    reach({start.by, step.distance, step.effect, kKey});
  if (source == set.by)
    return reach({source, step.distance, step.effect, kApplied, set.write->indexes.low});
  reach({source, step.distance, step.effect, kApplied, index});
  if (index == 0) return;
  // A snapshot and a start bring keys without their entries.
  const Cell entry = past.last_copy(analysis::EntryId{{index}, {}});
  reach({origin_of(past, entry).by, step.distance, source, kLog, index});
}

void Walk::from_key(raft::NodeId node, const std::string& key, int distance) {
  reach_key(past_, node, key, {.distance = distance});
}

void Walk::from_surplus(ValueKind kind, raft::NodeId node, decisions::Span surplus) {
  constexpr std::uint64_t kMostEntries = 4;
  const Written start = past_.last_write({kRunning, node.value});
  const Written change = past_.last_change({kind, node.value});
  if (kind != kLog || start.event() > change.event()) from_value({kind, node.value});
  // A user who has counted too few entries needs to know where each one comes from.
  for (std::uint64_t index = surplus.high; index > 0 && index + kMostEntries > surplus.high;
       --index) {
    const Cell cell = past_.cell(node, index);
    const bool is_unasked =
        cell.entry && (cell.entry->data.empty() || cell.entry->type != raft::EntryType::kNormal);
    if (is_unasked)
      reach({origin_of(past_, cell).by, surplus.has(index) ? 0 : 1, nullptr, kLog, index});
    if (surplus.has(index)) reach({cell.by, kind == kLog ? 0 : 1, nullptr, kLog, index});
  }
}

void Walk::reach_snapshot(const Past& past, raft::NodeId from, raft::NodeId to, Found step) {
  step.decision = past.last_write({kSnapshot, from.value, to.value}).by;
  if (step.decision == nullptr) return;
  reach(step);
  // The receiver has missed entries before they were compacted.
  const Past then = past.before(*step.decision);
  reach_obstacles(then, {from}, {to}, then.last_change({kLog, to.value}).event(),
                  {nullptr, step.distance + 1, step.decision});
}

void Walk::from_snapshot(raft::NodeId from, raft::NodeId to) {
  reach_snapshot(past_, from, to, {.kind = kSnapshot});
}

void Walk::from_decision(const Decision* decision, int distance) {
  if (decision == nullptr) return;
  const ValueKind kind = decision->writes.empty() ? kSilence : decision->writes.front().value.kind;
  reach({decision, distance, nullptr, kind, decision->indexes.empty() ? 0 : decision->indexes.low});
}

bool Walk::reach_stop(const Past& past, raft::NodeId node, Found step) {
  if (node == raft::kNoNode || past.runs(node)) return false;
  reach_value(past, {kRunning, node.value}, step);
  return true;
}

bool Walk::reach_obstacles(const Past& past, sim::Endpoint from, sim::Endpoint to,
                           std::uint64_t since, Found step) {
  const Decision* loss = past.last_loss(from, to, since);
  // A node that stops behind a cut link changes nothing for what has happened at the other end.
  const Written cut = past.last_write({kCut, end_number(from), end_number(to)});
  const auto is_hidden = [&](raft::NodeId end) {
    return step.effect != nullptr && step.effect->who.node != end && cut.now() != 0 &&
           cut.event() < past.last_change({kRunning, end.value}).event() && !past.runs(end);
  };
  std::vector<raft::NodeId> ends;
  for (const raft::NodeId end : {from.node, to.node}) {
    if (end != raft::kNoNode && !is_hidden(end)) ends.push_back(end);
  }
  bool is_blocked = loss != nullptr;
  for (const raft::NodeId end : ends) is_blocked |= reach_stop(past, end, step);
  reach({loss, step.distance, step.effect});
  // A link or a pause that has ended in this time was in the way, too.
  const auto reach_fault = [&](const Value& value, bool is_fault(std::uint64_t)) {
    Written fault = past.last_write(value);
    if (fault && !is_fault(fault.now()) && fault.event() >= since)
      fault = past.before(*fault.by).last_write(value);
    if (!fault || !is_fault(fault.now())) return;
    reach({fault.by, step.distance + 1, step.effect, value.kind});
    is_blocked = true;
  };
  const auto is_set = [](std::uint64_t now) { return now != 0; };
  for (const ValueKind kind : {kCut, kHeld, kQuality}) {
    const Value link{kind, end_number(from), end_number(to)};
    // A preset such as `network lan` is no fault by itself.
    const Written set = past.last_write(link);
    if (kind == kQuality && set && set.by->rank() == decisions::Rank::kTurn) {
      if (set.event() >= since)
        reach({past.before(*set.by).last_write(link).by, step.distance + 1, step.effect, kind});
    } else if (set && set.by->rank() != decisions::Rank::kStep) {
      reach_fault(link, is_set);
    }
  }
  for (const raft::NodeId end : ends) reach_fault({kRunning, end.value}, is_set);
  return is_blocked;
}

void Walk::reach_slowness(const Past& past, raft::NodeId node, std::uint64_t since, Found step) {
  const auto reach_settings = [&](const decisions::Effect& effect) {
    for (const Decision* set : past.settings(node, effect.options))
      reach({set, step.distance, step.effect, kOption});
  };
  reach_settings(decisions::usual_source(kStored));
  for (const Decision* blocker : past.blockers(kApplied, node, since))
    reach_settings(blocker->effect());
  const Written disk = past.last_write({kDisk, node.value});
  if (disk && disk.by->rank() == decisions::Rank::kFault)
    reach({disk.by, step.distance, step.effect, kDisk});
}

void Walk::follow_silence(const Found& found) {
  const Decision& decision = *found.decision;
  const decisions::Seen& seen = decision.seen;
  const Past past = past_.before(decision);
  const Written asked = past.last_write({kRequest, 0, decision.request});
  const std::uint64_t since =
      decision.who.client != 0 ? asked.event()
                               : event_ago(past, decision, std::max(seen.waited, seen.limit) + 1);
  raft::NodeId awaited = decision.effect().reads.has_any(kTransfer) ? seen.transferee : seen.leader;
  if (decision.who.client != 0)
    awaited =
        decision.peer != raft::kNoNode ? decision.peer : view_.requests[decision.request - 1].asked;
  const bool awaits_all = awaited == raft::kNoNode || awaited == decision.who.node;
  const Found step{.distance = found.distance + (awaits_all ? 2 : 1), .effect = &decision};
  for (const sim::NodeView& other : view_.nodes) {
    if (other.id == decision.who.node || (!awaits_all && other.id != awaited)) continue;
    bool is_explained = reach_obstacles(past, {other.id}, decision.who, since, step);
    // A follower only listens. All others wait for an answer.
    if (seen.role != raft::Role::kFollower || decision.who.client != 0)
      is_explained |= reach_obstacles(past, decision.who, {other.id}, since, step);
    if (awaits_all) continue;
    // A node that has the request answers only when the others have answered it.
    for (const sim::NodeView& third : view_.nodes) {
      if (decision.who.client == 0 || third.id == other.id) continue;
      is_explained |= reach_obstacles(past, {other.id}, {third.id}, since, step);
    }
    if (!is_explained) reach_slowness(past, other.id, since, step);
    reach({past.last_write({kClock, other.id.value}).by, step.distance, &decision, kClock});
    if (seen.leader == awaited && !past.leads(awaited))
      reach_value(past, {kRole, awaited.value}, step);
  }
  if (seen.role == raft::Role::kLeader) return;
  // A leader may have been heard, but not been accepted.
  const auto turns_leader_away = [&decision](const Decision& one) {
    return one.who == decision.who && one.effect().blocks.has_any(kLeader) &&
           (one.letter.head.type == raft::MessageType::kHeartbeat ||
            one.letter.head.type == raft::MessageType::kAppend) &&
           one.letter.id != 0;
  };
  if (decision.who.client == 0) {
    reach({past.reader().latest(decision.id, {.blocked = kLeader, .owner = decision.who.node.value},
                                turns_leader_away, since),
           found.distance, &decision});
  }
  if (seen.role == raft::Role::kFollower) return;
  for (const Decision* refusal : past.blockers(kRole, decision.who.node, since))
    reach({refusal, step.distance, &decision});
}

Cell Walk::origin_of(const Past& past, const Cell& cell) const {
  if (!cell.entry) return cell;
  const raft::Entry& entry = *cell.entry;
  const Decision* author = past.reader().latest(
      {cell.by->id.event, cell.by->id.number + 1}, {.written = kLog, .index = entry.index.value},
      [&](const Decision& one) {
        return one.seen.role == raft::Role::kLeader && one.seen.term == entry.term &&
               one.write_of(kLog) != nullptr && one.indexes.has(entry.index.value);
      });
  return author != nullptr ? Cell{author, cell.entry, true} : cell;
}

void Walk::reach_missed(const Past& past, raft::NodeId holder, std::uint64_t index,
                        raft::NodeId other, Found step) {
  const Cell own = past.cell(holder, index), theirs = past.cell(other, index);
  if (!own.entry || (theirs.is_filled && (!theirs.entry || theirs.entry->term == own.entry->term)))
    return;
  const Decision& origin = *origin_of(past, own).by;
  const raft::NodeId author = origin.who.node;
  reach({&origin, step.distance + 1, step.effect, kLog, index});
  if (origin.id.event == 0 || author == other) return;
  // The entry could travel until its author's office ended.
  const Decision* end =
      past.reader().first(decisions::after_event(origin.id.event), past.now(),
                          {.written = kRole, .owner = author.value}, [author](const Decision& one) {
                            return one.who.node == author && one.write_of(kRole) != nullptr;
                          });
  const Past then = end != nullptr ? past.before(*end) : past;
  if (!reach_obstacles(then, {author}, {other}, origin.id.event, step))
    reach({end, step.distance, step.effect, kRole});
}

void Walk::follow_difference(const Found& found) {
  const Decision& decision = *found.decision;
  const Past past = past_.before(decision);
  const raft::NodeId node = decision.who.node, peer = decision.peer;
  if (peer == raft::kNoNode || peer == node || decision.seen.role == raft::Role::kLeader) return;
  const Found step{.distance = found.distance + 1, .effect = &decision};
  const decisions::Seen& seen = decision.seen;
  reach_missed(past, node, (seen.fresh.value != 0 ? seen.fresh : seen.last).value, peer, step);
  if (seen.message.index > seen.last) reach_missed(past, peer, seen.last.value + 1, node, step);
}

// A request may have gone from node to node for long. Its start and its setbacks matter.
void Walk::follow_request(const Found& found) {
  const Decision& decision = *found.decision;
  const decisions::Needs needs{.request = decision.request};
  const auto is_of_client = [&](const Decision& one) {
    return one.request == decision.request && one.who.client != 0;
  };
  decisions::Reader& reader = past_.reader();
  const std::uint64_t called = view_.requests[decision.request - 1].call_event;
  reach({reader.first({called, 0}, decisions::after_event(called), needs, is_of_client),
         found.distance + 1, &decision, kRequest});
  reach({reader.latest(decision.id, needs,
                       [&](const Decision& one) {
                         return is_of_client(one) && one.rank() >= decisions::Rank::kTurn;
                       }),
         found.distance, &decision, kRequest});
}

void Walk::follow_letter(const Found& found) {
  const Decision& decision = *found.decision;
  const decisions::Letter& letter = decision.letter;
  const Past past = past_.before(decision);
  const bool is_lost = is_loss(decision);
  const int distance = found.distance + (is_lost ? 3 : 1);
  const Decision* sender = past.reader().sender_of(letter.id, decision.id);
  const ValueKind source = source_of(found.kind);
  reach({sender, distance, &decision, source, found.index});
  if (is_lost) return;
  const Found next{nullptr, distance, &decision, source, found.index};
  const raft::NodeId from = letter.from.node;
  if (from != raft::kNoNode && found.index != 0 && source == kLog) {
    reach({past.cell(from, found.index).by, distance, &decision, kLog, found.index});
  } else if (from != raft::kNoNode && found.index != 0 &&
             (source == kCommit || source == kStored)) {
    reach({past.reaching(source, from, found.index).by, distance, &decision, source, found.index});
  } else if (from != raft::kNoNode && source == kTerm) {
    // The sender may have gone on to a later term since.
    const Decision* entered = past.reader().latest(
        decision.id, {.written = kTerm, .owner = from.value}, [&](const Decision& one) {
          const decisions::Write* term = one.who.node == from ? one.write_of(kTerm) : nullptr;
          return term != nullptr && term->now == letter.head.term.value && !one.write_of(kRunning);
        });
    reach({entered, distance, &decision, kTerm});
  }
  // No decision sends a later chunk, or acknowledges a repeated append.
  if (sender == nullptr && from != raft::kNoNode && !analysis::is_heartbeat_type(letter.type)) {
    const Value carried = letter.type.starts_with("snapshot")
                              ? Value{kSnapshot, from.value, letter.to.node.value}
                              : Value{kLog, from.value};
    reach_value(past, carried, next);
  }
  reach({past.last_write({kMessage, 0, letter.id}).by, distance, &decision, kMessage});
  if (sender == nullptr || decision.at <= sender->at + sim::kHealthyDelay) return;
  for (const ValueKind kind : {kHeld, kQuality}) {
    const Written link = past.last_write({kind, end_number(letter.from), end_number(letter.to)});
    if (link && (link.now() != 0 || link.event() > sender->id.event))
      reach({link.by, next.distance, &decision, kind});
  }
}

void Walk::follow_read(const Found& found, const Value& value) {
  const Decision& decision = *found.decision;
  const Past past = past_.before(decision);
  const raft::NodeId node = decision.who.node;
  Found step{nullptr, found.distance + distance_of(value.kind), &decision, value.kind, found.index};
  const std::uint64_t index = decision.indexes.has(found.index) ? found.index
                              : decision.indexes.empty()        ? 0
                                                                : decision.indexes.low;
  if (value.kind == kSilence) return follow_silence(found);
  if (value.kind == kLog) follow_difference(found);
  if (value.kind == kLog && index != 0 && past.cell(node, index).by != nullptr)
    return reach({past.cell(node, index).by, found.distance + 1, &decision, kLog, index});
  if (value.kind == kCommit && index != 0)
    return reach(
        {past.reaching(kCommit, node, index).by, found.distance + 1, &decision, kCommit, index});
  if (value.kind == kKey) {
    const sim::Request* request =
        decision.request != 0 ? &view_.requests[decision.request - 1].request : nullptr;
    if (request != nullptr && sim::is_read(request->operation))
      return reach_key(past, node, request->key, step);
    const raft::EntryPtr entry = request == nullptr ? past.cell(node, index).entry : nullptr;
    const auto command = entry ? kv::decode(entry->data) : Result<kv::Command>(kv::Command{});
    step.distance = found.distance + 1;
    // A put does not depend on the old value.
    if (entry && command && command->op != kv::Op::kPut) reach_key(past, node, command->key, step);
    return;
  }
  // A fault that was mended, and the usual start of a node, explain nothing.
  const Written last = past.last_write(value);
  const bool is_usual =
      last && ((value.kind == kRunning && last.event() == 0) ||
               (value.kind == kMistake && last.now() == 0) ||
               (value.kind == kDisk && last.by->rank() != decisions::Rank::kFault));
  step.index = 0;
  if (!is_usual) reach_value(past, value, step);
}

// Work that had to wait may go on at a mere tick. So it comes from its entry, and from that wait.
void Walk::follow_wait(const Found& found) {
  const Decision& decision = *found.decision;
  const raft::NodeId node = decision.who.node;
  if (node == raft::kNoNode || decision.writes.empty()) return;
  const Past past = past_.before(decision);
  const Value value = decision.writes.front().value;
  for (const Decision* wait : past.blockers(value.kind, node, past.last_write(value).event())) {
    if (wait->effect().outcome != decisions::Outcome::kWaits) continue;
    reach({wait, found.distance + 1, &decision});
    if (!decision.indexes.empty()) follow_read(found, {kLog, node.value});
  }
}

void Walk::follow_causes(const Found& found) {
  const Decision& decision = *found.decision;
  decisions::Reader& reader = past_.reader();
  const Decision* before =
      decision.after ? reader.at({decision.id.event, *decision.after}) : nullptr;
  const bool also_blocks = found.is_in_the_way && before != nullptr && !before->command &&
                           before->effect().blocks.has_any(decisions::kinds(kReply, kLog));
  reach({before, found.distance, &decision, found.kind, found.index, also_blocks});
  if (decision.who.client != 0 && decision.request != 0 &&
      decision.request <= view_.requests.size())
    follow_request(found);
  const Decision* cause = reader.of_fact(decision.cause, decision.id);
  reach({cause, found.distance + 1, &decision, found.kind, found.index});
  const std::vector<Value> reads = decision.reads();
  if (cause == nullptr && before == nullptr && decision.letter.id == 0 && reads.empty())
    follow_wait(found);
  // The first decision about a message follows it. A heartbeat's effects may differ in their
  // source.
  if (decision.letter.id != 0 && (before == nullptr || before->letter.id != decision.letter.id ||
                                  decision.write_of(found.kind)))
    follow_letter(found);
  for (const Value& value : reads) follow_read(found, value);
  // A snapshot comes in many messages, and only the first has a decision behind it.
  if (decision.effect().writes.has_any(kFirst) && decision.peer != raft::kNoNode &&
      decision.write_of(kLog) != nullptr)
    reach_snapshot(past_.before(decision), decision.peer, decision.who.node,
                   {nullptr, found.distance + 1, &decision, kSnapshot});
  // An option that only delays a step explains nothing once that step is done.
  if (decision.rank() == decisions::Rank::kRoutine && !found.is_in_the_way) return;
  for (const Decision* set :
       past_.before(decision).settings(decision.who.node, decision.effect().options))
    reach({set, found.distance + 1, &decision, kOption});
}

std::vector<Found> Walk::finish() {
  for (std::size_t followed = 0; !open_.empty() && followed < kMostFollowed; ++followed) {
    Found nearest = found_.at(open_.begin()->second);
    open_.erase(open_.begin());
    // Of the entries that are applied together, one has changed the members.
    const Past past = past_.before(*nearest.decision);
    if (Cell change = change_behind(past, *nearest.decision); change.entry) {
      nearest.index = change.entry->index.value;
      // Nobody asks for the empty entry that ends a joint configuration.
      if (change.entry->data.empty()) {
        change = past.last_entry(kLog, {}, [&nearest](const raft::Entry& entry) {
          return entry.type != raft::EntryType::kNormal && entry.index.value < nearest.index;
        });
      }
      if (change.entry && nearest.kind == kMembers && nearest.effect == nullptr)
        reach({origin_of(past, change).by, nearest.distance + 1, nearest.decision, kLog,
               change.entry->index.value});
    }
    follow_causes(nearest);
  }
  std::vector<Found> all;
  for (const auto& [id, found] : found_) {
    all.push_back(found);
    for (auto [one, end] = effects_.equal_range(id); one != end; ++one)
      all.back().effects.push_back(one->second);
  }
  return all;
}

}  // namespace why
