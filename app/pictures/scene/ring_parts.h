// What ring.cc and ring_links.cc share.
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

// Where a client's messages come from: beside the node, above its card.
Point client_place(const RingContext& c, NodeId node);
bool holds(const std::vector<NodeId>& nodes, NodeId id);
// The sign of the result says on which side of the line from a to b the point p lies.
float side_of(Point a, Point b, Point p);
// The convex outline around circles of radius `r` at the nodes. Each circle has so many corners.
std::vector<Point> outline_of(const RingLayout& layout, const std::vector<NodeId>& nodes, float r,
                              int corners);
// Returns null if the view has no such link.
const sim::LinkView* link_of(const sim::ClusterView& view, NodeId from, NodeId to);
// The baseline of the first line of text beside the node.
float card_baseline(const RingContext& c, NodeId node);
// "2 requests wait".
std::string waiting_words(std::size_t requests);
bool on_left(const RingContext& c, NodeId node);
// The words beside a node may go down to `y` without lying over the next one.
bool has_room_down_to(const RingContext& c, NodeId node, float y);
// More nodes than have room for a card each.
bool crowded(const RingContext& c);
// The words of this one lie inside the ring.
bool inner_card(const RingContext& c, NodeId node);
// The strips show the indexes from `first` on.
void draw_card(const RingContext& c, const sim::NodeView& node, const sim::NodeView* leader,
               std::uint64_t first);
// Where the words of a node lie that has them inside the ring or below itself; nullopt: it has a
// card.
std::optional<Box> inner_words(const RingContext& c, const sim::NodeView& node);
// That it runs the user's own program, at its lower rim; nothing of others.
void draw_yours(const RingContext& c, NodeId node);
// So many that none has room for words. They are points, with names for the leader and who is
// chosen; links are not drawn.
bool is_multitude(const sim::ClusterView& view);
RingLayout layout_multitude(const sim::ClusterView& view, Box stage);
void draw_multitude(const RingContext& c);
void draw_regions(const RingContext& c);
void draw_links(const RingContext& c);
void draw_wall(const RingContext& c);
void draw_messages(const RingContext& c);
// What a node is, and no more.
NodeGlyph glyph_of(const sim::NodeView& node, float r);
MessageGlyph glyph_of(const RingContext& c, const sim::MessageView& message);
void draw_inboxes(const RingContext& c);
// Nothing arrives between nodes unless somebody lets it.
bool all_links_wait(const RingContext& c);

}  // namespace scene
