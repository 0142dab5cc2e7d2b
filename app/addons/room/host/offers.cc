#include "app/addons/room/host/offers.h"

#include <set>
#include <utility>

#include "app/explaining/explain/sentences.h"
#include "app/presenting/offers.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/orders.h"
#include "app/support/words/tr.h"

namespace host {
namespace {

using words::node_label;
using words::tr;

Move move_of(const sim::Command& command, raft::NodeId node = {}) {
  return {{.line = scenario::print(command),
           .label = words::order_words(command, scenario::print(command)),
           .node = node.value},
          command};
}

// Offers the link at both of its ends.
void add_link(const sim::Command& command, const sim::LinkView& link, const std::string& done,
              std::vector<Move>& moves) {
  const raft::NodeId from = link.from.node, to = link.to.node;
  for (const auto& [node, peer] : {std::pair{from, to}, std::pair{to, from}})
    moves.push_back(
        {{scenario::print(command), node_label(peer), done, node.value, peer.value}, command});
}

}  // namespace

std::vector<Move> gremlin_moves(const sim::ClusterView& view) {
  std::vector<Move> moves;
  for (const sim::NodeView& node : view.nodes) {
    const presenting::Offer crash = presenting::Offers(node, view).crash_or_restart();
    if (crash.repairs) continue;
    moves.push_back(move_of(crash.command, node.id));
    moves.back().offer.done = tr("You crashed {1}.", node_label(node.id));
  }
  for (const sim::LinkView& link : view.links) {
    const raft::NodeId from = link.from.node, to = link.to.node;
    if (from < to && !link.cut)
      add_link(sim::Cut{link.from, link.to, true}, link,
               tr("You cut the link between {1} and {2}.", node_label(from), node_label(to)),
               moves);
  }
  return moves;
}

std::vector<Move> steering_moves(const sim::ClusterView& view) {
  std::vector<Move> moves = gremlin_moves(view);
  for (const sim::NodeView& node : view.nodes) {
    const presenting::Offers offers(node, view);
    for (const presenting::Offer& offer : {offers.crash_or_restart(), offers.pause_or_resume()}) {
      if (offer.repairs) moves.push_back(move_of(offer.command, node.id));
    }
    if (const presenting::Offer campaign = offers.campaign(); campaign.possible())
      moves.push_back(move_of(campaign.command, node.id));
  }
  std::set<std::pair<raft::NodeId, raft::NodeId>> lanes;
  for (const sim::MessageView& message : view.messages) {
    if (message.due || message.unwritten || message.message == nullptr) continue;
    if (!lanes.emplace(message.from.node, message.to.node).second) continue;
    const sim::MessageSelector oldest{0, std::string(message.type), message.from, message.to};
    moves.push_back(move_of(sim::Deliver{oldest}, message.to.node));
  }
  moves.push_back(move_of(presenting::next_write(view)));
  if (presenting::can_heal(view)) moves.push_back(move_of(sim::Heal{}));
  return moves;
}

}  // namespace host
