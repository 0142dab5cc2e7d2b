#include "app/front_ends/window/widgets/column.h"

#include <algorithm>
#include <cmath>

namespace ui {
namespace {

constexpr float kBetweenPieces = 8;

constexpr float units(Gap gap) { return static_cast<float>(gap); }

bool takes_room(const Piece& piece) { return piece.measure || !piece.text.empty(); }

// Shrinks the widest of the widths first, until together they are `excess` less.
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
    if (takes_room(pieces[i])) excess += sizes[i].x + kBetweenPieces;
    if (pieces[i].stretch == Piece::Stretch::kGrows) ++growing;
  }
  for (std::size_t i = 0; i < sizes.size() && excess < 0; ++i) {
    if (pieces[i].stretch == Piece::Stretch::kGrows) sizes[i].x -= excess / growing;
  }
  // Fixed pieces give way last.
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
    : Column(s, {margin, units(top)}, s.w() - 2 * margin) {}

Column::Column(Surface& s, scene::Point corner, float width)
    : s_(s), type_(s.t()), x_(corner.x), top_(corner.y), width_(std::max(1.0f, width)), y_(top_) {}

float Column::begin() {
  if (y_ > top_) y_ += units(gap_);
  gap_ = Gap::kNone;
  return y_;
}

Column Column::inner(float left, float right, float down) {
  return {s_, {x_ + left, begin() + down}, width_ - left - right};
}

std::size_t Column::lines_left(float line, float reserved) const {
  return static_cast<std::size_t>(std::max(0.0f, s_.h() - y_ - units(gap_) - reserved) / line);
}

void Column::scroll_if_needed() { s_.content(y_ + units(Gap::kMedium)); }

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
    piece::label(std::move(one), style).draw(s_, picture(line_height(style)), 0);
}

void Column::paragraph(std::string_view text, const scene::Style& style) {
  if (text.empty()) return;
  gap(Gap::kSmall);
  this->text(text, style);
  gap(Gap::kSmall);
}

// Draws one line from the corner of `room` on. The line is at least as high as `room`.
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
    x += sizes[i].x + (takes_room(pieces[i]) ? kBetweenPieces : 0);
  }
  return {room.x, room.y, room.w, height};
}

float Column::width_of(PieceList pieces) {
  float sum = 0;
  for (const Piece& piece : pieces) {
    if (takes_room(piece)) sum += piece.size(s_, width_).x + kBetweenPieces;
  }
  return std::max(0.0f, sum - kBetweenPieces);
}

scene::Box Column::line(PieceList pieces) {
  return picture(place(pieces, {x_, begin(), width_, 0}).h);
}

void Column::flow(PieceList pieces) {
  gap(Gap::kMedium);
  for (std::size_t first = 0, end = 0; first < pieces.size(); first = end) {
    std::size_t fill = first;
    for (float sum = 0; end < pieces.size(); ++end) {
      if (!takes_room(pieces[end])) {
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
  gap(Gap::kMedium);
}

void Column::row(const std::string& label, const std::string& hint, PieceList controls) {
  const float beside = width_ - width_of(controls) - units(Gap::kLarge);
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
  const auto with_gap = [](float wide) { return wide > 0 ? wide + units(Gap::kMedium) : 0; };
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

scene::Box Column::card(const scene::Paint& paint, const Content& content) {
  constexpr float kPad = units(Gap::kMedium);
  gap(Gap::kMedium);
  const std::size_t first_shape = s_.list().shapes().size();
  Column column = inner(kPad, kPad, kPad);
  content(column);
  const scene::Box box = picture(column.used().h + 2 * kPad);
  const std::size_t background = s_.list().shapes().size();
  s_.list().rect(box, 7, paint);
  s_.list().send_back(background, first_shape);
  gap(Gap::kMedium);
  return box;
}

Touch Column::item(const std::string& name, const ItemOptions& options, const Content& content) {
  // The background reaches into the margin, so the text lines up with the rest of the column.
  constexpr float kBeside = 10;
  const float above = units(Gap::kSmall) / (options.dense ? 2.0f : 1.0f);
  const std::size_t first_shape = s_.list().shapes().size();
  Column column = inner(0, 0, above);
  content(column);
  const scene::Box text = picture(column.used().h + 2 * above);
  const scene::Box box{text.x - kBeside, text.y, text.w + 2 * kBeside, text.h};
  const Touch touch = s_.touch(name, box, true, options.focusable);
  if (!options.tip.what.empty()) s_.tip(name, touch, options.tip);
  const scene::Color fill = options.chosen || touch.hovered ? theme().select : options.fill;
  if (!fill.visible()) return touch;
  const std::size_t background = s_.list().shapes().size();
  s_.list().rect(box, 6,
                 {.fill = fill,
                  .stroke = options.chosen ? theme().accent : scene::Color{},
                  .width = 1.5f * theme().line});
  s_.list().send_back(background, first_shape);
  return touch;
}

std::size_t Column::cells_in_row(std::size_t most, Cell cell) const {
  constexpr float kApart = units(Gap::kMedium);
  const float fitting = (width_ + kApart) / (static_cast<float>(cell) + kApart);
  return std::max<std::size_t>(1, std::min(most, static_cast<std::size_t>(fitting)));
}

void Column::grid(std::size_t count, std::size_t most, Cell cell, const EachContent& content) {
  constexpr float kApart = units(Gap::kMedium);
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
    for (const Piece& cell : row) height = std::max(height, cell.size(s_, width_).y);
    const scene::Box box = picture(height > 0 ? height + units(Gap::kSmall) : 0);
    for (std::size_t i = 0; i < columns.size(); x += widths[i++] + apart) {
      const float wide = std::min(widths[i], row[i].size(s_, width_).x);
      const float indent = columns[i].align == scene::Anchor::kEnd ? widths[i] - wide : 0;
      place({&row[i], 1}, {x + indent, box.y, wide, box.h});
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

}  // namespace ui
