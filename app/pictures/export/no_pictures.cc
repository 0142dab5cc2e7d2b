// In a browser there is neither Cairo nor ffmpeg.
#include "app/pictures/export/film.h"
#include "app/pictures/export/still.h"

namespace exporter {

Result<std::string> still(session::Session& /*session*/, const Options& /*options*/,
                          const Range& /*range*/) {
  return Error{Code::kUnavailable,
               "a browser cannot draw this file; the desktop program can, from this recording"};
}

std::uint64_t film_frames(const Options& /*options*/, const Range& /*range*/) { return 0; }

Status write_film(session::Session& /*session*/, const Options& /*options*/, const Range& /*range*/,
                  const std::string& /*path*/, const session::Progress& /*progress*/) {
  return Error{Code::kUnavailable,
               "a browser cannot make films; the desktop program can, from this recording"};
}

}  // namespace exporter
