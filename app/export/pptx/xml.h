// The pieces of XML that all files of a deck share. PowerPoint asks to repair a deck that has a
// number out of range, so each number is limited here.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/export/markup.h"
#include "app/pictures/scene/display_list.h"

namespace exporter::pptx {

inline constexpr std::string_view kXmlDeclaration =
    "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";

inline constexpr const char* kMastersColours = "<p:clrMapOvr><a:masterClrMapping/></p:clrMapOvr>";

// Converts scene units. The longer side of a slide has PowerPoint's usual 13⅓ inches.
class Units {
 public:
  explicit Units(scene::Point slide);
  // An inch has 914,400 EMU.
  std::int64_t emu(float length) const;
  // For a length that must not be negative.
  std::int64_t extent(float length) const;
  // In hundredths of a point. It is rounded down, so that a text never grows.
  std::int64_t font_size(float size) const;
  // Returns <a:spcPts>.
  std::string spacing(float length) const;
  // Returns <a:off> and <a:ext>, or elements of other names.
  std::string place(const scene::Box& box, std::string_view corner = "a:off",
                    std::string_view size = "a:ext") const;

 private:
  double emu_per_unit_;
};

std::string empty_element(std::string_view name, std::string_view attributes);
std::string number_attribute(std::string_view name, std::int64_t value);
// Office reads _x000D_ as a character. Returns where the next such sequence begins, or npos.
std::size_t find_office_escape(std::string_view text);
// Returns a name or a description that Office reads as it was written. It is not yet XML.
std::string literal_for_office(std::string_view text);

std::string colour_xml(scene::Color color);
std::string fill_xml(scene::Color color);
// `name` is "a:ln", or that of a cell's border.
std::string line_xml(std::string_view name, const scene::Paint& paint, const Units& units);
std::string preset_xml(std::string_view name, std::string_view adjustments = "");

// Returns a whole file whose root declares the prefixes a, p and r.
std::string xml_file(std::string_view root, std::string_view attributes, std::string_view content);
// Returns <p:spTree>, which has the id 1 itself.
std::string shape_tree(std::string_view shapes);
// `identity` is <p:cNvPr>, and `role` has the attributes of <p:ph>. Without a place, the shape
// inherits one. `text` is the content of <p:txBody>, or empty.
std::string placeholder_xml(std::string_view identity, std::string_view role,
                            std::string_view place, std::string_view text);

}  // namespace exporter::pptx
