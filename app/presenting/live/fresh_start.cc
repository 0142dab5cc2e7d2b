#include "app/presenting/live/fresh_start.h"

#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "app/presenting/branches.h"
#include "app/simulation/analysis/long_timers.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/words/tr.h"

namespace presenting {

Status release_held_links(session::Session& session) {
  std::set<std::pair<sim::Endpoint, sim::Endpoint>> held;
  // The view has only the links between nodes.
  for (const session::RecordedCommand& one : session.commands()) {
    const auto* hold = one.as<sim::Hold>();
    if (hold != nullptr && (hold->from.client != 0 || hold->to.client != 0))
      held.emplace(hold->from, hold->to);
  }
  for (const sim::LinkView& link : session.view().links) {
    if (link.held) held.emplace(link.from, link.to);
  }
  for (const auto& [from, to] : held) RAFT_TRY(session.act(sim::Release{from, to}));
  return ok();
}

Status fit_client_timeout(session::Session& session) {
  const auto enough = analysis::client_timeout_for_elections(session.view());
  if (!enough) return ok();
  return session.act(sim::SetOption{{}, "client-timeout", std::to_string(*enough)});
}

Status make_healthy(session::Session& session) {
  for (const char* line : {"network perfect", "campaign n1", "until converged", "put x 1", "tick 4",
                           "put y 2", "tick 6", "until converged"}) {
    RAFT_TRY_ASSIGN(const scenario::Statement statement, scenario::parse_statement(line));
    if (!session.execute(statement))
      return Error{Code::kUnavailable,
                   words::tr("This cluster does not become healthy by itself. Start a new run")};
  }
  return ok();
}

Status branch_off_healthy(session::Session& session) {
  const std::size_t branch = session.active_branch();
  const session::AtPosition here{session.position()};
  RAFT_TRY(session.seek(session::AtPosition{}));
  const Result<std::size_t> fork = fork_as(session, "healthy");
  Status done = fork ? make_healthy(session) : Status(fork.error());
  if (done) return fit_client_timeout(session);
  RAFT_TRY(session.open_branch(branch, here));
  if (fork) RAFT_TRY(session.delete_branch(*fork));
  return done;
}

}  // namespace presenting
