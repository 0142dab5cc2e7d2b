#include "app/teaching/story/played/moment.h"

#include <algorithm>

#include "app/teaching/lesson/outline/moving.h"

namespace story {

std::string id_of(const OpenEntry& open) {
  return std::to_string(open.entry->index.value) + ":" + std::to_string(open.entry->term.value);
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
    if (analysis::leads(node)) found.push_back(&node);
  }
  std::stable_sort(found.begin(), found.end(),
                   [](const auto* a, const auto* b) { return a->term < b->term; });
  return found;
}

Result<Moment> moment_at(session::Session& session, const sim::Position& at) {
  RAFT_TRY(move_session(session, at));
  Moment moment{session.view()};
  const raft::ConfState* members = moment.view.members();
  if (members != nullptr && members->outgoing.empty() &&
      members->voters.size() == moment.view.nodes.size())
    moment.majority = analysis::majority_of(members->voters.size());
  if (const auto* committed = moment.view.nodes.front().committed) moment.committed = *committed;
  moment.open = analysis::open_entries(moment.view);
  moment.election = analysis::outlook_of_election(moment.view);
  for (const sim::NodeView* leader : moment.leaders())
    moment.commits[leader->id] = analysis::outlook_of_commit(moment.view, *leader);
  for (sim::NodeView& node : moment.view.nodes) {
    moment.last_entries[node.id] = {analysis::term_in_log(node, node.last), node.last};
    node.log = nullptr;
    node.committed = nullptr;
    node.rows = nullptr;
  }
  moment.view.messages.clear();
  return moment;
}

}  // namespace story
