// Names the shapes of a slide, for PowerPoint's selection pane and for screen readers.
#pragma once

#include <span>
#include <string>

#include "app/export/pptx/figures.h"

namespace exporter::pptx {

// Returns its text, or else the name of its form.
std::string figure_name(const Figure& figure);
// Returns a name such as "Node n1" or "n2: Entry 3". REQUIRES: the figures have the same owner.
std::string owner_name(const scene::Parts& parts, std::span<const Figure> figures);

}  // namespace exporter::pptx
