#include "app/addons/own_raft/small_cases/judge.h"

#include <algorithm>
#include <set>
#include <utility>

#include "kv/difference.h"

namespace small_cases {
namespace {

using raft::Index;
using raft::MessageType;
using words::phrase;

// ---------------------------------------------------------------- what the run shows

// Returns the node's reply to the message of this case, or null.
SentPtr own_reply(const Case& one) { return one.received ? reply_in(one, *one.received) : nullptr; }

// Returns the node for which the sender votes with this message, if any.
raft::NodeId vote_given_by(const Sent& sent) {
  if (asks_for_vote(sent)) return sent.sender.id;
  const bool grants = sent.message.type == MessageType::kVoteReply && !sent.message.reject &&
                      sent.cause && asks_for_vote(*sent.cause) &&
                      sent.cause->sender.id == sent.message.to;
  return grants ? sent.message.to : raft::kNoNode;
}

// REQUIRES: the message gives a vote.
raft::Term term_of_vote(const Sent& sent) {
  return asks_for_vote(sent) ? sent.message.term : sent.cause->message.term;
}

bool acknowledges_entries(const Sent& sent) {
  const raft::Message& reply = sent.message;
  if (reply.type != MessageType::kAppendReply || reply.reject || reply.index.value == 0)
    return false;
  // Some cores leave the term out of their replies.
  return sent.cause && is_from_leader(*sent.cause) && sent.cause->sender.id == reply.to &&
         (reply.term.value == 0 || reply.term == sent.cause->message.term);
}

// Returns the last state in which a node led this term, or null.
const NodeState* leader_in_term(const Cluster& cluster, raft::Term term) {
  for (auto one = cluster.run().rbegin(); one != cluster.run().rend(); ++one) {
    if (one->after.leads() && one->after.term == term) return &one->after;
  }
  return nullptr;
}

Index end_of_append(const raft::Message& append) {
  return append.entries.empty() ? append.index : append.entries.back()->index;
}

// Like common_end(), but a leader may send its own entries before it stores them (thesis §10.2.1).
Index agreed_end(const NodeState& node, const NodeState& leader, const raft::Message& request) {
  Index end = common_end(node, leader);
  while (end >= leader.last() && end < end_of_append(request) &&
         node.term_at(raft::next_index(end)) == request.term)
    ++end.value;
  return end;
}

// ---------------------------------------------------------------- terms

std::optional<Breach> judge_older_request(const Case& one) {
  const raft::Message& request = one.received->message;
  const SentPtr reply = own_reply(one);
  const bool agrees =
      reply && (vote_given_by(*reply) != raft::kNoNode ||
                (reply->message.type == MessageType::kAppendReply && !reply->message.reject &&
                 reply->message.index > one.after.commit));
  // A snapshot holds only committed entries, whoever sends it.
  const bool writes =
      one.after.snapshot == one.before.snapshot &&
      common_end(one.before, one.after) < std::max(one.before.last(), one.after.last());
  const bool follows = (one.before.leads() && !one.after.leads()) ||
                       (one.before.leader != request.from && one.after.leader == request.from);
  if (!agrees && !writes && !follows) return std::nullopt;
  return Breach{"obeys-older-term", "§5.1",
                phrase("{1} is in term {2}, and acts on a request of term {3}; refuse or ignore a "
                       "request of an older term",
                       one.node(), one.before.term, request.term)};
}

std::optional<Breach> judge_term(const Cluster& /*cluster*/, const Case& one) {
  const NodeState& after = one.after;
  if (one.call != Call::kStart && after.term < one.before.term) {
    return Breach{"term-goes-back", "§5.1",
                  phrase("{1} goes back from term {2} to term {3}; a term only rises", after.id,
                         one.before.term, after.term)};
  }
  if (!one.received || !(is_from_leader(*one.received) || asks_for_vote(*one.received)))
    return std::nullopt;
  const raft::Message& request = one.received->message;
  if (request.term.value == 0) return std::nullopt;
  if (request.term < one.before.term) return judge_older_request(one);
  const SentPtr reply = own_reply(one);
  const bool agrees = reply && !reply->message.reject;
  // A node that has a leader may turn a candidate away, and keep its term (thesis §4.2.3).
  if (agrees && after.term < request.term) {
    return Breach{"keeps-older-term", "§5.1",
                  phrase("{1} accepts a request of term {2}, and stays in term {3}; a node takes "
                         "over any newer term",
                         after.id, request.term, after.term)};
  }
  const bool must_follow = after.term > one.before.term || (agrees && !after.leads());
  if (must_follow && after.term == request.term &&
      (after.leads() || after.role == raft::Role::kCandidate) && is_from_leader(*one.received)) {
    return Breach{"does-not-follow", "§5.2",
                  phrase("{1} hears the leader of term {2}, and does not become a follower",
                         after.id, after.term)};
  }
  if (after.term > one.before.term && after.leads()) {
    return Breach{
        "does-not-follow", "§5.1",
        phrase("{1} takes over term {2}, and goes on leading; a newer term makes it a follower",
               after.id, after.term)};
  }
  return std::nullopt;
}

// ---------------------------------------------------------------- votes

std::optional<Breach> judge_given_vote(const Cluster& cluster, const Case& one, const Sent& sent) {
  const raft::NodeId choice = vote_given_by(sent);
  const raft::Term term = term_of_vote(sent);
  // Some cores note the leader as their vote. A vote for the winner changes nothing.
  if (one.before.term == term && one.before.leader == choice) return std::nullopt;
  const Case* forgets = nullptr;
  for (auto earlier = cluster.run().rbegin(); earlier != cluster.run().rend(); ++earlier) {
    if (earlier->node() != one.node()) continue;
    // judge_restart() has made sure that a node never falls below a term in which it has voted.
    if (earlier->after.term < term) break;
    if (earlier->before.term == term && earlier->before.vote != raft::kNoNode &&
        earlier->after.term == term && earlier->after.vote == raft::kNoNode)
      forgets = &*earlier;
    for (const SentPtr& old : earlier->sent) {
      const raft::NodeId other = vote_given_by(*old);
      if (other == raft::kNoNode || other == choice || term_of_vote(*old) != term) continue;
      if (forgets != nullptr) {
        return Breach{"votes-twice", "§5.2",
                      phrase("{1} forgets its vote for {2} in term {3}, and later votes for {4}; "
                             "only a newer term frees the vote",
                             one.node(), other, term, choice),
                      nullptr, forgets};
      }
      return Breach{"votes-twice", "§5.2",
                    phrase("{1} votes for {2} in term {3}, in which it has voted for {4}; a node "
                           "votes once in a term",
                           one.node(), choice, term, other)};
    }
  }
  return std::nullopt;
}

std::optional<Breach> judge_one_vote(const Cluster& cluster, const Case& one) {
  for (const SentPtr& sent : one.sent) {
    if (vote_given_by(*sent) == raft::kNoNode) continue;
    if (auto breach = judge_given_vote(cluster, one, *sent)) return breach;
  }
  return std::nullopt;
}

// A node may refuse any vote for an election timeout after it has had a leader, or has started
// (§6).
bool may_hold_lease(const Cluster& cluster, raft::NodeId node) {
  std::uint64_t ticks = 0;
  for (auto one = cluster.run().rbegin(); one != cluster.run().rend(); ++one) {
    if (one->node() != node) continue;
    if (one->before.leads() || one->call == Call::kStart ||
        (one->received && is_from_leader(*one->received)))
      break;
    const bool times_out =
        one->after.term > one->before.term && one->after.role == raft::Role::kCandidate;
    if (one->call == Call::kTick && (++ticks == kElectionTick || times_out)) return false;
  }
  return true;
}

std::optional<Breach> judge_compared_logs(const Cluster& cluster, const Case& one) {
  const SentPtr reply = own_reply(one);
  if (!reply || !asks_for_vote(*one.received)) return std::nullopt;
  const raft::Message& request = one.received->message;
  const NodeState& voter = one.before;
  const NodeState& candidate = one.received->sender;
  if (voter.may_have_cut || candidate.may_have_cut) return std::nullopt;
  const auto mine = last_entry_of(voter);
  const auto theirs = last_entry_of(candidate);
  const bool grants = !reply->message.reject;
  if (grants == (theirs >= mine)) return std::nullopt;
  const bool same_term = voter.term == request.term;
  // A node may repeat its vote, although the winner's entries have made its log longer since.
  if (grants && same_term && (voter.vote == candidate.id || voter.leader == candidate.id))
    return std::nullopt;
  const bool is_free = same_term && voter.vote == raft::kNoNode && voter.leader == raft::kNoNode &&
                       voter.role == raft::Role::kFollower;
  if (!grants && (!is_free || may_hold_lease(cluster, voter.id) ||
                  leader_in_term(cluster, request.term) != nullptr))
    return std::nullopt;
  if (grants == (std::pair(request.log_term, request.index) >= mine)) {
    return Breach{
        "names-wrong-last-entry", "§5.4.1",
        phrase("{1} asks for votes with the last entry {2}:{3}, but its log ends with {4}:{5}",
               candidate.id, request.index, request.log_term, theirs.second, theirs.first),
        one.received};
  }
  if (grants) {
    return Breach{
        "vote-for-older-log", "§5.4.1",
        phrase("{1} votes for {2}, whose last entry {3}:{4} is less up to date than its own, "
               "{5}:{6}; compare the last terms first, and then the indexes",
               voter.id, candidate.id, theirs.second, theirs.first, mine.second, mine.first)};
  }
  return Breach{
      "refuses-free-vote", "§5.4.1",
      phrase("{1} has not voted, and refuses {2}, whose last entry {3}:{4} is at least as up to "
             "date as its own, {5}:{6}; compare the last terms first, and then the indexes",
             voter.id, candidate.id, theirs.second, theirs.first, mine.second, mine.first)};
}

// ---------------------------------------------------------------- logs

// Asked only when the receiver has gone wrong, since a core may use the fields in its own way.
std::optional<Breach> untrue_append(const SentPtr& sent) {
  const raft::Message& append = sent->message;
  const NodeState& leader = sent->sender;
  if (append.type != MessageType::kAppend) return std::nullopt;
  bool is_true = append.index.value == 0 || leader.term_at(append.index) == append.log_term;
  Index index = append.index;
  for (const raft::EntryPtr& entry : append.entries) {
    ++index.value;
    is_true = is_true && entry->index == index &&
              (index > leader.last() || leader.term_at(index) == entry->term);
  }
  if (is_true) return std::nullopt;
  return Breach{"append-differs-from-log", "§5.3",
                phrase("{1} sends {2} an append after {3}:{4} that does not agree with its own "
                       "log; name the entry just before those that you send",
                       leader.id, append.to, append.index, append.log_term),
                sent};
}

std::optional<Breach> accepted_mismatch(const NodeState& node, const SentPtr& sent) {
  if (auto breach = untrue_append(sent)) return breach;
  const raft::Message& append = sent->message;
  if (append.type != MessageType::kAppend || append.index.value == 0 ||
      node.term_at(append.index) == append.log_term)
    return std::nullopt;
  return Breach{"accepts-mismatch", "§5.3",
                phrase("{1} accepts an append after entry {2}:{3}, which it does not have; compare "
                       "the index and the term of the previous entry",
                       node.id, append.index, append.log_term)};
}

std::optional<Breach> judge_log(const Cluster& cluster, const Case& one) {
  const NodeState& before = one.before;
  const NodeState& after = one.after;
  if (before.log == after.log) return std::nullopt;
  const Index kept = common_end(before, after);
  const Index lost = raft::next_index(kept);
  if (kept < std::min(before.commit, before.last())) {
    return Breach{"removes-entry", "§5.3",
                  phrase("{1} removes entry {2}:{3}, which it has committed", after.id, lost,
                         before.term_at(lost))};
  }
  if (!one.received || !is_from_leader(*one.received)) return std::nullopt;
  const raft::Message& request = one.received->message;
  const NodeState* leader = leader_in_term(cluster, after.term);
  if (leader == nullptr) return std::nullopt;
  if (kept < common_end(before, *leader)) {
    if (request.snapshot) {
      return Breach{"snapshot-removes-entry", "§7",
                    phrase("{1} removes entry {2}:{3} for a snapshot that matches its log; keep "
                           "the entries after such a snapshot",
                           after.id, lost, before.term_at(lost))};
    }
    return untrue_append(one.received)
        .value_or(Breach{"removes-entry", "§5.3",
                         phrase("{1} removes entry {2}:{3}, which its leader has, too; remove "
                                "entries only where they conflict",
                                after.id, lost, before.term_at(lost))});
  }
  const Index wrong = raft::next_index(agreed_end(after, *leader, request));
  if (kept == after.last() || wrong > after.last()) return std::nullopt;
  if (request.snapshot) {
    return Breach{"snapshot-keeps-conflict", "§7",
                  phrase("{1} keeps entry {2}:{3} after a snapshot that conflicts with its log; "
                         "drop the whole log then",
                         after.id, wrong, after.term_at(wrong))};
  }
  return accepted_mismatch(before, one.received)
      .value_or(Breach{"log-differs", "§5.3",
                       phrase("{1} takes entries from {2}, and then holds an entry {3}:{4} that "
                              "{2} does not have; remove a conflicting entry and all after it",
                              after.id, leader->id, wrong, after.term_at(wrong))});
}

std::optional<Breach> untrue_acknowledgement(const SentPtr& reply, const NodeState& leader) {
  if (!acknowledges_entries(*reply) || reply->cause->message.term != leader.term)
    return std::nullopt;
  const NodeState& node = reply->sender;
  const Index agreed = agreed_end(node, leader, reply->cause->message);
  if (reply->message.index <= agreed) return std::nullopt;
  Breach breach =
      accepted_mismatch(node, reply->cause)
          .value_or(Breach{
              "acknowledges-too-much", "§5.3",
              phrase("{1} acknowledges entry {2}, but its stored log agrees with that of {3} only "
                     "up to index {4}; acknowledge only what you have compared and stored",
                     node.id, reply->message.index, leader.id, agreed)});
  if (!breach.blames) breach.blames = reply;
  return breach;
}

// What a reply's index means is between a core's followers and its leaders. So a doubtful
// reply counts only once the leader has believed it, as its `match` or its commit index shows.
std::optional<Breach> judge_acknowledgement(const Cluster& cluster, const Case& one) {
  if (!one.received) return std::nullopt;
  const raft::Message& message = one.received->message;
  if (one.after.leads()) {
    const auto now = one.after.progress.find(message.from);
    const bool matches = now != one.after.progress.end() &&
                         now->second.match > common_end(cluster[message.from], one.after);
    const bool commits =
        one.after.commit > one.before.commit && !cluster.majority_has(one.after, one.after.commit);
    return matches || commits ? untrue_acknowledgement(one.received, one.after) : std::nullopt;
  }
  const SentPtr reply = own_reply(one);
  if (!reply || !acknowledges_entries(*reply)) return std::nullopt;
  const NodeState* leader = leader_in_term(cluster, message.term);
  if (leader == nullptr) return std::nullopt;
  const bool is_plain = reply->message.index == end_of_append(message) &&
                        !message.entries.empty() && message.index >= one.before.commit;
  return is_plain ? untrue_acknowledgement(reply, *leader) : std::nullopt;
}

bool refuses_fitting_append(const Case& one) {
  const SentPtr reply = own_reply(one);
  if (!reply || !reply->message.reject) return false;
  const raft::Message& append = one.received->message;
  const Index common = common_end(one.before, one.received->sender);
  return append.type == MessageType::kAppend && append.term == one.before.term &&
         append.index >= one.before.commit && append.index <= common &&
         end_of_append(append) > common;
}

// A single refusal costs only time, and a core may refuse an append that another has overtaken.
std::optional<Breach> judge_refusal(const Cluster& cluster, const Case& one) {
  constexpr std::size_t kMostRefusals = 10;
  if (!refuses_fitting_append(one)) return std::nullopt;
  std::set<const Sent*> refused;
  for (auto earlier = cluster.run().rbegin(); earlier != cluster.run().rend(); ++earlier) {
    if (earlier->node() != one.node()) continue;
    if (earlier->before.log != one.after.log) break;
    if (refuses_fitting_append(*earlier)) refused.insert(earlier->received.get());
  }
  if (refused.size() < kMostRefusals) return std::nullopt;
  const raft::Message& append = one.received->message;
  return untrue_append(one.received)
      .value_or(Breach{"refuses-fitting-append", "§5.3",
                       phrase("{1} keeps refusing appends after {2}:{3}, although its log agrees "
                              "with the leader's up to there",
                              one.node(), append.index, append.log_term)});
}

// ---------------------------------------------------------------- commits

std::optional<Breach> heartbeat_commits_too_much(const Case& one) {
  const raft::Message& beat = one.received->message;
  const Index common = common_end(one.before, one.received->sender);
  if (!kv::is_bare_heartbeat(beat) || beat.commit <= common) return std::nullopt;
  return Breach{"sends-high-commit", "§5.3",
                phrase("{1} sends a heartbeat with commit index {2} to {3}, whose log agrees with "
                       "its own only up to index {4}; send at most the follower's match",
                       beat.from, beat.commit, beat.to, common),
                one.received};
}

bool has_learnt_commit(const Cluster& cluster, const Case& one, Index commit) {
  const NodeState& node = one.after;
  // A core may show only now what it committed when it was the leader.
  const bool may_show_late = node.disk || !one.received || !is_from_leader(*one.received);
  for (auto earlier = cluster.run().rbegin(); earlier != cluster.run().rend(); ++earlier) {
    if (earlier->node() != node.id || !earlier->received) continue;
    const Sent& heard = *earlier->received;
    const bool counted = may_show_late && earlier->before.leads() && acknowledges_entries(heard);
    if ((heard.committed >= commit || counted) && common_end(node, heard.sender) >= commit)
      return true;
  }
  return false;
}

std::optional<Breach> judge_follower_commit(const Cluster& cluster, const Case& one) {
  const NodeState& node = one.after;
  const Index commit = node.commit;
  if (node.leads() || commit <= one.before.commit || has_learnt_commit(cluster, one, commit))
    return std::nullopt;
  if (one.received && is_from_leader(*one.received)) {
    const Sent& heard = *one.received;
    if (heard.message.commit >= commit && heard.committed < commit) {
      return Breach{"sends-high-commit", "§5.3",
                    phrase("{1} sends the commit index {2}, but has committed only up to index {3}",
                           heard.sender.id, heard.message.commit, heard.committed),
                    one.received};
    }
    if (auto breach = heartbeat_commits_too_much(one)) return breach;
    const SentPtr reply = own_reply(one);
    if (auto breach = accepted_mismatch(one.before, one.received);
        breach && reply && !reply->message.reject)
      return breach;
  }
  if (commit > node.last()) {
    return Breach{"commits-too-much", "§5.3",
                  phrase("{1} raises its commit index to {2}, but its stored log ends at index "
                         "{3}; commit only entries that you have compared",
                         node.id, commit, node.last())};
  }
  return Breach{
      "commits-too-much", "§5.3",
      phrase("{1} commits entry {2}:{3}, which no leader has reported as committed; commit only up "
             "to the leader's commit index, and only entries that you have compared",
             node.id, commit, node.term_at(commit))};
}

// ---------------------------------------------------------------- the disk

// Checks that this term and vote bind the node to what it has said in this message.
std::optional<Breach> broken_promise(const Sent& sent, raft::Term term, raft::NodeId vote) {
  const raft::NodeId node = sent.sender.id;
  if (const raft::NodeId choice = vote_given_by(sent); choice != raft::kNoNode) {
    const raft::Term given = term_of_vote(sent);
    if (term > given || (term == given && vote != raft::kNoNode)) return std::nullopt;
    return Breach{"vote-not-stored", "§5.2",
                  phrase("{1} votes for {2} in term {3}, but a restart loses that vote; store the "
                         "term and the vote before you send, and read both back",
                         node, choice, given)};
  }
  if (!acknowledges_entries(sent) || sent.cause->message.entries.empty() ||
      term >= sent.cause->message.term)
    return std::nullopt;
  return Breach{"term-not-stored", "§5.1",
                phrase("{1} acknowledges entries in term {2}, but a restart takes it back to term "
                       "{3}; store the term before you reply, and read it back",
                       node, sent.cause->message.term, term)};
}

std::optional<Breach> judge_restart(const Cluster& cluster, const Case& one) {
  if (one.call != Call::kStart) return std::nullopt;
  for (const Case& earlier : cluster.run()) {
    if (earlier.node() != one.node()) continue;
    for (const SentPtr& sent : earlier.sent) {
      std::optional<Breach> breach = broken_promise(*sent, one.after.term, one.after.vote);
      if (!breach) continue;
      if (earlier.before.disk == earlier.after.disk && one.after.disk) breach->blames = sent;
      return breach;
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<Breach> judge_node(const Cluster& cluster, const Case& one) {
  for (const Judge rule :
       {judge_term, judge_one_vote, judge_compared_logs, judge_log, judge_acknowledgement,
        judge_follower_commit, judge_refusal, judge_restart}) {
    if (auto breach = rule(cluster, one)) return breach;
  }
  return std::nullopt;
}

std::optional<Breach> judge_stored(const Cluster& /*cluster*/, const Case& one) {
  // Only a restart shows what a core has stored in its own format.
  if (one.after.disk) return std::nullopt;
  for (const SentPtr& sent : one.sent) {
    if (auto breach = broken_promise(*sent, one.after.stored.term, one.after.stored.vote))
      return breach;
  }
  return std::nullopt;
}

std::optional<Breach> cause_of_halt(const Case& one) {
  if (!one.received) return std::nullopt;
  if (one.before.leads()) return untrue_acknowledgement(one.received, one.before);
  if (one.received->message.commit > one.before.last()) {
    if (auto breach = heartbeat_commits_too_much(one)) return breach;
  }
  return untrue_append(one.received);
}

}  // namespace small_cases
