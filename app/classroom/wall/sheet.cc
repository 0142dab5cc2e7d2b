#include "app/classroom/wall/sheet.h"

#include <algorithm>
#include <utility>

#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/lines.h"

namespace wall {
namespace {

using lesson::BlockKind;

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

}  // namespace

scene::Box Sheet::take(float height) {
  y_ += height;
  return {box_.x, y_ - height, box_.w, height};
}

void Sheet::text(const lesson::Text& text, const scene::Style& style) {
  characters::Paragraph paragraph;
  std::vector<scene::Style> styles;
  for (const lesson::Span& span : text) {
    styles.push_back(style_of(span, style, pen_.t));
    paragraph.add(span.text,
                  [&](std::string_view part) { return pen_.list.width(part, styles.back()); });
  }
  for (const characters::Paragraph::Line line : paragraph.lines(box_.w)) {
    const float baseline = baseline_in(take(line_height(style)), style);
    if (!seen_) continue;
    float x = box_.x;
    for (auto piece = line.begin(); piece != line.end();) {
      // Words of one style stay one text, so that a browser spaces them in its own way.
      std::string run;
      const scene::Style& own = styles[piece->run];
      for (; piece != line.end() && styles[piece->run] == own; ++piece) run += piece->text;
      while (piece == line.end() && run.ends_with(' ')) run.pop_back();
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
