// WebAssembly has neither Cairo nor ffmpeg.
#include "app/export/film.h"
#include "app/export/still.h"

namespace exporter {

Result<std::string> still(session::Session& /*session*/, const Options& /*options*/,
                          const Range& /*range*/) {
  return Error{Code::kUnavailable,
               "only the desktop program can draw this file, from this recording"};
}

std::uint64_t film_frames(const Options& /*options*/, const Range& /*range*/) { return 0; }

Status write_film(session::Session& /*session*/, const Options& /*options*/, const Range& /*range*/,
                  const std::string& /*path*/, const session::Progress& /*progress*/) {
  return Error{Code::kUnavailable, "only the desktop program can make films, from this recording"};
}

}  // namespace exporter
