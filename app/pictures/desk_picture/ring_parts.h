// Declarations that the source files of the ring view share.
#pragma once

#include "app/pictures/desk_picture/ring_input.h"

namespace scene {

// Multiples of a node's radius: how far its rings reach, and how far a crown reaches upwards.
inline constexpr float kRings = 1.36F, kCrown = 2.08F;
// The room that a client needs with its words.
inline constexpr float kClientWidth = 196, kClientHeight = 56;

struct RingContext {
  const sim::ClusterView& view;
  const RingInput& input;
  const RingLayout& layout;
  const Theme& t;
  DisplayList& list;
  std::vector<HitRegion>& hits;
  RingTexts& texts;
  std::vector<Box>& taken;  // words and marks that later ones keep clear of
  Pen pen() const { return {list, t}; }
};

// Returns positions for `n` nodes around a unit circle, clockwise from the top. More than five
// nodes are spaced evenly in height, so that their cards do not overlap.
std::vector<Point> ring_places(std::size_t n);
// Draws a candidate's votes or a few words beside a node of a bare ring.
void draw_bare_card(const RingContext& c, const sim::NodeView& node);

// These move the nodes from their places in the ring to their islands. With cards, the nodes
// shrink from the radius `largest` until they fit.
void place_bare_islands(const std::vector<std::vector<NodeId>>& groups, Box area, RingLayout& g);
void place_islands(const std::vector<std::vector<NodeId>>& groups, Box area, int largest,
                   RingLayout& g);
void draw_islands(const RingContext& c);
// Draws each island's caption: whether it has a majority, and whom its leader hears.
void draw_island_words(const RingContext& c);
void set_radius(RingLayout& g, float r);

// Draws the clients in their own room, and adds them to the texts.
void draw_clients(const RingContext& c);
// Returns the request whose client gets a line, or null.
const sim::RequestView* followed_request(const RingContext& c);
void draw_client_line(const RingContext& c);
// The way to a node from `gap` off the point `p`. It bends around other nodes and their cards.
Lane way_around(const RingContext& c, Point p, float gap, NodeId node);
Lane client_way(const RingContext& c, std::uint64_t client, NodeId node);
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
bool on_left(const RingContext& c, NodeId node);
// True if the box lies on a node, on its rings or on its crown.
bool covers_node(const RingContext& c, const Box& box);
// True if the box lies on the stage, and covers no node and nothing that is taken.
bool is_vacant(const RingContext& c, const Box& box);
bool lies_in(const Box& inner, const Box& outer);
// True if there are so many nodes that idle links and the word "follower" are left out.
bool is_crowded(const sim::ClusterView& view);
// Draws the text beside each node.
void draw_cards(const RingContext& c);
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
// Names the cuts, the loss rates and the still heartbeats, where there is room.
void draw_link_words(const RingContext& c);
// True if still arrows stand for this node's heartbeats.
bool has_still_heartbeats(const RingContext& c, NodeId node);
// Draws the part of the lane between two shares of its length.
void draw_lane(const RingContext& c, const Lane& way, float from, float to, const Paint& paint);
void draw_arrowhead(const RingContext& c, const Lane& way, Color color);
// Takes a vacant box of this size that lies on the lane or beside it, near `share`.
std::optional<Box> take_place_at(const RingContext& c, const Lane& way, float share, Point size,
                                 bool beside);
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
