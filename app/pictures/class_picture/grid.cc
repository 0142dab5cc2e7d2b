#include "app/pictures/class_picture/grid.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/class_picture/tokens.h"
#include "app/support/words/tr.h"

namespace class_picture {
namespace {

constexpr float kIndexes = 42, kRoomyPitch = 48, kSmallPitch = 60;
constexpr float kAside = 184, kLeastLane = 190, kWidestLane = 420, kSecondInFront = 240;
constexpr float kLaneForWords = 250, kWidestNotes = 340, kLeastLogs = 230, kUsualRadius = 37;

constexpr std::uint64_t kMostUnfolded = 14;

// The widths that do not depend on the logs.
struct Widths {
  float aside = 0, nodes = 0, lane = 0, notes = 0, number = 0, count = 0;
  float side() const { return std::max({notes, 2 * number, count}); }
  float sum() const { return aside + nodes + lane + side(); }
};

float least_lane(const Ruler& ruler, const Needs& needs) {
  if (needs.two_in_front) return kWidestLane;
  float lane = kLeastLane;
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
  if (needs.numbers) {
    const auto plain = [&](const std::string& text) {
      return ruler.width(text, kSmallestText, Font::kPlain);
    };
    widths.number = 15 + std::max({plain(words::tr("commit")), plain(words::tr("applied")),
                                   ruler.width(std::to_string(needs.last), 32)});
  }
  return widths;
}

class Gridder {
 public:
  explicit Gridder(const Stage& stage)
      : stage_(stage), box_(stage.box), groups_(stage.needs.groups_for(stage.content)) {
    for (const auto& group : groups_) count_ += real(group.size());
  }

  Grid grid() && {
    choose_parts();
    lay_down();
    lay_across();
    choose_fronts();
    for (Row& row : grid_.rows) place(row);
    for (Row& row : grid_.rows) glide(row);
    return std::move(grid_);
  }

 private:
  bool is_free_play() const { return stage_.needs.form == Form::kFreePlay; }
  float command_size() const { return stage_.narrow ? 31 : 28; }
  bool fit_whole(const Widths& widths) const {
    return !columns_for(stage_.brush, stage_.needs, box_.w - widths.sum(), command_size()).gave_way;
  }

  bool folds(const Widths& widths) const {
    const Columns columns =
        columns_for(stage_.brush, stage_.needs, box_.w - widths.sum(), command_size());
    return columns.all.size() < stage_.needs.last;
  }

  // Drops what the width has no room for.
  void choose_parts() {
    widths_ = wanted_widths(stage_.brush, stage_.needs, kUsualRadius);
    if (stage_.counts_at_side) widths_.count = kCountSide;
    if (stage_.narrow) {
      widths_.aside = widths_.notes = 0;
      if (is_free_play()) widths_.number = 0;
      if (is_free_play() || stage_.needs.messages.empty() || !fit_whole(widths_)) widths_.lane = 0;
      return;
    }
    // The commands in the logs matter more than what stands around them, except for a value that
    // the words speak of.
    const Needs& needs = stage_.needs;
    const bool has_values =
        std::any_of(needs.notes.begin(), needs.notes.end(),
                    [](const Note& note) { return !note.text.arguments().empty(); });
    if (!is_free_play() && !has_values && !fit_whole(widths_)) widths_.notes = 0;
    if (!is_free_play() && !needs.two_in_front && !fit_whole(widths_))
      widths_.lane = std::min(widths_.lane, kLaneForWords);
    if (!is_free_play() && !needs.speaks_of_clients && !fit_whole(widths_)) widths_.aside = 0;
    // A second node in front is not worth a fold.
    if (!is_free_play() && needs.last <= kMostUnfolded && folds(widths_))
      widths_.lane = std::min(widths_.lane, kLaneForWords);
    const auto is_crowded = [this] { return box_.w - widths_.sum() < kLeastLogs; };
    if (is_crowded()) widths_.aside = 0;
    if (is_crowded()) widths_.lane = kLeastLane;
    if (is_crowded()) widths_.notes = 0;
  }

  void lay_down() {
    const bool apart = groups_.size() > 1;
    const bool has_clients =
        stage_.narrow ? !stage_.needs.client_command.empty() : stage_.needs.speaks_of_clients;
    const bool captioned = widths_.lane == 0 || (has_clients && widths_.aside == 0);
    float gap = stage_.narrow ? 34 : 46, shore = apart ? 8 : 0;
    grid_.caption = captioned ? 38 : 0;
    const float groups = real(groups_.size());
    const auto room = [&] {
      return box_.h - kIndexes - groups * grid_.caption - (groups - 1) * gap - 2 * shore;
    };
    if (room() < kRoomyPitch * count_) {
      gap = 12;
      shore = 0;
    }
    if (room() < kRoomyPitch * count_) grid_.caption = 0;
    const float pitch = std::min(stage_.narrow ? 82.0F : 124.0F, std::floor(room() / count_));
    const bool small = pitch < kSmallPitch;
    const bool tall = small || stage_.narrow || stage_.needs.shows_only_terms();
    grid_.pitch = pitch;
    grid_.cell_height = std::min(76.0F, std::round(pitch * (tall ? 0.82F : 0.74F)));
    grid_.text_size = small ? kSmallestText + 2 : command_size();
    const float largest = stage_.needs.shows_only_terms() ? kUsualRadius : 42;
    grid_.r =
        std::min(stage_.narrow ? 32.0F : largest, std::round(pitch * (small ? 0.46F : 0.435F)));
    float y = box_.y + std::floor((room() - pitch * count_) / 2) + kIndexes + shore;
    const float spare = apart || captioned ? 0 : (pitch - grid_.cell_height) / 2 - 12;
    grid_.index_y = y - shore - kIndexes / 2 - 1 + std::max(0.0F, spare);
    for (const std::vector<NodeId>& group : groups_) {
      const float top = y - shore;
      y += grid_.caption;
      for (const NodeId id : group) {
        if (const Node* node = stage_.content.node(id))
          grid_.rows.push_back({.node = node, .y = y + pitch / 2});
        y += pitch;
      }
      grid_.plates.push_back({top, y + shore});
      y += gap;
    }
  }

  float front_radius() const {
    return grid_.pitch < kRoomyPitch ? grid_.r : std::max(grid_.r, 26.0F);
  }

  // The lane takes what the logs leave.
  void lay_across() {
    const bool has_lane = widths_.lane > 0;
    const float heads = 2 * grid_.r + 18;
    // Without a lane, a badge may still stand left of its node.
    const float badge =
        stage_.brush.width(std::to_string(stage_.needs.highest_term.value), kSmallestText);
    float before_heads =
        has_badges_left() || stage_.needs.highest_term.value > 9 ? std::max(22.0F, badge) : 0;
    if (has_lane) before_heads = 2 * front_radius();
    widths_.nodes = before_heads + heads;
    if (is_free_play() && has_lane) {
      const float half = box_.w / 2 - widths_.aside - widths_.nodes;
      widths_.lane = std::clamp(half, kLeastLane, kWidestLane);
    }
    const float room = box_.w - widths_.sum();
    grid_.columns = columns_for(stage_.brush, stage_.needs, room, grid_.text_size);
    grid_.aside = widths_.aside;
    grid_.lane = widths_.lane;
    if (has_lane && !is_free_play())
      grid_.lane = std::min(kWidestLane, widths_.lane + room - grid_.columns.width());
    grid_.front = box_.x + grid_.aside + front_radius();
    grid_.logs = box_.x + grid_.aside + grid_.lane + widths_.nodes;
    grid_.head = grid_.logs - heads + grid_.r;
    grid_.number = widths_.number;
    for (Column& column : grid_.columns.all) {
      column.x = glided(stage_.glide, Glide::What::kColumnX, column.last, grid_.logs + column.x);
      column.w = glided(stage_.glide, Glide::What::kColumnWidth, column.last, column.w);
    }
  }

  bool has_badges_left() const { return grid_.pitch < kSmallPitch + 6; }

  // In each island, the nodes with the highest terms step forward, and a leader before a candidate.
  void choose_fronts() {
    if (grid_.lane == 0) return;
    const std::size_t most = grid_.lane >= kWidestLane - 20 ? 2 : 1;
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

  // True if the picture says the node's term at the node that leads its island, or if it does not
  // matter.
  bool has_term_of_front(const Node& node) const {
    const Content& content = stage_.content;
    const bool all_alike = std::all_of(content.nodes.begin(), content.nodes.end(),
                                       [&](const Node& other) { return other.term == node.term; });
    if (node.term && all_alike && !is_free_play()) return true;
    const Node* best = nullptr;
    for (const Row& row : grid_.rows) {
      const bool named = row.in_front() || (grid_.caption > 0 && row.node->steps_forward());
      if (named && content.island_of(row.node->id) == content.island_of(node.id) &&
          (best == nullptr || row.node->term > best->term))
        best = row.node;
    }
    return node.term && (node.term->value == 0 || (best != nullptr && best->term == node.term));
  }

  void place(Row& row) const {
    NodeLook& look = row.look;
    look = {
        .at = {grid_.head, row.y}, .r = grid_.r, .within = std::min(grid_.pitch / 2, grid_.r + 11)};
    look.badge_left = has_badges_left();
    look.term_badge = !row.in_front() && !has_term_of_front(*row.node);
    // A crown needs the room above its node.
    const bool first_of_group =
        std::any_of(grid_.plates.begin(), grid_.plates.end(), [&](const Grid::Plate& plate) {
          return plate.top < row.y && row.y - plate.top < grid_.caption + grid_.pitch;
        });
    if (grid_.caption > 0 && first_of_group && row.node->role == Role::kLeader) look.within = 0;
    if (!row.in_front()) return;
    look.at.x = grid_.front + real(row.rank) * kSecondInFront;
    const float reach = 2.7F * front_radius() + 12;
    const bool crowded = std::any_of(grid_.rows.begin(), grid_.rows.end(), [&](const Row& other) {
      return &other != &row && other.rank == row.rank && std::abs(other.y - row.y) < reach;
    });
    look.badge_left = false;
    if (crowded) return;
    look.r = front_radius();
    look.within = 0;
  }

  void glide(Row& row) const {
    const std::uint64_t id = row.node->id.value;
    row.look.at = {glided(stage_.glide, Glide::What::kNodeX, id, row.look.at.x),
                   glided(stage_.glide, Glide::What::kNodeY, id, row.look.at.y)};
    row.look.r = glided(stage_.glide, Glide::What::kNodeSize, id, row.look.r);
  }

  const Stage& stage_;
  const Box& box_;
  std::vector<std::vector<NodeId>> groups_;
  float count_ = 0;
  Widths widths_;
  Grid grid_;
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
         !columns_for(ruler, needs, room, 28).tight;
}

}  // namespace class_picture
