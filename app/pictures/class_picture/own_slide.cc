#include "app/pictures/class_picture/own_slide.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/class_picture/stage.h"
#include "app/pictures/class_picture/text_block.h"
#include "app/pictures/scene/parts.h"

namespace picture {
namespace {

// The passages in the largest letters that fit a room.
class SlideBody {
 public:
  SlideBody(const Ruler& ruler, const OwnSlide& slide, Point room) {
    float size = 32;
    wrap(ruler, slide, room.x, size);
    while (height_ > room.y && size > 1) {
      // A text that is far too long must not take many tries, because each frame wraps it.
      size = size > kSmallestText ? size - 2 : size * std::min(0.92F, std::sqrt(room.y / height_));
      wrap(ruler, slide, room.x, size);
    }
  }

  float height() const { return height_; }
  void draw(const Brush& brush, Point corner) const {
    const scene::PartScope part(brush.list(), scene::PartKind::kSentence);
    for (const auto& [at, lines] : blocks_)
      lines.draw(brush, {corner.x + at.x, corner.y + at.y}, brush.colours().ink);
  }

 private:
  void wrap(const Ruler& ruler, const OwnSlide& slide, float width, float size) {
    constexpr float kGap = 0.55F, kLevel = 1.1F;  // as parts of the size
    blocks_.clear();
    height_ = 0;
    for (const OwnSlide::Passage& passage : slide.passages) {
      const float x = std::min(kLevel * size * real(passage.indent), width / 2);
      if (!blocks_.empty()) height_ += kGap * size;
      blocks_.push_back(
          {{x, height_}, {ruler, passage.paragraphs, width - x, size, Font::kPlain, kGap}});
      height_ += blocks_.back().lines.height();
    }
  }

  struct Placed {
    Point at;
    TextBlock lines;
  };
  std::vector<Placed> blocks_;
  float height_ = 0;
};

}  // namespace

float least_height(const OwnSlide& /*slide*/, bool /*narrow*/) { return 300; }

void draw_on(const Stage& stage, const OwnSlide& slide) {
  constexpr float kAbove = 16, kBetween = 24, kWide = 2;
  const Brush& brush = stage.brush;
  const Box room{stage.box.x, stage.box.y + kAbove, stage.box.w, stage.box.h - 2 * kAbove};
  if (!slide.picture)
    return SlideBody(brush, slide, {room.w, room.h}).draw(brush, {room.x, room.y});
  // A wide picture stands above the text, and any other beside it.
  const bool above = stage.narrow || slide.picture->aspect >= kWide;
  const Point text = above ? Point{room.w, 0.4F * room.h} : Point{0.46F * room.w, room.h};
  const SlideBody body(brush, slide, text);
  body.draw(brush, {room.x, above ? room.bottom() - body.height() : room.y});
  Stage rest = stage;
  rest.box = above ? Box{room.x, stage.box.y, room.w, room.h + kAbove - body.height() - kBetween}
                   : Box{room.x + text.x + kBetween, room.y, room.w - text.x - kBetween, room.h};
  draw_on(rest, *slide.picture);
}

std::vector<std::string> described(const OwnSlide& slide, const Content& content) {
  std::vector<std::string> lines;
  if (slide.picture) lines = described(*slide.picture, content);
  for (const OwnSlide::Passage& passage : slide.passages) {
    for (const Paragraph& paragraph : passage.paragraphs) {
      std::string& line = lines.emplace_back();
      for (const Run& run : paragraph) line += run.text;
    }
  }
  return lines;
}

}  // namespace picture
