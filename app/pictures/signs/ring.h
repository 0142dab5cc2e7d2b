// Draws the cluster as a ring, for a desk and for a class. Whatever is drawn first keeps its place,
// so call the steps in their order. Between them, the caller may add things of its own.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/signs/ring_places.h"
#include "app/pictures/signs/tokens.h"

namespace picture {

// The path of a message.
struct Way {
  Point from{}, to{};
  Point bow{};  // how far its middle lies off the straight line, to get around a node
  Point at(float share) const;
  // Returns the line between two shares of its length.
  std::vector<Point> part(float first, float last) const;
};

class Ring {
 public:
  // The brush must keep marks. It and the content must outlive the ring. On a desk, each link
  // that works has a thin line, and each side of a partition a caption.
  Ring(const Brush& brush, const Content& content, const RingRoom& room, bool on_desk);

  const RingPlaces& places() const { return places_; }
  Lines& lines() { return lines_; }
  // The line from one node's rim to the other's. It keeps clear of ring and crown.
  Way way_between(NodeId from, NodeId to) const;
  // Returns a free box of this size next to the node, outside the ring if possible. With `far`, it
  // may also lie further away.
  std::optional<Box> place_near(NodeId node, Point size, float gap, bool far = false) const;

  // 1. The plates under the ring, and the zigzags of a partition.
  void draw_ground();
  // 2. The nodes and the cuts. In a ring of very many nodes, only leaders and `named` have names.
  void draw_nodes(NodeId named = {});
  // 3. The client's messages begin and end at the edge of this box. Draws its line to its node.
  void connect(const Client& client, const Box& laptop);
  // 4. The words beside the sides of a partition, the nodes and the links.
  void draw_labels();
  // 5. The messages, and then the lines below everything.
  void draw_messages(const std::vector<Message>& messages);

 private:
  struct Line {
    std::string text;
    Type type;
    NodeId role_of{};  // the line says this node's role
  };
  struct WordRoom {
    float most_aside = 0;
    bool brief = false;     // another message has said its whole word
    bool anywhere = false;  // it would rather leave its way than lose its word
  };
  using Direction = std::pair<NodeId, NodeId>;

  Point rim(NodeId node, Point towards) const;
  float outer_side(const Way& way) const;
  Way cut_way(NodeId from, NodeId to) const;
  void draw_cut(NodeId from, NodeId to, bool named);
  void draw_mesh();
  bool label_near(const Way& way, float share, const Line& line);
  void draw_lines_of_text(const Box& box, float towards, const std::vector<Line>& lines);
  Point size_of(const std::vector<Line>& lines) const;
  bool is_clear(const Box& box) const;
  bool label_node(NodeId node, std::vector<Line> lines);
  void draw_labels(const Node& node);
  bool label_island(const Island& island, const std::vector<Line>& lines);
  void draw_caption(const Island& island);
  void name_troubled_links();

  // These are in ring_traffic.cc.
  Way client_way(std::uint64_t client, NodeId node) const;
  std::optional<Way> way_of(const Message& message) const;
  std::optional<Point> place_for(const Token& token, const Way& way, float share, float most_aside,
                                 NodeId ashore = {}) const;
  std::optional<Point> nearest_free_place(const Token& token, Point wanted) const;
  bool draw_word(const Message& message, const Way& way, const WordRoom& room);
  void draw_dots(std::span<const Message* const> dots, const std::set<Direction>& worded);

  const Brush& brush_;
  const Content& content_;
  Glide* glide_;
  bool on_desk_;
  RingPlaces places_;
  Lines lines_;
  std::map<std::uint64_t, Box> laptops_;  // by client; 0 stands for all that are left out
  Box bounds_;                            // of the ring's room and the laptops
};

}  // namespace picture
