#include "app/explaining/explain/answers.h"

#include <algorithm>
#include <variant>

#include "app/simulation/checks/newer.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"
#include "kv/server.h"

namespace explain {

using sim::Operation;
using sim::Outcome;
using words::phrase;
using words::Phrase;
using words::tr;
using words::tr_later;

namespace {

std::string request_name(std::uint64_t id) { return "r" + std::to_string(id); }

std::string shown(const std::optional<std::string>& value) { return value ? *value : tr("absent"); }

std::string value_shown(const sim::RequestView& request) {
  const sim::Request& asked = request.request;
  const bool done = request.outcome == Outcome::kOk;
  const std::string not_known = "…";
  switch (asked.operation) {
    case Operation::kPut:
      return asked.value;
    case Operation::kDelete:
      return tr("absent");
    case Operation::kCas:
      if (done && request.output != "true") return tr("not {1}", shown(asked.expect));
      return asked.value;
    case Operation::kAppend:
      return done ? shown(request.output) : not_known + asked.value;
    case Operation::kGet:
    case Operation::kReadIndex:
      return done ? shown(request.output) : not_known;
    case Operation::kScan:
      break;
  }
  if (!done) return not_known;
  std::string rows;
  constexpr std::size_t kMostRows = 8;  // more do not fit on the screen
  for (std::size_t i = 0; i < std::min(request.rows.size(), kMostRows); ++i)
    rows += (i > 0 ? ", " : "") + request.rows[i].first + "=" + request.rows[i].second;
  return rows.empty() ? tr("absent") : rows;
}

std::string key_shown(const sim::Request& asked) {
  if (asked.operation == Operation::kReadIndex) return tr("commit");
  if (asked.operation == Operation::kScan) return asked.key + "…" + asked.value;
  return asked.key;
}

Phrase refusal(const sim::RequestView& request, const std::string& node) {
  if (request.outcome == Outcome::kDropped) return phrase("{1} did not take it into its log", node);
  if (request.refusal == kv::ErrorKind::kNotLeader) return phrase("{1} does not lead", node);
  if (request.refusal == kv::ErrorKind::kStaleCommand)
    return phrase("another entry took its place, or its term is over");
  if (request.refusal == kv::ErrorKind::kEpochNotMatch) return phrase("the members have changed");
  return phrase("it was meant for another node");
}

std::string value_at(const sim::RequestView& request, const std::string& key) {
  return shown(check::value_told(request, key).value_or(std::optional<std::string>()));
}

constexpr std::uint64_t kRivalReach = 64;  // in requests, before and after

bool is_answered_get(const sim::RequestView& request, const std::string& key) {
  return request.outcome == Outcome::kOk && request.request.operation == Operation::kGet &&
         request.request.key == key;
}

// True if the read's value was written, and no write could have brought it back after `other`
// began.
bool was_written_before(const sim::Requests& requests, const sim::RequestView& read,
                        const sim::RequestView& other) {
  bool written = false;
  const std::uint64_t end = std::max(read.return_event, other.return_event);
  for (std::uint64_t i = 0; i < requests.size() && requests[i].call_event < end; ++i) {
    const sim::RequestView& write = requests[i];
    const Operation operation = write.request.operation;
    if (write.request.key != read.request.key || sim::is_read(operation) ||
        operation == Operation::kReadIndex || write.outcome == Outcome::kRefused ||
        write.outcome == Outcome::kDropped)
      continue;
    if (operation == Operation::kPut && write.request.value != read.output) continue;
    if (write.outcome != Outcome::kOk || write.return_event >= other.call_event) return false;
    const auto value = check::value_told(write, read.request.key);
    written = written || (value && *value == read.output);
  }
  return written;
}

// The check names the answer that came last. Returns an earlier answer that contradicts it, and so
// may as well be the wrong one, or null.
const sim::RequestView* rival_of(const sim::Requests& requests, const check::Unexplained& found) {
  const sim::RequestView& read = requests[found.request - 1];
  if (found.newer != 0 || !is_answered_get(read, found.key)) return nullptr;
  for (std::uint64_t id = std::min<std::uint64_t>(requests.size(), read.id + kRivalReach);
       id > 0 && id + kRivalReach >= read.id; --id) {
    const sim::RequestView& other = requests[id - 1];
    if (!is_answered_get(other, found.key) || other.return_event >= read.return_event ||
        other.output == read.output)
      continue;
    return was_written_before(requests, read, other) && was_written_before(requests, other, read)
               ? &other
               : nullptr;
  }
  return nullptr;
}

// Returns the other read of such a pair, for either of the two.
const sim::RequestView* disputed_by(const sim::Requests& requests, const sim::RequestView& request,
                                    const session::HistoryKnown& known) {
  for (const check::Unexplained& found : known.unexplained) {
    if (found.request == request.id) return rival_of(requests, found);
    const bool nearby =
        found.request + kRivalReach >= request.id && found.request <= request.id + kRivalReach;
    if (!nearby || !is_answered_get(request, found.key)) continue;
    const sim::RequestView* rival = rival_of(requests, found);
    if (rival != nullptr && rival->id == request.id) return &requests[found.request - 1];
  }
  return nullptr;
}

void judge(const sim::Requests& requests, const sim::RequestView& request,
           const session::HistoryKnown& known, Answer& answer) {
  if (const sim::RequestView* other = disputed_by(requests, request, known)) {
    answer.verdict = AnswerVerdict::kDisputed;
    answer.reason = phrase("{1} read {2}", request_name(other->id), shown(other->output));
    return;
  }
  for (const check::Unexplained& found : known.unexplained) {
    if (found.request != request.id) continue;
    if (found.newer == 0) {
      answer.verdict = AnswerVerdict::kWrong;
      answer.reason = phrase("no order of the requests explains it");
      return;
    }
    const sim::RequestView& newer = requests[found.newer - 1];
    const std::string value = value_at(newer, found.key);
    answer.verdict = AnswerVerdict::kStale;
    answer.reason = sim::is_read(newer.request.operation)
                        ? phrase("{1} had read {2}", request_name(newer.id), value)
                        : phrase("{1} had written {2}", request_name(newer.id), value);
    return;
  }
  if (request.return_event > known.upto) {
    answer.verdict = AnswerVerdict::kUnchecked;
    answer.reason = phrase("it is being checked");
    return;
  }
  const sim::Request& asked = request.request;
  for (const check::Undecided& one : known.undecided) {
    const bool meant = asked.operation == Operation::kScan
                           ? one.key >= asked.key && one.key <= asked.value
                           : one.key == asked.key;
    if (!meant || one.since > request.return_event) continue;
    answer.verdict = AnswerVerdict::kUnchecked;
    answer.reason = phrase("too many orders are possible to decide");
    return;
  }
  answer.verdict = AnswerVerdict::kOk;
  if (asked.operation == Operation::kReadIndex) {
    answer.reason = phrase("a majority follows {1}", words::node_label(answer.node));
  } else if (sim::is_read(asked.operation)) {
    answer.reason = phrase("it fits the answers before it");
  } else if (asked.operation == Operation::kCas && request.output != "true") {
    answer.reason = phrase("it held something else, and was left as it was");
  } else {
    answer.reason = phrase("{1} has committed it", words::node_label(answer.node));
  }
}

}  // namespace

const char* verdict_name(AnswerVerdict verdict) {
  switch (verdict) {
    case AnswerVerdict::kOk:
      return tr_later("ok");
    case AnswerVerdict::kStale:
      return tr_later("stale");
    case AnswerVerdict::kWrong:
      return tr_later("wrong");
    case AnswerVerdict::kDisputed:
      return tr_later("contradicted");
    case AnswerVerdict::kUnchecked:
      return tr_later("unchecked");
    case AnswerVerdict::kPending:
      return tr_later("pending");
    case AnswerVerdict::kRefused:
      return tr_later("refused");
    case AnswerVerdict::kUnknown:
      return tr_later("unknown");
  }
  return "";
}

Answer answer_of(const sim::Requests& requests, const sim::RequestView& request,
                 const session::HistoryKnown& known) {
  Answer answer;
  answer.request = request.id;
  answer.client = request.client;
  answer.node = request.answered.value != 0 ? request.answered : request.asked;
  answer.key = key_shown(request.request);
  answer.value = value_shown(request);
  const std::string node = words::node_label(answer.node);
  switch (request.outcome) {
    case Outcome::kOk:
      judge(requests, request, known, answer);
      break;
    case Outcome::kPending:
      answer.verdict = AnswerVerdict::kPending;
      answer.reason = phrase("{1} has not answered yet", node);
      break;
    case Outcome::kRefused:
    case Outcome::kDropped:
      answer.verdict = AnswerVerdict::kRefused;
      answer.reason = refusal(request, node);
      break;
    case Outcome::kUnknown: {
      const std::string client = "c" + std::to_string(request.client);
      const bool changes = !sim::is_read(request.request.operation) &&
                           request.request.operation != Operation::kReadIndex;
      answer.verdict = AnswerVerdict::kUnknown;
      answer.reason = !changes
                          ? phrase("{1} gave up", client)
                          : phrase("{1} gave up. The write may or may not have happened", client);
      break;
    }
  }
  return answer;
}

std::optional<Answer> newest_answer(const sim::Requests& requests,
                                    const session::HistoryKnown& known, sim::Instant since) {
  constexpr std::uint64_t kLooksBack = 1024;  // at most this many requests are open at once
  const sim::RequestView* newest = nullptr;
  for (std::uint64_t i = requests.size(); i > 0 && i + kLooksBack > requests.size(); --i) {
    const sim::RequestView& request = requests[i - 1];
    if (newest != nullptr && request.return_event <= newest->return_event) continue;
    if (request.return_event > 0 && request.answered.value != 0) newest = &request;
  }
  if (newest == nullptr || !newest->returned || *newest->returned < since) return std::nullopt;
  return answer_of(requests, *newest, known);
}

namespace {

// Returns the id of the fact that ends the request, or 0.
std::uint64_t ending_of(const std::deque<sim::Fact>& facts, std::uint64_t request) {
  const auto found = std::find_if(facts.rbegin(), facts.rend(), [&](const sim::Fact& fact) {
    return fact.kind == sim::FactKind::kRequest && fact.message == request &&
           std::holds_alternative<sim::Ending>(fact.detail);
  });
  return found == facts.rend() ? 0 : found->id;
}

// Builds a note such as "r8 wrote v2 through n3".
check::FactNote told(const sim::RequestView& request, const std::string& value,
                     const std::deque<sim::Fact>& facts) {
  const std::string name = request_name(request.id), node = words::node_label(request.answered);
  return {ending_of(facts, request.id), request.answered, request.returned.value_or(sim::Instant{}),
          sim::is_read(request.request.operation)
              ? phrase("{1} read {2} from {3}", name, value, node)
              : phrase("{1} wrote {2} through {3}", name, value, node)};
}

}  // namespace

check::Violation told_by_values(const check::Violation& violation, const sim::Requests& requests,
                                const session::HistoryKnown& known,
                                const std::deque<sim::Fact>& facts) {
  const auto found =
      std::find_if(known.unexplained.begin(), known.unexplained.end(),
                   [&](const check::Unexplained& one) { return one.returned == violation.event; });
  check::Violation out = violation;
  if (found == known.unexplained.end()) return out;
  const sim::RequestView& request = requests[found->request - 1];
  if (const sim::RequestView* rival = rival_of(requests, *found)) {
    out.earlier = told(*rival, shown(rival->output), facts);
    out.later = told(request, shown(request.output), facts);
    out.text = phrase("{1} read {2} and {3} read {4}, and no order of the writes allows both",
                      request_name(rival->id), shown(rival->output), request_name(request.id),
                      shown(request.output));
    return out;
  }
  if (found->newer == 0) {
    out.later.id = ending_of(facts, request.id);
    out.later.node = request.answered;
    return out;
  }
  const sim::RequestView& newer = requests[found->newer - 1];
  const std::string got = value_at(request, found->key), had = value_at(newer, found->key);
  const std::string name = request_name(request.id), before = request_name(newer.id);
  out.earlier = told(newer, had, facts);
  out.later = told(request, got, facts);
  out.text = sim::is_read(newer.request.operation)
                 ? phrase("{1} read {2} although {3} had read {4} before {1} began", name, got,
                          before, had)
                 : phrase("{1} read {2} although {3} had written {4} before {1} began", name, got,
                          before, had);
  return out;
}

}  // namespace explain
