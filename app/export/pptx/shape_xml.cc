#include "app/export/pptx/shape_xml.h"

#include <algorithm>
#include <cmath>

namespace exporter::pptx {
namespace {

// The standard counts shares in thousandths of a percent.
std::int64_t share_of_length(float part, float whole) {
  return part > 0 && whole > 0 ? std::llround(100'000 * std::min(1.0F, part / whole)) : 0;
}

std::string freeform_xml(const Units& units, const Figure& figure) {
  std::string steps;
  for (const scene::Point point : figure.points) {
    const std::string at = number_attribute("x", units.extent(point.x - figure.box.x)) +
                           number_attribute("y", units.extent(point.y - figure.box.y));
    steps += element(steps.empty() ? "a:moveTo" : "a:lnTo", "", empty_element("a:pt", at));
  }
  if (figure.kind == FigureKind::kPolygon) steps += "<a:close/>";
  // Programs divide by these sizes.
  const std::string size =
      number_attribute("w", std::max<std::int64_t>(1, units.emu(figure.box.w))) +
      number_attribute("h", std::max<std::int64_t>(1, units.emu(figure.box.h)));
  return element("a:custGeom", "",
                 R"(<a:avLst/><a:gdLst/><a:ahLst/><a:cxnLst/><a:rect l="0" t="0" r="r" b="b"/>)" +
                     element("a:pathLst", "", element("a:path", size, steps)));
}

std::string geometry_xml(const Units& units, const Figure& figure) {
  if (!figure.points.empty()) return freeform_xml(units, figure);
  if (figure.kind == FigureKind::kEllipse) return preset_xml("ellipse");
  const float side = std::min(figure.box.w, figure.box.h);
  const std::int64_t corner = share_of_length(std::min(figure.radius, side / 2), side);
  if (corner == 0) return preset_xml("rect");
  return preset_xml(
      "roundRect",
      empty_element("a:gd", R"( name="adj")" + attribute("fmla", "val " + std::to_string(corner))));
}

std::string connector_xml(const Units& units, const std::string& identity, const Figure& figure) {
  const scene::Point from = figure.points.front(), to = figure.points.back();
  std::string flips;
  if (to.x < from.x) flips += R"( flipH="1")";
  if (to.y < from.y) flips += R"( flipV="1")";
  const std::string look = element("a:xfrm", flips, units.place(figure.box)) + preset_xml("line") +
                           line_xml("a:ln", figure.paint, units);
  return element("p:cxnSp", "",
                 element("p:nvCxnSpPr", "", identity + "<p:cNvCxnSpPr/><p:nvPr/>") +
                     element("p:spPr", "", look));
}

}  // namespace

std::string shape_xml(const Units& units, const std::string& identity, const Figure& figure,
                      const std::string& text) {
  if (figure.points.size() == 2) return connector_xml(units, identity, figure);
  const bool only_text = figure.kind == FigureKind::kLabel || figure.kind == FigureKind::kProse;
  std::string xml = element(
      "p:nvSpPr", "",
      identity + empty_element("p:cNvSpPr", only_text ? R"( txBox="1")" : "") + "<p:nvPr/>");
  xml += element("p:spPr", "",
                 element("a:xfrm", "", units.place(figure.box)) + geometry_xml(units, figure) +
                     fill_xml(figure.paint.fill) + line_xml("a:ln", figure.paint, units));
  if (!text.empty()) xml += element("p:txBody", "", text);
  return element("p:sp", "", xml);
}

std::string image_xml(const Units& units, const std::string& identity, const Figure& figure,
                      const std::string& relationship) {
  const scene::Box &seen = figure.box, &whole = figure.uncropped;
  const std::string crop =
      number_attribute("l", share_of_length(seen.x - whole.x, whole.w)) +
      number_attribute("t", share_of_length(seen.y - whole.y, whole.h)) +
      number_attribute("r", share_of_length(whole.right() - seen.right(), whole.w)) +
      number_attribute("b", share_of_length(whole.bottom() - seen.bottom(), whole.h));
  std::string xml =
      element("p:nvPicPr", "",
              identity + R"(<p:cNvPicPr><a:picLocks noChangeAspect="1"/></p:cNvPicPr><p:nvPr/>)");
  xml += element("p:blipFill", "",
                 empty_element("a:blip", attribute("r:embed", relationship)) +
                     empty_element("a:srcRect", crop) + "<a:stretch><a:fillRect/></a:stretch>");
  xml += element("p:spPr", "", element("a:xfrm", "", units.place(seen)) + preset_xml("rect"));
  return element("p:pic", "", xml);
}

std::string table_frame_xml(const Units& units, const std::string& identity, const scene::Box& box,
                            const std::string& table) {
  const std::string locks =
      element("p:cNvGraphicFramePr", "", R"(<a:graphicFrameLocks noGrp="1"/>)");
  const std::string kind =
      attribute("uri", "http://schemas.openxmlformats.org/drawingml/2006/table");
  return element("p:graphicFrame", "",
                 element("p:nvGraphicFramePr", "", identity + locks + "<p:nvPr/>") +
                     element("p:xfrm", "", units.place(box)) +
                     element("a:graphic", "", element("a:graphicData", kind, table)));
}

std::string group_xml(const Units& units, const std::string& identity, const scene::Box& box,
                      const std::string& shapes) {
  // With the same box twice, the shapes keep the slide's coordinates.
  const std::string place =
      element("a:xfrm", "", units.place(box) + units.place(box, "a:chOff", "a:chExt"));
  return element("p:grpSp", "",
                 element("p:nvGrpSpPr", "", identity + "<p:cNvGrpSpPr/><p:nvPr/>") +
                     element("p:grpSpPr", "", place) + shapes);
}

}  // namespace exporter::pptx
