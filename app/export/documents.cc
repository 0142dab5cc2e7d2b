#include "app/export/documents.h"

#include <cairo-pdf.h>

#include "app/export/cairo_back_end.h"
#include "app/support/characters/printable.h"

namespace exporter {

Result<std::string> pdf_of(const std::string& title, scene::Point page, const DrawPages& draw,
                           const std::vector<OutlineItem>& outline) {
  RAFT_TRY_ASSIGN(const std::unique_ptr<FontSet> fonts, FontSet::load());
  std::string bytes;
  const Canvas canvas(cairo_pdf_surface_create_for_stream(
      append_bytes, &bytes, page.x * kPointsInUnit, page.y * kPointsInUnit));
  cairo_pdf_surface_set_metadata(canvas.surface, CAIRO_PDF_METADATA_TITLE,
                                 characters::printable(title).c_str());
  cairo_pdf_surface_set_metadata(canvas.surface, CAIRO_PDF_METADATA_CREATOR, "Raftarium");
  Status drawn = ok();
  std::size_t pages = 0;
  draw(*fonts, [&](const scene::DisplayList& list) {
    const std::string place = "page " + std::to_string(++pages);
    if (drawn) drawn = exporter::draw(list, canvas.to, *fonts, kPointsInUnit, false, place);
    cairo_show_page(canvas.to);
  });
  RAFT_TRY(drawn);
  int parent = CAIRO_PDF_OUTLINE_ROOT;
  for (const OutlineItem& item : outline) {
    const int added = cairo_pdf_surface_add_outline(
        canvas.surface, item.nested ? parent : CAIRO_PDF_OUTLINE_ROOT,
        characters::printable(item.title).c_str(),
        ("page=" + std::to_string(item.page + 1)).c_str(), cairo_pdf_outline_flags_t{});
    if (!item.nested) parent = added;
  }
  RAFT_TRY(finish(canvas));
  return bytes;
}

Result<std::vector<std::string>> pngs_of(const DrawPictures& draw) {
  constexpr float kScale = 2;
  RAFT_TRY_ASSIGN(const std::unique_ptr<FontSet> fonts, FontSet::load());
  std::vector<std::string> files;
  Status drawn = ok();
  draw(*fonts, [&](const scene::DisplayList& list, scene::Point size) {
    const Canvas canvas(cairo_image_surface_create(
        CAIRO_FORMAT_RGB24, static_cast<int>(size.x * kScale), static_cast<int>(size.y * kScale)));
    cairo_set_source_rgb(canvas.to, 1, 1, 1);
    cairo_paint(canvas.to);
    const std::string place = "picture " + std::to_string(files.size() + 1);
    if (drawn) drawn = exporter::draw(list, canvas.to, *fonts, kScale, true, place);
    if (drawn) drawn = finish_png(canvas, files.emplace_back());
  });
  RAFT_TRY(drawn);
  return files;
}

}  // namespace exporter
