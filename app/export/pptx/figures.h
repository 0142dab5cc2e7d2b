// Turns a display list into the shapes that a teacher would have drawn: a label lies in its circle,
// and the lines of a paragraph are one text.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/scene/parts.h"

namespace exporter::pptx {

enum class FigureKind : std::uint8_t {
  kRectangle,
  kEllipse,
  kLine,
  kPolygon,
  kLabel,
  kImage,
  kProse,
  kTable
};

// One line of text.
struct Label {
  scene::Box box{};
  std::vector<scene::ProseRun> runs{};
  scene::Anchor anchor = scene::Anchor::kStart;
};

// One shape of a slide.
struct Figure {
  FigureKind kind = FigureKind::kRectangle;
  scene::Box box{};
  scene::Paint paint{};
  float radius = 0;
  std::vector<scene::Point> points{};
  Label label{};  // of a kLabel, or inside a rectangle or an ellipse
  scene::SharedImage image{};
  scene::Box uncropped{};              // of the image
  const scene::Part* words = nullptr;  // has the prose or the table
  const scene::Part* owner = nullptr;  // neighbours with the same owner form a group
  const scene::Part* role = nullptr;   // the headline or the sentence that it belongs to
};

// Returns the figures in drawing order. They point into the list's parts. REQUIRES: it keeps parts.
std::vector<Figure> figures_of(const scene::DisplayList& list, const scene::Box& slide);

}  // namespace exporter::pptx
