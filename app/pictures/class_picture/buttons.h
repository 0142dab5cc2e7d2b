// The buttons that lie on the class picture: the bar at its bottom, and a card beside a node. All
// boxes are in the units of the display list.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/class_picture/picture.h"

namespace picture {

enum class ButtonSign : std::uint8_t { kNone, kPlay, kPause, kBack };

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
};

struct ButtonSet {
  std::vector<ButtonFace> buttons{};
  scene::Box box{};  // around all of them
  float scale = 1;   // as in Frame

  const ButtonFace* at(scene::Point point) const;  // null if there is none
  void move_to(scene::Point corner);
};

// Puts the groups into as many rows as they need, at the bottom of `room`. The buttons get a
// smaller scale only if these rows do not fit.
ButtonSet lay_bar(const scene::TextMeasure& measure, std::vector<ButtonFace> buttons,
                  const scene::Box& room, float scale);
// `lit` is the name of the button under the pointer.
void draw_bar(const scene::Pen& pen, const ButtonSet& bar, const std::string& lit);
// A small sign at the bottom edge shows where the bar is while a slide hides it.
scene::Box handle_box(const Frame& frame);
void draw_handle(const scene::Pen& pen, const Frame& frame);

// The card has two columns, and stands at (0, 0).
ButtonSet lay_card(const scene::TextMeasure& measure, std::vector<ButtonFace> buttons, float scale);
// True if a card in this box covers no log, node, crown or option.
bool card_may_lie(const scene::Box& box, const Marks& marks);
// Returns the best corner for the card near its node and inside `room`, if it may lie anywhere.
std::optional<scene::Point> place_for_card(const ButtonSet& card, const Mark& node,
                                           const Marks& marks, const scene::Box& room);
void draw_card(const scene::Pen& pen, const ButtonSet& card, const Mark& node,
               const std::string& lit);

}  // namespace picture
