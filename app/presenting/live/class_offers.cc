#include "app/presenting/live/class_offers.h"

#include <algorithm>
#include <string>
#include <utility>

#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using words::tr;

constexpr std::uint64_t kSlowApplyTicks = 5, kFastClock = 8;

// Returns a client whose last answer came from the leader, or 0.
std::uint64_t client_that_knows_leader(const sim::ClusterView& view) {
  for (const std::uint64_t id : view.last_requests) {
    const sim::RequestView& last = view.requests[id - 1];
    if (last.client < sim::kFirstWorkloadClient && last.outcome == sim::Outcome::kOk &&
        last.answered == view.leader && last.request.read != sim::ReadMode::kLocal &&
        last.request.operation != sim::Operation::kReadIndex)
      return last.client;
  }
  return 0;
}

// A client that is sent to a node never tries another one. So it is sent to the leader only if a
// cut could lead it to an old leader instead.
QuickOffer aimed_offer(const sim::ClusterView& view, raft::NodeId chosen, sim::Request request) {
  if (node_at_work(view, chosen) != nullptr) request.via = chosen;
  if (request.via != raft::kNoNode || view.leader == raft::kNoNode)
    return request_offer(request, request.via);
  request.client = client_that_knows_leader(view);
  if (request.client != 0 || (view.requests.empty() && view.leader == view.nodes.front().id))
    return request_offer(request, view.leader);
  if (analysis::has_any_cut(view)) request.via = view.leader;
  return request_offer(request, request.via);
}

sim::Change single_change(raft::ConfChangeType type, raft::NodeId node) {
  sim::Change change = changed_member(type, node);
  change.first_version = true;
  return change;
}

// It takes the last voter that does not lead.
QuickOffer remove_node_offer(const sim::NodeView& leader) {
  QuickOffer offer{"remove-node", tr("Remove a node"), tr("The leader is the only voter")};
  for (const raft::NodeId node : leader.config.voters) {
    if (node == leader.id) continue;
    offer.command = single_change(raft::ConfChangeType::kRemoveNode, node);
    offer.what =
        tr("{1} proposes to remove {2}", words::node_label(leader.id), words::node_label(node));
  }
  return offer;
}

QuickOffer add_node_offer(const sim::ClusterView& view, const sim::NodeView& leader) {
  QuickOffer offer{"add-node", tr("Add a node")};
  raft::NodeId node = free_name(view);
  // If all names are taken, a running node without a vote will do.
  for (const sim::NodeView& other : view.nodes) {
    if (node == raft::kNoNode && analysis::is_up(other) && !raft::is_voter(leader.config, other.id))
      node = other.id;
  }
  if (node == raft::kNoNode) {
    offer.what = tr("A cluster has at most {1} nodes", sim::kMaxNodes);
    return offer;
  }
  offer.command = single_change(raft::ConfChangeType::kAddNode, node);
  offer.what =
      tr("{1} proposes to make {2} a voter", words::node_label(leader.id), words::node_label(node));
  return offer;
}

// Without a chosen node, it asks the voter that has applied the least.
QuickOffer local_read_offer(const sim::ClusterView& view, raft::NodeId chosen) {
  const sim::NodeView* asked = nullptr;
  for (const sim::NodeView& node : view.nodes) {
    if (analysis::is_up(node) && raft::is_voter(*view.members(), node.id) &&
        (asked == nullptr || node.applied < asked->applied))
      asked = &node;
  }
  for (const sim::NodeView& node : view.nodes) {
    if (asked == nullptr) asked = node_at_work(view, node.id);
  }
  if (const sim::NodeView* node = node_at_work(view, chosen)) asked = node;
  if (asked == nullptr) return {"read-locally", tr("Read locally"), tr("No node is running")};
  sim::Request get = next_read(view);
  get.via = asked->id;
  get.read = sim::ReadMode::kLocal;
  return {"read-locally", tr("Read locally"),
          tr("{1} answers from its own store, and asks no other node", words::node_label(get.via)),
          get};
}

QuickOffer slow_apply_offer(const sim::ClusterView& view) {
  if (view.config.program != nullptr)
    return {"apply-slowly", tr("Apply slowly"), tr("Your own core applies entries at once")};
  const bool is_slow = std::all_of(view.nodes.begin(), view.nodes.end(), [](const auto& node) {
    return node.options.apply_latency >= sim::ticks(kSlowApplyTicks);
  });
  if (is_slow)
    return {"apply-slowly", tr("Apply at once"),
            tr("Each node applies an entry as soon as it is committed"),
            sim::SetOption{{}, "apply-latency", "0"}};
  return {"apply-slowly", tr("Apply slowly"),
          tr("A committed entry waits {1} ticks before it is applied", kSlowApplyTicks),
          sim::SetOption{{}, "apply-latency", std::to_string(kSlowApplyTicks)}};
}

QuickOffer clock_offer(const sim::NodeView& node) {
  const std::string name = words::node_label(node.id);
  if (node.clock.numerator != node.clock.denominator)
    return {"clock", tr("Clock {1}×", 1),
            tr("The clock of {1} runs at the usual speed again", name),
            sim::SetClock{node.id, {1, 1}}};
  return {
      "clock", tr("Clock {1}×", kFastClock),
      tr("The clock of {1} runs {2} times as fast, so its timers run out early", name, kFastClock),
      sim::SetClock{node.id, {kFastClock, 1}}};
}

QuickOffer wipe_offer(const sim::NodeView& node) {
  if (node.state == sim::NodeState::kDown) return {"wipe", tr("Wipe"), why_not_running(node)};
  return {"wipe", tr("Wipe"),
          tr("{1} crashes, and loses all that is on its disk", words::node_label(node.id)),
          sim::Crash{node.id, sim::Lose::kDisk}};
}

}  // namespace

std::vector<QuickOffer> class_bar_offers(const sim::ClusterView& view, raft::NodeId chosen,
                                         bool sees_holds) {
  // A node that is down is chosen only for its restart.
  const sim::NodeView* node = view.node(chosen);
  BarOffers bar = bar_offers(view, node != nullptr && is_stopped(*node) ? raft::kNoNode : chosen);
  const bool has_cut = analysis::has_any_cut(view);
  if (!bar.heal.command || (!has_cut && !sees_holds))
    bar.heal = {"heal", tr("Heal"), tr("No link is cut")};
  // With the last applied entry, a follower that has missed only one write needs a snapshot, too.
  if (bar.compact.command && !view.config.is_figure_2())
    bar.compact.command = sim::Compact{view.leader, view.node(view.leader)->applied.value};
  return {aimed_offer(view, chosen, next_write(view)), aimed_offer(view, chosen, next_read(view)),
          bar.partition, bar.heal, bar.compact};
}

bool is_changing_members(const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  if (leader == nullptr || leader->log == nullptr) return false;
  for (raft::Index index = leader->last; index > leader->applied && index >= leader->first;
       --index.value) {
    const raft::EntryPtr entry = leader->log->entry(index);
    if (entry != nullptr && entry->type != raft::EntryType::kNormal) return true;
  }
  return false;
}

std::vector<QuickOffer> class_member_offers(const sim::ClusterView& view) {
  const sim::NodeView* leader = node_at_work(view, view.leader);
  std::string why = why_not_in_dialect(view, sim::Change{});
  if (why.empty() && leader == nullptr)
    why = tr("Only a running leader can change the members. Try Play");
  if (why.empty() && is_changing_members(view))
    why = tr("The last change of members is not applied yet. Try Play");
  if (why.empty()) return {remove_node_offer(*leader), add_node_offer(view, *leader)};
  return {{"remove-node", tr("Remove a node"), why}, {"add-node", tr("Add a node"), why}};
}

std::vector<QuickOffer> class_more_offers(const sim::ClusterView& view, raft::NodeId chosen) {
  return {local_read_offer(view, chosen), slow_apply_offer(view)};
}

QuickOffer close_up_offer(const sim::NodeView& node) {
  QuickOffer offer = is_paused(node) ? resume_offer(node.id) : crash_or_restart_offer(node);
  offer.name = "crash";
  return offer;
}

std::vector<QuickOffer> class_node_offers(const sim::ClusterView& view, const sim::NodeView& node) {
  const Offers offers(node, view);
  const std::string name = words::node_label(node.id);
  QuickOffer crash = close_up_offer(node);
  crash.label = (is_paused(node) ? offers.pause_or_resume() : offers.crash_or_restart()).label;
  const Offer campaign = offers.campaign();
  QuickOffer time_out{"time-out", tr("Time out"), campaign.why_not};
  if (campaign.possible()) {
    time_out.what = tr("{1} acts as if its election timer had run out", name);
    time_out.command = campaign.command;
  }
  QuickOffer cut = partition_offer(view, node.id);
  cut.name = "cut-off";
  cut.label = tr("Cut off");
  if (!cut.command && view.nodes.size() > 1)
    cut = {"cut-off", tr("Connect"), tr("Restore all links of {1}", name),
           sim::Mend{{node.id}, {}, true}};
  return {crash, time_out, cut, clock_offer(node), wipe_offer(node)};
}

std::vector<QuickOffer> class_message_offers(const sim::ClusterView& view, std::uint64_t id) {
  sim::MessageSelector which;
  which.id = id;
  std::vector<QuickOffer> all = {
      {"deliver", tr("Deliver"), tr("The message arrives now"), sim::Deliver{which}},
      {"drop", tr("Drop"), tr("The network loses the message"), sim::Drop{which}},
      {"duplicate", tr("Duplicate"), tr("The network delivers the message twice"),
       sim::Duplicate{which}},
      {"delay", tr("Delay"), tr("The message waits until you deliver it"),
       sim::DelayBy{which, analysis::kUntilDelivered}}};
  const auto message = std::find_if(view.messages.begin(), view.messages.end(),
                                    [id](const sim::MessageView& one) { return one.id == id; });
  if (message == view.messages.end() || message->at_receiver) {
    for (QuickOffer& offer : all)
      offer = {offer.name, offer.label, tr("The message is no longer on its way")};
  } else if (message->due && analysis::course_of(view, *message) == analysis::Course::kHeld) {
    all.back().command.reset();
  }
  return all;
}

std::vector<sim::Command> with_sequels(const sim::ClusterView& view, const sim::Command& command) {
  std::vector<sim::Command> all = {command};
  const auto* add = std::get_if<sim::Change>(&command);
  if (add == nullptr) return all;
  const raft::NodeId added = add->change.changes.front().node;
  for (const analysis::Nodes& island : analysis::islands_of(view)) {
    if (view.node(added) != nullptr || analysis::lists(island, view.leader)) continue;
    for (const raft::NodeId other : island) all.emplace_back(sim::Cut{{added}, {other}, true});
  }
  return all;
}

}  // namespace presenting
