// Adds Markdown to a Column: paragraphs with styled words, lists, headings, tables, code and
// pictures.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/front_ends/window/widgets/column.h"
#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/markdown.h"

namespace ui {

// Receives a link's target, and the box of its words in one line, so that it can take a click
// there. Without this callback, links look like other words.
using OnLink = std::function<void(const std::string& target, const scene::Box&)>;

// One paragraph, without a gap around it.
void add_text(Column& column, const lesson::Text& text, const scene::Style& style,
              const OnLink& on_link = {});
// Blocks with gaps between them. Pictures are looked up beside `file`, the Markdown file.
void add_prose(Column& column, std::span<const lesson::Block> blocks, const scene::Style& style,
               const std::string& file, const OnLink& on_link = {});

// Builds a paragraph from spans and from numbers that change.
class RichText {
 public:
  // A callback that receives a number's box just before the number is drawn.
  using Decoration = std::function<void(const scene::Box&)>;

  RichText(Column& column, const scene::Style& style, OnLink on_link = {})
      : column_(column), style_(style), on_link_(std::move(on_link)) {}

  void add(const lesson::Span& span);
  // Adds a number that can change. For line breaks it counts as wide as the text `widest`, so the
  // breaks do not move when the number changes.
  void add_number(std::string text, const scene::Style& style, std::string_view widest,
                  Decoration decoration = {});
  // Wraps the words and adds the lines to the column.
  void draw(characters::CellAlignment alignment = {});
  const characters::Paragraph& words() const { return paragraph_; }

 private:
  // A span or a number.
  struct StyledRun {
    scene::Style style;
    std::optional<float> number_width{};  // a number may be narrower than the room that it takes
    Decoration decoration{};
    std::string link{};
  };

  void draw_link(const StyledRun& run, const scene::Box& box);

  Column& column_;
  scene::Style style_;
  OnLink on_link_;
  characters::Paragraph paragraph_;
  std::vector<StyledRun> runs_;
};

}  // namespace ui
