#include "tests/claims/labels/glance.h"

#include <algorithm>

namespace claims {
namespace {

template <class Key, class Value, class Try>
const Value& tried_once(std::map<Key, Value>& known, const Key& key, Try attempt) {
  if (!known.contains(key)) known.emplace(key, attempt());
  return known.at(key);
}

}  // namespace

std::vector<NodeId> Glance::nodes_that(const std::function<bool(NodeId)>& fit) const {
  std::vector<NodeId> all = record.nodes(now);
  std::erase_if(all, std::not_fn(fit));
  return all;
}

std::vector<NodeId> Glance::leaders() const {
  return nodes_that([this](NodeId id) { return node(id).leads(); });
}

std::vector<NodeId> Glance::holders(EntryName entry) const {
  return nodes_that([&](NodeId id) { return record.holds(id, entry, now); });
}

std::vector<NodeId> Glance::disks(EntryName entry) const {
  return nodes_that(
      [&](NodeId id) { return record.holds(id, entry, now) && node(id).durable >= entry.index; });
}

std::uint64_t Glance::highest_commit() const {
  std::uint64_t index = 0;
  while (!record.commits(index + 1, now).empty()) ++index;
  return index;
}

bool Glance::is_broken() const {
  return std::any_of(record.violations().begin(), record.violations().end(),
                     [this](const check::Violation& one) {
                       return one.event <= now && one.property != check::Property::kLinearizability;
                     });
}

const Fact* Glance::message_fact(FactKind kind, Event by) const {
  return record.last(
      0, by, [&](const Fact& fact) { return fact.kind == kind && fact.message == about.message; });
}

const trial::Kept& Glance::kept(NodeId id) {
  return tried_once(kept_, id, [&] { return trial::crash_keeps(cluster, id); });
}

const std::set<std::uint64_t>& Glance::loses(NodeId id) {
  return tried_once(loses_, id, [&] { return trial::loses(cluster, id); });
}

bool Glance::commits(NodeId id) {
  return tried_once(commits_, id, [&] { return node(id).leads() && trial::commits(cluster, id); });
}

bool Glance::can_act(const std::vector<NodeId>& nodes) {
  return std::any_of(nodes.begin(), nodes.end(), [this](NodeId id) {
    return commits(id) || tried_once(wins_, id, [&] { return trial::can_win(cluster, id); });
  });
}

bool Glance::can_act_undelayed(const std::vector<NodeId>& nodes) {
  return tried_once(acts_undelayed_, nodes, [&] {
    Trial copy(cluster);
    copy.give(sim::Release{});
    copy.give(sim::SetOption{{}, "sync-latency", "0.1"});
    for (const NodeId id : nodes) {
      copy.give(sim::DiskFault{id});
      for (std::uint64_t left = copy.node(id).pending_epochs; left > 0; --left)
        copy.give(sim::Sync{id});
    }
    return std::any_of(nodes.begin(), nodes.end(),
                       [&](NodeId id) { return trial::commits(copy.cluster(), id); }) ||
           std::any_of(nodes.begin(), nodes.end(),
                       [&](NodeId id) { return trial::can_win(copy.cluster(), id); });
  });
}

}  // namespace claims
