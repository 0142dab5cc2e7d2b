#include "app/explaining/why/ballots.h"

#include <algorithm>

#include "raft/quorum.h"

namespace why {
namespace {

bool lists(const std::vector<NodeId>& nodes, NodeId node) {
  return std::count(nodes.begin(), nodes.end(), node) != 0;
}

bool turns_down(const raft::Event& event) {
  return event.kind == raft::EventKind::kVoteRefused ||
         (event.kind == raft::EventKind::kMessageIgnored &&
          event.reason == raft::Reason::kLeaseNotExpired);
}

Phrase refusal(const Fact& fact) {
  const raft::Event& event = fact.core;
  const Phrase refused = phrase("{1} refused {2}", fact.node, event.peer);
  const auto because = [&](const Phrase& reason) {
    return phrase("{1}, because {2}", refused, reason);
  };
  switch (event.reason) {
    case raft::Reason::kLogOlder:
      return because(phrase("its own last entry {1} is newer than {2}'s {3}",
                            print({event.other_index, event.other_term}), event.peer,
                            print({event.index, event.term})));
    case raft::Reason::kAlreadyVoted:
      return because(event.voted_for == fact.node
                         ? phrase("it has voted for itself")
                         : phrase("it has voted for {1}", event.voted_for));
    case raft::Reason::kLeaderHeard:
    case raft::Reason::kLeaseNotExpired:
      return because(phrase("it believes that a leader is still alive"));
    case raft::Reason::kTermOlder:
      return because(phrase("it is already in term {1}", event.other_term));
    default:
      return refused;
  }
}

}  // namespace

Election::Election(const Moment& moment, const NodeView& candidate)
    : moment_(moment),
      candidate_(candidate),
      start_(moment.latest([&](const Fact& fact) {
        return fact.node == candidate.id && fact.kind == FactKind::kRole &&
               (fact.core.role == raft::Role::kCandidate ||
                fact.core.role == raft::Role::kPreCandidate);
      })),
      pre_vote_(start_ != nullptr ? start_->core.role == raft::Role::kPreCandidate
                                  : candidate.role == sim::RoleName::kPreCandidate),
      term_{candidate.term.value + (pre_vote_ ? 1 : 0)} {}

const Fact* Election::latest(const std::function<bool(const Fact&)>& fits) const {
  return moment_.latest(fits, start_ != nullptr ? start_->id : 0);
}

bool Election::is_request(const raft::Message* message) const {
  return message != nullptr && message->term == term_ &&
         message->type == (pre_vote_ ? raft::MessageType::kPreVote : raft::MessageType::kVote);
}

bool Election::is_reply(const raft::Message* message) const {
  return message != nullptr && message->term == term_ && !message->reject &&
         message->type ==
             (pre_vote_ ? raft::MessageType::kPreVoteReply : raft::MessageType::kVoteReply);
}

bool Election::has_vote(NodeId voter) const {
  return lists(candidate_.votes.granted, voter) ||
         latest([&](const Fact& fact) {
           return fact.node == candidate_.id && fact.has_core &&
                  fact.core.kind == raft::EventKind::kVoteCounted && fact.core.peer == voter &&
                  fact.core.granted;
         }) != nullptr;
}

NodeLine Election::line(const NodeView& voter) const {
  const NodeId id = voter.id, candidate = candidate_.id;
  if (!raft::is_voter(candidate_.config, id))
    return {id, Standing::kWaits, phrase("{1} is not a voter", id)};
  const Fact* decision = latest([&](const Fact& fact) {
    return fact.node == id && fact.has_core && fact.core.peer == candidate &&
           (turns_down(fact.core) || fact.core.kind == raft::EventKind::kVoteGranted);
  });
  if (has_vote(id)) {
    return {id, Standing::kVoted,
            id == candidate ? phrase("{1} has counted its own vote", id)
                            : phrase("{1} has counted the vote of {2}", candidate, id),
            cause_of(id == candidate ? start_ : decision)};
  }
  if (decision != nullptr && turns_down(decision->core))
    return {id, Standing::kRefused, refusal(*decision), cause_of(decision)};
  if (lists(candidate_.votes.rejected, id))
    return {id, Standing::kRefused, phrase("{1} refused {2}", id, candidate)};
  const sim::MessageView* reply = moment_.message([&](const sim::MessageView& one) {
    return goes(one, id, candidate) && is_reply(one.message);
  });
  if (reply == nullptr) return unanswered(voter);
  NodeLine line = travelling(moment_, id, *reply);
  line.text = phrase("{1} has said yes to {2}, and {3}", id, candidate, line.text);
  return line;
}

NodeLine Election::unanswered(const NodeView& voter) const {
  const NodeId id = voter.id, candidate = candidate_.id;
  if (auto line = not_running(moment_, voter)) return *line;
  // A pre-vote is not stored, but waits for earlier writes.
  if (id == candidate)
    return writing(moment_, voter, pre_vote_ ? phrase("its latest changes") : phrase("its vote"));
  const sim::MessageView* request = moment_.message([&](const sim::MessageView& one) {
    return goes(one, candidate, id) && is_request(one.message);
  });
  if (auto line = blocked(moment_, id, candidate)) return *line;
  if (request != nullptr) return travelling(moment_, id, *request);
  const Fact* drop = latest([&](const Fact& fact) {
    return fact.kind == FactKind::kDrop &&
           ((goes(fact, candidate, id) && is_request(fact.content.get())) ||
            (goes(fact, id, candidate) && is_reply(fact.content.get())));
  });
  if (drop != nullptr) return lost(id, *drop);
  if (voter.term > term_) {
    return {id, Standing::kRefused, phrase("{1} is already in term {2}", id, voter.term),
            cause_of(moment_.latest(id, FactKind::kTerm))};
  }
  const bool voted = !pre_vote_ && voter.term == term_ && voter.vote == candidate;
  if (voted && (voter.pending_epochs > 0 || voter.disk_full))
    return writing(moment_, voter, phrase("its vote"));
  return {id, Standing::kNotSentYet, phrase("{1} has sent {2} no vote", id, candidate)};
}

std::vector<NodeLine> Election::lines() const {
  std::vector<NodeLine> lines;
  for (const NodeView& voter : moment_.view.nodes) lines.push_back(line(voter));
  return lines;
}

}  // namespace why
