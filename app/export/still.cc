#include "app/export/still.h"

#include <cairo-pdf.h>
#include <cairo-svg.h>

#include "app/export/cairo_back_end.h"
#include "app/export/markup.h"
#include "app/export/picture.h"
#include "app/export/walk.h"
#include "app/simulation/session/position_text.h"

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

}  // namespace

Result<std::string> still(session::Session& session, const Options& options, const Range& range) {
  RAFT_TRY_ASSIGN(const std::unique_ptr<FontSet> fonts, FontSet::load());
  RAFT_TRY(options.from ? approach(session, range.to, range.from.at) : approach(session, range.to));
  const session::Recording recording = session.recording();
  Picture picture(*fonts, options, range, recording);
  if (options.close_up) RAFT_TRY(picture.open_close_up(session, *options.close_up));
  const scene::DisplayList& list = picture.build(session);
  const std::string title = recording.title.empty() ? "Raftarium" : recording.title;

  std::string bytes;
  const int w = picture.width(), h = picture.height();
  switch (options.format) {
    case Format::kPng: {
      const Canvas canvas(cairo_image_surface_create(CAIRO_FORMAT_RGB24, w, h));
      draw(list, canvas.to, *fonts, picture.scale(), true);
      RAFT_TRY(finish_png(canvas, bytes));
      return bytes;
    }
    case Format::kPdf: {
      const Canvas canvas(cairo_pdf_surface_create_for_stream(
          append_bytes, &bytes, w * kPointsInUnit, h * kPointsInUnit));
      const auto about = [&](cairo_pdf_metadata_t key, const std::string& text) {
        cairo_pdf_surface_set_metadata(canvas.surface, key, scene::printable(text).c_str());
      };
      about(CAIRO_PDF_METADATA_TITLE, title);
      if (!recording.author.empty()) about(CAIRO_PDF_METADATA_AUTHOR, recording.author);
      about(CAIRO_PDF_METADATA_SUBJECT, description(session, options, picture));
      about(CAIRO_PDF_METADATA_CREATOR, "Raftarium");
      draw(list, canvas.to, *fonts, picture.scale() * kPointsInUnit, false);
      cairo_show_page(canvas.to);
      RAFT_TRY(finish(canvas));
      return bytes;
    }
    default: {
      const Canvas canvas(cairo_svg_surface_create_for_stream(append_bytes, &bytes, w, h));
      cairo_svg_surface_set_document_unit(canvas.surface, CAIRO_SVG_UNIT_PX);
      draw(list, canvas.to, *fonts, picture.scale(), false);
      RAFT_TRY(finish(canvas));
      return with_words(std::move(bytes), title, description(session, options, picture));
    }
  }
}

}  // namespace exporter
