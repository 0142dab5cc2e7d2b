#include "app/export/run_json.h"

#include <utility>

#include "app/checking/readers/trace_write.h"
#include "app/export/vector_clocks.h"
#include "app/export/walk.h"
#include "app/simulation/checks/trace.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/state_json.h"
#include "app/simulation/session/world.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/characters/json_writer.h"

namespace exporter {
namespace {

json::Object position_json(const sim::Position& at) {
  return {{"tick", json::thousandths(at.at.millis)}, {"event", at.events}};
}

// Completes a line of a trace with a field "text" that describes the fact in English.
json::Object described(json::Object line, const sim::Fact& fact) {
  line.add("text", words::sentence_of(fact).english());
  return line;
}

std::string_view mark_word(session::MarkKind kind) {
  switch (kind) {
    case session::MarkKind::kBookmark:
      return "bookmark";
    case session::MarkKind::kNote:
      return "note";
    case session::MarkKind::kExpectation:
      return "expectation";
  }
  return "";
}

std::string_view milestone_word(session::MilestoneKind kind) {
  using session::MilestoneKind;
  switch (kind) {
    case MilestoneKind::kTerm:
      return "term";
    case MilestoneKind::kElection:
      return "election";
    case MilestoneKind::kLeader:
      return "leader";
    case MilestoneKind::kStepDown:
      return "step-down";
    case MilestoneKind::kCrash:
      return "crash";
    case MilestoneKind::kRestart:
      return "restart";
    case MilestoneKind::kPause:
      return "pause";
    case MilestoneKind::kResume:
      return "resume";
    case MilestoneKind::kHalt:
      return "halt";
    case MilestoneKind::kCut:
      return "cut";
    case MilestoneKind::kHeal:
      return "heal";
    case MilestoneKind::kWrite:
      return "write";
    case MilestoneKind::kBookmark:
      return "bookmark";
    case MilestoneKind::kViolation:
      return "violation";
    case MilestoneKind::kOverwrite:
    case MilestoneKind::kFirstCommit:
    case MilestoneKind::kDifference:
    case MilestoneKind::kCompaction:
    case MilestoneKind::kSnapshotSent:
    case MilestoneKind::kSnapshotInstalled:
    case MilestoneKind::kRetry:
    case MilestoneKind::kMembers:
    case MilestoneKind::kRefusal:
      break;  // these kinds are not exported
  }
  return "";
}

}  // namespace

Result<std::string> run_json(session::Session& session, const Range& range,
                             const session::Progress& progress, std::size_t most_facts) {
  const session::Recording recording = session.recording();
  const session::Line line(recording, recording.active);
  json::List commands, marks, milestones, facts;
  for (std::size_t i = 0; i < line.commands(); ++i) {
    const session::RecordedCommand& command = line.command(i);
    if (!range.contains(command.at)) continue;
    commands.add_line(position_json(command.at).add("command", command.line));
  }
  for (const session::Mark& mark : line.marks()) {
    if (!range.contains(mark.at)) continue;
    marks.add_line(position_json(mark.at).add("kind", mark_word(mark.kind)).add("text", mark.text));
  }
  RAFT_TRY(walk(session, range, progress, [&](const std::deque<sim::Fact>& fresh) {
    for (const sim::Fact& fact : fresh) {
      if (most_facts == 0) return;
      --most_facts;
      facts.add_line(described(check::trace_line(fact), fact));
    }
  }));
  for (const session::Milestone& milestone : session.milestones()) {
    if (!range.contains(milestone.at) || milestone_word(milestone.kind).empty()) continue;
    milestones.add_line(position_json(milestone.at)
                            .add("kind", milestone_word(milestone.kind))
                            .add("node", milestone.node.value)
                            .add("term", milestone.term.value)
                            .add("text", milestone.text));
  }
  json::Object out{{"raftarium", "run"}, {"version", 1}, {"model", recording.config.rules}};
  if (recording.config.is_figure_2())
    out.add("dialect", sim::dialect_name(recording.config.dialect()));
  out.add_with_text("seed", recording.config.seed);
  out.add("nodes", recording.config.nodes);
  out.add("title", recording.title);
  out.add("author", recording.author);
  out.add("branch", recording.branch(recording.active).name);
  out.add_line("from", position_json(range.from)).add("to", position_json(range.to));
  out.add_line("commands", commands);
  out.add_line("marks", marks);
  out.add_line("milestones", milestones);
  out.add_line("facts", facts);
  out.add_line("state", json::raw(session::state_json(session, {})));
  return out.text() + '\n';
}

Result<std::string> run_trace(session::Session& session, const Range& range,
                              const session::Progress& progress, std::size_t most_facts) {
  std::string out;
  VectorClocks clocks;
  const auto write = [&](const sim::Fact& fact) {
    if (most_facts == 0) return;
    --most_facts;
    const std::string clock = clocks.count(fact);
    json::Object line = check::trace_line(fact);
    // The regular expression for ShiViz relies on this order (docs/formats.md).
    if (!clock.empty()) line.add("host", VectorClocks::host(fact)).add("clock", json::raw(clock));
    out += described(std::move(line), fact).text() + '\n';
  };
  bool boots = range.from.events == 0;
  RAFT_TRY(walk(session, range, progress, [&](const std::deque<sim::Fact>& fresh) {
    if (std::exchange(boots, false)) {
      for (const sim::Fact& fact : session::start_facts(session.cluster())) write(fact);
    }
    for (const sim::Fact& fact : fresh) write(fact);
  }));
  return out;
}

}  // namespace exporter
