// Turns display lists that belong to no run into files.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "raft/result.h"

namespace exporter {

using TakePage = std::function<void(const scene::DisplayList&)>;
using TakePicture = std::function<void(const scene::DisplayList&, scene::Point size)>;
using DrawPages = std::function<void(const scene::TextMeasure&, const TakePage&)>;
using DrawPictures = std::function<void(const scene::TextMeasure&, const TakePicture&)>;

// A line in the table of contents that a viewer shows beside a PDF.
struct OutlineItem {
  std::string title{};
  std::size_t page = 0;  // counted from 0
  bool nested = false;   // below the last item that is not nested
};

// Both call `draw` once, with the measure of the fonts. Sizes are in scene units, 96 to the inch.
// Errors: kNotFound for a missing font, kIo, and kUnavailable without Cairo.

// It reads the outline after `draw`, which may fill it.
Result<std::string> pdf_of(const std::string& title, scene::Point page, const DrawPages& draw,
                           const std::vector<OutlineItem>& outline = {});
// Returns a PNG for each picture, on white, with two pixels to the unit.
Result<std::vector<std::string>> pngs_of(const DrawPictures& draw);

}  // namespace exporter
