// What clients heard, request by request: the value, and what is to be thought of it. That an
// answer is stale the check of the history says, never the node that gave it.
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
  kStale,      // an old value: a newer one had been seen before
  kWrong,      // no order of the requests explains it
  kUnchecked,  // it is being checked, or nobody can tell
  kPending,    // nobody has answered yet
  kRefused,
  kUnknown,  // its client gave up
};
// "ok", "stale", …; for tr().
const char* verdict_name(AnswerVerdict verdict);

struct Answer {
  std::uint64_t request = 0;
  std::uint64_t client = 0;
  raft::NodeId node;       // that answered, or was asked last; 0: none
  std::string key, value;  // "k1", "v1"
  AnswerVerdict verdict = AnswerVerdict::kPending;
  words::Phrase reason;     // "r8 had written fresh"
  std::uint64_t newer = 0;  // kStale: the request that shows it
};

Answer answer_of(const sim::Requests& requests, const sim::RequestView& request,
                 const session::HistoryKnown& known);
// The one that was heard last; nullopt: none was since then. It stands at the node that gave it.
std::optional<Answer> newest_answer(const sim::Requests& requests,
                                    const session::HistoryKnown& known, sim::Instant since = {});

// A violation of linearizability by the values that contradict each other ("r12 read old although
// r8 had written new before r12 began"), and with the facts that told them.
check::Violation told_by_values(const check::Violation& violation, const sim::Requests& requests,
                                const session::HistoryKnown& known,
                                const std::deque<sim::Fact>& facts);

}  // namespace explain
