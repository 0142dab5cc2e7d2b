#include "app/checking/checks/trace.h"

namespace check {

bool implies_own_vote(const TraceRecord& record) {
  // Only role lines count, because another line may show the new term with the old role.
  return record.known == sim::FactKind::kRole && !record.term_guessed && record.term.value > 0 &&
         (record.role == "candidate" || record.role == "leader");
}

std::string place_of(const TraceRecord& record) {
  const std::string line = "line " + std::to_string(record.file_line);
  return record.file ? *record.file + " " + line : line;
}

}  // namespace check
