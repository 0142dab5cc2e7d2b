#include "app/checking/explore/question.h"

#include <algorithm>
#include "app/checking/explore/world.h"
#include "raft/node_name.h"

namespace explore {
namespace {

Error impossible(std::string why) { return {Code::kInvalidArgument, std::move(why)}; }

Status start(session::Session& session, const sim::NodeView& node) {
  if (!node.disk_faults.empty()) {
    RAFT_TRY(session.act(sim::DiskFault{node.id, sim::DiskFaultKind::kOk}));
  }
  switch (node.state) {
    case sim::NodeState::kUp:
      return ok();
    case sim::NodeState::kPaused:
      return session.act(sim::Resume{node.id});
    case sim::NodeState::kDown:
    case sim::NodeState::kHalted:
      return session.act(sim::Restart{node.id});
  }
  return ok();
}

// No time passes in a search, so committed entries must not wait for it.
Status apply_at_once(session::Session& session) {
  const auto any_node = [&session](const auto& test) {
    const std::vector<sim::NodeView>& nodes = session.view().nodes;
    return std::any_of(nodes.begin(), nodes.end(), test);
  };
  if (any_node([](const sim::NodeView& node) { return node.options.apply_latency.millis > 0; }))
    RAFT_TRY(session.act(sim::SetOption{raft::kNoNode, "apply-latency", "0"}));
  while (any_node([](const sim::NodeView& node) { return node.applying.has_value(); }))
    session.step_event();
  return ok();
}

}  // namespace

Status make_ready(session::Session& session, Bounds& bounds) {
  if (session.cluster().config().program) {
    return impossible(
        "a search knows what the built-in core does, and these nodes run a program of your own");
  }
  if (session.cluster().config().is_figure_2())
    return impossible("a search knows only the dialect etcd, and this run has figure-2");
  const std::vector<sim::NodeView> nodes = session.view().nodes;
  if (nodes.size() > kMostNodes) {
    return impossible("a search takes " + std::to_string(kMostNodes) + " nodes at most, not " +
                      std::to_string(nodes.size()));
  }
  if (nodes.back().id.value != nodes.size()) {
    return impossible("a search takes nodes that are numbered without gaps, up to " +
                      raft::node_name({nodes.size()}) + "; here is " +
                      raft::node_name(nodes.back().id));
  }
  for (const sim::NodeView& node : nodes) {
    if (!node.options.check_quorum) continue;
    return impossible(
        "in a search no time passes, and with check-quorum nobody is elected before it has: set "
        "check-quorum off first");
  }
  const sim::NodeView& first = nodes.front();
  bounds.nodes = nodes.size();
  bounds.pre_vote = first.options.pre_vote;
  bounds.single_entries = first.options.max_size_per_message == 0;
  bounds.mistakes = first.mistakes;
  bounds.rules = session::rules_of(session);
  RAFT_TRY(session.act(sim::Heal{}));
  if (nodes.size() > 1) RAFT_TRY(session.act(sim::Hold{{}, {}}));
  for (const sim::NodeView& node : nodes) RAFT_TRY(start(session, node));
  RAFT_TRY(apply_at_once(session));
  for (const sim::NodeView& node : nodes) {
    while (session.act(sim::Sync{node.id})) {
    }
    const sim::NodeView* now = session.view().node(node.id);
    if (now->state != sim::NodeState::kUp)
      return impossible(raft::node_name(node.id) + " does not run");
  }
  const std::size_t under_way = session.view().messages.size();
  if (under_way > kMostMessages / 2) {
    return impossible(std::to_string(under_way) + " messages are under way, and a search takes " +
                      std::to_string(kMostMessages / 2));
  }
  return ok();
}

}  // namespace explore
