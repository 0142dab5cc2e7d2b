#include "tests/paper/judge.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/simulation/cluster/watchers.h"
#include "app/simulation/scenario/parser.h"
#include "raft/message.h"
#include "storage/sim_disk.h"

namespace paper {
namespace {

using Kind = Rpc::Kind;
using sim::FactKind;

Entry entry_of(const raft::EntryPtr& entry) { return {entry->term.value, entry->data}; }

Rpc rpc_of(const raft::Message& message) {
  using enum raft::MessageType;
  static const std::map<raft::MessageType, Kind> kKinds = {
      {kVote, Kind::kRequestVote},        {kVoteReply, Kind::kVoteReply},
      {kAppend, Kind::kAppendEntries},    {kHeartbeat, Kind::kAppendEntries},
      {kAppendReply, Kind::kAppendReply}, {kHeartbeatReply, Kind::kAppendReply}};
  if (!kKinds.contains(message.type)) throw Complaint("the paper has no such message");
  const Kind kind = kKinds.at(message.type);
  const bool is_reply = kind == Kind::kVoteReply || kind == Kind::kAppendReply;
  Rpc rpc{kind,
          message.from.value,
          message.to.value,
          message.term.value,
          message.index.value,
          message.log_term.value};
  for (const raft::EntryPtr& entry : message.entries) rpc.entries.push_back(entry_of(entry));
  rpc.leader_commit = message.commit.value;
  rpc.yes = is_reply && !message.reject;
  return rpc;
}

Rpc rpc_of_chunk(const sim::MessageView& message) {
  Rpc rpc{Kind::kChunkReply, message.from.node.value, message.to.node.value, message.term.value};
  if (message.snapshot == nullptr) return rpc;
  rpc.kind = Kind::kChunk;
  rpc.index = message.snapshot->index.value;
  rpc.log_term = message.snapshot->term.value;
  rpc.chunk = message.chunk;
  rpc.chunks = message.chunks;
  return rpc;
}

Shown shown_by(const sim::NodeView& node) {
  const Role role = node.role == sim::RoleName::kLeader      ? Role::kLeader
                    : node.role == sim::RoleName::kCandidate ? Role::kCandidate
                                                             : Role::kFollower;
  const raft::Term last_term =
      node.last < node.first ? node.snapshot_term : node.log->entry(node.last)->term;
  Shown shown{role,
              node.term.value,
              node.vote.value,
              node.commit.value,
              node.applied.value,
              node.snapshot_index.value,
              node.last.value,
              last_term.value};
  for (const sim::ProgressView& peer : node.progress)
    shown.next_and_match[peer.node.value] = {peer.progress.next.value, peer.progress.match.value};
  return shown;
}

}  // namespace

Judge::Judge(const sim::ClusterConfig& config) : cluster_(*sim::Cluster::boot(config)) {
  for (const sim::NodeView& node : cluster_.nodes_view().nodes) {
    Persistent stored{node.term.value, node.vote.value};
    for (Number index = 1; index <= node.last.value; ++index)
      stored.log.push_back(entry_of(node.log->entry({index})));
    servers_.emplace_back(node.id.value, config.nodes,
                          Timing{node.options.election_tick, node.options.heartbeat_tick},
                          std::move(stored));
  }
  cluster_.set_fact_sink(this);
}

bool Judge::is_owed_replies() const {
  return std::any_of(servers_.begin(), servers_.end(),
                     [](const Server& one) { return one.owes_replies(); });
}

void Judge::play(std::string_view lines) {
  // A first line ends the header, so that `set` is a command.
  const auto script = scenario::parse_script("say \"go\"\n" + std::string(lines), "judged");
  if (!script) throw std::invalid_argument(script.error().message);
  for (const scenario::Statement& statement : script->statements) {
    if (const sim::Command* command = scenario::known_command(statement)) act(*command);
    if (const auto* tick = std::get_if<scenario::Tick>(&statement.what)) run_for(tick->by);
    if (const auto* never = std::get_if<scenario::Never>(&statement.what)) run_for(never->lasting);
    const auto* until = std::get_if<scenario::Until>(&statement.what);
    if (until == nullptr) continue;
    const sim::Instant end = cluster_.position().at + until->within;
    while (!scenario::evaluate(until->predicate, cluster_.view()) && cluster_.next_instant() < end)
      step();
  }
}

void Judge::act(const sim::Command& command) {
  if (cluster_.execute(command)) judge_event(false);
}

void Judge::run_for(sim::Duration time) {
  const sim::Instant end = cluster_.position().at + time;
  while (cluster_.has_next() && cluster_.next_instant() < end) step();
  cluster_.advance_clock(end);
}

void Judge::step() {
  const sim::Due due = cluster_.due();
  const bool is_tick = due.phase == sim::Phase::kTick;
  if (is_tick) servers_[due.subject - 1].ticks();
  cluster_.step();
  judge_event(is_tick);
}

void Judge::judge_event(bool is_tick) {
  if (std::any_of(facts_.begin(), facts_.end(),
                  [](const sim::Fact& fact) { return fact.chunk > 0; })) {
    for (const sim::MessageView& message : cluster_.view().messages) {
      if (message.chunk > 0) chunks_.emplace(message.id, rpc_of_chunk(message));
    }
  }
  input_ = {};
  for (const sim::Fact& fact : std::exchange(facts_, {})) {
    if (fact.node != raft::kNoNode) judge(fact, is_tick);
  }
  for (const sim::NodeView& node : cluster_.nodes_view().nodes) {
    // A halt is a crash if the disk has lost its power.
    if (node.state == sim::NodeState::kDown || cluster_.disk(node.id).powered_off()) continue;
    if (node.state == sim::NodeState::kHalted) throw Complaint("the paper's server never halts");
    servers_[node.id.value - 1].shows(shown_by(node));
  }
}

void Judge::judge_message(const sim::Fact& fact) {
  const bool arrives = fact.kind == FactKind::kReceive;
  if (arrives) input_ = fact.message_type;
  // A chunk that is sent into a cut link is never in flight.
  if (!fact.content && !chunks_.contains(fact.message)) return;
  const Rpc rpc = fact.content ? rpc_of(*fact.content) : chunks_.at(fact.message);
  Server& server = servers_[fact.node.value - 1];
  if (arrives) return server.receives(rpc);
  server.sends(rpc);
  ++messages_[std::string(fact.message_type)];
}

void Judge::judge(const sim::Fact& fact, bool is_tick) {
  Server& server = servers_[fact.node.value - 1];
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  if (fact.kind == FactKind::kSend || fact.kind == FactKind::kReceive) judge_message(fact);
  if (fact.kind == FactKind::kRole && fact.role == raft::Role::kCandidate)
    server.starts_election(is_tick);
  if (fact.kind == FactKind::kAppend && std::exchange(input_, {}) == "request")
    server.appends_for_client(fact.entries.front()->data);
  if (fact.kind == FactKind::kDurable)
    server.has_stored(fact.durable_term.value, fact.durable_vote.value, fact.core.index.value);
  if (fact.kind == FactKind::kDurable ||
      (note != nullptr && note->kind == kv::NoteKind::kStoredChunk))
    input_ = {};
  if (fact.kind == FactKind::kApply) {
    for (const raft::EntryPtr& entry : fact.entries)
      server.applies(entry->index.value, entry_of(entry));
  }
  if (note != nullptr && note->kind == kv::NoteKind::kCompacted)
    server.takes_snapshot(note->entry.value);
  const bool skips_snapshot = fact.has_core &&
                              fact.core.reason == raft::Reason::kAlreadyCommitted &&
                              input_ != "append" && input_ != "heartbeat";
  if (fact.kind == FactKind::kSnapshot || skips_snapshot)
    server.finishes_snapshot(fact.core.index.value);
  if (fact.kind == FactKind::kRestart) {
    Persistent found{fact.term.value, fact.vote.value, fact.base.value, fact.base_term.value};
    for (const raft::EntryPtr& entry : fact.entries) found.log.push_back(entry_of(entry));
    server.restarts(found);
  }
}

}  // namespace paper
