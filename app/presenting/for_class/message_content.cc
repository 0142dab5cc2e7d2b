// Names the messages for the class picture: those on their way, those just lost, and the answers
// that a count rests on.
#include <algorithm>

#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/messages.h"

namespace presenting {
namespace {

using picture::Message;
using picture::MessageKind;
using picture::Passage;
using words::phrase;

// The picture has no room for more. Beyond it, the oldest are shown.
constexpr std::size_t kMostMessages = 200, kMostLost = 12;
// In free play, nobody can read a quicker word, or see a quicker dot.
constexpr double kWordSeconds = 0.5, kDotSeconds = 0.1, kLostSeconds = 1.5;

// `content` is null if it is hidden, or if a trace does not tell it.
void name_append(const raft::Message* content, bool pointed, Message& out) {
  if (content == nullptr) return;
  if (content->entries.empty()) {
    out.last = content->commit.value;
    if (pointed && out.last > 0) out.kind = MessageKind::kCommit;
    return;
  }
  const raft::EntryPtr& newest = content->entries.back();
  if (newest == nullptr) return;
  out.kind = MessageKind::kEntries;
  out.first = content->index.value + 1;
  out.last = content->index.value + content->entries.size();
  out.last_term = newest->term;
  if (out.first == out.last) out.command = command_of(*newest).value_or("");
}

void name_answer(const sim::MessageView& message, Message& out) {
  if (message.answer_unknown) {
    out.kind = MessageKind::kUntold;
  } else if (message.refusal) {
    out.kind = MessageKind::kNo;
  } else if (message.type != "append-reply") {
    out.kind = MessageKind::kYes;
  } else if (message.message != nullptr && message.message->index.value > 0) {
    out.kind = MessageKind::kHas;
    out.last = message.message->index.value;
  }
}

// A message on a link that the lesson points at gets a word, even if it is a routine one.
Message named(const sim::MessageView& message, bool pointed) {
  Message out{
      .id = message.id, .from = message.from.node, .to = message.to.node, .term = message.term};
  const std::string_view type = message.type;
  if (type == "vote") out.kind = MessageKind::kVoteRequest;
  if (type == "pre-vote") out.kind = MessageKind::kPreVoteRequest;
  if (type == "timeout-now") out.kind = MessageKind::kTakeOver;
  if (type == "heartbeat" && pointed) out.kind = MessageKind::kHeartbeat;
  if (type == "append") name_append(message.message, pointed, out);
  if (type == "vote-reply" || type == "pre-vote-reply" || type == "append-reply")
    name_answer(message, out);
  const raft::Snapshot* snapshot = message.snapshot;
  if (snapshot == nullptr && message.message != nullptr) snapshot = message.message->snapshot.get();
  if (type == "snapshot" || (snapshot != nullptr && !type.ends_with("-reply"))) {
    out.kind = MessageKind::kSnapshot;
    if (snapshot != nullptr) out.last = snapshot->index.value;
    if (snapshot != nullptr) out.last_term = snapshot->term;
  }
  return out;
}

const raft::Progress* progress_of(const sim::NodeView& leader, raft::NodeId peer) {
  for (const sim::ProgressView& row : leader.progress) {
    if (row.node == peer) return &row.progress;
  }
  return nullptr;
}

bool is_old_news(const sim::ClusterView& view, const Message& message) {
  const sim::NodeView* leader = view.node(message.to);
  const raft::Progress* known = leader == nullptr ? nullptr : progress_of(*leader, message.from);
  return message.kind == MessageKind::kHas && known != nullptr && leader->term == message.term &&
         known->match.value >= message.last;
}

bool repeats_answer(const std::vector<Message>& earlier, const Message& message) {
  return message.kind == MessageKind::kHas &&
         std::any_of(earlier.begin(), earlier.end(), [&](const Message& one) {
           return one.kind == message.kind && one.from == message.from && one.to == message.to &&
                  one.last == message.last;
         });
}

bool is_pointed(const Subject& subject, raft::NodeId from, raft::NodeId to) {
  const auto& links = subject.pointed.links;
  return std::count(links.begin(), links.end(), std::pair(from, to)) > 0;
}

void set_place(const sim::MessageView& flying, analysis::Course course, sim::Instant now,
               const Subject& subject, Message& out) {
  constexpr float kWhereHeld = 0.6F, kScriptStart = 0.4F;
  const bool moves = flying.due && course != analysis::Course::kHeld;
  out.share = moves ? scene::message_share(flying, now) : kWhereHeld;
  if (moves && !subject.is_free_play() && subject.ticks_per_second <= 0)
    out.share = kScriptStart + out.share * (1 - kScriptStart);
  if (course == analysis::Course::kLostOnWay) out.share = std::min(out.share, 0.5F);
  if (course == analysis::Course::kHeld && (subject.is_free_play() || subject.held))
    out.passage = Passage::kHeld;
  if (!flying.due || subject.ticks_per_second <= 0) return;
  const double ticks = static_cast<double>((*flying.due - flying.sent).millis) / 1000;
  if (ticks / subject.ticks_per_second < kWordSeconds) out.kind = MessageKind::kDot;
  out.streak = ticks / subject.ticks_per_second < kDotSeconds;
}

void add_flying(const sim::ClusterView& view, const Subject& subject, std::vector<Message>& all) {
  for (const sim::MessageView& flying : view.messages) {
    const analysis::Course course = analysis::course_of(view, flying);
    if (course == analysis::Course::kUnsent || view.node(flying.from.node) == nullptr ||
        view.node(flying.to.node) == nullptr)
      continue;
    const bool pointed = is_pointed(subject, flying.from.node, flying.to.node);
    Message message = named(flying, pointed);
    if (!pointed && (is_old_news(view, message) || repeats_answer(all, message)))
      message.kind = MessageKind::kDot;
    const bool in_vain = view.node(message.to)->state == sim::NodeState::kDown;
    if (in_vain && !pointed && !subject.is_free_play() && flying.type.ends_with("-reply")) continue;
    // A script shows a leader's heartbeats on the ring, and no other dots unless it points at them.
    const bool beats = subject.form == picture::Form::kRing && !flying.type.ends_with("-reply");
    if (message.kind == MessageKind::kDot && !subject.is_free_play() && !pointed && !beats)
      continue;
    // Neither does the ring speak of entries.
    const bool of_logs = flying.type.starts_with("append");
    if (subject.form == picture::Form::kRing && !pointed && (of_logs || subject.stores)) {
      if (!beats) continue;
      message.kind = MessageKind::kDot;
    }
    set_place(flying, course, view.position.at, subject, message);
    all.push_back(std::move(message));
    if (all.size() == kMostMessages) return;
  }
}

// A row has room for one word, and a heartbeat must not take it from a snapshot or an order.
void leave_link_to_rare_messages(std::vector<Message>& all) {
  std::vector<std::pair<raft::NodeId, raft::NodeId>> taken;
  for (const Message& one : all) {
    if (one.kind == MessageKind::kSnapshot || one.kind == MessageKind::kTakeOver)
      taken.emplace_back(one.from, one.to);
  }
  std::erase_if(all, [&taken](const Message& one) {
    return (one.kind == MessageKind::kHeartbeat || one.kind == MessageKind::kCommit) &&
           std::count(taken.begin(), taken.end(), std::pair(one.from, one.to)) > 0;
  });
}

// Only the last word on each link counts: a loss that a later message has made up for is not shown.
void add_lost(const Stage& stage, const Subject& subject, std::vector<Message>& all) {
  if (stage.covers().hides(lesson::Coverable::kMessages) ||
      (subject.form == picture::Form::kRing && subject.stores))
    return;
  const double seconds_ticks = std::max(1.0, kLostSeconds * subject.ticks_per_second);
  const sim::Duration stays{
      static_cast<std::uint64_t>(1000 * (subject.is_free_play() ? seconds_ticks : 8))};
  std::vector<std::pair<raft::NodeId, raft::NodeId>> settled;
  std::size_t count = 0;
  last_fact(stage, [&](const sim::Fact& fact) {
    if (fact.event <= subject.news_after || fact.at + stays < stage.view().position.at) return true;
    const std::pair link{fact.from.node, fact.to.node};
    const bool ends = fact.kind == sim::FactKind::kDrop || fact.kind == sim::FactKind::kReceive;
    if (!ends || fact.content == nullptr || std::count(settled.begin(), settled.end(), link) > 0)
      return false;
    Message message = named(analysis::message_of(fact), false);
    if (message.kind == MessageKind::kDot) return false;
    settled.push_back(link);
    if (fact.kind == sim::FactKind::kReceive) return false;
    message.passage = Passage::kLost;
    message.command.clear();
    all.push_back(std::move(message));
    return ++count == kMostLost;
  });
}

words::Phrase reason_of_refusal(const Stage& stage, const sim::NodeView& candidate,
                                raft::NodeId voter) {
  const sim::Fact* vote = last_fact(stage, [&](const sim::Fact& fact) {
    return fact.kind == sim::FactKind::kVote && fact.node == voter &&
           fact.core.peer == candidate.id;
  });
  if (vote == nullptr || vote->core.kind != raft::EventKind::kVoteRefused ||
      vote->core.reason != raft::Reason::kLogOlder)
    return {};
  return vote->core.other_term == vote->core.term
             ? phrase("ends in {1} too, longer", vote->core.other_term)
             : phrase("ends in {1}, so newer", vote->core.other_term);
}

// Returns the latest reply that has brought this answer, so that a click can open it. 0: not known.
std::uint64_t reply_behind(const Stage& stage, const Message& answer) {
  const sim::Fact* arrival = last_fact(stage, [&answer](const sim::Fact& fact) {
    if (fact.kind != sim::FactKind::kReceive || fact.from.node != answer.from ||
        fact.to.node != answer.to || fact.content == nullptr)
      return false;
    const raft::Message& reply = *fact.content;
    if (reply.term < answer.term || reply.reject != (answer.kind == MessageKind::kNo)) return false;
    if (answer.kind != MessageKind::kHas) return fact.message_type.ends_with("vote-reply");
    return reply.type == raft::MessageType::kAppendReply && reply.index.value == answer.last;
  });
  return arrival == nullptr ? 0 : arrival->message;
}

// In the rows of a script, the answers behind a count stay at the start of their lanes.
void add_arrived(const Stage& stage, const picture::Count& count, std::vector<Message>& all) {
  const sim::ClusterView& view = stage.view();
  const sim::NodeView* asker = view.node(count.index == 0 ? count.candidate : view.leader);
  if (asker == nullptr || count.outgoing) return;
  const raft::EntryPtr own = entry_of(*asker, count.index);
  const bool waits = own != nullptr && own->term == count.term &&
                     std::any_of(view.nodes.begin(), view.nodes.end(), [&](const auto& node) {
                       return node.state == sim::NodeState::kUp && node.commit.value < count.index;
                     });
  for (const sim::NodeView& peer : view.nodes) {
    Message answer{.from = peer.id,
                   .to = asker->id,
                   .term = asker->term,
                   .passage = Passage::kArrived,
                   .share = 1};
    const auto lists = [&](const std::vector<raft::NodeId>& nodes) {
      return count.index == 0 && std::count(nodes.begin(), nodes.end(), peer.id) > 0;
    };
    const raft::Progress* known = waits ? progress_of(*asker, peer.id) : nullptr;
    if (lists(asker->votes.granted)) {
      answer.kind = MessageKind::kYes;
    } else if (lists(asker->votes.rejected)) {
      answer.kind = MessageKind::kNo;
      answer.reason = reason_of_refusal(stage, *asker, peer.id);
    } else if (known != nullptr && known->match.value >= count.index) {
      answer.kind = MessageKind::kHas;
      answer.last = known->match.value;
    }
    if (answer.kind == MessageKind::kDot || peer.id == asker->id) continue;
    answer.id = reply_behind(stage, answer);
    all.push_back(std::move(answer));
  }
}

}  // namespace

picture::Message arrived_message(const sim::Fact& arrival) {
  sim::MessageView message = analysis::message_of(arrival);
  // A trace's fact has no content, and need not tell the answer.
  if (arrival.content == nullptr) message.term = arrival.core.term;
  message.refusal = arrival.content != nullptr ? arrival.content->reject : !arrival.core.granted;
  message.answer_unknown = arrival.content == nullptr && !arrival.has_core;
  Message out = named(message, true);
  out.passage = Passage::kArrived;
  out.share = 1;
  return out;
}

void add_messages(const Stage& stage, const Subject& subject, picture::Content& content) {
  add_flying(stage.view(), subject, content.messages);
  leave_link_to_rare_messages(content.messages);
  add_lost(stage, subject, content.messages);
  for (const picture::Count& count : content.counts) {
    if (subject.form == picture::Form::kRows || (subject.of_drawn_logs && count.index == 0))
      add_arrived(stage, count, content.messages);
  }
  if (!subject.only_named_links) return;
  std::erase_if(content.messages,
                [&](const Message& one) { return !is_pointed(subject, one.from, one.to); });
}

}  // namespace presenting
