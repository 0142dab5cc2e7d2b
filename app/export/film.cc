#include "app/export/film.h"

#include <cairo.h>

#include "app/export/cairo_back_end.h"
#include "app/export/encoder.h"
#include "app/export/picture.h"
#include "app/export/walk.h"
#include "app/support/files/new_file.h"

namespace exporter {
namespace {

std::uint64_t moving_frames(const Options& options, const Range& range) {
  const std::uint64_t span = (range.to.at - range.from.at).millis;
  // Round up, so that the last frame shows the end of the range.
  return (span * options.fps + options.millis_per_second - 1) / options.millis_per_second;
}

}  // namespace

std::uint64_t film_frames(const Options& options, const Range& range) {
  return moving_frames(options, range) + 1 + options.fps;
}

Status write_film(session::Session& session, const Options& options, const Range& range,
                  const std::string& path, const session::Progress& progress) {
  auto fonts = FontSet::load();
  if (!fonts) return Error{Code::kIo, fonts.error().message};
  Picture picture(**fonts, options, range, session.recording());
  const int width = picture.width(), height = picture.height();

  // Open the file first, so that a bad path is reported before anything is drawn.
  RAFT_TRY_ASSIGN(files::NewFile file, files::NewFile::begin(path));
  RAFT_TRY_ASSIGN(Encoder encoder,
                  Encoder::start({width, height, options.fps, options.format == Format::kGif,
                                  film_frames(options, range)},
                                 file.place()));
  const Canvas canvas(cairo_image_surface_create(CAIRO_FORMAT_RGB24, width, height));
  const auto size = static_cast<std::size_t>(cairo_image_surface_get_stride(canvas.surface)) *
                    static_cast<std::size_t>(height);
  const auto write = [&]() -> Status {
    return encoder.write(cairo_image_surface_get_data(canvas.surface), size);
  };
  RAFT_TRY(approach(session, range.from));
  const std::uint64_t moving = moving_frames(options, range), all = film_frames(options, range);
  for (std::uint64_t i = 0; i <= moving; ++i) {
    const sim::Instant at =
        i == moving ? range.to.at
                    : range.from.at + sim::Duration{i * options.millis_per_second / options.fps};
    while (session.position().events < range.to.events) {
      const auto next = session.next_instant();
      if (i < moving && (i == 0 || !next || *next >= at)) break;
      if (!session.step_event()) break;
    }
    if (session.position().at < at) session.run_until(at);
    RAFT_TRY(same_run(session));
    draw(picture.build(session), canvas.to, **fonts, picture.scale(), true);
    cairo_surface_flush(canvas.surface);
    RAFT_TRY(write());
    if (progress && !progress(i * 1000 / all)) return Error{Code::kUnavailable, "cancelled"};
  }
  for (std::uint64_t i = moving + 1; i < all; ++i) RAFT_TRY(write());
  RAFT_TRY(encoder.finish());
  return file.finish();
}

}  // namespace exporter
