#include "app/export/still.h"

#include <cairo-pdf.h>
#include <cairo-svg.h>

#include <algorithm>

#include "app/export/cairo_back_end.h"
#include "app/export/markup.h"
#include "app/export/picture.h"
#include "app/export/slide_source.h"
#include "app/export/svg.h"
#include "app/export/walk.h"
#include "app/simulation/session/position_text.h"
#include "app/support/characters/printable.h"

namespace exporter {
namespace {

// Describes the picture for screen readers.
std::string description(session::Session& session, const Options& options, const Picture& picture) {
  if (options.view == View::kClass) return picture.class_description();
  const sim::ClusterView& view = session.view();
  std::string out = "The " + std::string(view_name(options.view)) + " at " +
                    session::position_text(session.position()) + ".";
  for (const sim::NodeView& node : view.nodes) {
    out += " n" + std::to_string(node.id.value) + ": ";
    out += node.state == sim::NodeState::kUp ? sim::role_name(node.role)
                                             : sim::node_state_name(node.state);
    out += ", term " + std::to_string(node.term.value) + ", commit " +
           std::to_string(node.commit.value) + ", last " + std::to_string(node.last.value) + ".";
  }
  return out;
}

// Adds a title and a description, because Cairo draws the letters of an SVG as shapes.
std::string with_words(std::string svg, const std::string& title, const std::string& words) {
  const std::size_t open = svg.find("<svg ");
  const std::size_t end = open == std::string::npos ? open : svg.find('>', open);
  if (end == std::string::npos) return svg;
  svg.insert(end + 1,
             "\n<title>" + escaped(title) + "</title>\n<desc>" + escaped(words) + "</desc>");
  return svg.insert(end, " role=\"img\"");
}

struct StillFile {
  Format format = Format::kPng;
  int width = 0, height = 0;  // in pixels
  double scale = 1;
  std::string title{}, author{}, description{};
  int left = 0, top = 0;  // the margins, in pixels
};

Result<std::string> bytes_of_still(const StillFile& file, const scene::DisplayList& list,
                                   const FontSet& fonts, const std::string& place) {
  // `unit` is the size of a pixel on the canvas.
  const auto draw_on = [&](const Canvas& canvas, double unit) {
    // Each picture begins with its background.
    if (file.format == Format::kPng || file.left > 0 || file.top > 0) {
      const scene::Color paper = list.shapes().front().paint.fill;
      cairo_set_source_rgb(canvas.to, paper.r / 255.0, paper.g / 255.0, paper.b / 255.0);
      cairo_paint(canvas.to);
    }
    cairo_translate(canvas.to, unit * file.left, unit * file.top);
    return draw(list, canvas.to, fonts, file.scale * unit, file.format == Format::kPng, place);
  };
  std::string bytes;
  const int w = file.width, h = file.height;
  switch (file.format) {
    case Format::kPng: {
      const Canvas canvas(cairo_image_surface_create(CAIRO_FORMAT_RGB24, w, h));
      RAFT_TRY(draw_on(canvas, 1));
      RAFT_TRY(finish_png(canvas, bytes));
      return bytes;
    }
    case Format::kPdf: {
      const Canvas canvas(cairo_pdf_surface_create_for_stream(
          append_bytes, &bytes, w * kPointsInUnit, h * kPointsInUnit));
      const auto about = [&](cairo_pdf_metadata_t key, const std::string& text) {
        cairo_pdf_surface_set_metadata(canvas.surface, key, characters::printable(text).c_str());
      };
      about(CAIRO_PDF_METADATA_TITLE, file.title);
      if (!file.author.empty()) about(CAIRO_PDF_METADATA_AUTHOR, file.author);
      about(CAIRO_PDF_METADATA_SUBJECT, file.description);
      about(CAIRO_PDF_METADATA_CREATOR, "Raftarium");
      RAFT_TRY(draw_on(canvas, kPointsInUnit));
      cairo_show_page(canvas.to);
      RAFT_TRY(finish(canvas));
      return bytes;
    }
    default: {
      const Canvas canvas(cairo_svg_surface_create_for_stream(append_bytes, &bytes, w, h));
      cairo_svg_surface_set_document_unit(canvas.surface, CAIRO_SVG_UNIT_PX);
      RAFT_TRY(draw_on(canvas, 1));
      RAFT_TRY(finish(canvas));
      const scene::Point corner{static_cast<float>(file.left), static_cast<float>(file.top)};
      bytes.insert(bytes.rfind("</svg>"), svg_links(list, corner, static_cast<float>(file.scale)));
      return with_words(std::move(bytes), file.title, file.description);
    }
  }
}

}  // namespace

Result<std::string> still(session::Session& session, const Options& options, const Range& range) {
  RAFT_TRY_ASSIGN(const std::unique_ptr<FontSet> fonts, FontSet::load());
  RAFT_TRY(options.from ? approach(session, range.to, range.from.at) : approach(session, range.to));
  const session::Recording recording = session.recording();
  Picture picture(*fonts, options, range, recording);
  if (options.close_up) RAFT_TRY(picture.open_close_up(session, *options.close_up));
  const scene::DisplayList& list = picture.build(session);
  return bytes_of_still({options.format, picture.width(), picture.height(), picture.scale(),
                         recording.title.empty() ? "Raftarium" : recording.title, recording.author,
                         description(session, options, picture)},
                        list, *fonts, session::position_text(session.position()));
}

Result<std::string> still_of_slide(SlideSource& source, std::size_t number) {
  const auto fonts = FontSet::load();
  if (!fonts) return Error{Code::kIo, fonts.error().message};
  scene::DisplayList list(**fonts);
  RAFT_TRY_ASSIGN(const SlideWords told, source.draw(number, list));
  const Options& options = source.options();
  // A PDF has the size of the deck's pages.
  scene::Point size = options.format == Format::kPdf ? kSlide : scene::Point{1280, 720};
  if (options.width != 0)
    size = {static_cast<float>(options.width), static_cast<float>(options.height)};
  const float scale = std::min(size.x / kSlide.x, size.y / kSlide.y);
  StillFile file{options.format, static_cast<int>(size.x), static_cast<int>(size.y),
                 static_cast<double>(scale), told.title};
  file.left = static_cast<int>((size.x - scale * kSlide.x) / 2);
  file.top = static_cast<int>((size.y - scale * kSlide.y) / 2);
  file.description = told.whole_description();
  return bytes_of_still(file, list, **fonts, "slide " + std::to_string(number + 1));
}

}  // namespace exporter
