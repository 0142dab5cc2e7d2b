#include "app/simulation/own_core/reference.h"

#include <algorithm>
#include <utility>

#include "raft/quorum.h"
#include "raft/raw_node.h"
#include "raft/stored_log.h"

namespace own {
namespace {

using kv::Difference;
using kv::DifferenceKind;
using raft::MessageType;

raft::Term term_at(const Standing& node, raft::Index index) {
  const auto term = raft::stored_term(*node.log, node.base_term, index);
  return term ? *term : raft::Term{};
}

// Presents the program's log as the reference core's storage. Committed entries are shown as
// compacted. The comparison does not need them, and otherwise the core would read them all when it
// starts.
class TakenOver : public raft::Storage {
 public:
  explicit TakenOver(const Standing& node)
      : node_(node),
        first_(std::max(node.log->first_index(), raft::next_index(node.commit))),
        base_term_(term_at(node, raft::previous_index(first_))) {}
  Result<raft::InitialState> initial_state() const override {
    return raft::InitialState{{node_.term, node_.vote, node_.commit}, *node_.config, {}};
  }
  Result<std::vector<raft::EntryPtr>> entries(raft::Index first, raft::Index end,
                                              std::uint64_t max_bytes) const override {
    if (first < first_) return Error{Code::kNotFound, "it is compacted"};
    return raft::stored_entries(*node_.log, first, end, max_bytes);
  }
  Result<raft::Term> term(raft::Index index) const override {
    if (index == raft::previous_index(first_)) return base_term_;
    if (index < first_) return Error{Code::kNotFound, "it is compacted"};
    return raft::stored_term(*node_.log, node_.base_term, index);
  }
  raft::Index first_index() const override { return first_; }
  raft::Index last_index() const override { return node_.log->last_index(); }
  Result<raft::SnapshotPtr> snapshot() const override {
    return Error{Code::kUnavailable, "there is none"};
  }

 private:
  const Standing& node_;
  raft::Index first_;
  raft::Term base_term_;
};

class Decisions : public raft::Observer {
 public:
  void observe(const raft::Event& event) override { events.push_back(event); }
  std::vector<raft::Event> events;
};

raft::Event decided(const Expected& expected, std::initializer_list<raft::EventKind> kinds) {
  for (const raft::Event& event : expected.events) {
    if (std::count(kinds.begin(), kinds.end(), event.kind) != 0) return event;
  }
  return {.kind = raft::EventKind::kDurable};
}

DifferencePtr difference(Difference found) {
  return std::make_shared<const Difference>(std::move(found));
}

DifferencePtr compare_vote(const Expected& expected, const raft::Message& message,
                           const Standing& after, const raft::Message& reply) {
  if (!reply.reject && expected.reply && !expected.reply->reject && after.term == message.term &&
      after.own_vote != message.from) {
    Difference forgotten;
    forgotten.kind = DifferenceKind::kVoteNotKept;
    forgotten.peer = message.from;
    forgotten.term = after.term;
    return difference(std::move(forgotten));
  }
  // Compare only if the reference core replied (a lease may prevent that) and the terms match.
  if (!expected.reply || reply.term != message.term || reply.reject == expected.reply->reject) {
    return nullptr;
  }
  // The program may refuse the vote if it knows a leader, or if it has voted for another node but
  // not yet sent that vote. A new term has neither, unless the node has just started an election.
  const bool may_be_bound = !expected.new_term || after.role != raft::Role::kFollower;
  const bool has_reason = (after.own_vote != raft::kNoNode && after.own_vote != message.from) ||
                          after.leader != raft::kNoNode;
  if (reply.reject && has_reason && may_be_bound) return nullptr;
  Difference found;
  found.kind = reply.reject ? DifferenceKind::kRefusesVote : DifferenceKind::kGrantsVote;
  found.peer = message.from;
  found.term = after.term;
  found.reference =
      decided(expected, {raft::EventKind::kVoteGranted, raft::EventKind::kVoteRefused});
  return difference(std::move(found));
}

DifferencePtr compare_log(const Expected& expected, const raft::Message& message,
                          const Standing& after) {
  Difference found;
  found.peer = message.from;
  found.term = after.term;
  found.reference =
      decided(expected, {raft::EventKind::kAppendRefused, raft::EventKind::kTruncated,
                         raft::EventKind::kAppended, raft::EventKind::kMessageIgnored});
  if (expected.may_ignore && after.log->last_index() == expected.last) return nullptr;
  // A program that refuses the append may at once remove the entry that conflicts (section 5.3).
  const bool refused = expected.reply && expected.reply->reject && message.term >= after.term;
  if (refused && raft::next_index(after.log->last_index()) == message.index) return nullptr;
  for (const raft::EntryPtr& entry : expected.entries) {
    if (!after.log->contains(entry->index)) break;
    const raft::Entry& held = *after.log->at(entry->index);
    if (held.term == entry->term && held.data == entry->data) continue;
    found.kind = DifferenceKind::kLogHolds;
    found.index = entry->index;
    return difference(std::move(found));
  }
  const raft::Index last =
      expected.entries.empty() ? expected.last : expected.entries.back()->index;
  if (after.log->last_index() == last) return nullptr;
  found.kind = DifferenceKind::kLogEndsAt;
  found.index = after.log->last_index();
  found.other = last;
  found.before = expected.last;
  return difference(std::move(found));
}

DifferencePtr compare_append_reply(const Expected& expected, const raft::Message& message,
                                   const Standing& after, const raft::Message& reply) {
  if (!expected.reply || reply.term != message.term) return nullptr;
  // A program may refuse an append whose previous entry it has compacted.
  if (reply.reject && raft::next_index(message.index) < after.log->first_index()) return nullptr;
  Difference found;
  found.peer = message.from;
  found.term = after.term;
  found.index = message.index;
  found.reference = decided(expected, {raft::EventKind::kAppendRefused});
  if (reply.reject != expected.reply->reject) {
    found.kind = reply.reject ? DifferenceKind::kRefusesAppend : DifferenceKind::kAcceptsAppend;
    return difference(std::move(found));
  }
  // The program may acknowledge entries beyond this message if they have the leader's term, since
  // only that leader can have sent them.
  const bool compared = reply.reject || reply.index <= expected.reply->index ||
                        reply.index <= after.commit || term_at(after, reply.index) == message.term;
  if (compared) return nullptr;
  found.kind = DifferenceKind::kAcknowledges;
  found.index = reply.index;
  found.other = expected.reply->index;
  return difference(std::move(found));
}

}  // namespace

std::optional<Expected> expect(const Standing& before, const raft::Message& message) {
  const bool of_leader =
      message.type == MessageType::kAppend || message.type == MessageType::kHeartbeat;
  // Skip a leader that hears from another leader of its term. The safety checks report that case.
  const bool leads = before.role == raft::Role::kLeader && message.term <= before.term;
  if (leads || (!of_leader && message.type != MessageType::kVote)) return std::nullopt;
  if (message.from == before.id || before.commit > before.log->last_index()) return std::nullopt;
  const TakenOver storage(before);
  Decisions decisions;
  raft::Config config;
  config.id = before.id;
  config.applied = before.commit;
  auto core = raft::RawNode::create(config, storage, &decisions);
  if (!core) return std::nullopt;
  Expected expected;
  expected.new_term = message.term > before.term;
  raft::Message plain = message;
  plain.context = {};
  if (message.type == MessageType::kAppend && message.index < before.commit) {
    expected.may_ignore = true;
    plain.index = before.commit;
    plain.log_term = term_at(before, before.commit);
    std::erase_if(plain.entries,
                  [&before](const raft::EntryPtr& entry) { return entry->index <= before.commit; });
  }
  // No leader may send a commit index beyond the receiver's log, and such a heartbeat would halt
  // the reference core. So cap the commit index at the last entry.
  if (message.type == MessageType::kHeartbeat) {
    plain.commit = std::min(plain.commit, before.log->last_index());
  }
  (void)core->step(plain);
  if (core->halted() != nullptr) return std::nullopt;
  raft::Ready ready = core->ready();
  expected.last = before.log->last_index();
  expected.commit_before = before.commit;
  expected.commit = core->commit();
  expected.entries = std::move(ready.entries);
  expected.events = std::move(decisions.events);
  for (const auto* messages : {&ready.messages, &ready.messages_after_sync}) {
    for (const raft::Message& reply : *messages) {
      if (reply.to == message.from) expected.reply = reply;
    }
  }
  return expected;
}

DifferencePtr compare(const Expected& expected, const raft::Message& message, const Standing& after,
                      const std::vector<raft::Message>& replies) {
  const raft::Message* reply = nullptr;
  for (const raft::Message& sent : replies) {
    const bool answers =
        sent.type == MessageType::kVoteReply || sent.type == MessageType::kAppendReply;
    if (answers && sent.to == message.from) reply = &sent;
  }
  // Some programs leave the term out of replies. Compare it only if it is there.
  const bool tells_term = reply != nullptr && reply->term.value > 0 && expected.reply;
  if (tells_term && reply->term < expected.reply->term) {
    Difference found;
    found.kind = DifferenceKind::kAnswersOldTerm;
    found.peer = message.from;
    found.term = expected.reply->term;
    found.other_term = reply->term;
    return difference(std::move(found));
  }
  if (message.type == MessageType::kVote) {
    const bool voted = reply != nullptr && reply->type == MessageType::kVoteReply;
    return voted ? compare_vote(expected, message, after, *reply) : nullptr;
  }
  if (message.type == MessageType::kAppend) {
    if (DifferencePtr found = compare_log(expected, message, after)) return found;
    if (reply != nullptr && reply->type == MessageType::kAppendReply) {
      if (DifferencePtr found = compare_append_reply(expected, message, after, *reply)) {
        return found;
      }
    }
  }
  // A lower commit index is fine, since a program may commit later than the reference core.
  if (after.commit <= expected.commit) return nullptr;
  Difference found;
  found.kind = DifferenceKind::kCommits;
  found.peer = message.from;
  found.term = after.term;
  found.index = after.commit;
  found.other = expected.commit;
  found.before = expected.commit_before;
  if (kv::is_bare_heartbeat(message) && message.term == after.term &&
      after.commit == message.commit) {
    found.kind = DifferenceKind::kToldToCommit;
    found.other = expected.last;
  }
  return difference(std::move(found));
}

DifferencePtr check_appends(const Standing& after, const std::vector<raft::Message>& sent) {
  if (after.role != raft::Role::kLeader) return nullptr;
  for (const raft::Message& append : sent) {
    const bool is_known = append.index.value == 0 || after.log->contains(append.index);
    if (append.type != MessageType::kAppend || append.term != after.term || !is_known) continue;
    Difference found;
    found.kind = DifferenceKind::kWrongPreviousTerm;
    found.peer = append.to;
    found.term = after.term;
    found.index = append.index;
    found.other_term = append.log_term;
    if (append.index.value > 0) found.own_term = term_at(after, append.index);
    if (found.own_term != append.log_term) return difference(std::move(found));
  }
  return nullptr;
}

DifferencePtr check_leader(const Standing& before, const Standing& after, const Heard& heard) {
  if (after.role != raft::Role::kLeader) return nullptr;
  const auto& voters = after.config->voters;
  const auto is_majority = [&voters](const std::vector<raft::NodeId>& nodes) {
    std::uint64_t count = 0;
    for (const raft::NodeId node : nodes) {
      count += static_cast<std::uint64_t>(std::count(voters.begin(), voters.end(), node));
    }
    return count >= raft::majority_of(voters.size());
  };
  Difference found;
  found.term = after.term;
  const bool elected = before.role != raft::Role::kLeader || before.term != after.term;
  if (elected && !is_majority(heard.votes)) {
    std::vector<raft::NodeId> with_own = heard.votes;
    if (std::count(with_own.begin(), with_own.end(), after.id) == 0) with_own.push_back(after.id);
    if (!is_majority(with_own)) {
      found.kind = DifferenceKind::kLeadsWithoutMajority;
      found.members = heard.votes;
      return difference(std::move(found));
    }
    if (after.own_vote != after.id) {
      found.kind = DifferenceKind::kOwnVoteNotStored;
      return difference(std::move(found));
    }
  }
  if (after.commit <= before.commit || !after.log->contains(after.commit)) return nullptr;
  found.index = after.commit;
  found.before = before.commit;
  found.members.push_back(after.id);
  for (const auto& [node, index] : heard.acknowledged) {
    if (index >= after.commit && node != after.id) found.members.push_back(node);
  }
  std::sort(found.members.begin(), found.members.end());
  if (!is_majority(found.members)) {
    found.kind = DifferenceKind::kCommitsWithoutMajority;
    return difference(std::move(found));
  }
  found.other_term = after.log->at(after.commit)->term;
  if (found.other_term == after.term) return nullptr;
  found.kind = DifferenceKind::kCommitsOldTerm;
  return difference(std::move(found));
}

}  // namespace own
