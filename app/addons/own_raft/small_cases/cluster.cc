#include "app/addons/own_raft/small_cases/cluster.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "app/addons/own_raft/small_cases/judge.h"
#include "app/addons/own_raft/small_cases/leader_judge.h"
#include "app/simulation/cluster/boot.h"
#include "app/simulation/own_core/output_summary.h"
#include "kv/command.h"
#include "raft/rng.h"

namespace small_cases {

using words::phrase;

Cluster::Cluster(std::vector<std::string> command, std::size_t nodes, Judge rules,
                 own::Patience patience)
    : command_(std::move(command)), judge_(rules), patience_(std::move(patience)), nodes_(nodes) {
  for (std::size_t i = 0; i < nodes; ++i) nodes_[i].mirror.state.id = {i + 1};
}

std::vector<raft::NodeId> Cluster::members() const {
  std::vector<raft::NodeId> out;
  for (const Node& node : nodes_) out.push_back(node.mirror.state.id);
  return out;
}

bool Cluster::majority_has(const NodeState& state, raft::Index index) const {
  std::size_t holders = 0;
  for (const Node& node : nodes_) {
    if (common_end(node.mirror.state, state) >= index) ++holders;
  }
  return 2 * holders > size();
}

raft::SnapshotPtr Cluster::snapshot_of(const NodeState& state, raft::Index index) const {
  auto snapshot = std::make_shared<raft::Snapshot>();
  snapshot->index = index;
  snapshot->term = state.term_at(index);
  snapshot->config.voters = members();
  return snapshot;
}

const Case& Cluster::campaign(raft::NodeId node) {
  return call(
      node, {.call = Call::kCampaign},
      hurries_ && is_lab_ ? R"({"call":"campaign","quick":true})" : own::call_plain("campaign"));
}

const Case& Cluster::tick(raft::NodeId node) {
  return call(node, {.call = Call::kTick}, own::call_plain("tick"));
}

const Case& Cluster::propose_data(raft::NodeId node, const std::string& data) {
  // The protocol promises that only a leader gets this call.
  if (!(*this)[node].leads()) give_up(phrase("a leader steps down too early"));
  return call(node, {.call = Call::kPropose, .proposed = data}, own::call_propose(data));
}

const Case& Cluster::propose(raft::NodeId node) {
  const NodeState& state = (*this)[node];
  sim::DrawnPut put = sim::drawn_put(raft::next_index(state.last()), state.term);
  return propose_data(
      node, kv::encode(kv::Command{kv::Op::kPut, std::move(put.key), std::move(put.value)}));
}

const Case& Cluster::propose_compaction(raft::NodeId node, raft::Index index) {
  if (index > (*this)[node].applied)
    give_up(phrase("a leader's entries are not committed and applied"));
  kv::Command command;
  command.op = kv::Op::kCompact;
  command.compact_index = index;
  return propose_data(node, kv::encode(command));
}

void Cluster::compact_after(const Case& one) {
  raft::Index through;
  for (const raft::EntryPtr& entry : one.applied) {
    const Result<kv::Command> command = kv::decode(entry->data);
    if (command && command->op == kv::Op::kCompact)
      through = std::max(through, command->compact_index);
  }
  if (through <= one.after.snapshot) return;
  call(one.node(), {.call = Call::kCompact, .after = {.snapshot = through}},
       own::call_compact(*snapshot_of(one.after, through)));
}

const Case& Cluster::restart(raft::NodeId id) {
  if (stopped()) return nothing_;
  Node& node = nodes_[id.value - 1];
  node.process.reset();
  Result<own::Process> process = own::Process::start(command_);
  if (!process) {
    give_up(words::Phrase::as_is(process.error().message));
    return nothing_;
  }
  node.process.emplace(*std::move(process));
  const NodeState& state = node.mirror.state;
  own::Start start;
  start.id = id;
  start.voters = members();
  start.election_tick = kElectionTick;
  // A run with seed 1 gives the same seed, so that a scenario can repeat a failure.
  start.seed = raft::Rng(1, std::uint64_t{2} << 32U | id.value, ++node.starts).next() >> 33U;
  start.hard_state = state.stored;
  start.hard_state.commit = std::max(state.stored.commit, state.applied);
  start.applied = state.applied;
  start.entries.assign(state.log->begin() + static_cast<std::ptrdiff_t>(state.snapshot.value),
                       state.log->end());
  if (state.snapshot.value > 0) start.snapshot = snapshot_of(state, state.snapshot);
  if (state.disk) start.disk = *state.disk;
  node.mirror.handed = {};
  return call(id, {.call = Call::kStart}, own::call_start(start));
}

const Case& Cluster::deliver(SentPtr sent) {
  if (!sent || stopped()) return nothing_;
  lose(sent);
  const raft::Message& message = sent->message;
  if (message.snapshot) nodes_[message.to.value - 1].mirror.offered = sent;
  return await_reply(
      call(message.to, {.call = Call::kStep, .received = sent}, own::call_step(message)));
}

// Some cores handle a message, or send its reply, only at their next tick.
const Case& Cluster::await_reply(const Case& step) {
  constexpr int kMostTicks = 3;
  if (stopped() || reply_in(step, *step.received)) return step;
  const Sent& request = *step.received;
  const bool is_due = (is_from_leader(request) || asks_for_vote(request)) &&
                      request.message.term >= step.before.term;
  const int ticks = is_due ? kMostTicks : static_cast<int>(replies_at_ticks_);
  for (int i = 0; i < ticks; ++i) {
    awaited_ = &step;
    const Case& later = tick(step.node());
    awaited_ = nullptr;
    if (!reply_in(later, request)) continue;
    replies_at_ticks_ = true;
    return later;
  }
  if (is_due) nodes_[step.node().value - 1].unanswered = step.received;
  return step;
}

SentPtr Cluster::take_one(raft::NodeId from, raft::NodeId to) {
  const auto found = std::find_if(in_flight_.begin(), in_flight_.end(), [&](const SentPtr& sent) {
    return sent->message.from == from && sent->message.to == to;
  });
  if (found == in_flight_.end()) return nullptr;
  SentPtr sent = *found;
  in_flight_.erase(found);
  return sent;
}

std::vector<SentPtr> Cluster::take(raft::NodeId from, raft::NodeId to) {
  std::vector<SentPtr> out;
  while (SentPtr sent = take_one(from, to)) out.push_back(std::move(sent));
  return out;
}

void Cluster::give_up(words::Phrase reason) {
  if (!stopped()) given_up_ = std::move(reason);
}

void Cluster::accuse(const Case& at, Breach breach) {
  if (stopped()) return;
  const auto found = std::find_if(run_.begin(), run_.end(), [&](const Case& one) {
    return &one == &at || &one == breach.made_in ||
           std::count(one.sent.begin(), one.sent.end(), breach.blames) > 0;
  });
  breach.made_in = nullptr;
  if (found == run_.end()) return;
  deciding_ = static_cast<std::size_t>(found - run_.begin());
  breach_ = std::move(breach);
}

void Cluster::begin_story() {
  resume();
  lose_all();
  story_began_ = run_.size();
  for (const Node& node : nodes_) base_ = std::max(base_, node.mirror.state.last());
}

// Makes the call, and then calls `advance` until no Ready is open.
std::optional<Breach> Cluster::ask(Node& node, Case& one, std::string line,
                                   std::vector<raft::Message>& messages) {
  constexpr int kMostReadys = 1000;
  const auto halts = [&one](const std::string& reason) {
    return Breach{"halts", "", phrase("the program of {1} fails: {2}", one.node(), reason)};
  };
  for (int readys = 0; readys < kMostReadys && node.process; ++readys) {
    own::Process::Reply reply = node.process->ask(line, patience_);
    one.calls.push_back(std::exchange(line, R"({"call":"advance"})"));
    if (!reply.failure.empty()) {
      if (!reply.printed.empty())
        reply.failure += "; it printed: " + own::output_summary(reply.printed);
      return halts(reply.failure);
    }
    const Result<own::Answer> answer = own::read_answer(reply.line, node.numbers);
    one.answers.push_back(std::move(reply.line));
    if (!answer) return halts("its answer " + answer.error().message);
    node.numbers = answer->numbers.value_or(node.numbers);
    if (readys == 0) one.error = answer->error;
    if (one.call == Call::kStart && !one.error.empty()) return halts(one.error);
    if (answer->ready)
      messages.insert(messages.end(), answer->ready->messages.begin(),
                      answer->ready->messages.end());
    if (auto breach = follow(node.mirror, *answer, one)) return breach;
    if (!answer->ready) return std::nullopt;
  }
  node.process.reset();
  // Readys that differ may be real work, such as a long log that is applied entry by entry.
  const std::vector<std::string>& answers = one.answers;
  if (answers.size() > 1 && answers.back() == answers[answers.size() - 2])
    return halts("it has the same Ready again and again; leave out 'ready' when nothing is new");
  give_up(phrase("each advance is answered with another Ready"));
  return std::nullopt;
}

void Cluster::send(Case& one, raft::Message message) {
  const NodeState& sender = one.after;
  if (message.to == raft::kNoNode || message.to == sender.id || message.to.value > size()) return;
  message.from = sender.id;
  is_lab_ = is_lab_ ||
            std::string_view(message.context).find(R"("rpc":{"data":)") != std::string_view::npos;
  raft::Index committed = sender.commit;
  if (message.commit > committed && majority_has(sender, message.commit))
    committed = message.commit;
  const raft::SnapshotPtr named = std::exchange(message.snapshot, nullptr);
  if (message.type == raft::MessageType::kSnapshot) {
    // As in a run, the host supplies the snapshot.
    const raft::Index index =
        named && named->index <= sender.applied ? named->index : sender.applied;
    if (index.value == 0 || index > sender.last()) return;
    message.snapshot = snapshot_of(sender, index);
  }
  const SentPtr cause = awaited_ != nullptr ? awaited_->received : one.received;
  if (const SentPtr& open = nodes_[sender.id.value - 1].unanswered;
      open && is_reply_to(message, *open) && !message.reject &&
      message.term == open->message.term &&
      !(cause && is_reply_to(message, *cause) && cause->message.term == message.term)) {
    give_up(phrase("a reply comes so late that its request is not known"));
  }
  one.sent.push_back(
      std::make_shared<const Sent>(Sent{std::move(message), sender, cause, committed}));
  in_flight_.push_back(one.sent.back());
}

void Cluster::judge(const Case& one) {
  // A step and the tick that brings its reply are judged as one case, unless a timer has fired.
  if (awaited_ != nullptr && reply_in(one, *awaited_->received) &&
      std::none_of(one.sent.begin(), one.sent.end(), [](const SentPtr& sent) {
        return !raft::is_reply(sent->message.type) && !is_from_leader(*sent);
      })) {
    Case whole = one;
    whole.received = awaited_->received;
    whole.before = awaited_->before;
    const bool acts_now = one.before.term != one.after.term || one.before.vote != one.after.vote ||
                          one.before.log != one.after.log;
    if (auto breach = judge_node(*this, whole))
      return accuse(acts_now ? one : *awaited_, *std::move(breach));
  }
  for (const Judge rules : {Judge{judge_node}, Judge{judge_leader}, judge_}) {
    if (rules == nullptr) continue;
    if (auto breach = rules(*this, one)) return accuse(one, *std::move(breach));
  }
}

const Case& Cluster::call(raft::NodeId id, Case one, std::string line) {
  // Some cores answer each message with several, so that their number grows without end.
  constexpr std::size_t kMostCallsOfStory = 5000;
  if (run_.size() > story_began_ + kMostCallsOfStory)
    give_up(phrase("the nodes send too many messages"));
  if (!started(id)) restart(id);
  if (stopped()) return nothing_;
  Node& node = nodes_[id.value - 1];
  NodeState& state = node.mirror.state;
  one.before = state;
  if (one.call == Call::kCompact) state.snapshot = one.after.snapshot;
  if (one.call == Call::kStart) state.role = raft::Role::kFollower;
  std::vector<raft::Message> messages;
  const std::optional<Breach> halt = ask(node, one, std::move(line), messages);
  if (one.received && is_from_leader(*one.received) && one.received->message.term == state.term &&
      state.term_at(state.last()) < state.term &&
      common_end(state, one.received->sender) < state.last()) {
    state.may_have_cut = true;
  }
  one.after = state;
  for (raft::Message& message : messages) send(one, std::move(message));
  const Case& done = run_.emplace_back(std::move(one));
  if (halt) accuse(done, cause_of_halt(done).value_or(*halt));
  if (!stopped()) judge(done);
  compact_after(done);
  return done;
}

}  // namespace small_cases
