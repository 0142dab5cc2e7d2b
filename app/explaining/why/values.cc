#include "app/explaining/why/values.h"

#include <algorithm>

#include "app/explaining/why/unreported.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/requests.h"
#include "app/support/characters/shortened.h"
#include "raft/quorum.h"

namespace why {
namespace {

// A node that has no value has no origin either.
Answer nothing(const Phrase& state) { return {.holds = false, .reason = state}; }

Answer role_state(const NodeView& node) {
  if (node.state != sim::NodeState::kUp || node.role == sim::RoleName::kNone) {
    return {.reason = node.state == sim::NodeState::kUp
                          ? phrase("{1} is no member of its own configuration", node.id)
                          : phrase("{1} is {2}", node.id, words::role_words(node))};
  }
  if (node.unknown.role) return not_reported(phrase("{1} does not report its role", node.id));
  if (leads(node)) return {.reason = phrase("{1} leads term {2}", node.id, node.term)};
  return {.reason = phrase("{1} is a {2}", node.id, words::role_words(node))};
}

Answer term_state(const Moment& moment, const NodeView& node) {
  if (may_have_forgotten(moment, node) || !moment.reports.terms)
    return {.reason = phrase("{1} has last reported term {2}", node.id, node.term)};
  if (node.term.value == 0) return nothing(phrase("{1} is in term {2}", node.id, node.term));
  return {.reason = phrase("{1} is in term {2}", node.id, node.term)};
}

Answer vote_state(const NodeView& node) {
  if (node.vote == raft::kNoNode)
    return nothing(phrase("{1} has no vote in term {2}", node.id, node.term));
  if (node.vote == node.id)
    return {.reason = phrase("{1} has voted for itself in term {2}", node.id, node.term)};
  return {.reason = phrase("{1} has voted for {2} in term {3}", node.id, node.vote, node.term)};
}

Answer key_state(const NodeView& node, const std::string& key) {
  if (const auto row = node.rows->find(key); row != node.rows->end()) {
    return {.reason =
                phrase("{1} has {2} = {3} from entry {4}", node.id, scenario::printed_value(key),
                       scenario::printed_value(characters::shortened(row->second.value, 60)),
                       row->second.index)};
  }
  Answer answer =
      nothing(phrase("{1} has no value for {2}", node.id, scenario::printed_value(key)));
  constexpr std::size_t kMostKeys = 10;
  std::string keys;
  std::size_t named = 0;
  for (auto row = node.rows->begin(); row != node.rows->end() && named < kMostKeys; ++row, ++named)
    keys += (named > 0 ? " " : "") + scenario::printed_value(row->first);
  if (node.rows->size() > named) keys += " …";
  if (named > 0) answer.more.push_back(phrase("its keys are {1}", keys));
  return answer;
}

Answer cell_state(const Moment& moment, const NodeView& node, raft::Index index) {
  if (const auto gap = unreported_entry(moment, node, index)) return not_reported(*gap);
  if (index < node.first) return {.reason = phrase("{1} has compacted entry {2}", node.id, index)};
  if (index > node.last) return nothing(phrase("{1}'s log ends at {2}", node.id, node.last));
  return {.reason = phrase("{1} has entry {2}", node.id,
                           print({index, analysis::term_in_log(node, index)}))};
}

Answer match_state(const NodeView& node, NodeId follower) {
  const auto is_it = [follower](const sim::ProgressView& one) { return one.node == follower; };
  const auto known = std::find_if(node.progress.begin(), node.progress.end(), is_it);
  if (known != node.progress.end() && leads(node)) {
    return {.reason = phrase("{1}'s match index for {2} is {3}", node.id, follower,
                             known->progress.match)};
  }
  return nothing(leads(node) ? phrase("{1} reports no match index for {2}", node.id, follower)
                             : phrase("{1} does not lead, so it has no match indexes", node.id));
}

Answer state_at_node(const Moment& moment, const NodeView& node, const Question& question) {
  const auto unless_unreported = [&](NodeValue value, Answer answer) {
    const auto gap = unreported(moment, node, value);
    return gap ? not_reported(*gap) : std::move(answer);
  };
  const Asks asks = question.asks;
  if (asks == Asks::kRole) return unless_unreported(NodeValue::kRole, role_state(node));
  if (asks == Asks::kTerm) return unless_unreported(NodeValue::kTerm, term_state(moment, node));
  if (asks == Asks::kVote)
    return unless_unreported(NodeValue::kVote,
                             unless_unreported(NodeValue::kTerm, vote_state(node)));
  if (asks == Asks::kCommit) {
    return unless_unreported(
        NodeValue::kCommit,
        node.commit.value == 0
            ? nothing(phrase("{1} knows of no committed entry", node.id))
            : Answer{.reason = phrase("{1}'s commit index is {2}", node.id, node.commit)});
  }
  if (asks == Asks::kApplied) {
    return unless_unreported(
        NodeValue::kApplied,
        node.applied.value == 0
            ? nothing(phrase("{1} has applied no entry", node.id))
            : Answer{.reason = phrase("{1} has applied its log up to {2}", node.id, node.applied)});
  }
  if (asks == Asks::kFirst && moment.is_trace())
    return not_reported(phrase("a trace does not report where a log begins"));
  if (asks == Asks::kFirst)
    return {.reason = phrase("{1}'s log begins at {2}", node.id, node.first)};
  if (asks == Asks::kCell) return cell_state(moment, node, question.entry.index);
  if (asks == Asks::kMatch) return match_state(node, question.peer);
  if (asks == Asks::kMembers)
    return {.reason = words::done_by(node.id, words::deed::has_members(node.config))};
  return moment.is_trace() ? value_in_trace(moment, node, question.key)
                           : key_state(node, question.key);
}

// An own core and a trace may change a value without a fact about that. An older write must not
// pass for its origin then.
void start_at_number(ValueKind kind, NodeId node, std::uint64_t shown, Walk& walk,
                     std::uint64_t which = 0) {
  const Value value{kind, node.value, which};
  if (walk.past().last_write(value).now() == shown) walk.from_value(value);
}

void start_at_role(const NodeView& node, Walk& walk) {
  using enum sim::RoleName;
  if (node.state != sim::NodeState::kUp)
    return walk.from_value({ValueKind::kRunning, node.id.value});
  if (node.role == kLearner || node.role == kNone)
    return walk.from_value({ValueKind::kMembers, node.id.value});
  const raft::Role role = node.role == kLeader      ? raft::Role::kLeader
                          : node.role == kCandidate ? raft::Role::kCandidate
                          : node.role == kFollower  ? raft::Role::kFollower
                                                    : raft::Role::kPreCandidate;
  start_at_number(ValueKind::kRole, node.id, static_cast<std::uint64_t>(role), walk);
  // That a node still leads an old term needs a reason, too.
  if (node.role == kLeader && node.term < walk.view().term) walk.lacks_other_role(node.id);
}

// A key that the node has never had is explained by the latest write that would have set it.
void start_at_key(const NodeView& node, const std::string& key, Walk& walk) {
  const auto& requests = walk.view().requests;
  const auto write = std::find_if(requests.rbegin(), requests.rend(), [&](const auto& one) {
    return sim::is_write(one.request.operation) && one.request.key == key;
  });
  const bool has_missed =
      write != requests.rend() && write->request.operation != sim::Operation::kDelete &&
      node.reason.empty() && node.rows != nullptr && node.rows->find(key) == node.rows->end() &&
      !walk.past().last_write({ValueKind::kKey, node.id.value, decisions::key_number(key)});
  has_missed ? walk.lacks_key(node.id, key, write->request.value) : walk.from_key(node.id, key);
}

void start_at_value(const Question& question, const NodeView& node, Walk& walk) {
  using enum ValueKind;
  const Asks asks = question.asks;
  if (asks == Asks::kRole) start_at_role(node, walk);
  if (asks == Asks::kTerm) start_at_number(kTerm, node.id, node.term.value, walk);
  if (asks == Asks::kVote) start_at_number(kVote, node.id, node.vote.value, walk);
  if (asks == Asks::kCommit) start_at_number(kCommit, node.id, node.commit.value, walk);
  if (asks == Asks::kApplied) start_at_number(kApplied, node.id, node.applied.value, walk);
  if (asks == Asks::kFirst) start_at_number(kFirst, node.id, node.first.value, walk);
  if (asks == Asks::kMembers) walk.from_value({kMembers, node.id.value});
  if (asks == Asks::kValue) start_at_key(node, question.key, walk);
  if (asks == Asks::kCell && question.entry.index < node.first)
    walk.from_value({kFirst, node.id.value});
  if (asks == Asks::kCell && question.entry.index >= node.first)
    walk.from_cell(node.id, question.entry.index.value);
  if (asks != Asks::kMatch) return;
  if (!leads(node)) return start_at_role(node, walk);
  if (!raft::is_member(node.config, question.peer)) walk.from_value({kMembers, node.id.value});
  for (const sim::ProgressView& peer : node.progress) {
    if (peer.node == question.peer)
      start_at_number(kMatch, node.id, peer.progress.match.value, walk, peer.node.value);
  }
}

// The node whose commit index decides whether the entry counts as committed.
NodeId committer_of(const sim::ClusterView& view, EntryId entry) {
  NodeId best = view.leader != raft::kNoNode ? view.leader : view.nodes.front().id;
  for (const NodeView& node : view.nodes) {
    if (entry_in_log(node, entry) && (leads(node) || !entry_in_log(*view.node(best), entry)))
      best = node.id;
  }
  return best;
}

void start_at_lag(const NodeView& node, Walk& walk) {
  const sim::ClusterView& view = walk.view();
  const NodeView* ahead = view.node(view.leader);
  for (const NodeView& other : view.nodes) {
    if (view.leader == raft::kNoNode && (ahead == nullptr || has_newer_log(other, *ahead)))
      ahead = &other;
  }
  if (ahead->last.value > 0)
    walk.lacks_entry(ValueKind::kApplied, node.id,
                     {ahead->last, analysis::term_in_log(*ahead, ahead->last)});
}

// Returns the entry of the latest write to the key that was answered before the read began.
Cell write_before(const sim::RequestView& read, const Walk& walk) {
  const sim::RequestView* latest = nullptr;
  for (const sim::RequestView& one : walk.view().requests) {
    if (sim::is_write(one.request.operation) && one.request.key == read.request.key &&
        one.outcome == sim::Outcome::kOk && one.output != "false" &&
        one.return_event < read.call_event &&
        (latest == nullptr || one.return_event > latest->return_event))
      latest = &one;
  }
  if (latest == nullptr) return {};
  const Written reply =
      walk.past().last_write({ValueKind::kReply, latest->answered.value, latest->id});
  return reply && !reply.by->indexes.empty() ? walk.past().last_copy(*latest, reply.by->indexes.low)
                                             : Cell();
}

}  // namespace

Answer state_of_value(const Moment& moment, const Question& question) {
  if (question.asks == Asks::kDecision) return {};
  if (question.asks == Asks::kAnswer) {
    if (moment.is_trace()) return request_in_trace();
    const sim::RequestView& request = moment.view.requests[question.request - 1];
    return {.holds = request.outcome != sim::Outcome::kPending,
            .reason = phrase("the outcome for c{1} is “{2}”", request.client,
                             words::result_label(request))};
  }
  const NodeView& node = *moment.view.node(question.node);
  Answer answer = state_at_node(moment, node, question);
  if (node.state != sim::NodeState::kDown || !answer.reported || question.asks == Asks::kRole)
    return answer;
  if (!node.reason.empty())
    return nothing(phrase("{1} is down, and its disk cannot be read", node.id));
  answer.more.push_back(moment.is_trace()
                            ? phrase("{1} is down", node.id)
                            : phrase("{1} is down, so this is what its disk holds", node.id));
  return answer;
}

void start_at_answer(const sim::RequestView& request,
                     const std::optional<std::optional<std::string>>& expected, Walk& walk) {
  if (request.outcome != sim::Outcome::kOk) return walk.lacks_answer(request);
  const Written reply =
      walk.past().last_write({ValueKind::kReply, request.answered.value, request.id});
  walk.from_decision(reply.by);
  if (!reply || (!expected && !sim::is_read(request.request.operation))) return;
  walk.go_before(*reply.by);
  if (expected) return walk.lacks_key(request.answered, request.request.key, *expected);
  // A stale read is explained by the write that it has missed.
  if (!walk.lacks_effect(ValueKind::kKey, request.answered, write_before(request, walk)))
    walk.from_key(request.answered, request.request.key, 1);
}

void start_walk(const Answer& answer, Walk& walk) {
  const sim::ClusterView& view = walk.view();
  const Question& question = answer.question;
  const NodeView* node = view.node(question.node);
  const Asks asks = question.asks;
  if (!answer.reported) return;
  if (asks == Asks::kDecision) {
    walk.from_decision(walk.past().reader().at({question.event, question.number}));
  } else if (asks == Asks::kAnswer || asks == Asks::kNotAnswered) {
    start_at_answer(view.requests[question.request - 1], {}, walk);
  } else if (!asks_for_missing_thing(question)) {
    start_at_value(question, *node, walk);
  } else if (asks == Asks::kNoLeader || asks == Asks::kNotLeader) {
    answer.holds ? walk.lacks_office(question.node)
                 : start_at_role(node != nullptr ? *node : *view.node(view.leader), walk);
  } else if (answer.holds && asks == Asks::kBehind) {
    start_at_lag(*node, walk);
  } else if (answer.holds) {
    walk.lacks_entry(asks == Asks::kNotApplied ? ValueKind::kApplied : ValueKind::kCommit,
                     node != nullptr ? node->id : committer_of(view, question.entry),
                     question.entry);
  }
}

}  // namespace why
