// Exports a run as a film. Cairo draws the frames, and ffmpeg reads them from a pipe.
#pragma once

#include <cstdint>
#include <vector>

#include "app/export/options.h"

namespace exporter {

// Returns the number of frames for the range at an even speed, plus one second of frames that
// repeat the last one.
std::uint64_t film_frames(const Options& options, const Range& range);

struct PacedFrame {
  sim::Instant at;
  double ticks_per_second = 0;
};
// Returns the frames before the range's end. Time slows down at each stop, as it does with Play. It
// moves the session. Errors: kUnavailable if `progress` returns false; those of approach().
Result<std::vector<PacedFrame>> paced_frames(session::Session& session, const Options& options,
                                             const Range& range, const session::Progress& progress);

// False if ffmpeg is not installed.
bool can_make_films();

// Writes `path` completely or not at all. The MP4 of a story gets a .vtt file beside it. Errors:
// kIo if ffmpeg is missing or fails, or the file cannot be written; kUnavailable if `progress`
// returns false; those of approach().
Status write_film(session::Session& session, const Options& options, const Range& range,
                  const std::string& path, const session::Progress& progress);

}  // namespace exporter
