// Finds what is wrong with a drawn class picture. Each function returns a line for each flaw.
#pragma once

#include <functional>
#include <string>

#include "app/pictures/class_picture/picture.h"
#include "app/simulation/cluster/view.h"

namespace flaws {

// Measures with the program's fonts.
const scene::TextMeasure& real_fonts();

struct Drawn {
  picture::Frame frame;
  scene::DisplayList list{real_fonts()};
  picture::Marks marks{};

  // All texts in their order, with a line end after each.
  std::string text() const;
  std::vector<picture::Mark> all(picture::MarkKind kind) const;
};
using Drawing = std::function<picture::Marks(const scene::Pen&, const picture::Frame&)>;
Drawn drawn(const picture::Frame& frame, const Drawing& draw);

// 1280x720, 1024x768, 1920x1080 and 390x664.
std::vector<picture::Frame> slide_frames();

// Texts that are cut, and things that overlap or leave the frame.
std::string of_layout(const Drawn& picture);
// Texts that a cut's red line crosses, or that a later circle covers.
std::string of_covering(const Drawn& picture);
// Texts that any line or sign crosses, unless that passes behind a plate.
std::string of_lines(const Drawn& picture);
// Messages whose word is due, but not drawn.
std::string of_messages(const Drawn& picture, const picture::Content& content);
// Texts below the smallest size.
std::string of_sizes(const Drawn& picture);
// Words that the picture lacks.
std::string of_words(const Drawn& picture, const picture::Words& words);
// Cells and nodes whose term is not written. A hidden term reads "?". It is for still pictures,
// because a column that glides open has no room at first.
std::string of_terms(const Drawn& picture);
// Marks that contradict the run. `view` is the whole truth, also where a lesson hides some of it.
std::string of_state(const Drawn& picture, const sim::ClusterView& view);

}  // namespace flaws
