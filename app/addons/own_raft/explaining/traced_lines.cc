#include "app/addons/own_raft/explaining/traced_lines.h"

#include <string>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/checking/readers/json_lines.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/server_names.h"

namespace script {
namespace {

// Quotes a request, its answer or a command.
std::string quoted_from_trace(const check::TraceRecord& record) {
  const auto object = check::parse_json_object(record.json);
  if (!object) return record.kind;
  const std::string client = (*object)["client"].text, text = (*object)["text"].text;
  std::string who = client.empty() || client.starts_with('c') ? client : "c" + client;
  if (who.empty() && record.node != raft::kNoNode) who = words::phrase("{1}", record.node).text();
  const std::string what = text.empty() ? record.reason : text;
  return (who.empty() ? "" : who + ": ") + (what.empty() ? record.kind : what);
}

// Returns an empty string unless the record is a fault or a request.
std::string listed_from_trace(const check::TraceRecord& record) {
  using enum sim::FactKind;
  if (record.of_tester) return record.reason;
  for (const sim::FactKind kind : {kCrash, kRestart, kPause, kResume}) {
    if (record.known == kind)
      return std::string(sim::fact_kind_name(kind)) + " " +
             words::phrase("{1}", record.node).text();
  }
  for (const sim::FactKind kind : {kRequest, kCommand}) {
    if (record.kind == sim::fact_kind_name(kind)) return quoted_from_trace(record);
  }
  return "";
}

}  // namespace

Outcome lines_of_trace(const explain::TraceRun& trace) {
  constexpr std::size_t kLongestLine = 300;
  const words::ServerNumbers numbers(trace.first_server());
  Outcome listed;
  for (std::size_t number = 1; number <= trace.lines(); ++number) {
    const check::TraceRecord& record = trace.line(number);
    const std::string line = listed_from_trace(record);
    if (line.empty()) continue;
    listed.text += scenario::printable(characters::shortened(line, kLongestLine)) + "\n";
    listed.run.lines.push_back(
        {LineState::kDone, sim::Position{record.at, number - 1}, sim::Position{record.at, number}});
  }
  return listed;
}

}  // namespace script
