#include "app/addons/own_raft/core_check/case_run.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "app/addons/own_raft/process/line_report.h"
#include "app/addons/own_raft/small_cases/cluster.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/own_program.h"
#include "kv/command.h"
#include "raft/node_name.h"

namespace core_check {
namespace {

using raft::node_name;
using small_cases::Call;
using small_cases::Case;
using small_cases::Sent;

// The time that passes after a call, so that the disk stores what the call has written.
constexpr sim::Duration kTimeToStore{100};

bool is_snapshot(const Sent& sent) { return sent.message.type == raft::MessageType::kSnapshot; }

// The data of entries is not compared, because the commands of a run also name their clients.
bool carries(const sim::MessageView& flying, const Sent& sent) {
  const raft::Message& wanted = sent.message;
  if (flying.from.node != wanted.from || flying.to.node != wanted.to) return false;
  if (is_snapshot(sent)) {
    const raft::Index index = wanted.snapshot ? wanted.snapshot->index : sent.sender.snapshot;
    return flying.chunks > 0 && flying.term == wanted.term && flying.snapshot->index == index;
  }
  const raft::Message* const held = flying.message;
  if (held == nullptr || held->type != wanted.type || held->term != wanted.term ||
      held->reject != wanted.reject)
    return false;
  // The view of a refusal describes the refused append, whatever the core has written into it.
  return held->reject ||
         (held->index == wanted.index && held->log_term == wanted.log_term &&
          held->commit == wanted.commit && held->entries.size() == wanted.entries.size());
}

bool is_in_state(const sim::NodeView& node, const small_cases::NodeState& state) {
  if (node.term != state.term || node.vote != state.vote || node.commit != state.commit ||
      node.last != state.last())
    return false;
  for (raft::Index index = node.first; index <= node.last; index = raft::next_index(index)) {
    if (node.log->entry(index)->term != state.term_at(index)) return false;
  }
  return true;
}

// Writes the lines of a scenario, and plays each at once.
class PlayedText {
 public:
  PlayedText(std::string header, session::Session session)
      : text_(std::move(header)), session_(std::move(session)) {}

  session::Session& session() { return session_; }
  const sim::NodeView& node(raft::NodeId id) { return *session_.view().node(id); }
  const std::vector<sim::MessageView>& messages() { return session_.view().messages; }
  bool has_failed() const { return failed_; }

  const std::string& text() {
    if (unwritten_.millis > 0)
      text_ += "tick " + sim::short_text(std::exchange(unwritten_, {})) + "\n";
    return text_;
  }
  void comment(const std::string& words) { text_ = text() + "\n# " + words + "\n"; }

  void act(const std::string& line) {
    const Result<sim::Command> command = scenario::parse_command(line);
    failed_ = failed_ || !command || !session_.act(*command);
    if (failed_) return;
    text_ = text() + line + "\n";
    note_calls();
  }

  // Names the message by its type and link, since its number would change with each edit.
  void act_on(const std::string& verb, std::uint64_t id) {
    std::map<std::string, std::size_t> seen;
    for (const sim::MessageView& one : messages()) {
      std::string name =
          std::string(one.type) + " " + node_name(one.from.node) + "->" + node_name(one.to.node);
      const std::size_t nth = ++seen[name];
      if (one.id != id) continue;
      if (nth > 1) name += " nth=" + std::to_string(nth);
      return act(verb + " " + name);
    }
    failed_ = true;
  }

  void pass(sim::Duration time) {
    const sim::Instant end = session_.position().at + time;
    while (session_.next_instant().value_or(end) < end && session_.step_event()) note_calls();
    session_.run_until(end);
    unwritten_.millis += time.millis;
  }
  void finish_writes() {
    if (session_.next_instant() == session_.position().at) pass(kTimeToStore);
  }

  // Returns the event of the node's latest call of the same kind as this line of JSON.
  std::uint64_t latest_event(raft::NodeId id, const std::string& call) {
    own::Step step;
    step.call = call;
    return events_[{id, std::string(own::kind_of_call(step))}];
  }

  void note_calls() {
    const auto& steps = session::program_of(session_)->steps();
    for (; noted_ < steps.size(); ++noted_) {
      events_[{steps[noted_].node, std::string(own::kind_of_call(steps[noted_]))}] =
          session_.position().events;
    }
  }

 private:
  std::string text_;
  session::Session session_;
  sim::Duration unwritten_;  // the time that has passed since the last line
  bool failed_ = false;
  std::size_t noted_ = 0;
  std::map<std::pair<raft::NodeId, std::string>, std::uint64_t> events_;
};

// Makes a run repeat the calls of a failure.
class CaseRepeater {
 public:
  CaseRepeater(const small_cases::Failure& failure, PlayedText& played)
      : failure_(failure), played_(played) {}

  // Returns the deciding event, or nullopt if the run has gone another way.
  std::optional<std::uint64_t> repeat(const own::Patience& patience) {
    played_.note_calls();
    played_.act("hold *->*");
    for (std::uint64_t id = 1; id <= failure_.nodes; ++id) stop_clock({id});
    played_.finish_writes();
    played_.comment("These lines lead to the case.");
    std::optional<std::uint64_t> event;
    // Later calls belong to the case, too. They show that something does not happen.
    for (; at_ < failure_.run.size(); ++at_) {
      const Case& one = failure_.run[at_];
      if (patience && !patience()) return std::nullopt;
      if (one.call != Call::kTick || one.node() != ticking_) tidy_up();
      if (at_ == failure_.deciding) {
        event = decide(one);
        if (!event) return std::nullopt;
      } else if (!call(one)) {
        return std::nullopt;
      }
    }
    stop_ticking();
    return event;
  }

 private:
  std::optional<std::uint64_t> decide(const Case& one) {
    // The server has made these calls by itself.
    const bool made =
        one.call == Call::kCompact || (one.call == Call::kStart && !started_.contains(one.node()));
    const sim::NodeView& before = played_.node(one.node());
    if (!made && !(is_in_state(before, one.before) && before.snapshot_index == one.before.snapshot))
      return std::nullopt;
    const std::uint64_t earlier = played_.session().position().events;
    if (!made) played_.comment("This is the case.");
    if (!call(one) || one.calls.empty()) return std::nullopt;
    const std::uint64_t event = played_.latest_event(one.node(), one.calls.front());
    if (!made && event <= earlier) return std::nullopt;
    // A run also halts a node whose answer cannot be carried out.
    if (played_.node(one.node()).state == sim::NodeState::kHalted) return event;
    const bool sends_all = std::all_of(one.sent.begin(), one.sent.end(), [this](const auto& sent) {
      return is_snapshot(*sent) || ids_.contains(sent.get());
    });
    const bool same = sends_all && one.answers.size() == one.calls.size() &&
                      is_in_state(played_.node(one.node()), one.after);
    return same ? std::optional(event) : std::nullopt;
  }

  bool call(const Case& one) {
    const std::string node = node_name(one.node());
    switch (one.call) {
      case Call::kStart:
        if (started_.insert(one.node()).second) break;
        played_.act("crash " + node);
        played_.act("restart " + node);
        stop_clock(one.node());
        break;
      case Call::kStep:
        if (!deliver(*one.received)) return false;
        break;
      case Call::kTick:
        if (ticks_ahead_[one.node()] > 0 && at_ != failure_.deciding) {
          --ticks_ahead_[one.node()];
        } else {
          tick(one.node());
        }
        break;
      case Call::kCampaign:
        played_.act("campaign " + node);
        break;
      case Call::kPropose:
        propose(one);
        break;
      case Call::kCompact:  // the node has done so when it applied the entry that asks for it
        break;
    }
    played_.finish_writes();
    for (const auto& sent : one.sent) {
      if (!is_snapshot(*sent)) (void)find(*sent);
    }
    // The server needs a tick to make a snapshot, and its node may not lead later.
    for (const auto& sent : one.sent) {
      if (is_snapshot(*sent) && arrives_later(*sent)) (void)wait_for(*sent);
    }
    return !played_.has_failed();
  }

  void propose(const Case& one) {
    const std::string node = node_name(one.node());
    const Result<kv::Command> command = kv::decode(one.proposed);
    if (command && command->op == kv::Op::kCompact)
      return played_.act("compact " + node + " to " + std::to_string(command->compact_index.value));
    const sim::DrawnPut put = sim::drawn_put(raft::next_index(one.before.last()), one.before.term);
    played_.act("put " + put.key + " " + put.value + " via " + node);
    played_.act("deliver request *->" + node);
  }

  bool deliver(const Sent& sent) {
    const std::optional<std::uint64_t> id = wait_for(sent);
    if (!id) return false;
    stop_ticking();
    ids_.erase(&sent);
    // The server does not repeat a snapshot that is on its way, so one transfer serves for all.
    const auto& flying = played_.messages();
    const bool again =
        arrives_later(sent) ||
        (is_snapshot(sent) && std::any_of(flying.begin(), flying.end(), [&](const auto& one) {
           return one.id == *id && is_needed(one, at_ + 1);
         }));
    if (again) {
      played_.act_on("dup", *id);
      if (!is_snapshot(sent) && !played_.has_failed()) ids_[&sent] = played_.messages().back().id;
    }
    played_.act_on("deliver", *id);
    return true;
  }

  // Returns the message in flight that stands for this one.
  std::optional<std::uint64_t> find(const Sent& sent) {
    if (const auto known = ids_.find(&sent); known != ids_.end()) return known->second;
    for (const sim::MessageView& one : played_.messages()) {
      if (!carries(one, sent) || stands_for(one.id) != nullptr) continue;
      if (!is_snapshot(sent)) ids_[&sent] = one.id;
      return one.id;
    }
    return std::nullopt;
  }

  std::optional<std::uint64_t> wait_for(const Sent& sent) {
    for (std::uint64_t ticks = 0; ticks < small_cases::kElectionTick && !find(sent); ++ticks) {
      tick(sent.message.from);
      ++ticks_ahead_[sent.message.from];
    }
    return find(sent);
  }

  const Sent* stands_for(std::uint64_t id) const {
    const auto found =
        std::find_if(ids_.begin(), ids_.end(), [id](const auto& one) { return one.second == id; });
    return found == ids_.end() ? nullptr : found->first;
  }

  template <class Test>
  bool any_arrival(std::size_t from, const Test& test) const {
    return std::any_of(failure_.run.begin() + static_cast<std::ptrdiff_t>(from), failure_.run.end(),
                       [&test](const Case& one) { return one.received && test(*one.received); });
  }
  bool arrives_later(const Sent& sent) const {
    return any_arrival(at_ + 1, [&sent](const Sent& other) { return &other == &sent; });
  }
  bool is_needed(const sim::MessageView& flying, std::size_t from) const {
    const Sent* const known = stands_for(flying.id);
    return any_arrival(from, [&](const Sent& sent) {
      return known != nullptr ? &sent == known : !ids_.contains(&sent) && carries(flying, sent);
    });
  }

  // Drops the messages that never arrive, so that the picture shows only those that matter.
  void tidy_up() {
    stop_ticking();
    std::vector<std::pair<const char*, std::uint64_t>> lines;
    for (const sim::MessageView& one : played_.messages()) {
      if (one.from.client != 0 || one.to.client != 0 || is_needed(one, at_)) continue;
      // The reply to a chunk ends a transfer. It goes to the server, and not to the core.
      lines.emplace_back(one.message == nullptr && one.chunks == 0 ? "deliver" : "drop", one.id);
    }
    for (const auto& [verb, id] : lines) {
      played_.act_on(verb, id);
      ids_.erase(stands_for(id));
    }
  }

  void tick(raft::NodeId node) {
    if (ticking_ != node) {
      stop_ticking();
      ticking_ = node;
      played_.act("clock " + node_name(node) + " 1/1");
      played_.pass(kTimeToStore);
    }
    played_.pass(sim::ticks(1));
  }
  void stop_ticking() {
    if (ticking_ != raft::kNoNode) stop_clock(std::exchange(ticking_, raft::kNoNode));
  }
  // A clock cannot stand still, but its next tick can lie after the end of the run.
  void stop_clock(raft::NodeId node) {
    const std::size_t slower = 1000 * (1 + failure_.run.size() / 500);
    played_.act("clock " + node_name(node) + " 1/" + std::to_string(slower));
  }

  const small_cases::Failure& failure_;
  PlayedText& played_;
  std::size_t at_ = 0;  // the position in the failure's run
  raft::NodeId ticking_;
  std::map<raft::NodeId, std::uint64_t> ticks_ahead_;  // ticks that the failure's run did not need
  std::set<raft::NodeId> started_;
  std::map<const Sent*, std::uint64_t> ids_;  // of the messages in flight, except for snapshots
};

std::string header_of_case(const small_cases::Failure& failure, const std::string& title) {
  return "# A small case: " + title + "\nnodes " + std::to_string(failure.nodes) +
         "\nset election-tick " + std::to_string(small_cases::kElectionTick) +
         "\nset sync-latency 0\nset client-timeout 100000\n\n"
         "# No message arrives, and no node ticks, unless a line says so.\n";
}

}  // namespace

std::optional<CaseRun> run_of_case(const small_cases::Failure& failure, const std::string& title,
                                   const std::string& command, const own::Patience& patience) {
  const std::string header = header_of_case(failure, title);
  Result<scenario::Script> script = scenario::parse_script(header, title);
  const auto program = own::Program::of_command(command);
  if (!script || !program) return std::nullopt;
  (*program)->set_patience(patience);
  script->config.program = *program;
  Result<session::Session> started = session::Session::start(script->config);
  if (!started) return std::nullopt;
  PlayedText played(header, *std::move(started));
  const std::optional<std::uint64_t> event = CaseRepeater(failure, played).repeat(patience);
  session::Session& session = played.session();
  if (!event || !session.seek(session::AtEvent{*event})) return std::nullopt;
  // The caption must stay true when the run is played again with a mended core.
  session.note("core check found: " + small_cases::why(failure).english());
  session.set_about(title, "");
  if (!session.seek(session::AtEnd{})) return std::nullopt;
  return CaseRun{played.text(), std::move(session), *event};
}

std::string calls_of_case(const small_cases::Failure& failure) {
  const Case& deciding = failure.run[failure.deciding];
  std::string text;
  for (const Case& one : failure.run) {
    if (one.node() != deciding.node()) continue;
    if (one.call == Call::kStart) text.clear();
    if (&one == &deciding) break;
    for (const std::string& call : one.calls) text += call + "\n";
  }
  return deciding.calls.empty() ? text
                                : text + own::call_with(deciding.calls.front(), "stop") + "\n";
}

}  // namespace core_check
