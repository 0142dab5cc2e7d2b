// The tables that stand in a lesson's text where the window would show a pane.
#pragma once

#include <string>

#include "app/front_ends/pages/outline.h"

namespace pages {

// Describes the current moment of the section's run. Returns "" if its focus names no such pane.
std::string tables_html(const Section& section, const lesson::Covers& covers);

}  // namespace pages
