#include "app/front_ends/window/widgets/pieces.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ui {
namespace {

constexpr float kControlHeight = 30, kFieldHeight = 32;
constexpr float kLeastField = 96;  // the width of a field or a bar, before it grows

Piece of_size(scene::Point size, std::function<void(Surface&, const scene::Box&)> paint,
              Piece::Stretch stretch = Piece::Stretch::kFixed) {
  return {.stretch = stretch,
          .measure = [size](Surface&, float) { return size; },
          .paint = std::move(paint)};
}

// The items of a choice, broken into rows of at most `room`.
std::vector<std::vector<std::string>> choice_rows(Surface& s, const std::vector<std::string>& items,
                                                  float room) {
  std::vector<std::vector<std::string>> rows(1);
  for (const std::string& item : items) {
    rows.back().push_back(item);
    if (rows.back().size() == 1 || segmented_width(s, rows.back()) <= room + 0.5f) continue;
    rows.back().pop_back();
    rows.push_back({item});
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
  if (measure) return measure(s, room);
  if (text.empty()) return {};
  return {s.list().width(text, style), line_height(style)};
}

void Piece::draw(Surface& s, const scene::Box& box, float largest_text) const {
  if (paint) return paint(s, box);
  if (text.empty() || !s.visible(box)) return;
  const float x = style.anchor == scene::Anchor::kStart    ? box.x
                  : style.anchor == scene::Anchor::kMiddle ? box.x + box.w / 2
                                                           : box.right();
  const float baseline = box.y + box.h / 2 + std::round(0.35f * std::max(style.size, largest_text));
  // Half a unit more, or rounding would shorten a text that has exactly its width.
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

Piece fill() { return {.stretch = Piece::Stretch::kGrows}; }

Piece none() { return {}; }

Piece grown(Piece piece) {
  piece.stretch = Piece::Stretch::kGrows;
  return piece;
}

Piece touchable(std::string name, Piece piece, Tip tip, Callback on_click) {
  return {.stretch = piece.stretch,
          .measure = [piece](Surface& s, float room) { return piece.size(s, room); },
          .paint =
              [name = std::move(name), piece, tip = std::move(tip), on_click = std::move(on_click)](
                  Surface& s, const scene::Box& box) {
                const scene::Box around{box.x - 4, box.y - 4, box.w + 8, box.h + 8};
                const bool clickable = on_click != nullptr;
                const Touch touch = s.touch(name, around, true, clickable);
                if (!tip.what.empty()) s.tip(name, touch, tip);
                if (clickable && touch.hovered) s.list().rect(around, 5, {.fill = s.t().select});
                piece.draw(s, box, 0);
                if (clickable && touch.clicked) on_click();
              }};
}

Piece icon(scene::Icon icon, scene::Color color) {
  return of_size({16, 16}, [icon, color](Surface& s, const scene::Box& box) {
    scene::draw_icon(s.pen(), icon, box.x + box.w / 2, box.y + box.h / 2, color);
  });
}

Piece key(std::string key, scene::Color color) {
  if (key.empty()) return none();
  return {.measure =
              [key](Surface& s, float) {
                return scene::Point{keycap_width(s, key), 18};
              },
          .paint = [key, color](
                       Surface& s,
                       const scene::Box& box) { keycap(s, box.x, box.y + box.h / 2, key, color); }};
}

Piece picture(scene::Point size, std::function<void(const scene::Box&)> draw) {
  return of_size(size, [draw = std::move(draw)](Surface&, const scene::Box& box) { draw(box); });
}

Piece progress(float share) {
  const auto paint = [share](Surface& s, const scene::Box& bar) {
    s.list().rect(bar, 4, {.fill = s.t().sunken, .stroke = s.t().divider});
    if (share <= 0) return;
    s.list().rect({bar.x, bar.y, std::max(bar.h, bar.w * share), bar.h}, 4, {.fill = s.t().accent});
  };
  return of_size({kLeastField, 8}, paint, Piece::Stretch::kGrows);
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
  return of_size({34, 18}, [name = std::move(name), on, on_change = std::move(on_change)](
                               Surface& s, const scene::Box& box) {
    if (ui::toggle(s, name, box.x, box.y, on) != on) on_change(!on);
  });
}

Piece toggle(std::string name, bool& on) {
  return toggle(std::move(name), on, [&on](bool now) { on = now; });
}

Piece choice(std::string name, std::vector<Option> options) {
  constexpr float kRowStep = kControlHeight + 4;
  std::vector<std::string> labels;
  labels.reserve(options.size());
  for (const Option& option : options) labels.push_back(option.label);
  Piece out;
  out.measure = [labels](Surface& s, float room) {
    scene::Point size{0, kControlHeight - kRowStep};
    for (const auto& row : choice_rows(s, labels, room))
      size = {std::max(size.x, segmented_width(s, row)), size.y + kRowStep};
    return size;
  };
  out.paint = [name = std::move(name), labels, options = std::move(options)](
                  Surface& s, const scene::Box& box) {
    const auto chosen =
        std::find_if(options.begin(), options.end(), [](const Option& one) { return one.chosen; });
    auto first = options.begin();
    float y = box.y;
    for (const auto& row : choice_rows(s, labels, box.w)) {
      const auto before = static_cast<int>(chosen - first);
      const int now = segmented(s, name, box.x, y, row, before, kControlHeight);
      if (now != before) first[now].on_choose();
      first += static_cast<std::ptrdiff_t>(row.size());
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
  const auto paint = [name = std::move(name), &text, options = std::move(options),
                      on_enter = std::move(on_enter)](Surface& s, const scene::Box& box) {
    if (ui::input(s, name, box, text, options) && on_enter) on_enter();
  };
  return of_size({kLeastField, kFieldHeight}, paint, Piece::Stretch::kGrows);
}

}  // namespace piece
}  // namespace ui
