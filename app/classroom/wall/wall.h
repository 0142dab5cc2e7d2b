// Draws what a class sees around the cluster: a lesson's words, its question, the votes and the
// room's codes. The window and the wall in a browser both use it.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "app/classroom/host/host.h"
#include "app/classroom/wall/layout.h"
#include "app/pictures/scene/glyphs.h"
#include "app/pictures/scene/simple_logs.h"
#include "app/pictures/scene/target.h"
#include "app/teaching/lesson/wall.h"

namespace wall {

// `host` may be null.
Wishes wishes_of(const presenting::Stage& stage, const presenting::Board& board,
                 const host::Host* host);

// Returns the box of the ring. It leaves room for the marks around a node.
scene::Box ring_box(const scene::Box& stage);
// Returns the size of a node's name in that ring.
float name_size(const sim::ClusterView& view, const scene::Box& stage);

struct Words {
  std::string heading{};
  std::vector<lesson::Block> prose{};
  lesson::ClassQuestion question{};
  std::vector<std::uint64_t> hands{};  // counted by the lecturer; empty: not shown
  const host::Host* host = nullptr;    // null: no room is open
  float name_size = 30;                // no sentence is as large as this
  // Returns a picture's width divided by its height. If it is unset or 0, the description is shown.
  std::function<float(const lesson::Block&)> aspect{};
};
// `ring` is Layout::stage.
Words words_of(const presenting::Stage& stage, const presenting::Board& board,
               const host::Host* host, const scene::Box& ring);
// Where the caller puts clicks and pictures.
struct Places {
  std::vector<scene::Box> answers;
  std::vector<std::pair<lesson::Block, scene::Box>> pictures;
  float bottom = 0;
};
Places draw_words(const scene::Pen& pen, const scene::Box& box, const Words& words);

// The title, and a dash for each step of the lesson.
void draw_head(const scene::Pen& pen, const scene::Box& box, const presenting::Board& board);
// The voters' seats, and what the cluster does.
void draw_foot(const scene::Pen& pen, const scene::Box& box, const sim::ClusterView& view,
               const scene::Told& told, float name_size);
void draw_alarm(const scene::Pen& pen, const scene::Box& box, const check::Violation& violation);

// True if a QR code takes the whole wall. draw_invitation() then draws all of it.
bool invites(const host::Host* host);
void draw_invitation(const scene::Pen& pen, const scene::Box& box, const host::Host& host);

}  // namespace wall
