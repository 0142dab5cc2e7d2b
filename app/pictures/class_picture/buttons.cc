#include "app/pictures/class_picture/buttons.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "app/pictures/signs/brush.h"

namespace picture {
namespace {

constexpr float kBarButton = 46, kTallBarButton = 56, kBetweenBarRows = 6, kButtonSign = 22;
constexpr float kLowestBarButton = 38, kCardButton = 35, kCardRim = 6, kCardGap = 4, kCardTail = 12;

Box times(const Box& box, float factor) {
  return {box.x * factor, box.y * factor, box.w * factor, box.h * factor};
}

float button_sign_width(const ButtonFace& button) {
  return button.sign == ButtonSign::kNone ? 0 : kButtonSign;
}

float face_width(const Ruler& ruler, const ButtonFace& button) {
  float width = ruler.width(button.label, kSmallestText, Font::kPlain);
  for (const std::string& label : button.other_labels)
    width = std::max(width, ruler.width(label, kSmallestText, Font::kPlain));
  return width + button_sign_width(button);
}

// Some neighbouring buttons of the bar.
struct BarRow {
  std::size_t first = 0, end = 0;
  float faces = 0;
  float paddings = 0;  // the room around the faces, in multiples of one padding
};
constexpr float kLeastPadding = 9, kUsualPadding = 20, kPaddingsBetweenGroups = 0.8F;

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
  if (sign == ButtonSign::kBack)
    brush.line({{x + 11, y - 7}, {x + 4, y}, {x + 11, y + 7}}, {color, 2.5F});
  if (sign != ButtonSign::kPause) return;
  for (const float shift : {0.0F, 9.0F}) brush.box({x + shift, y - 9, 5.5F, 18}, 1.5F, color);
}

void draw_face(const Brush& brush, const ButtonFace& button, const Box& box, bool lit, Color ink) {
  const Palette& c = brush.colours();
  if (!button.enabled) {
    ink = c.second_ink.faded(0.4F).over(c.plate);
  } else if (lit) {
    ink = c.ink;
    brush.box(box, 0.25F * box.h, c.paper, {c.second_ink, 2});
  }
  const Type type{kSmallestText, ink, Font::kPlain};
  Point at = centre_of(box);
  at.x -= (brush.width(button.label, type) + button_sign_width(button)) / 2;
  draw_button_sign(brush, button.sign, at, ink);
  brush.text({at.x + button_sign_width(button), at.y}, button.label, type);
}

Point nearest_in(const Box& box, Point point) {
  return {std::clamp(point.x, box.x, box.right()), std::clamp(point.y, box.y, box.bottom())};
}

bool bars_card(const Mark& mark) {
  return mark.kind == MarkKind::kEntries || mark.kind == MarkKind::kSnapshot ||
         mark.kind == MarkKind::kStore || mark.kind == MarkKind::kNode ||
         mark.kind == MarkKind::kCrown || mark.kind == MarkKind::kOption;
}

// The card should be near its node, in line with it, and hide little. The unit is a length.
float cost_of_card(const Box& box, const Mark& node, const Marks& marks, float scale) {
  const Point centre = centre_of(node.box), edge = nearest_in(box, centre), own = centre_of(box);
  const float gap = std::hypot(edge.x - centre.x, edge.y - centre.y) - node.box.w / 2;
  float cost = 2 * std::abs(gap - kCardTail * scale) +
               0.4F * std::min(std::abs(own.x - centre.x), std::abs(own.y - centre.y));
  for (const Mark& mark : marks) {
    if (!overlap({.box = box}, mark)) continue;
    // A log may soon grow into the room that is kept for it.
    if (mark.kind == MarkKind::kLogs) cost += 400 * scale;
    if (mark.is_area()) continue;
    // The node's own role is missed least, and a long sentence most.
    const bool in_line = mark.box.y < centre.y && centre.y < mark.box.bottom();
    cost += mark.box.w * (in_line ? 0.1F : 0.4F);
  }
  return cost;
}

}  // namespace

const ButtonFace* ButtonSet::at(Point point) const {
  for (const ButtonFace& button : buttons) {
    if (button.box.contains(point)) return &button;
  }
  return nullptr;
}

void ButtonSet::move_to(Point corner) {
  for (ButtonFace& button : buttons) {
    button.box.x += corner.x - box.x;
    button.box.y += corner.y - box.y;
  }
  box = {corner.x, corner.y, box.w, box.h};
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
  const float high = std::min(free_pitch() - kBetweenBarRows,
                              inner.h > 2 * kBarButton ? kTallBarButton : kBarButton);
  const float all = real(rows.size()) * (high + kBetweenBarRows) - kBetweenBarRows;
  float y = inner.bottom() - all, widest = 0;
  for (const BarRow& row : rows) {
    const float padding = std::min(kUsualPadding, (inner.w - row.faces) / row.paddings);
    const float width = row.faces + padding * row.paddings;
    float x = inner.x + (inner.w - width) / 2;
    for (std::size_t i = row.first; i < row.end; ++i) {
      if (i > row.first && buttons[i].group != buttons[i - 1].group)
        x += kPaddingsBetweenGroups * padding;
      buttons[i].box = times({x, y, faces[i] + 2 * padding, high}, scale);
      x += faces[i] + 2 * padding;
    }
    y += high + kBetweenBarRows;
    widest = std::max(widest, width);
  }
  const Box box{inner.x + (inner.w - widest) / 2, inner.bottom() - all, widest, all};
  return {std::move(buttons), times(box, scale), scale};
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
    draw_face(brush, button, times(button.box, 1 / bar.scale), button.name == lit, c.second_ink);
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

ButtonSet lay_card(const scene::TextMeasure& measure, std::vector<ButtonFace> buttons,
                   float scale) {
  constexpr float kPaddings = 16;
  std::array<float, 2> widths{};
  for (std::size_t i = 0; i < buttons.size(); ++i)
    widths[i % 2] = std::max(widths[i % 2], face_width({measure, scale}, buttons[i]) + kPaddings);
  Box card;
  for (std::size_t i = 0; i < buttons.size(); ++i) {
    const std::size_t row = i / 2, column = i % 2;
    const Box box{kCardRim + real(column) * (widths[0] + kCardGap),
                  kCardRim + real(row) * (kCardButton + kCardGap), widths[column], kCardButton};
    card = {0, 0, std::max(card.w, box.right() + kCardRim), box.bottom() + kCardRim};
    buttons[i].box = times(box, scale);
  }
  return {std::move(buttons), times(card, scale), scale};
}

bool card_may_lie(const Box& box, const Marks& marks) {
  return std::none_of(marks.begin(), marks.end(), [&box](const Mark& mark) {
    return bars_card(mark) && overlap({.box = box}, mark);
  });
}

std::optional<Point> place_for_card(const ButtonSet& card, const Mark& node, const Marks& marks,
                                    const Box& room) {
  constexpr int kStepsAcross = 34, kStepsDown = 22;
  const float step = 8 * card.scale;
  const Point centre = centre_of(node.box);
  std::optional<Point> best;
  float least = 0;
  for (int across = -kStepsAcross; across <= kStepsAcross; ++across) {
    for (int down = kStepsDown; down >= -kStepsDown; --down) {
      const Box box = box_around({centre.x + step * real(across), centre.y + step * real(down)},
                                 card.box.w, card.box.h);
      // Most places are too far away, whatever they cover.
      if (best && cost_of_card(box, node, {}, card.scale) >= least) continue;
      if (!is_inside(box, room) || !card_may_lie(box, marks)) continue;
      const float cost = cost_of_card(box, node, marks, card.scale);
      if (best && cost >= least) continue;
      best = Point{box.x, box.y};
      least = cost;
    }
  }
  return best;
}

void draw_card(const scene::Pen& pen, const ButtonSet& card, const Mark& node,
               const std::string& lit) {
  constexpr float kCorner = 13, kHalfTail = 9;
  const Palette& c = palette_for(pen.t);
  const Brush brush(pen, {}, card.scale);
  const Box box = times(card.box, 1 / card.scale), circle = times(node.box, 1 / card.scale);
  brush.box(box, kCorner, c.paper, {c.slot, 2});
  // A tail points to the node, from the straight part of the side that faces it.
  const Point centre = centre_of(circle), edge = nearest_in(box.inset(1), centre);
  const Point straight = nearest_in(box.inset(kCorner + kHalfTail), centre);
  const bool sideways = std::abs(centre.x - edge.x) > std::abs(centre.y - edge.y);
  const Point root = sideways ? Point{edge.x, straight.y} : Point{straight.x, edge.y};
  const Point half = sideways ? Point{0, kHalfTail} : Point{kHalfTail, 0};
  const float length = std::max(1.0F, std::hypot(centre.x - root.x, centre.y - root.y));
  const std::array<Point, 3> tail = {
      {{root.x - half.x, root.y - half.y},
       between(centre, root, std::min(1.0F, (circle.w / 2 + 3) / length)),
       {root.x + half.x, root.y + half.y}}};
  brush.shape(tail, c.paper, {c.paper, 3});
  brush.line(tail, {c.slot, 2});
  for (const ButtonFace& button : card.buttons) {
    const Box place = times(button.box, 1 / card.scale);
    brush.box(place, 8, c.plate);
    draw_face(brush, button, place, button.name == lit, c.ink);
  }
}

}  // namespace picture
