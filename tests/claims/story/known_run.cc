#include "tests/claims/story/known_run.h"

#include <algorithm>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/teller/labels.h"

namespace claims {

KnownRun::KnownRun(const session::Recording& recording) : TriedRun(recording) {
  for (const session::RecordedCommand& one : commands()) {
    given_.push_back({one.at.events + 1, one.line,
                      std::get<sim::Command>(scenario::parse_statement(one.line)->what),
                      one.at.at});
    follow_links(given_.back());
  }
  const auto see = [this](const raft::EntryPtr& entry, Event event) {
    if (entry == nullptr) return;  // a disk image has compacted it
    const EntryName name{entry->index.value, entry->term.value};
    if (labels_.contains(name)) return;
    labels_[name] = words::entry_label(*entry);
    appended_.emplace_back(event, name);
  };
  for (const NodeId id : nodes(0)) {
    for (const raft::EntryPtr& entry : *node(id, 0).log) see(entry, 0);
  }
  for (const Fact& fact : facts()) {
    if (std::holds_alternative<sim::Ending>(fact.detail)) endings_[fact.message] = fact.event;
    if (fact.kind != FactKind::kAppend) continue;
    for (const raft::EntryPtr& entry : fact.entries) see(entry, fact.event);
  }
}

void KnownRun::follow_links(const Given& given) {
  Cuts now = cuts(given.event);
  const auto fits = [](const auto& link, const sim::Endpoint& from, const sim::Endpoint& to) {
    const auto is = [](const sim::Endpoint& named, const sim::Endpoint& end) {
      return named == end || (named == sim::Endpoint{} && end.client == 0);
    };
    return (is(link.from, from) && is(link.to, to)) ||
           (link.both && is(link.from, to) && is(link.to, from));
  };
  std::vector<sim::Endpoint> ends = {{{}, 1}};  // only the first client's links are ever cut here
  for (const NodeId id : nodes(given.event)) ends.push_back({id});
  for (const sim::Endpoint& from : ends) {
    for (const sim::Endpoint& to : ends) {
      bool cut = now.contains({from, to});
      const bool of_nodes = from.client == 0 && to.client == 0;
      if (const auto* split = std::get_if<sim::Partition>(&given.command); split && of_nodes) {
        cut = std::any_of(split->groups.begin(), split->groups.end(), [&](const auto& group) {
          return lists(group, from.node) != lists(group, to.node);
        });
      } else if (const auto* only = std::get_if<sim::LinksOnly>(&given.command); only && of_nodes) {
        cut = std::none_of(only->links.begin(), only->links.end(), [&](const auto& link) {
          return std::minmax(link.first, link.second) == std::minmax(from.node, to.node);
        });
      } else if (const auto* one = std::get_if<sim::Cut>(&given.command)) {
        cut = cut || fits(*one, from, to);
      } else if (const auto* mended = std::get_if<sim::Mend>(&given.command)) {
        cut = cut && !fits(*mended, from, to);
      }
      now.erase({from, to});
      if (cut && from != to && !std::holds_alternative<sim::Heal>(given.command))
        now.insert({from, to});
    }
  }
  cuts_[given.event] = std::move(now);
}

NodeState KnownRun::node_before(NodeId id, const Fact& next) const {
  NodeState state = node(id, next.event - 1);
  std::vector<raft::EntryPtr> log = *state.log;
  first(next.event, next.event, [&](const Fact& fact) {
    if (fact.id < next.id && fact.node == id && fact.kind == FactKind::kAppend) {
      log.resize(fact.core.index.value - 1);
      log.insert(log.end(), fact.entries.begin(), fact.entries.end());
    }
    return false;
  });
  state.last = log.size();
  state.log = std::make_shared<const std::vector<raft::EntryPtr>>(std::move(log));
  return state;
}

std::vector<NodeId> KnownRun::leaders(Event at) const {
  std::vector<NodeId> all = nodes(at);
  std::erase_if(all, [&](NodeId id) { return !node(id, at).leads(); });
  return all;
}

std::vector<NodeId> KnownRun::running(Event at) const {
  std::vector<NodeId> all = nodes(at);
  std::erase_if(all, [&](NodeId id) { return !node(id, at).runs(); });
  return all;
}

Entries KnownRun::labelled(const std::string& label, Event by) const {
  Entries all;
  for (const auto& [event, name] : appended_) {
    if (event <= by && labels_.at(name) == label) all.push_back(name);
  }
  return all;
}

Entries KnownRun::tries(EntryName name, Event by) const {
  const sim::RequestView* request = request_in(name);
  if (request == nullptr) return {name};
  Entries all = labelled(labels_.at(name), by);
  std::erase_if(all, [&](EntryName other) { return request_in(other) != request; });
  return all;
}

std::size_t KnownRun::logs(const Entries& entries, Event at) const {
  std::size_t count = 0;
  for (const NodeId id : nodes(at)) {
    const auto is_held = [&](EntryName one) { return holds(id, one, at); };
    count += std::any_of(entries.begin(), entries.end(), is_held) ? 1U : 0U;
  }
  return count;
}

std::size_t KnownRun::disks(const Entries& entries, Event at) const {
  std::size_t count = 0;
  for (const NodeId id : nodes(at)) {
    const auto is_stored = [&](EntryName one) {
      return holds(id, one, at) && one.index <= node(id, at).durable;
    };
    count += std::any_of(entries.begin(), entries.end(), is_stored) ? 1U : 0U;
  }
  return count;
}

bool KnownRun::any_committed(const Entries& entries, Event by) const {
  return std::any_of(entries.begin(), entries.end(),
                     [&](EntryName one) { return commit(one, by).has_value(); });
}

Event KnownRun::ending(const sim::RequestView& request) const {
  const auto found = endings_.find(request.id);
  return found == endings_.end() ? end() + 1 : found->second;
}

sim::Outcome KnownRun::outcome(const sim::RequestView& request, Event at) const {
  return ending(request) <= at ? request.outcome : sim::Outcome::kPending;
}

bool KnownRun::may_retry(const sim::RequestView& request, Event at) const {
  return ending(request) > at && trial::retry(cluster(at), request.id).has_value();
}

}  // namespace claims
