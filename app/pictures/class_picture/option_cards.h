// The options of a question, as cards side by side, or stacked if they are long.
#pragma once

#include <vector>

#include "app/pictures/class_picture/text_block.h"

namespace picture {

class OptionCards {
 public:
  // `words` must outlive the cards.
  OptionCards(const Ruler& ruler, const Words& words, float width, bool narrow);

  float height() const;
  void draw(const Brush& brush, Point corner) const;

 private:
  // Returns false if an option needs more lines.
  bool lay_out(const Ruler& ruler, std::size_t columns, float size, std::size_t most_lines);
  float card_width() const;
  void draw_card(const Brush& brush, const Box& card, std::size_t place) const;

  const Words* words_;
  float width_;
  std::size_t columns_ = 1;
  float card_height_ = 0;
  std::vector<TextBlock> texts_;
};

// "A", "B" and so on.
std::string option_letter(std::size_t place);

}  // namespace picture
