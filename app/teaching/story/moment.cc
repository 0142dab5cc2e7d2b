#include "app/teaching/story/moment.h"

#include <algorithm>

#include "raft/quorum.h"

namespace story {

std::string OpenEntry::id() const {
  return std::to_string(entry->index.value) + ":" + std::to_string(entry->term.value);
}

const OpenEntry* Moment::find(const raft::Entry& entry) const {
  const auto found = std::find_if(open.begin(), open.end(), [&](const OpenEntry& one) {
    return one.entry->index == entry.index && one.entry->term == entry.term;
  });
  return found == open.end() ? nullptr : &*found;
}

bool Moment::is_committed(const raft::Entry& entry) const {
  return committed.at(entry.index) == entry.term;
}

std::vector<const sim::NodeView*> Moment::leaders() const {
  std::vector<const sim::NodeView*> found;
  for (const sim::NodeView& node : view.nodes) {
    const bool runs = node.state == sim::NodeState::kUp || node.state == sim::NodeState::kPaused;
    if (runs && node.role == sim::RoleName::kLeader) found.push_back(&node);
  }
  std::stable_sort(found.begin(), found.end(),
                   [](const auto* a, const auto* b) { return a->term < b->term; });
  return found;
}

bool Moment::can_talk(raft::NodeId one, raft::NodeId other) const {
  const auto cuts = [&](const sim::LinkView& link) {
    return link.cut && std::minmax(link.from.node, link.to.node) == std::minmax(one, other);
  };
  const auto runs = [this](raft::NodeId id) {
    return view.node(id) != nullptr && view.node(id)->state == sim::NodeState::kUp;
  };
  return runs(one) && runs(other) && std::none_of(view.links.begin(), view.links.end(), cuts);
}

Reach Moment::reach_of(const sim::NodeView& node) const {
  raft::Votes votes;
  for (const raft::NodeId voter : raft::voter_ids(node.config)) {
    if (can_talk(node.id, voter)) votes.emplace_back(voter, true);
  }
  return {votes.size(), node.config.outgoing.empty() ? node.config.voters.size() : 0,
          !votes.empty() && raft::vote_result(node.config, votes) == raft::VoteResult::kWon};
}

bool Moment::can_elect() const {
  return std::any_of(view.nodes.begin(), view.nodes.end(), [this](const sim::NodeView& node) {
    return raft::is_voter(node.config, node.id) && reach_of(node).majority;
  });
}

Result<Moment> moment_at(session::Session& session, const sim::Position& at) {
  RAFT_TRY(session.seek(session::AtPosition{at}));
  Moment moment{session.view()};
  const raft::ConfState* members = moment.view.members();
  if (members != nullptr && members->outgoing.empty() &&
      members->voters.size() == moment.view.nodes.size())
    moment.majority = members->voters.size() / 2 + 1;
  if (const auto* committed = moment.view.nodes.front().committed) moment.committed = *committed;
  std::map<std::pair<raft::Index, raft::Term>, OpenEntry> open;
  for (sim::NodeView& node : moment.view.nodes) {
    auto& last = moment.last_entries[node.id] = {node.snapshot_term, node.snapshot_index};
    for (raft::Index i = node.last; node.log != nullptr && i >= node.first; --i.value) {
      const raft::EntryPtr entry = node.log->entry(i);
      if (entry == nullptr) break;
      if (i == node.last) last = {entry->term, i};
      if (i <= node.commit || moment.is_committed(*entry)) break;
      OpenEntry& one = open[{i, entry->term}];
      one.entry = entry;
      one.holders.push_back(node.id);
      one.disks += i <= node.durable ? 1 : 0;
    }
    node.log = nullptr;
    node.committed = nullptr;
    node.rows = nullptr;
  }
  moment.view.messages.clear();
  for (auto& [id, one] : open) moment.open.push_back(std::move(one));
  return moment;
}

}  // namespace story
