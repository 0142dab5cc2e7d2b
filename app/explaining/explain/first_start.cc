#include "app/explaining/explain/first_start.h"

#include <utility>

namespace explain {

constexpr const char* kNetworkOfNewRun = "perfect";

Result<session::Session> start_new_run(sim::ClusterConfig config) {
  config = sim::with_visible_applying(std::move(config));
  if (config.program != nullptr) return session::Session::start(config);
  // A write takes about 3 ticks, and just under 8 if the nodes apply slowly.
  RAFT_TRY(sim::set_option(config, raft::kNoNode, "client-timeout", "8"));
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start(config));
  RAFT_TRY(session.act(sim::SetNetwork{kNetworkOfNewRun}));
  return session;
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
