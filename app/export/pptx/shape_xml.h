// Writes one figure as a native shape. `identity` is always the shape's <p:cNvPr>.
#pragma once

#include <string>

#include "app/export/pptx/figures.h"
#include "app/export/pptx/xml.h"

namespace exporter::pptx {

// For all figures except images and tables. `text` is the content of <p:txBody>, or empty.
std::string shape_xml(const Units& units, const std::string& identity, const Figure& figure,
                      const std::string& text);
std::string image_xml(const Units& units, const std::string& identity, const Figure& figure,
                      const std::string& relationship);
std::string table_frame_xml(const Units& units, const std::string& identity, const scene::Box& box,
                            const std::string& table);
std::string group_xml(const Units& units, const std::string& identity, const scene::Box& box,
                      const std::string& shapes);

}  // namespace exporter::pptx
