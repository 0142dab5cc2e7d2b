#include "app/checking/explore/interaction.h"

#include "app/checking/interact/commands.h"
#include "app/checking/interact/run.h"
#include "raft/assert.h"
#include "raft/quorum.h"

namespace explore {
namespace {

std::string number(std::uint64_t value) { return std::to_string(value); }
std::string number(raft::NodeId node) { return number(node.value); }

std::string nodes_line(const Bounds& bounds) {
  std::string voters;
  for (std::uint64_t i = 1; i <= bounds.nodes; ++i) voters += (i > 1 ? "," : "") + number(i);
  std::string out = "add-nodes " + number(bounds.nodes) + " as-server=true voters=(" + voters + ")";
  if (bounds.rules != sim::kModelVersion) out += " rules=" + number(bounds.rules);
  if (bounds.pre_vote) out += " prevote=true";
  if (bounds.single_entries) out += " max-size-per-msg=0";
  if (bounds.mistakes.has(raft::Mistake::kPageLimitSkips)) out += " max-committed-size-per-ready=1";
  std::string mistakes;
  for (const raft::Mistake mistake : bounds.mistakes.list()) {
    mistakes += (mistakes.empty() ? "" : ",") + std::string(raft::mistake_name(mistake));
  }
  return mistakes.empty() ? out : out + " mistakes=(" + mistakes + ")";
}

// Writes the commands for a schedule. It also runs them, to know which messages are in flight.
class Writer {
 public:
  explicit Writer(const Bounds& bounds) : bounds_(bounds) { say(nodes_line(bounds)); }

  // Returns false if the step cannot be written as commands; problem() says why.
  bool make(const Step& step) {
    if (!act(step)) return false;
    settle(step.node);
    // After the last crash or read, the writes of other nodes may finish, too.
    for (std::uint64_t other = 1; other <= bounds_.nodes; ++other) settle({other});
    return true;
  }
  const std::string& text() const { return text_; }
  const std::string& problem() const { return problem_; }

 private:
  bool act(const Step& step) {
    const std::string node = number(step.node);
    switch (step.kind) {
      case MoveKind::kCampaign:
        return say("campaign " + node);
      case MoveKind::kPropose:
        return say("propose " + node + " x");
      case MoveKind::kSync:
        return say("process-append-thread " + node);
      case MoveKind::kRead:
        ++reads_;
        return say("read-index " + node + " " + read_name(step.other.value));
      case MoveKind::kTransfer:
        return say("transfer-leadership from=" + node + " to=" + number(step.other));
      case MoveKind::kChange:
        return change(step);
      case MoveKind::kCrash:
        return crash(step.node);
      case MoveKind::kDuplicate:
        return say("dup-msgs " + node) && deliver(step.message);
      case MoveKind::kDeliver:
        return deliver(step.message);
      case MoveKind::kCompact:
        problem_ = "interaction files have no compaction by a leader's word";
        return false;
    }
    return false;
  }

  bool change(const Step& step) {
    const raft::ConfState members = environment_.core(step.node).status().config;
    const bool votes = raft::is_voter(members, step.other);
    return say("propose-conf-change " + number(step.node) + "\n" + (votes ? "r" : "v") +
               number(step.other));
  }

  bool crash(raft::NodeId node) {
    ++crashes_;
    return say("crash " + number(node)) && say("restart " + number(node));
  }

  bool deliver(const raft::Message& message) {
    const std::string wanted = interact::message_text({message});
    std::uint64_t nth = 0;
    for (const interact::Envelope* envelope : environment_.in_flight().to(message.to)) {
      ++nth;
      if (envelope->message.context != message.context) continue;
      if (interact::message_text(*envelope) != wanted) continue;
      return say("deliver-msgs " + number(message.to) + " nth=" + number(nth));
    }
    problem_ = "the cores of interaction files did not send " + wanted;
    return false;
  }

  // Handles all Readies of the node. Finishes its writes, too, if they are durable at once.
  void settle(raft::NodeId node) {
    while (environment_.core(node).has_ready()) say("process-ready " + number(node));
    const bool leads = environment_.core(node).role() == raft::Role::kLeader;
    if (!bounds_.durable_at_once(bounds_.ahead(crashes_, reads_), leads)) return;
    if (!environment_.has_append_work(node)) return;
    say("process-append-thread " + number(node));
    settle(node);
  }

  bool say(const std::string& command) {
    const std::string part = command + "\n----\n\n";
    const auto file = interact::parse_file(part);
    RAFT_ASSERT(file.has_value());
    text_ += part;
    // Ignore errors: they become the command's output when the file is played.
    (void)interact::execute(environment_, file->directives.front());
    return true;
  }

  const Bounds& bounds_;
  interact::Environment environment_;
  std::uint64_t crashes_ = 0;
  std::uint64_t reads_ = 0;
  std::string text_;
  std::string problem_;
};

}  // namespace

Interaction interaction_of(const Question& question, const Outcome& outcome) {
  Interaction out;
  if (question.from != nullptr) {
    out.problem = "interaction files begin with new nodes, not with a run";
    return out;
  }
  Writer writer(question.bounds);
  for (const Step& step : outcome.schedule) {
    if (!writer.make(step)) break;
  }
  out.problem = writer.problem();
  const Status played = interact::run(writer.text() + "check-safety\n----\n",
                                      [&out](std::string_view part) { out.text += part; });
  RAFT_ASSERT(played.has_value());
  const std::string property(check::property_name(*outcome.broken));
  if (out.problem.empty() && out.text.find("violated: " + property + ": ") == std::string::npos) {
    out.problem = "check-safety does not look at " + property;
  }
  return out;
}

}  // namespace explore
