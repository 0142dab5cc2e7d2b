// WebAssembly has neither Cairo nor ffmpeg.
#include "app/export/documents.h"
#include "app/export/film.h"
#include "app/export/font_files.h"
#include "app/export/slide_source.h"
#include "app/export/still.h"
#include "app/export/svg.h"

namespace exporter {

Result<std::string> still(session::Session& /*session*/, const Options& /*options*/,
                          const Range& /*range*/) {
  return Error{Code::kUnavailable,
               "only the desktop program can draw this file, from this recording"};
}

Result<std::string> still_of_slide(SlideSource& source, std::size_t number) {
  if (source.options().format != Format::kSvg)
    return Error{Code::kUnavailable,
                 "only the desktop program can draw this file; --svg works here"};
  const auto measure = load_text_measure();
  if (!measure) return Error{Code::kIo, measure.error().message};
  scene::DisplayList list(**measure);
  RAFT_TRY(source.draw(number, list));
  return svg_of(list, kSlide.x, kSlide.y);
}

Result<std::string> pdf_of(const std::string& /*title*/, scene::Point /*page*/,
                           const DrawPages& /*draw*/, const std::vector<OutlineItem>& /*outline*/) {
  return Error{Code::kUnavailable, "only the desktop program can write a PDF"};
}

Result<std::vector<std::string>> pngs_of(const DrawPictures& /*draw*/) {
  return Error{Code::kUnavailable, "only the desktop program can draw the pictures of this file"};
}

bool can_make_films() { return false; }

std::uint64_t film_frames(const Options& /*options*/, const Range& /*range*/) { return 0; }

Status write_film(session::Session& /*session*/, const Options& /*options*/, const Range& /*range*/,
                  const std::string& /*path*/, const session::Progress& /*progress*/) {
  return Error{Code::kUnavailable, "only the desktop program can make films, from this recording"};
}

}  // namespace exporter
