#include "app/front_ends/window/panels/pages/parts.h"

#include <algorithm>
#include <utility>

namespace ui::part {
namespace {

constexpr float kSmallGap = static_cast<float>(Gap::kSmall);

float share_of(float room, Share share) { return room / static_cast<float>(share) - kSmallGap; }

void draw_alone(Surface& s, const Piece& piece, const scene::Box& box) { piece.draw(s, box, 0); }

}  // namespace

Piece exactly(Share share, Piece piece) {
  Piece out = piece;
  out.stretch = Piece::Stretch::kFixed;
  out.measure = [share, piece = std::move(piece)](Surface& s, float room) {
    return scene::Point{share_of(room, share), piece.size(s, room).y};
  };
  return out;
}

Piece at_least(Share share, Piece piece) {
  Piece out = piece;
  out.measure = [share, piece = std::move(piece)](Surface& s, float room) {
    const scene::Point size = piece.size(s, room);
    return scene::Point{std::max(size.x, share_of(room, share)), size.y};
  };
  return out;
}

Piece as_wide_as(Piece sample, Piece piece) {
  Piece out = piece;
  out.stretch = Piece::Stretch::kFixed;
  out.measure = [sample = std::move(sample), piece = std::move(piece)](Surface& s, float room) {
    return scene::Point{sample.size(s, room).x, piece.size(s, room).y};
  };
  return out;
}

Piece blank(Piece piece) {
  piece.paint = [](Surface&, const scene::Box&) {};
  return piece;
}

Piece space(Gap gap) {
  return piece::picture({.x = static_cast<float>(gap)}, [](const scene::Box&) {});
}

Piece right_aligned(std::string text, scene::Style style, std::string sample) {
  style.anchor = scene::Anchor::kEnd;
  return piece::label(std::move(text), style, std::move(sample));
}

Piece joined(Pieces pieces) {
  std::erase_if(pieces, [](const Piece& piece) { return !piece.measure && piece.text.empty(); });
  Piece out{.stretch = Piece::Stretch::kShrinks};
  out.measure = [pieces](Surface& s, float room) {
    scene::Point all{.x = -kSmallGap};
    for (const Piece& piece : pieces) {
      const scene::Point size = piece.size(s, room);
      all = {all.x + kSmallGap + size.x, std::max(all.y, size.y)};
    }
    return all;
  };
  out.paint = [pieces = std::move(pieces)](Surface& s, const scene::Box& box) {
    float x = box.x;
    for (const Piece& piece : pieces) {
      const scene::Point size = piece.size(s, box.w);
      const float left = box.right() - x;
      if (piece.paint && size.x > left + kSmallGap) return;
      draw_alone(s, piece, {x, box.y + (box.h - size.y) / 2, std::min(size.x, left), size.y});
      x += size.x + kSmallGap;
    }
  };
  return out;
}

Piece stacked(Piece upper, Piece lower) {
  Piece out;
  out.measure = [upper, lower](Surface& s, float room) {
    const scene::Point above = upper.size(s, room), below = lower.size(s, room);
    return scene::Point{std::max(above.x, below.x), above.y + below.y};
  };
  out.paint = [upper = std::move(upper), lower = std::move(lower)](Surface& s, scene::Box box) {
    draw_alone(s, upper, cut_top(box, upper.size(s, box.w).y));
    draw_alone(s, lower, box);
  };
  return out;
}

Piece located(scene::Box& box, Piece piece) {
  Piece out = piece;
  out.paint = [&box, piece = std::move(piece)](Surface& s, const scene::Box& place) {
    box = place;
    draw_alone(s, piece, place);
  };
  return out;
}

void hanging(Column& column, const Piece& label, const std::string& text,
             const scene::Style& style) {
  const scene::Box top = column.picture(0);
  Column(column.surface(), {top.x, top.y}, top.w).line({label});
  column.between({blank(label)}, [&](Column& beside) { beside.text(text, style); });
}

void end_row(Column& row, Gap gap) { row.picture(static_cast<float>(gap)); }

Touch dense_item(Column& column, const std::string& name, const ItemOptions& options,
                 const Column::Content& content) {
  constexpr float kAbove = kSmallGap / 2, kBeside = 10;
  Surface& s = column.surface();
  const std::size_t first_shape = s.list().shapes().size();
  const scene::Box top = column.picture(kAbove);
  Column inside(s, {top.x, top.bottom()}, top.w);
  content(inside);
  const scene::Box rest = column.picture(inside.used().h + kAbove);
  const scene::Box box{top.x - kBeside, top.y, top.w + 2 * kBeside, top.h + rest.h};
  const Touch touch = s.touch(name, box, true, options.focusable);
  s.tip(name, touch, options.tip);
  const scene::Color fill = options.chosen || touch.hovered ? s.t().select : options.fill;
  if (!fill.visible()) return touch;
  const std::size_t background = s.list().shapes().size();
  s.list().rect(box, kSmallGap,
                {.fill = fill,
                 .stroke = options.chosen ? s.t().accent : scene::Color{},
                 .width = 1.5f * s.t().line});
  s.list().send_back(background, first_shape);
  return touch;
}

scene::Box reserve_item(Column& column, std::size_t lines) {
  const float text = static_cast<float>(lines) * line_height(column.type().body);
  return column.picture(text + static_cast<float>(Gap::kLarge));
}

void scroll_to(Surface& s, const scene::Box& box) {
  constexpr float kFirstLines = 40, kKeptAbove = 80;
  if (!s.visible({.x = box.x, .y = box.y + kFirstLines, .w = box.w}))
    ImGui::SetScrollY((box.y - kKeptAbove) * s.gui().k);
}

void add_tip(Surface& s, const std::string& name, const scene::Box& box, Tip tip) {
  s.tip(name, s.touch(name, box, true, false), std::move(tip));
}

scene::Box cut_top(scene::Box& rest, float height) {
  const scene::Box top{rest.x, rest.y, rest.w, height};
  rest.y += height;
  rest.h = std::max(1.0f, rest.h - height);
  return top;
}

}  // namespace ui::part
