#include "app/checking/explore/goal.h"

#include <type_traits>
#include <utility>
#include <variant>

#include "app/checking/explore/question.h"
#include "raft/quorum.h"

namespace explore {
namespace {

sim::RoleName role_of(const raft::NodeStatus& status) {
  if (status.is_learner) return sim::RoleName::kLearner;
  switch (status.soft_state.role) {
    case raft::Role::kFollower:
      return raft::is_member(status.config, status.id) ? sim::RoleName::kFollower
                                                       : sim::RoleName::kNone;
    case raft::Role::kPreCandidate:
      return sim::RoleName::kPreCandidate;
    case raft::Role::kCandidate:
      return sim::RoleName::kCandidate;
    case raft::Role::kLeader:
      return sim::RoleName::kLeader;
  }
  return sim::RoleName::kNone;
}

// Names the first part of the predicate that a search cannot evaluate, or returns an empty string.
std::string unknown_part(const scenario::Predicate& predicate) {
  const auto first_of = [](const std::vector<scenario::PredicatePtr>& operands) {
    for (const scenario::PredicatePtr& operand : operands) {
      if (std::string part = unknown_part(*operand); !part.empty()) return part;
    }
    return std::string();
  };
  return std::visit(
      [&](const auto& what) -> std::string {
        using What = std::decay_t<decltype(what)>;
        if constexpr (std::is_same_v<What, scenario::Not>) return unknown_part(*what.operand);
        if constexpr (std::is_same_v<What, scenario::And> || std::is_same_v<What, scenario::Or>) {
          return first_of(what.operands);
        }
        if constexpr (std::is_same_v<What, scenario::InFlightIs>) {
          const bool of_servers =
              what.type == "request" || what.type == "reply" || what.type == "snapshot-chunk-reply";
          if (of_servers) return scenario::print({what});
        }
        constexpr bool kOfServers = std::is_same_v<What, scenario::ValueIs> ||
                                    std::is_same_v<What, scenario::ResultIs> ||
                                    std::is_same_v<What, scenario::SnapshotsAre>;
        return kOfServers ? scenario::print({what}) : "";
      },
      predicate.what);
}

const kv::Rows kNoRows;

}  // namespace

Status check_goal(const scenario::Predicate& goal) {
  const std::string part = unknown_part(goal);
  if (part.empty()) return ok();
  return Error{Code::kInvalidArgument, "a search cannot test '" + part +
                                           "': it has cores and disks, no clients and no keys"};
}

struct Goal::Look : sim::LogView {
  explicit Look(const Member& of) : member(of) {}
  raft::EntryPtr entry(raft::Index index) const override { return member.core().entry(index); }

  const Member& member;
  sim::NodeView node;
};

Goal::Goal(const scenario::Predicate& predicate, const Atlas& atlas, std::uint64_t nodes)
    : predicate_(predicate), atlas_(atlas) {
  view_.nodes.resize(nodes);
}

Goal::~Goal() = default;

const Goal::Look& Goal::look_at(MemberNumber number) {
  std::unique_ptr<const Look>& known = looks_[number];
  if (known != nullptr) return *known;
  const Member& member = atlas_.member(number);
  auto look = std::make_unique<Look>(member);
  raft::NodeStatus status = member.core().status();
  sim::NodeView& node = look->node;
  node.id = status.id;
  node.state = status.halted == nullptr ? sim::NodeState::kUp : sim::NodeState::kHalted;
  node.role = role_of(status);
  node.term = status.hard_state.term;
  node.vote = status.hard_state.vote;
  node.leader = status.soft_state.leader;
  node.commit = status.hard_state.commit;
  node.applied = status.applied;
  node.durable = status.durable;
  node.first = member.core().first_index();
  node.last = member.core().last_index();
  node.config = std::move(status.config);
  node.log = look.get();
  node.rows = &kNoRows;
  for (auto& [peer, progress] : status.progress) {
    if (peer != status.id) node.progress.push_back({peer, std::move(progress), {}});
  }
  known = std::move(look);
  return *known;
}

bool Goal::holds(const World& world) {
  raft::Term led;
  view_.leader = raft::kNoNode;
  for (std::size_t i = 0; i < view_.nodes.size(); ++i) {
    const sim::NodeView& node = look_at(world.members[i]).node;
    view_.nodes[i] = node;
    if (node.role == sim::RoleName::kLeader && node.term > led) {
      led = node.term;
      view_.leader = node.id;
    }
  }
  view_.messages.resize(world.messages);
  for (std::uint16_t i = 0; i < world.messages; ++i) {
    const raft::Message& sent = atlas_.message(world.in_flight[i]);
    view_.messages[i].type = raft::scenario_name(sent.type);
    view_.messages[i].from = {sent.from, 0};
    view_.messages[i].to = {sent.to, 0};
  }
  return scenario::evaluate(predicate_, view_);
}

}  // namespace explore
