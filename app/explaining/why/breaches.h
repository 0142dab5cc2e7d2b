// What in a run goes against Raft: mistakes, violations, and disks that lost what they had stored.
#pragma once

#include <optional>

#include "app/explaining/why/answer.h"

namespace why {

// False if Raft's guarantees do not hold for the run up to its current moment.
bool keeps_rules(const session::Session& session);
// False if the nodes need not follow the principles of the built-in core.
bool has_principles(const session::Session& session);

words::Phrase violation_words(const check::Violation& violation);
Cause violation_event(const check::Violation& violation, sim::Position at);

// Lets the answer begin with the first violation, and with the mistakes that were switched on.
// `acting` is as for answer().
void add_breaches(const session::Session& session, const std::optional<raft::MistakeSet>& acting,
                  Answer& answer);

}  // namespace why
