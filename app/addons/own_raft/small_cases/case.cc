#include "app/addons/own_raft/small_cases/case.h"

#include <algorithm>

namespace small_cases {
namespace {

using raft::MessageType;
using words::Phrase;
using words::phrase;

// Writes entries as INDEX:TERM, as scenarios do.
std::string entries_text(const NodeState::Log& entries, std::size_t from = 0) {
  constexpr std::size_t kMostShown = 10;
  std::string out;
  if (entries.size() > from + kMostShown) {
    from = entries.size() - kMostShown;
    out = "…";
  }
  for (std::size_t i = from; i < entries.size(); ++i) {
    if (!out.empty()) out += ' ';
    out += std::to_string(entries[i]->index.value) + ":" + std::to_string(entries[i]->term.value);
  }
  return "[" + out + "]";
}

Phrase role_words(const NodeState& node) {
  if (node.leads()) return phrase("leader in term {1}", node.term);
  if (node.role != raft::Role::kFollower) return phrase("candidate in term {1}", node.term);
  if (node.vote == raft::kNoNode) return phrase("follower in term {1} without a vote", node.term);
  return phrase("follower in term {1} that voted for {2}", node.term, node.vote);
}

Phrase state_words(const NodeState& node) {
  const std::string log = entries_text(*node.log, node.snapshot.value);
  if (node.snapshot.value == 0)
    return phrase("log {1}, commit index {2}, {3}", log, node.commit, role_words(node));
  return phrase("snapshot up to {1}:{2}, log {3}, commit index {4}, {5}", node.snapshot,
                node.term_at(node.snapshot), log, node.commit, role_words(node));
}

Phrase message_words(const raft::Message& m) {
  switch (m.type) {
    case MessageType::kVote:
      return phrase("a vote request of term {1} with the last entry {2}:{3}", m.term, m.index,
                    m.log_term);
    case MessageType::kVoteReply:
      return m.reject ? phrase("a refusal in term {1}", m.term)
                      : phrase("a vote in term {1}", m.term);
    case MessageType::kAppend:
      return phrase("an append of term {1} with {2} after {3}:{4} and commit index {5}", m.term,
                    entries_text(m.entries), m.index, m.log_term, m.commit);
    case MessageType::kAppendReply:
      if (!m.reject && m.index.value == 0) return phrase("an acknowledgement in term {1}", m.term);
      return m.reject ? phrase("a refusal in term {1}", m.term)
                      : phrase("an acknowledgement up to entry {1} in term {2}", m.index, m.term);
    case MessageType::kHeartbeat:
      return phrase("a heartbeat of term {1} with commit index {2}", m.term, m.commit);
    case MessageType::kSnapshot:
      return phrase("a snapshot up to {1}:{2}, sent in term {3}", m.snapshot->index,
                    m.snapshot->term, m.term);
    case MessageType::kHeartbeatReply:
      return phrase("a reply to a heartbeat in term {1}", m.term);
    default:
      return phrase("a {1} message of term {2}", raft::scenario_name(m.type), m.term);
  }
}

Phrase call_words(const Case& one) {
  switch (one.call) {
    case Call::kStart:
      return phrase("{1} starts from its disk", one.node());
    case Call::kTick:
      return phrase("{1} gets a tick", one.node());
    case Call::kCampaign:
      return phrase("{1} is told to start an election", one.node());
    case Call::kPropose:
      return phrase("{1} gets a client's command", one.node());
    case Call::kCompact:
      return phrase("{1} is told to compact its log", one.node());
    case Call::kStep:
      break;
  }
  return phrase("{1} gets from {2}: {3}", one.node(), one.received->sender.id,
                message_words(one.received->message));
}

}  // namespace

raft::Term NodeState::term_at(raft::Index index) const {
  return index.value == 0 || index > last() ? raft::Term{} : (*log)[index.value - 1]->term;
}

raft::Index common_end(const NodeState& one, const NodeState& other) {
  if (one.log == other.log) return one.last();
  const auto differs =
      std::mismatch(one.log->begin(), one.log->end(), other.log->begin(), other.log->end(),
                    [](const raft::EntryPtr& a, const raft::EntryPtr& b) {
                      return a.get() == b.get() || *a == *b;
                    });
  return {static_cast<std::uint64_t>(differs.first - one.log->begin())};
}

std::pair<raft::Term, raft::Index> last_entry_of(const NodeState& node) {
  return {node.term_at(node.last()), node.last()};
}

bool is_from_leader(const Sent& sent) {
  const MessageType type = sent.message.type;
  return type == MessageType::kAppend || type == MessageType::kHeartbeat ||
         type == MessageType::kSnapshot;
}

bool asks_for_vote(const Sent& sent) {
  return sent.message.type == MessageType::kVote && sent.message.term == sent.sender.term &&
         sent.sender.role == raft::Role::kCandidate;
}

bool is_reply_to(const raft::Message& message, const Sent& request) {
  return message.to == request.sender.id && raft::is_reply(message.type) &&
         !raft::is_reply(request.message.type) &&
         (request.message.type == MessageType::kVote) == (message.type == MessageType::kVoteReply);
}

SentPtr reply_in(const Case& one, const Sent& request) {
  for (auto sent = one.sent.rbegin(); sent != one.sent.rend(); ++sent) {
    if (is_reply_to((*sent)->message, request)) return *sent;
  }
  return nullptr;
}

Phrase why(const Failure& failure) {
  const Breach& breach = failure.breach;
  return breach.cite.empty() ? breach.text : phrase("{1} ({2})", breach.text, breach.cite);
}

std::vector<Phrase> describe(const Case& one) {
  std::vector<Phrase> lines{phrase("{1} before: {2}", one.node(), state_words(one.before))};
  const SentPtr heard = one.sent.empty() ? one.received : one.sent.front()->cause;
  if (heard)
    lines.push_back(phrase("{1}, the sender: {2}", heard->sender.id, state_words(heard->sender)));
  if (heard && !one.received)
    lines.push_back(call_words({.call = Call::kStep, .received = heard, .before = one.before}));
  lines.push_back(call_words(one));
  if (one.answers.size() < one.calls.size()) {
    lines.push_back(phrase("the program of {1} does not answer", one.node()));
    return lines;
  }
  constexpr std::size_t kMostMessages = 4;
  for (std::size_t i = 0; i < std::min(one.sent.size(), kMostMessages); ++i) {
    const raft::Message& message = one.sent[i]->message;
    lines.push_back(
        phrase("{1} sends to {2}: {3}", one.node(), message.to, message_words(message)));
  }
  if (one.sent.empty()) lines.push_back(phrase("{1} sends nothing", one.node()));
  lines.push_back(phrase("{1} afterwards: {2}", one.node(), state_words(one.after)));
  return lines;
}

std::vector<Phrase> describe(const Failure& failure) {
  std::vector<Phrase> lines = describe(failure.run[failure.deciding]);
  const Case& last = failure.run.back();
  if (last.received && last.received == failure.breach.blames &&
      !raft::is_reply(last.received->message.type))
    lines.push_back(phrase("{1}, the receiver: {2}", last.node(), state_words(last.before)));
  return lines;
}

}  // namespace small_cases
