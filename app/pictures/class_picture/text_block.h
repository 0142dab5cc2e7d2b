// Paragraphs and tables that are wrapped into a width. Nothing is cut: a word that is wider than a
// line is broken between two letters.
#pragma once

#include <span>
#include <vector>

#include "app/pictures/signs/brush.h"

namespace scene {
struct Prose;
}

namespace picture {

class TextBlock {
 public:
  TextBlock() = default;
  // A run that is not strong has the `font`. `gap` lies between paragraphs, as a part of the size.
  TextBlock(const Ruler& ruler, std::span<const Paragraph> paragraphs, float width, float size,
            Font font, float gap = 0.25F);
  TextBlock(const Ruler& ruler, const std::string& text, float width, float size, Font font);
  // For the headline or an option of `words`, with its styles.
  TextBlock(const Ruler& ruler, const Words& words, const std::string& text, float width,
            float size);

  std::size_t lines() const { return lines_; }
  float height() const { return height_; }
  float width() const { return widest_; }
  void draw(const Brush& brush, Point corner, Color color) const;

 private:
  // The part of a line that has one style.
  struct Piece {
    Point at;
    std::string text;
    Font font = Font::kPlain;
    bool italic = false;
    std::string link{};
    float width = 0;  // without the blanks at its end
  };
  // Paragraphs that follow each other, or the text of one cell.
  struct Flow {
    Box box;
    Font font = Font::kPlain;
    characters::CellAlignment alignment{};
    std::vector<Paragraph> paragraphs{};
    std::vector<Piece> pieces{};
    std::size_t columns = 0;  // of its table; 0: it is no cell
    std::size_t rows = 0;
  };

  void add(const Ruler& ruler, Paragraph paragraph, float width, Font font);
  void add_table(const Ruler& ruler, const Paragraph& table, float width, Font font);
  // Adds the paragraph below the flow's others.
  void wrap(const Ruler& ruler, Paragraph paragraph, Flow& flow);
  // Returns the room around the text of a cell.
  Point padding(std::size_t columns) const;
  void draw_pieces(const Brush& brush, Point corner, Color color, const Flow& flow) const;
  void draw_table(const Brush& brush, Point corner, Color color, std::span<const Flow> cells) const;
  scene::Prose prose_of(const Brush& brush, Point corner, Color color, const Flow& flow) const;

  std::vector<Flow> flows_;
  std::size_t lines_ = 0;
  float size_ = 0, gap_ = 0, height_ = 0, widest_ = 0;
};

}  // namespace picture
