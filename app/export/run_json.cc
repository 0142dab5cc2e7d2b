#include "app/export/run_json.h"

#include <utility>

#include "app/checking/readers/trace_file.h"
#include "app/export/vector_clocks.h"
#include "app/export/walk.h"
#include "app/simulation/checks/trace.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/state_json.h"
#include "app/simulation/session/world.h"
#include "app/support/words/narrate.h"

namespace exporter {
namespace {

using session::json_string;

std::string position_json(const sim::Position& at) {
  return "\"tick\":" + sim::short_text({at.at.millis}) + ",\"event\":" + std::to_string(at.events);
}

// Returns the fact as a line of a trace. It adds the fields in `more`, and a field "text" that
// describes the fact in English.
std::string fact_json(const sim::Fact& fact, const std::string& more) {
  std::string line = check::write_trace(fact);
  line.pop_back();
  return session::without_unseen(line) + more +
         ",\"text\":" + json_string(words::english_sentence(fact)) + "}";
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
      break;  // these kinds are not exported
  }
  return "";
}

class List {
 public:
  void add(std::string_view item) {
    out_ += out_.empty() ? "" : ",\n";
    out_ += item;
  }
  std::string text() const { return "[\n" + out_ + "]"; }

 private:
  std::string out_;
};

}  // namespace

Result<std::string> run_json(session::Session& session, const Range& range,
                             const session::Progress& progress) {
  const session::Recording recording = session.recording();
  const session::Line line(recording, recording.active);
  std::string out =
      "{\"raftarium\":\"run\",\"version\":1,\"model\":" + std::to_string(recording.config.rules) +
      "," + session::json_seed(recording.config.seed) +
      ",\"nodes\":" + std::to_string(recording.config.nodes) +
      ",\"title\":" + json_string(recording.title) +
      ",\"author\":" + json_string(recording.author) +
      ",\"branch\":" + json_string(recording.branch(recording.active).name) + ",\n\"from\":{" +
      position_json(range.from) + "},\"to\":{" + position_json(range.to) + "}";
  List commands, marks, milestones, facts;
  for (std::size_t i = 0; i < line.commands(); ++i) {
    const session::RecordedCommand& command = line.command(i);
    if (!range.contains(command.at)) continue;
    commands.add("{" + position_json(command.at) + ",\"command\":" + json_string(command.line) +
                 "}");
  }
  for (const session::Mark& mark : line.marks()) {
    if (!range.contains(mark.at)) continue;
    marks.add("{" + position_json(mark.at) + ",\"kind\":\"" + std::string(mark_word(mark.kind)) +
              "\",\"text\":" + json_string(mark.text) + "}");
  }
  RAFT_TRY(walk(session, range, progress, [&](const std::deque<sim::Fact>& fresh) {
    for (const sim::Fact& fact : fresh) facts.add(fact_json(fact, ""));
  }));
  for (const session::Milestone& milestone : session.milestones()) {
    if (!range.contains(milestone.at) || milestone_word(milestone.kind).empty()) continue;
    milestones.add("{" + position_json(milestone.at) + ",\"kind\":\"" +
                   std::string(milestone_word(milestone.kind)) +
                   "\",\"node\":" + std::to_string(milestone.node.value) + "," +
                   session::json_number("term", milestone.term.value) +
                   ",\"text\":" + json_string(milestone.text) + "}");
  }
  out += ",\n\"commands\":" + commands.text() + ",\n\"marks\":" + marks.text() +
         ",\n\"milestones\":" + milestones.text() + ",\n\"facts\":" + facts.text() +
         ",\n\"state\":" + session::state_json(session, {}) + "}\n";
  return out;
}

Result<std::string> run_trace(session::Session& session, const Range& range,
                              const session::Progress& progress) {
  std::string out;
  VectorClocks clocks;
  const auto write = [&](const sim::Fact& fact) {
    const std::string clock = clocks.count(fact);
    std::string more;
    // The regular expression for ShiViz relies on this order (docs/formats.md).
    if (!clock.empty()) more = ",\"host\":\"" + VectorClocks::host(fact) + "\",\"clock\":" + clock;
    out += fact_json(fact, more) + "\n";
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
