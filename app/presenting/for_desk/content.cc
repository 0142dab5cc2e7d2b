#include "app/presenting/for_desk/content.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/explain/compare.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/followers.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/analysis/reach.h"

namespace presenting {
namespace {

using picture::Message;
using picture::MessageKind;

Subject desk_subject(const Stage& stage, const RingLook& look) {
  Subject subject{.pointed = stage.marks().pointed,
                  .timers = true,
                  .counts_oldest = true,
                  // A violation has a mark on its nodes, and takes nothing else out of the picture.
                  .news_after = stage.alarm() ? stage.alarm()->event : 0,
                  .hides_mistakes = true,
                  .ticks_per_second = look.ticks_per_second,
                  .logs = false,
                  .client_traffic = true,
                  .heartbeat_replies = look.heartbeat_replies || look.inbox,
                  .all_messages = true,
                  .names_all = look.inbox,
                  .opened_message = look.selected.message};
  subject.pointed.entries.clear();
  return subject;
}

// While time is skipped, nobody could follow a leader's heartbeats. Steady lines stand for them.
void steady_heartbeats(const sim::ClusterView& view, std::vector<Message>& messages) {
  // A line stands for a stream, and rare heartbeats are none.
  constexpr std::uint64_t kRarest = 5;
  for (const sim::NodeView& leader : view.nodes) {
    if (!analysis::is_known_to_run(leader) || !analysis::leads(leader) ||
        leader.options.heartbeat_tick > kRarest ||
        analysis::at_disk(view, leader).flow() != analysis::Flow::kFree)
      continue;
    std::erase_if(messages, [&leader](const Message& one) {
      return one.kind == MessageKind::kDot && one.client == 0 &&
             one.passage != picture::Passage::kHeld &&
             (one.from == leader.id || one.to == leader.id);
    });
    MessageKind kind = MessageKind::kHeartbeat;
    for (const sim::NodeView& node : view.nodes) {
      const auto is_on_link = [&](const Message& one) {
        return one.from == leader.id && one.to == node.id;
      };
      if (!analysis::gets_heartbeats(view, leader, node) ||
          std::any_of(messages.begin(), messages.end(), is_on_link))
        continue;
      // Only the first line says what they all are.
      messages.push_back({.from = leader.id,
                          .to = node.id,
                          .kind = std::exchange(kind, MessageKind::kDot),
                          .term = leader.term,
                          .streak = true});
    }
  }
}

void sort_by_arrival(const sim::ClusterView& view, std::vector<Message>& messages) {
  std::map<std::uint64_t, std::size_t> places;
  for (const sim::MessageView* message : analysis::in_order_of_arrival(view))
    places.emplace(message->id, places.size());
  const auto place_of = [&places](const Message& message) {
    const auto found = places.find(message.id);
    return found == places.end() ? places.size() : found->second;
  };
  std::stable_sort(messages.begin(), messages.end(),
                   [&](const Message& a, const Message& b) { return place_of(a) < place_of(b); });
}

// A desk has room for the rates of loss, and shows which links are held.
void add_link_details(const sim::ClusterView& view, const RingLook& look,
                      picture::Content& content) {
  for (picture::TroubledLink& link : content.troubled_links) {
    // A preset gives all links the same rate, and one figure serves both directions.
    if (!link.lossy || !view.network_preset.empty()) continue;
    const sim::Ratio loss = analysis::link_of(view, {link.from}, {link.to})->quality.loss;
    const sim::LinkView* back = analysis::link_of(view, {link.to}, {link.from});
    if (link.from < link.to || back == nullptr || back->cut || back->quality.loss != loss)
      link.loss = std::to_string(loss.numerator) + "/" + std::to_string(loss.denominator);
  }
  // If all links are held, none of them gets a sign.
  if (look.puzzle || ((look.inbox || look.bare) && are_all_links_held(view))) return;
  for (const sim::LinkView& link : view.links) {
    const raft::NodeId from = link.from.node, to = link.to.node;
    if (link.held && !link.cut && from != to && content.node(from) != nullptr &&
        content.node(to) != nullptr)
      content.troubled_links.push_back({.from = from, .to = to, .held = true});
  }
}

void mark_nodes(const Stage& stage, const RingLook& look, picture::Content& content) {
  content.highlighted_nodes = stage.marks().pointed.nodes;
  for (picture::Node& node : content.nodes) {
    node.own_core = stage.view().config.program != nullptr;
    node.violates = analysis::lists(stage.marks().broken, node.id);
    if (look.differences != nullptr && look.differences->at(node.id))
      node.difference = node.id == look.differs_first ? picture::Difference::kFirst
                                                      : picture::Difference::kDiffers;
  }
}

// Timers then move from tick to tick, and messages in a few steps.
void move_in_steps(const sim::ClusterView& view, const RingLook& look, picture::Content& content) {
  for (picture::Node& node : content.nodes) {
    if (const std::optional<raft::Timer>& timer = view.node(node.id)->timer;
        timer && node.timer > 0)
      node.timer =
          std::min(1.0F, static_cast<float>(timer->elapsed) / static_cast<float>(timer->limit));
  }
  for (Message& message : content.messages) {
    if (message.passage != picture::Passage::kOnItsWay || message.unsent) continue;
    message.share = look.for_each_event ? 0.5F : std::floor(message.share * 10) / 10;
  }
}

}  // namespace

bool are_all_links_held(const sim::ClusterView& view) {
  return std::all_of(view.links.begin(), view.links.end(), [](const sim::LinkView& link) {
    return link.held || link.from.client != 0 || link.to.client != 0;
  });
}

picture::Count votes_of(const sim::NodeView& candidate) {
  const auto among_voters = [&candidate](const std::vector<raft::NodeId>& nodes) {
    return static_cast<std::size_t>(std::count_if(nodes.begin(), nodes.end(), [&](raft::NodeId id) {
      return analysis::lists(candidate.config.voters, id);
    }));
  };
  return {.have = among_voters(candidate.votes.granted),
          .of = candidate.config.voters.size(),
          .shows_majority = !candidate.unknown.majority,
          .refused = among_voters(candidate.votes.rejected)};
}

picture::Content desk_content(const Stage& stage, const RingLook& look, std::size_t most_clients) {
  const sim::ClusterView& view = stage.view();
  picture::Content content = content_of(stage, desk_subject(stage, look));
  mark_nodes(stage, look, content);
  add_node_remarks(stage, look, content);
  if (content.islands.size() > 1 && !look.bare) add_island_remarks(view, content);
  add_link_details(view, look, content);
  add_desk_clients(stage, look, most_clients, content);
  if (look.skipping) steady_heartbeats(view, content.messages);
  if (look.inbox) sort_by_arrival(view, content.messages);
  if (look.for_each_event || (look.motion != nullptr && look.motion->reduced))
    move_in_steps(view, look, content);
  // In a puzzle all messages are held, so that is worth no word.
  for (Message& message : content.messages) {
    if (look.puzzle && message.passage == picture::Passage::kHeld &&
        message.kind != MessageKind::kDot)
      message.passage = picture::Passage::kOnItsWay;
  }
  return content;
}

}  // namespace presenting
