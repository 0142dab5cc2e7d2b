#include "app/explaining/explain/forecast.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "app/explaining/explain/trial.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/narrate.h"
#include "raft/memory_storage.h"
#include "raft/raw_node.h"

namespace explain {
namespace {

using sim::Fact;
using sim::FactKind;
using words::Phrase;
using words::phrase;

Forecast unknown(Phrase what, Phrase why) {
  Forecast out;
  out.steps.push_back({std::move(what), std::move(why), "", {}});
  out.sure = false;
  return out;
}

// Adds a step for the fact, and notes its effect on the log.
void add(Forecast& out, const Fact& fact) {
  // A request that is still open has no text.
  if (words::Narration step = words::narrate(fact); !step.what.empty())
    out.steps.push_back(std::move(step));
  out.appends = out.appends || fact.kind == FactKind::kAppend;
  out.truncates = out.truncates || fact.kind == FactKind::kTruncate;
  if (fact.kind == FactKind::kCommit) out.commit = fact.core.index.value;
}

Forecast or_nothing_new(Forecast out, const sim::MessageView& message) {
  if (out.steps.empty())
    out.steps.push_back(
        {phrase("{1} learns nothing new", words::endpoint_name(message.to)), {}, "", {}});
  return out;
}

Forecast::Answer answer_of(const raft::Message& reply) {
  return reply.reject ? Forecast::Answer::kNo : Forecast::Answer::kYes;
}

// --- Forecast on a copy of the cluster

// True if `later` is the fact itself, or follows from it through a chain of causes.
bool leads_to(const Trial& trial, const Fact& fact, const Fact& later) {
  const Fact* at = &later;
  while (at != nullptr && at != &fact) at = analysis::find_fact(trial.facts(), at->cause);
  return at != nullptr;
}

// Builds the forecast from the receiver's facts. It uses the facts of the event in which the
// message arrived, any crash or halt, and the facts that led to the reply.
Forecast forecast_of(const Trial& trial, const sim::Endpoint& to) {
  Forecast out;
  const Fact* reply = trial.reply();
  for (const Fact& fact : trial.facts()) {
    const bool here = to.client != 0 ? fact.client == to.client : fact.node == to.node;
    const bool arrival = fact.event == trial.end()->event;
    const bool stops = fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt;
    const bool passes_on =
        (fact.kind == FactKind::kSend && fact.to.client == 0) || fact.kind == FactKind::kDuplicate;
    if (&fact == trial.end() || !here || passes_on) continue;
    if (arrival || stops || (reply != nullptr && leads_to(trial, fact, *reply))) add(out, fact);
  }
  if (reply == nullptr) return out;
  if (reply->to.client == 0) out.steps.push_back(words::narrate(*reply));
  if (reply->content != nullptr) out.answer = answer_of(*reply->content);
  return out;
}

// --- Forecast on a core rebuilt from a trace

// Records the core's decisions, once write_to() has been called.
class Decisions : public raft::Observer {
 public:
  explicit Decisions(raft::NodeId node) : node_(node) {}
  void write_to(Forecast& out) { out_ = &out; }
  void observe(const raft::Event& event) override {
    if (out_ != nullptr) add(*out_, sim::core_fact(node_, event));
  }

 private:
  raft::NodeId node_;
  Forecast* out_ = nullptr;
};

// The parts of a follower's state that a trace may omit.
struct Unsaid {
  raft::NodeId vote, leader;
  raft::Index commit;
};

// Returns all combinations of values to try for the omitted state.
std::vector<Unsaid> possible(const sim::NodeView& node, raft::NodeId sender) {
  std::vector<raft::NodeId> votes = {node.vote}, leaders = {node.leader};
  std::vector<raft::Index> commits = {node.commit};
  // This unused id represents any node other than the sender.
  const raft::NodeId other{UINT64_MAX};
  if (node.unknown.vote) votes = {raft::kNoNode, sender, other};
  if (node.unknown.leader) leaders = {raft::kNoNode, sender, other};
  if (node.unknown.commit) commits = {raft::previous_index(node.first), node.last};
  std::vector<Unsaid> out;
  for (const raft::NodeId vote : votes) {
    for (const raft::NodeId leader : leaders) {
      for (const raft::Index commit : commits) out.push_back({vote, leader, commit});
    }
  }
  return out;
}

// Rebuilds the node's log, or returns nullopt if the trace omits part of it.
std::optional<raft::MemoryStorage> told_log(const sim::NodeView& node) {
  raft::MemoryStorage storage;
  if (node.first.value > 1) {
    const bool known =
        node.snapshot_term.value > 0 && next_index(node.snapshot_index) == node.first;
    if (!known) return std::nullopt;
    raft::Snapshot before;
    before.index = node.snapshot_index;
    before.term = node.snapshot_term;
    if (!storage.apply_snapshot(std::make_shared<const raft::Snapshot>(before)))
      return std::nullopt;
  }
  for (raft::Index at = node.first; at <= node.last; at = next_index(at)) {
    const raft::EntryPtr entry = node.log->entry(at);
    if (entry == nullptr || !storage.append({entry})) return std::nullopt;
  }
  return storage;
}

// Builds a follower from `storage` and `rest`, delivers the message to it, and returns what it did.
std::optional<Forecast> step(const sim::ClusterView& told, const sim::NodeView& node,
                             raft::MemoryStorage storage, const Unsaid& rest,
                             const raft::Message& message, raft::RuleWatcher* watcher) {
  raft::ConfState members;
  for (const sim::NodeView& member : told.nodes) members.voters.push_back(member.id);
  storage.set_config(std::move(members));
  storage.set_hard_state({node.term, rest.vote, rest.commit});
  Decisions decisions(node.id);
  raft::Config config;
  config.id = node.id;
  config.answer_old_terms = true;  // as the paper says; the trace may be from any Raft
  auto core = raft::RawNode::create(config, storage, &decisions);
  if (!core) return std::nullopt;
  if (rest.leader != raft::kNoNode && rest.leader != node.id) {
    raft::Message heard;
    heard.type = raft::MessageType::kHeartbeat;
    heard.from = rest.leader;
    heard.to = node.id;
    heard.term = node.term;
    if (!core->step(heard)) return std::nullopt;
    (void)core->ready();
  }
  Forecast out;
  decisions.write_to(out);
  core->watch(watcher);
  if (!core->step(message)) return std::nullopt;
  const raft::Ready ready = core->ready();
  for (const auto* messages : {&ready.messages, &ready.messages_after_sync}) {
    for (const raft::Message& reply : *messages) {
      if (reply.to == message.from && raft::is_reply(reply.type)) out.answer = answer_of(reply);
    }
  }
  return out;
}

bool same_outcome(const Forecast& a, const Forecast& b) {
  return std::tie(a.answer, a.appends, a.truncates, a.commit) ==
         std::tie(b.answer, b.appends, b.truncates, b.commit);
}

}  // namespace

Forecast forecast(const sim::Cluster& cluster, const sim::MessageView& message) {
  // Do not call the user's program, because that call would not be part of the run.
  if (cluster.config().program != nullptr && message.to.client == 0) {
    return unknown(phrase("Your program decides that"),
                   phrase("it is asked when the message arrives"));
  }
  Trial trial(cluster, message);
  const Status arrived = trial.copy().arrive(message.id);
  if (!arrived && message.unwritten) {
    return unknown(phrase("Waits"),
                   phrase("its sender's disk has to store what it says before it leaves"));
  }
  if (trial.end() == nullptr) {
    return unknown(phrase("Waits"), phrase("{1} is paused, and looks at it when it runs again",
                                           words::endpoint_name(message.to)));
  }
  if (trial.end()->kind == FactKind::kDrop) {
    Forecast lost;
    lost.steps.push_back(words::narrate(*trial.end()));
    return lost;
  }
  trial.await_reply();
  return or_nothing_new(forecast_of(trial, message.to), message);
}

// Tries all values for the state that the trace omits. Returns a definite forecast only if all of
// them lead to the same outcome.
Forecast forecast(const sim::ClusterView& told, const sim::MessageView& message,
                  raft::RuleWatcher* watcher) {
  const sim::NodeView* node = told.node(message.to.node);
  if (message.message == nullptr || node == nullptr) {
    return unknown(phrase("This is not known"),
                   phrase("the trace does not tell what the message says"));
  }
  const Forecast missing =
      unknown(phrase("This is not known"),
              phrase("the trace does not tell enough of {1}", words::endpoint_name(message.to)));
  // For a request of another term, every role checks the same rules. The steps would differ.
  const bool role_is_moot =
      watcher != nullptr && message.term != node->term && !raft::is_reply(message.message->type);
  if (node->state != sim::NodeState::kUp || node->unknown.term || node->unknown.last ||
      (node->role != sim::RoleName::kFollower && !role_is_moot)) {
    return missing;
  }
  const std::optional<raft::MemoryStorage> storage = told_log(*node);
  if (!storage) return missing;
  std::optional<Forecast> out;
  for (const Unsaid& rest : possible(*node, message.from.node)) {
    std::optional<Forecast> one =
        step(told, *node, *storage, rest, *message.message, std::exchange(watcher, nullptr));
    if (!one || (out && !same_outcome(*out, *one))) return missing;
    if (!out) out = std::move(one);
  }
  return or_nothing_new(*std::move(out), message);
}

const Forecast& Forecasts::of(const sim::Cluster& cluster, const sim::MessageView& message) {
  if (moment_ != cluster.moment() || message_ != message.id) {
    kept_ = forecast(cluster, message);
    moment_ = cluster.moment();
    message_ = message.id;
  }
  return kept_;
}

}  // namespace explain
