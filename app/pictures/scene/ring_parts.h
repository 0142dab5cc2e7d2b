// Declarations that the source files of the ring view share.
#pragma once

#include "app/pictures/scene/ring.h"

namespace scene {

struct RingContext {
  const sim::ClusterView& view;
  const RingInput& input;
  const RingLayout& layout;
  const Theme& t;
  DisplayList& list;
  std::vector<HitRegion>& hits;
  Pen pen() const { return {list, t}; }
};

// Returns positions for `n` nodes around a unit circle, clockwise from the top. More than five
// nodes are spaced evenly in height, so that their cards do not overlap.
std::vector<Point> ring_places(std::size_t n);
// Draws a candidate's votes or a few words beside a node of a bare ring.
void draw_bare_card(const RingContext& c, const sim::NodeView& node);

// Returns the point at which the node's clients are drawn. It lies beside the node, above its card.
Point client_place(const RingContext& c, NodeId node);
// Returns the place of the node's client in a ring without cards, or nullopt if there is no room.
std::optional<Box> bare_client_box(const RingContext& c, NodeId node);
// Draws each client that waits for a node, or has just heard from it.
void draw_bare_clients(const RingContext& c);
bool holds(const std::vector<NodeId>& nodes, NodeId id);
// Returns a positive number if `p` lies on one side of the line from `a` to `b`, and a negative
// number if it lies on the other.
float side_of(Point a, Point b, Point p);
// Returns the convex hull of circles around the nodes. Each circle has `corners` points.
std::vector<Point> outline_of(const RingLayout& layout, const std::vector<NodeId>& nodes, float r,
                              int corners);
// The baseline of the first line of text beside the node.
float card_baseline(const RingContext& c, NodeId node);
// Returns a text such as "2 requests wait".
std::string waiting_words(std::size_t requests);
bool on_left(const RingContext& c, NodeId node);
// True if the node's card can reach down to `y` without covering the next node.
bool has_room_down_to(const RingContext& c, NodeId node, float y);
// True if the box lies on a node, on its rings or on its crown.
bool covers_node(const RingContext& c, const Box& box);
// True if there is no room for a card beside every node.
bool crowded(const RingContext& c);
// True if this node's card lies inside the ring.
bool inner_card(const RingContext& c, NodeId node);
// Draws the text beside a node. It shows the log entries from index `first` on.
void draw_card(const RingContext& c, const sim::NodeView& node, const sim::NodeView* leader,
               std::uint64_t first);
// The box of a card that lies inside the ring or below its node; nullopt for a card at the side.
std::optional<Box> inner_words(const RingContext& c, const sim::NodeView& node);
// Draws a badge on the node's lower rim if it runs the user's own program.
void draw_yours(const RingContext& c, NodeId node);
// Draws the node's disk on its rim if that disk has a fault.
void draw_disk_fault(const RingContext& c, const sim::NodeView& node);
// True if there are too many nodes for cards. The nodes are then drawn as dots without links, and
// only the leader and the selected node have names.
bool is_multitude(const sim::ClusterView& view);
RingLayout layout_multitude(const sim::ClusterView& view, Box stage);
void draw_multitude(const RingContext& c);
void draw_regions(const RingContext& c);
void draw_links(const RingContext& c);
// Highlights the nodes and links that a lesson points at.
void draw_pointed(const RingContext& c);
void draw_wall(const RingContext& c);
// Returns nullopt if an end has no place in the picture.
std::optional<Lane> way_of(const RingContext& c, const sim::Endpoint& from,
                           const sim::Endpoint& to);
// Draws the messages that are held, or wait for their sender's disk.
void draw_held(const RingContext& c);
void draw_messages(const RingContext& c);
// The node's glyph, without its timer and selection.
NodeGlyph glyph_of(const sim::NodeView& node, float r);
MessageGlyph glyph_of(const RingContext& c, const sim::MessageView& message);
void draw_inboxes(const RingContext& c);
// True if all links between nodes are held.
bool all_links_wait(const RingContext& c);

}  // namespace scene
