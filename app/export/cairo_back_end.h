// Draws a display list with Cairo, for bitmaps, vector files and the frames of films.
#pragma once

#include <cairo.h>

#include <string>

#include "app/export/font_set.h"

namespace exporter {

// Owns a surface, and the context that draws on it.
struct Canvas {
  explicit Canvas(cairo_surface_t* made) : surface(made), to(cairo_create(made)) {}
  ~Canvas() {
    cairo_destroy(to);
    cairo_surface_destroy(surface);
  }
  Canvas(const Canvas&) = delete;
  Canvas& operator=(const Canvas&) = delete;
  cairo_surface_t* surface;
  cairo_t* to;
};

// A scene unit is a 96th of an inch.
inline constexpr double kPointsInUnit = 72.0 / 96;

// Lets Cairo write to the std::string that `text` points to.
cairo_status_t append_bytes(void* text, const unsigned char* data, unsigned length);
// Both end the drawing. Errors: kIo.
Status finish(const Canvas& canvas);
Status finish_png(const Canvas& canvas, std::string& bytes);

// `scale` is the size of a scene unit on the surface. If `pixels` is set, rectangles and straight
// lines snap to whole pixels, so that they are sharp. Errors: those of FontSet::check(), after
// `place`, such as "slide 3".
Status draw(const scene::DisplayList& list, cairo_t* to, const FontSet& fonts, double scale,
            bool pixels, const std::string& place);

}  // namespace exporter
