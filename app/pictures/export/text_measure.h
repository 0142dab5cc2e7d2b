// How wide a text is in the faces of exported pages.
#pragma once

#include <memory>

#include "app/pictures/scene/display_list.h"
#include "raft/result.h"

namespace exporter {

// Errors: kNotFound and kCorruption name font and package.
Result<std::unique_ptr<scene::TextMeasure>> load_text_measure();

}  // namespace exporter
