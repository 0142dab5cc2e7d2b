#include "app/explaining/script/played.h"

#include <utility>

#include "app/explaining/step/rerun.h"
#include "app/simulation/session/replace_branch.h"

namespace script {

std::optional<sim::Cluster> cluster_at(const Played& played, const sim::Position& at) {
  if (played.session == nullptr || played.session->tip().events < at.events) return std::nullopt;
  step::Rerun rerun;
  if (!rerun.go_to(*played.session, at.events)) return std::nullopt;
  return std::move(rerun.cluster());
}

std::optional<sim::Cluster> cluster_before(const Played& played, std::size_t line) {
  sim::Position at;
  for (std::size_t i = 0; i + 1 < line && i < played.lines.size(); ++i) {
    const Line& earlier = played.lines[i];
    if (earlier.state == LineState::kNothing || earlier.state == LineState::kLeftOut) continue;
    if (!has_passed(earlier)) return std::nullopt;
    at = earlier.to.value_or(at);
  }
  return cluster_at(played, at);
}

sim::Position tick_end(const Played& played, const sim::Position& from, sim::Instant at) {
  return at <= from.at ? from : session::start_of_instant(*played.session, at);
}

}  // namespace script
