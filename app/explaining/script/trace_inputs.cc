#include "app/explaining/script/trace_inputs.h"

#include <algorithm>
#include <array>

#include "app/checking/readers/json_lines.h"
#include "app/explaining/explain/trace_words.h"

namespace script {
namespace {

// `run --trace` writes these kinds with a `text`, which no check reads.
bool is_request_or_command(const check::TraceRecord& record) {
  return record.kind == sim::fact_kind_name(sim::FactKind::kRequest) ||
         record.kind == sim::fact_kind_name(sim::FactKind::kCommand);
}

words::Phrase quoted_input(const check::TraceRecord& record) {
  const Result<check::JsonValue> fields = check::parse_json_object(record.json);
  if (!fields) return words::Phrase::as_is(record.kind);
  const std::string client = (*fields)["client"].text, text = (*fields)["text"].text;
  return words::Phrase::as_is((client.empty() ? "" : "c" + client + ": ") +
                              (text.empty() ? record.kind : text));
}

}  // namespace

std::vector<std::size_t> inputs_of(const explain::TraceRun& trace) {
  using sim::FactKind;
  constexpr std::array kKinds = {FactKind::kCrash, FactKind::kRestart, FactKind::kPause,
                                 FactKind::kResume, FactKind::kHalt};
  std::vector<std::size_t> lines;
  for (std::size_t line = 1; line <= trace.lines(); ++line) {
    const check::TraceRecord& record = trace.line(line);
    if (record.of_tester || is_request_or_command(record) ||
        std::find(kKinds.begin(), kKinds.end(), record.known) != kKinds.end())
      lines.push_back(line);
  }
  return lines;
}

words::Phrase input_words(const check::TraceRecord& record) {
  if (is_request_or_command(record)) return quoted_input(record);
  sim::Fact fact;
  fact.node = record.node;
  fact.kind = record.known.value_or(sim::FactKind::kNote);
  return explain::trace_words(record, fact).what;
}

}  // namespace script
