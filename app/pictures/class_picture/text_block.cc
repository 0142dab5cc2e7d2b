#include "app/pictures/class_picture/text_block.h"

#include <algorithm>

#include "app/support/characters/line_breaks.h"
#include "app/support/characters/unicode.h"

namespace class_picture {
namespace {

constexpr float kLineHeight = 1.25F, kParagraphGap = 0.25F;

// Returns the text in parts, of which none has a word that is wider than the room.
std::vector<std::string_view> parts_of(std::string_view text, float room,
                                       const characters::WidthOf& width_of) {
  if (width_of(text) <= room) return {text};
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    std::string_view word = text.substr(0, std::min(text.find(' '), text.size() - 1) + 1);
    text.remove_prefix(word.size());
    const bool fits = width_of(word) <= room;
    for (; !word.empty(); word.remove_prefix(parts.back().size()))
      parts.push_back(fits ? word : characters::bytes_at(word, 0));
  }
  return parts;
}

bool is_tidy_line(std::string_view text) {
  return !text.empty() && text.front() != ' ' && text.back() != ' ' && scene::is_plain(text);
}

}  // namespace

TextBlock::TextBlock(const Ruler& ruler, std::span<const Paragraph> paragraphs, float width,
                     float size, Font font)
    : size_(size) {
  for (const Paragraph& paragraph : paragraphs) {
    if (lines_ > 0) height_ += kParagraphGap * size;
    add(ruler, paragraph, width, font);
  }
}

TextBlock::TextBlock(const Ruler& ruler, const std::string& text, float width, float size,
                     Font font)
    : size_(size) {
  if (!text.empty()) add(ruler, {{text}}, width, font);
}

void TextBlock::add(const Ruler& ruler, const Paragraph& paragraph, float width, Font font) {
  // Most texts are one line in one font, which need not be split into words.
  if (paragraph.size() == 1 && !paragraph.front().strong && is_tidy_line(paragraph.front().text)) {
    if (const float wide = ruler.width(paragraph.front().text, size_, font); wide <= width) {
      pieces_.push_back({{0, height_ + kLineHeight * size_ / 2}, paragraph.front().text, font});
      widest_ = std::max(widest_, wide);
      height_ += kLineHeight * size_;
      ++lines_;
      return;
    }
  }
  characters::Paragraph words;
  std::vector<Font> fonts;  // for each call of words.add()
  for (const Run& run : paragraph) {
    const Font own = run.strong ? Font::kStrong : font;
    const auto width_of = [&](std::string_view text) { return ruler.width(text, size_, own); };
    for (const std::string_view part : parts_of(run.text, width, width_of)) {
      words.add(part, width_of);
      fonts.push_back(own);
    }
  }
  for (const characters::Paragraph::Line line : words.lines(width)) {
    float x = 0;
    for (const characters::Paragraph::Piece& word : line) {
      const Font own = fonts[word.run];
      const float y = height_ + kLineHeight * size_ / 2;
      if (x == 0 || pieces_.back().font != own) pieces_.push_back({{x, y}, "", own});
      pieces_.back().text += word.text;
      widest_ = std::max(widest_, x + word.width);
      x += word.width + word.blanks;
    }
    if (!line.empty()) pieces_.back().text.erase(pieces_.back().text.find_last_not_of(' ') + 1);
    height_ += kLineHeight * size_;
    ++lines_;
  }
}

void TextBlock::draw(const Brush& brush, Point corner, Color color) const {
  for (const Piece& piece : pieces_)
    brush.text({corner.x + piece.at.x, corner.y + piece.at.y}, piece.text,
               {size_, color, piece.font});
}

}  // namespace class_picture
