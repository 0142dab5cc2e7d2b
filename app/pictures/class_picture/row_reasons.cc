#include "app/pictures/class_picture/row_reasons.h"

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "app/pictures/class_picture/text_block.h"

namespace picture {
namespace {

constexpr float kBeforeBracket = 22, kBracket = 12, kAfterBracket = 26, kWordGap = 10;

// The sizes of one way to write a reason. A size of 0 leaves that part out.
struct Sizes {
  float words = 0, numbers = 0, whose = 0;
};
// From the largest to the smallest.
constexpr std::array<Sizes, 6> kLadder = {{{38, 32, kSmallestText},
                                           {30, 28, kSmallestText},
                                           {28, 26, 0},
                                           {kSmallestText, kSmallestText, 0},
                                           {28, 0, 0},
                                           {kSmallestText, 0, 0}}};

// "term 2 > term 1", with each number on a plate, and whose it is below.
class ComparisonLine {
 public:
  ComparisonLine(const Brush& brush, const Reason& reason, Sizes sizes)
      : brush_(brush), reason_(reason), sizes_(sizes), plate_(1.6F * sizes.numbers) {}

  bool empty() const { return sizes_.numbers == 0 || reason_.own.name.empty(); }
  float width() const {
    return empty() ? 0 : width_of(reason_.own) + sign_width() + width_of(reason_.other);
  }
  float height() const { return empty() ? 0 : kWordGap + plate_ + 1.5F * sizes_.whose; }

  void draw(Point corner) const {
    if (empty()) return;
    const float y = corner.y + kWordGap + plate_ / 2, middle = corner.x + width_of(reason_.own);
    draw_side({corner.x, y}, reason_.own);
    brush_.text({middle + sign_width() / 2, y}, reason_.sign,
                {sizes_.numbers + 6, brush_.colours().ink, Font::kStrong, Anchor::kMiddle});
    draw_side({middle + sign_width(), y}, reason_.other);
  }

 private:
  float sign_width() const { return 1.5F * sizes_.numbers; }
  float name_width(const Reason::Side& side) const {
    return brush_.width(side.name, sizes_.numbers, Font::kPlain) + kWordGap;
  }
  float plate_width(const Reason::Side& side) const {
    return std::max(plate_, brush_.width(std::to_string(side.number), sizes_.numbers) + 20);
  }
  float width_of(const Reason::Side& side) const { return name_width(side) + plate_width(side); }

  void draw_side(Point left, const Reason::Side& side) const {
    const Palette& c = brush_.colours();
    const Box plate{left.x + name_width(side), left.y - plate_ / 2, plate_width(side), plate_};
    const bool is_term = side.term.value != 0;
    brush_.text(left, side.name, {sizes_.numbers, c.ink, Font::kPlain});
    brush_.box(plate, 8, is_term ? c.of(side.term).fill : c.highlight);
    brush_.text(centre_of(plate), std::to_string(side.number),
                {sizes_.numbers, is_term ? c.of(side.term).on_fill : c.ink, Font::kStrong,
                 Anchor::kMiddle});
    if (sizes_.whose == 0) return;
    brush_.text({left.x + width_of(side) / 2, plate.bottom() + sizes_.whose}, side.whose,
                {sizes_.whose, c.second_ink, Font::kPlain, Anchor::kMiddle});
  }

  const Brush& brush_;
  const Reason& reason_;
  Sizes sizes_;
  float plate_;
};

// Writes the reason as large as the room allows, and as near to `middle` as it can. Returns false
// if it does not fit.
bool write_reason(const Brush& brush, const Reason& reason, const Box& room, float middle) {
  for (const Sizes sizes : kLadder) {
    const TextBlock words(brush, reason.words, room.w, sizes.words, Font::kStrong);
    const ComparisonLine comparison(brush, reason, sizes);
    const float high = words.height() + comparison.height();
    const Box box{room.x, std::max(room.y, std::min(middle - high / 2, room.bottom() - high)),
                  std::max(words.width(), comparison.width()), high};
    if (words.lines() > 3 || !is_inside(box, room) || !brush.is_free(box)) continue;
    words.draw(brush, {box.x, box.y},
               reason.refuses ? brush.colours().danger : brush.colours().ink);
    comparison.draw({box.x, box.y + words.height()});
    brush.take({.box = box});
    return true;
  }
  return false;
}

// The rows of one bracket. Between them may lie rows without a reason, such as a candidate's.
struct Bracket {
  const Reason* reason = nullptr;
  std::size_t first = 0, last = 0;
};

// Returns the plate of the row's island.
const Grid::Plate& plate_of(const Grid& grid, std::size_t row) {
  return *std::find_if(grid.plates.begin(), grid.plates.end() - 1,
                       [&](const Grid::Plate& one) { return grid.rows[row].y < one.bottom; });
}

std::vector<Bracket> brackets_of(const Stage& stage, const Grid& grid) {
  std::vector<Bracket> brackets;
  for (std::size_t i = 0; i < grid.rows.size(); ++i) {
    const Reason* reason = reason_of(stage.content, grid.rows[i].node->id);
    if (reason == nullptr) continue;
    if (brackets.empty() || brackets.back().reason != reason ||
        &plate_of(grid, brackets.back().last) != &plate_of(grid, i))
      brackets.push_back({reason, i});
    brackets.back().last = i;
  }
  return brackets;
}

void draw_bracket(const Stage& stage, const Grid& grid, const Bracket& bracket, const Box& room) {
  const Brush& brush = stage.brush;
  const float top = grid.rows[bracket.first].y, bottom = grid.rows[bracket.last].y;
  const float middle = (top + bottom) / 2;
  float end = grid.table.logs;
  for (std::size_t i = bracket.first; i <= bracket.last; ++i)
    end = std::max(end, end_of_cells(stage, grid, grid.rows[i]));
  // A log that ends inside a fold has a label there.
  Box place{end + kBeforeBracket, top - 2, 2 * kBracket, bottom - top + 4};
  while (place.right() < room.right() && !brush.is_free(place)) place.x += kBracket;
  const float x = place.x + kBracket, left = x + kAfterBracket;
  if (!write_reason(brush, *bracket.reason, {left, room.y, room.right() - left, room.h}, middle))
    return;
  brush.take({.box = place});
  const Edge edge{bracket.reason->refuses ? brush.colours().danger : brush.colours().ink, 3};
  brush.line({{x, top}, {x, bottom}}, edge);
  brush.line({{x, middle}, {x + kBracket, middle}}, edge);
  for (std::size_t i = bracket.first; i <= bracket.last; ++i) {
    if (reason_of(stage.content, grid.rows[i].node->id) != nullptr)
      brush.line({{x - kBracket, grid.rows[i].y}, {x, grid.rows[i].y}}, edge);
  }
}

}  // namespace

float end_of_cells(const Stage& stage, const Grid& grid, const Row& row) {
  if (!row.node->log) return grid.table.columns.width();
  std::uint64_t last = row.node->log->last;
  for (const Highlight& one : stage.content.highlights) {
    if (one.row == NodeId{} || one.row == row.node->id) last = std::max(last, one.last);
  }
  return last == 0 ? grid.table.logs - 22 : grid.table.columns.span(last, last).second;
}

const Reason* reason_of(const Content& content, NodeId node) {
  for (const Reason& reason : content.reasons) {
    if (std::count(reason.nodes.begin(), reason.nodes.end(), node) > 0) return &reason;
  }
  return nullptr;
}

void draw_reasons(const Stage& stage, const Grid& grid) {
  const std::vector<Bracket> brackets = brackets_of(stage, grid);
  // Two brackets share the rows between them.
  const auto border_above = [&](std::size_t i) {
    if (i == 0) return grid.rows.front().y - grid.pitch / 2;
    if (i == brackets.size()) return stage.box.bottom();
    return (grid.rows[brackets[i - 1].last].y + grid.rows[brackets[i].first].y) / 2;
  };
  for (std::size_t i = 0; i < brackets.size(); ++i) {
    const Grid::Plate& plate = plate_of(grid, brackets[i].first);
    const float top = std::max(border_above(i), plate.top);
    const float bottom = std::min(border_above(i + 1), plate.bottom);
    draw_bracket(stage, grid, brackets[i], {stage.box.x, top, stage.box.w, bottom - top});
  }
}

}  // namespace picture
