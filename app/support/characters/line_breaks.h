// Breaks text into lines, for the terminal, the window, the wall and all exports. A line may end
// after a blank, and between Chinese characters unless punctuation joins them.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace characters {

// Returns the width of a text, in any unit.
using WidthOf = std::function<float(std::string_view)>;

// Returns the width in terminal columns. Wide East Asian characters take two.
std::size_t columns_of(std::string_view text);

// True if a line may end between these two characters.
bool may_break_between(char32_t previous, char32_t next);

// Text that may have several styles. The caller adds one run for each style.
class Paragraph {
 public:
  // A word, or a Chinese character with its punctuation.
  struct Piece {
    std::string text;     // with the blanks after it
    std::size_t run = 0;  // counts the calls of add() and add_whole() from 0
    float width = 0;      // without the blanks
    float blanks = 0;     // their width
    bool glued = false;   // a line should not begin with it
    bool ends_line = false;
  };
  using Line = std::span<const Piece>;

  // A line end in the text ends a line. Blanks at the paragraph's start are dropped.
  void add(std::string_view text, const WidthOf& width_of);
  // Adds a text that is never broken, and that takes this width. `blank` is the width of a blank
  // after it.
  void add_whole(std::string text, float width, float blank);

  // The lines are valid until the paragraph changes. Blanks at the end of a line need no room. A
  // piece that is wider than the room gets a line of its own.
  std::vector<Line> lines(float room) const;

 private:
  void begin_piece(std::string text);
  std::size_t end_of_line(std::size_t first, float room) const;

  std::vector<Piece> pieces_;
  std::size_t runs_ = 0;
  float blank_ = 0;  // the width of a blank in the style of the last piece
};

// Returns the lines of a text of one style, each with the blanks at its end. Line ends count as
// blanks.
std::vector<std::string> lines_with_blanks(std::string_view text, float room,
                                           const WidthOf& width_of);
// The same without those blanks.
std::vector<std::string> wrapped(std::string_view text, float room, const WidthOf& width_of);

}  // namespace characters
