// The answer to each client request, with its value and a verdict. The verdict comes from the
// linearizability check, not from the node that answered.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace session {
struct HistoryKnown;
}

namespace explain {

enum class AnswerVerdict : std::uint8_t {
  kOk,
  kStale,      // a newer value had already been seen
  kWrong,      // no order of the requests could produce this answer
  kDisputed,   // two reads cannot both be right, and the answers alone do not show which one is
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
  std::string key, value;  // the request's key, and the value that it read or wrote
  AnswerVerdict verdict = AnswerVerdict::kPending;
  words::Phrase reason;  // explains the verdict, such as "r8 had written v2"
};

Answer answer_of(const sim::Requests& requests, const sim::RequestView& request,
                 const session::HistoryKnown& known);
// Returns the latest answer that a client received, or nullopt if none has arrived since `since`.
std::optional<Answer> newest_answer(const sim::Requests& requests,
                                    const session::HistoryKnown& known, sim::Instant since = {});

// Rewords a linearizability violation so that it names the values, such as "r12 read v1 although r8
// had written v2 before r12 began". Also links the violation to the facts of those two answers.
check::Violation told_by_values(const check::Violation& violation, const sim::Requests& requests,
                                const session::HistoryKnown& known,
                                const std::deque<sim::Fact>& facts);

}  // namespace explain
