#include "app/teaching/story/points/run_memory.h"

#include <algorithm>
#include <variant>

#include "app/checking/experiment/script.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/shut_out.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "kv/command.h"

namespace story::points {
namespace {

// Returns an empty value if the map lacks the key.
template <class Map>
typename Map::mapped_type remembered(const Map& map, const typename Map::key_type& key) {
  const auto found = map.find(key);
  return found == map.end() ? typename Map::mapped_type{} : found->second;
}

PointFault present_fault(const sim::ClusterView& view, const sim::NodeView& node) {
  if (node.state == sim::NodeState::kDown) return PointFault::kCrash;
  if (node.state == sim::NodeState::kHalted) return PointFault::kHalt;
  if (node.state == sim::NodeState::kPaused) return PointFault::kPause;
  if (analysis::is_shut_out(view, node)) return PointFault::kCut;
  const bool stalls = analysis::at_disk(view, node).flow() == analysis::Flow::kStalled;
  return stalls ? PointFault::kDisk : PointFault::kNone;
}

// Updates the key's value. Returns false for a cas or an append that fails, and for a delete of
// nothing.
bool takes_effect(const kv::Command& write, std::optional<std::string>& value) {
  if (write.op == kv::Op::kDelete) return std::exchange(value, std::nullopt).has_value();
  if (write.op == kv::Op::kCas && value != write.expect) return false;
  if (write.whole && value && value->size() + write.value.size() > kv::kMaxValueBytes) return false;
  if (write.op != kv::Op::kAppend || !value) value.emplace();
  *value += write.value;
  return true;
}

std::uint64_t request_that_sent(const sim::ClusterView& view, const kv::Command& write) {
  for (const std::uint64_t id : view.last_requests) {
    if (id == 0) continue;
    const sim::RequestView& request = view.requests[static_cast<std::size_t>(id - 1)];
    if (request.client == write.client && request.sequence == write.sequence) return id;
  }
  return 0;
}

}  // namespace

bool has_stored(const sim::ClusterView& view, NodeId node, analysis::EntryId entry) {
  const sim::NodeView* holder = view.node(node);
  return holder != nullptr && analysis::copy_at(view, *holder, entry) == analysis::Copy::kStored;
}

void RunMemory::note_command(const sim::Command& command, const sim::Position& at) {
  last_command = at.events;
  if (const auto* timer = std::get_if<sim::SetTimer>(&command)) timers_set_.insert(timer->node);
  if (const auto mistake = experiment::mistake_of(command)) mistakes.set(*mistake, true);
  if (experiment::loses_disk(command)) lost_disks.insert(std::get<sim::Crash>(command).node);
}

std::vector<NodeId> RunMemory::note_faults(const sim::ClusterView& view) {
  std::vector<NodeId> back;
  for (const sim::NodeView& node : view.nodes) {
    const PointFault fault = present_fault(view, node);
    const bool was_absent = absence_of(node.id).lasts();
    if (fault == PointFault::kNone && !was_absent) continue;
    std::deque<Absence>& all = absences_[node.id];
    // If a leader crashes again before another is elected, it is still the leader that has crashed.
    const bool crashes_again = fault == PointFault::kCrash && !all.empty() &&
                               all.back().fault == PointFault::kCrash &&
                               all.back().led == leadership.term;
    if (!was_absent)
      all.push_back(
          {.since = view.position, .led = crashes_again ? leadership.term : raft::Term{}});
    if (leadership.lasts && leadership.node == node.id) all.back().led = leadership.term;
    if (fault != PointFault::kNone) {
      all.back().fault = fault;
    } else {
      all.back().until = view.position;
      back.push_back(node.id);
    }
  }
  return back;
}

void RunMemory::note_fact(const sim::Fact& fact, session::Session& session) {
  using enum sim::FactKind;
  appended.clear();
  committed.clear();
  if (fact.kind == kDrop) note_loss(fact);
  if (fact.kind == kReceive) arrival_ = {fact.event, fact.from, fact.node, fact.message_type};
  sender_ =
      arrival_.event == fact.event && arrival_.to == fact.node ? arrival_.from.node : NodeId{};
  deposed = false;
  for (Leadership* one : {&leadership, &former}) {
    if (fact.node == one->node && (fact.kind == kRole || fact.kind == kCrash || fact.kind == kHalt))
      deposed = std::exchange(one->lasts, false) || deposed;
  }
  if (fact.has_core && fact.core.kind == raft::EventKind::kReadConfirmed)
    lease_reads_[fact.node] = fact.core.on_lease ? fact.event : 0;
  if (fact.has_core && fact.core.kind == raft::EventKind::kProgressLowered &&
      fact.core.reason == raft::Reason::kNone)
    note_refusal(fact);
  if (fact.kind == kRole) note_role(fact, session.view());
  if (fact.kind == kAppend) note_append(fact, session);
  if (fact.kind == kCommit && fact.core.index > commit_) note_commit(fact, session.view());
}

void RunMemory::note_loss(const sim::Fact& fact) {
  if (fact.to.client != 0) lost_answers_[fact.to.client] = fact.event;
  const auto* loss = std::get_if<sim::Loss>(&fact.detail);
  if (fact.content == nullptr || fact.content->entries.empty() || loss == nullptr ||
      (*loss != sim::Loss::kByHand && *loss != sim::Loss::kOnTheWay))
    return;
  const raft::Entry& last = *fact.content->entries.back();
  const auto write = writes_.find({last.index, last.term});
  if (write != writes_.end() && write->second.mislaid == raft::kNoNode)
    write->second.mislaid = fact.to.node;
}

void RunMemory::note_refusal(const sim::Fact& fact) {
  WalkBack& walk = walks_[fact.core.peer];
  // Each step goes further back.
  if (walk.term != fact.term || fact.core.index >= walk.refused) walk = {.term = fact.term};
  walk.refusals.push_back({fact.at, fact.event});
  walk.refused = fact.core.index;
  walk.next = fact.core.other_index;
}

void RunMemory::note_role(const sim::Fact& fact, const sim::ClusterView& view) {
  if (fact.role == raft::Role::kFollower || fact.role == raft::Role::kLeader)
    campaigning_.erase(fact.node);
  if (fact.role == raft::Role::kFollower) return;
  if (fact.role == raft::Role::kLeader) {
    if (fact.term < leadership.term) return;
    former = std::exchange(leadership, {fact.node, fact.term, true});
    const std::vector<analysis::Nodes> islands = analysis::islands_of(view);
    for (const analysis::Nodes& island : islands) {
      for (const NodeId node : island) {
        if (absence_of(node).lasts() && absence_of(node).fault == PointFault::kCut &&
            !analysis::lists(island, fact.node))
          absences_[node].back().island = island;
      }
    }
    return;
  }
  Candidacy& candidacy = candidacies_[fact.node];
  const std::string_view cause = sender_ != raft::kNoNode ? arrival_.type : "";
  // A pre-vote that succeeds belongs to the same candidacy.
  if (cause != "pre-vote-reply") {
    candidacy = {
        .since = view.position,
        .first_try = campaigning_.insert(fact.node).second ? view.position : candidacy.first_try,
        .timer_was_set = timers_set_.erase(fact.node) > 0};
    if (cause == "timeout-now") candidacy.handover = sender_;
    candidacy.commanded =
        cause != "timeout-now" && fact.core.reason == raft::Reason::kAskedToCampaign;
    if (leadership.lasts && analysis::reach_of(view, *view.node(leadership.node)).is_majority())
      candidacy.healthy_leader = leadership.node;
  }
  candidacy.term = fact.term;
}

void RunMemory::note_append(const sim::Fact& fact, session::Session& session) {
  if (fact.role != raft::Role::kLeader) return;
  for (const raft::EntryPtr& entry : fact.entries) {
    if (entry == nullptr || entry->type != raft::EntryType::kNormal || entry->data.empty())
      continue;
    const Result<kv::Command> command = kv::decode(entry->data);
    if (!command || kv::is_read(command->op) || command->op == kv::Op::kCompact) continue;
    LoggedWrite& write = writes_[{entry->index, entry->term}];
    if (write.leader != raft::kNoNode) continue;  // two leaders of one term have used this index
    write = {.id = {entry->index, entry->term},
             .key = command->key,
             .label = shortened(words::entry_label(*entry)),
             .request = request_that_sent(session.view(), *command),
             .leader = fact.node,
             .appended = {fact.at, fact.event}};
    write.by_user = write.request != 0 && command->client < sim::kFirstWorkloadClient;
    write.entry = entry;
    if (!values_.contains(write.key)) {
      const kv::Row* row = analysis::stored_row(*session.view().node(fact.node), write.key);
      values_[write.key] = row == nullptr ? std::nullopt : std::optional<std::string>(row->value);
    }
    appended.push_back(&write);
  }
}

void RunMemory::note_commit(const sim::Fact& fact, const sim::ClusterView& view) {
  for (auto one = writes_.lower_bound({{commit_.value + 1}, {}});
       one != writes_.end() && one->first.first <= fact.core.index; ++one) {
    LoggedWrite& write = one->second;
    if (analysis::committed_term(view, write.id.index) != write.id.term) continue;
    write.committed = view.position;
    committed.push_back(&write);
    if (write.request == 0 || !by_request_.emplace(write.request, &write).second) continue;
    if (!takes_effect(*kv::decode(write.entry->data), values_[write.key])) continue;
    by_key_[write.key] = &write;
    if (write.by_user) by_users_.push_back(&write);
  }
  commit_ = fact.core.index;
}

const Absence& RunMemory::absence_of(NodeId node) const {
  const auto found = absences_.find(node);
  return found == absences_.end() ? no_absence_ : found->second.back();
}

const Absence& RunMemory::absence_since(NodeId node, const sim::Position& at) const {
  const Absence& latest = absence_of(node);
  return latest.until && latest.until->events < at.events ? no_absence_ : latest;
}

std::vector<NodeId> RunMemory::absent() const {
  std::vector<NodeId> nodes;
  for (const auto& [node, all] : absences_) {
    if (all.back().lasts()) nodes.push_back(node);
  }
  return nodes;
}

Candidacy RunMemory::candidacy_of(NodeId node) const { return remembered(candidacies_, node); }

bool RunMemory::has_lost_answer(std::uint64_t client, std::uint64_t after) const {
  return remembered(lost_answers_, client) > after;
}

const WalkBack* RunMemory::walk_back_for(NodeId node) const {
  const auto found = walks_.find(node);
  return found == walks_.end() ? nullptr : &found->second;
}

bool RunMemory::has_used_lease(NodeId node, std::uint64_t after) const {
  return remembered(lease_reads_, node) > after;
}

const LoggedWrite* RunMemory::users_write_in(analysis::EntryId entry) const {
  const auto found = writes_.find({entry.index, entry.term});
  return found != writes_.end() && found->second.by_user ? &found->second : nullptr;
}

const LoggedWrite* RunMemory::last_write_of(const std::string& key) const {
  return remembered(by_key_, key);
}

const LoggedWrite* RunMemory::first_commit_of(std::uint64_t request) const {
  return remembered(by_request_, request);
}

const LoggedWrite* RunMemory::first_missed_by(const sim::ClusterView& view, NodeId node) const {
  // A log that lacks a committed entry lacks all later ones, too.
  const auto first =
      std::partition_point(by_users_.begin(), by_users_.end(), [&](const LoggedWrite* write) {
        return analysis::copy_at(view, *view.node(node), write->id) != analysis::Copy::kNone;
      });
  // A write that was already on its way when the node failed is missed only by chance.
  const auto meant = std::find_if_not(first, by_users_.end(), [&](const LoggedWrite* write) {
    return view.requests[static_cast<std::size_t>(write->request - 1)].call_event <
           absence_of(node).since.events;
  });
  if (meant != by_users_.end()) return *meant;
  return first == by_users_.end() ? nullptr : *first;
}

const LoggedWrite* RunMemory::last_write_up_to(raft::Index index) const {
  const auto after =
      std::partition_point(by_users_.begin(), by_users_.end(),
                           [&](const LoggedWrite* write) { return write->id.index <= index; });
  return after == by_users_.begin() ? nullptr : *(after - 1);
}

LoggedWrites RunMemory::latest_writes() const {
  constexpr std::size_t kMostWrites = 5;
  LoggedWrites latest;
  for (std::size_t i = by_users_.size() - std::min(by_users_.size(), kMostWrites);
       i < by_users_.size(); ++i) {
    if (last_write_of(by_users_[i]->key) == by_users_[i]) latest.push_back(by_users_[i]);
  }
  return latest;
}

}  // namespace story::points
