// The plan of a story's film: which frames show which part of the run, and which page's words.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "app/export/options.h"
#include "app/presenting/pace.h"
#include "app/teaching/lesson/outline/outline.h"

namespace exporter {

class Slides;

// The run moves in a shot's first frames, and arrives at the page's moment, where its span ends.
struct Shot {
  std::size_t page = 0;  // as in Slides
  // The run is on its way to the page's words, which must not be shown yet.
  bool leads_in = false;
  story::Span span{};
  std::vector<sim::Position> way{};  // for each frame in which the run has not arrived
  std::uint64_t first = 0, frames = 0;
  // For the frames after its arrival. While the words are read, timers and messages go on, but
  // nothing happens that could make the words false.
  std::vector<sim::Position> onward{};

  std::uint64_t end() const { return first + frames; }
  // Frames count from the film's start.
  bool has_arrived(std::uint64_t frame) const { return frame - first >= way.size(); }
  bool stands(std::uint64_t frame) const { return frame - first >= way.size() + onward.size(); }
  sim::Position position_in(std::uint64_t frame) const;
};

// Returns the pace for the part of the run that leads to a scene, without its trimmed time. It
// plays that part, so the session then has its facts. Errors: those of approach().
Result<explain::Pace> pace_to(session::Session& session, const story::Outline& outline,
                              std::size_t scene);
story::Span span_to(const story::Outline& outline, std::size_t scene);
// Moves the session on to a position that Pace::at() has given for the span. Errors: as above.
Status play_to(session::Session& session, const story::Span& span, const sim::Position& at);
Status go_to_frame(session::Session& session, const Shot& shot, std::uint64_t frame);

// All that follow REQUIRE: options.story.
// Returns the position of each frame before the span's end, at the options' ticks per second.
// Trimmed time is skipped.
std::vector<sim::Position> even_way(const story::Span& span, const Options& options);
// It moves the session. Errors: those of approach().
Result<std::vector<Shot>> shots_of(session::Session& session, const Options& options);
// The same for slides that are prepared already.
Result<std::vector<Shot>> shots_of(session::Session& session, const Options& options,
                                   Slides& slides);
// Returns "The film lasts 95 seconds, and has about 3 MB."
std::string film_estimate(const Options& options, const std::vector<Shot>& shots);
// In pixels.
std::pair<int, int> size_of_story_film(const Options& options);
// A chapter for each step, in ffmpeg's metadata format.
std::string chapters_text(const Options& options, const std::vector<Shot>& shots);
// The words of each page, as WebVTT.
std::string captions_text(const Options& options, const std::vector<Shot>& shots);

}  // namespace exporter
