#include "app/front_ends/window/widgets/column.h"

#include <algorithm>
#include <limits>

namespace ui {
namespace {

constexpr float kBetweenPieces = 8;
constexpr float kItemReach = 10;  // how far an item's background extends at each side

float with_gap(float width) { return width > 0 ? width + length(Gap::kMedium) : 0; }

// Reduces the sum of the widths by `excess`, shrinking the widest ones first.
void shrink_widest(std::vector<float*> widths, float& excess) {
  std::sort(widths.begin(), widths.end(), [](const float* a, const float* b) { return *a > *b; });
  float sum = 0;
  for (std::size_t count = 1; count <= widths.size() && excess > 0; ++count) {
    sum += *widths[count - 1];
    const float limit = std::max(0.0f, (sum - excess) / static_cast<float>(count));
    if (count < widths.size() && limit < *widths[count]) continue;
    for (std::size_t i = 0; i < count; ++i) *widths[i] = limit;
    excess = std::max(0.0f, excess - sum);
    return;
  }
}

// Changes the widths so that the pieces fill `room`, as far as they can stretch.
void fit_widths(const Piece* pieces, std::vector<scene::Point>& sizes, float room) {
  float excess = -room - kBetweenPieces, growing = 0;
  for (std::size_t i = 0; i < sizes.size(); ++i) {
    if (pieces[i].takes_room()) excess += sizes[i].x + kBetweenPieces;
    if (pieces[i].stretch == Piece::Stretch::kGrows) ++growing;
  }
  for (std::size_t i = 0; i < sizes.size() && excess < 0; ++i) {
    if (pieces[i].stretch == Piece::Stretch::kGrows) sizes[i].x -= excess / growing;
  }
  // Pieces of fixed width shrink last.
  for (const bool fixed : {false, true}) {
    if (excess <= 0) return;
    std::vector<float*> widths;
    for (std::size_t i = 0; i < sizes.size(); ++i) {
      if ((pieces[i].stretch == Piece::Stretch::kFixed) == fixed) widths.push_back(&sizes[i].x);
    }
    shrink_widest(std::move(widths), excess);
  }
}

}  // namespace

Column::Column(Surface& s, float margin, Gap top)
    : Column(s, {margin, length(top)}, s.w() - 2 * margin) {}

Column::Column(Surface& s, scene::Point corner, float width)
    : s_(s), type_(s.t()), x_(corner.x), top_(corner.y), width_(std::max(1.0f, width)), y_(top_) {}

float Column::begin() {
  if (y_ > top_) y_ += length(gap_);
  gap_ = Gap::kNone;
  return y_;
}

Column Column::inner(float left, float right, float down) {
  return {s_, {x_ + left, begin() + down}, width_ - left - right};
}

std::size_t Column::lines_left(float line, float reserved) const {
  return static_cast<std::size_t>(std::max(0.0f, s_.h() - y_ - length(gap_) - reserved) / line);
}

void Column::scroll_if_needed() { s_.content(y_ + length(Gap::kMedium)); }

void Column::gap(Gap gap) { gap_ = std::max(gap_, gap); }

scene::Box Column::picture(float height) {
  const scene::Box box{x_, begin(), width_, height};
  y_ += height;
  return box;
}

void Column::rule() {
  gap(Gap::kMedium);
  const float y = picture(1).y + 0.5f;
  s_.list().line({x_, y}, {x_ + width_, y}, {.stroke = theme().divider, .width = 1});
  gap(Gap::kMedium);
}

void Column::heading(const std::string& title, const std::string& aside) {
  gap(Gap::kMedium);
  line({piece::label(title, type_.heading), piece::fill(), piece::text(aside, type_.faint)});
  gap(Gap::kSmall);
}

void Column::text(std::string_view text, const scene::Style& style) {
  for (std::string& one : wrapped(s_.list().measure(), text, width_, style))
    piece::label(std::move(one), style).draw(s_, picture(line_height(style)));
}

void Column::paragraph(std::string_view text, const scene::Style& style) {
  if (text.empty()) return;
  gap(Gap::kSmall);
  this->text(text, style);
  gap(Gap::kSmall);
}

// Draws one line of pieces, starting at the top left of `room` and at least as high as `room`.
scene::Box Column::place(std::span<const Piece> pieces, const scene::Box& room) {
  const std::size_t count = pieces.size();
  if (count == 0) return room;
  std::vector<scene::Point> sizes(count);
  float height = room.h, largest_text = 0;
  for (std::size_t i = 0; i < count; ++i) {
    sizes[i] = pieces[i].size(s_, room.w);
    height = std::max(height, sizes[i].y);
    if (!pieces[i].text.empty()) largest_text = std::max(largest_text, pieces[i].style.size);
  }
  fit_widths(pieces.data(), sizes, room.w);
  float x = room.x;
  for (std::size_t i = 0; i < count; ++i) {
    pieces[i].draw(s_, {x, room.y + (height - sizes[i].y) / 2, sizes[i].x, sizes[i].y},
                   largest_text);
    x += sizes[i].x + (pieces[i].takes_room() ? kBetweenPieces : 0);
  }
  return {room.x, room.y, room.w, height};
}

float Column::width_of(PieceList pieces) {
  float sum = 0;
  for (const Piece& piece : pieces) {
    if (piece.takes_room()) sum += piece.size(s_, width_).x + kBetweenPieces;
  }
  return std::max(0.0f, sum - kBetweenPieces);
}

scene::Box Column::line(PieceList pieces) {
  return picture(place(pieces, {x_, begin(), width_, 0}).h);
}

void Column::caption(std::string text, const scene::Style& style, std::string remark,
                     const scene::Style& remark_style) {
  line({piece::text(std::move(text), style), piece::fill(),
        piece::label(std::move(remark), remark_style)});
}

void Column::flow(PieceList pieces, Gap around) {
  gap(around);
  for (std::size_t first = 0, end = 0; first < pieces.size(); first = end) {
    std::size_t fill = first;
    for (float sum = 0; end < pieces.size(); ++end) {
      if (!pieces[end].takes_room()) {
        if (sum > 0 && pieces[end].stretch == Piece::Stretch::kGrows) fill = end;
        continue;
      }
      const float wide = pieces[end].size(s_, width_).x;
      if (sum > 0 && sum + wide > width_) break;
      sum += wide + kBetweenPieces;
    }
    if (end < pieces.size() && fill > first) end = fill;
    picture(place(pieces.subspan(first, end - first), {x_, begin(), width_, 0}).h);
    gap(Gap::kSmall);
  }
  gap(around);
}

void Column::row(const std::string& label, const std::string& hint, PieceList controls) {
  const float beside = width_ - width_of(controls) - length(Gap::kLarge);
  gap(Gap::kMedium);
  if (s_.list().width(label, type_.body) > beside) {
    text(label, type_.body);
    text(hint, type_.faint);
    gap(Gap::kSmall);
    line(controls);
  } else {
    const bool long_hint = s_.list().width(hint, type_.faint) > beside;
    between(
        {},
        [&](Column& left) {
          left.text(label, type_.body);
          if (!long_hint) left.text(hint, type_.faint);
        },
        controls);
    if (long_hint) text(hint, type_.faint);
  }
  gap(Gap::kMedium);
}

void Column::field(const std::string& label, PieceList controls) {
  gap(Gap::kMedium);
  paragraph(label, type_.small);
  line(controls);
  gap(Gap::kMedium);
}

void Column::fields(const std::vector<std::pair<std::string, Piece>>& fields) {
  grid(fields.size(), fields.size(), Cell::kField, [&](Column& cell, std::size_t i) {
    cell.line({piece::text(fields[i].first, type_.small)});
    cell.gap(Gap::kSmall);
    cell.line({fields[i].second});
  });
}

void Column::between(PieceList left, const Content& middle, PieceList right) {
  float band = line_height(type_.body);
  for (const PieceList side : {left, right}) {
    for (const Piece& piece : side) band = std::max(band, piece.size(s_, width_).y);
  }
  const float left_width = width_of(left);
  const float right_width = std::min(width_of(right), width_ - with_gap(left_width));
  const float top = begin();
  place(left, {x_, top, left_width, band});
  Column column =
      inner(with_gap(left_width), with_gap(right_width), (band - line_height(type_.body)) / 2);
  middle(column);
  place(right, {x_ + width_ - right_width, top, right_width, band});
  y_ = std::max(top + band, column.y_);
}

void Column::beside(const Piece& left, const Content& middle, const Piece& right) {
  const scene::Point first = left.size(s_, width_), last = right.size(s_, width_);
  const float width = width_ - with_gap(first.x) - with_gap(last.x);
  const float height = height_of(s_.gui(), width, middle);
  const scene::Box box = picture(std::max({height, first.y, last.y}));
  place({&left, 1}, {box.x, box.y, first.x, box.h});
  Column column(s_, {box.x + with_gap(first.x), box.y + (box.h - height) / 2}, width);
  middle(column);
  place({&right, 1}, {box.right() - last.x, box.y, last.x, box.h});
}

scene::Box Column::padded(float sides, Gap ends, const Content& content) {
  Column column = inner(sides, sides, length(ends));
  content(column);
  return picture(column.used().h + 2 * length(ends));
}

void Column::accented(const Content& content) {
  constexpr float kBar = 4;
  Column column = inner(with_gap(kBar), 0, 0);
  content(column);
  const scene::Box box = picture(column.used().h);
  s_.list().rect({box.x, box.y, kBar, box.h}, kBar / 2, {.fill = theme().accent});
}

void Column::underlay(std::size_t first_shape, const scene::Box& box, float corner,
                      const scene::Paint& paint) {
  if (!paint.fill.visible() && !paint.stroke.visible()) return;
  const std::size_t background = s_.list().shapes().size();
  s_.list().rect(box, corner, paint);
  s_.list().send_back(background, first_shape);
}

scene::Box Column::card(const scene::Paint& paint, const Content& content) {
  gap(Gap::kMedium);
  const std::size_t first_shape = s_.list().shapes().size();
  const scene::Box box = padded(length(Gap::kMedium), Gap::kMedium, content);
  underlay(first_shape, box, 7, paint);
  gap(Gap::kMedium);
  return box;
}

Touch Column::item(const std::string& name, const ItemOptions& options, const Content& content) {
  const std::size_t first_shape = s_.list().shapes().size();
  const scene::Box text = padded(0, options.padding, content);
  const scene::Box box{text.x - kItemReach, text.y, text.w + 2 * kItemReach, text.h};
  const Touch touch =
      name.empty() ? Touch{} : s_.touch(name, box, options.enabled, options.focusable);
  if (!options.tip.what.empty()) s_.tip(name, touch, options.tip);
  scene::Paint paint = options.paint;
  if (options.chosen) paint = {.stroke = theme().accent, .width = 1.5f * theme().line};
  if (options.chosen || (touch.hovered && options.enabled)) paint.fill = theme().select;
  underlay(first_shape, box, 6, paint);
  return touch;
}

Touch Column::tile(const std::string& name, const ItemOptions& options, const Content& content) {
  Touch touch;
  padded(kItemReach, Gap::kNone,
         [&](Column& inside) { touch = inside.item(name, options, content); });
  return touch;
}

std::size_t Column::cells_in_row(std::size_t most, Cell cell) const {
  constexpr float kApart = length(Gap::kMedium);
  const float fitting = (width_ + kApart) / (static_cast<float>(cell) + kApart);
  return std::max<std::size_t>(1, std::min(most, static_cast<std::size_t>(fitting)));
}

void Column::grid(std::size_t count, std::size_t most, Cell cell, const EachContent& content) {
  constexpr float kApart = length(Gap::kMedium);
  const std::size_t per_row = cells_in_row(most, cell);
  const float step = (width_ + kApart) / static_cast<float>(per_row);
  for (std::size_t first = 0; first < count; first += per_row) {
    gap(Gap::kMedium);
    float height = 0, x = x_;
    for (std::size_t i = first; i < std::min(count, first + per_row); ++i, x += step) {
      Column column(s_, {x, begin()}, step - kApart);
      content(column, i);
      height = std::max(height, column.used().h);
    }
    picture(height);
  }
  gap(Gap::kMedium);
}

std::vector<scene::Box> Column::table(const std::vector<TableColumn>& columns,
                                      const std::vector<Pieces>& rows) {
  Pieces heads;
  for (const TableColumn& column : columns) heads.push_back(piece::text(column.head, type_.faint));
  std::vector<float> widths(columns.size());
  std::vector<float*> shrinking;
  const float gaps = static_cast<float>(columns.size()) - 1;
  float excess = gaps * kBetweenPieces - width_;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    widths[i] = heads[i].size(s_, width_).x;
    for (const Pieces& row : rows) widths[i] = std::max(widths[i], row[i].size(s_, width_).x);
    excess += widths[i];
    shrinking.push_back(&widths[i]);
  }
  const float apart = kBetweenPieces + std::max(0.0f, -excess) / std::max(1.0f, gaps);
  shrink_widest(std::move(shrinking), excess);
  const auto draw_row = [&](const Pieces& row) {
    float height = 0, x = x_;
    for (const Piece& cell : row) height = std::max(height, cell.measured.y);
    const scene::Box box = picture(height > 0 ? height + length(Gap::kSmall) : 0);
    for (std::size_t i = 0; i < columns.size(); x += widths[i++] + apart) {
      const float wide = std::min(widths[i], row[i].measured.x);
      const float indent = columns[i].align == scene::Anchor::kEnd ? widths[i] - wide : 0;
      const float high = row[i].measured.y;
      row[i].draw(s_, {x + indent, box.y + (box.h - high) / 2, wide, high});
    }
    return box;
  };
  draw_row(heads);
  std::vector<scene::Box> boxes;
  boxes.reserve(rows.size());
  for (const Pieces& row : rows) boxes.push_back(draw_row(row));
  return boxes;
}

void Column::long_list(std::size_t count, const EachContent& content) {
  if (count == 0) return;
  Column first = inner(0, 0, 0);
  content(first, 0);
  const float step = std::max(1.0f, first.used().h);
  const float hidden = std::max(0.0f, (ImGui::GetWindowPos().y - s_.at(0, y_).y) / s_.gui().k);
  const auto begin_at = static_cast<std::size_t>(hidden / step);
  const std::size_t end = std::min(count, begin_at + static_cast<std::size_t>(s_.h() / step) + 2);
  for (std::size_t i = std::max<std::size_t>(1, begin_at); i < end; ++i) {
    Column column = inner(0, 0, step * static_cast<float>(i));
    content(column, i);
  }
  picture(step * static_cast<float>(count));
}

bool Column::skip(float height) {
  if (s_.visible({x_, begin(), width_, height})) return false;
  picture(height);
  return true;
}

float height_of(Gui& gui, float width, const Column::Content& content) {
  // This surface only measures. It treats everything as out of sight, and is never flushed.
  Surface scratch(gui);
  scratch.set_height(-std::numeric_limits<float>::infinity());
  Column column(scratch, scene::Point{}, width);
  content(column);
  return column.used().h;
}

float height_of(Gui& gui, float width, float margin, Gap padding, const Column::Content& content) {
  return height_of(gui, width - 2 * margin, content) + 2 * length(padding);
}

void draw_centred(Surface& s, float margin, const Column::Content& content) {
  const float width = s.w() - 2 * margin;
  Column column(s, {margin, (s.h() - height_of(s.gui(), width, content)) / 2}, width);
  content(column);
}

scene::Box cut_bottom(scene::Box& rest, float height) {
  const scene::Box upper = cut_top(rest, std::max(1.0F, rest.h - height));
  return std::exchange(rest, upper);
}

scene::Box cut_left(scene::Box& rest, float width) {
  const scene::Box left{rest.x, rest.y, width, rest.h};
  rest = {left.right(), rest.y, rest.w - width, rest.h};
  return left;
}

scene::Box cut_top(scene::Box& rest, float height) {
  const scene::Box top{rest.x, rest.y, rest.w, height};
  rest.y += height;
  rest.h = std::max(1.0f, rest.h - height);
  return top;
}

}  // namespace ui
