// Writes one slide: its placeholders, its groups, and what a screen reader says of them.
#pragma once

#include <string>

#include "app/export/pptx/deck_writer.h"
#include "app/export/pptx/package.h"

namespace exporter::pptx {

struct DrawnSlide {
  const scene::DisplayList& list;  // keeps parts
  const SlideWords& words;
  scene::Point size;
  const scene::Theme& theme;
  int number = 1;
};

// Returns the slide's file. Adds its images to the package, and all that it names to
// `relationships`.
std::string slide_xml(const DrawnSlide& slide, Package& package, Relationships& relationships);

}  // namespace exporter::pptx
