// The conditions that a teacher can choose for the options of a question. Each is a plain sentence
// about the moment that decides the question, and a predicate that means the same.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"
#include "app/teaching/lesson/outline/span.h"

namespace story {

enum class Subject : std::uint8_t { kLeaders, kRoles, kTerms, kLogs, kStores, kClients };

struct Condition {
  Subject subject = Subject::kLeaders;
  words::Phrase text{};
  std::string holds{};  // as scenario::print() writes it
  bool is_true = false;
};

// Returns true and false conditions for a question that is asked at `span.from`, and decided at
// `span.to`. Leaves the session at `span.to`. Errors: those of Session::seek().
Result<std::vector<Condition>> conditions_of(session::Session& session, const Span& span);

}  // namespace story
