// Draws the small marks that a node wears on its rim, and the sign of a disk.
#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <string>

#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kMarkRadius = 17, kTagHeight = 28, kTagText = kSmallestText;
// A tag has this much room for a sign before its word.
constexpr float kTagSign = 22, kBetweenTags = 4;

// Clears a round place on the rim, and returns its centre.
Point clear_place(const Brush& brush, NodeId node, Point centre, float r, float degrees) {
  const Point at = scene::polar(centre.x, centre.y, r + kMarkRadius - 2, degrees);
  brush.disc(at, kMarkRadius, brush.colours().paper);
  brush.take({MarkKind::kBadge, box_around(at, 2 * kMarkRadius, 2 * kMarkRadius), true, node});
  return at;
}

// Returns the box of a tag for the word, with its top left corner at (0, 0).
Box tag_for(const Ruler& ruler, const std::string& word, float before) {
  return {0, 0, before + ruler.width(word, kTagText) + 16, kTagHeight};
}

// The word ends at the tag's right edge.
void draw_tag(const Brush& brush, NodeId node, const Box& box, const std::string& word) {
  const Palette& c = brush.colours();
  brush.box(box, 9, c.paper, {c.slot, 2});
  brush.text({box.right() - 8, centre_of(box).y}, word,
             {kTagText, c.ink, Font::kStrong, Anchor::kEnd});
  brush.take({MarkKind::kBadge, box, false, node});
}

void draw_clock_tag(const Brush& brush, const Node& node, Point corner) {
  constexpr float kFace = 9;
  Box box = tag_for(brush, node.clock, kTagSign);
  box.x = corner.x;
  box.y = corner.y;
  draw_tag(brush, node.id, box, node.clock);
  const Point face{box.x + 6 + kFace, centre_of(box).y};
  const Edge edge{brush.colours().ink, 2};
  brush.disc(face, kFace, {}, edge);
  brush.line({{face.x, face.y - 4.5F}, face, {face.x + 3.5F, face.y}}, edge);
}

// A wiped disk is sound again, so its sign alone would not explain the empty log.
std::string word_on_disk_tag(Disk disk) { return disk == Disk::kWiped ? words::tr("wiped") : ""; }

float disk_tag_width(const Ruler& ruler, Disk disk) {
  if (disk == Disk::kSound) return 0;
  const std::string word = word_on_disk_tag(disk);
  return word.empty() ? kTagSign + 8 : tag_for(ruler, word, kTagSign).w;
}

}  // namespace

void draw_disk(const Brush& brush, const Box& box, Disk disk, float level) {
  constexpr std::size_t kSteps = 20, kHalf = kSteps / 2;
  const Palette& c = brush.colours();
  Color colour = disk == Disk::kSound ? c.second_ink : c.danger;
  if (disk == Disk::kLies) colour = brush.pen().t.warn;
  const Edge edge{colour, box.w / 11};
  const float ry = 0.17F * box.w, middle = centre_of(box).x;
  // The lower half comes first.
  const auto rim_at = [&](float y) {
    std::array<Point, kSteps> rim;
    for (std::size_t i = 0; i < kSteps; ++i) {
      const Point on = scene::polar(0, 0, 1, 90 + 360 * real(i) / kSteps);
      rim[i] = {middle + box.w / 2 * on.x, y + ry * on.y};
    }
    return rim;
  };
  const float top = box.y + ry, low = box.bottom() - ry;
  const float full = disk == Disk::kFull ? 1.0F : std::clamp(level, 0.0F, 1.0F);
  const std::array foot = rim_at(low);
  std::array<Point, kHalf + 3> body;
  std::copy_n(foot.begin(), kHalf + 1, body.begin());
  body[kHalf + 1] = {box.x, low - (low - top) * full};
  body[kHalf + 2] = {box.right(), body[kHalf + 1].y};
  if (disk != Disk::kWiped) brush.shape(body, colour.faded(0.38F));
  body[kHalf + 1].y = body[kHalf + 2].y = top;
  std::rotate(body.begin(), body.end() - 1, body.end());
  brush.line(body, edge);
  brush.shape(rim_at(top), {}, edge);
  const auto at = [&box](float x, float y) { return Point{box.x + x * box.w, box.y + y * box.h}; };
  if (disk == Disk::kFails) {
    brush.line({at(0.28F, 0.42F), at(0.72F, 0.8F)}, edge);
    brush.line({at(0.72F, 0.42F), at(0.28F, 0.8F)}, edge);
  }
  if (disk == Disk::kWiped) brush.line({at(-0.15F, 1.05F), at(1.15F, -0.05F)}, edge);
  if (disk != Disk::kLies) return;
  // A question mark, which would be too small as a text.
  brush.line({at(0.34F, 0.47F), at(0.5F, 0.4F), at(0.66F, 0.48F), at(0.5F, 0.62F), at(0.5F, 0.68F)},
             edge);
  brush.disc(at(0.5F, 0.82F), 0.7F * edge.width, colour);
}

void draw_rim_marks(const Brush& brush, const Node& node, Point centre, float r) {
  if (node.disk != Disk::kSound)
    draw_disk(brush, box_around(clear_place(brush, node.id, centre, r, 238), 19, 24), node.disk,
              0.3F);
  if (!node.clock.empty()) draw_clock_tag(brush, node, {centre.x + 0.85F * r, centre.y + 0.5F * r});
  if (node.own_core) {
    const std::string word = words::tr("yours");
    const Box size = tag_for(brush, word, 0);
    draw_tag(brush, node.id, box_around({centre.x, centre.y + r + 4}, size.w, size.h), word);
  }
  if (node.violates) {
    const Point at = brush.placed(clear_place(brush, node.id, centre, r, 308));
    scene::draw_warning(brush.pen(), at.x, at.y, 1.5F * brush.scale(), brush.colours().danger,
                        true);
  }
  if (node.difference != Difference::kNone) {
    const Point at =
        brush.placed(clear_place(brush, node.id, centre, r, node.violates ? 274 : 308));
    scene::draw_not_equal(brush.pen(), at.x, at.y, 14 * brush.scale(),
                          node.difference == Difference::kFirst);
  }
}

Box marks_box(const Ruler& ruler, const Node& node, Point left) {
  float width = disk_tag_width(ruler, node.disk);
  if (!node.clock.empty())
    width += (width > 0 ? kBetweenTags : 0) + tag_for(ruler, node.clock, kTagSign).w;
  return {left.x, left.y - kTagHeight / 2, width, kTagHeight};
}

void draw_marks_in_line(const Brush& brush, const Node& node, const Box& box) {
  const float disk = disk_tag_width(brush, node.disk);
  if (disk > 0) {
    draw_tag(brush, node.id, {box.x, box.y, disk, box.h}, word_on_disk_tag(node.disk));
    draw_disk(brush, box_around({box.x + 15, centre_of(box).y}, 16, 20), node.disk, 0.3F);
  }
  if (!node.clock.empty())
    draw_clock_tag(brush, node, {box.x + (disk > 0 ? disk + kBetweenTags : 0), box.y});
}

}  // namespace picture
