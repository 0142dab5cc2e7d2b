// Everything that a page shows, as JSON: pictures, tables, lists, and when they change. Time is
// counted in moments: 0 is the start of the range, and each event adds one.
#pragma once

#include <string>

#include "app/export/options.h"
#include "app/pictures/scene/display_list.h"

namespace exporter {

std::string page_title(const session::Recording& recording, const Options& options);

Result<std::string> page_data(session::Session& session, const Options& options, const Range& range,
                              const scene::TextMeasure& measure, const session::Progress& progress);

}  // namespace exporter
