// The ring view: nodes on an ellipse, each with a card of text beside it, and messages on two lanes
// for each link. The picture depends only on the view and the input.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <utility>
#include "app/pictures/scene/glyphs.h"
#include "app/pictures/scene/islands.h"
#include "app/pictures/scene/node_glyph.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace scene {

// A message that was lost a moment ago and is no longer in the view.
struct LostMessage {
  std::uint64_t id = 0;
  std::string type;
  sim::Endpoint from, to;
  raft::Term term;
  sim::Loss why = sim::Loss::kOnTheWay;
};

struct RingLayout;

struct RingInput {
  Box stage;
  // The layout to use while nodes move to new places. If null, layout_ring() computes it.
  const RingLayout* layout = nullptr;
  bool small = false;  // use the sizes for a window narrower than 70 em
  Target selected, hovered;
  bool keyboard_focus = false;  // the selection was made with the keyboard
  bool show_heartbeat_replies = false;
  // The simple view shows roles and one large sentence, without disks, logs and indexes.
  bool simple = false;
  bool inbox = false;     // messages wait beside their receivers instead of flying
  bool all_held = false;  // all links are held, so none gets a pause sign
  // How far each held message has flown towards the place where it waits, from 0 to 1.
  std::map<std::uint64_t, float> departed;
  std::vector<LostMessage> lost;
  // For each node, the fraction of a tick that has passed since its last tick. It lets the arcs of
  // the election timers move smoothly.
  std::map<NodeId, float> tick_share;
  Told told;
  bool labels = true;
  bool clients = false;           // a ring without cards shows the clients and what they hear
  bool jumps = false;             // reduced motion: messages and timers move in steps
  std::vector<NodeId> broken;     // the nodes involved in a violation
  std::vector<NodeId> differing;  // nodes that differ from another run
  NodeId differs_first;           // the node where the runs first differ
  // What a lesson points at. A link is its sender and its receiver.
  std::vector<NodeId> pointed_nodes;
  std::vector<std::pair<NodeId, NodeId>> pointed_links;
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
  float card_gap = 30, cell_w = 17, cell_h = 15;
  Point centre;
  float rx = 0, ry = 0;
  std::map<NodeId, Point> places;
  std::vector<Island> islands;  // only in the simple view of a partitioned network
  std::uint64_t cells = 8;      // the number of log entries that a card shows
  bool figures = true;          // true if a card has room for the commit and applied indexes
  bool below = false;           // cards lie below their nodes, because the stage is narrow and tall
  bool bare = false;            // no cards: see layout_bare_ring()
  // A card is wide enough for its log entries and for the longest role name.
  float card_width() const {
    const float strip = static_cast<float>(cells) * (cell_w + 2) - 2;
    return strip > 92 ? strip : 92;
  }
};
// Fits the ring between the stage's controls and the narration. RingInput explains the flags.
RingLayout layout_ring(const sim::ClusterView& view, Box stage, bool small, bool simple = false);
// Fills the whole stage with the nodes, for web pages and phones. A node gets at most a few words
// or its votes, because the page has its own text.
// Without `islands`, the nodes keep their places when the network is cut.
RingLayout layout_bare_ring(const sim::ClusterView& view, Box stage, bool islands = true);

// The path of messages between two nodes' outer rings. As on a road, messages keep to the right.
struct Lane {
  Point from, to;
  Point at(float share) const {
    return {from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share};
  }
  float heading() const;  // degrees
};
Lane lane(Point p, Point q, float rim, float offset);

// The messages in the order in which they are due. Held messages come last.
std::vector<const sim::MessageView*> in_order_of_arrival(const sim::ClusterView& view);

// How far a message has flown, from 0 to 1.
float message_share(const sim::MessageView& message, sim::Instant now);

void build_ring(const sim::ClusterView& view, const RingInput& input, const Theme& theme,
                DisplayList& list, std::vector<HitRegion>& hits);

// Returns a short label for a message, such as "asks for a vote" or "n3 holds 20".
std::string message_words(const sim::MessageView& message);
// The sign of a message, in the colour of its term.
MessageGlyph glyph_of(const sim::ClusterView& view, const sim::MessageView& message);
std::string endpoint_name(const sim::Endpoint& endpoint);
// Returns the node's name, such as "n3". For node 0, returns "none" in the user's language.
std::string node_label(NodeId node);
bool is_reply_type(std::string_view type);

}  // namespace scene
