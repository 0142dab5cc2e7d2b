// A run of any Raft implementation, read from its trace. It provides the same facts and view as a
// simulated run, as far as the trace has the data. Missing data stays unknown and is never guessed.
// The user can move through the lines, but cannot act on the run.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/explaining/explain/forecast.h"
#include "app/explaining/explain/knowledge.h"
#include "app/addons/own_raft/trace_run/trace_links.h"
#include "app/addons/own_raft/trace_run/trace_node.h"
#include "app/simulation/checks/differences.h"
#include "app/simulation/checks/trace.h"
#include "app/simulation/cluster/view.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/narrate.h"

namespace explain {

class TraceRun {
 public:
  // Reads and checks the file, and moves to its end. Fails if the file cannot be read, is not a
  // valid trace, or has no lines (kCorruption). Error messages name the file.
  static Result<TraceRun> open(const std::string& path);
  // Like open(), but takes the text. `name` is used in error messages.
  static Result<TraceRun> read(std::string_view text, const std::string& name);
  TraceRun(TraceRun&&) noexcept;
  TraceRun& operator=(TraceRun&&) noexcept;
  ~TraceRun();

  std::size_t lines() const;
  // Returns the number of lines played. The view shows the state after the last of them.
  std::size_t position() const;
  // Moves forwards or backwards, so that position() equals `lines`.
  void seek(std::size_t lines);
  // Plays all lines before `at`. Afterwards now() is `at`, or the end of the trace if that is
  // earlier.
  void run_until(sim::Instant at);
  // Moves to a tick, to just after a line (AtEvent), or to the end. Errors: kInvalidArgument if the
  // target is not in the trace.
  Status go_to(const session::Target& target);
  bool at_end() const { return position() == lines(); }
  sim::Instant now() const;
  sim::Instant end() const;

  // The latest facts up to the current position, oldest first. A fact's id and its event are the
  // number of its record, counted from 1.
  const std::deque<sim::Fact>& facts() const;
  // Returns any fact up to the current position, however old, or null. It stays valid.
  const sim::Fact* fact(std::uint64_t id) const;
  // Returns null unless the message has been sent from one server to another. The result is valid
  // until the next call.
  const MessageKnowledge* knowledge(std::uint64_t message) const;
  // These two are about any line from 1 to lines(), also after the current position.
  const check::TraceRecord& line(std::size_t number) const;
  const LineLinks& links(std::size_t number) const;
  // Returns the nodes as they are after so many lines. REQUIRES: lines < this->lines().
  TraceNodes nodes_after(std::size_t lines) const;
  // See words::ServerNumbers.
  std::optional<std::uint64_t> first_server() const;
  const std::vector<session::Milestone>& milestones() const;
  // Reads the decisions that the lines show. Their events count like position().
  decisions::Reader decisions() const;
  const sim::ClusterView& view() const;
  // Predicts what the receiver will do with a message from the view, if the trace has enough data.
  const Forecast& forecast(const sim::MessageView& message) const;
  // The check results for the whole trace. They refer to facts by the ids that facts() uses.
  const check::TraceReport& report() const;
  // The differences of the whole trace, ordered by `at`. Their `events` count like position().
  const std::vector<check::Difference>& differences() const;
  // Describes a fact of this trace in words.
  words::Narration words(const sim::Fact& fact) const;
  const std::string& name() const;

 private:
  struct State;
  explicit TraceRun(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace explain
