#include "raft/conduct.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "raft/conf_change.h"
#include "raft/raft.h"

namespace raft {

void append_number(std::uint64_t number, std::string& out) {
  for (; number >= 0x80; number >>= 7) out.push_back(static_cast<char>(number | 0x80));
  out.push_back(static_cast<char>(number));
}

namespace {

void append_text(std::string_view text, std::string& out) {
  append_number(text.size(), out);
  out += text;
}

void append_name(NodeId node, const NodeNames& names, std::string& out) {
  out.push_back(static_cast<char>(names[node.value]));
}

void append_nodes(const std::vector<NodeId>& nodes, const NodeNames& names, std::string& out) {
  append_number(nodes.size(), out);
  const std::size_t from = out.size();
  for (const NodeId node : nodes) append_name(node, names, out);
  std::sort(out.begin() + static_cast<std::ptrdiff_t>(from), out.end());
}

void append_members(const ConfState& members, const NodeNames& names, std::string& out) {
  append_nodes(members.voters, names, out);
  append_nodes(members.outgoing, names, out);
  append_nodes(members.learners, names, out);
  append_nodes(members.learners_next, names, out);
  out.push_back(members.auto_leave ? 1 : 0);
}

// Appends a membership change, with its nodes renamed.
void append_change(const Entry& entry, const NodeNames& names, std::string& out) {
  const Result<ConfChange> change = decode_conf_change(entry.type, entry.data);
  if (!change) return;
  out.push_back(static_cast<char>(change->transition));
  for (const ConfChangeSingle& single : change->changes) {
    out.push_back(static_cast<char>(single.type));
    append_name(single.node, names, out);
  }
}

// Sorts a list of per-node values by the nodes' new names.
template <class Value>
std::vector<const std::pair<NodeId, Value>*> in_order(
    const std::vector<std::pair<NodeId, Value>>& list, const NodeNames& names) {
  std::vector<const std::pair<NodeId, Value>*> out;
  for (const auto& item : list) out.push_back(&item);
  std::sort(out.begin(), out.end(), [&](const auto* a, const auto* b) {
    return names[a->first.value] < names[b->first.value];
  });
  return out;
}

}  // namespace

void append_bytes(const Entry& entry, const NodeNames& names, std::string& out) {
  append_number(entry.term.value, out);
  append_number(static_cast<std::uint64_t>(entry.type), out);
  if (entry.type != EntryType::kNormal) return append_change(entry, names, out);
  append_text(entry.data, out);
}

void append_bytes(const Message& message, const NodeNames& names, std::string& out) {
  out.push_back(static_cast<char>(message.type));
  append_name(message.from, names, out);
  append_name(message.to, names, out);
  append_number(message.term.value, out);
  append_number(message.log_term.value, out);
  append_number(message.index.value, out);
  append_number(message.commit.value, out);
  append_number(message.commit_term.value, out);
  append_number(message.reject_hint.value, out);
  out.push_back(message.reject ? 1 : 0);
  append_text(message.context, out);
  append_number(message.entries.size(), out);
  for (const EntryPtr& entry : message.entries) append_bytes(*entry, names, out);
  if (message.snapshot == nullptr) return;
  append_number(message.snapshot->index.value, out);
  append_number(message.snapshot->term.value, out);
  append_members(message.snapshot->config, names, out);
  append_text(message.snapshot->data, out);
}

class ConductWriter {
 public:
  ConductWriter(const Raft& core, const NodeNames& names, std::string& out)
      : core_(core), names_(names), out_(out) {}

  void write() {
    out_.push_back(static_cast<char>(core_.role_));
    out_.push_back(core_.halted_ == nullptr ? 0 : 1);
    name(core_.config_.id);
    number(core_.term_.value);
    name(core_.vote_);
    name(core_.leader_);
    log();
    append_members(core_.members_, names_, out_);
    out_.push_back(core_.may_lead_ ? 1 : 0);
    number(core_.lacks_committed() ? core_.missed_commit_.index.value : 0);
    own_messages();
    number(core_.held_reads_.size());
    for (const auto& [request, mode] : core_.held_reads_) {
      append_bytes(request, names_, out_);
      out_.push_back(static_cast<char>(mode));
    }
    if (core_.role_ == Role::kLeader) {
      leader();
    } else {
      append_number(core_.votes_.size(), out_);
      for (const auto* vote : in_order(core_.votes_, names_)) {
        name(vote->first);
        out_.push_back(vote->second ? 1 : 0);
      }
    }
    if (core_.config_.check_quorum) {
      number(core_.durable_term_.value);
      out_.push_back(core_.restarted_ ? 1 : 0);
    }
  }

 private:
  void number(std::uint64_t value) { append_number(value, out_); }
  void name(NodeId node) { append_name(node, names_, out_); }

  void log() {
    const RaftLog& log = core_.log_;
    number(log.first_index().value);
    number(log.last_index().value);
    number(log.term_or_zero(previous_index(log.first_index())).value);
    for (Index i = log.first_index(); i <= log.last_index(); i = next_index(i)) {
      append_bytes(*log.entry(i), names_, out_);
    }
    for (const Index index :
         {log.durable(), log.handed_out(), log.committed(), log.applying(), log.applied()}) {
      number(index.value);
    }
    const SnapshotPtr& snapshot = log.pending_snapshot();
    number(snapshot == nullptr ? 0 : snapshot->index.value);
  }

  // Appends the node's messages to itself, and the writes that they wait for.
  void own_messages() {
    number(core_.outstanding_.size());
    for (const Raft::Outstanding& write : core_.outstanding_) {
      number(write.id.term.value);
      number(write.id.last_index.value);
      number(write.id.last_term.value);
      number(write.id.snapshot_index.value);
      number(write.to_self);
    }
    for (const Message& message : core_.to_self_) append_bytes(message, names_, out_);
  }

  void leader() {
    name(core_.transferee_);
    number(core_.pending_change_.value);
    out_.push_back(core_.lease_given_up_ ? 1 : 0);
    // Leave recently_active out unless it matters: for check-quorum, or for sending snapshots.
    const bool counts = core_.config_.check_quorum || core_.log_.first_index().value > 1;
    for (const auto* member : in_order(core_.progress_, names_)) {
      const Progress& peer = member->second;
      name(member->first);
      number(peer.match.value);
      number(peer.next.value);
      out_.push_back(static_cast<char>(peer.state));
      const unsigned flags = (peer.paused ? 1u : 0u) | (peer.owed ? 2u : 0u) |
                             (peer.owed_empty ? 4u : 0u) | (peer.is_learner ? 8u : 0u) |
                             (counts && peer.recently_active ? 16u : 0u);
      out_.push_back(static_cast<char>(flags));
      number(peer.pending_snapshot.value);
      number(peer.sent_commit.value);
      number(peer.window);
      const Inflights& flights = peer.inflights;
      number(flights.count());
      for (std::size_t i = flights.freed; i < flights.appends.size(); ++i) {
        number(flights.appends[i].last.value);
      }
    }
    core_.reads_.append_conduct(names_, out_);
  }

  const Raft& core_;
  const NodeNames& names_;
  std::string& out_;
};

void append_conduct(const Raft& core, const NodeNames& names, std::string& out) {
  ConductWriter(core, names, out).write();
}

void ReadQueue::append_conduct(const NodeNames& names, std::string& out) const {
  append_number(next_number_, out);
  append_number(reads_.size(), out);
  for (const Read& read : reads_) {
    append_number(read.number, out);
    append_bytes(read.request, names, out);
    append_number(read.index.value, out);
    append_number(read.acks.size(), out);
    for (const auto* ack : in_order(read.acks, names)) append_name(ack->first, names, out);
  }
}

}  // namespace raft
