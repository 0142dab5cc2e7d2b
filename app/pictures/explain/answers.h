// The answer to each client request, with its value and a verdict. The verdict comes from the
// linearizability check, not from the node that answered.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "app/checking/checks/violation.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace session {
struct HistoryKnown;
}

namespace explain {

enum class AnswerVerdict : std::uint8_t {
  kOk,
  kStale,      // a newer value had already been seen
  kWrong,      // no order of the requests explains it
  kUnchecked,  // the check is still running, or could not decide
  kPending,    // nobody has answered yet
  kRefused,
  kUnknown,  // the client gave up
};
// Returns "ok", "stale" and so on. Pass the result to tr().
const char* verdict_name(AnswerVerdict verdict);

struct Answer {
  std::uint64_t request = 0;
  std::uint64_t client = 0;
  raft::NodeId node;       // the node that answered, or was asked last; 0: none
  std::string key, value;  // "k1", "v1"
  AnswerVerdict verdict = AnswerVerdict::kPending;
  words::Phrase reason;  // "r8 had written fresh"
};

Answer answer_of(const sim::Requests& requests, const sim::RequestView& request,
                 const session::HistoryKnown& known);
// Returns the latest answer that a client received, or nullopt if none has arrived since `since`.
std::optional<Answer> newest_answer(const sim::Requests& requests,
                                    const session::HistoryKnown& known, sim::Instant since = {});

// Rewords a linearizability violation with the contradicting values ("r12 read old although r8 had
// written new before r12 began"), and links it to the facts of those answers.
check::Violation told_by_values(const check::Violation& violation, const sim::Requests& requests,
                                const session::HistoryKnown& known,
                                const std::deque<sim::Fact>& facts);

}  // namespace explain
