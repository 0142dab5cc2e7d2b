#include "app/checking/explore/hand.h"

#include <optional>
#include <utility>

#include "app/checking/explore/same.h"
#include "app/simulation/scenario/print.h"
#include "raft/node_name.h"
#include "raft/quorum.h"

namespace explore {

std::string header_of(const Bounds& bounds, const std::string& boot) {
  std::string out = "nodes " + std::to_string(bounds.nodes) + "\n";
  if (bounds.rules != sim::kModelVersion) out += "rules " + std::to_string(bounds.rules) + "\n";
  out += boot;
  out += "set election-tick 10000\n";
  out += "set heartbeat-tick 9000\n";
  if (bounds.pre_vote) out += "set pre-vote on\n";
  if (bounds.single_entries) out += "set max-size-per-msg 0\n";
  if (bounds.mistakes.has(raft::Mistake::kPageLimitSkips)) out += "set max-committed-size 1\n";
  out += "set sync-latency 1000\n";
  out += "set client-timeout 10000\n";
  out += "network perfect\n";
  for (const raft::Mistake mistake : bounds.mistakes.list()) {
    out += "mistake " + std::string(raft::mistake_name(mistake)) + " on\n";
  }
  return bounds.nodes == 1 ? out : out + "hold *->*\n";
}

Hand::Hand(session::Session& session, const Bounds& bounds, std::uint64_t crashes,
           std::uint64_t writes)
    : session_(session),
      bounds_(bounds),
      crashes_(crashes),
      writes_(writes),
      violations_(session.violations().size()) {}

Status Hand::make(const Step& step) {
  RAFT_TRY(move(step));
  store_at_once();
  return ok();
}

const check::Violation* Hand::broken() const {
  const std::vector<check::Violation>& all = session_.violations();
  for (std::size_t i = violations_; i < all.size(); ++i) {
    if ((bounds_.ends & only(all[i].property)) != 0) return &all[i];
  }
  return nullptr;
}

Status Hand::move(const Step& step) {
  switch (step.kind) {
    case MoveKind::kCampaign:
      return act(sim::Campaign{step.node});
    case MoveKind::kPropose:
      return ask(step.node, sim::Operation::kPut, std::to_string(++writes_));
    case MoveKind::kChange:
      return change(step.other);
    case MoveKind::kTransfer:
      return act(sim::Transfer{step.other});
    case MoveKind::kRead:
      RAFT_TRY(answer_clients());
      ++reads_;
      return ask(step.node, sim::Operation::kGet, "");
    case MoveKind::kCompact:
      return act(sim::Compact{step.node, session_.view().node(step.node)->applied.value});
    case MoveKind::kSync:
      return act(sim::Sync{step.node});
    case MoveKind::kCrash:
      RAFT_TRY(
          act(sim::Crash{step.node, bounds_.lost_disks ? sim::Lose::kDisk : sim::Lose::kUnsynced}));
      RAFT_TRY(act(sim::Restart{step.node}));
      ++crashes_;
      return ok();
    case MoveKind::kDuplicate:
    case MoveKind::kDeliver:
      return deliver(step);
  }
  return ok();
}

// Sends a client's request for the key "x" to the leader, and delivers it.
Status Hand::ask(raft::NodeId leader, sim::Operation operation, std::string value) {
  sim::Request request;
  request.operation = operation;
  request.key = "x";
  request.value = std::move(value);
  request.via = leader;
  RAFT_TRY(act(request));
  const std::uint64_t client = session_.view().requests.back().client;
  return act(sim::Deliver{{0, "request", {{}, client}, {request.via, 0}, 1}});
}

Status Hand::answer_clients() {
  const auto next = [this]() -> std::optional<std::uint64_t> {
    for (const sim::MessageView& message : session_.view().messages) {
      if (message.to.client != 0) return message.id;
    }
    return std::nullopt;
  };
  while (const auto id = next()) RAFT_TRY(act(sim::Deliver{{*id, {}, {}, {}, 1}}));
  return ok();
}

Status Hand::change(raft::NodeId member) {
  const raft::ConfState* members = session_.view().members();
  const bool votes = members != nullptr && raft::is_voter(*members, member);
  const auto type = votes ? raft::ConfChangeType::kRemoveNode : raft::ConfChangeType::kAddNode;
  sim::Change change;
  change.change.changes.push_back({type, member});
  return act(change);
}

Status Hand::deliver(const Step& step) {
  const sim::ClusterView& view = session_.view();
  sim::MessageSelector selector{0,
                                std::string(raft::scenario_name(step.message.type)),
                                {step.message.from, 0},
                                {step.message.to, 0},
                                0};
  // The simulation sends a snapshot in chunks. A snapshot of the search fits in one chunk.
  const bool state = step.message.type == raft::MessageType::kSnapshot;
  if (state) selector.type = "snapshot-chunk";
  for (const sim::MessageView& message : view.messages) {
    if ((message.message == nullptr && !state) || message.type != selector.type ||
        message.from != selector.from || message.to != selector.to) {
      continue;
    }
    ++selector.nth;
    if (message.unwritten || (!state && !same(*message.message, step.message))) continue;
    if (step.kind == MoveKind::kDuplicate) RAFT_TRY(act(sim::Duplicate{selector}));
    return act(sim::Deliver{selector});
  }
  return Error{Code::kNotFound, "the full simulation did not send that " + selector.type + " of " +
                                    raft::node_name(step.message.from) + " to " +
                                    raft::node_name(step.message.to)};
}

Status Hand::act(const sim::Command& command) {
  RAFT_TRY(session_.act(command));
  lines_ += scenario::print(command) + "\n";
  return ok();
}

void Hand::store_at_once() {
  const Ahead ahead = bounds_.ahead(crashes_, reads_);
  const auto leads = [this](raft::NodeId node) {
    return session_.view().node(node)->role == sim::RoleName::kLeader;
  };
  for (std::uint64_t node = 1; node <= bounds_.nodes; ++node) {
    while (broken() == nullptr && bounds_.durable_at_once(ahead, leads({node})) &&
           act(sim::Sync{{node}})) {
    }
  }
}

}  // namespace explore
