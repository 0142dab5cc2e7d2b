#include "app/pictures/class_picture/what_if_sheet.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/pictures/class_picture/text_block.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kSheetTitle = 60, kSheetHeading = 42, kSheetSide = 18, kSheetText = 21;
constexpr float kSheetSwitch = 44, kSheetStep = 34, kSheetStepper = 112, kSheetRowGap = 13;

TextBlock sheet_label(const Ruler& ruler, const SheetRow& row) {
  const float control = row.number.empty() ? kSheetSwitch + 40 : kSheetStepper;
  return {ruler, row.label, kSheetWidth - 2 * kSheetSide - control, kSheetText, Font::kPlain};
}

Color sheet_ink(const Palette& c, const ButtonFace& button, Color ink) {
  return button.enabled ? ink : c.second_ink.faded(0.45F).over(c.paper);
}

void draw_sheet_switch(const Brush& brush, const SheetRow& row, Point end) {
  const Palette& c = brush.colours();
  const Color on = row.breaks_rule ? c.danger : c.ink;
  brush.box({end.x - kSheetSwitch, end.y - 12, kSheetSwitch, 24}, 12, row.on ? on : c.line);
  brush.disc({row.on ? end.x - 12 : end.x - kSheetSwitch + 12, end.y}, 9, c.paper);
}

void draw_sheet_stepper(const Brush& brush, const SheetRow& row, const std::string& lit) {
  const Palette& c = brush.colours();
  float middle = 0;
  for (const ButtonFace& button : row.buttons) {
    const Box box = times(button.box, 1 / brush.scale());
    const auto [x, y] = centre_of(box);
    const Edge stroke{sheet_ink(c, button, c.ink), 2.5F};
    brush.box(box, 8, button.name == lit && button.enabled ? c.line : c.plate);
    brush.line({{x - 7, y}, {x + 7, y}}, stroke);
    if (&button == &row.buttons.back()) brush.line({{x, y - 7}, {x, y + 7}}, stroke);
    middle += x / 2;
  }
  brush.text({middle, centre_of(row.box).y / brush.scale()}, row.number,
             {kSheetText, c.ink, Font::kStrong, Anchor::kMiddle});
}

void draw_sheet_row(const Brush& brush, const SheetRow& row, const std::string& lit) {
  const Palette& c = brush.colours();
  const Box box = times(row.box, 1 / brush.scale());
  const float left = box.x + kSheetSide, middle = centre_of(box).y;
  if (!row.heading.empty()) {
    brush.box({box.x, box.y - kSheetHeading + 6, box.w, 1.5F}, 0, c.line.faded(0.6F));
    brush.text({left, box.y - 14}, row.heading, {kSheetText - 1, c.second_ink});
  }
  const bool is_switch = row.number.empty(), is_red = row.on && row.breaks_rule;
  if (is_red || (is_switch && row.buttons.front().name == lit))
    brush.box({box.x + 8, box.y, box.w - 16, box.h}, 10, is_red ? c.danger.faded(0.1F) : c.plate);
  const Color ink = is_red ? c.danger : c.ink;
  const TextBlock label = sheet_label(brush, row);
  label.draw(brush, {left, middle - label.height() / 2},
             is_switch ? sheet_ink(c, row.buttons.front(), ink) : ink);
  brush.text({left + label.width() + 8, middle}, row.term,
             {kSheetText - 2, c.second_ink, Font::kPlain});
  if (is_switch) {
    draw_sheet_switch(brush, row, {box.right() - kSheetSide, middle});
  } else {
    draw_sheet_stepper(brush, row, lit);
  }
}

}  // namespace

void lay_sheet(const scene::TextMeasure& measure, Sheet& sheet, const Box& room, float scale) {
  sheet.laid = {};
  if (sheet.rows.empty() || room.w < 1 || room.h < 1) return;
  const Ruler ruler(measure, scale);
  float y = kSheetTitle - 6;
  for (SheetRow& row : sheet.rows) {
    if (!row.heading.empty()) y += kSheetHeading;
    row.box = {0, y, kSheetWidth, sheet_label(ruler, row).height() + kSheetRowGap};
    y = row.box.bottom();
  }
  const float height = y + 10, end = kSheetWidth - kSheetSide;
  scale = std::min({scale, room.w / kSheetWidth, room.h / height});
  const Point corner{room.right() / scale - kSheetWidth, room.bottom() / scale - height};
  const auto placed = [corner, scale](const Box& box) {
    return times({corner.x + box.x, corner.y + box.y, box.w, box.h}, scale);
  };
  const float reset = ruler.width(sheet.reset.label, kSheetText, Font::kPlain) + 24;
  sheet.reset.box = placed({end - 38 - reset, 10, reset, 40});
  sheet.close.box = placed({end - 30, 10, 40, 40});
  sheet.laid = {{sheet.reset, sheet.close}, placed({0, 0, kSheetWidth, height}), scale};
  for (SheetRow& row : sheet.rows) {
    float x = end - kSheetStepper;
    for (ButtonFace& button : row.buttons) {
      const Box step{x, centre_of(row.box).y - kSheetStep / 2, kSheetStep, kSheetStep};
      button.box = placed(row.number.empty() ? row.box : step);
      sheet.laid.buttons.push_back(button);
      x = end - kSheetStep;
    }
    row.box = placed(row.box);
  }
}

void draw_sheet(const scene::Pen& pen, const Sheet& sheet, const std::string& lit) {
  if (sheet.laid.buttons.empty()) return;
  const Brush brush(pen, {}, sheet.laid.scale);
  const Palette& c = brush.colours();
  const auto own = [&brush](const Box& box) { return times(box, 1 / brush.scale()); };
  const Box box = own(sheet.laid.box);
  brush.box(box, 14, c.paper, {c.line, 2});
  brush.text({box.x + kSheetSide, box.y + kSheetTitle / 2}, words::tr("What if…"), {30, c.ink});
  for (const ButtonFace* button : {&sheet.reset, &sheet.close}) {
    if (button->name == lit && button->enabled) brush.box(own(button->box), 10, c.plate);
  }
  brush.text(centre_of(own(sheet.reset.box)), sheet.reset.label,
             {kSheetText, sheet_ink(c, sheet.reset, c.second_ink), Font::kPlain, Anchor::kMiddle});
  const Point cross = centre_of(own(sheet.close.box));
  for (const float way : {-7.0F, 7.0F})
    brush.line({{cross.x - 7, cross.y - way}, {cross.x + 7, cross.y + way}}, {c.second_ink, 2.5F});
  for (const SheetRow& row : sheet.rows) draw_sheet_row(brush, row, lit);
}

}  // namespace picture
