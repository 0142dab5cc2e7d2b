#include "tests/claims/record.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace claims {

class Record::Recorder : public session::Listener {
 public:
  explicit Recorder(Record& record) : record_(record) {}

  void on_begin(const scenario::Statement& /*statement*/, const sim::Position& /*at*/) override {}
  void on_done(const scenario::Statement& /*statement*/, const sim::Position& /*at*/,
               bool /*done*/) override {}

  // A node may append, commit and compact an entry in one event. So the facts keep its log.
  void on_fact(const Fact& fact) override {
    record_.facts_.push_back(fact);
    follow_requests(fact);
    if (fact.kind == FactKind::kAppend) {
      edit(fact.node).resize(fact.core.index.value - 1);
      for (const raft::EntryPtr& entry : fact.entries) put(fact.node, entry);
    } else if (fact.kind == FactKind::kTruncate) {
      edit(fact.node).resize(fact.core.index.value - 1);
    } else if (fact.kind == FactKind::kSnapshot) {
      edit(fact.node).assign(fact.core.index.value, nullptr);
    } else if (fact.kind == FactKind::kCommit) {
      note_commits(fact.node, fact.core.other_index.value, fact.core.index.value, fact.event);
    }
  }

  void after_event(const sim::Cluster& cluster) {
    const Event event = cluster.position().events;
    record_.instants_.resize(event + 1, cluster.position().at);
    for (const sim::NodeView& node : cluster.nodes_view().nodes) {
      std::vector<Change>& changes = record_.changes_[node.id];
      if (!changes.empty() && is_same(changes.back().state, node)) continue;
      read_log(node);
      if (event == 0 || node.state == sim::NodeState::kUp) {
        const bool boots = changes.empty() || !changes.back().state.runs();
        if (boots) note_commits(node.id, 0, node.commit.value, event);
      }
      changes.push_back({event, state_of(node)});
    }
    if (event == 0) note_compacted_commits(cluster.nodes_view());
  }

 private:
  using Log = std::vector<raft::EntryPtr>;

  // Follows each request from its client, over its messages, into the entry that a leader appends.
  void follow_requests(const Fact& fact) {
    if (fact.kind == FactKind::kRequest) open_[fact.client] = fact.message;
    if (fact.kind == FactKind::kSend && fact.from.client != 0)
      carried_[fact.id] = open_.at(fact.from.client);
    const auto cause = carried_.find(fact.cause);
    if (cause == carried_.end()) return;
    if (fact.kind == FactKind::kDuplicate || fact.kind == FactKind::kReceive)
      carried_[fact.id] = cause->second;
    if (fact.kind == FactKind::kAppend && fact.role == raft::Role::kLeader) {
      const raft::Entry& entry = *fact.entries.front();
      record_.requests_of_entries_.emplace(EntryName{entry.index.value, entry.term.value},
                                           cause->second);
    }
  }

  Log& edit(NodeId node) {
    std::shared_ptr<Log>& log = logs_[node];
    if (log == nullptr) log = std::make_shared<Log>();
    if (log.use_count() > 1) log = std::make_shared<Log>(*log);
    return *log;
  }

  void put(NodeId node, const raft::EntryPtr& entry) {
    if (entry == nullptr) return;
    Log& log = edit(node);
    log.resize(std::max<std::size_t>(log.size(), entry->index.value));
    log[entry->index.value - 1] = entry;
    record_.entries_.emplace(EntryName{entry->index.value, entry->term.value}, entry);
  }

  void read_log(const sim::NodeView& node) {
    edit(node.id).resize(node.last.value);
    for (raft::Index index = node.first; index <= node.last; index = raft::next_index(index))
      put(node.id, node.log->entry(index));
  }

  void note_commits(NodeId node, std::uint64_t after, std::uint64_t through, Event event) {
    const Log& log = edit(node);
    for (std::uint64_t index = after + 1; index <= through && index <= log.size(); ++index) {
      const raft::EntryPtr& entry = log[index - 1];
      if (entry == nullptr) continue;
      const EntryName name{index, entry->term.value};
      if (!record_.commit(name, event))
        record_.commits_.emplace(index, Commit{name, event, node, entry});
    }
  }

  // The snapshot in a disk image shows only the term of its last entry.
  void note_compacted_commits(const sim::ClusterView& booted) {
    const auto note = [&](const sim::NodeView& node, EntryName name) {
      if (name.index > 0 && !record_.commits_.contains(name.index))
        record_.commits_.emplace(name.index, Commit{name, 0, node.id, nullptr});
    };
    for (const sim::NodeView& node : booted.nodes)
      note(node, {node.snapshot_index.value, node.snapshot_term.value});
    for (const sim::NodeView& node : booted.nodes) {
      for (std::uint64_t index = 1; index < node.snapshot_index.value; ++index)
        note(node, {index, 0});
    }
  }

  bool is_same(const NodeState& old, const sim::NodeView& node) {
    return old.state == node.state && old.role == node.role && old.vote == node.vote &&
           old.leader == node.leader && old.transferee == node.transferee &&
           old.term == node.term.value && old.commit == node.commit.value &&
           old.applied == node.applied.value && old.durable == node.durable.value &&
           old.first == node.first.value && old.last == node.last.value &&
           old.log == logs_[node.id] && old.members == node.config;
  }

  NodeState state_of(const sim::NodeView& node) {
    return {node.state,         node.role,        node.vote,         node.leader,
            node.transferee,    node.term.value,  node.commit.value, node.applied.value,
            node.durable.value, node.first.value, node.last.value,   node.snapshot_term.value,
            node.config,        logs_[node.id]};
  }

  Record& record_;
  std::map<NodeId, std::shared_ptr<Log>> logs_;
  std::map<std::uint64_t, std::uint64_t> open_, carried_;  // requests, by client and by fact
};

bool NodeState::leads() const {
  return role == sim::RoleName::kLeader && (runs() || state == sim::NodeState::kPaused);
}

raft::EntryPtr NodeState::entry(std::uint64_t index) const {
  return index >= 1 && index <= log->size() ? (*log)[index - 1] : nullptr;
}

EntryName NodeState::last_entry() const {
  const raft::EntryPtr newest = last >= first ? entry(last) : nullptr;
  return {last, newest != nullptr ? newest->term.value : snapshot_term};
}

Record::Record(const session::Recording& recording) {
  Result<session::Session> run = session::Session::replay(recording, session::AtEvent{0});
  if (!run) throw std::runtime_error(run.error().message);
  Recorder recorder(*this);
  run->keep_no_facts();
  run->set_listener(&recorder);
  recorder.after_event(run->cluster());
  const Event end = run->tip().events;
  while (run->position().events < end && run->step_event()) recorder.after_event(run->cluster());
  run->set_listener(nullptr);
  run->check_linearizability();
  violations_ = run->violations();
  commands_ = run->commands();
  for (const sim::RequestView& request : run->view().requests) requests_.push_back(request);
}

std::vector<NodeId> Record::nodes(Event event) const {
  std::vector<NodeId> all;
  for (const auto& [id, changes] : changes_) {
    if (changes.front().event <= event) all.push_back(id);
  }
  return all;
}

const NodeState& Record::node(NodeId id, Event event) const {
  const std::vector<Change>& changes = changes_.at(id);
  const auto later = std::partition_point(
      changes.begin(), changes.end(), [event](const Change& one) { return one.event <= event; });
  return changes.at(static_cast<std::size_t>(later - changes.begin()) - 1).state;
}

std::optional<Event> Record::since(NodeId id, Event now,
                                   const std::function<bool(const NodeState&)>& holds) const {
  std::optional<Event> began;
  const std::vector<Change>& changes = changes_.at(id);
  for (auto change = changes.rbegin(); change != changes.rend(); ++change) {
    if (change->event > now) continue;
    if (!holds(change->state)) break;
    began = change->event;
  }
  return began;
}

NodeId Record::leader(Event event) const {
  NodeId newest;
  for (const NodeId id : nodes(event)) {
    const NodeState& one = node(id, event);
    if (one.leads() && (newest == raft::kNoNode || one.term > node(newest, event).term))
      newest = id;
  }
  return newest;
}

std::uint64_t Record::term_at(NodeId id, std::uint64_t index, Event event) const {
  const NodeState& state = node(id, event);
  if (const raft::EntryPtr own = state.entry(index)) return own->term.value;
  if (index == 0 || index >= state.first) return 0;
  if (index + 1 == state.first) return state.snapshot_term;
  const std::vector<Commit> all = commits(index, event);
  return all.empty() ? 0 : all.back().name.term;
}

bool Record::holds(NodeId id, EntryName entry, Event event) const {
  // Only a snapshot has an entry whose term nobody knows.
  const bool may_hold = entry.term != 0 || (entry.index > 0 && entry.index < node(id, event).first);
  return may_hold && term_at(id, entry.index, event) == entry.term;
}

std::vector<Commit> Record::commits(std::uint64_t index, Event by) const {
  std::vector<Commit> all;
  for (auto [one, end] = commits_.equal_range(index); one != end; ++one) {
    if (one->second.event <= by) all.push_back(one->second);
  }
  return all;
}

std::optional<Commit> Record::commit(EntryName entry, Event by) const {
  for (const Commit& one : commits(entry.index, by)) {
    if (one.name == entry) return one;
  }
  return std::nullopt;
}

raft::EntryPtr Record::entry(EntryName name) const {
  const auto found = entries_.find(name);
  return found == entries_.end() ? nullptr : found->second;
}

std::vector<EntryName> Record::entries_of(const sim::RequestView& request) const {
  std::vector<EntryName> all;
  for (const auto& [name, id] : requests_of_entries_) {
    if (id == request.id) all.push_back(name);
  }
  return all;
}

const sim::RequestView* Record::request_in(EntryName entry) const {
  const auto found = requests_of_entries_.find(entry);
  return found == requests_of_entries_.end() ? nullptr : &requests_.at(found->second - 1);
}

const Fact* Record::last(Event from, Event to, const std::function<bool(const Fact&)>& fits) const {
  auto fact = std::partition_point(facts_.begin(), facts_.end(),
                                   [to](const Fact& one) { return one.event <= to; });
  while (fact != facts_.begin() && (--fact)->event >= from) {
    if (fits(*fact)) return &*fact;
  }
  return nullptr;
}

const Fact* Record::first(Event from, Event to,
                          const std::function<bool(const Fact&)>& fits) const {
  auto fact = std::partition_point(facts_.begin(), facts_.end(),
                                   [from](const Fact& one) { return one.event < from; });
  for (; fact != facts_.end() && fact->event <= to; ++fact) {
    if (fits(*fact)) return &*fact;
  }
  return nullptr;
}

bool lists(const std::vector<NodeId>& nodes, NodeId node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

bool votes_in(const raft::ConfState& members, NodeId node) {
  return lists(members.voters, node) || lists(members.outgoing, node);
}

bool is_majority(const raft::ConfState& members, const std::function<bool(NodeId)>& counts) {
  const auto in = [&](const std::vector<NodeId>& half) {
    const auto yes = static_cast<std::size_t>(std::count_if(half.begin(), half.end(), counts));
    return half.empty() || 2 * yes > half.size();
  };
  return in(members.voters) && in(members.outgoing);
}

}  // namespace claims
