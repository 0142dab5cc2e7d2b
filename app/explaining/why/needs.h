// The question `violated`: which of a run's commands a violation needs. answer() only names the
// violation. The search takes longer, so the caller runs it, and gets its words here.
#pragma once

#include <memory>
#include <vector>

#include "app/checking/experiment/search.h"
#include "app/explaining/why/answer.h"

namespace why {

// Returns the first violation up to the session's position, or null. One that a command has ordered
// counts only if there is no other.
const check::Violation* violation_in_question(const session::Session& session);

Answer answer_about_violation(const session::Session& session);

std::unique_ptr<experiment::Search> search_for_needs(const session::Session& session,
                                                     const check::Violation& violation,
                                                     experiment::SearchOptions options = {});

// What a search has found so far. The texts are clauses.
struct NeededCommands {
  words::Phrase summary{};  // empty during the first replay
  // Each has its line of the scenario language, and its event in the original run.
  std::vector<Cause> commands{};
  std::vector<words::Phrase> remarks{};
};
NeededCommands needs_of(const experiment::Finding& finding);

}  // namespace why
