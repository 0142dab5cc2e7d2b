// Answers a question about the current line of a trace.
#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/explaining/trace_moment.h"
#include "app/explaining/why/answer_parts.h"
#include "app/explaining/why/bearing.h"
#include "app/explaining/why/breaches.h"
#include "app/simulation/checks/earlier_faults.h"
#include "app/simulation/decisions/record.h"

namespace why {
namespace {

const check::Violation* first_violation(const explain::TraceRun& trace) {
  for (const check::Violation& violation : trace.report().violations) {
    const bool past = violation.later.id != 0 && violation.later.id <= trace.position();
    if (past && violation.property != check::Property::kLiveness) return &violation;
  }
  return nullptr;
}

void add_breaches(const explain::TraceRun& trace, Answer& answer) {
  if (const check::Violation* first = first_violation(trace))
    add_violation(*first, {first->at, first->later.id}, answer);
}

// In a trace, a second vote is both a violation and a difference. If the answer begins with both,
// this gives the difference the violation's sentence, and removes that from the breaches.
void name_second_vote_once(const explain::TraceRun& trace, Answer& answer) {
  const check::Violation* first = first_violation(trace);
  if (first == nullptr || first->property != check::Property::kVoteOnce || !answer.difference)
    return;
  Difference& difference = *answer.difference;
  if (difference.name != "second-vote" || difference.cause.at.events != first->later.id) return;
  difference.text = violation_words(*first);
  answer.breaches.clear();
}

Answer answer_about_violation(const explain::TraceRun& trace) {
  for (check::Violation violation : trace.report().violations) {
    const std::uint64_t line = violation.later.id;
    if (line == 0 || line > trace.position()) continue;
    violation.text = check::text_with_earlier_faults(violation);
    Answer answer =
        violation_answer(violation, {violation.at, line}, trace.position(), trace.differences());
    answer.more.push_back(
        phrase("a trace cannot be played again, so no experiment can find the cause"));
    return answer;
  }
  Answer answer = nothing_violated(trace.view().position.at);
  if (trace.report().checked.size() < check::kProperties)
    answer.more.push_back(phrase("not all checks could be made"));
  return answer;
}

}  // namespace

Result<Answer> answer(const explain::TraceRun& trace, const Question& question) {
  if (question.asks == Asks::kViolated) return answer_about_violation(trace);
  const TraceMoment now(trace);
  const Moment moment = now.moment();
  RAFT_TRY_ASSIGN(Answer found, answer_at(moment, question));
  found.goal.reset();
  add_breaches(trace, found);
  collect_events(found, [&trace](Cause& cause) {
    cause.at.events = cause.fact;
    cause.text = trace.words(*trace.fact(cause.fact)).what;
  });
  add_difference(moment, trace.differences(), found);
  name_second_vote_once(trace, found);
  RAFT_TRY(add_chain(trace.decisions(), trace.position(), moment.view, false, found));
  return found;
}

}  // namespace why
