// Draws the cluster as a ring, for a scene that is not about logs.
#include "app/pictures/signs/ring.h"

#include <algorithm>
#include <optional>

#include "app/pictures/class_picture/stage.h"
#include "app/pictures/signs/signs.h"

namespace picture {

void draw_ring(const Stage& stage) {
  RingRoom room{stage.box, stage.needs.groups_for(stage.content), 0, stage.glide};
  if (stage.counts_at_side) room.box.w -= kRingCountSide;
  if (!stage.needs.client_command.empty() && !stage.narrow)
    room.margin =
        std::min(client_size(stage.brush, stage.needs.client_command).x + 30, room.box.w / 6);
  if (stage.glide != nullptr) stage.glide->settle(Glide::What::kRows, 0, 0);
  Ring ring(stage.brush, stage.content, room, false);
  ring.draw_ground();
  ring.draw_nodes();
  for (const Client& client : stage.content.clients) {
    if (!ring.places().at.contains(client.asks)) continue;
    const std::optional<Box> box =
        ring.place_near(client.asks, client_size(stage.brush, client.command), 36, true);
    if (!box) continue;
    draw_client(stage.brush, *box, client);
    ring.lines().avoid(*box);
    ring.connect(client, *box);
  }
  ring.draw_labels();
  ring.draw_messages(stage.messages);
}

}  // namespace picture
