#include "app/explaining/explain/first_start.h"

#include <utility>
#include <variant>

#include "app/simulation/session/folder_boot.h"

namespace explain {
namespace {

constexpr const char* kNetworkOfNewRun = "perfect";

// A write takes about 3 ticks, and just under 8 if the nodes apply slowly.
Status shorten_client_timeout(sim::ClusterConfig& config) {
  return sim::set_option(config, raft::kNoNode, "client-timeout", "8");
}

Result<session::Session> with_calm_network(Result<session::Session> started) {
  if (started) RAFT_TRY(started->act(sim::SetNetwork{kNetworkOfNewRun}));
  return started;
}

}  // namespace

Result<session::Session> start_new_run(sim::ClusterConfig config) {
  RAFT_TRY(shorten_client_timeout(config));
  return with_calm_network(session::Session::start(sim::with_visible_applying(std::move(config))));
}

Result<session::Session> start_run_from(const std::string& folder, const session::Target& target,
                                        const std::string& core) {
  sim::ClusterConfig config = core.empty() ? sim::with_visible_applying({}) : sim::ClusterConfig();
  if (!std::holds_alternative<session::AtEnd>(target))
    return session::boot_folder(folder, config, target, core);
  RAFT_TRY(shorten_client_timeout(config));
  return with_calm_network(session::boot_folder(folder, config, target, core));
}

Result<session::Session> start_run_to_try(sim::ClusterConfig config) {
  constexpr int kMostSeeds = 50;
  for (int tried = 0; tried < kMostSeeds; ++tried, ++config.seed) {
    RAFT_TRY_ASSIGN(session::Session trial, start_new_run(config));
    play_first_election(trial);
    const sim::NodeView& first = trial.view().nodes.front();
    if (trial.view().leader == first.id && first.term == raft::Term{1}) break;
  }
  return start_new_run(std::move(config));
}

bool has_only_settings(const session::Session& session) {
  const session::RecordedCommand* first = session.command_at(1);
  const auto* network = first != nullptr ? first->as<sim::SetNetwork>() : nullptr;
  return network != nullptr && network->preset == kNetworkOfNewRun &&
         session.commands().size() == 1 && session.marks().empty();
}

void play_first_election(session::Session& session) {
  auto stops = std::exchange(session.breakpoints(), {{scenario::Converged{}}});
  const sim::Instant end = session.position().at + sim::ticks(100);
  while (session.view().leader == raft::kNoNode && session.position().at < end)
    session.tick(sim::ticks(1));
  session.run(end);
  session.breakpoints() = std::move(stops);
}

}  // namespace explain
