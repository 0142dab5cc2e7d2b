// Chooses the messages of a picture, and their places: those on their way, those just lost, and the
// answers that a count rests on.
#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/told_run.h"
#include "app/simulation/analysis/entry_history.h"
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
constexpr float kWhereLost = 0.5F;

bool is_pointed(const Subject& subject, raft::NodeId from, raft::NodeId to) {
  const auto& links = subject.pointed.links;
  return std::count(links.begin(), links.end(), std::pair(from, to)) > 0;
}

// A client has no node, so its number tells its links apart.
std::tuple<raft::NodeId, raft::NodeId, std::uint64_t> direction_of(const Message& message) {
  return {message.from, message.to, message.client};
}

bool has_both_ends(const sim::ClusterView& view, const Subject& subject, const sim::Endpoint& from,
                   const sim::Endpoint& to) {
  const auto is_drawn = [&](const sim::Endpoint& end) {
    return end.client != 0 ? subject.client_traffic : view.node(end.node) != nullptr;
  };
  return is_drawn(from) && is_drawn(to);
}

void set_place(const sim::ClusterView& view, const sim::MessageView& flying, const Subject& subject,
               Message& out) {
  constexpr float kWhereHeld = 0.6F, kScriptStart = 0.4F;
  const analysis::Course course = analysis::course_of(view, flying);
  const bool moves = flying.due && course != analysis::Course::kHeld;
  out.share = moves ? analysis::share_flown(flying, view.position.at) : kWhereHeld;
  if (moves && !subject.is_free_play() && subject.ticks_per_second <= 0)
    out.share = kScriptStart + out.share * (1 - kScriptStart);
  if (course == analysis::Course::kLostOnWay || course == analysis::Course::kLostAtCut)
    out.share = std::min(out.share, kWhereLost);
  if (course == analysis::Course::kHeld && (subject.is_free_play() || subject.held))
    out.passage = Passage::kHeld;
  // Its word would tell of something that the disk may yet lose.
  if (course == analysis::Course::kUnsent) {
    out.kind = MessageKind::kDot;
    out.share = 0;
    out.unsent = true;
  }
  if (!flying.due || subject.ticks_per_second <= 0) return;
  const double ticks = static_cast<double>((*flying.due - flying.sent).millis) / 1000;
  const bool decides =
      subject.ticks_per_second <= kHighSpeed &&
      (flying.refusal || out.kind == MessageKind::kEntries || analysis::is_vote_type(flying.type) ||
       analysis::changes_office(view, flying));
  if (ticks / subject.ticks_per_second < kWordSeconds && !decides) out.kind = MessageKind::kDot;
  out.streak = ticks / subject.ticks_per_second < kDotSeconds;
}

// A script shows only what its step is about. Returns false if it leaves the message out.
bool fit_to_script(const sim::ClusterView& view, const Subject& subject, std::string_view type,
                   Message& message) {
  const bool replies = analysis::is_reply_type(type), ring = subject.form == picture::Form::kRing;
  const sim::NodeView* receiver = view.node(message.to);
  if (replies && receiver != nullptr && receiver->state == sim::NodeState::kDown) return false;
  // The ring does not speak of entries. It shows a leader's heartbeats, and no other dots.
  if (message.kind == MessageKind::kCommit || message.kind >= MessageKind::kAsks ||
      (ring && (type.starts_with("append") || subject.stores)))
    message.kind = MessageKind::kDot;
  return message.kind != MessageKind::kDot || (ring && !replies);
}

void add_flying(const sim::ClusterView& view, const Subject& subject, std::vector<Message>& all) {
  all.reserve(std::min(view.messages.size(), kMostMessages) + kMostLost);
  for (const sim::MessageView& flying : view.messages) {
    const bool pointed = flying.id == subject.opened_message || subject.names_all ||
                         is_pointed(subject, flying.from.node, flying.to.node);
    if (!has_both_ends(view, subject, flying.from, flying.to) ||
        (flying.unwritten && !subject.all_messages) ||
        (!subject.heartbeat_replies && !pointed && flying.due && flying.type == "heartbeat-reply" &&
         !analysis::changes_office(view, flying)))
      continue;
    Message message = picture::worded_message(view, flying, pointed);
    if (!pointed && !subject.is_free_play() && !fit_to_script(view, subject, flying.type, message))
      continue;
    if (message.kind == MessageKind::kEntries && message.first == message.last)
      message.command = short_cell_command(*flying.message->entries.back()).value_or("");
    if (message.kind == MessageKind::kDot && subject.names_all) {
      message.kind = MessageKind::kAsks;
      message.said = words::Phrase::as_is(std::string(flying.type));
    }
    set_place(view, flying, subject, message);
    all.push_back(std::move(message));
    if (all.size() == kMostMessages) return;
  }
}

// Each direction of a link shows one word: that of a refusal, or else of the message nearest to its
// receiver. A routine message that a lesson points at leaves it to any other message, and an opened
// message always keeps its own.
void keep_one_word_each_way(const Subject& subject, std::vector<Message>& all) {
  const auto claim = [&subject](const Message& one) {
    const bool routine =
        one.kind == MessageKind::kHeartbeat ||
        (one.kind == MessageKind::kCommit && is_pointed(subject, one.from, one.to));
    const bool refuses = one.kind == MessageKind::kNo || one.kind == MessageKind::kDoesNotFit;
    return std::tuple(one.id == subject.opened_message, !routine, refuses, one.share);
  };
  std::map<decltype(direction_of(Message{})), Message*> nearest;
  for (Message& message : all) {
    if (message.kind == MessageKind::kDot) continue;
    const auto [known, fresh] = nearest.try_emplace(direction_of(message), &message);
    // A lesson that points at a link may speak of any of the messages there.
    const bool both_matter = std::get<1>(claim(message)) && std::get<1>(claim(*known->second));
    if (fresh || (both_matter && is_pointed(subject, message.from, message.to))) continue;
    Message* loser =
        claim(message) > claim(*known->second) ? std::exchange(known->second, &message) : &message;
    loser->kind = MessageKind::kDot;
  }
}

float share_of_loss(sim::Loss why) {
  const bool at_receiver = why == sim::Loss::kReceiverDown || why == sim::Loss::kReceiverHalted ||
                           why == sim::Loss::kReceiverCrashed;
  return at_receiver ? 1 : kWhereLost;
}

// Only the last word on each link counts: a loss that a later message has made up for is not shown.
void add_lost(const Stage& stage, const Subject& subject, std::vector<Message>& all) {
  if (stage.covers().hides(lesson::Coverable::kMessages) ||
      (subject.form == picture::Form::kRing && subject.stores))
    return;
  double ticks = subject.ticks_per_second > 0 ? kLostSeconds * subject.ticks_per_second : 1;
  if (!subject.is_free_play()) ticks = 8;
  const sim::Duration stays{static_cast<std::uint64_t>(1000 * ticks)};
  const sim::Instant now = stage.view().position.at;
  std::vector<std::pair<sim::Endpoint, sim::Endpoint>> settled;
  std::size_t count = 0;
  last_fact(stage, [&](const sim::Fact& fact) {
    if (fact.event <= subject.news_after || fact.at + stays < now) return true;
    const std::pair link{fact.from, fact.to};
    const bool ends = fact.kind == sim::FactKind::kDrop || fact.kind == sim::FactKind::kReceive;
    if (!ends || std::count(settled.begin(), settled.end(), link) > 0 ||
        !has_both_ends(stage.view(), subject, fact.from, fact.to))
      return false;
    const auto* why = std::get_if<sim::Loss>(&fact.detail);
    // A node that ignores the second copy of a request has got the request.
    if (why != nullptr && (*why == sim::Loss::kCopyOfOpen || *why == sim::Loss::kCopyOfEnded))
      return false;
    // A cut or a crash is in sight, and takes a heartbeat in every tick.
    const bool by_chance =
        why == nullptr || *why == sim::Loss::kOnTheWay || *why == sim::Loss::kByHand;
    const bool shows_dot = subject.all_messages && by_chance && fact.kind == sim::FactKind::kDrop;
    // The user looks for the message that they have just dropped, even if it is a heartbeat.
    const bool named = subject.is_free_play() && why != nullptr && *why == sim::Loss::kByHand;
    if (!shows_dot && !named && analysis::is_heartbeat_type(fact.message_type)) return false;
    Message message = picture::worded_message(fact, named);
    if (message.kind == MessageKind::kDot && !shows_dot) return false;
    if (message.kind != MessageKind::kDot) settled.push_back(link);
    if (fact.kind == sim::FactKind::kReceive) return false;
    message.share = why == nullptr ? kWhereLost : share_of_loss(*why);
    // It fades in the last third of its time.
    if (subject.is_free_play() && subject.ticks_per_second > 0)
      message.opacity = std::min(1.0F, 3 * static_cast<float>((fact.at + stays - now).millis) /
                                           static_cast<float>(stays.millis + 1));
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
    const raft::Progress* known = waits ? analysis::progress_of(*asker, peer.id) : nullptr;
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
  Message out = picture::worded_message(arrival, true);
  if (out.kind == MessageKind::kEntries && out.first == out.last)
    out.command = short_cell_command(*arrival.content->entries.back()).value_or("");
  out.passage = Passage::kArrived;
  out.share = 1;
  return out;
}

void add_messages(const Stage& stage, const Subject& subject, picture::Content& content) {
  add_flying(stage.view(), subject, content.messages);
  add_lost(stage, subject, content.messages);
  if (!subject.names_all) keep_one_word_each_way(subject, content.messages);
  for (const picture::Count& count : content.counts) {
    if (subject.form == picture::Form::kRows || (subject.of_drawn_logs && count.index == 0))
      add_arrived(stage, count, content.messages);
  }
  if (!subject.only_named_links) return;
  std::erase_if(content.messages,
                [&](const Message& one) { return !is_pointed(subject, one.from, one.to); });
}

}  // namespace presenting
