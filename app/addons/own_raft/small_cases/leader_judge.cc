#include "app/addons/own_raft/small_cases/leader_judge.h"

#include <algorithm>
#include <functional>

#include "app/support/words/lists.h"
#include "raft/quorum.h"

namespace small_cases {
namespace {

using words::phrase;

// Returns the node itself, and the senders of the fitting messages that it has got since the term
// began.
Nodes heard_since_term(const Cluster& cluster, raft::NodeId node, raft::Term term,
                       const std::function<bool(const Sent&)>& fits) {
  Nodes nodes{node};
  for (auto one = cluster.run().rbegin(); one != cluster.run().rend(); ++one) {
    if (one->node() != node) continue;
    if (one->after.term < term) break;
    if (!one->received) continue;
    const raft::NodeId from = one->received->message.from;
    if (std::count(nodes.begin(), nodes.end(), from) == 0 && fits(*one->received))
      nodes.push_back(from);
  }
  std::sort(nodes.begin(), nodes.end());
  return nodes;
}

Nodes known_holders(const Cluster& cluster, const NodeState& leader, raft::Index index) {
  return heard_since_term(cluster, leader.id, leader.term, [&](const Sent& sent) {
    return index <= sent.sender.last() && sent.sender.term_at(index) == leader.term_at(index);
  });
}

bool are_most_nodes(const Cluster& cluster, const Nodes& nodes) {
  return nodes.size() >= raft::majority_of(cluster.size());
}

// A core may report a commit index late, when it already has another role.
bool was_committed_before(const Cluster& cluster, const Case& one) {
  const raft::Index index = one.after.commit;
  return std::any_of(cluster.run().begin(), cluster.run().end() - 1, [&](const Case& earlier) {
    const bool was_told = earlier.received && earlier.received->message.commit >= index;
    return (earlier.after.commit >= index || was_told) &&
           earlier.after.term_at(index) == one.after.term_at(index);
  });
}

std::optional<Breach> judge_right_to_lead(const Cluster& cluster, const Case& one) {
  const auto has_led = [&one](raft::Term term) {
    return one.before.leads() && one.before.term == term;
  };
  if (one.after.leads() && !has_led(one.after.term)) {
    const Nodes votes = supporters_of(cluster, one.node(), one.after.term);
    if (!are_most_nodes(cluster, votes)) {
      return Breach{"leads-without-majority", "§5.2",
                    phrase("{1} leads term {2}, but at most {3} of {4} nodes have voted for it; "
                           "count each voter once, and only votes of this term",
                           one.node(), one.after.term, votes.size(), cluster.size())};
    }
  }
  for (const SentPtr& sent : one.sent) {
    if (!is_from_leader(*sent)) continue;
    const raft::Message& message = sent->message;
    // A request that was made in an older term may still leave.
    if (message.term != one.after.term || has_led(message.term)) continue;
    if (are_most_nodes(cluster, supporters_of(cluster, one.node(), message.term))) continue;
    return Breach{"acts-as-leader", "§5.2",
                  phrase("{1} sends {2} a leader's request in term {3}, which it has not won; "
                         "check the role before you send",
                         one.node(), message.to, message.term)};
  }
  return std::nullopt;
}

std::optional<Breach> judge_leaders_log(const Case& one) {
  if (one.before.log == one.after.log) return std::nullopt;
  const raft::Index kept = common_end(one.before, one.after);
  if (kept < one.before.last()) {
    return Breach{
        "leader-changes-log", "§5.3",
        phrase("{1} leads, and removes or replaces its entry {2}; a leader only appends to its log",
               one.node(), raft::next_index(kept))};
  }
  const raft::Index last = one.after.last();
  if (last == kept || one.after.term_at(last) == one.after.term) return std::nullopt;
  return Breach{"entry-of-other-term", "§5.3",
                phrase("{1} leads term {2}, but gives its new entry {3} the term {4}", one.node(),
                       one.after.term, last, one.after.term_at(last))};
}

std::optional<Breach> judge_counted_commit(const Cluster& cluster, const Case& one) {
  const NodeState& node = one.after;
  if (node.commit <= one.before.commit) return std::nullopt;
  // A core may report the older entries first, although an entry of its term has committed them.
  raft::Index own = node.commit;
  while (own <= node.last() && node.term_at(own) != node.term) own = raft::next_index(own);
  if (own <= node.last() && are_most_nodes(cluster, known_holders(cluster, node, own)))
    return std::nullopt;
  const Nodes holders = known_holders(cluster, node, node.commit);
  // §5.4.2 allows a leader to commit an older entry that every node has.
  if (holders.size() == cluster.size() || was_committed_before(cluster, one)) return std::nullopt;
  if (!are_most_nodes(cluster, holders)) {
    // We cannot read an index that a core keeps in a field of its own.
    Nodes unclear = heard_since_term(cluster, node.id, node.term, [&node](const Sent& sent) {
      const raft::Message& reply = sent.message;
      return reply.type == raft::MessageType::kAppendReply && !reply.reject &&
             reply.term == node.term && (reply.index.value == 0 || reply.index >= node.commit) &&
             sent.sender.last() >= node.commit && common_end(sent.sender, node) < node.commit;
    });
    std::erase(unclear, node.id);
    if (!unclear.empty()) {
      return Breach{
          "commits-without-majority", "§5.3",
          phrase("{1} commits entry {2}, where {3} has another entry; either {3} acknowledges "
                 "entries that it has not compared, or {1} counts its reply for too much",
                 node.id, node.commit, unclear.front())};
    }
    return Breach{"commits-without-majority", "§5.3",
                  phrase("{1} commits entry {2}, which it knows only on {3}, of {4} nodes; a reply "
                         "confirms only the entries of its own request, in this term",
                         node.id, node.commit, words::node_list(holders), cluster.size())};
  }
  return Breach{"commits-old-term", "§5.4.2",
                phrase("{1} commits entry {2} of term {3} by counting its copies in term {4}; a "
                       "leader counts copies only of an entry of its own term",
                       node.id, node.commit, node.term_at(node.commit), node.term)};
}

// A reply to a request of the node's earlier term as leader is still evidence for that term.
bool has_late_majority(const Cluster& cluster, const Case& one) {
  NodeState then = one.after;
  then.term = then.term_at(then.commit);
  const Nodes holders = heard_since_term(cluster, then.id, then.term, [&then](const Sent& sent) {
    return sent.sender.term == then.term && sent.sender.term_at(then.commit) == then.term;
  });
  return are_most_nodes(cluster, holders);
}

}  // namespace

Nodes supporters_of(const Cluster& cluster, raft::NodeId candidate, raft::Term term) {
  return heard_since_term(cluster, candidate, term, [term](const Sent& sent) {
    const raft::Message& reply = sent.message;
    return reply.type == raft::MessageType::kVoteReply && !reply.reject &&
           (reply.term == term || sent.sender.term == term);
  });
}

std::optional<Breach> judge_leader(const Cluster& cluster, const Case& one) {
  if (one.call == Call::kStart) return std::nullopt;
  if (auto breach = judge_right_to_lead(cluster, one)) return breach;
  if (one.after.leads()) {
    if (auto breach = judge_leaders_log(one)) return breach;
  } else if (!one.received || !raft::is_reply(one.received->message.type)) {
    return std::nullopt;
  }
  std::optional<Breach> breach = judge_counted_commit(cluster, one);
  if (breach && has_late_majority(cluster, one)) breach.reset();
  return breach;
}

}  // namespace small_cases
