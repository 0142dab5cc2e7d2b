#include "app/explaining/why/moment.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/obstacle_words.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/words/lists.h"

namespace why {
namespace {

// Says why a message was lost, in the past tense: the link may be restored by now.
Phrase loss_reason(const Fact& drop) {
  const auto* loss = std::get_if<sim::Loss>(&drop.detail);
  if (loss == nullptr) return {};
  switch (*loss) {
    case sim::Loss::kCut:
    case sim::Loss::kCutMeanwhile:
      return phrase("the link was cut");
    case sim::Loss::kReceiverDown:
    case sim::Loss::kReceiverCrashed:
      return phrase("{1} was down", drop.to.node);
    case sim::Loss::kReceiverHalted:
      return phrase("{1} was halted", drop.to.node);
    case sim::Loss::kByHand:
      return phrase("you dropped it");
    case sim::Loss::kOnTheWay:
    case sim::Loss::kCopyOfEnded:
    case sim::Loss::kCopyOfOpen:
      break;
  }
  return {};
}

// A trace that does not report its links shows a cut only by the messages that are lost.
std::optional<NodeLine> losing(const Moment& moment, NodeId node, NodeId from, NodeId to) {
  const auto [count, newest] = losses_on(moment, from, to);
  if (count < 2) return std::nullopt;
  return NodeLine{node, Standing::kLost,
                  phrase("the last {1} messages from {2} to {3} were lost, the latest at tick {4}",
                         count, from, to, tick_text(newest->at)),
                  cause_of(newest)};
}

}  // namespace

std::vector<analysis::Order> orders_in(const session::Session& session) {
  std::vector<analysis::Order> orders;
  for (const session::RecordedCommand& recorded : session.commands()) {
    if (const auto* campaign = recorded.as<sim::Campaign>())
      orders.push_back({campaign->node, recorded.at.events + 1});
  }
  return orders;
}

std::string tick_text(sim::Instant at) { return sim::short_text({at.millis}); }

std::optional<Cause> cause_of(const Fact* fact) {
  if (fact == nullptr) return std::nullopt;
  return Cause{{fact->at, fact->event}, fact->id, {}};
}

Phrase since(const Phrase& clause, const Fact* fact) {
  return fact == nullptr ? clause : phrase("{1}, since tick {2}", clause, tick_text(fact->at));
}

void add_event(Answer& answer, const Fact* fact) {
  if (auto cause = cause_of(fact)) answer.events.push_back(*std::move(cause));
}

bool require(Answer& answer, const Phrase& condition, bool holds) {
  answer.conditions.push_back({condition, holds});
  return holds;
}

void take_details(Answer& answer, Answer inner) {
  answer.more.insert(answer.more.end(), inner.more.begin(), inner.more.end());
  answer.events.insert(answer.events.end(), inner.events.begin(), inner.events.end());
  answer.counts_majority = answer.counts_majority || inner.counts_majority;
  if (answer.nodes.empty()) answer.nodes = std::move(inner.nodes);
}

Phrase name_of(sim::Endpoint end) {
  return end.node != raft::kNoNode ? phrase("{1}", end.node) : Phrase::as_is(scenario::print(end));
}

Phrase message_name(sim::Endpoint from, std::string_view type, std::uint64_t id) {
  const Phrase sender = name_of(from);
  if (type == "vote") return phrase("{1}'s vote request m{2}", sender, id);
  if (type == "pre-vote") return phrase("{1}'s pre-vote request m{2}", sender, id);
  return phrase("{1}'s {2} m{3}", sender, type, id);
}

Phrase message_name(const Fact* fact) {
  // A trace may leave out the sender, the type or the number.
  if (fact == nullptr || fact->from == sim::Endpoint{}) return phrase("a message");
  if (fact->message == 0 || fact->message_type.empty())
    return phrase("a message from {1}", name_of(fact->from));
  return message_name(fact->from, fact->message_type, fact->message);
}

std::optional<NodeLine> not_running(const Moment& moment, const NodeView& node) {
  const auto line = [&](Standing standing, const Phrase& text, FactKind kind) {
    const Fact* fact = moment.latest(node.id, kind);
    return NodeLine{node.id, standing, since(text, fact), cause_of(fact)};
  };
  switch (node.state) {
    case sim::NodeState::kUp:
      break;
    case sim::NodeState::kDown:
      return line(Standing::kDown, phrase("{1} is down", node.id), FactKind::kCrash);
    case sim::NodeState::kPaused:
      return line(Standing::kPaused, phrase("{1} is paused", node.id), FactKind::kPause);
    case sim::NodeState::kHalted:
      if (node.reason.empty())
        return line(Standing::kHalted, phrase("{1} is halted", node.id), FactKind::kHalt);
      return line(Standing::kHalted, phrase("{1} is halted ({2})", node.id, words::trouble(node)),
                  FactKind::kHalt);
  }
  return std::nullopt;
}

std::optional<NodeLine> silent(const Moment& moment, const NodeView& node) {
  const analysis::Obstacle obstacle = analysis::at_node(node);
  if (obstacle.kind != analysis::Obstacle::Kind::kNotKnownToRun) return std::nullopt;
  const Fact* last = moment.latest([&](const Fact& fact) { return fact.node == node.id; });
  Phrase text = explain::obstacle_words(obstacle);
  if (last != nullptr)
    text = phrase("{1}: its last line is at tick {2}", text, tick_text(last->at));
  return NodeLine{node.id, Standing::kWaits, text, cause_of(last)};
}

std::optional<NodeLine> closed(const Moment& moment, NodeId node, NodeId from, NodeId to) {
  if (!moment.reports.links) return losing(moment, node, from, to);
  if (analysis::is_open(moment.view, from, to)) return std::nullopt;
  const analysis::Obstacle obstacle = analysis::on_link(moment.view, from, to);
  const Phrase text = explain::obstacle_words(obstacle);
  if (obstacle.flow() == analysis::Flow::kStalled) return NodeLine{node, Standing::kHeld, text};
  const Fact* drop = moment.latest(
      [&](const Fact& fact) { return fact.kind == FactKind::kDrop && goes(fact, from, to); });
  return NodeLine{node, Standing::kLost, text, cause_of(drop)};
}

std::optional<NodeLine> blocked(const Moment& moment, NodeId node, NodeId other) {
  if (auto line = closed(moment, node, other, node)) return line;
  return closed(moment, node, node, other);
}

NodeLine writing(const Moment& moment, const NodeView& node, const Phrase& what) {
  if (moment.is_trace()) {
    return {node.id, Standing::kWritesIt,
            phrase("the trace does not report that {1} has stored {2}", node.id, what)};
  }
  if (has_full_disk(node))
    return {node.id, Standing::kDiskStalled,
            phrase("{1} cannot store {2}, because its disk is full", node.id, what)};
  const bool slow = analysis::at_disk(moment.view, node).flow() == analysis::Flow::kStalled;
  if (slow && node.pending_epochs > 0)
    return {node.id, Standing::kDiskStalled,
            phrase("{1} has not stored {2}, because its disk is stalled until tick {3}", node.id,
                   what, tick_text(node.disk_busy_until))};
  return {node.id, Standing::kWritesIt, phrase("{1} is writing {2} to its disk", node.id, what)};
}

NodeLine writing_entry(const Moment& moment, const NodeView& node, raft::Index index) {
  return writing(moment, node,
                 index <= node.snapshot_index ? phrase("a snapshot") : phrase("entry {1}", index));
}

NodeLine travelling(const Moment& moment, NodeId node, const sim::MessageView& message) {
  const bool is_answer = message.from.node == node;
  const Phrase to = name_of(message.to);
  const Phrase name = is_answer ? phrase("its answer m{1}", message.id)
                                : message_name(message.from, message.type, message.id);
  const analysis::Course course = analysis::course_of(moment.view, message);
  if (course == analysis::Course::kUnsent) {
    return {node, Standing::kNotSentYet,
            phrase("{1} to {2} waits for its sender's disk", name, to)};
  }
  const auto sent = cause_of(analysis::find_fact(moment.facts, message.cause));
  if (course == analysis::Course::kHeld)
    return {node, Standing::kHeld, phrase("{1} to {2} is held", name, to), sent};
  const bool waits = course == analysis::Course::kWaitsForResume;
  if (course == analysis::Course::kLostAtCut) {
    return {node, Standing::kLost,
            phrase("{1} is on its way to {2}, but the link is cut", name, to), sent};
  }
  return {node, is_answer ? Standing::kAnswerOnItsWay : Standing::kOnItsWay,
          waits ? phrase("{1} waits until {2} is resumed", name, to)
                : phrase("{1} is on its way to {2}", name, to),
          sent};
}

NodeLine lost(const Moment& moment, NodeId node, const Fact& drop) {
  Phrase text = phrase("m{1} from {2} to {3} was lost at tick {4}", drop.message,
                       name_of(drop.from), name_of(drop.to), tick_text(drop.at));
  const auto* loss = std::get_if<sim::Loss>(&drop.detail);
  const sim::LinkView* link = analysis::link_of(moment.view, drop.from, drop.to);
  const bool healed = loss != nullptr && (link == nullptr || !link->cut) &&
                      (*loss == sim::Loss::kCut || *loss == sim::Loss::kCutMeanwhile);
  // The user's code may have had time to repair the loss, so a healed link is not its reason.
  if (healed && !moment.is_built_in()) return {node, Standing::kLost, text, cause_of(&drop)};
  if (const Phrase reason = loss_reason(drop); !reason.empty())
    text = phrase("{1}, because {2}", text, reason);
  if (healed) text = phrase("{1}; that link has healed since", text);
  return {node, Standing::kLost, text, cause_of(&drop)};
}

void name_the_missing(Answer& answer, const Shortfall& shortfall) {
  answer.counts_majority = true;
  if (shortfall.joint) {
    answer.more.push_back(phrase("the members are changing, and this is the count among {1}",
                                 words::node_list(shortfall.voters)));
  }
  std::vector<const NodeLine*> missing;
  for (const NodeLine& line : answer.nodes) {
    const bool votes = std::count(shortfall.voters.begin(), shortfall.voters.end(), line.node) != 0;
    if (votes && line.standing > Standing::kVoted) missing.push_back(&line);
  }
  std::stable_sort(missing.begin(), missing.end(),
                   [](const NodeLine* a, const NodeLine* b) { return a->standing < b->standing; });
  const auto needed = static_cast<std::size_t>(shortfall.need - shortfall.have);
  const bool is_stuck =
      needed > 0 && needed <= missing.size() && missing[needed - 1]->standing > Standing::kOnItsWay;
  for (std::size_t i = 0; i < missing.size(); ++i) {
    // A node that only waits is not missing: nothing is asked of it yet.
    if (i < needed || (is_stuck && missing[i]->standing != Standing::kWaits))
      answer.more.push_back(missing[i]->text);
  }
}

}  // namespace why
