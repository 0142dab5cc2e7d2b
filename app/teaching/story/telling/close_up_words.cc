#include "app/teaching/story/telling/close_up_words.h"

#include <algorithm>
#include <vector>

#include "app/explaining/why/past.h"
#include "app/teaching/story/played/moving.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"
#include "raft/node_name.h"

namespace story {
namespace {

using raft::EventKind;
using words::phrase;
using words::Phrase;

// The end of a message's way, and what its receiver has done because of it.
struct MessageArrival {
  sim::Fact end{};
  std::vector<sim::Fact> effects{};
  bool led = false, errs = false;  // the receiver was a leader; it makes a mistake
  bool campaigned = false;         // the receiver was asking for votes
  bool sender_leads = false;       // at the moment from which the close-up looks back
  raft::Term term{};               // the receiver's, before the arrival
  raft::Index commit{}, last{};
  raft::NodeId other_vote{};  // another node that it has voted for in the message's term

  raft::NodeId from() const { return end.from.node; }
  raft::NodeId to() const { return end.to.node; }
  const raft::Event* did(EventKind kind) const {
    for (const sim::Fact& fact : effects) {
      if (fact.has_core && fact.core.kind == kind) return &fact.core;
    }
    return nullptr;
  }
};

MessageArrival arrival_of_message(const session::Session& session, std::uint64_t message) {
  MessageArrival arrival;
  for (const sim::Fact& fact : session.facts()) {
    const bool arrives = fact.kind == sim::FactKind::kReceive;
    if (arrival.end.id != 0) {
      // A node that resumes takes several messages in one event.
      if (fact.event != arrival.end.event || arrives) break;
      if (fact.node == arrival.to()) arrival.effects.push_back(fact);
    } else if (fact.message == message && (arrives || fact.kind == sim::FactKind::kDrop)) {
      arrival.end = fact;
    }
  }
  return arrival;
}

raft::NodeId other_vote_of(const Chronicle& chronicle, const MessageArrival& arrival) {
  if (arrival.end.content == nullptr) return {};
  for (const sim::Fact& fact : chronicle.ballots({{}, {arrival.end.at, arrival.end.event - 1}})) {
    if (fact.node == arrival.to() && fact.term == arrival.end.content->term &&
        fact.vote != raft::kNoNode && fact.vote != arrival.from())
      return fact.vote;
  }
  return {};
}

Phrase cost_of_loss(std::string_view type) {
  if (type == "heartbeat") return phrase("It resets no timer, and the leader gets no answer.");
  if (type == "vote") return phrase("A candidate can count only the votes that reach it.");
  if (type == "pre-vote")
    return phrase("A pre-vote only asks about the next term, and does not begin it.");
  if (type == "append") return phrase("A leader can count only the copies that are confirmed.");
  return phrase("A sender cannot tell a lost message from a slow one.");
}

StepWords lost_message_close_up(const MessageArrival& arrival) {
  using enum sim::Loss;
  const sim::Loss loss = std::get<sim::Loss>(arrival.end.detail);
  Phrase why = phrase("The network loses this message.");
  if (loss == kCut || loss == kCutMeanwhile)
    why = phrase("The link is cut, so this message is lost.");
  if (loss == kReceiverDown || loss == kReceiverHalted || loss == kReceiverCrashed)
    why = phrase("{1} is not running, so this message is lost.", arrival.to());
  if (arrival.end.message_type == "heartbeat" && arrival.sender_leads &&
      arrival.end.content->term < arrival.term)
    return {phrase("Why {1} does not learn of term {2} from {3}", arrival.from(), arrival.term,
                   arrival.to()),
            then(why, phrase("A node learns of a new term only from a message."))};
  return {phrase("Why {1} does not hear from {2}", arrival.to(), arrival.from()),
          then(why, cost_of_loss(arrival.end.message_type))};
}

StepWords vote_close_up(const MessageArrival& arrival) {
  const raft::NodeId voter = arrival.to(), candidate = arrival.from();
  if (const raft::Event* vote = arrival.did(EventKind::kVoteGranted);
      vote != nullptr && !vote->pre_vote) {
    const bool behind =
        std::pair(vote->term, vote->index) < std::pair(vote->other_term, vote->other_index);
    Phrase why = phrase(
        "A node has one vote in a term, and gives it only to a log that is not behind its own.");
    if (arrival.errs)
      why = phrase("{1} grants its vote while a rule of Raft is switched off.", voter);
    if (arrival.other_vote != raft::kNoNode)
      why =
          phrase("{1} has voted for {2} in this term before. This second vote breaks Raft's rule.",
                 voter, arrival.other_vote);
    if (behind)
      why = phrase("The log of {1} is behind, so Raft's rule would refuse this vote.", candidate);
    return {phrase("Why {1} votes for {2}", voter, candidate), why};
  }
  const raft::Event* vote = arrival.did(EventKind::kVoteRefused);
  if (vote == nullptr) return {};
  const Phrase title = phrase("Why {1} does not vote for {2}", voter, candidate);
  if (vote->reason == raft::Reason::kAlreadyVoted && vote->voted_for == voter)
    return {
        title,
        phrase("{1} has asked for votes, too, and has given its one vote of this term to itself.",
               voter)};
  if (vote->reason == raft::Reason::kAlreadyVoted)
    return {title, phrase("{1} has given its one vote of this term to {2} already.", voter,
                          vote->voted_for)};
  if (vote->reason != raft::Reason::kLogOlder) return {};
  return {title, vote->term == vote->other_term
                     ? phrase("Both logs end in term {1}, so the longer one counts: {2} has entry "
                              "{3}, and {4} does not.",
                              vote->term, voter, vote->other_index, candidate)
                     : phrase("The log of {1} ends in term {2}, and that of {3} only in term {4}. "
                              "The newer term counts.",
                              voter, vote->other_term, candidate, vote->term)};
}

StepWords append_close_up(const MessageArrival& arrival) {
  const raft::NodeId follower = arrival.to(), leader = arrival.from();
  if (const raft::Event* cut = arrival.did(EventKind::kTruncated)) {
    if (cut->other_term.value == 0 || cut->other_term == cut->term) return {};
    return {phrase("Why {1} replaces its entry {2}", follower, cut->index),
            then(phrase("Entry {1} has term {2} at {3}, but term {4} in the leader's message. The "
                        "leader's entry wins.",
                        cut->index, cut->term, follower, cut->other_term),
                 arrival.last > cut->index ? phrase("All later entries go with the old one.")
                                           : Phrase())};
  }
  if (const raft::Event* no = arrival.did(EventKind::kAppendRefused)) {
    if (no->reason != raft::Reason::kPreviousMissing &&
        no->reason != raft::Reason::kPreviousDiffers)
      return {};
    return {
        phrase("Why an append does not fit the log of {1}", follower),
        phrase(
            "It must follow entry {1} of term {2}, which {3} lacks. So {4} has to begin earlier.",
            no->index, no->term, follower, leader)};
  }
  const raft::Event* added = arrival.did(EventKind::kAppended);
  if (added == nullptr || arrival.end.message_type != "append") return {};
  if (added->index == added->other_index &&
      arrival.end.content->entries.back()->type != raft::EntryType::kNormal)
    return {phrase("How {1} learns of the change", follower),
            phrase("The change of members is entry {1}. It travels in an append, like any write.",
                   added->index)};
  return {
      added->index == added->other_index ? phrase("How {1} gets entry {2}", follower, added->index)
                                         : phrase("How {1} gets the entries {2} to {3}", follower,
                                                  added->index, added->other_index),
      added->index.value == 1
          ? phrase(
                "This is {1} before it has any entry. So the leader sends its log from the start.",
                follower)
          : phrase("The leader names the entry before the new ones. A follower takes them only if "
                   "its log matches there.")};
}

StepWords role_close_up(const MessageArrival& arrival) {
  const raft::Event* change = arrival.did(EventKind::kRoleChanged);
  const raft::NodeId node = arrival.to(), sender = arrival.from();
  const raft::Event* vote = arrival.did(EventKind::kVoteCounted);
  if (change == nullptr && vote != nullptr && vote->granted && !arrival.led)
    return {phrase("Why the vote of {1} is not enough for {2}", sender, node),
            phrase("A majority counts all voters, also those that a node cannot reach.")};
  if (change == nullptr) return {};
  if (change->reason == raft::Reason::kAskedToCampaign)
    return {phrase("Why {1} does not wait for its timer", node),
            phrase("This message tells {1} to start an election at once.", node)};
  if (change->role == raft::Role::kLeader)
    return {phrase("How {1} wins the election", node),
            phrase("The vote of {1} completes a majority, so {2} needs no other answer.", sender,
                   node)};
  const raft::Event* term = arrival.did(EventKind::kTermChanged);
  if (arrival.led && term != nullptr)
    return {phrase("Why {1} steps down", node),
            phrase("This message carries term {1}. A leader that sees a higher term gives up, "
                   "whoever has sent it.",
                   term->term)};
  if (change->reason != raft::Reason::kLeaderHeard || !arrival.campaigned) return {};
  return {phrase("Why {1} follows {2}", node, sender),
          phrase("The term of {1} is not higher than the leader's, so it stops asking for votes.",
                 node)};
}

StepWords reply_close_up(const MessageArrival& arrival) {
  const raft::NodeId leader = arrival.to();
  if (!arrival.led) return {};
  if (const raft::Event* commit = arrival.did(EventKind::kCommitAdvanced))
    return {phrase("How {1} commits entry {2}", leader, commit->index),
            phrase("With this answer of {1}, the leader counts enough copies. It does not wait for "
                   "any other node.",
                   arrival.from())};
  if (const raft::Event* held = arrival.did(EventKind::kCommitHeld);
      held != nullptr && held->reason == raft::Reason::kOldTermNotCounted)
    return {phrase("Why {1} does not commit entry {2}", leader, held->index),
            phrase("An older entry commits only together with one of the leader's own term.")};
  if (arrival.did(EventKind::kReadConfirmed) != nullptr)
    return {phrase("How {1} knows that it still leads", leader),
            phrase("With this answer, a majority has confirmed the leader since the read began.")};
  const raft::Message* copy = arrival.end.content.get();
  if (arrival.end.message_type == "append-reply" && !copy->reject && copy->term == arrival.term &&
      copy->index > arrival.commit && arrival.did(EventKind::kCommitHeld) == nullptr)
    return {phrase("Why {1} does not commit entry {2}", leader, copy->index),
            phrase("{1} confirms its copy, but the leader still counts too few of them.",
                   arrival.from())};
  return {};
}

StepWords arrival_close_up(const MessageArrival& arrival) {
  if (arrival.end.kind == sim::FactKind::kDrop) return lost_message_close_up(arrival);
  for (const sim::Fact& fact : arrival.effects) {
    if (fact.kind == sim::FactKind::kCrash) return {};
    if (fact.kind != sim::FactKind::kHalt) continue;
    return {phrase("Why {1} halts", fact.node),
            arrival.did(EventKind::kHalted) == nullptr
                ? phrase("{1} fails while it handles this message. It stops, so that it confirms "
                         "nothing that it may not have.",
                         fact.node)
                : phrase("This message contradicts what {1} holds. To go on could damage the data, "
                         "so it stops.",
                         fact.node)};
  }
  for (const auto words : {append_close_up, role_close_up, vote_close_up, reply_close_up}) {
    if (StepWords told = words(arrival); !told.title.empty()) return told;
  }
  if (arrival.end.message_type != "snapshot-chunk") return {};
  return {phrase("How the snapshot reaches {1}", arrival.to()),
          phrase("In place of entries, the leader sends a snapshot, and names the last entry that "
                 "it includes.")};
}

// Returns the index of the first applied entry that repeats a committed request, or 0.
std::uint64_t applied_repeat(const Played& played, const sim::NodeView& node, std::uint64_t now) {
  for (std::uint64_t index = node.first.value;
       index <= node.applied.value && index <= node.last.value; ++index) {
    for (const Life* life : played.chronicle.lives().tries(*node.log->entry({index}), now)) {
      if (life->entry->index.value < index && life->is_committed(now)) return index;
    }
  }
  return 0;
}

const why::Decision* latest_at(const why::Past& past, raft::NodeId node, decisions::AnyRule rule) {
  return past.reader().latest(past.now(), {}, [&](const why::Decision& one) {
    return one.rule == rule && one.answer && one.who.node == node;
  });
}

// Says what the node has done with the repeat at this index. May be empty.
Phrase repeat_words(const why::Past& past, raft::NodeId node, std::uint64_t index) {
  const why::Decision* applied = past.reaching(why::ValueKind::kApplied, node, index).by;
  if (applied == nullptr) return {};
  const auto has_set_key = [index](const decisions::Write& write) {
    return write.value.kind == why::ValueKind::kKey && write.indexes.has(index);
  };
  const why::Past then(past.reader(), decisions::after_event(applied->id.event));
  const why::Decision* skip = latest_at(then, node, kv::Rule::kRepeatedRequest);
  if (skip != nullptr && skip->id.event == applied->id.event)
    return phrase(
        "It also remembers each client's last request, and so it has skipped the repeat.");
  return latest_at(then, node, kv::Rule::kDropsSession) != nullptr &&
                 std::any_of(applied->writes.begin(), applied->writes.end(), has_set_key)
             ? phrase("It had dropped that client's session, so it has applied the repeat, too.")
             : Phrase();
}

// Says why a leader that is out of date has still trusted its lease. May be empty.
Phrase lease_words(const why::Past& past, const sim::NodeView& node) {
  const why::Decision* trust = latest_at(past, node.id, raft::Rule::kLeaseHolds);
  if (trust == nullptr || trust->seen.term != node.term || trust->mistake) return {};
  if (node.clock.numerator < node.clock.denominator)
    return phrase("It has answered on its lease, which still held on its own, slow clock.");
  const why::Decision* pause =
      latest_at(past.before(*trust), node.id, decisions::WorldRule::kPauses);
  return pause != nullptr && pause->seen.term == node.term
             ? phrase(
                   "It has answered on its lease, because its clock stood still during the pause.")
             : Phrase();
}

StepWords inside_close_up(Played& played, raft::NodeId id) {
  const sim::ClusterView& view = played.session.view();
  const sim::NodeView* node = view.node(id);
  if (node == nullptr || !node->reason.empty()) return {};
  if (node->state == sim::NodeState::kDown) {
    return {
        phrase("What is left on the disk of {1}", id),
        node->last.value == 0
            ? phrase("The disk has term {1}, and no entry. A restart begins with only that.",
                     node->term)
            : phrase(
                  "The memory is gone. The disk still has term {1}, and the log up to entry {2}.",
                  node->term, node->last)};
  }
  if (node->applied.value == 0) return {};
  Phrase more;
  if (node->first.value > 1) more = phrase("So its log needs no entry before {1}.", node->first);
  decisions::Reader reader = played.session.decisions();
  const why::Past past(reader, decisions::after_event(view.position.events));
  if (const std::uint64_t repeat = applied_repeat(played, *node, view.position.events);
      repeat != 0 && node->mistakes.empty())
    more = repeat_words(past, id, repeat);
  if (node->commit < view.commit) {
    more = then(
        phrase("It does not know that the cluster has committed up to entry {1}.", view.commit),
        lease_words(past, *node));
  }
  if (more.empty() && node->leader != raft::kNoNode && node->leader != id)
    return {phrase("What {1} knows", id),
            phrase("{1} follows {2} in term {3}. It takes new entries only from a leader.", id,
                   node->leader, node->term)};
  return {
      phrase("What {1} has in its store", id),
      then(phrase("The store of {1} is the result of the entries up to {2}.", id, node->applied),
           more)};
}

std::string close_up_focus(const sim::Fact& message) {
  return "link " + raft::node_name(message.from.node) + "->" + raft::node_name(message.to.node) +
         ", show message m" + std::to_string(message.message);
}

}  // namespace

Result<Told> tell_close_up(Played& played, const sim::Position& at, const CloseLook& look) {
  session::Session& session = played.session;
  RAFT_TRY(move_session(session, at));
  StepWords told;
  Phrase notes;
  if (look.message == 0) {
    told = inside_close_up(played, look.node);
    told.focus = "node " + raft::node_name(look.node) + ", panel disk";
  } else {
    MessageArrival arrival = arrival_of_message(session, look.message);
    if (arrival.from() == raft::kNoNode || arrival.to() == raft::kNoNode) return Told{};
    arrival.sender_leads = analysis::leads(*session.view().node(arrival.from()));
    RAFT_TRY(session.seek(session::AtEvent{arrival.end.event - 1}));
    const sim::NodeView* receiver = session.view().node(arrival.to());
    if (receiver == nullptr) return Told{};
    arrival.led = receiver->role == sim::RoleName::kLeader;
    arrival.campaigned = receiver->role == sim::RoleName::kCandidate ||
                         receiver->role == sim::RoleName::kPreCandidate;
    arrival.term = receiver->term;
    arrival.commit = receiver->commit;
    arrival.last = receiver->last;
    arrival.errs = !receiver->mistakes.empty();
    arrival.other_vote = other_vote_of(played.chronicle, arrival);
    if (look.at_vote) told = vote_close_up(arrival);
    const bool shows_vote = !told.title.empty() && arrival.led;
    if (!shows_vote) told = arrival_close_up(arrival);
    told.focus = close_up_focus(arrival.end) + (shows_vote ? ", show vote" : "");
    notes =
        phrase("This close-up looks back at tick {1}. Read the message first, and then the checks.",
               sim::short_text({arrival.end.at.millis}));
  }
  return Told{.title = told.title,
              .reason = told.text,
              .discreet = told.text,
              .focus = told.focus,
              .notes = notes};
}

Result<Told> tell_any_close_up(Played& played, const sim::Position& at, const CloseLook& look) {
  RAFT_TRY_ASSIGN(Told told, tell_close_up(played, at, look));
  if (!told.title.empty()) return told;
  RAFT_TRY(move_session(played.session, at));
  if (played.session.view().node(look.node) != nullptr)
    told.title = phrase("Inside {1}", look.node);
  for (const sim::Fact& fact : played.session.facts()) {
    if (look.message == 0 || fact.message != look.message || fact.from.node == raft::kNoNode ||
        fact.to.node == raft::kNoNode)
      continue;
    told.title = phrase("A message from {1} to {2}", fact.from.node, fact.to.node);
    told.focus = close_up_focus(fact);
    break;
  }
  return told;
}

}  // namespace story
