// Paragraphs that are wrapped into a width. Nothing is cut: a word that is wider than a line is
// broken between two letters.
#pragma once

#include <span>
#include <vector>

#include "app/pictures/class_picture/brush.h"

namespace class_picture {

class TextBlock {
 public:
  TextBlock() = default;
  // A run that is not strong has the `font`.
  TextBlock(const Ruler& ruler, std::span<const Paragraph> paragraphs, float width, float size,
            Font font);
  TextBlock(const Ruler& ruler, const std::string& text, float width, float size, Font font);

  std::size_t lines() const { return lines_; }
  float height() const { return height_; }
  float width() const { return widest_; }
  void draw(const Brush& brush, Point corner, Color color) const;

 private:
  struct Piece {
    Point at;
    std::string text;
    Font font;
  };
  void add(const Ruler& ruler, const Paragraph& paragraph, float width, Font font);

  std::vector<Piece> pieces_;
  std::size_t lines_ = 0;
  float size_ = 0, height_ = 0, widest_ = 0;
};

}  // namespace class_picture
