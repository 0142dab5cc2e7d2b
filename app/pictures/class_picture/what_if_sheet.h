// The sheet "What if…": a card with rows of switches. The wall and Watch both draw it. All boxes
// are in the units of the display list.
#pragma once

#include <string>
#include <vector>

#include "app/pictures/class_picture/buttons.h"

namespace picture {

inline constexpr float kSheetWidth = 448;

struct SheetRow {
  std::string heading{};  // of the section that this row begins; may be empty
  std::string label{};
  std::string term{};  // what the literature calls it, such as "pre-vote"
  bool on = false, breaks_rule = false;
  std::string number{};               // stands between two buttons
  std::vector<ButtonFace> buttons{};  // one switch, or those for fewer and more
  scene::Box box{};
};

struct Sheet {
  ButtonFace reset{}, close{};
  std::vector<SheetRow> rows{};  // empty: there is no sheet
  ButtonSet laid{};              // all its buttons, after lay_sheet()
};

// Puts the sheet into the lower right corner of `room`. It gets a smaller scale only if it must.
void lay_sheet(const scene::TextMeasure& measure, Sheet& sheet, const scene::Box& room,
               float scale);
// `lit` is the name of the button under the pointer.
void draw_sheet(const scene::Pen& pen, const Sheet& sheet, const std::string& lit);

}  // namespace picture
