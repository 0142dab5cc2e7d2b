// Exports one moment of a run as a PNG, SVG or PDF picture.
#pragma once

#include "app/export/options.h"

namespace exporter {

// Returns the file's bytes, and leaves the session at that moment. Errors: kNotFound for a missing
// font, kIo if the picture cannot be drawn; those of approach().
Result<std::string> still(session::Session& session, const Options& options, const Range& range);

}  // namespace exporter
