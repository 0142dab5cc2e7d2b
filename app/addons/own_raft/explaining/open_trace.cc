// Hands a trace to the program.
#include "app/explaining/step/open_trace.h"

#include <utility>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/explaining/traced_lines.h"
#include "app/addons/own_raft/trace_run/trace_facts.h"

namespace explain {
namespace {

Result<std::unique_ptr<Trace>> as_trace(Result<TraceRun> read) {
  if (!read) return read.error();
  return std::unique_ptr<Trace>(std::make_unique<TraceRun>(*std::move(read)));
}

}  // namespace

Result<std::unique_ptr<Trace>> open_trace(const std::string& path) {
  return as_trace(TraceRun::open(path));
}

Result<std::unique_ptr<Trace>> trace_of_text(std::string_view text, const std::string& name) {
  return as_trace(TraceRun::read(text, name));
}

Trace::FactReader TraceRun::fact_reader(std::size_t most_entries) const {
  return [read = TraceFacts(most_entries)](const Trace& trace) mutable -> const auto& {
    read.update(static_cast<const TraceRun&>(trace));
    return read.facts();
  };
}

Result<step::Account> TraceRun::latest_account() { return step::latest_line(*this); }

Result<step::TickAccount> TraceRun::latest_tick(const step::TickOptions& options) {
  return step::latest_tick(*this, options);
}

step::OwnLines TraceRun::latest_source(const std::string& folder, std::size_t rows) const {
  return step::latest_source(*this, folder, rows);
}

step::TraceHits TraceRun::hits() const { return step::hits_in(*this); }
script::Outcome TraceRun::as_script() const { return script::lines_of_trace(*this); }

Result<why::Answer> TraceRun::answer(const why::Question& question) const {
  return why::answer(*this, question);
}

}  // namespace explain
