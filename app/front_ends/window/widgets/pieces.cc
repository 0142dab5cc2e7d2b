#include "app/front_ends/window/widgets/pieces.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

namespace ui {
namespace {

constexpr float kControlHeight = 30, kFieldHeight = 32;
constexpr float kLeastField = 96;  // the width of a field or a bar, before it grows

float share_of(float room, Share share) {
  return room / static_cast<float>(share) - length(Gap::kSmall);
}

// Returns the piece with a new width, computed by `width(s, room, own_width)`.
template <class Width>
Piece resized(Piece piece, Piece::Stretch stretch, Width width) {
  Piece out{piece.text, piece.style, stretch, nullptr, std::move(piece.paint)};
  out.measure = [own = std::move(piece), width = std::move(width)](Surface& s, float room) {
    const scene::Point size = own.size(s, room);
    return scene::Point{width(s, room, size.x), size.y};
  };
  return out;
}

struct ChoiceRow {
  std::vector<std::string> labels;
  float width = 0;
};

// The options of a choice, broken into rows of at most `room`.
std::vector<ChoiceRow> choice_rows(Surface& s, const std::vector<piece::Option>& options,
                                   float room) {
  std::vector<ChoiceRow> rows;
  for (const piece::Option& option : options) {
    const float width = segment_width(s, option.label);
    if (rows.empty() || rows.back().width + width > room + 0.5f) rows.emplace_back();
    rows.back().labels.push_back(option.label);
    rows.back().width += width;
  }
  return rows;
}

}  // namespace

Type::Type(const scene::Theme& t)
    : title{.size = 22, .color = t.ink, .weight = 600},
      subtitle{.size = 16, .color = t.ink, .weight = 600},
      heading{.size = 14, .color = t.ink, .weight = 600},
      body{.size = 14, .color = t.ink},
      soft{.size = 14, .color = t.ink2},
      small{.size = 13, .color = t.ink2},
      faint{.size = 13, .color = t.ink3},
      error{.size = 13, .color = t.danger},
      code{.size = 14, .color = t.ink, .face = scene::Face::kMono},
      small_code{.size = 13, .color = t.ink3, .face = scene::Face::kMono},
      figure{.size = 20, .color = t.ink, .face = scene::Face::kMono} {}

scene::Style colored(scene::Style style, scene::Color color) {
  style.color = color;
  return style;
}

scene::Style bold(scene::Style style) {
  style.weight = style.face == scene::Face::kMono ? 700 : 600;
  return style;
}

float line_height(const scene::Style& style) {
  return std::round(style.size * (style.size < 18 ? 1.4f : 1.28f));
}

scene::Point Piece::size(Surface& s, float room) const {
  if (!takes_room()) return {};
  if (measured_in == room || (measured_in >= 0 && !measure)) return measured;
  measured_in = room;
  measured =
      measure ? measure(s, room) : scene::Point{s.list().width(text, style), line_height(style)};
  return measured;
}

void Piece::draw(Surface& s, const scene::Box& box, float largest_text) const {
  if (paint) return paint(s, box);
  if (text.empty() || !s.visible(box)) return;
  const float x = style.anchor == scene::Anchor::kStart    ? box.x
                  : style.anchor == scene::Anchor::kMiddle ? box.x + box.w / 2
                                                           : box.right();
  const float baseline = box.y + box.h / 2 + std::round(0.35f * std::max(style.size, largest_text));
  // Add half a unit, or rounding could shorten a text that fits exactly.
  s.list().text_within(x, baseline, text, box.w + 0.5f, style);
}

namespace piece {

Piece text(std::string text, const scene::Style& style) {
  return {.text = std::move(text), .style = style, .stretch = Piece::Stretch::kShrinks};
}

Piece label(std::string text, const scene::Style& style) {
  return {.text = std::move(text), .style = style};
}

Piece label(std::string text, const scene::Style& style, std::string sample) {
  Piece out = label(text, style);
  out.measure = [text = std::move(text), style, sample = std::move(sample)](Surface& s, float) {
    return scene::Point{std::max(s.list().width(text, style), s.list().width(sample, style)),
                        line_height(style)};
  };
  return out;
}

Piece right_aligned(std::string text, scene::Style style, std::string sample) {
  style.anchor = scene::Anchor::kEnd;
  return label(std::move(text), style, std::move(sample));
}

Piece fill() { return {.stretch = Piece::Stretch::kGrows}; }

Piece none() { return {}; }

Piece space(Gap gap) { return blank(picture({.x = length(gap)}, nullptr)); }

Piece blank(Piece piece) {
  piece.paint = [](Surface&, const scene::Box&) {};
  return piece;
}

Piece grown(Piece piece) {
  piece.stretch = Piece::Stretch::kGrows;
  return piece;
}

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

Piece joined(Pieces pieces) {
  constexpr float kApart = length(Gap::kSmall);
  std::erase_if(pieces, [](const Piece& piece) { return !piece.takes_room(); });
  const auto all = std::make_shared<const Pieces>(std::move(pieces));
  Piece out{.stretch = Piece::Stretch::kShrinks};
  out.measure = [all](Surface& s, float room) {
    scene::Point sum{.x = -kApart};
    for (const Piece& piece : *all) {
      const scene::Point size = piece.size(s, room);
      sum = {sum.x + kApart + size.x, std::max(sum.y, size.y)};
    }
    return sum;
  };
  out.paint = [all](Surface& s, const scene::Box& box) {
    float x = box.x;
    for (const Piece& piece : *all) {
      const scene::Point size = piece.measured;
      const float left = box.right() - x;
      if (piece.paint && size.x > left + kApart) return;
      piece.draw(s, {x, box.y + (box.h - size.y) / 2, std::min(size.x, left), size.y});
      x += size.x + kApart;
    }
  };
  return out;
}

Piece stacked(Piece upper, Piece lower) {
  const auto both =
      std::make_shared<const std::pair<Piece, Piece>>(std::move(upper), std::move(lower));
  Piece out;
  out.measure = [both](Surface& s, float room) {
    const scene::Point above = both->first.size(s, room), below = both->second.size(s, room);
    return scene::Point{std::max(above.x, below.x), above.y + below.y};
  };
  out.paint = [both](Surface& s, const scene::Box& box) {
    const float above = both->first.measured.y;
    both->first.draw(s, {box.x, box.y, box.w, above});
    both->second.draw(s, {box.x, box.y + above, box.w, box.h - above});
  };
  return out;
}

Piece located(scene::Box& box, Piece piece) {
  piece.paint = [&box, paint = std::move(piece.paint)](Surface& s, const scene::Box& place) {
    box = place;
    paint(s, place);
  };
  return piece;
}

Piece touchable(std::string name, Piece piece, Tip tip, Callback on_click) {
  const auto inner = std::make_shared<const Piece>(std::move(piece));
  Piece out{.stretch = inner->stretch};
  out.measure = [inner](Surface& s, float room) { return inner->size(s, room); };
  out.paint = [name = std::move(name), inner, tip = std::move(tip), on_click = std::move(on_click)](
                  Surface& s, const scene::Box& box) {
    const scene::Box around{box.x - 4, box.y - 4, box.w + 8, box.h + 8};
    const bool clickable = on_click != nullptr;
    const Touch touch = s.touch(name, around, true, clickable);
    if (!tip.what.empty()) s.tip(name, touch, tip);
    if (clickable && touch.hovered) s.list().rect(around, 5, {.fill = s.t().select});
    inner->draw(s, box);
    if (clickable && touch.clicked) on_click();
  };
  return out;
}

Piece picture(scene::Point size, Piece::Paint paint) {
  return {.measure = [size](Surface&, float) { return size; }, .paint = std::move(paint)};
}

Piece strip(float height, Piece::Paint paint) {
  return grown(picture({0, height}, std::move(paint)));
}

Piece icon(scene::Icon icon, scene::Color color) {
  return picture({16, 16}, [icon, color](Surface& s, const scene::Box& box) {
    scene::draw_icon(s.pen(), icon, box.x + box.w / 2, box.y + box.h / 2, color);
  });
}

Piece key(std::string key, scene::Color color) {
  if (key.empty()) return none();
  Piece out;
  out.measure = [key](Surface& s, float) { return scene::Point{keycap_width(s, key), 18}; };
  out.paint = [key = std::move(key), color](Surface& s, const scene::Box& box) {
    keycap(s, box.x, box.y + box.h / 2, key, color);
  };
  return out;
}

Piece progress(float share) {
  return grown(picture({kLeastField, 8}, [share](Surface& s, const scene::Box& bar) {
    s.list().rect(bar, 4, {.fill = s.t().sunken, .stroke = s.t().divider});
    if (share <= 0) return;
    s.list().rect({bar.x, bar.y, std::max(bar.h, bar.w * share), bar.h}, 4, {.fill = s.t().accent});
  }));
}

Piece button(std::string name, ButtonOptions options, Callback on_click) {
  Piece out;
  out.measure = [label = options.label, key = options.key, icon = options.icon](Surface& s, float) {
    const float icon_width = icon == nullptr ? 0 : label.empty() ? 14 : 22;
    return scene::Point{button_width(s, label, key) + icon_width, kControlHeight};
  };
  out.paint = [name = std::move(name), options = std::move(options),
               on_click = std::move(on_click)](Surface& s, const scene::Box& box) {
    if (ui::button(s, name, box, options)) on_click();
  };
  return out;
}

Piece toggle(std::string name, bool on, std::function<void(bool)> on_change) {
  return picture({34, 18}, [name = std::move(name), on, on_change = std::move(on_change)](
                               Surface& s, const scene::Box& box) {
    if (ui::toggle(s, name, box.x, box.y, on) != on) on_change(!on);
  });
}

Piece toggle(std::string name, bool& on) {
  return toggle(std::move(name), on, [&on](bool now) { on = now; });
}

Piece choice(std::string name, std::vector<Option> options) {
  constexpr float kRowStep = kControlHeight + 4;
  const auto all = std::make_shared<const std::vector<Option>>(std::move(options));
  Piece out;
  out.measure = [all](Surface& s, float room) {
    scene::Point size{0, kControlHeight - kRowStep};
    for (const ChoiceRow& row : choice_rows(s, *all, room))
      size = {std::max(size.x, row.width), size.y + kRowStep};
    return size;
  };
  out.paint = [name = std::move(name), all](Surface& s, const scene::Box& box) {
    const auto chosen =
        std::find_if(all->begin(), all->end(), [](const Option& one) { return one.chosen; });
    auto first = all->begin();
    float y = box.y;
    for (const ChoiceRow& row : choice_rows(s, *all, box.w)) {
      const auto before = static_cast<int>(chosen - first);
      const int now = segmented(s, name, box.x, y, row.labels, before, kControlHeight);
      if (now != before) first[now].on_choose();
      first += static_cast<std::ptrdiff_t>(row.labels.size());
      y += kRowStep;
    }
  };
  return out;
}

Piece either(std::string name, const char* first, const char* second, bool& is_first) {
  return choice(std::move(name), {{first, is_first, [&is_first] { is_first = true; }},
                                  {second, !is_first, [&is_first] { is_first = false; }}});
}

Piece input(std::string name, std::string& text, InputOptions options, Callback on_enter) {
  constexpr float kFurtherLine = 19;
  const float height = kFieldHeight + kFurtherLine * static_cast<float>(options.lines - 1);
  const auto paint = [name = std::move(name), &text, options = std::move(options),
                      on_enter = std::move(on_enter)](Surface& s, const scene::Box& box) {
    if (ui::input(s, name, box, text, options) && on_enter) on_enter();
  };
  return grown(picture({kLeastField, height}, paint));
}

}  // namespace piece
}  // namespace ui
