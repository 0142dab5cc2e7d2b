// What one tick of a trace has changed.
#include <utility>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/explaining/step/tick_builder.h"

namespace step {
namespace {

// The trace has just played the line.
void add_traced_line(TickBuilder& builder, const explain::TraceRun& trace) {
  const check::TraceRecord& line = trace.line(trace.position());
  const sim::Fact& fact = trace.facts().back();
  TickEvent event{.at = {line.at, trace.position()}, .text = trace.words(fact).what};
  if (fact.kind == sim::FactKind::kDurable) event.kind = TickEvent::Kind::kSync;
  if (fact.kind == sim::FactKind::kCommand || line.of_tester)
    event.kind = TickEvent::Kind::kCommand;
  if (fact.kind == sim::FactKind::kReceive || fact.kind == sim::FactKind::kDrop)
    event.kind = kind_of_message(line.type);
  if (const sim::NodeView* const node = trace.view().node(line.node)) builder.compare(*node);
  if (fact.kind == sim::FactKind::kSend) {
    const bool has_entries = line.type == "append" && !line.entries.empty();
    event.kind = TickEvent::Kind::kSend;
    if (auto deed = deed_beside_aspects(fact)) builder.add(*std::move(deed));
    event.matters = has_entries || fact.to.client != 0;
    if (has_entries && fact.to.node != raft::kNoNode)
      builder.sends(fact.from.node, fact.to.node, line.entries.front().index,
                    line.entries.back().index);
  }
  builder.end_event(std::move(event));
}

}  // namespace

Result<TickAccount> latest_tick(explain::TraceRun& trace, const TickOptions& options) {
  const std::size_t last = trace.position();
  const sim::Position to{trace.now(), last};
  std::size_t before = last;
  while (before > 0 && trace.line(before).at >= start_of_tick(to.at)) --before;
  if (begins_with_step(to, options)) before = static_cast<std::size_t>(options.stepped_from.events);
  const sim::Position from{start_of_tick(to.at), before};
  RAFT_TRY(check_tick_size(from, to, options));
  trace.seek(before);
  TickBuilder builder(trace.view(), from, to, false);
  while (trace.position() < last) {
    trace.seek(trace.position() + 1);
    add_traced_line(builder, trace);
  }
  RAFT_TRY(trace.go_to(session::AtPosition{to}));
  return builder.finish(trace.view());
}

}  // namespace step
