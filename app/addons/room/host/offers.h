// What a phone may do to the cluster. A phone sends only the name of an offer, and the command is
// looked up here. So nothing that it sends is ever parsed as a command.
#pragma once

#include <vector>

#include "app/addons/room/room/slide.h"
#include "app/simulation/cluster/view.h"

namespace host {

struct Move {
  room::Offer offer;
  sim::Command command;
};

// Gremlins crash a node or cut a link.
std::vector<Move> gremlin_moves(const sim::ClusterView& view);
// A phone that steers can also repair, write, start elections, and deliver held messages.
std::vector<Move> steering_moves(const sim::ClusterView& view);

}  // namespace host
