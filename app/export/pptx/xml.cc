#include "app/export/pptx/xml.h"

#include <algorithm>
#include <cmath>

namespace exporter::pptx {
namespace {

constexpr std::int64_t kEmuPerCentipoint = 127;

// Returns the nearest of the dashes that all programs know. Round ends count as part of a dash.
std::string_view dash_name(const scene::Paint& paint) {
  const float ends = paint.round ? paint.width : 0;
  const bool dense = paint.dash_off - ends < 2 * paint.width;
  if (paint.dash_on + ends < 2 * paint.width) return dense ? "sysDot" : "dot";
  return dense ? "sysDash" : "dash";
}

}  // namespace

Units::Units(scene::Point slide) : emu_per_unit_(12'192'000 / double{std::max(slide.x, slide.y)}) {}

std::int64_t Units::emu(float length) const {
  // The widest line that the standard allows is the smallest of its limits for lengths.
  constexpr double kLimit = 20'116'800;
  if (std::isnan(length)) return 0;
  return std::llround(std::clamp(double{length} * emu_per_unit_, -kLimit, kLimit));
}

std::int64_t Units::extent(float length) const { return std::max<std::int64_t>(0, emu(length)); }

std::int64_t Units::font_size(float size) const {
  // Programs keep tenths of a point.
  return std::max<std::int64_t>(100, (emu(size) + 1) / kEmuPerCentipoint / 10 * 10);
}

std::string Units::spacing(float length) const {
  return empty_element("a:spcPts", number_attribute("val", extent(length) / kEmuPerCentipoint));
}

std::string Units::place(const scene::Box& box, std::string_view corner,
                         std::string_view size) const {
  return empty_element(corner,
                       number_attribute("x", emu(box.x)) + number_attribute("y", emu(box.y))) +
         empty_element(
             size, number_attribute("cx", extent(box.w)) + number_attribute("cy", extent(box.h)));
}

std::string empty_element(std::string_view name, std::string_view attributes) {
  std::string out = "<";
  out.append(name).append(attributes).append("/>");
  return out;
}

std::string number_attribute(std::string_view name, std::int64_t value) {
  std::string out = " ";
  out.append(name).append("=\"").append(std::to_string(value)).append("\"");
  return out;
}

std::size_t find_office_escape(std::string_view text) {
  for (std::size_t at = text.find("_x"); at != std::string_view::npos;
       at = text.find("_x", at + 1)) {
    if (text.find_first_not_of("0123456789abcdefABCDEF", at + 2) == at + 6 && text[at + 6] == '_')
      return at;
  }
  return std::string_view::npos;
}

std::string literal_for_office(std::string_view text) {
  std::string out;
  for (std::size_t at = find_office_escape(text); at != std::string_view::npos;
       at = find_office_escape(text)) {
    out.append(text.substr(0, at)).append("_x005F_");
    text.remove_prefix(at + 1);
  }
  return out.append(text);
}

std::string colour_xml(scene::Color color) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string hex;
  for (const unsigned byte : {color.r, color.g, color.b})
    hex += {kDigits[byte >> 4U], kDigits[byte & 15U]};
  if (color.a == 255) return empty_element("a:srgbClr", attribute("val", hex));
  return element("a:srgbClr", attribute("val", hex),
                 empty_element("a:alpha", number_attribute("val", color.a * 100'000 / 255)));
}

std::string fill_xml(scene::Color color) {
  return color.visible() ? element("a:solidFill", "", colour_xml(color)) : "<a:noFill/>";
}

std::string line_xml(std::string_view name, const scene::Paint& paint, const Units& units) {
  if (!paint.stroke.visible()) return element(name, "", "<a:noFill/>");
  const std::string dash =
      paint.dash_on > 0 ? empty_element("a:prstDash", attribute("val", dash_name(paint))) : "";
  return element(name,
                 number_attribute("w", units.extent(paint.width)) +
                     attribute("cap", paint.round ? "rnd" : "flat"),
                 fill_xml(paint.stroke) + dash + "<a:round/>");
}

std::string preset_xml(std::string_view name, std::string_view adjustments) {
  return element("a:prstGeom", attribute("prst", name), element("a:avLst", "", adjustments));
}

std::string xml_file(std::string_view root, std::string_view attributes, std::string_view content) {
  std::string all =
      R"( xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main")"
      R"( xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships")"
      R"( xmlns:p="http://schemas.openxmlformats.org/presentationml/2006/main")";
  return std::string(kXmlDeclaration) + element(root, all.append(attributes), content);
}

std::string shape_tree(std::string_view shapes) {
  std::string all =
      R"(<p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>)";
  return element("p:spTree", "", all.append(shapes));
}

std::string placeholder_xml(std::string_view identity, std::string_view role,
                            std::string_view place, std::string_view text) {
  std::string xml =
      element("p:nvSpPr", "",
              std::string(identity) + R"(<p:cNvSpPr><a:spLocks noGrp="1"/></p:cNvSpPr>)" +
                  element("p:nvPr", "", empty_element("p:ph", role)));
  xml +=
      element("p:spPr", "", place.empty() ? "" : element("a:xfrm", "", place) + preset_xml("rect"));
  if (!text.empty()) xml += element("p:txBody", "", text);
  return element("p:sp", "", xml);
}

}  // namespace exporter::pptx
