#include "app/pictures/class_picture/grid.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "app/pictures/signs/tokens.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kIndexes = 42, kRoomyPitch = 48, kSmallPitch = 60;
constexpr float kAside = 184, kLeastLane = 190, kWidestLane = 420, kSecondInFront = 240;
constexpr float kLaneForWords = 250, kWidestNotes = 340, kLeastLogs = 230, kUsualRadius = 37;

// Long logs get at least this much before anything that the words do not speak of.
constexpr float kFairLogs = 560;
constexpr float kLeastBesideNotes = 170;
// In free play, the logs begin this far from the stage's edge, and further with two nodes in front.
constexpr float kBeforeLogs = 317, kSecondInFreePlay = 184, kFreePlayRadius = 31, kNumberWidth = 98;

// The widths that do not depend on the logs.
struct Widths {
  float aside = 0, nodes = 0, lane = 0, notes = 0, number = 0, store = 0, count = 0, reasons = 0;
  float side() const { return std::max({notes, 2 * number + store, count, reasons}); }
  float sum() const { return aside + nodes + lane + side(); }
};

float least_lane(const Ruler& ruler, const Needs& needs) {
  if (needs.two_in_front) return kWidestLane;
  float lane = kLeastLane;
  if (needs.form == Form::kFreePlay) return lane;
  for (const Message& message : needs.messages) {
    const float reason = ruler.width(message.reason.text(), kSmallestText);
    lane = std::max(lane, Token(ruler, message, 48).width() + std::max(70.0F, reason + 24));
  }
  return std::min(lane, kWidestLane);
}

Widths wanted_widths(const Ruler& ruler, const Needs& needs, float r) {
  Widths widths{.nodes = 4 * r + 18, .lane = least_lane(ruler, needs)};
  if (!needs.islands.empty() && needs.form != Form::kFreePlay) widths.aside = kAside;
  if (!needs.client_command.empty())
    widths.aside = std::max(kAside, client_size(ruler, needs.client_command).x + 48);
  for (const Note& note : needs.notes)
    widths.notes = std::clamp(note_width(ruler, note) + 24, widths.notes, kWidestNotes);
  if (needs.numbers)
    widths.number = std::max(kNumberWidth, 15 + ruler.width(std::to_string(needs.last), 32));
  return widths;
}

bool show_the_same(const Columns& one, const Columns& other) {
  return std::equal(
      one.all.begin(), one.all.end(), other.all.begin(), other.all.end(),
      [](const Column& a, const Column& b) { return a.last == b.last && a.wide == b.wide; });
}

class Gridder {
 public:
  explicit Gridder(const Stage& stage)
      : stage_(stage), box_(stage.box), groups_(stage.needs.groups_for(stage.content)) {
    for (const auto& group : groups_) count_ += real(group.size());
  }

  Grid grid() && {
    // The columns must not depend on the rows and gaps that are kept for later moments.
    set_pitch((box_.h - kIndexes) / real(stage_.content.nodes.size()));
    if (is_free_play()) lay_down(stage_.narrow);
    const ColumnChoice choice(stage_.brush, stage_.content, {table_.text_size, is_free_play()});
    if (stage_.narrow) {
      choose_for_phone(choice);
    } else if (stage_.slide != nullptr) {
      keep_places(grid_for(*stage_.slide), choice);
    } else if (is_free_play()) {
      choose_for_free_play(choice);
    } else {
      choose_for_slide(choice);
    }
    const std::vector<Client>& clients = stage_.content.clients;
    const bool has_clients = stage_.narrow ? !stage_.needs.client_command.empty()
                                           : stage_.needs.speaks_of_clients && !clients.empty();
    if (!is_free_play())
      lay_down(kept_ ? kept_->caption > 0
                     : widths_.lane == 0 || (has_clients && widths_.aside == 0));
    lay_across(choice);
    choose_fronts();
    for (Row& row : grid_.rows) place(row);
    for (Row& row : grid_.rows) dress(row);
    return std::move(grid_);
  }

 private:
  bool is_free_play() const { return stage_.needs.form == Form::kFreePlay; }
  bool has_short_lane() const {
    return is_free_play() && !stage_.needs.wide_lane && !stage_.narrow;
  }
  float command_size() const { return stage_.narrow ? 31 : 28; }
  float room_beside(const Widths& widths) const { return box_.w - widths.sum(); }

  Widths widths_for(const Needs& needs) const {
    Widths widths = wanted_widths(stage_.brush, needs, grid_.r);
    widths.nodes += 2 * (front_radius() - grid_.r);
    if (stage_.counts_at_side) widths.count = kCountSide;
    return widths;
  }

  void choose_for_phone(const ColumnChoice& choice) {
    widths_ = widths_for(stage_.needs);
    widths_.aside = widths_.notes = 0;
    if (is_free_play() || stage_.needs.messages.empty() ||
        room_beside(widths_) < choice.whole_width())
      widths_.lane = 0;
    if (is_free_play() || room_beside(widths_) < choice.spoken_width()) widths_.number = 0;
  }

  // Everything gives way to the entries that the words speak of.
  void make_room_for_spoken(const ColumnChoice& choice) {
    const float least = std::max(kLeastLogs, choice.spoken_width());
    if (room_beside(widths_) < least) widths_.lane = std::min(widths_.lane, kLeastLane);
    for (float* part :
         {&widths_.aside, &widths_.store, &widths_.notes, &widths_.number, &widths_.reasons}) {
      if (room_beside(widths_) < least) *part = 0;
    }
  }

  void choose_for_free_play(const ColumnChoice& choice) {
    const Needs& needs = stage_.needs;
    widths_ = widths_for(needs);
    if (stage_.content.stores && needs.numbers)
      widths_.store = wall_stores_width(stage_.brush, stage_.content, grid_.pitch);
    widths_.lane = kBeforeLogs - widths_.nodes + (needs.two_in_front ? kSecondInFreePlay : 0);
    if (needs.wide_lane) {
      const float spare =
          room_beside(widths_) + widths_.lane - std::min(kFairLogs, choice.whole_width());
      widths_.lane =
          std::clamp(std::min(spare, box_.w / 2 - widths_.nodes), kLaneForWords, kWidestLane);
    }
    // The notes stand between the logs and the numbers, so the logs fold to make room for them.
    const float notes = stage_.live ? std::exchange(widths_.notes, 0.0F) : 0;
    make_room_for_spoken(choice);
    most_for_logs_ =
        std::max({room_beside(widths_) - notes, kLeastBesideNotes, choice.spoken_width()});
    if (notes == 0) most_for_logs_ = box_.w;
  }

  // Nodes and logs stay where the slide has had them. Logs that grow may take all room at their
  // right.
  void keep_places(Grid slide, const ColumnChoice& choice) {
    widths_ = widths_for(needs_of(stage_.content, Form::kRows));
    widths_.aside = slide.aside;
    widths_.lane = slide.lane;
    widths_.nodes = slide.table.logs - box_.x - slide.aside - slide.lane;
    for (float* part : {&widths_.notes, &widths_.number}) {
      if (room_beside(widths_) < std::max(kLeastBesideNotes, choice.spoken_width())) *part = 0;
    }
    if (stage_.needs.last <= stage_.slide->needs.last) most_for_logs_ = slide.fitted;
    kept_ = std::move(slide);
  }

  // The commands in the logs matter more than what stands around them, unless the words speak of
  // it. It all gives way if that avoids a fold.
  void make_room_for_logs(const ColumnChoice& choice, const Needs& own) {
    const bool has_values = std::any_of(own.notes.begin(), own.notes.end(), [](const Note& note) {
      return !note.text.arguments().empty();
    });
    Widths least = widths_;
    least.lane = std::min(least.lane, kLaneForWords);
    if (!has_values) least.notes = 0;
    if (!own.speaks_of_clients) least.aside = 0;
    const float whole = choice.whole_width();
    const float wanted = whole <= room_beside(least) ? whole : kFairLogs;
    if (room_beside(widths_) < wanted) widths_.notes = least.notes;
    if (room_beside(widths_) < wanted && !own.two_in_front) widths_.lane = least.lane;
    if (room_beside(widths_) < wanted) widths_.aside = least.aside;
    if (room_beside(widths_) < wanted) widths_.lane = least.lane;
  }

  // The columns follow from this moment alone. Room is kept for the rest of the scene, so that the
  // nodes stand still, but only as far as that costs no column.
  void choose_for_slide(const ColumnChoice& choice) {
    Needs own = needs_of(stage_.content, Form::kRows);
    if (stage_.live) own.client_command.clear();
    widths_ = widths_for(own);
    if (!stage_.content.reasons.empty() && !stage_.live) widths_.reasons = kRoomForReasons;
    make_room_for_logs(choice, own);
    make_room_for_spoken(choice);
    const Columns columns = choice.fit(room_beside(widths_));
    const Widths scene = widths_for(stage_.needs);
    for (float Widths::*part : {&Widths::aside, &Widths::lane, &Widths::number, &Widths::notes}) {
      Widths wider = widths_;
      wider.*part = scene.*part;
      if (wider.*part > widths_.*part && room_beside(wider) >= kLeastLogs &&
          show_the_same(choice.fit(room_beside(wider)), columns))
        widths_ = wider;
    }
  }

  void set_pitch(float most) {
    const float pitch = std::min(stage_.narrow ? 82.0F : 124.0F, std::floor(most));
    const bool small = pitch < kSmallPitch;
    const bool tall = small || stage_.narrow || stage_.needs.shows_only_terms();
    grid_.pitch = pitch;
    table_.cell_h = std::min(76.0F, std::round(pitch * (tall ? 0.82F : 0.74F)));
    table_.text_size = small ? kSmallestText + 2 : command_size();
    float largest = stage_.needs.shows_only_terms() ? kUsualRadius : 42;
    if (has_short_lane()) {
      largest = kFreePlayRadius;
      table_.cell_h = std::min(table_.cell_h, pitch < 100 ? 56.0F : 64.0F);
    }
    table_.gap = pitch - table_.cell_h;
    grid_.r =
        std::min(stage_.narrow ? 32.0F : largest, std::round(pitch * (small ? 0.46F : 0.435F)));
  }

  void lay_down(bool captioned) {
    const bool apart = groups_.size() > 1;
    float gap = stage_.narrow ? 34 : 46, shore = apart ? 8 : 0;
    grid_.caption = captioned ? 38 : 0;
    const float groups = real(groups_.size());
    const auto room = [&] {
      return box_.h - kIndexes - groups * grid_.caption - (groups - 1) * gap - 2 * shore;
    };
    if (has_short_lane()) {
      gap = 30;
      shore = 0;
    }
    if (room() < kRoomyPitch * count_) {
      gap = 8;
      shore = 0;
    }
    if (room() < kRoomyPitch * count_) grid_.caption = 0;
    set_pitch(room() / count_);
    const float pitch = grid_.pitch;
    const float y = box_.y + std::floor((room() - pitch * count_) / 2) + kIndexes + shore;
    const float spare = apart || captioned ? 0 : (pitch - table_.cell_h) / 2 - 12;
    table_.head = y - shore - kIndexes / 2 - 1 + std::max(0.0F, spare);
    RowGroups rows;
    for (const std::vector<NodeId>& group : groups_) {
      rows.emplace_back();
      for (const NodeId id : group) rows.back().push_back({id});
    }
    const float above_cells = table_.gap / 2;
    stack_rows(stage_.content, rows,
               {.top = y + above_cells, .caption = grid_.caption, .between = gap}, table_);
    for (const TableRow& row : table_.rows)
      grid_.rows.push_back({.node = stage_.content.node(row.node), .y = row.y + table_.cell_h / 2});
    for (const Table::Group& group : table_.groups)
      grid_.plates.push_back({group.top - above_cells - shore, group.bottom - above_cells + shore});
  }

  float front_radius() const {
    return grid_.pitch < kRoomyPitch ? grid_.r : std::max(grid_.r, 26.0F);
  }

  float widest_marks() const {
    float widest = 0;
    for (const Node& node : stage_.content.nodes)
      widest = std::max(widest, marks_box(stage_.brush, node, {}).w);
    return widest > 0 ? widest + 12 : 0;
  }

  // The lane takes what the logs leave.
  void lay_across(const ColumnChoice& choice) {
    const bool has_lane = widths_.lane > 0;
    const float heads = 2 * grid_.r + 18;
    // Without a lane, a badge may still stand left of its node.
    const float badge =
        stage_.brush.width(std::to_string(stage_.needs.highest_term.value), kSmallestText);
    const float before_heads =
        has_lane ? 2 * front_radius() : std::max(22.0F, badge) + widest_marks();
    const float chosen_room = room_beside(widths_);
    if (!kept_) widths_.nodes = before_heads + heads;
    const float room = room_beside(widths_);
    grid_.fitted = std::min({room, has_lane ? chosen_room : room, most_for_logs_});
    Columns columns = choice.fit(grid_.fitted);
    grid_.aside = widths_.aside;
    grid_.lane = widths_.lane;
    grid_.short_lane = has_short_lane();
    if (has_lane && !is_free_play() && !kept_) {
      const float logs =
          std::max(columns.width(), wanted_logs_width(stage_.brush, stage_.needs, room));
      grid_.lane = std::min(kWidestLane, widths_.lane + std::max(0.0F, room - logs));
    }
    grid_.front = box_.x + grid_.aside + front_radius();
    table_.logs = box_.x + grid_.aside + grid_.lane + widths_.nodes;
    table_.logs_end = box_.right() - widths_.side();
    place_side();
    resting_head_ = table_.logs - heads + grid_.r;
    if (stage_.glide != nullptr) glide_logs(*stage_.glide, columns);
    grid_.head = table_.logs - heads + grid_.r;
    set_columns(std::move(columns), table_);
  }

  // The stores are shown only beside the numbers.
  void place_side() {
    table_.panel = box_;
    table_.store = table_.right = box_.right();
    if (!stage_.content.numbers || widths_.number == 0) return;
    table_.store -= widths_.store;
    add_fields(table_.store + 2 - 2 * widths_.number,
               {{Field::kCommit, widths_.number}, {Field::kApplied, widths_.number}}, table_);
  }

  // Only the ends of the columns glide, so no cell can cover another. A new column opens as the
  // others make room. If more than one had to do that, all stand at once.
  void glide_logs(Glide& glide, Columns& columns) {
    grid_.arriving = glide.follow(Glide::What::kRows, 0, 1) < 1;
    const float latest = std::max(table_.logs, table_.logs_end - columns.width());
    table_.logs = std::min(latest, glide.follow(Glide::What::kLogsX, 0, table_.logs));
    std::vector<Column> moved = columns.all;
    float x = 0;
    int opening = 0;
    bool fits = true;
    for (Column& column : moved) {
      const float goal = column.x + column.w;
      const float end = glide.follow(Glide::What::kColumnEnd, column.last, goal);
      if (end != goal || std::abs(x - column.x) > 0.01F) {
        column.opening = end - x < column.w - 8;
        column.x = x;
        column.w = std::max(1.0F, end - x);
      }
      opening += column.opening && !column.is_fold() ? 1 : 0;
      fits = fits && table_.logs + column.x + column.w <= table_.logs_end + 0.1F;
      x = column.x + column.w + columns.gap;
    }
    if (fits && opening <= 1) return columns.all.swap(moved);
    for (const Column& column : columns.all)
      glide.settle(Glide::What::kColumnEnd, column.last, column.x + column.w);
  }

  float second_in_front() const { return has_short_lane() ? kSecondInFreePlay : kSecondInFront; }
  bool has_badges_left() const {
    return grid_.pitch < kSmallPitch + 6 || stage_.needs.highest_term.value > 9;
  }

  // In each island, the nodes with the highest terms step forward, and a leader before a candidate.
  void choose_fronts() {
    if (grid_.lane == 0) return;
    const std::size_t most = grid_.lane >= second_in_front() + 160 ? 2 : 1;
    for (std::size_t island = 0; island < stage_.content.islands.size(); ++island) {
      std::vector<Row*> forward;
      for (Row& row : grid_.rows) {
        if (row.node->steps_forward() && stage_.content.island_of(row.node->id) == island)
          forward.push_back(&row);
      }
      while (forward.size() > most) {
        forward.erase(std::min_element(forward.begin(), forward.end(), [](Row* a, Row* b) {
          return std::pair(a->node->term, a->node->role) < std::pair(b->node->term, b->node->role);
        }));
      }
      // The newer one has more to say, so it gets the longer lane.
      if (forward.size() == 2 && forward[0]->node->term < forward[1]->node->term)
        std::swap(forward[0], forward[1]);
      for (std::size_t i = 0; i < forward.size(); ++i) forward[i]->rank = i;
    }
  }

  // Rows that glided past each other would cover their cells. So a node glides only along its row,
  // and a row fades in at a new place.
  void place(Row& row) {
    Point& at = row.look.at;
    at = {row.in_front() ? grid_.front + real(row.rank) * second_in_front() : resting_head_, row.y};
    if (stage_.glide == nullptr) return;
    Glide& glide = *stage_.glide;
    const NodeId id = row.node->id;
    at.x = glide.follow(Glide::What::kNodeX, id.value, at.x);
    if (grid_.arriving) {
      at.y = glide.follow(Glide::What::kNodeY, id.value, at.y);
    } else {
      at.x = std::min(at.x, grid_.head);
      glide.settle(Glide::What::kNodeY, id.value, at.y);
    }
    const auto number = static_cast<std::size_t>(&row - grid_.rows.data());
    table_.rows[number].shown = glide.appear(id, number);
  }

  // The red line of a cut needs the upper half of the lane, too.
  bool has_remarks_above(const Row& row) const {
    const Node& node = *row.node;
    const auto& cuts = stage_.content.cuts;
    const auto is_own = [&node](const auto& cut) {
      return cut.first == node.id || cut.second == node.id;
    };
    return has_short_lane() && grid_.pitch >= kLeastSplitPitch && !row.in_front() &&
           (!node.word.empty() || marks_box(stage_.brush, node, {}).w > 0) &&
           std::none_of(cuts.begin(), cuts.end(), is_own);
  }

  void dress(Row& row) const {
    NodeLook& look = row.look;
    row.remarks_above = has_remarks_above(row);
    look.rim_marks = false;
    look.r = grid_.r;
    look.within = std::min(grid_.pitch / 2, grid_.r + 11);
    look.badge_left = has_badges_left();
    // A crown needs the room above its node.
    const bool first_of_group =
        std::any_of(grid_.plates.begin(), grid_.plates.end(), [&](const Grid::Plate& plate) {
          return plate.top < row.y && row.y - plate.top < grid_.caption + grid_.pitch;
        });
    if (grid_.caption > 0 && first_of_group && row.node->role == Role::kLeader) look.within = 0;
    const float reach = 2.7F * front_radius() + 12;
    const auto is_near = [&](const Row& other) {
      return &other != &row && std::abs(other.look.at.x - look.at.x) < reach + 40 &&
             std::abs(other.y - row.y) < reach;
    };
    if (row.in_front() && look.at.x < grid_.head - reach) {
      look.badge_left = false;
      const bool has_room = !has_short_lane() || row.node->role == Role::kLeader ||
                            row.y + front_radius() + 7 <= box_.bottom();
      if (has_room && std::none_of(grid_.rows.begin(), grid_.rows.end(), is_near)) {
        look.r = front_radius();
        look.within = 0;
      }
    }
    // While it glides, its badge must not run into the node above.
    const float ahead = &row == grid_.rows.data() ? 0 : (&row - 1)->look.at.x - look.at.x;
    if (ahead > 0.5F && ahead < reach) look.badge_left = true;
    // A node that is only just stepping back has no room for a badge at its left.
    if (grid_.lane > 0 && look.at.x < box_.x + look.r + 50) look.badge_left = false;
    // In a low row, a badge on the rim would reach the row above.
    look.badge_right = !look.badge_left && grid_.pitch < kSmallPitch + 6;
    const float size = glided(stage_.glide, Glide::What::kNodeSize, row.node->id.value, look.r);
    if (!grid_.arriving) return;
    look.r = size;
    look.within = 0;
  }

  const Stage& stage_;
  const Box& box_;
  std::vector<std::vector<NodeId>> groups_;
  float count_ = 0, resting_head_ = 0;
  float most_for_logs_ = box_.w;
  Widths widths_;
  std::optional<Grid> kept_;  // that of Stage::slide
  Grid grid_;
  Table& table_ = grid_.table;
};

}  // namespace

const Row* Grid::row_of(NodeId node) const {
  for (const Row& row : rows) {
    if (row.node->id == node) return &row;
  }
  return nullptr;
}

Grid grid_for(const Stage& stage) { return Gridder(stage).grid(); }

bool rows_have_room_for_count(const Ruler& ruler, const Needs& needs, float width) {
  Widths widths = wanted_widths(ruler, needs, kUsualRadius);
  widths.count = kCountSide;
  const float room = width - widths.sum();
  return needs.form == Form::kRows && room >= kLeastLogs &&
         wanted_logs_width(ruler, needs, room) <= room;
}

}  // namespace picture
