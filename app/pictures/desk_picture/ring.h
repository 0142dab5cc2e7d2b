// The ring view: nodes on an ellipse, each with a card of text beside it, and messages on two lanes
// for each link. The picture depends only on the view and the input (ring_input.h).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <utility>
#include "app/pictures/desk_picture/islands.h"
#include "app/pictures/desk_picture/node_glyph.h"
#include "app/pictures/scene/glyphs.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/cluster/view.h"

namespace scene {

// A message that was lost a moment ago and is no longer in the view.
struct LostMessage {
  std::uint64_t id = 0;
  std::string type;
  sim::Endpoint from, to;
  raft::Term term;
  sim::Loss why = sim::Loss::kOnTheWay;
};

// An area in which the mouse points at `target`. It is a disc, or a strip along a line (a lane).
struct HitRegion {
  Target target;
  bool is_lane = false;
  Point a, b;       // the ends of a lane; a disc has its centre at `a`
  float reach = 0;  // radius, or half the width
};
// Returns the target of the last region that contains the point, because that one lies on top.
Target hit(const std::vector<HitRegion>& regions, Point p);

struct RingLayout {
  float r = 40, rim = 22, lane_offset = 6, message_r = 13;
  Point centre;
  float rx = 0, ry = 0;
  std::map<NodeId, Point> places;
  std::vector<Island> islands;  // only in a partitioned network
  bool bare = false;            // no cards: see layout_bare_ring()
  Box clients;                  // empty if they have no room of their own
  bool client_row = false;      // they stand below the nodes, and not at the left
  std::vector<Box> reserved;    // for the headline and the controls
};
// Fills the whole stage with the nodes, for web pages and phones. A node gets at most a few words
// or its votes, because the page has its own text.
// Without `islands`, the nodes keep their places when the network is cut.
RingLayout layout_bare_ring(const sim::ClusterView& view, Box stage, bool islands = true);

// The path of messages between two nodes' outer rings. As on a road, messages keep to the right.
struct Lane {
  Point from, to;
  Point bow{};  // how far its middle lies off the straight line, to get around a node
  Point at(float share) const {
    const float off = 4 * share * (1 - share);
    return {from.x + (to.x - from.x) * share + off * bow.x,
            from.y + (to.y - from.y) * share + off * bow.y};
  }
  float heading() const;  // degrees
};
Lane lane(Point p, Point q, float rim, float offset);

// The messages in the order in which they are due. Held messages come last.
std::vector<const sim::MessageView*> in_order_of_arrival(const sim::ClusterView& view);

// How far a message has flown, from 0 to 1.
float message_share(const sim::MessageView& message, sim::Instant now);

// Where the words of the nodes and the clients have found room.
struct RingTexts {
  struct Card {
    NodeId node;
    Box box;
  };
  struct Client {
    const sim::RequestView* request = nullptr;  // null for the count of the other clients
    Box box;                                    // with its words
    Point at;                                   // the middle of its square
  };
  std::vector<Card> cards;
  std::vector<Client> clients;
};

// The sign of a message, in the colour of its term.
MessageGlyph glyph_of(const sim::ClusterView& view, const sim::MessageView& message);

}  // namespace scene
