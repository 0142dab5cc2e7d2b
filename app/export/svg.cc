#include "app/export/svg.h"

#include <cmath>
#include <cstdlib>

#include "app/export/markup.h"
#include "app/export/page_shapes.h"
#include "app/simulation/own_core/base64.h"
#include "app/support/files/image.h"

namespace exporter {
namespace {

// Rounds to one decimal, whatever the locale.
std::string number(float value) {
  const long tenths = std::lround(value * 10), size = std::labs(tenths);
  return (tenths < 0 ? "-" : "") + std::to_string(size / 10) +
         (size % 10 == 0 ? "" : "." + std::to_string(size % 10));
}

std::string color_attribute(std::string_view name, scene::Color color) {
  return attribute(name, color.visible() ? color_text(color) : "none");
}

std::string paint_attributes(const scene::Paint& paint) {
  std::string out = color_attribute("fill", paint.fill);
  if (!paint.stroke.visible()) return out;
  out += color_attribute("stroke", paint.stroke) + number_attribute("stroke-width", paint.width);
  if (paint.dash_on > 0)
    out += attribute("stroke-dasharray", number(paint.dash_on) + " " + number(paint.dash_off));
  if (paint.round) out += attribute("stroke-linecap", "round");
  return out;
}

std::string view_box(const scene::Box& box) {
  return attribute("viewBox",
                   number(box.x) + " " + number(box.y) + " " + number(box.w) + " " + number(box.h));
}

std::string path_element(const scene::DisplayList& list, const scene::Shape& shape) {
  std::string way;
  for (const scene::Point& point : std::span(list.points(shape), shape.count))
    way += (way.empty() ? "M" : " ") + number(point.x) + " " + number(point.y);
  return "<path" + attribute("d", way + (shape.closed ? "z" : "")) + paint_attributes(shape.paint) +
         "/>";
}

// The text keeps its anchor, so that it stays in place in a font with other widths.
std::string text_element(std::string_view text, const scene::Shape& shape) {
  const scene::Style& style = shape.style;
  const bool middle = style.anchor == scene::Anchor::kMiddle,
             end = style.anchor == scene::Anchor::kEnd;
  std::string attributes = number_attribute("x", shape.box.x + (middle ? shape.box.w / 2
                                                                : end  ? shape.box.w
                                                                       : 0)) +
                           number_attribute("y", shape.box.y) +
                           number_attribute("font-size", style.size) +
                           color_attribute("fill", style.color);
  if (middle || end) attributes += attribute("text-anchor", middle ? "middle" : "end");
  if (style.weight != 400) attributes += attribute("font-weight", std::to_string(style.weight));
  if (style.face == scene::Face::kMono)
    attributes += attribute("font-family", "JetBrains Mono,monospace");
  if (style.italic) attributes += attribute("font-style", "italic");
  if (style.strike) attributes += attribute("text-decoration", "line-through");
  return element("text", attributes, escaped(text));
}

std::string image_element(const files::Image& image, const scene::Box& box) {
  const std::string type = image.jpeg ? "jpeg" : "png";
  return "<image" + box_attributes(box) + attribute("preserveAspectRatio", "none") +
         attribute("href", "data:image/" + type + ";base64," + own::base64(image.bytes)) + "/>";
}

}  // namespace

std::string number_attribute(std::string_view name, float value) {
  return attribute(name, number(value));
}

std::string box_attributes(const scene::Box& box) {
  return number_attribute("x", box.x) + number_attribute("y", box.y) +
         number_attribute("width", box.w) + number_attribute("height", box.h);
}

std::string svg_links(const scene::DisplayList& list, scene::Point corner, float scale) {
  std::string out;
  for (const auto& [box, address] : list.web_links()) {
    const scene::Box area{corner.x + box.x * scale, corner.y + box.y * scale, box.w * scale,
                          box.h * scale};
    out += element("a", attribute("href", encoded_address(address)),
                   "<rect" + box_attributes(area) + attribute("fill-opacity", "0") + "/>");
  }
  return out;
}

std::string svg_of(const scene::DisplayList& list, float width, float height, bool words) {
  std::string out;
  for (const scene::Shape& shape : list.shapes()) {
    const scene::Box& box = shape.box;
    switch (shape.kind) {
      case scene::ShapeKind::kRect:
        if (box.w > 0 && box.h > 0)
          out += "<rect" + box_attributes(box) + number_attribute("rx", shape.radius) +
                 paint_attributes(shape.paint) + "/>";
        break;
      case scene::ShapeKind::kCircle:
        out += "<circle" + number_attribute("cx", box.x) + number_attribute("cy", box.y) +
               number_attribute("r", box.w) + paint_attributes(shape.paint) + "/>";
        break;
      case scene::ShapeKind::kPath:
        out += path_element(list, shape);
        break;
      case scene::ShapeKind::kText:
        if (words) out += text_element(list.text_of(shape), shape);
        break;
      case scene::ShapeKind::kImage:
        out += image_element(*list.image_of(shape), box);
        break;
      case scene::ShapeKind::kClip:
        out += "<svg" + box_attributes(box) + view_box(box) + ">";
        break;
      case scene::ShapeKind::kUnclip:
        out += "</svg>";
        break;
    }
  }
  return element(
      "svg",
      view_box({0, 0, width, height}) +
          R"( xmlns="http://www.w3.org/2000/svg" font-family="Inter,system-ui,sans-serif" stroke-linejoin="round")",
      out);
}

}  // namespace exporter
