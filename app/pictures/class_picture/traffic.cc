// Draws the messages of the rows. A message runs along the trunk of the node that stands further to
// the front, and then in the other node's row.
#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <utility>

#include "app/pictures/class_picture/lanes.h"

namespace picture {
namespace {

constexpr float kArrowRoom = 24;
// A row cannot show more, so the rest is not even tried.
constexpr std::size_t kMostInRow = 12;

// A message in the row in which it runs.
struct Trip {
  const Message* message = nullptr;
  const Row* trunk = nullptr;  // null: both nodes stand back, and this is the receiver's row
  bool towards_front = false;
};

float bend_of(const Grid& grid) { return grid.short_lane ? 18 : 28; }

float track_start(const Grid& grid, const Row* trunk) {
  if (!grid.short_lane)
    return (trunk == nullptr ? grid.front : trunk->look.at.x) + bend_of(grid) + 8;
  if (trunk != nullptr) return trunk->look.at.x + bend_of(grid) + 1;
  const bool has_front = std::any_of(grid.rows.begin(), grid.rows.end(),
                                     [](const Row& row) { return row.in_front(); });
  return grid.front + (has_front ? 8 : -grid.r);
}

class RowTraffic {
 public:
  RowTraffic(const Stage& stage, const Grid& grid, const Row& row, const Lane& lane, Lines& lines)
      : stage_(stage),
        brush_(stage.brush),
        grid_(grid),
        row_(row),
        lane_(lane),
        lines_(lines),
        end_(lane.end) {}

  void draw(std::vector<Trip> trips) {
    const auto is_news = [](const Trip& trip) {
      return trip.message->kind != MessageKind::kDot && trip.message->passage < Passage::kLost;
    };
    // A message with a word hides what is lost, has arrived, or is only a heartbeat.
    if (std::any_of(trips.begin(), trips.end(), is_news)) {
      std::erase_if(trips, [&](const Trip& trip) {
        return !is_news(trip) && (trip.message->passage != Passage::kArrived || !may_split());
      });
    }
    if (trips.size() > kMostInRow) trips.resize(kMostInRow);
    by_trunk_ = std::any_of(trips.begin(), trips.end(),
                            [&](const Trip& trip) { return trip.trunk != trips.front().trunk; });
    split_ =
        may_split() && std::any_of(trips.begin(), trips.end(), [&](const Trip& trip) {
          return trip.message->kind != MessageKind::kDot && track_of(trip) != track_of(trips[0]);
        });
    for (const Trip& trip : trips) draw(trip);
    for (const Row& other : grid_.rows) draw_idle_line(other, trips);
  }

 private:
  float y() const { return lane_.track; }
  bool may_split() const { return grid_.pitch >= kLeastSplitPitch && lane_.cuts == 0; }
  std::size_t track_of(const Trip& trip) const {
    if (by_trunk_) return trip.trunk != nullptr && trip.trunk->rank == 0 ? 0 : 1;
    return trip.towards_front ? 1 : 0;
  }

  // Returns the x of a free place for the token, as near to its true place as possible.
  std::optional<float> place_for(const Token& token, const Trip& trip, float track) const {
    const Message& message = *trip.message;
    const bool arrow = message.passage < Passage::kLost && !token.is_dot();
    const float low = track_start(grid_, trip.trunk) + token.width() / 2 +
                      (arrow && trip.towards_front ? kArrowRoom : 0);
    const float high = end_ - token.width() / 2 - (arrow && !trip.towards_front ? kArrowRoom : 0);
    if (high < low) return std::nullopt;
    const bool stops = lane_.cuts > 0 && stage_.content.is_cut(message.from, message.to);
    const float share = std::min(message.share, stops ? 0.5F : 1.0F);
    const float x = low + (high - low) * (trip.towards_front ? 1 - share : share);
    // It may wait behind another one, but never overtakes it.
    const float back = trip.towards_front ? 26 : -26;
    for (int step = 0; step < 8; ++step) {
      const float at = x + back * real(step);
      if (at >= low - 0.1F && at <= high + 0.1F && token.fits_at(brush_, {at, track})) return at;
    }
    return std::nullopt;
  }

  void draw(const Trip& trip) {
    const Message& message = *trip.message;
    float high = std::min(grid_.short_lane ? 38.0F : 50.0F, grid_.cell_height);
    if (split_) high = std::min(38.0F, std::floor(grid_.pitch / 2) - 4);
    if (lane_.cuts > 0) high = 32;
    const std::size_t number = split_ ? track_of(trip) : 0;
    float track = y() + (split_ ? (real(number) - 0.5F) * (high + 4) : 0);
    if (message.streak) return;
    const bool meets_cut = lane_.cuts > 0 && stage_.content.is_cut(message.from, message.to);
    if (meets_cut && message.kind == MessageKind::kDot) return;
    // On the track of the open direction, it would seem to get through or to be lost there.
    if (meets_cut && trip.trunk != nullptr && lane_.one_way[trip.trunk->rank] > 0) {
      track = lane_.one_way[trip.trunk->rank];
      high = 27;
    }
    Token token(brush_, message, high,
                trip.trunk == nullptr ? stage_.content.node(message.from)->name : "");
    std::optional<float> x = place_for(token, trip, track);
    while (!x && !token.is_dot()) {
      token = token.smaller(brush_);
      x = place_for(token, trip, track);
    }
    if (!x || (token.is_dot() && message.passage >= Passage::kLost)) return;
    const Point at{*x, track};
    token.draw(brush_, at);
    if (message.passage == Passage::kArrived) return write_reason(message, token.box_at(at));
    // The red line of a cut shows where this message ends.
    if (meets_cut) return;
    // A dot has a grey line already, unless both of its nodes stand back.
    const bool is_loose = trip.trunk == nullptr && end_ - at.x > kArrowRoom;
    if ((message.kind == MessageKind::kDot && !is_loose) || std::exchange(has_line_[number], true))
      return;
    // At its end, a track bends towards its node.
    std::vector<Point> tail{at};
    if (split_ && end_ - 44 > at.x) tail.push_back({end_ - 44, track});
    tail.push_back({end_, track + 0.45F * (y() - track)});
    std::vector<Point> trunk = way_from(grid_, trip.trunk, track);
    if (trip.towards_front) {
      lines_.add(trunk, {brush_.colours().line, 3});
      return lines_.add_way(message, std::move(tail), {at, trunk.back()});
    }
    if (trip.trunk == nullptr) trunk.clear();
    trunk.push_back(at);
    lines_.add_way(message, std::move(trunk), std::move(tail));
  }

  void write_reason(const Message& message, const Box& token) {
    const Type type{.color = brush_.colours().danger};
    const Point at{token.right() + 12, centre_of(token).y};
    const Box room{at.x, stage_.box.y, end_ - at.x, stage_.box.h};
    if (brush_.try_label(at, message.reason.text(), type, room)) idle_end_ = token.x + 4;
  }

  // Beside a one-way cut, a grey arrow shows the direction that still works.
  void draw_open_direction(const Row& trunk) const {
    const bool outwards = !stage_.content.is_cut(trunk.node->id, row_.node->id);
    const bool inwards = !stage_.content.is_cut(row_.node->id, trunk.node->id);
    if (lane_.cuts != 1 || has_line_[0] || outwards == inwards) return;
    std::vector<Point> way = way_from(grid_, &trunk, y());
    const Point start = way.back(), end{end_, y()};
    lines_.add(std::move(way), {brush_.colours().line, 3});
    lines_.add_arrow({outwards ? start : end, outwards ? end : start}, {brush_.colours().slot, 3});
  }

  // A grey line leads from a node in front to each of its followers.
  void draw_idle_line(const Row& trunk, const std::vector<Trip>& trips) const {
    const Content& content = stage_.content;
    const Node &node = *row_.node, &leader = *trunk.node;
    if (trunk.rank >= row_.rank || content.island_of(node.id) != content.island_of(leader.id))
      return;
    if (!content.cuts.empty() &&
        (content.is_cut(leader.id, node.id) || content.is_cut(node.id, leader.id)))
      return draw_open_direction(trunk);
    const auto used = std::find_if(trips.begin(), trips.end(),
                                   [&](const Trip& trip) { return trip.trunk == &trunk; });
    const bool follows = node.follows == leader.id && node.term == leader.term;
    if (has_line_[0] || (has_line_[1] && used == trips.end())) return;
    if (!follows && used == trips.end()) return;
    if (split_ && used != trips.end()) return;
    std::vector<Point> way = way_from(grid_, &trunk, y());
    way.push_back({idle_end_.value_or(end_), y()});
    const Palette& c = brush_.colours();
    const bool busy = used != trips.end() && used->message->streak;
    lines_.add(std::move(way), busy ? Edge{c.of(used->message->term).edge, 4} : Edge{c.line, 3});
  }

  const Stage& stage_;
  const Brush& brush_;
  const Grid& grid_;
  const Row& row_;
  const Lane& lane_;
  Lines& lines_;
  float end_ = 0;
  std::optional<float> idle_end_;
  bool split_ = false, by_trunk_ = false;
  std::array<bool, 2> has_line_{};  // on each track, the first message has the line
};

// A message that a partition stops lies on the zigzag next to its sender's island.
void draw_on_cut(const Stage& stage, const Grid& grid, const Message& message,
                 std::vector<std::size_t>& used) {
  const std::size_t from = stage.content.island_of(message.from);
  const std::size_t above = from < stage.content.island_of(message.to) ? from : from - 1;
  const float y = (grid.plates[above].bottom + grid.plates[above + 1].top) / 2;
  Token token(stage.brush, message, 34, stage.content.node(message.from)->name);
  while (!token.is_dot() && token.width() > grid.head - grid.front - 2 * grid.r - 12)
    token = token.smaller(stage.brush);
  if (token.is_dot()) return;
  for (const float before : {0.0F, 60.0F, 120.0F, 180.0F, 240.0F}) {
    const Point at{grid.head - grid.r - 12 - token.width() / 2 - before, y};
    const Box box = token.box_at(at);
    // There is room for only one on each cut.
    if (box.x < grid.front + grid.r || std::count(used.begin(), used.end(), above) > 0) return;
    if (!token.fits_at(stage.brush, at)) continue;
    token.draw(stage.brush, at);
    used.push_back(above);
  }
}

}  // namespace

std::vector<Lane> lanes_of(const Stage& stage, const Grid& grid) {
  std::vector<Lane> lanes;
  lanes.reserve(grid.rows.size());
  for (const Row& row : grid.rows) {
    float end = row.look.at.x - row.look.r - (row.node->steps_forward() ? 20.0F : 8.0F);
    for (int step = 0; step < 24 && !stage.brush.is_free({end - 14, row.y - 4, 18, 8}); ++step)
      end -= 10;
    lanes.push_back({end, row.y});
  }
  return lanes;
}

std::vector<Point> way_from(const Grid& grid, const Row* trunk, float track) {
  if (trunk == nullptr) return {{track_start(grid, trunk), track}};
  const Point node = trunk->look.at;
  const float down = track > node.y ? 1 : -1;
  float clear = trunk->look.r + (trunk->node->role == Role::kLeader ? 0.0F : 16.0F);
  if (trunk->node->role == Role::kLeader && down < 0) clear = 1.65F * trunk->look.r + 8;
  const float free = std::abs(track - node.y) - clear;
  const float turn = std::clamp(free, 0.0F, bend_of(grid));
  std::vector<Point> way;
  if (free > turn) way.push_back({node.x, node.y + down * clear});
  for (int degrees = 0; degrees <= 90 && turn > 1; degrees += 15) {
    const Point on = scene::polar(0, 0, turn, real(degrees));
    way.push_back({node.x + turn + on.y, track - down * (turn - on.x)});
  }
  way.push_back({track_start(grid, trunk), track});
  return way;
}

void draw_traffic(const Stage& stage, const Grid& grid, const std::vector<Lane>& lanes,
                  Lines& lines) {
  std::vector<std::vector<Trip>> trips(grid.rows.size());
  std::vector<const Message*> on_cuts;
  for (const Message* message : by_precedence(stage.messages)) {
    const Row *from = grid.row_of(message->from), *to = grid.row_of(message->to);
    if (from == nullptr || to == nullptr || from == to) continue;
    const bool apart =
        stage.content.island_of(message->from) != stage.content.island_of(message->to);
    // In its receiver's row, a message that has yet to cross a partition would seem to get through.
    if (apart && (message->passage == Passage::kLost || message->share < 1)) {
      on_cuts.push_back(message);
      continue;
    }
    const bool towards_front = !apart && to->rank < from->rank;
    const Row* row = towards_front ? from : to;
    const Row* trunk = towards_front ? to : from;
    if (apart || from->rank == to->rank) trunk = nullptr;
    if (trunk == nullptr && message->passage >= Passage::kLost) continue;
    trips[static_cast<std::size_t>(row - grid.rows.data())].push_back(
        {message, trunk, towards_front});
  }
  for (std::size_t i = 0; i < grid.rows.size(); ++i)
    RowTraffic(stage, grid, grid.rows[i], lanes[i], lines).draw(std::move(trips[i]));
  std::vector<std::size_t> used;
  for (auto newest = on_cuts.rbegin(); newest != on_cuts.rend(); ++newest)
    draw_on_cut(stage, grid, **newest, used);
}

}  // namespace picture
