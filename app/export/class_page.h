// Everything that the page of a story shows in the class picture, as JSON for player/class.js. Each
// scene has a reel: a few key pictures, between which the page moves the shapes.
#pragma once

#include <string>

#include "app/export/options.h"
#include "app/pictures/scene/display_list.h"

namespace exporter {

// REQUIRES: options.story. Errors: those of approach(); kUnavailable if `progress` returns false.
Result<std::string> class_page_data(session::Session& session, Options options,
                                    const scene::TextMeasure& measure,
                                    const session::Progress& progress);

}  // namespace exporter
