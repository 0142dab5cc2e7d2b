// The buttons that lie on the class picture: the bar at its bottom, and a node's menu above it. All
// boxes are in the units of the display list.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/pictures/class_picture/picture.h"

namespace picture {

enum class ButtonSign : std::uint8_t { kNone, kPlay, kPause, kBack, kPrevious, kNext };

struct ButtonFace {
  std::string name{}, label{};
  std::string what{};  // what it does, or why it is disabled
  bool enabled = true;
  int group = 0;  // neighbours of one group are drawn as one piece
  ButtonSign sign = ButtonSign::kNone;
  // It is wide enough for these labels too, so that its neighbours stay when its label changes.
  std::vector<std::string> other_labels{};
  bool ends_row = false;  // for the last button of a group
  scene::Box box{};
  bool at_right = false;  // in a bar of one row, it and those after it stand at the right end
  bool open = false;      // what it opens is in sight

  bool is_only_sign() const { return sign == ButtonSign::kPrevious || sign == ButtonSign::kNext; }
};

struct ButtonSet {
  std::vector<ButtonFace> buttons{};
  scene::Box box{};  // around all of them
  float scale = 1;   // as in Frame

  const ButtonFace* at(scene::Point point) const;  // null if there is none
};

inline scene::Box times(const scene::Box& box, float factor) {
  return {box.x * factor, box.y * factor, box.w * factor, box.h * factor};
}

// Puts the groups into as many rows as they need, at the bottom of `room`. The buttons get a
// smaller scale only if these rows do not fit. A single row begins at the left edge, so that its
// first buttons keep their places whatever follows them.
ButtonSet lay_bar(const scene::TextMeasure& measure, std::vector<ButtonFace> buttons,
                  const scene::Box& room, float scale);
// `lit` is the name of the button under the pointer.
void draw_bar(const scene::Pen& pen, const ButtonSet& bar, const std::string& lit);
// A small sign at the bottom edge shows where the bar is while a slide hides it.
scene::Box handle_box(const Frame& frame);
void draw_handle(const scene::Pen& pen, const Frame& frame);

// A node's menu is a row that begins with the node's name. It always lies just above the bar, over
// the sentence.
ButtonSet lay_node_menu(const scene::TextMeasure& measure, std::vector<ButtonFace> buttons,
                        const Frame& frame);
void draw_node_menu(const scene::Pen& pen, const ButtonSet& menu, const std::string& node,
                    const std::string& lit);

}  // namespace picture
