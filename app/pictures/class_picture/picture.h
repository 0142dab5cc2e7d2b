// The picture that a class sees: a headline, a stage with the cluster, and a foot with a sentence
// or options. Projector, slides, films, pages and phones all draw it. docs/lessons.md has the
// rules.
#pragma once

#include <span>

#include "app/pictures/scene/glyphs.h"
#include "app/pictures/signs/glide.h"
#include "app/pictures/signs/mark.h"
#include "app/pictures/signs/needs.h"

namespace picture {

// Where the picture stands in a display list, and how large its parts are.
struct Frame {
  scene::Box box{};
  float scale = 1;      // at 1, the smallest text has the size 24
  bool narrow = false;  // as on a phone
  float margin = 56;    // at the sides, before it is scaled
  float headline = 0;   // its size, before it is scaled; 0: as large as fits
  bool operator==(const Frame&) const = default;
};
// For a projector or a slide, where all sizes grow with the box. An upright box gets a phone's
// layout.
Frame slide_frame(const scene::Box& box);
// For a picture inside a page or a window. The smallest text is at least 14 units high.
Frame inset_frame(const scene::Box& box);
// The same beside a text, where the room is nearly square, so a ring or short logs can be larger.
// The headline has one size, whatever the picture's scale.
Frame student_frame(const scene::Box& box, const Content& content, const Needs& needs);

// The heights that are kept above and below the stage.
struct Bands {
  float head = 0, foot = 0;
  bool operator==(const Bands&) const = default;
};
// Returns the bands that let the stage keep still through a scene. A text that is unusually long
// does not count: it gets a smaller stage when it comes.
Bands bands_for(const scene::TextMeasure& measure, const Frame& frame,
                std::span<const Words> scene);

// The bands for a headline of one line, and a sentence of two.
Bands usual_bands();

// The room for the bar of buttons, in the units of the display list. See Words::above_bar.
scene::Box bar_box(const Frame& frame);

struct Picture {
  const Content& content;
  const Needs& needs;  // of its scene. The content may need more
  const Words& words;
  Bands bands{};
  Glide* glide = nullptr;  // null: a still picture
  bool paper = true;       // fills the frame with its own background
  // What the picture will show when the run has arrived. The words stand as they will then, so that
  // they never wrap anew while they are read.
  const Content* arrival = nullptr;
  // The slide that this free play has left. Nodes and logs stay where that slide has them, and
  // `needs` must be the slide's.
  const Picture* slide = nullptr;
  bool client_strip = false;  // the clients stand above the rows, as they do below a clock
};
Marks draw(const scene::Pen& pen, const Frame& frame, const Picture& picture);

}  // namespace picture
