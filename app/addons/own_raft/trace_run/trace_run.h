// The trace of any Raft implementation as a run. explain::Trace describes its functions.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/addons/own_raft/trace_run/trace_links.h"
#include "app/addons/own_raft/trace_run/trace_node.h"
#include "app/explaining/explain/trace.h"

namespace explain {

class TraceRun final : public Trace {
 public:
  // These two are described at open_trace() and trace_of_text().
  static Result<TraceRun> open(const std::string& path);
  static Result<TraceRun> read(std::string_view text, const std::string& name);
  TraceRun(TraceRun&&) noexcept;
  TraceRun& operator=(TraceRun&&) noexcept;
  ~TraceRun() override;

  // `number` is any line from 1 to lines().
  const LineLinks& links(std::size_t number) const;
  // Returns the nodes as they are after so many lines. REQUIRES: lines < this->lines().
  TraceNodes nodes_after(std::size_t lines) const;

  std::size_t lines() const override;
  std::size_t position() const override;
  void seek(std::size_t lines) override;
  void run_until(sim::Instant at) override;
  Status go_to(const session::Target& target) override;
  sim::Instant now() const override;
  sim::Instant end() const override;
  const std::deque<sim::Fact>& facts() const override;
  const sim::Fact* fact(std::uint64_t id) const override;
  FactReader fact_reader(std::size_t most_entries) const override;
  const MessageKnowledge* knowledge(std::uint64_t message) const override;
  const check::TraceRecord& line(std::size_t number) const override;
  std::optional<std::uint64_t> first_server() const override;
  const std::vector<session::Milestone>& milestones() const override;
  decisions::Reader decisions() const override;
  const sim::ClusterView& view() const override;
  const Forecast& forecast(const sim::MessageView& message) const override;
  const check::TraceReport& report() const override;
  const std::vector<check::Difference>& differences() const override;
  words::Narration words(const sim::Fact& fact) const override;
  const std::string& name() const override;
  Result<step::Account> latest_account() override;
  Result<step::TickAccount> latest_tick(const step::TickOptions& options) override;
  step::OwnLines latest_source(const std::string& folder, std::size_t rows) const override;
  step::TraceHits hits() const override;
  script::Outcome as_script() const override;
  Result<why::Answer> answer(const why::Question& question) const override;

 private:
  struct State;
  explicit TraceRun(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace explain
