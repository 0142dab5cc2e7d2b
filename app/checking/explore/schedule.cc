#include "app/checking/explore/schedule.h"

#include "app/checking/explore/hand.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/session/scenario_text.h"
#include "raft/assert.h"

namespace explore {

Played play(const Question& question, const std::vector<Step>& schedule) {
  Played out;
  std::optional<session::Session> own;
  session::Session* session = question.from;
  if (session == nullptr) {
    out.scenario = header_of(question.bounds, question.boot);
    session::RunOutcome begun = session::run_scenario_text(out.scenario, "schedule", {});
    RAFT_ASSERT(begun.session.has_value());
    session = &own.emplace(*std::move(begun.session));
  }
  Hand hand(*session, question.bounds);
  std::size_t written = 0;  // bytes of hand.lines() that are already copied
  const auto write = [&] {
    out.scenario += hand.lines().substr(written);
    written = hand.lines().size();
  };
  std::vector<Step> steps = question.made;
  steps.insert(steps.end(), schedule.begin(), schedule.end());
  for (const Step& step : steps) {
    const Status made = hand.make(step);
    write();
    if (!made) out.problem = made.error().message;
    if (!made || hand.broken() != nullptr) break;
    if (own && &step != &steps.back()) {
      // Add a tick, so that the steps do not all happen at one instant. In a new run the tick has
      // no other effect.
      session->tick(sim::ticks(1));
      out.scenario += "tick\n";
    }
  }
  if (question.bounds.reads > 0 && hand.broken() == nullptr) {
    const Status answered = hand.answer_clients();
    if (!answered) out.problem = answered.error().message;
    write();
    if (answered) (void)session->check_linearizability();
  }
  if (!own) {
    // If the search continued a run, use the scenario of the whole recording if possible.
    if (auto text = session::scenario_text(session->recording(), {})) out.scenario = *text;
  }
  if (const check::Violation* violation = hand.broken()) {
    out.broken = violation->property;
    out.text = violation->text.english();
    out.problem.clear();
  }
  return out;
}

}  // namespace explore
