#include "app/front_ends/window/widgets/parts.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace ui::part {
namespace {

constexpr float kSmallGap = static_cast<float>(Gap::kSmall);

float share_of(float room, Share share) { return room / static_cast<float>(share) - kSmallGap; }

void draw_alone(Surface& s, const Piece& piece, const scene::Box& box) { piece.draw(s, box, 0); }

// Gives the piece the width `width(s, room, own_width)`. Copies of the result share the piece, so
// they are cheap.
template <class Width>
Piece resized(Piece piece, Piece::Stretch stretch, Width width) {
  const auto shared = std::make_shared<const Piece>(std::move(piece));
  Piece out{.text = shared->text, .style = shared->style, .stretch = stretch};
  out.measure = [shared, width = std::move(width)](Surface& s, float room) {
    const scene::Point size = shared->size(s, room);
    return scene::Point{width(s, room, size.x), size.y};
  };
  if (shared->paint)
    out.paint = [shared](Surface& s, const scene::Box& box) { shared->paint(s, box); };
  return out;
}

}  // namespace

Piece exactly(Share share, Piece piece) {
  return resized(std::move(piece), Piece::Stretch::kFixed,
                 [share](Surface&, float room, float) { return share_of(room, share); });
}

Piece at_least(Share share, Piece piece) {
  const Piece::Stretch stretch = piece.stretch;
  return resized(std::move(piece), stretch, [share](Surface&, float room, float own) {
    return std::max(own, share_of(room, share));
  });
}

Piece as_wide_as(Piece sample, Piece piece) {
  return resized(std::move(piece), Piece::Stretch::kFixed,
                 [sample = std::move(sample)](Surface& s, float room, float) {
                   return sample.size(s, room).x;
                 });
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
  const auto shared = std::make_shared<const Pieces>(std::move(pieces));
  out.measure = [shared](Surface& s, float room) {
    scene::Point all{.x = -kSmallGap};
    for (const Piece& piece : *shared) {
      const scene::Point size = piece.size(s, room);
      all = {all.x + kSmallGap + size.x, std::max(all.y, size.y)};
    }
    return all;
  };
  out.paint = [shared](Surface& s, const scene::Box& box) {
    float x = box.x;
    for (const Piece& piece : *shared) {
      const scene::Point size = piece.size(s, box.w);
      const float left = box.right() - x;
      if (piece.paint && size.x > left + kSmallGap) return;
      draw_alone(s, piece, {x, box.y + (box.h - size.y) / 2, std::min(size.x, left), size.y});
      x += size.x + kSmallGap;
    }
  };
  return out;
}

Piece stacked(const Column& column, Share least, Piece upper, Piece lower) {
  const scene::Point above = upper.size(column.surface(), column.width());
  const scene::Point below = lower.size(column.surface(), column.width());
  const scene::Point size{std::max({above.x, below.x, share_of(column.width(), least)}),
                          above.y + below.y};
  return {
      .measure = [size](Surface&, float) { return size; },
      .paint =
          [above, upper = std::move(upper), lower = std::move(lower)](Surface& s, scene::Box box) {
            draw_alone(s, upper, cut_top(box, above.y));
            draw_alone(s, lower, box);
          }};
}

Piece measured(const Column& column, Piece piece) {
  piece.measure = [size = piece.size(column.surface(), column.width())](Surface&, float) {
    return size;
  };
  return piece;
}

Piece located(scene::Box& box, Piece piece) {
  piece.paint = [&box, paint = std::move(piece.paint)](Surface& s, const scene::Box& place) {
    box = place;
    paint(s, place);
  };
  return piece;
}

void hanging(Column& column, const Piece& label, const std::string& text,
             const scene::Style& style) {
  const scene::Box top = column.picture(0);
  Column(column.surface(), {top.x, top.y}, top.w).line({label});
  column.between({blank(label)}, [&](Column& beside) { beside.text(text, style); });
}

void end_row(Column& row, Gap gap) { row.picture(static_cast<float>(gap)); }

bool skip_dense_item(Column& column, float content_height) {
  const scene::Box used = column.used();
  const scene::Box box{used.x, used.bottom(), used.w, content_height + kSmallGap};
  if (column.surface().visible(box)) return false;
  column.picture(box.h);
  return true;
}

Touch dense_item(Column& column, const std::string& name, ItemOptions options,
                 const Column::Content& content) {
  options.dense = true;
  return column.item(name, options, content);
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
