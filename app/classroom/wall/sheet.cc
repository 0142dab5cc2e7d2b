#include "app/classroom/wall/sheet.h"

#include <algorithm>
#include <utility>

#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/wrap.h"

namespace wall {
namespace {

using lesson::BlockKind;

struct SheetWord {
  std::string text;  // with the blanks after it
  scene::Style style;
  float width = 0;
  bool glued = false;  // no line may break before it
  bool ends_line = false;
};

scene::Style style_of(const lesson::Span& span, scene::Style style, const scene::Theme& t) {
  if (span.emphasis) style.weight = std::max(style.weight, 500);
  if (span.strong) style.weight = 600;
  if (span.strong || span.emphasis || span.code) style.color = t.ink;
  if (span.code) {
    style.face = scene::Face::kMono;
    style.size *= 0.94F;
  }
  return style;
}

std::vector<SheetWord> words_of(const scene::Pen& pen, const lesson::Text& text,
                                const scene::Style& base) {
  std::vector<SheetWord> words;
  for (const lesson::Span& span : text) {
    const scene::Style style = style_of(span, base, pen.t);
    for (std::string_view rest = span.text; !rest.empty();) {
      if (rest.starts_with(' ') && !words.empty() && !words.back().text.ends_with(' ')) {
        words.back().text += ' ';
        words.back().width += pen.list.width(" ", words.back().style);
      }
      const std::size_t end = rest.find('\n');
      for (std::string& word : lesson::pieces_of(rest.substr(0, end))) {
        const bool glued = !words.empty() && !lesson::breaks_between(words.back().text, word);
        const float width = pen.list.width(word, style);
        words.push_back({std::move(word), style, width, glued});
      }
      if (end == std::string_view::npos) break;
      if (!words.empty()) words.back().ends_line = true;
      rest.remove_prefix(end + 1);
    }
  }
  return words;
}

// Returns the index after the last word of the line that begins with the word `first`.
std::size_t line_end(const std::vector<SheetWord>& words, std::size_t first, float room) {
  std::size_t end = first + 1;
  float used = 0;
  for (std::size_t i = first; i < words.size(); ++i) {
    const float blank = words[i].text.ends_with(' ') ? 0.25F * words[i].style.size : 0;
    used += words[i].width;
    if (used - blank > room) break;
    if (words[i].ends_line) return i + 1;
    if (i + 1 == words.size() || !words[i + 1].glued) end = i + 1;
  }
  return end;
}

}  // namespace

scene::Box Sheet::take(float height) {
  y_ += height;
  return {box_.x, y_ - height, box_.w, height};
}

void Sheet::text(const lesson::Text& text, const scene::Style& style) {
  const std::vector<SheetWord> words = words_of(pen_, text, style);
  for (std::size_t i = 0; i < words.size();) {
    const std::size_t end = line_end(words, i, box_.w);
    const float baseline = baseline_in(take(line_height(style)), style);
    if (!seen_) i = end;
    for (float x = box_.x; i < end;) {
      // Words of one style stay one text, so that a browser spaces them in its own way.
      std::string run;
      const scene::Style& own = words[i].style;
      for (; i < end && words[i].style == own; ++i) run += words[i].text;
      while (i == end && run.ends_with(' ')) run.pop_back();
      x = pen_.list.text_within(x, baseline, run, box_.right() - x + 0.3F * style.size, own);
    }
  }
}

void Sheet::text(std::string_view text, const scene::Style& style) {
  lesson::Span span;
  span.text = text;
  this->text(lesson::Text{span}, style);
}

void Sheet::block(const lesson::Block& block, scene::Style style, const Words& words,
                  Places& places) {
  if (block.kind == BlockKind::kHeading) style.weight = 600;
  if (block.kind == BlockKind::kCode) {
    style.face = scene::Face::kMono;
    for (const std::string_view line : lesson::lines_of(block.code))
      pen_.list.text_within(box_.x, baseline_in(take(line_height(style)), style), line, box_.w,
                            style);
  }
  const float aspect = block.kind == BlockKind::kPicture && words.aspect ? words.aspect(block) : 0;
  if (aspect > 0) {
    scene::Box picture = take(std::min(box_.w / aspect, 12 * style.size));
    picture.w = picture.h * aspect;
    places.pictures.emplace_back(block, picture);
  }
  text(block.text, style);
}

void Sheet::prose(std::span<const lesson::Block> blocks, const scene::Style& style,
                  const Words& words, Places& places) {
  for (const lesson::Block& one : blocks) {
    if (&one != &blocks.front()) gap(0.6F * style.size);
    const float step = std::max(style.size, pen_.list.width(one.marker + " ", style));
    const float indent = std::min(box_.w / 2, step * static_cast<float>(one.depth));
    if (one.kind == BlockKind::kItem)
      pen_.list.text(box_.x + indent - step, baseline_in({0, y_, 0, line_height(style)}, style),
                     one.marker, style);
    Sheet inner(pen_, {box_.x + indent, y_, box_.w - indent, 0}, seen_);
    inner.block(one, style, words, places);
    y_ = inner.y();
  }
}

float text_height(const scene::Pen& pen, std::string_view text, float width,
                  const scene::Style& style) {
  Sheet sheet(pen, {0, 0, width, 0}, false);
  sheet.text(text, style);
  return sheet.y();
}

}  // namespace wall
