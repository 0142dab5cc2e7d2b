#include "app/simulation/teller/orders.h"

#include <algorithm>
#include <functional>
#include <variant>
#include <vector>

#include "app/simulation/cluster/named_message.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/lists.h"

namespace words {
namespace {

using raft::kNoNode;
using raft::NodeId;

Phrase order_for_request(const sim::Request& c) {
  switch (c.operation) {
    case sim::Operation::kPut:
      return phrase("Write {1}={2}", c.key, c.value);
    case sim::Operation::kGet:
      return phrase("Read {1}", c.key);
    case sim::Operation::kDelete:
      return phrase("Delete the key {1}", c.key);
    case sim::Operation::kAppend:
      return phrase("Append {2} to the value of {1}", c.key, c.value);
    case sim::Operation::kScan:
      return phrase("Scan the keys from {1} to {2}", c.key, c.value);
    case sim::Operation::kReadIndex:
      return phrase("Ask for a read index");
    case sim::Operation::kCas:
      break;
  }
  return c.expect ? phrase("Use compare-and-swap to change {1} from {2} to {3}", c.key, *c.expect,
                           c.value)
                  : phrase("Use compare-and-swap to create {1}={2}", c.key, c.value);
}

Phrase with_read_mode(const Phrase& order, sim::ReadMode mode) {
  switch (mode) {
    case sim::ReadMode::kIndex:
      return phrase("{1}, with a read index", order);
    case sim::ReadMode::kLog:
      return phrase("{1}, through the log", order);
    case sim::ReadMode::kLease:
      return phrase("{1}, with a lease", order);
    case sim::ReadMode::kLocal:
      return phrase("{1}, as a local read", order);
    case sim::ReadMode::kDefault:
      break;
  }
  return order;
}

Phrase order_for_disk(const sim::DiskFault& c, const Phrase& node) {
  using Kind = sim::DiskFaultKind;
  switch (c.kind) {
    case Kind::kFull:
      return phrase("Fill the disk of {1}", node);
    case Kind::kFullAt:
      return phrase("Limit the disk of {1} to {2} bytes", node, c.bytes);
    case Kind::kWriteError:
      return phrase("Make the disk of {1} fail at a write", node);
    case Kind::kSyncError:
      return phrase("Make the disk of {1} fail at a sync", node);
    case Kind::kReadError:
      return phrase("Make the disk of {1} fail at a read", node);
    case Kind::kMisdirect:
      return phrase("Make the disk of {1} write to the wrong place", node);
    case Kind::kLie:
      return phrase("Make the disk of {1} lie about what it has stored", node);
    case Kind::kRotLog:
      return phrase("Damage entry {2} on the disk of {1}", node, c.index);
    case Kind::kRotVote:
      return phrase("Damage the vote on the disk of {1}", node);
    case Kind::kRotKv:
      return phrase("Damage the value of {2} on the disk of {1}", node, c.key);
    case Kind::kOk:
      break;
  }
  return phrase("Repair the disk of {1}", node);
}

// There is no catch-all overload, so a new command without words does not compile.
struct OrderTeller {
  const std::string& line;
  const OrderSetting& setting;

  Phrase quoting(const Phrase& order, bool has_options = true) const {
    return has_options && !line.empty() ? phrase("{1}, with “{2}”", order, line) : order;
  }
  Phrase name(NodeId node) const {
    return node == setting.leader ? phrase("the leader {1}", node) : named_nodes({node});
  }
  Phrase name(const sim::Endpoint& end) const {
    if (end.client != 0) return phrase("the client c{1}", end.client);
    return end.node == kNoNode ? phrase("any node") : name(end.node);
  }
  Phrase name(sim::MessageSelector one) const {
    for (std::size_t i = 0; setting.view != nullptr && i < setting.view->messages.size(); ++i) {
      const sim::MessageView& flying = setting.view->messages[i];
      if (flying.id == one.id) one = {0, std::string(flying.type), flying.from, flying.to};
    }
    if (one.id != 0) return phrase("the message m{1}", one.id);
    return phrase("one “{1}” message from {2} to {3}", one.type, name(one.from), name(one.to));
  }
  Phrase only_on(NodeId node, const Phrase& order) const {
    return node == kNoNode ? order : phrase("{1}, only on {2}", order, name(node));
  }
  // Returns the node if the command is about all its links, and otherwise 0.
  static NodeId hub_of(const sim::Endpoint& from, const sim::Endpoint& to) {
    if (from == sim::Endpoint{}) return to.node;
    return to == sim::Endpoint{} ? from.node : kNoNode;
  }
  bool has_cuts_apart_from(NodeId node) const {
    return setting.view != nullptr &&
           std::any_of(setting.view->links.begin(), setting.view->links.end(),
                       [node](const sim::LinkView& link) {
                         return link.cut && link.from.node != node && link.to.node != node;
                       });
  }

  Phrase operator()(const sim::Request& c) const {
    Phrase order = order_for_request(c);
    if (c.via != kNoNode) order = phrase("{1} directly at {2}", order, name(c.via));
    return quoting(with_read_mode(order, c.read), c.term || c.conf_version || c.store);
  }
  Phrase operator()(const sim::Campaign& c) const {
    return phrase("Tell {1} to start an election", name(c.node));
  }
  Phrase operator()(const sim::Transfer& c) const {
    return phrase("Hand the leadership over to {1}", c.node);
  }
  Phrase operator()(const sim::ForgetLeader& c) const {
    return phrase("Make {1} forget its leader", c.node);
  }
  Phrase operator()(const sim::Change& c) const {
    using Type = raft::ConfChangeType;
    if (c.change.leaves_joint()) return phrase("End the joint configuration");
    const raft::ConfChangeSingle& one = c.change.changes.front();
    if (c.change.enters_joint() || one.type == Type::kUpdateNode || one.node == kNoNode)
      return quoting(phrase("Change the members"));
    Phrase order = phrase("Make {1} a voter", one.node);
    if (one.type == Type::kAddLearner) order = phrase("Make {1} a learner", name(one.node));
    if (one.type == Type::kRemoveNode)
      order = phrase("Remove {1} from the cluster", name(one.node));
    return order;
  }
  Phrase operator()(const sim::Compact& c) const {
    return quoting(c.node == kNoNode ? phrase("Compact the log")
                                     : phrase("Tell {1} to compact the log", name(c.node)),
                   c.to != 0);
  }
  Phrase operator()(const sim::Crash& c) const {
    if (c.at != sim::CrashPoint::kNow)
      return quoting(phrase("Set {1} to crash while it writes", name(c.node)));
    if (c.lose == sim::Lose::kDisk)
      return phrase("Crash {1} so that it loses its disk", name(c.node));
    return quoting(phrase("Crash {1}", name(c.node)), c.lose != sim::Lose::kUnsynced);
  }
  Phrase operator()(const sim::Sync& c) const {
    return phrase("Sync the next write of {1} to its disk", name(c.node));
  }
  Phrase operator()(const sim::Restart& c) const { return phrase("Restart {1}", c.node); }
  Phrase operator()(const sim::Pause& c) const { return phrase("Pause {1}", name(c.node)); }
  Phrase operator()(const sim::Resume& c) const { return phrase("Resume {1}", c.node); }
  Phrase operator()(const sim::SetClock& c) const {
    return quoting(phrase("Set the speed of the clock of {1}", name(c.node)));
  }
  Phrase operator()(const sim::SetTimer& c) const {
    return quoting(phrase("Set the election timer of {1}", c.node));
  }
  Phrase operator()(const sim::Partition& c) const {
    std::vector<std::vector<NodeId>> groups = c.groups;
    std::vector<NodeId> rest;
    for (std::size_t i = 0; setting.view != nullptr && i < setting.view->nodes.size(); ++i)
      rest.push_back(setting.view->nodes[i].id);
    for (const std::vector<NodeId>& group : groups) {
      for (const NodeId node : group) std::erase(rest, node);
    }
    if (!rest.empty()) groups.push_back(rest);
    const std::size_t sides = groups.size() + (setting.view == nullptr ? 1 : 0);
    if (sides == 1) return phrase("Connect all nodes with each other");
    std::string listed;
    for (const std::vector<NodeId>& group : groups) {
      if (sides == 2 && group.size() == 1) {
        return has_cuts_apart_from(group[0])
                   ? phrase("Cut off {1}, and restore all other links", name(group[0]))
                   : phrase("Cut off {1}", name(group[0]));
      }
      listed += (listed.empty() ? "" : " / ") + named_nodes(group).text();
    }
    if (groups.size() == 1) return phrase("Separate {1} from the other nodes", listed);
    if (groups.size() > 2) return phrase("Partition the network into these groups: {1}", listed);
    return phrase("Partition the network, with {1} on one side and {2} on the other",
                  named_nodes(groups[0]), named_nodes(groups[1]));
  }
  Phrase operator()(const sim::LinksOnly& c) const {
    if (c.links.empty()) return phrase("Cut all links");
    Phrase links;
    for (const auto& [one, other] : c.links)
      links = with_item(links, Phrase::as_is(names({one}) + "–" + names({other})));
    return phrase("Leave only these links: {1}", links);
  }
  Phrase operator()(const sim::Cut& c) const {
    if (!c.both) return phrase("Cut the way from {1} to {2}", name(c.from), name(c.to));
    if (const NodeId hub = hub_of(c.from, c.to); hub != kNoNode)
      return phrase("Cut off {1}", name(hub));
    return phrase("Cut the link between {1} and {2}", name(c.from), name(c.to));
  }
  Phrase operator()(const sim::Mend& c) const {
    if (!c.both) return phrase("Restore the way from {1} to {2}", name(c.from), name(c.to));
    if (const NodeId hub = hub_of(c.from, c.to); hub != kNoNode)
      return phrase("Restore all links of {1}", name(hub));
    return phrase("Restore the link between {1} and {2}", name(c.from), name(c.to));
  }
  Phrase operator()(const sim::Heal& /*c*/) const { return phrase("Restore all links"); }
  Phrase operator()(const sim::SetNetwork& c) const {
    return phrase("Set the network to “{1}”", c.preset);
  }
  Phrase operator()(const sim::SetLink& c) const {
    return quoting(phrase("Change how messages travel from {1} to {2}", name(c.from), name(c.to)));
  }
  Phrase operator()(const sim::Hold& c) const {
    return phrase("Hold back all messages from {1} to {2}", name(c.from), name(c.to));
  }
  Phrase operator()(const sim::Release& c) const {
    return phrase("Release all messages from {1} to {2}", name(c.from), name(c.to));
  }
  Phrase operator()(const sim::Deliver& c) const {
    return phrase("Deliver {1} by hand", name(c.message));
  }
  Phrase operator()(const sim::Drop& c) const { return phrase("Drop {1}", name(c.message)); }
  Phrase operator()(const sim::Duplicate& c) const {
    return phrase("Duplicate {1}", name(c.message));
  }
  Phrase operator()(const sim::DelayBy& c) const { return phrase("Delay {1}", name(c.message)); }
  Phrase operator()(const sim::DiskFault& c) const {
    return quoting(order_for_disk(c, name(c.node)), c.after != 0 || c.always);
  }
  Phrase operator()(const sim::Workload& c) const {
    if (c.clients == 0) return phrase("Stop the clients");
    return quoting(c.clients == 1 ? phrase("Start one busy client")
                                  : phrase("Start {1} busy clients", c.clients),
                   c.options != sim::WorkloadOptions{});
  }
  Phrase operator()(const sim::SetMistake& c) const {
    const std::string_view mistake = raft::mistake_name(c.mistake);
    return only_on(c.node, c.on ? phrase("Switch on the mistake {1}", mistake)
                                : phrase("Switch off the mistake {1}", mistake));
  }
  Phrase operator()(const sim::SetOption& c) const {
    return only_on(c.node, phrase("Set the option {1} to {2}", c.key, c.value));
  }
};

}  // namespace

std::string order_words(const sim::Command& command, const std::string& line,
                        const OrderSetting& setting) {
  return std::visit(OrderTeller{line, setting}, static_cast<const sim::AnyCommand&>(command))
      .text();
}

Phrase order_phrase(const sim::Command& command, const std::string& line,
                    const sim::ClusterView& view) {
  return std::visit(OrderTeller{line, {&view}}, static_cast<const sim::AnyCommand&>(command));
}

Phrase button_words(const sim::Command& command, const sim::ClusterView& view) {
  const auto any_link = [&view](bool sim::LinkView::*is) {
    return std::any_of(view.links.begin(), view.links.end(), std::mem_fn(is));
  };
  if (std::holds_alternative<sim::Heal>(command) && any_link(&sim::LinkView::held) &&
      !any_link(&sim::LinkView::cut))
    return phrase("Let the held messages go on");
  // A single node is the only one that a client can ask.
  if (const auto* request = std::get_if<sim::Request>(&command);
      request != nullptr && view.nodes.size() == 1) {
    sim::Request to_any = *request;
    to_any.via = raft::kNoNode;
    return order_phrase(to_any, "", view);
  }
  const auto* deliver = std::get_if<sim::Deliver>(&command);
  const sim::MessageView* message =
      deliver == nullptr ? nullptr : sim::selected_message(view, deliver->message);
  if (message == nullptr) return order_phrase(command, "", view);
  const std::string from = endpoint_name(message->from), to = endpoint_name(message->to);
  return message->type.ends_with("reply") ? phrase("Deliver the answer of {1} to {2}", from, to)
                                          : phrase("Deliver the message of {1} to {2}", from, to);
}

std::string move_words(const sim::Command& move, const sim::MessageView* message, bool lost_disks) {
  if (const auto* crash = std::get_if<sim::Crash>(&move)) {
    return (lost_disks ? phrase("Crash {1} so that it loses its disk", crash->node)
                       : phrase("Crash and restart {1}", crash->node))
        .text();
  }
  if (message == nullptr) return order_words(move, "");
  Phrase content = Phrase::as_is(message_words(*message));
  if (message->message != nullptr && !message->message->entries.empty()) {
    content = {};
    for (const raft::EntryPtr& entry : message->message->entries)
      content = with_item(content, Phrase::as_is(entry_label(*entry)));
  }
  const Phrase arrival =
      phrase("{1} to {2}: {3}", endpoint_name(message->from), endpoint_name(message->to), content);
  const bool copies = std::holds_alternative<sim::Duplicate>(move);
  return (copies ? phrase("{1}, and a copy stays in flight", arrival) : arrival).text();
}

}  // namespace words
