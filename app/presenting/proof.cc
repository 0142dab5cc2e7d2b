#include "app/presenting/proof.h"

namespace presenting {

Result<Proof> play_proof(std::string_view scenario, session::Listener* listener) {
  session::RunOptions options;
  options.listener = listener;
  session::RunOutcome outcome = session::run_scenario_text(scenario, "proof", options);
  if (outcome.exit != session::Exit::kOk || !outcome.session)
    return Error{Code::kInvalidArgument, outcome.message};
  session::Session& run = *outcome.session;
  std::vector<sim::Position> stations;
  for (const session::Mark& mark : run.marks()) stations.push_back(mark.at);
  stations.push_back(run.position());
  // A long run with many captions gives each of them less time.
  constexpr std::size_t kFew = 6;
  explain::Pace pace(run.facts(), stations, stations.size() > kFew ? 1 : explain::Pace::kMost);
  RAFT_TRY(run.seek(session::AtPosition{stations.front()}));
  return Proof{std::move(run), std::move(pace)};
}

std::string latest_caption(const session::Session& session) {
  std::string text;
  for (const session::Mark& mark : session.marks()) {
    if (mark.kind == session::MarkKind::kNote) text = mark.text;
  }
  return text;
}

}  // namespace presenting
