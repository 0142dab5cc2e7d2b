// The tables that stand in a lesson's text where the window would show a pane.
#pragma once

#include <string>

#include "app/presenting/for_student/sections.h"

namespace pages {

// Describes the current moment of the section's run. Returns "" if its focus names no such pane.
// `pictured_stores` says that the picture shows each node's newest value.
std::string tables_html(const presenting::Section& section, const lesson::Covers& covers,
                        bool pictured_stores);

// On a phone, the rows have no room for the stores or for the leader's next and match. Returns
// those that the beat speaks of, as a small table. REQUIRES: the section's run is at its rest.
std::string beat_values_html(const presenting::Section& section);

}  // namespace pages
