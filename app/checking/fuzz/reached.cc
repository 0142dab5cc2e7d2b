#include "app/checking/fuzz/reached.h"

namespace fuzz {

std::string counted_name(decisions::AnyRule rule) { return "rule " + decisions::rule_name(rule); }

Reached ReachCounter::reached(const session::Session& session) const {
  Reached out;
  for (const auto& [rule, count] : core_) out[counted_name(rule)] = count;
  for (const auto& [rule, count] : server_) out[counted_name(rule)] = count;
  const auto usual = sim::option_values(sim::with_dialect({}, session.recording().config.dialect()),
                                        raft::kNoNode);
  const auto at_boot = sim::option_values(session.recording().config, raft::kNoNode);
  for (std::size_t i = 0; i < usual.size(); ++i) {
    if (at_boot[i].value != usual[i].value) ++out["option " + usual[i].key];
  }
  for (const session::RecordedCommand& recorded : session.commands()) {
    const std::string& line = recorded.line;
    ++out["command " + line.substr(0, line.find(' '))];
    if (const auto* set = recorded.as<sim::SetOption>()) ++out["option " + set->key];
  }
  return out;
}

std::string why_out_of_reach(std::string_view name) {
  using Core = raft::Rule;
  using Server = kv::Rule;
  const auto is_one_of = [name](auto... rules) { return ((name == counted_name(rules)) || ...); };
  if (name == "command mistake" ||
      is_one_of(Core::kAnyMessageResetsTimer, Core::kSkipsCommitted, Core::kLeadsItself)) {
    return "it needs a mistake, and Raft assumes that nodes follow its rules";
  }
  if (name == "option equal-timeouts") return "correct Raft may then never elect a leader";
  if (is_one_of(Server::kReadsLocally)) return "a local read may be stale, so the swarm makes none";
  if (is_one_of(Core::kNoLeaderToForwardTo, Core::kForwardingOff, Core::kForwardsProposal))
    return "a server that does not lead refuses a write before its core sees it";
  if (is_one_of(Core::kForwardsTransfer, Core::kTransferWithoutLeader, Server::kChangeAtFollower))
    return "the commands transfer and change always go to a leader";
  if (is_one_of(Server::kChunkDamaged)) return "no command damages a message on its way";
  if (is_one_of(Core::kTransferDuringLease, Server::kChunkStale, Server::kSnapshotDamaged))
    return "it is rare, and may take several thousand seeds";
  if (is_one_of(Core::kSnapshotForOthers, Server::kChunkOvertaken, Server::kChunksBeingDropped))
    return "it needs a rare order of events, which the first 30,000 seeds do not have";
  if (is_one_of(Core::kLearnsFromFollower))
    return "it needs a leader that has missed a commit, and the first 5,000 seeds do not reach it";
  return {};
}

}  // namespace fuzz
