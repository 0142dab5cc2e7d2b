// Writes a display list as an SVG element whose texts stay text.
#pragma once

#include <string>

#include "app/pictures/scene/display_list.h"

namespace exporter {

// Without `words`, texts are left out, because they would be too small to read.
std::string svg_of(const scene::DisplayList& list, float width, float height, bool words = true);

// Returns ` name="12.5"`.
std::string number_attribute(std::string_view name, float value);
std::string box_attributes(const scene::Box& box);
// Returns an unseen area for each of the list's web links, to be laid over its picture.
std::string svg_links(const scene::DisplayList& list, scene::Point corner, float scale);

}  // namespace exporter
