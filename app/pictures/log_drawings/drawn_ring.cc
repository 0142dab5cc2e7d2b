#include "app/pictures/log_drawings/drawn_ring.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/node_glyph.h"
#include "app/support/words/tr.h"
#include "raft/node_name.h"

namespace log_drawings {
namespace {

using scene::Point;

void draw_vote(const scene::Pen& pen, Point voter, Point candidate, float rim, bool granted,
               raft::Term term) {
  const float length = std::hypot(candidate.x - voter.x, candidate.y - voter.y);
  const auto along = [&](float way) {
    return Point{voter.x + (candidate.x - voter.x) * way / length,
                 voter.y + (candidate.y - voter.y) * way / length};
  };
  if (length > 2 * rim)
    pen.list.line(along(rim), along(length - rim),
                  pen.dotted(granted ? pen.t.ink2 : pen.t.control, 1.6F, 5));
  const Point sign = along(std::min(length / 2, rim + 0.3F * length));
  scene::draw_message(pen, sign.x, sign.y,
                      {.type = "vote-reply",
                       .term = term,
                       .answer = granted ? scene::Answer::kYes : scene::Answer::kNo,
                       .r = std::min(11.0F, 0.3F * rim)});
}

}  // namespace

std::vector<scene::Box> draw_drawn_ring(const scene::Pen& pen, const scene::Box& box,
                                        const drawn::Drawing& drawing,
                                        const std::vector<drawn::Ballot>& ballots,
                                        std::optional<std::size_t> selected) {
  constexpr float kLabel = 76;
  const auto count = static_cast<float>(drawing.size());
  const float r = std::clamp(box.h / std::max(8.5F, 1.3F * count), 14.0F, 36.0F), rim = 1.35F * r;
  const Point centre{box.x + box.w / 2, box.y + box.h / 2};
  const float ry = std::max(0.0F, box.h / 2 - rim),
              rx = std::min(box.w / 2 - rim - kLabel, 3.2F * ry);
  std::vector<Point> places, floor;
  const auto on_ring = [&](float degrees) {
    const Point unit = scene::polar(0, 0, 1, degrees);
    return Point{centre.x + rx * unit.x, centre.y + ry * unit.y};
  };
  for (int degrees = 0; degrees < 360; degrees += 5)
    floor.push_back(on_ring(static_cast<float>(degrees)));
  pen.list.path(floor, true, {.fill = pen.t.floor});
  for (std::size_t place = 0; place < drawing.size(); ++place)
    places.push_back(count < 2 ? centre : on_ring(360 * static_cast<float>(place) / count));
  if (selected && !ballots.empty()) {
    const drawn::Ballot& ballot = ballots[*selected];
    const raft::Term next{drawn::highest_term(drawing).value + 1};
    for (const drawn::Places* group : {&ballot.voters, &ballot.refusers}) {
      for (const std::size_t place : *group) {
        if (place != selected)
          draw_vote(pen, places[place], places[*selected], rim, group == &ballot.voters, next);
      }
    }
  }
  std::vector<scene::Box> boxes;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const Point at = places[place];
    scene::NodeGlyph glyph;
    glyph.name = raft::node_name(drawn::id_of(place));
    glyph.term = drawing[place].term;
    glyph.state = drawing[place].down ? sim::NodeState::kDown : sim::NodeState::kUp;
    glyph.r = r;
    glyph.selected = selected == place;
    scene::draw_node(pen, at.x, at.y, glyph);
    boxes.push_back({at.x - rim, at.y - rim, 2 * rim, 2 * rim});
    if (ballots.empty() || !ballots[place].wins) continue;
    const bool left = at.x < centre.x - 1;
    const float away = rim + (glyph.selected ? 14.0F : 8.0F);
    // Beside the top node, the label stays clear of its neighbour's votes.
    pen.list.text(at.x + (left ? -away : away), at.y + (place == 0 ? -0.4F * r : 5),
                  words::tr("can win"),
                  {.size = 14,
                   .color = glyph.selected ? pen.t.ink : pen.t.ink2,
                   .weight = glyph.selected ? 600 : 400,
                   .anchor = left ? scene::Anchor::kEnd : scene::Anchor::kStart});
  }
  return boxes;
}

}  // namespace log_drawings
