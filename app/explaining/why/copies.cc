#include "app/explaining/why/copies.h"

#include "app/explaining/why/elections.h"
#include "app/explaining/why/logs.h"
#include "app/explaining/why/members.h"
#include "app/explaining/why/unreported.h"
#include "raft/quorum.h"

namespace why {
namespace {

using raft::MessageType;

bool carries(const raft::Message* message, EntryId entry) {
  if (message == nullptr || message->type != MessageType::kAppend) return false;
  return message->index < entry.index &&
         entry.index.value <= message->index.value + message->entries.size();
}

bool confirms(const raft::Message* message, EntryId entry) {
  return message != nullptr && message->type == MessageType::kAppendReply && !message->reject &&
         message->index >= entry.index;
}

// Adds the leader's next index for the node, if an own core reports it.
Phrase with_next(const Moment& moment, const NodeView& leader, NodeId node, const Phrase& text) {
  const raft::Progress* progress = progress_of(leader, node);
  if (moment.is_built_in() || progress == nullptr || progress->next.value == 0) return text;
  return phrase("{1}; {2}", text,
                phrase("{1}'s next index for {2} is {3}", leader.id, node, progress->next));
}

// Follows one entry from the leader to one other node.
class Delivery {
 public:
  Delivery(const Moment& moment, const NodeView& leader, const NodeView& node, EntryId entry)
      : moment_(moment), leader_(leader), node_(node), entry_(entry) {}

  NodeLine line() const {
    if (counts_copy(moment_, leader_, node_.id, entry_.index)) return counted();
    const sim::MessageView* answer = moment_.message([this](const sim::MessageView& one) {
      return comes_back(one) && confirms(one.message, entry_);
    });
    if (answer != nullptr) {
      NodeLine line = travelling(moment_, node_.id, *answer);
      // A mistake lets a node answer too early, and a disk can lose what it had.
      const bool stored = !node_.unknown.durable && !node_.disk_lies &&
                          has_entry(moment_, node_, entry_) && node_.durable >= entry_.index;
      line.text =
          stored
              ? phrase("{1} has stored entry {2}, and {3}", node_.id, entry_.index, line.text)
              : phrase("{1} has confirmed entry {2}, and {3}", node_.id, entry_.index, line.text);
      return line;
    }
    if (auto line = not_running(moment_, node_)) return *line;
    if (!raft::is_member(leader_.config, node_.id)) {
      return say(Standing::kWaits, phrase("{1}, so {2} sends it nothing",
                                          *no_voter(moment_, leader_, node_.id), leader_.id));
    }
    if (node_.term > leader_.term) {
      return closed(moment_, node_.id, leader_.id, node_.id)
          .value_or(in_newer_term(moment_, leader_, node_));
    }
    if (!has_entry(moment_, node_, entry_)) return not_arrived();
    if (const Fact* ack = moment_.is_built_in()
                              ? nullptr
                              : acknowledgement_of(moment_, leader_, node_.id, entry_.index)) {
      return say(
          Standing::kIgnored,
          phrase(
              "{1} has received {2}'s acknowledgement of entry {3}, but does not count that copy",
              leader_.id, node_.id, entry_.index),
          ack);
    }
    if (node_.durable < entry_.index) return writing_entry(moment_, node_, entry_.index);
    return not_confirmed();
  }

 private:
  NodeLine say(Standing standing, const Phrase& text, const Fact* fact = nullptr) const {
    return {node_.id, standing, text, cause_of(fact)};
  }
  bool goes_out(const sim::MessageView& one) const {
    return goes(one, leader_.id, node_.id) && one.term == leader_.term;
  }
  bool comes_back(const sim::MessageView& one) const {
    return goes(one, node_.id, leader_.id) && one.term == leader_.term;
  }

  NodeLine counted() const {
    // The first answer that covered the entry is the one that counted.
    const Fact* first = nullptr;
    for (const Fact& fact : moment_.facts) {
      if (fact.node == leader_.id && fact.term == leader_.term && fact.has_core &&
          fact.core.kind == raft::EventKind::kProgressChanged && fact.core.peer == node_.id &&
          fact.core.index >= entry_.index) {
        first = &fact;
        break;
      }
    }
    if (!moment_.is_built_in())
      first = acknowledgement_of(moment_, leader_, node_.id, entry_.index);
    if (node_.config.voters.empty() && !is_up(node_) && !node_.reason.empty()) {
      return say(not_running(moment_, node_)->standing,
                 phrase("{1} counts {2}'s copy of entry {3}, but {2}'s disk cannot be read",
                        leader_.id, node_.id, entry_.index),
                 first);
    }
    if (!has_entry(moment_, node_, entry_)) {
      return say(Standing::kLacksIt,
                 phrase("{1} counts {2}'s copy of entry {3}, although {2} does not have it",
                        leader_.id, node_.id, entry_.index),
                 first);
    }
    return say(Standing::kHasIt,
               phrase("{1} knows that {2} has entry {3}", leader_.id, node_.id, entry_.index),
               first);
  }

  // The node has the entry on its disk, and no message in flight says so.
  NodeLine not_confirmed() const {
    const Fact* drop = loss_unless_repaired(node_.id, leader_.id, confirms);
    std::optional<NodeLine> line = closed(moment_, node_.id, node_.id, leader_.id);
    if (!line && !moment_.is_built_in()) {
      if (auto refused = refusals_after(drop)) return *refused;
    }
    if (!line && drop != nullptr) line = lost(moment_, node_.id, *drop);
    if (!line) line = closed(moment_, node_.id, leader_.id, node_.id);
    if (!line) {
      const sim::MessageView* append = moment_.message(
          [this](const sim::MessageView& one) { return goes_out(one) && one.type == "append"; });
      if (append != nullptr) line = travelling(moment_, node_.id, *append);
    }
    // An answer waits for all earlier writes, such as that of the leader's term.
    if (!line && node_.pending_epochs > 0 && node_.term == leader_.term)
      line = writing(moment_, node_, phrase("its latest changes"));
    if (!line && moment_.is_trace()) {
      line = say(Standing::kHasIt,
                 phrase("the trace does not report that {1} has heard of that", leader_.id));
    }
    if (!line) line = say(Standing::kNotSentYet, phrase("it has not told {1} yet", leader_.id));
    line->text = phrase("{1} has entry {2}, but {3}", node_.id, entry_.index, line->text);
    return *line;
  }

  // Returns the loss of the latest message that fits, or null if that one arrived.
  const Fact* loss_unless_repaired(NodeId from, NodeId to,
                                   bool (*fits)(const raft::Message*, EntryId)) const {
    const Fact* last = moment_.latest([&](const Fact& fact) {
      return (fact.kind == FactKind::kDrop || fact.kind == FactKind::kReceive) &&
             goes(fact, from, to) && fits(fact.content.get(), entry_) &&
             fact.content->term == leader_.term;
    });
    return last != nullptr && last->kind == FactKind::kDrop ? last : nullptr;
  }

  // Returns the line about the node's refusals, unless a message was lost after them.
  std::optional<NodeLine> refusals_after(const Fact* loss) const {
    std::optional<NodeLine> line = refusal_line(moment_, leader_, node_);
    return line && (loss == nullptr || loss->id < line->cause->fact) ? line : std::nullopt;
  }

  // The user's leader may not repair a loss, and the user's follower may not keep what arrives. So
  // this line rests on what became of the latest message with the entry.
  NodeLine not_arrived_by_messages(const Fact* loss) const {
    // An own core gets no message until its last write is done.
    if (has_full_disk(node_)) return writing(moment_, node_, phrase("its latest changes"));
    if (auto refused = refusals_after(loss)) return *refused;
    if (entry_.index <= leader_.snapshot_index) return snapshot();
    const Fact* last = moment_.latest([this](const Fact& fact) {
      return goes(fact, leader_.id, node_.id) && fact.kind != FactKind::kDuplicate &&
             carries(fact.content.get(), entry_) && fact.content->term == leader_.term;
    });
    if (last == nullptr) {
      return say(Standing::kNotSentYet,
                 with_next(moment_, leader_, node_.id,
                           moment_.is_trace()
                               ? phrase("the trace reports no message that brings {1} entry {2}",
                                        node_.id, entry_.index)
                               : phrase("{1} lacks entry {2}, and no message in flight carries it",
                                        node_.id, entry_.index)));
    }
    if (last->kind == FactKind::kReceive) {
      return say(Standing::kLacksIt,
                 phrase("{1} received entry {2} in {3} at tick {4}, but does not have it", node_.id,
                        entry_.index, message_name(last), tick_text(last->at)),
                 last);
    }
    if (last->kind == FactKind::kSend) {
      return say(
          Standing::kOnItsWay,
          phrase("{1} sent entry {2} to {3} at tick {4}, and the trace does not report its arrival",
                 leader_.id, entry_.index, node_.id, tick_text(last->at)),
          last);
    }
    return say(
        Standing::kNotSentYet,
        with_next(moment_, leader_, node_.id,
                  phrase("{1} has not sent entry {2} to {3} again since m{4} was lost at tick {5}",
                         leader_.id, entry_.index, node_.id, last->message, tick_text(last->at))),
        last);
  }

  NodeLine not_arrived() const {
    const sim::MessageView* carrier = moment_.message([this](const sim::MessageView& one) {
      return goes_out(one) && carries(one.message, entry_);
    });
    const Fact* loss = loss_unless_repaired(leader_.id, node_.id, carries);
    const bool refuses_again = refusals_of(moment_, leader_, node_.id).size() > 1;
    if (carrier != nullptr &&
        analysis::on_link(moment_.view, leader_.id, node_.id).flow() != analysis::Flow::kBlocked) {
      NodeLine line = travelling(moment_, node_.id, *carrier);
      if (auto refused = refusals_after(loss); refused && refuses_again && !moment_.is_built_in())
        return *refused;
      if (loss == nullptr) return line;
      return say(line.standing,
                 phrase("{1}, and now {2}", lost(moment_, node_.id, *loss).text, line.text), loss);
    }
    if (auto line = blocked(moment_, node_.id, leader_.id)) {
      if (loss != nullptr) line->cause = cause_of(loss);
      return *line;
    }
    if (!moment_.is_built_in()) return not_arrived_by_messages(loss);
    const raft::Progress* progress = progress_of(leader_, node_.id);
    const bool needs_snapshot =
        progress != nullptr && (progress->state == raft::ProgressState::kSnapshot ||
                                progress->next <= leader_.snapshot_index);
    if (needs_snapshot) return snapshot();
    if (auto refused = refusals_after(loss); refused && refuses_again) return *refused;
    // A loss comes first, because the node then refuses later appends, too.
    if (loss != nullptr) return lost(moment_, node_.id, *loss);
    const Fact* refusal = moment_.latest([this](const Fact& fact) {
      return fact.node == node_.id && fact.term == leader_.term && fact.has_core &&
             fact.core.kind == raft::EventKind::kAppendRefused && fact.core.peer == leader_.id &&
             fact.core.reason != raft::Reason::kTermOlder;
    });
    const EntryId previous = refusal ? EntryId{refusal->core.index, refusal->core.term} : EntryId{};
    if (refusal == nullptr || has_entry(moment_, node_, previous)) return not_sent(progress);
    return say(Standing::kRefused,
               phrase("{1} refused {2}'s append, because it lacks entry {3}", node_.id, leader_.id,
                      print(previous)),
               refusal);
  }

  NodeLine snapshot() const {
    if (has_entry(moment_, node_, {leader_.snapshot_index, leader_.snapshot_term})) {
      return say(
          Standing::kNotSentYet,
          phrase("{1} has the entries that {2} has compacted, but {2} does not know that yet",
                 node_.id, leader_.id));
    }
    const Phrase needs = phrase("{1} needs a snapshot, because {2} has compacted entries 1–{3}",
                                node_.id, leader_.id, leader_.snapshot_index);
    const Fact* compaction = moment_.latest([this](const Fact& fact) {
      const auto* note = std::get_if<kv::Note>(&fact.detail);
      return fact.node == leader_.id && note != nullptr && note->kind == kv::NoteKind::kCompacted;
    });
    for (const kv::TransferStatus& transfer : leader_.transfers) {
      if (transfer.to != node_.id || transfer.waiting) continue;
      return say(
          Standing::kOnItsWay,
          phrase("{1}; it has confirmed {2} of {3} chunks", needs, transfer.acked, transfer.count),
          compaction);
    }
    return say(Standing::kNotSentYet, needs, compaction);
  }

  NodeLine not_sent(const raft::Progress* progress) const {
    // In figure 2, a leader stays in that state after it has found the match.
    const bool has_found = progress != nullptr && leader_.options.is_figure_2() &&
                           progress->next == raft::next_index(progress->match);
    if (progress != nullptr && progress->state == raft::ProgressState::kProbe && !has_found) {
      return say(
          Standing::kNotSentYet,
          phrase("{1} is still finding out where {2}'s log matches its own", leader_.id, node_.id));
    }
    if (progress != nullptr && progress->next <= entry_.index) {
      return say(Standing::kNotSentYet,
                 phrase("{1} waits until {2} has confirmed earlier entries", leader_.id, node_.id));
    }
    return say(
        Standing::kNotSentYet,
        phrase("{1} lacks entry {2}, and no message in flight carries it", node_.id, entry_.index));
  }

  const Moment& moment_;
  const NodeView& leader_;
  const NodeView& node_;
  EntryId entry_;
};

// True if the disk may lack what the node has stored. A node sees damage only when it reads it.
bool doubts_disk(const Moment& moment, const NodeView& node) {
  const auto damages_log = [&](const Fact& fact) {
    const auto* fault = std::get_if<sim::DiskFault>(&fact.detail);
    return fact.node == node.id && fault != nullptr &&
           (fault->kind == sim::DiskFaultKind::kRotLog ||
            fault->kind == sim::DiskFaultKind::kMisdirect);
  };
  const Fact* restart = moment.latest(node.id, FactKind::kRestart);
  return node.disk_lies || moment.latest(damages_log, restart != nullptr ? restart->id : 0);
}

// Describes what the node itself holds, whatever a leader knows.
NodeLine own_copy(const Moment& moment, const NodeView& node, EntryId entry) {
  const bool has = has_entry(moment, node, entry);
  const bool stored = has && node.durable >= entry.index && !node.unknown.durable;
  if (auto line = not_running(moment, node)) {
    if (stored && !doubts_disk(moment, node))
      line->text = phrase("{1}; its disk has entry {2}", line->text, print(entry));
    return *line;
  }
  if (const auto gap = unreported_entry(moment, node, entry.index))
    return {node.id, Standing::kWaits, *gap};
  // A trace does not report that an applied entry was compacted.
  const bool may_be_compacted =
      moment.is_trace() && node.first <= entry.index && entry.index <= node.applied;
  if (has && (node.unknown.durable || may_be_compacted || (stored && doubts_disk(moment, node))))
    return {node.id, Standing::kHasIt, phrase("{1} has entry {2}", node.id, print(entry))};
  if (stored) {
    return {
        node.id, Standing::kHasIt,
        entry.index < node.first
            ? phrase("{1} has entry {2} in the compacted part of its log", node.id, print(entry))
            : phrase("{1} has entry {2} on its disk", node.id, print(entry))};
  }
  if (has) return writing_entry(moment, node, entry.index);
  const raft::Term other = term_at(moment, node, entry.index);
  if (other.value != 0 && entry.term.value == 0 && moment.is_trace())
    return {node.id, Standing::kWaits,
            phrase("{1} has entry {2}", node.id, print({entry.index, other}))};
  return {node.id, Standing::kLacksIt,
          other.value == 0
              ? phrase("{1}'s log ends at index {2}", node.id, node.last)
              : phrase("{1} has entry {2} instead", node.id, print({entry.index, other}))};
}

}  // namespace

std::optional<NodeLine> refusal_line(const Moment& moment, const NodeView& leader,
                                     const NodeView& node) {
  const std::vector<const Fact*> refusals = refusals_of(moment, leader, node.id);
  if (refusals.empty()) return std::nullopt;
  const std::string first = tick_text(refusals.front()->at);
  Phrase text = refusals.size() == 1
                    ? phrase("{1} refused an append of {2} at tick {3}", node.id, leader.id, first)
                    : phrase("{1} has refused {2} appends of {3} since tick {4}", node.id,
                             refusals.size(), leader.id, first);
  const Fact* request = request_behind(moment, *refusals.back());
  const EntryId previous =
      request != nullptr ? EntryId{request->content->index, request->content->log_term} : EntryId{};
  if (previous.index.value != 0 && previous.index != kUnreportedIndex &&
      previous.term != kUnreportedTerm && previous.term.value != 0 &&
      !unreported_entry(moment, node, previous.index)) {
    text = has_entry(moment, node, previous)
               ? phrase("{1}, although it has the previous entry, {2}", text, print(previous))
               : phrase("{1}, and it lacks the previous entry, {2}", text, print(previous));
  }
  return NodeLine{node.id, Standing::kRefused, with_next(moment, leader, node.id, text),
                  cause_of(refusals.back())};
}

void tell_removal(const Moment& moment, const NodeView& node, EntryId entry, Answer& answer) {
  const Fact* removal = moment.is_built_in() ? nullptr : removal_of(moment, node.id, entry);
  if (removal == nullptr) return;
  add_event(answer, removal);
  answer.more.push_back(phrase("{1} removed entry {2} from its log at tick {3}", node.id,
                               print(entry), tick_text(removal->at)));
}

NodeLine in_newer_term(const Moment& moment, const NodeView& leader, const NodeView& node) {
  const Fact* turned_down = moment.latest([&](const Fact& fact) {
    return fact.node == node.id && fact.has_core && fact.core.reason == raft::Reason::kTermOlder &&
           fact.core.peer == leader.id && fact.core.term == leader.term;
  });
  Standing standing = Standing::kLacksIt;
  if (turned_down != nullptr) {
    const bool silent = turned_down->core.kind == raft::EventKind::kMessageIgnored;
    standing = silent ? Standing::kIgnored : Standing::kRefused;
  }
  return {node.id, standing,
          phrase("{1} is in term {2}, and accepts nothing from a leader of term {3}", node.id,
                 node.term, leader.term),
          cause_of(moment.latest(node.id, FactKind::kTerm))};
}

NodeLine copy_line(const Moment& moment, const NodeView* leader, const NodeView& node,
                   EntryId entry) {
  if (leader == nullptr || leader->id == node.id || leader->unknown.term ||
      (moment.is_built_in() && leader->progress.empty()) ||
      unreported_entry(moment, node, entry.index) ||
      (has_entry(moment, node, entry) && !knows_copies(moment, *leader, entry)))
    return own_copy(moment, node, entry);
  return Delivery(moment, *leader, node, entry).line();
}

std::vector<NodeLine> copy_lines(const Moment& moment, const NodeView* leader, EntryId entry) {
  std::vector<NodeLine> lines;
  const NodeView& counter = leader != nullptr ? *leader : best_informed(moment);
  for (const NodeView& node : moment.view.nodes) {
    NodeLine line = copy_line(moment, leader, node, entry);
    // A line that waits already says that the node is no member.
    const auto outside = no_voter(moment, counter, node.id);
    if (outside && line.standing != Standing::kWaits) {
      line.text = has_entry(moment, node, entry)
                      ? phrase("{1}; {2}, so its copy does not count", line.text, *outside)
                      : phrase("{1}; {2}", line.text, *outside);
    }
    if (const raft::EntryPtr own = entry_in_log(node, entry); own && is_ambiguous(moment, entry)) {
      line.text = phrase("{1}; {2}", line.text,
                         phrase("in {1}'s log that is {2}", node.id, content_words(moment, *own)));
    }
    lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace why
