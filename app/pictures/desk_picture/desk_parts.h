// The parts that a desk adds to the ring.
#pragma once

#include <vector>

#include "app/pictures/desk_picture/desk_ring.h"
#include "app/pictures/signs/ring.h"

namespace picture {

// The room that one client takes in a column, and in a row.
inline constexpr Point kClientInColumn{290, 156}, kClientInRow{360, 80};

// Draws each client as a laptop with its words, and connects it to the ring.
void draw_desk_clients(const Brush& brush, const DeskRoom& room, const Content& content,
                       Ring& ring);

// While time is stopped, the messages may wait in a list beside their receiver, with the next one
// on top. Draws these lists, and returns the messages that are in none. REQUIRES: the messages are
// in the order of their arrival.
std::vector<Message> draw_inboxes(const Brush& brush, const Content& content, const DeskLook& look,
                                  Ring& ring);

}  // namespace picture
