// Exports one moment of a run, or one slide, as a PNG, SVG or PDF picture.
#pragma once

#include "app/export/options.h"

namespace exporter {

class SlideSource;

// Returns the file's bytes, and leaves the session at that moment. Errors: kNotFound for a missing
// font, kIo if the picture cannot be drawn; those of approach().
Result<std::string> still(session::Session& session, const Options& options, const Range& range);
// A slide keeps its shape, so a size that is not 16:9 gets margins. Without Cairo, it can only be
// an SVG of the size kSlide. Errors: kIo, and those of SlideSource::draw().
Result<std::string> still_of_slide(SlideSource& source, std::size_t number);

}  // namespace exporter
