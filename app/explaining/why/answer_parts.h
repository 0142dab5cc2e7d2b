// The parts of an answer that do not depend on the kind of run.
#pragma once

#include <functional>
#include <vector>

#include "app/explaining/why/answer.h"
#include "app/explaining/why/moment.h"
#include "app/simulation/checks/differences.h"

namespace why {

Result<Answer> answer_at(const Moment& moment, Question question);
// `describe` gives a cause the words and the position of its fact.
void collect_events(Answer& answer, const std::function<void(Cause&)>& describe);
// Errors: kNotFound if the question is about a decision that does not exist.
Status add_chain(decisions::Reader reader, std::uint64_t event, const sim::ClusterView& view,
                 bool has_principles, Answer& answer);
void add_violation(const check::Violation& violation, sim::Position at, Answer& answer);

// The two answers to the question `violated`. `now` is the current event. The second answer also
// names the first proven difference that came before.
Answer nothing_violated(sim::Instant now);
Answer violation_answer(const check::Violation& violation, sim::Position at, std::uint64_t now,
                        const std::vector<check::Difference>& differences);

}  // namespace why
