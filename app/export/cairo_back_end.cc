#include "app/export/cairo_back_end.h"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <memory>

#include "app/export/markup.h"
#include "app/support/files/image.h"

namespace exporter {
namespace {

using scene::Paint;
using scene::Shape;
using scene::ShapeKind;

constexpr double kPi = 3.14159265358979;

// The caller destroys the surface.
cairo_surface_t* surface_of(const scene::SharedImage& image) {
  const files::Pixels& pixels = image->pixels;
  cairo_surface_t* surface =
      cairo_image_surface_create(CAIRO_FORMAT_RGB24, pixels.width, pixels.height);
  unsigned char* const to = cairo_image_surface_get_data(surface);
  if (to == nullptr) return surface;
  const std::uint8_t* const from = pixels.rgba.data();
  // With four bytes a pixel, Cairo leaves no gaps between the rows.
  for (std::size_t at = 0; at < pixels.rgba.size(); at += 4) {
    const auto word = static_cast<std::uint32_t>(from[at] << 16 | from[at + 1] << 8 | from[at + 2]);
    std::memcpy(to + at, &word, sizeof word);
  }
  cairo_surface_mark_dirty(surface);
  if (!image->jpeg) return surface;
  // A PDF then holds the small JPEG file. Cairo reads it later, so it gets a share of the image.
  cairo_surface_set_mime_data(
      surface, CAIRO_MIME_TYPE_JPEG, reinterpret_cast<const unsigned char*>(image->bytes.data()),
      static_cast<std::uint32_t>(image->bytes.size()),
      [](void* share) {
        const std::unique_ptr<scene::SharedImage> ends(static_cast<scene::SharedImage*>(share));
      },
      std::make_unique<scene::SharedImage>(image).release());
  return surface;
}

class BackEnd {
 public:
  BackEnd(const scene::DisplayList& list, cairo_t* to, const FontSet& fonts, double scale,
          bool pixels)
      : list_(list), to_(to), fonts_(fonts), k_(scale), pixels_(pixels) {}

  void run() {
    cairo_save(to_);
    cairo_scale(to_, k_, k_);
    int clips = 0;
    for (const Shape& shape : list_.shapes()) {
      switch (shape.kind) {
        case ShapeKind::kRect:
          rect(shape);
          break;
        case ShapeKind::kCircle:
          if (shape.box.w <= 0) break;
          cairo_new_path(to_);
          // Start at the top, where the dashes begin.
          cairo_arc(to_, shape.box.x, shape.box.y, shape.box.w, -kPi / 2, 3 * kPi / 2);
          cairo_close_path(to_);
          paint(shape.paint);
          break;
        case ShapeKind::kPath:
          path(shape);
          break;
        case ShapeKind::kText:
          if (!shape.style.color.visible() || shape.count == 0) break;
          source(shape.style.color);
          fonts_.show(to_, list_.text_of(shape), shape.box.x, shape.box.y, shape.style);
          break;
        case ShapeKind::kImage:
          image(shape);
          break;
        case ShapeKind::kClip:
          cairo_save(to_);
          ++clips;
          cairo_rectangle(to_, shape.box.x, shape.box.y, shape.box.w, shape.box.h);
          cairo_clip(to_);
          break;
        case ShapeKind::kUnclip:
          if (clips == 0) break;
          cairo_restore(to_);
          --clips;
          break;
      }
    }
    for (; clips > 0; --clips) cairo_restore(to_);
    if (cairo_surface_get_type(cairo_get_target(to_)) == CAIRO_SURFACE_TYPE_PDF) {
      for (const scene::WebLink& one : list_.web_links()) link(one);
    }
    cairo_restore(to_);
  }

 private:
  double thick(const Paint& paint) const { return std::max(1.0 / k_, double{paint.width}); }
  double snapped(double value) const { return pixels_ ? std::round(value * k_) / k_ : value; }

  // Cairo takes the link's box in the units of the page.
  void link(const scene::WebLink& one) const {
    double x = one.box.x, y = one.box.y, w = one.box.w, h = one.box.h;
    cairo_user_to_device(to_, &x, &y);
    cairo_user_to_device_distance(to_, &w, &h);
    std::string attributes = "uri='" + encoded_address(one.address) + "' rect=[";
    for (const double value : {x, y, w, h}) attributes += " " + std::to_string(std::lround(value));
    cairo_save(to_);
    cairo_identity_matrix(to_);
    cairo_tag_begin(to_, CAIRO_TAG_LINK, (attributes + "]").c_str());
    cairo_tag_end(to_, CAIRO_TAG_LINK);
    cairo_restore(to_);
  }

  void source(scene::Color c) const {
    cairo_set_source_rgba(to_, c.r / 255.0, c.g / 255.0, c.b / 255.0, c.a / 255.0);
  }

  void paint(const Paint& how) const {
    if (how.fill.visible()) {
      source(how.fill);
      cairo_fill_preserve(to_);
    }
    if (how.stroke.visible()) stroke(how, thick(how));
    cairo_new_path(to_);
  }

  void stroke(const Paint& how, double width) const {
    source(how.stroke);
    cairo_set_line_width(to_, width);
    cairo_set_line_join(to_, CAIRO_LINE_JOIN_ROUND);
    cairo_set_line_cap(to_, how.round ? CAIRO_LINE_CAP_ROUND : CAIRO_LINE_CAP_BUTT);
    if (how.dash_on > 0) {
      const double dashes[] = {how.dash_on, std::max(0.5 / k_, double{how.dash_off})};
      cairo_set_dash(to_, dashes, 2, 0);
    } else {
      cairo_set_dash(to_, nullptr, 0, 0);
    }
    cairo_stroke_preserve(to_);
  }

  void rect(const Shape& shape) const {
    const double x = snapped(shape.box.x), y = snapped(shape.box.y);
    const double least = pixels_ ? 1 / k_ : 0;
    const double w = std::max(least, snapped(shape.box.right()) - x);
    const double h = std::max(least, snapped(shape.box.bottom()) - y);
    if (w <= 0 || h <= 0) return;
    const double r = std::min(double{shape.radius}, std::min(w, h) / 2);
    // A stroke of odd width is sharp only if it runs through the centres of pixels.
    const bool outline = !shape.paint.fill.visible() && shape.paint.stroke.visible();
    const double shift =
        pixels_ && outline && std::lround(thick(shape.paint) * k_) % 2 == 1 ? 0.5 / k_ : 0;
    cairo_new_path(to_);
    if (r <= 0.01) {
      cairo_rectangle(to_, x + shift, y + shift, std::max(least, w - 2 * shift),
                      std::max(least, h - 2 * shift));
    } else {
      const double x0 = x + shift, y0 = y + shift, x1 = x + w - shift, y1 = y + h - shift;
      cairo_arc(to_, x1 - r, y0 + r, r, -kPi / 2, 0);
      cairo_arc(to_, x1 - r, y1 - r, r, 0, kPi / 2);
      cairo_arc(to_, x0 + r, y1 - r, r, kPi / 2, kPi);
      cairo_arc(to_, x0 + r, y0 + r, r, kPi, 3 * kPi / 2);
      cairo_close_path(to_);
    }
    paint(shape.paint);
  }

  void image(const Shape& shape) const {
    if (shape.box.w <= 0 || shape.box.h <= 0) return;
    const files::Pixels& size = list_.image_of(shape)->pixels;
    cairo_surface_t* const surface = surface_of(list_.image_of(shape));
    cairo_save(to_);
    cairo_translate(to_, shape.box.x, shape.box.y);
    cairo_scale(to_, double{shape.box.w} / size.width, double{shape.box.h} / size.height);
    cairo_set_source_surface(to_, surface, 0, 0);
    // Otherwise the edge of an enlarged picture would fade out.
    if (pixels_) cairo_pattern_set_extend(cairo_get_source(to_), CAIRO_EXTEND_PAD);
    cairo_new_path(to_);
    cairo_rectangle(to_, 0, 0, size.width, size.height);
    cairo_fill(to_);
    cairo_restore(to_);
    cairo_surface_destroy(surface);
  }

  void path(const Shape& shape) const {
    if (shape.count < 2) return;
    const scene::Point* points = list_.points(shape);
    cairo_new_path(to_);
    const bool axis = shape.count == 2 &&
                      (points[0].x == points[1].x || points[0].y == points[1].y) &&
                      shape.paint.dash_on <= 0;
    if (axis && pixels_) {
      // Snap horizontal and vertical lines to whole pixels.
      const double width = std::max(1.0, std::round(thick(shape.paint) * k_)) / k_;
      double x0 = points[0].x, y0 = points[0].y, x1 = points[1].x, y1 = points[1].y;
      if (x0 == x1) {
        x0 = x1 = snapped(x0 - width / 2) + width / 2;
      } else {
        y0 = y1 = snapped(y0 - width / 2) + width / 2;
      }
      cairo_move_to(to_, x0, y0);
      cairo_line_to(to_, x1, y1);
      if (shape.paint.stroke.visible()) stroke(shape.paint, width);
      cairo_new_path(to_);
      return;
    }
    cairo_move_to(to_, points[0].x, points[0].y);
    for (std::uint32_t i = 1; i < shape.count; ++i) cairo_line_to(to_, points[i].x, points[i].y);
    if (shape.closed) cairo_close_path(to_);
    paint(shape.paint);
  }

  const scene::DisplayList& list_;
  cairo_t* to_;
  const FontSet& fonts_;
  double k_;
  bool pixels_;
};

}  // namespace

Status draw(const scene::DisplayList& list, cairo_t* to, const FontSet& fonts, double scale,
            bool pixels, const std::string& place) {
  for (const Shape& shape : list.shapes()) {
    if (shape.kind != ShapeKind::kText) continue;
    if (const Status known = fonts.check(list.text_of(shape), shape.style); !known)
      return Error{Code::kIo, place + ": " + known.error().message};
  }
  BackEnd(list, to, fonts, scale, pixels).run();
  return ok();
}

cairo_status_t append_bytes(void* text, const unsigned char* data, unsigned length) {
  static_cast<std::string*>(text)->append(reinterpret_cast<const char*>(data), length);
  return CAIRO_STATUS_SUCCESS;
}

Status finish(const Canvas& canvas) {
  cairo_status_t status = cairo_status(canvas.to);
  cairo_surface_finish(canvas.surface);
  if (status == CAIRO_STATUS_SUCCESS) status = cairo_surface_status(canvas.surface);
  if (status == CAIRO_STATUS_SUCCESS) return ok();
  return Error{Code::kIo,
               std::string("the picture cannot be drawn: ") + cairo_status_to_string(status)};
}

Status finish_png(const Canvas& canvas, std::string& bytes) {
  cairo_surface_flush(canvas.surface);
  if (cairo_surface_write_to_png_stream(canvas.surface, append_bytes, &bytes) !=
      CAIRO_STATUS_SUCCESS)
    return Error{Code::kIo, "the picture cannot be drawn"};
  return finish(canvas);
}

}  // namespace exporter
