// The ring of Watch and Step, of pages and of phones: the clients at its left or below it, and the
// count at its right. It draws the signs of the class picture, at about two thirds of their size.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "app/pictures/desk_picture/seats.h"
#include "app/pictures/scene/target.h"
#include "app/pictures/signs/glide.h"
#include "app/pictures/signs/mark.h"

namespace picture {

// Divides a box between the clients, the ring and the count. All boxes are in the signs' units.
struct DeskRoom {
  // The ring takes all of the box.
  explicit DeskRoom(const scene::Box& box);
  // Makes room for the count, if the box is wide. A wide box also keeps the room of clients that
  // are yet to come, and a narrow one gives it only if it `has_clients`.
  void make_room_at_sides(bool has_clients);
  // A pane lies over this much of the box. The ring stays if it can, and the count moves left.
  void cover_right(float width);

  scene::Point origin;
  float scale = 1;
  float covered = 0;                // see RingRoom
  scene::Box ring, clients, count;  // the last two may be empty
  bool clients_in_row = false;      // they stand below the ring, and not at its left
  std::size_t most_clients = 0;
};

struct DeskLook {
  scene::Target selected{}, hovered{};
  NodeId acting{};              // the node of Step's event
  bool keyboard_focus = false;  // the selection was made with the keyboard
  bool inbox = false;           // messages wait in lists beside their receivers instead of flying
  bool all_held = false;        // every link is held, so no tick will bring a message
  bool flying_dots = true;      // false: an exported page draws them by itself
  std::vector<std::pair<NodeId, NodeId>> pointed_links{};  // by a lesson, as sender and receiver
  scene::Seats seats{};    // the members, unless all nodes are simply voters
  Glide* glide = nullptr;  // null: a still picture
};

// What has been drawn, in the units of the display list.
struct DrawnRing {
  Content content{};
  Marks marks{};  // a client's has the id of its request, or 0 for those that are left out
  std::vector<scene::HitRegion> hits{};
  std::map<NodeId, scene::Point> places{};
  float r = 0;  // of a node
};

DrawnRing draw_desk_ring(const scene::Pen& pen, const DeskRoom& room, Content content,
                         const DeskLook& look);

}  // namespace picture
