#include "app/presenting/for_desk/ring.h"

#include <cmath>
#include <utility>

#include "app/presenting/for_desk/content.h"
#include "app/presenting/stage.h"

namespace presenting {
namespace {

// The seats tell nothing while all nodes are simply voters, and a partition has its own counts.
bool needs_seats(const sim::ClusterView& view, const picture::Content& content) {
  const raft::ConfState* members = view.members();
  return members != nullptr && !members->voters.empty() && content.islands.size() == 1 &&
         view.nodes.size() <= sim::kMaxNodes &&
         (!members->outgoing.empty() || members->voters.size() != view.nodes.size());
}

}  // namespace

picture::DrawnRing draw_ring(const scene::Pen& pen, const Stage& stage, const RingLook& look) {
  const sim::ClusterView& view = stage.view();
  if (look.box.w < 40 || look.box.h < 40) return {};
  const scene::Box whole{look.box.x, look.box.y, look.box.w + look.covered, look.box.h};
  picture::DeskRoom room(whole);
  if (look.clients) room.make_room_at_sides(!view.last_requests.empty());
  const scene::Box count = room.count;
  room.cover_right(look.covered);
  if (look.pane_closed) room.count = count;
  picture::Content content = desk_content(stage, look, room.most_clients);
  picture::DeskLook desk{.selected = look.selected,
                         .hovered = look.hovered,
                         .acting = look.acting,
                         .keyboard_focus = look.keyboard_focus,
                         .inbox = look.inbox,
                         .all_held = look.inbox && are_all_links_held(view),
                         .flying_dots = !look.for_each_event,
                         .pointed_links = stage.marks().pointed.links};
  if (needs_seats(view, content)) desk.seats = scene::seats_of(view);
  if (Motion* const motion = look.motion) {
    // In another box, the old places of the nodes mean nothing. But a new branch changes the height
    // a little, because the tape needs more room.
    const scene::Box before = std::exchange(motion->box, whole);
    if (motion->reduced || before.w != whole.w || std::abs(before.h - look.box.h) > 40)
      motion->glide.jump();
    motion->glide.pass(motion->now - std::exchange(motion->drawn_at, motion->now));
    desk.glide = &motion->glide;
    if (look.puzzle && !look.inbox) content.messages = motion->glide.travel(content.messages);
  }
  return picture::draw_desk_ring(pen, room, std::move(content), desk);
}

}  // namespace presenting
