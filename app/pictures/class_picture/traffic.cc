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

// A row cannot show more, so the rest is not even tried.
constexpr std::size_t kMostInRow = 12;
// Of more words, those without room become dots. Nobody could follow them to other places.
constexpr std::ptrdiff_t kMostWordsKept = 8;
// Token::smaller() makes a dot of any word in this many steps.
constexpr int kAllSizes = 4;

// A message in the row in which it runs.
struct Trip {
  const Message* message = nullptr;
  const Row* trunk = nullptr;  // null: both nodes stand back, and this is the receiver's row
  bool towards_front = false;
  bool drawn = false;

  bool has_word() const { return message->kind != MessageKind::kDot; }
};

// Returns how many sizes the message's token has before its word is shortened: with its command,
// with the sign that it is held, and without both. "lost" says enough, so it counts as whole.
int whole_sizes_of(const Message& message) {
  if (message.passage == Passage::kLost) return kAllSizes;
  return 1 + (!message.command.empty() || message.chunk != 0 ? 1 : 0) +
         (message.passage == Passage::kHeld ? 1 : 0);
}

// Says whether a word without room may leave its line. Only a few do, and only in free play. The
// marks of losses linger, so they do not count against the messages on their way.
class StrayRule {
 public:
  explicit StrayRule(const Stage& stage) : is_free_play_(stage.is_free_play()) {
    for (const Message& message : stage.messages) {
      if (message.kind != MessageKind::kDot)
        ++(message.passage == Passage::kLost ? lost_ : others_);
    }
  }
  bool operator()(const Message& message) const {
    return is_free_play_ &&
           others_ + (message.passage == Passage::kLost ? lost_ : 0) <= kMostWordsKept;
  }

 private:
  bool is_free_play_;
  std::ptrdiff_t lost_ = 0, others_ = 0;
};

// A row has one track for its messages, or two lower ones.
struct Track {
  float y = 0, high = 0;
  std::size_t number = 0;  // 1: the lower one of two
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

  // Call in the order of precedence.
  void add(const Trip& trip) {
    if (trips_.size() < kMostInRow) trips_.push_back(trip);
  }

  void draw_whole_words() {
    const auto any = [this](auto is) { return std::any_of(trips_.begin(), trips_.end(), is); };
    by_trunk_ = any([&](const Trip& trip) { return trip.trunk != trips_.front().trunk; });
    split_ = may_split() && any([&](const Trip& trip) {
               const bool waits = trip.message->passage == Passage::kArrived &&
                                  track_of(trip) == track_of(trips_.front());
               return &trip != trips_.data() && trip.has_word() && !waits;
             });
    for (Trip& trip : trips_) draw_word(trip, 0, whole_sizes_of(*trip.message));
  }

  void draw_stray_words(const StrayRule& may_stray) {
    for (Trip& trip : trips_) {
      if (trip.has_word() && !trip.drawn && may_stray(*trip.message))
        trip.drawn = draw_stray_word(stage_, grid_, *trip.message);
    }
  }

  // A word that has found no place is shortened, or else becomes a dot.
  void draw_the_rest() {
    for (Trip& trip : trips_) draw_word(trip, whole_sizes_of(*trip.message), kAllSizes);
    const bool has_news = std::any_of(trips_.begin(), trips_.end(), [](const Trip& trip) {
      return trip.has_word() && trip.message->passage < Passage::kLost;
    });
    for (const Trip& trip : trips_) {
      const Message& message = *trip.message;
      // Beside a word, heartbeats would only be clutter.
      const bool is_quiet =
          !trip.has_word() && !message.duplicate && message.passage != Passage::kHeld;
      if (!trip.drawn && !message.streak && message.passage < Passage::kLost &&
          !(is_quiet && (has_news || meets_cut(message))))
        try_to_draw(trip, kAllSizes);
    }
    for (const Row& other : grid_.rows) draw_idle_line(other);
  }

 private:
  float y() const { return lane_.track; }
  float end_of(float track) const { return track < row_.y ? lane_.upper_end : end_; }
  bool may_split() const { return grid_.pitch >= kLeastSplitPitch && lane_.cuts == 0; }
  bool meets_cut(const Message& message) const {
    return lane_.cuts > 0 && stage_.content.is_cut(message.from, message.to);
  }
  std::size_t track_of(const Trip& trip) const {
    if (by_trunk_) return trip.trunk != nullptr && trip.trunk->rank == 0 ? 0 : 1;
    return trip.towards_front ? 1 : 0;
  }

  // Returns the tracks on which the message may run. The best one comes first.
  std::vector<Track> tracks_for(const Trip& trip) const {
    // On the track of the open direction, it would seem to get through or to be lost there.
    if (meets_cut(*trip.message) && trip.trunk != nullptr && lane_.one_way[trip.trunk->rank] > 0)
      return {{lane_.one_way[trip.trunk->rank], 27}};
    if (lane_.cuts > 0) return {{y(), 32}};
    const Track only{y(), std::min(grid_.short_lane ? 38.0F : 50.0F, grid_.table.cell_h)};
    if (!may_split()) return {only};
    const float high = std::min(38.0F, std::floor(grid_.pitch / 2) - 3), apart = high / 2 + 1.5F;
    Track first{row_.y - apart, high, 0}, second{row_.y + apart, high, 1};
    if (!split_) return {row_.remarks_above ? Track{y(), high} : only, second, first};
    const bool lower = track_of(trip) == 1;
    if (has_line_[0] == has_line_[1] || !trip.has_word() ? lower : has_line_[0])
      std::swap(first, second);
    return {first, second};
  }

  Token token_of(const Trip& trip, const Track& track) const {
    const Message& message = *trip.message;
    return {brush_, message, track.high,
            trip.trunk == nullptr ? stage_.content.node(message.from)->name : ""};
  }

  // Returns the x of a free place for the token, as near to its true place as possible. A word that
  // is too long for its track, even without its command, may lie over the trunk.
  std::optional<float> place_for(const Token& token, const Trip& trip, float track) const {
    const Message& message = *trip.message;
    const float arrow = message.passage < Passage::kLost && !token.is_dot() ? kArrowRoom : 0;
    const float half = token.width() / 2;
    const float low = track_start(grid_, trip.trunk) + half + (trip.towards_front ? arrow : 0);
    const float high = end_of(track) - half - (trip.towards_front ? 0 : arrow);
    const float share = std::min(message.share, meets_cut(message) ? 0.5F : 1.0F);
    const float wanted =
        std::min(high, low + (high - low) * (trip.towards_front ? 1 - share : share));
    const float trunk = trip.trunk == nullptr ? grid_.front : trip.trunk->look.at.x;
    const float lowest = token.is_dot() || token.has_command() ? low : trunk - grid_.r + half;
    if (high < lowest) return std::nullopt;
    // It waits behind another one if it can, and else overtakes it.
    const float back = trip.towards_front ? 13 : -13;
    for (const float from : {std::min(low, high), lowest}) {
      for (const float step : {back, -back}) {
        for (int steps = 0; real(steps - 1) * std::abs(step) <= high - from; ++steps) {
          const float at = std::clamp(wanted + real(steps) * step, from, high);
          if (token.fits_at(brush_, {at, track})) return at;
          if (at == (step < 0 ? from : high)) break;
        }
      }
      if (lowest >= from) break;
    }
    return std::nullopt;
  }

  // Tries the sizes of its word from `first` up to `end`. Size 0 is the largest.
  void draw_word(Trip& trip, int first, int end) {
    if (trip.drawn || !trip.has_word()) return;
    Token token = token_of(trip, {y(), grid_.table.cell_h});
    for (int size = 0; size < end && !token.is_dot() && !trip.drawn; ++size) {
      trip.drawn = size >= first && try_to_draw(trip, size);
      token = token.smaller(brush_);
    }
  }

  // `shrunk` says how often its token has become smaller.
  bool try_to_draw(const Trip& trip, int shrunk) {
    const Message& message = *trip.message;
    for (const Track& track : tracks_for(trip)) {
      Token token = token_of(trip, track);
      for (int i = 0; i < shrunk && !token.is_dot(); ++i) token = token.smaller(brush_);
      const std::optional<float> x = place_for(token, trip, track.y);
      // A dot that had no word stays on its line.
      if (!x && !trip.has_word()) break;
      if (!x) continue;
      const Point at{*x, track.y};
      token.draw(brush_, at);
      if (message.passage == Passage::kArrived) {
        write_reason(message, token.box_at(at));
      } else if (!meets_cut(message)) {  // the red line of a cut shows where the others end
        add_way(trip, token.box_at(at), split_ ? track.number : 0);
      }
      return true;
    }
    return false;
  }

  void add_way(const Trip& trip, const Box& token, std::size_t track) {
    const Message& message = *trip.message;
    const Point at = centre_of(token);
    // A dot has a grey line already, unless both of its nodes stand back.
    const bool is_loose = trip.trunk == nullptr && end_ - at.x > kArrowRoom;
    if ((!trip.has_word() && !is_loose) || std::exchange(has_line_[track], true)) return;
    // At its end, a track bends towards its node.
    std::vector<Point> tail{at};
    const float end = end_of(at.y);
    if (at.y != row_.y && end - 44 > at.x) tail.push_back({end - 44, at.y});
    const bool bends = lane_.cuts == 0 && (at.y > row_.y || !row_.remarks_above);
    tail.push_back({end, at.y + (bends ? 0.45F * (row_.y - at.y) : 0)});
    std::vector<Point> trunk = way_from(grid_, trip.trunk, at.y);
    if (trip.towards_front) {
      // If the word covers the start of its track, the arrow stands before it.
      const Point tip{std::min(trunk.back().x, token.x - kArrowRoom + 8), at.y};
      lines_.add(std::move(trunk), {brush_.colours().line, 3});
      return lines_.add_way(message, std::move(tail), {at, tip});
    }
    if (trip.trunk == nullptr) trunk.clear();
    trunk.push_back(at);
    lines_.add_way(message, std::move(trunk), std::move(tail));
  }

  void write_reason(const Message& message, const Box& token) {
    const Type type{.color = brush_.colours().danger};
    const Point at{token.right() + 12, centre_of(token).y};
    const Box room{at.x, stage_.box.y, end_ - at.x, stage_.box.h};
    if (try_label_between(lines_, brush_, at, message.reason.text(), type, room))
      idle_end_ = token.x + 4;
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
  void draw_idle_line(const Row& trunk) const {
    const Content& content = stage_.content;
    const Node &node = *row_.node, &leader = *trunk.node;
    if (trunk.rank >= row_.rank || content.island_of(node.id) != content.island_of(leader.id))
      return;
    if (!content.cuts.empty() &&
        (content.is_cut(leader.id, node.id) || content.is_cut(node.id, leader.id)))
      return draw_open_direction(trunk);
    const auto used = std::find_if(trips_.begin(), trips_.end(),
                                   [&](const Trip& trip) { return trip.trunk == &trunk; });
    const bool follows = node.follows == leader.id && node.term == leader.term;
    if (has_line_[0] || (has_line_[1] && used == trips_.end())) return;
    if (!follows && used == trips_.end()) return;
    if (split_ && used != trips_.end()) return;
    std::vector<Point> way = way_from(grid_, &trunk, y());
    way.push_back({idle_end_.value_or(end_), y()});
    const Palette& c = brush_.colours();
    const bool busy = used != trips_.end() && used->message->streak;
    lines_.add(std::move(way), busy ? Edge{c.of(used->message->term).edge, 4} : Edge{c.line, 3});
  }

  const Stage& stage_;
  const Brush& brush_;
  const Grid& grid_;
  const Row& row_;
  const Lane& lane_;
  Lines& lines_;
  std::vector<Trip> trips_;
  float end_ = 0;
  std::optional<float> idle_end_;
  bool split_ = false, by_trunk_ = false;
  std::array<bool, 2> has_line_{};  // on each track, the first message has the line
};

// Returns the place of the island above the zigzag that stops the message.
std::size_t partition_of(const Content& content, const Message& message) {
  const std::size_t from = content.island_of(message.from);
  return from < content.island_of(message.to) ? from : from - 1;
}

// A message that a partition stops lies on the zigzag next to its sender's island: in the lane if
// there is room, and else beside the logs. Returns false if it has no place there.
bool draw_on_partition(const Stage& stage, const Grid& grid, const Message& message, float widest) {
  constexpr float kStep = 20;
  const std::size_t above = partition_of(stage.content, message);
  const float y = (grid.plates[above].bottom + grid.plates[above + 1].top) / 2;
  const float lane_end = grid.head - grid.r - 12;
  const int sizes = stage.is_free_play() ? whole_sizes_of(message) : kAllSizes;
  Token token(stage.brush, message, 34, stage.content.node(message.from)->name);
  for (int size = 0; size < sizes && !token.is_dot(); ++size, token = token.smaller(stage.brush)) {
    const float half = token.width() / 2, low = grid.front - grid.r + half;
    if (token.width() > widest && size + 1 < sizes) continue;
    for (const float step : {-kStep, kStep}) {
      for (int steps = 0;; ++steps) {
        const Point at{std::max(low, lane_end - half) + real(steps) * step, y};
        if (at.x < low || at.x + half > stage.box.right()) break;
        if (!token.fits_at(stage.brush, at)) continue;
        token.draw(stage.brush, at);
        return true;
      }
    }
  }
  return false;
}

// A slide shows one message on each zigzag, and free play all of them. Returns those that have
// found no place.
std::vector<const Message*> draw_on_partitions(const Stage& stage, const Grid& grid,
                                               std::vector<const Message*> stopped) {
  const float lane = grid.head - grid.front - 2 * grid.r - 12;
  std::vector<const Message*> left;
  if (stage.is_free_play()) {
    // Many losses must leave room for the messages that are still on their way.
    if (std::ssize(stopped) > kMostWordsKept) {
      std::stable_partition(stopped.begin(), stopped.end(),
                            [](const Message* one) { return one->passage != Passage::kLost; });
      stopped.resize(kMostWordsKept);
    }
    const float widest = std::max(lane, 0.6F * stage.box.w / real(stopped.size() + 1));
    for (const Message* message : stopped) {
      if (!draw_on_partition(stage, grid, *message, widest)) left.push_back(message);
    }
    return left;
  }
  std::vector<bool> used(grid.plates.size());
  for (auto newest = stopped.rbegin(); newest != stopped.rend(); ++newest) {
    const std::size_t above = partition_of(stage.content, **newest);
    if (!used[above]) used[above] = draw_on_partition(stage, grid, **newest, lane);
  }
  return left;
}

}  // namespace

std::vector<Lane> lanes_of(const Stage& stage, const Grid& grid) {
  std::vector<Lane> lanes;
  lanes.reserve(grid.rows.size());
  for (const Row& row : grid.rows) {
    const auto end_at = [&](float y) {
      float end = row.look.at.x - row.look.r - (row.node->steps_forward() ? 20.0F : 8.0F);
      for (int step = 0; step < 24 && !stage.brush.is_free({end - 14, y - 4, 18, 8}); ++step)
        end -= 10;
      return end;
    };
    const float end = end_at(row.y), aside = row.remarks_above ? grid.pitch / 4 : 0;
    lanes.push_back({.end = end,
                     .track = row.y + aside,
                     .upper_end = row.remarks_above ? end_at(row.y - aside) : end});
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

bool try_label_between(Lines& lines, const Brush& brush, Point at, std::string_view text,
                       const Type& type, const Box& room) {
  if (!brush.try_label(at, text, type, room)) return false;
  lines.avoid(brush.box_of(at, text, type));
  return true;
}

void draw_traffic(const Stage& stage, const Grid& grid, const std::vector<Lane>& lanes,
                  const std::vector<const Message*>& stray, Lines& lines) {
  std::vector<RowTraffic> rows;
  rows.reserve(grid.rows.size());
  for (std::size_t i = 0; i < grid.rows.size(); ++i)
    rows.emplace_back(stage, grid, grid.rows[i], lanes[i], lines);
  std::vector<const Message*> stopped;
  for (const Message* message : by_precedence(stage.messages)) {
    const Row *from = grid.row_of(message->from), *to = grid.row_of(message->to);
    if (from == nullptr || to == nullptr || from == to) continue;
    const bool apart =
        stage.content.island_of(message->from) != stage.content.island_of(message->to);
    // In its receiver's row, a message that has yet to cross a partition would seem to get through.
    if (apart && (message->passage == Passage::kLost || message->share < 1)) {
      if (message->kind != MessageKind::kDot) stopped.push_back(message);
      continue;
    }
    const bool towards_front = !apart && to->rank < from->rank;
    const Row* row = towards_front ? from : to;
    const Row* trunk = towards_front ? to : from;
    if (apart || from->rank == to->rank) trunk = nullptr;
    // On a slide, what has ended needs a line to tell where it has come from.
    if (trunk == nullptr && message->passage >= Passage::kLost && !stage.is_free_play()) continue;
    rows[static_cast<std::size_t>(row - grid.rows.data())].add({message, trunk, towards_front});
  }
  for (RowTraffic& row : rows) row.draw_whole_words();
  stopped = draw_on_partitions(stage, grid, std::move(stopped));
  const StrayRule may_stray(stage);
  stopped.insert(stopped.begin(), stray.begin(), stray.end());
  for (const Message* message : stopped) {
    if (may_stray(*message)) draw_stray_word(stage, grid, *message);
  }
  for (RowTraffic& row : rows) row.draw_stray_words(may_stray);
  for (RowTraffic& row : rows) row.draw_the_rest();
}

}  // namespace picture
