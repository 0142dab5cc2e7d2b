#include "app/export/film.h"

#include <cairo.h>
#include <algorithm>
#include <filesystem>

#include "app/export/cairo_back_end.h"
#include "app/export/encoder.h"
#include "app/export/picture.h"
#include "app/export/story_film.h"
#include "app/export/walk.h"
#include "app/presenting/play.h"
#include "app/simulation/session/position_text.h"
#include "app/support/files/new_file.h"
#include "app/support/files/old_text.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/support/os/process.h"

namespace exporter {
namespace {

std::uint64_t moving_frames(const Options& options, const Range& range) {
  const std::uint64_t span = (range.to.at - range.from.at).millis;
  // Round up, so that the last frame shows the end of the range.
  return (span * options.fps + options.millis_per_second - 1) / options.millis_per_second;
}

constexpr std::uint64_t kGifSamples = 24;

// Draws frames, and hands them to ffmpeg.
class Camera {
 public:
  Camera(Encoder encoder, FontSet& fonts, int width, int height)
      : encoder_(std::move(encoder)),
        fonts_(fonts),
        canvas_(cairo_image_surface_create(CAIRO_FORMAT_RGB24, width, height)),
        seen_(fonts) {}

  // Returns false if the picture is the one that it has already.
  Result<bool> look_at(const scene::DisplayList& list, double scale, const std::string& place) {
    if (list.looks_as(seen_)) return false;
    seen_ = list;
    RAFT_TRY(draw(list, canvas_.to, fonts_, scale, true, place));
    cairo_surface_flush(canvas_.surface);
    return true;
  }
  Status shoot(std::uint64_t frame) {
    return encoder_.write(samples_ + frame, cairo_image_surface_get_data(canvas_.surface));
  }
  Status take_sample(const scene::DisplayList& list, double scale, const std::string& place) {
    RAFT_TRY(look_at(list, scale, place));
    RAFT_TRY(shoot(0));
    ++samples_;
    return ok();
  }
  Status finish() { return encoder_.finish(); }

 private:
  Encoder encoder_;
  FontSet& fonts_;
  Canvas canvas_;
  scene::DisplayList seen_;
  std::uint64_t samples_ = 0;
};

Status write_story_film(session::Session& session, Options options, FontSet& fonts,
                        const std::string& path, const session::Progress& progress) {
  const bool gif = options.format == Format::kGif;
  Encoder::Film film{.fps = options.fps, .gif = gif};
  std::tie(film.width, film.height) = size_of_story_film(options);
  const scene::Point pixels{static_cast<float>(film.width), static_cast<float>(film.height)};
  const float scale = std::min(pixels.x / kSlide.x, pixels.y / kSlide.y);
  RAFT_TRY_ASSIGN(StoryFilm story,
                  StoryFilm::of(session, options, {pixels.x / scale, pixels.y / scale}));
  options.story = story.slides().outline();
  const std::vector<Shot>& shots = story.shots();
  film.frames = story.frames();
  film.skips_frames = true;
  const std::uint64_t pages = story.slides().pages();
  if (gif) film.samples = std::min(pages, kGifSamples);
  // This file is never finished, so it leaves no trace.
  RAFT_TRY_ASSIGN(const files::NewFile chapters, files::NewFile::begin(path + ".chapters"));
  if (!gif) {
    film.chapters = chapters.place();
    RAFT_TRY(files::write_file(film.chapters, chapters_text(options, shots)));
  }
  RAFT_TRY_ASSIGN(Encoder encoder, Encoder::start(film, path));
  Camera camera(std::move(encoder), fonts, film.width, film.height);
  scene::DisplayList list(fonts);
  for (std::uint64_t i = 0; i < film.samples; ++i) {
    const std::uint64_t page = (i + 1) * pages / film.samples - 1;
    RAFT_TRY(story.slides().show(list, session, page));
    RAFT_TRY(
        camera.take_sample(list, static_cast<double>(scale), "slide " + std::to_string(page + 1)));
  }
  std::uint64_t shot = 0;  // the last frame that went to ffmpeg
  for (std::uint64_t frame = 0; frame < film.frames; ++frame) {
    RAFT_TRY(story.go_to(session, frame));
    bool changed = false;
    if (!story.rests()) {
      story.draw(list, session);
      const std::string slide = "slide " + std::to_string(story.page() + 1);
      RAFT_TRY_ASSIGN(changed, camera.look_at(list, static_cast<double>(scale), slide));
    }
    if (changed || Encoder::needs_frame(film, frame, shot)) {
      RAFT_TRY(camera.shoot(frame));
      shot = frame;
    }
    if (progress && !progress((frame + 1) * 1000 / film.frames))
      return Error{Code::kUnavailable, "cancelled"};
  }
  RAFT_TRY(camera.finish());
  if (gif) return ok();
  const std::string captions = os::text_of(std::filesystem::path(path).replace_extension(".vtt"));
  RAFT_TRY(files::keeping_old_text(
      captions, [&] { return files::write_file(captions, captions_text(options, shots)); }));
  return ok();
}

}  // namespace

bool can_make_films() { return os::has_program("ffmpeg"); }

std::uint64_t film_frames(const Options& options, const Range& range) {
  return moving_frames(options, range) + 1 + options.fps;
}

Result<std::vector<PacedFrame>> paced_frames(session::Session& session, const Options& options,
                                             const Range& range,
                                             const session::Progress& progress) {
  RAFT_TRY(approach(session, range.from));
  const presenting::PlayFrame frame{presenting::PlayStyle::kPaced,
                                    1 / static_cast<double>(options.fps),
                                    static_cast<double>(options.millis_per_second) / 1000};
  presenting::PlayPace pace;
  presenting::IdleSkip skip;
  std::vector<PacedFrame> frames;
  for (sim::Instant at = range.from.at; at < range.to.at;) {
    frames.push_back({at});
    frames.back().ticks_per_second =
        presenting::play_frame(session, pace, skip, frame, [&](sim::Duration by) {
          at = std::min(at + by, range.to.at);
          return true;
        });
    RAFT_TRY(run_on(session, at, range.to, false));
    if (frames.size() % 1024 == 0 && progress && !progress(0))
      return Error{Code::kUnavailable, "cancelled"};
  }
  return frames;
}

Status write_film(session::Session& session, const Options& options, const Range& range,
                  const std::string& path, const session::Progress& progress) {
  auto fonts = FontSet::load();
  if (!fonts) return Error{Code::kIo, fonts.error().message};
  if (options.follows_story()) return write_story_film(session, options, **fonts, path, progress);
  Picture picture(**fonts, options, range, session.recording());
  const int width = picture.width(), height = picture.height();
  std::vector<PacedFrame> paced;
  if (!options.even_speed) {
    RAFT_TRY_ASSIGN(paced, paced_frames(session, options, range, progress));
  }
  const std::uint64_t all =
      options.even_speed ? film_frames(options, range) : paced.size() + 1 + options.fps;
  const std::uint64_t moving = all - 1 - options.fps;

  Encoder::Film film{width, height, options.fps, options.format == Format::kGif, all};
  if (film.gif) film.samples = std::min(moving + 1, kGifSamples);
  RAFT_TRY_ASSIGN(Encoder encoder, Encoder::start(film, path));
  Camera camera(std::move(encoder), **fonts, width, height);
  RAFT_TRY(approach(session, range.from));
  for (std::uint64_t i = 1; i <= film.samples; ++i) {
    const sim::Duration since{(range.to.at - range.from.at).millis * i / film.samples};
    RAFT_TRY(run_on(session, range.from.at + since, range.to, i == film.samples));
    Picture sample(**fonts, options, range, session.recording());
    RAFT_TRY(camera.take_sample(sample.build(session), sample.scale(),
                                session::position_text(session.position())));
  }
  const auto look = [&] {
    const std::string place = session::position_text(session.position());
    return camera.look_at(picture.build(session), picture.scale(), place);
  };
  RAFT_TRY(approach(session, range.from));
  for (std::uint64_t i = 0; i <= moving; ++i) {
    sim::Instant at =
        i == moving ? range.to.at
                    : range.from.at + sim::Duration{i * options.millis_per_second / options.fps};
    if (i < paced.size()) {
      at = paced[i].at;
      picture.set_speed(paced[i].ticks_per_second);
    }
    if (i > 0 || moving == 0) RAFT_TRY(run_on(session, at, range.to, i == moving));
    RAFT_TRY(look());
    RAFT_TRY(camera.shoot(i));
    if (progress && !progress(i * 1000 / all)) return Error{Code::kUnavailable, "cancelled"};
  }
  for (std::uint64_t i = moving + 1; i < all; ++i) {
    // The class picture still comes to rest.
    if (options.view == View::kClass) RAFT_TRY(look());
    RAFT_TRY(camera.shoot(i));
  }
  return camera.finish();
}

}  // namespace exporter
