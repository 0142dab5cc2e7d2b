// A run of any Raft implementation, read from its trace. It provides the same facts and view as a
// simulated run, as far as the trace has the data. Missing data stays unknown and is never guessed.
// The user can move through the lines, but cannot act on the run.
//
// This is all that the program knows of traces. The add-on own_raft implements it.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/explain/forecast.h"
#include "app/explaining/explain/knowledge.h"
#include "app/simulation/checks/differences.h"
#include "app/simulation/checks/trace.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/narrate.h"

namespace script {
struct Outcome;
}
namespace step {
struct Account;
struct OwnLines;
struct TickAccount;
struct TickOptions;
struct TraceHits;
}  // namespace step
namespace why {
struct Answer;
struct Question;
}  // namespace why

namespace explain {

class Trace {
 public:
  virtual ~Trace() = default;

  virtual std::size_t lines() const = 0;
  // Returns the number of lines played. The view shows the state after the last of them.
  virtual std::size_t position() const = 0;
  // Moves forwards or backwards, so that position() equals `lines`.
  virtual void seek(std::size_t lines) = 0;
  // Plays all lines before `at`. Afterwards now() is `at`, or the end of the trace if that is
  // earlier.
  virtual void run_until(sim::Instant at) = 0;
  // Moves to a tick, to just after a line (AtEvent), or to the end. Errors: kInvalidArgument if the
  // target is not in the trace.
  virtual Status go_to(const session::Target& target) = 0;
  bool at_end() const { return position() == lines(); }
  virtual sim::Instant now() const = 0;
  virtual sim::Instant end() const = 0;

  // The latest facts up to the current position, oldest first. A fact's id and its event are the
  // number of its record, counted from 1.
  virtual const std::deque<sim::Fact>& facts() const = 0;
  // Returns any fact up to the current position, however old, or null. It stays valid.
  virtual const sim::Fact* fact(std::uint64_t id) const = 0;
  // Each call of a reader returns those facts, with what earlier lines report of their nodes and
  // messages, and with their last `most_entries` entries. Between two calls, the trace must not go
  // back.
  using FactReader = std::function<const std::deque<sim::Fact>&(const Trace&)>;
  virtual FactReader fact_reader(std::size_t most_entries) const = 0;
  // Returns null unless the message has been sent from one server to another. The result is valid
  // until the next call.
  virtual const MessageKnowledge* knowledge(std::uint64_t message) const = 0;
  // Returns any line from 1 to lines(), also after the current position.
  virtual const check::TraceRecord& line(std::size_t number) const = 0;
  // See words::ServerNumbers.
  virtual std::optional<std::uint64_t> first_server() const = 0;
  virtual const std::vector<session::Milestone>& milestones() const = 0;
  // Reads the decisions that the lines show. Their events count like position().
  virtual decisions::Reader decisions() const = 0;
  virtual const sim::ClusterView& view() const = 0;
  // Predicts what the receiver will do with a message from the view, if the trace has enough data.
  virtual const Forecast& forecast(const sim::MessageView& message) const = 0;
  // The check results for the whole trace. They refer to facts by the ids that facts() uses.
  virtual const check::TraceReport& report() const = 0;
  // The differences of the whole trace, ordered by `at`. Their `events` count like position().
  virtual const std::vector<check::Difference>& differences() const = 0;
  // Describes a fact of this trace in words.
  virtual words::Narration words(const sim::Fact& fact) const = 0;
  virtual const std::string& name() const = 0;

  // --- What Step and Why show
  // For these two, the trace moves back and then returns. Errors: kNotFound before the first line.
  virtual Result<step::Account> latest_account() = 0;
  virtual Result<step::TickAccount> latest_tick(const step::TickOptions& options) = 0;
  // The user's source that the latest line names, as for step::LineFinder.
  virtual step::OwnLines latest_source(const std::string& folder, std::size_t rows) const = 0;
  virtual step::TraceHits hits() const = 0;
  // Lists the faults and requests, in place of a scenario. The text need not parse.
  virtual script::Outcome as_script() const = 0;
  // The answer is about the current line, and has no goal.
  virtual Result<why::Answer> answer(const why::Question& question) const = 0;
};

}  // namespace explain
