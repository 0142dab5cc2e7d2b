#include "app/pictures/class_picture/buttons.h"

#include <algorithm>
#include <array>
#include <utility>

#include "app/pictures/signs/brush.h"

namespace picture {
namespace {

constexpr float kBarButton = 46, kTallBarButton = 56, kBetweenBarRows = 6, kButtonSign = 22;
constexpr float kLowestBarButton = 38, kBarText = 21, kMenuHeight = 84, kMenuName = 76;

float button_sign_width(const ButtonFace& button) {
  if (button.sign == ButtonSign::kNone) return 0;
  return button.is_only_sign() ? kButtonSign - 6 : kButtonSign;
}

float face_width(const Ruler& ruler, const ButtonFace& button) {
  float width = button.is_only_sign() ? 0 : ruler.width(button.label, kBarText, Font::kPlain);
  for (const std::string& label : button.other_labels)
    width = std::max(width, ruler.width(label, kBarText, Font::kPlain));
  return width + button_sign_width(button);
}

// Some neighbouring buttons of the bar.
struct BarRow {
  std::size_t first = 0, end = 0;
  float faces = 0;
  float paddings = 0;  // the room around the faces, in multiples of one padding
};
constexpr float kLeastPadding = 9, kFingerPadding = 20;
constexpr float kPaddingsBetweenGroups = 0.8F;

float least_width(const BarRow& row) { return row.faces + row.paddings * kLeastPadding; }

// A row ends between two groups, unless a group is wider than a row.
std::vector<BarRow> bar_rows(const std::vector<ButtonFace>& buttons,
                             const std::vector<float>& faces, float width) {
  std::vector<BarRow> rows;
  for (std::size_t i = 0; i < buttons.size();) {
    BarRow group{i, i};
    do {
      group = {group.first, i + 1, group.faces + faces[i], group.paddings + 2};
      ++i;
    } while (i < buttons.size() && buttons[i].group == buttons[group.first].group &&
             least_width(group) + faces[i] + 2 * kLeastPadding <= width);
    if (!rows.empty() && !buttons[group.first - 1].ends_row) {
      const BarRow longer{rows.back().first, group.end, rows.back().faces + group.faces,
                          rows.back().paddings + kPaddingsBetweenGroups + group.paddings};
      if (least_width(longer) <= width) {
        rows.back() = longer;
        continue;
      }
    }
    rows.push_back(group);
  }
  return rows;
}

void draw_button_sign(const Brush& brush, ButtonSign sign, Point left, Color color) {
  const auto [x, y] = left;
  if (sign == ButtonSign::kPlay)
    brush.shape(std::array<Point, 3>{{{x, y - 9}, {x + 15, y}, {x, y + 9}}}, color);
  if (sign == ButtonSign::kBack || sign == ButtonSign::kPrevious)
    brush.line({{x + 11, y - 7}, {x + 4, y}, {x + 11, y + 7}}, {color, 2.5F});
  if (sign == ButtonSign::kNext)
    brush.line({{x + 5, y - 7}, {x + 12, y}, {x + 5, y + 7}}, {color, 2.5F});
  if (sign != ButtonSign::kPause) return;
  for (const float shift : {0.0F, 9.0F}) brush.box({x + shift, y - 9, 5.5F, 18}, 1.5F, color);
}

void draw_face(const Brush& brush, const ButtonFace& button, const Box& box, bool lit) {
  const Palette& c = brush.colours();
  Color ink = button.is_only_sign() ? c.ink : c.second_ink;
  if (!button.enabled) {
    ink = c.second_ink.faded(0.4F).over(c.plate);
  } else if (button.open) {
    ink = c.on_ink;
    brush.box(box, 0.25F * box.h, c.ink);
  } else if (lit) {
    ink = c.ink;
    brush.box(box, 0.25F * box.h, c.paper, {c.second_ink, 2});
  }
  const Type type{kBarText, ink, Font::kPlain};
  Point at = centre_of(box);
  const std::string label = button.is_only_sign() ? "" : button.label;
  at.x -= (brush.width(label, type) + button_sign_width(button)) / 2;
  draw_button_sign(brush, button.sign, at, ink);
  brush.text({at.x + button_sign_width(button), at.y}, label, type);
}

}  // namespace

const ButtonFace* ButtonSet::at(Point point) const {
  for (const ButtonFace& button : buttons) {
    if (button.box.contains(point)) return &button;
  }
  return nullptr;
}

ButtonSet lay_bar(const scene::TextMeasure& measure, std::vector<ButtonFace> buttons,
                  const Box& room, float scale) {
  if (buttons.empty() || room.w < 1 || room.h < 1) return {};
  std::vector<float> faces;
  for (const ButtonFace& button : buttons) faces.push_back(face_width({measure, scale}, button));
  std::vector<BarRow> rows = bar_rows(buttons, faces, room.w / scale);
  const auto free_pitch = [&] { return (room.h / scale + kBetweenBarRows) / real(rows.size()); };
  while (free_pitch() < kLowestBarButton + kBetweenBarRows) {
    scale *= 0.97F;
    rows = bar_rows(buttons, faces, room.w / scale);
  }
  const Box inner = times(room, 1 / scale);
  // A room for several rows is on a phone, where a finger needs taller buttons.
  const bool for_fingers = inner.h > 2 * kBarButton;
  const float high =
      std::min(free_pitch() - kBetweenBarRows, for_fingers ? kTallBarButton : kBarButton);
  const float all = real(rows.size()) * (high + kBetweenBarRows) - kBetweenBarRows;
  float y = inner.bottom() - all;
  for (const BarRow& row : rows) {
    const float padding = for_fingers
                              ? std::min(kFingerPadding, (inner.w - row.faces) / row.paddings)
                              : kLeastPadding;
    const float spare = inner.w - row.faces - padding * row.paddings;
    float x = inner.x + (for_fingers ? spare / 2 : 0);
    for (std::size_t i = row.first; i < row.end; ++i) {
      if (i > row.first && buttons[i].group != buttons[i - 1].group)
        x += kPaddingsBetweenGroups * padding;
      if (buttons[i].at_right && !for_fingers) x += spare;
      buttons[i].box = times({x, y, faces[i] + 2 * padding, high}, scale);
      x += faces[i] + 2 * padding;
    }
    y += high + kBetweenBarRows;
  }
  return {std::move(buttons), times({inner.x, inner.bottom() - all, inner.w, all}, scale), scale};
}

void draw_bar(const scene::Pen& pen, const ButtonSet& bar, const std::string& lit) {
  const Palette& c = palette_for(pen.t);
  const Brush brush(pen, {}, bar.scale);
  for (auto first = bar.buttons.begin(); first != bar.buttons.end();) {
    const auto end = std::find_if(first, bar.buttons.end(), [&first](const ButtonFace& one) {
      return one.group != first->group || one.box.y != first->box.y;
    });
    Box group = first->box;
    group.w = (end - 1)->box.right() - group.x;
    brush.box(times(group, 1 / bar.scale), 12, c.plate);
    while (++first != end) {
      const Box box = times(first->box, 1 / bar.scale);
      brush.box({box.x - 1, box.y, 2, box.h}, 0, c.paper);
    }
  }
  for (const ButtonFace& button : bar.buttons)
    draw_face(brush, button, times(button.box, 1 / bar.scale), button.name == lit);
}

Box handle_box(const Frame& frame) {
  const float high = 18 * frame.scale;
  return {frame.box.x, frame.box.bottom() - high, frame.box.w, high};
}

void draw_handle(const scene::Pen& pen, const Frame& frame) {
  const Palette& c = palette_for(pen.t);
  const Brush brush(pen, centre_of(handle_box(frame)), frame.scale);
  brush.box({-60, -9, 120, 18}, 9, c.second_ink);
  brush.line({{-9, 3}, {0, -4}, {9, 3}}, {c.paper, 3});
}

ButtonSet lay_node_menu(const scene::TextMeasure& measure, std::vector<ButtonFace> buttons,
                        const Frame& frame) {
  // The picture on the lecturer's screen may be too small for buttons in its own scale.
  const float scale = std::max(0.48F, frame.scale), name = kMenuName * scale;
  const Box bar = bar_box(frame);
  const float row = kBarButton * scale, high = std::max(row + 8, kMenuHeight * frame.scale);
  const Box box{bar.x, bar.y - 6 * frame.scale - high, bar.w, high};
  ButtonSet menu = lay_bar(measure, std::move(buttons),
                           {box.x + name, box.y + (high - row) / 2, box.w - name - 4, row}, scale);
  if (!menu.buttons.empty()) menu.box = box;
  return menu;
}

void draw_node_menu(const scene::Pen& pen, const ButtonSet& menu, const std::string& node,
                    const std::string& lit) {
  const Palette& c = palette_for(pen.t);
  const Brush brush(pen, {}, menu.scale);
  const Box box = times(menu.box, 1 / menu.scale);
  brush.box(box, 16, c.paper, {c.highlight_edge, 3});
  const Type type{.color = c.ink, .anchor = Anchor::kMiddle};
  brush.text({box.x + kMenuName / 2, centre_of(box).y}, brush.fitted(node, type, kMenuName - 8),
             type);
  draw_bar(pen, menu, lit);
}

}  // namespace picture
